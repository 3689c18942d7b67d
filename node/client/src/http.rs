//! One HTTP/1.1 keep-alive connection over hyper, for one request at a time. The caller's own task drives the
//! connection, so no background task is spawned. Requests are never retried automatically.
//!
//! It uses hyper directly, not a general client, because callers must decide about every retry and must be able to pin
//! the socket addresses that they have checked.

use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use std::{fmt, io};

use http_body_util::{BodyExt as _, Full};
use hyper::body::{Bytes, Incoming};
use hyper::client::conn::http1;
use hyper::header::{CONTENT_LENGTH, CONTENT_TYPE, HOST, HeaderValue};
use hyper::{HeaderMap, Method, Request};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio_rustls::rustls::RootCertStore;

use crate::{Address, InvalidHeader, Stream};

/// Size limit for a response's status line and headers.
const HEAD_BYTES_MAX: usize = 64 << 10;
/// Default size limit for a response body that is buffered in memory.
const BODY_BYTES_MAX: usize = 256 << 20;
/// Time limit for draining a body that is only read so that the connection can be reused.
const DRAIN_TIMEOUT: Duration = Duration::from_secs(1);

/// Why a request got no readable response.
#[derive(Debug)]
pub enum HttpError {
    /// Connecting failed. Nothing was sent.
    Connect(String),
    /// The server's TLS identity could not be verified. Nothing was sent.
    Untrusted(String),
    /// The path or a header is not valid in HTTP. Nothing was sent.
    InvalidRequest(String),
    /// The connection was lost. The server may or may not have processed the request.
    Lost(io::Error),
    TimedOut,
    /// The response was not valid HTTP, or was too large.
    Malformed(&'static str),
}

impl fmt::Display for HttpError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Connect(why) | Self::Untrusted(why) => f.write_str(why),
            Self::Lost(e) => write!(f, "the connection was lost: {e}"),
            Self::InvalidRequest(why) => write!(f, "the request cannot be sent: {why}"),
            Self::TimedOut => f.write_str("no response in time"),
            Self::Malformed(what) => write!(f, "the response cannot be read: {what}"),
        }
    }
}

impl std::error::Error for HttpError {}

impl From<io::Error> for HttpError {
    fn from(error: io::Error) -> Self {
        Self::Lost(error)
    }
}

impl From<InvalidHeader> for HttpError {
    fn from(error: InvalidHeader) -> Self {
        Self::InvalidRequest(error.to_string())
    }
}

impl From<hyper::Error> for HttpError {
    fn from(error: hyper::Error) -> Self {
        if error.is_parse() {
            return Self::Malformed("its header is too large, or not HTTP");
        }
        let cause = std::error::Error::source(&error).and_then(|cause| cause.downcast_ref::<io::Error>());
        Self::Lost(cause.map_or(io::ErrorKind::UnexpectedEof, io::Error::kind).into())
    }
}

/// A response. It borrows the connection's buffers, so it lives until the next request.
#[derive(Clone, Copy)]
pub struct Response<'a> {
    pub status: u16,
    headers: &'a HeaderMap,
    pub body: &'a [u8],
}

impl Response<'_> {
    /// The value of a header. The name is case-insensitive.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }
}

/// A keep-alive connection to one server.
pub struct Connection {
    address: Address,
    /// Socket addresses to connect to instead of resolving the host name.
    pinned_to: Option<Vec<SocketAddr>>,
    /// The certificate authorities to trust instead of the machine's.
    roots: Option<Arc<RootCertStore>>,
    host: String,
    /// Taken out during a call and put back only after a complete response, so that an interrupted exchange is never
    /// reused.
    open: Option<Box<OpenConnection>>,
    headers: HeaderMap,
    body: Vec<u8>,
    body_max: usize,
}

struct OpenConnection {
    sender: http1::SendRequest<Full<Bytes>>,
    driver: Option<http1::Connection<TokioIo<HangUpTolerantStream>, Full<Bytes>>>,
}

impl OpenConnection {
    async fn handshake(stream: Stream) -> Result<Box<Self>, HttpError> {
        let stream = TokioIo::new(HangUpTolerantStream(stream));
        let (sender, driver) = http1::Builder::new().max_buf_size(HEAD_BYTES_MAX).handshake(stream).await?;
        Ok(Box::new(Self { sender, driver: Some(driver) }))
    }

    /// Drives the connection until `future` is ready. If the connection ends, its driver is dropped, which makes
    /// `future` fail.
    async fn drive<T>(&mut self, future: impl Future<Output = T>) -> T {
        let mut future = std::pin::pin!(future);
        std::future::poll_fn(|cx| {
            self.driver.take_if(|driver| Pin::new(driver).poll(cx).is_ready());
            future.as_mut().poll(cx)
        })
        .await
    }
}

