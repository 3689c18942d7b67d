//! Generates the plan of a simple hall: blocks of straight or curved rows, with aisles, numbering schemes and
//! categories by row. Irregular plans must be drawn or imported from CSV instead.

use std::collections::BTreeSet;

use booking::catalogue::plans::{Plan, attribute};
use booking::ids::{OrganizationId, PlanId, VenueId};
use booking::limits;
use serde::Deserialize;
use utoipa::ToSchema;

use crate::Error;
use crate::csv::{COLORS, rectangle};
use crate::diagnostics::{Location, Warnings};
use crate::import::{self, ParsedPlan};
use crate::names::{Interned, NameTable};
use crate::open_format::{Position, RawCategory, RawPlan, RawRow, RawSeat, RawZone};

const BLOCKS_MAX: usize = 200;
/// The most rows in a block.
const ROWS_MAX: u32 = 500;
const SEATS_MAX: u32 = 500;
/// The margin around the plan and between automatically positioned blocks, in plan units.
const MARGIN: f64 = 60.0;
/// The letters for row labels. I and O are left out because they look like digits.
const LETTERS: &[u8; 24] = b"ABCDEFGHJKLMNPQRSTUVWXYZ";

/// `letters` (A to Z without I and O, then AA, AB …) or `numbers`.
#[derive(Debug, Clone, Copy, Default, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum RowLabels {
    #[default]
    Letters,
    Numbers,
}

/// How seats are numbered, seen facing the stage. `plain`: 1 2 3 4 5 6. `right_to_left`: 6 5 4 3 2 1. `odd_even`: from
/// both ends inwards, 1 3 5 6 4 2. `centre_out`: from the middle outwards, 5 3 1 2 4 6.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Numbering {
    #[default]
    Plain,
    RightToLeft,
    OddEven,
    CentreOut,
}

/// Seats per row: one number for all rows, or one for each row from the front.
#[derive(Debug, Clone, Deserialize, ToSchema)]
#[serde(untagged)]
enum SeatsOfRows {
    All(u32),
    Each(Vec<u32>),
}

/// The category for a range of rows.
#[derive(Debug, Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct RowsBody {
    category: String,
    /// `#rrggbb`; chosen automatically by default.
    #[serde(default)]
    color: Option<String>,
    /// Label of the first row; by default the block's first.
    #[serde(default)]
    from: Option<String>,
    /// Label of the last row; by default the block's last.
    #[serde(default)]
    to: Option<String>,
}

/// Attributes for some seats.
#[derive(Debug, Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct SpecialBody {
    row: String,
    seats: Vec<String>,
    /// `wheelchair`, `companion`, `restricted_view` or `aisle`.
    attributes: Vec<String>,
}

#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct PointBody {
    x: f64,
    y: f64,
}

#[derive(Debug, Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GeneratedRows)]
struct BlockBody {
    #[schema(min_length = 1, max_length = 64)]
    name: String,
    #[schema(minimum = 1, maximum = 500)]
    rows: u32,
    seats: SeatsOfRows,
    #[serde(default)]
    row_labels: RowLabels,
    /// Which label the front row gets: 1 for `A` or `1`, 2 for `B` or `2`, and so on.
    #[serde(default = "one")]
    #[schema(minimum = 1)]
    first_row: u32,
    #[serde(default)]
    numbering: Numbering,
    #[serde(default = "one")]
    first_number: u32,
    /// Seats, counted from the left, that have an aisle after them.
    #[serde(default)]
    aisles: Vec<u32>,
    /// How far the front row curves around the stage, in degrees; 0 for straight rows.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 180)]
    curve_degrees: f64,
    /// Distance between seats, in the plan's unit.
    #[serde(default = "seat_gap")]
    #[schema(minimum = 1, maximum = 1000)]
    seat_gap: f64,
    #[serde(default = "row_gap")]
    #[schema(minimum = 1, maximum = 1000)]
    row_gap: f64,
    #[serde(default = "aisle_width")]
    #[schema(minimum = 0, maximum = 1000)]
    aisle_width: f64,
    /// Centre of the front row; by default below the previous block.
    #[serde(default)]
    position: Option<PointBody>,
    /// Each row gets the category of the first range that includes the row.
    categories: Vec<RowsBody>,
    #[serde(default)]
    special: Vec<SpecialBody>,
}

