//! The TLS certificates for clients, from files or from ACME: loads them, reloads files when they change, and reports
//! when they expire. Existing connections keep the old certificate. Mutual TLS between nodes is in `raft`.

use std::fs;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, SystemTime};

use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::crypto::aws_lc_rs;
use tokio_rustls::rustls::pki_types::pem::{self, PemObject};
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::{self, ServerConfig};
use x509_cert::der::{self, Decode};
use x509_cert::ext::pkix::AuthorityKeyIdentifier;

use crate::app::App;
use crate::http::error::Error;

/// How often the certificate and key files are checked for changes.
const POLL_INTERVAL: Duration = Duration::from_secs(2);

/// The period in which a DER certificate is valid, in Unix seconds.
pub fn certificate_validity_s(der: &[u8]) -> Result<RangeInclusive<u64>, der::Error> {
    let certificate = x509_cert::Certificate::from_der(der)?;
    let validity = certificate.tbs_certificate().validity();
    Ok(validity.not_before.to_unix_duration().as_secs()..=validity.not_after.to_unix_duration().as_secs())
}

/// What identifies a DER certificate to its issuer: the id of the issuer's key, and the serial number.
pub fn certificate_identity(der: &[u8]) -> Option<(Vec<u8>, Vec<u8>)> {
    let certificate = x509_cert::Certificate::from_der(der).ok()?;
    let content = certificate.tbs_certificate();
    let (_, authority) = content.get_extension::<AuthorityKeyIdentifier>().ok()??;
    Some((authority.key_identifier?.as_bytes().to_vec(), content.serial_number().as_bytes().to_vec()))
}

/// The earliest expiry of the certificates in a PEM file, in Unix seconds. If no certificate can be read, logs the
/// cause and returns `None`.
pub fn certificates_expire_at_s(file: &Path) -> Option<u64> {
    let log = |error: &pem::Error| tracing::debug!(%error, file = %file.display(), "cannot read a certificate");
    let certificates = CertificateDer::pem_file_iter(file).inspect_err(log).ok()?;
    let chain: Vec<_> = certificates.filter_map(|certificate| certificate.inspect_err(log).ok()).collect();
    first_to_expire(&chain).map(|validity| validity.expires_at_s)
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Validity {
    /// In Unix seconds.
    pub(crate) expires_at_s: u64,
    pub(crate) lifetime_s: u64,
}

fn first_to_expire(chain: &[CertificateDer<'_>]) -> Option<Validity> {
    let log = |error: &der::Error| tracing::warn!(%error, "cannot read a certificate's expiry date");
    let periods = chain.iter().filter_map(|certificate| certificate_validity_s(certificate).inspect_err(log).ok());
    let (from_s, expires_at_s) = periods.min_by_key(|period| *period.end())?.into_inner();
    Some(Validity { expires_at_s, lifetime_s: expires_at_s.saturating_sub(from_s) })
}

#[derive(Debug, Clone)]
pub struct TlsFiles {
    /// The certificate followed by its intermediates, in PEM.
    pub cert: PathBuf,
    /// The private key, in PEM.
    pub key: PathBuf,
}

impl TlsFiles {
    /// Loads the files as a node would. Fails if one is unreadable or the key does not match the certificate.
    pub fn check(&self) -> Result<(), Error> {
        self.read().map(drop)
    }

    fn read(&self) -> Result<LoadedCertificate, Error> {
        let file_error =
            |file: &Path, error: &dyn std::fmt::Display| Error::Certificate(format!("{}: {error}", file.display()));
        let chain = CertificateDer::pem_file_iter(&self.cert).and_then(Iterator::collect);
        let chain: Vec<CertificateDer<'static>> = chain.map_err(|error| file_error(&self.cert, &error))?;
        let key = PrivateKeyDer::from_pem_file(&self.key).map_err(|error| file_error(&self.key, &error))?;
        LoadedCertificate::new(chain, key).map_err(|error| file_error(&self.cert, &error))
    }

    fn modified_at(&self) -> [Option<SystemTime>; 2] {
        [&self.cert, &self.key].map(|file| fs::metadata(file).and_then(|file| file.modified()).ok())
    }
}

pub(crate) struct LoadedCertificate {
    acceptor: TlsAcceptor,
    validity: Option<Validity>,
}

impl LoadedCertificate {
    fn new(chain: Vec<CertificateDer<'static>>, key: PrivateKeyDer<'static>) -> Result<Self, rustls::Error> {
        let validity = first_to_expire(&chain);
        // rustls supports only TLS 1.2 and 1.3 with secure cipher suites, so its defaults are safe.
        let mut config = ServerConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()))
            .with_safe_default_protocol_versions()?
            .with_no_client_auth()
            .with_single_cert(chain, key)?;
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(Self { acceptor: TlsAcceptor::from(Arc::new(config)), validity })
    }

    pub(crate) fn from_pem(chain: &str, key: &str) -> Result<Self, Error> {
        let invalid = |error: pem::Error| Error::Certificate(error.to_string());
        let chain = CertificateDer::pem_slice_iter(chain.as_bytes()).collect::<Result<_, _>>().map_err(invalid)?;
        let key = PrivateKeyDer::from_pem_slice(key.as_bytes()).map_err(invalid)?;
        Self::new(chain, key).map_err(|error| Error::Certificate(error.to_string()))
    }
}

/// The certificate that the cluster has obtained by ACME, once there is one.
#[derive(Default)]
pub(crate) struct AcmeCertificate(Mutex<Option<LoadedCertificate>>);

impl AcmeCertificate {
    pub(crate) fn set(&self, certificate: LoadedCertificate) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(certificate);
    }

    /// The acceptor for new connections.
    pub(crate) fn acceptor(&self) -> Option<TlsAcceptor> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).as_ref().map(|loaded| loaded.acceptor.clone())
    }

    pub(crate) fn validity(&self) -> Option<Validity> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).as_ref()?.validity
    }
}

/// The TLS certificate from the operator's files, which can be reloaded.
pub struct Certificate {
    files: TlsFiles,
    current: Mutex<LoadedCertificate>,
}

impl Certificate {
    pub fn read(files: TlsFiles) -> Result<Self, Error> {
        Ok(Self { current: Mutex::new(files.read()?), files })
    }

    /// The acceptor for new connections.
    pub fn acceptor(&self) -> TlsAcceptor {
        self.current.lock().unwrap_or_else(PoisonError::into_inner).acceptor.clone()
    }

    /// Taken from the certificate in the chain that expires first.
    pub(crate) fn validity(&self) -> Option<Validity> {
        self.current.lock().unwrap_or_else(PoisonError::into_inner).validity
    }

    /// Reloads the files. On an error, the current certificate stays in use.
    pub fn reload(&self) -> Result<(), Error> {
        let new = self.files.read()?;
        *self.current.lock().unwrap_or_else(PoisonError::into_inner) = new;
        Ok(())
    }
}

/// The background task that reloads the certificate when its files change.
pub(crate) async fn watch_files(app: &App) -> ! {
    let Some(certificate) = &app.http.certificate else { std::future::pending::<!>().await };
    let mut last_modified = certificate.files.modified_at();
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        let modified_at = certificate.files.modified_at();
        if modified_at == last_modified {
            continue;
        }
        last_modified = modified_at;
        match certificate.reload() {
            Ok(()) => tracing::info!("new connections use the new certificate"),
            Err(error) => tracing::error!(%error, "the new certificate cannot be used, so the old one stays in use"),
        }
    }
}
