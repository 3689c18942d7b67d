//! Converts the open plan format to a `Plan`, whichever file format it came from. Harmless quirks of real exports are
//! accepted with a warning; errors name their location in the file. The `booking` crate checks the overall size limits.
//!
//! Repeated `seat_guid`s get unique ids that depend only on the content, so repeating an import gives the same plan. A
//! seat without an id gets one from its section, row and number, so it keeps that id in the next version of the plan.
//! The `uuid` of a seat with a `seat_guid` is dropped, because keeping both would double the plan's size in the log.

use std::collections::BTreeMap;

use booking::catalogue::plans::{Area, Category, Plan, Point, Row, Seat, Section, attribute};
use booking::command::AreaQuantity;
use booking::ids::{OrganizationId, PlanId, VenueId};
use booking::limits;
use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::diagnostics::{Locator, PlanError, WarningKind, Warnings, plan_error};
use crate::generate;
use crate::labels::Labels;
use crate::names::{Interned, NameTable};
use crate::open_format::{
    DEFAULT_RADIUS, Extra, Label, Position, RawArea, RawCategory, RawPlan, RawRow, RawSeat, RawZone,
};
use crate::{Error, geometry, runs, seat_order};

/// The largest coordinate in plan units, chosen so that thousandths fit in 32 bits.
const COORDINATE_MAX: f64 = 1_000_000.0;

fn to_milli(value: f64) -> i32 {
    (value * 1_000.0).round() as i32
}

/// Adds up nested relative positions, in thousandths. Fails if the result is out of bounds.
fn absolute_position(parts: &[Position], pointer: &str) -> Result<Point, PlanError> {
    let (x, y) = parts.iter().fold((0.0, 0.0), |(x, y), p| (x + p.x, y + p.y));
    if !(x.abs() <= COORDINATE_MAX && y.abs() <= COORDINATE_MAX) {
        return Err(plan_error(&format!("{pointer}/position"), "the position is too far from the others"));
    }
    Ok(Point { x_milli: to_milli(x), y_milli: to_milli(y) })
}

fn extra_json(extra: Extra) -> Box<str> {
    if extra.is_empty() { "".into() } else { Value::Object(extra).to_string().into() }
}

/// The error message for a text that has more than `max` characters.
pub(crate) fn too_long(value: &str, max: usize) -> Option<String> {
    value.chars().nth(max)?;
    let start: String = value.chars().take(20).collect();
    Some(format!("{start:?}… is too long: at most {max} characters are allowed"))
}

fn bounded(value: &str, pointer: &str, max: usize) -> Result<Box<str>, PlanError> {
    too_long(value, max).map_or_else(|| Ok(value.into()), |detail| Err(plan_error(pointer, &detail)))
}

/// The ids in use, each with the last numeric suffix given to a duplicate of it.
#[derive(Default)]
struct UniqueIds(BTreeMap<String, u32>);

impl UniqueIds {
    /// Returns a unique id, and whether that id differs from `wanted`. A duplicate gets a suffix such as `~2`.
    fn allocate(&mut self, wanted: &str) -> (Box<str>, bool) {
        let Some(last) = self.0.get(wanted) else {
            self.0.insert(wanted.to_owned(), 1);
            return (wanted.into(), false);
        };
        for n in last.saturating_add(1).. {
            let id = format!("{wanted}~{n}");
            if !self.0.contains_key(&id) {
                self.0.insert(id.clone(), 1);
                self.0.insert(wanted.to_owned(), n);
                return (id.into(), true);
            }
        }
        (wanted.into(), true)
    }
}

/// Accumulates a `Plan` from the open format.
struct PlanBuilder<'a> {
    plan: Plan,
    locate: Locator<'a>,
    seat_ids: UniqueIds,
    area_ids: UniqueIds,
    section_ids: UniqueIds,
    /// The names of `plan.categories`, with the same indexes.
    categories: NameTable,
    sections: NameTable,
    /// Where each seat label is in the input, to report duplicates.
    seats: Labels<SeatPath>,
    areas: Labels<(usize, usize)>,
    warnings: Warnings,
}

/// The details of a zone that are needed to add its rows and areas.
#[derive(Clone, Copy)]
struct ZoneContext {
    /// The zone's index in the input.
    index: usize,
    /// The section of the plan that the zone belongs to.
    section: u16,
    /// The zone's position. The positions of its rows and areas are relative to this point.
    origin: Position,
}

