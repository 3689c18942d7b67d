//! What people are told by mail: in which words, whether it was sent, and sending an order's tickets anew.
//!
//! What a letter says is made when it is read or sent: no link that can be followed lies in the state.
//!
//! | file | what |
//! |---|---|
//! | `sheet` `waitlist` | what each is about |
//! | `wording` `templates` `originals` `words` | in whose words; how these are filled in; the product's own; those in no template |
//! | `looks` `dress` `linked` | as text and as a page; an organization's colour and mark; what staff write |
//! | `outbox` | what was written, and whether it was sent |
//! | `short` | as a text message and a notification |
//! | `editor` | organizations write their own |
//! | `messages` `settings` | what staff write to people with tickets; reminders and thanks |
//! | `sale` `queue` | being told when tickets go on sale; the link to join a queue with |
//! | `unsubscribing` | the way out of what is part of no order |
//! | `night` `quiet_hours` | what waits for the morning, and when that is |
//!
//! Deliberately not here: when one is written (`booking::letters`), and SMTP (`node`).

mod desk;
pub(crate) mod dress;
pub(crate) mod editor;
pub(crate) mod linked;
pub(crate) mod looks;
pub(crate) mod messages;
mod night;
pub(crate) mod originals;
pub(crate) mod outbox;
mod queue;
pub(crate) mod quiet_hours;
pub(crate) mod sale;
pub(crate) mod settings;
pub(crate) mod sheet;
pub(crate) mod short;
pub(crate) mod templates;
pub(crate) mod unsubscribing;
mod waitlist;
mod wording;
pub(crate) mod words;

use axum::extract::State as Shared;
use booking::State;
use booking::command::{FindOrders, ReportTemplate, SendTickets};
use booking::contacts::Way;
use booking::ids::{MailId, OrderId};
use booking::letters::showtime::Turn;
use booking::letters::{Delivery, Letter, Mail};
use raft::Answer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::books::invoice_pdf;
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::outcome::Outcome;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::tickets::qr::Squares;
use crate::time::Time;
use crate::{audit, people};
use dress::Dress;
pub use night::held_until;
use sheet::{Links, Sheet};
use wording::{Said, speak};
use words::{Words, fill};

/// The `Content-ID` of an organization's mark within an e-mail.
pub const LOGO_ID: &str = "logo@usher";
/// That of a QR code for banking apps.
pub const QR_ID: &str = "pay@usher";

/// A letter in words, to be sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Written {
    /// On whose behalf: an organizer's name; empty if it is the cluster's own.
    pub from: String,
    /// The subject.
    pub subject: String,
    /// All of it as text.
    pub text: String,
    /// The same as a page of HTML.
    pub html: String,
    /// The order's dates as iCalendar, if it is about some.
    pub calendar: Option<String>,
    /// The picture that the page shows as [`LOGO_ID`]: the hash of its file, a JPEG.
    pub logo: Option<[u8; 32]>,
    /// The picture that the page shows as [`QR_ID`], a PNG.
    pub qr: Option<Vec<u8>>,
    /// An invoice to attach: the name of its file, and the PDF.
    pub invoice: Option<(String, Vec<u8>)>,
    /// Where one unsubscribes from such letters, if one can.
    pub unsubscribe: Option<String>,
}

/// What a letter says. One that somebody has sent to see it says that it is none.
fn sent(state: &State, mail: &Mail, sheet: &Sheet, dress: &Dress) -> (Said, Option<ReportTemplate>) {
    let (said, broken) = speak(state, mail, sheet, dress);
    if let Letter::Trial(..) = mail.letter {
        let subject = fill(Words::of(Some(sheet.language)).trial, &[("subject", &said.subject)]);
        return (Said { subject, ..said }, broken);
    }
    (said, broken)
}

