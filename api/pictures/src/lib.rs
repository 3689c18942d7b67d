//! Image processing: decodes an upload and produces the versions that are served, which are upright, opaque, scaled to
//! a few widths and stripped of camera metadata.
//!
//! This is a separate crate so that it can be optimised in builds where the API is not: in tests, and in the demo,
//! which uploads 42 posters. HTTP and the storage of the results are in `api/src/catalogue/images`.
//!
//! - `lib`: upload limits, decoding and scaling
//! - `colours`: colour conversion according to a picture's ICC profile
//! - `background`: page background colours derived from a picture
//! - `crop`: the crop for link previews
//! - `logos`: pictures that keep their transparency, and icons
//! - `convert`: conversion to WebP

use std::io::Cursor;

use image::codecs::jpeg::JpegEncoder;
use image::imageops::{self, FilterType};
use image::{DynamicImage, ImageDecoder, ImageError, ImageFormat, ImageReader, Limits, Rgb, RgbImage};

mod background;
mod colours;
mod convert;
mod crop;
mod logos;

pub use background::{Background, Colour, text_colour};
pub use convert::to_webp;
pub use crop::{FocalPoint, preview};
pub use logos::{TransparentPicture, icon, transparent};

/// Output widths in pixels: for a list on a phone, a phone's full width, a tablet and a large screen.
const WIDTHS: [u32; 4] = [320, 640, 1_280, 1_920];
/// Largest accepted pixel count, which covers high-end phone cameras.
const PIXELS_MAX: u64 = 40_000_000;
/// The most memory for the decoded pixels. A picture with 16 bits for each colour can therefore have fewer of them.
const PIXEL_BYTES_MAX: u64 = 4 * PIXELS_MAX;
/// The most memory for everything else that the decoder keeps, such as the colour profile.
const METADATA_BYTES_MAX: u64 = 32 << 20;
/// Smooth scaling takes 16 bytes for each pixel of the old width and the new height.
const SMOOTH_SCALING_PIXELS_MAX: u64 = 10_000_000;
/// JPEG qualities to try, best first. A noisy picture may exceed the size limit at the best quality.
const QUALITIES: [u8; 3] = [82, 65, 40];

/// Why a picture cannot be processed. The messages are written for the person who uploaded it.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("the body is not a JPEG, PNG or WebP")]
    UnsupportedFormat,
    #[error("cannot read the picture: {0}")]
    Decode(#[source] ImageError),
    #[error("the picture is {width} × {height} pixels; the limit is {pixels_max} pixels in total")]
    TooManyPixels { width: u32, height: u32, pixels_max: u64 },
    #[error(
        "the picture is {width} × {height} pixels; each side must have at least {side_min}, and neither can be more \
         than {ratio_max} times as long as the other"
    )]
    UnusableDimensions { width: u32, height: u32, side_min: u32, ratio_max: u32 },
    #[error("the picture is too large even when compressed")]
    FileTooLarge,
    #[error("cannot write the picture: {0}")]
    Encode(#[source] ImageError),
    #[error("cannot write the picture as WebP: {0:?}")]
    EncodeWebp(webp::WebPEncodingError),
}

/// The shapes of picture that are accepted.
#[derive(Debug, Clone, Copy)]
pub struct Shape {
    /// In pixels.
    side_min: u32,
    /// Of the longer side to the shorter one.
    ratio_max: u32,
}

impl Shape {
    pub const POSTER: Self = Self { side_min: 64, ratio_max: 4 };
    /// A name on one line is much wider than any poster.
    pub const LOGO: Self = Self { side_min: 24, ratio_max: 12 };

    fn check(self, (width, height): (u32, u32)) -> Result<(), Error> {
        let Self { side_min, ratio_max } = self;
        if width.min(height) < side_min || width.max(height) > width.min(height) * ratio_max {
            return Err(Error::UnusableDimensions { width, height, side_min, ratio_max });
        }
        Ok(())
    }
}

/// A picture scaled to one width.
#[derive(Debug)]
pub struct Picture {
    /// In pixels.
    pub width: u16,
    /// In pixels.
    pub height: u16,
    pub jpeg: Vec<u8>,
}

