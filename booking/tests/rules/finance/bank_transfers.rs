//! Bank transfers: orders that wait days for payment, and money that arrives on time, in parts, twice, late or never.

use std::sync::Arc;

use booking::catalogue::ShowtimeState;
use booking::command::rejection::Conflict;
use booking::command::{
    Answer, CancelOrder, DecideCredit, Decision, EraseBuyer, ImportCredits, Pay, PayRest, RecordCredit, SetBankAccount,
    StatementCredit,
};
use booking::finance::bank_transfers::BankAccount;
use booking::finance::bank_transfers::credits::{CreditImportTotals, CreditStatus, Payer};
use booking::finance::bank_transfers::transfers::{self, TransferMessage};
use booking::finance::books::invoices::TaxRounding;
use booking::finance::books::report::{GroupBy, RowKey};
use booking::finance::books::tenders::Method;
use booking::finance::money::Currency;
use booking::ids::{CreditId, OrderId, OrganizationId, RefundId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::messages::showtime::{ScheduleChange, ScheduleMessage};
use booking::selling::orders::{Order, OrderState};
use booking::{Command, Rejection, Reply, Resource};

use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, euros};
use crate::fixture::SHOP;

pub(crate) const BY_TRANSFER: Pay = Pay::Remote { gifts: Vec::new(), rest: PayRest::Transfer };

/// A bank credit that carries the payment references of these orders.
pub(crate) fn bank_credit(id: u128, amount: i64, orders: &[OrderId]) -> StatementCredit {
    let payer = Payer { name: "A. Payer".into(), iban: "DE02120300000000202051".into(), text: "tickets".into() };
    StatementCredit {
        id: CreditId(id),
        amount: euros(amount),
        payer,
        codes: orders.iter().copied().map(transfers::code).collect(),
    }
}

impl BoxOffice {
    /// Enables bank transfers, with seven days to pay and three days of grace. `share` is the percentage of places that
    /// unpaid orders may hold.
    pub(crate) fn enable_transfers(&mut self, share: u8) {
        let (holder, iban, bic) = ("Shop".into(), "DE02100100100006820101".into(), "".into());
        let account =
            BankAccount { is_offered: true, holder, iban, bic, currency: Currency::EUR, days: 7, grace_days: 3, share };
        self.apply(Command::SetBankAccount(SetBankAccount { organization: SHOP, account }.into())).unwrap();
    }

    pub(crate) fn with_transfers() -> Self {
        let mut office = Self::new();
        office.enable_transfers(25);
        office
    }

    pub(crate) fn order_by_transfer(&mut self, count: usize) -> Result<OrderId, Rejection> {
        let hold = self.hold(SHOW, count);
        self.place_order(vec![hold], BY_TRANSFER).map(|order| order.id)
    }

    pub(crate) fn import(&mut self, credits: Vec<StatementCredit>) -> CreditImportTotals {
        let reply = self.apply(Command::ImportCredits(ImportCredits { organization: SHOP, credits }));
        if let Ok(Reply::Credits(tally)) = reply { tally } else { panic!("{reply:?}") }
    }

    pub(crate) fn decide(&mut self, credit: CreditId, decision: Decision) -> Result<Reply, Rejection> {
        self.apply(Command::DecideCredit(DecideCredit { organization: SHOP, credit, decision }.into()))
    }

    pub(crate) fn cancel(&mut self, order: OrderId) -> Result<Arc<Order>, Rejection> {
        let refund = RefundId(self.next_id());
        self.apply_for_order(Command::CancelOrder(CancelOrder {
            order,
            organization: Some(SHOP),
            refund,
            reason: "".into(),
        }))
    }

    pub(crate) fn order_state(&self, order: OrderId) -> OrderState {
        self.fixture.state.order(order).unwrap().state
    }

    pub(crate) fn credit_status(&self, credit: u128) -> (CreditStatus, i64) {
        let credit = self.fixture.state.credit(CreditId(credit)).unwrap();
        (self.fixture.state.credit_status(credit), credit.remainder)
    }

