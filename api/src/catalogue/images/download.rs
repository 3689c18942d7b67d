//! `/images/{file}`: a stored picture, its crop for link previews, an icon of it, or the same picture as WebP. Only
//! JPEG and a logo's PNG are stored and replicated. Each node derives the others on request and keeps them in memory.

use std::time::Duration;

use axum::body::Bytes;
use axum::extract::State as AxumState;
use booking::catalogue::images::Focus;
use sha2::{Digest, Sha256};

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{FromPath, Id, ReadRequest};
use crate::http::response::ApiResponse;

/// Files are named by their content hash, so they can be cached for ever.
const CACHE_IMMUTABLE: &str = "public, max-age=31536000, immutable";
/// How long a visitor waits for a conversion before getting the JPEG instead: about the time that WebP saves on a slow
/// connection.
const CONVERSION_WAIT: Duration = Duration::from_millis(500);

/// The sizes of icons, in pixels.
pub(super) const ICON_SIDES: [u16; 3] = [64, 180, 512];
const PNG_SIGNATURE: &[u8] = b"\x89PNG";

/// A parsed file name: the hash of the stored file, and the requested rendition.
pub(crate) struct FileName {
    hash: [u8; 32],
    rendition: Rendition,
}

#[derive(Clone, Copy)]
enum Rendition {
    Stored,
    /// Cropped for link previews, with this point in view.
    Preview(Focus),
    Webp,
    /// A square with a side of this many pixels.
    Icon(u16),
}

impl FromPath for FileName {
    fn read<'a>(mut values: impl Iterator<Item = &'a str>) -> Option<Self> {
        Self::parse(values.next()?)
    }
}

impl FileName {
    fn parse(text: &str) -> Option<Self> {
        if let Some(name) = text.strip_suffix(".webp") {
            return Some(Self { hash: parse_hash(name)?, rendition: Rendition::Webp });
        }
        if let Some((hash, side)) = text.strip_suffix(".png").and_then(|name| name.split_once('-')) {
            let side = side.parse().ok().filter(|side| ICON_SIDES.contains(side))?;
            return Some(Self { hash: parse_hash(hash)?, rendition: Rendition::Icon(side) });
        }
        let name = text.strip_suffix(".jpg").or_else(|| text.strip_suffix(".png"))?;
        let Some((hash, at)) = name.split_once('-') else {
            return Some(Self { hash: parse_hash(name)?, rendition: Rendition::Stored });
        };
        let percent = |text: &str| text.parse().ok().filter(|percent: &u8| *percent <= 100);
        let (x, y) = at.split_once('-')?;
        Some(Self { hash: parse_hash(hash)?, rendition: Rendition::Preview(Focus { x: percent(x)?, y: percent(y)? }) })
    }

    /// Identifies this rendition of the file, as a cache key and as an entity tag.
    fn key(&self) -> [u8; 32] {
        let derived = |suffix: &[u8]| -> [u8; 32] {
            Sha256::new().chain_update(self.hash).chain_update(suffix).finalize().into()
        };
        match self.rendition {
            Rendition::Stored => self.hash,
            Rendition::Preview(Focus { x, y }) => derived(&[x, y]),
            Rendition::Webp => derived(b"webp"),
            Rendition::Icon(side) => derived(format!("icon {side}").as_bytes()),
        }
    }
}

#[utoipa::path(get, path = "/images/{file}", tag = "Catalogue", summary = "Download an image",
    description = "File names come from an image's `files`. Anyone who knows one can download the file, even before \
        the event is published; names cannot be guessed. With `-X-Y` before `.jpg`, the image is cropped to 1.91:1 \
        for link previews, keeping the point at X and Y per cent in view. With `.webp` instead of `.jpg` you get a \
        smaller WebP, or the JPEG if the node is too busy to convert it. With `-64.png`, `-180.png` or `-512.png` you \
        get a square icon.",
    responses((status = 200, description = "The image",
        content((Vec<u8> = "image/jpeg"), (Vec<u8> = "image/webp"), (Vec<u8> = "image/png")))))]
