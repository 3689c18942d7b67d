//! Exhaustively explores every sequence of events for an order that is paid partly by gift voucher and partly by bank
//! transfer.
//!
//! Any of these may happen next: one of three transfers (two halves and the full amount) arrives, for the first time or
//! as a repeated import; the payment deadline passes; the order is cancelled; another buyer buys the order's seat,
//! spends the gift voucher or returns the seat; the showtime is cancelled; staff return an unused amount.

use std::collections::{BTreeSet, VecDeque};

use booking::catalogue::ShowtimeState;
use booking::command::{Decision, Pay, PayRest};
use booking::finance::bank_transfers::credits::CreditStatus;
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method;
use booking::ids::{CreditId, GiftId, OrderId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::selling::orders::OrderState;

use super::bank_transfers::bank_credit;
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, paying};
use crate::fixture::SHOP;

const VOUCHER: i64 = 753;
const DUE: i64 = TICKET_PRICE - VOUCHER;
const TRANSFERS: [i64; 3] = [DUE / 2, DUE / 2, DUE];

#[derive(Debug, Clone, Copy)]
enum Event {
    Arrives(usize),
    SentBack(usize),
    TimeRunsOut,
    Cancelled,
    RivalBuys,
    RivalRefunds,
    VoucherSpent,
    ShowCancelled,
}

struct World {
    office: BoxOffice,
    order: OrderId,
    rival: Option<OrderId>,
    path: Vec<Event>,
}

impl World {
    fn new() -> Self {
        let mut office = BoxOffice::new();
        office.enable_transfers(25);
        office.sell_gift("GIFT", VOUCHER, all_by(Method::Cash)).unwrap();
        let hold = office.hold(SHOW, 1);
        let pay = Pay::Remote { gifts: vec!["gift".into()], rest: PayRest::Transfer };
        let order = office.place_order(vec![hold], pay).unwrap().id;
        office.is_strict = false;
        Self { office, order, rival: None, path: Vec::new() }
    }

    fn fork(&self) -> Self {
        Self { office: self.office.clone(), path: self.path.clone(), ..*self }
    }

    fn gift(&self) -> GiftId {
        self.office.fixture.state.gift_by_code(SHOP, "GIFT").unwrap().id
    }

    fn is_scheduled(&self) -> bool {
        self.office.fixture.state.showtime(SHOW).unwrap().details.state != ShowtimeState::Cancelled
    }

    fn seat_is_free(&self) -> bool {
        self.office.fixture.state.inventory(SHOW).unwrap().is_free(0)
    }

    fn apply(&mut self, event: Event) {
        self.path.push(event);
        let (order, state_before, is_free) = (self.order, self.office.order_state(self.order), self.seat_is_free());
        let (is_scheduled, available) =
            (self.is_scheduled(), self.office.fixture.state.available_gift_balance(self.gift()));
        let office = &mut self.office;
        match event {
            Event::Arrives(nth) => {
                let is_new = office.fixture.state.credit(CreditId(nth as u128)).is_none();
                let is_enough = is_new && office.fixture.state.unused_credit_amount(order) + TRANSFERS[nth] >= DUE;
                let can_be_revived =
                    state_before == OrderState::Failed && is_free && is_scheduled && available == VOUCHER;
                let expected = if is_enough && (state_before == OrderState::Pending || can_be_revived) {
                    OrderState::Paid
                } else {
                    state_before
                };
                office.import(vec![bank_credit(nth as u128, TRANSFERS[nth], &[order])]);
                assert_eq!(office.order_state(order), expected, "{:?}", self.path);
            }
            Event::SentBack(nth) => drop(office.decide(CreditId(nth as u128), Decision::Returned)),
            Event::TimeRunsOut if state_before == OrderState::Pending => office.advance(10 * DAY_MS),
            Event::Cancelled => drop(office.cancel(order)),
            Event::RivalBuys if is_free && is_scheduled => {
                self.rival = Some(office.sell(1, all_by(Method::Cash)).unwrap().id);
            }
            Event::RivalRefunds => drop(self.rival.take().map(|rival| office.cancel(rival).unwrap())),
            Event::VoucherSpent => {
                let hold = office.hold(ShowtimeId(2), 1);
                let tenders = paying(&[(Method::Gift, Some(VOUCHER), "GIFT"), (Method::Cash, None, "")]);
                assert_eq!(
                    office.place_order(vec![hold], Pay::Desk(tenders.into())).is_ok(),
                    available == VOUCHER,
                    "{:?}",
                    self.path
                );
            }
            Event::ShowCancelled if is_scheduled => {
                office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
            }
            Event::TimeRunsOut | Event::RivalBuys | Event::ShowCancelled => {}
        }
    }

    /// Asserts that all transferred money has paid for the ticket (once), been returned, or is listed as owed.
    fn check(&self) {
        let state = &self.office.fixture.state;
        assert_eq!(booking::state::invariants::check(state), Vec::<String>::new(), "{:?}", self.path);
        let transferred: i64 =
            (0..3).filter(|nth| state.credit(CreditId(*nth as u128)).is_some()).map(|nth| TRANSFERS[nth]).sum();
        let money = self.office.report(GroupBy::Event).payments.unwrap();
        let flow = money.flows.iter().find(|flow| flow.method == Method::Transfer);
        let (received, sent_back) = flow.map_or((0, 0), |flow| (flow.received, flow.paid_out));
        let listed: i64 = state.credits_before(SHOP, CreditId(u128::MAX), true).map(|credit| credit.remainder).sum();
        let used = if state.order(self.order).unwrap().tickets.is_empty() { 0 } else { DUE };
        assert_eq!((received, transferred), (transferred, used + sent_back + listed), "{:?}", self.path);
        assert!(state.available_gift_balance(self.gift()) >= 0, "{:?}", self.path);
    }

    /// The parts of the state that determine what can happen next. States with equal keys are explored only once.
    fn key(&self) -> String {
        let state = &self.office.fixture.state;
        let credits =
            (0..3).map(|nth| state.credit(CreditId(nth)).map(|credit| (state.credit_status(credit), credit.remainder)));
        let credits: Vec<Option<(CreditStatus, i64)>> = credits.collect();
        let voucher = (state.gift(self.gift()).unwrap().balance, state.reserved_gift_amount(self.gift()));
        format!(
            "{:?}",
            (self.office.order_state(self.order), credits, voucher, self.rival.is_some(), self.is_scheduled())
        )
    }
}

#[test]
fn delayed_money_buys_the_seat_once_or_is_owed_whatever_happens_in_between() {
    use Event::{Arrives, Cancelled, RivalBuys, RivalRefunds, SentBack, ShowCancelled, TimeRunsOut, VoucherSpent};
    let others = [TimeRunsOut, Cancelled, RivalBuys, RivalRefunds, VoucherSpent, ShowCancelled];
    let events: Vec<Event> = (0..3).flat_map(|nth| [Arrives(nth), SentBack(nth)]).chain(others).collect();
    let (mut seen, mut order_states) = (BTreeSet::new(), BTreeSet::new());
    let mut frontier = VecDeque::from([World::new()]);
    while let Some(world) = frontier.pop_front() {
        for event in &events {
            let mut next = world.fork();
            next.apply(*event);
            if seen.insert(next.key()) {
                next.check();
                order_states.insert(next.office.order_state(next.order));
                frontier.push_back(next);
            }
        }
    }
    assert!(
        seen.len() > 500 && order_states.len() == 5,
        "too little was explored: {} states, {order_states:?}",
        seen.len()
    );
}
