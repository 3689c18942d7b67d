//! `/api/v1/showtimes/{showtime}/messages`: announcements from staff to ticket holders. Counts the recipients,
//! previews, sends and reports progress. The recipients are selected in `booking::messages::mailings`.

use std::collections::{BTreeMap, HashMap, HashSet};

use axum::extract::State as AxumState;
use booking::command::{SendAnnouncement, StopAnnouncement};
use booking::ids::{MailingId, OrganizationId, ShowtimeId};
use booking::messages::contacts::Channel;
use booking::messages::mailings::audience::Recipient;
use booking::messages::mailings::{Announcement, Audience, Mailing, MailingStatus};
use booking::{Added, State};
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::editor::inline_pictures;
use super::mail_server::delays;
use crate::app::App;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::names;
use crate::json::time::Time;

/// Who gets the message: choose at most one; by default everybody.
#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Audience)]
struct AudienceJson {
    /// Only ticket holders in this section (ID or name).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    section: Option<Box<str>>,
    /// Only ticket holders in this price tier (ID or name).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    tier: Option<Box<str>>,
    /// Only holders of tickets that were not scanned yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    not_scanned: bool,
}

impl AudienceJson {
    fn from_audience(audience: &Audience) -> Self {
        let everybody = Self::default();
        match audience {
            Audience::Everybody => everybody,
            Audience::Section(name) => Self { section: Some(name.clone()), ..everybody },
            Audience::Tier(id) => Self { tier: Some(id.clone()), ..everybody },
            Audience::NotScanned => Self { not_scanned: true, ..everybody },
        }
    }

    /// Resolves the section or tier against the showtime's plan and prices.
    fn resolve(&self, view: &ShowtimeView) -> Result<Audience, Problem> {
        let missing = |field: &str, what: &str, name: &str| {
            Kind::NotFound.detail(format!("there is no {what} {name}")).with("pointer", format!("/audience/{field}"))
        };
        match (&self.section, &self.tier, self.not_scanned) {
            (None, None, false) => Ok(Audience::Everybody),
            (None, None, true) => Ok(Audience::NotScanned),
            (Some(name), None, false) => {
                let at = names::section(&view.plan, name).and_then(|at| view.plan.sections.get(usize::from(at)));
                at.map(|at| Audience::Section(at.name.clone())).ok_or_else(|| missing("section", "section", name))
            }
            (None, Some(name), false) => {
                let tier = names::tier(&view.showtime.details.prices, name);
                tier.map(Audience::Tier).ok_or_else(|| missing("tier", "price tier", name))
            }
            _ => Err(Problem::malformed("body", "/audience", "choose a section, a price tier or not_scanned")),
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = SendMessage)]
pub(crate) struct MessageBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    subject: Box<str>,
    /// Plain text with empty lines between paragraphs. Web addresses become links. A greeting is added before it, and
    /// the date and a link to the tickets after it.
    #[schema(value_type = String, min_length = 1, max_length = 5_000)]
    text: Box<str>,
    #[serde(default)]
    audience: AudienceJson,
    /// Further showtimes of the event. A person with tickets for several gets one message, about the first listed.
    #[serde(default)]
    #[schema(value_type = Vec<String>, max_items = 1000)]
    showtimes: Vec<ShowtimeId>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AudiencePart)]
struct PartJson {
    #[schema(value_type = String)]
    id: Box<str>,
    #[schema(value_type = String)]
    name: Box<str>,
    people: u32,
}

/// Ticket holders with an e-mail address, each counted once.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AudienceCounts)]
pub(crate) struct CountsJson {
    people: u32,
    /// The number of people with a ticket that has not been scanned yet.
    not_scanned: u32,
    /// Sections with ticket holders.
    sections: Vec<PartJson>,
    /// Price tiers with ticket holders.
    tiers: Vec<PartJson>,
}

/// Assigns each recipient a number, which is the same for e-mail addresses that differ only in case.
fn people(recipients: &[Recipient]) -> Vec<u32> {
    let mut ids_by_address = HashMap::new();
    let number = |recipient: &Recipient| {
        let next = ids_by_address.len() as u32;
        *ids_by_address.entry(recipient.to.to_ascii_lowercase()).or_insert(next)
    };
    recipients.iter().map(number).collect()
}

fn count_distinct(mut people: Vec<u32>) -> u32 {
    people.sort_unstable();
    people.dedup();
    people.len() as u32
}

/// The number of distinct e-mail addresses in an audience.
fn count(recipients: &[Recipient], audience: &Audience) -> u32 {
    let included = people(recipients).into_iter().zip(recipients).filter(|(_, recipient)| audience.includes(recipient));
    count_distinct(included.map(|(person, _)| person).collect())
}

