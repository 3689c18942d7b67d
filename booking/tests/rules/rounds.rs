//! Reminders, thanks, and what staff write: who is told, once, whoever leads.

use booking::admission::{Holder, Way};
use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::command::{
    Pay, PlaceOrder, RefundOrder, ReportLetter, ScanTicket, SendMessage, SetMessages, StopMessage, TransferTicket,
    UpdateShowtime,
};
use booking::ids::{HoldId, MailId, OrderId, OrganizationId, PlanId, RefundId, RoundId, ShowtimeId, VenueId};
use booking::limits::{JUST_TOLD_MS, MESSAGES_PER_SHOWTIME_MAX, THANKED_AFTER_MS, TOLD_PER_TICK_MAX};
use booking::orders::Buyer;
use booking::rounds::{Audience, Course, Message, Settings};
use booking::{Added, Command, Loader, Rejection, Reply, State, Thing, invariants};

use super::house::{CURTAIN_MS, House, MIDNIGHT_MS, RowOf, SHOP, place_hold, plan};

const PLAN: PlanId = PlanId(1);
const HOUR: u64 = 3_600_000;
const DAY: u64 = 24 * HOUR;

/// Rows A and B of so many seats, front and back.
pub(crate) fn open(seats: u32) -> (House, ShowtimeId) {
    let rows = [("stalls", "A", "front"), ("circle", "B", "back")];
    let rows =
        rows.map(|(section, label, category)| RowOf { section, label, seats, category, gap: None, special: &[] });
    let mut house = House::new();
    let showtime = house.open(1, &plan(PLAN, (SHOP, VenueId(1)), &rows, &[]));
    house.must(Command::Tick);
    (house, showtime)
}

/// Somebody buys seats at the box office and leaves an address.
pub(crate) fn buy(house: &mut House, id: u128, showtime: ShowtimeId, seats: &[u32], email: &str) {
    house.must(place_hold(id, showtime, PLAN, seats));
    house.must(Command::PlaceOrder(Box::new(PlaceOrder {
        id: OrderId(id),
        organization: Some(SHOP),
        holds: vec![HoldId(id)],
        buyer: Buyer { email: email.into(), ..Buyer::default() },
        pay: Pay::Cash,
        voucher: None,
        answers: Vec::new(),
        beyond_limit: false,
    })));
}

/// Lets everything happen that is due at a time, in ms.
pub(crate) fn at(house: &mut House, now_ms: u64) {
    house.now_ms = now_ms;
    house.must(Command::Tick);
    while house.state.next_due_ms().is_some_and(|due_ms| due_ms <= now_ms) {
        house.must(Command::Tick);
    }
    assert_eq!(invariants::check(&house.state), Vec::<String>::new());
}

/// Who was written to in rounds so far, in the order of the e-mails.
fn told(state: &State) -> Vec<String> {
    let of_rounds = state.mails(MailId(0)).filter(|mail| mail.letter.notice().is_some());
    of_rounds.map(|mail| mail.to.to_string()).collect()
}

fn change(house: &mut House, id: ShowtimeId, with: impl FnOnce(&mut ShowtimeDetails)) {
    let showtime = house.state.showtime(id).unwrap().clone();
    let mut details = showtime.details.clone();
    with(&mut details);
    let update = UpdateShowtime { organization: SHOP, id, expected: showtime.version, details };
    house.must(Command::UpdateShowtime(update.into()));
}

fn set(house: &mut House, reminder_hours: u16, thanks: bool) {
    let settings = Settings { reminder_hours, doors_minutes: 0, thanks };
    house.must(Command::SetMessages(SetMessages { organization: SHOP, settings }));
}

fn refund(house: &mut House, order: u128) {
    house.must(Command::RefundOrder(Box::new(RefundOrder {
        id: RefundId(order),
        order: OrderId(order),
        organization: Some(SHOP),
        tickets: Vec::new(),
        keeps_fees: false,
        reason: "".into(),
        gift: Added(None),
    })));
}

pub(crate) fn transfer(house: &mut House, order: u128, nth: usize, email: &str) {
    let ticket = house.state.order(OrderId(order)).unwrap().tickets[nth].id;
    let holder = Holder { name: "Ben".into(), email: email.into() };
    house.must(Command::TransferTicket(Box::new(TransferTicket { organization: None, ticket, holder })));
}