    pub(crate) fn messages(&self, order: OrderId) -> Vec<MessageKind> {
        self.fixture.state.messages_of_order(order).map(|message| message.kind.clone()).collect()
    }

    /// The amounts received by transfer, paid back, and still owed.
    pub(crate) fn transfer_totals(&self) -> (i64, i64, i64) {
        let money = self.report(GroupBy::Event).payments.unwrap_or_default();
        let flow = money.flows.iter().find(|flow| flow.method == Method::Transfer);
        (flow.map_or(0, |flow| flow.received), flow.map_or(0, |flow| flow.paid_out), money.owed.refunds)
    }
}

#[test]
fn seats_are_kept_until_the_transfer_arrives_and_the_same_file_twice_does_nothing() {
    let mut office = BoxOffice::with_transfers();
    let order = office.order_by_transfer(2).unwrap();
    office.advance(5 * DAY_MS);
    assert!(office.fixture.state.order(order).unwrap().awaits_transfer());
    assert!(!office.fixture.state.inventory(SHOW).unwrap().is_free(0));
    let file = vec![bank_credit(1, 2 * TICKET_PRICE, &[order]), bank_credit(2, 50_000, &[])];
    assert_eq!(
        office.import(file.clone()),
        CreditImportTotals { paid: 1, unmatched: 1, ..CreditImportTotals::default() }
    );
    assert_eq!(office.fixture.state.order(order).unwrap().tickets.len(), 2);
    assert_eq!(office.import(file), CreditImportTotals { known: 2, ..CreditImportTotals::default() });
    assert_eq!(office.transfer_totals(), (2 * TICKET_PRICE, 0, 0), "what names no order is not in the books");
    assert_eq!(office.report(GroupBy::Method).rows[&RowKey::Method(Method::Transfer)].sold, 2 * TICKET_PRICE);
    let update = |update| MessageKind::BankTransfer(order, update);
    assert_eq!(
        office.messages(order),
        [update(TransferMessage::Instructions), update(TransferMessage::DueSoon), MessageKind::Tickets(order)]
    );
}

#[test]
fn underpayment_waits_and_overpayment_is_returned() {
    let mut office = BoxOffice::with_transfers();
    let order = office.order_by_transfer(1).unwrap();
    assert_eq!(office.import(vec![bank_credit(1, 4_000, &[order])]).short, 1);
    assert_eq!((office.order_state(order), office.transfer_totals()), (OrderState::Pending, (4_000, 0, 4_000)));
    assert_eq!(office.import(vec![bank_credit(2, 1_000, &[order])]).to_return, 1);
    let excess = 5_000 - TICKET_PRICE;
    assert_eq!(
        [1, 2].map(|id| office.credit_status(id)),
        [(CreditStatus::Paid, 0), (CreditStatus::ToReturn(Some(OrderState::Paid)), excess)]
    );
    office.decide(CreditId(2), Decision::Returned).unwrap();
    assert_eq!(office.decide(CreditId(2), Decision::Returned), Err(Conflict::CreditSettled.into()));
    assert_eq!(office.transfer_totals(), (5_000, excess, 0));
}

#[test]
fn excess_stays_with_the_last_credit() {
    // The ids of one day's credits do not reflect their order of arrival.
    let mut office = BoxOffice::with_transfers();
    let order = office.order_by_transfer(1).unwrap();
    office.import(vec![bank_credit(2, 4_000, &[order])]);
    assert_eq!(
        office.import(vec![bank_credit(1, 1_000, &[order])]),
        CreditImportTotals { to_return: 1, ..CreditImportTotals::default() }
    );
    assert_eq!(office.messages(order).last(), Some(&MessageKind::BankTransfer(order, TransferMessage::Returning)));
}

