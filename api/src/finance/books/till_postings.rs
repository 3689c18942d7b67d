//! `/api/v1/tills/{till}/postings`: everything that counted in a till, one by one.

use axum::extract::State as AxumState;
use booking::State;
use booking::finance::books::items::Item;
use booking::finance::books::ledger::{Posting, PostingId, PostingKind};
use booking::finance::books::tenders::Method;
use booking::ids::{GiftId, OrderId, TillId};
use documents::labels;
use documents::spreadsheet::Locale;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::authorize_list;
use super::receipts::SignedTenderJson;
use crate::app::App;
use crate::finance::spreadsheet::locale_in_query;
use crate::http::pagination::{Page, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;

/// Amounts are in minor units of the till's currency.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TillPosting)]
pub(crate) struct TillPostingJson<'a> {
    id: String,
    at: Time,
    /// The kind of entry, for people to read.
    label: &'static str,
    /// Whether it takes back an earlier posting of the same kind.
    reversal: bool,
    /// Whether a later posting takes it back.
    reversed: bool,
    /// Whether it is the till's float, and reversing it can correct that.
    correctable_float: bool,
    /// The reason for a correction.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// The name of that order's buyer.
    #[serde(skip_serializing_if = "Option::is_none")]
    buyer: Option<&'a str>,
    /// The gift voucher of a posting that has no order.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    gift: Option<GiftId>,
    /// The number of tickets sold.
    tickets: i64,
    tenders: Vec<SignedTenderJson>,
    /// The part of the cash that is due to rounding.
    rounding: i64,
}

fn label(state: &State, posting: &Posting, locale: Locale) -> &'static str {
    if posting.kind != PostingKind::Float {
        labels::posting_label(state, posting.kind, locale)
    } else if (posting.by_method(Method::Cash) > 0) == posting.correction.is_none() {
        locale.labels().float_from_safe
    } else {
        locale.labels().taken_to_safe
    }
}

fn posting_json<'a>(state: &'a State, id: PostingId, posting: &'a Posting, locale: Locale) -> TillPostingJson<'a> {
    let order = posting.kind.order();
    let buyer = order.and_then(|id| state.order(id)).map(|order| &*order.buyer.name);
    let manual = state.manual_posting(id);
    TillPostingJson {
        id: id.to_string(),
        at: Time(id.at_ms),
        label: label(state, posting, locale),
        reversal: posting.is_reversal(),
        reversed: manual.as_ref().is_some_and(|manual| manual.is_reversed),
        correctable_float: posting.kind == PostingKind::Float && manual.is_some_and(|manual| !manual.is_reversed),
        reason: posting.correction.as_ref().map(|correction| &*correction.reason),
        order,
        buyer: buyer.filter(|name| !name.is_empty()),
        gift: posting.tenders.iter().find_map(|tender| tender.gift).filter(|_| order.is_none()),
        tickets: state.posting_items(posting.kind).iter().map(Item::tickets).sum(),
        tenders: posting.tenders.iter().map(Into::into).collect(),
        rounding: posting.rounding,
    }
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    language: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/tills/{till}/postings", tag = "Desk and books",
    summary = "List a till's sales and other postings, newest first",
    params(("language" = Option<String>, Query, description = "The language of the labels")),
    responses((status = 200, description = "A page of postings", body = Page<TillPostingJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(till): Id<TillId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, query, ListFilter { language }) = authorize_list(&app, &request).await?;
    super::tills::must_be_own(&app, &request.caller, till).await?;
    let not_a_cursor = || Problem::malformed("query", "cursor", "this is not a cursor of this list");
    let end = query.after::<String>()?.map(|text| PostingId::parse(organization, &text).ok_or_else(not_a_cursor));
    let (end, limit, locale) = (end.transpose()?, query.limit()?, locale_in_query(language.as_deref())?);
    let state = app.cluster.state();
    state.till(till).filter(|till| till.organization == organization).ok_or_else(|| Kind::NotFound.problem())?;
    let postings = state.postings_of_till(till, end);
    let page = page(postings, limit, |(id, _)| *id, |(id, posting)| posting_json(&state, id, posting, locale));
    Ok(ApiResponse::ok(&page)?.at_index(state.index()))
}
