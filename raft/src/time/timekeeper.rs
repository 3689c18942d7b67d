//! Compares cluster time with the voters' wall clocks, logs what is wrong, and sets the time forward when it is behind.
//! Setting it back is left to the operator.

use std::fmt;
use std::mem::discriminant;
use std::sync::Arc;
use std::time::Duration;

use booking::command::SetTime;
use booking::limits::{DAY_MS, LEAP_MS};
use booking::time::Span;
use booking::{Command, Request, State};

use crate::node::Node;

/// Wall clocks that differ by at most this agree.
pub const CLOCK_SKEW_MAX_MS: u64 = 3_000;
/// Cluster time is right while it is this close to the wall clocks. Slewing corrects such an error within three hours.
pub const TIME_ERROR_MAX_MS: u64 = 5_000;

const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// How long a majority must agree before cluster time catches up, so that a brief jump of their clocks does nothing.
const CATCH_UP_AFTER_MS: u64 = 20_000;
/// How long all voters must agree before a leap is taken. That gives NTP time to correct clocks that started wrong.
const LEAP_AFTER_MS: u64 = 300_000;
/// A longer leap always needs the operator. A summer break is shorter.
const UNATTENDED_LEAP_MAX_MS: u64 = 200 * DAY_MS;
/// How often a lasting problem is logged again.
const LOG_INTERVAL_MS: u64 = 600_000;

/// How cluster time compares with the voters' wall clocks. Each distance is in ms.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TimeCondition {
    Right,
    /// Behind the clocks of a majority. It catches up by itself.
    Behind(u64),
    /// So far behind the clocks of a majority that they are not taken on trust.
    Leap(u64),
    /// Ahead of the clocks of a majority, until the operator sets it back.
    Ahead(u64),
    /// No majority of the clocks agrees, or too few are known.
    Undecided,
}

impl TimeCondition {
    /// `offsets_ms` has how far each known voter's clock is ahead of cluster time, and `voters` counts all voters.
    pub fn of(offsets_ms: impl IntoIterator<Item = i64>, voters: usize) -> Self {
        let mut offsets_ms: Vec<i64> = offsets_ms.into_iter().collect();
        offsets_ms.sort_unstable();
        let majority = voters / 2 + 1;
        if offsets_ms.iter().filter(|ms| ms.unsigned_abs() <= TIME_ERROR_MAX_MS).count() >= majority {
            return Self::Right;
        }
        let groups = offsets_ms.windows(majority).filter_map(|group| Some((*group.first()?, *group.last()?)));
        let agreeing = groups.filter(|(first, last)| first.abs_diff(*last) <= CLOCK_SKEW_MAX_MS);
        // The earliest clock of the group, so that no sale opens before its time.
        match agreeing.min_by_key(|(first, last)| first.abs_diff(*last)).map(|(first, _)| first) {
            None => Self::Undecided,
            Some(ms) if ms.unsigned_abs() <= TIME_ERROR_MAX_MS => Self::Right,
            Some(ms) if ms < 0 => Self::Ahead(ms.unsigned_abs()),
            Some(ms) if ms.unsigned_abs() > LEAP_MS => Self::Leap(ms.unsigned_abs()),
            Some(ms) => Self::Behind(ms.unsigned_abs()),
        }
    }

    /// How far cluster time has to move to agree with the clocks; `None` if it is right or nobody can tell.
    pub const fn correction_ms(self) -> Option<i64> {
        match self {
            Self::Right | Self::Undecided => None,
            Self::Behind(ms) | Self::Leap(ms) => Some(ms.cast_signed()),
            Self::Ahead(ms) => Some(-ms.cast_signed()),
        }
    }

