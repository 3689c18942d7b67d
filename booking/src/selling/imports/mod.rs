//! Imports from another ticket system: tickets sold there become orders here, and their old codes keep working. This
//! file has the import command, which is all or nothing; `validation` has the checks that it shares with the dry run,
//! and `completing` adds what a corrected file knows about earlier orders.
//!
//! An old code belongs to the first generation of its ticket, so a transfer voids it like any other code. Buyers get no
//! e-mails, not even reminders, until staff send them their new tickets.
//!
//! Parsing files and resolving the names of places is done in `api`.

mod completing;
mod validation;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::places::{PricedPlaces, PricedPlacesBuilder, Unit};
use crate::catalogue::prices::{Prices, Tax};
use crate::catalogue::showtimes;
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::reply::{ImportTotals, SendProgress};
use crate::command::{Actor, ImportOrder, ImportOrders, ImportTicket, SendImported, text};
use crate::finance::books::tenders::{Method, Tender};
use crate::finance::money::Money;
use crate::ids::{HoldId, OrderId, OrganizationId, ShowtimeId, TicketId};
use crate::messages::{self, MessageKind};
use crate::selling::holds::{expire_due, move_places};
use crate::selling::inventory::{PlaceState, Transition};
use crate::selling::orders::{self, Order, OrderPart, OrderState, OrderStep, Payment, Ticket, tickets};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::digest;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits};

pub use validation::Finding;

/// Extra data about an order that was imported from another ticket system.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Imported {
    pub organization: OrganizationId,
    /// Hashes of the old ticket codes, parallel to `Order::tickets`.
    pub codes: Box<[u128]>,
    /// Whether the new tickets were sent, or skipped because there was nothing to send or no address.
    pub notified: bool,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Imports {
    all: Table<Imported, ImportIndex>,
}

owner!(Imports { all: Imported });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ImportIndex {
    /// Maps an old code to its order and the ticket's index in that order.
    by_code: ChunkMap<(OrganizationId, u128), (OrderId, u16)>,
    /// Orders whose new tickets have not been sent yet.
    unnotified: ChunkMap<(OrganizationId, OrderId), ()>,
}

impl Index<Imported> for ImportIndex {
    type Entry = (OrderId, Arc<Imported>);

    fn entry(id: OrderId, imported: &Arc<Imported>) -> Self::Entry {
        (id, imported.clone())
    }

    fn set(&mut self, (id, imported): &Self::Entry, present: bool) {
        for (nth, code) in (0_u16..).zip(&imported.codes) {
            let key = (imported.organization, *code);
            if present {
                self.by_code.insert(key, (*id, nth));
            } else {
                self.by_code.remove(&key);
            }
        }
        if present && !imported.notified {
            self.unnotified.insert((imported.organization, *id), ());
        } else {
            self.unnotified.remove(&(imported.organization, *id));
        }
    }
}

impl ImportIndex {
    fn unnotified(&self, organization: OrganizationId) -> impl Iterator<Item = OrderId> {
        let range = (organization, OrderId(0))..=(organization, OrderId(u128::MAX));
        self.unnotified.range(range).map(|((_, id), ())| *id)
    }
}

/// Imports all new tickets, or none if any ticket fails validation.
pub(crate) fn import(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ImportOrders,
) -> Result<ImportTotals, Rejection> {
    text::at_most("source", &c.source, limits::NAME_CHARS_MAX)?;
    text::count("showtimes", c.showtimes.len(), 1, limits::IMPORTED_SHOWTIMES_MAX)?;
    completing::check(state, c)?;
    for target in &c.showtimes {
        expire_due(state, cx, target.showtime);
    }
    let findings = state.validate_import(c)?;
    let wrong = findings.iter().filter(|finding| !finding.is_acceptable()).count();
    if wrong > 0 {
        return Err(Conflict::ImportOutdated { wrong }.into());
    }
    let mut findings = findings.into_iter();
    let (mut orders, mut ticket_count) = (0_u32, 0);
    for order in &c.orders {
        let new: Vec<&ImportTicket> =
            order.tickets.iter().zip(findings.by_ref()).filter(|(_, f)| *f == Finding::New).map(|(t, _)| t).collect();
        if new.is_empty() {
            continue;
        }
        let id = OrderId(c.first.0.saturating_add(u128::from(orders)));
        if state.order(id).is_some() {
            return Err(Conflict::OrderIdTaken.into());
        }
        create_order(state, cx, actor, c, id, order, &new);
        (orders, ticket_count) = (orders + 1, ticket_count + new.len());
    }
    completing::complete(state, cx, actor, c);
    Ok(ImportTotals { orders, tickets: ticket_count as u32 })
}

