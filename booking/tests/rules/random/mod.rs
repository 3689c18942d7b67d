//! Property test: applies seeded random commands, and checks what must hold for any sequence of commands, for example
//! that no seat has two owners and that replicas agree.
//!
//! A failure prints its seed. `BOOKING_SEED=<n>` replays that seed, and `BOOKING_SEEDS=<n>` runs `n` seeds.

use std::sync::Arc;

use booking::catalogue::plans::{Plan, attribute};
use booking::catalogue::{OrphanRule, ShowtimeState};
use booking::command::{
    AreaQuantity, AreaTickets, BestAvailable, BlockPlaces, CreateEvent, CreateOrganization, CreateShowtime,
    CreateShowtimes, CreateVenue, ExtendHold, PlaceHold, ReleaseHold, ShowtimeTimes, UnblockPlaces, UpdateShowtime,
};
use booking::ids::{BlockId, EventId, HoldId, KeyId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::selling::best_available;
use booking::state::invariants;
use booking::{Actor, Added, Command, Idempotency, Position, Proposal, Request, State, rules_version};
use seeded::Rng;

mod accounts;
mod catalogue;
mod exchanges;
mod extra_dates;
mod hold_changes;
mod imports;
mod issuer;
mod mailings;
mod messages;
mod mirror;
mod money;
mod observer;
mod paying;
mod seed;
mod showtimes;
mod tally;
mod told;
mod unpaid_orders;
mod waitlist;

use observer::Observer;
use tally::Tally;

use crate::fixture::{AreaSpec, MIDNIGHT_MS, RowSpec, SHOP, SHOW_START_MS, plan, showtime_details, venue_details};

const RIVAL: OrganizationId = OrganizationId(2);
const STEPS: u32 = 3_000;
/// The number of steps between full invariant checks, which are expensive.
const FULL_CHECK_INTERVAL: u32 = 60;

/// One of the last 40 generated ids, so that it often refers to something that exists.
fn recent_id(rng: &mut Rng, last_id: u128) -> u128 {
    let recent = 1 + u128::from(rng.below(40));
    last_id.saturating_sub(recent) + 1
}

/// Generates random requests. It remembers earlier ones, to refer to their ids and to repeat them.
struct Generator {
    rng: Rng,
    /// Makes a third of the commands, for a test of one feature.
    focus: Option<Focus>,
    last_id: u128,
    sent: Vec<Request>,
}

type Focus = fn(&mut Generator, &State) -> Command;

impl Generator {
    /// The id of one of the last six hold requests, whether or not it succeeded, or sometimes any recent id.
    fn some_hold(&mut self) -> HoldId {
        let hold_id = |r: &Request| if let Command::PlaceHold(c) = &r.command { Some(c.id) } else { None };
        let back = self.rng.below(6) as usize;
        let recent = self.sent.iter().rev().filter_map(hold_id).nth(back).filter(|_| !self.rng.one_in(5));
        recent.unwrap_or_else(|| HoldId(recent_id(&mut self.rng, self.last_id)))
    }

    fn organization(&mut self) -> OrganizationId {
        if self.rng.one_in(8) { RIVAL } else { SHOP }
    }

    fn caller(&mut self) -> Option<OrganizationId> {
        if self.rng.one_in(3) { Some(self.organization()) } else { None }
    }

    fn showtime(&mut self) -> ShowtimeId {
        ShowtimeId(u128::from(1 + self.rng.below(4)))
    }

    fn seats(&mut self, state: &State, showtime: ShowtimeId) -> Vec<u32> {
        let seats = state.inventory(showtime).map_or(1, |i| i.plan().seats.len() as u64);
        let first = self.rng.below(seats + 1) as u32;
        let n = self.rng.below(5) as u32;
        let mut chosen: Vec<u32> = (first..first + n).collect();
        if self.rng.one_in(6) {
            chosen.push(self.rng.below(seats) as u32);
        }
        chosen
    }

    fn areas(&mut self) -> Vec<AreaQuantity> {
        if !self.rng.one_in(4) {
            return Vec::new();
        }
        let n = self.rng.below(3);
        (0..n).map(|_| AreaQuantity { area: self.rng.below(3) as u16, quantity: self.rng.below(9) as u32 }).collect()
    }

    fn plan_of(&mut self, state: &State, showtime: ShowtimeId) -> PlanId {
        let known = state.showtime(showtime).map_or(PlanId(1), |s| s.details.plan);
        if self.rng.one_in(40) { PlanId(99) } else { known }
    }

    fn hold(&mut self, state: &State) -> Command {
        let showtime = self.showtime();
        let mut c = PlaceHold {
            id: HoldId(self.last_id),
            showtime,
            plan: self.plan_of(state, showtime),
            seats: Vec::new(),
            best: None,
            areas: Vec::new(),
            types: Vec::new(),
            voucher: money::code(&mut self.rng),
            access: Added(None),
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        };
        for AreaQuantity { area, quantity } in self.areas() {
            c.areas.push(AreaTickets { area, quantity, ticket_type: money::ticket_type(&mut self.rng) });
        }
        if self.rng.one_in(3) {
            let quantity = self.rng.below(6) as u32;
            let mut best = BestAvailable {
                quantity,
                tier: self.rng.one_in(5).then(|| self.rng.choose(&["front", "back", "no such tier"]).into()),
                section: self.rng.one_in(5).then(|| self.rng.below(4) as u16),
                accessible: u32::from(self.rng.one_in(5)),
                spread: self.rng.below(40) as u32,
                pick: Vec::new(),
                types: money::best_types(&mut self.rng, quantity),
            };
            // Sometimes the pick is stale or invalid, as if another node had made it a moment ago.
            if let (Some(inventory), Some(details)) = (state.inventory(showtime), state.showtime(showtime)) {
                best.pick = if self.rng.one_in(4) {
                    self.seats(state, showtime)
                } else {
                    best_available::pick(inventory, details, &best, &c.seats, state.meta().rules_version)
                };
            }
            c.best = Some(best);
        } else {
            c.seats = self.seats(state, showtime);
            c.types = money::seat_types(&mut self.rng, &c.seats);
        }
        if self.rng.one_in(6) {
            self.unlock_block(state, &mut c);
        }
        Command::PlaceHold(c)
    }

    fn blocks(&mut self, state: &State) -> Command {
        let showtime = self.showtime();
        if self.rng.one_in(2) {
            let id = BlockId(recent_id(&mut self.rng, self.last_id));
            let id = state.blocks_of(showtime).next().filter(|_| self.rng.one_in(2)).map_or(id, |b| b.id);
            return Command::UnblockPlaces(UnblockPlaces { organization: self.organization(), showtime, id });
        }
        Command::BlockPlaces(BlockPlaces {
            id: BlockId(self.last_id),
            organization: self.organization(),
            showtime,
            plan: self.plan_of(state, showtime),
            seats: self.seats(state, showtime),
            areas: self.areas(),
            reason: "camera".into(),
            release_minutes_before: Added(self.last_id.is_multiple_of(3).then_some(60)),
        })
    }

    /// The next request. It is usually new, but may be a retry, or reuse an idempotency key with a different
    /// fingerprint.
    fn next_request(&mut self, state: &State) -> Request {
        if !self.sent.is_empty() && self.rng.one_in(12) {
            let back = self.rng.below(60.min(self.sent.len() as u64)) as usize;
            let mut repeated = self.sent[self.sent.len() - 1 - back].clone();
            if self.rng.one_in(6)
                && let Some(mark) = &mut repeated.idempotency
            {
                mark.fingerprint ^= 1;
            }
            return repeated;
        }
        self.last_id += 1;
        let command = match self.rng.below(if self.focus.is_some() { 31 } else { 33 }) {
            _ if self.focus.is_some() && self.rng.one_in(3) => self.focus.unwrap()(self, state),
            0..=7 => self.hold(state),
            8 | 9 => Command::ExtendHold(ExtendHold { id: self.some_hold(), organization: self.caller() }),
            10..=12 => Command::ReleaseHold(ReleaseHold { id: self.some_hold(), organization: self.caller() }),
            31 | 32 => self.change_hold(state),
            13..=15 => self.order(),
            20..=25 => self.paying(state),
            26 | 27 if self.rng.one_in(3) => self.issuer(state),
            26 | 27 if self.rng.one_in(4) => self.messages(state),
            26 | 27 => self.accounts(state),
            28..=30 if self.rng.one_in(8) => self.mailings(state),
            // Waitlist commands are rejected until the rules version that has them is in force.
            28..=30 => self.waitlist(state),
            16 => self.blocks(state),
            17 => self.showtimes(state),
            18 if self.rng.one_in(2) => self.vouchers(state),
            18 => self.catalogue(state),
            _ if self.rng.one_in(20) => {
                Command::PurgeAuditEntries(state.now_ms().saturating_sub(self.rng.below(600_000)))
            }
            _ if self.rng.one_in(20) => {
                Command::MarkKeysUsed(vec![KeyId(recent_id(&mut self.rng, self.last_id)), KeyId(self.last_id)])
            }
            _ if self.rng.one_in(10) => self.import(state),
            _ => Command::Tick,
        };
        let idempotency = (!self.rng.one_in(4)).then(|| Idempotency {
            key: u128::from(self.rng.next_u64()) << 64 | self.last_id,
            fingerprint: 7,
            minted: self.rng.one_in(4),
        });
        let request = Request { actor: Actor::Buyer, idempotency, command, origin: None };
        self.sent.push(request.clone());
        request
    }
}

fn seed_catalogue(state: &mut State, observer: &mut Observer) -> u64 {
    let special = [(attribute::WHEELCHAIR, vec![1, 9]), (attribute::COMPANION, vec![2, 8])];
    let rows = |front| {
        [
            RowSpec { section: "stalls", label: "A", seats: front, category: "front", gap: Some(5), special: &[] },
            RowSpec { section: "stalls", label: "B", seats: 12, category: "front", gap: None, special: &[] },
            RowSpec { section: "circle", label: "C", seats: 9, category: "back", gap: None, special: &special },
        ]
    };
    let areas = [
        AreaSpec { id: "floor", category: "back", capacity: 30 },
        AreaSpec { id: "bar", category: "front", capacity: 6 },
    ];
    let venue = VenueId(100);
    let organization = |id, name: &str| Command::CreateOrganization(CreateOrganization { id, name: name.into() });
    let commands = [
        organization(SHOP, "Shop"),
        organization(RIVAL, "Rival"),
        Command::CreateVenue(CreateVenue { id: VenueId(100), organization: SHOP, details: venue_details() }),
        Command::CreateEvent(CreateEvent {
            id: EventId(1),
            organization: SHOP,
            details: paying::event_with_questions(),
            intervals: Added(None),
        }),
        Command::ImportPlan(Arc::new(plan(PlanId(1), SHOP, venue, &rows(10), &areas))),
        Command::ImportPlan(Arc::new(plan(PlanId(2), SHOP, venue, &rows(7), &areas))),
    ];
    let mut index = 0;
    for command in commands {
        index += 1;
        let request = Request::from_node(command);
        let proposal = Proposal { at_ms: MIDNIGHT_MS, request };
        let applied = state.apply(Position { index, offset: 0 }, &proposal);
        assert!(applied.reply.is_ok(), "{applied:?}");
        observer.observe(state, &proposal.request, &applied);
    }
    index
}

fn run(seed: u64, focus: Option<Focus>) -> Tally {
    let mut observer = Observer::default();
    let mut first = State::default();
    let mut index = seed_catalogue(&mut first, &mut observer);
    let mut second = first.clone();
    let mut generator = Generator { rng: Rng(seed), focus, last_id: 1_000, sent: Vec::new() };
    let mut last_snapshot: Option<(State, u128)> = None;
    let mut now_ms = MIDNIGHT_MS;
    let mut tally = Tally::default();
    let mut mirror = mirror::Mirror::default();
    let (mut ownership, _) = invariants::Ownership::of(&first);
    for step in 0..STEPS {
        now_ms += if generator.rng.one_in(30) { generator.rng.below(120_000) } else { generator.rng.below(2_000) };
        // Simulate a leader whose clock is behind. The state's time must not go backwards.
        let at_ms =
            if generator.rng.one_in(20) { now_ms.saturating_sub(50_000) } else { now_ms.min(SHOW_START_MS - 1) };
        // Raise the rules version twice during the run, like a cluster that is upgraded release by release.
        let request = if step == STEPS / 4 {
            Request::from_node(Command::RaiseRulesVersion(rules_version::ADDED_FIELDS - 1))
        } else if step == STEPS / 2 {
            Request::from_node(Command::RaiseRulesVersion(booking::RULES_VERSION))
        } else {
            generator.next_request(&first)
        };
        index += u64::from(!generator.rng.one_in(3));
        let at = Position { index, offset: step % 4_096 };
        let before_ms = first.now_ms();
        let proposal = Proposal { at_ms, request };
        crate::fixture::archived_twin::compare(&first, at, &proposal);
        let applied = first.apply(at, &proposal);
        assert_eq!(applied, second.apply(at, &proposal), "seed {seed}, step {step}: replicas answer differently");
        assert_eq!(first.digest(), second.digest(), "seed {seed}, step {step}: replicas differ");
        assert!(first.now_ms() >= before_ms);
        tally.add(&applied);
        observer.observe(&first, &proposal.request, &applied);
        mirror.follow(&first);
        assert_eq!(ownership.update(&first, &applied.touched), [""; 0], "seed {seed}, step {step}");
        if step % FULL_CHECK_INTERVAL == 0 {
            assert_eq!(invariants::check(&first), Vec::<String>::new(), "seed {seed}, step {step}");
            observer.assert_equals(&first);
            mirror.assert_equals(&first);
            if let Some((snapshot, digest)) = last_snapshot.take() {
                assert_eq!(snapshot.digest(), digest, "a snapshot changed");
                assert_eq!(invariants::check(&snapshot), Vec::<String>::new(), "a snapshot changed");
            }
            last_snapshot = Some((first.clone(), first.digest()));
            // Restart the second replica from the stored records.
            second = observer.load(&mut generator.rng);
            assert_eq!(second.digest(), first.digest(), "seed {seed}, step {step}: loading lost something");
            assert_eq!(invariants::check(&second), Vec::<String>::new(), "seed {seed}, step {step}: loaded");
        }
    }
    let dates = first.showtimes().flat_map(|showtime| first.extra_dates(showtime.id));
    tally.count_exchanges(&first);
    tally.invited = dates.map(|date| date.people).sum();
    tally
}

#[expect(clippy::disallowed_methods, reason = "a test's own settings, not the rules'")]
pub(crate) fn env_number(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|text| text.parse().expect("a number"))
}

