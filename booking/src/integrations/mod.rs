//! How other systems follow an organization: `change_feed/`, which they poll, and `webhooks/`, which push it to them.
//!
//! May call: no group. Exceptions:
//!
//! - `change_feed` → `operations`: the feed removes its own archive segments when they expire.
//! - `webhooks` → `messages`: the owners are told when a webhook is switched off.

pub mod change_feed;
pub mod webhooks;
