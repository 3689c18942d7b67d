//! One HTTP/1.1 keep-alive connection over hyper, for one request at a time. The caller's own task drives it, so nothing
//! outlives a call, and nothing is ever repeated behind the caller's back.

use std::net::SocketAddr;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;
use std::{fmt, io};

use http_body_util::{BodyExt as _, Full};
use hyper::body::{Bytes, Incoming};
use hyper::client::conn::http1;
use hyper::header::{CONTENT_LENGTH, CONTENT_TYPE, HOST, HeaderValue};
use hyper::{HeaderMap, Request};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

use crate::{Address, Stream};

/// Bytes of a response's head.
const HEAD_BYTES_MAX: usize = 64 << 10;
/// Bytes of a response's body that is kept in memory.
const BODY_BYTES_MAX: usize = 256 << 20;
/// Time for a body that is only read to keep the connection.
const UNWANTED_BODY_WITHIN: Duration = Duration::from_secs(1);

/// No answer came, or none that could be read.
#[derive(Debug)]
pub enum HttpError {
    /// No connection could be made: nothing was sent.
    Connect(String),
    /// Whoever is there is not to be trusted: nothing was sent.
    Untrusted(String),
    /// The path or a header is not valid in HTTP: nothing was sent.
    Unsendable(String),
    /// The connection was lost: whether the request was carried out is not known.
    Lost(io::Error),
    /// No answer within the time given.
    TimedOut,
    /// The answer was not HTTP as we know it.
    Malformed(&'static str),
}

impl HttpError {
    /// Why there was no answer from an address, without advice for the command line.
    pub fn plainly(&self, address: &Address) -> String {
        if matches!(self, Self::Connect(_)) { format!("cannot connect to {address}") } else { self.to_string() }
    }
}

impl fmt::Display for HttpError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Connect(why) | Self::Untrusted(why) => f.write_str(why),
            Self::Lost(e) => write!(f, "the connection was lost: {e}"),
            Self::Unsendable(why) => write!(f, "the request cannot be sent: {why}"),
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

impl From<hyper::Error> for HttpError {
    fn from(error: hyper::Error) -> Self {
        if error.is_parse() {
            return Self::Malformed("its header is too large, or not HTTP");
        }
        let cause = std::error::Error::source(&error).and_then(|cause| cause.downcast_ref::<io::Error>());
        Self::Lost(cause.map_or(io::ErrorKind::UnexpectedEof, io::Error::kind).into())
    }
}

/// A response, as long as the connection is not used again.
#[derive(Clone, Copy)]
pub struct Response<'a> {
    pub status: u16,
    headers: &'a HeaderMap,
    pub body: &'a [u8],
}

impl Response<'_> {
    /// The value of a header, by its name in any case.
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name)?.to_str().ok()
    }
}

/// A kept connection to one server.
pub struct Connection {
    address: Address,
    /// Where it connects, in place of looking the host up.
    only_at: Option<Vec<SocketAddr>>,
    host: String,
    /// Taken out during a call and put back only after a whole response: half an exchange is of no use to the next call.
    open: Option<Box<Open>>,
    headers: HeaderMap,
    body: Vec<u8>,
    body_max: usize,
}

struct Open {
    sender: http1::SendRequest<Full<Bytes>>,
    driver: Option<http1::Connection<TokioIo<ReadsOn>, Full<Bytes>>>,
}

impl Open {
    async fn over(stream: Stream) -> Result<Box<Self>, HttpError> {
        let stream = TokioIo::new(ReadsOn(stream));
        let (sender, driver) = http1::Builder::new().max_buf_size(HEAD_BYTES_MAX).handshake(stream).await?;
        Ok(Box::new(Self { sender, driver: Some(driver) }))
    }

    /// Reads and writes until `wanted` is ready. If the connection ends, dropping its driver tells `wanted` so.
    async fn drive<T>(&mut self, wanted: impl Future<Output = T>) -> T {
        let mut wanted = std::pin::pin!(wanted);
        std::future::poll_fn(|cx| {
            self.driver.take_if(|driver| Pin::new(driver).poll(cx).is_ready());
            wanted.as_mut().poll(cx)
        })
        .await
    }
}