/// An area of unnumbered places, such as standing room.
#[derive(Debug, Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GeneratedArea)]
pub struct AreaBody {
    #[schema(min_length = 1, max_length = 64)]
    name: String,
    #[schema(minimum = 1, maximum = 100_000)]
    capacity: u32,
    /// By default the name of the area.
    #[serde(default)]
    category: Option<String>,
    /// `#rrggbb`; chosen automatically by default.
    #[serde(default)]
    color: Option<String>,
}

/// A simple hall with the stage at the top.
#[derive(Debug, Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = GeneratedPlan)]
pub struct HallBody {
    #[schema(min_length = 1, max_length = 200)]
    name: String,
    #[serde(default)]
    sections: Vec<BlockBody>,
    #[serde(default)]
    areas: Vec<AreaBody>,
}

const fn one() -> u32 {
    1
}
const fn seat_gap() -> f64 {
    20.0
}
const fn row_gap() -> f64 {
    30.0
}
const fn aisle_width() -> f64 {
    30.0
}

/// The label of row `n`, counting from 1.
fn row_label(labels: RowLabels, n: u32) -> String {
    match labels {
        RowLabels::Numbers => n.to_string(),
        RowLabels::Letters => {
            let (mut n, mut letters) = (n, Vec::new());
            while n > 0 {
                let digit = (n - 1) % LETTERS.len() as u32;
                letters.push(LETTERS.get(digit as usize).copied().unwrap_or(b'A'));
                n = (n - 1) / LETTERS.len() as u32;
            }
            letters.reverse();
            String::from_utf8(letters).unwrap_or_default()
        }
    }
}

/// The number, counting from 1, of the seat at the zero-based `index` from the left in a row of `row_len` seats.
fn seat_number(numbering: Numbering, index: u32, row_len: u32) -> u32 {
    // The left half has the odd numbers, and gets the extra seat if the row's length is odd.
    let left = row_len.div_ceil(2);
    match numbering {
        Numbering::Plain => index + 1,
        Numbering::RightToLeft => row_len - index,
        Numbering::OddEven if index < left => 2 * index + 1,
        Numbering::OddEven => 2 * (row_len - index),
        Numbering::CentreOut if index < left => 2 * (left - index) - 1,
        Numbering::CentreOut => 2 * (index - left + 1),
    }
}

fn error_at(pointer: &str, detail: &str) -> Error {
    Location::Pointer(pointer.to_owned()).error(detail)
}

/// Accumulates the generated plan in the open format.
#[derive(Default)]
struct HallBuilder {
    raw: RawPlan,
    categories: NameTable,
    places: u64,
}

impl HallBuilder {
    fn add_category(&mut self, name: &str, color: Option<&str>) {
        let Interned::New(_) = self.categories.intern(name) else { return };
        let chosen = COLORS.get(self.raw.categories.len() % COLORS.len()).copied().unwrap_or_default();
        let color = color.unwrap_or(chosen).into();
        self.raw.categories.push(RawCategory { name: name.into(), color, ..RawCategory::default() });
    }

    fn add_places(&mut self, pointer: &str, places: u64) -> Result<(), Error> {
        self.places += places;
        if self.places > u64::from(limits::PLAN_PLACES_MAX) {
            return Err(error_at(pointer, &format!("the plan has more than {} places", limits::PLAN_PLACES_MAX)));
        }
        Ok(())
    }

