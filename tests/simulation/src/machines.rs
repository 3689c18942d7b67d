//! The simulated machines and the life cycle of their nodes: start, crash, power cut and wiped disk.

use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak};
use std::time::Duration;

use raft::{Cluster, Dependencies, Options, Secret, Tasks, Timings};
use seeded::Rng;
use storage::{BatchCounts, Disk as _, Keep, MemDisk};

use crate::clock::SimClock;
use crate::crash_points::{CrashPoint, CrashTrigger};
use crate::disk::SimDisk;
use crate::network::{SimNetwork, address};
use crate::oracle::Oracle;
use crate::process::SimProcess;
use crate::provider::{self, SimProvider};
use crate::trace::Trace;
use crate::viewer;
use crate::work::SimWork;

/// Small, so that log files roll over many times a minute.
const LOG_FILE_BYTES: u64 = 16 << 10;
const SNAPSHOT_LOG_BYTES: u64 = 30 << 10;
const KEEP_LOG_BYTES: u64 = 8 << 10;
const REQUEST_DEADLINE: Duration = Duration::from_secs(3);
/// The restart delay after a power cut that was triggered by a client's result.
const RESTART_AFTER_RESULT: Duration = Duration::from_millis(100);
/// The rules version that nodes support before an upgrade.
pub(crate) const OLD_RULES: u32 = booking::RULES_VERSION;
pub(crate) const NEW_RULES: u32 = OLD_RULES + 1;
/// How long a peer takes to notice that a machine has disappeared without closing its streams (the TCP keep-alive in
/// `raft`).
const KEEPALIVE_TIMEOUT: Duration = Duration::from_secs(11);
/// The largest clock drift in two thirds of the runs. Real quartz clocks are off by some tens of ppm.
const GOOD_CLOCK_PPM: u64 = 100;
const BAD_CLOCK_PPM: u64 = 100_000;

#[derive(Clone)]
pub(crate) struct RunningNode {
    pub(crate) node: Cluster,
    pub(crate) process: Arc<SimProcess>,
}

/// Identifies the machine and process that a simulated disk or job belongs to.
#[derive(Clone)]
pub(crate) struct ProcessContext {
    machines: Weak<Machines>,
    pub(crate) machine: usize,
    pub(crate) process: Arc<SimProcess>,
    pub(crate) trace: Trace,
}

impl ProcessContext {
    /// Reports that the process has reached a crash point. The machine loses power if its crash trigger is set for that
    /// point.
    pub(crate) fn reached(&self, point: CrashPoint) {
        if let Some(machines) = self.machines.upgrade()
            && !self.process.has_exited()
        {
            machines.reached(self.machine, point);
        }
    }
}

/// The newest batch of a machine's log.
#[derive(Default)]
pub(crate) struct LastBatch {
    /// Whether the batch is written but not yet synced.
    pub(crate) unsynced: bool,
    pub(crate) contents: BatchCounts,
    /// The batch's offset in the newest log file.
    pub(crate) offset: u64,
}

struct Machine {
    disk: MemDisk,
    clock: Arc<SimClock>,
    disk_delay_ms: Arc<AtomicU64>,
    failing_reads: Arc<AtomicU64>,
    last_batch: Arc<Mutex<LastBatch>>,
    log_delay_ms: Arc<AtomicU64>,
    crash_trigger: Option<CrashTrigger>,
    /// The newest rules version that the node supports, from its next start on.
    rules_version: u32,
    rng: Arc<Mutex<Rng>>,
    process: Option<Arc<SimProcess>>,
    node: Option<Cluster>,
    /// Whether an injected fault may make the node exit by itself.
    has_disk_fault: bool,
}

pub(crate) struct Machines {
    all: Mutex<Vec<Machine>>,
    pub(crate) network: SimNetwork,
    pub(crate) oracle: Oracle,
    pub(crate) trace: Trace,
    pub(crate) tasks: Tasks,
    pub(crate) provider: Arc<SimProvider>,
    /// Whether all machines lose power when a client next gets a result.
    cut_power_on_result: AtomicBool,
    /// Changes the options of the nodes that start from now on.
    pub(crate) configure: OnceLock<fn(&mut Options)>,
    /// The most that the sync of a stored file takes on those nodes.
    pub(crate) file_sync_ms: AtomicU64,
}

