//! Plan migration: makes random sales, edits the plan at random, and moves the showtime to the edited plan. No held,
//! sold or blocked place may be lost, duplicated or repriced. A migration that would do so is rejected and changes
//! nothing.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use booking::catalogue::plan_migration::{CategoryTiers, PlanMigration};
use booking::catalogue::plans::{Area, Plan};
use booking::catalogue::prices::places::PricedPlaces;
use booking::command::{
    AreaQuantity, AreaTickets, BlockPlaces, CreateShowtimes, CreateVouchers, PlaceHold, ReleaseHold, ShowtimeTimes,
    UpdateShowtime,
};
use booking::ids::{BlockId, EventId, HoldId, PlanId, ShowtimeId, VenueId, VoucherId};
use booking::selling::holds::HoldState;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::TicketPlace;
use booking::selling::promo_codes::{VoucherDetails, VoucherScope};
use booking::state::invariants;
use booking::{Added, Change, Command, Rejection, Reply, State};
use seeded::Rng;

use crate::fixture::{
    AreaSpec, Fixture, RowSpec, SHOP, SHOW_START_MS, arena, place_hold, plan, sell, showtime_details,
};

const OLD: PlanId = PlanId(1);
const NEW: PlanId = PlanId(2);
const SHOW: ShowtimeId = ShowtimeId(10);

fn hall() -> Plan {
    let row = |label, category| RowSpec { section: "hall", label, seats: 12, category, gap: Some(6), special: &[] };
    let rows = [row("A", "front"), row("B", "front"), row("C", "back")];
    let areas = [
        AreaSpec { id: "floor", category: "back", capacity: 20 },
        AreaSpec { id: "bar", category: "front", capacity: 5 },
    ];
    plan(OLD, SHOP, VenueId(1), &rows, &areas)
}

/// A randomly edited version of the plan: seats are removed, renamed, reordered or given another category, and areas
/// are resized, renamed or added.
fn edit_randomly(rng: &mut Rng, old: &Plan) -> Plan {
    let mut plan = old.clone();
    plan.id = NEW;
    // A row may be reversed, and may lose up to two seats at its end.
    let mut seats = Vec::new();
    for row in &mut plan.rows {
        let mut row_seats = old.seats[row.first as usize..(row.first + row.len) as usize].to_vec();
        if rng.below_u32(3) == 0 {
            row_seats.reverse();
        }
        let kept = row_seats.len() - rng.below_u32(3) as usize * usize::from(rng.below_u32(2) == 0);
        row_seats.truncate(kept);
        for seat in &mut row_seats {
            match rng.below_u32(30) {
                // A seat with a new id must be matched by its label.
                0 => seat.id = format!("new-{}", seat.id).into(),
                // A seat with a new label must be matched by its id.
                1 => seat.number = format!("{}b", seat.number).into(),
                2 if rng.below_u32(3) == 0 => (seat.id, seat.number) = (format!("x{}", seat.id).into(), "x".into()),
                3 if rng.below_u32(4) == 0 => seat.category = 1 - seat.category,
                _ => {}
            }
        }
        row.first = seats.len() as u32;
        row.len = row_seats.len() as u32;
        seats.extend(row_seats);
    }
    // The edits may have given two seats the same id.
    let mut seen = std::collections::BTreeSet::new();
    for seat in &mut seats {
        while !seen.insert(seat.id.clone()) {
            seat.id = format!("{}~2", seat.id).into();
        }
    }
    plan.seats = seats;
    plan.runs = plan.rows.iter().map(|r| booking::catalogue::plans::Run { first: r.first, len: r.len }).collect();
    for area in &mut plan.areas {
        match rng.below_u32(6) {
            0 => area.capacity = area.capacity / 2 + rng.below_u32(6),
            1 => area.id = format!("new-{}", area.id).into(),
            2 => area.capacity += 7,
            _ => {}
        }
    }
    if rng.below_u32(3) == 0 {
        plan.areas.reverse();
    }
    if rng.below_u32(4) == 0 {
        let extra = Area { id: "extra".into(), name: "extra".into(), ..plan.areas[0].clone() };
        plan.areas.insert(0, extra);
    }
    plan.build_index();
    assert_eq!(plan.defect(), None);
    plan
}

