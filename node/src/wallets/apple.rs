//! Push notifications for passes, through Apple's push service (APNs). The pass's certificate is the client
//! certificate, and the notification is empty: the device then asks which of its passes have changed.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use api::ApplePush;
use client::Address;
use effects::CallError;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::pki_types::ServerName;

use super::http2::{Connection, Response};
use crate::pool::Pool;

/// Apple asks for connections to be reused, but one that has been idle for longer than this may have been dropped by
/// the network.
const IDLE_MAX: Duration = Duration::from_mins(1);

pub(super) struct Apple {
    address: Address,
    /// Keyed by client certificate.
    idle: Pool<Vec<u8>, Connection<TlsStream<TcpStream>>>,
}

impl Apple {
    pub(super) fn new(address: Address) -> Self {
        Self { address, idle: Pool::new(IDLE_MAX) }
    }

    pub(super) async fn close_idle(&self) {
        self.idle.close_idle().await;
    }

    async fn connect(&self, push: &ApplePush) -> io::Result<Connection<TlsStream<TcpStream>>> {
        let roots = client::trusted_roots().map_err(io::Error::other)?;
        let config = client::tls_config(roots.into()).map_err(io::Error::other)?;
        let mut config =
            config.with_client_auth_cert(push.chain.clone(), push.key.clone_key()).map_err(io::Error::other)?;
        config.alpn_protocols = vec![b"h2".to_vec()];
        let name = ServerName::try_from(self.address.host.clone()).map_err(io::Error::other)?;
        let stream = client::connect_tcp((self.address.host.as_str(), self.address.port)).await?;
        stream.set_nodelay(true)?;
        Connection::handshake(TlsConnector::from(Arc::new(config)).connect(name, stream).await?).await
    }

    pub(super) async fn push(&self, push: ApplePush) -> Result<(), CallError> {
        let failed = |error: io::Error| CallError::Busy(format!("cannot notify through {}: {error}", self.address));
        let certificate = push.chain.first().map_or_default(|der| der.to_vec());
        let head = http::Request::post(format!("https://{}/3/device/{}", self.address.host, push.token));
        let head =
            head.header("apns-topic", &*push.topic).body(()).map_err(|error| CallError::Refused(error.to_string()))?;
        let mut pooled = self.idle.take(&certificate);
        loop {
            let was_pooled = pooled.is_some();
            let mut connection = match pooled.take() {
                Some(connection) => connection,
                None => self.connect(&push).await.map_err(failed)?,
            };
            let response = match connection.request(head.clone(), "{}".into()).await {
                // Apple closed the connection while it was idle.
                Err(_) if was_pooled => continue,
                response => response.map_err(failed)?,
            };
            if connection.is_reusable() {
                self.idle.put(certificate, connection);
            }
            return classify(&response);
        }
    }
}

fn classify(Response { status, body }: &Response) -> Result<(), CallError> {
    let body: serde_json::Value = serde_json::from_slice(body).unwrap_or_default();
    let reason = body.get("reason").and_then(serde_json::Value::as_str).unwrap_or_default();
    let why = format!("Apple responded with {status} {reason}");
    match (status, reason) {
        (200, _) => Ok(()),
        (410, _) | (400, "BadDeviceToken" | "DeviceTokenNotForTopic") => Err(CallError::Refused(why)),
        // Too many notifications for this device; other devices are not affected.
        (429, _) => Err(CallError::Transient(why)),
        _ => Err(CallError::Busy(why)),
    }
}
