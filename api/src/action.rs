//! A request that changes something, read completely: caller, idempotency key, and the body as strict JSON.
//! Deliberately not here: requests that only read (see `reading`).

use std::fmt::Write as _;
use std::net::IpAddr;

use axum::body::{Body, Bytes};
use axum::extract::{FromRequest, Request};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use booking::Payload;
use booking::audit::Origin;
use booking::command::{Actor, Idempotency};
use futures_util::StreamExt;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::app::App;
use crate::caller::Caller;
use crate::idempotency::{self, Marked};
use crate::mismatch::plainly;
use crate::peer::{Peer, site};
use crate::problem::{Kind, Problem};
use crate::reading::query;
use crate::visit::Visit;

/// Most bytes of a body.
pub(crate) const BODY_BYTES_MAX: usize = 64 * 1024;
/// Most bytes of a seating plan or a picture.
pub(crate) const PLAN_BYTES_MAX: usize = 16 * 1024 * 1024;
/// Most levels of JSON. Seating plans, the deepest of what is sent, have ten.
const DEPTH_MAX: usize = 32;

/// A request that changes something.
pub(crate) struct Action {
    /// Who calls.
    pub(crate) caller: Caller,
    /// Its body.
    pub(crate) body: Bytes,
    parts: Parts,
}

/// A request whose body may be a seating plan or a picture, or have so many bytes, if the caller works for somebody at all.
pub(crate) struct LargeAction<const BYTES_MAX: usize = PLAN_BYTES_MAX>(pub(crate) Action);

impl FromRequest<App> for Action {
    type Rejection = Problem;
    async fn from_request(request: Request, app: &App) -> Result<Self, Problem> {
        Self::read(request, app, BODY_BYTES_MAX).await
    }
}

impl<const BYTES_MAX: usize> FromRequest<App> for LargeAction<BYTES_MAX> {
    type Rejection = Problem;
    async fn from_request(request: Request, app: &App) -> Result<Self, Problem> {
        Action::read(request, app, BYTES_MAX).await.map(Self)
    }
}

impl Action {
    async fn read(request: Request, app: &App, limit: usize) -> Result<Self, Problem> {
        let (mut parts, body) = request.into_parts();
        let caller = Caller::of(app, &mut parts).await?;
        if caller.signed_in().is_some() && !is_same_origin(&parts.headers) {
            return Err(Kind::CrossOrigin.problem());
        }
        let limit = if caller.is_staff() { limit } else { limit.min(BODY_BYTES_MAX) };
        let body = tokio::time::timeout(app.config.body_timeout, read_body(&parts.headers, body, limit))
            .await
            .map_err(|_| Kind::RequestTimeout.problem())??;
        Ok(Self { caller, body, parts })
    }

    /// Its headers.
    pub(crate) fn headers(&self) -> &HeaderMap {
        &self.parts.headers
    }

    /// Where it came from.
    pub(crate) fn peer(&self) -> Option<IpAddr> {
        self.sender().map(|peer| peer.address)
    }

    /// The same, with whether that is a proxy.
    pub(crate) fn sender(&self) -> Option<Peer> {
        Visit::of(&self.parts)?.peer
    }

    /// The network that it comes from, unless all that is known is a proxy.
    pub(crate) fn site(&self) -> Option<u128> {
        self.sender().filter(|peer| !peer.is_proxy).map(|peer| site(peer.address))
    }

    /// Counts a letter that it has sent to whatever address it names, without any payment; refuses one too many.
    pub(crate) fn sends_letter(&self, app: &App) -> Result<(), Problem> {
        self.sender().map_or(Ok(()), |peer| app.rates.of_letter(peer))
    }

    /// Its once-only mark, with the body as it was sent.
    pub(crate) fn mark(&self) -> Result<Idempotency, Problem> {
        self.mark_of(&self.body)
    }

