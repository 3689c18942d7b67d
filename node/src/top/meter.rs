//! Turns the counters in successive status responses into rates and latencies over the last five seconds. No I/O. Each
//! node's counters are divided by its own uptime, so late responses and restarts do not distort the rates.

use std::collections::{BTreeMap, VecDeque};

use client::{Address, items, text};
use serde::{Deserialize, Serialize, Serializer};
use serde_json::Value;

use crate::cli::node_state;

/// How many earlier samples are kept. The oldest is compared with the new one.
const SAMPLES_KEPT: usize = 5;
/// How many sales rates are kept for the chart.
const TREND_KEPT: usize = 30;

/// The cluster at one moment. This is what `--json` prints; a rate is null until it could be measured.
#[derive(Debug, Serialize)]
pub(super) struct Summary {
    /// The time by this machine's clock.
    pub(super) at: String,
    /// The node that responded.
    #[serde(serialize_with = "as_text")]
    pub(super) server: Address,
    pub(super) leader: Option<String>,
    pub(super) term: u64,
    pub(super) nodes: Vec<Node>,
    /// Seats sold minus seats returned, but never negative.
    pub(super) seats_sold_per_second: Option<f64>,
    pub(super) orders_per_second: Option<f64>,
    pub(super) holds_per_second: Option<f64>,
    pub(super) refusals_per_second: Option<BTreeMap<String, f64>>,
    pub(super) hold_latency: Option<Latency>,
    pub(super) order_latency: Option<Latency>,
    /// The API's `figures` object, unchanged.
    pub(super) figures: Value,
    /// The API's `time` object, unchanged. Null without a leader.
    pub(super) time: Value,
    /// The API's `conditions`, unchanged.
    pub(super) conditions: Vec<Value>,
    /// Seats sold per second, oldest first.
    #[serde(skip)]
    pub(super) trend: Vec<f64>,
}

fn as_text<S: Serializer>(address: &Address, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(address)
}

#[derive(Debug, Default, Serialize)]
pub(super) struct Node {
    pub(super) id: String,
    pub(super) public_url: String,
    pub(super) role: String,
    /// `up`, `drained`, `damaged` or `down`, as in `usher cluster status`.
    pub(super) state: &'static str,
    pub(super) disk_nearly_full: bool,
    pub(super) version: String,
    pub(super) lag: Option<u64>,
    pub(super) sockets: Option<u64>,
    pub(super) requests_per_second: Option<f64>,
    pub(super) hold_latency: Option<Latency>,
}

impl Node {
    /// The display name: the node's URL without the scheme.
    pub(super) fn name(&self) -> &str {
        self.public_url.split_once("://").map_or(&self.public_url, |(_, name)| name)
    }

    /// Whether the node responds and is undamaged. A drained node counts as running.
    pub(super) fn is_running(&self) -> bool {
        matches!(self.state, "up" | "drained")
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(super) struct Latency {
    pub(super) p50: Bucket,
    pub(super) p99: Bucket,
}

/// The bucket of a histogram that a percentile falls into, in µs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(super) enum Bucket {
    #[serde(rename = "at_most_us")]
    AtMost(u64),
    #[serde(rename = "over_us")]
    Over(u64),
}

/// Request counts by latency bucket. Nodes of different versions may have different buckets.
#[derive(Default)]
struct LatencyHistogram {
    at_most: BTreeMap<u64, u64>,
    over: BTreeMap<u64, u64>,
}

impl LatencyHistogram {
    /// Adds the requests between two samples of a histogram.
    fn add(&mut self, bounds_us: &[u64], before: &[u64], now: &[u64]) {
        for (at, (before, now)) in before.iter().zip(now).enumerate() {
            let count = match bounds_us.get(at) {
                Some(bound) => self.at_most.entry(*bound),
                None => self.over.entry(bounds_us.last().copied().unwrap_or(0)),
            };
            *count.or_default() += now.saturating_sub(*before);
        }
    }

