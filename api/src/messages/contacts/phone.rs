//! Converts phone numbers as people type them to international form (ITU-T E.164). A number without a country code
//! belongs to the venue's country. Its length is checked, but not whether it exists.
//!
//! The crate `phonenumber` (0.3.10) would send texts to wrong numbers: it drops the 0 of +39 06 and the 8 of +7 812.

use std::ops::RangeInclusive;

/// ISO 3166 country codes, each followed by its calling code.
const CALLING_CODES: &str = " AD376 AE971 AL355 AM374 AR54 AT43 AU61 AX358 AZ994 BA387 BE32 BG359 BR55 BY375 CA1 CH41 CL56 CN86 CO57 CY357 CZ420 \
    DE49 DK45 EE372 EG20 ES34 FI358 FO298 FR33 GB44 GE995 GG44 GI350 GL299 GR30 HK852 HR385 HU36 ID62 IE353 IL972 IM44 IN91 IS354 IT39 \
    JE44 JP81 KR82 KZ7 LI423 LT370 LU352 LV371 MA212 MC377 MD373 ME382 MK389 MT356 MX52 MY60 NL31 NO47 NZ64 PE51 PH63 PL48 PT351 RO40 \
    RS381 RU7 SA966 SE46 SG65 SI386 SK421 SM378 TH66 TN216 TR90 TW886 UA380 US1 VA39 VN84 XK383 ZA27 ";
/// For these calling codes, the fewest and the most digits that follow in a mobile or landline number. The figures are
/// those of libphonenumber 9.0.
const NATIONAL_LENGTHS: &str = "1:10-10 7:10-10 20:8-10 27:5-9 30:10-10 31:9-11 32:8-9 33:9-9 34:9-9 36:8-9 39:6-12 40:6-9 41:9-9 43:4-13 \
    44:9-10 45:8-8 46:7-9 47:8-8 48:7-9 49:5-15 51:8-9 52:10-10 54:10-11 55:10-11 56:9-9 57:8-10 60:8-10 61:9-9 \
    62:7-12 63:6-10 64:8-10 65:8-8 66:8-9 81:9-10 82:5-10 84:9-10 86:7-11 90:10-10 91:10-10 212:9-9 216:8-8 \
    298:6-6 299:6-6 350:8-8 351:9-9 352:4-11 353:7-10 354:7-9 355:8-9 356:8-8 357:8-8 358:5-10 359:6-9 370:8-8 \
    371:8-8 372:7-8 373:8-8 374:8-8 375:9-9 376:6-9 377:8-9 378:8-10 380:9-9 381:7-12 382:8-8 383:8-12 385:8-9 \
    386:8-8 387:8-9 389:8-8 420:9-9 421:6-9 423:7-9 852:8-8 886:8-9 966:9-9 971:8-9 972:8-12 993:8-8 994:9-9 995:9-9";
/// The calling codes with one or two digits. All others have three.
const SHORT_CODES: &str = "1 7 20 27 30 31 32 33 34 36 39 40 41 43 44 45 46 47 48 49 51 52 53 54 55 56 57 58 60 61 62 63 64 65 66 \
    81 82 84 86 90 91 92 93 94 95 98";
/// The calling codes after which a 0 belongs to the number: Italy, Côte d'Ivoire, Burkina Faso, Benin, Gabon, the
/// Republic of the Congo, San Marino and Tajikistan.
const CODES_WITH_ZERO: [&str; 8] = ["39", "225", "226", "229", "241", "242", "378", "992"];
const DIGITS: RangeInclusive<usize> = booking::limits::PHONE_DIGITS_MIN..=booking::limits::PHONE_DIGITS_MAX;

pub(super) fn calling_code(country: &str) -> Option<&'static str> {
    let code_in = |entry: &'static str| entry.strip_prefix(country).filter(|_| country.len() == 2);
    CALLING_CODES.split(' ').find_map(code_in)
}

