//! Unit tests of `events`.

mod words;
