//! Holds: places kept for a buyer until a deadline. Place, extend, release, expire.
//! What it is that is held, and at what price, is in `choice`.
//! Deliberately not here: which seats are best (see `best_available`), selling (see `orders`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::bank::{credits, reminders};
use crate::books::{following, schedule};
use crate::catalogue::moving::Renumbering;
use crate::catalogue::{EventState, Showtime, ShowtimeState};
use crate::change::Change;
use crate::command::{Access, Actor, AreaQuantity, ExtendHold, Overrides, PlaceHold, ReleaseHold};
use crate::holds::choice::{Choice, Chooser};
use crate::ids::{BlockId, HoldId, OrderId, OrganizationId, ShowtimeId};
use crate::inventory::{Inventory, PlaceState};
use crate::issuer::signing;
use crate::keys::Scope;
use crate::payments::reports;
use crate::prices::places::PricedPlaces;
use crate::queues::{self, turns};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::reply::Ticked;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::deadlines::{Deadlines, Due};
use crate::store::shared::Shared;
use crate::store::table::{Index, Table, owner};
use crate::vouchers::redemption::Redemption;
use crate::waitlist::{inviting, joining};
use crate::{alerts, blocks, example, letters, limits, privacy, refunds, reservations, rounds};

mod choice;

/// The life of a hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum HoldState {
    /// Its places are held.
    Active,
    /// It ran out.
    Expired,
    /// It was given back.
    Released,
    /// An order took it over.
    Confirmed(OrderId),
}

/// What of a hold came out of a block, by a voucher: it goes back there when the hold ends without an order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FromBlock {
    /// The block.
    pub block: BlockId,
    /// Its serial number.
    pub serial: u64,
    /// Seats by number.
    pub seats: Box<[u32]>,
    /// Area places.
    pub areas: Box<[AreaQuantity]>,
}

/// A hold.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Hold {
    /// Its id.
    pub id: HoldId,
    /// Where.
    pub showtime: ShowtimeId,
    /// Whose showtime it is.
    pub organization: OrganizationId,
    /// Names it as the owner in the cells.
    pub serial: u64,
    /// Where in its life it is.
    pub state: HoldState,
    /// What it holds, priced.
    pub places: Shared<PricedPlaces>,
    /// Placed at, in ms.
    pub placed_at_ms: u64,
    /// Deadline, in ms: it is over when cluster time reaches it.
    pub expires_at_ms: u64,
    /// Extensions it may still have.
    pub extensions_left: u8,
    /// No extension goes beyond this, in ms.
    pub extended_until_ms: u64,
    /// Ended at, in ms, if it did.
    pub ended_at_ms: Option<u64>,
    /// Key of the answer that placed it: kept as long as the hold and a while longer.
    pub answer: Option<u128>,
    /// What of it came out of a block; none for most.
    pub from_block: Option<Box<FromBlock>>,
}

impl Hold {
    /// Refuses one that has ended, and says how it did.
    pub(crate) fn must_be_active(&self) -> Result<(), Rejection> {
        match self.state {
            HoldState::Active => Ok(()),
            HoldState::Expired => Err(Rejection::HoldExpired(self.id)),
            HoldState::Released => Err(Conflict::HoldReleased.into()),
            HoldState::Confirmed(_) => Err(Conflict::HoldOrdered.into()),
        }
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Holds {
    all: Table<Hold, HoldIndex>,
}

owner!(Holds { all: Hold });

/// What holds are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct HoldIndex {
    /// Active ones.
    deadlines: Deadlines<HoldId>,
    /// Those that ended, by when they are forgotten, in ms.
    ended: ChunkMap<(u64, HoldId), ()>,
}

/// What of a hold the index goes by.
#[derive(PartialEq)]
pub(crate) enum HoldEntry {
    Active(Due<HoldId>),
    Ended(u64, HoldId),
}

impl Index<Hold> for HoldIndex {
    type Entry = HoldEntry;

