//! Reads the pictures and the archive of a repository. A file has the same tag in every history, so a copy in another
//! history can stand in for one that is damaged.

use std::collections::BTreeMap;

use futures_util::{Stream, StreamExt as _};
use raft::FileHash;

use crate::names::{self, ShippedFile};
use crate::store::Listing;
use crate::{Error, Repository};

const FILES_AT_ONCE: usize = 8;

pub struct FileReader<'a> {
    repository: &'a Repository,
    /// The names of the copies, by their tag.
    copies: BTreeMap<String, Vec<String>>,
}

impl Repository {
    pub async fn files_of_all_histories(&self) -> Result<FileReader<'_>, Error> {
        self.file_reader(Listing::of(format!("{}/", names::FILES))).await
    }

    pub(crate) async fn files_of(&self, history: &str) -> Result<FileReader<'_>, Error> {
        self.file_reader(names::all(names::FILES, history)).await
    }

    async fn file_reader(&self, listing: Listing) -> Result<FileReader<'_>, Error> {
        let mut copies = BTreeMap::<String, Vec<String>>::new();
        for name in self.store.list(listing).await? {
            if let Some(file) = ShippedFile::parse(&name) {
                copies.entry(file.tag).or_default().push(name);
            }
        }
        Ok(FileReader { repository: self, copies })
    }
}

impl FileReader<'_> {
    /// The names of a file's copies, sound or not.
    pub(crate) fn names(&self, hash: &FileHash) -> &[String] {
        self.copies.get(&self.repository.file_tag(hash)).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn len(&self) -> usize {
        self.copies.len()
    }

    /// `None` if there is no sound copy.
    pub(crate) async fn read(&self, hash: FileHash) -> Result<Option<Vec<u8>>, Error> {
        for name in self.names(&hash).iter().rev() {
            match self.repository.get(name).await {
                Err(Error::Damaged(_)) => {}
                read => return read.map(Some),
            }
        }
        Ok(None)
    }

    /// Reads several files at once, in any order.
    pub(crate) fn read_all(
        &self,
        hashes: Vec<FileHash>,
    ) -> impl Stream<Item = Result<(FileHash, Option<Vec<u8>>), Error>> + Unpin {
        let read = move |hash| async move { Ok((hash, self.read(hash).await?)) };
        futures_util::stream::iter(hashes).map(read).buffer_unordered(FILES_AT_ONCE)
    }

    /// Those of the files that have no sound copy. `on_read` gets the number of files that have been read.
    pub async fn unreadable(&self, hashes: Vec<FileHash>, on_read: impl Fn(usize)) -> Result<Vec<FileHash>, Error> {
        let (mut reads, mut unreadable) = (self.read_all(hashes).enumerate(), Vec::new());
        while let Some((nth, read)) = reads.next().await {
            let (hash, bytes) = read?;
            unreadable.extend(bytes.is_none().then_some(hash));
            on_read(nth + 1);
        }
        Ok(unreadable)
    }
}
