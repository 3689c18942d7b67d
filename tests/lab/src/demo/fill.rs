//! Putting the demo's content into a cluster through the REST interface. Every request carries a key of its own name,
//! so that a demo that was interrupted goes on where it was.

use std::collections::BTreeMap;

use anyhow::Context as _;
use client::{Address, Rest, text};
use serde_json::{Value, json};

use super::content::{self, DemoEvent, DemoOrganization, DemoTier, DemoVenue};
use super::{Other, posters};

/// Prices are in steps of half a euro.
const STEP: i64 = 50;
/// Buyers may return tickets until a day before.
const REFUNDS_UNTIL_MINUTES: u32 = 24 * 60;
/// Who waits for what is sold out, and for how many tickets.
const WAITING: [(&str, u32); 5] = [("Mira", 2), ("Emre", 1), ("Jonas", 2), ("Defne", 3), ("Clara", 1)];

/// A hall in its house: with the plan, or its venue's id and areas.
struct Hall<'a> {
    /// The members of a showtime that say where it is.
    place: Value,
    venue: &'a DemoVenue,
    tiers: &'a [DemoTier],
}

/// Makes what the programme names and puts all on sale. `key` is of the first organization, and of the whole cluster.
/// Dates count from `now_s`, in seconds since 1970: the same in every attempt, or a key would stand for two requests.
/// Answers the organizations after the first.
pub(super) async fn fill(address: &Address, key: &str, now_s: u64) -> anyhow::Result<Vec<Other>> {
    let mut others = Vec::new();
    let programme = content::programme()?;
    let mut operator = Rest::new(address.clone(), Some(key));
    for (n, organization) in programme.organization.iter().enumerate() {
        let made;
        let key = if n == 0 {
            key
        } else {
            let body = json!({"name": organization.name});
            let answer = operator.post_once("/api/v1/organizations", &body, &format!("demo-organization-{n}")).await?;
            made = text(&answer, "key");
            others.push(Other {
                name: organization.name.clone(),
                organization: text(&answer, "id"),
                key: made.clone(),
            });
            &made
        };
        let mut staff = Staff {
            rest: Rest::new(address.clone(), Some(key)),
            pictures: Rest::new(address.clone(), Some(key)).with_header("content-type", "image/webp"),
            now_s,
        };
        staff.fill(organization).await.with_context(|| organization.name.clone())?;
    }
    Ok(others)
}

/// Staff of one organization at work.
struct Staff {
    rest: Rest,
    pictures: Rest,
    now_s: u64,
}

impl Staff {
    async fn fill(&mut self, organization: &DemoOrganization) -> anyhow::Result<()> {
        let mut halls = BTreeMap::new();
        for venue in &organization.venue {
            let id = self.make_venue(venue, &mut halls).await?;
            let looks = json!({"accent": organization.accent, "email": organization.email});
            self.rest.patch(&format!("/api/v1/organizations/{id}"), &looks).await?;
        }
        for (n, event) in organization.event.iter().enumerate() {
            let hall = halls.get(event.hall.as_str()).with_context(|| format!("no hall {}", event.hall))?;
            self.make_event(organization, event, hall, n).await.with_context(|| event.title.clone())?;
        }
        Ok(())
    }

