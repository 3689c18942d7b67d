//! The in-memory data about each event that filters, facets, sorting and results need. It is mostly the records
//! themselves, shared with the state. The full-text index is in `text_index`, and free places are in `availability`.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use booking::State;
use booking::catalogue::plans::Plan;
use booking::catalogue::{Event, EventState, Showtime, ShowtimeState, Venue, Visibility};
use booking::ids::EventId;

use crate::analyzer::Analyzer;
use crate::availability::{SaleLayout, SaleLayouts};
use crate::rows::Rows;

/// A showtime with its venue and precomputed search data.
#[derive(Debug, Clone)]
pub struct IndexedShowtime {
    pub showtime: Arc<Showtime>,
    pub venue: Arc<Venue>,
    /// The number of the venue's city in the lexicon.
    pub(crate) city: Option<u32>,
    /// The number of the venue's name in the lexicon.
    pub(crate) venue_name: Option<u32>,
    /// The year and month of the start in the showtime's time zone, such as 202612.
    pub(crate) month: u32,
    /// The part of the seating plan that the showtime sells.
    pub(crate) layout: Arc<SaleLayout>,
}

impl IndexedShowtime {
    /// Whether the showtime is publicly visible, provided that its event is.
    pub(crate) fn is_public(&self) -> bool {
        matches!(self.showtime.details.state, ShowtimeState::OnSale | ShowtimeState::Closed)
    }
}

#[derive(Debug)]
pub struct IndexedEvent {
    pub event: Arc<Event>,
    /// The event's showtimes, earliest first.
    pub showtimes: Vec<IndexedShowtime>,
    /// The number of the event's document in the full-text index.
    pub(crate) number: u32,
    pub(crate) category: Option<u32>,
    pub(crate) tags: Vec<u32>,
    pub(crate) languages: Vec<u32>,
    /// A hash of the indexed text. A document with a different hash is out of date.
    pub(crate) stamp: u64,
    /// Whether the event is visible to everybody.
    pub(crate) public: bool,
}

/// An event's records, cloned from the state. Cloning is cheap, so the state is locked only briefly.
pub(crate) struct EventRecords {
    event: Arc<Event>,
    showtimes: Vec<(Arc<Showtime>, Arc<Plan>, Arc<Venue>)>,
}

impl EventRecords {
    /// Returns `None` if the state has no such event.
    pub(crate) fn from_state(state: &State, id: EventId) -> Option<Self> {
        let event = state.event(id)?.clone();
        let with_plan_and_venue = |showtime: &Arc<Showtime>| {
            let plan = state.plan(showtime.details.plan)?;
            let venue = state.venue(plan.venue)?;
            Some((showtime.clone(), plan.clone(), venue.clone()))
        };
        Some(Self { event, showtimes: state.showtimes_of(id).filter_map(with_plan_and_venue).collect() })
    }
}

/// The kinds of names that events are filtered and grouped by.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum NameKind {
    Category,
    City,
    Tag,
    Language,
    Venue,
}

/// A name that several events can share, such as a city or a tag.
#[derive(Debug)]
pub(crate) struct Name {
    /// The first spelling that was seen.
    pub(crate) text: Box<str>,
    /// The name's folded words, separated by spaces. Names with the same key are the same name.
    pub(crate) key: Box<str>,
}

/// The interned names of one kind.
#[derive(Debug, Clone, Default)]
pub(crate) struct Names {
    pub(crate) all: Vec<Arc<Name>>,
    /// For each name, the number of public events that have it. Counted only for categories, cities and venues.
    pub(crate) public_events: Vec<u32>,
    by_key: Arc<HashMap<Box<str>, u32>>,
}

impl Names {
    fn intern(&mut self, analyzer: &mut Analyzer, text: &str) -> Option<u32> {
        let key = analyzer.key(text);
        if key.is_empty() {
            return None;
        }
        if let Some(known) = self.by_key.get(key.as_str()) {
            return Some(*known);
        }
        let number = u32::try_from(self.all.len()).ok()?;
        Arc::make_mut(&mut self.by_key).insert(key.as_str().into(), number);
        self.all.push(Arc::new(Name { text: text.into(), key: key.into() }));
        self.public_events.push(0);
        Some(number)
    }

    /// The number of the name with this key.
    pub(crate) fn find(&self, key: &str) -> Option<u32> {
        self.by_key.get(key).copied()
    }

    /// The spelling in which the name was first seen, or an empty string for an unknown number.
    pub(crate) fn text(&self, number: u32) -> &str {
        self.all.get(number as usize).map_or("", |name| &name.text)
    }
}

/// The interned names of all kinds.
#[derive(Debug, Clone, Default)]
pub(crate) struct Lexicon([Names; 5]);

impl Lexicon {
    pub(crate) fn names(&self, kind: NameKind) -> &Names {
        let [category, city, tag, language, venue] = &self.0;
        match kind {
            NameKind::Category => category,
            NameKind::City => city,
            NameKind::Tag => tag,
            NameKind::Language => language,
            NameKind::Venue => venue,
        }
    }

    fn names_mut(&mut self, kind: NameKind) -> &mut Names {
        let [category, city, tag, language, venue] = &mut self.0;
        match kind {
            NameKind::Category => category,
            NameKind::City => city,
            NameKind::Tag => tag,
            NameKind::Language => language,
            NameKind::Venue => venue,
        }
    }

