//! Runs the text scenarios in `scenarios/`, where each line has a command and its expected result.
//! `scenarios/README.md` describes the language.
//!
//! `BOOKING_BLESS=1` writes the actual results into the files instead of comparing them. Review the diff afterwards.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::Arc;

use booking::catalogue::plans::attribute;
use booking::catalogue::prices::{PriceTier, TicketType};
use booking::catalogue::{EventState, OrphanRule, ShowtimeState};
use booking::command::{
    AreaQuantity, BlockPlaces, CreateEvent, CreateOrganization, CreateShowtime, CreateVenue, DeleteEvent, DeleteVenue,
    ExtendHold, Pay, PlaceOrder, ReleaseHold, UnblockPlaces, UpdateEvent, UpdateShowtime,
};
use booking::ids::{BlockId, EventId, HoldId, OrderId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::selling::best_available;
use booking::selling::holds::{Hold, HoldState};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Buyer, Order, OrderState, TicketPlace};
use booking::state::invariants;
use booking::{Actor, Added, Applied, Change, Command, Idempotency, Reply};

mod changes;
mod holds;
mod money;
mod rejections;
mod reseating;

use crate::fixture::{
    AreaSpec, Fixture, KEY, MIDNIGHT_MS, RowSpec, SHOP, event_details, plan, showtime_details, venue_details,
};

/// Maps a scenario's names for one kind of record (`H1`, `H2`, …) to ids, in order of first appearance.
#[derive(Default)]
struct Names(Vec<u128>);

impl Names {
    fn id(&self, name: &str) -> u128 {
        let number: usize = name[1..].parse().unwrap_or_else(|_| panic!("{name} is no name"));
        self.0.get(number - 1).copied().unwrap_or(0xdead_0000 + number as u128)
    }
    fn name(&mut self, kind: char, id: u128) -> String {
        let at = self.0.iter().position(|known| *known == id).unwrap_or_else(|| {
            self.0.push(id);
            self.0.len() - 1
        });
        format!("{kind}{}", at + 1)
    }
}

struct Runner {
    fixture: Fixture,
    last_id: u128,
    holds: Names,
    orders: Names,
    blocks: Names,
    vouchers: Names,
    changes: Vec<Change>,
    rows: Vec<String>,
}

fn number<T: std::str::FromStr>(text: &str) -> T {
    text.parse().unwrap_or_else(|_| panic!("{text} is no number"))
}

fn minutes_ms(text: &str) -> u64 {
    text.strip_suffix('m')
        .map_or_else(|| number::<u64>(text.trim_end_matches('s')) * 1_000, |m| number::<u64>(m) * 60_000)
}

fn clock_ms(text: &str) -> u64 {
    let parts: Vec<u64> = text.split(':').map(number).collect();
    MIDNIGHT_MS + parts[0] * 3_600_000 + parts[1] * 60_000 + parts.get(2).map_or(0, |s| s * 1_000)
}

fn clock(ms: u64) -> String {
    let s = (ms - MIDNIGHT_MS) / 1_000;
    let text = format!("{:02}:{:02}:{:02}", s / 3_600, s / 60 % 60, s % 60);
    text.strip_suffix(":00").map_or(text.clone(), str::to_owned)
}

fn money(amount: i64) -> String {
    format!("{}.{:02}", amount / 100, amount % 100)
}

fn organization(who: &str) -> OrganizationId {
    if who == "rival" { OrganizationId(2) } else { SHOP }
}

/// The organization that `who` acts for as staff, or `None` if `who` is a buyer.
fn caller(who: &str) -> Option<OrganizationId> {
    matches!(who, "shop" | "rival").then(|| organization(who))
}

/// The words of a line, split into positional ones and those of the form `name=value`.
struct Arguments<'a> {
    positional: Vec<&'a str>,
    named: BTreeMap<&'a str, &'a str>,
}

impl<'a> Arguments<'a> {
    fn parse(text: &'a str) -> Self {
        let (named, plain): (Vec<&str>, Vec<&str>) = text.split_whitespace().partition(|word| word.contains('='));
        Self { positional: plain, named: named.into_iter().filter_map(|word| word.split_once('=')).collect() }
    }
}

