//! Bank transfers: an organization's account, and what a buyer needs to pay into it. `credits`: what has arrived.
//! `statements`: bank files. Deliberately not here: what money pays for (`booking::bank`), and formats (the crate `bank`).

pub(crate) mod credits;
pub(crate) mod statements;

use axum::extract::State as Shared;
use booking::State;
use booking::bank::BankAccount;
use booking::command::SetBankAccount;
use booking::money::{Currency, Money};
use booking::orders::Order;
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::books::{fresh_reader, settling};
use crate::lists::Page;
use crate::money::MoneyJson;
use crate::orders::view::OrderJson;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::Reading;
use crate::reply::Reply;
use crate::tickets::qr::Squares;
use crate::time::Time;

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
    /// Days that seats are kept after that: up to 14. Both periods must end before the show.
    grace_days: u8,
    /// The percentage of a showtime's places that may wait for transfers.
    share: u8,
}

impl AccountJson {
    fn of(account: Option<&BankAccount>) -> Self {
        Self {
            offered: account.is_some_and(|of| of.is_offered),
            holder: account.map(|of| of.holder.to_string()).unwrap_or_default(),
            iban: account.map(|of| bank::grouped(&of.iban)).unwrap_or_default(),
            bic: account.map(|of| of.bic.to_string()).unwrap_or_default(),
            currency: account.map_or(Currency::EUR, |of| of.currency),
            days: account.map_or(7, |of| of.days),
            grace_days: account.map_or(3, |of| of.grace_days),
            share: account.map_or(25, |of| of.share),
        }
    }

    fn account(self) -> Result<BankAccount, Problem> {
        let Self { offered, holder, iban, bic, currency, days, grace_days, share } = self;
        let wrong = |at| move |why: bank::Error| Kind::RuleViolated.detail(why.to_string()).with("pointer", at);
        let iban = bank::iban(&iban).map_err(wrong("/iban"))?.into();
        let bic = if bic.trim().is_empty() { Box::default() } else { bank::bic(&bic).map_err(wrong("/bic"))?.into() };
        let holder = tidy(&holder).into();
        Ok(BankAccount { is_offered: offered, holder, iban, bic, currency, days, grace_days, share })
    }
}

#[utoipa::path(get, path = "/api/v1/bank-account", tag = "Desk and books", summary = "Get the bank account",
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = fresh_reader(&app, &reading).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&AccountJson::of(state.bank_account(organization).map(|of| &**of)))?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/bank-account", tag = "Desk and books", summary = "Change the bank account",
    request_body = AccountJson, responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn set(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let account = action.json::<AccountJson>()?.account()?;
    let shown = AccountJson::of(Some(&account));
    let command = SetBankAccount { organization, account };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::ok(&shown)?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/awaited-transfers", tag = "Desk and books", summary = "List orders that await a transfer",
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn awaited(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    settling::list(&app, &reading, |state, of, from, most| state.awaiting_transfers(of, from).take(most).collect())
        .await
}

/// Where to send how much.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Transfer)]
pub(crate) struct Instructions {
    pub(crate) holder: String,
    pub(crate) iban: String,
    pub(crate) bic: String,
    pub(crate) reference: String,
    /// Still to be paid.
    pub(crate) amount: MoneyJson,
    /// What has arrived so far.
    pub(crate) received: MoneyJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) pay_by: Option<Time>,
    /// The text of a QR code for banking apps (EPC069-12); only for euros.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) qr: Option<String>,
    /// The same as an SVG picture.
    #[serde(skip_serializing_if = "Option::is_none")]
    qr_svg: Option<String>,
}

impl Instructions {
    /// With the picture of its QR code. That takes a millisecond, so it is drawn for buyers only and outside the state.
    pub(crate) fn drawn(self) -> Self {
        Self { qr_svg: self.qr.as_deref().and_then(Squares::of).map(|squares| squares.svg()), ..self }
    }

    /// None unless the order awaits a transfer, or is unpaid on invoice.
    pub(crate) fn of(state: &State, order: &Order) -> Option<Self> {
        let reference = bank::reference(order.transfer_code()?);
        let account = state.bank_account(order.organization)?;
        let received = state.unused_for(order.id);
        let (amount, pay_by_ms) = if order.awaits_transfer() {
            (order.due().amount - received, order.transfer().map(|transfer| transfer.pay_by_ms))
        } else {
            let invoice = state.current_invoice(order.id);
            let to_pay = if account.currency == order.total.currency { state.still_to_pay(order) } else { 0 };
            (to_pay, invoice.and_then(|invoice| invoice.due_at_ms()))
        };
        let cents = u64::try_from(amount).ok().filter(|cents| *cents > 0)?;
        let qr = bank::epc(&account.holder, &account.iban, &account.bic, cents, &reference);
        let qr = qr.filter(|_| order.total.currency == Currency::EUR);
        let money = |amount| Money { amount, ..order.total }.into();
        Some(Self {
            holder: account.holder.to_string(),
            iban: bank::grouped(&account.iban),
            bic: account.bic.to_string(),
            reference: bank::grouped(&reference),
            amount: money(amount),
            received: money(received),
            pay_by: pay_by_ms.map(Time),
            qr,
            qr_svg: None,
        })
    }
}
