//! `/oauth/authorize`: asks a user whether a client may act for them (RFC 6749 section 4.1, RFC 7636 with S256 only,
//! RFC 9207). Users are only ever sent to an address that the client has registered, which must match exactly.

use std::sync::Arc;

use axum::extract::State as Shared;
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use booking::accounts::Session;
use booking::audit::Origin;
use booking::command::{Actor, Authorize};
use booking::ids::{ClientId, GrantId};
use booking::issuer::{Client, CodeTerms, Granted, Stage};
use booking::{Request, limits};
use utoipa::ToSchema;

use super::form::{Form, Parameters, Refusal, unkept, with_query};
use super::page::{self, Asking};
use super::targets::is_registered;
use super::token::{challenge, sha256};
use super::{access, issuer};
use crate::action::is_same_origin;
use crate::app::App;
use crate::caller::{Caller, SignedIn};
use crate::idempotency;

/// Characters of `state`, which is only sent back.
const STATE_CHARS_MAX: usize = 2_000;
/// A parameter of our own, in place of `prompt=login` and `max_age` once the user was sent to sign in for their sake: the moment
/// of that, in ms of cluster time. The program finds when it was in the ID token (`auth_time`).
const SIGNED_IN_SINCE: &str = "signed_in_since";

/// What a program asks for, as far as it can be told to it.
struct Asked {
    client: Arc<Client>,
    redirect: String,
    parameters: Parameters,
}

/// What it asks for, understood.
struct Understood {
    granted: Vec<Granted>,
    terms: CodeTerms,
    prompt: Prompt,
    max_age_s: Option<u64>,
    /// See [`SIGNED_IN_SINCE`].
    since_ms: Option<u64>,
}

impl Understood {
    /// Whether the user signed in as lately as the program wants it.
    fn takes(&self, session: &Session, now_ms: u64) -> bool {
        let is_young = |s: u64| session.began_at_ms.saturating_add(s.saturating_mul(1_000)) >= now_ms;
        !self.prompt.login
            && self.max_age_s.is_none_or(is_young)
            && self.since_ms.is_none_or(|since_ms| session.began_at_ms >= since_ms)
    }
}

/// What `prompt` names: a set of words (OpenID Connect Core section 3.1.2.1).
#[derive(Clone, Copy, Default)]
struct Prompt {
    /// Ask nothing; alone.
    none: bool,
    /// Have the user sign in anew.
    login: bool,
    /// Ask, though the same was granted in this session.
    consent: bool,
}

impl Prompt {
    fn read(text: &str) -> Result<Self, Refusal> {
        let mut prompt = Self::default();
        for word in text.split(' ').filter(|word| !word.is_empty()) {
            match word {
                "none" => prompt.none = true,
                "login" | "select_account" => prompt.login = true,
                "consent" => prompt.consent = true,
                _ => {
                    return Err(Refusal::new(
                        "invalid_request",
                        "prompt must be none, or a combination of login and consent",
                    ));
                }
            }
        }
        if prompt.none && (prompt.login || prompt.consent) {
            return Err(Refusal::new("invalid_request", "prompt cannot combine none with anything else"));
        }
        Ok(prompt)
    }
}

impl Asked {
    /// Who asks, and to where the user goes back: before both are sure, nobody is sent anywhere.
    async fn read(app: &App, parameters: Parameters) -> Result<Self, Response> {
        let wrong = |why: &str| page::wrong(why);
        let id: Option<ClientId> = parameters.get("client_id").and_then(|id| id.parse().ok());
        let id = id.ok_or_else(|| wrong("It does not say which app sent you"))?;
        let found = app.find(|state| state.client(id).cloned()).await.map_err(IntoResponse::into_response)?;
        let client = found.ok_or_else(|| wrong("The app that sent you is not registered here"))?;
        let redirect = parameters.get("redirect_uri").ok_or_else(|| wrong("It does not say where to return to"))?;
        if !is_registered(&client.details.redirect_uris, redirect) {
            return Err(wrong("It would send you to an address that the app has not registered"));
        }
        let redirect = redirect.to_owned();
        Ok(Self { client, redirect, parameters })
    }

