//! Contact details other than e-mail for an order or a waitlist entry: a phone number for text messages, and browser
//! subscriptions for push notifications. `phone` parses phone numbers. The `booking` crate decides which messages use
//! which channel.

pub(crate) mod phone;

use std::borrow::Cow;

use axum::extract::State as AxumState;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::State;
use booking::command::{ChangeContact, ContactChange, Subscribe};
use booking::identity::api_keys::Scope;
use booking::ids::{EntryId, HoldId, OrderId, OrganizationId, ShowtimeId};
use booking::messages::consent::SubscriptionId;
use booking::messages::contacts::{Channel, ContactId, PushSubscription};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::selling::orders::view::OrderViewer;
use crate::selling::{orders, waitlist};

/// Send exactly one of the fields.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ContactPatch)]
pub(crate) struct ContactBody {
    /// Send text messages to this number. Without a country code, the venue's country is assumed. An empty string stops
    /// text messages. A number that has replied STOP is tried again.
    #[schema(value_type = Option<String>, max_length = 64)]
    phone: Option<Box<str>>,
    /// `true` tries the present number again after it has replied STOP.
    resume: Option<bool>,
    /// Show notifications in this browser.
    subscribe: Option<SubscriptionBody>,
    /// The `endpoint` of a browser that should no longer show notifications.
    #[schema(value_type = Option<String>, max_length = 1000)]
    unsubscribe: Option<Box<str>>,
}

/// A browser's `PushSubscription` as `toJSON()` returns it.
#[derive(Debug, Deserialize, ToSchema)]
#[schema(as = PushSubscription)]
struct SubscriptionBody {
    #[schema(value_type = String, max_length = 1000)]
    endpoint: Box<str>,
    keys: KeysBody,
    /// The `applicationServerKey` it was created with, in base64url.
    #[schema(value_type = String)]
    server_key: Box<str>,
}

/// Encryption keys in base64url.
#[derive(Debug, Deserialize, ToSchema)]
#[schema(as = PushSubscriptionKeys)]
struct KeysBody {
    #[schema(value_type = String)]
    p256dh: Box<str>,
    #[schema(value_type = String)]
    auth: Box<str>,
}

/// How a person is notified in addition to e-mail.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Contact)]
struct ContactJson {
    /// Phone number for text messages. At a shared address, the buyer sees only its last digits.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    phone: Option<Box<str>>,
    /// The number of browsers that show notifications.
    browsers: usize,
}

fn violation(pointer: &str, detail: impl Into<Cow<'static, str>>) -> Problem {
    Kind::RuleViolated.detail(detail).with("pointer", pointer)
}

impl SubscriptionBody {
    fn to_subscription(&self, app: &App) -> Result<PushSubscription, Problem> {
        if app.config.push.endpoint(&self.endpoint).is_none() {
            return Err(violation("/subscribe/endpoint", "this is not a push service that Usher can send to"));
        }
        let signer =
            app.tokens.valid_keys().find(|keys| keys.push().is_some_and(|push| *push.public() == *self.server_key));
        let unknown = || violation("/subscribe/server_key", "this is not the cluster's current key: subscribe again");
        let bytes = |pointer: &str, text: &str| {
            let bytes = URL_SAFE_NO_PAD.decode(text.trim_end_matches('='));
            bytes.map_err(|_| violation(pointer, "expected base64url"))
        };
        let auth = bytes("/subscribe/keys/auth", &self.keys.auth)?;
        let auth = auth.try_into().map_err(|_| violation("/subscribe/keys/auth", "expected 16 bytes"))?;
        Ok(PushSubscription {
            endpoint: self.endpoint.clone(),
            key: bytes("/subscribe/keys/p256dh", &self.keys.p256dh)?.into(),
            auth,
            signer: signer.ok_or_else(unknown)?.key_id().into(),
        })
    }
}

