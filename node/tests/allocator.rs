//! jemalloc finds its options by the name of a symbol, so no compiler notices if they are lost.
#![cfg(target_os = "linux")]

use std::process::Command;

#[test]
fn the_allocator_has_read_its_options() {
    let mut usher = Command::new(env!("CARGO_BIN_EXE_usher"));
    let output = usher.arg("--version").env("_RJEM_MALLOC_CONF", "stats_print:true").output().unwrap();
    let report = String::from_utf8(output.stderr).unwrap();
    for option in ["background_thread: true", "cache_oblivious: false", "narenas: 1\n", "dirty_decay_ms: 1000 "] {
        assert!(report.contains(&format!("opt.{option}")), "{option}: {report}");
    }
    assert!(!report.contains("Invalid conf"), "{report}");
}