impl Runner {
    fn new() -> Self {
        let mut fixture = Fixture::new();
        fixture.must(Command::CreateOrganization(CreateOrganization { id: OrganizationId(2), name: "Rival".into() }));
        Self {
            fixture,
            last_id: 1_000,
            holds: Names::default(),
            orders: Names::default(),
            blocks: Names::default(),
            vouchers: Names::default(),
            changes: Vec::new(),
            rows: Vec::new(),
        }
    }

    fn next_id(&mut self) -> u128 {
        self.last_id += 1;
        self.last_id
    }

    fn showtime(&self, name: &str) -> (ShowtimeId, PlanId) {
        let id = ShowtimeId(number::<u128>(&name[1..]));
        (id, self.fixture.state.showtime(id).map_or(PlanId(1), |s| s.details.plan))
    }

    /// Converts seat ids to seat numbers. An unknown id becomes a number that is not in the plan.
    fn seats<'a>(&self, plan: PlanId, ids: impl Iterator<Item = &'a str>) -> Vec<u32> {
        let plan = self.fixture.state.plan(plan).cloned();
        ids.map(|id| plan.as_ref().and_then(|p| p.seat_number(id)).unwrap_or(90_000)).collect()
    }

    fn areas(&self, plan: PlanId, arguments: &Arguments) -> Vec<AreaQuantity> {
        let plan = self.fixture.state.plan(plan).unwrap();
        let area = |(name, value): (&&str, &&str)| {
            plan.area_index(name).map(|area| AreaQuantity { area, quantity: number(value) })
        };
        arguments.named.iter().filter_map(area).collect()
    }

    fn import(&mut self, name: &str) -> String {
        let id = PlanId(number(&name[1..]));
        let lines = std::mem::take(&mut self.rows);
        let arguments: Vec<Arguments> = lines.iter().map(|line| Arguments::parse(line)).collect();
        let numbers = |text: &str| -> Vec<u32> { text.split(',').map(number).collect() };
        let special = |w: &Arguments| -> Vec<(u8, Vec<u32>)> {
            let with_attribute = |(bit, name): (u8, &str)| w.named.get(name).map(|all| (bit, numbers(all)));
            attribute::NAMES.into_iter().filter_map(with_attribute).collect()
        };
        let specials: Vec<_> = arguments.iter().map(special).collect();
        let (mut rows, mut areas) = (Vec::new(), Vec::new());
        for (w, special) in arguments.iter().zip(&specials) {
            let category = w.named.get("category").unwrap_or(&"standard");
            match w.positional[..] {
                ["row", label, seats] => rows.push(RowSpec {
                    section: w.named.get("section").unwrap_or(&"hall"),
                    label,
                    seats: number(seats),
                    category,
                    gap: w.named.get("gap").map(|n| number(n)),
                    special,
                }),
                ["area", id, capacity] => areas.push(AreaSpec { id, category, capacity: number(capacity) }),
                _ => panic!("a plan is made of rows and areas"),
            }
        }
        let plan = plan(id, SHOP, VenueId(1), &rows, &areas);
        let places = plan.places();
        let applied = self.apply(Actor::Buyer, Command::ImportPlan(Arc::new(plan)), None);
        self.outcome(&applied, |_, _| format!("{places} places"))
    }

    fn details(&self, plan: PlanId, arguments: &Arguments) -> booking::catalogue::ShowtimeDetails {
        let stored_plan = self.fixture.state.plan(plan).unwrap_or_else(|| panic!("no plan {plan}"));
        let mut d = showtime_details(stored_plan);
        let prices = Arc::make_mut(&mut d.prices);
        prices.tiers.iter_mut().for_each(|tier| tier.fees = 0);
        if let Some(tiers) = arguments.named.get("tiers") {
            prices.tiers = tiers.split(',').map(tier).collect();
        }
        for (name, value) in &arguments.named {
            match *name {
                "plan" | "event" | "tiers" => {}
                "ttl" => d.hold_ttl_ms = minutes_ms(value),
                "extensions" => d.max_extensions = number(value),
                "max" => d.max_places_per_order = number(value),
                "buyer-max" => d.max_places_per_buyer = Some(number(value)),
                "from" => d.on_sale_from_ms = Some(clock_ms(value)),
                "until" => d.on_sale_until_ms = Some(clock_ms(value)),
                "starts" => d.starts_at_ms = clock_ms(value),
                "currency" => d.currency = value.parse().unwrap(),
                "orphans-until" => d.orphan_rule_until_percent = number(value),
                "orphans" => {
                    d.orphan_rule = match *value {
                        "strict" => OrphanRule::Strict,
                        "aisle" => OrphanRule::AisleOk,
                        _ => OrphanRule::Off,
                    }
                }
                "state" => {
                    d.state = match *value {
                        "draft" => ShowtimeState::Draft,
                        "closed" => ShowtimeState::Closed,
                        "cancelled" => ShowtimeState::Cancelled,
                        "postponed" => ShowtimeState::Postponed,
                        _ => ShowtimeState::OnSale,
                    }
                }
                "types" => money::add_types(Arc::make_mut(&mut d.prices), value),
                "fees" => Arc::make_mut(&mut d.prices).fees = money::fees(value),
                "taxes" => Arc::make_mut(&mut d.prices).taxes = money::taxes(value),
                other => panic!("a showtime has no {other}"),
            }
        }
        d
    }

    fn apply(&mut self, actor: Actor, command: Command, idempotency: Option<Idempotency>) -> Applied {
        let applied = self.fixture.apply_as(actor, command, idempotency);
        self.changes.extend(applied.changes.iter().cloned());
        assert_eq!(invariants::check(&self.fixture.state), Vec::<String>::new());
        applied
    }

    fn outcome(&mut self, applied: &Applied, done: impl FnOnce(&mut Self, &Reply) -> String) -> String {
        let text = match &applied.reply {
            Ok(reply) => done(self, reply),
            Err(rejection) => format!("rejected {}", self.rejection(rejection)),
        };
        if applied.replayed { format!("again: {text}") } else { text }
    }

    /// Formats seat numbers as seat ids. Always uses the first plan, because all plans of a scenario number their seats
    /// alike.
    fn seat_ids(&self, seats: &[u32]) -> String {
        let plan = self.fixture.state.plans().next().unwrap();
        let id = |n: &u32| plan.seats.get(*n as usize).map_or("?", |s| &s.id).to_owned();
        if seats.is_empty() { "none".to_owned() } else { seats.iter().map(id).collect::<Vec<_>>().join(" ") }
    }

    fn show_hold(&mut self, hold: &Hold) -> String {
        let name = self.holds.name('H', hold.id.0);
        let state = match hold.state {
            HoldState::Active => format!("until {}", clock(hold.expires_at_ms)),
            HoldState::Expired => "expired".to_owned(),
            HoldState::Released => "released".to_owned(),
            HoldState::Confirmed(order) => format!("confirmed by {}", self.orders.name('O', order.0)),
        };
        let seats: Vec<u32> = hold.places.seats.iter().map(|s| s.seat).collect();
        let mut places = if seats.is_empty() { String::new() } else { format!(" {}", self.seat_ids(&seats)) };
        for area in &hold.places.areas {
            let _ = write!(places, " {}*{}", self.area(hold.showtime, area.area), area.quantity);
        }
        format!("{name} {state}:{places}, {}", money(hold.places.total()))
    }

    fn area(&self, showtime: ShowtimeId, area: u16) -> String {
        self.fixture.state.inventory(showtime).unwrap().plan().areas[usize::from(area)].id.to_string()
    }

    fn show_order(&mut self, order: &Order) -> String {
        let name = self.orders.name('O', order.id.0);
        let places: Vec<String> = order
            .tickets
            .iter()
            .map(|ticket| match ticket.place {
                TicketPlace::Seat(seat) => self.seat_ids(&[seat]),
                TicketPlace::Area(area) => self.area(order.parts[usize::from(ticket.part)].showtime, area),
            })
            .collect();
        let state =
            if order.state == OrderState::Paid { "paid".into() } else { format!("{:?}", order.state).to_lowercase() };
        format!("{name} {state} {}, tickets {}", money(order.total.amount), places.join(" "))
    }

    fn show_seats(&self, showtime: &str) -> String {
        let inventory = self.fixture.state.inventory(self.showtime(showtime).0).unwrap();
        let digits: Vec<String> = inventory.seats().map(|c| (c.state() as u8).to_string()).collect();
        let rows = inventory.plan().rows.iter();
        let row = |r: &booking::catalogue::plans::Row| digits[r.first as usize..(r.first + r.len) as usize].concat();
        rows.map(row).collect::<Vec<_>>().join(" ")
    }

    fn show_counts(&self, showtime: &str) -> String {
        let inventory = self.fixture.state.inventory(self.showtime(showtime).0).unwrap();
        let states = [PlaceState::Free, PlaceState::Held, PlaceState::Sold, PlaceState::Blocked];
        let total = inventory.total();
        let text = |s: PlaceState| format!("{} {}", total.get(s), format!("{s:?}").to_lowercase());
        states.map(text).join(" ")
    }

    fn command(&mut self, who: &str, arguments: &Arguments) -> Option<Command> {
        let by_token = caller(who);
        let staff = organization(who);
        let positional = &arguments.positional;
        Some(match positional[0] {
            "hold" => self.hold_command(arguments),
            "change" => self.change_command(by_token, arguments),
            "extend" => {
                Command::ExtendHold(ExtendHold { id: HoldId(self.holds.id(positional[1])), organization: by_token })
            }
            "release" => {
                Command::ReleaseHold(ReleaseHold { id: HoldId(self.holds.id(positional[1])), organization: by_token })
            }
            "tick" => Command::Tick,
            "order" => Command::PlaceOrder(Box::new(PlaceOrder {
                id: OrderId(self.next_id()),
                organization: Some(staff),
                holds: positional[1..]
                    .iter()
                    .filter(|w| w.starts_with('H'))
                    .map(|w| HoldId(self.holds.id(w)))
                    .collect(),
                buyer: Buyer { email: arguments.named.get("email").map_or("", |e| e).into(), ..Buyer::default() },
                pay: if positional.contains(&"comp") { Pay::Comp } else { Pay::Cash },
                voucher: arguments.named.get("voucher").map(|code| (*code).into()),
                answers: Vec::new(),
                beyond_limit: positional.contains(&"beyond"),
                waiver: Added(None),
                customer: Added(None),
                consent: Added(None),
                lines: Added(None),
                campaign: Added(None),
                replaces_offer: Added(None),
                let_in: Added(None),
            })),
            "reseat" => self.reseat_command(staff, arguments),
            "block" => {
                let (showtime, plan) = self.showtime(positional[1]);
                let seats = self.seats(plan, positional[2..].iter().copied());
                let (id, areas) = (BlockId(self.next_id()), self.areas(plan, arguments));
                let reason = "camera".into();
                Command::BlockPlaces(BlockPlaces {
                    id,
                    organization: staff,
                    showtime,
                    plan,
                    seats,
                    areas,
                    reason,
                    release_minutes_before: Added(None),
                })
            }
            "unblock" => {
                let (id, showtime) = (BlockId(self.blocks.id(positional[2])), self.showtime(positional[1]).0);
                Command::UnblockPlaces(UnblockPlaces { organization: staff, showtime, id })
            }
            "voucher" | "set-voucher" | "end-voucher" => return self.voucher_command(staff, arguments),
            _ => return self.catalogue_command(staff, arguments),
        })
    }

    fn catalogue_command(&mut self, organization: OrganizationId, arguments: &Arguments) -> Option<Command> {
        let positional = &arguments.positional;
        let id = positional.get(1).and_then(|name| name.get(1..)?.parse::<u128>().ok());
        let stale = positional.contains(&"stale");
        let event = EventId(id.unwrap_or(0));
        let version = |known: Option<u64>| if stale { 1 } else { known.unwrap_or(0) };
        let mut details = event_details();
        if let Some(title) = arguments.named.get("title") {
            details.title = (*title).into();
        }
        details.state = match arguments.named.get("state") {
            Some(&"draft") => EventState::Draft,
            Some(&"archived") => EventState::Archived,
            _ => EventState::Published,
        };
        Some(match positional[0] {
            "showtime" => {
                let plan = arguments.named.get("plan").map_or(PlanId(1), |name| PlanId(number(&name[1..])));
                let details = self.details(plan, arguments);
                let event = EventId(arguments.named.get("event").map_or(1, |name| number(&name[1..])));
                let id = ShowtimeId(id?);
                Command::CreateShowtime(Box::new(CreateShowtime { id, organization, event, details, plan: None }))
            }
            "set" => {
                let (id, plan) = self.showtime(positional[1]);
                let plan = arguments.named.get("plan").map_or(plan, |name| PlanId(number(&name[1..])));
                let details = self.details(plan, arguments);
                let expected = version(self.fixture.state.showtime(id).map(|s| s.version));
                Command::UpdateShowtime(Box::new(UpdateShowtime { organization, id, expected, details }))
            }
            "venue" => {
                let mut details = venue_details();
                if let Some(country) = arguments.named.get("country") {
                    details.country = (*country).into();
                }
                Command::CreateVenue(CreateVenue { id: VenueId(id?), organization, details })
            }
            "delete-venue" => Command::DeleteVenue(DeleteVenue { organization, id: VenueId(id?) }),
            "event" => Command::CreateEvent(CreateEvent { id: event, organization, details, intervals: Added(None) }),
            "set-event" => {
                let expected = version(self.fixture.state.event(event).map(|e| e.version));
                Command::UpdateEvent(UpdateEvent { organization, id: event, expected, details, intervals: Added(None) })
            }
            "delete-event" => Command::DeleteEvent(DeleteEvent { organization, id: event }),
            _ => return None,
        })
    }

    /// Evaluates a line that only reads the state, or returns `None` if the line is a command.
    fn query(&mut self, arguments: &Arguments) -> Option<String> {
        Some(match arguments.positional[..] {
            ["changes"] => self.show_changes(),
            ["seats", showtime] => self.show_seats(showtime),
            ["counts", showtime] => self.show_counts(showtime),
            ["show", hold] => {
                let hold = self.fixture.state.hold(HoldId(self.holds.id(hold))).cloned();
                hold.map_or_else(|| "forgotten".to_owned(), |h| self.show_hold(&h))
            }
            ["answers"] => self.fixture.state.idempotency_records_len().to_string(),
            ["pick", showtime] => {
                let id = self.showtime(showtime).0;
                let Command::PlaceHold(hold) = self.hold_command(arguments) else { return None };
                let state = &self.fixture.state;
                let (inventory, details) = (state.inventory(id).unwrap(), state.showtime(id).unwrap());
                self.seat_ids(&best_available::pick(
                    inventory,
                    details,
                    &hold.best.unwrap(),
                    &hold.seats,
                    booking::RULES_VERSION,
                ))
            }
            _ => return self.query_money(arguments),
        })
    }

    /// Runs one line and returns its result as text.
    fn play(&mut self, line: &str) -> String {
        let mut rest = line.trim();
        if let Some((first, more)) = rest.split_once(' ')
            && first.contains(':')
            && first.starts_with(|c: char| c.is_ascii_digit())
        {
            self.fixture.now_ms = clock_ms(first);
            rest = more.trim();
        }
        if rest.starts_with("row ") || rest.starts_with("area ") {
            self.rows.push(rest.to_owned());
            return String::new();
        }
        if let Some(name) = rest.strip_prefix("plan ") {
            return self.import(name);
        }
        if let Some(result) = self.query(&Arguments::parse(rest)) {
            return result;
        }
        let (who, input) = rest.split_once(' ').unwrap_or((rest, "tick"));
        let mut arguments = Arguments::parse(input);
        let key = arguments.named.remove("key");
        let fingerprint = format!("{who} {:?} {:?}", arguments.positional, arguments.named);
        let command = self.command(who, &arguments).unwrap_or_else(|| panic!("{line}: nobody can do that"));
        let idempotency = key.map(|key| Idempotency { key: hash(key), fingerprint: hash(&fingerprint), minted: false });
        let actor = if caller(who).is_some() { Actor::Key(KEY) } else { Actor::Buyer };
        let applied = self.apply(actor, command, idempotency);
        self.outcome(&applied, |runner, reply| match reply {
            Reply::Done
            | Reply::Scheme(_)
            | Reply::Membership(_)
            | Reply::Termination(_)
            | Reply::Organization(_)
            | Reply::ApiKey(_)
            | Reply::Plan(_)
            | Reply::Venue(_)
            | Reply::Event(_)
            | Reply::Image(_)
            | Reply::User(_)
            | Reply::Session(_)
            | Reply::Link(_)
            | Reply::SigningKey(_)
            | Reply::Client(_)
            | Reply::Grant { .. }
            | Reply::GrantEnded
            | Reply::Showtime(_)
            | Reply::Showtimes(_)
            | Reply::Entry(_)
            | Reply::Mailing(_)
            | Reply::Erased { .. }
            | Reply::Imported { .. }
            | Reply::ImportedSent { .. }
            | Reply::Reservation(..)
            | Reply::Till(_)
            | Reply::Gift(_)
            | Reply::Invoice(_)
            | Reply::Credits(_)
            | Reply::Joined(_)
            | Reply::Webhook(_)
            | Reply::Customer(_)
            | Reply::ImportedCustomers(_)
            | Reply::ImportedGifts(_)
            | Reply::Credit(_)
            | Reply::Package(_)
            | Reply::Extra(_)
            | Reply::Fund(_)
            | Reply::Lines(_)
            | Reply::Waitlist(_) => "done".to_owned(),
            Reply::Scanned(scanned) => format!("{:?}", scanned.verdict),
            Reply::Task(task) => format!("task {:?}", task.operation),
            Reply::Ticked { more } => if *more { "more is due" } else { "done" }.to_owned(),
            Reply::Block(block) => runner.blocks.name('B', block.id.0),
            Reply::Hold(hold) => runner.show_hold(hold),
            Reply::Order(order) => runner.show_order(order),
            Reply::Voucher(voucher) => runner.show_voucher(voucher),
            Reply::Vouchers { first, count } => {
                let names = (0..u128::from(*count)).map(|n| runner.vouchers.name('V', first.0 + n));
                names.collect::<Vec<_>>().join(" ")
            }
        })
    }
}

