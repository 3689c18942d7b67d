//! Follows the replies and changes of the random commands, and compares what they imply with the state.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use booking::ids::{HoldId, OrderId, PlanId, ShowtimeId};
use booking::selling::holds::HoldState;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Buyer, Payment, TicketPlace};
use booking::{Applied, Change, Command, Loader, Record, RecordKey, Rejection, Reply, Request, State};
use seeded::Rng;

use super::exchanges;

/// The owner of a seat in the `Observer`'s model.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Owner {
    Hold(HoldId),
    Order(OrderId),
}

/// An independent model of the state, built only from replies, changes, and the holds and orders that the changes name.
#[derive(Default)]
pub(super) struct Observer {
    owners: BTreeMap<(ShowtimeId, u32), Owner>,
    seat_states: BTreeMap<(ShowtimeId, u32), PlaceState>,
    replies_by_key: BTreeMap<u128, Result<Reply, Rejection>>,
    /// An erasure also removes the person from the replies that are kept for these keys.
    keys_before_erasure: BTreeSet<u128>,
    cache: BTreeMap<RecordKey, Record>,
    /// The plan of each showtime before the current command.
    plans: BTreeMap<ShowtimeId, PlanId>,
}

impl Observer {
    pub(super) fn observe(&mut self, state: &State, request: &Request, applied: &Applied) {
        // Orders may have swapped seats, so first release the seats of all changed orders.
        for change in &applied.changes {
            if let Change::OrderChanged(id) = change {
                self.owners.retain(|_, owner| *owner != Owner::Order(*id));
            }
        }
        for change in in_order_of_numbering(&applied.changes) {
            match change {
                Change::SeatsChanged { showtime, seats } => {
                    for (seat, now) in seats {
                        self.seat_states.insert((*showtime, *seat), *now);
                    }
                }
                Change::HoldReleased(id) | Change::HoldExpired(id) => {
                    self.owners.retain(|_, owner| *owner != Owner::Hold(*id));
                }
                // A late payment can end its order and take the offer back in one command, so the order has the seats.
                Change::HoldPlaced(id) if matches!(state.hold(*id).unwrap().state, HoldState::Confirmed(_)) => {}
                Change::HoldPlaced(id) => self.hold_placed(state, *id),
                Change::HoldChanged(id) => self.hold_changed(state, *id, applied),
                Change::OrderChanged(id) => self.order_changed(state, *id),
                Change::AreaChanged { .. }
                | Change::HoldExtended(_)
                | Change::OrderPaid(_)
                | Change::AttendanceChanged(_)
                | Change::TaskAdded(_)
                | Change::TaskChanged(_)
                | Change::TaskEnded(_)
                | Change::VenueChanged(_)
                | Change::PlanImported(_)
                | Change::EventChanged(_)
                | Change::ShowtimeChanged(_)
                | Change::ApiKeyChanged(_)
                | Change::OrganizationChanged(_)
                | Change::ImageAdded(_)
                | Change::ImagePurged(_)
                | Change::VoucherChanged(_)
                | Change::ShowtimeCancelled(_)
                | Change::ShowtimePostponed(_)
                | Change::ShowtimeMoved { .. }
                | Change::UserChanged(_)
                | Change::SessionChanged(_)
                | Change::MessageQueued(_)
                | Change::MessageChanged(_)
                | Change::SigningKeysChanged
                | Change::ClientChanged(_)
                | Change::GrantChanged(_)
                | Change::EntryChanged(_)
                | Change::PlanDeleted(_)
                | Change::WebhookChanged(_)
                | Change::DeliveryDue(_)
                | Change::PassesChanged(_)
                | Change::PassDue(_) => {}
                Change::PlanChanged(id) => self.plan_changed(state, *id),
                Change::ShowtimeDeleted(id) => {
                    self.seat_states.retain(|(showtime_id, _), _| showtime_id != id);
                    assert!(
                        self.owners.keys().all(|(showtime_id, _)| showtime_id != id),
                        "{id} is gone, and somebody had places there"
                    );
                }
            }
        }
        self.plans = state.showtimes().map(|s| (s.id, s.details.plan)).collect();
        self.check_reply(state, request, applied);
        self.update_cache(state, applied);
    }

