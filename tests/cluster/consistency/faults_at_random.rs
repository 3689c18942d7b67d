//! Promises 1, 2, 3, 4, 6 and 8 under random, overlapping faults while buyers are active. Afterwards all faults are
//! healed, the history is checked and everything is read back.
//!
//! This is a short torture run. It injects each fault that does not need a power-loss file system at least once. `cargo
//! xtask nightly` has longer runs, also with five nodes.

use tests::needs::{Need, lacks};
use tests::torture::{FaultKind, TortureOptions, run};
use tests::waiting::load_duration;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn with_three_nodes() {
    if lacks(&[Need::Namespaces, Need::TimeNamespace, Need::Tool("faketime"), Need::Tool("strace")]) {
        return;
    }
    let faults = FaultKind::ALL.into_iter().filter(|kind| !kind.needs_lazyfs()).collect();
    let plan =
        TortureOptions { nodes: 3, faults, duration: load_duration(20), proxies: false, lazyfs: None, history: None };
    run(plan.retain_supported(false).unwrap()).await;
}
