//! Commands about packages and season tickets.

use serde::{Deserialize, Serialize};

use crate::command::PlaceHold;
use crate::ids::{OrganizationId, PackageId, RefundId, SeasonTicketId};
use crate::selling::packages::PackageDetails;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreatePackage {
    pub id: PackageId,
    pub organization: OrganizationId,
    pub details: PackageDetails,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdatePackage {
    pub id: PackageId,
    pub organization: OrganizationId,
    /// The version that the update is based on.
    pub expected: u64,
    pub details: PackageDetails,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeletePackage {
    pub id: PackageId,
    pub organization: OrganizationId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldPackage {
    pub package: PackageId,
    /// The places, as at the package's home date.
    pub wanted: PlaceHold,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplaceCard {
    pub id: SeasonTicketId,
    /// The organization of a staff caller; `None` if the caller has the order's token.
    pub organization: Option<OrganizationId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetSeasonTicket {
    pub id: SeasonTicketId,
    pub organization: OrganizationId,
    /// False brings it back.
    pub is_ended: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelSubscription {
    /// Any of the party's.
    pub season_ticket: SeasonTicketId,
    /// The organization of a staff caller; `None` if the caller has the order's token.
    pub organization: Option<OrganizationId>,
    /// `None` keeps this season's tickets.
    pub refund: Option<RefundId>,
}
