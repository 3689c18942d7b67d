//! `/api/v1/showtimes/{showtime}/holds` and `/api/v1/holds/{hold}`: the busiest path of all. It takes one look at the
//! state, one proposal and one small response. Deliberately not here: any decision, which is up to the rules (see
//! `booking::holds`).

use std::fmt;
use std::sync::Arc;

use axum::extract::State as Shared;
use booking::command::{
    Access, AreaQuantity, AreaTickets, BestAvailable, ExtendHold, Overrides, PlaceHold, ReleaseHold, SeatType,
    TypeQuantity,
};
use booking::holds::{Hold, HoldState};
use booking::ids::{HoldId, OrderId, OrganizationId, ShowtimeId};
use booking::inventory::Inventory;
use booking::keys::Scope;
use booking::{Added, Rejection, best_available, limits};
use raft::Answer;
use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::{App, draw};
use crate::money::MoneyJson;
use crate::names;
use crate::outcome::Outcome;
use crate::places::{self, AreaJson, House, ReceiptJson, SeatJson};
use crate::problem::{Kind, Problem};
use crate::queues::gate::{self, Terms};
use crate::queues::{ProofHeader, TicketHeader};
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::time::Time;

pub(crate) mod active;

/// How often a hold is put into the terms of a new plan when its showtime moves to another meanwhile.
const PLAN_CHANGES_MAX: usize = 3;

/// A wanted place: its id, or the id with a ticket type.
#[derive(Debug)]
struct Wanted {
    id: String,
    ticket_type: Option<Box<str>>,
}

/// A place with a ticket type.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = PlaceAsType)]
struct WantedObject {
    id: String,
    #[serde(default)]
    #[schema(value_type = Option<String>, examples("child"))]
    ticket_type: Option<Box<str>>,
}

#[derive(Deserialize, ToSchema)]
#[serde(untagged)]
#[schema(as = WantedPlace)]
#[expect(dead_code, reason = "for the document only")]
enum WantedSchema {
    /// A place ID.
    Id(String),
    /// With a ticket type.
    Typed(WantedObject),
}

impl<'de> Deserialize<'de> for Wanted {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        struct Read;
        impl<'de> Visitor<'de> for Read {
            type Value = Wanted;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("expected a place id, or an object with the member id")
            }
            fn visit_str<E>(self, text: &str) -> Result<Wanted, E> {
                Ok(Wanted { id: text.to_owned(), ticket_type: None })
            }
            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Wanted, A::Error> {
                let object = WantedObject::deserialize(MapAccessDeserializer::new(map))?;
                Ok(Wanted { id: object.id, ticket_type: object.ticket_type })
            }
        }
        d.deserialize_any(Read)
    }
}

/// Lets Usher choose the best seats.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct BestBody {
    /// Optional with `ticket_types`.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 500)]
    quantity: Option<u32>,
    /// Their ticket types; the total must equal `quantity`.
    #[serde(default)]
    #[schema(max_items = 20)]
    ticket_types: Vec<TypeBody>,
    /// Only in this price tier.
    tier: Option<Box<str>>,
    /// Only in this section (ID or name).
    section: Option<Box<str>>,
    /// How many of them must be wheelchair spaces.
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
    /// By default the tier's first type that is not hidden.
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
    /// Place IDs, or objects `{"id", "ticket_type"}`. The default ticket type is the tier's first that is not hidden.
    #[serde(default)]
    #[schema(value_type = Vec<WantedSchema>, max_items = 500,
        examples(json!(["A-1", {"id": "A-2", "ticket_type": "child"}])))]
    places: Vec<Wanted>,
    best_available: Option<BestBody>,
    #[serde(default)]
    #[schema(max_items = 100)]
    areas: Vec<AreaTicketsBody>,
    /// Code of a voucher. It counts as used unless the hold ends without an order.
    #[schema(value_type = Option<String>, max_length = 32, examples("SUMMER-26"))]
    voucher: Option<Box<str>>,
    /// Staff with the scope `sell` only; recorded in the audit log.
    #[serde(default)]
    overrides: Vec<Override>,
}

/// Sells before sales open; after they have ended or were closed; or up to 500 places, whatever the limits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Override {
    BeforeSale,
    AfterSale,
    Group,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = HoldState)]
enum StateJson {
    Active,
    Expired,
    Released,
    Confirmed,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Hold)]