#[derive(Debug)]
pub struct ProcessedPicture {
    /// Narrowest first.
    pub files: Vec<Picture>,
    /// Mean red, green and blue.
    pub color: Colour,
    /// Background colours for pages that show the picture.
    pub background: Background,
}

/// Converts an upload to JPEG files of at most `file_bytes_max` bytes each. Fails if the upload is not a JPEG, PNG or
/// WebP, has unusable dimensions, or cannot be compressed enough.
pub fn process(bytes: &[u8], shape: Shape, file_bytes_max: usize) -> Result<ProcessedPicture, Error> {
    shape.check(open(bytes)?.dimensions())?;
    let upright = decode(bytes)?;
    let width = upright.width();
    let mut widths: Vec<u32> = WIDTHS.into_iter().filter(|w| *w < width).collect();
    if widths.len() < WIDTHS.len() {
        widths.push(width);
    }
    let mut files = Vec::with_capacity(widths.len());
    // Scale each size from the next wider one: the quality is as good, and the original is read only once.
    let mut wider = upright;
    for to in widths.into_iter().rev() {
        let (width, height) = wider.dimensions();
        if to < width {
            let height = (u64::from(height) * u64::from(to)).div_ceil(u64::from(width)) as u32;
            wider = if u64::from(width) * u64::from(height) <= SMOOTH_SCALING_PIXELS_MAX {
                imageops::resize(&wider, to, height, FilterType::Triangle)
            } else {
                imageops::thumbnail(&wider, to, height)
            };
        }
        files.push(encode_jpeg(&wider, file_bytes_max)?);
    }
    files.reverse();
    Ok(ProcessedPicture { files, color: mean_colour(&wider), background: Background::from_picture(&wider) })
}

/// Derives the page background colours from a JPEG that [`process`] produced.
pub fn background(jpeg: &[u8]) -> Result<Background, Error> {
    decode(jpeg).map(|picture| Background::from_picture(&picture))
}

/// Reads a picture's header. Fails if the pixels would exceed the size limits.
fn open(bytes: &[u8]) -> Result<impl ImageDecoder, Error> {
    let mut reader =
        ImageReader::new(Cursor::new(bytes)).with_guessed_format().map_err(|error| Error::Decode(error.into()))?;
    if !matches!(reader.format(), Some(ImageFormat::Jpeg | ImageFormat::Png | ImageFormat::WebP)) {
        return Err(Error::UnsupportedFormat);
    }
    let mut limits = Limits::default();
    limits.max_alloc = Some(METADATA_BYTES_MAX);
    reader.limits(limits);
    let decoder = reader.into_decoder().map_err(Error::Decode)?;
    let (width, height) = decoder.dimensions();
    let pixels_max = PIXELS_MAX.min(PIXEL_BYTES_MAX / u64::from(decoder.color_type().bytes_per_pixel()));
    if u64::from(width) * u64::from(height) > pixels_max {
        return Err(Error::TooManyPixels { width, height, pixels_max });
    }
    Ok(decoder)
}

/// Decodes a picture within the size limits, and applies its orientation and colour profile. The result is RGB, or RGBA
/// if the picture has an alpha channel.
fn decode_with_alpha(bytes: &[u8]) -> Result<DynamicImage, Error> {
    let mut decoder = open(bytes)?;
    let orientation = decoder.orientation().map_err(Error::Decode)?;
    let profile = decoder.icc_profile().ok().flatten();
    // An unreadable profile is ignored, and the colours stay as they are.
    let apply_profile = |pixels: &mut [u8], has_alpha| {
        if let Some(Err(error)) = profile.as_ref().map(|profile| colours::convert(pixels, has_alpha, profile)) {
            tracing::debug!(?error, "cannot read a picture's colour profile");
        }
    };
    let mut image = DynamicImage::from_decoder(decoder).map_err(Error::Decode)?;
    image.apply_orientation(orientation);
    if !image.color().has_alpha() {
        let mut opaque = image.into_rgb8();
        apply_profile(&mut opaque, false);
        return Ok(opaque.into());
    }
    let mut with_alpha = image.into_rgba8();
    apply_profile(&mut with_alpha, true);
    Ok(with_alpha.into())
}

