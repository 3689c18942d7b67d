//! The web UI's files, embedded in the binary: scripts, styles, fonts, and the HTML shell for all its URLs. The UI's
//! own build compresses them with brotli. They are missing if the UI was not built, and the binary works without them.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use sha2::{Digest, Sha256};

use crate::http::compression::{self, Precompressed, accepts_encoding};
use crate::http::read_request::languages;

/// An embedded file: its URL path, its bytes, and a brotli version if that is smaller.
pub type EmbeddedFile = (&'static str, &'static [u8], Option<&'static [u8]>);

/// The HTML page that is served at every URL of the UI.
const SHELL: &str = "/index.html";
/// The manifest of the files that each page and language needs, written by `ui/build/pieces.mjs`.
const PRELOAD_MANIFEST: &str = "/pieces.json";
/// The folders of the files whose names contain a content hash.
const HASHED_ASSETS: [&str; 2] = ["/assets/", "/manual/assets/"];
/// `Cache-Control` for files whose names change with their content.
pub const CACHE_IMMUTABLE: &str = "public, max-age=31536000, immutable";
/// The script that other websites load.
const WIDGET: &str = "/widget.js";
/// The folder from which the widget fetches the texts of its language.
const WIDGET_TEXTS: &str = "/widget/";
/// `Cache-Control` for the widget. A browser may use a stale copy for a day, so the widget also loads while the node
/// that served it is down.
const WIDGET_CACHE: &str = "public, max-age=300, stale-while-revalidate=86400";
/// `Cache-Control` for files that are neither hashed assets nor the widget.
const CACHE_REVALIDATE: &str = "no-cache";
/// The service worker. It runs under the content security policy of its own response, and the default policy would
/// block its requests and so break every page.
const SERVICE_WORKER: &str = "/sw.js";
const SERVICE_WORKER_CSP: HeaderValue = HeaderValue::from_static("default-src 'none'; connect-src 'self'");

pub struct File {
    pub bytes: &'static [u8],
    pub brotli: Option<&'static [u8]>,
    pub etag: String,
    pub media_type: &'static str,
    pub cache_control: &'static str,
}

/// The URLs of files to preload: `pages` by the first segment of a page's path, `words` (translations) by language, and
/// `page_words` by both.
#[derive(Default, Deserialize)]
pub struct PreloadManifest {
    pages: BTreeMap<String, Vec<String>>,
    words: BTreeMap<String, Vec<String>>,
    page_words: BTreeMap<String, BTreeMap<String, Vec<String>>>,
}

/// The embedded files, with their `ETags`, media types and caching rules computed once.
pub struct Files {
    pub by_path: BTreeMap<&'static str, File>,
    pub shell: Option<&'static str>,
    pub preloads: PreloadManifest,
}

fn media_type(path: &str) -> &'static str {
    match path.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "json" => "application/json",
        "webmanifest" => "application/manifest+json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webp" => "image/webp",
        "woff2" => "font/woff2",
        "wasm" => "application/wasm",
        "txt" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

fn is_of_widget(path: &str) -> bool {
    path == WIDGET || path.starts_with(WIDGET_TEXTS)
}

impl Files {
    pub fn new(embedded: &[EmbeddedFile]) -> Self {
        let built = |name| embedded.iter().find(|(path, ..)| *path == name).map(|(_, bytes, _)| *bytes);
        let shell = built(SHELL).and_then(|bytes| std::str::from_utf8(bytes).ok());
        let preloads = built(PRELOAD_MANIFEST).and_then(|bytes| serde_json::from_slice(bytes).ok()).unwrap_or_default();
        let file = |(path, bytes, brotli): &EmbeddedFile| {
            let hash: [u8; 32] = Sha256::digest(bytes).into();
            let etag = hex::encode(hash.get(..12).unwrap_or_default());
            let cache_control = match *path {
                _ if is_of_widget(path) => WIDGET_CACHE,
                _ if HASHED_ASSETS.iter().any(|folder| path.starts_with(folder)) => CACHE_IMMUTABLE,
                _ => CACHE_REVALIDATE,
            };
            (*path, File { bytes, brotli: *brotli, etag, media_type: media_type(path), cache_control })
        };
        let served = embedded.iter().filter(|(path, ..)| ![SHELL, PRELOAD_MANIFEST].contains(path));
        Self { by_path: served.map(file).collect(), shell, preloads }
    }

    /// Whether the UI was built before the binary, and so is embedded in it.
    pub(crate) fn is_built(&self) -> bool {
        self.shell.is_some()
    }

    /// The HTML shell without any URL-specific content, or `None` if the UI was not built.
    pub(super) fn shell(&self) -> Option<&'static str> {
        self.shell
    }

    /// Preload links for the page at `path`: its own chunks, and the translations for the browser's first supported
    /// language. These are then fetched in parallel with the main script rather than after it, which saves round trips
    /// on a phone.
    pub fn preload_links(&self, path: &str, headers: &HeaderMap) -> String {
        let first_segment = path.trim_start_matches('/').split('/').next().unwrap_or_default();
        let PreloadManifest { pages, words, page_words } = &self.preloads;
        let language = languages(headers).find(|language| words.contains_key(language));
        let language = language.as_deref().unwrap_or("en");
        let own_words = page_words.get(first_segment).and_then(|files| files.get(language));
        let preloads = [words.get(language), pages.get(first_segment), own_words];
        let link = |file: &String| {
            let styles = media_type(file).starts_with("text/css");
            let kind = if styles { "preload\" as=\"style" } else { "modulepreload" };
            format!("<link rel=\"{kind}\" crossorigin href=\"{file}\">")
        };
        preloads.into_iter().flatten().flatten().map(link).collect()
    }

    /// Serves the file at `path`, with brotli if the browser accepts that. `None` if there is no such file.
    pub fn serve(&self, path: &str, headers: &HeaderMap) -> Option<Response> {
        let file = self.by_path.get(path)?;
        let brotli = file.brotli.filter(|_| accepts_encoding(headers, "br"));
        let mut response = Body::from(Bytes::from_static(brotli.unwrap_or(file.bytes))).into_response();
        let response_headers = response.headers_mut();
        response_headers.insert(header::CONTENT_TYPE, HeaderValue::from_static(file.media_type));
        response_headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(file.cache_control));
        response_headers.insert(header::VARY, HeaderValue::from_static("accept-encoding"));
        let etag_suffix = if brotli.is_some() { ".br" } else { "" };
        if let Ok(etag) = HeaderValue::try_from(format!("\"{}{etag_suffix}\"", file.etag)) {
            response_headers.insert(header::ETAG, etag);
        }
        if brotli.is_some() {
            response_headers.insert(header::CONTENT_ENCODING, HeaderValue::from_static("br"));
        }
        if path == SERVICE_WORKER {
            response_headers.insert(header::CONTENT_SECURITY_POLICY, SERVICE_WORKER_CSP);
        }
        if is_of_widget(path) {
            // For other sites, which may load scripts with `crossorigin`, or require embedded resources to opt in.
            response_headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
            response_headers.insert("cross-origin-resource-policy", HeaderValue::from_static("cross-origin"));
        }
        if path == WIDGET {
            // A gzip version keeps the widget's download small in browsers without brotli.
            static GZIPPED: OnceLock<Bytes> = OnceLock::new();
            response
                .extensions_mut()
                .insert(Precompressed(GZIPPED.get_or_init(|| compression::precompress(file.bytes)).clone()));
        }
        Some(response)
    }
}
