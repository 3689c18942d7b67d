//! `/api/v1/orders`: turns holds into sold places, at the box office or by a payment, and cancels orders.
//!
//! - `answers`: buyers' answers to an event's questions
//! - `costs`: rejects amounts that cannot be paid online
//! - `csv`, `spreadsheet`: exports for API clients and for people
//! - `editing`: changes by staff and buyers
//! - `without_tickets`: donations and memberships by themselves
//! - `lines`, `new_lines`: extras, donations and gift vouchers, in responses and in requests
//! - `reissuing`, `reseating`: giving tickets new codes, and moving them to other seats
//! - `sales`: totals by day
//! - `paying`, `options`: the requested payment method, and the available ones
//! - `payment_status`: whether an order was paid, for browsers without its token
//! - `remote`: the gift vouchers and bank transfers in an order's JSON
//! - `search`, `index`: filters for staff, and the index for those by text or state
//! - `status`: where an order stands for its buyer, and what they can do next
//! - `view`, `history`, `exchanges`: an order's JSON, and those parts of it
//! - `waiver`: free places and waived fees
//!
//! Refunds are in `finance::refunds`, the provider's webhooks in `finance::payments`, and payment tasks that need staff
//! in `finance::tasks`.

pub(crate) mod answers;
pub(crate) mod balance;
mod campaign;
pub(crate) mod costs;
pub(crate) mod csv;
pub(crate) mod editing;
mod exchanges;
mod history;
pub(crate) mod index;
pub(crate) mod lines;
pub(crate) mod new_lines;
pub(crate) mod options;
pub(crate) mod paying;
pub(crate) mod payment_status;
pub(crate) mod payments;
pub(crate) mod reissuing;
mod remote;
pub(crate) mod reseating;
pub(crate) mod sales;
mod search;
pub(crate) mod spreadsheet;
pub(crate) mod status;
pub(crate) mod view;
pub(crate) mod waiver;
pub(crate) mod without_tickets;

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as AxumState;
use booking::command::{CancelOrder, Pay, PlaceOrder};
use booking::finance::payments::OnlineState;
use booking::ids::{CustomerId, HoldId, OrderId, OrganizationId, RefundId, ShowtimeId};
use booking::selling::orders::Order;
use booking::{Added, State};
use documents::showtime_view::{ShowtimeView, order_showtimes};
use raft::CommandResult;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::customers::household;
use crate::finance::gift_vouchers::shop;
use crate::finance::lost_sales;
use crate::finance::refunds::unusual;
use crate::http::caller::Caller;
use crate::http::outcome::CommandResultExt;
use crate::http::pagination::Page;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people::{self, BuyerJson, IfNameDiffers};
use crate::json::time::Time;
use crate::messages::contacts;
use crate::selling::holds::voucher_code;
use answers::AnswerBody;
use new_lines::{DonationBody, GiftBody, LinesBody, MembershipBody, WantedExtraBody};
use paying::{PaymentBody, Seller, parse_payment};
use search::{OrderFilter, OrderPage};
use view::{OrderJson, OrderViewer, view};

