//! `/api/v1/account/passkeys` and sign-in with a passkey (`WebAuthn` level 3). The device signs a challenge once its
//! user has unlocked it. The challenge carries its issue time and an HMAC, so any node can verify it, and the rules
//! accept each challenge only once. The type of device does not matter, so attestation is neither requested nor
//! trusted.
//!
//! A passkey is bound to the host whose page created it; browsers offer it nowhere else.
//!
//! The verification is written by hand because `webauthn-rs` needs OpenSSL, which the build excludes. Without
//! attestation, no CBOR has to be parsed: the browser's `toJSON()` supplies the public key in DER.

use aws_lc_rs::signature::{
    ECDSA_P256_SHA256_ASN1, RSA_PKCS1_2048_8192_SHA256, UnparsedPublicKey, VerificationAlgorithm,
};
use axum::extract::State as AxumState;
use axum::http::HeaderValue;
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::command::{AddPasskey, RemovePasskey};
use booking::identity::accounts::{Passkey, PasskeyAssertion, Proof};
use booking::ids::{PasskeyId, UserId};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use utoipa::ToSchema;

use super::{AccountJson, account_json, passwords, second_factor, sessions, updated_account_response};
use crate::app::{App, random_u128};
use crate::http::middleware::cors::is_own_origin;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::time::Time;

const ES256: i16 = -7;
const RS256: i16 = -257;
/// The supported algorithms, by their COSE identifiers (IANA). Every device supports at least one of them.
const ALGORITHMS: [i16; 2] = [ES256, RS256];
const CHALLENGE_TIMEOUT_MS: u64 = 300_000;
/// The authenticator data flags for user presence and user verification (section 6.1).
const USER_VERIFIED_FLAGS: u8 = 0b101;

/// A device that can sign in without a password.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Passkey)]
pub(crate) struct PasskeyJson {
    #[schema(value_type = String)]
    id: PasskeyId,
    #[schema(value_type = String)]
    name: Box<str>,
    added_at: Time,
    used_at: Option<Time>,
}

impl PasskeyJson {
    pub(crate) fn new(passkey: &Passkey) -> Self {
        let used_at = passkey.used_at_ms.map(Time);
        Self { id: passkey.id, name: passkey.name.clone(), added_at: Time(passkey.added_at_ms), used_at }
    }
}

