//! Parses a seating plan from CSV, with one seat or area per line, into the open format. Errors and warnings name their
//! line. The bytes are decoded earlier, in `encoding`.
//!
//! One of the first lines names the columns, in any order: `section`, `row`, `seat`, `x`, `y`, `category`,
//! `attributes`, `area`, `capacity`, and `id` if seats have their own ids (see `header`). The table is read twice,
//! because a column's number format is known only after all its values have been seen (see `numbers`).

mod builder;
mod header;
mod records;

use std::borrow::Cow;

use booking::catalogue::plans::attribute;
use booking::limits::{PLAN_AREAS_MAX, PLAN_PLACES_MAX};

use self::builder::CsvPlanBuilder;
pub(crate) use self::builder::{COLORS, rectangle};
use self::header::{COLUMNS, Header, Table};
use self::records::Records;
use crate::Error;
use crate::diagnostics::{Location, WarningKind, Warnings};
use crate::import::{self, ParsedPlan};
use crate::numbers::{NumberFormat, parse_count};
use crate::open_format::Position;

/// Columns whose numbers may have thousands separators.
const NUMERIC_COLUMNS: [&str; 5] = ["row", "seat", "x", "y", "capacity"];

/// A line for each place, for each area without places, and for a total.
const RECORDS_MAX: usize = PLAN_PLACES_MAX as usize + PLAN_AREAS_MAX + 1;

fn line_error(line: u32, column: &str, detail: &str) -> Error {
    Location::Line(line, COLUMNS.into_iter().find(|known| *known == column).unwrap_or_default()).error(detail)
}

/// The number format of each of `COLUMNS`, in the same order.
type NumberFormats = [NumberFormat; COLUMNS.len()];

/// A CSV record whose fields are accessed by column name.
struct Line<'a> {
    number: u32,
    header: &'a Header,
    formats: &'a NumberFormats,
    fields: &'a [Cow<'a, str>],
}

impl Line<'_> {
    fn raw(&self, at: usize) -> &str {
        let field = self.header.fields.get(at).copied().flatten().and_then(|field| self.fields.get(field));
        field.map_or("", |field| field.trim())
    }

    fn text_and_format(&self, column: &str) -> (&str, Option<&NumberFormat>) {
        let at = COLUMNS.iter().position(|c| *c == column).unwrap_or(COLUMNS.len());
        (self.raw(at), self.formats.get(at))
    }

    fn get(&self, column: &str) -> &str {
        let (text, number_format) = self.text_and_format(column);
        number_format.map_or(text, |number_format| number_format.label(text))
    }

    fn require(&self, column: &str) -> Result<&str, Error> {
        Some(self.get(column))
            .filter(|t| !t.is_empty())
            .ok_or_else(|| line_error(self.number, column, "a value is missing"))
    }

    fn number(&self, column: &str) -> Result<Option<f64>, Error> {
        let (text, number_format) = self.text_and_format(column);
        if text.is_empty() {
            return Ok(None);
        }
        let number = number_format.and_then(|number_format| number_format.number(text));
        number.map(Some).ok_or_else(|| line_error(self.number, column, &format!("{text:?} is not a number")))
    }

    /// The coordinates, of which both or neither must be given.
    fn position(&self) -> Result<Option<Position>, Error> {
        match (self.number("x")?, self.number("y")?) {
            (Some(x), Some(y)) => Ok(Some(Position { x, y })),
            (None, None) => Ok(None),
            (Some(_), None) => Err(line_error(self.number, "y", "there is an x but no y")),
            (None, Some(_)) => Err(line_error(self.number, "x", "there is a y but no x")),
        }
    }

    /// The attributes, split at whitespace and common separators.
    fn attributes(&self) -> Vec<String> {
        let text = self.get("attributes").to_lowercase().replace("restricted view", "restricted_view");
        let words = text.split(|c: char| c.is_whitespace() || ",;/|+&".contains(c));
        // A dash means that there are no attributes.
        let mut distinct: Vec<String> = Vec::new();
        for word in words.filter(|word| !word.chars().all(|c| "-–—.".contains(c))) {
            // One word more than there are attributes includes an unknown one, which the import then reports.
            if distinct.len() <= attribute::NAMES.len() && !distinct.iter().any(|known| known == word) {
                distinct.push(word.to_owned());
            }
        }
        distinct
    }
}

