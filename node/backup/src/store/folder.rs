//! Objects as files in a folder, which is usually mounted from another machine.

use std::fs::{self, DirBuilder, File, OpenOptions};
use std::io::{self, ErrorKind, Read as _, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::sync::Semaphore;

use super::{Listing, NAMES_MAX, OBJECT_BYTES_MAX, READ_TIMEOUT, SHORT_TIMEOUT};
use crate::{Error, blocking, names};

/// A call to a network folder that hangs cannot be cancelled. This bounds the threads that are lost to such calls.
static CALLS: Semaphore = Semaphore::const_new(24);
/// Files are written here and then renamed.
const UNFINISHED: &str = "unfinished";
/// A file there that is older than this was left by a crash.
const UNFINISHED_AGE_MAX: Duration = Duration::from_hours(24);

pub(super) struct Folder(PathBuf);

impl Folder {
    pub(super) fn new(path: &str) -> Result<Self, Error> {
        let path = PathBuf::from(path);
        if !path.is_absolute() {
            return Err(Error::Target(format!("{} is neither an absolute path nor an s3:// URL", path.display())));
        }
        Ok(Self(path))
    }

    async fn call<T: Send + 'static>(
        &self,
        timeout: Duration,
        work: impl FnOnce(&Path) -> io::Result<T> + Send + 'static,
    ) -> Result<T, Error> {
        let root = self.0.clone();
        let call = async {
            let permit = CALLS.acquire().await;
            blocking::run(move || (work(&root), permit).0).await
        };
        let failed = |why: &dyn std::fmt::Display| Error::Target(format!("{}: {why}", self.0.display()));
        tokio::time::timeout(timeout, call).await.map_err(|_| failed(&"no response in time"))??.map_err(|e| failed(&e))
    }

    pub(super) async fn put(&self, name: &str, bytes: Vec<u8>, timeout: Duration) -> Result<(), Error> {
        let name = name.to_owned();
        self.call(timeout, move |root| put(root, &name, &bytes)).await
    }

    pub(super) async fn get(&self, name: &str, timeout: Duration) -> Result<Option<Vec<u8>>, Error> {
        let name = name.to_owned();
        self.call(timeout, move |root| {
            let Some(file) = unless_missing(File::open(root.join(name)))? else { return Ok(None) };
            let mut bytes = Vec::new();
            file.take(OBJECT_BYTES_MAX as u64).read_to_end(&mut bytes)?;
            Ok(Some(bytes))
        })
        .await
    }

    pub(super) async fn delete(&self, name: &str) -> Result<(), Error> {
        let name = name.to_owned();
        self.call(SHORT_TIMEOUT, move |root| {
            let path = root.join(name);
            unless_missing(fs::remove_file(&path))?;
            // Fails unless the folder is empty now.
            path.parent().filter(|parent| *parent != root).map(fs::remove_dir);
            Ok(())
        })
        .await
    }

    pub(super) async fn list(&self, listing: Listing) -> Result<Vec<String>, Error> {
        self.call(READ_TIMEOUT, move |root| {
            remove_abandoned(&root.join(UNFINISHED));
            let mut names = Vec::new();
            collect(root, &listing.folder, &listing, &mut names)?;
            Ok(names)
        })
        .await
    }
}

fn unless_missing<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        other => other.map(Some),
    }
}

fn put(root: &Path, name: &str, bytes: &[u8]) -> io::Result<()> {
    let has_header = root.join(names::HEADER).try_exists()?;
    // Without this check, a share that is not mounted would be replaced by the node's own disk, and nobody would know.
    if !has_header && name != names::HEADER && !name.starts_with(names::PROBES) {
        return Err(io::Error::other("the backup is no longer there: is the folder mounted?"));
    }
    if (name == names::HEADER || !has_header) && has_other_files(root)? {
        return Err(io::Error::other("there are other files in it: choose an empty folder"));
    }
    let (path, unfinished) = (root.join(name), root.join(UNFINISHED));
    let folder = path.parent().unwrap_or(root);
    create_folder(root, &unfinished)?;
    create_folder(root, folder)?;
    let temporary = blocking::ScratchFile::new(&unfinished)?;
    let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&temporary.0)?;
    file.write_all(bytes)?;
    file.sync_all()?;
    fs::rename(&temporary.0, &path)?;
    File::open(folder)?.sync_all()
}

/// Whether the folder has anything but a repository and what file systems put there themselves.
fn has_other_files(root: &Path) -> io::Result<bool> {
    use names::{FILES, HEADER, LOG, PARTS, PROBES, SECRETS, SNAPSHOTS};
    let expected = [HEADER, LOG, PARTS, FILES, PROBES, SECRETS, SNAPSHOTS, UNFINISHED, "lost+found"];
    let is_other = |name: &str| !expected.contains(&name) && !name.starts_with(['.', '#', '@']);
    Ok(fs::read_dir(root)?.flatten().any(|entry| is_other(&entry.file_name().to_string_lossy())))
}

/// Creates a folder below `root` durably. `root` itself must exist.
fn create_folder(root: &Path, folder: &Path) -> io::Result<()> {
    let Some(parent) = folder.parent().filter(|_| folder != root && !folder.is_dir()) else { return Ok(()) };
    create_folder(root, parent)?;
    match DirBuilder::new().mode(0o700).create(folder) {
        Err(error) if error.kind() != ErrorKind::AlreadyExists => Err(error),
        Ok(()) | Err(_) => File::open(parent)?.sync_all(),
    }
}

fn collect(root: &Path, folder: &str, listing: &Listing, names: &mut Vec<String>) -> io::Result<()> {
    for entry in unless_missing(fs::read_dir(root.join(folder)))?.into_iter().flatten() {
        let entry = entry?;
        let name = format!("{folder}{}", entry.file_name().to_string_lossy());
        if names.len() > NAMES_MAX {
            break;
        }
        if entry.file_type()?.is_dir() {
            let inner = format!("{name}/");
            if (inner > listing.after || listing.after.starts_with(&inner)) && !listing.is_past(&inner) {
                collect(root, &inner, listing, names)?;
            }
        } else if listing.includes(&name) {
            names.push(name);
        }
    }
    Ok(())
}

/// Best effort: whoever restores may only be allowed to read.
fn remove_abandoned(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let age = entry.metadata().and_then(|metadata| metadata.modified()).ok().and_then(|at| at.elapsed().ok());
        if age.is_some_and(|age| age > UNFINISHED_AGE_MAX) {
            fs::remove_file(entry.path()).ok();
        }
    }
}
