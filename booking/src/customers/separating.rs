//! Undoes a merge together with its consequences. While two people were one customer, either may have got bookings with
//! the other's contact details, and spent the other's credit. The preview and the command share one plan.

use std::collections::{BTreeMap, BTreeSet};

use super::{CustomerDetails, find, merging};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, UndoMerge, text};
use crate::finance::gift_vouchers::credit::{self, GiftFlows};
use crate::finance::gift_vouchers::gift_changes::GiftOrigin;
use crate::ids::{CustomerId, GiftId, HoldId, OrderId};
use crate::limits;
use crate::selling::orders::{Buyer, editing};
use crate::selling::reservations;
use crate::state::{Context, State};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BookingId {
    Order(OrderId),
    Reservation(HoldId),
}

/// An order or a reservation that was made since the merge.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Booking {
    pub id: BookingId,
    pub made_at_ms: u64,
    /// Which of the two has it afterwards.
    pub owner: CustomerId,
    pub is_moved: bool,
    pub buyer: Buyer,
    /// With the owner's details in place of the other person's.
    pub right_buyer: Buyer,
}

/// Credit that an order of the other person has spent since the merge, and not given back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SpentCredit {
    pub order: OrderId,
    pub gift: GiftId,
    /// In minor units.
    pub amount: i64,
    pub owner: CustomerId,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Separation {
    /// Oldest first.
    pub bookings: Vec<Booking>,
    pub credit: Vec<SpentCredit>,
}

/// One of the two, as they are once the merge is undone.
struct Person {
    id: CustomerId,
    details: CustomerDetails,
    records: BTreeSet<CustomerId>,
}

struct Pair([Person; 2]);

impl Pair {
    /// The person who has a record, and then the other. `is_moved` swaps them.
    fn owner_first(&self, record: Option<CustomerId>, is_moved: bool) -> Option<[&Person; 2]> {
        let [one, other] = &self.0;
        let has = |person: &Person| record.is_some_and(|id| person.records.contains(&id));
        (has(one) || has(other)).then(|| if has(one) == is_moved { [other, one] } else { [one, other] })
    }

    fn booking(&self, id: BookingId, at_ms: u64, record: CustomerId, buyer: &Buyer, is_moved: bool) -> Option<Booking> {
        let [owner, other] = self.owner_first(Some(record), is_moved)?;
        let right_buyer = corrected(buyer, &owner.details, &other.details);
        Some(Booking { id, made_at_ms: at_ms, owner: owner.id, is_moved, buyer: buyer.clone(), right_buyer })
    }
}

pub(super) fn corrected(buyer: &Buyer, own: &CustomerDetails, others: &CustomerDetails) -> Buyer {
    let mut right = buyer.clone();
    if others.has_email(&buyer.email) && !own.has_email(&buyer.email) {
        right.email = own.emails.first().cloned().unwrap_or_default();
    }
    if buyer.phone.as_ref().is_some_and(|phone| *phone == others.phone && *phone != own.phone) {
        right.phone = Some(own.phone.clone()).filter(|phone| !phone.is_empty());
    }
    if buyer.name == others.name && !own.name.is_empty() {
        right.name.clone_from(&own.name);
    }
    right
}

