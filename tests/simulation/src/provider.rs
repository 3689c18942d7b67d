//! The simulated payment provider. Cluster faults do not affect it, but it has faults of its own. Its ledger is
//! compared with the orders at the end (promise 5 in `docs/internals/architecture.md`).
//!
//! A call may arrive late or never, and takes effect even if the response is lost or the caller has crashed. Webhooks
//! may be delayed, duplicated, reordered or dropped. Buyers pay promptly, after a decline, too late, or never.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use booking::command::{RefundEvent, ReportPayment, ReportRefund, RetryTask};
use booking::finance::payments::OnlinePayment;
use booking::finance::refunds::RefundState;
use booking::finance::tasks::Operation;
use booking::ids::{OrderId, OrganizationId, PaymentId, RefundId, TaskId};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Order, OrderState};
use booking::{Command, Request, State};
use effects::{
    CallError, Intent, IntentStatus, NewIntent, NewRefund, Provider, ProviderRefund, RefundStatus, RetryPolicy,
};
use futures_util::FutureExt;
use raft::Cluster;
use seeded::Rng;
use tokio::sync::oneshot;

use crate::fixture::SHOP;
use crate::machines::Machines;
use crate::process::SimProcess;
use crate::trace::Trace;

/// Short intervals, to suit a short run.
const RETRY_POLICY: RetryPolicy = RetryPolicy {
    calls_max: 16,
    calls_per_organization_max: 8,
    calls_per_destination_max: usize::MAX,
    interval: Duration::ZERO,
    organization_interval: Duration::ZERO,
    destination_interval: Duration::ZERO,
    quota: effects::Quota::UNLIMITED,
    backoff_initial: Duration::from_millis(100),
    backoff_max: Duration::from_secs(2),
    flag_after: Duration::from_secs(5),
    poll_delay_initial: Duration::from_secs(1),
    poll_delay_max: Duration::from_secs(4),
    flag_pending_refund_after: Duration::from_mins(10),
    polls_max: 4,
    poll_check_interval: Duration::from_millis(500),
    orphan_scan_interval: Duration::from_secs(5),
    orphan_scan_interval_max: Duration::from_secs(5),
    orphan_age_min: Duration::from_secs(5),
};

/// A payment intent in the provider's ledger.
#[derive(Debug, Clone)]
struct StoredIntent {
    intent: Intent,
    /// The original request. A different request with the same idempotency key is a bug in the caller.
    request: NewIntent,
    /// Whether the capture will fail although the payment was authorized.
    fails_capture: bool,
    refunded: i64,
}

#[derive(Debug, Clone)]
struct StoredRefund {
    request: NewRefund,
    status: RefundStatus,
}

#[derive(Default)]
struct Ledger {
    intents: BTreeMap<PaymentId, StoredIntent>,
    refunds: BTreeMap<(RefundId, u16), StoredRefund>,
}

/// The provider's state, shared by all nodes.
pub(crate) struct SimProvider {
    ledger: Mutex<Ledger>,
    rng: Mutex<Rng>,
    trace: Trace,
    healed: AtomicBool,
    /// The number of background tasks, of the provider or of staff, that must finish before the run is settled.
    pending_tasks: AtomicUsize,
}

/// Runs a node's payment effects until its process exits.
pub(crate) async fn run_effects(machines: Arc<Machines>, node: Cluster, process: Arc<SimProcess>) {
    let client = Arc::new(ProviderClient { provider: Arc::clone(&machines.provider), machines });
    tokio::select! {
        biased;
        _ = process.exited() => {}
        () = effects::run(node, client, RETRY_POLICY) => {}
    }
}

impl SimProvider {
    pub(crate) fn new(rng: Rng, trace: Trace) -> Arc<Self> {
        let (ledger, healed, pending_tasks) = (Mutex::default(), AtomicBool::new(false), AtomicUsize::new(0));
        Arc::new(Self { ledger, rng: Mutex::new(rng), trace, healed, pending_tasks })
    }

    fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.ledger.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn rng(&self) -> MutexGuard<'_, Rng> {
        self.rng.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn one_in(&self, n: u64) -> bool {
        self.rng().one_in(n)
    }

    /// Turns off the provider's faults for the rest of the run.
    pub(crate) fn heal(&self) {
        self.healed.store(true, Ordering::Relaxed);
    }

