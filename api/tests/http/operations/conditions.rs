//! Health conditions: which are found in what the nodes say, when they are over, and who reports them.

use std::sync::Arc;

use api::internals::operations::conditions::{BackupFacts, NodeFacts, ObservedNode};
use api::{BackupProgress, ConditionKind as Kind, Observation};
use booking::command::ReportMessage;
use booking::ids::MessageId;
use booking::messages::contacts::Channel;
use booking::messages::pauses::{PauseCause, PauseReason};
use booking::{Command, Request};
use raft::{Clock as _, ManualClock, SystemClock};
use serde_json::Value;

use crate::messages::mailings::{sell, tick};
use crate::support::{Fixture, Node};

const NOW_MS: u64 = 1_800_000_000_000;
const DAY_MS: u64 = 86_400_000;
const GIB: u64 = 1 << 30;

/// Three healthy nodes, led by node 1 and seen from it, after a change.
fn observed(change: impl FnOnce(&mut Observation)) -> Observation {
    let facts = NodeFacts {
        leader: Some(1),
        disk_bytes: Some((50 * GIB, 100 * GIB)),
        certificate: Some(("http".to_owned(), NOW_MS + 15 * DAY_MS)),
        ..NodeFacts::default()
    };
    let node = |id: u64| ObservedNode {
        id,
        url: format!("http://{id}"),
        is_voter: true,
        responds: true,
        damage: None,
        facts: Some(facts.clone()),
        clock_offset_ms: Some(0),
    };
    let mut observation =
        Observation { observer: 1, wall_ms: NOW_MS, nodes: [1, 2, 3].map(node).into(), ..Observation::default() };
    change(&mut observation);
    observation
}

fn facts(observation: &mut Observation, id: usize) -> &mut NodeFacts {
    observation.nodes[id - 1].facts.as_mut().unwrap()
}

fn stop(observation: &mut Observation, id: usize) {
    let node = &mut observation.nodes[id - 1];
    (node.responds, node.facts, node.clock_offset_ms) = (false, None, None);
}

fn kinds(change: impl FnOnce(&mut Observation)) -> Vec<Kind> {
    observed(change).conditions().iter().map(|condition| condition.kind).collect()
}

#[test]
fn each_fault_is_one_condition() {
    let paused = |channel| vec![(channel, PauseReason { cause: PauseCause::Quota, reply: "550".into() })];
    assert_eq!(kinds(|_| ()), []);
    assert_eq!(kinds(|o| stop(o, 2)), [Kind::NodeDown]);
    assert_eq!(kinds(|o| facts(o, 2).not_ready = vec!["no-leader".to_owned()]), [Kind::NodeNotReady]);
    assert_eq!(kinds(|o| facts(o, 2).not_ready = vec!["draining".to_owned()]), [Kind::NodeDrained]);
    assert_eq!(kinds(|o| o.nodes[2].is_voter = false), [Kind::TwoNodes]);
    assert_eq!(kinds(|o| o.nodes.truncate(1)), [Kind::SingleNode]);
    assert_eq!(kinds(|o| (2..=3).for_each(|id| stop(o, id))), [Kind::NoMajority]);
    assert_eq!(kinds(|o| facts(o, 2).disk_bytes = Some((9 * GIB, 100 * GIB))), [Kind::DiskLow]);
    assert_eq!(kinds(|o| facts(o, 2).disk_bytes = Some((GIB - 1, 100 * GIB))), [Kind::DiskNearlyFull]);
    assert_eq!(kinds(|o| facts(o, 3).certificate = Some((String::new(), NOW_MS + DAY_MS))), [Kind::CertificateExpires]);
    assert_eq!(kinds(|o| o.certificate_failure = Some(("no route".to_owned(), None))), [Kind::CertificateFailing]);
    assert_eq!(kinds(|o| o.nodes[1].clock_offset_ms = Some(-9_000)), [Kind::ClockWrong]);
    assert_eq!(kinds(|o| o.nodes.iter_mut().for_each(|n| n.clock_offset_ms = Some(-60_000))), [Kind::ClusterTimeWrong]);
    assert_eq!(kinds(|o| o.pauses = paused(Channel::Email)), [Kind::MailPaused]);
    assert_eq!(kinds(|o| o.pauses = paused(Channel::Sms)), [Kind::SmsPaused]);
    assert_eq!(kinds(|o| o.refused_organizations = 1), [Kind::PaymentsRefused]);
    assert_eq!(kinds(|o| o.failing_payment_tasks = 1), [Kind::PaymentsFailing]);
    assert_eq!(kinds(|o| (o.nodes[1].facts, o.nodes[1].clock_offset_ms) = (None, None)), [], "an older version");
}

