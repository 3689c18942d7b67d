//! Whoever a ticket was transferred to: hears when it is void, may transfer it as long as it is theirs.

use booking::admission::Holder;
use booking::catalogue::ShowtimeState;
use booking::command::{RefundShowtime, TransferHeldTicket, TransferTicket};
use booking::ids::{MailId, OrderId, ShowtimeId, TicketId};
use booking::letters::Letter;
use booking::letters::showtime::Turn;
use booking::rejection::Conflict;
use booking::{Command, RULES_VERSION, Rejection};

use super::super::house::SHOP;
use super::letters::{ADA, written};
use super::refunds::Till;

const BEN: &str = "ben@example.org";
const CLEO: &str = "cleo@example.org";

fn holder(email: &str) -> Holder {
    Holder { name: "Somebody".into(), email: email.into() }
}

/// The buyer transfers tickets of an order; returns them.
fn transfer(till: &mut Till, order: OrderId, to: &[&str]) -> Vec<TicketId> {
    let tickets: Vec<TicketId> = till.get(order).tickets.iter().map(|ticket| ticket.id).collect();
    for (ticket, to) in tickets.iter().zip(to) {
        let transfer = TransferTicket { organization: None, ticket: *ticket, holder: holder(to) };
        till.house.must(Command::TransferTicket(Box::new(transfer)));
    }
    tickets
}

fn transfer_held(ticket: TicketId, generation: u16, to: &str) -> Command {
    Command::TransferHeldTicket(Box::new(TransferHeldTicket { ticket, generation, holder: holder(to) }))
}

fn whom(letters: Vec<(String, Letter)>) -> Vec<String> {
    letters.into_iter().map(|(to, _)| to).collect()
}

#[test]
fn a_holder_hears_once_that_tickets_are_void_and_the_buyer_by_the_refund_alone() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let order = till.paid(&[(1, &[0, 1, 2, 3])]);
    transfer(&mut till, order, &[BEN, "Ben@Example.org", ADA, CLEO]);
    written(&till, &mut since);
    till.refund(order, Some(SHOP), &[0, 1, 2], false).unwrap();
    let refund = till.get(order).refunds[0].id;
    let told = [(ADA, Letter::Refund(order, refund)), (BEN, Letter::Void(order, refund))];
    assert_eq!(written(&till, &mut since), told.map(|(to, letter)| (to.to_owned(), letter)));
    // All of the rest: only the one whose ticket was good until then.
    till.refund(order, Some(SHOP), &[], false).unwrap();
    assert_eq!(whom(written(&till, &mut since)), [ADA, CLEO]);
}

#[test]
fn a_cancelled_showtime_is_told_once_whether_the_news_or_the_refund_comes_first() {
    let refund = |showtime| {
        let showtime = ShowtimeId(showtime);
        Command::RefundShowtime(RefundShowtime { organization: SHOP, showtime, keeps_fees: false, reason: "".into() })
    };
    let (mut till, mut since) = (Till::new(), MailId(0));
    for showtime in [1, 2] {
        let order = till.paid(&[(showtime, &[0])]);
        transfer(&mut till, order, &[BEN]);
    }
    written(&till, &mut since);
    till.change(1, |details| details.state = ShowtimeState::Cancelled);
    till.house.must(Command::Tick);
    assert_eq!(whom(written(&till, &mut since)), [ADA, BEN], "that it is cancelled");
    till.house.must(refund(1));
    till.house.must(Command::Tick);
    assert_eq!(whom(written(&till, &mut since)), [ADA], "that money goes back");
    // Here it is refunded before the news went round.
    let order = till.house.state.orders_of(SHOP, OrderId::ALL).next_back().unwrap().id;
    till.refund(order, Some(SHOP), &[], false).unwrap();
    till.change(2, |details| details.state = ShowtimeState::Cancelled);
    till.house.must(Command::Tick);
    let told = written(&till, &mut since);
    let is_news = |letter: &Letter| matches!(letter, Letter::Showtime(news) if news.turn == Turn::Cancelled);
    assert!(!told.iter().any(|(_, letter)| is_news(letter)), "{told:?}");
    assert_eq!(whom(told), [ADA, BEN]);
}

#[test]
fn a_holder_transfers_the_ticket_as_long_as_it_is_theirs_and_then_the_next_one_hears() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let order = till.paid(&[(1, &[0])]);
    let ticket = till.get(order).tickets[0].id;
    let nobodys = till.house.apply(transfer_held(ticket, 0, BEN), None).reply;
    assert!(matches!(nobodys, Err(Rejection::Conflicting(_))), "nobody holds it but its buyer: {nobodys:?}");
    transfer(&mut till, order, &[BEN]);
    till.house.must(transfer_held(ticket, 1, CLEO));
    // Ben tries again with what he has, as if it were his still.
    let refused = till.house.apply(transfer_held(ticket, 1, "dan@example.org"), None).reply;
    assert_eq!(refused, Err(Conflict::TicketTransferred.into()));
    let now = till.get(order).tickets[0].clone();
    assert_eq!((now.generation, &*now.holder.unwrap().email), (2, CLEO));
    let passed = written(&till, &mut since).pop();
    assert_eq!(passed, Some((CLEO.to_owned(), Letter::PassedOn(order, ticket, 2))));
    till.refund(order, Some(SHOP), &[], false).unwrap();
    assert_eq!(whom(written(&till, &mut since)), [ADA, CLEO]);
}

#[test]
fn nodes_of_the_first_rules_never_read_of_it() {
    let (mut till, mut since) = (Till::new_under(1), MailId(0));
    let order = till.paid(&[(1, &[0, 1])]);
    transfer(&mut till, order, &[BEN, BEN]);
    written(&till, &mut since);
    till.refund(order, Some(SHOP), &[0], false).unwrap();
    assert_eq!(whom(written(&till, &mut since)), [ADA]);
    till.house.must(Command::RaiseRulesVersion(RULES_VERSION));
    till.refund(order, Some(SHOP), &[1], false).unwrap();
    assert_eq!(whom(written(&till, &mut since)), [ADA, BEN]);
}
