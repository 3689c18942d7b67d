//! The extractor for requests that change state: identifies the caller, reads the whole body, parses it as strict JSON
//! and derives the idempotency key.

use std::borrow::Cow;
use std::fmt::Write as _;
use std::net::IpAddr;

use axum::body::Bytes;
use axum::extract::{FromRequest, Request};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use booking::command::{Actor, Idempotency};
use booking::identity::audit::Origin;
use serde::de::DeserializeOwned;
use serde_json::Value;
use serde_json::de::SliceRead;

use crate::app::App;
use crate::http::caller::Caller;
use crate::http::client_address::{ClientAddress, site_key};
use crate::http::idempotency;
use crate::http::json_limits::{check_depth, check_untyped_size};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::query;
use crate::http::request_body::{self, MemoryShare};
use crate::http::request_context::RequestContext;
use crate::http::serde_errors::user_message;

/// The default size limit of a request body.
pub(crate) const BODY_BYTES_MAX: usize = 64 * 1024;
/// The size limit of a seating plan or a picture.
pub(crate) const PLAN_BYTES_MAX: usize = 16 * 1024 * 1024;

/// A request that changes state, with its body fully read.
pub(crate) struct WriteRequest {
    pub(crate) caller: Caller,
    pub(crate) body: Bytes,
    parts: Parts,
    _memory: MemoryShare,
}

/// A write request with a large body, such as a seating plan or a picture. Staff may send up to `BYTES_MAX`; others get
/// the default limit.
pub(crate) struct LargeWriteRequest<const BYTES_MAX: usize = PLAN_BYTES_MAX>(pub(crate) WriteRequest);

impl FromRequest<App> for WriteRequest {
    type Rejection = Problem;
    async fn from_request(request: Request, app: &App) -> Result<Self, Problem> {
        Self::read(request, app, BODY_BYTES_MAX).await
    }
}

impl<const BYTES_MAX: usize> FromRequest<App> for LargeWriteRequest<BYTES_MAX> {
    type Rejection = Problem;
    async fn from_request(request: Request, app: &App) -> Result<Self, Problem> {
        WriteRequest::read(request, app, BYTES_MAX).await.map(Self)
    }
}

impl WriteRequest {
    async fn read(request: Request, app: &App, limit: usize) -> Result<Self, Problem> {
        let (mut parts, body) = request.into_parts();
        let caller = Caller::identify(app, &mut parts).await?;
        if caller.proved().is_some() && !is_same_origin(&parts.headers) {
            return Err(Kind::CrossOrigin.problem());
        }
        let limit = if caller.is_staff() { limit } else { limit.min(BODY_BYTES_MAX) };
        let (body, memory) = request_body::read(app, &parts.headers, body, limit).await?;
        Ok(Self { caller, body, parts, _memory: memory })
    }

    pub(crate) fn headers(&self) -> &HeaderMap {
        &self.parts.headers
    }

    pub(crate) fn client_ip(&self) -> Option<IpAddr> {
        self.client_address().map(|client| client.address)
    }

    /// The client's IP address, and whether it belongs to a proxy.
    pub(crate) fn client_address(&self) -> Option<ClientAddress> {
        RequestContext::from_parts(&self.parts)?.client
    }

    /// The key of the client's network (see [`site_key`]), or `None` if only a proxy's address is known.
    pub(crate) fn site(&self) -> Option<u128> {
        self.client_address().filter(|client| !client.is_proxy).map(|client| site_key(client.address))
    }

    /// Applies the rate limit for requests that send a message to an address of the caller's choice without any
    /// payment.
    pub(crate) fn limit_message_rate(&self, app: &App) -> Result<(), Problem> {
        self.client_address().map_or(Ok(()), |client| app.http.rate_limiter.check_message(client))
    }

    /// The idempotency key, with a fingerprint of the body.
    pub(crate) fn idempotency(&self) -> Result<Idempotency, Problem> {
        self.idempotency_for(&self.comparable_body())
    }

    /// Like [`Self::idempotency`], for a body that contains a secret. The body goes through an HMAC first, so that the
    /// fingerprint in the log reveals nothing about the secret.
    pub(crate) fn secret_idempotency(&self, app: &App) -> Result<Idempotency, Problem> {
        self.idempotency_for(&app.tokens.hash_request(&self.comparable_body()))
    }

    /// Whether the request will be answered from the record of an earlier one.
    pub(crate) fn is_retry(&self, state: &booking::State) -> bool {
        self.idempotency().is_ok_and(|key| state.has_idempotency_record(key))
    }

