//! Organizations (tenants): their names, looks and texts, and their API keys.
//! Deliberately not here: members (see `accounts`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::change::{Change, Reply};
use crate::command::{CreateApiKey, CreateOrganization, RevokeApiKey, RotateTicketKey, UpdateOrganization};
use crate::ids::{KeyId, OrganizationId};
use crate::images::{self, EventImage};
use crate::keys::ApiKey;
use crate::limits;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::text;

/// A tenant: everything a venue owns belongs to one.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Organization {
    /// Its id.
    pub id: OrganizationId,
    /// Its name.
    pub name: Box<str>,
    /// Made at, in ms.
    pub created_at_ms: u64,
    /// Number of the key that new ticket codes are signed with; counted up when it is changed.
    pub ticket_key: u16,
    /// How it looks to those who buy.
    pub brand: Brand,
    /// Log index of the last change of name or brand: the version that `expected` names.
    pub version: u64,
}

/// How an organization looks to those who buy.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Brand {
    /// Colour of a page's one action, red, green and blue; the product's own if none.
    pub accent: Option<[u8; 3]>,
    /// Its mark, in place of the product's.
    pub logo: Option<EventImage>,
    /// Where buyers write to; may be empty.
    pub email: Box<str>,
    /// In place of the product's own texts.
    pub texts: Texts,
    /// A picture above the programme.
    pub poster: Option<EventImage>,
}

impl Brand {
    /// All that it shows.
    pub(crate) fn images(&self) -> impl Iterator<Item = &EventImage> {
        self.logo.iter().chain(&self.poster)
    }
}

/// Texts of an organization, each in place of the product's own unless it is empty: paragraphs, and headings after `# `.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Texts {
    /// How to buy, and what to do when something goes wrong.
    pub help: Box<str>,
    /// What is done for those who see, hear or move otherwise.
    pub accessibility: Box<str>,
    /// Terms of sale.
    pub terms: Box<str>,
    /// What becomes of personal data.
    pub privacy: Box<str>,
}

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateOrganization) -> Result<Reply, Rejection> {
    text::name("name", &c.name)?;
    if state.tenants.organizations.contains(&c.id) {
        return Err(Conflict::OrganizationIdTaken.into());
    }
    let organization = Organization {
        id: c.id,
        name: c.name.clone(),
        created_at_ms: cx.now_ms,
        ticket_key: 0,
        brand: Brand::default(),
        version: cx.at.index,
    };
    state.tenants.organizations.insert(&mut cx.journal, c.id, Arc::new(organization));
    cx.changes.push(Change::OrganizationChanged(c.id));
    Ok(Reply::Organization(c.id))
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateOrganization) -> Result<Reply, Rejection> {
    let before = state.tenants.organizations.get(&c.id).ok_or(Rejection::NotFound(Thing::Organization))?.clone();
    if before.version != c.expected {
        return Err(Rejection::VersionConflict { version: before.version });
    }
    text::name("name", &c.name)?;
    text::at_most("email", &c.brand.email, limits::NAME_CHARS_MAX)?;
    let texts = &c.brand.texts;
    for (member, text) in [
        ("texts.help", &texts.help),
        ("texts.accessibility", &texts.accessibility),
        ("texts.terms", &texts.terms),
        ("texts.privacy", &texts.privacy),
    ] {
        text::at_most(member, text, limits::TEXT_CHARS_MAX)?;
    }
    let [was, now] = [&before.brand, &c.brand].map(|brand| brand.images().cloned().collect::<Vec<_>>());
    images::check(state, c.id, &now)?;
    images::shown(state, cx, &was, &now);
    state.tenants.organizations.update(&mut cx.journal, c.id, |organization| {
        organization.name.clone_from(&c.name);
        organization.brand.clone_from(&c.brand);
        organization.version = cx.at.index;
    });
    cx.changes.push(Change::OrganizationChanged(c.id));
    Ok(Reply::Organization(c.id))
}

/// Has new ticket codes signed with another key. Codes of the keys before stay good for as long as doors take them.
pub(crate) fn rotate_ticket_key(state: &mut State, cx: &mut Context, c: &RotateTicketKey) -> Result<Reply, Rejection> {
    let mut organization =
        state.tenants.organizations.get(&c.organization).ok_or(Rejection::NotFound(Thing::Organization))?.clone();
    let after = Arc::make_mut(&mut organization);
    let used_up = || Rejection::from(Conflict::TooManyTicketKeys);
    after.ticket_key = after.ticket_key.checked_add(1).ok_or_else(used_up)?;
    state.tenants.organizations.insert(&mut cx.journal, c.organization, organization);
    if state.passes_of(c.organization, None).next().is_some() {
        cx.changes.push(Change::PassesChanged(c.organization));
    }
    Ok(Reply::Organization(c.organization))
}

pub(crate) fn create_key(state: &mut State, cx: &mut Context, c: &CreateApiKey) -> Result<Reply, Rejection> {
    if !state.tenants.organizations.contains(&c.organization) {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    text::name("name", &c.name)?;
    if c.scopes.is_empty() {
        return Err(Violation::NoScopes.into());
    }
    if state.tenants.api_keys.contains(&c.id) || state.api_key_by_hash(&c.hash).is_some() {
        return Err(Conflict::ApiKeyIdTaken.into());
    }
    state.tenants.api_keys.index().census.room_for::<ApiKey>(c.organization, 1)?;
    let mut scopes = c.scopes.clone();
    scopes.sort_unstable();
    scopes.dedup();
    let key = ApiKey {
        id: c.id,
        organization: c.organization,
        name: c.name.clone(),
        scopes,
        hash: c.hash,
        expires_at_ms: c.expires_at_ms,
        created_at_ms: cx.now_ms,
        used_at_ms: None,
    };
    state.tenants.api_keys.insert(&mut cx.journal, c.id, Arc::new(key));
    cx.changes.push(Change::ApiKeyChanged(c.id));
    Ok(Reply::ApiKey(c.id))
}

pub(crate) fn revoke_key(state: &mut State, cx: &mut Context, c: &RevokeApiKey) -> Result<Reply, Rejection> {
    let key = state.tenants.api_keys.get(&c.id).filter(|k| k.organization == c.organization);
    key.ok_or(Rejection::NotFound(Thing::ApiKey))?;
    state.tenants.api_keys.remove(&mut cx.journal, c.id);
    cx.changes.push(Change::ApiKeyChanged(c.id));
    Ok(Reply::ApiKey(c.id))
}

/// Keeps that keys were used, to the hour: other nodes may have told already.
pub(crate) fn mark_keys_used(state: &mut State, cx: &mut Context, keys: &[KeyId]) -> Reply {
    for id in keys {
        if state.tenants.api_keys.get(id).is_some_and(|key| key.is_use_news(cx.now_ms)) {
            state.tenants.api_keys.update(&mut cx.journal, *id, |key| key.used_at_ms = Some(cx.now_ms));
        }
    }
    Reply::Done
}

impl ApiKey {
    /// Whether a use at a time, in ms, is worth telling.
    pub fn is_use_news(&self, now_ms: u64) -> bool {
        self.used_at_ms.is_none_or(|used_at_ms| used_at_ms.saturating_add(limits::KEY_USED_EACH_MS) <= now_ms)
    }
}
