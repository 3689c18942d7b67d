//! Bearer secrets that are in no log and no state: each derives from the cluster's secret. Deliberately not here: who may do
//! what (see `caller`).
//!
//! A cluster can get a new secret while it sells. What was made with the one before stays good until a date that the
//! operator sets. New things are made with the new one as soon as every node knows it: no node refuses what another made.

pub(crate) mod derived;

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use booking::ids::{EntryId, GrantId, HoldId, LinkId, SessionId, TicketId, UserId};
use booking::letters::consent::SubscriptionId;
use raft::FormerSecret;
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use crate::app::WallClock;
pub(crate) use derived::Derived;

/// Makes bearer secrets with the cluster's secret that is in use, to which it dereferences, and reads those of all that are good.
pub struct Tokens {
    newest: Derived,
    /// The latest first.
    former: Vec<Former>,
    /// Whether every node knows the newest.
    shared: Arc<AtomicBool>,
    clock: WallClock,
}

struct Former {
    derived: Derived,
    until_ms: u64,
}

/// A hold token as a caller showed it; what it opens is found by trying.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HoldToken([u8; 32]);

/// A ticket's token as a caller showed it: of whoever it was passed on to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketToken([u8; 32]);

/// A secret that was shown whole once, derived again.
pub struct Again {
    pub text: String,
    /// When it ends with the cluster's secret that it was made with, if that is a former one.
    pub until_ms: Option<u64>,
}

impl Deref for Tokens {
    type Target = Derived;
    fn deref(&self) -> &Derived {
        if self.shared.load(Ordering::Relaxed) {
            return &self.newest;
        }
        self.good_former().next().unwrap_or(&self.newest)
    }
}

impl Tokens {
    /// Of a cluster that has had one secret only.
    pub fn new(secret: &[u8]) -> Self {
        Self::of(secret, &[], Arc::new(AtomicBool::new(true)), WallClock(Arc::new(raft::SystemClock)))
    }

    /// Derives the keys. `shared`: whether every node knows the newest secret.
    pub fn of(secret: &[u8], former: &[FormerSecret], shared: Arc<AtomicBool>, clock: WallClock) -> Self {
        let derive = |f: &FormerSecret| Former { derived: Derived::new(f.secret.bytes()), until_ms: f.until_ms };
        Self { newest: Derived::new(secret), former: former.iter().map(derive).collect(), shared, clock }
    }

    fn good_former(&self) -> impl Iterator<Item = &Derived> {
        self.former.iter().filter(|former| former.until_ms > self.clock.0.wall_ms()).map(|former| &former.derived)
    }

    /// What derives from each secret that is good, the newest first.
    pub(crate) fn good(&self) -> impl Iterator<Item = &Derived> {
        std::iter::once(&self.newest).chain(self.good_former())
    }

    /// Whether this is the newest secret.
    pub(crate) fn is_newest(&self, derived: &Derived) -> bool {
        std::ptr::eq(derived, &raw const self.newest)
    }

    /// Whether no secret came before this one, as far as this node is told.
    pub(crate) fn is_first(&self, derived: &Derived) -> bool {
        std::ptr::eq(derived, self.former.last().map_or(&raw const self.newest, |former| &raw const former.derived))
    }

    /// Names of the secrets that are good, the newest first.
    pub(crate) fn names(&self) -> Vec<String> {
        self.good().map(|derived| derived.key_id().to_owned()).collect()
    }

    /// Reads a hold token; none if it cannot be one of ours.
    pub fn read_hold(&self, text: &str) -> Option<HoldToken> {
        self.good().find_map(|derived| derived.read_hold(text))
    }

    /// Whether one of the tokens is this hold's; in constant time for each.
    pub fn opens(&self, shown: &[HoldToken], id: HoldId) -> bool {
        self.good().any(|derived| derived.opens(shown, id))
    }

    /// Reads a ticket's token; none if it cannot be one of ours.
    pub fn read_ticket(&self, text: &str) -> Option<TicketToken> {
        self.good().find_map(|derived| derived.read_ticket(text))
    }

