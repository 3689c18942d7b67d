//! Sale alerts: who is notified that tickets go on sale and when, unsubscribing, and quiet hours.

use std::sync::Arc;

use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::command::rejection::Conflict;
use booking::command::{
    AskAlert, CreateOrganization, DeleteUser, ReportMessage, SetQuietHours, Subscribe, UpdateShowtime,
};
use booking::ids::{MessageId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::messages::consent::SubscriptionId;
use booking::messages::quiet::QuietHours;
use booking::messages::{DeliveryStatus, Message, MessageKind};
use booking::state::invariants;
use booking::{Command, Loader, Record, RecordKey, Rejection, Reply, limits};

use crate::fixture::{Fixture, MIDNIGHT_MS, RowSpec, SHOP, plan};
use crate::identity::accounts;
use crate::identity::accounts::ADA;

const SHOW: ShowtimeId = ShowtimeId(1);
const HOUR: u64 = 3_600_000;
const OPENS_MS: u64 = MIDNIGHT_MS + 20 * HOUR;

/// A fixture with a showtime whose sale opens in 20 hours.
fn announced() -> Fixture {
    let mut fixture = Fixture::new();
    let row = RowSpec { section: "stalls", label: "A", seats: 4, category: "front", gap: None, special: &[] };
    fixture.open(SHOW.0, &plan(PlanId(1), SHOP, VenueId(1), &[row], &[]));
    change(&mut fixture, |details| details.on_sale_from_ms = Some(OPENS_MS));
    fixture
}

fn change(fixture: &mut Fixture, change: impl FnOnce(&mut ShowtimeDetails)) {
    let showtime = fixture.state.showtime(SHOW).unwrap();
    let (expected, mut details) = (showtime.version, showtime.details.clone());
    change(&mut details);
    fixture.must(Command::UpdateShowtime(Box::new(UpdateShowtime { organization: SHOP, id: SHOW, expected, details })));
}

fn request_alert(email: &str) -> Command {
    Command::AskAlert(Box::new(AskAlert { showtime: SHOW, email: email.into(), language: Some("de".into()) }))
}

/// Advances time as a leader does, with a tick whenever something is due.
fn wait_until(fixture: &mut Fixture, until_ms: u64) {
    while let Some(due_ms) = fixture.state.next_due_ms().filter(|due_ms| *due_ms <= until_ms) {
        fixture.now_ms = fixture.now_ms.max(due_ms);
        fixture.must(Command::Tick);
        assert_eq!(invariants::check(&fixture.state), Vec::<String>::new());
    }
    fixture.now_ms = until_ms;
}

/// The recipient and time of each sale alert.
fn sent_alerts(fixture: &Fixture) -> Vec<(String, u64)> {
    let is_alert =
        |kind: &MessageKind| matches!(kind, MessageKind::SaleOpens(SHOW, Some(language)) if &**language == "de");
    let messages = fixture.state.messages_from(MessageId(0)).filter(|message| is_alert(&message.kind));
    messages.map(|message| (message.to.to_string(), message.created_at_ms)).collect()
}

#[test]
fn alert_is_sent_once_shortly_before_the_sale_opens() {
    let mut fixture = announced();
    let first = fixture.must(request_alert("ada@example.org")).reply;
    assert_eq!(fixture.must(request_alert("ADA@example.org")).reply, first, "nobody learns that she had asked");
    assert_eq!(fixture.state.alert_count(SHOW), 1);
    wait_until(&mut fixture, OPENS_MS - limits::ALERT_AHEAD_MS - 1);
    assert_eq!(sent_alerts(&fixture), []);
    wait_until(&mut fixture, OPENS_MS + HOUR);
    assert_eq!(sent_alerts(&fixture), [("ada@example.org".to_owned(), OPENS_MS - limits::ALERT_AHEAD_MS)]);
    assert_eq!(fixture.apply(request_alert("bob@example.org"), None).reply, Err(Conflict::AlreadyOnSale.into()));
}

#[test]
fn alerts_follow_changes_to_the_sale_start() {
    let mut fixture = announced();
    fixture.must(request_alert("ada@example.org"));
    change(&mut fixture, |details| details.on_sale_from_ms = Some(OPENS_MS + 5 * HOUR));
    wait_until(&mut fixture, OPENS_MS + HOUR);
    assert_eq!(sent_alerts(&fixture), []);
    change(&mut fixture, |details| details.state = ShowtimeState::Postponed);
    wait_until(&mut fixture, OPENS_MS + 9 * HOUR);
    assert_eq!(sent_alerts(&fixture), [], "nobody knows when");
    change(&mut fixture, |details| (details.state, details.on_sale_from_ms) = (ShowtimeState::OnSale, None));
    let now_ms = fixture.now_ms;
    wait_until(&mut fixture, now_ms + 1);
    assert_eq!(sent_alerts(&fixture), [("ada@example.org".to_owned(), now_ms)]);
}

#[test]
fn cancelled_showtime_sends_no_alerts() {
    let mut fixture = announced();
    (0..250).for_each(|n| drop(fixture.must(request_alert(&format!("{n}@example.org")))));
    change(&mut fixture, |details| details.state = ShowtimeState::Cancelled);
    let now_ms = fixture.now_ms;
    wait_until(&mut fixture, now_ms);
    assert_eq!((sent_alerts(&fixture), fixture.state.alert_count(SHOW)), (vec![], 0));
    assert_eq!(
        fixture.apply(request_alert("ada@example.org"), None).reply,
        Err(Rejection::NotOnSale { from_ms: None })
    );
}

/// Reloads the state from its records after each tick, because a new leader has only what is stored.
#[test]
fn alerts_are_sent_in_batches_and_survive_a_leader_change() {
    let mut fixture = announced();
    (0..1_000).for_each(|n| drop(fixture.must(request_alert(&format!("{n}@example.org")))));
    fixture.now_ms = OPENS_MS - limits::ALERT_AHEAD_MS;
    for tick in 1..=10 {
        fixture.must(Command::Tick);
        assert_eq!(sent_alerts(&fixture).len(), tick * limits::MESSAGES_PER_TICK_MAX);
        let mut loader = Loader::new();
        fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
        let digest = fixture.state.digest();
        fixture.state = loader.finish().unwrap();
        assert_eq!((fixture.state.digest(), invariants::check(&fixture.state)), (digest, vec![]));
    }
    let mut all: Vec<String> = sent_alerts(&fixture).into_iter().map(|(to, _)| to).collect();
    all.sort_unstable();
    all.dedup();
    assert_eq!((all.len(), fixture.state.alert_count(SHOW)), (1_000, 0));
}

#[test]
fn unsubscribed_addresses_get_no_alerts() {
    let mut fixture = announced();
    fixture.must(Command::CreateOrganization(CreateOrganization { id: OrganizationId(2), name: "Other".into() }));
    let id = SubscriptionId::from_email(SHOP, "Ada@Example.org").unwrap();
    let subscribe = |subscribed| Command::Subscribe(Subscribe { id, subscribed });
    for email in ["ada@example.org", "bob@example.org"] {
        fixture.must(request_alert(email));
    }
    (0..2).for_each(|_| drop(fixture.must(subscribe(false))));
    let may = |fixture: &Fixture, organization| fixture.state.may_send_optional(organization, "ada@example.org");
    assert_eq!((may(&fixture, SHOP), may(&fixture, OrganizationId(2))), (false, true));
    wait_until(&mut fixture, OPENS_MS);
    assert_eq!(sent_alerts(&fixture).into_iter().map(|(to, _)| to).collect::<Vec<_>>(), ["bob@example.org"]);
    fixture.must(subscribe(true));
    assert!(may(&fixture, SHOP));
    let unknown = SubscriptionId { organization: OrganizationId(3), ..id };
    let reply = fixture.apply(Command::Subscribe(Subscribe { id: unknown, subscribed: false }), None).reply;
    assert!(matches!(reply, Err(Rejection::NotFound(_))), "{reply:?}");
}

/// The number of stored messages is limited, so a large batch of alerts must not evict other messages.
#[test]
fn alerts_wait_while_the_outbox_is_full() {
    let mut fixture = announced();
    fixture.must(request_alert("ada@example.org"));
    let waiting_message = |n: usize| Message {
        id: MessageId(n as u128),
        organization: Some(SHOP),
        to: "bob@example.org".into(),
        kind: MessageKind::PasswordSet,
        created_at_ms: OPENS_MS,
        queued_at_ms: OPENS_MS,
        delivery: DeliveryStatus::Waiting,
    };
    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    for n in 1..=limits::MESSAGES_WAITING_MAX {
        loader.put(RecordKey::Message(waiting_message(n).id), Record::Message(Arc::new(waiting_message(n)))).unwrap();
    }
    fixture.state = loader.finish().unwrap();
    fixture.now_ms = OPENS_MS;
    fixture.must(Command::Tick);
    assert_eq!(sent_alerts(&fixture), vec![]);
    assert!(fixture.state.next_due_ms().is_none_or(|due_ms| due_ms > OPENS_MS), "nothing is to be done now");
    fixture.must(Command::ReportMessage(ReportMessage { id: MessageId(1), error: None }));
    assert_eq!(fixture.state.next_due_ms(), Some(OPENS_MS - limits::ALERT_AHEAD_MS));
    fixture.must(Command::Tick);
    assert_eq!(sent_alerts(&fixture).len(), 1);
}

#[test]
fn deleted_accounts_get_no_alerts() {
    let mut fixture = announced();
    fixture.must(accounts::request_link(1, "ada@example.org"));
    fixture.must(accounts::follow_link(1, ADA, "hash"));
    fixture.must(request_alert("Ada@example.org"));
    fixture.must(request_alert("bob@example.org"));
    fixture.must(Command::DeleteUser(DeleteUser { user: ADA }));
    wait_until(&mut fixture, OPENS_MS);
    assert_eq!(sent_alerts(&fixture).into_iter().map(|(to, _)| to).collect::<Vec<_>>(), ["bob@example.org"]);
}

#[test]
fn quiet_hours_last_for_a_part_of_the_day() {
    let night = QuietHours::default();
    let at = |hours: QuietHours, hour: u16, minute: u16| hours.minutes_left(hour * 60 + minute);
    assert_eq!([at(night, 20, 59), at(night, 8, 0), at(night, 12, 0)], [None; 3]);
    assert_eq!([at(night, 21, 0), at(night, 0, 0), at(night, 7, 59)], [Some(660), Some(480), Some(1)]);
    let siesta = QuietHours { from: 13 * 60, until: 15 * 60 };
    assert_eq!([at(siesta, 12, 59), at(siesta, 14, 0), at(siesta, 15, 0)], [None, Some(60), None]);
    let none = QuietHours { from: 60, until: 60 };
    assert_eq!([at(none, 0, 59), at(none, 1, 0), at(none, 1, 1)], [None; 3]);

    let mut fixture = Fixture::new();
    assert_eq!(fixture.state.quiet_hours(SHOP), night);
    let mut set =
        |hours| fixture.apply(Command::SetQuietHours(SetQuietHours { organization: SHOP, hours }), None).reply;
    for wrong in [QuietHours { from: 1_440, until: 0 }, QuietHours { from: 0, until: 961 }] {
        assert!(matches!(set(wrong), Err(Rejection::Violating(_))), "{wrong:?}");
    }
    assert_eq!(set(siesta), Ok(Reply::Done));
    assert_eq!(fixture.state.quiet_hours(SHOP), siesta);
}
