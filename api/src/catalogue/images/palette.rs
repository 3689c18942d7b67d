//! How pages show a picture: the colours used around it, and the focal point that stays in view when it is cropped.
//! Both are set on upload, and staff can move the focal point. The `pictures` crate extracts the colours.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as AxumState;
use booking::State;
use booking::catalogue::images::{Focus, Image, ImageStyle};
use booking::command::SetImageStyle;
use booking::ids::ImageId;
use pictures::{Background, text_colour};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{ImageJson, view};
use crate::app::{App, idempotent_node_request};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::http::{idempotency, patch};

/// How often the leader checks for pictures without a palette.
const BACKFILL_INTERVAL: Duration = Duration::from_mins(1);

/// Colours for pages that show an image. The text colour has a contrast ratio of at least 4.5:1.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ImageColors)]
pub(crate) struct ColorsJson {
    /// Background: the colour at the image's edge, `#rrggbb`.
    paper: String,
    /// Text colour.
    ink: String,
    /// Background in dark mode: the darkest of the image's main colours.
    dark_paper: String,
}

/// A point in per cent from the left and the top.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Focus)]
pub(crate) struct FocusJson {
    #[schema(maximum = 100)]
    x: u8,
    #[schema(maximum = 100)]
    y: u8,
}

impl FocusJson {
    pub(super) fn new(focus: Focus) -> Self {
        Self { x: focus.x, y: focus.y }
    }
}

impl Default for FocusJson {
    fn default() -> Self {
        Self::new(Focus::default())
    }
}

impl ColorsJson {
    pub(super) fn new(palette: ImageStyle) -> Self {
        let text = |colour: [u8; 3]| format!("#{}", hex::encode(colour));
        Self {
            paper: text(palette.background),
            ink: text(text_colour(palette.background)),
            dark_paper: text(palette.dark_background),
        }
    }
}

const fn new_palette(colors: Background, focus: Focus) -> ImageStyle {
    ImageStyle { background: colors.light, dark_background: colors.dark, focus }
}

/// Stores the palette of an uploaded picture. On a retry, returns the stored one.
pub(super) async fn store_palette(
    app: &App,
    request: &WriteRequest,
    image: &Image,
    colors: Background,
) -> Result<ImageStyle, Problem> {
    app.cluster.linearizable().await?;
    if let Some(stored) = app.cluster.state().image_style(image.id) {
        return Ok(*stored);
    }
    let (organization, palette) = (image.organization, new_palette(colors, Focus::default()));
    let command = SetImageStyle { organization, id: image.id, style: palette };
    let result = app.cluster.propose(organization, request.command_request(idempotency::minted(), command)).await?;
    result.outcome.map_err(|rejection| Problem::rejected(&rejection, None))?;
    Ok(palette)
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ImageChange)]
pub(crate) struct ChangeBody {
    /// The point that stays in view when the image is cropped; by default the centre.
    #[serde(default)]
    focus: FocusJson,
}

#[utoipa::path(patch, path = "/api/v1/images/{image}", tag = "Catalogue", summary = "Set an image's focal point",
    description = "Pages and link previews crop images to different shapes, and keep `focus` in view.",
    request_body = ChangeBody, responses((status = 200, description = "The image", body = ImageJson)))]
pub(crate) async fn update(
    AxumState(app): AxumState<App>,
    Id(id): Id<ImageId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let own_image = |s: &State| s.image(id).filter(|image| image.organization == organization).cloned();
    let image = app.must_find(own_image).await?;
    let current = app.cluster.state().image_style(id).copied();
    let current = match current {
        Some(current) => current,
        None => new_palette(extract_colors(&app, &image).await?, Focus::default()),
    };
    let ChangeBody { focus } = patch::merge(&request, &ChangeBody { focus: FocusJson::new(current.focus) })?;
    let palette = ImageStyle { focus: Focus { x: focus.x, y: focus.y }, ..current };
    let command = SetImageStyle { organization, id, style: palette };
    app.commit(&request, organization, command).await?.ok(&view(&image, Some(&palette)))
}

/// The background task that calculates palettes for pictures uploaded to older versions of Usher, one at a time, while
/// this node is the leader.
pub(crate) async fn backfill(app: &App) -> ! {
    loop {
        app.cluster.wait_for_leadership(true).await;
        let images = images_without_palette(&app.cluster.state());
        for image in images {
            // A picture that cannot be read now is tried again on the next pass.
            let Ok(colors) = extract_colors(app, &image).await else { continue };
            let palette = new_palette(colors, Focus::default());
            let command = SetImageStyle { organization: image.organization, id: image.id, style: palette };
            if app.cluster.propose(image.organization, idempotent_node_request(command)).await.is_err() {
                break;
            }
        }
        tokio::time::sleep(BACKFILL_INTERVAL).await;
    }
}

fn images_without_palette(state: &State) -> Vec<Arc<Image>> {
    state.images().filter(|image| state.image_style(image.id).is_none()).cloned().collect()
}

/// Extracts a picture's colours from its narrowest file.
async fn extract_colors(app: &App, image: &Image) -> Result<Background, Problem> {
    let hash = image.files.first().ok_or_else(|| Kind::Internal.problem())?.hash;
    let behind = || Kind::NodeBehind.detail("this node does not have the picture yet");
    let file = app.cluster.file(hash).await?.ok_or_else(behind)?;
    let extracted = app.catalogue.picture_pool.run(move || pictures::background(&file)).await?;
    extracted.map_err(|_| Kind::Internal.problem())
}
