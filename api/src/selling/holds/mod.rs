//! `/api/v1/showtimes/{showtime}/holds` and `/api/v1/holds/{hold}`: the hottest path of the API. A hold costs one read
//! of the state, one proposal and one small response. All decisions are made by the rules in `booking`.

use std::fmt;
use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::command::{
    Access, AreaQuantity, AreaTickets, BestAvailable, ExtendHold, Overrides, PlaceHold, ReleaseHold, ReplaceOrder,
    Replaced, SeatType, TypeQuantity,
};
use booking::identity::api_keys::Scope;
use booking::ids::{HoldId, OrderId, OrganizationId, ShowtimeId, TicketId};
use booking::selling::best_available;
use booking::selling::holds::networks::Network;
use booking::selling::holds::{Hold, HoldState};
use booking::selling::inventory::Inventory;
use booking::selling::memberships::benefits::Beneficiary;
use booking::selling::presales::Presale;
use booking::{Added, Rejection, Resource, limits};
use documents::showtime_view::ShowtimeView;
use raft::CommandResult;
use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use crate::app::{App, random_u128};
use crate::http::client_address::is_public;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::names;
use crate::selling::memberships::proof::{MemberHeader, Named};
use crate::selling::orders::new_lines::WantedExtraBody;
use crate::selling::orders::status::OrderStatusJson;
use crate::selling::queues::gate::{self, HoldPermission};
use crate::selling::queues::{ProofHeader, TicketHeader};

pub(crate) mod active;
pub(crate) mod change;
mod view;

pub(crate) use view::{HoldJson, hold_json};
use view::{ReleasedJson, display_time_ms, state_of};

/// How often a hold is attempted if the showtime's seating plan changes during each attempt. The request then fails
/// with 409.
pub(crate) const PLAN_CHANGES_MAX: usize = 3;

/// A requested place, given as an id or as an object with an id and a ticket type.
#[derive(Debug)]
struct RequestedPlace {
    id: String,
    ticket_type: Option<Box<str>>,
}

/// A place with a ticket type.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = PlaceAsType)]
struct TypedPlaceBody {
    id: String,
    #[serde(default)]
    #[schema(value_type = Option<String>, examples("child"))]
    ticket_type: Option<Box<str>>,
}

#[derive(Deserialize, ToSchema)]
#[serde(untagged)]
#[schema(as = WantedPlace)]
#[expect(dead_code, reason = "for the document only")]
enum RequestedPlaceSchema {
    /// A place ID.
    Id(String),
    /// A place ID with a ticket type.
    Typed(TypedPlaceBody),
}

impl<'de> Deserialize<'de> for RequestedPlace {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        struct PlaceVisitor;
        impl<'de> Visitor<'de> for PlaceVisitor {
            type Value = RequestedPlace;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("expected a place id, or an object with the member id")
            }
            fn visit_str<E>(self, text: &str) -> Result<RequestedPlace, E> {
                Ok(RequestedPlace { id: text.to_owned(), ticket_type: None })
            }
            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<RequestedPlace, A::Error> {
                let object = TypedPlaceBody::deserialize(MapAccessDeserializer::new(map))?;
                Ok(RequestedPlace { id: object.id, ticket_type: object.ticket_type })
            }
        }
        d.deserialize_any(PlaceVisitor)
    }
}

/// Lets Usher choose the best seats.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct BestBody {
    /// Optional if `ticket_types` is given.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 500)]
    quantity: Option<u32>,
    /// The ticket types of the seats; their total must equal `quantity`.
    #[serde(default)]
    #[schema(max_items = 20)]
    ticket_types: Vec<TypeBody>,
    /// Only in this price tier.
    tier: Option<Box<str>>,
    /// Only in this section (ID or name).
    section: Option<Box<str>>,
    /// How many of the seats must be wheelchair spaces.
    #[serde(default)]
    accessible: u32,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct TypeBody {
    #[schema(value_type = String)]
    id: Box<str>,
    #[schema(minimum = 1, maximum = 500)]
    quantity: u32,
}

/// Tickets of one type in an area. Repeat the area for other types.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct AreaTicketsBody {
    #[schema(value_type = String)]
    area: Box<str>,
    #[schema(minimum = 1, maximum = 500)]
    quantity: u32,
    /// By default the tier's first type that is not hidden, is not for companions and has no quota.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    ticket_type: Option<Box<str>>,
}

