//! What e-mails look like: as plain text, and as a page that any mail program shows. What these know differs: Outlook on Windows
//! lays out tables only, Gmail inverts colours by itself, Apple's and others take `prefers-color-scheme`. So all that matters stands
//! with each element, and the style in the head makes it better. Nothing is fetched, so that nobody learns when an e-mail is
//! read: an organization's mark comes along.

use std::fmt::Write as _;

use super::dress::{Dress, Logo};
use super::linked;
use super::sheet::Sheet;
use super::templates::MARKS;
use super::{LOGO_ID, QR_ID};
use crate::programme::escape::markup;

const FACE: &str = "font-family:system-ui,-apple-system,'Segoe UI',Roboto,'Helvetica Neue',Arial,sans-serif";
const INK: &str = "color:#21141a";
const DIM: &str = "color:#69565e";
const LINE: &str = "border-top:1px solid #e6dcde";
/// A table that is there for the layout alone.
const TABLE: &str = "<table role=\"presentation\" width=\"100%\" cellpadding=\"0\" cellspacing=\"0\" border=\"0\"";

/// A piece of what an e-mail says.
enum Piece<'a> {
    Text(&'a str),
    /// What follows is small print.
    Small,
    Shows,
    Sums,
    Button,
}

/// A text with its marks in pieces: paragraphs have an empty line between them, small print follows `--`.
fn pieces(text: &str) -> Vec<Piece<'_>> {
    let mut pieces = Vec::new();
    for part in text.split_inclusive(|c: char| MARKS.iter().any(|(_, mark)| *mark == c)) {
        let mark = MARKS.iter().find(|(_, mark)| part.ends_with(*mark));
        let words = mark.and_then(|(_, mark)| part.strip_suffix(*mark)).unwrap_or(part);
        for paragraph in paragraphs(words) {
            let (small, rest) = match paragraph.strip_prefix("--") {
                Some(rest) if rest.is_empty() || rest.starts_with(['\n', '\r']) => (true, rest.trim()),
                _ => (false, paragraph),
            };
            pieces.extend(small.then_some(Piece::Small));
            pieces.extend(Some(rest).filter(|rest| !rest.is_empty()).map(Piece::Text));
        }
        pieces.extend(mark.map(|(name, _)| match *name {
            "shows" => Piece::Shows,
            "sums" => Piece::Sums,
            _ => Piece::Button,
        }));
    }
    pieces
}

