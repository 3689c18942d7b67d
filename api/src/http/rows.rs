//! The rows of an import. An empty row is a few bytes of JSON but hundreds in memory, so a body that is within its
//! limit could still fill a node.

use std::fmt;
use std::marker::PhantomData;

use booking::limits;
use serde::de::{Deserialize, Deserializer, IgnoredAny, SeqAccess, Visitor};

/// The most rows that any import takes in one request.
pub(crate) const ROWS_MAX: usize = 20_000;
/// The most items that any list inside a row can have.
const INNER_MAX: usize = 50;
const _: () = assert!(limits::CUSTOMER_EMAILS_MAX <= INNER_MAX && limits::CUSTOMER_TAGS_MAX <= INNER_MAX);

/// Keeps at most one row more than [`ROWS_MAX`], so that the handler can refuse the request in its own words.
pub(crate) fn deserialize<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<Vec<T>, D::Error> {
    from.deserialize_seq(Rows { max: ROWS_MAX, item: PhantomData })
}

/// The same for a list inside a row.
pub(crate) fn inner<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<Vec<T>, D::Error> {
    from.deserialize_seq(Rows { max: INNER_MAX, item: PhantomData })
}

struct Rows<T> {
    max: usize,
    item: PhantomData<T>,
}

impl<'de, T: Deserialize<'de>> Visitor<'de> for Rows<T> {
    type Value = Vec<T>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a sequence")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Vec<T>, A::Error> {
        let mut rows = Vec::new();
        while rows.len() <= self.max {
            let Some(row) = list.next_element()? else { return Ok(rows) };
            rows.push(row);
        }
        while list.next_element::<IgnoredAny>()?.is_some() {}
        Ok(rows)
    }
}
