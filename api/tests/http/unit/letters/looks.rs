//! Unit tests of `letters::looks`.

use api::internals::letters::dress::Dress;
use api::internals::letters::looks::{html, text};
use api::internals::letters::sheet::{Card, Sheet};
use booking::State;

const SAID: &str = "Hello,\nyou\n \n\nhere: \u{e000} and\n\n\u{e002}\n\n--\nOrder 7\n\nBye";

fn sheet(word: &str) -> Sheet {
    let word = word.to_owned();
    Sheet {
        language: "en",
        from: word.clone(),
        cards: vec![Card { title: word.clone(), lines: vec![word.clone()], link: None }],
        sums: vec![(word, "1".to_owned())],
        link: Some(("Open", "https://tickets.example/o/1#\"x".to_owned())),
        ..Sheet::default()
    }
}

#[test]
fn what_strangers_wrote_stays_text() {
    let evil = "</p><script>alert(1)</script>";
    let dress = Dress::of(&State::default(), None);
    let page = html(&sheet(evil), &dress, (evil, &format!("{evil}\u{e000}\u{e001}\u{e002}")));
    assert!(!page.contains("<script") && page.matches("&lt;script").count() == 6, "{page}");
    assert!(page.contains("#&quot;x\""), "{page}");
}

#[test]
fn dates_and_links_stand_where_the_text_puts_them() {
    let plain = text(&sheet("Play"), SAID);
    let link = "Open:\nhttps://tickets.example/o/1#\"x";
    assert_eq!(plain, format!("Hello,\nyou\n\nhere:\n\nPlay\nPlay\n\nand\n\n{link}\n\n--\n\nOrder 7\n\nBye"));
    assert_eq!(text(&sheet("Play"), "Hi\n\n--\n"), "Hi");
    let page = html(&sheet("Play"), &Dress::of(&State::default(), None), ("s", SAID));
    let at = |what: &str| page.find(what).unwrap_or_else(|| panic!("{what} is not in {page}"));
    assert!(
        at("Hello,<br>you") < at("here:")
            && at("here:") < at("<strong")
            && at("<strong") < at(">and<")
            && at(">and<") < at("href=")
    );
    assert!(page.contains("class=\"dim\"") && !page.contains("http://"));
}
