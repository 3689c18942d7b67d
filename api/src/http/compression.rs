//! Compresses large responses with gzip for clients that accept it. Small responses, such as those to holds, are left
//! alone, because compressing them costs more than it saves. Very large responses are not compressed here either: their
//! handlers compress them once and cache the result (see `catalogue::plans::geometry`).

use std::io::Write as _;

use axum::body::{Body, Bytes, HttpBody};
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::Response;
use flate2::Compression;
use flate2::write::GzEncoder;

/// The minimum size of a response to compress. Below it, compression saves at most a packet or two.
pub(super) const COMPRESS_BYTES_MIN: u64 = 8 * 1024;
/// The maximum size of a response to compress on the fly. 1 MiB blocks a request thread for about 5 ms.
const COMPRESS_BYTES_MAX: u64 = 1024 * 1024;
/// The level for on-the-fly compression. It saves nearly as many bytes as the default level, in a third of the time.
const FAST_LEVEL: Compression = Compression::new(3);

/// A response extension with the body that the handler has already compressed.
#[derive(Clone)]
pub(crate) struct Precompressed(pub(crate) Bytes);

/// Whether `Accept-Encoding` lists this encoding by name, with a non-zero quality.
pub fn accepts_encoding(headers: &HeaderMap, encoding: &str) -> bool {
    let values = headers.get_all(header::ACCEPT_ENCODING).iter().filter_map(|v| v.to_str().ok());
    values.flat_map(|v| v.split(',')).any(|part| {
        let mut parameters = part.split(';').map(str::trim);
        let is_listed = parameters.next().is_some_and(|name| name.eq_ignore_ascii_case(encoding));
        is_listed && !parameters.any(|p| matches!(p, "q=0" | "q=0.0" | "q=0.00" | "q=0.000"))
    })
}

/// Compresses at the default level, for bodies that are cached.
pub(crate) fn precompress(bytes: &[u8]) -> Bytes {
    gzip(bytes, Compression::default())
}

fn gzip(bytes: &[u8], level: Compression) -> Bytes {
    let mut encoder = GzEncoder::new(Vec::with_capacity(bytes.len() / 6), level);
    // Writing to a vector cannot fail.
    let _ = encoder.write_all(bytes);
    encoder.finish().unwrap_or_default().into()
}

fn is_text(response: &Response) -> bool {
    let media_type = response.headers().get(header::CONTENT_TYPE).and_then(|v| v.to_str().ok()).unwrap_or_default();
    let kind = media_type.split(';').next().unwrap_or_default();
    kind.starts_with("text/") || ["json", "xml"].iter().any(|end| kind.ends_with(end))
}

/// Compresses a large text response if the client accepts gzip. If the client has the response cached (`is_cached`),
/// only the headers are adjusted.
pub async fn compress(response: &mut Response, accepts_gzip: bool, is_cached: bool) {
    let size = response.body().size_hint().exact().unwrap_or_default();
    let precompressed = response.extensions_mut().remove::<Precompressed>();
    let fits = precompressed.is_some() || (COMPRESS_BYTES_MIN..=COMPRESS_BYTES_MAX).contains(&size);
    if !fits || response.headers().contains_key(header::CONTENT_ENCODING) || !is_text(response) {
        return;
    }
    response.headers_mut().append(header::VARY, HeaderValue::from_static("accept-encoding"));
    if !accepts_gzip {
        return;
    }
    if !is_cached {
        let compressed = if let Some(Precompressed(bytes)) = precompressed {
            bytes
        } else {
            let body = std::mem::take(response.body_mut());
            match axum::body::to_bytes(body, COMPRESS_BYTES_MAX as usize).await {
                Ok(bytes) => gzip(&bytes, FAST_LEVEL),
                // Not expected: the body is already complete in memory.
                Err(_) => return,
            }
        };
        *response.body_mut() = Body::from(compressed);
    }
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("gzip"));
    headers.remove(header::CONTENT_LENGTH);
    // The compressed body is equivalent but not byte-identical, so its `ETag` must be weak.
    let weak =
        headers.get(header::ETAG).and_then(|tag| HeaderValue::try_from(format!("W/{}", tag.to_str().ok()?)).ok());
    if let Some(weak) = weak {
        headers.insert(header::ETAG, weak);
    }
}
