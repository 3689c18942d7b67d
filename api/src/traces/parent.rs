//! The `traceparent` header of W3C Trace Context. One that is not valid is ignored, as the standard asks.

use axum::http::HeaderMap;

/// The caller's span.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Parent {
    pub(super) trace: u128,
    pub(super) span: u64,
    pub(super) is_sampled: bool,
}

impl Parent {
    pub(super) fn of(headers: &HeaderMap) -> Option<Self> {
        let mut given = headers.get_all("traceparent").iter();
        let only = given.next().filter(|_| given.next().is_none())?;
        Self::read(only.to_str().ok()?)
    }

    fn read(text: &str) -> Option<Self> {
        let mut fields = text.split('-');
        let mut hex = |digits: usize| {
            let is_hex =
                |field: &&str| field.len() == digits && field.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
            u128::from_str_radix(fields.next().filter(is_hex)?, 16).ok()
        };
        let (version, trace, span, flags) = (hex(2)?, hex(32)?, hex(16)? as u64, hex(2)?);
        // Later versions may add fields.
        let is_valid = version != 0xff && trace != 0 && span != 0 && (version > 0 || fields.next().is_none());
        is_valid.then_some(Self { trace, span, is_sampled: flags & 1 == 1 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_parent_is_read_only_if_it_is_valid() {
        let header =
            |version: &str, trace: u128, span: u64, rest: &str| format!("{version}-{trace:032x}-{span:016x}-{rest}");
        let parent = |is_sampled| Some(Parent { trace: 0xab, span: 0xcd, is_sampled });
        assert_eq!(Parent::read(&header("00", 0xab, 0xcd, "01")), parent(true));
        assert_eq!(Parent::read(&header("00", 0xab, 0xcd, "02")), parent(false));
        assert_eq!(Parent::read(&header("01", 0xab, 0xcd, "03-more")), parent(true));
        for wrong in [
            header("00", 0xab, 0xcd, "01-more"),
            header("ff", 0xab, 0xcd, "01"),
            header("00", 0, 0xcd, "01"),
            header("00", 0xab, 0, "01"),
            header("00", 0xab, 0xcd, "1"),
            header("00", 0xab, 0xcd, "01").to_uppercase(),
        ] {
            assert_eq!(Parent::read(&wrong), None, "{wrong}");
        }
    }
}
