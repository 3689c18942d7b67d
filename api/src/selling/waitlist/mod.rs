//! `/api/v1/showtimes/{showtime}/waitlist` and `/api/v1/waitlist/{entry}`: the buyer's side of waiting for released
//! seats. `staff` has the staff's view of a waitlist, and `extra_dates` invites everybody on a waitlist to an extra
//! date.
//!
//! `booking::selling::waitlist` decides who is offered which seats. An offer is an ordinary hold, and is bought like
//! any other.

use axum::extract::State as AxumState;
use booking::State;
use booking::command::{ChangeEntry, ConfirmEntry, JoinWaitlist, LeaveWaitlist};
use booking::identity::api_keys::Scope;
use booking::ids::{EntryId, EventId, HoldId, OrderId, OrganizationId, ShowtimeId};
use booking::messages::contacts::ContactId;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::OrderState;
use booking::selling::waitlist::{Entry, EntryState, Preferences};
use documents::showtime_view::ShowtimeView;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::outcome::CommandResultExt;
use crate::http::patch;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people::BuyerJson;
use crate::json::time::Time;
use crate::json::{names, people};
use crate::selling::queues::gate;

pub(crate) mod extra_dates;
pub(crate) mod staff;

/// The tickets that a person is waiting for.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = WaitlistWishes)]
pub(crate) struct PreferencesJson {
    /// Number of tickets. An offer is only made for all of them.
    #[schema(minimum = 1, maximum = 100)]
    quantity: u32,
    /// Acceptable price tiers (ID or name); by default any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>, max_items = 100)]
    tiers: Vec<Box<str>>,
    /// Acceptable sections (ID or name); by default any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<String>, max_items = 100)]
    sections: Vec<Box<str>>,
    /// Only adjacent seats.
    #[serde(default)]
    together: bool,
    /// How many of the seats must be wheelchair spaces.
    #[serde(default)]
    accessible: u32,
    /// Maximum price of a ticket, including fees and taxes, in minor units.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0)]
    highest_price: Option<i64>,
    /// No offers after this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    until: Option<Time>,
}

impl PreferencesJson {
    fn from_preferences(preferences: &Preferences) -> Self {
        Self {
            quantity: preferences.quantity,
            tiers: preferences.tiers.to_vec(),
            sections: preferences.sections.to_vec(),
            together: preferences.together,
            accessible: preferences.accessible,
            highest_price: preferences.highest_price,
            until: preferences.until_ms.map(Time),
        }
    }

