//! How people are reached besides by e-mail, about an order or a place on a waitlist: a phone number for text messages, and browsers
//! that show notifications. `phone`: numbers as people type them. Deliberately not here: which messages go by which way
//! (`booking::contacts`), and what notifications are (`push`).

pub(crate) mod phone;

use std::borrow::Cow;

use axum::extract::State as Shared;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::State;
use booking::command::{ChangeContact, ContactChange};
use booking::contacts::{ContactId, Subscription, Way};
use booking::ids::{EntryId, HoldId, OrderId, OrganizationId, ShowtimeId};
use booking::keys::Scope;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::{idempotency, orders, waitlist};

/// Exactly one member.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ContactPatch)]
pub(crate) struct ContactBody {
    /// Send text messages to this number. Without a country code, it is in the venue's country. Empty to stop them.
    #[schema(value_type = Option<String>, max_length = 64)]
    phone: Option<Box<str>>,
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

/// How somebody is notified in addition to e-mail.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Contact)]
struct ContactJson {
    /// Phone number for text messages.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    phone: Option<Box<str>>,
    /// Browsers that show notifications.
    browsers: usize,
}

fn wrong(pointer: &str, detail: impl Into<Cow<'static, str>>) -> Problem {
    Kind::RuleViolated.detail(detail).with("pointer", pointer)
}

impl SubscriptionBody {
    fn read(&self, app: &App) -> Result<Subscription, Problem> {
        if app.config.push.endpoint(&self.endpoint).is_none() {
            return Err(wrong("/subscribe/endpoint", "this is not a push service that Usher can send to"));
        }
        let signer = app.tokens.good().find(|from| from.push().is_some_and(|push| *push.public() == *self.server_key));
        let unknown = || wrong("/subscribe/server_key", "this is not the cluster's current key: subscribe again");
        let bytes = |pointer: &str, text: &str| {
            let bytes = URL_SAFE_NO_PAD.decode(text.trim_end_matches('='));
            bytes.map_err(|_| wrong(pointer, "expected base64url"))
        };
        let auth = bytes("/subscribe/keys/auth", &self.keys.auth)?;
        let auth = auth.try_into().map_err(|_| wrong("/subscribe/keys/auth", "expected 16 bytes"))?;
        Ok(Subscription {
            endpoint: self.endpoint.clone(),
            key: bytes("/subscribe/keys/p256dh", &self.keys.p256dh)?.into(),
            auth,
            signer: signer.ok_or_else(unknown)?.key_id().into(),
        })
    }
}

/// A phone number as it was typed, with the country of a showtime's venue if it has none.
fn number(state: &State, showtime: Option<ShowtimeId>, typed: &str, pointer: &str) -> Result<Box<str>, Problem> {
    let plan = showtime.and_then(|id| state.showtime(id)).and_then(|showtime| state.plan(showtime.details.plan));
    let country = plan.and_then(|plan| state.venue(plan.venue)).map_or("", |venue| &*venue.details.country);
    let detail = "expected a phone number, with its country code (such as +49) if it is from another country";
    phone::read(typed, country).ok_or_else(|| wrong(pointer, detail))
}

fn must_offer(app: &App, way: Way, pointer: &str, what: &str) -> Result<(), Problem> {
    if app.offers(way) { Ok(()) } else { Err(wrong(pointer, format!("this cluster does not send {what}"))) }
}

impl ContactBody {
    /// The one change that is asked for.
    fn read(self, app: &App, showtime: Option<ShowtimeId>) -> Result<ContactChange, Problem> {
        match self {
            Self { phone: Some(typed), subscribe: None, unsubscribe: None } => {
                if typed.trim().is_empty() {
                    return Ok(ContactChange::Phone(None));
                }
                must_offer(app, Way::Sms, "/phone", "text messages")?;
                number(&app.cluster.state(), showtime, &typed, "/phone").map(|phone| ContactChange::Phone(Some(phone)))
            }
            Self { phone: None, subscribe: Some(browser), unsubscribe: None } => {
                must_offer(app, Way::Push, "/subscribe", "notifications")?;
                browser.read(app).map(|browser| ContactChange::Browser(Box::new(browser)))
            }
            Self { phone: None, subscribe: None, unsubscribe: Some(endpoint) } => {
                Ok(ContactChange::WithoutBrowser(Subscription::name(&endpoint)))
            }
            Self { .. } => {
                Err(Problem::malformed("body", "", "expected exactly one of phone, subscribe and unsubscribe"))
            }
        }
    }
}

async fn change(
    app: &App,
    action: &Action,
    (id, showtime): (ContactId, Option<ShowtimeId>),
    (organization, lane): (Option<OrganizationId>, OrganizationId),
) -> Result<Reply, Problem> {
    let change = action.json::<ContactBody>()?.read(app, showtime)?;
    if let (ContactChange::Phone(Some(_)), None) = (&change, organization) {
        // It may be anybody's.
        action.sends_letter(app)?;
    }
    let command = ChangeContact { id, organization, change };
    let answer = app.propose(action, lane, command).await?;
    answer.accepted()?;
    app.cluster.wait_applied(answer.index, crate::app::BEHIND).await?;
    let contact = app.cluster.state().contact(id).cloned();
    let (phone, browsers) = contact.map(|now| (now.phone.clone(), now.browsers.len())).unwrap_or_default();
    Ok(Reply::ok(&ContactJson { phone, browsers })?.answered(&answer))
}

#[utoipa::path(patch, path = "/api/v1/orders/{order}/contact", tag = "Holds and orders",
    summary = "Choose how to be notified about an order",
    description = "In addition to e-mail: by text message when tickets are issued or a date or seats change, and by \
        browser notification when seats change. The tickets are sent to a new phone number.",
    request_body = ContactBody,
    responses((status = 200, description = "The buyer's contact details", body = ContactJson)))]