#[test]
fn late_payment_buys_the_seats_if_free_and_is_returned_otherwise() {
    let mut office = BoxOffice::with_transfers();
    let [lost, kept] = [1, 1].map(|count| office.order_by_transfer(count).unwrap());
    office.advance(10 * DAY_MS - 1);
    assert_eq!(office.order_state(lost), OrderState::Pending);
    office.advance(1);
    assert_eq!(office.messages(lost).last(), Some(&MessageKind::BankTransfer(lost, TransferMessage::Ended)));
    office.sell(1, all_by(Method::Cash)).unwrap();
    office.import(vec![bank_credit(1, TICKET_PRICE, &[lost]), bank_credit(2, TICKET_PRICE, &[kept])]);
    assert_eq!([lost, kept].map(|order| office.order_state(order)), [OrderState::Failed, OrderState::Paid]);
    assert_eq!(office.credit_status(1), (CreditStatus::ToReturn(Some(OrderState::Failed)), TICKET_PRICE));
    assert_eq!(office.messages(lost).last(), Some(&MessageKind::BankTransfer(lost, TransferMessage::Returning)));
    // The money is still owed after the order has been purged, and the payer's bank details are kept until it is
    // returned.
    office.advance(200 * DAY_MS);
    office.advance(1);
    let payer = |office: &BoxOffice, id| office.fixture.state.credit(CreditId(id)).unwrap().payer.is_some();
    assert_eq!(
        (office.credit_status(1), payer(&office, 1), payer(&office, 2)),
        ((CreditStatus::ToReturn(None), TICKET_PRICE), true, false)
    );
}

#[test]
fn one_transfer_pays_several_orders_and_staff_assign_unmatched_credits() {
    let mut office = BoxOffice::with_transfers();
    let orders = [1, 2, 1].map(|count| office.order_by_transfer(count).unwrap());
    office.import(vec![bank_credit(1, 3 * TICKET_PRICE, &orders[..2]), bank_credit(2, TICKET_PRICE, &[])]);
    office.decide(CreditId(2), Decision::Ignore).unwrap();
    let theirs = DecideCredit { organization: OrganizationId(9), credit: CreditId(2), decision: Decision::Ignore };
    assert_eq!(office.apply(Command::DecideCredit(theirs.into())), Err(Rejection::NotFound(Resource::Credit)));
    let at_desk = office.sell(1, all_by(Method::Cash)).unwrap().id;
    assert_eq!(office.decide(CreditId(2), Decision::Assign(at_desk)), Err(Conflict::OrderAwaitsNoTransfer.into()));
    office.decide(CreditId(2), Decision::Assign(orders[2])).unwrap();
    assert_eq!(orders.map(|order| office.order_state(order)), [OrderState::Paid; 3]);
    assert_eq!(office.transfer_totals(), (4 * TICKET_PRICE, 0, 0));

    let erase = EraseBuyer { organization: SHOP, email: "ada@example.org".into(), after: OrderId(0) };
    office.apply(Command::EraseBuyer(erase)).unwrap();
    assert_eq!(office.fixture.state.credit(CreditId(1)).unwrap().payer, None);
}

#[test]
fn a_transfer_that_staff_recorded_counts_once() {
    let mut office = BoxOffice::with_transfers();
    let [named, unnamed] = [1, 1].map(|count| office.order_by_transfer(count).unwrap());
    for (id, order) in [(8, named), (9, unnamed)] {
        let record = RecordCredit { id: CreditId(id), organization: SHOP, order, amount: TICKET_PRICE };
        office.apply(Command::RecordCredit(record.into())).unwrap();
    }
    let tally = office.import(vec![
        bank_credit(1, TICKET_PRICE, &[named]),
        bank_credit(2, TICKET_PRICE, &[]),
        bank_credit(3, TICKET_PRICE, &[named]),
    ]);
    assert_eq!(tally, CreditImportTotals { known: 1, unmatched: 1, to_return: 1, ..CreditImportTotals::default() });
    office.decide(CreditId(2), Decision::Assign(unnamed)).unwrap();
    assert_eq!(office.transfer_totals(), (3 * TICKET_PRICE, 0, TICKET_PRICE), "the third is a second payment");
}

