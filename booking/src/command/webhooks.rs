//! Commands about webhooks.

use serde::{Deserialize, Serialize};

use crate::ids::{NoticeId, OrganizationId, WebhookId};
use crate::merchants::Sealed;
use crate::webhooks::Settings;
use crate::webhooks::deliveries::{DeliveryId, Outcome};

/// See [`super::Command::ChangeWebhook`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeWebhook {
    pub organization: OrganizationId,
    pub id: WebhookId,
    pub change: WebhookChange,
}

/// Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum WebhookChange {
    Create {
        settings: Settings,
        secret: Sealed,
    },
    /// Without `is_on` it stays on or off.
    Update {
        settings: Settings,
        is_on: Option<bool>,
    },
    NewSecret(Sealed),
    /// The same secret under a new cluster secret. Does nothing if it has been replaced in the meantime.
    Reseal {
        old: Sealed,
        new: Sealed,
    },
    Test,
    /// Sends this notice again, or else those that failed.
    Resend(Option<NoticeId>),
    Delete,
}

/// See [`super::Command::ReportDelivery`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportDelivery {
    pub id: DeliveryId,
    pub took_ms: u32,
    pub outcome: Outcome,
}
