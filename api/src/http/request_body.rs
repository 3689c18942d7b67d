//! Reads a request's body into memory, within limits on its size, on its speed, and on the memory that all large bodies
//! take together.

use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, header};
use futures_util::StreamExt;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::write_request::{BODY_BYTES_MAX, PLAN_BYTES_MAX};

/// The slowest upload that is accepted, in bytes per second. The web UI and the command line wait accordingly.
const UPLOAD_RATE_MIN: u64 = 16 * 1024;
/// However fast an upload has been so far, it may pause for only this many times `Config::body_timeout`.
const PAUSE_FACTOR: u32 = 3;
/// The most bytes of large bodies that a node holds at once. Parsing them takes several times as much.
const LARGE_BODIES_BYTES_MAX: usize = 4 * PLAN_BYTES_MAX;

/// The memory for bodies above the default size, with one permit for each byte. Smaller bodies need no permit, so no
/// upload can hold up a sale.
pub(crate) struct BodyMemory(Arc<Semaphore>);

impl Default for BodyMemory {
    fn default() -> Self {
        Self(Arc::new(Semaphore::new(LARGE_BODIES_BYTES_MAX)))
    }
}

/// One body's part of the [`BodyMemory`], which is given back when the request ends.
#[derive(Default)]
pub(crate) struct MemoryShare(Option<OwnedSemaphorePermit>);

impl MemoryShare {
    /// Bytes are counted as they arrive, so that a slow upload keeps no more than it has sent.
    fn grow_to(&mut self, body_bytes: usize, memory: &BodyMemory) -> Result<(), Problem> {
        if body_bytes <= BODY_BYTES_MAX {
            return Ok(());
        }
        let missing = body_bytes - self.0.as_ref().map_or(0, OwnedSemaphorePermit::num_permits);
        let busy = |_| Kind::RateLimited.detail("this node is busy with other large uploads: try again in a moment");
        let more = Arc::clone(&memory.0).try_acquire_many_owned(missing as u32).map_err(busy)?;
        match &mut self.0 {
            Some(permit) => permit.merge(more),
            None => self.0 = Some(more),
        }
        Ok(())
    }
}

/// How long this many bytes of a body may take, at the slowest rate that is accepted.
pub(crate) fn upload_time(bytes: u64) -> Duration {
    Duration::from_millis(bytes.min(PLAN_BYTES_MAX as u64) * 1_000 / UPLOAD_RATE_MIN)
}

/// Reads a body of at most `limit` bytes. It has `Config::body_timeout` to begin with, and earns more time with each
/// byte that arrives.
pub(super) async fn read(
    app: &App,
    headers: &HeaderMap,
    body: Body,
    limit: usize,
) -> Result<(Bytes, MemoryShare), Problem> {
    let grace = app.config.body_timeout;
    let too_slow = |_| Kind::RequestTimeout.detail(format!("send at least {UPLOAD_RATE_MIN} bytes a second"));
    let too_large = || Kind::TooLarge.detail(format!("the body can have at most {limit} bytes"));
    let mut stream = body.into_data_stream();
    let content_length =
        headers.get(header::CONTENT_LENGTH).and_then(|v| v.to_str().ok()).and_then(|v| v.parse::<usize>().ok());
    if content_length.is_some_and(|len| len > limit) {
        return Err(too_large());
    }
    let mut first = Bytes::new();
    let mut buffer: Vec<u8> = Vec::new();
    let mut share = MemoryShare::default();
    let began = Instant::now();
    loop {
        let earned = began + grace + upload_time((first.len() + buffer.len()) as u64);
        let deadline = earned.min(Instant::now() + grace * PAUSE_FACTOR);
        let Some(chunk) = tokio::time::timeout_at(deadline, stream.next()).await.map_err(too_slow)? else { break };
        let chunk = chunk.map_err(|_| Problem::malformed("body", "", "the body ended early"))?;
        let body_bytes = first.len() + buffer.len() + chunk.len();
        if body_bytes > limit {
            return Err(too_large());
        }
        share.grow_to(body_bytes, &app.http.body_memory)?;
        // Nearly every body is a single chunk, which is used without copying.
        if first.is_empty() && buffer.is_empty() {
            first = chunk;
            continue;
        }
        // The declared length is not reserved, because that memory would be taken before it is counted.
        buffer.extend_from_slice(&std::mem::take(&mut first));
        buffer.extend_from_slice(&chunk);
    }
    Ok((if buffer.is_empty() { first } else { buffer.into() }, share))
}
