//! Amounts as JSON, such as `{"amount": 4500, "currency": "EUR"}` in minor units.

use booking::finance::money::{Currency, Money};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Money)]
pub(crate) struct MoneyJson {
    /// In minor units, such as cents.
    #[schema(examples(4500))]
    pub(crate) amount: i64,
    /// ISO 4217 code.
    #[schema(value_type = String, pattern = "^[A-Z]{3}$", examples("EUR"))]
    pub(crate) currency: Currency,
}

impl MoneyJson {
    pub(crate) fn new(amount: i64, currency: Currency) -> Self {
        Self { amount, currency }
    }
}

impl From<Money> for MoneyJson {
    fn from(money: Money) -> Self {
        Self::new(money.amount, money.currency)
    }
}

/// The sum in each currency.
pub(crate) fn sums(amounts: impl Iterator<Item = Money>) -> Vec<MoneyJson> {
    let mut sums = std::collections::BTreeMap::new();
    for Money { amount, currency } in amounts {
        *sums.entry(currency).or_default() += amount;
    }
    sums.into_iter().map(|(currency, amount)| MoneyJson::new(amount, currency)).collect()
}
