//! Turns matches into a page of results: visibility, filters, facets, sorting and highlighting.
//!
//! All showtime filters must hold for the same showtime: "in Ulm", "in May" and "four seats together" cannot be met by
//! three different ones. Facets count the events that pass all filters. Showtimes that have started are excluded unless
//! `from` includes them, with the current time rounded down to the minute.

use std::ops::{Range, RangeInclusive};
use std::sync::Arc;

use booking::catalogue::Showtime;
use booking::ids::OrganizationId;

use crate::analyzer::Analyzer;
use crate::availability::{AvailabilityCache, InventoryVersion, ReadState};
use crate::event_table::{IndexedEvent, IndexedShowtime, Lexicon, NameKind};
use crate::highlight::{self, TextFragment};
use crate::matching::QueryTerm;
use crate::query::{Cursor, Point, Query, Sort};
use crate::rows::{EventRow, Rows, ShowtimeRow, slice};

/// How many of a facet's most frequent values are returned.
const FACET_VALUES: usize = 20;
/// How many of the earliest months are returned.
const FACET_MONTHS: usize = 24;
/// Low bits of a score that are ignored for ranking, so that small changes elsewhere in the index do not reorder pages.
const SCORE_BITS_DROPPED: u32 = 13;

/// One page of search results. The facets count the matches of all pages.
#[derive(Debug)]
pub struct ResultPage {
    pub hits: Vec<Hit>,
    /// The number of matching events on all pages.
    pub total: usize,
    /// Whether no event matches all words, so that the hits match only some of them.
    pub partial: bool,
    /// In the order of [`NameKind`]: category, city, tag, language. Each lists its most frequent values first.
    pub facets: [Vec<FacetCount>; 4],
    /// The months (`2026-12`) in which matching showtimes start, earliest first.
    pub months: Vec<FacetCount>,
    /// The cursor for the next page, if there is one.
    pub next_cursor: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FacetCount {
    /// The value, in the spelling that was indexed first.
    pub text: String,
    /// The number of matching events with this value.
    pub events: u32,
}

#[derive(Debug)]
pub struct Hit {
    /// The event with all its showtimes, including those that do not match.
    pub entry: Arc<IndexedEvent>,
    /// Indexes of the event's matching showtimes, earliest first.
    pub showtime_indexes: Vec<usize>,
    /// The distance from the query's point to the nearest matching showtime.
    pub distance_m: Option<u32>,
    /// The title, with matches highlighted.
    pub title: Vec<TextFragment>,
    /// An excerpt of the summary or description, with matches highlighted.
    pub snippet: Vec<TextFragment>,
}

/// Who is searching, and when.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Viewer {
    pub(crate) staff_of: Option<OrganizationId>,
    /// The current time, rounded down to the minute.
    pub(crate) now_ms: u64,
}

/// A matching event, before sorting and paging.
struct Candidate<'a> {
    row: &'a EventRow,
    /// Its part of the list of all matching showtimes.
    showtimes: Range<u32>,
    rank: u64,
}

impl Candidate<'_> {
    fn records(&self, matching: &[&ShowtimeRow]) -> impl Iterator<Item = &IndexedShowtime> {
        slice(matching, &self.showtimes).iter().filter_map(|row| self.row.entry.showtimes.get(row.index as usize))
    }
}

/// A filter on an interned name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum NameFilter {
    Any,
    /// A name that is not in the lexicon, so nothing matches.
    Unknown,
    Exactly(u32),
}

impl NameFilter {
    fn new(lexicon: &Lexicon, kind: NameKind, key: Option<&String>) -> Self {
        key.map_or(Self::Any, |key| lexicon.names(kind).find(key).map_or(Self::Unknown, Self::Exactly))
    }

    fn matches(self, by: impl FnOnce(u32) -> bool) -> bool {
        match self {
            Self::Any => true,
            Self::Unknown => false,
            Self::Exactly(number) => by(number),
        }
    }
}

/// The query's filters by organization and by name, resolved against the lexicon.
struct Filters {
    organization: Option<OrganizationId>,
    city: NameFilter,
    category: NameFilter,
    tag: NameFilter,
    /// All matching languages: `de` also matches `de-AT`.
    language: Option<Vec<u32>>,
}

impl Filters {
    fn new(query: &Query, lexicon: &Lexicon) -> Self {
        let language = query.language.as_ref().map(|key| {
            let dialect = format!("{key} ");
            let all = (0_u32..).zip(&lexicon.names(NameKind::Language).all);
            all.filter(|(_, n)| *n.key == **key || n.key.starts_with(&dialect)).map(|(number, _)| number).collect()
        });
        Self {
            organization: query.organization,
            city: NameFilter::new(lexicon, NameKind::City, query.city.as_ref()),
            category: NameFilter::new(lexicon, NameKind::Category, query.category.as_ref()),
            tag: NameFilter::new(lexicon, NameKind::Tag, query.tag.as_ref()),
            language,
        }
    }

