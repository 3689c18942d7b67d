//! Unit tests of `live`.

mod frames;
