//! Who is offered what came back. The command that frees seats also shares them out, so public sale never sees them in
//! between; a bounded number of people have their turn in one command, the rest in those that follow, and meanwhile the seats
//! belong to the list.
//!
//! The rule: the first in line whose wishes can be met gets an offer, all seats or none. The first party that cannot be
//! served yet has what suits it kept back, up to as many seats as it needs, for [`limits::PARTY_KEPT_MS`] at most; whatever
//! does not suit it goes on to those behind. (Of seats that must be side by side only those are kept that are: a single one may
//! never get a neighbour.) After that time they go on as well, and for as long again nothing is kept back for that party.
//! What nobody wants goes on public sale.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::catalogue::Showtime;
use crate::command::{AreaQuantity, AreaTickets, OfferSeats, PlaceHold};
use crate::ids::{EntryId, HoldId, ShowtimeId};
use crate::inventory::{Inventory, PlaceState};
use crate::letters::{self, Letter};
use crate::orders::tickets::nth;
use crate::prices::PriceTier;
use crate::prices::places::PricedPlaces;
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::waitlist::joining::change;
use crate::waitlist::{Entry, EntryState, Party, Told, Waitlist, Wishes};
use crate::{Added, best_available, holds, limits};

/// Of each price tier whether all seats could be of it.
pub(crate) fn tiers_for(showtime: &Showtime, wishes: &Wishes, now_ms: u64) -> Vec<bool> {
    let prices = &showtime.details.prices;
    let will_do = |(index, tier): (u16, &PriceTier)| {
        let Some((_, usual)) = tier.usual() else { return false };
        let named = wishes.tiers.is_empty() || wishes.tiers.contains(&tier.id);
        let costs = || prices.ticket(index, usual.price_at(now_ms));
        named
            && (usual.min_per_order..=usual.max_per_order).contains(&wishes.quantity)
            && wishes.highest_price.is_none_or(|highest| costs() <= highest)
    };
    (0_u16..).zip(&prices.tiers).map(will_do).collect()
}

/// Whether there are seats on public sale that meet these wishes: nobody needs to wait for them.
pub(crate) fn has_seats_for(state: &State, showtime: &Showtime, wishes: &Wishes, now_ms: u64) -> bool {
    let inventory = state.inventory(showtime.id);
    inventory.is_some_and(|view| find(view, showtime, wishes, now_ms).is_some())
}

/// Somebody in line who could have what is free, once all had their turn: there is nobody. Prices that change with time alone are
/// not looked at.
pub(crate) fn forgotten(state: &State, list: &Waitlist) -> Option<EntryId> {
    let showtime = state.showtime(list.showtime)?;
    let now_ms = state.meta.now_ms;
    let on_sale = holds::on_sale(state, showtime, now_ms).is_ok();
    if list.sharing.is_some()
        || list.settings.paused
        || !on_sale
        || list.due_ms().is_some_and(|due_ms| due_ms <= now_ms)
    {
        return None;
    }
    let could = |id: &EntryId| {
        let wishes = state.waitlists.entry(*id).map(|entry| &entry.wishes);
        wishes.is_some_and(|wishes| {
            let lasts = wishes.highest_price.is_none() && wishes.until_ms.is_none_or(|until_ms| until_ms > now_ms);
            lasts && has_seats_for(state, showtime, wishes, now_ms)
        })
    };
    state.waitlists.in_line(list.showtime, 0).map(|(_, id)| id).find(could)
}

/// Places for somebody, priced.
pub(crate) struct Found {
    pub(crate) seats: Vec<u32>,
    pub(crate) area: Option<AreaQuantity>,
    pub(crate) places: PricedPlaces,
}

/// The best places that meet the wishes. Tiers whose tickets are sold singly may be mixed, others are looked through one by one.
pub(crate) fn find(view: &Inventory, showtime: &Showtime, wishes: &Wishes, now_ms: u64) -> Option<Found> {
    let tiers = tiers_for(showtime, wishes, now_ms);
    let singly = |tier: &PriceTier| tier.usual().is_some_and(|(_, usual)| usual.min_per_order <= 1);
    let of_showtime = &showtime.details.prices.tiers;
    let mixed = tiers.iter().zip(of_showtime).map(|(will_do, tier)| *will_do && singly(tier)).collect();
    let alone = tiers.iter().zip(of_showtime).enumerate().filter(|(_, (will_do, tier))| **will_do && !singly(tier));
    let alone = alone.map(|(at, _)| (0..tiers.len()).map(|tier| tier == at).collect());
    std::iter::once(mixed).chain(alone).find_map(|tiers: Vec<bool>| find_in(view, showtime, (wishes, &tiers), now_ms))
}

