//! `/api/v1/account/second-factor`: codes from an authenticator app (TOTP, RFC 6238: SHA-1, six digits, a new code each
//! half minute), and ten recovery codes. Secret and codes are keyed hashes of a seed, so the state, the log and backups
//! contain nothing that opens an account. Deliberately not here: that each code works once, and that few can be tried
//! (`booking::accounts::factor`).

use std::fmt::Write as _;

use axum::extract::State as Shared;
use booking::accounts::{Proof, SecondFactor, User};
use booking::command::{RemoveSecondFactor, SetSecondFactor, TrySecondFactor};
use booking::ids::UserId;
use booking::{Rejection, audit, limits};
use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq;
use utoipa::ToSchema;

use super::{AccountJson, changed, passwords, secret_request};
use crate::action::Action;
use crate::app::{App, draw};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::programme::base;
use crate::reply::Reply;
use crate::tickets::qr::Squares;
use crate::time::Time;
use crate::tokens::{Derived, Tokens};
use crate::{idempotency, people};

/// Clocks may differ by so many steps (RFC 6238 section 5.2).
const DRIFT: u64 = 1;
/// Bytes of the secret: as many as SHA-1 has (RFC 4226 section 4).
const SECRET_BYTES: usize = 20;
/// Bytes of a recovery code: 50 bits are as good as any number of them when ten can be tried.
const RECOVERY_LETTERS: usize = 10;

/// The second factor used at sign-in.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SecondFactor)]
pub(crate) struct SecondFactorJson {
    set_at: Time,
    /// Unused recovery codes, out of ten.
    recovery_codes_left: u32,
}

impl SecondFactorJson {
    pub(crate) fn of(factor: &SecondFactor) -> Self {
        Self { set_at: Time(factor.set_at_ms), recovery_codes_left: factor.recovery_left() }
    }
}

/// A secret for an authenticator app.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SecondFactorOffer)]
pub(crate) struct OfferJson {
    /// Send it with the code to confirm.
    seed: String,
    /// For apps that cannot scan the QR code.
    secret: String,
    /// `otpauth://…`, for authenticator apps.
    uri: String,
    /// The QR code for `uri`, in SVG.
    qr: String,
}

/// In base 32 (RFC 4648), which apps read secrets in and people can copy.
pub fn letters(bytes: &[u8]) -> String {
    totp_rs::Secret::new(bytes.into()).to_base32()
}

pub fn secret(from: &Derived, user: UserId, seed: u128) -> Vec<u8> {
    from.second_factor(user, seed, 0).into_iter().take(SECRET_BYTES).collect()
}

/// A recovery code by its number, as it is compared.
pub fn recovery(from: &Derived, user: UserId, seed: u128, number: u8) -> String {
    letters(&from.second_factor(user, seed, number + 1)).chars().take(RECOVERY_LETTERS).collect()
}

/// The code of a time step (RFC 4226 section 5.3).
pub fn code(secret: &[u8], step: u64) -> String {
    let step_s = limits::CODE_STEP_MS / 1_000;
    let totp = totp_rs::Builder::new().with_secret(totp_rs::Secret::new(secret.into())).with_step_duration(step_s);
    // This only skips checks of the secret's length and the number of digits, which are constants here.
    totp.build_noncompliant().generate(step * step_s).to_string()
}

/// What a code proves at a time of the wall clock, as phones have it, if anything; all that it could be are compared, in constant time each.
pub fn compare(tokens: &Tokens, (user, seed): (UserId, u128), shown: &str, wall_ms: u64) -> Option<Proof> {
    let shown: String = shown.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_uppercase();
    let now = wall_ms / limits::CODE_STEP_MS;
    let all = tokens.good().flat_map(|from| {
        let secret = secret(from, user, seed);
        let steps = (now.saturating_sub(DRIFT)..=now + DRIFT).map(move |step| (code(&secret, step), Proof::Step(step)));
        let recoveries =
            (0..limits::RECOVERY_CODES as u8).map(move |n| (recovery(from, user, seed, n), Proof::Recovery(n)));
        steps.chain(recoveries)
    });
    all.fold(
        None,
        |found, (right, proof)| {
            if bool::from(right.as_bytes().ct_eq(shown.as_bytes())) { Some(proof) } else { found }
        },
    )
}

/// Has a user prove the second factor, if there is one.
pub(super) async fn prove_if_set(
    app: &App,
    action: &Action,
    user: &User,
    shown: Option<&str>,
) -> Result<Option<Proof>, Problem> {
    match (&user.second_factor, shown) {
        (None, _) => Ok(None),
        (Some(_), None) => Err(Kind::CodeMissing.problem()),
        (Some(_), Some(code)) => prove(app, action, user, code).await.map(Some),
    }
}

/// Has a user with a second factor prove it. Each try is counted, in the log, before the code is compared.
async fn prove(app: &App, action: &Action, user: &User, shown: &str) -> Result<Proof, Problem> {
    let factor =
        user.second_factor.as_deref().ok_or_else(|| Kind::Conflict.detail("this account has no second factor"))?;
    let counted = app.cluster.propose(None, action.request(idempotency::minted(), TrySecondFactor(user.id))).await?;
    if let Err(rejection) = &counted.outcome {
        if matches!(rejection, Rejection::TooManyTries { .. }) {
            crate::audit::guessed(app, action, &user.email, audit::Action::CodeGuessed);
        }
        return Err(Problem::rejected(rejection, None).answered(&counted));
    }
    let proof = compare(&app.tokens, (user.id, factor.seed), shown, app.wall_ms());
    proof.ok_or_else(|| {
        Kind::SignInFailed.detail("this is neither the current code from your authenticator app nor a recovery code")
    })
}

