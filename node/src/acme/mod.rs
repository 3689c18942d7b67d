//! Obtains the cluster's TLS certificate from an ACME certificate authority, and renews it. Only the leader orders.
//! Everything that its successor needs is in the replicated state, from which all nodes also serve the certificate and
//! answer challenges (`api/src/operations/certificate/`).
//!
//! - `order`: one order, from the account to the certificate
//! - `schedule`: when to renew, and when to try again
//! - `failure`: why an order has failed, and the remedy
//! - `transport`: HTTP for the ACME library

mod failure;
mod order;
mod schedule;
mod transport;

use std::collections::BTreeSet;
use std::time::Duration;

use api::{CertificateStore, StoredCertificate};
use futures_util::future::join_all;
use raft::{Clock as _, Cluster, SystemClock};
use tokio::time::{Instant, sleep, timeout};

use crate::config::https::Https;
use failure::Failure;
use schedule::Lifetime;
use transport::Transport;

const CHECK_INTERVAL: Duration = Duration::from_millis(500);
const ORDER_TIMEOUT: Duration = Duration::from_mins(5);
/// Authorities issue only a few certificates a week for a name, so a new one is worth waiting for an election.
const SAVE_ATTEMPTS: usize = 60;
/// The pause after a failure that could not be recorded, and so would not delay the next order.
const UNRECORDED_PAUSE: Duration = Duration::from_mins(1);

/// What the authority has advised about renewing a certificate (ARI, RFC 9773).
struct Advice {
    chain: String,
    renew_at_ms: Option<u64>,
    ask_again_at: Instant,
}

struct Renewer {
    settings: Https,
    cluster: Cluster,
    store: CertificateStore,
    transport: Transport,
    /// The nodes that responded when this leader last ordered.
    nodes_at_last_order: BTreeSet<u64>,
    advice: Option<Advice>,
    /// No order before this, by the monotonic clock: a wrong wall clock would make every new certificate look due.
    pause_until: Instant,
}

/// Prepares the task, which runs until it is dropped. Fails if the trusted certificates cannot be read.
pub(crate) fn set_up(
    settings: &Https,
    cluster: Cluster,
    store: CertificateStore,
) -> anyhow::Result<impl Future<Output = ()> + use<>> {
    let renewer = Renewer {
        settings: settings.clone(),
        cluster,
        store,
        transport: Transport::new(&settings.acme_ca)?,
        nodes_at_last_order: BTreeSet::new(),
        advice: None,
        pause_until: Instant::now(),
    };
    Ok(renewer.run())
}

impl Renewer {
    async fn run(mut self) {
        loop {
            if !self.cluster.is_leader() {
                self.nodes_at_last_order.clear();
                self.cluster.wait_for_leadership(true).await;
            }
            // A new leader may not have applied its predecessor's certificate yet, so it looks twice.
            if Box::pin(self.is_due()).await
                && self.cluster.linearizable().await.is_ok()
                && Box::pin(self.is_due()).await
            {
                Box::pin(self.order()).await;
            }
            sleep(CHECK_INTERVAL).await;
        }
    }

    async fn is_due(&mut self) -> bool {
        if self.cluster.status().rules_version < booking::OLDEST_WRITABLE_RULES || Instant::now() < self.pause_until {
            return false;
        }
        let stored = self.store.read();
        let now_ms = SystemClock.wall_ms();
        let Some(failure) = &stored.failure else {
            return self.renew_at_ms(&stored).await.is_none_or(|at_ms| now_ms >= at_ms);
        };
        if !schedule::may_retry(failure, now_ms) {
            return false;
        }
        // The challenge may have gone to a machine that was not up yet. A new leader may have a corrected setting.
        schedule::has_waited(failure, now_ms) || !self.responding_nodes().await.is_subset(&self.nodes_at_last_order)
    }

    /// `None` if there is no certificate.
    async fn renew_at_ms(&mut self, stored: &StoredCertificate) -> Option<u64> {
        let chain = stored.chain.as_ref()?;
        let latest_ms = Lifetime::of(chain)?.renew_at_ms();
        if !self.advice.as_ref().is_some_and(|advice| advice.chain == *chain && Instant::now() < advice.ask_again_at) {
            let (renew_at_ms, wait) = order::renewal_advice(&self.transport, &self.settings, stored).await;
            let earlier = self.advice.take().filter(|advice| advice.chain == *chain);
            let renew_at_ms = renew_at_ms.or(earlier.and_then(|advice| advice.renew_at_ms));
            self.advice = Some(Advice { chain: chain.clone(), renew_at_ms, ask_again_at: Instant::now() + wait });
        }
        let advised_ms = self.advice.as_ref().and_then(|advice| advice.renew_at_ms);
        Some(advised_ms.map_or(latest_ms, |at_ms| at_ms.min(latest_ms)))
    }

    async fn responding_nodes(&self) -> BTreeSet<u64> {
        let cluster = &self.cluster;
        let ask = |id| async move { cluster.query_app(id, Vec::new()).await.map(|_| id) };
        join_all(cluster.status().members.into_iter().map(|member| ask(member.id)))
            .await
            .into_iter()
            .flatten()
            .collect()
    }

    /// An order goes on if this node stops leading, since any node can store its result.
    async fn order(&mut self) {
        self.nodes_at_last_order = self.responding_nodes().await;
        let (domain, stored) = (self.settings.domain.as_str(), self.store.read());
        tracing::info!(domain, directory = self.settings.acme_directory, "ordering a certificate");
        let attempt = timeout(ORDER_TIMEOUT, Box::pin(self.obtain(&stored))).await;
        match attempt.unwrap_or_else(|_| Err(Failure::from(instant_acme::Error::Timeout(None)))) {
            Ok(lifetime) => {
                tracing::info!(domain, until = client::timestamp(lifetime.until_ms), "the certificate has been issued");
                self.pause_until = Instant::now() + lifetime.pause();
            }
            Err(failure) => {
                let (now_ms, wait) = (SystemClock.wall_ms(), self.transport.take_retry_after());
                let failure = schedule::record(stored.failure.as_ref(), &failure, wait, now_ms);
                let (reason, remedy) = (&*failure.reason, &*failure.remedy);
                let next_attempt = client::timestamp(schedule::retry_at_ms(&failure));
                tracing::error!(domain, reason, remedy, next_attempt, "cannot obtain a certificate");
                if let Err(error) = self.store.save_failure(failure).await {
                    tracing::warn!(%error, "cannot record the failed order");
                    self.pause_until = Instant::now() + UNRECORDED_PAUSE;
                }
            }
        }
    }

    async fn obtain(&self, stored: &StoredCertificate) -> Result<Lifetime, Failure> {
        let (account, credentials) = order::account(&self.transport, &self.settings, stored.account.as_ref()).await?;
        self.store.begin_order(&credentials, account.key_thumbprint()).await?;
        let (chain, key) = order::certificate(&account, &self.settings.domain, stored.chain.as_deref()).await?;
        let lifetime = Lifetime::of(&chain).ok_or(instant_acme::Error::Str("a readable certificate"))?;
        let mut saved = self.store.save_certificate(&chain, &key).await;
        for _ in 1..SAVE_ATTEMPTS {
            if !matches!(saved, Err(api::Error::NotStored(_))) {
                break;
            }
            sleep(CHECK_INTERVAL).await;
            saved = self.store.save_certificate(&chain, &key).await;
        }
        saved?;
        Ok(lifetime)
    }
}