    /// Checks that a repeated request gets its first reply again, and that a refusal changes nothing.
    fn check_reply(&mut self, state: &State, request: &Request, applied: &Applied) {
        if applied.replayed {
            assert!(applied.changes.is_empty(), "a repeat changed something: {applied:?}");
            let idempotency = request.idempotency.unwrap();
            let first = &self.replies_by_key[&idempotency.key];
            if self.keys_before_erasure.contains(&idempotency.key) {
                assert_eq!(without_people(first), without_people(&applied.reply), "a repeat got another answer");
            } else {
                assert_eq!(*first, applied.reply, "a repeat got another answer");
            }
            return;
        }
        if matches!(request.command, Command::EraseBuyer(_) | Command::DeleteUser(_)) && applied.reply.is_ok() {
            self.keys_before_erasure = self.replies_by_key.keys().copied().collect();
        }
        if let Some(idempotency) = request.idempotency
            && !matches!(applied.reply, Err(Rejection::PlanChanged | Rejection::IdempotencyKeyReused))
        {
            self.replies_by_key.insert(idempotency.key, applied.reply.clone());
        }
        if applied.reply.is_err() {
            Self::assert_only_time_passed(applied, exchanges::is_taken_back(state, applied));
        }
    }

    /// Records the seats of a new hold or waitlist offer, and checks that they had no owner.
    fn hold_placed(&mut self, state: &State, id: HoldId) {
        let hold = state.hold(id).unwrap();
        for seat in &hold.places.seats {
            let place = (hold.showtime, seat.seat);
            assert_eq!(self.owners.insert(place, Owner::Hold(id)), None, "{place:?} was held twice");
        }
    }

    /// Records the new seats of a hold, and checks that none of those that stay was freed on the way.
    fn hold_changed(&mut self, state: &State, id: HoldId, applied: &Applied) {
        let hold = state.hold(id).unwrap();
        let stays = |seat: u32| {
            hold.places.seats.iter().any(|held| held.seat == seat)
                && self.owners.get(&(hold.showtime, seat)) == Some(&Owner::Hold(id))
        };
        for change in &applied.changes {
            if let Change::SeatsChanged { showtime, seats } = change
                && *showtime == hold.showtime
            {
                assert!(seats.iter().all(|(seat, now)| *now == PlaceState::Held || !stays(*seat)), "{change:?}");
            }
        }
        self.owners.retain(|_, owner| *owner != Owner::Hold(id));
        self.hold_placed(state, id);
    }

    /// Renumbers the showtime's seats by their ids in the new plan, keeping their owners and states.
    fn plan_changed(&mut self, state: &State, showtime: ShowtimeId) {
        let old = state.plan(self.plans[&showtime]).unwrap();
        let new = state.plan(state.showtime(showtime).unwrap().details.plan).unwrap();
        let migrated = |(showtime_id, seat): (ShowtimeId, u32)| {
            (
                showtime_id,
                if showtime_id == showtime { new.seat_number(&old.seats[seat as usize].id).unwrap() } else { seat },
            )
        };
        self.seat_states.retain(|(showtime_id, _), now| *showtime_id != showtime || *now != PlaceState::Free);
        self.seat_states =
            std::mem::take(&mut self.seat_states).into_iter().map(|(place, now)| (migrated(place), now)).collect();
        self.owners =
            std::mem::take(&mut self.owners).into_iter().map(|(place, hold)| (migrated(place), hold)).collect();
    }

    /// Records an order's seats, and checks that each was free or belonged to the order's own hold.
    fn order_changed(&mut self, state: &State, id: OrderId) {
        let order = state.order(id).unwrap();
        self.owners.retain(|_, owner| *owner != Owner::Order(id));
        for (part, index) in order.parts.iter().zip(0_u16..) {
            let sold = order.tickets.iter().filter(|t| t.part == index && t.is_valid());
            let sold = sold.filter_map(|t| if let TicketPlace::Seat(seat) = t.place { Some(seat) } else { None });
            let seats: Vec<u32> = match order.place_state() {
                Some(PlaceState::Held) => part.places.seats.iter().map(|s| s.seat).collect(),
                Some(_) => sold.collect(),
                None => Vec::new(),
            };
            for seat in seats {
                let place = (part.showtime, seat);
                let before = self.owners.insert(place, Owner::Order(id));
                let valid = before.is_none() || before == Some(Owner::Hold(part.hold));
                assert!(valid, "{place:?} of {id} was {before:?}'s");
            }
        }
    }

