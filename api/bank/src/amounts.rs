//! Money as banks write it: `1.234,50`, `-1'234.5`, `12,00-`, `12,00 S`, `(£12.00)`. Deliberately not here: rounding. An amount is
//! read exactly or not at all.

/// Digits after the point that are kept: more than any currency has.
const PLACES: u32 = 6;
/// Digits before the point, so that no sum of a file's amounts overflows.
const WHOLE_DIGITS_MAX: usize = 15;
const MINOR_UNITS_MAX: u64 = 999_999_999_999_999;
/// More than an amount with a sign and a currency has.
const BYTES_MAX: usize = 64;

/// Money in millionths of a unit, negative if it left the account.
pub(crate) type Millionths = i128;

/// Whether a mark says that money came in. None for a word that is no such mark.
pub(crate) fn is_incoming(mark: &str) -> Option<bool> {
    const IN: &str = "+ h c cr crdt credit crédit credito haben gutschrift eingang bij in accredito alacak";
    const OUT: &str = "- s d dr db dbit debit débit debet soll belastung lastschrift ausgang af out addebito borç borc";
    let mark = mark.to_lowercase();
    [(IN, true), (OUT, false)]
        .into_iter()
        .find(|(marks, _)| marks.split(' ').any(|m| m == mark))
        .map(|(_, is_in)| is_in)
}

/// The currency that a code or a symbol stands for, where `usual` is that of the organization.
pub(crate) fn currency(word: &str, usual: &str) -> Option<String> {
    let word = word.to_uppercase();
    let code = match word.as_str() {
        "€" | "EURO" | "EUROS" => "EUR",
        "£" => "GBP",
        "₺" | "TL" => "TRY",
        "FR" | "SFR" => "CHF",
        "$" if usual.ends_with('D') => usual,
        "$" => "USD",
        code if code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_uppercase()) => code,
        _ => return None,
    };
    Some(code.to_owned())
}

/// In the minor units of a currency, unless that would need rounding or is absurdly large.
pub(crate) fn minor_units(amount: Millionths, decimals: u8) -> Option<u64> {
    let unit = 10_i128.pow(PLACES.checked_sub(decimals.into())?);
    u64::try_from(amount / unit).ok().filter(|units| amount % unit == 0 && *units <= MINOR_UNITS_MAX)
}

/// Digits with the given decimal mark. Any other mark must stand between thousands.
pub(crate) fn number(digits: &str, point: char) -> Option<Millionths> {
    let (whole, part) = digits.split_once(point).unwrap_or((digits, ""));
    let groups: Vec<&str> = whole.split(|c: char| c.is_whitespace() || ".,'’".contains(c)).collect();
    let is_grouped = match groups.as_slice() {
        // India groups by two, except for the last three.
        [first, middle @ .., last] => {
            (1..=3).contains(&first.len()) && middle.iter().all(|group| matches!(group.len(), 2 | 3)) && last.len() == 3
        }
        _ => !whole.is_empty() || !part.is_empty(),
    };
    let (whole, part, places) = (groups.concat(), part.trim_end_matches('0'), PLACES as usize);
    let whole = whole.trim_start_matches('0');
    let fits = is_grouped && whole.len() <= WHOLE_DIGITS_MAX && part.len() <= places;
    format!("0{whole}{part:0<places$}").parse().ok().filter(|_| fits)
}

/// An amount taken apart, before it is known which mark is the decimal one.
pub(crate) struct Written<'a> {
    digits: &'a str,
    pub(crate) is_negative: bool,
    pub(crate) currency: Option<String>,
}

impl<'a> Written<'a> {
    pub(crate) fn of(text: &'a str, usual_currency: &str) -> Option<Self> {
        if text.len() > BYTES_MAX {
            return None;
        }
        let (before, rest) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
        // The point of ",50" belongs to the number, and that of "Fr.50" does not.
        let before = before.strip_suffix(['.', ',']).filter(|b| !b.ends_with(char::is_alphabetic)).unwrap_or(before);
        let after = rest.rsplit(|c: char| c.is_ascii_digit()).next()?;
        let digits = text.get(before.len()..text.len() - after.len())?;
        // "45,-" is a round amount, not a negative one.
        let after = after.strip_prefix(['.', ',']).map_or(after, |rest| rest.trim_start_matches(['-', '–']));
        let around = format!("{before} {after}");
        let is_sign = |c: char| "-−–(".contains(c);
        let mut written = Self { digits, is_negative: around.contains(is_sign), currency: None };
        let words = around.split(|c: char| c.is_whitespace() || is_sign(c) || "+).\u{200e}\u{200f}".contains(c));
        for word in words.filter(|word| !word.is_empty()) {
            match is_incoming(word) {
                Some(is_incoming) => written.is_negative |= !is_incoming,
                None => written.currency = Some(currency(word, usual_currency)?),
            }
        }
        Some(written)
    }

    /// The decimal mark, if only one of the two makes sense: `1,5` and `1.234.567` tell, `1.234` and `12` do not.
    pub(crate) fn point(&self) -> Option<char> {
        match (number(self.digits, '.'), number(self.digits, ',')) {
            (Some(_), None) => Some('.'),
            (None, Some(_)) => Some(','),
            _ => None,
        }
    }

    /// Its value; `point` is the decimal mark of the file's other amounts. None if it is no number, or could be two.
    pub(crate) fn value(&self, point: Option<char>) -> Option<Millionths> {
        let size = match self.point().or(point) {
            Some(point) => number(self.digits, point),
            None => number(self.digits, '.').filter(|size| Some(*size) == number(self.digits, ',')),
        }?;
        Some(if self.is_negative { -size } else { size })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cents(text: &str, point: Option<char>) -> Option<i128> {
        Some(Written::of(text, "EUR")?.value(point)? / 10_000)
    }

    #[test]
    fn an_amount_is_read_however_it_is_written() {
        let incoming =
            "1234.5|1.234,50|1,234.50|1'234.50|1\u{202f}234,50 €|+1234,50|EUR 1234.500000000|1.234,50 H|1234.50CR";
        for text in incoming.split('|') {
            assert_eq!(cents(text, None), Some(123_450), "{text}");
        }
        for text in ["-12", "12,00-", "12,00 S", "−12.00", "(£12.00)", "-£12", "12.00 DR", "- 12,- €"] {
            assert_eq!(cents(text, None), Some(-1_200), "{text}");
        }
        assert_eq!([",50", "45,-", "Fr.50"].map(|text| cents(text, None)), [Some(50), Some(4_500), Some(5_000)]);
        for text in ["", "-", "free", "01.02.2026", "1,2,3", "1E5", "12 34", "1-2", "12 apples", "9999999999999999"] {
            assert_eq!(cents(text, Some(',')), None, "{text}");
        }
    }

    #[test]
    fn three_digits_after_a_mark_are_read_as_the_rest_of_the_file_says() {
        assert_eq!([Some(','), Some('.'), None].map(|point| cents("1.200", point)), [Some(120_000), Some(120), None]);
    }

    #[test]
    fn nothing_is_rounded() {
        assert_eq!([0, 2, 3, 200].map(|digits| minor_units(1_235_000, digits)), [None, None, Some(1_235), None]);
    }
}
