//! Amounts as JSON: `{"amount": 4500, "currency": "EUR"}` in minor units; and how many minor units each currency has.

use booking::money::{Currency, Money};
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

/// Digits behind the point, by ISO 4217's minor units. Pages reckon by the same list, `ui/src/i18n/decimals.json`: browsers
/// have one of their own, which leaves out digits that nobody pays any more.
pub fn digits(currency: Currency) -> u32 {
    match currency.to_string().as_str() {
        "BIF" | "CLP" | "DJF" | "GNF" | "ISK" | "JPY" | "KMF" | "KRW" | "PYG" | "RWF" | "UGX" | "UYI" | "VND"
        | "VUV" | "XAF" | "XOF" | "XPF" => 0,
        "BHD" | "IQD" | "JOD" | "KWD" | "LYD" | "OMR" | "TND" => 3,
        "CLF" | "UYW" => 4,
        _ => 2,
    }
}

/// An amount as a decimal number.
pub fn decimal(amount: i64, currency: Currency) -> String {
    let digits = digits(currency);
    let unit = 10_i64.pow(digits);
    let width = digits as usize;
    let sign = if amount < 0 { "-" } else { "" };
    let (whole, part) = ((amount / unit).abs(), (amount % unit).abs());
    if width == 0 { amount.to_string() } else { format!("{sign}{whole}.{part:0width$}") }
}

/// An amount as people write it down: `0.50 EUR`.
pub fn read(text: &str) -> Option<Money> {
    let (number, currency) = text.trim().split_once(' ')?;
    let currency: Currency = currency.trim().parse().ok()?;
    let (whole, part) = number.split_once('.').unwrap_or((number, ""));
    let digits = digits(currency) as usize;
    let is_number = !whole.is_empty() && whole.bytes().chain(part.bytes()).all(|b| b.is_ascii_digit());
    if !is_number || part.len() > digits {
        return None;
    }
    Some(Money { amount: format!("{whole}{part:0<digits$}").parse().ok()?, currency })
}