impl State {
    /// What undoing a merge finds to correct, whether or not the command asks for the corrections.
    pub fn plan_separation(&self, c: &UndoMerge) -> Result<Separation, Rejection> {
        text::count(
            "moved bookings",
            c.moved_orders.len() + c.moved_reservations.len(),
            0,
            limits::ORDERS_REWRITTEN_MAX,
        )?;
        let kept = find(self, c.organization, c.id)?;
        let merge = merging::find_merge(self, kept, c.other)?;
        let other = self.customer_record(c.other).ok_or(Rejection::NotFound(Resource::Customer))?;
        let records = |id| self.records_of_customer(id).into_iter().map(|record| record.id).collect::<BTreeSet<_>>();
        let mut details = kept.details.clone();
        details.subtract(&merge.added);
        let pair = Pair([
            Person { id: c.id, details, records: &records(c.id) - &records(c.other) },
            Person { id: c.other, details: other.details.clone(), records: records(c.other) },
        ]);
        let orders = self.orders_of_customer(c.id).filter(|order| order.placed_at_ms >= merge.at_ms);
        let orders = orders.filter_map(|order| {
            let (id, is_moved) = (BookingId::Order(order.id), c.moved_orders.contains(&order.id));
            pair.booking(id, order.placed_at_ms, (*order.customer)?, &order.buyer, is_moved)
        });
        let reserved = self.reservations_of_customer(c.id).filter(|one| one.created_at_ms >= merge.at_ms);
        let reserved = reserved.filter_map(|one| {
            let (id, is_moved) = (BookingId::Reservation(one.hold), c.moved_reservations.contains(&one.hold));
            pair.booking(id, one.created_at_ms, (*one.customer)?, &one.buyer, is_moved)
        });
        let mut bookings: Vec<Booking> = orders.chain(reserved).collect();
        bookings.sort_by_key(|booking| booking.made_at_ms);
        let asked = c.moved_orders.iter().map(|id| BookingId::Order(*id));
        let mut asked = asked.chain(c.moved_reservations.iter().map(|id| BookingId::Reservation(*id)));
        if !asked.all(|id| bookings.iter().any(|booking| booking.id == id)) {
            return Err(Conflict::NotBookedSinceMerge.into());
        }
        let gifts = self.credit_of_customer(c.id).into_iter();
        let credit = gifts.flat_map(|gift| self.spent_by_other(c, &pair, gift, merge.index)).collect();
        Ok(Separation { bookings, credit })
    }

    fn spent_by_other(&self, c: &UndoMerge, pair: &Pair, gift: GiftId, since_index: u64) -> Vec<SpentCredit> {
        // Credit goes with the order that issued it.
        let is_moved = matches!(self.gift_origin(gift), Some(GiftOrigin::Refund(id)) if c.moved_orders.contains(&id));
        let named = self.gift(gift).and_then(|voucher| *voucher.customer);
        let Some([owner, other]) = pair.owner_first(named, is_moved) else { return Vec::new() };
        let mut spent: BTreeMap<OrderId, i64> = BTreeMap::new();
        for (_, posting) in self.postings_of_gift(gift).filter(|(id, _)| id.index >= since_index) {
            if let Some(order) = posting.kind.order().filter(|_| posting.kind.refund().is_none()) {
                let own = posting.tenders.iter().filter(|tender| tender.gift == Some(gift));
                *spent.entry(order).or_default() += own.map(|tender| tender.amount).sum::<i64>();
            }
        }
        let by_other = spent.into_iter().filter_map(|(id, amount)| {
            let order = self.order(id)?;
            let [spender, _] = pair.owner_first(*order.customer, c.moved_orders.contains(&id))?;
            let amount = amount.min(GiftFlows::of(self, order).refundable(gift));
            (spender.id == other.id && amount > 0).then_some(SpentCredit { order: id, gift, amount, owner: owner.id })
        });
        by_other.collect()
    }
}

pub(crate) fn undo_merge(state: &mut State, cx: &mut Context, actor: Actor, c: &UndoMerge) -> Result<(), Rejection> {
    let kept = find(state, c.organization, c.id)?.clone();
    state.require_in_memory(state.archive_keys_of_customer(c.id))?;
    let Separation { bookings, credit } = state.plan_separation(c)?;
    merging::undo(state, cx, &kept, c.other)?;
    for Booking { id, owner, is_moved, buyer, right_buyer, .. } in bookings {
        let customer = is_moved.then_some(owner);
        let right_buyer = (c.corrects_contacts && right_buyer != buyer).then_some(right_buyer);
        match id {
            _ if customer.is_none() && right_buyer.is_none() => {}
            BookingId::Order(id) => editing::reassign(state, cx, actor, id, customer, right_buyer),
            BookingId::Reservation(hold) => reservations::reassign(state, cx, hold, customer, right_buyer),
        }
    }
    for spent in credit.into_iter().filter(|_| c.restores_credit) {
        if let Some(order) = state.order(spent.order).cloned() {
            credit::restore(state, cx, actor, &order, spent.gift, spent.amount);
        }
    }
    Ok(())
}
