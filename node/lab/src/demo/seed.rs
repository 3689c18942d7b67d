//! Seeds a cluster with the demo's content through the REST API. Idempotency keys are derived from the names of the
//! things created, so an interrupted demo can resume.

use std::collections::BTreeMap;

use anyhow::Context as _;
use client::{Address, RestClient, items, text};
use futures_util::future::try_join_all;
use serde_json::{Map, Value, json};

use super::HISTORY_DAYS;
use super::content::{self, DemoEvent, DemoOrganization, DemoTier, DemoVenue};
use super::regulars::Regulars;
use super::renewal::{self, Seasons};
use super::sales::{PROMO_CODE, SalesPlan};
use super::{OtherOrganization, festival, members, posters};
use crate::local::clock::LaggingClock;

/// Prices are rounded down to a multiple of half a euro.
const PRICE_STEP_CENTS: i64 = 50;
/// Buyers may return tickets until one day before the show.
const REFUNDS_UNTIL_MINUTES: u32 = 24 * 60;
/// Names and ticket quantities for the waitlists of sold-out showtimes.
const WAITLIST_ENTRIES: [(&str, u32); 5] = [("Mira", 2), ("Emre", 1), ("Jonas", 2), ("Defne", 3), ("Clara", 1)];

/// What the showtimes in a hall need, once the hall's venue has been created.
struct Hall<'a> {
    /// The showtime's fields that specify its location: either `plan`, or `venue` and `areas`.
    location: Value,
    venue: &'a DemoVenue,
    tiers: &'a [DemoTier],
}

/// Puts the programme on sale, and makes the sales of the past weeks. Returns the organizations after the first.
///
/// `key` is the first organization's API key, which also has operator rights. Dates are relative to `now_s`, a Unix
/// time in seconds. It must be the same in every attempt, or an idempotency key would be reused for a different
/// request.
pub(super) async fn seed(
    address: &Address,
    key: &str,
    now_s: u64,
    clock: &LaggingClock,
) -> anyhow::Result<Vec<OtherOrganization>> {
    let (mut others, mut seeders) = (Vec::new(), Vec::new());
    let programme = content::programme()?;
    let mut operator = RestClient::new(address.clone(), Some(key));
    for (n, organization) in programme.organization.iter().enumerate() {
        let new_api_key;
        let key = if n == 0 {
            key
        } else {
            let body = json!({"name": organization.name});
            let response =
                operator.post_with_key("/api/v1/organizations", &body, &format!("demo-organization-{n}")).await?;
            new_api_key = text(&response, "key");
            others.push(OtherOrganization {
                name: organization.name.clone(),
                organization: text(&response, "id"),
                key: new_api_key.clone(),
            });
            &new_api_key
        };
        let mut seeder = Seeder {
            rest: RestClient::new(address.clone(), Some(key)),
            pictures: RestClient::new(address.clone(), Some(key)).with_header("content-type", "image/webp"),
            now_s,
            waitlists: Vec::new(),
            next_season: Vec::new(),
            seasons: None,
            regulars: Regulars::default(),
        };
        let plan = seeder.seed(organization).await.with_context(|| organization.name.clone())?;
        seeders.push((seeder, plan));
    }
    for days_ago in (0..=HISTORY_DAYS).rev() {
        clock.advance(&mut operator, days_ago).await.context("setting the time")?;
        try_join_all(seeders.iter_mut().map(async |(seeder, plan)| {
            plan.sell(&mut seeder.rest, days_ago).await?;
            seeder.regulars.sell(&mut seeder.rest, days_ago, plan.extras.first()).await
        }))
        .await?;
    }
    for (mut seeder, _) in seeders {
        for (showtime, people) in std::mem::take(&mut seeder.waitlists) {
            seeder.fill_waitlist(&showtime, people).await?;
        }
        if let Some(seasons) = &seeder.seasons {
            seasons.renew(&mut seeder.rest, now_s).await.context("the renewal")?;
        }
    }
    Ok(others)
}

/// Creates the content of one organization, using its API key.
struct Seeder {
    rest: RestClient,
    pictures: RestClient,
    now_s: u64,
    /// The showtimes that will sell out, with the number of people who then wait for tickets.
    waitlists: Vec<(String, usize)>,
    /// The showtimes of the package that is in renewal.
    next_season: Vec<String>,
    seasons: Option<Seasons>,
    regulars: Regulars,
}

