//! A program, a user who lets it act for her, and whatever either could show, for `tests/fuzz`.

use axum::http::{HeaderMap, HeaderValue, header};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::accounts::Role;
use booking::command::{Actor, Authorize, BeginSession, CreateClient, FollowLink, Invite, RedeemCode};
use booking::ids::{ClientId, GrantId, LinkId, OrganizationId, SessionId, UserId};
use booking::issuer::{ClientDetails, CodeTerms, Granted};
use booking::keys::Scope;
use booking::{Command, Reply, Request};
use jsonwebtoken::Algorithm;

use super::{access, identity, ring, token};
use crate::Api;
use crate::app::App;
use crate::caller::Caller;
use crate::problem::Kind;
use crate::tokens::secret_hash;

/// To where the program has users sent back, and to where when they have signed out.
pub const REDIRECT: &str = "https://till.example/cb";
/// See [`REDIRECT`].
pub const SIGNED_OUT: &str = "https://till.example/out";
/// Of RFC 7636, appendix B.
pub const VERIFIER: &str = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
/// The same, hashed.
pub const CHALLENGE: &str = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";
const CLIENT: ClientId = ClientId(1);
const USER: UserId = UserId(1);

async fn must(app: &App, command: Command) -> Reply {
    let request = Request::of_node(command);
    match app.cluster.propose(None, request).await.map(|answer| answer.outcome) {
        Ok(Ok(reply)) => reply,
        other => panic!("{other:?}"),
    }
}

/// Makes both on a node, and a key that signs; returns the program's id and secret.
pub async fn acquaint(api: &Api) -> (String, String) {
    let app = &api.app;
    let organization = app.cluster.state().organizations().next().map_or(OrganizationId(0), |of| of.id);
    let (link, email) = (LinkId(1), "ada@example.org".into());
    must(app, Command::Invite(Invite { id: link, organization, email, role: Role::Staff })).await;
    let (name, password) = (Some("Ada".into()), Some("no hash of anything".into()));
    must(app, Command::FollowLink(Box::new(FollowLink { link, user: USER, name, password }))).await;
    let details = ClientDetails {
        name: "Till".into(),
        redirect_uris: vec![REDIRECT.into()],
        logout_uris: vec![SIGNED_OUT.into()],
        scopes: vec![Scope::Read, Scope::Sell],
    };
    let secret = app.tokens.client(CLIENT);
    let create = CreateClient { id: CLIENT, organization, secret: Some(secret_hash(&secret)), details };
    must(app, Command::CreateClient(Box::new(create))).await;
    assert!(ring::rotate(app, Actor::Node).await.is_ok(), "a key that signs");
    (CLIENT.to_string(), secret)
}

async fn begin(app: &App) -> SessionId {
    let password_at = app.cluster.state().user(USER).map_or(0, |user| user.password_at);
    let id = app.mint(SessionId::mint);
    must(app, Command::BeginSession(BeginSession { id, user: USER, password_at, device: "".into(), proof: None }))
        .await;
    id
}

/// What her browser shows when she has just signed in.
pub async fn session(api: &Api) -> String {
    api.app.tokens.session(begin(&api.app).await)
}

async fn authorize(app: &App) -> GrantId {
    let (id, session) = (app.mint(GrantId::mint), begin(app).await);
    let challenge = token::challenge(CHALLENGE).unwrap_or_default();
    let terms = CodeTerms { challenge, redirect: token::sha256(REDIRECT), nonce: None };
    let granted = vec![Granted::Identity, Granted::Scope(Scope::Read)];
    must(app, Command::Authorize(Box::new(Authorize { id, client: CLIENT, session, granted, terms }))).await;
    id
}

/// A code that nobody has redeemed.
pub async fn code(api: &Api) -> String {
    api.app.tokens.code(authorize(&api.app).await)
}

/// A refresh token that nobody has used.
pub async fn refresh_token(api: &Api) -> String {
    let app = &api.app;
    let id = authorize(app).await;
    let (challenge, redirect) = (token::sha256(VERIFIER), token::sha256(REDIRECT));
    must(app, Command::RedeemCode(RedeemCode { id, client: CLIENT, challenge, redirect })).await;
    app.tokens.refresh(id, 0)
}

/// An access token and an ID token.
pub async fn tokens(api: &Api) -> [String; 2] {
    let app = &api.app;
    let session = begin(app).await;
    let state = app.cluster.state();
    let user = state.user(USER).cloned();
    let organization = state.client(CLIENT).map_or(OrganizationId(0), |client| client.organization);
    drop(state);
    let sub = CLIENT.to_string();
    let subject = access::Subject { sub, client: CLIENT, organization, roles: Vec::new(), grant: None };
    let access = access::make(app, subject, &[Granted::Scope(Scope::Read)]);
    let identity = user.map(|user| {
        let sign_in = identity::SignIn { user: &user, session };
        identity::make(app, CLIENT, &sign_in, (&[Granted::Identity, Granted::Email], Some("nonce")))
    });
    match (access, identity) {
        (Ok(access), Some(Ok(identity))) => [access, identity],
        _ => panic!("no tokens can be made"),
    }
}

/// Whether a text is taken for an access token of this node's, and whether for an ID token, however old.
pub fn is_taken(api: &Api, text: &str) -> [bool; 2] {
    let access = access::verify(&api.app, text).map_or_else(|problem| problem.kind() == Kind::TokenExpired, |_| true);
    [access, identity::read(&api.app, text, CLIENT).is_some()]
}

/// Any header and claims with a right signature, which no node would make; `KID` is the name of the key that signs.
pub fn signed(api: &Api, header: &str, claims: &[u8]) -> String {
    let Ok((id, key)) = api.app.ring.must_sign(&api.app) else { panic!("no key signs") };
    let header = header.replace("KID", &id.to_string());
    let text = format!("{}.{}", URL_SAFE_NO_PAD.encode(header), URL_SAFE_NO_PAD.encode(claims));
    match jsonwebtoken::crypto::sign(text.as_bytes(), &key, Algorithm::RS256) {
        Ok(signature) => format!("{text}.{signature}"),
        Err(error) => panic!("{error}"),
    }
}

/// Whether somebody is signed in by these `Cookie` headers.
pub async fn signs_in(api: &Api, cookies: &[&[u8]]) -> bool {
    let mut headers = HeaderMap::new();
    for value in cookies.iter().filter_map(|value| HeaderValue::from_bytes(value).ok()) {
        headers.append(header::COOKIE, value);
    }
    Caller::of_session(&api.app, &headers).await.is_ok_and(|caller| caller.signed_in().is_some())
}
