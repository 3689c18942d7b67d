//! `/api/v1/tills`: opening a till, moving cash in and out, and closing it. A closed till serves as its own closing
//! report.

use std::collections::{BTreeMap, BTreeSet};

use axum::extract::State as AxumState;
use booking::command::{CloseTill, FoundCash, MoveCash, OpenTill};
use booking::finance::books::items::TaxSum;
use booking::finance::books::tills::{Closing, DenominationCount, Flow, Till};
use booking::finance::money::{Currency, Money};
use booking::ids::TillId;
use booking::{Added, State};
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::tenders::{CASH_STEPS, MethodJson, cash_step};
use super::{authorize_list, authorize_read};
use crate::app::App;
use crate::http::caller::Caller;
use crate::http::pagination::{Page, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TillBody {
    desk: String,
    #[schema(value_type = String, pattern = "^[A-Z]{3}$")]
    currency: Currency,
    float: i64,
    /// Cash is rounded to multiples of this, in minor units. By default as in the last till with this currency, or
    /// else as is usual for it.
    cash_step: Option<i64>,
    /// The cash that is in the drawer before any is added or removed. By default, what the desk's last closing left.
    /// Anything else is booked as a cash difference. The rest of `float` comes from the safe.
    found: Option<i64>,
    /// Required if `found` is not what was left.
    #[serde(default)]
    reason: String,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MovementBody {
    /// Negative to take cash out.
    amount: i64,
    reason: String,
}

/// Notes or coins of one denomination.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Counted)]
struct CountedJson {
    value: i64,
    count: u32,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClosingBody {
    counted: Vec<CountedJson>,
    /// The `expected_cash` that you saw. The request fails with 409 if the till's value has changed since.
    expected: Option<i64>,
    /// Like `expected`, for the card payments less their payouts.
    expected_cards: Option<i64>,
    /// The card terminal's own total.
    terminal: Option<i64>,
    /// Required if the counted cash differs from the expected cash.
    #[serde(default)]
    reason: String,
    /// Required if `terminal` differs from the card payments.
    card_reason: Option<String>,
    /// The cash that stays in the till as the next float. By default as much as it was opened with.
    stays: Option<i64>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Flow)]
pub(super) struct FlowJson {
    method: MethodJson,
    received: i64,
    received_count: i64,
    paid_out: i64,
    paid_out_count: i64,
}

impl From<&Flow> for FlowJson {
    fn from(&Flow { method, received, received_count, paid_out, paid_out_count }: &Flow) -> Self {
        Self { method: method.into(), received, received_count, paid_out, paid_out_count }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TaxSum)]
pub(super) struct TaxJson {
    /// In basis points.
    rate: u32,
    gross: i64,
    tax: i64,
}

impl From<&TaxSum> for TaxJson {
    fn from(&TaxSum { rate, gross, tax }: &TaxSum) -> Self {
        Self { rate, gross, tax }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Movement)]
struct MovementJson<'a> {
    at: Time,
    amount: i64,
    reason: &'a str,
    /// Whether it takes back an earlier movement.
    reversal: bool,
    /// Whether a later movement of this till takes it back.
    reversed: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Closing)]
struct ClosingJson<'a> {
    /// Consecutive within the organization, without gaps.
    number: u32,
    /// As it is printed. After a restore it starts with a series, because `number` may repeat a lost one.
    full_number: String,
    at: Time,
    index: u64,
    by: &'a str,
    counted: Vec<CountedJson>,
    cash: i64,
    /// Counted cash minus expected cash.
    difference: i64,
    reason: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    terminal: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    card_reason: Option<&'a str>,
    stays: i64,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Till)]
pub(crate) struct TillJson<'a> {
    #[schema(value_type = String)]
    id: TillId,
    desk: &'a str,
    clerk: &'a str,
    #[schema(value_type = String)]
    currency: Currency,
    cash_step: i64,
    float: i64,
    opened_at: Time,
    /// `open` or `closed`.
    state: &'static str,
    expected_cash: i64,
    sales: i64,
    tickets_sold: i64,
    tickets_refunded: i64,
    rounding: i64,
    gifts_sold: i64,
    /// Less those refunded; absent if there were none. They are not in `taxes`.
    #[serde(skip_serializing_if = "Option::is_none")]
    donations: Option<i64>,
    methods: Vec<FlowJson>,
    taxes: Vec<TaxJson>,
    movements: Vec<MovementJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    closing: Option<ClosingJson<'a>>,
}

/// What the last closing at a desk has left.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Drawer)]
struct DrawerJson<'a> {
    desk: &'a str,
    #[schema(value_type = String)]
    currency: Currency,
    cash_step: i64,
    left: i64,
    closed_at: Time,
    closed_by: &'a str,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CurrentTill)]
