//! How the state is kept in memory and handed to storage. There are no business rules here.
//!
//! - `record`: every kind of record, its key and the module that owns it
//! - `added`: optional fields that a released struct has gained, and their encoding
//! - `table`: the records of one kind with their index, and the journal that tracks every change
//! - `loader`: builds a state from stored records
//! - `digest`: the hash over all records, by which replicas are compared
//! - `chunks`, `buckets`, `shared`: copy-on-write maps and values
//! - `sparse`: fields that take no memory while they are empty
//! - `quota`, `deadlines`: indexes that several tables use, for counts per organization and for expiry times
//! - `files`: the files that records reference
//! - `legacy/`: the forms in which records and commands were stored up to rules version 8

pub mod added;
pub(crate) mod deadlines;
pub mod digest;
pub(crate) mod files;
pub mod legacy;
pub(crate) mod loader;
pub(crate) mod quota;
pub mod record;
pub(crate) mod table;

pub use containers::{buckets, chunks, shared, sparse};
