//! Makes a `Plan` of the open plan form, whatever the file was that it came in. Real exports are forgiven what can be forgiven,
//! with a warning; what cannot is refused by its place.
//! Deliberately not here: reading files (`json`, `csv`), limits of size (the rules name them), adjacency (`runs`).
//!
//! Repeated `seat_guid`s get ids of their own, made from the content alone, so that a repeat of the import makes the
//! same; a seat without any is called by section, row and number, so that the next version of the plan calls it the same.
//! The `uuid` of a seat with a `seat_guid` is dropped: it would double the plan in the log.

use std::collections::BTreeMap;

use booking::ids::{OrganizationId, PlanId, VenueId};
use booking::limits;
use booking::plan::{Area, Category, Plan, Point, Row, Seat, Section, attribute};
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::form::{AreaForm, CategoryForm, Extra, Label, PlanForm, Position, RADIUS, RowForm, SeatForm, ZoneForm};
use super::labels::Labels;
use super::names::{Names, Taken};
use super::told::{Finder, Odd, Warnings, Wrong, wrong};
use super::{geometry, order, runs};
use crate::problem::Problem;

/// Largest coordinate, in the plan's own unit: thousandths of it fit 32 bits.
const COORDINATE_MAX: f64 = 1_000_000.0;

fn milli(value: f64) -> i32 {
    (value * 1_000.0).round() as i32
}

/// The sum of positions, in thousandths; refused beyond the bounds.
fn place(parts: &[Position], pointer: &str) -> Result<Point, Wrong> {
    let (x, y) = parts.iter().fold((0.0, 0.0), |(x, y), p| (x + p.x, y + p.y));
    if !(x.abs() <= COORDINATE_MAX && y.abs() <= COORDINATE_MAX) {
        return Err(wrong(&format!("{pointer}/position"), "the position is too far from the others"));
    }
    Ok(Point { x_milli: milli(x), y_milli: milli(y) })
}

fn text(extra: Extra) -> Box<str> {
    if extra.is_empty() { "".into() } else { Value::Object(extra).to_string().into() }
}

fn bounded(value: &str, pointer: &str, max: usize) -> Result<Box<str>, Wrong> {
    if value.chars().count() > max {
        let start: String = value.chars().take(20).collect();
        return Err(wrong(pointer, &format!("{start:?}… is too long: at most {max} characters are allowed")));
    }
    Ok(value.into())
}

/// Ids given out so far, each with the last number that was put after it; a repeated one gets the next.
#[derive(Default)]
struct Ids(BTreeMap<String, u32>);