    fn fails(&self, one_in: u64) -> bool {
        !self.healed.load(Ordering::Relaxed) && self.one_in(one_in)
    }

    fn random_delay(&self, below: u64) -> Duration {
        Duration::from_millis(self.rng().below(below))
    }

    /// Spawns a background task. The run is not settled until the task has finished.
    fn spawn_tracked(self: &Arc<Self>, machines: &Arc<Machines>, what: impl Future<Output = ()> + Send + 'static) {
        self.pending_tasks.fetch_add(1, Ordering::Relaxed);
        let provider = Arc::clone(self);
        machines.tasks.spawn(async move {
            what.await;
            provider.pending_tasks.fetch_sub(1, Ordering::Relaxed);
        });
    }

    /// Whether all orders are final and no work is pending, according to the most up-to-date node.
    pub(crate) fn is_settled(machines: &Machines) -> bool {
        let idle = machines.provider.pending_tasks.load(Ordering::Relaxed) == 0;
        idle && Self::with_newest_state(machines, |state| {
            let pending = orders_and_exchange_orders(state).any(|order| order.state == OrderState::Pending);
            // Permanently failed tasks wait for staff, so they do not count as pending.
            let open = state.tasks(TaskId(0)).any(|task| task.error.as_ref().is_none_or(|t| !t.is_permanent));
            // The next tick may start further refunds of a cancelled showtime, and can be 10 s away.
            let is_work_due = state.next_due_ms().is_some_and(|due_ms| due_ms <= state.now_ms());
            !pending && !open && !is_work_due
        })
        .unwrap_or(false)
    }

    /// Describes the pending orders and tasks, for the trace.
    pub(crate) fn describe_pending(machines: &Machines) -> String {
        let describe = |state: &State| {
            let orders = orders_and_exchange_orders(state).filter(|order| order.state == OrderState::Pending);
            let orders: Vec<_> = orders.map(|order| (order.id, order.online().map(OnlinePayment::state))).collect();
            format!("{orders:?} {:?}", state.tasks(TaskId(0)).collect::<Vec<_>>())
        };
        Self::with_newest_state(machines, describe).unwrap_or_default()
    }

    fn with_newest_state<T>(machines: &Machines, inspect: impl Fn(&State) -> T) -> Option<T> {
        let running = machines.joined().into_iter().filter_map(|i| machines.running(i));
        let furthest = running.max_by_key(|running| running.node.applied())?;
        let state = furthest.node.state();
        Some(inspect(&state))
    }

    /// Checks that the ledger matches a node's orders, and that the money kept for each order matches its tickets.
    pub(crate) fn check_ledger(&self, machine: usize, state: &State) {
        let violation = |what: String| self.trace.violation(format!("n{machine}: {what}"));
        let ledger = self.ledger();
        let mut known = BTreeMap::new();
        for order in orders_and_exchange_orders(state) {
            let Some(online) = order.online() else { continue };
            let at_provider = ledger.intents.get(&online.id);
            known.insert(online.id, order.id);
            let status = at_provider.map(|stored| stored.intent.status);
            let captured = if status == Some(IntentStatus::Captured) { order.first_total() } else { 0 };
            if captured != online.captured() {
                violation(format!("{} has {} captured, the bank {captured}", order.id, online.captured()));
            }
            if matches!(status, Some(IntentStatus::Awaiting | IntentStatus::Authorised)) {
                violation(format!("the bank is left waiting for {}: {order:?}", order.id));
            }
            let owner = state.paid_order(order.id).unwrap_or(order);
            let own = owner.refunds.iter().filter(|refund| owner.refunded_payment(refund) == Some(order.id));
            let done = own.filter(|refund| refund.state == RefundState::Done);
            let (ours, theirs) =
                (done.map(|refund| refund.amount).sum::<i64>(), at_provider.map_or(0, |stored| stored.refunded));
            if ours != theirs {
                violation(format!("{} has {ours} refunded, the bank {theirs}", order.id));
            }
            // Money that was captured and is not being refunded must correspond to tickets, lines or retained fees.
            let left = captured + order.total.amount - order.first_total() - order.refunded_amount();
            let has_tickets = order.place_state() == Some(PlaceState::Sold);
            let has_lines = (0..order.lines().len() as u16).any(|nth| order.left_of_line(nth) > 0);
            let keeps_fees = order.refunds.iter().any(|refund| refund.keeps_fees);
            if (left > 0) != (has_tickets || has_lines || keeps_fees) {
                violation(format!("{} has places and money that do not agree: {order:?}", order.id));
            }
        }
        for (payment, stored) in &ledger.intents {
            if matches!(stored.intent.status, IntentStatus::Awaiting | IntentStatus::Authorised) {
                violation(format!("the bank is left waiting: {:?}", stored.intent));
            }
            if !known.contains_key(payment) && stored.intent.status != IntentStatus::Cancelled {
                violation(format!("the bank has an intent of no order: {:?}", stored.intent));
            }
        }
        let count_with =
            |status| ledger.intents.values().filter(|stored| stored.intent.status == status).count() as u64;
        self.trace.add("payments captured", count_with(IntentStatus::Captured));
        self.trace.add("payments cancelled", count_with(IntentStatus::Cancelled));
        self.trace.add("refunds made", ledger.refunds.len() as u64);
    }
}

