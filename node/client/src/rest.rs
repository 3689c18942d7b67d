//! The REST client of the command line. It sends JSON with the API key, and retries a request under one idempotency
//! key.

use std::fmt;
use std::time::Duration;

use serde_json::Value;
use tokio::time::Instant;

use crate::{Address, Connection, HeaderMap, HttpError, InvalidHeader, Method, append_header, percent_encode};

/// How long a request is retried while the cluster has no leader or the outcome is unknown.
const RETRY_WINDOW: Duration = Duration::from_secs(20);
const RETRY_PAUSE: Duration = Duration::from_millis(200);
/// Generous, because importing the largest seating plan takes a while on a slow machine.
const RESPONSE_TIMEOUT: Duration = Duration::from_mins(1);
/// The slowest upload that a node accepts, in bytes per second.
const UPLOAD_RATE_MIN: u64 = 16 * 1024;

#[derive(Debug)]
pub enum RestError {
    /// The node responded with an error status and a problem document.
    Problem {
        status: u16,
        /// The problem's code, or empty if it has none.
        code: String,
        /// The problem's detail, falling back to its title and then to the raw body.
        detail: String,
        problem: Value,
    },
    NoConnection(String),
    /// The response was lost or timed out.
    NoResponse(String),
    /// The server is not an Usher node or is not trusted, or the request is invalid. Retrying will not help.
    NotANode(String),
}

impl RestError {
    /// Whether a retry may succeed.
    pub fn is_transient(&self) -> bool {
        match self {
            Self::Problem { status, .. } => matches!(status, 408 | 429 | 502..=504),
            Self::NoConnection(_) | Self::NoResponse(_) => true,
            Self::NotANode(_) => false,
        }
    }

    /// The problem's code, if the node responded with a problem.
    pub fn code(&self) -> Option<&str> {
        match self {
            Self::Problem { code, .. } => Some(code),
            Self::NoConnection(_) | Self::NoResponse(_) | Self::NotANode(_) => None,
        }
    }
}

impl fmt::Display for RestError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Problem { status, code, detail, problem } => {
                write!(f, "{status} {code}: {detail}")?;
                let mut errors = items(problem, "errors").iter();
                errors.try_for_each(|e| write!(f, "\n  {} {}", text(e, "pointer"), text(e, "detail")))
            }
            Self::NoConnection(why) | Self::NoResponse(why) | Self::NotANode(why) => f.write_str(why),
        }
    }
}

impl std::error::Error for RestError {}

impl From<HttpError> for RestError {
    fn from(error: HttpError) -> Self {
        match error {
            HttpError::Connect(why) => {
                Self::NoConnection(format!("{why}: is the node running? Use --server to choose another one"))
            }
            HttpError::Lost(_) | HttpError::TimedOut => Self::NoResponse(error.to_string()),
            HttpError::Untrusted(_) | HttpError::InvalidRequest(_) | HttpError::Malformed(_) => {
                Self::NotANode(error.to_string())
            }
        }
    }
}

/// Generates a random value for `Idempotency-Key`.
pub fn new_idempotency_key() -> String {
    let mut bytes = [0_u8; 16];
    // The fallback is not unique, but without the system's random source little else would work either.
    if getrandom::fill(&mut bytes).is_err() {
        return format!("pid-{}-no-random-bytes", std::process::id());
    }
    format!("{:032x}", u128::from_be_bytes(bytes))
}

/// A JSON field as text, whether it is a string or a number. Empty if the field is missing or null.
pub fn text(value: &Value, name: &str) -> String {
    match value.get(name) {
        None | Some(Value::Null) => String::new(),
        Some(Value::String(text)) => text.clone(),
        Some(other) => other.to_string(),
    }
}

/// The items of a JSON array field. Empty if the field is missing.
pub fn items<'a>(value: &'a Value, name: &str) -> &'a [Value] {
    value.get(name).and_then(Value::as_array).map_or_default(Vec::as_slice)
}

/// A REST client for one node.
pub struct RestClient {
    connection: Connection,
    /// The headers of every request. If one was invalid, every request fails with that error.
    headers: Result<HeaderMap, InvalidHeader>,
    retry_window: Duration,
    /// The largest `X-Log-Index` seen, sent with later requests so that the client reads its own writes.
    seen_index: u64,
    /// The last response's `Retry-After`, or `RETRY_PAUSE` if it had none.
    retry_after: Duration,
}

impl RestClient {
    /// Creates a client. `key` is the API key, which is sent as a bearer token.
    pub fn new(address: Address, key: Option<&str>) -> Self {
        let client = Self {
            connection: Connection::new(address),
            headers: Ok(HeaderMap::new()),
            retry_window: RETRY_WINDOW,
            seen_index: 0,
            retry_after: RETRY_PAUSE,
        };
        match key {
            Some(key) => client.with_header("authorization", &format!("Bearer {key}")),
            None => client,
        }
    }