impl Connection {
    /// Nothing is sent before the first call.
    pub fn new(address: Address) -> Self {
        Self::bounded(address, BODY_BYTES_MAX)
    }

    /// For a server that is not trusted: a response with a larger body is an error.
    pub fn bounded(address: Address, body_max: usize) -> Self {
        let host = address.to_string().split_once("://").map_or_else(String::new, |(_, rest)| rest.to_owned());
        // Without the default port, as browsers send it: some services know themselves by that name only.
        let usual = if address.tls { ":443" } else { ":80" };
        let host = host.strip_suffix(usual).unwrap_or(&host).to_owned();
        Self { address, only_at: None, host, open: None, headers: HeaderMap::new(), body: Vec::new(), body_max }
    }

    /// Never looks the host up, but connects to one of these.
    #[must_use]
    pub fn only_at(self, addresses: Vec<SocketAddr>) -> Self {
        Self { only_at: Some(addresses), ..self }
    }

    /// Whether the next request needs no new connection.
    pub fn is_open(&self) -> bool {
        self.open.is_some()
    }

    /// Over a stream that is open already.
    #[cfg(feature = "fuzz")]
    pub async fn over(address: Address, stream: tokio::net::TcpStream) -> Result<Self, HttpError> {
        Ok(Self { open: Some(Open::over(Stream::Plain(stream)).await?), ..Self::new(address) })
    }

    /// Sends a request and waits for the whole response. `headers` are whole lines, each with its line end.
    pub async fn call(
        &mut self,
        method: &str,
        path: &str,
        headers: &str,
        body: &[u8],
        within: Duration,
    ) -> Result<Response<'_>, HttpError> {
        let request = self.request(method, path, headers, body)?;
        let answered = tokio::time::timeout(within, self.exchange(request, None::<fn(&[u8]) -> io::Result<()>>)).await;
        let status = answered.map_err(|_| HttpError::TimedOut)??;
        Ok(Response { status, headers: &self.headers, body: &self.body })
    }

    /// Posts a body to a server of whose response only the head matters. A body that is too large, slow or broken costs the
    /// connection, but is no error.
    pub async fn notify(&mut self, path: &str, headers: &str, body: &[u8]) -> Result<Response<'_>, HttpError> {
        let (open, status, body) = self.begin(self.request("POST", path, headers, body)?).await?;
        let rest = self.finish(open, body, None::<fn(&[u8]) -> io::Result<()>>);
        drop(tokio::time::timeout(UNWANTED_BODY_WITHIN, rest).await);
        Ok(Response { status, headers: &self.headers, body: &[] })
    }

    /// Sends a request without a body and passes the response's body on as it arrives. Returns the status and, unless that
    /// is 200, the body.
    pub async fn download(
        &mut self,
        method: &str,
        path: &str,
        headers: &str,
        take: impl FnMut(&[u8]) -> io::Result<()>,
    ) -> Result<(u16, Vec<u8>), HttpError> {
        let request = self.request(method, path, headers, b"")?;
        let status = self.exchange(request, Some(take)).await?;
        Ok((status, std::mem::take(&mut self.body)))
    }

    fn request(&self, method: &str, path: &str, headers: &str, body: &[u8]) -> Result<Request<Full<Bytes>>, HttpError> {
        let head =
            Request::builder().method(method).uri(path).header(HOST, &self.host).header(CONTENT_LENGTH, body.len());
        let fields = headers.split_terminator("\r\n").map(|line| line.split_once(':').unwrap_or((line, "")));
        let head = fields.fold(head, |head, (name, value)| head.header(name, value.trim()));
        let request = head.body(Full::new(Bytes::copy_from_slice(body)));
        let mut request = request.map_err(|error| HttpError::Unsendable(error.to_string()))?;
        if !body.is_empty() {
            request.headers_mut().entry(CONTENT_TYPE).or_insert(HeaderValue::from_static("application/json"));
        }
        Ok(request)
    }

    /// Returns the status. The body goes to `take` if there is one and the status is 200; otherwise it is kept.
    async fn exchange(
        &mut self,
        request: Request<Full<Bytes>>,
        take: Option<impl FnMut(&[u8]) -> io::Result<()>>,
    ) -> Result<u16, HttpError> {
        let (open, status, body) = self.begin(request).await?;
        self.finish(open, body, take.filter(|_| status == 200)).await?;
        Ok(status)
    }

    async fn connect(&self) -> Result<Box<Open>, HttpError> {
        let stream = match &self.only_at {
            Some(addresses) => Stream::connect_at(&self.address, addresses.as_slice()).await,
            None => Stream::connect(&self.address).await,
        };
        Open::over(stream?).await
    }

    /// Sends the request and reads the head of the response.
    async fn begin(&mut self, request: Request<Full<Bytes>>) -> Result<(Box<Open>, u16, Incoming), HttpError> {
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
    async fn finish(
        &mut self,
        mut open: Box<Open>,
        mut body: Incoming,
        mut take: Option<impl FnMut(&[u8]) -> io::Result<()>>,
    ) -> Result<(), HttpError> {
        self.body.clear();
        while let Some(frame) = open.drive(body.frame()).await {
            let Ok(data) = frame?.into_data() else { continue };
            match &mut take {
                Some(take) => take(&data)?,
                None if self.body.len() + data.len() > self.body_max => {
                    return Err(HttpError::Malformed("its body is too large"));
                }
                None => self.body.extend_from_slice(&data),
            }
        }
        // One more turn lets hyper find out whether the connection can take another request.
        open.drive(std::future::ready(())).await;
        self.open = Some(open).filter(|open| open.sender.is_ready());
        Ok(())
    }
}

