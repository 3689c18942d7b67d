//! Builds the state from stored records. Snapshots, the state database (sled) and backups are all loaded this way.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::command::reply::Reply;
use crate::customers::UnindexedCustomers;
use crate::ids::ShowtimeId;
use crate::integrations::change_feed::Object;
use crate::messages::mailings::timetable;
use crate::messages::sale_alerts;
use crate::selling::holds::Hold;
use crate::selling::inventory::StoredPlaces;
use crate::selling::orders::Order;
use crate::state::State;
use crate::store::legacy;
use crate::store::record::{Record, RecordKey};
use crate::store::table::Journal;

/// Why stored records do not add up to a state.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LoadError {
    #[error("the record under {0:?} is of another kind")]
    WrongKind(RecordKey),
    /// A legacy side record belongs to a record that is missing.
    #[error("{side:?} belongs to {owner:?}, which is missing")]
    OwnerMissing { side: Box<RecordKey>, owner: Box<RecordKey> },
    #[error("the plan of {0} is missing")]
    PlanMissing(ShowtimeId),
    #[error("there are places of {0}, which is missing")]
    ShowtimeMissing(ShowtimeId),
    #[error("the stored seats of {0} do not fit its plan")]
    SeatsMismatch(ShowtimeId),
    #[error("the stored areas of {0} do not fit its plan")]
    AreasMismatch(ShowtimeId),
}

/// Builds a state from records, given in any order.
#[derive(Default)]
pub struct Loader {
    state: State,
    loading: Loading,
    customers: UnindexedCustomers,
}

#[derive(Debug, Default)]
pub(crate) struct Loading {
    pub(crate) journal: Journal,
    pub(crate) places: BTreeMap<ShowtimeId, StoredPlaces>,
    /// Legacy side records, kept until the records that they belong to have been loaded.
    pub(crate) side_records: Vec<(RecordKey, Record)>,
}

impl Loading {
    /// Empties the journal's lists of changes, which are never read while loading and would otherwise keep growing.
    pub(crate) fn clear_journal(&mut self) {
        self.journal.touched.clear();
        self.journal.replaced.clear();
        self.journal.former_places.clear();
    }
}

impl Loader {
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a record. Fails if its kind does not match its key. The state uses least memory if records are added in the
    /// order in which [`State::records`] returns them.
    pub fn put(&mut self, key: RecordKey, mut record: Record) -> Result<(), LoadError> {
        self.loading.clear_journal();
        deduplicate(&self.state, &mut record);
        match (key, record) {
            (RecordKey::Customer(id), Record::Customer(customer)) => {
                self.customers.insert(&mut self.loading.journal, id, customer);
                Ok(())
            }
            (key, record) => self.state.load(&mut self.loading, key, record),
        }
    }

    /// Returns the state. Fails if the records contradict each other.
    pub fn finish(self) -> Result<State, LoadError> {
        let Self { mut state, mut loading, customers } = self;
        state.customers.finish_loading(customers);
        // The digest offset is still zero, because records in the legacy form have no added fields yet.
        loading.journal.legacy_offset = state.legacy_offset();
        legacy::records::merge(&mut state, &mut loading)?;
        let showtimes: Vec<_> = state.showtimes().map(|showtime| (showtime.id, showtime.details.plan)).collect();
        for (id, plan) in showtimes {
            let plan = state.plan(plan).cloned().ok_or(LoadError::PlanMissing(id))?;
            let archived = state.archived_showtime(id).cloned().unwrap_or_default();
            state.inventories.finish_loading(&mut loading, id, &plan, &archived.seats)?;
        }
        if let Some(id) = loading.places.keys().next() {
            return Err(LoadError::ShowtimeMissing(*id));
        }
        // Rebuild the caches that depend on several kinds of records.
        for organization in timetable::organizations(&state) {
            timetable::refresh_due(&mut state, organization);
        }
        let with_alerts: Vec<ShowtimeId> = state.alerts.showtimes().collect();
        for showtime in with_alerts {
            sale_alerts::reschedule(&mut state, showtime);
        }
        state.commit_digest(&loading.journal);
        Ok(state)
    }
}

/// Makes a record share equal parts with records that were loaded earlier, as it did before it was stored. Otherwise a
/// restarted node would need much more memory than it had when it stopped.
fn deduplicate(state: &State, record: &mut Record) {
    if let Record::Order(order) = record {
        for part in &mut Arc::make_mut(order).parts {
            if let Some(hold) = state.hold(part.hold) {
                part.places.share_with(&hold.places);
            }
        }
    } else if let Record::Showtime(showtime) = record {
        state.share_prices(&mut Arc::make_mut(showtime).details.prices);
    } else if let Record::IdempotencyRecord(idempotency_record) = record {
        match &mut Arc::make_mut(idempotency_record).reply {
            Ok(Reply::Order(order)) => share_order(order, state.order_in_memory(order.id)),
            Ok(Reply::Hold(hold)) => share_hold(hold, state.hold(hold.id)),
            Ok(_) | Err(_) => {}
        }
    } else if let Record::ChangeEvent(change_event) = record
        && let Object::Order(order) = &mut Arc::make_mut(change_event).object
    {
        // One command can create several change events with the same version of an order, such as "placed" and "paid".
        match state.last_change_event().map(|last| &last.object) {
            Some(Object::Order(last)) if last == order => *order = last.clone(),
            _ => share_order(order, state.order_in_memory(order.id)),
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
