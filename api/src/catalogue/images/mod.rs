//! `/api/v1/images`: uploading and listing pictures. The `pictures` crate processes them, `download` serves their
//! files, `cache` keeps recent files in memory, and `palette` has their colours and focal points. Each event records
//! which pictures it shows.

pub(crate) mod cache;
pub(crate) mod download;
pub(crate) mod palette;

pub(crate) use cache::ImageCache;
pub(crate) use download::load_file;

use std::slice;

use axum::body::Bytes;
use axum::extract::State as AxumState;
use booking::catalogue::images::{EventImage, Focus, Image, ImageFile, ImageStyle};
use booking::command::AddImage;
use booking::identity::brand::Brand;
use booking::ids::{ImageId, OrganizationId};
use booking::{Added, State};
use serde::de::IgnoredAny;
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::pagination::{Page, SortParam, page};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::LargeWriteRequest;
use crate::json::time::Time;

use palette::{ColorsJson, FocusJson};

#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct FileJson {
    /// The file's path, which works on every node. The content never changes.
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
    /// Average colour, `#rrggbb`, to show while the image loads.
    color: String,
    /// Colours for pages that show the image. Absent for an image uploaded to an older version of Usher, until its
    /// colours have been calculated or you set its `focus`.
    #[serde(skip_serializing_if = "Option::is_none")]
    colors: Option<ColorsJson>,
    focus: FocusJson,
    /// Narrowest first.
    files: Vec<FileJson>,
    /// How many events and organizations use the image. Unused images are deleted after a day.
    uses: u32,
    created_at: Time,
}

fn files(image: &Image) -> Vec<FileJson> {
    let (files, extension) =
        image.transparent.as_ref().map_or((&*image.files, "jpg"), |png| (slice::from_ref(png), "png"));
    let file = |f: &ImageFile| FileJson {
        url: format!("/images/{}.{extension}", hex::encode(f.hash)),
        width: f.width,
        height: f.height,
        bytes: f.bytes,
    };
    files.iter().map(file).collect()
}

fn color(image: &Image) -> String {
    format!("#{}", hex::encode(image.color))
}

fn focus(palette: Option<&ImageStyle>) -> Focus {
    palette.map_or_default(|palette| palette.focus)
}

pub(crate) fn view(image: &Image, palette: Option<&ImageStyle>) -> ImageJson {
    let widest = image.transparent.as_ref().or(image.files.last());
    ImageJson {
        id: image.id,
        organization: image.organization,
        width: widest.map_or(0, |f| f.width),
        height: widest.map_or(0, |f| f.height),
        color: color(image),
        colors: palette.copied().map(ColorsJson::new),
        focus: FocusJson::new(focus(palette)),
        files: files(image),
        uses: image.uses,
        created_at: Time(image.created_at_ms),
    }
}

/// Accepts any value and discards it, so that clients can send back the read-only fields of a response.
fn ignored<'de, D: Deserializer<'de>, T: Default>(d: D) -> Result<T, D::Error> {
    IgnoredAny::deserialize(d).map(|_| T::default())
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = EventImage)]
pub(crate) struct EventImageBody {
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

/// The path of a picture's widest file; `None` if this node does not know the picture (yet).
pub(crate) fn widest_url(event_image: &EventImage, state: &State) -> Option<String> {
    state.image(event_image.image).and_then(|image| files(image).pop()).map(|file| file.url)
}

/// The paths and widths of a picture's files, narrowest first; empty if this node does not know the picture (yet).
pub(crate) fn urls_with_widths(event_image: &EventImage, state: &State) -> Vec<(String, u16)> {
    let files = state.image(event_image.image).map_or_else(Vec::new, |image| files(image));
    files.into_iter().map(|file| (file.url, file.width)).collect()
}

/// The path of a picture's crop for link previews; `None` if this node does not know the picture (yet).
pub(crate) fn preview_url(event_image: &EventImage, state: &State) -> Option<String> {
    let hash = state.image(event_image.image)?.files.last()?.hash;
    let Focus { x, y } = focus(state.image_style(event_image.image));
    Some(format!("/images/{}-{x}-{y}.jpg", hex::encode(hash)))
}

/// The paths of an organization's icons, from its icon or else its logo: for a tab, an iPhone and a web app manifest.
/// Home screens show transparent parts in black, so only the tab's icon has any.
pub(crate) fn icon_urls(brand: &Brand, state: &State) -> Option<[String; 3]> {
    let image = state.image(brand.icon.as_ref().or(brand.logo.as_ref())?.image)?;
    let opaque = image.files.iter().find(|file| file.width >= download::ICON_SIDES[2]).or(image.files.last())?;
    let [tab, iphone, manifest] = download::ICON_SIDES;
    let files = [(image.transparent.as_ref().unwrap_or(opaque), tab), (opaque, iphone), (opaque, manifest)];
    Some(files.map(|(file, side)| format!("/images/{}-{side}.png", hex::encode(file.hash))))
}

/// An entity tag suffix for a response with these pictures, because a focal point can change without a new version of
/// the resource. `None` if all focal points are the default.
pub(crate) fn etag_variant<'a>(event_image: impl IntoIterator<Item = &'a EventImage>, state: &State) -> Option<String> {
    let focuses = event_image.into_iter().map(|event_image| focus(state.image_style(event_image.image)));
    let suffix = focuses.filter(|at| *at != Focus::default()).map(|at| format!("i{}-{}", at.x, at.y));
    let suffix = suffix.collect::<Vec<_>>().concat();
    (!suffix.is_empty()).then_some(suffix)
}