fn hold(n: u128, seats: Vec<u32>, areas: &[AreaQuantity], voucher: Option<&str>) -> Command {
    let tickets = |a: &AreaQuantity| AreaTickets { area: a.area, quantity: a.quantity, ticket_type: None };
    Command::PlaceHold(PlaceHold {
        id: HoldId(n),
        showtime: SHOW,
        plan: OLD,
        seats,
        best: None,
        areas: areas.iter().map(tickets).collect(),
        types: Vec::new(),
        voucher: voucher.map(Into::into),
        access: Added(None),
        replaces: Added(None),
        extras: Added(None),
        beneficiary: Added(None),
    })
}

/// Creates a voucher that unlocks block `n` and holds part of the block with it, so that places are split between a
/// block and a hold.
fn hold_from_block(fixture: &mut Fixture, n: u128, seats: &[u32], areas: &[AreaQuantity]) {
    let details = VoucherDetails {
        note: "".into(),
        discount: None,
        scope: VoucherScope::default(),
        unlocks: false,
        block: Some(BlockId(n)),
        max_uses: None,
        max_uses_per_buyer: None,
        max_tickets: None,
        from_ms: None,
        until_ms: None,
    };
    let code = format!("PRESS{n}");
    let (codes, details) = (vec![code.as_str().into()], Box::new(details));
    let create = CreateVouchers { first: VoucherId(n), organization: SHOP, codes, details };
    fixture.must(Command::CreateVouchers(Box::new(create)));
    let one = areas.iter().map(|a| AreaQuantity { quantity: 1, ..*a }).collect::<Vec<_>>();
    fixture.must(hold(100 + n, seats[..1].to_vec(), &one, Some(&code)));
}

fn sell_randomly(fixture: &mut Fixture, rng: &mut Rng) {
    for n in 1..=u128::from(3 + rng.below_u32(12)) {
        let first = rng.below_u32(36);
        let seats: Vec<u32> = (first..36.min(first + 1 + rng.below_u32(3))).collect();
        let areas = if rng.below_u32(3) == 0 {
            vec![AreaQuantity { area: rng.below_u32(2) as u16, quantity: 1 + rng.below_u32(3) }]
        } else {
            Vec::new()
        };
        match rng.below_u32(4) {
            0 => {
                let block = BlockPlaces {
                    id: BlockId(n),
                    organization: SHOP,
                    showtime: SHOW,
                    plan: OLD,
                    seats: seats.clone(),
                    areas: areas.clone(),
                    reason: "".into(),
                    release_minutes_before: Added(None),
                };
                let blocked = fixture.apply(Command::BlockPlaces(block), None).reply.is_ok();
                if blocked && rng.below_u32(2) == 0 {
                    hold_from_block(fixture, n, &seats, &areas);
                }
            }
            choice => {
                let placed = fixture.apply(hold(n, seats, &areas, None), None).reply.is_ok();
                if placed && choice > 1 {
                    fixture.must(sell(n, n));
                }
            }
        }
    }
}

/// The places of each hold, order and block, as seat numbers or area names, with their prices.
fn places_by_owner(state: &State) -> BTreeMap<String, Vec<(String, i64)>> {
    let plan = state.plan(state.showtime(SHOW).unwrap().details.plan).unwrap();
    let mut all = BTreeMap::new();
    let mut put = |owner: String, places: Vec<(String, i64)>| assert!(all.insert(owner, places).is_none());
    let priced = |p: &PricedPlaces| {
        assert_eq!(p.plan, plan.id);
        let line = |n: u16| p.lines().nth(usize::from(n)).map(|of| of.price + i64::from(of.tier)).unwrap();
        let seats = p.seats.iter().map(|s| (format!("{}", s.seat), line(s.line)));
        let areas = p
            .areas
            .iter()
            .map(|a| (format!("{} of {}", a.quantity, plan.areas[usize::from(a.area)].name), line(a.line)));
        seats.chain(areas).collect::<Vec<_>>()
    };
    for n in (1..20).chain(101..120) {
        if let Some(hold) = state.hold(HoldId(n)).filter(|h| h.state == HoldState::Active) {
            put(hold.id.to_string(), priced(&hold.places));
            if let Some(from) = &hold.from_block {
                let seats: Vec<u32> = hold.places.seats.iter().map(|s| s.seat).collect();
                assert!(from.seats.iter().all(|seat| seats.contains(seat)), "what goes back is what is held");
                assert!(from.areas.iter().all(|a| hold.places.areas.iter().any(|held| held.area == a.area)));
            }
        }
    }
    for order in state.orders_of_showtime(SHOW) {
        put(order.id.to_string(), priced(&order.parts[0].places));
        let seats: Vec<u32> = order.parts[0].places.seats.iter().map(|s| s.seat).collect();
        let ticket_seats: Vec<u32> = order
            .tickets
            .iter()
            .filter_map(|t| if let TicketPlace::Seat(seat) = t.place { Some(seat) } else { None })
            .collect();
        assert_eq!(ticket_seats, seats, "tickets name the seats of their order");
    }
    for block in state.blocks_of(SHOW) {
        assert_eq!(block.plan, plan.id);
        let seats = block.seats.iter().map(|s| (format!("{s}"), 0));
        let areas =
            block.areas.iter().map(|a| (format!("{} of {}", a.quantity, plan.areas[usize::from(a.area)].name), 0));
        put(block.id.to_string(), seats.chain(areas).collect());
    }
    all
}

