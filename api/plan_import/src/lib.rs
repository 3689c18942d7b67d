//! Reads seating plans from JSON and CSV, generates simple ones, and exports them. Every input is first converted to
//! the industry's open plan format, and from there to a [`ParsedPlan`] with a list of warnings.
//!
//! - `json`, `csv`, `generate`: produce the open format from JSON, from a table, or from the description of a simple
//!   hall
//! - `json_size`: refuses JSON that is too large, before it is parsed
//! - `open_format`, `import`: the types of the open format, and their conversion to a `Plan`
//! - `names`, `numbers`: variant spellings of names, and spreadsheets' number formats
//! - `seat_order`, `labels`, `runs`: the order of seats in a row, duplicate labels, adjacent seats
//! - `error`, `diagnostics`: errors and warnings, and their location in the file
//! - `geometry`, `export`: the data for a seat map, and the export to the open format

pub mod csv;
mod diagnostics;
mod error;
pub mod export;
pub mod generate;
pub mod geometry;
mod import;
pub mod json;
mod json_size;
mod labels;
mod names;
mod numbers;
mod open_format;
mod runs;
mod seat_order;

pub use diagnostics::Location;
pub use error::Error;
pub use import::ParsedPlan;
pub use labels::stored_plan_warnings;
pub use open_format::RawPlan;

/// How ZIP archives (xlsx, ods, numbers) and Excel's older format (xls) begin.
const WORKBOOK_SIGNATURES: [&[u8]; 2] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0"];

/// The text of an uploaded file. `charset` comes from the request's media type.
pub fn decode<'a>(bytes: &'a [u8], charset: Option<&str>) -> Result<std::borrow::Cow<'a, str>, Error> {
    if WORKBOOK_SIGNATURES.iter().any(|signature| bytes.starts_with(signature)) {
        let detail = "this file is a workbook or an archive. Save the sheet as \"CSV UTF-8\", and send that";
        return Err(Location::Pointer(String::new()).error(detail));
    }
    Ok(charset::decode(bytes, charset)?)
}
