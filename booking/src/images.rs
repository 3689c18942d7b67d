//! Pictures of events, organizations and venues, each in several widths. Their bytes lie beside the log, on every node, named by their SHA-256.
//! Deliberately not here: reading and resizing pictures (`api`), and how nodes come by the bytes (`raft`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::change::Change;
use crate::command::AddImage;
use crate::ids::{ImageId, OrganizationId};
use crate::rejection::{Conflict, Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::store::census::Census;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits, text};

pub(crate) mod looks;

pub use looks::{Focus, ImageLook};

/// One width of a picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ImageFile {
    /// SHA-256 of its bytes, a JPEG.
    pub hash: [u8; 32],
    /// In pixels.
    pub width: u16,
    /// In pixels.
    pub height: u16,
    /// Its length.
    pub bytes: u32,
}

/// A picture.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Image {
    /// Its id.
    pub id: ImageId,
    /// Whose it is.
    pub organization: OrganizationId,
    /// The same picture, the narrowest first.
    pub files: Vec<ImageFile>,
    /// Its mean colour, red, green and blue: shown until it is loaded.
    pub color: [u8; 3],
    /// How many times events, organizations and venues show it.
    pub uses: u32,
    /// Since when, in ms, none does; it is forgotten [`limits::UNUSED_IMAGE_KEPT_MS`] later.
    pub unused_since_ms: Option<u64>,
    /// Made at, in ms.
    pub created_at_ms: u64,
    /// How pages show it; missing until its colours have been analysed.
    pub look: Added<ImageLook, 9>,
}

impl Image {
    fn forgotten_at_ms(&self) -> Option<u64> {
        self.unused_since_ms.map(|since| since.saturating_add(limits::UNUSED_IMAGE_KEPT_MS))
    }
}

/// A picture as an event or an organization shows it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct EventImage {
    /// Which.
    pub image: ImageId,
    /// What is to be seen, for whoever cannot see it.
    pub alt: Box<str>,
}

pub(crate) fn add(state: &mut State, cx: &mut Context, c: &AddImage) -> Result<Arc<Image>, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Thing::Organization));
    }
    text::count("files", c.files.len(), 1, limits::FILES_PER_IMAGE_MAX)?;
    if !c.files.windows(2).all(|pair| matches!(pair, [a, b] if a.width < b.width)) {
        return Err(Violation::ImageWidths.into());
    }
    if state.images.all.contains(&c.id) {
        return Err(Conflict::ImageIdTaken.into());
    }
    state.images.all.index().census.room_for::<Image>(c.organization, 1)?;
    let image = Arc::new(Image {
        id: c.id,
        organization: c.organization,
        files: c.files.clone(),
        color: c.color,
        uses: 0,
        unused_since_ms: Some(cx.now_ms),
        created_at_ms: cx.now_ms,
        look: Added(None),
    });
    state.images.all.insert(&mut cx.journal, c.id, image.clone());
    cx.changes.push(Change::ImageAdded(c.id));
    Ok(image)
}

/// Refuses pictures that are not there, too many of them, and descriptions without bounds.
pub(crate) fn check(state: &State, organization: OrganizationId, images: &[EventImage]) -> Result<(), Rejection> {
    text::count("images", images.len(), 0, limits::IMAGES_PER_EVENT_MAX)?;
    images.iter().try_for_each(|shown| check_one(state, organization, shown))
}

/// The same of one picture.
pub(crate) fn check_one(state: &State, organization: OrganizationId, shown: &EventImage) -> Result<(), Rejection> {
    text::at_most("images.alt", &shown.alt, limits::NAME_CHARS_MAX * 2)?;
    let image = state.images.all.get(&shown.image).filter(|image| image.organization == organization);
    image.map(|_| ()).ok_or(Rejection::NotFound(Thing::Image))
}

/// Counts what an event or an organization shows now instead of before. Those now shown are counted first: what stays is never unused.
pub(crate) fn shown(state: &mut State, cx: &mut Context, before: &[EventImage], now: &[EventImage]) {
    for shown in now {
        count(state, cx, shown.image, |uses| uses.saturating_add(1));
    }
    for shown in before {
        count(state, cx, shown.image, |uses| uses.saturating_sub(1));
    }
}

fn count(state: &mut State, cx: &mut Context, id: ImageId, change: impl FnOnce(u32) -> u32) {
    let now_ms = cx.now_ms;
    state.images.all.update(&mut cx.journal, id, |image| {
        image.uses = change(image.uses);
        image.unused_since_ms = (image.uses == 0).then_some(now_ms);
    });
}

/// Forgets pictures that nothing has shown for long, a bounded number at a time.
pub(crate) fn forget_unused(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let due = state.images.all.index().unused.first().and_then(|(&(at, id), ())| (at <= cx.now_ms).then_some(id));
        let Some(image) = due.and_then(|id| state.images.all.remove(&mut cx.journal, id)) else { return };

        cx.changes.push(Change::ImageForgotten(image.id));
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Images {
    all: Table<Image, ImageIndex>,
}

owner!(Images { all: Image });

/// What pictures are found and counted by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ImageIndex {
    census: Census,
    /// By when they are forgotten, in ms.
    unused: ChunkMap<(u64, ImageId), ()>,
    /// How many pictures have a file, by its SHA-256.
    files: ChunkMap<[u8; 32], u32>,
    files_digest: u128,
}

impl Index<Image> for ImageIndex {
    type Entry = Arc<Image>;

    fn entry(_: ImageId, image: &Arc<Image>) -> Arc<Image> {
        image.clone()
    }

    fn set(&mut self, image: &Arc<Image>, is_there: bool) {
        self.census.count(image.organization, is_there);
        if let Some(at_ms) = image.forgotten_at_ms() {
            self.unused.set((at_ms, image.id), (), is_there);
        }
        for ImageFile { hash, .. } in &image.files {
            let was_there = self.files.contains(hash);
            self.files.count(*hash, is_there);
            match (was_there, self.files.contains(hash)) {
                (false, true) => self.files_digest = self.files_digest.wrapping_add(weight(hash)),
                (true, false) => self.files_digest = self.files_digest.wrapping_sub(weight(hash)),
                (true, true) | (false, false) => {}
            }
        }
    }
}

/// Reading.
impl State {
    /// A picture.
    pub fn image(&self, id: ImageId) -> Option<&Arc<Image>> {
        self.images.all.get(&id)
    }

    /// All pictures, the oldest first.
    pub fn images(&self) -> impl DoubleEndedIterator<Item = &Arc<Image>> {
        self.images.all.iter().map(|(_, image)| image)
    }

    /// Whether a picture has a file with this SHA-256.
    pub fn names_file(&self, hash: &[u8; 32]) -> bool {
        self.images.all.index().files.contains(hash)
    }

    /// The SHA-256 of every file of every picture.
    pub fn files(&self) -> impl Iterator<Item = [u8; 32]> {
        self.images.all.index().files.iter().map(|(hash, _)| *hash)
    }

    /// Another one whenever [`State::files`] are others, and equal when they are.
    pub fn files_digest(&self) -> u128 {
        self.images.all.index().files_digest
    }
}

/// A hash's part in the sum over all: they are random already.
fn weight(hash: &[u8; 32]) -> u128 {
    hash.first_chunk().map_or(0, |bytes| u128::from_le_bytes(*bytes))
}
