//! Changes the places of an active hold in one command.
//!
//! The new places are chosen on a scratch inventory in which the hold's own places are available, so a rejection
//! changes nothing. Only the difference moves in the real inventory, so a place that stays is never free and never
//! reaches the waitlist. The deadline does not change.

use std::borrow::Cow;
use std::sync::Arc;

use crate::catalogue::blocks::{self, Block};
use crate::catalogue::prices::Prices;
use crate::catalogue::prices::places::PricedPlaces;
use crate::catalogue::prices::steps::Steps;
use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::change::Change;
use crate::command::rejection::{Rejection, Resource, Violation};
use crate::command::{Actor, AreaQuantity, ChangeHold, Overrides, PlaceHold};
use crate::identity::api_keys::Scope;
use crate::selling::extras;
use crate::selling::holds::choice::{Choice, Chooser, PreviousPlaces};
use crate::selling::holds::{self, FromBlock, Hold, on_sale};
use crate::selling::inventory::{Cell, Inventory, PlaceSet, PlaceState, Transition};
use crate::selling::memberships::benefits::Beneficiary;
use crate::selling::orders::{OrderPart, TicketPlace, Waiver, lines, placing};
use crate::selling::presales::Basis;
use crate::selling::promo_codes::redemption::Redemption;
use crate::selling::queues::allowances;
use crate::selling::waitlist::joining;
use crate::state::{Context, State};
use crate::store::shared::Shared;

/// Seats and area places, without prices.
#[derive(Default)]
struct Places {
    seats: Vec<u32>,
    areas: Vec<AreaQuantity>,
}

impl Places {
    /// The places that do not come from a block.
    fn unblocked(places: &PricedPlaces, from: Option<&FromBlock>) -> Self {
        let PlaceSet { seats, areas } = holds::unblocked_places(places, from);
        Self { seats: seats.collect(), areas: areas.collect() }
    }

    fn of_block(from: Option<&FromBlock>) -> Self {
        from.map_or_else(Self::default, |from| Self { seats: from.seats.to_vec(), areas: from.areas.to_vec() })
    }

    fn without(&self, other: &Self) -> Self {
        let seats = self.seats.iter().copied().filter(|seat| !other.seats.contains(seat)).collect();
        let areas = self.areas.iter().filter_map(|own| {
            let theirs = other.areas.iter().find(|a| a.area == own.area).map_or(0, |a| a.quantity);
            let quantity = own.quantity.saturating_sub(theirs);
            (quantity > 0).then_some(AreaQuantity { area: own.area, quantity })
        });
        Self { seats, areas: areas.collect() }
    }

    fn is_empty(&self) -> bool {
        self.seats.is_empty() && self.areas.is_empty()
    }
}

fn check_beneficiary(
    state: &State,
    showtime: &Showtime,
    hold: &Hold,
    who: Beneficiary,
    is_seller: bool,
) -> Result<(), Rejection> {
    if who != hold.beneficiary() {
        who.check(state, (showtime.organization, hold.places.currency), is_seller)?;
    }
    if who.joining.is_some() && state.reservation(hold.id).is_some() {
        return Err(Violation::JoiningWithoutMembership.into());
    }
    Ok(())
}

/// Applies the waiver of the hold's reservation to its new places, if it has one.
fn with_waiver(state: &State, hold: &Hold, places: PricedPlaces, may_waive: bool) -> Result<PricedPlaces, Rejection> {
    let Some(waiver) = Waiver::of_reservations(state, [hold.id]) else { return Ok(places) };
    if !may_waive {
        return Err(Violation::WaiverNeedsDesk.into());
    }
    let count = places.count();
    let mut part = OrderPart { places: places.into(), ..placing::part_from_hold(hold) };
    waiver.for_at_most(count).apply(state, std::slice::from_mut(&mut part))?;
    Ok(PricedPlaces::clone(&part.places))
}

