//! Unit tests of `orders`.

mod csv;
mod sheet;
