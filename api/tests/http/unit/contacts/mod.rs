//! Unit tests of `contacts`.

mod phone;
