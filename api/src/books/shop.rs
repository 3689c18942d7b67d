//! Gift vouchers online: which ones an organization sells, ordering one, and asking what is left on one.

use axum::extract::State as Shared;
use booking::books::shop::GiftShop;
use booking::command::{OrderGift, PayRest, SetGiftShop};
use booking::ids::{HoldId, OrderId, OrganizationId};
use booking::money::{Currency, Money};
use booking::payments::remote::Ordered;
use booking::{Rejection, Thing};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{fresh_reader, gifts};
use crate::action::Action;
use crate::app::App;
use crate::money::MoneyJson;
use crate::orders::paying::{self, OfferedTransfer, PaymentBody};
use crate::orders::view::{BuyerJson, For, OrderJson, view};
use crate::orders::{costs, once_payable};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::{names, people};

/// Amounts are in minor units.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GiftShop)]
pub(crate) struct ShopJson {
    /// Whether gift vouchers are sold online.
    offered: bool,
    #[schema(value_type = String, pattern = "^[A-Z]{3}$")]
    currency: Currency,
    /// Up to six suggestions.
    amounts: Vec<i64>,
    min: i64,
    max: i64,
}

impl ShopJson {
    fn of(shop: Option<&GiftShop>) -> Self {
        match shop.cloned() {
            Some(GiftShop { is_offered, currency, amounts, min, max }) => {
                Self { offered: is_offered, currency, amounts, min, max }
            }
            None => Self {
                offered: false,
                currency: Currency::EUR,
                amounts: vec![2_500, 5_000, 10_000],
                min: 1_000,
                max: 50_000,
            },
        }
    }
}

#[utoipa::path(get, path = "/api/v1/gift-shop", tag = "Desk and books", summary = "Get the settings of the gift shop",
    responses((status = 200, description = "The settings", body = ShopJson)))]
pub(crate) async fn settings(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = fresh_reader(&app, &reading).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&ShopJson::of(state.gift_shop(organization).map(|of| &**of)))?.at(state.index()))
}

#[utoipa::path(put, path = "/api/v1/gift-shop", tag = "Desk and books", summary = "Change the settings of the gift shop",
    request_body = ShopJson, responses((status = 200, description = "The settings", body = ShopJson)))]
pub(crate) async fn set(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let ShopJson { offered, currency, amounts, min, max } = action.json()?;
    let shop = GiftShop { is_offered: offered, currency, amounts, min, max };
    let shown = ShopJson::of(Some(&shop));
    let command = SetGiftShop { organization, shop };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::ok(&shown)?.answered(&answer))
}

/// Amounts are in minor units.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftShopOffer)]
pub(crate) struct OfferJson<'a> {
    /// Of the organization.
    name: &'a str,
    #[schema(value_type = String)]
    currency: Currency,
    amounts: &'a [i64],
    min: i64,
    max: i64,
    #[serde(skip_serializing_if = "Option::is_none")]
    transfer: Option<OfferedTransfer>,
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/gift-shop", tag = "Holds and orders",
    summary = "Get the gift vouchers on sale", description = "404 if the organization sells none online.",
    responses((status = 200, description = "What can be bought", body = OfferJson)))]
pub(crate) async fn offer(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let now_ms = app.now_ms();
    let state = app.cluster.state();
    let found = state.organization(id).zip(state.gift_shop(id).filter(|shop| shop.is_offered));
    let (organization, shop) = found.ok_or_else(|| Kind::NotFound.detail("no gift vouchers are sold here"))?;
    let transfer = state.transfer_for(id, shop.currency, &[], now_ms).map(OfferedTransfer::from);
    let GiftShop { currency, min, max, .. } = **shop;
    let offer = OfferJson { name: &organization.name, currency, amounts: &shop.amounts, min, max, transfer };
    Ok(Reply::ok(&offer)?.at(state.index()))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GiftOrderBody {
    #[schema(value_type = String)]
    organization: OrganizationId,
    /// In minor units.
    amount: i64,
    /// Printed on the voucher.
    #[serde(default)]
    #[schema(max_length = 500)]
    message: String,
    buyer: BuyerJson,
    payment: PaymentBody,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftOrder)]
