//! Contacts: whoever chose another way is told by it as well, of what is worth it, and nobody else is.

use booking::command::{ChangeContact, ContactChange, Fact, Reseat};
use booking::contacts::{ContactId, Subscription, Way};
use booking::ids::{MailId, OrderId, OrganizationId, PlanId, ShowtimeId};
use booking::letters::Letter;
use booking::limits::{BROWSERS_PER_CONTACT_MAX, PHONES_PER_ORDER_MAX};
use booking::orders::TicketPlace;
use booking::{Command, Rejection, Reply, Thing};

use super::super::house::{CURTAIN_MS, SHOP};
use super::letters::{ADA, written};
use super::refunds::Till;

const PHONE: &str = "+4915123456789";

fn change(till: &mut Till, order: OrderId, change: ContactChange) -> Result<Reply, Rejection> {
    let id = ContactId::Order(order);
    let command = Command::ChangeContact(Box::new(ChangeContact { id, organization: None, change }));
    till.house.apply(command, None).reply
}

fn phone(till: &mut Till, order: OrderId, phone: &str) -> Result<Reply, Rejection> {
    change(till, order, ContactChange::Phone(Some(phone.into())))
}

fn browser(nth: usize) -> Subscription {
    let endpoint = format!("https://push.example/{nth}").into();
    Subscription { endpoint, key: [4; 65].into(), auth: [7; 16], signer: "s".into() }
}

/// To whom the letters went that were written since it was asked last.
fn whom(till: &Till, since: &mut MailId) -> Vec<String> {
    written(till, since).into_iter().map(|(to, _)| to).collect()
}

#[test]
fn who_gave_a_number_is_told_by_text_message_too_of_what_cannot_wait() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let order = till.order(&[(1, &[0])]);
    assert_eq!(phone(&mut till, order, PHONE), Ok(Reply::Done));
    let amount = till.get(order).total;
    till.say(order, Fact::Authorised { amount });
    till.say(order, Fact::Captured { amount });
    let text = format!("tel:{PHONE}");
    let tickets = Letter::Tickets(order);
    assert_eq!(written(&till, &mut since), [(text.clone(), tickets.clone()), (ADA.to_owned(), tickets)]);
    // A new date: both, each once.
    till.change(1, |details| details.starts_at_ms = CURTAIN_MS + 1);
    till.house.must(Command::Tick);
    assert_eq!(whom(&till, &mut since), [&text, ADA]);
    // Money that goes back is told by e-mail alone.
    till.refund(order, Some(SHOP), &[], false).unwrap();
    assert_eq!(whom(&till, &mut since), [ADA]);
}

#[test]
fn tickets_go_once_to_a_number_that_is_given_later_and_to_few_of_them() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let order = till.paid(&[(1, &[0])]);
    assert_eq!(whom(&till, &mut since), [ADA]);
    for _ in 0..2 {
        phone(&mut till, order, PHONE).unwrap();
    }
    assert_eq!(whom(&till, &mut since), [format!("tel:{PHONE}")]);
    change(&mut till, order, ContactChange::Phone(None)).unwrap();
    assert_eq!(till.house.state.contact(ContactId::Order(order)), None);
    for last in 0..9 {
        phone(&mut till, order, &format!("+4915123456{last}")).unwrap();
    }
    assert_eq!(whom(&till, &mut since).len(), PHONES_PER_ORDER_MAX - 1);
    for bad in ["0151 23456789", "+49", "+0151234567", "+49 151 23456789", "+4915123456789012", "+49151x345678"] {
        assert!(matches!(phone(&mut till, order, bad), Err(Rejection::Violating(_))), "{bad}");
    }
    let id = ContactId::Order(order);
    for (id, organization) in [(ContactId::Order(OrderId(999)), None), (id, Some(OrganizationId(9)))] {
        let change = ContactChange::Phone(None);
        let command = Command::ChangeContact(Box::new(ChangeContact { id, organization, change }));
        assert_eq!(till.house.apply(command, None).reply, Err(Rejection::NotFound(Thing::Order)));
    }
}

#[test]
fn browsers_are_notified_of_other_seats_until_they_are_gone() {
    let (mut till, mut since) = (Till::new(), MailId(0));
    let order = till.paid(&[(1, &[0])]);
    for nth in 0..=BROWSERS_PER_CONTACT_MAX {
        change(&mut till, order, ContactChange::Browser(Box::new(browser(nth)))).unwrap();
        // The same browser once more.
        change(&mut till, order, ContactChange::Browser(Box::new(browser(nth)))).unwrap();
    }
    let known = till.house.state.contact(ContactId::Order(order)).unwrap().browsers.clone();
    assert_eq!(known, (1..=BROWSERS_PER_CONTACT_MAX).map(browser).collect::<Vec<_>>());
    for nth in 2..=BROWSERS_PER_CONTACT_MAX {
        change(&mut till, order, ContactChange::WithoutBrowser(browser(nth).id())).unwrap();
    }
    let ticket = till.get(order).tickets[0].id;
    let moves = vec![(ticket, TicketPlace::Seat(5))];
    written(&till, &mut since);
    let reseat = Reseat { organization: SHOP, showtime: ShowtimeId(1), plan: PlanId(1), moves, opens_blocks: false };
    till.house.must(Command::Reseat(Box::new(reseat)));
    assert_eq!(whom(&till, &mut since), [format!("push:{}", browser(1).id()), ADA.to_owned()]);
    let mail = till.house.state.mails_of(order).find(|mail| mail.way() == Way::Push).unwrap().clone();
    assert_eq!(till.house.state.subscription(mail.id).unwrap().1, &browser(1));
    change(&mut till, order, ContactChange::WithoutBrowser(browser(1).id())).unwrap();
    assert_eq!(till.house.state.subscription(mail.id), None);
    let plain = Subscription { endpoint: "http://push.example/1".into(), ..browser(1) };
    let short = Subscription { key: [4; 64].into(), ..browser(1) };
    for bad in [plain, short] {
        let refused = change(&mut till, order, ContactChange::Browser(Box::new(bad)));
        assert!(matches!(refused, Err(Rejection::Violating(_))), "{refused:?}");
    }
}
