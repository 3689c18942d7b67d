//! `/api/v1/events`: creating, reading, updating and deleting events. An event is a production, which has showtimes.
//! `check` lists what an event lacks, `description` renders its Markdown, `normalize` normalises its texts, and
//! `questions` has its questions for buyers.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::Added;
use booking::catalogue::{Event, EventDetails, EventState, Visibility};
use booking::command::{CreateEvent, DeleteEvent, UpdateEvent};
use booking::finance::refunds::RefundRule;
use booking::ids::{EventId, OrganizationId};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::booked::{Booked, BookingHeader};
use crate::catalogue::events::questions::QuestionJson;
use crate::catalogue::images::{self, EventImageBody};
use crate::catalogue::programme::address::event_path;
use crate::catalogue::visibility;
use crate::http::pagination::{Page, Sort, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::{LargeWriteRequest, WriteRequest};
use crate::http::{conditional, patch};
use crate::json::time::Time;
use crate::selling::exchanges::rule::ExchangeRuleJson;

pub(crate) mod check;
pub(crate) mod description;
pub(crate) mod normalize;
pub(crate) mod questions;

/// Enough for the longest description with all its translations.
const EVENT_BYTES_MAX: usize = 512 * 1024;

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
    pub(crate) fn from_state(state: EventState) -> Self {
        match state {
            EventState::Draft => Self::Draft,
            EventState::Published => Self::Published,
            EventState::Archived => Self::Archived,
        }
    }
}

/// Who can find a published event: everybody (`public`), or only people who have its link (`unlisted`).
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
    /// A one-sentence summary.
    #[serde(default)]
    summary: Box<str>,
    /// Up to five translations of the summary, by language, such as `de`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, String>)]
    summaries: BTreeMap<Box<str>, Box<str>>,
    /// The full description, in Markdown. It can have paragraphs, line breaks, emphasis, lists and links.
    #[serde(default)]
    description: Box<str>,
    /// Up to five translations of the description, by language, such as `de`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, String>)]
    descriptions: BTreeMap<Box<str>, Box<str>>,
    /// Whether the showtimes are entry slots, as in a museum. Slots do not clash, and one door serves all of a day.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    timed_entry: bool,
    /// The kind of event, such as `theatre`; converted to lower case.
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
    /// The number of intervals; 0 tells buyers that there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(maximum = 9)]
    intervals: Option<u8>,
    /// The most important image first.
    #[serde(default)]
    #[schema(max_items = 20)]
    images: Vec<EventImageBody>,
    /// Step-free access, hearing loops, surtitles and so on.
    #[serde(default)]
    #[schema(max_length = 2000)]
    accessibility: Box<str>,
    #[serde(default)]
    visibility: VisibilityJson,
    /// Whether buyers can get refunds without asking staff, and until when; by default they cannot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    refunds: Option<RefundRuleJson>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    exchanges: Option<ExchangeRuleJson>,
    /// Whether buyers can return a ticket for resale once its price tier is sold out.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    resale: bool,
    /// Whether a returned place is sold only for what its seller gets back, or at the full price if that is lower.
    /// True by default.
    #[serde(default = "protects_resale_price")]
    resale_same_price: bool,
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
    /// Refunds close this many minutes before the showtime starts.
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
    /// The path of the event's page. It changes with the title, and earlier paths redirect to it.
    path: String,
    #[serde(flatten)]
    body: EventBody,
    /// With `html=true`: the description as HTML.
    #[serde(skip_serializing_if = "Option::is_none")]
    description_html: Option<String>,
    /// With `html=true`: its translations as HTML.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, String>)]
    descriptions_html: BTreeMap<Box<str>, String>,
    created_at: Time,
}

