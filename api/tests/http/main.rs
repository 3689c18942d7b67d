//! Black-box tests of the HTTP API: the real router on a real single-node cluster with an in-memory disk. The unit
//! tests (`unit/`) are part of this binary too, so that only one test binary has to be linked.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "tests may panic")]

mod catalogue;
mod customers;
mod export;
mod finance;
mod http;
mod identity;
mod integrations;
mod messages;
mod operations;
mod pages;
mod selling;
mod support;
mod unit;
