//! `/api/v1/account/passkeys` and signing in with one (`WebAuthn` level 3): a device signs what this node asks for, once its
//! user has unlocked it. What is asked for says when it was, under a keyed hash: any node can read the answer, and the rules
//! take each once. Which device it is does not matter, so no attestation is asked for, and none is believed.
//!
//! A passkey is of the host whose page made it: browsers offer it nowhere else.

use aws_lc_rs::signature::{
    ECDSA_P256_SHA256_ASN1, RSA_PKCS1_2048_8192_SHA256, UnparsedPublicKey, VerificationAlgorithm,
};
use axum::extract::State as Shared;
use axum::http::HeaderValue;
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::accounts::{Passkey, Proof, Signed};
use booking::command::{AddPasskey, RemovePasskey};
use booking::ids::{PasskeyId, UserId};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use utoipa::ToSchema;

use super::{AccountJson, changed, factor, passwords, secret_request, sessions, view};
use crate::action::Action;
use crate::app::{App, draw};
use crate::edge::is_ours;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::time::Time;

/// ES256 and RS256 by their numbers in COSE (IANA): between them every device signs with one.
const ALGORITHMS: [i16; 2] = [-7, -257];
/// What is asked for is answered within this, in ms.
const ANSWER_WITHIN_MS: u64 = 300_000;
/// Flags of what a device says (section 6.1): somebody was there, and unlocked it.
const UNLOCKED: u8 = 0b101;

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
    pub(crate) fn of(passkey: &Passkey) -> Self {
        let used_at = passkey.used_at_ms.map(Time);
        Self { id: passkey.id, name: passkey.name.clone(), added_at: Time(passkey.added_at_ms), used_at }
    }
}

/// What browsers make of an answer by `toJSON()` (section 5.1): `RegistrationResponseJSON`, `AuthenticationResponseJSON`.
#[derive(Debug, Deserialize)]
struct Credential {
    id: String,
    response: Answer,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Answer {
    #[serde(rename = "clientDataJSON")]
    client_data: String,
    authenticator_data: String,
    /// For a new passkey.
    public_key: Option<String>,
    public_key_algorithm: Option<i64>,
    /// For signing in.
    signature: Option<String>,
    user_handle: Option<String>,
}

/// What the browser says of its page (section 5.8.1).
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct ClientData {
    r#type: String,
    challenge: String,
    origin: String,
    #[serde(default)]
    cross_origin: bool,
}

/// An answer whose form, page and time are right; not yet its signature.
struct Read {
    /// When the challenge was issued, in ms.
    asked_at_ms: u64,
    /// How often the device has signed.
    count: u32,
    credential: Vec<u8>,
    /// Further data: for a new passkey, its id.
    more: Vec<u8>,
    signed: Vec<u8>,
}

fn bytes(text: &str) -> Option<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(text).ok()
}

/// The host of a page of ours. A browser gives passkeys to names only: for one that runs here `localhost` is as good as its
/// address.
fn host<'a>(app: &App, origin: &'a str) -> Option<&'a str> {
    let at_address = origin.replacen("//localhost", "//127.0.0.1", 1);
    let is_ours = |origin: &str| HeaderValue::try_from(origin).is_ok_and(|origin| is_ours(app, &origin));
    let host = origin.split_once("://")?.1.split(':').next()?;
    (is_ours(origin) || is_ours(&at_address)).then_some(host)
}

