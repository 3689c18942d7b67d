//! Unit tests of `src/messages`: phone numbers, late e-mails, push notifications and quiet hours.

mod contacts;
mod delays;
mod push;
mod quiet_hours;