/// The same in these tiers: seats, else places of an area.
fn find_in(view: &Inventory, showtime: &Showtime, (wishes, tiers): (&Wishes, &[bool]), now_ms: u64) -> Option<Found> {
    let seats = best_available::wished(view, showtime, wishes, tiers);
    let area = || {
        let areas = if wishes.accessible == 0 { areas_for(view, showtime, wishes, tiers) } else { Vec::new() };
        let area = areas.into_iter().find(|area| area.quantity >= wishes.quantity)?.area;
        Some(AreaQuantity { area, quantity: wishes.quantity })
    };
    let area = if seats.is_none() { Some(area()?) } else { None };
    let seats = seats.unwrap_or_default();
    let areas = area.iter().map(|of| AreaTickets { area: of.area, quantity: of.quantity, ticket_type: None });
    let wanted = PlaceHold {
        id: HoldId::default(),
        showtime: showtime.id,
        plan: showtime.details.plan,
        seats: seats.clone(),
        best: None,
        areas: areas.collect(),
        types: Vec::new(),
        voucher: None,
        access: Added(None),
    };
    let places = holds::priced((view, showtime), &wanted, now_ms).ok()?;
    Some(Found { seats, area, places })
}

/// Areas that will do, with how many places are free.
fn areas_for(view: &Inventory, showtime: &Showtime, wishes: &Wishes, tiers: &[bool]) -> Vec<AreaQuantity> {
    let plan = view.plan();
    let all = (0_u16..).zip(plan.areas.iter().zip(view.areas()));
    let will_do = all.filter(|(_, (area, counts))| {
        let tier = area.category.and_then(|category| showtime.tier_of(category));
        let in_section =
            || plan.sections.get(usize::from(area.section)).is_some_and(|s| wishes.sections.contains(&s.name));
        counts.free > 0
            && tier.is_some_and(|(tier, _)| tiers.get(usize::from(tier)).copied().unwrap_or(false))
            && (wishes.sections.is_empty() || in_section())
    });
    will_do.map(|(area, (_, counts))| AreaQuantity { area, quantity: counts.free }).collect()
}

/// Places that are free since this command.
#[derive(Debug, Default)]
pub(crate) struct CameBack {
    seats: BTreeSet<u32>,
    areas: BTreeMap<u16, u32>,
}

/// Has what is free shared out again, from a place in line on, before the command ends.
pub(crate) fn stir(state: &mut State, cx: &mut Context, showtime: ShowtimeId, from: u64) {
    state.waitlists.change_list(&mut cx.journal, showtime, |list| {
        list.sharing = Some(list.sharing.map_or(from, |next| next.min(from)));
    });
    cx.to_share.entry(showtime).or_default();
}

/// Takes note of what somebody gave back.
pub(crate) fn came_back(
    state: &mut State,
    cx: &mut Context,
    showtime: ShowtimeId,
    (seats, areas): (impl Iterator<Item = u32>, Vec<AreaQuantity>),
) {
    stir(state, cx, showtime, 0);
    let back = cx.to_share.entry(showtime).or_default();
    back.seats.extend(seats);
    for of in areas {
        *back.areas.entry(of.area).or_default() += of.quantity;
    }
}

/// Has everybody in line have their turn before anybody else sees what is free: prices or the plan are others now. Not in a
/// house with so many free seats that nobody needs to wait.
pub(crate) fn look_again(state: &mut State, cx: &mut Context, showtime: ShowtimeId) {
    let Some(inventory) = state.inventory(showtime) else { return };
    let (mut seats, mut areas) = (Vec::new(), Vec::new());
    if inventory.total().of(PlaceState::Free) as usize <= limits::PLACES_PER_BLOCK_MAX {
        seats.extend(inventory.free_seats());
        let some = (0_u16..).zip(inventory.areas()).filter(|(_, counts)| counts.free > 0);
        areas.extend(some.map(|(area, counts)| AreaQuantity { area, quantity: counts.free }));
    }
    came_back(state, cx, showtime, (seats.into_iter(), areas));
}

fn sums(areas: &[AreaQuantity]) -> BTreeMap<u16, u32> {
    areas.iter().map(|of| (of.area, of.quantity)).collect()
}

fn listed(areas: &BTreeMap<u16, u32>) -> Box<[AreaQuantity]> {
    let some = areas.iter().filter(|(_, quantity)| **quantity > 0);
    some.map(|(area, quantity)| AreaQuantity { area: *area, quantity: *quantity }).collect()
}