/// Reads what `kind` of answer a device gave, asked for by this cluster for `user` or for whoever signs in.
fn read(app: &App, credential: &Credential, kind: &str, user: Option<UserId>) -> Option<Read> {
    let client_data = bytes(&credential.response.client_data)?;
    let said: ClientData = serde_json::from_slice(&client_data).ok()?;
    let asked_at_ms = app.tokens.read_challenge(&said.challenge, user)?;
    let in_time = app.now_ms().saturating_sub(asked_at_ms) <= ANSWER_WITHIN_MS;
    let host = host(app, &said.origin).filter(|_| said.r#type == kind && in_time && !said.cross_origin)?;
    let mut signed = bytes(&credential.response.authenticator_data)?;
    let (site, rest) = signed.split_first_chunk::<32>()?;
    let (flags, rest) = rest.split_first()?;
    let (count, more) = rest.split_first_chunk::<4>()?;
    if site.as_slice() != Sha256::digest(host).as_slice() || flags & UNLOCKED != UNLOCKED {
        return None;
    }
    let (count, more) = (u32::from_be_bytes(*count), more.to_vec());
    signed.extend(Sha256::digest(&client_data));
    Some(Read { asked_at_ms, count, credential: bytes(&credential.id)?, more, signed })
}

/// Whether what a device says of a new passkey names it so (section 6.5.1).
fn is_named(more: &[u8], credential: &[u8]) -> bool {
    let named = more.get(16..).and_then(|rest| rest.split_first_chunk::<2>());
    named.is_some_and(|(len, rest)| {
        usize::from(u16::from_be_bytes(*len)) == credential.len() && rest.starts_with(credential)
    })
}

/// Whether the key signed it.
fn is_signed(algorithm: i16, key: &[u8], signed: &[u8], signature: &[u8]) -> bool {
    let algorithm: &'static dyn VerificationAlgorithm =
        if algorithm == -7 { &ECDSA_P256_SHA256_ASN1 } else { &RSA_PKCS1_2048_8192_SHA256 };
    UnparsedPublicKey::new(algorithm, key).verify(signed, signature).is_ok()
}

#[utoipa::path(post, path = "/api/v1/account/passkeys/challenge", tag = "Accounts", summary = "Start adding a passkey",
    description = "Returns `PublicKeyCredentialCreationOptionsJSON` for WebAuthn, valid for five minutes.",
    responses((status = 200, description = "For `navigator.credentials.create`", body = Object)))]
pub(crate) async fn offer(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let user = action.caller.must_be_signed_in()?.user.clone();
    action.no_body()?;
    let known =
        user.passkeys.iter().map(|one| json!({"type": "public-key", "id": URL_SAFE_NO_PAD.encode(&one.credential)}));
    Reply::ok(&json!({
        "challenge": app.tokens.challenge(app.now_ms(), draw(), Some(user.id)),
        "rp": {"name": "Usher"},
        "user": {"id": URL_SAFE_NO_PAD.encode(user.id.0.to_be_bytes()), "name": user.email, "displayName": user.name},
        "pubKeyCredParams": ALGORITHMS.map(|algorithm| json!({"type": "public-key", "alg": algorithm})),
        "excludeCredentials": known.collect::<Vec<Value>>(),
        "authenticatorSelection": {"residentKey": "required", "requireResidentKey": true, "userVerification": "required"},
        "attestation": "none",
        "timeout": ANSWER_WITHIN_MS,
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
pub(crate) async fn add(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    let user = action.caller.must_be_signed_in()?.user.id;
    let body: NewBody = action.json()?;
    let found = passwords::prove(&app, &action, user, ("this", body.password)).await?;
    let answer = &body.credential.response;
    let algorithm = answer.public_key_algorithm.and_then(|number| i16::try_from(number).ok());
    let algorithm = algorithm.filter(|number| ALGORITHMS.contains(number));
    // Signed by nobody: whoever is signed in says which key is theirs.
    let key = answer.public_key.as_deref().and_then(bytes);
    let read = read(&app, &body.credential, "webauthn.create", Some(user));
    let (Some(read), Some(key), Some(algorithm)) = (read, key, algorithm) else {
        return Err(Kind::RuleViolated.detail("this does not answer a challenge from the last five minutes"));
    };
    if !is_named(&read.more, &read.credential) {
        return Err(Kind::RuleViolated.detail("the passkey has two different ids"));
    }
    let proof = factor::prove_if_set(&app, &action, &found, body.code.as_deref()).await?;
    let command = AddPasskey {
        id: app.mint(PasskeyId::mint),
        user,
        credential: read.credential.into(),
        key: key.into(),
        algorithm,
        name: body.name,
        count: read.count,
        proof,
    };
    let answer = secret_request(&app, &action, command)?.propose(&app, None).await?;
    changed(&app, &answer, user).await
}

#[utoipa::path(delete, path = "/api/v1/account/passkeys/{passkey}", tag = "Accounts", summary = "Remove a passkey",
    responses((status = 200, description = "The account", body = AccountJson)))]
pub(crate) async fn remove(Shared(app): Shared<App>, Id(id): Id<PasskeyId>, action: Action) -> Result<Reply, Problem> {
    let user = action.caller.must_be_signed_in()?.user.id;
    action.no_body()?;
    let answer = app.propose(&action, None, RemovePasskey { user, id }).await?;
    changed(&app, &answer, user).await
}

#[utoipa::path(post, path = "/api/v1/sessions/challenge", tag = "Accounts", summary = "Start signing in with a passkey",
    description = "Returns `PublicKeyCredentialRequestOptionsJSON` for WebAuthn, valid for five minutes.",
    responses((status = 200, description = "For `navigator.credentials.get`", body = Object)))]
