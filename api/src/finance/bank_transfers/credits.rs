//! `/api/v1/bank-credits`: payments received in the bank account, and staff decisions about them.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{DecideCredit, Decision, RecordCredit};
use booking::finance::bank_transfers::credits::{Credit, CreditStatus};
use booking::ids::{CreditId, OrderId};
use booking::selling::orders::BookingReference;
use documents::time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::corrections::{self, CorrectionJson, QuestionJson};
use super::doubts::{self, DoubtJson};
use super::suggestions::{SuggestionJson, Suggestions};
use super::verdicts::{self, CreditVerdict, ReturnReasonJson};
use crate::app::App;
use crate::finance::books::authorize_list;
use crate::http::pagination::{Page, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::time::Time;

#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BankCreditState)]
enum CreditStateJson {
    Unmatched,
    Ignored,
    Paid,
    /// Its order is part paid, and `missing` has the rest.
    Short,
    ToReturn,
    Returned,
    /// It may repeat an earlier record, and does not count until its `question` is answered.
    Uncertain,
    /// Staff answered that it repeats an earlier record.
    Repeated,
    Reversed,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCreditOrder)]
pub(super) struct OrderNameJson {
    #[schema(value_type = String)]
    id: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    buyer: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCreditReversed)]
struct ReversedJson {
    #[schema(value_type = String)]
    id: CreditId,
    booked: String,
    orders: Vec<OrderNameJson>,
}

/// The payout of the payment provider that a credit is.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCreditPayout)]
struct PayoutJson {
    /// The provider's id of the payout.
    reference: String,
    amount: MoneyJson,
    /// When the provider created the payout.
    at: Time,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCredit)]
pub(crate) struct CreditJson {
    #[schema(value_type = String)]
    id: CreditId,
    /// The booking date, such as `2026-03-31`.
    booked: String,
    amount: MoneyJson,
    /// The payer's name. Like `iban` and `text`, it is cleared after 180 days.
    payer: String,
    iban: String,
    text: String,
    /// Whether staff recorded the credit and it has not appeared in a bank statement yet.
    by_hand: bool,
    state: CreditStateJson,
    /// The part of the amount that has not been used for an order. It is kept until a further payment arrives, or has
    /// to be returned.
    rest: MoneyJson,
    orders: Vec<OrderNameJson>,
    /// What the order of a `short` credit has yet to pay.
    #[serde(skip_serializing_if = "Option::is_none")]
    missing: Option<MoneyJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<ReturnReasonJson>,
    /// Whether staff typed the amount and nobody has checked it. Until then, the buyer is not told about an excess.
    unconfirmed: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    doubt: Option<DoubtJson>,
    /// For an `unmatched` reversal: the credit that it seems to take back, while that still counts for an order.
    #[serde(skip_serializing_if = "Option::is_none")]
    reverses: Option<ReversedJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    question: Option<QuestionJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    correction: Option<CorrectionJson>,
    /// A credit that is a payout is `ignored`, because its money is in the ledger already.
    #[serde(skip_serializing_if = "Option::is_none")]
    payout: Option<PayoutJson>,
    /// Orders that an `unmatched` credit may be meant for.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    suggestions: Vec<SuggestionJson>,
}

/// The day of a time in UTC, such as `2026-03-31`.
pub(super) fn day(at_ms: u64) -> String {
    time::format_wall_time(at_ms, "UTC").chars().take(10).collect()
}

pub(super) fn order_names(state: &State, ids: &[OrderId]) -> Vec<OrderNameJson> {
    let orders = ids.iter().filter_map(|id| state.order(*id));
    orders
        .map(|order| OrderNameJson {
            id: order.id,
            booking_reference: order.booking_reference(),
            buyer: order.buyer.name.to_string(),
        })
        .collect()
}

pub(crate) fn view(state: &State, credit: &Credit) -> CreditJson {
    view_with(state, &Suggestions::default(), credit)
}

