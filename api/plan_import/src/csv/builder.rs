//! Builds a plan in the open format from parsed CSV lines: groups seats into sections and rows, and lays them out if
//! the file has no coordinates.

use booking::limits;
use search::names::key;

use super::header::COLUMNS;
use super::{Line, line_error};
use crate::diagnostics::{Location, WarningKind, Warnings};
use crate::names::{Interned, NameTable};
use crate::numbers::parse_count;
use crate::open_format::{Position, RawArea, RawCategory, RawPlan, RawRow, RawSeat, RawZone};
use crate::{Error, import, seat_order};

/// The distance between neighbouring seats in a file without coordinates, in plan units.
const SEAT_GAP: f64 = 20.0;
const ROW_GAP: f64 = 30.0;
const AREA_SIZE: (f64, f64) = (160.0, 60.0);
/// Default category colours, which remain distinguishable with red-green colour blindness.
pub(crate) const COLORS: [&str; 8] =
    ["#0072b2", "#e69f00", "#009e73", "#cc79a7", "#56b4e9", "#d55e00", "#8a6fdf", "#7f7f7f"];

/// A line whose normalised section name starts with one of these is a total, not a place.
const TOTAL_PREFIXES: [&str; 6] = ["total", "sum", "gesamt", "insgesamt", "toplam", "итого"];

/// Maps seats and areas back to their CSV line numbers.
#[derive(Default)]
pub(super) struct SourceLines {
    /// The line of each seat, by section and row.
    seats: Vec<Vec<Vec<u32>>>,
    /// The line of each area, by section.
    areas: Vec<Vec<u32>>,
}

/// Accumulates a plan and the source line of each seat and area.
#[derive(Default)]
pub(super) struct CsvPlanBuilder {
    raw: RawPlan,
    sections: NameTable,
    /// The row labels of each section.
    rows: Vec<NameTable>,
    categories: NameTable,
    lines: SourceLines,
    /// Whether the seats have coordinates. `None` until the first seat.
    has_positions: Option<bool>,
    seats: u64,
    places: u64,
    pub(super) warnings: Warnings,
}

impl CsvPlanBuilder {
    pub(super) fn new(name: &str) -> Self {
        Self { raw: RawPlan { name: name.into(), ..RawPlan::default() }, ..Self::default() }
    }

    /// Interns a name in the table chosen by `select`. A variant spelling counts as the same name and adds a warning.
    fn intern(
        &mut self,
        select: impl Fn(&mut Self) -> Option<&mut NameTable>,
        line: u32,
        column: &str,
        name: &str,
    ) -> Interned {
        let Some(names) = select(self) else { return Interned::New(0) };
        let interned = names.intern(name);
        if let Interned::Respelled(number) = interned {
            let first = names.first(number).to_owned();
            self.warnings.add(WarningKind::Name, || format!("line {line}, {column}: {name:?} is read as {first:?}"));
        }
        interned
    }

    fn section(&mut self, line: u32, column: &str, name: &str) -> Result<usize, Error> {
        let interned = self.intern(|builder| Some(&mut builder.sections), line, column, name);
        if let Interned::New(number) = interned {
            if number >= limits::PLAN_SECTIONS_MAX {
                return Err(line_error(line, column, &format!("the plan has more than {number} sections")));
            }
            self.raw.zones.push(RawZone { name: name.into(), zone_id: name.into(), ..RawZone::default() });
            self.rows.push(NameTable::default());
            self.lines.seats.push(Vec::new());
            self.lines.areas.push(Vec::new());
        }
        Ok(interned.number())
    }

    /// Adds a category if it is new, and returns the spelling with which the category first appeared in the file.
    fn category(&mut self, line: u32, name: &str) -> Result<&str, Error> {
        let interned = self.intern(|builder| Some(&mut builder.categories), line, "category", name);
        if let Interned::New(number) = interned {
            if number >= limits::PLAN_CATEGORIES_MAX {
                return Err(line_error(line, "category", &import::too_many_categories()));
            }
            // Every seat gets a copy of the name, however short its own spelling is.
            if let Some(detail) = import::too_long(name, limits::LABEL_CHARS_MAX) {
                return Err(line_error(line, "category", &detail));
            }
            let color = COLORS.get(number % COLORS.len()).copied().unwrap_or_default();
            let category = RawCategory { name: name.into(), color: color.into(), ..RawCategory::default() };
            self.raw.categories.push(category);
        }
        Ok(self.categories.first(interned.number()))
    }

