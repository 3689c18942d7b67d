//! Whom a previewed change reaches, what they get back, and what they will read.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::{Preview, PreviewRequest, Row, ShowtimeEdit};
use crate::command::{CancellationRefunds, Command, DecideShowtimeChange, Request, text};
use crate::finance::money::Currency;
use crate::finance::refunds::split::RefundSplit;
use crate::finance::refunds::{self, Fees};
use crate::ids::{HoldId, ShowtimeId};
use crate::messages::contacts::Channel;
use crate::messages::showtime::ScheduleChange;
use crate::messages::{Message, MessageKind};
use crate::operations::archive::ArchiveKey;
use crate::selling::orders::{Buyer, Order, OrderState, Ticket, TicketPlace};
use crate::state::State;
use crate::{Change, Position, Proposal};

/// How many ticks a copy of the state runs in search of the first e-mail.
const TICKS_MAX: usize = 200;

#[derive(Debug, Default)]
pub struct Customers {
    /// Distinct addresses of buyers, ticket holders, and people with a reservation or an unpaid order.
    pub by_email: usize,
    /// One for each order or reservation without an address.
    pub without_email: Vec<Buyer>,
    /// The other buyers, one for each phone number with an address, and one for each further address.
    pub with_email: Vec<Buyer>,
    pub reservations: usize,
    pub pending_orders: usize,
    pub refunds: BTreeMap<Currency, RefundSums>,
}

/// In minor units.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub struct RefundSums {
    pub total: i64,
    /// The part that the payment provider pays back.
    pub online: i64,
    /// The part that nobody pays back, because it is unpaid, written off or charged back.
    pub unpaid: i64,
}

fn paid_tickets(order: &Order, is_wanted: impl Fn(ShowtimeId) -> bool) -> Vec<Ticket> {
    let showtime = |ticket: &Ticket| order.parts.get(usize::from(ticket.part)).map(|part| part.showtime);
    order.tickets.iter().filter(|t| t.is_paid_for() && showtime(t).is_some_and(&is_wanted)).cloned().collect()
}

impl Customers {
    pub fn of<'a>(state: &State, rows: impl IntoIterator<Item = &'a Row>, refunds: CancellationRefunds) -> Self {
        let concerns_anybody = |row: &&Row| row.notice.is_some() || !row.changed_places.is_empty();
        let rows: BTreeMap<_, _> = rows.into_iter().filter(concerns_anybody).map(|row| (row.before.id, row)).collect();
        let notices: BTreeMap<_, _> = rows.iter().filter_map(|(id, row)| Some((*id, row.notice?))).collect();
        let is_reached = |id: ShowtimeId, place: TicketPlace| {
            rows.get(&id).is_some_and(|row| row.notice.is_some() || row.changed_places.contains(&place))
        };
        let orders = rows.keys().flat_map(|id| state.orders_of_showtime(*id)).map(|order| (order.id, order));
        let reserved = rows.keys().flat_map(|id| state.reservations_at(*id, HoldId(0))).filter(|found| {
            let hold = state.hold(found.hold);
            hold.is_some_and(|hold| hold.places.units().any(|unit| is_reached(hold.showtime, unit.place)))
        });
        let mut buyers: Vec<&Buyer> = reserved.map(|found| &found.buyer).collect();
        let (mut found, mut addresses) = (Self { reservations: buyers.len(), ..Self::default() }, BTreeSet::new());
        for order in orders.collect::<BTreeMap<_, _>>().into_values().filter(|order| order.exchange_order.is_none()) {
            let mut tickets = paid_tickets(order, |id| rows.contains_key(&id));
            tickets.retain(|ticket| order.part_of(ticket).is_some_and(|part| is_reached(part.showtime, ticket.place)));
            let is_pending =
                order.state == OrderState::Pending && order.each_showtime().any(|id| notices.contains_key(&id));
            if is_pending || !tickets.is_empty() {
                buyers.push(&order.buyer);
            }
            found.pending_orders += usize::from(is_pending);
            addresses.extend(tickets.iter().filter_map(|ticket| text::address_key(&ticket.holder.as_ref()?.email)));
            let cancelled = paid_tickets(order, |id| notices.get(&id) == Some(&ScheduleChange::Cancelled));
            let off = order.showtimes().into_iter().filter(|id| notices.get(id) == Some(&ScheduleChange::Cancelled));
            let off = off.filter(|_| !is_pending);
            let extras: Vec<_> = off.flat_map(|id| refunds::lines::at_showtime(state, order, id)).collect();
            if !(cancelled.is_empty() && extras.is_empty()) && refunds != CancellationRefunds::Later {
                let fees =
                    if refunds == CancellationRefunds::WithoutFees { Fees::Kept } else { Fees::ReturnedAsCalledOff };
                let amount = refunds::amount_with_lines(state, order, &cancelled, fees, &extras);
                let sums = found.refunds.entry(order.total.currency).or_default();
                sums.total += amount;
                let split = RefundSplit::new(state, order, amount, false);
                sums.online += split.by_provider.iter().map(|(_, part)| part).sum::<i64>();
                sums.unpaid += split.set_off + split.charged_back;
            }
        }
        let by_contact: BTreeMap<_, _> = buyers
            .iter()
            .filter_map(|buyer| Some(((text::address_key(&buyer.email)?, buyer.phone.as_deref()), *buyer)))
            .collect();
        let with_phone: BTreeSet<_> =
            by_contact.keys().filter_map(|(address, phone)| phone.map(|_| *address)).collect();
        let listed = by_contact.iter().filter(|((address, phone), _)| phone.is_some() || !with_phone.contains(address));
        found.with_email = listed.map(|(_, buyer)| Buyer::clone(buyer)).collect();
        addresses.extend(by_contact.into_keys().map(|(address, _)| address));
        let without_email = buyers.into_iter().filter(|buyer| buyer.email.trim_ascii().is_empty()).cloned().collect();
        Self { by_email: addresses.len(), without_email, ..found }
    }
}

