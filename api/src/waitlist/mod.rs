//! `/api/v1/showtimes/{showtime}/waitlist` and `/api/v1/waitlist/{entry}`: waiting for seats that come back, for those who wait.
//! `staff`: the list as the house sees it; `extra`: everybody is invited to an extra date. Deliberately not here: who is offered what (`booking::waitlist`), and buying an offer,
//! which is a hold like any other (`holds`).

use axum::extract::State as Shared;
use booking::State;
use booking::command::{ChangeEntry, ConfirmEntry, JoinWaitlist, LeaveWaitlist};
use booking::contacts::ContactId;
use booking::ids::{EntryId, EventId, HoldId, OrderId, OrganizationId, ShowtimeId};
use booking::inventory::PlaceState;
use booking::keys::Scope;
use booking::waitlist::{Entry, EntryState, Wishes};
use raft::Answer;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
use utoipa::ToSchema;

use crate::action::Action;
use crate::app::App;
use crate::caller::Caller;
use crate::orders::view::BuyerJson;
use crate::outcome::Outcome;
use crate::places::House;
use crate::problem::{Kind, Problem};
use crate::queues::gate;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;
use crate::time::Time;
use crate::{names, patch, people};

pub(crate) mod extra;
pub(crate) mod staff;

/// What somebody is waiting for.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = WaitlistWishes)]
pub(crate) struct WishesJson {
    /// Number of tickets: all or none.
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
    /// How many of them must be wheelchair spaces.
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

impl WishesJson {
    fn of(wishes: &Wishes) -> Self {
        Self {
            quantity: wishes.quantity,
            tiers: wishes.tiers.to_vec(),
            sections: wishes.sections.to_vec(),
            together: wishes.together,
            accessible: wishes.accessible,
            highest_price: wishes.highest_price,
            until: wishes.until_ms.map(Time),
        }
    }

