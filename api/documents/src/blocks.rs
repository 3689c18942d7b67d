//! Text that runs on over several pages of a PDF: paragraphs, and tables of dates.

use std::fmt;

use crate::fonts::Fonts;
use crate::pdf_page::{
    Column, FULL_WIDTH, LEFT, PAGE_SIZE, Pdf, PdfError, PdfPage, RULE_COLOUR, TEXT_COLOUR, TextStyle,
};

pub(crate) const TOP: f32 = 56.0;
const BOTTOM: f32 = PAGE_SIZE.1 - 44.0;
/// More lines than these would not fit on one page.
const LINES_MAX: usize = 38;

/// One date of a subscription.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DateRow {
    pub when: String,
    /// The title, and whatever is unusual about this date.
    pub what: String,
}

impl fmt::Display for DateRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} · {}", self.when, self.what)
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Block {
    Heading(String),
    Paragraph(String),
    /// A line that belongs to the block before it.
    Line(String),
    Date(DateRow),
}

impl Block {
    /// The space above it, and its texts with their columns and whether they are bold.
    fn cells(&self, size: f32) -> (f32, Vec<(Column, bool, &str)>) {
        let when = Column { left: LEFT, width: size * 14.0 };
        let what = Column { left: LEFT + when.width, width: FULL_WIDTH.width - when.width };
        match self {
            Self::Heading(text) => (size * 0.7, vec![(FULL_WIDTH, true, text)]),
            Self::Paragraph(text) => (size * 0.6, vec![(FULL_WIDTH, false, text)]),
            Self::Line(text) => (0.0, vec![(FULL_WIDTH, false, text)]),
            Self::Date(row) => (size * 0.3, vec![(when, true, &row.when), (what, false, &row.what)]),
        }
    }
}

impl PdfPage<'_, '_> {
    /// Draws the blocks that fit below `y`. Returns where they end, and the others.
    pub(crate) fn blocks<'b>(
        &mut self,
        fonts: &Fonts,
        size: f32,
        mut y: f32,
        mut blocks: &'b [Block],
    ) -> (f32, &'b [Block]) {
        let style = |is_bold| TextStyle::new(if is_bold { &fonts.bold } else { &fonts.plain }, size, TEXT_COLOUR);
        while let Some((block, rest)) = blocks.split_first() {
            let (space, cells) = block.cells(size);
            let cells: Vec<_> = cells
                .into_iter()
                .map(|(column, is_bold, text)| (column, style(is_bold), fonts.printable(text)))
                .collect();
            let height = cells.iter().map(|(column, style, text)| style.height(text, *column)).fold(0.0, f32::max);
            if y + space + height > BOTTOM && y > TOP {
                break;
            }
            if let Block::Date(_) = block {
                self.rectangles([(LEFT, y + space * 0.7, FULL_WIDTH.width, 0.5)], RULE_COLOUR);
            }
            for (column, style, text) in cells {
                self.wrapped_text(column, y + space, style, &text, LINES_MAX);
            }
            (y, blocks) = (y + space + height, rest);
        }
        (y, blocks)
    }
}

impl Pdf<'_> {
    /// Adds as many pages as the blocks need.
    pub(crate) fn blocks(&mut self, fonts: &Fonts, size: f32, mut blocks: &[Block]) -> Result<(), PdfError> {
        while !blocks.is_empty() {
            blocks = self.page(|page| page.blocks(fonts, size, TOP, blocks).1)?;
        }
        Ok(())
    }
}