/// A seat's indexes in the input.
#[derive(Clone, Copy, Default)]
struct SeatPath {
    zone: usize,
    row: usize,
    seat: usize,
}

impl SeatPath {
    fn pointer(self) -> String {
        format!("/zones/{}/rows/{}/seats/{}", self.zone, self.row, self.seat)
    }
}

/// A zone, row or seat with its index in the input.
type Indexed<T> = (usize, T);

/// A plan that has been parsed but has no owner yet. Its ids are placeholders, so the only way to get a [`Plan`] is to
/// assign real ones.
#[derive(Debug, Clone, PartialEq)]
pub struct ParsedPlan(Plan);

impl ParsedPlan {
    /// A copy of a plan in which the areas have these capacities. A plan that was named after them is renamed.
    pub fn with_capacities(plan: &Plan, capacities: &[AreaQuantity], original: PlanId) -> Result<Self, Error> {
        let name = |plan: &Plan| generate::name_from_areas(plan.areas.iter().map(|area| (&*area.name, area.capacity)));
        let mut changed = Plan { capacity_of: booking::Added(Some(original)), ..plan.clone() };
        for wanted in capacities {
            if let Some(area) = changed.areas.get_mut(usize::from(wanted.area)) {
                area.capacity = wanted.quantity;
            }
        }
        if *plan.name == name(plan) {
            changed.name = name(&changed).into();
        }
        changed.hash = [0; 32];
        changed.hash = Sha256::digest(geometry::serialize(&changed, None)?).into();
        Ok(Self(changed))
    }

    pub fn hash(&self) -> [u8; 32] {
        self.0.hash
    }

    /// Sets the plan's id, organization and venue, and builds its index of seats by id.
    pub fn assign(self, id: PlanId, organization: OrganizationId, venue: VenueId) -> Plan {
        let mut plan = Plan { id, organization, venue, ..self.0 };
        plan.build_index();
        plan
    }
}

/// Builds a plan from the open format. Also returns `warnings` followed by any new ones.
pub(crate) fn build(raw: RawPlan, locate: Locator, warnings: Warnings) -> Result<(ParsedPlan, Vec<String>), Error> {
    let (mut plan, warnings) = convert(raw, locate, warnings).map_err(|error| error.located(locate))?;
    plan.runs = runs::find(&plan.rows, &plan.seats);
    plan.hash = Sha256::digest(geometry::serialize(&plan, None)?).into();
    Ok((ParsedPlan(plan), warnings.finish()))
}

fn convert(mut raw: RawPlan, locate: Locator, warnings: Warnings) -> Result<(Plan, Warnings), PlanError> {
    let mut builder = PlanBuilder {
        plan: empty(&mut raw)?,
        locate,
        seat_ids: UniqueIds::default(),
        area_ids: UniqueIds::default(),
        section_ids: UniqueIds::default(),
        categories: NameTable::default(),
        sections: NameTable::default(),
        seats: Labels::default(),
        areas: Labels::default(),
        warnings,
    };
    builder.categories(raw.categories)?;
    for zones in sections(raw.zones) {
        builder.add_section(zones)?;
    }
    let PlanBuilder { mut plan, warnings, .. } = builder;
    if plan.size == Point::default() {
        let x_milli = plan.seats.iter().map(|s| s.at.x_milli).max().unwrap_or_default();
        let y_milli = plan.seats.iter().map(|s| s.at.y_milli).max().unwrap_or_default();
        plan.size = Point { x_milli, y_milli };
    }
    plan.focal_point = match raw.focal_point {
        Some(at) => absolute_position(&[at], "/focal_point")?,
        None => Point { x_milli: plan.size.x_milli / 2, y_milli: 0 },
    };
    Ok((plan, warnings))
}

fn empty(raw: &mut RawPlan) -> Result<Plan, PlanError> {
    let size = Position { x: raw.size.width, y: raw.size.height };
    Ok(Plan {
        id: PlanId(0),
        organization: OrganizationId(0),
        venue: VenueId(0),
        name: bounded(raw.name.non_blank().unwrap_or("Seating plan"), "/name", limits::NAME_CHARS_MAX)?,
        hash: [0; 32],
        size: absolute_position(&[size], "/size")?,
        focal_point: Point::default(),
        categories: Vec::new(),
        sections: Vec::new(),
        rows: Vec::new(),
        seats: Vec::new(),
        areas: Vec::new(),
        runs: Vec::new(),
        by_id: Vec::new(),
        extra: extra_json(std::mem::take(&mut raw.extra)),
        created_at_ms: 0,
        capacity_of: booking::Added(None),
    })
}

