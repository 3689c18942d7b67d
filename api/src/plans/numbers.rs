//! Numbers as spreadsheets write them: with a decimal comma, with thousands separators, or whole numbers as `1.0`. A
//! single value is often ambiguous (`1.000`). The rest of its column may decide; if not, there is a warning.

/// How a number is written.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Shape {
    /// `980`.
    Plain,
    /// `1.0`: whole, by a program that knows fractions only.
    Float,
    /// `10.5`, by the mark.
    Fraction(char),
    /// `1.000`: a thousand, or one.
    Either(char),
    /// `1.000.000`, `1 000`, `1'000`.
    Groups,
    /// `1.000,5`, by the mark between thousands.
    Both(char),
    /// All else.
    Other,
}

const fn is_decimal(mark: char) -> bool {
    matches!(mark, '.' | ',')
}

fn shape(text: &str) -> Shape {
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    let text = text.trim_start_matches(['-', '+', '\u{2212}']);
    let marks: Vec<char> = text.chars().filter(|c| !c.is_ascii_digit()).collect();
    let known = |c: &char| is_decimal(*c) || c.is_whitespace() || matches!(c, '\'' | '’');
    let (Some(first), Some(last)) = (marks.first().copied(), marks.last().copied()) else {
        return if digits(text) { Shape::Plain } else { Shape::Other };
    };
    if !marks.iter().all(known) {
        return Shape::Other;
    }
    let in_threes = |text: &str, mark: char| {
        let mut groups = text.split(mark);
        let head = groups.next().is_some_and(|g| digits(g) && g.len() <= 3 && !g.starts_with('0'));
        head && groups.all(|g| digits(g) && g.len() == 3)
    };
    if marks.iter().all(|mark| *mark == first) {
        return match text.split_once(first) {
            Some((whole, "0")) if marks.len() == 1 && is_decimal(first) && digits(whole) => Shape::Float,
            _ if in_threes(text, first) && marks.len() == 1 && is_decimal(first) => Shape::Either(first),
            _ if in_threes(text, first) => Shape::Groups,
            _ if marks.len() == 1 && is_decimal(first) => Shape::Fraction(first),
            _ => Shape::Other,
        };
    }
    let whole = text.rsplit_once(last).map_or("", |(whole, _)| whole);
    if is_decimal(last) && !whole.contains(last) && in_threes(whole, first) { Shape::Both(first) } else { Shape::Other }
}

fn without(text: &str, unwanted: impl Fn(char) -> bool) -> String {
    text.chars().filter(|c| !unwanted(*c)).map(|c| if c == '\u{2212}' { '-' } else { c }).collect()
}

/// How the numbers of a column are written.
#[derive(Debug, Default)]
pub struct Habit {
    plain: Option<String>,
    /// The first that may be a thousand or one, with its line and mark.
    either: Option<(u32, String, char)>,
    floats: bool,
    /// Marks that stand before fractions.
    fractions: Vec<char>,
    /// The mark between thousands, where one value has both.
    groups: Option<char>,
}

impl Habit {
    /// Takes note of a value.
    pub fn see(&mut self, line: u32, text: &str) {
        match shape(text) {
            Shape::Plain if self.plain.is_none() && text != "0" => self.plain = Some(text.to_owned()),
            Shape::Float => self.floats = true,
            Shape::Fraction(mark) if !self.fractions.contains(&mark) => self.fractions.push(mark),
            Shape::Either(mark) if self.either.is_none() => self.either = Some((line, text.to_owned(), mark)),
            Shape::Both(mark) => self.groups = Some(mark),
            Shape::Plain | Shape::Fraction(_) | Shape::Either(_) | Shape::Groups | Shape::Other => {}
        }
    }

    /// Whether the mark parts thousands: another one stands before fractions, and this one never does.
    fn parts_thousands(&self, mark: char) -> bool {
        self.groups == Some(mark) || (!self.fractions.is_empty() && !self.fractions.contains(&mark))
    }

    /// The value that nothing in the column explains, with its line, and another that it stands beside.
    pub fn doubtful(&self) -> Option<(u32, &str, &str)> {
        let (line, text, mark) = self.either.as_ref()?;
        let explained = self.fractions.contains(mark) || self.groups.is_some();
        let plain = self.plain.as_deref();
        plain.filter(|_| !explained).map(|plain| (*line, text.as_str(), plain))
    }

    /// A text, or a number that is written as a fraction though its column has whole ones only: `1.0` is `1`.
    pub fn label<'a>(&self, text: &'a str) -> &'a str {
        let is_float = self.floats && self.fractions.is_empty() && shape(text) == Shape::Float;
        if is_float { text.get(..text.len() - 2).unwrap_or(text) } else { text }
    }

    /// A number.
    pub fn number(&self, text: &str) -> Option<f64> {
        let plain = match shape(text) {
            Shape::Either(mark) if self.parts_thousands(mark) => without(text, |c| c == mark),
            Shape::Groups => without(text, |c| !c.is_ascii_digit() && !matches!(c, '-' | '\u{2212}')),
            Shape::Both(mark) => without(text, |c| c == mark),
            Shape::Plain | Shape::Float | Shape::Fraction(_) | Shape::Either(_) | Shape::Other => {
                without(text, |_| false)
            }
        };
        plain.replace(',', ".").parse().ok().filter(|n: &f64| n.is_finite())
    }
}

/// How many places an area has: `30`, `30.0`, and `1.000`, for nobody writes a part of a person.
pub fn count(text: &str) -> Option<u32> {
    if !text.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    match shape(text) {
        Shape::Plain => text.parse().ok(),
        Shape::Float => text.get(..text.len() - 2)?.parse().ok(),
        Shape::Either(_) | Shape::Groups => without(text, |c| !c.is_ascii_digit()).parse().ok(),
        Shape::Fraction(mark) => {
            let (whole, rest) = text.split_once(mark)?;
            whole.parse().ok().filter(|_| rest.bytes().all(|b| b == b'0'))
        }
        Shape::Both(_) | Shape::Other => None,
    }
}