fn counts(state: &State, view: &ShowtimeView) -> CountsJson {
    let recipients = state.recipients(view.showtime.id);
    let (mut sections, mut tiers) = (BTreeMap::<&str, Vec<u32>>::new(), BTreeMap::<&str, Vec<u32>>::new());
    for (person, recipient) in people(&recipients).into_iter().zip(&recipients) {
        sections.entry(recipient.section).or_default().push(person);
        tiers.entry(recipient.tier).or_default().push(person);
    }
    let part = |id: &str, name: &str, people: Option<Vec<u32>>| {
        people.map(|people| PartJson { id: id.into(), name: name.into(), people: count_distinct(people) })
    };
    let in_sections =
        view.plan.sections.iter().filter_map(|item| part(&item.id, &item.name, sections.remove(&*item.name)));
    let in_tiers = view.showtime.details.prices.tiers.iter();
    CountsJson {
        people: count(&recipients, &Audience::Everybody),
        not_scanned: count(&recipients, &Audience::NotScanned),
        sections: in_sections.collect(),
        tiers: in_tiers.filter_map(|item| part(&item.id, &item.name, tiers.remove(&*item.id))).collect(),
    }
}

fn find_own_showtime(state: &State, organization: OrganizationId, id: ShowtimeId) -> Option<ShowtimeView> {
    ShowtimeView::current(state, id).filter(|view| view.showtime.organization == organization)
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/audience", tag = "Messages",
    summary = "Count the ticket holders you can write to",
    responses((status = 200, description = "The counts", body = CountsJson)))]
pub(crate) async fn audience(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Local)?).await?;
    let view = app.must_find(|state| find_own_showtime(state, organization, id)).await?;
    let copy = app.cluster.detach();
    Ok(ApiResponse::ok(&counts(copy.state(), &view))?.at_index(copy.index()).with_body_etag())
}

/// A message as one of its recipients sees it.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MessageExample)]
struct ExampleJson {
    subject: String,
    text: String,
    /// The message in HTML.
    html: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MessagePreview)]
pub(crate) struct PreviewJson {
    people: u32,
    /// Absent if there are no recipients. Its links do not work.
    #[serde(skip_serializing_if = "Option::is_none")]
    example: Option<ExampleJson>,
}

/// Parses and validates the announcement, and counts its recipients from this node's state.
async fn parse_announcement(
    app: &App,
    request: &WriteRequest,
    id: ShowtimeId,
) -> Result<(ShowtimeView, Announcement), Problem> {
    let organization = request.caller.authorized()?.organization;
    let body: MessageBody = request.json()?;
    let view = app.must_find(|state| find_own_showtime(state, organization, id)).await?;
    let audience = body.audience.resolve(&view)?;
    let mut listed = HashSet::from([id]);
    let further: Vec<_> = body.showtimes.into_iter().filter(|other| listed.insert(*other)).collect();
    let further_showtimes = Added((!further.is_empty()).then(|| further.iter().copied().collect()));
    let (subject, text) = (body.subject.trim().into(), body.text);
    let mut announcement = Announcement { subject, text, audience, recipient_count: 0, further_showtimes };
    announcement.check().map_err(|rejection| Problem::rejected(&rejection, None))?;
    let state = State::clone(&app.cluster.state());
    if !further.iter().all(|id| state.showtime(*id).is_some_and(|other| other.event == view.showtime.event)) {
        return Err(Kind::NotFound.detail("the event has no such showtime").with("pointer", "/showtimes"));
    }
    let all: Vec<_> = recipients(&state, id, &announcement).collect();
    announcement.recipient_count = count(&all, &announcement.audience);
    let people = u64::from(announcement.recipient_count);
    if let Some(max) = delays::mailing_capacity(app, &state).filter(|max| people > *max) {
        let detail = format!("the mail server's limits let a mailing reach {max} people in two days, not {people}");
        return Err(Kind::RuleViolated.detail(detail).with_reason("mailing-too-large").with("max", max));
    }
    Ok((view, announcement))
}

fn recipients<'a>(state: &'a State, first: ShowtimeId, message: &Announcement) -> impl Iterator<Item = Recipient<'a>> {
    let further = message.further_showtimes.as_deref().unwrap_or_default();
    std::iter::once(first).chain(further.iter().copied()).flat_map(|id| state.recipients(id))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/messages/preview", tag = "Messages",
    summary = "Preview a message to ticket holders", description = "Sends nothing.", request_body = MessageBody,
    responses((status = 200, description = "Number of recipients, and what one of them would read",
            body = PreviewJson)))]
pub(crate) async fn preview(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (_, announcement) = parse_announcement(&app, &request, id).await?;
    let (example, index) = {
        let copy = app.cluster.detach();
        let state = copy.state();
        let first = recipients(state, id, &announcement).find(|recipient| announcement.audience.includes(recipient));
        let example = first.and_then(|recipient| {
            app.messages.composer.preview_announcement(state, recipient.showtime, &announcement, &recipient)
        });
        (example, copy.index())
    };
    let example = match example {
        None => None,
        Some(email) => {
            let html = inline_pictures(&app, &email).await;
            Some(ExampleJson { text: email.text, html, subject: email.subject })
        }
    };
    Ok(ApiResponse::ok(&PreviewJson { people: announcement.recipient_count, example })?.at_index(index))
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MessageState)]
enum StateJson {
    /// The message is being sent.
    Sending,
    /// The message has been sent to all recipients.
    Sent,
    /// E-mails that have not been sent yet are being cancelled.
    Stopping,
    /// Sending was stopped before the message reached all recipients.
    Stopped,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Message)]
