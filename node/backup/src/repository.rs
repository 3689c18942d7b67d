//! Reads and writes the objects of a repository, encrypted under its recovery key.

use std::collections::BTreeMap;
use std::fs::{File, OpenOptions};
use std::io::{Read as _, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;

use raft::{DetachedState, FileHash};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::blocking::{self, ScratchFile};
use crate::names::{self, LogSegment, ShippedFile, Snapshot};
use crate::segment::LogSegmentContent;
use crate::store::{Listing, SHORT_TIMEOUT, Store};
use crate::{Error, OnProgress, RecoveryKey};

/// The format of the repository, and the first byte of every encrypted object.
pub(crate) const FORMAT: u8 = 1;
/// Small enough to be sent again cheaply on a slow line, so that multipart uploads are not needed.
const PART_BYTES: u64 = 4 << 20;
/// One failed part must not discard all the others.
const PART_ATTEMPTS: u32 = 3;

#[derive(Serialize, Deserialize)]
struct Header {
    format: u32,
    #[serde(default)]
    key_id: String,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct Manifest {
    /// Random, so that two leaders who upload the same snapshot do not mix their parts.
    pub(crate) upload: String,
    pub(crate) parts: u32,
    pub(crate) bytes: u64,
    /// In hexadecimal.
    pub(crate) digest: String,
    /// The tags of the files that the state references.
    pub(crate) pictures: Vec<String>,
}

/// Without them, tickets, sessions and stored keys are worthless. Has no `Debug`, so that they cannot end up in a log.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterSecrets {
    pub newest: String,
    pub former: Vec<FormerSecret>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerSecret {
    pub secret: String,
    pub until_ms: u64,
}

pub struct Repository {
    pub(crate) store: Store,
    pub(crate) key: RecoveryKey,
}

impl Repository {
    /// Opens an existing repository. Fails if it was made with another key.
    pub async fn open(store: Store, key: RecoveryKey) -> Result<Self, Error> {
        let repository = Self { store, key };
        repository.check().await?;
        Ok(repository)
    }

    /// Opens the repository, or creates it if there is none, and tries everything that shipping and pruning do. A
    /// repository without a snapshot is taken over, because a set-up that failed half-way leaves one with a key that
    /// nobody has.
    pub async fn create(store: Store, key: RecoveryKey) -> Result<Self, Error> {
        let repository = Self { store, key };
        repository.put_header_if_missing().await?;
        repository.probe().await?;
        Ok(repository)
    }

    pub(crate) async fn put_header_if_missing(&self) -> Result<(), Error> {
        if self.needs_header().await? {
            self.store.put(names::HEADER, to_json(&Header { format: FORMAT.into(), key_id: self.key_id() })?).await?;
        }
        Ok(())
    }

    /// Whether the bucket has kept a deleted object as an old version. [`Self::create`] deletes one.
    pub fn keeps_deleted_objects(&self) -> bool {
        self.store.keeps_deleted_objects()
    }

    /// Fails where [`Self::create`] would, but leaves no object behind.
    pub async fn try_target(store: Store, key: RecoveryKey) -> Result<(), Error> {
        let repository = Self { store, key };
        repository.needs_header().await?;
        repository.probe().await
    }

    /// Fails if the target has snapshots under another key.
    async fn needs_header(&self) -> Result<bool, Error> {
        match self.check().await {
            Err(error @ (Error::NoRepository(_) | Error::WrongKey(_))) => {
                if let Some(name) = self.store.list(Listing::of(format!("{}/", names::SNAPSHOTS))).await?.first() {
                    // If only the header is lost, the right key still opens the rest.
                    let is_ours = matches!(error, Error::NoRepository(_)) && self.get(name).await.is_ok();
                    is_ours.then_some(()).ok_or_else(|| Error::WrongKey(self.store.location.clone()))?;
                }
                Ok(true)
            }
            other => other.map(|()| false),
        }
    }

    async fn probe(&self) -> Result<(), Error> {
        let probe = format!("{}/{}", names::PROBES, hex::encode(blocking::random::<8>()?));
        self.put(&probe, b"probe".to_vec()).await?;
        self.get(&probe).await?;
        let is_listed = self.store.list(Listing::of(format!("{}/", names::PROBES))).await?.contains(&probe);
        self.store.delete(&probe).await?;
        let unlisted =
            || Error::Target(format!("{} does not list an object that was just written", self.store.location));
        is_listed.then_some(()).ok_or_else(unlisted)
    }

    fn key_id(&self) -> String {
        self.key.tag("key id", b"")
    }

    /// Checks that the repository is there, in a known format and under this key.
    pub(crate) async fn check(&self) -> Result<(), Error> {
        let location = || self.store.location.clone();
        let bytes = self.store.get_within(names::HEADER, SHORT_TIMEOUT).await?;
        let header: Header = from_json(names::HEADER, &bytes.ok_or_else(|| Error::NoRepository(location()))?)?;
        if header.format != u32::from(FORMAT) {
            return Err(Error::NewerFormat(header.format));
        }
        if header.key_id == self.key_id() { Ok(()) } else { Err(Error::WrongKey(location())) }
    }

    pub(crate) async fn put(&self, name: &str, content: Vec<u8>) -> Result<(), Error> {
        let (key, owned_name) = (self.key.clone(), name.to_owned());
        let sealed = blocking::run(move || key.seal(&owned_name, content)).await??;
        self.store.put(name, sealed).await
    }

    pub(crate) async fn get(&self, name: &str) -> Result<Vec<u8>, Error> {
        let sealed = self.store.get(name).await?.ok_or_else(|| Error::Damaged(format!("{name} is missing")))?;
        let (key, name) = (self.key.clone(), name.to_owned());
        blocking::run(move || key.open(&name, sealed)).await?
    }

    pub fn location(&self) -> &str {
        &self.store.location
    }

    /// The complete snapshots of every history, oldest first.
    pub(crate) async fn snapshots(&self) -> Result<BTreeMap<String, Vec<Snapshot>>, Error> {
        let mut all = BTreeMap::<String, Vec<Snapshot>>::new();
        for name in self.store.list(Listing::of(format!("{}/", names::SNAPSHOTS))).await? {
            if let Some((history, snapshot)) = names::history_of(&name).zip(Snapshot::parse(&name)) {
                all.entry(history.to_owned()).or_default().push(snapshot);
            }
        }
        Ok(all)
    }

    pub(crate) async fn manifest(&self, history: &str, snapshot: Snapshot) -> Result<Manifest, Error> {
        let name = snapshot.name(history);
        from_json(&name, &self.get(&name).await?)
    }

    /// Returns the snapshot and its size. `scratch` needs room for it.
    pub(crate) async fn put_snapshot(
        &self,
        history: &str,
        state: DetachedState,
        scratch: &Path,
    ) -> Result<(Snapshot, u64), Error> {
        let snapshot = Snapshot { index: state.index(), at_ms: state.state().now_ms() };
        let mut manifest = Manifest {
            upload: hex::encode(blocking::random::<8>()?),
            parts: 0,
            bytes: 0,
            digest: digest_text(&state),
            pictures: state.state().files().map(|hash| self.file_tag(&hash)).collect(),
        };
        let scratch = ScratchFile::new(scratch)?;
        // The open file stays readable once its name is gone, so nothing is left behind whatever happens next.
        let mut file = blocking::run(move || state.write(&scratch.0).and_then(|()| File::open(&scratch.0))).await??;
        loop {
            let (part, rest) = blocking::run(move || {
                let mut part = Vec::new();
                (&file).take(PART_BYTES).read_to_end(&mut part).map(|_| (part, file))
            })
            .await??;
            if part.is_empty() {
                break;
            }
            self.put_part(&snapshot.part(history, &manifest.upload, manifest.parts), &part).await?;
            (file, manifest.parts, manifest.bytes) = (rest, manifest.parts + 1, manifest.bytes + part.len() as u64);
        }
        self.put(&snapshot.name(history), to_json(&manifest)?).await?;
        Ok((snapshot, manifest.bytes))
    }

    async fn put_part(&self, name: &str, part: &[u8]) -> Result<(), Error> {
        for _ in 1..PART_ATTEMPTS {
            if self.put(name, part.to_vec()).await.is_ok() {
                return Ok(());
            }
        }
        self.put(name, part.to_vec()).await
    }

    /// Downloads a snapshot into `scratch` and loads it. Blocks.
    pub(crate) async fn load_snapshot(
        &self,
        history: &str,
        snapshot: Snapshot,
        scratch: &Path,
        progress: OnProgress<'_>,
    ) -> Result<DetachedState, Error> {
        let manifest = self.manifest(history, snapshot).await?;
        let scratch = ScratchFile::new(scratch)?;
        let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&scratch.0)?;
        for number in 0..manifest.parts {
            let at = client::timestamp(snapshot.at_ms);
            progress(&format!("reading the snapshot of {at}: part {} of {}", number + 1, manifest.parts));
            file.write_all(&self.get(&snapshot.part(history, &manifest.upload, number)).await?)?;
        }
        // The parts are authentic, so a failure here is this program's: usually it is older than the backup.
        Ok(DetachedState::load(&scratch.0)?)
    }

    /// The segments that end after an index, by their last index.
    pub(crate) async fn log_segments_after(&self, history: &str, index: u64) -> Result<Vec<LogSegment>, Error> {
        let listing = Listing { after: LogSegment::bound(history, index + 1), ..names::all(names::LOG, history) };
        Ok(self.store.list(listing).await?.iter().filter_map(|name| LogSegment::parse(name)).collect())
    }

    pub(crate) async fn put_log_segment(
        &self,
        history: &str,
        name: LogSegment,
        content: LogSegmentContent,
    ) -> Result<(), Error> {
        self.put(&name.name(history), blocking::run(move || content.encode()).await?).await
    }

    pub(crate) async fn segment(&self, history: &str, segment: LogSegment) -> Result<LogSegmentContent, Error> {
        let name = segment.name(history);
        let bytes = self.get(&name).await?;
        let content = blocking::run(move || LogSegmentContent::decode(&bytes)).await?;
        content.ok_or_else(|| Error::Damaged(format!("{name} cannot be read")))
    }

    pub(crate) fn file_tag(&self, hash: &FileHash) -> String {
        self.key.tag("picture", hash)
    }

    /// The files of a history, by their tags.
    pub(crate) async fn files(&self, history: &str) -> Result<BTreeMap<String, ShippedFile>, Error> {
        let names = self.store.list(names::all(names::FILES, history)).await?;
        Ok(names.iter().filter_map(|name| ShippedFile::parse(name)).map(|file| (file.tag.clone(), file)).collect())
    }

    /// The cluster secrets at a log index; `None` if none have been shipped.
    pub(crate) async fn secrets(&self, history: &str, index: u64) -> Result<Option<ClusterSecrets>, Error> {
        let listed = self.store.list(names::all(names::SECRETS, history)).await?;
        let all = || listed.iter().filter_map(|name| Some((name, names::numbers::<1>(name)?)));
        let Some((name, _)) = all().rfind(|(_, [from])| *from <= index).or_else(|| all().next()) else {
            return Ok(None);
        };
        from_json(name, &self.get(name).await?).map(Some)
    }

    pub(crate) async fn put_secrets(&self, history: &str, index: u64, secrets: &ClusterSecrets) -> Result<(), Error> {
        self.put(&names::at_index(names::SECRETS, history, index), to_json(secrets)?).await
    }
}

pub(crate) fn digest_text(state: &DetachedState) -> String {
    format!("{:032x}", state.state().digest())
}

pub(crate) fn to_json(value: &impl Serialize) -> Result<Vec<u8>, Error> {
    Ok(serde_json::to_vec(value).map_err(std::io::Error::other)?)
}

pub(crate) fn from_json<T: DeserializeOwned>(name: &str, bytes: &[u8]) -> Result<T, Error> {
    serde_json::from_slice(bytes).map_err(|_| Error::Damaged(format!("{name} cannot be read")))
}
