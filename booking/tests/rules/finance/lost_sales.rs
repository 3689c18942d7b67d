//! Sales and refunds from after the backup are found, blocked, and booked again.

use std::sync::Arc;

use booking::command::LostSaleDecision::{self, Dismiss, Refund, Reopen, Restore};
use booking::command::rejection::Conflict;
use booking::command::{AddLostSale, DecideLostSale, EraseBuyer, GiftChange, NewGift, Pay, PayRest};
use booking::finance::books::tenders::Method::{Cash, Online};
use booking::finance::lost_sales::sources::CapturedPayment;
use booking::finance::lost_sales::{LostOrder, LostRefund, LostSale, Obstacle, RefundPaid};
use booking::finance::refunds::RefundState;
use booking::ids::{GiftId, OrderId, RefundId, TaskId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::operations::backups::lost_changes::collecting::{LostLog, Noted};
use booking::selling::inventory::PlaceState::{self, Blocked, Free, Held, Sold};
use booking::selling::orders::{Order, OrderState};
use booking::{Added, Command, Position, Rejection};

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by};
use crate::fixture::{Entry, SHOP};

pub(crate) fn lost_log(entries: &[Arc<Entry>]) -> LostLog {
    let mut lost = LostLog::default();
    for Entry { index, before, request, reply, after } in entries.iter().map(|entry| &**entry) {
        lost.add(Noted::new(request, before), Position { index: *index, offset: 0 }, &request.command, reply, after);
    }
    lost
}

impl BoxOffice {
    /// A restored copy, whose ids differ from those that this office goes on to use.
    pub(crate) fn successor(&self) -> Self {
        let mut copy = Self { last_id: self.last_id + 1_000_000, ..self.restored(self.fixture.now_ms) };
        copy.fixture.index += 1_000_000;
        copy
    }

    pub(crate) fn read_log_of(&mut self, old: &Self) {
        self.fixture.now_ms = self.fixture.now_ms.max(old.fixture.now_ms);
        for command in self.fixture.state.lost_sales_in(&old.fixture.state) {
            self.apply(Command::AddLostSale(command.into())).unwrap();
        }
    }

    /// Like `read_log_of`, with the other changes.
    pub(crate) fn read_log(&mut self, entries: &[Arc<Entry>], old: &Self) {
        self.read_lost_log(&lost_log(entries), old);
    }

    pub(crate) fn read_lost_log(&mut self, lost: &LostLog, old: &Self) {
        self.fixture.now_ms = self.fixture.now_ms.max(old.fixture.now_ms);
        for command in lost.commands(&self.fixture.state, &old.fixture.state, old.fixture.index) {
            self.apply(command).unwrap();
        }
    }

    pub(crate) fn decide_lost(&mut self, order: OrderId, decision: LostSaleDecision) -> Result<(), Rejection> {
        let gift = NewGift { id: GiftId(self.next_id()), code: format!("SPARE{}", self.last_id).into() };
        self.apply(Command::DecideLostSale(DecideLostSale { organization: SHOP, order, decision, gift }.into()))
            .map(drop)
    }

    /// Captures a new order's payment, and returns what the provider then knows.
    pub(crate) fn captured(&mut self, order: &Order) -> CapturedPayment {
        self.capture(order.id, order.due().amount).unwrap();
        let online = order.online().unwrap();
        CapturedPayment {
            organization: SHOP,
            order: order.id,
            id: online.id,
            intent: "pi".into(),
            amount: order.due(),
            created_at_ms: order.placed_at_ms,
            reference: online.reference.as_deref().unwrap().clone(),
        }
    }

    pub(crate) fn sell_by_card(&mut self, count: usize, gifts: &[&str]) -> CapturedPayment {
        let card = self.by_card();
        let order = self.buy_with(count, gifts, card).unwrap();
        self.captured(&order)
    }

