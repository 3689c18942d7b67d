//! `/api/v1/showtimes/{showtime}/seats`: the state of every seat, as digits in JSON or packed at two bits per seat.
//!
//! The packed format (`application/vnd.usher.seats`), with all numbers little-endian:
//!
//! | offset | bytes | content |
//! |---|---|---|
//! | 0 | 4 | `USHS` |
//! | 4 | 1 | format version: 1 |
//! | 5 | 1 | bits per seat: 2 |
//! | 6 | 2 | header length: 32 |
//! | 8 | 4 | number of seats |
//! | 12 | 4 | 0 |
//! | 16 | 8 | log index of the snapshot |
//! | 24 | 8 | epoch |
//! | 32 | | seat *n* in byte *n*/4, bits 2·(*n* mod 4) and the next: 0 free, 1 held, 2 sold, 3 blocked |
//!
//! A snapshot is cached for 250 ms, but is never older than `X-Min-Log-Index` or a linearizable read requires.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use axum::body::Bytes;
use axum::extract::State as AxumState;
use booking::ids::ShowtimeId;
use booking::selling::inventory::Inventory;
use serde::Serialize;
use tokio::time::Instant;
use utoipa::ToSchema;

use crate::app::App;
use crate::catalogue::visibility;
use crate::http::headers;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;

/// How long a cached snapshot is served.
const CACHE_TTL: Duration = Duration::from_millis(250);
/// The most showtimes with a cached snapshot; beyond that, one is evicted. A snapshot of 100,000 seats takes 125 KB.
const CACHED_SHOWTIMES_MAX: usize = 512;
pub(crate) const PACKED_MEDIA_TYPE: &str = "application/vnd.usher.seats";
/// The length of the packed format's header, in bytes.
const HEADER_LEN: u16 = 32;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Seats)]
pub(crate) struct SeatsJson<'a> {
    /// The log index that `states` reflects.
    index: u64,
    /// Increases when a backup is restored.
    epoch: u64,
    /// One digit for each seat, in the order of the plan: 0 free, 1 held, 2 sold, 3 blocked.
    states: &'a str,
}

/// The seat states at one log index.
#[derive(Clone)]
pub(super) struct Snapshot<B> {
    pub(super) index: u64,
    created_at: Instant,
    pub(super) body: B,
}

impl<B> Snapshot<B> {
    pub(super) fn new(index: u64, body: B) -> Self {
        Self { index, created_at: Instant::now(), body }
    }
}

#[derive(Clone)]
pub(super) struct Encodings {
    json: Bytes,
    packed: Bytes,
}

pub fn packed(index: u64, epoch: u64, states: &[u8]) -> Bytes {
    let mut bytes = Vec::with_capacity(usize::from(HEADER_LEN) + states.len() / 4 + 1);
    bytes.extend_from_slice(b"USHS\x01\x02");
    bytes.extend_from_slice(&HEADER_LEN.to_le_bytes());
    bytes.extend_from_slice(&(states.len() as u32).to_le_bytes());
    bytes.extend_from_slice(&[0; 4]);
    bytes.extend_from_slice(&index.to_le_bytes());
    bytes.extend_from_slice(&epoch.to_le_bytes());
    bytes.extend(states.chunks(4).map(|four| four.iter().rev().fold(0, |byte, state| byte << 2 | state)));
    bytes.into()
}

fn snapshot(inventory: &Inventory, index: u64, epoch: u64) -> Result<Snapshot<Encodings>, Problem> {
    let states: Vec<u8> = inventory.seats().map(|cell| cell.state() as u8).collect();
    let digits: String = states.iter().map(|state| char::from(b'0' + state)).collect();
    let json =
        serde_json::to_vec(&SeatsJson { index, epoch, states: &digits }).map_err(|_| Kind::Internal.problem())?;
    Ok(Snapshot::new(index, Encodings { json: json.into(), packed: packed(index, epoch, &states) }))
}

/// A cache of the latest snapshot of each showtime or package.
pub(super) struct SnapshotCache<K, B>(Mutex<BTreeMap<K, Snapshot<B>>>);

impl<K, B> Default for SnapshotCache<K, B> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<K: Ord + Copy, B: Clone> SnapshotCache<K, B> {
    pub(super) fn get(&self, id: K, min_index: u64) -> Option<Snapshot<B>> {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.get(&id).filter(|s| s.index >= min_index && s.created_at.elapsed() <= CACHE_TTL).cloned()
    }

    pub(super) fn insert(&self, id: K, snapshot: &Snapshot<B>) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if all.len() >= CACHED_SHOWTIMES_MAX && !all.contains_key(&id) {
            all.retain(|_, s| s.created_at.elapsed() <= CACHE_TTL);
            if all.len() >= CACHED_SHOWTIMES_MAX {
                all.pop_first();
            }
        }
        all.insert(id, snapshot.clone());
    }
}

/// The oldest log index that the snapshot for a request may have.
pub(super) async fn required_index(app: &App, request: &ReadRequest) -> Result<u64, Problem> {
    let consistency = request.consistency(Consistency::Local)?;
    app.read(consistency).await?;
    Ok(match consistency {
        Consistency::Linearizable => app.cluster.applied(),
        Consistency::Local => headers::min_index(&request.headers)?.unwrap_or(0),
    })
}

#[utoipa::path(get, path = "/api/v1/showtimes/{showtime}/seats", tag = "Availability",
    summary = "Get the state of every seat",
    description = "As JSON, or packed with `Accept: application/vnd.usher.seats`: a 32-byte header, then 2 bits for \
        each seat. The header is little-endian: `USHS`, u8 version 1, u8 bits 2, u16 header length 32, u32 seats, u32 \
        0, u64 index, u64 epoch. Seat n is in byte n/4, at bits 2*(n mod 4) and the next. The response may be up to \
        250 ms old, but never older than `X-Min-Log-Index`.",
    responses((status = 200, description = "The states",
            content(
        (SeatsJson = "application/json"), (String = "application/vnd.usher.seats")))))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ShowtimeId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    // JSON wins whenever it is acceptable, as with `*/*`. The packed format has to be requested explicitly.
    let json = request.accepts("application/json");
    if !json && !request.accepts(PACKED_MEDIA_TYPE) {
        return Err(Kind::NotAcceptable.problem());
    }
    let min_index = required_index(&app, &request).await?;
    let (inventory, index, epoch) = {
        let state = app.cluster.state();
        let missing = || Kind::NotFound.problem();
        visibility::showtime(&state, &request.caller, id).ok_or_else(missing)?;
        let inventory: Option<Arc<Inventory>> = state.inventory(id).cloned();
        (inventory.ok_or_else(missing)?, state.index(), state.meta().epoch)
    };
    let snapshot = if let Some(cached) = app.selling.snapshots.get(id, min_index) {
        cached
    } else {
        let built = snapshot(&inventory, index, epoch)?;
        app.selling.snapshots.insert(id, &built);
        built
    };
    let etag = |format_code: &str| format!("\"{epoch}-{}-{format_code}\"", snapshot.index);
    let response = if json {
        ApiResponse::bytes("application/json", snapshot.body.json.clone()).with_etag(etag("j"), "no-cache")
    } else {
        ApiResponse::bytes(PACKED_MEDIA_TYPE, snapshot.body.packed.clone()).with_etag(etag("p"), "no-cache")
    };
    Ok(response.at_index(snapshot.index))
}
