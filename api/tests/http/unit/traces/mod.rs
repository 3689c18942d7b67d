//! Unit tests of `traces`.

mod parent;
