//! The sled cache of the state, which lets a node start quickly and which an operator's tools can inspect. No
//! acknowledgement waits for it, it is never the only copy, and it is verified before use.
//!
//! Step 7 of the crash-safety argument: sled 0.34 may lose flushed data and come back empty, older or mixed, or it may
//! panic. So each stored part has a checksum, the marker has a fingerprint of all parts, and opening scans everything
//! while catching panics. On any doubt, the folder is moved aside and a new one is created. The caller keeps the cache
//! at or below the log's durable index, so an older cache is harmless.
//!
//! All calls block, so give the store its own thread.

#[cfg(feature = "fuzz")]
pub(crate) mod fuzz;
mod parts;

use std::fs::{self, File};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use std::{io, thread};

use sled::transaction::{ConflictableTransactionError, TransactionError, TransactionalTree};

use crate::error::Error;
use crate::fields::{FieldReader, put_length_prefixed};
use crate::log::LogId;
use parts::{KEY_BYTES_MAX, PART_BYTES, Part, Totals};

/// The key of the marker. The keys of parts begin with 1.
const MARKER_KEY: [u8; 1] = [0];
const FORMAT: u32 = 1;
/// The size of sled's page cache. sled uses several times as much memory as this.
const CACHE_BYTES: u64 = 32 << 20;
/// sled frees pages only in its periodic flush, so that stays enabled, at a slow rate.
const FLUSH_PERIOD_MS: u64 = 5000;
const SET_ASIDE_FOLDER: &str = "set-aside";
/// Attempts to get sled's file lock while an earlier store still holds it. They are `LOCK_PAUSE` apart, 10 s in total.
const LOCK_TRIES: u32 = 200;
const LOCK_PAUSE: Duration = Duration::from_millis(50);

/// Identifies the state that the cache holds.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CacheMarker {
    /// The last log entry whose changes the cache includes.
    pub applied: LogId,
    /// The state's digest at `applied`. The caller compares it with the digest of the loaded state.
    pub digest: u128,
    /// Opaque data of the caller, such as the membership.
    pub extra: Vec<u8>,
}

pub enum OpenedStore {
    /// A complete, verified cache, and its marker.
    Valid(StateStore, CacheMarker),
    /// There was no cache, so an empty one was created.
    Empty(StateStore),
    /// The cache failed verification. It was moved aside, and an empty one was created.
    Rebuilt {
        store: StateStore,
        /// What was wrong, for the operator.
        why: String,
    },
}

/// A key-value store on sled, with a marker that is written atomically with the changes. It may lose data in a crash,
/// which `open` detects.
pub struct StateStore {
    folder: PathBuf,
    inner: Mutex<Inner>,
}

struct Inner {
    db: Option<sled::Db>,
    /// Each rebuild gets its own folder, because sled may keep the old one open for a while.
    generation: u64,
    totals: Totals,
    has_marker: bool,
}

pub(crate) fn cache_error(message: impl std::fmt::Display) -> Error {
    Error::State(message.to_string())
}

/// Turns a panic into an error, because sled may panic on damaged files.
pub(crate) fn catch_sled_panic<T>(act: impl FnOnce() -> Result<T, Error>) -> Result<T, Error> {
    catch_unwind(AssertUnwindSafe(act)).unwrap_or_else(|panic| {
        let message = panic.downcast_ref::<&str>().copied().or(panic.downcast_ref::<String>().map(String::as_str));
        Err(cache_error(format!("sled panicked: {}", message.unwrap_or("no message"))))
    })
}