    /// The buckets of the median and the 99th percentile, or `None` if there were no requests.
    fn latency(&self) -> Option<Latency> {
        let all: u64 = self.at_most.values().chain(self.over.values()).sum();
        let percentile = |percent: u64| {
            let at_most = self.at_most.iter().map(|(us, count)| (Bucket::AtMost(*us), count));
            let mut buckets = at_most.chain(self.over.iter().map(|(us, count)| (Bucket::Over(*us), count)));
            let mut seen = 0_u64;
            buckets.find_map(|(bucket, count)| {
                seen += count;
                (seen > 0 && seen * 100 >= all * percent).then_some(bucket)
            })
        };
        Some(Latency { p50: percentile(50)?, p99: percentile(99)? })
    }
}

/// The `traffic` object of a node in the status response.
#[derive(Deserialize)]
struct Traffic {
    uptime_ms: u64,
    holds: u64,
    refusals: BTreeMap<String, u64>,
    bounds_us: Vec<u64>,
    hold_times: Vec<u64>,
    order_times: Vec<u64>,
    /// Comes from a field next to `traffic` in the response.
    #[serde(skip)]
    requests: u64,
}

#[derive(Clone, Copy)]
struct Sales {
    at_ms: u64,
    seats: u64,
    orders: u64,
}

/// The counters of one status response.
struct Sample {
    nodes: BTreeMap<String, Traffic>,
    sales: Option<Sales>,
}

fn number(value: &Value, pointer: &str) -> Option<u64> {
    value.pointer(pointer)?.as_u64()
}

impl Sample {
    fn from_status(status: &Value) -> Self {
        let traffic = |node: &Value| {
            let traffic = Traffic::deserialize(node.pointer("/says/traffic")?).ok()?;
            Some((text(node, "id"), Traffic { requests: number(node, "/says/requests")?, ..traffic }))
        };
        let sales = |figures: &Value| {
            let at_ms = api::parse_rfc3339_ms(&text(figures, "at"))?;
            Some(Sales { at_ms, seats: number(figures, "/seats/sold")?, orders: number(figures, "/orders")? })
        };
        Self {
            nodes: items(status, "nodes").iter().filter_map(traffic).collect(),
            sales: status.get("figures").and_then(sales),
        }
    }
}

#[expect(clippy::cast_precision_loss, reason = "differences over a few seconds are small")]
fn per_second(before: u64, now: u64, ms: u64) -> f64 {
    now.saturating_sub(before) as f64 * 1_000.0 / ms as f64
}

#[derive(Default)]
pub(super) struct Meter {
    samples: VecDeque<Sample>,
    trend: VecDeque<f64>,
}

impl Meter {
    /// Records the next response of `GET /api/v1/cluster` and returns the new summary.
    pub(super) fn record(&mut self, server: &Address, status: &Value) -> Summary {
        let sample = Sample::from_status(status);
        let mut summary = Summary {
            at: client::timestamp(client::now_ms()),
            server: server.clone(),
            leader: Some(text(status, "leader")).filter(|id| !id.is_empty()),
            term: number(status, "/term").unwrap_or(0),
            nodes: items(status, "nodes").iter().map(|member| node(member, items(status, "conditions"))).collect(),
            seats_sold_per_second: None,
            orders_per_second: None,
            holds_per_second: None,
            refusals_per_second: None,
            hold_latency: None,
            order_latency: None,
            figures: status.get("figures").cloned().unwrap_or_default(),
            time: status.get("time").cloned().unwrap_or_default(),
            conditions: items(status, "conditions").to_vec(),
            trend: Vec::new(),
        };
        summary.nodes.sort_by(|a, b| a.public_url.cmp(&b.public_url));
        self.measure_traffic(&sample, &mut summary);
        self.measure_sales(&sample, &mut summary);
        push_bounded(&mut self.samples, sample, SAMPLES_KEPT);
        summary
    }

    fn measure_traffic(&self, sample: &Sample, summary: &mut Summary) {
        let (mut holds, mut orders) = (LatencyHistogram::default(), LatencyHistogram::default());
        for node in &mut summary.nodes {
            let Some(now) = sample.nodes.get(&node.id) else { continue };
            let mut earlier = self.samples.iter().filter_map(|earlier| earlier.nodes.get(&node.id));
            let Some(before) = earlier.find(|before| before.uptime_ms < now.uptime_ms) else { continue };
            let rate = |from, to| per_second(from, to, now.uptime_ms - before.uptime_ms);
            node.requests_per_second = Some(rate(before.requests, now.requests));
            *summary.holds_per_second.get_or_insert(0.0) += rate(before.holds, now.holds);
            let refusals = summary.refusals_per_second.get_or_insert_default();
            for (reason, count) in &now.refusals {
                let earlier = before.refusals.get(reason).copied().unwrap_or(0);
                if *count > earlier {
                    *refusals.entry(reason.clone()).or_default() += rate(earlier, *count);
                }
            }
            let mut own = LatencyHistogram::default();
            own.add(&now.bounds_us, &before.hold_times, &now.hold_times);
            node.hold_latency = own.latency();
            holds.add(&now.bounds_us, &before.hold_times, &now.hold_times);
            orders.add(&now.bounds_us, &before.order_times, &now.order_times);
        }
        (summary.hold_latency, summary.order_latency) = (holds.latency(), orders.latency());
    }

