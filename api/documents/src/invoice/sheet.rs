//! Lays out an invoice or a credit note on as many A4 pages as needed. The buyer's address is positioned for a window
//! envelope. Coordinates are in points from the top left corner.

use crate::fonts::{Fonts, OMISSION};
use crate::letter::{WINDOW, WINDOW_TOP};
use crate::pdf_page::{
    Column, FULL_WIDTH, LEFT, MUTED_COLOUR, PAGE_SIZE, Pdf, PdfError, PdfPage, RIGHT, RULE_COLOUR, TEXT_COLOUR,
    TextStyle,
};

pub(super) const FONT_SIZE: f32 = 10.0;
pub(super) const LEADING: f32 = FONT_SIZE * 1.3;
const TOP: f32 = 64.0;
const BOTTOM: f32 = PAGE_SIZE.1 - 72.0;
/// The width of the seller's and the buyer's address.
pub(super) const PARTY_WIDTH: f32 = 225.0;
pub(super) const SELLER_TOP: f32 = 48.0;
/// The y position of the title, unless a long address pushes it down.
pub(super) const TITLE_TOP: f32 = 290.0;

/// A line of the table, or a paragraph below it.
#[derive(Default)]
pub(super) struct Row {
    pub(super) lines: Vec<String>,
    /// The cells of the last columns.
    pub(super) figures: Vec<String>,
    pub(super) is_bold: bool,
    pub(super) has_rule: bool,
}

impl Row {
    fn height(&self) -> f32 {
        height(self.lines.len().max(1)) + 7.0
    }

    /// A paragraph, in several rows so that it can continue on the next page.
    pub(super) fn paragraph(fonts: &Fonts, text: &str) -> Vec<Self> {
        let lines = wrap(fonts, text, RIGHT - LEFT);
        lines.chunks(8).map(|lines| Self { lines: lines.to_vec(), ..Self::default() }).collect()
    }

    /// A label with an amount in the last column.
    pub(super) fn sum(fonts: &Fonts, label: &str, amount: String) -> Self {
        Self { lines: wrap(fonts, label, RIGHT - LEFT - 90.0), figures: vec![amount], ..Self::default() }
    }
}

/// The height of so many lines of text.
pub(super) fn height(lines: usize) -> f32 {
    (0..lines).map(|_| LEADING).sum()
}

pub(super) fn wrap(fonts: &Fonts, text: &str, width: f32) -> Vec<String> {
    text.lines().flat_map(|line| fonts.plain.lines(&fonts.printable(line), FONT_SIZE, width)).collect()
}

/// The seller's or the buyer's address.
pub(super) struct AddressBlock {
    pub(super) name: String,
    pub(super) name_lines_max: usize,
    pub(super) lines: Vec<String>,
}

/// Everything that is printed, in characters that the fonts have.
pub(super) struct Sheet<'a> {
    pub(super) fonts: &'a Fonts,
    pub(super) seller: AddressBlock,
    pub(super) buyer: AddressBlock,
    pub(super) title: String,
    pub(super) title_top: f32,
    /// The lines below the title.
    pub(super) fields: Vec<String>,
    /// The y position at which the table starts on the first page.
    pub(super) table_top: f32,
    /// The right edge of each column of figures.
    pub(super) column_edges: Vec<f32>,
    pub(super) header: Row,
    pub(super) rows: Vec<Row>,
}

pub(super) struct Page<'a> {
    rows: Vec<&'a Row>,
    number: usize,
    count: usize,
}

impl Sheet<'_> {
    /// Ends the document with `note` if some of its characters could not be printed.
    pub(super) fn explain_omissions(&mut self, note: &str) {
        let addresses = [&self.seller, &self.buyer].into_iter().flat_map(|it| it.lines.iter().chain([&it.name]));
        let rows = self.rows.iter().flat_map(|row| &row.lines);
        let has_omission = addresses.chain(&self.fields).chain(rows).any(|line| line.contains(OMISSION));
        if has_omission {
            self.rows.extend(Row::paragraph(self.fonts, note));
        }
    }

    /// Splits the rows into pages, each of which starts with the header row.
    pub(super) fn pages(&self) -> Vec<Page<'_>> {
        let (mut pages, mut page, mut y) = (Vec::new(), vec![&self.header], self.table_top + self.header.height());
        for row in &self.rows {
            if y + row.height() > BOTTOM {
                pages.push(std::mem::replace(&mut page, vec![&self.header]));
                y = TOP + self.header.height();
            }
            y += row.height();
            page.push(row);
        }
        pages.push(page);
        let count = pages.len();
        (1..).zip(pages).map(|(number, rows)| Page { rows, number, count }).collect()
    }

    fn draw_address(&self, canvas: &mut PdfPage<'_, '_>, address: &AddressBlock, left: f32, top: f32) {
        let column = Column { left, width: PARTY_WIDTH };
        let [bold, plain] = [&self.fonts.bold, &self.fonts.plain].map(|it| TextStyle::new(it, FONT_SIZE, TEXT_COLOUR));
        let mut y = canvas.wrapped_text(column, top, bold, &address.name, address.name_lines_max);
        for line in &address.lines {
            y = canvas.wrapped_text(column, y, plain, line, 2);
        }
    }

    fn draw_letterhead(&self, canvas: &mut PdfPage<'_, '_>) {
        self.draw_address(canvas, &self.seller, RIGHT - PARTY_WIDTH, SELLER_TOP);
        self.draw_address(canvas, &self.buyer, WINDOW.left, WINDOW_TOP);
        canvas.draw_fold_marks();
        let heading = TextStyle::new(&self.fonts.bold, 18.0, TEXT_COLOUR);
        let mut y = canvas.wrapped_text(FULL_WIDTH, self.title_top, heading, &self.title, 1);
        let muted = TextStyle::new(&self.fonts.plain, FONT_SIZE, MUTED_COLOUR);
        for field in &self.fields {
            y = canvas.wrapped_text(FULL_WIDTH, y, muted, field, 1);
        }
    }

    pub(super) fn add_to(&self, pdf: &mut Pdf<'_>) -> Result<(), PdfError> {
        self.pages().iter().try_for_each(|page| pdf.page(|canvas| self.draw(canvas, page)))
    }

    fn draw(&self, canvas: &mut PdfPage<'_, '_>, page: &Page<'_>) {
        let mut y = if page.number == 1 { self.table_top } else { TOP };
        if page.number == 1 {
            self.draw_letterhead(canvas);
        }
        for row in &page.rows {
            let font = if row.is_bold { &self.fonts.bold } else { &self.fonts.plain };
            let style = TextStyle::new(font, FONT_SIZE, TEXT_COLOUR);
            if row.has_rule {
                canvas.rectangles([(LEFT, y, RIGHT - LEFT, 0.5)], RULE_COLOUR);
            }
            let mut baseline = y + LEADING;
            let edges = self.column_edges.iter().skip(self.column_edges.len().saturating_sub(row.figures.len()));
            for (cell, edge) in row.figures.iter().zip(edges) {
                for (n, figure) in cell.lines().enumerate() {
                    canvas.text(edge - font.width(figure, FONT_SIZE), baseline + height(n), style, figure, figure);
                }
            }
            for line in &row.lines {
                canvas.text(LEFT, baseline, style, line, line);
                baseline += LEADING;
            }
            y += row.height();
        }
        let footer = format!("{} · {}/{}", self.title, page.number, page.count);
        canvas.text(LEFT, PAGE_SIZE.1 - 40.0, TextStyle::new(&self.fonts.plain, 8.0, MUTED_COLOUR), &footer, &footer);
    }
}
