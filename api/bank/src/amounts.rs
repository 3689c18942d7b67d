//! Parses amounts as banks write them: `1.234,50`, `-1'234.5`, `12,00-`, `12,00 S`, `(£12.00)`. Nothing is rounded: an
//! amount is parsed exactly or not at all.

/// The number of decimal places kept, which is more than any currency has.
const DECIMAL_PLACES: u32 = 6;
/// The most digits before the decimal separator, so that the sum of a file's amounts cannot overflow.
const WHOLE_DIGITS_MAX: usize = 15;
const MINOR_UNITS_MAX: u64 = 999_999_999_999_999;
/// A longer text is not parsed as an amount. The limit leaves ample room for a sign and a currency.
const BYTES_MAX: usize = 64;

/// An amount in millionths of a currency unit. It is negative if the money left the account.
pub(crate) type Millionths = i128;

/// Whether a credit/debit indicator means that money came in. `None` if the word is not an indicator.
pub(crate) fn is_incoming(indicator: &str) -> Option<bool> {
    const IN: &str = "+ h k c cr crdt credit crédit credito kredit haben gutschrift eingang bij in accredito alacak \
                      incoming inflow deposit einnahme entrata entrée abono";
    const OUT: &str = "- s d dr db dbit debit débit debito debet soll belastung lastschrift ausgang af out addebito borç borc \
                       outgoing outflow withdrawal ausgabe uscita sortie cargo";
    let indicator = indicator.to_lowercase();
    [(IN, true), (OUT, false)]
        .into_iter()
        .find(|(indicators, _)| indicators.split(' ').any(|m| m == indicator))
        .map(|(_, is_in)| is_in)
}

/// The currency code for a code or a symbol. `default_currency` is the organization's, and decides what `$` means.
pub(crate) fn currency(word: &str, default_currency: &str) -> Option<String> {
    let word = word.to_uppercase();
    let code = match word.as_str() {
        // "¤" is what remains of the euro sign if ISO 8859-15 was converted as ISO 8859-1.
        "€" | "¤" | "EURO" | "EUROS" => "EUR",
        "£" => "GBP",
        "₺" | "TL" => "TRY",
        "FR" | "SFR" => "CHF",
        "$" if default_currency.ends_with('D') => default_currency,
        "$" => "USD",
        code if code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_uppercase()) => code,
        _ => return None,
    };
    Some(code.to_owned())
}

/// Converts to a currency's minor units. Returns `None` if that would need rounding, or if the amount is negative or
/// exceeds `MINOR_UNITS_MAX`.
pub(crate) fn minor_units(amount: Millionths, decimals: u8) -> Option<u64> {
    let unit = 10_i128.pow(DECIMAL_PLACES.checked_sub(decimals.into())?);
    u64::try_from(amount / unit).ok().filter(|units| amount % unit == 0 && *units <= MINOR_UNITS_MAX)
}

/// Parses a number with the given decimal separator. Any other separator must be a thousands separator.
pub(crate) fn parse_number(digits: &str, separator: char) -> Option<Millionths> {
    let (whole, fraction) = digits.split_once(separator).unwrap_or((digits, ""));
    // U+FFFD is what remains of a curly apostrophe after a wrong conversion.
    let groups: Vec<&str> = whole.split(|c: char| c.is_whitespace() || ".,'’‘´`\u{fffd}".contains(c)).collect();
    let is_grouped = match groups.as_slice() {
        // India groups digits by two, except for the last three.
        [first, middle @ .., last] => {
            (1..=3).contains(&first.len()) && middle.iter().all(|group| matches!(group.len(), 2 | 3)) && last.len() == 3
        }
        _ => !whole.is_empty() || !fraction.is_empty(),
    };
    let (whole, fraction, places) = (groups.concat(), fraction.trim_end_matches('0'), DECIMAL_PLACES as usize);
    let whole = whole.trim_start_matches('0');
    let fits = is_grouped && whole.len() <= WHOLE_DIGITS_MAX && fraction.len() <= places;
    format!("0{whole}{fraction:0<places$}").parse().ok().filter(|_| fits)
}

/// An amount split into digits, sign and currency, before its decimal separator is known.
pub(crate) struct RawAmount<'a> {
    digits: &'a str,
    pub(crate) is_negative: bool,
    pub(crate) currency: Option<String>,
}

impl<'a> RawAmount<'a> {
    pub(crate) fn parse(text: &'a str, default_currency: &str) -> Option<Self> {
        if text.len() > BYTES_MAX {
            return None;
        }
        let (before, rest) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
        // The separator in ",50" belongs to the number, but the one in "Fr.50" does not.
        let before = before.strip_suffix(['.', ',']).filter(|b| !b.ends_with(char::is_alphabetic)).unwrap_or(before);
        let after = rest.rsplit(|c: char| c.is_ascii_digit()).next()?;
        let digits = text.get(before.len()..text.len() - after.len())?;
        // "45,-" is a round amount, not a negative one.
        let after = after.strip_prefix(['.', ',']).map_or(after, |rest| rest.trim_start_matches(['-', '–']));
        let around = format!("{before} {after}");
        let is_sign = |c: char| "-−–(".contains(c);
        let mut raw = Self { digits, is_negative: around.contains(is_sign), currency: None };
        let words = around.split(|c: char| c.is_whitespace() || is_sign(c) || "+).\u{200e}\u{200f}".contains(c));
        for word in words.filter(|word| !word.is_empty()) {
            match is_incoming(word) {
                Some(is_incoming) => raw.is_negative |= !is_incoming,
                None => raw.currency = Some(currency(word, default_currency)?),
            }
        }
        Some(raw)
    }

    /// The decimal separator, if only one reading is valid. `1,5` and `1.234.567` are unambiguous; `1.234` and `12` are
    /// not.
    pub(crate) fn decimal_separator(&self) -> Option<char> {
        match (parse_number(self.digits, '.'), parse_number(self.digits, ',')) {
            (Some(_), None) => Some('.'),
            (None, Some(_)) => Some(','),
            _ => None,
        }
    }

    /// The amount's value, using the file's decimal `separator` if the amount does not reveal its own. Returns `None`
    /// if the amount is invalid or ambiguous.
    pub(crate) fn value(&self, separator: Option<char>) -> Option<Millionths> {
        let magnitude = match self.decimal_separator().or(separator) {
            Some(separator) => parse_number(self.digits, separator),
            None => {
                parse_number(self.digits, '.').filter(|magnitude| Some(*magnitude) == parse_number(self.digits, ','))
            }
        }?;
        Some(if self.is_negative { -magnitude } else { magnitude })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cents(text: &str, separator: Option<char>) -> Option<i128> {
        Some(RawAmount::parse(text, "EUR")?.value(separator)? / 10_000)
    }

    #[test]
    fn amounts_parse_in_all_common_formats() {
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
    fn ambiguous_amounts_use_the_files_decimal_separator() {
        assert_eq!(
            [Some(','), Some('.'), None].map(|separator| cents("1.200", separator)),
            [Some(120_000), Some(120), None]
        );
    }

    #[test]
    fn nothing_is_rounded() {
        assert_eq!([0, 2, 3, 200].map(|digits| minor_units(1_235_000, digits)), [None, None, Some(1_235), None]);
    }
}
