//! Sends traces to an OpenTelemetry collector, by OTLP over HTTP, about once a second. What the collector does not take
//! is dropped, so a collector that is down costs neither memory nor sales. `otlp`: the bytes.

mod otlp;

use std::time::Duration;

use api::Api;
use client::{Address, Connection, HttpError};

use crate::config::{self, Mistakes, read_private};

const EVERY: Duration = Duration::from_millis(500);
const ANSWERED_WITHIN: Duration = Duration::from_secs(10);
const ANSWER_BYTES_MAX: usize = 64 << 10;

/// Where traces go.
pub(crate) struct Collector {
    address: Address,
    path: String,
    headers: String,
}

/// The collector; none if the configuration names none.
pub(crate) fn set_up(config: &config::Traces) -> Result<Option<Collector>, Mistakes> {
    if config.url.is_empty() {
        return Ok(None);
    }
    let wrong = |why: String| Mistakes(vec![why]);
    let (address, path) = Address::with_path(&config.url).map_err(|why| wrong(format!("traces.url: {why}")))?;
    let mut headers = "content-type: application/x-protobuf\r\n".to_owned();
    if !config.headers_file.as_os_str().is_empty() {
        for line in read_private("traces.headers_file", &config.headers_file).map_err(wrong)?.lines() {
            if !line.contains(':') || !line.bytes().all(|b| b.is_ascii_graphic() || b == b' ') {
                return Err(wrong(
                    "traces.headers_file: each line must be a header, such as \"Authorization: Bearer …\"".to_owned(),
                ));
            }
            headers.extend([line, "\r\n"]);
        }
    }
    Ok(Some(Collector { address, path, headers }))
}

impl Collector {
    /// Exports until it is dropped.
    pub(crate) async fn export(self, api: Api) {
        let mut connection = Connection::bounded(self.address.clone(), ANSWER_BYTES_MAX);
        let mut is_failing = false;
        loop {
            tokio::time::sleep(EVERY).await;
            let spans = api.spans().await;
            if spans.is_empty() {
                continue;
            }
            let sent = self.send(&mut connection, &otlp::encode(spans)).await;
            match &sent {
                Err(why) if !is_failing => tracing::warn!(why, "the collector does not take traces; they are dropped"),
                Ok(()) if is_failing => tracing::info!("the collector takes traces again"),
                Ok(()) | Err(_) => {}
            }
            is_failing = sent.is_err();
        }
    }

    async fn send(&self, connection: &mut Connection, body: &[u8]) -> Result<(), String> {
        loop {
            let was_open = connection.is_open();
            match connection.call("POST", &self.path, &self.headers, body, ANSWERED_WITHIN).await {
                // The collector closed the connection while it was idle.
                Err(HttpError::Lost(_)) if was_open => {}
                Err(error) => return Err(error.plainly(&self.address)),
                Ok(response) if (200..300).contains(&response.status) => return Ok(()),
                Ok(response) => return Err(format!("it responded with {}", response.status)),
            }
        }
    }
}
