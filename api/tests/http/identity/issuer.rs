//! The OAuth and OpenID Connect issuer: consent, redeeming codes, refreshing and revoking tokens, their scopes and
//! expiry, and key rotation.

use std::sync::Arc;
use std::time::Duration;

use aws_lc_rs::digest::{SHA256, digest};
use axum::body::Body;
use axum::http::Request;
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use raft::ManualClock;
use serde_json::{Value, json};

use crate::identity::accounts::{Browser, invite_member};
use crate::support::{Node, TestResponse, id};

const VERIFIER: &str = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
const REDIRECT: &str = "https://till.example/cb?x=1";
const WALL_MS: u64 = 1_763_800_000_000;

/// The credentials of a registered OAuth client.
pub(crate) struct OAuthClient {
    pub(crate) id: String,
    pub(crate) secret: String,
}

/// Registers a client with the scopes `read` and `sell`, and creates a signing key.
pub(crate) async fn register_client(node: &Node) -> OAuthClient {
    let body = json!({"name": "Till", "redirect_uris": [REDIRECT], "logout_uris": ["https://till.example/out"],
        "scopes": ["read", "sell"], "confidential": true});
    let created = node.staff("POST", "/api/v1/clients", &body).await.expect(201);
    node.staff("POST", "/api/v1/cluster/signing-keys", &Value::Null).await.expect(201);
    OAuthClient { id: id(&created), secret: created["secret"].as_str().unwrap().to_owned() }
}

async fn first_organization(node: &Node) -> String {
    id(&node.staff("GET", "/api/v1/organizations", &Value::Null).await.expect(200)["items"][0])
}

pub(crate) async fn add_member(node: &Node, email: &str, role: &str) -> Browser {
    let organization = first_organization(node).await;
    invite_member(node, &node.key, &organization, email, role).await
}

pub(crate) fn encode_form(parameters: &[(&str, &str)]) -> String {
    serde_urlencoded::to_string(parameters).unwrap()
}

pub(crate) async fn post_form(
    node: &Node,
    path: &str,
    headers: &[(&str, &str)],
    parameters: &[(&str, &str)],
) -> TestResponse {
    let mut request =
        Request::builder().method("POST").uri(path).header("content-type", "application/x-www-form-urlencoded");
    for (name, value) in headers {
        request = request.header(*name, *value);
    }
    node.send(request.body(Body::from(encode_form(parameters))).unwrap()).await
}

/// Checks the status and returns the JSON body. For OAuth responses, whose errors are not problem documents.
#[track_caller]
pub(crate) fn expect_json(response: &TestResponse, status: u16) -> Value {
    assert_eq!(response.status, status, "{}", String::from_utf8_lossy(&response.body));
    response.json()
}

#[track_caller]
pub(crate) fn assert_oauth_error(response: &TestResponse, status: u16, error: &str) {
    assert_eq!(expect_json(response, status)["error"], error);
    assert_eq!(response.header("cache-control"), "no-store");
}

impl OAuthClient {
    pub(crate) fn authorize_params(&self) -> Vec<(&str, &str)> {
        vec![
            ("response_type", "code"),
            ("client_id", &self.id),
            ("redirect_uri", REDIRECT),
            ("scope", "openid email profile read"),
            ("state", "a b&c"),
            ("nonce", "n-1"),
            ("code_challenge", "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"),
            ("code_challenge_method", "S256"),
        ]
    }

