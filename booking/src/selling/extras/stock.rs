//! The stock of extras. It is not stored: the indexes of holds and of orders count what their lines take, so a hold
//! that ends or a refund gives it back without any code of its own.

use super::Extra;
use crate::command::rejection::{Conflict, Rejection};
use crate::ids::{ExtraId, ShowtimeId};
use crate::selling::orders::Order;
use crate::selling::orders::lines::OrderLine;
use crate::state::State;
use crate::store::chunks::ChunkMap;

/// Extras of which none are taken are left out.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ExtraCounts(ChunkMap<(ShowtimeId, ExtraId), u32>);

impl ExtraCounts {
    fn add(&mut self, key: (ShowtimeId, ExtraId), quantity: u32, is_present: bool) {
        let before = self.0.get(&key).copied().unwrap_or(0);
        let after = if is_present { before + quantity } else { before.saturating_sub(quantity) };
        self.0.set(key, after, after != 0);
    }

    pub(crate) fn count_lines(&mut self, lines: &[OrderLine], is_present: bool) {
        for (line, extra) in lines.iter().filter_map(|line| Some((line, line.extra()?))) {
            self.add((extra.showtime, extra.id), line.quantity, is_present);
        }
    }

    pub(crate) fn update(&mut self, before: Option<&Order>, after: Option<&Order>) {
        for (order, is_present) in [(before, false), (after, true)] {
            for (order, (nth, _, extra)) in
                order.into_iter().flat_map(|one| one.extras().map(move |extra| (one, extra)))
            {
                self.add((extra.showtime, extra.id), order.left_of_line(nth), is_present);
            }
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    fn get(&self, showtime: ShowtimeId, extra: ExtraId) -> u32 {
        self.0.get(&(showtime, extra)).copied().unwrap_or(0)
    }
}

/// How many of an extra some lines have for a showtime, in all variants.
pub(super) fn quantity(lines: &[OrderLine], showtime: ShowtimeId, id: ExtraId) -> u32 {
    let same = lines.iter().filter(|line| line.extra().is_some_and(|one| (one.showtime, one.id) == (showtime, id)));
    same.map(|line| line.quantity).sum()
}

/// Checks that the stock has all of some extras, none of which are held yet.
pub(crate) fn check(state: &State, lines: &[OrderLine]) -> Result<(), Rejection> {
    for sold in lines.iter().filter_map(OrderLine::extra) {
        let Some(extra) = state.extra(sold.id) else { continue };
        let wanted: u32 =
            state.sharing_stock(sold.id, sold.showtime).iter().map(|id| quantity(lines, *id, sold.id)).sum();
        if let Some(left) = state.extra_left(extra, sold.showtime).filter(|left| wanted > *left) {
            return Err(Conflict::ExtraSoldOut { extra: extra.details.name.clone(), left }.into());
        }
    }
    Ok(())
}

/// Whether the extras of an order that holds none of them now are still in stock.
pub(crate) fn is_available(state: &State, order: &Order) -> bool {
    check(state, order.stored_lines()).is_ok()
}

impl State {
    /// How many of an extra are held, ordered or sold for a showtime. Archived orders do not count.
    pub fn extra_taken(&self, extra: ExtraId, showtime: ShowtimeId) -> u32 {
        self.held_extras().get(showtime, extra) + self.ordered_extras().get(showtime, extra)
    }

    /// `None` if there is no limit.
    pub fn extra_left(&self, extra: &Extra, showtime: ShowtimeId) -> Option<u32> {
        let stock = extra.details.stock?;
        let taken = self.sharing_stock(extra.id, showtime).into_iter().map(|id| self.extra_taken(extra.id, id));
        Some(stock.saturating_sub(taken.sum()))
    }
}
