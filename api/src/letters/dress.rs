//! An organization's branding in its e-mails: its logo, and its colour, made darker or lighter until it is readable.
//! The rules are the same as for the pages (`ui/src/parts/colour.ts`; WCAG 2.2: 1.4.3 and 1.4.11).

use booking::State;
use booking::ids::OrganizationId;

/// The product's own colour.
pub const HOUSE: Rgb = [0xc4, 0x20, 0x3c];
/// What a button lies on: the ground by light and by dark.
pub const GROUNDS: [Rgb; 2] = [[0xff, 0xff, 0xff], [0x21, 0x17, 0x1c]];
const INKS: [Rgb; 2] = [[0xff, 0xff, 0xff], [0x15, 0x0e, 0x12]];
/// Contrast of a button with the ground, and of its words with the button.
pub const CONTROL: f64 = 3.0;
pub const TEXT: f64 = 4.5;
/// Steps from the colour to black or white.
const STEPS: u8 = 40;
/// Widest and highest mark, in pixels.
const LOGO: (u32, u32) = (240, 56);

type Rgb = [u8; 3];

/// A button's colour and that of its words, as `#rrggbb`.
#[derive(Debug, PartialEq, Eq)]
pub struct Button {
    pub ground: String,
    pub ink: String,
}

/// An organization's mark.
#[derive(Debug)]
pub(super) struct Logo {
    /// Names its file, a JPEG.
    pub(super) file: [u8; 32],
    /// As it is shown, in pixels.
    pub(super) size: (u32, u32),
    pub(super) alt: String,
}

/// See the module.
#[derive(Debug)]
pub struct Dress {
    /// By light and by dark.
    pub(super) buttons: [Button; 2],
    pub(super) logo: Option<Logo>,
}

impl Dress {
    /// An organization's; the product's own if none.
    pub fn of(state: &State, organization: Option<OrganizationId>) -> Self {
        let organization = organization.and_then(|id| state.organization(id));
        let accent = organization.and_then(|of| of.brand.accent).unwrap_or(HOUSE);
        let logo = organization.and_then(|of| {
            let shown = of.brand.logo.as_ref()?;
            let files = &state.image(shown.image)?.files;
            // Sharp on screens with twice the pixels.
            let file = files.iter().find(|file| u32::from(file.width) >= 2 * LOGO.0).or(files.last())?;
            let (width, height) = (u32::from(file.width).max(1), u32::from(file.height).max(1));
            let size = if width * LOGO.1 > height * LOGO.0 {
                (LOGO.0, (height * LOGO.0 / width).max(1))
            } else {
                ((width * LOGO.1 / height).max(1), LOGO.1)
            };
            let alt = if shown.alt.is_empty() { &of.name } else { &shown.alt };
            Some(Logo { file: file.hash, size, alt: alt.to_string() })
        });
        Self { buttons: [0, 1].map(|ground| button(accent, ground)), logo }
    }
}

/// Relative luminance, as WCAG defines it.
fn luminance(colour: Rgb) -> f64 {
    let [red, green, blue] = colour.map(|part| {
        let part = f64::from(part) / 255.0;
        if part <= 0.04045 { part / 12.92 } else { ((part + 0.055) / 1.055).powf(2.4) }
    });
    0.2126 * red + 0.7152 * green + 0.0722 * blue
}

pub fn contrast(a: Rgb, b: Rgb) -> f64 {
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

/// The colour, or the nearest to it towards black (by light) or white (by dark) that can be seen and written on.
pub fn button(chosen: Rgb, ground: usize) -> Button {
    let (under, towards) = if ground == 0 { (GROUNDS[0], 0) } else { (GROUNDS[1], 255) };
    let steps = (0..=STEPS).map(|step| {
        let between =
            |part: u8| (u32::from(part) * u32::from(STEPS - step) + towards * u32::from(step)) / u32::from(STEPS);
        chosen.map(|part| between(part) as u8)
    });
    let good = steps.filter(|colour| contrast(*colour, under) >= CONTROL).find_map(|colour| {
        let ink = INKS.into_iter().find(|ink| contrast(colour, *ink) >= TEXT)?;
        Some((colour, ink))
    });
    let text = |[red, green, blue]: Rgb| format!("#{red:02x}{green:02x}{blue:02x}");
    let (colour, ink) = good.unwrap_or((INKS[1], INKS[0]));
    Button { ground: text(colour), ink: text(ink) }
}
