//! TLS 1.3 between nodes, always: whoever sits between them can neither read nor change what they say. Not who they are:
//! the handshake above it proves that both ends know the secret, and of which connection. Certificates, where
//! configured, prove besides on which host a node runs.

use std::io;
use std::path::Path;
use std::sync::Arc;

use aws_lc_rs::signature::Ed25519KeyPair;
use rustls::client::Resumption;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{CryptoProvider, WebPkiSupportedAlgorithms, verify_tls13_signature_with_raw_key};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{
    CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer, ServerName, SubjectPublicKeyInfoDer, UnixTime,
};
use rustls::server::{AlwaysResolvesServerRawPublicKeys, ParsedCertificate, WebPkiClientVerifier};
use rustls::sign::CertifiedKey;
use rustls::version::TLS13;
use rustls::{
    ClientConfig, ConfigBuilder, DigitallySignedStruct, RootCertStore, ServerConfig, SignatureScheme, WantsVerifier,
};
use tokio_rustls::{TlsAcceptor, TlsConnector};

use crate::error::Error;
use crate::network::Stream;
use crate::options::TlsFiles;

/// What only the two ends of one connection know: its `tls-exporter` (RFC 9266). Whoever stands between two nodes has a
/// connection with each, and so two of these.
pub type Binding = [u8; 32];
/// The binding of streams that nobody else can touch, which are not encrypted.
pub const UNBOUND: Binding = [0; 32];
/// The exporter's label, of the same RFC.
const LABEL: &[u8] = b"EXPORTER-Channel-Binding";

/// Both sides' settings.
#[derive(Clone)]
pub struct Tls {
    connector: TlsConnector,
    acceptor: TlsAcceptor,
    certified: bool,
}

fn wrong(file: &Path, why: impl std::fmt::Display) -> Error {
    Error::Options(format!("{}: {why}", file.display()))
}

fn certificates(file: &Path) -> Result<Vec<CertificateDer<'static>>, Error> {
    CertificateDer::pem_file_iter(file).and_then(Iterator::collect).map_err(|why| wrong(file, why))
}

type ForClient = ConfigBuilder<ClientConfig, WantsVerifier>;
type ForServer = ConfigBuilder<ServerConfig, WantsVerifier>;

impl Tls {
    /// With certificates, or with a key that is drawn now.
    pub fn new(files: Option<&TlsFiles>) -> Result<Self, Error> {
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let cannot = |why: rustls::Error| Error::Io(format!("cannot set up TLS between nodes: {why}"));
        let client = ClientConfig::builder_with_provider(Arc::clone(&provider)).with_protocol_versions(&[&TLS13]);
        let server = ServerConfig::builder_with_provider(Arc::clone(&provider)).with_protocol_versions(&[&TLS13]);
        let (client, server) = (client.map_err(cannot)?, server.map_err(cannot)?);
        let (mut client, mut server) = match files {
            Some(files) => with_certificates(&provider, client, server, files)?,
            None => with_any_key(&provider, client, server).map_err(cannot)?,
        };
        // Each connection proves itself anew.
        client.resumption = Resumption::disabled();
        server.send_tls13_tickets = 0;
        let (connector, acceptor) = (Arc::new(client).into(), Arc::new(server).into());
        Ok(Self { connector, acceptor, certified: files.is_some() })
    }

    /// The caller's side. With certificates the peer's must name the host of its address.
    pub async fn connect(&self, stream: Stream, address: &str) -> io::Result<(Stream, Binding)> {
        // Otherwise no name is looked at nor sent.
        let name = server_name(if self.certified { address } else { "usher" })?;
        let stream = self.connector.connect(name, stream).await.map_err(|error| no_tls(&error))?;
        let binding = stream.get_ref().1.export_keying_material(UNBOUND, LABEL, None).map_err(io::Error::other)?;
        Ok((Box::new(stream), binding))
    }

    /// The answerer's side, with the caller's certificate if there have to be any.
    pub async fn accept(&self, stream: Stream) -> io::Result<(Stream, Binding, Option<CallerCertificate>)> {
        let stream = self.acceptor.accept(stream).await.map_err(|error| no_tls(&error))?;
        let connection = stream.get_ref().1;
        let binding = connection.export_keying_material(UNBOUND, LABEL, None).map_err(io::Error::other)?;
        let shown = connection.peer_certificates().and_then(|chain| chain.first()).cloned();
        if self.certified && shown.is_none() {
            return Err(io::Error::other("the caller has no certificate"));
        }
        Ok((Box::new(stream), binding, shown.map(CallerCertificate)))
    }
}

