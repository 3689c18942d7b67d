//! Commands about an organization's own Stripe accounts, and about disputes.

use serde::{Deserialize, Serialize};

use crate::ids::{OrderId, OrganizationId};
use crate::merchants::disputes::Dispute;
use crate::merchants::{Mode, Sealed};

/// See [`super::Command::ChangeMerchant`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeMerchant {
    pub organization: OrganizationId,
    pub change: MerchantChange,
}

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum MerchantChange {
    /// Saves secrets for the account that Stripe knows as `reference`. One that is left out stays as it is.
    SaveKeys { mode: Mode, reference: Box<str>, key: Option<Sealed>, webhook_secret: Option<Sealed> },
    /// Chooses the mode of new orders; none sends them to the cluster's provider.
    Sell(Option<Mode>),
    /// A webhook signed with this secret has arrived.
    Heard { webhook_secret: Sealed },
    /// The same secret under a new cluster secret. Does nothing if it has been replaced in the meantime.
    Reseal { old: Sealed, new: Sealed },
}

/// See [`super::Command::ReportDispute`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportDispute {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub dispute: Dispute,
}
