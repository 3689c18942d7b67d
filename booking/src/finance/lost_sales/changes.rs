//! What happened after the backup to an order or gift voucher that the cluster has. Usher prevents the harm at once,
//! and lists the change until staff have entered it again.

use serde::{Deserialize, Serialize};

use super::LostSale;
use crate::command::Actor;
use crate::finance::gift_vouchers::gift_changes::{self, GiftAction, GiftState};
use crate::finance::payments::remote::Remainder;
use crate::ids::{GiftId, OrderId};
use crate::limits;
use crate::selling::orders::{self, OrderStep, add_step};
use crate::state::{Context, State};

const BLOCK_REASON: &str = "Changed after the backup: see Lost sales";

/// A gift voucher's change is listed under the voucher's id. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum SaleChange {
    TransferPaid,
    GiftBlocked,
    GiftReplaced,
    GiftVoided,
}

/// Blocks the gift voucher, or keeps the order's places for long enough to import its statement again.
pub(super) fn prevent_harm(state: &mut State, cx: &mut Context, sale: &LostSale) {
    let (Some(change), gift) = (sale.change, GiftId(sale.id.0)) else { return };
    if change != SaleChange::TransferPaid {
        if state.gift(gift).is_some_and(|gift| gift.state() == GiftState::Active) {
            gift_changes::add_step(state, cx, gift, Actor::Node, GiftAction::Blocked, BLOCK_REASON);
        }
    } else if state.order(sale.id).is_some_and(|order| order.awaits_transfer()) {
        orders::change(state, cx, sale.id, |order, now_ms| {
            if let Some(Remainder::Transfer(transfer)) = order.remote_mut().map(|remote| &mut remote.remainder) {
                transfer.kept_until_ms = transfer.kept_until_ms.max(now_ms + limits::RESTORED_TRANSFER_KEPT_MS);
            }
            if !order.was_restored() {
                add_step(order, now_ms, Actor::Node, OrderStep::Restored);
            }
        });
    }
}

/// Takes a change off the list, because its order has been paid or its gift voucher has ended.
pub(crate) fn settle(state: &mut State, cx: &mut Context, id: OrderId) {
    if let Some(sale) = state.lost_sale(id).filter(|sale| sale.order.is_none() && sale.change.is_some()) {
        let settled = LostSale { change: None, ..LostSale::clone(sale) };
        super::store(state, cx, settled);
    }
}

/// Whether the cluster has the order or gift voucher, in a state that the change can still be made to.
pub(super) fn is_missing(state: &State, sale: &LostSale, change: SaleChange) -> bool {
    if change == SaleChange::TransferPaid {
        return state.order(sale.id).is_some_and(|order| order.transfer().is_some() && !order.was_paid());
    }
    let gift = state.gift(GiftId(sale.id.0)).filter(|gift| gift.organization == sale.organization);
    gift.is_some_and(|gift| match gift.state() {
        GiftState::Active => true,
        GiftState::Blocked => change != SaleChange::GiftBlocked,
        GiftState::Voided | GiftState::Replaced => false,
    })
}
