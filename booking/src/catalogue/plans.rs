//! An immutable version of a seating plan: sections, rows, seats in index order, and areas. Plan files are parsed in
//! the crate `plan_import`, which keeps JSON and floating point out of this crate.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::command::rejection::PlanDefect;
use crate::ids::{OrganizationId, PlanId, VenueId};
use crate::selling::orders::TicketPlace;
use crate::store::digest;
use crate::{Added, limits};

/// The bit flags in [`Seat::attributes`].
pub mod attribute {
    pub const WHEELCHAIR: u8 = 1;
    /// The seat beside a wheelchair place.
    pub const COMPANION: u8 = 2;
    /// The view of the stage is obstructed.
    pub const RESTRICTED_VIEW: u8 = 4;
    /// The seat is next to an aisle.
    pub const AISLE: u8 = 8;
    /// The flags with their names in plan files and in the geometry.
    pub const NAMES: [(u8, &str); 4] =
        [(WHEELCHAIR, "wheelchair"), (COMPANION, "companion"), (RESTRICTED_VIEW, "restricted_view"), (AISLE, "aisle")];
}

/// A point of the plan, in thousandths of the plan's own unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, Default)]
pub struct Point {
    /// Increases to the right.
    pub x_milli: i32,
    /// Increases downwards.
    pub y_milli: i32,
}

impl Point {
    /// The square of the distance, in square thousandths.
    pub fn distance_squared(self, other: Self) -> u64 {
        let dx = i64::from(self.x_milli) - i64::from(other.x_milli);
        let dy = i64::from(self.y_milli) - i64::from(other.y_milli);
        (dx * dx + dy * dy).cast_unsigned()
    }
}

/// A price category. Price tiers refer to categories by name.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Category {
    /// Unique in the plan.
    pub name: Box<str>,
    /// `#rrggbb`.
    pub color: Box<str>,
    /// Unrecognized fields of the imported plan file, as a JSON object; empty if there are none.
    pub extra: Box<str>,
}

impl Seat {
    pub fn is_wheelchair_space(&self) -> bool {
        self.attributes & attribute::WHEELCHAIR != 0
    }

    pub const fn has_restricted_view(&self) -> bool {
        self.attributes & attribute::RESTRICTED_VIEW != 0
    }

    /// The names of the seat's attributes, from [`attribute::NAMES`].
    pub fn attribute_names(&self) -> impl Iterator<Item = &'static str> {
        let bits = self.attributes;
        attribute::NAMES.into_iter().filter(move |(bit, _)| bits & bit != 0).map(|(_, name)| name)
    }
}

/// A part of the venue, called a zone in the plan file.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Section {
    /// Unique in the plan.
    pub id: Box<str>,
    pub name: Box<str>,
    /// Unrecognized fields of the imported plan file, as a JSON object; empty if there are none.
    pub extra: Box<str>,
}

/// A row: the seats `first..first + len`, in physical order.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Row {
    /// An index into [`Plan::sections`].
    pub section: u16,
    pub label: Box<str>,
    /// The index in [`Plan::seats`] of the row's first seat.
    pub first: u32,
    pub len: u32,
    /// Unrecognized fields of the imported plan file, as a JSON object; empty if there are none.
    pub extra: Box<str>,
}

/// An individually sold seat. Its place number is its index in [`Plan::seats`].
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Seat {
    /// The place id that clients use. It is unique and stable within the plan.
    pub id: Box<str>,
    /// The number or letter that is shown to buyers. Not the seat's index in the plan.
    pub number: Box<str>,
    /// An index into [`Plan::rows`].
    pub row: u32,
    /// An index into [`Plan::categories`].
    pub category: u16,
    /// Bits of [`attribute`].
    pub attributes: u8,
    pub at: Point,
    /// Unrecognized fields of the imported plan file, as a JSON object; empty if there are none.
    pub extra: Box<str>,
}

/// Unnumbered places sold by quantity.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Area {
    /// The id that clients use: unique in the plan.
    pub id: Box<str>,
    pub name: Box<str>,
    /// An index into [`Plan::sections`].
    pub section: u16,
    /// An index into [`Plan::categories`]. An area without a category is shown on the plan but not sold.
    pub category: Option<u16>,
    /// The number of places; 0 if the area is only drawn.
    pub capacity: u32,
    /// The outline and style from the plan file, as a JSON object.
    pub shape: Box<str>,
}

/// Adjacent seats `first..first + len` within one row, with no wide gap between them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Run {
    /// The index in [`Plan::seats`] of the run's first seat.
    pub first: u32,
    pub len: u32,
}

impl Run {
    pub fn seats(self) -> Range<u32> {
        self.first..self.first + self.len
    }
}

