//! Reads the statements in a ZIP archive, which is how many banks deliver CAMT: one file per day.

use std::io::{Cursor, Read};

use flate2::Crc;
use flate2::read::DeflateDecoder;
use zip::{CompressionMethod, ZipArchive};

use crate::camt::BatchDetails;
use crate::decoding::{self, ADVICE};
use crate::statement_builder::{StatementBuilder, excerpt, quoted};
use crate::{BYTES_MAX, Choices, Error, Format, Notice};

const FILES_MAX: usize = 1_000;
/// The most bytes in all unpacked files together. The sizes that the archive declares are not trusted.
const UNPACKED_BYTES_MAX: usize = 4 * BYTES_MAX;

/// The kinds of files, from the most to the least authoritative. They list the same money in different ways.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FileKind {
    CamtStatement,
    CamtReport,
    CamtNotification,
    Mt940,
    Csv,
}

impl FileKind {
    fn of(text: &str) -> Self {
        match decoding::format(text) {
            Format::Camt if text.contains("BkToCstmrStmt") => Self::CamtStatement,
            Format::Camt if text.contains("BkToCstmrAcctRpt") => Self::CamtReport,
            Format::Camt => Self::CamtNotification,
            Format::Mt940 => Self::Mt940,
            Format::Csv => Self::Csv,
        }
    }
}

fn damaged() -> Error {
    Error::new("The ZIP archive is damaged or cut off: download it from your bank again.")
}

/// Calls `on_file` with the name and content of each file.
pub(crate) fn for_each_file(bytes: &[u8], mut on_file: impl FnMut(String, &[u8])) -> Result<(), Error> {
    let too_large = |what: String| Error::new(format!("The ZIP archive holds {what}: export a shorter period."));
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| damaged())?;
    if archive.len() > FILES_MAX {
        return Err(too_large(format!("more than {FILES_MAX} files")));
    }
    let mut room = UNPACKED_BYTES_MAX;
    for index in 0..archive.len() {
        let file = archive.by_index_raw(index).map_err(|_| damaged())?;
        let (name, checksum) = (String::from_utf8_lossy(file.name_raw()).into_owned(), file.crc32());
        // macOS adds a twin with metadata for each file, which its users never see.
        if file.is_dir() || name.starts_with("__MACOSX/") {
            continue;
        }
        let method = file.compression();
        if file.encrypted() || ![CompressionMethod::STORE, CompressionMethod::DEFLATE].contains(&method) {
            let cause = if file.encrypted() { "has a password" } else { "uses an unusual compression" };
            return Err(Error::new(format!("The ZIP archive {cause}: unpack it and upload the files in it.")));
        }
        let reader: Box<dyn Read> =
            if method == CompressionMethod::STORE { Box::new(file) } else { Box::new(DeflateDecoder::new(file)) };
        let mut content = Vec::new();
        reader.take(room as u64 + 1).read_to_end(&mut content).map_err(|_| damaged())?;
        room = room
            .checked_sub(content.len())
            .ok_or_else(|| too_large(format!("more than {} MB", UNPACKED_BYTES_MAX >> 20)))?;
        let mut crc = Crc::new();
        crc.update(&content);
        if crc.sum() != checksum {
            return Err(damaged());
        }
        on_file(name, &content);
    }
    Ok(())
}

pub(crate) fn read(
    bytes: &[u8],
    currency: &str,
    choices: &Choices,
    builder: &mut StatementBuilder,
) -> Result<(), Error> {
    let (mut files, mut failures) = (Vec::new(), Vec::new());
    for_each_file(bytes, |name, content| match decoding::text(content, choices.charset.as_deref()) {
        Ok(text) => files.push((FileKind::of(&text), name, text.into_owned())),
        Err(error) => failures.push((name, error)),
    })?;
    files.sort();
    let (mut details, no_details) = (BatchDetails::default(), BatchDetails::default());
    for (.., text) in files.iter().filter(|(kind, ..)| *kind == FileKind::CamtNotification) {
        details.collect(text, currency)?;
    }
    let mut is_any_read = false;
    for (kind, name, text) in files {
        // A file that breaks off half way must not leave its first entries behind.
        let trial = crate::read_text(&text, currency, choices, &no_details, &mut StatementBuilder::new(&|_| None));
        if let Err(error) = trial {
            failures.push((name, error));
            continue;
        }
        builder.start_file(&name, kind);
        let details = if kind == FileKind::CamtNotification { &no_details } else { &details };
        crate::read_text(&text, currency, choices, details, builder)?;
        is_any_read = true;
    }
    if !is_any_read {
        let Some((name, error)) = failures.pop() else {
            return Err(Error::new(format!("The ZIP archive is empty: {ADVICE}.")));
        };
        let sentence = format!("No file in the ZIP archive can be read. {}: {error}", quoted(&name));
        return Err(Error { sentence, ..error });
    }
    for (name, error) in failures {
        builder.notice(Notice::SkippedFile { name: excerpt(&name), reason: error.to_string() });
    }
    Ok(())
}
