//! Unit tests of `plans`.

mod csv;
mod encoding;
mod export;
mod generate;
mod import;
mod names;
mod numbers;
mod order;
