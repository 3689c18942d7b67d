//! Fonts for PDFs: font fallback, bidirectional ordering, and replacing characters that no font has. The binary
//! embeds Latin, Greek, Cyrillic and musical symbols. Fonts for other scripts come from a folder that the operator
//! configures.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use krilla::text::{Font, GlyphId, KrillaGlyph};
use rustybuzz::{Direction, Face, Script, ShapePlan, UnicodeBuffer};
use unicode_bidi::ParagraphBidiInfo;

/// The most bytes of fonts to load from the folder, as they stay in memory. Files beyond the limit are skipped.
/// Chinese, Japanese and Korean together need 20 MB.
const FOLDER_BYTES_MAX: usize = 128 << 20;
/// The width assumed for a character without a glyph, as a fraction of the font size.
const MISSING_GLYPH_WIDTH: f32 = 0.6;

/// The first character after the Latin letters.
const LATIN_END: char = '\u{250}';

/// Printed in place of characters that no font has and that have no readable Latin spelling.
pub(crate) const OMISSION: &str = "[…]";

/// A font, loaded both for embedding in PDFs and for shaping text.
struct LoadedFont {
    font: Font,
    face: Face<'static>,
    /// The advance of each character below [`LATIN_END`] that has a glyph, because finding a glyph is slow.
    latin: Vec<Option<f32>>,
    /// Making a plan takes longer than shaping a line with it.
    shape_plans: Mutex<HashMap<(Direction, Script), Arc<ShapePlan>>>,
}

impl LoadedFont {
    fn parse(bytes: &'static [u8]) -> Option<Arc<Self>> {
        let (font, face) = (Font::new(bytes.into(), 0)?, Face::from_slice(bytes, 0)?);
        let mut loaded = Self { font, face, latin: Vec::new(), shape_plans: Mutex::default() };
        loaded.latin = ('\0'..LATIN_END).map(|c| loaded.advance(c)).collect();
        Some(Arc::new(loaded))
    }

    fn has_glyph(&self, c: char) -> bool {
        self.advance(c).is_some()
    }

    #[expect(clippy::cast_precision_loss, reason = "lines have a few hundred characters")]
    fn units_to_em(&self, units: i32) -> f32 {
        units as f32 / self.face.units_per_em().max(1) as f32
    }

    /// `None` if the font lacks the character.
    fn advance(&self, c: char) -> Option<f32> {
        self.latin.get(c as usize).copied().unwrap_or_else(|| {
            // A character map may name glyph 0, the box for missing characters, as it does for U+FFFF.
            let glyph = self.face.glyph_index(c).filter(|glyph| glyph.0 != 0)?;
            Some(self.face.glyph_hor_advance(glyph).map_or(MISSING_GLYPH_WIDTH, |units| self.units_to_em(units.into())))
        })
    }

    fn shape_plan(&self, direction: Direction, script: Script) -> Arc<ShapePlan> {
        let mut plans = self.shape_plans.lock().unwrap_or_else(PoisonError::into_inner);
        let new_plan = || Arc::new(ShapePlan::new(&self.face, direction, Some(script), None, &[]));
        Arc::clone(plans.entry((direction, script)).or_insert_with(new_plan))
    }

    /// A text's glyphs from left to right. Each names the bytes that it stands for, so that the PDF can be searched.
    fn shape(&self, text: &str, direction: Direction) -> Vec<KrillaGlyph> {
        let mut buffer = UnicodeBuffer::new();
        buffer.push_str(text);
        buffer.guess_segment_properties();
        buffer.set_direction(direction);
        let shaped = rustybuzz::shape_with_plan(&self.face, &self.shape_plan(direction, buffer.script()), buffer);
        let mut starts: Vec<usize> = shaped.glyph_infos().iter().map(|info| info.cluster as usize).collect();
        starts.sort_unstable();
        let end_of = |start| starts.get(starts.partition_point(|other| *other <= start)).map_or(text.len(), |end| *end);
        let glyphs = shaped.glyph_infos().iter().zip(shaped.glyph_positions()).map(|(info, position)| KrillaGlyph {
            glyph_id: GlyphId::new(info.glyph_id),
            text_range: info.cluster as usize..end_of(info.cluster as usize),
            x_advance: self.units_to_em(position.x_advance),
            y_advance: self.units_to_em(position.y_advance),
            x_offset: self.units_to_em(position.x_offset),
            y_offset: self.units_to_em(position.y_offset),
            location: None,
        });
        glyphs.collect()
    }
}

