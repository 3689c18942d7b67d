//! Golden samples for box office sales and accounting.

use std::sync::Arc;

use booking::command::{
    Access, CloseTill, DeskPaymentInput, IssueInvoice, MoveCash, NewGift, OpenTill, Overrides, Pay, PayInvoice, PayOut,
    PlaceOrder, ReissueTickets, Reserve, SellGift, SetInvoicing, SetReportSchedule, TenderInput,
};
use booking::finance::books::LedgerBackfill;
use booking::finance::books::invoice_details::{InvoiceAccount, InvoiceDetails};
use booking::finance::books::invoices::{Invoice, InvoiceId, InvoiceLine, InvoiceSettings, Party, TaxRounding};
use booking::finance::books::items::TaxSum;
use booking::finance::books::ledger::{Posting, PostingId, PostingKind};
use booking::finance::books::schedule::{ReportSchedule, ScheduledReport};
use booking::finance::books::tenders::{DeskPayment, Method, Tender};
use booking::finance::books::tills::{Closing, DenominationCount, Flow, Movement, Till, Totals};
use booking::finance::gift_vouchers::Gift;
use booking::finance::money::Money;
use booking::finance::refunds::{Refund, RefundState};
use booking::ids::{GiftId, MessageId, RefundId, TicketId, TillId};
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::orders::{Buyer, Order, OrderStep, Payment};
use booking::selling::reservations::{Reservation, ReservationEnd, ReservationMessage, ReservationMessageKind};
use booking::{Actor, Added, Command, Record, RecordKey, Reply};

use super::{HOLD, ORDER, ORG, PLAN, SHOW, USER, hold, order};
use crate::fixture::empty_hold;

const TILL: TillId = TillId(0x51);
const GIFT: GiftId = GiftId(0x52);
const REFUND: RefundId = RefundId(0x53);
const METHODS: [Method; 7] =
    [Method::Cash, Method::Card, Method::Transfer, Method::Invoice, Method::Gift, Method::Online, Method::Elsewhere];

fn money() -> Money {
    Money { amount: 7, currency: "CHF".parse().unwrap() }
}

pub(super) fn tendering() -> DeskPaymentInput {
    DeskPaymentInput {
        tenders: vec![TenderInput { method: Method::Card, amount: Some(3), reference: "r".into() }],
        cash_step: 5,
    }
}

fn tenders() -> Box<[Tender]> {
    METHODS.map(|method| Tender { method, amount: -2, reference: "r".into(), gift: Some(GIFT) }).into()
}

fn party() -> Party {
    Party { name: "n".into(), address: "a".into(), tax_id: "t".into(), country: Added(None) }
}

fn invoicing(tax_rounding: TaxRounding) -> InvoiceSettings {
    InvoiceSettings {
        seller: party(),
        prefix: "p".into(),
        footer: "f".into(),
        due_days: 14,
        tax_rounding,
        exemption_reason: Added(None),
    }
}

fn schedule() -> ReportSchedule {
    ReportSchedule { to: vec!["a@b.cd".into()], days: 7, zone: "UTC".into(), language: "en".into(), next_ms: 4 }
}

pub(super) fn reservation() -> Arc<Reservation> {
    Arc::new(Reservation {
        hold: HOLD,
        organization: ORG,
        showtime: SHOW,
        buyer: Buyer { name: "n".into(), ..Buyer::default() },
        note: "t".into(),
        until: ReservationEnd::BeforeStart(60),
        by: Actor::User(USER),
        created_at_ms: 1,
        remind_at_ms: Some(2),
        customer: Added(None),
        waiver_reason: Added(None),
        sale: Added(None),
    })
}

pub(super) fn till() -> Arc<Till> {
    let flows = vec![Flow { method: Method::Cash, received: 6, received_count: 7, paid_out: 8, paid_out_count: 9 }];
    let taxes = vec![TaxSum { rate: 700, gross: 10, tax: 11 }];
    let (by, counted, reason) = ("b".into(), [DenominationCount { value: 5, count: 6 }].into(), "r".into());
    let closing = Closing {
        series: Added(None),
        number: 1,
        at_ms: 2,
        index: 3,
        by,
        counted,
        difference: -4,
        reason,
        terminal: Some(5),
        card_reason: Added(None),
        next_float: 6,
    };
    Arc::new(Till {
        id: TILL,
        organization: ORG,
        desk: "d".into(),
        clerk: Actor::User(USER),
        clerk_name: "c".into(),
        currency: money().currency,
        cash_step: 5,
        float: 6,
        opened_at_ms: 7,
        totals: Totals {
            sales: 1,
            tickets_sold: 2,
            tickets_refunded: 3,
            rounding: 4,
            gifts_sold: 5,
            flows,
            taxes,
            donations: Added(None),
        },
        movements: vec![Movement { at_ms: 1, amount: -2, reason: "m".into() }],
        closing: Some(Box::new(closing)),
    })
}

