//! Contacts: a buyer who added a phone number or a browser also gets important messages by SMS or push notification.

use booking::command::{ChangeContact, ContactChange, PaymentEvent, Reseat};
use booking::ids::{MessageId, OrderId, OrganizationId, PlanId, ShowtimeId};
use booking::limits::{BROWSERS_PER_CONTACT_MAX, PHONES_PER_ORDER_MAX};
use booking::messages::MessageKind;
use booking::messages::contacts::{Channel, ContactId, PushSubscription};
use booking::selling::orders::TicketPlace;
use booking::{Command, Rejection, Reply, Resource};

use super::orders::{ADA, new_messages};
use crate::finance::refunds::Shop;
use crate::fixture::{SHOP, SHOW_START_MS};

const PHONE: &str = "+4915123456789";

fn change(shop: &mut Shop, order: OrderId, change: ContactChange) -> Result<Reply, Rejection> {
    let id = ContactId::Order(order);
    let command = Command::ChangeContact(Box::new(ChangeContact { id, organization: None, change }));
    shop.fixture.apply(command, None).reply
}

fn set_phone(shop: &mut Shop, order: OrderId, phone: &str) -> Result<Reply, Rejection> {
    change(shop, order, ContactChange::Phone(Some(phone.into())))
}

fn browser(nth: usize) -> PushSubscription {
    let endpoint = format!("https://push.example/{nth}").into();
    PushSubscription { endpoint, key: [4; 65].into(), auth: [7; 16], signer: "s".into() }
}

/// The recipients of the messages from `since` onwards. Advances `since` past those messages.
fn new_recipients(shop: &Shop, since: &mut MessageId) -> Vec<String> {
    new_messages(shop, since).into_iter().map(|(to, _)| to).collect()
}

#[test]
fn buyer_with_a_phone_number_also_gets_urgent_messages_by_sms() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let order = shop.pending_order(&[(1, &[0])]);
    assert_eq!(set_phone(&mut shop, order, PHONE), Ok(Reply::Done));
    let amount = shop.get(order).total;
    shop.report_payment(order, PaymentEvent::Authorised { amount });
    shop.report_payment(order, PaymentEvent::Captured { amount });
    let text = format!("tel:{PHONE}");
    let tickets = MessageKind::Tickets(order);
    assert_eq!(new_messages(&shop, &mut since), [(text.clone(), tickets.clone()), (ADA.to_owned(), tickets)]);
    // A new date is announced once on each channel.
    shop.update_showtime(1, |details| details.starts_at_ms = SHOW_START_MS + 1);
    shop.fixture.must(Command::Tick);
    assert_eq!(new_recipients(&shop, &mut since), [&text, ADA]);
    // A refund is announced by e-mail only.
    shop.refund(order, Some(SHOP), &[], false).unwrap();
    assert_eq!(new_recipients(&shop, &mut since), [ADA]);
}

#[test]
fn tickets_are_sent_once_to_each_added_number_up_to_a_limit() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let order = shop.paid_order(&[(1, &[0])]);
    assert_eq!(new_recipients(&shop, &mut since), [ADA]);
    for _ in 0..2 {
        set_phone(&mut shop, order, PHONE).unwrap();
    }
    assert_eq!(new_recipients(&shop, &mut since), [format!("tel:{PHONE}")]);
    change(&mut shop, order, ContactChange::Phone(None)).unwrap();
    assert_eq!(shop.fixture.state.contact(ContactId::Order(order)), None);
    for last in 0..9 {
        set_phone(&mut shop, order, &format!("+4915123456{last}")).unwrap();
    }
    assert_eq!(new_recipients(&shop, &mut since).len(), PHONES_PER_ORDER_MAX - 1);
    for bad in ["0151 23456789", "+49", "+0151234567", "+49 151 23456789", "+4915123456789012", "+49151x345678"] {
        assert!(matches!(set_phone(&mut shop, order, bad), Err(Rejection::Violating(_))), "{bad}");
    }
    let id = ContactId::Order(order);
    for (id, organization) in [(ContactId::Order(OrderId(999)), None), (id, Some(OrganizationId(9)))] {
        let change = ContactChange::Phone(None);
        let command = Command::ChangeContact(Box::new(ChangeContact { id, organization, change }));
        assert_eq!(shop.fixture.apply(command, None).reply, Err(Rejection::NotFound(Resource::Order)));
    }
}

#[test]
fn browsers_are_notified_of_reseating_until_they_are_removed() {
    let (mut shop, mut since) = (Shop::new(), MessageId(0));
    let order = shop.paid_order(&[(1, &[0])]);
    for nth in 0..=BROWSERS_PER_CONTACT_MAX {
        change(&mut shop, order, ContactChange::AddBrowser(Box::new(browser(nth)))).unwrap();
        // Adding the same browser again changes nothing.
        change(&mut shop, order, ContactChange::AddBrowser(Box::new(browser(nth)))).unwrap();
    }
    let known = shop.fixture.state.contact(ContactId::Order(order)).unwrap().browsers.clone();
    assert_eq!(known, (1..=BROWSERS_PER_CONTACT_MAX).map(browser).collect::<Vec<_>>());
    for nth in 2..=BROWSERS_PER_CONTACT_MAX {
        change(&mut shop, order, ContactChange::RemoveBrowser(browser(nth).id())).unwrap();
    }
    let ticket = shop.get(order).tickets[0].id;
    let moves = vec![(ticket, TicketPlace::Seat(5))];
    new_messages(&shop, &mut since);
    let reseat = Reseat { organization: SHOP, showtime: ShowtimeId(1), plan: PlanId(1), moves, allow_blocked: false };
    shop.fixture.must(Command::Reseat(Box::new(reseat)));
    assert_eq!(new_recipients(&shop, &mut since), [format!("push:{}", browser(1).id()), ADA.to_owned()]);
    let message =
        shop.fixture.state.messages_of_order(order).find(|message| message.channel() == Channel::Push).unwrap().clone();
    assert_eq!(shop.fixture.state.push_subscription(message.id).unwrap().1, &browser(1));
    change(&mut shop, order, ContactChange::RemoveBrowser(browser(1).id())).unwrap();
    assert_eq!(shop.fixture.state.push_subscription(message.id), None);
    let plain = PushSubscription { endpoint: "http://push.example/1".into(), ..browser(1) };
    let short = PushSubscription { key: [4; 64].into(), ..browser(1) };
    for bad in [plain, short] {
        let rejected = change(&mut shop, order, ContactChange::AddBrowser(Box::new(bad)));
        assert!(matches!(rejected, Err(Rejection::Violating(_))), "{rejected:?}");
    }
}
