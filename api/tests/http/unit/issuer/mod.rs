//! Unit tests of `issuer`.

mod credentials;
mod page;
mod ring;
mod targets;
