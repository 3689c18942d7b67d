//! `/api/v1/account/second-factor`: codes from an authenticator app (TOTP, RFC 6238: SHA-1, six digits, 30-second
//! steps) and ten recovery codes. The secret and the codes are keyed hashes of a seed, so the state, the log and
//! backups contain nothing that unlocks an account. The rules in `booking` ensure that each code works once and limit
//! the number of attempts.

use axum::extract::State as AxumState;
use booking::command::{RemoveSecondFactor, SetSecondFactor, TrySecondFactor};
use booking::identity::accounts::{Proof, SecondFactor, User};
use booking::identity::audit;
use booking::ids::UserId;
use booking::{Rejection, limits};
use documents::qr::QrMatrix;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq;
use utoipa::ToSchema;

use super::{AccountJson, passwords, updated_account_response};
use crate::app::{App, random_u128};
use crate::catalogue::programme::base_url;
use crate::http::idempotency;
use crate::http::outcome::CommandResultExt;
use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;
use crate::http::tokens::{DerivedKeys, Tokens};
use crate::http::write_request::WriteRequest;
use crate::json::people;
use crate::json::time::Time;

/// Escaped in the label of an `otpauth` URI: everything except `@` and the unreserved characters of RFC 3986.
const ESCAPED_IN_LABEL: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'@');
/// The tolerated clock drift, in time steps (RFC 6238 section 5.2).
const DRIFT_STEPS: u64 = 1;
/// The length of the secret, equal to the output of SHA-1 (RFC 4226 section 4).
const SECRET_BYTES: usize = 20;
/// The length of a recovery code in base32 characters. These 50 bits are enough, because the rules limit the rate of
/// attempts.
const RECOVERY_CODE_CHARS: usize = 10;

/// The second factor used at sign-in.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SecondFactor)]
pub(crate) struct SecondFactorJson {
    set_at: Time,
    /// Unused recovery codes, out of ten.
    recovery_codes_left: u32,
}

impl SecondFactorJson {
    pub(crate) fn new(factor: &SecondFactor) -> Self {
        Self { set_at: Time(factor.set_at_ms), recovery_codes_left: factor.recovery_codes_left() }
    }
}

/// A secret for an authenticator app.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = SecondFactorOffer)]
pub(crate) struct OfferJson {
    /// Send this back together with a code from the app to turn on the second factor.
    seed: String,
    /// The secret in base32, to type into apps that cannot scan the QR code.
    secret: String,
    /// `otpauth://…`, for authenticator apps.
    uri: String,
    /// The QR code for `uri`, in SVG.
    qr: String,
}

/// Encodes bytes as base32 (RFC 4648), which authenticator apps expect and people can copy.
pub fn base32(bytes: &[u8]) -> String {
    totp_rs::Secret::new(bytes.into()).to_base32()
}

pub fn secret(keys: &DerivedKeys, user: UserId, seed: u128) -> Vec<u8> {
    keys.second_factor(user, seed, 0).into_iter().take(SECRET_BYTES).collect()
}

/// The recovery code with this number, in the normalised form used for comparison.
pub fn recovery_code(keys: &DerivedKeys, user: UserId, seed: u128, number: u8) -> String {
    base32(&keys.second_factor(user, seed, number + 1)).chars().take(RECOVERY_CODE_CHARS).collect()
}

/// The TOTP code for a time step (RFC 4226 section 5.3).
pub fn code(secret: &[u8], step: u64) -> String {
    let step_s = limits::TOTP_STEP_MS / 1_000;
    let totp = totp_rs::Builder::new().with_secret(totp_rs::Secret::new(secret.into())).with_step_duration(step_s);
    // `build_noncompliant` only skips checks of the secret's length and the number of digits, which are constants here.
    totp.build_noncompliant().generate(step * step_s).to_string()
}

/// Checks a TOTP or recovery code and returns the proof it gives, or `None` if it is wrong. Uses wall-clock time, as
/// phones do. Every candidate is compared, each in constant time.
pub fn verify_code(tokens: &Tokens, user: UserId, seed: u128, submitted: &str, wall_ms: u64) -> Option<Proof> {
    let submitted: String =
        submitted.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_uppercase();
    let now = wall_ms / limits::TOTP_STEP_MS;
    let candidates = tokens.valid_keys().flat_map(|keys| {
        let secret = secret(keys, user, seed);
        let steps = (now.saturating_sub(DRIFT_STEPS)..=now + DRIFT_STEPS)
            .map(move |step| (code(&secret, step), Proof::Step(step)));
        let recoveries =
            (0..limits::RECOVERY_CODES as u8).map(move |n| (recovery_code(keys, user, seed, n), Proof::Recovery(n)));
        steps.chain(recoveries)
    });
    candidates.fold(
        None,
        |found, (expected, proof)| {
            if bool::from(expected.as_bytes().ct_eq(submitted.as_bytes())) { Some(proof) } else { found }
        },
    )
}