/// Shares out what this command freed.
pub(crate) fn settle(state: &mut State, cx: &mut Context) {
    // Sharing out frees nothing, so nothing is added meanwhile.
    for (showtime, back) in std::mem::take(&mut cx.to_share) {
        if let Some(list) = state.waitlists.list(showtime).cloned()
            && let Some(from) = list.sharing
            && let Some(mut round) = Round::new(state, cx, list, back)
        {
            // What was kept for a party whose time is over is for everybody.
            let from = if round.list.party.is_some_and(|party| party.until_ms <= cx.now_ms) { 0 } else { from };
            // One search of the line for an entry of the log: many may give seats back in it.
            let next = match (round.sells, round.list.shared_at == cx.at.index) {
                (false, _) => None,
                (true, true) => Some(from),
                (true, false) => round.run(state, cx, from),
            };
            round.end(state, cx, next);
        }
    }
}

/// Staff offer somebody seats before it is their turn.
pub(crate) fn offer(state: &mut State, cx: &mut Context, c: &OfferSeats) -> Result<Arc<Entry>, Rejection> {
    let entry = state.waitlists.entry(c.entry).filter(|entry| entry.organization == c.organization);
    let entry = entry.cloned().ok_or(Rejection::NotFound(Thing::Entry))?;
    if entry.state != EntryState::Waiting {
        return Err(Conflict::OfferNeedsWaitingEntry.into());
    }
    let list = state.waitlists.list(entry.showtime).cloned().ok_or(Rejection::NotFound(Thing::Entry))?;
    let showtime = state.showtime(entry.showtime).cloned().ok_or(Rejection::NotFound(Thing::Showtime))?;
    holds::on_sale(state, &showtime, cx.now_ms)?;
    let next = list.sharing;
    let mut round = Round::new(state, cx, list, CameBack::default()).ok_or(Rejection::NotFound(Thing::Showtime))?;
    if !round.serve(state, cx, &entry) {
        return Err(Rejection::NotEnoughPlaces { wanted: entry.wishes.quantity, free: 0 });
    }
    round.end(state, cx, Some(next.unwrap_or(0)));
    stir(state, cx, entry.showtime, 0);
    let entry = state.waitlists.entry(c.entry).cloned().ok_or(Rejection::NotFound(Thing::Entry))?;
    Ok(entry)
}

/// Places that are kept back for a party.
struct Kept {
    party: Party,
    seats: BTreeSet<u32>,
    areas: BTreeMap<u16, u32>,
}

/// One command's part of sharing out.
struct Round {
    list: Arc<Waitlist>,
    showtime: Arc<Showtime>,
    /// Whether anybody can buy now.
    sells: bool,
    /// The house as it looks to those in line: what the list has is free.
    view: Inventory,
    /// What of the list's places is not offered yet.
    ours: CameBack,
    /// What of the places that this command freed is still free.
    back: CameBack,
    kept: Option<Kept>,
    offers: u32,
}

impl Round {
    fn new(state: &State, cx: &Context, list: Arc<Waitlist>, mut back: CameBack) -> Option<Self> {
        let showtime = state.showtime(list.showtime)?.clone();
        let inventory = state.inventory(list.showtime)?;
        // The command may have given some of it to somebody else.
        back.seats.retain(|seat| inventory.is_free(*seat));
        for (area, quantity) in &mut back.areas {
            *quantity = (*quantity).min(inventory.area(*area).map_or(0, |counts| counts.free));
        }
        let view = inventory.with_free(&list.seats, &list.areas);
        let sells = !list.settings.paused && holds::on_sale(state, &showtime, cx.now_ms).is_ok();
        let ours = CameBack { seats: list.seats.iter().copied().collect(), areas: sums(&list.areas) };
        Some(Self { list, showtime, sells, view, ours, back, kept: None, offers: 0 })
    }

