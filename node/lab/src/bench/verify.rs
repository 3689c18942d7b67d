//! The check after a run: every acknowledged sale exists, and no seat has two owners. It reads the state back through
//! the REST API, and knows only the list of acknowledged sales from the run.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use client::{RestClient, items, text};
use serde::Serialize;
use serde_json::Value;

use super::load::Sale;
use super::setup;

#[derive(Debug, Clone, Default, Serialize)]
pub(super) struct CheckReport {
    pub(super) acknowledged_sales: usize,
    /// Sales that were acknowledged, but are missing or have different seats.
    missing_sales: usize,
    /// Seats that appear in more than one order.
    seats_with_two_owners: usize,
    /// Seats that two buyers held at the same time, as observed by the buyers.
    overlapping_holds: u64,
    /// Seats that are sold on the seat map but in no order, or vice versa.
    seats_that_disagree: usize,
    /// Orders that exist although their responses were lost.
    unacknowledged_sales: usize,
}

impl CheckReport {
    /// Whether no violation was found. An unacknowledged sale is not a violation unless its seats were sold twice.
    pub(super) fn is_sound(&self) -> bool {
        let wrong = self.missing_sales + self.seats_with_two_owners + self.seats_that_disagree;
        wrong == 0 && self.overlapping_holds == 0
    }
}

/// Reads back the orders and seat maps, and compares them with the acknowledged sales.
pub(super) async fn check(
    rest: &mut RestClient,
    showtimes: &[String],
    sales: &[Sale],
    overlaps: u64,
) -> anyhow::Result<CheckReport> {
    let mut report =
        CheckReport { acknowledged_sales: sales.len(), overlapping_holds: overlaps, ..CheckReport::default() };
    let mut by_showtime: BTreeMap<usize, Vec<&Sale>> = BTreeMap::new();
    for sale in sales {
        by_showtime.entry(sale.showtime).or_default().push(sale);
    }
    // Check one showtime beyond the last with acknowledged sales, since it may have unacknowledged ones.
    let last = by_showtime.keys().next_back().map_or(1, |last| last + 2);
    for (i, showtime) in showtimes.iter().enumerate().take(last) {
        let orders = rest.list(&format!("/api/v1/orders?showtime={showtime}&consistency=linearizable")).await?;
        let seats = rest.get(&format!("/api/v1/showtimes/{showtime}/seats?consistency=linearizable")).await?;
        let acknowledged = by_showtime.get(&i).map_or_default(Vec::as_slice);
        compare(&mut report, acknowledged, &orders, &text(&seats, "states"));
    }
    Ok(report)
}

fn compare(report: &mut CheckReport, acknowledged: &[&Sale], orders: &[Value], states: &str) {
    let mut owners: HashMap<String, usize> = HashMap::new();
    let mut places_by_order: HashMap<String, BTreeSet<String>> = HashMap::new();
    for order in orders {
        let places: BTreeSet<String> = place_ids(order).collect();
        for place in &places {
            *owners.entry(place.clone()).or_default() += 1;
        }
        places_by_order.insert(text(order, "id"), places);
    }
    report.seats_with_two_owners += owners.values().filter(|n| **n > 1).count();
    for sale in acknowledged {
        let places = sale.seats.iter().copied().map(setup::place_id).collect();
        report.missing_sales += usize::from(places_by_order.remove(&sale.order) != Some(places));
    }
    report.unacknowledged_sales += places_by_order.len();
    let sold = states.bytes().enumerate().filter(|(_, state)| *state == b'2');
    let sold: BTreeSet<String> = sold.map(|(seat, _)| setup::place_id(seat as u32)).collect();
    let owned: BTreeSet<String> = owners.into_keys().collect();
    report.seats_that_disagree += sold.symmetric_difference(&owned).count();
}

fn place_ids(order: &Value) -> impl Iterator<Item = String> {
    items(order, "items").iter().flat_map(|item| items(item, "places")).map(|place| text(place, "id"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn sale(order: &str, seat: u32) -> Sale {
        Sale { order: order.to_owned(), showtime: 0, seats: vec![seat, seat + 1] }
    }

    fn order(id: &str, seats: [u32; 2]) -> Value {
        json!({"id": id, "items": [{"places": seats.map(|s| json!({"id": setup::place_id(s)}))}]})
    }

    #[test]
    fn violations_are_detected() {
        let mut sound = CheckReport::default();
        compare(&mut sound, &[&sale("a", 0)], &[order("a", [0, 1])], "2200");
        assert!(sound.is_sound());

        let mut missing = CheckReport::default();
        compare(&mut missing, &[&sale("a", 0)], &[], "0000");
        assert_eq!((missing.missing_sales, missing.is_sound()), (1, false));

        let mut twice = CheckReport::default();
        let (a, b) = (sale("a", 0), sale("b", 1));
        compare(&mut twice, &[&a, &b], &[order("a", [0, 1]), order("b", [1, 2])], "2220");
        assert_eq!((twice.seats_with_two_owners, twice.is_sound()), (1, false));

        let mut unpaid = CheckReport::default();
        compare(&mut unpaid, &[&sale("a", 0)], &[order("a", [0, 1])], "2220");
        assert_eq!((unpaid.seats_that_disagree, unpaid.is_sound()), (1, false));
    }
}
