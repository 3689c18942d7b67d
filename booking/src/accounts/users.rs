//! Users: made and changed by whoever proved the address, removed with all that is personal of them.

use std::sync::Arc;

use crate::accounts::{Purpose, User, links, sessions};
use crate::change::Change;
use crate::command::{Actor, DeleteUser, FollowLink, SetPassword, UpdateUser};
use crate::ids::{LinkId, MailId, OrganizationId, UserId};
use crate::letters::{self, Letter};
use crate::orders::desk;
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::{alerts, limits, text};

/// Makes a user at an address that was proved.
pub(crate) fn make(state: &mut State, cx: &mut Context, email: &str, c: &FollowLink) -> Result<UserId, Rejection> {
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
    // Another address with the same key is as good as impossible, and must not be taken for this one.
    let key = text::address_key(email);
    if key.is_none_or(|key| state.accounts.users.index().by_address.contains(&key)) {
        return Err(Conflict::AddressTaken.into());
    }
    let user = User {
        id: c.user,
        email: email.into(),
        name: name.trim().into(),
        password: password.into(),
        password_at: cx.at.index,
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

/// Changes a user and says so.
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
        user.password_at = index;
    });
    if let Some(to) = state.accounts.users.get(&id).map(|user| user.email.clone()) {
        letters::write(state, cx, &to, Letter::PasswordSet);
    }
    Ok(())
}

pub(crate) fn set_password(state: &mut State, cx: &mut Context, c: &SetPassword) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Thing::User))?;
    if user.password_at != c.password_at {
        return Err(Conflict::PasswordChanged.into());
    }
    if c.renewed {
        check_hash(&c.password)?;
        // Who compared the old hash compared the same password: `password_at` stays.
        change(state, cx, c.user, |user| user.password = c.password.clone());
    } else {
        replace_password(state, cx, c.user, &c.password)?;
        sessions::end_all(state, cx, c.user, c.session);
    }
    Ok(c.user)
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateUser) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Thing::User))?;
    if user.version != c.expected {
        return Err(Rejection::VersionConflict { version: user.version });
    }
    text::name("name", &c.name)?;
    change(state, cx, c.user, |user| user.name = c.name.trim().into());
    Ok(c.user)
}

/// Gives a user an address that was proved; the old one is told. What was bought with the old one stays the user's: whoever
/// bought very much has the new address only once it was asked for often enough, which the reply tells.
pub(crate) fn change_address(state: &mut State, cx: &mut Context, id: UserId, email: &str) -> Result<bool, Rejection> {
    let before = state.accounts.users.get(&id).ok_or(Rejection::NotFound(Thing::User))?.clone();
    let key = text::address_key(email).ok_or_else(|| Violation::Empty { member: "email".into() })?;
    if state.accounts.users.index().by_address.get(&key).is_some_and(|other| *other != id) {
        return Err(Conflict::AddressTaken.into());
    }
    if !desk::claim(state, cx, &before) {
        return Ok(false);
    }
    change(state, cx, id, |user| user.email = email.into());
    letters::write(state, cx, &before.email, Letter::AddressChanged);
    Ok(true)
}

/// Removes a user with all sessions, links, and letters to the address, and what is personal in the user's orders. Whoever has
/// very many is there until it was asked for often enough: then the reply is the user.
pub(crate) fn delete(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &DeleteUser,
) -> Result<Option<UserId>, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Thing::User))?.clone();
    if let Some((organization, _)) = user.roles.iter().find(|(of, _)| user.is_last_owner(state, *of)) {
        return Err(Conflict::LastOwnerOf { organization: *organization }.into());
    }
    desk::erase(state, cx, actor, &user);
    if state.orders_of_user(&user).next().is_some() {
        return Ok(Some(c.user));
    }
    sessions::end_all(state, cx, c.user, None);
    let links = state.accounts.links.iter().map(|(_, link)| link);
    let theirs = links.filter(|link| user.has(&link.email) || link.purpose == Purpose::Address(c.user));
    let theirs: Vec<LinkId> = theirs.map(|link| link.id).collect();
    for id in theirs {
        links::take_out(state, cx, id);
    }
    let letters: Vec<_> = state.mails(MailId(0)).filter(|mail| user.has(&mail.to)).map(|mail| mail.id).collect();
    for id in letters {
        letters::remove(state, cx, id);
    }
    alerts::forget(state, cx, &user.email, None);
    state.accounts.users.remove(&mut cx.journal, c.user);
    cx.changes.push(Change::UserChanged(c.user));
    Ok(None)
}

/// All users.
pub(crate) type Users = Table<User, UserIndex>;

/// What users are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct UserIndex {
    /// By [`text::address_key`].
    by_address: ChunkMap<u128, UserId>,
    /// Those who are anything in an organization.
    pub(super) members: ChunkMap<(OrganizationId, UserId), ()>,
    pub(super) operators: ChunkMap<UserId, ()>,
}

impl Index<User> for UserIndex {
    type Entry = Arc<User>;

    fn entry(_: UserId, user: &Arc<User>) -> Arc<User> {
        user.clone()
    }

    fn set(&mut self, user: &Arc<User>, is_there: bool) {
        if let Some(key) = text::address_key(&user.email) {
            self.by_address.set(key, user.id, is_there);
        }
        for (organization, _) in &user.roles {
            self.members.set((*organization, user.id), (), is_there);
        }
        if user.is_operator {
            self.operators.set(user.id, (), is_there);
        }
    }
}

/// Reading.
impl State {
    /// A user.
    pub fn user(&self, id: UserId) -> Option<&Arc<User>> {
        self.accounts.users.get(&id)
    }

    /// The user who has this address.
    pub fn user_by_address(&self, email: &str) -> Option<&Arc<User>> {
        let id = self.accounts.users.index().by_address.get(&text::address_key(email)?)?;
        self.accounts.users.get(id).filter(|user| user.has(email))
    }
}