/// What empty lines separate.
fn paragraphs(text: &str) -> impl Iterator<Item = &str> {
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

/// The e-mail as text: each link on a line of its own.
pub fn text(sheet: &Sheet, said: &str) -> String {
    let mut parts: Vec<String> = Vec::new();
    for piece in pieces(said) {
        match piece {
            Piece::Text(text) => parts.push(text.to_owned()),
            Piece::Small => parts.push("--".to_owned()),
            Piece::Shows => parts.extend(sheet.cards.iter().map(|card| {
                let lines = [&card.title].into_iter().chain(&card.lines).chain(&card.link);
                lines.map(String::as_str).collect::<Vec<_>>().join("\n")
            })),
            Piece::Sums => {
                let sums = sheet.sums.iter().map(|(name, amount)| format!("{name}: {amount}"));
                parts.push(sums.collect::<Vec<_>>().join("\n"));
            }
            Piece::Button => parts.extend(sheet.link.iter().map(|(label, link)| format!("{label}:\n{link}"))),
        }
    }
    parts.extend(sheet.exit.iter().map(|exit| format!("{} {}: {}", exit.why, exit.label, exit.link)));
    parts.retain(|part| !part.is_empty());
    // Small print that is not there.
    if parts.last().is_some_and(|last| last == "--") {
        parts.pop();
    }
    parts.join("\n\n")
}

/// The dates, as markup.
pub(super) fn shows(sheet: &Sheet) -> String {
    let mut out = String::new();
    for card in &sheet.cards {
        let _ = write!(
            out,
            "{TABLE} class=\"soft\" style=\"background:#f5eff0;border-radius:12px;margin:0 0 16px\"><tr><td class=\"ink\" \
             style=\"padding:16px 20px;{FACE};font-size:16px;line-height:24px;{INK}\"><strong style=\"font-size:18px\">{}</strong>",
            markup(&card.title)
        );
        for line in &card.lines {
            let _ = write!(out, "<br>{}", markup(line));
        }
        if let Some(link) = &card.link {
            let _ = write!(out, "<br>{}", anchor(link, "", &markup(link)));
        }
        out.push_str("</td></tr></table>\n");
    }
    if let Some((what_to_do, _)) = &sheet.qr {
        let _ = writeln!(
            out,
            "<p class=\"ink\" style=\"margin:0 0 16px;{FACE};font-size:16px;line-height:24px;{INK}\">{}<br><img src=\"cid:{QR_ID}\" \
             width=\"200\" height=\"200\" alt=\"QR\" style=\"border:0;margin-top:8px\"></p>",
            markup(what_to_do)
        );
    }
    out
}

/// What was paid by what for, as markup; the last is the total.
pub(super) fn sums(sheet: &Sheet) -> String {
    if sheet.sums.is_empty() {
        return String::new();
    }
    let mut out = format!("{TABLE} style=\"margin:0 0 16px\">\n");
    for (nth, (name, amount)) in (1..).zip(&sheet.sums) {
        let weight = if nth == sheet.sums.len() { "font-weight:700;" } else { "" };
        let cell = format!(
            "class=\"ink line\" style=\"padding:8px 0;{LINE};{weight}{FACE};font-size:16px;line-height:24px;{INK}\""
        );
        let (name, amount) = (markup(name), markup(amount));
        let _ = writeln!(out, "<tr><td {cell}>{name}</td><td align=\"right\" {cell}>{amount}</td></tr>");
    }
    out + "</table>\n"
}

/// What to do, as markup.
pub(super) fn button(sheet: &Sheet, dress: &Dress) -> String {
    let Some((label, link)) = &sheet.link else { return String::new() };
    let [button, _] = &dress.buttons;
    // Outlook knows the cell's colour and padding, all others the link's.
    let style = format!(
        "display:inline-block;padding:14px 24px;{FACE};font-size:16px;line-height:20px;font-weight:600;text-decoration:none;border-radius:12px;\
         color:{}",
        button.ink
    );
    format!(
        "<table role=\"presentation\" cellpadding=\"0\" cellspacing=\"0\" border=\"0\" style=\"margin:8px 0 24px\"><tr><td \
         class=\"go\" bgcolor=\"{ground}\" style=\"background:{ground};border-radius:12px\">{}</td></tr></table>\n",
        anchor(link, &format!("class=\"go\" style=\"{style}\""), &markup(label)),
        ground = button.ground,
    )
}

/// A link with a label that is markup already; the label alone if it leads nowhere.
fn anchor(link: &str, attributes: &str, label: &str) -> String {
    let (tag, to) =
        if link.starts_with("http") { ("a", format!("href=\"{}\" ", markup(link))) } else { ("span", String::new()) };
    format!("<{tag} {to}{attributes}>{label}</{tag}>")
}

/// An organization's mark, as markup: on white, for it may have been made for that.
pub(super) fn logo(logo: &Logo) -> String {
    let (width, height) = logo.size;
    format!(
        "<img src=\"cid:{LOGO_ID}\" width=\"{width}\" height=\"{height}\" alt=\"{}\" style=\"display:block;border:0;border-radius:4px;\
         background:#ffffff;{FACE};font-size:18px;font-weight:700;color:#21141a\">",
        markup(&logo.alt)
    )
}

/// The e-mail as a page: one column that is as narrow as the narrowest phone.
pub fn html(sheet: &Sheet, dress: &Dress, (subject, said): (&str, &str)) -> String {
    let mut out = String::with_capacity(8_192);
    // Writing to a text cannot fail.
    let _ = write(&mut out, sheet, dress, (subject, said));
    out
}

fn write(out: &mut String, sheet: &Sheet, dress: &Dress, (subject, said): (&str, &str)) -> std::fmt::Result {
    let [_, dark] = &dress.buttons;
    write!(
        out,
        "<!doctype html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\
         <meta name=\"color-scheme\" content=\"light dark\"><meta name=\"supported-color-schemes\" content=\"light dark\">\
         <title>{}</title>\n<style>:root{{color-scheme:light dark}}@media (prefers-color-scheme:dark){{\
         .page{{background:#150e12!important}}.card{{background:#21171c!important}}.soft{{background:#2a1e24!important}}\
         .ink{{color:#faf0ee!important}}.dim{{color:#bda9b0!important}}.line{{border-color:#3a2b32!important}}\
         .go{{background:{}!important;color:{}!important}}}}</style></head>\n",
        sheet.language,
        markup(subject),
        dark.ground,
        dark.ink
    )?;
    write!(
        out,
        "<body class=\"page\" style=\"margin:0;padding:0;background:#f5eff0\">\n{TABLE} class=\"page\" style=\"background:#f5eff0\">\
         <tr><td align=\"center\" style=\"padding:24px 8px\">\n<!--[if mso]><table role=\"presentation\" width=\"560\"><tr><td>\
         <![endif]-->\n{TABLE} style=\"max-width:560px\">\n"
    )?;
    let head = dress.logo.as_ref().map_or_else(|| markup(&sheet.from), logo);
    if !head.is_empty() {
        writeln!(
            out,
            "<tr><td class=\"ink\" style=\"padding:0 20px 16px;{FACE};font-size:18px;line-height:24px;font-weight:700;{INK}\">{head}</td></tr>"
        )?;
    }
    writeln!(
        out,
        "<tr><td class=\"card\" style=\"padding:24px 20px 8px;background:#ffffff;border-radius:16px;word-break:break-word\">"
    )?;
    let mut is_small = false;
    for piece in pieces(said) {
        match piece {
            Piece::Text(text) => {
                let lines = if sheet.message.iter().any(|written| written == text) {
                    linked::html(text)
                } else {
                    text.lines().map(|line| markup(line.trim())).collect::<Vec<_>>().join("<br>")
                };
                let (class, size, ink) = if is_small {
                    ("dim", "14px;line-height:20px", DIM)
                } else {
                    ("ink", "16px;line-height:24px", INK)
                };
                writeln!(
                    out,
                    "<p class=\"{class}\" style=\"margin:0 0 16px;{FACE};font-size:{size};{ink}\">{lines}</p>"
                )?;
            }
            Piece::Small => is_small = true,
            Piece::Shows => out.push_str(&shows(sheet)),
            Piece::Sums => out.push_str(&sums(sheet)),
            Piece::Button => out.push_str(&button(sheet, dress)),
        }
    }
    out.push_str("</td></tr>\n");
    if let Some(exit) = &sheet.exit {
        let link = anchor(&exit.link, &format!("class=\"dim\" style=\"{DIM}\""), &markup(exit.label));
        writeln!(
            out,
            "<tr><td class=\"dim\" style=\"padding:16px 20px;{FACE};font-size:14px;line-height:20px;{DIM}\">{} {link}</td></tr>",
            markup(&exit.why)
        )?;
    }
    out.push_str("</table>\n<!--[if mso]></td></tr></table><![endif]-->\n</td></tr></table>\n</body></html>\n");
    Ok(())
}