    fn entry(id: HoldId, hold: &Arc<Hold>) -> HoldEntry {
        if hold.state == HoldState::Active {
            return HoldEntry::Active((hold.expires_at_ms, hold.showtime, id));
        }
        let ended_at_ms = hold.ended_at_ms.unwrap_or(hold.expires_at_ms);
        HoldEntry::Ended(ended_at_ms.saturating_add(limits::ENDED_HOLD_KEPT_MS), id)
    }

    fn set(&mut self, hold: &HoldEntry, is_there: bool) {
        match *hold {
            HoldEntry::Active(due) => self.deadlines.set(due, is_there),
            HoldEntry::Ended(until_ms, id) => self.ended.set((until_ms, id), (), is_there),
        }
    }
}

/// Reading.
impl State {
    /// A hold; one that ended is known for [`limits::ENDED_HOLD_KEPT_MS`]. One that is due may still say `Active`:
    /// compare its deadline.
    pub fn hold(&self, id: HoldId) -> Option<&Arc<Hold>> {
        self.holds.all.get(&id)
    }

    /// How many holds are known, ended ones too.
    pub fn holds_len(&self) -> usize {
        self.holds.all.len()
    }

    /// The active holds of a showtime, those that end first first.
    pub fn active_holds(&self, showtime: ShowtimeId) -> impl Iterator<Item = HoldId> {
        self.holds.all.index().deadlines.at(showtime).map(|(_, id)| id)
    }
}

/// Places that were free before, seats and areas: all but those that came out of a block.
pub(crate) fn own<'a>(
    places: &'a PricedPlaces,
    from: Option<&'a FromBlock>,
) -> (impl Iterator<Item = u32> + Clone + 'a, impl Iterator<Item = AreaQuantity> + 'a) {
    let seats = places.seats.iter().map(|s| s.seat);
    let seats = seats.filter(move |seat| from.is_none_or(|f| !f.seats.contains(seat)));
    let areas = places.areas_wanted().into_iter().filter_map(move |a| {
        let blocked = from.and_then(|f| f.areas.iter().find(|b| b.area == a.area)).map_or(0, |b| b.quantity);
        let quantity = a.quantity.saturating_sub(blocked);
        (quantity > 0).then_some(AreaQuantity { area: a.area, quantity })
    });
    (seats, areas)
}

pub(crate) fn place(state: &mut State, cx: &mut Context, actor: Actor, c: &PlaceHold) -> Result<Arc<Hold>, Rejection> {
    let (overrides, entrance) = match c.access.as_deref() {
        None => (Overrides::default(), None),
        Some(Access::Queue(entrance)) => (Overrides::default(), Some(*entrance)),
        Some(Access::Staff { organization, overrides }) => {
            let showtime = state.showtime(c.showtime).filter(|showtime| showtime.organization == *organization);
            showtime.ok_or(Rejection::NotFound(Thing::Showtime))?;
            (*overrides, None)
        }
    };
    expire_due(state, cx, c.showtime);
    let showtime = state.showtime(c.showtime).cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    on_sale_with(state, &showtime, cx.now_ms, overrides)?;
    let allowance = turns::allowance(state, &showtime, (actor, entrance), cx.now_ms)?;
    if showtime.details.plan != c.plan {
        return Err(Rejection::PlanChanged);
    }
    if state.holds.all.contains(&c.id) {
        return Err(Conflict::HoldIdTaken.into());
    }
    let redemption = Redemption::for_hold(state, &showtime, c.voucher.as_deref(), cx.now_ms)?;
    let chooser = Chooser {
        inventory: state.inventory(c.showtime).ok_or(Rejection::NotFound(Thing::Showtime))?,
        showtime: &showtime,
        now_ms: cx.now_ms,
        // Staff know what they do.
        is_staff: state.works_for(actor, showtime.organization),
        is_seller: state.may(actor, showtime.organization, Scope::Sell),
        is_group: overrides.group,
        redemption: redemption.as_ref(),
    };
    let Choice { places, from_block } = chooser.choose(c)?;
    if let Some(allowance) = allowance {
        allowance.spend(state, cx, c.id, places.count())?;
    }

    let details = &showtime.details;
    let serial = state.next_serial();
    let expires_at_ms = cx.now_ms + details.hold_ttl_ms;
    let hold = Hold {
        id: c.id,
        showtime: c.showtime,
        organization: showtime.organization,
        serial,
        state: HoldState::Active,
        places: places.into(),
        placed_at_ms: cx.now_ms,
        expires_at_ms,
        extensions_left: details.max_extensions,
        extended_until_ms: cx.now_ms + details.hold_ttl_ms.max(limits::EXTENDED_UNTIL_MS),
        ended_at_ms: None,
        answer: cx.answer_key,
        from_block,
    };
    let own = own(&hold.places, hold.from_block.as_deref());
    state.move_places(cx, c.showtime, serial, own, (PlaceState::Free, PlaceState::Held));
    if let Some(from) = &hold.from_block {
        blocks::open(state, cx, c.showtime, from, serial);
    }
    if let Some(voucher) = hold.places.voucher() {
        state.count_use(cx, voucher, |voucher| voucher.held += 1);
    }
    Ok(put(state, cx, hold))
}

