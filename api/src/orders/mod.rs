//! `/api/v1/orders`: holds become sold places, at the box office or by a payment; and back again.
//! `answers`: to what events ask. `costs`: what cannot be paid online. `csv`: orders as a table. `desk`: orders changed by staff and buyers. `refunds`: tickets given
//! back. `reissuing`: new codes. `reseating`: tickets moved. `sales`: sums by day.
//! `paying`, `options`: how a caller wants to pay, and can. `remote`: what orders say of gift vouchers and transfers.
//! `search`: orders that staff look for. `sheet`: the table for people. `view`: what they look like.
//! Deliberately not here: what the provider calls (see `payments`), what staff see to (see `tasks`).

pub(crate) mod answers;
pub(crate) mod costs;
pub(crate) mod csv;
pub(crate) mod desk;
pub(crate) mod options;
pub(crate) mod paying;
pub(crate) mod refunds;
pub(crate) mod reissuing;
mod remote;
pub(crate) mod reseating;
pub(crate) mod sales;
mod search;
pub(crate) mod sheet;
pub(crate) mod view;

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as Shared;
use booking::State;
use booking::command::{CancelOrder, Pay, PlaceOrder};
use booking::ids::{HoldId, OrderId, OrganizationId, RefundId};
use booking::orders::Order;
use booking::payments::OnlineState;
use raft::Answer;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::{App, BEHIND};
use crate::books::shop;
use crate::caller::Caller;
use crate::holds::code;
use crate::lists::{ListQuery, Page};
use crate::outcome::Outcome;
use crate::places::House;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;
use crate::{contacts, people};
use answers::AnswerBody;
use paying::{PaymentBody, pay};
use search::{Found, Wanted};
use view::{BuyerJson, For, OrderJson, houses, view};

/// An order to be paid is answered once the provider has said where, or after this.
const PAGE_WITHIN: Duration = Duration::from_secs(2);
/// How often that is looked at: at first, and at last.
const PAGE_LOOKED_AT_FIRST: Duration = Duration::from_millis(4);
const PAGE_LOOKED_AT_LAST: Duration = Duration::from_millis(64);

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OrderBody {
    /// Holds for one or more showtimes of an organization.
    #[schema(value_type = Vec<String>, min_items = 1, max_items = 20)]
    holds: Vec<HoldId>,
    #[serde(default)]
    buyer: BuyerJson,
    payment: PaymentBody,
    /// A voucher's code, for holds without one. The order never costs more than its holds showed.
    #[schema(value_type = Option<String>, max_length = 32)]
    voucher: Option<Box<str>>,
    /// Answers to the events' `questions`. Optional at the box office.
    #[serde(default)]
    answers: Vec<AnswerBody>,
    /// Also send text messages to the buyer's `phone`. Without a country code, it is in the venue's country.
    #[serde(default)]
    text_messages: bool,
    /// Staff only: ignore the showtime's limits for each buyer and each order.
    #[serde(default)]
    beyond_limit: bool,
}

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct CancelBody {
    #[schema(value_type = String, max_length = 500)]
    reason: Box<str>,
}