/// One version of a seating plan. A seat's number is its index in `seats`; areas are indexed separately.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Plan {
    pub id: PlanId,
    pub organization: OrganizationId,
    pub venue: VenueId,
    pub name: Box<str>,
    /// SHA-256 of the plan's content, calculated by the importer. It permanently identifies the geometry.
    pub hash: [u8; 32],
    /// Width and height, in thousandths of the plan's own unit.
    pub size: Point,
    /// The point that the audience faces. Best-available seats are ranked by their distance from it.
    pub focal_point: Point,
    pub categories: Vec<Category>,
    /// Sections in the order of the plan.
    pub sections: Vec<Section>,
    /// Rows, section by section.
    pub rows: Vec<Row>,
    /// Seats, row by row.
    pub seats: Vec<Seat>,
    pub areas: Vec<Area>,
    /// Runs of neighbouring seats, ascending.
    pub runs: Vec<Run>,
    /// A hash table from seat id to seat number + 1, with 0 for an empty slot. The hash includes the plan's id, which
    /// is random and chosen after the seats are known, so nobody can choose seat ids that collide.
    pub by_id: Vec<u32>,
    /// Unrecognized fields of the imported plan file, as a JSON object; empty if there are none.
    pub extra: Box<str>,
    pub created_at_ms: u64,
    /// The plan of which this is a copy with other capacities. It is for some showtimes only, and no new version.
    pub capacity_of: Added<PlanId, 13>,
}

/// What a ticket or a reservation tells its holder about a place.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlaceFacts<'a> {
    venue: VenueId,
    /// A seat's section, row and number, or an area's name.
    name: [&'a str; 3],
    /// The bits of [`attribute`] that tickets name.
    attributes: u8,
}

impl Plan {
    /// `None` for a place in an area.
    pub fn seat_at(&self, place: TicketPlace) -> Option<&Seat> {
        let TicketPlace::Seat(number) = place else { return None };
        self.seats.get(number as usize)
    }

    pub fn is_wheelchair_space(&self, place: TicketPlace) -> bool {
        self.seat_at(place).is_some_and(Seat::is_wheelchair_space)
    }

    /// Seats plus the capacity of all areas.
    pub fn places(&self) -> u32 {
        self.seats.len() as u32 + self.areas.iter().map(|a| a.capacity).sum::<u32>()
    }

    /// The number of the seat with this place id.
    pub fn seat_number(&self, id: &str) -> Option<u32> {
        self.slots(id).find_map(|slot| match self.by_id.get(slot) {
            None | Some(0) => Some(None),
            Some(found) => (self.seat_id(found - 1) == id).then_some(Some(found - 1)),
        })?
    }

    /// The slots of `by_id` to probe for a seat id, in order.
    fn slots(&self, id: &str) -> impl Iterator<Item = usize> + use<> {
        let len = self.by_id.len();
        let first = digest::hash((self.id, id)) as usize;
        (0..len).map(move |step| first.wrapping_add(step) & (len - 1))
    }

    /// The size of `by_id`, chosen so that at least half of the slots stay empty.
    const fn slots_for(seats: usize) -> usize {
        (seats * 2).next_power_of_two()
    }

    fn seat_id(&self, number: u32) -> &str {
        self.seats.get(number as usize).map_or("", |s| &s.id)
    }

    pub fn area_index(&self, id: &str) -> Option<u16> {
        self.areas.iter().position(|a| &*a.id == id).map(|i| i as u16)
    }

    pub fn row_of(&self, seat: &Seat) -> Option<&Row> {
        self.rows.get(seat.row as usize)
    }

    /// The index of the seat's section.
    pub fn section_of(&self, seat: &Seat) -> u16 {
        self.row_of(seat).map_or(0, |r| r.section)
    }

    /// The display name of a seat: section, row and number.
    pub fn label(&self, number: u32) -> String {
        let Some(seat) = self.seats.get(number as usize) else { return String::new() };
        let row = self.row_of(seat);
        let section = row.and_then(|r| self.sections.get(r.section as usize)).map_or("", |s| &s.name);
        [section, " ", row.map_or("", |r| &r.label), "-", &seat.number].concat()
    }