/// Warns about ignored input: lines above the header, and unknown columns.
fn warn_about_ignored(table: &Table, warnings: &mut Warnings) {
    for (line, text) in &table.titles {
        warnings
            .add(WarningKind::Ignored, || format!("line {line} comes before the column names and was ignored: {text}"));
    }
    if !table.header.unknown.is_empty() {
        let names: Vec<_> = table.header.unknown.iter().take(20).map(|(_, name)| format!("{name:?}")).collect();
        warnings.add(WarningKind::Ignored, || {
            format!("these columns were not recognised and were ignored: {}", names.join(", "))
        });
    }
}

/// The first pass: detects each column's number format, and warns about ambiguous numbers and unnamed columns.
fn number_formats(header: &Header, mut records: Records, warnings: &mut Warnings) -> Result<NumberFormats, Error> {
    let mut formats = NumberFormats::default();
    let (mut unnamed, mut count, mut first_too_many) = (None, 0, 0);
    while let Some((number, fields)) = records.next()? {
        count += 1;
        if count == PLAN_PLACES_MAX as usize + 1 {
            first_too_many = number;
        } else if count > RECORDS_MAX {
            return Err(line_error(first_too_many, "", &format!("the plan has more than {PLAN_PLACES_MAX} places")));
        }
        for (number_format, field) in formats.iter_mut().zip(header.fields) {
            if let Some(text) =
                field.and_then(|field| fields.get(field)).map(|text| text.trim()).filter(|t| !t.is_empty())
            {
                number_format.observe(number, text);
            }
        }
        unnamed = unnamed.or_else(|| {
            let mut others = header.unnamed.iter().map_while(|at| Some((at + 1, fields.get(*at)?.trim())));
            others.find(|(_, text)| !text.is_empty()).map(|(column, text)| (number, column, text.to_owned()))
        });
    }
    if let Some((line, column, text)) = unnamed {
        warnings.add(WarningKind::Ignored, || {
            format!("line {line}: column {column} has no name, so what it contains was ignored: {text}")
        });
    }
    for (column, number_format) in COLUMNS.iter().zip(&formats).filter(|(column, _)| NUMERIC_COLUMNS.contains(column)) {
        if let Some((line, text, plain)) = number_format.unresolved_ambiguity() {
            let parsed = match *column {
                "x" | "y" => number_format.number(text).map_or_else(String::new, |number| number.to_string()),
                "capacity" => parse_count(text).map_or_else(String::new, |number| number.to_string()),
                _ => format!("{text:?}"),
            };
            warnings.add(WarningKind::Number, || {
                format!("line {line}, {column}: {text} next to {plain} is ambiguous and was read as {parsed}: write thousands without a separator")
            });
        }
    }
    Ok(formats)
}

/// Parses a plan and gives it `name`. The caller assigns its id, organization and venue.
pub fn parse(text: &str, name: &str) -> Result<(ParsedPlan, Vec<String>), Error> {
    let table = header::open(text)?;
    let mut builder = CsvPlanBuilder::new(name);
    warn_about_ignored(&table, &mut builder.warnings);
    let formats = number_formats(&table.header, table.records.clone(), &mut builder.warnings)?;
    let (header, mut records) = (&table.header, table.records);
    while let Some((number, fields)) = records.next()? {
        if fields.iter().skip(header.len).any(|field| !field.trim().is_empty()) {
            let hint = if table.delimiter == ',' { ". Put quotes around values that contain a comma" } else { "" };
            let detail =
                format!("this line has {} fields, but there are only {} column names{hint}", fields.len(), header.len);
            return Err(line_error(number, "", &detail));
        }
        let line = Line { number, header, formats: &formats, fields: &fields };
        if builder.is_total(&line) && matches!(records.clone().next(), Ok(None)) {
            builder.warnings.add(WarningKind::Ignored, || format!("line {number} looks like a total and was ignored"));
        } else if line.get("area").is_empty() {
            builder.add_seat(&line)?;
        } else {
            builder.add_area(&line)?;
        }
    }
    let (raw, lines, warnings) = builder.finish();
    import::build(raw, &|pointer| lines.locate(pointer), warnings)
}

