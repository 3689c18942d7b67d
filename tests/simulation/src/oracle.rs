//! Records the results that clients received, and checks that every node's state stays consistent with them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use booking::command::CancelOrder;
use booking::ids::{HoldId, OrderId, ShowtimeId};
use booking::limits::{ENDED_HOLD_KEPT_MS, IDEMPOTENCY_HOLD_MS};
use booking::selling::holds::{Hold, HoldState};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::Order;
use booking::state::invariants;
use booking::{Command, Rejection, Reply, Request, State};
use raft::CommandResult;

use crate::time::TimeCheck;
use crate::trace::Trace;

/// With a healthy leader, a hold's deadline must be processed within this time. The product promises 100 ms; the rest
/// is a margin, partly for simulated clocks that are off by up to a tenth.
const OVERDUE_MS: u64 = 500;

/// What clients know about a hold.
struct ObservedHold {
    /// The index of the log entry that placed the hold.
    index: u64,
    /// The seats that the hold was placed with, and that no change has asked to give back.
    places: Vec<(ShowtimeId, u32)>,
    /// The latest deadline in any result for this hold, as a stamp, which stays the same when the time is set.
    expires_at_ms: u64,
    /// Whether an extension was requested, so that the deadline may be later than any result showed.
    extended: bool,
    /// Whether `index` is that of the log entry that placed the hold. It is not if the result was an idempotent replay.
    index_is_exact: bool,
    /// Whether a release or sale was requested, so that the hold may have ended before its deadline.
    end_requested: bool,
}

struct Observations {
    /// By idempotency key: the outcome, and the cluster time (ms) at which it was first seen.
    outcomes: BTreeMap<u128, (Result<Reply, Rejection>, u64)>,
    holds: BTreeMap<HoldId, ObservedHold>,
    /// Each order, with an upper bound on the log index at which it was placed.
    orders: BTreeMap<OrderId, (u64, Arc<Order>)>,
    recent_orders: Vec<OrderId>,
    /// For each seat, the orders whose result showed it as sold, with their log indexes.
    sold: BTreeMap<(ShowtimeId, u32), Vec<(u64, OrderId)>>,
    /// Orders for which a cancellation, refund or reseating was requested. Their seats may now belong to other orders.
    disturbed_orders: BTreeSet<OrderId>,
    /// Showtimes for which a full refund was requested. Their seats need not stay sold.
    refunded_showtimes: BTreeSet<ShowtimeId>,
    /// The highest index of any result or linearizable read.
    highest_index: u64,
    /// The term of each log entry that a result came from, by index.
    terms: BTreeMap<u64, u64>,
    time: TimeCheck,
    /// The state digest at each log index, from the first node that reported it.
    digests: BTreeMap<u64, u128>,
    changes: BTreeMap<u64, u32>,
    /// The ids of nodes that were removed from the cluster.
    removed_nodes: BTreeSet<u64>,
}

impl Observations {
    /// Whether an order must still own its seats: no cancellation, refund or reseating was requested for it or its
    /// showtime.
    fn must_stay_sold(&self, showtime: ShowtimeId, order: OrderId) -> bool {
        !self.refunded_showtimes.contains(&showtime) && !self.disturbed_orders.contains(&order)
    }
}

/// Checks the results that clients receive against each other and against the nodes' states. Clones share the same
/// observations.
#[derive(Clone)]
pub(crate) struct Oracle {
    observed: Arc<Mutex<Observations>>,
    trace: Trace,
}

/// The highest log index and the latest orders that clients had seen before a request was sent. The response must not
/// be older.
pub(crate) struct Baseline {
    index: u64,
    orders: Vec<OrderId>,
    at_ms: u64,
}

impl Oracle {
    pub(crate) fn new(machines: usize, drift_ppm: u64, trace: Trace) -> Self {
        let observed = Observations {
            outcomes: BTreeMap::new(),
            holds: BTreeMap::new(),
            orders: BTreeMap::new(),
            recent_orders: Vec::new(),
            sold: BTreeMap::new(),
            disturbed_orders: BTreeSet::new(),
            refunded_showtimes: BTreeSet::new(),
            highest_index: 0,
            terms: BTreeMap::new(),
            time: TimeCheck::new(machines, drift_ppm),
            digests: BTreeMap::new(),
            changes: BTreeMap::new(),
            removed_nodes: BTreeSet::new(),
        };
        Self { observed: Arc::new(Mutex::new(observed)), trace }
    }

