//! The record of a run: a hash of all events in order, optionally their text, counters, and the violations found. Two
//! runs from the same seed have the same trace, byte for byte.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt;
use std::fmt::Write as _;
use std::sync::{Arc, Mutex, Once, PoisonError};

use tokio::time::Instant;

/// The most violations that are kept. One bug often causes many.
const VIOLATIONS_MAX: usize = 20;

/// The name of the counter for simulated time, in ms.
pub const SIMULATED_MS_COUNTER: &str = "simulated ms";

thread_local! {
    /// The panics of this thread's run. Tokio catches those of tasks, and the run would go on without them.
    static PANICS: RefCell<Vec<String>> = RefCell::default();
}

fn start_recording_panics() {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let print = std::panic::take_hook();
        std::panic::set_hook(Box::new(move |panic| {
            PANICS.with_borrow_mut(|panics| panics.push(format!("a task {panic}")));
            print(panic);
        }));
    });
    PANICS.take();
}

/// The trace of a run. Clones share the same state.
#[derive(Clone)]
pub(crate) struct Trace {
    began: Instant,
    state: Arc<Mutex<TraceState>>,
}

#[derive(Default)]
struct TraceState {
    hash: crc32fast::Hasher,
    text: Option<String>,
    line: String,
    events: u64,
    counts: BTreeMap<&'static str, u64>,
    violations: Vec<String>,
}

/// The finished trace of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TraceReport {
    /// The CRC-32 of the text, which is computed even if the text is not kept.
    pub hash: u32,
    pub events: u64,
    /// One line per event, if the text was kept.
    pub text: Option<String>,
    /// How often each kind of event happened.
    pub counts: BTreeMap<&'static str, u64>,
    /// The violations found. Empty if the run passed.
    pub violations: Vec<String>,
}

impl Trace {
    pub(crate) fn new(keep_text: bool) -> Self {
        start_recording_panics();
        let state = TraceState { text: keep_text.then(String::new), ..TraceState::default() };
        Self { began: Instant::now(), state: Arc::new(Mutex::new(state)) }
    }

    /// Simulated time since the run began, in ms.
    pub(crate) fn now_ms(&self) -> u64 {
        u64::try_from(self.began.elapsed().as_millis()).unwrap_or(u64::MAX)
    }

    fn with_state<T>(&self, act: impl FnOnce(&mut TraceState) -> T) -> T {
        act(&mut self.state.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Records one event as a line of text.
    pub(crate) fn note(&self, message: fmt::Arguments<'_>) {
        let at = self.began.elapsed();
        self.with_state(|state| {
            state.events += 1;
            state.line.clear();
            // Writing to a string does not fail.
            writeln!(state.line, "{}.{:06} {message}", at.as_secs(), at.subsec_micros()).ok();
            state.hash.update(state.line.as_bytes());
            if let Some(text) = &mut state.text {
                text.push_str(&state.line);
            }
        });
    }

    /// Increments a counter without adding a line.
    pub(crate) fn count(&self, kind: &'static str) {
        self.add(kind, 1);
    }

    pub(crate) fn add(&self, kind: &'static str, n: u64) {
        self.with_state(|state| *state.counts.entry(kind).or_default() += n);
    }

    /// Records a failed check, which makes the run fail. Only the first `VIOLATIONS_MAX` are kept for the report.
    pub(crate) fn violation(&self, message: String) {
        self.note(format_args!("WRONG {message}"));
        self.with_state(|state| {
            if state.violations.len() < VIOLATIONS_MAX {
                state.violations.push(message);
            }
        });
    }

    pub(crate) fn has_violations(&self) -> bool {
        self.with_state(|state| !state.violations.is_empty())
    }

    pub(crate) fn finish(&self) -> TraceReport {
        for panic in PANICS.take() {
            self.violation(panic);
        }
        self.with_state(|state| TraceReport {
            hash: state.hash.clone().finalize(),
            events: state.events,
            text: state.text.take(),
            counts: state.counts.clone(),
            violations: state.violations.clone(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_that_is_caught_fails_the_run() {
        let trace = Trace::new(false);
        std::panic::catch_unwind(|| panic!("on purpose")).unwrap_err();
        let violations = trace.finish().violations;
        assert!(matches!(&violations[..], [only] if only.ends_with("on purpose")), "{violations:?}");
    }
}
