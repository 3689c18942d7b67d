//! How pages show a picture: the paper that they are printed on beside it, and the point that stays in view when it is cropped.
//! Deliberately not here: finding the colours, and the ink that can be read on them (`api`).

use serde::{Deserialize, Serialize};

use crate::command::{Actor, SetImageLook};
use crate::ids::ImageId;
use crate::rejection::{Rejection, Thing, Violation};
use crate::state::{Context, State};

/// How pages show a picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ImageLook {
    /// The colour of its edge, red, green and blue: pages about it are printed on this.
    pub paper: [u8; 3],
    /// Its darkest large colour: the same on dark pages.
    pub dark_paper: [u8; 3],
    /// What stays in view however it is cropped.
    pub focus: Focus,
}

/// A point of a picture, in per cent of its width from the left and of its height from the top.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Focus {
    /// From the left.
    pub x: u8,
    /// From the top.
    pub y: u8,
}

impl Default for Focus {
    fn default() -> Self {
        Self { x: 50, y: 50 }
    }
}

pub(crate) fn set(state: &mut State, cx: &mut Context, actor: Actor, c: &SetImageLook) -> Result<(), Rejection> {
    let image = state.images.all.get(&c.id).filter(|image| image.organization == c.organization);
    let has_look = image.ok_or(Rejection::NotFound(Thing::Image))?.look.is_some();
    if c.look.focus.x > 100 || c.look.focus.y > 100 {
        return Err(Violation::FocusOutside.into());
    }
    // What a node finds by itself never takes the place of what somebody chose meanwhile.
    if actor != Actor::Node || !has_look {
        state.images.all.update(&mut cx.journal, c.id, |image| *image.look = Some(c.look));
    }
    Ok(())
}

impl State {
    /// How pages show a picture; none if nobody has looked at its colours.
    pub fn image_look(&self, id: ImageId) -> Option<&ImageLook> {
        self.image(id)?.look.as_ref()
    }
}
