//! Text messages in the letters that every phone has (GSM 03.38, the alphabet of 7 bits). One letter beyond them would make the whole
//! message cost twice as much, so others are written as the closest ones: Turkish without its marks, Greek and Cyrillic in Latin.

/// Letters that take one place.
const ONE: &str = "@£$¥èéùìòÇØøÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿\
    abcdefghijklmnopqrstuvwxyzäöñüà";
/// Letters that take two.
const TWO: &str = "^{}\\[~]|€";
/// Places of a message of two parts.
const PLACES_MAX: usize = 2 * 153;
/// Stands for what was left out.
const MORE: &str = "...";

fn places(c: char) -> usize {
    if TWO.contains(c) { 2 } else { 1 }
}

pub fn width(text: &str) -> usize {
    text.chars().map(places).sum()
}

/// The same in these letters only.
fn plain(text: &str) -> String {
    let has = |c: char| ONE.contains(c) || TWO.contains(c);
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        if has(c) {
            out.push(c);
        } else {
            out.extend(any_ascii::any_ascii_char(c).chars().map(|c| if has(c) { c } else { ' ' }));
        }
    }
    out
}

/// A text with a link behind it, in two parts at most: of what is too long the end of the text is left out.
pub fn message(text: &str, link: &str) -> String {
    let (text, link) = (plain(text), plain(link));
    if width(&text) + 1 + width(&link) <= PLACES_MAX {
        return format!("{text} {link}");
    }
    let mut left = PLACES_MAX.saturating_sub(width(&link) + 1 + MORE.len());
    let kept: String = text
        .chars()
        .take_while(|c| {
            let fits = places(*c) <= left;
            left = left.saturating_sub(places(*c));
            fits
        })
        .collect();
    format!("{}{MORE} {link}", kept.trim_end())
}
