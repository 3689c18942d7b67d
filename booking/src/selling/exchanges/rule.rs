//! When, and at what cost, buyers may exchange their tickets themselves.

use serde::{Deserialize, Serialize};

use crate::catalogue::{Showtime, ShowtimeState};
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::text;
use crate::selling::orders::{Order, Ticket};
use crate::state::State;
use crate::{limits, rules_version};

/// What becomes of the difference if the new tickets cost less. Sorted from the most generous. Append-only.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum LowerPrice {
    #[default]
    Refund,
    Credit,
    Keep,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ExchangeRule {
    pub until_before_start_ms: u64,
    /// Whether the new tickets may be for another of the organization's events.
    pub allows_any_event: bool,
    /// The most exchanges of one order, or of one season ticket.
    pub max: u8,
    /// The first so many have no fee.
    pub free: u8,
    /// In minor units of the order's currency, with tax.
    pub fee: i64,
    pub lower_price: LowerPrice,
}

impl ExchangeRule {
    pub(crate) fn check(&self) -> Result<(), Rejection> {
        text::between("exchanges.max", self.max, 1, limits::BUYER_EXCHANGES_MAX)?;
        text::between("exchanges.free", self.free, 0, limits::BUYER_EXCHANGES_MAX)?;
        text::between("exchanges.fee", self.fee, 0, limits::AMOUNT_MAX)
    }
}

/// What applies to the next exchange of a ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ExchangeTerms {
    pub until_ms: Option<u64>,
    pub allows_any_event: bool,
    pub fee: i64,
    pub lower_price: LowerPrice,
    /// Whether the showtime was cancelled, or postponed with a choice. Such an exchange does not count for the rule.
    pub is_choice: bool,
}

impl ExchangeTerms {
    pub(super) const UNLIMITED: Self =
        Self { until_ms: None, allows_any_event: true, fee: 0, lower_price: LowerPrice::Refund, is_choice: false };

    pub(super) fn strictest(self, other: Self) -> Self {
        Self {
            until_ms: self.until_ms.into_iter().chain(other.until_ms).min(),
            allows_any_event: self.allows_any_event && other.allows_any_event,
            fee: self.fee.max(other.fee),
            lower_price: self.lower_price.max(other.lower_price),
            is_choice: self.is_choice && other.is_choice,
        }
    }
}

impl State {
    /// Whether a showtime's buyers pay no fee for an exchange, and get a lower price back.
    pub(super) fn waives_exchange_charges(&self, showtime: &Showtime, now_ms: u64) -> bool {
        if self.follows(rules_version::POSTPONED_EXCHANGES) && showtime.is_called_off() {
            return true;
        }
        showtime.details.state == ShowtimeState::Cancelled || showtime.open_choice(now_ms).is_some()
    }

    /// The terms for a valid ticket. Staff are bound by none, and get the rule's fee and lower price as a suggestion.
    pub fn exchange_terms(
        &self,
        order: &Order,
        ticket: &Ticket,
        by_staff: bool,
        now_ms: u64,
    ) -> Result<ExchangeTerms, Rejection> {
        if ticket.admission.is_some() {
            return Err(Conflict::TicketUsed.into());
        } else if ticket.holder.is_some() && !by_staff {
            return Err(Conflict::TicketTransferred.into());
        } else if order.exchanges().len() >= limits::EXCHANGES_PER_ORDER_MAX {
            return Err(Violation::TooManyExchanges.into());
        }
        let showtime = self.showtime_of(order, ticket)?;
        if let Some(choice) = showtime.open_choice(now_ms) {
            let until_ms = (!by_staff).then_some(choice.until_ms);
            return Ok(ExchangeTerms { until_ms, is_choice: true, ..ExchangeTerms::UNLIMITED });
        }
        let of_package = self.package_of(order, ticket).and_then(|package| package.details.exchanges);
        let Some(rule) = of_package.or_else(|| *self.event(showtime.event)?.details.exchanges) else {
            return if by_staff { Ok(ExchangeTerms::UNLIMITED) } else { Err(Violation::NotExchangeable.into()) };
        };
        if self.follows(rules_version::CALLED_OFF_CHARGES) && self.waives_exchange_charges(showtime, now_ms) {
            let allows_any_event = by_staff || rule.allows_any_event;
            return Ok(ExchangeTerms { allows_any_event, is_choice: true, ..ExchangeTerms::UNLIMITED });
        }
        let used = order.exchanges_used(order.season_ticket_of(ticket));
        let fee = if used < rule.free.into() { 0 } else { rule.fee };
        let terms = ExchangeTerms { fee, lower_price: rule.lower_price, ..ExchangeTerms::UNLIMITED };
        let until_ms = showtime.details.starts_at_ms.saturating_sub(rule.until_before_start_ms);
        if by_staff {
            Ok(terms)
        } else if now_ms > until_ms {
            Err(Violation::ExchangeTooLate.into())
        } else if used >= rule.max.into() {
            Err(Violation::TooManyExchanges.into())
        } else {
            Ok(ExchangeTerms { until_ms: Some(until_ms), allows_any_event: rule.allows_any_event, ..terms })
        }
    }
}
