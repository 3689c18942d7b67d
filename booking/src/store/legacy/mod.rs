//! The forms in which records and commands were stored up to rules version 8 (Usher 0.2.0).
//!
//! Structs could not gain a field then, so a new attribute became a *side record* beside its owner, or a *legacy
//! command* that duplicated an existing command. The rest of the crate works only with the fields. Old data and old log
//! entries are converted when they are read. While a log is replayed under those rules, records are hashed and cached
//! in their old forms, so that the digests are those that the old version had.
//!
//! Only `store`, `State::apply` and the decoding of commands import this module.

pub mod commands;
pub mod records;