    /// `refunds` has each one's amount and the positions of its tickets.
    pub(crate) fn read_provider(&mut self, paid: &CapturedPayment, refunds: &[(i64, &[u16])]) {
        let refunds = (1..).zip(refunds).map(|(id, (amount, tickets))| LostRefund {
            id: RefundId(id),
            amount: *amount,
            tickets: tickets.iter().copied().collect(),
            keeps_fees: false,
            paid: RefundPaid::Provider { reference: Some(format!("re_{id}").into()), is_done: true },
            payment: Added(None),
            attempt: Added(None),
            contents: Added(None),
        });
        let order = Some(LostOrder::from_payment(paid.clone(), None).into());
        let sale = LostSale { order, refunds: refunds.collect(), ..LostSale::empty(SHOP, paid.order) };
        self.apply(Command::AddLostSale(AddLostSale(sale).into())).unwrap();
    }

    pub(crate) fn first_seats(&self) -> [PlaceState; 3] {
        [0, 1, 2].map(|seat| self.fixture.state.inventory(SHOW).unwrap().seat(seat).unwrap().state())
    }

    pub(crate) fn obstacles(&self) -> Vec<Option<Obstacle>> {
        self.fixture.state.open_lost_sales().map(|sale| self.fixture.state.obstacle(sale)).collect()
    }

    fn booked(&self, id: OrderId) -> Arc<Order> {
        self.fixture.state.order(id).unwrap().clone()
    }

    /// The card money in the books, and how many calls to the provider are waiting.
    pub(crate) fn at_provider(&self) -> (i64, usize) {
        let postings = self.fixture.state.postings(SHOP, 0..u64::MAX, u64::MAX);
        (postings.map(|(_, posting)| posting.by_method(Online)).sum(), self.fixture.state.tasks(TaskId(0)).count())
    }
}

#[test]
fn a_payment_replaces_the_restored_hold_and_becomes_its_order_again() {
    let mut old = BoxOffice::new();
    let (hold, rest) = (old.hold(SHOW, 2), old.by_card());
    let mut new = old.successor();
    let order = old.place_order(vec![hold], Pay::Remote { gifts: Vec::new(), rest }).unwrap();
    let paid = old.captured(&order);
    new.read_provider(&paid, &[]);
    new.advance(3_600_000);
    assert_eq!(new.first_seats(), [Blocked, Blocked, Free]);
    assert_eq!(new.month_report(new.this_month()).checks.reconciliation.0.unwrap().lost_sales, 1);

    new.decide_lost(order.id, Restore).unwrap();
    new.read_provider(&paid, &[]);
    assert_eq!(
        (new.first_seats(), new.at_provider(), new.obstacles()),
        ([Sold, Sold, Free], old.at_provider(), vec![])
    );
    let restored = new.booked(order.id);
    assert_eq!((&restored.buyer, restored.booking_reference()), (&order.buyer, order.booking_reference()));
    assert!(restored.access_holds().eq([hold]), "the buyer's link works again");
    assert_eq!(new.messages(order.id), [MessageKind::Tickets(order.id)]);
}

#[test]
fn the_log_brings_back_the_tickets_at_prices_that_the_backup_lacks() {
    let mut old = BoxOffice::new();
    let mut new = old.successor();
    old.reprice(SHOW, |prices| prices.tiers[0].fees = 900);
    let paid = old.sell_by_card(1, &[]);
    new.read_provider(&paid, &[]);
    assert_eq!(new.obstacles(), [Some(Obstacle::ShowtimeChanged)]);
    new.read_log_of(&old);
    new.decide_lost(paid.order, Restore).unwrap();
    assert_eq!(
        (&new.booked(paid.order).tickets, new.at_provider()),
        (&old.booked(paid.order).tickets, old.at_provider())
    );
}

#[test]
fn a_seat_that_was_sold_again_stays_with_its_new_owner() {
    let mut old = BoxOffice::new();
    let mut new = old.successor();
    let paid = old.sell_by_card(2, &[]);
    new.sell(1, all_by(Cash)).unwrap();
    new.read_provider(&paid, &[]);
    assert_eq!((new.first_seats(), new.obstacles()), ([Sold, Blocked, Free], vec![Some(Obstacle::PlacesTaken)]));
    assert_eq!(new.decide_lost(paid.order, Restore), Err(Conflict::LostSaleNotRestorable.into()));
    new.decide_lost(paid.order, Refund).unwrap();
    assert_eq!((new.first_seats(), new.at_provider()), ([Sold, Free, Free], (2 * TICKET_PRICE, 1)));
    assert_eq!(new.booked(paid.order).refunded_amount(), 2 * TICKET_PRICE);
}