/// A node's connection to the provider.
struct ProviderClient {
    provider: Arc<SimProvider>,
    machines: Arc<Machines>,
}

impl ProviderClient {
    /// Simulates one call, with random delays and failures. Once sent, the call takes effect even if the caller stops
    /// waiting.
    async fn call<T: Send + 'static>(
        &self,
        what: &'static str,
        act: impl FnOnce(&Arc<SimProvider>, &Arc<Machines>) -> Result<T, CallError> + Send + 'static,
    ) -> Result<T, CallError> {
        let (provider, machines) = (Arc::clone(&self.provider), Arc::clone(&self.machines));
        let (response, receiver) = oneshot::channel();
        let lost = || CallError::Transient("no answer".to_owned());
        if provider.fails(10) {
            provider.trace.count("calls to the bank that failed");
            tokio::time::sleep(provider.random_delay(500)).await;
            return Err(CallError::Transient("it does not answer".to_owned()));
        }
        self.machines.tasks.spawn(async move {
            let slow = if provider.fails(20) { 8_000 } else { 150 };
            tokio::time::sleep(provider.random_delay(slow)).await;
            let result = act(&provider, &machines);
            provider.trace.count(what);
            tokio::time::sleep(provider.random_delay(150)).await;
            if provider.fails(10) {
                provider.trace.count("answers of the bank lost");
            } else {
                drop(response.send(result));
            }
        });
        let receiver = receiver.map(|response| response.map_err(|_| lost()).flatten());
        tokio::time::timeout(Duration::from_secs(3), receiver).await.unwrap_or_else(|_| Err(lost()))
    }
}

impl SimProvider {
    /// Sends the webhook for an intent's current state. The webhook may be lost.
    fn send_payment_webhook(self: &Arc<Self>, machines: &Arc<Machines>, intent: &Intent) {
        let Some((organization, order)) = intent.order else { return };
        let report = ReportPayment { organization, order, intent: Some(intent.id.clone()), event: intent.to_event() };
        self.deliver(machines, organization, &Command::ReportPayment(Box::new(report)), false);
    }

    fn send_refund_webhook(self: &Arc<Self>, machines: &Arc<Machines>, stored: &StoredRefund, reliable: bool) {
        let NewRefund { organization, order, refund, attempt, .. } = stored.request;
        let fact = match &stored.status {
            RefundStatus::Sent | RefundStatus::AwaitsBalance => RefundEvent::Sent,
            RefundStatus::Done => RefundEvent::Done,
            RefundStatus::Failed(why) => RefundEvent::Failed { reason: why.clone() },
        };
        let reference = Some(refund_reference(refund, attempt));
        let report = ReportRefund { organization, order, refund, attempt, reference, event: fact };
        self.deliver(machines, organization, &Command::ReportRefund(Box::new(report)), reliable);
    }