fn sending(id: u128, showtime: ShowtimeId, audience: Audience) -> Command {
    let message = Message { subject: "Doors".into(), text: "We open late.".into(), audience, people: 1 };
    Command::SendMessage(Box::new(SendMessage { id: RoundId(id), organization: SHOP, showtime, message }))
}

#[test]
fn people_are_reminded_a_day_ahead_once_and_each_of_their_own_tickets() {
    let (mut house, showtime) = open(10);
    buy(&mut house, 1, showtime, &[0, 1], "ada@x.org");
    buy(&mut house, 2, showtime, &[2], "Ada@X.org ");
    buy(&mut house, 3, showtime, &[3], "cy@x.org");
    buy(&mut house, 4, showtime, &[4], "dan@x.org");
    buy(&mut house, 5, showtime, &[5], "");
    transfer(&mut house, 1, 1, "ben@x.org");
    // All that Cy had.
    transfer(&mut house, 3, 0, "eve@x.org");
    refund(&mut house, 4);
    at(&mut house, CURTAIN_MS - DAY - JUST_TOLD_MS + 1);
    buy(&mut house, 6, showtime, &[6], "late@x.org");
    assert_eq!((told(&house.state).len(), house.state.next_due_ms()), (0, Some(CURTAIN_MS - DAY)));
    at(&mut house, CURTAIN_MS - DAY);
    assert_eq!(told(&house.state), ["ada@x.org", "ben@x.org", "eve@x.org"]);
    at(&mut house, CURTAIN_MS - HOUR);
    assert_eq!(told(&house.state).len(), 3);
    assert!(house.state.rounds_of(showtime).next().is_none(), "nothing is kept of it");
}

#[test]
fn nobody_is_reminded_of_what_does_not_take_place_and_a_new_date_is_a_new_reminder() {
    let (mut house, showtime) = open(10);
    buy(&mut house, 1, showtime, &[0], "ada@x.org");
    change(&mut house, showtime, |details| details.state = ShowtimeState::Postponed);
    at(&mut house, CURTAIN_MS - DAY);
    assert_eq!(told(&house.state).len(), 0);
    let later = CURTAIN_MS + 10 * DAY;
    change(&mut house, showtime, |details| {
        (details.state, details.starts_at_ms) = (ShowtimeState::OnSale, later);
    });
    at(&mut house, later - DAY - 1);
    assert_eq!(told(&house.state).len(), 0);
    at(&mut house, later - DAY);
    assert_eq!(told(&house.state).len(), 1);
    // Moved by an hour on the last day: the e-mail about that says all.
    change(&mut house, showtime, |details| details.starts_at_ms += HOUR);
    at(&mut house, later - 1);
    assert_eq!(told(&house.state).len(), 1);
    change(&mut house, showtime, |details| details.starts_at_ms += 10 * DAY);
    at(&mut house, later + HOUR + 9 * DAY);
    assert_eq!(told(&house.state).len(), 2, "another date, another reminder");
    change(&mut house, showtime, |details| details.starts_at_ms += 10 * DAY);
    change(&mut house, showtime, |details| details.state = ShowtimeState::Cancelled);
    at(&mut house, later + 20 * DAY);
    assert_eq!(told(&house.state).len(), 2);
}

#[test]
fn staff_say_when_and_what_is_turned_on_later_does_not_catch_up() {
    let (mut house, showtime) = open(10);
    buy(&mut house, 1, showtime, &[0], "ada@x.org");
    set(&mut house, 0, false);
    at(&mut house, CURTAIN_MS - 20 * HOUR);
    set(&mut house, 24, false);
    at(&mut house, CURTAIN_MS - 19 * HOUR);
    assert_eq!(told(&house.state).len(), 0, "its time was yesterday");

    let (mut house, showtime) = open(10);
    buy(&mut house, 1, showtime, &[0], "ada@x.org");
    at(&mut house, CURTAIN_MS - 40 * HOUR);
    set(&mut house, 48, false);
    at(&mut house, CURTAIN_MS - 40 * HOUR);
    assert_eq!(told(&house.state).len(), 1, "it is within two days");
    set(&mut house, 24, false);
    at(&mut house, CURTAIN_MS - 1);
    assert_eq!(told(&house.state).len(), 1, "nobody is told twice");

    for settings in [(337, 0), (24, 361)] {
        let settings = Settings { reminder_hours: settings.0, doors_minutes: settings.1, thanks: false };
        let command = Command::SetMessages(SetMessages { organization: SHOP, settings });
        assert!(matches!(house.apply(command, None).reply, Err(Rejection::Violating(_))));
    }
}