/// The fonts of one weight, in fallback order.
pub(crate) struct FontStack {
    fonts: Vec<Arc<LoadedFont>>,
    /// Shaping is slow, and the tickets of a performance share most of their lines.
    shaped: Mutex<ShapedLines>,
}

/// By the line and its paragraph.
type ShapedLines = HashMap<(String, String), Arc<[TextRun]>>;
const SHAPED_LINES_MAX: usize = 500;

/// A part of a line that has a single font and direction.
pub(crate) struct TextRun {
    pub(crate) text: String,
    pub(crate) font: Font,
    pub(crate) glyphs: Vec<KrillaGlyph>,
}

impl TextRun {
    /// As a multiple of the font size.
    pub(crate) fn width(&self) -> f32 {
        self.glyphs.iter().map(|glyph| glyph.x_advance).sum()
    }
}

impl FontStack {
    fn find(&self, c: char) -> Option<&Arc<LoadedFont>> {
        self.fonts.iter().find(|loaded| loaded.has_glyph(c))
    }

    /// Estimates a text's width without kerning or shaping. The estimate is at most very slightly below the real width.
    pub(crate) fn width(&self, text: &str, size: f32) -> f32 {
        text.chars()
            .map(|c| self.fonts.iter().find_map(|loaded| loaded.advance(c)).unwrap_or(MISSING_GLYPH_WIDTH))
            .sum::<f32>()
            * size
    }

    /// Wraps a text into lines of at most `width`. Words that are too wide are split.
    pub(crate) fn lines(&self, text: &str, size: f32, width: f32) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        let (mut line, mut line_width, space) = (String::new(), 0.0, self.width(" ", size));
        for word in text.split_whitespace() {
            let (gap, gap_width) = if line.is_empty() { ("", 0.0) } else { (" ", space) };
            line_width += gap_width + self.width(word, size);
            if line_width <= width {
                line.extend([gap, word]);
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
            line_width = self.width(&line, size);
        }
        if !line.is_empty() {
            lines.push(line);
        }
        lines
    }

    pub(crate) fn shaped(&self, line: &str, paragraph: &str) -> Arc<[TextRun]> {
        let (key, lock) =
            ((line.to_owned(), paragraph.to_owned()), || self.shaped.lock().unwrap_or_else(PoisonError::into_inner));
        if let Some(runs) = lock().get(&key) {
            return Arc::clone(runs);
        }
        let (runs, mut shaped) = (Arc::from(self.text_runs(line, paragraph)), lock());
        if shaped.len() >= SHAPED_LINES_MAX {
            shaped.clear();
        }
        shaped.insert(key, Arc::clone(&runs));
        runs
    }

    /// Splits a line into runs in visual order, from left to right (the Unicode bidirectional algorithm). The base
    /// direction comes from the first letter of `paragraph`, not of this line.
    fn text_runs(&self, line: &str, paragraph: &str) -> Vec<TextRun> {
        if line.is_empty() {
            return Vec::new();
        }
        let run = |(text, loaded): (&str, &LoadedFont), direction| TextRun {
            text: text.to_owned(),
            font: loaded.font.clone(),
            glyphs: loaded.shape(text, direction),
        };
        if line.chars().chain(paragraph.chars()).all(|c| c < LATIN_END) {
            return self.split_by_font(line).into_iter().map(|part| run(part, Direction::LeftToRight)).collect();
        }
        let base_level = ParagraphBidiInfo::new(paragraph, None).paragraph_level;
        let line = ParagraphBidiInfo::new(line, Some(base_level));
        let (levels, runs) = line.visual_runs(0..line.text.len());
        let mut pieces = Vec::new();
        for range in runs {
            let is_rtl = levels.get(range.start).is_some_and(unicode_bidi::Level::is_rtl);
            let mut parts = self.split_by_font(line.text.get(range).unwrap_or_default());
            if is_rtl {
                parts.reverse();
            }
            let direction = if is_rtl { Direction::RightToLeft } else { Direction::LeftToRight };
            pieces.extend(parts.into_iter().map(|part| run(part, direction)));
        }
        pieces
    }

