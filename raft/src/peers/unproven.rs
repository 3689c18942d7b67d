//! Callers that have not proven themselves yet: bounded in number and in time, and none of them in another's way.
//! Not how they prove themselves (`handshake`).

use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::oneshot;

use crate::sync::lock;

/// A caller proves itself within this.
const PROOF_WITHIN: Duration = Duration::from_secs(3);
/// So many at a time. A peer needs some ms: to push it out, strangers have to open as many connections within them.
pub const UNPROVEN_MAX: usize = 256;

/// See the module; clones share it.
#[derive(Clone, Default)]
pub struct Unproven(Arc<Mutex<Callers>>);

#[derive(Default)]
struct Callers {
    next: u64,
    /// Dropping one tells its caller to go.
    waiting: VecDeque<(u64, oneshot::Sender<()>)>,
}

/// A caller's place.
pub struct Place {
    of: Unproven,
    number: u64,
    pushed_out: oneshot::Receiver<()>,
}

impl Unproven {
    /// Takes a caller in. If there are too many, the one that has been here longest goes: a bound that made newcomers
    /// wait would let a few hundred silent connections keep all peers out.
    pub fn enter(&self) -> Place {
        let (stays, pushed_out) = oneshot::channel();
        let mut callers = lock(&self.0);
        if callers.waiting.len() >= UNPROVEN_MAX {
            callers.waiting.pop_front();
        }
        let number = callers.next;
        callers.next += 1;
        callers.waiting.push_back((number, stays));
        Place { of: self.clone(), number, pushed_out }
    }

    /// Whether no caller has a place.
    pub fn is_empty(&self) -> bool {
        lock(&self.0).waiting.is_empty()
    }
}

impl Place {
    /// Waits for the caller's proof, unless it takes too long or the place is needed.
    pub async fn prove<T>(mut self, proof: impl Future<Output = io::Result<T>>) -> io::Result<T> {
        let late = || io::Error::new(io::ErrorKind::TimedOut, "the caller did not authenticate in time");
        let crowded = || io::Error::new(io::ErrorKind::ResourceBusy, "too many callers are still authenticating");
        tokio::select! {
            biased;
            proven = tokio::time::timeout(PROOF_WITHIN, proof) => proven.unwrap_or_else(|_| Err(late())),
            _ = &mut self.pushed_out => Err(crowded()),
        }
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        lock(&self.of.0).waiting.retain(|(number, _)| *number != self.number);
    }
}