    /// Gives everybody their turn from a place in line on; returns who is next if there were too many.
    fn run(&mut self, state: &mut State, cx: &mut Context, from: u64) -> Option<u64> {
        self.keep_on(state, cx, from);
        let mut failed: BTreeSet<Wishes> = BTreeSet::new();
        let line = state.waitlists.in_line(self.showtime.id, from).take(limits::ENTRIES_LOOKED_AT_MAX + 1);
        let line: Vec<(u64, EntryId)> = line.collect();
        for (nth, (rank, id)) in line.into_iter().enumerate() {
            if !self.view.has_free() {
                return None;
            }
            let busy =
                self.offers >= limits::OFFERS_PER_COMMAND_MAX || failed.len() >= limits::SEARCHES_PER_COMMAND_MAX;
            if busy || nth == limits::ENTRIES_LOOKED_AT_MAX {
                return Some(rank);
            }
            let Some(entry) = state.waitlists.entry(id).cloned() else { continue };
            if entry.wishes.until_ms.is_some_and(|until_ms| until_ms <= cx.now_ms) {
                super::joining::turn(state, cx, id, EntryState::Over);
                continue;
            }
            if !failed.contains(&entry.wishes) && !self.serve(state, cx, &entry) {
                self.keep_for(state, cx, &entry);
                failed.insert(entry.wishes.clone());
            }
        }
        None
    }

    /// Offers somebody seats, if there are any for them.
    fn serve(&mut self, state: &mut State, cx: &mut Context, entry: &Entry) -> bool {
        let found = find(&self.view, &self.showtime, &entry.wishes, cx.now_ms);
        let Some(Found { seats, area, places }) = found else { return false };
        let ends_at_ms = self.offer_ends_ms(cx.now_ms);
        let id = HoldId(nth(cx.now_ms, cx.at, cx.offers_made));
        cx.offers_made += 1;
        let hold = holds::offer(state, cx, (id, &self.showtime), places, ends_at_ms);
        // The list's area places are held already.
        let free = area.map(|of| AreaQuantity { quantity: of.quantity - take(&mut self.ours.areas, of), ..of });
        let free = free.filter(|of| of.quantity > 0);
        free.map(|of| take(&mut self.back.areas, of));
        let places = (seats.iter().copied(), free.into_iter());
        state.move_places(cx, self.showtime.id, hold.serial, places, (PlaceState::Free, PlaceState::Held));
        self.view.take(&seats, area.as_slice());
        for seat in seats {
            self.ours.seats.remove(&seat);
            self.back.seats.remove(&seat);
        }
        self.offers += 1;
        let remind_at_ms = ends_at_ms - (ends_at_ms - cx.now_ms) / 4;
        let now_ms = cx.now_ms;
        change(state, cx, entry.id, |entry| {
            entry.state = EntryState::Offered(hold.id);
            entry.since_ms = now_ms;
            entry.remind_at_ms = Some(remind_at_ms);
        });
        letters::write(state, cx, &entry.buyer.email, Letter::Waitlist(entry.id, Told::Offered));
        true
    }

    /// An offer stands as long as staff say, but for half of the time that is left for sales at most.
    fn offer_ends_ms(&self, now_ms: u64) -> u64 {
        let left_ms = self.showtime.sales_end_ms().saturating_sub(now_ms);
        let stands_ms = self.list.settings.offer_ms.min((left_ms / 2).max(limits::OFFER_MIN_MS));
        now_ms + stands_ms.min(left_ms)
    }

    /// Goes on keeping seats for a party that had its turn in a command before.
    fn keep_on(&mut self, state: &mut State, cx: &mut Context, from: u64) {
        let party = self.list.party.and_then(|party| state.waitlists.entry(party.entry)).cloned();
        if let Some(party) = party.filter(|entry| entry.state == EntryState::Waiting && entry.rank < from) {
            self.keep_for(state, cx, &party);
        }
    }

    /// Until when seats may be kept back for somebody, in ms; none if not now.
    fn keeps_until_ms(&self, entry: &Entry, now_ms: u64) -> Option<u64> {
        if let Some(party) = self.list.party.filter(|party| party.entry == entry.id && party.until_ms > now_ms) {
            return Some(party.until_ms);
        }
        let rested = entry.kept_until_ms == 0 || now_ms >= entry.kept_until_ms + limits::PARTY_KEPT_MS;
        let is_early = self.showtime.sales_end_ms() > now_ms + 2 * limits::PARTY_KEPT_MS;
        (rested && is_early).then_some(now_ms + limits::PARTY_KEPT_MS)
    }