    fn deliver(
        self: &Arc<Self>,
        machines: &Arc<Machines>,
        organization: OrganizationId,
        command: &Command,
        reliable: bool,
    ) {
        if !reliable && self.fails(4) {
            return self.trace.count("calls of the bank that never came");
        }
        let is_tracked = reliable || matches!(command, Command::RetryTask(_));
        for _ in 0..if self.one_in(5) { 2 } else { 1 } {
            let (provider, machines, command) = (Arc::clone(self), Arc::clone(machines), command.clone());
            let below_ms = if self.one_in(8) { 20_000 } else { 800 };
            let wait = self.random_delay(below_ms);
            let (tracker, tasks) = (Arc::clone(&provider), Arc::clone(&machines));
            let delivery = async move {
                tokio::time::sleep(wait).await;
                for _ in 0..if reliable { 100 } else { 4 } {
                    let up = machines.up();
                    let chosen = provider.rng().index(up.len());
                    let running = up.get(chosen).and_then(|i| machines.running(*i));
                    if let Some(running) = running {
                        let request = Request::from_node(command.clone());
                        let delivered = tokio::select! {
                            biased;
                            _ = running.process.exited() => false,
                            result = running.node.propose(organization, request) => result.is_ok(),
                        };
                        if delivered {
                            return provider.trace.count("calls of the bank");
                        }
                    }
                    tokio::time::sleep(provider.random_delay(1_000)).await;
                }
            };
            if is_tracked {
                tracker.spawn_tracked(&tasks, delivery);
            } else {
                tasks.tasks.spawn(delivery);
            }
        }
    }

    /// Fails a refund permanently, and makes its amount refundable again.
    fn fail_refund(self: &Arc<Self>, machines: &Arc<Machines>, key: (RefundId, u16)) {
        let mut ledger = self.ledger();
        let Some(stored) = ledger.refunds.get_mut(&key) else { return };
        stored.status = RefundStatus::Failed("the account is closed".into());
        let failed = stored.clone();
        if let Ok(intent) = ledger.intent_by_id(&failed.request.intent) {
            intent.refunded -= failed.request.amount.amount;
        }
        drop(ledger);
        self.trace.count("refunds that failed");
        // Nodes stop polling a refund once it is done, so this webhook is retried until it is delivered, as a real
        // provider would do.
        self.send_refund_webhook(machines, &failed, true);
        self.spawn_tracked(machines, Arc::clone(self).retry_failed_refunds(Arc::clone(machines)));
    }

    /// Simulates staff who retry permanently failed refunds.
    async fn retry_failed_refunds(self: Arc<Self>, machines: Arc<Machines>) {
        for _ in 0..3 {
            tokio::time::sleep(self.random_delay(4_000)).await;
            let failed = Self::with_newest_state(&machines, |state| {
                let theirs = state.tasks(TaskId(0)).filter(|task| task.error.as_ref().is_some_and(|t| t.is_permanent));
                let refunds = theirs.filter(|task| matches!(task.operation, Operation::Refund(_)));
                refunds.map(|task| task.id).collect::<Vec<_>>()
            });
            for id in failed.unwrap_or_default() {
                self.trace.count("refunds tried again by staff");
                self.deliver(&machines, SHOP, &Command::RetryTask(RetryTask { organization: SHOP, id }), false);
            }
        }
    }

    /// Moves an intent to status `to` if its status is one of `from`, and sends the webhook.
    fn transition(
        self: &Arc<Self>,
        machines: &Arc<Machines>,
        payment: PaymentId,
        from: &[IntentStatus],
        to: IntentStatus,
    ) {
        let mut ledger = self.ledger();
        let Some(stored) = ledger.intents.get_mut(&payment) else { return };
        if !from.contains(&stored.intent.status) {
            return;
        }
        stored.intent.status = to;
        stored.intent.reason = None;
        let now = stored.intent.clone();
        drop(ledger);
        self.send_payment_webhook(machines, &now);
    }

    fn is_for_tickets(&self, machines: &Machines, payment: PaymentId) -> bool {
        let order = self.ledger().intents.get(&payment).and_then(|stored| stored.intent.order);
        let has_parts = |state: &State| Some(!state.order(order?.1)?.parts.is_empty());
        Self::with_newest_state(machines, has_parts).flatten().unwrap_or(true)
    }

