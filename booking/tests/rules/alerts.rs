//! Who is told that tickets go on sale, when, and who has unsubscribed.

use std::sync::Arc;

use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::command::{
    AskAlert, CreateOrganization, DeleteUser, ReportLetter, SetQuietHours, Subscribe, UpdateShowtime,
};
use booking::ids::{MailId, OrganizationId, PlanId, ShowtimeId, VenueId};
use booking::letters::consent::SubscriptionId;
use booking::letters::quiet::QuietHours;
use booking::letters::{Delivery, Letter, Mail};
use booking::rejection::Conflict;
use booking::{Command, Loader, Record, RecordKey, Rejection, Reply, invariants, limits};

use super::accounts::{self, ADA};
use super::house::{House, MIDNIGHT_MS, RowOf, SHOP, plan};

const SHOW: ShowtimeId = ShowtimeId(1);
const HOUR: u64 = 3_600_000;
const OPENS_MS: u64 = MIDNIGHT_MS + 20 * HOUR;

/// A showtime whose sale opens in 20 hours.
fn announced() -> House {
    let mut house = House::new();
    let row = RowOf { section: "stalls", label: "A", seats: 4, category: "front", gap: None, special: &[] };
    house.open(SHOW.0, &plan(PlanId(1), (SHOP, VenueId(1)), &[row], &[]));
    change(&mut house, |details| details.on_sale_from_ms = Some(OPENS_MS));
    house
}

fn change(house: &mut House, change: impl FnOnce(&mut ShowtimeDetails)) {
    let showtime = house.state.showtime(SHOW).unwrap();
    let (expected, mut details) = (showtime.version, showtime.details.clone());
    change(&mut details);
    house.must(Command::UpdateShowtime(Box::new(UpdateShowtime { organization: SHOP, id: SHOW, expected, details })));
}

fn asking(email: &str) -> Command {
    Command::AskAlert(Box::new(AskAlert { showtime: SHOW, email: email.into(), language: Some("de".into()) }))
}

/// Lets time pass as a leader does: with a tick whenever something is due.
fn wait_until(house: &mut House, until_ms: u64) {
    while let Some(due_ms) = house.state.next_due_ms().filter(|due_ms| *due_ms <= until_ms) {
        house.now_ms = house.now_ms.max(due_ms);
        house.must(Command::Tick);
        assert_eq!(invariants::check(&house.state), Vec::<String>::new());
    }
    house.now_ms = until_ms;
}

/// Who was told that the sale opens, with the time of the e-mail.
fn told(house: &House) -> Vec<(String, u64)> {
    let about = |letter: &Letter| matches!(letter, Letter::SaleOpens(SHOW, Some(language)) if &**language == "de");
    let mails = house.state.mails(MailId(0)).filter(|mail| about(&mail.letter));
    mails.map(|mail| (mail.to.to_string(), mail.at_ms)).collect()
}

#[test]
fn whoever_asks_is_told_once_shortly_before_the_sale_opens() {
    let mut house = announced();
    let first = house.must(asking("ada@example.org")).reply;
    assert_eq!(house.must(asking("ADA@example.org")).reply, first, "nobody learns that she had asked");
    assert_eq!(house.state.alerts(SHOW), 1);
    wait_until(&mut house, OPENS_MS - limits::ALERT_AHEAD_MS - 1);
    assert_eq!(told(&house), []);
    wait_until(&mut house, OPENS_MS + HOUR);
    assert_eq!(told(&house), [("ada@example.org".to_owned(), OPENS_MS - limits::ALERT_AHEAD_MS)]);
    assert_eq!(house.apply(asking("bob@example.org"), None).reply, Err(Conflict::AlreadyOnSale.into()));
}

#[test]
fn a_sale_that_moves_is_told_at_its_new_time_and_one_that_opens_now_at_once() {
    let mut house = announced();
    house.must(asking("ada@example.org"));
    change(&mut house, |details| details.on_sale_from_ms = Some(OPENS_MS + 5 * HOUR));
    wait_until(&mut house, OPENS_MS + HOUR);
    assert_eq!(told(&house), []);
    change(&mut house, |details| details.state = ShowtimeState::Postponed);
    wait_until(&mut house, OPENS_MS + 9 * HOUR);
    assert_eq!(told(&house), [], "nobody knows when");
    change(&mut house, |details| (details.state, details.on_sale_from_ms) = (ShowtimeState::OnSale, None));
    let now_ms = house.now_ms;
    wait_until(&mut house, now_ms + 1);
    assert_eq!(told(&house), [("ada@example.org".to_owned(), now_ms)]);
}

#[test]
fn nobody_is_told_of_a_date_that_is_cancelled() {
    let mut house = announced();
    (0..250).for_each(|n| drop(house.must(asking(&format!("{n}@example.org")))));
    change(&mut house, |details| details.state = ShowtimeState::Cancelled);
    let now_ms = house.now_ms;
    wait_until(&mut house, now_ms);
    assert_eq!((told(&house), house.state.alerts(SHOW)), (vec![], 0));
    assert_eq!(house.apply(asking("ada@example.org"), None).reply, Err(Rejection::NotOnSale { from_ms: None }));
}

