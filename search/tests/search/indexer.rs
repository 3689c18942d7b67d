//! Tests that the index follows the state through changes, restarts, corruption and restored backups.

use std::sync::{Arc, OnceLock};

use booking::State;
use search::{NotReady, Query, ReadState, Search};

use crate::world::{A, NOW_MS, World, event, find, showtime, titles, wait};

const ULM: (i32, i32) = (48_400_000, 9_980_000);

fn create_first_event(world: &World) -> (booking::ids::VenueId, booking::ids::EventId, booking::ids::ShowtimeId) {
    let venue = world.venue(A, "Hall", "Ulm", ULM);
    let event = world.event(A, event("Overture"));
    (venue, event, world.showtime(event, showtime(world.plan(A, venue, 1, 0), 1)))
}

fn apply_and_wait(search: &Search, (index, changes): (u64, Vec<booking::Change>)) {
    search.record_changes(index, &changes);
    wait(|| search.index() >= index);
}

fn total(search: &Search, words: &str) -> usize {
    let found = find(search, &[("q", words)]);
    if found.partial { 0 } else { found.total }
}

#[test]
fn starting_node_reports_not_ready_instead_of_no_results() {
    let world = World::new();
    create_first_event(&world);
    let gate = Arc::new(OnceLock::new());
    let (read, opened) = (world.read(), gate.clone());
    let slow: ReadState = Arc::new(move |callback| {
        if std::thread::current().name() == Some("search") {
            opened.wait();
        }
        read(callback);
    });
    let search = Search::start(None, slow).unwrap();
    let early = search.find(&Query::parse(std::iter::empty()).unwrap(), None, NOW_MS);
    gate.set(()).unwrap();
    assert_eq!(early.err(), Some(NotReady));
    wait(|| search.has_started());
    assert_eq!(titles(&find(&search, &[])), ["Overture"]);
}

#[test]
fn every_change_is_searchable_at_its_log_index() {
    let world = World::new();
    let (venue, id, _) = create_first_event(&world);
    let search = world.search(None);
    assert_eq!(total(&search, "overture ulm"), 1);
    apply_and_wait(&search, world.change_event(id, |details| details.title = "Finale".into()));
    assert_eq!((total(&search, "finale"), total(&search, "overture")), (1, 0));
    apply_and_wait(&search, world.rename_venue(venue, "Kesselhaus"));
    assert_eq!((total(&search, "finale kesselhaus"), total(&search, "hall")), (1, 0), "its venue's words are its own");
    let other = world.event(A, event("Interlude"));
    apply_and_wait(&search, (world.index(), vec![booking::Change::EventChanged(other)]));
    assert_eq!(total(&search, "interlude"), 1);
    apply_and_wait(&search, world.delete_event(other));
    assert_eq!(total(&search, "interlude"), 0);
    // The indexer makes a change searchable just before it marks the change as done. Wait for a later log index, so
    // that no change is still pending.
    apply_and_wait(&search, (world.index() + 1, Vec::new()));
    // A log entry without relevant changes advances the search's log index immediately.
    search.record_changes(world.index() + 100, &[]);
    assert_eq!(search.index(), world.index() + 100);
    // A cached result is still valid, so it is returned with the current log index.
    let query = Query::parse([("q", "finale")]).unwrap();
    for index in [world.index() + 100, world.index() + 200] {
        search.record_changes(index, &[]);
        assert_eq!(search.find(&query, None, NOW_MS).unwrap().1, index);
    }
    assert_eq!(search.metrics().lag, 0);
}

#[test]
fn resync_picks_up_missed_changes() {
    let world = World::new();
    let (_, id, _) = create_first_event(&world);
    let search = world.search(None);
    world.change_event(id, |details| details.title = "Finale".into());
    let gone = world.event(A, event("Ghost"));
    search.request_resync();
    wait(|| total(&search, "ghost") == 1);
    assert_eq!((total(&search, "finale"), total(&search, "overture")), (1, 0));
    world.delete_event(gone);
    search.request_resync();
    wait(|| total(&search, "ghost") == 0);
}

#[test]
fn restart_reuses_the_index() {
    let folder = tempfile::tempdir().unwrap();
    let world = World::new();
    let (_, id, _) = create_first_event(&world);
    drop(world.search(Some(folder.path())));
    let names_before = file_names(folder.path());
    world.change_event(id, |details| details.title = "Finale".into());
    world.event(A, event("Encore"));
    let search = world.search(Some(folder.path()));
    assert_eq!([total(&search, "finale"), total(&search, "encore"), total(&search, "overture")], [1, 1, 0]);
    assert_eq!((search.metrics().rebuilds, file_names(folder.path())), (0, names_before), "the same index");
}

