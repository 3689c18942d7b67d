//! Collects log lines and writes many with one system call. No line is dropped: when the buffer is full, the thread that
//! filled it does the writing. Only a process that is killed loses the lines of its last moments.

use std::io::{self, Write};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, Thread};
use std::time::Duration;

/// The longest that a line waits.
const WAIT: Duration = Duration::from_millis(50);
/// So many bytes do not wait at all.
const BYTES_MAX: usize = 32 << 10;

/// See the module.
pub(super) struct Batched {
    waiting: Arc<Mutex<Waiting>>,
    writer: Thread,
}

struct Waiting {
    lines: Vec<u8>,
    to: Box<dyn Write + Send>,
}

impl Waiting {
    fn write(&mut self) {
        // There is nowhere to report that the log cannot be written.
        drop(self.to.write_all(&self.lines));
        self.lines.clear();
    }
}

fn lock(waiting: &Mutex<Waiting>) -> MutexGuard<'_, Waiting> {
    waiting.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Batched {
    /// Starts a thread that runs until the process ends.
    pub(super) fn start(to: impl Write + Send + 'static) -> io::Result<Self> {
        let waiting = Arc::new(Mutex::new(Waiting { lines: Vec::new(), to: Box::new(to) }));
        let shared = Arc::clone(&waiting);
        let writer = thread::Builder::new().name("log-lines".to_owned()).spawn(move || {
            loop {
                thread::park();
                thread::sleep(WAIT);
                lock(&shared).write();
            }
        })?;
        Ok(Self { waiting, writer: writer.thread().clone() })
    }

    pub(super) fn write_now(&self) {
        lock(&self.waiting).write();
    }
}

/// Each call must bring whole lines.
impl Write for &Batched {
    fn write(&mut self, lines: &[u8]) -> io::Result<usize> {
        let mut waiting = lock(&self.waiting);
        if waiting.lines.is_empty() {
            self.writer.unpark();
        }
        waiting.lines.extend_from_slice(lines);
        if waiting.lines.len() >= BYTES_MAX {
            waiting.write();
        }
        Ok(lines.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.write_now();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc::{Sender, channel};

    use super::*;

    struct Writes(Sender<Vec<u8>>);

    impl Write for Writes {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.send(bytes.to_vec()).map(|()| bytes.len()).map_err(io::Error::other)
        }
        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    #[test]
    fn all_lines_arrive_whole_and_in_order_in_few_writes() {
        let (sender, writes) = channel();
        let batched = Batched::start(Writes(sender)).unwrap();
        let lines: Vec<String> = (0..20_000).map(|n| format!("line {n}\n")).collect();
        for line in &lines {
            (&batched).write_all(line.as_bytes()).unwrap();
        }
        let (all, mut written) = (lines.concat().into_bytes(), Vec::<Vec<u8>>::new());
        // The last lines come from the thread.
        while written.iter().map(Vec::len).sum::<usize>() < all.len() {
            written.push(writes.recv_timeout(Duration::from_mins(1)).unwrap());
        }
        assert!(written.concat() == all);
        assert!(written.iter().all(|one| one.ends_with(b"\n") && one.len() < BYTES_MAX + 16));
        assert!(written.len() < lines.len() / 10, "{} writes", written.len());
    }
}
