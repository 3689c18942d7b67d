//! What an example consists of: a theatre of 138 seats, a play, a matinee for children, and a concert that is nearly sold out.
//! Its words are in a file for each language.

use std::sync::Arc;

use booking::catalogue::{
    EventDetails, EventState, OrphanRule, ShowtimeDetails, ShowtimeState, VenueDetails, Visibility,
};
use booking::command::{
    CreateEvent, CreateShowtimes, CreateVenue, ExampleEvent, ExampleSale, MakeExample, Pay, PlaceHold, PlaceOrder,
    SeatType, ShowtimeTimes,
};
use booking::ids::{EventId, HoldId, OrderId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::money::Currency;
use booking::orders::Buyer;
use booking::plan::{Plan, Run, attribute};
use booking::prices::{PriceTier, Prices, TicketType};
use booking::refunds::RefundRule;
use booking::{Added, limits};
use serde::Deserialize;
use serde_json::json;

use crate::app::App;
use crate::plans::generate;
use crate::problem::{Kind, Problem};
use crate::time::{minute_of_day, minutes_on};

const DAY: u16 = 24 * 60;
const CHILD: &str = "child";
/// A date begins so many minutes from now at least.
const SOON: u16 = 60;

/// The words of a language.
#[derive(Deserialize)]
struct Words {
    venue: VenueWords,
    plan: Box<str>,
    /// Stalls and circle.
    sections: [Box<str>; 2],
    /// Of tickets: full price and child.
    types: [Box<str>; 2],
    events: [EventWords; 3],
    people: Vec<Box<str>>,
}

#[derive(Deserialize)]
struct VenueWords {
    name: Box<str>,
    address: Box<str>,
    city: Box<str>,
}

#[derive(Deserialize)]
struct EventWords {
    title: Box<str>,
    summary: Box<str>,
    description: Box<str>,
    category: Box<str>,
    tags: Vec<Box<str>>,
    age: Option<u8>,
    access: Box<str>,
}

/// An event beside its words.
struct Shape {
    /// In euros: a seat in the stalls and in the circle. Children pay half.
    prices: [i64; 2],
    /// When it begins, in minutes of the day, and how long it is.
    begins: u16,
    minutes: u16,
    /// Its dates, in days from today, and how full each is, in per cent.
    dates: &'static [(u16, usize)],
    /// Whether children come.
    children: bool,
}

const SHAPES: [Shape; 3] = [
    Shape {
        prices: [32, 24],
        begins: 19 * 60 + 30,
        minutes: 120,
        dates: &[(0, 70), (1, 45), (2, 35), (7, 15), (8, 10), (9, 5)],
        children: false,
    },
    Shape {
        prices: [18, 14],
        begins: 15 * 60,
        minutes: 70,
        dates: &[(4, 60), (5, 30), (11, 10), (12, 5)],
        children: true,
    },
    Shape { prices: [28, 22], begins: 20 * 60, minutes: 95, dates: &[(3, 97)], children: false },
];

fn words(language: &str) -> Result<(Words, &'static str), Problem> {
    let (text, language) = match language.split('-').next() {
        Some("de") => (include_str!("de.json"), "de"),
        Some("tr") => (include_str!("tr.json"), "tr"),
        Some(_) | None => (include_str!("en.json"), "en"),
    };
    serde_json::from_str(text).map(|words| (words, language)).map_err(|_| Kind::Internal.problem())
}

/// The command that makes an example for an organization.
pub(super) fn example(
    app: &App,
    organization: OrganizationId,
    language: &str,
    zone: &str,
) -> Result<MakeExample, Problem> {
    let (words, language) = words(language)?;
    let venue = app.mint(VenueId::mint);
    let plan = hall(&words, organization, venue, app.mint(PlanId::mint))?;
    let VenueWords { name, address, city } = words.venue;
    let details = VenueDetails { name, address, city, zone: zone.into(), ..VenueDetails::default() };
    let currency = "EUR".parse().map_err(|_| Kind::Internal.problem())?;
    let (people, sales) = (&words.people, Vec::new());
    let mut making = Making { app, organization, zone, currency, plan: &plan, people, sales };
    let mut events = Vec::new();
    for (of, shape) in words.events.into_iter().zip(&SHAPES) {
        events.push(making.event(of, shape, language, (&words.sections, &words.types)));
    }
    let sales = making.sales;
    let venue = CreateVenue { id: venue, organization, details };
    Ok(MakeExample { organization, venue, plan: Arc::new(plan), events, sales })
}

/// Stalls with an aisle and four wheelchair spaces at the back, and a circle above.
fn hall(words: &Words, organization: OrganizationId, venue: VenueId, id: PlanId) -> Result<Plan, Problem> {
    let [stalls, circle] = &words.sections;
    let hall = json!({"name": words.plan, "sections": [
        {"name": stalls, "rows": 8, "seats": 12, "aisles": [6], "curve_degrees": 25, "categories": [{"category": stalls}],
            "special": [{"row": "H", "seats": ["1", "3", "10", "12"], "attributes": ["wheelchair"]},
                {"row": "H", "seats": ["2", "11"], "attributes": ["companion"]}]},
        {"name": circle, "rows": 3, "seats": 14, "curve_degrees": 30, "categories": [{"category": circle}]}]});
    let hall = serde_json::from_value(hall).map_err(|_| Kind::Internal.problem())?;
    generate::of_hall(&hall, organization, venue, id)
}

struct Making<'a> {
    app: &'a App,
    organization: OrganizationId,
    zone: &'a str,
    currency: Currency,
    plan: &'a Plan,
    people: &'a [Box<str>],
    sales: Vec<ExampleSale>,
}

