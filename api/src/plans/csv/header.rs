//! Finds where a CSV table begins and what its columns mean: the separator, the line with the column names, and the
//! meaning of each name. Spreadsheets may put a line `sep=;` before it all, and people a title.

use super::records::Records;
use super::refused;
use crate::problem::Problem;
use search::names;

/// The columns there are.
pub const COLUMNS: [&str; 10] =
    ["section", "row", "seat", "x", "y", "category", "attributes", "area", "capacity", "id"];
/// What else people call them, in English and German, as [`squeezed`] leaves it.
const OTHER_NAMES: [(&str, &[&str]); 10] = [
    ("section", &["sectionname", "zone", "block", "bereich", "sektor", "sektion", "abschnitt"]),
    ("row", &["rownumber", "rowname", "rowlabel", "reihe", "reihennummer", "reihennr"]),
    (
        "seat",
        &[
            "seatnumber",
            "seatno",
            "seatnr",
            "platz",
            "platznummer",
            "platznr",
            "sitz",
            "sitzplatz",
            "sitznummer",
            "sitznr",
        ],
    ),
    ("x", &["posx", "xpos", "positionx", "xposition", "xkoordinate"]),
    ("y", &["posy", "ypos", "positiony", "yposition", "ykoordinate"]),
    ("category", &["pricecategory", "kategorie", "preiskategorie", "preisgruppe", "platzkategorie"]),
    ("attributes", &["attribute", "attribut", "merkmal", "merkmale", "eigenschaften"]),
    ("area", &["areaname", "fläche", "stehbereich"]),
    ("capacity", &["kapazität", "kapazitaet", "anzahl", "anzahlplätze"]),
    ("id", &["seatid", "seatguid", "platzid", "kennung"]),
];
/// Marks that may part columns. Where two of them would do, the first is meant.
const DELIMITERS: [char; 4] = [';', '\t', ',', '|'];
/// Lines within which the names of the columns are looked for.
const TITLES_MAX: usize = 20;

/// A name of a column by its letters and figures alone: `Platz-Nr.` is `platznr`.
fn squeezed(name: &str) -> String {
    names::key(name).chars().filter(|c| c.is_alphanumeric()).collect()
}

/// Which column a name means, and whether it is its own.
fn column(name: &str) -> Option<(usize, bool)> {
    let name = squeezed(name);
    let own = COLUMNS.iter().position(|c| *c == name).map(|at| (at, true));
    own.or_else(|| {
        let (own, _) = OTHER_NAMES.iter().find(|(_, others)| others.contains(&name.as_str()))?;
        COLUMNS.iter().position(|c| c == own).map(|at| (at, false))
    })
}

/// The line that names the columns.
#[derive(Debug)]
pub struct Header {
    /// Which field each of [`COLUMNS`] is.
    pub fields: [Option<usize>; COLUMNS.len()],
    /// Names that mean none of them, by their fields.
    pub unknown: Vec<(usize, String)>,
    /// Fields without a name.
    pub(super) unnamed: Vec<usize>,
    /// How many fields it has.
    pub(super) len: usize,
}

impl Header {
    fn has(&self, name: &str) -> bool {
        COLUMNS.iter().position(|c| *c == name).is_some_and(|at| self.fields.get(at).copied().flatten().is_some())
    }