impl Connection {
    /// Does not connect until the first call.
    pub fn new(address: Address) -> Self {
        Self::with_body_limit(address, BODY_BYTES_MAX)
    }

    /// For untrusted servers: a response body larger than `body_max` is an error.
    pub fn with_body_limit(address: Address, body_max: usize) -> Self {
        let host = address.to_string().split_once("://").map_or_else(String::new, |(_, rest)| rest.to_owned());
        // Omit the default port, as browsers do: some services only recognise their host name without it.
        let default_port = if address.tls { ":443" } else { ":80" };
        let host = host.strip_suffix(default_port).unwrap_or(&host).to_owned();
        Self {
            address,
            pinned_to: None,
            roots: None,
            host,
            open: None,
            headers: HeaderMap::new(),
            body: Vec::new(),
            body_max,
        }
    }

    /// Connects to one of `addresses` and never resolves the host name.
    #[must_use]
    pub fn pinned_to(self, addresses: Vec<SocketAddr>) -> Self {
        Self { pinned_to: Some(addresses), ..self }
    }

    /// Trusts these certificate authorities instead of the machine's.
    #[must_use]
    pub fn trusting(self, roots: Arc<RootCertStore>) -> Self {
        Self { roots: Some(roots), ..self }
    }

    /// Whether the next request can reuse an open connection.
    pub fn is_open(&self) -> bool {
        self.open.is_some()
    }

    /// Wraps a stream that is already connected.
    #[cfg(feature = "fuzz")]
    pub async fn from_stream(address: Address, stream: tokio::net::TcpStream) -> Result<Self, HttpError> {
        Ok(Self { open: Some(OpenConnection::handshake(Stream::Plain(stream)).await?), ..Self::new(address) })
    }

    /// Sends a request and waits for the whole response. A body is sent as JSON unless `headers` has a `Content-Type`.
    pub async fn call(
        &mut self,
        method: Method,
        path: &str,
        headers: &HeaderMap,
        body: &[u8],
        time_limit: Duration,
    ) -> Result<Response<'_>, HttpError> {
        let request = self.build_request(method, path, headers, body)?;
        let result =
            tokio::time::timeout(time_limit, self.exchange(request, None::<fn(&[u8]) -> io::Result<()>>)).await;
        let status = result.map_err(|_| HttpError::TimedOut)??;
        Ok(Response { status, headers: &self.headers, body: &self.body })
    }

    /// Posts a body and returns only the response's status and headers. A response body that is too large, slow or
    /// broken closes the connection, but is not an error.
    pub async fn post_ignoring_body(
        &mut self,
        path: &str,
        headers: &HeaderMap,
        body: &[u8],
    ) -> Result<Response<'_>, HttpError> {
        let (open, status, body) = self.send_request(self.build_request(Method::POST, path, headers, body)?).await?;
        let drain = self.read_body(open, body, None::<fn(&[u8]) -> io::Result<()>>);
        drop(tokio::time::timeout(DRAIN_TIMEOUT, drain).await);
        Ok(Response { status, headers: &self.headers, body: &[] })
    }

    /// Sends a request without a body and streams the response body to `sink`. Returns the status, and the buffered
    /// body if the status is not 200.
    pub async fn download(
        &mut self,
        method: Method,
        path: &str,
        headers: &HeaderMap,
        sink: impl FnMut(&[u8]) -> io::Result<()>,
    ) -> Result<(u16, Vec<u8>), HttpError> {
        let request = self.build_request(method, path, headers, b"")?;
        let status = self.exchange(request, Some(sink)).await?;
        Ok((status, std::mem::take(&mut self.body)))
    }

    /// A header of the last response.
    pub(crate) fn last_header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }

    fn build_request(
        &self,
        method: Method,
        path: &str,
        headers: &HeaderMap,
        body: &[u8],
    ) -> Result<Request<Full<Bytes>>, HttpError> {
        let head =
            Request::builder().method(method).uri(path).header(HOST, &self.host).header(CONTENT_LENGTH, body.len());
        let head = headers.iter().fold(head, |head, (name, value)| head.header(name, value));
        let request = head.body(Full::new(Bytes::copy_from_slice(body)));
        let mut request = request.map_err(|error| HttpError::InvalidRequest(error.to_string()))?;
        if !body.is_empty() {
            request.headers_mut().entry(CONTENT_TYPE).or_insert(HeaderValue::from_static("application/json"));
        }
        Ok(request)
    }

    /// Returns the status. The body goes to `sink` if there is one and the status is 200; otherwise it is buffered.
    async fn exchange(
        &mut self,
        request: Request<Full<Bytes>>,
        sink: Option<impl FnMut(&[u8]) -> io::Result<()>>,
    ) -> Result<u16, HttpError> {
        let (open, status, body) = self.send_request(request).await?;
        self.read_body(open, body, sink.filter(|_| status == 200)).await?;
        Ok(status)
    }

    async fn connect(&self) -> Result<Box<OpenConnection>, HttpError> {
        let (address, roots) = (&self.address, self.roots.clone());
        let stream = match &self.pinned_to {
            Some(addresses) => Stream::connect_at(address, addresses.as_slice(), roots).await,
            None => Stream::connect_at(address, (address.host.as_str(), address.port), roots).await,
        };
        OpenConnection::handshake(stream?).await
    }

    /// Sends the request and reads the response's status and headers.
    async fn send_request(
        &mut self,
        request: Request<Full<Bytes>>,
    ) -> Result<(Box<OpenConnection>, u16, Incoming), HttpError> {
        let mut open = match self.open.take() {
            Some(open) => open,
            None => Box::pin(self.connect()).await?,
        };
        let response = open.sender.send_request(request);
        let (head, body) = open.drive(response).await?.into_parts();
        self.headers = head.headers;
        Ok((open, head.status.as_u16(), body))
    }

    /// Reads the body, and keeps the connection if it can take another request.
    async fn read_body(
        &mut self,
        mut open: Box<OpenConnection>,
        mut body: Incoming,
        mut sink: Option<impl FnMut(&[u8]) -> io::Result<()>>,
    ) -> Result<(), HttpError> {
        self.body.clear();
        while let Some(frame) = open.drive(body.frame()).await {
            let Ok(data) = frame?.into_data() else { continue };
            match &mut sink {
                Some(sink) => sink(&data)?,
                None if self.body.len() + data.len() > self.body_max => {
                    return Err(HttpError::Malformed("its body is too large"));
                }
                None => self.body.extend_from_slice(&data),
            }
        }
        // One more poll lets hyper find out whether the connection can take another request.
        open.drive(std::future::ready(())).await;
        self.open = Some(open).filter(|open| open.sender.is_ready());
        Ok(())
    }
}