    /// Simulates the buyer on the provider's payment page.
    async fn simulate_buyer(self: Arc<Self>, machines: Arc<Machines>, payment: PaymentId) {
        use IntentStatus::{Authorised, Awaiting, Cancelled, Captured};
        let (kind, more) = {
            let mut rng = self.rng();
            (rng.below(10), rng.below(5_000))
        };
        let wait = match kind {
            // Only a showtime can shorten the time to pay, so an order without tickets would outlast the run.
            0 if !self.is_for_tickets(&machines, payment) => {
                return self.transition(&machines, payment, &[Awaiting], Cancelled);
            }
            0 => return,
            1 | 2 => 9_000 + more,
            _ => more,
        };
        tokio::time::sleep(Duration::from_millis(wait / 2)).await;
        if self.one_in(5) {
            let mut ledger = self.ledger();
            let stored = ledger.intents.get_mut(&payment).filter(|stored| stored.intent.status == Awaiting);
            let declined = stored.map(|stored| {
                stored.intent.reason = Some("declined".into());
                stored.intent.clone()
            });
            drop(ledger);
            if let Some(declined) = declined {
                self.send_payment_webhook(&machines, &declined);
            }
        }
        tokio::time::sleep(Duration::from_millis(wait / 2)).await;
        // Sometimes the provider captures at once, although only an authorization was requested.
        let to = if self.one_in(12) { Captured } else { Authorised };
        self.transition(&machines, payment, &[Awaiting], to);
    }
}

fn refund_reference(refund: RefundId, attempt: u16) -> Box<str> {
    format!("re_{:x}_{attempt}", { refund.0 }).into()
}

fn not_found() -> CallError {
    CallError::Refused("there is no such thing".to_owned())
}

impl Ledger {
    fn intent_by_id(&mut self, intent: &str) -> Result<&mut StoredIntent, CallError> {
        self.intents.values_mut().find(|stored| *stored.intent.id == *intent).ok_or_else(not_found)
    }
}

impl Provider for ProviderClient {
    async fn create_intent(&self, new: &NewIntent) -> Result<Intent, CallError> {
        let new = new.clone();
        self.call("intents asked for", move |provider, machines| {
            let mut ledger = provider.ledger();
            if let Some(stored) = ledger.intents.get(&new.payment) {
                if stored.request != (NewIntent { buyer: stored.request.buyer.clone(), ..new.clone() }) {
                    provider.trace.violation(format!("{new:?} is asked for under the key of {:?}", stored.request));
                }
                return Ok(stored.intent.clone());
            }
            let intent = Intent {
                id: format!("pi_{:x}", { new.payment.0 }).into(),
                order: Some((new.organization, new.order)),
                status: IntentStatus::Awaiting,
                amount: new.amount,
                payment_url: Some("https://bank".into()),
                reason: None,
                created_at_ms: 0,
            };
            let stored = StoredIntent {
                intent: intent.clone(),
                request: new.clone(),
                fails_capture: provider.one_in(12),
                refunded: 0,
            };
            ledger.intents.insert(new.payment, stored);
            drop(ledger);
            provider.send_payment_webhook(machines, &intent);
            machines.tasks.spawn(Arc::clone(provider).simulate_buyer(Arc::clone(machines), new.payment));
            Ok(intent)
        })
        .await
    }

    async fn read_intent(&self, intent: &str) -> Result<Intent, CallError> {
        let intent = intent.to_owned();
        self.call("intents read", move |provider, _| {
            provider.ledger().intent_by_id(&intent).map(|stored| stored.intent.clone())
        })
        .await
    }

    async fn capture(&self, _: &str, payment: PaymentId) -> Result<Intent, CallError> {
        self.call("captures asked for", move |provider, machines| {
            use IntentStatus::{Authorised, Cancelled, Captured};
            let fails_capture = provider.ledger().intents.get(&payment).is_some_and(|stored| stored.fails_capture);
            provider.transition(machines, payment, &[Authorised], if fails_capture { Cancelled } else { Captured });
            let stored = provider.ledger().intents.get(&payment).cloned().ok_or_else(not_found)?;
            match stored.intent.status {
                Captured => Ok(stored.intent),
                other => Err(CallError::Refused(format!("it is {other:?}"))),
            }
        })
        .await
    }

    async fn cancel(&self, intent: &str) -> Result<Intent, CallError> {
        let intent = intent.to_owned();
        self.call("cancellations asked for", move |provider, machines| {
            use IntentStatus::{Authorised, Awaiting, Cancelled};
            let mut ledger = provider.ledger();
            ledger.intent_by_id(&intent)?;
            let payment = ledger.intents.iter().find(|(_, stored)| *stored.intent.id == *intent).map(|(id, _)| *id);
            drop(ledger);
            let payment = payment.ok_or_else(not_found)?;
            provider.transition(machines, payment, &[Awaiting, Authorised], Cancelled);
            let stored = provider.ledger().intents.get(&payment).cloned().ok_or_else(not_found)?;
            match stored.intent.status {
                Cancelled => Ok(stored.intent),
                other => Err(CallError::Refused(format!("it is {other:?}"))),
            }
        })
        .await
    }

