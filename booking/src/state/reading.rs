//! Looking the state up: what has an owner without an index, and what all owners say together. The rest is beside its owner.
//! Deliberately not here: anything that changes it.

use std::sync::Arc;

use super::{Meta, State};
use crate::alerts;
use crate::bank::{credits, reminders};
use crate::books::{following, schedule};
use crate::catalogue::{Event, Venue};
use crate::example;
use crate::holds;
use crate::ids::{EventId, OrganizationId, PlanId, ShowtimeId, TaskId, VenueId};
use crate::inventory::Inventory;
use crate::organizations::Organization;
use crate::plan::Plan;
use crate::prices::{Prices, PricesId};
use crate::privacy;
use crate::queues;
use crate::record::RecordKey;
use crate::refunds;
use crate::reservations;
use crate::tasks::Task;

/// Reading.
impl State {
    /// Cluster time of the last proposal, in ms.
    pub fn now_ms(&self) -> u64 {
        self.meta.now_ms
    }
    /// Time, versions and counters.
    pub fn meta(&self) -> Meta {
        self.meta
    }
    /// A hash of everything: equal on all nodes at the same index.
    pub fn digest(&self) -> u128 {
        let mut digest = self.digest;
        digest.add((RecordKey::Meta, self.meta));
        digest.0
    }
    /// When a tick is due, in ms: the earliest deadline of a hold, or of an order that is to be paid, anywhere; at once if
    /// refunds of a cancelled showtime, letters to a showtime's buyers, or invitations to an extra date are to go on; or when
    /// somebody on a waitlist has their turn, is told that a sale opens, or is to hear of a show that they have tickets for; or
    /// when buyers or a queue's people are to be forgotten, an example is to be removed, older orders are to be posted, or a reminder of a
    /// reservation or a report is to be sent.
    pub fn next_due_ms(&self) -> Option<u64> {
        if refunds::showtime::is_due(self)
            || self.catalogue.showtimes.index().telling().is_some()
            || self.extra_dates.next().is_some()
            || following::is_opening(self)
            || queues::forgetting::is_due(self)
        {
            return Some(self.meta.now_ms);
        }
        let list = self.waitlists.next_list().map(|(due_ms, _)| due_ms);
        let entry = self.waitlists.next_entry().map(|(due_ms, _)| due_ms);
        let deadline = holds::next_due(self).map(|(deadline_ms, ..)| deadline_ms);
        let (alert, round, buyers) = (alerts::next_ms(self), self.rounds_due_ms(), privacy::next_ms(self));
        deadline
            .into_iter()
            .chain(list)
            .chain(entry)
            .chain(alert)
            .chain(round)
            .chain(buyers)
            .chain(example::removing::next_ms(self))
            .chain(reservations::next_ms(self))
            .chain(schedule::next_ms(self))
            .chain(reminders::next_ms(self))
            .chain(credits::next_ms(self))
            .min()
    }
    /// An organization.
    pub fn organization(&self, id: OrganizationId) -> Option<&Arc<Organization>> {
        self.tenants.organizations.get(&id)
    }
    /// All organizations.
    pub fn organizations(&self) -> impl DoubleEndedIterator<Item = &Arc<Organization>> {
        self.tenants.organizations.iter().map(|(_, o)| o)
    }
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
    /// An event.
    pub fn event(&self, id: EventId) -> Option<&Arc<Event>> {
        self.catalogue.events.get(&id)
    }
    /// All events, the oldest first.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &Arc<Event>> {
        self.catalogue.events.iter().map(|(_, e)| e)
    }
    /// The places of a showtime.
    pub fn inventory(&self, id: ShowtimeId) -> Option<&Arc<Inventory>> {
        self.seating.inventories.get(&id)
    }
    /// Prices of a showtime by their number: those in force, or what was once.
    pub fn prices_of(&self, showtime: ShowtimeId, number: u32) -> Option<Arc<Prices>> {
        let current = self.catalogue.showtimes.get(&showtime).filter(|s| s.prices == number);
        let current = current.map(|s| s.details.prices.clone());
        current.or_else(|| self.catalogue.old_prices.get(&PricesId { showtime, number }).cloned())
    }
    /// A task of the outbox.
    pub fn task(&self, id: TaskId) -> Option<&Arc<Task>> {
        self.tasks.get(&id)
    }
    /// The tasks from an id on, all organizations', the oldest first.
    pub fn tasks(&self, from: TaskId) -> impl DoubleEndedIterator<Item = &Arc<Task>> {
        self.tasks.range(from..).map(|(_, task)| task)
    }
    /// How many answers are recorded.
    pub fn answers_len(&self) -> usize {
        self.answers.len()
    }
}
