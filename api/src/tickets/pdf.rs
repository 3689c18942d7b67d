//! Printed tickets: one A4 page for each, with embedded fonts, so that it looks the same everywhere and its text can be
//! searched and read aloud. Positions are in points from the upper left. Deliberately not here: the text (see `paper`),
//! the fonts (see `fonts`), and the thread this runs on (see `readers`).

use krilla::Document;
use krilla::metadata::Metadata;
use krilla::page::PageSettings;

use super::fonts::Fonts;
use super::paper::Paper;
use super::qr::QUIET;
use crate::printing::{DIM, INK, LEFT, LINE, PAGE, RIGHT, Sheet};

/// The part of the ticket that the code stands on.
const STUB: f32 = 210.0;
pub const CURTAIN: (u8, u8, u8) = (178, 30, 45);

/// A colour as near to the given one as can be read on white (WCAG 2.2: a contrast of 4.5).
pub fn legible((red, green, blue): (u8, u8, u8)) -> (u8, u8, u8) {
    let luminance = |[r, g, b]: [f32; 3]| {
        let [r, g, b] =
            [r, g, b].map(|part| if part <= 0.04045 { part / 12.92 } else { ((part + 0.055) / 1.055).powf(2.4) });
        0.2126 * r + 0.7152 * g + 0.0722 * b
    };
    let mut parts = [red, green, blue];
    while 1.05 / (luminance(parts.map(|part| f32::from(part) / 255.0)) + 0.05) < 4.5 {
        parts = parts.map(|part| part - part / 16 - u8::from(part > 0));
    }
    let [red, green, blue] = parts;
    (red, green, blue)
}

impl Sheet<'_, '_> {
    fn ticket(&mut self, fonts: &Fonts, paper: &Paper) {
        let (plain, bold) = (&fonts.plain, &fonts.bold);
        self.text((LEFT, 64.0), (bold, 12.0, INK), &paper.organizer, &paper.organizer);
        let width = plain.width(paper.kind, 12.0);
        self.text((RIGHT - width, 64.0), (plain, 12.0, DIM), paper.kind, paper.kind);
        let accent = paper.color.map_or(CURTAIN, legible);
        self.rectangles([(LEFT, 74.0, RIGHT - LEFT, 3.0)], accent);

        let wide = RIGHT - LEFT;
        let size = if bold.width(&paper.title, 30.0) <= wide * 2.0 { 30.0 } else { 22.0 };
        let mut y = self.block((LEFT, 88.0, wide), (bold, size, INK), &paper.title, 3);
        y = self.block((LEFT, y + 8.0, wide), (bold, 15.0, INK), &paper.moment, 2);
        y = self.block((LEFT, y + 4.0, wide), (plain, 12.0, INK), &paper.venue, 2);
        y = self.block((LEFT, y, wide), (plain, 11.0, DIM), &paper.address, 2);
        if !paper.notice.is_empty() {
            y = self.block((LEFT, y + 6.0, wide), (bold, 13.0, accent), &paper.notice, 2);
        }

        let top = y + 22.0;
        let (inside, stub) = (LEFT + 18.0, RIGHT - STUB);
        let room = stub - inside - 16.0;
        let mut y = self.block((inside, top + 14.0, room), (plain, 10.0, DIM), paper.place.0, 1);
        let size = if bold.width(&paper.place.1, 26.0) <= room { 26.0 } else { 18.0 };
        y = self.block((inside, y, room), (bold, size, INK), &paper.place.1, 3) + 8.0;
        for (name, value) in &paper.facts {
            y = self.block((inside, y + 4.0, room), (plain, 8.5, DIM), name, 1);
            y = self.block((inside, y - 1.0, room), (plain, 11.0, INK), value, 2);
        }
        let bottom = (y + 16.0).max(top + STUB);
        self.code(paper, (stub, top, bottom));
        let edges = [
            (LEFT, top, wide, 1.0),
            (LEFT, bottom, wide, 1.0),
            (LEFT, top, 1.0, bottom - top),
            (RIGHT - 1.0, top, 1.0, bottom - top + 1.0),
        ];
        self.rectangles(edges, LINE);

        let mut y = bottom + 18.0;
        for term in &paper.terms {
            y = self.block((LEFT, y + 3.0, wide), (plain, 10.0, INK), term, 4);
        }
        self.notes(fonts, paper, y + 12.0);
    }

