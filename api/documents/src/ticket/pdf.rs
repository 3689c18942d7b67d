//! Lays out printed tickets as a PDF, one A4 page each. Fonts are embedded, so that the file looks the same everywhere
//! and its text can be searched and read aloud. Positions are in points from the upper left.

use krilla::metadata::Metadata;

use super::PrintedTicket;
use crate::blocks::Block;
use crate::fonts::Fonts;
use crate::pdf_page::{
    Column, FULL_WIDTH, LEFT, MUTED_COLOUR, PAGE_SIZE, Pdf, PdfError, PdfPage, RIGHT, RULE_COLOUR, Rgb, TEXT_COLOUR,
    TextStyle,
};
use crate::qr::QrMatrix;

/// The width of the stub, the part of the ticket with the QR code.
const STUB_WIDTH: f32 = 210.0;
/// The size of the dates on a card, which many subscribers read without their glasses.
const DATES_SIZE: f32 = 14.0;
/// The accent colour of an organization that has not chosen one.
pub const DEFAULT_ACCENT: Rgb = (178, 30, 45);

/// Darkens a colour until it is legible on white (a WCAG 2.2 contrast ratio of 4.5).
fn legible((red, green, blue): Rgb) -> Rgb {
    let luminance = |[r, g, b]: [f32; 3]| {
        let [r, g, b] = [r, g, b]
            .map(|channel| if channel <= 0.04045 { channel / 12.92 } else { ((channel + 0.055) / 1.055).powf(2.4) });
        0.2126 * r + 0.7152 * g + 0.0722 * b
    };
    let mut channels = [red, green, blue];
    while 1.05 / (luminance(channels.map(|channel| f32::from(channel) / 255.0)) + 0.05) < 4.5 {
        channels = channels.map(|channel| channel - channel / 16 - u8::from(channel > 0));
    }
    let [red, green, blue] = channels;
    (red, green, blue)
}

