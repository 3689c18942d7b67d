//! `usher bench --attack`: measures the share of seats that scripts win against people. Equal numbers of scripts and
//! people want two seats each, and there are seats for a quarter of them. Scripts act as soon as they can. People react
//! in two to eight seconds, which is quick, and each has their own IP address.

use std::cell::Cell;
use std::time::Duration;

use anyhow::{Context, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use client::{Output, RestClient, RestError, table, text};
use futures_util::future::try_join_all;
use futures_util::{StreamExt, TryStreamExt, stream};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::queue::create_queued_showtime;
use super::setup::{self, SEATS_PER_ROW, Target};
use super::{Random, ratio};

pub(super) const PARTY_SIZE: u32 = 2;
/// Scripts per IP address, in the runs where they have few addresses.
const SCRIPTS_PER_ADDRESS: u32 = 100;

/// The totals for the scripts or for the people: queue entries, seats, and time spent on proofs of work.
#[derive(Default)]
struct GroupTotals {
    joined: Cell<u32>,
    seats: Cell<u32>,
    proof_time: Cell<Duration>,
}

struct Buyer<'a> {
    target: &'a Target,
    showtime: &'a str,
    group: &'a GroupTotals,
    nth: u32,
    address: String,
    reaction: Duration,
    seen_index: u64,
}

impl Buyer<'_> {
    fn rest(&self) -> anyhow::Result<RestClient> {
        let node = self.target.nodes.get(self.nth as usize % self.target.nodes.len()).context("a node")?;
        let mut rest = RestClient::new(node.clone(), None).with_header("x-forwarded-for", &self.address);
        rest.wait_for_index(self.seen_index);
        Ok(rest)
    }

    /// Joins the queue and returns the ticket, or `None` if the IP address has reached its limit.
    async fn join(&self) -> anyhow::Result<Option<String>> {
        let (path, body) =
            (format!("{}/queue/tickets", self.showtime), json!({ "visitor": format!("{:032}", self.nth) }));
        let mut rest = self.rest()?;
        loop {
            rest = rest.with_retry_window(Duration::ZERO);
            match rest.post(&path, &body).await {
                Ok(queue) => {
                    self.group.joined.set(self.group.joined.get() + 1);
                    return Ok(queue.get("ticket").map(|ticket| text(ticket, "token")));
                }
                Err(RestError::Problem { code, problem, .. }) if code == "proof-required" => {
                    rest = self.rest()?.with_header("x-altcha", &self.solve(&problem)?);
                }
                Err(failure) if failure.code() == Some("address-limit") => return Ok(None),
                Err(failure) if failure.is_transient() => sleep(Duration::from_secs(1)).await,
                Err(failure) => return Err(failure.into()),
            }
        }
    }

    fn solve(&self, problem: &Value) -> anyhow::Result<String> {
        let challenge = serde_json::from_value(problem.get("challenge").cloned().unwrap_or_default())?;
        let began = Instant::now();
        let solution =
            altcha::solve_challenge(altcha::SolveChallengeOptions::new(&challenge))?.context("a solution")?;
        self.group.proof_time.set(self.group.proof_time.get() + began.elapsed());
        Ok(STANDARD.encode(json!({ "challenge": challenge, "solution": solution }).to_string()))
    }

    /// Waits for admission if there is a queue, then holds seats if any are left.
    async fn buy(&self, ticket: Option<&str>, seen_index: u64) -> anyhow::Result<()> {
        let mut rest = self.rest()?.with_header("x-queue-ticket", ticket.unwrap_or("none"));
        rest.wait_for_index(seen_index);
        while ticket.is_some() {
            let queue = rest.get(&format!("{}/queue", self.showtime)).await?;
            match (text(&queue, "state").as_str(), queue.pointer("/ticket/state").and_then(Value::as_str)) {
                ("all_held" | "sold_out", _) => return Ok(()),
                (_, Some("admitted")) => break,
                (_, Some("gathering" | "waiting")) => sleep(Duration::from_secs(2)).await,
                _ => bail!("a ticket was lost: {queue}"),
            }
        }
        sleep(self.reaction).await;
        let body = json!({ "areas": [{ "area": "floor", "quantity": PARTY_SIZE }] });
        match rest.post(&format!("{}/holds", self.showtime), &body).await {
            Ok(_) => self.group.seats.set(self.group.seats.get() + PARTY_SIZE),
            Err(RestError::Problem { status: 409, .. }) => {}
            Err(failure) => return Err(failure.into()),
        }
        Ok(())
    }
}

