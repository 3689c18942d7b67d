//! Picks the words by which staff can tell the character set of a file.

use std::collections::BTreeSet;

use crate::{archive, decoding};

const NAMES_MAX: usize = 12;
/// Of a longer text, single words are taken.
const NAME_BYTES_MAX: usize = 40;

#[derive(Default)]
struct Sample {
    names: Vec<Vec<u8>>,
    /// The bytes beyond ASCII that `names` have.
    shown: BTreeSet<u8>,
}

impl Sample {
    /// Takes a name for each new letter, because a heading such as "Währung" reads alike in several character sets.
    fn add(&mut self, file: &[u8]) {
        let fields = file.split(|byte| byte.is_ascii() && !byte.is_ascii_alphabetic() && *byte != b' ');
        let names = fields.flat_map(|field| field.split(move |byte| *byte == b' ' && field.len() > NAME_BYTES_MAX));
        for name in names.flat_map(|name| name.trim_ascii().chunks(NAME_BYTES_MAX)) {
            let before = self.shown.len();
            self.shown.extend(name.iter().filter(|byte| !byte.is_ascii()));
            if self.shown.len() > before && self.names.len() < NAMES_MAX {
                self.names.push(name.to_vec());
            }
        }
    }
}

/// Some names from a file or archive whose character set is not known, still as bytes. `None` if it is known.
pub fn charset_sample(bytes: &[u8]) -> Option<Vec<u8>> {
    let mut sample = Sample::default();
    let mut add = |file: &[u8]| {
        if decoding::needs_charset(file) {
            sample.add(file);
        }
    };
    if decoding::is_archive(bytes) {
        archive::for_each_file(bytes, |_, file| add(file)).ok()?;
    } else {
        add(bytes);
    }
    (!sample.names.is_empty()).then(|| sample.names.join(&b", "[..]))
}