    /// Splits a text by font. Combining marks, spaces and punctuation stay in the preceding font if that font has
    /// glyphs for them.
    fn split_by_font<'a>(&self, text: &'a str) -> Vec<(&'a str, &LoadedFont)> {
        let mut parts: Vec<(&str, &LoadedFont)> = Vec::new();
        let (mut from, mut current) = (0, self.fonts.first());
        for (at, c) in text.char_indices() {
            let stays = current.is_some_and(|current| !c.is_alphanumeric() && current.has_glyph(c));
            let next = if stays { current } else { self.find(c).or(current) };
            if let (Some(current), Some(next)) = (current, next)
                && !Arc::ptr_eq(current, next)
            {
                parts.extend(text.get(from..at).filter(|text| !text.is_empty()).map(|text| (text, &**current)));
                from = at;
            }
            current = next;
        }
        parts.extend(
            current.zip(text.get(from..).filter(|text| !text.is_empty())).map(|(current, text)| (text, &**current)),
        );
        parts
    }
}

/// The regular and bold fonts for tickets and invoices.
pub struct Fonts {
    pub(crate) plain: FontStack,
    pub(crate) bold: FontStack,
}

/// Whether a character is invisible, such as a direction control or a variation selector. Joiners do not count, because
/// some scripts need them.
fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}'
        | '\u{fe00}'..='\u{fe0f}' | '\u{feff}')
}

/// Whether a character is an emoji, without which the text around it still reads the same.
fn is_decoration(c: char) -> bool {
    matches!(c, '\u{200c}' | '\u{200d}' | '\u{20e3}' | '\u{fffe}' | '\u{ffff}' | '\u{1f000}'..='\u{1faff}'
        | '\u{e0020}'..='\u{e007f}')
}

/// Whether a character can be spelt in Latin letters without knowing the word. That rules out scripts that omit vowels,
/// such as Arabic, Hebrew and those of India, and Chinese characters, whose sound depends on the language.
fn has_latin_spelling(c: char) -> bool {
    matches!(c,
        // Latin, Greek and Cyrillic with their accents, and Armenian.
        '\u{a0}'..='\u{58f}' | '\u{1d00}'..='\u{1fff}' | '\u{a720}'..='\u{a7ff}'
        // Georgian, kana and Hangul.
        | '\u{10a0}'..='\u{10ff}' | '\u{1c90}'..='\u{1cbf}' | '\u{3040}'..='\u{30ff}' | '\u{ac00}'..='\u{d7a3}'
        // Punctuation, currencies, numerals, plain arrows and the minus sign.
        | '\u{2000}'..='\u{2194}' | '\u{2212}' | '\u{3000}'..='\u{3002}' | '\u{e3f}'
        // Ligatures, and full-width and ornamental Latin letters.
        | '\u{fb00}'..='\u{fb06}' | '\u{ff01}'..='\u{ff5e}' | '\u{1d400}'..='\u{1d7ff}')
}

/// Appends what is printed for a run of characters that no font has.
fn push_replacement(missing: &str, out: &mut String) {
    let meaningful: String = missing.chars().filter(|c| !is_decoration(*c)).collect();
    if meaningful.chars().all(has_latin_spelling) {
        out.push_str(&any_ascii::any_ascii(&meaningful.replace('฿', "THB ")));
    } else if out.trim_end().ends_with(OMISSION) {
        out.truncate(out.trim_end().len());
    } else {
        out.push_str(OMISSION);
    }
}