    /// Adds a block with the centre of its front row at `at`. Returns the largest y of its seats.
    fn add_block(&mut self, block: &BlockBody, at: Position, pointer: &str) -> Result<f64, Error> {
        let seats = validate_block(block, pointer)?;
        self.add_places(pointer, seats.iter().map(|n| u64::from(*n)).sum())?;
        let labels: Vec<String> =
            (0..block.rows).map(|r| row_label(block.row_labels, block.first_row.saturating_add(r))).collect();
        let categories = self.categories(block, &labels, pointer)?;
        let width = |n: u32| {
            let aisles = block.aisles.iter().filter(|a| **a < n).count();
            f64::from(n.saturating_sub(1)) * block.seat_gap + f64::from(aisles as u32) * block.aisle_width
        };
        let widest = seats.iter().map(|n| width(*n)).fold(0.0, f64::max);
        let bend = block.curve_degrees.to_radians();
        let radius = (bend > 0.0).then(|| (widest / bend).max(block.seat_gap));
        let mut zone = RawZone { name: block.name.as_str().into(), ..RawZone::default() };
        let mut lowest = at.y;
        for (((r, n), label), category) in (0_u32..).zip(&seats).zip(&labels).zip(&categories) {
            let mut row = RawRow { row_number: label.as_str().into(), ..RawRow::default() };
            let mut along = -width(*n) / 2.0;
            for s in 0..*n {
                let down = f64::from(r) * block.row_gap;
                let (x, y) = match radius {
                    None => (along, down),
                    Some(front) => {
                        let radius = front + down;
                        let angle = along / radius;
                        (radius * angle.sin(), radius * angle.cos() - front)
                    }
                };
                let number = seat_number(block.numbering, s, *n) + block.first_number - 1;
                let aisle = block.aisles.iter().any(|a| (*a == s + 1 && s + 1 < *n) || (*a == s && s > 0));
                row.seats.push(RawSeat {
                    seat_number: number.to_string().as_str().into(),
                    position: Position { x: at.x + x, y: at.y + y },
                    category: category.as_str().into(),
                    attributes: if aisle { vec!["aisle".to_owned()] } else { Vec::new() },
                    ..RawSeat::default()
                });
                lowest = lowest.max(at.y + y);
                along += block.seat_gap;
                // Split the row at an aisle, so that seats on opposite sides are not neighbours.
                if s + 1 < *n && block.aisles.contains(&(s + 1)) {
                    along += block.aisle_width;
                    let rest = RawRow { row_number: label.as_str().into(), ..RawRow::default() };
                    zone.rows.push(std::mem::replace(&mut row, rest));
                }
            }
            zone.rows.push(row);
        }
        apply_special_seats(block, &mut zone, pointer)?;
        self.raw.zones.push(zone);
        Ok(lowest)
    }

    /// The category of each row. Also adds new categories to the plan, and fails if a row has none.
    fn categories(&mut self, block: &BlockBody, labels: &[String], pointer: &str) -> Result<Vec<String>, Error> {
        let mut row_categories = vec![None; labels.len()];
        for (c, range) in block.categories.iter().enumerate() {
            let at = |label: &Option<String>, field: &str, default: usize| match label {
                None => Ok(default),
                Some(label) => labels.iter().position(|l| l == label).ok_or_else(|| {
                    let detail = format!(
                        "the block has no row {label}: its rows are {} to {}",
                        labels.first().map_or("", |l| l),
                        labels.last().map_or("", |l| l)
                    );
                    error_at(&format!("{pointer}/categories/{c}/{field}"), &detail)
                }),
            };
            let (from, to) = (at(&range.from, "from", 0)?, at(&range.to, "to", labels.len().saturating_sub(1))?);
            if from > to {
                return Err(error_at(&format!("{pointer}/categories/{c}"), "the last row comes before the first"));
            }
            // Every seat gets a copy of the name.
            let category = range.category.trim();
            if let Some(detail) = import::too_long(category, limits::LABEL_CHARS_MAX) {
                return Err(error_at(&format!("{pointer}/categories/{c}/category"), &detail));
            }
            self.add_category(category, range.color.as_deref());
            for slot in row_categories.iter_mut().take(to + 1).skip(from).filter(|slot| slot.is_none()) {
                *slot = Some(category.to_owned());
            }
        }
        let missing = row_categories.iter().position(Option::is_none).and_then(|r| labels.get(r));
        if let Some(label) = missing {
            return Err(error_at(&format!("{pointer}/categories"), &format!("row {label} has no category")));
        }
        Ok(row_categories.into_iter().flatten().collect())
    }

