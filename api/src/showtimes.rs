//! `/api/v1/events/{event}/showtimes` and `/api/v1/showtimes/{showtime}`: dated performances with their prices.

use std::sync::Arc;

use axum::extract::State as Shared;
use booking::catalogue::{OrphanRule, Showtime, ShowtimeDetails, ShowtimeState};
use booking::command::{CreateShowtime, DeleteShowtime, UpdateShowtime};
use booking::ids::{EventId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::limits;
use booking::plan::Plan;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::lists::{ListQuery, Page, page};
use crate::outcome::Outcome;
use crate::plans::generate::{self, AreaBody};
use crate::prices::{FeeJson, TaxJson, TierJson, TierPricesJson};
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;
use crate::venues::check_zone;
use crate::waitlist::SummaryJson;
use crate::{conditional, names, patch, prices, time, visibility};

pub(crate) mod briefing;
pub(crate) mod by_start;
pub(crate) mod moving;
pub(crate) mod refunds;
pub(crate) mod series;
pub(crate) mod voucher;

/// Whether buyers can leave single seats empty: `off` (yes), `aisle_ok` (only at the end of a row or next to an aisle)
/// or `strict` (no).
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = OrphanRule)]
pub(crate) enum OrphanRuleJson {
    #[default]
    Off,
    AisleOk,
    Strict,
}

/// `draft` (staff only), `on_sale` (if the event is published), `closed`, `cancelled` or `postponed` (not on sale until
/// it has a new date).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ShowtimeState)]
pub(crate) enum ShowtimeStateJson {
    #[default]
    Draft,
    OnSale,
    Closed,
    Cancelled,
    Postponed,
}

impl ShowtimeStateJson {
    pub(crate) fn of(state: ShowtimeState) -> Self {
        match state {
            ShowtimeState::Draft => Self::Draft,
            ShowtimeState::OnSale => Self::OnSale,
            ShowtimeState::Closed => Self::Closed,
            ShowtimeState::Cancelled => Self::Cancelled,
            ShowtimeState::Postponed => Self::Postponed,
        }
    }
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ShowtimeBody {
    /// Version of the seating plan. For a showtime without numbered seats, you can give `venue` and `areas` instead
    /// when creating it. Showtimes with the same areas share a plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    plan: Option<PlanId>,
    #[serde(default, skip_serializing)]
    #[schema(value_type = Option<String>, write_only)]
    venue: Option<VenueId>,
    /// Areas without numbered seats. Each is its own price category unless it names one.
    #[serde(default, skip_serializing)]
    #[schema(max_items = 1000, write_only)]
    areas: Vec<AreaBody>,
    starts_at: Time,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    ends_at: Option<Time>,
    /// IANA time zone; by default the venue's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    zone: Option<Box<str>>,
    /// Start of sales; by default immediately.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    on_sale_from: Option<Time>,
    /// End of sales; by default when the showtime starts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    on_sale_until: Option<Time>,
    #[serde(default = "hold_ttl")]
    #[schema(minimum = 30, maximum = 7200)]
    hold_ttl_seconds: u32,
    #[serde(default = "extensions")]
    #[schema(maximum = 3)]
    max_extensions: u8,
    /// Time for payment, during which the seats are kept.
    #[serde(default = "payment_time")]
    #[schema(minimum = 10, maximum = 7200)]
    payment_time_seconds: u32,
    #[serde(default = "places")]
    #[schema(minimum = 1, maximum = 100)]
    max_places_per_order: u32,
    /// Maximum number of places for one buyer in all active orders, by e-mail address and account; by default
    /// unlimited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 10000)]
    max_places_per_buyer: Option<u32>,
    #[serde(default)]
    orphan_rule: OrphanRuleJson,
    /// The rule applies until this percentage of places is held or sold; 100 for always.
    #[serde(default = "orphan_rule_until")]
    #[schema(maximum = 100)]
    orphan_rule_until_percent: u8,
    /// At least one, all in the same currency.
    price_tiers: Vec<TierJson>,
    /// In addition to the fees of the price tiers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10)]
    fees: Vec<FeeJson>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 10)]
    taxes: Vec<TaxJson>,
    #[serde(default)]
    state: ShowtimeStateJson,
    /// Why it was cancelled, postponed or moved; shown to buyers.
    #[serde(default, skip_serializing_if = "str::is_empty")]
    #[schema(value_type = String, max_length = 400)]
    reason: Box<str>,
}

