//! Integration tests of search: commands change a state, the index follows it, and queries check the results.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, clippy::cast_precision_loss, reason = "tests may panic")]

mod customers;
mod indexer;
mod judged;
mod queries;
mod relevance;
mod world;
