//! Bank transfers: orders that wait for days, and money that comes in time, in parts, twice, late or never.

use std::sync::Arc;

use booking::bank::BankAccount;
use booking::bank::credits::{Payer, Status, Tally};
use booking::bank::transfers::{self, Told};
use booking::books::invoices::TaxRounding;
use booking::books::report::{By, Key};
use booking::books::tenders::Method;
use booking::catalogue::ShowtimeState;
use booking::command::{
    Booked, CancelOrder, DecideCredit, Decision, EraseBuyer, ImportCredits, Pay, PayRest, RecordCredit, SetBankAccount,
};
use booking::ids::{CreditId, OrderId, OrganizationId, RefundId};
use booking::letters::Letter;
use booking::limits::DAY_MS;
use booking::money::Currency;
use booking::orders::{Order, OrderState};
use booking::rejection::Conflict;
use booking::{Command, Rejection, Reply, Thing};

use super::{Office, SHOW, TICKET, all_by, euros};
use crate::house::SHOP;

pub(super) const BY_TRANSFER: Pay = Pay::Remote { gifts: Vec::new(), rest: PayRest::Transfer };

/// A credit that names these orders.
pub(super) fn booked(id: u128, amount: i64, orders: &[OrderId]) -> Booked {
    let payer = Payer { name: "A. Payer".into(), iban: "DE02120300000000202051".into(), text: "tickets".into() };
    Booked {
        id: CreditId(id),
        amount: euros(amount),
        payer,
        codes: orders.iter().copied().map(transfers::code).collect(),
    }
}

impl Office {
    /// Seven days to pay, and seats are kept three more.
    pub(super) fn take_transfers(&mut self, share: u8) {
        let (holder, iban, bic) = ("Shop".into(), "DE02100100100006820101".into(), "".into());
        let account =
            BankAccount { is_offered: true, holder, iban, bic, currency: Currency::EUR, days: 7, grace_days: 3, share };
        self.ask(Command::SetBankAccount(SetBankAccount { organization: SHOP, account }.into())).unwrap();
    }

    fn taking_transfers() -> Self {
        let mut office = Self::new();
        office.take_transfers(25);
        office
    }

    fn order_by_transfer(&mut self, count: usize) -> Result<OrderId, Rejection> {
        let hold = self.hold(SHOW, count);
        self.place(vec![hold], BY_TRANSFER).map(|order| order.id)
    }

    pub(super) fn import(&mut self, credits: Vec<Booked>) -> Tally {
        let reply = self.ask(Command::ImportCredits(ImportCredits { organization: SHOP, credits }));
        if let Ok(Reply::Credits(tally)) = reply { tally } else { panic!("{reply:?}") }
    }

    pub(super) fn decide(&mut self, credit: CreditId, decision: Decision) -> Result<Reply, Rejection> {
        self.ask(Command::DecideCredit(DecideCredit { organization: SHOP, credit, decision }.into()))
    }

    pub(super) fn cancel(&mut self, order: OrderId) -> Result<Arc<Order>, Rejection> {
        let refund = RefundId(self.id());
        self.order(Command::CancelOrder(CancelOrder { order, organization: Some(SHOP), refund, reason: "".into() }))
    }

    pub(super) fn order_state(&self, order: OrderId) -> OrderState {
        self.house.state.order(order).unwrap().state
    }

    fn status(&self, credit: u128) -> (Status, i64) {
        let credit = self.house.state.credit(CreditId(credit)).unwrap();
        (self.house.state.status_of(credit), credit.rest)
    }

    pub(super) fn letters(&self, order: OrderId) -> Vec<Letter> {
        self.house.state.mails_of(order).map(|mail| mail.letter.clone()).collect()
    }

    /// What came by transfer, what went back, and what is owed.
    fn bank_money(&self) -> (i64, i64, i64) {
        let money = self.report(By::Event).payments.unwrap_or_default();
        let flow = money.flows.iter().find(|flow| flow.method == Method::Transfer);
        (flow.map_or(0, |flow| flow.received), flow.map_or(0, |flow| flow.paid_out), money.owed.refunds)
    }
}

#[test]
fn seats_are_kept_until_the_transfer_arrives_and_the_same_file_twice_does_nothing() {
    let mut office = Office::taking_transfers();
    let order = office.order_by_transfer(2).unwrap();
    office.pass(5 * DAY_MS);
    assert!(office.house.state.order(order).unwrap().awaits_transfer());
    assert!(!office.house.state.inventory(SHOW).unwrap().is_free(0));
    let file = vec![booked(1, 2 * TICKET, &[order]), booked(2, 50_000, &[])];
    assert_eq!(office.import(file.clone()), Tally { paid: 1, unmatched: 1, ..Tally::default() });
    assert_eq!(office.house.state.order(order).unwrap().tickets.len(), 2);
    assert_eq!(office.import(file), Tally { known: 2, ..Tally::default() });
    assert_eq!(office.bank_money(), (2 * TICKET, 0, 0), "what names no order is not in the books");
    assert_eq!(office.report(By::Method).rows[&Key::Method(Method::Transfer)].sold, 2 * TICKET);
    let told = |told| Letter::Transfer(order, told);
    assert_eq!(office.letters(order), [told(Told::Awaited), told(Told::DueSoon), Letter::Tickets(order)]);
}