    /// What visitors should know of the house: each note that fits in whole above the lower edge.
    fn notes(&mut self, fonts: &Fonts, paper: &Paper, mut y: f32) {
        const LINES_MAX: usize = 12;
        let (wide, size) = (RIGHT - LEFT, 10.0);
        for (name, text) in &paper.notes {
            #[expect(clippy::cast_precision_loss, reason = "lines of a short text")]
            let lines = fonts.plain.lines(text, size, wide).len().min(LINES_MAX) as f32;
            if y + 4.0 + (lines + 1.0) * size * 1.3 <= PAGE.1 - LEFT {
                y = self.block((LEFT, y + 4.0, wide), (&fonts.bold, size, INK), name, 1);
                y = self.block((LEFT, y, wide), (&fonts.plain, size, INK), text, LINES_MAX);
            }
        }
    }

    /// The perforation and the code right of it.
    fn code(&mut self, paper: &Paper, (stub, top, bottom): (f32, f32, f32)) {
        let mut dashes = Vec::new();
        let mut y = top + 6.0;
        while y + 4.0 < bottom {
            dashes.push((stub, y, 1.0, 4.0));
            y += 8.0;
        }
        self.rectangles(dashes, LINE);
        #[expect(clippy::cast_precision_loss, reason = "squares of a QR code: 177 at most")]
        let at = |squares: usize| squares as f32;
        let (side, middle) = (STUB - 20.0, f32::midpoint(top, bottom));
        let unit = side / at(paper.squares.side + 2 * QUIET);
        let (x, y) = (stub + 10.0 + unit * at(QUIET), middle - side / 2.0 + unit * at(QUIET));
        let runs = paper.squares.runs();
        let dark = runs.map(|(column, row, width)| (x + unit * at(column), y + unit * at(row), unit * at(width), unit));
        self.rectangles(dark, (0, 0, 0));
    }
}

/// Puts all that a ticket says as it can be set; where that is not as it was, the ticket says where it is.
pub fn spell(fonts: &Fonts, paper: &mut Paper) {
    let texts = [&mut paper.organizer, &mut paper.title, &mut paper.moment, &mut paper.venue, &mut paper.address];
    let facts = paper.facts.iter_mut().map(|(_, value)| value);
    let notes = paper.notes.iter_mut().map(|(_, text)| text);
    let all = texts.into_iter().chain([&mut paper.notice, &mut paper.place.1]).chain(facts).chain(notes);
    let mut is_whole = true;
    for text in all {
        is_whole &= fonts.spell(text);
    }
    if !is_whole {
        paper.terms.push(std::mem::take(&mut paper.original));
    }
}

/// Tickets as a file, a page each; none if that cannot be.
pub fn write(fonts: &Fonts, mut papers: Vec<Paper>) -> Option<Vec<u8>> {
    let mut document = Document::new();
    let first = papers.first()?;
    let title = format!("{} · {}", first.title, first.moment);
    document.set_metadata(
        Metadata::new().title(title).authors(vec![first.organizer.clone()]).language(first.language.clone()),
    );
    for paper in &mut papers {
        spell(fonts, paper);
        let mut page = document.start_page_with(PageSettings::from_wh(PAGE.0, PAGE.1)?);
        let mut surface = page.surface();
        Sheet { surface: &mut surface }.ticket(fonts, paper);
        surface.finish();
        page.finish();
    }
    match document.finish() {
        Ok(file) => Some(file),
        Err(error) => {
            tracing::error!(?error, "cannot write tickets as a PDF");
            None
        }
    }
}