impl EventImageBody {
    /// The form that staff send, without the read-only fields.
    pub(crate) fn new(event_image: &EventImage) -> Self {
        Self {
            image: event_image.image,
            alt: event_image.alt.clone(),
            color: String::new(),
            colors: None,
            focus: None,
            files: Vec::new(),
        }
    }

    /// The form used in responses. It has no files if this node does not know the picture (yet).
    pub(crate) fn with_details(event_image: &EventImage, state: &State) -> Self {
        let (image, palette) = (state.image(event_image.image), state.image_style(event_image.image));
        Self {
            colors: palette.copied().map(ColorsJson::new),
            focus: palette.map(|palette| palette.focus).filter(|at| *at != Focus::default()).map(FocusJson::new),
            color: image.map_or_default(|i| color(i)),
            files: image.map_or_default(|i| files(i)),
            ..Self::new(event_image)
        }
    }

    pub(crate) fn into_event_image(self) -> EventImage {
        EventImage { image: self.image, alt: self.alt }
    }
}

#[derive(Deserialize)]
struct UploadQuery {
    #[serde(default)]
    transparent: bool,
}

async fn store_file(app: &App, file: Vec<u8>, width: u16, height: u16) -> Result<ImageFile, Problem> {
    let bytes = file.len() as u32;
    Ok(ImageFile { hash: app.cluster.store_file(Bytes::from(file)).await?, width, height, bytes })
}

#[utoipa::path(post, path = "/api/v1/images", tag = "Catalogue", summary = "Upload an image",
    description = "A JPEG, PNG or WebP of up to 16 MiB and 40 megapixels, between 1:4 and 4:1 in shape. It is rotated \
        upright, converted to sRGB, stripped of metadata, placed on white if it is transparent, and saved as JPEG in \
        up to four widths (320, 640, 1,280 and 1,920 pixels). The response is sent when a majority of the nodes has \
        the image on disk.\n\nUse the ID in an event's `images`, or as an organization's `logo`, `icon` or `poster`. \
        Unused images are deleted after a day.",
    params(("transparent" = Option<bool>, Query,
        description = "For a logo or an icon: if it is transparent, `files` has one PNG of up to 640 pixels instead")),
    request_body(content((Vec<u8> = "image/jpeg"), (Vec<u8> = "image/png"), (Vec<u8> = "image/webp"))),
    responses((status = 201, description = "The image", body = ImageJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    request.must_have_media_type(&["image/jpeg", "image/png", "image/webp"])?;
    let (body, query) = (request.body.clone(), request.query::<UploadQuery>()?);
    let convert = move || {
        let shape = if query.transparent { pictures::Shape::LOGO } else { pictures::Shape::POSTER };
        let processed = pictures::process(&body, shape, raft::FILE_BYTES_MAX)?;
        Ok((processed, if query.transparent { pictures::transparent(&body)? } else { None }))
    };
    let converted: Result<_, pictures::Error> = app.catalogue.picture_pool.run(convert).await?;
    let (processed, png) = converted.map_err(|error| Kind::InvalidImage.detail(error.to_string()))?;
    let (mut files, mut transparent) = (Vec::with_capacity(processed.files.len()), Added(None));
    for picture in processed.files {
        files.push(store_file(&app, picture.jpeg, picture.width, picture.height).await?);
    }
    if let Some(picture) = png {
        *transparent = Some(store_file(&app, picture.png, picture.width, picture.height).await?);
    }
    let id = app.mint(ImageId::mint);
    let command = AddImage { id, organization, files, color: processed.color, transparent };
    let written = app.commit(&request, organization, command).await?;
    let image = &written.reply;
    let palette = palette::store_palette(&app, &request, image, processed.background).await?;
    written.created(&view(image, Some(&palette)))
}

#[utoipa::path(get, path = "/api/v1/images", tag = "Catalogue", summary = "List your organization's images",
    params(SortParam),
    responses((status = 200, description = "A page of images", body = Page<ImageJson>)))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, SortParam { sort }) = request.list()?;
    let limit = query.limit()?;
    let state = app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let own_images = query.sorted(sort, state.images(), |i| i.id)?.filter(|i| i.organization == organization);
    Ok(state.ok(&page(own_images, limit, |i| i.id, |i| view(i, state.image_style(i.id))))?.with_body_etag())
}

#[utoipa::path(get, path = "/api/v1/images/{image}", tag = "Catalogue", summary = "Get an image's details",
    responses((status = 200, description = "The image", body = ImageJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<ImageId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Local)?).await?;
    let image = state.image(id).filter(|i| i.organization == organization);
    let image = image.ok_or_else(|| Kind::NotFound.problem())?;
    Ok(state.ok(&view(image, state.image_style(id)))?.with_body_etag())
}
