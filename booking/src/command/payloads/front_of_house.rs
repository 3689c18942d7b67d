//! Commands that tick off what staff have done for one party. `organization` is always the caller's.

use serde::{Deserialize, Serialize};

use crate::ids::{OrderId, OrganizationId, ShowtimeId};
use crate::selling::calls::Party;
use crate::selling::orders::pickup::Pickup;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetRung {
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    pub party: Party,
    pub is_rung: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPickup {
    pub organization: OrganizationId,
    pub order: OrderId,
    /// `None` if the tickets are not at the box office after all.
    pub pickup: Option<Pickup>,
}