    /// Whether one of the tokens is this ticket's, as often as it was passed on; in constant time for each.
    pub fn opens_ticket(&self, shown: &[TicketToken], id: TicketId, generation: u16) -> bool {
        self.good().any(|derived| derived.opens_ticket(shown, id, generation))
    }

    /// The session that is shown; none if it cannot be one of ours. Whether it has ended is not looked at.
    pub fn read_session(&self, text: &str) -> Option<SessionId> {
        self.good().find_map(|derived| derived.read_session(text))
    }

    /// The link that is followed; none if it cannot be one of ours. Whether it was followed already is not looked at.
    pub fn read_link(&self, text: &str) -> Option<LinkId> {
        self.good().find_map(|derived| derived.read_link(text))
    }

    /// The entry on a waitlist whose token is shown, and whether it is the one that was mailed; none if it cannot be one of ours.
    pub fn read_entry(&self, text: &str) -> Option<(EntryId, bool)> {
        self.good().find_map(|derived| derived.read_entry(text))
    }

    /// Whose subscription is shown; none if it cannot be one of ours.
    pub(crate) fn read_subscription(&self, text: &str) -> Option<SubscriptionId> {
        self.good().find_map(|derived| derived.read_subscription(text))
    }

    /// The grant whose code is shown; none if it cannot be one of ours. Whether it was redeemed is not looked at.
    pub fn read_code(&self, text: &str) -> Option<GrantId> {
        self.good().find_map(|derived| derived.read_code(text))
    }

    /// The grant and number of the refresh token that is shown; none if it cannot be one of ours.
    pub fn read_refresh(&self, text: &str) -> Option<(GrantId, u32)> {
        self.good().find_map(|derived| derived.read_refresh(text))
    }

    /// When a challenge was asked for, in ms, if it was, for this user.
    pub fn read_challenge(&self, text: &str, user: Option<UserId>) -> Option<u64> {
        self.good().find_map(|derived| derived.read_challenge(text, user))
    }

    /// A hash of a request with secrets in it, from which nobody who reads the log can find them by trying. All nodes make the same,
    /// also while they get a new secret: a request that is repeated through another node must be known again.
    pub fn request(&self, body: &[u8]) -> [u8; 32] {
        self.good().last().unwrap_or(&self.newest).request(body)
    }

    /// The secret of an API key or a program, of which the state keeps this hash: `derive` makes it. None if it was made with a
    /// secret of the cluster that this node does not know.
    pub fn again(&self, hash: &[u8; 32], derive: impl Fn(&Derived) -> String) -> Option<Again> {
        let former = self.former.iter().map(|former| (&former.derived, Some(former.until_ms)));
        let mut all = std::iter::once((&self.newest, None)).chain(former);
        all.find_map(|(derived, until_ms)| {
            let text = derive(derived);
            (secret_hash(&text) == *hash).then_some(Again { text, until_ms })
        })
    }

    /// Whether such a secret has ended with the cluster's secret that it was made with.
    pub fn has_ended(&self, hash: &[u8; 32], derive: impl Fn(&Derived) -> String) -> bool {
        let now_ms = || self.clock.0.wall_ms();
        let ended = self.former.iter().filter(|former| former.until_ms <= now_ms());
        ended.into_iter().any(|former| secret_hash(&derive(&former.derived)) == *hash)
    }
}

/// Names a secret of the cluster to anybody.
pub fn secret_name(secret: &[u8]) -> String {
    Derived::new(secret).key_id().to_owned()
}

/// Whether two secrets of the cluster cannot be good at the same time: they are the same, or, by a chance of 1 in 2,048, name
/// their ticket keys alike.
pub fn secrets_clash(one: &[u8], other: &[u8]) -> bool {
    Derived::new(one).ticket_series() == Derived::new(other).ticket_series()
}

/// What the state keeps of a secret that is shown whole: of an API key, of a client.
pub fn secret_hash(secret: &str) -> [u8; 32] {
    Sha256::digest(secret).into()
}

/// Whether two secrets are equal, in time that depends on their lengths only.
pub(crate) fn same(a: &[u8], b: &[u8]) -> bool {
    // Hashing first hides even the lengths.
    let (a, b): ([u8; 32], [u8; 32]) = (Sha256::digest(a).into(), Sha256::digest(b).into());
    a.ct_eq(&b).into()
}
