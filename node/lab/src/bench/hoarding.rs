//! The part of `usher bench --attack` in which one script tries to keep a house off sale, without a queue. Before each
//! person comes, it lets go of all its holds and takes whatever it can again, on every node in turn.

use anyhow::Context;
use client::{RestClient, RestError, text};
use serde_json::{Value, json};

use super::attack::{PARTY_SIZE, plan};
use super::setup::{self, Target};

const SEATS: u32 = 200;

/// The hold's id, or `None` if it is refused.
async fn hold(rest: &mut RestClient, showtime: &str) -> anyhow::Result<Option<String>> {
    let body = json!({ "areas": [{ "area": "floor", "quantity": PARTY_SIZE }] });
    match rest.post(&format!("/api/v1/showtimes/{showtime}/holds"), &body).await {
        Ok(hold) => Ok(Some(text(&hold, "id"))),
        Err(RestError::Problem { status: 409, .. }) => Ok(None),
        Err(failure) => Err(failure.into()),
    }
}

pub(super) async fn run(target: &Target) -> anyhow::Result<Value> {
    let mut staff = target.rest().await?;
    let showtimes = setup::create_showtimes(&mut staff, plan(SEATS).to_string().as_bytes(), &["All"], 1).await?;
    let showtime = showtimes.first().context("a showtime")?;
    let seen_index = staff.seen_index();
    let mut nodes = target.nodes.iter().cycle();
    let mut visitor = |address: &str| {
        let mut rest = RestClient::new(nodes.next().context("a node")?.clone(), None);
        rest.wait_for_index(seen_index);
        anyhow::Ok(rest.with_header("x-forwarded-for", address))
    };
    let (mut held, mut most_held, mut served) = (Vec::new(), 0, 0);
    for person in 0..SEATS / PARTY_SIZE {
        for id in std::mem::take(&mut held) {
            staff.delete(&format!("/api/v1/holds/{id}")).await?;
        }
        while let Some(id) = hold(&mut visitor("198.18.0.1")?, showtime).await? {
            held.push(id);
        }
        most_held = most_held.max(held.len() as u32 * PARTY_SIZE);
        if let Some(id) = hold(&mut visitor(&format!("198.19.0.{person}"))?, showtime).await? {
            let payment = json!({ "method": "box_office", "kind": "cash" });
            staff.post("/api/v1/orders", &json!({ "holds": [id], "payment": payment })).await?;
            served += 1;
        }
    }
    Ok(
        json!({ "seats": SEATS, "most_held_by_script": most_held, "people": SEATS / PARTY_SIZE, "people_served": served }),
    )
}
