//! Moving in from another ticket system: what was sold there becomes orders here, with the codes on the old tickets.
//!
//! | file | what |
//! |---|---|
//! | `mod` | what is kept of an imported order; taking a season in, all or nothing |
//! | `checking` | what of it fits: asked before, and once more when it is taken in |
//!
//! An old code stands for its ticket as it was when it came: whoever transfers the ticket voids the code, as that of a ticket from
//! here. Nobody is written to by this, nor reminded, until staff have the new tickets sent.
//! Deliberately not here: files, and names of places (`api`); scans, which know tickets only (`admission`).

mod checking;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::showtimes;
use crate::change::Change;
use crate::command::{Actor, ImportOrders, OldOrder, OldTicket, SendImported};
use crate::holds::{expire_due, move_places};
use crate::ids::{HoldId, OrderId, OrganizationId, ShowtimeId, TicketId};
use crate::inventory::PlaceState;
use crate::letters::{self, Letter};
use crate::money::Money;
use crate::orders::{Order, OrderPart, OrderState, OrderStep, Payment, Ticket, tickets};
use crate::prices::places::{PricedPlaces, Till, Unit};
use crate::prices::{Prices, Tax};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::reply::{ImportTotals, SendProgress};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, orders, text};

pub use checking::Finding;

/// What is kept of an order that came from another ticket system, besides the order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Imported {
    /// Whose it is.
    pub organization: OrganizationId,
    /// Hashes of the codes on its old tickets, in the order of its tickets.
    pub codes: Box<[u128]>,
    /// Whether its new tickets were sent, or there was nobody to send them to.
    pub told: bool,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Imports {
    all: Table<Imported, Found>,
}

owner!(Imports { all: Imported });

/// What they are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Found {
    /// The ticket of an old code: its order, and which of its tickets.
    by_code: ChunkMap<(OrganizationId, u128), (OrderId, u16)>,
    /// Orders whose new tickets were not sent.
    untold: ChunkMap<(OrganizationId, OrderId), ()>,
}

impl Index<Imported> for Found {
    type Entry = (OrderId, Arc<Imported>);

    fn entry(id: OrderId, imported: &Arc<Imported>) -> Self::Entry {
        (id, imported.clone())
    }

    fn set(&mut self, (id, imported): &Self::Entry, is_there: bool) {
        for (nth, code) in (0_u16..).zip(&imported.codes) {
            let key = (imported.organization, *code);
            if is_there {
                self.by_code.insert(key, (*id, nth));
            } else {
                self.by_code.remove(&key);
            }
        }
        if is_there && !imported.told {
            self.untold.insert((imported.organization, *id), ());
        } else {
            self.untold.remove(&(imported.organization, *id));
        }
    }
}

impl Found {
    fn untold(&self, organization: OrganizationId) -> impl Iterator<Item = OrderId> {
        let range = (organization, OrderId(0))..=(organization, OrderId(u128::MAX));
        self.untold.range(range).map(|((_, id), ())| *id)
    }
}

/// Takes all tickets in that are new, or none if one of them does not fit.
pub(crate) fn import(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ImportOrders,
) -> Result<ImportTotals, Rejection> {
    text::at_most("source", &c.source, limits::NAME_CHARS_MAX)?;
    text::count("showtimes", c.showtimes.len(), 1, limits::IMPORTED_SHOWTIMES_MAX)?;
    for at in &c.showtimes {
        expire_due(state, cx, at.showtime);
    }
    let findings = state.look_through(c)?;
    let wrong = findings.iter().filter(|finding| !finding.fits()).count();
    if wrong > 0 {
        return Err(Conflict::ImportOutdated { wrong }.into());
    }
    let mut findings = findings.into_iter();
    let (mut orders, mut made) = (0_u32, 0);
    for order in &c.orders {
        let new: Vec<&OldTicket> =
            order.tickets.iter().zip(findings.by_ref()).filter(|(_, f)| *f == Finding::New).map(|(t, _)| t).collect();
        if new.is_empty() {
            continue;
        }
        let id = OrderId(c.first.0.saturating_add(u128::from(orders)));
        if state.order(id).is_some() {
            return Err(Conflict::OrderIdTaken.into());
        }
        take(state, cx, (actor, c), (id, order, &new));
        (orders, made) = (orders + 1, made + new.len());
    }
    Ok(ImportTotals { orders, tickets: made as u32 })
}

/// Makes an order of the tickets of an old one.
fn take(
    state: &mut State,
    cx: &mut Context,
    (actor, c): (Actor, &ImportOrders),
    (id, old, new): (OrderId, &OldOrder, &[&OldTicket]),
) {
    let mut by_showtime: BTreeMap<ShowtimeId, Vec<&OldTicket>> = BTreeMap::new();
    for ticket in new {
        if let Some(at) = c.showtimes.get(usize::from(ticket.showtime)) {
            by_showtime.entry(at.showtime).or_default().push(ticket);
        }
    }
    let mut parts = Vec::with_capacity(by_showtime.len());
    for (showtime, tickets) in &by_showtime {
        let Some(places) = priced(state, cx, *showtime, tickets) else { continue };
        let serial = state.next_serial();
        move_places(state, cx, *showtime, &places, serial, (PlaceState::Free, PlaceState::Sold));
        // No hold was there; its buyer's link needs one of its own all the same.
        parts.push(OrderPart {
            hold: HoldId(id.0),
            showtime: *showtime,
            serial,
            places: places.into(),
            from_block: None,
        });
    }
    let Some(currency) = parts.first().map(|part| part.places.currency) else { return };
    let total = Money { amount: parts.iter().map(|part| part.places.total()).sum(), currency };
    let tickets = tickets::issue(cx, &parts);
    let order = Order {
        id,
        organization: c.organization,
        state: OrderState::Paid,
        buyer: old.buyer.clone(),
        parts: parts.into(),
        total,
        payment: Payment::Imported(old.number.clone()),
        tickets,
        refunds: Vec::new(),
        placed_at_ms: cx.now_ms,
        history: [(cx.now_ms, actor, OrderStep::Placed), (cx.now_ms, actor, OrderStep::Paid)].into(),
        version: cx.at.index,
        note: Box::default(),
        asked: Box::default(),
        account: None,
        payee: Added(None),
        updated_at_ms: Added(None),
    };
    let codes = codes(&order, by_showtime);
    let imported = Imported { organization: c.organization, codes, told: false };
    state.imports.all.insert(&mut cx.journal, id, Arc::new(imported));
    orders::insert(state, cx, order);
    cx.changes.push(Change::OrderPaid(id));
}