    fn update_counts(&mut self, entry: &IndexedEvent, added: bool) {
        if !entry.public {
            return;
        }
        let shown = || entry.showtimes.iter().filter(|indexed| indexed.is_public());
        let mut seen: Vec<(NameKind, u32)> = shown()
            .flat_map(|indexed| [(NameKind::City, indexed.city), (NameKind::Venue, indexed.venue_name)])
            .chain([(NameKind::Category, entry.category)])
            .filter_map(|(kind, number)| Some((kind, number?)))
            .collect();
        seen.sort_unstable();
        seen.dedup();
        for (kind, number) in seen {
            if let Some(count) = self.names_mut(kind).public_events.get_mut(number as usize) {
                *count = if added { count.saturating_add(1) } else { count.saturating_sub(1) };
            }
        }
    }
}

/// All events by document number. A clone copies the rows and shares the records.
#[derive(Debug, Clone, Default)]
pub(crate) struct EventTable {
    pub(crate) rows: Rows,
    pub(crate) lexicon: Lexicon,
    len: usize,
}

impl EventTable {
    pub(crate) fn get(&self, number: u32) -> Option<&Arc<IndexedEvent>> {
        self.rows.get(number).map(|row| &row.entry)
    }

    pub(crate) fn len(&self) -> usize {
        self.len
    }

    /// Stores the event with this document number, or removes it if `entry` is `None`. Returns the previous event.
    pub(crate) fn set(&mut self, number: u32, entry: Option<Arc<IndexedEvent>>) -> Option<Arc<IndexedEvent>> {
        if let Some(entry) = &entry {
            self.lexicon.update_counts(entry, true);
            self.len += 1;
        }
        let old = self.rows.set(number, entry);
        if let Some(old) = &old {
            self.lexicon.update_counts(old, false);
            self.len -= 1;
        }
        old
    }

    /// Builds an `IndexedEvent` from an event's records and interns its names. Does not add it to the table.
    pub(crate) fn build_entry(
        &mut self,
        analyzer: &mut Analyzer,
        layouts: &mut SaleLayouts,
        number: u32,
        records: EventRecords,
    ) -> IndexedEvent {
        let EventRecords { event, showtimes } = records;
        let lexicon = &mut self.lexicon;
        let mut numbers = |analyzer: &mut Analyzer, kind: NameKind, texts: &[Box<str>]| -> Vec<u32> {
            let mut found: Vec<u32> =
                texts.iter().filter_map(|text| lexicon.names_mut(kind).intern(analyzer, text)).collect();
            found.sort_unstable();
            found.dedup();
            found
        };
        let d = &event.details;
        let tags = numbers(analyzer, NameKind::Tag, &d.tags);
        let languages = numbers(analyzer, NameKind::Language, &d.languages);
        let category = numbers(analyzer, NameKind::Category, std::slice::from_ref(&d.category)).first().copied();
        let mut indexed_showtimes: Vec<IndexedShowtime> = showtimes
            .into_iter()
            .map(|(showtime, plan, venue)| IndexedShowtime {
                city: lexicon.names_mut(NameKind::City).intern(analyzer, &venue.details.city),
                venue_name: lexicon.names_mut(NameKind::Venue).intern(analyzer, &venue.details.name),
                month: month(&showtime),
                layout: layouts.intern(&plan, &showtime),
                showtime,
                venue,
            })
            .collect();
        indexed_showtimes.sort_by_key(|indexed| (indexed.showtime.details.starts_at_ms, indexed.showtime.id));
        let shown = indexed_showtimes.iter().filter(|s| !s.showtime.is_private());
        // An event whose showtimes are all cancelled will not take place, so it is not public.
        let takes_place = shown.clone().next().is_none() || shown.clone().any(IndexedShowtime::is_public);
        // An unlisted event can be reached only by its URL.
        let listed = event.details.visibility == Visibility::Public;
        let public = event.details.state == EventState::Published && listed && takes_place;
        let hash = text_hash(&event, &indexed_showtimes);
        IndexedEvent { event, showtimes: indexed_showtimes, number, category, tags, languages, stamp: hash, public }
    }
}

fn month(showtime: &Showtime) -> u32 {
    let at = i64::try_from(showtime.details.starts_at_ms).unwrap_or(i64::MAX);
    let zone = jiff::tz::TimeZone::get(&showtime.details.zone).unwrap_or(jiff::tz::TimeZone::UTC);
    let Ok(at) = jiff::Timestamp::from_millisecond(at) else { return 0 };
    let date = zone.to_datetime(at).date();
    u32::from(date.year().unsigned_abs()) * 100 + u32::from(date.month().unsigned_abs())
}

/// The venue and city names that are indexed for an event. Only public showtimes count, because all callers search the
/// same documents.
pub(crate) fn venue_texts(indexed_showtimes: &[IndexedShowtime]) -> Vec<&str> {
    let mut texts: Vec<&str> = Vec::new();
    for indexed in indexed_showtimes.iter().filter(|indexed| indexed.is_public()) {
        for text in [&*indexed.venue.details.name, &*indexed.venue.details.city] {
            if !text.is_empty() && !texts.contains(&text) {
                texts.push(text);
            }
        }
    }
    texts
}

fn text_hash(event: &Event, indexed_showtimes: &[IndexedShowtime]) -> u64 {
    let mut hasher = DefaultHasher::new();
    let d = &event.details;
    (&d.title, &d.summary, &d.summaries, &d.description, &d.descriptions, &d.category, &d.tags).hash(&mut hasher);
    venue_texts(indexed_showtimes).hash(&mut hasher);
    hasher.finish()
}