/// Decodes a picture, and blends transparency onto white.
fn decode(bytes: &[u8]) -> Result<RgbImage, Error> {
    let image = decode_with_alpha(bytes)?;
    if !image.color().has_alpha() {
        return Ok(image.into_rgb8());
    }
    let blended = image.into_rgba8();
    let (width, height) = blended.dimensions();
    let on_white = |channel: u8, alpha: u8| {
        let (channel, alpha) = (u32::from(channel), u32::from(alpha));
        ((channel * alpha + 255 * (255 - alpha) + 127) / 255) as u8
    };
    let opaque = |x, y| {
        let [r, g, b, a] = blended.get_pixel(x, y).0;
        Rgb([on_white(r, a), on_white(g, a), on_white(b, a)])
    };
    Ok(RgbImage::from_fn(width, height, opaque))
}

fn encode_jpeg(image: &RgbImage, file_bytes_max: usize) -> Result<Picture, Error> {
    let (width, height) = image.dimensions();
    for quality in QUALITIES {
        let mut jpeg = Vec::new();
        let encoder = JpegEncoder::new_with_quality(&mut jpeg, quality);
        let written = image.write_with_encoder(encoder);
        written.map_err(Error::Encode)?;
        if jpeg.len() <= file_bytes_max {
            return Ok(Picture { width: width as u16, height: height as u16, jpeg });
        }
    }
    Err(Error::FileTooLarge)
}

fn mean_colour(image: &RgbImage) -> Colour {
    let mut sums = [0_u64; 3];
    for pixel in image.pixels() {
        for (sum, channel) in sums.iter_mut().zip(pixel.0) {
            *sum += u64::from(channel);
        }
    }
    let count = (u64::from(image.width()) * u64::from(image.height())).max(1);
    sums.map(|sum| (sum / count) as u8)
}

#[cfg(test)]
mod tests {
    use image::codecs::png::PngEncoder;
    use image::codecs::webp::WebPEncoder;
    use image::{ExtendedColorType, ImageBuffer, ImageEncoder, Rgba};
    use moxcms::ColorProfile;

    use super::*;

    /// Small enough that a noisy picture exceeds it at the best JPEG quality.
    const FILE_BYTES_MAX: usize = 4 << 20;

    fn encoded(image: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
        let mut bytes = Cursor::new(Vec::new());
        image.into().write_to(&mut bytes, format).unwrap();
        bytes.into_inner()
    }

    fn process_upload(bytes: &[u8]) -> Result<ProcessedPicture, Error> {
        process(bytes, Shape::POSTER, FILE_BYTES_MAX)
    }

    fn gradient(width: u32, height: u32) -> RgbImage {
        ImageBuffer::from_fn(width, height, |x, y| Rgb([(x * 255 / width) as u8, (y * 255 / height) as u8, 90]))
    }

    fn sizes(processed: &ProcessedPicture) -> Vec<(u16, u16)> {
        processed.files.iter().map(|f| (f.width, f.height)).collect()
    }

    #[test]
    fn every_format_is_scaled_down_but_never_up() {
        for format in [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::WebP] {
            let processed = process_upload(&encoded(gradient(800, 600), format)).unwrap();
            assert_eq!(sizes(&processed), [(320, 240), (640, 480), (800, 600)], "{format:?}");
            for file in &processed.files {
                let decoded = image::load_from_memory_with_format(&file.jpeg, ImageFormat::Jpeg).unwrap().into_rgb8();
                assert_eq!(decoded.dimensions(), (u32::from(file.width), u32::from(file.height)));
                let [red, green, blue] = decoded.get_pixel(decoded.width() / 2, decoded.height() / 2).0.map(i32::from);
                assert!(
                    (red - 127).abs() < 12 && (green - 127).abs() < 12 && (blue - 90).abs() < 12,
                    "{red} {green} {blue}"
                );
            }
            let [red, green, blue] = processed.color.map(i32::from);
            assert!((red - 127).abs() < 4 && (green - 127).abs() < 4 && (blue - 90).abs() < 4);
        }
        assert_eq!(sizes(&process_upload(&encoded(gradient(100, 70), ImageFormat::Png)).unwrap()), [(100, 70)]);
        let wide = process_upload(&encoded(gradient(2_400, 1_000), ImageFormat::Jpeg)).unwrap();
        assert_eq!(sizes(&wide), [(320, 134), (640, 267), (1_280, 534), (1_920, 800)]);
    }

