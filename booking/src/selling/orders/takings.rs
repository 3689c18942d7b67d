//! The part of the order index that keeps a running total of the amount paid for each showtime's valid tickets.

use smallvec::SmallVec;

use crate::finance::refunds::charges::OrderCharge;
use crate::ids::ShowtimeId;
use crate::selling::orders::Order;
use crate::state::State;
use crate::store::chunks::ChunkMap;

/// The total for each showtime, in minor units of its currency. Showtimes with a total of zero are left out.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Takings(ChunkMap<ShowtimeId, i64>);

impl Takings {
    pub(super) fn update(&mut self, before: Option<&Order>, after: Option<&Order>) {
        let paid = |order: Option<&Order>| {
            order.into_iter().flat_map(Order::sold).map(|sold| (sold.showtime, sold.paid)).collect::<SmallVec<_, 2>>()
        };
        let (was, now) = (paid(before), paid(after));
        if was != now {
            let reversed = was.into_iter().map(|(showtime, paid)| (showtime, -paid));
            for (showtime, paid) in reversed.chain(now) {
                self.add_amount(showtime, paid);
            }
        }
    }

    fn add_amount(&mut self, showtime: ShowtimeId, amount: i64) {
        let sum = self.0.get(&showtime).copied().unwrap_or(0) + amount;
        self.0.set(showtime, sum, sum != 0);
    }
}

/// The valid tickets that an order has for one showtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SoldTickets {
    pub showtime: ShowtimeId,
    pub tickets: usize,
    /// In minor units, with fees and taxes. Fees per order count as long as one of the tickets is valid.
    pub paid: i64,
}

impl Order {
    /// The order's valid tickets, summed for each part.
    pub fn sold(&self) -> impl Iterator<Item = SoldTickets> {
        // Tickets are in the order of the parts.
        self.tickets.chunk_by(|one, next| one.part == next.part).filter_map(|tickets| {
            let part = self.parts.get(usize::from(tickets.first()?.part))?;
            let valid = || tickets.iter().filter(|ticket| ticket.is_valid());
            valid().next()?;
            let paid: i64 = valid().filter_map(|ticket| Some(ticket.line(self)?.unit_total())).sum();
            let returned = self.returned_of(OrderCharge::OrderFees(tickets.first()?.part), self.refunds.len());
            Some(SoldTickets {
                showtime: part.showtime,
                tickets: valid().count(),
                paid: paid + part.places.order_fees_total() - returned,
            })
        })
    }
}

impl State {
    /// The amount paid for the valid tickets of a showtime, including fees and taxes, in minor units.
    pub fn takings(&self, showtime: ShowtimeId) -> i64 {
        let archived = self.archived_showtime(showtime).map_or(0, |summary| summary.takings);
        self.orders.all.index().takings.0.get(&showtime).copied().unwrap_or(0) + archived
    }
}
