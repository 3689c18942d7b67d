//! The search index: full-text search over events and their showtimes, updated from the feed. It is never the source of
//! truth, and no sale waits for it. Its folder may be deleted at any time, and it reports which log index it reflects.
//! The `api` crate subscribes to the feed and serves the HTTP routes.
//!
//! *Data flow.* The ids of changed records go into `queue`. The indexer thread takes them, reads those records from the
//! state under short locks, and updates two things: an in-memory event table, and text-only documents in tantivy. A
//! commit publishes both together as a generation, and searches use the newest one without waiting for the indexer. A
//! query's text becomes a tantivy query, and the matches are filtered, counted and sorted in memory. Free places are
//! read from the applied state at query time, so a sale changes no document. Results are cached while they are valid.
//!
//! *Visibility.* An event is public if it is published and listed, and not all of its showtimes are cancelled. A
//! showtime of such an event is public if it is on sale or closed. Staff also see everything of their own organization.
//! Suggestions include only what is public.
//!
//! *Freshness.* Every search reflects at least the log index that an earlier call of `Search::index` returned. That log
//! index advances with each entry of the feed while no work is queued, and otherwise with each commit.
//!
//! - `search`: the public handle
//! - `queue`, `indexer`, `folder`: pending changes, the indexer thread, and index folders on disk
//! - `names`: normalising, comparing and finding names, here and in `api`
//! - `analyzer`, `nfc`: tokenising, folding and stemming, and Unicode normalisation
//! - `text_index`, `event_table`, `rows`: the tantivy documents, and the in-memory data about events
//! - `query`, `matching`, `find`: parsing a query, matching its text, and filtering and paging the results
//! - `highlight`, `suggest`: highlighting and suggestions
//! - `customers`, `orders`: separate indexes for staff, which are only ever in memory
//! - `surnames`: sorting people
//! - `availability`, `cache`: free places, and cached results

mod analyzer;
mod availability;
mod cache;
pub mod customers;
mod event_table;
mod find;
mod folder;
mod highlight;
mod indexer;
mod matching;
pub mod names;
mod nfc;
pub mod orders;
pub mod query;
mod queue;
mod rows;
mod search;
mod suggest;
pub mod surnames;
mod text_index;

pub use availability::{ReadState, StateCallback};
pub use event_table::{IndexedEvent, IndexedShowtime, NameKind};
pub use find::{FacetCount, Hit, ResultPage};
pub use highlight::TextFragment;
pub use query::{BadParameter, Query, Sort, SuggestQuery};
pub use search::{Metrics, NotReady, Search};
pub use suggest::Suggestion;
