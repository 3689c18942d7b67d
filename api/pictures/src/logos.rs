//! A logo lies on pages of any colour, so it keeps its transparency in a PNG. Icons are made from such a file.

use std::io::Cursor;

use image::imageops::{self, FilterType};
use image::{ImageFormat, Rgba, RgbaImage};

use crate::{Error, decode_with_alpha};

/// Enough for a header on a high-density screen, and for the largest icon. Even noise then stays below 2 MiB.
const SIDE_MAX: u32 = 640;

#[derive(Debug)]
pub struct TransparentPicture {
    /// In pixels.
    pub width: u16,
    /// In pixels.
    pub height: u16,
    pub png: Vec<u8>,
}

/// Scales a picture until its longer side has `side` pixels.
fn fit(mut picture: RgbaImage, side: u32) -> RgbaImage {
    let longer = picture.width().max(picture.height());
    let [width, height] = [picture.width(), picture.height()].map(|own| (own * side).div_ceil(longer));
    // The colour of invisible pixels would otherwise bleed into the edges.
    for Rgba([colour @ .., alpha]) in picture.pixels_mut() {
        *colour = colour.map(|channel| (u16::from(channel) * u16::from(*alpha) / 255) as u8);
    }
    let mut scaled = imageops::resize(&picture, width, height, FilterType::Triangle);
    for Rgba([colour @ .., alpha]) in scaled.pixels_mut() {
        *colour = colour.map(|channel| (u16::from(channel) * 255 / u16::from(*alpha).max(1)).min(255) as u8);
    }
    scaled
}

fn encode_png(picture: &RgbaImage) -> Result<Vec<u8>, Error> {
    let mut png = Cursor::new(Vec::new());
    picture.write_to(&mut png, ImageFormat::Png).map_err(Error::Encode)?;
    Ok(png.into_inner())
}

/// Converts an upload to a PNG. `None` if no part of it is transparent.
pub fn transparent(bytes: &[u8]) -> Result<Option<TransparentPicture>, Error> {
    let decoded = decode_with_alpha(bytes)?;
    if decoded.as_rgba8().is_none_or(|picture| picture.pixels().all(|Rgba([.., alpha])| *alpha == u8::MAX)) {
        return Ok(None);
    }
    let side = decoded.width().max(decoded.height()).min(SIDE_MAX);
    let scaled = fit(decoded.into_rgba8(), side);
    Ok(Some(TransparentPicture {
        width: scaled.width() as u16,
        height: scaled.height() as u16,
        png: encode_png(&scaled)?,
    }))
}

/// A square PNG that shows the whole of a stored picture. An opaque picture is filled up with the colour of its corner.
pub fn icon(bytes: &[u8], side: u16) -> Result<Vec<u8>, Error> {
    let (decoded, side) = (decode_with_alpha(bytes)?, u32::from(side));
    let is_opaque = !decoded.color().has_alpha();
    let scaled = fit(decoded.into_rgba8(), side);
    let ground = scaled.get_pixel_checked(0, 0).copied().filter(|_| is_opaque).unwrap_or(Rgba([0; 4]));
    let mut square = RgbaImage::from_pixel(side, side, ground);
    let [x, y] = [scaled.width(), scaled.height()].map(|own| i64::from(side.saturating_sub(own) / 2));
    imageops::replace(&mut square, &scaled, x, y);
    encode_png(&square)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Shape;

    /// A red bar on an invisible black ground.
    fn logo() -> Vec<u8> {
        let pixel = |x: u32, _| if (401..799).contains(&x) { Rgba([200, 0, 0, 255]) } else { Rgba([0; 4]) };
        encode_png(&RgbaImage::from_fn(1_200, 400, pixel)).unwrap()
    }

    #[test]
    fn a_logo_keeps_its_transparency_without_dark_edges() {
        let kept = transparent(&logo()).unwrap().unwrap();
        let picture = image::load_from_memory(&kept.png).unwrap().into_rgba8();
        assert_eq!((picture.dimensions(), kept.width, kept.height), ((640, 214), 640, 214));
        assert_eq!([picture.get_pixel(0, 100).0[3], picture.get_pixel(320, 100).0[3]], [0, 255]);
        let edges: Vec<_> = picture.pixels().filter(|pixel| (30..255).contains(&pixel.0[3])).collect();
        assert!(!edges.is_empty() && edges.iter().all(|pixel| pixel.0[0] > 185), "{:?}", edges.first());
        let opaque = encode_png(&RgbaImage::from_pixel(80, 80, Rgba([1, 2, 3, 255]))).unwrap();
        assert!(transparent(&opaque).unwrap().is_none());
    }

    #[test]
    fn a_logo_can_be_much_wider_than_a_poster() {
        for (width, height, is_accepted) in [(600, 140, true), (288, 24, true), (3_000, 250, true), (289, 24, false)] {
            let file = encode_png(&RgbaImage::from_pixel(width, height, Rgba([1, 2, 3, 4]))).unwrap();
            assert!(crate::process(&file, Shape::POSTER, 1 << 20).is_err());
            assert_eq!(crate::process(&file, Shape::LOGO, 1 << 20).is_ok(), is_accepted, "{width} × {height}");
            icon(&file, 64).unwrap();
        }
    }

    #[test]
    fn an_icon_is_square_and_only_transparent_if_its_picture_is() {
        let corner_and_centre = |file: &[u8]| {
            let picture = image::load_from_memory(&icon(file, 180).unwrap()).unwrap().into_rgba8();
            assert_eq!(picture.dimensions(), (180, 180));
            [picture.get_pixel(0, 0).0, picture.get_pixel(90, 90).0]
        };
        assert_eq!(corner_and_centre(&logo()), [[0; 4], [200, 0, 0, 255]]);
        let [corner, centre] = corner_and_centre(&crate::process(&logo(), Shape::LOGO, 1 << 20).unwrap().files[1].jpeg);
        assert!(corner == [255; 4] && centre[0] > 190 && centre[1] < 10, "{corner:?} {centre:?}");
    }
}
