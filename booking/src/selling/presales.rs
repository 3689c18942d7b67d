//! Presales: a showtime or a package opens earlier for a promo code, for members or for subscribers.

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use crate::command::rejection::{Rejection, Resource, Violation};
use crate::command::text;
use crate::ids::{OrganizationId, PackageId, SchemeId, VoucherId};
use crate::limits;
use crate::selling::memberships::benefits::Beneficiary;
use crate::selling::packages::SeasonTicketState;
use crate::state::State;

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum PresaleGroup {
    Voucher(VoucherId),
    Scheme(SchemeId),
    /// Those who have a season ticket in it.
    Package(PackageId),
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
        let (owner, resource) = match presale.group {
            PresaleGroup::Voucher(id) => (state.voucher(id).map(|one| one.organization), Resource::Voucher),
            PresaleGroup::Scheme(id) => (state.scheme(id).map(|one| one.organization), Resource::Scheme),
            PresaleGroup::Package(id) => (state.package(id).map(|one| one.organization), Resource::Package),
        };
        if owner != Some(organization) {
            return Err(Rejection::NotFound(resource));
        } else if on_sale_from_ms.is_none_or(|general_ms| general_ms <= presale.from_ms) {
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
    let belongs = |presale: &&Presale| match presale.group {
        PresaleGroup::Voucher(_) => false,
        PresaleGroup::Scheme(scheme) => {
            let mut own = who.customer.into_iter().flat_map(|id| state.running_memberships(id, now_ms));
            who.joining == Some(scheme) || own.any(|membership| membership.scheme == scheme)
        }
        PresaleGroup::Package(package) => {
            let mut own = who.customer.into_iter().flat_map(|id| state.season_tickets_of_customer(id));
            own.any(|one| one.seat.package == package && one.state == SeasonTicketState::Active)
        }
    };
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
