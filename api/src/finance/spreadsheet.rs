//! Serves tables as CSV or Excel downloads, and parses the query parameters that select their format and language.

use axum::http::header;
use axum::response::{IntoResponse, Response};
use documents::excel::XlsxError;
use documents::spreadsheet::{Locale, Table};
use serde::Deserialize;

use crate::http::problem::{Kind, Problem};
use crate::http::response::ApiResponse;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Format {
    Json,
    Csv,
    Xlsx,
}

/// The locale for a `language` query parameter, or English if it is absent. An unsupported language is an error.
pub(crate) fn locale_in_query(tag: Option<&str>) -> Result<Locale, Problem> {
    Locale::parse(tag.unwrap_or("en")).map_err(|error| Problem::malformed("query", "language", &error.to_string()))
}

impl From<XlsxError> for Problem {
    fn from(error: XlsxError) -> Self {
        tracing::error!(%error, "cannot write an Excel file");
        Kind::Internal.problem()
    }
}

/// Returns a table as an [`attachment`].
pub(crate) fn download(table: &Table, name: &str, format: Format) -> Result<Response, Problem> {
    Ok(attachment(if format == Format::Xlsx { table.xlsx()? } else { table.csv().into_bytes() }, name, format))
}

/// `name` must consist of letters, digits and hyphens.
pub(crate) fn attachment(bytes: Vec<u8>, name: &str, format: Format) -> Response {
    let (media_type, extension) = if format == Format::Xlsx {
        ("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "xlsx")
    } else {
        ("text/csv; charset=utf-8; header=present", "csv")
    };
    let disposition = [(header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}.{extension}\""))];
    (disposition, ApiResponse::bytes(media_type, bytes.into())).into_response()
}
