//! The recovery data for an order, an exchange or a refund. The provider stores it as metadata on each payment and
//! refund, so its bytes must not change when a call is retried.
//!
//! A ticket is named by its *origin*: the position in its order of the first ticket in its chain of exchanges. Unlike
//! an id, that stays the same if the order is booked again, even if one of its exchanges cannot be found.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::places::PricedPlaces;
use crate::command::{Actor, NewGift};
use crate::finance::books::items::ItemKind;
use crate::finance::books::ledger::PostingKind;
use crate::finance::books::tenders::{DeskPayment, Method, Tender};
use crate::finance::money::Money;
use crate::finance::payments::OnlinePayment;
use crate::finance::payments::remote::{GiftPurchase, Remainder, RemotePayment};
use crate::finance::refunds::charges::OrderCharge;
use crate::finance::refunds::lines::LineRefund;
use crate::finance::refunds::{Refund, RefundCause};
use crate::ids::{CustomerId, GiftId, OrderId, RefundId, TicketId};
use crate::selling::exchanges::Exchange;
use crate::selling::orders::lines::{self, OrderLine, Product};
use crate::selling::orders::{BookingReference, NO_SERIAL, Order, OrderPart, Payment, Ticket};
use crate::selling::packages::SeasonSeat;
use crate::state::State;
use crate::store::shared::Shared;
use crate::{Added, limits, rules_version};

/// Everything about an order besides its payment. It has no code that could be spent.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OrderContents {
    /// For an exchange, only the parts with new places.
    pub parts: Box<[OrderPart]>,
    /// The gift vouchers that pay, each with its amount in minor units.
    pub gifts: Vec<(GiftId, i64)>,
    /// Only under rules 10.
    pub bought_gift: Option<GiftId>,
    pub language: Option<Box<str>>,
    pub exchange: Added<Box<ExchangeContents>, 11>,
    pub season_seats: Added<Shared<[SeasonSeat]>, 11>,
    pub lines: Added<Shared<[OrderLine]>, 11>,
    pub adds_to: Added<OrderId, 11>,
    /// Of the buyer.
    pub is_by_name: Added<(), 12>,
    /// The subscriber of a renewal, who need not have typed their own address.
    pub customer: Added<CustomerId, 12>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ExchangeContents {
    /// The exchanged order.
    pub order: OrderId,
    pub reference: BookingReference,
    /// Without its tickets and its payment.
    pub exchange: Exchange,
    /// The origins of [`Exchange::tickets`] and [`Exchange::replaces`].
    pub tickets: Box<[u16]>,
    pub replaces: Box<[Option<u16>]>,
    /// The new parts for places that the order already owned.
    pub retyped: Box<[OrderPart]>,
    /// The new tickets. Only the log has them.
    pub issued: Vec<Ticket>,
}

/// [`Refund::returned`], with origins for tickets.
pub type ReturnedByOrigin = (BTreeMap<OrderCharge, i64>, Box<[u16]>);

/// The whole refund that a payment to the buyer is a part of.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RefundContents {
    pub order: OrderId,
    pub id: RefundId,
    /// Of all parts, in minor units.
    pub total: i64,
    /// The origins of its tickets.
    pub tickets: Box<[u16]>,
    pub keeps_fees: bool,
    pub returned: Option<ReturnedByOrigin>,
    pub is_resale: bool,
    /// How many tickets the order had been issued by then, which tells the exchanges that came before.
    pub tickets_issued: u16,
    /// Present if it is the lower price of this exchange.
    pub exchange: Option<OrderContents>,
    /// What went to gift vouchers. Only the log has it.
    pub credit: Vec<(NewGift, i64)>,
    pub lines: Added<Box<[LineRefund]>, 11>,
    /// What took the place of its money. Only the log has it.
    pub donation: Added<OrderLine, 11>,
}

