//! Successful responses: JSON or bytes with log index, `ETag` and caching headers.

use std::cell::Cell;
use std::ops::Deref;

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use raft::{CommandResult, StateGuard};
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::http::compression::{self, Precompressed};
use crate::http::headers::{LOG_INDEX, REPLAYED, log_index};
use crate::http::problem::{Kind, Problem};

/// May be cached, but must be revalidated on every use.
const CACHE_REVALIDATE: &str = "no-cache";
/// Public: any cache may keep it for a minute.
const CACHE_PUBLIC: &str = "public, max-age=60";
/// Specific to the caller: must not be cached.
const CACHE_NO_STORE: &str = "no-store";
/// The typical number of headers once the middleware has added its own. Reserving this many avoids reallocation.
const TYPICAL_HEADER_COUNT: usize = 12;
const SCRATCH_BYTES_MAX: usize = 16 * 1024;

thread_local! {
    /// JSON is written here first, so that a small response allocates once, however long it turns out to be.
    static SCRATCH: Cell<Vec<u8>> = const { Cell::new(Vec::new()) };
}

/// A successful HTTP response. It is not cacheable unless one of its methods makes it so.
#[derive(Clone)]
pub(crate) struct ApiResponse {
    status: StatusCode,
    media_type: &'static str,
    body: Bytes,
    index: Option<u64>,
    etag: Option<String>,
    replayed: bool,
    cache_control: &'static str,
    gzipped: Option<Bytes>,
}

impl ApiResponse {
    /// An uncacheable JSON response with the given status.
    pub(crate) fn json(status: StatusCode, body: &impl Serialize) -> Result<Self, Problem> {
        let mut bytes = SCRATCH.take();
        let written = serde_json::to_writer(&mut bytes, body);
        Self::from_json_bytes(status, written, bytes)
    }

    /// Separate from `json`, so that it is not compiled for each type of body.
    fn from_json_bytes(
        status: StatusCode,
        written: serde_json::Result<()>,
        mut bytes: Vec<u8>,
    ) -> Result<Self, Problem> {
        written.map_err(|error| {
            tracing::error!(%error, "cannot write a response");
            Kind::Internal.problem()
        })?;
        let body = if bytes.capacity() <= SCRATCH_BYTES_MAX {
            let copy = Bytes::copy_from_slice(&bytes);
            bytes.clear();
            SCRATCH.set(bytes);
            copy
        } else {
            bytes.into()
        };
        Ok(Self { status, ..Self::bytes("application/json", body) })
    }

    /// 200 with a JSON body.
    pub(crate) fn ok(body: &impl Serialize) -> Result<Self, Problem> {
        Self::json(StatusCode::OK, body)
    }

    /// 201 with a JSON body.
    pub(crate) fn created(body: &impl Serialize) -> Result<Self, Problem> {
        Self::json(StatusCode::CREATED, body)
    }

    /// 202 without a body.
    pub(crate) fn accepted() -> Self {
        Self { status: StatusCode::ACCEPTED, ..Self::no_content() }
    }

    /// 204 without a body.
    pub(crate) fn no_content() -> Self {
        Self { status: StatusCode::NO_CONTENT, ..Self::bytes("", Bytes::new()) }
    }

    /// 200 with a body of the given media type.
    pub(crate) fn bytes(media_type: &'static str, body: Bytes) -> Self {
        Self {
            status: StatusCode::OK,
            media_type,
            body,
            index: None,
            etag: None,
            replayed: false,
            cache_control: CACHE_NO_STORE,
            gzipped: None,
        }
    }

    /// Sets the log index that the response reflects.
    pub(crate) fn at_index(mut self, index: u64) -> Self {
        self.index = Some(index);
        self
    }

    /// Takes the log index and the replay flag from a command's result.
    pub(crate) fn with_result<R>(self, result: &CommandResult<R>) -> Self {
        self.of_command(result.index, result.replayed)
    }

    pub(super) fn of_command(self, index: u64, replayed: bool) -> Self {
        Self { replayed, ..self.at_index(index) }
    }

    pub(crate) fn into_bytes(self) -> Bytes {
        self.body
    }

    pub(crate) fn with_status(self, status: StatusCode) -> Self {
        Self { status, ..self }
    }

    pub(super) fn body_len(&self) -> usize {
        self.body.len()
    }

