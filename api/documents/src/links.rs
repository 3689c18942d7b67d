//! Finds web and e-mail addresses in the text that staff write.

use linkify::{LinkFinder, LinkKind};

/// Typographic marks around an address, which linkify takes for a part of it.
const MARKS: [char; 11] = ['’', '‘', '‚', '”', '“', '„', '»', '«', '›', '‹', '…'];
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
    let is_name = |name: &str| !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || "._+-'".contains(c));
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

/// The first address that begins with `https://`, `http://` or `www.`, or is an e-mail address.
pub fn find(text: &str) -> Option<FoundLink<'_>> {
    LinkFinder::new().url_must_have_scheme(false).links(text).find_map(|link| {
        let opened = link.as_str().trim_start_matches(MARKS);
        let label = opened.trim_end_matches(|c: char| MARKS.contains(&c) || ".,;:!?".contains(c));
        let is_web = ["https://", "http://", "www."].iter().any(|start| has_prefix(label, start));
        let url = target(label).filter(|_| is_web || *link.kind() == LinkKind::Email)?;
        let (before, from) = text.split_at(link.end() - opened.len());
        Some(FoundLink { before, label, url, after: from.split_at(label.len()).1 })
    })
}
