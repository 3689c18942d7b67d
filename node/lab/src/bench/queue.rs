//! `usher bench --queue`: a crowd joins a queue and the lottery is drawn. Everybody then polls their position every ten
//! seconds, while the first in line are admitted and hold seats. Rounds with and without polling alternate, so that
//! other activity on the machine affects both alike.

use std::cell::{Cell, RefCell};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, ensure};
use client::{
    Address, Connection, HeaderMap, InvalidHeader, Method, Output, RestClient, header_map, now_ms, text, timestamp,
};
use futures_util::future::try_join_all;
use hdrhistogram::Histogram;
use serde_json::{Value, json};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until};

use super::machine::resident_bytes;
use super::setup::{self, Target};
use super::{Latency, format_fields, histogram, ratio, us};

/// A join waits for the node's next batch, so high throughput needs many connections.
const JOINING_CONNECTIONS: usize = 1_500;
const POLLING_CONNECTIONS: usize = 24;
const HOLDING_CONNECTIONS: usize = 12;
/// Each person polls once per round.
const ROUND_LENGTH: Duration = Duration::from_secs(10);
/// The number of rounds without polling. There are as many with polling.
const ROUNDS: usize = 4;
const HOLDS_PER_ROUND: usize = 1_000;
const HOLDS_PER_PERSON: usize = 4;
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(30);

/// Creates a showtime with a queue, going on sale in an hour. Returns the showtime's API path.
pub(super) async fn create_queued_showtime(
    rest: &mut RestClient,
    plan: &Value,
    settings: &Value,
) -> anyhow::Result<String> {
    let showtimes = setup::create_showtimes(rest, plan.to_string().as_bytes(), &["All"], 1).await?;
    let path = format!("/api/v1/showtimes/{}", showtimes.first().context("a showtime")?);
    rest.patch(&path, &json!({ "on_sale_from": timestamp(now_ms() + 3_600_000), "hold_ttl_seconds": 900 })).await?;
    rest.put(&format!("{path}/queue/settings"), settings).await?;
    Ok(path)
}

fn node(nodes: &[Address], nth: usize) -> anyhow::Result<Address> {
    nodes.get(nth % nodes.len().max(1)).cloned().context("a node")
}

/// Joins the queue for every person, and returns their queue tickets.
async fn join(
    target: &Target,
    showtime: &str,
    people: usize,
    seen_index: u64,
    output: Output,
) -> anyhow::Result<Vec<String>> {
    let (next, tickets) = (Cell::new(0), RefCell::new(Vec::with_capacity(people)));
    let connection = async |nth: usize| {
        let mut rest = RestClient::new(node(&target.nodes, nth)?, None);
        rest.wait_for_index(seen_index);
        while next.get() < people {
            let person = next.replace(next.get() + 1);
            if person > 0 && person % 10_000 == 0 {
                output.print_line(format!("{person} of {people} have joined"));
            }
            let queue =
                rest.post(&format!("{showtime}/queue/tickets"), &json!({ "visitor": format!("{person:032}") })).await?;
            let ticket = queue.get("ticket").context("a ticket")?;
            tickets.borrow_mut().push(text(ticket, "token"));
        }
        anyhow::Ok(())
    };
    try_join_all((0..JOINING_CONNECTIONS).map(connection)).await?;
    Ok(tickets.into_inner())
}

fn ticket_header(token: &str) -> Result<HeaderMap, InvalidHeader> {
    header_map([("x-queue-ticket", token)])
}

/// Sorts the tickets by queue position. Fails unless each position is assigned exactly once.
async fn sort_by_position(target: &Target, showtime: &str, tickets: Vec<String>) -> anyhow::Result<Vec<String>> {
    let path = format!("{showtime}/queue");
    let connection = async |nth: usize| {
        let (mut connection, mut positions) = (Connection::new(node(&target.nodes, nth)?), Vec::new());
        for ticket in tickets.iter().skip(nth).step_by(POLLING_CONNECTIONS) {
            let position = loop {
                let queue: Value = serde_json::from_slice(
                    connection.call(Method::GET, &path, &ticket_header(ticket)?, b"", RESPONSE_TIMEOUT).await?.body,
                )?;
                ensure!(queue.get("ticket").is_some(), "a ticket was not recognised: {queue}");
                match queue.pointer("/ticket/place").and_then(Value::as_u64) {
                    Some(position) => break position,
                    None => tokio::time::sleep(Duration::from_millis(100)).await,
                }
            };
            positions.push((position, ticket.clone()));
        }
        Ok(positions)
    };
    let mut all = try_join_all((0..POLLING_CONNECTIONS).map(connection)).await?.concat();
    all.sort_unstable();
    ensure!(all.iter().map(|(position, _)| *position).eq(1..=tickets.len() as u64), "places have a gap or repeat");
    Ok(all.into_iter().map(|(_, ticket)| ticket).collect())
}

/// Polls each person's position once, spread over a round. If the nodes do not keep up, the polls that are left at the
/// end of the round are skipped. Returns the number of responses.
async fn poll_positions(nodes: &[Address], path: &str, tickets: &[String]) -> anyhow::Result<usize> {
    let began = Instant::now();
    let connection = async |nth: usize| {
        let (mut connection, mut responses) = (Connection::new(node(nodes, nth)?), 0);
        for (person, ticket) in tickets.iter().enumerate().skip(nth).step_by(POLLING_CONNECTIONS) {
            if began.elapsed() > ROUND_LENGTH + ROUND_LENGTH / 50 {
                break;
            }
            sleep_until(began + ROUND_LENGTH * u32::try_from(person)? / u32::try_from(tickets.len())?).await;
            let status =
                connection.call(Method::GET, path, &ticket_header(ticket)?, b"", RESPONSE_TIMEOUT).await?.status;
            ensure!(status == 200, "asking for a position was answered with {status}");
            responses += 1;
        }
        Ok(responses)
    };
    Ok(try_join_all((0..POLLING_CONNECTIONS).map(connection)).await?.into_iter().sum())
}