    #[test]
    fn transparency_is_blended_onto_white() {
        let clear: ImageBuffer<Rgba<u8>, _> = ImageBuffer::from_pixel(100, 100, Rgba([200, 0, 0, 0]));
        assert_eq!(process_upload(&encoded(clear, ImageFormat::Png)).unwrap().color, [255, 255, 255]);
        let half: ImageBuffer<Rgba<u8>, _> = ImageBuffer::from_pixel(100, 100, Rgba([0, 0, 0, 128]));
        assert_eq!(process_upload(&encoded(half, ImageFormat::WebP)).unwrap().color, [127, 127, 127]);
    }

    /// Encodes a single-colour picture with an ICC profile.
    fn encode_solid(
        mut encoder: impl ImageEncoder,
        profile: &ColorProfile,
        color: &[u8],
        color_type: ExtendedColorType,
    ) {
        encoder.set_icc_profile(profile.encode().unwrap()).unwrap();
        encoder.write_image(&color.repeat(100 * 70), 100, 70, color_type).unwrap();
    }

    /// Encodes a single-colour picture with the Display P3 profile that recent phones use.
    fn in_display_p3(encoder: impl ImageEncoder, color: &[u8], color_type: ExtendedColorType) {
        encode_solid(encoder, &ColorProfile::new_display_p3(), color, color_type);
    }

    #[test]
    fn colour_profile_is_applied() {
        let [mut jpeg, mut png, mut webp] = [const { Vec::new() }; 3];
        in_display_p3(JpegEncoder::new_with_quality(&mut jpeg, 95), &[202, 59, 51], ExtendedColorType::Rgb8);
        in_display_p3(PngEncoder::new(&mut png), &[202, 59, 51, 255], ExtendedColorType::Rgba8);
        in_display_p3(WebPEncoder::new_lossless(&mut webp), &[202, 59, 51], ExtendedColorType::Rgb8);
        for picture in [jpeg, png, webp] {
            let processed = process_upload(&picture).unwrap().color;
            let is_right = processed.into_iter().zip([220_u8, 40, 40]).all(|(is, expected)| is.abs_diff(expected) <= 3);
            assert!(is_right, "{processed:?}");
        }
        let mut unreadable = Vec::new();
        let mut encoder = PngEncoder::new(&mut unreadable);
        encoder.set_icc_profile(b"no profile".to_vec()).unwrap();
        encoder.write_image(&[55; 100 * 70], 100, 70, ExtendedColorType::L8).unwrap();
        assert_eq!(process_upload(&unreadable).unwrap().color, [55, 55, 55]);
    }

    /// Scanners produce linear grey values, which would look much too dark on a screen without conversion.
    #[test]
    fn grey_profile_is_applied() {
        let light = ColorProfile::new_gray_with_gamma(1.0);
        let [mut jpeg, mut png, mut clear] = [const { Vec::new() }; 3];
        encode_solid(JpegEncoder::new_with_quality(&mut jpeg, 95), &light, &[55], ExtendedColorType::L8);
        encode_solid(PngEncoder::new(&mut png), &light, &[55], ExtendedColorType::L8);
        encode_solid(PngEncoder::new(&mut clear), &light, &[55, 255], ExtendedColorType::La8);
        for picture in [jpeg, png, clear] {
            let processed = process_upload(&picture).unwrap().color;
            assert!(processed.into_iter().all(|is| is.abs_diff(128) <= 2), "{processed:?}");
        }
    }

