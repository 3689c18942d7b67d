//! Rules of showtimes and their price tiers.

use std::sync::Arc;

use crate::bank::transfers;
use crate::catalogue::moving::{self, Moving};
use crate::catalogue::venues::{check_plan, take_in, zone};
use crate::catalogue::{Moved, Showtime, ShowtimeDetails, ShowtimeState};
use crate::change::Change;
use crate::command::{CreateShowtime, ShowtimeTimes, UpdateShowtime};
use crate::ids::{EventId, OrganizationId, ShowtimeId};
use crate::inventory::PlaceState;
use crate::letters::showtime::Telling;
use crate::plan::Plan;
use crate::prices::check::{check as check_prices, keeps_tiers};
use crate::prices::{Prices, PricesId};
use crate::refunds::showtime::Refunding;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::rounds::timetable;
use crate::state::{Context, State};
use crate::waitlist::joining;
use crate::{Added, alerts, letters, limits, reservations, text};

fn find(state: &State, id: ShowtimeId, organization: OrganizationId) -> Result<&Arc<Showtime>, Rejection> {
    state
        .catalogue
        .showtimes
        .get(&id)
        .filter(|s| s.organization == organization)
        .ok_or(Rejection::NotFound(Thing::Showtime))
}

pub(crate) fn plan_of(
    state: &State,
    d: &ShowtimeDetails,
    organization: OrganizationId,
) -> Result<Arc<Plan>, Rejection> {
    let plan = state.catalogue.plans.get(&d.plan).filter(|p| p.organization == organization);
    plan.cloned().ok_or(Rejection::NotFound(Thing::Plan))
}

fn check(d: &ShowtimeDetails) -> Result<(), Rejection> {
    zone(&d.zone)?;
    check_order((d.starts_at_ms, d.ends_at_ms), (d.on_sale_from_ms, d.on_sale_until_ms))?;
    text::at_most("reason", &d.reason, limits::NAME_CHARS_MAX * 2)?;
    let (min, max) = (limits::HOLD_TTL_MIN_MS / 1_000, limits::HOLD_TTL_MAX_MS / 1_000);
    text::between("hold_ttl_seconds", d.hold_ttl_ms / 1_000, min, max)?;
    let (min, max) = (limits::PAYMENT_TIME_MIN_MS / 1_000, limits::PAYMENT_TIME_MAX_MS / 1_000);
    text::between("payment_time_seconds", d.payment_time_ms / 1_000, min, max)?;
    text::between("max_extensions", d.max_extensions, 0, limits::EXTENSIONS_MAX)?;
    text::between("orphan_rule_until_percent", u32::from(d.orphan_rule_until_percent), 0, 100)?;
    text::between("max_places_per_buyer", d.max_places_per_buyer.unwrap_or(1), 1, limits::PLACES_PER_BUYER_MAX)?;
    text::between("max_places_per_order", d.max_places_per_order, 1, limits::PLACES_PER_ORDER_MAX)
}

/// What ends, ends after it began; in ms.
fn check_order(show: (u64, Option<u64>), sale: (Option<u64>, Option<u64>)) -> Result<(), Rejection> {
    if show.1.is_some_and(|end| end <= show.0) {
        return Err(Violation::EndsBeforeStart.into());
    }
    if let (Some(from), Some(until)) = sale
        && until <= from
    {
        return Err(Violation::SaleEndsBeforeStart.into());
    }
    Ok(())
}

/// Puts new prices in force. Those before are kept under their number if something may have been held at them.
fn reprice(state: &mut State, cx: &mut Context, id: ShowtimeId, new: &Arc<Prices>) -> Result<(), Rejection> {
    let Some(showtime) = state.catalogue.showtimes.get(&id) else { return Ok(()) };
    let (old, number, offered) = (showtime.details.prices.clone(), showtime.prices, showtime.offered);
    if old == *new || !offered {
        return Ok(());
    }
    if number >= limits::PRICES_KEPT_MAX {
        let max = limits::PRICES_KEPT_MAX;
        return Err(Conflict::TooManyPriceChanges { max }.into());
    }
    state.catalogue.old_prices.insert(&mut cx.journal, PricesId { showtime: id, number }, old);
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| showtime.prices = number + 1);
    Ok(())
}

/// Stores the prices of imported tickets beside the showtime's former prices, numbered from the end, unless they are
/// there already. Returns them with their number.
pub(crate) fn keep_imported_prices(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    prices: Prices,
) -> (u32, Arc<Prices>) {
    let mut id = PricesId { showtime, number: u32::MAX };
    while let Some(known) = state.catalogue.old_prices.get(&id) {
        if **known == prices {
            return (id.number, known.clone());
        }
        id.number -= 1;
    }
    let prices = Arc::new(prices);
    state.catalogue.old_prices.insert(&mut cx.journal, id, prices.clone());
    (id.number, prices)
}

