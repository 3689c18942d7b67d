//! Decides how many people a minute each queue admits, so that nobody has to wait after the queue.
//!
//! Slow nodes show within seconds, so the rate is found by trying: it grows while all is quick, and shrinks while it is
//! not. That cannot work for the payment provider, because people pay minutes after they are admitted. Its limit is
//! therefore shared out beforehand, and its delays are only a brake.

use std::collections::BTreeMap;

use booking::State;
use booking::finance::merchants::AccountId;
use booking::ids::ShowtimeId;
use booking::selling::queues::Queue;

/// Any cluster can serve this many people a minute.
pub const START_RATE: u32 = 3_000;
/// A queue never stands still, so that it shows when things are quick again.
pub const LOWEST_RATE: u32 = 60;
/// Buyers come at random moments, so they would wait for a provider that is used to its limit.
const PROVIDER_USE_PERCENT: u32 = 94;
/// If fewer people seem to buy, a change in their mood could overrun the provider.
const BUYERS_PER_MILLE_MIN: u32 = 500;

/// The limit of the account that a queue's buyers pay to.
#[derive(Debug, Clone, Copy)]
pub struct ProviderLimit {
    /// `None` for the cluster's account.
    pub account: Option<AccountId>,
    pub orders_per_second: u32,
}

impl ProviderLimit {
    /// The orders a minute that the provider takes without delay.
    pub(super) const fn usable_per_minute(self) -> u32 {
        self.orders_per_second * 60 * PROVIDER_USE_PERCENT / 100
    }

    /// The most people a minute that a queue admits for this account, however few of them buy.
    pub(super) const fn highest_rate(self) -> u32 {
        self.usable_per_minute() * 1_000 / BUYERS_PER_MILLE_MIN
    }
}

/// How quickly the nodes and the provider serve a queue's buyers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    Quick,
    /// Nobody notices a delay yet, but work has begun to pile up.
    Busy,
    Slow,
}

/// A queue as the leader sees it. All rates are people a minute.
#[derive(Debug, Clone, Copy)]
pub struct QueueLoad {
    pub showtime: ShowtimeId,
    pub rate: u32,
    pub configured_rate: u32,
    /// What it would admit if its rate were no limit.
    pub demand: u32,
    pub service: Service,
    pub provider: Option<ProviderLimit>,
    pub buyers_per_mille: u32,
}

impl QueueLoad {
    /// While the service is quick.
    pub fn new(state: &State, id: ShowtimeId, queue: &Queue, provider: Option<ProviderLimit>, now_ms: u64) -> Self {
        let demand = state.queue_demand(id, queue, now_ms);
        Self {
            showtime: id,
            rate: queue.admission_rate(),
            configured_rate: queue.settings.rate_per_minute,
            demand,
            service: Service::Quick,
            provider,
            buyers_per_mille: if demand > 0 { state.buyers_per_mille(queue, now_ms) } else { 1_000 },
        }
    }
}

#[derive(Debug, Default)]
pub struct Rates {
    /// The rate of each queue at which things last stopped being quick, and whether that lasts.
    trouble: BTreeMap<ShowtimeId, (u32, bool)>,
}

impl Rates {
    /// The rates for the next second.
    pub fn next(&mut self, mut queues: Vec<QueueLoad>) -> Vec<(ShowtimeId, u32)> {
        // For each account, the orders a minute that are not given out yet, and the queues that still want some.
        let mut accounts = BTreeMap::new();
        for (queue, limit) in queues.iter().filter_map(|queue| Some((queue, queue.provider?))) {
            accounts.entry(limit.account).or_insert((limit.usable_per_minute(), 0)).1 += u32::from(queue.demand > 0);
        }
        // A queue leaves what it does not need of its share to the busier ones.
        queues.sort_by_key(|queue| queue.demand.min(queue.configured_rate));
        let earlier = std::mem::take(&mut self.trouble);
        let rate_of = |queue: &QueueLoad| {
            let mut rate = self.try_rate(queue, earlier.get(&queue.showtime).copied()).min(queue.configured_rate);
            if let Some((left, sharing)) = queue.provider.and_then(|limit| accounts.get_mut(&limit.account)) {
                let buyers_per_mille = queue.buyers_per_mille.max(BUYERS_PER_MILLE_MIN);
                // An idle queue's rate does not follow the others, since each change takes a command.
                let share = if queue.demand > 0 { *left / *sharing } else { *left };
                rate = rate.min(share * 1_000 / buyers_per_mille).max(1);
                *left = left.saturating_sub(rate.min(queue.demand) * buyers_per_mille / 1_000);
                *sharing -= u32::from(queue.demand > 0);
            }
            (queue.showtime, rate)
        };
        queues.iter().map(rate_of).collect()
    }

    /// Grows fast only while far from the last trouble, because a rise is felt some seconds later.
    fn try_rate(&mut self, queue: &QueueLoad, trouble: Option<(u32, bool)>) -> u32 {
        let QueueLoad { showtime, rate, demand, service, .. } = *queue;
        if demand == 0 {
            return START_RATE;
        }
        if service != Service::Quick {
            self.trouble.insert(showtime, trouble.filter(|(_, lasts)| *lasts).unwrap_or((rate, true)));
            // A disk or a network whose delays vary must not bring a sale to a crawl.
            let (percent, lowest) = match service {
                Service::Slow => (75, LOWEST_RATE),
                Service::Quick | Service::Busy => (90, rate.min(START_RATE)),
            };
            return (rate * percent / 100).max(lowest);
        }
        let trouble_at = trouble.map(|(at, _)| at).filter(|at| rate < at * 3 / 2);
        self.trouble.extend(trouble_at.map(|at| (showtime, (at, false))));
        let percent = match trouble_at {
            _ if demand < rate => 0,
            Some(at) if rate >= at / 2 => 3,
            Some(_) | None => 15,
        };
        let grown = rate + (rate * percent).div_ceil(100);
        if trouble_at.is_some() { grown } else { grown.max(START_RATE) }
    }
}
