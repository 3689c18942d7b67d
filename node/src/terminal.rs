//! The terminal that `usher watch` and `usher top` draw on: its size and colours, the alternate screen, and single
//! keys.

use std::io::{self, IsTerminal, Write};
use std::time::Duration;

use crossterm::event::{self, Event, EventStream, KeyEvent};
use crossterm::{cursor, execute, terminal};
use futures_util::StreamExt;

pub(crate) const GREEN: &str = "\x1b[32m";
pub(crate) const YELLOW: &str = "\x1b[33m";
pub(crate) const RED: &str = "\x1b[31m";
pub(crate) const GREY: &str = "\x1b[90m";
pub(crate) const BOLD: &str = "\x1b[1m";
pub(crate) const PLAIN: &str = "\x1b[0m";

/// The width used when the output is not a terminal.
const FILE_COLUMNS: usize = 200;

/// The size of the output, and whether it shows colours.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Screen {
    pub(crate) columns: usize,
    pub(crate) lines: usize,
    pub(crate) color: bool,
}

impl Screen {
    /// The current properties of standard output. A terminal that does not report its size counts as 80 by 24.
    pub(crate) fn current() -> Self {
        let size_or = |size: u16, fallback| if size == 0 { fallback } else { usize::from(size) };
        // crossterm would measure the controlling terminal, also when the output goes to a file.
        let size = rustix::termios::tcgetwinsize(io::stdout());
        let size = size.map(|size| (size_or(size.ws_col, 80), size_or(size.ws_row, 24)));
        let (columns, lines) = size.unwrap_or((FILE_COLUMNS, usize::MAX));
        let color = is_ansi_terminal() && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty());
        Self { columns, lines, color }
    }

    /// Like `current`, but with no limit on lines, for output that scrolls.
    pub(crate) fn scrolling() -> Self {
        Self { lines: usize::MAX, ..Self::current() }
    }
}

/// Whether standard output is a terminal that understands escape sequences.
pub(crate) fn is_ansi_terminal() -> bool {
    io::stdout().is_terminal() && std::env::var_os("TERM").is_none_or(|name| name != "dumb")
}

/// Writes to standard output and flushes it. Fails if the pipe or terminal is closed.
pub(crate) fn write_stdout(text: &str) -> io::Result<()> {
    let mut out = io::stdout().lock();
    out.write_all(text.as_bytes()).and_then(|()| out.flush())
}

/// Replaces the contents of the alternate screen. To avoid flicker, it clears only the rest of each line and the area
/// below the last.
pub(crate) fn redraw(text: &str) {
    // Ignore errors: they mean that the terminal is closed.
    drop(write_stdout(&format!("\x1b[H{}\x1b[K\x1b[J", text.replace('\n', "\x1b[K\r\n"))));
}

/// A guard that leaves the alternate screen when dropped.
pub(crate) struct AlternateScreen;

impl AlternateScreen {
    pub(crate) fn enter() -> Self {
        drop(execute!(io::stdout(), terminal::EnterAlternateScreen, cursor::Hide));
        Self
    }
}

impl Drop for AlternateScreen {
    fn drop(&mut self) {
        drop(execute!(io::stdout(), cursor::Show, terminal::LeaveAlternateScreen));
    }
}

/// Reads single key presses without echo, until dropped. Ctrl-C is a key too, and sends no signal.
pub(crate) struct Keyboard(EventStream);

impl Keyboard {
    /// Returns `None` if standard input is not a terminal.
    pub(crate) fn open() -> io::Result<Option<Self>> {
        if !io::stdin().is_terminal() {
            return Ok(None);
        }
        terminal::enable_raw_mode()?;
        let keyboard = Self(EventStream::new());
        // What was typed before the screen appeared is discarded.
        while event::poll(Duration::ZERO)? {
            event::read()?;
        }
        Ok(Some(keyboard))
    }

    /// The next key, or `None` once the terminal is gone.
    pub(crate) async fn next_key(&mut self) -> Option<KeyEvent> {
        loop {
            if let Event::Key(key) = self.0.next().await?.ok()? {
                return Some(key);
            }
        }
    }
}

impl Drop for Keyboard {
    fn drop(&mut self) {
        // Restoring the settings fails only if the terminal is gone.
        drop(terminal::disable_raw_mode());
    }
}
