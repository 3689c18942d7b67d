//! Commands about notices of withdrawal and cancellation.

use serde::{Deserialize, Serialize};

use crate::finance::terminations::Declaration;
use crate::ids::{OrderId, OrganizationId, RefundId, TerminationId};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeclareTermination {
    pub id: TerminationId,
    pub organization: OrganizationId,
    pub declaration: Declaration,
    /// The order that is meant beyond doubt.
    pub order: Option<OrderId>,
    /// Present if the sender has proved that the order is theirs. The notice is then carried out, if it can be.
    pub refund: Option<RefundId>,
    /// Only when it is repeated after a restore.
    pub received_at_ms: Option<u64>,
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
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeTermination {
    pub id: TerminationId,
    /// The organization of a staff caller; `None` if the caller has proved that the order is theirs.
    pub organization: Option<OrganizationId>,
    pub change: TerminationChange,
}
