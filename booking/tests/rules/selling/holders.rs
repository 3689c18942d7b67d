//! Holders of transferred tickets: they are notified when a ticket is voided, and may transfer it while they hold it.

use booking::catalogue::ShowtimeState;
use booking::command::rejection::Conflict;
use booking::command::{RefundShowtime, TransferHeldTicket, TransferTicket};
use booking::ids::{MessageId, OrderId, ShowtimeId, TicketId};
use booking::messages::MessageKind;
use booking::messages::showtime::ScheduleChange;
use booking::selling::door::Holder;
use booking::{Added, Command, RULES_VERSION, Rejection};

use crate::finance::refunds::Shop;
use crate::fixture::SHOP;
use crate::messages::orders::{ADA, new_messages};

const BEN: &str = "ben@example.org";
const CLEO: &str = "cleo@example.org";

fn holder(email: &str) -> Holder {
    Holder { name: "Somebody".into(), email: email.into() }
}

/// Transfers the order's first tickets to the addresses in `to`, as the buyer. Returns all tickets of the order.
fn transfer(shop: &mut Shop, order: OrderId, to: &[&str]) -> Vec<TicketId> {
    let tickets: Vec<TicketId> = shop.get(order).tickets.iter().map(|ticket| ticket.id).collect();
    for (ticket, to) in tickets.iter().zip(to) {
        let transfer =
            TransferTicket { organization: None, ticket: *ticket, holder: holder(to), unless_transferred: Added(None) };
        shop.fixture.must(Command::TransferTicket(Box::new(transfer)));
    }
    tickets
}

fn transfer_held(ticket: TicketId, generation: u16, to: &str) -> Command {
    Command::TransferHeldTicket(Box::new(TransferHeldTicket { ticket, generation, holder: holder(to) }))
}

fn recipients(messages: Vec<(String, MessageKind)>) -> Vec<String> {
    messages.into_iter().map(|(to, _)| to).collect()
}

#[test]
fn holder_gets_one_void_message_and_buyer_only_the_refund_message() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let order = shop.paid_order(&[(1, &[0, 1, 2, 3])]);
    transfer(&mut shop, order, &[BEN, "Ben@Example.org", ADA, CLEO]);
    new_messages(&shop, &mut since);
    shop.refund(order, Some(SHOP), &[0, 1, 2], false).unwrap();
    let refund = shop.get(order).refunds[0].id;
    let messages = [(ADA, MessageKind::Refund(order, refund)), (BEN, MessageKind::TicketsVoided(order, refund))];
    assert_eq!(new_messages(&shop, &mut since), messages.map(|(to, kind)| (to.to_owned(), kind)));
    // Refunding the rest notifies only the holder whose ticket was still valid.
    shop.refund(order, Some(SHOP), &[], false).unwrap();
    assert_eq!(recipients(new_messages(&shop, &mut since)), [ADA, CLEO]);
}

#[test]
fn cancellation_is_announced_once_whether_or_not_the_refund_comes_first() {
    let refund = |showtime| {
        let showtime = ShowtimeId(showtime);
        Command::RefundShowtime(RefundShowtime { organization: SHOP, showtime, keeps_fees: false, reason: "".into() })
    };
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    for showtime in [1, 2] {
        let order = shop.paid_order(&[(showtime, &[0])]);
        transfer(&mut shop, order, &[BEN]);
    }
    new_messages(&shop, &mut since);
    shop.update_showtime(1, |details| details.state = ShowtimeState::Cancelled);
    shop.fixture.must(Command::Tick);
    assert_eq!(recipients(new_messages(&shop, &mut since)), [ADA, BEN], "that it is cancelled");
    shop.fixture.must(refund(1));
    shop.fixture.must(Command::Tick);
    assert_eq!(recipients(new_messages(&shop, &mut since)), [ADA], "that money goes back");
    // This time the order is refunded before the cancellation is announced.
    let order = shop.fixture.state.orders_of(SHOP, OrderId::ALL).next_back().unwrap().id;
    shop.refund(order, Some(SHOP), &[], false).unwrap();
    shop.update_showtime(2, |details| details.state = ShowtimeState::Cancelled);
    shop.fixture.must(Command::Tick);
    let messages = new_messages(&shop, &mut since);
    let is_cancellation =
        |kind: &MessageKind| matches!(kind, MessageKind::Showtime(update) if update.kind == ScheduleChange::Cancelled);
    assert!(!messages.iter().any(|(_, kind)| is_cancellation(kind)), "{messages:?}");
    assert_eq!(recipients(messages), [ADA, BEN]);
}

