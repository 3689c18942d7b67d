//! The content of the example: a theatre with 138 seats, a play, a children's matinee and a concert that is nearly sold
//! out. Its texts are in the `example` section of `translations`.

use std::sync::Arc;

use booking::catalogue::plans::{Plan, Run, attribute};
use booking::catalogue::prices::{PriceTier, Prices, TicketType};
use booking::catalogue::{
    EventDetails, EventState, OrphanRule, ShowtimeDetails, ShowtimeState, VenueDetails, Visibility,
};
use booking::command::{
    CreateEvent, CreateShowtimes, CreateVenue, ExampleEvent, ExampleSale, MakeExample, Pay, PlaceHold, PlaceOrder,
    SeatType, ShowtimeTimes,
};
use booking::finance::money::Currency;
use booking::finance::refunds::RefundRule;
use booking::ids::{EventId, HoldId, OrderId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::selling::orders::Buyer;
use booking::{Added, limits};
use documents::time::{add_wall_minutes, minute_of_day};
use plan_import::generate;
use serde_json::json;
use translations::{Example, ExampleEvents, ExampleSections, ExampleVenue};

use crate::app::App;
use crate::http::problem::{Kind, Problem};

const MINUTES_PER_DAY: u16 = 24 * 60;
const CHILD: &str = "child";
/// Example showtimes that would start sooner than this from now are left out.
const LEAD_MINUTES_MIN: u16 = 60;

/// The language-independent data of an example event.
struct EventSpec {
    category: &'static str,
    age_limit: Option<u8>,
    /// The prices of a seat in the stalls and in the circle, in euros. Children pay half.
    prices: [i64; 2],
    /// The start, in minutes after midnight.
    start_minute: u16,
    duration_minutes: u16,
    /// For each showtime, the days from today and the percentage of seats sold.
    showtimes: &'static [(u16, usize)],
    /// Whether orders include children's tickets.
    has_children: bool,
}

/// In the same order as the events in the language files.
const EVENT_SPECS: [EventSpec; 3] = [
    EventSpec {
        category: "theatre",
        age_limit: Some(12),
        prices: [32, 24],
        start_minute: 19 * 60 + 30,
        duration_minutes: 120,
        showtimes: &[(0, 70), (1, 45), (2, 35), (7, 15), (8, 10), (9, 5)],
        has_children: false,
    },
    EventSpec {
        category: "children",
        age_limit: Some(5),
        prices: [18, 14],
        start_minute: 15 * 60,
        duration_minutes: 70,
        showtimes: &[(4, 60), (5, 30), (11, 10), (12, 5)],
        has_children: true,
    },
    EventSpec {
        category: "concert",
        age_limit: None,
        prices: [28, 22],
        start_minute: 20 * 60,
        duration_minutes: 95,
        showtimes: &[(3, 97)],
        has_children: false,
    },
];

/// Builds the command that creates the example for an organization.
pub(super) fn example_command(
    app: &App,
    organization: OrganizationId,
    language: &str,
    zone: &str,
) -> Result<MakeExample, Problem> {
    let code = language.split('-').next().unwrap_or_default();
    let texts = translations::find(code).unwrap_or(translations::ENGLISH).example;
    let venue = app.mint(VenueId::mint);
    let plan = seating_plan(texts, organization, venue, app.mint(PlanId::mint))?;
    let ExampleVenue { name, address, city } = texts.venue;
    let details = VenueDetails {
        name: name.into(),
        address: address.into(),
        city: city.into(),
        zone: zone.into(),
        ..VenueDetails::default()
    };
    let currency = "EUR".parse().map_err(|_| Kind::Internal.problem())?;
    let mut builder = ExampleBuilder { app, organization, zone, currency, plan: &plan, texts, sales: Vec::new() };
    let events =
        texts.events.iter().zip(&EVENT_SPECS).map(|(event_texts, spec)| builder.event(event_texts, spec)).collect();
    let sales = builder.sales;
    let venue = CreateVenue { id: venue, organization, details };
    Ok(MakeExample { organization, venue, plan: Arc::new(plan), events, sales })
}

/// The seating plan: stalls with an aisle and four wheelchair spaces at the back, and a circle above.
fn seating_plan(texts: &Example, organization: OrganizationId, venue: VenueId, id: PlanId) -> Result<Plan, Problem> {
    let ExampleSections { stalls, circle } = texts.sections;
    let hall = json!({"name": texts.plan, "sections": [
        {"name": stalls, "rows": 8, "seats": 12, "aisles": [6], "curve_degrees": 25, "categories": [{"category": stalls}],
            "special": [{"row": "H", "seats": ["1", "3", "10", "12"], "attributes": ["wheelchair"]},
                {"row": "H", "seats": ["2", "11"], "attributes": ["companion"]}]},
        {"name": circle, "rows": 3, "seats": 14, "curve_degrees": 30, "categories": [{"category": circle}]}]});
    let hall = serde_json::from_value(hall).map_err(|_| Kind::Internal.problem())?;
    Ok(generate::plan_from_hall(&hall, organization, venue, id)?)
}

struct ExampleBuilder<'a> {
    app: &'a App,
    organization: OrganizationId,
    zone: &'a str,
    currency: Currency,
    plan: &'a Plan,
    texts: &'a Example,
    sales: Vec<ExampleSale>,
}

