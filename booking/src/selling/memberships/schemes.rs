//! Membership schemes: what a membership costs, how long it lasts and what it gives.

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use crate::catalogue::prices::calculation::{BASIS_POINTS_WHOLE, Discount};
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{SetScheme, text};
use crate::finance::books::require_organization;
use crate::finance::money::Money;
use crate::ids::{EventId, OrganizationId, SchemeId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::Index;
use crate::{Added, limits};

/// A presale is not among these, because it belongs to its showtime or package.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Benefits {
    /// For one ticket.
    pub discount: Option<Discount>,
    /// The events at which the discount does not count.
    pub excluded_events: Vec<EventId>,
    /// The ids of hidden ticket types.
    pub ticket_types: Vec<Box<str>>,
    /// How many tickets for one showtime can have the discount or a hidden type.
    pub tickets_per_showtime: u32,
    pub waives_fees: bool,
    pub has_free_companion: bool,
    /// For a *visit card*: how many tickets can have the discount or a hidden type in all.
    pub tickets_in_all: Added<u32, 13>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SchemeDetails {
    pub name: Box<str>,
    pub description: Box<str>,
    /// Including VAT. Without a price, only staff can grant it.
    pub price: Option<Money>,
    /// In basis points.
    pub vat_rate: u32,
    /// Present if a rate of 0 was chosen, because 0 is also what a scheme without a choice has.
    pub zero_vat_chosen: Added<(), 12>,
    pub months: u16,
    pub benefits: Benefits,
    /// Whether customers can buy it by themselves.
    pub is_offered: bool,
}

/// It is never deleted, because orders refer to it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Scheme {
    pub id: SchemeId,
    pub organization: OrganizationId,
    pub details: SchemeDetails,
    /// Log index of the last change.
    pub version: u64,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct SchemeIndex(ChunkMap<(OrganizationId, SchemeId), ()>);

impl Index<Scheme> for SchemeIndex {
    type Entry = (OrganizationId, SchemeId);

    fn entry(id: SchemeId, scheme: &Arc<Scheme>) -> Self::Entry {
        (scheme.organization, id)
    }

    fn set(&mut self, entry: &Self::Entry, present: bool) {
        self.0.set(*entry, (), present);
    }
}

impl SchemeDetails {
    fn check(&self) -> Result<(), Rejection> {
        let Benefits { discount, excluded_events, ticket_types, tickets_per_showtime, .. } = &self.benefits;
        text::name("name", &self.name)?;
        text::at_most("description", &self.description, limits::NOTE_CHARS_MAX)?;
        text::between("price", self.price.map_or(0, |price| price.amount), 0, limits::AMOUNT_MAX)?;
        text::between("vat_rate", self.vat_rate, 0, BASIS_POINTS_WHOLE)?;
        text::between("months", self.months, 1, limits::MEMBERSHIP_MONTHS_MAX)?;
        text::between("tickets_per_performance", *tickets_per_showtime, 1, limits::PLACES_PER_ORDER_MAX)?;
        text::between("tickets_in_all", self.benefits.tickets_in_all.unwrap_or(1), 1, limits::VISITS_MAX)?;
        text::count("excluded events", excluded_events.len(), 0, limits::EXTRA_EVENTS_MAX)?;
        text::count("ticket types", ticket_types.len(), 0, limits::SCHEME_TICKET_TYPES_MAX)?;
        for id in ticket_types {
            text::name("ticket_types", id)?;
            text::at_most("ticket_types", id, limits::LABEL_CHARS_MAX)?;
        }
        discount.as_ref().map_or(Ok(()), Discount::check)?;
        let currencies = [self.price.map(|price| price.currency), discount.and_then(|one| one.currency())];
        if currencies.into_iter().flatten().all_equal() { Ok(()) } else { Err(Violation::MixedCurrencies.into()) }
    }
}

/// Creates or replaces a scheme. Tickets that are held or sold keep their terms.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetScheme) -> Result<Arc<Scheme>, Rejection> {
    require_organization(state, c.organization)?;
    c.details.check()?;
    let before = state.scheme(c.id);
    let stored = before.map(|scheme| (scheme.organization, scheme.version));
    if crate::command::is_new(stored, (c.organization, c.expected), Resource::Scheme)? {
        text::count("membership schemes", state.schemes_of(c.organization).count() + 1, 1, limits::SCHEMES_MAX)?;
    }
    // An event that the scheme already names may have been deleted since.
    let is_known = |id: &EventId| {
        state.event(*id).is_some_and(|event| event.organization == c.organization)
            || before.is_some_and(|scheme| scheme.details.benefits.excluded_events.contains(id))
    };
    if !c.details.benefits.excluded_events.iter().all(is_known) {
        return Err(Rejection::NotFound(Resource::Event));
    }
    let (details, version) = (c.details.clone(), cx.at.index);
    let scheme = Arc::new(Scheme { id: c.id, organization: c.organization, details, version });
    state.memberships.schemes.insert(&mut cx.journal, c.id, scheme.clone());
    Ok(scheme)
}

pub(super) fn find(state: &State, organization: OrganizationId, id: SchemeId) -> Result<&Arc<Scheme>, Rejection> {
    state.scheme(id).filter(|scheme| scheme.organization == organization).ok_or(Rejection::NotFound(Resource::Scheme))
}

impl Scheme {
    pub fn is_sold_online(&self) -> bool {
        self.price_for(false).is_ok()
    }

    /// Staff can also sell a scheme that is not offered.
    pub(super) fn price_for(&self, is_staff: bool) -> Result<Money, Rejection> {
        self.details.price.filter(|_| is_staff || self.details.is_offered).ok_or_else(|| Conflict::SchemeNotSold.into())
    }

    pub fn unlocks(&self, ticket_type: &str) -> bool {
        self.details.benefits.ticket_types.iter().any(|id| **id == *ticket_type)
    }
}

impl State {
    pub fn scheme(&self, id: SchemeId) -> Option<&Arc<Scheme>> {
        self.memberships.schemes.get(&id)
    }

    /// Empty if a restore has lost the scheme.
    pub fn scheme_name(&self, id: SchemeId) -> &str {
        self.scheme(id).map_or("", |scheme| &scheme.details.name)
    }

    /// Oldest first.
    pub fn schemes_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Scheme>> {
        let range = (organization, SchemeId(0))..=(organization, SchemeId(u128::MAX));
        self.memberships.schemes.index().0.range(range).filter_map(|((_, id), ())| self.scheme(*id))
    }
}
