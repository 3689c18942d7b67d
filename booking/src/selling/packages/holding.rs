//! Holds a package: one ordinary hold for each date, all or none. They are extended, ordered and ended together, and
//! callers know only the first.

use std::borrow::Cow;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::seats::Date;
use super::shares::with_own_types;
use super::substitutes::Chosen;
use super::{Package, PackageDates, PackageSeats, ResolvedPrice, SeasonSeat, SeatOutlook};
use crate::catalogue::plans::Plan;
use crate::catalogue::prices::places::{PricedPlaces, Unit};
use crate::catalogue::prices::terms::{self, PackageShare};
use crate::catalogue::prices::{Prices, TicketType, quotas};
use crate::catalogue::{Showtime, blocks, showtimes};
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Access, Actor, HoldPackage, Overrides, PlaceHold};
use crate::finance::refunds::resale;
use crate::identity::api_keys::Scope;
use crate::ids::{HoldId, PackageId, SeasonTicketId, ShowtimeId};
use crate::selling::best_available;
use crate::selling::holds::{self, Hold};
use crate::selling::inventory::{PlaceState, Transition};
use crate::selling::orders::TicketPlace;
use crate::selling::presales::{self, Basis};
use crate::selling::promo_codes::redemption;
use crate::selling::queues::allowances;
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// What ties the hold of one date to those of the others.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PackageHold {
    pub package: PackageId,
    pub first: HoldId,
    pub dates: u8,
    /// Only the first hold has them.
    pub seats: Box<[SeasonSeat]>,
}

impl PackageHold {
    /// The holds of all dates, earliest first.
    pub fn holds(&self) -> impl Iterator<Item = HoldId> + use<> {
        let first = self.first;
        (0..self.dates).map(move |nth| HoldId(first.0 ^ u128::from(nth)))
    }
}

/// The date that keeps a package from being held.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct DateRefusal {
    pub showtime: ShowtimeId,
    /// In the home plan.
    pub places: Vec<TicketPlace>,
    pub fault: DateFault,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum DateFault {
    Taken,
    /// An area has only this many places.
    TooFew(u32),
    NoSubstitute,
}

fn refusal(showtime: ShowtimeId, places: Vec<TicketPlace>, fault: DateFault) -> Rejection {
    Rejection::PackageDate(Box::new(DateRefusal { showtime, places, fault }))
}

/// Checks the places that were asked for by name, so that a refusal can say on which date they are gone.
fn check_named_places(seats: &PackageSeats<'_>, wanted: &PlaceHold) -> Result<(), Rejection> {
    let gone_on = |seat: &u32| {
        seats.plan().seats.get(*seat as usize)?;
        match seats.outlook(*seat) {
            SeatOutlook::Free | SeatOutlook::Substituted => None,
            SeatOutlook::Unavailable(_, date) => Some((date, DateFault::Taken)),
            SeatOutlook::NoSubstitute(date) => Some((date, DateFault::NoSubstitute)),
        }
    };
    if let Some((date, fault)) = wanted.seats.iter().find_map(gone_on) {
        let gone = wanted.seats.iter().filter(|seat| gone_on(seat) == Some((date, fault)));
        return Err(refusal(date, gone.copied().map(TicketPlace::Seat).collect(), fault));
    }
    for area in wanted.areas.iter().map(|one| one.area) {
        let quantity: u32 = wanted.areas.iter().filter(|one| one.area == area).map(|one| one.quantity).sum();
        if let Some((free, date)) = seats.free_in_area(area).filter(|(free, _)| *free < quantity) {
            return Err(refusal(date, vec![TicketPlace::Area(area)], DateFault::TooFew(free)));
        }
    }
    Ok(())
}

