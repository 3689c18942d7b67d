//! Renders a QR code's matrix as a black and white PNG.

use image::codecs::png::PngEncoder;
use image::{ExtendedColorType, ImageEncoder as _};

/// Side length of one module (square) of the matrix, in pixels.
const MODULE_PIXELS: usize = 8;

/// Renders a matrix of `side` by `side` modules. `is_dark` takes a column and a row.
pub fn render_qr_png(side: usize, is_dark: &dyn Fn(usize, usize) -> bool) -> Option<Vec<u8>> {
    let width = side * MODULE_PIXELS;
    let mut pixels = Vec::with_capacity(width * width);
    for row in 0..side {
        let line: Vec<[u8; MODULE_PIXELS]> =
            (0..side).map(|column| [if is_dark(column, row) { 0 } else { 255 }; MODULE_PIXELS]).collect();
        (0..MODULE_PIXELS).for_each(|_| pixels.extend_from_slice(line.as_flattened()));
    }
    let (mut file, width) = (Vec::new(), u32::try_from(width).ok()?);
    PngEncoder::new(&mut file).write_image(&pixels, width, width, ExtendedColorType::L8).ok()?;
    Some(file)
}