pub(super) fn gift() -> Arc<Gift> {
    let (code, currency, note) = ("ABC".into(), money().currency, "n".into());
    let history = Added(None);
    Arc::new(Gift {
        id: GIFT,
        organization: ORG,
        code,
        currency,
        amount: 1,
        tax_rate: Added(None),
        balance: 2,
        note,
        issued_at_ms: 3,
        history,
        customer: Added(None),
    })
}

pub(super) fn invoice() -> Arc<Invoice> {
    let (title, kind, zone) = ("t".into(), "k".into(), "UTC".into());
    Arc::new(Invoice {
        id: InvoiceId { organization: ORG, sequence: 2 },
        order: ORDER,
        corrects: Some("p1".into()),
        issued_at_ms: 3,
        unpaid: 4,
        settings: invoicing(TaxRounding::PerRate),
        buyer: party(),
        language: Some("de".into()),
        currency: money().currency,
        lines: vec![InvoiceLine {
            title,
            kind,
            is_fee: true,
            starts_at_ms: 1,
            zone,
            quantity: 2,
            gross: 3,
            rate: 4,
            details: Added(None),
        }],
        taxes: vec![TaxSum { rate: 4, gross: 5, tax: 6 }],
        details: Added(None),
        kept_due_ms: Added(None),
        awaits_invoice: Added(None),
        series: Added(None),
    })
}

/// An invoice with every field that rules 9 added.
pub(super) fn electronic_invoice(booking_reference: Option<booking::selling::orders::BookingReference>) -> Record {
    let details = InvoiceDetails {
        seller_country: "DE".into(),
        buyer_country: "AT".into(),
        exemption_reason: "e".into(),
        purchase_order: "o".into(),
        booking_reference: Added(booking_reference),
        account: Some(InvoiceAccount { holder: "h".into(), iban: "i".into(), bic: "b".into() }),
        corrected_issued_at_ms: Some(1),
    };
    let settings = InvoiceSettings { exemption_reason: Added(Some("e".into())), ..invoicing(TaxRounding::PerRate) };
    let (details, series) = (Added(Some(details.into())), Added(Some("s".into())));
    Record::Invoice(Arc::new(Invoice { settings, details, series, ..Invoice::clone(&invoice()) }))
}

/// The command with every added field.
pub(super) fn issue_electronic_invoice() -> Command {
    let buyer = Party { country: Added(Some("AT".into())), ..party() };
    let (purchase_order, exemption_reason) = (Added(Some("o".into())), Added(Some("e".into())));
    let issue =
        IssueInvoice { organization: ORG, order: ORDER, buyer, language: None, purchase_order, exemption_reason };
    Command::IssueInvoice(issue.into())
}

pub(super) fn book_commands() -> Vec<Command> {
    let (organization, order, till) = (ORG, ORDER, TILL);
    let gift = || NewGift { id: GIFT, code: "ABC".into() };
    let overrides = Overrides { before_sale: true, after_sale: false, group: true, blocked: Added(None) };
    let counted = vec![DenominationCount { value: 1, count: 2 }];
    let sale = PlaceOrder {
        id: ORDER,
        organization: Some(ORG),
        holds: vec![HOLD],
        buyer: Buyer::default(),
        pay: Pay::Desk(Box::new(tendering())),
        voucher: None,
        answers: Vec::new(),
        beyond_limit: true,
        waiver: Added(None),
        customer: Added(None),
        consent: Added(None),
        lines: Added(None),
        campaign: Added(None),
    };
    vec![
        Command::PlaceOrder(sale.into()),
        Command::PlaceHold(empty_hold(1, SHOW, PLAN).with_access(Access::Staff { organization, overrides })),
        Command::Reserve(
            Reserve {
                organization,
                hold: HOLD,
                buyer: Buyer::default(),
                note: "n".into(),
                until: ReservationEnd::Time(1),
                customer: Added(None),
                more_holds: Added(None),
                waiver: Added(None),
                moves: Added(None),
            }
            .into(),
        ),
        Command::PayOut(
            PayOut { organization, order, refund: REFUND, payment: tendering(), gift: gift(), reason: Added(None) }
                .into(),
        ),
        Command::PayInvoice(PayInvoice { organization, order, payment: tendering() }.into()),
        Command::ReissueTickets(ReissueTickets { organization, order, tickets: vec![TicketId(1)] }),
        Command::OpenTill(OpenTill { id: TILL, organization, desk: "d".into(), float: money(), cash_step: 5 }.into()),
        Command::MoveCash(MoveCash { organization, till, amount: -1, reason: "r".into() }),
        Command::CloseTill(
            CloseTill {
                organization,
                till,
                counted,
                expected: Some(3),
                terminal: Some(4),
                reason: "r".into(),
                card_reason: Added(None),
                next_float: 5,
            }
            .into(),
        ),
        Command::SellGift(
            SellGift { organization, gift: gift(), value: money(), note: "n".into(), payment: tendering() }.into(),
        ),
        Command::SetInvoicing(SetInvoicing { organization, settings: invoicing(TaxRounding::PerTicket) }.into()),
        Command::IssueInvoice(
            IssueInvoice {
                organization,
                order,
                buyer: party(),
                language: Some("de".into()),
                purchase_order: Added(None),
                exemption_reason: Added(None),
            }
            .into(),
        ),
        Command::SetReportSchedule(SetReportSchedule { organization, schedule: schedule() }.into()),
    ]
}

