//! How pages show a picture: the colours used next to it, and the point that stays in view when it is cropped. Both are
//! found when it is uploaded, and staff can change the point. Deliberately not here: finding the colours (`pictures`).

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State as Shared;
use booking::State;
use booking::command::SetImageLook;
use booking::ids::ImageId;
use booking::images::{Focus, Image, ImageLook};
use pictures::{Paper, ink};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{ImageJson, view};
use crate::action::Action;
use crate::app::{App, own_request};
use crate::hex::hex;
use crate::outcome::Outcome;
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;
use crate::{idempotency, patch};

/// How often the leader looks for pictures whose colours nobody has looked at.
const LOOK_EACH: Duration = Duration::from_mins(1);

/// Colours for pages about an image. Text has a contrast of at least 4.5.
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
    pub(super) fn of(focus: Focus) -> Self {
        Self { x: focus.x, y: focus.y }
    }
}

impl Default for FocusJson {
    fn default() -> Self {
        Self::of(Focus::default())
    }
}

impl ColorsJson {
    pub(super) fn of(look: ImageLook) -> Self {
        let text = |colour: [u8; 3]| format!("#{}", hex(&colour));
        Self { paper: text(look.paper), ink: text(ink(look.paper)), dark_paper: text(look.dark_paper) }
    }
}

const fn look(paper: Paper, focus: Focus) -> ImageLook {
    ImageLook { paper: paper.light, dark_paper: paper.dark, focus }
}

/// Keeps the colours of a picture that was taken in; none while not all nodes know them. A repetition finds them kept.
pub(super) async fn keep(
    app: &App,
    action: &Action,
    image: &Image,
    paper: Paper,
) -> Result<Option<ImageLook>, Problem> {
    app.cluster.linearizable().await?;
    if let Some(kept) = app.cluster.state().image_look(image.id) {
        return Ok(Some(*kept));
    }
    let (organization, look) = (image.organization, look(paper, Focus::default()));
    let command = SetImageLook { organization, id: image.id, look };
    let answer = match app.cluster.propose(organization, action.request(idempotency::minted(), command)).await {
        Err(raft::Error::NotYet) => return Ok(None),
        answer => answer?,
    };
    answer.outcome.map_err(|rejection| Problem::rejected(&rejection, None))?;
    Ok(Some(look))
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ImageChange)]
pub(crate) struct ChangeBody {
    /// By default the centre.
    #[serde(default)]
    focus: FocusJson,
}

#[utoipa::path(patch, path = "/api/v1/images/{image}", tag = "Catalogue", summary = "Set an image's focal point",
    description = "Pages and link previews crop images to different shapes, and keep `focus` in view.",
    request_body = ChangeBody, responses((status = 200, description = "The image", body = ImageJson)))]
pub(crate) async fn update(Shared(app): Shared<App>, Id(id): Id<ImageId>, action: Action) -> Result<Reply, Problem> {
    let organization = action.caller.authorized()?.organization;
    app.cluster.linearizable().await?;
    let mine = |s: &State| s.image(id).filter(|image| image.organization == organization).cloned();
    let image = app.must_find(mine).await?;
    let known = app.cluster.state().image_look(id).copied();
    let known = match known {
        Some(known) => known,
        None => look(paper_of(&app, &image).await?, Focus::default()),
    };
    let ChangeBody { focus } = patch::merge(&action, &ChangeBody { focus: FocusJson::of(known.focus) })?;
    let look = ImageLook { focus: Focus { x: focus.x, y: focus.y }, ..known };
    let command = SetImageLook { organization, id, look };
    let answer = app.propose(&action, organization, command).await?;
    answer.accepted()?;
    Ok(Reply::ok(&view(&image, Some(&look)))?.answered(&answer))
}

/// Finds the colours of pictures that were taken in before they were kept, one after the other, as long as this node leads.
pub(crate) async fn catch_up(app: &App) -> Infallible {
    loop {
        app.cluster.wait_until_leads(true).await;
        let images = without(&app.cluster.state());
        for image in images {
            // One that cannot be read now has its turn again the next time.
            let Ok(paper) = paper_of(app, &image).await else { continue };
            let look = look(paper, Focus::default());
            let command = SetImageLook { organization: image.organization, id: image.id, look };
            if app.cluster.propose(image.organization, own_request(command)).await.is_err() {
                break;
            }
        }
        tokio::time::sleep(LOOK_EACH).await;
    }
}

fn without(state: &State) -> Vec<Arc<Image>> {
    state.images().filter(|image| state.image_look(image.id).is_none()).cloned().collect()
}

/// The colours of a picture: those of its narrowest file.
async fn paper_of(app: &App, image: &Image) -> Result<Paper, Problem> {
    let hash = image.files.first().ok_or_else(|| Kind::Internal.problem())?.hash;
    let behind = || Kind::NodeBehind.detail("this node does not have the picture yet");
    let file = app.cluster.file(hash).await?.ok_or_else(behind)?;
    let read = app.pictures.read(move || pictures::paper(&file)).await?;
    read.map_err(|_| Kind::Internal.problem())
}
