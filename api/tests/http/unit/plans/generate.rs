//! Unit tests of `plans::generate`.

use api::internals::plans::generate::{HallBody, Numbering, RowLabels, read, row_label, seat_number};
use api::internals::problem::Problem;
use booking::plan::Plan;
use serde_json::{Value, json};

use crate::unit::plans::assigned;

fn made(body: Value) -> Result<Plan, Problem> {
    let hall: HallBody = serde_json::from_value(body).unwrap();
    let (plan, warnings) = assigned(read(&hall)?);
    assert_eq!(warnings, Vec::<String>::new());
    assert_eq!(plan.defect(), None);
    Ok(plan)
}

fn plan(body: Value) -> Plan {
    made(body).map_err(|p| p.write("")).unwrap()
}

#[test]
fn numbers_run_as_the_scheme_says() {
    let row = |scheme, of| (0..of).map(|at| seat_number(scheme, at, of)).collect::<Vec<_>>();
    assert_eq!(row(Numbering::Plain, 5), [1, 2, 3, 4, 5]);
    assert_eq!(row(Numbering::RightToLeft, 5), [5, 4, 3, 2, 1]);
    assert_eq!(row(Numbering::OddEven, 6), [1, 3, 5, 6, 4, 2]);
    assert_eq!(row(Numbering::OddEven, 5), [1, 3, 5, 4, 2]);
    assert_eq!(row(Numbering::CentreOut, 6), [5, 3, 1, 2, 4, 6]);
    assert_eq!(row(Numbering::CentreOut, 5), [5, 3, 1, 2, 4]);
    for scheme in [Numbering::Plain, Numbering::RightToLeft, Numbering::OddEven, Numbering::CentreOut] {
        for of in 1..40 {
            let mut numbers = row(scheme, of);
            numbers.sort_unstable();
            assert_eq!(numbers, (1..=of).collect::<Vec<_>>(), "{scheme:?} of {of}");
        }
    }
}

#[test]
fn rows_are_called_by_letters_without_i_and_o_and_go_on_after_z() {
    let label = |n| row_label(RowLabels::Letters, n);
    assert_eq!([1, 8, 9, 14, 24, 25, 26, 48, 49].map(label), ["A", "H", "J", "P", "Z", "AA", "AB", "AZ", "BA"]);
    assert_eq!(row_label(RowLabels::Numbers, 30), "30");
}

#[test]
fn a_hall_of_blocks_aisles_and_areas() {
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
    // It bends around the stage: the ends of a row are nearer to it, and mirror one another.
    let front = &plan.seats[..6];
    assert!(front[0].at.y_milli < front[2].at.y_milli);
    assert!((front[0].at.y_milli - front[5].at.y_milli).abs() <= 20);
    assert!(plan.seats.iter().all(|s| s.at.x_milli >= 0 && s.at.x_milli <= plan.size.x_milli));
}

#[test]
fn what_cannot_be_built_is_named_by_its_place() {
    let with = |member: &str, value: Value| {
        let mut body =
            json!({"name": "H", "sections": [{"name": "S", "rows": 2, "seats": 3, "categories": [{"category": "A"}]}]});
        body["sections"][0][member] = value;
        made(body).err().unwrap().member("pointer").unwrap().as_str().unwrap().to_owned()
    };
    assert_eq!(with("rows", json!(0)), "/sections/0/rows");
    assert_eq!(with("seats", json!([3])), "/sections/0/seats");
    assert_eq!(with("aisles", json!([2, 1])), "/sections/0/aisles");
    assert_eq!(with("seat_gap", json!(-1)), "/sections/0/seat_gap");
    assert_eq!(with("categories", json!([{"category": "A", "to": "A"}])), "/sections/0/categories");
    assert_eq!(with("categories", json!([{"category": "A", "to": "X"}])), "/sections/0/categories/0/to");
    assert_eq!(
        with("special", json!([{"row": "A", "seats": ["9"], "attributes": []}])),
        "/sections/0/special/0/seats/0"
    );
    let huge = json!({"name": "S", "rows": 500, "seats": 500, "categories": [{"category": "A"}]});
    assert!(made(json!({"name": "H", "sections": [huge]})).is_err());
    assert!(made(json!({"name": "H"})).is_err());
}
