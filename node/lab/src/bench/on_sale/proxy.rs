//! The crowd's way to a server. One machine cannot give everybody a connection of their own, so they share some, as
//! behind a reverse proxy. A request that gets no final response is sent again, to the next server.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use anyhow::{bail, ensure};
use client::{Address, Connection, Method, header_map};
use serde_json::Value;
use tokio::sync::Semaphore;
use tokio::time::Instant;

/// Joins of the queue wait for a node's next batch, so they need many.
const CONNECTIONS_PER_SERVER: usize = 500;
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(30);
const RETRY_PAUSE: Duration = Duration::from_millis(200);
const RETRY_WINDOW: Duration = Duration::from_mins(2);

pub(super) struct Response {
    pub(super) status: u16,
    pub(super) log_index: u64,
    /// Empty if the request accepted a compressed body, which nobody here reads.
    pub(super) body: Vec<u8>,
}

impl Response {
    pub(super) fn expect(self, status: u16) -> anyhow::Result<Self> {
        ensure!(self.status == status, "{} instead of {status}: {}", self.status, String::from_utf8_lossy(&self.body));
        Ok(self)
    }

    pub(super) fn json(&self) -> serde_json::Result<Value> {
        serde_json::from_slice(&self.body)
    }
}

struct Server {
    address: Address,
    is_down: Cell<bool>,
    idle: RefCell<Vec<Connection>>,
    free: Semaphore,
}

pub(super) struct Proxy {
    servers: Vec<Server>,
    pub(super) retries: Cell<u64>,
}

impl Proxy {
    pub(super) fn new(addresses: &[Address]) -> Self {
        let server = |address: &Address| Server {
            address: address.clone(),
            is_down: Cell::new(false),
            idle: RefCell::default(),
            free: Semaphore::new(CONNECTIONS_PER_SERVER),
        };
        Self { servers: addresses.iter().map(server).collect(), retries: Cell::new(0) }
    }

    fn server(&self, nth: usize) -> anyhow::Result<&Server> {
        let mut up = self.servers.iter().filter(|server| !server.is_down.get());
        let count = up.clone().count();
        up.nth(nth % count.max(1)).ok_or_else(|| anyhow::anyhow!("no server can be reached"))
    }

    pub(super) fn address(&self, person: usize) -> anyhow::Result<&Address> {
        Ok(&self.server(person)?.address)
    }

    pub(super) async fn send(
        &self,
        person: usize,
        (method, path): (Method, &str),
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> anyhow::Result<Response> {
        let is_read = headers.iter().all(|(name, _)| *name != "accept-encoding");
        let (headers, began, mut nth) = (header_map(headers.iter().copied())?, Instant::now(), person);
        loop {
            let server = self.server(nth)?;
            let permit = server.free.acquire().await?;
            let idle = server.idle.borrow_mut().pop();
            let mut connection = idle.unwrap_or_else(|| Connection::new(server.address.clone()));
            let result =
                connection.call(method.clone(), path, &headers, body, RESPONSE_TIMEOUT).await.map(|response| {
                    let log_index = response.header("x-log-index").and_then(|index| index.parse().ok()).unwrap_or(0);
                    let body = if is_read { response.body.to_vec() } else { Vec::new() };
                    Response { status: response.status, log_index, body }
                });
            server.idle.borrow_mut().push(connection);
            drop(permit);
            let failure = match result {
                Ok(response) if !matches!(response.status, 429 | 502..=504) => return Ok(response),
                Ok(response) => format!("{} {}", response.status, String::from_utf8_lossy(&response.body)),
                Err(error) => {
                    server.is_down.set(matches!(error, client::HttpError::Connect(_)));
                    error.to_string()
                }
            };
            if began.elapsed() > RETRY_WINDOW {
                bail!("{method} {path}: {failure}");
            }
            self.retries.set(self.retries.get() + 1);
            nth += 1;
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }
}
