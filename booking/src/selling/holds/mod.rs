//! Holds: places kept for a buyer until a deadline. This file places and releases them. `choice` validates and prices
//! the requested places, `change` replaces those of an active hold, `extending` gives it more time, `expiry` ends those
//! that are due, `replacing` puts one in the place of an unpaid order, `on_sale` says who may hold any, and `networks`
//! how many one script can.

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use crate::catalogue::plan_migration::Renumbering;
use crate::catalogue::prices::places::PricedPlaces;
use crate::catalogue::prices::quotas::TypeCounts;
use crate::catalogue::prices::steps::Steps;
use crate::catalogue::{Showtime, blocks};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Access, Actor, AreaQuantity, Overrides, PlaceHold, ReleaseHold, Replaced};
use crate::identity::api_keys::Scope;
use crate::ids::{BlockId, HoldId, OrderId, OrganizationId, ShowtimeId};
use crate::selling::extras;
use crate::selling::extras::stock::ExtraCounts;
use crate::selling::holds::choice::{Choice, Chooser};
use crate::selling::holds::networks::Network;
use crate::selling::inventory::{Inventory, PlaceSet, PlaceState, Transition};
use crate::selling::memberships::benefits::Beneficiary;
use crate::selling::memberships::uses::UseCounts;
use crate::selling::orders::lines::{self, OrderLine};
use crate::selling::packages::PackageHold;
use crate::selling::promo_codes::redemption::Redemption;
use crate::selling::queues::{QueuePosition, allowances};
use crate::selling::waitlist::{joining, offers};
use crate::selling::{presales, reservations};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::deadlines::{Deadlines, Due};
use crate::store::shared::Shared;
use crate::store::table::{Index, Table, owner};
use crate::{Added, FIRST_RULES_VERSION, limits, time};

pub(crate) mod change;
mod choice;
mod expiry;
mod extending;
pub mod networks;
mod on_sale;
pub(crate) mod replacing;

pub(crate) use choice::{choose_places, price_as_hold};
pub(crate) use expiry::{expire_due, expire_earliest, next_due, purge_ended};
pub(crate) use extending::extend;
pub(crate) use on_sale::{check_earliest_sale, check_on_sale};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum HoldState {
    Active,
    Expired,
    Released,
    /// The hold became part of this order.
    Confirmed(OrderId),
}

/// The places of a hold that were taken from a block. They return to the block if the hold ends without an order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct FromBlock {
    pub block: BlockId,
    /// The block's serial number, which identifies the block as the owner in inventory cells.
    pub serial: u64,
    /// Seat numbers in the plan.
    pub seats: Box<[u32]>,
    pub areas: Box<[AreaQuantity]>,
}

/// Places kept for a buyer until a deadline.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Hold {
    pub id: HoldId,
    pub showtime: ShowtimeId,
    pub organization: OrganizationId,
    /// Identifies the hold as the owner in inventory cells.
    pub serial: u64,
    pub state: HoldState,
    pub places: Shared<PricedPlaces>,
    pub placed_at_ms: u64,
    /// The deadline. The hold expires when cluster time reaches it.
    pub expires_at_ms: u64,
    pub extensions_left: u8,
    /// The latest deadline that an extension can set.
    pub latest_deadline_ms: u64,
    pub ended_at_ms: Option<u64>,
    /// The idempotency key of the request that placed the hold. The key's record is kept until
    /// [`limits::IDEMPOTENCY_HOLD_MS`] after the deadline.
    pub idempotency_key: Option<u128>,
    /// `None` unless some of the places come from a block.
    pub from_block: Option<Box<FromBlock>>,
    /// Present if the showtime has quotas. Only such holds are counted by ticket type, so that the others stay cheap.
    pub counts_for_quota: Added<(), 10>,
    /// Present if the places could be held only in place of these tickets.
    pub replaces: Added<Box<Replaced>, 11>,
    /// Present if the hold is one date of a package.
    pub package: Added<Box<PackageHold>, 11>,
    pub extras: Added<Shared<[OrderLine]>, 11>,
    pub beneficiary: Added<Box<Beneficiary>, 11>,
    /// Present if a visitor has placed it without a queue.
    pub network: Added<Network, 13>,
}