impl StateStore {
    /// Opens and fully verifies the cache in a folder, and replaces it with an empty one on any doubt. Fails only if
    /// the folder cannot be used at all, or an earlier store does not release its lock.
    pub fn open(folder: &Path) -> Result<OpenedStore, Error> {
        fs::create_dir_all(folder)?;
        let mut generations = generations(folder)?;
        let Some(newest) = generations.pop() else {
            return Ok(OpenedStore::Empty(Self::create(folder, 1)?));
        };
        for old in generations {
            fs::remove_dir_all(generation_path(folder, old))?;
        }
        let why = match catch_sled_panic(|| open_checked(&generation_path(folder, newest))) {
            Ok((db, Some((marker, totals)))) => {
                let inner = Inner { db: Some(db), generation: newest, totals, has_marker: true };
                return Ok(OpenedStore::Valid(Self { folder: folder.to_owned(), inner: Mutex::new(inner) }, marker));
            }
            // No marker: usually the node stopped in the middle of a rebuild. A power cut may also have emptied the
            // store, which sled does not survive well. Either way, start a new one.
            Ok((db, None)) => {
                discard(Some(db));
                tracing::info!("the copy of the state is incomplete and will be made again");
                "it has no mark".to_owned()
            }
            // The store is only locked and may be intact, so do not move it aside.
            Err(Error::Io(error)) if error.to_string().starts_with("could not acquire lock") => {
                return Err(error.into());
            }
            Err(error) => {
                tracing::warn!(why = %error, "the copy of the state is set aside and rebuilt");
                error.to_string()
            }
        };
        move_aside(folder, newest)?;
        Ok(OpenedStore::Rebuilt { store: Self::create(folder, newest + 1)?, why })
    }

    fn create(folder: &Path, generation: u64) -> Result<Self, Error> {
        let db = create_generation(folder, generation)?;
        let inner = Inner { db: Some(db), generation, totals: Totals::default(), has_marker: false };
        Ok(Self { folder: folder.to_owned(), inner: Mutex::new(inner) })
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Calls `visit` once for each key and value, in unspecified order. After an error, discard what was visited and
    /// call [`StateStore::set_aside`].
    pub fn scan(&self, visit: &mut dyn FnMut(&[u8], &[u8])) -> Result<(), Error> {
        let inner = self.lock();
        let db = inner.db()?;
        catch_sled_panic(|| scan(db, visit).map(|_| ()))
    }

    /// Atomically stores the changes and the marker. A value of `None` removes its key, and keys have at most 1 KiB.
    /// The caller must ensure that the log is durable up to the marker.
    pub fn write(&self, changes: &[(Vec<u8>, Option<Vec<u8>>)], marker: &CacheMarker) -> Result<(), Error> {
        self.lock().transact(changes, Some(marker))
    }

    /// Stores values without a marker, to fill an empty store in batches. The store is invalid until the last batch is
    /// stored with [`StateStore::write`].
    pub fn fill(&self, changes: &[(Vec<u8>, Option<Vec<u8>>)]) -> Result<(), Error> {
        let mut inner = self.lock();
        if inner.has_marker {
            return Err(cache_error("only a store without a mark can be filled"));
        }
        inner.transact(changes, None)
    }

    /// Makes the written data durable, as far as sled allows.
    pub fn checkpoint(&self) -> Result<(), Error> {
        let inner = self.lock();
        let db = inner.db()?;
        catch_sled_panic(|| db.flush().map_err(cache_error))?;
        // sled's own flush ends in sync_file_range, which neither flushes the disk's cache nor persists the file's
        // length.
        let path = generation_path(&self.folder, inner.generation);
        sync_all_below(&path)?;
        if fs::read_dir(path.join("blobs")).is_ok_and(|mut blobs| blobs.next().is_some()) {
            // Parts should be small enough to stay in sled's log. Blobs outside it do not survive power cuts.
            tracing::warn!("sled keeps values outside of its log");
        }
        Ok(())
    }

    /// Empties the store by creating a new one. A crash in the middle leaves no cache, which is always safe.
    pub fn clear(&self) -> Result<(), Error> {
        let mut inner = self.lock();
        let old = inner.generation;
        // This store is healthy, so close it before its files are deleted.
        let db = inner.db.take();
        catch_sled_panic(|| {
            drop(db);
            Ok(())
        })?;
        inner.renew(&self.folder)?;
        Ok(fs::remove_dir_all(generation_path(&self.folder, old))?)
    }

    /// Like [`StateStore::clear`], and also deletes the files that were set aside.
    pub fn wipe(&self) -> Result<(), Error> {
        self.clear()?;
        let aside = self.folder.join(SET_ASIDE_FOLDER);
        if aside.exists() {
            fs::remove_dir_all(aside)?;
        }
        Ok(File::open(&self.folder)?.sync_all()?)
    }

    /// Moves the current files aside for inspection, replacing any earlier set, and creates an empty store. Use it when
    /// the loaded state does not match the marker's digest, or a write has failed.
    pub fn set_aside(&self, why: &str) -> Result<(), Error> {
        tracing::warn!(why, "the copy of the state is set aside and rebuilt");
        let mut inner = self.lock();
        let old = inner.generation;
        inner.renew(&self.folder)?;
        move_aside(&self.folder, old)
    }

    /// The size of the store's files. sled's files grow slowly even with a bounded set of keys, so the caller should
    /// rebuild the store when they get too large.
    pub fn bytes_on_disk(&self) -> Result<u64, Error> {
        let generation = self.lock().generation;
        Ok(bytes_below(&generation_path(&self.folder, generation))?)
    }
}

impl Inner {
    fn db(&self) -> Result<&sled::Db, Error> {
        self.db.as_ref().ok_or_else(|| cache_error("the copy failed earlier and has not been rebuilt"))
    }