    fn lock(&self) -> MutexGuard<'_, Observations> {
        self.observed.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn node_exited(&self, machine: usize) {
        self.lock().time.node_exited(self.trace.now_ms(), machine);
    }

    /// Records which machines know a leader, and in which term. `voters` lists the voters' machines, or is `None` if
    /// there is no leader.
    pub(crate) fn observe_leaders(&self, leader_terms: &[(usize, u64)], voters: Option<Vec<usize>>) {
        self.lock().time.observe_leaders(self.trace.now_ms(), leader_terms, voters);
    }

    /// Records how the time has been set in a state. Some node has applied a change before any later result arrives.
    pub(crate) fn observe_time_changes(&self, state: &State) {
        if let Some(changes) = state.time_changes() {
            self.lock().time.offsets_ms.insert(changes.index, changes.offset_ms);
        }
    }

    pub(crate) fn node_removed(&self, node: u64) {
        self.lock().removed_nodes.insert(node);
    }

    /// Captures what clients have seen so far. Call this before sending a request.
    pub(crate) fn baseline(&self) -> Baseline {
        let observed = self.lock();
        let orders = observed.recent_orders.iter().rev().take(8).copied().collect();
        Baseline { index: observed.highest_index, orders, at_ms: self.trace.now_ms() }
    }

    /// Records that a request is about to be sent, and so may take effect from now on.
    pub(crate) fn request_sent(&self, request: &Request) {
        let mut observed = self.lock();
        match &request.command {
            Command::ExtendHold(extend) => {
                observed.holds.entry(extend.id).and_modify(|known_hold| known_hold.extended = true);
            }
            Command::ChangeHold(change) => {
                let is_kept = |(_, seat): &(ShowtimeId, u32)| change.wanted.seats.contains(seat);
                observed.holds.entry(change.wanted.id).and_modify(|known_hold| known_hold.places.retain(is_kept));
            }
            Command::ReleaseHold(release) => {
                observed.holds.entry(release.id).and_modify(|known_hold| known_hold.end_requested = true);
            }
            Command::PlaceOrder(order) => {
                for id in &order.holds {
                    observed.holds.entry(*id).and_modify(|known_hold| known_hold.end_requested = true);
                }
            }
            Command::CancelOrder(CancelOrder { order, .. }) => {
                observed.disturbed_orders.insert(*order);
            }
            Command::ExchangeTickets(exchange) => {
                observed.disturbed_orders.insert(exchange.order);
                for id in &exchange.holds {
                    observed.holds.entry(*id).and_modify(|known_hold| known_hold.end_requested = true);
                }
            }
            Command::RefundOrder(refund) => {
                observed.disturbed_orders.insert(refund.order);
            }
            Command::RefundShowtime(refund) => {
                observed.refunded_showtimes.insert(refund.showtime);
            }
            _ => {}
        }
    }

    /// Records that a ticket of an order is about to be reseated or returned.
    pub(crate) fn seat_change_requested(&self, order: OrderId) {
        self.lock().disturbed_orders.insert(order);
    }

