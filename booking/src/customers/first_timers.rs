//! Who came to an event for the first time, and whether they came back. It counts customers, not tickets, because
//! nothing is known about the people whom a buyer brings along.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::activity::Visit;
use crate::catalogue::Showtime;
use crate::ids::{EventId, OrderId};
use crate::state::State;

/// Each customer counts once, at their first showtime of the event.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Visitors {
    /// They had never been to a showtime of the organization before.
    pub first_timers: u32,
    /// First-timers who have been to a later showtime.
    pub came_back: u32,
    /// First-timers who have not, but have tickets for one.
    pub booked_again: u32,
    pub returning: u32,
    /// Tickets without a customer: sold without contact details, or anonymised since.
    pub unknown_tickets: u32,
}

#[derive(Debug, Clone)]
pub struct ShowtimeVisitors {
    pub showtime: Arc<Showtime>,
    /// If so, its visitors have only booked.
    pub is_upcoming: bool,
    pub visitors: Visitors,
}

/// Reservations, unpaid orders and people who stayed away do not count.
fn counts(visit: &Visit<'_>) -> bool {
    visit.is_paid && (visit.came || visit.is_upcoming)
}

impl Visitors {
    /// `visits` are all those of one customer that count, sorted by start time.
    fn add(&mut self, visits: &[Visit<'_>], here: &Showtime) {
        let starts_at_ms = |visit: &Visit<'_>| visit.showtime.details.starts_at_ms;
        if visits.iter().any(|visit| starts_at_ms(visit) < here.details.starts_at_ms) {
            self.returning += 1;
            return;
        }
        self.first_timers += 1;
        let later = || visits.iter().filter(|visit| starts_at_ms(visit) > here.details.starts_at_ms);
        if later().any(|visit| visit.came) {
            self.came_back += 1;
        } else if later().next().is_some() {
            self.booked_again += 1;
        }
    }
}

impl State {
    /// By start time. It reads the event's orders, so call it on a copy of the state. A customer's other visits come
    /// from the summaries in memory.
    pub fn first_timers(&self, event: EventId, now_ms: u64) -> Vec<ShowtimeVisitors> {
        let run = self.run_of(event);
        let mut counted: BTreeMap<_, _> = run.iter().map(|showtime| (showtime.id, Visitors::default())).collect();
        let mut customers = BTreeSet::new();
        self.visit_orders_of_showtimes(&counted.keys().copied().collect(), &OrderId::ALL, |state, order| {
            if let Some(customer) = order.customer.and_then(|id| state.customer(id)) {
                customers.insert(customer.id);
                return;
            }
            for sold in order.sold() {
                counted.entry(sold.showtime).and_modify(|one| one.unknown_tickets += sold.tickets as u32);
            }
        });
        for customer in customers {
            let mut visits = self.visit_outlines(customer, now_ms);
            visits.retain(counts);
            if let Some(here) = visits.iter().map(|visit| visit.showtime).find(|showtime| showtime.event == event) {
                counted.entry(here.id).and_modify(|visitors| visitors.add(&visits, here));
            }
        }
        let row = |showtime: &Arc<Showtime>| ShowtimeVisitors {
            showtime: showtime.clone(),
            is_upcoming: showtime.details.is_upcoming(now_ms),
            visitors: counted.get(&showtime.id).copied().unwrap_or_default(),
        };
        run.into_iter().map(row).collect()
    }
}
