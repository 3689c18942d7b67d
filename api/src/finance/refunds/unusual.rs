//! `/api/v1/unusual-refunds`: refunds that a manager should look at. They need a reason.

use std::collections::BTreeSet;

use axum::extract::State as AxumState;
use booking::command::{DeskPaymentInput, ExchangeTickets, Pay, PayOut, RefundOrder, TenderInput};
use booking::finance::books::tenders::Method;
use booking::finance::books::unusual_refunds::{Unusual, UnusualRefund};
use booking::ids::{OrderId, RefundId};
use booking::selling::orders::BookingReference;
use booking::{Added, State, limits};
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::finance::books::accounting::zone_or_own;
use crate::finance::books::period::Period;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::time::Time;

const DAYS_MAX: u64 = 366;
const ITEMS_MAX: usize = 1_000;

/// `admitted`: a ticket had been used. `after_start`: its showtime had begun. `handed_out`: an extra had been handed
/// out. `other_method`: it was paid out in cash or by card, but had not been paid that way.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Unusual)]
pub(crate) enum UnusualJson {
    Admitted,
    AfterStart,
    HandedOut,
    OtherMethod,
}

impl UnusualJson {
    pub(super) fn all(why: &BTreeSet<Unusual>) -> Vec<Self> {
        let json = |one: &Unusual| match one {
            Unusual::Admitted => Self::Admitted,
            Unusual::AfterStart => Self::AfterStart,
            Unusual::HandedOut => Self::HandedOut,
            Unusual::OtherMethod => Self::OtherMethod,
        };
        why.iter().map(json).collect()
    }
}

fn require_reason(why: &BTreeSet<Unusual>) -> Result<(), Problem> {
    if why.is_empty() {
        return Ok(());
    }
    let problem = Kind::RuleViolated.detail("this refund is unusual, so give a reason for it");
    Err(problem
        .with_reason("reason-required")
        .with("pointer", "/reason")
        .with("unusual", serde_json::json!(UnusualJson::all(why))))
}

pub(crate) async fn check_refund(app: &App, c: &RefundOrder) -> Result<(), Problem> {
    if c.organization.is_none() || !c.reason.trim().is_empty() {
        return Ok(());
    }
    let now_ms = app.now_ms();
    require_reason(&app.read(Consistency::Linearizable).await?.unusual_in_refund(c, now_ms))
}

/// The reason for a payout, as commands take it.
pub(crate) fn payout_reason(typed: &str) -> Added<Box<str>, 11> {
    Added(Some(tidy(typed)).filter(|reason| !reason.is_empty()).map(Into::into))
}

pub(crate) async fn check_payout(app: &App, request: &WriteRequest, c: &PayOut) -> Result<(), Problem> {
    if c.reason.is_some() {
        return Ok(());
    }
    let state = app.read(Consistency::Linearizable).await?;
    let is_unusual = state.order(c.order).and_then(|order| {
        let amount = state.refund_money_amount(c.order, order.refund(c.refund)?);
        Some(state.is_unusual_payout(order, amount, &c.payment, request.caller.actor()))
    });
    require_reason(&(is_unusual == Some(true)).then_some(Unusual::OtherMethod).into_iter().collect())
}

/// For an exchange that pays a lower price out at once.
pub(crate) fn check_exchange(app: &App, request: &WriteRequest, c: &ExchangeTickets) -> Result<(), Problem> {
    if c.payout_reason.is_some() || !c.pay.is_at_desk() {
        return Ok(());
    }
    let tenders = vec![TenderInput { method: Method::Cash, amount: None, reference: Box::default() }];
    let in_cash = DeskPaymentInput { tenders, cash_step: 1 };
    let payment = if let Pay::Desk(payment) = &c.pay { payment } else { &in_cash };
    let (clerk, now_ms) = (request.caller.actor(), app.now_ms());
    let state = app.cluster.state();
    let quote = state.quote_exchange(c, clerk, now_ms).ok().filter(|quote| quote.returned.to_pay_out > 0);
    let is_unusual =
        quote.is_some_and(|one| state.is_unusual_payout(&one.order, one.returned.to_pay_out, payment, clerk));
    require_reason(&is_unusual.then_some(Unusual::OtherMethod).into_iter().collect())
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct UnusualQuery {
    from: String,
    until: String,
    time_zone: Option<String>,
    consistency: Option<Consistency>,
}

/// A refund, or its payout.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UnusualRefund)]
struct ItemJson {
    at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    by_name: Option<String>,
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    buyer: String,
    #[schema(value_type = String)]
    refund: RefundId,
    amount: MoneyJson,
    unusual: Vec<UnusualJson>,
    /// Empty if none was given.
    reason: String,
}

impl ItemJson {
    fn new(state: &State, found: UnusualRefund) -> Self {
        let UnusualRefund { at_ms, by, order, booking_reference, buyer, refund, amount, why, reason } = found;
        Self {
            at: Time(at_ms),
            by_name: state.actor_name(by).map(str::to_owned),
            order,
            booking_reference,
            buyer: buyer.into(),
            refund,
            amount: amount.into(),
            unusual: UnusualJson::all(&why),
            reason: reason.into(),
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UnusualRefunds)]
struct ListJson {
    /// How many the period has.
    count: usize,
    /// The newest 1,000, newest first.
    items: Vec<ItemJson>,
}

#[utoipa::path(get, path = "/api/v1/unusual-refunds", tag = "Desk and books", summary = "List unusual refunds",
    description = "Refunds and payouts by staff, for up to 366 days. Tickets for a showtime that is called off are \
        never unusual.",
    params(("from" = String, Query, format = Date, description = "First day", example = "2026-12-01"),
        ("until" = String, Query, format = Date, description = "Last day", example = "2026-12-31"),
        ("time_zone" = Option<String>, Query, description = "IANA name; by default the house's")),
    responses((status = 200, description = "The refunds", body = ListJson)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (organization, query) = (request.caller.authorized()?.organization, request.query::<UnusualQuery>()?);
    let zone = zone_or_own(&app.cluster.state(), organization, query.time_zone.as_deref());
    let time_ms = Period::parse(Some(&query.from), Some(&query.until), &zone)?.time_ms;
    // A day has 25 hours when the clocks change.
    if (time_ms.end - time_ms.start) / limits::DAY_MS > DAYS_MAX {
        return Err(Kind::RuleViolated.detail(format!("the period must have 1 to {DAYS_MAX} days")));
    }
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let copy = app.cluster.detach();
    let index = copy.index();
    let find = move || {
        let found = copy.state().unusual_refunds(organization, time_ms);
        let count = found.len();
        ListJson {
            count,
            items: found.into_iter().take(ITEMS_MAX).map(|one| ItemJson::new(copy.state(), one)).collect(),
        }
    };
    Ok(ApiResponse::ok(&app.finance.report_pool.run(find).await?)?.at_index(index).with_body_etag())
}
