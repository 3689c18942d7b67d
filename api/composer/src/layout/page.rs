//! The standard HTML version of an e-mail: a single column that fits the narrowest phone.

use std::fmt::Write as _;

use documents::escape::markup;

use super::blocks::{self, FONT, TABLE, TITLE_FONT};
use super::{BodyBlock, split_blocks};
use crate::autolink;
use crate::branding::{Branding, Colours, paper};
use crate::content::EmailContent;

/// Longer titles are set smaller.
const LARGE_TITLE_CHARS_MAX: usize = 24;
/// So are titles with a word that would not fit beside the poster.
const LARGE_WORD_CHARS_MAX: usize = 10;

pub(crate) fn html(content: &EmailContent, branding: &Branding, subject: &str, body: &str) -> String {
    let [paper, dark_paper] = paper(content.banner.poster.as_ref());
    let mut out = head(content, branding, subject, &dark_paper);
    // Mail clients show the start of the text beside the subject.
    let summary = content.cards.first().filter(|card| !card.facts.is_empty());
    let summary =
        summary.map(|card| card.lines.iter().take(2).map(|line| markup(line)).collect::<Vec<_>>().join(" · "));
    // Writing to a `String` cannot fail.
    let _ = write!(
        out,
        "<body class=\"page\" style=\"margin:0;padding:0;background:#f5eff0\">\n<div style=\"display:none\">{}</div>\n\
         {TABLE} class=\"page\" style=\"background:#f5eff0\"><tr><td class=\"outer\" align=\"center\" \
         style=\"padding:32px 16px\">\n<!--[if mso]><table role=\"presentation\" width=\"600\"><tr><td><![endif]-->\n\
         {TABLE} style=\"max-width:600px;text-align:left;word-break:break-word\">\n",
        summary.unwrap_or_default()
    );
    out.push_str(&paper_row(&paper, &banner(content, branding)));
    let (rows, mut small_print) = body_rows(content, branding, body);
    out.push_str(&rows);
    out.push_str(&paper_row(&paper, &blocks::contact(content)));
    if let Some(footer) = &content.unsubscribe {
        let link = blocks::footer_link(footer.label, &footer.link);
        small_print.push_str(&blocks::small_print(&format!("{} {link}", markup(&footer.prompt))));
    }
    small_print.push_str(&blocks::legal(content));
    let _ = write!(
        out,
        "<tr><td class=\"pad\" style=\"padding:20px 32px\">{small_print}</td></tr>\n</table>\n\
         <!--[if mso]></td></tr></table><![endif]-->\n</td></tr></table>\n</body></html>\n"
    );
    out
}

fn head(content: &EmailContent, branding: &Branding, subject: &str, dark_paper: &Colours) -> String {
    let [_, dark_button] = &branding.buttons;
    let rule =
        |colours: &Colours| format!("background:{}!important;color:{}!important", colours.background, colours.text);
    format!(
        "<!doctype html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\
         <meta name=\"color-scheme\" content=\"light dark\"><meta name=\"supported-color-schemes\" content=\"light dark\">\
         <meta name=\"format-detection\" content=\"date=no, address=no\"><title>{}</title>\n\
         <style>:root{{color-scheme:light dark}}\
         @media (max-width:480px){{.outer{{padding:0!important}}\
         .pad{{padding-left:20px!important;padding-right:20px!important}}\
         .large{{font-size:30px!important;line-height:30px!important}}\
         .medium{{font-size:22px!important;line-height:24px!important}}}}\
         @media (max-width:350px){{.large{{font-size:25px!important;line-height:26px!important}}\
         .fact{{font-size:17px!important}}}}\
         @media (prefers-color-scheme:dark){{.page{{background:#100a0d!important}}.card{{background:#21171c!important}}\
         .soft{{background:#2a1e24!important}}.ink{{color:#faf0ee!important}}.dim{{color:#bda9b0!important}}\
         .line{{border-color:#69565e!important}}.go{{{}}}.paper{{{}}}}}</style></head>\n",
        content.language,
        markup(subject),
        rule(dark_button),
        rule(dark_paper)
    )
}

