//! Unit tests of `tickets`.

mod code;
mod fonts;
mod pdf;
mod qr;
mod words;
