//! Exercises the queue for an on-sale. People join before and after the opening, join again, and try to hold seats both
//! before and after they are admitted. Whatever happens to leaders and clocks, each person must keep their number, and
//! must be in the lottery if and only if they joined before the opening.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use booking::catalogue::ShowtimeDetails;
use booking::command::rejection::Conflict;
use booking::command::{Access, CreateShowtime, JoinQueue, Joiner, MoveQueue, PlaceHold, SetQueue};
use booking::ids::{EventId, HoldId, ShowtimeId};
use booking::selling::queues::{JoinOutcome, Line, QueuePosition, Settings};
use booking::{Actor, Added, Command, Reply};
use raft::CommandResult;
use seeded::Rng;

use crate::buyers::Workload;
use crate::fixture::{PLAN, SEATS, SHOP, SHOWTIMES, keyed_request};

/// A prefix that keeps this client's idempotency keys and ids distinct from those of other clients.
const KEY_PREFIX: u128 = 70 << 64;
const SHOWTIME: ShowtimeId = ShowtimeId(KEY_PREFIX);
const OPENS_IN_MS: u64 = 6_000;
const PEOPLE: u64 = 400;
const INTERVAL_MS: u64 = 100;

/// Simulates everyone in the queue.
pub(crate) struct QueueClient {
    workload: Arc<Workload>,
    rng: Rng,
    request_count: u128,
    /// Each person's number, and the cluster time (ms) of the first result that contained it.
    numbers: BTreeMap<u64, (u32, u64)>,
    /// Whether a request got no result or an idempotent replay, so that a person may have joined earlier than any
    /// result shows.
    has_unknown_outcome: bool,
    /// The highest queue position that obtained a hold.
    highest_served: u32,
}

impl QueueClient {
    pub(crate) fn new(workload: &Arc<Workload>, rng: Rng) -> Self {
        Self {
            workload: Arc::clone(workload),
            rng,
            request_count: 0,
            numbers: BTreeMap::new(),
            has_unknown_outcome: false,
            highest_served: 0,
        }
    }

    async fn submit(&mut self, command: Command) -> Option<CommandResult> {
        self.request_count += 1;
        let request = keyed_request(Actor::Buyer, KEY_PREFIX | self.request_count, command);
        let result = self.workload.submit(&mut self.rng, &request).await;
        // An idempotent replay has the cluster time of the retry, not of the original request.
        self.has_unknown_outcome |= result.as_ref().is_none_or(|result| result.replayed);
        result
    }

    /// Creates the showtime and its queue. Returns the queue's serial number and the opening time in ms.
    async fn set_up(&mut self) -> Option<(u64, u64)> {
        let machines = Arc::clone(&self.workload.machines);
        let opens_ms = self.submit(Command::Tick).await?.at_ms + OPENS_IN_MS;
        let details =
            machines.find_in_state(|state| state.showtime(SHOWTIMES[0]).map(|showtime| showtime.details.clone()))?;
        let details = ShowtimeDetails { on_sale_from_ms: Some(opens_ms), ..details };
        let create = CreateShowtime { id: SHOWTIME, organization: SHOP, event: EventId(1), details, plan: None };
        self.submit(Command::CreateShowtime(Box::new(create))).await?.outcome.ok()?;
        let settings = Settings { is_on: true, rate_per_minute: 300, window_ms: 10_000, ..Settings::default() };
        let set = SetQueue { organization: SHOP, showtime: SHOWTIME, settings, seed: [7; 32] };
        self.submit(Command::SetQueue(Box::new(set))).await?.outcome.ok()?;
        Some((machines.find_in_state(|state| state.queue(SHOWTIME).map(|queue| queue.serial))?, opens_ms))
    }

