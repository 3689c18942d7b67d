//! Staff operations: places are blocked and unblocked; tickets are scanned, transferred and reseated; showtimes are
//! cancelled and refunded; customers are merged. The invariants in `booking` and the provider's ledger check most of
//! the results. This module checks that a ticket admits one person at a time.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use booking::catalogue::ShowtimeState;
use booking::command::{
    BlockPlaces, ChangeCustomer, CustomerChange, ExchangeTickets, NewGift, Pay, PlaceHold, RefundShowtime, Reseat,
    ScanTicket, SetResale, StaffTerms, TransferTicket, UnblockPlaces, UpdateShowtime,
};
use booking::ids::{BlockId, ExchangeId, GiftId, HoldId, OrderId, PaymentId, ShowtimeId};
use booking::selling::door::{Direction, Holder, Verdict};
use booking::selling::orders::{Ticket, TicketPlace};
use booking::{Actor, Added, Command, Reply};
use raft::CommandResult;
use seeded::Rng;

use crate::buyers::Workload;
use crate::fixture::{PLAN, SEATS, SHOP, SHOWTIMES, keyed_request};

/// A prefix that keeps this client's idempotency keys and ids distinct from those of other clients.
const KEY_PREFIX: u128 = 50 << 64;
/// The shortest pause between actions. The longest is twice as long.
const INTERVAL_MS: u64 = 250;

pub(crate) struct StaffClient {
    workload: Arc<Workload>,
    rng: Rng,
    serial: u128,
    blocks: Vec<(ShowtimeId, BlockId)>,
    /// Whether each ticket is inside. `None` if the outcome of its last scan is unknown.
    inside: BTreeMap<u128, Option<bool>>,
    /// The showtime cancelled most recently. Showtimes are cancelled in id order.
    last_cancelled: ShowtimeId,
}

impl StaffClient {
    pub(crate) fn new(workload: &Arc<Workload>, rng: Rng) -> Self {
        // Never cancel the initial showtimes, because new ones are copied from them.
        let last_cancelled = SHOWTIMES[1];
        Self {
            workload: Arc::clone(workload),
            rng,
            serial: 0,
            blocks: Vec::new(),
            inside: BTreeMap::new(),
            last_cancelled,
        }
    }

    async fn submit(&mut self, command: Command) -> Option<CommandResult> {
        self.serial += 1;
        let request = keyed_request(Actor::Node, KEY_PREFIX | self.serial, command);
        self.workload.submit(&mut self.rng, &request).await
    }

    /// Picks a random valid ticket, and returns it with its order's id.
    fn random_ticket(&mut self, showtime: ShowtimeId) -> Option<(OrderId, Ticket)> {
        let nth = self.rng.next_u64();
        self.workload.machines.find_in_state(|state| {
            let all = || state.orders_of_showtime(showtime).flat_map(|o| o.tickets.iter().map(|t| (o.id, t)));
            let valid = || all().filter(|(_, ticket)| ticket.is_valid());
            let count = valid().count() as u64;
            let (order, ticket) = valid().nth(usize::try_from(nth.checked_rem(count)?).ok()?)?;
            Some((order, ticket.clone()))
        })
    }

    async fn block(&mut self, showtime: ShowtimeId) -> Option<()> {
        let first = self.rng.below(u64::from(SEATS) - 3) as u32;
        let (id, seats) = (BlockId(KEY_PREFIX | self.serial), (first..first + 3).collect());
        let (organization, plan, areas, reason) = (SHOP, PLAN, Vec::new(), "camera".into());
        let block =
            BlockPlaces { id, organization, showtime, plan, seats, areas, reason, release_minutes_before: Added(None) };
        if let Ok(Reply::Block(block)) = &self.submit(Command::BlockPlaces(block)).await?.outcome {
            self.blocks.push((showtime, block.id));
            self.workload.machines.trace.count("blocks");
        }
        Some(())
    }

