//! Runs with an operator who picks the wrong node at the wrong moment.
//!
//! A minority of the voters fails and stays down, which by itself never stops sales. The operator then removes,
//! promotes and transfers the leadership to random nodes, at random moments and sometimes twice at once. Sales must go
//! on, and each answer must say what has really happened. Finally the majority is lost, and no node may claim that it
//! can still sell.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures_util::future::join_all;
use raft::{Error, Member};
use seeded::Rng;
use tokio::time::{sleep, timeout};

use crate::buyers::{Client, Workload};
use crate::machines::{Machines, OLD_RULES};
use crate::members::{machine_of, members};
use crate::network::address;
use crate::run::{self, INITIAL_VOTERS, MACHINES, RunOptions, SELLS_WITHIN, until};
use crate::trace::{Trace, TraceReport};

const CLIENTS: u64 = 2;
const ROUNDS: usize = 3;
/// The longest pause before a command. A short one falls into the election that follows the loss of a leader.
const PAUSE_MAX_MS: u64 = 1_500;
/// After the majority is lost, every node must know that within this time.
const NOTICED_WITHIN: Duration = Duration::from_secs(3);

#[derive(Debug, Clone, Copy)]
enum Command {
    Remove,
    Promote,
    Transfer,
}

/// Runs one seed on this thread.
pub fn run_operator(options: RunOptions) -> TraceReport {
    let build = |trace: &Trace| Machines::with_good_clocks(MACHINES, options.seed, trace);
    run::simulate(options, build, async |machines| run_phases(options, machines).await)
}

async fn run_phases(options: RunOptions, machines: &Arc<Machines>) {
    let workload = Workload::new(machines);
    let mut rng = Rng::new(options.seed, 11);
    run::form_cluster(options, machines, &workload).await;
    add_nodes(machines, &mut rng).await;
    machines.tasks.spawn(run::sample_leadership(Arc::clone(machines)));
    for id in 1..=CLIENTS {
        machines.tasks.spawn(Client::new(&workload, id, Rng::new(options.seed, 1_000 + id)).run());
    }
    let original_members = members(machines).unwrap();
    let failed = fail_minority(machines, &original_members, &mut rng);
    let mut probe = Client::new(&workload, 98, Rng::new(options.seed, 12));
    let mut present_members = original_members.clone();
    for _ in 0..ROUNDS {
        sleep(Duration::from_millis(rng.below(PAUSE_MAX_MS))).await;
        let working: Vec<usize> = present_members
            .iter()
            .filter_map(|member| machine_of(machines, member))
            .filter(|machine| !failed.contains(machine))
            .collect();
        let commands = (0..=rng.below(2)).map(|_| {
            let via = working[rng.index(working.len())];
            let target = &present_members[rng.index(present_members.len())];
            let command = [Command::Remove, Command::Remove, Command::Promote, Command::Transfer][rng.index(4)];
            give_command(machines, via, command, target.clone())
        });
        let outcomes = join_all(commands.collect::<Vec<_>>()).await;
        let sells = async { while !probe.step().await {} };
        if timeout(SELLS_WITHIN, sells).await.is_err() || !until(SELLS_WITHIN, || members(machines).is_some()).await {
            machines.trace.violation(format!("a command has stopped sales: {}", run::describe_nodes(machines)));
            return;
        }
        present_members = members(machines).unwrap();
        check_outcomes(machines, &outcomes, &present_members);
    }
    check_loss_of_majority(machines, &present_members, &failed, &mut rng).await;

    machines.network.heal();
    for member in &original_members {
        let machine = machine_of(machines, member).unwrap();
        machines.network.set_isolated(machine, false);
        if present_members.iter().all(|present| present.id != member.id) {
            machines.oracle.node_removed(member.id);
            machines.crash(machine, "removed", None, true);
            machines.wipe(machine);
        }
        machines.start(machine).await;
    }
    workload.faults_ended.store(true, Ordering::Relaxed);
    run::recover(options, machines, &workload, OLD_RULES).await;
}

