//! What was paid for the valid tickets of each showtime: a running sum, so that nobody adds up its orders. Part of their index.

use crate::ids::ShowtimeId;
use crate::orders::Order;
use crate::state::State;
use crate::store::chunks::ChunkMap;

/// In minor units of the showtime's currency; 0 is no entry.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Takings(ChunkMap<ShowtimeId, i64>);

impl Takings {
    pub(super) fn turn(&mut self, before: Option<&Order>, after: Option<&Order>) {
        let paid = |order: Option<&Order>| {
            order.into_iter().flat_map(Order::sold).map(|sold| (sold.showtime, sold.paid)).collect::<Vec<_>>()
        };
        let (was, now) = (paid(before), paid(after));
        if was != now {
            let less = was.into_iter().map(|(showtime, paid)| (showtime, -paid));
            for (showtime, paid) in less.chain(now) {
                self.change(showtime, paid);
            }
        }
    }

    fn change(&mut self, showtime: ShowtimeId, by: i64) {
        let sum = self.0.get(&showtime).copied().unwrap_or(0) + by;
        self.0.set(showtime, sum, sum != 0);
    }
}

/// The valid tickets that an order has for one showtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Sold {
    pub showtime: ShowtimeId,
    pub tickets: usize,
    /// In minor units, with fees and taxes. Fees per order count as long as one of the tickets is valid.
    pub paid: i64,
}

impl Order {
    /// Its valid tickets, part by part.
    pub fn sold(&self) -> impl Iterator<Item = Sold> {
        // Tickets are in the order of the parts.
        self.tickets.chunk_by(|one, next| one.part == next.part).filter_map(|tickets| {
            let part = self.parts.get(usize::from(tickets.first()?.part))?;
            let valid = || tickets.iter().filter(|ticket| ticket.is_valid());
            valid().next()?;
            let paid: i64 = valid().filter_map(|ticket| Some(ticket.line(self)?.each())).sum();
            Some(Sold { showtime: part.showtime, tickets: valid().count(), paid: paid + part.places.besides_total() })
        })
    }
}

impl State {
    /// What was paid for the valid tickets of a showtime, everything in it, in minor units.
    pub fn takings(&self, showtime: ShowtimeId) -> i64 {
        self.orders.all.index().takings.0.get(&showtime).copied().unwrap_or(0)
    }
}