fn view_with(state: &State, suggestions: &Suggestions, credit: &Credit) -> CreditJson {
    let payer = credit.payer.clone().unwrap_or_default();
    let CreditVerdict { status, missing, why } = verdicts::of(state, credit);
    let credit_state = match status {
        CreditStatus::Unmatched => CreditStateJson::Unmatched,
        CreditStatus::Ignored => CreditStateJson::Ignored,
        CreditStatus::Paid => CreditStateJson::Paid,
        CreditStatus::Short => CreditStateJson::Short,
        CreditStatus::Returned => CreditStateJson::Returned,
        CreditStatus::Uncertain => CreditStateJson::Uncertain,
        CreditStatus::Repeated => CreditStateJson::Repeated,
        CreditStatus::Reversed => CreditStateJson::Reversed,
        CreditStatus::ToReturn(_) => CreditStateJson::ToReturn,
    };
    CreditJson {
        id: credit.id,
        booked: day(credit.booked_ms()),
        amount: credit.amount.into(),
        payer: payer.name.into(),
        iban: bank::grouped(&payer.iban),
        text: payer.text.into(),
        by_hand: credit.is_manual,
        state: credit_state,
        rest: MoneyJson::new(credit.remainder, credit.amount.currency),
        orders: order_names(state, &credit.orders),
        missing,
        why,
        unconfirmed: credit.is_unconfirmed(),
        doubt: credit.doubt().map(Into::into),
        reverses: doubts::reversed_credit(state, credit).map(|other| ReversedJson {
            id: other.id,
            booked: day(other.booked_ms()),
            orders: order_names(state, &other.orders),
        }),
        question: corrections::question(state, credit),
        correction: corrections::correction(state, credit),
        payout: state.payout_of_credit(credit.id).map(|payout| PayoutJson {
            reference: payout.reference.to_string(),
            amount: payout.amount.into(),
            at: Time(payout.at_ms),
        }),
        suggestions: suggestions.for_credit(state, credit),
    }
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    state: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/bank-credits", tag = "Desk and books", summary = "List bank credits, newest first",
    params(("state" = Option<String>, Query, description = "`open`: only those that are `unmatched` or `uncertain`, or have a `rest`")),
    responses((status = 200, description = "A page of credits", body = Page<CreditJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (organization, query, ListFilter { state: wanted_state }) = authorize_list(&app, &request).await?;
    if wanted_state.as_deref().is_some_and(|state| state != "open") {
        return Err(Problem::malformed("query", "state", "expected open"));
    }
    let (limit, end) = (query.limit()?, query.after()?.unwrap_or(CreditId(u128::MAX)));
    let state = app.cluster.state();
    let credits = state.credits_before(organization, end, wanted_state.is_some());
    let suggestions = Suggestions::default();
    Ok(ApiResponse::ok(&page(credits, limit, |credit| credit.id, |credit| view_with(&state, &suggestions, credit)))?
        .at_index(state.index()))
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
    description = "It is recognised in a later statement, and does not count again. If the order already has a \
        transfer that this one may repeat, the credit is `uncertain` until its question is answered.",
    request_body = BankCreditBody, responses((status = 201, description = "The credit", body = CreditJson)))]
pub(crate) async fn create(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let BankCreditBody { order, amount } = request.json()?;
    let command = RecordCredit { id: app.mint(CreditId::mint), organization, order, amount };
    let written = app.write(&request, organization, command).await?;
    written.created(&view(&app.cluster.state(), &written.reply))
}

/// Exactly one of these fields must be given.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BankDecisionBody {
    /// Assigns the credit, or its unused part, to this order.
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// Marks the credit as unrelated to tickets.
    ignore: Option<bool>,
    /// Records that the unused part has been returned to the payer.
    returned: Option<bool>,
}

#[utoipa::path(post, path = "/api/v1/bank-credits/{credit}/decision", tag = "Desk and books",
    summary = "Assign, ignore or return a bank credit", request_body = BankDecisionBody,
    responses((status = 200, description = "The credit", body = CreditJson)))]
pub(crate) async fn decide(
    AxumState(app): AxumState<App>,
    Id(credit): Id<CreditId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let BankDecisionBody { order, ignore, returned } = request.json()?;
    let decision = match (order, ignore, returned) {
        (Some(order), None, None) => Decision::Assign(order),
        (None, Some(true), None) => Decision::Ignore,
        (None, None, Some(true)) => Decision::Returned,
        _ => return Err(Problem::malformed("body", "", "expected exactly one of order, ignore and returned")),
    };
    let written = app.write(&request, organization, DecideCredit { organization, credit, decision }).await?;
    written.ok(&view(&app.cluster.state(), &written.reply))
}
