//! The codes on old tickets. Only hashes of them are kept, and doors that are offline know them by those (`ui/src/admin/door-list.ts`
//! reckons the same).

use booking::ids::{OrganizationId, ShowtimeId};
use sha2::{Digest, Sha256};

/// A code as every scanner, keyboard and spreadsheet gives it: without blanks, in small letters, a number without zeros before it.
fn plain(code: &str) -> String {
    let plain: String = code.chars().filter(|c| !c.is_whitespace()).map(|c| c.to_ascii_lowercase()).collect();
    let is_number = plain.bytes().all(|byte| byte.is_ascii_digit());
    let number = plain.trim_start_matches('0');
    if is_number && !number.is_empty() { number.to_owned() } else { plain }
}

fn hash(text: &str) -> u128 {
    let hash: [u8; 32] = Sha256::digest(text.as_bytes()).into();
    hash.iter().take(16).fold(0, |value, byte| value << 8 | u128::from(*byte))
}

/// The hash of a code; none if it says nothing.
pub fn of(organization: OrganizationId, code: &str) -> Option<u128> {
    let code = plain(code);
    (!code.is_empty()).then(|| hash(&format!("{organization}\n{code}")))
}

/// What stands for the code of a ticket that has none: by it the same ticket is known again. No code has the end of a line in it.
pub(super) fn without(organization: OrganizationId, showtime: ShowtimeId, ticket: &str) -> u128 {
    hash(&format!("{organization}\n\n{showtime}\n{ticket}"))
}

/// Whether a spreadsheet took a code for a number and rounded it, such as `1.23457E+12`.
pub fn is_cut(code: &str) -> bool {
    let code = code.trim().to_ascii_lowercase();
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit() || matches!(b, b'.' | b','));
    code.split_once("e+").is_some_and(|(number, zeros)| digits(number) && digits(zeros))
}