const fn hold_ttl() -> u32 {
    (limits::HOLD_TTL_MS / 1_000) as u32
}
const fn payment_time() -> u32 {
    (limits::PAYMENT_TIME_MS / 1_000) as u32
}
const fn extensions() -> u8 {
    limits::EXTENSIONS
}
const fn orphan_rule_until() -> u8 {
    limits::ORPHAN_RULE_UNTIL_PERCENT
}
const fn places() -> u32 {
    limits::PLACES_PER_ORDER
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Showtime)]
pub(crate) struct ShowtimeJson {
    #[schema(value_type = String)]
    id: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    venue: Option<VenueId>,
    #[serde(flatten)]
    body: ShowtimeBody,
    /// Current ticket prices by tier, including fees and taxes.
    prices: Vec<TierPricesJson>,
    /// Local time with UTC offset.
    #[schema(examples("2026-12-24T19:30:00+01:00"))]
    local_starts_at: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    local_ends_at: Option<String>,
    /// When the doors open, if the organization has set `doors_minutes`.
    #[serde(skip_serializing_if = "Option::is_none")]
    doors_at: Option<Time>,
    /// Original start, if the showtime was moved after tickets were held or sold, or was postponed.
    #[serde(skip_serializing_if = "Option::is_none")]
    moved_from: Option<Time>,
    /// When the date was changed. If it moved by three hours or more, or is postponed, earlier buyers can get a full
    /// refund until it starts.
    #[serde(skip_serializing_if = "Option::is_none")]
    moved_at: Option<Time>,
    waitlist: SummaryJson,
    /// `true` if buyers have to queue.
    #[serde(skip_serializing_if = "Option::is_none")]
    queue: Option<bool>,
    created_at: Time,
    /// Categories that were matched to the plan's although they were spelled differently. Only returned when you save.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

impl ShowtimeBody {
    fn of(d: &ShowtimeDetails, staff: bool) -> Self {
        Self {
            plan: Some(d.plan),
            venue: None,
            areas: Vec::new(),
            starts_at: Time(d.starts_at_ms),
            ends_at: d.ends_at_ms.map(Time),
            zone: Some(d.zone.clone()),
            on_sale_from: d.on_sale_from_ms.map(Time),
            on_sale_until: d.on_sale_until_ms.map(Time),
            hold_ttl_seconds: (d.hold_ttl_ms / 1_000) as u32,
            max_extensions: d.max_extensions,
            payment_time_seconds: (d.payment_time_ms / 1_000) as u32,
            max_places_per_order: d.max_places_per_order,
            max_places_per_buyer: d.max_places_per_buyer,
            orphan_rule: match d.orphan_rule {
                OrphanRule::Off => OrphanRuleJson::Off,
                OrphanRule::AisleOk => OrphanRuleJson::AisleOk,
                OrphanRule::Strict => OrphanRuleJson::Strict,
            },
            orphan_rule_until_percent: d.orphan_rule_until_percent,
            price_tiers: prices::tiers(d, &prices::seen_by(staff)),
            fees: prices::fees(d),
            taxes: prices::taxes(d),
            state: ShowtimeStateJson::of(d.state),
            reason: d.reason.clone(),
        }
    }

    /// The plan that it names; or the one to make of its areas.
    async fn stage(&self, app: &App, organization: OrganizationId) -> Result<Stage, Problem> {
        let of_venue = |id: VenueId| app.find(move |s| s.venue(id).map(|v| v.details.zone.clone()));
        match (self.plan, self.venue, self.areas.is_empty()) {
            (Some(plan), None, true) => {
                let known = app.find(|s| s.plan(plan).cloned()).await?;
                let zone = known.as_ref().map(|p| of_venue(p.venue));
                let zone = if let Some(zone) = zone { zone.await? } else { None };
                Ok(Stage { plan, made: None, known, zone })
            }
            (None, Some(venue), false) => {
                let plan = generate::of_areas(&self.areas, organization, venue, app.mint(PlanId::mint))?;
                let plan = Arc::new(plan);
                Ok(Stage { plan: plan.id, made: Some(plan.clone()), known: Some(plan), zone: of_venue(venue).await? })
            }
            _ => Err(Problem::malformed("body", "/plan", "expected either a plan, or a venue and areas")),
        }
    }

