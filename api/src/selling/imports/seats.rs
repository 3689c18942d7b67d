//! Matches an imported line to a place in a plan. Venues write the same seat as `Parkett, Reihe 5, Platz 12` or
//! `PARKETT 5/12`, so only the sequence of names and numbers is compared, without the words for row and seat.

use std::collections::HashMap;
use std::collections::hash_map::Entry;

use booking::catalogue::plans::Plan;
use booking::selling::orders::TicketPlace;
use search::names::key;

/// The words for row, seat and number in several languages, in the normal form of `search::names::key`. Matching
/// ignores them.
const IGNORED_WORDS: [&str; 22] = [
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

/// Reduces a label to its names and numbers, separated by spaces: `Reihe A12` becomes `a 12`.
pub fn normalize_label(text: &str) -> String {
    let text = key(text);
    let mut words: Vec<String> = Vec::new();
    let mut before = ' ';
    for c in text.chars() {
        if c.is_alphanumeric() {
            let continues_word = before.is_alphanumeric() && before.is_ascii_digit() == c.is_ascii_digit();
            match words.last_mut().filter(|_| continues_word) {
                Some(word) => word.push(c),
                None => words.push(c.into()),
            }
        }
        before = c;
    }
    let number = |word: &String| word.trim_start_matches('0').to_owned();
    let is_number = |word: &String| word.bytes().all(|byte| byte.is_ascii_digit()) && !number(word).is_empty();
    let significant = words.iter().filter(|word| !IGNORED_WORDS.contains(&word.as_str()));
    significant.map(|word| if is_number(word) { number(word) } else { word.clone() }).collect::<Vec<_>>().join(" ")
}

/// A plan's places by normalized label.
pub(crate) struct SeatIndex {
    /// By section, row and number.
    by_full_label: HashMap<String, u32>,
    /// By row and number. `None` if several seats share that label.
    by_short_label: HashMap<String, Option<u32>>,
    areas: HashMap<String, u16>,
    /// Set if the plan has exactly one area and no seats.
    only_area: Option<u16>,
    has_sections: bool,
}

impl SeatIndex {
    pub(crate) fn new(plan: &Plan) -> Self {
        let (mut whole, mut short) = (HashMap::new(), HashMap::new());
        for (number, seat) in (0_u32..).zip(&plan.seats) {
            let row = plan.row_of(seat).map_or("", |row| &row.label);
            let section = plan.sections.get(usize::from(plan.section_of(seat))).map_or("", |section| &section.name);
            let label = normalize_label(&format!("{row} / {}", seat.number));
            match short.entry(label) {
                Entry::Occupied(mut other) => *other.get_mut() = None,
                Entry::Vacant(free) => {
                    free.insert(Some(number));
                }
            }
            whole.entry(normalize_label(&format!("{section} / {row} / {}", seat.number))).or_insert(number);
        }
        let areas = (0_u16..).zip(&plan.areas).filter(|(_, area)| area.capacity > 0);
        let by_name = areas.clone().flat_map(|(at, area)| [(key(&area.name), at), (key(&area.id), at)]);
        let only = (plan.seats.is_empty() && areas.clone().count() == 1).then(|| areas.clone().map(|(at, _)| at));
        let has_sections = plan.sections.len() > 1;
        Self {
            by_full_label: whole,
            by_short_label: short,
            areas: by_name.collect(),
            only_area: only.and_then(|mut only| only.next()),
            has_sections,
        }
    }

    /// `place` is an id or a full label. Any of the four may be empty.
    pub(crate) fn find(&self, plan: &Plan, [place, section, row, seat]: [&str; 4]) -> Option<TicketPlace> {
        if let Some(seat) = plan.seat_number(place.trim()).filter(|_| !place.trim().is_empty()) {
            return Some(TicketPlace::Seat(seat));
        }
        let (row_and_seat, place_label) = (format!("{row} / {seat}"), normalize_label(place));
        let has_seat = !seat.trim().is_empty();
        let whole = has_seat
            .then(|| normalize_label(&format!("{section} / {row_and_seat}")))
            .filter(|_| !section.trim().is_empty());
        let found = whole.iter().chain([&place_label]).find_map(|label| self.by_full_label.get(label));
        // Row and seat alone are only tried if the line names no section, or if the plan has only one section, which
        // the old system may have named differently. Otherwise a seat in the wrong section could match.
        let short = has_seat && (section.trim().is_empty() || !self.has_sections);
        let short = short.then(|| normalize_label(&row_and_seat));
        let found = found.copied().or_else(|| {
            short.iter().chain([&place_label]).find_map(|label| self.by_short_label.get(label).copied().flatten())
        });
        if let Some(seat) = found {
            return Some(TicketPlace::Seat(seat));
        }
        if has_seat {
            return None;
        }
        let area = [place, section, row].into_iter().find_map(|name| self.areas.get(&key(name)));
        let has_no_place = place.trim().is_empty();
        area.copied().or(self.only_area.filter(|_| has_no_place)).map(TicketPlace::Area)
    }
}
