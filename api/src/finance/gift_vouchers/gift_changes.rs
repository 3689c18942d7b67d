//! Routes that block, unblock, replace and void gift vouchers, and the JSON of what they did and can do.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{Actor, ChangeGift, GiftChange};
use booking::finance::gift_vouchers::Gift;
use booking::finance::gift_vouchers::gift_changes::{GiftAction, GiftOrigin, GiftState, GiftStep};
use booking::ids::{GiftId, OrderId};
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{GiftJson, gift_json, new_gift};
use crate::app::App;
use crate::finance::books::tenders::{TenderBody, TenderJson, tendering};
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;
use crate::selling::orders::view::OrderViewer;

/// Only an `active` voucher can be spent.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = GiftVoucherState)]
pub(crate) enum StateJson {
    Active,
    Blocked,
    Voided,
    Replaced,
}

impl From<GiftState> for StateJson {
    fn from(state: GiftState) -> Self {
        match state {
            GiftState::Active => Self::Active,
            GiftState::Blocked => Self::Blocked,
            GiftState::Voided => Self::Voided,
            GiftState::Replaced => Self::Replaced,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftVoucherStep)]
pub(super) struct StepJson {
    at: Time,
    /// `blocked`, `unblocked`, `voided`, `replaced`, `replaces`, or `reopened` by a refund after it was voided.
    action: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    by_name: Option<String>,
    reason: String,
    /// The other voucher of a replacement.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    other: Option<GiftId>,
}

impl StepJson {
    pub(super) fn new(state: &State, step: &GiftStep) -> Self {
        let (action, other) = match step.action {
            GiftAction::Blocked => ("blocked", None),
            GiftAction::Unblocked => ("unblocked", None),
            GiftAction::Voided => ("voided", None),
            GiftAction::ReplacedBy(id) => ("replaced", Some(id)),
            GiftAction::Replaces(id) => ("replaces", Some(id)),
            GiftAction::Reopened => ("reopened", None),
        };
        let by_name = state.actor_name(step.by).map(Into::into);
        Self { at: Time(step.at_ms), action, by_name, reason: step.reason.to_string(), other }
    }
}

/// The ways in which a voucher can be voided now. There are none once some of it is spent or reserved.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftVoucherVoiding)]
pub(super) struct VoidingJson {
    /// Whether its balance can be paid out with `tenders`.
    pay_out: bool,
    /// The payment that voiding it without `tenders` takes back.
    #[serde(skip_serializing_if = "Option::is_none")]
    sale: Option<Vec<TenderJson>>,
    /// The desk of the till in which that would count.
    #[serde(skip_serializing_if = "Option::is_none")]
    sale_desk: Option<String>,
    /// The order that bought it online. Refunding its line of that order voids it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
}

impl VoidingJson {
    pub(super) fn new(state: &State, gift: &Gift, clerk: Actor) -> Self {
        let voidable = state.check_gift_voidable(gift);
        let reversal = state.gift_sale_reversal(gift, clerk, "").ok();
        let is_online = voidable == Err(booking::command::rejection::Conflict::GiftBoughtOnline.into());
        let sale = reversal.as_ref().map(|reversal| {
            let paid = reversal.tenders.iter().filter(|tender| tender.method.is_money());
            paid.map(|tender| TenderJson::new(tender, OrderViewer::Staff)).collect()
        });
        let origin = state.gift_origin(gift.id).filter(|_| is_online);
        Self {
            pay_out: voidable.is_ok(),
            sale,
            sale_desk: reversal.and_then(|reversal| state.till(reversal.till?)).map(|till| till.desk.to_string()),
            order: if let Some(GiftOrigin::Online(order)) = origin { Some(order) } else { None },
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GiftBlockBody {
    /// Required for blocking.
    #[serde(default)]
    #[schema(max_length = 200)]
    reason: String,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GiftReplacementBody {
    #[schema(max_length = 200)]
    reason: String,
    /// The new code, if it is already printed on a card; random by default.
    code: Option<String>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GiftVoidBody {
    #[schema(max_length = 200)]
    reason: String,
    /// How the balance is paid back. Without them, the sale at the desk is reversed as it was paid.
    tenders: Option<Vec<TenderBody>>,
}

async fn apply(
    app: &App,
    request: &WriteRequest,
    gift: GiftId,
    change: GiftChange,
    reason: &str,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let command = ChangeGift { organization, gift, change, reason: tidy(reason).into() };
    let written = app.write(request, organization, command).await?;
    let changed = &written.reply;
    let reserved = app.cluster.state().reserved_gift_amount(changed.id);
    written.ok(&gift_json(changed, reserved))
}

#[utoipa::path(post, path = "/api/v1/gift-vouchers/{gift}/block", tag = "Desk and books", summary = "Block a gift voucher",
    description = "It keeps its balance, but cannot be spent. Unpaid orders keep the part that they have reserved.",
    request_body = GiftBlockBody, responses((status = 200, description = "The voucher", body = GiftJson)))]
pub(crate) async fn block(
    AxumState(app): AxumState<App>,
    Id(id): Id<GiftId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let GiftBlockBody { reason } = request.json()?;
    apply(&app, &request, id, GiftChange::Block, &reason).await
}

#[utoipa::path(post, path = "/api/v1/gift-vouchers/{gift}/unblock", tag = "Desk and books", summary = "Unblock a gift voucher",
    request_body = GiftBlockBody, responses((status = 200, description = "The voucher", body = GiftJson)))]
pub(crate) async fn unblock(
    AxumState(app): AxumState<App>,
    Id(id): Id<GiftId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let GiftBlockBody { reason } = request.json()?;
    apply(&app, &request, id, GiftChange::Unblock, &reason).await
}

#[utoipa::path(post, path = "/api/v1/gift-vouchers/{gift}/replace", tag = "Desk and books", summary = "Replace a gift voucher",
    description = "The balance and all later refunds go to a new voucher, and the old code stops working for good.",
    request_body = GiftReplacementBody, responses((status = 200, description = "The new voucher", body = GiftJson)))]
pub(crate) async fn replace(
    AxumState(app): AxumState<App>,
    Id(id): Id<GiftId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let GiftReplacementBody { reason, code } = request.json()?;
    apply(&app, &request, id, GiftChange::Replace(new_gift(&app, code.as_deref())), &reason).await
}

#[utoipa::path(post, path = "/api/v1/gift-vouchers/{gift}/void", tag = "Desk and books", summary = "Void an unspent gift voucher",
    description = "The voucher's `voiding` says what is possible. One that was bought online is voided by refunding its order.",
    request_body = GiftVoidBody, responses((status = 200, description = "The voucher", body = GiftJson)))]
pub(crate) async fn void(
    AxumState(app): AxumState<App>,
    Id(id): Id<GiftId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let GiftVoidBody { reason, tenders } = request.json()?;
    let currency = app.find(|state| Some(state.gift(id)?.currency)).await?;
    let change = tenders.map_or(GiftChange::VoidSale, |paid| GiftChange::VoidAndPayOut(tendering(paid, currency)));
    apply(&app, &request, id, change, &reason).await
}