/// Parses a phone number. Without a country code, the country of the showtime's venue is assumed.
pub(crate) fn parse_phone(
    app: &App,
    state: &State,
    showtime: Option<ShowtimeId>,
    input: &str,
    pointer: &str,
) -> Result<Box<str>, Problem> {
    let plan = showtime.and_then(|id| state.showtime(id)).and_then(|showtime| state.plan(showtime.details.plan));
    let country = plan.and_then(|plan| state.venue(plan.venue)).map_or("", |venue| &*venue.details.country);
    let detail = "expected a complete phone number, with its country code (such as +49) if it is from another country";
    let number = phone::parse(input, country).ok_or_else(|| violation(pointer, detail))?;
    // Buyers choose the number and the house pays, so foreign numbers have to be allowed first.
    let is_served = match &*app.config.sms_countries {
        [] => phone::calling_code(country).is_some_and(|code| number.starts_with(&format!("+{code}"))),
        countries => phone::is_in_countries(&number, countries),
    };
    if !is_served {
        let detail = "text messages are sent only to the countries in sms.countries, or else to that of the venue";
        return Err(violation(pointer, detail).with_reason("country-not-served"));
    }
    Ok(number)
}

fn must_offer(app: &App, channel: Channel, pointer: &str, channel_name: &str) -> Result<(), Problem> {
    if app.offers_channel(channel) {
        Ok(())
    } else {
        Err(violation(pointer, format!("this cluster does not send {channel_name}")))
    }
}

impl ContactBody {
    /// Converts the body to the single change that it requests.
    fn into_change(self, app: &App, id: ContactId, showtime: Option<ShowtimeId>) -> Result<ContactChange, Problem> {
        match self {
            Self { phone: Some(input), resume: None, subscribe: None, unsubscribe: None } => {
                if input.trim().is_empty() {
                    return Ok(ContactChange::Phone(None));
                }
                must_offer(app, Channel::Sms, "/phone", "text messages")?;
                parse_phone(app, &app.cluster.state(), showtime, &input, "/phone")
                    .map(|phone| ContactChange::Phone(Some(phone)))
            }
            Self { phone: None, resume: Some(true), subscribe: None, unsubscribe: None } => {
                let phone = app.cluster.state().sms_phone(id).map(Box::from);
                Ok(ContactChange::Phone(Some(
                    phone.ok_or_else(|| violation("/resume", "there is no number to try again"))?,
                )))
            }
            Self { phone: None, resume: None, subscribe: Some(browser), unsubscribe: None } => {
                must_offer(app, Channel::Push, "/subscribe", "notifications")?;
                browser.to_subscription(app).map(|browser| ContactChange::AddBrowser(Box::new(browser)))
            }
            Self { phone: None, resume: None, subscribe: None, unsubscribe: Some(endpoint) } => {
                Ok(ContactChange::RemoveBrowser(PushSubscription::id_for_endpoint(&endpoint)))
            }
            Self { .. } => {
                Err(Problem::malformed("body", "", "expected exactly one of phone, resume, subscribe and unsubscribe"))
            }
        }
    }
}

async fn change_contact(
    app: &App,
    request: &WriteRequest,
    id: ContactId,
    showtime: Option<ShowtimeId>,
    organization: Option<OrganizationId>,
    tenant: OrganizationId,
) -> Result<ApiResponse, Problem> {
    let change = request.json::<ContactBody>()?.into_change(app, id, showtime)?;
    if let (ContactChange::Phone(Some(_)), None) = (&change, organization) {
        // The number may belong to someone else, so the message rate limit applies.
        request.limit_message_rate(app)?;
    }
    if let ContactChange::Phone(Some(number)) = &change
        && app.cluster.state().has_stopped_texts(tenant, number)
    {
        // If its owner has not replied START, the gateway refuses the next message and the number is stopped again.
        let lift = Subscribe { id: SubscriptionId::from_phone(tenant, number), subscribed: true };
        app.cluster.propose(tenant, request.command_request(idempotency::minted(), lift)).await?.accepted()?;
    }
    let written = app.write(request, tenant, ChangeContact { id, organization, change }).await?;
    let state = app.cluster.state();
    let (mut phone, browsers) =
        state.contact(id).map_or_default(|current| (current.phone.clone(), current.browsers.len()));
    if let (ContactId::Order(order), None) = (id, organization) {
        phone = state.order(order).and_then(|order| orders::view::text_messages_to(&state, order, OrderViewer::Buyer));
    }
    written.ok(&ContactJson { phone, browsers })
}

