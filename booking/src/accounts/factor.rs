//! The second factor: codes that change each half minute (TOTP, RFC 6238), and ten recovery codes. Each is taken once,
//! whichever node is shown it. Deliberately not here: the secret and the codes, which `api` derives from the seed.

use serde::{Deserialize, Serialize};

use crate::accounts::{Signed, sessions, users};
use crate::command::{RemoveSecondFactor, SetSecondFactor};
use crate::ids::UserId;
use crate::letters::{self, Letter};
use crate::limits;
use crate::rejection::{Conflict, Rejection, Thing};
use crate::state::{Context, State};

/// What is kept of a second factor.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct SecondFactor {
    /// Drawn when it was set up: what its secret and its recovery codes derive from, with the cluster's secret.
    pub seed: u128,
    /// Set up at, in ms.
    pub set_at_ms: u64,
    /// The last time step of which a code was taken: neither it nor an earlier one is taken again.
    pub step: u64,
    /// Recovery codes that were taken, a bit for each.
    pub recovered: u16,
    /// Tries are free again from then on, in ms.
    pub tries_free_at_ms: u64,
}

/// What proves who it is besides the password, or instead; whoever proposes it compared it. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Proof {
    /// The code of a time step: ms since 1970 by [`limits::CODE_STEP_MS`].
    Step(u64),
    /// A recovery code by its number.
    Recovery(u8),
    /// No code: a passkey signed.
    Passkey(Signed),
}

impl SecondFactor {
    /// How many recovery codes are left.
    pub fn recovery_left(&self) -> u32 {
        limits::RECOVERY_CODES - self.recovered.count_ones()
    }

    fn taken(&self, proof: Proof) -> Result<Self, Rejection> {
        let used = || Rejection::from(Conflict::CodeUsed);
        let after = Self { tries_free_at_ms: 0, ..self.clone() };
        match proof {
            Proof::Step(step) if step > self.step => Ok(Self { step, ..after }),
            Proof::Recovery(number)
                if u32::from(number) < limits::RECOVERY_CODES && self.recovered >> number & 1 == 0 =>
            {
                Ok(Self { recovered: self.recovered | 1 << number, ..after })
            }
            Proof::Step(_) | Proof::Recovery(_) | Proof::Passkey(_) => Err(used()),
        }
    }
}

/// Counts a try before the code is compared, so that there are no more tries than this, through however many nodes.
pub(crate) fn count_try(state: &mut State, cx: &mut Context, id: UserId) -> Result<(), Rejection> {
    let user = state.accounts.users.get(&id).ok_or(Rejection::NotFound(Thing::User))?;
    let factor = user.second_factor.as_deref().ok_or(Rejection::NotFound(Thing::User))?;
    let free_at_ms = factor.tries_free_at_ms.max(cx.now_ms) + limits::CODE_PAUSE_MS;
    let too_many_ms = free_at_ms.saturating_sub(cx.now_ms + limits::CODE_PAUSE_MS * limits::CODE_TRIES);
    if too_many_ms > 0 {
        return Err(Rejection::TooManyTries { until_ms: cx.now_ms + too_many_ms });
    }
    change(state, cx, id, |factor| factor.tries_free_at_ms = free_at_ms);
    Ok(())
}

/// Checks what a user with a second factor proves, who has one; the rule that asks takes it with [`take`].
pub(crate) fn check(state: &State, id: UserId, proof: Option<Proof>) -> Result<Option<SecondFactor>, Rejection> {
    let factor = state.accounts.users.get(&id).and_then(|user| user.second_factor.as_deref());
    match (factor, proof) {
        (None, _) => Ok(None),
        (Some(factor), Some(proof)) => factor.taken(proof).map(Some),
        (Some(_), None) => Err(Conflict::CodeRequired.into()),
    }
}

/// Keeps that a proof was taken.
pub(crate) fn take(state: &mut State, cx: &mut Context, id: UserId, after: Option<SecondFactor>) {
    if let Some(after) = after {
        change(state, cx, id, |factor| *factor = after);
    }
}

fn change(state: &mut State, cx: &mut Context, id: UserId, change: impl FnOnce(&mut SecondFactor)) {
    users::change(state, cx, id, |user| {
        if let Some(factor) = user.second_factor.as_deref_mut() {
            change(factor);
        }
    });
}

/// Sets one up; whoever is signed in elsewhere must sign in with it.
pub(crate) fn set(state: &mut State, cx: &mut Context, c: &SetSecondFactor) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Thing::User))?;
    if user.second_factor.is_some() {
        return Err(Conflict::SecondFactorExists.into());
    }
    let (seed, step) = (c.seed, c.step);
    let factor = SecondFactor { seed, set_at_ms: cx.now_ms, step, recovered: 0, tries_free_at_ms: 0 };
    users::change(state, cx, c.user, |user| user.second_factor = Some(Box::new(factor)));
    sessions::end_all(state, cx, c.user, Some(c.session));
    Ok(c.user)
}

/// Turns it off: by a proof of it, or without one by whoever runs the cluster.
pub(crate) fn remove(state: &mut State, cx: &mut Context, c: &RemoveSecondFactor) -> Result<UserId, Rejection> {
    let user = state.accounts.users.get(&c.user).ok_or(Rejection::NotFound(Thing::User))?;
    if user.second_factor.is_none() {
        return Err(Conflict::NoSecondFactor.into());
    }
    if c.proof.is_some() {
        check(state, c.user, c.proof)?;
    }
    let email = user.email.clone();
    users::change(state, cx, c.user, |user| user.second_factor = None);
    letters::write(state, cx, &email, Letter::SecondFactorRemoved);
    Ok(c.user)
}
