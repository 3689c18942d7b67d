//! Pictures of the view from a venue's sections, for buyers who choose seats. In a record of its own.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::venues;
use crate::change::Reply;
use crate::command::SetVenueViews;
use crate::ids::VenueId;
use crate::images::{self, EventImage};
use crate::limits;
use crate::rejection::{Rejection, Violation};
use crate::state::{Context, State};
use crate::text;

/// What one sees from a section.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct View {
    /// The section's name in the seating plans.
    pub section: Box<str>,
    /// The picture.
    pub image: EventImage,
}

/// The views from a venue's sections; never empty.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct VenueViews(pub Vec<View>);

impl VenueViews {
    /// All pictures.
    pub(crate) fn images(&self) -> impl Iterator<Item = &EventImage> {
        self.0.iter().map(|view| &view.image)
    }
}

/// Names the views from a venue's sections.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct VenueViewsId(pub VenueId);

/// Puts the views in place of those before.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetVenueViews) -> Result<Reply, Rejection> {
    venues::find(state, c.venue, c.organization)?;
    text::count("views", c.views.len(), 0, limits::VIEWS_PER_VENUE_MAX)?;
    let mut sections = BTreeSet::new();
    for View { section, image } in &c.views {
        text::name("views.section", section)?;
        images::check_one(state, c.organization, image)?;
        if !sections.insert(section) {
            return Err(Violation::DuplicateView { section: section.clone() }.into());
        }
    }
    put(state, cx, c.venue, c.views.clone());
    Ok(Reply::Done)
}

/// The pictures are counted as shown as long as they are here.
pub(crate) fn put(state: &mut State, cx: &mut Context, venue: VenueId, views: Vec<View>) {
    let id = VenueViewsId(venue);
    let was: Vec<EventImage> =
        state.catalogue.venue_views.get(&id).map_or_else(Vec::new, |was| was.images().cloned().collect());
    let now = VenueViews(views);
    images::shown(state, cx, &was, &now.images().cloned().collect::<Vec<_>>());
    if now.0.is_empty() {
        state.catalogue.venue_views.remove(&mut cx.journal, id);
    } else {
        state.catalogue.venue_views.insert(&mut cx.journal, id, Arc::new(now));
    }
}

/// Reading.
impl State {
    /// The views from a venue's sections.
    pub fn venue_views(&self, venue: VenueId) -> &[View] {
        self.catalogue.venue_views.get(&VenueViewsId(venue)).map_or(&[], |views| &views.0)
    }
}
