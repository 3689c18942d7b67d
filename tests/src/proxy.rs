//! A real reverse proxy in front of a cluster, configured from the text of `docs/operating/reverse-proxy.md`.
//! Only addresses and paths are replaced, and a port without TLS is added for the tests' client.

use std::fs::File;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};

use tempfile::TempDir;

use crate::harness::{Cluster, WAIT_TIMEOUT, free_port};
use crate::http::{Call, call};
use crate::needs::Need;
use crate::waiting::until;

#[derive(Debug, Clone, Copy)]
pub enum Kind {
    Nginx,
    Haproxy,
    Caddy,
}

impl Kind {
    pub const fn need(self) -> Need {
        Need::Server(match self {
            Self::Nginx => "nginx",
            Self::Haproxy => "haproxy",
            Self::Caddy => "caddy",
        })
    }
}

/// The page that the manual has the proxy show when no node answers.
pub const CLOSED_PAGE: &str = include_str!("../../ui/public/closed.html");

/// A running proxy, which is killed on drop.
pub struct Proxy {
    pub address: SocketAddr,
    child: Child,
    folder: TempDir,
}

/// The manual's first code block under `heading`, with these replacements made.
fn example(heading: &str, replacements: &[(String, String)]) -> String {
    let manual =
        std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/operating/reverse-proxy.md"))
            .unwrap();
    let (_, rest) = manual.split_once(&format!("\n## {heading}\n")).expect("the manual has an example for this proxy");
    let mut example = rest.split("```\n").nth(1).expect("a code block").to_owned();
    for (from, to) in replacements {
        assert!(example.contains(from), "the example for {heading} no longer contains {from}");
        example = example.replace(from, to);
    }
    assert!(!example.contains("10.0.0."), "the example names a node that this cluster does not have:\n{example}");
    example
}

/// The path of a proxy's binary. Debian installs `nginx` and `haproxy` in `/usr/sbin`, which is only on root's `PATH`.
fn binary_path(name: &str) -> PathBuf {
    Some(Path::new("/usr/sbin").join(name)).filter(|file| file.exists()).unwrap_or_else(|| name.into())
}

impl Proxy {
    /// Starts the proxy in front of three nodes, and waits until it forwards requests.
    pub async fn start(kind: Kind, cluster: &Cluster) -> Self {
        let folder = tempfile::Builder::new().prefix("usher-proxy-").tempdir().unwrap();
        let home = folder.path().to_str().unwrap();
        let write = |name: &str, text: &str| std::fs::write(folder.path().join(name), text).unwrap();
        let [address, tls] = [(); 2].map(|()| SocketAddr::from((Ipv4Addr::LOCALHOST, free_port())));
        let identity = rcgen::generate_simple_self_signed(["tickets.example".to_owned()]).unwrap();
        let (certificate, key) = (identity.cert.pem(), identity.signing_key.serialize_pem());
        std::fs::create_dir(folder.path().join("usher")).unwrap();
        write("usher/closed.html", CLOSED_PAGE);
        let nodes = cluster.nodes.iter().map(|node| (format!("10.0.0.{}:8080", node.number), node.http.to_string()));
        let mut replacements: Vec<_> = nodes.collect();
        let mut command;
        match kind {
            Kind::Nginx => {
                write("tickets.pem", &certificate);
                write("tickets.key", &key);
                replacements.push(("listen 443".to_owned(), format!("listen {address}; listen {tls}")));
                replacements.push(("/etc/nginx".to_owned(), home.to_owned()));
                let example = example("nginx", &replacements);
                let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
                    .map(|name| format!("{name}_temp_path {home}/{name};\n"))
                    .concat();
                // Run as a single process, so that killing it leaves no workers behind.
                let main =
                    format!("daemon off; master_process off; pid {home}/pid; error_log stderr warn; events {{}}");
                write("config", &format!("{main}\nhttp {{\naccess_log off;\n{temporary}{example}}}\n"));
                command = Command::new(binary_path("nginx"));
                command.args(["-e", "stderr", "-c"]);
            }
            Kind::Haproxy => {
                write("tickets.pem", &(certificate + &key));
                replacements.push(("bind :443".to_owned(), format!("bind {address}\n  bind {tls}")));
                replacements.push(("/etc/haproxy".to_owned(), home.to_owned()));
                write("config", &example("HAProxy", &replacements));
                command = Command::new(binary_path("haproxy"));
                command.args(["-db", "-f"]);
            }
            Kind::Caddy => {
                // With a name, Caddy would ask a certificate authority on the internet for a certificate.
                replacements.push(("tickets.example".to_owned(), format!("http://{address}")));
                replacements.push(("/etc/caddy".to_owned(), home.to_owned()));
                let options = "{\nadmin off\nauto_https off\ndefault_bind 127.0.0.1\n}\n";
                write("config", &format!("{options}{}", example("Caddy", &replacements)));
                command = Command::new(binary_path("caddy"));
                command.envs([("XDG_CONFIG_HOME", home), ("XDG_DATA_HOME", home)]);
                command.args(["run", "--adapter", "caddyfile", "--config"]);
            }
        }
        let log = File::create(folder.path().join("log")).unwrap();
        command.arg(folder.path().join("config")).stdout(log.try_clone().unwrap()).stderr(log);
        let child = command.spawn().unwrap_or_else(|e| panic!("{kind:?}: {e}; this test needs it installed"));
        let mut proxy = Self { address, child, folder };
        until("the proxy passes requests on", WAIT_TIMEOUT, async || {
            assert!(proxy.child.try_wait().unwrap().is_none(), "{kind:?} has ended");
            call(address, &Call::get("/api/v1/events")).await.ok().filter(|response| response.status == 200)
        })
        .await;
        proxy
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
        if std::thread::panicking() {
            let log = std::fs::read_to_string(self.folder.path().join("log")).unwrap_or_default();
            eprintln!("--- the proxy, first lines ---\n{}", log.lines().take(60).collect::<Vec<_>>().join("\n"));
        }
    }
}