impl EventBody {
    fn new(d: &EventDetails, intervals: Option<u8>) -> Self {
        Self {
            title: d.title.clone(),
            summary: d.summary.clone(),
            summaries: d.summaries.0.clone().unwrap_or_default(),
            description: d.description.clone(),
            descriptions: d.descriptions.0.clone().unwrap_or_default(),
            timed_entry: d.timed_entry.is_some(),
            category: d.category.clone(),
            tags: d.tags.clone(),
            languages: d.languages.clone(),
            age_limit: d.age_limit,
            intervals,
            images: d.images.iter().map(EventImageBody::new).collect(),
            accessibility: d.accessibility.clone(),
            visibility: match d.visibility {
                Visibility::Public => VisibilityJson::Public,
                Visibility::Unlisted => VisibilityJson::Unlisted,
            },
            refunds: d.refunds.map(|rule| RefundRuleJson {
                until_minutes_before_start: (rule.until_before_start_ms / 60_000) as u32,
                keep_fees: rule.keeps_fees,
            }),
            exchanges: d.exchanges.map(Into::into),
            resale: d.resale.is_some(),
            resale_same_price: d.resale_same_price.is_some(),
            questions: d.questions.iter().map(|question| QuestionJson::new(question)).collect(),
            state: EventStateJson::from_state(d.state),
        }
    }

    fn into_details(self) -> Result<EventDetails, Problem> {
        let languages = normalize::languages(&self.languages)?;
        Ok(EventDetails {
            title: self.title,
            summary: self.summary,
            description: self.description,
            summaries: normalize::by_language("summaries", self.summaries, |text| !text.trim().is_empty())?,
            descriptions: normalize::by_language("descriptions", self.descriptions, |text| !text.trim().is_empty())?,
            timed_entry: Added(self.timed_entry.then_some(())),
            category: normalize::category(&self.category),
            tags: normalize::tags(&self.tags),
            languages,
            age_limit: self.age_limit,
            images: self.images.into_iter().map(EventImageBody::into_event_image).collect(),
            accessibility: self.accessibility,
            visibility: match self.visibility {
                VisibilityJson::Public => Visibility::Public,
                VisibilityJson::Unlisted => Visibility::Unlisted,
            },
            refunds: self.refunds.map(|rule| RefundRule {
                until_before_start_ms: u64::from(rule.until_minutes_before_start) * 60_000,
                keeps_fees: rule.keep_fees,
            }),
            exchanges: Added(self.exchanges.map(Into::into)),
            resale: Added(self.resale.then_some(())),
            resale_same_price: Added(self.resale_same_price.then_some(())),
            questions: self.questions.into_iter().map(QuestionJson::into_question).collect::<Result<_, _>>()?,
            state: match self.state {
                EventStateJson::Draft => EventState::Draft,
                EventStateJson::Published => EventState::Published,
                EventStateJson::Archived => EventState::Archived,
            },
        })
    }
}

/// Converts an event to JSON. After a write, pass the `intervals` that were written, because the event in the reply may
/// lack them.
pub(crate) fn event_json(e: &Event, intervals: Option<u8>, state: &booking::State) -> EventJson {
    let images = e.details.images.iter().map(|picture| EventImageBody::with_details(picture, state)).collect();
    EventJson {
        id: e.id,
        organization: e.organization,
        path: event_path(e),
        body: EventBody { images, ..EventBody::new(&e.details, intervals) },
        description_html: None,
        descriptions_html: BTreeMap::new(),
        created_at: Time(e.created_at_ms),
    }
}

