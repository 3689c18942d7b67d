//! `/api/v1/gift-vouchers`: selling gift vouchers and looking them up. They are spent as tenders.

use axum::extract::State as Shared;
use booking::State;
use booking::books::gifts::Gift;
use booking::command::{NewGift, SellGift};
use booking::ids::{GiftId, OrderId};
use booking::money::{Currency, Money};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::tenders::{TenderBody, tendering};
use super::{fresh_reader, lister};
use crate::action::Action;
use crate::app::App;
use crate::lists::{Page, page};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Id, Reading};
use crate::reply::Reply;
use crate::time::Time;
use crate::{names, vouchers};

/// Uses of one voucher that are shown: the newest.
const USES_MAX: usize = 200;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GiftVoucherBody {
    amount: i64,
    #[schema(value_type = String, pattern = "^[A-Z]{3}$")]
    currency: Currency,
    /// Cash, card or transfer.
    tenders: Vec<TenderBody>,
    /// For a printed card; random by default.
    code: Option<String>,
    #[serde(default)]
    note: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftVoucher)]
pub(crate) struct GiftJson<'a> {
    #[schema(value_type = String)]
    id: GiftId,
    code: &'a str,
    #[schema(value_type = String)]
    currency: Currency,
    /// As issued.
    amount: i64,
    balance: i64,
    /// The part of the balance that unpaid orders are waiting to use.
    reserved: i64,
    note: &'a str,
    issued_at: Time,
    /// The last 200; not in lists.
    #[serde(skip_serializing_if = "Option::is_none")]
    uses: Option<Vec<UseJson>>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftVoucherUse)]
struct UseJson {
    at: Time,
    /// Negative if spent.
    amount: i64,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
}

fn view(gift: &Gift, reserved: i64) -> GiftJson<'_> {
    let Gift { id, code, currency, amount, balance, note, issued_at_ms, organization: _ } = gift;
    let (id, currency, amount, balance) = (*id, *currency, *amount, *balance);
    GiftJson { id, code, currency, amount, balance, reserved, note, issued_at: Time(*issued_at_ms), uses: None }
}

fn uses(state: &State, gift: GiftId) -> Vec<UseJson> {
    let newest = state.postings_of_gift(gift).rev().take(USES_MAX).map(|(id, posting)| {
        let spent = posting.tenders.iter().filter(|tender| tender.gift == Some(gift)).map(|tender| tender.amount);
        UseJson { at: Time(id.at_ms), amount: -spent.sum::<i64>(), order: posting.matter.order() }
    });
    let mut uses: Vec<UseJson> = newest.collect();
    uses.reverse();
    uses
}

/// An id and a code for a new voucher: the code that was typed, or one that nobody can guess.
pub(crate) fn new(app: &App, typed: Option<&str>) -> NewGift {
    NewGift { id: app.mint(GiftId::mint), code: typed.map_or_else(|| vouchers::drawn(""), names::code) }
}

#[utoipa::path(post, path = "/api/v1/gift-vouchers", tag = "Desk and books", summary = "Sell a gift voucher",
    request_body = GiftVoucherBody, responses((status = 201, description = "The voucher", body = GiftJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let GiftVoucherBody { amount, currency, tenders, code, note } = action.json()?;
    let (gift, tendering) = (new(&app, code.as_deref()), tendering(tenders, Some(currency)));
    let sell = SellGift { organization, gift, value: Money { amount, currency }, note: note.into(), tendering };
    let answer = app.propose(&action, organization, sell).await?;
    Ok(Reply::created(&view(answer.reply()?, 0))?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/gift-vouchers", tag = "Desk and books", summary = "List gift vouchers, newest first",
    params(("code" = Option<String>, Query, description = "Only the one with this code")),
    responses((status = 200, description = "A page of vouchers", body = Page<GiftJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let (organization, query) = lister(&app, &reading, &["code"]).await?;
    let (limit, end) = (query.limit()?, query.after()?.unwrap_or(GiftId(u128::MAX)));
    let state = app.cluster.state();
    let found: Vec<_> = match &query.code {
        Some(code) => state.gift_by_code(organization, &names::code(code)).into_iter().collect(),
        None => state.gifts_before(organization, end).take(limit + 1).collect(),
    };
    Ok(Reply::ok(&page(found.into_iter(), limit, |gift| gift.id, |gift| view(gift, state.reserved(gift.id))))?
        .at(state.index()))
}

#[utoipa::path(get, path = "/api/v1/gift-vouchers/{gift}", tag = "Desk and books", summary = "Get a gift voucher",
    responses((status = 200, description = "The voucher", body = GiftJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<GiftId>, reading: Reading) -> Result<Reply, Problem> {
    let organization = fresh_reader(&app, &reading).await?;
    let state = app.cluster.state();
    let gift =
        state.gift(id).filter(|gift| gift.organization == organization).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&GiftJson { uses: Some(uses(&state, id)), ..view(gift, state.reserved(id)) })?.at(state.index()))
}
