//! Commands for importing orders and gift vouchers from another ticket system.

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::command::NewGift;
use crate::customers::importing::ImportedCustomer;
use crate::finance::money::Money;
use crate::ids::{OrderId, OrganizationId, PlanId, ShowtimeId};
use crate::selling::orders::{Buyer, TicketPlace};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportOrders {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// The id for the first order. The others get consecutive ids.
    pub first: OrderId,
    /// Where the orders come from, such as a file name, for the audit log.
    pub source: Box<str>,
    /// The showtimes that the tickets refer to by index.
    pub showtimes: Vec<ImportShowtime>,
    pub orders: Vec<ImportOrder>,
    pub completions: Added<Vec<ImportCompletion>, 13>,
}

/// What a corrected file adds to an order that was imported before.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportCompletion {
    pub order: OrderId,
    /// For tickets that came without a code: their position in the order, and the hash of their code.
    pub codes: Vec<(u16, u128)>,
    /// Only the details that the order lacks are taken.
    pub buyer: Buyer,
}

/// A showtime, with the plan and prices that the caller saw.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportShowtime {
    pub showtime: ShowtimeId,
    /// The plan that the place numbers refer to.
    pub plan: PlanId,
    /// The version of the prices that the ticket type indexes refer to.
    pub prices_version: u32,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportOrder {
    /// The order's number in the other ticket system.
    pub number: Box<str>,
    pub buyer: Buyer,
    pub tickets: Vec<ImportTicket>,
    /// What the buyer still owes for these tickets, in minor units.
    pub unpaid: Added<i64, 13>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportTicket {
    /// A hash of the code printed on the ticket.
    pub code: u128,
    /// An index into `ImportOrders::showtimes`.
    pub showtime: u16,
    pub place: TicketPlace,
    /// The index of the ticket type in the place's tier.
    pub ticket_type: u16,
    /// The price paid, including all fees and taxes, in minor units.
    pub price: i64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SendImported {
    /// The caller's organization.
    pub organization: OrganizationId,
    /// Whether this command continues an earlier one. Only the first command of a run is audited.
    pub is_continuation: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportGifts {
    /// The caller's organization.
    pub organization: OrganizationId,
    pub rows: Vec<ImportGift>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportGift {
    pub gift: NewGift,
    /// False if the other system had no code for it, so that `gift` has a new one.
    pub had_code: bool,
    pub balance: Money,
    pub note: Box<str>,
    pub is_blocked: bool,
    /// Whose credit it is.
    pub customer: Option<ImportedCustomer>,
}