pub(crate) fn change(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &ChangeHold,
) -> Result<Arc<Hold>, Rejection> {
    let wanted = &c.wanted;
    let showtime = holds::find(state, wanted.id, c.organization)?.showtime;
    let (overrides, entrance) = holds::overrides_and_entrance(state, showtime, wanted)?;
    holds::expire_due(state, cx, showtime);
    let hold = holds::find(state, wanted.id, c.organization)?.clone();
    hold.check_active()?;
    hold.check_single()?;
    let showtime = state.showtime(showtime).cloned().ok_or(Rejection::NotFound(Resource::Showtime))?;
    check_showtime(&showtime, wanted)?;
    // Giving places back and changing ticket types stay possible after sales have ended, as ordering does.
    let adds_places = adds_places(&hold.places, wanted);
    let who = wanted.beneficiary.as_deref().copied().unwrap_or_else(|| hold.beneficiary());
    let basis = sale_basis(state, (&showtime, overrides), &hold, (wanted, who), cx.now_ms)?;
    let is_seller = state.may(actor, showtime.organization, Scope::Sell);
    check_beneficiary(state, &showtime, &hold, who, is_seller)?;
    let entitled = if wanted.replaces.is_some() || hold.replaces.is_some() { Beneficiary::default() } else { who };
    let entitlements = state.entitlements(&showtime, entitled, &[&hold], cx.now_ms);

    // Places from a block that has been removed since are like any others.
    let from_block = hold.from_block.as_deref();
    let from_block = from_block.filter(|from| state.block(from.block).is_some_and(|b| b.serial == from.serial));
    let inventory = state.inventory(showtime.id).ok_or(Rejection::NotFound(Resource::Showtime))?;
    let inventory = with_hold_returned(inventory, &hold.places, from_block);
    let code = wanted.voucher.as_deref();
    let redemption = Redemption::for_change(state, &showtime, &hold.places, from_block, code, cx.now_ms)?;
    let redemption = redemption.map(|found| found.on_basis(basis));
    let held_prices = state.prices_of(showtime.id, hold.places.prices);
    let held_prices = held_prices.ok_or(Rejection::NotFound(Resource::Showtime))?;
    let priced_as = if adds_places {
        Cow::Borrowed(&*showtime)
    } else {
        as_held(&showtime, &inventory, &hold.places, &held_prices)
    };
    let offer = state.waitlists.of_hold(hold.id).map(|entry| entry.id);
    let held_count = hold.places.count();
    // Only staff can have taken places from a block without a voucher. The hold keeps them, and only staff add more.
    let keeps_block = hold.places.voucher().is_none() && (!adds_places || c.organization.is_some());
    let may_sell_blocked = overrides.blocked.is_some() || keeps_block;
    let staff_block = match from_block {
        Some(from) => with_places_returned(state, from).filter(|_| may_sell_blocked),
        None => overrides.blocked.and_then(|()| blocks::to_sell_from(state, showtime.id, wanted)),
    };
    let chooser = Chooser {
        inventory: &inventory,
        showtime: &priced_as,
        now_ms: if adds_places { cx.now_ms } else { hold.placed_at_ms },
        // The waitlist chose an offer's seats without the orphan rule.
        is_staff: state.works_for(actor, showtime.organization) || (offer.is_some() && !adds_places),
        is_seller,
        is_group: overrides.group || (!adds_places && held_count > showtime.details.max_places_per_order),
        redemption: redemption.as_ref(),
        staff_block: staff_block.as_deref(),
        previous: Some(PreviousPlaces { places: &hold.places, prices: &held_prices }),
        rules: state.meta().rules_version,
        old: None,
        entitlements: &entitlements,
        steps: &Steps::new(state, showtime.id, &priced_as.details.prices, Some(&hold.places), cx.now_ms),
    };
    let mut choice = chooser.choose_within_quotas(state, &showtime, (wanted, who), Some(&hold))?;
    let count = choice.places.count();
    choice.places = with_waiver(state, &hold, choice.places, !adds_places || c.organization.is_some() || is_seller)?;
    // An offer lasts for hours, so it must not grow.
    if offer.is_some() && count > held_count {
        return Err(Rejection::TooManyPlaces { max: held_count });
    }
    let extras = extras::for_hold(state, &showtime, wanted, hold.extras(), &choice.places, chooser.is_seller)?;
    let network = hold.network.filter(|_| !is_seller);
    holds::networks::check(state, &showtime, network, count.saturating_sub(held_count), cx.now_ms)?;
    allowances::hold_changed(state, cx, &showtime, actor, entrance, &hold, count)?;

    if let Some(entry) = offer.filter(|_| count < held_count) {
        joining::change(state, cx, entry, |entry| {
            entry.preferences.quantity = count;
            entry.preferences.accessible = entry.preferences.accessible.min(count);
        });
    }
    move_difference(state, cx, &hold, from_block, &choice);
    let Choice { places, from_block, replaces } = choice;
    set_places(state, cx, &hold, places.into(), |hold| {
        (hold.from_block, *hold.replaces, hold.extras) = (from_block, replaces, lines::stored(extras));
        hold.beneficiary = who.stored();
    });
    holds::reply(state, hold.id)
}

