//! Bearer tokens. They are derived from the cluster secret, so they appear neither in the log nor in the state.
//! Authorization is in `caller`.
//!
//! The cluster secret can be rotated without downtime. Tokens from a previous secret stay valid until a date that the
//! operator sets. The new secret is used for new tokens only once every node has it, so no node rejects a token from
//! another.

pub(crate) mod derived;
pub(crate) mod right_code;
pub(crate) mod vapid;

use std::collections::BTreeSet;
use std::ops::Deref;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, PoisonError, RwLock};

use booking::ids::{EntryId, GrantId, HoldId, LinkId, OrderId, SessionId, TicketId, UserId};
use booking::messages::consent::SubscriptionId;
use booking::selling::orders::Order;
use raft::FormerSecret;
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use crate::config::WallClock;
pub(crate) use derived::DerivedKeys;

/// Creates tokens with the cluster secret in use, and verifies tokens from any valid secret. Dereferences to the keys
/// of the secret in use.
pub struct Tokens {
    newest: DerivedKeys,
    /// Previous secrets, most recent first.
    former: Vec<FormerKeys>,
    /// Whether every node has the newest secret.
    newest_is_shared: Arc<AtomicBool>,
    clock: WallClock,
    /// The hashes of API keys and client secrets that were found to come from the newest secret, which never expires.
    /// Finding that out again for each request would take three more rounds of SHA-256.
    current_hashes: RwLock<BTreeSet<[u8; 32]>>,
}

struct FormerKeys {
    derived: DerivedKeys,
    until_ms: u64,
}

/// A hold token from a request. It does not name its hold, so it has to be checked against each candidate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HoldToken([u8; 32]);

/// A ticket token from a request. It is issued to the person that the ticket was transferred to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TicketToken([u8; 32]);

/// An API key or client secret that has been derived again after its one-time display.
pub struct RederivedSecret {
    pub text: String,
    /// When the secret expires, if it was derived from a previous cluster secret.
    pub until_ms: Option<u64>,
}

impl Deref for Tokens {
    type Target = DerivedKeys;
    fn deref(&self) -> &DerivedKeys {
        if self.newest_is_shared.load(Ordering::Relaxed) {
            return &self.newest;
        }
        self.valid_former_keys().next().unwrap_or(&self.newest)
    }
}

impl Tokens {
    /// Creates the keys for a cluster that has only ever had one secret.
    pub fn new(secret: &[u8]) -> Self {
        Self::with_former_secrets(secret, &[], Arc::new(AtomicBool::new(true)), WallClock(Arc::new(raft::SystemClock)))
    }

    /// Derives the keys of the newest and the previous secrets. `newest_is_shared` says whether every node has the
    /// newest.
    pub fn with_former_secrets(
        secret: &[u8],
        former: &[FormerSecret],
        newest_is_shared: Arc<AtomicBool>,
        clock: WallClock,
    ) -> Self {
        let derive =
            |f: &FormerSecret| FormerKeys { derived: DerivedKeys::new(f.secret.bytes()), until_ms: f.until_ms };
        let former = former.iter().map(derive).collect();
        Self { newest: DerivedKeys::new(secret), former, newest_is_shared, clock, current_hashes: RwLock::default() }
    }

    fn valid_former_keys(&self) -> impl Iterator<Item = &DerivedKeys> {
        self.former.iter().filter(|former| former.until_ms > self.clock.0.wall_ms()).map(|former| &former.derived)
    }

    /// The keys of every cluster secret that has not expired, newest first.
    pub(crate) fn valid_keys(&self) -> impl Iterator<Item = &DerivedKeys> {
        std::iter::once(&self.newest).chain(self.valid_former_keys())
    }

    pub(crate) fn is_newest(&self, derived: &DerivedKeys) -> bool {
        std::ptr::eq(derived, &raw const self.newest)
    }

    /// Whether these are the keys of the oldest secret that this node is configured with.
    pub(crate) fn is_oldest(&self, derived: &DerivedKeys) -> bool {
        std::ptr::eq(derived, self.former.last().map_or(&raw const self.newest, |former| &raw const former.derived))
    }

    /// The ids of the valid secrets, newest first.
    pub(crate) fn key_ids(&self) -> Vec<String> {
        self.valid_keys().map(|derived| derived.key_id().to_owned()).collect()
    }

    /// Parses a hold token. Returns `None` if it is malformed or not from a valid secret.
    pub fn parse_hold_token(&self, text: &str) -> Option<HoldToken> {
        self.valid_keys().find_map(|derived| derived.parse_hold_token(text))
    }

    /// Whether one of the tokens is this hold's. Each comparison takes constant time.
    pub fn has_hold_token(&self, tokens: &[HoldToken], id: HoldId) -> bool {
        self.valid_keys().any(|derived| derived.has_hold_token(tokens, id))
    }

    /// Whether one of the tokens opens this order.
    pub(crate) fn opens_order(&self, tokens: &[HoldToken], order: &Order) -> bool {
        let mut holds = order.access_holds().filter(|_| order.link.is_none_or(|link| link.keeps_hold_tokens));
        holds.any(|hold| self.has_hold_token(tokens, hold))
            || self.valid_keys().any(|keys| keys.has_order_token(tokens, order))
    }

    /// Parses a ticket token. Returns `None` if it is malformed or not from a valid secret.
    pub fn parse_ticket_token(&self, text: &str) -> Option<TicketToken> {
        self.valid_keys().find_map(|derived| derived.parse_ticket_token(text))
    }

