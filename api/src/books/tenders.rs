//! Ways to pay as JSON, and how each currency rounds cash.

use booking::books::tenders::{Method, Tender};
use booking::command::{Offered, Tendering};
use booking::money::Currency;
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::names;
use crate::orders::view::For;

/// What cash is rounded to, in minor units. From Unicode's CLDR, which lacks the smallest coins of Australia and New Zealand.
pub(super) const CASH_STEPS: [(&str, i64); 12] = [
    ("AUD", 5),
    ("CAD", 5),
    ("CHF", 5),
    ("CRC", 100),
    ("CZK", 100),
    ("DKK", 50),
    ("HUF", 500),
    ("IDR", 100),
    ("NOK", 100),
    ("NZD", 10),
    ("SEK", 100),
    ("TWD", 100),
];

pub(super) fn cash_step(currency: Currency) -> i64 {
    let code = currency.to_string();
    CASH_STEPS.iter().find(|(known, _)| *known == code).map_or(1, |(_, step)| *step)
}

/// A way to pay. `card` is the house's own terminal. `online` and `elsewhere` (another ticket system) appear only in responses.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Method)]
pub(crate) enum MethodJson {
    Cash,
    Card,
    Transfer,
    Invoice,
    Gift,
    Online,
    Elsewhere,
}

impl From<Method> for MethodJson {
    fn from(method: Method) -> Self {
        match method {
            Method::Cash => Self::Cash,
            Method::Card => Self::Card,
            Method::Transfer => Self::Transfer,
            Method::Invoice => Self::Invoice,
            Method::Gift => Self::Gift,
            Method::Online => Self::Online,
            Method::Elsewhere => Self::Elsewhere,
        }
    }
}

impl From<MethodJson> for Method {
    fn from(method: MethodJson) -> Self {
        match method {
            MethodJson::Cash => Self::Cash,
            MethodJson::Card => Self::Card,
            MethodJson::Transfer => Self::Transfer,
            MethodJson::Invoice => Self::Invoice,
            MethodJson::Gift => Self::Gift,
            MethodJson::Online => Self::Online,
            MethodJson::Elsewhere => Self::Elsewhere,
        }
    }
}

/// One of up to 10 ways in which an amount is paid at the box office. It counts in the caller's open till.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TenderBody {
    method: MethodJson,
    /// Before cash rounding. One tender can omit it and pay the rest.
    amount: Option<i64>,
    /// The terminal's receipt number, for example; for `gift`, the voucher's code.
    #[serde(default)]
    #[schema(max_length = 64)]
    reference: String,
}

pub(crate) fn tendering(tenders: Vec<TenderBody>, currency: Option<Currency>) -> Tendering {
    let offered = tenders.into_iter().map(|TenderBody { method, amount, reference }| {
        let method = Method::from(method);
        let reference = if method == Method::Gift { names::code(&reference) } else { tidy(&reference).into() };
        Offered { method, amount, reference }
    });
    Tendering { offered: offered.collect(), cash_step: currency.map_or(1, cash_step) }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Tender)]
pub(crate) struct TenderJson {
    method: MethodJson,
    amount: i64,
    #[serde(skip_serializing_if = "Option::is_none")]
    reference: Option<String>,
}

impl TenderJson {
    pub(crate) fn plain(method: Method, amount: i64) -> Self {
        Self { method: method.into(), amount, reference: None }
    }

    /// With a positive amount, whichever way it went. Of references, buyers see only the code of a voucher that they were paid with.
    pub(crate) fn of(tender: &Tender, reader: For) -> Self {
        let is_theirs = tender.method == Method::Gift && tender.amount < 0;
        let is_shown = !tender.reference.is_empty() && (reader == For::Staff || is_theirs);
        let reference = is_shown.then(|| tender.reference.to_string());
        Self { method: tender.method.into(), amount: tender.amount.abs(), reference }
    }
}