/// The result of `toJSON()` in the browser (section 5.1): `RegistrationResponseJSON` or `AuthenticationResponseJSON`.
#[derive(Debug, Deserialize)]
struct Credential {
    id: String,
    response: AuthenticatorResponse,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct AuthenticatorResponse {
    #[serde(rename = "clientDataJSON")]
    client_data: String,
    authenticator_data: String,
    /// Only present on registration.
    public_key: Option<String>,
    public_key_algorithm: Option<i64>,
    /// Only present on sign-in.
    signature: Option<String>,
    user_handle: Option<String>,
}

/// The client data collected by the browser (section 5.8.1).
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct ClientData {
    r#type: String,
    challenge: String,
    origin: String,
    #[serde(default)]
    cross_origin: bool,
}

/// An authenticator response with a valid format, origin and challenge. Its signature has not been verified yet.
struct ParsedCredential {
    /// When the challenge was issued.
    issued_at_ms: u64,
    /// The authenticator's signature counter.
    sign_count: u32,
    credential_id: Vec<u8>,
    /// The rest of the authenticator data. On registration it contains the credential id.
    attested_data: Vec<u8>,
    /// The bytes that the signature covers: the authenticator data, then the hash of the client data.
    signed: Vec<u8>,
}

/// Why a registration or a sign-in is rejected. It is only logged: the response is the same for every cause, so that
/// it does not reveal which users and passkeys exist.
#[derive(Debug, thiserror::Error)]
enum PasskeyError {
    #[error("`{0}` is missing")]
    MissingField(&'static str),
    #[error("`{field}` is not base64url: {source}")]
    Base64 { field: &'static str, source: base64::DecodeError },
    #[error("the client data is invalid: {0}")]
    ClientData(#[from] serde_json::Error),
    #[error("the client data has the wrong type")]
    WrongType,
    #[error("the challenge was not issued by this cluster for this purpose")]
    UnknownChallenge,
    #[error("the challenge has expired")]
    ChallengeExpired,
    #[error("the origin is not one of this node's public URLs")]
    ForeignOrigin,
    #[error("the request was made in a cross-origin frame")]
    CrossOrigin,
    #[error("the authenticator data is too short")]
    TruncatedAuthenticatorData,
    #[error("the RP ID hash does not match the origin's host")]
    WrongRpId,
    #[error("the authenticator did not verify the user")]
    UserNotVerified,
    #[error("the algorithm {0} is not supported")]
    UnsupportedAlgorithm(i64),
    #[error("the user handle names no user")]
    UnknownUser,
    #[error("the user has no passkey with this credential id")]
    UnknownCredential,
    #[error("the signature is invalid")]
    Signature(#[from] aws_lc_rs::error::Unspecified),
}

impl PasskeyError {
    /// Logs the cause and returns `problem`. The level is `debug`, because anybody can send a wrong credential.
    fn log_as(&self, problem: Problem) -> Problem {
        tracing::debug!(error = ?self.to_string(), "a passkey was rejected");
        problem
    }
}

fn decode_base64url(field: &'static str, text: &str) -> Result<Vec<u8>, PasskeyError> {
    URL_SAFE_NO_PAD.decode(text).map_err(|source| PasskeyError::Base64 { field, source })
}

/// Decodes a base64url field that is optional in the JSON, but required for this kind of response (registration or
/// sign-in).
fn decode_required(field: &'static str, text: Option<&str>) -> Result<Vec<u8>, PasskeyError> {
    decode_base64url(field, text.ok_or(PasskeyError::MissingField(field))?)
}

impl AuthenticatorResponse {
    /// The COSE algorithm and the public key of a registration.
    fn algorithm_and_key(&self) -> Result<(i16, Vec<u8>), PasskeyError> {
        let number = self.public_key_algorithm.ok_or(PasskeyError::MissingField("publicKeyAlgorithm"))?;
        let algorithm = ALGORITHMS.into_iter().find(|algorithm| i64::from(*algorithm) == number);
        let algorithm = algorithm.ok_or(PasskeyError::UnsupportedAlgorithm(number))?;
        Ok((algorithm, decode_required("publicKey", self.public_key.as_deref())?))
    }

    /// The user who is signing in, from the user handle, which holds the 16 bytes of the user's id.
    fn user(&self) -> Result<UserId, PasskeyError> {
        let handle = decode_required("userHandle", self.user_handle.as_deref())?;
        Ok(UserId(u128::from_be_bytes(handle.try_into().map_err(|_| PasskeyError::UnknownUser)?)))
    }
}

/// The host of `origin`, or `None` if the origin is not one of ours. Browsers only allow passkeys for domain names, so
/// `localhost` is accepted in place of `127.0.0.1`.
fn host<'a>(app: &App, origin: &'a str) -> Option<&'a str> {
    let loopback_origin = origin.replacen("//localhost", "//127.0.0.1", 1);
    let is_ours = |origin: &str| HeaderValue::try_from(origin).is_ok_and(|origin| is_own_origin(app, &origin));
    let host = origin.split_once("://")?.1.split(':').next()?;
    (is_ours(origin) || is_ours(&loopback_origin)).then_some(host)
}

/// Parses and validates an authenticator response of type `kind`. The challenge must have been issued by this cluster
/// for `user`, or for a sign-in if `user` is `None`.
fn parse_credential(
    app: &App,
    credential: &Credential,
    kind: &str,
    user: Option<UserId>,
) -> Result<ParsedCredential, PasskeyError> {
    let client_data = decode_base64url("clientDataJSON", &credential.response.client_data)?;
    let client: ClientData = serde_json::from_slice(&client_data)?;
    if client.r#type != kind {
        return Err(PasskeyError::WrongType);
    }
    let issued_at_ms = app.tokens.verify_challenge(&client.challenge, user).ok_or(PasskeyError::UnknownChallenge)?;
    if app.now_ms().abs_diff(issued_at_ms) > CHALLENGE_TIMEOUT_MS {
        return Err(PasskeyError::ChallengeExpired);
    }
    let rp_id = host(app, &client.origin).ok_or(PasskeyError::ForeignOrigin)?;
    if client.cross_origin {
        return Err(PasskeyError::CrossOrigin);
    }
    let mut signed = decode_base64url("authenticatorData", &credential.response.authenticator_data)?;
    let (rp_id_hash, rest) = signed.split_first_chunk::<32>().ok_or(PasskeyError::TruncatedAuthenticatorData)?;
    let (flags, rest) = rest.split_first().ok_or(PasskeyError::TruncatedAuthenticatorData)?;
    let (sign_count, attested_data) = rest.split_first_chunk::<4>().ok_or(PasskeyError::TruncatedAuthenticatorData)?;
    if rp_id_hash.as_slice() != Sha256::digest(rp_id).as_slice() {
        return Err(PasskeyError::WrongRpId);
    }
    if flags & USER_VERIFIED_FLAGS != USER_VERIFIED_FLAGS {
        return Err(PasskeyError::UserNotVerified);
    }
    let (sign_count, attested_data) = (u32::from_be_bytes(*sign_count), attested_data.to_vec());
    signed.extend(Sha256::digest(&client_data));
    let credential_id = decode_base64url("id", &credential.id)?;
    Ok(ParsedCredential { issued_at_ms, sign_count, credential_id, attested_data, signed })
}

/// Whether the attested credential data contains this credential id (section 6.5.1).
fn has_credential_id(attested_data: &[u8], credential: &[u8]) -> bool {
    let length_and_id = attested_data.get(16..).and_then(|rest| rest.split_first_chunk::<2>());
    length_and_id.is_some_and(|(len, rest)| {
        usize::from(u16::from_be_bytes(*len)) == credential.len() && rest.starts_with(credential)
    })
}

/// Finds the passkey that `parsed` names among a user's passkeys, and verifies the signature with its public key.
fn verify_assertion(
    passkeys: &[Passkey],
    parsed: &ParsedCredential,
    signature: &[u8],
) -> Result<PasskeyAssertion, PasskeyError> {
    let passkey = passkeys.iter().find(|passkey| *passkey.credential == *parsed.credential_id);
    let passkey = passkey.ok_or(PasskeyError::UnknownCredential)?;
    let algorithm: &'static dyn VerificationAlgorithm =
        if passkey.algorithm == ES256 { &ECDSA_P256_SHA256_ASN1 } else { &RSA_PKCS1_2048_8192_SHA256 };
    UnparsedPublicKey::new(algorithm, &*passkey.key).verify(&parsed.signed, signature)?;
    Ok(PasskeyAssertion {
        passkey: passkey.id,
        challenge_issued_at_ms: parsed.issued_at_ms,
        sign_count: parsed.sign_count,
    })
}

#[utoipa::path(post, path = "/api/v1/account/passkeys/challenge", tag = "Accounts", summary = "Start adding a passkey",
    description = "Returns `PublicKeyCredentialCreationOptionsJSON` for WebAuthn, valid for five minutes.",
    responses((status = 200, description = "For `navigator.credentials.create`", body = Object)))]