/// Leaves each spare machine out, or adds it as a learner or as a voter.
async fn add_nodes(machines: &Machines, rng: &mut Rng) {
    let first = machines.running(0).unwrap().node;
    for machine in INITIAL_VOTERS..MACHINES {
        if rng.one_in(3) {
            continue;
        }
        let id = first.add_learner(&address(machine).to_string()).await.unwrap();
        let is_voter = !rng.one_in(3);
        while is_voter && first.promote(id).await.is_err() {
            sleep(Duration::from_millis(20)).await;
        }
    }
}

fn fail(machines: &Arc<Machines>, machine: usize, rng: &mut Rng) {
    if rng.one_in(2) {
        machines.network.set_isolated(machine, true);
    }
    machines.crash(machine, "stays down", None, rng.one_in(2));
}

/// Fails as many voters as the cluster survives, and any learner by chance. Returns their machines.
fn fail_minority(machines: &Arc<Machines>, members: &[Member], rng: &mut Rng) -> Vec<usize> {
    let (mut voters, learners): (Vec<&Member>, Vec<&Member>) = members.iter().partition(|member| member.voter);
    let mut failing: Vec<&Member> = learners.into_iter().filter(|_| rng.one_in(2)).collect();
    for _ in 0..(voters.len() - 1) / 2 {
        failing.push(voters.swap_remove(rng.index(voters.len())));
    }
    let failed: Vec<usize> = failing.into_iter().filter_map(|member| machine_of(machines, member)).collect();
    for machine in &failed {
        fail(machines, *machine, rng);
    }
    failed
}

struct Outcome {
    command: Command,
    target: Member,
    result: Result<(), Error>,
}

async fn give_command(machines: &Machines, via: usize, command: Command, target: Member) -> Outcome {
    let node = machines.running(via).unwrap().node;
    let result = match command {
        Command::Remove => node.remove(target.id).await,
        Command::Promote => node.promote(target.id).await,
        Command::Transfer => node.transfer_leader(Some(target.id)).await.map(drop),
    };
    machines.trace.note(format_args!("{command:?} {} through n{via}: {result:?}", target.address));
    machines.trace.count(if result.is_ok() { "commands carried out" } else { "commands refused" });
    Outcome { command, target, result }
}

/// A removal that was confirmed has happened, and one that was refused has not.
fn check_outcomes(machines: &Machines, outcomes: &[Outcome], members: &[Member]) {
    let removals = || outcomes.iter().filter(|outcome| matches!(outcome.command, Command::Remove));
    for Outcome { target, result, .. } in removals() {
        let is_member = members.iter().any(|member| member.id == target.id);
        let may_be_removed = removals()
            .any(|other| other.target.id == target.id && matches!(other.result, Ok(()) | Err(Error::Unknown)));
        let is_wrong = if is_member { result.is_ok() } else { !may_be_removed };
        if is_wrong {
            machines
                .trace
                .violation(format!("removing {} gave {result:?}, but it is a member: {is_member}", target.address));
        }
        if matches!(result, Err(Error::Membership(why)) if why.contains("would stop all sales")) {
            machines.trace.count("fatal removals refused");
        }
    }
}

/// Fails voters until no majority is left, sparing the leader so that it goes on sending heartbeats.
async fn check_loss_of_majority(machines: &Arc<Machines>, members: &[Member], failed: &[usize], rng: &mut Rng) {
    let voters: Vec<&Member> = members.iter().filter(|member| member.voter).collect();
    let mut working: Vec<usize> = voters.iter().filter_map(|voter| machine_of(machines, voter)).collect();
    working.retain(|machine| !failed.contains(machine));
    working.sort_by_key(|machine| !machines.running(*machine).is_some_and(|running| running.node.is_leader()));
    for machine in working.split_off(voters.len() / 2) {
        fail(machines, machine, rng);
    }
    sleep(NOTICED_WITHIN).await;
    for machine in machines.joined() {
        if machines.running(machine).is_some_and(|running| running.node.status().leader.is_some()) {
            machines
                .trace
                .violation(format!("n{machine} is ready without a majority: {}", run::describe_nodes(machines)));
        }
    }
    machines.trace.add("followers of a leader without a majority", working.len().saturating_sub(1) as u64);
}
