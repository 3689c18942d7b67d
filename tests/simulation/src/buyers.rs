//! The main workload: buyers, staff and linearizable reads. Each write is retried on random nodes with the same
//! idempotency key until it gets a result.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use booking::command::{
    BestAvailable, CancelOrder, ChangeHold, CreateShowtime, CreateShowtimes, ExtendHold, Pay, PlaceHold, PlaceOrder,
    RefundOrder, ReleaseHold, SeatType, ShowtimeTimes,
};
use booking::ids::{HoldId, OrderId, PaymentId, RefundId, ShowtimeId};
use booking::selling::orders::Buyer;
use booking::{Actor, Added, Command, Reply, Request};
use raft::CommandResult;
use seeded::Rng;
use tokio::time::Instant;

use crate::accounts::ExpectedAccounts;
use crate::credentials::ExpectedCredentials;
use crate::fixture::{PLAN, SEATS, SHOP, SHOWTIMES, VOUCHER, keyed_request};
use crate::machines::Machines;

/// While faults are active, a client gives up on a request after this long, and its outcome stays unknown.
const GIVE_UP_AFTER: Duration = Duration::from_secs(30);
/// How often a new showtime is opened, because the old ones sell out.
const SHOWTIME_INTERVAL_MS: u64 = 8_000;

/// The state shared by all clients of a run.
pub(crate) struct Workload {
    pub(crate) machines: Arc<Machines>,
    pub(crate) stopped: AtomicBool,
    /// Set when all faults have ended. From then on, clients retry each request until it gets a result.
    pub(crate) faults_ended: AtomicBool,
    /// The number of showtimes opened so far.
    showtime_count: AtomicU64,
    running_clients: AtomicU64,
    pub(crate) accounts: ExpectedAccounts,
    pub(crate) credentials: ExpectedCredentials,
}

impl Workload {
    pub(crate) fn new(machines: &Arc<Machines>) -> Arc<Self> {
        Arc::new(Self {
            machines: Arc::clone(machines),
            stopped: AtomicBool::new(false),
            faults_ended: AtomicBool::new(false),
            showtime_count: AtomicU64::new(SHOWTIMES.len() as u64),
            running_clients: AtomicU64::new(0),
            accounts: ExpectedAccounts::default(),
            credentials: ExpectedCredentials::default(),
        })
    }

    pub(crate) fn is_stopped(&self) -> bool {
        self.stopped.load(Ordering::Relaxed)
    }

    pub(crate) fn client_started(&self) {
        self.running_clients.fetch_add(1, Ordering::Relaxed);
    }

    pub(crate) fn client_finished(&self) {
        self.running_clients.fetch_sub(1, Ordering::Relaxed);
    }

    pub(crate) fn client_count(&self) -> u64 {
        self.running_clients.load(Ordering::Relaxed)
    }

    /// Picks one of the two newest showtimes.
    pub(crate) fn random_showtime(&self, rng: &mut Rng) -> ShowtimeId {
        ShowtimeId(u128::from(self.showtime_count.load(Ordering::Relaxed) - rng.below(2)))
    }

    /// Proposes a request on random nodes until there is a result, and reports the result to the oracle. Returns `None`
    /// after `GIVE_UP_AFTER` without one, unless the faults have ended.
    pub(crate) async fn submit(&self, rng: &mut Rng, request: &Request) -> Option<CommandResult> {
        let machines = &self.machines;
        let key = request.idempotency.map_or(0, |idempotency| idempotency.key);
        let until = Instant::now() + GIVE_UP_AFTER;
        let baseline = machines.oracle.baseline();
        machines.oracle.request_sent(request);
        while Instant::now() < until || self.faults_ended.load(Ordering::Relaxed) {
            let up = machines.up();
            if !up.is_empty()
                && let i = up[rng.index(up.len())]
                && let Some(running) = machines.running(i)
            {
                let attempt = tokio::select! {
                    biased;
                    _ = running.process.exited() => None,
                    attempt = running.node.propose(SHOP, request.clone()) => Some(attempt),
                };
                match attempt {
                    Some(Ok(result)) => {
                        machines
                            .trace
                            .note(format_args!("n{i} answers {key:x} at {} ({} ms)", result.index, result.at_ms));
                        machines.trace.count(if result.replayed { "answers repeated" } else { "answers" });
                        for running in machines.up().into_iter().filter_map(|i| machines.running(i)) {
                            machines.oracle.observe_time_changes(&running.node.state());
                        }
                        machines.oracle.check_result(&baseline, request, &result);
                        machines.on_result();
                        return Some(result);
                    }
                    Some(Err(error)) => machines.trace.note(format_args!("n{i} fails {key:x}: {error}")),
                    None => machines.trace.note(format_args!("n{i} is gone under {key:x}")),
                }
                machines.trace.count("attempts in vain");
            }
            tokio::time::sleep(Duration::from_millis(5 + rng.below(100))).await;
        }
        machines.trace.count("given up");
        None
    }

