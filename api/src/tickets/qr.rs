//! QR codes, as squares, as SVG and as PNG. They have medium error correction (15 %) and 45 squares on each side, which a phone
//! can read from a creased sheet. Deliberately not here: PDF (see `pdf`).

use std::fmt::Write as _;

use qrcode::{Color, EcLevel, QrCode};

/// Empty squares around it, as the standard wants.
pub(crate) const QUIET: usize = 4;

/// The squares of a code.
pub struct Squares {
    /// Squares of a side, without the empty ones around.
    pub side: usize,
    pub dark: Vec<Color>,
}

impl Squares {
    /// Of a text; none if it is too long for any.
    pub fn of(text: &str) -> Option<Self> {
        let code = QrCode::with_error_correction_level(text, EcLevel::M).ok()?;
        Some(Self { side: code.width(), dark: code.into_colors() })
    }

    /// The dark squares as rectangles of one square's height: column, row, width.
    pub fn runs(&self) -> impl Iterator<Item = (usize, usize, usize)> {
        self.dark.chunks(self.side.max(1)).enumerate().flat_map(|(row, squares)| {
            let mut column = 0;
            let runs = squares.chunk_by(|a, b| a == b).map(move |run| {
                let at = column;
                column += run.len();
                (at, row, run)
            });
            runs.filter(|(.., run)| run.first() == Some(&Color::Dark)).map(|(at, row, run)| (at, row, run.len()))
        })
    }

    /// For e-mails, where SVG is not shown.
    pub(crate) fn png(&self) -> Option<Vec<u8>> {
        let is_dark = |column: usize, row: usize| {
            let within = |at: usize| at.checked_sub(QUIET).filter(|at| *at < self.side);
            within(column).zip(within(row)).and_then(|(x, y)| self.dark.get(y * self.side + x)) == Some(&Color::Dark)
        };
        pictures::squares(self.side + 2 * QUIET, &is_dark)
    }

    /// As a picture of its own, a unit for a square.
    pub fn svg(&self) -> String {
        let side = self.side + 2 * QUIET;
        let mut out = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {side} {side}\" shape-rendering=\"crispEdges\">\
             <path fill=\"#fff\" d=\"M0 0h{side}v{side}H0z\"/><path d=\""
        );
        for (column, row, width) in self.runs() {
            // Writing to a text cannot fail.
            let _ = write!(out, "M{} {}h{width}v1h-{width}z", column + QUIET, row + QUIET);
        }
        out.push_str("\"/></svg>\n");
        out
    }
}
