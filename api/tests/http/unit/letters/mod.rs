//! Unit tests of `letters`.

mod dress;
mod linked;
mod looks;
mod originals;
mod quiet_hours;
mod short;
mod templates;
mod words;
