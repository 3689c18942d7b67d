//! Unit tests of `issuer::targets`.

use api::internals::issuer::targets::{LOOPBACK, is_registered};

#[test]
fn ports_of_the_users_own_computer_do_not_matter_and_all_else_does() {
    let registered = |uri| is_registered(&["http://127.0.0.1:9/cb?a=1".into(), "https://a.example/cb".into()], uri);
    for good in ["http://127.0.0.1:9/cb?a=1", "http://127.0.0.1:50123/cb?a=1", "http://127.0.0.1/cb?a=1"] {
        assert!(registered(good), "{good}");
    }
    for bad in [
        "http://127.0.0.1:9/cb",
        "http://127.0.0.1:9/other?a=1",
        "http://localhost:9/cb?a=1",
        "http://[::1]:9/cb?a=1",
        "https://127.0.0.1:9/cb?a=1",
        "http://127.0.0.1:99999/cb?a=1",
        "http://127.0.0.1:+9/cb?a=1",
        "http://127.0.0.1:9@evil.example/cb?a=1",
        "http://127.0.0.1.evil.example/cb?a=1",
        "https://a.example:8443/cb",
    ] {
        assert!(!registered(bad), "{bad}");
    }
    for host in LOOPBACK {
        assert!(is_registered(&[format!("{host}/").into()], &format!("{host}:8000/")), "{host}");
    }
}