impl Hold {
    /// An ordinary hold with the showtime's times. The caller updates the inventory.
    pub(crate) fn new(state: &mut State, cx: &Context, id: HoldId, showtime: &Showtime, places: PricedPlaces) -> Self {
        let details = &showtime.details;
        Self {
            id,
            showtime: showtime.id,
            organization: showtime.organization,
            serial: state.next_serial(),
            state: HoldState::Active,
            places: places.into(),
            placed_at_ms: cx.now_ms,
            expires_at_ms: cx.now_ms + details.hold_ttl_ms,
            extensions_left: details.max_extensions,
            latest_deadline_ms: cx.now_ms + extending::longest_ms(details),
            ended_at_ms: None,
            idempotency_key: cx.idempotency_key,
            from_block: None,
            replaces: Added(None),
            counts_for_quota: Added(details.prices.has_quotas().then_some(())),
            package: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
            network: Added(None),
        }
    }

    pub fn beneficiary(&self) -> Beneficiary {
        self.beneficiary.as_deref().copied().unwrap_or_default()
    }

    pub fn extras(&self) -> &[OrderLine] {
        self.extras.as_deref().unwrap_or_default()
    }

    /// Rejects a hold that needs lines in its order, for a reservation or an exchange.
    pub(crate) fn check_without_lines(&self) -> Result<(), Rejection> {
        if self.beneficiary().joining.is_some() {
            return Err(Violation::JoiningWithoutMembership.into());
        }
        if self.extras.is_some() { Err(Violation::HoldWithExtras.into()) } else { Ok(()) }
    }

    /// The holds of the other dates of its package.
    fn other_dates(&self) -> impl Iterator<Item = HoldId> + use<> {
        let id = self.id;
        self.package.as_deref().map(PackageHold::holds).into_iter().flatten().filter(move |other| *other != id)
    }

    /// Rejects the hold of a package, which can only be ordered as it is.
    pub(crate) fn check_single(&self) -> Result<(), Rejection> {
        if self.package.is_some() { Err(Violation::PackageHold.into()) } else { Ok(()) }
    }

    pub(crate) fn check_usable_for(&self, exchanged: Option<OrderId>) -> Result<(), Rejection> {
        let is_usable = self.replaces.as_ref().is_none_or(|replaced| Some(replaced.order) == exchanged);
        if is_usable { Ok(()) } else { Err(Violation::HoldForExchange.into()) }
    }