impl Ids {
    /// The id to use, and whether it had to be changed.
    fn take(&mut self, wanted: &str) -> (Box<str>, bool) {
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

/// A plan in the making.
struct Making<'a> {
    plan: Plan,
    find: Finder<'a>,
    seat_ids: Ids,
    area_ids: Ids,
    section_ids: Ids,
    /// Names of `plan.categories`, by the same numbers.
    categories: Names,
    sections: Names,
    /// Each seat by the zone, row and seat of the form.
    seats: Labels<(usize, usize, usize)>,
    areas: Labels<(usize, usize)>,
    warnings: Warnings,
}

/// A zone, row or seat by its place among the others.
type Nth<T> = (usize, T);

/// A plan that has been read but belongs to nobody yet. Its ids are placeholders, so it can only become a [`Plan`] by
/// getting real ones.
#[derive(Debug, Clone, PartialEq)]
pub struct ParsedPlan(Plan);

impl ParsedPlan {
    pub fn assign(self, id: PlanId, organization: OrganizationId, venue: VenueId) -> Plan {
        let mut plan = Plan { id, organization, venue, ..self.0 };
        plan.index();
        plan
    }
}

/// A plan of a form, with what is odd about it, after the warnings that there are already.
pub(super) fn build(form: PlanForm, find: Finder, warnings: Warnings) -> Result<(ParsedPlan, Vec<String>), Problem> {
    let (mut plan, warnings) = made(form, find, warnings).map_err(|wrong| wrong.refused(find))?;
    plan.runs = runs::find(&plan.rows, &plan.seats);
    plan.hash = Sha256::digest(geometry::write(&plan, None)?).into();
    Ok((ParsedPlan(plan), warnings.finish()))
}

fn made(form: PlanForm, find: Finder, warnings: Warnings) -> Result<(Plan, Warnings), Wrong> {
    let mut making = Making {
        plan: empty(&form)?,
        find,
        seat_ids: Ids::default(),
        area_ids: Ids::default(),
        section_ids: Ids::default(),
        categories: Names::default(),
        sections: Names::default(),
        seats: Labels::default(),
        areas: Labels::default(),
        warnings,
    };
    making.categories(form.categories)?;
    for zones in sections(form.zones) {
        making.section(zones)?;
    }
    let Making { mut plan, warnings, .. } = making;
    if plan.size == Point::default() {
        let x_milli = plan.seats.iter().map(|s| s.at.x_milli).max().unwrap_or_default();
        let y_milli = plan.seats.iter().map(|s| s.at.y_milli).max().unwrap_or_default();
        plan.size = Point { x_milli, y_milli };
    }
    plan.focal_point = match form.focal_point {
        Some(at) => place(&[at], "/focal_point")?,
        None => Point { x_milli: plan.size.x_milli / 2, y_milli: 0 },
    };
    Ok((plan, warnings))
}

fn empty(form: &PlanForm) -> Result<Plan, Wrong> {
    let size = Position { x: form.size.width, y: form.size.height };
    Ok(Plan {
        id: PlanId(0),
        organization: OrganizationId(0),
        venue: VenueId(0),
        name: bounded(form.name.given().unwrap_or("Seating plan"), "/name", limits::NAME_CHARS_MAX)?,
        hash: [0; 32],
        size: place(&[size], "/size")?,
        focal_point: Point::default(),
        categories: Vec::new(),
        sections: Vec::new(),
        rows: Vec::new(),
        seats: Vec::new(),
        areas: Vec::new(),
        runs: Vec::new(),
        by_id: Vec::new(),
        extra: text(form.extra.clone()),
        created_at_ms: 0,
    })
}

/// Zones by section, in the order of the first zone of each. Zones without an id that have one name are one section.
fn sections(zones: Vec<ZoneForm>) -> Vec<Vec<Nth<ZoneForm>>> {
    let mut sections: Vec<Vec<Nth<ZoneForm>>> = Vec::new();
    let (mut names, mut of_names) = (Names::default(), Vec::new());
    for (z, zone) in zones.into_iter().enumerate() {
        let next = sections.len();
        let section = match zone.name.given().filter(|_| zone.zone_id.given().is_none()).map(|name| names.take(name)) {
            Some(Taken::Known(name) | Taken::Respelled(name)) => of_names.get(name).copied().unwrap_or(next),
            Some(Taken::New(_)) => {
                of_names.push(next);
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

impl Making<'_> {
    /// Says that a name is written in another way than before, and taken for the same.
    fn respelled(&mut self, pointer: &str, name: &str, first: &str) {
        let find = self.find;
        self.warnings.add(Odd::Name, || format!("{}: {name:?} is read as {first:?}", find(pointer)));
    }

    fn categories(&mut self, forms: Vec<CategoryForm>) -> Result<(), Wrong> {
        for (i, category) in forms.into_iter().enumerate() {
            let pointer = format!("/categories/{i}/name");
            let Some(name) = category.name.given() else { return Err(wrong(&pointer, "a category needs a name")) };
            match self.categories.take(name) {
                Taken::New(number) if number >= limits::PLAN_CATEGORIES_MAX => {
                    return Err(wrong(&pointer, &too_many_categories()));
                }
                Taken::New(_) => {}
                Taken::Known(_) => return Err(wrong(&pointer, &format!("two categories have the name {name}"))),
                Taken::Respelled(number) => {
                    let first = self.categories.first(number).to_owned();
                    self.respelled(&pointer, name, &first);
                    continue;
                }
            }
            let name = bounded(name, &pointer, limits::LABEL_CHARS_MAX)?;
            let color = category.color.given().unwrap_or("#888888");
            let color = bounded(color, &format!("/categories/{i}/color"), 32)?;
            self.plan.categories.push(Category { name, color, extra: text(category.extra) });
        }
        Ok(())
    }

    fn category(&mut self, label: &Label, pointer: &str) -> Result<Option<u16>, Wrong> {
        let Some(name) = label.given() else { return Ok(None) };
        match self.categories.take(name) {
            Taken::New(_) => Err(wrong(pointer, &format!("the plan has no category {name}"))),
            Taken::Known(number) => Ok(Some(number as u16)),
            Taken::Respelled(number) => {
                let first = self.categories.first(number).to_owned();
                self.respelled(pointer, name, &first);
                Ok(Some(number as u16))
            }
        }
    }

    fn section(&mut self, zones: Vec<Nth<ZoneForm>>) -> Result<(), Wrong> {
        let Some((z, head)) = zones.first() else { return Ok(()) };
        let at = format!("/zones/{z}");
        if self.plan.sections.len() >= limits::PLAN_SECTIONS_MAX {
            return Err(wrong(&at, &format!("the plan has more than {} sections", limits::PLAN_SECTIONS_MAX)));
        }
        let section = self.plan.sections.len() as u16;
        let fallback = format!("zone-{}", section + 1);
        let wanted = head.zone_id.given().or(head.name.given()).unwrap_or(&fallback);
        let (id, changed) = self.section_ids.take(wanted);
        if changed {
            let find = self.find;
            let warning =
                || format!("{}: the zone_id {wanted} is already in use, so the section got the id {id}", find(&at));
            self.warnings.add(Odd::Id, warning);
        }
        let id = bounded(&id, &format!("{at}/zone_id"), limits::LABEL_CHARS_MAX)?;
        let name = bounded(head.name.given().unwrap_or(wanted), &format!("{at}/name"), limits::LABEL_CHARS_MAX)?;
        let number = self.sections.take(&name).number();
        let first: Box<str> = self.sections.first(number).into();
        for (z, other) in
            zones.iter().filter_map(|(z, zone)| Some((z, zone.name.given()?))).filter(|(_, n)| **n != *first)
        {
            self.respelled(&format!("/zones/{z}/name"), other, &first);
        }
        self.plan.sections.push(Section { id, name: first, extra: text(head.extra.clone()) });
        let (mut labels, mut areas) = (Names::default(), Vec::new());
        for (z, zone) in zones {
            for (r, row) in zone.rows.into_iter().enumerate() {
                self.row(row, (z, r), (section, zone.position), &mut labels)?;
            }
            areas.push((z, zone.position, zone.areas));
        }
        for (z, origin, areas) in areas {
            for (a, area) in areas.into_iter().enumerate() {
                self.area(area, (z, a), (section, origin))?;
            }
        }
        Ok(())
    }

    fn row(
        &mut self,
        row: RowForm,
        (z, r): (usize, usize),
        (section, origin): (u16, Position),
        labels: &mut Names,
    ) -> Result<(), Wrong> {
        let at = format!("/zones/{z}/rows/{r}");
        if self.plan.rows.len() >= limits::PLAN_ROWS_MAX {
            return Err(wrong(&at, &format!("the plan has more than {} rows", limits::PLAN_ROWS_MAX)));
        }
        let pointer = format!("{at}/row_number");
        let label = row.row_number.given().unwrap_or_default();
        let taken = labels.take(label);
        let first = labels.first(taken.number());
        if matches!(taken, Taken::Respelled(_)) {
            self.respelled(&pointer, label, first);
        }
        let label = bounded(first, &pointer, limits::LABEL_CHARS_MAX)?;
        let number = self.plan.rows.len() as u32;
        let first = self.plan.seats.len() as u32;
        let len = row.seats.len() as u32;
        if first + len > limits::PLAN_PLACES_MAX {
            return Err(wrong(&at, &format!("the plan has more than {} places", limits::PLAN_PLACES_MAX)));
        }
        self.plan.rows.push(Row { section, label, first, len, extra: text(row.extra) });
        for (s, seat) in row.seats.into_iter().enumerate() {
            self.seat(seat, number, (z, r, s), &[origin, row.position])?;
        }
        self.put_in_order(first as usize, &at);
        Ok(())
    }

    /// Puts the seats of the last row, from this one on, in the order in which they stand.
    fn put_in_order(&mut self, first: usize, at: &str) {
        let seats = self.plan.seats.get(first..).unwrap_or_default();
        let numbers: Vec<&str> = seats.iter().map(|seat| &*seat.number).collect();
        let places: Vec<Point> = seats.iter().map(|seat| seat.at).collect();
        let Some((order, by)) = order::of(&numbers, &places) else { return };
        let mut ordered = numbers.clone();
        order::put(&mut ordered, &order);
        let row = self.plan.rows.last();
        let section = row.and_then(|row| self.plan.sections.get(usize::from(row.section))).map_or("", |s| &s.name);
        let told = order::told(section, row.map_or("", |row| &row.label), (&numbers, &ordered), by);
        let find = self.find;
        self.warnings.add(Odd::Order, || format!("{}: {told}", find(at)));
        let mut seats = self.plan.seats.split_off(first);
        order::put(&mut seats, &order);
        self.plan.seats.append(&mut seats);
    }

    fn seat(
        &mut self,
        mut seat: SeatForm,
        row: u32,
        (z, r, s): (usize, usize, usize),
        origin: &[Position],
    ) -> Result<(), Wrong> {
        let at = format!("/zones/{z}/rows/{r}/seats/{s}");
        let nth = (s + 1).to_string();
        let number = seat.seat_number.given().unwrap_or(&nth);
        let number = bounded(number, &format!("{at}/seat_number"), limits::LABEL_CHARS_MAX)?;
        let minted = if seat.seat_guid.given().or(seat.uuid.given()).is_none() {
            self.mint(row, &number)
        } else {
            String::new()
        };
        let wanted = seat.seat_guid.given().or(seat.uuid.given()).unwrap_or(&minted);
        let (id, changed) = self.seat_ids.take(wanted);
        let id = bounded(&id, &format!("{at}/seat_guid"), limits::LABEL_CHARS_MAX)?;
        let pointer = format!("{at}/category");
        let category = self.category(&seat.category, &pointer)?;
        let category = category.ok_or_else(|| wrong(&pointer, "a seat needs one of the plan's categories"))?;
        let attributes = attributes(&seat.attributes, &at)?;
        if let Some(radius) = seat.radius.filter(|r| (r - RADIUS).abs() > f64::EPSILON) {
            seat.extra.insert("radius".to_owned(), radius.into());
        }
        let mut parts = origin.to_vec();
        parts.push(seat.position);
        let place = place(&parts, &at)?;
        self.plan.seats.push(Seat { id, number, row, category, attributes, at: place, extra: text(seat.extra) });
        let label = self.plan.label(self.plan.seats.len() as u32 - 1);
        if let Some((z, r, s)) = self.seats.take(&label, (z, r, s)) {
            let first = Some(format!("/zones/{z}/rows/{r}/seats/{s}"));
            let says = format!("two seats are called {label}; the other is at");
            return Err(Wrong { at, says, other: first });
        }
        if changed && let Some(seat) = self.plan.seats.last() {
            let (find, id) = (self.find, &seat.id);
            let warning =
                || format!("{}: the seat id {wanted} is already in use, so the seat got the id {id}", find(&at));
            self.warnings.add(Odd::Id, warning);
        }
        Ok(())
    }

    /// An id for a seat that has none: what people call it, or its number in the plan if that is too long.
    fn mint(&self, row: u32, number: &str) -> String {
        let of = self.plan.rows.get(row as usize);
        let section = of.and_then(|r| self.plan.sections.get(usize::from(r.section))).map_or("", |s| &s.id);
        let id = format!("{section}-{}-{number}", of.map_or("", |r| &r.label));
        // Room for what tells a repeated one apart.
        if id.chars().count() + 8 > limits::LABEL_CHARS_MAX { format!("seat-{}", self.plan.seats.len()) } else { id }
    }

    fn area(
        &mut self,
        mut area: AreaForm,
        (z, a): (usize, usize),
        (section, origin): (u16, Position),
    ) -> Result<(), Wrong> {
        let at = format!("/zones/{z}/areas/{a}");
        if self.plan.areas.len() >= limits::PLAN_AREAS_MAX {
            return Err(wrong(&at, &format!("the plan has more than {} areas", limits::PLAN_AREAS_MAX)));
        }
        let minted = format!("area-{}", self.plan.areas.len() + 1);
        let wanted = area.area_id.given().or(area.uuid.given()).unwrap_or(&minted);
        let (id, changed) = self.area_ids.take(wanted);
        let id = bounded(&id, &format!("{at}/area_id"), limits::LABEL_CHARS_MAX)?;
        let category = self.category(&area.category, &format!("{at}/category"))?;
        if area.capacity > 0 && category.is_none() {
            return Err(wrong(&format!("{at}/category"), "an area with places needs one of the plan's categories"));
        }
        if area.capacity > limits::PLAN_PLACES_MAX {
            return Err(wrong(&format!("{at}/capacity"), "this is more places than a plan can have"));
        }
        let name = bounded(area.name.given().unwrap_or(&id), &format!("{at}/name"), limits::LABEL_CHARS_MAX)?;
        let on_sale = area.capacity > 0;
        if let Some((z, a)) = on_sale.then(|| self.areas.take(&format!("{section} {name}"), (z, a))).flatten() {
            let first = Some(format!("/zones/{z}/areas/{a}"));
            let says = format!("two areas of a section are called {name}; the other is at");
            return Err(Wrong { at, says, other: first });
        }
        if changed {
            let find = self.find;
            let warning =
                || format!("{}: the area_id {wanted} is already in use, so the area got the id {id}", find(&at));
            self.warnings.add(Odd::Id, warning);
        }
        // Checked like a seat's, then given in the plan's own coordinates.
        place(&[origin, area.position], &at)?;
        // Zero is added last: there are two of them, and an export must come back as it was.
        let absolute =
            serde_json::json!({ "x": origin.x + area.position.x + 0.0, "y": origin.y + area.position.y + 0.0 });
        area.extra.insert("position".to_owned(), absolute);
        self.plan.areas.push(Area { id, name, section, category, capacity: area.capacity, shape: text(area.extra) });
        Ok(())
    }
}

/// What is said where the limit is met.
pub(super) fn too_many_categories() -> String {
    format!("the plan has more than {} categories", limits::PLAN_CATEGORIES_MAX)
}

fn attributes(names: &[String], at: &str) -> Result<u8, Wrong> {
    let mut attributes = 0;
    for (i, name) in names.iter().enumerate() {
        let known = attribute::NAMES.iter().find(|(_, known)| known.eq_ignore_ascii_case(name.trim()));
        let (bit, _) = known.ok_or_else(|| {
            let known = attribute::NAMES.map(|(_, known)| known).join(", ");
            wrong(&format!("{at}/attributes/{i}"), &format!("{name:?} is not a known attribute: use {known}"))
        })?;
        attributes |= bit;
    }
    Ok(attributes)
}
