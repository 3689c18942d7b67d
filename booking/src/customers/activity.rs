//! What follows from a customer's orders: visits and usual seats. They go with the orders, so a merge has nothing to
//! move and its undoing nothing to divide.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::{Showtime, ShowtimeState};
use crate::ids::{CustomerId, HoldId, ShowtimeId, VenueId};
use crate::operations::archive::ArchiveKey;
use crate::operations::archive::reading::merged;
use crate::selling::inventory::PlaceState;
use crate::selling::orders::{Order, TicketPlace};
use crate::selling::reservations::Reservation;
use crate::state::State;
use crate::store::table::Journal;

/// The places of one order or reservation at one showtime.
pub struct Visit<'a> {
    pub showtime: &'a Showtime,
    pub order: Option<&'a Order>,
    pub reservation: Option<HoldId>,
    /// They refer to the showtime's current plan.
    pub places: Vec<TicketPlace>,
    /// Whether a ticket was scanned. Where nothing was scanned at all, having tickets for a past showtime is enough.
    pub came: bool,
    pub is_upcoming: bool,
    pub is_paid: bool,
}

/// The number of a showtime's summary, followed by two bits. Filters over all customers read this instead of the
/// archive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ArchivedVisit(pub u32);

impl ArchivedVisit {
    const HAS_TICKET: u32 = 1;
    const WAS_SCANNED: u32 = 2;
    const FLAG_BITS: u32 = 2;
}

pub(crate) fn set_archived_visit(
    state: &mut State,
    journal: &mut Journal,
    order: &Order,
    (showtime, number): (ShowtimeId, u32),
    is_present: bool,
) {
    let Some(id) = *order.customer else { return };
    let visit = order.valid_tickets_at(showtime).fold(number << ArchivedVisit::FLAG_BITS, |bits, ticket| {
        bits | ArchivedVisit::HAS_TICKET | if ticket.admission.is_some() { ArchivedVisit::WAS_SCANNED } else { 0 }
    });
    state.customers.all.update(journal, id, |customer| {
        let mut all = std::mem::take(&mut customer.archived_visits).into_vec();
        crate::operations::archive::set_in_sorted(&mut all, ArchivedVisit(visit), is_present);
        customer.archived_visits = all.into();
    });
}

pub(crate) fn forget_archived_visits(state: &mut State, journal: &mut Journal, id: CustomerId) {
    state.customers.all.update(journal, id, |customer| customer.archived_visits = Box::default());
}

/// The seats that a customer has had most often, or else most recently.
pub struct UsualSeats<'a> {
    pub venue: VenueId,
    pub seat_ids: BTreeSet<&'a str>,
    pub times: usize,
    pub latest: &'a Visit<'a>,
}

impl State {
    /// Includes those of merged records, so they are not sorted.
    pub fn orders_of_customer(&self, id: CustomerId) -> impl Iterator<Item = &Arc<Order>> {
        let records = self.records_of_customer(id).into_iter();
        records.flat_map(|one| merged(self.orders_of_record(one.id), self.archived(ArchiveKey::Customer(one.id))))
    }

    /// The keys of [`Self::orders_of_customer`].
    pub(crate) fn archive_keys_of_customer(&self, id: CustomerId) -> impl Iterator<Item = ArchiveKey> {
        self.records_of_customer(id).into_iter().map(|record| ArchiveKey::Customer(record.id))
    }

    pub(crate) fn customer_has_orders(&self, id: CustomerId) -> bool {
        self.orders_in_memory_of_customer(id).next().is_some()
            || self.archive_keys_of_customer(id).any(|key| self.may_be_archived(key))
    }

    /// Includes all that have a debt or credit.
    pub fn orders_in_memory_of_customer(&self, id: CustomerId) -> impl Iterator<Item = &Arc<Order>> {
        self.records_of_customer(id).into_iter().flat_map(|record| self.orders_of_record(record.id))
    }

    pub fn reservations_of_customer(&self, id: CustomerId) -> impl Iterator<Item = &Arc<Reservation>> {
        self.records_of_customer(id).into_iter().flat_map(|record| self.reservations_of_record(record.id))
    }

