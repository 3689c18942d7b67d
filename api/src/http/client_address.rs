//! Determines the client's IP address. Behind a proxy it comes from a header, which is trusted only from configured
//! proxies. The header is read from the right up to the first address that is not such a proxy, because anything
//! further left can be forged.

use std::collections::HashMap;
use std::net::{IpAddr, Ipv6Addr, SocketAddr};
use std::str::FromStr;
use std::sync::{Arc, Mutex, PoisonError};

use axum::http::HeaderMap;
use ipnet::{IpNet, Ipv6Net};

use crate::config::Config;

/// The header of RFC 7239. Any other configured header is read as a comma-separated list of addresses.
pub const FORWARDED: &str = "forwarded";

/// A CIDR range such as `10.0.0.0/8`, or a single address. IPv4 is mapped into IPv6, so a range matches both forms of
/// an IPv4 address.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Network(Ipv6Net);

impl Network {
    #[doc(hidden)]
    pub fn contains(self, address: IpAddr) -> bool {
        self.0.contains(&to_ipv6(address))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("must be addresses or networks such as 10.0.0.0/8")]
pub struct InvalidNetwork;

impl FromStr for Network {
    type Err = InvalidNetwork;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let error = InvalidNetwork;
        // Unlike `IpNet`'s parser, the standard library's rejects octets with leading zeros, which could be meant as
        // octal.
        let (address, prefix) = text.split_once('/').map_or((text, None), |(address, prefix)| (address, Some(prefix)));
        let address: IpAddr = address.parse().map_err(|_| error)?;
        let network = match prefix {
            Some(prefix) => IpNet::new(address, prefix.parse().map_err(|_| error)?).map_err(|_| error)?,
            None => IpNet::from(address),
        };
        let host_bits = network.max_prefix_len() - network.prefix_len();
        Ipv6Net::new(to_ipv6(address), 128 - host_bits).map(Self).map_err(|_| error)
    }
}

fn to_ipv6(address: IpAddr) -> Ipv6Addr {
    match address {
        IpAddr::V4(v4) => v4.to_ipv6_mapped(),
        IpAddr::V6(v6) => v6,
    }
}

/// The key that identifies one client: an IPv4 address, or an IPv6 /64, which is what a household is assigned.
pub(crate) fn household_key(address: IpAddr) -> u128 {
    let bits = to_ipv6(address).to_bits();
    if address.to_canonical().is_ipv4() { bits } else { bits >> 64 << 64 }
}

/// The key for everything that one party may plausibly control: an IPv4 address, or an IPv6 /48, which is what a site
/// is assigned (RFC 6177).
pub(crate) fn site_key(address: IpAddr) -> u128 {
    let bits = to_ipv6(address).to_bits();
    if address.to_canonical().is_ipv4() { bits } else { bits >> 80 << 80 }
}

/// Whether an address is neither this machine's nor in a private network.
pub(crate) fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(v4) => !v4.is_private() && !v4.is_loopback(),
        IpAddr::V6(v6) => !v6.is_unique_local() && !v6.is_loopback(),
    }
}

/// The IP address that a request comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClientAddress {
    pub address: IpAddr,
    /// Whether the address is a trusted proxy that names no client. Any number of clients may be behind such a proxy,
    /// so per-address limits do not apply.
    pub is_proxy: bool,
}

impl ClientAddress {
    /// The address at the other end of a connection.
    pub fn from_connection(config: &Config, address: IpAddr) -> Self {
        Self { address, is_proxy: config.trusted_proxies.iter().any(|proxies| proxies.contains(address)) }
    }

    /// The original client of a request that arrived with these headers on a connection from `self`.
    #[must_use]
    pub fn resolve_forwarded(self, config: &Config, headers: &HeaderMap) -> Self {
        if !self.is_proxy {
            return self;
        }
        let mut client = self;
        let lines = headers.get_all(config.proxy_header.as_str()).iter().rev();
        for forwarded in
            lines.flat_map(|line| forwarded_addresses(&config.proxy_header, line.to_str().unwrap_or_default()))
        {
            // All clients with an unparseable entry share the limits of the proxy's address.
            let Some(address) = forwarded else { return Self { is_proxy: false, ..client } };
            client = Self::from_connection(config, address);
            if !client.is_proxy {
                return client;
            }
        }
        client
    }
}

/// The addresses in one header line, from right to left. An unparseable entry is `None`.
fn forwarded_addresses(header: &str, line: &str) -> Vec<Option<IpAddr>> {
    if !header.eq_ignore_ascii_case(FORWARDED) {
        return line.rsplit(',').map(address).collect();
    }
    let (elements, has_open_quote) = split_unquoted(line, ',');
    let last = elements.len() - 1;
    let parse_element = |(nth, element): (usize, &str)| {
        // An unclosed quote has swallowed the element that the proxy appended, so the real client is unknown.
        if has_open_quote && nth == last {
            return None;
        }
        let (pairs, _) = split_unquoted(element, ';');
        let pairs = pairs.into_iter().filter_map(|pair| pair.split_once('='));
        let mut values = pairs.filter(|(name, _)| name.trim().eq_ignore_ascii_case("for")).map(|(_, value)| value);
        address(values.next()?.trim().trim_matches('"'))
    };
    elements.into_iter().enumerate().rev().map(parse_element).collect()
}

/// Splits at separators outside quotes, into at least one part. Also returns whether a quote was left unclosed, in
/// which case the last part extends to the end.
fn split_unquoted(text: &str, separator: char) -> (Vec<&str>, bool) {
    let (mut quoted, mut escaped) = (false, false);
    let is_separator = |c: char| {
        let is_separator = c == separator && !quoted;
        quoted ^= c == '"' && !escaped;
        escaped = c == '\\' && quoted && !escaped;
        is_separator
    };
    let parts = text.split(is_separator).collect();
    (parts, quoted)
}

/// Parses an address, with or without brackets and a port.
fn address(text: &str) -> Option<IpAddr> {
    let text = text.trim();
    let bare = text.strip_prefix('[').and_then(|text| text.strip_suffix(']')).unwrap_or(text);
    bare.parse().ok().or_else(|| text.parse::<SocketAddr>().ok().map(|socket| socket.ip()))
}

/// Limits how many connections or sockets each client address may have open.
pub struct AddressLimiter {
    max: usize,
    pub open: Mutex<HashMap<u128, usize>>,
}

/// Counts towards an address's limit until dropped.
pub struct AddressPermit(Option<(Arc<AddressLimiter>, u128)>);

impl AddressLimiter {
    pub fn new(max: usize) -> Arc<Self> {
        Arc::new(Self { max, open: Mutex::default() })
    }

    /// Takes a permit. `None` if the address has reached its limit.
    pub fn try_acquire(self: &Arc<Self>, client: ClientAddress) -> Option<AddressPermit> {
        if client.is_proxy {
            return Some(AddressPermit(None));
        }
        let key = household_key(client.address);
        let mut counts = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        let open = counts.entry(key).or_default();
        if *open >= self.max {
            return None;
        }
        *open += 1;
        Some(AddressPermit(Some((self.clone(), key))))
    }
}

impl Drop for AddressPermit {
    fn drop(&mut self) {
        let Some((limiter, key)) = self.0.take() else { return };
        let mut counts = limiter.open.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(open) = counts.get_mut(&key) {
            *open -= 1;
            if *open == 0 {
                counts.remove(&key);
            }
        }
    }
}