    /// Reads names of columns; refuses those that do not make a plan.
    fn of<S: AsRef<str>>(line: u32, names: &[S]) -> Result<Self, Problem> {
        let text = |field: usize| names.get(field).map_or("", AsRef::as_ref).trim();
        // The field of each column, and whether it has the column's own name.
        let mut claims: [Option<(usize, bool)>; COLUMNS.len()] = [None; COLUMNS.len()];
        let mut unknown = Vec::new();
        for field in (0..names.len()).filter(|field| !text(*field).is_empty()) {
            let meant = column(text(field));
            let Some((at, is_own, claim)) = meant.and_then(|(at, is_own)| Some((at, is_own, claims.get_mut(at)?)))
            else {
                unknown.push(field);
                continue;
            };
            match *claim {
                None => *claim = Some((field, is_own)),
                // The column's own name is meant where another would do as well.
                Some((other, false)) if is_own => {
                    *claim = Some((field, true));
                    unknown.push(other);
                }
                Some((_, true)) if !is_own => unknown.push(field),
                Some((other, _)) => {
                    let detail = format!("there are two columns for this: {:?} and {:?}", text(other), text(field));
                    return Err(refused(line, COLUMNS.get(at).copied().unwrap_or_default(), &detail));
                }
            }
        }
        unknown.sort_unstable();
        let header = Self {
            fields: claims.map(|claim| claim.map(|(field, _)| field)),
            unknown: unknown.into_iter().map(|field| (field, text(field).to_owned())).collect(),
            unnamed: (0..names.len()).filter(|field| text(*field).is_empty()).collect(),
            len: names.len(),
        };
        let seats = ["section", "row", "seat"].iter().all(|name| header.has(name));
        let areas = ["area", "capacity"].iter().all(|name| header.has(name));
        if header.has("category") && (seats || areas) {
            return Ok(header);
        }
        let mut detail =
            "the first line must name the columns: category, and section, row and seat, or area and capacity"
                .to_owned();
        if !header.unknown.is_empty() {
            let unknown: Vec<_> = header.unknown.iter().take(10).map(|(_, name)| format!("{name:?}")).collect();
            detail = format!("{detail}. Not recognised: {}. Known: {}", unknown.join(", "), COLUMNS.join(", "));
        }
        Err(refused(line, "", &detail))
    }
}

/// A table whose columns are known.
pub struct Table<'a> {
    pub header: Header,
    pub delimiter: char,
    /// The lines after the header.
    pub records: Records<'a>,
    /// Lines before it, with what they say.
    pub(super) titles: Vec<(u32, String)>,
}

/// The mark that Excel's own first line names, and what follows that line.
fn named_delimiter(text: &str) -> Option<(char, &str)> {
    let (first, rest) = text.split_at(text.find(['\n', '\r']).unwrap_or(text.len()));
    let first = first.trim_start_matches('"');
    let mark = first.get(..4).filter(|sep| sep.eq_ignore_ascii_case("sep=")).and_then(|_| first.get(4..))?;
    let mut marks = mark.chars().filter(|c| *c != '"');
    let mark = marks.next()?;
    let rest = rest.strip_prefix("\r\n").or_else(|| rest.strip_prefix(['\n', '\r'])).unwrap_or(rest);
    marks.all(|more| more == mark).then_some((mark, rest))
}

/// Finds the header. If there is none, what is wrong with the line that is most like one.
pub fn open(text: &str) -> Result<Table<'_>, Problem> {
    let named = named_delimiter(text);
    let (marks, text, line) = match &named {
        Some((mark, rest)) => (std::slice::from_ref(mark), *rest, 2),
        None => (&DELIMITERS[..], text, 1),
    };
    let mut found: Option<Table> = None;
    let mut nearest: Option<((usize, usize), Problem)> = None;
    for delimiter in marks {
        let mut records = Records::new(text, line, *delimiter);
        let mut titles = Vec::new();
        // What is no CSV with one mark may be with another.
        while let Ok(Some((line, names))) = records.next() {
            match Header::of(line, &names) {
                Ok(header) => {
                    if found.as_ref().is_none_or(|found| found.titles.len() > titles.len()) {
                        found = Some(Table { header, delimiter: *delimiter, records, titles });
                    }
                    break;
                }
                Err(problem) => {
                    let score = (names.iter().filter(|name| column(name).is_some()).count(), names.len());
                    if nearest.as_ref().is_none_or(|(most, _)| score > *most) {
                        nearest = Some((score, problem));
                    }
                }
            }
            let said: Vec<&str> = names.iter().map(|name| name.trim()).filter(|name| !name.is_empty()).collect();
            titles.push((line, said.join(" ").chars().take(60).collect()));
            if titles.len() > TITLES_MAX {
                break;
            }
        }
    }
    found.ok_or_else(|| match nearest {
        Some((_, problem)) => problem,
        // Nothing but blanks, or a quote that is never closed.
        None => Records::new(text, line, ',').next().err().unwrap_or_else(|| refused(1, "", "the file is empty")),
    })
}