/// A row in the colours of the poster. Empty if `html` is.
fn paper_row(paper: &Colours, html: &str) -> String {
    if html.is_empty() {
        return String::new();
    }
    let Colours { background, text } = paper;
    format!(
        "<tr><td class=\"paper pad\" bgcolor=\"{background}\" style=\"padding:22px 32px 24px;background:{background};\
         color:{text};{FONT}\">{html}</td></tr>\n"
    )
}

/// The organization, the event and the booking reference, beside the poster.
fn banner(content: &EmailContent, branding: &Branding) -> String {
    let banner = &content.banner;
    let mut text = String::new();
    if !banner.news.is_empty() {
        let _ = write!(text, "<div style=\"font-size:15px;padding-bottom:6px\">{}</div>", markup(&banner.news));
    }
    if !banner.title.is_empty() {
        let is_large = banner.title.chars().count() <= LARGE_TITLE_CHARS_MAX
            && banner.title.split(' ').all(|word| word.chars().count() <= LARGE_WORD_CHARS_MAX);
        let (class, size) = if is_large { ("large", 48) } else { ("medium", 32) };
        let _ = write!(
            text,
            "<h1 class=\"{class}\" style=\"margin:0;{TITLE_FONT};font-size:{size}px;line-height:{size}px;\
             letter-spacing:-.03em\">{}</h1>",
            markup(&banner.title)
        );
    }
    if let Some((label, value)) = &banner.reference {
        let _ = write!(
            text,
            "<div style=\"font-size:13px;line-height:20px;padding-top:14px\">{}</div><div class=\"fact\" \
             style=\"{TITLE_FONT};font-size:21px;line-height:26px;white-space:nowrap\">{}</div>",
            markup(label),
            markup(value)
        );
    }
    let mut out = branding.logo.as_ref().map_or_default(blocks::logo);
    if out.is_empty() && !content.from.is_empty() {
        out =
            format!("<div style=\"{TITLE_FONT};font-size:20px;letter-spacing:-.4px\">{}</div>", markup(&content.from));
    }
    if !text.is_empty() {
        let _ = write!(out, "{TABLE} style=\"margin-top:16px;color:inherit\"><tr><td valign=\"bottom\">{text}</td>");
        if banner.poster.is_some() {
            let poster = blocks::poster(content);
            let _ = write!(out, "<td width=\"42%\" valign=\"bottom\" style=\"padding-left:16px\">{poster}</td>");
        }
        out.push_str("</tr></table>");
    }
    out
}

/// The rows of the e-mail's text, and its small print.
fn body_rows(content: &EmailContent, branding: &Branding, body: &str) -> (String, String) {
    let row = |html: &str| {
        let cell = "class=\"card pad\" bgcolor=\"#ffffff\" style=\"padding:22px 32px 4px;background:#ffffff\"";
        if html.is_empty() { String::new() } else { format!("<tr><td {cell}>{html}</td></tr>\n") }
    };
    let (mut rows, mut current, mut small_print, mut is_small) = (String::new(), String::new(), String::new(), false);
    for block in split_blocks(body) {
        match block {
            BodyBlock::Text(text) => {
                let is_announcement = content.announcement.iter().any(|paragraph| paragraph == text);
                let html = if is_announcement { autolink::html(text) } else { blocks::lines(text) };
                if is_small {
                    small_print.push_str(&blocks::small_print(&html));
                } else {
                    current.push_str(&blocks::paragraph(&html));
                }
            }
            BodyBlock::SmallPrint => is_small = true,
            BodyBlock::Showtimes => current.push_str(&blocks::showtimes(content, branding)),
            BodyBlock::Tickets => {
                let tickets = blocks::tickets(content);
                if !tickets.is_empty() {
                    // The perforation runs from edge to edge, so the tickets have a row without padding.
                    let _ = writeln!(rows, "{}<tr><td>{tickets}</td></tr>", row(&std::mem::take(&mut current)));
                }
            }
            BodyBlock::Totals => current.push_str(&blocks::totals(content)),
            BodyBlock::Button => current.push_str(&blocks::button(content, branding)),
            BodyBlock::Visit => current.push_str(&blocks::sections(content.visit.iter(), branding)),
            BodyBlock::Refunds => current.push_str(&blocks::sections(content.refunds.iter(), branding)),
        }
    }
    (rows + &row(&current), small_print)
}
