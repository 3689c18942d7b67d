//! Unit tests of `compression`.

use std::io::Read as _;

use api::internals::compression::{pack, takes};
use axum::body::Body;
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::Response;

fn json(bytes: usize) -> Response {
    let mut response = Response::new(Body::from(vec![b' '; bytes]));
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static("application/json"));
    response.headers_mut().insert(header::ETAG, HeaderValue::from_static("\"1\""));
    response
}

#[tokio::test]
async fn large_answers_are_packed_and_small_ones_are_not() {
    let mut small = json(2_000);
    pack(&mut small, true, false).await;
    assert!(!small.headers().contains_key("content-encoding") && !small.headers().contains_key("vary"));
    let mut plain = json(20_000);
    pack(&mut plain, false, false).await;
    assert!(!plain.headers().contains_key("content-encoding"));
    assert_eq!(
        (&plain.headers()["vary"], &plain.headers()["etag"]),
        (&"accept-encoding".parse().unwrap(), &"\"1\"".parse().unwrap())
    );
    let mut large = json(20_000);
    pack(&mut large, true, false).await;
    assert_eq!(large.headers()["etag"], "W/\"1\"");
    let body = axum::body::to_bytes(large.into_body(), 1_000).await.unwrap();
    let mut whole = Vec::new();
    flate2::read::GzDecoder::new(&body[..]).read_to_end(&mut whole).unwrap();
    assert_eq!(whole, vec![b' '; 20_000]);
}

#[test]
fn encodings_are_taken_by_name() {
    let of = |text| HeaderMap::from_iter([(header::ACCEPT_ENCODING, HeaderValue::from_static(text))]);
    assert!(takes(&of("br;q=1.0, GZIP ; q=0.5"), "gzip"));
    assert!(!takes(&of("gzip;q=0, br"), "gzip") && !takes(&HeaderMap::new(), "gzip"));
}
