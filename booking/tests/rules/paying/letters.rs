//! Letters: who is told what, once; and what became of sending them.

use booking::admission::Holder;
use booking::catalogue::ShowtimeState;
use booking::command::{
    Fact, FindOrders, RefundShowtime, ReportLetter, RetryLetter, SendTickets, TransferTicket, UpdateOrder,
};
use booking::ids::{MailId, OrderId, OrganizationId, ShowtimeId};
use booking::letters::showtime::Turn;
use booking::letters::{Delivery, Letter, Mail};
use booking::limits::{MAIL_KEPT_MS, MAILS_MAX, ORDERS_ASKED_MAX, ORDERS_ASKED_MS, OVER_AFTER_MS, TOLD_PER_TICK_MAX};
use booking::{Command, Rejection, Reply, Thing, invariants};

use super::super::house::{CURTAIN_MS, SHOP, sell};
use super::refunds::Till;

/// What was written since it was asked last, with to whom.
pub(super) fn written(till: &Till, since: &mut MailId) -> Vec<(String, Letter)> {
    assert_eq!(invariants::check(&till.house.state), Vec::<String>::new());
    let new: Vec<&Mail> = till.house.state.mails(*since).map(|mail| &**mail).collect();
    *since = new.last().map_or(*since, |last| MailId(last.id.0 + 1));
    new.into_iter().map(|mail| (mail.to.to_string(), mail.letter.clone())).collect()
}

pub(super) const ADA: &str = "ada@example.org";

fn to_ada(letter: Letter) -> Vec<(String, Letter)> {
    vec![(ADA.to_owned(), letter)]
}

#[test]
fn who_pays_gets_tickets_and_who_only_looks_gets_nothing() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let paid = till.paid(&[(1, &[0])]);
    assert_eq!(written(&till, &mut since), to_ada(Letter::Tickets(paid)));
    // Anybody may name anybody's address and not pay.
    let lapsed = till.order(&[(1, &[1])]);
    till.house.now_ms = till.get(lapsed).online().unwrap().pays_until_ms;
    till.house.must(Command::Tick);
    assert_eq!(written(&till, &mut since), []);
    // She paid in the last moment, and somebody else has the seat.
    till.paid(&[(1, &[1])]);
    written(&till, &mut since);
    let amount = till.get(lapsed).total;
    till.say(lapsed, Fact::Authorised { amount });
    till.say(lapsed, Fact::Authorised { amount });
    assert_eq!(written(&till, &mut since), to_ada(Letter::PaymentFailed(lapsed)));
    // The money came all the same: it goes back.
    till.say(lapsed, Fact::Captured { amount });
    let refund = till.get(lapsed).refunds[0].id;
    assert_eq!(written(&till, &mut since), to_ada(Letter::Refund(lapsed, refund)));
    // At the counter, without an address.
    till.house.must(super::super::house::place_hold(900, ShowtimeId(1), booking::ids::PlanId(1), &[5]));
    till.house.must(sell(900, 900));
    assert_eq!(written(&till, &mut since), []);
}

#[test]
fn refunds_and_tickets_that_are_passed_on_are_told_to_whom_they_concern() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let order = till.paid(&[(1, &[0, 1])]);
    written(&till, &mut since);
    let ticket = till.get(order).tickets[1].id;
    let holder = Holder { name: "Ben".into(), email: "ben@example.org".into() };
    till.house.must(Command::TransferTicket(Box::new(TransferTicket { organization: None, ticket, holder })));
    let to_ben = ("ben@example.org".to_owned(), Letter::PassedOn(order, ticket, 1));
    assert_eq!(written(&till, &mut since), [to_ben]);
    till.refund(order, Some(SHOP), &[0], false).unwrap();
    let refund = till.get(order).refunds[0].id;
    assert_eq!(written(&till, &mut since), to_ada(Letter::Refund(order, refund)));
    // Ben has a seat, so he must know; Ada, who has none of hers left there, has one by him still.
    till.change(1, |details| details.starts_at_ms += 60_000);
    till.house.must(Command::Tick);
    let told = written(&till, &mut since);
    let whom = |(to, letter): &(String, Letter)| {
        let Letter::Showtime(news) = letter else { panic!("{letter:?}") };
        (to.clone(), news.ticket, news.turn)
    };
    let moved = Turn::Moved(CURTAIN_MS);
    assert_eq!(
        told.iter().map(whom).collect::<Vec<_>>(),
        [(ADA.to_owned(), None, moved), ("ben@example.org".to_owned(), Some(ticket), moved)]
    );
}

