//! The web UI's files within the program: scripts, styles, fonts, and the page for all its URLs. The UI's own build
//! compresses them with brotli. They are missing if the UI was not built; the program works without them.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use sha2::{Digest, Sha256};

use crate::compression::{self, Packed, takes};
use crate::hex::hex;
use crate::reading::languages;

/// A file: its address, its bytes, and packed with brotli if that is shorter.
type Built = (&'static str, &'static [u8], Option<&'static [u8]>);

/// All of `ui/dist`, by address.
pub const BUILT: &[Built] = include!(concat!(env!("OUT_DIR"), "/ui.rs"));
/// The page that a browser gets at each of the UI's addresses.
pub const SHELL: &str = "/index.html";
/// Which files a page and a language need, as `ui/build/pieces.mjs` writes it.
const PIECES: &str = "/pieces.json";
/// Files with a hash of their content in their name lie here.
const HASHED: &str = "/assets/";
/// For files whose name changes with their content.
pub const FOR_EVER: &str = "public, max-age=31536000, immutable";
/// The script that other websites load.
const WIDGET: &str = "/widget.js";
/// A browser that has it starts with its copy, so the widget also comes up while the node that served it is down.
const WIDGET_CACHE: &str = "public, max-age=300, stale-while-revalidate=86400";
/// For all others.
const REVALIDATE: &str = "no-cache";

pub struct File {
    pub bytes: &'static [u8],
    pub packed: Option<&'static [u8]>,
    pub etag: String,
    pub media_type: &'static str,
    pub cache: &'static str,
}

/// Addresses of files: by the first word of a page's address those that it needs beside the first ones, and by language.
#[derive(Default, Deserialize)]
pub struct Pieces {
    pages: BTreeMap<String, Vec<String>>,
    words: BTreeMap<String, Vec<String>>,
}

/// The built files, ready to be sent.
pub struct Files {
    pub by_path: BTreeMap<&'static str, File>,
    pub shell: Option<&'static str>,
    pub pieces: Pieces,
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
        "woff2" => "font/woff2",
        "wasm" => "application/wasm",
        "txt" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

impl Default for Files {
    fn default() -> Self {
        let built = |name| BUILT.iter().find(|(path, ..)| *path == name).map(|(_, bytes, _)| *bytes);
        let shell = built(SHELL).and_then(|bytes| std::str::from_utf8(bytes).ok());
        let pieces = built(PIECES).and_then(|bytes| serde_json::from_slice(bytes).ok()).unwrap_or_default();
        let file = |(path, bytes, packed): &Built| {
            let hash: [u8; 32] = Sha256::digest(bytes).into();
            let etag = hex(hash.get(..12).unwrap_or_default());
            let cache = match *path {
                WIDGET => WIDGET_CACHE,
                _ if path.starts_with(HASHED) => FOR_EVER,
                _ => REVALIDATE,
            };
            (*path, File { bytes, packed: *packed, etag, media_type: media_type(path), cache })
        };
        let sent = BUILT.iter().filter(|(path, ..)| ![SHELL, PIECES].contains(path));
        Self { by_path: sent.map(file).collect(), shell, pieces }
    }
}

/// The service worker. Its policy is that of its own file: without one it could ask nobody, and pages would break once it runs.
const WORKER: &str = "/sw.js";
const POLICY_OF_WORKER: HeaderValue = HeaderValue::from_static("default-src 'none'; connect-src 'self'");

impl Files {
    /// Whether there is a UI: it was built before the program was.
    pub(crate) fn is_built(&self) -> bool {
        self.shell.is_some()
    }

    /// The page that all addresses begin with, without what belongs to one of them; none if the UI was not built.
    pub(super) fn shell(&self) -> Option<&'static str> {
        self.shell
    }

    /// Links to what the page at an address loads next: its own pieces, and the words of the first language that the browser
    /// wants and the UI has. So they are fetched beside its program, and not after it: on a phone that saves round trips.
    pub fn links(&self, path: &str, headers: &HeaderMap) -> String {
        let word = path.trim_start_matches('/').split('/').next().unwrap_or_default();
        let words = languages(headers).find_map(|language| self.pieces.words.get(&language));
        let pieces = [words.or_else(|| self.pieces.words.get("en")), self.pieces.pages.get(word)];
        let link = |file: &String| {
            let styles = media_type(file).starts_with("text/css");
            let kind = if styles { "preload\" as=\"style" } else { "modulepreload" };
            format!("<link rel=\"{kind}\" crossorigin href=\"{file}\">")
        };
        pieces.into_iter().flatten().flatten().map(link).collect()
    }

    /// The file at an address, in the form that the browser takes.
    pub fn at(&self, path: &str, headers: &HeaderMap) -> Option<Response> {
        let file = self.by_path.get(path)?;
        let packed = file.packed.filter(|_| takes(headers, "br"));
        let mut response = Body::from(Bytes::from_static(packed.unwrap_or(file.bytes))).into_response();
        let answer = response.headers_mut();
        answer.insert(header::CONTENT_TYPE, HeaderValue::from_static(file.media_type));
        answer.insert(header::CACHE_CONTROL, HeaderValue::from_static(file.cache));
        answer.insert(header::VARY, HeaderValue::from_static("accept-encoding"));
        let form = if packed.is_some() { ".br" } else { "" };
        if let Ok(etag) = HeaderValue::try_from(format!("\"{}{form}\"", file.etag)) {
            answer.insert(header::ETAG, etag);
        }
        if packed.is_some() {
            answer.insert(header::CONTENT_ENCODING, HeaderValue::from_static("br"));
        }
        if path == WORKER {
            answer.insert(header::CONTENT_SECURITY_POLICY, POLICY_OF_WORKER);
        }
        if path == WIDGET {
            // Its size is a promise, also to browsers that do not take brotli.
            static GZIPPED: OnceLock<Bytes> = OnceLock::new();
            // For sites that load scripts with `crossorigin`, or only those that agree to be embedded.
            answer.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
            answer.insert("cross-origin-resource-policy", HeaderValue::from_static("cross-origin"));
            response.extensions_mut().insert(Packed(GZIPPED.get_or_init(|| compression::once(file.bytes)).clone()));
        }
        Some(response)
    }
}
