//! Random imports from another ticket system, only some of which are valid.

use booking::command::{ImportOrder, ImportOrders, ImportShowtime, ImportTicket, SendImported};
use booking::ids::OrderId;
use booking::selling::orders::{Buyer, TicketPlace};
use booking::{Added, Command, State};

use super::Generator;

impl Generator {
    pub(super) fn import(&mut self, state: &State) -> Command {
        let (showtime, organization) = (self.showtime(), self.organization());
        if self.rng.one_in(4) {
            return Command::SendImported(SendImported { organization, is_continuation: false });
        }
        let plan = self.plan_of(state, showtime);
        let prices = state.showtime(showtime).map_or(0, |item| item.prices_version);
        let seats = self.seats(state, showtime).into_iter().map(TicketPlace::Seat);
        let areas = self.areas().into_iter().map(|item| TicketPlace::Area(item.area));
        let tickets = seats.chain(areas).map(|place| {
            let (code, price) = (u128::from(self.rng.below(500)), self.rng.choose(&[0, 1_000, 4_500]));
            ImportTicket { code, showtime: 0, place, ticket_type: 0, price }
        });
        let order = ImportOrder {
            number: "A1".into(),
            buyer: Buyer { name: "Ada".into(), email: "a@b.cd".into(), ..Buyer::default() },
            tickets: tickets.collect(),
            unpaid: Added(self.rng.one_in(3).then(|| self.rng.choose(&[500, 4_500, 100_000]))),
        };
        Command::ImportOrders(Box::new(ImportOrders {
            organization,
            first: OrderId(self.last_id),
            source: "old.csv".into(),
            showtimes: vec![ImportShowtime { showtime, plan, prices_version: prices }],
            orders: vec![order],
            completions: Added(None),
        }))
    }
}