    /// Checks and records a result that a client received.
    pub(crate) fn check_result(&self, baseline: &Baseline, request: &Request, result: &CommandResult) {
        let key = request.idempotency.map_or(0, |idempotency| idempotency.key);
        let mut observed = self.lock();
        self.check_entry(&mut observed, baseline, key, result);
        observed.highest_index = observed.highest_index.max(result.index);
        let never_recorded = matches!(result.outcome, Err(Rejection::PlanChanged | Rejection::IdempotencyKeyReused));
        if !never_recorded && let Some((first, at_ms)) = observed.outcomes.get(&key) {
            // Cluster time can jump forward if most wall clocks jumped while the whole cluster was down. The
            // idempotency record may then have expired.
            let is_retained = result.at_ms < at_ms + IDEMPOTENCY_HOLD_MS;
            if is_retained && *first != result.outcome {
                self.trace.violation(format!("key {key:x} got two answers: {first:?} and {:?}", result.outcome));
            }
            return;
        }
        if !never_recorded {
            observed.outcomes.insert(key, (result.outcome.clone(), result.at_ms));
        }
        match &result.outcome {
            Ok(Reply::Hold(hold)) => self.check_hold(&mut observed, request, result, hold),
            Ok(Reply::Order(order)) => {
                self.check_holds_of(&observed, request, result);
                // Orders with refunds are left to the ledger check and to the invariants in `booking`.
                let stays = order.place_state() == Some(PlaceState::Sold) && order.refunds.is_empty();
                for part in order.parts.iter().filter(|_| stays) {
                    for seat in &part.places.seats {
                        let place = (part.showtime, seat.seat);
                        observed.sold.entry(place).or_default().push((result.index, order.id));
                    }
                }
                observed.recent_orders.push(order.id);
                observed.orders.insert(order.id, (result.index, Arc::clone(order)));
            }
            Ok(
                Reply::Done
                | Reply::Ticked { .. }
                | Reply::Organization(_)
                | Reply::ApiKey(_)
                | Reply::Venue(_)
                | Reply::Plan(_)
                | Reply::Event(_)
                | Reply::Showtime(_)
                | Reply::Showtimes(_)
                | Reply::Block(_)
                | Reply::Image(_)
                | Reply::Voucher(_)
                | Reply::Vouchers { .. }
                | Reply::Task(_)
                | Reply::Scanned(_)
                | Reply::User(_)
                | Reply::Session(_)
                | Reply::Link(_)
                | Reply::SigningKey(_)
                | Reply::Client(_)
                | Reply::Grant { .. }
                | Reply::GrantEnded
                | Reply::Entry(_)
                | Reply::Waitlist(_)
                | Reply::Mailing(_)
                | Reply::Erased { .. }
                | Reply::Imported { .. }
                | Reply::ImportedSent { .. }
                | Reply::Reservation(..)
                | Reply::Till(_)
                | Reply::Gift(_)
                | Reply::Invoice(_)
                | Reply::Credits(_)
                | Reply::Joined(_)
                | Reply::Webhook(_)
                | Reply::Customer(_)
                | Reply::ImportedCustomers(_)
                | Reply::ImportedGifts(_)
                | Reply::Package(_)
                | Reply::Extra(_)
                | Reply::Fund(_)
                | Reply::Scheme(_)
                | Reply::Membership(_)
                | Reply::Termination(_)
                | Reply::Lines(_)
                | Reply::Credit(_),
            )
            | Err(_) => {}
        }
    }

    fn check_hold(&self, observed: &mut Observations, request: &Request, result: &CommandResult, hold: &Hold) {
        let places = hold.places.seats.iter().map(|seat| (hold.showtime, seat.seat)).collect();
        let (index, expires_at_ms) = (result.index, observed.time.to_stamp(result.index, hold.expires_at_ms));
        // A replayed deadline may be from before the time was set.
        let extended = result.replayed && !observed.time.offsets_ms.is_empty();
        let index_is_exact = !result.replayed;
        // The hold of a waitlist offer is first seen in the reply to the command that ends the hold.
        let end_requested = hold.state != HoldState::Active;
        let first = ObservedHold { index, places, expires_at_ms, extended, index_is_exact, end_requested };
        let known_hold = observed.holds.entry(hold.id).or_insert(first);
        let is_change = matches!(request.command, Command::ChangeHold(_));
        if is_change && !known_hold.extended && !extended && expires_at_ms != known_hold.expires_at_ms {
            self.trace.violation(format!("a change moved the deadline of hold {}", hold.id));
        }
        known_hold.expires_at_ms = known_hold.expires_at_ms.max(expires_at_ms);
    }

