//! Whole on-sales in simulated time: the real rules and admission rates, with random crowds and a provider that takes
//! 24 orders a second. `SALE_SEEDS` sets the number of crowds, and `--nocapture` shows their figures.

use std::collections::BTreeMap;

use api::internals::selling::queues::rates::{ProviderLimit, QueueLoad, Rates};
use booking::command::{Access, AreaTickets, JoinQueue, Joiner, MoveQueue, PlaceHold, SetQueue};
use booking::ids::{PlanId, ShowtimeId, VenueId};
use booking::limits::JOINERS_MAX;
use booking::selling::queues::{Line, Phase, Queue, QueuePosition, Settings};
use booking::{Added, Command};
use seeded::Rng;

#[path = "../../../../../../booking/tests/rules/fixture.rs"]
#[expect(dead_code, reason = "only a few of its builders are used")]
mod fixture;
use fixture::{AreaSpec, Fixture, SHOP, empty_hold, plan, sell};

const SHOW: ShowtimeId = ShowtimeId(1);
const PLAN: PlanId = PlanId(1);
const STRIPE: ProviderLimit = ProviderLimit { account: None, orders_per_second: 24 };

#[derive(Debug, Clone, Copy)]
struct Crowd {
    gone_percent: u64,
    /// They hold seats and never order.
    leaving_percent: u64,
    /// They hold seats at once.
    scripts_percent: u64,
    /// Choosing seats and ordering each take from 5 s to this long, and most people are nearer the first.
    slowest_s: u64,
    largest_party: u64,
}

impl Crowd {
    fn random(rng: &mut Rng) -> Self {
        Self {
            gone_percent: rng.below(40),
            leaving_percent: rng.below(5),
            scripts_percent: rng.below(20),
            slowest_s: 20 + rng.below(40),
            largest_party: 2 + rng.below(2),
        }
    }

    fn thinking_ms(self, rng: &mut Rng) -> u64 {
        let spread_ms = (self.slowest_s - 5) * 1_000;
        5_000 + rng.below(spread_ms).min(rng.below(spread_ms))
    }
}

enum Step {
    Hold,
    Order { places: u32 },
}

struct Sale {
    fixture: Fixture,
    crowd: Crowd,
    rng: Rng,
    rates: Rates,
    /// By time and position.
    steps: BTreeMap<(u64, u32), Step>,
    /// The time and the places of each order.
    orders: Vec<(u64, u32)>,
    /// The people who were admitted and found no place.
    turned_away: u32,
}

impl Sale {
    fn open(crowd: Crowd, seats: u32, seed: u64) -> Self {
        let mut fixture = Fixture::new();
        let floor = AreaSpec { id: "floor", category: "all", capacity: seats };
        fixture.open(SHOW.0, &plan(PLAN, SHOP, VenueId(1), &[], &[floor]));
        let settings = Settings { is_on: true, rate_per_minute: 20_000, ..Settings::default() };
        let paused = Settings { is_paused: true, ..settings.clone() };
        let set = |settings| SetQueue { organization: SHOP, showtime: SHOW, settings, seed: [1; 32] };
        fixture.must(Command::SetQueue(set(paused).into()));
        let serial = fixture.state.queue(SHOW).unwrap().serial;
        let joiner =
            |person_hash| Joiner { person_hash, address_hash: 0, line: Line::Public, replaces: None, effort: None };
        for people in (0..u64::from(seats) * 2).map(joiner).collect::<Vec<_>>().chunks(JOINERS_MAX) {
            fixture.must(Command::JoinQueue(JoinQueue { showtime: SHOW, serial, people: people.to_vec() }));
        }
        fixture.must(Command::SetQueue(set(settings).into()));
        let rates = Rates::default();
        Self { fixture, crowd, rng: Rng(seed), rates, steps: BTreeMap::new(), orders: Vec::new(), turned_away: 0 }
    }

    fn queue(&self) -> &Queue {
        self.fixture.state.queue(SHOW).unwrap()
    }

    fn admit(&mut self) {
        let now_ms = self.fixture.now_ms;
        let load = QueueLoad::new(&self.fixture.state, SHOW, self.queue(), Some(STRIPE), now_ms);
        let rate_max = Added(Some(self.rates.next(vec![load])[0].1));
        let before = self.queue().public.admitted;
        self.fixture.must(Command::MoveQueue(MoveQueue { showtime: SHOW, health: 100, rate_max, seed: [2; 32] }));
        for position in before + 1..=self.queue().public.admitted {
            let is_script = self.rng.below(100) < self.crowd.scripts_percent;
            let delay_ms = if is_script { 500 } else { self.crowd.thinking_ms(&mut self.rng) };
            if is_script || self.rng.below(100) >= self.crowd.gone_percent {
                self.steps.insert((now_ms + delay_ms, position), Step::Hold);
            }
        }
    }