pub(crate) async fn challenge(Shared(app): Shared<App>, action: Action) -> Result<Reply, Problem> {
    action.no_body()?;
    let challenge = app.tokens.challenge(app.now_ms(), draw(), None);
    Reply::ok(&json!({"challenge": challenge, "userVerification": "required", "timeout": ANSWER_WITHIN_MS}))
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
pub(crate) async fn sign_in(Shared(app): Shared<App>, action: Action) -> Result<Response, Problem> {
    let PasskeyBody { credential } = action.json()?;
    let response = &credential.response;
    let refused = || {
        Kind::SignInFailed
            .detail("this passkey is not registered here, or signing in took longer than five minutes: try again")
    };
    let read = read(&app, &credential, "webauthn.get", None).ok_or_else(refused)?;
    let user = response.user_handle.as_deref().and_then(bytes).and_then(|handle| handle.try_into().ok());
    let user = UserId(u128::from_be_bytes(user.ok_or_else(refused)?));
    let signature = response.signature.as_deref().and_then(bytes).ok_or_else(refused)?;
    // One that was added a moment ago through another node counts, and one that was removed does not.
    app.cluster.linearizable().await?;
    let user = app.cluster.state().user(user).cloned().ok_or_else(refused)?;
    let passkey = user.passkeys.iter().find(|passkey| *passkey.credential == *read.credential).ok_or_else(refused)?;
    if !is_signed(passkey.algorithm, &passkey.key, &read.signed, &signature) {
        return Err(refused());
    }
    let signed = Signed { passkey: passkey.id, asked_at_ms: read.asked_at_ms, count: read.count };
    let mut response = Reply::created(&view(&app, &app.cluster.state(), &user))?.into_response();
    sessions::begin(&app, &action, (&user, Some(Proof::Passkey(signed))), &mut response).await?;
    Ok(response)
}

/// For `tests/fuzz`.
#[cfg(feature = "fuzz")]
pub(crate) mod fuzz {
    use super::{Answer, Credential, URL_SAFE_NO_PAD, is_named, read};
    use crate::app::{App, draw};
    use base64::Engine;
    use booking::ids::UserId;
    use serde_json::Value;

    /// What stands for something that this node asked for a moment ago.
    const CHALLENGE: &str = "CHALLENGE";

    /// What a browser says of its page, what a device says of itself, and what it calls its key: whether it is taken, which it
    /// only is if it was said here, to what was asked, by who unlocked the device.
    pub(crate) fn is_taken(app: &App, page: &str, device: &[u8], name: &[u8], is_new: bool) -> bool {
        let user = is_new.then_some(UserId(1));
        let challenge = app.tokens.challenge(app.now_ms(), draw(), user);
        let page = page.replace(CHALLENGE, &challenge);
        let response = Answer {
            client_data: URL_SAFE_NO_PAD.encode(&page),
            authenticator_data: URL_SAFE_NO_PAD.encode(device),
            public_key: None,
            public_key_algorithm: None,
            signature: None,
            user_handle: None,
        };
        let credential = Credential { id: URL_SAFE_NO_PAD.encode(name), response };
        let kind = if is_new { "webauthn.create" } else { "webauthn.get" };
        let Some(read) = read(app, &credential, kind, user) else { return false };
        let said: Value = serde_json::from_str(&page).unwrap_or_default();
        let field = |name: &str| said.get(name).and_then(Value::as_str).unwrap_or_default().to_owned();
        assert_eq!((field("type").as_str(), field("challenge")), (kind, challenge), "{page}");
        assert!(app.config.public_urls.contains(&field("origin").to_ascii_lowercase()), "{page}");
        assert!(device.get(32).is_some_and(|flags| flags & 5 == 5), "nobody unlocked it");
        assert!(read.signed.starts_with(device) && read.credential == name, "what is signed is what was said");
        !is_new || is_named(&read.more, &read.credential)
    }
}