/// Whoever leads next has what is stored, and nothing else.
#[test]
fn many_are_told_bit_by_bit_and_nobody_is_lost_with_the_leader() {
    let mut house = announced();
    (0..1_000).for_each(|n| drop(house.must(asking(&format!("{n}@example.org")))));
    house.now_ms = OPENS_MS - limits::ALERT_AHEAD_MS;
    for tick in 1..=10 {
        house.must(Command::Tick);
        assert_eq!(told(&house).len(), tick * limits::TOLD_PER_TICK_MAX);
        let mut loader = Loader::new();
        house.state.records(&mut |key, record| loader.put(key, record).unwrap());
        let digest = house.state.digest();
        house.state = loader.finish().unwrap();
        assert_eq!((house.state.digest(), invariants::check(&house.state)), (digest, vec![]));
    }
    let mut all: Vec<String> = told(&house).into_iter().map(|(to, _)| to).collect();
    all.sort_unstable();
    all.dedup();
    assert_eq!((all.len(), house.state.alerts(SHOW)), (1_000, 0));
}

#[test]
fn whoever_has_unsubscribed_is_told_nothing_they_can_do_without() {
    let mut house = announced();
    house.must(Command::CreateOrganization(CreateOrganization { id: OrganizationId(2), name: "Other".into() }));
    let id = SubscriptionId::of(SHOP, "Ada@Example.org").unwrap();
    let subscribe = |subscribed| Command::Subscribe(Subscribe { id, subscribed });
    for email in ["ada@example.org", "bob@example.org"] {
        house.must(asking(email));
    }
    (0..2).for_each(|_| drop(house.must(subscribe(false))));
    let may = |house: &House, of| house.state.may_write(of, "ada@example.org");
    assert_eq!((may(&house, SHOP), may(&house, OrganizationId(2))), (false, true));
    wait_until(&mut house, OPENS_MS);
    assert_eq!(told(&house).into_iter().map(|(to, _)| to).collect::<Vec<_>>(), ["bob@example.org"]);
    house.must(subscribe(true));
    assert!(may(&house, SHOP));
    let nobody = SubscriptionId { organization: OrganizationId(3), ..id };
    let refused = house.apply(Command::Subscribe(Subscribe { id: nobody, subscribed: false }), None).reply;
    assert!(matches!(refused, Err(Rejection::NotFound(_))), "{refused:?}");
}

/// A hundred thousand who asked must not push out the letters of others, of which so many are kept.
#[test]
fn alerts_wait_while_many_letters_wait_to_be_sent() {
    let mut house = announced();
    house.must(asking("ada@example.org"));
    let letter = |n: usize| Mail {
        id: MailId(n as u128),
        organization: Some(SHOP),
        to: "bob@example.org".into(),
        letter: Letter::PasswordSet,
        at_ms: OPENS_MS,
        since_ms: OPENS_MS,
        delivery: Delivery::Waiting,
    };
    let mut loader = Loader::new();
    house.state.records(&mut |key, record| loader.put(key, record).unwrap());
    for n in 1..=limits::MAILS_WAITING_MAX {
        loader.put(RecordKey::Mail(letter(n).id), Record::Mail(Arc::new(letter(n)))).unwrap();
    }
    house.state = loader.finish().unwrap();
    house.now_ms = OPENS_MS;
    house.must(Command::Tick);
    assert_eq!(told(&house), vec![]);
    assert!(house.state.next_due_ms().is_none_or(|due_ms| due_ms > OPENS_MS), "nothing is to be done now");
    house.must(Command::ReportLetter(ReportLetter { id: MailId(1), failed: None }));
    assert_eq!(house.state.next_due_ms(), Some(OPENS_MS - limits::ALERT_AHEAD_MS));
    house.must(Command::Tick);
    assert_eq!(told(&house).len(), 1);
}

#[test]
fn whoever_deletes_their_account_is_told_nothing() {
    let mut house = announced();
    house.must(accounts::ask(1, "ada@example.org"));
    house.must(accounts::follow(1, ADA, "hash"));
    house.must(asking("Ada@example.org"));
    house.must(asking("bob@example.org"));
    house.must(Command::DeleteUser(DeleteUser { user: ADA }));
    wait_until(&mut house, OPENS_MS);
    assert_eq!(told(&house).into_iter().map(|(to, _)| to).collect::<Vec<_>>(), ["bob@example.org"]);
}

#[test]
fn quiet_hours_last_for_a_part_of_the_day() {
    let night = QuietHours::default();
    let at = |hours: QuietHours, hour: u16, minute: u16| hours.left(hour * 60 + minute);
    assert_eq!([at(night, 20, 59), at(night, 8, 0), at(night, 12, 0)], [None; 3]);
    assert_eq!([at(night, 21, 0), at(night, 0, 0), at(night, 7, 59)], [Some(660), Some(480), Some(1)]);
    let siesta = QuietHours { from: 13 * 60, until: 15 * 60 };
    assert_eq!([at(siesta, 12, 59), at(siesta, 14, 0), at(siesta, 15, 0)], [None, Some(60), None]);
    let none = QuietHours { from: 60, until: 60 };
    assert_eq!([at(none, 0, 59), at(none, 1, 0), at(none, 1, 1)], [None; 3]);

    let mut house = House::new();
    assert_eq!(house.state.quiet_hours(SHOP), night);
    let mut set = |hours| house.apply(Command::SetQuietHours(SetQuietHours { organization: SHOP, hours }), None).reply;
    for wrong in [QuietHours { from: 1_440, until: 0 }, QuietHours { from: 0, until: 961 }] {
        assert!(matches!(set(wrong), Err(Rejection::Violating(_))), "{wrong:?}");
    }
    assert_eq!(set(siesta), Ok(Reply::Done));
    assert_eq!(house.state.quiet_hours(SHOP), siesta);
}
