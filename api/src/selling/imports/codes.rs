//! The barcodes of imported tickets. Only their hashes are stored. Offline door scanners look tickets up by the same
//! hashes, which `ui/src/admin/door/scanning/door-list.ts` calculates in the same way.

use booking::ids::{OrganizationId, ShowtimeId};
use sha2::{Digest, Sha256};

/// Removes the differences between scanners, keyboards and spreadsheets: whitespace, case, and the leading zeros of a
/// number.
fn normalize(code: &str) -> String {
    let normalized: String = code.chars().filter(|c| !c.is_whitespace()).map(|c| c.to_ascii_lowercase()).collect();
    let is_number = normalized.bytes().all(|byte| byte.is_ascii_digit());
    let number = normalized.trim_start_matches('0');
    if is_number && !number.is_empty() { number.to_owned() } else { normalized }
}

fn hash(text: &str) -> u128 {
    let hash: [u8; 32] = Sha256::digest(text.as_bytes()).into();
    hash.iter().take(16).fold(0, |value, byte| value << 8 | u128::from(*byte))
}

/// The hash of a code. `None` if the code is blank.
pub fn hash_code(organization: OrganizationId, code: &str) -> Option<u128> {
    let code = normalize(code);
    (!code.is_empty()).then(|| hash(&format!("{organization}\n{code}")))
}

/// A substitute hash begins with this many zero bits.
const SUBSTITUTE_ZEROS: u32 = 32;

/// A substitute hash for a ticket without a code, so that a repeated import recognizes an unchanged line whatever has
/// become of its ticket. The hashed text cannot equal that of a real code, because a normalized code contains no
/// newline.
pub(super) fn substitute_hash(organization: OrganizationId, showtime: ShowtimeId, ticket: &str) -> u128 {
    hash(&format!("{organization}\n\n{showtime}\n{ticket}")) >> SUBSTITUTE_ZEROS
}

/// Whether a hash may be that of a code. So may the substitutes that version 0.6 and earlier have stored.
pub(super) fn is_code(hash: u128) -> bool {
    hash.leading_zeros() < SUBSTITUTE_ZEROS
}

/// Whether a spreadsheet took a code for a number and rounded it, such as `1.23457E+12`.
pub fn is_rounded(code: &str) -> bool {
    let code = code.trim().to_ascii_lowercase();
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit() || matches!(b, b'.' | b','));
    code.split_once("e+").is_some_and(|(number, exponent)| digits(number) && digits(exponent))
}