fn put(state: &mut State, cx: &mut Context, hold: Hold) -> Arc<Hold> {
    let hold = Arc::new(hold);
    state.holds.all.insert(&mut cx.journal, hold.id, hold.clone());
    cx.changes.push(Change::HoldPlaced(hold.id));
    hold
}

/// What places would cost somebody whom they are offered to, in a house as they see it; refused if they cannot be sold so.
pub(crate) fn priced(
    (inventory, showtime): (&Inventory, &Showtime),
    wanted: &PlaceHold,
    now_ms: u64,
) -> Result<PricedPlaces, Rejection> {
    let chooser =
        Chooser { inventory, showtime, now_ms, is_staff: true, is_seller: false, is_group: false, redemption: None };
    chooser.choose(wanted).map(|choice| choice.places)
}

/// Holds places for somebody on the waitlist until a time, in ms. The caller moves the places.
pub(crate) fn offer(
    state: &mut State,
    cx: &mut Context,
    (id, showtime): (HoldId, &Showtime),
    places: PricedPlaces,
    expires_at_ms: u64,
) -> Arc<Hold> {
    let hold = Hold {
        id,
        showtime: showtime.id,
        organization: showtime.organization,
        serial: state.next_serial(),
        state: HoldState::Active,
        places: places.into(),
        placed_at_ms: cx.now_ms,
        expires_at_ms,
        extensions_left: 0,
        extended_until_ms: expires_at_ms,
        ended_at_ms: None,
        answer: None,
        from_block: None,
    };
    put(state, cx, hold)
}

/// Selling needs both: the event published and the showtime on sale. Which of the two is still a draft is told by what
/// is not found. What is held already may be bought also after its event was archived.
pub(crate) fn on_sale(state: &State, showtime: &Showtime, now_ms: u64) -> Result<(), Rejection> {
    on_sale_with(state, showtime, now_ms, Overrides::default())
}

fn on_sale_with(state: &State, showtime: &Showtime, now_ms: u64, overrides: Overrides) -> Result<(), Rejection> {
    let is_late_sale =
        overrides.after_sale && now_ms < showtime.details.starts_at_ms.saturating_add(limits::OVER_AFTER_MS);
    let event = state.event(showtime.event).ok_or(Rejection::NotFound(Thing::Event))?;
    match (event.details.state, showtime.details.state) {
        // A draft is nobody's business yet.
        (_, ShowtimeState::Draft) => return Err(Rejection::NotFound(Thing::Showtime)),
        (EventState::Draft, _) => return Err(Rejection::NotFound(Thing::Event)),
        (EventState::Published, ShowtimeState::Closed) if is_late_sale => {}
        (EventState::Archived, _)
        | (_, ShowtimeState::Closed | ShowtimeState::Cancelled | ShowtimeState::Postponed) => {
            return Err(Rejection::NotOnSale { from_ms: None });
        }
        (EventState::Published, ShowtimeState::OnSale) => {}
    }
    if let Some(from_ms) = showtime.details.on_sale_from_ms.filter(|from| *from > now_ms && !overrides.before_sale) {
        return Err(Rejection::NotOnSale { from_ms: Some(from_ms) });
    }
    if now_ms >= showtime.sales_end_ms() && !is_late_sale {
        return Err(Rejection::NotOnSale { from_ms: None });
    }
    Ok(())
}

