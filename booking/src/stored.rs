//! The state from its records: how snapshots, the copy in sled and backups are loaded. Deliberately not here: what records there are, and
//! handing them out (`record`).

use std::collections::BTreeMap;

use crate::alerts;
use crate::change::Reply;
use crate::ids::ShowtimeId;
use crate::inventory::StoredPlaces;
use crate::record::{Record, RecordKey};
use crate::rounds::timetable;
use crate::state::{Meta, State};
use crate::table::Journal;

/// Makes a state from records, given in any order.
#[derive(Default)]
pub struct Loader {
    state: State,
    loading: Loading,
}

/// What is known while records are loaded.
#[derive(Debug, Default)]
pub(crate) struct Loading {
    pub(crate) journal: Journal,
    pub(crate) places: BTreeMap<ShowtimeId, StoredPlaces>,
}

impl Loader {
    /// Nothing loaded.
    pub fn new() -> Self {
        Self::default()
    }

    /// Takes a record in. Refuses one that is not of its key's kind.
    pub fn put(&mut self, key: RecordKey, record: Record) -> Result<(), String> {
        // What was touched is of no interest here; keep it from growing.
        self.loading.journal.touched.clear();
        self.loading.journal.replaced.clear();
        self.state.load(&mut self.loading, key, record)
    }

    /// The state. Fails if records contradict one another.
    pub fn finish(self) -> Result<State, String> {
        let Self { mut state, mut loading } = self;
        let showtimes: Vec<_> = state.catalogue.showtimes.iter().map(|(id, s)| (*id, s.details.plan)).collect();
        for (id, plan) in showtimes {
            let plan =
                state.catalogue.plans.get(&plan).cloned().ok_or_else(|| format!("the plan of {id} is missing"))?;
            state.seating.inventories.finish(&mut loading, id, &plan)?;
        }
        if let Some(id) = loading.places.keys().next() {
            return Err(format!("there are places of {id}, which is missing"));
        }
        // What is derived of several kinds of records.
        for organization in timetable::organizations(&state) {
            timetable::follow(&mut state, organization);
        }
        let on_alert: Vec<ShowtimeId> = state.messages.alerts.showtimes().collect();
        for showtime in on_alert {
            alerts::follow(&mut state, showtime);
        }
        share_answers(&mut state);
        state.digest = loading.journal.digest;
        Ok(state)
    }

    /// Marks the state as a restored backup: a new epoch tells viewers to forget what they saw. The first one alone means
    /// that nothing was ever restored, so that the last number is followed by the second.
    pub fn new_epoch(&mut self) {
        let Meta { epoch, .. } = &mut self.state.meta;
        *epoch = epoch.checked_add(1).unwrap_or(2);
    }
}

/// Recorded answers that say what an order or hold still is lie in memory once, as they did before they were stored:
/// else a restart would nearly double what an order costs.
fn share_answers(state: &mut State) {
    let same = |reply: &Reply| {
        if let Reply::Order(order) = reply {
            return state
                .sales
                .orders
                .get(&order.id)
                .filter(|kept| *kept == order)
                .map(|kept| Reply::Order(kept.clone()));
        }
        if let Reply::Hold(hold) = reply {
            return state
                .seating
                .holds
                .get(&hold.id)
                .filter(|kept| *kept == hold)
                .map(|kept| Reply::Hold(kept.clone()));
        }
        None
    };
    let answers = state.answers.iter();
    let shared: Vec<(u128, Reply)> =
        answers.filter_map(|(key, answer)| Some((*key, same(answer.reply.as_ref().ok()?)?))).collect();
    for (key, reply) in shared {
        state.answers.share(&key, |answer| answer.reply = Ok(reply));
    }
}
