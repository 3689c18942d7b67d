//! Unit tests of `letters::short`.

mod gsm;
