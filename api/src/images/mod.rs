//! `/api/v1/images`: pictures of events, which are uploaded and listed. The crate `pictures` processes them, `download`
//! serves their files, and `looks` has their colours and focus. Which picture an event shows is part of the event.

pub(crate) mod download;
pub(crate) mod looks;
pub(crate) mod sent;

pub(crate) use download::bytes;
pub(crate) use sent::Sent;

use axum::body::Bytes;
use axum::extract::State as Shared;
use booking::State;
use booking::command::AddImage;
use booking::ids::{ImageId, OrganizationId};
use booking::images::{EventImage, Focus, Image, ImageFile, ImageLook};
use serde::de::IgnoredAny;
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use crate::action::LargeAction;
use crate::app::App;
use crate::hex::hex;
use crate::lists::{ListQuery, Page, Sorted, page};
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::{Consistency, Id, Reading, fresh};
use crate::reply::Reply;
use crate::time::Time;

use looks::{ColorsJson, FocusJson};

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct FileJson {
    /// Path on every node; the content never changes.
    url: String,
    /// In pixels.
    width: u16,
    /// In pixels.
    height: u16,
    bytes: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Image)]
pub(crate) struct ImageJson {
    #[schema(value_type = String)]
    id: ImageId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    /// Width of the widest file, in pixels.
    width: u16,
    /// Height of the widest file, in pixels.
    height: u16,
    /// Average colour, `#rrggbb`, to show while it loads.
    color: String,
    /// Colours for pages about it. Unknown for images uploaded to older versions, until you set their `focus`.
    #[serde(skip_serializing_if = "Option::is_none")]
    colors: Option<ColorsJson>,
    focus: FocusJson,
    /// Narrowest first.
    files: Vec<FileJson>,
    /// How many events and organizations use it. Unused images are deleted after a day.
    uses: u32,
    created_at: Time,
}

fn files(image: &Image) -> Vec<FileJson> {
    let file = |f: &ImageFile| FileJson {
        url: format!("/images/{}.jpg", hex(&f.hash)),
        width: f.width,
        height: f.height,
        bytes: f.bytes,
    };
    image.files.iter().map(file).collect()
}

fn color(image: &Image) -> String {
    format!("#{}", hex(&image.color))
}

fn focus(look: Option<&ImageLook>) -> Focus {
    look.map(|look| look.focus).unwrap_or_default()
}

fn view(image: &Image, look: Option<&ImageLook>) -> ImageJson {
    let widest = image.files.last();
    ImageJson {
        id: image.id,
        organization: image.organization,
        width: widest.map_or(0, |f| f.width),
        height: widest.map_or(0, |f| f.height),
        color: color(image),
        colors: look.copied().map(ColorsJson::of),
        focus: FocusJson::of(focus(look)),
        files: files(image),
        uses: image.uses,
        created_at: Time(image.created_at_ms),
    }
}

/// Takes whatever it is and forgets it: what was read may be sent back.
fn ignored<'de, D: Deserializer<'de>, T: Default>(d: D) -> Result<T, D::Error> {
    IgnoredAny::deserialize(d).map(|_| T::default())
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = EventImage)]
pub(crate) struct ShownBody {
    /// ID of an uploaded image.
    #[schema(value_type = String)]
    image: ImageId,
    /// Text alternative for people who cannot see the image.
    #[serde(default)]
    #[schema(value_type = String, max_length = 400)]
    alt: Box<str>,
    /// Average colour, `#rrggbb`. Only in responses.
    #[serde(default, deserialize_with = "ignored", skip_serializing_if = "String::is_empty")]
    #[schema(read_only)]
    color: String,
    /// Colours for pages about the event, if known. Only in responses.
    #[serde(default, deserialize_with = "ignored", skip_serializing_if = "Option::is_none")]
    #[schema(read_only)]
    colors: Option<ColorsJson>,
    /// What stays in view when the image is cropped; by default the centre. Only in responses.
    #[serde(default, deserialize_with = "ignored", skip_serializing_if = "Option::is_none")]
    #[schema(read_only)]
    focus: Option<FocusJson>,
    /// Narrowest first. Only in responses.
    #[serde(default, deserialize_with = "ignored", skip_serializing_if = "Vec::is_empty")]
    #[schema(read_only)]
    files: Vec<FileJson>,
}

/// Path of the widest file of a picture that an event shows; none if this node does not know the picture (yet).
pub(crate) fn widest(shown: &EventImage, state: &State) -> Option<String> {
    state.image(shown.image).and_then(|image| files(image).pop()).map(|file| file.url)
}

/// Paths and widths of a picture that an event shows, the narrowest first; none if this node does not know the picture (yet).
pub(crate) fn widths(shown: &EventImage, state: &State) -> Vec<(String, u16)> {
    let files = state.image(shown.image).map_or_else(Vec::new, |image| files(image));
    files.into_iter().map(|file| (file.url, file.width)).collect()
}

