//! Commands about the renewal of a package.

use serde::{Deserialize, Serialize};

use crate::ids::{CustomerId, HoldId, OrganizationId, PackageId, PlanId, RightId};
use crate::selling::packages::renewal::{Answer, ImportedSubscriber, RenewalTerms, SeatMove, Wanted};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RenewalChange {
    /// Gives the subscribers of this other package their rights.
    RollOver(PackageId),
    /// Invites the subscribers, or changes the deadlines.
    Terms(RenewalTerms),
    CloseSwaps,
    /// Removes all rights, before anybody has been invited.
    Discard,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeRenewal {
    pub organization: OrganizationId,
    pub package: PackageId,
    pub change: RenewalChange,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportSubscribers {
    pub organization: OrganizationId,
    pub package: PackageId,
    pub plan: PlanId,
    pub rows: Vec<ImportedSubscriber>,
    /// Substitutes are chosen only after the last batch.
    pub is_last: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldRight {
    pub id: HoldId,
    pub right: RightId,
    /// `None` if the caller has the right's link.
    pub organization: Option<OrganizationId>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerRight {
    pub right: RightId,
    /// `None` if the caller has the right's link.
    pub organization: Option<OrganizationId>,
    pub answer: Answer,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveRights {
    pub organization: OrganizationId,
    pub package: PackageId,
    pub plan: PlanId,
    pub moves: Vec<SeatMove>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitForPackage {
    pub organization: OrganizationId,
    pub package: PackageId,
    pub customer: CustomerId,
    pub wanted: Wanted,
    pub language: Option<Box<str>>,
}