    fn measure_sales(&mut self, sample: &Sample, summary: &mut Summary) {
        let Some(now) = sample.sales else { return };
        let mut earlier = self.samples.iter().filter_map(|earlier| earlier.sales);
        let Some(before) = earlier.find(|before| before.at_ms < now.at_ms) else { return };
        let seats = per_second(before.seats, now.seats, now.at_ms - before.at_ms);
        summary.seats_sold_per_second = Some(seats);
        summary.orders_per_second = Some(per_second(before.orders, now.orders, now.at_ms - before.at_ms));
        push_bounded(&mut self.trend, seats, TREND_KEPT);
        summary.trend = self.trend.iter().copied().collect();
    }
}

fn push_bounded<T>(latest: &mut VecDeque<T>, new: T, capacity: usize) {
    if latest.len() == capacity {
        latest.pop_front();
    }
    latest.push_back(new);
}

fn node(member: &Value, conditions: &[Value]) -> Node {
    let mut own = conditions.iter().filter(|condition| condition.get("node") == member.get("public_url"));
    Node {
        id: text(member, "id"),
        public_url: text(member, "public_url"),
        role: text(member, "role"),
        state: node_state(member),
        disk_nearly_full: own.any(|condition| text(condition, "kind") == "disk_nearly_full"),
        version: member.get("says").map_or_default(|says| text(says, "version")),
        lag: number(member, "/lag"),
        sockets: number(member, "/says/sockets"),
        ..Node::default()
    }
}

#[cfg(test)]
pub(super) mod tests {
    use serde_json::json;

    use super::*;

    /// A node that has placed ten holds and rejected two in each second of its uptime. One in ten holds was slow.
    pub(in crate::top) fn member(name: &str, role: &str, seconds: u64) -> Value {
        let traffic = json!({"uptime_ms": seconds * 1_000, "holds": seconds * 10, "bounds_us": [1_000, 5_000],
            "refusals": {"seats-taken": seconds * 2, "not-found": 1},
            "hold_times": [0, seconds * 9, seconds], "order_times": [3, 0, 0]});
        json!({"id": name, "role": role, "public_url": format!("http://{name}:1"), "lag": 0,
            "says": {"draining": false, "requests": seconds * 20, "sockets": 4, "version": "1.0", "traffic": traffic}})
    }

    /// The summary after these members were seen in successive seconds, in each of which 30 seats were sold.
    pub(in crate::top) fn summary_after(seconds: &[&[Value]]) -> Summary {
        let mut meter = Meter::default();
        let summaries = (0_u64..).zip(seconds).map(|(second, nodes)| {
            let figures = json!({"at": client::timestamp(second * 1_000), "holds": 7, "orders": second * 12,
                "seats": {"free": 900, "held": 20, "sold": 12_000 + second * 30, "blocked": 0},
                "queues": {"open": 1, "waiting": 4_500, "inside": 60},
                "payments": {"pending": 3, "failing": 0, "stuck": 2},
                "letters": {"waiting": 5, "failed": 0, "delay_seconds": 1}});
            let paused = json!({"urgent": true, "title": "E-mails are not being sent", "detail": "550 5.4.5"});
            let status = json!({"leader": "a", "term": 3, "nodes": nodes, "figures": figures, "conditions": [paused]});
            meter.record(&"http://a:1".parse().unwrap(), &status)
        });
        summaries.collect::<Vec<_>>().pop().unwrap()
    }

    #[test]
    fn rates_are_summed_over_nodes_and_unknown_at_first() {
        let first = [member("a", "leader", 100), member("b", "follower", 7)];
        assert_eq!(summary_after(&[&first]).holds_per_second, None);
        // The second response of b was late.
        let summary = summary_after(&[&first, &[member("a", "leader", 101), member("b", "follower", 9)]]);
        assert_eq!((summary.holds_per_second, summary.seats_sold_per_second), (Some(20.0), Some(30.0)));
        assert_eq!(json!(summary.refusals_per_second), json!({"seats-taken": 4.0}));
        assert_eq!(summary.hold_latency, Some(Latency { p50: Bucket::AtMost(5_000), p99: Bucket::Over(5_000) }));
        assert_eq!(summary.order_latency, None, "no order was placed in between");
    }

    #[test]
    fn a_node_that_restarted_is_measured_from_its_new_start() {
        let down = json!({"id": "a", "says": null});
        let lives = [[member("a", "leader", 100)], [down], [member("a", "leader", 1)], [member("a", "leader", 2)]];
        let [old, down, new, later] = &lives;
        assert_eq!(summary_after(&[old, down]).nodes[0].state, "down");
        assert_eq!(summary_after(&[old, down, new]).holds_per_second, None);
        assert_eq!(summary_after(&[old, down, new, later]).holds_per_second, Some(10.0));
    }
}