    fn visit_of_order<'a>(&self, order: &'a Order, showtime: &'a Showtime, now_ms: u64) -> Visit<'a> {
        let tickets = || order.valid_tickets_at(showtime.id);
        let held =
            order.parts.iter().filter(|p| p.showtime == showtime.id && order.place_state() == Some(PlaceState::Held));
        let held = held.flat_map(|part| part.places.units()).map(|unit| unit.place);
        let is_upcoming = showtime.details.is_upcoming(now_ms);
        let was_unchecked = !is_upcoming && self.attendance(showtime.id).attended == 0;
        let came = tickets().any(|ticket| was_unchecked || ticket.admission.is_some());
        let places = tickets().map(|ticket| ticket.place).chain(held).collect();
        Visit { showtime, order: Some(order), reservation: None, places, came, is_upcoming, is_paid: order.was_paid() }
    }

    fn archived_visit(&self, ArchivedVisit(bits): ArchivedVisit, now_ms: u64) -> Option<Visit<'_>> {
        let id = self.archived_showtime_id(bits >> ArchivedVisit::FLAG_BITS)?;
        let showtime = self.showtime(id).filter(|_| bits & ArchivedVisit::HAS_TICKET != 0)?;
        let is_upcoming = showtime.details.is_upcoming(now_ms);
        let came = bits & ArchivedVisit::WAS_SCANNED != 0 || (!is_upcoming && self.attendance(id).attended == 0);
        Some(Visit { showtime, order: None, reservation: None, places: Vec::new(), came, is_upcoming, is_paid: true })
    }

    /// Past and future, sorted by their start. Cancelled showtimes and refunded tickets are left out.
    pub fn visits(&self, id: CustomerId, now_ms: u64) -> Vec<Visit<'_>> {
        self.collect_visits(id, self.orders_of_customer(id), Vec::new(), now_ms)
    }

    /// As [`Self::visits`], but never reads the archive, so archived visits lack their order and places.
    pub fn visit_outlines(&self, id: CustomerId, now_ms: u64) -> Vec<Visit<'_>> {
        let archived = self.records_of_customer(id).into_iter().flat_map(|record| &record.archived_visits);
        let archived = archived.filter_map(|visit| self.archived_visit(*visit, now_ms)).collect();
        self.collect_visits(id, self.orders_in_memory_of_customer(id), archived, now_ms)
    }

    fn collect_visits<'a>(
        &'a self,
        id: CustomerId,
        orders: impl Iterator<Item = &'a Arc<Order>>,
        mut all: Vec<Visit<'a>>,
        now_ms: u64,
    ) -> Vec<Visit<'a>> {
        let ordered = orders.flat_map(|order| {
            order
                .showtimes()
                .into_iter()
                .filter_map(move |id| Some(self.visit_of_order(order, self.showtime(id)?, now_ms)))
        });
        let reserved = self.reservations_of_customer(id).filter_map(|reservation| {
            let (hold, showtime) = (self.hold(reservation.hold)?, self.showtime(reservation.showtime)?);
            let places = hold.places.units().map(|unit| unit.place).collect();
            Some(Visit {
                showtime,
                order: None,
                reservation: Some(hold.id),
                places,
                came: false,
                is_upcoming: true,
                is_paid: false,
            })
        });
        all.extend(ordered.chain(reserved).filter(|visit| !visit.places.is_empty()));
        all.retain(|visit| visit.showtime.details.state != ShowtimeState::Cancelled);
        all.sort_by_key(|visit| (visit.showtime.details.starts_at_ms, visit.showtime.id));
        all
    }

    pub fn usual_seats<'a>(&'a self, visits: &'a [Visit<'a>]) -> Option<UsualSeats<'a>> {
        let mut counts = BTreeMap::new();
        for (nth, visit) in visits.iter().enumerate() {
            let plan = self.plan(visit.showtime.details.plan)?;
            let seats = visit.places.iter().filter_map(|place| match place {
                TicketPlace::Seat(seat) => Some(&*plan.seats.get(*seat as usize)?.id),
                TicketPlace::Area(_) => None,
            });
            let (times, latest) = counts.entry((plan.venue, seats.collect::<BTreeSet<_>>())).or_insert((0, nth));
            (*times, *latest) = (*times + 1, nth);
        }
        let seated = counts.into_iter().filter(|((_, seats), _)| !seats.is_empty());
        let ((venue, seat_ids), (times, latest)) = seated.max_by_key(|(_, rank)| *rank)?;
        Some(UsualSeats { venue, seat_ids, times, latest: visits.get(latest)? })
    }
}