#[test]
fn a_refund_at_the_provider_voids_its_ticket_and_is_not_paid_again() {
    for tickets in [&[1][..], &[]] {
        let mut old = BoxOffice::new();
        let paid = old.sell_by_card(2, &[]);
        let mut new = old.successor();
        new.read_provider(&paid, &[(TICKET_PRICE, tickets)]);
        if tickets.is_empty() {
            assert_eq!(new.obstacles(), [Some(Obstacle::AlreadyBooked)]);
            new.refund(&new.booked(paid.order), &[1], false).unwrap();
        }
        new.read_provider(&paid, &[(TICKET_PRICE, tickets)]);
        assert_eq!(
            (new.first_seats(), new.at_provider(), new.obstacles()),
            ([Sold, Free, Free], (TICKET_PRICE, 0), vec![])
        );
    }
}

#[test]
fn a_lost_order_keeps_its_refunds_and_needs_no_decision_if_nothing_is_left() {
    let mut old = BoxOffice::new();
    let mut new = old.successor();
    let (partly, wholly) = (old.sell_by_card(2, &[]), old.sell_by_card(1, &[]));
    new.read_provider(&partly, &[(TICKET_PRICE, &[0])]);
    new.read_provider(&wholly, &[(TICKET_PRICE, &[])]);
    assert_eq!((new.first_seats(), new.obstacles()), ([Free, Blocked, Free], vec![None]));
    new.decide_lost(partly.order, Restore).unwrap();
    assert_eq!((new.first_seats(), new.at_provider()), ([Free, Sold, Free], (TICKET_PRICE, 0)));
}

#[test]
fn contents_that_do_not_fit_the_payment_can_only_be_refunded() {
    let mut old = BoxOffice::new();
    let mut new = old.successor();
    let mut paid = old.sell_by_card(1, &[]);
    paid.reference.contents.as_mut().unwrap().parts[0].places.first.price = i64::MAX;
    new.read_provider(&paid, &[(1_000, &[])]);
    assert_eq!((new.first_seats(), new.obstacles()), ([Free; 3], vec![Some(Obstacle::ContentsUnknown)]));
    new.decide_lost(paid.order, Refund).unwrap();
    let refunds: Vec<_> = new.booked(paid.order).refunds.iter().map(|refund| (refund.amount, refund.state)).collect();
    assert_eq!(refunds, [(1_000, RefundState::Done), (TICKET_PRICE - 1_000, RefundState::Pending)]);
}

#[test]
fn gift_vouchers_are_sold_and_spent_once() {
    let mut old = BoxOffice::new();
    old.open_shop();
    let (mut new, card) = (old.successor(), old.by_card());
    let bought = old.order_gift("ONLINE", 1_000, card).unwrap();
    for paid in [old.captured(&bought), old.sell_by_card(1, &["ONLINE"])] {
        new.read_provider(&paid, &[]);
    }
    old.sell_gift("ATDESK", 5_000, all_by(Cash)).unwrap();
    old.buy_with(1, &["ATDESK"], PayRest::Nothing).unwrap();
    assert_eq!(new.obstacles(), [None, Some(Obstacle::GiftUnavailable)]);
    for _ in 0..2 {
        for id in new.fixture.state.lost_sales().map(|sale| sale.id).collect::<Vec<_>>() {
            new.decide_lost(id, Restore).unwrap();
        }
        new.read_log_of(&old);
    }
    let figures = [&old, &new].map(|office| office.month_figures(office.this_month()));
    assert_eq!((figures[0].gifts, figures[0].takings()), (figures[1].gifts, figures[1].takings()));
    assert_eq!((new.left_on("ATDESK"), new.left_on("ONLINE")), (old.left_on("ATDESK"), None));
}

