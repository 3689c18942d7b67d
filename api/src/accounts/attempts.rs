//! Guessing is slowed down: ten tries to sign in are free, then one each half minute; to find orders likewise. Unlike what
//! `rates` counts, a try that was right is given back.
//!
//! Counted for an address *as it is tried from one caller*, so that nobody is locked out by another's guesses; for an address
//! as it is tried from a site, which may be 65,536 callers; and for a caller, whatever the addresses. On each node, in its
//! memory: a cluster adds up to as many times as it has nodes.

use std::collections::HashMap;
use std::hash::{BuildHasher, RandomState};
use std::net::IpAddr;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

use crate::peer::{household, site};
use crate::problem::{Kind, Problem};

/// Tries of one address from one caller that are free, from one site, and of all addresses from one caller: a box office or a
/// school behind one address has many who mistype.
pub const FREE: u32 = 10;
pub const FREE_OF_SITE: u32 = 30;
pub const FREE_OF_CALLER: u32 = 100;
/// A try is free again after this.
pub const PAUSE: Duration = Duration::from_secs(30);
/// That somebody guesses is told once in this.
const TOLD_EACH: Duration = Duration::from_hours(1);
/// Callers, and addresses that they try, remembered at one time; beyond it the most patient are forgotten.
const KNOWN_MAX: usize = 50_000;

/// Who tried how often.
#[derive(Default)]
pub struct Attempts {
    hasher: RandomState,
    /// By a hash of who tries what: when all tries are free again.
    free_at: Mutex<HashMap<u64, Instant>>,
}

impl Attempts {
    fn keys(&self, email: &str, from: Option<IpAddr>) -> [(u64, u32); 3] {
        let email = email.trim().to_lowercase();
        let (caller, site) = (from.map(household), from.map(site));
        [
            (self.hasher.hash_one((caller, &email)), FREE),
            (self.hasher.hash_one(("site", site, &email)), FREE_OF_SITE),
            (self.hasher.hash_one(caller), FREE_OF_CALLER),
        ]
    }

    /// Counts a try; refuses one too many.
    pub(crate) fn admit(&self, email: &str, from: Option<IpAddr>) -> Result<(), Problem> {
        self.admit_at(Instant::now(), email, from)
    }

    pub fn admit_at(&self, now: Instant, email: &str, from: Option<IpAddr>) -> Result<(), Problem> {
        let keys = self.keys(email, from);
        let mut known = self.free_at.lock().unwrap_or_else(PoisonError::into_inner);
        if known.len() >= KNOWN_MAX {
            known.retain(|_, at| *at > now);
            if known.len() >= KNOWN_MAX {
                let patient = known.iter().min_by_key(|(_, at)| **at).map(|(key, _)| *key);
                patient.and_then(|key| known.remove(&key));
            }
        }
        for (key, free) in keys {
            let free_at = known.get(&key).copied().unwrap_or(now);
            let spent = free_at.saturating_duration_since(now);
            if let Some(wait) = (spent + PAUSE).checked_sub(PAUSE * free).filter(|wait| !wait.is_zero()) {
                let why = "too many attempts from this address: wait a while, then try again";
                return Err(Kind::RateLimited.detail(why).retry_after(wait.as_secs() as u32 + 1));
            }
        }
        for (key, _) in keys {
            let free_at = known.get(&key).copied().unwrap_or(now).max(now);
            known.insert(key, free_at + PAUSE);
        }
        Ok(())
    }

    /// Whether tries of this very address count, and not just of others from the same caller.
    pub(crate) fn has_tried(&self, email: &str, from: Option<IpAddr>) -> bool {
        let [(own, _), (site, _), _] = self.keys(email, from);
        let (now, known) = (Instant::now(), self.free_at.lock().unwrap_or_else(PoisonError::into_inner));
        [own, site].iter().any(|key| known.get(key).is_some_and(|at| *at > now))
    }

    /// Whether it is worth telling that somebody guesses what belongs to an address: it is, for the first time in an hour.
    pub(crate) fn is_news(&self, email: &str) -> bool {
        let key = self.hasher.hash_one(("told", email.trim().to_lowercase()));
        let now = Instant::now();
        let mut known = self.free_at.lock().unwrap_or_else(PoisonError::into_inner);
        let news = known.get(&key).is_none_or(|until| *until <= now);
        if news {
            known.insert(key, now + TOLD_EACH);
        }
        news
    }

    /// The password was right: its tries count no more.
    pub fn forgive(&self, email: &str, from: Option<IpAddr>) {
        let mut known = self.free_at.lock().unwrap_or_else(PoisonError::into_inner);
        let [(own, _), shared @ ..] = self.keys(email, from);
        known.remove(&own);
        for (key, _) in shared {
            if let Some(at) = known.get_mut(&key) {
                *at = at.checked_sub(PAUSE).unwrap_or(*at);
            }
        }
    }
}
