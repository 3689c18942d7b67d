//! How the state is kept in memory and handed to storage. No business rule lives here.
//!
//! | file | what |
//! |---|---|
//! | `record` | every kind of record, its key and the module that owns it |
//! | `added` | optional fields that a released struct has gained, and their encoding |
//! | `table` | the records of one kind with their index; the journal that sees every change |
//! | `loader` | builds a state from stored records |
//! | `digest` | the hash over all records, by which replicas are compared |
//! | `chunks` `buckets` `shared` | copy-on-write maps and values |
//! | `census` `deadlines` | indexes that several tables use: counts per organization, and what ends when |

pub mod added;
pub mod buckets;
pub(crate) mod census;
pub mod chunks;
pub(crate) mod deadlines;
pub mod digest;
pub(crate) mod loader;
pub mod record;
pub mod shared;
pub(crate) mod table;
