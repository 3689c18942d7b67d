//! `/api/v1/showtimes/{showtime}/messages`: messages from staff to ticket holders: counting the recipients, a preview,
//! sending, and progress. Deliberately not here: who gets a message (`booking::rounds`).

use std::collections::{BTreeMap, HashMap};

use axum::extract::State as Shared;
use booking::State;
use booking::command::{SendMessage, StopMessage};
use booking::ids::{OrganizationId, RoundId, ShowtimeId};
use booking::rounds::audience::Guest;
use booking::rounds::{Audience, Course, Message, Notice, Round};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::dress::Dress;
use super::editor::for_browsers;
use super::wording::Said;
use super::{looks, sheet};
use crate::action::Action;
use crate::app::App;
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::names;
use crate::outcome::Outcome;
use crate::places::House;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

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
    fn of(audience: &Audience) -> Self {
        let everybody = Self::default();
        match audience {
            Audience::Everybody => everybody,
            Audience::Section(name) => Self { section: Some(name.clone()), ..everybody },
            Audience::Tier(id) => Self { tier: Some(id.clone()), ..everybody },
            Audience::NotScanned => Self { not_scanned: true, ..everybody },
        }
    }

    /// In the words of the house.
    fn read(&self, house: &House) -> Result<Audience, Problem> {
        let missing = |member: &str, what: &str, name: &str| {
            Kind::NotFound.detail(format!("there is no {what} {name}")).with("pointer", format!("/audience/{member}"))
        };
        match (&self.section, &self.tier, self.not_scanned) {
            (None, None, false) => Ok(Audience::Everybody),
            (None, None, true) => Ok(Audience::NotScanned),
            (Some(name), None, false) => {
                let at = names::section(&house.plan, name).and_then(|at| house.plan.sections.get(usize::from(at)));
                at.map(|at| Audience::Section(at.name.clone())).ok_or_else(|| missing("section", "section", name))
            }
            (None, Some(name), false) => {
                let tier = names::tier(&house.showtime.details.prices, name);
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
    /// With a ticket that was not scanned yet.
    not_scanned: u32,
    /// Sections with ticket holders.
    sections: Vec<PartJson>,
    /// Price tiers with ticket holders.
    tiers: Vec<PartJson>,
}

/// A number for each of them, the same for the same address, whatever the case of its letters.
fn people(guests: &[Guest]) -> Vec<u32> {
    let mut known = HashMap::new();
    let number = |guest: &Guest| {
        let next = known.len() as u32;
        *known.entry(guest.to.to_ascii_lowercase()).or_insert(next)
    };
    guests.iter().map(number).collect()
}

fn each_once(mut people: Vec<u32>) -> u32 {
    people.sort_unstable();
    people.dedup();
    people.len() as u32
}

/// How many people an audience is.
fn count(guests: &[Guest], audience: &Audience) -> u32 {
    let taken = people(guests).into_iter().zip(guests).filter(|(_, guest)| audience.takes(guest));
    each_once(taken.map(|(person, _)| person).collect())
}

fn counts(state: &State, house: &House) -> CountsJson {
    let guests = state.guests(house.showtime.id);
    let (mut sections, mut tiers) = (BTreeMap::<&str, Vec<u32>>::new(), BTreeMap::<&str, Vec<u32>>::new());
    for (person, guest) in people(&guests).into_iter().zip(&guests) {
        sections.entry(guest.section).or_default().push(person);
        tiers.entry(guest.tier).or_default().push(person);
    }
    let part = |id: &str, name: &str, people: Option<Vec<u32>>| {
        people.map(|people| PartJson { id: id.into(), name: name.into(), people: each_once(people) })
    };
    let in_sections = house.plan.sections.iter().filter_map(|of| part(&of.id, &of.name, sections.remove(&*of.name)));
    let in_tiers = house.showtime.details.prices.tiers.iter();
    CountsJson {
        people: count(&guests, &Audience::Everybody),
        not_scanned: count(&guests, &Audience::NotScanned),
        sections: in_sections.collect(),
        tiers: in_tiers.filter_map(|of| part(&of.id, &of.name, tiers.remove(&*of.id))).collect(),
    }
}

/// The showtime, if it is the organization's.
fn ours(state: &State, organization: OrganizationId, id: ShowtimeId) -> Option<House> {
    House::of(state, id).filter(|house| house.showtime.organization == organization)
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/audience", tag = "Messages",
    summary = "Count the ticket holders you can write to",
    responses((status = 200, description = "The counts", body = CountsJson)))]
pub(crate) async fn audience(
    Shared(app): Shared<App>,
    Id(id): Id<ShowtimeId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    reading.fresh(&app, Consistency::Local).await?;
    let house = app.must_find(|state| ours(state, organization, id)).await?;
    let state = app.cluster.state();
    Ok(Reply::ok(&counts(&state, &house))?.at(state.index()).hashed())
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

/// What is to be sent, and to how many as far as this node knows.
async fn asked(app: &App, action: &Action, id: ShowtimeId) -> Result<(House, Message), Problem> {
    let organization = action.caller.authorized()?.organization;
    let body: MessageBody = action.json()?;
    let house = app.must_find(|state| ours(state, organization, id)).await?;
    let audience = body.audience.read(&house)?;
    let people = count(&app.cluster.state().guests(id), &audience);
    let message = Message { subject: body.subject.trim().into(), text: body.text, audience, people };
    message.check().map_err(|rejection| Problem::rejected(&rejection, None))?;
    Ok((house, message))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/messages/preview", tag = "Messages",
    summary = "Preview a message to ticket holders", description = "Sends nothing.", request_body = MessageBody,
    responses((status = 200, description = "Number of recipients, and what one of them would read",
            body = PreviewJson)))]
pub(crate) async fn preview(
    Shared(app): Shared<App>,
    Id(id): Id<ShowtimeId>,
    action: Action,
) -> Result<Reply, Problem> {
    let (house, message) = asked(&app, &action, id).await?;
    let (example, index, dress) = {
        let state = app.cluster.state();
        let guests = state.guests(id);
        let example = guests.iter().find(|guest| message.audience.takes(guest)).and_then(|guest| {
            let (showtime, starts_at_ms) = (id, house.showtime.details.starts_at_ms);
            let (order, ticket) = (guest.order.id, guest.ticket);
            let notice = Notice { round: RoundId::default(), showtime, starts_at_ms, order, ticket };
            sheet::rounds::preview(&app, &state, (guest.order, &notice), (&message, guest.to))
        });
        (example, state.index(), Dress::of(&state, Some(house.showtime.organization)))
    };
    let example = match example {
        None => None,
        Some(sheet) => {
            let said = Said::plain(&sheet);
            let html = looks::html(&sheet, &dress, (&said.subject, &said.text));
            let html = for_browsers(&app, html, &dress).await;
            Some(ExampleJson { text: looks::text(&sheet, &said.text), html, subject: said.subject })
        }
    };
    Ok(Reply::ok(&PreviewJson { people: message.people, example })?.at(index))
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = MessageState)]
enum StateJson {
    /// It is being sent.
    Sending,
    /// It has been sent to everybody.
    Sent,
    /// E-mails that have not been sent yet are being cancelled.
    Stopping,
    /// It was stopped.
    Stopped,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Message)]
