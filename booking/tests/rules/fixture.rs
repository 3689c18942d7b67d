//! The shared test fixture: a state that commands can be applied to, and builders for plans, catalogue details and
//! commands.

use std::sync::Arc;

use booking::catalogue::plans::{Area, Category, Plan, Point, Row, Run, Seat, Section};
use booking::catalogue::prices::{PriceTier, Prices, TicketType};
use booking::catalogue::{
    EventDetails, EventState, OrphanRule, ShowtimeDetails, ShowtimeState, VenueDetails, Visibility,
};
use booking::command::{
    CreateApiKey, CreateEvent, CreateOrganization, CreateShowtime, CreateVenue, ExchangeTickets, NewGift, Pay,
    PlaceHold, PlaceOrder, StaffTerms,
};
use booking::finance::refunds::RefundRule;
use booking::identity::api_keys::Scope;
use booking::ids::{
    EventId, ExchangeId, GiftId, HoldId, KeyId, OrderId, OrganizationId, PlanId, ShowtimeId, TicketId, VenueId,
};
use booking::selling::exchanges::{ExchangeRule, LowerPrice};
use booking::selling::orders::Buyer;
use booking::selling::packages::{PackageDetails, PackagePrice, PackageState};
use booking::{Actor, Added, Applied, Command, Idempotency, Position, Proposal, RULES_VERSION, Request, State};

#[path = "archived_twin.rs"]
pub(crate) mod archived_twin;

/// How long an order keeps its places if the provider never has a page for it.
pub(crate) const UNANSWERED_ORDER_MS: u64 = 3 * booking::limits::PAYMENT_TIME_MS;
/// The organization that owns the fixture's API key, venue, event and showtimes.
pub(crate) const SHOP: OrganizationId = OrganizationId(1);
/// The API key of `SHOP`, with the scope `Sell`.
pub(crate) const KEY: KeyId = KeyId(1);
/// The time at which every test starts, in Unix milliseconds.
pub(crate) const MIDNIGHT_MS: u64 = 1_800_000_000_000;
/// The default start of a showtime, 100 days after the test starts.
pub(crate) const SHOW_START_MS: u64 = MIDNIGHT_MS + 100 * 86_400_000;

/// A short description of a row, from which `plan` builds the seats.
#[derive(Clone, Copy)]
pub(crate) struct RowSpec<'a> {
    pub(crate) section: &'a str,
    pub(crate) label: &'a str,
    pub(crate) seats: u32,
    pub(crate) category: &'a str,
    /// The number of the seat that is followed by a gap. Seats on either side of a gap are not neighbours.
    pub(crate) gap: Option<u32>,
    /// Pairs of attribute bits and the numbers of the seats that have them.
    pub(crate) special: &'a [(u8, Vec<u32>)],
}

#[derive(Clone, Copy)]
pub(crate) struct AreaSpec<'a> {
    pub(crate) id: &'a str,
    pub(crate) category: &'a str,
    pub(crate) capacity: u32,
}

fn find_or_push<T>(items: &mut Vec<T>, matches: impl Fn(&T) -> bool, make: impl FnOnce() -> T) -> u16 {
    let at = items.iter().position(matches).unwrap_or_else(|| {
        items.push(make());
        items.len() - 1
    });
    at as u16
}

