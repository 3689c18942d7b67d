//! Limits on the structure of a JSON body, which are checked before it is parsed. The limit on a body's size is not
//! enough: seven bytes of text can take more than 600 bytes of memory as a `serde_json::Value`.

use crate::http::problem::Problem;
use crate::http::write_request::BODY_BYTES_MAX;

/// The maximum nesting depth of JSON. Seating plans, the deepest documents, have ten levels.
const DEPTH_MAX: usize = 32;
/// The most values in JSON that is parsed without a type. A body of the default size cannot have more.
const UNTYPED_VALUES_MAX: usize = BODY_BYTES_MAX / 2;

/// The bytes of a JSON text that are not part of a string.
fn outside_strings(body: &[u8]) -> impl Iterator<Item = u8> {
    let mut is_in_string = false;
    let mut is_escaped = false;
    body.iter().copied().filter(move |byte| {
        let was_escaped = std::mem::take(&mut is_escaped);
        match byte {
            b'"' if !was_escaped => is_in_string = !is_in_string,
            b'\\' if is_in_string => is_escaped = !was_escaped,
            _ => {}
        }
        !is_in_string
    })
}

pub(super) fn check_depth(body: &[u8]) -> Result<(), Problem> {
    let mut depth = 0_usize;
    for byte in outside_strings(body) {
        match byte {
            b'{' | b'[' => depth += 1,
            b'}' | b']' => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth > DEPTH_MAX {
            return Err(Problem::malformed("body", "", &format!("nested more than {DEPTH_MAX} levels deep")));
        }
    }
    Ok(())
}

pub(super) fn check_untyped_size(body: &[u8]) -> Result<(), Problem> {
    // Every value but the outermost follows a comma or is the first in an object or an array.
    let mut values = outside_strings(body).filter(|byte| matches!(byte, b',' | b'{' | b'['));
    if values.nth(UNTYPED_VALUES_MAX).is_some() {
        return Err(Problem::malformed("body", "", &format!("has more than {UNTYPED_VALUES_MAX} values")));
    }
    Ok(())
}