/// Runs [`poll_positions`] on an idle-priority thread, because a real crowd would not use the nodes' processors.
async fn poll_in_background(target: &Target, showtime: &str, tickets: &Arc<Vec<String>>) -> anyhow::Result<usize> {
    let (nodes, path, tickets) = (target.nodes.clone(), format!("{showtime}/queue"), tickets.clone());
    let (done, result) = oneshot::channel();
    std::thread::spawn(move || {
        // If that is refused, the crowd only disturbs the nodes more.
        platform::set_scheduling(platform::Scheduling::Idle).ok();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let responses = runtime
            .map_err(anyhow::Error::from)
            .and_then(|runtime| runtime.block_on(poll_positions(&nodes, &path, &tickets)));
        drop(done.send(responses));
    });
    result.await?
}

/// Holds single seats at a fixed rate for the first people in line, and records the latencies.
async fn hold_seats(
    target: &Target,
    showtime: &str,
    tickets: &[String],
    round: usize,
    latencies: &RefCell<Histogram<u64>>,
) -> anyhow::Result<()> {
    let (began, path) = (Instant::now(), format!("{showtime}/holds"));
    let connection = async |nth: usize| {
        let mut connection = Connection::new(node(&target.nodes, nth)?);
        for hold in (nth..HOLDS_PER_ROUND).step_by(HOLDING_CONNECTIONS) {
            sleep_until(began + ROUND_LENGTH * u32::try_from(hold)? / u32::try_from(HOLDS_PER_ROUND)?).await;
            let seat = round * HOLDS_PER_ROUND + hold;
            let ticket = tickets.get(seat / HOLDS_PER_PERSON).context("a ticket")?;
            let body = json!({ "places": [setup::place_id(u32::try_from(seat)?)] }).to_string();
            let sent_at = Instant::now();
            let response = connection
                .call(Method::POST, &path, &ticket_header(ticket)?, body.as_bytes(), RESPONSE_TIMEOUT)
                .await?;
            ensure!(response.status == 201, "a hold was refused: {}", String::from_utf8_lossy(response.body));
            latencies.borrow_mut().saturating_record(us(sent_at.elapsed()));
        }
        Ok(())
    };
    try_join_all((0..HOLDING_CONNECTIONS).map(connection)).await.map(drop)
}

fn rounded(value: f64) -> f64 {
    (value * 100.0).round() / 100.0
}

pub(super) async fn run(target: &Target, people: usize, output: Output) -> anyhow::Result<()> {
    let mut rest = target.rest().await?;
    let settings =
        json!({ "enabled": true, "pace": 6_000, "gather_minutes": 120, "per_address": people, "turn_seconds": 3_600 });
    let showtime = create_queued_showtime(&mut rest, &setup::plan(), &settings).await?;
    let resident = || -> Vec<u64> { target.pids.iter().copied().map(resident_bytes).collect() };
    let (empty, first_index, began) = (resident(), rest.seen_index(), Instant::now());
    let tickets = join(target, &showtime, people, first_index, output).await?;
    let joining_ms = began.elapsed().as_millis() as u64;
    rest.patch(&showtime, &json!({ "on_sale_from": null })).await?;
    let entries = rest.seen_index() - first_index;
    let tickets = Arc::new(sort_by_position(target, &showtime, tickets).await?);
    let grown = resident().into_iter().zip(empty).map(|(full, empty)| full.saturating_sub(empty)).max().unwrap_or(0);
    // Wait until the first people to hold seats have been admitted.
    tokio::time::sleep(ROUND_LENGTH / 2).await;

    let (quiet, busy, mut responses) = (RefCell::new(histogram()?), RefCell::new(histogram()?), 0);
    for round in 0..ROUNDS {
        hold_seats(target, &showtime, &tickets, 2 * round, &quiet).await?;
        let holds = hold_seats(target, &showtime, &tickets, 2 * round + 1, &busy);
        responses += tokio::try_join!(holds, poll_in_background(target, &showtime, &tickets))?.1 as u64;
        output.print_line(format!("turn {} of {ROUNDS}", round + 1));
    }
    let (quiet, busy, seconds) = (quiet.into_inner(), busy.into_inner(), ROUND_LENGTH.as_secs() * ROUNDS as u64);
    let value = json!({
        "people": people,
        "joined_per_s": 1_000 * people as u64 / joining_ms.max(1),
        "log_entries_per_s_while_joining": rounded(ratio(1_000 * entries, joining_ms)),
        "node_bytes_per_person": grown / people as u64,
        "positions_per_s": responses / seconds,
        "position_every_s": rounded(ratio(people as u64 * seconds, responses)),
        "holds_alone": Latency::from_histogram(&quiet),
        "holds_beside_the_crowd": Latency::from_histogram(&busy),
        "p99_times_alone": rounded(ratio(busy.value_at_quantile(0.99), quiet.value_at_quantile(0.99))),
    });
    output.result(&value, || format_fields(&value));
    Ok(())
}
