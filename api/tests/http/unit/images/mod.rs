//! Unit tests of `images`.

mod sent;
