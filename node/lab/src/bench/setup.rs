//! The set-up of a benchmark: the nodes under test, and showtimes with 20,000 seats on a generated plan.

use client::{Address, RestClient, RestError, new_idempotency_key, text};
use serde_json::{Value, json};

/// Rows of the generated plan.
pub(super) const ROWS: u32 = 200;
pub(super) const SEATS_PER_ROW: u32 = 100;
pub(super) const SEATS: u32 = ROWS * SEATS_PER_ROW;
const HOLD_TTL_S: u32 = 120;

/// The nodes under test.
#[derive(Debug, Clone)]
pub(super) struct Target {
    pub(super) nodes: Vec<Address>,
    /// The nodes' process ids, if they run on this machine.
    pub(super) pids: Vec<u32>,
    pub(super) key: String,
}

impl Target {
    /// A REST client for the first node that responds.
    pub(super) async fn rest(&self) -> Result<RestClient, RestError> {
        let mut last_error = RestError::NoConnection("no nodes".to_owned());
        for node in &self.nodes {
            let mut rest = RestClient::new(node.clone(), Some(&self.key));
            match rest.get("/healthz").await {
                Ok(_) => return Ok(rest),
                Err(failure) => last_error = failure,
            }
        }
        Err(last_error)
    }

    /// The leader's index in `nodes`, or 0 if it is unknown.
    pub(super) async fn leader(&self) -> Result<usize, RestError> {
        let status = self.rest().await?.get("/api/v1/cluster").await?;
        let leader = text(&status, "leader");
        let url = client::items(&status, "nodes").iter().find(|n| text(n, "id") == leader);
        let address: Option<Address> = url.and_then(|n| text(n, "public_url").parse().ok());
        Ok(address.and_then(|a| self.nodes.iter().position(|n| *n == a)).unwrap_or(0))
    }
}

/// The place id, such as `r2s5`, of the seat with this zero-based index in the generated plan.
pub(super) fn place_id(seat: u32) -> String {
    format!("r{}s{}", seat / SEATS_PER_ROW, seat % SEATS_PER_ROW)
}

/// The inverse of [`place_id`].
pub(super) fn seat_of(place: &str) -> Option<u32> {
    let (row, seat) = place.strip_prefix('r')?.split_once('s')?;
    Some(row.parse::<u32>().ok()? * SEATS_PER_ROW + seat.parse::<u32>().ok()?)
}

/// A plan in the open seating plan format, with 200 straight rows of 100 seats.
pub(super) fn plan() -> Value {
    plan_with_rows(ROWS)
}

pub(super) fn plan_with_rows(rows: u32) -> Value {
    let seat = |row: u32, i: u32| {
        json!({
            "seat_guid": place_id(row * SEATS_PER_ROW + i), "seat_number": (i + 1).to_string(), "category": "All",
            "position": {"x": i * 20, "y": 0},
        })
    };
    let row = |row: u32| {
        json!({
            "row_number": (row + 1).to_string(), "position": {"x": 0, "y": row * 25},
            "seats": (0..SEATS_PER_ROW).map(|i| seat(row, i)).collect::<Vec<_>>(),
        })
    };
    json!({
        "name": "Bench", "size": {"width": SEATS_PER_ROW * 20, "height": rows * 25 + 100},
        "categories": [{"name": "All", "color": "#1878CC"}],
        "zones": [{
            "name": "House", "zone_id": "H", "position": {"x": 0, "y": 100}, "areas": [],
            "rows": (0..rows).map(row).collect::<Vec<_>>(),
        }],
    })
}

/// Creates a venue with a plan, and showtimes on sale that use it. Returns the showtimes' ids.
pub(super) async fn create_showtimes(
    rest: &mut RestClient,
    plan: &[u8],
    categories: &[&str],
    showtimes: usize,
) -> Result<Vec<String>, RestError> {
    let plan = create_plan(rest, plan).await?;
    create_event(rest, &plan, categories, std::iter::repeat_n("2099-01-01T19:00:00Z".to_owned(), showtimes)).await
}

pub(super) async fn create_plan(rest: &mut RestClient, plan: &[u8]) -> Result<String, RestError> {
    let venue = json!({
        "name": "Bench", "address": "Test 1", "city": "Vienna", "country": "AT", "zone": "Europe/Vienna",
    });
    let venue = text(&rest.post("/api/v1/venues", &venue).await?, "id");
    Ok(text(&rest.post_bytes(&format!("/api/v1/venues/{venue}/plans"), plan, &new_idempotency_key()).await?, "id"))
}

/// Returns the ids of the event's showtimes, which are on sale.
pub(super) async fn create_event(
    rest: &mut RestClient,
    plan: &str,
    categories: &[&str],
    starts: impl Iterator<Item = String>,
) -> Result<Vec<String>, RestError> {
    let event = text(&rest.post("/api/v1/events", &json!({"title": "Bench"})).await?, "id");
    let money = |amount: i64| json!({"amount": amount, "currency": "EUR"});
    let tier = json!({"id": "all", "name": "All", "price": money(4500), "fees": money(150), "categories": categories});
    let mut ids = Vec::new();
    for starts_at in starts {
        let body = json!({
            "plan": plan, "starts_at": starts_at, "zone": "Europe/Vienna", "hold_ttl_seconds": HOLD_TTL_S,
            "price_tiers": [tier], "state": "on_sale",
        });
        // With a key, the replies for years of showtimes would all stay in memory for a day.
        ids.push(text(&rest.post_without_key(&format!("/api/v1/events/{event}/showtimes"), &body).await?, "id"));
    }
    rest.patch(&format!("/api/v1/events/{event}"), &json!({"state": "published"})).await?;
    Ok(ids)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plan_has_the_expected_number_of_unique_places() {
        let plan = plan();
        let mut ids: Vec<String> = plan["zones"][0]["rows"]
            .as_array()
            .unwrap()
            .iter()
            .flat_map(|r| r["seats"].as_array().unwrap().iter().map(|s| text(s, "seat_guid")))
            .collect();
        assert_eq!(ids[205], place_id(205));
        assert_eq!(seat_of(&ids[205]), Some(205));
        ids.sort();
        ids.dedup();
        assert_eq!(ids.len(), SEATS as usize);
    }
}
