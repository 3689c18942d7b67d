//! The days that an imported file covers. A file can consist of several statements, with gaps between them.

use booking::finance::bank_transfers::periods::StatementPeriod;
use itertools::Itertools as _;

use super::planning;

/// The days that staff say the file covers, by their start in UTC.
#[derive(Clone, Copy)]
pub(super) struct StatedDays {
    pub(super) from_ms: Option<u64>,
    pub(super) until_ms: Option<u64>,
}

/// A day in the future is a mistake, which must not vouch for the months up to it.
fn period_of(part: &bank::Part, today_ms: u64, has_balances: bool) -> Option<StatementPeriod> {
    let days_ms = part.days.iter().copied().filter_map(planning::day_ms).filter(|day_ms| *day_ms <= today_ms);
    let amount = |balance: Option<bank::Balance>| balance.filter(|_| has_balances)?.amount.try_into().ok();
    Some(StatementPeriod {
        first_day_ms: days_ms.clone().min()?,
        last_day_ms: days_ms.max()?,
        opening: amount(part.opening),
        closing: amount(part.closing),
    })
}

/// One period for two statements, of which `later` does not begin before `earlier`.
fn join(earlier: StatementPeriod, later: StatementPeriod) -> StatementPeriod {
    let opening = earlier.opening.or(later.opening.filter(|_| later.first_day_ms == earlier.first_day_ms));
    let closing = match later.last_day_ms.cmp(&earlier.last_day_ms) {
        std::cmp::Ordering::Less => earlier.closing,
        std::cmp::Ordering::Equal => later.closing.or(earlier.closing),
        std::cmp::Ordering::Greater => later.closing,
    };
    let last_day_ms = earlier.last_day_ms.max(later.last_day_ms);
    StatementPeriod { first_day_ms: earlier.first_day_ms, last_day_ms, opening, closing }
}

/// The periods that a file covers without a gap, oldest first. Statements for other accounts cover nothing.
pub(super) fn covered(
    statement: &bank::Statement,
    is_own_account: impl Fn(&String) -> bool,
    stated: StatedDays,
    today_ms: u64,
) -> Vec<StatementPeriod> {
    let own_accounts = statement.accounts.iter().filter(|account| is_own_account(account)).count();
    let is_own = |part: &&bank::Part| match &part.account {
        Some(account) => is_own_account(account),
        None => statement.accounts.is_empty() || own_accounts > 0,
    };
    // The balances of different accounts cannot be compared.
    let has_balances = |part: &bank::Part| statement.accounts.len() < 2 || (part.account.is_some() && own_accounts < 2);
    let periods =
        statement.parts.iter().filter(is_own).filter_map(|part| period_of(part, today_ms, has_balances(part)));

    // Staff who give the whole period vouch for its days without entries, but cannot explain away a jump in the
    // balance.
    let is_vouched_for = stated.from_ms.is_some() && stated.until_ms.is_some();
    let join_unless_gap = |earlier: StatementPeriod, later: StatementPeriod| {
        let lacks_balance = earlier.closing.is_none() || later.opening.is_none();
        let is_continuous = earlier.gap_before(&later).is_none() || (is_vouched_for && lacks_balance);
        if is_continuous { Ok(join(earlier, later)) } else { Err((earlier, later)) }
    };
    let by_day = periods.sorted_by_key(|period| (period.first_day_ms, period.last_day_ms));
    let mut periods: Vec<StatementPeriod> = by_day.coalesce(join_unless_gap).collect();

    for day_ms in stated.from_ms.into_iter().chain(stated.until_ms) {
        if let Some(first) = periods.first_mut() {
            first.first_day_ms = first.first_day_ms.min(day_ms);
        }
        if let Some(last) = periods.last_mut() {
            last.last_day_ms = last.last_day_ms.max(day_ms);
        }
    }
    periods
}
