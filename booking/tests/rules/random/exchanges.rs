//! Random exchanges and returns for resale, among all other commands.

use booking::Added;
use booking::command::{ExchangeTickets, Pay, SetResale, StaffTerms};
use booking::finance::refunds::RefundCause;
use booking::ids::{OrderId, PaymentId};
use booking::selling::orders::{OrderState, OrderStep, Ticket};
use booking::{Applied, Change, Command, Payload, State, rules_version};

use super::seed::{SeedGuard, seeds};
use super::{Generator, Tally, run};
use crate::fixture::{SHOP, exchange, sell, staff_terms};

impl Generator {
    fn exchange_command(&mut self, state: &State) -> Command {
        let holds: Vec<_> = state.showtimes().flat_map(|showtime| state.active_holds(showtime.id)).collect();
        if holds.is_empty() || !state.follows(rules_version::EXCHANGES) {
            return self.hold(state);
        }
        let hold = self.rng.choose(&holds);
        let mut orders =
            state.orders_of(SHOP, OrderId::ALL).rev().filter(|o| o.tickets.iter().any(Ticket::is_paid_for));
        let Some(order) = orders.nth(self.rng.below(5) as usize) else { return sell(self.last_id, hold.0) };
        let tickets: Vec<&Ticket> = order.tickets.iter().filter(|ticket| ticket.is_paid_for()).collect();
        let ticket = self.rng.choose(&tickets);
        if let Some(exchange_order) = state.exchange_orders_of(order.id).next().filter(|_| self.rng.one_in(2)) {
            return self.payment_report(exchange_order);
        } else if self.rng.one_in(3) {
            return SetResale {
                organization: Some(SHOP),
                ticket: ticket.id,
                is_returned: !self.rng.one_in(3),
                more_tickets: Added(None),
            }
            .into_command();
        }
        let mut request = exchange(self.last_id, order.id, vec![ticket.id], vec![hold]);
        request.tickets.extend(tickets.iter().filter(|t| t.is_valid() && t.id != ticket.id).take(2).map(|t| t.id));
        if let Some(ticket_type) = super::money::ticket_type(&mut self.rng) {
            request.ticket_types.push((ticket.id, ticket_type));
            if self.rng.one_in(2) {
                (request.tickets, request.holds) = Default::default();
            }
        }
        let online = Pay::Online { id: PaymentId(self.last_id), return_url: None, token: None };
        let staff =
            StaffTerms { fee: self.rng.choose(&[0, 9_000]), waives_difference: self.rng.one_in(4), ..staff_terms() };
        ExchangeTickets { staff: Some(staff), pay: if self.rng.one_in(2) { online } else { Pay::Cash }, ..request }
            .into_command()
    }
}

/// Whether a seller has just got a ticket back. That can follow from a hold's expiry, and so from any command.
pub(super) fn is_taken_back(state: &State, applied: &Applied) -> bool {
    let last_step = |id: &OrderId| state.order(*id).and_then(|order| order.history.last());
    applied.changes.iter().any(|change| {
        matches!(change, Change::OrderChanged(id) if matches!(last_step(id), Some((.., OrderStep::TakenBack(_)))))
    })
}

impl Tally {
    pub(super) fn count_exchanges(&mut self, state: &State) {
        let orders = || state.orders_of(SHOP, OrderId::ALL);
        let exchange_orders =
            |wanted| orders().flat_map(|o| state.exchange_orders_of(o.id)).filter(|one| one.state == wanted).count();
        let resold = orders().flat_map(|o| &o.refunds).filter(|refund| *refund.cause == Some(RefundCause::Resale));
        let exchanges = orders().map(|order| order.exchanges().len()).sum();
        self.exchanges =
            [exchanges, exchange_orders(OrderState::Paid), exchange_orders(OrderState::Failed), resold.count()];
    }
}

#[test]
fn exchanges_and_resales_keep_every_invariant() {
    let mut total = [0; 4];
    // In seed 33, somebody joins a waitlist between the opening of sales and the next tick. In 35, an order changes
    // in the same command as its plan.
    let seeds = seeds(12, &[33, 35]);
    for &seed in &seeds {
        let _seed = SeedGuard(seed);
        for (sum, count) in total.iter_mut().zip(run(seed, Some(Generator::exchange_command)).exchanges) {
            *sum += count;
        }
    }
    assert!(seeds.len() == 1 || total.iter().all(|count| *count >= 10), "too little was tried: {total:?}");
}
