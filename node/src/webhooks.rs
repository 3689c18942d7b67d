//! Requests to webhooks, signed as Standard Webhooks describes. A host is looked up once for each connection, and the
//! connection goes to the very addresses that were checked. No redirect is followed, and of a response only the head counts.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use api::{Api, Network, Parcel, Target};
use booking::ids::WebhookId;
use booking::webhooks::deliveries::{DeliveryId, Outcome};
use client::{Address, Connection, HttpError};
use effects::{Pace, Sent};
use raft::Cluster;

use crate::payments::signature::WebhookSecret;
use crate::pool::Pool;

/// Time for the whole request, from looking the host up to the response.
const ANSWERED_WITHIN: Duration = Duration::from_secs(20);
/// Bytes of a response's body that are read, so that the connection can be used again.
const BODY_BYTES_MAX: usize = 16 << 10;
/// Servers close idle connections, some after five seconds.
const IDLE_MAX: Duration = Duration::from_secs(4);
/// Addresses of one host that are tried.
const ADDRESSES_MAX: usize = 8;

struct Courier {
    allowed: Vec<Network>,
    /// With where each leads: a webhook's URL can change.
    idle: Pool<WebhookId, (Address, Connection)>,
}

/// Sends deliveries while this node leads.
pub(crate) async fn send_all(cluster: Cluster, api: Api, allowed: Vec<Network>) {
    let courier = Arc::new(Courier { allowed, idle: Pool::new(IDLE_MAX) });
    let sweeping = Arc::clone(&courier);
    let send = move |id: DeliveryId| {
        let (api, courier) = (api.clone(), Arc::clone(&courier));
        async move {
            let sent = async { courier.send(id, &api.parcel(id)?).await };
            let sent = tokio::time::timeout(ANSWERED_WITHIN, Box::pin(sent)).await;
            let sent = sent.unwrap_or_else(|_| Err(HttpError::TimedOut.to_string()));
            sent.unwrap_or_else(|why| Sent { outcome: Outcome::Error(why.into()), retry_after: None })
        }
    };
    tokio::join!(effects::send_webhooks(cluster, send, Pace::WEBHOOKS), sweeping.idle.close_idle());
}

fn headers(id: DeliveryId, parcel: &Parcel) -> String {
    let (id, timestamp) = (id.notice.to_string(), (client::now_ms() / 1_000).to_string());
    let secrets = parcel.secrets.iter().filter_map(|secret| WebhookSecret::read(secret));
    let signatures = secrets.map(|secret| secret.sign(&id, &timestamp, &parcel.body)).collect::<Vec<_>>().join(" ");
    let agent = concat!("Usher/", env!("CARGO_PKG_VERSION"));
    format!(
        "user-agent: {agent}\r\nwebhook-id: {id}\r\nwebhook-timestamp: {timestamp}\r\nwebhook-signature: {signatures}\r\n"
    )
}

impl Courier {
    /// The addresses of a host, if all of them may be called.
    async fn resolve(&self, target: &Target) -> Result<Vec<SocketAddr>, String> {
        let found = tokio::net::lookup_host((target.host.as_str(), target.port)).await;
        let found: Vec<_> = found.map_err(|_| format!("cannot find {}", target.host))?.take(ADDRESSES_MAX).collect();
        found.iter().try_for_each(|address| target.admits(address.ip(), &self.allowed))?;
        Ok(found)
    }

    async fn send(&self, id: DeliveryId, parcel: &Parcel) -> Result<Sent, String> {
        let (target, headers) = (&parcel.target, headers(id, parcel));
        let to = Address { tls: target.tls, host: target.host.clone(), port: target.port };
        let mut kept = self.idle.take(&id.webhook).and_then(|(at, connection)| (at == to).then_some(connection));
        loop {
            let was_kept = kept.is_some();
            let mut connection = match kept.take() {
                Some(connection) => connection,
                None => Connection::bounded(to.clone(), BODY_BYTES_MAX).only_at(self.resolve(target).await?),
            };
            let sent = match connection.notify(&target.path, &headers, &parcel.body).await {
                // The server closed it while it was idle.
                Err(HttpError::Lost(_)) if was_kept => continue,
                Err(error) => return Err(error.plainly(&to)),
                Ok(response) => Sent {
                    outcome: Outcome::Status(response.status),
                    retry_after: response.header("retry-after").and_then(|s| s.parse().ok()).map(Duration::from_secs),
                },
            };
            if connection.is_open() {
                self.idle.put(id.webhook, (to, connection));
            }
            return Ok(sent);
        }
    }
}