    fn understand(&self) -> Result<Understood, Refusal> {
        let refuse = |error, why: &'static str| Err(Refusal::new(error, why));
        let parameters = &self.parameters;
        if parameters.get("state").is_some_and(|state| state.len() > STATE_CHARS_MAX) {
            return refuse("invalid_request", "state is too long");
        }
        if parameters.must("response_type")? != "code" {
            return refuse("unsupported_response_type", "response_type must be code");
        }
        for unknown in ["request", "request_uri"] {
            if parameters.get(unknown).is_some() {
                let error = if unknown == "request" { "request_not_supported" } else { "request_uri_not_supported" };
                return refuse(error, "send the parameters individually");
            }
        }
        if parameters.get("response_mode").is_some_and(|mode| mode != "query") {
            return refuse("invalid_request", "response_mode must be query");
        }
        if parameters.get("code_challenge_method") != Some("S256") {
            return refuse("invalid_request", "code_challenge_method must be S256");
        }
        let Some(challenge) = challenge(parameters.must("code_challenge")?) else {
            return refuse("invalid_request", "code_challenge must be 43 characters of base64url");
        };
        // What nobody knows is left out; what the program may not ask for is refused.
        let granted = access::read(parameters.get("scope").unwrap_or_default());
        let foreign = |one: &&Granted| matches!(one, Granted::Scope(s) if !self.client.details.scopes.contains(s));
        if let Some(one) = granted.iter().find(foreign) {
            return Err(Refusal::new("invalid_scope", format!("this client is not allowed to request {}", one.name())));
        }
        if granted.is_empty() {
            return refuse("invalid_scope", "scope contains no known scope");
        }
        let nonce = parameters.get("nonce");
        if nonce.is_some_and(|nonce| nonce.len() > limits::NONCE_BYTES_MAX) {
            return refuse("invalid_request", "nonce is too long");
        }
        let prompt = Prompt::read(parameters.get("prompt").unwrap_or_default())?;
        let number = |name: &'static str| {
            let read = |text: &str| text.parse::<u64>();
            let wrong = |_| Refusal::new("invalid_request", format!("{name} must be a number"));
            parameters.get(name).map(read).transpose().map_err(wrong)
        };
        let (max_age_s, since_ms) = (number("max_age")?, number(SIGNED_IN_SINCE)?);
        let nonce = nonce.map(Into::into);
        let terms = CodeTerms { challenge, redirect: sha256(&self.redirect), nonce };
        Ok(Understood { granted, terms, prompt, max_age_s, since_ms })
    }

    /// Sends the user to sign in, and then back here.
    fn sign_in(&self, app: &App, understood: &Understood) -> Response {
        // Signing in once is what was asked for: not again when the user comes back here.
        let since = (understood.prompt.login || understood.max_age_s.is_some()).then(|| app.now_ms().to_string());
        let since = since.or_else(|| understood.since_ms.map(|ms| ms.to_string()));
        let prompt = understood.prompt.consent.then_some("consent");
        let changed = [("prompt", prompt), ("max_age", None), (SIGNED_IN_SINCE, since.as_deref())];
        let next = format!("/oauth/authorize?{}", self.parameters.changed(&changed));
        go(&with_query("/account", &[("again", "1"), ("next", &next)]))
    }

    /// Sends the user back.
    fn back(&self, app: &App, says: &[(&str, &str)]) -> Response {
        let mut query = says.to_vec();
        query.extend(self.parameters.get("state").map(|state| ("state", state)));
        query.push(("iss", issuer(app)));
        go(&with_query(&self.redirect, &query))
    }

    fn refused(&self, app: &App, refusal: &Refusal) -> Response {
        self.back(app, &[("error", refusal.error), ("error_description", &refusal.why)])
    }
}

/// Sends the browser somewhere, by GET.
pub(super) fn go(target: &str) -> Response {
    let Ok(target) = HeaderValue::try_from(target) else {
        return page::wrong("The app's return address cannot be used");
    };
    let mut response = StatusCode::SEE_OTHER.into_response();
    unkept(response.headers_mut());
    response.headers_mut().insert(header::LOCATION, target);
    response.headers_mut().insert(header::REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    response
}

/// Who is signed in by the session's cookie alone.
async fn signed_in(app: &App, headers: &HeaderMap) -> Option<SignedIn> {
    Caller::of_session(app, headers).await.ok()?.signed_in().cloned()
}

#[utoipa::path(get, path = "/oauth/authorize", tag = "Tokens", summary = "Ask the user for authorization",
    description = "The authorization endpoint of OpenID Connect, opened in a browser: `response_type=code` with PKCE \
        (`S256`).",
    params(("client_id" = String, Query), ("redirect_uri" = String, Query), ("response_type" = String, Query),
        ("scope" = String, Query), ("code_challenge" = String, Query), ("code_challenge_method" = String, Query),
        ("state" = Option<String>, Query), ("nonce" = Option<String>, Query), ("prompt" = Option<String>, Query),
        ("max_age" = Option<u64>, Query)),
    responses((status = 200, description = "A page that asks the user", body = String, content_type = "text/html"),
        (status = 303, description = "To the sign-in page, or back to the client"),
        (status = 400, description = "An error page", body = String, content_type = "text/html")))]
