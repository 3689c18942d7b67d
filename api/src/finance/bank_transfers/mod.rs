//! Bank transfers: an organization's bank account, and the instructions that a buyer needs to pay into it. `credits`,
//! `verdicts`, `corrections` and `suggestions` handle received payments. `statements` imports bank files, with
//! `reading`, `columns`, `questions`, `planning`, `doubts` and `invoice_numbers`. Matching credits to orders is in
//! `booking::finance::bank_transfers`, and the file formats are in the `bank` crate.

mod charsets;
pub(crate) mod columns;
pub(crate) mod corrections;
pub(crate) mod credits;
mod doubts;
pub(crate) mod invoice_numbers;
mod periods;
mod planning;
mod questions;
mod reading;
pub(crate) mod statements;
mod suggestions;
mod verdicts;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::SetBankAccount;
use booking::finance::bank_transfers::BankAccount;
use booking::finance::money::Currency;
use booking::identity::api_keys::Scope;
use booking::ids::OrganizationId;
use booking::selling::orders::Order;
use composer::BankTransfer;
use documents::qr::QrMatrix;
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::price_defaults::house_currency;
use crate::finance::books::settlement;
use crate::http::pagination::Page;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::accounts::confirmation;
use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::orders::view::OrderJson;

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = BankAccount)]
pub(crate) struct AccountJson {
    /// Whether buyers can pay by transfer.
    offered: bool,
    holder: String,
    iban: String,
    /// May be empty.
    bic: String,
    #[schema(value_type = String, pattern = "^[A-Z]{3}$")]
    currency: Currency,
    /// Days to pay: 1 to 60.
    days: u8,
    /// Days that seats are kept after the payment deadline: up to 14. This period and `days` must both end before the
    /// showtime.
    grace_days: u8,
    /// The percentage of a showtime's places that orders awaiting a transfer may take.
    share: u8,
}

/// The currency of the organization's account, or of a new one.
fn account_currency(state: &State, organization: OrganizationId) -> Currency {
    let saved = state.bank_account(organization).map(|account| account.currency);
    saved.or_else(|| house_currency(state, organization)).unwrap_or(Currency::EUR)
}

impl AccountJson {
    /// The organization's account, or what a new one starts with.
    pub(crate) fn new(state: &State, organization: OrganizationId) -> Self {
        let currency = account_currency(state, organization);
        Self::from_account(state.bank_account(organization).map(|account| &**account), currency)
    }

    fn from_account(account: Option<&BankAccount>, currency: Currency) -> Self {
        Self {
            offered: account.is_some_and(|bank_account| bank_account.is_offered),
            holder: account.map_or_default(|bank_account| bank_account.holder.to_string()),
            iban: account.map_or_default(|bank_account| bank::grouped(&bank_account.iban)),
            bic: account.map_or_default(|bank_account| bank_account.bic.to_string()),
            currency,
            days: account.map_or(7, |bank_account| bank_account.days),
            grace_days: account.map_or(3, |bank_account| bank_account.grace_days),
            share: account.map_or(25, |bank_account| bank_account.share),
        }
    }

    fn into_account(self) -> Result<BankAccount, Problem> {
        let Self { offered, holder, iban, bic, currency, days, grace_days, share } = self;
        let invalid = |at| move |error: bank::Error| Kind::RuleViolated.detail(error.to_string()).with("pointer", at);
        let iban = bank::iban(&iban).map_err(invalid("/iban"))?.into();
        let bic = if bic.trim().is_empty() { Box::default() } else { bank::bic(&bic).map_err(invalid("/bic"))?.into() };
        let holder = tidy(&holder).into();
        Ok(BankAccount { is_offered: offered, holder, iban, bic, currency, days, grace_days, share })
    }
}

#[utoipa::path(get, path = "/api/v1/bank-account", tag = "Desk and books", summary = "Get the bank account",
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.ok(&AccountJson::new(&state, organization))
}

#[utoipa::path(put, path = "/api/v1/bank-account", tag = "Desk and books", summary = "Change the bank account",
    description = "Changing `holder`, `iban` or `bic` also needs the scope `keys`, which only owners have. All owners \
        then get an e-mail.",
    request_body = AccountJson, responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let account = request.json::<AccountJson>()?.into_account()?;
    let as_owner = request.caller.staff(Scope::Keys);
    if let Err(refusal) = as_owner.and_then(|_| confirmation::require(&app, &request.caller, request.headers())) {
        app.cluster.linearizable().await?;
        let is_same =
            |old: &BankAccount| old.holder == account.holder && old.iban == account.iban && old.bic == account.bic;
        if !app.cluster.state().bank_account(organization).is_some_and(|old| is_same(old)) {
            return Err(refusal);
        }
    }
    let json = AccountJson::from_account(Some(&account), account.currency);
    app.commit(&request, organization, SetBankAccount { organization, account }).await?.ok(&json)
}

#[utoipa::path(get, path = "/api/v1/awaited-transfers", tag = "Desk and books", summary = "List orders that await a transfer",
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn awaited(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    settlement::list_orders(&app, &request, |state, organization, from, limit| {
        state.awaiting_transfers(organization, from).take(limit).collect()
    })
    .await
}

/// Instructions for paying by bank transfer.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Transfer)]
pub(crate) struct TransferInstructions {
    holder: String,
    iban: String,
    bic: String,
    reference: String,
    /// The amount still to be paid.
    amount: MoneyJson,
    /// The amount received so far.
    received: MoneyJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    pay_by: Option<Time>,
    /// The text of a QR code for banking apps (EPC069-12); only for euros.
    #[serde(skip_serializing_if = "Option::is_none")]
    qr: Option<String>,
    /// The QR code as an SVG image.
    #[serde(skip_serializing_if = "Option::is_none")]
    qr_svg: Option<String>,
}

impl TransferInstructions {
    /// Adds the QR code's SVG. Rendering takes a millisecond, so call this only for buyers, and after releasing the
    /// lock on the state.
    pub(crate) fn with_qr_svg(self) -> Self {
        Self { qr_svg: self.qr.as_deref().and_then(QrMatrix::encode).map(|matrix| matrix.svg()), ..self }
    }

    /// The instructions for an order, or `None` unless it awaits a transfer or has an unpaid invoice.
    pub(crate) fn for_order(state: &State, order: &Order) -> Option<Self> {
        let BankTransfer { holder, iban, bic, reference, amount, received, pay_by_ms, qr } =
            BankTransfer::for_order(state, order)?;
        let (amount, received, pay_by) = (amount.into(), received.into(), pay_by_ms.map(Time));
        Some(Self { holder, iban, bic, reference, amount, received, pay_by, qr, qr_svg: None })
    }
}