    /// The same with another form of its body, or with something in place of a body with secrets in it.
    pub(crate) fn mark_of(&self, body: &[u8]) -> Result<Idempotency, Problem> {
        let actor = self.caller.actor();
        let alone = actor == Actor::Buyer && self.caller.is_nobody();
        idempotency::mark(&self.parts.headers, (actor, alone), (&self.parts.method, self.parts.uri.path(), body))
    }

    /// What to propose so that it happens once. `mark` is given each form of the body.
    pub(crate) fn marked<C: Payload>(
        &self,
        app: &App,
        command: C,
        mark: impl Fn(&[u8]) -> Result<Idempotency, Problem>,
    ) -> Result<Marked<C::Reply>, Problem> {
        let (body, other) = idempotency::forms(app, self.headers(), &self.body);
        let request = self.request(mark(&body)?, command);
        Ok(Marked::new(request, other.as_deref().map(mark).transpose()?))
    }

    /// What to propose for whoever calls. From where is told of those whose deeds the audit log has, and of nobody else.
    pub(crate) fn request<C>(&self, mark: Idempotency, command: C) -> booking::Request<C> {
        let origin = self.caller.is_audited().then(|| Box::new(self.origin()));
        booking::Request { actor: self.caller.actor(), idempotency: Some(mark), command, origin }
    }

    /// From where it came.
    pub(crate) fn origin(&self) -> Origin {
        origin(&self.parts)
    }

    /// Its body, which must be JSON.
    pub(crate) fn json<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        self.must_be_json()?;
        parse(&self.body)
    }

    /// Its query.
    pub(crate) fn query<T: DeserializeOwned>(&self) -> Result<T, Problem> {
        query(&self.parts.uri)
    }

    /// Its media type, without parameters.
    pub(crate) fn media_type(&self) -> &str {
        let given = self.parts.headers.get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok()).unwrap_or_default();
        given.split(';').next().unwrap_or_default().trim()
    }

    /// The `charset` that its media type names.
    pub(crate) fn charset(&self) -> Option<&str> {
        let given = self.parts.headers.get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok())?;
        let mut parameters = given.split(';').skip(1).filter_map(|parameter| parameter.split_once('='));
        let charset = parameters.find(|(name, _)| name.trim().eq_ignore_ascii_case("charset"))?.1;
        Some(charset.trim().trim_matches('"')).filter(|charset| !charset.is_empty())
    }

    /// Refuses another media type than JSON.
    pub(crate) fn must_be_json(&self) -> Result<(), Problem> {
        let essence = self.media_type();
        let json = essence.eq_ignore_ascii_case("application/json")
            || (essence.len() > 5 && essence.get(essence.len() - 5..).is_some_and(|e| e.eq_ignore_ascii_case("+json")));
        if json { Ok(()) } else { Err(Kind::UnsupportedMediaType.problem()) }
    }

    /// Refuses a body that is of none of these media types.
    pub(crate) fn must_be(&self, types: &[&str]) -> Result<(), Problem> {
        let given = self.parts.headers.get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok()).unwrap_or_default();
        let essence = given.split(';').next().unwrap_or_default().trim();
        if types.iter().any(|t| t.eq_ignore_ascii_case(essence)) {
            return Ok(());
        }
        Err(Kind::UnsupportedMediaType.detail(format!("Content-Type must be one of {}", types.join(", "))))
    }

    /// Refuses a body where none is expected; an empty object is none.
    pub(crate) fn no_body(&self) -> Result<(), Problem> {
        let body = self.body.trim_ascii();
        if body.is_empty() || body == b"{}" {
            return Ok(());
        }
        Err(Problem::malformed("body", "", "this request must not have a body"))
    }
}

/// From where a request came.
pub(crate) fn origin(parts: &Parts) -> Origin {
    let visit = Visit::of(parts);
    let request = visit.map(|visit| visit.id.as_str().into()).unwrap_or_default();
    let peer = visit.and_then(|visit| visit.peer);
    Origin { address: peer.map(|peer| peer.address), request }
}