    /// Converts to the domain type, resolving tiers to their ids and sections to their names in the showtime's plan.
    fn to_preferences(&self, showtime_view: &ShowtimeView) -> Result<Preferences, Problem> {
        let missing = |field: &str, index: usize, name: &str| {
            let kind = if field == "tiers" { "price tier" } else { "section" };
            Kind::NotFound.detail(format!("there is no {kind} {name}")).with("pointer", format!("/{field}/{index}"))
        };
        let tier = |(index, name): (usize, &str)| {
            names::tier(&showtime_view.showtime.details.prices, name).ok_or_else(|| missing("tiers", index, name))
        };
        let section = |(index, name): (usize, &str)| {
            let at = names::section(&showtime_view.plan, name)
                .and_then(|at| showtime_view.plan.sections.get(usize::from(at)));
            at.map(|section| section.name.clone()).ok_or_else(|| missing("sections", index, name))
        };
        Ok(Preferences {
            quantity: self.quantity,
            tiers: self.tiers.iter().map(|name| &**name).enumerate().map(tier).collect::<Result<_, _>>()?,
            sections: self.sections.iter().map(|name| &**name).enumerate().map(section).collect::<Result<_, _>>()?,
            together: self.together,
            accessible: self.accessible,
            highest_price: self.highest_price,
            until_ms: self.until.map(|until| until.0),
        })
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[schema(as = JoinWaitlist)]
pub(crate) struct JoinBody {
    /// Name and e-mail address are required.
    buyer: BuyerJson,
    #[serde(flatten)]
    preferences: PreferencesJson,
}

/// The state of a waitlist entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = WaitlistState)]
enum EntryStateJson {
    /// The person has not followed the link in the e-mail yet.
    Unconfirmed,
    /// In line.
    Waiting,
    /// Seats are being held, see `offer`.
    Offered,
    /// The seats are in an order that has not been paid yet. If it ends in time, the entry is `offered` again.
    Ordered,
    /// The person has booked the seats.
    Claimed,
    /// The person left, or declined an offer.
    Left,
    /// An offer expired without being paid for, its tickets were refunded, or the waitlist has ended.
    Over,
}

impl EntryStateJson {
    fn new(state: &State, entry: &Entry) -> Self {
        match entry.state {
            EntryState::Unconfirmed => Self::Unconfirmed,
            EntryState::Waiting => Self::Waiting,
            EntryState::Offered(_) => Self::Offered,
            EntryState::Claimed(id) => match state.order(id) {
                Some(order) if order.state == OrderState::Pending => Self::Ordered,
                Some(_) if state.pending_exchange_order(id).is_some() => Self::Ordered,
                Some(order) if order.has_paid_ticket_at(entry.showtime) => Self::Claimed,
                Some(_) | None => Self::Over,
            },
            EntryState::Left => Self::Left,
            EntryState::Expired => Self::Over,
        }
    }
}

/// Seats held for somebody on the waitlist.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = WaitlistOffer)]
struct OfferJson {
    /// A normal hold: release it to decline, or create an order from it.
    #[schema(value_type = String)]
    hold: HoldId,
    /// The hold's token; not shown to staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
    expires_at: Time,
}

/// How likely an offer is, based on the organization's latest showtimes with a waitlist.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = WaitlistChance)]
struct ChanceJson {
    /// Number of showtimes considered.
    shows: u32,
    /// The number of those showtimes at which somebody at this position in line got an offer.
    enough: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = WaitlistEntry)]
pub(crate) struct EntryJson {
    #[schema(value_type = String)]
    id: EntryId,
    /// Gives access to the entry. Only returned when the entry is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    state: EntryStateJson,
    #[serde(flatten)]
    preferences: PreferencesJson,
    buyer: BuyerJson,
    /// Phone number that is also notified of offers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    text_messages_to: Option<Box<str>>,
    /// Present if that number has replied STOP, and so gets none.
    #[serde(skip_serializing_if = "Option::is_none")]
    text_messages_stopped: Option<bool>,
    /// Position in line, starting at 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    position: Option<u32>,
    /// Absent if the entry is not in line, or the organization has no earlier waitlists to base an estimate on.
    #[serde(skip_serializing_if = "Option::is_none")]
    chance: Option<ChanceJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    offer: Option<OfferJson>,
    /// The order created from the offer.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// The order's token; not shown to staff.
    #[serde(skip_serializing_if = "Option::is_none")]
    order_token: Option<String>,
    /// Offers for extra dates. The entry keeps its place in line until the buyer accepts one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    extra_dates: Vec<extra_dates::RelatedJson>,
    /// For an offer for an extra date: the original entries, which keep their place in line.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    invited_from: Vec<extra_dates::RelatedJson>,
    created_at: Time,
    /// Cluster time, to compare with `expires_at`.
    now: Time,
}

/// Converts an entry to JSON for its owner or, without tokens, for staff.
pub(crate) fn view(app: &App, state: &State, entry: &Entry, for_staff: bool) -> EntryJson {
    let position = state.position_in_line(entry);
    let chance = position.and_then(|place| state.offer_chance(entry.organization, place));
    let offer = if let EntryState::Offered(hold) = entry.state { state.hold(hold) } else { None };
    let order = if let EntryState::Claimed(order) = entry.state { Some(order) } else { None };
    let hold = order
        .and_then(|order| state.order(order))
        .filter(|order| order.has_first_link())
        .and_then(|order| order.parts.first())
        .map(|part| part.hold);
    let buyer = &entry.buyer;
    EntryJson {
        id: entry.id,
        token: None,
        showtime: entry.showtime,
        event: state.showtime(entry.showtime).map_or_else(EventId::default, |showtime| showtime.event),
        state: EntryStateJson::new(state, entry),
        preferences: PreferencesJson::from_preferences(&entry.preferences),
        buyer: BuyerJson {
            if_name_differs: None,
            name: buyer.name.clone(),
            email: buyer.email.clone(),
            phone: buyer.phone.clone(),
            language: buyer.language.clone(),
        },
        text_messages_to: state.sms_phone(ContactId::Entry(entry.id)).map(Box::from),
        text_messages_stopped: state
            .sms_phone(ContactId::Entry(entry.id))
            .and_then(|number| state.has_stopped_texts(entry.organization, number).then_some(true)),
        position,
        chance: chance.map(|chance| ChanceJson { shows: chance.shows, enough: chance.enough }),
        offer: offer.map(|hold| OfferJson {
            hold: hold.id,
            token: (!for_staff).then(|| app.tokens.hold(hold.id)),
            expires_at: Time(hold.expires_at_ms),
        }),
        order,
        order_token: hold.filter(|_| !for_staff).map(|hold| app.tokens.hold(hold)),
        extra_dates: extra_dates::related(
            app,
            state,
            state.invited(entry.id).map(|invited| invited.offer_entry),
            for_staff,
        ),
        invited_from: extra_dates::related(app, state, state.invited_from(entry.id), for_staff),
        created_at: Time(entry.joined_at_ms),
        now: Time(app.now_ms().max(state.now_ms())),
    }
}

fn written_entry(app: &App, id: EntryId, for_staff: bool) -> Result<EntryJson, Problem> {
    app.find_written(|state| state.entry(id).map(|entry| view(app, state, entry, for_staff)))
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/waitlist", tag = "Waitlist", summary = "Join a waitlist",
    description = "For tickets that are not available now; otherwise 409 `seats-available`. The buyer must confirm \
        the e-mail address through a link to get a place in line, except when signed in with that address or added by \
        staff. An address can join the waitlist of a showtime once: 409 `already-waiting` sends the link again.",
    params(crate::selling::queues::TicketHeader),
    request_body = JoinBody, responses((status = 201, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn join(
    AxumState(app): AxumState<App>,
    Id(showtime): Id<ShowtimeId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let body: JoinBody = request.json()?;
    let mut buyer = people::parse_buyer(&body.buyer)?;
    buyer.email = people::parse_email("/buyer/email", &body.buyer.email)?;
    let showtime_view = app.must_find(|state| ShowtimeView::current(state, showtime)).await?;
    let organization = showtime_view.showtime.organization;
    let preferences = body.preferences.to_preferences(&showtime_view)?;
    gate::check_waitlist(&app, &request, &showtime_view.showtime).await?;
    let is_staff = request.caller.can_sell(organization);
    let is_own_address = request.caller.proved().is_some_and(|proved| proved.user.has_email(&buyer.email));
    if !is_staff && !is_own_address {
        request.limit_message_rate(&app)?;
    }
    let id = app.mint(EntryId::mint);
    let command = JoinWaitlist { id, showtime, buyer, preferences, confirmed: is_staff || is_own_address };
    let result = app.propose(&request, organization, command).await?;
    let entry_id = match &result.outcome {
        // A retry gets the entry that the first request created.
        Ok(entry) if entry.id == id || result.replayed => entry.id,
        Ok(_) => {
            let detail = "this address is already on the waitlist: we have sent the link to its entry again";
            return Err(Kind::AlreadyWaiting.detail(detail).with_result(&result));
        }
        Err(_) => id,
    };
    result.accepted()?;
    app.catch_up(result.index).await?;
    let entry = written_entry(&app, entry_id, is_staff)?;
    let entry = EntryJson { token: Some(app.tokens.entry(entry_id)), ..entry };
    Ok(ApiResponse::created(&entry)?.with_result(&result))
}

/// Authorizes access to an entry. Returns `None` for the bearer of its token, or the organization of a staff caller.
pub(crate) fn authorize_entry(caller: &Caller, id: EntryId, scope: Scope) -> Result<Option<OrganizationId>, Problem> {
    if caller.waitlist_access(id).is_some() {
        return Ok(None);
    }
    match caller.staff(scope) {
        Ok(staff) => Ok(Some(staff.organization)),
        Err(_) if !caller.is_anonymous() && !caller.is_staff() => Err(Kind::NotFound.problem()),
        Err(problem) => Err(problem),
    }
}

/// Looks up an entry, restricted to `organization` if that is given. Also returns the entry's organization, which is
/// the tenant key for commands about it.
pub(crate) async fn find(
    app: &App,
    id: EntryId,
    organization: Option<OrganizationId>,
) -> Result<(Arc<Entry>, OrganizationId), Problem> {
    let find_owned = |state: &State| {
        state
            .entry(id)
            .filter(|entry| organization.is_none_or(|organization| organization == entry.organization))
            .cloned()
    };
    let entry = app.must_find(find_owned).await?;
    let tenant = entry.organization;
    Ok((entry, tenant))
}

#[utoipa::path(get, path = "/api/v1/waitlist/{entry}", tag = "Waitlist", summary = "Get a waitlist entry",
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<EntryId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let staff_organization = authorize_entry(&request.caller, id, Scope::Read)?;
    app.read(request.consistency(Consistency::Local)?).await?;
    find(&app, id, staff_organization).await?;
    let state = app.cluster.state();
    let entry = state.entry(id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(ApiResponse::ok(&view(&app, &state, entry, staff_organization.is_some()))?.at_index(state.index()))
}

#[utoipa::path(post, path = "/api/v1/waitlist/{entry}/confirmation", tag = "Waitlist",
    summary = "Confirm a waitlist entry",
    description = "Needs the token from the e-mail, which proves that the address belongs to the buyer.",
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn confirm(
    AxumState(app): AxumState<App>,
    Id(id): Id<EntryId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let staff_organization = authorize_entry(&request.caller, id, Scope::Sell)?;
    if staff_organization.is_none() && request.caller.waitlist_access(id) != Some(true) {
        return Err(Kind::RoleRequired.detail("follow the link from the e-mail to do this"));
    }
    request.no_body()?;
    let (_, tenant) = find(&app, id, staff_organization).await?;
    let written = app.write(&request, tenant, ConfirmEntry(id)).await?;
    written.ok(&written_entry(&app, id, staff_organization.is_some())?)
}

#[utoipa::path(patch, path = "/api/v1/waitlist/{entry}", tag = "Waitlist", summary = "Update a waitlist entry",
    description = "JSON merge patch. The place in line does not change.", request_body = PreferencesJson,
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<EntryId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let staff_organization = authorize_entry(&request.caller, id, Scope::Sell)?;
    app.cluster.linearizable().await?;
    let (entry, tenant) = find(&app, id, staff_organization).await?;
    let body: PreferencesJson = patch::merge(&request, &PreferencesJson::from_preferences(&entry.preferences))?;
    let showtime_view = app.must_find(|state| ShowtimeView::current(state, entry.showtime)).await?;
    let command = ChangeEntry { id, preferences: body.to_preferences(&showtime_view)? };
    let written = app.write(&request, tenant, command).await?;
    written.ok(&written_entry(&app, id, staff_organization.is_some())?)
}

#[utoipa::path(delete, path = "/api/v1/waitlist/{entry}", tag = "Waitlist", summary = "Leave a waitlist",
    description = "Also declines an offer. Leaving twice has no effect.",
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn leave(
    AxumState(app): AxumState<App>,
    Id(id): Id<EntryId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = authorize_entry(&request.caller, id, Scope::Sell)?;
    request.no_body()?;
    let (_, tenant) = find(&app, id, organization).await?;
    let written = app.write(&request, tenant, LeaveWaitlist { id, organization }).await?;
    written.ok(&written_entry(&app, id, organization.is_some())?)
}

/// Public information about a showtime's waitlist.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[schema(as = WaitlistSummary)]
pub(crate) struct WaitlistSummaryJson {
    /// Whether people can join the waitlist for tickets that are not available.
    open: bool,
    /// Whether no places are free.
    sold_out: bool,
    waiting: u32,
}

impl WaitlistSummaryJson {
    pub(crate) fn new(state: &State, showtime: &booking::catalogue::Showtime, now_ms: u64) -> Self {
        let free = state.inventory(showtime.id).map_or(0, |inventory| inventory.total().get(PlaceState::Free));
        let open = state.is_waitlist_open(showtime, now_ms);
        Self { open, sold_out: free == 0, waiting: state.waiting(showtime.id) }
    }

    /// The part of a showtime's `ETag` that covers this summary. `None` in the usual case: open, not sold out and
    /// empty.
    pub(crate) fn etag_variant(self) -> Option<String> {
        let Self { open, sold_out, waiting } = self;
        let usual = open && !sold_out && waiting == 0;
        (!usual).then(|| format!("{}{}{waiting}", if open { 'w' } else { 'x' }, if sold_out { "s" } else { "" }))
    }
}