/// Places in an area.
#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AreaBody {
    #[schema(value_type = String)]
    pub(crate) area: Box<str>,
    #[schema(minimum = 1, maximum = 100_000)]
    pub(crate) quantity: u32,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct HoldBody {
    /// Place IDs, or objects `{"id", "ticket_type"}`. Without a ticket type, the tier's default is used.
    #[serde(default)]
    #[schema(value_type = Vec<RequestedPlaceSchema>, max_items = 500,
        examples(json!(["A-1", {"id": "A-2", "ticket_type": "child"}])))]
    places: Vec<RequestedPlace>,
    best_available: Option<BestBody>,
    #[serde(default)]
    #[schema(max_items = 100)]
    areas: Vec<AreaTicketsBody>,
    /// Code of a voucher. It counts as used unless the hold ends without an order. To hinder guessing, an unknown,
    /// expired or unsuitable code gets the same refusal, `voucher-invalid`.
    #[schema(value_type = Option<String>, max_length = 32, examples("SUMMER-26"))]
    voucher: Option<Box<str>>,
    /// Staff with the scope `sell` only; recorded in the audit log.
    #[serde(default)]
    overrides: Vec<Override>,
    replaces: Option<ReplacedJson>,
    /// An unpaid order with places at this showtime. It is cancelled, as a whole, if the hold is granted, and stays as
    /// it is otherwise. The hold can have its places unless people are on the waitlist. Needs the order's token, and is
    /// only for a new hold at one showtime.
    #[schema(value_type = Option<String>)]
    replaces_order: Option<OrderId>,
    /// Held together with the places. When a hold is changed, it keeps its extras unless this is given. Not for a
    /// reservation, an exchange or a package.
    #[schema(max_items = 200)]
    extras: Option<Vec<WantedExtraBody>>,
    /// A membership scheme whose benefits and presales the hold gets. It can then only be ordered together with that
    /// membership. When a hold is changed, it keeps this unless it is given; `""` removes it. Such a hold cannot be
    /// reserved or used for an exchange.
    #[schema(value_type = Option<String>)]
    joining: Option<Box<str>>,
    /// Staff only: whose memberships and presales the hold gets. It is kept and removed like `joining`.
    #[schema(value_type = Option<String>)]
    customer: Option<Box<str>>,
}

impl HoldBody {
    /// Adds whom the hold is for, unless that is nobody or, for a hold that is changed, the same as `before`.
    pub(crate) fn with_beneficiary(
        &self,
        hold: PlaceHold,
        app: &App,
        request: &WriteRequest,
        sale: (OrganizationId, &[Presale]),
        before: Option<Beneficiary>,
    ) -> Result<PlaceHold, Problem> {
        let (named, before) = (
            Named { customer: self.customer.as_deref(), joining: self.joining.as_deref() },
            before.unwrap_or_default(),
        );
        let who = named.beneficiary(app, (&request.caller, request.headers()), sale, before)?;
        Ok(PlaceHold { beneficiary: Added((who != before).then(|| who.into())), ..hold })
    }

    const fn names_beneficiary(&self) -> bool {
        self.joining.is_some() || self.customer.is_some()
    }

    pub(crate) const fn wants_best(&self) -> bool {
        self.best_available.is_some()
    }
}

/// The tickets that a hold is to replace in an exchange. They do not count against a quota, and their hidden ticket
/// types can be held. A hold that needs this can only be used to exchange tickets of that order.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ReplacedTickets)]
pub(crate) struct ReplacedJson {
    #[schema(value_type = String)]
    pub(crate) order: OrderId,
    #[schema(value_type = Vec<String>, max_items = 500)]
    pub(crate) tickets: Vec<TicketId>,
}

/// Lets staff sell before sales open (`before_sale`), after they have ended or were closed (`after_sale`), up to 500
/// places regardless of the limits (`group`), or places of one block, such as house seats (`blocked`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Override {
    BeforeSale,
    AfterSale,
    Group,
    Blocked,
}

/// Requested places, resolved to seat numbers and area indexes in a plan.
pub(crate) struct ResolvedPlaces {
    pub(crate) seats: Vec<u32>,
    pub(crate) areas: Vec<AreaQuantity>,
}

/// Finds seats and areas by their ids.
pub(crate) fn resolve<'a>(
    plan: &booking::catalogue::plans::Plan,
    seats: impl Iterator<Item = &'a str>,
    areas: impl Iterator<Item = (&'a str, u32)>,
) -> Result<ResolvedPlaces, Problem> {
    let missing = |field: &str, nth: usize, id: &str| {
        Kind::NotFound
            .detail(format!("there is no place {id} in the seating plan"))
            .with("pointer", format!("/{field}/{nth}"))
    };
    let seats = seats
        .enumerate()
        .map(|(nth, id)| plan.seat_number(id).ok_or_else(|| missing("places", nth, id)))
        .collect::<Result<_, _>>()?;
    let areas = areas
        .enumerate()
        .map(|(nth, (id, quantity))| {
            let area = plan.area_index(id).ok_or_else(|| missing("areas", nth, id))?;
            Ok(AreaQuantity { area, quantity })
        })
        .collect::<Result<_, Problem>>()?;
    Ok(ResolvedPlaces { seats, areas })
}

