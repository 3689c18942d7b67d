//! Subscribers, buyers, staff and time act at random over three seasons. Between them, customers are merged and erased,
//! and orders archived. `telling` checks at every tick that nobody lapses or is invoiced untold.
//! Only an offer is sent, reminded of and invoiced, and no offer has a seat that its party has given up or replaced.

use std::collections::{BTreeMap, BTreeSet};

use booking::catalogue::ShowtimeState;
use booking::command::{ChangeCustomer, CustomerChange, EraseCustomer, Pay, RenewalChange};
use booking::finance::terminations::Ending;
use booking::ids::{CustomerId, OrderId, RightId};
use booking::limits::DAY_MS;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Buyer, OrderPart, OrderState, TicketPlace};
use booking::selling::packages::renewal::{Answer, ImportedSubscriber, Offers, Origin, RightState, SeatRight, Wish};
use booking::selling::packages::{SeasonSeat, SeasonTicketState};
use booking::state::invariants;
use itertools::Itertools as _;
use seeded::Rng;

use super::{DATES, SEASON_MS, SEATS, Theatre, date, email, package, price, row, wish};
use crate::fixture::{SHOP, SHOW_START_MS};
use crate::random::env_number;

const STORIES: u64 = 60;
const STEPS: usize = 105;

struct Story {
    theatre: Theatre,
    rng: Rng,
    people: usize,
    /// The seniority of everybody who has ever had a season ticket or a right from the import, by their address.
    since: BTreeMap<String, u64>,
    /// The seats that staff have blocked on each date.
    blocked: BTreeMap<(usize, usize), u32>,
    /// Orders that await a bank transfer, or did.
    transfers: Vec<OrderId>,
    /// The rights that staff or the subscriber have brought back by hand, whatever had happened before.
    brought_back: BTreeSet<RightId>,
    /// The rights that have had other seats than their party's own.
    moved: BTreeSet<RightId>,
    /// The rights whose tier had no room for them when the second date went ahead.
    crowded_out: BTreeSet<RightId>,
    seen: BTreeMap<&'static str, u32>,
}

fn seat_of(place: TicketPlace) -> u32 {
    if let TicketPlace::Seat(seat) = place { seat } else { panic!() }
}

impl Story {
    fn somebody_new(&mut self) -> String {
        self.people += 1;
        let name = format!("p{}", self.people);
        self.theatre.post.refused.extend(self.rng.one_in(4).then(|| email(&name)));
        name
    }

    fn some_seats(&mut self, count: u32) -> Vec<u32> {
        let first = self.rng.below_u32(3) * 10 + self.rng.below_u32(11 - count);
        (first..first + count).collect()
    }

    fn some_customer(&mut self) -> Option<CustomerId> {
        let address = email(&format!("p{}", 1 + self.rng.index(self.people)));
        Some(self.theatre.state().customer_by_email(SHOP, &address)?.id)
    }

