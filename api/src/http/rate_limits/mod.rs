//! Rate limits: token buckets per IP address, per caller and per organization, kept by each node separately. A limit
//! allows a burst of requests and refills evenly over a time window. The leader separately limits the writes of the
//! whole cluster (`limits.writes_per_second`); open connections per IP address are also limited elsewhere.
//!
//! Memory is bounded because keys are not stored: a limit has a fixed number of buckets (512 KiB), selected by hash.
//! Two callers may share a bucket, which matters only if one of them exceeds the limit, and each node hashes
//! differently. The `governor` crate is not used because it keeps an entry for every key that callers send.

pub(crate) mod attempts;

use std::hash::{BuildHasher, Hash, RandomState};
use std::sync::atomic::{AtomicU64, Ordering};

use axum::http::{HeaderMap, HeaderValue};
use booking::command::Actor;
use booking::ids::OrganizationId;
use tokio::time::Instant;

use crate::http::client_address::{ClientAddress, household_key};
use crate::http::metrics::Class;
use crate::http::problem::{Kind, Problem};

/// Buckets per limit, of 8 bytes each. If 1,000 callers exceed a limit, one in 65 of the other callers shares a bucket
/// with one of them and is throttled too.
const BUCKETS: usize = 1 << 16;

/// A burst size and the time it takes to refill: `q` and `w` of the `RateLimit-Policy` header.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quota {
    /// The burst size. 0 means unlimited.
    pub requests: u32,
    /// Seconds that an empty bucket takes to refill completely.
    pub within_s: u32,
}

/// A node's rate limits. `holds` and `look_ups` do not apply to an organization's staff.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quotas {
    /// Requests per IP address. For IPv6, a /64 network counts as one address.
    pub address: Quota,
    /// Holds placed per IP address.
    pub holds: Quota,
    /// Reads of holds, orders and tickets per IP address.
    pub look_ups: Quota,
    /// Sign-ins, and requests for account links and tokens, per IP address.
    pub sign_ins: Quota,
    /// Requests per IP address that send a message to a recipient of the caller's choice without any payment. In
    /// response headers, the limit is named `letters`.
    pub messages: Quota,
    /// Requests per user, API key or client.
    pub caller: Quota,
    /// Requests per organization: holds on its places, and all requests by its staff.
    pub organization: Quota,
}

impl Default for Quotas {
    /// The defaults in the operator's manual. They are high enough for a whole school behind one IP address.
    fn default() -> Self {
        let quota = |requests| Quota { requests, within_s: 60 };
        Self {
            address: quota(30_000),
            holds: quota(1_200),
            look_ups: quota(12_000),
            sign_ins: quota(600),
            messages: Quota { requests: 300, within_s: 3_600 },
            caller: quota(30_000),
            organization: quota(0),
        }
    }
}

/// A caller's current usage of a limit.
#[derive(Debug, Clone, Copy)]
pub struct RateLimitStatus {
    pub(crate) limit: &'static str,
    pub(crate) requests: u64,
    pub(crate) within_s: u32,
    pub remaining: u32,
    /// Seconds until the next request is allowed if none remain, otherwise until the bucket is full again.
    pub(crate) reset_s: u32,
}

impl RateLimitStatus {
    /// Adds the policy and the remaining quota as headers (draft-ietf-httpapi-ratelimit-headers).
    pub(crate) fn add_headers(&self, headers: &mut HeaderMap) {
        let Self { limit, requests, within_s, remaining, reset_s } = self;
        let policy = HeaderValue::try_from(format!("\"{limit}\";q={requests};w={within_s}"));
        let status = HeaderValue::try_from(format!("\"{limit}\";r={remaining};t={reset_s}"));
        if let (Ok(policy), Ok(status)) = (policy, status) {
            headers.insert("ratelimit-policy", policy);
            headers.insert("ratelimit", status);
        }
    }
}

/// One limit for many callers. Each bucket is a single atomic, using the generic cell rate algorithm (ITU-T I.371).
pub struct Limit {
    name: &'static str,
    quota: Quota,
    hasher: RandomState,
    pub started: Instant,
    /// The time at which each bucket is full again, in ns since `started`, indexed by the caller's hash. Empty if
    /// unlimited.
    full_at_ns: Vec<AtomicU64>,
    throttled: AtomicU64,
}

impl Limit {
    fn new(name: &'static str, quota: Quota) -> Self {
        let buckets = if quota.requests == 0 { 0 } else { BUCKETS };
        Self {
            name,
            quota,
            hasher: RandomState::new(),
            started: Instant::now(),
            full_at_ns: (0..buckets).map(|_| AtomicU64::new(0)).collect(),
            throttled: AtomicU64::new(0),
        }
    }

