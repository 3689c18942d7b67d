//! One run from a seed: set up the cluster, sell under faults, recover, and check the results.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use booking::Actor;
use raft::Role;
use seeded::Rng;
use storage::Keep;
use tokio::time::Instant;

use crate::accounts::{self, AccountClient, USERS};
use crate::archived_orders::PastSales;
use crate::buyers::{self, Client, Workload};
use crate::cashier::Cashier;
use crate::credentials::CredentialsClient;
use crate::faults::FaultInjector;
use crate::friends::FriendsClient;
use crate::machines::{Machines, NEW_RULES, OLD_RULES};
use crate::network::address;
use crate::provider::SimProvider;
use crate::queue::QueueClient;
use crate::staff::StaffClient;
use crate::subscribers::SubscriberClient;
use crate::trace::{SIMULATED_MS_COUNTER, Trace, TraceReport};
use crate::waitlist::WaitlistClient;
use crate::{archive, fixture, members};

/// The number of machines. Those beyond `INITIAL_VOTERS` start outside the cluster and can join later.
pub(crate) const MACHINES: usize = 5;
pub(crate) const INITIAL_VOTERS: usize = 3;
const CLIENTS: u64 = 6;
/// After the faults end, the cluster must accept a write within this time.
pub(crate) const SELLS_WITHIN: Duration = Duration::from_secs(20);
/// All orders and tasks must be finished within this time. It covers the payment time and retries.
const SETTLED_WITHIN: Duration = Duration::from_mins(2);
/// All members must reach the same state within this time.
const CONVERGED_WITHIN: Duration = Duration::from_secs(30);
/// The cluster must be formed and set up within this time.
const FORMED_WITHIN: Duration = Duration::from_secs(30);
/// The interval between full checks of a node's state. The nodes are checked in turn.
const CHECK_INTERVAL: Duration = Duration::from_millis(500);
/// The interval at which leadership is sampled.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(50);

#[derive(Debug, Clone, Copy)]
pub struct RunOptions {
    /// Determines everything random in the run.
    pub seed: u64,
    /// The simulated time with faults, in seconds.
    pub faults_s: u64,
    /// Whether to keep the trace's text, in addition to its hash.
    pub keep_text: bool,
}

/// Runs a simulation on this thread.
pub fn run(options: RunOptions) -> TraceReport {
    run_with(options, false)
}

/// Like `run`, but adds a queue, a cashier, a package, changes of holds and the archive. Those are left out of `run` so
/// that seeds known to find bugs keep doing so.
pub fn run_extended(options: RunOptions) -> TraceReport {
    run_with(options, true)
}

fn run_with(options: RunOptions, is_extended: bool) -> TraceReport {
    let build = |trace: &Trace| Machines::new(MACHINES, options.seed, trace);
    simulate(options, build, async |machines| run_phases(options, machines, is_extended).await)
}

/// Runs `phases` on this thread in simulated time, with the machines that `build` returns.
pub(crate) fn simulate(
    options: RunOptions,
    build: impl FnOnce(&Trace) -> Arc<Machines>,
    phases: impl AsyncFnOnce(&Arc<Machines>),
) -> TraceReport {
    raft::seed_thread(options.seed);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().start_paused(true).build().unwrap();
    runtime.block_on(async move {
        let trace = Trace::new(options.keep_text);
        let machines = build(&trace);
        phases(&machines).await;
        trace.add(SIMULATED_MS_COUNTER, trace.now_ms());
        machines.tasks.abort_all();
        trace.finish()
    })
}

