//! Certificates: whether the node can use them, and for how much longer.

use std::path::Path;
use std::time::Duration;

use client::timestamp;
use raft::{Clock as _, SystemClock};
use tokio_rustls::rustls::CertificateError;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, UnixTime};

use super::Finding;
use crate::config::Config;

const CHECK: &str = "certificate";
/// From so long before its end on it should be renewed.
const SOON: Duration = Duration::from_hours(14 * 24);

/// Looks at all certificates that are configured.
pub(super) fn examine(config: &Config) -> Vec<Finding> {
    let now = Duration::from_millis(SystemClock.wall_ms());
    let mut findings = Vec::new();
    if let Some(files) = config.tls() {
        if let Err(error) = files.check() {
            let remedy = "http.tls_cert must contain the whole certificate chain in PEM format, and http.tls_key its \
                key";
            findings.push(Finding::error(CHECK, error.to_string(), remedy));
        }
        let remedy = "renew it and replace the files: a running node uses them within seconds";
        findings.push(lasts(&files.cert, now, remedy));
    }
    let theirs = "renew it, replace the files on its node and restart that node; nodes refuse others whose certificate \
        has expired";
    for file in [&config.peers.tls_ca, &config.peers.tls_cert, &config.mail.tls_ca] {
        if !file.as_os_str().is_empty() {
            findings.push(lasts(file, now, theirs));
        }
    }
    findings
}

/// Whether every certificate of a file is good now, and for a while.
fn lasts(file: &Path, now: Duration, remedy: &str) -> Finding {
    let name = file.display();
    let chain = CertificateDer::pem_file_iter(file).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let chain = match chain {
        Ok(chain) if !chain.is_empty() => chain,
        Ok(_) => return Finding::error(CHECK, format!("{name}: it contains none"), "it must be in PEM format"),
        Err(error) => {
            return Finding::error(
                CHECK,
                format!("{name}: {error}"),
                "it must be in PEM format, and usher must be able to read it",
            );
        }
    };
    let objections = |at| chain.iter().find_map(|certificate| objection(certificate, at));
    if let Some(why) = objections(now) {
        return Finding::error(CHECK, format!("{name} {why}"), remedy);
    }
    match objections(now + SOON) {
        Some(why) => Finding::warning(CHECK, format!("{name} {why}"), remedy),
        None => Finding::ok(CHECK, name.to_string()),
    }
}

/// Why a certificate is not good at a moment, as far as that is a matter of time.
fn objection(certificate: &CertificateDer<'_>, at: Duration) -> Option<String> {
    let moment = |time: UnixTime| timestamp(time.as_secs().saturating_mul(1_000));
    match api::certificate_objection(certificate, at) {
        Some(CertificateError::ExpiredContext { not_after, .. }) => {
            Some(format!("is valid only until {}", moment(not_after)))
        }
        Some(CertificateError::NotValidYetContext { not_before, .. }) => {
            Some(format!("is not valid before {}", moment(not_before)))
        }
        _ => None,
    }
}
