//! `usher bench --queue`: a crowd joins a queue and is drawn, and then everybody asks for their position every ten
//! seconds while the first are admitted and hold seats. Turns with and without the crowd's questions alternate, so that
//! both meet whatever else the machine does.

use std::cell::{Cell, RefCell};
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, ensure};
use client::{Address, Connection, Output, Rest, now_ms, text, timestamp};
use futures_util::future::try_join_all;
use hdrhistogram::Histogram;
use serde_json::{Value, json};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until};

use super::machine::resident_bytes;
use super::stage::{self, Target};
use super::{Latency, facts, histogram, ratio, us};

/// Joining waits for the node's next batch, so it takes many connections.
const JOINING_CONNECTIONS: usize = 1_500;
const ASKING_CONNECTIONS: usize = 24;
const HOLDING_CONNECTIONS: usize = 12;
/// Everybody asks once in a turn.
const TURN: Duration = Duration::from_secs(10);
/// Quiet turns, and as many busy ones.
const TURNS: usize = 4;
const HOLDS_PER_TURN: usize = 1_000;
const HOLDS_PER_PERSON: usize = 4;
const ANSWER_WITHIN: Duration = Duration::from_secs(30);

/// A showtime with a queue whose sale opens in an hour.
pub(super) async fn announce(rest: &mut Rest, plan: &Value, settings: &Value) -> anyhow::Result<String> {
    let made = stage::set(rest, plan.to_string().as_bytes(), &["All"], 1).await?;
    let path = format!("/api/v1/showtimes/{}", made.first().context("a showtime")?);
    rest.patch(&path, &json!({ "on_sale_from": timestamp(now_ms() + 3_600_000), "hold_ttl_seconds": 900 })).await?;
    rest.put(&format!("{path}/queue/settings"), settings).await?;
    Ok(path)
}

fn node(nodes: &[Address], nth: usize) -> anyhow::Result<Address> {
    nodes.get(nth % nodes.len().max(1)).cloned().context("a node")
}

/// Everybody's ticket, as a header line.
async fn join(
    target: &Target,
    showtime: &str,
    people: usize,
    seen_index: u64,
    output: Output,
) -> anyhow::Result<Vec<String>> {
    let (next, tickets) = (Cell::new(0), RefCell::new(Vec::with_capacity(people)));
    let connection = async |nth: usize| {
        let mut rest = Rest::new(node(&target.nodes, nth)?, None);
        rest.wait_for_index(seen_index);
        while next.get() < people {
            let person = next.replace(next.get() + 1);
            if person > 0 && person % 10_000 == 0 {
                output.say(format!("{person} of {people} have joined"));
            }
            let queue =
                rest.post(&format!("{showtime}/queue/tickets"), &json!({ "visitor": format!("{person:032}") })).await?;
            let ticket = queue.get("ticket").context("a ticket")?;
            tickets.borrow_mut().push(format!("x-queue-ticket: {}\r\n", text(ticket, "token")));
        }
        anyhow::Ok(())
    };
    try_join_all((0..JOINING_CONNECTIONS).map(connection)).await?;
    Ok(tickets.into_inner())
}

/// The tickets in the order of their places. Fails unless each place is given exactly once.
async fn in_order(target: &Target, showtime: &str, tickets: Vec<String>) -> anyhow::Result<Vec<String>> {
    let path = format!("{showtime}/queue");
    let connection = async |nth: usize| {
        let (mut connection, mut found) = (Connection::new(node(&target.nodes, nth)?), Vec::new());
        for ticket in tickets.iter().skip(nth).step_by(ASKING_CONNECTIONS) {
            let place = loop {
                let queue: Value =
                    serde_json::from_slice(connection.call("GET", &path, ticket, b"", ANSWER_WITHIN).await?.body)?;
                ensure!(queue.get("ticket").is_some(), "a ticket was not recognised: {queue}");
                match queue.pointer("/ticket/place").and_then(Value::as_u64) {
                    Some(place) => break place,
                    None => tokio::time::sleep(Duration::from_millis(100)).await,
                }
            };
            found.push((place, ticket.clone()));
        }
        Ok(found)
    };
    let mut all = try_join_all((0..ASKING_CONNECTIONS).map(connection)).await?.concat();
    all.sort_unstable();
    ensure!(all.iter().map(|(place, _)| *place).eq(1..=tickets.len() as u64), "places have a gap or repeat");
    Ok(all.into_iter().map(|(_, ticket)| ticket).collect())
}