/// How long the response to a new order waits for the provider's payment page.
const PAYMENT_PAGE_TIMEOUT: Duration = Duration::from_secs(2);
/// The first interval between polls for the payment page. It doubles up to `POLL_INTERVAL_MAX`.
const POLL_INTERVAL_MIN: Duration = Duration::from_millis(4);
const POLL_INTERVAL_MAX: Duration = Duration::from_millis(64);

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OrderBody {
    /// Holds for one or more showtimes of an organization. Empty for a donation or a membership alone, or with
    /// `adds_to`.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 20)]
    holds: Vec<HoldId>,
    /// Beside those of the holds. They are sold with the places, or the order is refused. Each needs a valid ticket for
    /// its showtime, and can be listed once for each variant.
    #[serde(default)]
    extras: Vec<WantedExtraBody>,
    /// Each fund can be listed once. Not on invoice, and not in a complimentary order.
    #[serde(default)]
    donations: Vec<DonationBody>,
    #[serde(default)]
    memberships: Vec<MembershipBody>,
    /// A gift voucher to buy. Not on invoice, not in a complimentary order, and not paid with another gift voucher.
    gift: Option<GiftBody>,
    /// The paid order whose tickets the `extras` are for. It needs that order's token, and its buyer is used. The new
    /// order has its own payment and token. It takes no holds, and cannot be paid by bank transfer.
    #[schema(value_type = Option<String>)]
    adds_to: Option<OrderId>,
    #[serde(default)]
    buyer: BuyerJson,
    payment: PaymentBody,
    /// A voucher's code, for holds without one. The order never costs more than its holds showed.
    #[schema(value_type = Option<String>, max_length = 32)]
    voucher: Option<Box<str>>,
    /// Answers to the events' `questions`. Optional at the box office.
    #[serde(default)]
    answers: Vec<AnswerBody>,
    /// Also send text messages to the buyer's `phone`. If the number has no country code, the venue's country is
    /// assumed.
    #[serde(default)]
    text_messages: bool,
    /// Staff only: ignore the showtime's limits for each buyer and each order.
    #[serde(default)]
    beyond_limit: bool,
    waiver: Option<waiver::WaiverJson>,
    /// Staff only. By default, the customer is found or created by the buyer's e-mail address. Without an address, a
    /// name together with a phone number does the same.
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// Whether the season tickets take the place of the customer's open offer in their package, whose seats are then
    /// released. By default they do if they are at least as many or include one of its seats, unless the offer is
    /// from the waitlist.
    replaces_offer: Option<bool>,
    /// Only at the box office: a showtime for which the tickets are admitted at once.
    #[schema(value_type = Option<String>)]
    let_in: Option<ShowtimeId>,
    /// If the buyer has ticked a box for marketing e-mails: its wording.
    #[schema(value_type = Option<String>, max_length = 1_000)]
    marketing_consent: Option<Box<str>>,
    /// Of the link that the buyer followed, for the report by campaign. It is stored in lower case. It stays after an
    /// erasure, so it must not identify a person.
    #[schema(max_length = 200)]
    utm_source: Option<String>,
    /// Like `utm_source`.
    #[schema(max_length = 200)]
    utm_campaign: Option<String>,
}

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct CancelBody {
    #[schema(value_type = String, max_length = 500)]
    reason: Box<str>,
}

#[utoipa::path(post, path = "/api/v1/orders", tag = "Holds and orders", summary = "Create an order from holds",
    description = "Takes all holds or none, and needs the token of each. Orders that cost nothing and sales at the box \
        office (scope `sell`) are `paid` at once. Any other order is `pending`: it keeps its seats until \
        `payments[0].pays_until`, and the buyer pays at `payments[0].page` or as `transfer` says. If the page is not \
        there yet, get the order again. An amount below the provider's minimum is refused with the reason \
        `amount-too-small`.",
    request_body = OrderBody,
    responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn place(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let body = request.json_on_hot_path()?;
    place_order(app, request, body).await
}

