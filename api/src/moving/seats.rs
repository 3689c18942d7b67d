//! Which place of a plan a line means. Houses write `Parkett, Reihe 5, Platz 12` or `PARKETT 5/12` for the same seat: what counts are the
//! names and numbers in their order, without the words for row and seat.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use booking::orders::TicketPlace;
use booking::plan::Plan;
use search::names::key;

use super::LineBody;

/// Words for row, seat and number that only say what follows, as `search::names::key` leaves them.
const WORDS: [&str; 22] = [
    "row",
    "seat",
    "no",
    "nr",
    "number",
    "reihe",
    "platz",
    "sitz",
    "sitzplatz",
    "nummer",
    "rang",
    "siege",
    "place",
    "numero",
    "sira",
    "koltuk",
    "numara",
    "fila",
    "asiento",
    "posto",
    "rij",
    "stoel",
];

/// Names and numbers of a text, apart: `Reihe A12` is `a 12`.
pub fn words(text: &str) -> String {
    let text = key(text);
    let mut words: Vec<String> = Vec::new();
    let mut before = ' ';
    for c in text.chars() {
        if c.is_alphanumeric() {
            let goes_on = before.is_alphanumeric() && before.is_ascii_digit() == c.is_ascii_digit();
            match words.last_mut().filter(|_| goes_on) {
                Some(word) => word.push(c),
                None => words.push(c.into()),
            }
        }
        before = c;
    }
    let number = |word: &String| word.trim_start_matches('0').to_owned();
    let is_number = |word: &String| word.bytes().all(|byte| byte.is_ascii_digit()) && !number(word).is_empty();
    let said = words.iter().filter(|word| !WORDS.contains(&word.as_str()));
    said.map(|word| if is_number(word) { number(word) } else { word.clone() }).collect::<Vec<_>>().join(" ")
}

/// The places of a plan by what lines call them.
pub(super) struct Seats {
    /// By section, row and number.
    whole: HashMap<String, u32>,
    /// By row and number, where only one seat is called so.
    short: HashMap<String, Option<u32>>,
    areas: HashMap<String, u16>,
    /// The only area, of a plan without seats.
    only: Option<u16>,
    has_sections: bool,
}

impl Seats {
    pub(super) fn of(plan: &Plan) -> Self {
        let (mut whole, mut short) = (HashMap::new(), HashMap::new());
        for (number, seat) in (0_u32..).zip(&plan.seats) {
            let row = plan.row_of(seat).map_or("", |row| &row.label);
            let section = plan.sections.get(usize::from(plan.section_of(seat))).map_or("", |section| &section.name);
            let called = words(&format!("{row} / {}", seat.number));
            match short.entry(called) {
                Entry::Occupied(mut other) => *other.get_mut() = None,
                Entry::Vacant(free) => {
                    free.insert(Some(number));
                }
            }
            whole.entry(words(&format!("{section} / {row} / {}", seat.number))).or_insert(number);
        }
        let areas = (0_u16..).zip(&plan.areas).filter(|(_, area)| area.capacity > 0);
        let by_name = areas.clone().flat_map(|(at, area)| [(key(&area.name), at), (key(&area.id), at)]);
        let only =
            Some(areas.clone().map(|(at, _)| at)).filter(|_| plan.seats.is_empty() && areas.clone().count() == 1);
        let has_sections = plan.sections.len() > 1;
        Self { whole, short, areas: by_name.collect(), only: only.and_then(|mut only| only.next()), has_sections }
    }

    /// The place that a line means.
    pub(super) fn find(&self, plan: &Plan, line: &LineBody) -> Option<TicketPlace> {
        let LineBody { place, section, row, seat, .. } = line;
        if let Some(seat) = plan.seat_number(place.trim()).filter(|_| !place.trim().is_empty()) {
            return Some(TicketPlace::Seat(seat));
        }
        let (row_and_seat, spelled) = (format!("{row} / {seat}"), words(place));
        let has_seat = !seat.trim().is_empty();
        let whole =
            has_seat.then(|| words(&format!("{section} / {row_and_seat}"))).filter(|_| !section.trim().is_empty());
        let found = whole.iter().chain([&spelled]).find_map(|called| self.whole.get(called));
        // A section that is not known here is another seat's, but where a house has one only and calls it otherwise.
        let short = has_seat && (section.trim().is_empty() || !self.has_sections);
        let short = short.then(|| words(&row_and_seat));
        let found = found
            .copied()
            .or_else(|| short.iter().chain([&spelled]).find_map(|called| self.short.get(called).copied().flatten()));
        if let Some(seat) = found {
            return Some(TicketPlace::Seat(seat));
        }
        if has_seat {
            return None;
        }
        let area = [place, section, row].into_iter().find_map(|name| self.areas.get(&key(name)));
        let is_free = place.trim().is_empty();
        area.copied().or(self.only.filter(|_| is_free)).map(TicketPlace::Area)
    }
}
