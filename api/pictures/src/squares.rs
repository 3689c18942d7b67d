//! Black and white squares as a picture, for QR codes.

use image::codecs::png::PngEncoder;
use image::{ExtendedColorType, ImageEncoder as _};

/// Pixels to the side of a square.
const PIXELS: usize = 8;

/// A grid with so many squares to a side, as PNG. `is_dark` is given a column and a row.
pub fn squares(side: usize, is_dark: &dyn Fn(usize, usize) -> bool) -> Option<Vec<u8>> {
    let width = side * PIXELS;
    let pixel = |nth: usize| if is_dark(nth % width / PIXELS, nth / width / PIXELS) { 0 } else { 255 };
    let pixels: Vec<u8> = (0..width * width).map(pixel).collect();
    let (mut file, width) = (Vec::new(), u32::try_from(width).ok()?);
    PngEncoder::new(&mut file).write_image(&pixels, width, width, ExtendedColorType::L8).ok()?;
    Some(file)
}