    /// The authorization parameters with one of them replaced or added.
    pub(crate) fn authorize_params_with<'a>(&'a self, name: &'a str, value: &'a str) -> Vec<(&'a str, &'a str)> {
        let mut params: Vec<_> = self.authorize_params().into_iter().filter(|(key, _)| *key != name).collect();
        params.push((name, value));
        params
    }

    /// Submits the consent form as the user, and returns the authorization code.
    pub(crate) async fn obtain_code(&self, node: &Node, user: &Browser) -> String {
        let response = user.submit_consent(node, &self.authorize_params(), "allow").await;
        assert_eq!(response.status, 303, "{}", String::from_utf8_lossy(&response.body));
        let target = response.header("location").strip_prefix("https://till.example/cb?x=1&").unwrap();
        let query: Vec<(String, String)> = serde_urlencoded::from_str(target).unwrap();
        let query = |name: &str| query.iter().find(|(key, _)| key == name).map(|(_, value)| value.clone()).unwrap();
        assert_eq!((query("state"), query("iss")), ("a b&c".to_owned(), "http://localhost".to_owned()));
        query("code")
    }

    pub(crate) async fn request_token(&self, node: &Node, parameters: &[(&str, &str)]) -> TestResponse {
        let basic = format!("Basic {}", STANDARD.encode(format!("{}:{}", self.id, self.secret)));
        post_form(node, "/oauth/token", &[("authorization", &basic)], parameters).await
    }

    pub(crate) async fn redeem(&self, node: &Node, code: &str) -> TestResponse {
        let parameters = [
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", REDIRECT),
            ("code_verifier", VERIFIER),
        ];
        self.request_token(node, &parameters).await
    }

    pub(crate) async fn refresh(&self, node: &Node, token: &str) -> TestResponse {
        self.request_token(node, &[("grant_type", "refresh_token"), ("refresh_token", token)]).await
    }

    pub(crate) async fn post_token(&self, node: &Node, path: &str, token: &str) -> TestResponse {
        post_form(node, path, &[], &[("client_id", &self.id), ("client_secret", &self.secret), ("token", token)]).await
    }
}

impl Browser {
    pub(crate) async fn submit_consent(&self, node: &Node, params: &[(&str, &str)], decision: &str) -> TestResponse {
        let mut parameters = params.to_vec();
        parameters.push(("decision", decision));
        let headers = [("cookie", self.cookie()), ("sec-fetch-site", "same-origin")];
        post_form(node, "/oauth/authorize", &headers, &parameters).await
    }

    pub(crate) async fn open_authorize(&self, node: &Node, params: &[(&str, &str)]) -> TestResponse {
        self.request(node, "GET", &format!("/oauth/authorize?{}", encode_form(params)), &Value::Null).await
    }
}

/// A token's claims, without verifying its signature.
pub(crate) fn claims(token: &str) -> Value {
    let part = token.split('.').nth(1).unwrap();
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(part).unwrap()).unwrap()
}

pub(crate) fn str_field<'a>(value: &'a Value, name: &str) -> &'a str {
    value[name].as_str().unwrap()
}

#[tokio::test]
async fn a_token_is_limited_by_the_users_role_and_the_requested_scopes() {
    let node = Node::start().await;
    let till = register_client(&node).await;
    let ada = add_member(&node, "ada@example.org", "staff").await;
    let page = ada.open_authorize(&node, &till.authorize_params()).await;
    let html = String::from_utf8(page.body.clone()).unwrap();
    assert!(page.status == 200 && html.contains("Till") && html.contains("see what staff can see"), "{html}");
    // The client may redirect its users anywhere, and browsers apply `form-action` to those redirects too.
    let policy = page.header("content-security-policy");
    assert!(policy.contains("frame-ancestors 'none'") && !policy.contains("form-action"), "{policy}");

    let code = till.obtain_code(&node, &ada).await;
    let tokens = expect_json(&till.redeem(&node, &code).await, 200);
    assert_eq!((&tokens["token_type"], &tokens["expires_in"]), (&json!("Bearer"), &json!(600)));
    assert_eq!(tokens["scope"], "openid profile email read");
    let id_claims = claims(str_field(&tokens, "id_token"));
    assert_eq!(
        (&id_claims["aud"], &id_claims["nonce"], &id_claims["email"]),
        (&json!(till.id), &json!("n-1"), &json!("ada@example.org"))
    );
    let access = str_field(&tokens, "access_token");
    let access_claims = claims(access);
    assert_eq!(
        (&access_claims["roles"], &access_claims["organization"]),
        (&json!(["staff"]), &json!(first_organization(&node).await))
    );
    let response = node.with_token(access, "GET", "/oauth/userinfo", &Value::Null).await;
    let info = expect_json(&response, 200);
    assert_eq!((&info["sub"], &info["email_verified"]), (&access_claims["sub"], &json!(true)));

    node.with_token(access, "GET", "/api/v1/orders", &Value::Null).await.expect(200);
    // Both Ada and the client may have the scope that this route needs, but the client did not request it.
    node.with_token(access, "GET", "/api/v1/tasks", &Value::Null).await.problem(403, "role-required");
    // The user's own account is not accessible to the client.
    node.with_token(access, "GET", "/api/v1/account", &Value::Null).await.problem(401, "token-missing");
    node.with_token(access, "GET", "/api/v1/cluster", &Value::Null).await.problem(403, "role-required");
    // Consent is not asked for again in the same session.
    let again = ada.open_authorize(&node, &till.authorize_params_with("prompt", "none")).await;
    assert!(again.status == 303 && again.header("location").contains("code="), "{}", again.header("location"));

    // Removing a role takes effect at once, as does ending a session, a grant or a client.
    let user = str_field(&access_claims, "sub").to_owned();
    let path = format!("/api/v1/organizations/{}/members/{user}", first_organization(&node).await);
    node.staff("DELETE", &path, &Value::Null).await.expect(204);
    node.with_token(access, "GET", "/api/v1/orders", &Value::Null).await.problem(403, "role-required");
    let grants = ada.request(&node, "GET", "/api/v1/account/grants", &Value::Null).await.expect(200);
    assert_eq!(grants["items"][0]["client_name"], "Till");
    ada.request(&node, "POST", "/api/v1/sessions/sign-out", &Value::Null).await.expect(204);
    node.with_token(access, "GET", "/api/v1/orders", &Value::Null).await.problem(401, "token-invalid");
    assert_oauth_error(&till.refresh(&node, str_field(&tokens, "refresh_token")).await, 400, "invalid_grant");
}

