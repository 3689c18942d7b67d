//! Commands about extras and funds, and the parts of other commands that ask for order lines.

use serde::{Deserialize, Serialize};

use crate::finance::donations::FundDetails;
use crate::finance::money::Currency;
use crate::finance::payments::remote::GiftPurchase;
use crate::ids::{ExtraId, FundId, OrderId, OrganizationId, ShowtimeId, TicketId};
use crate::selling::extras::ExtraDetails;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetExtra {
    pub id: ExtraId,
    pub organization: OrganizationId,
    /// The version that the change is based on; `None` for a new extra.
    pub expected: Option<u64>,
    pub details: ExtraDetails,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetFund {
    pub id: FundId,
    pub organization: OrganizationId,
    /// The version that the change is based on; `None` for a new fund.
    pub expected: Option<u64>,
    pub details: FundDetails,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CollectExtras {
    pub organization: OrganizationId,
    pub ticket: TicketId,
    /// Of the code that was scanned; `None` if staff chose the ticket from a list.
    pub generation: Option<u16>,
    /// As orders and positions; if empty, all that go with the ticket.
    pub lines: Vec<(OrderId, u16)>,
    pub is_undo: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtraQuantity {
    pub id: ExtraId,
    /// The name of one of the extra's variants.
    pub variant: Option<Box<str>>,
    pub quantity: u32,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewDonation {
    pub fund: FundId,
    /// In minor units.
    pub amount: i64,
}

/// What an order buys beside its holds.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewLines {
    pub extras: Vec<(ShowtimeId, ExtraQuantity)>,
    pub donations: Vec<NewDonation>,
    /// With its value in minor units.
    pub gift: Option<(GiftPurchase, i64)>,
    /// The order with the tickets that the extras are for. The new order then has no holds, and the same buyer.
    pub adds_to: Option<OrderId>,
    /// Needed if there are neither holds nor `adds_to`.
    pub currency: Option<Currency>,
    pub memberships: Vec<super::memberships::NewMembership>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineQuantity {
    /// The position of the line in its order.
    pub line: u16,
    /// `None` for all that is left.
    pub quantity: Option<u32>,
}