    /// `None` if the plan has no such place.
    pub fn facts(&self, place: TicketPlace) -> Option<PlaceFacts<'_>> {
        let (name, attributes) = match place {
            TicketPlace::Area(area) => ([&*self.areas.get(usize::from(area))?.name, "", ""], 0),
            TicketPlace::Seat(_) => {
                let seat = self.seat_at(place)?;
                let row = self.row_of(seat)?;
                let section = self.sections.get(usize::from(row.section))?;
                ([&*section.name, &*row.label, &*seat.number], seat.attributes & !attribute::AISLE)
            }
        };
        Some(PlaceFacts { venue: self.venue, name, attributes })
    }

    /// The run of adjacent seats that contains a seat, found by binary search.
    pub fn run_of(&self, number: u32) -> Option<Run> {
        let at = self.runs.partition_point(|r| r.first <= number).checked_sub(1)?;
        self.runs.get(at).copied().filter(|r| r.seats().contains(&number))
    }

    /// Builds `by_id`. Call this last when creating a plan, once the plan has its final id.
    pub fn build_index(&mut self) {
        self.by_id = vec![0; Self::slots_for(self.seats.len())];
        for number in 0..self.seats.len() as u32 {
            let free = self.slots(self.seat_id(number)).find(|slot| self.by_id.get(*slot) == Some(&0));
            if let Some(slot) = free.and_then(|slot| self.by_id.get_mut(slot)) {
                *slot = number + 1;
            }
        }
    }

    /// The first rule that the plan breaks, if any. `ImportPlan` rejects such a plan.
    pub fn defect(&self) -> Option<PlanDefect> {
        let too_large = |what: &str, n: usize, max: usize| {
            (n > max).then(|| PlanDefect::TooLarge { of: what.into(), count: n, max })
        };
        let places: u64 = self.seats.len() as u64 + self.areas.iter().map(|a| u64::from(a.capacity)).sum::<u64>();
        too_large("places", places as usize, limits::PLAN_PLACES_MAX as usize)
            .or_else(|| too_large("sections", self.sections.len(), limits::PLAN_SECTIONS_MAX))
            .or_else(|| too_large("rows", self.rows.len(), limits::PLAN_ROWS_MAX))
            .or_else(|| too_large("areas", self.areas.len(), limits::PLAN_AREAS_MAX))
            .or_else(|| too_large("categories", self.categories.len(), limits::PLAN_CATEGORIES_MAX))
            .or_else(|| (places == 0).then_some(PlanDefect::NothingToSell))
            .or_else(|| self.defect_of_seats())
            .or_else(|| self.defect_of_runs())
            .or_else(|| self.defect_of_areas())
    }

    fn defect_of_seats(&self) -> Option<PlanDefect> {
        let mut next = 0_u32;
        for (i, row) in self.rows.iter().enumerate() {
            if row.first != next || usize::from(row.section) >= self.sections.len() {
                return Some(PlanDefect::RowOutOfOrder { row: i, label: row.label.clone() });
            }
            let Some(end) = next.checked_add(row.len) else {
                return Some(PlanDefect::RowTooLong { row: i, label: row.label.clone() });
            };
            next = end;
        }
        if next as usize != self.seats.len() || self.by_id.len() != Self::slots_for(self.seats.len()) {
            return Some(PlanDefect::RowsAndSeatsDiffer);
        }
        for (number, seat) in self.seats.iter().enumerate() {
            let is_in_row = |row: &Row| (row.first..row.first + row.len).contains(&(number as u32));
            if !self.row_of(seat).is_some_and(is_in_row) || usize::from(seat.category) >= self.categories.len() {
                return Some(PlanDefect::BadSeatReference { id: seat.id.clone() });
            }
            if seat.id.is_empty() || seat.id.chars().count() > limits::LABEL_CHARS_MAX {
                return Some(PlanDefect::BadSeatId { seat: number, max: limits::LABEL_CHARS_MAX });
            }
        }
        if self.by_id.iter().any(|n| *n as usize > self.seats.len()) {
            return Some(PlanDefect::BadSeatIndex);
        }
        let mut numbered = (0_u32..).zip(&self.seats);
        let duplicate = numbered.find(|(number, seat)| self.seat_number(&seat.id) != Some(*number));
        duplicate.map(|(_, seat)| PlanDefect::DuplicateSeat { id: seat.id.clone() })
    }

    /// Checks that the runs ascend, do not overlap, and each lie within one row.
    fn defect_of_runs(&self) -> Option<PlanDefect> {
        let mut next = 0_u32;
        for run in &self.runs {
            let row = self.seats.get(run.first as usize).and_then(|seat| self.row_of(seat));
            let end = run.first.checked_add(run.len);
            let within = row.zip(end).is_some_and(|(row, end)| end <= row.first + row.len);
            if run.len == 0 || run.first < next || !within {
                return Some(PlanDefect::SeatsNotAdjacent { first: run.first });
            }
            next = run.first + run.len;
        }
        None
    }

    fn defect_of_areas(&self) -> Option<PlanDefect> {
        self.areas.iter().enumerate().find_map(|(i, area)| {
            if self.areas.iter().skip(i + 1).any(|other| other.id == area.id) {
                return Some(PlanDefect::DuplicateArea { id: area.id.clone() });
            }
            if area.id.is_empty() || area.id.chars().count() > limits::LABEL_CHARS_MAX {
                return Some(PlanDefect::BadAreaId { area: i, max: limits::LABEL_CHARS_MAX });
            }
            let known = area.category.is_none_or(|c| usize::from(c) < self.categories.len());
            let sold = area.capacity == 0 || area.category.is_some();
            (!known || !sold || usize::from(area.section) >= self.sections.len())
                .then(|| PlanDefect::BadAreaReference { id: area.id.clone() })
        })
    }
}