#[tokio::test]
async fn refresh_tokens_rotate_and_reuse_revokes_the_grant() {
    let node = Node::start().await;
    let till = register_client(&node).await;
    let ada = add_member(&node, "ada@example.org", "staff").await;
    let first = expect_json(&till.redeem(&node, &till.obtain_code(&node, &ada).await).await, 200);
    let second = expect_json(&till.refresh(&node, str_field(&first, "refresh_token")).await, 200);
    assert_ne!(first["refresh_token"], second["refresh_token"]);
    // The response may have been lost, so a retry gets the same token and revokes nothing.
    let repeat = expect_json(&till.refresh(&node, str_field(&first, "refresh_token")).await, 200);
    assert_eq!(repeat["refresh_token"], second["refresh_token"]);
    let fewer =
        [("grant_type", "refresh_token"), ("refresh_token", str_field(&second, "refresh_token")), ("scope", "openid")];
    let third = expect_json(&till.request_token(&node, &fewer).await, 200);
    assert_eq!(third["scope"], "openid");
    node.with_token(str_field(&third, "access_token"), "GET", "/api/v1/orders", &Value::Null)
        .await
        .problem(403, "role-required");
    // Reuse of an older token means that it has leaked, so the whole grant is revoked.
    assert_oauth_error(&till.refresh(&node, str_field(&first, "refresh_token")).await, 400, "invalid_grant");
    assert_oauth_error(&till.refresh(&node, str_field(&third, "refresh_token")).await, 400, "invalid_grant");
    node.with_token(str_field(&second, "access_token"), "GET", "/api/v1/orders", &Value::Null)
        .await
        .problem(401, "token-invalid");

    let code = till.obtain_code(&node, &ada).await;
    let tokens = expect_json(&till.redeem(&node, &code).await, 200);
    assert_oauth_error(&till.redeem(&node, &code).await, 400, "invalid_grant");
    let ended = node.with_token(str_field(&tokens, "access_token"), "GET", "/api/v1/orders", &Value::Null).await;
    ended.problem(401, "token-invalid");
}

