//! Webhooks: addresses of other programs that the change feed is pushed to. `deliveries`: what each is sent.
//! Deliberately not here: which addresses are safe and sealing secrets (`api`), when to try again (`effects`), sending (`node`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::change::Change;
use crate::command::{ChangeWebhook, WebhookChange};
use crate::ids::{OrganizationId, WebhookId};
use crate::merchants::Sealed;
use crate::notices::{self, Kind, Notice, Object};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{limits, text};

pub mod deliveries;

/// What staff say of a webhook.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Settings {
    pub url: Box<str>,
    pub description: Box<str>,
    /// Patterns, see [`Kind::matches`].
    pub types: Box<[Box<str>]>,
}

/// Why a webhook is off. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Off {
    ByStaff,
    /// Its server answered 410.
    Gone,
    /// It accepted nothing for as long as a delivery is retried.
    Failing,
    /// Too many deliveries were waiting for it.
    Behind,
}

/// A webhook.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Webhook {
    pub id: WebhookId,
    pub organization: OrganizationId,
    pub settings: Settings,
    /// While it is off, nothing is sent, and new changes are not kept for it.
    pub off: Option<Off>,
    pub secret: Sealed,
    /// The secret before it, which signs as well until then, in ms.
    pub former_secret: Option<(Sealed, u64)>,
    /// When staff last changed it, in ms. Whatever waits is tried again then.
    pub changed_at_ms: u64,
    /// When it last accepted a delivery, in ms.
    pub delivered_at_ms: Option<u64>,
    pub created_at_ms: u64,
}

/// The owners of webhooks and their deliveries.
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

    fn set(&mut self, entry: &Self::Entry, is_there: bool) {
        self.0.set(*entry, (), is_there);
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
    let found = found.ok_or(Rejection::NotFound(Thing::Webhook));
    let now_ms = cx.now_ms;
    match &c.change {
        WebhookChange::Create { settings, secret } => create(state, cx, c, settings, secret)?,
        WebhookChange::Update { settings, is_on } => {
            let off = found?.off;
            check(settings)?;
            edit(state, cx, c.id, |webhook| {
                webhook.settings = settings.clone();
                webhook.off = is_on.map_or(off, |is_on| if is_on { None } else { off.or(Some(Off::ByStaff)) });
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
            must_be_on(&*found?)?;
            let (organization, object) = (c.organization, Object::Webhook(c.id));
            notices::add(state, cx, Notice { organization, kind: Kind::Test, object });
        }
        WebhookChange::Resend(which) => {
            must_be_on(&*found?)?;
            deliveries::resend(state, cx, c.id, *which)?;
        }
        // Its deliveries go with their notices.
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
    state.organization(c.organization).ok_or(Rejection::NotFound(Thing::Organization))?;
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
    };
    state.webhooks.all.insert(&mut cx.journal, c.id, Arc::new(webhook));
    Ok(())
}

fn must_be_on(webhook: &Webhook) -> Result<(), Rejection> {
    webhook.off.map_or(Ok(()), |_| Err(Conflict::WebhookOff.into()))
}

fn edit(state: &mut State, cx: &mut Context, id: WebhookId, with: impl FnOnce(&mut Webhook)) {
    state.webhooks.all.update(&mut cx.journal, id, with);
}

fn switch_off(state: &mut State, cx: &mut Context, id: WebhookId, why: Off) {
    edit(state, cx, id, |webhook| webhook.off = webhook.off.or(Some(why)));
    cx.changes.push(Change::WebhookChanged(id));
}

/// Reading.
impl State {
    /// A webhook.
    pub fn webhook(&self, id: WebhookId) -> Option<&Arc<Webhook>> {
        self.webhooks.all.get(&id)
    }

    /// All webhooks, the oldest first.
    pub fn webhooks(&self) -> impl Iterator<Item = &Arc<Webhook>> {
        self.webhooks.all.iter().map(|(_, webhook)| webhook)
    }

    /// Those of an organization.
    pub fn webhooks_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Webhook>> {
        let ids = (organization, WebhookId(0))..=(organization, WebhookId(u128::MAX));
        self.webhooks.all.index().0.range(ids).filter_map(|((_, id), ())| self.webhook(*id))
    }
}
