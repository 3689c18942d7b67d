//! Payment references (ISO 11649): making them, and finding them again in what a payer typed and two banks passed on.
//! Deliberately not here: other creditors' references, which have other lengths.

use std::collections::HashSet;

use crate::accounts::remainder;

/// Crockford's base 32: without I, L and O, which look like 1 and 0, and without U.
const ALPHABET: &str = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// Characters that hold the code, five bits each.
const BODY: usize = 8;
/// The same with the check digits before them.
const CHECKED: usize = BODY + 2;

fn check_digits(body: impl Iterator<Item = char>) -> u32 {
    98 - remainder(body.chain("RF00".chars()))
}

/// The creditor reference for the low 40 bits of `code`: `RF`, two check digits and eight letters and digits, without spaces.
pub fn reference(code: u64) -> String {
    let body: String =
        (0..BODY).rev().filter_map(|nth| ALPHABET.chars().nth((code >> (5 * nth)) as usize % 32)).collect();
    format!("RF{:02}{body}", check_digits(body.chars()))
}

/// How sure it is that a reference was meant, the surest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Evidence {
    /// It begins with `RF`.
    Marked,
    /// It lacks `RF`, but begins and ends where words do.
    Apart,
    /// It lacks `RF` and is joined to another word.
    Glued,
}

/// A letter or digit of a text.
#[derive(Clone, Copy)]
struct Sign {
    /// What it is taken for.
    meant: char,
    /// Whether it is joined to the one before.
    is_joined: bool,
    /// Whether it and the one before are digits of one number.
    is_in_number: bool,
}

fn signs(text: &str) -> Vec<Sign> {
    let mut before = ' ';
    let sign = |typed: char| {
        // East Asian keyboards type wide letters and digits.
        let wide = ('！'..='～').contains(&typed).then(|| char::from_u32(u32::from(typed) - 0xfee0));
        let typed = wide.flatten().unwrap_or(typed);
        let before = std::mem::replace(&mut before, typed);
        let meant = match typed.to_ascii_uppercase() {
            'O' => '0',
            'I' | 'L' | 'ı' | 'İ' => '1',
            other => other,
        };
        let is_in_number = before.is_ascii_digit() && typed.is_ascii_digit();
        typed.is_alphanumeric().then(|| Sign { meant, is_joined: before.is_alphanumeric(), is_in_number })
    };
    text.chars().filter_map(sign).collect()
}

/// The code of two check digits and a body, if they match.
fn code(signs: &[Sign]) -> Option<u64> {
    let [tens, ones, body @ ..] = signs else { return None };
    let check = tens.meant.to_digit(10)? * 10 + ones.meant.to_digit(10)?;
    let body = body.iter().map(|sign| sign.meant);
    if check != check_digits(body.clone()) {
        return None;
    }
    body.into_iter().try_fold(0, |code, c| Some(code << 5 | ALPHABET.find(c)? as u64))
}

/// Each code once, the surest first, and otherwise in the order of the text.
pub(crate) fn find(text: &str) -> Vec<(Evidence, u64)> {
    if text.len() < CHECKED {
        return Vec::new();
    }
    let signs = signs(text);
    let mut found: Vec<(Evidence, u64)> = Vec::new();
    let mut marked_until = 0;
    for (at, window) in signs.windows(CHECKED).enumerate() {
        let Some(code) = code(window) else { continue };
        let edges = || [signs.get(at), signs.get(at + CHECKED)].into_iter().flatten();
        if matches!(signs.get(..at), Some([.., r, f]) if (r.meant, f.meant) == ('R', 'F')) {
            found.push((Evidence::Marked, code));
            marked_until = at + CHECKED;
        } else if at >= marked_until && !edges().any(|sign| sign.is_in_number) {
            found.push((if edges().any(|sign| sign.is_joined) { Evidence::Glued } else { Evidence::Apart }, code));
        }
    }
    let mut seen = HashSet::new();
    let of = |wanted| found.iter().copied().filter(move |(evidence, _)| *evidence == wanted);
    let ranked = [Evidence::Marked, Evidence::Apart, Evidence::Glued].into_iter().flat_map(of);
    ranked.filter(|(_, code)| seen.insert(*code)).collect()
}

/// The codes of all references in a remittance text, each once, those with `RF` first. Letter case, spaces and punctuation do not
/// matter, O is read as 0, and I and l as 1. `RF` may be left out, unless the rest begins or ends in the middle of a number.
///
/// Two check digits also match by chance, for one candidate in 97. So a text with dates or other numbers sometimes yields a code that
/// nobody meant: look each code up, and ignore those that were never given out.
pub fn references_in(text: &str) -> Vec<u64> {
    find(text).into_iter().map(|(_, code)| code).collect()
}
