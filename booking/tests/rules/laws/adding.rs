//! Staff add a ticket to an order that is sold.

use booking::Rejection;
use booking::command::rejection::Conflict;
use booking::command::{ExchangeTickets, Pay};
use booking::ids::OrderId;
use seeded::Rng;

use super::DATES;
use super::baskets::paid_for_tickets;
use super::reference::{Code, Fair};
use super::story::{Story, random_kinds};
use crate::box_office::CLERK;
use crate::fixture;
use crate::selling::exchanges::valid;

impl Story {
    /// Laws 1 and 2: it costs what it would have in the order, and nothing that is charged or given once is repeated.
    pub(super) fn add_ticket(&mut self, rng: &mut Rng) -> Result<OrderId, Rejection> {
        let id = *self.bookings.keys().nth(rng.index(self.bookings.len())).ok_or(Conflict::NoValidTicket)?;
        let (date, kinds) = (rng.index(DATES), random_kinds(rng, 1, None));
        let before = self.house.office.latest(id);
        let wanted = self.house.wanted(date, &kinds, None);
        let hold = self.house.hold(CLERK, wanted)?;
        let request = fixture::exchange(self.house.office.next_id(), id, vec![], vec![hold]);
        self.house.apply(CLERK, ExchangeTickets { staff: Some(fixture::staff_terms()), pay: Pay::Cash, ..request })?;

        let group: Vec<Fair> = valid(&before).iter().map(|id| self.tickets[id]).collect();
        let is_valid = |code: &Code| *code != Code::OneFree && (*code != Code::Half || date < 2);
        let fair = Fair {
            code: group.iter().find_map(|one| one.code).filter(is_valid),
            has_no_fees: group.iter().all(|one| one.has_no_fees && one.share.is_none()),
            ..self.tariff.ticket((date, kinds[0]))
        };
        let order = self.house.office.latest(id);
        self.compare(paid_for_tickets(&order) - paid_for_tickets(&before), self.tariff.cost(&fair), 1, &fair);
        let ticket = order.tickets.last().unwrap().id;
        self.tickets.insert(ticket, fair);
        self.charges.insert(ticket, 0);
        Ok(id)
    }
}
