//! Offers made at night: their e-mail waits for the morning, and so does the time to book.

use crate::command::DelayOffer;
use crate::holds::{self, HoldState};
use crate::limits;
use crate::rejection::Rejection;
use crate::state::{Context, State};
use crate::waitlist::EntryState;
use crate::waitlist::joining::change;

/// Whoever is offered seats has as long from the moment of the e-mail as they would have had from that of the offer, but not
/// beyond the end of sales. Reckoned from how long the offer stood at first, so that saying it twice changes nothing.
pub(crate) fn delay(state: &mut State, cx: &mut Context, c: &DelayOffer) -> Result<(), Rejection> {
    let Some(entry) = state.waitlists.entry(c.entry).cloned() else { return Ok(()) };
    let EntryState::Offered(hold) = entry.state else { return Ok(()) };
    let hold = state.hold(hold).filter(|hold| hold.state == HoldState::Active).cloned();
    let (Some(hold), Some(showtime)) = (hold, state.showtime(entry.showtime)) else {
        return Ok(());
    };
    let stands_ms = hold.extended_until_ms.saturating_sub(hold.placed_at_ms);
    let told_at_ms = c.told_at_ms.min(hold.placed_at_ms.saturating_add(limits::QUIET_MAX_MS));
    let ends_at_ms = told_at_ms.saturating_add(stands_ms).min(showtime.sales_end_ms());
    if ends_at_ms > hold.expires_at_ms && hold.expires_at_ms > cx.now_ms {
        holds::end_at(state, cx, &hold, ends_at_ms);
        let remind_at_ms = ends_at_ms - ends_at_ms.saturating_sub(told_at_ms) / 4;
        change(state, cx, c.entry, |entry| entry.remind_at_ms = Some(remind_at_ms));
    }
    Ok(())
}
