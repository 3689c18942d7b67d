//! Cancels a continuing subscription, which its subscriber may do at any time: at once with a refund of the remaining
//! dates, or for the end of the season. Evenings that are kept of a season that ends early cost their single price.
//! Any other subscription can be cancelled for the end of its season, which gives up the next.

use std::sync::Arc;

use itertools::Itertools as _;

use super::{SeasonTicket, SeasonTicketState, season_tickets};
use crate::catalogue::prices::companions::{self, Step};
use crate::catalogue::prices::places::Line;
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, CancelSubscription, RefundOrder};
use crate::finance::refunds;
use crate::finance::refunds::charges::OrderCharge;
use crate::finance::refunds::split::RefundSplit;
use crate::messages::{self, MessageKind};
use crate::selling::orders::{Order, Ticket};
use crate::selling::presales;
use crate::state::{Context, State};
use crate::{Added, rules_version};

/// What a cancellation does.
#[derive(Debug)]
pub struct Cancellation {
    pub order: Arc<Order>,
    pub season_tickets: Vec<Arc<SeasonTicket>>,
    /// `None` if no ticket is given up.
    pub refund: Option<RefundOrder>,
    /// What the refund keeps for each ticket that stays, in minor units.
    ended_savings: Vec<(OrderCharge, i64)>,
}

impl Cancellation {
    /// The number of dates that are given up.
    pub fn evenings(&self) -> usize {
        let tickets = self.refund.iter().flat_map(|refund| &refund.tickets).filter_map(|id| self.order.ticket(*id));
        tickets.filter_map(|ticket| Some(self.order.part_of(ticket)?.showtime)).unique().count()
    }

    /// How much smaller the refund is because the tickets that stay lose their saving, in minor units.
    pub fn ended_saving(&self) -> i64 {
        self.ended_savings.iter().map(|(_, amount)| amount).sum()
    }

    /// Where the refund would go.
    pub fn split(&self, state: &State) -> Result<RefundSplit, Rejection> {
        let Some(refund) = &self.refund else { return Ok(RefundSplit::default()) };
        Ok(RefundSplit::new(state, &self.order, state.preview_refund(refund)? - self.ended_saving(), false))
    }
}

/// What an evening would cost more as a single ticket. A gift from staff stays a gift.
fn saving(state: &State, order: &Order, ticket: &Ticket) -> Option<i64> {
    let (part, line) = order.part_of(ticket).zip(ticket.line(order))?;
    let terms = part.places.stored_terms(ticket.line).filter(|terms| !terms.is_free)?;
    let price = line.price - line.discount + terms.share?.amount_off(line.price);
    let prices = state.prices_of(part.showtime, part.places.prices)?;
    Some(state.ticket_total(&prices, line.tier, line.ticket_type, price) - line.unit_total())
}

/// The savings of the tickets that stay, as far as those that are given up can pay for them. Dates that are called off
/// count for neither.
fn ended_savings(state: &State, order: &Order, staying: &[&Ticket], given_up: &[&Ticket]) -> Vec<(OrderCharge, i64)> {
    let takes_place = |ticket: &Ticket| state.showtime_of(order, ticket).is_ok_and(|date| !date.is_called_off());
    let has_saving = |ticket: &Ticket| {
        !order.charges_for(&[ticket.id]).keys().any(|charge| matches!(charge, OrderCharge::EndedSaving(_)))
    };
    let refunded = given_up.iter().filter(|ticket| takes_place(ticket)).filter_map(|ticket| ticket.line(order));
    let mut left: i64 = refunded.map(Line::unit_total).sum();
    let mut ended = Vec::new();
    for (nth, ticket) in (0..).zip(order.tickets.iter()) {
        if staying.iter().any(|one| one.id == ticket.id) && takes_place(ticket) && has_saving(ticket) {
            let amount = saving(state, order, ticket).unwrap_or(0).clamp(0, left);
            left -= amount;
            ended.extend((amount > 0).then_some((OrderCharge::EndedSaving(nth), amount)));
        }
    }
    ended
}

impl State {
    pub fn plan_cancellation(&self, c: &CancelSubscription, now_ms: u64) -> Result<Cancellation, Rejection> {
        let record = season_tickets::find(self, c.season_ticket, c.organization)?;
        // Whoever has cancelled for the end of the season may still give up its remaining dates.
        let has_ended = record.state == SeasonTicketState::Ended;
        let may_end_early = c.refund.is_some() && self.follows(rules_version::SEASON_TERMS);
        let ends_with_season = c.refund.is_none() && self.follows(rules_version::WHOLE_NOTICES);
        if !(record.seat.is_continuing || ends_with_season) || (has_ended && !may_end_early) {
            return Err(Conflict::NotContinuing.into());
        }
        let order = refunds::find(self, record.order, None)?;
        let party = self.party_of(&record).into_iter().filter(|one| one.state == record.state);
        let party: Vec<_> = party.cloned().collect();
        let has_conditions = self.follows(rules_version::SEASON_CONDITIONS);
        // A ticket that was passed on is somebody else's now.
        let is_left = |ticket: &&Ticket| {
            let date = self.showtime_of(&order, ticket);
            ticket.holder.is_none()
                && (ticket.is_valid() || has_conditions)
                && ticket.admission.is_none()
                && date.is_ok_and(|date| date.is_called_off() || date.details.starts_at_ms > now_ms)
        };
        let tickets = party.iter().flat_map(|one| order.tickets_of(one.seat.id)).filter(|one| one.is_paid_for());
        let (given_up, staying): (Vec<_>, Vec<_>) = tickets.partition(is_left);
        if has_ended && given_up.is_empty() {
            return Err(Conflict::NotContinuing.into());
        }
        let refund = c.refund.filter(|_| !given_up.is_empty()).map(|id| RefundOrder {
            id,
            order: order.id,
            // The contract allows this refund, whatever the events' own rules say.
            organization: Some(order.organization),
            tickets: given_up.iter().map(|ticket| ticket.id).collect(),
            keeps_fees: false,
            reason: Box::default(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        });
        let ends_benefits = has_conditions && refund.is_some();
        if ends_benefits && c.organization.is_none() {
            companions::check_step(self, &order, &given_up, Step::Refund)?;
            party.iter().try_for_each(|one| presales::check_none_kept(self, one, &given_up))?;
        }
        let ended_savings = if ends_benefits { ended_savings(self, &order, &staying, &given_up) } else { Vec::new() };
        Ok(Cancellation { order, season_tickets: party, refund, ended_savings })
    }
}

pub(crate) fn cancel(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &CancelSubscription,
) -> Result<(), Rejection> {
    let Cancellation { order, season_tickets: party, refund, ended_savings } = state.plan_cancellation(c, cx.now_ms)?;
    if let Some(refund) = &refund {
        refunds::refund_less(state, cx, actor, refund, &ended_savings)?;
    }
    for record in &party {
        season_tickets::set_state(state, cx, record.seat.id, SeasonTicketState::Ended);
        if refund.is_some() && state.follows(rules_version::FOLLOWING_RIGHTS) {
            season_tickets::note_early_end(state, cx, record.seat.id);
        }
    }
    messages::orders::notify_buyer(state, cx, order.id, MessageKind::SubscriptionCancelled(order.id, c.season_ticket));
    Ok(())
}
