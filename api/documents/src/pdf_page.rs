//! Draws text and rectangles on an A4 PDF page, for tickets, invoices and letters. Positions are in points from the
//! upper left corner.

use krilla::Document;
use krilla::color::rgb;
use krilla::error::KrillaError;
use krilla::geom::{PathBuilder, Point, Rect, Size, Transform};
use krilla::image::Image;
use krilla::metadata::Metadata;
use krilla::page::PageSettings;
use krilla::paint::{Fill, FillRule, Stroke};
use krilla::surface::Surface;

use crate::fonts::FontStack;
use crate::qr::{QUIET_ZONE, QrMatrix};

/// Red, green and blue.
pub type Rgb = (u8, u8, u8);

/// The width and height of A4.
pub(crate) const PAGE_SIZE: (f32, f32) = (595.28, 841.89);
pub(crate) const LEFT: f32 = 56.0;
pub(crate) const RIGHT: f32 = PAGE_SIZE.0 - LEFT;
pub(crate) const TEXT_COLOUR: Rgb = (28, 20, 36);
pub(crate) const MUTED_COLOUR: Rgb = (96, 88, 104);
pub(crate) const RULE_COLOUR: Rgb = (208, 202, 196);

fn fill((red, green, blue): Rgb) -> Fill {
    Fill { paint: rgb::Color::new(red, green, blue).into(), rule: FillRule::NonZero, ..Fill::default() }
}

pub(crate) struct PdfPage<'a, 'b> {
    surface: &'a mut Surface<'b>,
}

#[derive(Clone, Copy)]
pub(crate) struct TextStyle<'a> {
    font: &'a FontStack,
    size: f32,
    colour: Rgb,
}

impl<'a> TextStyle<'a> {
    pub(crate) fn new(font: &'a FontStack, size: f32, colour: Rgb) -> Self {
        Self { font, size, colour }
    }

    /// The height of a text when it is wrapped to a column.
    pub(crate) fn height(self, text: &str, column: Column) -> f32 {
        self.font.lines(text, self.size, column.width).iter().map(|_| self.size * 1.3).sum()
    }
}

/// The horizontal extent that text is wrapped to.
#[derive(Clone, Copy)]
pub(crate) struct Column {
    pub(crate) left: f32,
    pub(crate) width: f32,
}

/// The page's width between its margins.
pub(crate) const FULL_WIDTH: Column = Column { left: LEFT, width: RIGHT - LEFT };

#[derive(Debug, thiserror::Error)]
pub enum PdfError {
    #[error("the document has no pages")]
    NoPages,
    #[error("the page size is invalid")]
    PageSize,
    #[error("the file cannot be marked as Factur-X")]
    FacturX,
    #[error(transparent)]
    Write(#[from] KrillaError),
}

/// A PDF that is written page by page.
pub(crate) struct Pdf<'f> {
    document: Document,
    /// A few words in the corner of each new page.
    pub(crate) mark: Option<(TextStyle<'f>, String)>,
}

impl Pdf<'_> {
    pub(crate) fn new(metadata: Metadata) -> Self {
        let mut document = Document::new();
        document.set_metadata(metadata);
        Self::continuing(document)
    }

    pub(crate) fn continuing(document: Document) -> Self {
        Self { document, mark: None }
    }

    pub(crate) fn page<T>(&mut self, draw: impl FnOnce(&mut PdfPage<'_, '_>) -> T) -> Result<T, PdfError> {
        let settings = PageSettings::from_wh(PAGE_SIZE.0, PAGE_SIZE.1).ok_or(PdfError::PageSize)?;
        let mut page = self.document.start_page_with(settings);
        let mut surface = page.surface();
        let mut canvas = PdfPage { surface: &mut surface };
        let drawn = draw(&mut canvas);
        if let Some((style, mark)) = &self.mark {
            canvas.text_to_right(RIGHT, PAGE_SIZE.1 - 22.0, *style, mark);
        }
        surface.finish();
        page.finish();
        Ok(drawn)
    }