async fn place_order(app: App, request: WriteRequest, body: OrderBody) -> Result<ApiResponse, Problem> {
    let is_free = *body.payment.method == *paying::FREE;
    let first = body.holds.first().copied();
    let id = app.mint(OrderId::mint);
    let lines = LinesBody {
        extras: body.extras,
        donations: body.donations,
        memberships: body.memberships,
        gift: body.gift,
        adds_to: body.adds_to,
    };
    let (lines, seller) = lines.parse(&app, &request, &body.holds).await?;
    let (pay, organization) = parse_payment(&app, &request, body.payment, seller, id).await?;
    if organization.is_none() && !body.holds.iter().all(|hold| request.caller.has_hold_token(&app, *hold)) {
        return Err(Kind::NotFound.detail("there is no such hold, or its token is missing"));
    }
    // The tenant key for fair queuing: the organization, if this node already knows the holds.
    let tenant = match seller {
        Seller::OfHold(hold) => hold.and_then(|hold| app.cluster.state().hold(hold).map(|h| h.organization)),
        Seller::OfOrder(id) => app.cluster.state().order(id).map(|order| order.organization),
        Seller::Known(organization, _) => Some(organization),
    };
    if organization.is_none() && first.is_none() && lines.is_some() {
        // No hold has counted against the caller's rate limit.
        request.limit_message_rate(&app)?;
    }
    let tenant = organization.or(tenant).unwrap_or_default();
    let phone = contacts::requested_phone(&app, body.text_messages, body.buyer.phone.as_deref(), first).await?;
    let mut order = PlaceOrder {
        id,
        organization,
        holds: body.holds,
        buyer: people::parse_buyer(&body.buyer)?,
        pay,
        voucher: voucher_code(body.voucher)?,
        answers: answers::into_domain(body.answers),
        beyond_limit: body.beyond_limit,
        customer: Added(body.customer),
        consent: Added(body.marketing_consent),
        waiver: Added(body.waiver.map(|json| json.into_waiver().into())),
        lines: Added(lines.map(Box::new)),
        campaign: campaign::parse(body.utm_source.as_deref(), body.utm_campaign.as_deref()),
        replaces_offer: Added(body.replaces_offer),
        let_in: Added(body.let_in),
    };
    if let Pay::Remote { gifts, .. } = &order.pay {
        shop::limit_code_attempts(&app, &request, tenant, gifts).await?;
    }
    settle_who_is_meant(&app, &request.caller, &mut order, body.buyer.if_name_differs).await?;
    costs::check(&app, &request, &mut order, is_free).await?;
    let result = app.propose(&request, tenant, order).await?;
    result.accepted_or(|rejection| answers::rejection_problem(&request, rejection))?;
    let order = result.reply()?;
    if let Some(phone) = phone {
        contacts::save_phone(&app, &request, order.id, tenant, phone).await?;
    }
    let (order, showtimes) = wait_until_payable(&app, result.index, order.clone()).await?;
    let json = view(&app, &order, &showtimes, OrderViewer::from_organization(organization));
    let json = json.with_token(lines::own_token(&app, &order));
    Ok(ApiResponse::created(&json)?.with_result(&result))
}

/// Settles who is meant, if the order does not name the customer and has something that belongs to a person, or the box
/// office wants to be asked.
async fn settle_who_is_meant(
    app: &App,
    caller: &Caller,
    order: &mut PlaceOrder,
    answer: Option<IfNameDiffers>,
) -> Result<(), Problem> {
    let mut own = order.lines.iter().flat_map(|lines| &lines.memberships).filter(|one| !one.is_gift);
    let scheme = own.next().map(|one| one.scheme);
    let desk = order.organization.filter(|_| order.pay.is_at_desk() && answer == Some(IfNameDiffers::Ask));
    // A renewal has its customer already.
    let seller = |state: &State| {
        let holds: Vec<_> = order.holds.iter().map(|id| state.hold(*id)).collect::<Option<_>>()?;
        let seats = holds.iter().filter_map(|hold| Some((hold.organization, hold.package.as_ref()?.seats.first()?)));
        let (renewed, new): (Vec<_>, Vec<_>) = seats.partition(|(_, seat)| seat.right.is_some());
        let of_scheme = scheme.and_then(|id| Some(state.scheme(id)?.organization));
        let desk = desk.filter(|_| !order.holds.iter().any(|id| state.is_reserved_for(*id, &order.buyer)));
        Some(of_scheme.or(new.first().map(|(organization, _)| *organization)).or(desk).filter(|_| renewed.is_empty()))
    };
    let Some(organization) = app.find(seller).await?.flatten().filter(|_| order.customer.is_none()) else {
        return Ok(());
    };
    app.cluster.linearizable().await?;
    household::settle_who_is_meant(&app.cluster.state(), caller, organization, &mut order.buyer, answer)
}

