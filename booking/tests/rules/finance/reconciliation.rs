//! A month agrees with the bank, or says why it does not.

use booking::command::CreditCorrection::{Reverse, Unassign};
use booking::command::{CorrectCredit, Decision, ImportStatement, RecordStatementEnd, StatementLine, Verdict};
use booking::finance::bank_transfers::statements::{Doubt, Source};
use booking::finance::bank_transfers::transfers::TransferMessage;
use booking::finance::books::months::Month;
use booking::finance::books::receipts::ReceiptKind;
use booking::finance::books::tenders::Method::{Cash, Invoice, Transfer};
use booking::ids::{CreditId, OrderId};
use booking::limits::DAY_MS;
use booking::messages::MessageKind;
use booking::state::invariants;
use booking::{Added, Command};
use seeded::Rng;

use super::bank_transfers::bank_credit;
use super::months::MONTH_MS;
use crate::box_office::{BoxOffice, SHOW, TICKET_PRICE, all_by, euros, paying};
use crate::fixture::SHOP;
use crate::random::env_number;

impl BoxOffice {
    /// At noon on the first day of a month, long before the performance.
    pub(crate) fn at_month_start() -> Self {
        let mut office = Self::with_transfers();
        office.play_in(Month(office.this_month().0 + 12));
        office.advance(MONTH_MS - office.fixture.now_ms % MONTH_MS + DAY_MS / 2);
        office
    }

    fn today_ms(&self) -> u64 {
        self.fixture.now_ms / DAY_MS * DAY_MS
    }

    /// The id of a line that the bank books today.
    pub(crate) fn line_id(&mut self) -> CreditId {
        CreditId::mint(self.today_ms(), self.next_id())
    }

    pub(crate) fn import_booked(&mut self, id: CreditId, amount: i64, order: OrderId, doubt: Option<Doubt>) {
        let (day_end_ms, doubt) = (Added(Some(day_ms(id) + DAY_MS - 1)), Added(doubt));
        let start_ms = day_ms(id) / MONTH_MS * MONTH_MS;
        let source = Source {
            layout: 1,
            bank_reference: None,
            value_ms: None,
            amount,
            day_end_ms,
            doubt,
            batch_amount: Added(None),
            month_ms: Added(Some((start_ms, start_ms + MONTH_MS))),
        };
        let lines = vec![StatementLine { credit: bank_credit(id.0, amount, &[order]), source, verdict: Verdict::New }];
        let credit_count = self.fixture.state.credit_count(SHOP);
        self.apply(Command::ImportStatement(ImportStatement { organization: SHOP, credit_count, lines })).unwrap();
    }

    fn book_reversal(&mut self, credit: CreditId, reversal: CreditId) {
        let (reason, reversal) = ("Taken back".into(), Added(Some(reversal)));
        let correct = CorrectCredit { organization: SHOP, credit, correction: Unassign, reason, reversal };
        self.apply(Command::CorrectCredit(correct.into())).unwrap();
    }

    /// A month's takings, its unpaid invoices and its difference from the statements.
    fn bank_figures(&self, month: Month) -> (i64, i64, i64) {
        let figures = self.month_figures(month);
        (figures.net_receipts(), figures.receivables.closing(), figures.bank_difference().unwrap_or(0))
    }
}

const fn day_ms(id: CreditId) -> u64 {
    booking::ids::time_of(id.0)
}

#[test]
fn a_transfer_counts_on_its_booking_day_while_that_month_is_open() {
    let mut office = BoxOffice::at_month_start();
    let month = office.this_month();
    office.advance(29 * DAY_MS);
    let ordered = office.order_by_transfer(1).unwrap();
    let [invoiced, forgotten] = [(); 2].map(|()| office.sell(1, all_by(Invoice)).unwrap().id);
    let lines = [(); 3].map(|()| office.line_id());
    office.advance(2 * DAY_MS);
    office.import_booked(lines[0], TICKET_PRICE, ordered, None);
    office.import_booked(lines[1], TICKET_PRICE, invoiced, None);
    assert_eq!(office.bank_figures(month), (2 * TICKET_PRICE, TICKET_PRICE, 0));
    assert_eq!((office.month_figures(month).tax(), office.month_report(month.next()).checks.entries), (3 * 311, 0));

    office.close_month(office.month_report(month)).unwrap();
    office.import_booked(lines[2], TICKET_PRICE, forgotten, None);
    assert_eq!(office.bank_figures(month.next()), (TICKET_PRICE, 0, TICKET_PRICE));
}

