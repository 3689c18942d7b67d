//! A sample of the command that changes a hold.

use booking::Command;
use booking::command::ChangeHold;
use booking::ids::PlanId;

use super::{ORG, SHOW};
use crate::fixture::empty_hold;

pub(super) fn commands() -> Vec<Command> {
    vec![Command::ChangeHold(ChangeHold { organization: Some(ORG), wanted: empty_hold(3, SHOW, PlanId(4)) }.into())]
}