#[test]
fn only_the_current_holder_transfers_a_ticket_and_is_notified() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let order = shop.paid_order(&[(1, &[0])]);
    let ticket = shop.get(order).tickets[0].id;
    let untransferred = shop.fixture.apply(transfer_held(ticket, 0, BEN), None).reply;
    assert!(
        matches!(untransferred, Err(Rejection::Conflicting(_))),
        "nobody holds it but its buyer: {untransferred:?}"
    );
    transfer(&mut shop, order, &[BEN]);
    let again = TransferTicket { organization: None, ticket, holder: holder(ADA), unless_transferred: Added(Some(())) };
    let by_buyer = shop.fixture.apply(Command::TransferTicket(Box::new(again)), None).reply;
    assert_eq!(by_buyer, Err(Conflict::TicketTransferred.into()));
    shop.fixture.must(transfer_held(ticket, 1, CLEO));
    // Ben tries again with his outdated generation of the ticket.
    let rejected = shop.fixture.apply(transfer_held(ticket, 1, "dan@example.org"), None).reply;
    assert_eq!(rejected, Err(Conflict::TicketTransferred.into()));
    let now = shop.get(order).tickets[0].clone();
    assert_eq!((now.generation, &*now.holder.unwrap().email), (2, CLEO));
    let last_message = new_messages(&shop, &mut since).pop();
    assert_eq!(last_message, Some((CLEO.to_owned(), MessageKind::TicketTransferred(order, ticket, 2))));
    shop.refund(order, Some(SHOP), &[], false).unwrap();
    assert_eq!(recipients(new_messages(&shop, &mut since)), [ADA, CLEO]);
}

#[test]
fn holders_get_no_void_message_under_rules_version_1() {
    let (mut shop, mut since) = (Shop::with_rules(1), MessageId(0));
    let order = shop.paid_order(&[(1, &[0, 1])]);
    transfer(&mut shop, order, &[BEN, BEN]);
    new_messages(&shop, &mut since);
    shop.refund(order, Some(SHOP), &[0], false).unwrap();
    assert_eq!(recipients(new_messages(&shop, &mut since)), [ADA]);
    shop.fixture.must(Command::RaiseRulesVersion(RULES_VERSION));
    shop.refund(order, Some(SHOP), &[1], false).unwrap();
    assert_eq!(recipients(new_messages(&shop, &mut since)), [ADA, BEN]);
}

#[test]
fn a_holder_is_told_when_somebody_else_takes_the_ticket() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let order = shop.paid_order(&[(1, &[0])]);
    let ticket = transfer(&mut shop, order, &[BEN])[0];
    let mut losers = |shop: &Shop| {
        let mut messages = new_messages(shop, &mut since);
        messages.retain(|(_, kind)| *kind == MessageKind::TicketTakenBack(order, ticket));
        recipients(messages)
    };
    transfer(&mut shop, order, &[BEN]);
    shop.fixture.must(transfer_held(ticket, 2, CLEO));
    assert!(losers(&shop).is_empty(), "Ben got it again, and then gave it away himself");
    transfer(&mut shop, order, &[BEN]);
    assert_eq!(losers(&shop), [CLEO]);
    shop.fixture.must(booking::Payload::into_command(booking::command::UndoTransfer { organization: None, ticket }));
    assert_eq!(losers(&shop), [BEN]);
}
