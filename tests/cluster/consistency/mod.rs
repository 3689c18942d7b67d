//! All nodes agree on seats, money and time, under faults.

pub(crate) mod a_cold_start_with_wrong_clocks;
pub(crate) mod a_cut_off_leader_neither_reads_nor_holds;
pub(crate) mod a_follower_answers_with_the_change;
pub(crate) mod a_hold_ends_at_its_deadline;
pub(crate) mod a_lagging_node_returns_no_false_404;
pub(crate) mod a_rollover_outlasts_its_leader;
pub(crate) mod allowances_are_not_exceeded;
pub(crate) mod extras_are_not_oversold;
pub(crate) mod faults_at_random;
pub(crate) mod money_and_seats_agree;
pub(crate) mod no_seat_has_two_owners;
pub(crate) mod same_key_happens_once;
pub(crate) mod the_live_feed_equals_the_state;
