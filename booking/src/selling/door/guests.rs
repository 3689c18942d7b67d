//! Adds a guest list. Each guest gets an ordinary complimentary order, so the door, the reports and a refund treat it
//! like any other.

use crate::command::rejection::{Rejection, Resource};
use crate::command::{
    Access, Actor, AddGuests, AreaTickets, BestAvailable, Guest, Overrides, Pay, PlaceHold, PlaceOrder, text,
};
use crate::ids::{HoldId, PlanId};
use crate::selling::holds::{self, HoldState};
use crate::selling::orders::{Buyer, Waiver, placing};
use crate::state::{Context, State};
use crate::{Added, limits};

/// The areas and then the best seats, in the order in which they are tried.
fn holds_for(state: &State, c: &AddGuests, plan: PlanId, guest: &Guest) -> Vec<PlaceHold> {
    let overrides = Overrides { before_sale: true, after_sale: true, group: true, blocked: Added(None) };
    let hold = |best, areas| PlaceHold {
        id: HoldId(guest.order.0),
        showtime: c.showtime,
        plan,
        seats: Vec::new(),
        best,
        areas,
        types: Vec::new(),
        voucher: None,
        access: Added(Some(Access::Staff { organization: c.organization, overrides }.into())),
        replaces: Added(None),
        extras: Added(None),
        beneficiary: Added(None),
    };
    let quantity = guest.tickets;
    let areas = (0..state.plan(plan).map_or(0, |plan| plan.areas.len()) as u16)
        .filter(|area| c.area.is_none_or(|only| only == *area));
    let standing = areas.map(|area| hold(None, vec![AreaTickets { area, quantity, ticket_type: None }]));
    let (pick, types) = Default::default();
    let best = BestAvailable { quantity, tier: None, section: None, accessible: 0, spread: 0, pick, types };
    standing.chain(c.area.is_none().then(|| hold(Some(best), Vec::new()))).collect()
}

fn add_guest(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    (c, plan): (&AddGuests, PlanId),
    guest: &Guest,
) -> Result<(), Rejection> {
    let mut attempt = Err(Rejection::NotFound(Resource::Place));
    for wanted in holds_for(state, c, plan, guest) {
        let first_refusal = attempt.err().filter(|refusal| *refusal != Rejection::NotFound(Resource::Place));
        attempt = holds::place(state, cx, actor, &wanted).map_err(|refusal| first_refusal.unwrap_or(refusal));
        if attempt.is_ok() {
            break;
        }
    }
    let hold = attempt?.id;
    let order = PlaceOrder {
        id: guest.order,
        organization: Some(c.organization),
        holds: vec![hold],
        buyer: Buyer { name: guest.name.clone(), ..Buyer::default() },
        pay: Pay::Comp,
        voucher: None,
        answers: Vec::new(),
        beyond_limit: true,
        waiver: Added(Some(Waiver { reason: c.reason.clone(), free_places: 0, waives_fees: false }.into())),
        customer: Added(None),
        consent: Added(None),
        lines: Added(None),
        campaign: Added(None),
        replaces_offer: Added(None),
        let_in: Added(None),
    };
    let placed = placing::place(state, cx, actor, &order);
    placed.map(drop).inspect_err(|_| holds::end(state, cx, hold, HoldState::Released))
}

/// Adds those for whom there is room. It is refused only if nobody can be added.
pub(crate) fn add(state: &mut State, cx: &mut Context, actor: Actor, c: &AddGuests) -> Result<(), Rejection> {
    text::count("guests", c.guests.len(), 1, limits::GUESTS_AT_ONCE_MAX)?;
    let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == c.organization);
    let plan = showtime.ok_or(Rejection::NotFound(Resource::Showtime))?.details.plan;
    for guest in &c.guests {
        text::name("name", &guest.name)?;
        text::between("tickets", guest.tickets, 1, limits::TICKETS_PER_GUEST_MAX)?;
    }
    let outcomes: Vec<_> = c.guests.iter().map(|guest| add_guest(state, cx, actor, (c, plan), guest)).collect();
    outcomes.into_iter().min_by_key(Result::is_err).unwrap_or(Ok(()))
}
