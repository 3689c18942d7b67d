//! The HTML of each block of an e-mail. A block has all its essential styles inline, and is empty if the e-mail has no
//! content for it.

use std::fmt::Write as _;

use documents::escape::markup;
use translations::fill;

use crate::branding::{Branding, Logo, POSTER_WIDTH};
use crate::content::{Card, EmailContent, Section, texts_and_formatter};
use crate::email::{LOGO_ID, POSTER_ID, QR_ID, code_id};

pub(super) const FONT: &str = "font-family:system-ui,-apple-system,'Segoe UI',Roboto,Arial,sans-serif";
/// Mail clients do not load the title face of the web pages.
pub(super) const TITLE_FONT: &str = "font-family:'Helvetica Neue',Arial,sans-serif;font-weight:800";
const INK: &str = "color:#21141a";
const MUTED: &str = "color:#69565e";
const HEADING: &str = "margin:0 0 6px;font-size:22px;line-height:26px;letter-spacing:-.4px";
/// The unclosed start tag of a layout table.
pub(super) const TABLE: &str =
    "<table role=\"presentation\" width=\"100%\" cellpadding=\"0\" cellspacing=\"0\" border=\"0\"";
/// The side of a ticket's QR code in pixels: four for each of its 53 squares.
const CODE_SIDE: u16 = 212;

/// Escapes text and keeps its line breaks.
pub(super) fn lines(text: &str) -> String {
    text.lines().map(|line| markup(line.trim())).collect::<Vec<_>>().join("<br>")
}

/// `html` must already be escaped.
pub(super) fn paragraph(html: &str) -> String {
    format!("<p class=\"ink\" style=\"margin:0 0 16px;{FONT};font-size:16px;line-height:24px;{INK}\">{html}</p>\n")
}

/// `html` must already be escaped.
pub(super) fn small_print(html: &str) -> String {
    format!("<p class=\"dim\" style=\"margin:0 0 8px;{FONT};font-size:13px;line-height:20px;{MUTED}\">{html}</p>\n")
}

fn heading(text: &str) -> String {
    format!("<h2 class=\"ink\" style=\"{HEADING};{TITLE_FONT};{INK}\">{}</h2>", markup(text))
}

/// A link, or a `span` if `link` is not a URL. `label` must already be escaped.
pub(super) fn anchor(link: &str, attributes: &str, label: &str) -> String {
    let (tag, to) =
        if link.starts_with("http") { ("a", format!("href=\"{}\" ", markup(link))) } else { ("span", String::new()) };
    format!("<{tag} {to}{attributes}>{label}</{tag}>")
}

/// The cards, and the QR code for banking apps if there is one.
pub(crate) fn showtimes(content: &EmailContent, branding: &Branding) -> String {
    let mut out = String::new();
    for card in &content.cards {
        let has_title = content.cards.len() > 1 || card.title != content.banner.title;
        out.push_str(&if card.facts.is_empty() { boxed_card(card) } else { fact_card(card, has_title) });
        out.push_str(&date_table(card));
        out.extend(card.button.zip(card.link.as_deref()).map(|(label, link)| button_to(link, label, branding)));
    }
    if let Some((caption, _)) = &content.qr {
        out.push_str(&paragraph(&format!(
            "{}<br><img src=\"cid:{QR_ID}\" width=\"200\" height=\"200\" alt=\"QR\" style=\"border:0;margin-top:8px\">",
            markup(caption)
        )));
    }
    out
}

fn date_table(card: &Card) -> String {
    let cell = |weight: u16, text: &str| {
        format!(
            "<td class=\"ink\" valign=\"top\" style=\"padding:8px 12px 8px 0;border-top:1px solid #d9cfd1;{FONT};\
             font-size:18px;line-height:24px;font-weight:{weight};{INK}\">{}</td>",
            markup(text)
        )
    };
    let rows = card.dates.iter().map(|row| ["<tr>", &cell(700, &row.when), &cell(400, &row.what), "</tr>"].concat());
    let rows: String = rows.collect();
    if rows.is_empty() { rows } else { format!("{TABLE} style=\"margin:0 0 16px\">{rows}</table>\n") }
}

/// The link of a card that has no button.
fn card_link(card: &Card) -> Option<String> {
    let link = card.link.as_deref().filter(|_| card.button.is_none())?;
    Some(anchor(link, &format!("class=\"ink\" style=\"{INK};word-break:break-all\""), &markup(link)))
}

fn boxed_card(card: &Card) -> String {
    let rest = card.lines.iter().map(|line| lines(line)).chain(card_link(card));
    format!(
        "{TABLE} class=\"soft\" style=\"background:#f5eff0;border-radius:12px;margin:0 0 16px\"><tr><td class=\"ink\" \
         style=\"padding:16px 20px;{FONT};font-size:16px;line-height:24px;{INK}\">\
         <strong style=\"font-size:18px\">{}</strong><br>{}</td></tr></table>\n",
        markup(&card.title),
        rest.collect::<Vec<_>>().join("<br>")
    )
}

