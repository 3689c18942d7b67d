//! Whether a showtime is on sale: to everybody, to staff, or in a presale.

use crate::catalogue::{EventState, Showtime, ShowtimeState};
use crate::command::Overrides;
use crate::command::rejection::{Rejection, Resource};
use crate::ids::VoucherId;
use crate::limits;
use crate::selling::memberships::benefits::Beneficiary;
use crate::selling::presales::{self, Basis};
use crate::state::State;

/// Checks that the event is published and the showtime is on sale. A draft of either is reported as not found. Places
/// that are already held can still be bought after the event is archived.
pub(crate) fn check_on_sale(state: &State, showtime: &Showtime, now_ms: u64) -> Result<(), Rejection> {
    check_on_sale_with(state, showtime, now_ms, Overrides::default())
}

impl State {
    /// Whether the general sale is open, be there places or not.
    pub fn is_on_sale(&self, showtime: &Showtime, now_ms: u64) -> bool {
        check_on_sale(self, showtime, now_ms).is_ok()
    }
}

pub(super) fn check_on_sale_with(
    state: &State,
    showtime: &Showtime,
    now_ms: u64,
    overrides: Overrides,
) -> Result<(), Rejection> {
    let is_late_sale =
        overrides.after_sale && now_ms < showtime.details.starts_at_ms.saturating_add(limits::SHOWTIME_OVER_AFTER_MS);
    let event = state.event(showtime.event).ok_or(Rejection::NotFound(Resource::Event))?;
    match (event.details.state, showtime.details.state) {
        // Do not reveal that a draft exists.
        (_, ShowtimeState::Draft) => return Err(Rejection::NotFound(Resource::Showtime)),
        (EventState::Draft, _) => return Err(Rejection::NotFound(Resource::Event)),
        (EventState::Published, ShowtimeState::Closed) if is_late_sale && showtime.pending.is_none() => {}
        (EventState::Archived, _)
        | (_, ShowtimeState::Closed | ShowtimeState::Cancelled | ShowtimeState::Postponed) => {
            return Err(Rejection::NotOnSale { from_ms: None });
        }
        (EventState::Published, ShowtimeState::OnSale) => {}
    }
    if let Some(from_ms) = showtime.details.on_sale_from_ms.filter(|from| *from > now_ms && !overrides.before_sale) {
        return Err(Rejection::NotOnSale { from_ms: Some(from_ms) });
    }
    if now_ms >= showtime.sales_end_ms() && !is_late_sale {
        return Err(Rejection::NotOnSale { from_ms: None });
    }
    Ok(())
}

/// As [`check_on_sale`], for those who have the earliest presale.
pub(crate) fn check_earliest_sale(state: &State, showtime: &Showtime, now_ms: u64) -> Result<(), Rejection> {
    match (check_on_sale(state, showtime, now_ms), showtime.details.first_presale_ms()) {
        (Err(Rejection::NotOnSale { from_ms: Some(general_ms) }), Some(first_ms)) if now_ms < first_ms => {
            Err(Rejection::NotOnSale { from_ms: Some(first_ms.min(general_ms)) })
        }
        (Err(Rejection::NotOnSale { from_ms: Some(_) }), Some(_)) => {
            check_on_sale_with(state, showtime, now_ms, Overrides { before_sale: true, ..Overrides::default() })
        }
        (general, _) => general,
    }
}

/// As [`check_on_sale`], for one buyer. Their promo code is only looked up if there is a presale.
pub(super) fn check_buyer_sale(
    state: &State,
    (showtime, overrides): (&Showtime, Overrides),
    who: Beneficiary,
    voucher: impl FnOnce() -> Result<Option<VoucherId>, Rejection>,
    now_ms: u64,
) -> Result<Basis, Rejection> {
    let presales = showtime.details.presales();
    match check_on_sale_with(state, showtime, now_ms, overrides) {
        Err(Rejection::NotOnSale { from_ms: Some(general_ms) }) if !presales.is_empty() => {
            let basis = presales::admit(state, (presales, general_ms), (voucher()?, who), now_ms)?;
            check_on_sale_with(state, showtime, now_ms, Overrides { before_sale: true, ..overrides }).map(|()| basis)
        }
        general => general.map(|()| Basis::GeneralSale),
    }
}