    /// Answers whose it is.
    async fn make_venue<'a>(
        &mut self,
        venue: &'a DemoVenue,
        halls: &mut BTreeMap<&'a str, Hall<'a>>,
    ) -> anyhow::Result<String> {
        let body = json!({
            "name": venue.name, "address": venue.address, "city": venue.city, "country": venue.country,
            "zone": venue.zone, "geo": venue.geo,
        });
        let made = self.rest.post_once("/api/v1/venues", &body, &key("venue", &venue.name)).await?;
        let id = text(&made, "id");
        for hall in &venue.hall {
            let path = format!("/api/v1/venues/{id}/plans");
            let key = key("plan", &hall.name);
            let place = match &hall.plan {
                Some(name) => {
                    let bytes = content::plan(name).with_context(|| format!("no plan {name}"))?;
                    json!({"plan": text(&self.rest.post_bytes(&path, bytes, &key).await?, "id")})
                }
                None => json!({"venue": id, "areas": hall.areas}),
            };
            halls.insert(&hall.name, Hall { place, venue, tiers: &hall.tiers });
        }
        let mut views = Vec::new();
        for (section, name) in &venue.views {
            let picture = posters::view(name).with_context(|| format!("no view {name}"))?;
            let image = text(&self.pictures.post_bytes("/api/v1/images", picture, &key("view", name)).await?, "id");
            let alt = format!("The stage, seen from {section}");
            views.push(json!({"section": section, "picture": {"image": image, "alt": alt}}));
        }
        if !views.is_empty() {
            self.rest.put(&format!("/api/v1/venues/{id}/views"), &json!({"views": views})).await?;
        }
        Ok(text(&made, "organization"))
    }

    async fn make_event(
        &mut self,
        organization: &DemoOrganization,
        event: &DemoEvent,
        at: &Hall<'_>,
        n: usize,
    ) -> anyhow::Result<()> {
        let picture = self.hang_up(event).await?;
        let alt = format!("Poster: {}", event.title);
        let body = json!({
            "title": event.title, "summary": event.summary, "description": event.description,
            "category": event.category, "tags": event.tags, "languages": event.languages,
            "accessibility": at.venue.accessibility, "images": [{"image": picture, "alt": alt}],
            "questions": event.questions, "refunds": {"until_minutes_before_start": REFUNDS_UNTIL_MINUTES},
            "age_limit": event.age_limit, "intervals": event.intervals,
        });
        let made = self.rest.post_once("/api/v1/events", &body, &key("event", &event.title)).await?;
        let id = text(&made, "id");
        let mut showtime = json!({
            "zone": at.venue.zone, "orphan_rule": event.orphan_rule, "state": "on_sale",
            "price_tiers": tiers(at.tiers, event, &organization.currency),
            "taxes": [{"name": organization.tax.name, "basis_points": organization.tax.basis_points, "included": true}],
        });
        if let (Some(showtime), Value::Object(place)) = (showtime.as_object_mut(), &at.place) {
            showtime.extend(place.clone());
        }
        let opens = event.on_sale.as_deref().and_then(content::day_and_time);
        if let (Some((day, time)), Some(showtime)) = (opens, showtime.as_object_mut()) {
            let from = format!("{}T{time}:00Z", client::on_day(self.now_s, day));
            showtime.insert("on_sale_from".to_owned(), from.into());
        }
        let plays = event.plays.iter().filter_map(|play| content::day_and_time(play));
        let plays: Vec<String> =
            plays.map(|(day, time)| format!("{}T{time}", client::on_day(self.now_s, day))).collect();
        let minutes = event.minutes.unwrap_or(90 + 30 * (n % 3));
        let series = json!({"showtime": showtime, "extra": plays, "duration_minutes": minutes});
        let path = format!("/api/v1/events/{id}/showtimes/series");
        let made = self.rest.post_once(&path, &series, &key("showtimes", &event.title)).await?;
        self.rest.patch(&format!("/api/v1/events/{id}"), &json!({"state": "published"})).await?;
        let showtimes = made.get("showtimes").and_then(Value::as_array).into_iter().flatten();
        for (showtime, percent) in showtimes.zip(&event.sold) {
            let id = text(showtime, "id");
            self.sell(&id, *percent).await?;
            if *percent == 100 {
                self.wait_for(&id, event.waiting).await?;
            }
        }
        Ok(())
    }

    /// Takes the event's poster in; answers its id.
    async fn hang_up(&mut self, event: &DemoEvent) -> anyhow::Result<String> {
        let poster = posters::find(&event.poster).with_context(|| format!("no poster {}", event.poster))?;
        let key = key("poster", &event.poster);
        let id = text(&self.pictures.post_bytes("/api/v1/images", poster, &key).await?, "id");
        let focus = json!({"focus": {"x": event.focus.0, "y": event.focus.1}});
        self.rest.patch(&format!("/api/v1/images/{id}"), &focus).await?;
        Ok(id)
    }

    /// Puts so many people on the waitlist of a showtime.
    async fn wait_for(&mut self, showtime: &str, people: usize) -> anyhow::Result<()> {
        for (name, quantity) in WAITING.iter().cycle().take(people) {
            let buyer = json!({"name": name, "email": format!("{}@example.org", name.to_lowercase())});
            let path = format!("/api/v1/showtimes/{showtime}/waitlist");
            let wishes = json!({"buyer": buyer, "quantity": quantity});
            self.rest.post_once(&path, &wishes, &key("waits", &format!("{showtime}{name}"))).await?;
        }
        Ok(())
    }

    /// Sells a part of a showtime's places, in per cent, at the box office.
    async fn sell(&mut self, showtime: &str, percent: u64) -> anyhow::Result<()> {
        let availability = self.rest.get(&format!("/api/v1/showtimes/{showtime}/availability")).await?;
        // All of them, so that a demo that goes on asks for the same again.
        let places =
            |state: &str| availability.pointer(&format!("/places/{state}")).and_then(Value::as_u64).unwrap_or(0);
        let all = places("free") + places("held") + places("sold");
        let mut left = (all * percent).div_ceil(100);
        for n in 0_u32.. {
            let quantity = left.min(10);
            if quantity == 0 {
                break;
            }
            let wanted = json!({"best_available": {"quantity": quantity}});
            let path = format!("/api/v1/showtimes/{showtime}/holds");
            let hold = self.rest.post_once(&path, &wanted, &key(&format!("hold-{n}"), showtime)).await?;
            let cash = json!({"method": "box_office", "kind": "cash"});
            let buyer = json!({"name": format!("Subscriber {}", n + 1)});
            let order = json!({"holds": [text(&hold, "id")], "buyer": buyer, "payment": cash});
            self.rest.post_once("/api/v1/orders", &order, &key(&format!("order-{n}"), showtime)).await?;
            left -= quantity;
        }
        Ok(())
    }
}