/// A card's facts in two columns. A long value has a row to itself, so that it fits a phone.
fn fact_card(card: &Card, has_title: bool) -> String {
    const HALF_ROW_CHARS_MAX: usize = 20;
    let is_short = |value: &str| value.lines().all(|line| line.chars().count() <= HALF_ROW_CHARS_MAX);
    let cell = |attributes: &str, (label, value): &(&str, String)| {
        format!(
            "<td {attributes} valign=\"top\" style=\"padding:0 8px 14px 0\"><div class=\"dim\" style=\"{FONT};\
             font-size:13px;line-height:20px;{MUTED}\">{}</div><div class=\"ink fact\" style=\"{TITLE_FONT};\
             font-size:20px;line-height:24px;{INK}\">{}</div></td>",
            markup(label),
            lines(value)
        )
    };
    let mut out = format!("{TABLE} class=\"card\" style=\"background:#ffffff;margin:0 0 2px\">");
    if has_title {
        let _ = write!(out, "<tr><td colspan=\"2\" style=\"padding:6px 0 2px\">{}</td></tr>", heading(&card.title));
    }
    let mut facts = card.facts.iter().peekable();
    while let Some(fact) = facts.next() {
        let _ = match facts.next_if(|next| is_short(&fact.1) && is_short(&next.1)) {
            Some(next) => write!(out, "<tr>{}{}</tr>", cell("width=\"58%\"", fact), cell("width=\"42%\"", next)),
            None => write!(out, "<tr>{}</tr>", cell("colspan=\"2\"", fact)),
        };
    }
    out.push_str("</table>\n");
    out.extend(card_link(card).map(|link| paragraph(&link)));
    out
}

/// The tickets' QR codes, one below another so that a scanner sees only one. They are on white even in dark mode.
pub(crate) fn tickets(content: &EmailContent) -> String {
    let tickets = &content.tickets;
    if tickets.stubs.is_empty() && tickets.note.is_empty() {
        return String::new();
    }
    let (texts, _) = texts_and_formatter(Some(content.language));
    let cell = format!(
        "<tr><td align=\"center\" class=\"dim line\" style=\"padding:20px;border-top:3px dotted #d3c6ca;{FONT};\
         font-size:15px;line-height:22px;{MUTED}\">"
    );
    let mut out = format!("{TABLE} class=\"card\" style=\"background:#ffffff\">\n");
    for (index, stub) in tickets.stubs.iter().enumerate() {
        let _ = writeln!(
            out,
            "{cell}<div class=\"ink\" style=\"{TITLE_FONT};font-size:20px;line-height:26px;{INK}\">{}</div>{}\
             <img src=\"cid:{}\" width=\"{CODE_SIDE}\" height=\"{CODE_SIDE}\" alt=\"{}\" style=\"display:block;\
             margin:10px auto;border:0;border-radius:4px\">{}</td></tr>",
            markup(&stub.place),
            lines(&stub.lines.join("\n")),
            code_id(index),
            markup(&fill(texts.ticket.code_alt, &[("place", &stub.place)])),
            markup(&stub.number)
        );
    }
    if !tickets.note.is_empty() {
        let _ = writeln!(out, "{cell}{}</td></tr>", markup(&tickets.note));
    }
    out + "</table>\n"
}

pub(crate) fn sections<'a>(sections: impl Iterator<Item = &'a Section>, branding: &Branding) -> String {
    let [button, _] = &branding.buttons;
    let link_style =
        format!("class=\"ink\" style=\"{INK};font-weight:600;text-decoration-color:{}\"", button.background);
    let mut out = String::new();
    for section in sections {
        let link = section.link.as_ref().map(|(label, url)| anchor(url, &link_style, &markup(label)));
        let text: Vec<String> = section.lines.iter().map(|line| lines(line)).chain(link).collect();
        let (heading, text) = (heading(section.heading), paragraph(&text.join("<br>")));
        let _ = write!(out, "<div style=\"padding:6px 0\">{heading}{text}</div>");
    }
    out
}

/// The cost breakdown, with its notes below the total.
pub(crate) fn totals(content: &EmailContent) -> String {
    let Some((total, rows)) = content.totals.split_last() else { return String::new() };
    let (texts, _) = texts_and_formatter(Some(content.language));
    let mut out = format!("<div style=\"padding:6px 0 16px\">{}{TABLE}>\n", heading(texts.receipt.title));
    let mut row = |class: &str, style: &str, (name, amount): &(String, String)| {
        let cell = format!("class=\"{class}\" valign=\"top\" style=\"{FONT};line-height:24px;{style}");
        let _ = writeln!(
            out,
            "<tr><td {cell};padding:3px 0\">{}</td><td align=\"right\" {cell};padding:3px 0 3px 12px;\
             white-space:nowrap\">{}</td></tr>",
            markup(name),
            markup(amount)
        );
    };
    for line in rows {
        row("ink", &format!("font-size:16px;{INK}"), line);
    }
    row("ink", &format!("font-size:16px;font-weight:700;{INK}"), total);
    for line in &content.below_total {
        row("dim", &format!("font-size:14px;{MUTED}"), line);
    }
    out + "</table></div>\n"
}

