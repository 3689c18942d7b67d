//! Fault injection: full disks, power loss, jumping wall clocks and corrupted files. Network faults are in `network`.
//! If the machine does not support a fault, the test fails with a clear message and is not skipped.

use std::fs;
use std::io::{Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Runs a system command and returns its standard output. Panics if the command fails.
pub fn run(argv: &[&str]) -> String {
    let out = Command::new(argv[0]).args(&argv[1..]).output();
    let out = out.unwrap_or_else(|e| panic!("{}: {e}; this test needs it installed", argv.join(" ")));
    let stderr = String::from_utf8_lossy(&out.stderr);
    assert!(
        out.status.success(),
        "{}: {stderr} (this test needs root and network namespaces or mounts)",
        argv.join(" ")
    );
    String::from_utf8_lossy(&out.stdout).into_owned()
}

/// Runs a system command and ignores failure. Used for cleaning up.
pub fn try_run(argv: &[&str]) {
    let _ = Command::new(argv[0]).args(&argv[1..]).output();
}

/// A small tmpfs disk that can be filled. If it is backed by `LazyFS`, it can also lose power.
pub struct SmallDisk {
    pub folder: PathBuf,
    mount_point: PathBuf,
    lazyfs: Option<LazyFs>,
    _temp_dir: tempfile::TempDir,
}

/// A running `LazyFS`: a file system that caches unsynced writes and drops them on command.
struct LazyFs {
    child: std::process::Child,
    command_fifo: PathBuf,
    completion_fifo: fs::File,
}

impl SmallDisk {
    pub fn new(mebibytes: usize) -> Self {
        let temp_dir = tempfile::Builder::new().prefix("usher-disk-").tempdir().unwrap();
        let folder = temp_dir.path().to_owned();
        let size = format!("size={mebibytes}m");
        run(&["mount", "-t", "tmpfs", "-o", &size, "usher-test", folder.to_str().unwrap()]);
        Self { mount_point: folder.clone(), folder, lazyfs: None, _temp_dir: temp_dir }
    }

    /// Creates a disk backed by the given `lazyfs` binary.
    pub fn on_lazyfs(mebibytes: usize, lazyfs: &Path) -> Self {
        let mut disk = Self::new(mebibytes);
        let at = |name: &str| disk.mount_point.join(name);
        let (root, mount, settings) = (at("root"), at("seen"), at("lazyfs.toml"));
        let (command_fifo, completion_fifo) = (at("orders"), at("done"));
        for folder in [&root, &mount] {
            fs::create_dir(folder).unwrap();
        }
        let text = format!(
            "[faults]\nfifo_path=\"{}\"\nfifo_path_completed=\"{}\"\n[cache]\napply_eviction=false\n\
             [cache.simple]\ncustom_size=\"0.5GB\"\nblocks_per_page=1\n[filesystem]\nlog_all_operations=false\n\
             logfile=\"{}\"\n",
            command_fifo.display(),
            completion_fifo.display(),
            at("lazyfs.log").display()
        );
        fs::write(&settings, text).unwrap();
        let child = Command::new(lazyfs)
            .arg(&mount)
            .arg("--config-path")
            .arg(&settings)
            .args(["-o", "allow_other", "-o", "modules=subdir", "-o"])
            .arg(format!("subdir={}", root.display()))
            // Run `LazyFS` single-threaded: with several threads it occasionally loses track of files.
            .args(["-f", "-s"])
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn();
        let mut child = child.unwrap_or_else(|e| panic!("{}: {e}", lazyfs.display()));
        let is_mounted = || fs::read_to_string("/proc/mounts").unwrap().contains(mount.to_str().unwrap());
        while !is_mounted() || !command_fifo.exists() || !completion_fifo.exists() {
            assert!(child.try_wait().unwrap().is_none(), "{} has ended", lazyfs.display());
            std::thread::yield_now();
        }
        disk.folder = mount;
        // `LazyFS` blocks until this FIFO has a reader.
        let completion_fifo = fs::File::open(&completion_fifo).unwrap();
        disk.lazyfs = Some(LazyFs { child, command_fifo, completion_fifo });
        disk
    }

    /// Discards all unsynced writes. No process may have a file open on the disk.
    pub fn lose_power(&self) {
        let lazyfs = self.lazyfs.as_ref().expect("a disk on LazyFS");
        fs::write(&lazyfs.command_fifo, "lazyfs::clear-cache\n").unwrap();
        let mut reply = [0; 100];
        let length = (&lazyfs.completion_fifo).read(&mut reply).unwrap();
        let reply = String::from_utf8_lossy(&reply[..length]);
        assert!(reply.contains("finished::clear-cache"), "LazyFS says {reply:?}");
    }

    /// Copies the node's data from the disk, for debugging a failure.
    pub fn copy_to(&self, folder: &Path) {
        try_run(&[
            "cp",
            "-a",
            self.folder.join("data").to_str().unwrap_or_default(),
            folder.to_str().unwrap_or_default(),
        ]);
    }

    /// Uses up all free space.
    pub fn fill(&self) {
        let mut file = fs::File::create(self.mount_point.join("filler")).unwrap();
        let block = vec![1; 64 << 10];
        let error = loop {
            if let Err(error) = file.write_all(&block) {
                break error;
            }
        };
        assert_eq!(error.kind(), std::io::ErrorKind::StorageFull, "{error}");
    }

    /// Frees the space that `fill` used up.
    pub fn free(&self) {
        fs::remove_file(self.mount_point.join("filler")).unwrap();
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        // Unmount lazily, because a node that is exiting may still have files open.
        if let Some(lazyfs) = &mut self.lazyfs {
            try_run(&["umount", "--lazy", self.folder.to_str().unwrap_or_default()]);
            let _ = lazyfs.child.kill();
            let _ = lazyfs.child.wait();
        }
        try_run(&["umount", "--lazy", self.mount_point.to_str().unwrap_or_default()]);
    }
}

/// A fake wall clock for one node, through libfaketime. The node's boot-time clock is not affected.
pub struct WallClock {
    file: PathBuf,
    _folder: tempfile::TempDir,
}

impl WallClock {
    pub fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let clock = Self { file: folder.path().join("offset"), _folder: folder };
        clock.jump(0);
        clock
    }

    /// Sets the clock to the real time plus `seconds`.
    pub fn jump(&self, seconds: i64) {
        // Reset the rate too, because libfaketime keeps a rate until it is given another.
        self.set(&format!("{seconds:+} x1.0\n"));
    }

    /// Makes the clock run at `rate` times the normal speed.
    pub fn set_rate(&self, rate: f64) {
        self.set(&format!("+0 x{rate:.1}\n"));
    }

    /// Replaces the offset file atomically: the node reads that file on every clock access and must never find it
    /// empty.
    fn set(&self, text: &str) {
        let next = self.file.with_extension("next");
        fs::write(&next, text).unwrap();
        fs::rename(&next, &self.file).unwrap();
    }

    /// The environment variables that make a node use this clock.
    pub fn environment(&self) -> Vec<(&'static str, String)> {
        let folders = ["/usr/lib", "/usr/lib64", "/usr/local/lib"];
        let find = Command::new("find").args(folders).args(["-name", "libfaketimeMT.so.1"]).output();
        let found = find.map_or_default(|o| String::from_utf8_lossy(&o.stdout).into_owned());
        let library = found.lines().next().unwrap_or_default().to_owned();
        assert!(!library.is_empty(), "libfaketime is not installed (Debian package faketime); this test needs it");
        vec![
            ("LD_PRELOAD", library),
            ("FAKETIME_TIMESTAMP_FILE", self.file.to_str().unwrap().to_owned()),
            ("FAKETIME_NO_CACHE", "1".to_owned()),
            ("FAKETIME_DONT_FAKE_MONOTONIC", "1".to_owned()),
            ("DONT_FAKE_MONOTONIC", "1".to_owned()),
            ("FAKETIME_DONT_FAKE_UTIME", "1".to_owned()),
            // Under libfaketime, jemalloc's background thread can spin.
            ("_RJEM_MALLOC_CONF", "background_thread:false".to_owned()),
        ]
    }
}

