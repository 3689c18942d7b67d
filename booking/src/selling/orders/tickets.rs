//! Tickets: one for each place of a paid order. Their codes are signed in `api`, and they are printed in `documents`.

use std::num::NonZeroU8;

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use crate::Added;
use crate::catalogue::prices::places::{Line, Unit};
use crate::command::AreaQuantity;
use crate::finance::refunds::resale::Resale;
use crate::ids::{TicketId, compose};
use crate::selling::door::{Admission, Holder, Scan};
use crate::selling::inventory::PlaceSet;
use crate::selling::orders::{Order, OrderPart, booking_reference};
use crate::state::{Context, Position};
use crate::store::shared::Shared;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum TicketPlace {
    /// A seat, by its index in the plan.
    Seat(u32),
    /// A place in an area, by the area's index.
    Area(u16),
}

impl TicketPlace {
    /// Converts the place to an iterator of seats and one of area quantities, one of which is empty.
    pub(crate) fn seats_and_areas(self) -> PlaceSet<std::option::IntoIter<u32>, std::option::IntoIter<AreaQuantity>> {
        let (seat, area) = match self {
            Self::Seat(seat) => (Some(seat), None),
            Self::Area(area) => (None, Some(AreaQuantity { area, quantity: 1 })),
        };
        PlaceSet { seats: seat.into_iter(), areas: area.into_iter() }
    }
}

/// The state of a ticket. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum TicketState {
    /// The ticket admits one person.
    Valid,
    /// The ticket was refunded, exchanged or returned for resale, and no longer owns its place.
    Void,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Ticket {
    pub id: TicketId,
    /// Index of the order part that the ticket belongs to.
    pub part: u16,
    /// Index of the ticket's line in that part, which has the tier, ticket type and price.
    pub line: u16,
    pub place: TicketPlace,
    pub state: TicketState,
    /// How often the ticket was transferred or reissued. Only the code of the newest generation is valid.
    pub generation: u16,
    /// The person that the ticket was transferred to, if any.
    pub holder: Option<Box<Holder>>,
    /// The last entry or exit with this ticket.
    pub admission: Option<Box<Admission>>,
    /// In chronological order; at most [`crate::limits::SCANS_PER_TICKET_MAX`].
    pub scans: Box<[Scan]>,
    /// Present while the ticket waits to be sold again.
    pub resale: Added<Box<Resale>, 10>,
    /// How often it has been given a new number.
    pub renumbered: Added<NonZeroU8, 13>,
}

impl Ticket {
    pub fn is_valid(&self) -> bool {
        self.state == TicketState::Valid
    }

    /// Whether the organization has the ticket's price: it is valid, or waits to be sold again.
    pub fn is_paid_for(&self) -> bool {
        self.is_valid() || self.resale.is_some()
    }

    /// The ticket's price line in its order.
    pub fn line<'a>(&self, order: &'a Order) -> Option<&'a Line> {
        order.parts.get(usize::from(self.part))?.places.line(self.line)
    }
}

/// The bits of a derived id that number the records created by one command.
const TICKET_BITS: u32 = 16;
const OFFSET_BITS: u32 = 12;

/// A unique id for the `nth` record of one kind that a command creates, derived from the time and the log position.
pub(crate) fn derive_id(now_ms: u64, at: Position, nth: usize) -> u128 {
    let within = (u128::from(at.index) << OFFSET_BITS | u128::from(at.offset)) << TICKET_BITS;
    compose(now_ms, within | nth as u128)
}

/// What the ids have in common that one command has derived.
pub(crate) const fn command_of(id: u128) -> u128 {
    id >> TICKET_BITS
}

pub(crate) fn issue(cx: &mut Context, parts: &[OrderPart]) -> Shared<[Ticket]> {
    let count = parts.iter().map(|part| part.places.count() as usize).sum();
    let mut tickets = SmallVec::<Ticket, 4>::with_capacity(count);
    for (part, order_part) in (0_u16..).zip(parts) {
        for Unit { place, line, .. } in order_part.places.units() {
            let id = TicketId(derive_id(cx.now_ms, cx.at, cx.tickets_created));
            cx.tickets_created += 1;
            tickets.push(Ticket {
                id,
                part,
                line,
                place,
                state: TicketState::Valid,
                generation: 0,
                holder: None,
                admission: None,
                scans: Box::default(),
                resale: Added(None),
                renumbered: Added(None),
            });
        }
    }
    tickets.iter().cloned().collect()
}

/// Issues the tickets of those `parts` that the order does not have yet.
pub(crate) fn issue_more(cx: &mut Context, order: &Order, parts: &[OrderPart]) -> Vec<Ticket> {
    let next = TicketId(derive_id(cx.now_ms, cx.at, cx.tickets_created));
    cx.tickets_created += order.tickets.last().map_or(0, |last| booking_reference::ids_to_skip(last.id, next));
    let issued = issue(cx, parts.get(order.parts.len()..).unwrap_or_default());
    issued.iter().map(|ticket| Ticket { part: ticket.part + order.parts.len() as u16, ..ticket.clone() }).collect()
}