    /// Shifts everything inside the margins, and sets the plan's size and the stage's position.
    fn fit_to_frame(&mut self) {
        let seats = || self.raw.zones.iter().flat_map(|z| &z.rows).flat_map(|r| &r.seats).map(|s| s.position);
        let areas = || self.raw.zones.iter().flat_map(|z| &z.areas).map(|a| a.position);
        let minimum = |coordinate: fn(&Position) -> f64| {
            seats().chain(areas()).map(|p| coordinate(&p)).fold(f64::INFINITY, f64::min)
        };
        let (dx, dy) = (MARGIN - minimum(|p| p.x), MARGIN - minimum(|p| p.y));
        let shift = |p: &mut Position| {
            // Two decimals are precise enough for display and keep the export readable.
            p.x = ((p.x + dx) * 100.0).round() / 100.0;
            p.y = ((p.y + dy) * 100.0).round() / 100.0;
        };
        for zone in &mut self.raw.zones {
            zone.rows.iter_mut().flat_map(|r| &mut r.seats).for_each(|s| shift(&mut s.position));
            zone.areas.iter_mut().for_each(|a| shift(&mut a.position));
        }
        let seats =
            self.raw.zones.iter().flat_map(|z| &z.rows).flat_map(|r| &r.seats).map(|s| (s.position.x, s.position.y));
        let areas = self.raw.zones.iter().flat_map(|z| &z.areas).map(|a| (a.position.x + 160.0, a.position.y + 60.0));
        let (width, height) =
            seats.chain(areas).fold((0.0_f64, 0.0_f64), |(w, h), (x, y)| (w.max(x + MARGIN), h.max(y + MARGIN)));
        (self.raw.size.width, self.raw.size.height) = (width.ceil(), height.ceil());
        self.raw.focal_point = Some(Position { x: (width / 2.0).round(), y: 0.0 });
    }
}

/// Checks a block's counts and distances against their limits. Returns the number of seats in each row.
fn validate_block(block: &BlockBody, pointer: &str) -> Result<Vec<u32>, Error> {
    let invalid = |field: &str, detail: &str| Err(error_at(&format!("{pointer}/{field}"), detail));
    if !(1..=ROWS_MAX).contains(&block.rows) {
        return invalid("rows", "expected 1 to 500");
    }
    let seats = match &block.seats {
        SeatsOfRows::All(n) => vec![*n; block.rows as usize],
        SeatsOfRows::Each(each) if each.len() == block.rows as usize => each.clone(),
        SeatsOfRows::Each(_) => return invalid("seats", "expected one number for each row"),
    };
    if seats.iter().any(|n| !(1..=SEATS_MAX).contains(n)) {
        return invalid("seats", "expected 1 to 500 in each row");
    }
    if !(1..=10_000).contains(&block.first_row) {
        return invalid("first_row", "expected 1 to 10000");
    }
    if !(1..=100_000).contains(&block.first_number) {
        return invalid("first_number", "expected 1 to 100000");
    }
    if block.aisles.len() > 50 || block.aisles.contains(&0) {
        return invalid("aisles", "expected at most 50 seat numbers, from 1");
    }
    if block.aisles.is_sorted_by(|a, b| a < b) {
        let numbers = [
            ("curve_degrees", block.curve_degrees, 0.0, 180.0),
            ("seat_gap", block.seat_gap, 1.0, 1_000.0),
            ("row_gap", block.row_gap, 1.0, 1_000.0),
            ("aisle_width", block.aisle_width, 0.0, 1_000.0),
        ];
        for (field, value, min, max) in numbers {
            if !(min..=max).contains(&value) {
                return invalid(field, &format!("expected {min} to {max}"));
            }
        }
        return Ok(seats);
    }
    invalid("aisles", "expected numbers in ascending order, without repeats")
}

