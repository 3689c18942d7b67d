//! The outbox of messages: e-mails, text messages and push notifications. A message is queued by the same command as
//! the change that it reports. The leader sends the message, retrying as necessary, and records the outcome. Without a
//! mail server, messages stay in the outbox to be read there.
//!
//! - This file: queueing, delivery status and purging.
//! - `kinds`: one row for each kind of message.
//! - `index`: the table and its lookups.
//! - `orders`: messages about orders.
//! - `letters`: what goes by post, because it could not be e-mailed.
//! - `owners`: telling owners of changes to sensitive settings.
//! - `showtime`: notifying ticket holders of a schedule change, in batches.
//! - `templates`: an organization's custom e-mail templates.
//! - `consent`, `quiet`: unsubscribing; quiet hours.
//! - `mail_server`: the mail server that an operator has saved.
//! - `pauses`: whether a channel's server accepts no messages for now.
//! - `contacts/`: phone numbers and browsers, for channels other than e-mail.
//! - `mailings/`: reminders, thank-you e-mails and announcements to ticket holders.
//! - `sale_alerts/`: requests for an e-mail when tickets go on sale.
//!
//! The state holds neither the text of a message nor any usable link: the `composer` crate renders both when the
//! message is sent.
//!
//! May call: no group. Exceptions:
//!
//! - `showtime` → `catalogue`: the progress of a notice is stored in its showtime.
//! - `consent` → `customers`: unsubscribing also ends the customer's consent to marketing.
//! - `letters` → `selling`: a seat right's deadline runs only once its message has gone out.

pub mod consent;
pub mod contacts;
mod index;
mod kinds;
pub mod letters;
pub mod mail_server;
pub mod mailings;
pub(crate) mod orders;
pub mod owners;
pub mod pauses;
pub mod quiet;
pub mod sale_alerts;
pub mod showtime;
pub mod templates;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{ReportMessage, RetryMessage, text};
use crate::ids::{EntryId, MessageId, OrderId, OrganizationId};
use crate::messages::contacts::{Channel, ContactId};
use crate::selling::orders::Order;
use crate::selling::orders::tickets::derive_id;
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{limits, rules_version};
pub use kinds::MessageKind;

/// The failure of a message whose subject is gone, such as an invitation that has been withdrawn or used.
pub const NO_LONGER_RELEVANT: &str = "no longer relevant";

/// The delivery status of a message. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum DeliveryStatus {
    /// Waiting to be sent or, without a mail server, to be read in the outbox.
    Waiting,
    /// The mail server, SMS gateway or push service accepted the message.
    Sent { at_ms: u64 },
    /// Sending failed and is not retried automatically.
    Failed { at_ms: u64, reason: Box<str> },
}

/// A message to one recipient.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Message {
    pub id: MessageId,
    /// The sending organization; `None` for the cluster's own messages. Sending is scheduled per organization, so that
    /// one organization's messages do not delay another's.
    pub organization: Option<OrganizationId>,
    /// The recipient: an e-mail address, or a prefixed phone number or push subscription id (see [`Channel`]).
    pub to: Box<str>,
    pub kind: MessageKind,
    pub created_at_ms: u64,
    /// When the message was last queued. A manual retry resets this.
    pub queued_at_ms: u64,
    pub delivery: DeliveryStatus,
}

impl Message {
    pub fn is_waiting(&self) -> bool {
        self.delivery == DeliveryStatus::Waiting
    }