#[utoipa::path(post, path = "/api/v1/events", tag = "Catalogue", summary = "Create an event", request_body = EventBody,
    responses((status = 201, description = "The event", body = EventJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest<EVENT_BYTES_MAX>,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let body: EventBody = request.json()?;
    let intervals = body.intervals;
    let command = CreateEvent {
        id: app.mint(EventId::mint),
        organization,
        details: body.into_details()?,
        intervals: Added(intervals),
    };
    let written = app.write(&request, organization, command).await?;
    let event = &written.reply;
    Ok(written.created(&event_json(event, intervals, &app.cluster.state()))?.version(event.version))
}

#[derive(Debug, Deserialize)]
struct ListFilter {
    organization: Option<OrganizationId>,
    sort: Option<Sort>,
}

#[utoipa::path(get, path = "/api/v1/events", tag = "Catalogue", summary = "List events",
    params(SortParam,
        ("organization" = Option<String>, Query, description = "Only of this organization")),
    responses((status = 200, description = "A page of events", body = Page<EventJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let (query, ListFilter { organization, sort }) = request.list()?;
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let limit = query.limit()?;
    let is_public = request.caller.catalogue_organization().is_none();
    let key = (is_public && query.consistency.is_none()).then(|| request.uri.to_string());
    let make = async {
        let state = app.cluster.state();
        let visible = query.sorted(sort, state.events(), |e| e.id)?.filter(|e| {
            organization.is_none_or(|o| e.organization == o) && visibility::lists_event(&request.caller, e)
        });
        let response = ApiResponse::ok(&page(visible, limit, |e| e.id, |e| event_json(e, *e.intervals, &state)))?;
        Ok(response.at_index(state.index()).with_body_etag())
    };
    super::cached(&app, key, &request.headers, make).await
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct EventQuery {
    #[serde(default)]
    html: bool,
    consistency: Option<Consistency>,
}

#[utoipa::path(get, path = "/api/v1/events/{event}", tag = "Catalogue", summary = "Get an event",
    params(("html" = Option<bool>, Query, description = "Also return the descriptions as the event's page shows them"),
        BookingHeader),
    responses((status = 200, description = "The event", body = EventJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<EventId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let query: EventQuery = request.query()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let booked = || state.event(id).filter(|_| Booked::new(&app, &state, &request).has_event(id));
    let event = visibility::event(&state, &request.caller, id).or_else(booked);
    let event = event.ok_or_else(|| Kind::NotFound.problem())?;
    let mut json = event_json(event, *event.intervals, &state);
    if query.html {
        let EventBody { description: main, descriptions: translations, .. } = &json.body;
        json.description_html = Some(description::html(main));
        json.descriptions_html =
            translations.iter().map(|(tag, text)| (tag.clone(), description::html(text))).collect();
    }
    let response = state.ok(&json)?;
    Ok(match images::etag_variant(&event.details.images, &state) {
        Some(variant) => response.variant(event.version, &variant),
        None => response.version(event.version),
    })
}

#[utoipa::path(patch, path = "/api/v1/events/{event}", tag = "Catalogue", summary = "Update an event",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones. An event that is not \
        ready for sale cannot be published: 409 `conflict`, and `missing` says why (see `GET \
        /api/v1/events/{event}/check`).", request_body = EventBody,
    responses((status = 200, description = "The event", body = EventJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<EventId>,
    LargeWriteRequest(request): LargeWriteRequest<EVENT_BYTES_MAX>,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let own_event = |s: &booking::State| s.event(id).filter(|e| e.organization == organization).cloned();
    let event = app.must_find(own_event).await?;
    let before = *event.intervals;
    let body = patch::merge(&request, &EventBody::new(&event.details, before))?;
    let (intervals, details) = (body.intervals, body.into_details()?);
    let if_match = conditional::expected_version(request.headers())?;
    let expected = if_match.unwrap_or(event.version);
    let command = UpdateEvent {
        organization,
        id,
        expected,
        details,
        intervals: Added((intervals != before).then_some(intervals)),
    };
    let written = app.write(&request, organization, command).await;
    let written = written.map_err(|problem| problem.conflict_unless_conditional(if_match))?;
    let event = &written.reply;
    Ok(written.ok(&event_json(event, intervals, &app.cluster.state()))?.version(event.version))
}

#[utoipa::path(delete, path = "/api/v1/events/{event}", tag = "Catalogue",
    summary = "Delete an event without showtimes", responses((status = 204, description = "Deleted")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<EventId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    Ok(app.commit(&request, organization, DeleteEvent { organization, id }).await?.no_content())
}

const fn protects_resale_price() -> bool {
    true
}
