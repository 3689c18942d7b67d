//! Unit tests of `peer`.

use std::net::IpAddr;

use api::Config;
use api::internals::peer::{FORWARDED, Network, Peer, Shares};
use axum::http::{HeaderMap, HeaderValue};

fn ip(text: &str) -> IpAddr {
    text.parse().unwrap()
}

/// Who sends it, with proxies in `10.0.0.0/8` and at `2001:db8::1`.
fn peer(header: &str, connected: &str, lines: &[&'static str]) -> Peer {
    let mut config = Config::new(Vec::new(), b"");
    config.trusted_proxies = vec!["10.0.0.0/8".parse().unwrap(), "2001:db8::1".parse().unwrap()];
    header.clone_into(&mut config.proxy_header);
    let mut headers = HeaderMap::new();
    for name in ["x-forwarded-for", FORWARDED] {
        let spoofed = [HeaderValue::from_static("for=192.0.2.99"), HeaderValue::from_static("192.0.2.99")];
        let lines: Vec<HeaderValue> = lines.iter().map(|line| HeaderValue::from_static(line)).collect();
        for line in if name == header { &lines[..] } else { &spoofed[..] } {
            headers.append(name, line.clone());
        }
    }
    Peer::connected(&config, ip(connected)).behind(&config, &headers)
}

#[test]
fn only_a_configured_proxy_is_believed_and_only_what_it_wrote_itself() {
    for (connected, lines, from) in [
        ("192.0.2.7", &["198.51.100.1"][..], "192.0.2.7"),
        ("10.0.0.1", &["198.51.100.1"], "198.51.100.1"),
        ("2001:db8::1", &["198.51.100.1"], "198.51.100.1"),
        ("2001:db8::2", &["198.51.100.1"], "2001:db8::2"),
        ("10.0.0.1", &["198.51.100.9, 198.51.100.1, 10.2.3.4"], "198.51.100.1"),
        ("10.0.0.1", &["198.51.100.9", "198.51.100.1", "10.2.3.4"], "198.51.100.1"),
        ("10.0.0.1", &["unknown, 198.51.100.1:4711"], "198.51.100.1"),
        ("10.0.0.1", &["[2001:db8::9]:80"], "2001:db8::9"),
        ("10.0.0.1", &["2001:db8::9"], "2001:db8::9"),
    ] {
        let expected = Peer { address: ip(from), is_proxy: false };
        assert_eq!(peer("x-forwarded-for", connected, lines), expected, "{connected} {lines:?}");
    }
}

#[test]
fn the_standard_header_is_read_with_its_quotes() {
    for (lines, from) in [
        (&["for=198.51.100.1;proto=https"][..], "198.51.100.1"),
        (&["proto=https; For=\"[2001:db8::9]:4711\", for=10.1.1.1"], "2001:db8::9"),
        // A host that the caller chose, which a proxy repeats in quotes.
        (&["for=198.51.100.1;host=\"a,for=192.0.2.99\""], "198.51.100.1"),
        (&["for=198.51.100.1;host=\"a\\\",for=192.0.2.99\""], "198.51.100.1"),
    ] {
        assert_eq!(peer(FORWARDED, "10.0.0.1", lines), Peer { address: ip(from), is_proxy: false }, "{lines:?}");
    }
}

#[test]
fn whoever_cannot_be_told_is_bounded_with_the_proxy() {
    // A quote that the caller left open swallows what the proxy adds.
    // Nor is whoever calls themself one of the proxies taken for one.
    let named = "for=10.0.0.2;host=\", for=198.51.100.1";
    for line in ["for=\", for=198.51.100.1", named, "for=unknown", "proto=https", ""] {
        let hidden = peer(FORWARDED, "10.0.0.1", &[line]);
        assert_eq!(hidden, Peer { address: ip("10.0.0.1"), is_proxy: false }, "{line}");
    }
    assert_eq!(peer(FORWARDED, "10.0.0.1", &[]), Peer { address: ip("10.0.0.1"), is_proxy: true });
}

#[test]
fn networks() {
    let network = |text: &str| text.parse::<Network>();
    assert!(network("0.0.0.0/0").unwrap().has(ip("192.0.2.1")) && !network("0.0.0.0/0").unwrap().has(ip("::1")));
    assert!(network("::/0").unwrap().has(ip("::1")));
    assert!(network("127.0.0.1").unwrap().has(ip("::ffff:127.0.0.1")));
    assert!(!network("192.0.2.0/25").unwrap().has(ip("192.0.2.128")));
    for wrong in ["", "a", "10.0.0.0/33", "10.0.0.0/x", "10.0.0/8", "::/129"] {
        assert!(network(wrong).is_err(), "{wrong}");
    }
}

#[test]
fn an_address_has_its_share_and_gives_it_back() {
    let shares = Shares::of(2);
    let from = |text: &str| Peer { address: ip(text), is_proxy: false };
    let held = [shares.take(from("2001:db8::1")), shares.take(from("2001:db8::2"))];
    assert!(shares.take(from("2001:db8::3")).is_none(), "a household is one");
    assert!(shares.take(from("2001:db8:0:1::1")).is_some());
    drop(held);
    assert!(shares.take(from("2001:db8::3")).is_some());
    assert!(shares.open.lock().unwrap().is_empty(), "nothing is kept of who has gone");
    let proxy = Peer { is_proxy: true, ..from("10.0.0.1") };
    assert!((0..3).map(|_| shares.take(proxy)).collect::<Vec<_>>().iter().all(Option::is_some));
}