    /// A JPEG with an Exif orientation tag.
    fn jpeg_with_orientation(orientation: u8, width: u32, height: u32) -> Vec<u8> {
        let jpeg = encoded(gradient(width, height), ImageFormat::Jpeg);
        let exif = [&b"Exif\0\0II*\0\x08\0\0\0\x01\0\x12\x01\x03\0\x01\0\0\0"[..], &[orientation, 0, 0, 0, 0, 0, 0, 0]]
            .concat();
        let length = u16::try_from(exif.len() + 2).unwrap().to_be_bytes();
        [&jpeg[..2], &[0xff, 0xe1], &length, &exif, &jpeg[2..]].concat()
    }

    #[test]
    fn orientation_is_applied_and_exif_is_stripped() {
        let processed = process_upload(&jpeg_with_orientation(6, 300, 200)).unwrap();
        assert_eq!(sizes(&processed), [(200, 300)]);
        let exif = |jpeg: &[u8]| jpeg.windows(4).any(|four| four == b"Exif");
        assert!(exif(&jpeg_with_orientation(6, 300, 200)) && !exif(&processed.files[0].jpeg));
        assert_eq!(sizes(&process_upload(&jpeg_with_orientation(1, 300, 200)).unwrap()), [(300, 200)]);
    }

    #[test]
    fn invalid_or_badly_sized_pictures_are_rejected_with_a_message() {
        let error_for = |bytes: &[u8]| process_upload(bytes).unwrap_err().to_string();
        assert!(error_for(b"").contains("not a JPEG, PNG or WebP"));
        assert!(error_for(b"GIF89a and so on").contains("not a JPEG, PNG or WebP"));
        assert!(error_for(b"<svg xmlns='http://www.w3.org/2000/svg'/>").contains("not a JPEG, PNG or WebP"));
        let whole = encoded(gradient(100, 100), ImageFormat::Png);
        assert!(error_for(&whole[..whole.len() / 2]).contains("cannot read the picture"));
        assert!(error_for(&encoded(gradient(63, 100), ImageFormat::Png)).contains("63 × 100"));
        assert!(error_for(&encoded(gradient(401, 100), ImageFormat::Png)).contains("more than 4 times"));
        // A decompression bomb is rejected by the dimensions in its header.
        let bomb = |width: u32, height: u32, bits_per_colour: u8| {
            let mut png = encoded(gradient(100, 100), ImageFormat::Png);
            png[16..25]
                .copy_from_slice(&[&width.to_be_bytes()[..], &height.to_be_bytes(), &[bits_per_colour]].concat());
            let crc = crc32(&png[12..29]);
            png[29..33].copy_from_slice(&crc.to_be_bytes());
            error_for(&png)
        };
        assert!(bomb(30_000, 30_000, 8).contains("30000 × 30000 pixels; the limit is 40000000"));
        assert!(bomb(6_000, 6_000, 16).contains("6000 × 6000 pixels; the limit is 26666666"));
        assert!(bomb(1, 40_000_000, 8).contains("each side must have at least 64"));
    }

    fn crc32(bytes: &[u8]) -> u32 {
        !bytes.iter().fold(u32::MAX, |crc, byte| {
            (0..8).fold(crc ^ u32::from(*byte), |crc, _| crc >> 1 ^ (0xedb8_8320 & (crc & 1).wrapping_neg()))
        })
    }

    #[test]
    fn noisy_picture_fits_the_size_limit() {
        let mut seed = 1_u32;
        let mut noise = |_, _| {
            seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            Rgb([(seed >> 24) as u8, (seed >> 16) as u8, (seed >> 8) as u8])
        };
        let processed =
            process_upload(&encoded(RgbImage::from_fn(1_000, 4_000, &mut noise), ImageFormat::Png)).unwrap();
        assert_eq!(sizes(&processed), [(320, 1_280), (640, 2_560), (1_000, 4_000)]);
        assert!(processed.files.iter().all(|f| f.jpeg.len() <= FILE_BYTES_MAX));
    }
}