    /// Keeps back what a party could use of what came back, if nothing is kept for another.
    fn keep_for(&mut self, state: &mut State, cx: &mut Context, entry: &Entry) {
        let wishes = &entry.wishes;
        if self.kept.is_some() || wishes.quantity < 2 || wishes.accessible > 0 {
            return;
        }
        let Some(until_ms) = self.keeps_until_ms(entry, cx.now_ms) else { return };
        let tiers = tiers_for(&self.showtime, wishes, cx.now_ms);
        let ours: BTreeSet<u32> = self.ours.seats.union(&self.back.seats).copied().collect();
        let seats: BTreeSet<u32> = if wishes.together {
            let side_by_side = |quantity| {
                let fewer = Wishes { quantity, ..wishes.clone() };
                best_available::wished(&self.view, &self.showtime, &fewer, &tiers)
            };
            let most = (2..wishes.quantity.min(ours.len() as u32 + 1)).rev().find_map(side_by_side).unwrap_or_default();
            most.into_iter().filter(|seat| ours.contains(seat)).collect()
        } else {
            best_available::suitable(&self.view, &self.showtime, wishes, &tiers, ours.into_iter()).into_iter().collect()
        };
        let mut missing = wishes.quantity - (seats.len() as u32).min(wishes.quantity);
        let mut areas = BTreeMap::new();
        for of in areas_for(&self.view, &self.showtime, wishes, &tiers) {
            let in_area = |places: &CameBack| places.areas.get(&of.area).copied().unwrap_or(0);
            let quantity = (in_area(&self.ours) + in_area(&self.back)).min(missing);
            if quantity > 0 {
                areas.insert(of.area, quantity);
                missing -= quantity;
            }
        }
        if seats.is_empty() && areas.is_empty() {
            return;
        }
        let all: Vec<u32> = seats.iter().copied().collect();
        self.view.take(&all, &listed(&areas));
        if entry.kept_until_ms != until_ms {
            change(state, cx, entry.id, |entry| entry.kept_until_ms = until_ms);
        }
        self.kept = Some(Kept { party: Party { entry: entry.id, until_ms }, seats, areas });
    }

    /// When sales begin, in ms, if that is still to come: then everybody has their turn again.
    fn begins_at_ms(&self, now_ms: u64) -> Option<u64> {
        self.showtime.details.on_sale_from_ms.filter(|from_ms| !self.sells && *from_ms > now_ms)
    }

    /// Writes down what is left. Until everybody had their turn it is the list's; then what nobody wants is on public sale.
    fn end(mut self, state: &mut State, cx: &mut Context, next: Option<u64>) {
        let kept = self.kept.take();
        let (party, begins_at_ms) = (kept.as_ref().map(|kept| kept.party), self.begins_at_ms(cx.now_ms));
        let stays = |seat: &u32| next.is_some() || kept.as_ref().is_some_and(|kept| kept.seats.contains(seat));
        let (mut seats, freed): (BTreeSet<u32>, BTreeSet<u32>) = self.ours.seats.iter().copied().partition(stays);
        let taken: Vec<u32> = self.back.seats.iter().copied().filter(stays).collect();
        seats.extend(&taken);
        let (mut areas, mut freed_areas, mut taken_areas) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let all: BTreeSet<u16> = self.ours.areas.keys().chain(self.back.areas.keys()).copied().collect();
        for area in all {
            let of = |places: &CameBack| places.areas.get(&area).copied().unwrap_or(0);
            let (ours, back) = (of(&self.ours), of(&self.back));
            let kept = kept.as_ref().and_then(|kept| kept.areas.get(&area)).copied().unwrap_or(0);
            let stay = if next.is_some() { ours + back } else { kept.min(ours + back) };
            areas.insert(area, stay);
            freed_areas.insert(area, ours.saturating_sub(stay));
            taken_areas.insert(area, stay.saturating_sub(ours));
        }
        let (id, serial, at) = (self.showtime.id, self.list.serial, cx.at.index);
        let (freed_areas, taken_areas) = (listed(&freed_areas), listed(&taken_areas));
        if !taken.is_empty() || !taken_areas.is_empty() {
            let places = (taken.into_iter(), taken_areas.into_iter());
            state.move_places(cx, id, serial, places, (PlaceState::Free, PlaceState::Held));
        }
        if !freed.is_empty() || !freed_areas.is_empty() {
            let places = (freed.iter().copied(), freed_areas.into_iter());
            state.move_places(cx, id, 0, places, (PlaceState::Held, PlaceState::Free));
        }
        state.waitlists.change_list(&mut cx.journal, id, |list| {
            (list.seats, list.areas) = (seats.into_iter().collect(), listed(&areas));
            (list.sharing, list.party) = (next, party);
            list.shared_at = at;
            list.offers += self.offers;
            list.begins_at_ms = begins_at_ms;
        });
    }
}

/// Takes so many places of an area, or as many as there are; returns how many.
fn take(areas: &mut BTreeMap<u16, u32>, wanted: AreaQuantity) -> u32 {
    let left = areas.entry(wanted.area).or_default();
    let taken = wanted.quantity.min(*left);
    *left -= taken;
    taken
}
