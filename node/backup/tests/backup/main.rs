//! The repository in a folder, written by real nodes in this process. `tests/cluster/` has the command line, and a
//! bucket.

#![expect(clippy::unwrap_used, reason = "tests may panic")]

mod bucket;
mod damage;
#[path = "../../../../booking/tests/rules/fixture.rs"]
#[expect(dead_code, reason = "only its builders are used")]
mod fixture;
mod harness;
mod histories;
mod keys;
mod shipping;
mod succession;
