//! `POST /api/v1/payment-options`: how holds can be paid, and what is due after gift vouchers.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::rejection::Violation;
use booking::identity::api_keys::Scope;
use booking::ids::{HoldId, OrderId};
use booking::selling::orders::Quote;
use documents::receipt::Receipt;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::lines::LineJson;
use super::new_lines::{DonationBody, GiftBody, LinesBody, MembershipBody, WantedExtraBody};
use super::paying::OfferedTransfer;
use super::waiver::WaiverJson;
use crate::app::App;
use crate::customers::credit::CreditJson;
use crate::finance::gift_vouchers::shop;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::names;
use crate::json::places::ReceiptJson;
use crate::selling::holds::voucher_code;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PaymentOptionsBody {
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    holds: Vec<HoldId>,
    /// Beside those of the holds. They are sold with the places, or the order is refused.
    #[serde(default)]
    extras: Vec<WantedExtraBody>,
    #[serde(default)]
    donations: Vec<DonationBody>,
    #[serde(default)]
    memberships: Vec<MembershipBody>,
    /// A gift voucher to buy.
    gift: Option<GiftBody>,
    /// The paid order whose tickets the `extras` are for. It needs that order's token, and its buyer is used.
    #[schema(value_type = Option<String>)]
    adds_to: Option<OrderId>,
    /// A voucher's code, as when creating an order.
    #[schema(value_type = Option<String>, max_length = 32)]
    voucher: Option<Box<str>>,
    /// The codes of up to five gift vouchers.
    #[serde(default)]
    gift_vouchers: Vec<String>,
    /// Staff only. It replaces the waiver of any reservation among the holds.
    waiver: Option<WaiverJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = GiftShare)]
struct ShareJson<'a> {
    code: &'a str,
    /// The part of the total that this gift voucher pays.
    amount: MoneyJson,
    /// The gift voucher's balance after the payment.
    left: MoneyJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PaymentOptions)]
pub(crate) struct OptionsJson<'a> {
    total: MoneyJson,
    receipt: ReceiptJson,
    /// The extras, donations, memberships and gift voucher in the total.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    lines: Vec<LineJson>,
    /// For staff: the waiver in the total, which is that of the reservations unless the request has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    waiver: Option<WaiverJson>,
    /// How much lower the total is with `voucher`; absent without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    discount: Option<MoneyJson>,
    /// Only the gift vouchers that are needed.
    gifts: Vec<ShareJson<'a>>,
    due: MoneyJson,
    /// Whether the organization has issued gift vouchers.
    takes_gifts: bool,
    /// The signed-in buyer's credit, to send as `gift_vouchers`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    credit: Vec<CreditJson>,
    /// Whether the checkout should offer a box for marketing e-mails.
    #[schema(required = false)]
    asks_for_consent: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    transfer: Option<OfferedTransfer>,
}

#[utoipa::path(post, path = "/api/v1/payment-options", tag = "Holds and orders", summary = "Ask how holds can be paid",
    description = "Changes nothing, and needs the token of each hold, or that of `adds_to`.", request_body = PaymentOptionsBody,
    responses((status = 200, description = "What is due, and how it can be paid", body = OptionsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let PaymentOptionsBody { holds, voucher, gift_vouchers, waiver, extras, donations, memberships, gift, adds_to } =
        request.json()?;
    if !holds.is_empty() || adds_to.is_some() {
        request.caller.must_be_authenticated()?;
    }
    if waiver.is_some() {
        request.caller.staff(Scope::Sell)?;
    }
    let staff = request.caller.organization_with(&[Scope::Sell]);
    if staff.is_none() && !holds.iter().all(|hold| request.caller.has_hold_token(&app, *hold)) {
        return Err(Kind::NotFound.detail("there is no such hold, or its token is missing"));
    }
    app.find(|state: &State| holds.iter().all(|id| state.hold(*id).is_some()).then_some(())).await?;
    let to_problem = |rejection| Problem::rejected(&rejection, None);
    let voucher = voucher_code(voucher)?;
    let buys_gift = gift.is_some();
    let (wanted, _) = LinesBody { memberships, extras, donations, gift, adds_to }.parse(&app, &request, &holds).await?;
    if buys_gift && !gift_vouchers.is_empty() {
        return Err(to_problem(Violation::GiftBoughtWithGift.into()));
    }
    let (Quote { organization, total, parts, waiver, lines }, discount) = {
        let waiver = waiver.map(WaiverJson::into_waiver);
        let state = app.cluster.state();
        let quote_with = |code| match &wanted {
            Some(wanted) => state.quote_with_lines(&holds, wanted, staff, code, waiver.as_ref()),
            None => state.quote(&holds, staff, code, waiver.as_ref()),
        };
        let quote = quote_with(voucher.as_deref()).map_err(to_problem)?;
        let without_voucher = voucher.as_ref().and_then(|_| quote_with(None).ok());
        let discount = without_voucher.map(|full| full.total.amount - quote.total.amount);
        (quote, discount)
    };
    let codes: Vec<Box<str>> = gift_vouchers.iter().map(|typed| names::normalize_code(typed)).collect();
    shop::limit_code_attempts(&app, &request, organization, &codes).await?;
    let now_ms = app.now_ms();
    let state = app.cluster.state();
    let tenders = state.gift_tenders(organization, &codes, total, &parts).map_err(to_problem)?;
    let money = |amount| MoneyJson::new(amount, total.currency);
    let gifts = tenders.iter().map(|tender| {
        let left = tender.gift.map_or(0, |gift| state.available_gift_balance(gift)) - tender.amount;
        ShareJson { code: &tender.reference, amount: money(tender.amount), left: money(left) }
    });
    let credit =
        request.caller.proved().into_iter().flat_map(|own| CreditJson::of_account(&state, &own.user, organization));
    let receipt =
        Receipt::for_parts(&state, total.currency, &parts).ok_or_else(|| Kind::NotFound.problem())?.with_lines(&lines);
    let packages = parts.iter().filter_map(|part| Some(state.hold(part.hold)?.package.as_ref()?.package));
    let options = OptionsJson {
        credit: credit.filter(|credit| credit.balance.currency == total.currency).collect(),
        asks_for_consent: !state.customer_settings(organization).hides_consent_box,
        total: total.into(),
        receipt: ReceiptJson::from(receipt).of_packages(&state, packages),
        lines: LineJson::all(&lines, total.currency),
        waiver: staff.and(waiver.as_ref()).map(WaiverJson::new),
        discount: discount.map(money),
        gifts: gifts.collect(),
        due: money(total.amount - tenders.iter().map(|tender| tender.amount).sum::<i64>()),
        takes_gifts: state.has_gifts(organization) && !buys_gift,
        transfer: state
            .transfer_deadlines(organization, total.currency, &parts, now_ms)
            .filter(|_| adds_to.is_none())
            .map(OfferedTransfer::from),
    };
    Ok(ApiResponse::ok(&options)?.at_index(state.index()))
}
