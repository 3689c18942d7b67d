//! Unit tests of `queues`.

mod draw;
mod pacing;
mod proofs;