/// Groups zones into sections, in order of first appearance. Zones that have the same name and no id form one section.
fn sections(zones: Vec<RawZone>) -> Vec<Vec<Indexed<RawZone>>> {
    let mut sections: Vec<Vec<Indexed<RawZone>>> = Vec::new();
    let (mut names, mut section_by_name) = (NameTable::default(), Vec::new());
    for (z, zone) in zones.into_iter().enumerate() {
        let next = sections.len();
        let section =
            match zone.name.non_blank().filter(|_| zone.zone_id.non_blank().is_none()).map(|name| names.intern(name)) {
                Some(Interned::Known(name) | Interned::Respelled(name)) => {
                    section_by_name.get(name).copied().unwrap_or(next)
                }
                Some(Interned::New(_)) => {
                    section_by_name.push(next);
                    next
                }
                None => next,
            };
        match sections.get_mut(section) {
            Some(zones) => zones.push((z, zone)),
            None => sections.push(vec![(z, zone)]),
        }
    }
    sections
}

impl PlanBuilder<'_> {
    /// Warns that a name is a variant spelling of an earlier one, and is treated as the same.
    fn warn_respelled(&mut self, pointer: &str, name: &str, first: &str) {
        let locate = self.locate;
        self.warnings.add(WarningKind::Name, || format!("{}: {name:?} is read as {first:?}", locate(pointer)));
    }

    fn categories(&mut self, raw_categories: Vec<RawCategory>) -> Result<(), PlanError> {
        for (i, category) in raw_categories.into_iter().enumerate() {
            let pointer = format!("/categories/{i}/name");
            let Some(name) = category.name.non_blank() else {
                return Err(plan_error(&pointer, "a category needs a name"));
            };
            match self.categories.intern(name) {
                Interned::New(number) if number >= limits::PLAN_CATEGORIES_MAX => {
                    return Err(plan_error(&pointer, &too_many_categories()));
                }
                Interned::New(_) => {}
                Interned::Known(_) => {
                    return Err(plan_error(&pointer, &format!("two categories have the name {name}")));
                }
                Interned::Respelled(number) => {
                    let first = self.categories.first(number).to_owned();
                    self.warn_respelled(&pointer, name, &first);
                    continue;
                }
            }
            let name = bounded(name, &pointer, limits::LABEL_CHARS_MAX)?;
            let color = category.color.non_blank().unwrap_or("#888888");
            let color = bounded(color, &format!("/categories/{i}/color"), 32)?;
            self.plan.categories.push(Category { name, color, extra: extra_json(category.extra) });
        }
        Ok(())
    }

    fn category(&mut self, label: &Label, pointer: &str) -> Result<Option<u16>, PlanError> {
        let Some(name) = label.non_blank() else { return Ok(None) };
        match self.categories.intern(name) {
            Interned::New(_) => Err(plan_error(pointer, &format!("the plan has no category {name}"))),
            Interned::Known(number) => Ok(Some(number as u16)),
            Interned::Respelled(number) => {
                let first = self.categories.first(number).to_owned();
                self.warn_respelled(pointer, name, &first);
                Ok(Some(number as u16))
            }
        }
    }

    fn add_section(&mut self, mut zones: Vec<Indexed<RawZone>>) -> Result<(), PlanError> {
        let extra = zones.first_mut().map_or_default(|(_, head)| std::mem::take(&mut head.extra));
        let Some((z, head)) = zones.first() else { return Ok(()) };
        let at = format!("/zones/{z}");
        if self.plan.sections.len() >= limits::PLAN_SECTIONS_MAX {
            return Err(plan_error(&at, &format!("the plan has more than {} sections", limits::PLAN_SECTIONS_MAX)));
        }
        let section = self.plan.sections.len() as u16;
        let fallback = format!("zone-{}", section + 1);
        let wanted = head.zone_id.non_blank().or(head.name.non_blank()).unwrap_or(&fallback);
        let (id, changed) = self.section_ids.allocate(wanted);
        if changed {
            let locate = self.locate;
            let warning =
                || format!("{}: the zone_id {wanted} is already in use, so the section got the id {id}", locate(&at));
            self.warnings.add(WarningKind::Id, warning);
        }
        let id = bounded(&id, &format!("{at}/zone_id"), limits::LABEL_CHARS_MAX)?;
        let name = bounded(head.name.non_blank().unwrap_or(wanted), &format!("{at}/name"), limits::LABEL_CHARS_MAX)?;
        let number = self.sections.intern(&name).number();
        let first: Box<str> = self.sections.first(number).into();
        for (z, other) in
            zones.iter().filter_map(|(z, zone)| Some((z, zone.name.non_blank()?))).filter(|(_, n)| **n != *first)
        {
            self.warn_respelled(&format!("/zones/{z}/name"), other, &first);
        }
        self.plan.sections.push(Section { id, name: first, extra: extra_json(extra) });
        let (mut labels, mut areas) = (NameTable::default(), Vec::new());
        for (index, zone) in zones {
            let context = ZoneContext { index, section, origin: zone.position };
            for (r, row) in zone.rows.into_iter().enumerate() {
                self.add_row(row, r, context, &mut labels)?;
            }
            areas.push((context, zone.areas));
        }
        for (context, areas) in areas {
            for (a, area) in areas.into_iter().enumerate() {
                self.add_area(area, a, context)?;
            }
        }
        Ok(())
    }

    fn add_row(
        &mut self,
        row: RawRow,
        index: usize,
        zone: ZoneContext,
        labels: &mut NameTable,
    ) -> Result<(), PlanError> {
        let at = format!("/zones/{}/rows/{index}", zone.index);
        if self.plan.rows.len() >= limits::PLAN_ROWS_MAX {
            return Err(plan_error(&at, &format!("the plan has more than {} rows", limits::PLAN_ROWS_MAX)));
        }
        let pointer = format!("{at}/row_number");
        let label = row.row_number.non_blank().unwrap_or_default();
        let interned = labels.intern(label);
        let first = labels.first(interned.number());
        if matches!(interned, Interned::Respelled(_)) {
            self.warn_respelled(&pointer, label, first);
        }
        let label = bounded(first, &pointer, limits::LABEL_CHARS_MAX)?;
        let number = self.plan.rows.len() as u32;
        let first = self.plan.seats.len() as u32;
        let len = row.seats.len() as u32;
        if first + len > limits::PLAN_PLACES_MAX {
            return Err(plan_error(&at, &format!("the plan has more than {} places", limits::PLAN_PLACES_MAX)));
        }
        self.plan.rows.push(Row { section: zone.section, label, first, len, extra: extra_json(row.extra) });
        for (s, seat) in row.seats.into_iter().enumerate() {
            let path = SeatPath { zone: zone.index, row: index, seat: s };
            self.add_seat(seat, number, path, &[zone.origin, row.position])?;
        }
        self.sort_last_row(first as usize, &at);
        Ok(())
    }

    /// Sorts the seats of the last row, which start at index `first`, into their physical order.
    fn sort_last_row(&mut self, first: usize, at: &str) {
        let seats = self.plan.seats.get(first..).unwrap_or_default();
        let numbers: Vec<&str> = seats.iter().map(|seat| &*seat.number).collect();
        let positions: Vec<Point> = seats.iter().map(|seat| seat.at).collect();
        let Some((order, basis)) = seat_order::physical_order(&numbers, &positions) else { return };
        let mut ordered = numbers.clone();
        seat_order::permute(&mut ordered, &order);
        let row = self.plan.rows.last();
        let section = row.and_then(|row| self.plan.sections.get(usize::from(row.section))).map_or("", |s| &s.name);
        let warning = seat_order::reorder_warning(section, row.map_or("", |row| &row.label), &numbers, &ordered, basis);
        let locate = self.locate;
        self.warnings.add(WarningKind::Order, || format!("{}: {warning}", locate(at)));
        let mut seats = self.plan.seats.split_off(first);
        seat_order::permute(&mut seats, &order);
        self.plan.seats.append(&mut seats);
    }

    fn add_seat(&mut self, mut seat: RawSeat, row: u32, path: SeatPath, origin: &[Position]) -> Result<(), PlanError> {
        let at = path.pointer();
        let nth = (path.seat + 1).to_string();
        let number = seat.seat_number.non_blank().unwrap_or(&nth);
        let number = bounded(number, &format!("{at}/seat_number"), limits::LABEL_CHARS_MAX)?;
        let minted = if seat.seat_guid.non_blank().or(seat.uuid.non_blank()).is_none() {
            self.generate_seat_id(row, &number)
        } else {
            String::new()
        };
        let wanted = seat.seat_guid.non_blank().or(seat.uuid.non_blank()).unwrap_or(&minted);
        let (id, changed) = self.seat_ids.allocate(wanted);
        let id = bounded(&id, &format!("{at}/seat_guid"), limits::LABEL_CHARS_MAX)?;
        let pointer = format!("{at}/category");
        let category = self.category(&seat.category, &pointer)?;
        let category = category.ok_or_else(|| plan_error(&pointer, "a seat needs one of the plan's categories"))?;
        let attributes = attributes(&seat.attributes, &at)?;
        if let Some(radius) = seat.radius.filter(|r| (r - DEFAULT_RADIUS).abs() > f64::EPSILON) {
            seat.extra.insert("radius".to_owned(), radius.into());
        }
        let mut parts = origin.to_vec();
        parts.push(seat.position);
        let position = absolute_position(&parts, &at)?;
        self.plan.seats.push(Seat {
            id,
            number,
            row,
            category,
            attributes,
            at: position,
            extra: extra_json(seat.extra),
        });
        let label = self.plan.label(self.plan.seats.len() as u32 - 1);
        if let Some(earlier) = self.seats.register(&label, path) {
            let first = Some(earlier.pointer());
            let detail = format!("two seats are called {label}; the other is at");
            return Err(PlanError { at, detail, other: first });
        }
        if changed && let Some(seat) = self.plan.seats.last() {
            let (locate, id) = (self.locate, &seat.id);
            let warning =
                || format!("{}: the seat id {wanted} is already in use, so the seat got the id {id}", locate(&at));
            self.warnings.add(WarningKind::Id, warning);
        }
        Ok(())
    }

    /// An id for a seat that has none: its section, row and number, or its index in the plan if that would be too long.
    fn generate_seat_id(&self, row: u32, number: &str) -> String {
        let seat_row = self.plan.rows.get(row as usize);
        let section = seat_row.and_then(|r| self.plan.sections.get(usize::from(r.section))).map_or("", |s| &s.id);
        let id = format!("{section}-{}-{number}", seat_row.map_or("", |r| &r.label));
        // Leave room for the suffix of a duplicate.
        if id.chars().count() + 8 > limits::LABEL_CHARS_MAX { format!("seat-{}", self.plan.seats.len()) } else { id }
    }

    fn add_area(&mut self, mut area: RawArea, index: usize, zone: ZoneContext) -> Result<(), PlanError> {
        let ZoneContext { section, origin, .. } = zone;
        let at = format!("/zones/{}/areas/{index}", zone.index);
        if self.plan.areas.len() >= limits::PLAN_AREAS_MAX {
            return Err(plan_error(&at, &format!("the plan has more than {} areas", limits::PLAN_AREAS_MAX)));
        }
        let minted = format!("area-{}", self.plan.areas.len() + 1);
        let wanted = area.area_id.non_blank().or(area.uuid.non_blank()).unwrap_or(&minted);
        let (id, changed) = self.area_ids.allocate(wanted);
        let id = bounded(&id, &format!("{at}/area_id"), limits::LABEL_CHARS_MAX)?;
        let category = self.category(&area.category, &format!("{at}/category"))?;
        if area.capacity > 0 && category.is_none() {
            return Err(plan_error(
                &format!("{at}/category"),
                "an area with places needs one of the plan's categories",
            ));
        }
        if area.capacity > limits::PLAN_PLACES_MAX {
            return Err(plan_error(&format!("{at}/capacity"), "this is more places than a plan can have"));
        }
        let name = bounded(area.name.non_blank().unwrap_or(&id), &format!("{at}/name"), limits::LABEL_CHARS_MAX)?;
        let on_sale = area.capacity > 0;
        if let Some((z, a)) =
            on_sale.then(|| self.areas.register(&format!("{section} {name}"), (zone.index, index))).flatten()
        {
            let first = Some(format!("/zones/{z}/areas/{a}"));
            let detail = format!("two areas of a section are called {name}; the other is at");
            return Err(PlanError { at, detail, other: first });
        }
        if changed {
            let locate = self.locate;
            let warning =
                || format!("{}: the area_id {wanted} is already in use, so the area got the id {id}", locate(&at));
            self.warnings.add(WarningKind::Id, warning);
        }
        // Validate the position like a seat's, then store it in absolute coordinates.
        absolute_position(&[origin, area.position], &at)?;
        // Adding zero turns -0.0 into 0.0, so that an export can be imported unchanged.
        let absolute =
            serde_json::json!({ "x": origin.x + area.position.x + 0.0, "y": origin.y + area.position.y + 0.0 });
        area.extra.insert("position".to_owned(), absolute);
        self.plan.areas.push(Area {
            id,
            name,
            section,
            category,
            capacity: area.capacity,
            shape: extra_json(area.extra),
        });
        Ok(())
    }
}