pub(crate) struct HoldJson<'a> {
    #[schema(value_type = String)]
    id: HoldId,
    /// Gives access to the hold and the order created from it. Only returned when the hold is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    state: StateJson,
    /// Whether all seats are adjacent.
    #[serde(skip_serializing_if = "Option::is_none")]
    together: Option<bool>,
    /// Number of rows the seats are in.
    #[serde(skip_serializing_if = "Option::is_none")]
    rows: Option<usize>,
    places: Vec<SeatJson<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    areas: Vec<AreaJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    voucher: Option<&'a str>,
    receipt: ReceiptJson,
    /// Final price of an order from this hold, including all fees and taxes.
    total: MoneyJson,
    expires_at: Time,
    /// Cluster time, to compare with `expires_at`.
    #[serde(skip_serializing_if = "Option::is_none")]
    now: Option<Time>,
    extensions_left: u8,
    /// The order created from this hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReleasedHold)]
pub(crate) struct ReleasedJson {
    #[schema(value_type = String)]
    id: HoldId,
    state: StateJson,
}

fn state_of(hold: &Hold, now_ms: Option<u64>) -> (StateJson, Option<OrderId>) {
    match hold.state {
        // Due, and not yet swept away.
        HoldState::Active if now_ms.is_some_and(|now| hold.expires_at_ms <= now) => (StateJson::Expired, None),
        HoldState::Active => (StateJson::Active, None),
        HoldState::Expired => (StateJson::Expired, None),
        HoldState::Released => (StateJson::Released, None),
        HoldState::Confirmed(order) => (StateJson::Confirmed, Some(order)),
    }
}

/// The time to show a hold at. Over or not is decided by the log's time: this node's reckoning may be ahead of the next
/// entry's stamp, and what was told to be over would still be sold. The reckoning only says how much is left of what is
/// active.
fn shown_at(app: &App, logged_ms: u64, hold: &Hold) -> u64 {
    if logged_ms < hold.expires_at_ms {
        app.now_ms().clamp(logged_ms, hold.expires_at_ms - 1)
    } else {
        logged_ms.max(app.now_ms())
    }
}

pub(crate) fn view<'a>(house: &'a House, hold: &Hold, now_ms: Option<u64>, token: Option<String>) -> HoldJson<'a> {
    let (state, order) = state_of(hold, now_ms);
    let seats: Vec<u32> = hold.places.seats.iter().map(|seat| seat.seat).collect();
    let quality = (!seats.is_empty()).then(|| best_available::quality(&house.plan, &seats));
    HoldJson {
        id: hold.id,
        token,
        showtime: hold.showtime,
        state,
        together: quality.map(|(together, _)| together),
        rows: quality.map(|(_, rows)| rows),
        places: places::seats(house, &hold.places),
        areas: places::areas(house, &hold.places),
        voucher: house.voucher(),
        receipt: places::receipt(house, &hold.places),
        total: places::total(&hold.places),
        expires_at: Time(hold.expires_at_ms),
        now: now_ms.map(Time),
        extensions_left: hold.extensions_left,
        order,
    }
}

/// What a place request names, found in a plan.
pub(crate) struct Places {
    pub(crate) seats: Vec<u32>,
    pub(crate) areas: Vec<AreaQuantity>,
}

