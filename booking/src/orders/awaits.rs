//! What orders wait for, counted and sorted so that nobody looks through all of them. Part of their index.

use std::sync::Arc;

use crate::ids::{GiftId, OrderId, OrganizationId, ShowtimeId};
use crate::limits;
use crate::orders::{Order, OrderState};
use crate::payments::{Online, OnlineState};
use crate::refunds::RefundState;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;

/// What orders wait for.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Awaited {
    /// Refunds that the provider has not taken yet; none is no entry.
    refunds: ChunkMap<OrganizationId, u32>,
    /// Orders with refunds that staff have to pay out.
    payouts: ChunkMap<(OrganizationId, OrderId), ()>,
    /// Orders that nobody ever paid, and nobody will, by when they are forgotten, in ms.
    unpaid: ChunkMap<(u64, OrderId), ()>,
    /// Orders that await a bank transfer, and how many places of each showtime they keep; none is no entry.
    transfers: ChunkMap<(OrganizationId, OrderId), ()>,
    transfers_at: ChunkMap<(ShowtimeId, OrderId), ()>,
    transfer_places: ChunkMap<ShowtimeId, u32>,
    by_transfer_code: ChunkMap<(OrganizationId, u64, OrderId), ()>,
    /// What unpaid orders are waiting to take from gift vouchers, in minor units; 0 is no entry.
    reserved: ChunkMap<GiftId, i64>,
}

fn refunds(order: Option<&Order>) -> u32 {
    let all = order.into_iter().flat_map(|order| &order.refunds);
    all.filter(|refund| refund.state == RefundState::Pending).count() as u32
}

fn unpaid(order: Option<&Order>) -> impl Iterator<Item = ((u64, OrderId), ())> + Clone {
    let voided = |online: &&Online| online.state() == OnlineState::Voided && online.captured() == 0;
    let at_ms = |online: &Online| online.pays_until_ms.saturating_add(limits::UNPAID_KEPT_MS);
    let forgotten_at_ms = |order: &Order| {
        let transfer = order.transfer().filter(|_| matches!(order.state, OrderState::Failed | OrderState::Cancelled));
        let transfer = transfer.map(|transfer| transfer.kept_until_ms + limits::UNTRANSFERRED_KEPT_MS);
        order.online().filter(voided).map(at_ms).or(transfer)
    };
    order.and_then(|order| Some(((forgotten_at_ms(order)?, order.id), ()))).into_iter()
}

fn code(order: Option<&Order>) -> impl Iterator<Item = ((OrganizationId, u64, OrderId), ())> + Clone {
    order.and_then(|order| Some(((order.organization, order.transfer_code()?, order.id), ()))).into_iter()
}

fn payouts(order: Option<&Order>) -> impl Iterator<Item = ((OrganizationId, OrderId), ())> + Clone {
    let is_due = |order: &&Order| order.refunds.iter().any(|refund| refund.state == RefundState::Due);
    order.filter(is_due).map(|order| ((order.organization, order.id), ())).into_iter()
}

impl Awaited {
    pub(super) fn turn(&mut self, before: Option<&Order>, after: Option<&Order>) {
        let (was, now) = (refunds(before), refunds(after));
        if let Some(organization) = after.or(before).map(|order| order.organization).filter(|_| was != now) {
            let sum = (self.refunds(organization) + now).saturating_sub(was);
            self.refunds.set(organization, sum, sum > 0);
        }
        self.payouts.turn(payouts(before), payouts(after));
        self.unpaid.turn(unpaid(before), unpaid(after));
        self.by_transfer_code.turn(code(before), code(after));
        for (order, is_there) in [(before, false), (after, true)] {
            if let Some(order) = order.filter(|order| order.state == OrderState::Pending) {
                self.set_pending(order, is_there);
            }
        }
    }

    fn set_pending(&mut self, order: &Order, is_there: bool) {
        for (id, amount) in order.gifts().iter().filter_map(|tender| Some((tender.gift?, tender.amount))) {
            let sum = self.reserved.get(&id).copied().unwrap_or(0) + if is_there { amount } else { -amount };
            self.reserved.set(id, sum, sum != 0);
        }
        if order.transfer().is_none() {
            return;
        }
        self.transfers.set((order.organization, order.id), (), is_there);
        for part in &order.parts {
            self.transfers_at.set((part.showtime, order.id), (), is_there);
            let (was, count) = (self.transfer_places.get(&part.showtime).copied().unwrap_or(0), part.places.count());
            let sum = if is_there { was + count } else { was.saturating_sub(count) };
            self.transfer_places.set(part.showtime, sum, sum != 0);
        }
    }

    fn refunds(&self, organization: OrganizationId) -> u32 {
        self.refunds.get(&organization).copied().unwrap_or(0)
    }
}

/// Reading.
impl State {
    /// Refunds of an organization that the provider has not taken yet.
    pub fn refunds_pending(&self, organization: OrganizationId) -> u32 {
        self.orders.all.index().awaited.refunds(organization)
    }

    /// The orders with refunds that staff have to pay out, from one on, oldest first.
    pub fn orders_to_pay_out(&self, organization: OrganizationId, from: OrderId) -> impl Iterator<Item = OrderId> {
        let ids = (organization, from)..=(organization, OrderId(u128::MAX));
        self.orders.all.index().awaited.payouts.range(ids).map(|((_, id), ())| *id)
    }

    /// The orders that await a bank transfer, from one on, oldest first.
    pub fn awaiting_transfers(&self, organization: OrganizationId, from: OrderId) -> impl Iterator<Item = OrderId> {
        let ids = (organization, from)..=(organization, OrderId(u128::MAX));
        self.orders.all.index().awaited.transfers.range(ids).map(|((_, id), ())| *id)
    }

    pub(crate) fn awaiting_transfers_at(&self, showtime: ShowtimeId) -> impl Iterator<Item = OrderId> {
        let ids = (showtime, OrderId(0))..=(showtime, OrderId(u128::MAX));
        self.orders.all.index().awaited.transfers_at.range(ids).map(|((_, id), ())| *id)
    }

    pub(crate) fn places_awaiting_transfers(&self, showtime: ShowtimeId) -> u32 {
        self.orders.all.index().awaited.transfer_places.get(&showtime).copied().unwrap_or(0)
    }

    /// The order that a transfer's reference names.
    pub(crate) fn order_by_transfer_code(&self, organization: OrganizationId, code: u64) -> Option<&Arc<Order>> {
        let ids = (organization, code, OrderId(0))..=(organization, code, OrderId(u128::MAX));
        let ((.., id), ()) = self.orders.all.index().awaited.by_transfer_code.range(ids).next_back()?;
        self.order(*id)
    }

    /// What unpaid orders are waiting to take from a gift voucher, in minor units.
    pub fn reserved(&self, gift: GiftId) -> i64 {
        self.orders.all.index().awaited.reserved.get(&gift).copied().unwrap_or(0)
    }
}

/// Forgets orders that nobody ever paid, and the oldest of too many: a bounded number.
pub(crate) fn forget_unpaid(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let unpaid = &state.orders.all.index().awaited.unpaid;
        let Some((at_ms, id)) = unpaid.first().map(|(key, ())| *key) else { return };
        if at_ms > cx.now_ms && unpaid.len() <= limits::UNPAID_KEPT_MAX {
            return;
        }
        super::remove(state, cx, id);
    }
}
