//! Follows the running balance of a CSV file. Where the balance jumps from one day to a later one, entries are missing,
//! as when two exports were pasted together.

use crate::Balance;

/// The balances before and after one entry, or before and after a run of entries.
type Step = (Balance, Balance);

/// The runs of entries in which each entry leads to the next, oldest first. `steps` has the entries in file order,
/// which may be the newest first. Empty if the balances cannot be followed.
pub(super) fn runs(steps: &[Step]) -> Vec<Step> {
    let reversed: Vec<Step> = steps.iter().rev().copied().collect();
    let readings = [steps, &reversed].into_iter().filter_map(runs_in_order);
    let runs = readings.min_by_key(Vec::len).unwrap_or_default();
    // In an export of only the incoming payments, the balance drops at every debit that was left out on purpose.
    let has_only_credits = steps.iter().all(|(before, after)| after.amount >= before.amount);
    let only_drops = runs.is_sorted_by(|(_, closing), (opening, _)| opening.amount < closing.amount);
    if runs.len() > 1 && has_only_credits && only_drops { Vec::new() } else { runs }
}

/// `None` if the days are out of order, or if the balance jumps within a day. Some banks list a day's entries in
/// another order than they have booked them, so such a jump proves nothing.
fn runs_in_order(steps: &[Step]) -> Option<Vec<Step>> {
    let mut runs: Vec<Step> = Vec::new();
    for &(before, after) in steps {
        match runs.last_mut() {
            Some((_, closing)) if closing.day <= before.day && closing.amount == before.amount => *closing = after,
            Some((_, closing)) if closing.day >= before.day => return None,
            _ => runs.push((before, after)),
        }
    }
    Some(runs)
}
