//! The prices of a showtime: price tiers with their ticket types, and fees and taxes.
//!
//! - `mod`: the price configuration, and the price that applies at a given time
//! - `check`: validation
//! - `calculation`: fees, taxes, discounts and rounding
//! - `places`: the prices that a hold or an order stores
//! - `terms`, `reductions`: why a ticket costs less and what it then costs; the reasons as receipts name them
//! - `quotas`, `steps`: limits on the tickets of one type, and on those at an early price
//! - `companions`: ticket types that are sold only with a wheelchair space
//! - `vat`: which tax is VAT

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::finance::money::Currency;
use crate::ids::ShowtimeId;

pub mod calculation;
pub(crate) mod check;
pub(crate) mod companions;
pub mod places;
pub(crate) mod quotas;
pub mod reductions;
pub mod steps;
pub mod terms;
pub mod vat;

/// A price that replaces a ticket type's regular one until a given time, or for a number of tickets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct EarlyPrice {
    /// The price applies before this time; `u64::MAX` if only its tickets end it.
    pub until_ms: u64,
    /// Price of a ticket, in minor units.
    pub price: i64,
    /// The most tickets at this price, held or sold. Such an early price is a *step*.
    pub tickets: Added<u32, 13>,
}

/// A kind of ticket within a tier, such as adult, child or concession.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct TicketType {
    /// Identifies the type in requests, and is unique within the tier. Empty for the single type of a tier without
    /// named types.
    pub id: Box<str>,
    /// The display name; empty for the unnamed type.
    pub name: Box<str>,
    /// Explains who is eligible; may be empty.
    pub description: Box<str>,
    /// Price of a ticket, in minor units.
    pub price: i64,
    /// Those that are not steps are sorted by `until_ms`.
    pub early: Vec<EarlyPrice>,
    /// The fewest tickets of this type in a hold that has any; at least 1.
    pub min_per_order: u32,
    /// The most tickets of this type in a hold, or in all holds of an order together.
    pub max_per_order: u32,
    /// Whether the type is shown and sold only with a voucher that unlocks it, or by staff.
    pub hidden: bool,
    /// The most tickets with this id at the showtime, held or sold, in all tiers together.
    pub quota: Added<u32, 10>,
    /// Present if a buyer can have only one such ticket for each of their wheelchair spaces.
    pub companion: Added<(), 11>,
    /// Present if no voucher or membership unlocks this hidden type.
    pub desk_only: Added<(), 13>,
}

impl TicketType {
    /// The single unnamed type of a tier that has just one price.
    pub fn unnamed(price: i64) -> Self {
        Self {
            id: "".into(),
            name: "".into(),
            description: "".into(),
            price,
            early: Vec::new(),
            min_per_order: 1,
            max_per_order: crate::limits::PLACES_PER_ORDER_MAX,
            hidden: false,
            quota: Added(None),
            companion: Added(None),
            desk_only: Added(None),
        }
    }

    /// Whether everybody can buy the type, without a voucher or a wheelchair space.
    pub fn is_for_everybody(&self) -> bool {
        !self.hidden && self.companion.is_none()
    }

    /// The price at a given time, in minor units, if no step is open. See [`crate::State::price_now`].
    pub fn price_at(&self, now_ms: u64) -> i64 {
        self.dated_price_at(now_ms).map_or(self.price, |early| early.price)
    }

    fn dated_price_at(&self, now_ms: u64) -> Option<&EarlyPrice> {
        self.early.iter().find(|early| early.tickets.is_none() && now_ms < early.until_ms)
    }
}

/// Prices for some categories of the plan.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct PriceTier {
    /// Identifies the tier in requests, and is unique within the showtime.
    pub id: Box<str>,
    pub name: Box<str>,
    /// An unnamed fee that is added to each ticket's price, in minor units.
    pub fees: i64,
    /// The names of the plan's categories that the tier covers. Each category is in at most one tier.
    pub categories: Vec<Box<str>>,
    /// At least one. The first that is for everybody and has no quota is the default.
    pub types: Vec<TicketType>,
}

