//! Unit tests of `programme`.

mod calendar;
mod escape;