/// Picks the best seats from this node's own state. The rules accept the pick if those seats are still free.
fn pick_best_seats(
    inventory: &Inventory,
    showtime_view: &ShowtimeView,
    body: &BestBody,
    already_chosen: &[u32],
    (places_max, rules): (u32, u32),
) -> Result<BestAvailable, Problem> {
    let section = match &body.section {
        None => None,
        Some(wanted) => {
            let missing =
                || Kind::NotFound.detail("there is no such section").with("pointer", "/best_available/section");
            Some(names::section(&showtime_view.plan, wanted).ok_or_else(missing)?)
        }
    };
    let types = body.ticket_types.iter().map(|t| TypeQuantity { ticket_type: t.id.clone(), quantity: t.quantity });
    let sum = body.ticket_types.iter().fold(0_u32, |sum, t| sum.saturating_add(t.quantity));
    let missing_quantity = || Problem::malformed("body", "/best_available", "missing field `quantity`");
    let requested = body.quantity.or((!body.ticket_types.is_empty()).then_some(sum));
    let quantity = requested.ok_or_else(missing_quantity)?;
    let mut criteria = BestAvailable {
        quantity,
        tier: body.tier.clone(),
        section,
        accessible: body.accessible,
        spread: random_u128() as u32,
        pick: Vec::new(),
        types: types.collect(),
    };
    // Skip the search for a quantity that the rules will reject anyway.
    if quantity <= places_max && quantity > 0 {
        criteria.pick = best_available::pick(inventory, &showtime_view.showtime, &criteria, already_chosen, rules);
    }
    Ok(criteria)
}

/// Normalises a voucher code. A code that is too long to exist is rejected here, so that it never reaches the log.
pub(crate) fn voucher_code(code: Option<Box<str>>) -> Result<Option<Box<str>>, Problem> {
    match code.map(|input| names::normalize_code(&input)) {
        Some(code) if code.len() > limits::VOUCHER_CODE_CHARS_MAX => Err(Kind::VoucherInvalid.problem()),
        code => Ok(code),
    }
}

/// The network of a visitor from the internet. A private address is the house's own, or a proxy for everybody.
fn network(app: &App, request: &WriteRequest, seller: OrganizationId) -> Option<Network> {
    let is_visitor = request.client_ip().is_some_and(is_public) && request.caller.organization() != Some(seller);
    let site = request.site().filter(|_| is_visitor)?;
    Some(Network(u32::from_le_bytes(*app.tokens.hash_request(&site.to_le_bytes()).first_chunk()?)))
}

