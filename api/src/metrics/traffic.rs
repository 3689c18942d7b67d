//! A node's counters as JSON, for the cluster's status: what `usher top` turns into rates.

use std::collections::BTreeMap;

use serde::Serialize;
use utoipa::ToSchema;

use super::{BOUNDS_US, Class, Metrics, get};

/// What a node has answered since it started. Subtract two readings to get rates.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = NodeTraffic)]
pub(crate) struct Traffic {
    uptime_ms: u64,
    /// Requests for a hold that succeeded.
    holds: u64,
    /// Requests that ended in a problem, by its `code`.
    refusals: BTreeMap<&'static str, u64>,
    /// Upper bounds of the buckets in `hold_times` and `order_times`, in microseconds. The last bucket has no bound.
    bounds_us: Vec<u64>,
    hold_times: Vec<u64>,
    order_times: Vec<u64>,
}

impl Metrics {
    pub(crate) fn traffic(&self) -> Traffic {
        let of = |class: Class| self.requests.get(class as usize);
        let times = |class| of(class).into_iter().flat_map(|requests| &requests.by_time).map(get).collect();
        Traffic {
            uptime_ms: self.started.elapsed().as_millis() as u64,
            holds: of(Class::PlaceHold).map_or(0, |requests| requests.with_status(201)),
            refusals: self.refusals().filter(|(_, count)| *count > 0).collect(),
            bounds_us: BOUNDS_US.to_vec(),
            hold_times: times(Class::PlaceHold),
            order_times: times(Class::PlaceOrder),
        }
    }
}
