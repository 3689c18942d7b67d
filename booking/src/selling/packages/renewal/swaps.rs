//! The swap round: who gets which of their wishes, and the command that moves parties.
//!
//! The most senior party takes its best wish. If those seats belong to another party that wants to move, that one gets
//! the turn first, and if the turns come full circle, everybody in the ring moves. This is *top trading cycles* for
//! tenants and vacant places. Nobody has to leave their seats, so nobody ends up worse off.
//!
//! Parties of different sizes can be in each other's way without forming a ring. So in the end, everybody may take a
//! better wish whose seats have come free.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use itertools::Itertools as _;

use super::seating::{Seating, best_seats};
use super::wishes::{Target, places};
use super::{RightState, SeatMove, SeatRight};
use crate::catalogue::Showtime;
use crate::command::rejection::Rejection;
use crate::selling::inventory::Inventory;
use crate::selling::packages::Package;
use crate::state::State;

struct Mover<'a> {
    right: &'a SeatRight,
    own: Vec<u32>,
    /// Each with its position among the wishes.
    targets: Vec<(usize, Target)>,
    is_served: bool,
    /// Its position among those who have passed their turn on.
    depth: Option<usize>,
}

/// The best that a party can still hope for.
struct Hope {
    wish: usize,
    seats: Vec<u32>,
    /// A party that has to move first.
    holder: Option<usize>,
}

struct Round<'a> {
    seating: &'a Seating<'a>,
    /// The most senior first.
    movers: Vec<Mover<'a>>,
    /// The seats of the parties that have not been served yet.
    holders: BTreeMap<u32, usize>,
    free: Inventory,
    showtime: Showtime,
    /// Those who have passed their turn on, each with what they hope for.
    waiting: Vec<(usize, Hope)>,
    /// By mover: the wish that it gets, and the seats.
    moved: BTreeMap<usize, (usize, Vec<u32>)>,
}

impl Round<'_> {
    fn depth(&self, mover: usize) -> Option<usize> {
        self.movers.get(mover)?.depth
    }

    fn hope_for(&self, mover: usize, wish: usize, seats: &[u32]) -> Option<Hope> {
        if !seats.iter().all(|seat| self.free.is_free(*seat) || self.holders.contains_key(seat)) {
            return None;
        }
        let others = seats.iter().filter_map(|seat| self.holders.get(seat).copied()).filter(|holder| *holder != mover);
        let holder = others.min_by_key(|holder| (self.depth(*holder).is_some(), self.depth(*holder), *holder));
        let ring = holder.and_then(|holder| self.waiting.get(self.depth(holder)?..));
        let ring =
            ring.map(|ring| ring.iter().map(|(nth, hope)| (*nth, &*hope.seats)).chain([(mover, seats)]).collect_vec());
        let holder = match ring.filter(|ring| !self.fits(ring)) {
            // A party in the ring may want the seats of several others, who then have to be asked too.
            Some(ring) => {
                let wanted =
                    ring.iter().flat_map(|(_, seats)| *seats).filter_map(|seat| self.holders.get(seat).copied());
                Some(wanted.filter(|other| *other != mover && self.depth(*other).is_none()).min()?)
            }
            None => holder,
        };
        Some(Hope { wish, seats: seats.to_vec(), holder })
    }

    /// Whether these parties can all move at once, using only their own seats and free ones.
    fn fits(&self, ring: &[(usize, &[u32])]) -> bool {
        let members: BTreeSet<usize> = ring.iter().map(|(nth, _)| *nth).collect();
        let is_there =
            |seat: &u32| self.free.is_free(*seat) || self.holders.get(seat).is_some_and(|one| members.contains(one));
        let wanted = || ring.iter().flat_map(|(_, seats)| *seats);
        wanted().all(is_there) && wanted().all_unique()
    }

    fn best_hope(&self, nth: usize) -> Option<Hope> {
        let mover = self.movers.get(nth)?;
        mover.targets.iter().find_map(|(wish, target)| match target {
            Target::Seats(seats) => self.hope_for(nth, *wish, seats),
            Target::Within(tier, section) => {
                let free = best_seats(
                    self.seating,
                    (&self.free, &self.showtime),
                    mover.right.size(),
                    (tier.clone(), *section),
                );
                let others =
                    self.movers.iter().filter(|other| !other.is_served && other.own.len() == mover.right.seats.len());
                let held = others
                    .map(|other| &other.own)
                    .filter(|seats| self.seating.is_within(seats, tier.as_deref(), *section));
                let mut all = free.iter().chain(held).filter(|seats| self.seating.suit(mover.right, seats));
                all.find_map(|seats| self.hope_for(nth, *wish, seats))
            }
        })
    }

    /// Serves parties at once. One without a hope stays where it is.
    fn serve(&mut self, parties: Vec<(usize, Option<Hope>)>) {
        for (nth, hope) in &parties {
            let Some(mover) = self.movers.get_mut(*nth) else { continue };
            (mover.is_served, mover.depth) = (true, None);
            for seat in &mover.own {
                self.holders.remove(seat);
            }
            if hope.is_some() {
                self.free = self.free.with_free(&mover.own, &[]);
            }
        }
        for (nth, hope) in parties.into_iter().filter_map(|(nth, hope)| Some((nth, hope?))) {
            self.free.mark_taken(&hope.seats, &[]);
            self.moved.insert(nth, (hope.wish, hope.seats));
        }
    }

    fn set_depth(&mut self, mover: usize, depth: Option<usize>) {
        if let Some(mover) = self.movers.get_mut(mover) {
            mover.depth = depth;
        }
    }

    /// Serves a party, and everybody to whom the turn is passed on the way.
    fn give_turn(&mut self, first: usize) {
        let mut turn = Some(first);
        while let Some(mover) = turn {
            let hope = self.best_hope(mover);
            let holder = hope.as_ref().and_then(|hope| hope.holder);
            match (hope, holder.map(|holder| self.depth(holder))) {
                (Some(hope), Some(None)) => {
                    self.set_depth(mover, Some(self.waiting.len()));
                    self.waiting.push((mover, hope));
                    turn = holder;
                    continue;
                }
                (hope, ring_from) => {
                    let ring = self.waiting.split_off(ring_from.flatten().unwrap_or(self.waiting.len()));
                    self.serve(ring.into_iter().map(|(nth, hope)| (nth, Some(hope))).chain([(mover, hope)]).collect());
                }
            }
            turn = self.waiting.pop().map(|(mover, _)| mover);
            if let Some(mover) = turn {
                self.set_depth(mover, None);
            }
        }
    }

    /// Moves a party that has been served to a better wish, if its seats have come free since.
    fn improve(&mut self, nth: usize) -> Option<()> {
        let mover = self.movers.get(nth)?;
        let (current, seats) = self.moved.get(&nth).map_or((usize::MAX, &mover.own), |(wish, seats)| (*wish, seats));
        let mut better = mover.targets.iter().take_while(|(wish, _)| *wish < current).peekable();
        better.peek()?;
        let mut free = self.free.with_free(seats, &[]);
        let found = better.find_map(|(wish, target)| {
            let seats = match target {
                Target::Seats(seats) => seats.iter().all(|seat| free.is_free(*seat)).then(|| seats.clone()),
                Target::Within(tier, section) => {
                    best_seats(self.seating, (&free, &self.showtime), mover.right.size(), (tier.clone(), *section))
                }
            };
            Some((*wish, seats.filter(|seats| self.seating.suit(mover.right, seats))?))
        })?;
        free.mark_taken(&found.1, &[]);
        self.free = free;
        self.moved.insert(nth, found);
        Some(())
    }

    /// Groups the movers so that nobody takes a seat of somebody in another group.
    fn chains(&self) -> Vec<Vec<usize>> {
        let own = |nth: &usize| self.movers.get(*nth).map_or(&[][..], |mover| &mover.own);
        let mut at_seat: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
        for (nth, (_, seats)) in &self.moved {
            own(nth).iter().chain(seats).for_each(|seat| at_seat.entry(*seat).or_default().push(*nth));
        }
        let (mut left, mut chains): (BTreeSet<usize>, _) = (self.moved.keys().copied().collect(), Vec::new());
        while let Some(first) = left.pop_first() {
            let (mut chain, mut open) = (Vec::new(), vec![first]);
            while let Some(nth) = open.pop() {
                let seats = own(&nth).iter().chain(self.moved.get(&nth).into_iter().flat_map(|(_, seats)| seats));
                open.extend(seats.filter_map(|seat| at_seat.get(seat)).flatten().filter(|other| left.remove(other)));
                chain.push(nth);
            }
            chains.push(chain);
        }
        chains
    }
}