    /// The condition's name in the API.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Right => "right",
            Self::Behind(_) => "behind",
            Self::Leap(_) => "leap",
            Self::Ahead(_) => "ahead",
            Self::Undecided => "undecided",
        }
    }

    /// What the operator should do; `None` if nothing is wrong.
    pub const fn remedy(self) -> Option<&'static str> {
        Some(match self {
            Self::Right => return None,
            Self::Behind(_) => {
                "on-sales open late until it catches up, within a minute; if it does not, run `usher cluster time`"
            }
            Self::Leap(_) => {
                "nothing is sold unless one clock agrees with cluster time. If the clocks are wrong, correct them now, \
                    because Usher follows them after five minutes unless that ends a sale or a reservation; if it was \
                    switched off for that long, confirm the date with `usher cluster time`"
            }
            Self::Ahead(_) => {
                "sales open and close early, and stop if every clock is more than a day behind: if the clocks are \
                    right, set the time back with `usher cluster time`"
            }
            Self::Undecided => "start all nodes, and run an NTP client (chrony, systemd-timesyncd) on each",
        })
    }

    /// Whether this is the same condition as `other`, apart from the error of measuring it.
    fn is_like(self, other: Self) -> bool {
        let [own_ms, other_ms] = [self, other].map(|condition| condition.correction_ms().unwrap_or(0));
        discriminant(&self) == discriminant(&other)
            && own_ms.abs_diff(other_ms) <= TIME_ERROR_MAX_MS + own_ms.unsigned_abs() / 1_000
    }
}

impl fmt::Display for TimeCondition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Right => f.write_str("cluster time agrees with the clocks"),
            Self::Behind(ms) | Self::Leap(ms) => write!(f, "cluster time is {} behind the clocks", Span(ms)),
            Self::Ahead(ms) => write!(f, "cluster time is {} ahead of the clocks", Span(ms)),
            Self::Undecided => f.write_str("no majority of the clocks agrees, so cluster time cannot be checked"),
        }
    }
}

/// A condition that this leader has seen without interruption. Its times are on the boot clock.
struct Episode {
    condition: TimeCondition,
    term: u64,
    since_ms: u64,
    /// Since when the clocks of all voters agree.
    unanimous_since_ms: Option<u64>,
    logged_at_ms: Option<u64>,
    /// When setting the time was last considered.
    tried_at_ms: Option<u64>,
}

#[derive(Default)]
struct Timekeeper {
    episode: Option<Episode>,
    /// Whether the log says that cluster time is wrong.
    has_warned: bool,
    /// Whether the log says that this machine's clock differs from cluster time.
    is_own_clock_off: bool,
}

pub(crate) async fn run(node: Arc<Node>) {
    let mut keeper = Timekeeper::default();
    loop {
        tokio::time::sleep(CHECK_INTERVAL).await;
        keeper.check(&node).await;
    }
}

impl Timekeeper {
    async fn check(&mut self, node: &Arc<Node>) {
        let (me, leadership) = (node.own_ids().node_id, *node.leadership.borrow());
        let voters: Vec<u64> = node.members().iter().filter(|member| member.voter).map(|member| member.id).collect();
        // Taken before the clocks are read, so that the command is rejected if the time is set in between.
        let unchanged = node.replica.read().set_time_command(0);
        let offsets = node.time.clock_offsets(&voters, me).filter(|_| node.has_leader());
        if let Some((_, own_ms)) = offsets.iter().flatten().find(|(id, _)| *id == me) {
            self.log_own_clock(*own_ms);
        }
        let Some(offsets) = offsets.filter(|_| leadership.leader == Some(me)) else {
            self.episode = None;
            return;
        };
        let offsets_ms = || offsets.iter().map(|(_, ms)| *ms);
        let condition = TimeCondition::of(offsets_ms(), voters.len());
        let spread_ms = offsets_ms().max().unwrap_or(0).abs_diff(offsets_ms().min().unwrap_or(0));
        let is_unanimous = offsets.len() == voters.len() && spread_ms <= CLOCK_SKEW_MAX_MS;
        let (now_ms, term) = (node.time.boot_ms(), leadership.term);

        let same = self.episode.take().filter(|episode| episode.term == term && episode.condition.is_like(condition));
        let new = Episode {
            condition,
            term,
            since_ms: now_ms,
            unanimous_since_ms: None,
            logged_at_ms: None,
            tried_at_ms: None,
        };
        let mut episode = same.unwrap_or(new);
        episode.unanimous_since_ms = is_unanimous.then(|| episode.unanimous_since_ms.unwrap_or(now_ms));
        self.log(&mut episode, condition, now_ms);
        if let Some(by_ms) = condition.correction_ms()
            && episode.is_due(now_ms)
        {
            episode.tried_at_ms = Some(now_ms);
            let state = State::clone(&node.replica.read());
            catch_up(node, &state, SetTime { by_ms, ..unchanged }).await;
        }
        self.episode = Some(episode);
    }

