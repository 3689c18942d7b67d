//! Switches the process to the `SCHED_BATCH` scheduling policy (see sched(7)). Its priority and CPU share do not
//! change.
//!
//! Nodes on one machine, and a node's threads, wake each other constantly. By default each wake-up preempts the running
//! thread, so work is done in small pieces. With this policy, more requests share a log entry. On two cores shared by
//! three nodes, 64 connections got 1.0 to 1.4 times as many holds (median 1.1), at lower latency. The policy is off by
//! default, because a waking node then does not preempt other CPU-bound processes either, and responses wait for their
//! time slices to end.
#![expect(unsafe_code, reason = "a system call that no crate at hand offers")]

/// Call this before starting other threads, which inherit the policy. If the kernel refuses, the node is only less
/// efficient.
pub(crate) fn enable() {
    let parameters = libc::sched_param { sched_priority: 0 };
    // SAFETY: 0 is the calling thread; the pointer is to a whole `sched_param` that outlives the call, which only
    // reads.
    let result = unsafe { libc::sched_setscheduler(0, libc::SCHED_BATCH, &raw const parameters) };
    if result != 0 {
        tracing::debug!(error = %std::io::Error::last_os_error(), "batch scheduling is refused");
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn threads_started_later_inherit_it() {
        let policy = std::thread::spawn(|| {
            super::enable();
            let status = || std::fs::read_to_string("/proc/thread-self/sched").unwrap_or_default();
            let policy_line = |text: String| text.lines().find(|l| l.starts_with("policy")).map(str::to_owned);
            (policy_line(status()), std::thread::spawn(move || policy_line(status())).join().unwrap())
        });
        let (here, child) = policy.join().unwrap();
        assert_eq!(here, child);
        assert!(here.is_none_or(|line| line.ends_with('3')), "3 is SCHED_BATCH");
    }
}
