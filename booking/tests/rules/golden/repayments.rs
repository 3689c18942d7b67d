//! Samples of write-offs, named credit, undone merges, returns of several tickets and replaced invoices.

use booking::command::{SetResale, TransferTicket, UndoMerge, WriteOffChargeback};
use booking::customers::{Customer, UndoneMerge};
use booking::finance::bank_transfers::transfers::TransferMessage;
use booking::finance::books::invoice_details::MissingDetails;
use booking::finance::books::invoices::Invoice;
use booking::finance::books::ledger::{Posting, PostingKind};
use booking::finance::gift_vouchers::Gift;
use booking::finance::merchants::disputes::Disputes;
use booking::ids::{CreditId, CustomerId, HoldId, MessageId, RefundId, TicketId};
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::door::Holder;
use booking::selling::orders::OrderStep;
use booking::{Actor, Added, Command, Payload, Record};

use super::{ORDER, ORG, books, event, order};

pub(super) fn commands() -> [Command; 2] {
    let undo = UndoMerge {
        organization: ORG,
        id: CustomerId(1),
        other: CustomerId(2),
        moved_orders: vec![ORDER],
        moved_reservations: vec![HoldId(3)],
        corrects_contacts: true,
        restores_credit: false,
    };
    [WriteOffChargeback { organization: ORG, order: ORDER, is_written_off: true }.into_command(), undo.into_command()]
}

pub(super) fn commands_with_added_fields() -> [Command; 2] {
    let holder = Holder { name: "Bea".into(), email: "bea@example.org".into() };
    let more_tickets = Added(Some(vec![TicketId(2)]));
    [
        SetResale { organization: Some(ORG), ticket: TicketId(1), is_returned: true, more_tickets }.into_command(),
        TransferTicket { organization: None, ticket: TicketId(1), holder, unless_transferred: Added(Some(())) }
            .into_command(),
    ]
}

pub(super) fn records() -> Vec<Record> {
    let (mut event, mut order, mut customer) = (event(), order(), Customer::default());
    *event.details.resale_same_price = Some(());
    let steps = [
        OrderStep::ChargedBack(RefundId(1)),
        OrderStep::AppealWon(RefundId(2)),
        OrderStep::WrittenOff(true),
        OrderStep::CreditRestored,
        OrderStep::Reduced(HoldId(3)),
    ];
    order.history = steps.into_iter().map(|step| (1, Actor::Node, step)).collect();
    *customer.maintenance.undone_merges =
        Some(vec![UndoneMerge { other: CustomerId(1), merged_at_ms: 2, undone_at_ms: 3 }]);
    let (kept_due_ms, awaits_invoice) = (Added(Some(1)), Added(Some(MissingDetails::default())));
    let posting = |kind| {
        let (currency, tenders, correction) = (order.total.currency, [].into(), Added(None));
        Record::Posting(
            Posting { kind, by: Actor::Node, till: None, currency, tenders, rounding: 0, owed: 1, correction }.into(),
        )
    };
    let message = |kind| {
        let (id, organization, to, delivery) =
            (MessageId(1), Some(ORG), "a@b.cd".into(), DeliveryStatus::Sent { at_ms: 3 });
        Record::Message(Message { id, organization, to, kind, created_at_ms: 1, queued_at_ms: 2, delivery }.into())
    };
    vec![
        posting(PostingKind::CreditRestored(ORDER)),
        posting(PostingKind::EarlyTransfer(ORDER, CreditId(1))),
        message(MessageKind::DisputeDecided(ORDER, RefundId(1))),
        message(MessageKind::BankTransfer(ORDER, TransferMessage::Reduced)),
        Record::Event(event.into()),
        Record::Order(order.into()),
        Record::Customer(customer.into()),
        Record::Gift(Gift { customer: Added(Some(CustomerId(1))), ..Gift::clone(&books::gift()) }.into()),
        Record::Invoice(Invoice { kept_due_ms, awaits_invoice, ..Invoice::clone(&books::invoice()) }.into()),
        Record::Disputes(Disputes { all: Vec::new(), written_off: Added(Some(())) }.into()),
    ]
}
