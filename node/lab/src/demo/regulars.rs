//! The demo's regular customers, who fill an earlier production and the one that is playing now. Some follow a
//! newsletter, and tonight has something for each list on the sheet for front of house.

use anyhow::Context as _;
use client::{RestClient, items, text};
use serde_json::{Value, json};

use super::HISTORY_DAYS;
use super::content::{TONIGHT, day_and_time};
use super::sales::order_days_ago;

const FIRST_NAMES: [&str; 13] = [
    "Agnes", "Bruno", "Cemre", "Dora", "Elias", "Frieda", "Georg", "Hanna", "Ivo", "Judith", "Konrad", "Lale", "Milan",
];
const LAST_NAMES: [&str; 14] = [
    "Achleitner",
    "Berger",
    "Çelik",
    "Dvořák",
    "Eder",
    "Farkas",
    "Grünwald",
    "Horvat",
    "Jansen",
    "Kofler",
    "Leitner",
    "Moser",
    "Okafor",
    "Pichler",
];
const PARTY_SIZES: [u64; 5] = [2, 4, 3, 6, 4];
/// The source and name of each campaign, and how many days ago it began. It sells for a week.
const CAMPAIGNS: [(&str, &str, u64); 3] =
    [("newsletter", "new-season", 24), ("instagram", "trailer", 14), ("newsletter", "last-seats", 6)];
const HOUSE_SEATS_MINUTES: u32 = 120;