    /// Checks that a rejected command changed nothing except through expiry, and through waitlist offers of the places
    /// that expiry freed.
    fn assert_only_time_passed(applied: &Applied, is_taken_back: bool) {
        let is_expiry = |c: &&Change| matches!(c, Change::HoldExpired(_) | Change::OrderChanged(_));
        let expired = applied.changes.iter().filter(is_expiry).count();
        // Expired signing keys are purged before any command, so ignore that change.
        for change in applied.changes.iter().filter(|change| **change != Change::SigningKeysChanged) {
            let of_order = matches!(change, Change::OrderChanged(_) | Change::TaskAdded(_) | Change::TaskEnded(_));
            let offered = matches!(change, Change::HoldPlaced(_) | Change::EntryChanged(_) | Change::MessageQueued(_));
            let freed = of_order
                || offered
                || matches!(change, Change::AreaChanged { .. } | Change::HoldExpired(_))
                || matches!(change, Change::SeatsChanged { seats, .. }
                    if is_taken_back || seats.iter().all(|(_, now)| *now != PlaceState::Sold));
            assert!(freed && expired > 0, "a refusal changed {change:?}");
        }
    }

    /// Updates the cached records from the touched keys alone, as the write-behind cache does.
    fn update_cache(&mut self, state: &State, applied: &Applied) {
        if applied.touched_all {
            self.cache.clear();
            state.records(&mut |key, record| drop(self.cache.insert(key, record)));
        }
        for key in &applied.touched {
            match state.record(key) {
                Some(record) => self.cache.insert(*key, record),
                None => self.cache.remove(key),
            };
        }
    }

    pub(super) fn assert_equals(&self, state: &State) {
        let mut records = BTreeMap::new();
        state.records(&mut |key, record| assert!(records.insert(key, record).is_none(), "{key:?} twice"));
        assert_eq!(records.len(), self.cache.len());
        let mut by_age = BTreeMap::new();
        state.records_by_age(&mut |key, record| assert!(by_age.insert(key, record).is_none(), "{key:?} twice"));
        assert!(by_age == records, "a snapshot has other records");
        for (key, record) in &records {
            assert_eq!(self.cache.get(key), Some(record), "{key:?} was not touched");
        }
        for showtime in state.showtimes() {
            for (seat, cell) in state.inventory(showtime.id).unwrap().seats().enumerate() {
                let shown = self.seat_states.get(&(showtime.id, seat as u32)).copied().unwrap_or(PlaceState::Free);
                assert_eq!(shown, cell.state(), "the changes left seat {seat} of {} behind", showtime.id);
            }
        }
    }

    /// Loads a state from the cached records, in random order.
    pub(super) fn load(&self, rng: &mut Rng) -> State {
        let mut records: Vec<_> = self.cache.iter().collect();
        for i in (1..records.len()).rev() {
            records.swap(i, rng.below(i as u64 + 1) as usize);
        }
        let mut loader = Loader::new();
        for (key, record) in records {
            loader.put(*key, record.clone()).unwrap();
        }
        loader.finish().unwrap()
    }
}

/// Holds and orders are read after the command, when their seats have the numbers of the new plan. So those that
/// changed before the plan did are moved behind it.
fn in_order_of_numbering(changes: &[Change]) -> impl Iterator<Item = &Change> {
    let renumbered = changes.iter().rposition(|change| matches!(change, Change::PlanChanged(_)));
    let (before, after) = changes.split_at(renumbered.map_or(0, |at| at + 1));
    let is_read =
        |change: &&Change| matches!(change, Change::HoldPlaced(_) | Change::HoldChanged(_) | Change::OrderChanged(_));
    let (read, others): (Vec<_>, Vec<_>) = before.iter().partition(is_read);
    others.into_iter().chain(read).chain(after)
}

/// The reply without anything that an erasure may remove.
fn without_people(reply: &Result<Reply, Rejection>) -> Result<Reply, Rejection> {
    let mut reply = reply.clone()?;
    if let Reply::Order(order) = &mut reply {
        let order = Arc::make_mut(order);
        (order.buyer, order.account, order.customer, order.note, order.questions) = Default::default();
        if let Payment::Online(online) = &mut order.payment {
            *online.reference = None;
        }
        for ticket in order.tickets.iter_mut() {
            ticket.holder = None;
        }
    } else if let Reply::Entry(entry) = &mut reply {
        Arc::make_mut(entry).buyer = Buyer::default();
    }
    Ok(reply)
}