fn check_showtime(showtime: &Showtime, wanted: &PlaceHold) -> Result<(), Rejection> {
    if showtime.details.state == ShowtimeState::Cancelled {
        return Err(Rejection::NotOnSale { from_ms: None });
    }
    if showtime.details.plan != wanted.plan {
        return Err(Rejection::PlanChanged);
    }
    Ok(())
}

/// Checks that places are added only while they are on sale to this buyer, and that places from a presale stay only
/// together with what opened it.
fn sale_basis(
    state: &State,
    sale: (&Showtime, Overrides),
    hold: &Hold,
    (wanted, who): (&PlaceHold, Beneficiary),
    now_ms: u64,
) -> Result<Basis, Rejection> {
    let voucher = || {
        let redemption = Redemption::for_change(state, sale.0, &hold.places, None, wanted.voucher.as_deref(), now_ms)?;
        Ok(redemption.map(|found| found.voucher.id))
    };
    let before = || on_sale::check_buyer_sale(state, sale, hold.beneficiary(), || Ok(hold.places.voucher()), now_ms);
    match on_sale::check_buyer_sale(state, sale, who, voucher, now_ms) {
        Err(_) if !adds_places(&hold.places, wanted) && before().is_err() => Ok(Basis::GeneralSale),
        result => result,
    }
}

/// A scratch copy of the block, as it would be if the hold had ended.
fn with_places_returned(state: &State, from: &FromBlock) -> Option<Arc<Block>> {
    let mut block = state.block(from.block)?.clone();
    Arc::make_mut(&mut block).add_places(&from.seats, &from.areas);
    Some(block)
}

/// Whether the request names any place that the hold does not have.
fn adds_places(held: &PricedPlaces, wanted: &PlaceHold) -> bool {
    let held = Places::unblocked(held, None);
    let exceeds = |area: u16| {
        let total: u64 = wanted.areas.iter().filter(|a| a.area == area).map(|a| u64::from(a.quantity)).sum();
        total > held.areas.iter().find(|a| a.area == area).map_or(0, |a| u64::from(a.quantity))
    };
    wanted.best.is_some()
        || wanted.seats.iter().any(|seat| !held.seats.contains(seat))
        || wanted.areas.iter().any(|a| exceeds(a.area))
}

/// A scratch copy of the inventory, as it would be if the hold had ended.
fn with_hold_returned(inventory: &Inventory, places: &PricedPlaces, from_block: Option<&FromBlock>) -> Inventory {
    let Places { seats, areas } = Places::unblocked(places, from_block);
    let mut scratch = inventory.with_free(&seats, &areas);
    if let Some(from) = from_block {
        scratch.set_scratch_cells(&from.seats, Cell::new(PlaceState::Blocked, from.serial));
    }
    scratch
}