/// Whether a browser sends it from a page of this very host: who is signed in must not be made to act by another page.
/// What tells nothing of where it comes from is no browser. As Go's `http.CrossOriginProtection` does.
pub(crate) fn is_same_origin(headers: &HeaderMap) -> bool {
    let text = |name| headers.get(name).and_then(|value: &HeaderValue| value.to_str().ok());
    if let Some(site) = text(HeaderName::from_static("sec-fetch-site")) {
        return matches!(site, "same-origin" | "none");
    }
    let Some(origin) = text(header::ORIGIN) else { return true };
    let host = origin.split_once("://").map(|(_, host)| host);
    host.is_some_and(|host| text(header::HOST).is_some_and(|own| own.eq_ignore_ascii_case(host)))
}

async fn read_body(headers: &HeaderMap, body: Body, limit: usize) -> Result<Bytes, Problem> {
    let too_large = || Kind::TooLarge.detail(format!("the body can have at most {limit} bytes"));
    let mut stream = body.into_data_stream();
    let told = headers.get(header::CONTENT_LENGTH).and_then(|v| v.to_str().ok()).and_then(|v| v.parse::<usize>().ok());
    if told.is_some_and(|len| len > limit) {
        return Err(too_large());
    }
    let mut first = Bytes::new();
    let mut all: Vec<u8> = Vec::new();
    while let Some(chunk) = stream.next().await {
        let chunk = chunk.map_err(|_| Problem::malformed("body", "", "the body ended early"))?;
        if first.len() + all.len() + chunk.len() > limit {
            return Err(too_large());
        }
        // Nearly every body is one chunk, and is used as it came.
        if first.is_empty() && all.is_empty() {
            first = chunk;
            continue;
        }
        if all.is_empty() {
            all.reserve(told.unwrap_or(first.len() + chunk.len()));
            all.extend_from_slice(&std::mem::take(&mut first));
        }
        all.extend_from_slice(&chunk);
    }
    Ok(if all.is_empty() { first } else { all.into() })
}

/// Whether brackets stand in more of each other than any request needs.
fn is_too_deep(body: &[u8]) -> bool {
    let (mut depth, mut quoted, mut escaped) = (0_usize, false, false);
    body.iter().any(|byte| {
        let literal = std::mem::take(&mut escaped);
        match byte {
            b'"' if !literal => quoted = !quoted,
            b'\\' if quoted => escaped = !literal,
            b'{' | b'[' if !quoted => depth += 1,
            b'}' | b']' if !quoted => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth > DEPTH_MAX
    })
}

/// Reads strict JSON. Only a body that is wrong is read twice: to say where.
pub(crate) fn parse<T: DeserializeOwned>(body: &[u8]) -> Result<T, Problem> {
    if is_too_deep(body) {
        return Err(Problem::malformed("body", "", &format!("nested more than {DEPTH_MAX} levels deep")));
    }
    serde_json::from_slice(body).map_err(|error| {
        let (pointer, detail) = explain::<T>(body).unwrap_or_else(|| (String::new(), error.to_string()));
        Problem::malformed("body", &pointer, &detail)
    })
}

/// Where the body does not fit the type, as a JSON pointer, and why.
pub(crate) fn explain<T: DeserializeOwned>(body: &[u8]) -> Option<(String, String)> {
    let read = &mut serde_json::Deserializer::from_slice(body);
    let error = serde_path_to_error::deserialize::<_, T>(read).err()?;
    Some((pointer(error.path()), plainly(&error.inner().to_string())))
}

/// Reads JSON that is not the very text that was sent. Where it does not fit, as a JSON pointer, and why.
pub(crate) fn of_value<T: DeserializeOwned>(value: Value) -> Result<T, (String, String)> {
    serde_path_to_error::deserialize(value)
        .map_err(|error| (pointer(error.path()), plainly(&error.inner().to_string())))
}

/// A path as a JSON pointer (RFC 6901), as far as it is known.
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
