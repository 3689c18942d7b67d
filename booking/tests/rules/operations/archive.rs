//! The archive: what leaves memory and when, and that expiry and limits reach it.

use booking::catalogue::plans::Plan;
use booking::command::rejection::Conflict;
use booking::command::{ArchiveRecords, CreateShowtime, ReportAction, UpdateVenue};
use booking::identity::audit::{Action, AuditLog};
use booking::ids::{EventId, PlanId, ShowtimeId, VenueId};
use booking::integrations::change_feed::FeedPosition;
use booking::limits::{AUDIT_ENTRIES_MAX, CHANGE_EVENT_KEPT_MS, DAY_MS, SEGMENT_RECORDS_MAX, SHOWTIMES_MAX};
use booking::operations::archive::{ArchivePolicy, Stream};
use booking::{Command, Payload};

use crate::fixture;
use crate::fixture::{Fixture, RowSpec, SHOP, SHOW_START_MS, place_hold, sell};
use crate::identity::accounts::assert_invariants;

const AUDIT: Stream = Stream::Audit(AuditLog::Organization(SHOP));
const CLUSTER_AUDIT: Stream = Stream::Audit(AuditLog::Cluster);
const CHANGES: Stream = Stream::Changes(SHOP);

fn hall() -> Plan {
    let row = RowSpec { section: "Hall", label: "A", seats: 5, category: "All", gap: None, special: &[] };
    fixture::plan(PlanId(1), SHOP, VenueId(1), &[row], &[])
}

fn with_sales(mut fixture: Fixture) -> Fixture {
    let showtime = fixture.open(1, &hall());
    for seat in 1..4 {
        fixture.must(place_hold(seat.into(), showtime, PlanId(1), &[seat]));
        fixture.must(sell(seat.into(), seat.into()));
    }
    fixture
}

fn advance(fixture: &mut Fixture, by_ms: u64) {
    fixture.now_ms += by_ms;
    fixture.must(Command::Tick);
}

fn due(fixture: &Fixture, stream: Stream) -> Option<Command> {
    let records = fixture.state.records_to_archive(stream, ArchivePolicy::default());
    (!records.is_empty()).then(|| ArchiveRecords::new(stream, &records, [fixture.index as u8; 32], 10).into_command())
}

fn archive(fixture: &mut Fixture, stream: Stream) {
    fixture.must(due(fixture, stream).unwrap());
    assert_invariants(fixture);
}

fn take_backups(fixture: &mut Fixture, count: u64) {
    for _ in 0..count {
        fixture.must(ReportAction { action: Action::BackupTaken, object: "".into(), user: None }.into_command());
    }
}

#[test]
fn a_quiet_day_is_archived_on_the_next_except_for_the_newest_record() {
    let mut fixture = with_sales(Fixture::new());
    let newest = fixture.state.audit_entries(SHOP).next_back().unwrap().clone();
    advance(&mut fixture, DAY_MS);
    assert_eq!((due(&fixture, AUDIT), due(&fixture, CHANGES)), (None, None));
    advance(&mut fixture, DAY_MS);
    archive(&mut fixture, AUDIT);
    archive(&mut fixture, CHANGES);
    let state = &fixture.state;
    assert_eq!(state.audit_entries(SHOP).collect::<Vec<_>>(), [&newest]);
    assert_eq!(state.change_events(SHOP, FeedPosition::default()).count(), 1);
    assert_eq!((state.files().count(), state.archive_bytes(), state.horizon(SHOP).index), (2, 20, 0));
    assert_eq!((due(&fixture, AUDIT), due(&fixture, CHANGES)), (None, None));
}

#[test]
fn nothing_is_archived_under_released_rules() {
    let mut fixture = with_sales(Fixture::with_rules(9));
    advance(&mut fixture, 2 * DAY_MS);
    assert_eq!(due(&fixture, AUDIT), None);
}

