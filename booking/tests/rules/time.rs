//! Setting cluster time forward and back. The fixture's `now_ms` is the leader's stamp, which goes on as before.

use booking::command::rejection::Conflict;
use booking::command::{Pay, ScanTicket, SetRetention};
use booking::identity::audit::{Action, AuditLog};
use booking::ids::{HoldId, LinkId, MessageId, OrderId, PaymentId, PlanId, SessionId};
use booking::integrations::change_feed::FeedPosition;
use booking::limits::{DAY_MS, LEAP_TRIAL_MS, LINK_MS, REPAIRED_PER_TICK_MAX, SESSION_MS};
use booking::selling::door::{Direction, Verdict};
use booking::selling::holds::HoldState;
use booking::selling::orders::Buyer;
use booking::time::Span;
use booking::{Command, Idempotency, Loader, Reply};

use crate::fixture::{Fixture, MIDNIGHT_MS, SHOP, SHOW_START_MS, place_hold, plain_order};
use crate::identity::accounts::{ADA, assert_invariants, begin_session, request_link, with_accounts};
use crate::messages::mailings::{buy, showtime_fixture};

pub(crate) const DAY: i64 = DAY_MS.cast_signed();

/// Sets the time, and ticks until nothing is due.
pub(crate) fn set_time(fixture: &mut Fixture, by_ms: i64) {
    fixture.must(Command::SetTime(fixture.state.set_time_command(by_ms)));
    wait(fixture, 0);
}

fn wait(fixture: &mut Fixture, ms: u64) {
    fixture.now_ms += ms;
    fixture.must(Command::Tick);
    while fixture.state.next_due_ms().is_some_and(|due_ms| due_ms <= fixture.state.now_ms()) {
        fixture.must(Command::Tick);
    }
    assert_invariants(fixture);
}

#[test]
fn holds_and_payments_keep_the_time_they_have_left() {
    for by_ms in [3 * 3_600_000, 40 * DAY, -75_000, -40 * DAY] {
        let (mut fixture, showtime) = showtime_fixture(4);
        fixture.must(place_hold(1, showtime, PlanId(1), &[0]));
        fixture.must(place_hold(2, showtime, PlanId(1), &[1]));
        fixture.must(Command::PlaceOrder(Box::new(plain_order(
            OrderId(2),
            vec![HoldId(2)],
            Buyer { name: "Ada".into(), email: "ada@x.org".into(), ..Buyer::default() },
            Pay::Online { id: PaymentId(2), return_url: None, token: None },
        ))));
        wait(&mut fixture, 100_000);
        assert_eq!(fixture.state.preview_time(fixture.now_ms.saturating_add_signed(by_ms)).deadlines_moved, 2);
        set_time(&mut fixture, by_ms);
        assert_eq!(fixture.state.now_ms(), fixture.now_ms.saturating_add_signed(by_ms));
        let is_free = |fixture: &Fixture| [0, 1].map(|seat| fixture.state.inventory(showtime).unwrap().is_free(seat));
        // The provider never has a page, so the order gets 20 minutes more.
        for (ms, free) in [(199_999, [false, false]), (1, [true, false]), (1_499_999, [true, false]), (1, [true, true])]
        {
            wait(&mut fixture, ms);
            assert_eq!(is_free(&fixture), free, "{by_ms}");
        }
    }
}

#[test]
fn one_error_is_corrected_once_and_audited() {
    let mut fixture = Fixture::new();
    let command = Command::SetTime(fixture.state.set_time_command(-40 * DAY));
    fixture.must(command.clone());
    assert_eq!(fixture.apply(command, None).reply, Err(Conflict::TimeChanged.into()));
    for by_ms in [i64::MIN, i64::MAX] {
        let absurd = Command::SetTime(fixture.state.set_time_command(by_ms));
        assert_eq!(fixture.apply(absurd, None).reply, Err(Conflict::TimeOutOfRange.into()));
    }
    let entry = fixture.state.audit_entries(AuditLog::Cluster).next_back().unwrap();
    assert_eq!((entry.action, &*entry.name, entry.at_ms), (Action::TimeSetBack, "40 d", MIDNIGHT_MS - 40 * DAY_MS));

    let mut loader = Loader::new();
    fixture.state.records(&mut |key, record| loader.put(key, record).unwrap());
    let state = loader.finish().unwrap();
    assert_eq!((state.digest(), state.time_offset_ms()), (fixture.state.digest(), -40 * DAY));
}

#[test]
fn a_retry_across_a_change_happens_once() {
    for by_ms in [2 * DAY, -2 * DAY] {
        let (mut fixture, showtime) = showtime_fixture(2);
        let key = Some(Idempotency { key: 1, fingerprint: 1, minted: true });
        let first = fixture.apply(place_hold(1, showtime, PlanId(1), &[0]), key);
        set_time(&mut fixture, by_ms);
        let again = fixture.apply(place_hold(1, showtime, PlanId(1), &[0]), key);
        assert!(again.replayed && again.reply == first.reply);
        wait(&mut fixture, 3_600_000);
        assert_eq!(fixture.state.idempotency_records_len(), 0);
    }
}

