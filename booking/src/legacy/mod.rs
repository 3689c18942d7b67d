//! The forms in which rules up to version 8 (Usher 0.2.0) stored records and commands.
//!
//! Structs could not gain a field then, so a new attribute became a *side record* beside its owner, or a *twin* of an
//! existing command. The rules now know only the fields. This module translates in both directions:
//!
//! - Old data and old log entries are converted when they are read.
//! - Until rules 9 are in force, a cluster may have nodes that know only the old forms, and may go back to them. So
//!   everything is still written, sent and hashed in the old forms.
//!
//! No rule imports this module: only `store`, `State::apply` and the encoding of commands do.

pub mod commands;
pub mod records;
