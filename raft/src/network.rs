//! The network seam: byte streams between nodes. Not what is said on them (see `peers`).

mod memory;
pub(crate) mod socket;

use std::io;
use std::net::SocketAddr;

use futures_util::future::BoxFuture;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};

pub use memory::MemNetwork;
use socket::tend;

/// A connected stream of bytes, both ways.
pub trait Duplex: AsyncRead + AsyncWrite + Send + Unpin + 'static {}
impl<T: AsyncRead + AsyncWrite + Send + Unpin + 'static> Duplex for T {}

/// A boxed [`Duplex`].
pub type Stream = Box<dyn Duplex>;

/// How nodes reach each other. A stream breaks within 15 s of its peer's end, whatever that was, and also where nothing
/// is written: whoever waits for the end of something long waits for no longer.
pub trait Network: Send + Sync + 'static {
    /// Opens a stream to `host:port`.
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Stream>>;
    /// Whether nobody but the two ends can read or change what is said on a stream; otherwise nodes encrypt it.
    fn is_private(&self) -> bool {
        false
    }
    /// Takes streams at an address.
    fn listen(&self, address: SocketAddr) -> BoxFuture<'_, io::Result<Box<dyn Listener>>>;
}

/// Takes streams that peers open.
pub trait Listener: Send + 'static {
    /// The next stream and where it comes from, for the log.
    fn accept(&mut self) -> BoxFuture<'_, io::Result<(Stream, String)>>;
    /// Where it listens (a port of 0 was replaced by a real one).
    fn address(&self) -> io::Result<SocketAddr>;
}

/// TCP, for production.
#[derive(Debug, Clone, Copy, Default)]
pub struct TcpNetwork;

impl Network for TcpNetwork {
    fn connect<'a>(&'a self, address: &'a str) -> BoxFuture<'a, io::Result<Stream>> {
        Box::pin(async move {
            let stream = TcpStream::connect(address).await?;
            tend(&stream)?;
            Ok(Box::new(stream) as Stream)
        })
    }

    fn listen(&self, address: SocketAddr) -> BoxFuture<'_, io::Result<Box<dyn Listener>>> {
        Box::pin(async move { Ok(Box::new(Tcp(TcpListener::bind(address).await?)) as Box<dyn Listener>) })
    }
}

struct Tcp(TcpListener);

impl Listener for Tcp {
    fn accept(&mut self) -> BoxFuture<'_, io::Result<(Stream, String)>> {
        Box::pin(async move {
            let (stream, from) = self.0.accept().await?;
            tend(&stream)?;
            Ok((Box::new(stream) as Stream, from.to_string()))
        })
    }

    fn address(&self) -> io::Result<SocketAddr> {
        self.0.local_addr()
    }
}
