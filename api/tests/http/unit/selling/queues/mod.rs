//! Unit tests of the waiting room's lottery, admission rate and proofs of work.

mod draw;
mod pacing;
mod proofs;
mod rates;
mod sales;