#[test]
fn a_wrong_assignment_is_undone_in_its_own_month_and_its_buyer_is_reminded() {
    let mut office = BoxOffice::at_month_start();
    let (month, line) = (office.this_month(), office.line_id());
    let (wrong, right) = (office.order_by_transfer(1).unwrap(), office.sell(1, all_by(Invoice)).unwrap().id);
    office.import_booked(line, TICKET_PRICE, wrong, None);
    office.advance(MONTH_MS);
    office.correct_credit(line.0, Unassign).unwrap();
    office.decide(line, Decision::Assign(right)).unwrap();
    assert_eq!(office.bank_figures(month), (TICKET_PRICE, TICKET_PRICE, 0));
    assert_eq!(office.month_report(month.next()).checks.entries, 0);
    let receipts = office.fixture.state.order_receipts(office.fixture.state.order(wrong).unwrap());
    assert_eq!(receipts[0].tenders.iter().map(|tender| tender.method).collect::<Vec<_>>(), [Invoice]);

    let reminder = MessageKind::BankTransfer(wrong, TransferMessage::Outstanding);
    assert!(!office.messages(wrong).contains(&reminder));
    office.advance(DAY_MS);
    assert!(office.messages(wrong).contains(&reminder));
}

#[test]
fn a_reversed_transfer_has_no_receipt_and_the_one_that_stands_awaits_its_statement() {
    let mut office = BoxOffice::at_month_start();
    let (month, order) = (office.this_month(), office.sell(1, all_by(Invoice)).unwrap());
    office.record_credit(1, order.id, 30_000).unwrap();
    office.correct_credit(1, Reverse).unwrap();
    office.record_credit(2, order.id, 3_000).unwrap();
    let receipts = office.fixture.state.order_receipts(&order);
    let totals: Vec<_> = receipts.iter().map(|receipt| (receipt.kind, receipt.total())).collect();
    assert_eq!(totals, [(ReceiptKind::Sale, TICKET_PRICE), (ReceiptKind::InvoicePayment, 3_000)]);

    let unconfirmed = |office: &BoxOffice| office.month_report(month).checks.reconciliation.0.unwrap().unconfirmed;
    assert_eq!(unconfirmed(&office), [(order.id, euros(3_000))]);
    let line = office.line_id();
    office.import_booked(line, 3_000, order.id, None);
    assert_eq!((unconfirmed(&office), office.bank_figures(month).2), (Vec::new(), 0));
}

#[test]
fn a_returned_refund_is_owed_again_and_confirms_no_payment() {
    let mut office = BoxOffice::at_month_start();
    let (order, line) = (office.order_by_transfer(1).unwrap(), office.line_id());
    office.record_credit(1, order, TICKET_PRICE).unwrap();
    office.import_booked(line, TICKET_PRICE, order, Some(Doubt::Returned));
    office.decide(line, Decision::Assign(order)).unwrap();
    assert_eq!((office.credit_status(line.0).1, office.fixture.state.manual_records(order).count()), (TICKET_PRICE, 1));
}

#[test]
fn a_transfer_recorded_by_hand_moves_to_the_month_in_which_the_bank_booked_it() {
    for is_payment in [false, true] {
        let mut office = BoxOffice::at_month_start();
        office.advance(29 * DAY_MS);
        let (month, line, order) = (office.this_month(), office.line_id(), office.sell(1, all_by(Invoice)).unwrap().id);
        office.advance(2 * DAY_MS);
        if is_payment {
            office.pay_invoice(order, all_by(Transfer)).unwrap();
        } else {
            office.record_credit(1, order, TICKET_PRICE).unwrap();
        }
        office.import_booked(line, TICKET_PRICE, order, None);
        assert_eq!([month, month.next()].map(|month| office.bank_figures(month)), [(TICKET_PRICE, 0, 0), (0, 0, 0)]);
    }
}