    fn transact(&mut self, changes: &[(Vec<u8>, Option<Vec<u8>>)], marker: Option<&CacheMarker>) -> Result<(), Error> {
        if changes.iter().any(|(key, _)| key.len() > KEY_BYTES_MAX) {
            return Err(cache_error("a key is longer than 1 KiB"));
        }
        let db = self.db()?;
        let outcome = catch_sled_panic(|| {
            db.transaction(|tree| {
                let mut totals = self.totals;
                for (key, value) in changes {
                    put(tree, key, value.as_deref(), &mut totals)?;
                }
                if let Some(marker) = marker {
                    tree.insert(&MARKER_KEY, encode_marker(marker, totals))?;
                }
                Ok(totals)
            })
            .map_err(|error| match error {
                TransactionError::Abort(error) => error,
                TransactionError::Storage(error) => cache_error(error),
            })
        });
        match outcome {
            Ok(totals) => {
                self.totals = totals;
                self.has_marker |= marker.is_some();
                Ok(())
            }
            Err(error) => {
                // sled's state is unknown after a failed transaction, so do not use it again.
                discard(self.db.take());
                Err(error)
            }
        }
    }

    fn renew(&mut self, folder: &Path) -> Result<(), Error> {
        discard(self.db.take());
        self.generation += 1;
        self.db = Some(create_generation(folder, self.generation)?);
        self.totals = Totals::default();
        self.has_marker = false;
        Ok(())
    }
}

type TransactionResult<T> = Result<T, ConflictableTransactionError<Error>>;

/// Removes the key's old parts, stores the new value's parts if there is a value, and updates `totals`.
fn put(tree: &TransactionalTree, key: &[u8], value: Option<&[u8]>, totals: &mut Totals) -> TransactionResult<()> {
    let mut old_parts = 1;
    let mut number = 0;
    while number < old_parts {
        let stored_key = parts::key(key, number);
        if let Some(old) = tree.remove(&*stored_key)? {
            let old_part = Part::read(&stored_key, &old)
                .ok_or_else(|| ConflictableTransactionError::Abort(cache_error("a value is damaged")))?;
            old_parts = old_part.count;
            totals.remove(&stored_key, &old);
        }
        number += 1;
    }
    let Some(value) = value else { return Ok(()) };
    let count = value.len().div_ceil(PART_BYTES).max(1);
    let Ok(count) = u16::try_from(count) else {
        return Err(ConflictableTransactionError::Abort(cache_error("a value is longer than 4 GiB")));
    };
    for number in 0..count {
        let start = usize::from(number) * PART_BYTES;
        let bytes = value.get(start..value.len().min(start + PART_BYTES)).unwrap_or_default();
        let stored_key = parts::key(key, number);
        let stored = Part { count, bytes }.encode(&stored_key);
        totals.add(&stored_key, &stored);
        tree.insert(&*stored_key, stored)?;
    }
    Ok(())
}

fn encode_marker(marker: &CacheMarker, totals: Totals) -> Vec<u8> {
    let mut body = FORMAT.to_le_bytes().to_vec();
    for number in [marker.applied.term, marker.applied.node, marker.applied.index] {
        body.extend_from_slice(&number.to_le_bytes());
    }
    body.extend_from_slice(&marker.digest.to_le_bytes());
    body.extend_from_slice(&totals.parts.to_le_bytes());
    body.extend_from_slice(&totals.fingerprint.to_le_bytes());
    put_length_prefixed(&mut body, &marker.extra);
    let mut bytes = crc32fast::hash(&body).to_le_bytes().to_vec();
    bytes.extend_from_slice(&body);
    bytes
}

fn read_marker(bytes: &[u8]) -> Option<(CacheMarker, Totals)> {
    let mut fields = FieldReader(bytes);
    if fields.u32()? != crc32fast::hash(fields.0) || fields.u32()? != FORMAT {
        return None;
    }
    let applied = LogId { term: fields.u64()?, node: fields.u64()?, index: fields.u64()? };
    let digest = fields.u128()?;
    let totals = Totals { parts: fields.u64()?, fingerprint: fields.u64()? };
    Some((CacheMarker { applied, digest, extra: fields.length_prefixed()?.to_vec() }, totals))
}

/// Reads and verifies every part, and joins the parts into values. Returns the totals of all parts.
fn scan(db: &sled::Db, visit: &mut dyn FnMut(&[u8], &[u8])) -> Result<Totals, Error> {
    let mut totals = Totals::default();
    let mut joined: Vec<u8> = Vec::new();
    // The parts of a value are adjacent and in order.
    let mut expected = 0;
    for item in db.range(&[1_u8][..]..) {
        let (stored_key, stored) = item.map_err(cache_error)?;
        totals.add(&stored_key, &stored);
        let part = Part::read(&stored_key, &stored).ok_or_else(|| cache_error("a value is damaged"))?;
        let (key, number) = parts::read_key(&stored_key).ok_or_else(|| cache_error("a key is damaged"))?;
        if number != expected {
            return Err(cache_error("part of a value is missing"));
        }
        if part.count == 1 {
            visit(key, part.bytes);
            continue;
        }
        joined.extend_from_slice(part.bytes);
        expected = number + 1;
        if expected == part.count {
            visit(key, &joined);
            joined.clear();
            expected = 0;
        }
    }
    if expected == 0 { Ok(totals) } else { Err(cache_error("part of a value is missing")) }
}

pub(crate) fn open_db(path: &Path, cache_bytes: u64) -> Result<sled::Db, Error> {
    let config = sled::Config::new()
        .path(path)
        .cache_capacity(cache_bytes)
        .mode(sled::Mode::HighThroughput)
        .flush_every_ms(Some(FLUSH_PERIOD_MS));
    let mut tries = 0;
    loop {
        match config.open() {
            Err(error) if tries < LOCK_TRIES && is_locked(&error) => {
                tries += 1;
                thread::sleep(LOCK_PAUSE);
            }
            Err(sled::Error::Io(error)) => return Err(Error::Io(error)),
            other => return other.map_err(cache_error),
        }
    }
}

/// Whether an earlier store on the same files still holds its lock, which sled releases some time after the store is
/// dropped. The data folder's own lock keeps other processes out.
fn is_locked(error: &sled::Error) -> bool {
    matches!(error, sled::Error::Io(error) if error.to_string().starts_with("could not acquire lock"))
}

/// Drops a suspect store on a separate thread, because sled waits for ever if one of its threads has panicked.
pub(crate) fn discard(db: Option<sled::Db>) {
    let dropping = thread::Builder::new().name("state-discard".to_owned()).spawn(move || drop(db));
    if let Err(error) = dropping {
        tracing::warn!(%error, "cannot start a thread to drop the copy of the state");
    }
}

/// Opens an existing store and verifies its contents against its marker. The marker and totals are `None` if the store
/// has no marker.
fn open_checked(path: &Path) -> Result<(sled::Db, Option<(CacheMarker, Totals)>), Error> {
    let db = open_db(path, CACHE_BYTES)?;
    match catch_sled_panic(|| check(&db)) {
        Ok(found) => Ok((db, found)),
        Err(error) => {
            discard(Some(db));
            Err(error)
        }
    }
}

fn check(db: &sled::Db) -> Result<Option<(CacheMarker, Totals)>, Error> {
    let Some(stored) = db.get(MARKER_KEY).map_err(cache_error)? else { return Ok(None) };
    let (marker, totals) = read_marker(&stored).ok_or_else(|| cache_error("its mark is damaged"))?;
    // Opening without an error proves nothing: power cuts have left stores with a mix of old and new data.
    if scan(db, &mut |_, _| {})? != totals {
        return Err(cache_error("its contents do not match its mark"));
    }
    Ok(Some((marker, totals)))
}

fn create_generation(folder: &Path, generation: u64) -> Result<sled::Db, Error> {
    let path = generation_path(folder, generation);
    if path.exists() {
        fs::remove_dir_all(&path)?;
    }
    let db = catch_sled_panic(|| open_db(&path, CACHE_BYTES))?;
    // Sync everything once now, including the configuration file, which sled never syncs later.
    if let Err(error) = sync_all_below(&path).and_then(|()| File::open(folder)?.sync_all()) {
        // sled syncs again when it is dropped, and panics if that fails too.
        discard(Some(db));
        return Err(error.into());
    }
    Ok(db)
}

fn generation_path(folder: &Path, generation: u64) -> PathBuf {
    folder.join(format!("copy-{generation:010}"))
}

/// The generation numbers of the existing folders, in ascending order.
fn generations(folder: &Path) -> io::Result<Vec<u64>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name();
        if let Some(number) = name.to_str().and_then(|name| name.strip_prefix("copy-")?.parse().ok()) {
            found.push(number);
        }
    }
    found.sort_unstable();
    Ok(found)
}

fn move_aside(folder: &Path, generation: u64) -> Result<(), Error> {
    let aside = folder.join(SET_ASIDE_FOLDER);
    if aside.exists() {
        fs::remove_dir_all(&aside)?;
    }
    fs::rename(generation_path(folder, generation), aside)?;
    File::open(folder)?.sync_all()?;
    Ok(())
}

fn sync_all_below(path: &Path) -> io::Result<()> {
    for entry in fs::read_dir(path)? {
        let entry = entry?;
        let synced = if entry.file_type()?.is_dir() {
            sync_all_below(&entry.path())
        } else {
            File::open(entry.path()).and_then(|file| file.sync_all())
        };
        match synced {
            // sled may delete its own files meanwhile.
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    File::open(path)?.sync_all()
}

fn bytes_below(path: &Path) -> io::Result<u64> {
    let mut bytes = 0;
    for entry in fs::read_dir(path)? {
        let entry = entry?;
        bytes += if entry.file_type()?.is_dir() { bytes_below(&entry.path())? } else { entry.metadata()?.len() };
    }
    Ok(bytes)
}
