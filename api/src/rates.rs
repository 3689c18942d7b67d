//! How much is taken of whom: token buckets by address, by caller and by organization, each node for itself. A limit is so
//! many requests at once, which come back evenly within a time. What the whole cluster takes is bounded by its leader
//! (`limits.writes_per_second`), what one address may have open by `peer`.
//!
//! Memory is bounded by not being looked up: a limit has a fixed number of buckets, and a hash says whose is which. Two may
//! share one, which nobody notices unless one of them overdoes it; another node hashes otherwise. That is 512 KiB for each
//! limit, and the reason not to use the `governor` crate, which keeps an entry for every key that callers bring.

use std::hash::{BuildHasher, Hash, RandomState};
use std::sync::atomic::{AtomicU64, Ordering};

use axum::http::{HeaderMap, HeaderValue};
use booking::command::Actor;
use booking::ids::OrganizationId;
use tokio::time::Instant;

use crate::metrics::Class;
use crate::peer::{Peer, household};
use crate::problem::{Kind, Problem};

/// Buckets of a limit, of 8 bytes each. With 1,000 callers above a limit, one in 65 of all others is refused with them.
const BUCKETS: usize = 1 << 16;

/// So many requests at once, which come back within a time: `q` and `w` of the `RateLimit-Policy` header.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quota {
    /// Requests; 0: as many as come.
    pub requests: u32,
    /// Seconds until all of them are free again.
    pub within_s: u32,
}

/// The quotas of a node. Whoever works for an organization is not bounded by `holds` and `look_ups`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quotas {
    /// Requests of one address: of IPv6, of a network of 64 bits.
    pub address: Quota,
    /// Holds placed from one address.
    pub holds: Quota,
    /// Holds, orders and tickets read from one address.
    pub look_ups: Quota,
    /// Sign-ins, links to accounts and tokens asked for from one address.
    pub sign_ins: Quota,
    /// Letters that somebody at one address has sent to others without paying for anything.
    pub letters: Quota,
    /// Requests of one user, API key or program.
    pub caller: Quota,
    /// What is asked of one organization: holds of its places, and requests of all who work for it.
    pub organization: Quota,
}

impl Default for Quotas {
    /// Those of the operator's manual: a school behind one address gets its tickets.
    fn default() -> Self {
        let quota = |requests| Quota { requests, within_s: 60 };
        Self {
            address: quota(30_000),
            holds: quota(1_200),
            look_ups: quota(12_000),
            sign_ins: quota(600),
            letters: Quota { requests: 300, within_s: 3_600 },
            caller: quota(30_000),
            organization: quota(0),
        }
    }
}

/// How somebody stands with a limit.
#[derive(Debug, Clone, Copy)]
pub struct Standing {
    pub(crate) limit: &'static str,
    pub(crate) requests: u64,
    pub(crate) within_s: u32,
    pub left: u32,
    /// Seconds until more is free: one request if none is left, else all.
    pub(crate) free_in_s: u32,
}

impl Standing {
    /// Says so as draft-ietf-httpapi-ratelimit-headers does: the policy, and what is left of it.
    pub(crate) fn tell(&self, headers: &mut HeaderMap) {
        let Self { limit, requests, within_s, left, free_in_s } = self;
        let policy = HeaderValue::try_from(format!("\"{limit}\";q={requests};w={within_s}"));
        let standing = HeaderValue::try_from(format!("\"{limit}\";r={left};t={free_in_s}"));
        if let (Ok(policy), Ok(standing)) = (policy, standing) {
            headers.insert("ratelimit-policy", policy);
            headers.insert("ratelimit", standing);
        }
    }
}

/// One limit of many callers, each with a bucket: generic cell rate algorithm (ITU-T I.371), in one atomic number.
pub struct Limit {
    name: &'static str,
    quota: Quota,
    hasher: RandomState,
    pub began: Instant,
    /// By the hash of who asks: when all of the quota is free again, in ns since `began`. None if as many are taken as come.
    free_at_ns: Vec<AtomicU64>,
    refused: AtomicU64,
}

impl Limit {
    fn new(name: &'static str, quota: Quota) -> Self {
        let buckets = if quota.requests == 0 { 0 } else { BUCKETS };
        Self {
            name,
            quota,
            hasher: RandomState::new(),
            began: Instant::now(),
            free_at_ns: (0..buckets).map(|_| AtomicU64::new(0)).collect(),
            refused: AtomicU64::new(0),
        }
    }

