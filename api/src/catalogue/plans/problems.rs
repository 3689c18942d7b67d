//! Converts the errors of a plan import to API error responses. An `invalid-plan` problem always has a `pointer`. For
//! CSV the pointer is empty, and `line` and `column` give the location.

use plan_import::{Error, Location};

use crate::http::problem::{Kind, Problem};
use crate::http::serde_errors::user_message;
use crate::http::write_request::pointer;

impl From<Error> for Problem {
    fn from(error: Error) -> Self {
        let detail = error.to_string();
        let invalid_plan = |pointer: &str| Kind::InvalidPlan.detail(detail.clone()).with("pointer", pointer);
        match error {
            Error::Charset(charset::Error::Unsupported(_)) => Kind::UnsupportedMediaType.detail(detail),
            Error::JsonSyntax(_) => Self::malformed("body", "", &detail),
            Error::JsonShape { plan_pointer, source } => {
                let location = Location::Pointer(format!("{plan_pointer}{}", pointer(source.path())));
                location.error(&user_message(&source.inner().to_string())).into()
            }
            Error::Charset(charset::Error::Binary) => invalid_plan(""),
            Error::Invalid { location: Location::Pointer(pointer), .. } => invalid_plan(&pointer),
            Error::Charset(charset::Error::Invalid { line, .. })
            | Error::Invalid { location: Location::Line(line, ""), .. } => invalid_plan("").with("line", line),
            Error::Invalid { location: Location::Line(line, column), .. } => {
                invalid_plan("").with("line", line).with("column", column)
            }
            Error::Defect(_) => invalid_plan("/areas"),
            Error::Geometry(error) => {
                tracing::error!(%error, "cannot serialize a plan's geometry");
                Kind::Internal.problem()
            }
        }
    }
}
