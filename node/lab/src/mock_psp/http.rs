//! The HTTP server: connection limits, timeouts, fully buffered requests and responses, and graceful shutdown.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use hyper::body::{Body, Frame, Incoming, SizeHint};
use hyper::header::{self, HeaderMap, HeaderName, HeaderValue};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, StatusCode};
use hyper_util::rt::{TokioIo, TokioTimer};
use serde_json::Value;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Semaphore, watch};
use tokio::task::JoinSet;

use super::Provider;
use super::error::ProviderError;

pub(super) const BODY_BYTES_MAX: usize = 64 << 10;
const HEAD_BYTES_MAX: usize = 16 << 10;
/// At this many connections, further ones are not accepted until one closes.
const CONNECTIONS_MAX: usize = 1_024;
/// The time allowed for reading the request head, and again for the body. It also closes idle connections.
const READ_TIMEOUT: Duration = Duration::from_secs(10);
/// The time that requests in flight get to finish at shutdown.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(5);
/// The pause after a failed accept, which most likely means that file descriptors have run out.
const ACCEPT_RETRY_PAUSE: Duration = Duration::from_millis(20);

/// A request with its complete body.
pub(super) struct Request {
    pub(super) method: Method,
    pub(super) path: String,
    pub(super) query: String,
    pub(super) headers: HeaderMap,
    pub(super) body: Bytes,
}

impl Request {
    /// The value of a header, if it is text.
    pub(super) fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).and_then(|value| value.to_str().ok())
    }
}

#[derive(Debug)]
pub(super) struct HttpResponse {
    pub(super) status: u16,
    headers: Vec<(HeaderName, HeaderValue)>,
    body: Bytes,
}

impl HttpResponse {
    pub(super) fn new(status: u16, content_type: &'static str, body: impl Into<Bytes>) -> Self {
        let headers = vec![(header::CONTENT_TYPE, HeaderValue::from_static(content_type))];
        Self { status, headers, body: body.into() }
    }

    pub(super) fn json(status: u16, value: &Value) -> Self {
        Self::new(status, "application/json", value.to_string())
    }

    /// A 303 redirect.
    pub(super) fn see_other(url: &str) -> Self {
        Self { status: 303, headers: Vec::new(), body: Bytes::new() }.with_header(header::LOCATION, url)
    }

    /// Adds a header. An invalid value is silently skipped.
    pub(super) fn with_header(mut self, name: HeaderName, value: &str) -> Self {
        self.headers.extend(HeaderValue::from_str(value).ok().map(|value| (name, value)));
        self
    }

    #[cfg(test)]
    pub(super) fn value(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or(Value::Null)
    }

    #[cfg(test)]
    pub(super) fn text(&self) -> String {
        String::from_utf8_lossy(&self.body).into_owned()
    }

    #[cfg(test)]
    pub(super) fn header(&self, name: &str) -> Option<&str> {
        self.headers.iter().find(|(n, _)| n == name).and_then(|(_, value)| value.to_str().ok())
    }
}

/// A response body that is already in memory.
struct FullBody(Bytes);

impl Body for FullBody {
    type Data = Bytes;
    type Error = !;

    fn poll_frame(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, !>>> {
        let bytes = std::mem::take(&mut self.0);
        Poll::Ready((!bytes.is_empty()).then(|| Ok(Frame::data(bytes))))
    }

    fn is_end_stream(&self) -> bool {
        self.0.is_empty()
    }

    fn size_hint(&self) -> SizeHint {
        SizeHint::with_exact(self.0.len() as u64)
    }
}

/// The error that closes the connection when a response is dropped on purpose.
#[derive(Debug)]
struct ResponseDropped;

impl std::fmt::Display for ResponseDropped {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("withheld a response on purpose")
    }
}

impl std::error::Error for ResponseDropped {}

