//! Cancels a continuing subscription, which its subscriber may do at any time: at once with a refund of the remaining
//! dates, or for the end of the season.

use std::sync::Arc;

use itertools::Itertools as _;

use super::{SeasonTicket, SeasonTicketState, season_tickets};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, CancelSubscription, RefundOrder};
use crate::finance::refunds;
use crate::messages::{self, MessageKind};
use crate::selling::orders::{Order, Ticket};
use crate::state::{Context, State};
use crate::{Added, rules_version};

/// What a cancellation does.
#[derive(Debug)]
pub struct Cancellation {
    pub order: Arc<Order>,
    pub season_tickets: Vec<Arc<SeasonTicket>>,
    /// `None` if no ticket is given up.
    pub refund: Option<RefundOrder>,
}

impl Cancellation {
    /// The number of dates that are given up.
    pub fn evenings(&self) -> usize {
        let tickets = self.refund.iter().flat_map(|refund| &refund.tickets).filter_map(|id| self.order.ticket(*id));
        tickets.filter_map(|ticket| Some(self.order.part_of(ticket)?.showtime)).unique().count()
    }
}

impl State {
    pub fn plan_cancellation(&self, c: &CancelSubscription, now_ms: u64) -> Result<Cancellation, Rejection> {
        let record = season_tickets::find(self, c.season_ticket, c.organization)?;
        if !record.seat.is_continuing || record.state != SeasonTicketState::Active {
            return Err(Conflict::NotContinuing.into());
        }
        let order = refunds::find(self, record.order, None)?;
        let party = self.party_of(&record).into_iter().filter(|one| one.state == SeasonTicketState::Active);
        let party: Vec<_> = party.cloned().collect();
        // A ticket that was passed on is somebody else's now.
        let is_left = |ticket: &&Ticket| {
            let date = self.showtime_of(&order, ticket);
            ticket.is_paid_for()
                && ticket.holder.is_none()
                && (ticket.is_valid() || self.follows(rules_version::CANCELLED_RETURNS))
                && ticket.admission.is_none()
                && date.is_ok_and(|date| date.is_called_off() || date.details.starts_at_ms > now_ms)
        };
        let tickets = party.iter().flat_map(|one| order.tickets_of(one.seat.id)).filter(is_left);
        let tickets: Vec<_> = tickets.map(|ticket| ticket.id).collect();
        let refund = c.refund.filter(|_| !tickets.is_empty()).map(|id| RefundOrder {
            id,
            order: order.id,
            // The contract allows this refund, whatever the events' own rules say.
            organization: Some(order.organization),
            tickets,
            keeps_fees: false,
            reason: Box::default(),
            gift: Added(None),
            lines: Added(None),
            donate_to: Added(None),
        });
        Ok(Cancellation { order, season_tickets: party, refund })
    }
}

pub(crate) fn cancel(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    c: &CancelSubscription,
) -> Result<(), Rejection> {
    let Cancellation { order, season_tickets: party, refund } = state.plan_cancellation(c, cx.now_ms)?;
    if let Some(refund) = &refund {
        refunds::refund(state, cx, actor, refund)?;
    }
    for record in &party {
        season_tickets::set_state(state, cx, record.seat.id, SeasonTicketState::Ended);
    }
    messages::orders::notify_buyer(state, cx, order.id, MessageKind::SubscriptionCancelled(order.id, c.season_ticket));
    Ok(())
}
