//! Benchmarks a large index: its build time, its size, and the latency of searches and suggestions, both when idle and
//! while places are being sold.
//!
//! Run `cargo run --release -p search --example load -- 100000 2000`. The arguments are the number of events and the
//! sales per second.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, clippy::print_stdout, reason = "a command that shows figures")]
#![expect(clippy::cast_precision_loss, reason = "only for display")]
#![expect(clippy::disallowed_methods, reason = "it measures time")]

#[path = "../tests/search/world.rs"]
#[expect(dead_code, reason = "the tests use the rest of this module")]
mod world;

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use booking::catalogue::VenueDetails;
use booking::command::{BlockPlaces, CreateEvent, CreateOrganization, CreateShowtime, CreateVenue, UnblockPlaces};
use booking::ids::{BlockId, EventId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::{Added, Command};
use search::{Query, Search, SuggestQuery};
use seeded::Rng;
use world::{NOW_MS, World, event, showtime, wait};

/// The most events that one organization may have. Further events go to further organizations.
const EVENTS_PER_ORGANIZATION: usize = 10_000;
const VENUES_PER_ORGANIZATION: usize = 200;
/// The number of showtimes with sales during the benchmark, each in a hall of 10,000 seats.
const HOT_SHOWTIMES: usize = 50;
const CITIES: [&str; 40] = [
    "Berlin",
    "Hamburg",
    "München",
    "Köln",
    "Frankfurt",
    "Stuttgart",
    "Düsseldorf",
    "Leipzig",
    "Dortmund",
    "Essen",
    "Bremen",
    "Dresden",
    "Hannover",
    "Nürnberg",
    "Duisburg",
    "Wien",
    "Graz",
    "Linz",
    "Salzburg",
    "Zürich",
    "Basel",
    "Genève",
    "Bern",
    "Paris",
    "Lyon",
    "Marseille",
    "Toulouse",
    "Nice",
    "Nantes",
    "Lille",
    "London",
    "Manchester",
    "Leeds",
    "Bristol",
    "Dublin",
    "Glasgow",
    "Cardiff",
    "Belfast",
    "York",
    "Bath",
];
const CATEGORIES: [&str; 10] =
    ["Theater", "Oper", "Concert", "Comedy", "Lesung", "Ballet", "Exposition", "Festival", "Kinder", "Sport"];

/// A random coordinate between `from` and `from + span` degrees, in millionths of a degree.
fn millionths(rng: &mut Rng, from: i32, span: i32) -> i32 {
    let thousandths = rng.index(1_000);
    from * 1_000_000 + i32::try_from(thousandths).unwrap() * span * 1_000
}

/// A random word of a made-up language, with a skewed frequency distribution.
fn word(rng: &mut Rng) -> String {
    const BEGIN: [&str; 20] = [
        "ka", "mo", "sch", "tri", "lu", "ber", "an", "vel", "os", "fra", "gri", "ne", "pol", "sta", "wi", "zo", "har",
        "de", "cor", "mi",
    ];
    const END: [&str; 20] = [
        "ren", "lo", "tik", "mas", "nor", "del", "ia", "urg", "ette", "ung", "ser", "an", "tor", "lis", "eau", "er",
        "ble", "king", "ows", "um",
    ];
    // Multiplying three random numbers makes a few hundred words common and the rest rare.
    let at = rng.index(20) * rng.index(20) * rng.index(20) * 10 + rng.index(10);
    format!(
        "{}{}{}",
        BEGIN[at % 20],
        END[at / 20 % 20],
        ["", "a", "en", "is", "o", "us", "er", "in", "al", "et"][at / 400 % 10]
    )
}

fn words(rng: &mut Rng, n: usize) -> String {
    (0..n).map(|_| word(rng)).collect::<Vec<_>>().join(" ")
}

fn build(world: &World, rng: &mut Rng, events: usize) -> (Vec<String>, Vec<(OrganizationId, PlanId, ShowtimeId)>) {
    let (mut titles, mut hot) = (Vec::new(), Vec::new());
    for (tenant, first) in (10_u128..).zip((0..events).step_by(EVENTS_PER_ORGANIZATION)) {
        let organization = OrganizationId(tenant);
        world.apply(Command::CreateOrganization(CreateOrganization { id: organization, name: "House".into() }));
        let mut plans = Vec::new();
        for n in 0..VENUES_PER_ORGANIZATION {
            let id = VenueId(world.id());
            let details = VenueDetails {
                name: format!("{} {}", words(rng, 1), ["Halle", "Hall", "Salle"][n % 3]).into(),
                city: CITIES[rng.index(CITIES.len())].into(),
                country: "DE".into(),
                zone: "Europe/Berlin".into(),
                geo: Some((millionths(rng, 47, 7), millionths(rng, 6, 9))),
                ..VenueDetails::default()
            };
            world.apply(Command::CreateVenue(CreateVenue { id, organization, details }));
            let large = n == 0;
            let plan = PlanId(world.id());
            let (rows, row_length) = if large { (200, 50) } else { (10, 20) };
            let made = world::plan(plan, organization, id, rows, row_length, 0);
            world.apply(Command::ImportPlan(std::sync::Arc::new(made)));
            plans.push(plan);
        }
        for n in 0..EVENTS_PER_ORGANIZATION.min(events - first) {
            let title = format!("{} {}", words(rng, 1 + n % 3), word(rng));
            let mut details = event(&title);
            details.summary = words(rng, 10).into();
            details.description = words(rng, 60).into();
            details.category = CATEGORIES[rng.index(CATEGORIES.len())].into();
            details.tags = vec![word(rng).into(), word(rng).into()];
            details.languages = vec![["de", "en", "fr"][n % 3].into()];
            titles.push(title);
            let id = EventId(world.id());
            world.apply(Command::CreateEvent(CreateEvent { id, organization, details, intervals: Added(None) }));
            let is_hot = hot.len() < HOT_SHOWTIMES && n < HOT_SHOWTIMES;
            let plan = plans[if is_hot { 0 } else { 1 + rng.index(VENUES_PER_ORGANIZATION - 1) }];
            let showtime_id = ShowtimeId(world.id());
            let details = showtime(plan, 1 + rng.index(365) as u64);
            world.apply(Command::CreateShowtime(Box::new(CreateShowtime {
                id: showtime_id,
                organization,
                event: id,
                details,
                plan: None,
            })));
            if is_hot {
                hot.push((organization, plan, showtime_id));
            }
        }
    }
    (titles, hot)
}

/// Blocks or unblocks two seats `per_second` times a second until `stop` is set, and passes each change to the index as
/// the feed would. Returns the number of changes.
fn sell(
    world: &World,
    search: &Search,
    hot: &[(OrganizationId, PlanId, ShowtimeId)],
    per_second: u64,
    stop: &AtomicBool,
) -> u64 {
    let began = Instant::now();
    let mut sales = 0_u64;
    while !stop.load(Ordering::Relaxed) {
        let due = began.elapsed().as_micros() as u64 * per_second / 1_000_000;
        while sales < due {
            let (organization, plan, showtime_id) = hot[(sales / 2) as usize % hot.len()];
            let id = BlockId(1_000_000 + u128::from(sales / 2));
            let first = (sales / 2 * 7 % 9_998) as u32;
            let command = if sales.is_multiple_of(2) {
                let seats = vec![first, first + 1];
                Command::BlockPlaces(BlockPlaces {
                    release_minutes_before: Added(None),
                    id,
                    organization,
                    showtime: showtime_id,
                    plan,
                    seats,
                    areas: Vec::new(),
                    reason: "".into(),
                })
            } else {
                Command::UnblockPlaces(UnblockPlaces { organization, showtime: showtime_id, id })
            };
            let (index, changes) = world.apply(command);
            search.record_changes(index, &changes);
            sales += 1;
        }
        std::thread::sleep(Duration::from_micros(500));
    }
    sales
}

fn print_latencies(label: &str, mut latencies: Vec<Duration>) {
    latencies.sort_unstable();
    let quantile_ms = |share: usize| latencies[(latencies.len() - 1) * share / 1_000].as_secs_f64() * 1_000.0;
    println!(
        "{label:<44} {:>6} {:>8.2} {:>8.2} {:>8.2} ms",
        latencies.len(),
        quantile_ms(500),
        quantile_ms(990),
        quantile_ms(1_000)
    );
}

fn random_query(rng: &mut Rng, titles: &[String], kind: usize) -> Vec<(String, String)> {
    let q = |text: &str| ("q".to_owned(), text.to_owned());
    let title = titles[rng.index(titles.len())].clone();
    let longest = title.split(' ').max_by_key(|word| word.len()).unwrap().to_owned();
    let city = ("city".to_owned(), CITIES[rng.index(CITIES.len())].to_owned());
    match kind {
        0 => vec![q(&title)],
        1 => vec![q(&format!("{}{}", &longest[..1], &longest[2..]))],
        2 => vec![q(&longest[..longest.len().min(3)]), city],
        3 => vec![q(&words(rng, 3))],
        4 => vec![q(&word(rng)), ("places".to_owned(), "4".to_owned())],
        _ => vec![
            city,
            ("category".to_owned(), CATEGORIES[rng.index(CATEGORIES.len())].to_owned()),
            ("limit".to_owned(), (20 + rng.index(80)).to_string()),
        ],
    }
}

/// A different query time for each `n`, so that no result comes from the cache.
fn distinct_time_ms(n: usize) -> u64 {
    NOW_MS - n as u64 * 60_000
}

fn run_queries(search: &Search, rng: &mut Rng, titles: &[String], label: &str) {
    let kinds = [
        "a title",
        "a misspelled word",
        "three letters, and a city",
        "three words",
        "a word, four places together",
        "no words, city and category",
    ];
    let mut all = Vec::new();
    for (kind, name) in kinds.iter().enumerate() {
        let mut latencies = Vec::new();
        for n in 0..400 {
            let parameters = random_query(rng, titles, kind);
            let query = Query::parse(parameters.iter().map(|(n, v)| (n.as_str(), v.as_str()))).unwrap();
            let began = Instant::now();
            search.find(&query, None, distinct_time_ms(n)).unwrap();
            latencies.push(began.elapsed());
        }
        all.extend_from_slice(&latencies);
        print_latencies(&format!("{label}{name}"), latencies);
    }
    print_latencies(&format!("{label}all of them"), all);
    let mut latencies = Vec::new();
    for n in 0..3_000_usize {
        let title = &titles[rng.index(titles.len())];
        let typed: String = title.chars().take(2 + n % 9).collect();
        let typed = if n % 3 == 0 { typed.replacen('e', "a", 1) } else { typed };
        let typed = SuggestQuery::parse([("q", typed.as_str())]).unwrap();
        let began = Instant::now();
        search.suggest(&typed, distinct_time_ms(n)).unwrap();
        latencies.push(began.elapsed());
    }
    print_latencies(&format!("{label}suggestions"), latencies);
}

fn main() {
    let mut args = std::env::args().skip(1).map(|arg| arg.parse::<u64>().unwrap());
    let (events, per_second) = (args.next().unwrap_or(100_000) as usize, args.next().unwrap_or(2_000));
    let (world, rng) = (World::new(), &mut Rng(0x5eed));
    let (titles, hot) = build(&world, rng, events);
    println!("{events} events in the state");
    let folder = tempfile::tempdir().unwrap();
    let began = Instant::now();
    let search = world.search(Some(folder.path()));
    let took = began.elapsed().as_secs_f64();
    wait(|| search.metrics().bytes > 0);
    let mib = search.metrics().bytes as f64 / f64::from(1 << 20);
    println!("made in {took:.1} s: {:.0} events/s; {mib:.1} MiB on disk", events as f64 / took);
    drop(search);
    let began = Instant::now();
    let search = world.search(Some(folder.path()));
    println!("opened and compared in {:.1} s", began.elapsed().as_secs_f64());
    println!("\n{:<44} {:>6} {:>8} {:>8} {:>8}", "", "", "p50", "p99", "max");
    run_queries(&search, rng, &titles, "");
    let (stop, sold) = (AtomicBool::new(false), AtomicU64::new(0));
    let began = Instant::now();
    std::thread::scope(|scope| {
        scope.spawn(|| sold.store(sell(&world, &search, &hot, per_second, &stop), Ordering::Relaxed));
        run_queries(&search, rng, &titles, "while sold: ");
        stop.store(true, Ordering::Relaxed);
    });
    let per_second = sold.load(Ordering::Relaxed) as f64 / began.elapsed().as_secs_f64();
    println!("{per_second:.0} changes a second meanwhile; {:?}", search.metrics());
}
