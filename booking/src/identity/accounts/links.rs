//! Single-use links that verify an e-mail address: for sign-up, password reset, invitations and address changes.

use std::mem::discriminant;
use std::sync::Arc;

use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::reply::LinkOutcome;
use crate::command::{AskLink, FollowLink, Invite, RevokeInvitation, text};
use crate::identity::accounts::{Link, LinkPurpose, Role, User, check_email, sessions, staff, users};
use crate::identity::given_access::AccessId;
use crate::ids::{LinkId, OrganizationId, UserId};
use crate::messages::{self, MessageKind};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::{Added, limits};

/// Sends a link, unless too many are already pending for the address. The reply is the same either way, and does not
/// reveal whether the account exists.
pub(crate) fn request(state: &mut State, cx: &mut Context, c: &AskLink) -> Result<LinkId, Rejection> {
    check_email("email", &c.email)?;
    if let Some(user) = c.user {
        state.accounts.users.get(&user).ok_or(Rejection::NotFound(Resource::User))?;
    }
    let purpose = c.user.map_or(LinkPurpose::Account, LinkPurpose::Address);
    if has_room(state, &c.email, purpose) {
        send(state, cx, (c.id, purpose), &c.email, limits::LINK_MS, MessageKind::Link(c.id, purpose))?;
    }
    Ok(c.id)
}

/// The limit applies per purpose, so that other people's requests for this address cannot lock its owner out.
pub(super) fn has_room(state: &State, email: &str, purpose: LinkPurpose) -> bool {
    let pending = state.links_to_address(email).filter(|link| discriminant(&link.purpose) == discriminant(&purpose));
    pending.count() < limits::LINKS_PER_ADDRESS_MAX
}

pub(crate) fn invite(state: &mut State, cx: &mut Context, c: &Invite) -> Result<LinkId, Rejection> {
    state.organization(c.organization).ok_or(Rejection::NotFound(Resource::Organization))?;
    check_email("email", &c.email)?;
    if state.user_by_address(&c.email).is_some_and(|user| user.role(c.organization).is_some()) {
        return Err(Conflict::AlreadyMember.into());
    }
    if state.invitations_of(c.organization).any(|link| text::is_same_address(&link.email, &c.email)) {
        return Err(Conflict::AlreadyInvited.into());
    }
    if staff::count(state, c.organization) + state.invitations_of(c.organization).count() >= limits::STAFF_MAX {
        return Err(text::too_many("members and invitations", limits::STAFF_MAX));
    }
    let maker = state.maker_of_new(AccessId::Invitation(c.id), c.organization, cx.actor)?;
    let purpose = LinkPurpose::Invitation(c.organization, c.role);
    send(state, cx, (c.id, purpose), &c.email, limits::INVITATION_MS, MessageKind::Link(c.id, purpose))?;
    state.accounts.links.update(&mut cx.journal, c.id, |link| {
        link.as_operator = c.as_operator;
        link.maker = maker;
    });
    Ok(c.id)
}

pub(crate) fn set_maker(state: &mut State, cx: &mut Context, id: LinkId, maker: UserId) {
    state.accounts.links.update(&mut cx.journal, id, |link| *link.maker = Some(maker));
}

pub(super) fn send(
    state: &mut State,
    cx: &mut Context,
    (id, purpose): (LinkId, LinkPurpose),
    email: &str,
    ttl_ms: u64,
    message: MessageKind,
) -> Result<(), Rejection> {
    if state.accounts.links.contains(&id) {
        return Err(Conflict::LinkIdTaken.into());
    }
    insert(state, cx, (id, purpose), email, ttl_ms);
    messages::enqueue(state, cx, email.trim_ascii(), message);
    Ok(())
}

fn insert(state: &mut State, cx: &mut Context, (id, purpose): (LinkId, LinkPurpose), email: &str, ttl_ms: u64) {
    let (email, sent_at_ms, ends_at_ms) = (email.trim_ascii().into(), cx.now_ms, cx.now_ms + ttl_ms);
    let link = Link { id, email, purpose, sent_at_ms, ends_at_ms, as_operator: Added(None), maker: Added(None) };
    state.accounts.links.insert(&mut cx.journal, id, Arc::new(link));
}

/// Lets `follow` use a link that a restore has lost, without sending it again.
pub(crate) fn with_link<T>(
    state: &mut State,
    cx: &mut Context,
    c: &AskLink,
    follow: impl FnOnce(&mut State, &mut Context) -> T,
) -> T {
    if state.link(c.id).is_some() {
        return follow(state, cx);
    }
    insert(state, cx, (c.id, c.user.map_or(LinkPurpose::Account, LinkPurpose::Address)), &c.email, limits::LINK_MS);
    let result = follow(state, cx);
    remove(state, cx, c.id);
    result
}

pub(crate) fn revoke(state: &mut State, cx: &mut Context, c: &RevokeInvitation) -> Result<(), Rejection> {
    if !state.accounts.links.index().invitations.contains(&(c.organization, c.id)) {
        return Err(Rejection::NotFound(Resource::Link));
    }
    remove(state, cx, c.id);
    Ok(())
}

pub(crate) fn remove(state: &mut State, cx: &mut Context, id: LinkId) {
    state.accounts.links.remove(&mut cx.journal, id);
}