#[test]
fn whoever_had_a_ticket_is_thanked_the_day_after_if_the_house_wants_that() {
    for thanks in [false, true] {
        let (mut house, showtime) = open(10);
        set(&mut house, 0, thanks);
        buy(&mut house, 1, showtime, &[0], "ada@x.org");
        buy(&mut house, 2, showtime, &[1], "ben@x.org");
        refund(&mut house, 2);
        at(&mut house, CURTAIN_MS + THANKED_AFTER_MS - 1);
        assert_eq!(told(&house.state).len(), 0);
        at(&mut house, CURTAIN_MS + THANKED_AFTER_MS);
        at(&mut house, CURTAIN_MS + 2 * THANKED_AFTER_MS);
        assert_eq!(told(&house.state), if thanks { vec!["ada@x.org"] } else { vec![] });
    }
}

#[test]
fn staff_write_to_everybody_a_section_a_price_or_those_who_are_not_in() {
    let (mut house, showtime) = open(10);
    buy(&mut house, 1, showtime, &[0, 10], "ada@x.org");
    buy(&mut house, 2, showtime, &[1], "ada@x.org");
    buy(&mut house, 3, showtime, &[11], "ben@x.org");
    let ticket = house.state.order(OrderId(3)).unwrap().tickets[0].id;
    let (organization, gate) = (SHOP, "North".into());
    let scan = ScanTicket { organization, showtime, ticket, generation: 0, way: Way::In, gate, at_ms: None };
    house.must(Command::ScanTicket(scan));
    let now_ms = MIDNIGHT_MS;
    for (id, audience, people) in [
        (1, Audience::Everybody, vec!["ada@x.org", "ben@x.org"]),
        (2, Audience::Section("stalls".into()), vec!["ada@x.org"]),
        (3, Audience::Tier("back".into()), vec!["ada@x.org", "ben@x.org"]),
        (4, Audience::NotScanned, vec!["ada@x.org"]),
    ] {
        let before = told(&house.state).len();
        assert_eq!(house.must(sending(id, showtime, audience.clone())).reply, Ok(Reply::Message(RoundId(id))));
        at(&mut house, now_ms);
        assert_eq!(told(&house.state)[before..], people, "{audience:?}");
        let round = house.state.round(RoundId(id)).unwrap();
        assert_eq!((round.course, round.written as usize), (Course::Written { at_ms: now_ms }, people.len()));
        let mut counted: Vec<_> = house.state.guests(showtime);
        counted.retain(|guest| audience.takes(guest));
        counted.dedup_by_key(|guest| guest.to);
        assert_eq!(counted.len(), people.len(), "what is counted before is what is written");
    }
    assert_eq!(house.state.rounds_of(showtime).count(), 4, "what was sent stays listed");
}

#[test]
fn messages_that_nobody_could_read_or_get_are_refused() {
    let (mut house, showtime) = open(10);
    let with = |change: &dyn Fn(&mut SendMessage)| {
        let Command::SendMessage(mut c) = sending(1, showtime, Audience::Everybody) else { unreachable!() };
        change(&mut c);
        Command::SendMessage(c)
    };
    for wrong in [
        with(&|c| c.message.subject = " ".into()),
        with(&|c| c.message.subject = "a\r\nBcc: b".into()),
        with(&|c| c.message.text = "\n".into()),
        with(&|c| c.message.text = "x".repeat(5_001).into()),
    ] {
        assert!(matches!(house.apply(wrong, None).reply, Err(Rejection::Violating(_))));
    }
    for (wrong, thing) in [
        (with(&|c| c.organization = OrganizationId(9)), Thing::Showtime),
        (with(&|c| c.message.audience = Audience::Section("no such".into())), Thing::Section),
        (with(&|c| c.message.audience = Audience::Tier("no such".into())), Thing::Tier),
        (Command::StopMessage(StopMessage { organization: SHOP, id: RoundId(7) }), Thing::Letter),
    ] {
        assert_eq!(house.apply(wrong, None).reply, Err(Rejection::NotFound(thing)));
    }
    for id in 1..=MESSAGES_PER_SHOWTIME_MAX as u128 {
        house.must(sending(id, showtime, Audience::Everybody));
    }
    assert!(matches!(
        house.apply(sending(99, showtime, Audience::Everybody), None).reply,
        Err(Rejection::Conflicting(_))
    ));
    let mut old = House::new_under(2);
    assert!(matches!(old.apply(sending(1, showtime, Audience::Everybody), None).reply, Err(Rejection::Conflict(_))));
}