/// Creates an order from `new`, the tickets of `old` that have not been imported before.
fn create_order(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ImportOrders,
    id: OrderId,
    old: &ImportOrder,
    new: &[&ImportTicket],
) {
    let mut by_showtime: BTreeMap<ShowtimeId, Vec<&ImportTicket>> = BTreeMap::new();
    for ticket in new {
        if let Some(target) = c.showtimes.get(usize::from(ticket.showtime)) {
            by_showtime.entry(target.showtime).or_default().push(ticket);
        }
    }
    let mut parts = Vec::with_capacity(by_showtime.len());
    for (showtime, tickets) in &by_showtime {
        let Some(places) = priced_places(state, cx, *showtime, tickets) else { continue };
        let serial = state.next_serial();
        move_places(state, cx, *showtime, &places, serial, Transition { from: PlaceState::Free, to: PlaceState::Sold });
        // There never was a hold, but the buyer's link needs a unique hold id.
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
        questions: Box::default(),
        account: None,
        payee: Added(None),
        updated_at_ms: Added(None),
        reference_attempt: Added(None),
        waiver: Added(None),
        exchanges: Added(None),
        exchange_order: Added(None),
        season_seats: Added(None),
        customer: Added(None),
        lines: Added(None),
        adds_to: Added(None),
        campaign: Added(None),
        pickup: Added(None),
        link: Added(None),
        voided_test: Added(None),
        imported_debt: Added(old.unpaid.map(|unpaid| unpaid.min(total.amount)).filter(|unpaid| *unpaid > 0)),
    };
    let codes = codes(&order, by_showtime);
    store(state, cx, order, codes);
}

fn store(state: &mut State, cx: &mut Context, order: Order, codes: Box<[u128]>) -> Arc<Order> {
    let imported = Imported { organization: order.organization, codes, notified: false };
    state.imports.all.insert(&mut cx.journal, order.id, Arc::new(imported));
    let order = orders::insert(state, cx, order);
    cx.changes.push(Change::OrderPaid(order.id));
    order
}

/// Stores a paid order whose tickets had no codes of their own in the other system. No scan has their stand-ins.
pub(crate) fn store_without_codes(state: &mut State, cx: &mut Context, order: Order) -> Arc<Order> {
    let codes = order.tickets.iter().map(|ticket| digest::hash(ticket.id)).collect();
    store(state, cx, order, codes)
}

/// The old codes, rearranged to be parallel to `order.tickets`. The two sequences differ because issuing groups the
/// places of each area together.
fn codes(order: &Order, old: BTreeMap<ShowtimeId, Vec<&ImportTicket>>) -> Box<[u128]> {
    let mut old: Vec<Vec<&ImportTicket>> = old.into_values().collect();
    let code = |ticket: &Ticket| {
        let left = old.get_mut(usize::from(ticket.part))?;
        let line = ticket.line(order)?;
        let is_match = |old: &&ImportTicket| {
            (old.place, old.ticket_type, old.price) == (ticket.place, line.ticket_type, line.price)
        };
        let position = left.iter().position(is_match)?;
        Some(left.remove(position).code)
    };
    order.tickets.iter().filter_map(code).collect()
}

/// Builds the places of one showtime at the prices that were paid in the old system.
fn priced_places(
    state: &mut State,
    cx: &mut Context,
    id: ShowtimeId,
    tickets: &[&ImportTicket],
) -> Option<PricedPlaces> {
    let (number, prices) = prices(state, cx, id)?;
    let (showtime, plan) = (state.showtime(id)?, state.inventory(id)?.plan());
    let mut builder = PricedPlacesBuilder::with_capacity(tickets.len());
    for old in tickets {
        let (tier, _) = showtime.tier_of(plan.category_of(old.place)?)?;
        let (place, ticket_type, price) = (old.place, old.ticket_type, old.price);
        builder.push(&Unit::new(place, tier, ticket_type, price), &prices);
    }
    Some(builder.build(number, &prices, showtime.details.currency, plan.id))
}