pub(crate) struct CurrentJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    till: Option<TillJson<'a>>,
    /// Whether the caller needs an open till to take or pay out cash.
    required: bool,
    /// For each desk and currency, newest first.
    drawers: Vec<DrawerJson<'a>>,
    /// The cash rounding step of each currency whose step is not 1.
    cash_steps: BTreeMap<String, i64>,
}

fn closing_json<'a>(till: &Till, closing: &'a Closing) -> ClosingJson<'a> {
    ClosingJson {
        number: closing.number,
        full_number: closing.full_number(),
        at: Time(closing.at_ms),
        index: closing.index,
        by: &closing.by,
        counted: closing
            .counted
            .iter()
            .map(|&DenominationCount { value, count }| CountedJson { value, count })
            .collect(),
        cash: till.expected_cash() + closing.difference,
        difference: closing.difference,
        reason: &closing.reason,
        terminal: closing.terminal,
        card_reason: closing.card_reason.as_deref(),
        stays: closing.next_float,
    }
}

/// A till's movements do not refer to their postings, so reversals are matched by time and amount.
fn movements_json<'a>(state: &State, till: &'a Till) -> Vec<MovementJson<'a>> {
    let (mut reversed, mut reversals) = (BTreeSet::new(), BTreeSet::new());
    for manual in state.manual_movements(till) {
        // A reversal after the closing counts in no till, and must not change the closing report.
        if let Some((id, _)) = state.correction_of(manual.id).filter(|(_, reversal)| reversal.till == Some(till.id)) {
            reversed.insert((manual.id.at_ms, manual.payment.amount()));
            reversals.insert((id.at_ms, -manual.payment.amount()));
        }
    }
    let movements = till.movements.iter().map(|record| MovementJson {
        at: Time(record.at_ms),
        amount: record.amount,
        reason: &record.reason,
        reversal: reversals.remove(&(record.at_ms, record.amount)),
        reversed: reversed.remove(&(record.at_ms, record.amount)),
    });
    movements.collect()
}

pub(crate) fn till_json<'a>(state: &State, till: &'a Till) -> TillJson<'a> {
    let totals = &till.totals;
    TillJson {
        id: till.id,
        desk: &till.desk,
        clerk: &till.clerk_name,
        currency: till.currency,
        cash_step: till.cash_step,
        float: till.float,
        opened_at: Time(till.opened_at_ms),
        state: if till.closing.is_some() { "closed" } else { "open" },
        expected_cash: till.expected_cash(),
        sales: totals.sales,
        tickets_sold: totals.tickets_sold,
        tickets_refunded: totals.tickets_refunded,
        rounding: totals.rounding,
        gifts_sold: totals.gifts_sold,
        donations: *totals.donations,
        methods: totals.flows.iter().map(Into::into).collect(),
        taxes: totals.taxes.iter().map(Into::into).collect(),
        movements: movements_json(state, till),
        closing: till.closing.as_deref().map(|record| closing_json(till, record)),
    }
}

#[utoipa::path(post, path = "/api/v1/tills", tag = "Desk and books", summary = "Open your till",
    description = "Until it is closed, everything that the caller takes or pays out in its currency counts in it.",
    request_body = TillBody, responses((status = 201, description = "The till", body = TillJson)))]
pub(crate) async fn open(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let TillBody { desk, currency, float, cash_step: step, found, reason } = request.json()?;
    let (desk, float) = (tidy(&desk).into(), Money { amount: float, currency });
    let last_step = |state: &State| {
        state.closed_tills(organization, u32::MAX).find(|till| till.currency == currency).map(|till| till.cash_step)
    };
    let cash_step = step.or_else(|| last_step(&app.cluster.state())).unwrap_or_else(|| cash_step(currency));
    let found = Added(found.map(|amount| FoundCash { amount, reason: tidy(&reason).into() }));
    let open = OpenTill { id: app.mint(TillId::mint), organization, desk, float, cash_step, found };
    let written = app.write(&request, organization, open).await?;
    let till = till_json(&app.cluster.state(), &written.reply);
    written.created(&till)
}

#[utoipa::path(post, path = "/api/v1/tills/{till}/movements", tag = "Desk and books", summary = "Put cash in or take it out",
    request_body = MovementBody, responses((status = 201, description = "The till", body = TillJson)))]
pub(crate) async fn move_cash(
    AxumState(app): AxumState<App>,
    Id(till): Id<TillId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    must_be_own(&app, &request.caller, till).await?;
    let MovementBody { amount, reason } = request.json()?;
    let command = MoveCash { organization, till, amount, reason: tidy(&reason).into() };
    let written = app.write(&request, organization, command).await?;
    let till = till_json(&app.cluster.state(), &written.reply);
    written.created(&till)
}