/// All seats exist, none is named twice, all are free or blocked by an owner whose seats may be had.
pub(crate) fn check_seats(inventory: &Inventory, seats: &[u32], opens: impl Fn(u64) -> bool) -> Result<(), Rejection> {
    if seats.iter().any(|s| inventory.seat(*s).is_none()) {
        return Err(Rejection::NotFound(Thing::Place));
    }
    let mut sorted = seats.to_vec();
    sorted.sort_unstable();
    if sorted.windows(2).any(|pair| matches!(pair, [a, b] if a == b)) {
        return Err(Violation::DuplicatePlace.into());
    }
    let opened = |seat: u32| inventory.seat(seat).is_some_and(|c| c.state() == PlaceState::Blocked && opens(c.owner()));
    let taken: Vec<u32> = seats.iter().copied().filter(|s| !inventory.is_free(*s) && !opened(*s)).collect();
    if taken.is_empty() { Ok(()) } else { Err(Rejection::SeatsTaken(taken)) }
}

/// All areas exist, none is named twice, each has enough free places.
pub(crate) fn check_areas(inventory: &Inventory, areas: &[AreaQuantity]) -> Result<(), Rejection> {
    for (i, wanted) in areas.iter().enumerate() {
        let counts = inventory.area(wanted.area).ok_or(Rejection::NotFound(Thing::Place))?;
        if areas.iter().skip(i + 1).any(|other| other.area == wanted.area) {
            return Err(Violation::DuplicateArea.into());
        }
        if wanted.quantity > counts.free {
            return Err(Rejection::NotEnoughPlaces { wanted: wanted.quantity, free: counts.free });
        }
    }
    Ok(())
}

/// Moves the priced places of a hold or order from one state to another and says so.
pub(crate) fn move_places(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    places: &PricedPlaces,
    owner: u64,
    moved: (PlaceState, PlaceState),
) {
    let seats = places.seats.iter().map(|s| s.seat);
    state.move_places(cx, showtime, owner, (seats, places.areas_wanted().into_iter()), moved);
}

/// The hold, if the caller may act on it.
pub(crate) fn find(state: &State, id: HoldId, organization: Option<OrganizationId>) -> Result<&Arc<Hold>, Rejection> {
    let hold = state.holds.all.get(&id).ok_or(Rejection::NotFound(Thing::Hold))?;
    if organization.is_some_and(|o| o != hold.organization) {
        return Err(Rejection::NotFound(Thing::Hold));
    }
    Ok(hold)
}

pub(crate) fn extend(state: &mut State, cx: &mut Context, c: &ExtendHold) -> Result<Arc<Hold>, Rejection> {
    let showtime = find(state, c.id, c.organization)?.showtime;
    expire_due(state, cx, showtime);
    let hold = find(state, c.id, c.organization)?;
    hold.must_be_active()?;
    let of = state.showtime(showtime).ok_or(Rejection::NotFound(Thing::Showtime))?;
    if of.details.state == ShowtimeState::Cancelled {
        return Err(Rejection::NotOnSale { from_ms: None });
    }
    let ttl_ms = of.details.hold_ttl_ms;
    let old = hold.expires_at_ms;
    let new = (cx.now_ms + ttl_ms).min(hold.extended_until_ms);
    if hold.extensions_left == 0 || old >= hold.extended_until_ms {
        return Err(Conflict::NoExtensionLeft.into());
    }
    if new <= old {
        // Asked within the same millisecond, or after the showtime's TTL was shortened: nothing is gained, nor used up.
        return reply(state, c.id);
    }
    let hold = hold.clone();
    end_at(state, cx, &hold, new);
    state.holds.all.update(&mut cx.journal, c.id, |hold| hold.extensions_left -= 1);
    reply(state, c.id)
}

