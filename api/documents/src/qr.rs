//! QR codes as a matrix, as SVG and as PNG. With medium error correction (15 %), a ticket's code has 45 modules
//! (squares) per side, which a phone can still read from creased paper.

use std::fmt::Write as _;

use fast_qr::{ECL, QRBuilder};

/// The width of the quiet zone that the standard requires around a code, in modules.
pub(crate) const QUIET_ZONE: usize = 4;
const MODULE_PIXELS: usize = 8;

/// The modules (squares) of a QR code.
pub struct QrMatrix {
    /// Modules per side, excluding the quiet zone.
    pub(crate) side: usize,
    /// Row by row, whether each is dark.
    modules: Vec<bool>,
}

impl QrMatrix {
    /// Returns `None` if the text is too long for a QR code.
    pub fn encode(text: &str) -> Option<Self> {
        let code = QRBuilder::new(text).ecl(ECL::M).build().ok()?;
        Some(Self {
            side: code.size,
            modules: code.data.iter().take(code.size.pow(2)).map(|one| one.value()).collect(),
        })
    }

    /// The horizontal runs of dark modules, as column, row and width.
    pub(crate) fn runs(&self) -> impl Iterator<Item = (usize, usize, usize)> {
        self.modules.chunks(self.side.max(1)).enumerate().flat_map(|(row, row_modules)| {
            let mut column = 0;
            let runs = row_modules.chunk_by(|a, b| a == b).map(move |run| {
                let at = column;
                column += run.len();
                (at, row, run)
            });
            runs.filter(|(.., run)| run.first() == Some(&true)).map(|(at, row, run)| (at, row, run.len()))
        })
    }

    /// Renders the code as a PNG, for e-mails, where SVG is not displayed.
    pub fn png(&self) -> Option<Vec<u8>> {
        // With one bit for each pixel, a module is a byte wide.
        let side = self.side + 2 * QUIET_ZONE;
        let mut rows = vec![u8::MAX; side * side];
        for (column, row, width) in self.runs() {
            rows.get_mut((row + QUIET_ZONE) * side + QUIET_ZONE + column..)?.get_mut(..width)?.fill(0);
        }
        let pixels = rows.chunks(side).flat_map(|row| [row; MODULE_PIXELS]).collect::<Vec<_>>().concat();
        let (mut file, width) = (Vec::new(), u32::try_from(side * MODULE_PIXELS).ok()?);
        let mut encoder = png::Encoder::new(&mut file, width, width);
        encoder.set_depth(png::BitDepth::One);
        encoder.set_compression(png::Compression::Fastest);
        let mut writer = encoder.write_header().ok()?;
        writer.write_image_data(&pixels).ok()?;
        writer.finish().ok()?;
        Some(file)
    }

    /// Renders the code as a standalone SVG, with one unit per module.
    pub fn svg(&self) -> String {
        let side = self.side + 2 * QUIET_ZONE;
        let mut out = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {side} {side}\" shape-rendering=\"crispEdges\">\
             <path fill=\"#fff\" d=\"M0 0h{side}v{side}H0z\"/><path d=\""
        );
        for (column, row, width) in self.runs() {
            // Writing to a `String` cannot fail.
            let _ = write!(out, "M{} {}h{width}v1h-{width}z", column + QUIET_ZONE, row + QUIET_ZONE);
        }
        out.push_str("\"/></svg>\n");
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_dark_module_is_in_one_run() {
        let matrix = QrMatrix::encode(&format!("USHER1:{}", "A".repeat(152))).unwrap();
        assert_eq!(matrix.side, 45, "as documented");
        let dark = matrix.modules.iter().filter(|is_dark| **is_dark).count();
        assert_eq!(matrix.runs().map(|(.., width)| width).sum::<usize>(), dark);
        let svg = matrix.svg();
        assert!(
            svg.starts_with("<svg ") && svg.contains("viewBox=\"0 0 53 53\"") && svg.len() < 16_000,
            "{}",
            svg.len()
        );
    }
}