/// Parses `id:price` or `id:price:category+category`.
fn tier(text: &str) -> PriceTier {
    let mut parts = text.split(':');
    let id = parts.next().unwrap();
    let price = parts.next().map_or(4_500, |p| (number::<f64>(p) * 100.0) as i64);
    let categories = parts.next().unwrap_or(id).split('+').filter(|c| !c.is_empty()).map(Into::into).collect();
    PriceTier { id: id.into(), name: id.into(), fees: 0, categories, types: vec![TicketType::unnamed(price)] }
}

fn hash(text: &str) -> u128 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |h: u128, b| (h ^ u128::from(b)).wrapping_mul(0x0100_0000_01b3))
}

#[expect(clippy::disallowed_methods, reason = "writing expectations is the developer's tool, not the rules'")]
fn play(name: &str, text: &str) {
    let mut runner = Runner::new();
    let (mut output, mut mismatches) = (String::new(), Vec::new());
    for (n, line) in text.lines().enumerate() {
        if line.trim().is_empty() || line.starts_with('#') {
            let _ = writeln!(output, "{line}");
            continue;
        }
        let (input, expected) = line.split_once("->").map_or((line, ""), |(a, e)| (a, e.trim()));
        let actual = runner.play(input);
        if actual != expected {
            mismatches.push(format!("{name}:{}: {}\n  expected {expected}\n  happened {actual}", n + 1, input.trim()));
        }
        let input = input.trim_end();
        let _ =
            if actual.is_empty() { writeln!(output, "{input}") } else { writeln!(output, "{input:<44} -> {actual}") };
    }
    if std::env::var_os("BOOKING_BLESS").is_some() {
        let path = format!("{}/tests/rules/scenarios/{name}.txt", env!("CARGO_MANIFEST_DIR"));
        return std::fs::write(path, output).unwrap();
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

macro_rules! scenarios {
    ($($name:ident)*) => {$(
        #[test]
        fn $name() {
            play(stringify!($name), include_str!(concat!("../scenarios/", stringify!($name), ".txt")));
        }
    )*};
}

scenarios! { prices fees vouchers unlocked holds hold_changes order_discounts expiry more_time best_available restricted_view rows spread companions areas orphans orphans_elsewhere orders shares reseating blocks idempotency catalogue precedence }
