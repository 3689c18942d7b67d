//! A TCP connection, with TLS if its address asks for it.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use std::{fmt, io};

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpStream, ToSocketAddrs};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::client::WantsClientCert;
use tokio_rustls::rustls::crypto::aws_lc_rs;
use tokio_rustls::rustls::pki_types::pem::{self, PemObject};
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::{self, ClientConfig, ConfigBuilder, RootCertStore};

use crate::{Address, HttpError};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// How long an address is tried alone before the next one is tried too (RFC 8305, section 5).
const ATTEMPT_DELAY: Duration = Duration::from_millis(250);
/// Where Linux distributions keep the certificates that they trust.
const CA_BUNDLE_PATHS: [&str; 2] = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"];

pub enum Stream {
    Plain(TcpStream),
    Tls(Box<TlsStream<TcpStream>>),
}

impl Stream {
    /// Connects, and performs the TLS handshake if the address asks for TLS.
    pub async fn connect(address: &Address) -> Result<Self, HttpError> {
        Self::connect_at(address, (address.host.as_str(), address.port), None).await
    }

    /// Like `connect`, but to the given socket addresses, and trusting `roots` if there are any.
    pub(crate) async fn connect_at(
        address: &Address,
        at: impl ToSocketAddrs,
        roots: Option<Arc<RootCertStore>>,
    ) -> Result<Self, HttpError> {
        let connect_error = |e: &dyn fmt::Display| HttpError::Connect(format!("cannot connect to {address} ({e})"));
        let stream = connect_tcp(at).await.map_err(|e| connect_error(&e))?;
        stream.set_nodelay(true).map_err(|e| connect_error(&e))?;
        if !address.tls {
            return Ok(Self::Plain(stream));
        }
        let untrusted = |e: &dyn fmt::Display| HttpError::Untrusted(format!("cannot trust {address}: {e}"));
        let name = ServerName::try_from(address.host.clone()).map_err(|e| untrusted(&e))?;
        let roots = roots.map_or_else(|| trusted_roots().map(Arc::new), Ok).map_err(|e| untrusted(&e))?;
        let config = tls_config(roots).map_err(|e| untrusted(&e))?;
        let connector = TlsConnector::from(Arc::new(config.with_no_client_auth()));
        let handshake = connector.connect(name, stream).await;
        // `InvalidData` means that rustls rejected the server, so a retry would fail too.
        let stream = handshake
            .map_err(|e| if e.kind() == io::ErrorKind::InvalidData { untrusted(&e) } else { connect_error(&e) })?;
        Ok(Self::Tls(Box::new(stream)))
    }
}

/// The start of a TLS configuration that trusts these roots.
pub fn tls_config(roots: Arc<RootCertStore>) -> Result<ConfigBuilder<ClientConfig, WantsClientCert>, rustls::Error> {
    let config = ClientConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()));
    Ok(config.with_safe_default_protocol_versions()?.with_root_certificates(roots))
}

/// Connects to whichever of a name's addresses answers first, so that a dead route to one does not block the others.
pub async fn connect_tcp(at: impl ToSocketAddrs) -> io::Result<TcpStream> {
    let race = async {
        let mut untried = alternate_families(tokio::net::lookup_host(at).await?.collect()).into_iter();
        let (mut attempts, mut error) = (FuturesUnordered::new(), io::Error::other("the name has no address"));
        loop {
            attempts.extend(untried.next().map(TcpStream::connect));
            match tokio::time::timeout(ATTEMPT_DELAY, attempts.next()).await {
                Ok(Some(Ok(stream))) => return Ok(stream),
                Ok(Some(Err(failure))) => error = failure,
                Ok(None) => return Err(error),
                Err(_) => {}
            }
        }
    };
    let timed_out = |_| io::Error::new(io::ErrorKind::TimedOut, "no response within 5 s");
    tokio::time::timeout(CONNECT_TIMEOUT, race).await.map_err(timed_out)?
}

/// Keeps the resolver's order within IPv6 and within IPv4.
fn alternate_families(addresses: Vec<SocketAddr>) -> Vec<SocketAddr> {
    let is_ipv6_first = addresses.first().is_some_and(SocketAddr::is_ipv6);
    let (first, second): (Vec<_>, Vec<_>) = addresses.into_iter().partition(|at| at.is_ipv6() == is_ipv6_first);
    (0..first.len().max(second.len())).flat_map(|nth| [first.get(nth), second.get(nth)]).flatten().copied().collect()
}

/// Why the trusted certificates cannot be loaded.
#[derive(Debug, thiserror::Error)]
pub enum TrustStoreError {
    #[error("no file with trusted certificates found: set SSL_CERT_FILE")]
    NotFound,
    #[error("{}: {source}", file.display())]
    Unreadable { file: PathBuf, source: pem::Error },
}

/// The certificate authorities that this machine trusts.
pub fn trusted_roots() -> Result<RootCertStore, TrustStoreError> {
    let from_env = std::env::var_os("SSL_CERT_FILE").map(PathBuf::from);
    let file = from_env.into_iter().chain(CA_BUNDLE_PATHS.iter().map(Into::into)).find(|f| f.is_file());
    let file = file.ok_or(TrustStoreError::NotFound)?;
    let certificates = CertificateDer::pem_file_iter(&file)
        .map_err(|source| TrustStoreError::Unreadable { file: file.clone(), source })?;
    let mut roots = RootCertStore::empty();
    for certificate in certificates.flatten() {
        // Skip old root certificates that rustls rejects: they could not be used anyway.
        drop(roots.add(certificate));
    }
    Ok(roots)
}

impl AsyncRead for Stream {
    fn poll_read(self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::Plain(s) => Pin::new(s).poll_read(cx, buf),
            Self::Tls(s) => Pin::new(s).poll_read(cx, buf),
        }
    }
}

impl AsyncWrite for Stream {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &[u8]) -> Poll<io::Result<usize>> {
        match self.get_mut() {
            Self::Plain(s) => Pin::new(s).poll_write(cx, buf),
            Self::Tls(s) => Pin::new(s).poll_write(cx, buf),
        }
    }
    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::Plain(s) => Pin::new(s).poll_flush(cx),
            Self::Tls(s) => Pin::new(s).poll_flush(cx),
        }
    }
    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::Plain(s) => Pin::new(s).poll_shutdown(cx),
            Self::Tls(s) => Pin::new(s).poll_shutdown(cx),
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::net::{TcpListener, TcpSocket};

    use super::*;

    #[tokio::test]
    async fn an_address_that_drops_packets_does_not_block_the_next() {
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind(([127, 0, 0, 1], 0).into()).unwrap();
        let (silent, working) = (socket.listen(0).unwrap(), TcpListener::bind("127.0.0.1:0").await.unwrap());
        let addresses = [&silent, &working].map(|listener| listener.local_addr().unwrap());
        // Linux drops the packets for a listener whose queue is full.
        let mut queued = Vec::new();
        while let Ok(stream) = tokio::time::timeout(ATTEMPT_DELAY, TcpStream::connect(addresses[0])).await {
            queued.push(stream.unwrap());
        }
        assert_eq!(connect_tcp(&addresses[..]).await.unwrap().peer_addr().unwrap(), addresses[1]);
        drop(queued);
    }

    #[test]
    fn ipv6_and_ipv4_take_turns() {
        let [a, b, c, d] = ["[::1]:1", "[::1]:2", "[::1]:3", "127.0.0.1:4"].map(|at| at.parse().unwrap());
        assert_eq!(alternate_families(vec![a, b, c, d]), [a, d, b, c]);
    }
}
