//! The online gift voucher shop: an organization's settings, ordering a voucher, and checking its balance.

use axum::extract::State as AxumState;
use booking::command::{OrderGift, PayRest, SetGiftShop};
use booking::finance::gift_vouchers::shop::GiftShop;
use booking::finance::money::{Currency, Money};
use booking::finance::payments::remote::GiftPurchase;
use booking::ids::{HoldId, OrderId, OrganizationId};
use booking::{Rejection, Resource, State};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::gift_changes::StateJson;
use crate::app::App;
use crate::catalogue::price_defaults::house_currency;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::names;
use crate::json::people::{self, BuyerJson};
use crate::selling::orders::paying::{self, OfferedTransfer, PaymentBody};
use crate::selling::orders::view::{OrderJson, OrderViewer, view};
use crate::selling::orders::{costs, wait_until_payable};

/// The settings for selling gift vouchers online. Amounts are in minor units.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GiftShop)]
pub(crate) struct ShopJson {
    /// Whether gift vouchers are sold online.
    offered: bool,
    #[schema(value_type = String, pattern = "^[A-Z]{3}$")]
    currency: Currency,
    /// Up to six suggested amounts.
    amounts: Vec<i64>,
    min: i64,
    max: i64,
}

impl ShopJson {
    pub(crate) fn new(state: &State, organization: OrganizationId) -> Self {
        match state.gift_shop(organization).map(|shop| GiftShop::clone(shop)) {
            Some(GiftShop { is_offered, currency, amounts, min, max }) => {
                Self { offered: is_offered, currency, amounts, min, max }
            }
            None => Self {
                offered: false,
                currency: house_currency(state, organization).unwrap_or(Currency::EUR),
                amounts: vec![2_500, 5_000, 10_000],
                min: 1_000,
                max: 50_000,
            },
        }
    }
}

#[utoipa::path(get, path = "/api/v1/gift-shop", tag = "Desk and books", summary = "Get the settings of the gift shop",
    responses((status = 200, description = "The settings", body = ShopJson)))]
pub(crate) async fn settings(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.ok(&ShopJson::new(&state, organization))
}

#[utoipa::path(put, path = "/api/v1/gift-shop", tag = "Desk and books", summary = "Change the settings of the gift shop",
    request_body = ShopJson, responses((status = 200, description = "The settings", body = ShopJson)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let json: ShopJson = request.json()?;
    let ShopJson { offered, currency, min, max, .. } = json;
    let shop = GiftShop { is_offered: offered, currency, amounts: json.amounts.clone(), min, max };
    app.commit(&request, organization, SetGiftShop { organization, shop }).await?.ok(&json)
}

/// The gift vouchers that an organization sells online. Amounts are in minor units.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftShopOffer)]
pub(crate) struct OfferJson<'a> {
    /// The organization's name.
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
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    let now_ms = app.now_ms();
    let state = app.cluster.state();
    let found = state.organization(id).zip(state.gift_shop(id).filter(|shop| shop.is_offered));
    let (organization, shop) = found.ok_or_else(|| Kind::NotFound.detail("no gift vouchers are sold here"))?;
    let transfer = state.transfer_deadlines(id, shop.currency, &[], now_ms).map(OfferedTransfer::from);
    let GiftShop { currency, min, max, .. } = **shop;
    let offer = OfferJson { name: &organization.name, currency, amounts: &shop.amounts, min, max, transfer };
    Ok(ApiResponse::ok(&offer)?.at_index(state.index()))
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
    /// Gives access to the order, like the token of a hold.
    token: String,
}

#[utoipa::path(post, path = "/api/v1/gift-orders", tag = "Holds and orders", summary = "Order a gift voucher",
    description = "Paid through the provider or by transfer, like tickets. The order then has the code in `gift`.",
    request_body = GiftOrderBody, responses((status = 201, description = "The order and its token", body = GiftOrderJson)))]
pub(crate) async fn order(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let GiftOrderBody { organization, amount, message, buyer, payment } = request.json()?;
    let id = app.mint(OrderId::mint);
    let (codes, pay) = paying::parse_remote_payment(&app, payment, Some(organization), id)?;
    if !codes.is_empty() || pay == PayRest::Nothing {
        let detail = "a gift voucher is paid through the payment provider or by transfer";
        return Err(Kind::RuleViolated.detail(detail).with("pointer", "/payment"));
    }
    let currency = app.must_find(|state| Some(state.gift_shop(organization)?.currency)).await?;
    // A gift order needs no hold, so this is the only rate limit on the caller.
    request.limit_message_rate(&app)?;
    if pay != PayRest::Transfer && amount > 0 {
        costs::check_minimum(&app, organization, Money { amount, currency })?;
    }
    let ordered = GiftPurchase { gift: super::new_gift(&app, None), message: message.trim().into() };
    let order = OrderGift { id, organization, amount, ordered, buyer: people::parse_buyer(&buyer)?, pay };
    let written = app.commit(&request, organization, order).await?;
    let (order, _) = wait_until_payable(&app, written.index, written.reply.clone()).await?;
    let hold = order.access_holds().next().unwrap_or_default();
    let json = GiftOrderJson { order: view(&app, &order, &[], OrderViewer::Buyer), hold, token: app.tokens.hold(hold) };
    written.created(&json)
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
    /// The amount that can be spent now, which excludes any part reserved for unpaid orders.
    balance: MoneyJson,
    /// Credit that cannot be spent while the payment that it came from is disputed.
    #[serde(skip_serializing_if = "Option::is_none")]
    withheld: Option<MoneyJson>,
    state: StateJson,
}

#[utoipa::path(post, path = "/api/v1/gift-balance", tag = "Holds and orders", summary = "Get the balance of a gift voucher",
    description = "Changes nothing. After ten wrong codes, one can be tried every 30 seconds.",
    request_body = GiftBalanceBody, responses((status = 200, description = "The balance", body = BalanceJson)))]
pub(crate) async fn balance(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let GiftBalanceBody { organization, code } = request.json()?;
    let code = names::normalize_code(&code);
    limit_code_attempts(&app, &request, organization, std::slice::from_ref(&code)).await?;
    let state = app.cluster.state();
    let unknown = || Problem::rejected(&Rejection::NotFound(Resource::Gift), None);
    let gift = state.gift_by_code(organization, &code).ok_or_else(unknown)?;
    let balance = MoneyJson::new(state.available_gift_balance(gift.id), gift.currency);
    let withheld = Some(MoneyJson::new(state.withheld_credit(gift.id), gift.currency)).filter(|sum| sum.amount > 0);
    Ok(ApiResponse::ok(&BalanceJson { balance, withheld, state: gift.state().into() })?.at_index(state.index()))
}

/// Throttles guessing of gift voucher codes, which are as good as money. Valid codes do not count. Also waits until
/// this node has the current balances.
pub(crate) async fn limit_code_attempts(
    app: &App,
    request: &WriteRequest,
    organization: OrganizationId,
    codes: &[Box<str>],
) -> Result<(), Problem> {
    if codes.is_empty() {
        return Ok(());
    }
    app.cluster.linearizable().await?;
    let limiter_key = organization.to_string();
    for code in codes.iter().take(booking::limits::GIFTS_PER_ORDER_MAX) {
        app.finance.gift_attempts.admit(&limiter_key, request.client_ip())?;
        if app.cluster.state().gift_by_code(organization, code).is_some() {
            app.finance.gift_attempts.record_success(&limiter_key, request.client_ip());
        }
    }
    Ok(())
}