/// Waits until the provider has created the payment page, or for [`PAYMENT_PAGE_TIMEOUT`], and returns the order as it
/// is then.
pub(crate) async fn wait_until_payable(
    app: &App,
    index: u64,
    placed: Arc<Order>,
) -> Result<(Arc<Order>, Vec<ShowtimeView>), Problem> {
    let started = tokio::time::Instant::now();
    let mut pause = POLL_INTERVAL_MIN;
    loop {
        let current = app.find_after(index, |s| s.order(placed.id).cloned()).await?;
        let is_creating = current.online().is_some_and(|online| online.state() == OnlineState::Creating);
        if !is_creating || started.elapsed() >= PAYMENT_PAGE_TIMEOUT {
            let showtimes = app.find_after(index, |s| order_showtimes(s, &current)).await?;
            return Ok((current, showtimes));
        }
        tokio::time::sleep(pause).await;
        crate::http::traces::record_provider_wait(started);
        pause = (pause * 2).min(POLL_INTERVAL_MAX);
    }
}

/// Authorizes a change to an order. Returns the caller's organization if the caller is staff (`None` for the buyer),
/// and the order's organization as the tenant key. Anyone else gets 404.
pub(crate) async fn authorize_change(
    app: &App,
    request: &WriteRequest,
    id: OrderId,
) -> Result<(Option<OrganizationId>, OrganizationId), Problem> {
    let caller = &request.caller;
    let order = app.must_find(|s| s.order(id).filter(|order| order.exchange_order.is_none()).cloned()).await?;
    let staff = caller.can_sell(order.organization).then_some(order.organization);
    if staff.is_some() || caller.is_buyer_of(app, &order) {
        return Ok((staff, order.organization));
    }
    Err(Kind::NotFound.problem())
}

/// Responds with the order from a command's reply. Waits until this node has applied the command, because the order's
/// JSON includes the postings that the command made.
pub(crate) async fn respond_with_order(
    app: &App,
    request: &WriteRequest,
    result: &CommandResult<Arc<Order>>,
    viewer: OrderViewer,
    write: impl Fn(&OrderJson) -> Result<ApiResponse, Problem>,
) -> Result<ApiResponse, Problem> {
    result.accepted_or(|rejection| answers::rejection_problem(request, rejection))?;
    let order = result.reply()?;
    app.catch_up(result.index).await?;
    let showtimes = order_showtimes(&app.cluster.state(), order).ok_or_else(|| Kind::Internal.problem())?;
    Ok(write(&view(app, order, &showtimes, viewer))?.with_result(result))
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/cancel", tag = "Holds and orders", summary = "Cancel an order",
    description = "Releases the seats of an unpaid order. If it is paid, all tickets are refunded with their \
        extras, but not a donation or gift voucher that was bought with them. Staff with the scope `sell` can always \
        do this, buyers if the event allows it. Refused while a payment is being captured. \
        Cancelling twice has no effect.", request_body = Option<CancelBody>,
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn cancel(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = authorize_change(&app, &request, id).await?;
    let body: CancelBody = if request.body.is_empty() { CancelBody::default() } else { request.json()? };
    let refund = app.mint(RefundId::mint);
    let cancel = CancelOrder { order: id, organization, refund, reason: body.reason };
    unusual::check_refund(&app, &cancel.as_refund()).await?;
    let result = app.propose(&request, tenant, cancel).await?;
    respond_with_order(&app, &request, &result, OrderViewer::from_organization(organization), |order| {
        ApiResponse::ok(order)
    })
    .await
}

/// Whether the caller gets the staff's or the buyer's view of the order. Does not check access.
fn viewer_role(caller: &Caller, order: &Order) -> OrderViewer {
    if caller.can_read_orders(order.organization) { OrderViewer::Staff } else { OrderViewer::Buyer }
}

/// Whether the caller may see the order, as staff of its organization or as its buyer.
pub(crate) fn may_see(app: &App, caller: &Caller, order: &Order) -> bool {
    viewer_role(caller, order) == OrderViewer::Staff || caller.is_buyer_of(app, order)
}

#[utoipa::path(get, path = "/api/v1/orders/{order}", tag = "Holds and orders", summary = "Get an order",
    description = "After a restore, a lost order gives 404 with the reason `lost-sale` if it is listed, \
        `lost-sale-refunded` if only its payment could be booked, and otherwise `after-backup`.",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    // Payment tasks and the provider's dashboard name the exchange order of an exchange, which leads to its order.
    let (order, showtimes, index) = find(&app, &request.caller, |s| s.paid_order(id).cloned())
        .map_err(|problem| lost_sales::explain_missing(&app.cluster.state(), id).unwrap_or(problem))?;
    let viewer = viewer_role(&request.caller, &order);
    Ok(ApiResponse::ok(&view(&app, &order, &showtimes, viewer))?.at_index(index).version_and_body(order.version))
}