pub(crate) fn too_many_categories() -> String {
    format!("the plan has more than {} categories", limits::PLAN_CATEGORIES_MAX)
}

fn attributes(names: &[String], at: &str) -> Result<u8, PlanError> {
    let mut attributes = 0;
    for (i, name) in names.iter().enumerate() {
        let known = attribute::NAMES.iter().find(|(_, known)| known.eq_ignore_ascii_case(name.trim()));
        let (bit, _) = known.ok_or_else(|| {
            let known = attribute::NAMES.map(|(_, known)| known).join(", ");
            plan_error(&format!("{at}/attributes/{i}"), &format!("{name:?} is not a known attribute: use {known}"))
        })?;
        attributes |= bit;
    }
    Ok(attributes)
}

/// Assigns arbitrary ids to the result of an import.
#[cfg(test)]
pub(crate) fn assigned(imported: (ParsedPlan, Vec<String>)) -> (Plan, Vec<String>) {
    let (plan, warnings) = imported;
    (plan.assign(PlanId(1), OrganizationId(1), VenueId(1)), warnings)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json::parse;

    fn plan(name: &str) -> (Plan, Vec<String>) {
        let path = format!("{}/../../deploy/plans/{name}.json", env!("CARGO_MANIFEST_DIR"));
        let (plan, warnings) = assigned(parse(&std::fs::read_to_string(path).unwrap()).unwrap());
        assert_eq!(plan.defect(), None);
        (plan, warnings)
    }

    #[test]
    fn example_plans_are_imported() {
        let (studio, warnings) = plan("studio");
        assert_eq!((studio.seats.len(), warnings.len()), (120, 0));
        assert_eq!(studio.runs.len(), 8, "the studio has eight rows without gaps: {:?}", studio.runs);
        assert_eq!(studio.seats[0].at, Point { x_milli: 40_000, y_milli: 100_000 });
        assert_eq!(studio.label(0), "Stalls A-1");

        let (playhouse, warnings) = plan("playhouse");
        assert_eq!(playhouse.seats.len(), 1_417);
        assert_eq!(warnings.last().unwrap(), "66 places in total got an id of their own");
        assert_eq!(playhouse.seats.iter().filter(|s| s.id.contains('~')).count(), 66);

        let (arena, warnings) = plan("arena");
        assert_eq!((arena.seats.len(), arena.places(), warnings.len()), (19_800, 25_800, 0));
        assert_eq!(arena.areas[0].capacity, 2_000);
    }

    #[test]
    fn the_same_content_has_the_same_hash_and_ids() {
        let (a, _) = plan("playhouse");
        let (b, _) = plan("playhouse");
        assert_eq!(a, b);
        assert_ne!(a.hash, plan("studio").0.hash);
    }

    #[test]
    fn runs_split_at_gaps_and_row_ends_but_not_in_vertical_rows() {
        let seat = |x: i32, y: i32| format!(r#"{{"category":"A","position":{{"x":{x},"y":{y}}}}}"#);
        let row = |seats: &[(i32, i32)]| {
            let label = seats[0].0;
            let seats: Vec<String> = seats.iter().map(|(x, y)| seat(*x, *y)).collect();
            format!(r#"{{"row_number":{label},"seats":[{}]}}"#, seats.join(","))
        };
        let rows = [
            row(&[(0, 0), (10, 0), (20, 0), (60, 0), (70, 0)]),
            row(&[(80, 0), (90, 0)]),
            row(&[(200, 0), (200, 10), (200, 20), (200, 30)]),
        ];
        let body = format!(r#"{{"categories":[{{"name":"A"}}],"zones":[{{"odd":1,"rows":[{}]}}]}}"#, rows.join(","));
        let (plan, _) = assigned(parse(&body).unwrap());
        let runs: Vec<(u32, u32)> = plan.runs.iter().map(|r| (r.first, r.len)).collect();
        assert_eq!(runs, [(0, 3), (3, 2), (5, 2), (7, 4)]);
        assert_eq!(&*plan.sections[0].extra, r#"{"odd":1}"#);
    }
}
