//! A dispute and a refund never both repay the customer, and never leave them with nothing.

use booking::catalogue::ShowtimeState::Cancelled;
use booking::command::rejection::Conflict;
use booking::command::{GiftChange, NewGift, Pay, RefundEvent, ReportDispute, ReportRefund, WriteOffChargeback};
use booking::finance::books::balance::Balance;
use booking::finance::books::ledger::{PostingId, PostingKind};
use booking::finance::books::report::GroupBy;
use booking::finance::books::tenders::Method::{Cash, Gift, Invoice, Transfer};
use booking::finance::merchants::disputes::DisputeState::{Lost, NeedsResponse, Won};
use booking::finance::merchants::disputes::{Dispute, DisputeState};
use booking::finance::refunds::RefundState;
use booking::finance::refunds::choice::ChoiceDefault;
use booking::ids::{GiftId, OrderId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::{Command, Payload, RULES_VERSION, Rejection, rules_version};

use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, euros, paying};
use crate::catalogue::choice::call_off;
use crate::fixture::{EXCHANGE_RULE, SHOP};
use crate::selling::exchanges::FRIDAY;

impl BoxOffice {
    /// Reports the one dispute about the payment that the provider knows by `paid`.
    pub(crate) fn dispute(&mut self, paid: OrderId, amount: i64, state: DisputeState) {
        let (reference, reason, as_of_ms) = ("du_1".into(), "fraudulent".into(), self.fixture.index);
        let dispute =
            Dispute { reference, state, amount: euros(amount), reason, opened_at_ms: 1, respond_by_ms: None, as_of_ms };
        self.apply(ReportDispute { organization: SHOP, order: paid, dispute }.into_command()).unwrap();
    }

    /// Answers all of an order's refunds that wait for the provider.
    fn answer_refunds(&mut self, id: OrderId, event: &RefundEvent) {
        let order = self.latest(id);
        for refund in order.refunds.iter().filter(|refund| refund.state == RefundState::Pending) {
            let (order, reference) =
                (order.refunded_payment(refund).unwrap(), Some(format!("re_{}", self.next_id()).into()));
            let (refund, attempt, event) = (refund.id, refund.attempt, event.clone());
            self.apply(ReportRefund { organization: SHOP, order, refund, attempt, reference, event }.into_command())
                .unwrap();
        }
    }

    pub(crate) fn order_balance(&self, id: OrderId) -> Balance {
        self.fixture.state.balance(&self.latest(id))
    }

    /// The newest that has not been reversed, with its amount.
    pub(crate) fn last_invoice_payment(&self, order: OrderId) -> Option<(PostingId, i64)> {
        let state = &self.fixture.state;
        let standing = state.postings_of(order).filter(|(id, posting)| {
            posting.kind == PostingKind::InvoicePaid(order)
                && posting.correction.is_none()
                && state.correction_of(*id).is_none()
        });
        standing.map(|(id, posting)| (id, -posting.by_method(Invoice))).last()
    }

    pub(crate) fn write_off(&mut self, order: OrderId, is_written_off: bool) -> Result<(), Rejection> {
        self.apply(WriteOffChargeback { organization: SHOP, order, is_written_off }.into_command()).map(drop)
    }

    fn buy_with_credit(&mut self, code: &str) -> Result<OrderId, Rejection> {
        let rest = self.by_card();
        self.buy_with(1, &[code], rest).map(|order| order.id)
    }
}

fn refused() -> RefundEvent {
    RefundEvent::Failed { reason: "charge_disputed".into() }
}

/// An order for one ticket that was paid by card, and refunded to the voucher `CREDIT`.
fn with_credit(rules: u32) -> (BoxOffice, OrderId) {
    let mut office = BoxOffice::with_rules(rules);
    let order = office.bought_online(1);
    office.refund_to_gift(&order, "CREDIT").unwrap();
    (office, order.id)
}