pub(super) fn plan(places: u32) -> Value {
    let floor =
        json!({ "area_id": "floor", "name": "Floor", "capacity": places, "category": "All", "shape": "rectangle" });
    let mut plan = setup::plan();
    if let Some(zones) = plan.get_mut("zones") {
        *zones = json!([{ "name": "House", "zone_id": "H", "rows": [], "areas": [floor], "position": { "x": 0, "y": SEATS_PER_ROW } }]);
    }
    plan
}

/// Runs one on-sale. `addresses` is the number of IP addresses that the scripts share. `proof` is the proof-of-work
/// level, or `None` for no queue.
async fn on_sale(target: &Target, count: u32, addresses: u32, proof: Option<&str>) -> anyhow::Result<Value> {
    let mut rest = target.rest().await?;
    let settings =
        json!({ "enabled": proof.is_some(), "proof": proof.unwrap_or("off"), "pace": 3_000, "gather_minutes": 120 });
    let showtime = create_queued_showtime(&mut rest, &plan(count / 2 * PARTY_SIZE), &settings).await?;
    let (scripts, people, mut random) = (GroupTotals::default(), GroupTotals::default(), Random::new(1));
    let buyers = (0..2 * count).map(|nth| {
        let (group, net, host, reaction_ms) = if nth % 2 == 0 {
            (&scripts, 18, nth / 2 % addresses, 0)
        } else {
            (&people, 19, nth / 2, 2_000 + random.below(6_000))
        };
        // From 198.18.0.0/15, which is reserved for benchmarks. Nothing is sent to these addresses.
        let address = format!("198.{net}.{}.{}", host / 256, host % 256);
        let (reaction, seen_index) = (Duration::from_millis(reaction_ms.into()), rest.seen_index());
        Buyer { target, showtime: &showtime, group, nth, address, reaction, seen_index }
    });
    let buyers: Vec<Buyer<'_>> = buyers.collect();
    let mut tickets = vec![None; buyers.len()];
    if proof.is_some() {
        // Limit concurrency, so that challenges do not expire while they wait for the CPU.
        let concurrency = if proof == Some("off") { 300 } else { 12 };
        tickets = stream::iter(&buyers).map(Buyer::join).buffered(concurrency).try_collect().await?;
    }
    rest.patch(&showtime, &json!({ "on_sale_from": null })).await?;
    let buying = buyers.iter().zip(&tickets).filter(|(_, ticket)| ticket.is_some() || proof.is_none());
    try_join_all(buying.map(|(buyer, ticket)| buyer.buy(ticket.as_deref(), rest.seen_index()))).await?;
    let sold = scripts.seats.get() + people.seats.get();
    Ok(json!({
        "queue": proof.is_some(), "script_addresses": addresses, "scripts_in_queue": scripts.joined.get(), "seats": sold,
        "scripts_percent": (100.0 * ratio(scripts.seats.get().into(), sold.into())).round(),
        "scripts_work_s": scripts.proof_time.get().as_secs(), "people_work_s": people.proof_time.get().as_secs(),
    }))
}

pub(super) async fn run(target: &Target, count: u32, has_proofs: bool, output: Output) -> anyhow::Result<()> {
    let (few, proof) = (count / SCRIPTS_PER_ADDRESS, Some(if has_proofs { "normal" } else { "off" }));
    let mut runs = Vec::new();
    for (addresses, proof) in [(few, None), (few, proof), (count, proof)] {
        runs.push(on_sale(target, count, addresses, proof).await?);
        output.print_line(format!("on-sale {} of 3", runs.len()));
    }
    let head = [
        "queue",
        "script_addresses",
        "scripts_in_queue",
        "seats",
        "scripts_percent",
        "scripts_work_s",
        "people_work_s",
    ];
    let rows: Vec<Vec<String>> = runs.iter().map(|run| head.iter().map(|name| text(run, name)).collect()).collect();
    let hoarding = super::hoarding::run(target).await?;
    let figures = ["seats", "most_held_by_script", "people", "people_served"];
    let hoarded = table(&figures, &[figures.iter().map(|name| text(&hoarding, name)).collect()]);
    output.result(&json!({ "runs": runs, "hoarding": hoarding }), || format!("{}\n\n{hoarded}", table(&head, &rows)));
    Ok(())
}
