//! Lost sales: what happened to orders after the backup from which the cluster was restored. A lost sale or exchange
//! waits with its places blocked until staff restore or refund it. Money that has already moved is booked by itself.
//!
//! - `mod`: the record, and its index
//! - `contents`: what is needed to book something again
//! - `sources`, `finding`: reading a later state or the provider's payments, and listing what is new in them
//! - `search`: which sources have been read
//! - `places`: blocking the places of a lost order
//! - `deciding`, `exchanges`: restoring, refunding and dismissing
//! - `catching_up`: booking refunds, disputes and payments of invoices
//! - `paid_parts`: using the money that has already gone back, instead of paying it again
//! - `changes`: transfers that were paid, and gift vouchers that were stopped
//! - `rules_10`: how those rules booked refunds

pub(crate) mod catching_up;
pub(crate) mod changes;
pub mod contents;
pub(crate) mod deciding;
mod exchanges;
pub(crate) mod finding;
pub(crate) mod paid_parts;
mod places;
pub(crate) mod rules_10;
pub mod search;
pub mod sources;

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::prices::Prices;
use crate::command::{Actor, NewGift, text};
use crate::finance::books::tenders::DeskPayment;
use crate::finance::merchants::disputes::Dispute;
use crate::ids::{GiftId, OrderId, OrganizationId, RefundId, ShowtimeId};
use crate::selling::orders::{Order, OrderPart, OrderStep, TicketPlace, editing};
use crate::selling::packages::SeasonSeat;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, rules_version};

pub use changes::SaleChange;
use contents::{ExchangeContents, RefundContents};
pub use deciding::Obstacle;
pub(crate) use places::block_vacated;

/// The part of an order's history that the cluster lacks. The record is removed once all of it is booked.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LostSale {
    pub id: OrderId,
    pub organization: OrganizationId,
    /// `None` if the cluster has the order, and lacks only refunds or a change.
    pub order: Option<Box<LostOrder>>,
    pub refunds: Vec<LostRefund>,
    pub change: Option<SaleChange>,
    /// Whether staff have dealt with it outside Usher. It is kept so that it is not found again.
    pub is_dismissed: bool,
    /// About the payment that has this id.
    pub disputes: Added<Vec<Dispute>, 11>,
    /// All that the desk has taken for the order's invoice or chargeback, including those that the cluster has.
    pub invoice_payments: Added<Vec<DeskPayment>, 11>,
}

impl LostSale {
    /// A record of an order of which nothing is lost.
    pub const fn empty(organization: OrganizationId, id: OrderId) -> Self {
        let (disputes, invoice_payments) = (Added(None), Added(None));
        Self {
            id,
            organization,
            order: None,
            refunds: Vec::new(),
            change: None,
            is_dismissed: false,
            disputes,
            invoice_payments,
        }
    }

    fn is_booked(&self) -> bool {
        self.order.is_none()
            && self.refunds.is_empty()
            && self.change.is_none()
            && self.disputes().is_empty()
            && self.invoice_payments.is_none()
    }

    pub fn disputes(&self) -> &[Dispute] {
        self.disputes.as_deref().unwrap_or_default()
    }

    pub fn season_seats(&self) -> &[SeasonSeat] {
        self.order.as_ref().map_or(&[], |lost| lost.order.season_seats())
    }

