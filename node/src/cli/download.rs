//! Saves a response as a file that gets its name only when it is complete.

use std::cell::Cell;
use std::fs::{File, OpenOptions};
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use client::{Method, NegativeResult, RestClient, RestError};

/// Deletes its file when dropped, unless that was kept.
pub(super) struct Download {
    file: File,
    partial_path: PathBuf,
    path: PathBuf,
}

impl Download {
    pub(super) fn create(path: &Path) -> anyhow::Result<Self> {
        if path.exists() {
            return Err(NegativeResult(format!("{} already exists", path.display())).into());
        }
        let partial_path = PathBuf::from(format!("{}.partial", path.display()));
        // Only the owner may read the file, because it contains personal data.
        let open = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&partial_path);
        let file =
            open.with_context(|| format!("cannot write {} by way of {}", path.display(), partial_path.display()))?;
        Ok(Self { file, partial_path, path: path.to_owned() })
    }

    /// Counts what it has received in `bytes`.
    pub(super) async fn receive(
        &mut self,
        rest: &mut RestClient,
        method: Method,
        path: &str,
        bytes: &Cell<u64>,
    ) -> Result<(), RestError> {
        let write = |part: &[u8]| {
            bytes.set(bytes.get() + part.len() as u64);
            self.file.write_all(part)
        };
        rest.download(method, path, write).await
    }

    pub(super) fn partial_path(&self) -> &Path {
        &self.partial_path
    }

    pub(super) fn keep(self) -> std::io::Result<()> {
        self.file.sync_all()?;
        std::fs::rename(&self.partial_path, &self.path)
    }
}

impl Drop for Download {
    fn drop(&mut self) {
        drop(std::fs::remove_file(&self.partial_path));
    }
}
