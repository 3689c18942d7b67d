//! Autocomplete: suggests titles, venues, cities and categories by word prefixes, allowing for typos. Only publicly
//! visible ones are suggested, even to staff.

use std::collections::HashSet;

use booking::ids::EventId;
use tantivy::query::{
    BooleanQuery, BoostQuery, ConstScoreQuery, DisjunctionMaxQuery, FuzzyTermQuery, Occur, Query, TermQuery,
};
use tantivy::schema::IndexRecordOption;
use tantivy::{Searcher, TantivyError, Term};

use crate::analyzer::{Analyzer, edit_distance, typos_allowed};
use crate::event_table::{EventTable, IndexedEvent, NameKind};
use crate::matching::{AllMatches, QueryTerm};
use crate::query::SuggestQuery;
use crate::text_index::SchemaFields;

/// How many of the best-scoring titles are considered.
const TITLES_MAX: usize = 200;
/// Maximum number of suggested names of each kind.
const NAMES_MAX: usize = 3;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Suggestion {
    /// `None` for a title.
    pub kind: Option<NameKind>,
    /// In the spelling that staff entered.
    pub text: String,
    /// The number of public events with this name; 1 for a title.
    pub events: u32,
    /// Set only for a title.
    pub event: Option<EventId>,
}

/// How well a text matches, best first: it starts with the input, contains the input's words, or contains them with
/// typos.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum MatchQuality {
    Prefix,
    Words,
    Typos,
}

fn match_quality(input: &str, terms: &[QueryTerm], key: &str) -> Option<MatchQuality> {
    if key.starts_with(input) {
        return Some(MatchQuality::Prefix);
    }
    let exact = |w: &QueryTerm| {
        key.split(' ').any(|word| if w.is_prefix { word.starts_with(&w.folded) } else { word == w.folded })
    };
    if terms.iter().all(exact) {
        return Some(MatchQuality::Words);
    }
    let fuzzy = |w: &QueryTerm| {
        let max = typos_allowed(&w.folded, false).min(if w.is_prefix { 1 } else { 2 });
        let starts_alike = |word: &str| {
            // Skip a word if its first two characters and the term's first two have none in common. Such words rarely
            // match, and calculating their edit distances would take most of the time.
            let (a, b) = (w.folded.get(..2), word.get(..2));
            a.is_none() || b.is_none() || a.is_some_and(|a| a.chars().any(|c| b.is_some_and(|b| b.contains(c))))
        };
        max > 0
            && key
                .split(' ')
                .any(|word| starts_alike(word) && edit_distance(&w.folded, word, max, w.is_prefix).is_some())
    };
    terms.iter().all(|w| exact(w) || fuzzy(w)).then_some(MatchQuality::Typos)
}

fn title_query(fields: &SchemaFields, input: &str, terms: &[QueryTerm]) -> Box<dyn Query> {
    let constant_score =
        |query: FuzzyTermQuery, score| -> Box<dyn Query> { Box::new(ConstScoreQuery::new(Box::new(query), score)) };
    let mut clauses: Vec<(Occur, Box<dyn Query>)> = Vec::new();
    for w in terms {
        let term = || Term::from_field_text(fields.title, &w.folded);
        let exact = TermQuery::new(term(), IndexRecordOption::WithFreqs);
        let mut alternatives: Vec<Box<dyn Query>> = vec![Box::new(BoostQuery::new(Box::new(exact), 2.0))];
        if w.is_prefix {
            alternatives.push(constant_score(FuzzyTermQuery::new_prefix(term(), 0, true), 3.0));
        }
        if typos_allowed(&w.folded, false) > 0 {
            let fuzzy = if w.is_prefix {
                FuzzyTermQuery::new_prefix(term(), 1, true)
            } else {
                FuzzyTermQuery::new(term(), typos_allowed(&w.folded, false), true)
            };
            alternatives.push(constant_score(fuzzy, 0.5));
        }
        clauses.push((Occur::Must, Box::new(DisjunctionMaxQuery::new(alternatives))));
    }
    let whole = Term::from_field_text(fields.whole, input);
    clauses.push((Occur::Should, constant_score(FuzzyTermQuery::new_prefix(whole, 0, true), 20.0)));
    Box::new(BooleanQuery::new(clauses))
}