/// The old codes in the order of the new tickets: places of an area come together there.
fn codes(order: &Order, old: BTreeMap<ShowtimeId, Vec<&OldTicket>>) -> Box<[u128]> {
    let mut old: Vec<Vec<&OldTicket>> = old.into_values().collect();
    let code = |ticket: &Ticket| {
        let left = old.get_mut(usize::from(ticket.part))?;
        let line = ticket.line(order)?;
        let is_it =
            |old: &&OldTicket| (old.place, old.ticket_type, old.price) == (ticket.place, line.ticket_type, line.price);
        let at = left.iter().position(is_it)?;
        Some(left.remove(at).code)
    };
    order.tickets.iter().filter_map(code).collect()
}

/// The places of a showtime at what they cost elsewhere.
fn priced(state: &mut State, cx: &mut Context, id: ShowtimeId, tickets: &[&OldTicket]) -> Option<PricedPlaces> {
    let (number, prices) = prices(state, cx, id)?;
    let (showtime, plan) = (state.showtime(id)?, state.inventory(id)?.plan());
    let mut till = Till::for_places(tickets.len());
    for old in tickets {
        let (tier, _) = showtime.tier_of(plan.category_of(old.place)?)?;
        let (place, ticket_type, price) = (old.place, old.ticket_type, old.price);
        till.put(&Unit { place, line: 0, tier, ticket_type, price, covered: false, discount: 0 }, &prices);
    }
    Some(till.places((number, &prices), (showtime.details.currency, plan.id)))
}

/// The prices of a showtime as imported tickets have them: what was paid is all there is, with every fee and tax in it.
fn prices(state: &mut State, cx: &mut Context, showtime: ShowtimeId) -> Option<(u32, Arc<Prices>)> {
    let mut prices = Prices::clone(&state.showtime(showtime)?.details.prices);
    prices.fees.clear();
    prices.tiers.iter_mut().for_each(|tier| tier.fees = 0);
    prices.taxes = prices.taxes.into_iter().map(|tax| Tax { included: true, ..tax }).collect();
    Some(showtimes::keep_imported_prices(state, cx, showtime, prices))
}

/// Sends the next buyers of imported orders their new tickets, a bounded number at once; tells how many are left.
pub(crate) fn send(state: &mut State, cx: &mut Context, c: &SendImported) -> Result<SendProgress, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    let next: Vec<OrderId> = state.imports.all.index().untold(c.organization).take(limits::TOLD_PER_TICK_MAX).collect();
    let mut sent = 0;
    for id in next {
        state.imports.all.update(&mut cx.journal, id, |imported| imported.told = true);
        // Whoever got them one by one has them.
        let has = state.mails_of(id).any(|mail| mail.letter == Letter::Tickets(id));
        if !has && state.order(id).is_some_and(|order| is_to_come(state, order)) {
            letters::orders::tell(state, cx, id, Letter::Tickets(id));
            sent += 1;
        }
    }
    Ok(SendProgress { sent, left: state.imports.all.index().untold(c.organization).count() as u32 })
}

/// Forgets the old codes of an order that is being removed.
pub(crate) fn forget(state: &mut State, cx: &mut Context, order: OrderId) {
    state.imports.all.remove(&mut cx.journal, order);
}

/// Whether an order has tickets for a show that is still to come, and somebody to send them to.
fn is_to_come(state: &State, order: &Order) -> bool {
    let comes = |id| state.showtime(id).is_some_and(|showtime| showtime.details.starts_at_ms > state.now_ms());
    order.owns().is_some()
        && !order.buyer.email.trim_ascii().is_empty()
        && order.parts.iter().any(|part| comes(part.showtime))
}

/// Reading.
impl State {
    /// The ticket of an organization that an old code stands for. The code is that of its first generation.
    pub fn ticket_of_old_code(&self, organization: OrganizationId, code: u128) -> Option<TicketId> {
        let (order, nth) = self.imports.all.index().by_code.get(&(organization, code))?;
        self.order(*order)?.tickets.get(usize::from(*nth)).map(|ticket| ticket.id)
    }

    /// The hashes of the old codes of an order, in the order of its tickets; none if it was sold here.
    pub fn old_codes(&self, order: OrderId) -> &[u128] {
        self.imports.all.get(&order).map_or(&[], |imported| &imported.codes)
    }

    /// Whether an order was taken in and its buyer has heard nothing of it yet.
    pub(crate) fn is_untold(&self, order: &Order) -> bool {
        self.imports.all.index().untold.contains(&(order.organization, order.id))
    }

    /// How many buyers of imported orders can be sent their new tickets, and were not.
    pub fn untold_buyers(&self, organization: OrganizationId) -> usize {
        let orders = self.imports.all.index().untold(organization).filter_map(|id| self.order(id));
        orders.filter(|order| is_to_come(self, order)).count()
    }
}