    /// As the rules take it; `before` is the zone that it has without being told: the venue's, or its own so far.
    fn details(self, plan: PlanId, before: Option<&str>) -> Result<ShowtimeDetails, Problem> {
        let zone: Box<str> = self.zone.or_else(|| before.map(Into::into)).unwrap_or_else(|| "UTC".into());
        check_zone(&zone, before)?;
        let (prices, currency) = prices::prices(self.price_tiers, self.fees, self.taxes)?;
        Ok(ShowtimeDetails {
            plan,
            starts_at_ms: self.starts_at.0,
            ends_at_ms: self.ends_at.map(|t| t.0),
            zone,
            on_sale_from_ms: self.on_sale_from.map(|t| t.0),
            on_sale_until_ms: self.on_sale_until.map(|t| t.0),
            hold_ttl_ms: u64::from(self.hold_ttl_seconds) * 1_000,
            max_extensions: self.max_extensions,
            payment_time_ms: u64::from(self.payment_time_seconds) * 1_000,
            max_places_per_order: self.max_places_per_order,
            max_places_per_buyer: self.max_places_per_buyer,
            orphan_rule: match self.orphan_rule {
                OrphanRuleJson::Off => OrphanRule::Off,
                OrphanRuleJson::AisleOk => OrphanRule::AisleOk,
                OrphanRuleJson::Strict => OrphanRule::Strict,
            },
            orphan_rule_until_percent: self.orphan_rule_until_percent,
            currency,
            prices,
            state: match self.state {
                ShowtimeStateJson::Draft => ShowtimeState::Draft,
                ShowtimeStateJson::OnSale => ShowtimeState::OnSale,
                ShowtimeStateJson::Closed => ShowtimeState::Closed,
                ShowtimeStateJson::Cancelled => ShowtimeState::Cancelled,
                ShowtimeStateJson::Postponed => ShowtimeState::Postponed,
            },
            reason: self.reason,
        })
    }
}

/// Where a showtime plays.
struct Stage {
    plan: PlanId,
    /// The plan, if it is to be made.
    made: Option<Arc<Plan>>,
    /// The plan, if there is one.
    known: Option<Arc<Plan>>,
    /// The time zone of the venue, if that is known.
    zone: Option<Box<str>>,
}

impl Stage {
    /// Has price tiers name categories as the plan does; answers what was written otherwise.
    fn settle(&self, details: &mut ShowtimeDetails) -> Vec<String> {
        self.known.as_ref().map_or_else(Vec::new, |plan| names::settle(details, plan))
    }
}

/// Where a showtime plays, by its plan.
fn venue(state: &booking::State, of: &Showtime) -> Option<VenueId> {
    state.plan(of.details.plan).map(|plan| plan.venue)
}

pub(crate) fn view(state: &booking::State, s: &Showtime, staff: bool, now_ms: u64) -> ShowtimeJson {
    let doors_ms = u64::from(state.message_settings(s.organization).doors_minutes) * 60_000;
    ShowtimeJson {
        id: s.id,
        event: s.event,
        organization: s.organization,
        venue: venue(state, s),
        body: ShowtimeBody::of(&s.details, staff),
        prices: prices::now(&s.details, &prices::seen_by(staff), now_ms),
        local_starts_at: time::local(s.details.starts_at_ms, &s.details.zone),
        local_ends_at: s.details.ends_at_ms.map(|end| time::local(end, &s.details.zone)),
        doors_at: (doors_ms > 0).then(|| Time(s.details.starts_at_ms.saturating_sub(doors_ms))),
        moved_from: s.moved.map(|moved| Time(moved.from_ms)),
        moved_at: s.moved.map(|moved| Time(moved.at_ms)),
        waitlist: SummaryJson::of(state, s, now_ms),
        queue: state.has_queue(s.id).then_some(true),
        created_at: Time(s.created_at_ms),
        warnings: Vec::new(),
    }
}

#[utoipa::path(post, path = "/api/v1/events/{event}/showtimes", tag = "Catalogue", summary = "Create a showtime",
    request_body = ShowtimeBody, responses((status = 201, description = "The showtime", body = ShowtimeJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, Id(event): Id<EventId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.must_have_room()?;
    let body: ShowtimeBody = action.json()?;
    let stage = body.stage(&app, organization).await?;
    let mut details = body.details(stage.plan, stage.zone.as_deref())?;
    let warnings = stage.settle(&mut details);
    let id = app.mint(ShowtimeId::mint);
    let create = CreateShowtime { id, organization, event, details, plan: stage.made };
    let command = create;
    let answer = app.propose(&action, organization, command).await?;
    let showtime = answer.reply()?;
    let now_ms = app.now_ms();
    let told = app.after(answer.index, |state| Some(view(state, showtime, true, now_ms))).await?;
    let told = ShowtimeJson { warnings, ..told };
    Ok(Reply::created(&told)?.answered(&answer).version(showtime.version))
}

#[utoipa::path(get, path = "/api/v1/events/{event}/showtimes", tag = "Catalogue", summary = "List an event's showtimes",
    responses((status = 200, description = "A page of showtimes", body = Page<ShowtimeJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, Id(event): Id<EventId>, reading: Reading) -> Result<Reply, Problem> {
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let (limit, after) = (query.limit()?, query.after::<ShowtimeId>()?);
    query.only(&[])?;
    let state = app.cluster.state();
    visibility::event(&state, &reading.caller, event).ok_or_else(|| Kind::NotFound.problem())?;
    let now_ms = app.now_ms();
    let seen = state
        .showtimes_of(event)
        .filter(|s| after.is_none_or(|a| s.id > a) && visibility::showtime(&state, &reading.caller, s.id).is_some());
    Ok(Reply::ok(&page(seen, limit, |s| s.id, |s| view(&state, s, reading.caller.sees(s.organization), now_ms)))?
        .at(state.index())
        .hashed())
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}", tag = "Catalogue", summary = "Get a showtime",
    responses((status = 200, description = "The showtime", body = ShowtimeJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, reading: Reading) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    let showtime = visibility::showtime(&state, &reading.caller, id).ok_or_else(|| Kind::NotFound.problem())?;
    let (staff, now_ms) = (reading.caller.sees(showtime.organization), app.now_ms());
    let body = view(&state, showtime, staff, now_ms);
    let reply = Reply::ok(&body)?.at(state.index());
    let doors = body.doors_at.map(|at| format!("d{}", at.0));
    let queue = body.queue.map(|_| "q".to_owned());
    let variants = [prices::variant(&showtime.details, staff, now_ms), body.waitlist.variant(), doors, queue];
    let variant: String = variants.into_iter().flatten().collect();
    Ok(if variant.is_empty() { reply.version(showtime.version) } else { reply.variant(showtime.version, &variant) })
}

#[utoipa::path(patch, path = "/api/v1/showtimes/{showtime}", tag = "Catalogue", summary = "Update a showtime",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones. Changing `plan` moves \
        held, sold and blocked seats to the new plan, or is refused (see `POST /api/v1/showtimes/{showtime}/plan`). \
        Areas are changed in the same way.", request_body = ShowtimeBody,
    responses((status = 200, description = "The showtime", body = ShowtimeJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let mine = |s: &booking::State| s.showtime(id).filter(|s| s.organization == organization).cloned();
    let showtime = app.must_find(mine).await?;
    let zone = showtime.details.zone.clone();
    let body = patch::merge(&action, &ShowtimeBody::of(&showtime.details, true))?;
    let (Some(plan), None, true) = (body.plan, body.venue, body.areas.is_empty()) else {
        let detail = "venue and areas cannot be changed directly: give the showtime another plan instead";
        return Err(Kind::RuleViolated.detail(detail).with("pointer", "/plan"));
    };
    let mut details = body.details(plan, Some(&zone))?;
    let known = app.find(|s| s.plan(plan).cloned()).await?;
    let warnings = known.map_or_else(Vec::new, |plan| names::settle(&mut details, &plan));
    let named = conditional::expected(action.headers())?;
    let expected = named.unwrap_or(showtime.version);
    let command = UpdateShowtime { organization, id, expected, details };
    let plan = app.cluster.state().plan(showtime.details.plan).cloned();
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted_or(|rejection| Problem::rejected(rejection, plan.as_deref()).unless_named(named))?;
    let showtime = answer.reply()?;
    let now_ms = app.now_ms();
    let told = app.after(answer.index, |state| Some(view(state, showtime, true, now_ms))).await?;
    let told = ShowtimeJson { warnings, ..told };
    Ok(Reply::ok(&told)?.answered(&answer).version(showtime.version))
}

#[utoipa::path(delete, path = "/api/v1/showtimes/{showtime}", tag = "Catalogue", summary = "Delete a showtime",
    description = "Works only if nobody has ever ordered tickets for it, is buying some now or has joined its waitlist. \
        Cancel other showtimes instead. Showtimes of the example are deleted with their orders.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(Shared(app): Shared<App>, Id(id): Id<ShowtimeId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    action.no_body()?;
    let command = DeleteShowtime { organization, id };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::none().answered(&answer))
}
