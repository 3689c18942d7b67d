//! Sells a package of three showtimes while single buyers ask for the same seats on one of them. The invariants in
//! `booking` check that a package's hold has all its dates or none, and the oracle that no seat is sold twice.

use std::sync::Arc;
use std::time::Duration;

use booking::command::{
    CreatePackage, CreateShowtime, ExtendHold, HoldPackage, Pay, PlaceHold, PlaceOrder, RefundOrder, ReleaseHold,
};
use booking::ids::{EventId, HoldId, OrderId, PackageId, PaymentId, RefundId, ShowtimeId};
use booking::selling::orders::Buyer;
use booking::selling::packages::{PackageDetails, PackagePrice, PackageState};
use booking::{Actor, Added, Command, Request};
use futures_util::future::join;
use seeded::Rng;

use crate::buyers::Workload;
use crate::fixture::{PLAN, SEATS, SHOP, SHOWTIMES, keyed_request, plain_order};

/// A prefix that keeps this client's idempotency keys and ids distinct from those of other clients.
const KEY_PREFIX: u128 = 110 << 64;
/// The shortest pause between actions. The longest is twice as long.
const INTERVAL_MS: u64 = 300;
const PACKAGE: PackageId = PackageId(KEY_PREFIX);
const DATES: [ShowtimeId; 3] = [ShowtimeId(KEY_PREFIX), ShowtimeId(KEY_PREFIX + 1), ShowtimeId(KEY_PREFIX + 2)];
/// The ids of a hold's other dates and of its season tickets follow its own.
const ID_STEP: u128 = 1 << 16;

pub(crate) struct SubscriberClient {
    workload: Arc<Workload>,
    rng: Rng,
    serial: u128,
}

impl SubscriberClient {
    pub(crate) fn new(workload: &Arc<Workload>, rng: Rng) -> Self {
        Self { workload: Arc::clone(workload), rng, serial: 0 }
    }

    fn new_id(&mut self) -> u128 {
        self.serial += ID_STEP;
        KEY_PREFIX | self.serial
    }

    fn request(&mut self, command: Command) -> Request {
        keyed_request(Actor::Node, self.new_id(), command)
    }

    /// Returns `None` unless the command was accepted.
    async fn submit(&mut self, command: Command) -> Option<()> {
        let request = self.request(command);
        self.workload.submit(&mut self.rng, &request).await?.outcome.ok().map(drop)
    }

    async fn set_up(&mut self) -> Option<()> {
        let details =
            self.workload.machines.find_in_state(|state| Some(state.showtime(SHOWTIMES[0])?.details.clone()))?;
        for id in DATES {
            let create =
                CreateShowtime { id, organization: SHOP, event: EventId(1), details: details.clone(), plan: None };
            self.submit(Command::CreateShowtime(create.into())).await?;
        }
        let details = PackageDetails {
            name: "Three evenings".into(),
            description: "".into(),
            showtimes: DATES.to_vec(),
            weights: [].into(),
            currency: details.currency,
            prices: vec![PackagePrice { tier: "seat".into(), ticket_type: None, name: "".into(), price: 10_000 }],
            state: PackageState::OnSale,
            on_sale_from_ms: None,
            on_sale_until_ms: None,
            exchanges: None,
            allows_resale: true,
            presales: Vec::new(),
            is_pass: Added(None),
            is_continuing: false,
        };
        self.submit(Command::CreatePackage(CreatePackage { id: PACKAGE, organization: SHOP, details }.into())).await
    }

    fn wanted(&mut self, showtime: ShowtimeId, seats: Vec<u32>) -> PlaceHold {
        PlaceHold {
            id: HoldId(self.new_id()),
            showtime,
            plan: PLAN,
            seats,
            best: None,
            areas: Vec::new(),
            types: Vec::new(),
            voucher: None,
            access: Added(None),
            replaces: Added(None),
            extras: Added(None),
            beneficiary: Added(None),
        }
    }

    /// Asks for two seats as a package and, at the same time, for one of them on a later date. Returns the winner's
    /// hold.
    async fn race(&mut self) -> Option<HoldId> {
        let (seat, date) = (self.rng.below(u64::from(SEATS - 1)) as u32, DATES[1 + self.rng.index(2)]);
        let (both, one) = (self.wanted(DATES[0], vec![seat, seat + 1]), self.wanted(date, vec![seat]));
        let ids = (both.id, one.id);
        let package = self.request(Command::HoldPackage(HoldPackage { package: PACKAGE, wanted: both }.into()));
        let (single, mut other_rng) = (self.request(Command::PlaceHold(one)), Rng::new(self.rng.next_u64(), 0));
        let calls = (self.workload.submit(&mut self.rng, &package), self.workload.submit(&mut other_rng, &single));
        let (package, single) = join(calls.0, calls.1).await;
        let (winner, outcome) = if package?.outcome.is_ok() {
            (ids.0, "races won by a package")
        } else {
            single?.outcome.ok()?;
            (ids.1, "races lost by a package")
        };
        self.workload.machines.trace.count(outcome);
        Some(winner)
    }

    async fn buy(&mut self, hold: HoldId) -> Option<()> {
        let order = OrderId(self.new_id());
        let buyer = Buyer { name: "Ada".into(), email: "ada@example.org".into(), ..Buyer::default() };
        let (organization, pay) = if self.rng.one_in(2) {
            (Some(SHOP), Pay::Cash)
        } else {
            (None, Pay::Online { id: PaymentId(order.0), return_url: None, token: None })
        };
        let place = PlaceOrder { organization, ..plain_order(order, vec![hold], buyer, pay) };
        self.submit(Command::PlaceOrder(place.into())).await?;
        let has_seats =
            self.workload.machines.find_in_state(|state| Some(!state.order(order)?.season_seats().is_empty()));
        if has_seats == Some(true) {
            self.workload.machines.trace.count("packages sold");
        }
        if !self.rng.one_in(3) {
            return Some(());
        }
        let refund = RefundOrder {
            id: RefundId(self.new_id()),
            order,
            organization: Some(SHOP),
            tickets: Vec::new(),
            keeps_fees: false,
            reason: "moved away".into(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        };
        self.submit(Command::RefundOrder(refund.into())).await
    }

    async fn step(&mut self) -> Option<()> {
        let id = self.race().await?;
        match self.rng.below(6) {
            // Let the hold expire.
            0 => None,
            1 => self.submit(Command::ExtendHold(ExtendHold { id, organization: None })).await,
            2 => self.submit(Command::ReleaseHold(ReleaseHold { id, organization: None })).await,
            _ => self.buy(id).await,
        }
    }

    /// Runs until the workload is stopped.
    pub(crate) async fn run(mut self) {
        let workload = Arc::clone(&self.workload);
        workload.client_started();
        let is_set_up = self.set_up().await.is_some();
        while is_set_up && !workload.is_stopped() {
            // An action may be rejected or get no result. Carry on regardless.
            let _ = self.step().await;
            tokio::time::sleep(Duration::from_millis(INTERVAL_MS + self.rng.below(INTERVAL_MS))).await;
        }
        workload.client_finished();
    }
}
