//! Reads the CPU time and memory of processes from `/proc`. Linux only, like the product.

use std::fs;

/// `/proc` reports CPU time in hundredths of a second on every Linux.
const TICKS_PER_S: u64 = 100;

/// CPU time used so far, in ticks.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct CpuSample {
    nodes: u64,
    client: u64,
    machine: u64,
}

/// CPU seconds used between two samples.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct CpuUse {
    pub(super) nodes: f64,
    pub(super) client: f64,
    /// Used by all other processes on the machine.
    pub(super) other: f64,
}

impl CpuSample {
    pub(super) fn take(pids: &[u32]) -> Self {
        Self {
            nodes: pids.iter().map(|pid| process_ticks(&pid.to_string())).sum(),
            client: process_ticks("self"),
            machine: machine_ticks(),
        }
    }

    pub(super) fn until(self, later: Self) -> CpuUse {
        let s = |ticks: u64| super::ratio(ticks, TICKS_PER_S);
        let nodes = later.nodes.saturating_sub(self.nodes);
        let client = later.client.saturating_sub(self.client);
        let all = later.machine.saturating_sub(self.machine);
        CpuUse { nodes: s(nodes), client: s(client), other: s(all.saturating_sub(nodes + client)) }
    }
}

fn process_ticks(pid: &str) -> u64 {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).unwrap_or_default();
    // The name in parentheses may contain anything. User and system time are the 12th and 13th fields after it.
    let after = stat.rsplit_once(") ").map_or("", |(_, rest)| rest);
    after.split(' ').skip(11).take(2).filter_map(|n| n.parse::<u64>().ok()).sum()
}

/// The CPU time that a process's running threads have used so far.
pub(super) fn cpu_ns(pid: u32) -> u64 {
    let threads = fs::read_dir(format!("/proc/{pid}/task")).into_iter().flatten().flatten();
    let used = threads.filter_map(|thread| {
        let schedstat = fs::read_to_string(thread.path().join("schedstat")).ok()?;
        schedstat.split(' ').next()?.parse::<u64>().ok()
    });
    used.sum()
}

fn machine_ticks() -> u64 {
    let stat = fs::read_to_string("/proc/stat").unwrap_or_default();
    let fields = stat.lines().next().unwrap_or_default().split_whitespace().skip(1);
    // The fields are user, nice, system, idle, iowait, irq and softirq. Skip idle and iowait.
    let busy = fields.take(7).enumerate().filter(|(i, _)| !matches!(i, 3 | 4));
    busy.filter_map(|(_, n)| n.parse::<u64>().ok()).sum()
}

/// A process's resident memory (`VmRSS`), or 0 if it cannot be read.
pub(super) fn resident_bytes(pid: u32) -> u64 {
    status_bytes(pid, "VmRSS:")
}

/// The most that [`resident_bytes`] has ever been.
pub(super) fn peak_resident_bytes(pid: u32) -> u64 {
    status_bytes(pid, "VmHWM:")
}

fn status_bytes(pid: u32, field: &str) -> u64 {
    let status = fs::read_to_string(format!("/proc/{pid}/status")).unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix(field)).unwrap_or_default();
    line.split_whitespace().next().and_then(|kib| kib.parse::<u64>().ok()).unwrap_or(0) * 1_024
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn this_process_has_memory_and_uses_cpu() {
        assert!(resident_bytes(std::process::id()) > 100_000);
        let before = CpuSample::take(&[]);
        let mut x = 1_u64;
        while CpuSample::take(&[]).client < before.client + 3 {
            x = std::hint::black_box(x.wrapping_mul(3));
        }
        let used = before.until(CpuSample::take(&[]));
        assert!(used.client > 0.0 && used.client < 60.0, "{used:?}");
        assert!(cpu_ns(std::process::id()) > 20_000_000, "three hundredths of a second");
    }
}