#[test]
fn a_reversal_by_the_bank_counts_on_its_own_day() {
    for is_closed in [false, true] {
        let mut office = BoxOffice::at_month_start();
        let (month, line, order) = (office.this_month(), office.line_id(), office.sell(1, all_by(Invoice)).unwrap().id);
        office.import_booked(line, TICKET_PRICE, order, None);
        office.advance(MONTH_MS);
        if is_closed {
            office.close_month(office.month_report(month)).unwrap();
        }
        let reversal = office.line_id();
        office.import_booked(reversal, TICKET_PRICE, order, Some(Doubt::Reversal));
        office.book_reversal(line, reversal);
        assert_eq!(office.bank_figures(month), (TICKET_PRICE, 0, 0));
        assert_eq!(office.bank_figures(month.next()), (-TICKET_PRICE, TICKET_PRICE, 0));
        assert_eq!(office.month_report(month.next()).checks.undecided_credits, 0);
    }
}

#[test]
fn a_buyer_gets_two_reminders_after_a_reversal() {
    let mut office = BoxOffice::at_month_start();
    let (line, order) = (office.line_id(), office.order_by_transfer(1).unwrap());
    office.import_booked(line, TICKET_PRICE, order, None);
    office.correct_credit(line.0, Unassign).unwrap();
    let mut reminders = std::collections::BTreeSet::new();
    for _ in 0..12 {
        office.advance(DAY_MS);
        let kind = MessageKind::BankTransfer(order, TransferMessage::Outstanding);
        reminders
            .extend(office.fixture.state.messages_of_order(order).filter(|sent| sent.kind == kind).map(|sent| sent.id));
    }
    assert_eq!(reminders.len(), 2);
}

#[test]
fn a_refund_of_a_cash_sale_that_comes_back_is_owed_again() {
    let mut office = BoxOffice::at_month_start();
    let (order, line) = (office.sell(1, all_by(Cash)).unwrap(), office.line_id());
    let refund = office.refund(&order, &[], false).unwrap();
    office.pay_out(order.id, refund, all_by(Transfer)).unwrap();
    office.import_booked(line, TICKET_PRICE, order.id, Some(Doubt::Returned));
    office.decide(line, Decision::Assign(order.id)).unwrap();
    assert_eq!(office.credit_status(line.0).1, TICKET_PRICE);
}

#[test]
fn a_levy_without_vat_is_no_vat() {
    let mut office = BoxOffice::at_month_start();
    office.reprice(SHOW, |prices| prices.taxes[0].name = "City levy".into());
    office.sell(1, all_by(Cash)).unwrap();
    let figures = office.month_figures(office.this_month());
    assert_eq!((figures.tax(), figures.details.unwrap().levies), (0, 311));
}

/// A transfer as the bank knows it.
struct Booked {
    id: CreditId,
    order: OrderId,
    amount: i64,
    reversal: Option<CreditId>,
}

/// A bank that knows nothing of the ledger, and staff who import its statements when they get round to it.
struct Model {
    office: BoxOffice,
    rng: Rng,
    transfers: Vec<Booked>,
    imported_until_ms: u64,
    /// Whether staff also record transfers by hand, and close a month without its last statement.
    is_careless: bool,
}