#[test]
fn a_backup_that_is_missing_behind_or_damaged_is_a_condition() {
    let shipping = |behind_ms, error: Option<&str>, unverified_days: u64, problem: Option<&str>| {
        kinds(|o| {
            let (error, verification_problem) = (error.map(str::to_owned), problem.map(str::to_owned));
            facts(o, 1).backup =
                Some(BackupProgress { has_snapshot: true, behind_ms, error, ..BackupProgress::default() });
            o.backup = BackupFacts::On { unverified_for_ms: unverified_days * DAY_MS, verification_problem };
        })
    };
    assert_eq!(shipping(2_000, None, 7, None), []);
    assert_eq!(shipping(11_000, None, 0, None), [Kind::BackupBehind]);
    assert_eq!(shipping(0, Some("403"), 0, None), [Kind::BackupBehind]);
    assert_eq!(shipping(0, None, 9, None), [Kind::BackupDamaged]);
    assert_eq!(shipping(0, None, 0, Some("a part is missing")), [Kind::BackupDamaged]);
    let on = || BackupFacts::On { unverified_for_ms: 0, verification_problem: None };
    assert_eq!(kinds(|o| o.backup = on()), [Kind::BackupBehind], "the leader does not ship");
    assert_eq!(kinds(|o| (o.backup, o.nodes[0].facts) = (on(), None)), [], "the leader runs an older version");
    assert_eq!(kinds(|o| o.backup = BackupFacts::Off), [Kind::BackupOff]);
    assert_eq!(kinds(|o| o.backup = BackupFacts::SalesClosed { as_of_ms: NOW_MS }), [Kind::SalesClosed]);
}

#[test]
fn a_certificate_is_reported_only_well_after_it_should_have_been_renewed() {
    let is_reported = |(lifetime_days, left_hours): (u64, u64)| {
        let found = kinds(|o| {
            facts(o, 1).certificate = Some(("https".to_owned(), NOW_MS + left_hours * DAY_MS / 24));
            facts(o, 1).certificate_lifetime_s = Some(lifetime_days * 86_400);
        });
        found == [Kind::CertificateExpires]
    };
    assert_eq!([(6, 25), (45, 8 * 24), (365, 15 * 24)].map(is_reported), [false; 3]);
    assert_eq!([(6, 23), (45, 7 * 24), (365, 13 * 24)].map(is_reported), [true; 3]);
}

#[test]
fn the_leader_sends_or_else_the_lowest_node_that_responds() {
    let sends = |observer, leader| {
        let observation = observed(|o| {
            (1..=3).for_each(|id| facts(o, id).leader = leader);
            stop(o, 1);
            o.observer = observer;
        });
        observation.is_sender()
    };
    assert_eq!([sends(2, Some(3)), sends(3, Some(3)), sends(2, None), sends(3, None)], [false, true, true, false]);
}

#[test]
fn a_damaged_node_counts_for_nothing_and_knows_only_of_itself() {
    let damaged = |observer, stopped: &[usize]| {
        kinds(|o| {
            (o.observer, o.nodes[1].damage) = (observer, Some("rolled back".to_owned()));
            for id in stopped {
                stop(o, *id);
            }
        })
    };
    assert_eq!([damaged(1, &[]), damaged(1, &[2]), damaged(2, &[1, 3])], [[Kind::NodeDamaged]; 3]);
    assert_eq!(damaged(1, &[3]), [Kind::NoMajority, Kind::NodeDamaged]);
}

