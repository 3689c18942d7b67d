//! Finds how many e-mails a second a server takes, if nobody has said. The rate grows for as long as it is what holds
//! e-mails back, and falls when the server defers one. No I/O.

use std::time::Duration;

use tokio::time::Instant;

const START_PER_S: f64 = 10.0;
const LOWEST_PER_S: f64 = 1.0;
const HIGHEST_PER_S: f64 = 1_000.0;
/// What each e-mail adds to the rate, which then doubles in two seconds.
const QUICK_RISE: f64 = 0.35;
/// The same after a deferral, so that the next one comes only after half a minute.
const SLOW_RISE: f64 = 0.01;
const SLOW_RISE_FOR: Duration = Duration::from_mins(5);
const FALL_TO: f64 = 0.7;
/// Gives the server time to recover from a deferral.
const REST: Duration = Duration::from_secs(1);
/// Timers are late, so this much is made up, or else one interval.
const CATCH_UP: Duration = Duration::from_millis(10);

pub(super) struct Throttle {
    per_s: f64,
    next_at: Instant,
    /// When an e-mail last had to wait for the rate.
    limited_at: Option<Instant>,
    deferred_at: Option<Instant>,
    is_accepting: bool,
}

impl Throttle {
    pub(super) fn new(now: Instant) -> Self {
        Self { per_s: START_PER_S, next_at: now, limited_at: None, deferred_at: None, is_accepting: false }
    }

    pub(super) fn next_at(&self) -> Instant {
        self.next_at
    }

    pub(super) fn attempt_started(&mut self, now: Instant) {
        let interval = Duration::from_secs(1).div_f64(self.per_s);
        if now <= self.next_at + interval.max(CATCH_UP) {
            self.limited_at = Some(now);
        } else {
            self.next_at = now;
        }
        self.next_at += interval;
    }

    fn is_limiting(&self, began: Instant) -> bool {
        self.limited_at.is_some_and(|at| at >= began)
    }

    fn was_under_way_at_deferral(&self, began: Instant) -> bool {
        self.deferred_at.is_some_and(|at| began <= at)
    }

    pub(super) fn accepted(&mut self, began: Instant) {
        if self.was_under_way_at_deferral(began) {
            return;
        }
        self.is_accepting = true;
        if self.is_limiting(began) {
            let is_near_limit = self.deferred_at.is_some_and(|at| began < at + SLOW_RISE_FOR);
            self.per_s = HIGHEST_PER_S.min(self.per_s + if is_near_limit { SLOW_RISE } else { QUICK_RISE });
        }
    }

    /// Returns whether the rate explains the deferral. If the server has accepted nothing since the last one, its
    /// trouble is something else.
    pub(super) fn deferred(&mut self, began: Instant, now: Instant) -> bool {
        if self.was_under_way_at_deferral(began) {
            return true;
        }
        let is_busy = self.limited_at.is_some_and(|at| began <= at + REST);
        if !std::mem::take(&mut self.is_accepting) || !is_busy {
            return false;
        }
        self.per_s = LOWEST_PER_S.max(self.per_s * FALL_TO);
        self.next_at = now + REST;
        self.deferred_at = Some(now);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sends a backlog to a server that takes `limit` e-mails a second. Returns the time and the deferrals.
    fn send(count: u32, limit: usize) -> (Duration, u32) {
        let start = Instant::now();
        let mut throttle = Throttle::new(start);
        let mut accepted: Vec<Instant> = Vec::new();
        let mut deferrals = 0;
        while accepted.len() < count as usize {
            let now = throttle.next_at();
            throttle.attempt_started(now);
            if accepted.iter().nth_back(limit - 1).is_some_and(|at| now < *at + Duration::from_secs(1)) {
                assert!(throttle.deferred(now, now), "sending would pause");
                deferrals += 1;
            } else {
                throttle.accepted(now);
                accepted.push(now);
            }
        }
        (throttle.next_at() - start, deferrals)
    }

    #[test]
    fn a_server_that_keeps_up_gets_a_thousand_emails_in_seconds() {
        assert!(send(1_000, usize::MAX).0 < Duration::from_secs(15));
    }

    #[test]
    fn a_servers_limit_is_found_and_seldom_touched() {
        for limit in [2, 5, 14, 100] {
            let (took, deferrals) = send(600 * limit, limit as usize);
            assert!(took < Duration::from_secs(800) && deferrals < 30, "{limit}: {took:?}, {deferrals} deferrals");
        }
    }

    #[test]
    fn a_server_that_takes_nothing_or_has_little_to_do_is_not_just_busy() {
        let start = Instant::now();
        let mut throttle = Throttle::new(start);
        let mut attempt = |second, is_accepted| {
            let now = start + Duration::from_secs(second);
            throttle.attempt_started(now);
            if is_accepted {
                throttle.accepted(now);
            }
            is_accepted || throttle.deferred(now, now)
        };
        assert!(attempt(0, true) && attempt(0, false) && !attempt(1, false));
        assert!(attempt(60, true) && !attempt(120, false));
    }
}
