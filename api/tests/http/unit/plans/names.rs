//! Unit tests of `plans::names`.

use api::internals::plans::names::{Names, Taken};

#[test]
fn the_first_way_to_write_a_name_stays() {
    let mut names = Names::default();
    let taken = ["Café", "Rang", "CAFE\u{301}", "CAFE\u{301}", "Café"].map(|name| names.take(name));
    assert_eq!(taken, [Taken::New(0), Taken::New(1), Taken::Respelled(0), Taken::Known(0), Taken::Known(0)]);
    assert_eq!((names.first(0), names.first(1)), ("Café", "Rang"));
}
