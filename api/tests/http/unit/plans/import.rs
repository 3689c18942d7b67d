//! Unit tests of `plans::import`.

use api::internals::plans::json::read;
use api::internals::problem::Kind;
use booking::plan::{Plan, Point};

use crate::unit::plans::assigned;

fn plan(name: &str) -> (Plan, Vec<String>) {
    let path = format!("{}/../deploy/plans/{name}.json", env!("CARGO_MANIFEST_DIR"));
    let (plan, warnings) = assigned(read(&std::fs::read_to_string(path).unwrap()).map_err(|p| p.write("")).unwrap());
    assert_eq!(plan.defect(), None);
    (plan, warnings)
}

#[test]
fn the_three_plans_are_taken() {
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

fn refusal(body: &str) -> String {
    let problem = read(body).err().unwrap();
    assert_eq!(problem.kind(), Kind::InvalidPlan, "{body}");
    problem.member("pointer").unwrap().as_str().unwrap().to_owned()
}

#[test]
fn a_refused_plan_names_its_place() {
    let seat = |seat: &str| {
        format!(r#"{{"categories":[{{"name":"A"}}],"zones":[{{"rows":[{{"seats":[{{"category":"A"}},{seat}]}}]}}]}}"#)
    };
    assert_eq!(refusal(&seat(r#"{"category":"B"}"#)), "/zones/0/rows/0/seats/1/category");
    assert_eq!(refusal(&seat("{}")), "/zones/0/rows/0/seats/1/category");
    assert_eq!(refusal(&seat(r#"{"category":"A","position":{"x":1e300}}"#)), "/zones/0/rows/0/seats/1/position");
    assert_eq!(refusal(&seat(r#"{"category":"A","position":{"x":"1"}}"#)), "/zones/0/rows/0/seats/1/position/x");
    assert_eq!(refusal(&seat(r#"{"category":"A","attributes":["gold"]}"#)), "/zones/0/rows/0/seats/1/attributes/0");
    assert_eq!(refusal(r#"{"name":"x"}"#), "");
    assert_eq!(refusal(r#"{"zones":[{"areas":[{"capacity":5}]}]}"#), "/zones/0/areas/0/category");
    assert_eq!(refusal(r#"{"zones":[{"areas":[{"capacity":-5}]}]}"#), "/zones/0/areas/0/capacity");
}

#[test]
fn gaps_and_row_ends_part_neighbours_and_columns_do_not() {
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
    let (plan, _) = assigned(read(&body).map_err(|p| p.write("")).unwrap());
    let runs: Vec<(u32, u32)> = plan.runs.iter().map(|r| (r.first, r.len)).collect();
    assert_eq!(runs, [(0, 3), (3, 2), (5, 2), (7, 4)]);
    assert_eq!(&*plan.sections[0].extra, r#"{"odd":1}"#);
}