#[utoipa::path(post, path = "/api/v1/account/second-factor", tag = "Accounts",
    summary = "Start setting up a second factor",
    description = "Returns a secret for an authenticator app. Codes are not required until you confirm one with `PUT`.",
    responses((status = 200, description = "The secret", body = OfferJson)))]
pub(crate) async fn offer(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let user = action.caller.must_be_signed_in()?.user.clone();
    action.no_body()?;
    let seed = draw();
    let secret = letters(&secret(&app.tokens, user.id, seed));
    let host = base(&app).split("://").nth(1).and_then(|rest| rest.split(['/', ':']).next()).unwrap_or("Usher");
    let uri = format!("otpauth://totp/{host}:{}?secret={secret}&issuer={host}", percent(&user.email));
    let qr = Squares::of(&uri).map(|squares| squares.svg()).unwrap_or_default();
    Reply::ok(&OfferJson { seed: format!("{seed:032x}"), secret, uri, qr })
}

/// Text as part of an address (RFC 3986 section 2.1).
fn percent(text: &str) -> String {
    text.bytes().fold(String::new(), |mut out, byte| {
        if byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'.' | b'_' | b'~' | b'@') {
            out.push(char::from(byte));
        } else {
            let _ = write!(out, "%{byte:02X}");
        }
        out
    })
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TakeBody {
    /// The `seed` that came with the secret.
    seed: String,
    /// Code from the authenticator app.
    code: String,
    password: String,
}

/// Codes that replace the authenticator app. Each works once.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = RecoveryCodes)]
pub(crate) struct RecoveryJson {
    recovery_codes: Vec<String>,
}

#[utoipa::path(put, path = "/api/v1/account/second-factor", tag = "Accounts", summary = "Turn on the second factor",
    description = "A code is then required at every sign-in. Ends all your other sessions. The recovery codes are \
        only shown once.", request_body = TakeBody,
    responses((status = 200, description = "Ten recovery codes", body = RecoveryJson)))]
pub(crate) async fn take(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let who = action.caller.must_be_signed_in()?.clone();
    let body: TakeBody = action.json()?;
    let seed = u128::from_str_radix(&body.seed, 16);
    let seed = seed.map_err(|_| Problem::malformed("body", "/seed", "expected the seed from the secret's response"))?;
    let user = passwords::prove(&app, &action, who.user.id, ("this", body.password)).await?.id;
    let Some(Proof::Step(step)) = compare(&app.tokens, (user, seed), &body.code, app.wall_ms()) else {
        return Err(Kind::RuleViolated
            .detail("this is not the current code from the app: check that your phone's clock is right"));
    };
    let command = SetSecondFactor { user, seed, step, session: who.session };
    let answer = secret_request(&app, &action, command)?.propose(&app, None).await?;
    if let Err(rejection) = &answer.outcome {
        return Err(Problem::rejected(rejection, None).answered(&answer));
    }
    let codes = (0..limits::RECOVERY_CODES as u8).map(|number| recovery(&app.tokens, user, seed, number));
    let shown =
        codes.map(|code| code.get(..5).zip(code.get(5..)).map_or_else(String::new, |(a, b)| format!("{a}-{b}")));
    Ok(Reply::ok(&RecoveryJson { recovery_codes: shown.collect() })?.answered(&answer))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CodeBody {
    /// Code from the authenticator app, or a recovery code.
    code: String,
}

#[utoipa::path(post, path = "/api/v1/account/second-factor/remove", tag = "Accounts",
    summary = "Turn off the second factor", request_body = CodeBody,
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn remove(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let user = action.caller.must_be_signed_in()?.user.id;
    let body: CodeBody = action.json()?;
    let found = app.must_find(|state| state.user(user).cloned()).await?;
    let proof = Some(prove(&app, &action, &found, &body.code).await?);
    let command = RemoveSecondFactor { user, proof };
    let answer = secret_request(&app, &action, command)?.propose(&app, None).await?;
    changed(&app, &answer, user).await
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ResetBody {
    #[schema(format = "email")]
    email: String,
}

#[utoipa::path(post, path = "/api/v1/cluster/second-factors/reset", tag = "Cluster",
    summary = "Turn off a user's second factor",
    description = "For users who lost both their app and their recovery codes. Verify their identity first. The user \
        is notified by e-mail.", request_body = ResetBody,
    responses((status = 204, description = "The user can sign in with the password alone")))]
pub(crate) async fn reset(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let body: ResetBody = action.json()?;
    let email = people::known(&app, &body.email).unwrap_or_else(|| people::meant(&body.email));
    let user = app.must_find(|state| state.user_by_address(&email).map(|user| user.id)).await?;
    let command = RemoveSecondFactor { user, proof: None };
    let answer = app.propose(&action, None, command).await?;
    answer.accepted()?;
    Ok(Reply::none().answered(&answer))
}
