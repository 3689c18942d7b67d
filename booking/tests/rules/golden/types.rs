//! Every stored type must still have the shape that `types.txt` records for the last release. The names of fields and
//! variants are part of it, because only they show that two of one type have changed places.

use booking::Added;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::tracer::trace;
use super::{RELEASED_RULES, WHAT_TO_DO, kinds};

/// The released lines that are gone. Two types of one name may have equal lines, so each line counts once.
fn missing<'a>(released: impl Iterator<Item = &'a str>, mut current: Vec<String>) -> Vec<&'a str> {
    let is_gone = |line: &&str| current.iter().position(|now| now == line).map(|at| current.remove(at)).is_none();
    released.filter(is_gone).collect()
}

#[test]
fn released_types_keep_their_shape() {
    let released = include_str!("types.txt").lines().filter(|line| !line.starts_with('#'));
    assert!(released.clone().count() > 1_000, "types.txt is incomplete");
    let missing = missing(released, kinds::describe(RELEASED_RULES)).join("\n");
    assert!(
        missing.is_empty(),
        "these have changed:\n{missing}\n{WHAT_TO_DO}\nIf you have only renamed something, rename it in types.txt too."
    );
}

/// Declares a struct and an enum in it under the same names each time, and describes them under rules 9.
macro_rules! described {
    ($fields:tt, $variants:tt) => {{
        #[derive(Deserialize)]
        struct Seat $fields
        #[derive(Deserialize)]
        enum Use $variants
        describe::<Seat>()
    }};
}

fn describe<T: DeserializeOwned>() -> Vec<String> {
    trace::<T>(9).lines.into_values().collect()
}

#[test]
#[expect(dead_code, reason = "the types are only traced")]
fn only_new_variants_at_the_end_and_added_fields_of_later_rules_are_allowed() {
    let released = described!({ row: u16, number: u16, uses: Vec<Use> }, { Free, Sold(Option<i64>) });
    assert_eq!(released, ["Seat { row: u16, number: u16, uses: [Use] }", "Use::0 Free", "Use::1 Sold Option<i64>"]);
    let changed = |current| missing(released.iter().map(String::as_str), current);
    let (seat, sold) = (&*released[0], &*released[2]);

    let swapped = described!({ number: u16, row: u16, uses: Vec<Use> }, { Free, Sold(Option<i64>) });
    assert_eq!(changed(swapped), [seat]);
    let wider = described!({ row: u32, number: u16, uses: Vec<Use> }, { Free, Sold(Option<i64>) });
    assert_eq!(changed(wider), [seat]);
    let inserted = described!({ row: u16, number: u16, uses: Vec<Use> }, { Free, Held, Sold(Option<i64>) });
    assert_eq!(changed(inserted), [sold]);
    let plain = described!({ row: u16, number: u16, uses: Vec<Use>, note: Option<u8> }, { Free, Sold(Option<i64>) });
    assert_eq!(changed(plain), [seat]);
    let early = described!({ row: u16, number: u16, uses: Vec<Use>, note: Added<u8, 9> }, { Free, Sold(Option<i64>) });
    assert_eq!(early[0], "Seat { row: u16, number: u16, uses: [Use], note: Option<u8> since 9 }");

    let allowed =
        described!({ row: u16, note: Added<u8, 10>, number: u16, uses: Vec<Use> }, { Free, Sold(Option<i64>), Held });
    assert_eq!(changed(allowed), [""; 0]);
}
