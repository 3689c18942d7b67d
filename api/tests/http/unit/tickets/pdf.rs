//! Unit tests of `tickets::pdf`.

use api::internals::tickets::fonts::Fonts;
use api::internals::tickets::paper::Paper;
use api::internals::tickets::pdf::{CURTAIN, legible, spell, write};
use api::internals::tickets::qr::Squares;

fn paper(title: &str) -> Paper {
    Paper {
        organizer: "Théâtre Θέατρο Театр".to_owned(),
        kind: "Ticket",
        title: title.to_owned(),
        moment: "Monday, 1 March 2027, 19:05".to_owned(),
        venue: "Haus".to_owned(),
        address: "Straße 1, Wien".to_owned(),
        notice: String::new(),
        place: ("Seat", "Stalls A-1".to_owned()),
        facts: vec![("Order".to_owned(), "ord_0".to_owned())],
        terms: vec!["One person.".to_owned()],
        notes: vec![("Entrance", "Side door\n".repeat(20)), ("Access", "x".repeat(9_000))],
        original: "The original is at https://example.org/o/ord_0.".to_owned(),
        color: None,
        squares: Squares::of("USHER1:0").unwrap(),
        language: "en".to_owned(),
    }
}

#[test]
fn colours_can_be_read_on_paper() {
    assert_eq!([CURTAIN, (0, 0, 0)].map(legible), [CURTAIN, (0, 0, 0)]);
    let (red, green, blue) = legible((255, 230, 0));
    assert!(red > green && green > 80 && blue == 0, "a yellow stays one: {red} {green} {blue}");
}

#[test]
fn a_page_for_each_whatever_it_says() {
    let hard = ["", "中文 العربية 🎭", &"W".repeat(500), "a\u{0}b\u{202e}c\n\td"];
    let papers: Vec<Paper> = hard.into_iter().map(paper).collect();
    let fonts = Fonts::of(None);
    let file = write(&fonts, papers).unwrap();
    assert!(file.starts_with(b"%PDF-") && file.len() < 200_000, "{}", file.len());
    assert!(write(&fonts, Vec::new()).is_none());
}

#[test]
fn a_ticket_in_other_letters_than_its_own_says_where_they_are() {
    let fonts = Fonts::of(None);
    let terms = |title: &str| {
        let mut paper = paper(title);
        spell(&fonts, &mut paper);
        paper.terms.join(" ")
    };
    assert_eq!(terms("Trio in B♭"), "One person.");
    assert_eq!(terms("თბილისი"), "One person. The original is at https://example.org/o/ord_0.");
}
