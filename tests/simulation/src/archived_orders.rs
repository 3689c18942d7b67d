//! Sells showtimes that are about to start, so that the orders are soon archived, and changes and reads them. A node
//! may refuse a read while a file is damaged, but must never give a wrong answer.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use booking::command::{Pay, PlaceHold, PlaceOrder, UpdateOrder};
use booking::ids::{HoldId, OrderId, OrganizationId, PlanId, ShowtimeId};
use booking::operations::archive::ArchiveKey;
use booking::selling::orders::{Buyer, Order};
use booking::{Actor, Added, Command, Payload, Reply, State};
use raft::CommandResult;
use seeded::Rng;

use crate::buyers::Workload;
use crate::fixture::{SEATS, keyed_request, museum_commands, museum_showtime};
use crate::machines::Machines;
use crate::run::{member_machines, until};

const ID: u128 = 8_000 << 64;
const MUSEUM: OrganizationId = OrganizationId(ID);

/// The latest acknowledged version of each order.
#[derive(Default)]
pub(crate) struct PastSales(Mutex<BTreeMap<OrderId, Arc<Order>>>);

/// Bypasses the oracle, whose checks expect every read to succeed.
async fn submit(workload: &Workload, rng: &mut Rng, command: Command) -> Option<CommandResult> {
    let request = keyed_request(Actor::Node, ID | u128::from(rng.below(u64::MAX)), command);
    while !workload.is_stopped() {
        let members = member_machines(&workload.machines);
        if let Some(running) = members.get(rng.index(members.len())).and_then(|i| workload.machines.running(*i)) {
            tokio::select! {
                biased;
                _ = running.process.exited() => {}
                result = running.node.propose(MUSEUM, request.clone()) => if result.is_ok() { return result.ok() },
            }
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    None
}

fn hold(id: HoldId, seat: u32) -> Command {
    let (showtime, plan, seats) = (ShowtimeId(id.0), PlanId(ID), vec![seat]);
    let (best, areas, types, voucher, access) = Default::default();
    PlaceHold {
        id,
        showtime,
        plan,
        seats,
        best,
        areas,
        types,
        voucher,
        access,
        replaces: Added(None),
        extras: Added(None),
        beneficiary: Added(None),
    }
    .into_command()
}

fn sell(id: OrderId, hold: HoldId) -> Command {
    let (organization, holds, pay) = (Some(MUSEUM), vec![hold], Pay::Cash);
    let buyer = Buyer { name: "Ada".into(), phone: Some("+4930123456".into()), ..Buyer::default() };
    let (voucher, answers, beyond_limit, waiver, customer, consent) = Default::default();
    PlaceOrder {
        id,
        organization,
        holds,
        buyer,
        pay,
        voucher,
        answers,
        beyond_limit,
        waiver,
        customer,
        consent,
        lines: Added(None),
        campaign: Added(None),
        replaces_offer: Added(None),
        let_in: Added(None),
    }
    .into_command()
}

fn write_note(order: OrderId, text: u32) -> Command {
    let (organization, note) = (Some(MUSEUM), Some(text.to_string().into()));
    let (expected, name, email, phone, language, answers) = Default::default();
    UpdateOrder { order, organization, expected, name, email, phone, sms_phone: Added(None), language, note, answers }
        .into_command()
}

impl PastSales {
    /// An order that changes while its segment is stored is not archived, so slow disks need longer pauses.
    pub(crate) async fn run(self: Arc<Self>, workload: Arc<Workload>, mut rng: Rng, pause_max_ms: u64) {
        workload.client_started();
        self.sell_and_change(&workload, &mut rng, pause_max_ms).await;
        workload.client_finished();
    }

    async fn sell_and_change(&self, workload: &Workload, rng: &mut Rng, pause_max_ms: u64) -> Option<()> {
        let machines = &workload.machines;
        for command in museum_commands(ID) {
            if let Err(rejection) = submit(workload, rng, command).await?.outcome {
                machines.trace.violation(format!("the museum was not set up: {rejection:?}"));
            }
        }
        for seat in 0..SEATS {
            let id = HoldId(ID | u128::from(seat));
            let now_ms = submit(workload, rng, Command::Tick).await?.at_ms;
            submit(workload, rng, museum_showtime(ID, ShowtimeId(id.0), now_ms + 1_000)).await?;
            let held = submit(workload, rng, hold(id, seat)).await?;
            self.record(submit(workload, rng, sell(OrderId::mint(held.at_ms, seat.into()), id)).await?);
            let earlier = self.0.lock().unwrap().keys().nth(rng.index(seat as usize / 2 + 1)).copied();
            if let Some(order) = earlier {
                if machines
                    .find_in_state(|state| state.may_be_archived(ArchiveKey::Order(order)).then_some(()))
                    .is_some()
                {
                    machines.trace.count("archived orders changed");
                }
                if !self.record(submit(workload, rng, write_note(order, seat)).await?) {
                    machines.trace.violation(format!("{order} could not be changed"));
                }
            }
            self.check(machines, rng.index(machines.len()));
            tokio::time::sleep(Duration::from_millis(rng.below(pause_max_ms))).await;
        }
        Some(())
    }

    fn record(&self, result: CommandResult) -> bool {
        let Ok(Reply::Order(order)) = result.outcome else { return false };
        self.0.lock().unwrap().insert(order.id, order);
        true
    }

    fn is_reflected(&self, state: &State, index: u64) -> bool {
        let listed: Vec<_> = state.orders_of(MUSEUM, OrderId::ALL).collect();
        let is_current = |known: &Arc<Order>| {
            state
                .order(known.id)
                .is_some_and(|read| (read == known || read.version > known.version) && listed.contains(&read))
        };
        self.0.lock().unwrap().values().filter(|known| known.version <= index).all(is_current)
            && state.postings(MUSEUM, 0..u64::MAX, u64::MAX).count() == listed.len()
            && listed.iter().all(|order| state.takings(order.parts[0].showtime) == order.total.amount)
    }

    /// Returns whether the node answered.
    fn check(&self, machines: &Machines, i: usize) -> bool {
        let Some(copy) = machines.running(i).map(|running| running.node.detach()) else { return true };
        let answer = raft::check_archive_reads_sync(|| self.is_reflected(copy.state(), copy.index()));
        match answer {
            Ok(true) => {}
            Ok(false) => machines.trace.violation(format!("n{i} reads archived orders wrongly at {}", copy.index())),
            Err(_) => machines.trace.count("reads of the archive refused"),
        }
        answer.is_ok()
    }

    pub(crate) async fn verify(&self, machines: &Machines) {
        for i in member_machines(machines) {
            if !until(Duration::from_secs(30), || self.check(machines, i)).await {
                machines.trace.violation(format!("n{i} cannot read its archived orders"));
            }
        }
    }
}
