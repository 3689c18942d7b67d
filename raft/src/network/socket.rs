//! TCP options of the streams between nodes.

use std::io;
use std::time::Duration;

use tokio::net::TcpStream;

/// A stream is looked after from this silence on.
pub const KEPT_AFTER: Duration = Duration::from_secs(5);
/// So often, and given up when so many in a row find nobody: 11 s after the peer was gone.
pub const KEPT_EVERY: Duration = Duration::from_secs(2);
pub const KEPT_TRIES: u32 = 3;

/// Sends at once, and notices the end of a peer that lost its power and says nothing any more.
pub fn tend(stream: &TcpStream) -> io::Result<()> {
    use rustix::net::sockopt;
    stream.set_nodelay(true)?;
    sockopt::set_socket_keepalive(stream, true)?;
    sockopt::set_tcp_keepidle(stream, KEPT_AFTER)?;
    sockopt::set_tcp_keepintvl(stream, KEPT_EVERY)?;
    sockopt::set_tcp_keepcnt(stream, KEPT_TRIES)?;
    Ok(())
}
