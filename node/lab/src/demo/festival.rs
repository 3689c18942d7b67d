//! Turns one of the demo's events into a festival: price steps, a pass, camping, and a workshop for the pass's holders.

use anyhow::Context as _;
use client::{RestClient, text};
use serde_json::{Value, json};

/// The last of the event's `showtimes` is the workshop, and the others are its days.
pub(super) async fn seed(
    rest: &mut RestClient,
    event: &str,
    showtimes: &[String],
    currency: &str,
) -> anyhow::Result<()> {
    let (workshop, days) = showtimes.split_last().context("a festival needs dates")?;
    let money = |cents: i64| json!({"amount": cents, "currency": currency});
    let tier = |name: &str, types: Value| json!([{"id": "field", "name": name, "categories": ["Field"], "ticket_types": types}]);
    let steps = json!([{"tickets": 40, "price": money(2_900)}, {"tickets": 200, "price": money(3_400)}]);
    let types = json!([
        {"id": "day", "name": "Adult", "price": money(3_900), "early_prices": steps},
        {"id": "gate", "name": "On the gate", "price": money(4_500), "desk_only": true},
    ]);
    for day in days {
        rest.patch(&format!("/api/v1/showtimes/{day}"), &json!({"price_tiers": tier("Day ticket", types.clone())}))
            .await?;
    }
    let pass = json!({
        "name": "Weekend pass", "description": "All three days, with a free place at the workshop.", "state": "on_sale",
        "showtimes": days, "prices": [{"tier": "field", "price": money(7_900)}],
    });
    let pass = text(&rest.post_with_key("/api/v1/packages", &pass, "demo-pass").await?, "id");
    let free = json!([{"id": "workshop", "name": "Drumming workshop", "price": money(0)}]);
    let for_holders = json!({"only_for": [{"package": pass}], "price_tiers": tier("Workshop", free)});
    rest.patch(&format!("/api/v1/showtimes/{workshop}"), &for_holders).await?;
    let camping = json!({
        "name": "Camping", "description": "A pitch for one tent, all weekend.", "price": money(2_500), "vat_rate": 700,
        "stock": 60, "events": [event], "whole_event": true,
    });
    rest.post_with_key("/api/v1/extras", &camping, "demo-camping").await?;
    Ok(())
}
