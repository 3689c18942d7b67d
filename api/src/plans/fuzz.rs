//! Seating plans as staff could send them, in each form, for `tests/fuzz`: what is taken is sound, or named as unsound by
//! the rules, and survives its export.

use booking::ids::{OrganizationId, PlanId, VenueId};
use booking::plan::Plan;

use super::import::ParsedPlan;
use super::{csv, encoding, export, generate, json};
use crate::problem::Problem;

fn assigned(plan: ParsedPlan) -> Plan {
    plan.assign(PlanId(1), OrganizationId(1), VenueId(1))
}

/// A plan ready for the rules, read twice; nothing if it is refused.
fn twice(read: impl Fn() -> Result<(ParsedPlan, Vec<String>), Problem>) -> Option<Plan> {
    let ((plan, warnings), (again, said)) = (read().ok()?, read().ok()?);
    let (plan, again) = (assigned(plan), assigned(again));
    assert_eq!((&plan, &warnings), (&again, &said), "the same input makes the same plan");
    for (number, seat) in (0_u32..).zip(&plan.seats) {
        assert_eq!(plan.seat_number(&seat.id), Some(number), "a seat is found by its id");
    }
    comes_back(&plan);
    Some(plan)
}

/// A plan that the rules take is the same after its export and import.
fn comes_back(plan: &Plan) {
    if plan.defect().is_some() {
        return;
    }
    let text = serde_json::to_string(&export::form(plan)).unwrap_or_default();
    match json::read(&text) {
        Ok((back, warnings)) => {
            assert_eq!((&assigned(back), warnings.len()), (plan, 0), "the import of an export");
        }
        Err(problem) => panic!("an export is refused: {problem:?}"),
    }
}

/// The open form.
pub(crate) fn form(bytes: &[u8]) -> Option<Plan> {
    twice(|| json::read(&encoding::decode(bytes, None)?))
}

/// CSV.
pub(crate) fn table(bytes: &[u8]) -> Option<Plan> {
    twice(|| csv::read(&encoding::decode(bytes, None)?, "Hall"))
}

/// A simple hall.
pub(crate) fn hall(bytes: &[u8]) -> Option<Plan> {
    let hall: generate::HallBody = serde_json::from_slice(bytes).ok()?;
    twice(|| generate::read(&hall))
}
