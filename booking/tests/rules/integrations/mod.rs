//! The change feed and webhooks.

mod change_feed;
mod webhooks;
