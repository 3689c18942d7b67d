//! When orders are archived, and the races around recalling them. `archived_twin` shows that the rules decide the same.

use std::sync::Arc;

use booking::command::rejection::Conflict;
use booking::command::{ArchiveOrders, EraseBuyer, GiveUpSegment, SetRetention};
use booking::finance::books::months::{Month, MonthPeriod};
use booking::ids::{OrderId, PlanId, ShowtimeId};
use booking::limits::DAY_MS;
use booking::operations::archive::{ArchiveKey, ArchivePolicy};
use booking::{Command, Idempotency, Payload, Position, Record, Rejection};

use crate::fixture::{Fixture, MIDNIGHT_MS, SHOP, SHOW_START_MS, archived_twin, place_hold};
use crate::identity::accounts::assert_invariants;
use crate::messages::mailings::{advance_to, buy, showtime_fixture, update_showtime};

const ADA: OrderId = OrderId::mint(MIDNIGHT_MS, 1);
const BEN: OrderId = OrderId::mint(MIDNIGHT_MS, 2);

fn position(fixture: &mut Fixture) -> Position {
    fixture.index += 1;
    Position { index: fixture.index, offset: 0 }
}

fn sold(days_after_show: u64) -> (Fixture, ShowtimeId) {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, ADA.0, showtime, &[0, 1], "ada@x.org");
    buy(&mut fixture, BEN.0, showtime, &[2, 3], "ben@x.org");
    advance_to(&mut fixture, SHOW_START_MS + days_after_show * DAY_MS);
    let at = position(&mut fixture);
    archived_twin::send_messages(&mut fixture.state, at);
    (fixture, showtime)
}

fn archive(fixture: &mut Fixture, ids: &[OrderId]) {
    let at = position(fixture);
    assert_eq!(archived_twin::archive(&mut fixture.state, at, ids).len(), ids.len());
}

fn due(fixture: &Fixture) -> Vec<OrderId> {
    fixture.state.orders_to_archive(ArchivePolicy::default()).concat()
}

fn erase_ada() -> Command {
    Command::EraseBuyer(EraseBuyer { organization: SHOP, email: "ada@x.org".into(), after: OrderId(0) })
}

fn recall_for(fixture: &mut Fixture, command: Command, idempotency: Option<Idempotency>) -> Command {
    let Err(Rejection::Archived(keys)) = fixture.apply(command, idempotency).reply else { panic!("nothing is missed") };
    fixture.state.next_recall(&keys).unwrap().into_command()
}

#[test]
fn erasing_one_of_a_household_recalls_and_erases_only_their_archived_orders() {
    let (mut fixture, _) = sold(30);
    archive(&mut fixture, &[ADA, BEN]);
    let [ada, ben] =
        ["ada@x.org", "ben@x.org"].map(|email| fixture.state.customer_by_email(SHOP, email).unwrap().clone());
    let mut details = ben.details.clone();
    (details.emails, *details.profile.household) = (ada.details.emails.clone(), Some(ada.id));
    let change = booking::command::CustomerChange::Edit { expected: ben.version, details };
    fixture.must(booking::command::ChangeCustomer { organization: SHOP, id: ben.id, change }.into_command());
    let erase = || booking::command::EraseCustomer { organization: SHOP, id: ada.id }.into_command();
    let recall = recall_for(&mut fixture, erase(), None);
    fixture.must(recall);
    fixture.must(erase());
    assert_eq!([ADA, BEN].map(|id| *fixture.state.order(id).unwrap().customer), [None, Some(ben.id)]);
    assert_invariants(&fixture);
}

#[test]
fn orders_postings_and_seats_leave_memory_two_weeks_after_the_show() {
    assert_eq!(due(&sold(13).0), []);
    let (mut fixture, _) = sold(14);
    assert_eq!(due(&fixture), [ADA, BEN]);
    archive(&mut fixture, &[ADA, BEN]);
    let is_archived = |record: &Record| matches!(record, Record::Order(_) | Record::Posting(_) | Record::Cells(_));
    fixture.state.records(&mut |key, record| assert!(!is_archived(&record), "{key:?}"));
    assert_eq!(&*fixture.state.order(BEN).unwrap().buyer.email, "ben@x.org");
    assert_invariants(&fixture);
}

#[test]
fn an_order_is_no_longer_due_once_its_show_is_moved_into_the_future() {
    let (mut fixture, showtime) = sold(30);
    assert!(fixture.state.is_due_for_archive(ADA, ArchivePolicy::default()));
    update_showtime(&mut fixture, showtime, |details| details.starts_at_ms += 60 * DAY_MS);
    advance_to(&mut fixture, SHOW_START_MS + 31 * DAY_MS);
    let at = position(&mut fixture);
    archived_twin::send_messages(&mut fixture.state, at);
    assert_eq!(fixture.state.for_next_segment(&[ADA]).len(), 1, "only the date keeps it in memory");
    assert!(!fixture.state.is_due_for_archive(ADA, ArchivePolicy::default()));
}

