//! What an order says of the gift voucher that it buys, of those that its refunds went to, and of who transferred its money.

use booking::State;
use booking::ids::RefundId;
use booking::orders::Order;
use serde::Serialize;
use utoipa::ToSchema;

use crate::money::MoneyJson;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderedGift)]
pub(super) struct GiftJson<'a> {
    value: MoneyJson,
    message: &'a str,
    /// Once it is paid.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    balance: Option<MoneyJson>,
}

pub(super) fn gift<'a>(state: &State, order: &'a Order) -> Option<GiftJson<'a>> {
    let ordered = order.buys()?;
    let gift = state.gift(ordered.gift.id);
    Some(GiftJson {
        value: order.total.into(),
        message: &ordered.message,
        code: gift.map(|gift| gift.code.to_string()),
        balance: gift.map(|gift| MoneyJson::new(gift.balance, gift.currency)),
    })
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftCredit)]
pub(super) struct CreditedJson {
    code: String,
    amount: MoneyJson,
}

pub(super) fn credited(state: &State, order: &Order, refund: RefundId) -> Vec<CreditedJson> {
    let tenders = state.credited(order.id, refund);
    let amount = |amount: i64| MoneyJson::new(-amount, order.total.currency);
    tenders.map(|tender| CreditedJson { code: tender.reference.to_string(), amount: amount(tender.amount) }).collect()
}

pub(super) fn payer_iban(state: &State, order: &Order) -> Option<String> {
    let known = state.credits_of(order.id).filter_map(|credit| credit.payer.as_ref());
    known.filter(|payer| !payer.iban.is_empty()).last().map(|payer| bank::grouped(&payer.iban))
}
