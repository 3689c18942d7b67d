//! Venues, and the import of their seating plans.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::notes::VenueNotes;
use crate::catalogue::views::{self, View};
use crate::change::Change;
use crate::command::{CreateVenue, DeleteVenue, UpdateVenue};
use crate::ids::{OrganizationId, PlanId, VenueId};
use crate::plan::Plan;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::{Added, images, limits, text};

/// What staff say of a venue.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct VenueDetails {
    /// Its name.
    pub name: Box<str>,
    /// Street and number.
    pub address: Box<str>,
    /// City.
    pub city: Box<str>,
    /// ISO 3166 country code of two capital letters.
    pub country: Box<str>,
    /// IANA time zone.
    pub zone: Box<str>,
    /// Latitude and longitude in millionths of a degree.
    pub geo: Option<(i32, i32)>,
    /// As staff typed it, because its form differs from country to country.
    pub postcode: Added<Box<str>, 9>,
}

/// A house.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Venue {
    /// Its id.
    pub id: VenueId,
    /// Whose it is.
    pub organization: OrganizationId,
    /// What staff say of it.
    pub details: VenueDetails,
    /// Log index of the last change: the version that `expected` names.
    pub version: u64,
    /// Made at, in ms.
    pub created_at_ms: u64,
    /// Information for visitors; at least one of its texts is not empty.
    pub notes: Added<VenueNotes, 9>,
    /// Pictures of the view from its sections; never an empty list.
    pub views: Added<Vec<View>, 9>,
}

fn check(details: &VenueDetails) -> Result<(), Rejection> {
    text::name("name", &details.name)?;
    for (member, value) in [("address", &details.address), ("city", &details.city)] {
        text::at_most(member, value, limits::NAME_CHARS_MAX)?;
    }
    text::at_most("postcode", details.postcode.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    let country = details.country.as_bytes();
    if !country.is_empty() && (country.len() != 2 || !country.iter().all(u8::is_ascii_uppercase)) {
        return Err(Violation::BadCountry.into());
    }
    zone(&details.zone)?;
    if let Some((latitude, longitude)) = details.geo {
        text::between("geo.latitude (in millionths)", latitude, -90_000_000, 90_000_000)?;
        text::between("geo.longitude (in millionths)", longitude, -180_000_000, 180_000_000)?;
    }
    Ok(())
}

/// An IANA zone by its form; whether it exists is for `api` to say, which has the data.
pub(crate) fn zone(zone: &str) -> Result<(), Rejection> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || "/_+-".contains(c);
    if zone.is_empty() || zone.len() > limits::LABEL_CHARS_MAX || !zone.chars().all(allowed) {
        return Err(Violation::BadTimeZone.into());
    }
    Ok(())
}

pub(crate) fn find(state: &State, id: VenueId, organization: OrganizationId) -> Result<&Arc<Venue>, Rejection> {
    state.catalogue.venues.get(&id).filter(|v| v.organization == organization).ok_or(Rejection::NotFound(Thing::Venue))
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateVenue) -> Result<Arc<Venue>, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    check(&c.details)?;
    if state.catalogue.venues.contains(&c.id) {
        return Err(Conflict::VenueIdTaken.into());
    }
    state.catalogue.venues.index().room_for::<Venue>(c.organization, 1)?;
    let venue = Arc::new(Venue {
        id: c.id,
        organization: c.organization,
        details: c.details.clone(),
        version: cx.at.index,
        created_at_ms: cx.now_ms,
        notes: Added(None),
        views: Added(None),
    });
    state.catalogue.venues.insert(&mut cx.journal, c.id, venue.clone());
    cx.changes.push(Change::VenueChanged(c.id));
    Ok(venue)
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateVenue) -> Result<Arc<Venue>, Rejection> {
    let version = find(state, c.id, c.organization)?.version;
    if version != c.expected {
        return Err(Rejection::VersionConflict { version });
    }
    check(&c.details)?;
    state.catalogue.venues.update(&mut cx.journal, c.id, |venue| {
        venue.details = c.details.clone();
        venue.version = cx.at.index;
    });
    cx.changes.push(Change::VenueChanged(c.id));
    find(state, c.id, c.organization).cloned()
}

pub(crate) fn delete(state: &mut State, cx: &mut Context, c: &DeleteVenue) -> Result<(), Rejection> {
    let shown = views::images_of(find(state, c.id, c.organization)?.views.iter().flatten());
    if state.catalogue.plans.iter().any(|(_, p)| p.venue == c.id) {
        return Err(Conflict::VenueHasPlans.into());
    }
    state.catalogue.venues.remove(&mut cx.journal, c.id);
    images::shown(state, cx, &shown, &[]);
    cx.changes.push(Change::VenueChanged(c.id));
    Ok(())
}

pub(crate) fn import_plan(state: &mut State, cx: &mut Context, plan: &Arc<Plan>) -> Result<PlanId, Rejection> {
    check_plan(state, plan)?;
    take_in(state, cx, plan);
    Ok(plan.id)
}

/// Whether a plan may be taken in.
pub(crate) fn check_plan(state: &State, plan: &Plan) -> Result<(), Rejection> {
    find(state, plan.venue, plan.organization)?;
    text::name("name", &plan.name)?;
    if let Some(defect) = plan.defect() {
        return Err(Rejection::BadPlan(defect));
    }
    if state.catalogue.plans.contains(&plan.id) {
        return Err(Conflict::PlanIdTaken.into());
    }
    state.catalogue.plans.index().room_for::<Plan>(plan.organization, 1)
}

/// Takes a plan in that was checked.
pub(crate) fn take_in(state: &mut State, cx: &mut Context, plan: &Arc<Plan>) {
    let mut plan = Arc::unwrap_or_clone(plan.clone());
    plan.created_at_ms = cx.now_ms;
    let id = plan.id;
    state.catalogue.plans.insert(&mut cx.journal, id, Arc::new(plan));
    cx.changes.push(Change::PlanImported(id));
}

impl State {
    /// A venue.
    pub fn venue(&self, id: VenueId) -> Option<&Arc<Venue>> {
        self.catalogue.venues.get(&id)
    }

    /// All venues, the oldest first.
    pub fn venues(&self) -> impl DoubleEndedIterator<Item = &Arc<Venue>> {
        self.catalogue.venues.iter().map(|(_, v)| v)
    }

    /// A seating plan.
    pub fn plan(&self, id: PlanId) -> Option<&Arc<Plan>> {
        self.catalogue.plans.get(&id)
    }

    /// All seating plans, the oldest first.
    pub fn plans(&self) -> impl DoubleEndedIterator<Item = &Arc<Plan>> {
        self.catalogue.plans.iter().map(|(_, p)| p)
    }
}
