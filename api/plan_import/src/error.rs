//! The error type for all import formats, from decoding the file to validating the plan.

use booking::command::rejection::PlanDefect;

use crate::Location;

/// The messages are written for the person who uploaded the plan.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Charset(#[from] charset::Error),
    /// The text is not JSON.
    #[error(transparent)]
    JsonSyntax(serde_json::Error),
    /// The JSON does not match the open format. serde's message names Rust types, so the caller should reword it.
    #[error("{source}")]
    JsonShape {
        /// The JSON pointer of the plan in the file, to which the path in `source` is relative.
        plan_pointer: String,
        source: serde_path_to_error::Error<serde_json::Error>,
    },
    #[error("{location}: {detail}")]
    Invalid { location: Location, detail: String },
    /// The generated plan breaks one of the `booking` crate's rules for plans.
    #[error("{0}")]
    Defect(PlanDefect),
    /// An internal error, not caused by the input.
    #[error("cannot serialize the plan's geometry: {0}")]
    Geometry(#[source] serde_json::Error),
}