impl Fonts {
    /// Loads the embedded fonts, followed by those in `folder` as fallbacks.
    pub fn load(folder: Option<&Path>) -> Self {
        let embedded =
            |fonts: &[&'static [u8]]| -> Vec<_> { fonts.iter().filter_map(|font| LoadedFont::parse(font)).collect() };
        let plain = embedded(&[
            include_bytes!("../fonts/NotoSans-Regular.ttf"),
            include_bytes!("../fonts/NotoMusic-Signs.ttf"),
        ]);
        let bold = embedded(&[
            include_bytes!("../fonts/NotoSans-Bold.ttf"),
            include_bytes!("../fonts/NotoSansSymbols-Bold-Signs.ttf"),
            include_bytes!("../fonts/NotoMusic-Signs.ttf"),
        ]);
        let fallbacks = folder.map_or_default(read_folder);
        let family = |embedded: Vec<Arc<LoadedFont>>, is_bold: bool| {
            let mut fallbacks = fallbacks.clone();
            fallbacks.sort_by_key(|loaded| loaded.face.is_bold() != is_bold);
            FontStack { fonts: embedded.into_iter().chain(fallbacks).collect(), shaped: Mutex::default() }
        };
        Self { plain: family(plain, false), bold: family(bold, true) }
    }

    /// A transliterated copy of a text.
    pub(crate) fn printable(&self, text: &str) -> String {
        let mut text = text.to_owned();
        self.transliterate(&mut text);
        text
    }

    /// Replaces the characters that no font has: with Latin letters where those are readable, and otherwise with
    /// [`OMISSION`]. Emoji beside other text, and invisible characters, are left out. Returns `true` if the fonts had
    /// every visible character.
    pub(crate) fn transliterate(&self, text: &mut String) -> bool {
        let (mut out, mut missing, mut is_unchanged) = (String::with_capacity(text.len()), String::new(), true);
        for c in text.chars().filter(|c| !is_invisible(*c)) {
            let c = if c.is_control() { ' ' } else { c };
            let joins = matches!(c, '\u{200c}' | '\u{200d}');
            if joins && missing.is_empty() || self.plain.find(c).is_some() {
                if !missing.is_empty() {
                    push_replacement(&std::mem::take(&mut missing), &mut out);
                }
                out.push(c);
            } else {
                missing.push(c);
                is_unchanged = false;
            }
        }
        push_replacement(&missing, &mut out);
        if !is_unchanged {
            out = if out.trim().is_empty() { OMISSION.to_owned() } else { out.trim().to_owned() };
        }
        *text = out;
        is_unchanged
    }
}

/// Loads a folder's fonts in order of file name. Unusable files are logged and skipped.
fn read_folder(folder: &Path) -> Vec<Arc<LoadedFont>> {
    let entries = std::fs::read_dir(folder).map(|all| all.filter_map(|file| Some(file.ok()?.path())).collect());
    let mut files: Vec<PathBuf> = entries.unwrap_or_else(|error| {
        tracing::warn!(folder = %folder.display(), %error, "cannot read the folder of fonts for tickets");
        Vec::new()
    });
    let is_font = |file: &PathBuf| {
        file.extension()
            .is_some_and(|family| ["ttf", "otf", "ttc"].iter().any(|known| family.eq_ignore_ascii_case(known)))
    };
    files.retain(is_font);
    files.sort();
    let (mut fonts, mut bytes_left) = (Vec::new(), FOLDER_BYTES_MAX);
    for file in files {
        let size = std::fs::metadata(&file).map_or(0, |family| usize::try_from(family.len()).unwrap_or(usize::MAX));
        if size > bytes_left {
            tracing::warn!(file = %file.display(), "this ticket font is ignored, because fonts are limited to 128 MiB \
                in total");
            continue;
        }
        // Leak the bytes so that they live as long as the process, like the embedded fonts.
        let font = std::fs::read(&file).ok().and_then(|bytes| LoadedFont::parse(Vec::leak(bytes)));
        bytes_left -= size;
        if font.is_none() {
            tracing::warn!(file = %file.display(), "this file is not a font that tickets can use");
        }
        fonts.extend(font);
    }
    fonts
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The built-in fonts plus a Hebrew font.
    fn with_hebrew() -> Fonts {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("hebrew.TTF"), include_bytes!("../fonts/for-tests-hebrew.ttf")).unwrap();
        std::fs::write(folder.path().join("broken.ttf"), b"no font").unwrap();
        std::fs::write(folder.path().join("README"), b"no font").unwrap();
        Fonts::load(Some(folder.path()))
    }

    #[test]
    fn the_glyph_for_missing_characters_is_never_printed() {
        assert_eq!(Fonts::load(None).printable("Ada\u{ffff}"), "Ada");
    }

