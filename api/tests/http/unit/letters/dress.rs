//! Unit tests of `letters::dress`.

use api::internals::letters::dress::{Button, CONTROL, GROUNDS, HOUSE, TEXT, button, contrast};

#[test]
fn whatever_colour_a_house_has_its_buttons_can_be_read() {
    let read = |text: &str| {
        let [_, red, green, blue] = u32::from_str_radix(&text[1..], 16).unwrap().to_be_bytes();
        [red, green, blue]
    };
    let parts = [0, 90, 180, 255];
    for colour in parts.into_iter().flat_map(|r| parts.into_iter().flat_map(move |g| parts.map(|b| [r, g, b]))) {
        for (ground, under) in GROUNDS.into_iter().enumerate() {
            let button = button(colour, ground);
            let (on, ink) = (read(&button.ground), read(&button.ink));
            assert!(contrast(on, under) >= CONTROL && contrast(on, ink) >= TEXT, "{colour:?} {button:?}");
        }
    }
    let own = Button { ground: "#c4203c".to_owned(), ink: "#ffffff".to_owned() };
    assert_eq!(button(HOUSE, 0), own, "what can be read stays as it is");
}
