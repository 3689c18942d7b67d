//! Samples of what is stored of how pictures are shown.

use std::sync::Arc;

use booking::command::SetImageLook;
use booking::images::{Focus, ImageLook};
use booking::legacy::records as legacy;
use booking::{Command, Record, RecordKey};

use super::{IMAGE, ORG};

pub(super) const LOOK: ImageLook = ImageLook { paper: [1, 2, 3], dark_paper: [4, 5, 6], focus: Focus { x: 7, y: 8 } };

pub(super) fn image_commands() -> Vec<Command> {
    vec![Command::SetImageLook(SetImageLook { organization: ORG, id: IMAGE, look: LOOK })]
}

pub(super) fn image_records() -> Vec<(RecordKey, Record)> {
    vec![(RecordKey::ImageLook(IMAGE), Record::ImageLook(Arc::new(legacy::ImageLook(LOOK))))]
}