impl ExampleBuilder<'_> {
    fn event(&mut self, texts: &ExampleEvents, spec: &EventSpec) -> ExampleEvent {
        let (id, organization) = (self.app.mint(EventId::mint), self.organization);
        let details = EventDetails {
            title: texts.title.into(),
            summary: texts.summary.into(),
            description: texts.description.into(),
            category: spec.category.into(),
            tags: texts.tags.iter().map(|&tag| tag.into()).collect(),
            languages: vec![self.texts.language.into()],
            age_limit: spec.age_limit,
            images: Vec::new(),
            accessibility: texts.accessibility.into(),
            // Keeps the example out of public listings and search.
            visibility: Visibility::Unlisted,
            refunds: Some(RefundRule { until_before_start_ms: 86_400_000, keeps_fees: false }),
            questions: Vec::new(),
            state: EventState::Published,
            descriptions: Added(None),
            summaries: Added(None),
            timed_entry: Added(None),
            exchanges: Added(None),
            resale: Added(None),
            resale_same_price: Added(None),
        };
        let dates = self.times(spec);
        for (date, percent) in &dates {
            self.sell(date.id, spec, *percent);
        }
        let times = dates.into_iter().map(|(times, _)| times).collect();
        let showtime_details = self.details(prices(spec, self.texts));
        let event = CreateEvent { id, organization, details, intervals: Added(None) };
        let showtimes = CreateShowtimes { organization, event: id, details: showtime_details, plan: None, times };
        ExampleEvent { event, showtimes }
    }

    /// The details that all showtimes of an event share.
    fn details(&self, prices: Prices) -> ShowtimeDetails {
        ShowtimeDetails {
            plan: self.plan.id,
            starts_at_ms: self.app.now_ms(),
            ends_at_ms: None,
            zone: self.zone.into(),
            on_sale_from_ms: None,
            on_sale_until_ms: None,
            hold_ttl_ms: limits::HOLD_TTL_MS,
            max_extensions: self.app.cluster.state().usual_extensions(),
            payment_time_ms: limits::PAYMENT_TIME_MS,
            max_places_per_order: limits::PLACES_PER_ORDER,
            max_places_per_buyer: None,
            orphan_rule: OrphanRule::Off,
            orphan_rule_until_percent: limits::ORPHAN_RULE_UNTIL_PERCENT,
            currency: self.currency,
            prices: Arc::new(prices),
            state: ShowtimeState::OnSale,
            reason: "".into(),
            presales: Added(None),
            only_for: Added(None),
        }
    }

    /// The event's showtimes in the venue's time zone, each with its percentage sold. Skips any that would start too
    /// soon.
    fn times(&self, spec: &EventSpec) -> Vec<(ShowtimeTimes, usize)> {
        let now_ms = self.app.now_ms();
        let now = minute_of_day(now_ms, self.zone);
        let ahead = |day: u16| {
            (day * MINUTES_PER_DAY + spec.start_minute).checked_sub(now).filter(|minutes| *minutes >= LEAD_MINUTES_MIN)
        };
        let dates = spec.showtimes.iter().filter_map(|(day, percent)| {
            let minutes = ahead(*day)?;
            let times = ShowtimeTimes {
                id: self.app.mint(ShowtimeId::mint),
                starts_at_ms: add_wall_minutes(now_ms, self.zone, minutes),
                ends_at_ms: Some(add_wall_minutes(now_ms, self.zone, minutes + spec.duration_minutes)),
                on_sale_from_ms: None,
                on_sale_until_ms: None,
            };
            Some((times, *percent))
        });
        dates.collect()
    }

    /// Sells `percent` of a showtime's seats to parties of two to four, spread over the hall. Wheelchair and companion
    /// seats stay free.
    fn sell(&mut self, showtime: ShowtimeId, spec: &EventSpec, percent: usize) {
        let is_special = |seat: u32| {
            let attributes = self.plan.seats.get(seat as usize).map_or(0, |seat| seat.attributes);
            attributes & (attribute::WHEELCHAIR | attribute::COMPANION) != 0
        };
        let mut parties = Vec::new();
        for Run { first, len } in &self.plan.runs {
            let (mut at, end) = (*first, first + len);
            while at < end {
                let next = end.min(at + 2 + at % 3);
                parties.push(at..next);
                at = next;
            }
        }
        // 37 is coprime to 100, so exactly `percent` of every 100 consecutive parties are picked, scattered over the
        // hall.
        let sold = parties.into_iter().enumerate().filter(|(n, _)| n * 37 % 100 < percent);
        for (_, seats) in sold.filter(|(_, seats)| !seats.clone().any(is_special)) {
            let sale = self.sale(showtime, seats.collect(), spec.has_children);
            self.sales.push(sale);
        }
    }

    fn sale(&self, showtime: ShowtimeId, seats: Vec<u32>, children: bool) -> ExampleSale {
        let names = self.texts.customers;
        let name = names.get(self.sales.len() % names.len().max(1)).copied().unwrap_or_default().into();
        // Everyone in the party except the first person is a child.
        let children = seats.iter().skip(1).filter(|_| children);
        let types = children.map(|seat| SeatType { seat: *seat, ticket_type: CHILD.into() }).collect();
        let (id, plan) = (self.app.mint(HoldId::mint), self.plan.id);
        let hold = PlaceHold {
            id,
            showtime,
            plan,
            seats,
            best: None,
            areas: Vec::new(),
            types,
            voucher: None,
            access: Added(None),
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        };
        let order = PlaceOrder {
            id: self.app.mint(OrderId::mint),
            organization: Some(self.organization),
            holds: vec![id],
            // No e-mail address, so that no message is sent.
            buyer: Buyer { name, ..Buyer::default() },
            pay: Pay::Cash,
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
        };
        ExampleSale { hold, order }
    }
}

/// One tier for each section, with a full price and a child price.
fn prices(spec: &EventSpec, texts: &Example) -> Prices {
    let (sections, types) = (&texts.sections, &texts.ticket_types);
    let [stalls_euros, circle_euros] = spec.prices;
    let tier = |id: &str, name: &str, euros: i64| PriceTier {
        id: id.into(),
        name: name.into(),
        fees: 0,
        categories: vec![name.into()],
        types: vec![
            TicketType { id: "full".into(), name: types.full_price.into(), ..TicketType::unnamed(euros * 100) },
            TicketType { id: CHILD.into(), name: types.child.into(), ..TicketType::unnamed(euros * 50) },
        ],
    };
    let tiers = vec![tier("stalls", sections.stalls, stalls_euros), tier("circle", sections.circle, circle_euros)];
    Prices { tiers, fees: Vec::new(), taxes: Vec::new() }
}
