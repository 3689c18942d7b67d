//! Process set-up: the open-file limit, and the stop signals. These are SIGTERM, SIGINT and, if requested, the end of
//! standard input.

use std::io::Read;

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::oneshot;

pub struct StopSignals {
    interrupt: Signal,
    terminate: Signal,
    stdin: Option<oneshot::Receiver<()>>,
}

impl StopSignals {
    /// Installs handlers for SIGINT and SIGTERM. With `until_stdin_closes`, the end of standard input is a stop signal
    /// too.
    pub fn listen(until_stdin_closes: bool) -> std::io::Result<Self> {
        let stdin = until_stdin_closes.then(watch_stdin).transpose()?;
        Ok(Self { interrupt: signal(SignalKind::interrupt())?, terminate: signal(SignalKind::terminate())?, stdin })
    }

    /// Waits for the next signal and returns its name.
    pub async fn recv(&mut self) -> &'static str {
        let stdin = async {
            match &mut self.stdin {
                // A dropped sender counts as the end of input too.
                Some(ended) => drop(ended.await),
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            _ = self.interrupt.recv() => "SIGINT",
            _ = self.terminate.recv() => "SIGTERM",
            () = stdin => {
                self.stdin = None;
                "the end of standard input"
            }
        }
    }
}

/// Watches standard input on its own thread, because the read blocks for as long as the parent process lives.
fn watch_stdin() -> std::io::Result<oneshot::Receiver<()>> {
    let (ended, wait) = oneshot::channel();
    std::thread::Builder::new().name("stdin".to_owned()).spawn(move || {
        let mut bytes = [0_u8; 64];
        let mut input = std::io::stdin().lock();
        while input.read(&mut bytes).is_ok_and(|n| n > 0) {}
        // The receiver is gone if the process is already shutting down.
        let _ = ended.send(());
    })?;
    Ok(wait)
}

/// Raises the open-file limit of this process and its children to the hard limit.
pub fn raise_open_files() {
    let limit = getrlimit(Resource::Nofile);
    // macOS has no hard limit, but refuses an unlimited soft one. 10,240 is its `OPEN_MAX`.
    let current = limit.maximum.or(Some(10_240));
    // If this fails, connections will fail later with their own error.
    let _ = setrlimit(Resource::Nofile, Rlimit { current, maximum: limit.maximum });
}