#[derive(Debug, Clone, Copy)]
enum Kind {
    Plain,
    AccessNeeds(&'static str),
    Comps(&'static str),
    School(&'static str),
    Pickup,
    IntervalDrinks,
    Reservation,
    HouseSeats,
}

/// The days ago, kind and number of places.
const TONIGHT_EXAMPLES: [(u64, Kind, u64); 11] = [
    (27, Kind::HouseSeats, 4),
    (25, Kind::School("Schauspielschule Donaukanal"), 10),
    (12, Kind::AccessNeeds("Hard of hearing: please have a headset ready."), 2),
    (8, Kind::AccessNeeds("Comes with a guide dog, and would like to be seated early."), 2),
    (6, Kind::Comps("Press"), 2),
    (5, Kind::IntervalDrinks, 2),
    (4, Kind::Pickup, 2),
    (3, Kind::Reservation, 3),
    (2, Kind::IntervalDrinks, 3),
    (1, Kind::Pickup, 1),
    (1, Kind::Reservation, 2),
];

#[derive(Debug)]
struct Booking {
    showtime: String,
    days_ago: u64,
    places: u64,
    customer: usize,
    kind: Kind,
}

#[derive(Debug, Default)]
pub(super) struct Regulars {
    bookings: Vec<Booking>,
    customers: usize,
}

impl Regulars {
    /// Plans the sale of about this many tickets. `play` is as in the programme, and nights come in their order.
    pub(super) fn add_night(&mut self, showtime: &str, play: &str, tickets: u64) {
        let day = day_and_time(play).map_or(0, |(day, _)| day);
        // Dates are in UTC and times are local, so the day before is the last that surely lies before the show.
        let last_days_ago = if day < 0 { day.unsigned_abs() + 1 } else { 0 };
        let orders = tickets * PARTY_SIZES.len() as u64 / PARTY_SIZES.iter().sum::<u64>();
        let (known, stagger) = (self.customers, self.bookings.len() as u64);
        for (nth, places) in (0..orders).zip(PARTY_SIZES.into_iter().cycle()) {
            let earlier = order_days_ago(nth, orders, stagger) * (HISTORY_DAYS - last_days_ago) / HISTORY_DAYS;
            // Two in five have been before, unless this is the same production.
            let returning = (self.bookings.len() * 7).checked_rem(known / 2).filter(|_| nth % 5 < 2 && day > -7);
            self.add(showtime, (last_days_ago + earlier, Kind::Plain, places), returning);
        }
        if play == TONIGHT {
            for example in TONIGHT_EXAMPLES {
                self.add(showtime, example, None);
            }
        } else if day == 4 {
            self.add(showtime, (9, Kind::Reservation, 10), None);
            self.add(showtime, (5, Kind::Reservation, 8), None);
        }
    }

    fn add(&mut self, showtime: &str, (days_ago, kind, places): (u64, Kind, u64), returning: Option<usize>) {
        let customer = returning.unwrap_or(self.customers);
        self.customers += usize::from(returning.is_none());
        self.bookings.push(Booking { showtime: showtime.to_owned(), days_ago, places, customer, kind });
    }

    /// Makes the bookings that are planned for this day. `drink` is an extra, as the API returned it.
    pub(super) async fn sell(&self, rest: &mut RestClient, days_ago: u64, drink: Option<&Value>) -> anyhow::Result<()> {
        for (number, booking) in self.bookings.iter().enumerate().filter(|(_, one)| one.days_ago == days_ago) {
            booking.send(rest, number, drink).await.with_context(|| format!("{booking:?}"))?;
        }
        Ok(())
    }
}

impl Booking {
    fn buyer(&self) -> (String, String) {
        let pick = |names: &[&'static str]| names.get(self.customer % names.len()).copied().unwrap_or_default();
        let name = if let Kind::School(name) = self.kind {
            name.to_owned()
        } else {
            format!("{} {}", pick(&FIRST_NAMES), pick(&LAST_NAMES))
        };
        // These numbers are reserved for fiction.
        (name, format!("+44 20 7946 0{:03}", self.customer))
    }

    async fn send(&self, rest: &mut RestClient, number: usize, drink: Option<&Value>) -> anyhow::Result<()> {
        let (key, showtime) = (|step: &str| format!("demo-regular-{step}-{number}"), &self.showtime);
        let wanted = json!({"best_available": {"quantity": self.places}});
        let response =
            rest.post_with_key(&format!("/api/v1/showtimes/{showtime}/holds"), &wanted, &key("hold")).await?;
        let (hold, (name, phone)) = (text(&response, "id"), self.buyer());
        let campaign = CAMPAIGNS.iter().find(|(.., began)| (began.saturating_sub(6)..=*began).contains(&self.days_ago));
        let campaign = campaign.filter(|_| number.is_multiple_of(3) && matches!(self.kind, Kind::Plain));
        let (mut waiver, mut extras) = (Value::Null, Vec::new());
        let mut payment = json!({"method": "box_office", "tenders": [{"method": "card"}]});
        match self.kind {
            Kind::HouseSeats => {
                rest.delete(&format!("/api/v1/holds/{hold}")).await?;
                let places: Vec<_> = items(&response, "places").iter().map(|place| text(place, "id")).collect();
                let block = json!({
                    "showtimes": [showtime], "places": places, "reason": "House seats",
                    "release_minutes_before": HOUSE_SEATS_MINUTES,
                });
                rest.post_with_key("/api/v1/blocks", &block, &key("block")).await?;
                return Ok(());
            }
            Kind::Reservation => {
                let reservation = json!({"hold": hold, "name": name, "phone": phone, "minutes_before": 15});
                rest.post_with_key("/api/v1/reservations", &reservation, &key("reserve")).await?;
                return Ok(());
            }
            Kind::Comps(reason) => {
                (waiver, payment) = (json!({"reason": reason}), json!({"method": "box_office", "kind": "comp"}));
            }
            Kind::IntervalDrinks => extras.extend(drink.map(|drink| {
                let variant = items(drink, "variants").iter().cycle().nth(number).map(|variant| text(variant, "name"));
                json!({"id": text(drink, "id"), "variant": variant, "quantity": self.places})
            })),
            Kind::Plain | Kind::AccessNeeds(_) | Kind::School(_) | Kind::Pickup => {}
        }
        let order = json!({
            "holds": [hold], "buyer": {"name": name, "phone": phone}, "payment": payment, "waiver": waiver,
            "extras": extras, "utm_source": campaign.map(|one| one.0), "utm_campaign": campaign.map(|one| one.1),
        });
        let order = rest.post_with_key("/api/v1/orders", &order, &key("order")).await?;
        let customer = format!("/api/v1/customers/{}", text(&order, "customer"));
        match self.kind {
            Kind::AccessNeeds(needs) => rest.patch(&customer, &json!({"access_needs": needs})).await?,
            Kind::School(_) => rest.patch(&customer, &json!({"institution": true})).await?,
            Kind::Pickup => {
                let path = format!("/api/v1/orders/{}/pickup", text(&order, "id"));
                rest.put(&path, &json!({"pickup": "waiting"})).await?
            }
            Kind::Plain | Kind::Comps(_) | Kind::IntervalDrinks | Kind::Reservation | Kind::HouseSeats => order,
        };
        Ok(())
    }
}