#[test]
fn what_is_out_of_sight_or_has_become_worse_is_not_over() {
    let is_over = |kind, change: fn(&mut Observation)| observed(change).can_judge(&(kind, Some("http://2".to_owned())));
    assert!(Kind::ALL.iter().all(|kind| is_over(*kind, |_| ())));
    assert!(!is_over(Kind::DiskLow, |o| stop(o, 2)) && !is_over(Kind::NodeDamaged, |o| stop(o, 2)));
    assert!(!is_over(Kind::NodeDown, |o| o.nodes[1].damage = Some(String::new())));
    assert!(!is_over(Kind::NodeDown, |o| facts(o, 2).not_ready = vec!["behind".to_owned()]));
    assert!(!is_over(Kind::TwoNodes, |o| o.nodes.truncate(1)));
    let shipping = |progress| {
        observed(|o| {
            o.backup = BackupFacts::On { unverified_for_ms: 0, verification_problem: None };
            facts(o, 1).backup = Some(progress);
        })
    };
    let connecting = shipping(BackupProgress::default());
    let emptied =
        shipping(BackupProgress { is_unusable: true, error: Some(String::new()), ..BackupProgress::default() });
    assert!([&connecting, &emptied].iter().all(|seen| !seen.can_judge(&(Kind::BackupBehind, None))));
    assert_eq!(emptied.conditions()[0].kind, Kind::BackupUnusable);
}

#[test]
fn every_kind_has_an_alert_rule_a_row_in_the_manual_and_texts_on_the_page() {
    let rules = include_str!("../../../../deploy/monitoring/alerts.yml");
    let manual = include_str!("../../../../docs/operating/alerts.md");
    let page = include_str!("../../../../ui/locales/en/admin-health.json");
    for kind in Kind::ALL {
        let (name, rule) = (serde_json::to_value(kind).unwrap(), kind.describe().alert_rule);
        let name = name.as_str().unwrap();
        assert_eq!(name, kind.describe().name);
        assert!(rules.contains(&format!("- alert: {rule}\n")), "{rule}");
        assert!(manual.lines().any(|row| row.contains(&format!("`{name}`")) && row.contains(rule)), "{name}");
        assert!(page.contains(&format!("system.{name}.remedy")), "{name}");
    }
}

#[tokio::test]
async fn e_mails_that_wait_while_none_leaves_are_reported_whatever_the_cause() {
    let clock = Arc::new(ManualClock::new(SystemClock.wall_ms()));
    let node = &Node::start_with_config(clock.clone(), |config| config.sends_email = true).await;
    let fixture = Fixture::build(node).await;
    let stall_after = async |minutes: u64| {
        clock.advance(minutes * 60_000);
        tick(node).await;
        let health = node.staff("GET", "/api/v1/cluster/health", &Value::Null).await.expect(200);
        let mut all = health["conditions"].as_array().unwrap().iter();
        all.find(|one| one["kind"] == "tasks_stalled").map(|one| one["detail"].as_str().unwrap().to_owned())
    };
    assert_eq!(stall_after(60).await, None, "nothing waits");
    sell(node, &fixture, &["1-1"], "ada").await;
    sell(node, &fixture, &["1-2"], "bea").await;
    assert_eq!(stall_after(4).await, None);
    assert_eq!(stall_after(2).await.as_deref(), Some("e-mails for 6 minutes"));
    let id = node.cluster.state().messages_from(MessageId(0)).next().unwrap().id;
    let sent = Command::ReportMessage(ReportMessage { id, error: None });
    node.cluster.propose(None, Request::from_node(sent)).await.unwrap();
    assert_eq!(stall_after(4).await, None, "one has just left");
    assert_eq!(stall_after(1).await.as_deref(), Some("e-mails for 5 minutes"));
}