/// The e-mail's button, in the organization's colour.
pub(crate) fn button(content: &EmailContent, branding: &Branding) -> String {
    content.link.as_ref().map_or_default(|(label, link)| button_to(link, label, branding))
}

fn button_to(link: &str, label: &str, branding: &Branding) -> String {
    let [button, _] = &branding.buttons;
    // Outlook uses the cell's colour; all other clients use the link's.
    let style = format!(
        "class=\"go\" style=\"display:block;padding:14px 20px;{FONT};font-size:17px;line-height:24px;font-weight:600;\
         text-decoration:none;border-radius:12px;color:{}\"",
        button.text
    );
    format!(
        "{TABLE} style=\"margin:0 0 22px\"><tr><td align=\"center\" class=\"go\" bgcolor=\"{ground}\" \
         style=\"background:{ground};border-radius:12px;mso-padding-alt:14px 20px\">{}</td></tr></table>\n",
        anchor(link, &style, &markup(label)),
        ground = button.background,
    )
}

/// An organization's logo. Its background is white even in dark mode, because the logo may have been designed for a
/// white page.
pub(crate) fn logo(logo: &Logo) -> String {
    let (width, height) = logo.size;
    format!(
        "<img src=\"cid:{LOGO_ID}\" width=\"{width}\" height=\"{height}\" alt=\"{}\" style=\"display:block;border:0;\
         border-radius:4px;background:#ffffff;{FONT};font-size:18px;font-weight:700;{INK}\">",
        markup(&logo.alt)
    )
}

pub(crate) fn poster(content: &EmailContent) -> String {
    let Some(poster) = &content.banner.poster else { return String::new() };
    format!(
        "<img src=\"cid:{POSTER_ID}\" width=\"{POSTER_WIDTH}\" alt=\"{}\" style=\"display:block;width:100%;\
         max-width:{POSTER_WIDTH}px;height:auto;border:0;border-radius:4px;font-size:13px;\
         box-shadow:0 1px 2px rgba(50,15,30,.2),0 10px 24px -8px rgba(50,15,30,.4)\">",
        markup(&poster.alt)
    )
}

/// How to reach the organization. It takes the text colour of its surroundings.
pub(crate) fn contact(content: &EmailContent) -> String {
    let Some(footer) = content.footer.as_ref().filter(|footer| !footer.contact.is_empty()) else {
        return String::new();
    };
    let phone = format!(
        "<a href=\"tel:{}\" style=\"color:inherit;font-weight:700;white-space:nowrap\">{}</a>",
        dialled(&footer.phone),
        markup(&footer.phone)
    );
    let reference = content.banner.reference.as_ref().map_or_default(|(_, value)| markup(value));
    let reference = format!("<b style=\"white-space:nowrap\">{reference}</b>");
    format!(
        "<h2 style=\"{HEADING};{TITLE_FONT}\">{}</h2><p style=\"margin:0;{FONT};font-size:16px;line-height:24px\">{}</p>\n",
        markup(footer.heading),
        fill(&markup(&footer.contact), &[("phone", &phone), ("reference", &reference)])
    )
}

/// What a telephone dials for a number as people write it, which may be followed by opening hours.
fn dialled(phone: &str) -> String {
    let phone = phone.replace("(0)", "");
    let number = phone.chars().take_while(|c| c.is_ascii_digit() || "+-/(). ".contains(*c));
    number.filter(|c| c.is_ascii_digit() || *c == '+').collect()
}

/// The seller's details, and the links to the terms and notices.
pub(crate) fn legal(content: &EmailContent) -> String {
    let Some(footer) = &content.footer else { return String::new() };
    let links: Vec<String> = footer.links.iter().map(|(label, url)| footer_link(label, url)).collect();
    small_print(&format!("{}<br>{}", lines(&footer.legal), links.join(" · ")))
}

pub(super) fn footer_link(label: &str, url: &str) -> String {
    anchor(url, &format!("class=\"dim\" style=\"{MUTED}\""), &markup(label))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn telephone_links_have_only_the_number() {
        let numbers = ["+43 (0)1 234 56-78", "01632 960418, 10:00 to 18:00", "\"><b>"].map(dialled);
        assert_eq!(numbers, ["+4312345678", "01632960418", ""]);
    }
}
