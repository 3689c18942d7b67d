//! Payment methods and tenders as JSON, and each currency's cash rounding.

use booking::command::{DeskPaymentInput, TenderInput};
use booking::finance::books::tenders::{Method, Tender};
use booking::finance::money::Currency;
use booking::identity::accounts::Role;
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::http::caller::Caller;
use crate::http::problem::{Kind, Problem};
use crate::json::names;
use crate::selling::orders::view::OrderViewer;

/// The step to which cash is rounded, in minor units. From Unicode CLDR, plus Australia and New Zealand, for which CLDR
/// lists no cash rounding.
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

/// A payment method. `card` is the organization's own terminal. `online` and `elsewhere` (another ticket system) appear
/// only in responses.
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
    Register,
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
            Method::Register => Self::Register,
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
            MethodJson::Register => Self::Register,
        }
    }
}

/// One of up to 10 parts of a payment at the box office. It is recorded in the caller's open till.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TenderBody {
    method: MethodJson,
    /// In minor units, before cash rounding. One tender can omit the amount, and then pays the rest.
    amount: Option<i64>,
    /// The terminal's receipt number, for example; for `gift`, the voucher's code.
    #[serde(default)]
    #[schema(max_length = 64)]
    reference: String,
}

impl TenderBody {
    /// Pays everything in cash.
    pub(crate) fn cash() -> Self {
        Self { method: Method::Cash.into(), amount: None, reference: String::new() }
    }
}

/// The accountant has no till and no terminal, and so records only what goes through the bank.
pub(super) fn check_role(caller: &Caller, mut methods: impl Iterator<Item = Method>) -> Result<(), Problem> {
    if caller.role() != Some(Role::Accountant) || methods.all(|method| method == Method::Transfer) {
        return Ok(());
    }
    Err(Kind::RoleRequired.detail("your role can record only bank transfers: ask the box office or a manager"))
}

pub(crate) fn tendering(tenders: Vec<TenderBody>, currency: Option<Currency>) -> DeskPaymentInput {
    let offered = tenders.into_iter().map(|TenderBody { method, amount, reference }| {
        let method = Method::from(method);
        let reference =
            if method == Method::Gift { names::normalize_code(&reference) } else { tidy(&reference).into() };
        TenderInput { method, amount, reference }
    });
    DeskPaymentInput { tenders: offered.collect(), cash_step: currency.map_or(1, cash_step) }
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
    pub(crate) fn without_reference(method: Method, amount: i64) -> Self {
        Self { method: method.into(), amount, reference: None }
    }

    /// Converts a tender. The amount is always positive, for payments and payouts alike. The only reference that buyers
    /// see is the code of a gift voucher they were refunded with.
    pub(crate) fn new(tender: &Tender, audience: OrderViewer) -> Self {
        let is_gift_refund = tender.method == Method::Gift && tender.amount < 0;
        let is_shown = !tender.reference.is_empty() && (audience == OrderViewer::Staff || is_gift_refund);
        let reference = is_shown.then(|| tender.reference.to_string());
        Self { method: tender.method.into(), amount: tender.amount.abs(), reference }
    }
}
