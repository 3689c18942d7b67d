//! The embedded UI files: how they are compressed and preloaded.

use std::collections::BTreeMap;

use api::internals::site::ui::files::{CACHE_IMMUTABLE, File, Files, PreloadManifest};
use axum::http::{HeaderMap, HeaderValue, header};

#[test]
fn compressed_files_are_sent_only_to_clients_that_accept_them() {
    let file = |cache| File {
        bytes: b"long",
        brotli: Some(b"s"),
        etag: "e".into(),
        media_type: "text/css",
        cache_control: cache,
    };
    let by_path = BTreeMap::from([("/assets/a.css", file(CACHE_IMMUTABLE))]);
    let files = Files { by_path, shell: None, preloads: PreloadManifest::default() };
    let plain = files.serve("/assets/a.css", &HeaderMap::new()).unwrap();
    assert_eq!((&plain.headers()["etag"], plain.headers().get("content-encoding")), (&"\"e\"".parse().unwrap(), None));
    let accepts_brotli = HeaderMap::from_iter([(header::ACCEPT_ENCODING, HeaderValue::from_static("gzip, br"))]);
    let compressed = files.serve("/assets/a.css", &accepts_brotli).unwrap();
    assert_eq!(
        (&compressed.headers()["etag"], &compressed.headers()["content-encoding"]),
        (&"\"e.br\"".parse().unwrap(), &"br".parse().unwrap())
    );
    assert!(files.serve("/assets/b.css", &accepts_brotli).is_none());
}

#[test]
fn page_preloads_its_chunks_and_the_first_supported_language() {
    let manifest = serde_json::from_str(
        r#"{"pages": {"s": ["/a/seats.js", "/a/seats.css"]}, "words": {"en": ["/a/en.js"], "de": ["/a/de.js"]},
            "page_words": {"s": {"de": ["/a/de.seats.js"]}}}"#,
    );
    let files = Files { preloads: manifest.unwrap(), ..Files::new(&[]) };
    let links = |path, accept_language: &str| {
        let headers = HeaderMap::from_iter([(
            header::ACCEPT_LANGUAGE,
            HeaderValue::from_bytes(accept_language.as_bytes()).unwrap(),
        )]);
        files.preload_links(path, &headers)
    };
    let link = |kind, file| format!("<link rel=\"{kind}\" crossorigin href=\"/a/{file}\">");
    let (module, style) = ("modulepreload", "preload\" as=\"style");
    let seats = link(module, "seats.js") + &link(style, "seats.css");
    assert_eq!(
        links("/s/sht_1", "fr-CA, de-AT;q=0.9, en;q=0.8"),
        link(module, "de.js") + &seats + &link(module, "de.seats.js")
    );
    assert_eq!(links("/s/sht_1", "ü"), link(module, "en.js") + &seats);
    assert_eq!(links("/", ""), link(module, "en.js"));
}
