//! Where a request comes from. Behind a proxy, only a header says so. It is trusted only from configured proxies, and
//! read from the right up to the first address that is not one of them, because anybody can write what is further left.
//! Deliberately not here: rate limits (see `rates`).

use std::collections::HashMap;
use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;
use std::sync::{Arc, Mutex, PoisonError};

use axum::http::HeaderMap;

use crate::app::Config;

/// The header of RFC 7239; any other is a list of addresses.
const FORWARDED: &str = "forwarded";

/// Addresses that begin alike, such as `10.0.0.0/8`, or a single one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Network {
    bits: u128,
    /// Of 128 bits.
    prefix: u32,
}

impl Network {
    /// Whether the address is one of them.
    pub(crate) fn has(self, address: IpAddr) -> bool {
        (self.bits ^ bits(address)).checked_shr(128 - self.prefix).unwrap_or(0) == 0
    }
}

impl FromStr for Network {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let wrong = "must be addresses or networks such as 10.0.0.0/8";
        let (address, prefix) = text.split_once('/').map_or((text, None), |(address, prefix)| (address, Some(prefix)));
        let address: IpAddr = address.parse().map_err(|_| wrong)?;
        let all = if address.is_ipv4() { 32 } else { 128 };
        let prefix: u32 = prefix.map_or(Ok(all), str::parse).map_err(|_| wrong)?;
        if prefix > all { Err(wrong) } else { Ok(Self { bits: bits(address), prefix: prefix + 128 - all }) }
    }
}

/// An address as one of IPv6, among which those of IPv4 have a place.
fn bits(address: IpAddr) -> u128 {
    match address.to_canonical() {
        IpAddr::V4(v4) => v4.to_ipv6_mapped().to_bits(),
        IpAddr::V6(v6) => v6.to_bits(),
    }
}

/// What counts as one caller: an address of IPv4, or a network of 64 bits of IPv6, which is what a household gets.
pub(crate) fn household(address: IpAddr) -> u128 {
    let bits = bits(address);
    if address.to_canonical().is_ipv4() { bits } else { bits >> 64 << 64 }
}

/// What one party may well have of IPv6: a network of 48 bits, as a site gets (RFC 6177).
pub(crate) fn site(address: IpAddr) -> u128 {
    let bits = bits(address);
    if address.to_canonical().is_ipv4() { bits } else { bits >> 80 << 80 }
}

/// Where a request comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Peer {
    pub(crate) address: IpAddr,
    /// It is a configured proxy that names nobody: any number may be behind it, and none of them is bounded.
    pub(crate) is_proxy: bool,
}

impl Peer {
    /// Who is at the other end of a connection.
    pub(crate) fn connected(config: &Config, address: IpAddr) -> Self {
        Self { address, is_proxy: config.trusted_proxies.iter().any(|proxies| proxies.has(address)) }
    }

    /// Who sends a request with these headers over a connection with this one.
    pub(crate) fn behind(self, config: &Config, headers: &HeaderMap) -> Self {
        if !self.is_proxy {
            return self;
        }
        let mut peer = self;
        let lines = headers.get_all(config.proxy_header.as_str()).iter().rev();
        for named in lines.flat_map(|line| named(&config.proxy_header, line.to_str().unwrap_or_default())) {
            // Whoever hides behind what cannot be read is bounded as one caller, with all who do.
            let Some(address) = named else { return Self { is_proxy: false, ..peer } };
            peer = Self::connected(config, address);
            if !peer.is_proxy {
                return peer;
            }
        }
        peer
    }
}

/// The addresses that a line of the header names, the last one first; nothing in place of one that cannot be read.
fn named(header: &str, line: &str) -> Vec<Option<IpAddr>> {
    if !header.eq_ignore_ascii_case(FORWARDED) {
        return line.rsplit(',').map(address).collect();
    }
    let (elements, is_open) = parts(line, ',');
    let last = elements.len() - 1;
    let of = |(nth, element): (usize, &str)| {
        // It has swallowed what a proxy added, and with it who wrote it.
        if is_open && nth == last {
            return None;
        }
        let (pairs, _) = parts(element, ';');
        let pairs = pairs.into_iter().filter_map(|pair| pair.split_once('='));
        let mut values = pairs.filter(|(name, _)| name.trim().eq_ignore_ascii_case("for")).map(|(_, value)| value);
        address(values.next()?.trim().trim_matches('"'))
    };
    elements.into_iter().enumerate().rev().map(of).collect()
}

/// What stands between separators, except those in quotes: one at least. A quote without an end takes in all that follows;
/// whether there is one.
fn parts(text: &str, separator: char) -> (Vec<&str>, bool) {
    let (mut quoted, mut escaped) = (false, false);
    let apart = |c: char| {
        let apart = c == separator && !quoted;
        quoted ^= c == '"' && !escaped;
        escaped = c == '\\' && quoted && !escaped;
        apart
    };
    let parts = text.split(apart).collect();
    (parts, quoted)
}

/// An address with or without brackets and a port.
fn address(text: &str) -> Option<IpAddr> {
    let text = text.trim();
    let bare = text.strip_prefix('[').and_then(|text| text.strip_suffix(']')).unwrap_or(text);
    bare.parse().ok().or_else(|| text.parse::<SocketAddr>().ok().map(|socket| socket.ip()))
}

/// How many of something each caller's address has open, within the same bound for each.
pub(crate) struct Shares {
    max: usize,
    open: Mutex<HashMap<u128, usize>>,
}

/// One of them; given back when dropped.
pub(crate) struct Share(Option<(Arc<Shares>, u128)>);

impl Shares {
    pub(crate) fn of(max: usize) -> Arc<Self> {
        Arc::new(Self { max, open: Mutex::default() })
    }

    /// Takes one more, if the address may have it.
    pub(crate) fn take(self: &Arc<Self>, peer: Peer) -> Option<Share> {
        if peer.is_proxy {
            return Some(Share(None));
        }
        let from = household(peer.address);
        let mut all = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        let open = all.entry(from).or_default();
        if *open >= self.max {
            return None;
        }
        *open += 1;
        Some(Share(Some((self.clone(), from))))
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        let Some((shares, from)) = self.0.take() else { return };
        let mut all = shares.open.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(open) = all.get_mut(&from) {
            *open -= 1;
            if *open == 0 {
                all.remove(&from);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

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
}