impl Preview {
    /// Carries one showtime's change out on a copy of the state at the log index `index`. Returns the copy with the
    /// first e-mail that the rules queue, preferably one to a ticket holder.
    pub fn first_email(&self, state: &State, index: u64, now_ms: u64) -> Option<(State, Arc<Message>)> {
        let row = self.included().find(|row| Customers::of(state, [*row], self.refunds).by_email > 0)?;
        let (id, organization) = (row.before.id, self.organization);
        let refunds =
            if let CancellationRefunds::Choice(_) = self.refunds { self.refunds } else { CancellationRefunds::Later };
        let edits = vec![ShowtimeEdit { id, details: row.after.clone(), include: Some(true) }];
        let alone = Self::new(state, PreviewRequest { organization, edits, refunds, prices_of: None }, now_ms).ok()?;
        let complete = DecideShowtimeChange { organization, change: index + 1, is_undone: false };
        let commands = [Command::ChangeShowtimes(alone.command().into()), Command::DecideShowtimeChange(complete)];
        let (mut copy, mut fallback) = (state.clone(), None);
        copy.recall_in_copy(&[ArchiveKey::Showtime(id)]).ok()?;
        for (index, command) in
            (index + 1..).zip(commands.into_iter().chain(std::iter::repeat_n(Command::Tick, TICKS_MAX)))
        {
            let proposal = Proposal { at_ms: copy.stamp_at(now_ms), request: Request::from_node(command) };
            for change in copy.apply(Position { index, offset: 0 }, &proposal).changes {
                let Change::MessageQueued(queued) = change else { continue };
                let Some(email) = copy.message(queued).filter(|m| m.channel() == Channel::Email).cloned() else {
                    continue;
                };
                if matches!(&email.kind, MessageKind::Showtime(about) if about.showtime == id)
                    || matches!(email.kind, MessageKind::PlacesChanged(_))
                {
                    return Some((copy, email));
                }
                let is_unpaid = |order| state.awaiting_transfers_at(id).any(|awaited| awaited == order);
                if matches!(&email.kind, MessageKind::Reservation(about) if about.showtime == id)
                    || (fallback.is_none() && email.kind.order().is_some_and(is_unpaid))
                {
                    fallback.get_or_insert(email);
                }
            }
            if copy.showtime(id).is_none_or(|showtime| showtime.pending.is_none() && showtime.notifying.is_none()) {
                break;
            }
        }
        Some((copy, fallback?))
    }
}
