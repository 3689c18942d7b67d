//! Checks the data folder: that it exists, is writable, is on a real disk, has free space and syncs quickly. Its
//! contents are not checked.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use client::new_idempotency_key;
use platform::FileSystem;
use rustix::fs::statvfs;
use tokio::time::Instant;

use super::Finding;

const GIB: u64 = 1 << 30;
/// Less free space than this is reported as an error, because a full disk stops the node.
const FREE_BYTES_MIN: u64 = GIB / 4;
const FREE_BYTES_RECOMMENDED: u64 = 10 * GIB;
const SYNCS: usize = 50;
/// A median sync time from this value on is reported as a warning, because every sale waits for a sync.
const SYNC_GOOD_US: u128 = 5_000;
const SYNC_BAD_US: u128 = 50_000;

/// Removes the test file when dropped.
struct ScratchFile(PathBuf);

impl Drop for ScratchFile {
    fn drop(&mut self) {
        // The file may never have been created.
        drop(fs::remove_file(&self.0));
    }
}

/// Runs all checks of the data folder.
pub(super) fn examine(folder: &Path) -> Vec<Finding> {
    const CHECK: &str = "data folder";
    let name = folder.display();
    if !folder.is_dir() {
        let remedy = format!("install -d -m 700 -o usher -g usher {name}");
        return vec![Finding::error(CHECK, format!("{name} does not exist"), remedy)];
    }
    let times = match sync_times(folder) {
        Ok(times) => times,
        Err(e) => {
            let seen = format!("cannot write to {name}: {e}");
            return vec![
                Finding::error(CHECK, seen, remedy(folder, &e)),
                check_file_system(folder),
                check_free_space(folder),
            ];
        }
    };
    vec![
        Finding::ok(CHECK, format!("{name} is writable")),
        check_file_system(folder),
        check_free_space(folder),
        check_sync_times(&times),
    ]
}

/// The advice for an error in writing to the folder.
fn remedy(folder: &Path, error: &io::Error) -> String {
    let name = folder.display();
    if matches!(error.kind(), io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded) {
        format!(
            "free some space (df -h {name}; df -i {name}) or use a larger disk. The only thing you can delete from the \
             data folder is {name}/search, which is rebuilt. A node that stopped for lack of space has lost nothing: \
             start it again afterwards"
        )
    } else if error.kind() == io::ErrorKind::ReadOnlyFilesystem {
        format!(
            "the file system is read-only, often because the disk is failing (see dmesg): replace the disk, or \
            remount {name}"
        )
    } else {
        format!("the service's user must own {name}: chown -R usher: {name}")
    }
}

fn check_file_system(folder: &Path) -> Finding {
    const CHECK: &str = "file system";
    match platform::file_system(folder) {
        Ok(FileSystem::Memory) => {
            Finding::error(CHECK, "in memory: a power cut loses all data", "put node.data_dir on a disk")
        }
        Ok(FileSystem::Network) => {
            Finding::warning(CHECK, "on the network: slow, and syncs may not be reliable", "use a local disk")
        }
        Ok(FileSystem::Disk) => Finding::ok(CHECK, "on a disk"),
        Err(e) => Finding::warning(CHECK, e.to_string(), "check the mount"),
    }
}

fn check_free_space(folder: &Path) -> Finding {
    const CHECK: &str = "free space";
    let free = match statvfs(folder) {
        Ok(s) if s.f_blocks == 0 => {
            return Finding::warning(
                CHECK,
                "the file system does not report it",
                "monitor it yourself: a full disk stops the node",
            );
        }
        Ok(s) => s.f_bavail.saturating_mul(s.f_frsize),
        Err(e) => return Finding::warning(CHECK, e.to_string(), "check the mount"),
    };
    let seen = format!("{} MiB free", free >> 20);
    match free {
        0..FREE_BYTES_MIN => Finding::error(CHECK, seen, "free some space: a full disk stops the node"),
        FREE_BYTES_MIN..FREE_BYTES_RECOMMENDED => {
            Finding::warning(CHECK, seen, "10 GiB leave enough room for log and snapshots")
        }
        _ => Finding::ok(CHECK, seen),
    }
}

/// Times small writes, each synced as the log syncs them. Returns microseconds in ascending order.
fn sync_times(folder: &Path) -> io::Result<Vec<u128>> {
    let scratch = ScratchFile(folder.join(format!("doctor-{}", new_idempotency_key())));
    let mut file = File::create_new(&scratch.0)?;
    let mut times = Vec::with_capacity(SYNCS);
    for _ in 0..SYNCS {
        let start = Instant::now();
        file.write_all(&[0; 512])?;
        file.sync_data()?;
        times.push(start.elapsed().as_micros());
    }
    times.sort_unstable();
    Ok(times)
}

fn check_sync_times(times: &[u128]) -> Finding {
    const CHECK: &str = "sync rate";
    let (median, worst) = (times.get(times.len() / 2).copied().unwrap_or(0), times.last().copied().unwrap_or(0));
    let seen = format!("a synced write takes {median} µs (median), {worst} µs (worst of {SYNCS})");
    match median {
        ..SYNC_GOOD_US => Finding::ok(CHECK, seen),
        SYNC_GOOD_US..SYNC_BAD_US => {
            Finding::warning(CHECK, seen, "every sale waits for this: an SSD with power-loss protection is best")
        }
        _ => Finding::error(
            CHECK,
            seen,
            "this disk is too slow for the log: under load, the cluster will keep electing new leaders",
        ),
    }
}

/// Reads the archive and the pictures. `None` if there are none.
pub(super) fn examine_files(data_dir: &Path) -> Option<Finding> {
    const FILES: &str = "files";
    Some(match storage::check_files(data_dir) {
        Ok((0, _)) => return None,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return None,
        Err(error) => Finding::warning(FILES, format!("they have not been checked: {error}"), "run this as root"),
        Ok((count, damaged)) => match damaged.first().map(storage::file_name) {
            None => Finding::ok(FILES, format!("none of the archive's files and pictures is damaged; read: {count}")),
            Some(first) => Finding::error(
                FILES,
                format!("damaged: {} of {count}, such as files/{first}", damaged.len()),
                "run `usher cluster archive` on the running node, which replaces them. It deletes one that has been \
                 given up within two hours",
            ),
        },
    })
}

#[cfg(test)]
mod tests {
    use super::super::Level;
    use super::*;

    #[test]
    fn a_missing_folder_is_an_error_and_an_existing_one_gets_all_checks() {
        assert_eq!(examine(Path::new("/nowhere"))[0].level, Level::Error);
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(examine(folder.path()).len(), 4);
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0, "the test file is gone");
    }

    #[test]
    fn the_remedy_matches_the_write_error() {
        let remedy_for = |kind| remedy(Path::new("/data"), &io::Error::from(kind));
        assert!(remedy_for(io::ErrorKind::StorageFull).starts_with("free some space"));
        assert!(remedy_for(io::ErrorKind::ReadOnlyFilesystem).contains("read-only"));
        assert!(remedy_for(io::ErrorKind::PermissionDenied).contains("chown"));
    }

    #[test]
    fn slow_syncs_are_reported() {
        assert_eq!(check_sync_times(&[100; 10]).level, Level::Ok);
        assert_eq!(check_sync_times(&[9_000; 10]).level, Level::Warning);
        assert_eq!(check_sync_times(&[90_000; 10]).level, Level::Error);
    }
}