    /// Counts a request, or fails if the limit has been reached. Returns the status only once less than half of the
    /// quota remains, as most callers never need it.
    fn take(&self, key: impl Hash) -> Result<Option<RateLimitStatus>, Problem> {
        let index = self.hasher.hash_one(key) as usize % self.full_at_ns.len().max(1);
        let Some(bucket) = self.full_at_ns.get(index) else { return Ok(None) };
        let Quota { requests, within_s } = self.quota;
        let window_ns = u64::from(within_s) * 1_000_000_000;
        let cost_ns = window_ns / u64::from(requests);
        let now_ns = self.started.elapsed().as_nanos() as u64;
        let next = |full_at_ns: u64| full_at_ns.max(now_ns) + cost_ns;
        let taken = bucket.try_update(Ordering::Relaxed, Ordering::Relaxed, |full_at_ns| {
            Some(next(full_at_ns)).filter(|next_ns| *next_ns <= now_ns + window_ns)
        });
        let status = |remaining, reset_ns: u64| RateLimitStatus {
            limit: self.name,
            requests: requests.into(),
            within_s,
            remaining,
            reset_s: reset_ns.div_ceil(1_000_000_000) as u32,
        };
        match taken {
            Ok(full_at_ns) => {
                let spent_ns = next(full_at_ns) - now_ns;
                let remaining = ((window_ns - spent_ns) / cost_ns) as u32;
                Ok((remaining < requests / 2).then(|| status(remaining, spent_ns)))
            }
            Err(full_at_ns) => {
                self.throttled.fetch_add(1, Ordering::Relaxed);
                let status = status(0, next(full_at_ns) - now_ns - window_ns);
                let detail =
                    format!("this node's `{}` limit has been reached, so the request was not processed", self.name);
                Err(Kind::RateLimited.detail(detail).retry_after(status.reset_s).limited(status))
            }
        }
    }
}

pub struct RateLimiter {
    address: Limit,
    pub holds: Limit,
    look_ups: Limit,
    sign_ins: Limit,
    messages: Limit,
    caller: Limit,
    organization: Limit,
}

impl RateLimiter {
    pub fn new(quotas: &Quotas) -> Self {
        Self {
            address: Limit::new("address", quotas.address),
            holds: Limit::new("holds", quotas.holds),
            look_ups: Limit::new("look_ups", quotas.look_ups),
            sign_ins: Limit::new("sign_ins", quotas.sign_ins),
            messages: Limit::new("letters", quotas.messages),
            caller: Limit::new("caller", quotas.caller),
            organization: Limit::new("organization", quotas.organization),
        }
    }

    /// Counts a request against its IP address, before authentication.
    pub fn check_address(&self, client: ClientAddress, class: Class) -> Result<(), Problem> {
        // Health checks must never be throttled.
        if client.is_proxy || class == Class::Operation {
            return Ok(());
        }
        let network = household_key(client.address);
        self.address.take(network)?;
        if class == Class::SignIn {
            self.sign_ins.take(network)?;
        }
        Ok(())
    }

    /// Counts a request against the authenticated caller and the caller's organization.
    pub fn check_caller(
        &self,
        actor: Actor,
        organization: Option<OrganizationId>,
    ) -> Result<Option<RateLimitStatus>, Problem> {
        if let Some(organization) = organization {
            self.check_organization(organization)?;
        }
        if matches!(actor, Actor::Buyer | Actor::Node) { Ok(None) } else { self.caller.take(actor) }
    }

    /// Counts a buyer's hold or look-up against the IP address, which is all that identifies a buyer.
    pub fn check_buyer(&self, client: ClientAddress, class: Class) -> Result<(), Problem> {
        if client.is_proxy {
            return Ok(());
        }
        let network = household_key(client.address);
        if class == Class::PlaceHold {
            self.holds.take(network)?;
        } else if class == Class::LookUp {
            self.look_ups.take(network)?;
        }
        Ok(())
    }

    /// Counts a request that sends a message to a recipient of the caller's choice without any payment.
    pub(crate) fn check_message(&self, client: ClientAddress) -> Result<(), Problem> {
        if client.is_proxy { Ok(()) } else { self.messages.take(household_key(client.address)).map(drop) }
    }

    pub fn check_organization(&self, organization: OrganizationId) -> Result<(), Problem> {
        self.organization.take(organization).map(drop)
    }

    /// The number of requests that each limit has throttled.
    pub fn throttled_counts(&self) -> [(&'static str, u64); 7] {
        [&self.address, &self.holds, &self.look_ups, &self.sign_ins, &self.messages, &self.caller, &self.organization]
            .map(|limit| (limit.name, limit.throttled.load(Ordering::Relaxed)))
    }
}
