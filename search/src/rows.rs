//! What a search reads of every match, in flat arrays. A common word matches most events, and following pointers into
//! their records would take longer than everything else.

use std::ops::Range;
use std::sync::Arc;

use booking::catalogue::{EventState, ShowtimeState};
use booking::ids::{EventId, OrganizationId, ShowtimeId};

use crate::availability::SaleLayout;
use crate::event_table::IndexedEvent;

#[derive(Debug, Clone)]
pub(crate) struct EventRow {
    pub(crate) entry: Arc<IndexedEvent>,
    pub(crate) id: EventId,
    pub(crate) organization: OrganizationId,
    pub(crate) is_public: bool,
    pub(crate) category: Option<u32>,
    pub(crate) tags: Range<u32>,
    pub(crate) languages: Range<u32>,
    showtimes: Range<u32>,
}

#[derive(Debug, Clone)]
pub(crate) struct ShowtimeRow {
    pub(crate) id: ShowtimeId,
    /// Its place among all rows of showtimes.
    pub(crate) number: u32,
    /// Its index in [`IndexedEvent::showtimes`].
    pub(crate) index: u32,
    pub(crate) is_public: bool,
    pub(crate) starts_at_ms: u64,
    pub(crate) on_sale_ms: Range<u64>,
    pub(crate) city: Option<u32>,
    pub(crate) month: u32,
    pub(crate) layout: Arc<SaleLayout>,
}

/// A changed event appends its showtimes and names again. The old ones are dropped once they are the majority.
#[derive(Debug, Clone, Default)]
pub(crate) struct Rows {
    /// By document number.
    events: Vec<Option<EventRow>>,
    showtimes: Vec<ShowtimeRow>,
    names: Vec<u32>,
    outdated: usize,
}

fn append<T>(all: &mut Vec<T>, new: impl Iterator<Item = T>) -> Range<u32> {
    let start = all.len() as u32;
    all.extend(new);
    start..all.len() as u32
}

pub(crate) fn slice<'a, T>(all: &'a [T], range: &Range<u32>) -> &'a [T] {
    all.get(range.start as usize..range.end as usize).unwrap_or_default()
}

impl Rows {
    pub(crate) fn get(&self, number: u32) -> Option<&EventRow> {
        self.events.get(number as usize)?.as_ref()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &EventRow> {
        self.events.iter().flatten()
    }

    /// The first document number that has never been used.
    pub(crate) fn next_number(&self) -> u32 {
        u32::try_from(self.events.len()).unwrap_or(u32::MAX)
    }

    pub(crate) fn showtimes(&self, event: &EventRow) -> &[ShowtimeRow] {
        slice(&self.showtimes, &event.showtimes)
    }

    pub(crate) fn names(&self, range: &Range<u32>) -> &[u32] {
        slice(&self.names, range)
    }

    /// Stores or removes an event, and returns the previous one.
    pub(crate) fn set(&mut self, number: u32, entry: Option<Arc<IndexedEvent>>) -> Option<Arc<IndexedEvent>> {
        self.events.resize(self.events.len().max(number as usize + 1), None);
        let row = entry.map(|entry| self.add(entry));
        let old = std::mem::replace(self.events.get_mut(number as usize)?, row)?;
        self.outdated += old.showtimes.len() + old.tags.len() + old.languages.len();
        if 2 * self.outdated > self.showtimes.len() + self.names.len() + self.events.len() {
            let events = std::mem::take(self).events;
            self.events = events.into_iter().map(|row| Some(self.add(row?.entry))).collect();
        }
        Some(old.entry)
    }

    fn add(&mut self, entry: Arc<IndexedEvent>) -> EventRow {
        let (first, is_published) = (self.showtimes.len() as u32, entry.event.details.state == EventState::Published);
        let showtimes = (0..).zip(&entry.showtimes).map(|(index, indexed)| {
            let (showtime, details) = (&indexed.showtime, &indexed.showtime.details);
            let is_sold = is_published && details.state == ShowtimeState::OnSale;
            ShowtimeRow {
                id: showtime.id,
                number: first + index,
                index,
                is_public: indexed.is_public(),
                starts_at_ms: details.starts_at_ms,
                on_sale_ms: if is_sold { details.on_sale_from_ms.unwrap_or(0)..showtime.sales_end_ms() } else { 0..0 },
                city: indexed.city,
                month: indexed.month,
                layout: indexed.layout.clone(),
            }
        });
        EventRow {
            id: entry.event.id,
            organization: entry.event.organization,
            is_public: entry.public,
            category: entry.category,
            tags: append(&mut self.names, entry.tags.iter().copied()),
            languages: append(&mut self.names, entry.languages.iter().copied()),
            showtimes: append(&mut self.showtimes, showtimes),
            entry,
        }
    }
}
