//! A customer's credit and its history as JSON.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use booking::State;
use booking::identity::accounts::User;
use booking::ids::{CustomerId, GiftId, OrderId, OrganizationId};
use booking::selling::orders::{BookingReference, Order};
use serde::Serialize;
use utoipa::ToSchema;

use crate::finance::gift_vouchers::{self, USES_MAX};
use crate::json::money::MoneyJson;
use crate::json::time::Time;

/// A gift voucher that was issued for one of the customer's refunds. Its code pays like that of any other.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerCredit)]
pub(crate) struct CreditJson {
    #[schema(value_type = String)]
    id: GiftId,
    code: String,
    /// What can be spent now.
    pub(crate) balance: MoneyJson,
}

impl CreditJson {
    pub(super) fn spendable(state: &State, gifts: BTreeSet<GiftId>) -> Vec<Self> {
        let json = |id| {
            let (gift, balance) = (state.gift(id)?, state.available_gift_balance(id));
            (balance > 0).then(|| Self {
                id,
                code: gift.code.to_string(),
                balance: MoneyJson::new(balance, gift.currency),
            })
        };
        gifts.into_iter().filter_map(json).collect()
    }

    pub(crate) fn of_customer(state: &State, id: CustomerId) -> Vec<Self> {
        Self::spendable(state, state.credit_of_customer(id))
    }

    /// Without replacements, because the order's link may have been stolen together with the code.
    pub(crate) fn of_order(state: &State, order: &Order) -> Vec<Self> {
        Self::spendable(state, state.issued_credit(order))
    }

    /// The credit from the account's own orders and for its e-mail address.
    pub(crate) fn of_account(state: &State, user: &User, organization: OrganizationId) -> Vec<Self> {
        let named = state.credit_of_address(organization, &user.email).into_iter();
        let orders = state.orders_in_memory_of_user(user).filter(|order| order.organization == organization);
        Self::spendable(state, named.chain(orders.flat_map(|order| state.issued_credit(order))).collect())
    }
}

/// In minor units.
pub(crate) fn withheld_of_order(state: &State, order: &Order) -> i64 {
    state.credit_at_risk(order).into_iter().map(|(gift, amount)| amount.min(state.withheld_credit(gift))).sum()
}

pub(super) fn withheld_of_customer(state: &State, id: CustomerId) -> impl Iterator<Item = MoneyJson> {
    let gifts = state.credit_of_customer(id).into_iter().filter_map(|gift| state.gift(gift));
    gifts.map(|gift| MoneyJson::new(state.withheld_credit(gift.id), gift.currency))
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerCreditUse)]
pub(super) struct CreditUseJson {
    at: Time,
    /// `refund`, `spent`, `charged_back`, `restored` (after a merge was undone), `voided` or `reversed`.
    kind: &'static str,
    /// Negative if the credit became less.
    amount: MoneyJson,
    #[schema(value_type = String)]
    gift_voucher: GiftId,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    booking_reference: Option<BookingReference>,
    /// Whether the order is not this customer's.
    by_other: bool,
}

impl CreditUseJson {
    /// Newest first.
    pub(super) fn recent(state: &State, customer: CustomerId) -> Vec<Self> {
        let gifts = state.credit_of_customer(customer).into_iter();
        let mut all: Vec<_> = gifts.flat_map(|gift| state.postings_of_gift(gift).map(move |one| (gift, one))).collect();
        all.sort_by_key(|(_, (id, _))| Reverse(*id));
        let uses = all.into_iter().map(|(gift, (id, posting))| {
            let (kind, amount) = gift_vouchers::use_of(posting, gift);
            let order = posting.kind.order().and_then(|order| state.order(order));
            let is_own =
                |order: &Order| order.customer.and_then(|id| state.customer(id)).is_some_and(|one| one.id == customer);
            Self {
                at: Time(id.at_ms),
                kind,
                amount: MoneyJson::new(amount, posting.currency),
                gift_voucher: state.current_gift(gift),
                order: order.map(|order| order.id),
                booking_reference: order.map(|order| order.booking_reference()),
                by_other: order.is_some_and(|order| !is_own(order)),
            }
        });
        uses.filter(|one| one.kind != gift_vouchers::MOVED).take(USES_MAX).collect()
    }
}
