//! Creating, changing and deleting users. An account needs a verified e-mail address. Deleting an account also erases
//! the user's personal data.

use std::sync::Arc;

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{Actor, DeleteUser, FollowLink, SetPassword, UpdateUser, text};
use crate::customers::{bookings, erasure};
use crate::identity::accounts::{LinkPurpose, User, known_devices, links, sessions};
use crate::identity::given_access;
use crate::ids::{LinkId, MessageId, OrganizationId, UserId};
use crate::limits;
use crate::messages::{self, MessageKind, sale_alerts};
use crate::operations::backups::lost_changes;
use crate::selling::orders::editing;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};

/// Creates a user. The caller must have verified `email`.
pub(crate) fn create(state: &mut State, cx: &mut Context, email: &str, c: &FollowLink) -> Result<UserId, Rejection> {
    let name = c.name.as_deref().ok_or(Violation::NameRequired)?;
    text::name("name", name)?;
    let password = c.password.as_deref().ok_or(Violation::PasswordRequired)?;
    check_hash(password)?;
    if state.accounts.users.contains(&c.user) {
        return Err(Conflict::UserIdTaken.into());
    }
    if state.accounts.users.len() >= limits::USERS_MAX {
        return Err(Violation::TooManyUsers { max: limits::USERS_MAX }.into());
    }
    // A hash collision between two addresses is practically impossible, but must not overwrite the other index entry.
    let key = text::address_key(email);
    if key.is_none_or(|key| state.accounts.users.index().by_address.contains(&key)) {
        return Err(Conflict::AddressTaken.into());
    }
    let user = User {
        id: c.user,
        email: email.into(),
        name: name.trim().into(),
        password: password.into(),
        password_index: cx.at.index,
        roles: Vec::new(),
        is_operator: false,
        second_factor: None,
        passkeys: Vec::new(),
        created_at_ms: cx.now_ms,
        version: cx.at.index,
    };
    state.accounts.users.insert(&mut cx.journal, c.user, Arc::new(user));
    cx.changes.push(Change::UserChanged(c.user));
    Ok(c.user)
}

fn check_hash(hash: &str) -> Result<(), Rejection> {
    if hash.is_empty() {
        return Err(Violation::Empty { member: "password".into() }.into());
    }
    text::at_most("the password's hash", hash, limits::PASSWORD_HASH_CHARS_MAX)
}

/// Applies `change` to a user, updates the user's version and emits `UserChanged`. Does nothing if the user does not
/// exist.
pub(crate) fn change(state: &mut State, cx: &mut Context, id: UserId, change: impl FnOnce(&mut User)) {
    let index = cx.at.index;
    let changed = state.accounts.users.update(&mut cx.journal, id, |user| {
        change(user);
        user.version = index;
    });
    cx.changes.extend(changed.map(|()| Change::UserChanged(id)));
}

pub(crate) fn replace_password(
    state: &mut State,
    cx: &mut Context,
    id: UserId,
    password: &str,
) -> Result<(), Rejection> {
    check_hash(password)?;
    let index = cx.at.index;
    change(state, cx, id, |user| {
        user.password = password.into();
        user.password_index = index;
    });
    if let Some(to) = state.accounts.users.get(&id).map(|user| user.email.clone()) {
        messages::enqueue(state, cx, &to, MessageKind::PasswordSet);
    }
    Ok(())
}

pub(crate) fn set_password(state: &mut State, cx: &mut Context, c: &SetPassword) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Resource::User))?;
    if user.password_index != c.password_index {
        return Err(Conflict::PasswordChanged.into());
    }
    if c.is_rehash {
        check_hash(&c.password)?;
        // The password itself is unchanged, so `password_index` stays and concurrent sign-ins still succeed.
        change(state, cx, c.user, |user| user.password = c.password.clone());
    } else {
        replace_password(state, cx, c.user, &c.password)?;
        sessions::end_all(state, cx, c.user, c.session);
    }
    Ok(c.user)
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateUser) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Resource::User))?;
    if user.version != c.expected {
        return Err(Rejection::VersionConflict { version: user.version });
    }
    text::name("name", &c.name)?;
    change(state, cx, c.user, |user| user.name = c.name.trim().into());
    Ok(c.user)
}