    fn log(&mut self, episode: &mut Episode, condition: TimeCondition, now_ms: u64) {
        let Some(remedy) = condition.remedy() else {
            if std::mem::take(&mut self.has_warned) {
                tracing::info!("{condition} again");
            }
            return;
        };
        // A new leader has not heard all clocks yet.
        let is_too_early = condition == TimeCondition::Undecided && now_ms - episode.since_ms < CATCH_UP_AFTER_MS;
        if !is_too_early && episode.logged_at_ms.is_none_or(|at_ms| now_ms - at_ms >= LOG_INTERVAL_MS) {
            (episode.logged_at_ms, self.has_warned) = (Some(now_ms), true);
            tracing::warn!(remedy, "{condition}");
        }
    }

    fn log_own_clock(&mut self, offset_ms: i64) {
        // Two limits, so that a clock near the limit is not logged every second.
        let limit_ms = if self.is_own_clock_off { CLOCK_SKEW_MAX_MS } else { TIME_ERROR_MAX_MS };
        let is_off = offset_ms.unsigned_abs() > limit_ms;
        match (std::mem::replace(&mut self.is_own_clock_off, is_off), is_off) {
            (false, true) => {
                let side = if offset_ms < 0 { "behind" } else { "ahead of" };
                tracing::warn!("this machine's clock is {} {side} cluster time", Span(offset_ms.unsigned_abs()));
            }
            (true, false) => tracing::info!("this machine's clock agrees with cluster time again"),
            (false, false) | (true, true) => {}
        }
    }
}

impl Episode {
    /// Whether the clocks have agreed for long enough to follow them.
    fn is_due(&self, now_ms: u64) -> bool {
        let (since_ms, wait_ms) = match self.condition {
            TimeCondition::Behind(_) => (Some(self.since_ms), CATCH_UP_AFTER_MS),
            TimeCondition::Leap(_) => (self.unanimous_since_ms, LEAP_AFTER_MS),
            TimeCondition::Right | TimeCondition::Ahead(_) | TimeCondition::Undecided => return false,
        };
        since_ms.max(self.tried_at_ms.filter(|_| since_ms.is_some())).is_some_and(|ms| now_ms - ms >= wait_ms)
    }
}

/// Sets the time forward, unless it is a leap that only the operator may take.
async fn catch_up(node: &Arc<Node>, state: &State, command: SetTime) {
    let by = Span(command.by_ms.unsigned_abs());
    if by.0 > LEAP_MS
        && (by.0 > UNATTENDED_LEAP_MAX_MS || !state.preview_time(state.now_ms() + by.0).is_plausible_leap())
    {
        tracing::error!(
            "all clocks are {by} ahead of cluster time, which will not follow them by itself: if they are right, \
                confirm the date with `usher cluster time`"
        );
        return;
    }
    let why = match node.propose(None, &Request::from_node(Command::SetTime(command))).await.map(|done| done.outcome) {
        Ok(Ok(_)) => return tracing::warn!("cluster time was set forward by {by}; running holds keep their time"),
        Ok(Err(rejection)) => format!("{rejection:?}"),
        Err(error) => error.to_string(),
    };
    tracing::warn!(why, "cannot set cluster time forward yet; will retry");
}