#[test]
fn credit_by_default_is_withheld_during_a_dispute_and_taken_back_when_it_is_lost() {
    let mut office = BoxOffice::new();
    let id = office.bought_online(1).id;
    call_off(&mut office, Cancelled, ChoiceDefault::Credit).unwrap();
    office.dispute(id, TICKET_PRICE, NeedsResponse);
    office.advance(DAY_MS);
    let gift = *office.fixture.state.issued_credit(&office.latest(id)).first().unwrap();
    let code = office.fixture.state.gift(gift).unwrap().code.clone();
    assert_eq!(office.left_on(&code), Some((TICKET_PRICE, 0)));
    let hold = office.hold(FRIDAY, 1);
    let at_desk = office.place_order(vec![hold], Pay::Desk(paying(&[(Gift, None, &code)]).into()));
    assert_eq!(at_desk, Err(Conflict::GiftWithheld.into()));
    let paid_out = office.change_gift(&code, GiftChange::VoidAndPayOut(all_by(Transfer)));
    assert_eq!(paid_out, Err(Conflict::GiftWithheld.into()));

    office.dispute(id, TICKET_PRICE, Lost);
    let balance = office.order_balance(id);
    assert_eq!((office.left_on(&code), balance.went_back(), balance.owed_by_buyer()), (Some((0, 0)), TICKET_PRICE, 0));
    assert!(office.messages(id).iter().any(|kind| matches!(kind, MessageKind::DisputeDecided(..))));
}

#[test]
fn a_dispute_that_is_won_frees_the_credit_and_an_appeal_gives_it_back_as_credit() {
    for course in [&[NeedsResponse, Won][..], &[NeedsResponse, Lost, Won]] {
        let (mut office, id) = with_credit(RULES_VERSION);
        for state in course {
            office.dispute(id, TICKET_PRICE, *state);
        }
        assert_eq!(
            (office.left_on("CREDIT"), office.order_balance(id).owed_to_buyer),
            (Some((TICKET_PRICE, TICKET_PRICE)), 0)
        );
    }
}

#[test]
fn a_refunds_receipt_keeps_its_number_and_time_when_a_chargeback_takes_its_credit() {
    let (mut office, id) = with_credit(RULES_VERSION);
    let postings = |office: &BoxOffice| -> Vec<PostingId> {
        office.fixture.state.order_receipts(&office.latest(id)).iter().map(|receipt| receipt.posting).collect()
    };
    let printed = postings(&office);
    for state in [Lost, Won] {
        office.advance(DAY_MS);
        office.dispute(id, TICKET_PRICE, state);
        assert_eq!((postings(&office), printed.len()), (printed.clone(), 2));
    }
}

#[test]
fn credit_that_is_chosen_after_a_chargeback_comes_only_with_an_appeal() {
    let mut office = BoxOffice::new();
    let order = office.bought_online(1);
    office.dispute(order.id, TICKET_PRICE, Lost);
    office.refund_to_gift(&order, "CREDIT").unwrap();
    assert_eq!(office.left_on("CREDIT"), Some((0, 0)));
    office.dispute(order.id, TICKET_PRICE, Won);
    assert_eq!((office.left_on("CREDIT").unwrap().1, office.order_balance(order.id).owed_to_buyer), (TICKET_PRICE, 0));
}

#[test]
fn a_chargeback_reaches_credit_that_has_got_a_new_code_and_only_as_much_as_it_took() {
    let (mut office, id) = with_credit(RULES_VERSION);
    office.change_gift("CREDIT", GiftChange::Replace(NewGift { id: GiftId(9), code: "SECOND".into() })).unwrap();
    office.dispute(id, 1_000, NeedsResponse);
    assert_eq!(office.left_on("SECOND"), Some((TICKET_PRICE, TICKET_PRICE - 1_000)));
    office.dispute(id, 1_000, Lost);
    assert_eq!(
        [office.left_on("CREDIT"), office.left_on("SECOND")],
        [0, TICKET_PRICE - 1_000].map(|sum| Some((sum, sum)))
    );
}