/// Serves until `stop` completes, then lets requests in flight finish.
pub(super) async fn serve(provider: Arc<Provider>, listener: TcpListener, stop: impl Future<Output = ()>) {
    let permits = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    let (shutdown_sender, shutdown) = watch::channel(false);
    let mut connections = JoinSet::new();
    let mut stop = std::pin::pin!(stop);
    loop {
        let next = async {
            let permit = Arc::clone(&permits).acquire_owned().await;
            (listener.accept().await, permit)
        };
        let (accepted, permit) = tokio::select! {
            () = &mut stop => break,
            next = next => next,
        };
        while connections.try_join_next().is_some() {}
        match accepted {
            Ok((stream, _)) => {
                let (provider, shutdown) = (Arc::clone(&provider), shutdown.clone());
                connections.spawn(async move {
                    handle_connection(&provider, stream, shutdown).await;
                    drop(permit);
                });
            }
            Err(error) => {
                tracing::warn!(%error, "cannot accept a connection");
                tokio::time::sleep(ACCEPT_RETRY_PAUSE).await;
            }
        }
    }
    drop(listener);
    shutdown_sender.send_replace(true);
    let all_closed = async { while connections.join_next().await.is_some() {} };
    if tokio::time::timeout(DRAIN_TIMEOUT, all_closed).await.is_err() {
        tracing::warn!("requests were cut off at shutdown because they took too long");
    }
}

async fn handle_connection(provider: &Provider, stream: TcpStream, mut shutdown: watch::Receiver<bool>) {
    // Responses are small and complete, so Nagle's algorithm would only delay them. The call fails only on a broken
    // connection.
    drop(stream.set_nodelay(true));
    let service = service_fn(async |request: hyper::Request<Incoming>| handle_request(provider, request).await);
    let serving = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(READ_TIMEOUT)
        .max_buf_size(HEAD_BYTES_MAX)
        .serve_connection(TokioIo::new(stream), service);
    let mut serving = std::pin::pin!(serving);
    let result = tokio::select! {
        result = &mut serving => result,
        () = async { drop(shutdown.wait_for(|now| *now).await) } => {
            serving.as_mut().graceful_shutdown();
            serving.await
        }
    };
    if let Err(error) = result {
        tracing::debug!(%error, "a connection ended with an error");
    }
}

async fn handle_request(
    provider: &Provider,
    request: hyper::Request<Incoming>,
) -> Result<hyper::Response<FullBody>, ResponseDropped> {
    let (head, body) = request.into_parts();
    let (method, path) = (head.method, head.uri.path().to_owned());
    let logged = (method.clone(), path.clone());
    let buffered = match tokio::time::timeout(READ_TIMEOUT, read_body(body))
        .await
        .unwrap_or(Err(ProviderError::body_incomplete("too slow")))
    {
        Ok(body) => {
            let query = head.uri.query().unwrap_or_default().to_owned();
            let request = Request { method, path, query, headers: head.headers, body };
            // Box the large future, so that idle connections use less memory.
            Box::pin(provider.handle(request)).await
        }
        // The rest of the body is unread, so the connection cannot be reused.
        Err(error) => Some(provider.error_response(&error).with_header(header::CONNECTION, "close")),
    };
    // The query is not logged, because it contains buyers' secrets.
    tracing::debug!(method = %logged.0, path = logged.1, status = buffered.as_ref().map_or(0, |r| r.status), "answered");
    let buffered = buffered.ok_or(ResponseDropped)?;
    let mut response = hyper::Response::new(FullBody(buffered.body));
    *response.status_mut() = StatusCode::from_u16(buffered.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    response.headers_mut().extend(buffered.headers);
    Ok(response)
}

async fn read_body(mut body: Incoming) -> Result<Bytes, ProviderError> {
    let mut bytes = Vec::new();
    while let Some(frame) = std::future::poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await {
        let frame = frame.map_err(|_| ProviderError::body_incomplete("the body ended early"))?;
        if let Ok(data) = frame.into_data() {
            if bytes.len() + data.len() > BODY_BYTES_MAX {
                return Err(ProviderError::body_too_large(BODY_BYTES_MAX));
            }
            bytes.extend_from_slice(&data);
        }
    }
    Ok(bytes.into())
}
