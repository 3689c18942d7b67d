//! As much of an HTTP/2 client (RFC 9113) as Apple's push service needs: one small request at a time, and of the response
//! its status and a short body. Header compression (RFC 7541) is used without a dynamic table in either direction, and
//! a connection is given up before a flow-control window could run out.

use std::io;

use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};

const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
/// `SETTINGS_HEADER_TABLE_SIZE` and `SETTINGS_ENABLE_PUSH`, both 0.
const OUR_SETTINGS: [u8; 12] = [0, 1, 0, 0, 0, 0, 0, 2, 0, 0, 0, 0];
/// The default of `SETTINGS_MAX_FRAME_SIZE`.
const FRAME_BYTES_MAX: usize = 16_384;
/// Bytes of bodies on one connection, both ways together: half of the initial window.
const BODY_BYTES_MAX: usize = 32_768;
/// Frames before a response is complete.
const FRAMES_MAX: usize = 64;

// Types of frames.
const DATA: u8 = 0;
const HEADERS: u8 = 1;
const RST_STREAM: u8 = 3;
const SETTINGS: u8 = 4;
const PING: u8 = 6;
const GOAWAY: u8 = 7;
// Their flags.
const END_STREAM: u8 = 1;
const ACK: u8 = 1;
const END_HEADERS: u8 = 4;
const PADDED: u8 = 8;
const PRIORITY: u8 = 0x20;

pub(super) struct Response {
    pub(super) status: u16,
    pub(super) body: Vec<u8>,
}

/// After an error it must be dropped.
pub(super) struct Connection<S> {
    stream: S,
    next_id: u32,
    body_bytes: usize,
    is_closing: bool,
}

fn frame(kind: u8, flags: u8, id: u32, payload: &[u8]) -> Vec<u8> {
    let [_, length @ ..] = (payload.len() as u32).to_be_bytes();
    [&length[..], &[kind, flags], &id.to_be_bytes(), payload].concat()
}

/// Headers as literals that are not indexed, after setting the size of our dynamic table to 0.
fn header_block(headers: &[(&str, &str)]) -> Vec<u8> {
    let mut block = vec![0x20];
    for (name, value) in headers {
        block.push(0);
        for text in [name, value] {
            block.push(text.len().min(127) as u8);
            let mut rest = text.len().checked_sub(127);
            while let Some(left) = rest {
                rest = Some(left >> 7).filter(|rest| *rest > 0);
                block.push((left & 0x7f) as u8 | u8::from(rest.is_some()) << 7);
            }
            block.extend(text.as_bytes());
        }
    }
    block
}

/// The status, which is the first field of a response.
fn status(block: &[u8]) -> Option<u16> {
    // Entries 8 to 14 of the static table.
    const INDEXED: [u16; 7] = [200, 204, 206, 304, 400, 404, 500];
    // Before it, the size of the dynamic table may be set to 0.
    match block.get(block.iter().position(|byte| *byte != 0x20)?..)? {
        [index @ 0x88..=0x8e, ..] => INDEXED.get(usize::from(index - 0x88)).copied(),
        // A literal under the name of such an entry.
        [0x08..=0x0e | 0x18..=0x1e | 0x48..=0x4e, value @ ..] => match *value {
            [3, a, b, c, ..] => std::str::from_utf8(&[a, b, c]).ok()?.parse().ok(),
            [0x82, a, b, ..] => huffman_digits(u32::from_be_bytes([a, b, 0xff, 0xff])),
            [0x83, a, b, c, ..] => huffman_digits(u32::from_be_bytes([a, b, c, 0xff])),
            _ => None,
        },
        _ => None,
    }
}

/// Three digits in HPACK's Huffman code: 0 to 2 are themselves in five bits, 3 to 9 are 0x19 to 0x1f in six.
fn huffman_digits(mut bits: u32) -> Option<u16> {
    (0..3).try_fold(0, |number, _| {
        let (digit, length) = match (bits >> 27, bits >> 26) {
            (digit @ 0..=2, _) => (digit, 5),
            (_, code @ 0x19..=0x1f) => (code - 0x16, 6),
            _ => return None,
        };
        bits <<= length;
        Some(number * 10 + digit as u16)
    })
}

