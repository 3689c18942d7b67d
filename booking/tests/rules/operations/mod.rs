//! The archive, restores and certificates.

mod archive;
mod archived_money;
mod archived_orders;
mod certificates;
mod lost_changes;
mod restores;