pub(crate) async fn file(
    AxumState(app): AxumState<App>,
    Id(name): Id<FileName>,
    _: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let key = name.key();
    let cacheable = |file: Bytes| {
        let lossy = if matches!(name.rendition, Rendition::Webp) { "image/webp" } else { "image/jpeg" };
        let media_type = if file.starts_with(PNG_SIGNATURE) { "image/png" } else { lossy };
        ApiResponse::bytes(media_type, file).with_etag(format!("\"{}\"", hex::encode(key)), CACHE_IMMUTABLE)
    };
    if let Some(file) = app.catalogue.image_cache.get(&key) {
        return Ok(cacheable(file));
    }
    let stored = load_file(&app, name.hash).await?;
    match name.rendition {
        Rendition::Stored => Ok(cacheable(stored)),
        // Converting a logo would lose its transparency.
        Rendition::Webp if stored.starts_with(PNG_SIGNATURE) => Ok(cacheable(stored)),
        Rendition::Preview(Focus { x, y }) => {
            let crop = move || pictures::preview(&stored, pictures::FocalPoint { x, y }, raft::FILE_BYTES_MAX);
            derive(&app, key, crop).await.map(cacheable)
        }
        Rendition::Icon(side) => derive(&app, key, move || pictures::icon(&stored, side)).await.map(cacheable),
        Rendition::Webp => match tokio::time::timeout(CONVERSION_WAIT, convert(&app, key, stored.clone())).await {
            Ok(Some(file)) => Ok(cacheable(file)),
            // Browsers go by the content type, not the file name. This fallback is not cacheable, so the next request
            // gets the WebP.
            Ok(None) | Err(_) => Ok(ApiResponse::bytes("image/jpeg", stored)),
        },
    }
}

/// Makes a rendition on the pool for pictures, and caches it.
async fn derive(
    app: &App,
    key: [u8; 32],
    make: impl FnOnce() -> Result<Vec<u8>, pictures::Error> + Send + 'static,
) -> Result<Bytes, Problem> {
    let file = Bytes::from(app.catalogue.picture_pool.run(make).await?.map_err(|_| Kind::Internal.problem())?);
    app.catalogue.image_cache.insert(key, &file);
    Ok(file)
}

/// Converts a JPEG to WebP. Only one conversion runs at a time, so that many requests for the same poster share one
/// conversion and the pool has room for uploads. A conversion that has started is finished and cached even if its
/// request has timed out.
async fn convert(app: &App, key: [u8; 32], jpeg: Bytes) -> Option<Bytes> {
    let guard = app.catalogue.webp_lock.clone().lock_owned().await;
    if let Some(file) = app.catalogue.image_cache.get(&key) {
        return Some(file);
    }
    let node = app.clone();
    let work = move || {
        let converted =
            pictures::to_webp(&jpeg).inspect_err(|error| tracing::warn!(%error, "cannot convert a picture"));
        let file = Bytes::from(converted.ok()?);
        node.catalogue.image_cache.insert(key, &file);
        drop(guard);
        Some(file)
    };
    app.catalogue.picture_pool.run(work).await.ok()?
}

/// Loads a stored file, from the cache if possible.
pub(crate) async fn load_file(app: &App, hash: [u8; 32]) -> Result<Bytes, Problem> {
    if let Some(bytes) = app.catalogue.image_cache.get(&hash) {
        return Ok(bytes);
    }
    // A follower may not have applied an upload that another node has already acknowledged.
    app.must_find(|s| s.image_files().contains(&hash).then_some(())).await?;
    let found = app.cluster.file(hash).await?;
    let bytes = found.ok_or_else(|| Kind::NodeBehind.detail("this node does not have the picture yet"))?;
    app.catalogue.image_cache.insert(hash, &bytes);
    Ok(bytes)
}

/// Only lower case is accepted, so that each file has one URL.
fn parse_hash(text: &str) -> Option<[u8; 32]> {
    hex::FromHex::from_hex(text).ok().filter(|_| !text.contains(char::is_uppercase))
}