/// Carries out the link's purpose, then removes all links to the same address with the same purpose.
pub(crate) fn follow(state: &mut State, cx: &mut Context, c: &FollowLink) -> Result<LinkOutcome, Rejection> {
    let link = state.accounts.links.get(&c.link).filter(|link| link.ends_at_ms > cx.now_ms).cloned();
    let link = link.ok_or(Rejection::NotFound(Resource::Link))?;
    let existing = state.user_by_address(&link.email).cloned();
    let user = match (link.purpose, existing) {
        (LinkPurpose::Account, Some(user)) => {
            let password = c.password.as_deref().ok_or(Violation::PasswordRequired)?;
            users::replace_password(state, cx, user.id, password)?;
            // An attacker who had access to the account may have added a passkey.
            users::change(state, cx, user.id, |user| user.passkeys.clear());
            sessions::end_all(state, cx, user.id, None);
            user.id
        }
        (LinkPurpose::Account, None) => users::create(state, cx, &link.email, c)?,
        (LinkPurpose::Invitation(organization, role), existing) => {
            let organization = state.organization(organization).map(|found| found.id);
            let organization = organization.ok_or(Rejection::NotFound(Resource::Organization))?;
            let user = match existing {
                Some(user) => user.id,
                None => users::create(state, cx, &link.email, c)?,
            };
            staff::join(state, cx, user, organization, role)?;
            if link.as_operator.is_some() {
                users::change(state, cx, user, |user| user.is_operator = true);
            }
            user
        }
        (LinkPurpose::Address(user), Some(other)) if other.id != user => {
            return Err(Conflict::AddressTaken.into());
        }
        (LinkPurpose::Address(user), _) if users::change_address(state, cx, user, &link.email)? => user,
        (LinkPurpose::Address(_), _) => return Ok(LinkOutcome::Unfinished(link.id)),
        (LinkPurpose::SignIn, _) => return Err(Rejection::NotFound(Resource::Link)),
    };
    remove_all(state, cx, &link.email, link.purpose);
    Ok(LinkOutcome::Followed(user))
}

pub(super) fn remove_all(state: &mut State, cx: &mut Context, email: &str, purpose: LinkPurpose) {
    let same_purpose: Vec<LinkId> =
        state.links_to_address(email).filter(|link| link.purpose == purpose).map(|link| link.id).collect();
    for id in same_purpose {
        remove(state, cx, id);
    }
}

/// Removes expired links, a bounded number per call.
pub(crate) fn purge_expired(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::PURGED_PER_PROPOSAL_MAX {
        let expired = state
            .accounts
            .links
            .index()
            .by_expiry
            .first()
            .and_then(|(&(at_ms, id), ())| (at_ms <= cx.now_ms).then_some(id));
        let Some(id) = expired else { return };
        remove(state, cx, id);
    }
}

pub(crate) type Links = Table<Link, LinkIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct LinkIndex {
    /// Keyed by [`text::address_key`].
    by_address: ChunkMap<(u128, LinkId), ()>,
    /// Keyed by expiry time, in ms.
    by_expiry: ChunkMap<(u64, LinkId), ()>,
    invitations: ChunkMap<(OrganizationId, LinkId), ()>,
}

impl Index<Link> for LinkIndex {
    type Entry = Arc<Link>;

    fn entry(_: LinkId, link: &Arc<Link>) -> Arc<Link> {
        link.clone()
    }

    fn set(&mut self, link: &Arc<Link>, is_present: bool) {
        self.by_address.set((text::address_key(&link.email).unwrap_or_default(), link.id), (), is_present);
        self.by_expiry.set((link.ends_at_ms, link.id), (), is_present);
        if let LinkPurpose::Invitation(organization, _) = link.purpose {
            self.invitations.set((organization, link.id), (), is_present);
        }
    }
}

impl State {
    /// A link that has not been followed yet. It may have expired, so check `ends_at_ms`.
    pub fn link(&self, id: LinkId) -> Option<&Arc<Link>> {
        self.accounts.links.get(&id)
    }

    /// The pending invitations of an organization, oldest first.
    pub fn invitations_of(&self, organization: OrganizationId) -> impl DoubleEndedIterator<Item = &Arc<Link>> {
        let range = (organization, LinkId(0))..=(organization, LinkId(u128::MAX));
        self.accounts.links.index().invitations.range(range).filter_map(|((_, id), ())| self.accounts.links.get(id))
    }

    fn links_to_address<'a>(&'a self, email: &'a str) -> impl Iterator<Item = &'a Arc<Link>> {
        let key = text::address_key(email).unwrap_or_default();
        let links = self.accounts.links.index().by_address.range((key, LinkId(0))..=(key, LinkId(u128::MAX)));
        let links = links.filter_map(|((_, id), ())| self.accounts.links.get(id));
        links.filter(move |link| text::is_same_address(&link.email, email))
    }
}

/// The organization and role that an invitation grants; `None` for other links.
pub fn invited_as(link: &Link) -> Option<(OrganizationId, Role)> {
    match link.purpose {
        LinkPurpose::Invitation(organization, role) => Some((organization, role)),
        LinkPurpose::Account | LinkPurpose::Address(_) | LinkPurpose::SignIn => None,
    }
}

impl User {
    /// Whether the user is the organization's only owner, and so may not leave or be demoted.
    pub(crate) fn is_last_owner(&self, state: &State, organization: OrganizationId) -> bool {
        self.role(organization) == Some(Role::Owner)
            && state.staff_of(organization).filter(|user| user.role(organization) == Some(Role::Owner)).count() < 2
    }
}
