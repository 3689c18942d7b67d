//! `usher bench --orders`: paid orders on three nodes with the mock payment provider. Each buyer loops: it holds two
//! places, places an order, pays as the provider's page would, and polls until the order is paid. The polling is part
//! of the load. The showtimes are then cancelled and all orders refunded. Finally, Usher's totals are compared with the
//! provider's.

use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::time::Duration;

use anyhow::Context;
use client::{
    Address, Connection, HeaderMap, Method, NegativeResult, Output, RestClient, RestError, items, table, text,
};
use futures_util::future::join_all;
use hdrhistogram::Histogram;
use serde::Serialize;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::machine::CpuSample;
use super::setup::{self, Target};
use super::{Latency, histogram, ratio, us};
use crate::local::Provider;

const POLL_INTERVAL: Duration = Duration::from_millis(2);
/// The run fails if an order makes no progress for this long.
const ORDER_TIMEOUT: Duration = Duration::from_secs(30);
/// The time allowed for refunding all orders.
const REFUND_TIMEOUT: Duration = Duration::from_mins(20);
pub(super) const CARD: &str = "4242424242424242";
/// The number of showtimes that the buyers are spread over.
const SHOWTIMES: usize = 8;

pub(super) struct RunSettings<'a> {
    pub(super) connections: &'a [usize],
    pub(super) length: Duration,
    /// A run ends after this many orders, or after `length` if that comes first.
    pub(super) orders_max: u64,
}

#[derive(Debug, Serialize)]
struct RunResult {
    connections: usize,
    orders: u64,
    orders_per_s: f64,
    /// The time from `POST /orders` until the order is paid.
    paid: Latency,
    /// Log commands per order, excluding its hold.
    commands_per_order: f64,
    /// Log entries per order, including its hold. Several commands share one entry.
    entries_per_order: f64,
    node_cpu_s_per_1000: f64,
}

/// The numbers of entries and commands written to the log, summed over all nodes.
#[derive(Debug, Clone, Copy, Default)]
struct LogCounters {
    entries: u64,
    commands: u64,
}

struct RunState {
    showtimes: Vec<String>,
    deadline: Cell<Instant>,
    orders_left: Cell<u64>,
    paid: RefCell<Histogram<u64>>,
}

/// Runs the benchmark and prints a table, or JSON. Fails if an order was not refunded, or Usher's totals differ from
/// the provider's.
pub(super) async fn run(
    target: &Target,
    provider: &Provider,
    settings: RunSettings<'_>,
    output: Output,
) -> anyhow::Result<()> {
    let mut rest = target.rest().await?;
    let plan_json = setup::plan().to_string();
    let showtimes = setup::create_showtimes(&mut rest, plan_json.as_bytes(), &["All"], SHOWTIMES).await?;
    let mut results = Vec::new();
    for connections in settings.connections {
        let result = measure(target, provider, &showtimes, *connections, &settings).await?;
        output.print_line(format!("{connections} buyers: {:.0} orders/s", result.orders_per_s));
        results.push(result);
    }
    let orders: u64 = results.iter().map(|result| result.orders).sum();
    let began = Instant::now();
    let refunded = refund_all(&mut rest, &showtimes).await?;
    let refunds_per_s = ratio(refunded, 1) / began.elapsed().as_secs_f64();
    output.print_line(format!("{refunded} refunds: {refunds_per_s:.0}/s"));
    let difference = compare_totals(&mut rest, provider).await?;
    let sound = difference.is_none() && refunded == orders;
    let value = json!({
        "runs": results, "refunds": refunded, "refunds_per_s": refunds_per_s, "difference": difference, "sound": sound,
    });
    output.result(&value, || format!("{}\nall refunded: {refunds_per_s:.0} refunds/s", format_results(&results)));
    if sound { Ok(()) } else { Err(NegativeResult(format!("the ledgers differ: {value}")).into()) }
}