impl Seeder {
    async fn seed(&mut self, organization: &DemoOrganization) -> anyhow::Result<SalesPlan> {
        let (mut halls, mut id) = (BTreeMap::new(), String::new());
        for venue in &organization.venue {
            id = self.create_venue(venue, &mut halls).await?;
        }
        self.save_settings(&id, organization).await?;
        let (mut plan, mut season) = (SalesPlan::new(id), Vec::new());
        let mut events = BTreeMap::new();
        for (n, event) in organization.event.iter().enumerate() {
            let hall = halls.get(event.hall.as_str()).with_context(|| format!("no hall {}", event.hall))?;
            let (event_id, showtimes) =
                self.create_event(organization, event, hall, n).await.with_context(|| event.title.clone())?;
            for ((showtime, percent), play) in showtimes.iter().zip(&event.sold).zip(&event.plays) {
                let tickets = (self.count_places(showtime).await? * percent).div_ceil(100);
                if event.regulars {
                    self.regulars.add_night(showtime, play, tickets);
                } else {
                    plan.add_tickets(showtime, tickets);
                }
                if *percent == 100 {
                    self.waitlists.push((showtime.clone(), event.waiting));
                }
            }
            if let Some(first) = showtimes.first().filter(|_| event.title == organization.examples) {
                plan.add_examples(first, organization.bank.is_some());
            }
            if organization.package.as_ref().is_some_and(|package| package.events.contains(&event.title)) {
                season.extend(showtimes.last().cloned());
            }
            if event.festival {
                festival::seed(&mut self.rest, &event_id, &showtimes, &organization.currency).await?;
            }
            events.insert(event.title.as_str(), (event_id, showtimes));
        }
        self.create_extras_and_funds(organization, &events, &mut plan).await?;
        let later = organization.event.iter().filter(|event| event.on_sale.is_some());
        let later: Vec<_> =
            later.filter_map(|event| events.get(event.title.as_str())).flat_map(|(_, ids)| ids.clone()).collect();
        members::seed(&mut self.rest, &organization.scheme, &later, self.now_s).await.context("the members")?;
        if let Some(package) = &organization.package {
            let this = self.create_package(package.details.clone(), season).await?;
            let (mut details, showtimes) = (package.next_season.details.clone(), std::mem::take(&mut self.next_season));
            details.insert("on_sale_from".to_owned(), renewal::time(self.now_s, renewal::NEW_SUBSCRIBERS_DAY).into());
            plan.add_subscribers(&this);
            self.seasons = Some(Seasons { this, next: self.create_package(details, showtimes).await? });
        }
        Ok(plan)
    }

    /// `events` has the id and the showtimes of each title.
    async fn create_extras_and_funds(
        &mut self,
        organization: &DemoOrganization,
        events: &BTreeMap<&str, (String, Vec<String>)>,
        plan: &mut SalesPlan,
    ) -> anyhow::Result<()> {
        let mut showtime = None;
        for extra in &organization.extra {
            let offered = extra.events.iter().map(|title| events.get(title.as_str()).context("no such event"));
            let offered = offered.collect::<anyhow::Result<Vec<_>>>()?;
            showtime = showtime.or_else(|| offered.first()?.1.first());
            let mut body = extra.details.clone();
            body.insert("events".to_owned(), offered.iter().map(|(id, _)| id.as_str()).collect());
            let body = Value::from(body);
            let key = idempotency_key("extra", &text(&body, "name"));
            plan.extras.push(self.rest.post_with_key("/api/v1/extras", &body, &key).await?);
        }
        for fund in &organization.fund {
            let key = idempotency_key("fund", &text(fund, "name"));
            plan.funds.push(text(&self.rest.post_with_key("/api/v1/funds", fund, &key).await?, "id"));
        }
        if let Some(showtime) = showtime {
            plan.add_baskets(showtime);
        }
        Ok(())
    }

    async fn create_package(&mut self, mut body: Map<String, Value>, showtimes: Vec<String>) -> anyhow::Result<String> {
        body.insert("showtimes".to_owned(), showtimes.into());
        let body = Value::from(body);
        let key = idempotency_key("package", &text(&body, "name"));
        Ok(text(&self.rest.post_with_key("/api/v1/packages", &body, &key).await?, "id"))
    }

