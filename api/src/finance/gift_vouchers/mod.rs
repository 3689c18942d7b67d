//! `/api/v1/gift-vouchers`: looking gift vouchers up. One is sold as a line of an order, and spent as a tender.
//!
//! - `shop`, `withdrawal`: buying one online, and withdrawing from that purchase
//! - `gift_changes`: blocking, replacing and voiding them
//! - `imports`: bringing them from another system

pub(crate) mod gift_changes;
pub(crate) mod imports;
pub(crate) mod shop;
pub(crate) mod withdrawal;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::NewGift;
use booking::finance::books::ledger::{Posting, PostingKind};
use booking::finance::gift_vouchers::Gift;
use booking::finance::money::Currency;
use booking::ids::{CustomerId, GiftId, OrderId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::books::authorize_list;
use super::gift_vouchers::gift_changes::{StateJson, StepJson, VoidingJson};
use crate::app::App;
use crate::http::pagination::{Page, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::names;
use crate::json::time::Time;
use crate::selling::promo_codes;

/// The maximum number of uses shown for a voucher; the newest are kept.
pub(crate) const USES_MAX: usize = 200;
/// The kind of use by which a replacement takes the balance over.
pub(crate) const MOVED: &str = "moved";

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftVoucher)]
pub(crate) struct GiftJson<'a> {
    #[schema(value_type = String)]
    id: GiftId,
    code: &'a str,
    #[schema(value_type = String)]
    currency: Currency,
    /// The voucher's value when it was issued, in minor units.
    amount: i64,
    balance: i64,
    /// The part of the balance that is reserved for unpaid orders.
    reserved: i64,
    /// The part of the balance that cannot be spent while a payment is disputed; omitted in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    withheld: Option<i64>,
    /// The customer whose credit it is; omitted in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    note: &'a str,
    issued_at: Time,
    /// The last 200 uses; omitted in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    uses: Option<Vec<UseJson>>,
    state: StateJson,
    /// When it was blocked, replaced or voided, oldest first; omitted in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    history: Option<Vec<StepJson>>,
    /// Up to 200 of the unpaid orders that have reserved part of it; omitted in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Vec<String>>)]
    reserved_by: Option<Vec<OrderId>>,
    /// Omitted in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    voiding: Option<VoidingJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftVoucherUse)]
struct UseJson {
    at: Time,
    /// `issued`, `spent`, `refund` (credited to it), `voided`, `moved` (in a replacement), `reversed`, `charged_back`
    /// (for a lost dispute) or `restored` (after a merge of customers was undone).
    kind: &'static str,
    /// The change in the voucher's balance, in minor units; negative if money was spent.
    amount: i64,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
}

pub(super) fn gift_json(gift: &Gift, reserved: i64) -> GiftJson<'_> {
    let Gift { id, code, currency, amount, balance, note, issued_at_ms, .. } = gift;
    let (id, currency, amount, balance) = (*id, *currency, *amount, *balance);
    let (issued_at, state) = (Time(*issued_at_ms), gift.state().into());
    let (uses, history, reserved_by, voiding) = (None, None, None, None);
    GiftJson {
        id,
        code,
        currency,
        amount,
        balance,
        reserved,
        withheld: None,
        customer: None,
        note,
        issued_at,
        uses,
        state,
        history,
        reserved_by,
        voiding,
    }
}

/// What a posting did to a voucher, and by how much it changed the balance.
pub(crate) fn use_of(posting: &Posting, gift: GiftId) -> (&'static str, i64) {
    let amount: i64 = posting.tenders.iter().filter(|tender| tender.gift == Some(gift)).map(|one| -one.amount).sum();
    let is_sale =
        matches!(posting.kind, PostingKind::GiftSold(_) | PostingKind::GiftImported(_) | PostingKind::GiftOrdered(_))
            || (matches!(posting.kind, PostingKind::Sale(_)) && amount > 0);
    let kind = if matches!(posting.kind, PostingKind::GiftReplaced(_)) {
        MOVED
    } else if matches!(posting.kind, PostingKind::CreditRestored(_)) {
        "restored"
    } else if matches!(posting.kind, PostingKind::Credited(..)) && amount < 0 {
        "charged_back"
    } else if is_sale && amount > 0 {
        "issued"
    } else if is_sale || matches!(posting.kind, PostingKind::GiftVoided(_) | PostingKind::Refund(..)) {
        "voided"
    } else if posting.correction.is_some() {
        "reversed"
    } else if amount < 0 {
        "spent"
    } else {
        "refund"
    };
    (kind, amount)
}

fn recent_uses(state: &State, gift: GiftId) -> Vec<UseJson> {
    let newest = state.postings_of_gift(gift).rev().take(USES_MAX).map(|(id, posting)| {
        let (kind, amount) = use_of(posting, gift);
        UseJson { at: Time(id.at_ms), kind, amount, order: posting.kind.order() }
    });
    let mut uses: Vec<UseJson> = newest.collect();
    uses.reverse();
    uses
}

/// Generates the id and code of a new gift voucher. The code is random unless staff typed one.
pub(crate) fn new_gift(app: &App, typed: Option<&str>) -> NewGift {
    // A code cannot contain spaces, but the groups on a printed card are often separated by them.
    let typed = typed.map(|typed| names::normalize_code(typed).replace(' ', "-").into());
    NewGift { id: app.mint(GiftId::mint), code: typed.unwrap_or_else(|| promo_codes::random_code("")) }
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    code: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/gift-vouchers", tag = "Desk and books", summary = "List gift vouchers, newest first",
    params(("code" = Option<String>, Query, description = "Only the one with this code, with or without its hyphens")),
    responses((status = 200, description = "A page of vouchers", body = Page<GiftJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (organization, query, ListFilter { code }) = authorize_list(&app, &request).await?;
    let (limit, end) = (query.limit()?, query.after()?.unwrap_or(GiftId(u128::MAX)));
    let state = app.cluster.state();
    let gifts: Vec<_> = match &code {
        Some(code) => state.gift_by_code(organization, &names::normalize_code(code)).into_iter().collect(),
        None => state.gifts_before(organization, end).take(limit + 1).collect(),
    };
    Ok(ApiResponse::ok(&page(
        gifts.into_iter(),
        limit,
        |gift| gift.id,
        |gift| gift_json(gift, state.reserved_gift_amount(gift.id)),
    ))?
    .at_index(state.index()))
}

#[utoipa::path(get, path = "/api/v1/gift-vouchers/{gift}", tag = "Desk and books", summary = "Get a gift voucher",
    responses((status = 200, description = "The voucher", body = GiftJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<GiftId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let gift =
        state.gift(id).filter(|gift| gift.organization == organization).ok_or_else(|| Kind::NotFound.problem())?;
    state.ok(&GiftJson {
        voiding: Some(VoidingJson::new(&state, gift, request.caller.actor())),
        ..detailed_json(&state, gift)
    })
}

pub(crate) fn detailed_json<'a>(state: &State, gift: &'a Gift) -> GiftJson<'a> {
    GiftJson {
        withheld: Some(state.withheld_credit(gift.id)),
        customer: gift.customer.and_then(|record| Some(state.customer(record)?.id)),
        uses: Some(recent_uses(state, gift.id)),
        history: Some(gift.steps().iter().map(|step| StepJson::new(state, step)).collect()),
        reserved_by: Some(state.orders_reserving_gift(gift.id).take(USES_MAX).collect()),
        ..gift_json(gift, state.reserved_gift_amount(gift.id))
    }
}
