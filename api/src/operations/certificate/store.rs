//! Reads and writes the replicated record of certificates, and keeps the one that this node serves in step with it.

use std::time::Duration;

use booking::Command;
use booking::command::{CertificateChange, ChangeCertificate};
use booking::finance::merchants::Sealed;
use booking::operations::certificates::{AcmeAccount, DomainCertificate, IssuedCertificate, OrderFailure};

use super::HttpsConfig;
use crate::app::{App, idempotent_node_request};
use crate::http::error::Error;
use crate::http::secrets::SecretSlot;
use crate::http::tls::LoadedCertificate;

/// How often a node looks for a new certificate in its state.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

fn slot(domain: &str) -> SecretSlot {
    SecretSlot(format!("certificate {domain}"))
}

fn command(domain: &str, directory: &str, change: CertificateChange) -> Command {
    Command::ChangeCertificate(ChangeCertificate { domain: domain.into(), directory: directory.into(), change }.into())
}

/// An ACME account with its key decrypted. Has no `Debug`, so that the key cannot end up in a log.
pub struct AccountCredentials {
    pub url: String,
    pub key: String,
}

/// What the cluster has for this node's domain and certificate authority. Whatever was sealed under a cluster secret
/// that this node does not have is left out, and so is ordered anew.
#[derive(Default)]
pub struct StoredCertificate {
    pub account: Option<AccountCredentials>,
    /// The certificate followed by its intermediates, in PEM.
    pub chain: Option<String>,
    pub failure: Option<OrderFailure>,
}

/// Where the leader keeps the results of its orders.
pub struct CertificateStore {
    pub(crate) app: App,
    pub(crate) https: HttpsConfig,
}

impl CertificateStore {
    pub fn read(&self) -> StoredCertificate {
        let entry = self.app.cluster.state().certificate(&self.https.domain, &self.https.directory).cloned();
        let Some(DomainCertificate { account, issued, failure, .. }) = entry else {
            return StoredCertificate::default();
        };
        let open = |key: &Sealed| slot(&self.https.domain).open(&self.app.tokens, key);
        StoredCertificate {
            account: account
                .and_then(|account| Some(AccountCredentials { key: open(&account.key)?, url: account.url.into() })),
            chain: issued.filter(|issued| open(&issued.key).is_some()).map(|issued| issued.chain.into()),
            failure,
        }
    }

    /// Has all nodes answer challenges for this account.
    pub async fn begin_order(&self, account: &AccountCredentials, thumbprint: &str) -> Result<(), Error> {
        let (url, key) = (account.url.as_str().into(), self.seal(&account.key)?);
        self.propose(CertificateChange::Ordering(AcmeAccount { url, thumbprint: thumbprint.into(), key })).await
    }

    /// Has all nodes serve this certificate, unless it does not fit its key. Both are in PEM.
    pub async fn save_certificate(&self, chain: &str, key: &str) -> Result<(), Error> {
        LoadedCertificate::from_pem(chain, key)?;
        self.propose(CertificateChange::Issued(IssuedCertificate { chain: chain.into(), key: self.seal(key)? })).await
    }

    pub async fn save_failure(&self, failure: OrderFailure) -> Result<(), Error> {
        self.propose(CertificateChange::Failed(failure)).await
    }

    fn seal(&self, key: &str) -> Result<Sealed, Error> {
        let sealed = slot(&self.https.domain).seal(&self.app.tokens, key);
        sealed.map_err(|_| Error::Certificate("its key cannot be encrypted".to_owned()))
    }

    async fn propose(&self, change: CertificateChange) -> Result<(), Error> {
        let request = idempotent_node_request(command(&self.https.domain, &self.https.directory, change));
        let result = self.app.cluster.propose(None, request).await;
        let result = result.map_err(|error| Error::NotStored(error.to_string()))?;
        result.outcome.map(drop).map_err(|rejection| Error::Certificate(format!("{rejection:?}")))
    }
}

/// The certificate to serve, if it is not `current`. After a change of authority, that of the former one bridges the
/// time until the new one has issued its own.
fn newer(app: &App, https: &HttpsConfig, current: Option<&IssuedCertificate>) -> Option<IssuedCertificate> {
    let state = app.cluster.state();
    let own = state.certificate(&https.domain, &https.directory);
    let others = state.certificates().iter().rev().filter(|entry| *entry.domain == *https.domain);
    let issued = own.into_iter().chain(others).find_map(|entry| entry.issued.as_ref());
    issued.filter(|issued| Some(*issued) != current).cloned()
}

/// The background task that makes new connections use the newest certificate.
pub(crate) async fn follow(app: &App) -> ! {
    let Some(https) = &app.config.https else { std::future::pending::<!>().await };
    let mut current = None;
    loop {
        if let Some(issued) = newer(app, https, current.as_ref()) {
            let unknown =
                || Error::Certificate("its key is encrypted with a cluster secret that this node lacks".into());
            let key = slot(&https.domain).open(&app.tokens, &issued.key).ok_or_else(unknown);
            match key.and_then(|key| LoadedCertificate::from_pem(&issued.chain, &key)) {
                Ok(loaded) => {
                    app.http.acme_certificate.set(loaded);
                    tracing::info!(domain = https.domain, "new connections use the cluster's newest certificate");
                }
                Err(error) => {
                    tracing::error!(%error, domain = https.domain, "this node cannot serve the new certificate");
                }
            }
            current = Some(issued);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

pub(crate) fn reseal_commands(app: &App) -> Vec<Command> {
    let entries = app.cluster.state().certificates().to_vec();
    let mut commands = Vec::new();
    for DomainCertificate { domain, directory, account, issued, .. } in entries {
        for old in account.map(|account| account.key).into_iter().chain(issued.map(|issued| issued.key)) {
            if let Some(new) = slot(&domain).reseal(&app.tokens, &old) {
                commands.push(command(&domain, &directory, CertificateChange::Reseal { old, new }));
            }
        }
    }
    commands
}
