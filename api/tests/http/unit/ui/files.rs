//! Unit tests of `ui::files`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use api::internals::hex::hex;
use api::internals::ui::files::{BUILT, FOR_EVER, File, Files, Pieces, SHELL};
use axum::http::{HeaderMap, HeaderValue, header};
use sha2::Digest;
use sha2::Sha256;

/// What the UI is built of; `ui/build/sources.mjs` reads the same.
const SOURCES: [&str; 7] =
    ["build", "index.html", "package-lock.json", "package.json", "public", "src", "vite.config.ts"];

fn collect(at: &Path, files: &mut Vec<PathBuf>) {
    if at.is_dir() {
        for entry in std::fs::read_dir(at).unwrap() {
            collect(&entry.unwrap().path(), files);
        }
    } else {
        files.push(at.to_owned());
    }
}

/// A hash of the sources: of each file in the order of its path its path, a zero and its content's hash.
fn sources() -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../ui");
    let mut files = Vec::new();
    for name in SOURCES {
        collect(&root.join(name), &mut files);
    }
    let mut named: Vec<(String, PathBuf)> =
        files.into_iter().map(|f| (f.strip_prefix(&root).unwrap().to_str().unwrap().to_owned(), f)).collect();
    named.sort();
    let mut all = Sha256::new();
    for (name, file) in named {
        all.update(name.as_bytes());
        all.update([0]);
        all.update(Sha256::digest(std::fs::read(file).unwrap()));
    }
    let hash: [u8; 32] = all.finalize().into();
    hex(&hash)
}

/// A UI that was built must be of the sources that lie beside it; `USHER_UI=required` asks for one.
#[test]
fn the_embedded_ui_is_neither_empty_nor_old() {
    if BUILT.is_empty() && std::env::var_os("USHER_UI").is_none() {
        return;
    }
    let paths: Vec<&str> = BUILT.iter().map(|(path, ..)| *path).collect();
    assert!(paths.len() > 5 && paths.contains(&SHELL), "the web UI was not built: npm run build in ui/ ({paths:?})");
    let of = BUILT.iter().find(|(path, ..)| *path == "/sources.txt").map(|(_, bytes, _)| *bytes);
    assert_eq!(std::str::from_utf8(of.unwrap()).unwrap().trim(), sources(), "older than its sources: build it again");
}

#[test]
fn hashed_files_are_kept_for_ever_and_packed_ones_sent_to_who_takes_them() {
    let file = |cache| File { bytes: b"long", packed: Some(b"s"), etag: "e".into(), media_type: "text/css", cache };
    let by_path = BTreeMap::from([("/assets/a.css", file(FOR_EVER))]);
    let files = Files { by_path, shell: None, pieces: Pieces::default() };
    let plain = files.at("/assets/a.css", &HeaderMap::new()).unwrap();
    assert_eq!((&plain.headers()["etag"], plain.headers().get("content-encoding")), (&"\"e\"".parse().unwrap(), None));
    let takes = HeaderMap::from_iter([(header::ACCEPT_ENCODING, HeaderValue::from_static("gzip, br"))]);
    let packed = files.at("/assets/a.css", &takes).unwrap();
    assert_eq!(
        (&packed.headers()["etag"], &packed.headers()["content-encoding"]),
        (&"\"e.br\"".parse().unwrap(), &"br".parse().unwrap())
    );
    assert!(files.at("/assets/b.css", &takes).is_none());
}

#[test]
fn a_page_names_its_pieces_and_the_words_of_the_first_language_that_is_there() {
    let pieces = serde_json::from_str(
        r#"{"pages": {"s": ["/a/seats.js", "/a/seats.css"]}, "words": {"en": ["/a/en.js"], "de": ["/a/de.js"]}}"#,
    );
    let files = Files { pieces: pieces.unwrap(), ..Files::default() };
    let links = |path, wanted: &str| {
        let headers = HeaderMap::from_iter([(header::ACCEPT_LANGUAGE, HeaderValue::from_str(wanted).unwrap())]);
        files.links(path, &headers)
    };
    let link = |kind, file| format!("<link rel=\"{kind}\" crossorigin href=\"/a/{file}\">");
    let (module, style) = ("modulepreload", "preload\" as=\"style");
    let seats = link(module, "seats.js") + &link(style, "seats.css");
    assert_eq!(links("/s/sht_1", "fr-CA, de-AT;q=0.9, en;q=0.8"), link(module, "de.js") + &seats);
    assert_eq!(links("/s/sht_1", "ü"), link(module, "en.js") + &seats);
    assert_eq!(links("/", ""), link(module, "en.js"));
}
