//! Unit tests of `plans::export`.

use api::internals::plans::export::form;
use api::internals::plans::generate::HallBody;
use api::internals::plans::{csv, generate, json};
use booking::plan::{Plan, Seat};
use serde_json::{Value, json};

use crate::unit::plans::assigned;

/// The plan, and the plan that its export makes.
fn there_and_back(bytes: &[u8]) -> (Plan, Plan, Value) {
    let (plan, _) = assigned(json::read(std::str::from_utf8(bytes).unwrap()).map_err(|p| p.write("")).unwrap());
    let exported = serde_json::to_vec(&form(&plan)).unwrap();
    let (back, warnings) =
        assigned(json::read(std::str::from_utf8(&exported).unwrap()).map_err(|p| p.write("")).unwrap());
    assert_eq!(warnings, Vec::<String>::new(), "an export is in order");
    (plan, back, serde_json::from_slice(&exported).unwrap())
}

#[test]
fn the_import_of_an_export_is_the_same_plan() {
    for name in ["studio", "playhouse", "arena"] {
        let path = format!("{}/../deploy/plans/{name}.json", env!("CARGO_MANIFEST_DIR"));
        let (plan, back, _) = there_and_back(&std::fs::read(path).unwrap());
        assert!(plan == back, "{name}");
        assert_eq!(plan.hash, back.hash);
    }
}

#[test]
fn unknown_members_defects_and_odd_numbers_survive() {
    let odd = r##"{"name": " Old house ", "version": {"a": [1.1, null]}, "focal_point": {"x": 0.1, "y": -0.0},
        "categories": [{"name": "A", "color": "#abcdef", "note": 7}],
        "zones": [{"uuid": "z", "position": {"x": 0.1, "y": 0.2},
            "rows": [{"row_number": 7, "row_label": "%s", "position": {"x": 0.3}, "seats": [
                {"seat_guid": "g", "uuid": "u", "category": "A", "radius": 3.7, "start_direction": "<", "tilt": 0.1},
                {"seat_guid": "g", "category": "A", "attributes": ["companion"]}, {"category": "A"}]}],
            "areas": [{"shape": "text", "text": {"text": "Stage", "position": {"x": 1.15, "y": 2}}, "rotation": 30,
                "position": {"x": -0.0, "y": 33.333333333333336}}]}]}"##;
    let (plan, back, exported) = there_and_back(odd.as_bytes());
    assert_eq!(plan, back);
    assert_eq!(exported.pointer("/version/a/0"), Some(&1.1.into()));
    assert_eq!(exported.pointer("/categories/0/note"), Some(&7.into()));
    assert_eq!(exported.pointer("/zones/0/uuid"), Some(&"z".into()));
    assert_eq!(exported.pointer("/zones/0/rows/0/row_label"), Some(&"%s".into()));
    assert_eq!(exported.pointer("/zones/0/rows/0/seats/0/start_direction"), Some(&"<".into()));
    assert_eq!(exported.pointer("/zones/0/rows/0/seats/0/radius"), Some(&3.7.into()));
    assert_eq!(exported.pointer("/zones/0/rows/0/seats/1/seat_guid"), Some(&"g~2".into()));
    assert_eq!(exported.pointer("/zones/0/rows/0/seats/2/seat_guid"), Some(&"zone-1-7-3".into()));
    assert_eq!(exported.pointer("/zones/0/areas/0/text/text"), Some(&"Stage".into()));
}

/// The largest plan there may be, in each form. The bound is loose, for a busy machine and a build without
/// optimizations; what is quadratic anywhere takes minutes.
#[test]
fn a_hundred_thousand_places_are_read_in_seconds() {
    let block = |n: u32| json!({"name": format!("Block {n}"), "rows": 25, "seats": 20, "aisles": [10], "categories": [{"category": "A"}]});
    let hall = json!({"name": "Stadium", "sections": (0..200).map(block).collect::<Vec<_>>()});
    let begun = tokio::time::Instant::now();
    let hall: HallBody = serde_json::from_value(hall).unwrap();
    let (plan, _) = assigned(generate::read(&hall).map_err(|p| p.write("")).unwrap());
    let (plan, back, _) = there_and_back(&serde_json::to_vec(&form(&plan)).unwrap());
    assert!(plan == back && plan.places() == 100_000 && plan.defect().is_none());
    let seat = |s: &Seat| {
        let row = &plan.rows[s.row as usize];
        format!("{},{},{},A\n", plan.sections[usize::from(row.section)].name, row.label, s.number)
    };
    let table: String =
        std::iter::once("section,row,seat,category\n".to_owned()).chain(plan.seats.iter().map(seat)).collect();
    let (table, _) = assigned(csv::read(&table, "Stadium").map_err(|p| p.write("")).unwrap());
    assert_eq!(table.places(), 100_000);
    // Four plans of this size were read, one generated.
    assert!(begun.elapsed() < std::time::Duration::from_mins(1), "{:?}", begun.elapsed());
}
