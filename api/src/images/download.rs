//! `/images/{file}`: a stored JPEG, its crop for link previews, or the same picture as WebP. Only the JPEG is stored
//! and replicated, because e-mails and PDFs need it. Each node derives the others on request and keeps them in memory.

use std::time::Duration;

use axum::body::Bytes;
use axum::extract::State as Shared;
use booking::images::Focus;
use sha2::{Digest, Sha256};

use crate::app::App;
use crate::hex::{hex, unhex};
use crate::problem::{Kind, Problem};
use crate::reading::{Id, Reading};
use crate::reply::Reply;

/// Files are named by their content: they never change.
const FOR_EVER: &str = "public, max-age=31536000, immutable";
/// How long a visitor waits for a conversion before getting the JPEG instead: about what WebP saves on a slow line.
const CONVERSION_WAIT: Duration = Duration::from_millis(500);

/// The name of a file: the hash of the stored JPEG, and the form in which it is wanted.
pub(crate) struct FileName {
    hash: [u8; 32],
    form: Form,
}

#[derive(Clone, Copy)]
enum Form {
    Stored,
    /// Cropped for link previews, with this point in view.
    Preview(Focus),
    Webp,
}

impl std::str::FromStr for FileName {
    type Err = &'static str;
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::read(text).ok_or("expected 64 hexadecimal digits and .jpg or .webp")
    }
}

impl FileName {
    fn read(text: &str) -> Option<Self> {
        if let Some(name) = text.strip_suffix(".webp") {
            return Some(Self { hash: unhex(name)?, form: Form::Webp });
        }
        let name = text.strip_suffix(".jpg")?;
        let Some((hash, at)) = name.split_once('-') else {
            return Some(Self { hash: unhex(name)?, form: Form::Stored });
        };
        let percent = |text: &str| text.parse().ok().filter(|percent: &u8| *percent <= 100);
        let (x, y) = at.split_once('-')?;
        Some(Self { hash: unhex(hash)?, form: Form::Preview(Focus { x: percent(x)?, y: percent(y)? }) })
    }

    /// Identifies this form of the file, in memory and as an entity tag.
    fn key(&self) -> [u8; 32] {
        let derived =
            |how: &[u8]| -> [u8; 32] { Sha256::new().chain_update(self.hash).chain_update(how).finalize().into() };
        match self.form {
            Form::Stored => self.hash,
            Form::Preview(Focus { x, y }) => derived(&[x, y]),
            Form::Webp => derived(b"webp"),
        }
    }
}

#[utoipa::path(get, path = "/images/{file}", tag = "Catalogue", summary = "Download an image",
    description = "File names come from an image's `files`. Anyone who knows one can download the file, even before \
        the event is published; names cannot be guessed. With `-X-Y` before `.jpg`, the image is cropped to 1.91:1 \
        for link previews, keeping the point at X and Y per cent in view. With `.webp` instead of `.jpg` you get a \
        smaller WebP, or the JPEG if the node is too busy to convert it.",
    responses((status = 200, description = "The image", content((Vec<u8> = "image/jpeg"), (Vec<u8> = "image/webp")))))]
pub(crate) async fn file(Shared(app): Shared<App>, Id(name): Id<FileName>, _: Reading) -> Result<Reply, Problem> {
    let key = name.key();
    let media_type = if matches!(name.form, Form::Webp) { "image/webp" } else { "image/jpeg" };
    let lasting = |file| Reply::bytes(media_type, file).tagged(format!("\"{}\"", hex(&key)), FOR_EVER);
    if let Some(file) = app.sent.find(&key) {
        return Ok(lasting(file));
    }
    let jpeg = bytes(&app, name.hash).await?;
    match name.form {
        Form::Stored => Ok(lasting(jpeg)),
        Form::Preview(Focus { x, y }) => {
            let part = app.pictures.read(move || pictures::preview(&jpeg, (x, y), raft::FILE_BYTES_MAX)).await?;
            let part = Bytes::from(part.map_err(|_| Kind::Internal.problem())?);
            app.sent.keep(key, &part);
            Ok(lasting(part))
        }
        Form::Webp => match tokio::time::timeout(CONVERSION_WAIT, convert(&app, key, jpeg.clone())).await {
            Ok(Some(file)) => Ok(lasting(file)),
            // Browsers go by the content, not the name. Nobody may cache this, so the next request gets the WebP.
            Ok(None) | Err(_) => Ok(Reply::bytes("image/jpeg", jpeg)),
        },
    }
}

/// Converts one file at a time, so that a crowd asking for the same poster costs one conversion and leaves room for
/// uploads. A conversion that has begun is kept even if nobody waits for it any more.
async fn convert(app: &App, key: [u8; 32], jpeg: Bytes) -> Option<Bytes> {
    let turn = app.converting.clone().lock_owned().await;
    if let Some(file) = app.sent.find(&key) {
        return Some(file);
    }
    let node = app.clone();
    let work = move || {
        let converted =
            pictures::to_webp(&jpeg).inspect_err(|error| tracing::warn!(%error, "cannot convert a picture"));
        let file = Bytes::from(converted.ok()?);
        node.sent.keep(key, &file);
        drop(turn);
        Some(file)
    };
    app.pictures.read(work).await.ok()?
}

/// The content of a stored file.
pub(crate) async fn bytes(app: &App, hash: [u8; 32]) -> Result<Bytes, Problem> {
    if let Some(bytes) = app.sent.find(&hash) {
        return Ok(bytes);
    }
    // A follower may not know yet what another node answered.
    app.must_find(|s| s.names_file(&hash).then_some(())).await?;
    let found = app.cluster.file(hash).await?;
    let bytes = found.ok_or_else(|| Kind::NodeBehind.detail("this node does not have the picture yet"))?;
    app.sent.keep(hash, &bytes);
    Ok(bytes)
}
