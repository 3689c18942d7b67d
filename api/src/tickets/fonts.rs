//! Fonts for tickets: which font has each character, in which order characters are set, and what is printed if no font
//! has them. The program includes Latin, Greek, Cyrillic and musical symbols; fonts for other scripts come from a
//! folder that the operator names. Deliberately not here: the position of a text on the page (see `pdf`).

use std::path::{Path, PathBuf};
use std::sync::Arc;

use krilla::text::{Font, TextDirection};
use rustybuzz::{Direction, Face, UnicodeBuffer};
use unicode_bidi::ParagraphBidiInfo;

/// What is read of a folder, in bytes: it stays in memory. All that Chinese, Japanese and Korean need has 20 MB.
const FOLDER_BYTES_MAX: usize = 128 << 20;
/// How wide a letter is taken to be that has none, in parts of the size.
const UNKNOWN: f32 = 0.6;

/// A font, to be written into files, and what its letters measure.
pub struct One {
    font: Font,
    face: Face<'static>,
}

impl One {
    fn read(bytes: &'static [u8]) -> Option<Arc<Self>> {
        Some(Arc::new(Self { font: Font::new(bytes.into(), 0)?, face: Face::from_slice(bytes, 0)? }))
    }

    fn has(&self, c: char) -> bool {
        self.face.glyph_index(c).is_some()
    }

    #[expect(clippy::cast_precision_loss, reason = "lines of some hundred letters")]
    fn size_of(&self, units: i32) -> f32 {
        units as f32 / self.face.units_per_em().max(1) as f32
    }

    fn advance(&self, c: char) -> f32 {
        let advance = self.face.glyph_index(c).and_then(|glyph| self.face.glyph_hor_advance(glyph));
        advance.map_or(UNKNOWN, |units| self.size_of(units.into()))
    }

    /// How wide a text is as it will be set.
    fn measure(&self, text: &str, direction: Direction) -> f32 {
        let mut buffer = UnicodeBuffer::new();
        buffer.push_str(text);
        buffer.guess_segment_properties();
        buffer.set_direction(direction);
        let set = rustybuzz::shape(&self.face, &[], buffer);
        self.size_of(set.glyph_positions().iter().map(|glyph| glyph.x_advance).sum())
    }
}

/// Fonts of one weight, in the order in which they are asked for a letter.
pub struct Letters(Vec<Arc<One>>);

/// A part of a line that is set in one font and one direction.
pub struct Piece<'a> {
    pub text: &'a str,
    pub(crate) font: Font,
    pub direction: TextDirection,
    /// In parts of the size.
    pub width: f32,
}

impl Letters {
    pub fn find(&self, c: char) -> Option<&Arc<One>> {
        self.0.iter().find(|one| one.has(c))
    }

    /// How wide a text is, without kerning and as if its letters stood alone: never less than it will be by more than a hair.
    pub fn width(&self, text: &str, size: f32) -> f32 {
        text.chars().map(|c| self.find(c).map_or(UNKNOWN, |one| one.advance(c))).sum::<f32>() * size
    }

    /// A text in lines of a width; words that are wider are cut.
    pub fn lines(&self, text: &str, size: f32, width: f32) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        let mut line = String::new();
        for word in text.split_whitespace() {
            let longer = if line.is_empty() { word.to_owned() } else { format!("{line} {word}") };
            if self.width(&longer, size) <= width {
                line = longer;
                continue;
            }
            if !line.is_empty() {
                lines.push(std::mem::take(&mut line));
            }
            for c in word.chars() {
                line.push(c);
                if self.width(&line, size) > width {
                    line.pop();
                    lines.push(std::mem::replace(&mut line, c.to_string()));
                }
            }
        }
        if !line.is_empty() {
            lines.push(line);
        }
        lines
    }

    /// What a line of a text is set of, from left to right (Unicode's bidirectional algorithm). Which way the text runs as a whole
    /// its first letter says, whatever this line begins with.
    pub fn pieces<'a>(&self, line: &'a str, of: &str) -> Vec<Piece<'a>> {
        if line.is_empty() {
            return Vec::new();
        }
        let whole = ParagraphBidiInfo::new(of, None).paragraph_level;
        let line = ParagraphBidiInfo::new(line, Some(whole));
        let (levels, runs) = line.visual_runs(0..line.text.len());
        let mut pieces = Vec::new();
        for run in runs {
            let is_rtl = levels.get(run.start).is_some_and(unicode_bidi::Level::is_rtl);
            let mut parts = self.parts(line.text.get(run).unwrap_or_default());
            if is_rtl {
                parts.reverse();
            }
            let (direction, way) = if is_rtl {
                (TextDirection::RightToLeft, Direction::RightToLeft)
            } else {
                (TextDirection::LeftToRight, Direction::LeftToRight)
            };
            pieces.extend(parts.into_iter().map(|(text, one)| Piece {
                text,
                font: one.font.clone(),
                direction,
                width: one.measure(text, way),
            }));
        }
        pieces
    }

    /// A text by fonts. Marks, spaces and signs stay with the letters before them where their font has them.
    fn parts<'a>(&self, text: &'a str) -> Vec<(&'a str, &One)> {
        let mut parts: Vec<(&str, &One)> = Vec::new();
        let (mut from, mut now) = (0, self.0.first());
        for (at, c) in text.char_indices() {
            let stays = now.is_some_and(|now| !c.is_alphanumeric() && now.has(c));
            let next = if stays { now } else { self.find(c).or(now) };
            if let (Some(now), Some(next)) = (now, next)
                && !Arc::ptr_eq(now, next)
            {
                parts.extend(text.get(from..at).filter(|text| !text.is_empty()).map(|text| (text, &**now)));
                from = at;
            }
            now = next;
        }
        parts.extend(now.zip(text.get(from..).filter(|text| !text.is_empty())).map(|(now, text)| (text, &**now)));
        parts
    }
}