    pub(crate) fn finish(self) -> Result<Vec<u8>, PdfError> {
        Ok(self.document.finish()?)
    }
}

impl PdfPage<'_, '_> {
    /// Fills rectangles, each given as x, y, width and height.
    pub(crate) fn rectangles(&mut self, bounds: impl IntoIterator<Item = (f32, f32, f32, f32)>, colour: Rgb) {
        let mut path = PathBuilder::new();
        for (x, y, width, height) in bounds {
            if let Some(rect) = Rect::from_xywh(x, y, width, height) {
                path.push_rect(rect);
            }
        }
        if let Some(path) = path.finish() {
            self.surface.set_fill(Some(fill(colour)));
            self.surface.draw_path(&path);
        }
    }

    /// Draws a QR code with its quiet zone in a square.
    pub(crate) fn qr_code(&mut self, code: &QrMatrix, (left, top): (f32, f32), side: f32) {
        #[expect(clippy::cast_precision_loss, reason = "squares of a QR code: 177 at most")]
        let at = |modules: usize| modules as f32;
        let unit = side / at(code.side + 2 * QUIET_ZONE);
        let (x, y) = (left + unit * at(QUIET_ZONE), top + unit * at(QUIET_ZONE));
        // Lines between whole numbers are much quicker to write than rectangles at positions on the page.
        let mut lines = PathBuilder::new();
        for (column, row, width) in code.runs() {
            lines.move_to(at(column), at(row));
            lines.line_to(at(column + width), at(row));
        }
        let Some(lines) = lines.finish() else { return };
        self.surface.push_transform(&Transform::from_row(unit, 0.0, 0.0, unit, x, y + unit / 2.0));
        self.surface.set_fill(None);
        self.surface.set_stroke(Some(Stroke { paint: rgb::Color::black().into(), width: 1.0, ..Stroke::default() }));
        self.surface.draw_path(&lines);
        self.surface.set_stroke(None);
        self.surface.pop();
    }

    /// Draws one line at the given baseline. `full_text` is the paragraph that the line was wrapped from, and decides
    /// the writing direction.
    pub(crate) fn text(&mut self, mut x: f32, baseline: f32, style: TextStyle<'_>, line: &str, full_text: &str) {
        let TextStyle { font, size, colour } = style;
        self.surface.set_fill(Some(fill(colour)));
        for piece in &*font.shaped(line, full_text) {
            let start = Point::from_xy(x, baseline);
            x += piece.width() * size;
            self.surface.draw_glyphs(start, &piece.glyphs, piece.font.clone(), &piece.text, size, false);
        }
    }

    /// Draws one line that ends at `right`.
    pub(crate) fn text_to_right(&mut self, right: f32, baseline: f32, style: TextStyle<'_>, line: &str) {
        self.text(right - style.font.width(line, style.size), baseline, style, line, line);
    }

    pub(crate) fn image(&mut self, image: &Image, (left, top): (f32, f32), (width, height): (f32, f32)) {
        let Some(size) = Size::from_wh(width, height) else { return };
        self.surface.push_transform(&Transform::from_translate(left, top));
        self.surface.draw_image(image.clone(), size);
        self.surface.pop();
    }

    /// Draws wrapped text below `top`, truncated to `lines_max` lines. Returns the y position below the last line.
    pub(crate) fn wrapped_text(
        &mut self,
        column: Column,
        top: f32,
        style: TextStyle<'_>,
        text: &str,
        lines_max: usize,
    ) -> f32 {
        let TextStyle { font, size, .. } = style;
        let mut y = top;
        let lines = font.lines(text, size, column.width);
        for (n, line) in lines.iter().take(lines_max).enumerate() {
            y += size * 1.3;
            let is_truncated = n + 1 == lines_max && lines.len() > lines_max;
            let shown = if is_truncated { format!("{line} …") } else { line.clone() };
            self.text(column.left, y - size * 0.3, style, &shown, text);
        }
        y
    }
}
