//! TLS for clients: the certificate of the listening socket, which is reloaded when its files change, and when it
//! expires. Existing connections keep the old one. Deliberately not here: TLS between nodes (`raft`), which needs
//! certificates on both sides.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, SystemTime};

use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::client::WebPkiServerVerifier;
use tokio_rustls::rustls::client::danger::ServerCertVerifier as _;
use tokio_rustls::rustls::crypto::aws_lc_rs;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use tokio_rustls::rustls::{self, CertificateError, RootCertStore, ServerConfig};

use crate::app::App;
use crate::error::Error;

/// Between two looks at the files.
const LOOK_EVERY: Duration = Duration::from_secs(2);

/// What rustls would object to in a certificate at a moment since 1970. It checks the dates first and names them, so no
/// parser for X.509 is needed to learn them.
pub fn certificate_objection(certificate: &CertificateDer<'_>, at: Duration) -> Option<CertificateError> {
    let mut roots = RootCertStore::empty();
    // It only has to hold one: a certificate's dates are checked before its issuer.
    roots.add(certificate.clone()).ok()?;
    let provider = Arc::new(aws_lc_rs::default_provider());
    let verifier = WebPkiServerVerifier::builder_with_provider(Arc::new(roots), provider).build().ok()?;
    let anybody = ServerName::try_from("any.example").ok()?;
    let checked = verifier.verify_server_cert(certificate, &[], &anybody, &[], UnixTime::since_unix_epoch(at));
    if let Err(rustls::Error::InvalidCertificate(objection)) = checked { Some(objection) } else { None }
}

/// When the first of the certificates in a PEM file expires, in seconds since 1970; none if none can be read.
pub fn certificates_expire_at_s(file: &Path) -> Option<u64> {
    let chain: Vec<_> = CertificateDer::pem_file_iter(file).ok()?.flatten().collect();
    first_expiry_s(&chain)
}

fn first_expiry_s(chain: &[CertificateDer<'_>]) -> Option<u64> {
    let expiry = |certificate| {
        let CertificateError::ExpiredContext { not_after, .. } = certificate_objection(certificate, Duration::MAX)?
        else {
            return None;
        };
        Some(not_after.as_secs())
    };
    chain.iter().filter_map(expiry).min()
}

/// Files of the certificate that clients are shown.
#[derive(Debug, Clone)]
pub struct TlsFiles {
    /// The certificate and those between it and its authority, in PEM.
    pub cert: PathBuf,
    /// Its private key, in PEM.
    pub key: PathBuf,
}

impl TlsFiles {
    /// Reads them as a node does. Fails if one cannot be read, or the key is another certificate's.
    pub fn check(&self) -> Result<(), Error> {
        self.read().map(drop)
    }

    fn read(&self) -> Result<Loaded, Error> {
        let wrong = |file: &Path, why: &dyn std::fmt::Display| Error::Certificate(format!("{}: {why}", file.display()));
        let chain = CertificateDer::pem_file_iter(&self.cert).and_then(Iterator::collect);
        let chain: Vec<CertificateDer<'static>> = chain.map_err(|why| wrong(&self.cert, &why))?;
        let key = PrivateKeyDer::from_pem_file(&self.key).map_err(|why| wrong(&self.key, &why))?;
        let expires_at_s = first_expiry_s(&chain);
        // TLS 1.2 and 1.3, and of both what is sound: rustls has nothing else.
        let mut config = ServerConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()
            .map_err(|why| wrong(&self.cert, &why))?
            .with_no_client_auth()
            .with_single_cert(chain, key)
            .map_err(|why| wrong(&self.cert, &why))?;
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(Loaded { acceptor: TlsAcceptor::from(Arc::new(config)), expires_at_s })
    }

    /// When they changed last.
    fn changed_at(&self) -> [Option<SystemTime>; 2] {
        [&self.cert, &self.key].map(|file| fs::metadata(file).and_then(|file| file.modified()).ok())
    }
}

/// What was in the files when they were read.
struct Loaded {
    acceptor: TlsAcceptor,
    expires_at_s: Option<u64>,
}

/// The certificate that clients are shown now.
pub struct Certificate {
    files: TlsFiles,
    current: Mutex<Loaded>,
}

impl Certificate {
    pub fn read(files: TlsFiles) -> Result<Self, Error> {
        Ok(Self { current: Mutex::new(files.read()?), files })
    }

    /// What a new connection is accepted with.
    pub fn acceptor(&self) -> TlsAcceptor {
        self.current.lock().unwrap_or_else(PoisonError::into_inner).acceptor.clone()
    }

    /// When it, or another of its chain, expires, in seconds since 1970.
    pub(crate) fn expires_at_s(&self) -> Option<u64> {
        self.current.lock().unwrap_or_else(PoisonError::into_inner).expires_at_s
    }

    /// Reads the files anew. If they cannot be used, all stays as it is.
    pub fn renew(&self) -> Result<(), Error> {
        let new = self.files.read()?;
        *self.current.lock().unwrap_or_else(PoisonError::into_inner) = new;
        Ok(())
    }
}

/// Looks after the certificate for as long as it is asked to.
pub(crate) async fn keep(app: &App) -> std::convert::Infallible {
    let Some(certificate) = &app.certificate else { return std::future::pending().await };
    let mut known = certificate.files.changed_at();
    loop {
        tokio::time::sleep(LOOK_EVERY).await;
        let changed_at = certificate.files.changed_at();
        if changed_at == known {
            continue;
        }
        known = changed_at;
        match certificate.renew() {
            Ok(()) => tracing::info!("new connections use the new certificate"),
            Err(error) => tracing::error!(%error, "the new certificate cannot be used, so the old one stays in use"),
        }
    }
}
