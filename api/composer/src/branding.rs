//! An organization's branding in its e-mails: its logo, an event's poster, and its accent colour, darkened or lightened
//! until it is readable. The rules are the same as for the web pages (`ui/src/lib/components/colour.ts`; WCAG 2.2:
//! 1.4.3 and 1.4.11).

use booking::State;
use booking::ids::{EventId, OrganizationId};

/// Usher's own accent colour, used if an organization has not chosen one.
pub(crate) const DEFAULT_ACCENT: Rgb = [0xc4, 0x20, 0x3c];
/// The page background behind a button, in light and in dark mode.
pub(crate) const BACKGROUNDS: [Rgb; 2] = [[0xff, 0xff, 0xff], [0x21, 0x17, 0x1c]];
const TEXT_COLOURS: [Rgb; 2] = [[0xff, 0xff, 0xff], [0x15, 0x0e, 0x12]];
/// The minimum WCAG contrast ratio between a button and the page background.
pub(crate) const BUTTON_CONTRAST_MIN: f64 = 3.0;
pub(crate) const TEXT_CONTRAST_MIN: f64 = 4.5;
/// The number of steps between the accent colour and black or white.
const STEPS: u8 = 40;
/// The maximum width and height of the logo, in pixels.
const LOGO_SIZE_MAX: (u32, u32) = (240, 56);

/// The width at which the poster is shown, in pixels.
pub(crate) const POSTER_WIDTH: u16 = 225;
/// The largest poster file that is worth sending for sharpness.
const POSTER_BYTES_MAX: u32 = 120_000;
/// The background of the banner of an e-mail without a poster, in light and in dark mode.
const PLAIN_PAPER: [Rgb; 2] = [[0xeb, 0xe0, 0xe2], [0x2a, 0x1e, 0x24]];

type Rgb = [u8; 3];

/// A background colour and the colour of text on it, as `#rrggbb`.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Colours {
    pub(crate) background: String,
    pub(crate) text: String,
}

#[derive(Debug)]
pub(crate) struct Logo {
    /// The hash that names the logo's JPEG file.
    pub(crate) file: [u8; 32],
    /// The display size, in pixels.
    pub(crate) size: (u32, u32),
    pub(crate) alt: String,
}

#[derive(Debug)]
pub(crate) struct Poster {
    /// The hash that names the poster's JPEG file.
    pub(crate) file: [u8; 32],
    pub(crate) alt: String,
    /// The background of the banner, in light and in dark mode.
    paper: [Rgb; 2],
}

impl Poster {
    /// An event's main picture: in its smallest file if `is_small`, and otherwise sharp on high-density screens.
    pub(crate) fn new(state: &State, event: EventId, is_small: bool) -> Option<Self> {
        let picture = state.event(event)?.details.images.first()?;
        let image = state.image(picture.image)?;
        let sharp = image.files.iter().find(|file| file.width >= 2 * POSTER_WIDTH);
        let file = sharp.filter(|file| !is_small && file.bytes <= POSTER_BYTES_MAX).or(image.files.first())?;
        let paper = state.image_style(image.id).map_or(PLAIN_PAPER, |style| [style.background, style.dark_background]);
        Some(Self { file: file.hash, alt: picture.alt.to_string(), paper })
    }
}

/// The colours of the banner, in light and in dark mode.
pub(crate) fn paper(poster: Option<&Poster>) -> [Colours; 2] {
    poster.map_or(PLAIN_PAPER, |poster| poster.paper).map(|background| {
        // Where neither of the usual text colours has enough contrast, black has.
        let readable = TEXT_COLOURS.into_iter().find(|text| contrast(background, *text) >= TEXT_CONTRAST_MIN);
        Colours { background: to_hex(background), text: to_hex(readable.unwrap_or([0, 0, 0])) }
    })
}

fn to_hex([red, green, blue]: Rgb) -> String {
    format!("#{red:02x}{green:02x}{blue:02x}")
}

#[derive(Debug)]
pub(crate) struct Branding {
    /// For light and for dark mode.
    pub(crate) buttons: [Colours; 2],
    pub(crate) logo: Option<Logo>,
}

