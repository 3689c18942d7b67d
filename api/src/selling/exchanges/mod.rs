//! `/api/v1/orders/{order}/exchanges`: exchanges tickets for others, or previews the difference.
//!
//! - `proposals`: other dates, each with places and its difference
//! - `rule`: an event's exchange rule as JSON

pub(crate) mod proposals;
pub(crate) mod rule;

use axum::extract::State as AxumState;
use booking::command::rejection::{Conflict, Violation};
use booking::command::{Actor, CancelOrder, ExchangeTickets, Pay, PayRest, StaffTerms};
use booking::finance::money::{Currency, Money};
use booking::ids::{ExchangeId, HoldId, OrderId, OrganizationId, RefundId, TicketId};
use booking::selling::exchanges::{ExchangeAmounts, ExchangeQuote};
use booking::selling::orders::OrderState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::orders::balance::ReturnedJson;
use super::orders::paying::{PaymentBody, Seller, parse_payment};
use super::orders::payments::usual_payout;
use super::orders::view::{OrderJson, OrderViewer, view};
use super::orders::{self, authorize_change, costs, wait_until_payable};
use crate::app::App;
use crate::finance::books::tenders::TenderJson;
use crate::finance::gift_vouchers::{self, shop};
use crate::finance::refunds::unusual;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::money::MoneyJson;
use crate::json::places::{self, ReceiptJson};
use rule::LowerPriceJson;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TicketTypeChange)]
struct TypeChangeBody {
    #[schema(value_type = String)]
    ticket: TicketId,
    #[schema(value_type = String)]
    ticket_type: Box<str>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExchangeBody {
    /// The old tickets. Without any, the box office adds the places of `holds` to the order, with its promo code and
    /// its waived fees.
    #[schema(value_type = Vec<String>, max_items = 500)]
    #[serde(default)]
    tickets: Vec<TicketId>,
    /// The new places. Buyers need as many as they give back.
    #[schema(value_type = Vec<String>, max_items = 20)]
    #[serde(default)]
    holds: Vec<HoldId>,
    /// Tickets that keep their place and only change their type. They need no hold.
    #[serde(default)]
    ticket_types: Vec<TypeChangeBody>,
    /// Needed if there is something to pay. At the box office, it also pays out a lower price, and is refused
    /// if that goes back in another way.
    payment: Option<PaymentBody>,
    /// In minor units. The exchange is refused if the difference is another.
    expected_difference: Option<i64>,
    /// Staff only: in minor units, with tax. By default there is none.
    fee: Option<i64>,
    /// Staff only.
    lower_price: Option<LowerPriceJson>,
    /// Staff only: the new tickets cost no more than the old ones.
    #[serde(default)]
    waive_difference: bool,
    /// Staff only: ignore the limits for each buyer and each order.
    #[serde(default)]
    beyond_limit: bool,
    /// Why a lower price is paid out in another way than the order was paid.
    #[serde(default)]
    #[schema(max_length = 500)]
    reason: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExchangeAmounts)]
pub(crate) struct AmountsJson {
    old_value: MoneyJson,
    new_value: MoneyJson,
    fee: MoneyJson,
    /// The part of a lower price that the organization keeps.
    kept: MoneyJson,
    /// `new_value` + `fee` + `kept` − `old_value`. Negative if money goes back.
    difference: MoneyJson,
}

impl AmountsJson {
    pub(crate) fn new(amounts: ExchangeAmounts, currency: Currency) -> Self {
        let all = [amounts.old_value, amounts.new_value, amounts.fee, amounts.kept, amounts.difference()];
        let [old_value, new_value, fee, kept, difference] = all.map(|amount| MoneyJson::new(amount, currency));
        Self { old_value, new_value, fee, kept, difference }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExchangePreview)]
