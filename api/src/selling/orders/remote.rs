//! The parts of an order's JSON about the gift voucher that it buys, the gift vouchers that its refunds were credited
//! to, and the payer of its bank transfer.

use booking::State;
use booking::finance::books::tenders::Tender;
use booking::finance::gift_vouchers::credit::code_ending;
use booking::ids::RefundId;
use booking::selling::orders::Order;
use serde::Serialize;
use utoipa::ToSchema;

use super::view::OrderViewer;
use crate::finance::gift_vouchers::withdrawal::WithdrawalJson;
use crate::json::money::MoneyJson;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderedGift)]
pub(super) struct GiftJson {
    value: MoneyJson,
    message: String,
    /// The gift voucher's code; absent until the order is paid. Staff get that of its replacement, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    balance: Option<MoneyJson>,
    withdrawal: WithdrawalJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BoughtGift)]
pub(super) struct BoughtGiftJson {
    message: String,
    /// Absent until the order is paid. Staff get that of its replacement, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    balance: Option<MoneyJson>,
    /// Absent for a sale at the box office, and until an order with more than the voucher is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    withdrawal: Option<WithdrawalJson>,
}

pub(super) fn gift(state: &State, order: &Order, viewer: OrderViewer) -> Option<GiftJson> {
    let bought = bought_gift(state, order, viewer).filter(|_| order.is_only_gift())?;
    let BoughtGiftJson { message, code, balance, withdrawal } = bought;
    Some(GiftJson { value: order.total.into(), message, code, balance, withdrawal: withdrawal? })
}

pub(super) fn bought_gift(state: &State, order: &Order, viewer: OrderViewer) -> Option<BoughtGiftJson> {
    let ordered = order.gift_purchase()?;
    // The order's link may have been stolen together with the code, so the buyer does not see a replacement.
    let gift =
        state.gift(if viewer == OrderViewer::Staff { state.current_gift(ordered.gift.id) } else { ordered.gift.id });
    Some(BoughtGiftJson {
        message: ordered.message.to_string(),
        code: gift.map(|gift| gift.code.to_string()),
        balance: gift.map(|gift| MoneyJson::new(gift.balance, gift.currency)),
        withdrawal: WithdrawalJson::for_order(state, order),
    })
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftCredit)]
pub(super) struct CreditedJson {
    code: String,
    /// For the buyer: `code` is only its ending, because staff paid with credit that may be somebody else's.
    #[serde(skip_serializing_if = "Option::is_none")]
    hidden: Option<bool>,
    amount: MoneyJson,
}

pub(super) fn credited(state: &State, order: &Order, refund: RefundId, viewer: OrderViewer) -> Vec<CreditedJson> {
    let tenders = state.refund_gift_credits(order.id, refund, u64::MAX).into_iter();
    let json = |tender: Tender| {
        let is_hidden =
            viewer == OrderViewer::Buyer && tender.gift.is_some_and(|id| state.hides_code_from_buyer(order, id));
        CreditedJson {
            code: if is_hidden { code_ending(&tender.reference) } else { tender.reference.into() },
            hidden: is_hidden.then_some(true),
            amount: MoneyJson::new(-tender.amount, order.total.currency),
        }
    };
    tenders.map(json).collect()
}

pub(super) fn payer_iban(state: &State, order: &Order) -> Option<String> {
    let payers = state.credits_of(order.id).filter_map(|credit| credit.payer.as_ref());
    payers.filter(|payer| !payer.iban.is_empty()).last().map(|payer| bank::grouped(&payer.iban))
}
