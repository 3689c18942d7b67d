//! Messages: who gets which message, that each is created once, and how delivery is recorded.

use booking::catalogue::ShowtimeState;
use booking::command::{
    FindOrders, PaymentEvent, RefundShowtime, ReportMessage, ReportPause, RetryMessage, SendTickets, TransferTicket,
    UpdateOrder,
};
use booking::ids::{MessageId, OrderId, OrganizationId, ShowtimeId};
use booking::limits::{
    MESSAGE_KEPT_MS, MESSAGES_MAX, MESSAGES_PER_TICK_MAX, ORDER_LOOKUP_WINDOW_MS, ORDER_LOOKUPS_MAX,
    SHOWTIME_OVER_AFTER_MS,
};
use booking::messages::contacts::Channel;
use booking::messages::pauses::{PauseCause, PauseReason};
use booking::messages::showtime::ScheduleChange;
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::selling::door::Holder;
use booking::state::invariants;
use booking::{Added, Command, Rejection, Reply, Resource};

use crate::finance::refunds::Shop;
use crate::fixture::{SHOP, SHOW_START_MS, sell};

/// The recipient and kind of each message from `since` onwards. Advances `since` past those messages, and checks the
/// invariants.
pub(crate) fn new_messages(shop: &Shop, since: &mut MessageId) -> Vec<(String, MessageKind)> {
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
    let new: Vec<&Message> = shop.fixture.state.messages_from(*since).map(|message| &**message).collect();
    *since = new.last().map_or(*since, |last| MessageId(last.id.0 + 1));
    new.into_iter().map(|message| (message.to.to_string(), message.kind.clone())).collect()
}

pub(crate) const ADA: &str = "ada@example.org";

fn to_ada(kind: MessageKind) -> Vec<(String, MessageKind)> {
    vec![(ADA.to_owned(), kind)]
}

#[test]
fn paid_order_sends_tickets_and_abandoned_order_sends_nothing() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let paid = shop.paid_order(&[(1, &[0])]);
    assert_eq!(new_messages(&shop, &mut since), to_ada(MessageKind::Tickets(paid)));
    // An unpaid order sends nothing, because anybody can enter another person's address.
    let lapsed = shop.pending_order(&[(1, &[1])]);
    shop.fixture.now_ms += crate::fixture::UNANSWERED_ORDER_MS;
    shop.fixture.must(Command::Tick);
    assert_eq!(new_messages(&shop, &mut since), []);
    // Ada pays at the last moment, but the seat has been sold to another buyer.
    shop.paid_order(&[(1, &[1])]);
    new_messages(&shop, &mut since);
    let amount = shop.get(lapsed).total;
    shop.report_payment(lapsed, PaymentEvent::Authorised { amount });
    shop.report_payment(lapsed, PaymentEvent::Authorised { amount });
    assert_eq!(new_messages(&shop, &mut since), to_ada(MessageKind::PaymentFailed(lapsed)));
    // The money is captured anyway, so it is refunded.
    shop.report_payment(lapsed, PaymentEvent::Captured { amount });
    let refund = shop.get(lapsed).refunds[0].id;
    assert_eq!(new_messages(&shop, &mut since), to_ada(MessageKind::Refund(lapsed, refund)));
    // A box office sale without an e-mail address sends nothing.
    shop.fixture.must(crate::fixture::place_hold(900, ShowtimeId(1), booking::ids::PlanId(1), &[5]));
    shop.fixture.must(sell(900, 900));
    assert_eq!(new_messages(&shop, &mut since), []);
}

#[test]
fn refunds_and_transfers_notify_the_affected_people() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let order = shop.paid_order(&[(1, &[0, 1])]);
    new_messages(&shop, &mut since);
    let ticket = shop.get(order).tickets[1].id;
    let holder = Holder { name: "Ben".into(), email: "ben@example.org".into() };
    shop.fixture.must(Command::TransferTicket(Box::new(TransferTicket {
        organization: None,
        ticket,
        holder,
        unless_transferred: Added(None),
    })));
    let to_ben = ("ben@example.org".to_owned(), MessageKind::TicketTransferred(order, ticket, 1));
    assert_eq!(new_messages(&shop, &mut since), [to_ben]);
    shop.refund(order, Some(SHOP), &[0], false).unwrap();
    let refund = shop.get(order).refunds[0].id;
    assert_eq!(new_messages(&shop, &mut since), to_ada(MessageKind::Refund(order, refund)));
    // Ben holds a ticket, so he is notified. Ada is too, because she bought that ticket.
    shop.update_showtime(1, |details| details.starts_at_ms += 60_000);
    shop.fixture.must(Command::Tick);
    let messages = new_messages(&shop, &mut since);
    let summary = |(to, kind): &(String, MessageKind)| {
        let MessageKind::Showtime(update) = kind else { panic!("{kind:?}") };
        (to.clone(), update.ticket, update.kind)
    };
    let moved = ScheduleChange::Moved(SHOW_START_MS);
    assert_eq!(
        messages.iter().map(summary).collect::<Vec<_>>(),
        [(ADA.to_owned(), None, moved), ("ben@example.org".to_owned(), Some(ticket), moved)]
    );
}