    async fn refund(&self, new: &NewRefund) -> Result<ProviderRefund, CallError> {
        let new = new.clone();
        self.call("refunds asked for", move |provider, machines| {
            let key = (new.refund, new.attempt);
            let mut ledger = provider.ledger();
            if let Some(stored) = ledger.refunds.get(&key) {
                return Ok(ProviderRefund { id: refund_reference(key.0, key.1), status: stored.status.clone() });
            }
            let stored = ledger.intent_by_id(&new.intent)?;
            let left = if stored.intent.status == IntentStatus::Captured { stored.intent.amount.amount } else { 0 };
            if new.amount.amount > left - stored.refunded {
                return Err(CallError::Refused("more than there is".to_owned()));
            }
            stored.refunded += new.amount.amount;
            let stored = StoredRefund { request: new, status: RefundStatus::Sent };
            ledger.refunds.insert(key, stored.clone());
            drop(ledger);
            provider.send_refund_webhook(machines, &stored, false);
            let (provider, machines) = (Arc::clone(provider), Arc::clone(machines));
            Arc::clone(&provider).spawn_tracked(&Arc::clone(&machines), async move {
                tokio::time::sleep(provider.random_delay(4_000)).await;
                if provider.fails(6) {
                    return provider.fail_refund(&machines, key);
                }
                let done = StoredRefund { status: RefundStatus::Done, ..stored };
                provider.ledger().refunds.insert(key, done.clone());
                provider.send_refund_webhook(&machines, &done, false);
                // A refund can still fail after it was reported as done, if the account turns out to be closed.
                if provider.fails(6) {
                    tokio::time::sleep(provider.random_delay(4_000)).await;
                    provider.fail_refund(&machines, key);
                }
            });
            Ok(ProviderRefund { id: refund_reference(key.0, key.1), status: RefundStatus::Sent })
        })
        .await
    }

    async fn read_refund(&self, refund: &str) -> Result<ProviderRefund, CallError> {
        let refund = refund.to_owned();
        self.call("refunds read", move |provider, _| {
            let ledger = provider.ledger();
            let found = ledger.refunds.iter().find(|((id, attempt), _)| *refund_reference(*id, *attempt) == *refund);
            let (_, stored) = found.ok_or_else(not_found)?;
            Ok(ProviderRefund { id: refund.as_str().into(), status: stored.status.clone() })
        })
        .await
    }

    async fn list_refunds(&self, intent: &str) -> Result<Vec<(RefundId, ProviderRefund)>, CallError> {
        let intent = intent.to_owned();
        self.call("refunds listed", move |provider, _| {
            let ledger = provider.ledger();
            let matching = ledger.refunds.iter().filter(|(_, stored)| *stored.request.intent == *intent);
            let made = |((refund, attempt), stored): (&(RefundId, u16), &StoredRefund)| {
                (*refund, ProviderRefund { id: refund_reference(*refund, *attempt), status: stored.status.clone() })
            };
            Ok(matching.map(made).collect())
        })
        .await
    }

    async fn open_intents(&self, after: Option<&str>) -> Result<Vec<Intent>, CallError> {
        let after = after.map(str::to_owned);
        self.call("lists asked for", move |provider, _| {
            let ledger = provider.ledger();
            let open = ledger.intents.values().map(|stored| &stored.intent);
            let open = open.filter(|i| matches!(i.status, IntentStatus::Awaiting | IntentStatus::Authorised));
            let mut open: Vec<Intent> = open.cloned().collect();
            open.sort_by(|a, b| a.id.cmp(&b.id));
            Ok(open.into_iter().filter(|i| after.as_ref().is_none_or(|after| *i.id > **after)).take(100).collect())
        })
        .await
    }
}

fn orders_and_exchange_orders(state: &State) -> impl Iterator<Item = &Arc<Order>> {
    state.orders_of(SHOP, OrderId::ALL).flat_map(|order| state.exchange_orders_of(order.id).chain([order]))
}
