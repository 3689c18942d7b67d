//! Payloads of the commands about messages and their templates. They are stored in the log, so append-only.

use serde::{Deserialize, Serialize};

use crate::ids::{MessageId, OrderId, OrganizationId, ShowtimeId};
use crate::messages::consent::SubscriptionId;
use crate::messages::contacts::Channel;
use crate::messages::pauses::PauseReason;
use crate::messages::quiet::QuietHours;
use crate::messages::templates::{TemplateContent, TemplateId};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportMessage {
    pub id: MessageId,
    /// The reason for a permanent failure; `None` if the message was sent.
    pub error: Option<Box<str>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetryMessage {
    pub id: MessageId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostLetters {
    pub organization: OrganizationId,
    pub letters: Vec<MessageId>,
    pub is_posted: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SendTickets {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub order: OrderId,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindOrders {
    pub email: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SaveTemplate {
    /// A template of the caller's organization.
    pub id: TemplateId,
    /// The version that the update is based on; `None` skips the check.
    pub expected: Option<u64>,
    /// Replaces the whole draft.
    pub content: TemplateContent,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UseTemplate {
    /// A template of the caller's organization.
    pub id: TemplateId,
    /// The version that the caller saw; `None` skips the check.
    pub expected: Option<u64>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportTemplate {
    pub id: TemplateId,
    /// The log index at which the failing version was activated.
    pub used_since: u64,
    /// The error, without any personal data of the recipient.
    pub reason: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TryTemplate {
    /// A template of the caller's organization.
    pub id: TemplateId,
    /// The order whose data fills the template; sample data if `None`.
    pub order: Option<OrderId>,
    /// The caller's own e-mail address.
    pub to: Box<str>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskAlert {
    pub showtime: ShowtimeId,
    pub email: Box<str>,
    /// The recipient's language (BCP 47).
    pub language: Option<Box<str>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Subscribe {
    /// The organization and the hashed e-mail address.
    pub id: SubscriptionId,
    /// `false` to unsubscribe, `true` to subscribe again.
    pub subscribed: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetQuietHours {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub hours: QuietHours,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReportPause {
    pub channel: Channel,
    /// `None` if sending has resumed.
    pub reason: Option<PauseReason>,
}
