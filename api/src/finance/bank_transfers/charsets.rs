//! The character set of a statement that is not in Unicode. Staff choose it for each bank. Many read "Müller"
//! alike, so they are asked again if a later file has a letter that tells those apart.

use booking::command::SetColumnMapping;
use booking::finance::bank_transfers::statements::ColumnMapping;
use booking::ids::OrganizationId;
use booking::{Added, State};
use itertools::Itertools as _;
use serde::Serialize;
use utoipa::ToSchema;

use crate::http::problem::Problem;

/// It has a letter for every byte, so any file can be read in it.
pub(super) const WESTERN: &str = "windows-1252";
const OFFERED: [&str; 8] = [
    WESTERN,
    "windows-1250",
    "macintosh",
    "windows-1254",
    "windows-1251",
    "windows-1253",
    "windows-1257",
    "iso-8859-15",
];

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCharsetReading)]
struct ReadingJson {
    charset: String,
    /// Some of the file's names, as this character set reads them.
    sample: String,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = BankCharset)]
pub(super) struct CharsetJson {
    /// The query's `charset`, or else what earlier imports from this bank have settled. Without it, the file is not
    /// read.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) chosen: Option<String>,
    readings: Vec<ReadingJson>,
    /// Remembers a new choice.
    #[serde(skip)]
    pub(super) to_remember: Option<SetColumnMapping>,
}

impl CharsetJson {
    /// `fingerprint` tells one bank's files from another's.
    pub(super) fn new(
        state: &State,
        organization: OrganizationId,
        fingerprint: u64,
        sample: &[u8],
        answer: Option<&str>,
    ) -> Result<Self, Problem> {
        charset::decode(b"", answer).map_err(|error| Problem::malformed("query", "charset", &error.to_string()))?;
        let saved = state.column_mapping(organization, fingerprint).and_then(|mapping| mapping.charsets.as_deref());
        let saved: Vec<&str> = saved.unwrap_or_default().iter().map(|label| &**label).collect();
        let read = |label: &str| charset::decode(sample, Some(label)).ok();
        let is_settled = saved.iter().map(|label| read(label)).all_equal();
        let chosen = answer.or(saved.first().copied().filter(|_| is_settled));
        let possible = if chosen.is_some_and(|label| saved.contains(&label)) { &saved[..] } else { &OFFERED };
        let alike = possible.iter().copied().filter(|label| read(label) == chosen.and_then(read));
        let charsets: Vec<&str> = chosen.into_iter().chain(alike).unique().collect();
        let is_new = chosen.is_some() && charsets != saved;
        let charsets = Added(Some(charsets.into_iter().map(Box::from).collect()));
        let mapping = ColumnMapping { charsets, ..ColumnMapping::default() };
        let reading = |label: &str| Some(ReadingJson { charset: label.to_owned(), sample: read(label)?.into_owned() });
        let other = chosen.filter(|label| !OFFERED.contains(label));
        Ok(Self {
            chosen: chosen.map(str::to_owned),
            readings: OFFERED.into_iter().chain(other).filter_map(reading).collect(),
            to_remember: is_new.then_some(SetColumnMapping { organization, fingerprint, mapping }),
        })
    }

    pub(super) fn is_open(&self) -> bool {
        self.chosen.is_none()
    }
}
