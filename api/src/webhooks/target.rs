//! Where a webhook may point. Any organization can type a URL, and the node that calls it sits inside the operator's
//! network. So only public addresses are called, by HTTPS, unless the operator has allowed a network.

use std::net::IpAddr;
use std::sync::LazyLock;

use axum::http::Uri;

use crate::peer::Network;

/// The parts of IPv4, and of IPv6's global range, that IANA's special-purpose registries reserve, and multicast. Those
/// of IPv6 include 6to4 and Teredo, which lead to an IPv4 address of the caller's choice.
pub const RESERVED: [&str; 18] = [
    "0.0.0.0/8",
    "10.0.0.0/8",
    "100.64.0.0/10",
    "127.0.0.0/8",
    "169.254.0.0/16",
    "172.16.0.0/12",
    "192.0.0.0/24",
    "192.0.2.0/24",
    "192.88.99.0/24",
    "192.168.0.0/16",
    "198.18.0.0/15",
    "198.51.100.0/24",
    "203.0.113.0/24",
    "224.0.0.0/3",
    "2001::/23",
    "2001:db8::/32",
    "2002::/16",
    "3fff::/20",
];

pub fn is_public(address: IpAddr) -> bool {
    static NETWORKS: LazyLock<Vec<Network>> =
        LazyLock::new(|| RESERVED.iter().filter_map(|network| network.parse().ok()).collect());
    match address.to_canonical() {
        // NAT64, by which a machine with only IPv6 reaches IPv4.
        IpAddr::V6(v6) if v6.segments().starts_with(&[0x64, 0xff9b, 0, 0, 0, 0]) => {
            is_public(std::net::Ipv4Addr::from_bits(v6.to_bits() as u32).into())
        }
        IpAddr::V6(v6) if v6.to_bits() >> 125 != 1 => false,
        IpAddr::V4(_) | IpAddr::V6(_) => !NETWORKS.iter().any(|network| network.has(address)),
    }
}

/// A webhook's URL in parts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Target {
    /// Whether it is HTTPS.
    pub tls: bool,
    /// Name or address, without brackets.
    pub host: String,
    /// Port.
    pub port: u16,
    /// Path and query.
    pub path: String,
}

impl Target {
    /// Reads a URL, or says what is wrong with it.
    #[doc(hidden)]
    pub fn of(url: &str) -> Result<Self, &'static str> {
        let wrong = "expected a URL such as https://example.org/usher";
        if !url.is_ascii() {
            return Err("write the host in its xn-- form, and percent-encode other letters");
        }
        let uri: Uri = url.parse().map_err(|_| wrong)?;
        let tls = match uri.scheme_str() {
            Some("https") => true,
            Some("http") => false,
            _ => return Err(wrong),
        };
        let authority = uri.authority().ok_or(wrong)?;
        if authority.as_str().contains('@') {
            return Err("a URL cannot have a user name or password: check the signature instead");
        }
        let port = match authority.as_str().strip_prefix(authority.host()).and_then(|rest| rest.strip_prefix(':')) {
            Some(port) => port.parse().ok().filter(|port| *port != 0).ok_or(wrong)?,
            None if tls => 443,
            None => 80,
        };
        let host = Some(authority.host().trim_matches(['[', ']'])).filter(|host| !host.is_empty()).ok_or(wrong)?;
        let path = uri.query().map_or_else(|| uri.path().to_owned(), |query| format!("{}?{query}", uri.path()));
        Ok(Self { tls, host: host.to_ascii_lowercase(), port, path })
    }

    /// Whether it may be called at an address that its host stands for; else why not.
    pub fn admits(&self, address: IpAddr, allowed: &[Network]) -> Result<(), &'static str> {
        if allowed.iter().any(|network| network.has(address)) {
            Ok(())
        } else if !is_public(address) {
            Err("this is a private address, and the operator has not listed it in webhooks.allowed_networks")
        } else if self.tls {
            Ok(())
        } else {
            Err(NEEDS_TLS)
        }
    }

    /// What can be said before its name is looked up.
    pub(crate) fn check(&self, allowed: &[Network]) -> Result<(), &'static str> {
        match self.host.parse() {
            Ok(address) => self.admits(address, allowed),
            Err(_) if !self.tls && allowed.is_empty() => Err(NEEDS_TLS),
            Err(_) => Ok(()),
        }
    }
}

const NEEDS_TLS: &str = "use https://, because changes contain personal data";