#[test]
fn a_showtimes_buyers_are_told_bit_by_bit_each_once_and_the_newest_only() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let buyers = 8;
    for seat in 0..buyers {
        till.paid(&[(1, &[seat])]);
    }
    till.paid(&[(2, &[0])]);
    written(&till, &mut since);
    till.change(1, |details| details.state = ShowtimeState::Postponed);
    assert_eq!(written(&till, &mut since), [], "the command itself writes none");
    assert_eq!(till.house.state.next_due_ms(), Some(till.house.state.now_ms()), "but they are due");
    till.change(1, |details| details.state = ShowtimeState::Cancelled);
    till.house.must(Command::Tick);
    let told = written(&till, &mut since);
    let cancelled = |(_, letter): &(String, Letter)| matches!(letter, Letter::Showtime(news) if news.turn == Turn::Cancelled && news.showtime == ShowtimeId(1));
    assert!(told.len() == buyers as usize && told.iter().all(cancelled), "{told:?}");
    till.house.must(Command::Tick);
    assert_eq!(written(&till, &mut since), []);
    assert_ne!(till.house.state.next_due_ms(), Some(till.house.state.now_ms()));
    // Their money is told of as it goes back.
    let refund = RefundShowtime { organization: SHOP, showtime: ShowtimeId(1), keeps_fees: false, reason: "".into() };
    till.house.must(Command::RefundShowtime(refund));
    till.house.must(Command::Tick);
    assert!(written(&till, &mut since).iter().all(|(_, letter)| matches!(letter, Letter::Refund(..))));
    assert!(TOLD_PER_TICK_MAX > buyers as usize);
}

#[test]
fn a_date_is_news_while_it_is_to_come() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    till.paid(&[(1, &[0])]);
    written(&till, &mut since);
    let mut turns = |till: &mut Till| {
        till.house.must(Command::Tick);
        let news = written(till, &mut since).into_iter().map(|(_, letter)| {
            let Letter::Showtime(news) = letter else { panic!("{letter:?}") };
            news.turn
        });
        news.collect::<Vec<_>>()
    };
    till.change(1, |details| details.reason = "the singer is ill".into());
    assert_eq!(turns(&mut till), []);
    till.change(1, |details| details.state = ShowtimeState::Postponed);
    assert_eq!(turns(&mut till), [Turn::Postponed]);
    till.change(1, |details| details.starts_at_ms += 1);
    assert_eq!(turns(&mut till), [], "it is not known yet");
    till.change(1, |details| details.state = ShowtimeState::OnSale);
    assert_eq!(turns(&mut till), [Turn::Moved(CURTAIN_MS + 1)], "it takes place after all");
    till.house.now_ms = CURTAIN_MS + 10;
    till.change(1, |details| details.starts_at_ms -= 1);
    assert_eq!(turns(&mut till), [], "put right afterwards");
}

fn find(email: &str) -> Command {
    Command::FindOrders(FindOrders { email: email.into() })
}

#[test]
fn who_reads_an_address_finds_what_was_bought_with_it_and_nobody_learns_whether_there_is_anything() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let first = till.paid(&[(1, &[0])]);
    let newest = till.paid(&[(1, &[1])]);
    till.order(&[(1, &[2])]);
    written(&till, &mut since);
    for _ in 0..2 * ORDERS_ASKED_MAX {
        assert_eq!(till.house.must(find("ADA@example.org")).reply, Ok(Reply::Done));
        assert_eq!(till.house.must(find("nobody@example.org")).reply, Ok(Reply::Done));
    }
    assert_eq!(written(&till, &mut since), vec![(ADA.to_owned(), Letter::Orders(newest)); ORDERS_ASKED_MAX]);
    let found = |till: &Till| till.house.state.coming_orders(ADA).map(|order| order.id).collect::<Vec<_>>();
    assert_eq!(found(&till), [newest, first]);
    till.house.now_ms += ORDERS_ASKED_MS;
    till.house.must(find(ADA));
    assert_eq!(written(&till, &mut since).len(), 1);
    assert!(matches!(till.house.apply(find("nobody"), None).reply, Err(Rejection::Violating(_))));
    // What is over is found no more.
    till.house.now_ms = CURTAIN_MS + OVER_AFTER_MS;
    till.house.must(find(ADA));
    assert_eq!((written(&till, &mut since), found(&till)), (Vec::new(), Vec::new()));
}