    /// Makes a linearizable read on a random node, and reports it to the oracle.
    async fn read(&self, rng: &mut Rng) {
        let machines = &self.machines;
        let joined = machines.joined();
        if joined.is_empty() {
            return;
        }
        let i = joined[rng.index(joined.len())];
        let Some(running) = machines.running(i) else { return };
        let baseline = machines.oracle.baseline();
        let read = tokio::select! {
            biased;
            _ = running.process.exited() => return,
            read = running.node.linearizable() => read,
        };
        if let Ok(index) = read {
            machines.trace.count("linearizable reads");
            machines.oracle.check_read(i, &baseline, index, &running.node.state());
        }
    }
}

/// Opens new showtimes as the old ones sell out.
pub(crate) async fn open_showtimes(workload: Arc<Workload>, mut rng: Rng) {
    workload.client_started();
    while !workload.is_stopped() {
        tokio::time::sleep(Duration::from_millis(SHOWTIME_INTERVAL_MS)).await;
        let n = workload.showtime_count.load(Ordering::Relaxed) + 1;
        let details = workload
            .machines
            .find_in_state(|state| state.showtime(SHOWTIMES[0]).map(|showtime| showtime.details.clone()));
        let Some(details) = details else { continue };
        let id = ShowtimeId(u128::from(n));
        let event = booking::ids::EventId(1);
        // Alternate between the batch command and the single one.
        let create = if n.is_multiple_of(2) {
            let times = ShowtimeTimes {
                id,
                starts_at_ms: details.starts_at_ms,
                ends_at_ms: None,
                on_sale_from_ms: None,
                on_sale_until_ms: None,
            };
            let times = vec![times];
            Command::CreateShowtimes(Box::new(CreateShowtimes {
                organization: SHOP,
                event,
                details,
                plan: None,
                times,
            }))
        } else {
            Command::CreateShowtime(Box::new(CreateShowtime { id, organization: SHOP, event, details, plan: None }))
        };
        let request = keyed_request(Actor::Node, u128::from(n) << 100, create);
        if let Some(result) = workload.submit(&mut rng, &request).await
            && result.outcome.is_ok()
        {
            workload.showtime_count.store(n, Ordering::Relaxed);
        }
    }
    workload.client_finished();
}

/// A buyer, or a seller at the box office.
pub(crate) struct Client {
    workload: Arc<Workload>,
    rng: Rng,
    id: u64,
    serial: u64,
    holds: Vec<HoldId>,
    orders: Vec<OrderId>,
    /// A completed request that will be sent again later.
    delayed_duplicate: Option<Request>,
    changes_holds: bool,
}

impl Client {
    pub(crate) fn new(workload: &Arc<Workload>, id: u64, rng: Rng) -> Self {
        Self {
            workload: Arc::clone(workload),
            rng,
            id,
            serial: 0,
            holds: Vec::new(),
            orders: Vec::new(),
            delayed_duplicate: None,
            changes_holds: false,
        }
    }

    pub(crate) fn changing_holds(self) -> Self {
        Self { changes_holds: true, ..self }
    }

    /// Keeps some of a hold's seats, and sometimes asks for others too.
    fn change_hold(&mut self, id: HoldId) -> Option<Command> {
        let hold = self.workload.machines.find_in_state(|state| state.hold(id).cloned())?;
        let mut wanted = PlaceHold { id, showtime: hold.showtime, ..self.random_hold() };
        if self.rng.one_in(2) {
            (wanted.seats, wanted.types, wanted.best) = (Vec::new(), Vec::new(), None);
        }
        wanted.seats.extend(hold.places.seats.iter().map(|held| held.seat).filter(|_| !self.rng.one_in(3)));
        wanted.seats.sort_unstable();
        wanted.seats.dedup();
        Some(Command::ChangeHold(ChangeHold { organization: None, wanted }.into()))
    }

    fn random_hold(&mut self) -> PlaceHold {
        let showtime = self.workload.random_showtime(&mut self.rng);
        let quantity = 1 + self.rng.below(4) as u32;
        let first = self.rng.below(u64::from(SEATS - quantity)) as u32;
        let best = self.rng.one_in(3).then(|| BestAvailable {
            quantity,
            tier: None,
            section: None,
            accessible: 0,
            spread: first,
            pick: (first..first + quantity).collect(),
            types: Vec::new(),
        });
        let seats = if best.is_some() { Vec::new() } else { (first..first + quantity).collect() };
        // The fixture has this voucher, with fewer uses than buyers attempt, and a ticket type for children.
        let voucher = self.rng.one_in(8).then(|| VOUCHER.into());
        let child = seats.first().copied().filter(|_| self.rng.one_in(4));
        let types = child.map(|seat| SeatType { seat, ticket_type: "child".into() }).into_iter().collect();
        let (id, areas) = (HoldId(self.unique_id()), Vec::new());
        PlaceHold {
            id,
            showtime,
            plan: PLAN,
            seats,
            best,
            areas,
            types,
            voucher,
            access: Added(None),
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        }
    }

