//! Proofs of work, by version 2 of the ALTCHA protocol. A challenge is signed and says what it is for, so no node has to
//! remember it. A solution is good once because it can only ever lead to the same number in a queue, or the same hold.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicU64, Ordering};

use altcha::{CreateChallengeOptions, Payload, VerifySolutionOptions};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::limits::ENDED_HOLD_KEPT_MS;
use booking::queues::{Proof, effort_after};
use serde_json::{Value, json};

use crate::action::Action;
use crate::app::{App, draw};
use crate::hex::hex;
use crate::problem::{Kind, Problem};
use crate::readers::Readers;
use crate::tokens::Derived;

/// Rounds of PBKDF2 for each try. Making a challenge costs the node one try, and checking a solution next to nothing.
const ROUNDS: u32 = 1_000;
/// The most tries that a solution takes at the normal setting, chosen so that an old phone should need under three
/// seconds. Unlike a search for leading zeros, it cannot take longer.
const TRIES: u32 = 350;
/// How many times the work doubles at the hard setting or under attack, and at most.
const HARD: u8 = 2;
const EFFORT_MAX: u8 = 5;
/// How long a challenge is good, in ms. Its hold must be known for longer, or the solution could be used again.
const GOOD_MS: u64 = 240_000;
const _: () = assert!(GOOD_MS < ENDED_HOLD_KEPT_MS);
/// Challenges that wait to be made.
const WAITING_MAX: usize = 2_000;
/// Sites are counted by a hash, like in `rates`.
const BUCKETS: usize = 1 << 16;

/// Counts events, and forgets one every `EACH_MS`.
#[derive(Default)]
struct Recent<const EACH_MS: u64, const MAX: u64> {
    forgotten_at_ms: AtomicU64,
}

impl<const EACH_MS: u64, const MAX: u64> Recent<EACH_MS, MAX> {
    fn count(&self, now_ms: u64) -> u32 {
        self.forgotten_at_ms.load(Ordering::Relaxed).saturating_sub(now_ms).div_ceil(EACH_MS) as u32
    }

    fn add(&self, now_ms: u64) {
        let next = |at_ms: u64| Some((at_ms.max(now_ms) + EACH_MS).min(now_ms + MAX * EACH_MS));
        let _ = self.forgotten_at_ms.fetch_update(Ordering::Relaxed, Ordering::Relaxed, next);
    }
}

/// What this node has seen of late.
pub struct Proofs {
    hasher: RandomState,
    /// Challenges that each site has asked for.
    asked: Vec<Recent<10_000, 128>>,
    /// Wrong solutions and refused attempts to join.
    refused: Recent<100, 600>,
    makers: Readers,
}

impl Default for Proofs {
    fn default() -> Self {
        Self {
            hasher: RandomState::new(),
            asked: (0..BUCKETS).map(|_| Recent::default()).collect(),
            refused: Recent::default(),
            makers: Readers::of("challenges", WAITING_MAX),
        }
    }
}

impl Proofs {
    pub fn note_refusal(&self, now_ms: u64) {
        self.refused.add(now_ms);
    }

    /// Whether refusals have been coming faster than ten a second.
    pub fn is_under_attack(&self, now_ms: u64) -> bool {
        self.refused.count(now_ms) > 300
    }
}

/// What a proof of work is asked for.
#[derive(Clone, Copy)]
pub(super) struct Demand<'a> {
    pub(super) level: Proof,
    /// What a solution may be used for.
    pub(super) purpose: &'a str,
    /// How often the whole cluster has seen the caller's site.
    pub(super) seen: u32,
}

/// A challenge that was solved.
pub(super) struct Solved {
    pub(super) at_ms: u64,
    pub(super) nonce: u128,
    /// How many times its work was doubled.
    pub(super) effort: u8,
}

fn secret(of: &Derived) -> String {
    hex(&of.queue_tag(&[b"proofs of work"]))
}

impl Demand<'_> {
    /// The solution in `X-Altcha`, if it is right, recent and for this purpose.
    pub(super) fn solved(&self, app: &App, action: &Action) -> Option<Solved> {
        let shown = action.headers().get("x-altcha")?;
        let payload = STANDARD.decode(shown).ok().and_then(|json| serde_json::from_slice::<Payload>(&json).ok());
        let solved = payload.and_then(|payload| self.check(app, &payload));
        if solved.is_none() {
            app.lobby.proofs.note_refusal(app.now_ms());
        }
        solved
    }

    fn check(&self, app: &App, Payload { challenge, solution }: &Payload) -> Option<Solved> {
        let is_right = |secret: String| {
            let options = VerifySolutionOptions {
                hmac_key_signature_secret: Some(secret.clone()),
                ..VerifySolutionOptions::new(challenge, solution, secret)
            };
            altcha::verify_solution(options).is_ok_and(|result| result.verified)
        };
        let data = challenge.parameters.data.as_ref().filter(|_| app.tokens.good().map(secret).any(is_right))?;
        let (at_ms, effort) = (data.get("at")?.as_u64()?, u8::try_from(data.get("effort")?.as_u64()?).ok()?);
        let nonce = u128::from_str_radix(&challenge.parameters.nonce, 16).ok()?;
        let fits = data.get("for")? == self.purpose && app.now_ms() < at_ms + GOOD_MS;
        fits.then_some(Solved { at_ms, nonce, effort })
    }

    /// The refusal that carries a new challenge.
    pub(super) async fn refusal(&self, app: &App, action: &Action) -> Problem {
        let (proofs, now_ms) = (&app.lobby.proofs, app.now_ms());
        let asked = action.site().and_then(|site| proofs.asked.get(proofs.hasher.hash_one(site) as usize % BUCKETS));
        let seen = asked.map_or(0, |asked| asked.count(now_ms)).max(self.seen);
        if let Some(asked) = asked {
            asked.add(now_ms);
        }
        let base = if self.level == Proof::Hard || proofs.is_under_attack(now_ms) { HARD } else { 0 };
        let effort = (base + effort_after(seen)).min(EFFORT_MAX);
        let data = [("at", json!(now_ms)), ("effort", json!(effort)), ("for", json!(self.purpose))];
        let options = CreateChallengeOptions {
            cost: ROUNDS,
            counter: Some((draw() % u128::from(TRIES << effort)) as u32),
            data: Some(data.into_iter().map(|(name, value)| (name.to_owned(), value)).collect::<BTreeMap<_, Value>>()),
            hmac_signature_secret: Some(secret(&app.tokens)),
            hmac_key_signature_secret: Some(secret(&app.tokens)),
            ..CreateChallengeOptions::default()
        };
        let make = move || serde_json::to_value(altcha::create_challenge(options).ok()?).ok();
        match proofs.makers.read(make).await {
            Ok(Some(challenge)) => Kind::ProofRequired.problem().with("challenge", challenge),
            Ok(None) => Kind::Internal.problem(),
            Err(busy) => busy,
        }
    }
}