fn apply_special_seats(block: &BlockBody, zone: &mut RawZone, pointer: &str) -> Result<(), Error> {
    for (i, special) in block.special.iter().enumerate() {
        if !zone.rows.iter().any(|r| r.row_number.0 == special.row) {
            let detail = format!("the block has no row {}", special.row);
            return Err(error_at(&format!("{pointer}/special/{i}/row"), &detail));
        }
        let is_known = |attribute: &String| attribute::NAMES.iter().any(|(_, name)| name == attribute);
        if let Some(a) = special.attributes.iter().position(|attribute| !is_known(attribute)) {
            return Err(error_at(&format!("{pointer}/special/{i}/attributes/{a}"), "unknown attribute"));
        }
        let attributes: BTreeSet<&String> = special.attributes.iter().collect();
        for (s, number) in special.seats.iter().enumerate() {
            let row_parts = zone.rows.iter_mut().filter(|r| r.row_number.0 == special.row);
            let seat = row_parts.flat_map(|r| &mut r.seats).find(|seat| seat.seat_number.0 == *number);
            let seat = seat.ok_or_else(|| {
                let detail = format!("row {} has no seat {number}", special.row);
                error_at(&format!("{pointer}/special/{i}/seats/{s}"), &detail)
            })?;
            for &attribute in &attributes {
                if !seat.attributes.contains(attribute) {
                    seat.attributes.push(attribute.clone());
                }
            }
        }
    }
    Ok(())
}

/// Generates the plan of a hall. The caller assigns its id, organization and venue.
pub fn build(hall: &HallBody) -> Result<(ParsedPlan, Vec<String>), Error> {
    if hall.sections.len() > BLOCKS_MAX || hall.areas.len() > limits::PLAN_AREAS_MAX {
        return Err(error_at("", &format!("at most {BLOCKS_MAX} sections and {} areas", limits::PLAN_AREAS_MAX)));
    }
    if hall.sections.is_empty() && hall.areas.is_empty() {
        return Err(error_at("/sections", "the plan has nothing to sell: add sections or areas"));
    }
    let mut builder = HallBuilder {
        raw: RawPlan { name: hall.name.as_str().into(), ..RawPlan::default() },
        ..HallBuilder::default()
    };
    let mut below = 0.0;
    for (i, block) in hall.sections.iter().enumerate() {
        let at = block.position.map_or(Position { x: 0.0, y: below }, |p| Position { x: p.x, y: p.y });
        let lowest = builder.add_block(block, at, &format!("/sections/{i}"))?;
        below = f64::max(below, lowest + MARGIN);
    }
    for (i, area) in hall.areas.iter().enumerate() {
        builder.add_places(&format!("/areas/{i}/capacity"), u64::from(area.capacity))?;
        if area.capacity == 0 {
            return Err(error_at(&format!("/areas/{i}/capacity"), "expected at least 1"));
        }
        let category = area.category.as_deref().unwrap_or(&area.name);
        builder.add_category(category, area.color.as_deref());
        let mut raw_area = rectangle(&area.name, area.capacity, category);
        raw_area.area_id = area.name.as_str().into();
        raw_area.position = Position { x: -80.0, y: below };
        below += 60.0 + MARGIN;
        let zone = RawZone { name: area.name.as_str().into(), areas: vec![raw_area], ..RawZone::default() };
        builder.raw.zones.push(zone);
    }
    builder.fit_to_frame();
    // Map errors back to the request: there is one zone for each section, followed by one for each area.
    let locate = |pointer: &str| {
        let zone = pointer.strip_prefix("/zones/").and_then(|rest| rest.split('/').next()?.parse::<usize>().ok());
        Location::Pointer(zone.map_or_else(String::new, |zone| match zone.checked_sub(hall.sections.len()) {
            None => format!("/sections/{zone}"),
            Some(area) => format!("/areas/{area}"),
        }))
    };
    import::build(builder.raw, &locate, Warnings::default())
}