/// Finds seats and areas by their ids.
pub(crate) fn resolve<'a>(
    plan: &booking::plan::Plan,
    seats: impl Iterator<Item = &'a str>,
    areas: impl Iterator<Item = (&'a str, u32)>,
) -> Result<Places, Problem> {
    let missing = |member: &str, nth: usize, id: &str| {
        Kind::NotFound
            .detail(format!("there is no place {id} in the seating plan"))
            .with("pointer", format!("/{member}/{nth}"))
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
    Ok(Places { seats, areas })
}

/// Picks the best seats on this node's own state; the rules take the pick if it is still free.
fn pick(
    inventory: &Inventory,
    house: &House,
    body: &BestBody,
    besides: &[u32],
    most: u32,
) -> Result<BestAvailable, Problem> {
    let section = match &body.section {
        None => None,
        Some(wanted) => {
            let missing =
                || Kind::NotFound.detail("there is no such section").with("pointer", "/best_available/section");
            Some(names::section(&house.plan, wanted).ok_or_else(missing)?)
        }
    };
    let types = body.ticket_types.iter().map(|t| TypeQuantity { ticket_type: t.id.clone(), quantity: t.quantity });
    let sum = body.ticket_types.iter().fold(0_u32, |sum, t| sum.saturating_add(t.quantity));
    let unsaid = || Problem::malformed("body", "/best_available", "missing field `quantity`");
    let said = body.quantity.or((!body.ticket_types.is_empty()).then_some(sum));
    let quantity = said.ok_or_else(unsaid)?;
    let mut criteria = BestAvailable {
        quantity,
        tier: body.tier.clone(),
        section,
        accessible: body.accessible,
        spread: draw() as u32,
        pick: Vec::new(),
        types: types.collect(),
    };
    // What the rules refuse anyway is not searched for.
    if quantity <= most && quantity > 0 {
        criteria.pick = best_available::pick(inventory, &house.showtime, &criteria, besides);
    }
    Ok(criteria)
}

/// A voucher's code that may go into the log: one that is longer than any is refused as one that nobody has.
pub(crate) fn code(code: Option<Box<str>>) -> Result<Option<Box<str>>, Problem> {
    match code.map(|typed| names::code(&typed)) {
        Some(code) if code.len() > limits::VOUCHER_CODE_CHARS_MAX => Err(Kind::VoucherInvalid.problem()),
        code => Ok(code),
    }
}

fn command(
    app: &App,
    action: &Action,
    house: &House,
    body: &HoldBody,
    (inventory, terms): (Option<Arc<Inventory>>, Terms),
) -> Result<PlaceHold, Problem> {
    let staff = if body.overrides.is_empty() { None } else { Some(action.caller.staff(Scope::Sell)?.organization) };
    let [before_sale, after_sale, group] =
        [Override::BeforeSale, Override::AfterSale, Override::Group].map(|one| body.overrides.contains(&one));
    let most = if group { limits::GROUP_PLACES_MAX } else { limits::PLACES_PER_ORDER_MAX };
    let named = body.areas.iter().map(|a| (&*a.area, a.quantity));
    let Places { seats, areas } = resolve(&house.plan, body.places.iter().map(|w| w.id.as_str()), named)?;
    let types = seats.iter().zip(&body.places);
    let types = types.filter_map(|(seat, w)| Some(SeatType { seat: *seat, ticket_type: w.ticket_type.clone()? }));
    let types = types.collect();
    let areas = areas.into_iter().zip(&body.areas).map(|(of, a)| AreaTickets {
        area: of.area,
        quantity: of.quantity,
        ticket_type: a.ticket_type.clone(),
    });
    let areas = areas.collect();
    let best = match (&body.best_available, inventory) {
        (Some(best), Some(inventory)) => Some(pick(&inventory, house, best, &seats, most)?),
        _ => None,
    };
    let id = if let Terms::Proved(id) = terms { id } else { app.mint(HoldId::mint) };
    let (showtime, plan, voucher) = (house.showtime.id, house.plan.id, code(body.voucher.clone())?);
    let hold = PlaceHold { id, showtime, plan, seats, best, areas, types, voucher, access: Added(None) };
    let overrides = Overrides { before_sale, after_sale, group };
    Ok(match (staff, terms) {
        (None, Terms::Open | Terms::Proved(_)) => hold,
        (None, Terms::Admitted(entrance)) => hold.with_access(Access::Queue(entrance)),
        (Some(organization), _) => hold.with_access(Access::Staff { organization, overrides }),
    })
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/holds", tag = "Holds and orders", summary = "Hold seats",
    description = "All or nothing. Needs no authentication: the `token` in the response gives access to the hold. 404 \
        while the event or the showtime is a draft; 409 `not-on-sale` if tickets are not on sale now. `detail` says \
        which. 429 `queue-required` without an admitted `X-Queue-Ticket` if there is a queue.",
    params(TicketHeader, ProofHeader), request_body = HoldBody,
    responses((status = 201, description = "The hold", body = HoldJson)))]