    fn matches_event(&self, rows: &Rows, row: &EventRow) -> bool {
        self.organization.is_none_or(|id| row.organization == id)
            && self.category.matches(|number| row.category == Some(number))
            && self.tag.matches(|number| rows.names(&row.tags).contains(&number))
            && self.language.as_ref().is_none_or(|any| rows.names(&row.languages).iter().any(|own| any.contains(own)))
    }
}

pub(crate) struct SearchContext<'a> {
    pub(crate) query: &'a Query,
    pub(crate) viewer: Viewer,
    pub(crate) lexicon: &'a Lexicon,
    pub(crate) rows: &'a Rows,
    pub(crate) read_state: &'a ReadState,
    pub(crate) availability: &'a AvailabilityCache,
}

/// The great-circle distance between two points, in metres.
fn distance_m(a: Point, b: Point) -> u32 {
    const EARTH_M: f64 = 6_371_000.0;
    let radians = |millionths: i32| (f64::from(millionths) / 1_000_000.0).to_radians();
    let (lat_a, lat_b) = (radians(a.0), radians(b.0));
    let (dlat, dlong) = (lat_b - lat_a, radians(b.1) - radians(a.1));
    let h = (dlat / 2.0).sin().powi(2) + lat_a.cos() * lat_b.cos() * (dlong / 2.0).sin().powi(2);
    let metres = 2.0 * EARTH_M * h.sqrt().min(1.0).asin();
    #[expect(clippy::cast_sign_loss, reason = "a distance is not negative and at most half the Earth's girth")]
    let metres = metres as u32;
    metres
}

