//! `/api/v1/events`: productions. `check` says what an event lacks, `words` normalizes its texts, and `questions` has
//! its questions for buyers.

use axum::extract::State as Shared;
use booking::Added;
use booking::catalogue::{Event, EventDetails, EventState, Visibility};
use booking::command::{CreateEvent, DeleteEvent, UpdateEvent};
use booking::ids::{EventId, OrganizationId};
use booking::refunds::RefundRule;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::events::questions::QuestionJson;
use crate::images::{self, ShownBody};
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;
use crate::{conditional, patch, visibility};

pub(crate) mod check;
pub(crate) mod questions;
pub(crate) mod words;

/// `draft` (staff only), `published` (on sale) or `archived` (staff only).
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = EventState)]
pub(crate) enum EventStateJson {
    #[default]
    Draft,
    Published,
    Archived,
}

impl EventStateJson {
    pub(crate) fn of(state: EventState) -> Self {
        match state {
            EventState::Draft => Self::Draft,
            EventState::Published => Self::Published,
            EventState::Archived => Self::Archived,
        }
    }
}

/// Who can find a published event: everybody (`public`), or only people with its address (`unlisted`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = Visibility)]
pub(crate) enum VisibilityJson {
    #[default]
    Public,
    Unlisted,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct EventBody {
    #[schema(min_length = 1, max_length = 200)]
    title: Box<str>,
    /// One sentence.
    #[serde(default)]
    summary: Box<str>,
    /// Markdown.
    #[serde(default)]
    description: Box<str>,
    /// Such as `theatre`; converted to lower case.
    #[serde(default)]
    category: Box<str>,
    #[serde(default)]
    #[schema(value_type = Vec<String>)]
    tags: Vec<Box<str>>,
    /// Languages of the performance, as BCP 47 tags.
    #[serde(default)]
    #[schema(value_type = Vec<String>)]
    languages: Vec<Box<str>>,
    /// Minimum age in years.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    age_limit: Option<u8>,
    /// 0 tells buyers that there is no interval.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 9)]
    intervals: Option<u8>,
    /// The most important first.
    #[serde(default)]
    #[schema(max_items = 20)]
    images: Vec<ShownBody>,
    /// Step-free access, hearing loops, surtitles and so on.
    #[serde(default)]
    #[schema(max_length = 2000)]
    accessibility: Box<str>,
    #[serde(default)]
    visibility: VisibilityJson,
    /// Whether buyers can get refunds without asking staff, and until when; by default they cannot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    refunds: Option<RefundRuleJson>,
    /// Questions for buyers, in this order. Orders keep the questions they were placed with.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 20)]
    questions: Vec<QuestionJson>,
    #[serde(default)]
    state: EventStateJson,
}

/// When buyers can get a refund without asking staff.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RefundRule)]
pub(crate) struct RefundRuleJson {
    /// Minutes before the start of the showtime.
    #[schema(maximum = 1_000_000)]
    until_minutes_before_start: u32,
    /// Whether the organization keeps the fees.
    #[serde(default)]
    keep_fees: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Event)]
pub(crate) struct EventJson {
    #[schema(value_type = String)]
    id: EventId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[serde(flatten)]
    body: EventBody,
    created_at: Time,
}

impl EventBody {
    fn of(d: &EventDetails, intervals: Option<u8>) -> Self {
        Self {
            title: d.title.clone(),
            summary: d.summary.clone(),
            description: d.description.clone(),
            category: d.category.clone(),
            tags: d.tags.clone(),
            languages: d.languages.clone(),
            age_limit: d.age_limit,
            intervals,
            images: d.images.iter().map(ShownBody::of).collect(),
            accessibility: d.accessibility.clone(),
            visibility: match d.visibility {
                Visibility::Public => VisibilityJson::Public,
                Visibility::Unlisted => VisibilityJson::Unlisted,
            },
            refunds: d.refunds.map(|rule| RefundRuleJson {
                until_minutes_before_start: (rule.until_before_start_ms / 60_000) as u32,
                keep_fees: rule.keeps_fees,
            }),
            questions: d.questions.iter().map(|question| QuestionJson::of(question)).collect(),
            state: EventStateJson::of(d.state),
        }
    }

