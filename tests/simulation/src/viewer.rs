//! A subscriber to a node's feed. It checks that the feed has no gaps, and that the seat maps built from it equal the
//! node's state.

use std::collections::BTreeMap;
use std::sync::Arc;

use booking::ids::ShowtimeId;
use booking::selling::inventory::{Cell, PlaceState};
use booking::{Change, State};

use crate::machines::{Machines, RunningNode};

type SeatMaps = BTreeMap<ShowtimeId, Vec<PlaceState>>;

/// Whether to compare all seats at this index. That is a full scan, so it is not done at every index.
fn should_compare(index: u64) -> bool {
    index.is_multiple_of(16)
}

fn seat_maps(state: &State) -> SeatMaps {
    let showtimes = state.events().flat_map(|event| state.showtimes_of(event.id));
    let seats = |id| state.inventory(id).map_or_default(|i| i.seats().map(Cell::state).collect());
    showtimes.map(|showtime| (showtime.id, seats(showtime.id))).collect()
}

/// Follows a node's feed until the node's process exits.
pub(crate) async fn follow(machines: Arc<Machines>, i: usize, running: RunningNode) {
    let RunningNode { node, process } = running;
    let mut feed = node.subscribe();
    let (mut from_feed, mut index) = {
        let state = node.state();
        (seat_maps(&state), state.index())
    };
    loop {
        let item = tokio::select! {
            biased;
            _ = process.exited() => return,
            item = feed.recv() => item,
        };
        let Ok(item) = item else {
            let state = node.state();
            (from_feed, index) = (seat_maps(&state), state.index());
            continue;
        };
        if item.index <= index {
            continue;
        }
        if item.index != index + 1 {
            machines.trace.violation(format!("n{i}'s feed goes from {index} to {}", item.index));
        }
        index = item.index;
        for change in &item.changes {
            match change {
                Change::SeatsChanged { showtime, seats } => {
                    let map = from_feed.entry(*showtime).or_default();
                    for (seat, place_state) in seats {
                        map[*seat as usize] = *place_state;
                    }
                }
                Change::ShowtimeChanged(id) => {
                    from_feed.entry(*id).or_insert_with(|| vec![PlaceState::Free; crate::fixture::SEATS as usize]);
                }
                Change::ShowtimeDeleted(id) => drop(from_feed.remove(id)),
                _ => {}
            }
        }
        machines.oracle.check_changes(i, index, crc32fast::hash(format!("{:?}", item.changes).as_bytes()));
        let state = node.state();
        if state.index() == index {
            machines.oracle.check_digest(i, index, state.digest());
            if should_compare(index) && seat_maps(&state) != from_feed {
                machines.trace.violation(format!("n{i}'s feed and state differ at {index}"));
            }
        }
    }
}
