//! The catalogue that the simulation sells: one small hall, and two showtimes with short holds.

use std::sync::Arc;

use booking::catalogue::plans::{Category, Plan, Point, Row, Run, Seat, Section};
use booking::catalogue::prices::calculation::Discount;
use booking::catalogue::prices::{Fee, FeeAmount, Per, PriceTier, Prices, TicketType};
use booking::catalogue::{
    EventDetails, EventState, OrphanRule, ShowtimeDetails, ShowtimeState, VenueDetails, Visibility,
};
use booking::command::{CreateEvent, CreateOrganization, CreateShowtime, CreateVenue, CreateVouchers, Pay, PlaceOrder};
use booking::finance::refunds::RefundRule;
use booking::ids::{EventId, HoldId, OrderId, OrganizationId, PlanId, ShowtimeId, VenueId, VoucherId};
use booking::selling::orders::Buyer;
use booking::selling::promo_codes::{VoucherDetails, VoucherScope};
use booking::{Actor, Added, Command, Idempotency, Request};

pub(crate) const SHOP: OrganizationId = OrganizationId(1);
pub(crate) const SHOWTIMES: [ShowtimeId; 2] = [ShowtimeId(1), ShowtimeId(2)];
pub(crate) const PLAN: PlanId = PlanId(1);
const ROWS: u32 = 10;
const ROW_SEATS: u32 = 30;
pub(crate) const SEATS: u32 = ROWS * ROW_SEATS;
/// The start of every showtime, in ms since 1970. It is long after any run ends.
const STARTS_AT_MS: u64 = 1_900_000_000_000;
/// The shortest hold TTL that `booking` allows.
const HOLD_TTL_MS: u64 = 30_000;
/// Short, so that some orders expire.
const PAYMENT_TIME_MS: u64 = 10_000;

/// Builds a request with an idempotency key, so that it takes effect once however often it is sent.
pub(crate) fn keyed_request(actor: Actor, key: u128, command: Command) -> Request {
    Request { actor, idempotency: Some(Idempotency { key, fingerprint: key, minted: false }), command, origin: None }
}

fn plan() -> Plan {
    let row = |r: u32| Row {
        section: 0,
        label: format!("R{r}").into(),
        first: r * ROW_SEATS,
        len: ROW_SEATS,
        extra: "".into(),
    };
    let seat = |n: u32| Seat {
        id: format!("{}-{}", n / ROW_SEATS, n % ROW_SEATS).into(),
        number: (n % ROW_SEATS).to_string().into(),
        row: n / ROW_SEATS,
        category: 0,
        attributes: 0,
        at: Point { x_milli: (n % ROW_SEATS).cast_signed() * 500, y_milli: (n / ROW_SEATS).cast_signed() * 900 },
        extra: "".into(),
    };
    let mut plan = Plan {
        id: PLAN,
        organization: SHOP,
        venue: VenueId(1),
        name: "hall".into(),
        hash: [7; 32],
        size: Point { x_milli: 50_000, y_milli: 50_000 },
        focal_point: Point { x_milli: 7_500, y_milli: -900 },
        categories: vec![Category { name: "seat".into(), color: "#888888".into(), extra: "".into() }],
        sections: vec![Section { id: "hall".into(), name: "hall".into(), extra: "".into() }],
        rows: (0..ROWS).map(row).collect(),
        seats: (0..SEATS).map(seat).collect(),
        areas: Vec::new(),
        runs: (0..ROWS).map(|r| Run { first: r * ROW_SEATS, len: ROW_SEATS }).collect(),
        by_id: Vec::new(),
        extra: "".into(),
        created_at_ms: 0,
        capacity_of: Added(None),
    };
    plan.build_index();
    plan
}