    pub fn exchange(&self) -> Option<&ExchangeContents> {
        self.order.as_ref()?.exchange.as_deref()
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LostOrder {
    /// The order before any refund. It has no parts if the provider does not know them.
    pub order: Order,
    /// Whether it comes from the old cluster's log, and so has its original tickets.
    pub is_from_log: bool,
    /// The prices of each part; empty if only their version numbers are known.
    pub prices: Vec<Arc<Prices>>,
    /// The places in words, for showtimes that the cluster lacks.
    pub places: Box<str>,
    /// A gift voucher that was sold at the desk. Such a sale has no order, so `order` only carries its payment.
    pub desk_gift: Option<NewGift>,
    /// Present if `order` only has the new places of an exchange, and the payment of its difference.
    pub exchange: Added<Box<ExchangeContents>, 11>,
}

impl LostOrder {
    /// The parts in the order of `prices`.
    fn priced_parts(&self) -> impl Iterator<Item = &OrderPart> {
        self.order.parts.iter().chain(self.exchange.iter().flat_map(|exchange| &exchange.retyped))
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LostRefund {
    pub id: RefundId,
    /// The money that went back, in minor units.
    pub amount: i64,
    /// The positions of its tickets in the order; empty if they are not known.
    pub tickets: BTreeSet<u16>,
    pub keeps_fees: bool,
    pub paid: RefundPaid,
    /// The order or exchange order whose payment the provider was asked to refund.
    pub payment: Added<OrderId, 11>,
    pub attempt: Added<u16, 11>,
    /// Missing if the refund was made in the provider's dashboard, or under older rules.
    pub contents: Added<Box<RefundContents>, 11>,
}

impl LostRefund {
    /// The refund that this one is a part of, or else itself.
    pub fn whole(&self) -> RefundId {
        self.contents.as_ref().map_or(self.id, |contents| contents.id)
    }

    /// Whether the buyer has got the money, or it is on its way.
    pub const fn is_paid(&self) -> bool {
        !matches!(self.paid, RefundPaid::Promised | RefundPaid::Failed { .. })
    }

    fn credit(&self) -> &[(NewGift, i64)] {
        self.contents.as_ref().map_or(&[], |contents| &contents.credit)
    }

    /// Sorts reports about one refund by time.
    fn progress(&self) -> (u16, u8) {
        let step = match self.paid {
            RefundPaid::Promised => 0,
            RefundPaid::Provider { is_done, .. } => 1 + u8::from(is_done),
            RefundPaid::Failed { .. } => 3,
            RefundPaid::Desk(_) | RefundPaid::WithoutMoney(_) => 4,
        };
        (self.attempt.unwrap_or(0), step)
    }
}

/// How a lost refund reached the buyer. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RefundPaid {
    /// `reference` is the provider's id of the refund.
    Provider {
        reference: Option<Box<str>>,
        is_done: bool,
    },
    Desk(DeskPayment),
    /// It went to this gift voucher or came off an invoice, or the tickets were free.
    WithoutMoney(Option<NewGift>),
    /// Nothing had been paid yet.
    Promised,
    Failed {
        reference: Option<Box<str>>,
    },
}

#[derive(Debug, Clone, Default)]
pub(crate) struct LostSales {
    sales: Table<LostSale, OpenIndex>,
    search: Table<search::LostSalesSearch>,
}

owner!(LostSales { sales: LostSale, search: search::LostSalesSearch });

/// What the sales that wait for a decision lay claim to.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct OpenIndex {
    places: ChunkMap<(ShowtimeId, TicketPlace, OrderId), ()>,
    /// What they have spent of each gift voucher.
    gifts: ChunkMap<GiftId, i64>,
    /// By the exchanged order, and the position of the first new ticket.
    exchanges: ChunkMap<(OrderId, u16, OrderId), ()>,
}

impl Index<LostSale> for OpenIndex {
    type Entry = Arc<LostSale>;

    fn entry(_: OrderId, sale: &Arc<LostSale>) -> Self::Entry {
        sale.clone()
    }

    fn set(&mut self, sale: &Self::Entry, is_present: bool) {
        let Some(lost) = sale.order.as_ref().filter(|_| !sale.is_dismissed) else { return };
        for (part, place) in sale.places() {
            if let Some(part) = lost.order.parts.get(usize::from(part)) {
                self.places.set((part.showtime, place, sale.id), (), is_present);
            }
        }
        for (id, amount) in lost.gifts_spent().filter_map(|tender| Some((tender.gift?, tender.amount))) {
            let sum = self.gifts.get(&id).copied().unwrap_or(0) + if is_present { amount } else { -amount };
            self.gifts.set(id, sum, sum != 0);
        }
        if let Some(contents) = sale.exchange() {
            self.exchanges.set((contents.order, contents.exchange.first_ticket, sale.id), (), is_present);
        }
    }
}

impl LostSales {
    /// The open sales that want a place, oldest first.
    pub(crate) fn claiming(&self, showtime: ShowtimeId, place: TicketPlace) -> impl Iterator<Item = OrderId> {
        let keys = (showtime, place, OrderId(0))..=(showtime, place, OrderId(u128::MAX));
        self.sales.index().places.range(keys).map(|((.., id), ())| *id)
    }

    pub(crate) fn has_claims(&self) -> bool {
        !self.sales.index().places.is_empty()
    }
}

/// Lists a sale with its places blocked, or removes it if all of it is booked.
fn store(state: &mut State, cx: &mut Context, sale: LostSale) {
    if sale.is_booked() {
        state.lost_sales.sales.remove(&mut cx.journal, sale.id);
        return;
    }
    if !sale.is_dismissed {
        changes::prevent_harm(state, cx, &sale);
        places::block(state, cx, &sale);
    }
    state.lost_sales.sales.insert(&mut cx.journal, sale.id, Arc::new(sale));
}

/// Edits a sale without touching its places, and returns what `edit` does.
fn change<T>(state: &mut State, cx: &mut Context, id: OrderId, edit: impl FnOnce(&mut LostSale) -> T) -> Option<T> {
    let result = state.lost_sales.sales.update(&mut cx.journal, id, edit);
    if state.lost_sale(id).is_some_and(|sale| sale.is_booked()) {
        state.lost_sales.sales.remove(&mut cx.journal, id);
    }
    result
}

/// Blocks the places that were taken when their sale was found, and have become free since.
pub(crate) fn block_freed_places(state: &mut State, cx: &mut Context) {
    let open: Vec<_> = state.open_lost_sales().filter(|sale| !state.are_lost_places_blocked(sale)).cloned().collect();
    for sale in open {
        places::unblock(state, cx, &sale);
        places::block(state, cx, &sale);
    }
}

/// Ends the search and empties the list. What a copy finds are the real cluster's orders, which it must not refund.
pub(crate) fn forget_all(state: &mut State, cx: &mut Context) {
    state.lost_sales.search.remove(&mut cx.journal, ());
    for sale in state.lost_sales().cloned().collect::<Vec<_>>() {
        places::unblock(state, cx, &sale);
        state.lost_sales.sales.remove(&mut cx.journal, sale.id);
    }
}

pub(crate) fn erase(state: &mut State, cx: &mut Context, organization: OrganizationId, email: &str) {
    let step = (cx.now_ms, Actor::Node, OrderStep::BuyerErased);
    let step = state.follows(rules_version::NAMED_LOSSES).then_some(step);
    state.lost_sales.sales.edit_all(&mut cx.journal, |sale| {
        let Some(lost) = sale.order.as_mut().filter(|_| sale.organization == organization) else { return };
        if text::is_same_address(&lost.order.buyer.email, email) {
            editing::anonymize(&mut lost.order);
            lost.order.history = lost.order.history.iter().chain(&step).cloned().collect();
        }
        let issued = lost.exchange.iter_mut().flat_map(|exchange| &mut exchange.issued);
        let holders = lost.order.tickets.iter_mut().chain(issued).filter_map(|ticket| ticket.holder.as_mut());
        for holder in holders.filter(|holder| holder.has_email(email)) {
            (holder.name, holder.email) = Default::default();
        }
    });
}

impl State {
    pub fn lost_sale(&self, id: OrderId) -> Option<&Arc<LostSale>> {
        self.lost_sales.sales.get(&id)
    }

    /// What the desk had taken for a lost sale's invoice and is not booked yet, in minor units.
    pub fn unbooked_invoice_amount(&self, sale: &LostSale) -> i64 {
        let all = sale.invoice_payments.as_deref().unwrap_or_default();
        catching_up::missing_payments(all, &self.invoice_payments_at_desk(sale.id))
            .iter()
            .map(|paid| paid.amount())
            .sum()
    }

    /// The lost sales of all organizations, oldest first.
    pub fn lost_sales(&self) -> impl DoubleEndedIterator<Item = &Arc<LostSale>> {
        self.lost_sales.sales.iter().map(|(_, sale)| sale)
    }

    /// The lost sales that wait for a decision.
    pub fn open_lost_sales(&self) -> impl Iterator<Item = &Arc<LostSale>> {
        self.lost_sales().filter(|sale| !sale.is_dismissed)
    }

    /// The open lost exchanges of an order, oldest first, each with the position of its first new ticket.
    pub(crate) fn lost_exchanges_of(&self, order: OrderId) -> impl Iterator<Item = (u16, OrderId)> {
        let keys = (order, 0, OrderId(0))..=(order, u16::MAX, OrderId(u128::MAX));
        self.lost_sales.sales.index().exchanges.range(keys).map(|((_, first_ticket, id), ())| (*first_ticket, *id))
    }

    /// Whether an exchange is not booked yet that came before the order had been issued so many tickets.
    fn awaits_exchange(&self, order: OrderId, tickets_issued: u16) -> bool {
        let unpaid = self.pending_exchange_order(order).and_then(|paid| paid.exchange_order.as_ref());
        let mut all =
            self.lost_exchanges_of(order).map(|(first, _)| first).chain(unpaid.map(|one| one.exchange.first_ticket));
        all.any(|first_ticket| first_ticket < tickets_issued)
    }

    /// What the open lost sales have spent of a gift voucher, in minor units. Nobody else may spend it.
    pub(crate) fn lost_gift_amount(&self, gift: GiftId) -> i64 {
        let spent = self.lost_sales.sales.index().gifts.get(&gift).copied();
        spent.filter(|_| self.follows(rules_version::LOST_CHANGES)).unwrap_or(0)
    }
}