/// Chooses places on the home plan as for an ordinary hold, and finds the price of each.
fn choose<'p>(
    dates: &PackageDates<'_>,
    seats: &PackageSeats<'_>,
    prices: &'p [ResolvedPrice<'p>],
    actor: Actor,
    (wanted, overrides): (&PlaceHold, Overrides),
) -> Result<Vec<Chosen<'p>>, Rejection> {
    let (state, organization) = (dates.state, dates.package.organization);
    let max = if overrides.group { limits::SEASON_TICKETS_PER_HOLD_MAX } else { dates.max_places_per_order() };
    let best = wanted.best.iter().map(|best| best.quantity);
    let quantities = wanted.areas.iter().map(|area| area.quantity).chain(best).map(u64::from);
    if wanted.seats.len() as u64 + quantities.sum::<u64>() > u64::from(max) {
        return Err(Rejection::TooManyPlaces { max });
    }
    check_named_places(seats, wanted)?;

    // Looking at every seat on every date takes long, and is rarely needed.
    let picked = wanted.best.iter().flat_map(|best| best.pick.iter().copied());
    let mut inventory = seats.inventory(wanted.seats.iter().copied().chain(picked));
    let showtime = dates.as_showtime(seats.home, prices);
    let needs_search = wanted
        .best
        .as_ref()
        .is_some_and(|best| !best_available::is_pick_valid(&inventory, &showtime, best, &wanted.seats));
    if needs_search || seats.has_orphan_rule() {
        inventory = seats.inventory(0..seats.plan().seats.len() as u32);
    }
    let is_staff = state.works_for(actor, organization);
    let places = holds::choose_places(state, &inventory, &showtime, wanted, is_staff, overrides.group)?;

    let with_price = |unit: Unit| {
        let type_id = &showtime.details.prices.ticket_type(unit.tier, unit.ticket_type)?.id;
        let is_in_tier = |price: &ResolvedPrice<'_>| price.tier_at(seats.home).is_some_and(|(at, _)| at == unit.tier);
        let price = prices.iter().find(|price| price.ticket_type.id == *type_id && is_in_tier(price))?;
        Some(Chosen { place: unit.place, price })
    };
    let party: Vec<_> = places.units().map(with_price).collect::<Option<_>>().ok_or(Violation::PlaceWithoutPrice)?;
    let is_companion = |one: &&Chosen<'_>| one.price.ticket_type.companion.is_some();
    let spaces = party.iter().filter(|one| !is_companion(one) && seats.plan().is_wheelchair_space(one.place));
    if party.iter().filter(is_companion).count() > spaces.count() && !state.may(actor, organization, Scope::Sell) {
        return Err(Violation::CompanionWithoutSpace.into());
    }
    Ok(party)
}

/// The places of one date, with its prices if they need a ticket type of the package's own.
pub(super) struct PricedDate {
    pub(super) showtime: Showtime,
    pub(super) places: PricedPlaces,
    pub(super) own_prices: Option<Prices>,
    pub(super) from_block: Option<Box<holds::FromBlock>>,
}