    async fn join(&mut self, serial: u64) -> Option<()> {
        let people: Vec<u64> = (0..=self.rng.below(5)).map(|_| self.rng.below(PEOPLE)).collect();
        let joiner =
            |who: &u64| Joiner { person_hash: *who, address_hash: 0, line: Line::Public, replaces: None, effort: None };
        let join = JoinQueue { showtime: SHOWTIME, serial, people: people.iter().map(joiner).collect() };
        let result = self.submit(Command::JoinQueue(join)).await?;
        let Ok(Reply::Joined(outcomes)) = &result.outcome else { return None };
        for (who, outcome) in people.into_iter().zip(outcomes) {
            let JoinOutcome::Numbered(number) = outcome else { continue };
            let is_shared = self.numbers.iter().any(|(other, (nth, _))| *other != who && *nth == number.nth);
            let (first, _) = *self.numbers.entry(who).or_insert((number.nth, result.at_ms));
            if is_shared || first != number.nth {
                self.workload.machines.trace.violation(format!("{who} had number {first} and was told {number:?}"));
            }
        }
        Some(())
    }

    async fn hold(&mut self, serial: u64) -> Option<()> {
        let machines = Arc::clone(&self.workload.machines);
        let admitted = machines.find_in_state(|state| state.queue(SHOWTIME).map(|queue| queue.public.admitted))?;
        let position = (admitted + 5).saturating_sub(self.rng.below(15) as u32).max(1);
        let (id, seats) = (HoldId(KEY_PREFIX | self.request_count), vec![self.rng.below(SEATS.into()) as u32]);
        let (areas, types) = (Vec::new(), Vec::new());
        let hold = PlaceHold {
            id,
            showtime: SHOWTIME,
            plan: PLAN,
            seats,
            best: None,
            areas,
            types,
            voucher: None,
            access: Added(None),
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        };
        let entrance = QueuePosition { serial, line: Line::Public, position };
        match self.submit(Command::PlaceHold(hold.with_access(Access::Queue(entrance)))).await?.outcome {
            Ok(_) => {
                self.highest_served = self.highest_served.max(position);
                machines.trace.count("holds in a turn");
            }
            Err(rejection) if rejection == Conflict::QueueRequired.into() => {
                machines.trace.count("holds out of turn refused");
            }
            Err(_) => {}
        }
        Some(())
    }

    async fn advance_queue(&mut self) -> Option<CommandResult> {
        self.submit(Command::MoveQueue(MoveQueue {
            showtime: SHOWTIME,
            health: 100,
            rate_max: Added(None),
            seed: [8; 32],
        }))
        .await
    }

    /// Checks the numbers that people received against a state that includes all their requests.
    async fn verify(&mut self, opens_ms: u64) -> Option<()> {
        let (index, machines) = (self.advance_queue().await?.index, &self.workload.machines);
        let queue = machines.with_state_at_least(index, |state| state.queue(SHOWTIME).cloned())??;
        if queue.seed != [7; 32] || self.highest_served > queue.public.admitted {
            machines.trace.violation(format!("place {} held seats in {queue:?}", self.highest_served));
        }
        for (nth, at_ms) in self.numbers.values().filter(|_| queue.drawn_at_ms.is_some()) {
            let is_drawn = *nth <= queue.public.drawn;
            if is_drawn != (*at_ms < opens_ms) && !(is_drawn && self.has_unknown_outcome) {
                machines
                    .trace
                    .violation(format!("number {nth} joined at {at_ms} for an opening at {opens_ms}: {queue:?}"));
            }
            machines.trace.count(if is_drawn { "people drawn" } else { "people late for the draw" });
        }
        Some(())
    }

    /// Runs until the workload is stopped.
    pub(crate) async fn run(mut self) {
        let workload = Arc::clone(&self.workload);
        workload.client_started();
        if let Some((serial, opens_ms)) = self.set_up().await {
            while !workload.is_stopped() {
                // An action may be rejected or get no result. Carry on regardless.
                let _ = match self.rng.below(4) {
                    0 => self.advance_queue().await.map(drop),
                    1 => self.hold(serial).await,
                    _ => self.join(serial).await,
                };
                tokio::time::sleep(Duration::from_millis(INTERVAL_MS + self.rng.below(INTERVAL_MS))).await;
            }
            self.verify(opens_ms).await;
        }
        workload.client_finished();
    }
}
