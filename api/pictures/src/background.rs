//! Derives page background colours from a picture: its edge colour for the light theme, and its darkest prominent
//! colour for the dark theme. Also picks the more readable text colour, with the contrast that WCAG 2.2 requires
//! (1.4.3).

use image::RgbImage;

/// Red, green and blue.
pub type Colour = [u8; 3];

/// The light theme's text colour. This colour and `LIGHT_TEXT` must match `ui/src/lib/styles/tokens.css`.
const DARK_TEXT: Colour = [0x21, 0x14, 0x1a];
const WHITE: Colour = [255; 3];
const LIGHT_TEXT: Colour = [0xfa, 0xf0, 0xee];
/// The colour that is mixed in to darken a background for the dark theme.
const DARK_THEME_BASE: Colour = [0x1a, 0x0f, 0x1c];
/// Minimum contrast ratio between text and its background.
const CONTRAST_MIN: f64 = 4.5;
/// Minimum contrast ratio in the dark theme, where a large background that barely passes would be too bright.
const DARK_THEME_CONTRAST_MIN: f64 = 10.0;
/// The share of a picture that a colour must cover to count as prominent.
const PROMINENT_PERCENT: u64 = 6;
/// The width of the edge is the picture's shorter side divided by this.
const EDGE_DIVISOR: u32 = 50;
/// Number of steps in which a colour is darkened or lightened.
const BLEND_STEPS: u8 = 64;
/// Histogram bins per colour channel.
const BINS: usize = 16;

/// Background colours for pages that show a picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Background {
    /// The picture's edge colour, adjusted until dark or white text is readable on it.
    pub light: Colour,
    /// The picture's darkest prominent colour, darkened until the dark theme's text is readable on it.
    pub dark: Colour,
}

impl Background {
    pub(crate) fn from_picture(picture: &RgbImage) -> Self {
        let (width, height) = picture.dimensions();
        let edge = (width.min(height) / EDGE_DIVISOR).max(1);
        let (mut all, mut at_edge) = (ColourHistogram::default(), ColourHistogram::default());
        for (x, y, pixel) in picture.enumerate_pixels() {
            all.add(pixel.0, 1);
            // The top edge counts double, because it borders on the page header.
            if y < edge {
                at_edge.add(pixel.0, 2);
            } else if x < edge || x >= width - edge || y >= height - edge {
                at_edge.add(pixel.0, 1);
            }
        }
        let background = at_edge.most_frequent(0).into_iter().next().unwrap_or(WHITE);
        let dark =
            all.most_frequent(PROMINENT_PERCENT).into_iter().min_by(|a, b| luminance(*a).total_cmp(&luminance(*b)));
        let dark = dark
            .filter(|dark| contrast(*dark, LIGHT_TEXT) >= CONTRAST_MIN)
            .unwrap_or_else(|| mix(DARK_THEME_BASE, background, 0.2));
        Self {
            light: readable(background),
            dark: blend_until(dark, DARK_THEME_BASE, |colour| contrast(colour, LIGHT_TEXT) >= DARK_THEME_CONTRAST_MIN),
        }
    }
}

/// The more readable text colour for a background.
pub fn text_colour(background: Colour) -> Colour {
    if contrast(background, DARK_TEXT) >= contrast(background, WHITE) { DARK_TEXT } else { WHITE }
}

/// The nearest colour on which dark or white text is readable. Some mid-tones have too little contrast with both.
fn readable(background: Colour) -> Colour {
    let target = if text_colour(background) == WHITE { [0; 3] } else { WHITE };
    blend_until(background, target, |colour| contrast(colour, text_colour(colour)) >= CONTRAST_MIN)
}

/// Blends `colour` towards `to` step by step, and returns the first colour that `is_good` accepts.
fn blend_until(colour: Colour, to: Colour, is_good: impl Fn(Colour) -> bool) -> Colour {
    let mut steps = (0..=BLEND_STEPS).map(|step| mix(colour, to, f64::from(step) / f64::from(BLEND_STEPS)));
    steps.find(|colour| is_good(*colour)).unwrap_or(to)
}

fn mix(a: Colour, b: Colour, share: f64) -> Colour {
    let [red, green, blue] = b;
    let mut mixed = a;
    for (channel, other) in mixed.iter_mut().zip([red, green, blue]) {
        let between = f64::from(*channel) + (f64::from(other) - f64::from(*channel)) * share;
        *channel = byte(between);
    }
    mixed
}

