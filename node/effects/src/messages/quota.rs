//! Limits on the messages in any minute, hour or day. Messages go out at full speed until a limit is reached, and bulk
//! messages leave a part of each limit to tickets and other messages that somebody waits for.

use std::collections::VecDeque;
use std::time::Duration;

use booking::messages::mail_server::RESERVED_ONE_IN;
use tokio::time::Instant;

/// The most messages in any period of each length. 0: no limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quota {
    pub per_minute: u32,
    pub per_hour: u32,
    pub per_day: u32,
}

impl Quota {
    pub const UNLIMITED: Self = Self { per_minute: 0, per_hour: 0, per_day: 0 };

    fn limits(self) -> impl Iterator<Item = (Duration, usize)> {
        let periods = [Duration::from_mins(1), Duration::from_hours(1), Duration::from_hours(24)];
        let limits = [self.per_minute, self.per_hour, self.per_day].map(|limit| limit as usize);
        periods.into_iter().zip(limits).filter(|(_, limit)| *limit > 0)
    }

    /// The longest period that has a limit.
    pub(super) fn longest_period(self) -> Option<Duration> {
        self.limits().map(|(period, _)| period).max()
    }
}

/// When the latest messages were sent.
pub(super) struct Usage {
    quota: Quota,
    /// Oldest first, and no more than the highest limit.
    sent: VecDeque<Instant>,
}

impl Usage {
    pub(super) fn new(quota: Quota, mut sent: Vec<Instant>) -> Self {
        sent.sort_unstable();
        let mut usage = Self { quota, sent: VecDeque::new() };
        for at in sent {
            usage.record(at);
        }
        usage
    }

    pub(super) fn record(&mut self, at: Instant) {
        self.sent.push_back(at);
        if self.sent.len() > self.quota.limits().map(|(_, limit)| limit).max().unwrap_or(0) {
            self.sent.pop_front();
        }
    }

    /// The earliest time for one more message beside those that are being sent, but not before `now`. `None` if they
    /// alone use up a limit.
    pub(super) fn next_allowed(&self, is_bulk: bool, running: usize, now: Instant) -> Option<Instant> {
        self.quota.limits().try_fold(now, |earliest, (period, limit)| {
            let reserved = if is_bulk { limit / RESERVED_ONE_IN } else { 0 };
            let others_max = (limit - reserved).checked_sub(running + 1)?;
            let must_expire = self.sent.iter().nth_back(others_max);
            Some(must_expire.map_or(earliest, |at| earliest.max(*at + period)))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: Duration = Duration::from_mins(1);

    #[test]
    fn no_period_has_more_messages_than_its_limit() {
        let start = Instant::now();
        let mut usage = Usage::new(Quota { per_minute: 30, per_hour: 100, per_day: 250 }, Vec::new());
        let (mut now, mut times) = (start, Vec::new());
        for _ in 0..600 {
            now = usage.next_allowed(false, 0, now).unwrap();
            usage.record(now);
            times.push(now - start);
        }
        for (limit, period) in [(30, MINUTE), (100, MINUTE * 60), (250, MINUTE * 1_440)] {
            assert_eq!(times[limit], period, "the limit is used in full");
            assert!(times.windows(limit + 1).all(|run| run[0] + period <= run[limit]), "{limit}");
        }
        assert_eq!(usage.sent.len(), 250);
    }

    #[test]
    fn bulk_messages_leave_a_fifth_to_tickets() {
        let now = Instant::now();
        let usage = Usage::new(Quota { per_minute: 10, ..Quota::UNLIMITED }, vec![now; 8]);
        assert_eq!(usage.next_allowed(true, 0, now), Some(now + MINUTE));
        assert_eq!(usage.next_allowed(false, 1, now), Some(now));
        assert_eq!(usage.next_allowed(false, 2, now), Some(now + MINUTE), "those being sent count");
        assert_eq!(usage.next_allowed(false, 10, now), None);
        let one = Usage::new(Quota { per_hour: 1, ..Quota::UNLIMITED }, Vec::new());
        assert_eq!(one.next_allowed(true, 0, now), Some(now));
    }

    #[test]
    fn without_limits_nothing_waits_or_is_kept() {
        let now = Instant::now();
        let usage = Usage::new(Quota::UNLIMITED, vec![now; 100]);
        assert_eq!((usage.next_allowed(true, 50, now), usage.sent.len()), (Some(now), 0));
    }
}