/// A letter in words, as it is to be sent now; none if what it is about is over.
pub(crate) fn write(app: &App, mail: &Mail) -> Option<Written> {
    let state = app.cluster.state();
    if let Letter::Link(id, _) = mail.letter {
        state.link(id).filter(|link| link.ends_at_ms > state.now_ms())?;
    }
    let may = |organization| state.may_write(organization, &mail.to);
    if mail.letter.is_optional() && !mail.organization.is_some_and(may) {
        return None;
    }
    let sheet = Sheet::of(app, &state, mail, Links::Shown)?;
    let dress = Dress::of(&state, mail.organization.filter(|_| !sheet.from.is_empty()));
    let (said, broken) = sent(&state, mail, &sheet, &dress);
    if let Some(broken) = broken {
        tracing::warn!(organization = %broken.id.organization, template = %broken.id, "own words for an e-mail do not work: the original is sent");
        audit::later(app, broken);
    }
    let text = looks::text(&sheet, &said.text);
    let html = said.html.unwrap_or_else(|| looks::html(&sheet, &dress, (&said.subject, &said.text)));
    let logo = dress.logo.map(|logo| logo.file).filter(|_| html.contains(LOGO_ID));
    let unsubscribe = sheet.exit.as_ref().map(|exit| exit.link.clone());
    let (from, subject, calendar) = (sheet.from, said.subject, sheet.calendar);
    // What follows takes its time.
    drop(state);
    let qr = sheet.qr.and_then(|(_, text)| Squares::of(&text)?.png());
    let invoice = sheet.invoice.and_then(|invoice| {
        let name: String = invoice.number().chars().map(|c| if c.is_ascii_alphanumeric() { c } else { '-' }).collect();
        Some((format!("{name}.pdf"), invoice_pdf::write(&app.fonts, &invoice)?))
    });
    Some(Written { from, subject, text, html, calendar, logo, qr, invoice, unsubscribe })
}

/// A letter as a text message to be sent now; none if what it is about is over.
pub(crate) fn text_message(app: &App, mail: &Mail) -> Option<String> {
    short::to_send(app, &app.cluster.state(), mail).map(|short| short.message())
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MailWay)]
enum WayJson {
    /// To an e-mail address.
    Email,
    /// As a text message, to `tel:` and a phone number.
    Sms,
    /// As a notification, to `push:` and the name of a browser.
    Push,
}

impl WayJson {
    fn of(mail: &Mail) -> Self {
        match mail.way() {
            Way::Email => Self::Email,
            Way::Sms => Self::Sms,
            Way::Push => Self::Push,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Delivery)]
struct DeliveryJson {
    /// `waiting` (to be sent, or readable here if there is no mail server), `sent`, or `failed`.
    state: &'static str,
    /// When it was sent or given up.
    #[serde(skip_serializing_if = "Option::is_none")]
    settled_at: Option<Time>,
    /// Why it failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<Box<str>>,
}

impl DeliveryJson {
    fn of(mail: &Mail) -> Self {
        let (settled_at, why) = match &mail.delivery {
            Delivery::Waiting => (None, None),
            Delivery::Sent { at_ms } => (Some(Time(*at_ms)), None),
            Delivery::Failed { at_ms, why } => (Some(Time(*at_ms)), Some(why.clone())),
        };
        Self { state: state_name(&mail.delivery), settled_at, why }
    }
}

fn state_name(delivery: &Delivery) -> &'static str {
    match delivery {
        Delivery::Waiting => "waiting",
        Delivery::Sent { .. } => "sent",
        Delivery::Failed { .. } => "failed",
    }
}

fn accepted<R>(answer: &Answer<R>) -> Result<Reply, Problem> {
    answer.accepted()?;
    Ok(Reply::accepted().answered(answer))
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OrderLetter)]
pub(crate) struct LetterJson {
    #[schema(value_type = String)]
    id: MailId,
    #[schema(value_type = String)]
    to: Box<str>,
    way: WayJson,
    /// `tickets`, `refund`, `payment_failed`, `passed_on` (to a ticket's new holder), `void` (to the holder of a
    /// cancelled ticket), `reseated`, `moved`, `postponed`, `cancelled` (the showtime), `reminder`, `thanks`, `message`
    /// (by staff), `transfer`, `gift_voucher`, `invoice`, `orders` (links that the buyer requested) or `trial` (a test of a template).
    about: &'static str,
    at: Time,
    #[serde(flatten)]
    delivery: DeliveryJson,
}

