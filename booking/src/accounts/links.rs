//! Links that prove an address: asked for, sent, followed once, forgotten.

use std::mem::discriminant;
use std::sync::Arc;

use crate::accounts::{Link, Purpose, Role, User, check_email, members, sessions, users};
use crate::command::{AskLink, FollowLink, Invite, RevokeInvitation};
use crate::ids::{LinkId, OrganizationId};
use crate::letters::{self, Letter};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::reply::LinkOutcome;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::{limits, text};

/// Sends a link. The answer is the same whether there is an account, and whether too many links are on their way already.
pub(crate) fn ask(state: &mut State, cx: &mut Context, c: &AskLink) -> Result<LinkId, Rejection> {
    check_email("email", &c.email)?;
    if let Some(user) = c.of {
        state.accounts.users.get(&user).ok_or(Rejection::NotFound(Thing::User))?;
    }
    let purpose = c.of.map_or(Purpose::Account, Purpose::Address);
    // Each purpose for itself: nobody is kept from an account by others who want its address.
    let on_their_way = state.links_at(&c.email).filter(|link| discriminant(&link.purpose) == discriminant(&purpose));
    if on_their_way.count() < limits::LINKS_PER_ADDRESS_MAX {
        send(state, cx, (c.id, &c.email), purpose, limits::LINK_MS)?;
    }
    Ok(c.id)
}

pub(crate) fn invite(state: &mut State, cx: &mut Context, c: &Invite) -> Result<LinkId, Rejection> {
    state.organization(c.organization).ok_or(Rejection::NotFound(Thing::Organization))?;
    check_email("email", &c.email)?;
    if state.user_by_address(&c.email).is_some_and(|user| user.role(c.organization).is_some()) {
        return Err(Conflict::AlreadyMember.into());
    }
    if state.invitations_of(c.organization).any(|link| text::is_same_address(&link.email, &c.email)) {
        return Err(Conflict::AlreadyInvited.into());
    }
    if members::count(state, c.organization) + state.invitations_of(c.organization).count() >= limits::MEMBERS_MAX {
        return Err(text::too_many("members and invitations", limits::MEMBERS_MAX));
    }
    send(state, cx, (c.id, &c.email), Purpose::Invitation(c.organization, c.role), limits::INVITATION_MS)?;
    Ok(c.id)
}

fn send(
    state: &mut State,
    cx: &mut Context,
    (id, email): (LinkId, &str),
    purpose: Purpose,
    for_ms: u64,
) -> Result<(), Rejection> {
    if state.accounts.links.contains(&id) {
        return Err(Conflict::LinkIdTaken.into());
    }
    let email: Box<str> = email.trim_ascii().into();
    let link = Link { id, email: email.clone(), purpose, sent_at_ms: cx.now_ms, ends_at_ms: cx.now_ms + for_ms };
    state.accounts.links.insert(&mut cx.journal, id, Arc::new(link));
    letters::write(state, cx, &email, Letter::Link(id, purpose));
    Ok(())
}

pub(crate) fn revoke(state: &mut State, cx: &mut Context, c: &RevokeInvitation) -> Result<(), Rejection> {
    if !state.accounts.links.index().invitations.contains(&(c.organization, c.id)) {
        return Err(Rejection::NotFound(Thing::Link));
    }
    take_out(state, cx, c.id);
    Ok(())
}

pub(crate) fn take_out(state: &mut State, cx: &mut Context, id: LinkId) {
    state.accounts.links.remove(&mut cx.journal, id);
}