fn move_to(fixture: &mut Fixture, plan: PlanId) -> booking::Applied {
    let showtime = fixture.state.showtime(SHOW).unwrap();
    let mut details = showtime.details.clone();
    details.plan = plan;
    let update = UpdateShowtime { organization: SHOP, id: SHOW, expected: showtime.version, details };
    fixture.apply(Command::UpdateShowtime(Box::new(update)), None)
}

#[test]
fn plan_migration_loses_and_duplicates_no_places() {
    let (mut moved, mut rejected) = (0, 0);
    for seed in 0..400 {
        let mut rng = Rng(seed);
        let mut fixture = Fixture::new();
        let old = hall();
        fixture.open(SHOW.0, &old);
        sell_randomly(&mut fixture, &mut rng);
        let new = edit_randomly(&mut rng, &old);
        fixture.must(Command::ImportPlan(Arc::new(new.clone())));
        let (before, digest) = (fixture.state.clone(), fixture.state.digest());
        let expected = places_by_owner(&before);
        let counts = |state: &State| {
            let total = state.inventory(SHOW).unwrap().total();
            [PlaceState::Held, PlaceState::Sold, PlaceState::Blocked].map(|kind| total.get(kind))
        };
        let applied = move_to(&mut fixture, NEW);
        assert_eq!(invariants::check(&fixture.state), Vec::<String>::new(), "seed {seed}");
        match applied.reply {
            Ok(_) => {
                moved += 1;
                assert!(applied.changes.contains(&Change::PlanChanged(SHOW)));
                assert_eq!(counts(&fixture.state), counts(&before), "seed {seed}");
                // Each seat is matched by its id, or else by its label.
                let migrated = |text: &str| match text.parse::<usize>() {
                    Err(_) => text.to_owned(),
                    Ok(n) => {
                        let (seat, label) = (&old.seats[n], old.label(n as u32));
                        let by_label = || (0..new.seats.len() as u32).find(|m| new.label(*m) == label).unwrap();
                        new.seat_number(&seat.id).unwrap_or_else(by_label).to_string()
                    }
                };
                let expected: BTreeMap<_, Vec<_>> = expected
                    .into_iter()
                    .map(|(owner, places)| {
                        (owner, places.into_iter().map(|(place, price)| (migrated(&place), price)).collect())
                    })
                    .collect();
                assert_eq!(places_by_owner(&fixture.state), expected, "seed {seed}");
                // A hold for the old plan is rejected, and one for the new plan succeeds.
                let late = fixture.apply(place_hold(90, SHOW, OLD, &[0]), None);
                assert_eq!(late.reply, Err(Rejection::PlanChanged));
                let free = (0..new.seats.len() as u32).find(|s| fixture.state.inventory(SHOW).unwrap().is_free(*s));
                if let Some(seat) = free {
                    fixture.must(place_hold(91, SHOW, NEW, &[seat]));
                }
                // Places that were held from a block return to it, with their numbers in the new plan.
                for n in 101..120 {
                    let release = ReleaseHold { id: HoldId(n), organization: None };
                    drop(fixture.apply(Command::ReleaseHold(release), None));
                }
                assert_eq!(invariants::check(&fixture.state), Vec::<String>::new(), "seed {seed}");
            }
            Err(Rejection::PlacesInUse { lost, repriced, areas }) => {
                rejected += 1;
                assert!(!(lost.is_empty() && repriced.is_empty() && areas.is_empty()));
                let was_free = |seat: &u32| before.inventory(SHOW).unwrap().is_free(*seat);
                assert!(!lost.iter().chain(&repriced).any(was_free), "seed {seed}: a free seat stops nobody");
                assert_eq!(places_by_owner(&fixture.state), expected);
                assert_eq!(fixture.state.digest(), digest, "seed {seed}: a refusal changed something");
            }
            Err(other) => panic!("seed {seed}: {other:?}"),
        }
    }
    assert!(moved > 60 && rejected > 60, "{moved} moved, {rejected} refused");
}

