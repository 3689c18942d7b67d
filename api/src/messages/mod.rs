//! The routes for messages to buyers and staff (e-mails, text messages and notifications). This file lists an order's
//! messages and resends its tickets.
//!
//! - `outbox`, `pauses`: listing messages and their delivery state; why none go out for now
//! - `letters`: what goes by post instead
//! - `mail_server`: saving and testing the cluster's mail server
//! - `editor`: organizations' own templates
//! - `announcements`, `settings`: messages from staff to ticket holders; reminders and thank-you e-mails
//! - `sale_alerts`: alerts before tickets go on sale
//! - `unsubscribing`: opting out of e-mails that are not about an order
//! - `quiet_hours`: the hours in which messages are held back
//! - `contacts`, `push`: phone numbers and browser subscriptions; encrypted requests to push services
//! - `link_signer`: the tokens in the links of messages
//!
//! `booking::messages` decides when a message is created, `composer` writes it, and `node` sends it.

pub(crate) mod announcements;
pub(crate) mod contacts;
pub(crate) mod editor;
pub(crate) mod letters;
mod link_signer;
pub(crate) mod mail_server;
pub(crate) mod outbox;
pub(crate) mod pauses;
pub(crate) mod push;
pub(crate) mod quiet_hours;
pub(crate) mod sale_alerts;
pub(crate) mod settings;
pub(crate) mod unsubscribing;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::SendTickets;
use booking::ids::{MessageId, OrderId};
use booking::messages::contacts::Channel;
use booking::messages::{DeliveryStatus, Message, MessageKind};
use composer::Composer;
use documents::fonts::Fonts;
use serde::Serialize;
use std::sync::Arc;
use utoipa::ToSchema;

use crate::app::App;
use crate::config::Config;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::tokens::Tokens;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

pub(crate) struct MessagesState {
    pub(crate) composer: Composer,
}

impl MessagesState {
    pub(crate) fn new(config: &Config, tokens: &Arc<Tokens>, fonts: &Arc<Fonts>) -> Self {
        let base_url = config.public_urls.first().map_or("", String::as_str);
        let composer = Composer::new(base_url, fonts.clone(), tokens.clone());
        Self { composer: composer.without_sms_links_to(&config.sms_without_links_to) }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MailWay)]
enum ChannelJson {
    /// To an e-mail address.
    Email,
    /// As a text message, to `tel:` and a phone number.
    Sms,
    /// As a notification, to `push:` and the browser's identifier.
    Push,
}

impl ChannelJson {
    fn from_message(message: &Message) -> Self {
        match message.channel() {
            Channel::Email => Self::Email,
            Channel::Sms => Self::Sms,
            Channel::Push => Self::Push,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Delivery)]
struct DeliveryJson {
    /// `waiting` (not sent yet; without a mail server, it can be read in the outbox), `sent`, or `failed`.
    state: &'static str,
    /// When the message was sent, or when attempts to send it stopped.
    #[serde(skip_serializing_if = "Option::is_none")]
    settled_at: Option<Time>,
    /// Why the message could not be sent, or why sending is paused while it waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<Box<str>>,
}

impl DeliveryJson {
    fn from_message(state: &State, message: &Message) -> Self {
        let (settled_at, why) = match &message.delivery {
            DeliveryStatus::Waiting => (None, state.pause(message.channel()).map(|pause| pause.reason.reply.clone())),
            DeliveryStatus::Sent { at_ms } => (Some(Time(*at_ms)), None),
            DeliveryStatus::Failed { at_ms, reason: why } => (Some(Time(*at_ms)), Some(why.clone())),
        };
        Self { state: state_name(&message.delivery), settled_at, why }
    }
}

fn state_name(delivery: &DeliveryStatus) -> &'static str {
    match delivery {
        DeliveryStatus::Waiting => "waiting",
        DeliveryStatus::Sent { .. } => "sent",
        DeliveryStatus::Failed { .. } => "failed",
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderLetter)]
pub(crate) struct OrderMessageJson {
    #[schema(value_type = String)]
    id: MessageId,
    #[schema(value_type = String)]
    to: Box<str>,
    way: ChannelJson,
    /// `tickets`, `refund`, `payment_failed`, `passed_on` (to a ticket's new holder), `void` (to the holder of a
    /// cancelled ticket), `reseated`, `moved`, `postponed`, `cancelled` (the showtime), `reminder`, `thanks`, `message`
    /// (by staff), `transfer`, `gift_voucher`, `withdrawal`, `invoice`, `orders` (links that the buyer requested) or
    /// `trial` (a test of a template).
    about: &'static str,
    /// Says more than `about`: `credit_note` or `payment_reminder` for an `invoice`, and `cancellation` for a `refund`
    /// in which nothing goes back to the buyer.
    #[serde(skip_serializing_if = "Option::is_none")]
    detail: Option<&'static str>,
    at: Time,
    #[serde(flatten)]
    delivery: DeliveryJson,
}

fn detail(state: &State, message: &Message) -> Option<&'static str> {
    if let MessageKind::Invoice(order, sequence) = message.kind {
        let document = state.invoices_of(order).find(|document| document.id.sequence == sequence)?;
        document.corrects.is_some().then_some("credit_note")
    } else if matches!(message.kind, MessageKind::InvoiceDue(..)) {
        Some("payment_reminder")
    } else {
        composer::is_cancellation(state, message).then_some("cancellation")
    }
}

fn order_message_json(state: &State, message: &Message) -> OrderMessageJson {
    let about = message.kind.name();
    let (to, way, delivery) =
        (message.to.clone(), ChannelJson::from_message(message), DeliveryJson::from_message(state, message));
    let detail = detail(state, message);
    OrderMessageJson { id: message.id, to, way, about, detail, at: Time(message.created_at_ms), delivery }
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/letters", tag = "Holds and orders",
    summary = "List the e-mails about an order",
    description = "With their delivery state. Kept for 30 days.",
    params(SortParam),
    responses((status = 200, description = "A page of e-mails", body = Page<OrderMessageJson>)))]
pub(crate) async fn of_order(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, SortParam { sort }) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let limit = query.limit()?;
    app.must_find(|state| state.order(id).filter(|order| order.organization == organization).map(|_| ())).await?;
    let state = app.cluster.state();
    let messages = query.sorted(sort, state.messages_of_order(id), |message| message.id)?;
    Ok(ApiResponse::ok(&page(messages, limit, |message| message.id, |message| order_message_json(&state, message)))?
        .at_index(state.index())
        .with_body_etag())
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/letters", tag = "Holds and orders",
    summary = "Resend an order's tickets",
    description = "To the order's current e-mail address. To correct the address, change the order first.",
    responses((status = 202, description = "The e-mail will be sent shortly")))]
pub(crate) async fn send(
    AxumState(app): AxumState<App>,
    Id(order): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    Ok(app.commit(&request, organization, SendTickets { organization, order }).await?.accepted())
}