    async fn scan(&mut self, showtime: ShowtimeId) -> Option<()> {
        let (_, ticket) = self.random_ticket(showtime)?;
        let direction = if self.rng.one_in(3) { Direction::Out } else { Direction::In };
        let gate = format!("gate {}", self.rng.below(3)).into();
        let (ticket, generation) = (ticket.id, ticket.generation);
        let scan = ScanTicket { organization: SHOP, showtime, ticket, generation, direction, gate, at_ms: None };
        // Until there is a result, it is unknown whether the ticket is inside.
        let before = self.inside.insert(ticket.0, None).unwrap_or(Some(false));
        let result = self.submit(Command::ScanTicket(scan)).await?;
        let Ok(Reply::Scanned(scanned)) = result.outcome else { return None };
        let (was_inside, is_inside) = match scanned.verdict {
            Verdict::Admitted => (false, true),
            Verdict::AlreadyInside { .. } => (true, true),
            Verdict::Left => (true, false),
            Verdict::NotInside => (false, false),
            // The ticket was refunded or transferred in the meantime.
            _ => return None,
        };
        if before.is_some_and(|before| before != was_inside) {
            self.workload
                .machines
                .trace
                .violation(format!("{ticket} was {before:?} inside, and a door says {scanned:?}"));
        }
        self.inside.insert(ticket.0, Some(is_inside));
        self.workload.machines.trace.count("tickets scanned");
        Some(())
    }

    async fn transfer(&mut self, showtime: ShowtimeId) -> Option<()> {
        let (_, ticket) = self.random_ticket(showtime)?;
        let holder = Holder { name: "Zoe".into(), email: "zoe@example.org".into() };
        let transfer =
            TransferTicket { organization: Some(SHOP), ticket: ticket.id, holder, unless_transferred: Added(None) };
        self.submit(Command::TransferTicket(Box::new(transfer))).await?.outcome.ok()?;
        self.workload.machines.trace.count("tickets passed on");
        Some(())
    }

    async fn reseat(&mut self, showtime: ShowtimeId) -> Option<()> {
        let (order, ticket) = self.random_ticket(showtime)?;
        self.workload.machines.oracle.seat_change_requested(order);
        let moves = vec![(ticket.id, TicketPlace::Seat(self.rng.below(u64::from(SEATS)) as u32))];
        let reseat = Reseat { organization: SHOP, showtime, plan: PLAN, moves, allow_blocked: false };
        self.submit(Command::Reseat(Box::new(reseat))).await?.outcome.ok()?;
        self.workload.machines.trace.count("tickets moved");
        Some(())
    }

    /// Exchanges a ticket for a seat at any showtime. Two times in three, the buyer pays the difference online.
    async fn exchange(&mut self, from: ShowtimeId) -> Option<()> {
        let (order, ticket) = self.random_ticket(from)?;
        let (id, showtime) = (KEY_PREFIX | self.serial, self.workload.random_showtime(&mut self.rng));
        let free = self.workload.machines.find_in_state(|state| {
            (0..SEATS).rfind(|seat| state.inventory(showtime).is_some_and(|inventory| inventory.is_free(*seat)))
        })?;
        let (best, areas, types, voucher, access) = Default::default();
        let hold = PlaceHold {
            id: HoldId(id),
            showtime,
            plan: PLAN,
            seats: vec![free],
            best,
            areas,
            types,
            voucher,
            access,
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        };
        self.submit(Command::PlaceHold(hold)).await?.outcome.ok()?;
        let online = Pay::Online { id: PaymentId(id), return_url: None, token: None };
        let exchange = ExchangeTickets {
            id: ExchangeId(id),
            order,
            staff: Some(StaffTerms { organization: SHOP, fee: 200, ..StaffTerms::default() }),
            tickets: vec![ticket.id],
            holds: vec![HoldId(id)],
            ticket_types: Vec::new(),
            pay: if self.rng.one_in(3) { Pay::Cash } else { online },
            expected_difference: None,
            gift: NewGift { id: GiftId(id), code: format!("CREDIT{}", self.serial).into() },
            payout_reason: Added(None),
        };
        self.submit(Command::ExchangeTickets(exchange.into())).await?.outcome.ok()?;
        self.workload.machines.trace.count("exchanges");
        Some(())
    }