#[test]
fn spent_credit_is_a_debt_until_it_comes_back_unless_staff_write_it_off() {
    for is_written_off in [false, true] {
        let (mut office, id) = with_credit(RULES_VERSION);
        assert_eq!(office.write_off(id, true), Err(Conflict::NothingToWriteOff.into()));
        let next = office.buy_with_credit("CREDIT").unwrap();
        office.dispute(id, TICKET_PRICE, Lost);
        assert_eq!(office.order_balance(id).repaid_twice(), TICKET_PRICE);
        office.write_off(id, is_written_off).unwrap();
        office.refund_by_buyer(next).unwrap();
        let kept = if is_written_off { TICKET_PRICE } else { 0 };
        assert_eq!((office.left_on("CREDIT"), office.order_balance(id).repaid_twice()), (Some((kept, kept)), kept));
        office.write_off(id, false).unwrap();
        assert_eq!(office.left_on("CREDIT"), Some((0, 0)));
    }
}

#[test]
fn a_write_off_that_a_restore_has_lost_is_listed_and_can_be_entered_again() {
    let (mut old, id) = with_credit(RULES_VERSION);
    old.buy_with_credit("CREDIT").unwrap();
    old.dispute(id, TICKET_PRICE, Lost);
    let mut new = old.losing(|old| old.write_off(id, true).unwrap());
    assert_eq!(new.listed().len(), 1);
    assert_ne!(new.order_balance(id), old.order_balance(id));
    new.write_off(id, true).unwrap();
    assert_eq!(new.order_balance(id), old.order_balance(id));
}

#[test]
fn a_refund_that_fails_because_of_a_dispute_is_not_paid_out_and_is_set_off_even_in_part() {
    let mut office = BoxOffice::new();
    let order = office.bought_online(1);
    office.dispute(order.id, 1_000, NeedsResponse);
    let refund = office.refund(&order, &[], false).unwrap();
    office.answer_refunds(order.id, &refused());
    assert_eq!(office.pay_out(order.id, refund, all_by(Transfer)), Err(Conflict::PaymentDisputed.into()));
    office.dispute(order.id, 1_000, Lost);
    office.pay_out(order.id, refund, all_by(Transfer)).unwrap();
    let balance = office.order_balance(order.id);
    assert_eq!((balance.paid_out, balance.went_back()), (TICKET_PRICE - 1_000, TICKET_PRICE));
}

#[test]
fn a_refund_that_failed_because_of_a_dispute_is_sent_again_when_that_is_won() {
    let mut office = BoxOffice::new();
    let order = office.bought_online(1);
    office.dispute(order.id, 1_000, NeedsResponse);
    office.refund(&order, &[], false).unwrap();
    office.answer_refunds(order.id, &refused());
    office.dispute(order.id, 1_000, Won);
    office.answer_refunds(order.id, &RefundEvent::Done);
    assert_eq!(office.order_balance(order.id).refunded, TICKET_PRICE);
}

#[test]
fn an_appeal_makes_a_refund_that_was_set_off_due_again() {
    for lost in [TICKET_PRICE, 1_000] {
        let mut office = BoxOffice::new();
        let order = office.bought_online(1);
        office.dispute(order.id, lost, Lost);
        office.update_showtime(SHOW, |details| details.state = Cancelled);
        let refund = office.refund(&order, &[], false).unwrap();
        office.answer_refunds(order.id, &RefundEvent::Done);
        office.dispute(order.id, lost, Won);
        assert_eq!(office.report(GroupBy::Event).payments.unwrap().owed.refunds, lost);
        office.answer_refunds(order.id, &RefundEvent::Done);
        let (balance, order) = (office.order_balance(order.id), office.latest(order.id));
        assert_eq!((balance.refunded, balance.went_back(), balance.owed_to_buyer), (TICKET_PRICE, TICKET_PRICE, 0));
        assert_eq!((order.refund_total(refund), order.refunds.len()), (TICKET_PRICE, 1 + usize::from(lost == 1_000)));
    }
}