#[test]
fn too_little_waits_for_the_rest_and_too_much_goes_back() {
    let mut office = Office::taking_transfers();
    let order = office.order_by_transfer(1).unwrap();
    assert_eq!(office.import(vec![booked(1, 4_000, &[order])]).short, 1);
    assert_eq!((office.order_state(order), office.bank_money()), (OrderState::Pending, (4_000, 0, 4_000)));
    assert_eq!(office.import(vec![booked(2, 1_000, &[order])]).to_return, 1);
    let over = 5_000 - TICKET;
    assert_eq!(
        [1, 2].map(|id| office.status(id)),
        [(Status::Paid, 0), (Status::ToReturn(Some(OrderState::Paid)), over)]
    );
    office.decide(CreditId(2), Decision::Returned).unwrap();
    assert_eq!(office.decide(CreditId(2), Decision::Returned), Err(Conflict::CreditSettled.into()));
    assert_eq!(office.bank_money(), (5_000, over, 0));
}

#[test]
fn what_is_too_much_stays_with_the_credit_that_came_last() {
    // Credits of one day have ids in any order.
    let mut office = Office::taking_transfers();
    let order = office.order_by_transfer(1).unwrap();
    office.import(vec![booked(2, 4_000, &[order])]);
    assert_eq!(office.import(vec![booked(1, 1_000, &[order])]), Tally { to_return: 1, ..Tally::default() });
    assert_eq!(office.letters(order).last(), Some(&Letter::Transfer(order, Told::Returning)));
}

#[test]
fn late_money_buys_the_seats_if_they_are_free_and_else_goes_back() {
    let mut office = Office::taking_transfers();
    let [lost, kept] = [1, 1].map(|count| office.order_by_transfer(count).unwrap());
    office.pass(10 * DAY_MS - 1);
    assert_eq!(office.order_state(lost), OrderState::Pending);
    office.pass(1);
    assert_eq!(office.letters(lost).last(), Some(&Letter::Transfer(lost, Told::Ended)));
    office.sell(1, all_by(Method::Cash)).unwrap();
    office.import(vec![booked(1, TICKET, &[lost]), booked(2, TICKET, &[kept])]);
    assert_eq!([lost, kept].map(|order| office.order_state(order)), [OrderState::Failed, OrderState::Paid]);
    assert_eq!(office.status(1), (Status::ToReturn(Some(OrderState::Failed)), TICKET));
    assert_eq!(office.letters(lost).last(), Some(&Letter::Transfer(lost, Told::Returning)));
    // The debt outlives the order, and the payer's account is known until it is settled.
    office.pass(200 * DAY_MS);
    office.pass(1);
    let payer = |office: &Office, id| office.house.state.credit(CreditId(id)).unwrap().payer.is_some();
    assert_eq!(
        (office.status(1), payer(&office, 1), payer(&office, 2)),
        ((Status::ToReturn(None), TICKET), true, false)
    );
}

#[test]
fn one_transfer_pays_several_orders_and_staff_assign_what_names_none() {
    let mut office = Office::taking_transfers();
    let orders = [1, 2, 1].map(|count| office.order_by_transfer(count).unwrap());
    office.import(vec![booked(1, 3 * TICKET, &orders[..2]), booked(2, TICKET, &[])]);
    office.decide(CreditId(2), Decision::Ignore).unwrap();
    let theirs = DecideCredit { organization: OrganizationId(9), credit: CreditId(2), decision: Decision::Ignore };
    assert_eq!(office.ask(Command::DecideCredit(theirs.into())), Err(Rejection::NotFound(Thing::Credit)));
    let at_desk = office.sell(1, all_by(Method::Cash)).unwrap().id;
    assert_eq!(office.decide(CreditId(2), Decision::Assign(at_desk)), Err(Conflict::OrderAwaitsNoTransfer.into()));
    office.decide(CreditId(2), Decision::Assign(orders[2])).unwrap();
    assert_eq!(orders.map(|order| office.order_state(order)), [OrderState::Paid; 3]);
    assert_eq!(office.bank_money(), (4 * TICKET, 0, 0));

    let erase = EraseBuyer { organization: SHOP, email: "ada@example.org".into(), after: OrderId(0) };
    office.ask(Command::EraseBuyer(erase)).unwrap();
    assert_eq!(office.house.state.credit(CreditId(1)).unwrap().payer, None);
}

#[test]
fn a_transfer_that_staff_recorded_counts_once() {
    let mut office = Office::taking_transfers();
    let [named, unnamed] = [1, 1].map(|count| office.order_by_transfer(count).unwrap());
    for (id, order) in [(8, named), (9, unnamed)] {
        let record = RecordCredit { id: CreditId(id), organization: SHOP, order, amount: TICKET };
        office.ask(Command::RecordCredit(record.into())).unwrap();
    }
    let tally = office.import(vec![booked(1, TICKET, &[named]), booked(2, TICKET, &[]), booked(3, TICKET, &[named])]);
    assert_eq!(tally, Tally { known: 1, unmatched: 1, to_return: 1, ..Tally::default() });
    office.decide(CreditId(2), Decision::Assign(unnamed)).unwrap();
    assert_eq!(office.bank_money(), (3 * TICKET, 0, TICKET), "the third is a second payment");
}

