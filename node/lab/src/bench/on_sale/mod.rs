//! `usher bench --on-sale`: a whole on-sale. The crowd loads the page and joins the queue before the sale opens. The
//! clock then runs until every seat is paid for, and on until every buyer has their e-mail. The leader is killed when
//! half of the seats are sold, and stays down. Finally every seat and payment is checked. A lifelike sale
//! ends before the last tenth of the seats, which wait for the turns and baskets of those who have left to lapse.

mod crowd;
mod mail_server;
mod proxy;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, ensure};
use client::{Method, NegativeResult, Output, RestClient, items, table, text};
use futures_util::stream::{self, FuturesUnordered, StreamExt, TryStreamExt};
use serde::Serialize;
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::Latency;
use super::machine::{CpuSample, peak_resident_bytes};
use super::orders::number;
use super::queue::create_queued_showtime;
use super::setup::{self, SEATS_PER_ROW, Target};
use super::verify::{self, CheckReport};
use crate::local::{LocalCluster, Provider};
use crowd::{Crowd, Latencies, Purchase, SEATS_PER_PERSON, Step};
pub(super) use mail_server::MailServer;
use proxy::Proxy;

const PROVIDER_LATENCY_MS: u64 = 300;
/// People a minute, which would fill a house of 20,000 in half a minute.
const PACE: u32 = 20_000;
/// How many people load the page or join the queue at a time.
const ARRIVING_AT_ONCE: usize = 1_500;
/// The run fails if nothing is sold, or no e-mail arrives, for this long.
const STALL_TIMEOUT: Duration = Duration::from_mins(2);
const CHECK_INTERVAL: Duration = Duration::from_millis(20);

pub(super) struct House<'a> {
    pub(super) target: &'a Target,
    pub(super) cluster: &'a mut LocalCluster,
    pub(super) provider: &'a Provider,
    pub(super) mail_server: &'a MailServer,
}

#[derive(Clone, Copy)]
pub(super) struct SaleSettings {
    pub(super) people: u32,
    pub(super) seats: u32,
    pub(super) is_lifelike: bool,
}

#[derive(Serialize)]
struct Report {
    people: u32,
    seats: u32,
    /// Like the next, counted from the opening of the sale.
    sold_out_s: f64,
    last_email_s: f64,
    /// Between a tenth and nine tenths of the seats.
    orders_per_s: f64,
    steps: BTreeMap<Step, Latency>,
    steps_apart_from_failover: BTreeMap<Step, Latency>,
    /// Of the node that needed most.
    peak_memory_mib: u64,
    /// From the opening of the sale to the last e-mail.
    node_cpu_s: f64,
    crowd_cpu_s: f64,
    refused_holds: u64,
    repeated_requests: u64,
    repeated_emails: usize,
    checked: CheckReport,
    /// Orders of which Usher or the provider has not captured exactly the total.
    wrong_payments: usize,
    /// What the provider has captured beyond the orders, in cents.
    captured_without_order: i64,
    sound: bool,
}

impl SaleSettings {
    pub(super) fn check(self) -> Result<(), NegativeResult> {
        let Self { people, seats, is_lifelike } = self;
        if !seats.is_multiple_of(SEATS_PER_ROW) {
            return Err(NegativeResult(format!("--seats must be a multiple of {SEATS_PER_ROW}")));
        }
        let needed = if is_lifelike { seats } else { seats / SEATS_PER_PERSON };
        if people < needed {
            return Err(NegativeResult(format!("{seats} seats need --people {needed} or more")));
        }
        Ok(())
    }
}

/// Waits until `count` reaches `goal`, and prints its progress.
async fn reach(goal: usize, what: &str, output: Output, count: impl Fn() -> usize) -> anyhow::Result<()> {
    let (mut last, mut since) = (count(), Instant::now());
    while last < goal {
        sleep(CHECK_INTERVAL).await;
        let now = count();
        if now * 5 / goal > last * 5 / goal {
            output.print_line(format!("{now} {what}"));
        }
        if now > last {
            (last, since) = (now, Instant::now());
        }
        ensure!(since.elapsed() < STALL_TIMEOUT, "stuck at {last} {what}");
    }
    Ok(())
}

