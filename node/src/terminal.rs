//! The terminal that `usher watch` and `usher top` draw on: its size and colours, the alternate screen, and single keys.

use std::io::{self, IsTerminal, Read, Write};

use rustix::termios::{LocalModes, OptionalActions, SpecialCodeIndex, Termios, tcgetattr, tcgetwinsize, tcsetattr};
use tokio::sync::mpsc;

pub(crate) const GREEN: &str = "\x1b[32m";
pub(crate) const YELLOW: &str = "\x1b[33m";
pub(crate) const RED: &str = "\x1b[31m";
pub(crate) const GREY: &str = "\x1b[90m";
pub(crate) const BOLD: &str = "\x1b[1m";
pub(crate) const PLAIN: &str = "\x1b[0m";

/// Into the alternate screen without a cursor, and back.
const ENTER: &str = "\x1b[?1049h\x1b[?25l\x1b[2J";
const LEAVE: &str = "\x1b[?25h\x1b[?1049l";

/// Columns where there is no terminal.
const FILE_COLUMNS: usize = 200;
/// Keys that wait to be handled; further ones wait in the terminal.
const KEYS_WAITING_MAX: usize = 16;

/// What is drawn on.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Screen {
    pub(crate) columns: usize,
    pub(crate) lines: usize,
    pub(crate) color: bool,
}

impl Screen {
    /// Standard output as it is now. A terminal that does not know its size counts as 80 by 24.
    pub(crate) fn now() -> Self {
        let known = |size: u16, usual| if size == 0 { usual } else { usize::from(size) };
        let size = tcgetwinsize(io::stdout()).map(|size| (known(size.ws_col, 80), known(size.ws_row, 24)));
        let (columns, lines) = size.unwrap_or((FILE_COLUMNS, usize::MAX));
        let color = is_screen() && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty());
        Self { columns, lines, color }
    }

    /// The same for text that scrolls, and so may have any length.
    pub(crate) fn scrolling() -> Self {
        Self { lines: usize::MAX, ..Self::now() }
    }
}

/// Whether standard output is a terminal that understands escape sequences.
pub(crate) fn is_screen() -> bool {
    io::stdout().is_terminal() && std::env::var_os("TERM").is_none_or(|name| name != "dumb")
}

/// Writes to standard output at once. Fails if nobody reads it any more.
pub(crate) fn put(text: &str) -> io::Result<()> {
    let mut out = io::stdout().lock();
    out.write_all(text.as_bytes()).and_then(|()| out.flush())
}

/// Replaces what is on the alternate screen. Each line is cleared to its end, and all below the last: nothing flickers.
pub(crate) fn redraw(text: &str) {
    // Whoever closed the terminal sees nothing anyway.
    drop(put(&format!("\x1b[H{}\x1b[K\x1b[J", text.replace('\n', "\x1b[K\r\n"))));
}

/// Leaves the alternate screen however the view ends.
pub(crate) struct Alternate;

impl Alternate {
    pub(crate) fn enter() -> Self {
        drop(put(ENTER));
        Self
    }
}

impl Drop for Alternate {
    fn drop(&mut self) {
        drop(put(LEAVE));
    }
}

/// A key that was pressed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Key {
    Up,
    Down,
    /// A printable ASCII character.
    Letter(char),
    Other,
}

/// Keys as they are pressed, without echo, until this is dropped. Ctrl-C still sends its signal.
pub(crate) struct Keyboard {
    before: Termios,
    keys: mpsc::Receiver<Key>,
}

impl Keyboard {
    /// None if standard input is not a terminal.
    pub(crate) fn open() -> io::Result<Option<Self>> {
        let Ok(before) = tcgetattr(io::stdin()) else { return Ok(None) };
        let mut single = before.clone();
        single.local_modes.remove(LocalModes::ICANON | LocalModes::ECHO);
        single.special_codes[SpecialCodeIndex::VMIN] = 1;
        single.special_codes[SpecialCodeIndex::VTIME] = 0;
        // Ctrl-Z and Ctrl-\ are turned off, because they would leave the shell with a terminal in this state.
        single.special_codes[SpecialCodeIndex::VSUSP] = libc::_POSIX_VDISABLE;
        single.special_codes[SpecialCodeIndex::VQUIT] = libc::_POSIX_VDISABLE;
        // What was typed before the screen appeared is discarded.
        tcsetattr(io::stdin(), OptionalActions::Flush, &single)?;
        let (pressed, keys) = mpsc::channel(KEYS_WAITING_MAX);
        let keyboard = Self { before, keys };
        std::thread::Builder::new().name("keys".to_owned()).spawn(move || {
            let mut bytes = [0_u8; 256];
            while let Ok(count @ 1..) = io::stdin().read(&mut bytes) {
                for key in keys_of(bytes.get(..count).unwrap_or_default()) {
                    if pressed.blocking_send(key).is_err() {
                        return;
                    }
                }
            }
        })?;
        Ok(Some(keyboard))
    }

    /// The next key; none once the terminal is gone.
    pub(crate) async fn next(&mut self) -> Option<Key> {
        self.keys.recv().await
    }
}

impl Drop for Keyboard {
    fn drop(&mut self) {
        // It fails only if the terminal is gone.
        let _ = tcsetattr(io::stdin(), OptionalActions::Now, &self.before);
    }
}

/// The keys in what was read at once. An escape sequence is one key, so that its last letter is not taken for a command.
fn keys_of(bytes: &[u8]) -> Vec<Key> {
    let mut bytes = bytes.iter().copied();
    let mut keys = Vec::new();
    while let Some(byte) = bytes.next() {
        keys.push(match byte {
            0x1b if matches!(bytes.next(), Some(b'[' | b'O')) => {
                match bytes.find(|last| (0x40..=0x7e).contains(last)) {
                    Some(b'A') => Key::Up,
                    Some(b'B') => Key::Down,
                    _ => Key::Other,
                }
            }
            b' '..=b'~' => Key::Letter(char::from(byte)),
            _ => Key::Other,
        });
    }
    keys
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_escape_sequence_is_one_key() {
        assert_eq!(keys_of(b"\x1b[Aj\x1bOB"), [Key::Up, Key::Letter('j'), Key::Down]);
        // Shift-Left of rxvt, Delete, Alt-y, Escape alone.
        assert_eq!(keys_of(b"\x1b[d\x1b[3~\x1by\x1b"), [Key::Other; 4]);
    }
}