/// What tickets are set in.
pub struct Fonts {
    pub plain: Letters,
    pub bold: Letters,
}

/// Whether nobody sees it: what directs letters, or chooses how they look. Joiners stay, for some scripts need them.
fn is_unseen(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}'
        | '\u{fe00}'..='\u{fe0f}' | '\u{feff}')
}

impl Fonts {
    /// Those of the program, and behind them those of a folder.
    pub fn of(folder: Option<&Path>) -> Self {
        let own = |fonts: &[&'static [u8]]| -> Vec<_> { fonts.iter().filter_map(|font| One::read(font)).collect() };
        let plain = own(&[include_bytes!("fonts/NotoSans-Regular.ttf"), include_bytes!("fonts/NotoMusic-Signs.ttf")]);
        let bold = own(&[
            include_bytes!("fonts/NotoSans-Bold.ttf"),
            include_bytes!("fonts/NotoSansSymbols-Bold-Signs.ttf"),
            include_bytes!("fonts/NotoMusic-Signs.ttf"),
        ]);
        let more = folder.map(read_folder).unwrap_or_default();
        let of = |own: Vec<Arc<One>>, is_bold: bool| {
            let mut more = more.clone();
            more.sort_by_key(|one| one.face.is_bold() != is_bold);
            Letters(own.into_iter().chain(more).collect())
        };
        Self { plain: of(plain, false), bold: of(bold, true) }
    }

    /// Puts a text as it can be set: in Latin letters where no font has its own. Says whether it is as it was.
    pub fn spell(&self, text: &mut String) -> bool {
        let (mut out, mut missing, mut is_whole) = (String::with_capacity(text.len()), String::new(), true);
        let latin = |missing: &mut String, out: &mut String| {
            let latin = any_ascii::any_ascii(missing);
            // A mark that no font has is left out from above its letter, but no word vanishes.
            let is_lost = !missing.is_empty() && latin.trim().is_empty() && (out.is_empty() || out.ends_with(' '));
            out.push_str(if is_lost { "?" } else { latin.trim() });
            missing.clear();
        };
        for c in text.chars().filter(|c| !is_unseen(*c)) {
            let c = if c.is_control() { ' ' } else { c };
            let joins = matches!(c, '\u{200c}' | '\u{200d}');
            if joins && missing.is_empty() || self.plain.find(c).is_some() {
                latin(&mut missing, &mut out);
                out.push(c);
            } else {
                missing.push(c);
                is_whole = false;
            }
        }
        latin(&mut missing, &mut out);
        *text = out;
        is_whole
    }
}

/// The fonts of a folder, by their names. What is none is left out, and told of.
fn read_folder(folder: &Path) -> Vec<Arc<One>> {
    let found = std::fs::read_dir(folder).map(|all| all.filter_map(|file| Some(file.ok()?.path())).collect());
    let mut files: Vec<PathBuf> = found.unwrap_or_else(|error| {
        tracing::warn!(folder = %folder.display(), %error, "cannot read the folder of fonts for tickets");
        Vec::new()
    });
    let is_font = |file: &PathBuf| {
        file.extension().is_some_and(|of| ["ttf", "otf", "ttc"].iter().any(|known| of.eq_ignore_ascii_case(known)))
    };
    files.retain(is_font);
    files.sort();
    let (mut fonts, mut left) = (Vec::new(), FOLDER_BYTES_MAX);
    for file in files {
        let size = std::fs::metadata(&file).map_or(0, |of| usize::try_from(of.len()).unwrap_or(usize::MAX));
        if size > left {
            tracing::warn!(file = %file.display(), "this ticket font is ignored, because fonts are limited to 128 MiB \
                in total");
            continue;
        }
        // For as long as the program runs, as those within it.
        let font = std::fs::read(&file).ok().and_then(|bytes| One::read(Vec::leak(bytes)));
        left -= size;
        if font.is_none() {
            tracing::warn!(file = %file.display(), "this file is not a font that tickets can use");
        }
        fonts.extend(font);
    }
    fonts
}