    fn details(self) -> Result<EventDetails, Problem> {
        let languages = words::languages(&self.languages)?;
        Ok(EventDetails {
            title: self.title,
            summary: self.summary,
            description: self.description,
            category: words::category(&self.category),
            tags: words::tags(&self.tags),
            languages,
            age_limit: self.age_limit,
            images: self.images.into_iter().map(ShownBody::shown).collect(),
            accessibility: self.accessibility,
            visibility: match self.visibility {
                VisibilityJson::Public => Visibility::Public,
                VisibilityJson::Unlisted => Visibility::Unlisted,
            },
            refunds: self.refunds.map(|rule| RefundRule {
                until_before_start_ms: u64::from(rule.until_minutes_before_start) * 60_000,
                keeps_fees: rule.keep_fees,
            }),
            questions: self.questions.into_iter().map(QuestionJson::question).collect::<Result<_, _>>()?,
            state: match self.state {
                EventStateJson::Draft => EventState::Draft,
                EventStateJson::Published => EventState::Published,
                EventStateJson::Archived => EventState::Archived,
            },
        })
    }
}

/// After a write, `intervals` is what was written: this node may not have applied it yet.
pub(crate) fn view(e: &Event, intervals: Option<u8>, state: &booking::State) -> EventJson {
    let images = e.details.images.iter().map(|shown| ShownBody::view(shown, state)).collect();
    EventJson {
        id: e.id,
        organization: e.organization,
        body: EventBody { images, ..EventBody::of(&e.details, intervals) },
        created_at: Time(e.created_at_ms),
    }
}

#[utoipa::path(post, path = "/api/v1/events", tag = "Catalogue", summary = "Create an event", request_body = EventBody,
    responses((status = 201, description = "The event", body = EventJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    let body: EventBody = action.json()?;
    let intervals = body.intervals;
    let command = CreateEvent {
        id: app.mint(EventId::mint),
        organization,
        details: body.details()?,
        intervals: Added(intervals),
    };
    let answer = app.propose(&action, organization, command).await?;
    let event = answer.reply()?;
    Ok(Reply::created(&view(event, intervals, &app.cluster.state()))?.answered(&answer).version(event.version))
}

#[utoipa::path(get, path = "/api/v1/events", tag = "Catalogue", summary = "List events",
    params(Sorted,
        ("organization" = Option<String>, Query, description = "Only of this organization")),
    responses((status = 200, description = "A page of events", body = Page<EventJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let limit = query.limit()?;
    let of: Option<OrganizationId> = ListQuery::filter("organization", query.organization.as_ref())?;
    query.only(&["organization", "sort"])?;
    let state = app.cluster.state();
    let seen = query
        .sorted(state.events(), |e| e.id)?
        .filter(|e| of.is_none_or(|o| e.organization == o) && visibility::lists_event(&reading.caller, e));
    Ok(Reply::ok(&page(seen, limit, |e| e.id, |e| view(e, *e.intervals, &state)))?.at(state.index()).hashed())
}

#[utoipa::path(get, path = "/api/v1/events/{event}", tag = "Catalogue", summary = "Get an event",
    responses((status = 200, description = "The event", body = EventJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<EventId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    let event = visibility::event(&state, &reading.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    let reply = Reply::ok(&view(event, *event.intervals, &state))?.at(state.index());
    Ok(match images::variant(&event.details.images, &state) {
        Some(variant) => reply.variant(event.version, &variant),
        None => reply.version(event.version),
    })
}

#[utoipa::path(patch, path = "/api/v1/events/{event}", tag = "Catalogue", summary = "Update an event",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones. An event that is not \
        ready for sale cannot be published: 409 `conflict`, and `missing` says why (see `GET \
        /api/v1/events/{event}/check`).", request_body = EventBody,
    responses((status = 200, description = "The event", body = EventJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<EventId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let mine = |s: &booking::State| s.event(id).filter(|e| e.organization == organization).cloned();
    let event = app.must_find(mine).await?;
    let before = *event.intervals;
    let body = patch::merge(&action, &EventBody::of(&event.details, before))?;
    let (intervals, details) = (body.intervals, body.details()?);
    let named = conditional::expected(action.headers())?;
    let expected = named.unwrap_or(event.version);
    let command = UpdateEvent {
        organization,
        id,
        expected,
        details,
        intervals: Added((intervals != before).then_some(intervals)),
    };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted_or(|rejection| Problem::rejected(rejection, None).unless_named(named))?;
    let event = answer.reply()?;
    Ok(Reply::ok(&view(event, intervals, &app.cluster.state()))?.answered(&answer).version(event.version))
}

#[utoipa::path(delete, path = "/api/v1/events/{event}", tag = "Catalogue",
    summary = "Delete an event without showtimes", responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(Shared(app): Shared<App>, Id(id): Id<EventId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.no_body()?;
    let command = DeleteEvent { organization, id };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::none().answered(&answer))
}
