//! An example: a small house with events, prices and orders that an organization is filled with to try everything out, and that is
//! removed as a whole.
//!
//! | file | what |
//! |---|---|
//! | `mod` | what belongs to one; making it, by the same rules as if staff did it |
//! | `removing` | taking it out with whatever was done with it, bit by bit |
//!
//! Only its venue and its events are named: their plans, dates and orders are known by them, also those that somebody added.
//! Deliberately not here: what it consists of (`api`).

pub(crate) mod removing;

use serde::{Deserialize, Serialize};

use crate::catalogue::{events, series, venues};
use crate::command::{Actor, MakeExample};
use crate::ids::{EventId, OrganizationId, ShowtimeId, VenueId};
use crate::orders::{Order, placing};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{holds, limits, text};

/// What an organization was filled with.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Example {
    /// Whose.
    pub organization: OrganizationId,
    /// Its venue, with all plans that nothing else is on.
    pub venue: VenueId,
    /// Its events, with all their dates and orders.
    pub events: Box<[EventId]>,
    /// It is being removed.
    pub removing: Option<Removing>,
}

/// An example is being removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Removing {
    /// Who asked for it.
    pub by: Actor,
    /// It goes on then, in ms.
    pub next_ms: u64,
}

/// Names the example of an organization.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ExampleId(pub OrganizationId);

/// What there is of an example.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Extent {
    /// Events.
    pub events: usize,
    /// Dates of them.
    pub showtimes: usize,
    /// Orders for those, of whatever became of them.
    pub orders: usize,
    /// Valid tickets.
    pub tickets: usize,
}

impl Example {
    /// Whether an order is for nothing else. One that is stays.
    fn has(&self, state: &State, order: &Order) -> bool {
        let event = |showtime: ShowtimeId| state.showtime(showtime).map(|showtime| showtime.event);
        order.parts.iter().all(|part| event(part.showtime).is_none_or(|event| self.events.contains(&event)))
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Examples {
    all: Table<Example>,
}

owner!(Examples { all: Example });

/// Fills an organization, all or nothing.
pub(crate) fn make(state: &mut State, cx: &mut Context, actor: Actor, c: &MakeExample) -> Result<(), Rejection> {
    if state.example(c.organization).is_some() {
        return Err(Conflict::ExampleExists.into());
    }
    check(c)?;
    // One of its commands may be refused after others were carried out.
    let (before, checkpoint, changes) = (state.clone(), cx.journal.checkpoint(), cx.changes.len());
    if let Err(rejection) = fill(state, cx, actor, c) {
        *state = before;
        cx.journal.roll_back(checkpoint);
        cx.changes.truncate(changes);
        return Err(rejection);
    }
    let events = c.events.iter().map(|of| of.event.id).collect();
    let example = Example { organization: c.organization, venue: c.venue.id, events, removing: None };
    state.examples.all.insert(&mut cx.journal, ExampleId(c.organization), example.into());
    Ok(())
}

/// Everything in it is the caller's, and of this example.
fn check(c: &MakeExample) -> Result<(), Rejection> {
    text::count("events", c.events.len(), 1, limits::EXAMPLE_EVENTS_MAX)?;
    text::count("sales", c.sales.len(), 0, limits::EXAMPLE_SALES_MAX)?;
    let mine = |organization| organization == c.organization;
    let plan = mine(c.venue.organization) && mine(c.plan.organization) && c.plan.venue == c.venue.id;
    let events = c
        .events
        .iter()
        .all(|of| mine(of.event.organization) && mine(of.showtimes.organization) && of.showtimes.event == of.event.id);
    let has = |showtime| c.events.iter().flat_map(|of| &of.showtimes.times).any(|times| times.id == showtime);
    let sales = c.sales.iter().all(|sale| sale.order.organization.is_some_and(mine) && has(sale.hold.showtime));
    if plan && events && sales { Ok(()) } else { Err(Rejection::NotFound(Thing::Organization)) }
}

fn fill(state: &mut State, cx: &mut Context, actor: Actor, c: &MakeExample) -> Result<(), Rejection> {
    venues::create(state, cx, &c.venue)?;
    venues::import_plan(state, cx, &c.plan)?;
    for of in &c.events {
        events::create(state, cx, &of.event)?;
        series::create(state, cx, &of.showtimes)?;
    }
    for sale in &c.sales {
        holds::place(state, cx, actor, &sale.hold)?;
        placing::place(state, cx, actor, &sale.order)?;
    }
    Ok(())
}

/// Reading.
impl State {
    /// The example of an organization, until it is gone.
    pub fn example(&self, organization: OrganizationId) -> Option<&Example> {
        self.examples.all.get(&ExampleId(organization)).map(|example| &**example)
    }

    /// Whether a showtime belongs to an example. Its orders vanish from the books when it is removed, so neither transfers
    /// nor gift vouchers pay for it.
    pub(crate) fn is_example(&self, showtime: ShowtimeId) -> bool {
        let Some(of) = self.showtime(showtime) else { return false };
        self.example(of.organization).is_some_and(|example| example.events.contains(&of.event))
    }

    /// How much there is of an example.
    pub fn extent_of(&self, example: &Example) -> Extent {
        let events = example.events.iter().filter(|event| self.event(**event).is_some());
        events.fold(Extent::default(), |sum, event| {
            let showtimes = self.showtimes_of(*event);
            showtimes.fold(Extent { events: sum.events + 1, ..sum }, |sum, showtime| Extent {
                showtimes: sum.showtimes + 1,
                orders: sum.orders + self.orders_of_showtime(showtime.id).count(),
                tickets: sum.tickets + self.attendance(showtime.id).tickets as usize,
                ..sum
            })
        })
    }

    /// Events that play in the example's venue and are none of its own: they stay, and the venue with them.
    pub fn guests_of(&self, example: &Example) -> Vec<EventId> {
        let all = self.showtimes_by_start(Some(example.organization), (0, ShowtimeId(0)), u64::MAX);
        let is_there = |plan| self.plan(plan).is_some_and(|plan| plan.venue == example.venue);
        let guests = all.filter(|of| !example.events.contains(&of.event) && is_there(of.details.plan));
        let mut guests: Vec<EventId> = guests.map(|showtime| showtime.event).collect();
        guests.sort_unstable();
        guests.dedup();
        guests
    }
}