    /// Checks that a result's index, term and time are consistent with all earlier results.
    fn check_entry(&self, observed: &mut Observations, baseline: &Baseline, key: u128, result: &CommandResult) {
        let CommandResult { index, term, at_ms, .. } = *result;
        if index <= baseline.index {
            let then = baseline.index;
            self.trace
                .violation(format!("key {key:x} was answered at {index}, though asked after an answer at {then}"));
        }
        let earlier = observed.terms.range(..index).next_back().is_some_and(|(_, earlier)| *earlier > term);
        let later = observed.terms.range(index + 1..).next().is_some_and(|(_, later)| *later < term);
        let other = *observed.terms.entry(index).or_insert(term) != term;
        if earlier || later || other {
            self.trace.violation(format!("key {key:x} was answered at {index} in term {term}, out of the log's order"));
        }
        let stamp_ms = observed.time.to_stamp(index, at_ms);
        if let Some(violation) = observed.time.check_result(index, baseline.at_ms, self.trace.now_ms(), stamp_ms) {
            self.trace.violation(violation);
        }
    }

    /// Checks that an order's holds had not expired when the order was placed.
    fn check_holds_of(&self, observed: &Observations, request: &Request, result: &CommandResult) {
        let Command::PlaceOrder(order) = &request.command else { return };
        for (id, known_hold) in order.holds.iter().filter_map(|id| observed.holds.get_key_value(id)) {
            let (at_ms, end_ms) = (observed.time.to_stamp(result.index, result.at_ms), known_hold.expires_at_ms);
            if !known_hold.extended && !result.replayed && at_ms >= end_ms {
                self.trace.violation(format!("hold {id} was bought at {at_ms} though it ended at {end_ms}"));
            }
        }
    }

    /// Checks a linearizable read that returned the state at `read_index`.
    pub(crate) fn check_read(&self, machine: usize, baseline: &Baseline, read_index: u64, state: &State) {
        if read_index < baseline.index {
            self.trace
                .violation(format!("n{machine} read at {read_index} though {} was answered before", baseline.index));
        }
        for id in baseline.orders.iter().filter(|id| state.order(**id).is_none()) {
            self.trace.violation(format!("n{machine} does not read order {id}, which was answered before"));
        }
        let mut observed = self.lock();
        observed.highest_index = observed.highest_index.max(read_index);
    }

    /// Checks that a node's digest at an index equals that of the other nodes.
    pub(crate) fn check_digest(&self, machine: usize, index: u64, digest: u128) {
        let first = *self.lock().digests.entry(index).or_insert(digest);
        if first != digest {
            self.trace.violation(format!("n{machine} has another state at {index} than a node before"));
        }
    }

    /// Checks that the hash of a node's feed changes at an index equals that of the other nodes.
    pub(crate) fn check_changes(&self, machine: usize, index: u64, changes: u32) {
        let first = *self.lock().changes.entry(index).or_insert(changes);
        if first != changes {
            self.trace.violation(format!("n{machine}'s feed says something else at {index} than a node's before"));
        }
    }

    /// Checks the invariants in `booking`, and that the state reflects all results up to `index`.
    pub(crate) fn check_state(&self, machine: usize, state: &State, index: u64) {
        for broken in invariants::check(state) {
            self.trace.violation(format!("n{machine}: {broken}"));
        }
        let observed = self.lock();
        for (id, (_, order)) in observed.orders.iter().filter(|(_, (at, _))| *at <= index) {
            // An order may have progressed, but must still contain everything that its result showed.
            let current = state.order(*id);
            let same = current.is_some_and(|current| {
                // The version is the log entry's index, so a later command in the same entry can change the order
                // without raising its version.
                current.version >= order.version
                    && current.history.starts_with(&order.history)
                    && (&current.buyer, current.first_total(), current.placed_at_ms)
                        == (&order.buyer, order.first_total(), order.placed_at_ms)
            });
            if !same {
                self.trace.violation(format!("n{machine}: order {id} is not what was answered: {current:?}"));
            }
        }
        for ((showtime, seat), sales) in &observed.sold {
            let stays = |(at, order): &&(u64, OrderId)| *at <= index && observed.must_stay_sold(*showtime, *order);
            let Some((_, order)) = sales.iter().find(stays) else { continue };
            let cell = state.inventory(*showtime).and_then(|inventory| inventory.seat(*seat));
            if cell.map(booking::selling::inventory::Cell::state) != Some(PlaceState::Sold) {
                self.trace
                    .violation(format!("n{machine}: seat {seat} of {showtime} was sold to {order} and is {cell:?}"));
            }
        }
        for (id, known_hold) in observed.holds.iter().filter(|(_, known_hold)| known_hold.index <= index) {
            let is_purged = state.now_ms() > known_hold.expires_at_ms + ENDED_HOLD_KEPT_MS;
            match state.hold(*id) {
                None if !is_purged && !known_hold.end_requested => {
                    self.trace.violation(format!("n{machine}: hold {id} was answered and is not there"));
                }
                Some(hold) if hold.state == HoldState::Expired && state.now_ms() < hold.expires_at_ms => {
                    self.trace.violation(format!("n{machine}: hold {id} ran out before its time"));
                }
                Some(hold) if hold.state == HoldState::Released && !known_hold.end_requested => {
                    self.trace.violation(format!("n{machine}: hold {id} was given back and nobody asked for that"));
                }
                _ => {}
            }
        }
    }

