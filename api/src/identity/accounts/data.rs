//! `GET /api/v1/account/data`: everything known about the caller, as a file (GDPR, articles 15 and 20).

use std::collections::BTreeSet;

use axum::extract::State as AxumState;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use booking::ids::{MessageId, OrderId};
use booking::messages::contacts::ContactId;
use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use super::sessions::{self, SessionJson};
use super::{AccountJson, account_json, orders};
use crate::app::App;
use crate::customers::personal_data;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::identity::openid::grants::{self, GrantJson};
use crate::json::time::Time;
use crate::selling::orders::view::{OrderJson, OrderViewer, view as order};

/// Orders read per batch, which bounds how long the state is locked.
const BATCH_SIZE: usize = 100;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = LetterJson)]
pub(crate) struct SentMessageJson {
    at: Time,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AccountData)]
pub(crate) struct DataJson<'a> {
    /// On a known device, it stands for the address and has no name.
    account: AccountJson,
    sessions: Vec<SessionJson>,
    /// Applications with access to the account.
    grants: Vec<GrantJson>,
    /// E-mails sent in the last 30 days.
    letters: Vec<SentMessageJson>,
    /// Phone numbers that get text messages about the orders.
    #[schema(value_type = Vec<String>)]
    phones: BTreeSet<Box<str>>,
    /// Orders with the account or its e-mail address, newest first.
    orders: Vec<OrderJson<'a>>,
    /// What else each organization keeps, such as `memberships` and `waitlists`.
    #[schema(value_type = Vec<Object>)]
    organizations: Vec<Value>,
}

#[utoipa::path(get, path = "/api/v1/account/data", tag = "Accounts", summary = "Download your personal data",
    description = "Everything except passwords, tokens, and the staff's own notes and tags on customers and orders.",
    responses((status = 200, description = "Your data", body = DataJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<Response, Problem> {
    let signed_in = request.caller.must_have_proved()?;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    let mut all_orders = Vec::new();
    let mut after: Option<OrderId> = None;
    loop {
        let (batch, _) = orders::orders_page(&app, &signed_in.user, after, BATCH_SIZE)?;
        let is_last = batch.len() < BATCH_SIZE;
        after = batch.last().map(|(_, order)| order.id);
        all_orders.extend(batch);
        if is_last {
            break;
        }
    }
    // A copy, because all messages are searched.
    let copy = app.cluster.detach();
    let state = copy.state();
    let user = &signed_in.user;
    let own_orders: Vec<_> = all_orders.iter().map(|(_, order)| order).collect();
    let messages = state
        .messages_from(MessageId(0))
        .filter(|message| user.has_email(&message.to))
        .map(|message| SentMessageJson { at: Time(message.created_at_ms) });
    let contacts = all_orders.iter().filter_map(|(_, order)| state.contact(ContactId::Order(order.id)));
    let phones = contacts.filter_map(|contact| contact.phone.clone());
    let data = DataJson {
        account: account_json(&app, state, state.user(user.id).unwrap_or(user)),
        organizations: personal_data::of_address(&app, state, &user.email, &own_orders),
        sessions: sessions::sessions_json(state, signed_in),
        grants: grants::grants_json(state, user.id),
        letters: messages.collect(),
        phones: phones.collect(),
        orders: Vec::new(),
    };
    let index = copy.index();
    let orders = all_orders.iter().map(|(showtimes, one)| order(&app, one, showtimes, OrderViewer::Buyer)).collect();
    let mut response = ApiResponse::ok(&DataJson { orders, ..data })?.at_index(index).into_response();
    let name = HeaderValue::from_static("attachment; filename=\"my-data.json\"");
    response.headers_mut().insert(header::CONTENT_DISPOSITION, name);
    Ok(response)
}