#[utoipa::path(post, path = "/api/v1/orders", tag = "Holds and orders", summary = "Create an order from holds",
    description = "Takes all holds or none, and needs the token of each. Orders that cost nothing and sales at the \
        box office (scope `sell`) are `paid` at once. Any other order is `pending`: it keeps its seats until \
        `payments[0].pays_until`, and the buyer pays at `payments[0].page` or as `transfer` says. If the page is not there yet, get the \
        order again.", request_body = OrderBody,
    responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn place(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let body: OrderBody = action.json()?;
    let is_free = *body.payment.method == *paying::FREE;
    let first = body.holds.first().copied();
    let (pay, organization) = pay(&app, &action, body.payment, first).await?;
    if organization.is_none() && !body.holds.iter().all(|hold| action.caller.opens(&app, *hold)) {
        return Err(Kind::NotFound.detail("there is no such hold, or its token is missing"));
    }
    // Whose turn it is to be carried out: the organization's, as far as this node knows the holds.
    let lane = body.holds.first().and_then(|hold| app.cluster.state().hold(*hold).map(|h| h.organization));
    let lane = organization.or(lane).unwrap_or_default();
    let phone = contacts::wanted(&app, body.text_messages, body.buyer.phone.as_deref(), first).await?;
    let order = PlaceOrder {
        id: app.mint(OrderId::mint),
        organization,
        holds: body.holds,
        buyer: people::buyer(&body.buyer)?,
        pay,
        voucher: code(body.voucher)?,
        answers: answers::given(body.answers),
        beyond_limit: body.beyond_limit,
    };
    if let Pay::Remote { gifts, .. } = &order.pay {
        shop::admit(&app, &action, lane, gifts).await?;
    }
    costs::check(&app, &action, &order, is_free).await?;
    let answer = app.propose(&action, lane, order).await?;
    answer.accepted_or(|rejection| answers::refusal(&action, rejection))?;
    let order = answer.reply()?;
    if let Some(phone) = phone {
        contacts::reach(&app, &action, order.id, lane, phone).await?;
    }
    let (order, houses) = once_payable(&app, answer.index, order.clone()).await?;
    let json = view(&app, &order, &houses, For::acting(organization));
    Ok(Reply::created(&json)?.answered(&answer))
}

/// The order once the provider has said where it is paid, as it then is; or as it is after [`PAGE_WITHIN`].
pub(crate) async fn once_payable(
    app: &App,
    index: u64,
    placed: Arc<Order>,
) -> Result<(Arc<Order>, Vec<House>), Problem> {
    let began = tokio::time::Instant::now();
    let mut pause = PAGE_LOOKED_AT_FIRST;
    loop {
        let now = app.after(index, |s| s.order(placed.id).cloned()).await?;
        let waits = now.online().is_some_and(|online| online.state() == OnlineState::Creating);
        if !waits || began.elapsed() >= PAGE_WITHIN {
            let houses = app.after(index, |s| houses(s, &now)).await?;
            return Ok((now, houses));
        }
        tokio::time::sleep(pause).await;
        pause = (pause * 2).min(PAGE_LOOKED_AT_LAST);
    }
}

/// The organization of staff who act on an order; none for whoever bears the token of one of its holds.
pub(crate) async fn acting(
    app: &App,
    action: &Action,
    id: OrderId,
) -> Result<(Option<OrganizationId>, OrganizationId), Problem> {
    let caller = &action.caller;
    let order = app.must_find(|s| s.order(id).cloned()).await?;
    let staff = caller.sells(order.organization).then_some(order.organization);
    if staff.is_some() || bears(app, caller, &order) {
        return Ok((staff, order.organization));
    }
    Err(Kind::NotFound.problem())
}

