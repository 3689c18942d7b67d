//! Finds web and e-mail addresses in the text that staff write.

/// Punctuation that may follow an address without being part of it.
const TRAILING_PUNCTUATION: &str = ".,;:!?]}'’‘”“»«…";
const SCHEMES: [&str; 4] = ["https://", "http://", "mailto:", "tel:"];

/// An address, with the text around it.
pub struct FoundLink<'a> {
    pub before: &'a str,
    /// The address as it was written.
    pub label: &'a str,
    pub url: String,
    pub after: &'a str,
}

fn is_host(text: &str) -> bool {
    let is_label = |label: &str| !label.is_empty() && label.chars().all(|c| c.is_alphanumeric() || c == '-');
    let is_domain = |last: &str| last.len() >= 2 && last.chars().all(char::is_alphabetic);
    text.rsplit_once('.').is_some_and(|(rest, last)| rest.split('.').all(is_label) && is_domain(last))
}

fn is_email_address(text: &str) -> bool {
    let is_name = |name: &str| !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || "._+-".contains(c));
    text.split_once('@').is_some_and(|(name, host)| is_name(name) && is_host(host))
}

fn has_prefix(text: &str, prefix: &str) -> bool {
    text.len() > prefix.len() && text.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
}

/// The URL of a web address, an e-mail address or a `tel:` link. `None` for anything else, such as `javascript:`.
pub fn target(address: &str) -> Option<String> {
    if SCHEMES.iter().any(|scheme| has_prefix(address, scheme)) {
        Some(address.to_owned())
    } else if is_email_address(address) {
        Some(format!("mailto:{address}"))
    } else {
        address.split(['/', '?', '#']).next().is_some_and(is_host).then(|| format!("https://{address}"))
    }
}

/// Cuts off the punctuation after an address. A closing bracket stays if the address has opened it.
fn without_punctuation(mut address: &str) -> &str {
    let mut unopened = address.matches(')').count().saturating_sub(address.matches('(').count());
    loop {
        address = address.trim_end_matches(|c| TRAILING_PUNCTUATION.contains(c));
        match address.strip_suffix(')').filter(|_| unopened > 0) {
            Some(shorter) => (address, unopened) = (shorter, unopened - 1),
            None => return address,
        }
    }
}

/// The first address that begins with `https://`, `http://` or `www.`, or is an e-mail address.
pub fn find(text: &str) -> Option<FoundLink<'_>> {
    let is_boundary = |c: char| c.is_whitespace() || c.is_control() || "<>\"".contains(c);
    let mut word_start = 0;
    for piece in text.split_inclusive(is_boundary) {
        let word = piece.trim_end_matches(is_boundary);
        let scheme_at = ["https://", "http://"].iter().filter_map(|scheme| word.find(scheme)).min();
        let (opening, rest) = word.split_at(scheme_at.or_else(|| word.find(char::is_alphanumeric)).unwrap_or(0));
        let label = without_punctuation(rest);
        let is_address = scheme_at.is_some() || has_prefix(label, "www.") || is_email_address(label);
        if let Some(url) = target(label).filter(|_| is_address) {
            let (before, from) = text.split_at(word_start + opening.len());
            return Some(FoundLink { before, label, url, after: from.split_at(label.len()).1 });
        }
        word_start += piece.len();
    }
    None
}
