//! Scripted runs in which the whole cluster loses power and comes back with wrong clocks.

use std::sync::Arc;
use std::time::Duration;

use booking::command::{PlaceHold, Reserve};
use booking::ids::HoldId;
use booking::selling::holds::HoldState;
use booking::selling::orders::Buyer;
use booking::selling::reservations::ReservationEnd;
use booking::{Actor, Added, Command, State};
use seeded::Rng;
use storage::Keep;

use crate::buyers::{Client, Workload};
use crate::fixture::{PLAN, SHOP, SHOWTIMES, keyed_request};
use crate::machines::{Machines, OLD_RULES};
use crate::run::{self, INITIAL_VOTERS, RunOptions, until};
use crate::trace::{Trace, TraceReport};

const HOUR_MS: i64 = 3_600_000;
const DAY_MS: i64 = 24 * HOUR_MS;
const MINUTE: Duration = Duration::from_mins(1);
/// Longer than the cluster waits before it takes a leap.
const LEAP_WAIT: Duration = Duration::from_secs(330);
/// The machines' clocks are up to a second off, and a restart takes a few seconds.
const TOLERANCE_MS: u64 = 8_000;
const HOLD: HoldId = HoldId(1);
const RESERVATION: HoldId = HoldId(2);

/// What the clocks say when the power returns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClockFault {
    /// After three hours, all clocks go on from when the power went, until NTP corrects them.
    Stopped,
    /// After three hours, one of the first two machines is 300 days behind.
    DeadBattery,
    /// Two clocks are 40 days ahead, and stay so for minutes.
    MajorityAhead,
    /// All clocks are 40 days ahead, and a reservation would end. Then an operator follows them, and undoes that.
    AllAhead,
    /// The clocks are right, and 90 days have passed.
    Summer,
}

/// Runs one fault on this thread. The seed decides the timing, the leaders and which machine has the odd clock.
pub fn run_cold_start(seed: u64, fault: ClockFault) -> TraceReport {
    raft::seed_thread(seed);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build().unwrap();
    runtime.block_on(async move {
        let trace = Trace::new(false);
        let machines = Machines::with_good_clocks(run::MACHINES, seed, &trace);
        let (options, workload) = (RunOptions { seed, faults_s: 0, keep_text: false }, Workload::new(&machines));
        run::form_cluster(options, &machines, &workload).await;
        let mut rng = Rng::new(seed, 7_000);
        let odd = rng.index(INITIAL_VOTERS);
        let mut script = Script { machines: Arc::clone(&machines), workload, options, rng, odd, skipped_ms: 0 };
        if let Err(violation) = script.run(fault).await {
            trace.violation(violation);
        }
        machines.tasks.abort_all();
        trace.finish()
    })
}

struct Script {
    machines: Arc<Machines>,
    workload: Arc<Workload>,
    options: RunOptions,
    rng: Rng,
    /// The machine whose clock differs from the others.
    odd: usize,
    /// How long the power was off. Simulated time leaves that out.
    skipped_ms: i64,
}

impl Script {
    async fn run(&mut self, fault: ClockFault) -> Result<(), String> {
        match fault {
            ClockFault::Stopped => self.stopped().await?,
            ClockFault::DeadBattery => self.dead_battery().await?,
            ClockFault::MajorityAhead => {
                self.power_cut(0, 0, 40 * DAY_MS, &[]).await;
                self.stays_right(LEAP_WAIT).await?;
                self.hold(HOLD).await?;
            }
            ClockFault::AllAhead => self.all_ahead().await?,
            ClockFault::Summer => {
                self.power_cut(90 * DAY_MS, 0, 0, &[]).await;
                self.sells_nothing().await?;
                self.becomes_right(LEAP_WAIT).await?;
                self.hold(HOLD).await?;
            }
        }
        self.workload.faults_ended.store(true, std::sync::atomic::Ordering::Relaxed);
        run::recover(self.options, &self.machines, &self.workload, OLD_RULES).await;
        Ok(())
    }

    async fn stopped(&mut self) -> Result<(), String> {
        self.power_cut(3 * HOUR_MS, -3 * HOUR_MS, -3 * HOUR_MS, &[]).await;
        self.propose(Command::Tick).await?;
        self.set_clocks(0, 0);
        tokio::time::sleep(Duration::from_secs(10)).await;
        let placed = tokio::time::Instant::now();
        self.hold(HOLD).await?;
        self.machines.tasks.spawn(run::sample_leadership(Arc::clone(&self.machines)));
        for id in 1..=2 {
            self.machines.tasks.spawn(Client::new(&self.workload, id, Rng::new(self.options.seed, 1_000 + id)).run());
        }
        self.becomes_right(Duration::from_secs(50)).await?;
        until(MINUTE, || !self.is_held(HOLD)).await;
        let lasted = placed.elapsed();
        require((29..=31).contains(&lasted.as_secs()), || format!("a hold of 30 s lasted {lasted:?}"))
    }

    async fn dead_battery(&mut self) -> Result<(), String> {
        let late = (self.odd + 1) % INITIAL_VOTERS;
        self.power_cut(3 * HOUR_MS, -300 * DAY_MS, 0, &[late]).await;
        self.propose(Command::Tick).await?;
        self.stays_right(MINUTE).await?;
        self.hold(HOLD).await?;
        self.machines.start(late).await;
        Ok(())
    }

