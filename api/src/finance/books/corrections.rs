//! Routes that list the payments, payouts and cash movements that staff recorded by hand, and correct them.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{ChangeMethod, ReversePosting};
use booking::finance::books::corrections::ManualPosting;
use booking::finance::books::ledger::{PostingId, PostingKind};
use booking::finance::money::Currency;
use booking::ids::{GiftId, OrderId, OrganizationId, RefundId, TillId};
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::authorize_read;
use super::tenders::{TenderBody, TenderJson, check_role, tendering};
use crate::app::App;
use crate::http::outcome::Written;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::identity::audit::actor_name;
use crate::json::time::Time;
use crate::selling::orders::view::OrderViewer;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReversalBody {
    #[schema(max_length = 200)]
    reason: String,
    /// For a payment of an invoice: the payment that was really made. It is recorded in the same step. For a float: one
    /// `cash` tender with the whole float that the till really began with.
    tenders: Option<Vec<TenderBody>>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct MethodChangeBody {
    #[schema(max_length = 200)]
    reason: String,
    /// They add up to the posting's `changeable_amount`.
    tenders: Vec<TenderBody>,
}

#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ManualPostingKind)]
enum KindJson {
    Sale,
    InvoicePayment,
    Payout,
    GiftVoucherSale,
    CashMovement,
    /// The cash that came from the safe when a till was opened.
    Float,
    Exchange,
}

impl From<PostingKind> for KindJson {
    fn from(kind: PostingKind) -> Self {
        if matches!(kind, PostingKind::Sale(_)) {
            Self::Sale
        } else if matches!(kind, PostingKind::InvoicePaid(_)) {
            Self::InvoicePayment
        } else if matches!(kind, PostingKind::Payout(..)) {
            Self::Payout
        } else if matches!(kind, PostingKind::GiftSold(_)) {
            Self::GiftVoucherSale
        } else if matches!(kind, PostingKind::Exchange(..)) {
            Self::Exchange
        } else if kind == PostingKind::Float {
            Self::Float
        } else {
            Self::CashMovement
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PostingCorrection)]
struct CorrectionJson {
    /// The ID of the posting that made the correction.
    id: String,
    /// `reversed` or `method_changed`.
    kind: &'static str,
    at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    by_name: Option<String>,
    reason: String,
}

/// A payment, payout or cash movement that staff recorded by hand.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ManualPosting)]
pub(crate) struct ManualPostingJson {
    id: String,
    kind: KindJson,
    at: Time,
    #[serde(skip_serializing_if = "Option::is_none")]
    by_name: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    refund: Option<RefundId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    till: Option<TillId>,
    /// Whether it has a till that is still open. Corrections then count in that till, and otherwise in none.
    till_open: bool,
    /// The cash rounding step of its till.
    #[serde(skip_serializing_if = "Option::is_none")]
    cash_step: Option<i64>,
    #[schema(value_type = String)]
    currency: Currency,
    /// In minor units, before cash rounding. Negative if money went out.
    amount: i64,
    /// How it was paid, after all changes of method.
    tenders: Vec<TenderJson>,
    reversed: bool,
    /// Whether it can be reversed now.
    reversible: bool,
    /// The amount whose payment method can be changed now, if any. A gift voucher's share never changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    changeable_amount: Option<i64>,
    /// Oldest first.
    corrections: Vec<CorrectionJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ManualPostings)]
pub(crate) struct ManualPostingsJson {
    /// Oldest first.
    items: Vec<ManualPostingJson>,
}

fn correction_json(state: &State, id: PostingId) -> Option<CorrectionJson> {
    let posting = state.posting(id)?;
    Some(CorrectionJson {
        id: id.to_string(),
        kind: if matches!(posting.kind, PostingKind::MethodChanged(_)) { "method_changed" } else { "reversed" },
        at: Time(id.at_ms),
        by_name: actor_name(state, posting.by).map(Into::into),
        reason: posting.correction.as_ref()?.reason.to_string(),
    })
}

fn posting_json(state: &State, manual: &ManualPosting) -> ManualPostingJson {
    let original = &manual.original;
    ManualPostingJson {
        id: manual.id.to_string(),
        kind: original.kind.into(),
        at: Time(manual.id.at_ms),
        by_name: actor_name(state, original.by).map(Into::into),
        order: original.kind.order(),
        refund: if let PostingKind::Payout(_, refund) = original.kind { Some(refund) } else { None },
        till: original.till,
        till_open: manual.open_till(state).is_some(),
        cash_step: original.till.and_then(|id| state.till(id)).map(|till| till.cash_step),
        currency: original.currency,
        amount: manual.payment.amount(),
        tenders: manual.payment.tenders.iter().map(|tender| TenderJson::new(tender, OrderViewer::Staff)).collect(),
        reversed: manual.is_reversed,
        reversible: manual.check_reversible(state).is_ok(),
        changeable_amount: manual.check_method_changeable(state).ok().map(|()| manual.changeable_amount()),
        corrections: manual.corrections.iter().filter_map(|id| correction_json(state, *id)).collect(),
    }
}

/// Responds with the postings that `find` returns, or with 404 if it returns `None`.
async fn list(
    app: &App,
    request: &ReadRequest,
    find: impl Fn(&State, OrganizationId) -> Option<Vec<ManualPosting>>,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_read(app, request).await?;
    let state = app.cluster.state();
    let postings = find(&state, organization).ok_or_else(|| Kind::NotFound.problem())?;
    let items = postings.iter().map(|manual| posting_json(&state, manual)).collect();
    Ok(ApiResponse::ok(&ManualPostingsJson { items })?.at_index(state.index()))
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/payments", tag = "Desk and books",
    summary = "List the payments and payouts that staff recorded for an order",
    description = "Payments that a provider or a bank statement confirmed are not listed, and cannot be corrected here.",
    responses((status = 200, description = "The postings", body = ManualPostingsJson)))]