/// Has an active hold end later, in ms.
pub(crate) fn end_at(state: &mut State, cx: &mut Context, hold: &Hold, ends_at_ms: u64) {
    state.holds.all.update(&mut cx.journal, hold.id, |hold| hold.expires_at_ms = ends_at_ms);
    if let Some(key) = hold.answer {
        state.answers.prolong(&mut cx.journal, key, ends_at_ms + limits::IDEMPOTENCY_HOLD_MS);
    }
    cx.changes.push(Change::HoldExtended(hold.id));
}

/// Sets the deadline of an active hold, in ms, and allows no extension beyond it.
pub(crate) fn fix_deadline(state: &mut State, cx: &mut Context, hold: &Hold, ends_at_ms: u64) {
    end_at(state, cx, hold, ends_at_ms);
    state
        .holds
        .all
        .update(&mut cx.journal, hold.id, |hold| (hold.extensions_left, hold.extended_until_ms) = (0, ends_at_ms));
}

/// Gives the places of a showtime's active holds their numbers on another plan.
pub(crate) fn renumber(state: &mut State, cx: &mut Context, showtime: ShowtimeId, to: &Renumbering<'_>) {
    let holds: Vec<HoldId> = state.active_holds(showtime).collect();
    for id in holds {
        state.holds.all.update(&mut cx.journal, id, |hold| {
            to.places(&mut hold.places);
            if let Some(from) = &mut hold.from_block {
                to.plain(&mut from.seats, &mut from.areas);
            }
        });
    }
}

pub(crate) fn release(state: &mut State, cx: &mut Context, c: &ReleaseHold) -> Result<Arc<Hold>, Rejection> {
    let showtime = find(state, c.id, c.organization)?.showtime;
    expire_due(state, cx, showtime);
    match find(state, c.id, c.organization)?.state {
        HoldState::Active => {}
        // Giving back what is over already is no mistake: the places are free.
        HoldState::Expired | HoldState::Released => return reply(state, c.id),
        HoldState::Confirmed(_) => return Err(Conflict::HoldOrdered.into()),
    }
    end(state, cx, c.id, HoldState::Released);
    cx.changes.push(Change::HoldReleased(c.id));
    reply(state, c.id)
}

fn reply(state: &State, id: HoldId) -> Result<Arc<Hold>, Rejection> {
    state.holds.all.get(&id).cloned().ok_or(Rejection::NotFound(Thing::Hold))
}

/// Ends an active hold. Unless an order took it over, its places are free again, or back in their block.
pub(crate) fn end(state: &mut State, cx: &mut Context, id: HoldId, how: HoldState) {
    let Some(hold) = state.holds.all.get(&id).cloned() else { return };
    if !matches!(how, HoldState::Confirmed(_)) {
        let own = own(&hold.places, hold.from_block.as_deref());
        state.move_places(cx, hold.showtime, hold.serial, own, (PlaceState::Held, PlaceState::Free));
        if let Some(from) = &hold.from_block {
            blocks::give_back(state, cx, hold.showtime, from, PlaceState::Held);
        }
    }
    if let Some(voucher) = hold.places.voucher() {
        state.count_use(cx, voucher, |voucher| voucher.held = voucher.held.saturating_sub(1));
    }
    drop(hold);
    state.holds.all.update(&mut cx.journal, id, |hold| {
        hold.state = how;
        hold.ended_at_ms = Some(cx.now_ms);
    });
    reservations::hold_ended(state, cx, id);
    turns::hold_ended(state, cx, id, how);
    joining::offer_ended(state, cx, id, how);
}