pub(crate) struct GiftOrderJson<'a> {
    order: OrderJson<'a>,
    #[schema(value_type = String)]
    hold: HoldId,
    /// Opens the order, like the token of a hold.
    token: String,
}

#[utoipa::path(post, path = "/api/v1/gift-orders", tag = "Holds and orders", summary = "Order a gift voucher",
    description = "Paid through the provider or by transfer, like tickets. The order then has the code in `gift`.",
    request_body = GiftOrderBody, responses((status = 201, description = "The order and its token", body = GiftOrderJson)))]
pub(crate) async fn order(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let GiftOrderBody { organization, amount, message, buyer, payment } = action.json()?;
    let (codes, pay) = paying::remote(&app, payment, Some(organization))?;
    if !codes.is_empty() || pay == PayRest::Nothing {
        let why = "a gift voucher is paid through the payment provider or by transfer";
        return Err(Kind::RuleViolated.detail(why).with("pointer", "/payment"));
    }
    let currency = app.must_find(|state| Some(state.gift_shop(organization)?.currency)).await?;
    // No hold stands before it, so this is what bounds a caller.
    action.sends_letter(&app)?;
    if pay != PayRest::Transfer && amount > 0 {
        costs::check_least(&app, organization, Money { amount, currency })?;
    }
    let ordered = Ordered { gift: gifts::new(&app, None), message: message.trim().into() };
    let order =
        OrderGift { id: app.mint(OrderId::mint), organization, amount, ordered, buyer: people::buyer(&buyer)?, pay };
    let answer = app.propose(&action, organization, order).await?;
    let (order, _) = once_payable(&app, answer.index, answer.reply()?.clone()).await?;
    let hold = order.keys().next().unwrap_or_default();
    let json = GiftOrderJson { order: view(&app, &order, &[], For::Buyer), hold, token: app.tokens.hold(hold) };
    Ok(Reply::created(&json)?.answered(&answer))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct GiftBalanceBody {
    #[schema(value_type = String)]
    organization: OrganizationId,
    code: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftBalance)]
pub(crate) struct BalanceJson {
    /// What can be spent now.
    balance: MoneyJson,
}

#[utoipa::path(post, path = "/api/v1/gift-balance", tag = "Holds and orders", summary = "Get the balance of a gift voucher",
    description = "Changes nothing. After ten wrong codes, one can be tried every 30 seconds.",
    request_body = GiftBalanceBody, responses((status = 200, description = "The balance", body = BalanceJson)))]
pub(crate) async fn balance(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let GiftBalanceBody { organization, code } = action.json()?;
    let code = names::code(&code);
    admit(&app, &action, organization, std::slice::from_ref(&code)).await?;
    let state = app.cluster.state();
    let unknown = || Problem::rejected(&Rejection::NotFound(Thing::Gift), None);
    let gift = state.gift_by_code(organization, &code).ok_or_else(unknown)?;
    Ok(Reply::ok(&BalanceJson { balance: MoneyJson::new(state.available(gift.id), gift.currency) })?.at(state.index()))
}

/// Slows down whoever guesses codes, which are as good as money. A right one does not count. Afterwards this node knows
/// the balances as they are.
pub(crate) async fn admit(
    app: &App,
    action: &Action,
    organization: OrganizationId,
    codes: &[Box<str>],
) -> Result<(), Problem> {
    if codes.is_empty() {
        return Ok(());
    }
    app.cluster.linearizable().await?;
    let whose = organization.to_string();
    for code in codes.iter().take(booking::limits::GIFTS_PER_ORDER_MAX) {
        app.gift_tries.admit(&whose, action.peer())?;
        if app.cluster.state().gift_by_code(organization, code).is_some() {
            app.gift_tries.forgive(&whose, action.peer());
        }
    }
    Ok(())
}