pub(crate) async fn of_order(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    list(&app, &request, |state, organization| {
        state.order(id).filter(|order| order.organization == organization)?;
        Some(state.manual_postings_of(id).collect())
    })
    .await
}

#[utoipa::path(get, path = "/api/v1/tills/{till}/movements", tag = "Desk and books",
    summary = "List a till's cash movements",
    responses((status = 200, description = "The postings", body = ManualPostingsJson)))]
pub(crate) async fn of_till(
    AxumState(app): AxumState<App>,
    Id(id): Id<TillId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    super::tills::must_be_own(&app, &request.caller, id).await?;
    list(&app, &request, |state, organization| {
        Some(state.manual_movements(state.till(id).filter(|till| till.organization == organization)?))
    })
    .await
}

#[utoipa::path(get, path = "/api/v1/gift-vouchers/{gift}/payments", tag = "Desk and books",
    summary = "Get the payment for a gift voucher that was sold at the desk",
    responses((status = 200, description = "The posting, if there is one", body = ManualPostingsJson)))]
pub(crate) async fn of_gift(
    AxumState(app): AxumState<App>,
    Id(id): Id<GiftId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    list(&app, &request, |state, organization| {
        state.gift(id).filter(|gift| gift.organization == organization)?;
        let sale = state.postings_in_memory_of_gift(id).find(|(_, posting)| posting.kind == PostingKind::GiftSold(id));
        Some(sale.and_then(|(sale, _)| state.manual_posting(sale)).into_iter().collect())
    })
    .await
}

/// The id and currency of one of the caller's postings.
async fn find_posting(app: &App, request: &WriteRequest, text: &str) -> Result<(PostingId, Currency), Problem> {
    let organization = request.caller.authorized()?.organization;
    let id = PostingId::parse(organization, text).ok_or_else(|| Kind::NotFound.problem())?;
    let (currency, till) = app.must_find(|state| state.posting(id).map(|found| (found.currency, found.till))).await?;
    if let Some(till) = till {
        super::tills::must_be_own(app, &request.caller, till).await?;
    }
    Ok((id, currency))
}

fn respond(app: &App, id: PostingId, written: &Written<()>) -> Result<ApiResponse, Problem> {
    let json = app.find_written(|state| Some(posting_json(state, &state.manual_posting(id)?)))?;
    written.created(&json)
}

#[utoipa::path(post, path = "/api/v1/postings/{posting}/reversal", tag = "Desk and books",
    summary = "Reverse a payment, payout or cash movement",
    description = "Adds a reversing entry. An invoice is unpaid again, and a refund is due again. If the posting's \
        till is closed, its closing report stays as it is.",
    request_body = ReversalBody, responses((status = 201, description = "The posting", body = ManualPostingJson)))]
pub(crate) async fn reverse(
    AxumState(app): AxumState<App>,
    Id(id): Id<String>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (posting, currency) = find_posting(&app, &request, &id).await?;
    let ReversalBody { reason, tenders } = request.json()?;
    let replacement = tenders.map(|tenders| tendering(tenders, Some(currency)));
    let recorded = app.cluster.state().manual_posting(posting).map_or_default(|manual| manual.payment.tenders);
    let replacing = replacement.iter().flat_map(|payment| &payment.tenders).map(|tender| tender.method);
    check_role(&request.caller, recorded.iter().map(|tender| tender.method).chain(replacing))?;
    let command = ReversePosting { posting, reason: tidy(&reason).into(), replacement };
    let written = app.write(&request, posting.organization, command).await?;
    respond(&app, posting, &written)
}

#[utoipa::path(post, path = "/api/v1/postings/{posting}/method-changes", tag = "Desk and books",
    summary = "Change the payment method of a sale, payment or payout",
    description = "Possible until the posting's till is closed. Tickets stay valid.",
    request_body = MethodChangeBody, responses((status = 201, description = "The posting", body = ManualPostingJson)))]
pub(crate) async fn change_method(
    AxumState(app): AxumState<App>,
    Id(id): Id<String>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (posting, currency) = find_posting(&app, &request, &id).await?;
    let MethodChangeBody { reason, tenders } = request.json()?;
    let command = ChangeMethod { posting, reason: tidy(&reason).into(), payment: tendering(tenders, Some(currency)) };
    let written = app.write(&request, posting.organization, command).await?;
    respond(&app, posting, &written)
}
