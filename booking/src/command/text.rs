//! Validation of input texts and numbers. Each rejection names the invalid field.

use crate::command::rejection::{Rejection, Violation};
use crate::limits;
use crate::store::digest;

/// The index key of an e-mail address, ignoring case and surrounding whitespace; `None` if the address is empty. Keys
/// can collide, so compare the addresses as well.
pub(crate) fn address_key(email: &str) -> Option<u128> {
    let email = email.trim_ascii();
    let lowercase = email.bytes().any(|byte| byte.is_ascii_uppercase()).then(|| email.to_ascii_lowercase());
    (!email.is_empty()).then(|| digest::hash(lowercase.as_deref().unwrap_or(email)))
}

/// Whether two e-mail addresses are equal, ignoring case and surrounding whitespace.
pub(crate) fn is_same_address(a: &str, b: &str) -> bool {
    a.trim_ascii().eq_ignore_ascii_case(b.trim_ascii())
}

/// The rejection for an organization that has reached a quota.
pub(crate) fn too_many(items: &str, max: usize) -> Rejection {
    Violation::OrganizationLimit { of: items.into(), max }.into()
}

/// Checks that a name is neither blank nor too long.
pub(crate) fn name(field: &str, value: &str) -> Result<(), Rejection> {
    if value.trim().is_empty() {
        return Err(Violation::Empty { member: field.into() }.into());
    }
    at_most(field, value, limits::NAME_CHARS_MAX)
}

/// Checks that a text has at most `max` characters. It may be empty.
pub(crate) fn at_most(field: &str, value: &str, max: usize) -> Result<(), Rejection> {
    if value.chars().count() > max {
        return Err(Violation::TooLong { member: field.into(), max }.into());
    }
    Ok(())
}

/// Checks that a number is within an inclusive range.
pub(crate) fn between<N: Into<i128>>(field: &str, value: N, min: N, max: N) -> Result<(), Rejection> {
    let [value, min, max] = [value, min, max].map(Into::into);
    if value < min || value > max {
        let [min, max, value] = [min, max, value].map(Box::new);
        return Err(Violation::OutOfRange { member: field.into(), min, max, value }.into());
    }
    Ok(())
}

/// Checks that the length of a list is within an inclusive range.
pub(crate) fn count(items: &str, count: usize, min: usize, max: usize) -> Result<(), Rejection> {
    if count < min || count > max {
        return Err(Violation::WrongCount { of: items.into(), min, max, count }.into());
    }
    Ok(())
}
