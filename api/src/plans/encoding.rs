//! Decodes the text of a file. Its first bytes name the encoding, or else the media type's `charset`; otherwise it is
//! UTF-8. Deliberately not here: guessing a code page, because the same bytes are valid text in several.

use std::borrow::Cow;

use encoding_rs::{BIG5, EUC_KR, Encoding, GBK, SHIFT_JIS, UTF_8, UTF_16BE, UTF_16LE};

use crate::problem::{Kind, Problem};

/// Bytes in which zeros are looked for: text has them in UTF-16 only.
const LOOKED_AT: usize = 4_096;
/// What Excel's "CSV (MS-DOS)" is in, with the characters of the bytes from 128 on: the code pages that the Encoding Standard
/// leaves out.
const MS_DOS: [(u16, &str); 5] = [
    (
        437,
        "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u{a0}",
    ),
    (
        737,
        "ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩαβγδεζηθικλμνξοπρσςτυφχψ░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀ωάέήϊίόύϋώΆΈΉΊΌΎΏ±≥≤ΪΫ÷≈°∙·√ⁿ²■\u{a0}",
    ),
    (
        850,
        "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}",
    ),
    (
        852,
        "ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u{ad}˝˛ˇ˘§÷¸°¨˙űŘř■\u{a0}",
    ),
    (
        857,
        "ÇüéâäàåçêëèïîıÄÅÉæÆôöòûùİÖÜø£ØŞşáíóúñÑĞğ¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ºªÊËÈ\u{fffd}ÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµ\u{fffd}×ÚÛÙìÿ¯´\u{ad}±\u{fffd}¾¶§÷¸°¨·¹³²■\u{a0}",
    ),
];

/// What a file is in.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Form {
    /// One of the Encoding Standard.
    Known(&'static Encoding),
    /// One of [`MS_DOS`].
    MsDos(&'static str),
}

/// UTF-16 that nothing announces: every other byte of its line ends and commas is zero. One zero somewhere is an accident.
fn unmarked(bytes: &[u8]) -> Option<&'static Encoding> {
    let start = bytes.get(..LOOKED_AT).unwrap_or(bytes);
    let zeros = |nth: usize| start.iter().skip(nth).step_by(2).filter(|byte| **byte == 0).count();
    let many = |zeros: usize| zeros * 40 >= start.len() && zeros > 0;
    match (zeros(0), zeros(1)) {
        (0, low) if many(low) => Some(UTF_16LE),
        (high, 0) if many(high) => Some(UTF_16BE),
        _ => None,
    }
}

/// What a label stands for: those of the Encoding Standard, and numbers of code pages (`cp850`, `ibm850`, `windows-936`).
fn named(label: &str) -> Option<Form> {
    let label = label.trim().to_ascii_lowercase();
    // The standard takes ASCII for windows-1252. Whoever says ASCII and means more than that means UTF-8 today.
    if matches!(label.as_str(), "ascii" | "us-ascii" | "utf-8-sig") {
        return Some(Form::Known(UTF_8));
    }
    if let Some(known) = Encoding::for_label(label.as_bytes()) {
        return Some(Form::Known(known));
    }
    let number: u16 = label.trim_start_matches(|c: char| !c.is_ascii_digit()).parse().ok()?;
    let known = match number {
        // The same, but for the euro in place of a letter that only Turkish has.
        858 => return named("cp850"),
        932 => SHIFT_JIS,
        936 => GBK,
        949 => EUC_KR,
        950 => BIG5,
        874 | 1250..=1258 => Encoding::for_label(format!("windows-{number}").as_bytes())?,
        _ => return MS_DOS.iter().find(|(page, _)| *page == number).map(|(_, upper)| Form::MsDos(upper)),
    };
    Some(Form::Known(known))
}

fn ms_dos(bytes: &[u8], upper: &str) -> Option<String> {
    let upper: Vec<char> = upper.chars().collect();
    let one = |byte: &u8| match byte.checked_sub(128) {
        None => Some(char::from(*byte)),
        Some(at) => upper.get(usize::from(at)).copied().filter(|c| *c != char::REPLACEMENT_CHARACTER),
    };
    bytes.iter().map(one).collect()
}

/// The text of a file, with the `charset` that its sender named, if any.
pub fn decode<'a>(bytes: &'a [u8], charset: Option<&str>) -> Result<Cow<'a, str>, Problem> {
    let (form, mark) = match (Encoding::for_bom(bytes), unmarked(bytes), charset) {
        (Some((marked, mark)), _, _) => (Form::Known(marked), mark),
        (None, Some(unmarked), _) => (Form::Known(unmarked), 0),
        (None, None, None) => (Form::Known(UTF_8), 0),
        (None, None, Some(label)) => {
            let unknown = || {
                let detail = format!("the charset {label:?} is not supported: save the file as UTF-8");
                Kind::UnsupportedMediaType.detail(detail)
            };
            (named(label).ok_or_else(unknown)?, 0)
        }
    };
    let rest = bytes.get(mark..).unwrap_or_default();
    let text = match form {
        Form::Known(known) => known.decode_without_bom_handling_and_without_replacement(rest),
        Form::MsDos(upper) => ms_dos(rest, upper).map(Cow::Owned),
    };
    text.ok_or_else(|| unreadable(rest, form))
}

/// Names the first line that is not in the encoding, and what to do.
fn unreadable(bytes: &[u8], form: Form) -> Problem {
    if form != Form::Known(UTF_8) {
        let name = match form {
            Form::Known(known) => known.name(),
            Form::MsDos(_) => "the code page that was given",
        };
        return Kind::InvalidPlan
            .detail(format!("the file is not encoded in {name}: save it as UTF-8"))
            .with("pointer", "");
    }
    let sound = std::str::from_utf8(bytes).map_or_else(|error| error.valid_up_to(), str::len);
    let before = std::str::from_utf8(bytes.get(..sound).unwrap_or_default()).unwrap_or_default();
    let line = 1 + breaks(before);
    let detail = format!(
        "line {line}: the file is not in UTF-8. Save it as \"CSV UTF-8\", or say which code page it is in, such as \
         charset=windows-1252 for Excel's plain CSV in Western Europe"
    );
    Kind::InvalidPlan.detail(detail).with("pointer", "").with("line", line)
}

/// How many lines end in a text, each by CR, LF or both.
pub(super) fn breaks(text: &str) -> u32 {
    let bytes = text.as_bytes();
    let lone = |(at, byte): &(usize, &u8)| **byte == b'\n' || **byte == b'\r' && bytes.get(at + 1) != Some(&b'\n');
    bytes.iter().enumerate().filter(lone).count() as u32
}
