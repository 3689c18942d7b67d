//! Exercises the waitlist of a showtime whose seats are all blocked and then gradually released. People join, and then
//! accept their offer, decline it or let it expire. The invariants in `booking` check the results: nobody waits while
//! suitable seats are free, and no seat is offered twice.

use std::sync::Arc;
use std::time::Duration;

use booking::command::{
    BlockPlaces, CreateShowtime, JoinWaitlist, LeaveWaitlist, Pay, PlaceOrder, ReleaseHold, UnblockPlaces,
};
use booking::ids::{BlockId, EntryId, EventId, HoldId, OrderId, ShowtimeId};
use booking::selling::orders::Buyer;
use booking::selling::waitlist::{EntryState, Preferences};
use booking::{Actor, Command, Reply};
use raft::CommandResult;
use seeded::Rng;

use crate::buyers::Workload;
use crate::fixture::{PLAN, SEATS, SHOP, SHOWTIMES, keyed_request};

/// A prefix that keeps this client's idempotency keys and ids distinct from those of other clients.
const KEY_PREFIX: u128 = 60 << 64;
/// The shortest pause between actions. The longest is twice as long.
const INTERVAL_MS: u64 = 150;
const SHOWTIME: ShowtimeId = ShowtimeId(KEY_PREFIX);
/// How many seats can be released during a run. The others stay blocked.
const RELEASED_SEATS: usize = 120;
const SEATS_PER_BLOCK: usize = 10;

/// Simulates everyone on the waitlist, and the staff who release seats.
pub(crate) struct WaitlistClient {
    workload: Arc<Workload>,
    rng: Rng,
    serial: u128,
    entries: Vec<EntryId>,
    blocks: Vec<BlockId>,
}

impl WaitlistClient {
    pub(crate) fn new(workload: &Arc<Workload>, rng: Rng) -> Self {
        Self { workload: Arc::clone(workload), rng, serial: 0, entries: Vec::new(), blocks: Vec::new() }
    }

    async fn submit(&mut self, command: Command) -> Option<CommandResult> {
        self.serial += 1;
        let request = keyed_request(Actor::Node, KEY_PREFIX | self.serial, command);
        self.workload.submit(&mut self.rng, &request).await
    }

    /// Creates a showtime and blocks all its seats.
    async fn set_up(&mut self) -> Option<()> {
        let details = self
            .workload
            .machines
            .find_in_state(|state| state.showtime(SHOWTIMES[0]).map(|existing| existing.details.clone()))?;
        let (id, organization, event) = (SHOWTIME, SHOP, EventId(1));
        let create = CreateShowtime { id, organization, event, details, plan: None };
        self.submit(Command::CreateShowtime(Box::new(create))).await?.outcome.ok()?;
        let seats: Vec<u32> = (0..SEATS).collect();
        let (never_released, released) = seats.split_at(seats.len().saturating_sub(RELEASED_SEATS));
        for seats in std::iter::once(never_released).chain(released.chunks(SEATS_PER_BLOCK)) {
            let (id, seats, areas) = (BlockId(KEY_PREFIX | self.serial), seats.to_vec(), Vec::new());
            let (showtime, plan, reason) = (SHOWTIME, PLAN, "subscribers".into());
            let block = BlockPlaces {
                id,
                organization,
                showtime,
                plan,
                seats,
                areas,
                reason,
                release_minutes_before: booking::Added(None),
            };
            self.submit(Command::BlockPlaces(block)).await?.outcome.ok()?;
            self.blocks.push(id);
        }
        self.blocks.remove(0);
        Some(())
    }

    async fn release_block(&mut self) -> Option<()> {
        let id = self.blocks.pop()?;
        let unblock = UnblockPlaces { organization: SHOP, showtime: SHOWTIME, id };
        self.submit(Command::UnblockPlaces(unblock)).await.map(drop)
    }

    async fn join(&mut self) -> Option<()> {
        let showtime = SHOWTIME;
        let id = EntryId(KEY_PREFIX | self.serial);
        let buyer =
            Buyer { name: "Ada".into(), email: format!("{}@example.org", self.serial).into(), ..Buyer::default() };
        let preferences = Preferences {
            quantity: 1 + self.rng.below(4) as u32,
            tiers: [].into(),
            sections: [].into(),
            together: self.rng.one_in(3),
            accessible: 0,
            highest_price: None,
            until_ms: None,
        };
        let join = JoinWaitlist { id, showtime, buyer, preferences, confirmed: true };
        // Joining is rejected while seats are available.
        let result = self.submit(Command::JoinWaitlist(Box::new(join))).await?;
        if let Ok(Reply::Entry(entry)) = &result.outcome {
            self.entries.push(entry.id);
            self.workload.machines.trace.count("people in line");
        }
        Some(())
    }

    /// Picks a random person on the waitlist, who acts on their offer if they have one, and otherwise sometimes leaves.
    async fn handle_offer(&mut self) -> Option<()> {
        let nth = self.rng.index(self.entries.len().max(1));
        let id = *self.entries.get(nth)?;
        let state = self.workload.machines.find_in_state(|state| state.entry(id).map(|entry| entry.state))?;
        let EntryState::Offered(hold) = state else {
            if !matches!(state, EntryState::Waiting) || self.rng.one_in(20) {
                self.entries.swap_remove(nth);
                self.submit(Command::LeaveWaitlist(LeaveWaitlist { id, organization: None })).await?;
            }
            return Some(());
        };
        self.entries.swap_remove(nth);
        self.workload.machines.trace.count("seats offered to people in line");
        match self.rng.below(4) {
            // Let the offer expire.
            0 => None,
            1 => self.submit(Command::ReleaseHold(ReleaseHold { id: hold, organization: None })).await.map(drop),
            _ => self.buy(hold).await,
        }
    }

    async fn buy(&mut self, hold: HoldId) -> Option<()> {
        let order = PlaceOrder {
            id: OrderId(KEY_PREFIX | self.serial),
            organization: Some(SHOP),
            holds: vec![hold],
            buyer: Buyer::default(),
            pay: Pay::Cash,
            voucher: None,
            answers: Vec::new(),
            beyond_limit: false,
            waiver: booking::Added(None),
            customer: booking::Added(None),
            consent: booking::Added(None),
            lines: booking::Added(None),
            campaign: booking::Added(None),
            replaces_offer: booking::Added(None),
            let_in: booking::Added(None),
        };
        self.submit(Command::PlaceOrder(Box::new(order))).await?.outcome.ok()?;
        self.workload.machines.trace.count("offers taken");
        Some(())
    }

    /// Runs until the workload is stopped.
    pub(crate) async fn run(mut self) {
        let workload = Arc::clone(&self.workload);
        workload.client_started();
        if self.set_up().await.is_none() {
            workload.machines.trace.count("waitlists in vain");
        }
        while !workload.is_stopped() {
            // An action may be impossible, be rejected or get no result. Carry on regardless.
            let _ = match self.rng.below(8) {
                0 => self.release_block().await,
                1..4 => self.join().await,
                _ => self.handle_offer().await,
            };
            tokio::time::sleep(Duration::from_millis(INTERVAL_MS + self.rng.below(INTERVAL_MS))).await;
        }
        workload.client_finished();
    }
}