    pub fn channel(&self) -> Channel {
        Channel::from_recipient(&self.to)
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Messages {
    outbox: index::MessageTable,
    letters: Table<letters::Letter, letters::LetterIndex>,
    templates: Table<templates::Template>,
    unsubscribed: Table<consent::Unsubscribed>,
    quiet_hours: Table<quiet::QuietHours>,
    pauses: Table<pauses::Pauses>,
    mail_server: Table<mail_server::MailSettings>,
}

owner!(Messages {
    outbox: Message,
    letters: letters::Letter,
    templates: templates::Template,
    unsubscribed: consent::Unsubscribed,
    quiet_hours: quiet::QuietHours,
    pauses: pauses::Pauses,
    mail_server: mail_server::MailSettings
});

/// Queues a message to an e-mail address and to the recipient's other channels. The e-mail is skipped if the address is
/// empty, and nothing is queued if the recipient has unsubscribed from this kind.
pub(crate) fn enqueue(state: &mut State, cx: &mut Context, to: &str, kind: MessageKind) {
    let is_allowed = |organization| state.may_send_optional(organization, to);
    if kind.is_optional() && !kind.organization(state).is_some_and(is_allowed) {
        return;
    }
    for to in contacts::extra_recipients(state, &kind) {
        enqueue_to(state, cx, &to, kind.clone());
    }
    let to = to.trim_ascii();
    let has_letter = letters::add(state, cx, next_id(cx), &kind, !to.is_empty());
    if !to.is_empty() {
        enqueue_to(state, cx, to, kind);
    } else if has_letter {
        cx.messages_created += 1;
    }
}

fn next_id(cx: &Context) -> MessageId {
    MessageId(derive_id(cx.now_ms, cx.at, cx.messages_created))
}

/// Queues a message to a single recipient, on one channel.
pub(crate) fn enqueue_to(state: &mut State, cx: &mut Context, to: &str, kind: MessageKind) {
    let organization = kind.organization(state);
    if let Some((organization, number)) = organization.zip(contacts::phone_number(to))
        && state.follows(rules_version::STOPPED_TEXTS)
        && state.has_stopped_texts(organization, number)
    {
        return;
    }
    let id = next_id(cx);
    cx.messages_created += 1;
    let (created_at_ms, queued_at_ms) = (cx.now_ms, cx.now_ms);
    let message = Message {
        id,
        organization,
        to: to.into(),
        kind,
        created_at_ms,
        queued_at_ms,
        delivery: DeliveryStatus::Waiting,
    };
    state.messages.outbox.insert(&mut cx.journal, id, Arc::new(message));
    cx.changes.push(Change::MessageQueued(id));
}

/// Records the outcome of sending a message. A sent message stays sent, even if a former leader reports a failure
/// later.
pub(crate) fn report(state: &mut State, cx: &mut Context, c: &ReportMessage) -> Result<(), Rejection> {
    let Some(message) = state.messages.outbox.get(&c.id) else { return Ok(()) };
    let is_changed = match (&message.delivery, &c.error) {
        (DeliveryStatus::Waiting, _) | (DeliveryStatus::Failed { .. }, None) => true,
        (DeliveryStatus::Sent { .. }, _) | (DeliveryStatus::Failed { .. }, Some(_)) => false,
    };
    if is_changed {
        let at_ms = cx.now_ms;
        let truncate = |reason: &str| reason.chars().take(limits::REASON_CHARS_MAX).collect();
        let delivery = match &c.error {
            None => DeliveryStatus::Sent { at_ms },
            Some(reason) => DeliveryStatus::Failed { at_ms, reason: truncate(reason) },
        };
        set_delivery(state, cx, c.id, delivery);
        if c.error.is_none() {
            letters::follow_email(state, cx, c.id);
        }
    }
    Ok(())
}

/// Queues an unsent message again.
pub(crate) fn retry(state: &mut State, cx: &mut Context, c: &RetryMessage) -> Result<(), Rejection> {
    let message = state.messages.outbox.get(&c.id).ok_or(Rejection::NotFound(Resource::Message))?;
    if let DeliveryStatus::Sent { .. } = message.delivery {
        return Err(Conflict::MessageAlreadySent.into());
    }
    set_delivery(state, cx, c.id, DeliveryStatus::Waiting);
    Ok(())
}

fn set_delivery(state: &mut State, cx: &mut Context, id: MessageId, delivery: DeliveryStatus) {
    let now_ms = cx.now_ms;
    state.messages.outbox.update(&mut cx.journal, id, |message| {
        if delivery == DeliveryStatus::Waiting {
            message.queued_at_ms = now_ms;
        }
        message.delivery = delivery;
    });
    cx.changes.push(Change::MessageChanged(id));
}

/// Removes an order's contact and the messages about the order that went to its buyer, also at an earlier address.
pub(crate) fn erase(state: &mut State, cx: &mut Context, order: &Order) {
    contacts::updates::remove(state, cx, ContactId::Order(order.id));
    let includes_earlier_addresses = state.follows(rules_version::OUTBOX_ERASURE);
    let to_buyer = state.messages_of_order(order.id).filter(|message| {
        message.channel() != Channel::Email
            || text::is_same_address(&message.to, &order.buyer.email)
            || (includes_earlier_addresses && !message.kind.is_for_holder())
    });
    let to_buyer: Vec<MessageId> = to_buyer.map(|message| message.id).collect();
    for id in to_buyer {
        remove(state, cx, id);
    }
}

/// Removes all messages about an order, including those to past and present holders of its tickets.
pub(crate) fn erase_all_of_order(state: &mut State, cx: &mut Context, order: OrderId) {
    let all: Vec<MessageId> = state.messages_of_order(order).map(|message| message.id).collect();
    for id in all {
        remove(state, cx, id);
    }
}

/// Removes an organization's e-mails to an address, and the messages on any channel about that person's waitlist
/// `entries`. Scans the outbox, which [`limits::MESSAGES_MAX`] bounds.
pub(crate) fn erase_address(
    state: &mut State,
    cx: &mut Context,
    organization: OrganizationId,
    email: &str,
    entries: &[EntryId],
) {
    let is_theirs = |message: &&Arc<Message>| {
        let is_about_entry = matches!(&message.kind, MessageKind::Waitlist(entry, _) if entries.contains(entry));
        message.organization == Some(organization) && (is_about_entry || text::is_same_address(&message.to, email))
    };
    let theirs: Vec<MessageId> =
        state.messages_from(MessageId(0)).filter(is_theirs).map(|message| message.id).collect();
    for id in theirs {
        remove(state, cx, id);
    }
}

/// Repairs one batch of messages after cluster time was set back, and returns the next message. Those from the future
/// would count against the limits for asking for a link again, and would be kept for too long.
pub(crate) fn rewind(state: &mut State, cx: &mut Context, from: MessageId) -> Option<MessageId> {
    let now_ms = cx.now_ms;
    state.messages.outbox.edit_batch(&mut cx.journal, from, |message| {
        message.created_at_ms = message.created_at_ms.min(now_ms);
        message.queued_at_ms = message.queued_at_ms.min(now_ms);
    })
}

/// Removes messages older than [`limits::MESSAGE_KEPT_MS`], a bounded number per call. Beyond [`limits::MESSAGES_MAX`],
/// also evicts the oldest, sent and failed ones before waiting ones.
pub(crate) fn purge_old(state: &mut State, cx: &mut Context) {
    letters::purge_old(state, cx);
    for _ in 0..limits::PURGED_PER_PROPOSAL_MAX {
        let Some(oldest) = state.messages.outbox.range(..).next().map(|(_, message)| message) else { return };
        let is_old = oldest.created_at_ms.saturating_add(limits::MESSAGE_KEPT_MS) <= cx.now_ms;
        if !is_old && state.messages.outbox.len() <= limits::MESSAGES_MAX {
            return;
        }
        let finished = state.messages.outbox.index().finished().first().map(|(id, ())| *id).filter(|_| !is_old);
        let id = finished.unwrap_or(oldest.id);
        state.messages.outbox.remove(&mut cx.journal, id);
    }
}

pub(crate) fn remove(state: &mut State, cx: &mut Context, id: MessageId) {
    state.messages.outbox.remove(&mut cx.journal, id);
}
