//! Commands for buyers who cannot come: exchanges, returns for resale, and the choice after a cancellation.

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::command::{NewGift, Pay};
use crate::finance::refunds::choice::BuyerChoice;
use crate::ids::{ExchangeId, HoldId, OrderId, OrganizationId, ShowtimeId, TicketId};
use crate::selling::exchanges::LowerPrice;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExchangeTickets {
    /// Its exchange order or its refund has the same number.
    pub id: ExchangeId,
    pub order: OrderId,
    /// `None` if the caller has the tokens of the order and of all the holds.
    pub staff: Option<StaffTerms>,
    pub tickets: Vec<TicketId>,
    pub holds: Vec<HoldId>,
    /// Tickets that keep their place, each with the id of its new ticket type.
    pub ticket_types: Vec<(TicketId, Box<str>)>,
    /// Tenders at the desk also pay out a lower price.
    pub pay: Pay,
    /// The difference that the caller has seen, in minor units.
    pub expected_difference: Option<i64>,
    /// In case a lower price goes to a new gift voucher.
    pub gift: NewGift,
    /// Why a lower price is paid out as it is.
    pub payout_reason: Added<Box<str>, 11>,
}

/// What staff decide in place of the event's rule.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaffTerms {
    pub organization: OrganizationId,
    /// In minor units, with tax.
    pub fee: i64,
    pub lower_price: LowerPrice,
    /// Whether the new tickets are discounted to what the old ones cost.
    pub waives_difference: bool,
    pub beyond_limit: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetResale {
    /// The organization of a staff caller; `None` if the caller has the order's token.
    pub organization: Option<OrganizationId>,
    pub ticket: TicketId,
    /// False takes the ticket back.
    pub is_returned: bool,
    /// Further tickets of the same order.
    pub more_tickets: Added<Vec<TicketId>, 11>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OfferChoice {
    pub organization: OrganizationId,
    pub showtime: ShowtimeId,
    pub choice: BuyerChoice,
}