    async fn save_settings(&mut self, id: &str, organization: &DemoOrganization) -> anyhow::Result<()> {
        let DemoOrganization { accent, email, currency, seller, .. } = organization;
        let branding = json!({"accent": accent, "email": email, "seller": seller});
        self.rest.patch(&format!("/api/v1/organizations/{id}"), &branding).await?;
        let name = text(seller, "name");
        let invoices = json!({
            "seller": {"name": name, "address": text(seller, "address"), "tax_id": text(seller, "vat_id")},
            "prefix": "R-", "footer": text(seller, "register"), "due_days": 14,
        });
        self.rest.put("/api/v1/invoice-settings", &invoices).await?;
        let promo = json!({"code": PROMO_CODE, "discount": {"basis_points": 1_000}, "note": "For new visitors"});
        self.rest.post_with_key("/api/v1/vouchers", &promo, &idempotency_key("promo", id)).await?;
        if let Some(minutes) = organization.doors_minutes {
            let path = format!("/api/v1/organizations/{id}/message-settings");
            let settings = json!({"reminder_hours": 24, "doors_minutes": minutes, "thanks": false});
            self.rest.put(&path, &settings).await?;
        }
        if let Some(bank) = &organization.bank {
            let account = json!({
                "offered": true, "holder": name, "iban": bank.iban, "bic": bank.bic, "currency": currency,
                "days": 5, "grace_days": 2, "share": 25,
            });
            self.rest.put("/api/v1/bank-account", &account).await?;
            let shop = json!({
                "offered": true, "currency": currency, "amounts": [2_500, 5_000, 10_000], "min": 1_000, "max": 25_000,
            });
            self.rest.put("/api/v1/gift-shop", &shop).await?;
        }
        Ok(())
    }

    /// Creates a venue with its plans and views, and adds its halls to `halls`. Returns the organization's id.
    async fn create_venue<'a>(
        &mut self,
        venue: &'a DemoVenue,
        halls: &mut BTreeMap<&'a str, Hall<'a>>,
    ) -> anyhow::Result<String> {
        let body = json!({
            "name": venue.name, "address": venue.address, "postcode": venue.postcode,
            "city": venue.city, "country": venue.country,
            "zone": venue.zone, "geo": venue.geo,
        });
        let created = self.rest.post_with_key("/api/v1/venues", &body, &idempotency_key("venue", &venue.name)).await?;
        let id = text(&created, "id");
        for hall in &venue.hall {
            let path = format!("/api/v1/venues/{id}/plans");
            let key = idempotency_key("plan", &hall.name);
            let location = match &hall.plan {
                Some(name) => {
                    let bytes = content::plan(name).with_context(|| format!("no plan {name}"))?;
                    json!({"plan": text(&self.rest.post_bytes(&path, bytes, &key).await?, "id")})
                }
                None => json!({"venue": id, "areas": hall.areas}),
            };
            halls.insert(&hall.name, Hall { location, venue, tiers: &hall.tiers });
        }
        let mut views = Vec::new();
        for (section, name) in &venue.views {
            let picture = posters::view(name).with_context(|| format!("no view {name}"))?;
            let image =
                text(&self.pictures.post_bytes("/api/v1/images", picture, &idempotency_key("view", name)).await?, "id");
            let alt = format!("The stage, seen from {section}");
            views.push(json!({"section": section, "picture": {"image": image, "alt": alt}}));
        }
        if !views.is_empty() {
            self.rest.put(&format!("/api/v1/venues/{id}/views"), &json!({"views": views})).await?;
        }
        Ok(text(&created, "organization"))
    }

    /// Creates and publishes an event. Returns its id and those of its showtimes.
    async fn create_event(
        &mut self,
        organization: &DemoOrganization,
        event: &DemoEvent,
        hall: &Hall<'_>,
        n: usize,
    ) -> anyhow::Result<(String, Vec<String>)> {
        let picture = self.upload_poster(event).await?;
        let alt = format!("Poster: {}", event.title);
        let body = json!({
            "title": event.title, "summary": event.summary, "description": event.description,
            "category": event.category, "tags": event.tags, "languages": event.languages,
            "accessibility": hall.venue.accessibility, "images": [{"image": picture, "alt": alt}],
            "questions": event.questions, "refunds": {"until_minutes_before_start": REFUNDS_UNTIL_MINUTES},
            "age_limit": event.age_limit, "intervals": event.intervals,
        });
        let created = self.rest.post_with_key("/api/v1/events", &body, &idempotency_key("event", &event.title)).await?;
        let id = text(&created, "id");
        let mut showtime = json!({
            "zone": hall.venue.zone, "orphan_rule": event.orphan_rule, "state": "on_sale",
            "price_tiers": tiers(hall.tiers, event, &organization.currency),
            "taxes": [{
                "name": organization.tax.name, "kind": "vat", "basis_points": organization.tax.basis_points,
                "included": true,
            }],
        });
        if let (Some(showtime), Value::Object(location)) = (showtime.as_object_mut(), &hall.location) {
            showtime.extend(location.clone());
        }
        let opens = event.on_sale.as_deref().and_then(content::day_and_time);
        if let (Some((day, time)), Some(showtime)) = (opens, showtime.as_object_mut()) {
            let from = format!("{}T{time}:00Z", content::date(self.now_s, day));
            showtime.insert("on_sale_from".to_owned(), from.into());
        }
        let minutes = event.minutes.unwrap_or(90 + 30 * (n % 3));
        let showtimes = self.create_showtimes(&id, &showtime, &event.plays, minutes).await?;
        if let Some(play) =
            organization.package.as_ref().and_then(|package| package.next_season.plays.get(&event.title))
            && let Some(fields) = showtime.as_object_mut()
        {
            fields.insert("on_sale_from".to_owned(), renewal::time(self.now_s, renewal::SINGLE_TICKETS_DAY).into());
            let later = self.create_showtimes(&id, &showtime, std::slice::from_ref(play), minutes).await?;
            self.next_season.extend(later);
        }
        self.rest.patch(&format!("/api/v1/events/{id}"), &json!({"state": "published"})).await?;
        Ok((id, showtimes))
    }

    async fn create_showtimes(
        &mut self,
        event: &str,
        showtime: &Value,
        plays: &[String],
        minutes: usize,
    ) -> anyhow::Result<Vec<String>> {
        let key = idempotency_key("showtimes", &format!("{event}{}", plays.first().map_or("", String::as_str)));
        let zone = text(showtime, "zone");
        let plays: Vec<_> = plays.iter().filter_map(|play| content::start_of(play, self.now_s, &zone)).collect();
        let series = json!({"showtime": showtime, "extra": plays, "duration_minutes": minutes});
        let created =
            self.rest.post_with_key(&format!("/api/v1/events/{event}/showtimes/series"), &series, &key).await?;
        Ok(items(&created, "showtimes").iter().map(|showtime| text(showtime, "id")).collect())
    }

    /// Uploads the event's poster and returns the image's id.
    async fn upload_poster(&mut self, event: &DemoEvent) -> anyhow::Result<String> {
        let poster = posters::find(&event.poster).with_context(|| format!("no poster {}", event.poster))?;
        let key = idempotency_key("poster", &event.poster);
        let id = text(&self.pictures.post_bytes("/api/v1/images", poster, &key).await?, "id");
        let focus = json!({"focus": {"x": event.focus.0, "y": event.focus.1}});
        self.rest.patch(&format!("/api/v1/images/{id}"), &focus).await?;
        Ok(id)
    }

    /// Adds `people` entries to a showtime's waitlist.
    async fn fill_waitlist(&mut self, showtime: &str, people: usize) -> anyhow::Result<()> {
        for (name, quantity) in WAITLIST_ENTRIES.iter().cycle().take(people) {
            let buyer = json!({"name": name, "email": format!("{}@example.org", name.to_lowercase())});
            let path = format!("/api/v1/showtimes/{showtime}/waitlist");
            let preferences = json!({"buyer": buyer, "quantity": quantity});
            self.rest
                .post_with_key(&path, &preferences, &idempotency_key("waits", &format!("{showtime}{name}")))
                .await?;
        }
        Ok(())
    }

    /// Counts places in every state, so that a resumed demo repeats the same requests.
    async fn count_places(&mut self, showtime: &str) -> anyhow::Result<u64> {
        let availability = self.rest.get(&format!("/api/v1/showtimes/{showtime}/availability")).await?;
        let places =
            |state: &str| availability.pointer(&format!("/places/{state}")).and_then(Value::as_u64).unwrap_or(0);
        Ok(places("free") + places("held") + places("sold"))
    }
}

