//! Lays out e-mails as plain text and as HTML.
//!
//! - This file: the order of an e-mail's blocks, and the plain text
//! - `page`: the standard HTML page
//! - `blocks`: the HTML of each block, which an organization's own HTML can insert too
//!
//! Mail clients differ: Outlook on Windows can only lay out tables, Gmail inverts colours by itself, and Apple Mail and
//! others honour `prefers-color-scheme`. So all essential styles are inline, and the style sheet in the head only
//! improves on them. Nothing is loaded remotely, so nobody can track when an e-mail is read; all pictures are attached.
//! Many clients hide pictures, so no picture is the only source of anything but a code.

pub(crate) mod blocks;
mod page;

use translations::fill;

use crate::content::{EmailContent, Section};
use crate::templates::PLACEHOLDERS;
pub(crate) use page::html;

#[derive(Clone, Copy, PartialEq, Eq)]
enum BodyBlock<'a> {
    Text(&'a str),
    /// All text after this block is small print.
    SmallPrint,
    Showtimes,
    Tickets,
    Totals,
    Button,
    Visit,
    Refunds,
}

/// Splits rendered text into blocks at its placeholders and empty lines. Small print starts after a line with `--`.
fn split_blocks(text: &str) -> Vec<BodyBlock<'_>> {
    let mut blocks = Vec::new();
    for part in text.split_inclusive(|c: char| PLACEHOLDERS.iter().any(|(_, placeholder)| *placeholder == c)) {
        let placeholder = PLACEHOLDERS.iter().find(|(_, placeholder)| part.ends_with(*placeholder));
        let segment = placeholder.and_then(|(_, placeholder)| part.strip_suffix(*placeholder)).unwrap_or(part);
        for paragraph in paragraphs(segment) {
            let (small, rest) = match paragraph.strip_prefix("--") {
                Some(rest) if rest.is_empty() || rest.starts_with(['\n', '\r']) => (true, rest.trim()),
                _ => (false, paragraph),
            };
            blocks.extend(small.then_some(BodyBlock::SmallPrint));
            blocks.extend(Some(rest).filter(|rest| !rest.is_empty()).map(BodyBlock::Text));
        }
        blocks.extend(placeholder.map(|(name, _)| match *name {
            "shows" => BodyBlock::Showtimes,
            "sums" => BodyBlock::Totals,
            "visit" => BodyBlock::Visit,
            _ => BodyBlock::Button,
        }));
    }
    add_implied_blocks(&mut blocks);
    blocks
}

/// Adds the blocks that have no placeholder: the tickets follow the showtimes and their button, and the refund rule
/// follows the information for visitors, or else ends the text.
fn add_implied_blocks(blocks: &mut Vec<BodyBlock<'_>>) {
    if let Some(at) = blocks.iter().position(|block| *block == BodyBlock::Showtimes) {
        let has_button = blocks.get(at + 1) == Some(&BodyBlock::Button);
        blocks.insert(at + 1 + usize::from(has_button), BodyBlock::Tickets);
    }
    let after_visit = blocks.iter().position(|block| *block == BodyBlock::Visit).map(|at| at + 1);
    let small_print = blocks.iter().position(|block| *block == BodyBlock::SmallPrint);
    let at = after_visit.or(small_print).unwrap_or(blocks.len());
    blocks.insert(at, BodyBlock::Refunds);
}

/// Splits text at empty lines.
pub(crate) fn paragraphs(text: &str) -> impl Iterator<Item = &str> {
    let mut rest = Some(text);
    std::iter::from_fn(move || {
        let from = rest?;
        let mut at = 0;
        for line in from.split_inclusive('\n') {
            if line.trim().is_empty() && !from.get(..at).unwrap_or_default().trim().is_empty() {
                rest = from.get(at..);
                return from.get(..at).map(str::trim);
            }
            at += line.len();
        }
        rest = None;
        Some(from.trim())
    })
    .filter(|paragraph| !paragraph.is_empty())
}

fn join_lines<'a>(lines: impl IntoIterator<Item = &'a String>) -> String {
    lines.into_iter().map(String::as_str).collect::<Vec<_>>().join("\n")
}

fn section_text(section: &Section) -> String {
    let link = section.link.as_ref().map(|(label, url)| format!("{label}: {url}"));
    format!("{}\n{}", section.heading, join_lines(section.lines.iter().chain(&link)))
}