/// After a backup is restored, the index on disk is ahead of the state.
#[test]
fn index_ahead_of_the_state_is_resynced() {
    let folder = tempfile::tempdir().unwrap();
    let later = World::new();
    let (_, id, _) = create_first_event(&later);
    later.change_event(id, |details| details.title = "Finale".into());
    later.event(A, event("Encore"));
    drop(later.search(Some(folder.path())));
    let earlier = World::new();
    create_first_event(&earlier);
    let search = earlier.search(Some(folder.path()));
    assert_eq!([total(&search, "finale"), total(&search, "encore"), total(&search, "overture")], [0, 0, 1]);
    assert!(search.index() < later.index());
}

fn file_names(folder: &std::path::Path) -> Vec<String> {
    let files = std::fs::read_dir(folder).unwrap();
    let mut names: Vec<String> = files.map(|f| f.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    names
}

/// The name of the index's subfolder, `<format>-<number>`.
fn index_folder_name(folder: &std::path::Path) -> String {
    file_names(folder).into_iter().find(|name| name.contains('-')).unwrap()
}

#[test]
fn damaged_index_is_moved_aside_and_rebuilt() {
    let folder = tempfile::tempdir().unwrap();
    let world = World::new();
    create_first_event(&world);
    for round in 0..3 {
        drop(world.search(Some(folder.path())));
        let index = folder.path().join(index_folder_name(folder.path()));
        let files: Vec<_> = std::fs::read_dir(&index).unwrap().map(|f| f.unwrap().path()).collect();
        let largest = files.iter().max_by_key(|file| file.metadata().unwrap().len()).unwrap();
        match round {
            // A flipped bit, a truncated file, and a truncated `meta.json`.
            0 => {
                let mut bytes = std::fs::read(largest).unwrap();
                bytes[0] ^= 0x10;
                std::fs::write(largest, bytes).unwrap();
            }
            1 => std::fs::write(largest, b"").unwrap(),
            _ => std::fs::write(index.join("meta.json"), b"{\"segments\":[").unwrap(),
        }
        let search = world.search(Some(folder.path()));
        assert_eq!((total(&search, "overture"), search.metrics().rebuilds), (1, 1), "round {round}");
        drop(search);
        assert!(file_names(folder.path()).contains(&"damaged".to_owned()));
    }
}

/// If the folder is deleted while the node runs, the old index serves queries until the new one is ready.
#[test]
fn deleted_folder_is_rebuilt_while_the_old_index_serves_queries() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("search");
    let world = World::new();
    let (_, id, _) = create_first_event(&world);
    let search = world.search(Some(&path));
    let before = search.metrics().rebuilds;
    std::fs::remove_dir_all(&path).unwrap();
    let (index, changes) = world.change_event(id, |details| details.title = "Finale".into());
    search.record_changes(index, &changes);
    wait(|| {
        let found = total(&search, "overture") + total(&search, "finale");
        assert!(found >= 1, "something always answers");
        search.index() >= index
    });
    assert_eq!((total(&search, "finale"), search.metrics().rebuilds), (1, before + 1));
    wait(|| path.is_dir());
    let again = World::new();
    drop(search);
    assert_eq!(total(&again.search(Some(&path)), "finale"), 0, "and compares again");
}

/// An index in an older release's format serves queries while it is being replaced.
#[test]
fn index_in_another_format_is_replaced() {
    let folder = tempfile::tempdir().unwrap();
    let world = World::new();
    create_first_event(&world);
    drop(world.search(Some(folder.path())));
    let name = index_folder_name(folder.path());
    let (format, _) = name.split_once('-').unwrap();
    std::fs::rename(folder.path().join(&name), folder.path().join("0-1")).unwrap();
    let search = world.search(Some(folder.path()));
    assert_eq!(total(&search, "overture"), 1);
    wait(|| search.metrics().rebuilds == 1);
    assert_eq!(total(&search, "overture"), 1);
    wait(|| file_names(folder.path()) == [format!("{format}-2")]);
}

#[test]
fn a_state_without_events_is_ready_and_empty() {
    let world = World::new();
    let search = world.search(None);
    assert_eq!(find(&search, &[]).total, 0);
    assert_eq!(titles(&find(&search, &[("q", "x")])), [""; 0]);
    assert_eq!(State::default().now_ms(), 0);
    assert_eq!(search.suggest(&search::SuggestQuery::parse([("q", "x")]).unwrap(), NOW_MS).unwrap().len(), 0);
}

/// The rows of the changed event are compacted several times on the way.
#[test]
fn an_event_keeps_its_free_places_while_another_changes_again_and_again() {
    let world = World::new();
    let (venue, _, changed) = create_first_event(&world);
    world.showtime(world.event(A, event("Standing")), showtime(world.plan(A, venue, 1, 100), 2));
    let seats = world.state().inventory(changed).unwrap().plan().seats.len() as u32;
    world.block(changed, (1..seats).collect(), 0);
    let search = world.search(None);
    for _ in 0..12 {
        apply_and_wait(&search, world.change_showtime(changed, |details| details.starts_at_ms += 60_000));
        assert_eq!(titles(&find(&search, &[("places", "2")])), ["Standing"]);
        assert_eq!(titles(&find(&search, &[("places", "1")])), ["Overture", "Standing"]);
    }
}