#[tokio::test]
async fn authorization_redirects_only_to_registered_uris() {
    let node = Node::start().await;
    let till = register_client(&node).await;
    let ada = add_member(&node, "ada@example.org", "staff").await;
    for (name, value) in [
        ("redirect_uri", "https://till.example/cb"),
        ("redirect_uri", "https://evil.example/cb?x=1"),
        ("redirect_uri", ""),
        ("client_id", "cli_00000000000000000000000009"),
        ("client_id", "somebody"),
    ] {
        let response = ada.open_authorize(&node, &till.authorize_params_with(name, value)).await;
        assert!(response.status == 400 && response.header("location").is_empty(), "{name} {value}");
    }
    for (name, value, error) in [
        ("response_type", "token", "unsupported_response_type"),
        ("code_challenge_method", "plain", "invalid_request"),
        ("code_challenge", "short", "invalid_request"),
        ("scope", "openid catalogue", "invalid_scope"),
        ("scope", "nothing", "invalid_scope"),
        ("request", "x", "request_not_supported"),
        ("response_mode", "fragment", "invalid_request"),
    ] {
        let response = ada.open_authorize(&node, &till.authorize_params_with(name, value)).await;
        let target = response.header("location");
        assert!(target.starts_with(REDIRECT) && target.contains(&format!("error={error}")), "{name}: {target}");
        assert!(target.contains("state=a+b%26c"), "{target}");
    }
    let denied = ada.submit_consent(&node, &till.authorize_params(), "deny").await;
    assert!(denied.header("location").contains("error=access_denied"));
    // Consent cannot be given from another site, or without being signed in.
    let mut allow = till.authorize_params();
    allow.push(("decision", "allow"));
    let headers = [("cookie", ada.cookie()), ("sec-fetch-site", "cross-site")];
    let foreign = post_form(&node, "/oauth/authorize", &headers, &allow).await;
    assert!(foreign.status == 400 && foreign.header("location").is_empty());
    let anonymous = post_form(&node, "/oauth/authorize", &[], &allow).await;
    assert!(anonymous.status == 303 && anonymous.header("location").starts_with("/account?next="));
    let path = format!("/oauth/authorize?{}", encode_form(&till.authorize_params_with("prompt", "login")));
    let sign_in = node.buyer("GET", &path, &Value::Null).await;
    assert!(
        sign_in.status == 303 && sign_in.header("location").starts_with("/account?again=1&next=%2Foauth%2Fauthorize")
    );
    assert!(!sign_in.header("location").contains("prompt"), "once is enough");
    let path = format!("/oauth/authorize?{}", encode_form(&till.authorize_params_with("prompt", "none")));
    let silent = node.buyer("GET", &path, &Value::Null).await;
    assert!(silent.header("location").contains("error=login_required"));
    let consent = ada.open_authorize(&node, &till.authorize_params_with("prompt", "none")).await;
    assert!(consent.header("location").contains("error=consent_required"));
    let old = ada.open_authorize(&node, &till.authorize_params_with("max_age", "0")).await;
    assert!(old.status == 200 || old.header("location").starts_with("/account?again=1"));
    let body = json!({"name": "Bad", "redirect_uris": ["http://till.example/cb"], "confidential": false});
    node.staff("POST", "/api/v1/clients", &body).await.problem(422, "rule-violated");
}