    #[test]
    fn fonts_cover_european_scripts_and_musical_symbols() {
        let fonts = Fonts::load(None);
        for font_stack in [&fonts.plain, &fonts.bold] {
            for c in "AzßçğİıŁőŞțΑωάἘΠриветЖЇѢ–—„“”’€₺₽… ♩♪♫♬♭♮♯𝄪𝄫".chars()
            {
                assert!(font_stack.find(c).is_some(), "{c}");
            }
        }
        let mut title = "Sonata in C♯ minor, Trio in B♭".to_owned();
        assert!(fonts.transliterate(&mut title));
        let runs = fonts.bold.text_runs(&title, &title);
        assert_eq!(runs.iter().map(|run| &*run.text).collect::<String>(), title);
        let symbols = runs.iter().filter(|run| run.text.contains(['♯', '♭']));
        assert!(symbols.map(|run| run.text.trim()).eq(["♯", "♭"]), "each in the font that has it");
    }

    #[test]
    fn unsupported_characters_are_spelt_readably_or_marked() {
        let fonts = Fonts::load(None);
        for (text, printed) in [
            ("Ana თბილისი", "Ana tbilisi"),
            ("さくら", "sakura"),
            ("中文 Abend", "[…] Abend"),
            ("علي حسن", "[…]"),
            ("נועה Levi", "[…] Levi"),
            ("∞", "[…]"),
            ("Carnival 🎭", "Carnival"),
            ("👩\u{200d}🎤", "[…]"),
            ("฿120.00", "THB 120.00"),
            ("\u{202e}Ada\u{0}L.", "Ada L."),
            ("\u{10ffff}", "[…]"),
        ] {
            let mut result = text.to_owned();
            assert_eq!((fonts.transliterate(&mut result), result.as_str()), (text.contains("Ada"), printed), "{text}");
        }
        assert_eq!(with_hebrew().printable("שלום Levi"), "שלום Levi");
    }

    #[test]
    fn right_to_left_text_is_laid_out_in_visual_order() {
        let fonts = with_hebrew();
        let lay_out = |line: &str| -> Vec<(String, bool)> {
            let mut transliterated = line.to_owned();
            assert!(fonts.transliterate(&mut transliterated), "{line}");
            let runs = fonts.plain.text_runs(line, line);
            assert!(runs.iter().all(|run| run.width() > 0.0));
            runs.iter().map(|run| (run.text.clone(), run.glyphs[0].text_range.start > 0)).collect()
        };
        let run = |text: &str, is_rtl| (text.to_owned(), is_rtl);
        assert_eq!(lay_out("Ada שלום עולם 2"), [run("Ada ", false), run("2", false), run("שלום עולם ", true)]);
        assert_eq!(lay_out("שלום Ada?!"), [run("?!", true), run("Ada", false), run("שלום ", true)]);
        assert_eq!(lay_out("Ada"), [run("Ada", false)]);
    }

    #[test]
    fn each_glyph_names_the_text_that_it_stands_for() {
        let fonts = with_hebrew();
        let texts = |line: &'static str| -> Vec<&str> {
            fonts.plain.text_runs(line, line)[0].glyphs.iter().map(|glyph| &line[glyph.text_range.clone()]).collect()
        };
        assert_eq!(texts("Süß 1"), ["S", "ü", "ß", " ", "1"]);
        assert_eq!(texts("q\u{301}a"), ["q\u{301}", "q\u{301}", "a"], "a letter and its accent");
        assert_eq!(texts("12"), ["1", "2"], "without a script");
        assert_eq!(texts("של"), ["ל", "ש"]);
    }

    #[test]
    fn wrapped_lines_fit_and_keep_all_text() {
        let fonts = Fonts::load(None);
        let text = "A very long title of a play, with Donaudampfschifffahrtsgesellschaftskapitänsmützen in it";
        let lines = fonts.bold.lines(text, 20.0, 120.0);
        assert!(lines.iter().all(|line| fonts.bold.width(line, 20.0) <= 120.0), "{lines:?}");
        let without = |text: &str| text.replace(' ', "");
        assert_eq!(without(&lines.concat()), without(text));
        assert!(fonts.plain.lines("  ", 10.0, 100.0).is_empty());
    }
}