impl Order {
    /// The origin of each ticket, by its id.
    fn origins(&self) -> BTreeMap<TicketId, u16> {
        let mut origins: BTreeMap<_, _> = self.tickets.iter().map(|ticket| ticket.id).zip(0..).collect();
        for exchange in self.exchanges() {
            for (new, old) in exchange.new_tickets(self).zip(&exchange.replaces) {
                if let Some(origin) = old.and_then(|old| origins.get(&old).copied()) {
                    origins.insert(new.id, origin);
                }
            }
        }
        origins
    }

    /// The latest ticket of each origin. `None` if one is unknown or named twice.
    pub(super) fn tickets_by_origin(&self, origins: &[u16]) -> Option<Vec<&Ticket>> {
        let own = self.origins();
        let mut latest: BTreeMap<_, _> = self.tickets.iter().filter_map(|one| Some((own.get(&one.id)?, one))).collect();
        origins.iter().map(|origin| latest.remove(origin)).collect()
    }
}

/// A part without what only the old cluster could make sense of.
fn portable(part: &OrderPart) -> OrderPart {
    OrderPart { serial: NO_SERIAL, from_block: None, ..part.clone() }
}

fn without_secrets(line: &OrderLine) -> OrderLine {
    let mut line = line.clone();
    if let Product::GiftVoucher(purchase) = &mut line.product {
        (purchase.gift.code, purchase.message) = Default::default();
    } else if let Some(message) = line.gift_message_mut() {
        *message = None;
    }
    line
}

impl OrderContents {
    pub(crate) fn of(state: &State, order: &Order) -> Self {
        let exchange = order.exchange_order.as_ref().and_then(|paid| {
            Some(ExchangeContents::new(state.order(paid.order)?, &paid.exchange, &paid.retyped).into())
        });
        let is_renewal = order.season_seats().iter().any(|seat| seat.right.is_some());
        Self {
            parts: order.parts.iter().map(|part| OrderPart { from_block: None, ..part.clone() }).collect(),
            gifts: order.gifts().iter().filter_map(|tender| Some((tender.gift?, tender.amount))).collect(),
            bought_gift: order.gift_purchase().filter(|_| order.lines.is_none()).map(|purchase| purchase.gift.id),
            language: order.buyer.language.clone(),
            exchange: Added(exchange),
            season_seats: order.season_seats.clone(),
            lines: lines::stored(order.stored_lines().iter().map(without_secrets).collect()),
            adds_to: order.adds_to,
            is_by_name: order.buyer.is_by_name,
            customer: Added(order.customer.filter(|_| is_renewal && state.follows(rules_version::NAMED_LOSSES))),
        }
    }

    /// Without the payment of the difference.
    pub(super) fn of_exchange(order: &Order, exchange: &Exchange) -> Self {
        let (earlier, later) = order.parts.split_at(order.parts.len().min(exchange.parts.start.into()));
        let new = later.get(..exchange.parts.len()).unwrap_or_default();
        // Only a part that changes types shares the serial number of an earlier one.
        let (retyped, held) =
            new.split_at(new.partition_point(|new| earlier.iter().any(|old| old.serial == new.serial)));
        let exchange = Added(Some(ExchangeContents::new(order, exchange, retyped).into()));
        Self { parts: held.iter().map(portable).collect(), exchange, ..Self::default() }
    }

    /// A shorter form, for a provider that cannot store all. A promo code's terms then follow from the amounts.
    #[must_use]
    pub fn without_terms(mut self) -> Self {
        self.parts
            .iter_mut()
            .filter(|part| !part.places.has_shares() && !part.places.has_member_terms())
            .for_each(|part| *part.places.terms = None);
        self
    }