#[tokio::test]
async fn a_code_is_bound_to_its_client_verifier_and_redirect_uri() {
    let node = Node::start().await;
    let till = register_client(&node).await;
    let body = json!({"name": "Other", "redirect_uris": [REDIRECT], "scopes": [], "confidential": false});
    let created = node.staff("POST", "/api/v1/clients", &body).await.expect(201);
    assert!(created.get("secret").is_none());
    let other = id(&created);
    let ada = add_member(&node, "ada@example.org", "staff").await;
    let code = till.obtain_code(&node, &ada).await;
    let redeem = |verifier: &'static str, redirect: &'static str| {
        let code = code.clone();
        let (till, node) = (&till, &node);
        async move {
            let parameters = [
                ("grant_type", "authorization_code"),
                ("code", code.as_str()),
                ("redirect_uri", redirect),
                ("code_verifier", verifier),
            ];
            till.request_token(node, &parameters).await
        }
    };
    assert_oauth_error(&redeem("aBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk", REDIRECT).await, 400, "invalid_grant");
    assert_oauth_error(&redeem("short", REDIRECT).await, 400, "invalid_request");
    assert_oauth_error(&redeem(VERIFIER, "https://till.example/cb").await, 400, "invalid_grant");
    let stolen = [
        ("grant_type", "authorization_code"),
        ("code", &code),
        ("redirect_uri", REDIRECT),
        ("code_verifier", VERIFIER),
        ("client_id", &other),
    ];
    assert_oauth_error(&post_form(&node, "/oauth/token", &[], &stolen).await, 400, "invalid_grant");
    assert_oauth_error(&till.redeem(&node, "uac_nonsense").await, 400, "invalid_grant");
    let wrong = OAuthClient { id: till.id.clone(), secret: "ucs_wrong".to_owned() };
    let response = wrong.redeem(&node, &code).await;
    assert_oauth_error(&response, 401, "invalid_client");
    assert!(response.header("www-authenticate").starts_with("Basic"));
    // A confidential client must send its secret.
    let bare = [("grant_type", "authorization_code"), ("code", &code), ("client_id", &till.id)];
    assert_oauth_error(&post_form(&node, "/oauth/token", &[], &bare).await, 401, "invalid_client");
    let twice = [("grant_type", "refresh_token"), ("grant_type", "refresh_token"), ("client_id", &other)];
    assert_oauth_error(&post_form(&node, "/oauth/token", &[], &twice).await, 400, "invalid_request");
    assert_oauth_error(&till.request_token(&node, &[("grant_type", "password")]).await, 400, "unsupported_grant_type");
    // None of these failures has used up the code.
    expect_json(&till.redeem(&node, &code).await, 200);
}

#[tokio::test]
async fn client_credentials_act_for_the_clients_own_organization() {
    let node = Node::start().await;
    let till = register_client(&node).await;
    let client_tokens = expect_json(&till.request_token(&node, &[("grant_type", "client_credentials")]).await, 200);
    assert_eq!(
        (&client_tokens["scope"], client_tokens.get("refresh_token"), client_tokens.get("id_token")),
        (&json!("read sell"), None, None)
    );
    let access = str_field(&client_tokens, "access_token").to_owned();
    node.with_token(&access, "GET", "/api/v1/tasks", &Value::Null).await.expect(200);
    node.with_token(&access, "POST", "/api/v1/venues", &json!({"name": "V", "zone": "UTC"}))
        .await
        .problem(403, "role-required");
    let less =
        expect_json(&till.request_token(&node, &[("grant_type", "client_credentials"), ("scope", "read")]).await, 200);
    let less = str_field(&less, "access_token");
    node.with_token(less, "GET", "/api/v1/tasks", &Value::Null).await.problem(403, "role-required");
    let more = [("grant_type", "client_credentials"), ("scope", "read catalogue")];
    assert_oauth_error(&till.request_token(&node, &more).await, 400, "invalid_scope");
    assert_oauth_error(&node.with_token(&access, "GET", "/oauth/userinfo", &Value::Null).await, 401, "invalid_token");

    assert_eq!(expect_json(&till.post_token(&node, "/oauth/introspect", &access).await, 200)["active"], true);
    assert_oauth_error(&till.post_token(&node, "/oauth/revoke", &access).await, 400, "unsupported_token_type");
    let ada = add_member(&node, "ada@example.org", "staff").await;
    let tokens = expect_json(&till.redeem(&node, &till.obtain_code(&node, &ada).await).await, 200);
    let active =
        expect_json(&till.post_token(&node, "/oauth/introspect", str_field(&tokens, "refresh_token")).await, 200);
    assert_eq!((&active["active"], &active["client_id"]), (&json!(true), &json!(till.id)));
    // Another organization's client can neither introspect nor revoke our tokens, and its own tokens show none of our
    // data.
    let created = node.staff("POST", "/api/v1/organizations", &json!({"name": "Other"})).await.expect(201);
    let body = json!({"name": "Spy", "scopes": ["read"], "confidential": true});
    let spy = node.with_token(str_field(&created, "key"), "POST", "/api/v1/clients", &body).await.expect(201);
    let spy = OAuthClient { id: id(&spy), secret: str_field(&spy, "secret").to_owned() };
    for token in [str_field(&tokens, "refresh_token"), str_field(&tokens, "access_token"), &access, "nonsense"] {
        assert_eq!(
            expect_json(&spy.post_token(&node, "/oauth/introspect", token).await, 200),
            json!({"active": false})
        );
        assert_eq!(spy.post_token(&node, "/oauth/revoke", token).await.status, 200);
    }
    node.with_token(str_field(&created, "key"), "GET", &format!("/api/v1/clients/{}", till.id), &Value::Null)
        .await
        .expect(404);
    let foreign = expect_json(&spy.request_token(&node, &[("grant_type", "client_credentials")]).await, 200);
    let list =
        node.with_token(str_field(&foreign, "access_token"), "GET", "/api/v1/orders", &Value::Null).await.expect(200);
    assert_eq!(list["items"], json!([]));

    expect_json(&till.post_token(&node, "/oauth/introspect", str_field(&tokens, "access_token")).await, 200);
    assert_eq!(till.post_token(&node, "/oauth/revoke", str_field(&tokens, "refresh_token")).await.status, 200);
    let ended = node.with_token(str_field(&tokens, "access_token"), "GET", "/api/v1/orders", &Value::Null).await;
    ended.problem(401, "token-invalid");
    node.staff("DELETE", &format!("/api/v1/clients/{}", till.id), &Value::Null).await.expect(204);
    node.with_token(&access, "GET", "/api/v1/tasks", &Value::Null).await.problem(401, "token-invalid");
}