pub(crate) async fn of_order(Shared(app): Shared<App>, Id(id): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let (organization, lane) = orders::acting(&app, &action, id).await?;
    let showtime = app.cluster.state().order(id).and_then(|order| order.parts.first()).map(|part| part.showtime);
    change(&app, &action, (ContactId::Order(id), showtime), (organization, lane)).await
}

#[utoipa::path(patch, path = "/api/v1/waitlist/{entry}/contact", tag = "Waitlist",
    summary = "Choose how to be notified about waitlist offers",
    description = "In addition to e-mail: by text message or browser notification.", request_body = ContactBody,
    responses((status = 200, description = "The contact details", body = ContactJson)))]
pub(crate) async fn of_entry(Shared(app): Shared<App>, Id(id): Id<EntryId>, action: Action) -> Result<Reply, Problem> {
    let organization = waitlist::actor(&action.caller, id, Scope::Sell)?;
    let (entry, lane) = waitlist::find(&app, id, organization).await?;
    change(&app, &action, (ContactId::Entry(id), Some(entry.showtime)), (organization, lane)).await
}

/// The number that text messages about an order go to, if its buyer wants them: checked before anything is bought.
pub(crate) async fn wanted(
    app: &App,
    is_wanted: bool,
    typed: Option<&str>,
    hold: Option<HoldId>,
) -> Result<Option<Box<str>>, Problem> {
    if !is_wanted {
        return Ok(None);
    }
    must_offer(app, Way::Sms, "/text_messages", "text messages")?;
    // The hold may have been placed a moment ago through another node.
    let showtime = app.find(|state| hold.and_then(|id| state.hold(id)).map(|hold| hold.showtime)).await?;
    number(&app.cluster.state(), showtime, typed.unwrap_or_default(), "/buyer/phone").map(Some)
}

/// Takes the number down. Said twice it is the same, so it needs no mark of its own.
pub(crate) async fn reach(
    app: &App,
    action: &Action,
    order: OrderId,
    lane: OrganizationId,
    phone: Box<str>,
) -> Result<(), Problem> {
    let change = ContactChange::Phone(Some(phone));
    let change = ChangeContact { id: ContactId::Order(order), organization: None, change };
    let request = action.request(idempotency::minted(), change);
    app.cluster.propose(lane, request).await?.accepted()
}