impl PdfPage<'_, '_> {
    /// Returns the dates that did not fit.
    fn draw_ticket<'t>(&mut self, fonts: &Fonts, ticket: &'t PrintedTicket, code: &QrMatrix) -> &'t [Block] {
        let (plain, bold) = (&fonts.plain, &fonts.bold);
        self.text(LEFT, 64.0, TextStyle::new(bold, 12.0, TEXT_COLOUR), &ticket.organizer, &ticket.organizer);
        let width = plain.width(ticket.heading, 12.0);
        self.text(RIGHT - width, 64.0, TextStyle::new(plain, 12.0, MUTED_COLOUR), ticket.heading, ticket.heading);
        let accent = ticket.color.map_or(DEFAULT_ACCENT, legible);
        self.rectangles([(LEFT, 74.0, RIGHT - LEFT, 3.0)], accent);

        let size = if bold.width(&ticket.title, 30.0) <= FULL_WIDTH.width * 2.0 { 30.0 } else { 22.0 };
        let mut y = self.wrapped_text(FULL_WIDTH, 88.0, TextStyle::new(bold, size, TEXT_COLOUR), &ticket.title, 3);
        y = self.wrapped_text(FULL_WIDTH, y + 8.0, TextStyle::new(bold, 15.0, TEXT_COLOUR), &ticket.date_time, 2);
        y = self.wrapped_text(FULL_WIDTH, y + 4.0, TextStyle::new(plain, 12.0, TEXT_COLOUR), &ticket.venue, 2);
        y = self.wrapped_text(FULL_WIDTH, y, TextStyle::new(plain, 11.0, MUTED_COLOUR), &ticket.address, 2);
        if !ticket.warning.is_empty() {
            y = self.wrapped_text(FULL_WIDTH, y + 6.0, TextStyle::new(bold, 13.0, accent), &ticket.warning, 2);
        }

        let top = y + 22.0;
        let (left, stub) = (LEFT + 18.0, RIGHT - STUB_WIDTH);
        let details = Column { left, width: stub - left - 16.0 };
        let mut y =
            self.wrapped_text(details, top + 14.0, TextStyle::new(plain, 10.0, MUTED_COLOUR), ticket.place.0, 1);
        let size = if bold.width(&ticket.place.1, 26.0) <= details.width { 26.0 } else { 18.0 };
        y = self.wrapped_text(details, y, TextStyle::new(bold, size, TEXT_COLOUR), &ticket.place.1, 3) + 8.0;
        for (name, value) in &ticket.fields {
            y = self.wrapped_text(details, y + 4.0, TextStyle::new(plain, 8.5, MUTED_COLOUR), name, 1);
            y = self.wrapped_text(details, y - 1.0, TextStyle::new(plain, 11.0, TEXT_COLOUR), value, 2);
        }
        let bottom = (y + 16.0).max(top + STUB_WIDTH);
        self.draw_code(code, stub, top, bottom);
        let edges = [
            (LEFT, top, FULL_WIDTH.width, 1.0),
            (LEFT, bottom, FULL_WIDTH.width, 1.0),
            (LEFT, top, 1.0, bottom - top),
            (RIGHT - 1.0, top, 1.0, bottom - top + 1.0),
        ];
        self.rectangles(edges, RULE_COLOUR);

        let mut y = bottom + 18.0;
        for term in &ticket.terms {
            y = self.wrapped_text(FULL_WIDTH, y + 3.0, TextStyle::new(plain, 10.0, TEXT_COLOUR), term, 4);
        }
        self.draw_notes(fonts, ticket, y + 12.0);
        self.blocks(fonts, DATES_SIZE, y + 4.0, &ticket.dates).1
    }

    /// Draws the venue's notes, skipping any that does not fit completely above the bottom margin.
    fn draw_notes(&mut self, fonts: &Fonts, ticket: &PrintedTicket, mut y: f32) {
        const LINES_MAX: usize = 12;
        let size = 10.0;
        for (name, text) in &ticket.notes {
            #[expect(clippy::cast_precision_loss, reason = "lines of a short text")]
            let lines = fonts.plain.lines(text, size, FULL_WIDTH.width).len().min(LINES_MAX) as f32;
            if y + 4.0 + (lines + 1.0) * size * 1.3 <= PAGE_SIZE.1 - LEFT {
                y = self.wrapped_text(FULL_WIDTH, y + 4.0, TextStyle::new(&fonts.bold, size, TEXT_COLOUR), name, 1);
                y = self.wrapped_text(FULL_WIDTH, y, TextStyle::new(&fonts.plain, size, TEXT_COLOUR), text, LINES_MAX);
            }
        }
    }

    /// Draws the perforation and the QR code to the right of it.
    fn draw_code(&mut self, code: &QrMatrix, stub: f32, top: f32, bottom: f32) {
        let mut dashes = Vec::new();
        let mut y = top + 6.0;
        while y + 4.0 < bottom {
            dashes.push((stub, y, 1.0, 4.0));
            y += 8.0;
        }
        self.rectangles(dashes, RULE_COLOUR);
        let side = STUB_WIDTH - 20.0;
        self.qr_code(code, (stub + 10.0, f32::midpoint(top, bottom) - side / 2.0), side);
    }
}

/// Replaces the characters of a ticket that no font has. If there were any, adds a note on where to see the
/// original spelling.
fn transliterate(fonts: &Fonts, ticket: &mut PrintedTicket) {
    let texts =
        [&mut ticket.organizer, &mut ticket.title, &mut ticket.date_time, &mut ticket.venue, &mut ticket.address];
    let values = ticket.fields.iter_mut().map(|(_, value)| value);
    let notes = ticket.notes.iter_mut().map(|(_, text)| text);
    let all = texts.into_iter().chain([&mut ticket.warning, &mut ticket.place.1]).chain(values).chain(notes);
    let mut is_unchanged = true;
    for text in all {
        is_unchanged &= fonts.transliterate(text);
    }
    if !is_unchanged {
        ticket.terms.push(std::mem::take(&mut ticket.transliteration_note));
    }
}