    /// Adds a line's places to the total, and fails as soon as the limit is exceeded.
    fn add_places(&mut self, line: u32, places: u64) -> Result<(), Error> {
        self.places += places;
        if self.places > u64::from(limits::PLAN_PLACES_MAX) {
            return Err(line_error(line, "", &format!("the plan has more than {} places", limits::PLAN_PLACES_MAX)));
        }
        Ok(())
    }

    pub(super) fn add_seat(&mut self, line: &Line) -> Result<(), Error> {
        self.add_places(line.number, 1)?;
        self.seats += 1;
        let (section, label, category) = (line.require("section")?, line.require("row")?, line.require("category")?);
        let seat_number = line.require("seat")?.into();
        if !line.get("capacity").is_empty() {
            return Err(line_error(line.number, "capacity", "only areas can have a capacity"));
        }
        let at = line.position()?;
        if *self.has_positions.get_or_insert(at.is_some()) != at.is_some() {
            return Err(line_error(line.number, "x", "give x and y for every seat, or for none"));
        }
        let category = self.category(line.number, category)?.into();
        let z = self.section(line.number, "section", section)?;
        let row = self.intern(|builder| builder.rows.get_mut(z), line.number, "row", label);
        let (Some(zone), Some(lines)) = (self.raw.zones.get_mut(z), self.lines.seats.get_mut(z)) else {
            return Ok(());
        };
        if let Interned::New(_) = row {
            zone.rows.push(RawRow { row_number: label.into(), ..RawRow::default() });
            lines.push(Vec::new());
        }
        let r = row.number();
        let (Some(row), Some(lines)) = (zone.rows.get_mut(r), lines.get_mut(r)) else { return Ok(()) };
        row.seats.push(RawSeat {
            seat_guid: line.get("id").into(),
            seat_number,
            position: at.unwrap_or_default(),
            category,
            attributes: line.attributes(),
            ..RawSeat::default()
        });
        lines.push(line.number);
        Ok(())
    }

    pub(super) fn add_area(&mut self, line: &Line) -> Result<(), Error> {
        let name = line.require("area")?;
        for column in ["row", "seat", "attributes"] {
            if !line.get(column).is_empty() {
                return Err(line_error(line.number, column, "a line describes a seat or an area, not both"));
            }
        }
        let text = line.require("capacity")?;
        let capacity = parse_count(text).ok_or_else(|| {
            line_error(line.number, "capacity", &format!("expected the number of places, not {text:?}"))
        })?;
        self.add_places(line.number, u64::from(capacity))?;
        let category = match line.get("category") {
            "" => String::new(),
            category => self.category(line.number, category)?.to_owned(),
        };
        let section = match line.get("section") {
            "" => self.section(line.number, "area", name)?,
            section => self.section(line.number, "section", section)?,
        };
        let zone = self.raw.zones.get_mut(section).zip(self.lines.areas.get_mut(section));
        let Some((zone, lines)) = zone else { return Ok(()) };
        let mut area = rectangle(name, capacity, &category);
        area.area_id = if line.get("id").is_empty() { name.into() } else { line.get("id").into() };
        // NaN marks an area that `lay_out` still has to position.
        area.position = line.position()?.unwrap_or(Position { x: f64::NAN, y: f64::NAN });
        zone.areas.push(area);
        lines.push(line.number);
        Ok(())
    }

    /// Whether a line looks like a spreadsheet's total row. Such a line names no place, and it is labelled as a total,
    /// contains the number of places, or has values only in ignored columns.
    pub(super) fn is_total(&self, line: &Line) -> bool {
        let is_given = |column: &&str| !line.get(column).is_empty();
        if ["row", "category", "area", "id", "attributes"].iter().any(is_given) {
            return false;
        }
        let section = key(line.get("section"));
        if TOTAL_PREFIXES.iter().any(|total| section.starts_with(total)) {
            return true;
        }
        if ["x", "y"].iter().any(is_given) {
            return false;
        }
        let is_place_count = |text: &str| {
            let number = parse_count(text).map(u64::from);
            number.is_some_and(|number| number == self.places || number == self.seats)
        };
        let values = ["section", "seat", "capacity"].map(|column| line.get(column));
        values.iter().all(|text| text.is_empty()) || values.iter().any(|text| is_place_count(text))
    }