/// Changes a user's e-mail address to a verified one, and notifies the old address.
///
/// Guest orders under the old address are first attached to the account, and upcoming bookings get the new one, a
/// bounded number per call. Returns `false` if some are left; the address is then unchanged and the command has to be
/// repeated.
pub(crate) fn change_address(state: &mut State, cx: &mut Context, id: UserId, email: &str) -> Result<bool, Rejection> {
    let before = state.accounts.users.get(&id).ok_or(Rejection::NotFound(Resource::User))?.clone();
    let key = text::address_key(email).ok_or_else(|| Violation::Empty { member: "email".into() })?;
    if state.accounts.users.index().by_address.get(&key).is_some_and(|other| *other != id) {
        return Err(Conflict::AddressTaken.into());
    }
    state.require_in_memory(before.archive_keys())?;
    if !editing::link_to_account(state, cx, &before) || !bookings::follow_account(state, cx, &before, email) {
        return Ok(false);
    }
    change(state, cx, id, |user| user.email = email.into());
    messages::enqueue(state, cx, &before.email, MessageKind::AddressChanged);
    Ok(true)
}

/// Deletes a user with their sessions, links and messages, and erases the personal data in their orders.
///
/// A bounded number of orders is erased per call. Returns the user's id if some are left; the user then still exists
/// and the command has to be repeated.
pub(crate) fn delete(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &DeleteUser,
) -> Result<Option<UserId>, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Resource::User))?.clone();
    if let Some((organization, _)) = user.roles.iter().find(|(employer, _)| user.is_last_owner(state, *employer)) {
        return Err(Conflict::LastOwnerOf { organization: *organization }.into());
    }
    let of_customers = state.organizations().flat_map(|owner| erasure::archive_keys(state, owner.id, &user.email));
    state.require_in_memory(user.archive_keys().chain(of_customers))?;
    if !editing::erase_user(state, cx, actor, &user) {
        return Ok(Some(c.user));
    }
    let organizations: Vec<_> = state.organizations().map(|organization| organization.id).collect();
    let shared: Vec<_> = organizations.iter().copied().filter(|id| state.is_shared_address(*id, &user.email)).collect();
    if !organizations.into_iter().all(|id| erasure::erase_address(state, cx, actor, id, (&user.email, &user.name))) {
        return Ok(Some(c.user));
    }
    sessions::end_all(state, cx, c.user, None);
    known_devices::forget(state, cx, &user.email);
    let links = state.accounts.links.iter().map(|(_, link)| link);
    let own_links = links.filter(|link| user.has_email(&link.email) || link.purpose == LinkPurpose::Address(c.user));
    let own_links: Vec<LinkId> = own_links.map(|link| link.id).collect();
    for id in own_links {
        links::remove(state, cx, id);
    }
    let message_ids: Vec<_> = state
        .messages_from(MessageId(0))
        .filter(|message| user.has_email(&message.to) && message.organization.is_none_or(|id| !shared.contains(&id)))
        .map(|message| message.id)
        .collect();
    for id in message_ids {
        messages::remove(state, cx, id);
    }
    sale_alerts::remove_for_address(state, cx, &user.email, None);
    lost_changes::erase(state, cx, |_, person| person.contact.as_ref().is_some_and(|one| user.has_email(&one.email)));
    state.accounts.users.remove(&mut cx.journal, c.user);
    cx.changes.push(Change::UserChanged(c.user));
    given_access::end_lapsed(state, cx, c.user);
    Ok(None)
}

pub(crate) type Users = Table<User, UserIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct UserIndex {
    /// Keyed by [`text::address_key`].
    by_address: ChunkMap<u128, UserId>,
    /// The users that have a role in each organization.
    pub(super) staff: ChunkMap<(OrganizationId, UserId), ()>,
    pub(super) operators: ChunkMap<UserId, ()>,
}

impl Index<User> for UserIndex {
    type Entry = Arc<User>;

    fn entry(_: UserId, user: &Arc<User>) -> Arc<User> {
        user.clone()
    }

    fn set(&mut self, user: &Arc<User>, is_present: bool) {
        if let Some(key) = text::address_key(&user.email) {
            self.by_address.set(key, user.id, is_present);
        }
        for (organization, _) in &user.roles {
            self.staff.set((*organization, user.id), (), is_present);
        }
        if user.is_operator {
            self.operators.set(user.id, (), is_present);
        }
    }
}

impl State {
    pub fn user(&self, id: UserId) -> Option<&Arc<User>> {
        self.accounts.users.get(&id)
    }

    /// The user with this e-mail address, ignoring case.
    pub fn user_by_address(&self, email: &str) -> Option<&Arc<User>> {
        let id = self.accounts.users.index().by_address.get(&text::address_key(email)?)?;
        self.accounts.users.get(id).filter(|user| user.has_email(email))
    }
}
