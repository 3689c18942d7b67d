//! A viewer's connection to the live seat map. Frames are parsed by hand, because a WebSocket library's overhead would
//! distort the results.

use anyhow::{bail, ensure};
use client::{Address, Stream};
use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

const TEXT_FRAME: u8 = 0x81;
const CLOSE_OPCODE: u8 = 8;

pub(super) enum Frame {
    Subscribed,
    Resync,
    /// The changes after one log index, up to another.
    Changes {
        from: u64,
        to: u64,
    },
}

pub(super) struct LiveSocket {
    stream: Stream,
    buffer: Vec<u8>,
}

impl LiveSocket {
    pub(super) async fn subscribe(node: &Address, showtime: &str) -> anyhow::Result<Self> {
        let mut socket = Self { stream: Stream::connect(node).await?, buffer: Vec::with_capacity(2_048) };
        let upgrade_request = format!(
            "GET /api/v1/live HTTP/1.1\r\nhost: {}:{}\r\nupgrade: websocket\r\nconnection: upgrade\r\n\
             sec-websocket-version: 13\r\nsec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
            node.host, node.port
        );
        socket.stream.write_all(upgrade_request.as_bytes()).await?;
        let head = loop {
            match socket.buffer.windows(4).position(|w| w == b"\r\n\r\n") {
                Some(at) => break at + 4,
                None => socket.read().await?,
            }
        };
        ensure!(socket.buffer.starts_with(b"HTTP/1.1 101"), "{}", String::from_utf8_lossy(&socket.buffer));
        socket.buffer.drain(..head);
        let subscription = json!({"subscribe": {"showtime": showtime}}).to_string();
        socket.stream.write_all(&masked_frame(subscription.as_bytes())).await?;
        Ok(socket)
    }

    async fn read(&mut self) -> anyhow::Result<()> {
        ensure!(self.stream.read_buf(&mut self.buffer).await? > 0, "closed");
        Ok(())
    }

    pub(super) async fn next(&mut self) -> anyhow::Result<Frame> {
        loop {
            let Some((opcode, body, end)) = parse_frame(&self.buffer) else {
                self.read().await?;
                continue;
            };
            let frame = if opcode == CLOSE_OPCODE {
                bail!("closed by the node");
            } else if body.starts_with(b"{\"subscribed\"") {
                Some(Frame::Subscribed)
            } else if body.starts_with(b"{\"resync\"") {
                Some(Frame::Resync)
            } else {
                number(body, b"\"from\":").zip(number(body, b"\"to\":")).map(|(from, to)| Frame::Changes { from, to })
            };
            self.buffer.drain(..end);
            if let Some(frame) = frame {
                return Ok(frame);
            }
        }
    }
}

/// Parses the first frame in the buffer into its opcode, body and end offset. `None` if it is incomplete. Server frames
/// are not masked.
fn parse_frame(bytes: &[u8]) -> Option<(u8, &[u8], usize)> {
    let (first, second) = (*bytes.first()?, *bytes.get(1)?);
    let (len, head) = match second {
        126 => (usize::from(u16::from_be_bytes(bytes.get(2..4)?.try_into().ok()?)), 4),
        127 => (usize::try_from(u64::from_be_bytes(bytes.get(2..10)?.try_into().ok()?)).ok()?, 10),
        len => (usize::from(len), 2),
    };
    Some((first & 0x0f, bytes.get(head..head + len)?, head + len))
}

/// Builds a client text frame of fewer than 126 bytes. Clients must mask frames; a mask of zeros leaves the text
/// unchanged.
fn masked_frame(text: &[u8]) -> Vec<u8> {
    let mut frame = vec![TEXT_FRAME, 0x80 | text.len() as u8, 0, 0, 0, 0];
    frame.extend_from_slice(text);
    frame
}

/// The number after a JSON key, found without parsing the rest.
fn number(body: &[u8], name: &[u8]) -> Option<u64> {
    let at = body.windows(name.len()).position(|w| w == name)? + name.len();
    let digits = body.get(at..)?.iter().take_while(|c| c.is_ascii_digit());
    Some(digits.fold(0, |n, c| n * 10 + u64::from(c - b'0')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_frames() {
        assert_eq!(parse_frame(b"\x81\x02hi\x81"), Some((1, &b"hi"[..], 4)));
        let long = [&[0x81, 126, 0, 200][..], &[b'x'; 200]].concat();
        assert_eq!(parse_frame(&long).map(|f| (f.1.len(), f.2)), Some((200, 204)));
        assert_eq!(parse_frame(&long[..100]), None);
        assert_eq!(parse_frame(b"\x81"), None);
        assert_eq!(number(br#"{"from":17,"to":23}"#, b"\"to\":"), Some(23));
    }
}
