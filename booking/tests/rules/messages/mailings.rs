//! Mailings (reminders, thank-you messages and staff announcements): each recipient gets one message, even if the
//! leader changes.

use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::command::{
    Pay, PlaceOrder, RefundOrder, ReportMessage, ScanTicket, SendAnnouncement, SetMessages, StopAnnouncement,
    TransferTicket, UpdateShowtime,
};
use booking::ids::{HoldId, MailingId, MessageId, OrderId, OrganizationId, PlanId, RefundId, ShowtimeId, VenueId};
use booking::limits::{ANNOUNCEMENTS_PER_SHOWTIME_MAX, MESSAGES_PER_TICK_MAX, RECENTLY_NOTIFIED_MS, THANKS_DELAY_MS};
use booking::messages::mailings::{Announcement, Audience, MailingStatus, Settings};
use booking::selling::door::{Direction, Holder};
use booking::selling::orders::Buyer;
use booking::state::invariants;
use booking::{Added, Command, Loader, Rejection, Reply, Resource, State};

use crate::fixture::{Fixture, MIDNIGHT_MS, RowSpec, SHOP, SHOW_START_MS, place_hold, plain_order, plan};

const PLAN: PlanId = PlanId(1);
const HOUR: u64 = 3_600_000;
const DAY: u64 = 24 * HOUR;

/// A showtime with a front row A and a back row B, of `seats` seats each.
pub(crate) fn showtime_fixture(seats: u32) -> (Fixture, ShowtimeId) {
    let rows = [("stalls", "A", "front"), ("circle", "B", "back")];
    let rows =
        rows.map(|(section, label, category)| RowSpec { section, label, seats, category, gap: None, special: &[] });
    let mut fixture = Fixture::new();
    let showtime = fixture.open(1, &plan(PLAN, SHOP, VenueId(1), &rows, &[]));
    fixture.must(Command::Tick);
    (fixture, showtime)
}

/// Sells seats at the box office to a buyer with the given e-mail address.
pub(crate) fn buy(fixture: &mut Fixture, id: u128, showtime: ShowtimeId, seats: &[u32], email: &str) {
    fixture.must(place_hold(id, showtime, PLAN, seats));
    fixture.must(Command::PlaceOrder(Box::new(PlaceOrder {
        organization: Some(SHOP),
        ..plain_order(OrderId(id), vec![HoldId(id)], Buyer { email: email.into(), ..Buyer::default() }, Pay::Cash)
    })));
}

/// Sets the clock and ticks until nothing is due.
pub(crate) fn advance_to(fixture: &mut Fixture, now_ms: u64) {
    fixture.now_ms = now_ms;
    fixture.must(Command::Tick);
    while fixture.state.next_due_ms().is_some_and(|due_ms| due_ms <= now_ms) {
        fixture.must(Command::Tick);
    }
    assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
}

/// The recipients of all mailings so far, in the order of their messages.
fn recipients(state: &State) -> Vec<String> {
    let from_mailings = state.messages_from(MessageId(0)).filter(|message| message.kind.mailing_item().is_some());
    from_mailings.map(|message| message.to.to_string()).collect()
}

pub(crate) fn update_showtime(fixture: &mut Fixture, id: ShowtimeId, edit: impl FnOnce(&mut ShowtimeDetails)) {
    let showtime = fixture.state.showtime(id).unwrap().clone();
    let mut details = showtime.details.clone();
    edit(&mut details);
    let update = UpdateShowtime { organization: SHOP, id, expected: showtime.version, details };
    fixture.must(Command::UpdateShowtime(update.into()));
}

fn configure(fixture: &mut Fixture, reminder_hours: u16, thanks: bool) {
    let settings = Settings { reminder_hours, doors_minutes: 0, thanks };
    fixture.must(Command::SetMessages(SetMessages { organization: SHOP, settings }));
}

fn refund(fixture: &mut Fixture, order: u128) {
    fixture.must(Command::RefundOrder(Box::new(RefundOrder {
        id: RefundId(order),
        order: OrderId(order),
        organization: Some(SHOP),
        tickets: Vec::new(),
        keeps_fees: false,
        reason: "".into(),
        gift: Added(None),
        lines: Added(None),
        donate_to: Added(None),
    })));
}

pub(crate) fn transfer(fixture: &mut Fixture, order: u128, nth: usize, email: &str) {
    let ticket = fixture.state.order(OrderId(order)).unwrap().tickets[nth].id;
    let holder = Holder { name: "Ben".into(), email: email.into() };
    fixture.must(Command::TransferTicket(Box::new(TransferTicket {
        organization: Some(SHOP),
        ticket,
        holder,
        unless_transferred: Added(None),
    })));
}

