//! E-mails, text messages and mailings.

mod contacts;
pub(crate) mod mailings;
pub(crate) mod orders;
mod sale_alerts;
mod templates;
