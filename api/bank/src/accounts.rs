//! Validates and normalises IBANs (ISO 13616) and BICs (ISO 9362) as people type them. It does not verify national
//! check digits, or that an account or a bank exists.

use crate::Error;

/// The countries of the IBAN registry (release 101), by the length of their IBANs.
const IBAN_LENGTHS: [(usize, &str); 18] = [
    (15, "NO"),
    (16, "BE"),
    (18, "DK FI FK FO GL NL SD"),
    (19, "MK SI"),
    (20, "AT BA EE KZ LT LU MN XK"),
    (21, "CH HR LI LV"),
    (22, "BG BH CR DE GB GE IE ME RS VA"),
    (23, "AE GI IL IQ OM SO TL"),
    (24, "AD CZ ES MD PK RO SA SE SK TN VG"),
    (25, "LY PT ST"),
    (26, "IS TR"),
    (27, "BI DJ FR GR IT MC MR SM"),
    (28, "AL AZ BY CY DO GT HN HU LB NI PL SV"),
    (29, "BR EG PS QA UA"),
    (30, "JO KW MU YE"),
    (31, "MT SC"),
    (32, "LC"),
    (33, "RU"),
];

/// Countries whose IBANs contain the account number as banks print it.
const COUNTRIES_WITH_PLAIN_NUMBERS: [&str; 10] = ["AT", "BE", "DE", "ES", "FR", "GB", "IE", "IT", "NL", "TR"];
/// Some banks add two digits for a sub-account, and a statement may put the bank's code in front.
const NUMBER_DIGITS_COMPARED: usize = 6;

/// Whether an IBAN or account number from a statement can be the account with the IBAN `own`.
pub fn may_be_account(own: &str, named: &str) -> bool {
    if named.starts_with(char::is_alphabetic) {
        return named == own;
    }
    let number = named.strip_suffix("00").unwrap_or(named).trim_start_matches('0');
    let end = number.get(number.len().saturating_sub(NUMBER_DIGITS_COMPARED)..).unwrap_or(number);
    own.contains(end) || !COUNTRIES_WITH_PLAIN_NUMBERS.iter().any(|country| own.starts_with(country))
}

/// An account number, or something in the form of an IBAN, without its separators.
pub(crate) fn account_number(text: &str) -> Option<String> {
    let plain: String = text.chars().filter(|c| !matches!(c, ' ' | '-' | '.')).collect();
    let has_length = |(length, countries): &(usize, &str)| {
        *length == plain.len() && countries.split(' ').any(|code| plain.starts_with(code))
    };
    let is_number = (4..=34).contains(&plain.len()) && plain.bytes().all(|byte| byte.is_ascii_digit());
    (is_number || (IBAN_LENGTHS.iter().any(has_length) && plain.bytes().all(|byte| byte.is_ascii_alphanumeric())))
        .then_some(plain)
}

/// The ISO 7064 MOD 97-10 remainder, in which A to Z stand for 10 to 35.
pub(crate) fn mod97(characters: impl Iterator<Item = char>) -> u32 {
    let values = characters.filter_map(|c| c.to_digit(36));
    values.fold(0, |sum, value| (sum * if value < 10 { 10 } else { 100 } + value) % 97)
}

/// Converts to upper case, and removes separators and the invisible characters that come with copied text.
pub(crate) fn compact(typed: &str) -> String {
    let is_filler = |c: char| {
        c.is_whitespace()
            || matches!(c, '-' | '.' | '\u{ad}' | '\u{200b}'..='\u{2015}' | '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{feff}')
    };
    typed.chars().filter(|c| !is_filler(*c)).map(|c| c.to_ascii_uppercase()).collect()
}

/// Checks an IBAN's length for its country and its check digits. Returns it in upper case without spaces.
pub fn iban(typed: &str) -> Result<String, Error> {
    let compact = compact(typed);
    let iban = compact.strip_prefix("IBAN").map_or(compact.as_str(), |rest| rest.trim_start_matches(':'));
    if !iban.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(Error::new("An IBAN has only the letters A to Z and digits: remove the other characters."));
    }
    let (head, account) = iban.split_at_checked(4).unwrap_or_default();
    let (country, check) = head.split_at_checked(2).unwrap_or_default();
    let (true, Ok(check)) = (country.bytes().all(|byte| byte.is_ascii_alphabetic()), check.parse::<u8>()) else {
        return Err(Error::new("An IBAN begins with two letters and two digits, such as DE89: enter all of it."));
    };
    let Some((length, _)) = IBAN_LENGTHS.iter().find(|(_, countries)| countries.contains(country)) else {
        return Err(Error::new(format!("No country's IBANs begin with {country}: check the first two letters.")));
    };
    if iban.len() != *length {
        return Err(Error::new(format!(
            "An IBAN that begins with {country} has {length} characters, but this one has {}: compare it with your bank statement.",
            iban.len()
        )));
    }
    if !(2..=98).contains(&check) || mod97(account.chars().chain(head.chars())) != 1 {
        return Err(Error::new("The check digits of this IBAN do not match: look for a typing mistake."));
    }
    Ok(iban.to_owned())
}

/// Checks a BIC's format. Returns it in upper case without spaces.
pub fn bic(typed: &str) -> Result<String, Error> {
    let compact = compact(typed);
    let bic = compact.strip_prefix("BIC:").unwrap_or(&compact);
    if !matches!(bic.len(), 8 | 11) || !bic.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(Error::new("A BIC has 8 or 11 letters and digits: compare it with your bank statement."));
    }
    if !bic.bytes().skip(4).take(2).all(|byte| byte.is_ascii_alphabetic()) {
        return Err(Error::new(
            "The fifth and sixth characters of a BIC are letters that name a country: look for a typing mistake.",
        ));
    }
    Ok(bic.to_owned())
}

/// Formats a text in groups of four characters, as IBANs and references are printed.
pub fn grouped(text: &str) -> String {
    let mut groups = String::new();
    for (index, c) in text.chars().filter(|c| !c.is_whitespace()).enumerate() {
        if index > 0 && index % 4 == 0 {
            groups.push(' ');
        }
        groups.push(c);
    }
    groups
}