/// Polls until `condition` holds. Returns false if `within` passes first.
pub(crate) async fn until(within: Duration, mut condition: impl FnMut() -> bool) -> bool {
    let deadline = Instant::now() + within;
    while !condition() {
        if Instant::now() >= deadline {
            return false;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    true
}

async fn run_phases(options: RunOptions, machines: &Arc<Machines>, is_extended: bool) {
    let workload = Workload::new(machines);
    if is_extended {
        machines.configure.set(archive::make_eager).unwrap();
    }
    if tokio::time::timeout(FORMED_WITHIN, form_cluster(options, machines, &workload)).await.is_err() {
        machines.trace.violation("no cluster was founded in time".to_owned());
        return;
    }
    machines.trace.note(format_args!("sales begin"));
    for id in 1..=CLIENTS {
        machines.tasks.spawn(Client::new(&workload, id, Rng::new(options.seed, 1_000 + id)).run());
    }
    for (purpose, user) in (2_000..).zip(USERS) {
        machines.tasks.spawn(AccountClient::new(&workload, user, Rng::new(options.seed, purpose)).run());
    }
    machines.tasks.spawn(buyers::open_showtimes(Arc::clone(&workload), Rng::new(options.seed, 1_000)));
    machines.tasks.spawn(CredentialsClient::new(&workload, Rng::new(options.seed, 4_000)).run());
    machines.tasks.spawn(StaffClient::new(&workload, Rng::new(options.seed, 3_000)).run());
    machines.tasks.spawn(WaitlistClient::new(&workload, Rng::new(options.seed, 4_000)).run());
    let past_sales = Arc::new(PastSales::default());
    if is_extended {
        machines.tasks.spawn(Arc::clone(&past_sales).run(Arc::clone(&workload), Rng::new(options.seed, 8_000), 400));
        machines.tasks.spawn(QueueClient::new(&workload, Rng::new(options.seed, 5_000)).run());
        machines.tasks.spawn(Cashier::new(&workload, Rng::new(options.seed, 6_000)).run());
        machines.tasks.spawn(SubscriberClient::new(&workload, Rng::new(options.seed, 9_000)).run());
        machines.tasks.spawn(FriendsClient::new(&workload, Rng::new(options.seed, 10_000)).run());
        machines.tasks.spawn(archive::damage_files(
            Arc::clone(machines),
            Arc::clone(&workload),
            Rng::new(options.seed, 7_000),
        ));
        let id = CLIENTS + 1;
        machines.tasks.spawn(Client::new(&workload, id, Rng::new(options.seed, 1_000 + id)).changing_holds().run());
    }
    machines.tasks.spawn(check_states_periodically(Arc::clone(machines)));
    machines.tasks.spawn(sample_leadership(Arc::clone(machines)));
    let mut rng = Rng::new(options.seed, 3);
    let upgrades = rng.one_in(2);
    let mut faults = FaultInjector { machines: Arc::clone(machines), rng, upgrades };
    faults.run(Duration::from_secs(options.faults_s)).await;
    faults.heal_all().await;
    workload.faults_ended.store(true, Ordering::Relaxed);
    let rules = if upgrades { NEW_RULES } else { OLD_RULES };
    recover(options, machines, &workload, rules).await;
    if is_extended {
        archive::verify(machines).await;
        past_sales.verify(machines).await;
    }
}

pub(crate) async fn form_cluster(options: RunOptions, machines: &Arc<Machines>, workload: &Workload) {
    for i in 0..MACHINES {
        machines.start(i).await;
    }
    let first = machines.running(0).unwrap().node;
    first.initialize().await.unwrap();
    for i in 1..INITIAL_VOTERS {
        let id = first.add_learner(&address(i).to_string()).await.unwrap();
        while first.promote(id).await.is_err() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
    let mut rng = Rng::new(options.seed, 4);
    for (n, command) in (1_u128..).zip(fixture::setup_commands().into_iter().chain(accounts::setup_commands())) {
        workload.submit(&mut rng, &fixture::keyed_request(Actor::Node, n << 120, command)).await;
    }
}

async fn check_states_periodically(machines: Arc<Machines>) {
    for i in (0..machines.len()).cycle() {
        tokio::time::sleep(CHECK_INTERVAL).await;
        if let Some(running) = machines.running(i) {
            let state = running.node.state();
            machines.oracle.check_state(i, &state, state.index());
        }
    }
}

/// Samples which nodes lead or know a leader, for the counters, the rules version check and the time check.
pub(crate) async fn sample_leadership(machines: Arc<Machines>) {
    let mut elections = BTreeSet::new();
    let mut last_leader = None;
    loop {
        tokio::time::sleep(SAMPLE_INTERVAL).await;
        let mut leader_terms = Vec::new();
        let mut has_leader = false;
        for i in machines.up() {
            let Some(running) = machines.running(i) else { continue };
            let status = running.node.status();
            if status.leader.is_some() {
                leader_terms.push((i, status.term));
            }
            if status.role == Role::Leader {
                if elections.insert((status.term, status.id)) {
                    machines.trace.count("elections won");
                    machines.trace.add("leader changes", u64::from(last_leader.replace(status.id) != Some(status.id)));
                }
                has_leader = true;
                // The leader raises the rules version only when all members support it, and adds no node that does not.
                let members = status.members.iter().filter_map(|member| members::machine_of(&machines, member));
                for member in members.filter(|member| machines.supported_rules(*member) < status.rules_version) {
                    machines.trace.violation(format!("the rules were raised, and n{member} does not know them"));
                }
            }
        }
        let members = if has_leader { members::members(&machines) } else { None };
        let voters = members.map(|members| {
            let voting = members.iter().filter(|member| member.voter);
            voting.filter_map(|member| members::machine_of(&machines, member)).collect()
        });
        machines.oracle.observe_leaders(&leader_terms, voters);
    }
}

/// After the faults: checks that the cluster sells again, settles and converges in time, and that it survives a total
/// power cut.
pub(crate) async fn recover(options: RunOptions, machines: &Arc<Machines>, workload: &Arc<Workload>, rules: u32) {
    let trace = &machines.trace;
    let began = Instant::now();
    let mut probe = Client::new(workload, 99, Rng::new(options.seed, 5));
    if !tokio::time::timeout(SELLS_WITHIN, probe.step()).await.unwrap_or(false) {
        trace.violation(format!(
            "the cluster does not sell {SELLS_WITHIN:?} after all faults: {}",
            describe_nodes(machines)
        ));
        return;
    }
    trace.add("ms until it sells again", u64::try_from(began.elapsed().as_millis()).unwrap_or(0));
    workload.stopped.store(true, Ordering::Relaxed);
    machines.provider.heal();
    if !until(SETTLED_WITHIN, || workload.client_count() == 0 && SimProvider::is_settled(machines)).await {
        trace.violation(format!(
            "orders are not settled {SETTLED_WITHIN:?} after all faults: {}",
            SimProvider::describe_pending(machines)
        ));
        return;
    }
    if !until(CONVERGED_WITHIN, || {
        workload.client_count() == 0 && have_converged(machines) && rules_in_force(machines, rules)
    })
    .await
    {
        let (clients, is_in_force) = (workload.client_count(), rules_in_force(machines, rules));
        let details =
            format!("{clients} clients, the newest rules {is_in_force}, members {:?}", member_machines(machines));
        trace.violation(format!(
            "the nodes are not alike {CONVERGED_WITHIN:?} after all faults: {details}; {}",
            describe_nodes(machines)
        ));
        return;
    }
    check_members(machines, workload);
    // Acknowledged writes must be durable: cut all power, discard everything unsynced, and check again.
    for i in 0..machines.len() {
        machines.crash(i, "all power goes", Some(Keep::Nothing), true);
    }
    for i in 0..machines.len() {
        machines.start(i).await;
    }
    if tokio::time::timeout(SELLS_WITHIN, read_on_any_node(machines)).await.is_err() {
        trace.violation(format!(
            "nothing can be read {SELLS_WITHIN:?} after all power went: {}",
            describe_nodes(machines)
        ));
        return;
    }
    if !until(CONVERGED_WITHIN, || have_converged(machines)).await {
        trace.violation(format!(
            "the nodes are not alike {CONVERGED_WITHIN:?} after all power went: {}",
            describe_nodes(machines)
        ));
        return;
    }
    check_members(machines, workload);
    let (holds, orders) = machines.oracle.sale_counts();
    trace.add("holds answered", holds as u64);
    trace.add("orders answered", orders as u64);
}

/// Retries a linearizable read on each node until one succeeds.
async fn read_on_any_node(machines: &Machines) {
    loop {
        for i in machines.joined() {
            let Some(running) = machines.running(i) else { continue };
            if running.node.linearizable().await.is_ok() {
                return;
            }
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Checks every member's state against all results.
fn check_members(machines: &Machines, workload: &Workload) {
    machines.oracle.check_owners();
    let members = members::members(machines).unwrap_or_default();
    machines.oracle.check_members(members.iter().map(|member| member.id));
    for i in member_machines(machines) {
        let Some(running) = machines.running(i) else { continue };
        let state = running.node.state();
        machines.oracle.check_promises(i, &state, state.index());
        machines.provider.check_ledger(i, &state);
        workload.accounts.verify(i, &state, &machines.trace);
        workload.credentials.verify(i, &state, &machines.trace);
    }
}

/// The machines whose nodes the leader counts as members.
pub(crate) fn member_machines(machines: &Machines) -> Vec<usize> {
    let members = members::members(machines).unwrap_or_default();
    members.iter().filter_map(|member| members::machine_of(machines, member)).collect()
}

fn rules_in_force(machines: &Machines, rules: u32) -> bool {
    let nodes = machines.joined().into_iter().filter_map(|i| machines.running(i));
    nodes.map(|running| running.node.status().rules_version).max() == Some(rules)
}

fn have_converged(machines: &Machines) -> bool {
    let members = member_machines(machines);
    let states = members.iter().map(|i| {
        let running = machines.running(*i)?;
        let state = running.node.state();
        Some((state.index(), state.digest()))
    });
    let states: Option<Vec<_>> = states.collect();
    states.is_some_and(|states| !states.is_empty() && states.windows(2).all(|pair| pair[0] == pair[1]))
}

/// Describes each node's status, for a violation message.
pub(crate) fn describe_nodes(machines: &Machines) -> String {
    let nodes = (0..machines.len()).map(|i| match machines.running(i) {
        Some(running) => {
            let s = running.node.status();
            let members: Vec<&str> = s.members.iter().map(|m| m.address.rsplit(':').next().unwrap_or("")).collect();
            format!(
                "n{i} {} digest {:x} rules {} term {} applied {} committed {} last {} leader {:?} of {members:?}",
                s.role.name(),
                running.node.state().digest(),
                s.rules_version,
                s.term,
                s.applied,
                s.committed,
                s.last_log,
                s.leader
            )
        }
        None => format!("n{i} down"),
    });
    nodes.collect::<Vec<_>>().join("; ")
}

#[cfg(test)]
mod tests {
    use booking::Command;
    use booking::catalogue::ShowtimeState;
    use booking::command::{RefundShowtime, UpdateShowtime};

    use super::*;
    use crate::fixture::{SHOP, SHOWTIMES};

    async fn idle_cluster() -> (Arc<Machines>, Arc<Workload>) {
        let options = RunOptions { seed: 1, faults_s: 0, keep_text: false };
        raft::seed_thread(options.seed);
        let machines = Machines::new(MACHINES, options.seed, &Trace::new(false));
        let workload = Workload::new(&machines);
        form_cluster(options, &machines, &workload).await;
        assert!(until(CONVERGED_WITHIN, || have_converged(&machines) && SimProvider::is_settled(&machines)).await);
        (machines, workload)
    }

    #[tokio::test(start_paused = true)]
    async fn a_node_is_added_before_the_first_entry_of_its_leader_is_synced() {
        raft::seed_thread(1);
        let machines = Machines::new(2, 1, &Trace::new(false));
        machines.start(0).await;
        machines.start(1).await;
        machines.slow_log(0, 500);
        let first = machines.running(0).unwrap().node;
        first.initialize().await.unwrap();
        first.add_learner(&address(1).to_string()).await.unwrap();
        assert_eq!(first.members().await.len(), 2);
        machines.tasks.abort_all();
    }

    #[tokio::test(start_paused = true)]
    async fn refunds_that_wait_for_a_tick_are_not_settled() {
        let (machines, workload) = idle_cluster().await;
        let (organization, id) = (SHOP, SHOWTIMES[0]);
        let showtime = || machines.running(0).unwrap().node.state().showtime(id).unwrap().clone();
        let mut details = showtime().details.clone();
        details.state = ShowtimeState::Cancelled;
        let cancel = UpdateShowtime { organization, id, expected: showtime().version, details };
        let refund = RefundShowtime { organization, showtime: id, keeps_fees: false, reason: "fire".into() };
        for (key, command) in [(1, Command::UpdateShowtime(cancel.into())), (2, Command::RefundShowtime(refund))] {
            let request = fixture::keyed_request(Actor::Node, key, command);
            workload.submit(&mut Rng::new(1, 1), &request).await.unwrap().outcome.unwrap();
        }
        assert!(!SimProvider::is_settled(&machines));
        assert!(until(SETTLED_WITHIN, || SimProvider::is_settled(&machines)).await);
        assert!(showtime().refunding.as_ref().unwrap().done_at_ms.is_some());
        machines.tasks.abort_all();
    }

    #[tokio::test(start_paused = true)]
    async fn what_recovery_writes_is_no_batch_to_corrupt() {
        let (machines, _workload) = idle_cluster().await;
        assert!(until(CONVERGED_WITHIN, || machines.last_batch_entries(1).is_some()).await);
        machines.network.set_isolated(1, true);
        machines.crash(1, "a fault", Some(Keep::Everything), true);
        machines.start(1).await;
        assert_eq!(machines.last_batch_entries(1), None);
        machines.tasks.abort_all();
    }
}