/// Builds a plan from rows and areas. Seat ids are `<row>-<number>`, and the focal point is in front of the middle of
/// the first row.
pub(crate) fn plan(
    id: PlanId,
    organization: OrganizationId,
    venue: VenueId,
    rows: &[RowSpec],
    areas: &[AreaSpec],
) -> Plan {
    let (mut categories, mut sections) = (Vec::<Category>::new(), Vec::<Section>::new());
    let mut category = |name: &str| {
        let make = || Category { name: name.into(), color: "#888888".into(), extra: "".into() };
        find_or_push(&mut categories, |c| &*c.name == name, make)
    };
    let mut section = |name: &str| {
        let make = || Section { id: name.into(), name: name.into(), extra: "".into() };
        find_or_push(&mut sections, |s| &*s.id == name, make)
    };
    let (mut seats, mut plan_rows, mut runs) = (Vec::new(), Vec::new(), Vec::new());
    for (r, row) in rows.iter().enumerate() {
        let first = seats.len() as u32;
        plan_rows.push(Row {
            section: section(row.section),
            label: row.label.into(),
            first,
            len: row.seats,
            extra: "".into(),
        });
        for n in 1..=row.seats {
            seats.push(Seat {
                id: format!("{}-{n}", row.label).into(),
                number: n.to_string().into(),
                row: r as u32,
                category: category(row.category),
                attributes: row.special.iter().filter(|(_, all)| all.contains(&n)).fold(0, |bits, (bit, _)| bits | bit),
                at: Point { x_milli: n.cast_signed() * 500, y_milli: (r as u32).cast_signed() * 900 },
                extra: "".into(),
            });
        }
        let split = row.gap.unwrap_or(row.seats);
        runs.push(Run { first, len: split });
        if split < row.seats {
            runs.push(Run { first: first + split, len: row.seats - split });
        }
    }
    let areas = areas.iter().map(|area| Area {
        id: area.id.into(),
        name: area.id.into(),
        section: section("floor"),
        category: Some(category(area.category)),
        capacity: area.capacity,
        shape: "".into(),
    });
    let areas = areas.collect();
    let middle = rows.first().map_or(0, |row| row.seats.cast_signed() * 250);
    let mut plan = Plan {
        id,
        organization,
        venue,
        name: "plan".into(),
        hash: [7; 32],
        size: Point { x_milli: 50_000, y_milli: 50_000 },
        focal_point: Point { x_milli: middle, y_milli: -900 },
        categories,
        sections,
        rows: plan_rows,
        seats,
        areas,
        runs,
        by_id: Vec::new(),
        extra: "".into(),
        created_at_ms: 0,
        capacity_of: Added(None),
    };
    plan.build_index();
    plan
}

/// An arena with 20,000 seats in 20 sections of 40 rows, and 6,000 standing places.
pub(crate) fn arena(id: PlanId) -> Plan {
    let names: Vec<(String, String)> =
        (0..800).map(|r| (format!("S{}", r / 40), format!("S{}R{}", r / 40, r % 40))).collect();
    let rows: Vec<RowSpec> = names
        .iter()
        .map(|(section, label)| RowSpec { section, label, seats: 25, category: "seat", gap: None, special: &[] })
        .collect();
    plan(id, SHOP, VenueId(1), &rows, &[AreaSpec { id: "floor", category: "standing", capacity: 6_000 }])
}

pub(crate) fn venue_details() -> VenueDetails {
    VenueDetails {
        name: "House".into(),
        address: "Hill 1".into(),
        city: "Town".into(),
        country: "DE".into(),
        zone: "Europe/Berlin".into(),
        geo: Some((52_500_000, 13_400_000)),
        ..VenueDetails::default()
    }
}

pub(crate) fn event_details() -> EventDetails {
    EventDetails {
        title: "Play".into(),
        summary: "".into(),
        description: "".into(),
        category: "theatre".into(),
        tags: vec!["new".into()],
        languages: vec!["de".into()],
        age_limit: Some(12),
        images: Vec::new(),
        accessibility: "lift".into(),
        visibility: Visibility::Public,
        refunds: Some(RefundRule { until_before_start_ms: 3_600_000, keeps_fees: false }),
        questions: Vec::new(),
        state: EventState::Published,
        descriptions: Added(None),
        summaries: Added(None),
        timed_entry: Added(None),
        exchanges: Added(None),
        resale: Added(None),
        resale_same_price: Added(None),
    }
}

