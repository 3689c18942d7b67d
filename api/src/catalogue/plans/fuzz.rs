//! Entry points for `tests/fuzz`, one for each input format of seating plans. A plan that parses must be consistent
//! and, unless the rules reject it, must survive an export and import.

use booking::catalogue::plans::Plan;
use booking::ids::{OrganizationId, PlanId, VenueId};
use plan_import::{Error, ParsedPlan, csv, export, generate, json};

fn assigned(plan: ParsedPlan) -> Plan {
    plan.assign(PlanId(1), OrganizationId(1), VenueId(1))
}

/// Parses the input twice and checks the plan's properties. `None` if the input is rejected.
fn parse_and_check(read: impl Fn() -> Result<(ParsedPlan, Vec<String>), Error>) -> Option<Plan> {
    let ((plan, warnings), (again, warnings_again)) = (read().ok()?, read().ok()?);
    let (plan, again) = (assigned(plan), assigned(again));
    assert_eq!((&plan, &warnings), (&again, &warnings_again), "the same input makes the same plan");
    for (number, seat) in (0_u32..).zip(&plan.seats) {
        assert_eq!(plan.seat_number(&seat.id), Some(number), "a seat is found by its id");
    }
    assert_round_trip(&plan);
    Some(plan)
}

/// Asserts that a plan which the rules accept is unchanged by an export and import.
fn assert_round_trip(plan: &Plan) {
    if plan.defect().is_some() {
        return;
    }
    let text = serde_json::to_string(&export::open_format(plan)).unwrap_or_default();
    match json::parse(&text) {
        Ok((reimported, warnings)) => {
            assert_eq!((&assigned(reimported), warnings.len()), (plan, 0), "the import of an export");
        }
        Err(error) => panic!("an export is rejected: {error:?}"),
    }
}

pub(crate) fn json_plan(bytes: &[u8]) -> Option<Plan> {
    parse_and_check(|| json::parse(&plan_import::decode(bytes, None)?))
}

pub(crate) fn csv_plan(bytes: &[u8]) -> Option<Plan> {
    parse_and_check(|| csv::parse(&plan_import::decode(bytes, None)?, "Hall"))
}

/// Fuzzes the generator of simple halls, with the input as its JSON request body.
pub(crate) fn generated_plan(bytes: &[u8]) -> Option<Plan> {
    let hall: generate::HallBody = serde_json::from_slice(bytes).ok()?;
    parse_and_check(|| generate::build(&hall))
}
