//! Commands about notices of withdrawal and cancellation.

use serde::{Deserialize, Serialize};

use crate::finance::terminations::{Declaration, Termination};
use crate::ids::{MembershipId, OrderId, OrganizationId, RefundId, TerminationId};
use crate::{Added, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeclareTermination {
    pub id: TerminationId,
    pub organization: OrganizationId,
    pub declaration: Declaration,
    /// The order that is meant beyond doubt.
    pub order: Option<OrderId>,
    /// Present if the sender has proved that the order is theirs. The notice is then carried out, if it can be.
    pub refund: Option<RefundId>,
    /// Only when rules 12 repeated it after a restore.
    pub received_at_ms: Option<u64>,
    /// Instead of an order: the membership that is meant beyond doubt. `refund` then says that its member has proved
    /// who they are.
    pub membership: Added<MembershipId, 13>,
    /// The refund that the sender has been shown, in minor units. With another one, the notice stays open.
    pub expected_refund: Added<i64, 13>,
    /// After a restore: the notice as the old cluster had it, which is stored instead.
    pub restored: Added<Box<Termination>, 13>,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum TerminationChange {
    CarryOut(RefundId),
    /// Staff have dealt with it in another way.
    Close,
    Reopen,
    /// Staff have found the order that is meant.
    Match(OrderId),
    /// Refunds what a withdrawal has set off: all of it, or what was saved on tickets that have since gone back.
    RefundSetOff {
        refund: RefundId,
        is_all: bool,
    },
    /// Closes every open notice up to this one that matches nothing.
    DiscardUnmatched,
}

impl TerminationChange {
    pub(crate) fn since(self) -> u32 {
        if self == Self::DiscardUnmatched { rules_version::WHOLE_NOTICES } else { rules_version::TERMINATIONS }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeTermination {
    pub id: TerminationId,
    /// The organization of a staff caller; `None` if the caller has proved that the order is theirs.
    pub organization: Option<OrganizationId>,
    pub change: TerminationChange,
    /// The refund that the caller has been shown, in minor units. With another one, nothing is carried out.
    pub expected_refund: Added<i64, 13>,
}