#[expect(clippy::cast_sign_loss, reason = "it is between 0 and 255")]
fn byte(channel: f64) -> u8 {
    channel.round().clamp(0.0, 255.0) as u8
}

/// Relative luminance, as WCAG defines it.
fn luminance(colour: Colour) -> f64 {
    let [red, green, blue] = colour.map(|channel| {
        let channel = f64::from(channel) / 255.0;
        if channel <= 0.04045 { channel / 12.92 } else { ((channel + 0.055) / 1.055).powf(2.4) }
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

/// The WCAG contrast ratio of two colours, from 1 to 21.
fn contrast(a: Colour, b: Colour) -> f64 {
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

/// A histogram in which similar colours share a bin.
struct ColourHistogram {
    bins: Vec<Bin>,
    total: u32,
}

#[derive(Clone, Copy, Default)]
struct Bin {
    count: u32,
    sums: [u32; 3],
    /// The bin's majority colour, if it has one, and its lead in votes (Boyer-Moore majority vote).
    majority: (Colour, u32),
}

impl Default for ColourHistogram {
    fn default() -> Self {
        Self { bins: vec![Bin::default(); BINS * BINS * BINS], total: 0 }
    }
}

impl ColourHistogram {
    fn add(&mut self, colour: Colour, weight: u32) {
        let [red, green, blue] = colour.map(|channel| usize::from(channel) * BINS / 256);
        let Some(bin) = self.bins.get_mut((red * BINS + green) * BINS + blue) else { return };
        bin.count += weight;
        for (sum, channel) in bin.sums.iter_mut().zip(colour) {
            *sum += u32::from(channel) * weight;
        }
        bin.majority = match bin.majority {
            (majority, votes) if majority == colour => (majority, votes + weight),
            (majority, votes) if votes >= weight => (majority, votes - weight),
            _ => (colour, weight),
        };
        self.total += weight;
    }

    /// The colours that cover at least `percent` of the pixels, most frequent first. One colour in a photograph spreads
    /// over several bins, so each bin is merged with its neighbours that have not been merged yet.
    fn most_frequent(mut self, percent: u64) -> Vec<Colour> {
        let mut found = Vec::new();
        let mut order: Vec<usize> = (0..self.bins.len()).filter(|at| self.count_at(*at) > 0).collect();
        order.sort_by_key(|at| std::cmp::Reverse(self.count_at(*at)));
        for at in order {
            let (majority, votes) = self.bins.get(at).map_or_default(|bin| bin.majority);
            let (mut count, mut sums) = (0, [0_u32; 3]);
            for near in neighbours(at) {
                let Some(bin) = self.bins.get_mut(near).map(std::mem::take) else { continue };
                count += bin.count;
                for (sum, channel) in sums.iter_mut().zip(bin.sums) {
                    *sum += channel;
                }
            }
            if count > 0 {
                // If one exact colour has a majority, use it instead of the mean, or the picture's edge would be
                // visible on the page.
                found.push((count, if votes * 2 > count { majority } else { sums.map(|sum| (sum / count) as u8) }));
            }
        }
        found.sort_by_key(|(count, _)| std::cmp::Reverse(*count));
        let count_min = u64::from(self.total) * percent / 100;
        found.into_iter().filter(|(count, _)| u64::from(*count) >= count_min).map(|(_, colour)| colour).collect()
    }

    fn count_at(&self, at: usize) -> u32 {
        self.bins.get(at).map_or(0, |bin| bin.count)
    }
}

/// The indexes of a bin and its adjacent bins.
fn neighbours(at: usize) -> impl Iterator<Item = usize> {
    let (red, green, blue) = (at / BINS / BINS, at / BINS % BINS, at % BINS);
    let near = |channel: usize| channel.saturating_sub(1)..=(channel + 1).min(BINS - 1);
    near(red).flat_map(move |r| near(green).flat_map(move |g| near(blue).map(move |b| (r * BINS + g) * BINS + b)))
}

#[cfg(test)]
mod tests {
    use image::Rgb;

    use super::*;

    const PINK: Colour = [0xf3, 0xbf, 0xae];
    const SEA: Colour = [0x0d, 0x34, 0x40];
    const RED: Colour = [0xc9, 0x25, 0x1f];

    fn is_near(a: Colour, b: Colour) -> bool {
        a.into_iter().zip(b).all(|(a, b)| a.abs_diff(b) <= 6)
    }

    /// A sample of the RGB cube: every fifteenth value of each channel.
    fn grid() -> impl Iterator<Item = Colour> {
        let parts = || (0..=255_u8).step_by(15);
        parts().flat_map(move |r| parts().flat_map(move |g| parts().map(move |b| [r, g, b])))
    }

    #[test]
    fn poster_yields_edge_colour_and_darkest_prominent_colour() {
        // An illustration: sky above, sea below, a red disc between them, and a little black.
        let poster = RgbImage::from_fn(320, 400, |x, y| {
            let from_middle = x.abs_diff(160).pow(2) + y.abs_diff(200).pow(2);
            Rgb(if from_middle < 60 {
                [0; 3]
            } else if from_middle < 4_000 {
                RED
            } else if y < 220 {
                PINK
            } else {
                SEA
            })
        });
        let background = Background::from_picture(&poster);
        assert_eq!((background.light, background.dark), (PINK, SEA));
        assert_eq!((text_colour(PINK), text_colour(SEA)), (DARK_TEXT, WHITE));
    }

    #[test]
    fn poster_without_a_dark_colour_gets_its_edge_colour_darkened() {
        let poster = RgbImage::from_pixel(320, 400, Rgb([0xff, 0xcf, 0x33]));
        let Background { light, dark } = Background::from_picture(&poster);
        assert_eq!(light, [0xff, 0xcf, 0x33]);
        let [red, green, blue] = dark;
        assert!(red > green && green > blue && red < 0x60, "{dark:02x?}");
    }

    /// Deterministic noise that imitates a camera sensor.
    fn grain(x: u32, y: u32) -> i32 {
        let mixed = (x.wrapping_mul(0x9e37_79b1) ^ y.wrapping_mul(0x85eb_ca77)).wrapping_mul(0xc2b2_ae3d);
        (mixed >> 28).cast_signed() - 8
    }

    fn photo(width: u32, height: u32, at: impl Fn(f64, f64) -> [f64; 3]) -> RgbImage {
        RgbImage::from_fn(width, height, |x, y| {
            let colour = at(f64::from(x) / f64::from(width), f64::from(y) / f64::from(height));
            Rgb(colour.map(|channel| byte(channel + f64::from(grain(x, y)))))
        })
    }

    #[test]
    fn photograph_yields_its_surrounding_colours() {
        // A performer in a spotlight on a dark blue stage.
        let stage = photo(320, 214, |x, y| {
            let light = (1.0 - ((x - 0.5).hypot(y - 0.55) * 3.0)).max(0.0);
            [16.0 + 230.0 * light, 20.0 + 180.0 * light, 44.0 + 110.0 * light]
        });
        let Background { light, dark } = Background::from_picture(&stage);
        assert!(is_near(light, [16, 20, 44]) && is_near(dark, [16, 20, 44]), "{light:02x?} {dark:02x?}");
        // A pale morning over a dark wood.
        let morning =
            photo(
                300,
                200,
                |_, y| if y < 0.6 { [205.0 + 20.0 * y, 214.0, 226.0 - 20.0 * y] } else { [34.0, 52.0, 40.0] },
            );
        let Background { light, dark } = Background::from_picture(&morning);
        assert!(is_near(light, [211, 214, 220]) && is_near(dark, [34, 52, 40]), "{light:02x?} {dark:02x?}");
    }

    #[test]
    fn every_background_has_enough_contrast_and_most_are_unchanged() {
        let mut moved = 0;
        for colour in grid() {
            let Background { light, dark } = Background::from_picture(&RgbImage::from_pixel(64, 64, Rgb(colour)));
            assert!(contrast(light, text_colour(light)) >= CONTRAST_MIN, "{colour:02x?}: {light:02x?}");
            assert!(contrast(dark, LIGHT_TEXT) >= DARK_THEME_CONTRAST_MIN, "{colour:02x?}: {dark:02x?}");
            assert!(
                is_near(light, colour) || contrast(colour, text_colour(colour)) < CONTRAST_MIN,
                "{colour:02x?}: {light:02x?}"
            );
            moved += usize::from(light != colour);
        }
        assert!(moved * 10 < grid().count(), "{moved} of {}", grid().count());
    }
}
