//! What stays in memory of archived orders: the figures that rules and long lists need. Archiving an order adds it to
//! them, and recalling it takes it out again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::keys::{ArchivedOrder, day_of};
use crate::Added;
use crate::catalogue::prices::quotas;
use crate::command::text;
use crate::customers;
use crate::finance::books::daily_totals::{self, Totals};
use crate::finance::books::ledger::QUARTER_HOUR_MS;
use crate::finance::money::Currency;
use crate::ids::{OrderId, OrganizationId, PlanId, ShowtimeId, VoucherId};
use crate::limits::DAY_MS;
use crate::selling::door;
use crate::selling::orders::{BookingReference, Order, TicketPlace};
use crate::selling::promo_codes::redemption;
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::digest;
use crate::store::table::{Index, Journal, Stored, Table};

/// With five million archived orders, one new booking reference in 200 seems to be taken.
const REFERENCE_BUCKETS: u16 = 1 << 14;

/// Sums by key, sorted and without zeros. Smaller than a map, because there are few keys.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Sums<K>(pub Vec<(K, i64)>);

impl<K> Default for Sums<K> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<K: Ord> Sums<K> {
    fn add(&mut self, key: K, amount: i64) {
        let found = self.0.binary_search_by(|(own, _)| own.cmp(&key));
        let (Ok(at) | Err(at)) = found;
        let sum = amount + found.map_or(0, |at| self.0.remove(at).1);
        if sum != 0 {
            self.0.reserve_exact(1);
            self.0.insert(at, (key, sum));
        }
    }

    pub(crate) fn counts(&self) -> impl Iterator<Item = (&K, u32)> {
        self.0.iter().map(|(key, sum)| (key, u32::try_from(*sum).unwrap_or(0)))
    }
}

/// The archived orders of a showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ArchivedShowtime {
    /// Shorter than the id, for [`customers::activity::ArchivedVisit`].
    pub number: u32,
    pub orders: i64,
    /// None of them has a smaller id.
    pub first_order: OrderId,
    pub takings: i64,
    /// One bit for each seat that they own.
    pub seats: Vec<u64>,
    pub areas: Sums<u16>,
    pub plans: Sums<PlanId>,
    /// By version of the prices, tier and ticket type.
    pub types: Sums<(u32, u16, u16)>,
    pub attendance: Sums<door::Presence>,
    /// How many of the orders are known to be in segments that have been given up.
    pub given_up: Added<i64, 11>,
}

impl ArchivedShowtime {
    pub(crate) fn has_seat(&self, seat: u32) -> bool {
        self.seats.get(seat as usize / 64).is_some_and(|word| word >> (seat % 64) & 1 == 1)
    }

    fn add(&mut self, id: ShowtimeId, order: &Order, sign: i64) {
        self.first_order = if self.orders == 0 { order.id } else { self.first_order.min(order.id) };
        self.orders += sign;
        self.takings += sign * order.sold().filter(|sold| sold.showtime == id).map(|sold| sold.paid).sum::<i64>();
        for part in order.parts.iter().filter(|part| part.showtime == id) {
            self.plans.add(part.places.plan, sign);
        }
        for ((_, prices, tier, kind, _), count) in quotas::of_order(Some(order)).filter(|(key, _)| key.0 == id) {
            self.types.add((prices, tier, kind), sign * i64::from(count));
        }
        for ticket in order.valid_tickets_at(id) {
            self.attendance.add(door::Presence::of(order, ticket), sign);
            match ticket.place {
                TicketPlace::Area(area) => self.areas.add(area, sign),
                TicketPlace::Seat(seat) => {
                    self.seats.resize(self.seats.len().max(seat as usize / 64 + 1), 0);
                    if let Some(word) = self.seats.get_mut(seat as usize / 64) {
                        *word ^= 1 << (seat % 64);
                    }
                }
            }
        }
    }
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ShowtimeIndex {
    by_number: ChunkMap<u32, ShowtimeId>,
    plans: ChunkMap<PlanId, u32>,
}

impl Index<ArchivedShowtime> for ShowtimeIndex {
    type Entry = (ShowtimeId, u32, Vec<PlanId>);

    fn entry(id: ShowtimeId, summary: &Arc<ArchivedShowtime>) -> Self::Entry {
        (id, summary.number, summary.plans.0.iter().map(|(plan, _)| *plan).collect())
    }

    fn set(&mut self, (id, number, plans): &Self::Entry, is_present: bool) {
        self.by_number.set(*number, *id, is_present);
        for plan in plans {
            self.plans.adjust_count(*plan, is_present);
        }
    }
}

/// An organization's archived orders and postings of one day.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ArchivedDay {
    pub orders: i64,
    /// The number of postings in each quarter of an hour since 1970.
    pub postings: Sums<u64>,
    /// By block of log indexes.
    pub totals: BTreeMap<(u64, Currency), Totals>,
}

/// How often a buyer has used a voucher in archived orders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ArchivedUses(pub i64);

/// Sorted fingerprints of archived booking references, so that a new order avoids them without reading the archive.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ArchivedReferences(pub Vec<u16>);