pub(crate) struct MessageJson {
    #[schema(value_type = String)]
    id: MailingId,
    #[schema(value_type = String)]
    subject: Box<str>,
    #[schema(value_type = String)]
    text: Box<str>,
    audience: AudienceJson,
    /// How many showtimes it is for.
    showtime_count: usize,
    state: StateJson,
    people: u32,
    /// The number of e-mails that were sent. Without a mail server, e-mails that are waiting in the outbox count as
    /// sent.
    sent: u32,
    /// The number of e-mails that could not be sent.
    failed: u32,
    /// The number of e-mails that are still in the outbox.
    waiting: u32,
    /// The number of e-mails that a mail server has accepted.
    accepted: u32,
    at: Time,
}

pub(crate) fn mailing_json(app: &App, state: &State, mailing: &Mailing) -> Option<MessageJson> {
    let announcement = mailing.announcement()?;
    let deliveries = state.deliveries(mailing.id);
    // Without a mail server, messages stay in the outbox to be read there, so they count as sent.
    let waiting = if app.config.sends(state, Channel::Email) { deliveries.waiting } else { 0 };
    let status = match mailing.status {
        MailingStatus::Writing(_) => StateJson::Sending,
        MailingStatus::Written { .. } if waiting > 0 => StateJson::Sending,
        MailingStatus::Written { .. } => StateJson::Sent,
        MailingStatus::Stopping(..) => StateJson::Stopping,
        MailingStatus::Stopped { .. } => StateJson::Stopped,
    };
    Some(MessageJson {
        id: mailing.id,
        subject: announcement.subject.clone(),
        text: announcement.text.clone(),
        audience: AudienceJson::from_audience(&announcement.audience),
        showtime_count: mailing.showtimes().count(),
        state: status,
        people: announcement.recipient_count,
        sent: mailing.written.saturating_sub(waiting + deliveries.failed),
        failed: deliveries.failed,
        waiting: deliveries.waiting,
        accepted: mailing.written.saturating_sub(deliveries.waiting + deliveries.failed),
        at: Time(mailing.at_ms),
    })
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/messages", tag = "Messages",
    summary = "Send a message to ticket holders",
    description = "To everybody, a section, a price tier, or those who have not been admitted yet. A person with \
        several tickets gets one message. If a ticket was transferred, its new holder gets the message.",
    request_body = MessageBody, responses((status = 201, description = "The message", body = MessageJson)))]
pub(crate) async fn send(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let (view, message) = parse_announcement(&app, &request, showtime).await?;
    if message.recipient_count == 0 {
        return Err(Kind::Conflict
            .detail("none of these ticket holders has an e-mail address")
            .with_reason("no-recipients"));
    }
    let organization = view.showtime.organization;
    let send = SendAnnouncement { id: app.mint(MailingId::mint), organization, showtime, announcement: message };
    let written = app.write(&request, organization, send).await?;
    let id = written.reply;
    let message = app.find_written(|state| state.mailing(id).and_then(|mailing| mailing_json(&app, state, mailing)))?;
    written.created(&message)
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/messages", tag = "Messages",
    summary = "List the messages to a showtime's ticket holders",
    description = "With their progress. Reminders and thank-you messages are not included.",
    params(SortParam),
    responses((status = 200, description = "A page of messages", body = Page<MessageJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, SortParam { sort }) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let limit = query.limit()?;
    app.must_find(|state| find_own_showtime(state, organization, id)).await?;
    let state = app.cluster.state();
    let sent = query
        .sorted(sort, state.mailings_of(id), |mailing| mailing.id)?
        .filter(|mailing| mailing.announcement().is_some());
    let page = page(sent, limit, |mailing| mailing.id, |mailing| mailing_json(&app, &state, mailing));
    Ok(ApiResponse::ok(&page)?.at_index(state.index()).with_body_etag())
}

#[utoipa::path(post, path = "/api/v1/messages/{message}/stop", tag = "Messages", summary = "Stop sending a message",
    description = "Recipients who have not been written to yet will not be. 409 if the message has already gone to \
        everybody.", responses((status = 200, description = "The message", body = MessageJson)))]
pub(crate) async fn stop(
    AxumState(app): AxumState<App>,
    Id(id): Id<MailingId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    let find_message = |state: &State| {
        let mailing = state.mailing(id).filter(|mailing| mailing.organization == organization)?;
        mailing_json(&app, state, mailing)
    };
    if app.must_find(find_message).await?.state == StateJson::Sent {
        return Err(Kind::Conflict
            .detail("the message has already been sent to everybody")
            .with_reason("mailing-finished"));
    }
    let written = app.write(&request, organization, StopAnnouncement { organization, id }).await?;
    let message = app.find_written(find_message)?;
    written.ok(&message)
}