/// A showtime on sale, with one tier of 45.00 plus 2.50 in fees for each category of the plan.
pub(crate) fn showtime_details(plan: &Plan) -> ShowtimeDetails {
    let tiers = plan.categories.iter().map(|category| PriceTier {
        id: category.name.clone(),
        name: category.name.clone(),
        fees: 250,
        categories: vec![category.name.clone()],
        types: vec![TicketType::unnamed(4_500)],
    });
    ShowtimeDetails {
        plan: plan.id,
        starts_at_ms: SHOW_START_MS,
        ends_at_ms: None,
        zone: "Europe/Berlin".into(),
        on_sale_from_ms: None,
        on_sale_until_ms: None,
        hold_ttl_ms: 300_000,
        max_extensions: 1,
        payment_time_ms: 600_000,
        max_places_per_order: 10,
        max_places_per_buyer: None,
        orphan_rule: OrphanRule::Off,
        orphan_rule_until_percent: 90,
        presales: Added(None),
        only_for: Added(None),
        currency: "EUR".parse().unwrap(),
        prices: Arc::new(Prices { tiers: tiers.collect(), fees: Vec::new(), taxes: Vec::new() }),
        state: ShowtimeState::OnSale,
        reason: "".into(),
    }
}

/// A hold request without any places, as a base for struct update syntax.
pub(crate) fn empty_hold(id: u128, showtime: ShowtimeId, plan: PlanId) -> PlaceHold {
    let (seats, areas, types) = (Vec::new(), Vec::new(), Vec::new());
    PlaceHold {
        id: HoldId(id),
        showtime,
        plan,
        seats,
        best: None,
        areas,
        types,
        voucher: None,
        access: Added(None),
        replaces: Added(None),
        extras: Added(None),
        beneficiary: Added(None),
    }
}

pub(crate) fn place_hold(id: u128, showtime: ShowtimeId, plan: PlanId, seats: &[u32]) -> Command {
    let seats = seats.to_vec();
    Command::PlaceHold(PlaceHold { seats, ..empty_hold(id, showtime, plan) })
}

pub(crate) fn sell(id: u128, hold: u128) -> Command {
    Command::PlaceOrder(Box::new(PlaceOrder {
        organization: Some(SHOP),
        ..plain_order(OrderId(id), vec![HoldId(hold)], Buyer::default(), Pay::Cash)
    }))
}

/// A buyer's exchange with nothing to pay, as a base for struct update syntax.
pub(crate) fn exchange(id: u128, order: OrderId, tickets: Vec<TicketId>, holds: Vec<HoldId>) -> ExchangeTickets {
    ExchangeTickets {
        id: ExchangeId(id),
        order,
        staff: None,
        tickets,
        holds,
        ticket_types: Vec::new(),
        pay: Pay::Free,
        expected_difference: None,
        gift: NewGift { id: GiftId(id), code: format!("CREDIT{id}").into() },
        payout_reason: Added(None),
    }
}

pub(crate) fn staff_terms() -> StaffTerms {
    StaffTerms { organization: SHOP, ..StaffTerms::default() }
}

/// Until an hour before the start, twice, and the second time for 2.00.
pub(crate) const EXCHANGE_RULE: ExchangeRule = ExchangeRule {
    until_before_start_ms: 3_600_000,
    allows_any_event: false,
    max: 2,
    free: 1,
    fee: 200,
    lower_price: LowerPrice::Refund,
};

/// A state with a log index and a clock, which stand in for Raft.
#[derive(Clone)]
pub(crate) struct Fixture {
    pub(crate) state: State,
    pub(crate) index: u64,
    pub(crate) now_ms: u64,
    /// The accepted commands, if a test has asked for them.
    pub(crate) log: Option<Vec<Arc<Entry>>>,
}

pub(crate) struct Entry {
    pub(crate) index: u64,
    pub(crate) before: State,
    pub(crate) request: Request,
    pub(crate) reply: booking::Reply,
    pub(crate) after: State,
}

impl Fixture {
    /// Creates an organization with an API key, a venue and a published event, under the current rules version.
    pub(crate) fn new() -> Self {
        Self::with_rules(RULES_VERSION)
    }