    /// In the words of the house: tiers by id, sections by name.
    fn read(&self, house: &House) -> Result<Wishes, Problem> {
        let missing = |member: &str, nth: usize, name: &str| {
            let kind = if member == "tiers" { "price tier" } else { "section" };
            Kind::NotFound.detail(format!("there is no {kind} {name}")).with("pointer", format!("/{member}/{nth}"))
        };
        let tier = |(nth, name): (usize, &str)| {
            names::tier(&house.showtime.details.prices, name).ok_or_else(|| missing("tiers", nth, name))
        };
        let section = |(nth, name): (usize, &str)| {
            let at = names::section(&house.plan, name).and_then(|at| house.plan.sections.get(usize::from(at)));
            at.map(|section| section.name.clone()).ok_or_else(|| missing("sections", nth, name))
        };
        Ok(Wishes {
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
    wishes: WishesJson,
}

/// The state of a waitlist entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = WaitlistState)]
enum StateJson {
    /// The person has not followed the link in the e-mail yet.
    Unconfirmed,
    /// In line.
    Waiting,
    /// Seats are being held, see `offer`.
    Offered,
    /// The person has booked the seats.
    Claimed,
    /// The person left, or declined an offer.
    Left,
    /// An offer expired, or there is nothing left to wait for.
    Over,
}

impl StateJson {
    const fn of(state: EntryState) -> Self {
        match state {
            EntryState::Unconfirmed => Self::Unconfirmed,
            EntryState::Waiting => Self::Waiting,
            EntryState::Offered(_) => Self::Offered,
            EntryState::Claimed(_) => Self::Claimed,
            EntryState::Left => Self::Left,
            EntryState::Over => Self::Over,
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
    /// Showtimes at which somebody at this place in line got an offer.
    enough: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = WaitlistEntry)]
pub(crate) struct EntryJson {
    #[schema(value_type = String)]
    id: EntryId,
    /// Gives access to the entry. Only returned when it is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    state: StateJson,
    #[serde(flatten)]
    wishes: WishesJson,
    buyer: BuyerJson,
    /// Phone number that is also notified of offers.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    text_messages_to: Option<Box<str>>,
    /// Place in line, starting at 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    position: Option<u32>,
    /// Absent if unknown.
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
    extra_dates: Vec<extra::RelatedJson>,
    /// For an offer for an extra date: the original entries, which keep their place in line.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    invited_from: Vec<extra::RelatedJson>,
    created_at: Time,
    /// Cluster time, to compare with `expires_at`.
    now: Time,
}

/// An entry as its owner or as staff see it.
pub(crate) fn view(app: &App, state: &State, entry: &Entry, for_staff: bool) -> EntryJson {
    let position = state.place_in_line(entry);
    let chance = position.and_then(|place| state.chance(entry.organization, place));
    let offer = if let EntryState::Offered(hold) = entry.state { state.hold(hold) } else { None };
    let order = if let EntryState::Claimed(order) = entry.state { Some(order) } else { None };
    let hold = order.and_then(|order| state.order(order)).and_then(|order| order.parts.first()).map(|part| part.hold);
    let buyer = &entry.buyer;
    EntryJson {
        id: entry.id,
        token: None,
        showtime: entry.showtime,
        event: state.showtime(entry.showtime).map_or_else(EventId::default, |showtime| showtime.event),
        state: StateJson::of(entry.state),
        wishes: WishesJson::of(&entry.wishes),
        buyer: BuyerJson {
            name: buyer.name.clone(),
            email: buyer.email.clone(),
            phone: buyer.phone.clone(),
            language: buyer.language.clone(),
        },
        text_messages_to: state.contact(ContactId::Entry(entry.id)).and_then(|contact| contact.phone.clone()),
        position,
        chance: chance.map(|chance| ChanceJson { shows: chance.shows, enough: chance.enough }),
        offer: offer.map(|hold| OfferJson {
            hold: hold.id,
            token: (!for_staff).then(|| app.tokens.hold(hold.id)),
            expires_at: Time(hold.expires_at_ms),
        }),
        order,
        order_token: hold.filter(|_| !for_staff).map(|hold| app.tokens.hold(hold)),
        extra_dates: extra::related(app, state, state.invited(entry.id).map(|invited| invited.there), for_staff),
        invited_from: extra::related(app, state, state.invited_from(entry.id), for_staff),
        created_at: Time(entry.joined_at_ms),
        now: Time(app.now_ms().max(state.now_ms())),
    }
}

/// Answers what a command made of an entry.
async fn answered(app: &App, answer: &Answer<Arc<Entry>>, id: EntryId, for_staff: bool) -> Result<EntryJson, Problem> {
    answer.reply()?;
    app.after(answer.index, |state| state.entry(id).map(|entry| view(app, state, entry, for_staff))).await
}

#[utoipa::path(post, path = "/api/v1/showtimes/{showtime}/waitlist", tag = "Waitlist", summary = "Join a waitlist",
    description = "For tickets that are not available now; otherwise 409 `seats-available`. The buyer must confirm \
        the e-mail address through a link to get a place in line, except when signed in with that address or added by \
        staff. An address can join the waitlist of a showtime once: 409 `already-waiting` sends the link again.",
    params(crate::queues::TicketHeader),
    request_body = JoinBody, responses((status = 201, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn join(
    Shared(app): Shared<App>,
    Id(showtime): Id<ShowtimeId>,
    action: Action,
) -> Result<Reply, Problem> {
    let body: JoinBody = action.json()?;
    let mut buyer = people::buyer(&body.buyer)?;
    buyer.email = people::address("/buyer/email", &body.buyer.email)?;
    let house = app.must_find(|state| House::of(state, showtime)).await?;
    let organization = house.showtime.organization;
    let wishes = body.wishes.read(&house)?;
    gate::check_waitlist(&app, &action, &house.showtime).await?;
    let is_staff = action.caller.sells(organization);
    let is_theirs = action.caller.signed_in().is_some_and(|who| who.user.has(&buyer.email));
    if !is_staff && !is_theirs {
        action.sends_letter(&app)?;
    }
    let id = app.mint(EntryId::mint);
    let join = JoinWaitlist { id, showtime, buyer, wishes, confirmed: is_staff || is_theirs };
    let answer = app.propose(&action, organization, join).await?;
    let made = match &answer.outcome {
        // A repeat is told of the entry that the first request made.
        Ok(entry) if entry.id == id || answer.replayed => entry.id,
        Ok(_) => {
            let detail = "this address is already on the waitlist: we have sent the link to its entry again";
            return Err(Kind::AlreadyWaiting.detail(detail).answered(&answer));
        }
        Err(_) => id,
    };
    let entry = answered(&app, &answer, made, is_staff).await?;
    let entry = EntryJson { token: Some(app.tokens.entry(made, false)), ..entry };
    Ok(Reply::created(&entry)?.answered(&answer))
}

/// Whoever acts on an entry: the bearer of its token (none), or staff of an organization.
pub(crate) fn actor(caller: &Caller, id: EntryId, scope: Scope) -> Result<Option<OrganizationId>, Problem> {
    if caller.waits(id).is_some() {
        return Ok(None);
    }
    match caller.staff(scope) {
        Ok(staff) => Ok(Some(staff.organization)),
        Err(_) if !caller.is_nobody() && !caller.is_staff() => Err(Kind::NotFound.problem()),
        Err(problem) => Err(problem),
    }
}

/// The entry, if it is the caller's; and the organization whose turn a request about it takes.
pub(crate) async fn find(
    app: &App,
    id: EntryId,
    of: Option<OrganizationId>,
) -> Result<(Arc<Entry>, OrganizationId), Problem> {
    let mine = |state: &State| state.entry(id).filter(|entry| of.is_none_or(|of| of == entry.organization)).cloned();
    let entry = app.must_find(mine).await?;
    let lane = entry.organization;
    Ok((entry, lane))
}

#[utoipa::path(get, path = "/api/v1/waitlist/{entry}", tag = "Waitlist", summary = "Get a waitlist entry",
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<EntryId>, reading: Reading) -> Result<Reply, Problem> {
    let staff_of = actor(&reading.caller, id, Scope::Read)?;
    reading.fresh(&app, Consistency::Local).await?;
    find(&app, id, staff_of).await?;
    let state = app.cluster.state();
    let entry = state.entry(id).ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&view(&app, &state, entry, staff_of.is_some()))?.at(state.index()))
}

#[utoipa::path(post, path = "/api/v1/waitlist/{entry}/confirmation", tag = "Waitlist",
    summary = "Confirm a waitlist entry",
    description = "Needs the token from the e-mail, which proves that the address belongs to the buyer.",
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn confirm(Shared(app): Shared<App>, Id(id): Id<EntryId>, action: Action) -> Result<Reply, Problem> {
    let staff_of = actor(&action.caller, id, Scope::Sell)?;
    if staff_of.is_none() && action.caller.waits(id) != Some(true) {
        return Err(Kind::RoleRequired.detail("follow the link from the e-mail to do this"));
    }
    action.no_body()?;
    let (_, lane) = find(&app, id, staff_of).await?;
    let answer = app.propose(&action, lane, ConfirmEntry(id)).await?;
    Ok(Reply::ok(&answered(&app, &answer, id, staff_of.is_some()).await?)?.answered(&answer))
}

#[utoipa::path(patch, path = "/api/v1/waitlist/{entry}", tag = "Waitlist", summary = "Update a waitlist entry",
    description = "JSON merge patch. The place in line does not change.", request_body = WishesJson,
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<EntryId>, action: Action) -> Result<Reply, Problem> {
    let staff_of = actor(&action.caller, id, Scope::Sell)?;
    app.cluster.linearizable().await?;
    let (entry, lane) = find(&app, id, staff_of).await?;
    let body: WishesJson = patch::merge(&action, &WishesJson::of(&entry.wishes))?;
    let house = app.must_find(|state| House::of(state, entry.showtime)).await?;
    let change = ChangeEntry { id, wishes: body.read(&house)? };
    let answer = app.propose(&action, lane, change).await?;
    Ok(Reply::ok(&answered(&app, &answer, id, staff_of.is_some()).await?)?.answered(&answer))
}

#[utoipa::path(delete, path = "/api/v1/waitlist/{entry}", tag = "Waitlist", summary = "Leave a waitlist",
    description = "Also declines an offer. Leaving twice has no effect.",
    responses((status = 200, description = "The waitlist entry", body = EntryJson)))]
pub(crate) async fn leave(Shared(app): Shared<App>, Id(id): Id<EntryId>, action: Action) -> Result<Reply, Problem> {
    let organization = actor(&action.caller, id, Scope::Sell)?;
    action.no_body()?;
    let (_, lane) = find(&app, id, organization).await?;
    let answer = app.propose(&action, lane, LeaveWaitlist { id, organization }).await?;
    Ok(Reply::ok(&answered(&app, &answer, id, organization.is_some()).await?)?.answered(&answer))
}

/// Public information about a showtime's waitlist.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[schema(as = WaitlistSummary)]
pub(crate) struct SummaryJson {
    /// Whether people can join the waitlist for tickets that are not available.
    open: bool,
    /// Whether there are no tickets at all.
    sold_out: bool,
    waiting: u32,
}

impl SummaryJson {
    pub(crate) fn of(state: &State, showtime: &booking::catalogue::Showtime, now_ms: u64) -> Self {
        let free = state.inventory(showtime.id).map_or(0, |inventory| inventory.total().of(PlaceState::Free));
        let open = state.takes_waiting(showtime, now_ms);
        Self { open, sold_out: free == 0, waiting: state.waiting(showtime.id) }
    }

    /// For the entity tag of an answer that has it; none for most.
    pub(crate) fn variant(self) -> Option<String> {
        let Self { open, sold_out, waiting } = self;
        let usual = open && !sold_out && waiting == 0;
        (!usual).then(|| format!("{}{}{waiting}", if open { 'w' } else { 'x' }, if sold_out { "s" } else { "" }))
    }
}
