//! Unit tests of `brand`.

use api::internals::brand::colour;

#[test]
fn colours_are_read_in_one_form() {
    assert_eq!(colour("#B3202e"), Some([0xb3, 0x20, 0x2e]));
    for wrong in ["", "#", "b3202e", "#b3202", "#b3202e0", "#+3202e", "red", "#é202e"] {
        assert_eq!(colour(wrong), None, "{wrong}");
    }
}