/// A stream that can still be read after the server has stopped reading. A server that refuses a large body responds
/// and hangs up; hyper would report the failed write and lose that response. If the server sent no response, the next
/// read fails instead.
struct HangUpTolerantStream(Stream);

fn ignore_hang_up<T>(written: io::Result<T>, fallback: T) -> io::Result<T> {
    written.or_else(|error| {
        let hung_up = matches!(error.kind(), io::ErrorKind::BrokenPipe | io::ErrorKind::ConnectionReset);
        if hung_up { Ok(fallback) } else { Err(error) }
    })
}

impl AsyncRead for HangUpTolerantStream {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(cx, buf)
    }
}

impl AsyncWrite for HangUpTolerantStream {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.0).poll_write(cx, buf).map(|written| ignore_hang_up(written, buf.len()))
    }
    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_flush(cx).map(|flushed| ignore_hang_up(flushed, ()))
    }
    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    const TIMEOUT: Duration = Duration::from_secs(10);

    /// Starts a server that sends these bytes in response to every request, a few at a time.
    async fn serve_fixed_response(response: &'static [u8], close: bool) -> Address {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        #[expect(clippy::disallowed_methods, reason = "no node runs here")]
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let mut request = Vec::new();
                while stream.read_buf(&mut request).await.is_ok_and(|n| n > 0) {
                    if request.windows(4).any(|w| w == b"\r\n\r\n") {
                        for part in response.chunks(7) {
                            stream.write_all(part).await.unwrap();
                            tokio::task::yield_now().await;
                        }
                        request.clear();
                        if close {
                            break;
                        }
                    }
                }
            }
        });
        Address { tls: false, host: "127.0.0.1".to_owned(), port }
    }

    #[tokio::test]
    async fn reads_sized_chunked_and_close_delimited_bodies() {
        for (answer, close) in [
            (&b"HTTP/1.1 201 Created\r\nContent-Length: 11\r\nx-log-index: 7\r\n\r\nhello world"[..], false),
            (b"HTTP/1.1 201 Created\r\nX-Log-Index: 7\r\ntransfer-encoding: chunked\r\n\r\n6\r\nhello \r\n5;x=y\r\nworld\r\n0\r\n\r\n", false),
            (b"HTTP/1.1 201 Created\r\nX-Log-Index: 7\r\n\r\nhello world", true),
        ] {
            let mut connection = Connection::new(serve_fixed_response(answer, close).await);
            for _ in 0..3 {
                let response = connection.call(Method::GET, "/", &HeaderMap::new(), b"", TIMEOUT).await.unwrap();
                assert_eq!((response.status, response.body), (201, &b"hello world"[..]));
                assert_eq!(response.header("X-LOG-INDEX"), Some("7"));
                assert_eq!(connection.open.is_some(), !close, "the connection is kept if it can be");
            }
        }
    }

    #[tokio::test]
    async fn a_body_over_the_limit_is_an_error() {
        for (answer, close) in [
            (&b"HTTP/1.1 200 OK\r\ncontent-length: 11\r\n\r\nhello world"[..], false),
            (b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n6\r\nhello \r\n5\r\nworld\r\n0\r\n\r\n", false),
            (b"HTTP/1.1 200 OK\r\n\r\nhello world", true),
        ] {
            let address = serve_fixed_response(answer, close).await;
            let mut connection = Connection::with_body_limit(address.clone(), 11);
            assert_eq!(
                connection.call(Method::GET, "/", &HeaderMap::new(), b"", TIMEOUT).await.unwrap().body,
                b"hello world"
            );
            // The test server handles one connection at a time.
            drop(connection);
            let refused = Connection::with_body_limit(address, 10)
                .call(Method::GET, "/", &HeaderMap::new(), b"", TIMEOUT)
                .await
                .map(drop);
            assert!(matches!(refused, Err(HttpError::Malformed(_))), "{refused:?}");
        }
    }

    #[tokio::test]
    async fn an_interim_response_is_skipped() {
        let answer = b"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok";
        let mut connection = Connection::new(serve_fixed_response(answer, false).await);
        let response = connection.call(Method::GET, "/", &HeaderMap::new(), b"", TIMEOUT).await.unwrap();
        assert_eq!((response.status, response.body), (200, &b"ok"[..]));
    }

    #[tokio::test]
    async fn a_download_that_breaks_off_is_an_error() {
        let answer = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n6\r\nhello \r\n";
        let broken = Connection::new(serve_fixed_response(answer, true).await)
            .download(Method::GET, "/", &HeaderMap::new(), |_| Ok(()))
            .await;
        assert!(matches!(broken, Err(HttpError::Lost(_))), "{broken:?}");
    }

    #[tokio::test]
    async fn a_path_with_a_line_break_is_not_sent() {
        let mut connection = Connection::new(serve_fixed_response(b"", true).await);
        let refused = connection.call(Method::GET, "/a\r\nb", &HeaderMap::new(), b"", TIMEOUT).await.map(drop);
        assert!(matches!(refused, Err(HttpError::InvalidRequest(_))), "{refused:?}");
    }

    #[tokio::test]
    async fn downloads_stream_the_body() {
        let answer = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n6\r\nhello \r\n5\r\nworld\r\n0\r\n\r\n";
        let mut connection = Connection::new(serve_fixed_response(answer, false).await);
        let mut got = Vec::new();
        let headers = HeaderMap::new();
        let taken = connection.download(Method::POST, "/", &headers, |part| {
            got.extend_from_slice(part);
            Ok(())
        });
        assert_eq!(taken.await.unwrap().0, 200);
        assert_eq!(got, b"hello world");
    }

    #[tokio::test]
    async fn a_response_is_read_before_the_request_is_fully_sent() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let refusing = async {
            let (mut stream, _) = listener.accept().await.unwrap();
            let mut request = vec![0; 1_000];
            stream.read_exact(&mut request).await.unwrap();
            stream
                .write_all(b"HTTP/1.1 413 Payload Too Large\r\nconnection: close\r\ncontent-length: 4\r\n\r\nless")
                .await
                .unwrap();
            // The rest of the request is left unread until the client hangs up.
            drop(stream.shutdown().await);
            stream
        };
        let mut connection = Connection::new(Address { tls: false, host: "127.0.0.1".to_owned(), port });
        let large = vec![b'x'; 32 << 20];
        let headers = HeaderMap::new();
        let (response, _stream) = tokio::join!(connection.call(Method::POST, "/", &headers, &large, TIMEOUT), refusing);
        let response = response.unwrap();
        assert_eq!((response.status, response.body), (413, &b"less"[..]));
        assert!(connection.open.is_none(), "half a request was sent");
    }

    #[tokio::test]
    async fn refused_and_lost_connections_give_different_errors() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let mut connection = Connection::new(Address { tls: false, host: "127.0.0.1".to_owned(), port });
        let headers = HeaderMap::new();
        let (lost, ()) = tokio::join!(connection.call(Method::GET, "/", &headers, b"", TIMEOUT), async {
            drop(listener.accept().await);
            drop(listener);
        });
        assert!(matches!(lost, Err(HttpError::Lost(_))));
        assert!(matches!(
            connection.call(Method::GET, "/", &HeaderMap::new(), b"", TIMEOUT).await,
            Err(HttpError::Connect(_))
        ));
    }
}