#[test]
fn no_seat_has_two_owners_and_replicas_agree() {
    let count = env_number("BOOKING_SEEDS").unwrap_or(24);
    // In seed 66, a request is repeated after its buyer was erased.
    let seeds = seed::seeds(count, &[31, 66, 193]);
    let (mut total, many) = (Tally::default(), seeds.len() >= 8);
    let mut weak_seeds = Vec::new();
    for seed in seeds.clone() {
        let _seed = seed::SeedGuard(seed);
        let tally = run(seed, None);
        total.blocks += tally.blocks;
        total.vouchers += tally.vouchers;
        total.from_blocks += tally.from_blocks;
        total.reseated += tally.reseated;
        total.waited += tally.waited;
        total.offered += tally.offered;
        for (state, n) in &tally.order_states {
            *total.order_states.entry(*state).or_default() += n;
        }
        let enough = tally.holds > 50 && tally.orders > 2 && tally.expired > 5 && tally.replayed > 5;
        weak_seeds.extend((!enough || tally.rejected <= 50 || tally.blocks == 0).then_some((seed, tally)));
    }
    // Among hundreds of seeds, a few sell little by chance.
    assert!(!many || weak_seeds.len() as u64 <= count / 25, "these seeds tested too little: {weak_seeds:?}");
    assert!(!many || total.order_states.len() >= 14, "too few ways of a payment were gone: {:?}", total.order_states);
    assert!(!many || total.blocks > 120, "too few places were blocked: {total:?}");
    assert!(!many || total.reseated > 10, "too few tickets were moved: {total:?}");
    assert!(
        !many || (total.waited > 200 && total.offered > 20),
        "too few were offered what they waited for: {total:?}"
    );
    assert!(!many || (total.vouchers > 100 && total.from_blocks > 20), "too few vouchers were used: {total:?}");
}