#[utoipa::path(patch, path = "/api/v1/orders/{order}/contact", tag = "Holds and orders",
    summary = "Choose how to be notified about an order",
    description = "In addition to e-mail: by text message when tickets are issued or a date or seats change, and by \
        browser notification when seats change. The tickets are sent to a new phone number.",
    request_body = ContactBody,
    responses((status = 200, description = "The buyer's contact details", body = ContactJson)))]
pub(crate) async fn of_order(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrderId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (organization, tenant) = orders::authorize_change(&app, &request, id).await?;
    let showtime = app.cluster.state().order(id).and_then(|order| order.parts.first()).map(|part| part.showtime);
    change_contact(&app, &request, ContactId::Order(id), showtime, organization, tenant).await
}

#[utoipa::path(patch, path = "/api/v1/waitlist/{entry}/contact", tag = "Waitlist",
    summary = "Choose how to be notified about waitlist offers",
    description = "In addition to e-mail: by text message or browser notification.", request_body = ContactBody,
    responses((status = 200, description = "The contact details", body = ContactJson)))]
pub(crate) async fn of_entry(
    AxumState(app): AxumState<App>,
    Id(id): Id<EntryId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = waitlist::authorize_entry(&request.caller, id, Scope::Sell)?;
    let (entry, tenant) = waitlist::find(&app, id, organization).await?;
    change_contact(&app, &request, ContactId::Entry(id), Some(entry.showtime), organization, tenant).await
}

/// The buyer's phone number in international form, if they asked for text messages. Called before the order is placed,
/// so that an invalid number fails the request first.
pub(crate) async fn requested_phone(
    app: &App,
    is_wanted: bool,
    input: Option<&str>,
    hold: Option<HoldId>,
) -> Result<Option<Box<str>>, Problem> {
    if !is_wanted {
        return Ok(None);
    }
    must_offer(app, Channel::Sms, "/text_messages", "text messages")?;
    // The hold may have just been created through another node.
    let showtime = app.find(|state| hold.and_then(|id| state.hold(id)).map(|hold| hold.showtime)).await?;
    parse_phone(app, &app.cluster.state(), showtime, input.unwrap_or_default(), "/buyer/phone").map(Some)
}

/// Where an order's text messages go if the buyer's number becomes `input`: that number in international form, or an
/// empty string if it cannot get any.
pub(crate) fn corrected_phone(
    app: &App,
    request: &WriteRequest,
    id: OrderId,
    staff: Option<OrganizationId>,
    input: &str,
) -> Result<Box<str>, Problem> {
    let (phone, is_redirected) = {
        let state = app.cluster.state();
        let showtime = state.order(id).and_then(|order| order.parts.first()).map(|part| part.showtime);
        let phone = parse_phone(app, &state, showtime, input, "/buyer/phone").unwrap_or_default();
        let is_redirected = state.sms_phone(ContactId::Order(id)).is_some_and(|current| *current != *phone);
        (phone, is_redirected)
    };
    if is_redirected && !phone.is_empty() && staff.is_none() {
        request.limit_message_rate(app)?;
    }
    Ok(phone)
}

/// Stores an order's phone number. Repeating this has no further effect, so it does not need the client's idempotency
/// key.
pub(crate) async fn save_phone(
    app: &App,
    request: &WriteRequest,
    order: OrderId,
    tenant: OrganizationId,
    phone: Box<str>,
) -> Result<(), Problem> {
    let change = ContactChange::Phone(Some(phone));
    let change = ChangeContact { id: ContactId::Order(order), organization: None, change };
    let proposal = request.command_request(idempotency::minted(), change);
    app.cluster.propose(tenant, proposal).await?.accepted()
}
