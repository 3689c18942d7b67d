//! Tests of `api/src/messages`, through the router.

mod after_buying;
pub(crate) mod contacts;
pub(crate) mod emails;
pub(crate) mod mailings;
pub(crate) mod outbox;
pub(crate) mod sale_alerts;
pub(crate) mod templates;
