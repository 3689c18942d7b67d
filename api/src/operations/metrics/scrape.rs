//! Collects the values of one scrape in a `prometheus-client` registry, and encodes them.

use std::fmt;

use prometheus_client::encoding::{EncodeMetric, MetricEncoder, NoLabelSet, prometheus_text};
use prometheus_client::metrics::MetricType;
use prometheus_client::registry::Registry;

pub(super) type Labels = Vec<(&'static str, String)>;

#[derive(Debug)]
pub(super) enum Value {
    Counter(u64),
    Gauge(u64),
    /// A gauge with a sign and a fraction.
    Seconds(f64),
    /// `buckets` has each upper bound in seconds, ending with infinity, with its count. The counts are not cumulative.
    Histogram {
        sum: f64,
        buckets: Vec<(f64, u64)>,
    },
}

impl Value {
    /// A histogram from upper bounds in µs with their counts. The bound `u64::MAX` stands for infinity.
    pub(super) fn histogram(sum_us: u64, buckets_us: impl Iterator<Item = (u64, u64)>) -> Self {
        let bound = |us| if us == u64::MAX { f64::INFINITY } else { seconds(us) };
        Self::Histogram { sum: seconds(sum_us), buckets: buckets_us.map(|(us, count)| (bound(us), count)).collect() }
    }
}

#[expect(clippy::cast_precision_loss, reason = "Prometheus stores every value as a float")]
pub(super) fn seconds(us: u64) -> f64 {
    us as f64 / 1e6
}

#[derive(Debug)]
struct Samples {
    kind: MetricType,
    values: Vec<(Labels, Value)>,
}

impl EncodeMetric for Samples {
    fn encode(&self, mut encoder: MetricEncoder) -> fmt::Result {
        self.values.iter().try_for_each(|(labels, value)| {
            let mut encoder = encoder.encode_family(labels)?;
            match value {
                Value::Counter(count) => encoder.encode_counter::<NoLabelSet, _, u64>(count, None),
                Value::Gauge(value) => encoder.encode_gauge(value),
                Value::Seconds(value) => encoder.encode_gauge(value),
                Value::Histogram { sum, buckets } => {
                    let count = buckets.iter().map(|(_, count)| count).sum();
                    encoder.encode_histogram::<NoLabelSet>(*sum, count, buckets, None)
                }
            }
        })
    }

    fn metric_type(&self) -> MetricType {
        self.kind
    }
}

#[derive(Default)]
pub(super) struct Scrape(Registry);

impl Scrape {
    /// Adds a metric. Pass `name` and `help` exactly as they are exported, so that searching the source finds them.
    pub(super) fn add(
        &mut self,
        name: &str,
        kind: MetricType,
        help: &str,
        values: impl IntoIterator<Item = (Labels, Value)>,
    ) {
        // The library appends a counter's `_total` and the full stop itself.
        let (name, help) = (name.trim_end_matches("_total"), help.trim_end_matches('.'));
        self.0.register(name, help, Samples { kind, values: values.into_iter().collect() });
    }

    pub(super) fn counter(&mut self, name: &str, help: &str, count: u64) {
        self.add(name, MetricType::Counter, help, [(Labels::new(), Value::Counter(count))]);
    }

    pub(super) fn gauge(&mut self, name: &str, help: &str, value: u64) {
        self.add(name, MetricType::Gauge, help, [(Labels::new(), Value::Gauge(value))]);
    }

    /// Adds a counter with one label.
    pub(super) fn counters<'a>(
        &mut self,
        name: &str,
        help: &str,
        label: &'static str,
        counts: impl IntoIterator<Item = (&'a str, u64)>,
    ) {
        let counts = counts.into_iter().map(|(key, count)| (vec![(label, key.to_owned())], Value::Counter(count)));
        self.add(name, MetricType::Counter, help, counts);
    }

    /// Adds a gauge with one label.
    pub(super) fn gauges<'a>(
        &mut self,
        name: &str,
        help: &str,
        label: &'static str,
        values: impl IntoIterator<Item = (&'a str, u64)>,
    ) {
        let values = values.into_iter().map(|(key, value)| (vec![(label, key.to_owned())], Value::Gauge(value)));
        self.add(name, MetricType::Gauge, help, values);
    }

    /// The page in the Prometheus text format.
    pub(super) fn encode(&self) -> String {
        let mut page = String::with_capacity(32 * 1024);
        // Writing to a `String` cannot fail.
        let _ = prometheus_text::encode(&mut page, &self.0);
        page
    }
}
