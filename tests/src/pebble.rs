//! Pebble, the test certificate authority of Let's Encrypt, with a DNS server that tells it where the domain is. It
//! validates challenges for real.

use std::fs::File;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use serde_json::json;
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::crypto::aws_lc_rs;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

use crate::harness::{Setup, WAIT_TIMEOUT, free_port};
use crate::http::{Call, HttpResponse, call};
use crate::waiting::until;

/// Both processes are killed on drop.
pub struct Pebble {
    /// For `https.acme_directory`.
    pub directory: String,
    /// For `https.acme_ca`: the certificate of Pebble's own server.
    pub ca_file: PathBuf,
    /// The root of the certificates that it issues, in PEM.
    pub root_file: PathBuf,
    dns_management: SocketAddr,
    children: Vec<Child>,
    folder: TempDir,
}

/// A response, with the certificate that the server presented.
pub struct TlsResponse {
    pub certificate: CertificateDer<'static>,
    pub response: HttpResponse,
}

fn spawn(name: &str, folder: &Path, arguments: &[&str]) -> Child {
    let mut command = Command::new(name);
    let log = File::create(folder.join(format!("{name}.log"))).unwrap();
    // No random delays and refusals, and a validation for every order.
    command.envs([("PEBBLE_VA_NOSLEEP", "1"), ("PEBBLE_WFE_NONCEREJECT", "0"), ("PEBBLE_AUTHZREUSE", "0")]);
    command.args(arguments).stdin(Stdio::null()).stdout(log.try_clone().unwrap()).stderr(log);
    command
        .spawn()
        .unwrap_or_else(|error| panic!("{name}: {error}; `.ci/install` or `apt-get install pebble` installs it"))
}

impl Pebble {
    /// Starts Pebble on `host`, an address of this machine. It sends the challenges for every name to `challenges_to`,
    /// and issues certificates that last for `lifetime`.
    pub async fn start(host: Ipv4Addr, challenges_to: SocketAddr, lifetime: Duration) -> Self {
        let folder = tempfile::Builder::new().prefix("usher-pebble-").tempdir().unwrap();
        let file = |name: &str| folder.path().join(name);
        let [acme, management] = [(); 2].map(|()| SocketAddr::from((host, free_port())));
        let [dns, dns_management] = [(); 2].map(|()| SocketAddr::from((Ipv4Addr::LOCALHOST, free_port())));
        let identity = rcgen::generate_simple_self_signed([host.to_string()]).unwrap();
        std::fs::write(file("ca.pem"), identity.cert.pem()).unwrap();
        std::fs::write(file("ca.key"), identity.signing_key.serialize_pem()).unwrap();
        let config = json!({ "pebble": { "listenAddress": acme, "managementListenAddress": management,
            "certificate": file("ca.pem"), "privateKey": file("ca.key"), "httpPort": challenges_to.port(),
            "tlsPort": free_port(), "certificateValidityPeriod": lifetime.as_secs() } });
        std::fs::write(file("config.json"), config.to_string()).unwrap();
        let (dns, config_file) = (format!("-dns01={dns}"), format!("-config={}", file("config.json").display()));
        let (answer, control) =
            (format!("-defaultIPv4={}", challenges_to.ip()), format!("-management={dns_management}"));
        let only_dns = [&*dns, &*answer, &*control, "-defaultIPv6=", "-http01=", "-https01=", "-tlsalpn01="];
        let children = vec![
            spawn("pebble-challtestsrv", folder.path(), &only_dns),
            spawn("pebble", folder.path(), &[&config_file, &dns.replace("-dns01", "-dnsserver")]),
        ];
        let (directory, ca_file, root_file) = (format!("https://{acme}/dir"), file("ca.pem"), file("root.pem"));
        let pebble = Self { directory, ca_file, root_file, dns_management, children, folder };
        let (name, root) = (host.to_string(), Call::get("/roots/0"));
        let root = until("Pebble has its root", WAIT_TIMEOUT, async || {
            get_over_tls(management, &name, &pebble.ca_file, &root).await.ok()
        })
        .await;
        std::fs::write(&pebble.root_file, root.response.body).unwrap();
        for address in [acme, dns_management] {
            until("Pebble and its DNS server listen", WAIT_TIMEOUT, async || TcpStream::connect(address).await.ok())
                .await;
        }
        pebble
    }

    /// Adds the settings that make the nodes order a certificate for `domain` here.
    pub fn configure<'a>(&self, setup: Setup<'a>, domain: &str) -> Setup<'a> {
        setup.with("https", "domain", domain).with("https", "acme_directory", self.directory.as_str()).with(
            "https",
            "acme_ca",
            self.ca_file.to_str().unwrap(),
        )
    }

    /// Sends further challenges to another address, on the same port.
    pub async fn send_challenges_to(&self, address: Ipv4Addr) {
        let set = Call::post("/set-default-ipv4", &json!({ "ip": address }));
        assert_eq!(call(self.dns_management, &set).await.unwrap().status, 200);
    }

    /// How many certificates it has issued.
    pub fn issued(&self) -> usize {
        self.log().matches("Issued certificate serial").count()
    }

    /// Sends a GET request to a node, which must present a valid certificate for `domain` from this authority.
    pub async fn get(&self, address: SocketAddr, domain: &str, request: &Call) -> io::Result<TlsResponse> {
        get_over_tls(address, domain, &self.root_file, request).await
    }

    fn log(&self) -> String {
        std::fs::read_to_string(self.folder.path().join("pebble.log")).unwrap_or_default()
    }
}

async fn get_over_tls(address: SocketAddr, name: &str, root: &Path, request: &Call) -> io::Result<TlsResponse> {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(root).unwrap()).unwrap();
    let config = ClientConfig::builder_with_provider(Arc::new(aws_lc_rs::default_provider()));
    let config =
        config.with_safe_default_protocol_versions().unwrap().with_root_certificates(roots).with_no_client_auth();
    let (connector, server) = (TlsConnector::from(Arc::new(config)), ServerName::try_from(name.to_owned()).unwrap());
    let mut stream = connector.connect(server, TcpStream::connect(address).await?).await?;
    let certificate = stream.get_ref().1.peer_certificates().unwrap()[0].clone().into_owned();
    let headers: Vec<String> = request.headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")).collect();
    // HTTP/1.0, so that the body is not chunked and ends with the connection.
    let head = format!("GET {} HTTP/1.0\r\nhost: {name}\r\n{}\r\n", request.path, headers.concat());
    stream.write_all(head.as_bytes()).await?;
    let mut text = String::new();
    stream.read_to_string(&mut text).await?;
    let (head, body) = text.split_once("\r\n\r\n").ok_or(io::ErrorKind::UnexpectedEof)?;
    let status = head.split(' ').nth(1).and_then(|status| status.parse().ok()).ok_or(io::ErrorKind::InvalidData)?;
    let headers = head.lines().filter_map(|line| line.split_once(": "));
    let headers = headers.map(|(name, value)| (name.to_ascii_lowercase(), value.to_owned())).collect();
    Ok(TlsResponse { certificate, response: HttpResponse { status, headers, body: body.into() } })
}

impl Drop for Pebble {
    fn drop(&mut self) {
        for child in &mut self.children {
            let _ = child.kill();
            let _ = child.wait();
        }
        if std::thread::panicking() {
            eprintln!("--- Pebble ---\n{}", self.log());
        }
    }
}