pub(crate) async fn ask(Shared(app): Shared<App>, uri: Uri, headers: HeaderMap) -> Response {
    let parameters = match Parameters::read(uri.query().unwrap_or_default()) {
        Ok(parameters) => parameters,
        Err(refusal) => return page::wrong(&refusal.why),
    };
    let asked = match Asked::read(&app, parameters).await {
        Ok(asked) => asked,
        Err(response) => return response,
    };
    let understood = match asked.understand() {
        Ok(understood) => understood,
        Err(refusal) => return asked.refused(&app, &refusal),
    };
    let who = signed_in(&app, &headers).await;
    let session = who.as_ref().and_then(|who| app.cluster.state().session(who.session).cloned());
    let session = session.filter(|session| understood.takes(session, app.now_ms()));
    let (Some(who), Some(session)) = (who, session) else {
        if understood.prompt.none {
            return asked.refused(
                &app,
                &Refusal::new("login_required", "the user is not signed in, or signed in too long ago"),
            );
        }
        return asked.sign_in(&app, &understood);
    };
    // Another program on the same machine may take a redirect that is no web address: it must not get in unseen (RFC 8252,
    // section 8.6).
    let is_itself = asked.client.secret.is_some() || asked.redirect.starts_with("https://");
    let known = is_itself && {
        let state = app.cluster.state();
        state.grants_of_session(session.id).any(|grant| {
            grant.client == asked.client.id
                && matches!(grant.stage, Stage::Live { .. })
                && understood.granted.iter().all(|one| grant.granted.contains(one))
        })
    };
    if known && !understood.prompt.consent {
        return allow(&app, &asked, understood, (&who, None)).await;
    }
    if understood.prompt.none {
        return asked.refused(&app, &Refusal::new("consent_required", "the user has not given consent"));
    }
    let organization = app.cluster.state().organization(asked.client.organization).map(|of| of.name.clone());
    page::ask(&Asking {
        client: &asked.client.details.name,
        organization: &organization.unwrap_or_default(),
        user: &who.user.name,
        granted: &understood.granted,
        parameters: &asked.parameters,
        redirect: &asked.redirect,
    })
}

/// The parameters of the authorization request, and the user's decision.
#[derive(Debug, ToSchema)]
#[schema(as = AuthorizeForm)]
#[expect(dead_code, reason = "describes the form, which is read name by name")]
pub(crate) struct AnswerForm {
    client_id: String,
    redirect_uri: String,
    response_type: String,
    scope: String,
    code_challenge: String,
    code_challenge_method: String,
    state: Option<String>,
    nonce: Option<String>,
    /// `allow`; anything else denies access. Only sent by the page.
    decision: String,
}

#[utoipa::path(post, path = "/oauth/authorize", tag = "Tokens", summary = "Submit the user's decision",
    description = "Sent by the page that `GET` returns, from the same site and with the session cookie. Without \
        `decision`, this is an authorization request sent as a form, and works like `GET`.",
    request_body(content = AnswerForm, content_type = "application/x-www-form-urlencoded"),
    responses((status = 303, description = "Back to the client, or to the page that asks the user"),
        (status = 400, description = "An error page", body = String, content_type = "text/html")))]
pub(crate) async fn answer(Shared(app): Shared<App>, form: Result<Form, Refusal>) -> Response {
    let form = match form {
        Ok(form) => form,
        Err(refusal) => return page::wrong(&refusal.why),
    };
    let Some(decision) = form.parameters.get("decision").map(str::to_owned) else {
        // A browser sends no cookie with another site's form, but it does when it goes on from there.
        return go(&format!("/oauth/authorize?{}", form.parameters.changed(&[])));
    };
    if !is_same_origin(&form.headers) {
        return page::wrong("The answer came from another site");
    }
    let asked = match Asked::read(&app, form.parameters).await {
        Ok(asked) => asked,
        Err(response) => return response,
    };
    let understood = match asked.understand() {
        Ok(understood) => understood,
        Err(refusal) => return asked.refused(&app, &refusal),
    };
    let Some(who) = signed_in(&app, &form.headers).await else {
        let next = format!("/oauth/authorize?{}", asked.parameters.changed(&[("decision", None)]));
        return go(&with_query("/account", &[("next", &next)]));
    };
    if decision == "allow" {
        allow(&app, &asked, understood, (&who, Some(form.origin))).await
    } else {
        asked.refused(&app, &Refusal::new("access_denied", "the user denied access"))
    }
}

/// Gives the program a code.
async fn allow(
    app: &App,
    asked: &Asked,
    understood: Understood,
    (who, origin): (&SignedIn, Option<Box<Origin>>),
) -> Response {
    let id = app.mint(GrantId::mint);
    let Understood { granted, terms, .. } = understood;
    let command = Authorize { id, client: asked.client.id, session: who.session, granted, terms };
    let request = Request {
        actor: Actor::User(who.user.id),
        idempotency: Some(idempotency::minted()),
        command,
        origin: origin.filter(|_| who.user.is_audited()),
    };
    let Ok(answer) = app.cluster.propose(asked.client.organization, request).await else {
        let refusal = Refusal::new("temporarily_unavailable", "the cluster cannot accept changes at the moment");
        return asked.refused(app, &refusal);
    };
    match &answer.outcome {
        Ok(_) => asked.back(app, &[("code", &app.tokens.code(id))]),
        Err(_) => asked.refused(app, &Refusal::new("access_denied", "the session or the client has ended")),
    }
}