    /// Adds a header to every request. An invalid header makes every request fail.
    #[must_use]
    pub fn with_header(mut self, name: &str, value: &str) -> Self {
        self.headers = self.headers.and_then(|mut headers| append_header(&mut headers, name, value).map(|()| headers));
        self
    }

    /// Retries for this long instead of 20 s. Zero turns retries off.
    #[must_use]
    pub fn with_retry_window(mut self, window: Duration) -> Self {
        self.retry_window = window;
        self
    }

    /// The largest log index seen in a response.
    pub fn seen_index(&self) -> u64 {
        self.seen_index
    }

    /// Makes later reads wait until the node has applied this index.
    pub fn wait_for_index(&mut self, index: u64) {
        self.seen_index = self.seen_index.max(index);
    }

    pub async fn get(&mut self, path: &str) -> Result<Value, RestError> {
        self.call(Method::GET, path, None, None).await
    }

    /// POST with a random idempotency key.
    pub async fn post(&mut self, path: &str, body: &Value) -> Result<Value, RestError> {
        self.call(Method::POST, path, Some(body.to_string().into_bytes()), Some(&new_idempotency_key())).await
    }

    /// POST without a body, with a random idempotency key.
    pub async fn post_empty(&mut self, path: &str) -> Result<Value, RestError> {
        self.call(Method::POST, path, None, Some(&new_idempotency_key())).await
    }

    /// POST with the given idempotency key.
    pub async fn post_with_key(&mut self, path: &str, body: &Value, key: &str) -> Result<Value, RestError> {
        self.call(Method::POST, path, Some(body.to_string().into_bytes()), Some(key)).await
    }

    /// POST of already serialised JSON, with the given idempotency key.
    pub async fn post_bytes(&mut self, path: &str, body: &[u8], key: &str) -> Result<Value, RestError> {
        self.call(Method::POST, path, Some(body.to_vec()), Some(key)).await
    }

    /// PATCH with a random idempotency key.
    pub async fn patch(&mut self, path: &str, body: &Value) -> Result<Value, RestError> {
        self.call(Method::PATCH, path, Some(body.to_string().into_bytes()), Some(&new_idempotency_key())).await
    }

    /// PUT with a random idempotency key.
    pub async fn put(&mut self, path: &str, body: &Value) -> Result<Value, RestError> {
        self.call(Method::PUT, path, Some(body.to_string().into_bytes()), Some(&new_idempotency_key())).await
    }

    /// PUT without a body, with a random idempotency key.
    pub async fn put_empty(&mut self, path: &str) -> Result<Value, RestError> {
        self.call(Method::PUT, path, None, Some(&new_idempotency_key())).await
    }

    /// DELETE with a random idempotency key.
    pub async fn delete(&mut self, path: &str) -> Result<Value, RestError> {
        self.call(Method::DELETE, path, None, Some(&new_idempotency_key())).await
    }

    /// Fetches all pages of a list and returns their items.
    pub async fn list(&mut self, path: &str) -> Result<Vec<Value>, RestError> {
        let mut items = Vec::new();
        let mut cursor: Option<String> = None;
        let separator = if path.contains('?') { '&' } else { '?' };
        loop {
            let cursor_param = cursor.map_or_else(String::new, |c| format!("&cursor={}", percent_encode(&c)));
            let mut page = self.get(&format!("{path}{separator}limit=100{cursor_param}")).await?;
            if let Some(Value::Array(more)) = page.get_mut("items").map(Value::take) {
                items.extend(more);
            }
            cursor = page.get("next_cursor").and_then(Value::as_str).map(str::to_owned);
            if cursor.is_none() {
                return Ok(items);
            }
        }
    }

    /// Streams the response body to `sink`.
    pub async fn download(
        &mut self,
        method: Method,
        path: &str,
        sink: impl FnMut(&[u8]) -> std::io::Result<()>,
    ) -> Result<(), RestError> {
        let headers = self.headers.clone().map_err(HttpError::from)?;
        let (status, body) = self.connection.download(method, path, &headers, sink).await?;
        if status == 200 { Ok(()) } else { Err(parse_problem(status, &body)) }
    }

    /// A header of the last response.
    pub fn last_header(&self, name: &str) -> Option<&str> {
        self.connection.last_header(name)
    }

    /// Only for requests that are refused if they are repeated, such as a hold of particular seats.
    pub async fn post_without_key(&mut self, path: &str, body: &Value) -> Result<Value, RestError> {
        self.call(Method::POST, path, Some(body.to_string().into_bytes()), None).await
    }

    async fn call(
        &mut self,
        method: Method,
        path: &str,
        body: Option<Vec<u8>>,
        key: Option<&str>,
    ) -> Result<Value, RestError> {
        let deadline = Instant::now() + self.retry_window;
        loop {
            let result = self.attempt(method.clone(), path, body.as_deref().unwrap_or_default(), key).await;
            match result {
                // Retry only if the response's `Retry-After` ends before the deadline.
                Err(failure)
                    if failure.is_transient() && Instant::now() + self.retry_after.max(RETRY_PAUSE) < deadline =>
                {
                    tokio::time::sleep(RETRY_PAUSE).await;
                }
                result => return result,
            }
        }
    }

