//! Backups, and restoring a lost cluster from them.

pub(crate) mod a_majority_is_lost_for_good;
pub(crate) mod a_restore_forgets_later_sales;
pub(crate) mod a_trial_reaches_nobody;
mod all_disks_are_lost;
pub(crate) mod an_incomplete_archive;
pub(crate) mod the_backup_tells_the_truth;
