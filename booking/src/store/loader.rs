//! The state from its records: how snapshots, the copy in sled and backups are loaded. Deliberately not here: what records there are, and
//! handing them out (`record`).

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::holds::Hold;
use crate::ids::ShowtimeId;
use crate::inventory::StoredPlaces;
use crate::notices::Object;
use crate::orders::Order;
use crate::reply::Reply;
use crate::rounds::timetable;
use crate::state::{Meta, State};
use crate::store::record::{Record, RecordKey};
use crate::store::table::Journal;
use crate::{alerts, legacy};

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
    /// Kept until their owners are loaded.
    pub(crate) side_records: Vec<(RecordKey, Record)>,
}

impl Loading {
    /// Nobody reads the journal's lists while loading; this keeps them from growing.
    pub(crate) fn forget_changes(&mut self) {
        self.journal.touched.clear();
        self.journal.replaced.clear();
    }
}

impl Loader {
    /// Nothing loaded.
    pub fn new() -> Self {
        Self::default()
    }

    /// Takes a record in. Refuses one that is not of its key's kind. Records take least memory in the order in which
    /// the state hands them out.
    pub fn put(&mut self, key: RecordKey, mut record: Record) -> Result<(), String> {
        self.loading.forget_changes();
        share(&self.state, &mut record);
        self.state.load(&mut self.loading, key, record)
    }

    /// The state. Fails if records contradict one another.
    pub fn finish(self) -> Result<State, String> {
        let Self { mut state, mut loading } = self;
        // The offset is zero so far: the old form has none of the fields that it accounts for.
        loading.journal.legacy_offset = state.legacy_offset();
        legacy::records::merge(&mut state, &mut loading)?;
        let showtimes: Vec<_> = state.showtimes().map(|showtime| (showtime.id, showtime.details.plan)).collect();
        for (id, plan) in showtimes {
            let plan = state.plan(plan).cloned().ok_or_else(|| format!("the plan of {id} is missing"))?;
            state.inventories.finish(&mut loading, id, &plan)?;
        }
        if let Some(id) = loading.places.keys().next() {
            return Err(format!("there are places of {id}, which is missing"));
        }
        // What is derived of several kinds of records.
        for organization in timetable::organizations(&state) {
            timetable::follow(&mut state, organization);
        }
        let on_alert: Vec<ShowtimeId> = state.alerts.showtimes().collect();
        for showtime in on_alert {
            alerts::follow(&mut state, showtime);
        }
        state.keep_digest(&loading.journal);
        Ok(state)
    }

    /// Marks the state as a restored backup: a new epoch tells viewers to forget what they saw. The first one alone means
    /// that nothing was ever restored, so that the last number is followed by the second.
    pub fn new_epoch(&mut self) {
        let Meta { epoch, .. } = &mut self.state.meta;
        *epoch = epoch.checked_add(1).unwrap_or(2);
    }
}

/// Lets a record share what it has in common with those that were loaded before it, as it did before it was stored.
/// Otherwise a restarted node would need much more memory than it had when it stopped.
fn share(state: &State, record: &mut Record) {
    if let Record::Order(order) = record {
        for part in &mut Arc::make_mut(order).parts {
            if let Some(hold) = state.hold(part.hold) {
                part.places.share_with(&hold.places);
            }
        }
    } else if let Record::Answer(answer) = record {
        match &mut Arc::make_mut(answer).reply {
            Ok(Reply::Order(order)) => share_order(order, state.order(order.id)),
            Ok(Reply::Hold(hold)) => share_hold(hold, state.hold(hold.id)),
            Ok(_) | Err(_) => {}
        }
    } else if let Record::Notice(notice) = record
        && let Object::Order(order) = &mut Arc::make_mut(notice).object
    {
        // One command can lead to several notices of the same version, such as "placed" and "paid".
        match state.last_notice().map(|last| &last.object) {
            Some(Object::Order(last)) if last == order => *order = last.clone(),
            _ => share_order(order, state.order(order.id)),
        }
    }
}

fn share_hold(version: &mut Arc<Hold>, current: Option<&Arc<Hold>>) {
    match current {
        Some(current) if current == version => *version = current.clone(),
        Some(current) => Arc::make_mut(version).places.share_with(&current.places),
        None => {}
    }
}

fn share_order(version: &mut Arc<Order>, current: Option<&Arc<Order>>) {
    match current {
        Some(current) if current == version => *version = current.clone(),
        Some(current) => {
            let Order { parts, tickets, history, .. } = Arc::make_mut(version);
            parts.iter_mut().zip(&current.parts).for_each(|(part, current)| part.places.share_with(&current.places));
            tickets.share_with(&current.tickets);
            history.share_with(&current.history);
        }
        None => {}
    }
}