#[test]
fn nothing_is_erased_for_a_week_after_a_leap() {
    let (mut fixture, showtime) = showtime_fixture(2);
    fixture.must(Command::SetRetention(SetRetention { organization: SHOP, months: Some(1) }));
    buy(&mut fixture, 1, showtime, &[0], "ada@x.org");
    let kept = |fixture: &Fixture| {
        let changes = fixture.state.change_events(SHOP, FeedPosition::default()).count();
        let messages = fixture.state.messages_from(MessageId(0)).count();
        (fixture.state.order(OrderId(1)).unwrap().buyer.email.len(), messages, changes)
    };
    let before = kept(&fixture);
    set_time(&mut fixture, 400 * DAY);
    wait(&mut fixture, LEAP_TRIAL_MS - 1);
    assert_eq!(kept(&fixture), before);

    let mut undone = fixture.clone();
    set_time(&mut undone, -400 * DAY);
    assert_eq!((kept(&undone), undone.state.time_changes().unwrap().leap), (before, None));
    wait(&mut fixture, 1);
    assert_eq!(kept(&fixture).0, 0);
}

/// As in a cluster that an earlier version has moved ahead: the stamps themselves are wrong.
#[test]
fn sales_reminders_and_retention_work_again_after_a_step_back() {
    let (mut fixture, showtime) = showtime_fixture(4);
    fixture.must(Command::SetRetention(SetRetention { organization: SHOP, months: Some(1) }));
    wait(&mut fixture, 140 * DAY_MS);
    assert!(fixture.apply(place_hold(1, showtime, PlanId(1), &[0]), None).reply.is_err());
    set_time(&mut fixture, -140 * DAY);
    buy(&mut fixture, 1, showtime, &[0], "ada@x.org");
    assert_eq!(fixture.state.hold(HoldId(1)).unwrap().state, HoldState::Confirmed(OrderId(1)));

    wait(&mut fixture, SHOW_START_MS - MIDNIGHT_MS - 3_600_000);
    assert!(fixture.state.messages_from(MessageId(0)).any(|message| message.kind.mailing_item().is_some()));
    wait(&mut fixture, 31 * DAY_MS);
    assert_eq!(&*fixture.state.order(OrderId(1)).unwrap().buyer.email, "");
}

#[test]
fn the_feed_keeps_its_order_and_a_ticket_admits_once_after_a_step_back() {
    let (mut fixture, showtime) = showtime_fixture(4);
    wait(&mut fixture, 40 * DAY_MS);
    buy(&mut fixture, 1, showtime, &[0], "ada@x.org");
    let (ticket, direction) = (fixture.state.order(OrderId(1)).unwrap().tickets[0].id, Direction::In);
    let scan =
        ScanTicket { organization: SHOP, showtime, ticket, generation: 0, direction, gate: "".into(), at_ms: None };
    fixture.must(Command::ScanTicket(scan.clone()));
    set_time(&mut fixture, -40 * DAY);
    let Ok(Reply::Scanned(again)) = fixture.must(Command::ScanTicket(scan)).reply else { panic!("no scan") };
    assert!(matches!(again.verdict, Verdict::AlreadyInside { .. }), "{again:?}");

    buy(&mut fixture, 2, showtime, &[1], "cy@x.org");
    let events: Vec<_> = fixture.state.change_events(SHOP, FeedPosition::default()).collect();
    assert!(events.is_sorted_by_key(|(id, _)| *id));
    assert_eq!(events.last().map(|(id, event)| event.happened_at_ms(*id)), Some(MIDNIGHT_MS));
    assert_invariants(&fixture);
}

#[test]
fn sessions_and_links_last_no_longer_after_a_step_back() {
    let mut fixture = with_accounts();
    wait(&mut fixture, 40 * DAY_MS);
    fixture.must(begin_session(&fixture.state.clone(), 1, ADA));
    let last = 10 + REPAIRED_PER_TICK_MAX as u128;
    for id in 10..=last {
        fixture.must(request_link(id, &format!("{id}@x.org")));
    }
    set_time(&mut fixture, -40 * DAY);
    assert_eq!(fixture.state.session(SessionId(1)).unwrap().ends_at_ms, MIDNIGHT_MS + SESSION_MS);
    assert_eq!([10, last].map(|id| fixture.state.link(LinkId(id)).unwrap().ends_at_ms), [MIDNIGHT_MS + LINK_MS; 2]);
    assert!(fixture.state.messages_from(MessageId(0)).all(|message| message.created_at_ms <= MIDNIGHT_MS));
}

#[test]
fn spans_are_rounded_to_two_units() {
    let spans = [0, 75_400, 150_000, 10_799_000, 40 * DAY_MS - 9_000, 40 * DAY_MS + 3 * 3_600_000];
    assert_eq!(spans.map(|ms| Span(ms).to_string()), ["0 s", "75 s", "2 min 30 s", "3 h", "40 d", "40 d 3 h"]);
}
