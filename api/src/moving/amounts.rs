//! What was paid, as people and programs write it: `45`, `45,00`, `1.234,50 €`, `EUR 45.0000`.

/// An amount in minor units of a currency with so many digits behind the point; none if it is none.
pub fn read(text: &str, digits: u32) -> Option<i64> {
    let is_sign = |c: char| c.is_alphabetic() || c.is_whitespace() || "€$£₺¥₹'’*".contains(c);
    let text: String = text.chars().filter(|c| !is_sign(*c)).collect();
    // "45,-" is what some houses write for round prices.
    let text = text.trim_end_matches(['-', '–']).trim_end_matches([',', '.']);
    let digits = digits as usize;
    let marks: Vec<(usize, char)> = text.char_indices().filter(|(_, c)| !c.is_ascii_digit()).collect();
    if text.is_empty() || marks.iter().any(|(_, mark)| !matches!(mark, '.' | ',')) {
        return None;
    }
    let point = marks.last().copied().filter(|(at, mark)| {
        let behind = text.len() - at - 1;
        let again = marks.iter().filter(|(_, other)| other == mark).count() > 1;
        // Three figures behind the only kind of mark are thousands, but where a currency has as many behind its point.
        !again && (behind != 3 || digits == 3 || marks.len() > 1)
    });
    let (whole, part) = point
        .map_or((text, ""), |(at, _)| (text.get(..at).unwrap_or_default(), text.get(at + 1..).unwrap_or_default()));
    let whole: String = whole.chars().filter(char::is_ascii_digit).collect();
    let (part, rest) = part.split_at(part.len().min(digits));
    if rest.bytes().any(|byte| byte != b'0') {
        return None;
    }
    format!("0{whole}{part:0<digits$}").parse().ok()
}