async fn measure(
    target: &Target,
    provider: &Provider,
    showtimes: &[String],
    connections: usize,
    settings: &RunSettings<'_>,
) -> anyhow::Result<RunResult> {
    let run_state = Rc::new(RunState {
        showtimes: showtimes.to_owned(),
        deadline: Cell::new(Instant::now() + settings.length),
        orders_left: Cell::new(settings.orders_max),
        paid: RefCell::new(histogram()?),
    });
    let (before, cpu) = (read_log_counters(target).await?, CpuSample::take(&target.pids));
    let began = Instant::now();
    let buyers = (0..connections).map(|nth| buy(target, provider, Rc::clone(&run_state), nth));
    join_all(buyers).await.into_iter().collect::<anyhow::Result<Vec<()>>>()?;
    let (elapsed, used) = (began.elapsed(), cpu.until(CpuSample::take(&target.pids)));
    let after = read_log_counters(target).await?;
    let orders = run_state.paid.borrow().len();
    let paid = Latency::from_histogram(&run_state.paid.borrow());
    Ok(RunResult {
        connections,
        orders,
        orders_per_s: ratio(orders, 1) / elapsed.as_secs_f64(),
        paid,
        commands_per_order: ratio(after.commands - before.commands, orders) - 1.0,
        entries_per_order: ratio(after.entries - before.entries, orders),
        node_cpu_s_per_1000: used.nodes * 1_000.0 / ratio(orders.max(1), 1),
    })
}

/// Runs one buyer until the time or the order limit is reached.
async fn buy(target: &Target, provider: &Provider, run_state: Rc<RunState>, nth: usize) -> anyhow::Result<()> {
    let node = target.nodes.get(nth % target.nodes.len()).context("a node")?;
    let mut rest = RestClient::new(node.clone(), Some(&target.key));
    let (address, key) = provider.address_and_key();
    let mut psp = RestClient::new(address, Some(key));
    let showtime = run_state.showtimes.get(nth % run_state.showtimes.len()).context("a showtime")?;
    while Instant::now() < run_state.deadline.get() && run_state.orders_left.get() > 0 {
        run_state.orders_left.set(run_state.orders_left.get() - 1);
        let hold = json!({"best_available": {"quantity": 2}});
        let hold = rest.post(&format!("/api/v1/showtimes/{showtime}/holds"), &hold).await?;
        let body = json!({
            "holds": [text(&hold, "id")], "buyer": {"name": "Ada Bench", "email": "ada@example.org"},
            "payment": {"method": "mock"},
        });
        let began = Instant::now();
        let order = text(&rest.post("/api/v1/orders", &body).await?, "id");
        let intent = poll_order(&mut rest, &order, |order| {
            let payment = items(order, "payments").first()?;
            Some(text(payment, "reference")).filter(|name| !name.is_empty())
        });
        let intent = intent.await?;
        let card = json!({"payment_method": {"card": {"number": CARD}}});
        psp.post(&format!("/v1/payment_intents/{intent}/confirm"), &card).await?;
        poll_order(&mut rest, &order, |order| (text(order, "state") == "paid").then_some(())).await?;
        run_state.paid.borrow_mut().saturating_record(us(began.elapsed()));
    }
    Ok(())
}

