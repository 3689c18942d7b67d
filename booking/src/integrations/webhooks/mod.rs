//! Webhooks: URLs to which the change feed is pushed. `deliveries` tracks what each one is sent.
//!
//! URLs are checked for safety and secrets are sealed in `api`. Retries are scheduled in `effects`, and `node` sends
//! the requests.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{ChangeWebhook, WebhookChange, text};
use crate::finance::merchants::Sealed;
use crate::identity::given_access::{AccessId, Maker};
use crate::ids::{OrganizationId, UserId, WebhookId};
use crate::integrations::change_feed::{self, ChangeEvent, Kind, Object};
use crate::messages::{MessageKind, owners};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{limits, rules_version};

pub mod deliveries;

/// The settings of a webhook that staff can edit.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Settings {
    pub url: Box<str>,
    pub description: Box<str>,
    /// Patterns for the event types to send; see [`Kind::matches`].
    pub types: Box<[Box<str>]>,
}

/// Why a webhook is off. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum OffReason {
    ByStaff,
    /// The server responded with 410 Gone.
    Gone,
    /// The server accepted no delivery during a whole retry period (`DELIVERY_RETRY_MS`).
    Failing,
    /// The number of waiting deliveries reached `DELIVERIES_WAITING_MAX`.
    Backlogged,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Webhook {
    pub id: WebhookId,
    pub organization: OrganizationId,
    pub settings: Settings,
    /// While the webhook is off, nothing is sent and new change events are not queued for it.
    pub off: Option<OffReason>,
    pub secret: Sealed,
    /// The previous secret, and the time in ms until which requests are also signed with it.
    pub former_secret: Option<(Sealed, u64)>,
    /// When staff last changed the webhook. A change restarts the retry period of waiting deliveries.
    pub changed_at_ms: u64,
    /// When the server last accepted a delivery.
    pub delivered_at_ms: Option<u64>,
    pub created_at_ms: u64,
    /// The member who chose the URL, and so where the data goes.
    pub maker: Maker,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Webhooks {
    all: Table<Webhook, WebhookIndex>,
    deliveries: deliveries::Deliveries,
}

owner!(Webhooks { all: Webhook, deliveries: deliveries::Delivery });

/// The webhooks of each organization.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct WebhookIndex(ChunkMap<(OrganizationId, WebhookId), ()>);

impl Index<Webhook> for WebhookIndex {
    type Entry = (OrganizationId, WebhookId);

    fn entry(id: WebhookId, webhook: &Arc<Webhook>) -> Self::Entry {
        (webhook.organization, id)
    }

    fn set(&mut self, entry: &Self::Entry, present: bool) {
        self.0.set(*entry, (), present);
    }
}

fn check(settings: &Settings) -> Result<(), Rejection> {
    text::at_most("url", &settings.url, limits::WEBHOOK_URL_CHARS_MAX)?;
    text::at_most("description", &settings.description, limits::NAME_CHARS_MAX)?;
    text::count("types", settings.types.len(), 1, limits::WEBHOOK_TYPES_MAX)?;
    settings.types.iter().try_for_each(|pattern| text::at_most("types", pattern, limits::LABEL_CHARS_MAX))
}

fn check_secret(secret: &Sealed) -> Result<(), Rejection> {
    text::count("bytes of a secret", secret.0.len(), 1, limits::SEALED_BYTES_MAX)
}

/// Creates, changes, tests or deletes a webhook.
pub(crate) fn change(
    state: &mut State,
    cx: &mut Context,
    c: &ChangeWebhook,
) -> Result<Option<Arc<Webhook>>, Rejection> {
    let found = state.webhook(c.id).filter(|webhook| webhook.organization == c.organization).cloned();
    let found = found.ok_or(Rejection::NotFound(Resource::Webhook));
    let now_ms = cx.now_ms;
    match &c.change {
        WebhookChange::Create { settings, secret } => create(state, cx, c, settings, secret)?,
        WebhookChange::Update { settings, is_on } => {
            let found = found?;
            let off = found.off;
            check(settings)?;
            let maker = if settings.url == found.settings.url {
                found.maker
            } else {
                state.maker_of_new(AccessId::Webhook(c.id), c.organization, cx.actor)?
            };
            edit(state, cx, c.id, |webhook| {
                webhook.maker = maker;
                webhook.settings = settings.clone();
                webhook.off = is_on.map_or(off, |is_on| if is_on { None } else { off.or(Some(OffReason::ByStaff)) });
                webhook.changed_at_ms = now_ms;
            });
            cx.changes.push(Change::WebhookChanged(c.id));
        }
        WebhookChange::NewSecret(secret) => {
            let former = (found?.secret.clone(), now_ms + limits::WEBHOOK_FORMER_SECRET_MS);
            check_secret(secret)?;
            edit(state, cx, c.id, |webhook| (webhook.secret, webhook.former_secret) = (secret.clone(), Some(former)));
        }
        WebhookChange::Reseal { old, new } => {
            found?;
            check_secret(new)?;
            edit(state, cx, c.id, |webhook| {
                let former = webhook.former_secret.as_mut().map(|(secret, _)| secret);
                let secrets = former.into_iter().chain([&mut webhook.secret]);
                secrets.filter(|secret| *secret == old).for_each(|secret| secret.clone_from(new));
            });
        }
        WebhookChange::Test => {
            check_is_on(&*found?)?;
            let (organization, object) = (c.organization, Object::Webhook(c.id));
            change_feed::add(state, cx, ChangeEvent::new(organization, Kind::Test, object));
        }
        WebhookChange::Resend(only_event) => {
            check_is_on(&*found?)?;
            deliveries::resend(state, cx, c.id, *only_event)?;
        }
        // The webhook's deliveries are purged later, together with their change events.
        WebhookChange::Delete => {
            found?;
            state.webhooks.all.remove(&mut cx.journal, c.id);
            cx.changes.push(Change::WebhookChanged(c.id));
        }
    }
    Ok(state.webhook(c.id).cloned())
}

fn create(
    state: &mut State,
    cx: &mut Context,
    c: &ChangeWebhook,
    settings: &Settings,
    secret: &Sealed,
) -> Result<(), Rejection> {
    state.organization(c.organization).ok_or(Rejection::NotFound(Resource::Organization))?;
    if state.webhooks.all.contains(&c.id) {
        return Err(Conflict::WebhookIdTaken.into());
    }
    check(settings)?;
    check_secret(secret)?;
    if state.webhooks_of(c.organization).count() >= limits::WEBHOOKS_MAX {
        return Err(text::too_many("webhooks", limits::WEBHOOKS_MAX));
    }
    let webhook = Webhook {
        id: c.id,
        organization: c.organization,
        settings: settings.clone(),
        off: None,
        secret: secret.clone(),
        former_secret: None,
        changed_at_ms: cx.now_ms,
        delivered_at_ms: None,
        created_at_ms: cx.now_ms,
        maker: state.maker_of_new(AccessId::Webhook(c.id), c.organization, cx.actor)?,
    };
    state.webhooks.all.insert(&mut cx.journal, c.id, Arc::new(webhook));
    Ok(())
}

pub(crate) fn set_maker(state: &mut State, cx: &mut Context, id: WebhookId, maker: UserId) {
    edit(state, cx, id, |webhook| *webhook.maker = Some(maker));
}

fn check_is_on(webhook: &Webhook) -> Result<(), Rejection> {
    webhook.off.map_or(Ok(()), |_| Err(Conflict::WebhookOff.into()))
}

fn edit(state: &mut State, cx: &mut Context, id: WebhookId, update: impl FnOnce(&mut Webhook)) {
    state.webhooks.all.update(&mut cx.journal, id, update);
}

/// Keeps former secrets from signing for longer than promised after cluster time was set back.
pub(crate) fn rewind(state: &mut State, cx: &mut Context) {
    let now_ms = cx.now_ms;
    state.webhooks.all.edit_all(&mut cx.journal, |webhook| {
        webhook.changed_at_ms = webhook.changed_at_ms.min(now_ms);
        if let Some((_, until_ms)) = &mut webhook.former_secret {
            *until_ms = (*until_ms).min(now_ms + limits::WEBHOOK_FORMER_SECRET_MS);
        }
    });
}

fn switch_off(state: &mut State, cx: &mut Context, id: WebhookId, reason: OffReason) {
    let was_on = state.webhook(id).filter(|webhook| webhook.off.is_none());
    if let Some(organization) = was_on.map(|webhook| webhook.organization)
        && state.follows(rules_version::LOSS_NOTICES)
    {
        owners::tell(state, cx, organization, &MessageKind::WebhookOff(Box::new((organization, id))));
    }
    edit(state, cx, id, |webhook| webhook.off = webhook.off.or(Some(reason)));
    cx.changes.push(Change::WebhookChanged(id));
}

impl State {
    pub fn webhook(&self, id: WebhookId) -> Option<&Arc<Webhook>> {
        self.webhooks.all.get(&id)
    }

    /// All webhooks, the oldest first.
    pub fn webhooks(&self) -> impl Iterator<Item = &Arc<Webhook>> {
        self.webhooks.all.iter().map(|(_, webhook)| webhook)
    }

    pub fn webhooks_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Webhook>> {
        let ids = (organization, WebhookId(0))..=(organization, WebhookId(u128::MAX));
        self.webhooks.all.index().0.range(ids).filter_map(|((_, id), ())| self.webhook(*id))
    }
}