#[utoipa::path(post, path = "/api/v1/tills/{till}/close", tag = "Desk and books", summary = "Close a till",
    description = "It gets the next closing number and never changes again.",
    request_body = ClosingBody, responses((status = 200, description = "The till", body = TillJson)))]
pub(crate) async fn close(
    AxumState(app): AxumState<App>,
    Id(till): Id<TillId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    must_be_own(&app, &request.caller, till).await?;
    let ClosingBody { counted, expected, expected_cards, terminal, reason, card_reason, stays } = request.json()?;
    let (reason, card_reason) = (tidy(&reason).into(), Added(card_reason.map(|reason| tidy(&reason).into())));
    let counted: Vec<_> =
        counted.into_iter().map(|CountedJson { value, count }| DenominationCount { value, count }).collect();
    let float = app.find(|state| Some(state.till(till)?.float)).await?.unwrap_or(0);
    let next_float = stays.unwrap_or_else(|| float.min(DenominationCount::total(&counted)));
    let expected_cards = Added(expected_cards);
    let close =
        CloseTill { organization, till, counted, expected, expected_cards, terminal, reason, card_reason, next_float };
    let written = app.write(&request, organization, close).await?;
    let till = till_json(&app.cluster.state(), &written.reply);
    written.ok(&till)
}

#[utoipa::path(get, path = "/api/v1/tills/current", tag = "Desk and books", summary = "Get your open till",
    responses((status = 200, description = "The till, if there is one", body = CurrentJson)))]
pub(crate) async fn current(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let drawers = state.last_closings(organization).map(|(till, closing)| DrawerJson {
        desk: &till.desk,
        currency: till.currency,
        cash_step: till.cash_step,
        left: closing.next_float,
        closed_at: Time(closing.at_ms),
        closed_by: &closing.by,
    });
    let current = CurrentJson {
        till: state.till_of(organization, request.caller.actor()).map(|till| till_json(&state, till)),
        required: state.requires_till(organization, request.caller.actor()),
        drawers: drawers.collect(),
        cash_steps: CASH_STEPS.into_iter().map(|(currency, step)| (currency.to_owned(), step)).collect(),
    };
    state.ok(&current)
}

#[utoipa::path(get, path = "/api/v1/tills/{till}", tag = "Desk and books", summary = "Get a till",
    responses((status = 200, description = "The till", body = TillJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<TillId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_read(&app, &request).await?;
    must_be_own(&app, &request.caller, id).await?;
    let state = app.cluster.state();
    let till =
        state.till(id).filter(|till| till.organization == organization).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(ApiResponse::ok(&till_json(&state, till))?.at_index(state.index()))
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    state: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/tills", tag = "Desk and books", summary = "List tills, newest first",
    params(("state" = Option<String>, Query, description = "`open`, or `closed` (by closing number)")),
    responses((status = 200, description = "A page of tills", body = Page<TillJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (organization, query, ListFilter { state: wanted_state }) = authorize_list(&app, &request).await?;
    let (limit, end) = (query.limit()?, query.after()?.unwrap_or(TillId(u128::MAX)));
    let state = app.cluster.state();
    let is_own = |till: &&std::sync::Arc<Till>| request.caller.may_use_till_of(till.clerk);
    let tills: Vec<_> = match wanted_state.as_deref() {
        None => state.tills_before(organization, end).filter(is_own).take(limit + 1).collect(),
        Some("open") => state.open_tills(organization).filter(|till| till.id < end && is_own(till)).collect(),
        Some("closed") => {
            let last = state.till(end).filter(|till| till.organization == organization);
            let number = last.and_then(|till| till.closing.as_ref()).map_or(u32::MAX, |closing| closing.number);
            state.closed_tills(organization, number).filter(is_own).take(limit + 1).collect()
        }
        Some(_) => return Err(Problem::malformed("query", "state", "expected open or closed")),
    };
    Ok(ApiResponse::ok(&page(tills.into_iter(), limit, |till| till.id, |till| till_json(&state, till)))?
        .at_index(state.index()))
}

/// Fails if the till is a colleague's and the caller's role is limited to their own.
pub(super) async fn must_be_own(app: &App, caller: &Caller, id: TillId) -> Result<(), Problem> {
    let till = app.find(|state| state.till(id).cloned()).await?;
    if till.is_some_and(|till| Some(till.organization) == caller.organization() && !caller.may_use_till_of(till.clerk))
    {
        return Err(Kind::RoleRequired.detail("this is a colleague's till: ask a manager"));
    }
    Ok(())
}