/// The plain-text version of the e-mail, with links on lines of their own.
pub(crate) fn text(content: &EmailContent, body: &str) -> String {
    let mut parts: Vec<String> = Vec::new();
    for block in split_blocks(body) {
        match block {
            BodyBlock::Text(text) => parts.push(text.to_owned()),
            BodyBlock::SmallPrint => parts.push("--".to_owned()),
            BodyBlock::Showtimes => {
                for card in &content.cards {
                    parts.push(join_lines([&card.title].into_iter().chain(&card.lines).chain(&card.link)));
                    parts.push(card.dates.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"));
                }
                parts.extend(content.banner.reference.iter().map(|(label, value)| format!("{label}: {value}")));
            }
            BodyBlock::Tickets => {
                let stubs = content.tickets.stubs.iter();
                parts.extend(
                    stubs.map(|stub| join_lines([&stub.place].into_iter().chain(&stub.lines).chain([&stub.number]))),
                );
                parts.push(content.tickets.note.clone());
            }
            BodyBlock::Totals => {
                let rows = content.totals.iter().chain(&content.below_total);
                parts.push(rows.map(|(name, amount)| format!("{name}: {amount}")).collect::<Vec<_>>().join("\n"));
            }
            BodyBlock::Button => parts.extend(content.link.iter().map(|(label, link)| format!("{label}:\n{link}"))),
            BodyBlock::Visit => parts.extend(content.visit.iter().map(section_text)),
            BodyBlock::Refunds => parts.extend(content.refunds.iter().map(section_text)),
        }
    }
    parts.extend(
        content.unsubscribe.iter().map(|footer| format!("{} {}: {}", footer.prompt, footer.label, footer.link)),
    );
    if let Some(footer) = &content.footer {
        let reference = content.banner.reference.as_ref().map_or("", |(_, value)| value.as_str());
        let contact = fill(&footer.contact, &[("phone", &footer.phone), ("reference", reference)]);
        parts.extend((!contact.is_empty()).then(|| format!("{} {contact}", footer.heading)));
        let links: Vec<String> = footer.links.iter().map(|(label, url)| format!("{label}: {url}")).collect();
        parts.push(join_lines([&footer.legal].into_iter().chain(&links)));
    }
    parts.retain(|part| !part.is_empty());
    // Drop the separator if no small print follows.
    if parts.last().is_some_and(|last| last == "--") {
        parts.pop();
    }
    parts.join("\n\n")
}

#[cfg(test)]
mod tests {
    use booking::State;

    use super::*;
    use crate::branding::Branding;
    use crate::content::{Banner, Card, EnclosedTickets, Footer, Stub};

    const BODY: &str = "Hello,\nyou\n \n\nhere: \u{e000} and\n\n\u{e002}\n\n--\nOrder 7\n\nBye";

    fn content(word: &str) -> EmailContent {
        let word = word.to_owned();
        EmailContent {
            language: "en",
            from: word.clone(),
            cards: vec![Card { title: word.clone(), lines: vec![word.clone()], ..Card::default() }],
            totals: vec![(word, "1".to_owned())],
            link: Some(("Open", "https://tickets.example/o/1#\"x".to_owned())),
            ..EmailContent::default()
        }
    }

    /// Content with `word` in every text that people enter.
    fn full_content(word: &str) -> EmailContent {
        let text = || word.to_owned();
        let section = |heading| Section { heading, lines: vec![text()], link: None };
        let mut full = content(word);
        full.cards.push(Card { title: text(), facts: vec![("Venue", text())], ..Card::default() });
        let stubs = vec![Stub { place: text(), lines: vec![text()], number: "Number".to_owned() }];
        EmailContent {
            banner: Banner { news: text(), title: text(), ..Banner::default() },
            tickets: EnclosedTickets { stubs, ..EnclosedTickets::default() },
            visit: vec![section("Getting here")],
            refunds: Some(section("Refunds")),
            below_total: vec![(text(), "1".to_owned())],
            footer: Some(Footer {
                email: text(),
                phone: text(),
                heading: "Questions?",
                contact: "Call {phone}.".to_owned(),
                legal: text(),
                links: Vec::new(),
            }),
            ..full
        }
    }

    #[test]
    fn untrusted_text_is_escaped() {
        let evil = "\"></p><script>alert(1)</script>";
        let branding = Branding::new(&State::default(), None);
        let page = html(&full_content(evil), &branding, evil, &format!("{evil}\u{e000}\u{e001}\u{e002}\u{e003}"));
        assert!(!page.contains("<script") && page.matches("&lt;script").count() >= 17, "{page}");
        assert!(page.contains("#&quot;x\""), "{page}");
    }

    #[test]
    fn showtimes_and_links_replace_their_placeholders() {
        let plain = text(&content("Play"), BODY);
        let link = "Open:\nhttps://tickets.example/o/1#\"x";
        assert_eq!(plain, format!("Hello,\nyou\n\nhere:\n\nPlay\nPlay\n\nand\n\n{link}\n\n--\n\nOrder 7\n\nBye"));
        assert_eq!(text(&content("Play"), "Hi\n\n--\n"), "Hi");
        let page = html(&content("Play"), &Branding::new(&State::default(), None), "s", BODY);
        let places = ["Hello,<br>you", "here:", "<strong", ">and<", "href=", "Order 7"].map(|part| page.find(part));
        assert!(places[0].is_some() && places.is_sorted() && !page.contains("http://"), "{page}");
    }

    #[test]
    fn an_organizations_own_text_still_gets_the_tickets_the_refund_rule_and_the_footer() {
        let (content, body) = (full_content("Play"), "Hi\n\n\u{e000}\n\n\u{e002}\n\nEnjoy\n\n--\nBye");
        let plain = text(&content, body);
        let places = ["Hi", "Open:", "Number", "Enjoy", "Refunds", "Bye", "Call Play."].map(|part| plain.find(part));
        assert!(places[0].is_some() && places.is_sorted() && !plain.contains("Getting here"), "{plain}");
        let page = html(&content, &Branding::new(&State::default(), None), "s", body);
        assert!(["cid:code-1@usher", "Refunds", "Questions?"].iter().all(|part| page.contains(part)), "{page}");
    }
}