impl State {
    /// A scratch inventory in which an active hold's own places are available, for picking its best seats again.
    pub fn inventory_without(&self, hold: &Hold) -> Option<Arc<Inventory>> {
        let inventory = self.inventory(hold.showtime).filter(|_| hold.check_active().is_ok())?;
        Some(Arc::new(with_hold_returned(inventory, &hold.places, hold.from_block.as_deref())))
    }
}

/// The showtime with the prices that it had when the places were held.
fn as_held<'a>(
    showtime: &'a Showtime,
    inventory: &Inventory,
    places: &PricedPlaces,
    prices: &Arc<Prices>,
) -> Cow<'a, Showtime> {
    if places.prices == showtime.prices_version {
        return Cow::Borrowed(showtime);
    }
    let mut earlier = showtime.clone();
    earlier.details.prices = prices.clone();
    earlier.prices_version = places.prices;
    earlier.tier_of_category = held_tiers(inventory, places);
    Cow::Owned(earlier)
}

/// The tier that each of the hold's categories had when the places were held.
fn held_tiers(inventory: &Inventory, places: &PricedPlaces) -> Vec<Option<u16>> {
    let plan = inventory.plan();
    let mut tiers = vec![None; plan.categories.len()];
    for unit in places.units() {
        let category = match unit.place {
            TicketPlace::Seat(seat) => plan.seats.get(seat as usize).map(|seat| seat.category),
            TicketPlace::Area(area) => plan.areas.get(usize::from(area)).and_then(|area| area.category),
        };
        if let Some(tier) = category.and_then(|category| tiers.get_mut(usize::from(category))) {
            *tier = Some(unit.tier);
        }
    }
    tiers
}

/// Takes the places that are new and returns those that are no longer wanted.
fn move_difference(state: &mut State, cx: &mut Context, hold: &Hold, old_block: Option<&FromBlock>, new: &Choice) {
    let new_block = new.from_block.as_deref();
    let (before, after) = (Places::unblocked(&hold.places, old_block), Places::unblocked(&new.places, new_block));
    let take = Transition { from: PlaceState::Free, to: PlaceState::Held };
    let give_back = Transition { from: PlaceState::Held, to: PlaceState::Free };
    for (places, transition) in [(after.without(&before), take), (before.without(&after), give_back)] {
        if !places.is_empty() {
            let places = PlaceSet { seats: places.seats.into_iter(), areas: places.areas.into_iter() };
            state.move_places(cx, hold.showtime, hold.serial, places, transition);
        }
    }
    let difference = |from: Option<&FromBlock>, other: Option<&FromBlock>| {
        let from = from?;
        let shared = Places::of_block(other.filter(|other| other.serial == from.serial));
        let rest = Places::of_block(Some(from)).without(&shared);
        (!rest.is_empty()).then(|| FromBlock { seats: rest.seats.into(), areas: rest.areas.into(), ..*from })
    };
    if let Some(taken) = difference(new_block, old_block) {
        blocks::move_to_hold(state, cx, hold.showtime, &taken, hold.serial);
    }
    if let Some(returned) = difference(old_block, new_block) {
        blocks::return_places(state, cx, hold.showtime, &returned, PlaceState::Held);
    }
}

/// Stores a hold's priced places together with `edit`, and counts the use of their code.
pub(crate) fn set_places(
    state: &mut State,
    cx: &mut Context,
    hold: &Hold,
    places: Shared<PricedPlaces>,
    edit: impl FnOnce(&mut Hold),
) {
    let (old_voucher, new_voucher) = (hold.places.voucher(), places.voucher());
    if old_voucher != new_voucher {
        if let Some(voucher) = old_voucher {
            state.count_use(cx, voucher, |voucher| voucher.held = voucher.held.saturating_sub(1));
        }
        if let Some(voucher) = new_voucher {
            state.count_use(cx, voucher, |voucher| voucher.held += 1);
        }
    }
    state.holds.all.update(&mut cx.journal, hold.id, |hold| {
        hold.places = places;
        edit(hold);
    });
    cx.changes.push(Change::HoldChanged(hold.id));
}