/// Path of the part of a picture that previews of links show; none if this node does not know the picture (yet).
pub(crate) fn preview(shown: &EventImage, state: &State) -> Option<String> {
    let hash = state.image(shown.image)?.files.last()?.hash;
    let Focus { x, y } = focus(state.image_look(shown.image));
    Some(format!("/images/{}-{x}-{y}.jpg", hex(&hash)))
}

/// For the entity tag of an answer with these pictures, which may be shown otherwise without being others; none for most.
pub(crate) fn variant<'a>(shown: impl IntoIterator<Item = &'a EventImage>, state: &State) -> Option<String> {
    let focuses = shown.into_iter().map(|shown| focus(state.image_look(shown.image)));
    let told = focuses.filter(|at| *at != Focus::default()).map(|at| format!("i{}-{}", at.x, at.y));
    let told = told.collect::<Vec<_>>().concat();
    (!told.is_empty()).then_some(told)
}

impl ShownBody {
    /// As staff may have sent it.
    pub(crate) fn of(shown: &EventImage) -> Self {
        Self {
            image: shown.image,
            alt: shown.alt.clone(),
            color: String::new(),
            colors: None,
            focus: None,
            files: Vec::new(),
        }
    }

    /// As it is answered; without files if this node does not know the picture (yet).
    pub(crate) fn view(shown: &EventImage, state: &State) -> Self {
        let (image, look) = (state.image(shown.image), state.image_look(shown.image));
        Self {
            colors: look.copied().map(ColorsJson::of),
            focus: look.map(|look| look.focus).filter(|at| *at != Focus::default()).map(FocusJson::of),
            color: image.map(|i| color(i)).unwrap_or_default(),
            files: image.map(|i| files(i)).unwrap_or_default(),
            ..Self::of(shown)
        }
    }

    /// What it asks for.
    pub(crate) fn shown(self) -> EventImage {
        EventImage { image: self.image, alt: self.alt }
    }
}

#[utoipa::path(post, path = "/api/v1/images", tag = "Catalogue", summary = "Upload an image",
    description = "A JPEG, PNG or WebP of up to 16 MiB and 40 megapixels, between 1:4 and 4:1 in shape. It is rotated \
        upright, converted to sRGB, stripped of metadata, placed on white if it is transparent, and saved as JPEG in \
        up to four widths (320, 640, 1,280 and 1,920 pixels). The response is sent when a majority of the nodes has \
        the image on disk.\n\nUse the ID in an event's `images`, or as an organization's `logo` or `poster`. Unused \
        images are deleted after a day.",
    request_body(content((Vec<u8> = "image/jpeg"), (Vec<u8> = "image/png"), (Vec<u8> = "image/webp"))),
    responses((status = 201, description = "The image", body = ImageJson)))]
pub(crate) async fn create(Shared(app): Shared<App>, LargeAction(action): LargeAction) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.must_have_room()?;
    action.must_be(&["image/jpeg", "image/png", "image/webp"])?;
    let body = action.body.clone();
    let made = app
        .pictures
        .read(move || pictures::make(&body, raft::FILE_BYTES_MAX))
        .await?
        .map_err(|why| Kind::InvalidImage.detail(why))?;
    let mut files = Vec::with_capacity(made.files.len());
    for picture in made.files {
        let bytes = Bytes::from(picture.jpeg);
        let length = bytes.len() as u32;
        let hash = app.cluster.keep_file(bytes).await?;
        files.push(ImageFile { hash, width: picture.width, height: picture.height, bytes: length });
    }
    let id = app.mint(ImageId::mint);
    let command = AddImage { id, organization, files, color: made.color };
    let answer = app.propose(&action, organization, command).await?;
    let image = answer.reply()?;
    let look = looks::keep(&app, &action, image, made.paper).await?;
    Ok(Reply::created(&view(image, look.as_ref()))?.answered(&answer))
}

#[utoipa::path(get, path = "/api/v1/images", tag = "Catalogue", summary = "List your organization's images",
    params(Sorted),
    responses((status = 200, description = "A page of images", body = Page<ImageJson>)))]
pub(crate) async fn list(Shared(app): Shared<App>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Local)).await?;
    let limit = query.limit()?;
    query.only(&["sort"])?;
    let state = app.cluster.state();
    let mine = query.sorted(state.images(), |i| i.id)?.filter(|i| i.organization == organization);
    Ok(Reply::ok(&page(mine, limit, |i| i.id, |i| view(i, state.image_look(i.id))))?.at(state.index()).hashed())
}

#[utoipa::path(get, path = "/api/v1/images/{image}", tag = "Catalogue", summary = "Get an image's details",
    responses((status = 200, description = "The image", body = ImageJson)))]
pub(crate) async fn read(Shared(app): Shared<App>, Id(id): Id<ImageId>, reading: Reading) -> Result<Reply, Problem> {
    let organization = reading.caller.authorized()?.organization;
    reading.fresh(&app, Consistency::Local).await?;
    let state = app.cluster.state();
    let image = state.image(id).filter(|i| i.organization == organization);
    let image = image.ok_or_else(|| Kind::NotFound.problem())?;
    Ok(Reply::ok(&view(image, state.image_look(id)))?.at(state.index()).hashed())
}
