//! Unit tests of `showtimes`.

mod series;