/// A stream that can still be read after the server has stopped reading. A server that refuses a large body responds and
/// hangs up; hyper would report the failed write and lose that response. If there is none, reading fails instead.
struct ReadsOn(Stream);

fn unless_hung_up<T>(written: io::Result<T>, instead: T) -> io::Result<T> {
    written.or_else(|error| {
        let hung_up = matches!(error.kind(), io::ErrorKind::BrokenPipe | io::ErrorKind::ConnectionReset);
        if hung_up { Ok(instead) } else { Err(error) }
    })
}

impl AsyncRead for ReadsOn {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_read(cx, buf)
    }
}

impl AsyncWrite for ReadsOn {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.0).poll_write(cx, buf).map(|written| unless_hung_up(written, buf.len()))
    }
    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.0).poll_flush(cx).map(|flushed| unless_hung_up(flushed, ()))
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

    const WITHIN: Duration = Duration::from_secs(10);

    /// Answers each connection's requests with these bytes, a few at a time.
    async fn answering(answer: &'static [u8], close: bool) -> Address {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        #[expect(clippy::disallowed_methods, reason = "no node runs here")]
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let mut request = Vec::new();
                while stream.read_buf(&mut request).await.is_ok_and(|n| n > 0) {
                    if request.windows(4).any(|w| w == b"\r\n\r\n") {
                        for part in answer.chunks(7) {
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
    async fn bodies_by_length_by_chunks_and_until_the_end() {
        for (answer, close) in [
            (&b"HTTP/1.1 201 Created\r\nContent-Length: 11\r\nx-log-index: 7\r\n\r\nhello world"[..], false),
            (b"HTTP/1.1 201 Created\r\nX-Log-Index: 7\r\ntransfer-encoding: chunked\r\n\r\n6\r\nhello \r\n5;x=y\r\nworld\r\n0\r\n\r\n", false),
            (b"HTTP/1.1 201 Created\r\nX-Log-Index: 7\r\n\r\nhello world", true),
        ] {
            let mut connection = Connection::new(answering(answer, close).await);
            for _ in 0..3 {
                let response = connection.call("GET", "/", "", b"", WITHIN).await.unwrap();
                assert_eq!((response.status, response.body), (201, &b"hello world"[..]));
                assert_eq!(response.header("X-LOG-INDEX"), Some("7"));
                assert_eq!(connection.open.is_some(), !close, "the connection is kept if it can be");
            }
        }
    }

    #[tokio::test]
    async fn whom_little_is_believed_is_not_listened_to_for_long() {
        for (answer, close) in [
            (&b"HTTP/1.1 200 OK\r\ncontent-length: 11\r\n\r\nhello world"[..], false),
            (b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n6\r\nhello \r\n5\r\nworld\r\n0\r\n\r\n", false),
            (b"HTTP/1.1 200 OK\r\n\r\nhello world", true),
        ] {
            let address = answering(answer, close).await;
            let mut connection = Connection::bounded(address.clone(), 11);
            assert_eq!(connection.call("GET", "/", "", b"", WITHIN).await.unwrap().body, b"hello world");
            // One is answered after the other.
            drop(connection);
            let refused = Connection::bounded(address, 10).call("GET", "/", "", b"", WITHIN).await.map(drop);
            assert!(matches!(refused, Err(HttpError::Malformed(_))), "{refused:?}");
        }
    }

    #[tokio::test]
    async fn an_interim_response_is_skipped() {
        let answer = b"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok";
        let mut connection = Connection::new(answering(answer, false).await);
        let response = connection.call("GET", "/", "", b"", WITHIN).await.unwrap();
        assert_eq!((response.status, response.body), (200, &b"ok"[..]));
    }

    #[tokio::test]
    async fn a_download_that_breaks_off_is_an_error() {
        let answer = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n6\r\nhello \r\n";
        let broken = Connection::new(answering(answer, true).await).download("GET", "/", "", |_| Ok(())).await;
        assert!(matches!(broken, Err(HttpError::Lost(_))), "{broken:?}");
    }

    #[tokio::test]
    async fn a_path_with_a_line_break_is_not_sent() {
        let mut connection = Connection::new(answering(b"", true).await);
        let refused = connection.call("GET", "/a\r\nb", "", b"", WITHIN).await.map(drop);
        assert!(matches!(refused, Err(HttpError::Unsendable(_))), "{refused:?}");
    }

    #[tokio::test]
    async fn downloads_hand_the_body_on() {
        let answer = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n6\r\nhello \r\n5\r\nworld\r\n0\r\n\r\n";
        let mut connection = Connection::new(answering(answer, false).await);
        let mut got = Vec::new();
        let taken = connection.download("POST", "/", "", |part| {
            got.extend_from_slice(part);
            Ok(())
        });
        assert_eq!(taken.await.unwrap().0, 200);
        assert_eq!(got, b"hello world");
    }

    #[tokio::test]
    async fn an_answer_that_comes_before_all_is_sent_is_heard() {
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
            // The rest is left unread, until the client hangs up.
            drop(stream.shutdown().await);
            stream
        };
        let mut connection = Connection::new(Address { tls: false, host: "127.0.0.1".to_owned(), port });
        let large = vec![b'x'; 32 << 20];
        let (answer, _stream) = tokio::join!(connection.call("POST", "/", "", &large, WITHIN), refusing);
        let answer = answer.unwrap();
        assert_eq!((answer.status, answer.body), (413, &b"less"[..]));
        assert!(connection.open.is_none(), "half a request was sent");
    }

    #[tokio::test]
    async fn a_refused_connection_is_told_from_a_lost_one() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let mut connection = Connection::new(Address { tls: false, host: "127.0.0.1".to_owned(), port });
        let (lost, ()) = tokio::join!(connection.call("GET", "/", "", b"", WITHIN), async {
            drop(listener.accept().await);
            drop(listener);
        });
        assert!(matches!(lost, Err(HttpError::Lost(_))));
        assert!(matches!(connection.call("GET", "/", "", b"", WITHIN).await, Err(HttpError::Connect(_))));
    }
}