#[test]
fn buyers_are_notified_once_on_a_tick_and_only_of_the_latest_change() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let buyers = 8;
    for seat in 0..buyers {
        shop.paid_order(&[(1, &[seat])]);
    }
    shop.paid_order(&[(2, &[0])]);
    new_messages(&shop, &mut since);
    shop.update_showtime(1, |details| details.state = ShowtimeState::Postponed);
    assert_eq!(new_messages(&shop, &mut since), [], "the command itself writes none");
    assert_eq!(shop.fixture.state.next_due_ms(), Some(shop.fixture.state.now_ms()), "but they are due");
    shop.update_showtime(1, |details| details.state = ShowtimeState::Cancelled);
    shop.fixture.must(Command::Tick);
    let messages = new_messages(&shop, &mut since);
    let cancelled = |(_, kind): &(String, MessageKind)| matches!(kind, MessageKind::Showtime(update) if update.kind == ScheduleChange::Cancelled && update.showtime == ShowtimeId(1));
    assert!(messages.len() == buyers as usize && messages.iter().all(cancelled), "{messages:?}");
    shop.fixture.must(Command::Tick);
    assert_eq!(new_messages(&shop, &mut since), []);
    assert_ne!(shop.fixture.state.next_due_ms(), Some(shop.fixture.state.now_ms()));
    // Each refund is announced as it is made.
    let refund = RefundShowtime { organization: SHOP, showtime: ShowtimeId(1), keeps_fees: false, reason: "".into() };
    shop.fixture.must(Command::RefundShowtime(refund));
    shop.fixture.must(Command::Tick);
    assert!(new_messages(&shop, &mut since).iter().all(|(_, kind)| matches!(kind, MessageKind::Refund(..))));
    assert!(MESSAGES_PER_TICK_MAX > buyers as usize);
}

#[test]
fn only_changes_to_future_dates_are_announced() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    shop.paid_order(&[(1, &[0])]);
    new_messages(&shop, &mut since);
    let mut announced = |shop: &mut Shop| {
        shop.fixture.must(Command::Tick);
        let update = new_messages(shop, &mut since).into_iter().map(|(_, kind)| {
            let MessageKind::Showtime(update) = kind else { panic!("{kind:?}") };
            update.kind
        });
        update.collect::<Vec<_>>()
    };
    shop.update_showtime(1, |details| details.reason = "the singer is ill".into());
    assert_eq!(announced(&mut shop), []);
    shop.update_showtime(1, |details| details.state = ShowtimeState::Postponed);
    assert_eq!(announced(&mut shop), [ScheduleChange::Postponed]);
    shop.update_showtime(1, |details| details.starts_at_ms += 1);
    assert_eq!(announced(&mut shop), [], "it is not known yet");
    shop.update_showtime(1, |details| details.state = ShowtimeState::OnSale);
    assert_eq!(announced(&mut shop), [ScheduleChange::Moved(SHOW_START_MS + 1)], "it takes place after all");
    shop.fixture.now_ms = SHOW_START_MS + 10;
    shop.update_showtime(1, |details| details.starts_at_ms -= 1);
    assert_eq!(announced(&mut shop), [], "put right afterwards");
}

fn find(email: &str) -> Command {
    Command::FindOrders(FindOrders { email: email.into() })
}

#[test]
fn order_lookup_mails_the_address_without_revealing_whether_orders_exist() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let first = shop.paid_order(&[(1, &[0])]);
    let newest = shop.paid_order(&[(1, &[1])]);
    shop.pending_order(&[(1, &[2])]);
    new_messages(&shop, &mut since);
    for _ in 0..2 * ORDER_LOOKUPS_MAX {
        assert_eq!(shop.fixture.must(find("ADA@example.org")).reply, Ok(Reply::Done));
        assert_eq!(shop.fixture.must(find("nobody@example.org")).reply, Ok(Reply::Done));
    }
    assert_eq!(
        new_messages(&shop, &mut since),
        vec![(ADA.to_owned(), MessageKind::OrderLinks(newest)); ORDER_LOOKUPS_MAX]
    );
    let found = |shop: &Shop| shop.fixture.state.upcoming_orders(ADA).map(|order| order.id).collect::<Vec<_>>();
    assert_eq!(found(&shop), [newest, first]);
    shop.fixture.now_ms += ORDER_LOOKUP_WINDOW_MS;
    shop.fixture.must(find(ADA));
    assert_eq!(new_messages(&shop, &mut since).len(), 1);
    assert!(matches!(shop.fixture.apply(find("nobody"), None).reply, Err(Rejection::Violating(_))));
    // Orders for showtimes that are over are no longer found.
    shop.fixture.now_ms = SHOW_START_MS + SHOWTIME_OVER_AFTER_MS;
    shop.fixture.must(find(ADA));
    assert_eq!((new_messages(&shop, &mut since), found(&shop)), (Vec::new(), Vec::new()));
}