#[test]
fn a_dispute_about_the_difference_of_an_exchange_counts_for_its_order() {
    let mut office = BoxOffice::with_friday_at(6_000);
    office.change_event(|event| *event.exchanges = Some(EXCHANGE_RULE));
    let id = office.bought_online(1).id;
    office.change_date(id, FRIDAY).unwrap();
    let paid = office.fixture.state.pending_exchange_order(id).unwrap().id;
    office.capture(paid, 1_500).unwrap();
    office.dispute(paid, 1_500, Lost);
    office.refund_by_buyer(id).unwrap();
    office.answer_refunds(id, &RefundEvent::Done);
    office.dispute(paid, 1_500, Won);
    office.answer_refunds(id, &RefundEvent::Done);
    let (state, order) = (&office.fixture.state, office.latest(id));
    let payments = state.payments_of(&order).into_iter().map(|payment| {
        let paid = payment.provider.unwrap().order.id;
        (paid, payment.tender.amount, state.refunded_by_provider(&order, paid))
    });
    assert_eq!(payments.collect::<Vec<_>>(), [(id, TICKET_PRICE, TICKET_PRICE), (paid, 1_500, 1_500)]);
}

#[test]
fn the_upgrade_settles_what_rules_10_repaid_twice_or_not_at_all() {
    let (mut office, twice) = with_credit(rules_version::BALANCES - 1);
    office.dispute(twice, TICKET_PRICE, Lost);
    let never = office.bought_online(1);
    office.dispute(never.id, TICKET_PRICE, Lost);
    office.refund(&never, &[], false).unwrap();
    office.dispute(never.id, TICKET_PRICE, Won);
    let seen = |office: &BoxOffice| (office.left_on("CREDIT").unwrap().0, office.latest(never.id).refunds[0].state);
    assert_eq!(seen(&office), (TICKET_PRICE, RefundState::Done));
    office.apply(Command::RaiseRulesVersion(RULES_VERSION)).unwrap();
    assert_eq!(seen(&office), (0, RefundState::Pending));
}

#[test]
fn credit_that_a_chargeback_covers_does_not_count_as_repaying_the_voucher_that_paid() {
    let (mut office, _) = with_credit(RULES_VERSION);
    let rest = office.by_card();
    let order = office.buy_with(2, &["CREDIT"], rest).unwrap();
    let order = office.capture(order.id, TICKET_PRICE).unwrap();
    office.dispute(order.id, TICKET_PRICE, Lost);
    office.refund_to_gift(&order, "COVERED").unwrap();
    office.refund_by_buyer(order.id).unwrap();
    assert_eq!((office.left_on("CREDIT").unwrap().0, office.order_balance(order.id).owed_to_buyer), (TICKET_PRICE, 0));
}

#[test]
fn a_customer_repays_a_chargeback_and_a_reversal_makes_it_one_again() {
    let (mut office, id) = with_credit(RULES_VERSION);
    let till = office.open_till("Desk", 0, 1).unwrap().id;
    office.buy_with_credit("CREDIT").unwrap();
    assert_eq!(office.pay_invoice(id, all_by(Cash)), Err(Conflict::NothingUnpaid.into()));
    office.dispute(id, TICKET_PRICE, Lost);
    let before = office.order_balance(id);
    office.pay_invoice(id, paying(&[(Cash, Some(1_000), "")])).unwrap();
    let balance = office.order_balance(id);
    assert_eq!((balance.unpaid, balance.repaid_twice(), balance.paid[&Cash]), (0, TICKET_PRICE - 1_000, 1_000));
    assert_eq!(office.fixture.state.till(till).unwrap().expected_cash(), 1_000);
    // The card payment came and went, so the house has only the cash.
    let (month, money) = (office.month_figures(office.this_month()), office.report(GroupBy::Event).payments.unwrap());
    let reported = money.flows.iter().map(|flow| flow.received - flow.paid_out).sum::<i64>() + money.chargebacks;
    assert_eq!(
        [month.net_receipts(), reported, month.provider_closing(), month.receivables.closing()],
        [1_000, 1_000, 0, 0]
    );

    office.reverse_posting(office.last_invoice_payment(id).unwrap().0, None).unwrap();
    assert_eq!(office.order_balance(id), before);
    office.pay_invoice(id, all_by(Cash)).unwrap();
    assert_eq!(office.order_balance(id).owed_by_buyer(), 0);
    office.dispute(id, TICKET_PRICE, Won);
    assert_eq!(office.order_balance(id).owed_to_buyer, TICKET_PRICE);
    office.reverse_posting(office.last_invoice_payment(id).unwrap().0, None).unwrap();
    let balance = office.order_balance(id);
    assert_eq!((balance.owed_to_buyer, balance.owed_by_buyer()), (0, 0));
}