fn announce(id: u128, showtime: ShowtimeId, audience: Audience) -> Command {
    let message = Announcement {
        subject: "Doors".into(),
        text: "We open late.".into(),
        audience,
        recipient_count: 1,
        further_showtimes: Added(None),
    };
    Command::SendAnnouncement(Box::new(SendAnnouncement {
        id: MailingId(id),
        organization: SHOP,
        showtime,
        announcement: message,
    }))
}

#[test]
fn each_ticket_holder_is_reminded_once_a_day_ahead() {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, 1, showtime, &[0, 1], "ada@x.org");
    buy(&mut fixture, 2, showtime, &[2], "Ada@X.org ");
    buy(&mut fixture, 3, showtime, &[3], "cy@x.org");
    buy(&mut fixture, 4, showtime, &[4], "dan@x.org");
    buy(&mut fixture, 5, showtime, &[5], "");
    transfer(&mut fixture, 1, 1, "ben@x.org");
    // Cy transfers their only ticket, so the reminder goes to Eve instead.
    transfer(&mut fixture, 3, 0, "eve@x.org");
    refund(&mut fixture, 4);
    advance_to(&mut fixture, SHOW_START_MS - DAY - RECENTLY_NOTIFIED_MS + 1);
    buy(&mut fixture, 6, showtime, &[6], "late@x.org");
    assert_eq!((recipients(&fixture.state).len(), fixture.state.next_due_ms()), (0, Some(SHOW_START_MS - DAY)));
    advance_to(&mut fixture, SHOW_START_MS - DAY);
    assert_eq!(recipients(&fixture.state), ["ada@x.org", "ben@x.org", "eve@x.org"]);
    advance_to(&mut fixture, SHOW_START_MS - HOUR);
    assert_eq!(recipients(&fixture.state).len(), 3);
    assert!(fixture.state.mailings_of(showtime).next().is_none(), "nothing is kept of it");
}

#[test]
fn called_off_shows_get_no_reminder_and_a_new_date_gets_a_new_one() {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, 1, showtime, &[0], "ada@x.org");
    update_showtime(&mut fixture, showtime, |details| details.state = ShowtimeState::Postponed);
    advance_to(&mut fixture, SHOW_START_MS - DAY);
    assert_eq!(recipients(&fixture.state).len(), 0);
    let later = SHOW_START_MS + 10 * DAY;
    update_showtime(&mut fixture, showtime, |details| {
        (details.state, details.starts_at_ms) = (ShowtimeState::OnSale, later);
    });
    advance_to(&mut fixture, later - DAY - 1);
    assert_eq!(recipients(&fixture.state).len(), 0);
    advance_to(&mut fixture, later - DAY);
    assert_eq!(recipients(&fixture.state).len(), 1);
    // The show moves by an hour on the last day. The message about that change replaces a second reminder.
    update_showtime(&mut fixture, showtime, |details| details.starts_at_ms += HOUR);
    advance_to(&mut fixture, later - 1);
    assert_eq!(recipients(&fixture.state).len(), 1);
    update_showtime(&mut fixture, showtime, |details| details.starts_at_ms += 10 * DAY);
    advance_to(&mut fixture, later + HOUR + 9 * DAY);
    assert_eq!(recipients(&fixture.state).len(), 2, "another date, another reminder");
    update_showtime(&mut fixture, showtime, |details| details.starts_at_ms += 10 * DAY);
    update_showtime(&mut fixture, showtime, |details| details.state = ShowtimeState::Cancelled);
    advance_to(&mut fixture, later + 20 * DAY);
    assert_eq!(recipients(&fixture.state).len(), 2);
}

#[test]
fn reminder_time_is_configurable_and_missed_reminders_are_not_sent() {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, 1, showtime, &[0], "ada@x.org");
    configure(&mut fixture, 0, false);
    advance_to(&mut fixture, SHOW_START_MS - 20 * HOUR);
    configure(&mut fixture, 24, false);
    advance_to(&mut fixture, SHOW_START_MS - 19 * HOUR);
    assert_eq!(recipients(&fixture.state).len(), 0, "its time was yesterday");

    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, 1, showtime, &[0], "ada@x.org");
    advance_to(&mut fixture, SHOW_START_MS - 40 * HOUR);
    configure(&mut fixture, 48, false);
    advance_to(&mut fixture, SHOW_START_MS - 40 * HOUR);
    assert_eq!(recipients(&fixture.state).len(), 1, "it is within two days");
    configure(&mut fixture, 24, false);
    advance_to(&mut fixture, SHOW_START_MS - 1);
    assert_eq!(recipients(&fixture.state).len(), 1, "nobody is told twice");

    for settings in [(337, 0), (24, 361)] {
        let settings = Settings { reminder_hours: settings.0, doors_minutes: settings.1, thanks: false };
        let command = Command::SetMessages(SetMessages { organization: SHOP, settings });
        assert!(matches!(fixture.apply(command, None).reply, Err(Rejection::Violating(_))));
    }
}