    /// Compresses the body once for all clones of the response.
    pub(super) fn precompress(&mut self) {
        if self.gzipped.is_none() && self.body.len() as u64 >= compression::COMPRESS_BYTES_MIN {
            self.gzipped = Some(compression::precompress(&self.body));
        }
    }

    /// Attaches a gzipped copy of the body that was prepared earlier.
    pub(crate) fn gzipped(mut self, gzipped: Bytes) -> Self {
        self.gzipped = Some(gzipped);
        self
    }

    /// Uses the resource's version as the `ETag`. Caches must revalidate.
    pub(crate) fn version(mut self, version: u64) -> Self {
        self.etag = Some(format!("\"{version}\""));
        self.cache_control = CACHE_REVALIDATE;
        self
    }

    /// Sets the `ETag` for one of several representations of a resource's version. Caches must revalidate.
    pub(crate) fn variant(self, version: u64, variant: &str) -> Self {
        self.with_etag(format!("\"{version}.{variant}\""), CACHE_REVALIDATE)
    }

    /// Like `version`, for a body that also depends on other records, which can change while the version stays.
    pub(crate) fn version_and_body(self, version: u64) -> Self {
        let hash = self.body_hash();
        self.variant(version, &hash)
    }

    fn body_hash(&self) -> String {
        let hash: [u8; 32] = Sha256::digest(&self.body).into();
        hex::encode(hash.get(..12).unwrap_or_default())
    }

    pub(crate) fn with_etag(mut self, etag: String, cache_control: &'static str) -> Self {
        self.etag = Some(etag);
        self.cache_control = cache_control;
        self
    }

    /// Uses a hash of the body as the `ETag`. Caches must revalidate.
    pub(crate) fn with_body_etag(self) -> Self {
        let etag = format!("\"{}\"", self.body_hash());
        self.with_etag(etag, CACHE_REVALIDATE)
    }
}

impl ApiResponse {
    /// Uses a hash of the body as the `ETag`, and lets shared caches keep the response for a minute. For public data
    /// only.
    pub(crate) fn cache_publicly(self) -> Self {
        self.with_cache_control(CACHE_PUBLIC)
    }

    /// Uses a hash of the body as the `ETag`, with the given `Cache-Control`. For public data only.
    pub(crate) fn with_cache_control(self, cache_control: &'static str) -> Self {
        Self { cache_control, ..self.with_body_etag() }
    }
}

impl IntoResponse for ApiResponse {
    fn into_response(self) -> Response {
        let mut response = Response::new(Body::from(self.body));
        *response.status_mut() = self.status;
        if let Some(gzipped) = self.gzipped {
            response.extensions_mut().insert(Precompressed(gzipped));
        }
        let headers = response.headers_mut();
        headers.reserve(TYPICAL_HEADER_COUNT);
        if !self.media_type.is_empty() {
            headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(self.media_type));
        }
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(self.cache_control));
        if let Some(index) = self.index {
            headers.insert(LOG_INDEX, log_index(index));
        }
        if let Some(etag) = self.etag.and_then(|e| HeaderValue::try_from(e).ok()) {
            headers.insert(header::ETAG, etag);
        }
        if self.replayed {
            headers.insert(REPLAYED, HeaderValue::from_static("true"));
        }
        response
    }
}

/// Keeps a response out of every cache, because a browser's cache outlasts signing out and erasure. Its `ETag` stays,
/// for programs that keep their own copy. Responses with a lifetime, such as pictures and plans, have no personal data.
pub(super) fn forbid_storing(headers: &mut HeaderMap) {
    let cache_control = headers.get(header::CACHE_CONTROL).and_then(|value| value.to_str().ok());
    if !cache_control.is_some_and(|value| value.contains("max-age")) {
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(CACHE_NO_STORE));
    }
}

/// The state as `App::read` has locked it.
pub(crate) struct StateView<'a>(pub(crate) StateGuard<'a>);

impl StateView<'_> {
    /// 200 with a JSON body and the log index of this state.
    pub(crate) fn ok(&self, body: &impl Serialize) -> Result<ApiResponse, Problem> {
        Ok(ApiResponse::ok(body)?.at_index(self.index()))
    }
}

impl<'a> Deref for StateView<'a> {
    type Target = StateGuard<'a>;
    fn deref(&self) -> &StateGuard<'a> {
        &self.0
    }
}