fn tiers(of: &[DemoTier], event: &DemoEvent, currency: &str) -> Vec<Value> {
    let money = |cents: i64| json!({"amount": cents, "currency": currency});
    let price = |of: i64, percent: i64| money(of * event.percent / 100 * percent / 100 / STEP * STEP);
    let tier = |t: &DemoTier| {
        let mut tier = json!({"id": t.id, "name": t.name, "fees": money(t.fees), "categories": t.categories});
        let (member, value) = match &event.reduced {
            None => ("price", price(t.price, 100)),
            Some(reduced) => {
                let full = json!({"id": "full", "name": full_price(event), "price": price(t.price, 100)});
                let less = json!({"id": reduced.id, "name": reduced.name, "price": price(t.price, reduced.percent)});
                ("ticket_types", json!([full, less]))
            }
        };
        if let Some(tier) = tier.as_object_mut() {
            tier.insert(member.to_owned(), value);
        }
        tier
    };
    of.iter().map(tier).collect()
}

/// What a ticket that is not reduced is called where the event is at home.
fn full_price(event: &DemoEvent) -> &'static str {
    match event.languages.first().map_or("", String::as_str) {
        "de" => "Normalpreis",
        "tr" => "Tam",
        _ => "Full price",
    }
}

/// The key of a request: visible ASCII only.
fn key(what: &str, name: &str) -> String {
    let name: String = name.chars().filter(char::is_ascii_alphanumeric).collect();
    format!("demo-{what}-{name}")
}
