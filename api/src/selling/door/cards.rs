//! Finds the ticket that the card of a season ticket stands for at a door. The scan is recorded for that ticket, so
//! card and ticket share one admission.

use std::collections::BTreeSet;

use booking::ids::{OrganizationId, SeasonTicketId, ShowtimeId, TicketId, time_of};
use booking::{State, limits};

use super::NoTicket;

/// The ticket to scan, with the generation to scan it with. Where the card admits nobody, that is a ticket whose
/// verdict says why.
pub(super) fn resolve(
    state: &State,
    organization: OrganizationId,
    served: &BTreeSet<ShowtimeId>,
    (id, generation): (SeasonTicketId, u16),
) -> Result<(TicketId, u16), NoTicket> {
    let Some(card) = state.season_ticket(id).filter(|card| card.organization == organization) else {
        // The id is that of the hold, which is older than the payment.
        let is_lost =
            state.last_restore().is_some_and(|restore| time_of(id.0) + limits::DAY_MS >= restore.complete_until_ms);
        return Err(NoTicket(if is_lost { "issued_after_backup" } else { "unknown" }));
    };
    if generation != card.card_generation {
        return Err(NoTicket(if generation > card.card_generation { "issued_after_backup" } else { "replaced" }));
    }
    let order = state.order(card.order).ok_or(NoTicket("unknown"))?;
    let here = served.iter().filter_map(|showtime| order.card_ticket_at(id, *showtime));
    let ticket = here.min_by_key(|ticket| !ticket.is_with_subscriber());
    let ticket = ticket.or_else(|| state.next_card_ticket(order, id, state.now_ms())).ok_or(NoTicket("void"))?;
    // A transferred ticket is never in generation 0, so scanning it with 0 gives the verdict `replaced`.
    Ok((ticket.id, if ticket.holder.is_none() { ticket.generation } else { 0 }))
}