/// Flips one bit of a file.
pub fn flip_bit(file: &Path, offset: u64) {
    let mut file = fs::OpenOptions::new().read(true).write(true).open(file).unwrap();
    let mut byte = [0];
    file.seek(SeekFrom::Start(offset)).unwrap();
    file.read_exact(&mut byte).unwrap();
    file.seek(SeekFrom::Start(offset)).unwrap();
    file.write_all(&[byte[0] ^ 0x10]).unwrap();
    file.sync_all().unwrap();
}

/// Simulates a torn write by zeroing a file from `offset` to its end.
pub fn tear(file: &Path, offset: u64) {
    let len = fs::metadata(file).unwrap().len();
    let mut file = fs::OpenOptions::new().write(true).open(file).unwrap();
    file.seek(SeekFrom::Start(offset)).unwrap();
    file.write_all(&vec![0; usize::try_from(len - offset).unwrap()]).unwrap();
    file.sync_all().unwrap();
}

/// The offset after a file's last non-zero byte, which is where the data of a preallocated file ends.
pub fn written_end(file: &Path) -> u64 {
    let bytes = fs::read(file).unwrap();
    bytes.iter().rposition(|b| *b != 0).map_or(0, |n| n as u64 + 1)
}

pub fn copy_folder(from: &Path, to: &Path) {
    run(&["cp", "-a", from.to_str().unwrap(), to.to_str().unwrap()]);
}

/// The files in a folder whose names end with `suffix`, sorted by name.
pub fn files(folder: &Path, suffix: &str) -> Vec<PathBuf> {
    let mut found: Vec<PathBuf> = fs::read_dir(folder)
        .unwrap_or_else(|e| panic!("{}: {e}", folder.display()))
        .map(|entry| entry.unwrap().path())
        .filter(|p| p.is_file() && p.to_string_lossy().ends_with(suffix))
        .collect();
    found.sort();
    found
}