#[test]
fn ticket_holders_are_thanked_the_day_after_if_enabled() {
    for thanks in [false, true] {
        let (mut fixture, showtime) = showtime_fixture(10);
        configure(&mut fixture, 0, thanks);
        buy(&mut fixture, 1, showtime, &[0], "ada@x.org");
        buy(&mut fixture, 2, showtime, &[1], "ben@x.org");
        refund(&mut fixture, 2);
        advance_to(&mut fixture, SHOW_START_MS + THANKS_DELAY_MS - 1);
        assert_eq!(recipients(&fixture.state).len(), 0);
        advance_to(&mut fixture, SHOW_START_MS + THANKS_DELAY_MS);
        advance_to(&mut fixture, SHOW_START_MS + 2 * THANKS_DELAY_MS);
        assert_eq!(recipients(&fixture.state), if thanks { vec!["ada@x.org"] } else { vec![] });
    }
}

#[test]
fn announcement_goes_to_everybody_a_section_a_tier_or_unscanned_tickets() {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, 1, showtime, &[0, 10], "ada@x.org");
    buy(&mut fixture, 2, showtime, &[1], "ada@x.org");
    buy(&mut fixture, 3, showtime, &[11], "ben@x.org");
    let ticket = fixture.state.order(OrderId(3)).unwrap().tickets[0].id;
    let (organization, gate) = (SHOP, "North".into());
    let scan =
        ScanTicket { organization, showtime, ticket, generation: 0, direction: Direction::In, gate, at_ms: None };
    fixture.must(Command::ScanTicket(scan));
    let now_ms = MIDNIGHT_MS;
    for (id, audience, people) in [
        (1, Audience::Everybody, vec!["ada@x.org", "ben@x.org"]),
        (2, Audience::Section("stalls".into()), vec!["ada@x.org"]),
        (3, Audience::Tier("back".into()), vec!["ada@x.org", "ben@x.org"]),
        (4, Audience::NotScanned, vec!["ada@x.org"]),
    ] {
        let before = recipients(&fixture.state).len();
        assert_eq!(fixture.must(announce(id, showtime, audience.clone())).reply, Ok(Reply::Mailing(MailingId(id))));
        advance_to(&mut fixture, now_ms);
        assert_eq!(recipients(&fixture.state)[before..], people, "{audience:?}");
        let mailing = fixture.state.mailing(MailingId(id)).unwrap();
        assert_eq!(
            (mailing.status, mailing.written as usize),
            (MailingStatus::Written { at_ms: now_ms }, people.len())
        );
        let mut counted: Vec<_> = fixture.state.recipients(showtime);
        counted.retain(|guest| audience.includes(guest));
        counted.dedup_by_key(|guest| guest.to);
        assert_eq!(counted.len(), people.len(), "what is counted before is what is written");
    }
    assert_eq!(fixture.state.mailings_of(showtime).count(), 4, "what was sent stays listed");
}

#[test]
fn invalid_announcements_are_rejected() {
    let (mut fixture, showtime) = showtime_fixture(10);
    let with = |change: &dyn Fn(&mut SendAnnouncement)| {
        let Command::SendAnnouncement(mut c) = announce(1, showtime, Audience::Everybody) else { unreachable!() };
        change(&mut c);
        Command::SendAnnouncement(c)
    };
    for wrong in [
        with(&|c| c.announcement.subject = " ".into()),
        with(&|c| c.announcement.subject = "a\r\nBcc: b".into()),
        with(&|c| c.announcement.text = "\n".into()),
        with(&|c| c.announcement.text = "x".repeat(5_001).into()),
    ] {
        assert!(matches!(fixture.apply(wrong, None).reply, Err(Rejection::Violating(_))));
    }
    for (wrong, resource) in [
        (with(&|c| c.organization = OrganizationId(9)), Resource::Showtime),
        (with(&|c| c.announcement.audience = Audience::Section("no such".into())), Resource::Section),
        (with(&|c| c.announcement.audience = Audience::Tier("no such".into())), Resource::Tier),
        (Command::StopAnnouncement(StopAnnouncement { organization: SHOP, id: MailingId(7) }), Resource::Message),
    ] {
        assert_eq!(fixture.apply(wrong, None).reply, Err(Rejection::NotFound(resource)));
    }
    for id in 1..=ANNOUNCEMENTS_PER_SHOWTIME_MAX as u128 {
        fixture.must(announce(id, showtime, Audience::Everybody));
    }
    assert!(matches!(
        fixture.apply(announce(99, showtime, Audience::Everybody), None).reply,
        Err(Rejection::Conflicting(_))
    ));
    let mut old = Fixture::with_rules(2);
    assert!(matches!(old.apply(announce(1, showtime, Audience::Everybody), None).reply, Err(Rejection::Conflict(_))));
}