struct PreviewJson {
    #[serde(flatten)]
    amounts: AmountsJson,
    /// How `new_value` is made up.
    receipt: ReceiptJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    returned: Option<ReturnedJson>,
    /// How to pay `returned.to_pay_out` out the way that the tickets were paid; staff only.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    usual_payout: Vec<TenderJson>,
    /// The extras that would be left without a ticket. They are not part of the difference.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    extras: Vec<FollowingJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = FollowingExtra)]
struct FollowingJson {
    name: String,
    quantity: u32,
    total: MoneyJson,
    /// Null if it is not offered or sold out there, and would be refunded.
    #[schema(value_type = Option<String>)]
    moves_to: Option<booking::ids::ShowtimeId>,
}

/// Reads and authorizes the request. Also returns the order's organization.
async fn command(
    app: &App,
    request: &WriteRequest,
    order: OrderId,
) -> Result<(ExchangeTickets, OrganizationId), Problem> {
    let (staff, tenant) = authorize_change(app, request, order).await?;
    let body: ExchangeBody = request.json()?;
    let terms = StaffTerms {
        organization: OrganizationId::default(),
        fee: body.fee.unwrap_or(0),
        lower_price: body.lower_price.unwrap_or_default().into(),
        waives_difference: body.waive_difference,
        beyond_limit: body.beyond_limit,
    };
    if staff.is_none() {
        if terms != StaffTerms::default() || body.fee.is_some() || body.lower_price.is_some() {
            return Err(Problem::rejected(&Violation::ExchangeNeedsStaff.into(), None));
        } else if !body.holds.iter().all(|hold| request.caller.has_hold_token(app, *hold)) {
            return Err(Kind::NotFound.detail("there is no such hold, or its token is missing"));
        }
    }
    let id = app.mint(ExchangeId::mint);
    let pay = match body.payment {
        Some(payment) => parse_payment(app, request, payment, Seller::OfOrder(order), OrderId(id.0)).await?.0,
        None => Pay::Free,
    };
    let command = ExchangeTickets {
        id,
        order,
        staff: staff.map(|organization| StaffTerms { organization, ..terms }),
        tickets: body.tickets,
        holds: body.holds,
        ticket_types: body.ticket_types.into_iter().map(|change| (change.ticket, change.ticket_type)).collect(),
        pay,
        expected_difference: body.expected_difference,
        gift: gift_vouchers::new_gift(app, None),
        payout_reason: unusual::payout_reason(&body.reason),
    };
    // The holds may just have been created or changed through another node.
    app.cluster.linearizable().await?;
    Ok((command, tenant))
}

fn quote(app: &App, command: &ExchangeTickets) -> Result<ExchangeQuote, Problem> {
    let now_ms = app.now_ms();
    let quote = app.cluster.state().quote_exchange(command, Actor::Buyer, now_ms);
    quote.map_err(|rejection| Problem::rejected(&rejection, None))
}

/// What the provider would be asked for. `None` leaves it to the rules, which may have a reply for a retry.
fn due_online(app: &App, command: &ExchangeTickets) -> Option<Money> {
    let codes = match &command.pay {
        Pay::Online { .. } => &[][..],
        Pay::Remote { gifts, rest: PayRest::Online { .. } } => gifts,
        Pay::Remote { .. } | Pay::Cash | Pay::Comp | Pay::Free | Pay::Desk(_) => return None,
    };
    let ExchangeQuote { order, exchange, .. } = quote(app, command).ok()?;
    let mut due = Money { amount: exchange.amounts.difference().max(0), ..order.total };
    let tenders = app.cluster.state().gift_tenders(order.organization, codes, due, &[]).ok()?;
    due.amount -= tenders.iter().map(|tender| tender.amount).sum::<i64>();
    (due.amount > 0).then_some(due)
}

fn check_minimum(app: &App, organization: OrganizationId, due: Option<Money>) -> Result<(), Problem> {
    let advice = "choose other tickets, or ask the box office to exchange them";
    due.map_or(Ok(()), |due| costs::check_minimum_of(app, organization, due, "exchange", advice))
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/exchanges", tag = "Holds and orders", summary = "Exchange tickets",
    description = "Voids the tickets and adds new ones to the same order, in one step. For staff with the scope \
        `sell`, and for buyers if the event allows it; they need the tokens of the order and of the holds. If the \
        difference is paid through the provider, the old tickets stay valid until then: see `exchange_payment`. It \
        cannot be paid by bank transfer. A new exchange replaces one that has not been paid. Used tickets cannot be \
        exchanged, and transferred ones only by staff.",
    request_body = ExchangeBody, responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (command, tenant) = command(&app, &request, id).await?;
    if let Pay::Remote { gifts, .. } = &command.pay {
        shop::limit_code_attempts(&app, &request, tenant, gifts).await?;
    }
    check_minimum(&app, tenant, due_online(&app, &command))?;
    unusual::check_exchange(&app, &request, &command)?;
    let viewer = OrderViewer::from_organization(command.staff.map(|staff| staff.organization));
    let written = app.write(&request, tenant, command).await?;
    let pending = app.cluster.state().pending_exchange_order(id).cloned();
    if let Some(exchange_order) = pending {
        wait_until_payable(&app, written.index, exchange_order).await?;
    }
    let (order, showtimes, _) = orders::find(&app, &request.caller, |state| state.order(id).cloned())?;
    written.created(&view(&app, &order, &showtimes, viewer))
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/exchanges/preview", tag = "Holds and orders",
    summary = "Calculate an exchange",
    description = "Changes nothing. Refused if the exchange would be. Of its payment, only the provider's minimum is \
        checked, also if a buyer names no payment.",
    request_body = ExchangeBody, responses((status = 200, description = "The difference", body = PreviewJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (command, tenant) = command(&app, &request, id).await?;
    let quote = quote(&app, &command)?;
    let ExchangeQuote { order, exchange, returned, .. } = &quote;
    // Gift vouchers are not looked up here, because a preview does not limit the guessing of their codes.
    let pays_online =
        matches!(command.pay, Pay::Online { .. }) || (command.pay == Pay::Free && command.staff.is_none());
    let due = Money { amount: exchange.amounts.difference(), ..order.total };
    check_minimum(&app, tenant, (pays_online && due.amount > 0).then_some(due))?;
    let receipt = places::receipt_of_parts(&app.cluster.state(), due.currency, quote.new_parts())?;
    let to_pay_out = if command.staff.is_some() { returned.to_pay_out } else { 0 };
    let usual_payout = usual_payout(&app.cluster.state(), order, &exchange.tickets, to_pay_out);
    let returned = (due.amount < 0).then(|| ReturnedJson::new(returned, due.currency));
    let extras = quote.following_extras(&app.cluster.state()).into_iter().map(|extra| FollowingJson {
        name: extra.line.name.to_string(),
        quantity: extra.line.quantity,
        total: MoneyJson::new(extra.line.total(), due.currency),
        moves_to: extra.moves_to,
    });
    let amounts = AmountsJson::new(exchange.amounts, due.currency);
    ApiResponse::ok(&PreviewJson { amounts, receipt, returned, usual_payout, extras: extras.collect() })
}

#[utoipa::path(delete, path = "/api/v1/orders/{order}/exchanges/{exchange}", tag = "Holds and orders",
    summary = "Give up an exchange that has not been paid",
    description = "Releases the new places. Refused once the payment is being captured.",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn cancel(
    AxumState(app): AxumState<App>,
    Id((id, exchange)): Id<(OrderId, ExchangeId)>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize_change(&app, &request, id).await?;
    let exchange_order =
        app.must_find(|state| state.exchange_orders_of(id).find(|one| one.id.0 == exchange.0).cloned()).await?;
    if exchange_order.state == OrderState::Paid {
        return Err(Problem::rejected(&Conflict::TicketExchanged.into(), None));
    }
    let cancel = CancelOrder { order: exchange_order.id, organization, refund: RefundId::default(), reason: "".into() };
    let written = app.write(&request, tenant, cancel).await?;
    let (order, showtimes, _) = orders::find(&app, &request.caller, |state| state.order(id).cloned())?;
    let json = view(&app, &order, &showtimes, OrderViewer::from_organization(organization));
    written.ok(&json)
}
