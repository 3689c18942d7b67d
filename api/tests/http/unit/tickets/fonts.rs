//! Unit tests of `tickets::fonts`.

use api::internals::tickets::fonts::Fonts;
use krilla::text::TextDirection;

/// The program's own, and Hebrew.
fn with_hebrew() -> Fonts {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(
        folder.path().join("hebrew.TTF"),
        include_bytes!("../../../../src/tickets/fonts/for-tests-hebrew.ttf"),
    )
    .unwrap();
    std::fs::write(folder.path().join("broken.ttf"), b"no font").unwrap();
    std::fs::write(folder.path().join("README"), b"no font").unwrap();
    Fonts::of(Some(folder.path()))
}

#[test]
fn letters_of_europe_and_signs_of_music_are_there() {
    let fonts = Fonts::of(None);
    for letters in [&fonts.plain, &fonts.bold] {
        for c in "AzßçğİıŁőŞțΑωάἘΠриветЖЇѢ–—„“”’€₺₽… ♩♪♫♬♭♮♯𝄪𝄫".chars()
        {
            assert!(letters.find(c).is_some(), "{c}");
        }
    }
    let mut title = "Sonata in C♯ minor, Trio in B♭".to_owned();
    assert!(fonts.spell(&mut title));
    let pieces = fonts.bold.pieces(&title, &title);
    assert_eq!(pieces.iter().map(|piece| piece.text).collect::<String>(), title);
    let signs = pieces.iter().filter(|piece| piece.text.contains(['♯', '♭']));
    assert!(signs.map(|piece| piece.text.trim()).eq(["♯", "♭"]), "each in the font that has it");
}

#[test]
fn nothing_vanishes_that_no_font_has() {
    let fonts = Fonts::of(None);
    for (text, latin) in [
        ("Ana თბილისი", "Ana tbilisi"),
        ("中文 Abend", "ZhongWen Abend"),
        ("שלום, עולם", "slvm, 'vlm"),
        ("\u{202e}Ada\u{0}L.", "Ada L."),
        ("\u{10ffff}", "?"),
    ] {
        let mut spelt = text.to_owned();
        assert_eq!((fonts.spell(&mut spelt), spelt.as_str()), (text.contains("Ada"), latin), "{text}");
    }
}

#[test]
fn right_to_left_letters_stand_in_their_order() {
    let fonts = with_hebrew();
    let set = |line: &str| -> Vec<(String, bool)> {
        let mut spelt = line.to_owned();
        assert!(fonts.spell(&mut spelt), "{line}");
        let pieces = fonts.plain.pieces(line, line);
        assert!(pieces.iter().all(|piece| piece.width > 0.0));
        pieces.iter().map(|p| (p.text.to_owned(), p.direction == TextDirection::RightToLeft)).collect()
    };
    let piece = |text: &str, is_rtl| (text.to_owned(), is_rtl);
    assert_eq!(set("Ada שלום עולם 2"), [piece("Ada ", false), piece("2", false), piece("שלום עולם ", true)]);
    assert_eq!(set("שלום Ada!"), [piece("!", true), piece("Ada", false), piece("שלום ", true)]);
    assert_eq!(set("Ada"), [piece("Ada", false)]);
}

#[test]
fn lines_fit_and_lose_nothing() {
    let fonts = Fonts::of(None);
    let text = "A very long title of a play, with Donaudampfschifffahrtsgesellschaftskapitänsmützen in it";
    let lines = fonts.bold.lines(text, 20.0, 120.0);
    assert!(lines.iter().all(|line| fonts.bold.width(line, 20.0) <= 120.0), "{lines:?}");
    let without = |text: &str| text.replace(' ', "");
    assert_eq!(without(&lines.concat()), without(text));
    assert!(fonts.plain.lines("  ", 10.0, 100.0).is_empty());
}