#[test]
fn a_repeated_id_is_not_trusted_and_an_ambiguous_label_is_not_guessed() {
    let mut fixture = Fixture::new();
    let mut old = hall();
    old.seats[0].id = "A-2~2".into();
    old.build_index();
    fixture.open(SHOW.0, &old);
    fixture.must(place_hold(1, SHOW, OLD, &[0]));
    // The id that was generated for the first seat now belongs to the last seat of the row, but the label still
    // identifies the first seat.
    let mut new = old.clone();
    new.id = NEW;
    (new.seats[0].id, new.seats[11].id) = ("A-1".into(), "A-2~2".into());
    new.build_index();
    fixture.must(Command::ImportPlan(Arc::new(new.clone())));
    let inventory = fixture.state.inventory(SHOW).unwrap();
    assert_eq!(PlanMigration::new(inventory, &new, CategoryTiers { old: &[Some(0)], new: &[Some(0)] }).seats, [(0, 0)]);
    new.seats[1].number = new.seats[0].number.clone();
    new.seats[1].id = "other".into();
    new.build_index();
    assert_eq!(PlanMigration::new(inventory, &new, CategoryTiers { old: &[Some(0)], new: &[Some(0)] }).lost, [0]);
}

/// Bounds the time that the most expensive commands take to apply. The limits are generous, so that a slow machine
/// passes but an algorithmic regression does not.
#[test]
fn creating_500_arena_showtimes_and_migrating_a_full_arena_are_fast() {
    let mut fixture = Fixture::new();
    let plan = arena(OLD);
    fixture.must(Command::ImportPlan(Arc::new(plan.clone())));
    let times = (0..500).map(|n| ShowtimeTimes {
        id: ShowtimeId(1_000 + n),
        starts_at_ms: SHOW_START_MS + n as u64,
        ends_at_ms: None,
        on_sale_from_ms: None,
        on_sale_until_ms: None,
    });
    let series = CreateShowtimes {
        organization: SHOP,
        event: EventId(1),
        details: showtime_details(&plan),
        plan: None,
        times: times.collect(),
    };
    let (applied, series_took) = timed(|| fixture.must(Command::CreateShowtimes(Box::new(series))));
    let Ok(Reply::Showtimes(ids)) = applied.reply else { panic!("{:?}", applied.reply) };
    assert_eq!((ids.len(), applied.changes.len()), (500, 500));
    assert!(series_took < Duration::from_secs(1), "500 showtimes of an arena took {series_took:?}");

    fixture.open(SHOW.0, &plan);
    for n in 0..2_000_u32 {
        let seats: Vec<u32> = (n * 10..n * 10 + 10).collect();
        fixture.must(place_hold(u128::from(n) + 1, SHOW, OLD, &seats));
        fixture.must(sell(u128::from(n) + 1, u128::from(n) + 1));
    }
    let mut new = plan.clone();
    new.id = NEW;
    new.seats.iter_mut().step_by(7).for_each(|seat| seat.id = format!("n{}", seat.id).into());
    new.build_index();
    fixture.must(Command::ImportPlan(Arc::new(new)));
    let (applied, move_took) = timed(|| move_to(&mut fixture, NEW));
    assert!(applied.reply.is_ok(), "{:?}", applied.reply);
    assert!(move_took < Duration::from_secs(3), "20,000 sold seats took {move_took:?}");
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

/// Measures processor time where Linux reports it, because at idle priority most of the wall time is spent waiting.
#[expect(clippy::disallowed_methods, reason = "the time that it takes is what is asserted")]
fn timed<T>(work: impl FnOnce() -> T) -> (T, Duration) {
    // The user and system times are the 12th and 13th fields after the name, in hundredths of a second.
    let ticks = || -> Option<u64> {
        let stat = std::fs::read_to_string("/proc/thread-self/stat").ok()?;
        stat.rsplit_once(')')?.1.split_whitespace().skip(11).take(2).map(|field| field.parse::<u64>().ok()).sum()
    };
    let (started, before) = (std::time::Instant::now(), ticks());
    let result = work();
    let used = before.zip(ticks()).map(|(before, after)| Duration::from_millis(10 * (after - before)));
    (result, used.unwrap_or_else(|| started.elapsed()))
}