/// The state as the next leader has it: made of its records.
fn reloaded(state: &State) -> State {
    let mut loader = Loader::new();
    state.records(&mut |key, record| loader.put(key, record).unwrap());
    loader.finish().unwrap()
}

/// So many buyers that it takes several ticks; every third bought twice.
fn crowd() -> (House, ShowtimeId, usize) {
    let buyers = 2 * TOLD_PER_TICK_MAX + 50;
    let (mut house, showtime) = open(buyers as u32);
    for n in 0..buyers {
        buy(&mut house, 1 + n as u128, showtime, &[n as u32], &format!("{n}@x.org"));
    }
    for n in (0..buyers).step_by(3) {
        buy(&mut house, 1_000 + n as u128, showtime, &[(buyers + n) as u32], &format!("{n}@X.org"));
    }
    (house, showtime, buyers)
}

#[test]
fn a_leader_that_fails_in_the_midst_leaves_nobody_out_and_tells_nobody_twice() {
    for is_message in [true, false] {
        let (mut house, showtime, buyers) = crowd();
        if is_message {
            house.must(sending(1, showtime, Audience::Everybody));
        } else {
            house.now_ms = CURTAIN_MS - DAY;
        }
        let (mut ticks, mut stays) = (0, house.clone());
        while house.state.next_due_ms().is_some_and(|due_ms| due_ms <= house.now_ms) {
            house.must(Command::Tick);
            ticks += 1;
            let before = told(&house.state).len();
            assert!(before <= ticks * TOLD_PER_TICK_MAX, "a tick writes too many");
            house.state = reloaded(&house.state);
            assert_eq!(invariants::check(&house.state), Vec::<String>::new());
        }
        let mut people = told(&house.state);
        people.sort_unstable();
        people.dedup();
        assert_eq!((people.len(), told(&house.state).len()), (buyers, buyers));
        assert!(ticks > 2, "all were told at once");
        // Nobody would have noticed.
        let now_ms = stays.now_ms;
        at(&mut stays, now_ms);
        assert_eq!(told(&stays.state), told(&house.state));
        assert_eq!(stays.state.digest(), house.state.digest());
    }
}

#[test]
fn a_message_is_stopped_and_what_was_not_sent_is_taken_back() {
    let (mut house, showtime, buyers) = crowd();
    house.must(sending(1, showtime, Audience::Everybody));
    house.must(Command::Tick);
    let first: Vec<MailId> =
        house.state.mails(MailId(0)).filter(|mail| mail.letter.notice().is_some()).map(|m| m.id).collect();
    for id in &first[..10] {
        house.must(Command::ReportLetter(ReportLetter { id: *id, failed: None }));
    }
    let stop = |organization| Command::StopMessage(StopMessage { organization, id: RoundId(1) });
    assert_eq!(house.apply(stop(OrganizationId(9)), None).reply, Err(Rejection::NotFound(Thing::Letter)));
    house.must(stop(SHOP));
    house.state = reloaded(&house.state);
    at(&mut house, MIDNIGHT_MS);
    let round = house.state.round(RoundId(1)).unwrap();
    assert_eq!((round.course, round.written), (Course::Stopped { at_ms: MIDNIGHT_MS }, 10));
    assert_eq!(told(&house.state).len(), 10);
    house.must(stop(SHOP));
    assert!(!house.state.round(RoundId(1)).unwrap().is_under_way(), "it is stopped already");

    // All are written, and the mail server is slow.
    house.must(sending(2, showtime, Audience::Everybody));
    at(&mut house, MIDNIGHT_MS);
    assert_eq!(house.state.deliveries(RoundId(2)).waiting as usize, buyers);
    house.must(Command::StopMessage(StopMessage { organization: SHOP, id: RoundId(2) }));
    at(&mut house, MIDNIGHT_MS);
    assert_eq!((house.state.deliveries(RoundId(2)).waiting, told(&house.state).len()), (0, 10));
}