impl Branding {
    /// The organization's branding, or Usher's own for `None`.
    pub(crate) fn new(state: &State, organization: Option<OrganizationId>) -> Self {
        let organization = organization.and_then(|id| state.organization(id));
        let accent = organization.and_then(|found| found.brand.accent).unwrap_or(DEFAULT_ACCENT);
        let logo = organization.and_then(|found| {
            let picture = found.brand.logo.as_ref()?;
            let files = &state.image(picture.image)?.files;
            // Twice the display width, so that the logo is sharp on high-density screens.
            let file = files.iter().find(|file| u32::from(file.width) >= 2 * LOGO_SIZE_MAX.0).or(files.last())?;
            let (width, height) = (u32::from(file.width).max(1), u32::from(file.height).max(1));
            let size = if width * LOGO_SIZE_MAX.1 > height * LOGO_SIZE_MAX.0 {
                (LOGO_SIZE_MAX.0, (height * LOGO_SIZE_MAX.0 / width).max(1))
            } else {
                ((width * LOGO_SIZE_MAX.1 / height).max(1), LOGO_SIZE_MAX.1)
            };
            let alt = if picture.alt.is_empty() { &found.name } else { &picture.alt };
            Some(Logo { file: file.hash, size, alt: alt.to_string() })
        });
        Self { buttons: [0, 1].map(|mode| button(accent, mode)), logo }
    }
}

/// Relative luminance, as WCAG defines it.
fn luminance(colour: Rgb) -> f64 {
    let [red, green, blue] = colour.map(|channel| {
        let channel = f64::from(channel) / 255.0;
        if channel <= 0.04045 { channel / 12.92 } else { ((channel + 0.055) / 1.055).powf(2.4) }
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

pub(crate) fn contrast(a: Rgb, b: Rgb) -> f64 {
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

/// Button colours with enough contrast: the accent colour, or the nearest shade of it towards black (light mode,
/// `mode` 0) or white (dark mode, `mode` 1).
pub(crate) fn button(accent: Rgb, mode: usize) -> Colours {
    let (background, towards) = if mode == 0 { (BACKGROUNDS[0], 0) } else { (BACKGROUNDS[1], 255) };
    let steps = (0..=STEPS).map(|step| {
        let between =
            |channel: u8| (u32::from(channel) * u32::from(STEPS - step) + towards * u32::from(step)) / u32::from(STEPS);
        accent.map(|channel| between(channel) as u8)
    });
    let readable = steps.filter(|colour| contrast(*colour, background) >= BUTTON_CONTRAST_MIN).find_map(|colour| {
        let text_colour =
            TEXT_COLOURS.into_iter().find(|text_colour| contrast(colour, *text_colour) >= TEXT_CONTRAST_MIN)?;
        Some((colour, text_colour))
    });
    let (colour, text_colour) = readable.unwrap_or((TEXT_COLOURS[1], TEXT_COLOURS[0]));
    Colours { background: to_hex(colour), text: to_hex(text_colour) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buttons_and_banners_have_enough_contrast_for_any_colour() {
        let read = |text: &str| {
            let [_, red, green, blue] = u32::from_str_radix(&text[1..], 16).unwrap().to_be_bytes();
            [red, green, blue]
        };
        let levels = [0, 90, 180, 255];
        for colour in levels.into_iter().flat_map(|r| levels.into_iter().flat_map(move |g| levels.map(|b| [r, g, b]))) {
            for (scheme, page_colour) in BACKGROUNDS.into_iter().enumerate() {
                let button = button(colour, scheme);
                let (button_colour, text_colour) = (read(&button.background), read(&button.text));
                assert!(
                    contrast(button_colour, page_colour) >= BUTTON_CONTRAST_MIN
                        && contrast(button_colour, text_colour) >= TEXT_CONTRAST_MIN,
                    "{colour:?} {button:?}"
                );
            }
            let [banner, _] = paper(Some(&Poster { file: [0; 32], alt: String::new(), paper: [colour; 2] }));
            assert!(contrast(colour, read(&banner.text)) >= TEXT_CONTRAST_MIN, "{banner:?}");
        }
        let own = Colours { background: "#c4203c".to_owned(), text: "#ffffff".to_owned() };
        assert_eq!(button(DEFAULT_ACCENT, 0), own, "what can be read stays as it is");
    }
}
