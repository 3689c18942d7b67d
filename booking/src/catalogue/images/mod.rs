//! Images of events, organizations and venues, each in several widths. The files are stored outside the log, on every
//! node, under their SHA-256. `api` decodes and resizes them, and `raft` replicates them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{AddImage, text};
use crate::ids::{ImageId, OrganizationId};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::files::FileSet;
use crate::store::quota::QuotaCounter;
use crate::store::table::{Index, Table, owner};
use crate::{Added, limits};

pub(crate) mod style;

pub use style::{Focus, ImageStyle};

/// An image in one width.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ImageFile {
    /// The SHA-256 of the file.
    pub hash: [u8; 32],
    /// In pixels.
    pub width: u16,
    /// In pixels.
    pub height: u16,
    pub bytes: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Image {
    pub id: ImageId,
    pub organization: OrganizationId,
    /// The image as JPEG in several widths, narrowest first.
    pub files: Vec<ImageFile>,
    /// The average colour (RGB), shown as a placeholder while the image loads.
    pub color: [u8; 3],
    /// The number of references from events, organizations and venues.
    pub uses: u32,
    /// When the image lost its last reference, or was added; `None` while the image is in use. The image is purged
    /// [`limits::UNUSED_IMAGE_KEPT_MS`] after this time.
    pub unused_since_ms: Option<u64>,
    pub created_at_ms: u64,
    /// How pages display the image; `None` until its colours have been analysed.
    pub style: Added<ImageStyle, 9>,
    /// A PNG that keeps the transparency of a logo, which the other files have on white.
    pub transparent: Added<ImageFile, 11>,
}

impl Image {
    fn purge_at_ms(&self) -> Option<u64> {
        self.unused_since_ms.map(|since| since.saturating_add(limits::UNUSED_IMAGE_KEPT_MS))
    }
}

/// A reference to an image from an event, organization or venue.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct EventImage {
    pub image: ImageId,
    pub alt: Box<str>,
}

pub(crate) fn add(state: &mut State, cx: &mut Context, c: &AddImage) -> Result<Arc<Image>, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    text::count("files", c.files.len(), 1, limits::FILES_PER_IMAGE_MAX)?;
    if !c.files.windows(2).all(|pair| matches!(pair, [a, b] if a.width < b.width)) {
        return Err(Violation::ImageWidthsNotAscending.into());
    }
    if state.images.all.contains(&c.id) {
        return Err(Conflict::ImageIdTaken.into());
    }
    state.images.all.index().quota.check_room::<Image>(c.organization, 1)?;
    let image = Arc::new(Image {
        id: c.id,
        organization: c.organization,
        files: c.files.clone(),
        color: c.color,
        uses: 0,
        unused_since_ms: Some(cx.now_ms),
        created_at_ms: cx.now_ms,
        style: Added(None),
        transparent: c.transparent,
    });
    state.images.all.insert(&mut cx.journal, c.id, image.clone());
    cx.changes.push(Change::ImageAdded(c.id));
    Ok(image)
}

/// Checks the number of images, that each belongs to the organization, and the length of each alt text.
pub(crate) fn check(state: &State, organization: OrganizationId, images: &[EventImage]) -> Result<(), Rejection> {
    text::count("images", images.len(), 0, limits::IMAGES_PER_EVENT_MAX)?;
    images.iter().try_for_each(|reference| check_one(state, organization, reference))
}

/// Checks that an image belongs to the organization, and the length of its alt text.
pub(crate) fn check_one(state: &State, organization: OrganizationId, reference: &EventImage) -> Result<(), Rejection> {
    text::at_most("images.alt", &reference.alt, limits::NAME_CHARS_MAX * 2)?;
    let image = state.images.all.get(&reference.image).filter(|image| image.organization == organization);
    image.map(|_| ()).ok_or(Rejection::NotFound(Resource::Image))
}

/// Updates the reference counts when `now` replaces `before`. New references are counted first, so that an image in
/// both lists never becomes unused.
pub(crate) fn update_uses(state: &mut State, cx: &mut Context, before: &[EventImage], now: &[EventImage]) {
    for reference in now {
        change_uses(state, cx, reference.image, |uses| uses.saturating_add(1));
    }
    for reference in before {
        change_uses(state, cx, reference.image, |uses| uses.saturating_sub(1));
    }
}

fn change_uses(state: &mut State, cx: &mut Context, id: ImageId, change: impl FnOnce(u32) -> u32) {
    let now_ms = cx.now_ms;
    state.images.all.update(&mut cx.journal, id, |image| {
        image.uses = change(image.uses);
        image.unused_since_ms = (image.uses == 0).then_some(now_ms);
    });
}

/// Removes images that have been unused for [`limits::UNUSED_IMAGE_KEPT_MS`], a bounded number per call.
pub(crate) fn purge_unused(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::PURGED_PER_PROPOSAL_MAX {
        let due = state.images.all.index().unused.first().and_then(|(&(at, id), ())| (at <= cx.now_ms).then_some(id));
        let Some(image) = due.and_then(|id| state.images.all.remove(&mut cx.journal, id)) else { return };

        cx.changes.push(Change::ImagePurged(image.id));
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Images {
    all: Table<Image, ImageIndex>,
}

owner!(Images { all: Image });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ImageIndex {
    quota: QuotaCounter,
    /// Unused images, keyed by when they are purged, in ms.
    unused: ChunkMap<(u64, ImageId), ()>,
    files: FileSet,
}

impl Index<Image> for ImageIndex {
    type Entry = Arc<Image>;

    fn entry(_: ImageId, image: &Arc<Image>) -> Arc<Image> {
        image.clone()
    }

    fn set(&mut self, image: &Arc<Image>, is_present: bool) {
        self.quota.adjust(image.organization, is_present);
        if let Some(at_ms) = image.purge_at_ms() {
            self.unused.set((at_ms, image.id), (), is_present);
        }
        for ImageFile { hash, .. } in image.files.iter().chain(&*image.transparent) {
            self.files.set(hash, is_present);
        }
    }
}

impl State {
    pub fn image(&self, id: ImageId) -> Option<&Arc<Image>> {
        self.images.all.get(&id)
    }

    /// All images, oldest first.
    pub fn images(&self) -> impl DoubleEndedIterator<Item = &Arc<Image>> {
        self.images.all.iter().map(|(_, image)| image)
    }

    pub fn image_files(&self) -> &FileSet {
        &self.images.all.index().files
    }
}