impl Making<'_> {
    fn event(
        &mut self,
        words: EventWords,
        shape: &Shape,
        language: &str,
        (sections, types): (&[Box<str>; 2], &[Box<str>; 2]),
    ) -> ExampleEvent {
        let (id, organization) = (self.app.mint(EventId::mint), self.organization);
        let details = EventDetails {
            title: words.title,
            summary: words.summary,
            description: words.description,
            category: words.category,
            tags: words.tags,
            languages: vec![language.into()],
            age_limit: words.age,
            images: Vec::new(),
            accessibility: words.access,
            // Nobody who looks for something to see comes across it.
            visibility: Visibility::Unlisted,
            refunds: Some(RefundRule { until_before_start_ms: 86_400_000, keeps_fees: false }),
            questions: Vec::new(),
            state: EventState::Published,
        };
        let dates = self.times(shape);
        for (date, percent) in &dates {
            self.sell(date.id, shape, *percent);
        }
        let times = dates.into_iter().map(|(times, _)| times).collect();
        let details_of_dates = self.details(prices(shape, sections, types));
        let event = CreateEvent { id, organization, details, intervals: Added(None) };
        let showtimes = CreateShowtimes { organization, event: id, details: details_of_dates, plan: None, times };
        ExampleEvent { event, showtimes }
    }

    /// What its dates have in common.
    fn details(&self, prices: Prices) -> ShowtimeDetails {
        ShowtimeDetails {
            plan: self.plan.id,
            starts_at_ms: self.app.now_ms(),
            ends_at_ms: None,
            zone: self.zone.into(),
            on_sale_from_ms: None,
            on_sale_until_ms: None,
            hold_ttl_ms: limits::HOLD_TTL_MS,
            max_extensions: limits::EXTENSIONS,
            payment_time_ms: limits::PAYMENT_TIME_MS,
            max_places_per_order: limits::PLACES_PER_ORDER,
            max_places_per_buyer: None,
            orphan_rule: OrphanRule::Off,
            orphan_rule_until_percent: limits::ORPHAN_RULE_UNTIL_PERCENT,
            currency: self.currency,
            prices: Arc::new(prices),
            state: ShowtimeState::OnSale,
            reason: "".into(),
        }
    }

    /// Its dates by the clocks of the venue, each with how full it is; not one that would begin in a moment.
    fn times(&self, shape: &Shape) -> Vec<(ShowtimeTimes, usize)> {
        let now_ms = self.app.now_ms();
        let now = minute_of_day(now_ms, self.zone);
        let ahead = |day: u16| (day * DAY + shape.begins).checked_sub(now).filter(|minutes| *minutes >= SOON);
        let dates = shape.dates.iter().filter_map(|(day, percent)| {
            let minutes = ahead(*day)?;
            let times = ShowtimeTimes {
                id: self.app.mint(ShowtimeId::mint),
                starts_at_ms: minutes_on(now_ms, self.zone, minutes),
                ends_at_ms: Some(minutes_on(now_ms, self.zone, minutes + shape.minutes)),
                on_sale_from_ms: None,
                on_sale_until_ms: None,
            };
            Some((times, *percent))
        });
        dates.collect()
    }

    /// Sells so many per cent of a date's seats, to parties of two to four all over the house. Spaces for wheelchairs stay free.
    fn sell(&mut self, showtime: ShowtimeId, shape: &Shape, percent: usize) {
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
        // 37 and 100 have no divisor in common: each hundred has every remainder once.
        let sold = parties.into_iter().enumerate().filter(|(n, _)| n * 37 % 100 < percent);
        for (_, seats) in sold.filter(|(_, seats)| !seats.clone().any(is_special)) {
            let sale = self.sale(showtime, seats.collect(), shape.children);
            self.sales.push(sale);
        }
    }

    fn sale(&self, showtime: ShowtimeId, seats: Vec<u32>, children: bool) -> ExampleSale {
        let name = self.people.get(self.sales.len() % self.people.len().max(1)).cloned().unwrap_or_default();
        // Everybody but the first is a child.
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
        };
        let order = PlaceOrder {
            id: self.app.mint(OrderId::mint),
            organization: Some(self.organization),
            holds: vec![id],
            // Nobody gets an e-mail.
            buyer: Buyer { name, ..Buyer::default() },
            pay: Pay::Cash,
            voucher: None,
            answers: Vec::new(),
            beyond_limit: false,
        };
        ExampleSale { hold, order }
    }
}

/// A tier for each section, with a price for children.
fn prices(shape: &Shape, sections: &[Box<str>; 2], types: &[Box<str>; 2]) -> Prices {
    let [full, child] = types;
    let tier = |(id, (name, euros)): (&str, (&str, i64))| PriceTier {
        id: id.into(),
        name: name.into(),
        fees: 0,
        categories: vec![name.into()],
        types: vec![
            TicketType { id: "full".into(), name: full.clone(), ..TicketType::unnamed(euros * 100) },
            TicketType { id: CHILD.into(), name: child.clone(), ..TicketType::unnamed(euros * 50) },
        ],
    };
    let tiers =
        ["stalls", "circle"].into_iter().zip(sections.iter().map(|name| &**name).zip(shape.prices)).map(tier).collect();
    Prices { tiers, fees: Vec::new(), taxes: Vec::new() }
}
