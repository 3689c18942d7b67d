//! Unit tests of `accounts`.

mod attempts;
mod factor;
mod passwords;
