//! `/api/v1/events/{event}/showtimes` and `/api/v1/showtimes/{showtime}`: dated performances with their prices.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::catalogue::plans::Plan;
use booking::catalogue::prices::vat;
use booking::catalogue::{OrphanRule, Showtime, ShowtimeDetails, ShowtimeState};
use booking::command::{CreateShowtime, DeleteShowtime, UpdateShowtime};
use booking::ids::{EventId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::limits;
use documents::time;
use plan_import::generate::{self, AreaBody};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::booked::{Booked, BookingHeader};
use crate::catalogue::programme::sale::Sale;
use crate::catalogue::programme::tickets::TicketsLeft;
use crate::catalogue::venues::check_zone;
use crate::catalogue::visibility;
use crate::http::outcome::CommandResultExt;
use crate::http::pagination::{NoFilter, Page, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{conditional, patch};
use crate::json::presales::{HoldersJson, PresaleJson};
use crate::json::prices::{FeeJson, TaxJson, TierJson, TierPricesJson};
use crate::json::time::Time;
use crate::json::{names, prices};
use crate::selling::waitlist::WaitlistSummaryJson;

pub(crate) mod briefing;
pub(crate) mod by_start;
pub(crate) mod changes;
pub(crate) mod choice;
pub(crate) mod plan_migration;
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
    pub(crate) fn from_state(state: ShowtimeState) -> Self {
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
    /// ID of the seating plan version. When creating a showtime without numbered seats, you can give `venue` and
    /// `areas` instead. Showtimes with the same areas share a plan.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    plan: Option<PlanId>,
    #[serde(default, skip_serializing)]
    #[schema(value_type = Option<String>, write_only)]
    venue: Option<VenueId>,
    /// Areas without numbered seats. Each area is its own price category unless it names a category.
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
    /// Who can buy before `on_sale_from`, and from when.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 20)]
    presales: Vec<PresaleJson>,
    /// If there are any, only these people can book: one ticket for each pass, or one for a member. Others get the
    /// reason `only-for-holders`. Staff can sell to anybody, and there is no waitlist.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 20)]
    only_for: Vec<HoldersJson>,
    /// End of sales; by default when the showtime starts. A time after `ends_at` is replaced by that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    on_sale_until: Option<Time>,
    #[serde(default = "hold_ttl")]
    #[schema(minimum = 30, maximum = 7200)]
    hold_ttl_seconds: u32,
    /// How often a hold can be extended; by default 10. Above 3, only the first is granted while others are waiting.
    #[serde(default)]
    #[schema(value_type = u8, required = false, maximum = 10)]
    max_extensions: Option<u8>,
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
    /// The `orphan_rule` applies until this percentage of places is held or sold; 100 for always.
    #[serde(default = "orphan_rule_until")]
    #[schema(maximum = 100)]
    orphan_rule_until_percent: u8,
    /// At least one, all in the same currency. A tier with held or sold seats must keep its ID and its position.
    price_tiers: Vec<TierJson>,
    /// In addition to the fees of the price tiers. By default those of `/price-defaults`; `[]` for none.
    #[serde(default)]
    #[schema(value_type = Vec<FeeJson>, required = false, max_items = 10)]
    fees: Option<Vec<FeeJson>>,
    /// By default those of `/price-defaults`; `[]` for none.
    #[serde(default)]
    #[schema(value_type = Vec<TaxJson>, required = false, max_items = 10)]
    taxes: Option<Vec<TaxJson>>,
    #[serde(default)]
    state: ShowtimeStateJson,
    /// Why the showtime was cancelled, postponed or moved; shown to buyers.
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
    /// The start in local time, with its UTC offset.
    #[schema(examples("2026-12-24T19:30:00+01:00"))]
    local_starts_at: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    local_ends_at: Option<String>,
    /// The end, if it runs for several days. An evening that is over by six the next morning does not.
    #[serde(skip_serializing_if = "Option::is_none")]
    runs_until: Option<Time>,
    /// `true` if it was a draft when it was cancelled or postponed. Only staff see it.
    #[serde(skip_serializing_if = "Option::is_none")]
    was_draft: Option<bool>,
    /// When the doors open, if the organization has set `doors_minutes`.
    #[serde(skip_serializing_if = "Option::is_none")]
    doors_at: Option<Time>,
    /// Original start, if the showtime was moved after tickets were held or sold, or was postponed.
    #[serde(skip_serializing_if = "Option::is_none")]
    moved_from: Option<Time>,
    /// When the date was changed. If the showtime moved by three hours or more, or is postponed, people who bought
    /// before the change can get a full refund until it starts.
    #[serde(skip_serializing_if = "Option::is_none")]
    moved_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    choice: Option<choice::ChoiceJson>,
    tickets: TicketsLeft,
    sale: Sale,
    waitlist: WaitlistSummaryJson,
    /// `true` if buyers have to queue.
    #[serde(skip_serializing_if = "Option::is_none")]
    queue: Option<bool>,
    /// `true` if this is an entry slot; see the event.
    #[serde(skip_serializing_if = "Option::is_none")]
    timed_entry: Option<bool>,
    /// `true` if it has no numbered seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    unnumbered: Option<bool>,
    created_at: Time,
    /// Warnings about price tier categories that were matched to the plan's although they were spelled differently.
    /// Only returned when you save.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

impl ShowtimeBody {
    fn from_details(state: &booking::State, d: &ShowtimeDetails, is_staff: bool) -> Self {
        Self {
            plan: Some(d.plan),
            venue: None,
            areas: Vec::new(),
            starts_at: Time(d.starts_at_ms),
            ends_at: d.ends_at_ms.map(Time),
            zone: Some(d.zone.clone()),
            on_sale_from: d.on_sale_from_ms.map(Time),
            presales: PresaleJson::all(state, d.presales()),
            only_for: HoldersJson::all(state, d.only_for()),
            on_sale_until: d.on_sale_until_ms.map(Time),
            hold_ttl_seconds: (d.hold_ttl_ms / 1_000) as u32,
            max_extensions: Some(d.max_extensions),
            payment_time_seconds: (d.payment_time_ms / 1_000) as u32,
            max_places_per_order: d.max_places_per_order,
            max_places_per_buyer: d.max_places_per_buyer,
            orphan_rule: match d.orphan_rule {
                OrphanRule::Off => OrphanRuleJson::Off,
                OrphanRule::AisleOk => OrphanRuleJson::AisleOk,
                OrphanRule::Strict => OrphanRuleJson::Strict,
            },
            orphan_rule_until_percent: d.orphan_rule_until_percent,
            price_tiers: prices::tiers(d, &prices::visible_to(is_staff)),
            fees: Some(prices::fees(&d.prices.fees, Some(d.currency))),
            taxes: Some(prices::taxes(&d.prices.taxes)),
            state: ShowtimeStateJson::from_state(d.state),
            reason: d.reason.clone(),
        }
    }

    /// Looks up the plan that the body names, or builds a new one from its venue and areas.
    async fn resolve_plan(&self, app: &App, organization: OrganizationId) -> Result<ResolvedPlan, Problem> {
        let venue_zone = |id: VenueId| app.find(move |s| s.venue(id).map(|v| v.details.zone.clone()));
        match (self.plan, self.venue, self.areas.is_empty()) {
            (Some(plan), None, true) => {
                let existing_plan = app.find(|s| s.plan(plan).cloned()).await?;
                let zone = existing_plan.as_ref().map(|p| venue_zone(p.venue));
                let zone = if let Some(zone) = zone { zone.await? } else { None };
                Ok(ResolvedPlan { plan, to_create: None, content: existing_plan, zone })
            }
            (None, Some(venue), false) => {
                let plan = generate::plan_from_areas(&self.areas, organization, venue, app.mint(PlanId::mint))?;
                let plan = Arc::new(plan);
                Ok(ResolvedPlan {
                    plan: plan.id,
                    to_create: Some(plan.clone()),
                    content: Some(plan),
                    zone: venue_zone(venue).await?,
                })
            }
            _ => Err(Problem::malformed("body", "/plan", "expected either a plan, or a venue and areas")),
        }
    }

    fn into_new(
        mut self,
        state: &booking::State,
        organization: OrganizationId,
        resolved: &ResolvedPlan,
    ) -> Result<ShowtimeDetails, Problem> {
        if let Some(defaults) = state.organization(organization).and_then(|own| own.price_defaults.as_deref()) {
            self.fees.get_or_insert_with(|| prices::fees(&defaults.fees, defaults.currency));
            self.taxes.get_or_insert_with(|| prices::taxes(&defaults.taxes));
        }
        let details = self.into_details(state, resolved.plan, resolved.zone.as_deref())?;
        prices::check_tax_kinds(&details.prices.taxes)?;
        Ok(details)
    }

    fn into_update(self, state: &booking::State, current: &ShowtimeDetails) -> Result<ShowtimeDetails, Problem> {
        let (Some(plan), None, true) = (self.plan, self.venue, self.areas.is_empty()) else {
            let detail = "venue and areas cannot be changed directly: give the showtime another plan instead";
            return Err(Kind::RuleViolated.detail(detail).with("pointer", "/plan"));
        };
        let mut details = self.into_details(state, plan, Some(&current.zone))?;
        // Storing the kinds of unchanged taxes would make any edit count as a change of prices.
        if details.prices.taxes == vat::with_kinds(&current.prices.taxes) {
            Arc::make_mut(&mut details.prices).taxes.clone_from(&current.prices.taxes);
        } else {
            prices::check_tax_kinds(&details.prices.taxes)?;
        }
        Ok(details)
    }

    /// Converts to the domain type. `default_zone` (the venue's, or the showtime's current one) applies if the body has
    /// none.
    fn into_details(
        self,
        state: &booking::State,
        plan: PlanId,
        default_zone: Option<&str>,
    ) -> Result<ShowtimeDetails, Problem> {
        let zone: Box<str> = self.zone.or_else(|| default_zone.map(Into::into)).unwrap_or_else(|| "UTC".into());
        check_zone(&zone, default_zone)?;
        let (prices, currency) =
            prices::parse_prices(self.price_tiers, self.fees.unwrap_or_default(), self.taxes.unwrap_or_default())?;
        Ok(ShowtimeDetails {
            plan,
            starts_at_ms: self.starts_at.0,
            ends_at_ms: self.ends_at.map(|t| t.0),
            zone,
            on_sale_from_ms: self.on_sale_from.map(|t| t.0),
            on_sale_until_ms: self.on_sale_until.map(|until| self.ends_at.map_or(until.0, |end| end.0.min(until.0))),
            hold_ttl_ms: u64::from(self.hold_ttl_seconds) * 1_000,
            max_extensions: self.max_extensions.unwrap_or_else(|| state.usual_extensions()),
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
            only_for: booking::Added(
                Some(HoldersJson::parse(&self.only_for)?).filter(|all| !all.is_empty()).map(Arc::from),
            ),
            presales: booking::Added(
                Some(PresaleJson::parse(&self.presales)?).filter(|all| !all.is_empty()).map(Arc::from),
            ),
        })
    }
}

/// The seating plan and time zone that a request body resolves to.
struct ResolvedPlan {
    plan: PlanId,
    /// The plan to create with the showtime, if the body gave areas.
    to_create: Option<Arc<Plan>>,
    /// The existing or new plan; `None` if the body names a plan that does not exist.
    content: Option<Arc<Plan>>,
    /// The venue's time zone, if the venue exists.
    zone: Option<Box<str>>,
}

impl ResolvedPlan {
    /// Respells the price tiers' categories to match the plan's, and returns a warning for each change.
    fn match_categories(&self, details: &mut ShowtimeDetails) -> Vec<String> {
        self.content.as_ref().map_or_else(Vec::new, |plan| names::normalize_categories(details, plan))
    }
}

fn venue(state: &booking::State, showtime: &Showtime) -> Option<VenueId> {
    state.plan(showtime.details.plan).map(|plan| plan.venue)
}

pub(crate) fn view(app: &App, state: &booking::State, s: &Showtime, is_staff: bool, now_ms: u64) -> ShowtimeJson {
    let tickets = TicketsLeft::of_showtime(state, s, now_ms);
    let doors_ms = u64::from(state.mailing_settings(s.organization).doors_minutes) * 60_000;
    ShowtimeJson {
        id: s.id,
        event: s.event,
        organization: s.organization,
        venue: venue(state, s),
        body: ShowtimeBody::from_details(state, &s.details, is_staff),
        prices: prices::current_prices(state, s, &prices::visible_to(is_staff), now_ms),
        local_starts_at: time::format_local(s.details.starts_at_ms, &s.details.zone),
        local_ends_at: s.details.ends_at_ms.map(|end| time::format_local(end, &s.details.zone)),
        runs_until: time::runs_until_ms(&s.details).map(Time),
        was_draft: s.was_draft.map(|()| true),
        doors_at: (doors_ms > 0).then(|| Time(s.details.starts_at_ms.saturating_sub(doors_ms))),
        moved_from: s.moved.map(|moved| Time(moved.from_ms)),
        moved_at: s.moved.map(|moved| Time(moved.at_ms)),
        choice: s.open_choice(now_ms).map(choice::ChoiceJson::new),
        tickets,
        sale: Sale::public(app, state, s, tickets, now_ms),
        waitlist: WaitlistSummaryJson::new(state, s, now_ms),
        queue: state.has_queue(s.id).then_some(true),
        timed_entry: state.event(s.event).and_then(|event| event.details.timed_entry.map(|()| true)),
        unnumbered: state.plan(s.details.plan).filter(|plan| plan.seats.is_empty()).map(|_| true),
        created_at: Time(s.created_at_ms),
        warnings: Vec::new(),
    }
}

#[utoipa::path(post, path = "/api/v1/events/{event}/showtimes", tag = "Catalogue", summary = "Create a showtime",
    request_body = ShowtimeBody, responses((status = 201, description = "The showtime", body = ShowtimeJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(event): Id<EventId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let body: ShowtimeBody = request.json()?;
    let resolved = body.resolve_plan(&app, organization).await?;
    let mut details = body.into_new(&app.cluster.state(), organization, &resolved)?;
    let warnings = resolved.match_categories(&mut details);
    let id = app.mint(ShowtimeId::mint);
    let command = CreateShowtime { id, organization, event, details, plan: resolved.to_create };
    let written = app.write(&request, organization, command).await?;
    let showtime = &written.reply;
    let now_ms = app.now_ms();
    let json = app.find_written(|state| Some(view(&app, state, showtime, true, now_ms)))?;
    let json = ShowtimeJson { warnings, ..json };
    Ok(written.created(&json)?.version(showtime.version))
}

#[utoipa::path(get, path = "/api/v1/events/{event}/showtimes", tag = "Catalogue", summary = "List an event's showtimes",
    responses((status = 200, description = "A page of showtimes", body = Page<ShowtimeJson>)))]
pub(crate) async fn list(
    AxumState(app): AxumState<App>,
    Id(event): Id<EventId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let (query, NoFilter {}) = request.list()?;
    let (limit, after) = (query.limit()?, query.after::<ShowtimeId>()?);
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    visibility::event(&state, &request.caller, event).ok_or_else(|| Kind::NotFound.problem())?;
    let now_ms = app.now_ms();
    let visible = state
        .showtimes_of(event)
        .filter(|s| after.is_none_or(|a| s.id > a) && visibility::showtime(&state, &request.caller, s.id).is_some());
    Ok(state
        .ok(&page(
            visible,
            limit,
            |s| s.id,
            |s| view(&app, &state, s, request.caller.can_see_unpublished(s.organization), now_ms),
        ))?
        .with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}", tag = "Catalogue", summary = "Get a showtime",
    params(BookingHeader), responses((status = 200, description = "The showtime", body = ShowtimeJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let booked = || state.showtime(id).filter(|_| Booked::new(&app, &state, &request).has_showtime(id));
    let showtime = visibility::showtime(&state, &request.caller, id).or_else(booked);
    let showtime = showtime.ok_or_else(|| Kind::NotFound.problem())?;
    let (is_staff, now_ms) = (request.caller.can_see_unpublished(showtime.organization), app.now_ms());
    let body = view(&app, &state, showtime, is_staff, now_ms);
    let response = state.ok(&body)?;
    let doors = body.doors_at.map(|at| format!("d{}", at.0));
    let queue = body.queue.map(|_| "q".to_owned());
    let tickets = body.tickets.etag_variant(&state, showtime, now_ms);
    let variants = [
        prices::etag_variant(&showtime.details, is_staff, now_ms),
        prices::quotas_etag_variant(&body.prices),
        body.waitlist.etag_variant(),
        doors,
        queue,
        body.timed_entry.map(|_| "e".to_owned()),
        tickets,
        body.sale.etag_variant(),
    ];
    let variant: String = variants.into_iter().flatten().collect();
    Ok(if variant.is_empty() {
        response.version(showtime.version)
    } else {
        response.variant(showtime.version, &variant)
    })
}

#[utoipa::path(patch, path = "/api/v1/showtimes/{showtime}", tag = "Catalogue", summary = "Update a showtime",
    description = "JSON merge patch: omitted members are unchanged, null clears optional ones. Changing `plan` moves \
        held, sold and blocked seats to the new plan, or is refused (see `POST /api/v1/showtimes/{showtime}/plan`). \
        Areas are changed in the same way.", request_body = ShowtimeBody,
    responses((status = 200, description = "The showtime", body = ShowtimeJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let find_owned = |s: &booking::State| s.showtime(id).filter(|s| s.organization == organization).cloned();
    let showtime = app.must_find(find_owned).await?;
    let current = ShowtimeBody::from_details(&app.cluster.state(), &showtime.details, true);
    let mut details = patch::merge(&request, &current)?.into_update(&app.cluster.state(), &showtime.details)?;
    let plan = details.plan;
    let existing_plan = app.find(|s| s.plan(plan).cloned()).await?;
    let warnings = existing_plan.map_or_else(Vec::new, |plan| names::normalize_categories(&mut details, &plan));
    let if_match = conditional::expected_version(request.headers())?;
    let expected = if_match.unwrap_or(showtime.version);
    let command = UpdateShowtime { organization, id, expected, details };
    let plan = app.cluster.state().plan(showtime.details.plan).cloned();
    let result = app.propose(&request, organization, command).await?;
    result
        .accepted_or(|rejection| Problem::rejected(rejection, plan.as_deref()).conflict_unless_conditional(if_match))?;
    let showtime = result.reply()?;
    let now_ms = app.now_ms();
    let json = app.find_after(result.index, |state| Some(view(&app, state, showtime, true, now_ms))).await?;
    let json = ShowtimeJson { warnings, ..json };
    Ok(ApiResponse::ok(&json)?.with_result(&result).version(showtime.version))
}

#[utoipa::path(delete, path = "/api/v1/showtimes/{showtime}", tag = "Catalogue", summary = "Delete a showtime",
    description = "Works only if nobody has ever ordered tickets for it, is buying some now or has joined its waitlist. \
        Cancel other showtimes instead. Showtimes of the example are deleted with their orders.",
    responses((status = 204, description = "Removed")))]
pub(crate) async fn delete(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    request.no_body()?;
    crate::selling::front_of_house::calls::check_all_rung(&app, organization, id)?;
    Ok(app.commit(&request, organization, DeleteShowtime { organization, id }).await?.no_content())
}
