//! Organizations (tenants) with their names and settings. Staff are in `accounts`, and API keys in `api_keys`.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::catalogue::images;
use crate::catalogue::prices::PriceDefaults;
use crate::catalogue::prices::check::{check_fees, check_taxes};
use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{CreateOrganization, RotateTicketKey, SetPriceDefaults, SetUtcOffset, UpdateOrganization, text};
use crate::identity::brand::{Brand, Seller};
use crate::ids::OrganizationId;
use crate::state::{Context, State};
use crate::store::table::{Table, owner};

/// A tenant. Every venue, event and order belongs to one.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Organization {
    pub id: OrganizationId,
    pub name: Box<str>,
    pub created_at_ms: u64,
    /// The number of the key that signs new ticket codes. Each rotation increments it.
    pub ticket_key: u16,
    pub brand: Brand,
    /// Log index of the last change to the name or brand. Commands compare their `expected` version with it.
    pub version: u64,
    /// Present if payments on site are taken at another cash register; see `books::register`.
    pub uses_other_register: Added<(), 9>,
    pub price_defaults: Added<Box<PriceDefaults>, 10>,
    /// How far the clock at the house is ahead of UTC now. The leader keeps it up to date if there are members.
    pub utc_offset_s: Added<i32, 12>,
}

impl Organization {
    /// `None` until staff have entered the seller's details.
    pub fn seller(&self) -> Option<&Seller> {
        self.brand.seller.as_deref()
    }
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
        uses_other_register: Added(None),
        price_defaults: Added(None),
        utc_offset_s: Added(None),
    };
    state.organizations.all.insert(&mut cx.journal, c.id, Arc::new(organization));
    cx.changes.push(Change::OrganizationChanged(c.id));
    Ok(c.id)
}

pub(crate) fn set_price_defaults(state: &mut State, cx: &mut Context, c: &SetPriceDefaults) -> Result<(), Rejection> {
    state.organization(c.organization).ok_or(Rejection::NotFound(Resource::Organization))?;
    check_fees(&c.defaults.fees)?;
    check_taxes(&c.defaults.taxes)?;
    let defaults = Box::new(c.defaults.clone());
    state.organizations.all.update(&mut cx.journal, c.organization, |own| *own.price_defaults = Some(defaults));
    Ok(())
}

pub(crate) fn set_utc_offset(state: &mut State, cx: &mut Context, c: &SetUtcOffset) -> Result<(), Rejection> {
    state.organization(c.organization).ok_or(Rejection::NotFound(Resource::Organization))?;
    text::between("offset in seconds", c.offset_s, -86_400, 86_400)?;
    state.organizations.all.update(&mut cx.journal, c.organization, |own| *own.utc_offset_s = Some(c.offset_s));
    Ok(())
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateOrganization) -> Result<OrganizationId, Rejection> {
    let before = state.organizations.all.get(&c.id).ok_or(Rejection::NotFound(Resource::Organization))?.clone();
    if before.version != c.expected {
        return Err(Rejection::VersionConflict { version: before.version });
    }
    text::name("name", &c.name)?;
    c.brand.check()?;
    let [was, now] = [&before.brand, &c.brand].map(|brand| brand.images().cloned().collect::<Vec<_>>());
    images::check(state, c.id, &now)?;
    images::update_uses(state, cx, &was, &now);
    state.organizations.all.update(&mut cx.journal, c.id, |organization| {
        organization.name.clone_from(&c.name);
        organization.brand.clone_from(&c.brand);
        organization.version = cx.at.index;
    });
    cx.changes.push(Change::OrganizationChanged(c.id));
    Ok(c.id)
}

pub(crate) fn set_other_register(state: &mut State, cx: &mut Context, id: OrganizationId, is_used: bool) {
    state.organizations.all.update(&mut cx.journal, id, |found| *found.uses_other_register = is_used.then_some(()));
}

/// Switches to a new key for signing ticket codes. Codes signed with earlier keys stay valid for as long as the doors
/// accept those keys.
pub(crate) fn rotate_ticket_key(
    state: &mut State,
    cx: &mut Context,
    c: &RotateTicketKey,
) -> Result<OrganizationId, Rejection> {
    let mut organization =
        state.organizations.all.get(&c.organization).ok_or(Rejection::NotFound(Resource::Organization))?.clone();
    let after = Arc::make_mut(&mut organization);
    let exhausted = || Rejection::from(Conflict::TooManyTicketKeys);
    after.ticket_key = after.ticket_key.checked_add(1).ok_or_else(exhausted)?;
    state.organizations.all.insert(&mut cx.journal, c.organization, organization);
    if state.passes_of(c.organization, None).next().is_some() {
        cx.changes.push(Change::PassesChanged(c.organization));
    }
    Ok(c.organization)
}

impl State {
    pub fn organization(&self, id: OrganizationId) -> Option<&Arc<Organization>> {
        self.organizations.all.get(&id)
    }

    pub fn organizations(&self) -> impl DoubleEndedIterator<Item = &Arc<Organization>> {
        self.organizations.all.iter().map(|(_, o)| o)
    }
}