/// Splits an international number into its calling code and the rest.
fn split_calling_code(digits: &str) -> Option<(&str, &str)> {
    let short = SHORT_CODES.split(' ').find(|code| digits.starts_with(code));
    digits.split_at_checked(short.map_or(3, str::len)).filter(|_| !digits.starts_with('0'))
}

fn has_possible_length(code: &str, national: &str) -> bool {
    let lengths = NATIONAL_LENGTHS.split(' ').find_map(|entry| {
        let (min, max) = entry.strip_prefix(code)?.strip_prefix(':')?.split_once('-')?;
        Some(min.parse().ok()?..=max.parse().ok()?)
    });
    let lengths: RangeInclusive<usize> = lengths.unwrap_or(0..=usize::MAX);
    lengths.contains(&national.len()) && DIGITS.contains(&(code.len() + national.len()))
}

/// The international call prefix. `00` is accepted for every country, because people often write it.
fn exit_codes(country: &str) -> &'static [&'static str] {
    match country {
        "CA" | "US" => &["011", "00"],
        "AU" => &["0011", "00"],
        "JP" => &["010", "00"],
        "BY" | "KZ" | "RU" => &["810", "00"],
        _ => &["00"],
    }
}

/// The number without the trunk prefix, which is dialled only within the country but often written after the calling
/// code too. `None` if the rest cannot be a number.
fn without_trunk_prefix<'a>(code: &str, digits: &'a str) -> Option<&'a str> {
    let has_zero = CODES_WITH_ZERO.contains(&code);
    let prefixes: &[&str] = match code {
        _ if has_zero => &[],
        "36" => &["06", "0"],
        "7" | "370" | "993" => &["8", "0"],
        "375" => &["80", "8", "0"],
        // In Mexico, mobile numbers used to have a 1 after the calling code.
        "1" | "52" => &["1", "0"],
        _ => &["0"],
    };
    // This may be a long Italian landline number, or somebody else's mobile number with a 0 before it.
    if code == "39" && digits.starts_with("03") && digits.len() == 11 {
        return None;
    }
    let mut readings = std::iter::once(digits).chain(prefixes.iter().filter_map(|prefix| digits.strip_prefix(prefix)));
    readings.find(|national| (has_zero || !national.starts_with('0')) && has_possible_length(code, national))
}

/// Reads a number that has neither a `+` nor an exit code. It may still start with the country's own calling code.
fn national_number<'a>(code: &str, digits: &'a str) -> Option<&'a str> {
    // Some Italian mobile numbers start with 39.
    let rest = digits.strip_prefix(code).filter(|_| code != "39" || digits.len() > 10);
    rest.and_then(|rest| without_trunk_prefix(code, rest)).or_else(|| without_trunk_prefix(code, digits))
}

/// Includes dashes, and the invisible direction marks that phones put around a copied number.
fn is_separator(c: char) -> bool {
    c.is_whitespace()
        || matches!(c, '-' | '/' | '.' | '(' | ')' | '\u{200e}'..='\u{2015}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Parses a number into international form. `country` (ISO 3166) applies if the number has no country code.
pub fn parse(input: &str, country: &str) -> Option<Box<str>> {
    let compact: String = input.chars().filter(|c| !is_separator(*c)).collect();
    let mut prefixes = ["+"].iter().chain(exit_codes(country));
    let (code, national) = if let Some(digits) = prefixes.find_map(|prefix| compact.strip_prefix(prefix)) {
        let (code, rest) = split_calling_code(digits)?;
        (code, without_trunk_prefix(code, rest)?)
    } else {
        let code = calling_code(country)?;
        (code, national_number(code, &compact)?)
    };
    code.bytes().chain(national.bytes()).all(|b| b.is_ascii_digit()).then(|| format!("+{code}{national}").into())
}

/// Whether a number in international form starts with one of these country codes. An empty list allows all.
pub fn is_in_countries(number: &str, countries: &[String]) -> bool {
    countries.is_empty() || countries.iter().any(|code| number.starts_with(code))
}