/// Does what the link is for, and ends all links of its kind to the address.
pub(crate) fn follow(state: &mut State, cx: &mut Context, c: &FollowLink) -> Result<LinkOutcome, Rejection> {
    let link = state.accounts.links.get(&c.link).filter(|link| link.ends_at_ms > cx.now_ms).cloned();
    let link = link.ok_or(Rejection::NotFound(Thing::Link))?;
    let known = state.user_by_address(&link.email).cloned();
    let user = match (link.purpose, known) {
        (Purpose::Account, Some(user)) => {
            let password = c.password.as_deref().ok_or(Violation::PasswordRequired)?;
            users::replace_password(state, cx, user.id, password)?;
            // Whoever had the account before may have left a way back in.
            users::change(state, cx, user.id, |user| user.passkeys.clear());
            sessions::end_all(state, cx, user.id, None);
            user.id
        }
        (Purpose::Account, None) => users::make(state, cx, &link.email, c)?,
        (Purpose::Invitation(organization, role), known) => {
            let organization = state.organization(organization).map(|of| of.id);
            let organization = organization.ok_or(Rejection::NotFound(Thing::Organization))?;
            let user = match known {
                Some(user) => user.id,
                None => users::make(state, cx, &link.email, c)?,
            };
            members::join(state, cx, user, (organization, role))?;
            user
        }
        (Purpose::Address(user), Some(other)) if other.id != user => {
            return Err(Conflict::AddressTaken.into());
        }
        (Purpose::Address(user), _) if users::change_address(state, cx, user, &link.email)? => user,
        (Purpose::Address(_), _) => return Ok(LinkOutcome::Unfinished(link.id)),
    };
    end_like(state, cx, &link);
    Ok(LinkOutcome::Followed(user))
}

/// Whoever followed a link needs none of those that were sent for the same end.
fn end_like(state: &mut State, cx: &mut Context, followed: &Link) {
    let to = state.links_at(&followed.email);
    let like: Vec<LinkId> = to.filter(|link| link.purpose == followed.purpose).map(|link| link.id).collect();
    for id in like {
        take_out(state, cx, id);
    }
}

/// Forgets links that cannot be followed any more, a bounded number at a time.
pub(crate) fn forget_ended(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let ended =
            state.accounts.links.index().ends.first().and_then(|(&(at_ms, id), ())| (at_ms <= cx.now_ms).then_some(id));
        let Some(id) = ended else { return };
        take_out(state, cx, id);
    }
}

/// All links.
pub(crate) type Links = Table<Link, LinkIndex>;

/// What links are found by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct LinkIndex {
    /// By [`text::address_key`].
    by_address: ChunkMap<(u128, LinkId), ()>,
    /// By when they end, in ms.
    ends: ChunkMap<(u64, LinkId), ()>,
    invitations: ChunkMap<(OrganizationId, LinkId), ()>,
}

impl Index<Link> for LinkIndex {
    type Entry = Arc<Link>;

    fn entry(_: LinkId, link: &Arc<Link>) -> Arc<Link> {
        link.clone()
    }

    fn set(&mut self, link: &Arc<Link>, is_there: bool) {
        self.by_address.set((text::address_key(&link.email).unwrap_or_default(), link.id), (), is_there);
        self.ends.set((link.ends_at_ms, link.id), (), is_there);
        if let Purpose::Invitation(organization, _) = link.purpose {
            self.invitations.set((organization, link.id), (), is_there);
        }
    }
}

/// Reading.
impl State {
    /// A link that was not followed yet; one that has ended may still be known: compare its end.
    pub fn link(&self, id: LinkId) -> Option<&Arc<Link>> {
        self.accounts.links.get(&id)
    }

    /// Invitations of an organization that nobody followed yet, the oldest first.
    pub fn invitations_of(&self, organization: OrganizationId) -> impl DoubleEndedIterator<Item = &Arc<Link>> {
        let range = (organization, LinkId(0))..=(organization, LinkId(u128::MAX));
        self.accounts.links.index().invitations.range(range).filter_map(|((_, id), ())| self.accounts.links.get(id))
    }

    fn links_at<'a>(&'a self, email: &'a str) -> impl Iterator<Item = &'a Arc<Link>> {
        let key = text::address_key(email).unwrap_or_default();
        let links = self.accounts.links.index().by_address.range((key, LinkId(0))..=(key, LinkId(u128::MAX)));
        let links = links.filter_map(|((_, id), ())| self.accounts.links.get(id));
        links.filter(move |link| text::is_same_address(&link.email, email))
    }
}

/// What whoever follows an invitation will be, and where; none for other links.
pub fn invited_as(link: &Link) -> Option<(OrganizationId, Role)> {
    match link.purpose {
        Purpose::Invitation(organization, role) => Some((organization, role)),
        Purpose::Account | Purpose::Address(_) => None,
    }
}

impl User {
    /// The last owner of an organization cannot go.
    pub(crate) fn is_last_owner(&self, state: &State, organization: OrganizationId) -> bool {
        self.role(organization) == Some(Role::Owner)
            && state.members_of(organization).filter(|user| user.role(organization) == Some(Role::Owner)).count() < 2
    }
}