    async fn return_for_resale(&mut self, showtime: ShowtimeId) -> Option<()> {
        let (order, ticket) = self.random_ticket(showtime)?;
        self.workload.machines.oracle.seat_change_requested(order);
        let resale =
            SetResale { organization: Some(SHOP), ticket: ticket.id, is_returned: true, more_tickets: Added(None) };
        self.submit(Command::SetResale(resale)).await?.outcome.ok()?;
        self.workload.machines.trace.count("tickets returned");
        Some(())
    }

    /// Cancels the oldest showtime that buyers no longer visit, and refunds all its orders.
    async fn cancel_showtime(&mut self, newest: ShowtimeId) -> Option<()> {
        let id = ShowtimeId(self.last_cancelled.0 + 1);
        if id.0 + 1 >= newest.0 {
            return None;
        }
        let showtime = self.workload.machines.find_in_state(|state| state.showtime(id).cloned())?;
        let mut details = showtime.details.clone();
        (details.state, details.reason) = (ShowtimeState::Cancelled, "fire".into());
        let update = UpdateShowtime { organization: SHOP, id, expected: showtime.version, details };
        self.submit(Command::UpdateShowtime(Box::new(update))).await?.outcome.ok()?;
        self.last_cancelled = id;
        let (organization, keeps_fees, reason) = (SHOP, self.rng.one_in(2), "fire".into());
        let refund = RefundShowtime { organization, showtime: id, keeps_fees, reason };
        self.submit(Command::RefundShowtime(refund)).await?.outcome.ok()?;
        self.workload.machines.trace.count("showtimes refunded");
        Some(())
    }

    /// Merges two customers, or undoes a merge.
    async fn merge(&mut self) -> Option<()> {
        let picks = [self.rng.next_u64(), self.rng.next_u64()];
        let prefers_undo = self.rng.one_in(2);
        let (id, change) = self.workload.machines.find_in_state(|state| {
            let count = state.customer_count(SHOP) as u64;
            let pick =
                |nth: u64| state.customers_before(SHOP, None).nth(usize::try_from(nth.checked_rem(count)?).ok()?);
            let undoable = state.customers_before(SHOP, None).find(|one| state.merged_into(one.id).next().is_some());
            let kept = undoable.filter(|_| prefers_undo).or_else(|| pick(picks[0]))?.id;
            let other = pick(picks[1])?.id;
            let merged = state.merged_into(kept).next();
            Some((kept, merged.map_or(CustomerChange::Merge(other), |record| CustomerChange::Unmerge(record.id))))
        })?;
        let counter = if matches!(change, CustomerChange::Merge(_)) { "customers merged" } else { "merges undone" };
        let change = ChangeCustomer { organization: SHOP, id, change };
        self.submit(Command::ChangeCustomer(Box::new(change))).await?.outcome.ok()?;
        self.workload.machines.trace.count(counter);
        Some(())
    }

    /// Performs one random action, if it is possible.
    async fn step(&mut self) -> Option<()> {
        let showtime = self.workload.random_showtime(&mut self.rng);
        match self.rng.below(13) {
            0 => self.block(showtime).await,
            1 => {
                let (showtime, id) = self.blocks.pop()?;
                let unblock = UnblockPlaces { organization: SHOP, showtime, id };
                self.submit(Command::UnblockPlaces(unblock)).await.map(drop)
            }
            2 => self.transfer(showtime).await,
            3 => self.reseat(showtime).await,
            4 => self.cancel_showtime(showtime).await,
            5 => self.merge().await,
            6 | 7 => self.exchange(showtime).await,
            8 => self.return_for_resale(showtime).await,
            _ => self.scan(showtime).await,
        }
    }

    /// Runs until the workload is stopped.
    pub(crate) async fn run(mut self) {
        let workload = Arc::clone(&self.workload);
        workload.client_started();
        while !workload.is_stopped() {
            // An action may be impossible, be rejected or get no result. Carry on regardless.
            let _ = self.step().await;
            tokio::time::sleep(Duration::from_millis(INTERVAL_MS + self.rng.below(INTERVAL_MS))).await;
        }
        workload.client_finished();
    }
}