pub(crate) async fn offer(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let user = request.caller.must_be_signed_in()?.user.clone();
    request.no_body()?;
    let existing =
        user.passkeys.iter().map(|one| json!({"type": "public-key", "id": URL_SAFE_NO_PAD.encode(&one.credential)}));
    ApiResponse::ok(&json!({
        "challenge": app.tokens.challenge(app.now_ms(), random_u128(), Some(user.id)),
        "rp": {"name": "Usher"},
        "user": {"id": URL_SAFE_NO_PAD.encode(user.id.0.to_be_bytes()), "name": user.email, "displayName": user.name},
        "pubKeyCredParams": ALGORITHMS.map(|algorithm| json!({"type": "public-key", "alg": algorithm})),
        "excludeCredentials": existing.collect::<Vec<Value>>(),
        "authenticatorSelection": {"residentKey": "required", "requireResidentKey": true, "userVerification": "required"},
        "attestation": "none",
        "timeout": CHALLENGE_TIMEOUT_MS,
    }))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewPasskey)]
pub(crate) struct NewBody {
    #[schema(value_type = String, min_length = 1, max_length = 200)]
    name: Box<str>,
    /// The account's password.
    password: String,
    /// Code from the authenticator app or a recovery code, if the account has a second factor.
    code: Option<String>,
    /// The result of `navigator.credentials.create` as `toJSON()` returns it (`RegistrationResponseJSON`).
    #[schema(value_type = Object)]
    credential: Credential,
}

