//! The decimal places of each currency, and amounts as decimal text.

use booking::finance::money::{Currency, Money};

/// A currency's decimal places according to ISO 4217. The web UI uses the same list (`ui/src/lib/i18n/decimals.json`),
/// because the browsers' own list omits minor units that are no longer in use.
pub fn decimal_places(currency: Currency) -> u32 {
    match currency.to_string().as_str() {
        "BIF" | "CLP" | "DJF" | "GNF" | "ISK" | "JPY" | "KMF" | "KRW" | "PYG" | "RWF" | "UGX" | "UYI" | "VND"
        | "VUV" | "XAF" | "XOF" | "XPF" => 0,
        "BHD" | "IQD" | "JOD" | "KWD" | "LYD" | "OMR" | "TND" => 3,
        "CLF" | "UYW" => 4,
        _ => 2,
    }
}

/// Formats an amount in minor units with a decimal point and the currency's decimal places, such as `45.05`.
pub fn format_decimal(amount: i64, currency: Currency) -> String {
    let digits = decimal_places(currency);
    let unit = 10_i64.pow(digits);
    let width = digits as usize;
    let sign = if amount < 0 { "-" } else { "" };
    let (whole, fraction) = ((amount / unit).abs(), (amount % unit).abs());
    if width == 0 { amount.to_string() } else { format!("{sign}{whole}.{fraction:0width$}") }
}

/// Parses an amount such as `0.50 EUR`.
pub fn parse(text: &str) -> Option<Money> {
    let (number, currency) = text.trim().split_once(' ')?;
    let currency: Currency = currency.trim().parse().ok()?;
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let digits = decimal_places(currency) as usize;
    let is_number = !whole.is_empty() && whole.bytes().chain(fraction.bytes()).all(|b| b.is_ascii_digit());
    if !is_number || fraction.len() > digits {
        return None;
    }
    Some(Money { amount: format!("{whole}{fraction:0<digits$}").parse().ok()?, currency })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn amounts_are_parsed_strictly() {
        for (text, amount) in
            [("0.50 EUR", 50), ("175 HUF", 17_500), ("50 JPY", 50), ("0.1 KWD", 100), (" 2.5  DKK", 250)]
        {
            assert_eq!(parse(text).map(|money| money.amount), Some(amount), "{text}");
        }
        for text in [
            "",
            "0.50",
            "EUR 0.50",
            "0,50 EUR",
            "0.505 EUR",
            "0.5 JPY",
            "-1 EUR",
            ".5 EUR",
            "1 eur",
            "99999999999999999999 EUR",
        ] {
            assert_eq!(parse(text), None, "{text}");
        }
    }

    #[test]
    fn amounts_have_the_decimal_places_of_their_currency() {
        let formatted = |amount, code: &str| format_decimal(amount, code.parse().unwrap());
        assert_eq!(
            [formatted(4_505, "EUR"), formatted(5, "USD"), formatted(900, "JPY"), formatted(1_234, "KWD")],
            ["45.05", "0.05", "900", "1.234"]
        );
        assert_eq!(
            [formatted(-4_505, "EUR"), formatted(-5, "USD"), formatted(-900, "JPY")],
            ["-45.05", "-0.05", "-900"]
        );
    }

    #[test]
    fn web_ui_uses_the_same_decimal_places() {
        let ui_decimals: BTreeMap<u32, String> =
            serde_json::from_str(include_str!("../../../ui/src/lib/i18n/decimals.json")).unwrap();
        let letters = || 'A'..='Z';
        for code in letters().flat_map(|a| letters().flat_map(move |b| letters().map(move |c| format!("{a}{b}{c}")))) {
            let ui_digits =
                ui_decimals.iter().find(|(_, all)| all.split(' ').any(|one| one == code)).map_or(2, |(n, _)| *n);
            assert_eq!(decimal_places(code.parse().unwrap()), ui_digits, "{code}");
        }
    }
}
