//! Members: users with a role in an organization. Once an organization has an owner, it always keeps at least one.

use std::sync::Arc;

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, SetOperator, SetRole, TransferOwnership};
use crate::identity::accounts::{OPERATOR_SCOPES, Role, User, users};
use crate::identity::api_keys::Scope;
use crate::identity::given_access;
use crate::ids::{OrganizationId, UserId};
use crate::limits;
use crate::state::{Context, State};

pub(crate) fn set_role(state: &mut State, cx: &mut Context, c: &SetRole) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).filter(|user| user.role(c.organization).is_some());
    let user = user.ok_or(Rejection::NotFound(Resource::User))?;
    if c.role != Some(Role::Owner) && user.is_last_owner(state, c.organization) {
        return Err(Conflict::LastOwner.into());
    }
    users::change(state, cx, c.user, |user| user.set_role(c.organization, c.role));
    given_access::end_lapsed(state, cx, c.user);
    Ok(c.user)
}

/// Promotes a member to owner and demotes the current owner to staff in one command, so that no intermediate state is
/// visible.
pub(crate) fn transfer(state: &mut State, cx: &mut Context, c: &TransferOwnership) -> Result<UserId, Rejection> {
    let role = |id| state.accounts.users.get(&id).and_then(|user| user.role(c.organization));
    if role(c.from) != Some(Role::Owner) {
        return Err(Conflict::NotAnOwner.into());
    }
    role(c.to).ok_or(Rejection::NotFound(Resource::User))?;
    if c.from == c.to {
        return Err(Conflict::AlreadyOwner.into());
    }
    for (user, role) in [(c.to, Role::Owner), (c.from, Role::Staff)] {
        set_role(state, cx, &SetRole { organization: c.organization, user, role: Some(role) })?;
    }
    Ok(c.to)
}

pub(crate) fn set_operator(state: &mut State, cx: &mut Context, c: &SetOperator) -> Result<UserId, Rejection> {
    state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Resource::User))?;
    users::change(state, cx, c.user, |user| user.is_operator = c.is_operator);
    given_access::end_lapsed(state, cx, c.user);
    Ok(c.user)
}

/// Adds a user to an organization. A member who already has a higher role keeps it.
pub(crate) fn join(
    state: &mut State,
    cx: &mut Context,
    id: UserId,
    organization: OrganizationId,
    role: Role,
) -> Result<(), Rejection> {
    let user = state.accounts.users.get(&id).ok_or(Rejection::NotFound(Resource::User))?;
    if user.role(organization).is_some_and(|current| current.includes(role)) {
        return Ok(());
    }
    if user.role(organization).is_none() && user.roles.len() >= limits::ROLES_PER_USER_MAX {
        let max = limits::ROLES_PER_USER_MAX;
        return Err(Violation::TooManyMemberships { max }.into());
    }
    users::change(state, cx, id, |user| user.set_role(organization, Some(role)));
    Ok(())
}

pub(crate) fn count(state: &State, organization: OrganizationId) -> usize {
    state.staff_of(organization).count()
}

impl State {
    /// The members of an organization, ordered by id.
    pub fn staff_of(&self, organization: OrganizationId) -> impl DoubleEndedIterator<Item = &Arc<User>> {
        let range = (organization, UserId(0))..=(organization, UserId(u128::MAX));
        self.accounts.users.index().staff.range(range).filter_map(|((_, id), ())| self.accounts.users.get(id))
    }

    /// The cluster's operators, ordered by id.
    pub fn operators(&self) -> impl DoubleEndedIterator<Item = &Arc<User>> {
        self.accounts.users.index().operators.iter().filter_map(|(id, ())| self.accounts.users.get(id))
    }

    /// The current name of a user, API key or OAuth client; `None` for other actors, and if the record has been
    /// deleted.
    pub fn actor_name(&self, actor: Actor) -> Option<&str> {
        match actor {
            Actor::Node | Actor::Buyer => None,
            Actor::Key(id) => self.api_key(id).map(|key| &*key.name),
            Actor::User(id) => self.user(id).map(|user| &*user.name),
            Actor::Client(id) => self.client(id).map(|client| &*client.details.name),
        }
    }

    /// Whether the actor has this scope in the organization. Buyers and nodes have no scopes.
    pub fn may(&self, actor: Actor, organization: OrganizationId, scope: Scope) -> bool {
        match actor {
            Actor::Key(id) => {
                self.api_key(id).is_some_and(|key| key.organization == organization && key.scopes.contains(&scope))
            }
            Actor::User(id) => self.accounts.users.get(&id).is_some_and(|user| user.may(organization, scope)),
            Actor::Client(id) => self
                .client(id)
                .is_some_and(|client| client.organization == organization && client.details.scopes.contains(&scope)),
            Actor::Node | Actor::Buyer => false,
        }
    }
}

impl State {
    /// Whether the actor belongs to the organization, with any role or scope.
    pub(crate) fn works_for(&self, actor: Actor, organization: OrganizationId) -> bool {
        match actor {
            Actor::Key(id) => self.api_key(id).is_some_and(|key| key.organization == organization),
            Actor::User(id) => self.accounts.users.get(&id).is_some_and(|user| user.role(organization).is_some()),
            Actor::Client(id) => self.client(id).is_some_and(|client| client.organization == organization),
            Actor::Node | Actor::Buyer => false,
        }
    }
}

impl User {
    /// `None` removes the user from the organization.
    pub fn set_role(&mut self, organization: OrganizationId, role: Option<Role>) {
        self.roles.retain(|(employer, _)| *employer != organization);
        self.roles.extend(role.map(|role| (organization, role)));
        self.roles.sort_unstable();
    }

    /// Whether the user's role in the organization, or being an operator, grants this scope.
    pub fn may(&self, organization: OrganizationId, scope: Scope) -> bool {
        self.role(organization).is_some_and(|role| role.scopes().contains(&scope))
            || (self.is_operator && OPERATOR_SCOPES.contains(&scope))
    }

    /// Whether the user's account activity goes into the audit log, which is true only for members and operators.
    pub fn is_audited(&self) -> bool {
        self.is_operator || !self.roles.is_empty()
    }
}