pub(crate) fn hold_command(
    app: &App,
    request: &WriteRequest,
    showtime_view: &ShowtimeView,
    body: &HoldBody,
    inventory: Option<Arc<Inventory>>,
    permission: HoldPermission,
) -> Result<PlaceHold, Problem> {
    if body.replaces_order.is_some() {
        return Err(Problem::malformed("body", "/replaces_order", "expected only for a new hold at one showtime"));
    }
    let staff = if body.overrides.is_empty() { None } else { Some(request.caller.staff(Scope::Sell)?.organization) };
    let [before_sale, after_sale, group] =
        [Override::BeforeSale, Override::AfterSale, Override::Group].map(|flag| body.overrides.contains(&flag));
    let places_max = if group { limits::GROUP_PLACES_MAX } else { limits::PLACES_PER_ORDER_MAX };
    let requested_areas = body.areas.iter().map(|a| (&*a.area, a.quantity));
    let ResolvedPlaces { seats, areas } =
        resolve(&showtime_view.plan, body.places.iter().map(|w| w.id.as_str()), requested_areas)?;
    let types = seats.iter().zip(&body.places);
    let types = types.filter_map(|(seat, w)| Some(SeatType { seat: *seat, ticket_type: w.ticket_type.clone()? }));
    let types = types.collect();
    let areas = areas.into_iter().zip(&body.areas).map(|(resolved, a)| AreaTickets {
        area: resolved.area,
        quantity: resolved.quantity,
        ticket_type: a.ticket_type.clone(),
    });
    let areas = areas.collect();
    let best = match (&body.best_available, inventory) {
        (Some(best), Some(inventory)) => {
            let rules = app.cluster.state().meta().rules_version;
            Some(pick_best_seats(&inventory, showtime_view, best, &seats, (places_max, rules))?)
        }
        _ => None,
    };
    let id = if let HoldPermission::Proved(id) = permission { id } else { app.mint(HoldId::mint) };
    let (showtime, plan, voucher) =
        (showtime_view.showtime.id, showtime_view.plan.id, voucher_code(body.voucher.clone())?);
    let old = body.replaces.as_ref().map(|old| Replaced { order: old.order, tickets: old.tickets.clone() });
    let replaces = Added(old.map(Into::into));
    let extras = Added(body.extras.as_deref().map(|all| WantedExtraBody::for_hold(all, showtime)).transpose()?);
    let hold = PlaceHold {
        id,
        showtime,
        plan,
        seats,
        best,
        areas,
        types,
        voucher,
        access: Added(None),
        replaces,
        extras,
        beneficiary: Added(None),
    };
    let blocked = Added(body.overrides.contains(&Override::Blocked).then_some(()));
    let overrides = Overrides { before_sale, after_sale, group, blocked };
    Ok(match (staff, permission) {
        (None, HoldPermission::Open | HoldPermission::Proved(_)) => {
            match network(app, request, showtime_view.showtime.organization) {
                Some(network) => hold.with_access(Access::Visitor(network)),
                None => hold,
            }
        }
        (None, HoldPermission::Admitted(entrance)) => hold.with_access(Access::Queue(entrance)),
        (Some(organization), _) => hold.with_access(Access::Staff { organization, overrides }),
    })
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/holds", tag = "Holds and orders", summary = "Hold seats",
    description = "All or nothing. Needs no authentication: the `token` in the response gives access to the hold. 404 \
        while the event or the showtime is a draft; 409 `not-on-sale` if tickets are not on sale now. `detail` says \
        which. 429 `queue-required` without an admitted `X-Queue-Ticket` if there is a queue. 409 with the reason \
        `network-limit` if too many of the places that are left have been held from the caller's IP address.",
    params(TicketHeader, ProofHeader, MemberHeader), request_body = HoldBody,
    responses((status = 201, description = "The hold", body = HoldJson)))]
pub(crate) async fn place(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let mut body: HoldBody = request.json_on_hot_path()?;
    let replaced = body.replaces_order.take();
    if let Some(order) = replaced {
        crate::selling::orders::authorize_change(&app, &request, order).await?;
    }
    let wants_best = body.wants_best();
    for _ in 0..PLAN_CHANGES_MAX {
        let (showtime_view, inventory) = app
            .must_find(|s| {
                let inventory = wants_best.then(|| s.inventory(showtime).cloned()).flatten();
                Some((ShowtimeView::current(s, showtime)?, inventory))
            })
            .await?;
        let organization = showtime_view.showtime.organization;
        // Requests from the organization's own staff have already been counted against its rate limit.
        let is_own = request.caller.organization() == Some(organization);
        if !is_own {
            app.http.rate_limiter.check_organization(organization)?;
        }
        let permission = gate::check(&app, &request, &showtime_view.showtime).await?;
        let command = hold_command(&app, &request, &showtime_view, &body, inventory, permission)?;
        let sale = (organization, &*showtime_view.showtime.details.privileged());
        let command = body.with_beneficiary(command, &app, &request, sale, None)?;
        let result = match replaced {
            Some(order) => Box::pin(app.propose(&request, organization, ReplaceOrder { order, hold: command })).await?,
            None => app.propose(&request, organization, command).await?,
        };
        if let Err(Rejection::PlanChanged) = &result.outcome {
            app.catch_up(result.index).await?;
            continue;
        }
        result.accepted_or(|rejection| {
            if is_own && *rejection == Rejection::NotFound(Resource::Event) {
                return Kind::NotFound.detail("the event is still a draft: publish it first");
            }
            gate::problem_for_rejection(&app, showtime, rejection)
                .unwrap_or_else(|| Problem::rejected(rejection, Some(&showtime_view.plan)))
        })?;
        let hold = result.reply()?;
        // The view is looked up again if the prices or the plan have changed in the meantime, or if the hold uses a
        // voucher, whose code the view must contain.
        let showtime_view = if showtime_view.matches(&hold.places) {
            showtime_view
        } else {
            app.find_after(result.index, |s| ShowtimeView::for_places(s, showtime, &hold.places)).await?
        };
        let json = hold_json(&showtime_view, hold, Some(hold.placed_at_ms), Some(app.tokens.hold(hold.id)));
        return Ok(ApiResponse::created(&json)?.with_result(&result));
    }
    Err(Problem::rejected(&Rejection::PlanChanged, None))
}