#[test]
fn a_voucher_that_was_bought_with_a_disputed_payment_is_withheld_and_its_rest_covers_the_chargeback() {
    let mut office = BoxOffice::new();
    office.open_shop();
    let card = office.by_card();
    let id = office.order_gift("BOUGHT", 10_000, card).unwrap().id;
    office.capture(id, 10_000).unwrap();
    office.buy_with_credit("BOUGHT").unwrap();
    let left = 10_000 - TICKET_PRICE;
    office.dispute(id, 10_000, NeedsResponse);
    assert_eq!(office.buy_with_credit("BOUGHT"), Err(Conflict::GiftWithheld.into()));
    assert_eq!(office.cancel(id).map(drop), Err(Conflict::GiftInUse.into()));
    office.dispute(id, 10_000, Lost);
    assert_eq!(office.left_on("BOUGHT"), Some((left, 0)));
    office.write_off(id, true).unwrap();
    assert_eq!(office.left_on("BOUGHT"), Some((left, left)));
    office.write_off(id, false).unwrap();

    office.cancel(id).unwrap();
    let balance = office.order_balance(id);
    assert_eq!(
        (office.left_on("BOUGHT"), balance.owed_by_buyer(), balance.owed_to_buyer),
        (Some((0, 0)), TICKET_PRICE, 0)
    );
    office.dispute(id, 10_000, Won);
    office.answer_refunds(id, &RefundEvent::Done);
    assert_eq!((office.left_on("BOUGHT"), office.order_balance(id).refunded), (Some((0, 0)), left));
}

#[test]
fn a_refund_at_the_provider_is_booked_once() {
    for is_resolved_first in [false, true] {
        let mut office = BoxOffice::new();
        let rest = office.by_card();
        let order = office.buy_with(2, &[], rest).unwrap();
        let order = office.capture(order.id, 2 * TICKET_PRICE).unwrap();
        office.refund(&order, &[0], false).unwrap();
        office.answer_refunds(order.id, &refused());
        if is_resolved_first {
            let id = office.latest(order.id).refunds[0].task.unwrap();
            let resolve = booking::command::ResolveTask { id, organization: SHOP, done: true, note: "By hand".into() };
            office.apply(resolve.into_command()).unwrap();
        }
        let dispute = Dispute {
            reference: "re_9".into(),
            state: Lost,
            amount: euros(TICKET_PRICE),
            reason: booking::finance::merchants::disputes::DASHBOARD_REFUND.into(),
            opened_at_ms: 1,
            respond_by_ms: None,
            as_of_ms: 1,
        };
        office.apply(ReportDispute { organization: SHOP, order: order.id, dispute }.into_command()).unwrap();
        let balance = office.order_balance(order.id);
        assert_eq!((balance.went_back(), balance.owed_to_buyer, balance.owed_by_buyer()), (TICKET_PRICE, 0, 0));
        assert_eq!(office.month_figures(office.this_month()).provider_closing(), TICKET_PRICE);
    }
}
