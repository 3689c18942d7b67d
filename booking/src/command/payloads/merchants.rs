//! Commands about an organization's own Stripe accounts, and about disputes.

use serde::{Deserialize, Serialize};

use crate::finance::merchants::disputes::Dispute;
use crate::finance::merchants::{Mode, Sealed};
use crate::ids::{OrderId, OrganizationId, TaskId};
use crate::rules_version;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeMerchant {
    pub organization: OrganizationId,
    pub change: MerchantChange,
}

/// A change to an organization's Stripe accounts. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum MerchantChange {
    /// Saves secrets for the account that Stripe knows as `reference`. A secret that is `None` is left unchanged.
    SaveKeys { mode: Mode, reference: Box<str>, key: Option<Sealed>, webhook_secret: Option<Sealed> },
    /// Chooses the mode for new orders; `None` sends them to the cluster's provider.
    SetMode(Option<Mode>),
    /// A webhook signed with this secret has arrived.
    WebhookReceived { webhook_secret: Sealed },
    /// Replaces `old` with `new`, which is the same secret sealed under a new cluster secret. Does nothing if `old` is
    /// no longer the stored value.
    Reseal { old: Sealed, new: Sealed },
    /// The provider has said why an account cannot charge, or that it can. `account` is `None` for the cluster's.
    AccountChecked { account: Option<u8>, problem: Option<Box<str>> },
    /// The account can charge, and Stripe has created a Checkout Session for it as a trial.
    SessionAccepted { account: u8 },
    /// The provider has said whether it holds back a refund until the account's balance covers it.
    RefundDelayed { task: TaskId, awaits_balance: bool },
    /// The payment methods that the provider has refused for an account's page.
    MethodsRefused { account: Option<u8>, methods: Vec<Box<str>> },
}

impl MerchantChange {
    /// The rules version that introduced this change.
    pub(crate) fn since(&self) -> u32 {
        match self {
            Self::SaveKeys { .. } | Self::SetMode(_) | Self::WebhookReceived { .. } | Self::Reseal { .. } => {
                rules_version::MERCHANTS
            }
            Self::AccountChecked { .. } | Self::SessionAccepted { .. } | Self::RefundDelayed { .. } => {
                rules_version::CORRECTIONS
            }
            Self::MethodsRefused { .. } => rules_version::REFUSED_METHODS,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportDispute {
    pub organization: OrganizationId,
    pub order: OrderId,
    pub dispute: Dispute,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriteOffChargeback {
    pub organization: OrganizationId,
    pub order: OrderId,
    /// False undoes it.
    pub is_written_off: bool,
}