#[cfg(test)]
mod tests {
    use booking::catalogue::plans::Plan;

    use super::*;
    use crate::import::assigned;

    fn import_csv(text: &str) -> (Plan, Vec<String>) {
        let (plan, warnings) = assigned(parse(text, "Hall").unwrap());
        assert_eq!(plan.defect(), None);
        (plan, warnings)
    }

    fn plan(text: &str) -> Plan {
        let (plan, warnings) = import_csv(text);
        assert!(warnings.is_empty(), "{warnings:?}");
        plan
    }

    fn parse_error(text: &str) -> Error {
        parse(text, "Hall").err().unwrap()
    }

    fn error_line(error: &Error) -> u32 {
        let Error::Invalid { location: Location::Line(line, _), .. } = error else { panic!("{error:?}") };
        *line
    }

    fn numbers(plan: &Plan) -> String {
        plan.seats.iter().map(|seat| &*seat.number).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn each_line_is_a_seat_or_an_area() {
        let text = "Section;row;seat;category;attributes;area;capacity\r\n\
            Stalls;A;1;Best;wheelchair;;\r\nStalls;A;2;Best;\"companion, aisle\";;\r\n\r\n\
            Stalls;B;1;\"Good; \"\"plain\"\"\";-;;\r\n;;;Good;;Floor;50\r\n";
        let plan = plan(text);
        assert_eq!((plan.seats.len(), plan.places(), plan.rows.len(), plan.sections.len()), (3, 53, 2, 2));
        assert_eq!(plan.label(0), "Stalls A-1");
        assert_eq!(plan.seats.iter().map(|s| s.attributes).collect::<Vec<_>>(), [1, 2 | 8, 0]);
        assert_eq!(&*plan.categories[1].name, "Good; \"plain\"");
        assert_eq!(&*plan.seats[2].id, "Stalls-B-1");
        assert_eq!(plan.runs.len(), 2);
        assert_eq!((&*plan.areas[0].id, plan.areas[0].capacity), ("Floor", 50));
    }

    #[test]
    fn positions_accept_a_decimal_comma() {
        let seats = [(1, "10,5"), (2, "30,5"), (3, "50.5"), (4, "70,5"), (5, "150")];
        let lines = seats.map(|(n, x)| format!("S;1;{n};{x};20;A\n")).concat();
        let semicolons = plan(&format!("section;row;seat;x;y;category\n{lines}"));
        assert_eq!(semicolons.seats[0].at.x_milli, 10_500);
        assert_eq!(semicolons.runs.iter().map(|r| r.len).collect::<Vec<_>>(), [4, 1]);
        let lines = seats.map(|(n, x)| format!("S,1,{n}, \"{x}\" ,20,A\n")).concat();
        assert_eq!(plan(&format!("section,row,seat,x,y,category\n{lines}")).seats, semicolons.seats);
    }

    #[test]
    fn duplicate_labels_are_rejected_with_both_line_numbers() {
        let head = "section,row,seat,category,id,area,capacity\n";
        for (lines, line, other, label) in [
            ("Stalls,A,1,Best,100,,\nStalls,A,1,Best,101,,\n", 3, "line 2", "Stalls A-1"),
            ("Stalls,A,1,Best,,,\nStalls,B,1,Best,,,\nSTALLS,a, 1,Best,,,\n", 4, "line 2", "Stalls A-1"),
            (",,,Best,,Pit,40\nStalls,A,1,Best,,,\n,,,Best,,Pit,40\n", 4, "line 2", "Pit"),
        ] {
            let error = parse_error(&format!("{head}{lines}"));
            assert_eq!(error_line(&error), line);
            assert!(error.to_string().contains(other) && error.to_string().contains(label), "{error}");
        }
    }

    #[test]
    fn equivalent_names_keep_the_first_spelling() {
        let text = "section,row,seat,category\nParkett,A,1,Café\nParkett,A,2,cafe\u{301}\nPARKETT,a,3,Café\n Parkett ,A,4,CAFÉ\n";
        let (plan, warnings) = import_csv(text);
        assert_eq!((plan.sections.len(), plan.rows.len(), plan.categories.len(), plan.seats.len()), (1, 1, 1, 4));
        assert_eq!((&*plan.categories[0].name, plan.label(3)), ("Café", "Parkett A-4".to_owned()));
        assert_eq!(warnings.len(), 4);
        assert_eq!(warnings[1], "line 4, section: \"PARKETT\" is read as \"Parkett\"");
    }

    #[test]
    fn seats_and_rows_are_sorted_numerically() {
        let seat = |row: u32, n: u32| format!("S,{row},{n},A\n");
        let mut lines: Vec<String> = (1..=12).flat_map(|row| (1..=14).map(move |n| seat(row, n))).collect();
        lines.sort();
        let (hall, warnings) = import_csv(&format!("section,row,seat,category\n{}", lines.concat()));
        assert_eq!(hall.rows.iter().map(|r| &*r.label).collect::<Vec<_>>().join(" "), "1 2 3 4 5 6 7 8 9 10 11 12");
        let row: Vec<&str> = hall.seats[..14].iter().map(|s| &*s.number).collect();
        assert_eq!(row.join(" "), "1 2 3 4 5 6 7 8 9 10 11 12 13 14");
        assert_eq!((hall.runs.len(), warnings.len()), (12, 13));
        assert!(warnings.iter().any(|w| w.contains("S, row 12,")), "{warnings:?}");

        let odd_even = "section,row,seat,category\nS,1,1,A\nS,1,3,A\nS,1,5,A\nS,1,6,A\nS,1,4,A\nS,1,2,A\n";
        assert_eq!(numbers(&plan(odd_even)), "1 3 5 6 4 2");
        let placed = "section,row,seat,category,x,y\nS,1,1,A,0,0\nS,1,2,A,60,0\nS,1,3,A,20,0\nS,1,4,A,40,0\n";
        let (hall, warnings) = import_csv(placed);
        assert_eq!((numbers(&hall).as_str(), hall.runs.len(), warnings.len()), ("1 3 4 2", 1, 1));
    }

    #[test]
    fn spreadsheet_artefacts_are_tolerated() {
        for (text, seats, expected_warning) in [
            ("sep=;\nsection;row;seat;category\nS;A;1;B\n", 1, ""),
            ("section,row,seat,category,price\nS,A,1,B,45\n", 1, "\"price\""),
            ("section,row,seat,category,\nS,A,1,B,x\n", 1, "column 5 has no name"),
            ("section,row,seat,category\nS,A,1,B,,,\n", 1, ""),
            ("Saalplan 2026;;;\n;;;\nsection;row;seat;category\nS;A;1;B\n", 1, "line 1 comes before"),
            ("section;row;seat;category\nS;A;1;B\nS;A;2;B\n;;2;\n", 2, "line 4 looks like a total"),
            ("section;row;seat;x;y;category\nS;A;1;5;5;B\nTotal;;1;5;5;\n", 1, "line 3 looks like a total"),
            ("section;row;seat;category\nS;A;1;B\nS;;2;\n", 0, ""),
            ("section;row;seat;category;price\nS;A;1;B;4\n;;;;4\n", 1, "\"price\""),
            ("Bereich;Reihe;Platz;Kategorie\nS;A;1;B\n", 1, ""),
            ("section,row,seat,category\rS,A,1,B\rS,A,2,B\r", 2, ""),
        ] {
            if seats == 0 {
                assert_eq!(error_line(&parse_error(text)), 3);
                continue;
            }
            let (plan, warnings) = import_csv(text);
            assert_eq!(plan.seats.len(), seats, "{text}");
            let warned_as_expected =
                if expected_warning.is_empty() { warnings.is_empty() } else { warnings[0].contains(expected_warning) };
            assert!(warned_as_expected, "{text}: {warnings:?}");
        }
    }

    #[test]
    fn floats_and_thousands_separators_are_distinguished() {
        let floats = "section,row,seat,category,area,capacity\nP,1.0,1.0,B,,\nP,1.0,2.0,B,,\n,,,B,Steh,30.0\n";
        let plan = plan(floats);
        assert_eq!((plan.label(1), &*plan.seats[1].id, plan.places()), ("P 1-2".to_owned(), "P-1-2", 32));
        let points = "section;row;seat;x;y;category\nP;A;1;980;20;B\nP;A;2;1.000;20;B\nP;A;3;1.020;20;B\n";
        let (_, warnings) = import_csv(points);
        assert!(
            warnings[0].starts_with("line 3, x: 1.000 next to 980 is ambiguous and was read as 1:"),
            "{warnings:?}"
        );
        let (plan, warnings) = import_csv("category;area;capacity\nB;Floor;1.000\nB;Pit;980\n");
        assert_eq!((plan.places(), warnings.len()), (1_980, 1));
    }

    /// Regression test: 20,000 categories used to take 3 s.
    #[test]
    fn too_many_names_are_rejected_at_the_first_excess_line() {
        let lines = (0..20_000).map(|n| format!("S,A,{n},C{n}\n")).collect::<Vec<_>>().concat();
        let error = parse_error(&format!("section,row,seat,category\n{lines}"));
        assert!(matches!(error, Error::Invalid { location: Location::Line(202, "category"), .. }), "{error}");
        let lines = (0..20_000).map(|n| format!("S{n},A,1,C\n")).collect::<Vec<_>>().concat();
        assert_eq!(error_line(&parse_error(&format!("section,row,seat,category\n{lines}"))), 2_002);
    }

    #[test]
    fn errors_report_their_line() {
        let head = "section,row,seat,x,y,category,attributes,area,capacity\n";
        for (body, line, expected) in [
            ("S,A,1,,,A,,,\nS,A,2,,,,,,\n", 3, "category"),
            ("S,A,,,,A,,,\n", 2, "seat"),
            ("S,A,1,1,,A,,,\n", 2, "an x but no y"),
            ("S,A,1,1,1,A,,,\nS,A,2,,,A,,,\n", 3, "every seat"),
            ("S,A,1,one,1,A,,,\n", 2, "not a number"),
            ("S,A,1,1e300,1,A,,,\n", 2, "too far"),
            ("S,A,1,,,A,gold,,\n", 2, "attribute"),
            ("S,A,\"1,,,A,,,\n", 2, "not closed"),
            ("S,A,\"1\"x,,,A,,,\n", 2, "after a closing quote"),
            ("S,A,1,,,A,,,,,x\n", 2, "fields"),
            ("S,A,1,\"10,5,20,A,,,\n", 2, "not closed"),
            ("S,A,1,,,A,для колясок,,\n", 2, "\"для\" is not a known attribute"),
            ("S,A,1,,,A,♿,,\n", 2, "\"♿\" is not a known attribute"),
            (",,,,,A,,Floor,many\n", 2, "number of places"),
            (",,,,,,,Floor,5\n", 2, "category"),
            ("S,,1,,,A,,Floor,5\n", 2, "not both"),
            ("\"S\n2\",A,1,,,A,,,\nS,A,2,,,,,,\n", 4, "category"),
            (",,,,,A,,Floor,100001\n", 2, "more than"),
        ] {
            let error = parse_error(&format!("{head}{body}"));
            assert_eq!(error_line(&error), line, "{body}");
            assert!(error.to_string().contains(expected), "{body}: {error}");
        }
        for (text, expected) in [
            ("", "empty"),
            ("a,b\n", "Not recognised: \"a\", \"b\"."),
            ("section,section\n", "two columns"),
            ("section,row\n", "must name"),
        ] {
            assert!(parse_error(text).to_string().contains(expected), "{text}");
        }
    }

    #[test]
    fn an_oversized_plan_is_refused_before_its_end_is_read() {
        let text = format!("section,row,seat,category\n{}\"never closed", "A,1,1,P\n".repeat(RECORDS_MAX + 1));
        assert_eq!(parse(&text, "Hall").unwrap_err().to_string(), "line 100002: the plan has more than 100000 places");
    }

    #[test]
    fn blank_lines_are_counted_and_long_texts_are_not_quoted() {
        let text = format!("section,row,seat,category\n{}A,1,,P", ",,,\r\n\n \r".repeat(100_000));
        assert_eq!(parse(&text, "Hall").unwrap_err().to_string(), "line 300002, seat: a value is missing");
        for text in [",".repeat(1 << 20), "x".repeat(1 << 20)] {
            assert!(parse(&text, "Hall").unwrap_err().to_string().len() < 500);
        }
    }
}