/// What comes to an end at a deadline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Timed {
    /// A hold.
    Hold(HoldId),
    /// The time for paying an order.
    Order(OrderId),
}

/// The earliest deadline anywhere: of a hold, or of an order that is to be paid.
pub(crate) fn next_due(state: &State) -> Option<Due<Timed>> {
    let hold =
        state.holds.all.index().deadlines.first().map(|(at_ms, showtime, id)| (at_ms, showtime, Timed::Hold(id)));
    let order = state.payment_deadlines().first();
    let order = order.map(|(at_ms, showtime, id)| (at_ms, showtime, Timed::Order(id)));
    hold.into_iter().chain(order).min()
}

/// What was due has come to its end.
fn expire(state: &mut State, cx: &mut Context, what: Timed) {
    match what {
        Timed::Hold(id) => {
            end(state, cx, id, HoldState::Expired);
            cx.changes.push(Change::HoldExpired(id));
        }
        Timed::Order(id) => reports::lapse(state, cx, id),
    }
}

/// Ends every hold of the showtime that is due, and every order that was not paid in time. Invariant: called before a
/// command looks at the showtime, so that a hold is over at its deadline whether or not a tick came by.
pub(crate) fn expire_due(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    // Mostly a tick came by, and nothing is due anywhere.
    while next_due(state).is_some_and(|(at_ms, ..)| at_ms <= cx.now_ms) {
        let hold = state.holds.all.index().deadlines.at(showtime).next().map(|(at_ms, id)| (at_ms, Timed::Hold(id)));
        let order = state.payment_deadlines().at(showtime).next().map(|(at_ms, id)| (at_ms, Timed::Order(id)));
        let due = hold.into_iter().chain(order).min().filter(|(at_ms, _)| *at_ms <= cx.now_ms);
        let Some((_, what)) = due else { return };
        expire(state, cx, what);
    }
}

/// Ends what is due anywhere, the earliest first, at most [`limits::EXPIRED_PER_TICK_MAX`] of it; then some letters to
/// showtimes' buyers are written, some orders of cancelled showtimes refunded, and some people invited to an extra date.
pub(crate) fn tick(state: &mut State, cx: &mut Context) -> Ticked {
    signing::forget_ended(state, cx);
    let reply = expire_earliest(state, cx);
    if !reply.more {
        letters::showtime::go_on(state, cx);
        alerts::tick(state, cx);
        rounds::writing::go_on(state, cx);
        refunds::showtime::go_on(state, cx);
        inviting::go_on(state, cx);
        privacy::tick(state, cx);
        example::removing::go_on(state, cx);
        reservations::tick(state, cx);
        following::go_on(state, cx);
        schedule::tick(state, cx);
        reminders::tick(state, cx);
        credits::tick(state, cx);
        queues::forgetting::go_on(state, cx);
        let more = joining::tick(state, cx)
            || state.extra_dates.next().is_some()
            || following::is_opening(state)
            || queues::forgetting::is_due(state);
        return Ticked { more };
    }
    reply
}

fn expire_earliest(state: &mut State, cx: &mut Context) -> Ticked {
    for _ in 0..limits::EXPIRED_PER_TICK_MAX {
        let due = next_due(state).filter(|(at_ms, ..)| *at_ms <= cx.now_ms);
        let Some((.., what)) = due else { return Ticked { more: false } };
        expire(state, cx, what);
    }
    Ticked { more: next_due(state).is_some_and(|(at_ms, ..)| at_ms <= cx.now_ms) }
}

/// Forgets ended holds whose time is over, and the oldest of too many: a bounded number.
pub(crate) fn forget_ended(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let ended = &state.holds.all.index().ended;
        let Some((until_ms, id)) = ended.first().map(|(k, ())| *k) else { return };
        if until_ms > cx.now_ms && ended.len() <= limits::ENDED_HOLDS_MAX {
            return;
        }
        state.holds.all.remove(&mut cx.journal, id);
    }
}
