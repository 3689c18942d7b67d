//! Who people and clients are, and what they did: organizations, accounts and members, API keys, the OpenID provider,
//! the audit log, and erasing personal data.

pub(crate) mod accounts;
pub(crate) mod api_keys;
pub(crate) mod audit;
pub(crate) mod audit_changes;
pub(crate) mod given_access;
pub(crate) mod openid;
pub(crate) mod organizations;
pub(crate) mod privacy;

use crate::http::blocking_pool::BlockingPool;
use crate::http::rate_limits::attempts::AttemptLimiter;
use audit::DeferredCommands;
use openid::access::TokenCache;
use openid::keyring::Keyring;

/// The queue length for password hashing; when the queue is full, requests fail with 429. Each job takes tens of
/// milliseconds, and 19 MiB while it runs.
const PASSWORD_QUEUE_MAX: usize = 100;

pub(crate) struct IdentityState {
    password_pool: BlockingPool,
    sign_in_attempts: AttemptLimiter,
    /// Commands waiting to be proposed in the background, such as audit entries about guessed passwords.
    deferred_commands: DeferredCommands,
    /// The keys that sign access and ID tokens.
    keyring: Keyring,
    token_cache: TokenCache,
}

impl IdentityState {
    pub(crate) fn new() -> Self {
        Self {
            password_pool: BlockingPool::new("passwords", PASSWORD_QUEUE_MAX),
            sign_in_attempts: AttemptLimiter::default(),
            deferred_commands: DeferredCommands::default(),
            keyring: Keyring::default(),
            token_cache: TokenCache::default(),
        }
    }
}