impl House<'_> {
    async fn set_provider_latency(&self, ms: u64) -> anyhow::Result<RestClient> {
        let (address, key) = self.provider.address_and_key();
        let mut provider = RestClient::new(address, Some(key));
        provider.post("/control", &json!({"latency_ms": ms})).await?;
        Ok(provider)
    }

    /// Creates the performance, whose sale has not opened yet.
    async fn announce(&self, rest: &mut RestClient, sale: SaleSettings) -> anyhow::Result<Crowd> {
        let SaleSettings { people, seats, is_lifelike } = sale;
        let queue =
            json!({"enabled": true, "pace": PACE, "gather_minutes": 120, "per_address": people, "turn_seconds": 900});
        let path = create_queued_showtime(rest, &setup::plan_with_rows(seats / SEATS_PER_ROW), &queue).await?;
        let showtime = rest.get(&path).await?;
        let nodes = Proxy::new(&self.target.nodes);
        let (page, index) = (format!("/q/{}", text(&showtime, "id")), rest.seen_index().to_string());
        for nth in 0..self.target.nodes.len() {
            nodes.send(nth, (Method::GET, &path), &[("x-min-log-index", &index)], b"").await?.expect(200)?;
        }
        let page = nodes.send(0, (Method::GET, &page), &[], b"").await?.expect(200)?.body;
        let page = String::from_utf8(page)?;
        Ok(Crowd {
            nodes,
            provider: Proxy::new(&[self.provider.address_and_key().0]),
            showtime: text(&showtime, "id"),
            plan: text(&showtime, "plan"),
            assets: page.split('"').filter(|part| part.starts_with("/assets/")).map(str::to_owned).collect(),
            is_lifelike,
            latencies: RefCell::default(),
            calm_latencies: RefCell::default(),
            leader_lost_at: Cell::new(None),
            is_over: Cell::new(false),
            buying: Cell::new(0),
            purchases: RefCell::default(),
            refused: Cell::new(0),
        })
    }

    /// Returns the CPU time and the peak memory of the leader, which cannot be read afterwards.
    async fn kill_leader(&mut self, since: &BTreeMap<u32, CpuSample>) -> anyhow::Result<(f64, u64)> {
        let leader = self.cluster.leader(&self.target.key).await.context("no leader to kill")?;
        let node = self.cluster.nodes.get_mut(leader).context("no such node")?;
        let used = node.pid().map_or_default(|pid| usage(pid, since));
        node.kill();
        Ok(used)
    }

    fn survivors(&self) -> Target {
        let nodes = self.cluster.nodes.iter().filter(|node| node.is_running());
        let (nodes, pids) = nodes.filter_map(|node| Some((node.address(), node.pid()?))).unzip();
        Target { nodes, pids, key: self.target.key.clone() }
    }

    /// Returns the number of wrong payments, and what the provider has captured for no order.
    async fn check_payments(&self, rest: &mut RestClient) -> anyhow::Result<(usize, i64)> {
        let mut provider = self.set_provider_latency(0).await?;
        let (mut wrong, mut unexplained) =
            (0, number(&provider.get("/v1/ledger?limit=1").await?, "/totals/EUR/captured"));
        for order in rest.list("/api/v1/orders").await? {
            let (total, payment) =
                (number(&order, "/total/amount"), items(&order, "payments").first().context("a payment")?);
            let intent = provider.get(&format!("/v1/payment_intents/{}", text(payment, "reference"))).await?;
            let amounts = [
                number(payment, "/captured/amount"),
                number(&intent, "/amount_captured"),
                number(&intent, "/amount_refunded"),
            ];
            wrong += usize::from(text(&order, "state") != "paid" || amounts != [total, total, 0]);
            unexplained -= total;
        }
        Ok((wrong, unexplained))
    }
}

/// A node's CPU time in seconds, and its peak memory.
fn usage(pid: u32, since: &BTreeMap<u32, CpuSample>) -> (f64, u64) {
    let cpu_s = since.get(&pid).map_or(0.0, |before| before.until(CpuSample::take(&[pid])).nodes);
    (cpu_s, peak_resident_bytes(pid))
}

fn orders_per_s(purchases: &[Purchase], buyers: usize) -> Option<f64> {
    let (first, last) = (buyers / 10, buyers * 9 / 10 - 1);
    let took = purchases.get(last)?.paid_at - purchases.get(first)?.paid_at;
    Some(f64::from((last - first) as u32) / took.as_secs_f64())
}

fn summarise(latencies: &Latencies) -> BTreeMap<Step, Latency> {
    latencies.iter().map(|(step, took)| (*step, Latency::from_histogram(took))).collect()
}