#[test]
fn it_counts_once_however_staff_divided_it() {
    // What staff recorded for each of two orders, and the transfers that the bank then lists for both.
    let cases: [(&[i64], &[i64]); 4] = [
        (&[TICKET, TICKET], &[2 * TICKET]),
        (&[TICKET], &[2 * TICKET]),
        (&[TICKET, TICKET], &[1_000, 2 * TICKET - 1_000]),
        (&[TICKET, 700], &[TICKET + 300, TICKET - 300]),
    ];
    for (by_hand, listed) in cases {
        let mut office = Office::taking_transfers();
        let orders = [1, 1].map(|count| office.order_by_transfer(count).unwrap());
        for ((id, order), amount) in (8..).zip(orders).zip(by_hand) {
            let record = RecordCredit { id: CreditId(id), organization: SHOP, order, amount: *amount };
            office.ask(Command::RecordCredit(record.into())).unwrap();
        }
        office.import((1..).zip(listed).map(|(id, amount)| booked(id, *amount, &orders)).collect());
        assert_eq!(orders.map(|order| office.order_state(order)), [OrderState::Paid; 2], "{by_hand:?} {listed:?}");
        assert_eq!(office.bank_money(), (2 * TICKET, 0, 0), "{by_hand:?} {listed:?}");
    }
}

#[test]
fn a_transfer_of_a_later_day_is_not_the_one_that_staff_recorded() {
    let mut office = Office::taking_transfers();
    let order = office.order_by_transfer(1).unwrap();
    let record = RecordCredit { id: CreditId(8), organization: SHOP, order, amount: 4_000 };
    office.ask(Command::RecordCredit(record.into())).unwrap();
    office.pass(DAY_MS);
    let rest = booked(CreditId::mint(office.house.now_ms, 1).0, TICKET - 4_000, &[order]);
    assert_eq!(office.import(vec![rest]).paid, 1);
    assert_eq!(office.bank_money(), (TICKET, 0, 0));
}

#[test]
fn transfers_cannot_take_a_house_off_sale() {
    let mut office = Office::new();
    let refused = Err(Conflict::TransferNotOffered.into());
    assert_eq!(office.order_by_transfer(1), refused);
    office.take_transfers(1);
    let first = office.order_by_transfer(4).unwrap();
    assert_eq!(office.order_by_transfer(3), refused, "1 % of 600 seats");
    office.order_by_transfer(1).unwrap();
    office.order_by_transfer(1).unwrap();
    office.take_transfers(50);
    assert_eq!(office.order_by_transfer(1), Err(Conflict::TooManyUnpaid.into()));
    office.cancel(first).unwrap();
    office.order_by_transfer(1).unwrap();
}

#[test]
fn orders_follow_a_show_that_is_moved_or_cancelled() {
    let mut office = Office::taking_transfers();
    let order = office.order_by_transfer(1).unwrap();
    let soon_ms = office.house.now_ms + 2 * DAY_MS;
    office.change(SHOW, |details| details.starts_at_ms = soon_ms);
    assert_eq!(office.house.state.order(order).unwrap().lapses_at_ms(), Some(soon_ms));
    assert_eq!(office.order_by_transfer(1), Err(Conflict::TransferNotOffered.into()), "too close to the show");
    office.change(SHOW, |details| details.state = ShowtimeState::Cancelled);
    office.import(vec![booked(1, TICKET, &[order])]);
    assert_eq!(office.status(1), (Status::ToReturn(Some(OrderState::Cancelled)), TICKET));
}

#[test]
fn an_invoice_is_sent_chased_once_and_paid_by_transfer() {
    let mut office = Office::taking_transfers();
    office.set_invoicing(TaxRounding::PerTicket);
    let [late, prompt] = [2, 1].map(|count| office.sell(count, all_by(Method::Invoice)).unwrap().id);
    for order in [late, prompt] {
        office.invoice(order, "School").unwrap();
    }
    office.import(vec![booked(1, 1_000, &[late]), booked(2, TICKET, &[prompt])]);
    for _ in 0..2 {
        office.pass(20 * DAY_MS);
    }
    let about_invoices = |order| {
        let is_one = |letter: &Letter| matches!(letter, Letter::Invoice(..) | Letter::InvoiceDue(..));
        office.letters(order).into_iter().filter(is_one).collect::<Vec<_>>()
    };
    // The e-mails with the invoices themselves are forgotten by now, after 30 days.
    assert_eq!([late, prompt].map(about_invoices), [vec![Letter::InvoiceDue(late, 1)], vec![]]);
    office.import(vec![booked(3, 2 * TICKET, &[late])]);
    assert_eq!((office.house.state.unpaid(SHOP, late), office.status(3).1), (0, 1_000));
}
