//! Showtimes that are only for the holders of a pass or for members, with one ticket each. Staff can sell to anybody.

use std::borrow::Cow;
use std::sync::Arc;

use itertools::Itertools as _;

use crate::catalogue::{Showtime, ShowtimeDetails};
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::text;
use crate::ids::{CustomerId, OrganizationId};
use crate::limits;
use crate::selling::holds::Hold;
use crate::selling::memberships::benefits::Beneficiary;
use crate::selling::orders::Order;
use crate::selling::presales::{Presale, PresaleGroup};
use crate::state::State;

impl ShowtimeDetails {
    /// Everybody who has more than the public: the presales, and the groups that it is for as if they had one.
    pub fn privileged(&self) -> Cow<'_, [Presale]> {
        if self.only_for.is_none() {
            return self.presales().into();
        }
        let holders = self.only_for().iter().map(|&group| Presale { group, from_ms: 0 });
        self.presales().iter().copied().chain(holders).collect()
    }
}

/// A group that was there `before` may have been deleted since.
pub(crate) fn check_groups(
    state: &State,
    organization: OrganizationId,
    groups: &[PresaleGroup],
    before: &[PresaleGroup],
) -> Result<(), Rejection> {
    text::count("only_for", groups.len(), 0, limits::PRESALES_MAX)?;
    if groups.iter().any(|group| matches!(group, PresaleGroup::Voucher(_))) {
        return Err(Violation::OnlyForCode.into());
    }
    groups.iter().filter(|group| !before.contains(group)).try_for_each(|group| group.check_owner(state, organization))
}

impl State {
    /// How many more tickets somebody can have, if the holds that they are `replacing` do not count. `None` if the
    /// showtime is not for them. A member who also has passes is one of their holders.
    pub fn holder_tickets_left(&self, showtime: &Showtime, who: Beneficiary, replacing: &[&Hold]) -> Option<u32> {
        let people = |group: &PresaleGroup| group.people(self, who, self.now_ms()) as u32;
        let groups = showtime.details.only_for().iter().unique();
        let (passes, schemes): (Vec<_>, Vec<_>) = groups.partition(|group| matches!(group, PresaleGroup::Package(_)));
        let allowed = schemes.into_iter().map(people).fold(passes.into_iter().map(people).sum(), u32::max);
        let customer = who.customer.and_then(|id| self.customer(id));
        let taken = customer.map_or(0, |customer| self.places_of_customer(showtime, customer.id, replacing));
        (allowed > 0).then(|| allowed.saturating_sub(taken))
    }

    fn places_of_customer(&self, showtime: &Showtime, customer: CustomerId, replacing: &[&Hold]) -> u32 {
        let holds = self.active_holds(showtime.id).filter_map(|id| self.hold(id));
        let own = holds.filter(|hold| self.is_same_customer(hold.beneficiary().customer, Some(customer)));
        let held = own.filter(|hold| replacing.iter().all(|other| other.id != hold.id)).map(|hold| hold.places.count());
        let unpaid = |order: &Order| -> u32 {
            order.held_parts().filter(|part| part.showtime == showtime.id).map(|part| part.places.count()).sum()
        };
        let ordered = self.orders_in_memory_of_customer(customer).map(|order| {
            let paid = order.tickets_at(showtime.id).filter(|ticket| ticket.is_paid_for()).count() as u32;
            paid + unpaid(order) + self.pending_exchange_order(order.id).map_or(0, |exchange| unpaid(exchange))
        });
        held.chain(ordered).sum()
    }

    fn is_same_customer(&self, one: Option<CustomerId>, other: Option<CustomerId>) -> bool {
        let current = |id: Option<CustomerId>| Some(self.customer(id?)?.id);
        current(one).is_some_and(|id| current(other) == Some(id))
    }
}

/// Checks that somebody can have `wanted` more places.
pub(super) fn check(
    state: &State,
    showtime: &Showtime,
    who: Beneficiary,
    wanted: u32,
    replacing: &[&Hold],
) -> Result<(), Rejection> {
    if showtime.details.only_for.is_none() || wanted == 0 {
        return Ok(());
    }
    let left = state.holder_tickets_left(showtime, who, replacing).ok_or(Conflict::OnlyForHolders)?;
    if wanted <= left { Ok(()) } else { Err(Conflict::OneTicketEach { left }.into()) }
}

/// Checks the holds that a buyer orders or exchanges for. The order must be the holder's own, because that is where the
/// tickets are counted. What staff have reserved or offered, and the dates of a package, are exempt.
pub(crate) fn check_order(
    state: &State,
    holds: &[Arc<Hold>],
    customer: impl Fn() -> Option<CustomerId>,
) -> Result<(), Rejection> {
    let is_checked = |hold: &&Hold| {
        state.showtime(hold.showtime).is_some_and(|showtime| showtime.details.only_for.is_some())
            && hold.package.is_none()
            && state.reservation(hold.id).is_none()
            && state.waitlists.of_hold(hold.id).is_none()
    };
    let holds: Vec<&Hold> = holds.iter().map(|hold| &**hold).filter(is_checked).collect();
    for hold in &holds {
        let Some(showtime) = state.showtime(hold.showtime) else { continue };
        let (held_for, customer) = (hold.beneficiary(), customer());
        let is_new = held_for.joining.is_some() && held_for.customer.is_none();
        let needs_holder = hold.replaces.is_none() || held_for.customer.is_some();
        if needs_holder && !is_new && !state.is_same_customer(held_for.customer, customer) {
            return Err(Conflict::OnlyForHolders.into());
        }
        // A hold for an exchange was checked together with the tickets that it replaces.
        let together = holds.iter().filter(|other| other.showtime == hold.showtime && other.replaces.is_none());
        let wanted = together.map(|other| other.places.count()).sum();
        check(state, showtime, Beneficiary { customer, ..held_for }, wanted, &holds)?;
    }
    Ok(())
}