/// Looks up an order with its showtimes and the log index. Fails with 404 unless the caller may see it.
pub(crate) fn find(
    app: &App,
    caller: &Caller,
    lookup: impl Fn(&State) -> Option<Arc<Order>>,
) -> Result<(Arc<Order>, Vec<ShowtimeView>, u64), Problem> {
    let state = app.cluster.state();
    let order = lookup(&state).filter(|o| may_see(app, caller, o)).ok_or_else(|| Kind::NotFound.problem())?;
    let showtimes = order_showtimes(&state, &order).ok_or_else(|| Kind::Internal.problem())?;
    Ok((order, showtimes, state.index()))
}

#[utoipa::path(get, path = "/api/v1/orders", tag = "Holds and orders", summary = "List orders",
    description = "Your organization's orders. Filters ignore case and accents. A page may have fewer items than \
        `limit`; the list ends when `next_cursor` is null.",
    params(("booking_reference" = Option<String>, Query,
            description = "A booking reference or ticket number, in any case, with or without spaces and dashes"),
        ("customer" = Option<String>, Query, description = "Only of this customer"),
        ("showtime" = Option<String>, Query, description = "Only for this showtime"),
        ("place" = Option<String>, Query, description = "Only the current order of this seat; needs `showtime`"),
        ("event" = Option<String>, Query, description = "Only for this event"),
        ("state" = Option<String>, Query, description = "Only in this state"),
        ("buyer" = Option<String>, Query,
            description = "Part of the name or e-mail address of the buyer or of anybody on a ticket, or a whole booking reference"),
        ("email" = Option<String>, Query, description = "The buyer's whole e-mail address"),
        ("note" = Option<String>, Query, description = "Part of the staff's note"),
        ("placed_from" = Option<Time>, Query, description = "Placed at this time or later"),
        ("placed_until" = Option<Time>, Query, description = "Placed before this time"),
        ("changed_since" = Option<Time>, Query, description = "With an `updated_at` at or after this time"),
        ("sort" = Option<String>, Query, description = "`oldest` (the default) or `newest` first")),
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, filter) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (limit, after) = (query.limit()?, query.after::<OrderId>()?);
    let (cluster, order_index) = (app.cluster.clone(), app.selling.order_index.clone());
    let search = move || {
        let copy = cluster.detach();
        let filter = OrderFilter::from_query(copy.state(), organization, &filter);
        filter.map(|filter| (filter.find(&order_index, copy.state(), organization, after, limit), copy.index()))
    };
    let (OrderPage { orders, next }, index) = Box::pin(app.selling.order_pool.run(search)).await??;
    let found = {
        let state = app.cluster.state();
        let with_showtimes = orders.into_iter().map(|order| Some((order_showtimes(&state, &order)?, order)));
        with_showtimes.collect::<Option<Vec<_>>>().ok_or_else(|| Kind::Internal.problem())?
    };
    let next_cursor = next.map(|id| id.to_string());
    let items = found.iter().map(|(showtimes, order)| view(&app, order, showtimes, OrderViewer::Staff)).collect();
    Ok(ApiResponse::ok(&Page { items, next_cursor })?.at_index(index).with_body_etag())
}
