//! Unit tests of `letters::words`.

use api::internals::letters::words::{Words, fill};

#[test]
fn values_are_put_in_once() {
    let filled = fill("{title} on {moment}.", &[("title", "{moment}"), ("moment", "Monday")]);
    assert_eq!(filled, "{moment} on Monday.");
    assert_eq!(Words::of(Some("tr-TR")).language, "tr");
}