fn tiers(of: &[DemoTier], event: &DemoEvent, currency: &str) -> Vec<Value> {
    let money = |cents: i64| json!({"amount": cents, "currency": currency});
    let price =
        |of: i64, percent: i64| money(of * event.percent / 100 * percent / 100 / PRICE_STEP_CENTS * PRICE_STEP_CENTS);
    let tier = |t: &DemoTier| {
        let mut tier = json!({"id": t.id, "name": t.name, "fees": money(t.fees), "categories": t.categories});
        let (field, value) = match &event.reduced {
            None => ("price", price(t.price, 100)),
            Some(reduced) => {
                let full = json!({"id": "full", "name": full_price_name(event), "price": price(t.price, 100)});
                let less = json!({"id": reduced.id, "name": reduced.name, "price": price(t.price, reduced.percent)});
                ("ticket_types", json!([full, less]))
            }
        };
        if let Some(tier) = tier.as_object_mut() {
            tier.insert(field.to_owned(), value);
        }
        tier
    };
    of.iter().map(tier).collect()
}

/// The name of the full-price ticket type in the event's first language.
fn full_price_name(event: &DemoEvent) -> &'static str {
    match event.languages.first().map_or("", String::as_str) {
        "de" => "Normalpreis",
        "tr" => "Tam",
        _ => "Full price",
    }
}

/// Builds an idempotency key, which may contain only visible ASCII.
fn idempotency_key(kind: &str, name: &str) -> String {
    let name: String = name.chars().filter(char::is_ascii_alphanumeric).collect();
    format!("demo-{kind}-{name}")
}