#[utoipa::path(post, path = "/api/v1/account/passkeys", tag = "Accounts", summary = "Add a passkey",
    description = "Signs you in without a password or second factor. You are notified by e-mail.",
    request_body = NewBody, responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn add(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let user = request.caller.must_be_signed_in()?.user.id;
    let body: NewBody = request.json()?;
    let account = passwords::reauthenticate(&app, &request, user, "this", body.password).await?;
    let rejected = |error: PasskeyError| {
        error.log_as(
            Kind::RuleViolated
                .detail("this does not answer a challenge from the last five minutes")
                .with_reason("passkey-challenge-expired"),
        )
    };
    // There is no attestation, so the signed-in user is trusted to supply their own public key.
    let (algorithm, key) = body.credential.response.algorithm_and_key().map_err(rejected)?;
    let parsed = parse_credential(&app, &body.credential, "webauthn.create", Some(user)).map_err(rejected)?;
    if !has_credential_id(&parsed.attested_data, &parsed.credential_id) {
        return Err(Kind::RuleViolated.detail("the passkey has two different ids"));
    }
    let proof = second_factor::verify_if_enabled(&app, &request, &account, body.code.as_deref()).await?;
    let command = AddPasskey {
        id: app.mint(PasskeyId::mint),
        user,
        credential: parsed.credential_id.into(),
        key: key.into(),
        algorithm,
        name: body.name,
        sign_count: parsed.sign_count,
        proof,
    };
    let result = app.propose_secret(&request, None, command).await?;
    updated_account_response(&app, &result, user).await
}

#[utoipa::path(delete, path = "/api/v1/account/passkeys/{passkey}", tag = "Accounts", summary = "Remove a passkey",
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn remove(
    AxumState(app): AxumState<App>,
    Id(id): Id<PasskeyId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let user = request.caller.must_be_signed_in()?.user.id;
    request.no_body()?;
    let result = app.propose(&request, None, RemovePasskey { user, id }).await?;
    updated_account_response(&app, &result, user).await
}

#[utoipa::path(post, path = "/api/v1/sessions/challenge", tag = "Accounts", summary = "Start signing in with a passkey",
    description = "Returns `PublicKeyCredentialRequestOptionsJSON` for WebAuthn, valid for five minutes.",
    responses((status = 200, description = "For `navigator.credentials.get`", body = Object)))]