#[test]
fn a_letter_is_sent_or_not_and_staff_have_it_sent_again() {
    let mut till = Till::new();
    let order = till.paid(&[(1, &[0])]);
    let mail = |till: &Till| till.house.state.mails_of(order).next_back().unwrap().clone();
    let id = mail(&till).id;
    let report = |failed: Option<&str>| Command::ReportLetter(ReportLetter { id, failed: failed.map(Into::into) });
    let again = || Command::RetryLetter(RetryLetter { id });
    let send = |organization, order| Command::SendTickets(SendTickets { organization, order });
    assert!(matches!(till.house.apply(send(SHOP, order), None).reply, Err(Rejection::Conflicting(_))), "it waits");
    till.house.now_ms += 1;
    till.house.must(report(Some("no such mailbox")));
    let at_ms = till.house.now_ms;
    assert_eq!(mail(&till).delivery, Delivery::Failed { at_ms, why: "no such mailbox".into() });
    till.house.must(again());
    assert_eq!((mail(&till).waits(), mail(&till).since_ms), (true, at_ms));
    till.house.must(report(None));
    // Whoever led before tells late that it could not.
    till.house.must(report(Some("no answer")));
    assert_eq!(mail(&till).delivery, Delivery::Sent { at_ms });
    assert!(matches!(till.house.apply(again(), None).reply, Err(Rejection::Conflicting(_))));

    // The address was wrong.
    let update = UpdateOrder {
        order,
        organization: Some(SHOP),
        expected: None,
        name: None,
        email: Some("lovelace@example.org".into()),
        phone: None,
        language: None,
        note: None,
        answers: Vec::new(),
    };
    till.house.must(Command::UpdateOrder(Box::new(update)));
    till.house.must(send(SHOP, order));
    let newest = mail(&till);
    assert_eq!((&*newest.to, &newest.letter, newest.id != id), ("lovelace@example.org", &Letter::Tickets(order), true));
    let foreign = Err(Rejection::NotFound(Thing::Order));
    assert_eq!(till.house.apply(send(OrganizationId(9), order), None).reply, foreign);
    assert_eq!(till.house.apply(send(SHOP, OrderId(7)), None).reply, foreign);
    assert_eq!(invariants::check(&till.house.state), Vec::<String>::new());
}

#[test]
fn of_too_many_letters_those_that_were_sent_go_first() {
    let mut till = Till::new();
    let order = till.paid(&[(1, &[0])]);
    let first = till.house.state.mails(MailId(0)).next().unwrap().id;
    let second = till.paid(&[(1, &[1])]);
    let sent = till.house.state.mails_of(second).next().unwrap().id;
    till.house.must(Command::ReportLetter(ReportLetter { id: sent, failed: None }));
    for n in 0..MAILS_MAX as u128 {
        let email = format!("{n}@example.org").into();
        let link = booking::command::AskLink { id: booking::ids::LinkId(n), email, of: None };
        till.house.must(Command::AskLink(link));
    }
    till.house.must(Command::Tick);
    let state = &till.house.state;
    assert_eq!((state.mails(MailId(0)).count(), state.mail(sent)), (MAILS_MAX, None));
    assert!(state.mail(first).is_none() && state.mails_of(order).next().is_none(), "then the oldest");
    assert_eq!(invariants::check(state), Vec::<String>::new());
    till.house.now_ms += MAIL_KEPT_MS;
    till.house.must(Command::Tick);
    assert!(till.house.state.mails(MailId(0)).count() < MAILS_MAX);
}
