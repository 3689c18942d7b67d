//! Reads a seating plan from CSV, one line a seat or an area, into the open form. Whatever is wrong or odd is named by its line.
//! Deliberately not here: other tables; the bytes (`encoding`).
//!
//! One of the first lines names the columns, in any order: `section`, `row`, `seat`, `x`, `y`, `category`, `attributes`,
//! `area`, `capacity`, and `id` if seats have ids of their own (`header`). The table is gone through twice: how a
//! column's numbers are written is only known at its end (`numbers`).

pub(crate) mod header;
mod making;
mod records;

use std::borrow::Cow;

use self::header::{COLUMNS, Header, Table};
use self::making::Making;
pub(super) use self::making::{COLORS, rectangle};
use self::records::Records;
use super::form::Position;
use super::import;
use super::numbers::{Habit, count};
use super::told::{Odd, Spot, Warnings};
use crate::plans::import::ParsedPlan;
use crate::problem::Problem;

/// Columns that may have numbers with marks between thousands.
const NUMBERED: [&str; 5] = ["row", "seat", "x", "y", "capacity"];

fn refused(line: u32, column: &str, detail: &str) -> Problem {
    Spot::Line(line, COLUMNS.into_iter().find(|known| *known == column).unwrap_or_default()).refused(detail)
}

/// How the numbers of each column are written.
type Habits = [Habit; COLUMNS.len()];

/// A record under the names of its columns.
struct Line<'a> {
    number: u32,
    header: &'a Header,
    habits: &'a Habits,
    fields: &'a [Cow<'a, str>],
}

impl Line<'_> {
    fn raw(&self, at: usize) -> &str {
        let field = self.header.fields.get(at).copied().flatten().and_then(|field| self.fields.get(field));
        field.map_or("", |field| field.trim())
    }

    fn habit(&self, column: &str) -> (&str, Option<&Habit>) {
        let at = COLUMNS.iter().position(|c| *c == column).unwrap_or(COLUMNS.len());
        (self.raw(at), self.habits.get(at))
    }

    fn get(&self, column: &str) -> &str {
        let (text, habit) = self.habit(column);
        habit.map_or(text, |habit| habit.label(text))
    }

    fn must(&self, column: &str) -> Result<&str, Problem> {
        Some(self.get(column))
            .filter(|t| !t.is_empty())
            .ok_or_else(|| refused(self.number, column, "a value is missing"))
    }

    fn number(&self, column: &str) -> Result<Option<f64>, Problem> {
        let (text, habit) = self.habit(column);
        if text.is_empty() {
            return Ok(None);
        }
        let number = habit.and_then(|habit| habit.number(text));
        number.map(Some).ok_or_else(|| refused(self.number, column, &format!("{text:?} is not a number")))
    }

    /// Its position: both numbers or none.
    fn position(&self) -> Result<Option<Position>, Problem> {
        match (self.number("x")?, self.number("y")?) {
            (Some(x), Some(y)) => Ok(Some(Position { x, y })),
            (None, None) => Ok(None),
            (Some(_), None) => Err(refused(self.number, "y", "there is an x but no y")),
            (None, Some(_)) => Err(refused(self.number, "x", "there is a y but no x")),
        }
    }

    /// Its attributes, one word each, whatever is between them.
    fn attributes(&self) -> Vec<String> {
        let text = self.get("attributes").to_lowercase().replace("restricted view", "restricted_view");
        let words = text.split(|c: char| c.is_whitespace() || ",;/|+&".contains(c));
        // A dash says that there are none.
        words.filter(|word| !word.chars().all(|c| "-–—.".contains(c))).map(str::to_owned).collect()
    }
}

/// Warns of what is not read: lines above the header, and columns that it does not know.
fn unread(table: &Table, warnings: &mut Warnings) {
    for (line, text) in &table.titles {
        warnings.add(Odd::Unread, || format!("line {line} comes before the column names and was ignored: {text}"));
    }
    if !table.header.unknown.is_empty() {
        let names: Vec<_> = table.header.unknown.iter().take(20).map(|(_, name)| format!("{name:?}")).collect();
        warnings
            .add(Odd::Unread, || format!("these columns were not recognised and were ignored: {}", names.join(", ")));
    }
}

/// Goes through the table to learn how numbers are written, and warns of those that may mean two things.
fn habits(header: &Header, mut records: Records, warnings: &mut Warnings) -> Result<Habits, Problem> {
    let mut habits = Habits::default();
    let mut unnamed = None;
    while let Some((number, fields)) = records.next()? {
        for (habit, field) in habits.iter_mut().zip(header.fields) {
            if let Some(text) =
                field.and_then(|field| fields.get(field)).map(|text| text.trim()).filter(|t| !t.is_empty())
            {
                habit.see(number, text);
            }
        }
        unnamed = unnamed.or_else(|| {
            let mut others = header.unnamed.iter().map_while(|at| Some((at + 1, fields.get(*at)?.trim())));
            others.find(|(_, text)| !text.is_empty()).map(|(column, text)| (number, column, text.to_owned()))
        });
    }
    if let Some((line, column, text)) = unnamed {
        warnings.add(Odd::Unread, || {
            format!("line {line}: column {column} has no name, so what it contains was ignored: {text}")
        });
    }
    for (column, habit) in COLUMNS.iter().zip(&habits).filter(|(column, _)| NUMBERED.contains(column)) {
        if let Some((line, text, plain)) = habit.doubtful() {
            let read = match *column {
                "x" | "y" => habit.number(text).map_or_else(String::new, |number| number.to_string()),
                "capacity" => count(text).map_or_else(String::new, |number| number.to_string()),
                _ => format!("{text:?}"),
            };
            warnings.add(Odd::Number, || {
                format!("line {line}, {column}: {text} next to {plain} is ambiguous and was read as {read}: write thousands without a separator")
            });
        }
    }
    Ok(habits)
}

/// Reads a plan of this name; id, organization, venue and index are for the caller to set.
pub fn read(text: &str, name: &str) -> Result<(ParsedPlan, Vec<String>), Problem> {
    let table = header::open(text)?;
    let mut making = Making::new(name);
    unread(&table, &mut making.warnings);
    let habits = habits(&table.header, table.records.clone(), &mut making.warnings)?;
    let (header, mut records) = (&table.header, table.records);
    while let Some((number, fields)) = records.next()? {
        if fields.iter().skip(header.len).any(|field| !field.trim().is_empty()) {
            let hint = if table.delimiter == ',' { ". Put quotes around values that contain a comma" } else { "" };
            let detail =
                format!("this line has {} fields, but there are only {} column names{hint}", fields.len(), header.len);
            return Err(refused(number, "", &detail));
        }
        let line = Line { number, header, habits: &habits, fields: &fields };
        if making.is_total(&line) && matches!(records.clone().next(), Ok(None)) {
            making.warnings.add(Odd::Unread, || format!("line {number} looks like a total and was ignored"));
        } else if line.get("area").is_empty() {
            making.seat(&line)?;
        } else {
            making.area(&line)?;
        }
    }
    let (form, lines, warnings) = making.finish();
    import::build(form, &|pointer| lines.spot(pointer), warnings)
}
