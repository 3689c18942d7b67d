//! What a ticket should cost. This file uses nothing of the product.

use seeded::Rng;

use super::{DATES, Kind};

/// What `Code::Fiver` takes off an order. Every list price is higher.
pub(super) const FIVER: i64 = 500;
pub(super) const FIXED_PRICE: i64 = 1_500;
/// What members save, in per cent, and on how many tickets for each date.
pub(super) const MEMBERS_RATE: i64 = 30;
pub(super) const ALLOWANCE: usize = 2;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Perk {
    Discount,
    Companion,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct FairMember {
    pub(super) membership: u128,
    pub(super) waives_fees: bool,
    pub(super) perk: Option<Perk>,
    /// Whether the perk counts on the ticket's date.
    pub(super) is_used: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Code {
    /// 50 % off, on the first two dates.
    Half,
    Fiver,
    OneFree,
    /// `FIXED_PRICE` for each ticket, once for each customer.
    Fixed,
    /// Unlocks the hidden type.
    Club,
}

/// Amounts are in cents, and rates in per cent.
#[derive(Debug, Clone)]
pub(super) struct Tariff {
    pub(super) list: [[[i64; 3]; 2]; DATES],
    pub(super) ticket_fee: i64,
    pub(super) ticket_fee_rate: i64,
    pub(super) order_fee: i64,
    pub(super) order_fee_rate: i64,
    pub(super) added_tax_rate: i64,
}

/// A ticket with the terms that it should have.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Fair {
    pub(super) date: usize,
    pub(super) kind: Kind,
    pub(super) list: i64,
    pub(super) code: Option<Code>,
    pub(super) part_of_fiver: i64,
    pub(super) is_free: bool,
    pub(super) has_no_fees: bool,
    /// The most that it may cost, by a gift of the house.
    pub(super) cap: Option<i64>,
    /// For an evening of a package, its share and the list price that the share has paid for.
    pub(super) share: Option<(i64, i64)>,
    pub(super) member: Option<FairMember>,
}

fn percent(amount: i64, rate: i64) -> i64 {
    (amount * rate + 50) / 100
}

impl Fair {
    pub(super) fn perk(&self) -> Option<Perk> {
        self.member.filter(|member| member.is_used)?.perk
    }

    /// Whether it adds nothing to the fees of its order.
    pub(super) fn waives_fees(&self) -> bool {
        self.has_no_fees || self.member.is_some_and(|member| member.waives_fees)
    }

    /// With the better of its code and its membership.
    pub(super) fn price(&self) -> i64 {
        self.price_with_code().min(match self.perk() {
            None => i64::MAX,
            Some(Perk::Discount) => self.list - percent(self.list, MEMBERS_RATE),
            Some(Perk::Companion) => 0,
        })
    }

    fn price_with_code(&self) -> i64 {
        if let Some((share, paid_for)) = self.share {
            // The exception to law 1: an exchanged evening keeps its saving.
            return share + (self.list - paid_for).max(0);
        }
        match self.code {
            _ if self.is_free => 0,
            Some(Code::Half) if self.date < 2 => self.list - percent(self.list, 50),
            Some(Code::Fiver) => self.list - self.part_of_fiver,
            Some(Code::OneFree) => 0,
            Some(Code::Fixed) => self.list.min(FIXED_PRICE),
            Some(Code::Half | Code::Club) | None => self.list,
        }
    }

    pub(super) fn is_of_same_event(&self, other: &Self) -> bool {
        (self.date == DATES - 1) == (other.date == DATES - 1)
    }
}

/// Gives a code that the order does not have yet to some of its tickets.
pub(super) fn enter(code: Code, tickets: &mut [Fair]) {
    let sum: i64 = tickets.iter().map(|ticket| ticket.list).sum();
    for ticket in tickets.iter_mut().take(if code == Code::OneFree { 1 } else { usize::MAX }) {
        (ticket.code, ticket.part_of_fiver) = (Some(code), FIVER * ticket.list / sum);
    }
}

impl Tariff {
    pub(super) fn random(rng: &mut Rng) -> Self {
        Self {
            list: [(); DATES].map(|()| [(); 2].map(|()| [(); 3].map(|()| 800 + i64::from(rng.below_u32(9_000))))),
            ticket_fee: rng.choose(&[0, 150]),
            ticket_fee_rate: rng.choose(&[0, 8]),
            order_fee: rng.choose(&[0, 300]),
            order_fee_rate: rng.choose(&[0, 10]),
            added_tax_rate: rng.choose(&[0, 19]),
        }
    }

    pub(super) fn ticket(&self, (date, kind): (usize, Kind)) -> Fair {
        Fair { date, kind, list: self.list[date][kind.0][kind.1], ..Fair::default() }
    }

    /// A package of all dates costs a fifth less than its single tickets.
    pub(super) fn package_price(&self, kind: Kind) -> i64 {
        (0..DATES).map(|date| self.ticket((date, kind)).list).sum::<i64>() * 4 / 5
    }

    /// An evening of a package that costs `price`, which is split in proportion to today's list prices.
    pub(super) fn evening(&self, (date, kind): (usize, Kind), price: i64) -> Fair {
        let (ticket, all) = (self.ticket((date, kind)), (0..DATES).map(|one| self.ticket((one, kind)).list));
        let share = price * ticket.list / all.sum::<i64>();
        Fair { share: Some((share, ticket.list.max(share))), has_no_fees: true, ..ticket }
    }

    pub(super) fn with_tax(&self, amount: i64) -> i64 {
        amount + percent(amount, self.added_tax_rate)
    }

    pub(super) fn cost(&self, ticket: &Fair) -> i64 {
        let has_fees = !ticket.is_free && !ticket.waives_fees() && ticket.perk() != Some(Perk::Companion);
        let fees = if has_fees { self.ticket_fee + percent(ticket.price(), self.ticket_fee_rate) } else { 0 };
        (self.with_tax(ticket.price()) + self.with_tax(fees)).min(ticket.cap.unwrap_or(i64::MAX))
    }

    /// What a ticket adds to the fees of its order.
    pub(super) fn order_fee_for(&self, ticket: &Fair) -> i64 {
        if ticket.waives_fees() { 0 } else { self.with_tax(percent(ticket.price(), self.order_fee_rate)) }
    }
}
