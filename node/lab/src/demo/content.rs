//! The demo's content: the types of `programme.toml`, and the embedded seating plans.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

/// The organizations, with their venues and events.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Programme {
    pub(super) organization: Vec<DemoOrganization>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoOrganization {
    pub(super) name: String,
    /// The contact address for buyers.
    pub(super) email: String,
    /// The accent colour, as `#rrggbb`.
    pub(super) accent: String,
    pub(super) currency: String,
    /// The tax included in all prices.
    pub(super) tax: DemoTax,
    /// The seller's details, in the API's format. Invoices name the same seller.
    pub(super) seller: Value,
    /// With a bank account, the organization offers bank transfers and sells gift vouchers online.
    pub(super) bank: Option<DemoBank>,
    /// How long before the start the doors open.
    pub(super) doors_minutes: Option<u16>,
    /// The title of the event whose first showtime has the examples of reservations, invoices and other kinds of sale.
    pub(super) examples: String,
    pub(super) venue: Vec<DemoVenue>,
    pub(super) event: Vec<DemoEvent>,
    pub(super) package: Option<DemoPackage>,
    #[serde(default)]
    pub(super) extra: Vec<DemoExtra>,
    /// In the API's format.
    #[serde(default)]
    pub(super) fund: Vec<Value>,
    #[serde(default)]
    pub(super) scheme: Vec<Value>,
}

#[derive(Debug, Deserialize)]
pub(super) struct DemoExtra {
    /// The titles of the events that it is offered with.
    pub(super) events: Vec<String>,
    /// The remaining fields, in the API's format.
    #[serde(flatten)]
    pub(super) details: serde_json::Map<String, Value>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoPackage {
    /// The titles of the events whose last showtimes it includes.
    pub(super) events: Vec<String>,
    /// The remaining fields, in the API's format.
    pub(super) details: serde_json::Map<String, Value>,
    pub(super) next_season: DemoSeason,
}

/// The package that is in renewal.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoSeason {
    /// The events that get one more showtime for it, by title, each with a day and a time as in `plays`.
    pub(super) plays: BTreeMap<String, String>,
    pub(super) details: serde_json::Map<String, Value>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoBank {
    pub(super) iban: String,
    pub(super) bic: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoTax {
    pub(super) name: String,
    pub(super) basis_points: u32,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoVenue {
    pub(super) name: String,
    pub(super) address: String,
    pub(super) postcode: String,
    pub(super) city: String,
    pub(super) country: String,
    pub(super) zone: String,
    pub(super) geo: Value,
    /// The accessibility information for events at this venue.
    pub(super) accessibility: String,
    /// Maps a section to the name of the picture in `views` that shows the view from it.
    #[serde(default)]
    pub(super) views: BTreeMap<String, String>,
    pub(super) hall: Vec<DemoHall>,
}

/// A hall, with either a seating plan from `deploy/plans` or only areas.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoHall {
    pub(super) name: String,
    pub(super) plan: Option<String>,
    pub(super) areas: Option<Value>,
    pub(super) tiers: Vec<DemoTier>,
}

/// A price tier: the price and fees of some seat categories, in cents, before an event's `percent` is applied.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoTier {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) price: i64,
    pub(super) fees: i64,
    pub(super) categories: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoEvent {
    pub(super) title: String,
    /// The name of a picture in the `posters` folder.
    pub(super) poster: String,
    /// The poster's focal point for cropping, in per cent from the left and the top.
    pub(super) focus: (u8, u8),
    pub(super) summary: String,
    pub(super) description: String,
    pub(super) category: String,
    pub(super) tags: Vec<String>,
    pub(super) languages: Vec<String>,
    pub(super) age_limit: Option<u8>,
    /// The running time. Set where the description depends on it; otherwise the demo picks 90 to 150 minutes.
    pub(super) minutes: Option<usize>,
    pub(super) intervals: Option<u8>,
    /// The name of a hall in one of the organization's venues.
    pub(super) hall: String,
    /// The event's prices, as a percentage of those in the hall's tiers.
    #[serde(default = "default_percent")]
    pub(super) percent: i64,
    #[serde(default = "default_orphan_rule")]
    pub(super) orphan_rule: String,
    /// An optional reduced ticket type, sold beside the full price.
    pub(super) reduced: Option<DemoReduced>,
    /// The questions for buyers, in the API's format.
    #[serde(default)]
    pub(super) questions: Vec<Value>,
    /// The showtimes, each as days from the start of the demo and a local time: `"7 19:30"`, or `"tonight"`.
    pub(super) plays: Vec<String>,
    /// When sales begin, if they are not open yet. The format is that of `plays`, but in UTC.
    pub(super) on_sale: Option<String>,
    /// The percentage of places sold for each showtime, in the order of `plays`.
    #[serde(default)]
    pub(super) sold: Vec<u64>,
    /// Whether its tickets go to known customers in small parties, and not to passers-by.
    #[serde(default)]
    pub(super) regulars: bool,
    #[serde(default)]
    pub(super) festival: bool,
    /// The number of people on the waitlist of each sold-out showtime.
    #[serde(default)]
    pub(super) waiting: usize,
}

/// A ticket type that costs a percentage of the full price.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DemoReduced {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) percent: i64,
}

const fn default_percent() -> i64 {
    100
}
fn default_orphan_rule() -> String {
    "off".to_owned()
}

pub(super) fn programme() -> anyhow::Result<Programme> {
    Ok(toml::from_str(include_str!("programme.toml"))?)
}

/// The name of the organization that the cluster is initialized with.
pub(super) fn first_organization() -> anyhow::Result<String> {
    Ok(programme()?.organization.into_iter().next().map_or_default(|o| o.name))
}

/// The embedded plan with this name from `deploy/plans`.
pub(super) fn plan(name: &str) -> Option<&'static [u8]> {
    match name {
        "playhouse" => Some(include_bytes!("../../../../deploy/plans/playhouse.json")),
        "studio" => Some(include_bytes!("../../../../deploy/plans/studio.json")),
        "theatre" => Some(include_bytes!("../../../../deploy/plans/theatre.json")),
        "arena" => Some(include_bytes!("../../../../deploy/plans/arena.json")),
        _ => None,
    }
}