/// The state reloaded from its records, as a restarted leader would have it.
fn reloaded(state: &State) -> State {
    let mut loader = Loader::new();
    state.records(&mut |key, record| loader.put(key, record).unwrap());
    loader.finish().unwrap()
}

/// A showtime with enough buyers for a mailing to take several ticks. Every third buyer has two orders.
fn many_buyers() -> (Fixture, ShowtimeId, usize) {
    let buyers = 2 * MESSAGES_PER_TICK_MAX + 50;
    let (mut fixture, showtime) = showtime_fixture(buyers as u32);
    for n in 0..buyers {
        buy(&mut fixture, 1 + n as u128, showtime, &[n as u32], &format!("{n}@x.org"));
    }
    for n in (0..buyers).step_by(3) {
        buy(&mut fixture, 1_000 + n as u128, showtime, &[(buyers + n) as u32], &format!("{n}@X.org"));
    }
    (fixture, showtime, buyers)
}

#[test]
fn leader_change_during_a_mailing_skips_and_repeats_nobody() {
    for is_announcement in [true, false] {
        let (mut fixture, showtime, buyers) = many_buyers();
        if is_announcement {
            fixture.must(announce(1, showtime, Audience::Everybody));
        } else {
            fixture.now_ms = SHOW_START_MS - DAY;
        }
        let (mut ticks, mut uninterrupted) = (0, fixture.clone());
        while fixture.state.next_due_ms().is_some_and(|due_ms| due_ms <= fixture.now_ms) {
            fixture.must(Command::Tick);
            ticks += 1;
            let before = recipients(&fixture.state).len();
            assert!(before <= ticks * MESSAGES_PER_TICK_MAX, "a tick writes too many");
            fixture.state = reloaded(&fixture.state);
            assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
        }
        let mut people = recipients(&fixture.state);
        people.sort_unstable();
        people.dedup();
        assert_eq!((people.len(), recipients(&fixture.state).len()), (buyers, buyers));
        assert!(ticks > 2, "all were told at once");
        // The result is the same as without reloading.
        let now_ms = uninterrupted.now_ms;
        advance_to(&mut uninterrupted, now_ms);
        assert_eq!(recipients(&uninterrupted.state), recipients(&fixture.state));
        assert_eq!(uninterrupted.state.digest(), fixture.state.digest());
    }
}

#[test]
fn stopping_an_announcement_withdraws_its_unsent_messages() {
    let (mut fixture, showtime, buyers) = many_buyers();
    fixture.must(announce(1, showtime, Audience::Everybody));
    fixture.must(Command::Tick);
    let first: Vec<MessageId> = fixture
        .state
        .messages_from(MessageId(0))
        .filter(|message| message.kind.mailing_item().is_some())
        .map(|m| m.id)
        .collect();
    for id in &first[..10] {
        fixture.must(Command::ReportMessage(ReportMessage { id: *id, error: None }));
    }
    let stop = |organization| Command::StopAnnouncement(StopAnnouncement { organization, id: MailingId(1) });
    assert_eq!(fixture.apply(stop(OrganizationId(9)), None).reply, Err(Rejection::NotFound(Resource::Message)));
    fixture.must(stop(SHOP));
    fixture.state = reloaded(&fixture.state);
    advance_to(&mut fixture, MIDNIGHT_MS);
    let mailing = fixture.state.mailing(MailingId(1)).unwrap();
    assert_eq!((mailing.status, mailing.written), (MailingStatus::Stopped { at_ms: MIDNIGHT_MS }, 10));
    assert_eq!(recipients(&fixture.state).len(), 10);
    fixture.must(stop(SHOP));
    assert!(!fixture.state.mailing(MailingId(1)).unwrap().is_in_progress(), "it is stopped already");

    // This time all messages have been created, but the mail server has sent none yet.
    fixture.must(announce(2, showtime, Audience::Everybody));
    advance_to(&mut fixture, MIDNIGHT_MS);
    assert_eq!(fixture.state.deliveries(MailingId(2)).waiting as usize, buyers);
    fixture.must(Command::StopAnnouncement(StopAnnouncement { organization: SHOP, id: MailingId(2) }));
    advance_to(&mut fixture, MIDNIGHT_MS);
    assert_eq!((fixture.state.deliveries(MailingId(2)).waiting, recipients(&fixture.state).len()), (0, 10));
}