    /// Like `new`, but under the given rules version.
    pub(crate) fn with_rules(rules: u32) -> Self {
        let mut fixture = Self { state: State::default(), index: 0, now_ms: MIDNIGHT_MS, log: None };
        fixture.must(Command::RaiseRulesVersion(rules));
        fixture.must(Command::CreateOrganization(CreateOrganization { id: SHOP, name: "Shop".into() }));
        let key = CreateApiKey {
            id: KEY,
            organization: SHOP,
            name: "till".into(),
            scopes: vec![Scope::Sell],
            hash: [1; 32],
            expires_at_ms: None,
        };
        fixture.must(Command::CreateApiKey(key));
        let venue = CreateVenue { id: VenueId(1), organization: SHOP, details: venue_details() };
        fixture.must(Command::CreateVenue(venue));
        let event =
            CreateEvent { id: EventId(1), organization: SHOP, details: event_details(), intervals: Added(None) };
        fixture.must(Command::CreateEvent(event));
        fixture
    }

    /// Applies a buyer's command as the next log entry.
    pub(crate) fn apply(&mut self, command: Command, idempotency: Option<Idempotency>) -> Applied {
        self.apply_as(Actor::Buyer, command, idempotency)
    }

    /// Applies a command from `actor` as the next log entry.
    pub(crate) fn apply_as(&mut self, actor: Actor, command: Command, idempotency: Option<Idempotency>) -> Applied {
        self.index += 1;
        let request = Request { actor, idempotency, command, origin: None };
        let proposal = Proposal { at_ms: self.now_ms, request };
        let at = Position { index: self.index, offset: 0 };
        // Benchmarks and fuzzers share this file.
        if env!("CARGO_CRATE_NAME") == "rules" {
            archived_twin::compare(&self.state, at, &proposal);
        }
        let before = self.log.is_some().then(|| self.state.clone());
        let applied = self.state.apply(at, &proposal);
        if let (Some(log), Some(before), Ok(reply)) = (&mut self.log, before, &applied.reply) {
            let (request, reply, after) = (proposal.request, reply.clone(), self.state.clone());
            log.push(Entry { index: self.index, before, request, reply, after }.into());
        }
        applied
    }

    /// Applies a command, and panics if it is rejected.
    pub(crate) fn must(&mut self, command: Command) -> Applied {
        let applied = self.apply(command, None);
        assert!(applied.reply.is_ok(), "{:?}", applied.reply);
        applied
    }

    /// Imports the plan unless it exists, and puts a showtime on sale with it.
    pub(crate) fn open(&mut self, showtime: u128, plan: &Plan) -> ShowtimeId {
        if self.state.plan(plan.id).is_none() {
            self.must(Command::ImportPlan(Arc::new(plan.clone())));
        }
        let id = ShowtimeId(showtime);
        let details = showtime_details(plan);
        let create = CreateShowtime { id, organization: SHOP, event: EventId(1), details, plan: None };
        self.must(Command::CreateShowtime(Box::new(create)));
        id
    }
}

/// A buyer's order with nothing optional.
pub(crate) fn plain_order(id: OrderId, holds: Vec<HoldId>, buyer: Buyer, pay: Pay) -> PlaceOrder {
    PlaceOrder {
        id,
        holds,
        buyer,
        pay,
        organization: None,
        voucher: None,
        answers: Vec::new(),
        beyond_limit: false,
        waiver: Added(None),
        customer: Added(None),
        consent: Added(None),
        lines: Added(None),
        campaign: Added(None),
        replaces_offer: Added(None),
        let_in: Added(None),
    }
}

/// On sale, with one price of 100.00 for the tier `c`.
pub(crate) fn package_details(showtimes: Vec<ShowtimeId>) -> PackageDetails {
    PackageDetails {
        name: "Season".into(),
        description: "d".into(),
        showtimes,
        weights: [].into(),
        currency: "EUR".parse().unwrap(),
        prices: vec![PackagePrice { tier: "c".into(), ticket_type: None, name: "".into(), price: 10_000 }],
        state: PackageState::OnSale,
        on_sale_from_ms: None,
        on_sale_until_ms: None,
        exchanges: None,
        allows_resale: true,
        presales: Vec::new(),
        is_pass: Added(None),
        is_continuing: false,
    }
}