/// RFC 8725: only a token that one of our keys signed as an access token is accepted.
#[tokio::test]
async fn forged_tokens_are_rejected() {
    let node = Node::start().await;
    let till = register_client(&node).await;
    let client_tokens = expect_json(&till.request_token(&node, &[("grant_type", "client_credentials")]).await, 200);
    let good = str_field(&client_tokens, "access_token").to_owned();
    let (head, rest) = good.split_once('.').unwrap();
    let (body, signature) = rest.split_once('.').unwrap();
    let keys = node.buyer("GET", "/.well-known/jwks.json", &Value::Null).await.expect(200);
    let kid = str_field(&keys["keys"][0], "kid").to_owned();
    let modulus = URL_SAFE_NO_PAD.decode(str_field(&keys["keys"][0], "n")).unwrap();
    let encode = |value: &Value| URL_SAFE_NO_PAD.encode(value.to_string());
    let mut payload = claims(&good);
    let unsigned = format!("{}.{body}.", encode(&json!({"alg": "none", "typ": "at+jwt", "kid": kid})));
    // Algorithm confusion: the public key is used as an HMAC secret.
    let mut header = Header::new(Algorithm::HS256);
    (header.typ, header.kid) = (Some("at+jwt".to_owned()), Some(kid.clone()));
    let confused = jsonwebtoken::encode(&header, &payload, &EncodingKey::from_secret(&modulus).unwrap()).unwrap();
    payload["scope"] = json!("read sell keys cluster");
    let changed = format!("{head}.{}.{signature}", encode(&payload));
    let other_kid = encode(&json!({"alg": "RS256", "typ": "at+jwt", "kid": "sgk_00000000000000000000000009"}));
    let no_kid = encode(&json!({"alg": "RS256", "typ": "at+jwt"}));
    let embedded =
        encode(&json!({"alg": "RS256", "typ": "at+jwt", "kid": kid, "jku": "https://evil.example/jwks.json"}));
    let bad = [
        unsigned,
        confused,
        changed,
        format!("{other_kid}.{body}.{signature}"),
        format!("{no_kid}.{body}.{signature}"),
        format!("{embedded}.{body}.{signature}"),
        format!("{head}.{body}.{}", &signature[..signature.len() - 2]),
        format!("{head}.{body}"),
        "eyJ".to_owned(),
        format!("eyJ{}", "A".repeat(8_000)),
    ];
    for token in &bad {
        node.with_token(token, "GET", "/api/v1/orders", &Value::Null).await.problem(401, "token-invalid");
    }
    // A token that is signed with the same keys but for another issuer and audience, as when the cluster had a
    // different URL.
    let elsewhere = node.reconfigured(|config| config.public_urls = vec!["http://elsewhere".to_owned()]);
    let theirs = expect_json(&till.request_token(&elsewhere, &[("grant_type", "client_credentials")]).await, 200);
    let theirs = str_field(&theirs, "access_token");
    elsewhere.with_token(theirs, "GET", "/api/v1/orders", &Value::Null).await.expect(200);
    node.with_token(theirs, "GET", "/api/v1/orders", &Value::Null).await.problem(401, "token-invalid");
    // An ID token identifies a user but grants no access.
    let ada = add_member(&node, "ada@example.org", "staff").await;
    let tokens = expect_json(&till.redeem(&node, &till.obtain_code(&node, &ada).await).await, 200);
    let id_token = str_field(&tokens, "id_token");
    node.with_token(id_token, "GET", "/api/v1/orders", &Value::Null).await.problem(401, "token-invalid");
    node.with_token(&good, "GET", "/api/v1/orders", &Value::Null).await.expect(200);
}