/// Records how far a showtime's buyers have been told of a change. Staff do not edit this, so the version stays.
pub(crate) fn set_telling(state: &mut State, cx: &mut Context, id: ShowtimeId, telling: Option<Telling>) {
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| showtime.telling = telling.map(Box::new));
}

/// Records how far a cancelled showtime has been refunded. Staff do not edit this, so the version stays.
pub(crate) fn change_refunding(
    state: &mut State,
    cx: &mut Context,
    id: ShowtimeId,
    with: impl FnOnce(&mut Option<Box<Refunding>>),
) {
    state.catalogue.showtimes.update(&mut cx.journal, id, |showtime| with(&mut showtime.refunding));
}

/// A showtime in the making: details that were checked, on a plan.
pub(crate) struct Making {
    details: ShowtimeDetails,
    plan: Arc<Plan>,
    /// Whether the plan is still to be taken in.
    new_plan: bool,
    tier_of_category: Vec<Option<u16>>,
}

impl Making {
    /// `own` is the plan that the showtime brings with it.
    pub(crate) fn of(
        state: &State,
        details: &ShowtimeDetails,
        owner: OrganizationId,
        own: Option<&Arc<Plan>>,
    ) -> Result<Self, Rejection> {
        let (plan, new_plan) = match own {
            None => (plan_of(state, details, owner)?, false),
            Some(own) => {
                let same = |p: &&Arc<Plan>| p.organization == owner && p.venue == own.venue && p.hash == own.hash;
                match state.catalogue.plans.iter().map(|(_, p)| p).find(same) {
                    Some(plan) => (plan.clone(), false),
                    None if own.organization != owner => return Err(Rejection::NotFound(Thing::Venue)),
                    None => check_plan(state, own).map(|()| (own.clone(), true))?,
                }
            }
        };
        check(details)?;
        let tier_of_category = check_prices(&details.prices, &plan)?;
        let details = ShowtimeDetails { plan: plan.id, ..details.clone() };
        Ok(Self { details, plan, new_plan, tier_of_category })
    }

    /// Takes its own plan in, once, before showtimes are put in.
    pub(crate) fn take_plan_in(&self, state: &mut State, cx: &mut Context) {
        if self.new_plan {
            take_in(state, cx, &self.plan);
        }
    }

    /// The same at other times.
    pub(crate) fn at(&self, times: &ShowtimeTimes) -> Self {
        let mut details = self.details.clone();
        details.starts_at_ms = times.starts_at_ms;
        details.ends_at_ms = times.ends_at_ms;
        details.on_sale_from_ms = times.on_sale_from_ms;
        details.on_sale_until_ms = times.on_sale_until_ms;
        Self { details, plan: self.plan.clone(), new_plan: false, tier_of_category: self.tier_of_category.clone() }
    }
}

/// Checks the times of one of several showtimes.
pub(crate) fn check_times(times: &ShowtimeTimes) -> Result<(), Rejection> {
    check_order((times.starts_at_ms, times.ends_at_ms), (times.on_sale_from_ms, times.on_sale_until_ms))
}