    /// The final check, under a healthy leader: the state must reflect every result and have no overdue deadlines.
    pub(crate) fn check_promises(&self, machine: usize, state: &State, index: u64) {
        self.check_state(machine, state, u64::MAX);
        if index < self.lock().highest_index {
            self.trace.violation(format!("n{machine} ends at {index}, before what was answered"));
        }
        if state.next_due_ms().is_some_and(|due_ms| due_ms + OVERDUE_MS < state.now_ms()) {
            self.trace.violation(format!("n{machine}: a hold lives on beyond its end"));
        }
    }

    /// Checks, from the results alone, that no place had two owners at any log index.
    pub(crate) fn check_owners(&self) {
        let observed = self.lock();
        self.check_sales(&observed);
        let mut holders: BTreeMap<(ShowtimeId, u32), Vec<(u64, HoldId)>> = BTreeMap::new();
        for (id, known_hold) in observed.holds.iter().filter(|(_, known_hold)| known_hold.index_is_exact) {
            for place in &known_hold.places {
                holders.entry(*place).or_default().push((known_hold.index, *id));
            }
        }
        for (place, mut holders) in holders {
            holders.sort_unstable();
            for pair in holders.windows(2) {
                let ((_, first), (index, second)) = (pair[0], pair[1]);
                let known_hold = &observed.holds[&first];
                let at_ms = observed.time.stamp_ms(index);
                let may_have_ended = known_hold.end_requested
                    || known_hold.extended
                    || at_ms.is_none_or(|ms| ms >= known_hold.expires_at_ms);
                if !may_have_ended {
                    self.trace.violation(format!("{place:?} was held by {first} when {second} got it at {index}"));
                }
            }
            let sales = observed.sold.get(&place).map_or(&[][..], Vec::as_slice);
            let stays = sales.iter().find(|(_, order)| observed.must_stay_sold(place.0, *order));
            if let (Some((last, hold)), Some((sold, order))) = (holders.last(), stays)
                && last > sold
            {
                self.trace.violation(format!("{place:?} was sold to {order} at {sold} and held by {hold} at {last}"));
            }
        }
    }

    /// Checks, from the results alone, that no place was sold twice.
    fn check_sales(&self, observed: &Observations) {
        for (place, sales) in &observed.sold {
            let owners: BTreeSet<OrderId> = sales
                .iter()
                .map(|(_, order)| *order)
                .filter(|order| observed.must_stay_sold(place.0, *order))
                .collect();
            if owners.len() > 1 {
                self.trace.violation(format!("{place:?} is sold to {owners:?}"));
            }
        }
    }

    /// Checks that no node whose removal was acknowledged is a member.
    pub(crate) fn check_members(&self, members: impl Iterator<Item = u64>) {
        let observed = self.lock();
        for id in members.filter(|id| observed.removed_nodes.contains(id)) {
            self.trace.violation(format!("node {id} was taken out and is a member"));
        }
    }

    /// The numbers of acknowledged holds and orders.
    pub(crate) fn sale_counts(&self) -> (usize, usize) {
        let observed = self.lock();
        (observed.holds.len(), observed.orders.len())
    }
}
