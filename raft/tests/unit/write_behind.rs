//! When the sled cache is written, and when it is rebuilt.

use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::channel;

use booking::command::CreateOrganization;
use booking::ids::OrganizationId;
use booking::rules_version::ADDED_FIELDS;
use booking::{Command, Request};
use raft::internals::codec;
use raft::internals::replica::Replica;
use raft::internals::types::from_storage;
use raft::internals::write_behind::CacheWriter;
use storage::{Entry, Identity, Log, LogOptions, MemDisk, OpenedStore, StateStore};
use tokio::time::{Duration, Instant};

/// Also returns a function that applies an entry which creates organizations.
fn start(folder: &tempfile::TempDir) -> (Arc<Replica>, CacheWriter, impl FnMut(u64, Range<usize>)) {
    let OpenedStore::Empty(store) = StateStore::open(folder.path()).unwrap() else { panic!("the folder is new") };
    let options = LogOptions::new(Identity { cluster_id: 1, node_id: 1, disk_id: 1 }, Box::new(|_| {}));
    let (log, mut writer, _) = Log::open(Arc::new(MemDisk::new()), options).unwrap();
    let replica = Arc::new(Replica::new(true));
    let cache_writer = CacheWriter::new(Arc::clone(&replica), log.clone(), store, u64::MAX, Arc::default());
    let shared = Arc::clone(&replica);
    let apply = move |index: u64, organizations: Range<usize>| {
        let id = storage::LogId { term: 1, node: 1, index };
        log.append(vec![Entry { id, body: "entry".into() }], Box::new(|done| done.unwrap()));
        writer.step();
        let create = |n| CreateOrganization { id: OrganizationId(n as u128), name: "Hall".into() };
        let requests = organizations.map(|n| Request::from_node(Command::CreateOrganization(create(n))));
        let outcomes = replica.apply(from_storage(id), 0, requests.collect());
        assert!(outcomes.list.iter().all(|outcome| outcome.reply.is_ok()));
    };
    (shared, cache_writer, apply)
}

#[test]
fn a_large_state_loses_its_cache_and_gets_one_snapshot_once_it_is_quiet() {
    let (folder, (_stop, stopped)) = (tempfile::tempdir().unwrap(), channel());
    let (_, mut writer, mut apply) = start(&folder);
    apply(1, 1..10);
    let mut drain = |large_from, quiet_s| {
        writer.large_from = large_from;
        [writer.drained_at, writer.busy_at] = [100, quiet_s].map(|s| Instant::now() - Duration::from_secs(s));
        writer.drain(&stopped, false).unwrap();
        let mut is_cached = false;
        writer.store.scan(&mut |_, _| is_cached = true).unwrap();
        (is_cached, writer.progress.snapshot_wanted.load(Ordering::Relaxed))
    };
    assert_eq!([drain(1, 60), drain(0, 0), drain(0, 60)], [(true, 0), (false, 0), (false, 1)]);
    apply(2, 10..20);
    assert_eq!([drain(0, 60), drain(1, 60)], [(false, 1), (true, 1)]);
}

#[test]
fn a_long_rebuild_gets_one_snapshot_if_it_is_quiet() {
    let (folder, (_stop, stopped)) = (tempfile::tempdir().unwrap(), channel());
    let (replica, mut writer, mut apply) = start(&folder);
    writer.pause_factor = 0;
    let mut rebuild = |index, organizations, quiet_s| {
        apply(index, organizations);
        replica.count_touched(true);
        [writer.drained_at, writer.busy_at] = [100, quiet_s].map(|s| Instant::now() - Duration::from_secs(s));
        writer.drain(&stopped, false).unwrap();
        [&writer.progress.index, &writer.progress.snapshot_wanted].map(|index| index.load(Ordering::Relaxed))
    };
    assert_eq!(rebuild(1, 1..10, 60), [1, 0], "a short rebuild needs none");
    assert_eq!(rebuild(2, 10..2_100, 0), [2, 0], "sales come first");
    assert_eq!(rebuild(3, 2_100..2_101, 60), [3, 3]);
    assert_eq!(rebuild(4, 2_101..2_102, 60), [4, 3], "little has changed since");
}

#[test]
fn burst_is_written_to_the_cache_once_it_ends() {
    let folder = tempfile::tempdir().unwrap();
    let (replica, mut cache_writer, mut apply) = start(&folder);
    let (_stop, stopped) = channel();
    let mut cached_index = |last| {
        // Make it look as if all changes arrived at once, as in a burst.
        cache_writer.drained_at = Instant::now();
        cache_writer.drain(&stopped, last).unwrap();
        cache_writer.progress.index.load(Ordering::Relaxed)
    };

    apply(1, 1..1_000);
    assert_eq!([cached_index(false), cached_index(false)], [0, 1]);
    apply(2, 1_000..2_000);
    assert_eq!(cached_index(true), 2, "a node that stops writes what is left");
    apply(3, 2_000..3_000);
    replica.count_touched(true);
    assert_eq!(cached_index(true), 2, "but it does not rebuild the copy");
    assert_eq!(cached_index(false), 3);

    let mut loader = booking::Loader::new();
    let mut load = |key: &[u8], value: &[u8]| {
        let (key, record) = codec::decode_pair(key, value).unwrap();
        loader.put(key, record).unwrap();
    };
    cache_writer.store.scan(&mut load).unwrap();
    assert_eq!(loader.finish().unwrap().digest(), replica.read().digest());
}

/// Without a rebuild, legacy side records would stay in sled beside the fields that have replaced them.
#[test]
fn cache_is_rebuilt_when_the_record_format_changes() {
    let replica = Replica::new(true);
    let rebuilds_after = |index, rules| {
        let raise = Request::from_node(Command::RaiseRulesVersion(rules));
        replica.apply(from_storage(storage::LogId { term: 1, node: 1, index }), 0, vec![raise]);
        replica.count_touched(false).1
    };
    assert!(!rebuilds_after(1, ADDED_FIELDS - 1));
    assert!(rebuilds_after(2, ADDED_FIELDS));
}

#[test]
fn an_entry_that_is_applied_on_a_copy_changes_and_touches_the_same() {
    let [in_place, on_copy] = [Replica::apply, Replica::apply_on_copy].map(|apply| {
        let (replica, create) = (Replica::new(true), CreateOrganization { id: OrganizationId(1), name: "Hall".into() });
        let id = from_storage(storage::LogId { term: 1, node: 1, index: 1 });
        apply(&replica, id, 0, vec![Request::from_node(Command::CreateOrganization(create))]);
        let (touched, state) = (replica.count_touched(false), replica.read());
        assert!(state.organization(OrganizationId(1)).is_some());
        (touched, state.index(), state.digest())
    });
    assert_eq!(in_place, on_copy);
}