/// Says what an operator can do about it.
fn no_tls(error: &io::Error) -> io::Error {
    let hint = "is this the port for other nodes, and do either both nodes or neither have certificates?";
    io::Error::new(error.kind(), format!("the TLS connection failed ({error}); {hint}"))
}

fn with_certificates(
    provider: &Arc<CryptoProvider>,
    client: ForClient,
    server: ForServer,
    files: &TlsFiles,
) -> Result<(ClientConfig, ServerConfig), Error> {
    let mut roots = RootCertStore::empty();
    for ca in certificates(&files.ca)? {
        roots.add(ca).map_err(|why| wrong(&files.ca, why))?;
    }
    let roots = Arc::new(roots);
    let chain = certificates(&files.cert)?;
    let key = PrivateKeyDer::from_pem_file(&files.key).map_err(|why| wrong(&files.key, why))?;
    let client = client
        .with_root_certificates(Arc::clone(&roots))
        .with_client_auth_cert(chain.clone(), key.clone_key())
        .map_err(|why| wrong(&files.cert, why))?;
    let verifier = WebPkiClientVerifier::builder_with_provider(roots, Arc::clone(provider))
        .build()
        .map_err(|why| wrong(&files.ca, why))?;
    let server = server
        .with_client_cert_verifier(verifier)
        .with_single_cert(chain, key)
        .map_err(|why| wrong(&files.cert, why))?;
    Ok((client, server))
}

/// The answerer shows a key of this process, and nobody asks whose it is: the proofs of the secret name the connection.
fn with_any_key(
    provider: &Arc<CryptoProvider>,
    client: ForClient,
    server: ForServer,
) -> Result<(ClientConfig, ServerConfig), rustls::Error> {
    let drawn = Ed25519KeyPair::generate().and_then(|pair| pair.to_pkcs8v1());
    let drawn = drawn.map_err(|_| rustls::Error::FailedToGetRandomBytes)?;
    let key = provider.key_provider.load_private_key(PrivatePkcs8KeyDer::from(drawn.as_ref().to_vec()).into())?;
    let shown = key.public_key().map(|public| CertificateDer::from(public.to_vec()));
    let shown = CertifiedKey::new(shown.into_iter().collect(), key);
    let server = server
        .with_no_client_auth()
        .with_cert_resolver(Arc::new(AlwaysResolvesServerRawPublicKeys::new(Arc::new(shown))));
    let any = Arc::new(AnyKey(provider.signature_verification_algorithms));
    let mut client = client.dangerous().with_custom_certificate_verifier(any).with_no_client_auth();
    client.enable_sni = false;
    Ok((client, server))
}

/// Takes any key with which the other end of the connection really signs.
#[derive(Debug)]
struct AnyKey(WebPkiSupportedAlgorithms);

impl ServerCertVerifier for AnyKey {
    fn verify_server_cert(
        &self,
        _shown: &CertificateDer<'_>,
        _others: &[CertificateDer<'_>],
        _name: &ServerName<'_>,
        _ocsp: &[u8],
        _now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _message: &[u8],
        _shown: &CertificateDer<'_>,
        _signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        Err(rustls::Error::General("nodes speak TLS 1.3".to_owned()))
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        shown: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature_with_raw_key(message, &SubjectPublicKeyInfoDer::from(shown.as_ref()), signed, &self.0)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.supported_schemes()
    }

    fn requires_raw_public_keys(&self) -> bool {
        true
    }
}

fn server_name(address: &str) -> io::Result<ServerName<'static>> {
    let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
    let host = host.trim_start_matches('[').trim_end_matches(']').to_owned();
    ServerName::try_from(host).map_err(io::Error::other)
}

/// The certificate that a caller showed; its chain is verified.
pub struct CallerCertificate(CertificateDer<'static>);

impl CallerCertificate {
    /// Whether it names the host of the address under which the membership knows the caller.
    pub(crate) fn names(&self, address: &str) -> bool {
        let Ok(name) = server_name(address) else { return false };
        ParsedCertificate::try_from(&self.0)
            .is_ok_and(|parsed| rustls::client::verify_server_name(&parsed, &name).is_ok())
    }
}
