//! Unit tests of `conditional`.

use api::internals::conditional::{expected, has};
use api::internals::problem::Kind;
use axum::http::{HeaderMap, HeaderName, HeaderValue, header};

fn given(name: &HeaderName, values: &[&'static str]) -> HeaderMap {
    values.iter().map(|value| (name.clone(), HeaderValue::from_static(value))).collect()
}

#[test]
fn a_version_is_known_again_however_its_tag_comes_back() {
    let version = |values: &[&'static str]| expected(&given(&header::IF_MATCH, values)).map_err(|p| p.kind());
    for tag in ["\"7\"", "W/\"7\"", "\"7-gzip\"", "W/\"7-gzip\"", "\"7-br\"", "\"7.staff\"", "W/\"7.b1-gunzip\""] {
        assert_eq!(version(&[tag]), Ok(Some(7)), "{tag}");
    }
    assert_eq!(version(&["\"6\", W/\"7\"", "\"x\""]), Ok(Some(7)));
    assert_eq!((version(&[]), version(&["*"])), (Ok(None), Ok(None)));
    for none in ["", "7", "\"\"", "\"x\"", "\"7-x\"", "w/\"7\"", "\"-gzip\"", "\"7"] {
        assert_eq!(version(&[none]), Err(Kind::PreconditionFailed), "{none}");
    }
}

#[test]
fn what_a_reader_has_is_known_again_however_its_tag_comes_back() {
    let has = |values: &[&'static str], etag| has(&given(&header::IF_NONE_MATCH, values), etag);
    for tag in ["\"a-j\"", "W/\"a-j\"", "\"a-j-gzip\"", "\"b\", W/\"a-j-br\"", "*"] {
        assert!(has(&[tag], "\"a-j\""), "{tag}");
    }
    assert!(has(&["\"b\"", "\"a\""], "\"a\""));
    for other in ["\"a\"", "a-j", "\"a-p\"", "\"a-j-x\""] {
        assert!(!has(&[other], "\"a-j\""), "{other}");
    }
}