/// Renders tickets with their codes as a PDF, one per page.
pub fn render(fonts: &Fonts, tickets: Vec<(PrintedTicket, QrMatrix)>) -> Result<Vec<u8>, PdfError> {
    let (first, _) = tickets.first().ok_or(PdfError::NoPages)?;
    let title = format!("{} · {}", first.title, first.date_time);
    let metadata = Metadata::new().title(title).authors(vec![first.organizer.clone()]).language(first.language.clone());
    let mut pdf = Pdf::new(metadata);
    pdf.tickets(fonts, tickets)?;
    pdf.finish()
}

impl Pdf<'_> {
    pub(crate) fn tickets(&mut self, fonts: &Fonts, tickets: Vec<(PrintedTicket, QrMatrix)>) -> Result<(), PdfError> {
        for (mut ticket, code) in tickets {
            transliterate(fonts, &mut ticket);
            let more_dates = self.page(|page| page.draw_ticket(fonts, &ticket, &code))?;
            self.blocks(fonts, DATES_SIZE, more_dates)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn printed_ticket(title: &str) -> PrintedTicket {
        PrintedTicket {
            organizer: "Théâtre Θέατρο Театр".to_owned(),
            heading: "Ticket",
            title: title.to_owned(),
            date_time: "Monday, 1 March 2027, 19:05".to_owned(),
            venue: "Haus".to_owned(),
            address: "Straße 1, Wien".to_owned(),
            warning: String::new(),
            place: ("Seat", "Stalls A-1".to_owned()),
            fields: vec![("Order".to_owned(), "ord_0".to_owned())],
            terms: vec!["One person.".to_owned()],
            notes: vec![("Entrance", "Side door\n".repeat(20)), ("Access", "x".repeat(9_000))],
            dates: Vec::new(),
            transliteration_note: "The original is at https://example.org/o/ord_0.".to_owned(),
            color: None,
            language: "en".to_owned(),
        }
    }

    #[test]
    fn colours_are_legible_on_white_paper() {
        assert_eq!([DEFAULT_ACCENT, (0, 0, 0)].map(legible), [DEFAULT_ACCENT, (0, 0, 0)]);
        let (red, green, blue) = legible((255, 230, 0));
        assert!(red > green && green > 80 && blue == 0, "a yellow stays one: {red} {green} {blue}");
    }

    #[test]
    fn pdf_is_written_for_any_text() {
        let titles = ["", "中文 العربية 🎭", &"W".repeat(500), "a\u{0}b\u{202e}c\n\td"];
        let tickets = titles.map(|title| (printed_ticket(title), QrMatrix::encode("USHER1:0").unwrap())).into();
        let fonts = Fonts::load(None);
        let file = render(&fonts, tickets).unwrap();
        assert!(file.starts_with(b"%PDF-") && file.len() < 200_000, "{}", file.len());
        assert!(matches!(render(&fonts, Vec::new()), Err(PdfError::NoPages)));
    }

    #[test]
    fn dates_that_do_not_fit_on_a_card_follow_on_more_pages() {
        let pages = |count: usize| {
            let dates = (0..count).map(|nth| Block::Heading(format!("Date {nth}"))).collect();
            let card = PrintedTicket { dates, notes: Vec::new(), ..printed_ticket("Mondays") };
            let file = render(&Fonts::load(None), vec![(card, QrMatrix::encode("USHER1:0").unwrap())]).unwrap();
            String::from_utf8_lossy(&file).matches("/MediaBox").count()
        };
        assert!(pages(3) == 1 && pages(60) > 1, "{} and {}", pages(3), pages(60));
    }

    #[test]
    fn transliterated_ticket_links_to_the_original() {
        let fonts = Fonts::load(None);
        let terms = |title: &str| {
            let mut ticket = printed_ticket(title);
            transliterate(&fonts, &mut ticket);
            ticket.terms.join(" ")
        };
        assert_eq!(terms("Trio in B♭"), "One person.");
        assert_eq!(terms("თბილისი"), "One person. The original is at https://example.org/o/ord_0.");
    }
}