pub(crate) async fn challenge(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    request.no_body()?;
    let challenge = app.tokens.challenge(app.now_ms(), random_u128(), None);
    ApiResponse::ok(&json!({"challenge": challenge, "userVerification": "required", "timeout": CHALLENGE_TIMEOUT_MS}))
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PasskeyBody {
    /// The result of `navigator.credentials.get` as `toJSON()` returns it (`AuthenticationResponseJSON`).
    #[schema(value_type = Object)]
    credential: Credential,
}

#[utoipa::path(post, path = "/api/v1/sessions/passkey", tag = "Accounts", summary = "Sign in with a passkey",
    description = "Needs no password or second factor.", request_body = PasskeyBody,
    responses((status = 201, description = "The account", body = AccountJson)))]
pub(crate) async fn sign_in(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<Response, Problem> {
    let PasskeyBody { credential } = request.json()?;
    let response = &credential.response;
    let rejected = |error: PasskeyError| {
        let detail = "this passkey is not registered here, or signing in took longer than five minutes: try again";
        error.log_as(Kind::SignInFailed.detail(detail))
    };
    let parsed = parse_credential(&app, &credential, "webauthn.get", None).map_err(rejected)?;
    let user = response.user().map_err(rejected)?;
    let signature = decode_required("signature", response.signature.as_deref()).map_err(rejected)?;
    // A passkey that was just added or removed through another node must be taken into account.
    app.cluster.linearizable().await?;
    let user = app.cluster.state().user(user).cloned().ok_or_else(|| rejected(PasskeyError::UnknownUser))?;
    let signed = verify_assertion(&user.passkeys, &parsed, &signature).map_err(rejected)?;
    let mut response = ApiResponse::created(&account_json(&app, &app.cluster.state(), &user))?.into_response();
    sessions::start_session(&app, &request, &user, Some(Proof::Passkey(signed)), &mut response).await?;
    Ok(response)
}

/// Entry point for `tests/fuzz`.
#[cfg(feature = "fuzz")]
pub(crate) mod fuzz {
    use super::{AuthenticatorResponse, Credential, URL_SAFE_NO_PAD, has_credential_id, parse_credential};
    use crate::app::{App, random_u128};
    use base64::Engine;
    use booking::ids::UserId;
    use serde_json::Value;

    /// A placeholder in the input, replaced with a fresh challenge.
    const CHALLENGE: &str = "CHALLENGE";

    /// Whether the client data, authenticator data and credential id are accepted. Asserts that accepted input has our
    /// origin, the right challenge and the user verification flags.
    pub(crate) fn is_accepted(
        app: &App,
        client_json: &str,
        authenticator_bytes: &[u8],
        name: &[u8],
        is_new: bool,
    ) -> bool {
        let user = is_new.then_some(UserId(1));
        let challenge = app.tokens.challenge(app.now_ms(), random_u128(), user);
        let client_json = client_json.replace(CHALLENGE, &challenge);
        let response = AuthenticatorResponse {
            client_data: URL_SAFE_NO_PAD.encode(&client_json),
            authenticator_data: URL_SAFE_NO_PAD.encode(authenticator_bytes),
            public_key: None,
            public_key_algorithm: None,
            signature: None,
            user_handle: None,
        };
        let credential = Credential { id: URL_SAFE_NO_PAD.encode(name), response };
        let kind = if is_new { "webauthn.create" } else { "webauthn.get" };
        let Ok(parsed) = parse_credential(app, &credential, kind, user) else { return false };
        let client: Value = serde_json::from_str(&client_json).unwrap_or_default();
        let field = |name: &str| client.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
        assert_eq!((field("type").as_str(), field("challenge")), (kind, challenge), "{client_json}");
        assert!(app.config.public_urls.contains(&field("origin").to_ascii_lowercase()), "{client_json}");
        assert!(authenticator_bytes.get(32).is_some_and(|flags| flags & 5 == 5), "the user was not verified");
        assert!(
            parsed.signed.starts_with(authenticator_bytes) && parsed.credential_id == name,
            "the signed bytes and the credential id match the input"
        );
        !is_new || has_credential_id(&parsed.attested_data, &parsed.credential_id)
    }
}