#[tokio::test]
async fn key_rotation_invalidates_no_token_early() {
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let node = Node::start_at(clock.clone()).await;
    let till = register_client(&node).await;
    clock.advance(1);
    let kid = |token: &str| {
        let head = URL_SAFE_NO_PAD.decode(token.split('.').next().unwrap()).unwrap();
        serde_json::from_slice::<Value>(&head).unwrap()["kid"].as_str().unwrap().to_owned()
    };
    let new_token = async || {
        str_field(
            &expect_json(&till.request_token(&node, &[("grant_type", "client_credentials")]).await, 200),
            "access_token",
        )
        .to_owned()
    };
    let published = async || {
        let response = node.buyer("GET", "/.well-known/jwks.json", &Value::Null).await;
        assert_eq!(response.header("cache-control"), "public, max-age=300");
        let keys = response.expect(200);
        keys["keys"].as_array().unwrap().iter().map(|key| str_field(key, "kid").to_owned()).collect::<Vec<_>>()
    };
    let status_with =
        async |token: &str| node.with_token(token, "GET", "/api/v1/orders", &Value::Null).await.status.as_u16();
    let before = new_token().await;
    node.staff("POST", "/api/v1/cluster/signing-keys", &Value::Null).await.expect(201);
    node.staff("POST", "/api/v1/cluster/signing-keys", &Value::Null).await.problem(409, "conflict");
    let both = published().await;
    assert_eq!((both.len(), kid(&before), kid(&new_token().await)), (2, both[0].clone(), both[0].clone()));
    clock.advance(899_000);
    let last = new_token().await;
    assert_eq!((kid(&last), status_with(&before).await), (both[0].clone(), 401), "ten minutes are over");
    clock.advance(1_000);
    let after = new_token().await;
    assert_eq!((kid(&after), status_with(&last).await, status_with(&after).await), (both[1].clone(), 200, 200));
    clock.advance(598_000);
    assert_eq!(status_with(&last).await, 200);
    let keys = node.staff("GET", "/api/v1/cluster/signing-keys", &Value::Null).await.expect(200);
    assert_eq!((&keys["items"][0]["signs"], &keys["items"][1]["signs"]), (&json!(false), &json!(true)));
    clock.advance(62_000);
    // Send a command so that cluster time advances. Any command would do.
    node.staff("POST", "/api/v1/cluster/signing-keys", &Value::Null).await.expect(201);
    assert!(!published().await.contains(&both[0]));
    assert_eq!(status_with(&after).await, 401);
}

#[tokio::test]
async fn an_old_signing_key_is_rotated_automatically() {
    let clock = Arc::new(ManualClock::new(WALL_MS));
    let node = Node::start_with_config(clock.clone(), |config| config.signing_key_age = Duration::from_hours(24)).await;
    register_client(&node).await;
    let keys = || node.cluster.state().signing_keys().count();
    clock.advance(24 * 3_600_000 + 1);
    assert_eq!(keys(), 1);
    let _serving = node.serve().await;
    loop {
        let next = node.cluster.applied() + 1;
        if keys() > 1 {
            break;
        }
        node.cluster.wait_applied(next, Duration::from_secs(20)).await.unwrap();
    }
}