    /// Sorts rows and seats by their numbers, for files without coordinates.
    fn sort_by_numbers(&mut self) {
        let zones = self.raw.zones.iter_mut().zip(&mut self.lines.seats);
        for (zone, lines) in zones {
            let labels: Vec<&str> = zone.rows.iter().map(|row| row.row_number.0.as_str()).collect();
            if let Some(order) = seat_order::undo_text_sort(&labels) {
                let (name, line) =
                    (&zone.name.0, lines.first().and_then(|row| row.first()).copied().unwrap_or_default());
                self.warnings.add(WarningKind::Order, || {
                    format!(
                        "line {line}: the rows of {name} were sorted as text, and are now in the order of their numbers"
                    )
                });
                seat_order::permute(&mut zone.rows, &order);
                seat_order::permute(lines, &order);
            }
            for (row, lines) in zone.rows.iter_mut().zip(lines) {
                let numbers: Vec<&str> = row.seats.iter().map(|seat| seat.seat_number.0.as_str()).collect();
                let Some((order, basis)) = seat_order::physical_order(&numbers, &[]) else { continue };
                let mut ordered = numbers.clone();
                seat_order::permute(&mut ordered, &order);
                let warning = seat_order::reorder_warning(&zone.name.0, &row.row_number.0, &numbers, &ordered, basis);
                let line = lines.first().copied().unwrap_or_default();
                self.warnings.add(WarningKind::Order, || format!("line {line}: {warning}"));
                seat_order::permute(&mut row.seats, &order);
                seat_order::permute(lines, &order);
            }
        }
    }

    /// Positions the seats and areas that have no coordinates, and returns the plan, its line numbers and the warnings.
    pub(super) fn finish(mut self) -> (RawPlan, SourceLines, Warnings) {
        self.lay_out();
        (self.raw, self.lines, self.warnings)
    }

    /// Positions everything that has no coordinates: rows one below the other, section by section, and then the areas.
    fn lay_out(&mut self) {
        if self.has_positions == Some(false) {
            self.sort_by_numbers();
        }
        let mut y = ROW_GAP;
        let mut lowest = 0.0_f64;
        for zone in &mut self.raw.zones {
            for row in &mut zone.rows {
                let mut x = SEAT_GAP;
                for seat in &mut row.seats {
                    if self.has_positions == Some(false) {
                        seat.position = Position { x, y };
                    }
                    lowest = lowest.max(seat.position.y);
                    x += SEAT_GAP;
                }
                y += ROW_GAP;
            }
            if !zone.rows.is_empty() {
                y += ROW_GAP;
            }
        }
        for area in self.raw.zones.iter_mut().flat_map(|z| &mut z.areas).filter(|a| a.position.x.is_nan()) {
            area.position = Position { x: SEAT_GAP, y: lowest + ROW_GAP };
            lowest += AREA_SIZE.1 + ROW_GAP;
        }
    }
}

impl SourceLines {
    /// The CSV line and column for a JSON pointer into the plan.
    pub(super) fn locate(&self, pointer: &str) -> Location {
        let parts: Vec<&str> = pointer.split('/').skip(1).collect();
        let number = |at: usize| parts.get(at).and_then(|part| part.parse::<usize>().ok());
        let zone = number(1).unwrap_or_default();
        let line = match parts.get(2) {
            Some(&"rows") => {
                let row = self.seats.get(zone).and_then(|rows| rows.get(number(3)?));
                row.and_then(|row| row.get(number(5).unwrap_or_default()))
            }
            Some(&"areas") => self.areas.get(zone).and_then(|areas| areas.get(number(3)?)),
            // A section is located at its first seat or area.
            _ if parts.first() == Some(&"zones") => {
                let seats = self.seats.get(zone).into_iter().flatten().flatten();
                seats.chain(self.areas.get(zone).into_iter().flatten()).min()
            }
            _ => None,
        };
        let column = match (parts.get(2), parts.iter().rev().find(|part| part.parse::<usize>().is_err())) {
            (_, Some(&"seat_number")) => "seat",
            (_, Some(&"row_number")) => "row",
            (_, Some(&("seat_guid" | "area_id"))) => "id",
            (_, Some(&"position")) => "x",
            (Some(&"areas"), Some(&"name")) => "area",
            (_, Some(&("name" | "zone_id"))) => "section",
            (_, Some(last)) => COLUMNS.into_iter().find(|column| column == last).unwrap_or_default(),
            (_, None) => "",
        };
        line.map_or_else(|| Location::Pointer(String::new()), |line| Location::Line(*line, column))
    }
}

/// A rectangular area of the default size.
pub(crate) fn rectangle(name: &str, capacity: u32, category: &str) -> RawArea {
    let mut area = RawArea { name: name.into(), capacity, category: category.into(), ..RawArea::default() };
    area.extra.insert("shape".to_owned(), "rectangle".into());
    area.extra.insert("rectangle".to_owned(), serde_json::json!({ "width": AREA_SIZE.0, "height": AREA_SIZE.1 }));
    area
}