/// Everybody asks once in a turn, as far as the nodes keep up; returns how many were answered.
async fn ask(nodes: &[Address], path: &str, tickets: &[String]) -> anyhow::Result<usize> {
    let began = Instant::now();
    let connection = async |nth: usize| {
        let (mut connection, mut answered) = (Connection::new(node(nodes, nth)?), 0);
        for (person, ticket) in tickets.iter().enumerate().skip(nth).step_by(ASKING_CONNECTIONS) {
            if began.elapsed() > TURN + TURN / 50 {
                break;
            }
            sleep_until(began + TURN * u32::try_from(person)? / u32::try_from(tickets.len())?).await;
            let status = connection.call("GET", path, ticket, b"", ANSWER_WITHIN).await?.status;
            ensure!(status == 200, "asking for a position was answered with {status}");
            answered += 1;
        }
        Ok(answered)
    };
    Ok(try_join_all((0..ASKING_CONNECTIONS).map(connection)).await?.into_iter().sum())
}

/// Lets this thread run only when no other wants to. Without `chrt` it gets a low priority, which disturbs others more.
fn give_way() {
    let _ = rustix::process::nice(19);
    let thread = rustix::thread::gettid().as_raw_nonzero().to_string();
    drop(Command::new("chrt").args(["--idle", "--pid", "0", &thread]).output());
}

/// [`ask`] on a thread of its own, which gives way to the nodes: a real crowd brings its own processors.
async fn ask_elsewhere(target: &Target, showtime: &str, tickets: &Arc<Vec<String>>) -> anyhow::Result<usize> {
    let (nodes, path, tickets) = (target.nodes.clone(), format!("{showtime}/queue"), tickets.clone());
    let (done, result) = oneshot::channel();
    std::thread::spawn(move || {
        give_way();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let asked =
            runtime.map_err(anyhow::Error::from).and_then(|runtime| runtime.block_on(ask(&nodes, &path, &tickets)));
        drop(done.send(asked));
    });
    result.await?
}

/// The first in line hold a seat each time, by the clock.
async fn hold(
    target: &Target,
    (showtime, tickets): (&str, &[String]),
    turn: usize,
    times: &RefCell<Histogram<u64>>,
) -> anyhow::Result<()> {
    let (began, path) = (Instant::now(), format!("{showtime}/holds"));
    let connection = async |nth: usize| {
        let mut connection = Connection::new(node(&target.nodes, nth)?);
        for hold in (nth..HOLDS_PER_TURN).step_by(HOLDING_CONNECTIONS) {
            sleep_until(began + TURN * u32::try_from(hold)? / u32::try_from(HOLDS_PER_TURN)?).await;
            let seat = turn * HOLDS_PER_TURN + hold;
            let ticket = tickets.get(seat / HOLDS_PER_PERSON).context("a ticket")?;
            let body = json!({ "places": [stage::place(u32::try_from(seat)?)] }).to_string();
            let asked = Instant::now();
            let response = connection.call("POST", &path, ticket, body.as_bytes(), ANSWER_WITHIN).await?;
            ensure!(response.status == 201, "a hold was refused: {}", String::from_utf8_lossy(response.body));
            times.borrow_mut().saturating_record(us(asked.elapsed()));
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
    let showtime = announce(&mut rest, &stage::plan(), &settings).await?;
    let resident = || -> Vec<u64> { target.pids.iter().copied().map(resident_bytes).collect() };
    let (empty, first_index, began) = (resident(), rest.seen_index(), Instant::now());
    let tickets = join(target, &showtime, people, first_index, output).await?;
    let joining_ms = began.elapsed().as_millis() as u64;
    rest.patch(&showtime, &json!({ "on_sale_from": null })).await?;
    let entries = rest.seen_index() - first_index;
    let tickets = Arc::new(in_order(target, &showtime, tickets).await?);
    let grown = resident().into_iter().zip(empty).map(|(full, empty)| full.saturating_sub(empty)).max().unwrap_or(0);
    // Those who hold first have been admitted by now.
    tokio::time::sleep(TURN / 2).await;

    let (quiet, busy, mut answered) = (RefCell::new(histogram()?), RefCell::new(histogram()?), 0);
    for turn in 0..TURNS {
        hold(target, (&showtime, &tickets), 2 * turn, &quiet).await?;
        let holds = hold(target, (&showtime, &tickets), 2 * turn + 1, &busy);
        answered += tokio::try_join!(holds, ask_elsewhere(target, &showtime, &tickets))?.1 as u64;
        output.say(format!("turn {} of {TURNS}", turn + 1));
    }
    let (quiet, busy, seconds) = (quiet.into_inner(), busy.into_inner(), TURN.as_secs() * TURNS as u64);
    let value = json!({
        "people": people,
        "joined_per_s": 1_000 * people as u64 / joining_ms.max(1),
        "log_entries_per_s_while_joining": rounded(ratio(1_000 * entries, joining_ms)),
        "node_bytes_per_person": grown / people as u64,
        "positions_per_s": answered / seconds,
        "position_every_s": rounded(ratio(people as u64 * seconds, answered)),
        "holds_alone": Latency::of(&quiet),
        "holds_beside_the_crowd": Latency::of(&busy),
        "p99_times_alone": rounded(ratio(busy.value_at_quantile(0.99), quiet.value_at_quantile(0.99))),
    });
    output.result(&value, || facts(&value));
    Ok(())
}
