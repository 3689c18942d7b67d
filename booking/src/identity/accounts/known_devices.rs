//! Signing in by an e-mailed link. It proves an address as an account does, but gives no role and needs no password.
//! The device has an ordinary session, whose user is derived from the address and is not stored.

use serde::{Deserialize, Serialize};

use super::{LinkPurpose, Session, User, check_email, links, sessions};
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{AskSignInLink, FollowSignInLink, text};
use crate::ids::{LinkId, OrganizationId, SessionId, ShowtimeId, UserId};
use crate::messages::MessageKind;
use crate::state::{Context, State};
use crate::store::digest;
use crate::{Added, limits, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SignInMessage {
    pub link: LinkId,
    /// In whose name it is sent.
    pub organization: Option<OrganizationId>,
    /// A BCP 47 language tag.
    pub language: Option<Box<str>>,
    /// Where the link leads on to.
    pub showtime: Option<ShowtimeId>,
}

pub(super) fn user_id(email: &str) -> UserId {
    UserId(digest::hash(("known device", text::address_key(email))))
}

impl Session {
    /// The stand-in for a user, if this is the session of a known device.
    pub fn owner_of_address(&self) -> Option<User> {
        Some(User {
            id: self.user,
            email: self.email.0.clone()?,
            name: Box::default(),
            password: Box::default(),
            password_index: 0,
            roles: Vec::new(),
            is_operator: false,
            second_factor: None,
            passkeys: Vec::new(),
            created_at_ms: self.began_at_ms,
            version: 0,
        })
    }
}

impl State {
    /// Oldest first.
    pub fn known_devices(&self, email: &str) -> impl Iterator<Item = &std::sync::Arc<Session>> + use<'_> {
        self.sessions_of(user_id(email))
    }
}

/// The reply is the same whether or not the address is known, or has too many unused links.
pub(crate) fn ask(state: &mut State, cx: &mut Context, c: &AskSignInLink) -> Result<(), Rejection> {
    let AskSignInLink { email, message } = c;
    check_email("email", email)?;
    text::at_most("language", message.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    if message.organization.is_some_and(|id| state.organization(id).is_none()) {
        return Err(Rejection::NotFound(Resource::Organization));
    } else if !links::has_room(state, email, LinkPurpose::SignIn) {
        return Ok(());
    }
    let kind = MessageKind::SignIn(message.clone().into());
    links::send(state, cx, (message.link, LinkPurpose::SignIn), email, limits::LINK_MS, kind)
}

/// Uses up only this link, because another may have been asked for on another device.
pub(crate) fn follow(state: &mut State, cx: &mut Context, c: &FollowSignInLink) -> Result<SessionId, Rejection> {
    let link = state.link(c.link).filter(|link| link.purpose == LinkPurpose::SignIn && link.ends_at_ms > cx.now_ms);
    let email = link.ok_or(Rejection::NotFound(Resource::Link))?.email.clone();
    if state.session(c.session).is_some() {
        return Err(Conflict::SessionIdTaken.into());
    }
    links::remove(state, cx, c.link);
    let session = Session::new(c.session, user_id(&email), &c.device, cx.now_ms, limits::KNOWN_DEVICE_MS);
    Ok(sessions::insert(state, cx, Session { email: Added(Some(email)), ..session }))
}

/// Signs an address's devices out, and ends its unused links.
pub(crate) fn forget(state: &mut State, cx: &mut Context, email: &str) {
    sessions::end_all(state, cx, user_id(email), None);
    links::remove_all(state, cx, email, LinkPurpose::SignIn);
}

/// As [`forget`], unless the address is that of another organization's customer too. Any organization can make a
/// customer with any address, and must not be able to sign out those of the others.
pub(crate) fn forget_for(state: &mut State, cx: &mut Context, organization: OrganizationId, email: &str) {
    let is_shared = state.follows(rules_version::DEVICE_SIGN_OUTS)
        && state
            .organizations()
            .any(|other| other.id != organization && state.customer_by_email(other.id, email).is_some());
    if !is_shared {
        forget(state, cx, email);
    }
}
