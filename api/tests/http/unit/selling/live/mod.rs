//! Unit tests of the live feed of seat changes.

mod frames;
mod pacing;