    /// Rejects a hold that has ended, with an error that says how it ended.
    pub(crate) fn check_active(&self) -> Result<(), Rejection> {
        match self.state {
            HoldState::Active => Ok(()),
            HoldState::Expired => Err(Rejection::HoldExpired(self.id)),
            HoldState::Released => Err(Conflict::HoldReleased.into()),
            HoldState::Confirmed(_) => Err(Conflict::HoldAlreadyOrdered.into()),
        }
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Holds {
    all: Table<Hold, HoldIndex>,
}

owner!(Holds { all: Hold });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct HoldIndex {
    /// Active holds, by deadline.
    deadlines: Deadlines<HoldId>,
    /// Ended holds, keyed by when they are purged, in ms.
    ended: ChunkMap<(u64, HoldId), ()>,
    by_type: TypeCounts,
    extras: ExtraCounts,
    uses: UseCounts,
    by_network: ChunkMap<(ShowtimeId, Network, HoldId), ()>,
}

/// The fields of a hold that the index depends on.
#[derive(PartialEq)]
pub(crate) enum HoldEntry {
    Active {
        due: Due<HoldId>,
        /// Only if they count for a quota or have a member's terms.
        places: Option<Shared<PricedPlaces>>,
        counts_for_quota: bool,
        extras: Option<Shared<[OrderLine]>>,
    },
    Ended(u64, HoldId),
}

impl Index<Hold> for HoldIndex {
    type Entry = (HoldEntry, Option<(ShowtimeId, Network, HoldId)>);

    fn entry(id: HoldId, hold: &Arc<Hold>) -> Self::Entry {
        let by_network = hold.network.map(|network| (hold.showtime, network, id));
        if hold.state == HoldState::Active {
            let counts_for_quota = hold.counts_for_quota.is_some();
            let places = (counts_for_quota || hold.places.has_member_terms()).then(|| hold.places.clone());
            let (due, extras) = ((hold.expires_at_ms, hold.showtime, id), hold.extras.0.clone());
            return (HoldEntry::Active { due, places, counts_for_quota, extras }, by_network);
        }
        let ended_at_ms = hold.ended_at_ms.unwrap_or(hold.expires_at_ms);
        let kept_ms = if by_network.is_some() { limits::NETWORK_HOLD_KEPT_MS } else { limits::ENDED_HOLD_KEPT_MS };
        (HoldEntry::Ended(ended_at_ms.saturating_add(kept_ms), id), by_network)
    }

    fn set(&mut self, (hold, by_network): &Self::Entry, is_present: bool) {
        if let Some(key) = by_network {
            self.by_network.set(*key, (), is_present);
        }
        match *hold {
            HoldEntry::Active { due, ref places, counts_for_quota, ref extras } => {
                self.deadlines.set(due, is_present);
                self.extras.count_lines(extras.as_deref().unwrap_or_default(), is_present);
                if let Some(places) = places.as_ref().filter(|_| counts_for_quota) {
                    self.by_type.count_places(due.1, places, is_present);
                }
                if let Some(places) = places.as_ref().filter(|places| places.has_member_terms()) {
                    self.uses.count_places(due.1, places, is_present);
                }
            }
            HoldEntry::Ended(until_ms, id) => self.ended.set((until_ms, id), (), is_present),
        }
    }
}

impl State {
    /// An ended hold is kept for at least [`limits::ENDED_HOLD_KEPT_MS`]. A hold whose deadline has passed may still be
    /// `Active`, so check `expires_at_ms`.
    pub fn hold(&self, id: HoldId) -> Option<&Arc<Hold>> {
        self.holds.all.get(&id)
    }

    /// The number of stored holds, including ended ones.
    pub fn holds_len(&self) -> usize {
        self.holds.all.len()
    }

    pub(crate) fn held_by_type(&self) -> &TypeCounts {
        &self.holds.all.index().by_type
    }

    pub(crate) fn held_uses(&self) -> &UseCounts {
        &self.holds.all.index().uses
    }

    pub(crate) fn held_extras(&self) -> &ExtraCounts {
        &self.holds.all.index().extras
    }

    /// The active holds of a showtime, earliest deadline first.
    pub fn active_holds(&self, showtime: ShowtimeId) -> impl Iterator<Item = HoldId> {
        self.holds.all.index().deadlines.for_showtime(showtime).map(|(_, id)| id)
    }
}

/// The seats and area places that were free before they were held, which excludes those from a block.
pub(crate) fn unblocked_places<'a>(
    places: &'a PricedPlaces,
    from: Option<&'a FromBlock>,
) -> PlaceSet<impl Iterator<Item = u32> + Clone + 'a, impl Iterator<Item = AreaQuantity> + 'a> {
    let seats = places.seats.iter().map(|s| s.seat);
    let seats = seats.filter(move |seat| from.is_none_or(|f| !f.seats.contains(seat)));
    let areas = places.area_quantities().into_iter().filter_map(move |a| {
        let blocked = from.and_then(|f| f.areas.iter().find(|b| b.area == a.area)).map_or(0, |b| b.quantity);
        let quantity = a.quantity.saturating_sub(blocked);
        (quantity > 0).then_some(AreaQuantity { area: a.area, quantity })
    });
    PlaceSet { seats, areas }
}

/// The staff overrides or the queue position that a request brings. Rejects overrides by another organization.
fn overrides_and_entrance(
    state: &State,
    showtime: ShowtimeId,
    c: &PlaceHold,
) -> Result<(Overrides, Option<QueuePosition>), Rejection> {
    Ok(match c.access.as_deref() {
        None | Some(Access::Visitor(_)) => (Overrides::default(), None),
        Some(Access::Queue(entrance)) => (Overrides::default(), Some(*entrance)),
        Some(Access::Staff { organization, overrides }) => {
            let showtime = state.showtime(showtime).filter(|showtime| showtime.organization == *organization);
            showtime.ok_or(Rejection::NotFound(Resource::Showtime))?;
            (*overrides, None)
        }
    })
}

pub(crate) fn place(state: &mut State, cx: &mut Context, actor: Actor, c: &PlaceHold) -> Result<Arc<Hold>, Rejection> {
    let (overrides, entrance) = overrides_and_entrance(state, c.showtime, c)?;
    expire_due(state, cx, c.showtime);
    let showtime = state.showtime(c.showtime).cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
    let who = c.beneficiary.as_deref().copied().unwrap_or_default();
    let redemption = || Redemption::for_hold(state, &showtime, c.voucher.as_deref(), cx.now_ms);
    let voucher = || Ok(redemption()?.map(|found| found.voucher.id));
    let basis = on_sale::check_buyer_sale(state, (&showtime, overrides), who, voucher, cx.now_ms)?;
    let allowance = allowances::allowance(state, &showtime, actor, entrance, cx.now_ms)?;
    if showtime.details.plan != c.plan {
        return Err(Rejection::PlanChanged);
    }
    if state.holds.all.contains(&c.id) {
        return Err(Conflict::HoldIdTaken.into());
    }
    let redemption = redemption()?.map(|found| found.on_basis(basis));
    let is_seller = state.may(actor, showtime.organization, Scope::Sell);
    who.check(state, (showtime.organization, showtime.details.currency), is_seller)?;
    // An exchange hands on the terms of its old tickets instead.
    let entitled = if c.replaces.is_some() { Beneficiary::default() } else { who };
    let entitlements = state.entitlements(&showtime, entitled, &[], cx.now_ms);
    let staff_block = overrides.blocked.and_then(|()| blocks::to_sell_from(state, c.showtime, c));
    let chooser = Chooser {
        inventory: state.inventory(c.showtime).ok_or(Rejection::NotFound(Resource::Showtime))?,
        showtime: &showtime,
        now_ms: cx.now_ms,
        is_staff: state.works_for(actor, showtime.organization),
        is_seller,
        is_group: overrides.group,
        redemption: redemption.as_ref(),
        staff_block: staff_block.as_deref(),
        previous: None,
        rules: state.meta().rules_version,
        old: None,
        entitlements: &entitlements,
        steps: &Steps::new(state, showtime.id, &showtime.details.prices, None, cx.now_ms),
    };
    let Choice { places, from_block, replaces } = chooser.choose_within_quotas(state, &showtime, (c, who), None)?;
    let extras = lines::stored(extras::for_hold(state, &showtime, c, &[], &places, is_seller)?);
    networks::check(state, &showtime, c.network(), places.count(), cx.now_ms)?;
    if let Some(allowance) = allowance {
        allowance.spend(state, cx, c.id, places.count())?;
    }

    let (replaces, beneficiary) = (Added(replaces), who.stored());
    let hold = Hold { network: Added(c.network()), ..Hold::new(state, cx, c.id, &showtime, places) };
    let hold = Hold { from_block, replaces, extras, beneficiary, ..hold };
    let serial = hold.serial;
    let unblocked = unblocked_places(&hold.places, hold.from_block.as_deref());
    state.move_places(cx, c.showtime, serial, unblocked, Transition { from: PlaceState::Free, to: PlaceState::Held });
    if let Some(from) = &hold.from_block {
        blocks::move_to_hold(state, cx, c.showtime, from, serial);
    }
    if let Some(voucher) = hold.places.voucher() {
        state.count_use(cx, voucher, |voucher| voucher.held += 1);
    }
    Ok(insert(state, cx, hold))
}

pub(crate) fn insert(state: &mut State, cx: &mut Context, hold: Hold) -> Arc<Hold> {
    let hold = Arc::new(hold);
    state.holds.all.insert(&mut cx.journal, hold.id, hold.clone());
    cx.changes.push(Change::HoldPlaced(hold.id));
    hold
}

/// Prices places for a waitlist offer, checking availability against `inventory`. Fails if the places cannot be sold as
/// requested.
pub(crate) fn price_offer(
    inventory: &Inventory,
    showtime: &Showtime,
    wanted: &PlaceHold,
    now_ms: u64,
) -> Result<PricedPlaces, Rejection> {
    let chooser = Chooser {
        inventory,
        showtime,
        now_ms,
        is_staff: true,
        is_seller: false,
        is_group: false,
        redemption: None,
        staff_block: None,
        previous: None,
        // An offer has no code, and is not refused for the sum of its default types.
        rules: FIRST_RULES_VERSION,
        old: None,
        entitlements: &[],
        steps: &Steps::default(),
    };
    chooser.choose(wanted).map(|choice| choice.places)
}

/// Creates the hold for a waitlist offer to a confirmed address, for whoever gains most there as a member. The caller
/// updates the inventory.
pub(crate) fn offer(
    state: &mut State,
    cx: &mut Context,
    (id, email): (HoldId, &str),
    showtime: &Showtime,
    places: &PricedPlaces,
    expires_at_ms: u64,
) -> Arc<Hold> {
    let (who, places) = choice::offer_to(state, showtime, email, places, cx.now_ms);
    let hold = Hold {
        expires_at_ms,
        extensions_left: 0,
        latest_deadline_ms: expires_at_ms,
        idempotency_key: None,
        beneficiary: who.stored(),
        ..Hold::new(state, cx, id, showtime, places)
    };
    insert(state, cx, hold)
}

/// Checks that all seats exist, are distinct, and are either free or in a block for whose serial number `is_unlocked`
/// returns true.
pub(crate) fn check_seats(
    inventory: &Inventory,
    seats: &[u32],
    is_unlocked: impl Fn(u64) -> bool,
) -> Result<(), Rejection> {
    if seats.iter().any(|s| inventory.seat(*s).is_none()) {
        return Err(Rejection::NotFound(Resource::Place));
    }
    if !seats.is_sorted_by(|a, b| a < b) && !seats.iter().all_unique() {
        return Err(Violation::DuplicatePlace.into());
    }
    let is_available =
        |seat: u32| inventory.seat(seat).is_some_and(|c| c.state() == PlaceState::Blocked && is_unlocked(c.owner()));
    let taken: Vec<u32> = seats.iter().copied().filter(|s| !inventory.is_free(*s) && !is_available(*s)).collect();
    if taken.is_empty() { Ok(()) } else { Err(Rejection::SeatsTaken(taken)) }
}

/// Checks that all areas exist, are distinct and have enough free places.
pub(crate) fn check_areas(inventory: &Inventory, areas: &[AreaQuantity]) -> Result<(), Rejection> {
    for (i, wanted) in areas.iter().enumerate() {
        let counts = inventory.area(wanted.area).ok_or(Rejection::NotFound(Resource::Place))?;
        if areas.iter().skip(i + 1).any(|other| other.area == wanted.area) {
            return Err(Violation::DuplicateArea.into());
        }
        if wanted.quantity > counts.free {
            return Err(Rejection::NotEnoughPlaces { wanted: wanted.quantity, free: counts.free });
        }
    }
    Ok(())
}

/// Moves the places of a hold or order from one state to another, and emits the changes.
pub(crate) fn move_places(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    places: &PricedPlaces,
    owner: u64,
    transition: Transition,
) {
    let seats = places.seats.iter().map(|s| s.seat);
    state.move_places(cx, showtime, owner, PlaceSet { seats, areas: places.area_quantities().into_iter() }, transition);
}

/// Looks up a hold. If `organization` is given, a hold of another organization is reported as not found.
pub(crate) fn find(state: &State, id: HoldId, organization: Option<OrganizationId>) -> Result<&Arc<Hold>, Rejection> {
    let hold = state.holds.all.get(&id).ok_or(Rejection::NotFound(Resource::Hold))?;
    if organization.is_some_and(|o| o != hold.organization) {
        return Err(Rejection::NotFound(Resource::Hold));
    }
    Ok(hold)
}

/// Sets the deadline of an active hold, and extends its idempotency record to match.
pub(crate) fn set_deadline(state: &mut State, cx: &mut Context, hold: &Hold, ends_at_ms: u64) {
    state.holds.all.update(&mut cx.journal, hold.id, |hold| hold.expires_at_ms = ends_at_ms);
    if let Some(key) = hold.idempotency_key {
        let until_ms = state.stamp_at(ends_at_ms + limits::IDEMPOTENCY_HOLD_MS);
        state.idempotency_records.extend_until(&mut cx.journal, key, until_ms);
    }
    cx.changes.push(Change::HoldExtended(hold.id));
}

/// Sets the deadline of an active hold, and allows no further extensions.
pub(crate) fn fix_deadline(state: &mut State, cx: &mut Context, hold: &Hold, ends_at_ms: u64) {
    set_deadline(state, cx, hold, ends_at_ms);
    state
        .holds
        .all
        .update(&mut cx.journal, hold.id, |hold| (hold.extensions_left, hold.latest_deadline_ms) = (0, ends_at_ms));
}

/// The holds whose deadlines move when the time is set to `to_ms`. A reservation ends on its date. So does a waitlist
/// offer from before the time that is set back to, because its e-mail named the right date.
pub(crate) fn running(state: &State, to_ms: u64) -> impl Iterator<Item = HoldId> {
    let is_dated_offer = move |id: HoldId| {
        to_ms < state.now_ms()
            && state.waitlists.of_hold(id).is_some()
            && state.hold(id).is_some_and(|hold| hold.placed_at_ms <= to_ms)
    };
    let active = state.holds.all.index().deadlines.all().iter().map(|((.., id), ())| *id);
    active.filter(move |id| state.reservation(*id).is_none() && !is_dated_offer(*id))
}

/// Moves a hold along with cluster time, so that it keeps the time that it has left.
pub(crate) fn shift_deadline(state: &mut State, cx: &mut Context, id: HoldId, by_ms: i64) {
    state.holds.all.update(&mut cx.journal, id, |hold| {
        for at_ms in [&mut hold.placed_at_ms, &mut hold.expires_at_ms, &mut hold.latest_deadline_ms] {
            time::shift(at_ms, by_ms);
        }
    });
    cx.changes.push(Change::HoldExtended(id));
    if let Some(entry) = state.waitlists.of_hold(id).map(|entry| entry.id) {
        joining::change(state, cx, entry, |entry| entry.remind_at_ms.iter_mut().for_each(|ms| time::shift(ms, by_ms)));
    }
}

pub(crate) fn set_beneficiary(state: &mut State, cx: &mut Context, id: HoldId, who: Beneficiary) {
    state.holds.all.update(&mut cx.journal, id, |hold| hold.beneficiary = who.stored());
}

/// Makes the holds count that were placed before their showtime had a quota.
pub(crate) fn count_for_quotas(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    for id in state.active_holds(showtime).collect::<Vec<_>>() {
        state.holds.all.update(&mut cx.journal, id, |hold| *hold.counts_for_quota = Some(()));
    }
}

/// Translates the place numbers in a showtime's active holds to a new plan.
pub(crate) fn renumber(state: &mut State, cx: &mut Context, showtime: ShowtimeId, to: &Renumbering<'_>) {
    let holds: Vec<HoldId> = state.active_holds(showtime).collect();
    for id in holds {
        state.holds.all.update(&mut cx.journal, id, |hold| {
            to.places(&mut hold.places);
            if let Some(from) = &mut hold.from_block {
                to.seats_and_areas(&mut from.seats, &mut from.areas);
            }
        });
    }
}

pub(crate) fn release(state: &mut State, cx: &mut Context, c: &ReleaseHold) -> Result<Arc<Hold>, Rejection> {
    let showtime = find(state, c.id, c.organization)?.showtime;
    expire_due(state, cx, showtime);
    match find(state, c.id, c.organization)?.state {
        HoldState::Active => {}
        // Releasing a hold that has already ended succeeds, because its places are free either way.
        HoldState::Expired | HoldState::Released => return reply(state, c.id),
        HoldState::Confirmed(_) => return Err(Conflict::HoldAlreadyOrdered.into()),
    }
    end(state, cx, c.id, HoldState::Released);
    cx.changes.push(Change::HoldReleased(c.id));
    reply(state, c.id)
}

fn reply(state: &State, id: HoldId) -> Result<Arc<Hold>, Rejection> {
    state.holds.all.get(&id).cloned().ok_or(Rejection::NotFound(Resource::Hold))
}

/// Ends an active hold, and with it the other dates of its package. Unless the hold became part of an order, its places
/// are freed or returned to their block.
pub(crate) fn end(state: &mut State, cx: &mut Context, id: HoldId, outcome: HoldState) {
    let Some(others) = state.hold(id).map(|hold| hold.other_dates()) else { return };
    end_date(state, cx, id, outcome);
    for other in others {
        end_date(state, cx, other, outcome);
    }
}

fn end_date(state: &mut State, cx: &mut Context, id: HoldId, outcome: HoldState) {
    let Some(hold) = state.holds.all.get(&id).cloned() else { return };
    if let HoldState::Confirmed(order) = outcome {
        presales::hold_ordered(state, cx, &hold, order);
    } else {
        let unblocked = unblocked_places(&hold.places, hold.from_block.as_deref());
        let transition = Transition { from: PlaceState::Held, to: PlaceState::Free };
        state.move_places(cx, hold.showtime, hold.serial, unblocked, transition);
        if let Some(from) = &hold.from_block {
            blocks::return_places(state, cx, hold.showtime, from, PlaceState::Held);
        }
    }
    if let Some(voucher) = hold.places.voucher() {
        state.count_use(cx, voucher, |voucher| voucher.held = voucher.held.saturating_sub(1));
    }
    drop(hold);
    state.holds.all.update(&mut cx.journal, id, |hold| {
        hold.state = outcome;
        hold.ended_at_ms = Some(cx.now_ms);
    });
    reservations::hold_ended(state, cx, id);
    allowances::hold_ended(state, cx, id, outcome);
    offers::hold_ended(state, cx, id, outcome);
}
