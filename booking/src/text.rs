//! Checks of texts and numbers that staff enter: each names the member that is wrong.

use crate::limits;
use crate::rejection::{Rejection, Violation};
use crate::store::digest;

/// E-mail addresses by which they are found, whatever the case of their letters and the blanks around them; none if it is
/// empty. Two may have the same: compare them.
pub(crate) fn address_key(email: &str) -> Option<u128> {
    let email = email.trim_ascii().to_ascii_lowercase();
    (!email.is_empty()).then(|| digest::hash(email.as_str()))
}

/// Whether two addresses are one.
pub(crate) fn is_same_address(a: &str, b: &str) -> bool {
    a.trim_ascii().eq_ignore_ascii_case(b.trim_ascii())
}

/// An organization has reached its limit of something.
pub(crate) fn too_many(of: &str, max: usize) -> Rejection {
    Violation::OrganizationLimit { of: of.into(), max }.into()
}

/// A name: not blank, not too long.
pub(crate) fn name(member: &str, value: &str) -> Result<(), Rejection> {
    if value.trim().is_empty() {
        return Err(Violation::Empty { member: member.into() }.into());
    }
    at_most(member, value, limits::NAME_CHARS_MAX)
}

/// A text that may be empty.
pub(crate) fn at_most(member: &str, value: &str, max: usize) -> Result<(), Rejection> {
    if value.chars().count() > max {
        return Err(Violation::TooLong { member: member.into(), max }.into());
    }
    Ok(())
}

/// A number within bounds.
pub(crate) fn between<N: Into<i128>>(member: &str, value: N, min: N, max: N) -> Result<(), Rejection> {
    let [value, min, max] = [value, min, max].map(Into::into);
    if value < min || value > max {
        let [min, max, value] = [min, max, value].map(Box::new);
        return Err(Violation::OutOfRange { member: member.into(), min, max, value }.into());
    }
    Ok(())
}

/// The length of a list within bounds.
pub(crate) fn count(of: &str, count: usize, min: usize, max: usize) -> Result<(), Rejection> {
    if count < min || count > max {
        return Err(Violation::WrongCount { of: of.into(), min, max, count }.into());
    }
    Ok(())
}