    fn comparable_body(&self) -> Cow<'_, [u8]> {
        idempotency::comparable_body(self.headers(), &self.body)
    }

    fn idempotency_for(&self, body: &[u8]) -> Result<Idempotency, Problem> {
        let actor = self.caller.actor();
        let is_anonymous = actor == Actor::Buyer && self.caller.is_anonymous();
        idempotency::for_request(&self.parts, body, actor, is_anonymous)
    }

    /// Wraps a command in a request on behalf of the caller. The IP address and request id are included only for
    /// callers whose actions are audited.
    pub(crate) fn command_request<C>(&self, key: Idempotency, command: C) -> booking::Request<C> {
        let origin = self.caller.is_audited().then(|| Box::new(self.origin()));
        booking::Request { actor: self.caller.actor(), idempotency: Some(key), command, origin }
    }

    /// The client's IP address and the request id, for the audit log.
    pub(crate) fn origin(&self) -> Origin {
        origin(&self.parts)
    }

    /// Parses the body as strict JSON. Fails with 415 if the media type is not JSON.
    pub(crate) fn json<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        self.must_be_json()?;
        parse(&self.body)
    }

    /// Like [`Self::json`], for a `T` that contains a `serde_json::Value`.
    pub(crate) fn untyped_json<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        self.must_be_json()?;
        parse_untyped(&self.body)
    }

    /// Like [`Self::json`], for the requests that every sale makes. A valid body is parsed without keeping track of the
    /// path, which saves an allocation for each field but compiles a second parser for `T`.
    pub(crate) fn json_on_hot_path<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        self.must_be_json()?;
        check_depth(&self.body)?;
        serde_json::from_slice(&self.body).or_else(|_| parse(&self.body))
    }

    pub(crate) fn query<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        query(&self.parts.uri)
    }

    /// The body's media type, without parameters.
    pub(crate) fn media_type(&self) -> &str {
        let content_type =
            self.parts.headers.get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok()).unwrap_or_default();
        content_type.split(';').next().unwrap_or_default().trim()
    }

    /// The `charset` parameter of `Content-Type`.
    pub(crate) fn charset(&self) -> Option<&str> {
        let content_type = self.parts.headers.get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok())?;
        let mut parameters = content_type.split(';').skip(1).filter_map(|parameter| parameter.split_once('='));
        let charset = parameters.find(|(name, _)| name.trim().eq_ignore_ascii_case("charset"))?.1;
        Some(charset.trim().trim_matches('"')).filter(|charset| !charset.is_empty())
    }

    /// Fails with 415 unless the media type is JSON.
    pub(crate) fn must_be_json(&self) -> Result<(), Problem> {
        let essence = self.media_type();
        let json = essence.eq_ignore_ascii_case("application/json")
            || (essence.len() > 5 && essence.get(essence.len() - 5..).is_some_and(|e| e.eq_ignore_ascii_case("+json")));
        if json { Ok(()) } else { Err(Kind::UnsupportedMediaType.problem()) }
    }

    /// Fails with 415 unless the body has one of these media types.
    pub(crate) fn must_have_media_type(&self, types: &[&str]) -> Result<(), Problem> {
        let content_type =
            self.parts.headers.get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok()).unwrap_or_default();
        let essence = content_type.split(';').next().unwrap_or_default().trim();
        if types.iter().any(|t| t.eq_ignore_ascii_case(essence)) {
            return Ok(());
        }
        Err(Kind::UnsupportedMediaType.detail(format!("Content-Type must be one of {}", types.join(", "))))
    }

    /// Fails if the request has a body. An empty JSON object is allowed.
    pub(crate) fn no_body(&self) -> Result<(), Problem> {
        let body = self.body.trim_ascii();
        if body.is_empty() || body == b"{}" {
            return Ok(());
        }
        Err(Problem::malformed("body", "", "this request must not have a body"))
    }
}

/// The client's IP address and the request id, for the audit log.
pub(crate) fn origin(parts: &Parts) -> Origin {
    let context = RequestContext::from_parts(parts);
    let request = context.map_or_default(|context| context.id.as_str().into());
    let client = context.and_then(|context| context.client);
    Origin { address: client.map(|client| client.address), request_id: request }
}

/// Whether the request comes from a page of this host, which protects signed-in users from cross-site request forgery.
/// A request with neither `Sec-Fetch-Site` nor `Origin` is not from a browser and passes. Follows Go's
/// `http.CrossOriginProtection`.
pub(crate) fn is_same_origin(headers: &HeaderMap) -> bool {
    let text = |name| headers.get(name).and_then(|value: &HeaderValue| value.to_str().ok());
    if let Some(site) = text(HeaderName::from_static("sec-fetch-site")) {
        return matches!(site, "same-origin" | "none");
    }
    let Some(origin) = text(header::ORIGIN) else { return true };
    let host = origin.split_once("://").map(|(_, host)| host);
    host.is_some_and(|host| text(header::HOST).is_some_and(|own| own.eq_ignore_ascii_case(host)))
}

/// Parses strict JSON. The problem for an invalid body points to the error.
pub(crate) fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    check_depth(body)?;
    let mut deserializer = serde_json::Deserializer::from_slice(body);
    let value = serde_path_to_error::deserialize(&mut deserializer).map_err(|error| malformed_body(&error))?;
    check_end(deserializer)?;
    Ok(value)
}

/// Like [`parse`], for a `T` that contains a `serde_json::Value`. The number of values is checked first.
pub(crate) fn parse_untyped<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    check_untyped_size(body)?;
    parse(body)
}

fn malformed_body(error: &serde_path_to_error::Error<serde_json::Error>) -> Problem {
    Problem::malformed("body", &pointer(error.path()), &user_message(&error.inner().to_string()))
}

fn check_end(mut deserializer: serde_json::Deserializer<SliceRead<'_>>) -> Result<(), Problem> {
    deserializer.end().map_err(|error| Problem::malformed("body", "", &error.to_string()))
}

/// Deserialises an already parsed JSON value. The error is a JSON pointer and a message.
pub(crate) fn parse_value<T: DeserializeOwned>(value: Value) -> Result<T, (String, String)> {
    serde_path_to_error::deserialize(value)
        .map_err(|error| (pointer(error.path()), user_message(&error.inner().to_string())))
}

/// Converts a path to a JSON pointer (RFC 6901), up to its first unknown segment.
pub(crate) fn pointer(path: &serde_path_to_error::Path) -> String {
    use serde_path_to_error::Segment;
    let mut text = String::new();
    for segment in path {
        let _ = match segment {
            Segment::Seq { index } => write!(text, "/{index}"),
            Segment::Map { key } => write!(text, "/{}", key.replace('~', "~0").replace('/', "~1")),
            Segment::Enum { variant } => write!(text, "/{variant}"),
            Segment::Unknown => break,
        };
    }
    text
}