pub(super) async fn run(mut house: House<'_>, sale: SaleSettings, output: Output) -> anyhow::Result<()> {
    let SaleSettings { people, seats, is_lifelike } = sale;
    let mut rest = house.target.rest().await?;
    house.set_provider_latency(PROVIDER_LATENCY_MS).await?;
    let crowd = &house.announce(&mut rest, sale).await?;
    let (everybody, buyers, joined) = (people as usize, (seats / SEATS_PER_PERSON) as usize, Cell::new(0));
    let arriving = stream::iter(0..everybody).map(async |person| anyhow::Ok((person, crowd.arrive(person).await?)));
    let arriving = arriving.buffer_unordered(ARRIVING_AT_ONCE).inspect(|_| joined.set(joined.get() + 1));
    let progress = reach(everybody, "people in the queue", output, || joined.get());
    let (tickets, ()) = tokio::try_join!(arriving.try_collect::<Vec<_>>(), progress)?;

    let cpu: BTreeMap<_, _> = house.target.pids.iter().map(|pid| (*pid, CpuSample::take(&[*pid]))).collect();
    let (own_cpu, opened) = (CpuSample::take(&[]), Instant::now());
    rest.patch(&format!("/api/v1/showtimes/{}", crowd.showtime), &json!({"on_sale_from": null})).await?;
    let waiting: FuturesUnordered<_> =
        tickets.iter().map(|(person, ticket)| crowd.wait_and_buy(*person, ticket)).collect();
    let (mail_server, paid) = (house.mail_server, || crowd.purchases.borrow().len());
    let selling = async {
        reach(buyers / 2, "orders paid", output, paid).await?;
        let leader = house.kill_leader(&cpu).await?;
        crowd.leader_lost_at.set(Some(Instant::now()));
        output.print_line("the leader is killed");
        reach(if is_lifelike { buyers * 9 / 10 } else { buyers }, "orders paid", output, paid).await?;
        let sold_out = opened.elapsed();
        crowd.is_over.set(is_lifelike);
        while crowd.buying.get() > 0 {
            sleep(CHECK_INTERVAL).await;
        }
        reach(paid(), "e-mails", output, || mail_server.inbox().arrivals.len()).await?;
        anyhow::Ok((leader, sold_out))
    };
    // Those who got no seats keep asking until they learn that, which may be after the last e-mail.
    let people_fail = async { waiting.try_collect::<()>().await.err() };
    let (leader, sold_out) = tokio::select! {
        Some(error) = people_fail => return Err(error),
        result = selling => result?,
    };
    let (survivors, crowd_cpu_s) = (house.survivors(), own_cpu.until(CpuSample::take(&[])).client);
    let used: Vec<_> = survivors.pids.iter().map(|pid| usage(*pid, &cpu)).chain([leader]).collect();

    let (purchases, mut last_email, mut sales) = (crowd.purchases.take(), opened, Vec::new());
    let orders_per_s = orders_per_s(&purchases, buyers).context("too few orders")?;
    for purchase in purchases {
        let arrival = mail_server.inbox().arrivals.get(&purchase.email).copied().context("a buyer has no e-mail")?;
        crowd.record(Step::Email, purchase.paid_at, arrival)?;
        last_email = last_email.max(arrival);
        sales.push(purchase.sale);
    }
    output.print_line("checking every seat and payment");
    let mut rest = survivors.rest().await?;
    let checked = verify::check(&mut rest, std::slice::from_ref(&crowd.showtime), &sales, 0).await?;
    let (wrong_payments, captured_without_order) = house.check_payments(&mut rest).await?;
    let sold: usize = sales.iter().map(|sale| sale.seats.len()).sum();
    let is_complete = is_lifelike || sold == seats as usize;
    let report = Report {
        people,
        seats,
        sold_out_s: sold_out.as_secs_f64(),
        last_email_s: (last_email - opened).as_secs_f64(),
        orders_per_s,
        steps: summarise(&crowd.latencies.borrow()),
        steps_apart_from_failover: summarise(&crowd.calm_latencies.borrow()),
        peak_memory_mib: used.iter().map(|(_, bytes)| bytes >> 20).max().unwrap_or(0),
        node_cpu_s: used.iter().map(|(cpu_s, _)| cpu_s).sum(),
        crowd_cpu_s,
        refused_holds: crowd.refused.get(),
        repeated_requests: crowd.nodes.retries.get(),
        repeated_emails: mail_server.inbox().repeated,
        sound: checked.is_sound() && is_complete && wrong_payments == 0 && captured_without_order == 0,
        checked,
        wrong_payments,
        captured_without_order,
    };
    let value = json!(report);
    output.result(&value, || report.to_text());
    if report.sound { Ok(()) } else { Err(NegativeResult(format!("seats or payments are wrong: {value}")).into()) }
}

impl Report {
    fn to_text(&self) -> String {
        let row = |(step, took): (&Step, &Latency)| {
            let name = json!(step).as_str().unwrap_or_default().replace('_', " ");
            let calm = self.steps_apart_from_failover.get(step).map_or(0.0, |took| took.p99_ms);
            let times = [took.p50_ms, took.p99_ms, calm].map(|ms| format!("{ms:.0}"));
            [name, took.count.to_string()].into_iter().chain(times).collect()
        };
        let head = ["step", "count", "p50 ms", "p99 ms", "p99 apart from failover"];
        let steps = table(&head, &self.steps.iter().map(row).collect::<Vec<_>>());
        let Self { people, seats, sold_out_s, last_email_s, peak_memory_mib, node_cpu_s, crowd_cpu_s, .. } = self;
        let Self { refused_holds, repeated_requests, repeated_emails, orders_per_s, .. } = self;
        let verdict = if self.sound { "right" } else { "WRONG" };
        format!(
            "{}\n\n{people} people, {seats} seats: sold after {sold_out_s:.1} s, at {orders_per_s:.1} orders a second; \
             last e-mail after {last_email_s:.1} s\n\
             peak memory of a node {peak_memory_mib} MiB; CPU of the nodes {node_cpu_s:.0} s, of the crowd {crowd_cpu_s:.0} s\n\
             {refused_holds} holds refused, {repeated_requests} requests repeated, {repeated_emails} e-mails sent twice\n\
             seats and payments are {verdict}",
            steps.trim_end()
        )
    }
}