    fn hold(&mut self, position: u32) {
        let wanted = 1 + self.rng.below(self.crowd.largest_party) as u32;
        let places = wanted.min(self.fixture.state.free_for_sale(SHOW));
        if places == 0 {
            self.turned_away += 1;
            return;
        }
        let entrance = QueuePosition { serial: self.queue().serial, line: Line::Public, position };
        let areas = vec![AreaTickets { area: 0, quantity: places, ticket_type: None }];
        let hold = PlaceHold { areas, ..empty_hold(position.into(), SHOW, PLAN) };
        self.fixture.must(Command::PlaceHold(hold.with_access(Access::Queue(entrance))));
        if self.rng.below(100) >= self.crowd.leaving_percent {
            let at_ms = self.fixture.now_ms + self.crowd.thinking_ms(&mut self.rng);
            self.steps.insert((at_ms, position), Step::Order { places });
        }
    }

    fn run_until_sold_out(&mut self) {
        while self.fixture.state.queue_phase(SHOW, self.fixture.now_ms) != Phase::SoldOut {
            assert!(self.fixture.now_ms < fixture::MIDNIGHT_MS + 7_200_000, "the sale has stalled");
            let next_second_ms = self.fixture.now_ms + 1_000;
            self.admit();
            while let Some(next) = self.steps.first_entry().filter(|next| next.key().0 < next_second_ms) {
                let ((at_ms, position), step) = next.remove_entry();
                self.fixture.now_ms = at_ms;
                match step {
                    Step::Hold => self.hold(position),
                    Step::Order { places } => {
                        self.fixture.must(sell(position.into(), position.into()));
                        self.orders.push((at_ms, places));
                    }
                }
            }
            self.fixture.now_ms = next_second_ms;
        }
    }

    /// From a tenth to nine tenths of the seats.
    fn orders_per_minute(&self, seats: u32) -> u64 {
        let mut sold = 0;
        let mut times = self.orders.clone();
        times.retain(|(_, places)| {
            sold += places;
            (seats / 10..seats * 9 / 10).contains(&sold)
        });
        times.len() as u64 * 60_000 / (times[times.len() - 1].0 - times[0].0)
    }

    /// The p99 of the wait for the provider.
    fn wait_ms(&self) -> u64 {
        let mut free_at_us = 0;
        let wait_us = |(at_ms, _): &(u64, u32)| {
            let begins_us = (at_ms * 1_000).max(free_at_us);
            free_at_us = begins_us + 1_000_000 / u64::from(STRIPE.orders_per_second);
            begins_us - at_ms * 1_000
        };
        let mut waits: Vec<u64> = self.orders.iter().map(wait_us).collect();
        waits.sort_unstable();
        waits[waits.len() * 99 / 100] / 1_000
    }
}

#[expect(clippy::print_stderr, reason = "the figures are for whoever works on the queue")]
fn sell_out(crowd: Crowd, seats: u32, seed: u64) -> Sale {
    let mut sale = Sale::open(crowd, seats, seed);
    sale.run_until_sold_out();
    eprintln!(
        "{seats} seats, seed {seed}, {crowd:?}: {} orders a minute, a wait of {} ms, {} turned away",
        sale.orders_per_minute(seats),
        sale.wait_ms(),
        sale.turned_away,
    );
    sale
}

fn crowds(usual_count: u64) -> impl Iterator<Item = (u64, Crowd)> {
    let count = std::env::var("SALE_SEEDS").map_or(usual_count, |count| count.parse().unwrap());
    (1..=count).map(|seed| (seed, Crowd::random(&mut Rng(seed))))
}

#[test]
fn a_large_house_sells_near_the_providers_limit_whoever_comes() {
    for (seed, crowd) in crowds(3) {
        let sale = sell_out(crowd, 20_000, seed);
        assert!(sale.orders_per_minute(20_000) >= 24 * 60 * 9 / 10, "seed {seed}");
        assert!(sale.wait_ms() < 2_500 && sale.turned_away == 0, "seed {seed}");
    }
}

#[test]
fn hardly_anybody_is_let_in_to_an_empty_house_however_slow_the_crowd() {
    for (seed, crowd) in crowds(6) {
        let crowd = Crowd { slowest_s: crowd.slowest_s * (1 + seed % 4), ..crowd };
        let sale = sell_out(crowd, 2_000, seed);
        // Parties differ in size, so nobody can know exactly how many the last seats will serve.
        assert!(sale.turned_away as usize <= sale.orders.len() / 100, "seed {seed}");
    }
}