#[test]
fn an_order_by_transfer_is_paid_by_importing_its_statement_again() {
    let mut old = BoxOffice::with_transfers();
    let mut new = old.successor();
    let order = old.order_by_transfer(1).unwrap();
    old.import(vec![bank_credit(1, TICKET_PRICE, &[order])]);
    new.read_log_of(&old);
    assert_eq!(new.decide_lost(order, Refund), Err(Conflict::LostSaleNotRefundable.into()));
    new.decide_lost(order, Restore).unwrap();
    new.advance(DAY_MS);
    assert_eq!((new.first_seats(), new.messages(order)), ([Held, Free, Free], vec![]));
    new.import(vec![bank_credit(1, TICKET_PRICE, &[order])]);
    assert_eq!(new.order_state(order), OrderState::Paid);
}

#[test]
fn a_dismissed_sale_is_not_found_again_and_can_be_reopened_and_erased() {
    let mut old = BoxOffice::new();
    let mut new = old.successor();
    let order = old.sell(1, all_by(Cash)).unwrap().id;
    new.read_log_of(&old);
    new.decide_lost(order, Dismiss).unwrap();
    new.read_log_of(&old);
    assert_eq!((new.first_seats(), new.obstacles()), ([Free; 3], vec![]));
    new.decide_lost(order, Reopen).unwrap();
    assert_eq!(new.first_seats(), [Blocked, Free, Free]);
    let erase = EraseBuyer { organization: SHOP, email: "ada@example.org".into(), after: OrderId(0) };
    new.apply(Command::EraseBuyer(erase)).unwrap();
    assert!(!format!("{:?}", new.fixture.state.lost_sale(order).unwrap()).contains("ada@"));
}

#[test]
fn a_transfer_that_was_paid_after_the_backup_keeps_its_seat_and_is_listed_until_it_is_imported() {
    let mut old = BoxOffice::with_transfers();
    let order = old.order_by_transfer(1).unwrap();
    old.advance(old.booked(order).transfer().unwrap().kept_until_ms - old.fixture.now_ms - DAY_MS);
    let mut new = old.successor();
    old.import(vec![bank_credit(1, TICKET_PRICE, &[order])]);
    new.read_log_of(&old);
    new.advance(2 * DAY_MS);
    assert_eq!((new.first_seats(), new.obstacles().len()), ([Held, Free, Free], 1));
    new.import(vec![bank_credit(1, TICKET_PRICE, &[order])]);
    new.read_log_of(&old);
    assert_eq!((new.order_state(order), new.obstacles()), (OrderState::Paid, vec![]));
}

#[test]
fn a_gift_voucher_that_was_stopped_after_the_backup_cannot_be_spent() {
    let replace = GiftChange::Replace(NewGift { id: GiftId(999), code: "SECOND".into() });
    for change in [GiftChange::Block, replace, GiftChange::VoidSale] {
        let mut old = BoxOffice::new();
        old.open_shop();
        old.sell_gift("FIRST", 5_000, all_by(Cash)).unwrap();
        let mut new = old.successor();
        old.change_gift("FIRST", change).unwrap();
        new.read_log_of(&old);
        assert_eq!(new.buy_with(1, &["FIRST"], PayRest::Nothing).err(), Some(Conflict::GiftBlocked.into()));
        assert_eq!(new.obstacles().len(), 1);
        new.change_gift("FIRST", GiftChange::VoidSale).unwrap();
        new.read_log_of(&old);
        assert_eq!(new.obstacles(), []);
    }
}

#[test]
fn a_cash_refund_that_staff_have_repeated_is_paid_out_once() {
    let mut old = BoxOffice::new();
    let order = old.sell(1, all_by(Cash)).unwrap();
    let mut new = old.successor();
    let paid = old.refund(&order, &[0], false).unwrap();
    old.pay_out(order.id, paid, all_by(Cash)).unwrap();
    let repeated = new.refund(&order, &[0], false).unwrap();
    for _ in 0..2 {
        new.read_log_of(&old);
        assert_eq!((new.booked(order.id).refunds[0].state, new.obstacles()), (RefundState::Done, vec![]));
    }
    assert!(new.pay_out(order.id, repeated, all_by(Cash)).is_err());
}
