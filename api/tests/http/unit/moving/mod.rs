//! Unit tests of `moving`.

mod amounts;
mod codes;
mod seats;