fn showtime() -> ShowtimeDetails {
    ShowtimeDetails {
        plan: PLAN,
        starts_at_ms: STARTS_AT_MS,
        ends_at_ms: None,
        zone: "Europe/Berlin".into(),
        on_sale_from_ms: None,
        on_sale_until_ms: None,
        hold_ttl_ms: HOLD_TTL_MS,
        max_extensions: 2,
        payment_time_ms: PAYMENT_TIME_MS,
        max_places_per_order: 10,
        max_places_per_buyer: None,
        orphan_rule: OrphanRule::Off,
        orphan_rule_until_percent: 90,
        presales: Added(None),
        only_for: Added(None),
        currency: "EUR".parse().unwrap(),
        prices: Arc::new(Prices {
            tiers: vec![PriceTier {
                id: "seat".into(),
                name: "seat".into(),
                fees: 250,
                categories: vec!["seat".into()],
                types: vec![
                    TicketType { id: "adult".into(), name: "adult".into(), ..TicketType::unnamed(4_500) },
                    TicketType { id: "child".into(), name: "child".into(), ..TicketType::unnamed(2_000) },
                ],
            }],
            fees: vec![Fee { name: "order".into(), amount: FeeAmount::Absolute(100), per: Per::Order }],
            taxes: Vec::new(),
        }),
        state: ShowtimeState::OnSale,
        reason: "".into(),
    }
}

/// The code of a voucher that buyers try more often than its limit of uses allows.
pub(crate) const VOUCHER: &str = "FEW";

fn voucher() -> Command {
    let details = VoucherDetails {
        note: "".into(),
        discount: Some((Discount::Share(3_333), Per::Order)),
        scope: VoucherScope::default(),
        unlocks: false,
        block: None,
        max_uses: Some(12),
        max_uses_per_buyer: None,
        max_tickets: Some(3),
        from_ms: None,
        until_ms: None,
    };
    let (codes, details) = (vec![VOUCHER.into()], Box::new(details));
    Command::CreateVouchers(Box::new(CreateVouchers { first: VoucherId(1), organization: SHOP, codes, details }))
}

fn venue_details() -> VenueDetails {
    VenueDetails {
        name: "House".into(),
        address: "Hill 1".into(),
        city: "Town".into(),
        country: "DE".into(),
        zone: "Europe/Berlin".into(),
        ..VenueDetails::default()
    }
}

fn event_details() -> EventDetails {
    EventDetails {
        title: "Play".into(),
        summary: "".into(),
        description: "".into(),
        category: "theatre".into(),
        tags: Vec::new(),
        languages: vec!["de".into()],
        age_limit: None,
        images: Vec::new(),
        accessibility: "".into(),
        visibility: Visibility::Public,
        refunds: Some(RefundRule { until_before_start_ms: 60_000, keeps_fees: true }),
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

/// The commands that create the catalogue, in order.
pub(crate) fn setup_commands() -> Vec<Command> {
    let mut commands = vec![
        Command::CreateOrganization(CreateOrganization { id: SHOP, name: "Shop".into() }),
        Command::CreateVenue(CreateVenue { id: VenueId(1), organization: SHOP, details: venue_details() }),
        Command::CreateEvent(CreateEvent {
            id: EventId(1),
            organization: SHOP,
            details: event_details(),
            intervals: Added(None),
        }),
        Command::ImportPlan(Arc::new(plan())),
    ];
    commands.extend(SHOWTIMES.map(|id| {
        let create = CreateShowtime { id, organization: SHOP, event: EventId(1), details: showtime(), plan: None };
        Command::CreateShowtime(Box::new(create))
    }));
    commands.push(voucher());
    commands
}

/// The commands that create a second organization. All ids are `id`.
pub(crate) fn museum_commands(id: u128) -> Vec<Command> {
    let (organization, venue, event) = (OrganizationId(id), VenueId(id), EventId(id));
    let mut plan = Plan { id: PlanId(id), organization, venue, ..plan() };
    plan.build_index();
    vec![
        Command::CreateOrganization(CreateOrganization { id: organization, name: "Museum".into() }),
        Command::CreateVenue(CreateVenue { id: venue, organization, details: venue_details() }),
        Command::CreateEvent(CreateEvent { id: event, organization, details: event_details(), intervals: Added(None) }),
        Command::ImportPlan(Arc::new(plan)),
    ]
}

/// A showtime of the organization from [`museum_commands`].
pub(crate) fn museum_showtime(museum: u128, id: ShowtimeId, starts_at_ms: u64) -> Command {
    let (organization, event) = (OrganizationId(museum), EventId(museum));
    let details = ShowtimeDetails { plan: PlanId(museum), starts_at_ms, ..showtime() };
    Command::CreateShowtime(CreateShowtime { id, organization, event, details, plan: None }.into())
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
