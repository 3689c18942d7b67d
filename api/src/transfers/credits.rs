//! `/api/v1/bank-credits`: money that arrived in the bank account, and what staff decide about it.

use axum::extract::State as Shared;
use booking::State;
use booking::bank::credits::{Credit, Status};
use booking::command::{DecideCredit, Decision, RecordCredit};
use booking::ids::{CreditId, OrderId};
use booking::orders::OrderState;
use raft::Answer;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::{App, BEHIND};
use crate::books::lister;
use crate::lists::{Page, page};
use crate::money::MoneyJson;
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Id, Reading};
use crate::reply::Reply;
use crate::time;

#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankCreditState)]
enum StateJson {
    Unmatched,
    Ignored,
    Paid,
    Short,
    ToReturn,
    Returned,
}

#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankCreditReason)]
enum WhyJson {
    Late,
    Cancelled,
    TooMuch,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCreditOrder)]
struct OrderNameJson {
    #[schema(value_type = String)]
    id: OrderId,
    buyer: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCredit)]
pub(crate) struct CreditJson {
    #[schema(value_type = String)]
    id: CreditId,
    /// The day, as `2026-03-31`.
    booked: String,
    amount: MoneyJson,
    /// Like `iban` and `text`, empty after 180 days.
    payer: String,
    iban: String,
    text: String,
    /// Recorded by staff, and not seen in a statement yet.
    by_hand: bool,
    state: StateJson,
    /// What has paid for nothing: it waits for more, or has to go back.
    rest: MoneyJson,
    orders: Vec<OrderNameJson>,
    /// Why it has to go back.
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<WhyJson>,
}

fn view(state: &State, credit: &Credit) -> CreditJson {
    let payer = credit.payer.clone().unwrap_or_default();
    let (shown, why) = match state.status_of(credit) {
        Status::Unmatched => (StateJson::Unmatched, None),
        Status::Ignored => (StateJson::Ignored, None),
        Status::Paid => (StateJson::Paid, None),
        Status::Short => (StateJson::Short, None),
        Status::Returned => (StateJson::Returned, None),
        Status::ToReturn(None | Some(OrderState::Failed)) => (StateJson::ToReturn, Some(WhyJson::Late)),
        Status::ToReturn(Some(OrderState::Cancelled)) => (StateJson::ToReturn, Some(WhyJson::Cancelled)),
        Status::ToReturn(Some(_)) => (StateJson::ToReturn, Some(WhyJson::TooMuch)),
    };
    let orders = credit.orders.iter().filter_map(|id| state.order(*id));
    CreditJson {
        id: credit.id,
        booked: time::wall(credit.booked_ms(), "UTC").chars().take(10).collect(),
        amount: credit.amount.into(),
        payer: payer.name.into(),
        iban: bank::grouped(&payer.iban),
        text: payer.text.into(),
        by_hand: credit.is_by_hand,
        state: shown,
        rest: MoneyJson::new(credit.rest, credit.amount.currency),
        orders: orders.map(|order| OrderNameJson { id: order.id, buyer: order.buyer.name.to_string() }).collect(),
        why,
    }
}

#[utoipa::path(get, path = "/api/v1/bank-credits", tag = "Desk and books", summary = "List bank credits, newest first",
    params(("state" = Option<String>, Query, description = "`open`: only those that are `unmatched`, `short` or `to_return`")),
    responses((status = 200, description = "A page of credits", body = Page<CreditJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let (organization, query) = lister(&app, &reading, &["state"]).await?;
    if query.state.as_deref().is_some_and(|state| state != "open") {
        return Err(Problem::malformed("query", "state", "expected open"));
    }
    let (limit, end) = (query.limit()?, query.after()?.unwrap_or(CreditId(u128::MAX)));
    let state = app.cluster.state();
    let found = state.credits_before(organization, end, query.state.is_some());
    Ok(Reply::ok(&page(found, limit, |credit| credit.id, |credit| view(&state, credit)))?.at(state.index()))
}

/// The credit that a command answers with, once this node has its orders as they then are.
async fn changed(app: &App, answer: &Answer<Arc<Credit>>) -> Result<CreditJson, Problem> {
    let credit = answer.reply()?;
    app.cluster.wait_applied(answer.index, BEHIND).await?;
    Ok(view(&app.cluster.state(), credit))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BankCreditBody {
    #[schema(value_type = String)]
    order: OrderId,
    /// In minor units.
    amount: i64,
}

#[utoipa::path(post, path = "/api/v1/bank-credits", tag = "Desk and books", summary = "Record a transfer by hand",
    description = "It is recognised in a later statement, and does not count again.",
    request_body = BankCreditBody, responses((status = 201, description = "The credit", body = CreditJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let BankCreditBody { order, amount } = action.json()?;
    let record = RecordCredit { id: app.mint(CreditId::mint), organization, order, amount };
    let answer = app.propose(&action, organization, record).await?;
    Ok(Reply::created(&changed(&app, &answer).await?)?.answered(&answer))
}

/// Exactly one of these.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BankDecisionBody {
    /// The credit, or its rest, is for this order.
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// It has nothing to do with tickets.
    ignore: Option<bool>,
    /// Its rest has been sent back.
    returned: Option<bool>,
}

#[utoipa::path(post, path = "/api/v1/bank-credits/{credit}/decision", tag = "Desk and books",
    summary = "Assign, ignore or return a bank credit", request_body = BankDecisionBody,
    responses((status = 200, description = "The credit", body = CreditJson)))]
pub(crate) async fn decide(
    Shared(app): Shared<App>,
    Id(credit): Id<CreditId>,
    action: Action,
) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let BankDecisionBody { order, ignore, returned } = action.json()?;
    let decision = match (order, ignore, returned) {
        (Some(order), None, None) => Decision::Assign(order),
        (None, Some(true), None) => Decision::Ignore,
        (None, None, Some(true)) => Decision::Returned,
        _ => return Err(Problem::malformed("body", "", "expected exactly one of order, ignore and returned")),
    };
    let command = DecideCredit { organization, credit, decision };
    let answer = app.propose(&action, organization, command).await?;
    Ok(Reply::ok(&changed(&app, &answer).await?)?.answered(&answer))
}