/// The payload of `DATA` or `HEADERS` without padding and priority.
fn content(flags: u8, payload: &[u8]) -> Option<&[u8]> {
    let (padding, rest) = if flags & PADDED == 0 { (&0, payload) } else { payload.split_first()? };
    rest.get(if flags & PRIORITY == 0 { 0 } else { 5 }..rest.len().checked_sub(usize::from(*padding))?)
}

impl<S: AsyncRead + AsyncWrite + Unpin> Connection<S> {
    pub(super) async fn over(mut stream: S) -> io::Result<Self> {
        stream.write_all(&[PREFACE, &frame(SETTINGS, 0, 0, &OUR_SETTINGS)].concat()).await?;
        Ok(Self { stream, next_id: 1, body_bytes: 0, is_closing: false })
    }

    pub(super) fn is_reusable(&self) -> bool {
        !self.is_closing && self.body_bytes < BODY_BYTES_MAX / 2
    }

    async fn send(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.stream.write_all(bytes).await?;
        self.stream.flush().await
    }

    /// Type, flags, stream and payload of the next frame.
    async fn receive(&mut self) -> io::Result<(u8, u8, u32, Vec<u8>)> {
        let mut head = [0; 9];
        self.stream.read_exact(&mut head).await?;
        let [high, middle, low, kind, flags, id @ ..] = head;
        let length = u32::from_be_bytes([0, high, middle, low]) as usize;
        if length > FRAME_BYTES_MAX {
            return Err(io::Error::other("the response is not HTTP/2"));
        }
        let mut payload = vec![0; length];
        self.stream.read_exact(&mut payload).await?;
        Ok((kind, flags, u32::from_be_bytes(id) & 0x7fff_ffff, payload))
    }

    /// The headers and the body must each fit into one frame, and the body must not be empty.
    pub(super) async fn request(&mut self, headers: &[(&str, &str)], body: &[u8]) -> io::Result<Response> {
        let malformed = || io::Error::other("the response is malformed or too long");
        let ours = self.next_id;
        self.next_id += 2;
        self.body_bytes += body.len();
        let head = frame(HEADERS, END_HEADERS, ours, &header_block(headers));
        self.send(&[head, frame(DATA, END_STREAM, ours, body)].concat()).await?;
        let (mut known, mut body) = (None, Vec::new());
        for _ in 0..FRAMES_MAX {
            let (kind, flags, id, payload) = self.receive().await?;
            match kind {
                SETTINGS if flags & ACK == 0 => self.send(&frame(SETTINGS, ACK, 0, &[])).await?,
                PING if flags & ACK == 0 => self.send(&frame(PING, ACK, 0, &payload)).await?,
                GOAWAY => {
                    self.is_closing = true;
                    let (last, rest) = payload.split_first_chunk().ok_or_else(malformed)?;
                    if u32::from_be_bytes(*last) & 0x7fff_ffff < ours {
                        // Apple says why after the error code.
                        let why = String::from_utf8_lossy(rest.get(4..).unwrap_or_default());
                        return Err(io::Error::other(format!("the connection was closed {why}")));
                    }
                }
                RST_STREAM if id == ours => return Err(io::Error::other("the request was reset")),
                HEADERS if id == ours && known.is_none() => {
                    known = Some(content(flags, &payload).and_then(status).ok_or_else(malformed)?);
                }
                DATA if id == ours => {
                    self.body_bytes += payload.len();
                    let fits = self.body_bytes <= BODY_BYTES_MAX;
                    body.extend(content(flags & PADDED, &payload).filter(|_| fits).ok_or_else(malformed)?);
                }
                _ => {}
            }
            if id == ours && matches!(kind, HEADERS | DATA) && flags & END_STREAM != 0 {
                return Ok(Response { status: known.ok_or_else(malformed)?, body });
            }
        }
        Err(malformed())
    }
}
