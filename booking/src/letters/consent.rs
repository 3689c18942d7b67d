//! Unsubscribing: who wants nothing from an organization but what they need. Kept by a hash of the address, so that it outlives
//! everything else that is known of them.
//! Deliberately not here: what a link is made of (`api`); which e-mails can be done without ([`super::Letter::is_optional`]).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::Subscribe;
use crate::ids::OrganizationId;
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};
use crate::{limits, text};

/// An organization and an address that it may write to, or not.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SubscriptionId {
    /// Who writes.
    pub organization: OrganizationId,
    /// A hash of the address, whatever the case of its letters.
    pub address: u128,
}

impl SubscriptionId {
    /// Of an address; none if it is empty.
    pub fn of(organization: OrganizationId, email: &str) -> Option<Self> {
        text::address_key(email).map(|address| Self { organization, address })
    }
}

/// Somebody has unsubscribed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Unsubscribed {
    /// At, in ms.
    pub at_ms: u64,
}

/// Unsubscribes somebody, or subscribes them again. Saying so twice changes nothing.
pub(crate) fn subscribe(state: &mut State, cx: &mut Context, c: &Subscribe) -> Result<(), Rejection> {
    if state.organization(c.id.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    if c.subscribed {
        state.letters.unsubscribed.remove(&mut cx.journal, c.id);
    } else if !state.letters.unsubscribed.contains(&c.id) {
        if state.letters.unsubscribed.len() >= limits::UNSUBSCRIBED_MAX {
            return Err(Conflict::TooManyUnsubscribed.into());
        }
        state.letters.unsubscribed.insert(&mut cx.journal, c.id, Arc::new(Unsubscribed { at_ms: cx.now_ms }));
    }
    Ok(())
}

/// Reading.
impl State {
    /// Whether an organization may send an address what it can do without: thanks after a show, reminders, news. Asked when such
    /// an e-mail is written, and again when it is sent.
    pub fn may_write(&self, organization: OrganizationId, email: &str) -> bool {
        SubscriptionId::of(organization, email).is_some_and(|id| self.is_subscribed(id))
    }

    /// The same of somebody who is known by a link.
    pub fn is_subscribed(&self, id: SubscriptionId) -> bool {
        !self.letters.unsubscribed.contains(&id)
    }
}