#[tokio::test]
async fn logout_by_a_client_needs_an_id_token_hint() {
    let node = Node::start().await;
    let till = register_client(&node).await;
    let ada = add_member(&node, "ada@example.org", "staff").await;
    let tokens = expect_json(&till.redeem(&node, &till.obtain_code(&node, &ada).await).await, 200);
    let hint = str_field(&tokens, "id_token");
    let logout = async |parameters: &[(&str, &str)]| {
        ada.request(&node, "GET", &format!("/oauth/logout?{}", encode_form(parameters)), &Value::Null).await
    };
    let without_hint = logout(&[("client_id", &till.id)]).await;
    assert_eq!((without_hint.status.as_u16(), without_hint.header("location")), (303, "/account"));
    let evil = logout(&[("id_token_hint", hint), ("post_logout_redirect_uri", "https://evil.example/")]).await;
    assert_eq!((evil.status.as_u16(), evil.header("location")), (400, ""));
    ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.expect(200);
    let target = "https://till.example/out";
    let gone = logout(&[("id_token_hint", hint), ("post_logout_redirect_uri", target), ("state", "s")]).await;
    assert_eq!((gone.status.as_u16(), gone.header("location")), (303, "https://till.example/out?state=s"));
    assert!(gone.header("set-cookie").contains("Max-Age=0"));
    ada.request(&node, "GET", "/api/v1/account", &Value::Null).await.problem(401, "token-missing");
    let ended = node.with_token(str_field(&tokens, "access_token"), "GET", "/api/v1/orders", &Value::Null).await;
    ended.problem(401, "token-invalid");
}

#[tokio::test]
async fn discovery_lists_the_endpoints_and_clients_can_be_managed() {
    let node = Node::start().await;
    let discovery = node.buyer("GET", "/.well-known/openid-configuration", &Value::Null).await.expect(200);
    assert_eq!(discovery["issuer"], "http://localhost");
    assert_eq!(discovery["response_types_supported"], json!(["code"]));
    let document = node.buyer("GET", "/api/v1/openapi.json", &Value::Null).await.expect(200);
    for name in ["authorization", "token", "userinfo", "revocation", "introspection", "end_session"] {
        let path = str_field(&discovery, &format!("{name}_endpoint")).strip_prefix("http://localhost").unwrap();
        assert!(document["paths"].get(path).is_some(), "{path}");
    }
    // The code verifier from RFC 7636, appendix B.
    let hash = digest(&SHA256, VERIFIER.as_bytes());
    assert_eq!(URL_SAFE_NO_PAD.encode(hash), "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM");
    // There is no signing key until tokens are needed, so the first client's first request may have to be retried.
    let keys = node.buyer("GET", "/.well-known/jwks.json", &Value::Null).await.expect(200);
    assert_eq!(keys["keys"], json!([]));
    let body = json!({"name": "Till", "scopes": ["read"], "confidential": true});
    let created = node.staff("POST", "/api/v1/clients", &body).await.expect(201);
    let till = OAuthClient { id: id(&created), secret: str_field(&created, "secret").to_owned() };
    let early = till.request_token(&node, &[("grant_type", "client_credentials")]).await;
    assert_oauth_error(&early, 503, "temporarily_unavailable");
    assert_eq!(early.header("retry-after"), "1");
    // A client is returned without its secret, and a patch changes only the fields that it names.
    let path = format!("/api/v1/clients/{}", till.id);
    let read = node.staff("GET", &path, &Value::Null).await;
    assert!(read.expect(200).get("secret").is_none());
    let changed = node.staff("PATCH", &path, &json!({"name": "Desk"})).await.expect(200);
    assert_eq!((&changed["name"], &changed["scopes"]), (&json!("Desk"), &json!(["read"])));
    let old = [("authorization", format!("Bearer {}", node.key)), ("if-match", read.header("etag").to_owned())];
    let old: Vec<(&str, &str)> = old.iter().map(|(name, value)| (*name, value.as_str())).collect();
    node.request("PATCH", &path, &old, &json!({"name": "Late"})).await.problem(412, "precondition-failed");
}
