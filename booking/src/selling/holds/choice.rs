//! Validates the places that a hold requests, assigns their ticket types and prices them. Nothing here changes the
//! state.

use std::cmp::Reverse;

use smallvec::SmallVec;

use crate::catalogue::Showtime;
use crate::catalogue::blocks::Block;
use crate::catalogue::plans::attribute;
use crate::catalogue::prices::companions::Companions;
use crate::catalogue::prices::places::{PerOrder, PricedPlaces, PricedPlacesBuilder, Unit};
use crate::catalogue::prices::steps::Steps;
use crate::catalogue::prices::terms::price;
use crate::catalogue::prices::{PriceTier, Prices, TicketType, quotas};
use crate::command::rejection::{Rejection, Resource, Violation};
use crate::command::{AreaQuantity, AreaTickets, BestAvailable, PlaceHold, Replaced};
use crate::finance::refunds::resale;
use crate::selling::exchanges::OldTickets;
use crate::selling::holds::{FromBlock, Hold, check_seats};
use crate::selling::inventory::Inventory;
use crate::selling::memberships::benefits::{Beneficiary, Entitlement, Granting};
use crate::selling::orders::{Ticket, TicketPlace, terms};
use crate::selling::promo_codes::redemption::Redemption;
use crate::selling::{best_available, holders, orphans};
use crate::state::State;
use crate::{limits, rules_version};

/// The showtime and the caller's privileges, for choosing the places of one hold.
pub(super) struct Chooser<'a> {
    pub(super) inventory: &'a Inventory,
    pub(super) showtime: &'a Showtime,
    pub(super) now_ms: u64,
    /// Exempts the caller from the orphan rule and the limit per buyer.
    pub(super) is_staff: bool,
    /// Allows the organization's hidden ticket types.
    pub(super) is_seller: bool,
    /// Lifts the quantity limits per order and per ticket type, for a group sale.
    pub(super) is_group: bool,
    pub(super) redemption: Option<&'a Redemption>,
    /// A block that staff sell from. It takes precedence over the one that the voucher opens.
    pub(super) staff_block: Option<&'a Block>,
    /// `None` for a new hold.
    pub(super) previous: Option<PreviousPlaces<'a>>,
    pub(super) rules: u32,
    /// The tickets whose hidden types the hold may have.
    pub(super) old: Option<&'a OldTickets<'a>>,
    pub(super) entitlements: &'a [Entitlement],
    pub(super) steps: &'a Steps,
}

/// The places of a hold that is being changed, with the version of the prices that they were held at.
#[derive(Clone, Copy)]
pub(super) struct PreviousPlaces<'a> {
    pub(super) places: &'a PricedPlaces,
    pub(super) prices: &'a Prices,
}

impl PreviousPlaces<'_> {
    /// Gives a unit its earlier price if the hold had that place with that ticket type. Each of the `remaining` units
    /// is matched once, so further places in an area cost the current price.
    fn keep_price(self, remaining: &mut Vec<Unit>, mut unit: Unit, current: &Prices) -> Unit {
        let type_id = current.ticket_type(unit.tier, unit.ticket_type).map(|found| &found.id);
        let is_same = |old: &Unit| {
            old.place == unit.place && self.prices.ticket_type(old.tier, old.ticket_type).map(|t| &t.id) == type_id
        };
        if let Some(at) = remaining.iter().position(is_same) {
            unit.price = remaining.swap_remove(at).price;
        }
        unit
    }

    fn has_exactly(self, seats: &[u32]) -> bool {
        self.places.seats.len() == seats.len() && self.places.seats.iter().all(|held| seats.contains(&held.seat))
    }
}

pub(super) struct Choice {
    pub(super) places: PricedPlaces,
    pub(super) from_block: Option<Box<FromBlock>>,
    pub(super) replaces: Option<Box<Replaced>>,
}

