//! How many came to a showtime: in all, by price tier, by gate. Part of the orders' index: counted as tickets change, never by looking
//! through them.

use crate::admission::Way;
use crate::ids::ShowtimeId;
use crate::orders::{Order, Ticket};
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::digest;

/// How many came.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Attendance {
    /// Valid tickets.
    pub tickets: u32,
    /// Of them, those that let somebody in at least once.
    pub came: u32,
    /// Of them, those that somebody is in with now.
    pub inside: u32,
}

/// How many came through one gate; who went out and came in again is counted at the last.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Gate {
    /// Its name, in the words of the house; empty if the door did not say.
    pub name: Box<str>,
    /// Valid tickets that let somebody in here.
    pub came: u32,
    /// Of them, those that somebody is in with now.
    pub inside: u32,
}

impl Attendance {
    fn of(ticket: &Ticket) -> Self {
        let admission = ticket.admission.as_ref().filter(|_| ticket.is_valid());
        Self {
            tickets: u32::from(ticket.is_valid()),
            came: u32::from(admission.is_some_and(|a| a.entries > 0)),
            inside: u32::from(admission.is_some_and(|a| a.way == Way::In)),
        }
    }

    /// With one ticket more, or less.
    fn counting(self, one: Self, more: bool) -> Self {
        let count = |all: u32, one: u32| if more { all + one } else { all - one };
        Self {
            tickets: count(self.tickets, one.tickets),
            came: count(self.came, one.came),
            inside: count(self.inside, one.inside),
        }
    }
}

/// Where somebody came in with a ticket last.
fn gate_of(ticket: &Ticket) -> &str {
    ticket.scans.iter().rfind(|scan| scan.passed() && scan.way == Way::In).map_or("", |scan| &scan.gate)
}

/// How many came to all showtimes.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Attendances {
    /// By price tier, and of all tiers.
    tiers: ChunkMap<(ShowtimeId, Option<u16>), Attendance>,
    /// By a hash of their names.
    gates: ChunkMap<(ShowtimeId, u128), Gate>,
}

fn ticket(order: Option<&Order>, nth: usize) -> Option<(&Order, &Ticket)> {
    Some((order?, order?.tickets.get(nth)?))
}

impl Attendances {
    pub(crate) fn turn(&mut self, before: Option<&Order>, after: Option<&Order>) {
        let most = before.map_or(0, |order| order.tickets.len()).max(after.map_or(0, |order| order.tickets.len()));
        for nth in 0..most {
            let (was, now) = (ticket(before, nth), ticket(after, nth));
            if was.map(|(_, ticket)| ticket) != now.map(|(_, ticket)| ticket) {
                for (of, more) in [(was, false), (now, true)] {
                    if let Some((order, ticket)) = of {
                        self.count_ticket(order, ticket, more);
                    }
                }
            }
        }
    }

    fn count_ticket(&mut self, order: &Order, ticket: &Ticket, more: bool) {
        let Some(showtime) = order.parts.get(usize::from(ticket.part)).map(|part| part.showtime) else { return };
        let one = Attendance::of(ticket);
        let tier = ticket.line(order).map(|line| Some(line.tier));
        for key in std::iter::once(None).chain(tier).map(|tier| (showtime, tier)) {
            let counted = self.tiers.get(&key).copied().unwrap_or_default().counting(one, more);
            // What counts nothing is as if it had never been counted.
            self.tiers.set(key, counted, counted != Attendance::default());
        }
        if one.came > 0 {
            self.count_at_gate(showtime, gate_of(ticket), one, more);
        }
    }

    fn count_at_gate(&mut self, showtime: ShowtimeId, name: &str, one: Attendance, more: bool) {
        let key = (showtime, digest::hash(name));
        let Gate { came, inside, .. } = self.gates.get(&key).cloned().unwrap_or_default();
        let Attendance { came, inside, .. } = Attendance { tickets: came, came, inside }.counting(one, more);
        self.gates.set(key, Gate { name: name.into(), came, inside }, came > 0);
    }
}

/// Reading.
impl State {
    /// How many came to a showtime.
    pub fn attendance(&self, showtime: ShowtimeId) -> Attendance {
        self.attendances().tiers.get(&(showtime, None)).copied().unwrap_or_default()
    }

    /// The same by the index of the price tier; tiers without a ticket are left out.
    pub fn attendance_by_tier(&self, showtime: ShowtimeId) -> impl Iterator<Item = (u16, Attendance)> {
        let tiers = self.attendances().tiers.range((showtime, Some(0))..=(showtime, Some(u16::MAX)));
        tiers.filter_map(|((_, tier), counts)| Some(((*tier)?, *counts)))
    }

    /// The gates through which somebody came to a showtime, in no order that means anything.
    pub fn gates(&self, showtime: ShowtimeId) -> impl Iterator<Item = &Gate> {
        self.attendances().gates.range((showtime, 0)..=(showtime, u128::MAX)).map(|(_, gate)| gate)
    }
}