/// Authorises a change to a hold. Returns `None` for the bearer of its token, or the organization of a staff caller.
fn authorize_hold(app: &App, request: &WriteRequest, id: HoldId) -> Result<Option<OrganizationId>, Problem> {
    if request.caller.has_hold_token(app, id) {
        return Ok(None);
    }
    match request.caller.staff(Scope::Sell) {
        Ok(key) => Ok(Some(key.organization)),
        // A buyer without this hold's token gets 404, as if the hold did not exist.
        Err(_) if !request.caller.is_anonymous() && !request.caller.is_staff() => Err(Kind::NotFound.problem()),
        Err(problem) => Err(problem),
    }
}

/// The organization that commands for this hold count against in the leader's fair queuing. `None` if this node does
/// not know the hold.
fn tenant_of(app: &App, id: HoldId) -> Option<OrganizationId> {
    app.cluster.state().hold(id).map(|hold| hold.organization)
}

async fn showtime_view_for(app: &App, hold: &Hold, result: &CommandResult<Arc<Hold>>) -> Result<ShowtimeView, Problem> {
    app.find_after(result.index, |s| ShowtimeView::for_places(s, hold.showtime, &hold.places)).await
}

#[utoipa::path(post, path = "/api/v1/holds/{hold}/extend", tag = "Holds and orders", summary = "Extend a hold",
    description = "By the showtime's usual hold time, starting now. By default, further extensions are granted \
        while they gain a minute and nobody is waiting for places. Staff who are signed in and may sell always get \
        one, until two hours after the hold was placed.",
    responses((status = 200, description = "The hold", body = HoldJson)))]
pub(crate) async fn extend(
    AxumState(app): AxumState<App>,
    Id(id): Id<HoldId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_hold(&app, &request, id)?;
    request.no_body()?;
    let result = app.propose(&request, tenant_of(&app, id), ExtendHold { id, organization }).await?;
    let hold = result.reply()?;
    // Omit `now`, because a retry must get the same response.
    let view = showtime_view_for(&app, hold, &result).await?;
    Ok(ApiResponse::ok(&hold_json(&view, hold, None, None).with_package(&app, hold))?.with_result(&result))
}

#[utoipa::path(delete, path = "/api/v1/holds/{hold}", tag = "Holds and orders", summary = "Release a hold",
    description = "Releasing a hold that has ended has no effect.",
    responses((status = 200, description = "The hold's new state", body = ReleasedJson)))]
pub(crate) async fn release(
    AxumState(app): AxumState<App>,
    Id(id): Id<HoldId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_hold(&app, &request, id)?;
    request.no_body()?;
    let written = app.commit(&request, tenant_of(&app, id), ReleaseHold { id, organization }).await?;
    let hold = &written.reply;
    let (state, _) = state_of(hold, None);
    written.ok(&ReleasedJson { id, state })
}

#[utoipa::path(get, path = "/api/v1/holds/{hold}", tag = "Holds and orders", summary = "Get a hold",
    responses((status = 200, description = "The hold", body = HoldJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<HoldId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let caller = &request.caller;
    let staff_organization = caller.organization_with(&[Scope::Read, Scope::Sell]);
    let has_token = caller.has_hold_token(&app, id);
    let (hold, showtime_view, now_ms, can_extend, index) = {
        let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
        let hold = state.hold(id).filter(|h| has_token || staff_organization == Some(h.organization));
        let hold = hold.ok_or_else(|| Kind::NotFound.problem())?.clone();
        let showtime_view =
            ShowtimeView::for_places(&state, hold.showtime, &hold.places).ok_or_else(|| Kind::NotFound.problem())?;
        let now_ms = display_time_ms(&app, state.now_ms(), &hold);
        let can_extend = state.check_extension(&hold, &showtime_view.showtime.details, now_ms).is_ok();
        (hold, showtime_view, now_ms, can_extend, state.index())
    };
    let mut json = hold_json(&showtime_view, &hold, Some(now_ms), None).with_package(&app, &hold);
    if let HoldState::Confirmed(order) = hold.state {
        let state = app.cluster.state();
        json.order_status = state.order(order).map(|order| OrderStatusJson::new(&state, order));
    }
    json.extensions_left = json.extensions_left.max(can_extend.into());
    Ok(ApiResponse::ok(&json)?.at_index(index))
}
