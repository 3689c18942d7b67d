//! A TCP connection, with TLS if its address asks for it.

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use std::{fmt, io};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpStream, ToSocketAddrs};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

use crate::{Address, HttpError};

const CONNECT_WITHIN: Duration = Duration::from_secs(5);
/// Where Linux distributions keep the certificates that they trust.
const TRUSTED: [&str; 2] = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"];

/// A connected stream, with TLS or without.
pub enum Stream {
    Plain(TcpStream),
    Tls(Box<TlsStream<TcpStream>>),
}

impl Stream {
    /// Connects, and shakes hands if the address asks for TLS.
    pub async fn connect(address: &Address) -> Result<Self, HttpError> {
        Self::connect_at(address, (address.host.as_str(), address.port)).await
    }

    /// The same, but to socket addresses of the caller's choice.
    pub(crate) async fn connect_at(address: &Address, at: impl ToSocketAddrs) -> Result<Self, HttpError> {
        let told = |e: &dyn fmt::Display| {
            HttpError::Connect(format!(
                "cannot connect to {address} ({e}): is the node running? Use --server to choose another one"
            ))
        };
        let connected = tokio::time::timeout(CONNECT_WITHIN, TcpStream::connect(at));
        let stream = connected.await.map_err(|_| told(&"no response within 5 s"))?.map_err(|e| told(&e))?;
        stream.set_nodelay(true).map_err(|e| told(&e))?;
        if !address.tls {
            return Ok(Self::Plain(stream));
        }
        let untrusted = |e: &dyn fmt::Display| HttpError::Untrusted(format!("cannot trust {address}: {e}"));
        let name = ServerName::try_from(address.host.clone()).map_err(|e| untrusted(&e))?;
        let config = ClientConfig::builder().with_root_certificates(trusted_roots().map_err(|e| untrusted(&e))?);
        let connector = TlsConnector::from(Arc::new(config.with_no_client_auth()));
        let shaken = connector.connect(name, stream).await;
        // What rustls itself refuses is the same next time.
        let stream =
            shaken.map_err(|e| if e.kind() == io::ErrorKind::InvalidData { untrusted(&e) } else { told(&e) })?;
        Ok(Self::Tls(Box::new(stream)))
    }
}

/// The certificate authorities that this machine trusts.
pub fn trusted_roots() -> Result<RootCertStore, String> {
    let named = std::env::var_os("SSL_CERT_FILE").map(std::path::PathBuf::from);
    let file = named.into_iter().chain(TRUSTED.iter().map(Into::into)).find(|f| f.is_file());
    let file = file.ok_or("no file with trusted certificates found: set SSL_CERT_FILE")?;
    let mut roots = RootCertStore::empty();
    for certificate in CertificateDer::pem_file_iter(&file).map_err(|e| format!("{}: {e}", file.display()))?.flatten() {
        // Old roots that rustls does not take are none that we could use.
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
