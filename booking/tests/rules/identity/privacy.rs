//! A buyer's personal data is erased on request, or when the retention period after their last show ends. The sales
//! remain.

use booking::command::{
    ChangeContact, ContactChange, EraseBuyer, LeaveWaitlist, PlaceOrder, SetRetention, UpdateOrder,
};
use booking::ids::{EntryId, MessageId, OrderId, OrganizationId, ShowtimeId};
use booking::limits::ORDERS_REWRITTEN_MAX;
use booking::messages::contacts::ContactId;
use booking::selling::orders::{Buyer, OrderStep};
use booking::state::invariants;
use booking::{Command, Loader, Rejection, Reply, State};

use crate::fixture::{Fixture, SHOP, SHOW_START_MS, plain_order};
use crate::messages::mailings::{advance_to, buy, showtime_fixture, transfer};
use crate::selling::waitlist::{join, preferences, refund_seats, sold_out};

const MONTH: u64 = 30 * 86_400_000;

fn erase(fixture: &mut Fixture, organization: OrganizationId, email: &str, after: OrderId) -> Option<OrderId> {
    let erase = Command::EraseBuyer(EraseBuyer { organization, email: email.into(), after });
    let Ok(Reply::Erased { upto }) = fixture.must(erase).reply else { panic!("nothing was erased") };
    upto
}

/// The e-mail addresses of an order's buyer and of the holders of its transferred tickets.
fn addresses(state: &State, order: u128) -> (&str, Vec<&str>) {
    let order = state.order(OrderId(order)).unwrap();
    let holders = order.tickets.iter().filter_map(|ticket| ticket.holder.as_ref()).map(|holder| &*holder.email);
    (&order.buyer.email, holders.collect())
}

fn set_retention(fixture: &mut Fixture, months: Option<u8>) {
    fixture.must(Command::SetRetention(SetRetention { organization: SHOP, months }));
}

#[test]
fn erasing_removes_an_address_everywhere_and_keeps_the_tickets() {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, 1, showtime, &[0, 1], "ada@x.org");
    buy(&mut fixture, 2, showtime, &[2, 3], "cy@x.org");
    transfer(&mut fixture, 1, 1, "ben@x.org");
    transfer(&mut fixture, 2, 0, "Ada@X.org");
    transfer(&mut fixture, 2, 1, "dan@x.org");
    let before = fixture.state.order(OrderId(1)).unwrap().clone();
    assert_eq!(erase(&mut fixture, SHOP, " ADA@x.org", OrderId(0)), None);
    assert_eq!(addresses(&fixture.state, 1), ("", vec!["ben@x.org"]));
    assert_eq!(addresses(&fixture.state, 2), ("cy@x.org", vec!["", "dan@x.org"]));
    assert_eq!(fixture.state.orders_of_address("ada@x.org").count(), 0);
    let after = fixture.state.order(OrderId(1)).unwrap();
    assert_eq!((after.total, after.state, after.received()), (before.total, before.state, before.received()));
    assert!(after.tickets.iter().all(booking::selling::orders::Ticket::is_valid));
    assert_eq!(after.history.last().unwrap().2, OrderStep::BuyerErased);
    assert_eq!(fixture.state.messages_of_order(OrderId(1)).filter(|message| &*message.to == "ada@x.org").count(), 0);
    // Erasing again changes nothing and adds no second history step.
    let version = after.version;
    erase(&mut fixture, SHOP, "ada@x.org", OrderId(0));
    assert_eq!(fixture.state.order(OrderId(1)).unwrap().version, version);
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

/// Everybody to whom the outbox has a message, sorted.
fn outbox_recipients(state: &State) -> Vec<&str> {
    let mut all: Vec<&str> = state.messages_from(MessageId(0)).map(|message| &*message.to).collect();
    all.sort_unstable();
    all.dedup();
    all
}

#[test]
fn erasing_removes_the_messages_to_past_and_present_ticket_holders() {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, 1, showtime, &[0], "ada@x.org");
    transfer(&mut fixture, 1, 0, "ben@x.org");
    transfer(&mut fixture, 1, 0, "Cy@x.org");
    erase(&mut fixture, SHOP, "ben@x.org", OrderId(0));
    assert_eq!(outbox_recipients(&fixture.state), ["Cy@x.org", "ada@x.org"]);
    erase(&mut fixture, SHOP, "cy@x.org", OrderId(0));
    assert_eq!(outbox_recipients(&fixture.state), ["ada@x.org"]);
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn erasing_a_buyer_removes_the_messages_to_their_earlier_address() {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, 1, showtime, &[0, 1], "ada@typo.org");
    transfer(&mut fixture, 1, 0, "ben@x.org");
    fixture.must(Command::UpdateOrder(Box::new(UpdateOrder {
        order: OrderId(1),
        organization: Some(SHOP),
        expected: None,
        name: None,
        email: Some("ada@x.org".into()),
        phone: None,
        sms_phone: booking::Added(None),
        language: None,
        note: None,
        answers: Vec::new(),
    })));
    erase(&mut fixture, SHOP, "ada@x.org", OrderId(0));
    assert_eq!(outbox_recipients(&fixture.state), ["ben@x.org"]);
}

