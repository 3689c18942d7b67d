//! All sale alerts, and whose turn is next. Records change here only, and are loaded by the same functions, so that no index can
//! miss one. When a sale moves, one line moves with it, however many have asked.

use std::sync::Arc;

use super::{Alert, AlertId};
use crate::ids::ShowtimeId;
use crate::store::chunks::ChunkMap;
use crate::store::loader::Loading;
use crate::store::table::{Journal, Owner, Table};

/// See the module.
#[derive(Debug, Clone, Default)]
pub(crate) struct Alerts {
    table: Table<Alert>,
    sales: ChunkMap<ShowtimeId, Waited>,
    due: ChunkMap<(u64, ShowtimeId), ()>,
}

/// A sale that somebody waits for.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Waited {
    /// How many do.
    count: usize,
    /// When they are told, in ms.
    due_ms: Option<u64>,
}

impl Alerts {
    pub(crate) fn len(&self) -> usize {
        self.table.len()
    }

    pub(crate) fn get(&self, id: AlertId) -> Option<&Arc<Alert>> {
        self.table.get(&id)
    }

    /// How many have asked about a showtime.
    pub(crate) fn count(&self, showtime: ShowtimeId) -> usize {
        self.sales.get(&showtime).map_or(0, |sale| sale.count)
    }

    /// The showtimes that somebody has asked about.
    pub(crate) fn showtimes(&self) -> impl Iterator<Item = ShowtimeId> {
        self.sales.iter().map(|(showtime, _)| *showtime)
    }

    /// Those who have asked about a showtime.
    pub(crate) fn of_showtime(&self, showtime: ShowtimeId) -> impl Iterator<Item = (AlertId, Arc<Alert>)> {
        let range = AlertId { showtime, address: 0 }..=AlertId { showtime, address: u128::MAX };
        self.table.range(range).map(|(id, alert)| (*id, alert.clone()))
    }

    /// Puts an alert in. Whoever does also says when it is due.
    pub(crate) fn put(&mut self, journal: &mut Journal, id: AlertId, alert: Arc<Alert>) {
        let is_new = !self.table.contains(&id);
        self.table.insert(journal, id, alert);
        if is_new {
            let sale = self.sales.get(&id.showtime).copied().unwrap_or_default();
            self.sales.insert(id.showtime, Waited { count: sale.count + 1, ..sale });
        }
    }

    pub(crate) fn remove(&mut self, journal: &mut Journal, id: AlertId) {
        if self.table.remove(journal, id).is_none() {
            return;
        }
        let Some(sale) = self.sales.get(&id.showtime).copied() else { return };
        if sale.count > 1 {
            self.sales.insert(id.showtime, Waited { count: sale.count - 1, ..sale });
        } else {
            self.plan(id.showtime, None);
            self.sales.remove(&id.showtime);
        }
    }

    /// Says when those who have asked about a showtime are told, in ms.
    pub(crate) fn plan(&mut self, showtime: ShowtimeId, due_ms: Option<u64>) {
        let Some(sale) = self.sales.get(&showtime).copied() else { return };
        sale.due_ms.and_then(|before| self.due.remove(&(before, showtime)));
        due_ms.and_then(|due_ms| self.due.insert((due_ms, showtime), ()));
        self.sales.insert(showtime, Waited { due_ms, ..sale });
    }

    /// The showtime whose turn is next, and when, in ms.
    pub(crate) fn next(&self) -> Option<(u64, ShowtimeId)> {
        self.due.first().map(|(key, ())| *key)
    }

    /// Whether everything that is derived says what the records say, and what `due_ms` says of each showtime.
    pub(crate) fn agree(&self, due_ms: impl Fn(ShowtimeId) -> Option<u64>) -> bool {
        let (mut fresh, mut journal) = (Self::default(), Journal::default());
        self.table.iter().for_each(|(id, alert)| fresh.put(&mut journal, *id, alert.clone()));
        let showtimes: Vec<ShowtimeId> = fresh.showtimes().collect();
        for showtime in showtimes {
            fresh.plan(showtime, due_ms(showtime));
        }
        fresh.sales.iter().eq(self.sales.iter()) && fresh.due.iter().eq(self.due.iter())
    }
}

impl Owner<Alert> for Alerts {
    fn find(&self, id: AlertId) -> Option<&Arc<Alert>> {
        self.get(id)
    }

    fn scan(&self) -> impl Iterator<Item = (AlertId, &Arc<Alert>)> {
        self.table.scan()
    }

    fn load(&mut self, loading: &mut Loading, id: AlertId, alert: Arc<Alert>) {
        self.put(&mut loading.journal, id, alert);
    }

    /// See [`Alerts::agree`], which has to know of showtimes.
    fn agrees(&self) -> bool {
        true
    }
}