    /// Whether an order with these contents could have cost `paid`. An account's owner can change what the provider has
    /// stored, so nothing in them is taken on trust.
    pub(super) fn fits(&self, paid: Money) -> bool {
        if self.bought_gift.is_some() {
            let is_alone =
                self.parts.is_empty() && self.gifts.is_empty() && self.exchange.is_none() && self.lines.is_none();
            return is_alone && paid.amount <= limits::AMOUNT_MAX;
        }
        let lines = self.lines.as_deref().unwrap_or_default();
        let (mut holds, mut seats, mut gifts) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        let is_sound = |part: &OrderPart| {
            holds.insert(part.hold)
                && part.places.currency == paid.currency
                && is_within_limits(&part.places)
                && part.places.seats.iter().all(|seat| seats.insert((part.showtime, seat.seat)))
        };
        let parts = || self.exchange.iter().flat_map(|exchange| &exchange.retyped).chain(&self.parts);
        let due = || match self.exchange.as_deref() {
            Some(exchange) => exchange.is_sound(&self.parts).then(|| exchange.exchange.amounts.difference().max(0)),
            None => Some(parts().map(|part| part.places.total()).sum::<i64>() + lines::total(lines)),
        };
        self.parts.len()
            <= if self.season_seats.is_some() { limits::PARTS_PER_SALE_MAX } else { limits::HOLDS_PER_ORDER_MAX }
            && (self.exchange.is_some() || self.has_sound_shares())
            && (usize::from(lines.is_empty())..=limits::TICKETS_PER_ORDER_MAX).contains(&parts().count())
            && self.has_sound_lines(lines)
            && parts().all(is_sound)
            && self.gifts.iter().all(|(id, amount)| gifts.insert(*id) && (1..=limits::TENDER_MAX).contains(amount))
            && due() == Some(self.gift_amount() + paid.amount)
    }

    fn has_sound_lines(&self, lines: &[OrderLine]) -> bool {
        let has_tickets = |id| self.adds_to.is_some() || self.parts.iter().any(|part| part.showtime == id);
        let gifts = lines.iter().filter(|line| line.kind() == ItemKind::GiftVoucher).count();
        let is_sound = |line: &OrderLine| {
            line.is_within_limits() && line.as_sold().as_ref() == Some(line) && line.showtime().is_none_or(has_tickets)
        };
        lines.len() <= if self.exchange.is_some() { 0 } else { limits::LINES_PER_ORDER_MAX }
            && gifts <= usize::from(self.gifts.is_empty())
            && (self.adds_to.is_none() || self.parts.is_empty())
            && lines.iter().all(is_sound)
    }

    /// Whether each share names one of the season tickets, which has no other on that date.
    fn has_sound_shares(&self) -> bool {
        let seats = self.season_seats.as_deref().unwrap_or_default();
        let ids: BTreeSet<_> = seats.iter().map(|seat| seat.id).collect();
        let mut seen = BTreeSet::new();
        let mut shares = self
            .parts
            .iter()
            .flat_map(|part| part.places.shares().map(|(_, one, _)| (one.season_ticket, part.showtime)));
        ids.len() == seats.len() && shares.all(|entry| ids.contains(&entry.0) && seen.insert(entry))
    }

    pub(super) fn gift_amount(&self) -> i64 {
        self.gifts.iter().map(|(_, amount)| amount).sum()
    }

    pub(super) fn payment(&self, online: OnlinePayment) -> Payment {
        let is_from_shop = matches!(self.lines.as_deref(), Some([only]) if only.kind() == ItemKind::GiftVoucher);
        if self.gifts.is_empty() && self.bought_gift.is_none() && !(is_from_shop && self.parts.is_empty()) {
            return Payment::Online(Box::new(online));
        }
        let tender = |&(id, amount)| Tender { method: Method::Gift, amount, reference: "".into(), gift: Some(id) };
        let purchase = |id| GiftPurchase { gift: NewGift { id, code: "".into() }, message: "".into() };
        Payment::Remote(Box::new(RemotePayment {
            gifts: self.gifts.iter().map(tender).collect(),
            remainder: Remainder::Online(online),
            gift_purchase: self.bought_gift.map(purchase),
        }))
    }
}