/// The plan for a showtime that has only areas. The same areas always give the same plan.
pub fn plan_from_areas(
    areas: &[AreaBody],
    organization: OrganizationId,
    venue: VenueId,
    id: PlanId,
) -> Result<Plan, Error> {
    if areas.len() > limits::PLAN_AREAS_MAX {
        return Err(error_at("/areas", &format!("at most {} areas", limits::PLAN_AREAS_MAX)));
    }
    let name = name_from_areas(areas.iter().map(|area| (&*area.name, area.capacity)));
    plan_from_hall(&HallBody { name, sections: Vec::new(), areas: areas.to_vec() }, organization, venue, id)
}

pub(crate) fn name_from_areas<'a>(areas: impl Iterator<Item = (&'a str, u32)>) -> String {
    let descriptions: Vec<String> = areas.map(|(name, capacity)| format!("{name} {capacity}")).collect();
    descriptions.join(", ").chars().take(limits::NAME_CHARS_MAX).collect()
}

/// Generates the plan of a hall and assigns its ids. Fails if `booking` would reject the plan.
pub fn plan_from_hall(
    hall: &HallBody,
    organization: OrganizationId,
    venue: VenueId,
    id: PlanId,
) -> Result<Plan, Error> {
    let (plan, _) = build(hall)?;
    let plan = plan.assign(id, organization, venue);
    match plan.defect() {
        Some(defect) => Err(Error::Defect(defect)),
        None => Ok(plan),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::import::assigned;

    fn try_generate(body: Value) -> Result<Plan, Error> {
        let hall: HallBody = serde_json::from_value(body).unwrap();
        let (plan, warnings) = assigned(build(&hall)?);
        assert_eq!(warnings, Vec::<String>::new());
        assert_eq!(plan.defect(), None);
        Ok(plan)
    }

    fn plan(body: Value) -> Plan {
        try_generate(body).unwrap()
    }

    #[test]
    fn seat_numbers_follow_the_numbering_scheme() {
        let row =
            |scheme, seat_count| (0..seat_count).map(|at| seat_number(scheme, at, seat_count)).collect::<Vec<_>>();
        assert_eq!(row(Numbering::Plain, 5), [1, 2, 3, 4, 5]);
        assert_eq!(row(Numbering::RightToLeft, 5), [5, 4, 3, 2, 1]);
        assert_eq!(row(Numbering::OddEven, 6), [1, 3, 5, 6, 4, 2]);
        assert_eq!(row(Numbering::OddEven, 5), [1, 3, 5, 4, 2]);
        assert_eq!(row(Numbering::CentreOut, 6), [5, 3, 1, 2, 4, 6]);
        assert_eq!(row(Numbering::CentreOut, 5), [5, 3, 1, 2, 4]);
        for scheme in [Numbering::Plain, Numbering::RightToLeft, Numbering::OddEven, Numbering::CentreOut] {
            for seat_count in 1..40 {
                let mut numbers = row(scheme, seat_count);
                numbers.sort_unstable();
                assert_eq!(numbers, (1..=seat_count).collect::<Vec<_>>(), "{scheme:?} of {seat_count}");
            }
        }
    }

    #[test]
    fn row_letters_skip_i_and_o_and_continue_after_z() {
        let label = |n| row_label(RowLabels::Letters, n);
        assert_eq!([1, 8, 9, 14, 24, 25, 26, 48, 49].map(label), ["A", "H", "J", "P", "Z", "AA", "AB", "AZ", "BA"]);
        assert_eq!(row_label(RowLabels::Numbers, 30), "30");
    }

    #[test]
    fn generates_sections_aisles_and_areas() {
        let plan = plan(json!({"name": "Hall",
            "sections": [
                {"name": "Stalls", "rows": 3, "seats": [6, 8, 8], "aisles": [2, 6], "curve_degrees": 60,
                    "categories": [{"category": "Best", "to": "A"}, {"category": "Good", "color": "#123456"}],
                    "special": [{"row": "C", "seats": ["1"], "attributes": ["wheelchair"]},
                        {"row": "C", "seats": ["2"], "attributes": ["companion"]}]},
                {"name": "Circle", "rows": 2, "seats": 4, "first_row": 4, "row_labels": "numbers", "first_number": 101,
                    "categories": [{"category": "Good"}]}],
            "areas": [{"name": "Floor", "capacity": 300}]}));
        assert_eq!((plan.seats.len(), plan.places()), (30, 330));
        assert_eq!(plan.runs.iter().map(|r| r.len).collect::<Vec<_>>(), [2, 4, 2, 4, 2, 2, 4, 2, 4, 4]);
        assert_eq!(plan.categories.iter().map(|c| &*c.name).collect::<Vec<_>>(), ["Best", "Good", "Floor"]);
        assert_eq!(&*plan.categories[1].color, "#123456");
        assert_eq!((plan.label(0), plan.label(22)), ("Stalls A-1".to_owned(), "Circle 4-101".to_owned()));
        assert_eq!(&*plan.seats[29].id, "Circle-5-104");
        let special: Vec<u8> = plan.seats[14..22].iter().map(|s| s.attributes).collect();
        assert_eq!(special, [1, 2 | 8, 8, 0, 0, 8, 8, 0]);
        // Rows curve around the stage: the ends of a row are nearer to it, and are symmetric.
        let front = &plan.seats[..6];
        assert!(front[0].at.y_milli < front[2].at.y_milli);
        assert!((front[0].at.y_milli - front[5].at.y_milli).abs() <= 20);
        assert!(plan.seats.iter().all(|s| s.at.x_milli >= 0 && s.at.x_milli <= plan.size.x_milli));
    }

    #[test]
    fn errors_point_to_the_invalid_field() {
        let with = |field: &str, value: Value| {
            let mut body = json!({"name": "H", "sections": [{"name": "S", "rows": 2, "seats": 3, "categories": [{"category": "A"}]}]});
            body["sections"][0][field] = value;
            let error = try_generate(body).unwrap_err();
            let Error::Invalid { location: Location::Pointer(pointer), .. } = error else { panic!("{error:?}") };
            pointer
        };
        assert_eq!(with("rows", json!(0)), "/sections/0/rows");
        assert_eq!(with("seats", json!([3])), "/sections/0/seats");
        assert_eq!(with("aisles", json!([2, 1])), "/sections/0/aisles");
        assert_eq!(with("seat_gap", json!(-1)), "/sections/0/seat_gap");
        assert_eq!(with("categories", json!([{"category": "A", "to": "A"}])), "/sections/0/categories");
        assert_eq!(with("categories", json!([{"category": "A", "to": "X"}])), "/sections/0/categories/0/to");
        assert_eq!(with("categories", json!([{"category": "A".repeat(65)}])), "/sections/0/categories/0/category");
        assert_eq!(
            with("special", json!([{"row": "A", "seats": ["9"], "attributes": []}])),
            "/sections/0/special/0/seats/0"
        );
        let huge = json!({"name": "S", "rows": 500, "seats": 500, "categories": [{"category": "A"}]});
        assert!(try_generate(json!({"name": "H", "sections": [huge]})).is_err());
        assert!(try_generate(json!({"name": "H"})).is_err());
    }
}