    fn subscribe(&mut self) -> Option<&'static str> {
        let (name, count) = (self.somebody_new(), 1 + self.rng.below_u32(2));
        let seats = self.some_seats(count);
        let order = self.theatre.subscribe(&name, &seats).ok()?;
        self.since.insert(email(&name).into(), order.placed_at_ms);
        Some("subscribed")
    }

    fn change_customers(&mut self) -> Option<&'static str> {
        let (id, other) = (self.some_customer()?, self.some_customer()?);
        if self.rng.one_in(3) {
            self.theatre.apply(EraseCustomer { organization: SHOP, id }).ok().map(|_| "erased")
        } else {
            let change = CustomerChange::Merge(other);
            self.theatre.apply(ChangeCustomer { organization: SHOP, id, change }).ok().map(|_| "merged")
        }
    }

    fn answer(&mut self, right: &SeatRight) -> Option<&'static str> {
        let size = u32::try_from(right.seats.len()).unwrap().max(1);
        let (answer, what) = match self.rng.index(9) {
            0 => (Answer::Pause, "paused"),
            1 => (Answer::End, "ended"),
            2 | 3 => (Answer::Undo, "undone"),
            4 => (Answer::Continue, "continued"),
            _ => {
                let others = self.theatre.rights();
                let theirs = self.theatre.seats(&others[self.rng.index(others.len())]);
                let tier = Wish::Within { tier: Some(self.rng.choose(&["front", "back"]).into()), section: None };
                let first = if theirs.len() == right.seats.len() { wish(&theirs) } else { tier };
                (Answer::Move(vec![first, wish(&self.some_seats(size))]), "wished")
            }
        };
        self.theatre.answer(right.id, answer).ok()?;
        self.brought_back.extend((what == "undone").then_some(right.id));
        Some(what)
    }

    fn keep(&mut self, right: &SeatRight) -> Option<&'static str> {
        let hold = self.theatre.hold(right.id);
        assert_eq!(
            hold.is_ok(),
            matches!(right.state, RightState::Open | RightState::Moving(_)),
            "{hold:?} for {right:?}"
        );
        let pay = if self.rng.one_in(2) { Pay::Cash } else { self.theatre.office.pay_online() };
        let order = self.theatre.order("typed", hold.ok().filter(|_| self.rng.percent(85))?, pay).unwrap();
        let whole: i64 = self.theatre.seats(right).into_iter().map(price).sum();
        assert_eq!(order.total.amount * 3, whole * i64::try_from(order.parts.len()).unwrap());
        if order.online().is_none() && self.rng.one_in(4) {
            self.theatre.office.refund(&order, &[], false).unwrap();
            self.theatre.wait(0);
            let now = self.theatre.state().seat_right(right.id).unwrap();
            let places =
                self.theatre.seats(right).into_iter().map(|seat| self.theatre.on_each_date(seat)).collect_vec();
            assert_eq!(
                (&now.state, self.theatre.seats(now)),
                (&RightState::Open, self.theatre.seats(right)),
                "{places:?}"
            );
            return Some("undone at the desk");
        }
        if order.online().is_some() && self.rng.percent(70) {
            self.theatre.office.capture(order.id, order.total.amount).unwrap();
        }
        Some("kept")
    }

    fn date_state(&self, nth: usize) -> ShowtimeState {
        self.theatre.state().showtime(date(self.theatre.season, nth)).unwrap().details.state
    }

    /// Calls the second date off, or lets it go ahead.
    fn change_date(&mut self) -> &'static str {
        let (state, what) = if self.date_state(1) == ShowtimeState::OnSale {
            self.rng.choose(&[(ShowtimeState::Postponed, "postponed"), (ShowtimeState::Cancelled, "date cancelled")])
        } else {
            (ShowtimeState::OnSale, "went ahead")
        };
        self.theatre.set_date(1, state);
        let rights = self.theatre.rights().into_iter().filter(|right| right.state.is_undecided());
        let crowded_out = rights.filter(|right| self.is_crowded_out(right, 1)).map(|right| right.id).collect_vec();
        self.crowded_out.extend(crowded_out.into_iter().filter(|_| state == ShowtimeState::OnSale));
        what
    }

    fn transfer(&mut self) -> Option<&'static str> {
        let order = self.theatre.office.latest(self.transfers.pop()?);
        let right = self.theatre.state().seat_right(order.season_seats()[0].right?)?.clone();
        let is_unchanged = |part: &OrderPart| {
            let places = part.places.seats.iter().map(|one| one.seat).sorted().collect_vec();
            let state = self.theatre.state();
            state.showtime(part.showtime).unwrap().details.state != ShowtimeState::Cancelled
                && places == right.blocked_on(state, part.showtime).into_iter().map(seat_of).sorted().collect_vec()
        };
        let is_late = order.state == OrderState::Failed
            && right.state == RightState::Open
            && order.parts.iter().all(is_unchanged);
        self.theatre.transfer(order.id);
        let now = &self.theatre.state().seat_right(right.id)?.state;
        assert!(!is_late || *now == RightState::Kept(order.id), "the money for {right:?} is sent back");
        is_late.then_some("transferred late")
    }

    fn use_post(&mut self, right: &SeatRight) -> Option<&'static str> {
        match self.rng.index(4) {
            0 => (!self.theatre.post_letters().is_empty()).then_some("posted"),
            1 => (right.is_untold() && self.theatre.ring(right.id)).then_some("rung"),
            _ => {
                self.theatre.post.is_down = self.rng.one_in(3);
                None
            }
        }
    }

    fn swap(&mut self) -> Option<&'static str> {
        let terms = self.theatre.state().renewal(package(self.theatre.season))?.terms?;
        let before = (terms.answer_by_ms <= self.theatre.now_ms()).then(|| self.theatre.rights())?;
        let has_moved = self.theatre.run_swaps().iter().any(Result::is_ok);
        for old in before.iter().filter(|old| !matches!(old.state, RightState::Waiting(_))) {
            let new = self.theatre.state().seat_right(old.id).unwrap();
            let seats = self.theatre.seats(new).into_iter().sorted().collect_vec();
            let is_met = |one: &Wish| match one {
                Wish::Seats(ids) => ids.iter().sorted().eq(new.seats.iter().map(|seat| &seat.place).sorted()),
                Wish::Within { tier, .. } => new.seats.iter().all(|seat| Some(&seat.tier.0) == tier.as_ref()),
            };
            let is_wished = matches!(&old.state, RightState::Moving(wishes) if wishes.iter().any(is_met));
            let is_together = seats.len() == old.seats.len() && seats.iter().tuple_windows().all(|(a, b)| a + 1 == *b);
            assert!(new.seats == old.seats || (is_wished && is_together), "{old:?} got {seats:?}");
        }
        has_moved.then_some("swapped")
    }

    fn step(&mut self) -> Option<&'static str> {
        let rights = self.theatre.rights();
        let (right, nth, seat) =
            (rights.get(self.rng.index(rights.len())), self.rng.index(DATES), self.rng.below_u32(SEATS));
        match self.rng.index(31) {
            20 | 21 => self.use_post(right?),
            22 => Some(self.change_date()),
            23 => {
                self.transfers.extend(self.theatre.order_by_transfer("typed", right?.id));
                self.theatre.wait_days(self.rng.below(2) * 11 * DAY_MS);
                None
            }
            24 => self.transfer(),
            25 => {
                self.theatre.wait_days(DAY_MS);
                None
            }
            0..=4 => self.answer(right?),
            5..=8 => self.keep(right?),
            9..=11 => {
                self.theatre.wait_days((1 + self.rng.below(4)) * DAY_MS);
                None
            }
            12 => self.theatre.sell_single(nth, seat).ok().map(|_| "sold singly"),
            13 => self.subscribe(),
            14 | 15 => self.swap(),
            16 => {
                self.theatre.offer(right.filter(|one| !one.state.is_undecided())?, &[]).ok()?;
                self.brought_back.insert(right?.id);
                Some("brought back")
            }
            27 => self.sell_instead(right?),
            17 => {
                let name = self.somebody_new();
                self.theatre.join_waitlist(&name, 1 + self.rng.below_u32(2));
                None
            }
            18 => self.change_customers(),
            _ => self.leave(),
        }
    }

    fn leave(&mut self) -> Option<&'static str> {
        let all =
            self.theatre.state().season_tickets_in(package(self.theatre.season - self.rng.index(2))).collect_vec();
        let record = (*all.get(self.rng.index(all.len()))?).clone();
        let order = self.theatre.state().order_in_memory(record.order).cloned();
        match self.rng.index(6) {
            0 | 1 => self.theatre.set_ended(record.seat.id, true).ok().map(|()| "seat ended"),
            2 => self.theatre.set_ended(record.seat.id, false).ok().map(|()| "seat brought back"),
            3 => {
                let paid = order.filter(|order| !order.tickets.is_empty())?;
                self.theatre.refund_seat(&paid, record.seat.id).ok().map(|()| "seat refunded")
            }
            _ => {
                self.theatre.give_notice(order?.id, self.rng.choose(&[Ending::Term, Ending::Now])).map(|_| "cancelled")
            }
        }
    }

    fn sell_instead(&mut self, right: &SeatRight) -> Option<&'static str> {
        let details = &self.theatre.state().customer(right.customer?)?.details;
        let buyer = Buyer { name: details.name.clone(), email: details.emails.first()?.clone(), ..Buyer::default() };
        let seats = self.some_seats(2);
        let order = self.theatre.sell_to(buyer.clone(), &seats, Pay::Cash, None)?;
        self.since.remove(&*buyer.email);
        let has_replaced = self.theatre.rights().iter().any(|one| one.state == RightState::Kept(order.id));
        let is_due = right.state == RightState::Open && right.origin != Origin::Waitlist && right.seats.len() <= 2;
        assert!(has_replaced || !is_due, "{right:?} is still offered");
        has_replaced.then_some("sold instead")
    }

    fn check_offers(&mut self) {
        self.moved.extend(self.theatre.rights().iter().filter(|right| !right.former.is_empty()).map(|right| right.id));
        let state = self.theatre.state();
        for right in self.theatre.rights().iter().filter(|right| !self.brought_back.contains(&right.id)) {
            let is_offered = matches!(right.state, RightState::Draft | RightState::Open | RightState::Moving(_));
            let (true, Origin::Season(first)) = (is_offered, right.origin) else { continue };
            let party = state.party_of(state.season_ticket(first).unwrap());
            let running = party.iter().filter(|one| one.state == SeasonTicketState::Active).collect_vec();
            assert!(right.seats.len() <= running.len(), "{right:?} has more seats than its party");
            let is_own = |seat: &SeasonSeat| running.iter().any(|one| one.seat.label == seat.label);
            let has_moved = self.moved.contains(&right.id);
            assert!(has_moved || right.seats.iter().all(is_own), "{right:?} has a seat that was given up");
        }
    }

    /// A date that was cancelled at the rollover may go ahead with too few seats left in the party's tier.
    fn is_crowded_out(&self, right: &SeatRight, nth: usize) -> bool {
        let seats = self.theatre.seats(right);
        let is_usable = |seat: &u32| {
            seats.iter().any(|own| price(*own) == price(*seat))
                && self.theatre.on_each_date(*seat)[nth] == PlaceState::Free
        };
        right.blocked_on(self.theatre.state(), date(self.theatre.season, nth)).is_empty()
            && (0..SEATS).filter(is_usable).count() < seats.len()
    }

    /// The places that each undecided right has on each date.
    fn claims(&self) -> BTreeMap<RightId, Vec<(usize, u32)>> {
        let (theatre, state) = (&self.theatre, self.theatre.state());
        let offers = Offers::new(state, state.package(package(theatre.season)).unwrap(), theatre.now_ms()).unwrap();
        let waiting = |right: &&SeatRight| {
            matches!(right.state, RightState::Draft | RightState::Open | RightState::Moving(_))
                && right.active_hold(state).is_none()
        };
        let is_unblocked = |right: &SeatRight, nth| right.blocked_on(state, date(theatre.season, nth)).is_empty();
        let places = |right: &SeatRight| {
            let substitutes = offers.of(right).unwrap().substitutes;
            let on = |nth: usize| match substitutes.iter().find(|(id, _)| *id == date(theatre.season, nth)) {
                Some((_, places)) => places.iter().copied().map(seat_of).collect(),
                None if self.crowded_out.contains(&right.id) && is_unblocked(right, nth) => Vec::new(),
                None => theatre.seats(right),
            };
            (right.id, (0..DATES).flat_map(|nth| on(nth).into_iter().map(move |seat| (nth, seat))).collect())
        };
        state.rights_in(package(theatre.season)).map(|right| &**right).filter(waiting).map(places).collect()
    }

    fn check(&self) {
        let (theatre, claims) = (&self.theatre, self.claims());
        assert_eq!(invariants::check(theatre.state()), [""; 0]);
        let of_staff = self
            .blocked
            .iter()
            .filter(|((season, _), _)| *season == theatre.season)
            .map(|((_, nth), seat)| (*nth, *seat));
        let mut expected = of_staff.collect_vec();
        for right in theatre.rights() {
            let blocked_on = |nth| {
                right
                    .blocked_on(theatre.state(), date(theatre.season, nth))
                    .into_iter()
                    .map(move |place| (nth, seat_of(place)))
            };
            expected
                .extend(claims.get(&right.id).cloned().unwrap_or_else(|| (0..DATES).flat_map(blocked_on).collect()));
            if let RightState::Kept(order) = right.state {
                let order = theatre.office.latest(order);
                // A subscription that was bought instead has the dates that were on sale, like anybody's new one.
                let is_renewal = order.season_seats()[0].right.is_some();
                for nth in (0..DATES).filter(|nth| is_renewal && self.date_state(*nth) != ShowtimeState::Cancelled) {
                    let parts = order.parts.iter().filter(|part| part.showtime == date(theatre.season, nth));
                    let places = parts.map(|part| part.places.seats.len()).sum::<usize>() + blocked_on(nth).count();
                    assert_eq!(places, right.seats.len(), "{right:?} has renewed, and lacks a seat on date {nth}");
                }
            }
        }
        let takes_place = |(nth, _): &(usize, u32)| self.date_state(*nth) != ShowtimeState::Cancelled;
        let all = (0..DATES).cartesian_product(0..SEATS).filter(takes_place);
        let blocked = all.filter(|(nth, seat)| theatre.on_each_date(*seat)[*nth] == PlaceState::Blocked).collect_vec();
        assert_eq!(
            blocked,
            expected.into_iter().filter(takes_place).sorted().collect_vec(),
            "each undecided right has a place of its own on each date, and nothing else is kept"
        );
    }

    /// Who should be asked, from the records of the season that ends: their seats and their seniority.
    fn subscribers(&self) -> BTreeSet<(Vec<Box<str>>, u64)> {
        let state = self.theatre.state();
        let running =
            state.season_tickets_in(package(self.theatre.season)).filter(|one| one.state == SeasonTicketState::Active);
        let parties = running.into_group_map_by(|one| one.order).into_values();
        let parties =
            parties.map(|party| (party.iter().map(|one| one.seat.label.clone()).sorted().collect(), party[0].since_ms));
        let paused = state.rights_in(package(self.theatre.season)).filter(|right| right.state == RightState::Paused);
        parties
            .chain(paused.map(|one| (one.seats.iter().map(|seat| seat.label.clone()).sorted().collect(), one.since_ms)))
            .collect()
    }

    fn begin_season(&mut self) {
        self.transfers.clear();
        if self.date_state(1) != ShowtimeState::OnSale {
            self.change_date();
        }
        let over_ms = SHOW_START_MS + self.theatre.season as u64 * SEASON_MS + 60 * DAY_MS;
        self.theatre.wait(over_ms - self.theatre.now_ms());
        self.theatre.wait_days(25 * DAY_MS);
        let archived = self.theatre.state().orders_len() - self.theatre.office.archive_later();
        *self.seen.entry("archived").or_default() += u32::try_from(archived).unwrap();
        for _ in 0..3 {
            let what = self.change_customers();
            self.count(what);
        }
        let expected = self.subscribers();
        self.theatre.season += 1;
        for nth in 0..DATES {
            let seat = self.rng.below_u32(SEATS);
            self.theatre.block(nth, &[seat]).unwrap();
            self.blocked.insert((self.theatre.season, nth), seat);
        }
        if self.rng.one_in(3) {
            self.change_date();
        }
        if self.rng.one_in(3) {
            self.theatre.roll_over();
            self.theatre.change(RenewalChange::Discard).unwrap();
        }
        for _ in 0..=self.rng.index(2) {
            self.theatre.roll_over();
        }
        let rights = self.theatre.rights().into_iter().filter(|right| right.origin != Origin::Waitlist).collect_vec();
        let had = |right: &SeatRight| {
            let now = right.seats.iter().map(|seat| seat.label.clone());
            if right.former.is_empty() {
                now.sorted().collect()
            } else {
                right.former.iter().cloned().sorted().collect()
            }
        };
        assert_eq!(
            rights.iter().map(|right| (had(right), right.since_ms)).sorted().collect_vec(),
            Vec::from_iter(expected)
        );
        for right in &rights {
            let customer =
                self.theatre.state().customer(right.customer.expect("nobody who was erased is asked")).unwrap();
            let own = customer.details.emails.iter().map(|address| self.since.get(&**address)).collect_vec();
            assert!(own.contains(&Some(&right.since_ms)) || own.contains(&None), "{right:?} has lost its seniority");
        }
        let (name, seat) = (self.somebody_new(), self.rng.below_u32(SEATS));
        let is_paid = booking::Added(self.people.is_multiple_of(2).then_some(()));
        self.theatre.import(vec![ImportedSubscriber { is_paid, ..row(&name, seat, 7) }]);
        self.since.insert(email(&name).into(), 7);
        self.theatre.open();
    }

    fn count(&mut self, what: Option<&'static str>) {
        *self.seen.entry(what.unwrap_or("nothing")).or_default() += 1;
    }
}

#[test]
fn no_right_is_lost_doubled_or_sold_over_three_seasons() {
    let mut seen = BTreeMap::new();
    for seed in 0..env_number("BOOKING_SEEDS").unwrap_or(0).max(STORIES) {
        println!("seed {seed}");
        let mut theatre = Theatre::new(3, |_, package| package.is_continuing = seed.is_multiple_of(2));
        theatre.office.is_strict = false;
        theatre.office.enable_transfers(100);
        let (rng, (since, blocked, transfers, brought_back, moved, crowded_out)) =
            (Rng::new(seed, 4), Default::default());
        let mut story =
            Story { theatre, rng, people: 0, since, blocked, transfers, brought_back, moved, crowded_out, seen };
        for _ in 0..14 {
            story.theatre.wait(1_000);
            story.subscribe();
        }
        for _ in 1..3 {
            story.begin_season();
            for _ in 0..STEPS {
                story.check();
                story.check_offers();
                let what = story.step();
                story.count(what);
            }
        }
        seen = story.seen;
    }
    assert!(seen.len() == 26 && seen.values().all(|count| *count >= 10), "too little was tried: {seen:?}");
}