/// Polls an order until `extract` returns a value.
pub(super) async fn poll_order<T>(
    rest: &mut RestClient,
    order: &str,
    extract: impl Fn(&Value) -> Option<T>,
) -> anyhow::Result<T> {
    let deadline = Instant::now() + ORDER_TIMEOUT;
    loop {
        let current = rest.get(&format!("/api/v1/orders/{order}?consistency=local")).await?;
        if let Some(value) = extract(&current) {
            return Ok(value);
        }
        anyhow::ensure!(Instant::now() < deadline, "{order} makes no progress: {current}");
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Cancels the showtimes, refunds all their orders and waits for the refunds to complete. Returns the number of orders.
async fn refund_all(rest: &mut RestClient, showtimes: &[String]) -> anyhow::Result<u64> {
    for showtime in showtimes {
        rest.patch(&format!("/api/v1/showtimes/{showtime}"), &json!({"state": "cancelled"})).await?;
        rest.post(&format!("/api/v1/showtimes/{showtime}/refunds"), &json!({"reason": "bench"})).await?;
    }
    let deadline = Instant::now() + REFUND_TIMEOUT;
    let mut orders = 0;
    for showtime in showtimes {
        loop {
            let progress = rest.get(&format!("/api/v1/showtimes/{showtime}/refunds")).await?;
            let in_progress = ["/money/pending", "/money/sent"].map(|path| number(&progress, path));
            if text(&progress, "state") == "done" && in_progress == [0, 0] {
                orders += u64::try_from(number(&progress, "/orders"))?;
                break;
            }
            anyhow::ensure!(Instant::now() < deadline, "the refunds do not finish: {progress}");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
    Ok(orders)
}

/// Returns the totals if they disagree. Everything that was captured must have been refunded, both in Usher and at the
/// provider.
async fn compare_totals(rest: &mut RestClient, provider: &Provider) -> Result<Option<Value>, RestError> {
    let mut ours = (0, 0);
    for order in rest.list("/api/v1/orders").await? {
        ours.0 += items(&order, "payments").iter().map(|payment| number(payment, "/captured/amount")).sum::<i64>();
        let done = items(&order, "refunds").iter().filter(|refund| text(refund, "state") == "done");
        ours.1 += done.map(|refund| number(refund, "/amount/amount")).sum::<i64>();
    }
    let (address, key) = provider.address_and_key();
    let ledger = RestClient::new(address, Some(key)).get("/v1/ledger?limit=1").await?;
    let theirs = (number(&ledger, "/totals/EUR/captured"), number(&ledger, "/totals/EUR/refunded"));
    let same = ours == theirs && ours.0 == ours.1;
    Ok((!same).then(|| json!({"ours": ours, "theirs": theirs, "ledger": ledger})))
}

/// The number at a JSON pointer, or 0 if it is missing.
pub(super) fn number(value: &Value, pointer: &str) -> i64 {
    value.pointer(pointer).and_then(Value::as_i64).unwrap_or(0)
}

/// Sums the log counters from the metrics of all nodes.
async fn read_log_counters(target: &Target) -> anyhow::Result<LogCounters> {
    let mut sum = LogCounters::default();
    for node in &target.nodes {
        let page = metrics(node, &target.key).await?;
        let value = |name: &str| {
            let line = page.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
            line.and_then(|value| value.trim().parse::<u64>().ok()).unwrap_or(0)
        };
        sum.entries += value("usher_log_entries_total");
        sum.commands += value("usher_log_packed_total");
    }
    Ok(sum)
}

pub(super) async fn metrics(node: &Address, key: &str) -> anyhow::Result<String> {
    let mut connection = Connection::new(node.clone());
    let mut headers = HeaderMap::new();
    headers.insert("authorization", format!("Bearer {key}").parse()?);
    let response = connection.call(Method::GET, "/metrics", &headers, b"", Duration::from_secs(5)).await?;
    Ok(String::from_utf8_lossy(response.body).into_owned())
}

fn format_results(results: &[RunResult]) -> String {
    let head =
        ["buyers", "orders", "orders/s", "paid p50 ms", "p99 ms", "commands/order", "entries/order", "node CPU s/1000"];
    let row = |r: &RunResult| {
        vec![
            r.connections.to_string(),
            r.orders.to_string(),
            format!("{:.0}", r.orders_per_s),
            format!("{:.1}", r.paid.p50_ms),
            format!("{:.1}", r.paid.p99_ms),
            format!("{:.2}", r.commands_per_order),
            format!("{:.2}", r.entries_per_order),
            format!("{:.2}", r.node_cpu_s_per_1000),
        ]
    };
    let rows: Vec<_> = results.iter().map(row).collect();
    table(&head, &rows)
}