/// One party's result in the swap round.
#[derive(Debug)]
pub struct Swap {
    pub seat_move: SeatMove,
    /// The position of the wish that it gets.
    pub wish: usize,
    /// What the new seats cost more than the old ones, in minor units.
    pub difference: i64,
}

impl State {
    /// Works the swap round out, and changes nothing. Each chain can be applied on its own.
    pub fn plan_swaps(&self, package: &Package, now_ms: u64) -> Result<Vec<Vec<Swap>>, Rejection> {
        let seating = Seating::new(self, package, now_ms)?;
        let mover = |right| {
            let right: &SeatRight = Arc::as_ref(right);
            let RightState::Moving(wishes) = &right.state else { return None };
            let targets =
                wishes.iter().enumerate().filter_map(|(nth, wish)| Some((nth, seating.target(right, wish).ok()?)));
            // Somebody who is at the checkout has changed their mind.
            let targets = targets.filter(|_| right.active_hold(self).is_none()).collect();
            Some(Mover { right, own: seating.own_seats(right), targets, is_served: false, depth: None })
        };
        let movers: Vec<_> = self.movers_in(package.id).filter_map(mover).collect();
        let holders = movers.iter().enumerate().flat_map(|(nth, mover)| mover.own.iter().map(move |seat| (*seat, nth)));
        let ((free, showtime), holders) = (seating.on_offer(), holders.collect());
        let mut round =
            Round { seating: &seating, movers, holders, free, showtime, waiting: Vec::new(), moved: BTreeMap::new() };
        for nth in 0..round.movers.len() {
            if round.movers.get(nth).is_some_and(|mover| !mover.is_served) {
                round.give_turn(nth);
            }
        }
        while (0..round.movers.len()).filter_map(|nth| round.improve(nth)).count() > 0 {}
        let swap = |nth: usize| {
            let (right, (wish, seats)) = (round.movers.get(nth)?.right, round.moved.get(&nth)?);
            let (places, old) = (places(seats), seating.members(right).and_then(|members| seating.price(&members)));
            let difference = seating.price(&seating.members_at(right, &places)).unwrap_or(0) - old.unwrap_or(0);
            Some(Swap { seat_move: SeatMove::new(right, places), wish: *wish, difference })
        };
        Ok(round.chains().into_iter().map(|chain| chain.into_iter().filter_map(swap).collect()).collect())
    }
}
