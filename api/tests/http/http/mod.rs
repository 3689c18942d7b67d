//! Tests of `api/src/http`, through the router.

pub(crate) mod caching;
pub(crate) mod connections;
mod examples;
pub(crate) mod idempotency;
pub(crate) mod invalid_input;
pub(crate) mod limits;
pub(crate) mod lists;
pub(crate) mod people;
pub(crate) mod problems;
pub(crate) mod tls;
pub(crate) mod uploads;
