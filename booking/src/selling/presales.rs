//! Presales: a showtime or a package opens earlier for a promo code, for members or for subscribers.

use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::text;
use crate::ids::{OrderId, OrganizationId, PackageId, SchemeId, ShowtimeId, VoucherId};
use crate::selling::holds::Hold;
use crate::selling::memberships::benefits::Beneficiary;
use crate::selling::orders::{Order, Ticket};
use crate::selling::packages::{SeasonTicket, season_tickets};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum PresaleGroup {
    Voucher(VoucherId),
    Scheme(SchemeId),
    /// Those who count as its subscribers.
    Package(PackageId),
}

impl PresaleGroup {
    pub(super) fn check_owner(self, state: &State, organization: OrganizationId) -> Result<(), Rejection> {
        let (owner, resource) = match self {
            Self::Voucher(id) => (state.voucher(id).map(|one| one.organization), Resource::Voucher),
            Self::Scheme(id) => (state.scheme(id).map(|one| one.organization), Resource::Scheme),
            Self::Package(id) => (state.package(id).map(|one| one.organization), Resource::Package),
        };
        if owner == Some(organization) { Ok(()) } else { Err(Rejection::NotFound(resource)) }
    }

    /// How many people in the group somebody stands for: one as a member, or one for each season ticket.
    pub(super) fn people(self, state: &State, who: Beneficiary, now_ms: u64) -> usize {
        match self {
            Self::Voucher(_) => 0,
            Self::Scheme(scheme) => {
                let mut own = who.customer.into_iter().flat_map(|id| state.running_memberships(id, now_ms));
                usize::from(who.joining == Some(scheme) || own.any(|membership| membership.scheme == scheme))
            }
            Self::Package(package) => {
                let own = who.customer.into_iter().flat_map(|id| state.season_tickets_of_customer(id));
                own.filter(|one| one.seat.package == package && state.counts_as_subscriber(one, now_ms)).count()
            }
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Presale {
    pub group: PresaleGroup,
    pub from_ms: u64,
}

/// Checks only the presales that were not there `before`, so that an old one never stands in the way of opening the
/// sale.
pub(crate) fn check(
    state: &State,
    organization: OrganizationId,
    presales: &[Presale],
    before: &[Presale],
    on_sale_from_ms: Option<u64>,
) -> Result<(), Rejection> {
    text::count("presales", presales.len(), 0, limits::PRESALES_MAX)?;
    if !presales.iter().map(|presale| presale.group).all_unique() {
        return Err(Violation::PresaleTwice.into());
    }
    for presale in presales.iter().filter(|presale| !before.contains(presale)) {
        presale.group.check_owner(state, organization)?;
        if on_sale_from_ms.is_none_or(|general_ms| general_ms <= presale.from_ms) {
            return Err(Violation::PresaleNotEarlier.into());
        }
    }
    Ok(())
}

/// When the presale for a promo code opens.
pub fn for_code(presales: &[Presale], voucher: VoucherId) -> Option<u64> {
    presales.iter().find(|presale| presale.group == PresaleGroup::Voucher(voucher)).map(|presale| presale.from_ms)
}

/// When the earliest presale opens for somebody as a member or a subscriber.
pub fn for_beneficiary(state: &State, presales: &[Presale], who: Beneficiary, now_ms: u64) -> Option<u64> {
    let belongs = |presale: &&Presale| presale.group.people(state, who, now_ms) > 0;
    presales.iter().filter(belongs).map(|presale| presale.from_ms).min()
}

/// What lets somebody buy now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Basis {
    GeneralSale,
    Beneficiary,
    Code,
}

/// Decides who may buy before the general sale opens at `general_ms`. A refusal names the time for this buyer.
pub(crate) fn admit(
    state: &State,
    (presales, general_ms): (&[Presale], u64),
    (voucher, who): (Option<VoucherId>, Beneficiary),
    now_ms: u64,
) -> Result<Basis, Rejection> {
    let own = [
        (for_beneficiary(state, presales, who, now_ms), Basis::Beneficiary),
        (voucher.and_then(|voucher| for_code(presales, voucher)), Basis::Code),
    ];
    let open = own.into_iter().find(|(from_ms, _)| from_ms.is_some_and(|from_ms| from_ms <= now_ms));
    let from_ms = own.into_iter().filter_map(|(from_ms, _)| from_ms).fold(general_ms, u64::min);
    open.map(|(_, basis)| basis).ok_or(Rejection::NotOnSale { from_ms: Some(from_ms) })
}

/// A hold whose places are not on general sale yet.
pub(crate) struct EarlyHold<'a> {
    state: &'a State,
    hold: &'a Hold,
    presales: &'a [Presale],
    general_ms: u64,
}

impl<'a> EarlyHold<'a> {
    pub(crate) fn of(state: &'a State, hold: &'a Hold) -> Option<Self> {
        let (presales, general_ms) = if let Some(link) = hold.package.as_deref() {
            let details = &state.package(link.package)?.details;
            (&details.presales[..], details.on_sale_from_ms?)
        } else {
            let details = &state.showtime(hold.showtime)?.details;
            (details.presales(), details.on_sale_from_ms?)
        };
        (state.now_ms() < general_ms).then_some(Self { state, hold, presales, general_ms })
    }

