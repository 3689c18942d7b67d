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
pub const FORWARDED: &str = "forwarded";

/// Addresses that begin alike, such as `10.0.0.0/8`, or a single one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Network {
    bits: u128,
    /// Of 128 bits.
    prefix: u32,
}

impl Network {
    /// Whether the address is one of them.
    #[doc(hidden)]
    pub fn has(self, address: IpAddr) -> bool {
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
pub struct Peer {
    pub address: IpAddr,
    /// It is a configured proxy that names nobody: any number may be behind it, and none of them is bounded.
    pub is_proxy: bool,
}

impl Peer {
    /// Who is at the other end of a connection.
    pub fn connected(config: &Config, address: IpAddr) -> Self {
        Self { address, is_proxy: config.trusted_proxies.iter().any(|proxies| proxies.has(address)) }
    }

    /// Who sends a request with these headers over a connection with this one.
    #[must_use]
    pub fn behind(self, config: &Config, headers: &HeaderMap) -> Self {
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
pub struct Shares {
    max: usize,
    pub open: Mutex<HashMap<u128, usize>>,
}

/// One of them; given back when dropped.
pub struct Share(Option<(Arc<Shares>, u128)>);

impl Shares {
    pub fn of(max: usize) -> Arc<Self> {
        Arc::new(Self { max, open: Mutex::default() })
    }

    /// Takes one more, if the address may have it.
    pub fn take(self: &Arc<Self>, peer: Peer) -> Option<Share> {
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
