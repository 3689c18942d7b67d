//! Organizations (tenants): their names, looks and texts.
//! Deliberately not here: members (`accounts`), API keys (`keys`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::change::Change;
use crate::command::{CreateOrganization, RotateTicketKey, UpdateOrganization};
use crate::ids::OrganizationId;
use crate::images::{self, EventImage};
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::{limits, text};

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

#[derive(Debug, Clone, Default)]
pub(crate) struct Organizations {
    all: Table<Organization>,
}

owner!(Organizations { all: Organization });

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateOrganization) -> Result<OrganizationId, Rejection> {
    text::name("name", &c.name)?;
    if state.organizations.all.contains(&c.id) {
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
    state.organizations.all.insert(&mut cx.journal, c.id, Arc::new(organization));
    cx.changes.push(Change::OrganizationChanged(c.id));
    Ok(c.id)
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateOrganization) -> Result<OrganizationId, Rejection> {
    let before = state.organizations.all.get(&c.id).ok_or(Rejection::NotFound(Thing::Organization))?.clone();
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
    state.organizations.all.update(&mut cx.journal, c.id, |organization| {
        organization.name.clone_from(&c.name);
        organization.brand.clone_from(&c.brand);
        organization.version = cx.at.index;
    });
    cx.changes.push(Change::OrganizationChanged(c.id));
    Ok(c.id)
}

/// Has new ticket codes signed with another key. Codes of the keys before stay good for as long as doors take them.
pub(crate) fn rotate_ticket_key(
    state: &mut State,
    cx: &mut Context,
    c: &RotateTicketKey,
) -> Result<OrganizationId, Rejection> {
    let mut organization =
        state.organizations.all.get(&c.organization).ok_or(Rejection::NotFound(Thing::Organization))?.clone();
    let after = Arc::make_mut(&mut organization);
    let used_up = || Rejection::from(Conflict::TooManyTicketKeys);
    after.ticket_key = after.ticket_key.checked_add(1).ok_or_else(used_up)?;
    state.organizations.all.insert(&mut cx.journal, c.organization, organization);
    if state.passes_of(c.organization, None).next().is_some() {
        cx.changes.push(Change::PassesChanged(c.organization));
    }
    Ok(c.organization)
}

impl State {
    /// An organization.
    pub fn organization(&self, id: OrganizationId) -> Option<&Arc<Organization>> {
        self.organizations.all.get(&id)
    }

    /// All organizations.
    pub fn organizations(&self) -> impl DoubleEndedIterator<Item = &Arc<Organization>> {
        self.organizations.all.iter().map(|(_, o)| o)
    }
}