    fn admit(&self, presales: &[Presale], who: Beneficiary) -> Result<Basis, Rejection> {
        admit(self.state, (presales, self.general_ms), (self.hold.places.voucher(), who), self.state.now_ms())
    }

    /// Whether only its promo code lets the buyer have it.
    pub(crate) fn needs_code(&self) -> bool {
        self.admit(self.presales, self.hold.beneficiary()) == Ok(Basis::Code)
    }

    /// Whether only the membership that is bought with it does.
    pub(crate) fn needs_joining(&self) -> bool {
        let who = self.hold.beneficiary();
        self.admit(self.presales, who).is_ok()
            && self.admit(self.presales, Beneficiary { joining: None, ..who }).is_err()
    }

    /// The buyer's season tickets that have an open presale, if nothing else lets the buyer have it.
    fn needed_season_tickets(&self) -> impl Iterator<Item = &'a Arc<SeasonTicket>> {
        let (state, who) = (self.state, self.hold.beneficiary());
        let (own, others): (Vec<Presale>, Vec<Presale>) =
            self.presales.iter().partition(|presale| matches!(presale.group, PresaleGroup::Package(_)));
        let customer = who.customer.filter(|_| self.admit(&others, who).is_err());
        customer.into_iter().flat_map(move |id| state.season_tickets_of_customer(id)).filter(move |record| {
            let group = PresaleGroup::Package(record.seat.package);
            own.iter().any(|presale| presale.group == group && presale.from_ms <= state.now_ms())
        })
    }
}

/// Refuses a buyer's hold from a subscribers' presale if they have cancelled the subscription since.
pub(crate) fn check_still_subscribed(state: &State, hold: &Hold) -> Result<(), Rejection> {
    let is_checked = hold.beneficiary.is_some() && state.follows(rules_version::SEASON_CONDITIONS);
    let early = is_checked.then(|| EarlyHold::of(state, hold)).flatten();
    let early =
        early.filter(|early| early.needed_season_tickets().next().is_some() && state.reservation(hold.id).is_none());
    early.map_or(Ok(()), |early| early.admit(early.presales, hold.beneficiary()).map(drop))
}

/// Runs when an order takes a hold. A subscription that could be cancelled remembers the use of its presale.
pub(crate) fn hold_ordered(state: &mut State, cx: &mut Context, hold: &Hold, order: OrderId) {
    if hold.beneficiary.is_none() || !state.follows(rules_version::SEASON_CONDITIONS) {
        return;
    }
    let needed = EarlyHold::of(state, hold).and_then(|early| {
        let active = early.needed_season_tickets().filter(|record| state.counts_as_subscriber(record, cx.now_ms));
        active.min_by_key(|record| record.seat.is_continuing)
    });
    if let Some(id) = needed.filter(|record| record.seat.is_continuing).map(|record| record.seat.id) {
        season_tickets::note_presale(state, cx, id, (order, hold.showtime));
    }
}

/// Refuses to end a season ticket early while places from its presale stay, apart from those that are `given_up` too.
pub(crate) fn check_none_kept(state: &State, record: &SeasonTicket, given_up: &[&Ticket]) -> Result<(), Rejection> {
    let has_place = |order: &Order, showtime: ShowtimeId| {
        let stays = |ticket: &Ticket| ticket.is_paid_for() && given_up.iter().all(|one| one.id != ticket.id);
        order.tickets_at(showtime).any(stays) || order.held_parts().any(|part| part.showtime == showtime)
    };
    let is_kept = |&(id, showtime): &(OrderId, ShowtimeId)| {
        let mut orders = state.order_in_memory(id).into_iter().chain(state.pending_exchange_order(id));
        state.showtime(showtime).is_some_and(|one| !one.is_called_off()) && orders.any(|one| has_place(one, showtime))
    };
    if record.presale_orders.iter().flatten().any(is_kept) { Err(Conflict::PresaleTicketsKept.into()) } else { Ok(()) }
}