impl PriceTier {
    /// Finds a ticket type and its index by id.
    pub fn type_by_id(&self, id: &str) -> Option<(u16, &TicketType)> {
        (0_u16..).zip(&self.types).find(|(_, candidate)| *candidate.id == *id)
    }

    /// The type that is sold when a request names none; `None` if all types are hidden.
    pub fn default_type(&self) -> Option<(u16, &TicketType)> {
        (0_u16..).zip(&self.types).find(|(_, candidate)| candidate.is_for_everybody() && candidate.quota.is_none())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum FeeAmount {
    /// A fixed amount, in minor units.
    Absolute(i64),
    /// A share of the price after its discount, in basis points (hundredths of a per cent).
    Share(u32),
}

/// Whether a fee, a discount or a question applies per ticket or per order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Per {
    /// Once for each ticket.
    Ticket,
    /// Once for all tickets of a hold. For a question, once for the whole order.
    Order,
}

/// A named fee that is added to the price.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Fee {
    /// Shown on receipts; unique within the showtime.
    pub name: Box<str>,
    pub amount: FeeAmount,
    pub per: Per,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Tax {
    /// Shown on receipts; unique within the showtime.
    pub name: Box<str>,
    /// In basis points: 1,900 is 19%.
    pub rate: u32,
    /// Whether prices and fees already include the tax. Otherwise it is added to them.
    pub included: bool,
    /// Whether prices of tickets are taxed.
    pub on_tickets: bool,
    /// Whether fees are taxed.
    pub on_fees: bool,
    /// Without a kind, the name decides: see [`vat`].
    pub kind: Added<TaxKind, 11>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum TaxKind {
    /// At most one tax on tickets is VAT, and at most one on fees.
    Vat,
    /// Any other tax. It has its own line on an invoice, and its own account.
    Levy,
}

/// All prices of a showtime. Once places have been held at these prices they never change; an edit creates a new
/// version.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, Default)]
pub struct Prices {
    /// Places whose category is in no tier are not sold.
    pub tiers: Vec<PriceTier>,
    /// Named fees, charged in addition to each tier's unnamed fee.
    pub fees: Vec<Fee>,
    pub taxes: Vec<Tax>,
}

impl Prices {
    /// False for free entry, and until prices have been entered.
    pub fn costs_money(&self) -> bool {
        self.tiers.iter().flat_map(|tier| &tier.types).any(|ticket_type| ticket_type.price > 0)
    }

    pub fn tier(&self, tier: u16) -> Option<&PriceTier> {
        self.tiers.get(usize::from(tier))
    }

    pub fn ticket_type(&self, tier: u16, ticket_type: u16) -> Option<&TicketType> {
        self.tier(tier)?.types.get(usize::from(ticket_type))
    }

    /// The cost of an order for a single ticket of a type, including all fees and taxes, in minor units. A ticket at
    /// no price has none.
    pub fn single_ticket_cost(&self, tier: u16, ticket_type: u16, now_ms: u64) -> Option<i64> {
        Some(self.ticket_cost(tier, ticket_type, self.ticket_type(tier, ticket_type)?.price_at(now_ms), false))
    }

    /// As [`Prices::single_ticket_cost`], at any list price. A ticket that `is_additional` in its hold has no fixed
    /// per-order fees. A percentage fee per order is rounded for each ticket here, but only once in the real total.
    pub fn ticket_cost(&self, tier: u16, ticket_type: u16, price: i64, is_additional: bool) -> i64 {
        if price == 0 {
            return 0;
        }
        self.ticket_total(tier, ticket_type, price) + self.order_surcharges(price, 1, is_additional).total()
    }
}

/// The fees and taxes of a new showtime that names none.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize, Default)]
pub struct PriceDefaults {
    pub fees: Vec<Fee>,
    pub taxes: Vec<Tax>,
    /// `None` if no fee is a fixed amount.
    pub currency: Option<Currency>,
}

/// Identifies one version of a showtime's prices.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct PricesId {
    pub showtime: ShowtimeId,
    /// The version, counted from 0.
    pub number: u32,
}