/// Whether an event has an upcoming public showtime, or no public showtimes at all.
fn is_upcoming(entry: &IndexedEvent, now_ms: u64) -> bool {
    let mut public = entry.showtimes.iter().filter(|s| s.is_public()).peekable();
    public.peek().is_none() || public.any(|s| s.showtime.details.starts_at_ms.max(s.showtime.sales_end_ms()) >= now_ms)
}

fn suggest_titles(
    searcher: &Searcher,
    fields: &SchemaFields,
    table: &EventTable,
    input: &str,
    terms: &[QueryTerm],
    now_ms: u64,
) -> Result<Vec<(MatchQuality, Suggestion)>, TantivyError> {
    let mut matches = searcher.search(&*title_query(fields, input, terms), &AllMatches)?;
    matches.retain(|(number, _)| table.get(*number).is_some_and(|e| e.public && is_upcoming(e, now_ms)));
    if matches.len() > TITLES_MAX {
        matches.select_nth_unstable_by(TITLES_MAX, |a, b| b.1.total_cmp(&a.1).then(a.0.cmp(&b.0)));
        matches.truncate(TITLES_MAX);
    }
    matches.sort_unstable_by(|a, b| b.1.total_cmp(&a.1).then(a.0.cmp(&b.0)));
    let (mut seen, analyzer) = (HashSet::new(), &mut Analyzer::new());
    let mut found = Vec::new();
    for entry in matches.iter().filter_map(|(number, _)| table.get(*number)) {
        let title = &*entry.event.details.title;
        let key = analyzer.key(title);
        let quality = match_quality(input, terms, &key).unwrap_or(MatchQuality::Typos);
        if seen.insert(key) {
            let suggestion = Suggestion { kind: None, text: title.to_owned(), events: 1, event: Some(entry.event.id) };
            found.push((quality, suggestion));
        }
    }
    Ok(found)
}

/// Suggestions for the input, best first.
pub(crate) fn suggest(
    searcher: &Searcher,
    fields: &SchemaFields,
    table: &EventTable,
    query: &SuggestQuery,
    now_ms: u64,
) -> Result<Vec<Suggestion>, TantivyError> {
    let analyzer = &mut Analyzer::new();
    let terms = crate::matching::query_terms(analyzer, &query.text);
    let key = analyzer.key(&query.text);
    if terms.is_empty() {
        return Ok(Vec::new());
    }
    let mut all: Vec<(MatchQuality, Suggestion)> = Vec::new();
    for kind in [NameKind::City, NameKind::Category, NameKind::Venue] {
        let names = table.lexicon.names(kind);
        let mut matching: Vec<(MatchQuality, Suggestion)> = Vec::new();
        for (name, events) in names.all.iter().zip(&names.public_events).filter(|(_, events)| **events > 0) {
            if let Some(quality) = match_quality(&key, &terms, &name.key) {
                let text = name.text.to_string();
                matching.push((quality, Suggestion { kind: Some(kind), text, events: *events, event: None }));
            }
        }
        matching.sort_by(|(a, x), (b, y)| a.cmp(b).then(y.events.cmp(&x.events)).then_with(|| x.text.cmp(&y.text)));
        matching.truncate(NAMES_MAX);
        all.extend(matching);
    }
    all.extend(suggest_titles(searcher, fields, table, &key, &terms, now_ms)?);
    // The sort is stable, so among equally good matches names come before titles, and titles stay in score order.
    all.sort_by_key(|(quality, _)| *quality);
    Ok(all.into_iter().map(|(_, suggestion)| suggestion).take(query.limit).collect())
}