fn bucket_and_fingerprint(reference: BookingReference) -> (u16, u16) {
    let hash = digest::hash(reference);
    ((hash >> 64) as u16 % REFERENCE_BUCKETS, hash as u16)
}

/// Adds a value to a sorted list, or removes it once.
pub(crate) fn set_in_sorted<T: Ord>(all: &mut Vec<T>, value: T, is_present: bool) {
    match all.binary_search(&value) {
        Ok(at) | Err(at) if is_present => {
            // These lists stay for good, so doubling would waste up to half of their memory.
            all.reserve_exact(1);
            all.insert(at, value);
        }
        Ok(at) => drop(all.remove(at)),
        Err(_) => {}
    }
}

/// Edits a summary, which is stored only while it differs from the default.
pub(super) fn edit<V: Stored + Default + PartialEq, I: Index<V>>(
    table: &mut Table<V, I>,
    journal: &mut Journal,
    key: V::Key,
    change: impl FnOnce(&mut V),
) {
    if !table.contains(&key) {
        table.insert(journal, key, Arc::default());
    }
    table.update(journal, key, change);
    if table.get(&key).is_some_and(|summary| **summary == V::default()) {
        table.remove(journal, key);
    }
}

/// Adds an order to all summaries, or takes it out.
pub(super) fn set(state: &mut State, journal: &mut Journal, archived: &ArchivedOrder, is_present: bool) {
    let (order, sign) = (&archived.order, if is_present { 1 } else { -1 });
    for id in order.showtimes() {
        let showtimes = &mut state.archive.showtimes;
        let unused = showtimes.index().by_number.iter().next_back().map_or(1, |(last, _)| last + 1);
        let number = showtimes.get(&id).map_or(unused, |summary| summary.number);
        edit(showtimes, journal, id, |summary| {
            summary.number = number;
            summary.add(id, order, sign);
            if summary.orders == 0 {
                *summary = ArchivedShowtime::default();
            }
        });
        customers::activity::set_archived_visit(state, journal, order, (id, number), is_present);
    }
    if order.is_undated() {
        // No showtime has the number 0, so this only shows that the customer has an archived order.
        customers::activity::set_archived_visit(state, journal, order, (ShowtimeId(0), 0), is_present);
    }
    let archive = &mut state.archive;
    edit(&mut archive.days, journal, (order.organization, day_of(order.id)), |day| day.orders += sign);
    for (id, posting) in archived.postings() {
        edit(&mut archive.days, journal, (id.organization, id.at_ms / DAY_MS), |day| {
            day.postings.add(id.at_ms / QUARTER_HOUR_MS, sign);
            let key = (id.index / daily_totals::BLOCK_LEN, posting.currency);
            day.totals.entry(key).or_default().add(&Totals::of(posting), sign);
            day.totals.retain(|_, totals| totals.postings != 0);
        });
    }
    for voucher in redemption::uses(&order.parts).into_iter().filter(|_| order.place_state().is_some()) {
        let buyer = text::address_key(&order.buyer.email).unwrap_or_default();
        edit(&mut archive.uses, journal, (voucher, buyer), |uses| uses.0 += sign);
    }
    // The first attempt follows from the id alone, so it also tells which ids may be archived.
    let first_attempts = archived.orders().map(|order| BookingReference::derive(order.id, 0));
    for reference in first_attempts.chain([order.booking_reference()]).collect::<BTreeSet<_>>() {
        let (bucket, fingerprint) = bucket_and_fingerprint(reference);
        edit(&mut archive.references, journal, bucket, |all| set_in_sorted(&mut all.0, fingerprint, is_present));
    }
}

impl State {
    pub(crate) fn archived_showtime(&self, id: ShowtimeId) -> Option<&Arc<ArchivedShowtime>> {
        self.archive.showtimes.get(&id)
    }

    pub(crate) fn archived_showtime_id(&self, number: u32) -> Option<ShowtimeId> {
        self.archive.showtimes.index().by_number.get(&number).copied()
    }

    pub(crate) fn has_archived_orders_on(&self, plan: PlanId) -> bool {
        self.archive.showtimes.index().plans.contains(&plan)
    }

    /// The summaries of the days from that of `from_ms` to that of `until_ms`, both included.
    pub(crate) fn archived_days(
        &self,
        organization: OrganizationId,
        from_ms: u64,
        until_ms: u64,
    ) -> impl DoubleEndedIterator<Item = (u64, &ArchivedDay)> {
        let days = (organization, from_ms / DAY_MS)..=(organization, until_ms.max(from_ms) / DAY_MS);
        self.archive.days.range(days).map(|((_, day), summary)| (*day, &**summary))
    }

    pub(crate) fn archived_voucher_uses(&self, voucher: VoucherId, buyer: u128) -> u32 {
        self.archive.uses.get(&(voucher, buyer)).map_or(0, |uses| u32::try_from(uses.0).unwrap_or(0))
    }

    pub(super) fn has_archived_fingerprint(&self, reference: BookingReference) -> bool {
        let (bucket, fingerprint) = bucket_and_fingerprint(reference);
        self.archive.references.get(&bucket).is_some_and(|all| all.0.binary_search(&fingerprint).is_ok())
    }
}
