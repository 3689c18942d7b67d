//! Data folders that are full, damaged, lost, rolled back or written by an earlier release, and what they forget.

pub(crate) mod a_damaged_log_tail;
pub(crate) mod a_full_disk_stops_cleanly;
pub(crate) mod a_lost_folder_cannot_vote_under_its_old_id;
pub(crate) mod a_rolled_back_folder_is_refused;
pub(crate) mod acknowledged_is_durable;
pub(crate) mod erased_names_leave_the_disks;
pub(crate) mod released_data_opens;
pub(crate) mod sled_lost_corrupted_or_rolled_back;