#[test]
fn recorded_transfer_counts_once_however_it_was_split() {
    // Each case has the amounts that staff recorded for the two orders, and the transfers on the later bank statement,
    // each of which names both orders.
    let cases: [(&[i64], &[i64]); 4] = [
        (&[TICKET_PRICE, TICKET_PRICE], &[2 * TICKET_PRICE]),
        (&[TICKET_PRICE], &[2 * TICKET_PRICE]),
        (&[TICKET_PRICE, TICKET_PRICE], &[1_000, 2 * TICKET_PRICE - 1_000]),
        (&[TICKET_PRICE, 700], &[TICKET_PRICE + 300, TICKET_PRICE - 300]),
    ];
    for (by_hand, listed) in cases {
        let mut office = BoxOffice::with_transfers();
        let orders = [1, 1].map(|count| office.order_by_transfer(count).unwrap());
        for ((id, order), amount) in (8..).zip(orders).zip(by_hand) {
            let record = RecordCredit { id: CreditId(id), organization: SHOP, order, amount: *amount };
            office.apply(Command::RecordCredit(record.into())).unwrap();
        }
        for (id, amount) in (1..).zip(listed) {
            office.import(vec![bank_credit(id, *amount, &orders)]);
            if office.credit_status(id).0 == CreditStatus::Uncertain {
                office.answer(id, Answer::Part).unwrap();
            }
        }
        assert_eq!(orders.map(|order| office.order_state(order)), [OrderState::Paid; 2], "{by_hand:?} {listed:?}");
        assert_eq!(office.transfer_totals(), (2 * TICKET_PRICE, 0, 0), "{by_hand:?} {listed:?}");
    }
}

#[test]
fn a_transfer_of_a_later_day_is_not_the_one_that_staff_recorded() {
    let mut office = BoxOffice::with_transfers();
    let order = office.order_by_transfer(1).unwrap();
    let record = RecordCredit { id: CreditId(8), organization: SHOP, order, amount: 4_000 };
    office.apply(Command::RecordCredit(record.into())).unwrap();
    office.advance(DAY_MS);
    let rest = bank_credit(CreditId::mint(office.fixture.now_ms, 1).0, TICKET_PRICE - 4_000, &[order]);
    assert_eq!(office.import(vec![rest]).paid, 1);
    assert_eq!(office.transfer_totals(), (TICKET_PRICE, 0, 0));
}

#[test]
fn unpaid_transfers_cannot_block_a_whole_showtime() {
    let mut office = BoxOffice::new();
    let not_offered = Err(Conflict::BankTransferNotOffered.into());
    assert_eq!(office.order_by_transfer(1), not_offered);
    office.enable_transfers(1);
    let first = office.order_by_transfer(4).unwrap();
    assert_eq!(office.order_by_transfer(3), not_offered, "1 % of 600 seats");
    office.order_by_transfer(1).unwrap();
    office.order_by_transfer(1).unwrap();
    office.enable_transfers(50);
    assert_eq!(office.order_by_transfer(1), Err(Conflict::TooManyUnpaid.into()));
    office.cancel(first).unwrap();
    office.order_by_transfer(1).unwrap();
}

#[test]
fn orders_follow_a_show_that_is_moved_or_cancelled() {
    let mut office = BoxOffice::with_transfers();
    let order = office.order_by_transfer(1).unwrap();
    let soon_ms = office.fixture.now_ms + 2 * DAY_MS;
    office.update_showtime(SHOW, |details| details.starts_at_ms = soon_ms);
    assert_eq!(office.fixture.state.order(order).unwrap().lapses_at_ms(), Some(soon_ms));
    assert_eq!(office.order_by_transfer(1), Err(Conflict::BankTransferNotOffered.into()), "too close to the show");
    office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
    office.import(vec![bank_credit(1, TICKET_PRICE, &[order])]);
    assert_eq!(office.credit_status(1), (CreditStatus::ToReturn(Some(OrderState::Cancelled)), TICKET_PRICE));
}

