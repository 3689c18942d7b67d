//! Commands about membership schemes and memberships.

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::ids::{CustomerId, MembershipId, OrganizationId, SchemeId, ShowtimeId};
use crate::rules_version;
use crate::selling::memberships::schemes::SchemeDetails;
use crate::selling::memberships::staff::ImportedMember;
use crate::selling::orders::Buyer;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetScheme {
    pub id: SchemeId,
    pub organization: OrganizationId,
    /// The version that the change is based on; `None` for a new scheme.
    pub expected: Option<u64>,
    pub details: SchemeDetails,
}

/// A membership that an order buys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewMembership {
    pub id: MembershipId,
    pub scheme: SchemeId,
    pub is_gift: bool,
    pub message: Added<Box<str>, 12>,
    pub starts_on_request: Added<(), 12>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GrantMembership {
    pub id: MembershipId,
    pub organization: OrganizationId,
    pub scheme: SchemeId,
    pub customer: CustomerId,
    /// By default after the scheme's period.
    pub ends_at_ms: Option<u64>,
    pub language: Option<Box<str>>,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum MembershipChange {
    /// Refunds nothing.
    End,
    Reinstate,
    EndAt(u64),
    /// Starts a gift, or moves a membership to another customer.
    GiveTo(CustomerId),
    SendCard,
    /// Records that the member has given notice for the end of their last period, or undoes that.
    SetCancelled(bool),
}

impl MembershipChange {
    pub(crate) const fn since(self) -> u32 {
        if let Self::SetCancelled(_) = self { rules_version::WHOLE_NOTICES } else { rules_version::MEMBERSHIPS }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeMembership {
    pub organization: OrganizationId,
    pub id: MembershipId,
    pub change: MembershipChange,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActivateMembership {
    pub id: MembershipId,
    pub member: Buyer,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportMembers {
    pub organization: OrganizationId,
    pub scheme: SchemeId,
    pub rows: Vec<ImportedMember>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SendMemberLink {
    pub organization: OrganizationId,
    pub email: Box<str>,
    /// A BCP 47 language tag.
    pub language: Option<Box<str>>,
    /// Where the link leads.
    pub showtime: Option<ShowtimeId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetUtcOffset {
    pub organization: OrganizationId,
    pub offset_s: i32,
}
