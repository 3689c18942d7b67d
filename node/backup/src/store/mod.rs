//! Named objects in a folder or a bucket. An object is written whole or not at all, and every call has a time limit.

mod bucket;
mod folder;
mod retries;

use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::Duration;

use booking::operations::backups::BackupTarget;

use crate::Error;

/// No object is larger: a part of a snapshot, a picture, or a segment that ends with the largest log entry.
pub(crate) const OBJECT_BYTES_MAX: usize = 64 << 20;
/// A listing with more names is refused. It is several weeks of a segment every two seconds.
const NAMES_MAX: usize = 4_000_000;
/// A write gets this long, and more for its size. It is short so that a lost request is repeated soon.
const WRITE_TIMEOUT: Duration = Duration::from_secs(5);
const WRITE_BYTES_PER_S_MIN: u64 = 32 << 10;
const READ_TIMEOUT: Duration = Duration::from_mins(3);
/// For one page of a listing, a deletion, or the repository's header.
pub(crate) const SHORT_TIMEOUT: Duration = Duration::from_secs(10);

pub struct Store {
    backend: Backend,
    /// For messages.
    pub(crate) location: String,
}

enum Backend {
    Folder(folder::Folder),
    Bucket(Box<bucket::Bucket>),
}

/// Whether the target is a folder on the same file system as `data`. False if that cannot be found out.
pub async fn shares_file_system(target: &BackupTarget, data: &Path) -> bool {
    let BackupTarget::Folder(folder) = target else { return false };
    let (folder, data, device) =
        (Path::new(&**folder).to_owned(), data.to_owned(), |path| std::fs::metadata(path).ok());
    let compare = crate::blocking::run(move || Some(device(folder)?.dev() == device(data)?.dev()));
    matches!(tokio::time::timeout(SHORT_TIMEOUT, compare).await, Ok(Ok(Some(true))))
}

/// The names that a listing returns: those in `folder` that sort after `after` and before `before`.
#[derive(Debug, Clone, Default)]
pub(crate) struct Listing {
    /// Ends with a slash.
    pub(crate) folder: String,
    pub(crate) after: String,
    pub(crate) before: Option<String>,
}

impl Listing {
    pub(crate) fn of(folder: String) -> Self {
        Self { folder, ..Self::default() }
    }

    fn is_past(&self, name: &str) -> bool {
        self.before.as_deref().is_some_and(|before| name >= before)
    }

    fn includes(&self, name: &str) -> bool {
        name > self.after.as_str() && !self.is_past(name)
    }
}

impl Store {
    /// Checks the settings, but does not contact the target. A folder needs no `secret_access_key`.
    pub fn new(target: &BackupTarget, secret_access_key: &str) -> Result<Self, Error> {
        let backend = match target {
            BackupTarget::Folder(path) => Backend::Folder(folder::Folder::new(path)?),
            BackupTarget::Bucket(settings) => Backend::Bucket(bucket::Bucket::new(settings, secret_access_key)?.into()),
        };
        Ok(Self { backend, location: target.location() })
    }

    /// Repeats a bucket's failed requests for minutes instead of a moment, for work that would otherwise start again
    /// from nothing. `on_wait` gets a line about each pause.
    #[must_use]
    pub fn waiting_out_failures(mut self, on_wait: impl Fn(&str) + Send + Sync + 'static) -> Self {
        if let Backend::Bucket(bucket) = &mut self.backend {
            bucket.on_wait = Some(Box::new(on_wait));
        }
        self
    }

    pub(crate) fn is_bucket(&self) -> bool {
        matches!(self.backend, Backend::Bucket(_))
    }

    pub(crate) fn keeps_deleted_objects(&self) -> bool {
        matches!(&self.backend, Backend::Bucket(bucket) if bucket.is_versioned.load(Ordering::Relaxed))
    }

    pub(crate) async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<(), Error> {
        let timeout = WRITE_TIMEOUT + Duration::from_secs(bytes.len() as u64 / WRITE_BYTES_PER_S_MIN);
        match &self.backend {
            Backend::Folder(folder) => folder.put(name, bytes, timeout).await,
            Backend::Bucket(bucket) => bucket.put(name, &bytes, timeout).await,
        }
    }

    /// `None` if there is no such object.
    pub(crate) async fn get(&self, name: &str) -> Result<Option<Vec<u8>>, Error> {
        self.get_within(name, READ_TIMEOUT).await
    }

    pub(crate) async fn get_within(&self, name: &str, timeout: Duration) -> Result<Option<Vec<u8>>, Error> {
        match &self.backend {
            Backend::Folder(folder) => folder.get(name, timeout).await,
            Backend::Bucket(bucket) => bucket.get(name, timeout).await,
        }
    }

    /// Succeeds if there is no such object.
    pub(crate) async fn delete(&self, name: &str) -> Result<(), Error> {
        match &self.backend {
            Backend::Folder(folder) => folder.delete(name).await,
            Backend::Bucket(bucket) => bucket.delete(name).await,
        }
    }

    /// Full names, sorted.
    pub(crate) async fn list(&self, listing: Listing) -> Result<Vec<String>, Error> {
        let mut names = match &self.backend {
            Backend::Folder(folder) => folder.list(listing).await?,
            Backend::Bucket(bucket) => bucket.list(&listing).await?,
        };
        if names.len() > NAMES_MAX {
            return Err(Error::Target(format!("{} has more than {NAMES_MAX} objects to list", self.location)));
        }
        names.sort_unstable();
        Ok(names)
    }
}