    /// Takes a request, or refuses it. Tells how its sender stands once less than half is left: most never need to know.
    fn take(&self, of: impl Hash) -> Result<Option<Standing>, Problem> {
        let nth = self.hasher.hash_one(of) as usize % self.free_at_ns.len().max(1);
        let Some(bucket) = self.free_at_ns.get(nth) else { return Ok(None) };
        let Quota { requests, within_s } = self.quota;
        let all_ns = u64::from(within_s) * 1_000_000_000;
        let each_ns = all_ns / u64::from(requests);
        let now_ns = self.began.elapsed().as_nanos() as u64;
        let next = |free_at_ns: u64| free_at_ns.max(now_ns) + each_ns;
        let taken = bucket.fetch_update(Ordering::Relaxed, Ordering::Relaxed, |free_at_ns| {
            Some(next(free_at_ns)).filter(|next_ns| *next_ns <= now_ns + all_ns)
        });
        let standing = |left, free_in_ns: u64| Standing {
            limit: self.name,
            requests: requests.into(),
            within_s,
            left,
            free_in_s: free_in_ns.div_ceil(1_000_000_000) as u32,
        };
        match taken {
            Ok(free_at_ns) => {
                let spent_ns = next(free_at_ns) - now_ns;
                let left = ((all_ns - spent_ns) / each_ns) as u32;
                Ok((left < requests / 2).then(|| standing(left, spent_ns)))
            }
            Err(free_at_ns) => {
                self.refused.fetch_add(1, Ordering::Relaxed);
                let standing = standing(0, next(free_at_ns) - now_ns - all_ns);
                let detail =
                    format!("this node's `{}` limit has been reached, so the request was not processed", self.name);
                Err(Kind::RateLimited.detail(detail).retry_after(standing.free_in_s).limited(standing))
            }
        }
    }
}

/// The limits of a node.
pub struct Rates {
    address: Limit,
    pub holds: Limit,
    look_ups: Limit,
    sign_ins: Limit,
    letters: Limit,
    caller: Limit,
    organization: Limit,
}

impl Rates {
    pub fn new(quotas: &Quotas) -> Self {
        Self {
            address: Limit::new("address", quotas.address),
            holds: Limit::new("holds", quotas.holds),
            look_ups: Limit::new("look_ups", quotas.look_ups),
            sign_ins: Limit::new("sign_ins", quotas.sign_ins),
            letters: Limit::new("letters", quotas.letters),
            caller: Limit::new("caller", quotas.caller),
            organization: Limit::new("organization", quotas.organization),
        }
    }

    /// Takes a request of an address, before anything else is known of it.
    pub fn of_address(&self, peer: Peer, class: Class) -> Result<(), Problem> {
        // Whoever asks whether the node is well must always hear it.
        if peer.is_proxy || class == Class::Operation {
            return Ok(());
        }
        let from = household(peer.address);
        self.address.take(from)?;
        if class == Class::SignIn {
            self.sign_ins.take(from)?;
        }
        Ok(())
    }

    /// Takes a request of whoever shows who it is, for the organization that it works for.
    pub fn of_caller(&self, actor: Actor, organization: Option<OrganizationId>) -> Result<Option<Standing>, Problem> {
        if let Some(organization) = organization {
            self.of_organization(organization)?;
        }
        if matches!(actor, Actor::Buyer | Actor::Node) { Ok(None) } else { self.caller.take(actor) }
    }

    /// Takes a request of a buyer, whom nothing but the address tells from others.
    pub fn of_buyer(&self, peer: Peer, class: Class) -> Result<(), Problem> {
        if peer.is_proxy {
            return Ok(());
        }
        let from = household(peer.address);
        if class == Class::PlaceHold {
            self.holds.take(from)?;
        } else if class == Class::LookUp {
            self.look_ups.take(from)?;
        }
        Ok(())
    }

    /// Takes a letter that goes to whatever address somebody names, and that nobody pays for.
    pub(crate) fn of_letter(&self, peer: Peer) -> Result<(), Problem> {
        if peer.is_proxy { Ok(()) } else { self.letters.take(household(peer.address)).map(drop) }
    }

    /// Takes something that an organization is asked for.
    pub fn of_organization(&self, organization: OrganizationId) -> Result<(), Problem> {
        self.organization.take(organization).map(drop)
    }

    /// How many each limit has refused.
    pub fn refused(&self) -> [(&'static str, u64); 7] {
        [&self.address, &self.holds, &self.look_ups, &self.sign_ins, &self.letters, &self.caller, &self.organization]
            .map(|limit| (limit.name, limit.refused.load(Ordering::Relaxed)))
    }
}
