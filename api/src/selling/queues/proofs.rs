//! Proofs of work, using version 2 of the ALTCHA protocol. A challenge is signed and names its purpose, so no node has
//! to store it. Replaying a solution gains nothing, because it can only ever lead to the same queue number or the same
//! hold.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicU64, Ordering};

use altcha::{CreateChallengeOptions, Payload, VerifySolutionOptions};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::limits::ENDED_HOLD_KEPT_MS;
use booking::selling::queues::{Proof, required_effort};
use serde_json::{Value, json};

use crate::app::{App, random_u128};
use crate::http::blocking_pool::BlockingPool;
use crate::http::problem::{Kind, Problem};
use crate::http::tokens::DerivedKeys;
use crate::http::write_request::WriteRequest;

/// PBKDF2 iterations per try, that is, per candidate solution. To create a challenge, the node computes one try; to
/// verify a solution, it only checks HMACs.
const PBKDF2_ITERATIONS: u32 = 1_000;
/// The most tries that a solution takes at the normal setting, chosen so that an old phone should need under three
/// seconds. Unlike in a search for a hash with leading zeros, this is a hard upper bound.
const TRIES_MAX: u32 = 350;
/// How many times the work is doubled at the hard setting or under attack.
const HARD_EFFORT: u8 = 2;
const EFFORT_MAX: u8 = 5;
/// How long a challenge is valid. A solution counts as used while the hold made with it exists, so ended holds must be
/// kept for longer than this.
const CHALLENGE_TTL_MS: u64 = 240_000;
const _: () = assert!(CHALLENGE_TTL_MS < ENDED_HOLD_KEPT_MS);
/// The most challenges that may be waiting to be created. Further requests fail with 429.
const WAITING_MAX: usize = 2_000;
/// Client networks are counted in a fixed number of hash buckets, which bounds memory as in the rate limiter.
const BUCKETS: usize = 1 << 16;

/// A leaky bucket that counts up to `MAX` events and drains one every `EACH_MS`.
#[derive(Default)]
struct DecayingCounter<const EACH_MS: u64, const MAX: u64> {
    empty_at_ms: AtomicU64,
}

impl<const EACH_MS: u64, const MAX: u64> DecayingCounter<EACH_MS, MAX> {
    fn count(&self, now_ms: u64) -> u32 {
        let count = self.empty_at_ms.load(Ordering::Relaxed).saturating_sub(now_ms).div_ceil(EACH_MS);
        // Far above the maximum only if cluster time was set back.
        if count > 2 * MAX { 0 } else { count as u32 }
    }

    fn add(&self, now_ms: u64) {
        let next = |at_ms: u64| (at_ms.max(now_ms) + EACH_MS).min(now_ms + MAX * EACH_MS);
        self.empty_at_ms.update(Ordering::Relaxed, Ordering::Relaxed, next);
    }
}

/// This node's recent proof-of-work activity, which determines the difficulty.
pub struct Proofs {
    hasher: RandomState,
    /// The challenges recently requested by each client network.
    challenge_counts: Vec<DecayingCounter<10_000, 128>>,
    /// Wrong solutions and rejected attempts to join.
    failures: DecayingCounter<100, 600>,
    challenge_pool: BlockingPool,
}

impl Default for Proofs {
    fn default() -> Self {
        Self {
            hasher: RandomState::new(),
            challenge_counts: (0..BUCKETS).map(|_| DecayingCounter::default()).collect(),
            failures: DecayingCounter::default(),
            challenge_pool: BlockingPool::new("challenges", WAITING_MAX),
        }
    }
}

impl Proofs {
    pub fn record_failure(&self, now_ms: u64) {
        self.failures.add(now_ms);
    }

    /// Whether failures have outpaced the counter, which drains ten a second, by more than 300.
    pub fn is_under_attack(&self, now_ms: u64) -> bool {
        self.failures.count(now_ms) > 300
    }
}