    fn request_headers(&self, idempotency_key: Option<&str>) -> Result<HeaderMap, InvalidHeader> {
        let mut headers = self.headers.clone()?;
        if let Some(key) = idempotency_key {
            append_header(&mut headers, "idempotency-key", key)?;
        }
        if self.seen_index > 0 {
            headers.append("x-min-log-index", self.seen_index.into());
        }
        Ok(headers)
    }

    async fn attempt(
        &mut self,
        method: Method,
        path: &str,
        body: &[u8],
        key: Option<&str>,
    ) -> Result<Value, RestError> {
        let headers = self.request_headers(key).map_err(HttpError::from)?;
        self.retry_after = RETRY_PAUSE;
        let timeout = RESPONSE_TIMEOUT + Duration::from_secs(body.len() as u64 / UPLOAD_RATE_MIN);
        let response = self.connection.call(method, path, &headers, body, timeout).await?;
        let retry_after = response.header("retry-after").and_then(|seconds| seconds.parse().ok());
        let index = response.header("x-log-index").and_then(|i| i.parse().ok()).unwrap_or(0);
        let result = if (200..300).contains(&response.status) {
            parse_body(response.body)
        } else {
            Err(parse_problem(response.status, response.body))
        };
        self.seen_index = self.seen_index.max(index);
        self.retry_after = retry_after.map_or(RETRY_PAUSE, Duration::from_secs);
        result
    }
}

fn parse_body(body: &[u8]) -> Result<Value, RestError> {
    if body.is_empty() {
        return Ok(Value::Null);
    }
    serde_json::from_slice(body).map_err(|e| {
        RestError::NotANode(format!("the response is not JSON, so it does not come from an Usher node: {e}"))
    })
}

fn parse_problem(status: u16, body: &[u8]) -> RestError {
    let problem: Value = serde_json::from_slice(body).unwrap_or(Value::Null);
    let text = |name: &str| problem.get(name).and_then(Value::as_str).map(str::to_owned);
    let detail = text("detail").or_else(|| text("title")).unwrap_or_else(|| String::from_utf8_lossy(body).into_owned());
    let is_redirect = (300..400).contains(&status) && detail.is_empty();
    let detail =
        if is_redirect { "that address only redirects: use the cluster's https:// address".to_owned() } else { detail };
    RestError::Problem { status, code: text("code").unwrap_or_default(), detail, problem }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicUsize, Ordering};

    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    use super::*;

    /// Starts a server that sends the same response to every request. Returns a client for it and a request counter.
    async fn serve_fixed_response(response: String) -> (RestClient, Arc<AtomicUsize>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let request_count = Arc::new(AtomicUsize::new(0));
        let counter = request_count.clone();
        #[expect(clippy::disallowed_methods, reason = "no node runs here")]
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let mut request = Vec::new();
                while stream.read_buf(&mut request).await.is_ok_and(|n| n > 0) {
                    if request.ends_with(b"\r\n\r\n") {
                        counter.fetch_add(1, Ordering::SeqCst);
                        request.clear();
                        stream.write_all(response.as_bytes()).await.unwrap();
                    }
                }
            }
        });
        (RestClient::new(Address { tls: false, host: "127.0.0.1".to_owned(), port }, None), request_count)
    }

    #[tokio::test]
    async fn an_invalid_header_fails_the_request_before_it_is_sent() {
        let (rest, request_count) = serve_fixed_response("HTTP/1.1 204 No Content\r\n\r\n".to_owned()).await;
        let error = rest.with_header("x-a", "b\r\nc: d").with_header("x-e", "f").get("/").await.unwrap_err();
        assert_eq!(error.to_string(), "the request cannot be sent: failed to parse header value");
        assert_eq!(request_count.load(Ordering::SeqCst), 0);
    }

    #[tokio::test]
    async fn only_transient_failures_are_retried() {
        let error_response =
            |status: &str, header: &str| format!("HTTP/1.1 {status}\r\n{header}content-length: 2\r\n\r\n{{}}");
        for response in [
            error_response("413 Payload Too Large", ""),
            error_response("429 Too Many Requests", "retry-after: 900\r\n"),
            "HTTP/1.1 200 OK\r\ncontent-length: 6\r\n\r\n<html>".to_owned(),
            "SSH-2.0-OpenSSH_9.2\r\n\r\n".to_owned(),
        ] {
            let (mut rest, request_count) = serve_fixed_response(response.clone()).await;
            rest.get("/").await.unwrap_err();
            assert_eq!(request_count.load(Ordering::SeqCst), 1, "{response}");
        }
        let (rest, request_count) =
            serve_fixed_response(error_response("503 Service Unavailable", "retry-after: 1\r\n")).await;
        rest.with_retry_window(Duration::from_secs(4)).get("/").await.unwrap_err();
        assert!(request_count.load(Ordering::SeqCst) > 1);
    }
}