pub(super) fn places_on(
    seats: &PackageSeats<'_>,
    date: &Date<'_>,
    party: &[Chosen<'_>],
) -> Result<Vec<TicketPlace>, Rejection> {
    seats.places_on(date, party).map_err(|none| refusal(date.showtime.id, none, DateFault::NoSubstitute))
}

pub(super) fn price_date(
    date: &Date<'_>,
    all_prices: &[ResolvedPrice<'_>],
    party: &[Chosen<'_>],
    ids: &[SeasonSeat],
    places: Vec<TicketPlace>,
    single_price: impl Fn(u16, &TicketType) -> i64,
) -> Result<PricedDate, Rejection> {
    let (showtime, details) = (date.showtime, &date.showtime.details);
    let prices = with_own_types(&details.prices, all_prices);
    let unit = |((place, chosen), seat): ((TicketPlace, &Chosen<'_>), &SeasonSeat)| {
        let (tier, _) = showtime.tier_of(date.inventory.plan().category_of(place)?)?;
        let (ticket_type, found) = chosen.price.entered.type_in(prices.tier(tier)?)?;
        let amount = *chosen.price.shares.get(date.nth)?;
        let mut unit = Unit::new(place, tier, ticket_type, single_price(tier, found).max(amount).min(found.price));
        unit.terms.share = Some(PackageShare { season_ticket: seat.id, amount, single: found.price.max(amount) });
        Some(unit)
    };
    let units: Option<Vec<Unit>> = places.into_iter().zip(party).zip(ids).map(unit).collect();
    let mut units = units.ok_or(Violation::PlaceWithoutPrice)?;
    terms::price(&mut units.iter_mut().map(|unit| (unit, &*prices)).collect::<Vec<_>>());
    let places = PricedPlaces::from_units(&units, showtime.prices_version, &prices, details.currency, details.plan);
    let has_own_type = units.iter().any(|unit| details.prices.ticket_type(unit.tier, unit.ticket_type).is_none());
    Ok(PricedDate {
        showtime: showtime.clone(),
        places,
        own_prices: has_own_type.then(|| Cow::into_owned(prices)),
        from_block: None,
    })
}

fn label(plan: &Plan, place: TicketPlace) -> String {
    match place {
        TicketPlace::Seat(seat) => plan.label(seat),
        TicketPlace::Area(area) => plan.areas.get(usize::from(area)).map_or_default(|one| one.name.to_string()),
    }
}

pub(super) fn season_seat(
    seats: &PackageSeats<'_>,
    package: &Package,
    id: SeasonTicketId,
    chosen: &Chosen<'_>,
) -> SeasonSeat {
    let (plan, label) = (seats.plan(), label(seats.plan(), chosen.place).into());
    let place = match chosen.place {
        TicketPlace::Seat(seat) => plan.seats.get(seat as usize).map(|found| &found.id),
        TicketPlace::Area(area) => plan.areas.get(usize::from(area)).map(|found| &found.id),
    };
    let ResolvedPrice { tier, ticket_type, .. } = chosen.price;
    SeasonSeat {
        id,
        package: package.id,
        right: None,
        is_continuing: package.details.is_continuing,
        venue: plan.venue,
        place: place.cloned().unwrap_or_default(),
        is_area: matches!(chosen.place, TicketPlace::Area(_)),
        label,
        attributes: plan.seat_at(chosen.place).map_or(0, |seat| seat.attributes),
        tier: (tier.id.clone(), tier.name.clone()),
        ticket_type: (ticket_type.id.clone(), ticket_type.name.clone()),
    }
}

/// Checks the request and prices every date.
fn prepare(
    state: &State,
    actor: Actor,
    c: &HoldPackage,
    now_ms: u64,
) -> Result<(Vec<SeasonSeat>, Vec<PricedDate>), Rejection> {
    let package = state.package(c.package).ok_or(Rejection::NotFound(Resource::Package))?;
    let overrides = match c.wanted.access.as_deref() {
        Some(Access::Staff { organization, overrides }) if *organization == package.organization => *overrides,
        Some(Access::Staff { .. }) => return Err(Rejection::NotFound(Resource::Package)),
        Some(Access::Queue(_) | Access::Visitor(_)) | None => Overrides::default(),
    };
    let dates = PackageDates::new(state, package, now_ms);
    let (who, presales) = (c.wanted.beneficiary.as_deref().copied().unwrap_or_default(), &package.details.presales);
    let voucher = c
        .wanted
        .voucher
        .as_deref()
        .map(|code| redemption::for_presale(state, package.organization, presales, code, now_ms));
    let basis = match dates.check_on_sale(overrides) {
        Err(Rejection::NotOnSale { from_ms: Some(general_ms) }) if !presales.is_empty() => {
            presales::admit(state, (presales, general_ms), (voucher.clone().transpose()?, who), now_ms)?
        }
        general => general.map(|()| Basis::GeneralSale)?,
    };
    who.check(
        state,
        (package.organization, package.details.currency),
        state.may(actor, package.organization, Scope::Sell),
    )?;
    let voucher = voucher.transpose()?;
    if c.wanted.extras.as_ref().is_some_and(|extras| !extras.is_empty()) {
        return Err(Violation::HoldWithExtras.into());
    } else if c.wanted.replaces.is_some() || overrides.blocked.is_some() {
        return Err(Violation::PackageHold.into());
    }
    let (prices, seats) = (dates.prices()?, PackageSeats::new(&dates).ok_or(Rejection::NotOnSale { from_ms: None })?);
    if seats.plan().id != c.wanted.plan {
        return Err(Rejection::PlanChanged);
    }
    for date in seats.dates.iter().filter(|date| holds::check_earliest_sale(state, date.showtime, now_ms).is_ok()) {
        if !matches!(allowances::allowance(state, date.showtime, actor, None, now_ms), Ok(None)) {
            return Err(Conflict::PackageQueued.into());
        }
    }
    let party = choose(&dates, &seats, &prices, actor, (&c.wanted, overrides))?;
    let needed_code = voucher.filter(|_| basis == Basis::Code && state.follows(rules_version::PRESALE_LIMITS));
    let most = needed_code.and_then(|id| state.voucher(id)?.details.max_tickets).unwrap_or(u32::MAX);
    if party.len() > most as usize {
        return Err(Violation::TooManyForVoucher { most }.into());
    }
    let ids: Vec<_> = (0..)
        .zip(&party)
        .map(|(nth, chosen)| season_seat(&seats, package, SeasonTicketId(c.wanted.id.0 ^ nth), chosen))
        .collect();
    let mut evenings = Vec::with_capacity(seats.dates.len());
    for date in &seats.dates {
        // A pass is sold beside the day tickets, so its saving is measured against what they cost now.
        let single_price = |tier, of: &TicketType| {
            package.details.is_pass.map_or(of.price, |()| state.price_now(date.showtime, tier, of, state.now_ms()))
        };
        let one = price_date(date, &prices, &party, &ids, places_on(&seats, date, &party)?, single_price)?;
        quotas::check(state, date.showtime, &[&one.places], None)?;
        resale::check_prices(state, [(date.showtime.id, &one.places)])?;
        holds::networks::check(state, date.showtime, c.wanted.network(), one.places.count(), now_ms)?;
        evenings.push(one);
    }
    // The first date counts the use of the code.
    if let Some(first) = evenings.first_mut().filter(|_| voucher.is_some()) {
        first.places.per_order.get_or_insert_default().voucher = voucher;
    }
    Ok((ids, evenings))
}

pub(super) fn expire_due(state: &mut State, cx: &mut Context, package: PackageId) {
    for showtime in state.package(package).map_or_default(|package| package.details.showtimes.clone()) {
        holds::expire_due(state, cx, showtime);
    }
}

pub(crate) fn hold(state: &mut State, cx: &mut Context, actor: Actor, c: &HoldPackage) -> Result<Arc<Hold>, Rejection> {
    expire_due(state, cx, c.package);
    let (seats, dates) = prepare(state, actor, c, cx.now_ms)?;
    let hold = place(state, cx, (c.package, c.wanted.id), seats, dates)?;
    if let Some(voucher) = hold.places.voucher() {
        state.count_use(cx, voucher, |voucher| voucher.held += 1);
    }
    holds::networks::set(state, cx, &hold, c.wanted.network());
    if let Some(who) = c.wanted.beneficiary.as_deref() {
        holds::set_beneficiary(state, cx, hold.id, *who);
    }
    holds::find(state, hold.id, None).cloned()
}

pub(super) fn place(
    state: &mut State,
    cx: &mut Context,
    (package, first): (PackageId, HoldId),
    mut seats: Vec<SeasonSeat>,
    dates: Vec<PricedDate>,
) -> Result<Arc<Hold>, Rejection> {
    let link = PackageHold { package, first, dates: dates.len() as u8, seats: Box::default() };
    if link.holds().any(|id| state.hold(id).is_some())
        || seats.iter().any(|seat| state.season_ticket(seat.id).is_some())
    {
        return Err(Conflict::HoldIdTaken.into());
    }
    let first = dates.first().map(|date| date.showtime.clone()).ok_or(Rejection::NotOnSale { from_ms: None })?;
    for (id, PricedDate { showtime, mut places, own_prices, from_block }) in link.holds().zip(dates) {
        if let Some(prices) = own_prices {
            places.prices = showtimes::store_other_prices(state, cx, showtime.id, prices).0;
        }
        let link = PackageHold { seats: std::mem::take(&mut seats).into(), ..link.clone() };
        // All dates have the times of the first, so that they expire together.
        let hold = Hold {
            showtime: showtime.id,
            idempotency_key: cx.idempotency_key.filter(|_| id == link.first),
            counts_for_quota: Added(showtime.details.prices.has_quotas().then_some(())),
            package: Added(Some(link.into())),
            from_block,
            ..Hold::new(state, cx, id, &first, places)
        };
        let transition = Transition { from: PlaceState::Free, to: PlaceState::Held };
        let unblocked = holds::unblocked_places(&hold.places, hold.from_block.as_deref());
        state.move_places(cx, showtime.id, hold.serial, unblocked, transition);
        if let Some(from) = &hold.from_block {
            blocks::move_to_hold(state, cx, showtime.id, from, hold.serial);
        }
        holds::insert(state, cx, hold);
    }
    holds::find(state, link.first, None).cloned()
}

impl State {
    /// The holds of an order that is placed with these: each that is of a package stands for all its dates.
    pub(crate) fn with_package_dates<'h>(&self, holds: &'h [HoldId]) -> Cow<'h, [HoldId]> {
        let link = |id: &HoldId| self.hold(*id)?.package.as_deref();
        if holds.iter().all(|id| link(id).is_none()) {
            return holds.into();
        }
        holds.iter().flat_map(|id| link(id).map_or_else(|| vec![*id], |link| link.holds().collect())).collect()
    }
}