#[test]
fn erasing_reaches_finished_waitlist_entries_and_their_text_messages() {
    let (mut fixture, showtime) = sold_out();
    join(&mut fixture, 1, showtime, preferences(1));
    let (id, phone) = (ContactId::Entry(EntryId(1)), "+436641234567");
    let change = ContactChange::Phone(Some(phone.into()));
    fixture.must(Command::ChangeContact(Box::new(ChangeContact { id, organization: None, change })));
    refund_seats(&mut fixture, &[0]);
    fixture.must(Command::LeaveWaitlist(LeaveWaitlist { id: EntryId(1), organization: None }));
    let theirs = |state: &State| {
        outbox_recipients(state).into_iter().filter(|to| *to == "1@example.org" || to.contains(phone)).count()
    };
    assert_eq!(theirs(&fixture.state), 2);
    erase(&mut fixture, SHOP, "1@example.org", OrderId(0));
    assert_eq!(theirs(&fixture.state), 0);
    assert!(fixture.state.entry(EntryId(1)).unwrap().buyer.email.is_empty() && fixture.state.contact(id).is_none());
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

#[test]
fn erasing_requires_a_known_organization_and_an_address() {
    let (mut fixture, showtime) = showtime_fixture(2);
    buy(&mut fixture, 1, showtime, &[0], "");
    let erase_command = |organization, email: &str| {
        Command::EraseBuyer(EraseBuyer { organization, email: email.into(), after: OrderId(0) })
    };
    assert!(matches!(fixture.apply(erase_command(SHOP, " "), None).reply, Err(Rejection::Violating(_))));
    assert!(matches!(
        fixture.apply(erase_command(OrganizationId(9), "a@b.cd"), None).reply,
        Err(Rejection::NotFound(_))
    ));
}

#[test]
fn many_orders_are_erased_in_batches() {
    let orders = ORDERS_REWRITTEN_MAX as u128 + 3;
    let (mut fixture, showtime) = showtime_fixture(orders as u32);
    for id in 1..=orders {
        buy(&mut fixture, id, showtime, &[id as u32 - 1], "ada@x.org");
    }
    let upto = erase(&mut fixture, SHOP, "ada@x.org", OrderId(0));
    assert_eq!(upto, Some(OrderId(ORDERS_REWRITTEN_MAX as u128)));
    assert_eq!(fixture.state.orders_of_address("ada@x.org").count(), 3);
    assert_eq!(erase(&mut fixture, SHOP, "ada@x.org", upto.unwrap()), None);
    assert_eq!(fixture.state.orders_of_address("ada@x.org").count(), 0);
}

#[test]
fn buyers_are_erased_when_retention_after_their_last_show_ends() {
    let (mut fixture, first) = showtime_fixture(10);
    let mut later = fixture.state.showtime(first).unwrap().details.clone();
    later.starts_at_ms += MONTH;
    later.ends_at_ms = None;
    let event = fixture.state.showtime(first).unwrap().event;
    let second = ShowtimeId(2);
    let create = booking::command::CreateShowtime { id: second, organization: SHOP, event, details: later, plan: None };
    fixture.must(Command::CreateShowtime(create.into()));
    buy(&mut fixture, 1, first, &[0], "ada@x.org");
    buy(&mut fixture, 2, second, &[0], "ben@x.org");
    // One order for both shows.
    fixture.must(crate::fixture::place_hold(31, first, booking::ids::PlanId(1), &[4]));
    fixture.must(crate::fixture::place_hold(32, second, booking::ids::PlanId(1), &[4]));
    fixture.must(Command::PlaceOrder(Box::new(PlaceOrder {
        organization: Some(SHOP),
        ..plain_order(
            OrderId(3),
            vec![booking::ids::HoldId(31), booking::ids::HoldId(32)],
            Buyer { email: "cy@x.org".into(), ..Buyer::default() },
            booking::command::Pay::Cash,
        )
    })));
    let buyers = |fixture: &Fixture| [1, 2, 3].map(|id| addresses(&fixture.state, id).0.to_owned());
    assert!(matches!(
        fixture.apply(Command::SetRetention(SetRetention { organization: SHOP, months: Some(0) }), None).reply,
        Err(Rejection::Violating(_))
    ));
    set_retention(&mut fixture, Some(2));
    assert_eq!(fixture.state.retention_months(SHOP), Some(2));
    advance_to(&mut fixture, SHOW_START_MS + 2 * MONTH - 1);
    assert_eq!(buyers(&fixture), ["ada@x.org", "ben@x.org", "cy@x.org"]);
    advance_to(&mut fixture, SHOW_START_MS + 2 * MONTH);
    assert_eq!(buyers(&fixture), ["", "ben@x.org", "cy@x.org"]);
    // A reloaded state continues from the same point.
    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    fixture.state = loader.finish().unwrap();
    advance_to(&mut fixture, SHOW_START_MS + 3 * MONTH);
    assert_eq!(buyers(&fixture), ["", "", ""]);
    set_retention(&mut fixture, None);
    assert_eq!((fixture.state.retention_months(SHOP), fixture.state.next_due_ms()), (None, None));
}