impl Machines {
    pub(crate) fn new(n: usize, seed: u64, trace: &Trace) -> Arc<Self> {
        let mut rng = Rng::new(seed, 1);
        let drift_ppm = if rng.one_in(3) { BAD_CLOCK_PPM } else { GOOD_CLOCK_PPM };
        Self::with_drift(n, seed, trace, rng, drift_ppm)
    }

    /// Machines whose clocks drift so little that they keep agreeing.
    pub(crate) fn with_good_clocks(n: usize, seed: u64, trace: &Trace) -> Arc<Self> {
        Self::with_drift(n, seed, trace, Rng::new(seed, 1), GOOD_CLOCK_PPM)
    }

    fn with_drift(n: usize, seed: u64, trace: &Trace, mut rng: Rng, drift_ppm: u64) -> Arc<Self> {
        let mut machine = |i: usize| {
            let fast_ppm = rng.below(2 * drift_ppm).cast_signed() - drift_ppm.cast_signed();
            let ahead_ms = rng.below(2_000).cast_signed() - 1_000;
            Machine {
                disk: MemDisk::new(),
                clock: Arc::new(SimClock::new(fast_ppm, ahead_ms)),
                disk_delay_ms: Arc::default(),
                failing_reads: Arc::default(),
                last_batch: Arc::default(),
                log_delay_ms: Arc::default(),
                crash_trigger: None,
                rules_version: OLD_RULES,
                rng: Arc::new(Mutex::new(Rng::new(seed, 100 + i as u64))),
                process: None,
                node: None,
                has_disk_fault: false,
            }
        };
        Arc::new(Self {
            all: Mutex::new((0..n).map(&mut machine).collect()),
            network: SimNetwork::new(Rng::new(seed, 2), trace.clone()),
            oracle: Oracle::new(n, drift_ppm, trace.clone()),
            trace: trace.clone(),
            tasks: Tasks::default(),
            provider: SimProvider::new(Rng::new(seed, 6), trace.clone()),
            cut_power_on_result: AtomicBool::new(false),
            configure: OnceLock::new(),
            file_sync_ms: AtomicU64::new(0),
        })
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Machine>> {
        self.all.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn len(&self) -> usize {
        self.lock().len()
    }

    pub(crate) fn running(&self, i: usize) -> Option<RunningNode> {
        let machines = self.lock();
        let machine = &machines[i];
        let (node, process) = (machine.node.clone()?, machine.process.clone()?);
        Some(RunningNode { node, process })
    }

    pub(crate) fn up(&self) -> Vec<usize> {
        let machines = self.lock();
        (0..machines.len()).filter(|i| machines[*i].node.is_some()).collect()
    }

    /// The first value that `inspect` finds in the state of any running node.
    pub(crate) fn find_in_state<T>(&self, inspect: impl Fn(&booking::State) -> Option<T>) -> Option<T> {
        self.up().into_iter().find_map(|i| inspect(&self.running(i)?.node.state()))
    }

    /// Calls `inspect` on the state of a node that has applied at least `index`. Returns `None` if there is no such
    /// node.
    pub(crate) fn with_state_at_least<T>(&self, index: u64, inspect: impl Fn(&booking::State) -> T) -> Option<T> {
        let mut running = self.up().into_iter().filter_map(|i| self.running(i));
        running.find(|running| running.node.state().index() >= index).map(|running| inspect(&running.node.state()))
    }

    /// Waits until the machine's node is not in the middle of starting. A starting node has already read its rules
    /// version, and would miss an upgrade.
    pub(crate) async fn wait_until_started(&self, i: usize) {
        let is_starting = || {
            let machine = &self.lock()[i];
            machine.process.is_some() && machine.node.is_none()
        };
        while is_starting() {
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    }

    /// The machines whose running node considers itself a cluster member.
    pub(crate) fn joined(&self) -> Vec<usize> {
        self.up().into_iter().filter(|i| self.running(*i).is_some_and(|r| r.node.status().id != 0)).collect()
    }

    fn options(i: usize, process: &Arc<SimProcess>, clock: &SimClock) -> Options {
        let secret = Secret::new(b"a secret of the simulation").unwrap();
        let at = address(i);
        let mut options =
            Options::new(at, &at.to_string(), &format!("http://node{i}"), PathBuf::from("/nowhere"), secret);
        options.log_file_bytes = LOG_FILE_BYTES;
        options.snapshot_log_bytes = SNAPSHOT_LOG_BYTES;
        options.keep_log_bytes = KEEP_LOG_BYTES;
        options.request_deadline = REQUEST_DEADLINE;
        // These are all the timings that consensus uses, so scaling them simulates timer drift.
        let Timings { heartbeat_ms, election_min_ms, election_max_ms } = options.timings;
        let [heartbeat_ms, election_min_ms, election_max_ms] =
            [heartbeat_ms, election_min_ms, election_max_ms].map(|ms| clock.true_duration_ms(ms));
        options.timings = Timings { heartbeat_ms, election_min_ms, election_max_ms };
        let process = Arc::clone(process);
        // A fatal error ends the process at once, so that nothing that the node does afterwards is visible.
        options.on_fatal = Arc::new(move |reason| {
            process.exit(reason);
        });
        options
    }

    /// Starts a machine's node from its disk, unless it is already running.
    pub(crate) async fn start(self: &Arc<Self>, i: usize) {
        let (process, options, parts) = {
            let mut machines = self.lock();
            let machine = &mut machines[i];
            if machine.process.is_some() {
                return;
            }
            let process = Arc::new(SimProcess::default());
            machine.process = Some(Arc::clone(&process));
            let trace = self.trace.clone();
            let context =
                ProcessContext { machines: Arc::downgrade(self), machine: i, process: Arc::clone(&process), trace };
            let disk = SimDisk {
                disk: machine.disk.clone(),
                context: context.clone(),
                failing_reads: Arc::clone(&machine.failing_reads),
                last_batch: Arc::clone(&machine.last_batch),
            };
            let work = SimWork {
                context,
                rng: Arc::clone(&machine.rng),
                disk_delay_ms: Arc::clone(&machine.disk_delay_ms),
                log_delay_ms: Arc::clone(&machine.log_delay_ms),
                file_sync_ms: self.file_sync_ms.load(Ordering::Relaxed),
                last_batch: Arc::clone(&machine.last_batch),
            };
            let parts = Dependencies {
                disk: Arc::new(disk),
                use_cache: false,
                clock: Arc::new(machine.clock.for_new_process()),
                network: self.network.interface(i, Arc::clone(&process)),
                executor: Arc::new(work),
            };
            let mut options = Self::options(i, &process, &machine.clock);
            options.rules_version = machine.rules_version;
            if let Some(configure) = self.configure.get() {
                configure(&mut options);
            }
            (process, options, parts)
        };
        self.trace.note(format_args!("n{i} starts"));
        self.trace.count("starts");
        self.tasks.spawn(Arc::clone(self).supervise(i, Arc::clone(&process)));
        let started = tokio::select! {
            biased;
            _ = process.exited() => return,
            started = Cluster::start(options, parts) => started,
        };
        match started {
            Ok(node) => {
                if let Some(reason) = node.status().damaged {
                    self.trace.violation(format!("n{i} lost what was durable: {reason}"));
                }
                if node.metrics().torn_bytes > 0 {
                    self.trace.count("torn tails found at start");
                }
                self.tasks.spawn(provider::run_effects(Arc::clone(self), node.clone(), Arc::clone(&process)));
                self.tasks.spawn(viewer::follow(Arc::clone(self), i, RunningNode { node: node.clone(), process }));
                self.lock()[i].node = Some(node);
            }
            Err(error) => {
                process.exit(&format!("it cannot start: {error}"));
            }
        }
    }

    /// Waits for a process to exit. If the simulation did not end it, cleans up and reports a violation, unless a disk
    /// fault explains the exit.
    async fn supervise(self: Arc<Self>, i: usize, process: Arc<SimProcess>) {
        let reason = process.exited().await;
        let has_disk_fault = {
            let machines = self.lock();
            if !machines[i].process.as_ref().is_some_and(|current| Arc::ptr_eq(current, &process)) {
                return;
            }
            machines[i].has_disk_fault
        };
        if has_disk_fault {
            self.trace.count("ended by a disk fault");
        } else {
            self.trace.violation(format!("n{i} ended by itself: {reason}"));
        }
        self.crash(i, &reason, None, true);
    }

    /// Ends a machine's node immediately. With `power_cut` the whole machine loses power; otherwise only the process
    /// dies. Its streams break at once if `notify_peers` is set, and otherwise after `KEEPALIVE_TIMEOUT`.
    pub(crate) fn crash(self: &Arc<Self>, i: usize, reason: &str, power_cut: Option<Keep>, notify_peers: bool) {
        let node = {
            let mut machines = self.lock();
            let machine = &mut machines[i];
            let Some(process) = machine.process.take() else { return };
            self.oracle.node_exited(i);
            match power_cut {
                Some(keep) => {
                    let mut batch = machine.last_batch.lock().unwrap_or_else(PoisonError::into_inner);
                    if std::mem::take(&mut batch.unsynced) {
                        self.trace.count("power cuts amid a sync");
                    }
                    drop(batch);
                    machine.disk.power_loss(keep);
                    machine.clock.reboot();
                }
                None => machine.disk.kill(),
            }
            process.exit(reason);
            machine.node.take()
        };
        self.trace.note(format_args!("n{i} ends ({power_cut:?}): {reason}"));
        let streams = self.network.remove_listener(i);
        if notify_peers {
            self.network.break_pipes(&streams);
        } else {
            let network = self.network.clone();
            self.tasks.spawn(async move {
                tokio::time::sleep(KEEPALIVE_TIMEOUT).await;
                network.break_pipes(&streams);
            });
        }
        if let Some(node) = node {
            self.oracle.observe_time_changes(&node.state());
            // The node is already cut off from disk and network, so this only frees its resources.
            self.tasks.spawn(async move { node.halt().await });
        }
    }

    /// Cuts a machine's power if its crash trigger is set for this point.
    fn reached(self: &Arc<Self>, i: usize, point: CrashPoint) {
        let fired = self.lock()[i].crash_trigger.take_if(|trigger| trigger.point == point);
        let Some(CrashTrigger { point, keep, restart_delay, notify_peers }) = fired else { return };
        self.trace.count(point.counter_name());
        self.crash(i, point.counter_name(), Some(keep), notify_peers);
        self.restart_after(i, restart_delay);
    }

    /// Makes all machines lose power, and with it all unsynced data, at the moment when a client next gets a result.
    pub(crate) fn cut_power_on_result(&self) {
        self.cut_power_on_result.store(true, Ordering::Relaxed);
    }

    /// Called when a client gets a result. Cuts all power if that was requested.
    pub(crate) fn on_result(self: &Arc<Self>) {
        if !self.cut_power_on_result.swap(false, Ordering::Relaxed) {
            return;
        }
        self.trace.count("power cuts of all as a client was answered");
        for i in 0..self.len() {
            self.crash(i, "a client was answered", Some(Keep::Nothing), true);
            self.restart_after(i, RESTART_AFTER_RESULT);
        }
    }

    /// Makes a machine lose power when it next reaches the trigger's crash point.
    pub(crate) fn set_crash_trigger(&self, i: usize, trigger: CrashTrigger) {
        self.lock()[i].crash_trigger = Some(trigger);
    }

    /// Whether a machine's crash trigger has not fired yet.
    pub(crate) fn has_crash_trigger(&self, i: usize) -> bool {
        self.lock()[i].crash_trigger.is_some()
    }

    pub(crate) fn clear_crash_trigger(&self, i: usize) {
        self.lock()[i].crash_trigger = None;
    }

    /// The number of log entries in the last batch, or `None` unless the batch is synced and contains only entries.
    pub(crate) fn last_batch_entries(&self, i: usize) -> Option<u64> {
        let batch = self.lock()[i].last_batch.clone();
        let batch = batch.lock().unwrap_or_else(PoisonError::into_inner);
        let BatchCounts { entries, votes, truncations, purges } = batch.contents;
        (!batch.unsynced && entries > 0 && votes + truncations + purges == 0).then_some(entries)
    }

    /// Flips a bit in the last batch on the disk of a machine that is down.
    pub(crate) fn corrupt_last_batch(&self, i: usize) {
        let machines = self.lock();
        let machine = &machines[i];
        let offset = machine.last_batch.lock().unwrap_or_else(PoisonError::into_inner).offset;
        let files = machine.disk.list("log").unwrap_or_default();
        if let Some(newest) = files.iter().rfind(|name| name.strip_suffix(".log").is_some()) {
            // This offset is in the body of the batch's first record.
            machine.disk.flip_bit(&format!("log/{newest}"), offset + 40, 3);
        }
    }

    /// After `wait`, heals a machine's disk and starts its node.
    pub(crate) fn restart_after(self: &Arc<Self>, i: usize, wait: Duration) {
        let machines = Arc::clone(self);
        self.tasks.spawn(async move {
            tokio::time::sleep(wait).await;
            machines.heal_disk(i);
            machines.start(i).await;
        });
    }

    /// Shuts a machine's node down gracefully.
    pub(crate) async fn stop(self: &Arc<Self>, i: usize) {
        let Some(RunningNode { node, process }) = self.running(i) else { return };
        tokio::select! {
            biased;
            _ = process.exited() => {}
            () = node.shutdown() => {
                if self.running(i).is_some_and(|current| Arc::ptr_eq(&current.process, &process)) {
                    self.crash(i, "stopped in order", None, true);
                }
            }
        }
    }

    /// Gives a stopped machine an empty disk.
    pub(crate) fn wipe(&self, i: usize) {
        self.lock()[i].disk = MemDisk::new();
    }

    pub(crate) fn disk(&self, i: usize) -> MemDisk {
        self.lock()[i].disk.clone()
    }

    pub(crate) fn inject_disk_fault(&self, i: usize, act: impl FnOnce(&MemDisk)) {
        let mut machines = self.lock();
        machines[i].has_disk_fault = true;
        act(&machines[i].disk);
    }

    /// Makes the next `n` reads of a machine's disk fail.
    pub(crate) fn fail_reads(&self, i: usize, n: u64) {
        let mut machines = self.lock();
        machines[i].has_disk_fault = true;
        machines[i].failing_reads.store(n, Ordering::Relaxed);
    }

    /// Adds a delay to each sync of a machine's log, leaving other disk operations alone.
    pub(crate) fn slow_log(&self, i: usize, ms: u64) {
        self.lock()[i].log_delay_ms.store(ms, Ordering::Relaxed);
    }

    pub(crate) fn slow_disk(&self, i: usize, ms: u64) {
        self.lock()[i].disk_delay_ms.store(ms, Ordering::Relaxed);
    }

    pub(crate) fn jump_clock(&self, i: usize, ahead_ms: i64) {
        self.lock()[i].clock.jump(ahead_ms);
    }

    /// Makes a machine's node support the new rules version from its next start on.
    pub(crate) fn upgrade(&self, i: usize) {
        self.lock()[i].rules_version = NEW_RULES;
    }

    /// The newest rules version that a machine's node supports.
    pub(crate) fn supported_rules(&self, i: usize) -> u32 {
        self.lock()[i].rules_version
    }

    /// Clears all crash triggers and any pending power cut.
    pub(crate) fn clear_crash_triggers(&self) {
        self.cut_power_on_result.store(false, Ordering::Relaxed);
        self.lock().iter_mut().for_each(|machine| machine.crash_trigger = None);
    }

    /// Heals all faults of a machine's disk.
    pub(crate) fn heal_disk(&self, i: usize) {
        let mut machines = self.lock();
        let machine = &mut machines[i];
        machine.disk.heal();
        machine.disk.set_capacity(None);
        machine.disk_delay_ms.store(0, Ordering::Relaxed);
        machine.log_delay_ms.store(0, Ordering::Relaxed);
        machine.failing_reads.store(0, Ordering::Relaxed);
        // A running node may still exit because of an earlier fault, so the flag is cleared only while the node is
        // down.
        machine.has_disk_fault &= machine.process.is_some();
    }
}
