//! The discount of some places, divided by its reasons.

use super::places::{Line, PricedPlaces, WithoutFees};
use super::terms::CapReason;
use crate::ids::{SchemeId, VoucherId};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reason {
    Code(VoucherId),
    Package,
    Member(SchemeId),
    FreePlace,
    Cap(CapReason),
    /// An exchange under rules 10 has left a discount without its reason, or a restore has lost the code.
    Unknown,
}

impl PricedPlaces {
    /// Amounts in minor units that add up to the discount. A reason may come several times.
    pub fn reductions(&self) -> impl Iterator<Item = (Reason, i64)> {
        self.reductions_for(|index| self.line(index).map_or(0, |line| line.quantity))
    }

    /// The same for only some tickets of each line.
    pub fn reductions_for(&self, quantity_of_line: impl Fn(u16) -> u32) -> impl Iterator<Item = (Reason, i64)> {
        let all = (0..).zip(self.lines()).flat_map(move |(index, line)| {
            let terms = self.stored_terms(index).copied().unwrap_or_default();
            let rest = match terms.cap {
                _ if self.terms.is_none() => self.reason_without_terms(line),
                _ if terms.is_free => Reason::FreePlace,
                Some(cap) => Reason::Cap(cap.reason),
                None => Reason::Unknown,
            };
            let (first, amount) = match (terms.share, terms.member.filter(|member| member.amount > 0)) {
                (Some(share), _) => (Reason::Package, share.amount_off(line.price)),
                (None, Some(member)) => (Reason::Member(member.scheme), member.amount),
                (None, None) => (terms.voucher().map_or(Reason::Unknown, Reason::Code), terms.code_amount()),
            };
            [(first, amount), (rest, line.discount - amount)]
                .map(|(why, each)| (why, each * i64::from(quantity_of_line(index))))
        });
        all.filter(|(_, amount)| *amount != 0)
    }

    pub(crate) fn reason_without_terms(&self, line: &Line) -> Reason {
        if self.is_of_exchange() {
            Reason::Unknown
        } else if self.without_fees().is_some() && line.discount > 0 && line.unit_total() == 0 {
            Reason::FreePlace
        } else {
            self.voucher().map_or(Reason::Unknown, Reason::Code)
        }
    }

    /// The number of tickets whose fees staff have waived.
    pub fn count_without_fees(&self) -> u32 {
        let for_all = self.without_fees() == Some(WithoutFees::AllPlaces);
        let is_waived = |index| self.stored_terms(index).map_or(for_all, |terms| terms.waives_fees);
        (0..).zip(self.lines()).filter(|(index, _)| is_waived(*index)).map(|(_, line)| line.quantity).sum()
    }

    /// The promo code that a line counts for in reports.
    pub(crate) fn voucher_of_line(&self, index: u16) -> Option<VoucherId> {
        self.stored_terms(index).and_then(super::terms::Terms::voucher).or_else(|| self.voucher())
    }
}