    async fn all_ahead(&mut self) -> Result<(), String> {
        self.hold(RESERVATION).await?;
        let until = ReservationEnd::Time(self.true_ms().saturating_add_signed(10 * DAY_MS));
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        let reserve = Reserve {
            organization: SHOP,
            hold: RESERVATION,
            buyer,
            note: "".into(),
            until,
            customer: Added(None),
            more_holds: Added(None),
            waiver: Added(None),
            moves: Added(None),
        };
        self.propose(Command::Reserve(reserve.into())).await?;
        self.power_cut(0, 40 * DAY_MS, 40 * DAY_MS, &[]).await;
        self.stays_right(LEAP_WAIT).await?;
        require(self.is_held(RESERVATION), || "the reservation has ended".to_owned())?;
        self.sells_nothing().await?;

        self.set_time(40 * DAY_MS).await?;
        self.hold(HOLD).await?;
        self.set_clocks(0, 0);
        self.set_time(-40 * DAY_MS).await?;
        // The stamps in the log must not take the time forward again, whoever leads next.
        self.power_cut(0, 0, 0, &[]).await;
        self.propose(Command::Tick).await?;
        self.stays_right(Duration::from_secs(35)).await?;
        require(!self.is_held(HOLD), || "a hold has outlived its time after the step back".to_owned())
    }

    /// Cuts all power for `off_ms`, and starts all machines but those in `late` with clocks that are so far ahead.
    async fn power_cut(&mut self, off_ms: i64, odd_ahead_ms: i64, others_ahead_ms: i64, late: &[usize]) {
        for i in 0..self.machines.len() {
            self.machines.crash(i, "all power goes", Some(Keep::Nothing), true);
        }
        self.skipped_ms += off_ms;
        self.set_clocks(odd_ahead_ms, others_ahead_ms);
        for i in (0..self.machines.len()).filter(|i| !late.contains(i)) {
            tokio::time::sleep(Duration::from_millis(self.rng.below(400))).await;
            self.machines.start(i).await;
        }
        // Until then, a node shows the time of its last entry.
        drop(self.propose(Command::Tick).await);
    }

    fn set_clocks(&self, odd_ahead_ms: i64, others_ahead_ms: i64) {
        for i in 0..self.machines.len() {
            self.machines.jump_clock(i, self.skipped_ms + if i == self.odd { odd_ahead_ms } else { others_ahead_ms });
        }
    }

    fn true_ms(&self) -> u64 {
        self.machines.trace.now_ms().saturating_add_signed(crate::clock::START_WALL_MS + self.skipped_ms)
    }

    /// The largest error of cluster time on any running voter.
    fn error_ms(&self) -> u64 {
        let nodes = (0..INITIAL_VOTERS).filter_map(|i| self.machines.running(i));
        let led = nodes.filter(|running| running.node.status().leader.is_some());
        led.map(|running| running.node.now_ms().abs_diff(self.true_ms())).max().unwrap_or(0)
    }

    async fn stays_right(&self, duration: Duration) -> Result<(), String> {
        // A follower has to hear the new leader first.
        tokio::time::sleep(Duration::from_secs(1)).await;
        let went_wrong = until(duration, || self.error_ms() > TOLERANCE_MS).await;
        require(!went_wrong, || format!("cluster time went wrong by {} ms", self.error_ms()))
    }

    async fn becomes_right(&self, within: Duration) -> Result<(), String> {
        let is_right = until(within, || self.error_ms() <= TOLERANCE_MS).await;
        require(is_right, || format!("cluster time is wrong by {} ms after {within:?}", self.error_ms()))
    }

    fn is_held(&self, id: HoldId) -> bool {
        let is_active = |state: &State| state.hold(id).filter(|hold| hold.state == HoldState::Active).map(drop);
        self.machines.find_in_state(is_active).is_some()
    }

    async fn hold(&mut self, id: HoldId) -> Result<(), String> {
        let (seats, areas, types) = (vec![id.0 as u32], Vec::new(), Vec::new());
        let (showtime, access) = (SHOWTIMES[0], Added(None));
        let hold = PlaceHold {
            id,
            showtime,
            plan: PLAN,
            seats,
            best: None,
            areas,
            types,
            voucher: None,
            access,
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        };
        self.propose(Command::PlaceHold(hold)).await
    }

    async fn sells_nothing(&mut self) -> Result<(), String> {
        let outcome = self.hold(HoldId(3)).await;
        let is_refused = outcome.as_ref().is_err_and(|why| why.ends_with("Conflicting(DateMismatch)"));
        require(is_refused, || format!("a hold under a date that every clock denies ended as {outcome:?}"))
    }

    async fn set_time(&mut self, by_ms: i64) -> Result<(), String> {
        // Lets all nodes apply the last change.
        tokio::time::sleep(Duration::from_secs(1)).await;
        let command = self.machines.running(0).unwrap().node.state().set_time_command(by_ms);
        self.propose(Command::SetTime(command)).await
    }

    /// Proposes a command until it has a result. The oracle is not told, because it expects time to move forward.
    async fn propose(&mut self, command: Command) -> Result<(), String> {
        let request = keyed_request(Actor::Node, u128::from(self.rng.next_u64()) << 32, command);
        for _ in 0..100 {
            let joined = self.machines.joined();
            let running = self.machines.running(joined[self.rng.index(joined.len())]).unwrap();
            if let Ok(result) = running.node.propose(SHOP, request.clone()).await {
                return result.outcome.map(drop).map_err(|rejection| format!("{request:?}: {rejection:?}"));
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        Err(format!("no result for {request:?}"))
    }
}

fn require(holds: bool, violation: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(violation()) }
}