fn is_within_limits(places: &PricedPlaces) -> bool {
    let amounts = places.lines().flat_map(|line| [line.price, line.discount, line.fees, line.tax]);
    let mut amounts = amounts.chain(places.per_order.iter().flat_map(|per_order| [per_order.fees, per_order.tax]));
    let mut quantities = places.lines().map(|line| line.quantity).chain(places.areas.iter().map(|area| area.quantity));
    let mut lines = places.seats.iter().map(|seat| seat.line).chain(places.areas.iter().map(|area| area.line));
    !places.complimentary
        && amounts.all(|amount| (0..=limits::AMOUNT_MAX).contains(&amount))
        && quantities.all(|quantity| (1..=limits::GROUP_PLACES_MAX).contains(&quantity))
        && lines.all(|line| places.line(line).is_some())
        && places.units().count() == places.count() as usize
        && places.count() <= limits::GROUP_PLACES_MAX
}

impl ExchangeContents {
    fn new(order: &Order, exchange: &Exchange, retyped: &[OrderPart]) -> Self {
        let origins = order.origins();
        let origin = |id: &TicketId| origins.get(id).copied();
        let (tickets, replaces, paid) = (Box::default(), Box::default(), DeskPayment::default());
        Self {
            order: order.id,
            reference: order.booking_reference(),
            exchange: Exchange { by: Actor::Node, tickets, replaces, paid, ..exchange.clone() },
            tickets: exchange.tickets.iter().filter_map(origin).collect(),
            replaces: exchange.replaces.iter().map(|old| origin(old.as_ref()?)).collect(),
            retyped: retyped.iter().map(portable).collect(),
            issued: Vec::new(),
        }
    }

    /// Whether the tickets and the amounts agree with the new parts, which are within their limits.
    fn is_sound(&self, held: &[OrderPart]) -> bool {
        let (amounts, places) = (self.exchange.amounts, || self.retyped.iter().chain(held).map(|part| &part.places));
        let mut old: BTreeSet<u16> = self.tickets.iter().copied().collect();
        let most = limits::AMOUNT_MAX.saturating_mul(limits::GROUP_PLACES_MAX.into());
        [amounts.old_value, amounts.fee, amounts.kept].iter().all(|amount| (0..=most).contains(amount))
            && !old.is_empty()
            && self.issued.is_empty()
            && self.replaces.iter().flatten().all(|origin| old.remove(origin))
            && places().map(|places| places.count() as usize).sum::<usize>() == self.replaces.len()
            && places().all(|places| places.order_fees_total() == 0)
            && places().map(|places| places.total()).sum::<i64>() == amounts.new_value
    }
}

impl State {
    /// The contents of the refund that `part` belongs to.
    pub fn refund_contents(&self, order: &Order, part: &Refund) -> RefundContents {
        let (whole, origins) = (order.refund(order.whole_refund(part.id)).unwrap_or(part), order.origins());
        let by_origin = |ids: &[TicketId]| ids.iter().filter_map(|id| origins.get(id).copied()).collect();
        let position = |kind: PostingKind| {
            self.postings_of(order.id).find(|(_, posting)| posting.kind == kind).map(|(id, _)| (id.index, id.nth))
        };
        let made = order.posting_behind(whole.id);
        let made_at = position(made);
        let later =
            (0..).zip(order.exchanges()).find(|(nth, _)| position(PostingKind::Exchange(order.id, *nth)) > made_at);
        RefundContents {
            order: order.id,
            id: whole.id,
            total: order.refund_total(whole.id),
            tickets: by_origin(&whole.tickets),
            keeps_fees: whole.keeps_fees,
            returned: whole.returned.as_ref().map(|one| (one.charges.clone(), by_origin(&one.ticket_fees))),
            is_resale: *whole.cause == Some(RefundCause::Resale),
            tickets_issued: later.map_or(order.tickets.len() as u16, |(_, exchange)| exchange.first_ticket),
            exchange: order.exchange_behind(made).map(|exchange| OrderContents::of_exchange(order, exchange)),
            credit: Vec::new(),
            lines: whole.lines.clone(),
            donation: Added(order.donation_of(whole).map(|(_, line)| line.clone())),
        }
    }
}