impl Model {
    fn live_a_day(&mut self) {
        let (office, rng) = (&mut self.office, &mut self.rng);
        let order = office.sell(1, all_by(Invoice)).unwrap().id;
        let amount = 1 + rng.below(TICKET_PRICE.cast_unsigned()).cast_signed();
        if self.is_careless && rng.one_in(8) {
            let id = office.line_id();
            office.record_credit(id.0, order, amount).unwrap();
        } else if self.is_careless && rng.one_in(7) {
            office.pay_invoice(order, paying(&[(Transfer, Some(amount), "")])).unwrap();
        }
        office.advance(DAY_MS);
        if !rng.one_in(8) {
            let is_reversed = rng.one_in(6) && office.fixture.state.manual_records(order).next().is_none();
            self.transfers.push(Booked {
                id: office.line_id(),
                order,
                amount,
                reversal: is_reversed
                    .then(|| CreditId::mint(office.today_ms() + rng.below(20) * DAY_MS, office.next_id())),
            });
        }
        if self.rng.one_in(7) {
            let days_late = 1 + self.rng.below(5);
            self.import(days_late);
        }
    }

    /// Imports a statement that overlaps the one before by a week, and deals with its reversals.
    fn import(&mut self, days_late: u64) {
        let office = &mut self.office;
        let period_ms = self.imported_until_ms.saturating_sub(7 * DAY_MS)..=office.today_ms() - days_late * DAY_MS;
        for &Booked { id, order, amount, reversal } in &self.transfers {
            if period_ms.contains(&day_ms(id)) {
                office.import_booked(id, amount, order, None);
            }
            let Some(reversal) = reversal.filter(|id| period_ms.contains(&day_ms(*id))) else { continue };
            office.import_booked(reversal, amount, order, Some(Doubt::Reversal));
            if day_ms(reversal) > self.imported_until_ms {
                assert!(office.decide(reversal, Decision::Assign(order)).is_err());
                office.book_reversal(id, reversal);
            }
        }
        let day_ms = *period_ms.end();
        office
            .apply(Command::RecordStatementEnd(RecordStatementEnd { organization: SHOP, day_ms, period: Added(None) }))
            .unwrap();
        self.imported_until_ms = self.imported_until_ms.max(day_ms);
    }

    /// Compares a month with the bank and closes it. Returns whether its takings were the bank's.
    fn close(&mut self, month: Month) -> bool {
        if !self.is_careless || self.rng.one_in(2) {
            self.import(1);
        }
        let (report, figures) = (self.office.month_report(month), self.office.month_figures(month));
        let at_bank = |until_ms: u64| -> i64 {
            let counts = |id| i64::from(day_ms(id) <= until_ms && report.period.time_ms().contains(&day_ms(id)));
            self.transfers.iter().map(|one| one.amount * (counts(one.id) - one.reversal.map_or(0, counts))).sum()
        };
        let named = figures.details.unwrap().unconfirmed + figures.bank_difference().unwrap();
        assert_eq!(figures.net_receipts() - named, at_bank(report.checks.statement_until_ms.unwrap_or(0)));
        let invoiced: i64 = figures.tickets.iter().chain(&figures.fees).map(|sum| sum.gross).sum();
        assert_eq!(figures.receivables.closing() - figures.receivables.opening, invoiced - figures.net_receipts());
        let agrees = figures.net_receipts() == at_bank(u64::MAX);
        self.office.close_month(report).unwrap();
        assert_eq!(invariants::check(&self.office.fixture.state), Vec::<String>::new());
        agrees
    }
}

#[test]
fn every_month_equals_the_bank_or_names_the_difference() {
    let mut differing = 0;
    for seed in 1..=env_number("BOOKING_SEEDS").unwrap_or(24).max(8) {
        println!("seed {seed}");
        let (office, is_careless) = (BoxOffice { is_strict: false, ..BoxOffice::at_month_start() }, seed % 2 == 0);
        let mut model = Model { office, rng: Rng(seed), transfers: Vec::new(), imported_until_ms: 0, is_careless };
        for _ in 0..4 {
            let month = model.office.this_month();
            let closing_ms = u64::from(month.next().0) * MONTH_MS + model.rng.below(5) * DAY_MS;
            while model.office.fixture.now_ms < closing_ms {
                model.live_a_day();
            }
            let agrees = model.close(month);
            assert!(agrees || is_careless);
            differing += u32::from(!agrees);
        }
    }
    assert!(differing > 0);
}