pub(crate) async fn place(
    Shared(app): Shared<App>,
    Id(showtime): Id<ShowtimeId>,
    action: Action,
) -> Result<Reply, Problem> {
    let body: HoldBody = action.json()?;
    let wants_best = body.best_available.is_some();
    for _ in 0..PLAN_CHANGES_MAX {
        let (house, inventory) = app
            .must_find(|s| {
                let inventory = wants_best.then(|| s.inventory(showtime).cloned()).flatten();
                Some((House::of(s, showtime)?, inventory))
            })
            .await?;
        let organization = house.showtime.organization;
        // What its own staff ask was counted already.
        if action.caller.works_for() != Some(organization) {
            app.rates.of_organization(organization)?;
        }
        let terms = gate::check(&app, &action, &house.showtime).await?;
        let command = command(&app, &action, &house, &body, (inventory, terms))?;
        let answer = app.propose(&action, organization, command).await?;
        if let Err(Rejection::PlanChanged) = &answer.outcome {
            app.cluster.wait_applied(answer.index, crate::app::BEHIND).await?;
            continue;
        }
        answer.accepted_or(|why| {
            gate::refusal(&app, showtime, why).unwrap_or_else(|| Problem::rejected(why, Some(&house.plan)))
        })?;
        let hold = answer.reply()?;
        // Prices or the plan may have changed since, and a voucher's code is looked up.
        let house = if house.suits(&hold.places) {
            house
        } else {
            app.after(answer.index, |s| House::of_places(s, showtime, &hold.places)).await?
        };
        let view = view(&house, hold, Some(hold.placed_at_ms), Some(app.tokens.hold(hold.id)));
        return Ok(Reply::created(&view)?.answered(&answer));
    }
    Err(Problem::rejected(&Rejection::PlanChanged, None))
}

/// Whoever acts on a hold: the bearer of its token (none), or staff of an organization.
fn actor(app: &App, action: &Action, id: HoldId) -> Result<Option<OrganizationId>, Problem> {
    if action.caller.opens(app, id) {
        return Ok(None);
    }
    match action.caller.staff(Scope::Sell) {
        Ok(key) => Ok(Some(key.organization)),
        // The token of another hold: this one is not there for its bearer.
        Err(_) if !action.caller.is_nobody() && !action.caller.is_staff() => Err(Kind::NotFound.problem()),
        Err(problem) => Err(problem),
    }
}

/// The organization whose turn a request about the hold takes.
fn lane(app: &App, id: HoldId) -> Option<OrganizationId> {
    app.cluster.state().hold(id).map(|hold| hold.organization)
}

async fn house(app: &App, hold: &Hold, answer: &Answer<Arc<Hold>>) -> Result<House, Problem> {
    app.after(answer.index, |s| House::of_places(s, hold.showtime, &hold.places)).await
}

#[utoipa::path(post, path = "/api/v1/holds/{hold}/extend", tag = "Holds and orders", summary = "Extend a hold",
    description = "By the showtime's usual hold time, starting now.",
    responses((status = 200, description = "The hold", body = HoldJson)))]
pub(crate) async fn extend(Shared(app): Shared<App>, Id(id): Id<HoldId>, action: Action) -> Result<Reply, Problem> {
    let organization = actor(&app, &action, id)?;
    action.no_body()?;
    let answer = app.propose(&action, lane(&app, id), ExtendHold { id, organization }).await?;
    let hold = answer.reply()?;
    // No `now`: a repeat must give the same answer.
    Ok(Reply::ok(&view(&house(&app, hold, &answer).await?, hold, None, None))?.answered(&answer))
}

#[utoipa::path(delete, path = "/api/v1/holds/{hold}", tag = "Holds and orders", summary = "Release a hold",
    description = "Releasing a hold that has ended has no effect.",
    responses((status = 200, description = "The hold's new state", body = ReleasedJson)))]
pub(crate) async fn release(Shared(app): Shared<App>, Id(id): Id<HoldId>, action: Action) -> Result<Reply, Problem> {
    let organization = actor(&app, &action, id)?;
    action.no_body()?;
    let answer = app.propose(&action, lane(&app, id), ReleaseHold { id, organization }).await?;
    let hold = answer.reply()?;
    let (state, _) = state_of(hold, None);
    Ok(Reply::ok(&ReleasedJson { id, state })?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/holds/{hold}", tag = "Holds and orders", summary = "Get a hold",
    responses((status = 200, description = "The hold", body = HoldJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<HoldId>, reading: Reading) -> Result<Reply, Problem> {
    let caller = &reading.caller;
    let staff_of = caller.organization_with(&[Scope::Read, Scope::Sell]);
    let opens = caller.opens(&app, id);
    reading.fresh(&app, Consistency::Linearizable).await?;
    let (hold, house, now_ms, index) = {
        let state = app.cluster.state();
        let hold = state.hold(id).filter(|h| opens || staff_of == Some(h.organization));
        let hold = hold.ok_or_else(|| Kind::NotFound.problem())?.clone();
        let house = House::of_places(&state, hold.showtime, &hold.places).ok_or_else(|| Kind::NotFound.problem())?;
        let now_ms = shown_at(&app, state.now_ms(), &hold);
        (hold, house, now_ms, state.index())
    };
    Ok(Reply::ok(&view(&house, &hold, Some(now_ms), None))?.at(index))
}