#[test]
fn a_pause_keeps_its_start_and_is_counted_once() {
    let mut fixture = Shop::new().fixture;
    let report = |cause: Option<PauseCause>| {
        let reason = cause.map(|cause| PauseReason { cause, reply: "x".repeat(9_000).into() });
        Command::ReportPause(ReportPause { channel: Channel::Email, reason })
    };
    fixture.must(report(Some(PauseCause::SignIn)));
    let since_ms = fixture.now_ms;
    fixture.now_ms += 1_000;
    fixture.must(report(Some(PauseCause::Quota)));
    let pause = fixture.state.pause(Channel::Email).unwrap();
    assert_eq!((pause.since_ms, pause.reason.cause, pause.reason.reply.len()), (since_ms, PauseCause::Quota, 500));
    assert_eq!((fixture.state.pause_count(Channel::Email), fixture.state.pause(Channel::Sms)), (1, None));
    fixture.must(report(None));
    assert_eq!(fixture.state.pause(Channel::Email), None);
    fixture.must(report(Some(PauseCause::Quota)));
    assert_eq!(fixture.state.pause_count(Channel::Email), 2);
}

#[test]
fn delivery_is_recorded_and_staff_can_resend() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    let message = |shop: &Shop| shop.fixture.state.messages_of_order(order).next_back().unwrap().clone();
    let id = message(&shop).id;
    let report = |failed: Option<&str>| Command::ReportMessage(ReportMessage { id, error: failed.map(Into::into) });
    let retry = || Command::RetryMessage(RetryMessage { id });
    let send = |organization, order| Command::SendTickets(SendTickets { organization, order });
    assert!(matches!(shop.fixture.apply(send(SHOP, order), None).reply, Err(Rejection::Conflicting(_))), "it waits");
    shop.fixture.now_ms += 1;
    shop.fixture.must(report(Some("no such mailbox")));
    let at_ms = shop.fixture.now_ms;
    assert_eq!(message(&shop).delivery, DeliveryStatus::Failed { at_ms, reason: "no such mailbox".into() });
    shop.fixture.must(retry());
    assert_eq!((message(&shop).is_waiting(), message(&shop).queued_at_ms), (true, at_ms));
    shop.fixture.must(report(None));
    // A former leader reports a failure after the message was sent.
    shop.fixture.must(report(Some("no answer")));
    assert_eq!(message(&shop).delivery, DeliveryStatus::Sent { at_ms });
    assert!(matches!(shop.fixture.apply(retry(), None).reply, Err(Rejection::Conflicting(_))));

    // Staff correct the address and send the tickets again.
    let update = UpdateOrder {
        order,
        organization: Some(SHOP),
        expected: None,
        name: None,
        email: Some("lovelace@example.org".into()),
        phone: None,
        sms_phone: Added(None),
        language: None,
        note: None,
        answers: Vec::new(),
    };
    shop.fixture.must(Command::UpdateOrder(Box::new(update)));
    shop.fixture.must(send(SHOP, order));
    let newest = message(&shop);
    assert_eq!(
        (&*newest.to, &newest.kind, newest.id != id),
        ("lovelace@example.org", &MessageKind::Tickets(order), true)
    );
    let foreign = Err(Rejection::NotFound(Resource::Order));
    assert_eq!(shop.fixture.apply(send(OrganizationId(9), order), None).reply, foreign);
    assert_eq!(shop.fixture.apply(send(SHOP, OrderId(7)), None).reply, foreign);
    assert_eq!(invariants::check(&shop.fixture.state), Vec::<String>::new());
}

#[test]
fn sent_messages_are_evicted_first() {
    let mut shop = Shop::new();
    let order = shop.paid_order(&[(1, &[0])]);
    let first = shop.fixture.state.messages_from(MessageId(0)).next().unwrap().id;
    let second = shop.paid_order(&[(1, &[1])]);
    let sent = shop.fixture.state.messages_of_order(second).next().unwrap().id;
    shop.fixture.must(Command::ReportMessage(ReportMessage { id: sent, error: None }));
    for n in 0..MESSAGES_MAX as u128 {
        let email = format!("{n}@example.org").into();
        let link = booking::command::AskLink { id: booking::ids::LinkId(n), email, user: None };
        shop.fixture.must(Command::AskLink(link));
    }
    shop.fixture.must(Command::Tick);
    let state = &shop.fixture.state;
    assert_eq!((state.messages_from(MessageId(0)).count(), state.message(sent)), (MESSAGES_MAX, None));
    assert!(state.message(first).is_none() && state.messages_of_order(order).next().is_none(), "then the oldest");
    assert_eq!(invariants::check(state), Vec::<String>::new());
    shop.fixture.now_ms += MESSAGE_KEPT_MS;
    shop.fixture.must(Command::Tick);
    assert!(shop.fixture.state.messages_from(MessageId(0)).count() < MESSAGES_MAX);
}