    /// A value unique to the current request, used as its idempotency key and for the ids that it creates.
    fn unique_id(&self) -> u128 {
        u128::from(self.id) << 64 | u128::from(self.serial)
    }

    fn place_order(&mut self, hold: HoldId) -> Command {
        let unique_id = self.unique_id();
        let online = Pay::Online { id: PaymentId(unique_id), return_url: None, token: None };
        // A box-office sale, or an online order by the bearer of the hold.
        let (organization, pay) = match self.rng.below(8) {
            0 => (Some(SHOP), Pay::Comp),
            1 | 2 => (Some(SHOP), Pay::Cash),
            _ => (None, online),
        };
        Command::PlaceOrder(Box::new(PlaceOrder {
            id: OrderId(unique_id),
            organization,
            holds: vec![hold],
            buyer: Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() },
            pay,
            voucher: self.rng.one_in(8).then(|| VOUCHER.into()),
            answers: Vec::new(),
            beyond_limit: false,
            waiver: Added(None),
            customer: Added(None),
            consent: Added(None),
            lines: Added(None),
            campaign: Added(None),
            replaces_offer: Added(None),
            let_in: Added(None),
        }))
    }

    fn cancel_or_refund(&mut self, order: OrderId) -> Command {
        let (refund, reason) = (RefundId(self.unique_id()), "ill".into());
        if self.rng.one_in(2) {
            return Command::CancelOrder(CancelOrder { order, organization: None, refund, reason });
        }
        let (organization, keeps_fees) = (self.rng.one_in(2).then_some(SHOP), self.rng.one_in(2));
        let tickets = Vec::new();
        Command::RefundOrder(Box::new(RefundOrder {
            id: refund,
            order,
            organization,
            tickets,
            keeps_fees,
            reason,
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        }))
    }

    fn random_command(&mut self) -> Command {
        if self.rng.one_in(16)
            && let Some(order) = self.orders.pop()
        {
            return self.cancel_or_refund(order);
        }
        if self.holds.is_empty() || self.rng.one_in(2) {
            return Command::PlaceHold(self.random_hold());
        }
        let at = self.rng.index(self.holds.len());
        if self.changes_holds
            && self.rng.one_in(2)
            && let Some(change) = self.change_hold(self.holds[at])
        {
            return change;
        }
        match self.rng.below(6) {
            0 => Command::ExtendHold(ExtendHold { id: self.holds[at], organization: None }),
            1 | 2 => Command::ReleaseHold(ReleaseHold { id: self.holds.swap_remove(at), organization: None }),
            _ => {
                let hold = self.holds.swap_remove(at);
                self.place_order(hold)
            }
        }
    }

    /// Sends one random request. Returns whether it got a result.
    pub(crate) async fn step(&mut self) -> bool {
        self.serial += 1;
        let key = self.unique_id();
        let request = keyed_request(Actor::Buyer, key, self.random_command());
        let result = if self.rng.one_in(12) {
            // Send the request twice concurrently, as a gateway does after a timeout.
            let mut other_rng = Rng::new(self.rng.next_u64(), 0);
            let twice = (self.workload.submit(&mut self.rng, &request), self.workload.submit(&mut other_rng, &request));
            let (one, two) = futures_util::future::join(twice.0, twice.1).await;
            one.or(two)
        } else {
            self.workload.submit(&mut self.rng, &request).await
        };
        let Some(result) = result else { return false };
        if let (Command::PlaceHold(_), Ok(Reply::Hold(hold))) = (&request.command, &result.outcome) {
            self.holds.push(hold.id);
        }
        if let Command::ChangeHold(_) = request.command {
            let outcome = if result.outcome.is_ok() { "holds changed" } else { "changes of holds refused" };
            self.workload.machines.trace.count(outcome);
        }
        if let (Command::PlaceOrder(_), Ok(Reply::Order(order))) = (&request.command, &result.outcome) {
            self.orders.push(order.id);
        }
        if self.rng.one_in(10) {
            // Retry as if the response had been lost.
            self.workload.submit(&mut self.rng, &request).await;
        }
        if self.rng.one_in(10) {
            self.delayed_duplicate = Some(request);
        } else if self.rng.one_in(20)
            && let Some(duplicate) = self.delayed_duplicate.take()
        {
            // A duplicate that arrives much later.
            self.workload.submit(&mut self.rng, &duplicate).await;
        }
        true
    }

    /// Runs until the workload is stopped.
    pub(crate) async fn run(mut self) {
        let workload = Arc::clone(&self.workload);
        workload.client_started();
        while !workload.is_stopped() {
            if self.rng.one_in(5) {
                workload.read(&mut self.rng).await;
            } else {
                self.step().await;
            }
            if self.holds.len() > 6 {
                // Abandon the holds, so that they expire.
                self.holds.clear();
            }
            tokio::time::sleep(Duration::from_millis(self.rng.below(100))).await;
        }
        workload.client_finished();
    }
}