impl<'a> SearchContext<'a> {
    /// Builds the results from pairs of event and score. Also returns the inventory versions that they depend on, or
    /// `None` if they must not be cached.
    pub(crate) fn build_results(
        &self,
        matches: impl Iterator<Item = (&'a EventRow, f32)>,
        terms: &[QueryTerm],
        dependencies_max: usize,
    ) -> (ResultPage, Option<Vec<InventoryVersion>>) {
        let filters = Filters::new(self.query, self.lexicon);
        let (mut candidates, mut matching) = (Vec::new(), Vec::new());
        for (row, score) in matches {
            if (row.is_public || self.is_staff_of(row)) && filters.matches_event(self.rows, row) {
                let start = matching.len() as u32;
                matching
                    .extend(self.rows.showtimes(row).iter().filter(|one| self.matches_showtime(&filters, row, one)));
                let showtimes = start..matching.len() as u32;
                if !showtimes.is_empty() || self.matches_without_showtimes(row) {
                    candidates.push(Candidate { row, showtimes, rank: u64::from(score.to_bits()) });
                }
            }
        }
        let dependencies = self.filter_by_availability(&mut candidates, &mut matching, dependencies_max);
        // Any sale can end a step, and so change a price.
        let reads_prices = self.query.sort == Sort::Price || self.query.price_min.or(self.query.price_max).is_some();
        let dependencies = dependencies.filter(|_| !reads_prices);
        let (facets, months) = self.facets(&candidates, &matching);
        for candidate in &mut candidates {
            candidate.rank = self.rank(candidate, &matching, !terms.is_empty());
        }
        let total = candidates.len();
        let (page, next_cursor) = self.page(candidates);
        let analyzer = &mut Analyzer::new();
        let hits = page.into_iter().map(|candidate| self.hit(analyzer, &candidate, &matching, terms)).collect();
        (ResultPage { hits, total, partial: false, facets, months, next_cursor }, dependencies)
    }

    /// Whether an event without visible showtimes matches, which it does only if the query has no showtime filters.
    fn matches_without_showtimes(&self, row: &EventRow) -> bool {
        let q = self.query;
        let has_showtime_filter = q.city.is_some()
            || q.within_km.is_some()
            || q.from_ms.is_some()
            || q.until_ms.is_some()
            || q.currency.is_some()
            || q.accessible
            || q.places.is_some();
        !has_showtime_filter && !self.rows.showtimes(row).iter().any(|one| one.is_public || self.is_staff_of(row))
    }

    fn is_staff_of(&self, row: &EventRow) -> bool {
        self.viewer.staff_of == Some(row.organization)
    }

    /// Whether a showtime passes all filters except availability.
    fn matches_showtime(&self, filters: &Filters, event: &EventRow, row: &ShowtimeRow) -> bool {
        let (q, now_ms) = (self.query, self.viewer.now_ms);
        let (price_min, price_max) = (q.price_min.unwrap_or(0), q.price_max.unwrap_or(i64::MAX));
        let from_ms = q.from_ms.unwrap_or(now_ms);
        let priced = q.price_min.is_some() || q.price_max.is_some();
        let record = || event.entry.showtimes.get(row.index as usize);
        (row.is_public || self.is_staff_of(event))
            && (row.starts_at_ms >= from_ms || row.on_sale_ms.end > from_ms.max(now_ms))
            && q.until_ms.is_none_or(|until| row.starts_at_ms < until)
            && filters.city.matches(|number| row.city == Some(number))
            && (!q.accessible || row.layout.has_wheelchair_places())
            && (q.places.is_none() || row.on_sale_ms.contains(&now_ms))
            && q.currency.is_none_or(|currency| record().is_some_and(|one| currency == one.showtime.details.currency))
            && (!priced || record().is_some_and(|one| self.has_price_within(&one.showtime, price_min..=price_max)))
            && q.within_km.is_none_or(|km| record().and_then(|one| self.distance(one)).is_some_and(|m| m <= km * 1_000))
    }

    /// Whether a public ticket type has a price in this range, including all fees and taxes.
    fn has_price_within(&self, showtime: &Showtime, range: RangeInclusive<i64>) -> bool {
        let mut has_one = false;
        (self.read_state)(&mut |_, state| {
            let mut costs =
                showtime.public_tiers().flat_map(|tier| state.costs_now(showtime, tier, self.viewer.now_ms));
            has_one = costs.any(|(of, cost)| !of.hidden && range.contains(&cost));
        });
        has_one
    }

    fn lowest_price(&self, showtime: &Showtime) -> Option<u64> {
        let mut lowest = None;
        (self.read_state)(&mut |_, state| lowest = state.lowest_cost(showtime, self.viewer.now_ms));
        lowest.map(i64::unsigned_abs)
    }

    fn distance(&self, indexed: &IndexedShowtime) -> Option<u32> {
        Some(distance_m(self.query.near?, indexed.venue.details.geo?))
    }

    /// Drops the showtimes that have fewer adjacent free places than requested, and returns the inventory versions that
    /// were read.
    fn filter_by_availability(
        &self,
        candidates: &mut Vec<Candidate<'a>>,
        matching: &mut Vec<&ShowtimeRow>,
        dependencies_max: usize,
    ) -> Option<Vec<InventoryVersion>> {
        let Some(wanted) = self.query.places else { return Some(Vec::new()) };
        let all = std::mem::take(matching);
        let current = self.availability.current(self.read_state, &all);
        candidates.retain_mut(|candidate| {
            let start = matching.len() as u32;
            for (row, (_, places)) in
                slice(&all, &candidate.showtimes).iter().zip(slice(&current, &candidate.showtimes))
            {
                if places.together >= wanted && (!self.query.accessible || places.wheelchair > 0) {
                    matching.push(row);
                }
            }
            candidate.showtimes = start..matching.len() as u32;
            !candidate.showtimes.is_empty()
        });
        (all.len() <= dependencies_max).then(|| all.iter().zip(current).map(|(row, (at, _))| (row.id, at)).collect())
    }

    fn facets(
        &self,
        candidates: &[Candidate<'_>],
        matching: &[&ShowtimeRow],
    ) -> ([Vec<FacetCount>; 4], Vec<FacetCount>) {
        const KINDS: [NameKind; 4] = [NameKind::Category, NameKind::City, NameKind::Tag, NameKind::Language];
        let mut counts = KINDS.map(|kind| vec![0_u32; self.lexicon.names(kind).all.len()]);
        let mut months = std::collections::BTreeMap::<u32, u32>::new();
        let add = |counts: &mut Vec<u32>, number: u32| {
            if let Some(count) = counts.get_mut(number as usize) {
                *count += 1;
            }
        };
        let [categories, cities, tags, languages] = &mut counts;
        let mut seen: Vec<u32> = Vec::new();
        for candidate in candidates {
            candidate.row.category.iter().for_each(|number| add(categories, *number));
            self.rows.names(&candidate.row.tags).iter().for_each(|number| add(tags, *number));
            self.rows.names(&candidate.row.languages).iter().for_each(|number| add(languages, *number));
            let showtimes = || slice(matching, &candidate.showtimes).iter();
            seen.clear();
            for city in showtimes().filter_map(|indexed| indexed.city) {
                if !seen.contains(&city) {
                    seen.push(city);
                    add(cities, city);
                }
            }
            let mut last = 0;
            // Showtimes are sorted by time, so those of one month are adjacent.
            for month in showtimes().map(|indexed| indexed.month) {
                if month != last {
                    *months.entry(month).or_default() += 1;
                    last = month;
                }
            }
        }
        let mut kinds = KINDS.iter().zip(counts);
        let facets = std::array::from_fn(|_| {
            let Some((kind, counts)) = kinds.next() else { return Vec::new() };
            let names = self.lexicon.names(*kind);
            let mut all: Vec<(u32, u32)> = (0_u32..).zip(counts).filter(|(_, events)| *events > 0).collect();
            all.sort_by(|a, b| b.1.cmp(&a.1).then_with(|| names.text(a.0).cmp(names.text(b.0))));
            all.truncate(FACET_VALUES);
            all.into_iter().map(|(number, events)| FacetCount { text: names.text(number).to_owned(), events }).collect()
        });
        let months = months.into_iter().take(FACET_MONTHS);
        let month =
            |(month, events): (u32, u32)| FacetCount { text: format!("{:04}-{:02}", month / 100, month % 100), events };
        (facets, months.map(month).collect())
    }

    /// An event's sort key; smaller comes first.
    fn rank(&self, candidate: &Candidate<'_>, matching: &[&ShowtimeRow], by_words: bool) -> u64 {
        let showtimes = || candidate.records(matching);
        let earliest = || slice(matching, &candidate.showtimes).first().map(|row| row.starts_at_ms);
        let rank = match self.query.sort {
            Sort::Relevance if by_words => Some(u64::from(u32::MAX) - (candidate.rank >> SCORE_BITS_DROPPED)),
            Sort::Relevance | Sort::Date => earliest(),
            Sort::Distance => showtimes().filter_map(|s| self.distance(s)).min().map(u64::from),
            Sort::Price => showtimes().filter_map(|s| self.lowest_price(&s.showtime)).min(),
        };
        rank.unwrap_or(u64::MAX)
    }

    fn page(&self, mut candidates: Vec<Candidate<'a>>) -> (Vec<Candidate<'a>>, Option<String>) {
        let key = |candidate: &Candidate<'_>| (candidate.rank, candidate.row.id);
        if let Some(after) = self.query.after {
            candidates.retain(|candidate| key(candidate) > (after.rank, after.event));
        }
        let more = candidates.len() > self.query.limit;
        if more {
            candidates.select_nth_unstable_by_key(self.query.limit, key);
            candidates.truncate(self.query.limit);
        }
        candidates.sort_unstable_by_key(key);
        let last = candidates.last().filter(|_| more);
        let next =
            last.map(|candidate| self.query.encode_cursor(Cursor { rank: candidate.rank, event: candidate.row.id }));
        (candidates, next)
    }

    fn hit(
        &self,
        analyzer: &mut Analyzer,
        candidate: &Candidate<'_>,
        matching: &[&ShowtimeRow],
        terms: &[QueryTerm],
    ) -> Hit {
        let d = &candidate.row.entry.event.details;
        let showtimes = || candidate.records(matching);
        let snippet = (d.all_summaries().chain(d.all_descriptions()))
            .find_map(|text| highlight::snippet(analyzer, text, terms))
            .unwrap_or_else(|| {
                highlight::beginning(analyzer, if d.summary.is_empty() { &d.description } else { &d.summary })
            });
        Hit {
            entry: candidate.row.entry.clone(),
            showtime_indexes: slice(matching, &candidate.showtimes).iter().map(|row| row.index as usize).collect(),
            distance_m: showtimes().filter_map(|s| self.distance(s)).min(),
            title: highlight::full_text(analyzer, &d.title, terms),
            snippet,
        }
    }
}

impl ResultPage {
    /// The approximate size in memory, excluding shared records.
    pub(crate) fn size_bytes(&self) -> usize {
        let pieces = |pieces: &[TextFragment]| pieces.iter().map(|p| p.text.len() + 40).sum::<usize>();
        let hit = |h: &Hit| 300 + size_of_val(h.showtime_indexes.as_slice()) + pieces(&h.title) + pieces(&h.snippet);
        let hits: usize = self.hits.iter().map(hit).sum();
        let values = self.facets.iter().flatten().chain(&self.months).map(|v| v.text.len() + 40).sum::<usize>();
        hits + values + 400
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn great_circle_distances() {
        let (berlin, munich) = ((52_520_000, 13_405_000), (48_137_000, 11_575_000));
        assert!((500_000..508_000).contains(&distance_m(berlin, munich)));
        assert_eq!(distance_m(berlin, berlin), 0);
        assert!((20_000_000..20_040_000).contains(&distance_m((0, 0), (0, 180_000_000))));
    }
}