/// What a hold without a voucher would cost now, or why its places cannot be held.
pub(crate) fn price_as_hold(
    state: &State,
    showtime: &Showtime,
    wanted: &PlaceHold,
    by_staff: bool,
    now_ms: u64,
) -> Result<PricedPlaces, Rejection> {
    let chooser = Chooser {
        inventory: state.inventory(showtime.id).ok_or(Rejection::NotFound(Resource::Showtime))?,
        showtime,
        now_ms,
        is_staff: by_staff,
        is_seller: by_staff,
        is_group: by_staff,
        redemption: None,
        staff_block: None,
        previous: None,
        rules: state.meta().rules_version,
        old: None,
        entitlements: &[],
        steps: &Steps::new(state, showtime.id, &showtime.details.prices, None, now_ms),
    };
    let who = wanted.beneficiary.as_deref().copied().unwrap_or_default();
    Ok(chooser.choose_within_quotas(state, showtime, (wanted, who), None)?.places)
}

/// Who an offer to an address is for, and its places at that person's price. `listed` has their list prices.
pub(super) fn offer_to(
    state: &State,
    showtime: &Showtime,
    email: &str,
    listed: &PricedPlaces,
    now_ms: u64,
) -> (Beneficiary, PricedPlaces) {
    let rules = state.meta().rules_version;
    let prices = state.prices_of(showtime.id, listed.prices).unwrap_or_else(|| showtime.details.prices.clone());
    let prices = &*prices;
    let mut units: Vec<Unit> = listed.units().map(|unit| unit.with_own_terms(prices, rules)).collect();
    Steps::new(state, showtime.id, prices, None, now_ms).apply(&mut units, prices, rules);
    let to_places =
        |units: &[Unit]| PricedPlaces::from_units(units, listed.prices, prices, listed.currency, listed.plan);
    // A member gets the ordinary price if a returned place would otherwise be too cheap.
    let for_member = |who: Beneficiary| {
        let entitlements = Some(state.entitlements(showtime, who, &[], now_ms)).filter(|all| !all.is_empty())?;
        let (plan, mut units) = (state.plan(listed.plan)?, units.clone());
        Granting { rules, showtime, plan, prices, entitlements: &entitlements, is_open: &|_| true }
            .apply(&mut units)
            .ok()?;
        price(&mut units.iter_mut().map(|unit| (unit, prices)).collect::<Vec<_>>());
        let own = to_places(&units);
        resale::check_prices(state, [(showtime.id, &own)]).is_ok().then_some((who, own))
    };
    let people = state.customers_by_email(showtime.organization, email);
    let people = people.filter(|_| state.follows(rules_version::MEMBER_OFFERS));
    let members = people.filter_map(|customer| for_member(Beneficiary { customer: Some(customer.id), joining: None }));
    members.min_by_key(|(_, own)| own.total()).unwrap_or_else(|| (Beneficiary::default(), to_places(&units)))
}

/// Chooses places in a scratch inventory, for a showtime that is not stored.
pub(crate) fn choose_places(
    state: &State,
    inventory: &Inventory,
    showtime: &Showtime,
    wanted: &PlaceHold,
    is_staff: bool,
    is_group: bool,
) -> Result<PricedPlaces, Rejection> {
    let (now_ms, rules) = (state.now_ms(), state.meta().rules_version);
    let (redemption, staff_block, previous, old) = Default::default();
    let chooser = Chooser {
        inventory,
        showtime,
        now_ms,
        is_staff,
        is_seller: false,
        is_group,
        redemption,
        staff_block,
        previous,
        rules,
        old,
        entitlements: &[],
        steps: &Steps::default(),
    };
    Ok(chooser.choose(wanted)?.places)
}

