//! Unit tests of `books`.

mod period;
mod schedule;