/// Verifies the user's second factor. Returns `None` if the account has none.
pub(super) async fn verify_if_enabled(
    app: &App,
    request: &WriteRequest,
    user: &User,
    submitted: Option<&str>,
) -> Result<Option<Proof>, Problem> {
    match (&user.second_factor, submitted) {
        (None, _) => Ok(None),
        (Some(_), None) => Err(Kind::CodeMissing.problem()),
        (Some(_), Some(code)) => verify_second_factor(app, request, user, code).await.map(Some),
    }
}

/// Verifies a code for a user who has a second factor. Each attempt is counted in the Raft log before the code is
/// compared, so that the limit on attempts holds across all nodes.
async fn verify_second_factor(
    app: &App,
    request: &WriteRequest,
    user: &User,
    submitted: &str,
) -> Result<Proof, Problem> {
    let factor = user
        .second_factor
        .as_deref()
        .ok_or_else(|| Kind::Conflict.detail("this account has no second factor").with_reason("no-second-factor"))?;
    let result =
        app.cluster.propose(None, request.command_request(idempotency::minted(), TrySecondFactor(user.id))).await?;
    if let Err(rejection) = &result.outcome {
        if matches!(rejection, Rejection::TooManyTries { .. }) {
            crate::identity::audit::record_guessing(app, request, &user.email, audit::Action::CodeGuessed);
        }
        return Err(Problem::rejected(rejection, None).with_result(&result));
    }
    let proof = verify_code(&app.tokens, user.id, factor.seed, submitted, app.wall_ms());
    proof.ok_or_else(|| {
        Kind::SignInFailed.detail("this is neither the current code from your authenticator app nor a recovery code")
    })
}

#[utoipa::path(post, path = "/api/v1/account/second-factor", tag = "Accounts",
    summary = "Start setting up a second factor",
    description = "Returns a secret for an authenticator app. Codes are not required until you confirm one with `PUT`.",
    responses((status = 200, description = "The secret", body = OfferJson)))]
pub(crate) async fn offer(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let user = request.caller.must_be_signed_in()?.user.clone();
    request.no_body()?;
    let seed = random_u128();
    let secret = base32(&secret(&app.tokens, user.id, seed));
    let host = base_url(&app).split("://").nth(1).and_then(|rest| rest.split(['/', ':']).next()).unwrap_or("Usher");
    let uri = format!(
        "otpauth://totp/{host}:{}?secret={secret}&issuer={host}",
        utf8_percent_encode(&user.email, ESCAPED_IN_LABEL)
    );
    let qr = QrMatrix::encode(&uri).map_or_default(|matrix| matrix.svg());
    ApiResponse::ok(&OfferJson { seed: format!("{seed:032x}"), secret, uri, qr })
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TakeBody)]
pub(crate) struct EnableBody {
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
        only shown once.", request_body = EnableBody,
    responses((status = 200, description = "Ten recovery codes", body = RecoveryJson)))]
pub(crate) async fn take(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let signed_in = request.caller.must_be_signed_in()?.clone();
    let body: EnableBody = request.json()?;
    let seed = u128::from_str_radix(&body.seed, 16);
    let seed = seed.map_err(|_| Problem::malformed("body", "/seed", "expected the seed from the secret's response"))?;
    let user = passwords::reauthenticate(&app, &request, signed_in.user.id, "this", body.password).await?.id;
    let Some(Proof::Step(step)) = verify_code(&app.tokens, user, seed, &body.code, app.wall_ms()) else {
        return Err(Kind::RuleViolated
            .detail("this is not the current code from the app: check that your phone's clock is right"));
    };
    let command = SetSecondFactor { user, seed, step, session: signed_in.session };
    let result = app.propose_secret(&request, None, command).await?;
    result.accepted()?;
    let codes = (0..limits::RECOVERY_CODES as u8).map(|number| recovery_code(&app.tokens, user, seed, number));
    let formatted =
        codes.map(|code| code.get(..5).zip(code.get(5..)).map_or_else(String::new, |(a, b)| format!("{a}-{b}")));
    Ok(ApiResponse::ok(&RecoveryJson { recovery_codes: formatted.collect() })?.with_result(&result))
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
pub(crate) async fn remove(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let user = request.caller.must_be_signed_in()?.user.id;
    let body: CodeBody = request.json()?;
    let account = app.must_find(|state| state.user(user).cloned()).await?;
    let proof = Some(verify_second_factor(&app, &request, &account, &body.code).await?);
    let command = RemoveSecondFactor { user, proof };
    let result = app.propose_secret(&request, None, command).await?;
    updated_account_response(&app, &result, user).await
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
pub(crate) async fn reset(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let body: ResetBody = request.json()?;
    let email = people::account_email(&app, &body.email).unwrap_or_else(|| people::email_for_lookup(&body.email));
    let user = app.must_find(|state| state.user_by_address(&email).map(|user| user.id)).await?;
    Ok(app.commit(&request, None, RemoveSecondFactor { user, proof: None }).await?.no_content())
}
