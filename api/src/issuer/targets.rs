//! Where a client may send its users: only to an address that it has registered, which must match exactly. But a
//! program on the user's own computer gets a new port each time it runs, so there any port is accepted (RFC 8252
//! section 7.3, RFC 9700 section 4.1.3).

/// The user's own computer, as programs on it are reached.
pub const LOOPBACK: [&str; 3] = ["http://127.0.0.1", "http://[::1]", "http://localhost"];

/// Whether an address is among those that were registered.
pub fn is_registered(registered: &[Box<str>], uri: &str) -> bool {
    let local = without_port(uri);
    registered.iter().any(|one| **one == *uri || (local.is_some() && without_port(one) == local))
}

/// An address on the user's own computer as host and the rest; none for any other.
fn without_port(uri: &str) -> Option<(&str, &str)> {
    LOOPBACK.iter().find_map(|host| {
        let rest = uri.strip_prefix(host)?;
        let (port, target) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
        let is_port = |port: &str| port.bytes().all(|b| b.is_ascii_digit()) && port.parse::<u16>().is_ok();
        (port.is_empty() || port.strip_prefix(':').is_some_and(is_port)).then_some((*host, target))
    })
}