/// The showtime's prices as they apply to imported tickets: the amount paid already includes all fees and taxes.
fn prices(state: &mut State, cx: &mut Context, showtime: ShowtimeId) -> Option<(u32, Arc<Prices>)> {
    let mut prices = Prices::clone(&state.showtime(showtime)?.details.prices);
    prices.fees.clear();
    prices.tiers.iter_mut().for_each(|tier| tier.fees = 0);
    prices.taxes = prices.taxes.into_iter().map(|tax| Tax { included: true, ..tax }).collect();
    Some(showtimes::store_other_prices(state, cx, showtime, prices))
}

/// Sends new tickets to the next batch of buyers of imported orders, and reports how many orders are left.
pub(crate) fn send_tickets(state: &mut State, cx: &mut Context, c: &SendImported) -> Result<SendProgress, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    let next: Vec<OrderId> =
        state.imports.all.index().unnotified(c.organization).take(limits::MESSAGES_PER_TICK_MAX).collect();
    let mut sent = 0;
    for id in next {
        state.imports.all.update(&mut cx.journal, id, |imported| imported.notified = true);
        // Skip orders whose tickets staff have already sent individually.
        let already_sent = state.messages_of_order(id).any(|mail| mail.kind == MessageKind::Tickets(id));
        if !already_sent && state.order(id).is_some_and(|order| has_tickets_to_send(state, order)) {
            messages::orders::notify_buyer(state, cx, id, MessageKind::Tickets(id));
            sent += 1;
        }
    }
    Ok(SendProgress { sent, left: state.imports.all.index().unnotified(c.organization).count() as u32 })
}

/// Removes the old codes of an order that is being removed.
pub(crate) fn remove_codes(state: &mut State, cx: &mut Context, order: OrderId) {
    state.imports.all.remove(&mut cx.journal, order);
}

/// Whether an order has tickets for a future show, and an address to send them to.
fn has_tickets_to_send(state: &State, order: &Order) -> bool {
    let is_upcoming = |id| state.showtime(id).is_some_and(|showtime| showtime.details.starts_at_ms > state.now_ms());
    order.place_state().is_some()
        && !order.buyer.email.trim_ascii().is_empty()
        && order.parts.iter().any(|part| is_upcoming(part.showtime))
}

impl Order {
    /// How an imported order was paid. What was still owed counts as sold on invoice.
    pub(crate) fn imported_tenders(&self) -> Box<[Tender]> {
        let debt = self.imported_debt.unwrap_or(0);
        [Tender::only(Method::Elsewhere, self.first_total() - debt), Tender::only(Method::Invoice, debt)]
            .concat()
            .into()
    }
}

impl State {
    /// The ticket that an old code belongs to. The code is valid only for the ticket's first generation.
    pub fn ticket_of_old_code(&self, organization: OrganizationId, code: u128) -> Option<TicketId> {
        let (order, nth) = self.imports.all.index().by_code.get(&(organization, code))?;
        self.order(*order)?.tickets.get(usize::from(*nth)).map(|ticket| ticket.id)
    }

    /// The hashes of an order's old codes, parallel to its tickets. Empty if the order was not imported.
    pub fn old_codes(&self, order: OrderId) -> &[u128] {
        self.imports.all.get(&order).map_or(&[], |imported| &imported.codes)
    }

    /// Whether an order was imported and its buyer has not been sent the new tickets yet.
    pub(crate) fn is_unnotified_import(&self, order: &Order) -> bool {
        self.imports.all.index().unnotified.contains(&(order.organization, order.id))
    }

    /// The number of tickets that were imported as sold, without those of subscribers and those in the archive.
    pub fn imported_tickets(&self, organization: OrganizationId) -> usize {
        let is_single = |id| self.order_in_memory(id).is_some_and(|order| order.season_seats().is_empty());
        let codes = self.imports.all.index().by_code.range((organization, 0)..=(organization, u128::MAX));
        codes.filter(|(_, (order, _))| is_single(*order)).count()
    }

    /// The number of imported orders whose new tickets could be sent but have not been yet.
    pub fn unnotified_buyers(&self, organization: OrganizationId) -> usize {
        let orders = self.imports.all.index().unnotified(organization).filter_map(|id| self.order_in_memory(id));
        orders.filter(|order| has_tickets_to_send(self, order)).count()
    }
}