/// Puts a showtime in, all its places free. The caller has checked everything.
pub(crate) fn insert(
    state: &mut State,
    cx: &mut Context,
    (id, organization, event): (ShowtimeId, OrganizationId, EventId),
    making: Making,
) -> Arc<Showtime> {
    state.inventories.open(id, &making.plan, cx.at.index);
    let offered = making.details.state != ShowtimeState::Draft;
    let showtime = Arc::new(Showtime {
        id,
        organization,
        event,
        details: making.details,
        tier_of_category: making.tier_of_category,
        prices: 0,
        offered,
        moved: None,
        refunding: None,
        telling: None,
        briefing: Added(None),
        version: cx.at.index,
        created_at_ms: cx.now_ms,
        changed_at_ms: cx.now_ms,
    });
    state.catalogue.showtimes.insert(&mut cx.journal, id, showtime.clone());
    timetable::follow(state, organization);
    cx.changes.push(Change::ShowtimeChanged(id));
    showtime
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateShowtime) -> Result<Arc<Showtime>, Rejection> {
    let event = state.catalogue.events.get(&c.event).filter(|e| e.organization == c.organization);
    event.ok_or(Rejection::NotFound(Thing::Event))?;
    let making = Making::of(state, &c.details, c.organization, c.plan.as_ref())?;
    if state.catalogue.showtimes.contains(&c.id) {
        return Err(Conflict::ShowtimeIdTaken.into());
    }
    state.catalogue.showtimes.index().census.room_for::<Showtime>(c.organization, 1)?;
    making.take_plan_in(state, cx);
    Ok(insert(state, cx, (c.id, c.organization, c.event), making))
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateShowtime) -> Result<Arc<Showtime>, Rejection> {
    crate::holds::expire_due(state, cx, c.id);
    let showtime = find(state, c.id, c.organization)?.clone();
    let was = showtime.details.state;
    if showtime.version != c.expected {
        return Err(Rejection::VersionConflict { version: showtime.version });
    }
    let plan = plan_of(state, &c.details, c.organization)?;
    check(&c.details)?;
    let tier_of_category = check_prices(&c.details.prices, &plan)?;
    if was == ShowtimeState::Cancelled && c.details.state != ShowtimeState::Cancelled {
        return Err(Conflict::ShowtimeCancelled.into());
    }
    let inventory = state.inventory(c.id).ok_or(Rejection::NotFound(Thing::Showtime))?.clone();
    let used = inventory.total().of(PlaceState::Free) != inventory.total().total();
    if used && c.details.state == ShowtimeState::Draft && was != ShowtimeState::Draft {
        return Err(Conflict::ShowtimeInUse.into());
    }
    if used {
        keeps_tiers(&showtime.details.prices, &c.details.prices)?;
        if showtime.details.currency != c.details.currency {
            return Err(Conflict::CurrencyInUse.into());
        }
    }
    let moving = (showtime.details.plan != c.details.plan)
        .then(|| Moving::of(&inventory, &plan, (&showtime.tier_of_category, &tier_of_category)));
    drop(inventory);
    if let Some(moving) = &moving
        && !moving.is_whole()
    {
        return Err(moving.refusal());
    }
    reprice(state, cx, c.id, &c.details.prices)?;
    if let Some(moving) = moving {
        let fresh = state.inventories.all_free(c.id, &plan, cx.at.index);
        cx.changes.push(Change::PlanChanged(c.id));
        moving::carry_out(state, cx, c.id, &moving, fresh);
    }
    tell(cx, &showtime, &c.details, used);
    let moved = if showtime.details.starts_at_ms != c.details.starts_at_ms && (used || was == ShowtimeState::Postponed)
    {
        Some(Moved { from_ms: showtime.details.starts_at_ms, at_ms: cx.now_ms })
    } else {
        showtime.moved
    };
    state.catalogue.showtimes.update(&mut cx.journal, c.id, |showtime| {
        showtime.details = c.details.clone();
        showtime.tier_of_category = tier_of_category;
        showtime.offered |= c.details.state != ShowtimeState::Draft;
        showtime.moved = moved;
        showtime.version = cx.at.index;
        showtime.changed_at_ms = cx.now_ms;
    });
    cx.changes.push(Change::ShowtimeChanged(c.id));
    timetable::follow(state, c.organization);
    joining::follow(state, cx, c.id);
    alerts::follow(state, c.id);
    reservations::follow(state, cx, &showtime);
    transfers::follow(state, cx, &showtime);
    if let Some(turn) = letters::showtime::turn(&showtime, &c.details, cx.now_ms) {
        letters::showtime::begin(state, cx, c.id, turn);
    }
    find(state, c.id, c.organization).cloned()
}

/// Says what is news for buyers.
fn tell(cx: &mut Context, old: &Showtime, new: &ShowtimeDetails, used: bool) {
    let became = |state| old.details.state != state && new.state == state;
    if became(ShowtimeState::Cancelled) {
        cx.changes.push(Change::ShowtimeCancelled(old.id));
    }
    if became(ShowtimeState::Postponed) {
        cx.changes.push(Change::ShowtimePostponed(old.id));
    }
    let from_ms = old.details.starts_at_ms;
    if from_ms != new.starts_at_ms && (used || old.details.state == ShowtimeState::Postponed) {
        cx.changes.push(Change::ShowtimeMoved { showtime: old.id, from_ms });
    }
}

impl State {
    /// Prices of a showtime by their number: those in force, or what was once.
    pub fn prices_of(&self, showtime: ShowtimeId, number: u32) -> Option<Arc<Prices>> {
        let current = self.catalogue.showtimes.get(&showtime).filter(|s| s.prices == number);
        let current = current.map(|s| s.details.prices.clone());
        current.or_else(|| self.catalogue.old_prices.get(&PricesId { showtime, number }).cloned())
    }
}
