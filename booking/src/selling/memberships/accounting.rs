//! Memberships in the books: the period on an invoice, and what has been paid for later months.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::periods::start_of_day;
use super::{Membership, MembershipOrigin, MembershipState};
use crate::finance::books::items::Source;
use crate::finance::money::Currency;
use crate::ids::{MembershipId, OrganizationId};
use crate::limits::DAY_MS;
use crate::rules_version;
use crate::selling::orders::lines::OrderLine;
use crate::state::State;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InvoicedMembership {
    pub is_gift: bool,
    pub months: u16,
    /// The first and the last day, as midnights in UTC. `None` until it is paid, or activated if it is a gift.
    pub days_ms: Option<[u64; 2]>,
}

impl InvoicedMembership {
    pub(crate) fn of(state: &State, line: &OrderLine) -> Option<Self> {
        let sold = line.membership().filter(|_| state.follows(rules_version::PERIODS))?;
        let days_ms = state.membership(sold.id).and_then(|one| one.days_ms());
        Some(Self { is_gift: sold.is_gift, months: sold.months, days_ms })
    }
}

impl Membership {
    /// Its days from a midnight on, and all its days. The rest of the day on which it began is not counted.
    fn days_from(&self, midnight_ms: u64) -> [i64; 2] {
        if self.ends_at_ms == 0 {
            return [1, 1];
        }
        let first_ms = self.starts_at_ms.next_multiple_of(DAY_MS);
        [first_ms.max(midnight_ms), first_ms].map(|ms| (self.ends_at_ms.saturating_sub(ms) / DAY_MS).cast_signed())
    }
}

impl State {
    /// What had been paid for a membership by a time and not refunded, without tax.
    fn net_price(&self, membership: &Membership, until_ms: u64) -> Option<(Currency, i64)> {
        let MembershipOrigin::Order(id) = membership.origin else { return None };
        let order = self.order(id)?;
        let (line, _) = order.memberships().find(|(_, sold)| sold.id == membership.id)?;
        let postings = self.postings_of(id).filter(|(id, _)| id.at_ms < until_ms);
        let items = postings.flat_map(|(_, posting)| self.posting_items(posting.kind));
        let net = items.filter(|item| item.source == Source::Line(line)).map(|item| item.gross - item.tax).sum();
        Some((order.total.currency, net))
    }

    /// The part of the memberships' net price that is for the days after the end of a month. A gift that has not been
    /// activated counts in full, and one that was ended or refunded by then does not.
    pub(crate) fn prepaid_memberships(&self, organization: OrganizationId, end_ms: u64) -> BTreeMap<Currency, i64> {
        // The month may have ended in summer time and be calculated in winter, so this takes the nearest midnight.
        let midnight_ms = start_of_day(self.house_ms(organization, end_ms).saturating_add(DAY_MS / 2));
        let mut sums = BTreeMap::new();
        for one in self.memberships_of(organization, MembershipId(0)) {
            let [later, all] = one.days_from(midnight_ms);
            let has_stopped =
                matches!(one.state, MembershipState::Ended(at_ms) | MembershipState::Refunded(at_ms) if at_ms < end_ms);
            let counts = later > 0 && !has_stopped && self.follows(rules_version::PERIODS);
            if let Some((currency, net)) = counts.then(|| self.net_price(one, end_ms)).flatten() {
                *sums.entry(currency).or_insert(0) += (net.saturating_mul(later) + all / 2) / all;
            }
        }
        sums.retain(|_, sum| *sum != 0);
        sums
    }
}