/// The order that a command answers with, once this node has the postings that go with it.
pub(crate) async fn changed(
    app: &App,
    action: &Action,
    answer: &Answer<Arc<Order>>,
    reader: For,
    write: impl Fn(&OrderJson) -> Result<Reply, Problem>,
) -> Result<Reply, Problem> {
    answer.accepted_or(|rejection| answers::refusal(action, rejection))?;
    let order = answer.reply()?;
    app.cluster.wait_applied(answer.index, BEHIND).await?;
    let houses = houses(&app.cluster.state(), order).ok_or_else(|| Kind::Internal.problem())?;
    Ok(write(&view(app, order, &houses, reader))?.answered(answer))
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/cancel", tag = "Holds and orders", summary = "Cancel an order",
    description = "Releases the seats of an unpaid order. If it is paid, all tickets are refunded: staff with the \
        scope `sell` can always do this, buyers if the event allows it. Refused while a payment is being captured. \
        Cancelling twice has no effect.", request_body = Option<CancelBody>,
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn cancel(Shared(app): Shared<App>, Id(id): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let (organization, lane) = acting(&app, &action, id).await?;
    let body: CancelBody = if action.body.is_empty() { CancelBody::default() } else { action.json()? };
    let refund = app.mint(RefundId::mint);
    let cancel = CancelOrder { order: id, organization, refund, reason: body.reason };
    let answer = app.propose(&action, lane, cancel).await?;
    changed(&app, &action, &answer, For::acting(organization), |order| Reply::ok(order)).await
}

/// As whom the caller reads the order, if it may see it.
fn reader(caller: &Caller, order: &Order) -> For {
    if caller.reads_orders(order.organization) { For::Staff } else { For::Buyer }
}

/// Whether the caller may see the order: staff of its organization, or whoever bears the token of one of its holds.
pub(crate) fn may_see(app: &App, caller: &Caller, order: &Order) -> bool {
    reader(caller, order) == For::Staff || bears(app, caller, order)
}

/// Whether the caller is the order's buyer: bears the token of one of its holds, or has an account with its address.
pub(crate) fn bears(app: &App, caller: &Caller, order: &Order) -> bool {
    caller.bought(order) || order.keys().any(|hold| caller.opens(app, hold))
}

#[utoipa::path(get, path = "/api/v1/orders/{order}", tag = "Holds and orders", summary = "Get an order",
    responses((status = 200, description = "The order", body = OrderJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<OrderId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Linearizable).await?;
    let (order, houses, index) = find(&app, &reading.caller, |s| s.order(id).cloned())?;
    let reader = reader(&reading.caller, &order);
    let json = Reply::ok(&view(&app, &order, &houses, reader))?.at(index);
    Ok(match reader {
        For::Staff => json.variant(order.version, "staff"),
        For::Buyer => json.version(order.version),
    })
}

/// An order with the showtimes of its parts, if the caller may see it.
pub(crate) fn find(
    app: &App,
    caller: &Caller,
    look: impl Fn(&State) -> Option<Arc<Order>>,
) -> Result<(Arc<Order>, Vec<House>, u64), Problem> {
    let state = app.cluster.state();
    let order = look(&state).filter(|o| may_see(app, caller, o)).ok_or_else(|| Kind::NotFound.problem())?;
    let houses = houses(&state, &order).ok_or_else(|| Kind::Internal.problem())?;
    Ok((order, houses, state.index()))
}

#[utoipa::path(get, path = "/api/v1/orders", tag = "Holds and orders", summary = "List orders",
    description = "Your organization's orders. Filters ignore case and accents. A page may have fewer items than \
        `limit`; the list ends when `next_cursor` is null.",
    params(("showtime" = Option<String>, Query, description = "Only for this showtime"),
        ("place" = Option<String>, Query, description = "Only the current order of this seat; needs `showtime`"),
        ("event" = Option<String>, Query, description = "Only for this event"),
        ("state" = Option<String>, Query, description = "Only in this state"),
        ("buyer" = Option<String>, Query, description = "Part of the buyer's name or e-mail address"),
        ("email" = Option<String>, Query, description = "The buyer's whole e-mail address"),
        ("note" = Option<String>, Query, description = "Part of the staff's note"),
        ("placed_from" = Option<Time>, Query, description = "Placed at this time or later"),
        ("placed_until" = Option<Time>, Query, description = "Placed before this time"),
        ("changed_since" = Option<Time>, Query, description = "With an `updated_at` at or after this time"),
        ("sort" = Option<String>, Query, description = "`oldest` (the default) or `newest` first")),
    responses((status = 200, description = "A page of orders", body = Page<OrderJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (limit, after) = (query.limit()?, query.after::<OrderId>()?);
    let Found { orders, next, index } =
        Wanted::of(&app, organization, &query)?.find(&app, organization, (after, limit));
    let found = {
        let state = app.cluster.state();
        let with_houses = orders.into_iter().map(|order| Some((houses(&state, &order)?, order)));
        with_houses.collect::<Option<Vec<_>>>().ok_or_else(|| Kind::Internal.problem())?
    };
    let next_cursor = next.map(|id| id.to_string());
    let items = found.iter().map(|(houses, order)| view(&app, order, houses, For::Staff)).collect();
    Ok(Reply::ok(&Page { items, next_cursor })?.at(index).hashed())
}
