//! Every order of what can happen to an order that is paid by transfer and in part with a gift voucher, explored to the end.
//!
//! At each point any of these may be next: one of three transfers arrives (two halves and the whole), for the first time
//! or in a file that was imported before; time runs out; the order is cancelled; a rival takes its seat, spends its
//! voucher, or gives the seat up; the show is cancelled; staff send a rest back.

use std::collections::{BTreeSet, VecDeque};

use booking::bank::credits::Status;
use booking::books::report::By;
use booking::books::tenders::Method;
use booking::catalogue::ShowtimeState;
use booking::command::{Decision, Pay, PayRest};
use booking::ids::{CreditId, GiftId, OrderId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::orders::OrderState;

use super::transfers::booked;
use super::{Office, SHOW, TICKET, all_by, paying};
use crate::house::{House, SHOP};

const VOUCHER: i64 = 753;
const DUE: i64 = TICKET - VOUCHER;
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
    office: Office,
    order: OrderId,
    rival: Option<OrderId>,
    path: Vec<Event>,
}

impl World {
    fn new() -> Self {
        let mut office = Office::new();
        office.take_transfers(25);
        office.sell_gift("GIFT", VOUCHER, all_by(Method::Cash)).unwrap();
        let hold = office.hold(SHOW, 1);
        let pay = Pay::Remote { gifts: vec!["gift".into()], rest: PayRest::Transfer };
        let order = office.place(vec![hold], pay).unwrap().id;
        office.is_strict = false;
        Self { office, order, rival: None, path: Vec::new() }
    }

    fn fork(&self) -> Self {
        let House { state, index, now_ms } = &self.office.house;
        let house = House { state: state.clone(), index: *index, now_ms: *now_ms };
        Self { office: Office { house, ..self.office }, path: self.path.clone(), ..*self }
    }

    fn gift(&self) -> GiftId {
        self.office.house.state.gift_by_code(SHOP, "GIFT").unwrap().id
    }

    fn is_on(&self) -> bool {
        self.office.house.state.showtime(SHOW).unwrap().details.state != ShowtimeState::Cancelled
    }

    fn seat_is_free(&self) -> bool {
        self.office.house.state.inventory(SHOW).unwrap().is_free(0)
    }

    fn happen(&mut self, event: Event) {
        self.path.push(event);
        let (order, was, is_free) = (self.order, self.office.order_state(self.order), self.seat_is_free());
        let (is_on, available) = (self.is_on(), self.office.house.state.available(self.gift()));
        let office = &mut self.office;
        match event {
            Event::Arrives(nth) => {
                let is_new = office.house.state.credit(CreditId(nth as u128)).is_none();
                let is_enough = is_new && office.house.state.unused_for(order) + TRANSFERS[nth] >= DUE;
                let can_be_had = was == OrderState::Failed && is_free && is_on && available == VOUCHER;
                let expected =
                    if is_enough && (was == OrderState::Pending || can_be_had) { OrderState::Paid } else { was };
                office.import(vec![booked(nth as u128, TRANSFERS[nth], &[order])]);
                assert_eq!(office.order_state(order), expected, "{:?}", self.path);
            }
            Event::SentBack(nth) => drop(office.decide(CreditId(nth as u128), Decision::Returned)),
            Event::TimeRunsOut if was == OrderState::Pending => office.pass(10 * DAY_MS),
            Event::Cancelled => drop(office.cancel(order)),
            Event::RivalBuys if is_free && is_on => self.rival = Some(office.sell(1, all_by(Method::Cash)).unwrap().id),
            Event::RivalRefunds => drop(self.rival.take().map(|rival| office.cancel(rival).unwrap())),
            Event::VoucherSpent => {
                let hold = office.hold(ShowtimeId(2), 1);
                let tenders = paying(&[(Method::Gift, Some(VOUCHER), "GIFT"), (Method::Cash, None, "")]);
                assert_eq!(
                    office.place(vec![hold], Pay::Desk(tenders.into())).is_ok(),
                    available == VOUCHER,
                    "{:?}",
                    self.path
                );
            }
            Event::ShowCancelled if is_on => office.change(SHOW, |details| details.state = ShowtimeState::Cancelled),
            Event::TimeRunsOut | Event::RivalBuys | Event::ShowCancelled => {}
        }
    }

    /// Whatever came by transfer has paid for the ticket once, has gone back, or is listed as owed.
    fn check(&self) {
        let state = &self.office.house.state;
        assert_eq!(booking::invariants::check(state), Vec::<String>::new(), "{:?}", self.path);
        let came: i64 =
            (0..3).filter(|nth| state.credit(CreditId(*nth as u128)).is_some()).map(|nth| TRANSFERS[nth]).sum();
        let money = self.office.report(By::Event).payments.unwrap();
        let flow = money.flows.iter().find(|flow| flow.method == Method::Transfer);
        let (received, sent_back) = flow.map_or((0, 0), |flow| (flow.received, flow.paid_out));
        let listed: i64 = state.credits_before(SHOP, CreditId(u128::MAX), true).map(|credit| credit.rest).sum();
        let used = if state.order(self.order).unwrap().tickets.is_empty() { 0 } else { DUE };
        assert_eq!((received, came), (came, used + sent_back + listed), "{:?}", self.path);
        assert!(state.available(self.gift()) >= 0, "{:?}", self.path);
    }

    /// All that decides what can happen next.
    fn key(&self) -> String {
        let state = &self.office.house.state;
        let credits = (0..3).map(|nth| state.credit(CreditId(nth)).map(|of| (state.status_of(of), of.rest)));
        let credits: Vec<Option<(Status, i64)>> = credits.collect();
        let voucher = (state.gift(self.gift()).unwrap().balance, state.reserved(self.gift()));
        format!("{:?}", (self.office.order_state(self.order), credits, voucher, self.rival.is_some(), self.is_on()))
    }
}

#[test]
fn delayed_money_buys_the_seat_once_or_is_owed_whatever_happens_in_between() {
    use Event::{Arrives, Cancelled, RivalBuys, RivalRefunds, SentBack, ShowCancelled, TimeRunsOut, VoucherSpent};
    let others = [TimeRunsOut, Cancelled, RivalBuys, RivalRefunds, VoucherSpent, ShowCancelled];
    let events: Vec<Event> = (0..3).flat_map(|nth| [Arrives(nth), SentBack(nth)]).chain(others).collect();
    let (mut seen, mut ends) = (BTreeSet::new(), BTreeSet::new());
    let mut open = VecDeque::from([World::new()]);
    while let Some(world) = open.pop_front() {
        for event in &events {
            let mut next = world.fork();
            next.happen(*event);
            if seen.insert(next.key()) {
                next.check();
                ends.insert(next.office.order_state(next.order));
                open.push_back(next);
            }
        }
    }
    assert!(seen.len() > 500 && ends.len() == 5, "too little was explored: {} states, {ends:?}", seen.len());
}