#[test]
fn a_repeated_command_removes_no_records_that_its_file_lacks() {
    let mut fixture = Fixture::new();
    take_backups(&mut fixture, 2 * SEGMENT_RECORDS_MAX as u64 + 1);
    assert_eq!(due(&fixture, CLUSTER_AUDIT), None);
    advance(&mut fixture, ArchivePolicy::default().age_ms);
    let command = due(&fixture, CLUSTER_AUDIT).unwrap();
    fixture.must(command.clone());
    assert_eq!(fixture.apply(command, None).reply, Err(Conflict::SegmentOutdated.into()));
    archive(&mut fixture, CLUSTER_AUDIT);
}

#[test]
fn segments_expire_as_their_records_would() {
    let mut fixture = with_sales(Fixture::new());
    let (id, changed_ms) = (VenueId(1), fixture.now_ms);
    let (expected, details) = (fixture.state.venue(id).unwrap().version, fixture::venue_details());
    fixture.must(UpdateVenue { organization: SHOP, id, expected, details }.into_command());
    let (last, _) = fixture.state.change_events(SHOP, FeedPosition::default()).last().unwrap();
    advance(&mut fixture, 2 * DAY_MS);
    fixture.open(2, &hall());
    archive(&mut fixture, AUDIT);
    archive(&mut fixture, CHANGES);
    fixture.must(Command::PurgeAuditEntries(changed_ms));
    assert_eq!(fixture.state.venue_changed_at_ms(id), Some(changed_ms));
    fixture.must(Command::PurgeAuditEntries(changed_ms + 1));
    assert_eq!((fixture.state.venue_changed_at_ms(id), fixture.state.audit_entries(SHOP).count()), (None, 1));
    while fixture.now_ms < changed_ms + CHANGE_EVENT_KEPT_MS {
        assert_eq!(fixture.state.files().count(), 1);
        advance(&mut fixture, DAY_MS);
    }
    assert_eq!((fixture.state.files().count(), fixture.state.horizon(SHOP)), (0, last.position()));
    assert_invariants(&fixture);
}

#[test]
fn the_limit_of_an_audit_log_evicts_segments_first() {
    let mut fixture = Fixture::new();
    take_backups(&mut fixture, 10);
    advance(&mut fixture, 2 * DAY_MS);
    archive(&mut fixture, CLUSTER_AUDIT);
    take_backups(&mut fixture, AUDIT_ENTRIES_MAX - 2);
    assert!(fixture.state.audit_segment(AuditLog::Cluster, 1).is_some());
    take_backups(&mut fixture, 1);
    assert_eq!(fixture.state.archive_segments().count(), 0);
    assert_eq!(fixture.state.audit_entries(AuditLog::Cluster).count() as u64, AUDIT_ENTRIES_MAX);
}

#[test]
fn past_showtimes_do_not_count_against_the_limit() {
    let (mut fixture, plan) = (Fixture::with_rules(9), hall());
    for id in 1..=SHOWTIMES_MAX as u128 {
        fixture.open(id, &plan);
    }
    let (id, mut details) = (ShowtimeId(u128::MAX), fixture::showtime_details(&plan));
    details.starts_at_ms += 7 * DAY_MS;
    let one_more = CreateShowtime { id, organization: SHOP, event: EventId(1), details, plan: None }.into_command();
    for (rules, now_ms, fits) in
        [(10, SHOW_START_MS, false), (9, SHOW_START_MS + 1, false), (10, SHOW_START_MS + 1, true)]
    {
        let mut later = Fixture { now_ms, ..fixture.clone() };
        later.must(Command::RaiseRulesVersion(rules));
        assert_eq!(later.apply(one_more.clone(), None).reply.is_ok(), fits);
    }
}

#[test]
fn the_expired_replies_of_a_rush_ask_for_ticks() {
    let mut fixture = Fixture::new();
    for key in 0..2_000 {
        fixture.apply(Command::Tick, Some(booking::Idempotency { key, fingerprint: key, minted: true }));
    }
    assert!(!fixture.state.has_purge_backlog());
    advance(&mut fixture, DAY_MS);
    assert!(fixture.state.has_purge_backlog());
    // Replies may have names, so none may stay long after it has expired.
    (0..2_000 / booking::limits::PURGED_PER_PROPOSAL_MAX).for_each(|_| advance(&mut fixture, 1));
    assert_eq!((fixture.state.has_purge_backlog(), fixture.state.idempotency_records_len()), (false, 0));
}