pub(crate) struct MessageJson {
    #[schema(value_type = String)]
    id: RoundId,
    #[schema(value_type = String)]
    subject: Box<str>,
    #[schema(value_type = String)]
    text: Box<str>,
    audience: AudienceJson,
    state: StateJson,
    people: u32,
    /// How many were sent, or can be read here if there is no mail server.
    sent: u32,
    /// How many could not be sent.
    failed: u32,
    at: Time,
}

fn view(app: &App, state: &State, round: &Round) -> Option<MessageJson> {
    let message = round.message()?;
    let deliveries = state.deliveries(round.id);
    // Without a mail server they wait to be read, and that is all.
    let waiting = if app.config.sends_letters { deliveries.waiting } else { 0 };
    let stands = match round.course {
        Course::Writing(_) => StateJson::Sending,
        Course::Written { .. } if waiting > 0 => StateJson::Sending,
        Course::Written { .. } => StateJson::Sent,
        Course::Stopping(..) => StateJson::Stopping,
        Course::Stopped { .. } => StateJson::Stopped,
    };
    Some(MessageJson {
        id: round.id,
        subject: message.subject.clone(),
        text: message.text.clone(),
        audience: AudienceJson::of(&message.audience),
        state: stands,
        people: message.people,
        sent: round.written.saturating_sub(waiting + deliveries.failed),
        failed: deliveries.failed,
        at: Time(round.at_ms),
    })
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/messages", tag = "Messages",
    summary = "Send a message to ticket holders",
    description = "To everybody, a section, a price tier, or those who have not been admitted yet. A person with \
        several tickets gets one message. If a ticket was transferred, its new holder gets the message.",
    request_body = MessageBody, responses((status = 201, description = "The message", body = MessageJson)))]
pub(crate) async fn send(
    Shared(app): Shared<App>,
    Id(showtime): Id<ShowtimeId>,
    action: Action,
) -> Result<Reply, Problem> {
    let (house, message) = asked(&app, &action, showtime).await?;
    if message.people == 0 {
        return Err(Kind::Conflict.detail("none of these ticket holders has an e-mail address"));
    }
    let organization = house.showtime.organization;
    let send = SendMessage { id: app.mint(RoundId::mint), organization, showtime, message };
    let answer = app.propose(&action, organization, send).await?;
    let id = *answer.reply()?;
    let message = app.after(answer.index, |state| state.round(id).and_then(|round| view(&app, state, round))).await?;
    Ok(Reply::created(&message)?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/messages", tag = "Messages",
    summary = "List the messages to a showtime's ticket holders",
    description = "With their progress. Reminders and thank-you messages are not included.",
    params(Sorted),
    responses((status = 200, description = "A page of messages", body = Page<MessageJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let limit = query.limit()?;
    query.only(&["sort"])?;
    app.must_find(|state| ours(state, organization, id)).await?;
    let state = app.cluster.state();
    let sent = query.sorted(state.rounds_of(id), |round| round.id)?.filter(|round| round.message().is_some());
    let page = page(sent, limit, |round| round.id, |round| view(&app, &state, round));
    Ok(Reply::ok(&page)?.at(state.index()).hashed())
}

#[utoipa::path(post, path = "/api/v1/messages/{message}/stop", tag = "Messages", summary = "Stop sending a message",
    description = "Recipients who have not been written to yet will not be. 409 if the message has already gone to \
        everybody.", responses((status = 200, description = "The message", body = MessageJson)))]
pub(crate) async fn stop(Shared(app): Shared<App>, Id(id): Id<RoundId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.no_body()?;
    let look = |state: &State| {
        let round = state.round(id).filter(|round| round.organization == organization)?;
        view(&app, state, round)
    };
    if app.must_find(look).await?.state == StateJson::Sent {
        return Err(Kind::Conflict.detail("the message has already been sent to everybody"));
    }
    let answer = app.propose(&action, organization, StopMessage { organization, id }).await?;
    answer.accepted()?;
    let is_stopped = |message: &MessageJson| matches!(message.state, StateJson::Stopping | StateJson::Stopped);
    let message = app.after(answer.index, |state| look(state).filter(is_stopped)).await?;
    Ok(Reply::ok(&message)?.answered(&answer))
}