pub(super) fn book_replies() -> Vec<Reply> {
    vec![
        Reply::Reservation(reservation(), Arc::new(hold())),
        Reply::Till(till()),
        Reply::Gift(gift()),
        Reply::Invoice(invoice()),
    ]
}

/// An order with every field that is specific to box office sales.
fn desk_order() -> Order {
    let refund = Refund {
        id: REFUND,
        state: RefundState::Due,
        amount: 1,
        tickets: Box::default(),
        keeps_fees: false,
        reason: "".into(),
        reference: None,
        superseded_references: Vec::new(),
        cause: Added(None),
        route: Added(None),
        attempt: 0,
        task: None,
        requested_at_ms: 2,
        returned: Added(None),
        lines: Added(None),
        payout_reason: Added(None),
    };
    let history = [OrderStep::Reissued(TicketId(1)), OrderStep::InvoicePaid].map(|step| (1, Actor::Node, step)).into();
    let payment = Payment::Desk(Box::new(DeskPayment { tenders: tenders(), rounding: -1 }));
    Order { payment, refunds: vec![refund], history, ..order() }
}

pub(super) fn book_records() -> Vec<(RecordKey, Record)> {
    let posting_kinds = [
        PostingKind::Sale(ORDER),
        PostingKind::Surplus(ORDER),
        PostingKind::Refund(ORDER, REFUND),
        PostingKind::Payout(ORDER, REFUND),
        PostingKind::PayoutFailed(ORDER, REFUND),
        PostingKind::InvoicePaid(ORDER),
        PostingKind::GiftSold(GIFT),
        PostingKind::Movement,
        PostingKind::Difference,
    ];
    let postings = (0..).zip(posting_kinds).map(|(nth, matter)| {
        let (by, currency) = (Actor::Node, money().currency);
        let tenders = if nth == 0 { tenders() } else { Box::default() };
        let posting = Posting {
            kind: matter,
            by,
            till: Some(TILL),
            currency,
            tenders,
            rounding: 1,
            owed: 2,
            correction: Added(None),
        };
        (
            RecordKey::Posting(PostingId { organization: ORG, at_ms: 1, index: 2, nth: (3, nth) }),
            Record::Posting(posting.into()),
        )
    });
    let reservation_message = |update| {
        MessageKind::Reservation(
            ReservationMessage { hold: HOLD, showtime: SHOW, language: Some("de".into()), kind: update }.into(),
        )
    };
    let report =
        ScheduledReport { organization: ORG, index: 1, due_ms: 2, days: 3, zone: "UTC".into(), language: "en".into() };
    let kinds = [ReservationMessageKind::Confirmed, ReservationMessageKind::Ending, ReservationMessageKind::Cancelled]
        .map(reservation_message)
        .into_iter()
        .chain([MessageKind::Report(report.into())]);
    let messages = (0x60..).map(MessageId).zip(kinds).map(|(id, kind)| {
        let message = Message {
            id,
            organization: Some(ORG),
            to: "a@b.cd".into(),
            kind,
            created_at_ms: 1,
            queued_at_ms: 2,
            delivery: DeliveryStatus::Waiting,
        };
        (RecordKey::Message(id), Record::Message(message.into()))
    });
    let others = [
        (RecordKey::Order(ORDER), Record::Order(desk_order().into())),
        (RecordKey::Reservation(HOLD), Record::Reservation(reservation())),
        (RecordKey::Opening(()), Record::Opening(LedgerBackfill { up_to: ORDER, done_at: Some(1) }.into())),
        (RecordKey::Till(TILL), Record::Till(till())),
        (RecordKey::Gift(GIFT), Record::Gift(gift())),
        (RecordKey::Invoice(invoice().id), Record::Invoice(invoice())),
        (RecordKey::Invoicing(ORG), Record::Invoicing(invoicing(TaxRounding::PerTicket).into())),
        (RecordKey::ReportSchedule(ORG), Record::ReportSchedule(schedule().into())),
    ];
    postings.chain(messages).chain(others).collect()
}
