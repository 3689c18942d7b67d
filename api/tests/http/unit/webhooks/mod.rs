//! Unit tests of `webhooks`.

mod target;