    /// Whether one of the tokens is for this generation of the ticket. Each comparison takes constant time.
    pub fn has_ticket_token(&self, tokens: &[TicketToken], id: TicketId, generation: u16) -> bool {
        self.valid_keys().any(|derived| derived.has_ticket_token(tokens, id, generation))
    }

    /// Verifies a session token and returns the session's id. Does not check whether the session has ended.
    pub fn verify_session(&self, text: &str) -> Option<SessionId> {
        self.valid_keys().find_map(|derived| derived.verify_session(text))
    }

    /// Verifies a link token and returns the link's id. Does not check whether the link has been used.
    pub fn verify_link(&self, text: &str) -> Option<LinkId> {
        self.valid_keys().find_map(|derived| derived.verify_link(text))
    }

    /// Whether `derive` gives this token under any valid cluster secret.
    pub(crate) fn is_genuine(&self, token: &str, derive: impl Fn(&DerivedKeys) -> String) -> bool {
        self.valid_keys().any(|keys| derive(keys).as_bytes().ct_eq(token.as_bytes()).into())
    }

    /// Verifies a payment status token and returns the order's id.
    pub(crate) fn verify_payment_status(&self, text: &str) -> Option<OrderId> {
        self.valid_keys().find_map(|derived| derived.verify_payment_status(text))
    }

    /// Verifies a waitlist token. Returns the entry's id, and whether this is the token that was sent by e-mail.
    pub fn verify_entry(&self, text: &str, generation_of: impl Fn(EntryId) -> Option<u16>) -> Option<(EntryId, bool)> {
        self.valid_keys().find_map(|derived| derived.verify_entry(text, &generation_of))
    }

    /// Verifies an unsubscribe token and returns the subscription's id.
    pub(crate) fn verify_subscription(&self, text: &str) -> Option<SubscriptionId> {
        self.valid_keys().find_map(|derived| derived.verify_subscription(text))
    }

    /// Verifies an authorization code and returns the grant's id. Does not check whether the code has been redeemed.
    pub fn verify_code(&self, text: &str) -> Option<GrantId> {
        self.valid_keys().find_map(|derived| derived.verify_code(text))
    }

    /// Verifies a refresh token and returns its grant and generation.
    pub fn verify_refresh(&self, text: &str) -> Option<(GrantId, u32)> {
        self.valid_keys().find_map(|derived| derived.verify_refresh(text))
    }

    /// Verifies a passkey challenge for this user and returns its issue time in ms.
    pub fn verify_challenge(&self, text: &str, user: Option<UserId>) -> Option<u64> {
        self.valid_keys().find_map(|derived| derived.verify_challenge(text, user))
    }

    /// A keyed hash of a request that contains secrets, so that readers of the log cannot brute-force them. It uses the
    /// oldest valid secret, so that all nodes agree during a rotation and recognise a request that is retried through
    /// another node.
    pub fn hash_request(&self, body: &[u8]) -> [u8; 32] {
        self.valid_keys().last().unwrap_or(&self.newest).hash_request(body)
    }

    /// Recovers an API key or client secret from its stored `hash`, by trying `derive` with each cluster secret.
    /// Returns `None` if it came from a cluster secret that this node does not have.
    pub fn rederive(&self, hash: &[u8; 32], derive: impl Fn(&DerivedKeys) -> String) -> Option<RederivedSecret> {
        let former = self.former.iter().map(|former| (&former.derived, Some(former.until_ms)));
        let mut all = std::iter::once((&self.newest, None)).chain(former);
        all.find_map(|(derived, until_ms)| {
            let text = derive(derived);
            (secret_hash(&text) == *hash).then_some(RederivedSecret { text, until_ms })
        })
    }

    /// Whether the API key or client secret with this `hash` comes from none of the valid cluster secrets. So it stays
    /// expired when its secret is removed from the configuration.
    pub fn has_expired(&self, hash: &[u8; 32], derive: impl Fn(&DerivedKeys) -> String) -> bool {
        if self.current_hashes.read().unwrap_or_else(PoisonError::into_inner).contains(hash) {
            return false;
        }
        let age = self.valid_keys().position(|derived| secret_hash(&derive(derived)) == *hash);
        if age == Some(0) {
            self.current_hashes.write().unwrap_or_else(PoisonError::into_inner).insert(*hash);
        }
        age.is_none()
    }
}

/// The id of a cluster secret, which is safe to publish.
pub fn secret_id(secret: &[u8]) -> String {
    DerivedKeys::new(secret).key_id().to_owned()
}

/// Whether two cluster secrets cannot be valid at the same time, because their ticket keys would have the same ids.
/// That happens if they are equal, and otherwise with a chance of 1 in 2,048.
pub fn secrets_clash(one: &[u8], other: &[u8]) -> bool {
    DerivedKeys::new(one).ticket_series() == DerivedKeys::new(other).ticket_series()
}

/// The hash that the state stores in place of an API key or client secret.
pub fn secret_hash(secret: &str) -> [u8; 32] {
    Sha256::digest(secret).into()
}

/// Whether two secrets are equal. The time taken does not depend on where they differ.
pub(crate) fn constant_time_eq(a: &[u8], b: &[u8]) -> bool {
    // Comparing hashes avoids an early exit when the lengths differ.
    let (a, b): ([u8; 32], [u8; 32]) = (Sha256::digest(a).into(), Sha256::digest(b).into());
    a.ct_eq(&b).into()
}