#[test]
fn a_month_end_does_not_keep_its_archived_orders_in_memory() {
    let (mut fixture, _) = sold(30);
    let order = Arc::clone(fixture.state.order(ADA).unwrap());
    archive(&mut fixture, &[ADA, BEN]);
    let owners = Arc::strong_count(&order);
    let period = MonthPeriod { month: Month(1), zone: "UTC".into(), starts_at_ms: 0, ends_at_ms: SHOW_START_MS };
    assert_eq!(fixture.state.month_report(SHOP, period).checks.entries, 2);
    assert_eq!(Arc::strong_count(&order), owners);
    assert_eq!(fixture.state.postings(SHOP, 0..SHOW_START_MS, u64::MAX).count(), 2);
    assert!(Arc::strong_count(&order) > owners, "an order that is kept has another owner");
}

#[test]
fn an_archived_seat_cannot_be_held() {
    let (mut fixture, showtime) = showtime_fixture(10);
    buy(&mut fixture, ADA.0, showtime, &[0], "");
    archive(&mut fixture, &[ADA]);
    assert_eq!(
        fixture.apply(place_hold(9, showtime, PlanId(1), &[0]), None).reply,
        Err(Rejection::SeatsTaken(vec![0]))
    );
}

#[test]
fn a_segment_is_refused_if_an_order_has_changed_since_it_was_written() {
    let (mut fixture, _) = sold(30);
    let command = ArchiveOrders::new(&fixture.state.for_next_segment(&[ADA, BEN]), [1; 32], 1).into_command();
    fixture.must(erase_ada());
    assert_eq!(fixture.apply(command, None).reply, Err(Conflict::SegmentOutdated.into()));
}

#[test]
fn a_missed_order_leaves_no_trace_and_a_late_recall_brings_no_old_copy_back() {
    let (mut fixture, _) = sold(30);
    archive(&mut fixture, &[ADA, BEN]);
    let (key, audited) =
        (Some(Idempotency { key: 1, fingerprint: 1, minted: false }), fixture.state.audit_entries(SHOP).count());
    let recall = recall_for(&mut fixture, erase_ada(), key);
    assert_eq!(fixture.state.audit_entries(SHOP).count(), audited);
    fixture.must(recall.clone());
    assert!(fixture.apply(erase_ada(), key).reply.is_ok());
    fixture.must(recall);
    assert_eq!(fixture.state.orders_of_address("ada@x.org").count(), 0);
    assert_eq!((fixture.state.archived_orders_len(), fixture.state.segments_to_rewrite().count()), (1, 1));
    assert_invariants(&fixture);
}

#[test]
fn a_segment_made_during_a_recall_is_searched_too() {
    for is_recall_first in [false, true] {
        let (mut fixture, _) = sold(30);
        archive(&mut fixture, &[BEN]);
        let recall = recall_for(&mut fixture, erase_ada(), None);
        if is_recall_first {
            fixture.must(recall.clone());
        }
        archive(&mut fixture, &[ADA]);
        fixture.must(recall);
        assert!(matches!(fixture.apply(erase_ada(), None).reply, Err(Rejection::Archived(_))));
    }
}

#[test]
fn retention_waits_for_archived_orders_which_stay_in_memory_until_they_are_anonymous() {
    let (mut fixture, showtime) = sold(30);
    archive(&mut fixture, &[ADA, BEN]);
    fixture.must(Command::SetRetention(SetRetention { organization: SHOP, months: Some(2) }));
    assert_eq!(fixture.state.keys_to_recall(), []);
    advance_to(&mut fixture, SHOW_START_MS + 60 * DAY_MS);
    let keys = fixture.state.keys_to_recall();
    assert_eq!(keys, [ArchiveKey::Showtime(showtime)]);
    fixture.must(fixture.state.next_recall(&keys).unwrap().into_command());
    assert_eq!(due(&fixture), []);
    fixture.must(Command::Tick);
    assert_eq!((due(&fixture), fixture.state.customer_count(SHOP)), (vec![ADA, BEN], 0));
    assert_eq!(&*fixture.state.order(ADA).unwrap().buyer.email, "");
}

#[test]
fn a_segment_that_was_given_up_stops_neither_lists_nor_erasures_nor_retention() {
    let (mut fixture, showtime) = sold(30);
    archive(&mut fixture, &[ADA]);
    let id = fixture.state.order_segments(0..u64::MAX).next().unwrap().id;
    fixture.must(GiveUpSegment { id }.into_command());
    assert_eq!(fixture.apply(GiveUpSegment { id }.into_command(), None).reply, Err(Conflict::SegmentOutdated.into()));
    let state = &fixture.state;
    assert_eq!(state.orders_of(SHOP, OrderId::ALL).map(|order| order.id).collect::<Vec<_>>(), [BEN]);
    assert_eq!((state.given_up_orders_len(), state.inventory(showtime).unwrap().is_free(0)), (1, false));

    let recall = recall_for(&mut fixture, erase_ada(), None);
    fixture.must(recall);
    fixture.must(erase_ada());
    assert!(fixture.state.customer_by_email(SHOP, "ada@x.org").is_none());

    fixture.must(Command::SetRetention(SetRetention { organization: SHOP, months: Some(2) }));
    advance_to(&mut fixture, SHOW_START_MS + 60 * DAY_MS);
    fixture.must(fixture.state.next_recall(&fixture.state.keys_to_recall()).unwrap().into_command());
    fixture.must(Command::Tick);
    assert_eq!((&*fixture.state.order(BEN).unwrap().buyer.email, fixture.state.keys_to_recall()), ("", vec![]));
    assert_invariants(&fixture);
}
