//! Unit tests of `plans`.

mod csv;
mod encoding;
mod export;
mod generate;
mod import;
mod names;
mod numbers;
mod order;

use api::internals::plans::import::ParsedPlan;
use booking::ids::{OrganizationId, PlanId, VenueId};
use booking::plan::Plan;

fn assigned((plan, warnings): (ParsedPlan, Vec<String>)) -> (Plan, Vec<String>) {
    (plan.assign(PlanId(1), OrganizationId(1), VenueId(1)), warnings)
}
