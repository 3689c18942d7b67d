//! The pages that a node serves: the web UI, and the OpenAPI document with its viewer.

pub(crate) mod openapi;
pub(crate) mod ui;

pub(crate) struct SiteState {
    pub(crate) files: ui::Files,
}
