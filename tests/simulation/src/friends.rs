//! Sells memberships with donations, and refunds, ends and moves them. The invariants in `booking` check that a
//! customer's periods never overlap and that the books agree with the lines.

use std::sync::Arc;
use std::time::Duration;

use booking::command::{
    ChangeMembership, LineQuantity, MembershipChange, NewDonation, NewLines, NewMembership, Pay, PlaceOrder,
    RefundOrder, SetFund, SetScheme, SetUtcOffset,
};
use booking::finance::donations::FundDetails;
use booking::finance::money::{Currency, Money};
use booking::ids::{FundId, MembershipId, OrderId, PaymentId, RefundId, SchemeId};
use booking::selling::memberships::schemes::{Benefits, SchemeDetails};
use booking::selling::orders::Buyer;
use booking::{Actor, Added, Payload};
use seeded::Rng;

use crate::buyers::Workload;
use crate::fixture::{SHOP, keyed_request, plain_order};

/// A prefix that keeps this client's idempotency keys and ids distinct from those of other clients.
const KEY_PREFIX: u128 = 111 << 64;
/// The shortest pause between actions. The longest is twice as long.
const INTERVAL_MS: u64 = 400;
const SCHEME: SchemeId = SchemeId(KEY_PREFIX);
const FUND: FundId = FundId(KEY_PREFIX);
const PRICE: Money = Money { amount: 3_000, currency: Currency::EUR };

pub(crate) struct FriendsClient {
    workload: Arc<Workload>,
    rng: Rng,
    serial: u128,
    /// An order and its membership have the same id.
    orders: Vec<u128>,
}

impl FriendsClient {
    pub(crate) fn new(workload: &Arc<Workload>, rng: Rng) -> Self {
        Self { workload: Arc::clone(workload), rng, serial: 0, orders: Vec::new() }
    }

    const fn new_id(&mut self) -> u128 {
        self.serial += 1;
        KEY_PREFIX | self.serial
    }

    /// Returns `None` unless the command was accepted.
    async fn submit(&mut self, command: impl Payload) -> Option<()> {
        let request = keyed_request(Actor::Node, self.new_id(), command.into_command());
        self.workload.submit(&mut self.rng, &request).await?.outcome.ok().map(drop)
    }

    async fn set_up(&mut self) -> Option<()> {
        let details = SchemeDetails {
            name: "Friends".into(),
            description: "".into(),
            price: Some(PRICE),
            vat_rate: 1_900,
            zero_vat_chosen: Added(None),
            months: 12,
            benefits: Benefits { tickets_per_showtime: 2, ..Benefits::default() },
            is_offered: true,
        };
        self.submit(SetScheme { id: SCHEME, organization: SHOP, expected: None, details }).await?;
        let details = FundDetails { name: "Roof".into(), description: "".into(), amounts: vec![], is_offered: true };
        self.submit(SetFund { id: FUND, organization: SHOP, expected: None, details }).await
    }

    async fn join(&mut self) -> Option<()> {
        let (id, email) = (self.new_id(), format!("friend{}@example.org", self.rng.below(3)).into());
        let buyer = Buyer { name: "Ada".into(), email, ..Buyer::default() };
        let (organization, pay) = if self.rng.one_in(2) {
            (Some(SHOP), Pay::Cash)
        } else {
            (None, Pay::Online { id: PaymentId(id), return_url: None, token: None })
        };
        let lines = NewLines {
            memberships: vec![NewMembership {
                id: MembershipId(id),
                scheme: SCHEME,
                is_gift: false,
                message: Added(None),
                starts_on_request: Added(None),
            }],
            donations: vec![NewDonation { fund: FUND, amount: 500 }],
            currency: Some(PRICE.currency),
            ..NewLines::default()
        };
        let lines = Added(Some(lines.into()));
        self.submit(PlaceOrder { organization, lines, ..plain_order(OrderId(id), Vec::new(), buyer, pay) }).await?;
        self.orders.push(id);
        self.workload.machines.trace.count("memberships ordered");
        Some(())
    }

    async fn refund(&mut self, order: OrderId) -> Option<()> {
        let (id, (tickets, reason, gift, donate_to)) = (RefundId(self.new_id()), Default::default());
        let lines = Added(Some([LineQuantity { line: self.rng.below(2) as u16, quantity: None }].into()));
        let organization = Some(SHOP);
        self.submit(RefundOrder {
            id,
            order,
            organization,
            tickets,
            keeps_fees: false,
            reason,
            gift,
            lines,
            donate_to,
        })
        .await?;
        self.workload.machines.trace.count("lines refunded");
        Some(())
    }

    async fn step(&mut self) -> Option<()> {
        if self.orders.is_empty() || self.rng.one_in(2) {
            return self.join().await;
        }
        let id = self.rng.choose(&self.orders);
        match self.rng.below(5) {
            0 | 1 => self.refund(OrderId(id)).await,
            2 => {
                let offset_s = self.rng.choose(&[-18_000, 3_600]);
                self.submit(SetUtcOffset { organization: SHOP, offset_s }).await
            }
            _ => {
                let change = self.rng.choose(&[MembershipChange::End, MembershipChange::Reinstate]);
                self.submit(ChangeMembership { organization: SHOP, id: MembershipId(id), change }).await
            }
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