#[test]
fn buyers_who_have_yet_to_transfer_hear_of_every_schedule_change() {
    for rules in [9, 10] {
        let mut office = BoxOffice::with_rules(rules);
        office.enable_transfers(25);
        let order = office.order_by_transfer(1).unwrap();
        let from_ms = office.fixture.state.showtime(SHOW).unwrap().details.starts_at_ms;
        office.update_showtime(SHOW, |details| details.starts_at_ms += DAY_MS);
        office.advance(1);
        for state in [ShowtimeState::Postponed, ShowtimeState::Cancelled] {
            office.update_showtime(SHOW, |details| details.state = state);
            office.advance(1);
        }
        let notice =
            |kind| MessageKind::Showtime(Box::new(ScheduleMessage { showtime: SHOW, order, ticket: None, kind }));
        let mut expected = vec![MessageKind::BankTransfer(order, TransferMessage::Instructions)];
        if rules == 10 {
            expected.extend([ScheduleChange::Moved(from_ms), ScheduleChange::Postponed].map(notice));
        }
        expected.push(MessageKind::BankTransfer(order, TransferMessage::Ended));
        assert_eq!(office.messages(order), expected);
    }
}

#[test]
fn invoice_gets_one_reminder_and_is_paid_by_transfer() {
    let mut office = BoxOffice::with_transfers();
    office.set_invoicing(TaxRounding::PerTicket);
    let [late, prompt] = [2, 1].map(|count| office.sell(count, all_by(Method::Invoice)).unwrap().id);
    for order in [late, prompt] {
        office.invoice(order, "School").unwrap();
    }
    office.import(vec![bank_credit(1, 1_000, &[late]), bank_credit(2, TICKET_PRICE, &[prompt])]);
    for _ in 0..2 {
        office.advance(20 * DAY_MS);
    }
    let about_invoices = |order| {
        let is_about_invoice =
            |kind: &MessageKind| matches!(kind, MessageKind::Invoice(..) | MessageKind::InvoiceDue(..));
        office.messages(order).into_iter().filter(is_about_invoice).collect::<Vec<_>>()
    };
    // The e-mails that carried the invoices have expired by now (after 30 days).
    assert_eq!([late, prompt].map(about_invoices), [vec![MessageKind::InvoiceDue(late, 1)], vec![]]);
    office.import(vec![bank_credit(3, 2 * TICKET_PRICE, &[late])]);
    assert_eq!((office.fixture.state.unpaid(SHOP, late), office.credit_status(3).1), (0, 1_000));
}

#[test]
fn an_unpaid_order_keeps_its_other_performance_when_one_is_cancelled() {
    for (gift, expected) in [(1_000, OrderState::Pending), (TICKET_PRICE + 1_000, OrderState::Paid)] {
        let mut office = BoxOffice::with_transfers();
        office.sell_gift("PRESENT", gift, all_by(Method::Cash)).unwrap();
        let holds = vec![office.hold(SHOW, 2), office.hold(crate::selling::exchanges::FRIDAY, 1)];
        let pay = Pay::Remote { gifts: vec!["PRESENT".into()], rest: PayRest::Transfer };
        let id = office.place_order(holds.clone(), pay).unwrap().id;
        office.update_showtime(SHOW, |details| details.state = ShowtimeState::Cancelled);
        let order = office.latest(id);
        assert_eq!(
            (order.state, order.total.amount, order.due().amount),
            (expected, TICKET_PRICE, (TICKET_PRICE - gift).max(0))
        );
        assert!(order.access_holds().any(|hold| hold == holds[0]), "the link in the first e-mail still works");
        assert!(office.messages(id).contains(&MessageKind::BankTransfer(id, TransferMessage::Reduced)));

        // The buyer had already sent the first amount.
        office.import(vec![bank_credit(1, 3 * TICKET_PRICE - gift, &[id])]);
        let surplus = 3 * TICKET_PRICE - gift - order.due().amount;
        assert_eq!((office.latest(id).tickets.len(), office.credit_status(1).1), (1, surplus));
    }
}