impl Chooser<'_> {
    /// Chooses the places of a new hold, or of one that is `changed`. The tickets that it replaces count only if the
    /// places cannot be held without them, because that ties the hold to their exchange.
    pub(super) fn choose_within_quotas(
        &self,
        state: &State,
        showtime: &Showtime,
        (c, who): (&PlaceHold, Beneficiary),
        changed: Option<&Hold>,
    ) -> Result<Choice, Rejection> {
        let (held, tied_to) = (changed.map(|hold| &*hold.places), changed.and_then(|hold| hold.replaces.as_ref()));
        let check_holder = |places: &PricedPlaces, given_up: u32| {
            let is_kept =
                changed.is_some_and(|hold| hold.beneficiary() == who && places.count() <= hold.places.count());
            if self.is_seller || is_kept {
                return Ok(());
            }
            holders::check(state, showtime, who, places.count().saturating_sub(given_up), changed.as_slice())
        };
        let ordinary = self.choose(c).and_then(|choice| {
            check_holder(&choice.places, 0)?;
            quotas::check(state, showtime, &[&choice.places], held)?;
            self.check_companions(state, &choice.places, None).map(|()| choice)
        });
        let checked = |choice: Choice| resale::check_prices(state, [(showtime.id, &choice.places)]).map(|()| choice);
        let Some(replaced) = c.replaces.as_ref().or(tied_to).filter(|_| ordinary.is_err() || tied_to.is_some()) else {
            return ordinary.and_then(checked);
        };
        let order = state.order(replaced.order).filter(|order| order.organization == showtime.organization);
        let old = OldTickets::new(state, order.ok_or(Rejection::NotFound(Resource::Order))?, &replaced.tickets)?;
        let choice = Chooser { old: Some(&old), ..*self }.choose(c)?;
        let is_here = |ticket: &&Ticket| old.order.part_of(ticket).is_some_and(|part| part.showtime == showtime.id);
        check_holder(&choice.places, old.tickets.iter().filter(is_here).count() as u32)?;
        quotas::check_exchange(state, showtime, &[&choice.places], held.as_slice(), (old.order, &old.tickets))?;
        self.check_companions(state, &choice.places, Some(&old))?;
        checked(Choice { replaces: Some(replaced.clone()), ..choice })
    }

    /// In an exchange, the wheelchair spaces that the order keeps count too.
    fn check_companions(
        &self,
        state: &State,
        places: &PricedPlaces,
        old: Option<&OldTickets<'_>>,
    ) -> Result<(), Rejection> {
        if self.is_seller || !self.showtime.details.prices.has_companion_types() {
            return Ok(());
        }
        let id = self.showtime.id;
        let Some(old) = old else {
            let count = |places| Companions::default().with_places(state, id, places);
            return count(places).check(state, &self.previous.map_or_default(|held| count(held.places)));
        };
        let before = Companions::of_order(state, old.order);
        // What becomes of the other showtimes depends on the exchange's other holds.
        let is_here = |ticket: &&Ticket| old.order.part_of(ticket).is_some_and(|part| part.showtime == id);
        let rest = before.clone().without(state, old.order, old.tickets.iter().filter(is_here));
        rest.with_places(state, id, places).check(state, &before)
    }

    /// Puts the wheelchair spaces first and the seats beside them last, where `units` gives out the companions' types.
    fn sort_for_companions(&self, criteria: &BestAvailable, picked: &mut [u32]) {
        if !criteria.types.iter().any(|one| self.showtime.details.prices.is_companion_type(&one.ticket_type)) {
            return;
        }
        let plan = self.inventory.plan();
        let spaces: Vec<u32> =
            picked.iter().copied().filter(|seat| plan.is_wheelchair_space(TicketPlace::Seat(*seat))).collect();
        picked.sort_by_cached_key(|number| {
            let seat = plan.seats.get(*number as usize);
            let is_companion_seat = seat.is_some_and(|seat| seat.attributes & attribute::COMPANION != 0);
            // Neighbours in a row have consecutive numbers.
            let distance = spaces.iter().map(|space| space.abs_diff(*number)).min();
            (distance != Some(0), is_companion_seat, Reverse(distance))
        });
    }

    /// Validates the requested places and prices them.
    pub(super) fn choose(&self, c: &PlaceHold) -> Result<Choice, Rejection> {
        self.check_quantity(c)?;
        let mut seats = SmallVec::<u32, 8>::from(&*c.seats);
        check_seats(self.inventory, &seats, |owner| self.block().is_some_and(|block| block.serial == owner))?;
        let areas = self.check_areas(&c.areas)?;
        if let Some(criteria) = &c.best {
            let mut picked = best_available::choose(self.inventory, self.showtime, criteria, &seats, self.rules)?;
            self.sort_for_companions(criteria, &mut picked);
            seats.extend(picked);
        }
        let details = &self.showtime.details;
        let (version, prices) = (self.showtime.prices_version, &*details.prices);
        let places = if self.redemption.is_none() && self.entitlements.is_empty() && self.steps.is_empty() {
            let mut basket = PricedPlacesBuilder::with_capacity(seats.len());
            self.units(c, &seats, &mut |unit| _ = basket.push(&unit, prices))?;
            basket.build(version, prices, details.currency, details.plan)
        } else {
            let units = self.units_with_terms(c, &seats)?;
            let mut places = PricedPlaces::from_units(&units, version, prices, details.currency, details.plan);
            let voucher = self.redemption.map(|redemption| redemption.voucher.id);
            places.set_per_order(prices, PerOrder { voucher, ..PerOrder::default() });
            places
        };
        if !self.is_group {
            self.check_types(&places)?;
        }
        // Only explicitly chosen seats are checked; best available applies the orphan rule itself.
        if !self.is_staff && !self.previous.is_some_and(|previous| previous.has_exactly(&c.seats)) {
            orphans::check(self.inventory, self.showtime, &c.seats, self.rules)?;
        }
        Ok(Choice { places, from_block: self.places_from_block(&seats, &areas), replaces: None })
    }

    fn units_with_terms(&self, c: &PlaceHold, seats: &[u32]) -> Result<Vec<Unit>, Rejection> {
        let (showtime, prices) = (self.showtime, &*self.showtime.details.prices);
        let mut units = Vec::with_capacity(seats.len());
        self.units(c, seats, &mut |unit| units.push(unit))?;
        self.steps.clone().apply(&mut units, prices, self.rules);
        if let Some(redemption) = self.redemption {
            redemption.apply_discount(c.id, &mut units, prices, showtime.details.currency)?;
        }
        if !self.entitlements.is_empty() {
            let is_open = |unit: &Unit| {
                let found = prices.tier(unit.tier).zip(prices.ticket_type(unit.tier, unit.ticket_type));
                self.is_seller || found.is_some_and(|(tier, definition)| self.unlocks(tier, definition))
            };
            let (rules, plan, entitlements) = (self.rules, self.inventory.plan(), self.entitlements);
            Granting { rules, showtime, plan, prices, entitlements, is_open: &is_open }.apply(&mut units)?;
            price(&mut units.iter_mut().map(|unit| (unit, prices)).collect::<Vec<_>>());
        }
        if self.rules < rules_version::TERMS {
            terms::forget(&mut units);
        }
        Ok(units)
    }

    fn check_quantity(&self, c: &PlaceHold) -> Result<(), Rejection> {
        let details = &self.showtime.details;
        // A buyer may not hold more places than the limit per buyer would let them order. Staff are exempt.
        let buyer_limit = details.max_places_per_buyer.filter(|_| !self.is_staff).unwrap_or(u32::MAX);
        let max = if self.is_group { limits::GROUP_PLACES_MAX } else { details.max_places_per_order.min(buyer_limit) };
        let best = c.best.as_ref().map_or(0, |b| u64::from(b.quantity));
        let wanted = c.seats.len() as u64 + best + c.areas.iter().map(|a| u64::from(a.quantity)).sum::<u64>();
        if wanted == 0 || c.areas.iter().any(|a| a.quantity == 0) || c.best.as_ref().is_some_and(|b| b.quantity == 0) {
            return Err(Violation::EmptyHold.into());
        }
        if wanted > u64::from(max) {
            return Err(Rejection::TooManyPlaces { max });
        }
        let typed = |b: &BestAvailable| b.types.iter().map(|t| u64::from(t.quantity)).sum::<u64>();
        if c.best.as_ref().is_some_and(|b| !b.types.is_empty() && typed(b) != u64::from(b.quantity)) {
            return Err(Violation::QuantitiesDiffer.into());
        }
        if c.types.len() > c.seats.len() {
            return Err(Violation::TooManyTicketTypes.into());
        }
        Ok(())
    }

    /// Checks that all areas exist, appear once per ticket type, and have enough places that are free or unlocked by
    /// the voucher. Returns the total requested per area.
    fn check_areas(&self, areas: &[AreaTickets]) -> Result<Vec<AreaQuantity>, Rejection> {
        let mut sums: Vec<AreaQuantity> = Vec::new();
        for (i, wanted) in areas.iter().enumerate() {
            self.inventory.area(wanted.area).ok_or(Rejection::NotFound(Resource::Place))?;
            let same = |o: &AreaTickets| (o.area, &o.ticket_type) == (wanted.area, &wanted.ticket_type);
            if areas.iter().skip(i + 1).any(same) {
                return Err(Violation::DuplicateArea.into());
            }
            match sums.iter_mut().find(|sum| sum.area == wanted.area) {
                Some(sum) => sum.quantity += wanted.quantity,
                None => sums.push(AreaQuantity { area: wanted.area, quantity: wanted.quantity }),
            }
        }
        for wanted in &sums {
            let free = self.inventory.area(wanted.area).map_or(0, |counts| counts.free);
            let free = free + self.block().map_or(0, |block| block.places_in(wanted.area));
            if wanted.quantity > free {
                return Err(Rejection::NotEnoughPlaces { wanted: wanted.quantity, free });
            }
        }
        Ok(sums)
    }

    /// Calls `emit` with each place and its ticket type. Places that are only available through the voucher are marked
    /// `covered`.
    fn units(&self, c: &PlaceHold, seats: &[u32], emit: &mut dyn FnMut(Unit)) -> Result<(), Rejection> {
        let mut remaining: Vec<Unit> = self.previous.map_or_else(Vec::new, |held| held.places.units().collect());
        let prices = &self.showtime.details.prices;
        let mut emit = |unit: Unit| {
            let unit = self.previous.map_or(unit, |held| held.keep_price(&mut remaining, unit, prices));
            emit(unit.with_own_terms(prices, self.rules));
        };
        // `seats` lists the explicitly chosen seats first, then those from the best-available search.
        let types_for = |companions: bool| {
            let all = c.best.iter().flat_map(|b| &b.types);
            all.filter(move |one| prices.is_companion_type(&one.ticket_type) == companions)
        };
        let types = types_for(false).chain(types_for(true));
        let mut best_types = types.flat_map(|t| std::iter::repeat_n(&*t.ticket_type, t.quantity as usize));
        for (nth, &seat) in seats.iter().enumerate() {
            let plan_seat =
                self.inventory.plan().seats.get(seat as usize).ok_or(Rejection::NotFound(Resource::Place))?;
            let type_id = if nth < c.seats.len() {
                c.types.iter().find(|t| t.seat == seat).map(|t| &*t.ticket_type)
            } else {
                best_types.next()
            };
            let mut unit = self.unit(TicketPlace::Seat(seat), plan_seat.category, type_id)?;
            unit.covered |= self.voucher_block().is_some() && !self.inventory.is_free(seat);
            emit(unit);
        }
        for (nth, wanted) in c.areas.iter().enumerate() {
            let area = self.inventory.plan().areas.get(usize::from(wanted.area));
            let area = area.ok_or(Rejection::NotFound(Resource::Place))?;
            let category = area.category.ok_or_else(not_sold)?;
            let unit = self.unit(TicketPlace::Area(wanted.area), category, wanted.ticket_type.as_deref())?;
            // Places from the block are used before free ones.
            let before = c.areas.iter().take(nth).filter(|a| a.area == wanted.area).map(|a| a.quantity).sum();
            let blocked = self.voucher_block().map_or(0, |block| block.places_in(wanted.area)).saturating_sub(before);
            for n in 0..wanted.quantity {
                emit(Unit { covered: unit.covered || n < blocked, ..unit });
            }
        }
        Ok(())
    }

    /// Resolves the ticket type for one place and looks up its current price.
    fn unit(&self, place: TicketPlace, category: u16, type_id: Option<&str>) -> Result<Unit, Rejection> {
        let (tier, price_tier) = self.showtime.tier_of(category).ok_or_else(not_sold)?;
        let is_open = |definition: &TicketType| {
            !definition.hidden
                || self.is_seller
                || self.old.is_some_and(|old| old.keep_type(self.showtime, price_tier, definition))
        };
        let needs_code = |definition: &TicketType| !is_open(definition) && self.unlocks(price_tier, definition);
        let is_allowed = |definition: &TicketType| {
            is_open(definition)
                || needs_code(definition)
                || (definition.desk_only.is_none()
                    && self.entitlements.iter().any(|one| one.scheme.unlocks(&definition.id)))
        };
        let (ticket_type, definition) = if let Some(id) = type_id {
            // A hidden type gets the same error as one that does not exist.
            price_tier
                .type_by_id(id)
                .filter(|(_, definition)| is_allowed(definition))
                .ok_or(Rejection::NotFound(Resource::TicketType))?
        } else {
            let is_usual = |definition: &TicketType| is_allowed(definition) && definition.companion.is_none();
            let any = || (0_u16..).zip(&price_tier.types).find(|(_, definition)| is_usual(definition));
            price_tier.default_type().or_else(any).ok_or_else(not_sold)?
        };
        let price = definition.price_at(self.now_ms);
        Ok(Unit { covered: needs_code(definition), ..Unit::new(place, tier, ticket_type, price) })
    }

    fn unlocks(&self, tier: &PriceTier, definition: &TicketType) -> bool {
        definition.desk_only.is_none() && self.redemption.is_some_and(|r| r.unlocks(&tier.id, &definition.id))
    }

    fn voucher_block(&self) -> Option<&Block> {
        self.redemption?.block.as_deref().filter(|_| self.staff_block.is_none())
    }

    /// The block whose places can be chosen.
    fn block(&self) -> Option<&Block> {
        self.staff_block.or_else(|| self.voucher_block())
    }

    fn places_from_block(&self, seats: &[u32], areas: &[AreaQuantity]) -> Option<Box<FromBlock>> {
        let block = self.block()?;
        let blocked = seats.iter().copied().filter(|seat| !self.inventory.is_free(*seat)).collect();
        let areas = areas.iter().filter_map(|a| {
            let quantity = a.quantity.min(block.places_in(a.area));
            (quantity > 0).then_some(AreaQuantity { area: a.area, quantity })
        });
        let from = FromBlock { block: block.id, serial: block.serial, seats: blocked, areas: areas.collect() };
        (!from.seats.is_empty() || !from.areas.is_empty()).then(|| Box::new(from))
    }

    /// Checks each ticket type's minimum and maximum quantity per order.
    fn check_types(&self, places: &PricedPlaces) -> Result<(), Rejection> {
        let prices = &self.showtime.details.prices;
        for line in places.lines() {
            let Some(definition) = prices.ticket_type(line.tier, line.ticket_type) else { continue };
            let wanted = places.count_of(line.tier, line.ticket_type);
            if wanted < definition.min_per_order || wanted > definition.max_per_order {
                let (min, max) = (definition.min_per_order, definition.max_per_order);
                let violation = if definition.id.is_empty() {
                    let id = prices.tier(line.tier).map_or_default(|tier| tier.id.clone());
                    Violation::TierQuantity { id, min, max, wanted }
                } else {
                    Violation::TicketTypeQuantity { id: definition.id.clone(), min, max, wanted }
                };
                return Err(violation.into());
            }
        }
        if self.rules >= rules_version::RESULT_LIMITS && !places.more.is_empty() {
            quotas::check_shared_maximum(quotas::types_of(prices, places))?;
        }
        Ok(())
    }
}

fn not_sold() -> Rejection {
    Violation::PlaceWithoutPrice.into()
}
