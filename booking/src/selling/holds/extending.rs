//! More time for a buyer who needs it, unless that keeps others from buying.

use std::sync::Arc;

use super::{Hold, expire_due, find, reply, set_deadline};
use crate::catalogue::{ShowtimeDetails, ShowtimeState};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{Actor, ExtendHold};
use crate::identity::api_keys::Scope;
use crate::ids::ShowtimeId;
use crate::selling::inventory::PlaceState;
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// How long a hold can last with all its extensions.
pub(super) fn longest_ms(details: &ShowtimeDetails) -> u64 {
    let periods = if details.max_extensions > limits::GRANTED_EXTENSIONS_MAX { details.max_extensions + 1 } else { 1 };
    (details.hold_ttl_ms * u64::from(periods)).max(limits::EXTENDED_UNTIL_MS)
}

impl Hold {
    /// The extensions that it gets whoever is waiting. It keeps its number when the showtime's is changed.
    pub fn granted_extensions(&self, details: &ShowtimeDetails) -> u8 {
        if self.extensions_left.max(details.max_extensions) <= limits::GRANTED_EXTENSIONS_MAX {
            return self.extensions_left;
        }
        u8::from(self.extensions_left == details.max_extensions)
    }
}

impl State {
    /// Whether baskets have more of a showtime's places than are left on sale. Those who find none cannot be counted,
    /// so they are taken to be waiting.
    fn is_mostly_in_baskets(&self, id: ShowtimeId) -> bool {
        let free = self.free_for_sale(id);
        if self.inventory(id).is_none_or(|inventory| inventory.total().get(PlaceState::Held) <= free) {
            return false;
        }
        let mut baskets =
            self.active_holds(id).filter(|hold| self.reservation(*hold).is_none()).filter_map(|hold| self.hold(hold));
        baskets.try_fold(free, |left, hold| left.checked_sub(hold.places.count())).is_none()
    }

    fn is_awaited(&self, id: ShowtimeId) -> bool {
        let is_queued_for = self.has_queue(id) && self.queue(id).is_some_and(|queue| queue.waiting() > 0);
        is_queued_for || self.waiting(id) > 0 || self.is_mostly_in_baskets(id)
    }

    /// Whether an active hold can be extended now.
    pub fn check_extension(&self, hold: &Hold, details: &ShowtimeDetails, now_ms: u64) -> Result<(), Conflict> {
        let gain_ms = (now_ms + details.hold_ttl_ms).saturating_sub(hold.expires_at_ms);
        let mut dates = hold.other_dates().filter_map(|id| Some(self.hold(id)?.showtime)).chain([hold.showtime]);
        if hold.extensions_left == 0 || hold.expires_at_ms >= hold.latest_deadline_ms {
            Err(Conflict::NoExtensionLeft)
        } else if hold.granted_extensions(details) > 0 {
            Ok(())
        } else if gain_ms < limits::EXTENSION_GAIN_MIN_MS.min(details.hold_ttl_ms / 5) {
            Err(Conflict::ExtensionTooEarly)
        } else if dates.any(|id| self.is_awaited(id)) {
            Err(Conflict::OthersWaiting)
        } else {
            Ok(())
        }
    }

    /// The number of extensions for a showtime that sets none.
    pub fn usual_extensions(&self) -> u8 {
        if self.follows(rules_version::MORE_TIME) { limits::EXTENSIONS } else { 1 }
    }
}

/// A clerk is serving somebody, so the limits for baskets do not apply. A key is no clerk, because a house's own shop
/// may pass on its visitors' requests with it.
fn is_at_desk(state: &State, cx: &Context, hold: &Hold) -> bool {
    matches!(cx.actor, Actor::User(_))
        && state.follows(rules_version::DESK_EXTENSIONS)
        && state.may(cx.actor, hold.organization, Scope::Sell)
        && state.reservation(hold.id).is_none()
        && state.waitlists.of_hold(hold.id).is_none()
}

pub(crate) fn extend(state: &mut State, cx: &mut Context, c: &ExtendHold) -> Result<Arc<Hold>, Rejection> {
    let showtime = find(state, c.id, c.organization)?.showtime;
    expire_due(state, cx, showtime);
    let hold = find(state, c.id, c.organization)?;
    hold.check_active()?;
    let current = state.showtime(showtime).ok_or(Rejection::NotFound(Resource::Showtime))?;
    if current.details.state == ShowtimeState::Cancelled {
        return Err(Rejection::NotOnSale { from_ms: None });
    }
    let is_at_desk = is_at_desk(state, cx, hold);
    let latest_ms = if is_at_desk {
        hold.latest_deadline_ms.max(hold.placed_at_ms + limits::HOLD_TTL_MAX_MS)
    } else {
        state.check_extension(hold, &current.details, cx.now_ms)?;
        hold.latest_deadline_ms
    };
    let new = (cx.now_ms + current.details.hold_ttl_ms).min(latest_ms);
    if new <= hold.expires_at_ms {
        // The deadline would not move (a repeat within the same millisecond, or a shortened TTL), so no extension is
        // used up.
        return reply(state, c.id);
    }
    for id in hold.other_dates().chain([c.id]) {
        let hold = reply(state, id)?;
        set_deadline(state, cx, &hold, new);
        state.holds.all.update(&mut cx.journal, id, |hold| hold.extensions_left -= u8::from(!is_at_desk));
    }
    reply(state, c.id)
}
