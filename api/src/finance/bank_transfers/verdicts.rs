//! What a bank credit has done for its order, by that order's balance.

use booking::State;
use booking::finance::bank_transfers::credits::{Credit, CreditStatus};
use booking::selling::orders::{Order, OrderState};
use serde::Serialize;
use utoipa::ToSchema;

use crate::json::money::MoneyJson;

/// Why money has to be sent back.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankCreditReason)]
pub(super) enum ReturnReasonJson {
    Late,
    /// It came in time, but the rest never did.
    Incomplete,
    Cancelled,
    PaidAlready,
    TooMuch,
}

pub(super) struct CreditVerdict {
    pub(super) status: CreditStatus,
    pub(super) missing: Option<MoneyJson>,
    pub(super) why: Option<ReturnReasonJson>,
}

fn return_reason(state: &State, credit: &Credit, order: &Order) -> ReturnReasonJson {
    let was_in_time = order.transfer().is_some_and(|transfer| credit.booked_ms() <= transfer.kept_until_ms);
    match order.state {
        OrderState::Failed if was_in_time && state.awaited_amount(order) > 0 => ReturnReasonJson::Incomplete,
        OrderState::Pending | OrderState::Failed => ReturnReasonJson::Late,
        OrderState::Cancelled | OrderState::Refunded => ReturnReasonJson::Cancelled,
        OrderState::Paid | OrderState::PartlyRefunded if credit.remainder == credit.amount.amount => {
            ReturnReasonJson::PaidAlready
        }
        OrderState::Paid | OrderState::PartlyRefunded => ReturnReasonJson::TooMuch,
    }
}

pub(super) fn of(state: &State, credit: &Credit) -> CreditVerdict {
    let status = state.credit_status(credit);
    let order = credit.orders.last().and_then(|id| state.order(*id));
    let paying = order.filter(|_| matches!(status, CreditStatus::Paid | CreditStatus::Short));
    let missing = paying.map(|order| state.awaited_amount(order)).filter(|amount| *amount > 0);
    let why = matches!(status, CreditStatus::ToReturn(_))
        .then(|| order.map_or(ReturnReasonJson::Late, |order| return_reason(state, credit, order)));
    CreditVerdict {
        status: if missing.is_some() { CreditStatus::Short } else { status },
        missing: missing.map(|amount| MoneyJson::new(amount, credit.amount.currency)),
        why,
    }
}
