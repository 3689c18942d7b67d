//! How much the leader takes: so many requests a second, and who comes first when there are more; and what other nodes
//! keep from it when it takes no more. Not fairness between organizations (the proposer's lanes), nor limits of single
//! clients (`api`).
//!
//! A token bucket (ITU-T I.371's generic cell rate algorithm, as a counter): it fills with the rate, and each request
//! takes one. It holds a quarter of a second's worth: after a pause of the disk or the machine nobody is refused who
//! came meanwhile, and what is taken at once never queues for longer than that. The `governor` crate cannot
//! overdraw a bucket, and we need that so that buyers who hold seats can always pay for them.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use booking::command::Priority;
use booking::{Actor, Request};

use crate::clock::Clock;
use crate::sync::lock;

/// What a request is to whoever sent it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Errand {
    /// The cluster's own: time, versions. Always taken.
    Duty,
    /// Carries on what somebody holds or owns already: pays, extends, lets go, gets in, gives back, passes on. May
    /// overdraw the bucket by a second's worth, so that whoever got seats gets to keep them, and nobody who bought stands
    /// outside because others are buying.
    GoesOn,
    /// Begins something.
    Begins,
}

impl Errand {
    /// What a request is.
    pub fn of(request: &Request) -> Self {
        if matches!(request.actor, Actor::Node) && request.idempotency.is_none() {
            return Self::Duty;
        }
        if request.command.priority() == Priority::InProgress { Self::GoesOn } else { Self::Begins }
    }
}

/// See the module.
pub struct Admission {
    /// Requests a second; 0: as many as come.
    per_s: u64,
    clock: Arc<dyn Clock>,
    bucket: Mutex<Bucket>,
}

#[derive(Clone, Copy)]
struct Bucket {
    /// Thousandths of a request; below 0 what was overdrawn.
    left: i64,
    at_ms: u64,
}

impl Admission {
    pub fn new(per_s: u64, clock: Arc<dyn Clock>) -> Self {
        let bucket = Mutex::new(Bucket { left: full(per_s), at_ms: clock.boot_ms() });
        Self { per_s, clock, bucket }
    }

    /// Whether to take a request now.
    pub fn take(&self, errand: Errand) -> bool {
        if self.per_s == 0 || errand == Errand::Duty {
            return true;
        }
        let now_ms = self.clock.boot_ms();
        let mut bucket = lock(&self.bucket);
        let passed_ms = now_ms.saturating_sub(bucket.at_ms);
        // A rate a second is as many thousandths a millisecond.
        let filled = i64::try_from(passed_ms.saturating_mul(self.per_s)).unwrap_or(i64::MAX);
        bucket.left = bucket.left.saturating_add(filled).min(full(self.per_s));
        bucket.at_ms = bucket.at_ms.max(now_ms);
        let floor = if errand == Errand::GoesOn { -thousandths(self.per_s) } else { 0 };
        let taken = bucket.left - 1_000 >= floor;
        if taken {
            bucket.left -= 1_000;
        }
        taken
    }
}

/// What a node knows of a leader that takes no more. Refusing costs a node a fraction of asking: where five times too much
/// comes, most of its work would be to ask in vain.
#[derive(Default)]
pub struct Full {
    /// Boot time until which nobody is asked.
    until_ms: AtomicU64,
}

/// For so long. Nothing is lost by it: the bucket keeps what it gains meanwhile.
const NOT_ASKED_MS: u64 = 10;

impl Full {
    /// The leader refused somebody just now.
    pub fn note(&self, now_ms: u64) {
        self.until_ms.store(now_ms + NOT_ASKED_MS, Ordering::Relaxed);
    }

    /// Whether to refuse what begins something without asking the leader.
    pub fn lasts(&self, now_ms: u64) -> bool {
        now_ms < self.until_ms.load(Ordering::Relaxed)
    }
}

fn thousandths(requests: u64) -> i64 {
    i64::try_from(requests.saturating_mul(1_000)).unwrap_or(i64::MAX)
}

/// What the bucket holds: a quarter of a second's worth, at least one request.
fn full(per_s: u64) -> i64 {
    thousandths(per_s / 4).max(1_000)
}