/// Splits a value such as `"7 19:30"` into the day offset and the time.
pub(super) fn day_and_time(play: &str) -> Option<(i64, &str)> {
    let (day, time) = play.split_once(' ')?;
    Some((day.parse().ok()?, time))
}

pub(super) const TONIGHT: &str = "tonight";

/// The UTC date some days after `now_s`, or before it.
pub(super) fn date(now_s: u64, days: i64) -> String {
    client::date_after_days(now_s.saturating_add_signed(days * 86_400), 0)
}

/// The wall time of a value of `plays`. Tonight's show is late enough not to have begun when the demo is ready.
pub(super) fn start_of(play: &str, now_s: u64, zone: &str) -> Option<String> {
    if play != TONIGHT {
        return day_and_time(play).map(|(day, time)| format!("{}T{time}", date(now_s, day)));
    }
    let earliest = client::local_time(now_s + 30 * 60, zone)?;
    let (day, _) = earliest.split_once('T')?;
    ["19:30", "21:30", "23:59"].into_iter().map(|time| format!("{day}T{time}")).find(|start| *start >= earliest)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::super::posters;
    use super::*;

    /// Collects the values of all `category` fields, at any depth.
    fn categories(value: &Value, found: &mut BTreeSet<String>) {
        match value {
            Value::Object(fields) => {
                found.extend(fields.get("category").and_then(Value::as_str).map(str::to_owned));
                fields.values().for_each(|v| categories(v, found));
            }
            Value::Array(list) => list.iter().for_each(|v| categories(v, found)),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
        }
    }

    #[test]
    fn every_category_of_every_hall_has_one_price() {
        for hall in programme().unwrap().organization.iter().flat_map(|o| &o.venue).flat_map(|v| &v.hall) {
            let mut found = BTreeSet::new();
            if let Some(name) = &hall.plan {
                categories(&serde_json::from_slice(plan(name).unwrap()).unwrap(), &mut found);
            } else {
                let areas = hall.areas.as_ref().unwrap().as_array().unwrap();
                found.extend(areas.iter().map(|a| a["name"].as_str().unwrap().to_owned()));
            }
            let priced: Vec<String> = hall.tiers.iter().flat_map(|t| t.categories.clone()).collect();
            assert_eq!(priced.len(), found.len(), "{}: a category has two prices", hall.name);
            assert_eq!(priced.into_iter().collect::<BTreeSet<_>>(), found, "{}", hall.name);
        }
    }

    #[test]
    fn programme_spans_three_months_and_uses_existing_halls() {
        let programme = programme().unwrap();
        assert_eq!(programme.organization.len(), 3);
        assert!(programme.organization.iter().map(|o| o.venue.len()).sum::<usize>() >= 4);
        assert!(programme.organization.iter().map(|o| o.event.len()).sum::<usize>() >= 40);
        let titles: BTreeSet<_> = programme.organization.iter().flat_map(|o| &o.event).map(|e| &e.title).collect();
        assert_eq!(titles.len(), programme.organization.iter().map(|o| o.event.len()).sum::<usize>());
        for organization in &programme.organization {
            let halls: BTreeSet<_> = organization.venue.iter().flat_map(|v| &v.hall).map(|h| &h.name).collect();
            assert!(organization.event.iter().any(|event| event.title == organization.examples));
            for event in &organization.event {
                assert!(halls.contains(&event.hall), "{}", event.title);
                assert!(event.focus.0 <= 100 && event.focus.1 <= 100, "{}", event.title);
                assert!(
                    event.sold.len() <= event.plays.len() && event.sold.iter().all(|sold| *sold <= 100),
                    "{}",
                    event.title
                );
                assert!(event.on_sale.as_deref().is_none_or(|at| day_and_time(at).is_some()), "{}", event.title);
                for play in event.plays.iter().filter(|play| *play != TONIGHT) {
                    let (day, time) = day_and_time(play).unwrap();
                    let first_day = if event.regulars { -13 } else { 1 };
                    assert!((first_day..=90).contains(&day) && time.len() == 5, "{}: {play}", event.title);
                }
            }
        }
    }

    #[test]
    fn tonight_has_not_begun_at_any_time_of_day() {
        let midnight_s = 1_798_758_000; // 1 January 2027 in Vienna.
        let starts = [12 * 60, 19 * 60 + 10, 23 * 60, 23 * 60 + 45]
            .map(|minutes| start_of(TONIGHT, midnight_s + minutes * 60, "Europe/Vienna").unwrap());
        assert_eq!(starts, ["2027-01-01T19:30", "2027-01-01T21:30", "2027-01-01T23:59", "2027-01-02T19:30"]);
    }

    #[test]
    fn every_event_has_a_poster_of_its_own() {
        let programme = programme().unwrap();
        let mut seen = BTreeSet::new();
        for event in programme.organization.iter().flat_map(|o| &o.event) {
            let poster = posters::find(&event.poster).unwrap_or_else(|| panic!("{}: no {}", event.title, event.poster));
            assert!(poster.starts_with(b"RIFF") && poster.get(8..12) == Some(b"WEBP"), "{} is no WebP", event.poster);
            assert!(seen.insert(poster), "{} is somebody else's", event.poster);
        }
    }

    /// The demo should show a visitor every kind of situation.
    #[test]
    fn programme_covers_all_sale_states_and_languages() {
        let programme = programme().unwrap();
        let events: Vec<&DemoEvent> = programme.organization.iter().flat_map(|o| &o.event).collect();
        let sold = || events.iter().flat_map(|event| &event.sold);
        assert!(sold().any(|sold| *sold == 100) && sold().filter(|sold| (90..100).contains(*sold)).count() >= 3);
        assert!(events.iter().any(|event| event.waiting > 0 && event.sold.contains(&100)));
        assert!(events.iter().any(|event| event.on_sale.is_some()));
        for language in ["en", "de", "tr"] {
            assert!(events.iter().filter(|event| event.languages[0] == language).count() >= 5, "{language}");
        }
    }
}