/// The proof of work that a request must provide.
#[derive(Clone, Copy)]
pub(super) struct ProofRequirement<'a> {
    pub(super) level: Proof,
    /// What a solution may be used for.
    pub(super) purpose: &'a str,
    /// How many people have joined from the caller's network, across the whole cluster.
    pub(super) joins_from_site: u32,
}

/// A verified solution.
pub(super) struct SolvedChallenge {
    pub(super) at_ms: u64,
    pub(super) nonce: u128,
    /// How many times the challenge's work was doubled.
    pub(super) effort: u8,
}

fn secret(keys: &DerivedKeys) -> String {
    hex::encode(keys.queue_tag(&[b"proofs of work"]))
}

impl ProofRequirement<'_> {
    /// The solution in `X-Altcha`, if it is correct, has not expired and is for this purpose.
    pub(super) fn verify(&self, app: &App, request: &WriteRequest) -> Option<SolvedChallenge> {
        let header_value = request.headers().get("x-altcha")?;
        let payload = STANDARD.decode(header_value).ok().and_then(|json| serde_json::from_slice::<Payload>(&json).ok());
        let solved = payload.and_then(|payload| self.check(app, &payload));
        if solved.is_none() {
            app.selling.waiting_room.proofs.record_failure(app.now_ms());
        }
        solved
    }

    fn check(&self, app: &App, Payload { challenge, solution }: &Payload) -> Option<SolvedChallenge> {
        let is_right = |secret: String| {
            let options = VerifySolutionOptions {
                hmac_key_signature_secret: Some(secret.clone()),
                ..VerifySolutionOptions::new(challenge, solution, secret)
            };
            altcha::verify_solution(options).is_ok_and(|result| result.verified)
        };
        let data = challenge.parameters.data.as_ref().filter(|_| app.tokens.valid_keys().map(secret).any(is_right))?;
        let (at_ms, effort) = (data.get("at")?.as_u64()?, u8::try_from(data.get("effort")?.as_u64()?).ok()?);
        let nonce = u128::from_str_radix(&challenge.parameters.nonce, 16).ok()?;
        let is_valid = data.get("for")? == self.purpose && app.now_ms().abs_diff(at_ms) < CHALLENGE_TTL_MS;
        is_valid.then_some(SolvedChallenge { at_ms, nonce, effort })
    }

    /// Builds the `proof-required` problem with a new challenge.
    pub(super) async fn challenge_problem(&self, app: &App, request: &WriteRequest) -> Problem {
        let (proofs, now_ms) = (&app.selling.waiting_room.proofs, app.now_ms());
        let counter = request
            .site()
            .and_then(|site| proofs.challenge_counts.get(proofs.hasher.hash_one(site) as usize % BUCKETS));
        let recent_count = counter.map_or(0, |counter| counter.count(now_ms)).max(self.joins_from_site);
        if let Some(counter) = counter {
            counter.add(now_ms);
        }
        let base = if self.level == Proof::Hard || proofs.is_under_attack(now_ms) { HARD_EFFORT } else { 0 };
        let effort = (base + required_effort(recent_count)).min(EFFORT_MAX);
        let data = [("at", json!(now_ms)), ("effort", json!(effort)), ("for", json!(self.purpose))];
        let options = CreateChallengeOptions {
            cost: PBKDF2_ITERATIONS,
            counter: Some((random_u128() % u128::from(TRIES_MAX << effort)) as u32),
            data: Some(data.into_iter().map(|(name, value)| (name.to_owned(), value)).collect::<BTreeMap<_, Value>>()),
            hmac_signature_secret: Some(secret(&app.tokens)),
            hmac_key_signature_secret: Some(secret(&app.tokens)),
            ..CreateChallengeOptions::default()
        };
        let make = move || serde_json::to_value(altcha::create_challenge(options).ok()?).ok();
        match proofs.challenge_pool.run(make).await {
            Ok(Some(challenge)) => Kind::ProofRequired.problem().with("challenge", challenge),
            Ok(None) => Kind::Internal.problem(),
            Err(busy) => busy,
        }
    }
}