fn letter(mail: &Mail) -> LetterJson {
    let about = match &mail.letter {
        Letter::Link(..)
        | Letter::PasswordSet
        | Letter::AddressChanged
        | Letter::SecondFactorRemoved
        | Letter::PasskeyAdded => "account",
        Letter::Waitlist(..) => "waitlist",
        Letter::Tickets(_) => "tickets",
        Letter::Refund(..) | Letter::Repaid(..) => "refund",
        Letter::Transfer(..) => "transfer",
        Letter::Gift(_) => "gift_voucher",
        Letter::Invoice(..) | Letter::InvoiceDue(..) => "invoice",
        Letter::PaymentFailed(_) => "payment_failed",
        Letter::PassedOn(..) => "passed_on",
        Letter::Showtime(news) => match news.turn {
            Turn::Moved(_) => "moved",
            Turn::Postponed => "postponed",
            Turn::Cancelled => "cancelled",
        },
        Letter::Orders(_) => "orders",
        Letter::Reseated(..) => "reseated",
        Letter::Void(..) => "void",
        Letter::Trial(..) => "trial",
        Letter::SaleOpens(..) => "sale_opens",
        Letter::Reminder(_) => "reminder",
        Letter::Thanks(_) => "thanks",
        Letter::Message(_) => "message",
        Letter::Reservation(_) => "reservation",
        Letter::Report(_) => "report",
        Letter::QueueLink(..) => "queue",
    };
    let (to, way, delivery) = (mail.to.clone(), WayJson::of(mail), DeliveryJson::of(mail));
    LetterJson { id: mail.id, to, way, about, at: Time(mail.at_ms), delivery }
}

#[utoipa::path(get, path = "/api/v1/orders/{order}/letters", tag = "Holds and orders",
    summary = "List the e-mails about an order",
    description = "With their delivery state. Kept for 30 days.",
    params(Sorted),
    responses((status = 200, description = "A page of e-mails", body = Page<LetterJson>)))]
pub(crate) async fn of_order(
    Shared(app): Shared<App>,
    Id(id): Id<OrderId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let limit = query.limit()?;
    query.only(&["sort"])?;
    app.must_find(|state| state.order(id).filter(|order| order.organization == organization).map(|_| ())).await?;
    let state = app.cluster.state();
    let letters = query.sorted(state.mails_of(id), |mail| mail.id)?;
    Ok(Reply::ok(&page(letters, limit, |mail| mail.id, |mail| letter(mail)))?.at(state.index()).hashed())
}

#[utoipa::path(post, path = "/api/v1/orders/{order}/letters", tag = "Holds and orders",
    summary = "Resend an order's tickets",
    description = "To the order's current e-mail address. To correct the address, change the order first.",
    responses((status = 202, description = "The e-mail will be sent shortly")))]
pub(crate) async fn send(Shared(app): Shared<App>, Id(order): Id<OrderId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let command = SendTickets { organization, order };
    accepted(&app.propose(&action, organization, command).await?)
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct FindBody {
    #[schema(value_type = String, format = "email", max_length = 200)]
    email: Box<str>,
}

#[utoipa::path(post, path = "/api/v1/orders/find", tag = "Holds and orders",
    summary = "Request links to your orders by e-mail",
    description = "Sends one e-mail with links to all upcoming orders of this address, if there are any. The response \
        does not reveal whether there are. Up to three e-mails an hour are sent to an address.",
    request_body = FindBody, responses((status = 202, description = "An e-mail will be sent if there are orders")))]
pub(crate) async fn find(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let body: FindBody = action.json()?;
    // Orders of earlier versions may have an address that was not put right.
    let as_typed = app.cluster.state().coming_orders(&body.email).next().is_some();
    let email = if as_typed { body.email } else { people::meant(&body.email) };
    app.lookups.admit(&email, action.peer())?;
    accepted(&app.propose(&action, None, FindOrders { email }).await?)
}
