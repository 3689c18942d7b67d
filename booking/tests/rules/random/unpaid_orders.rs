//! Random commands around orders that are not paid: offers are ordered, and orders are cancelled or replaced.

use booking::command::{CancelOrder, PlaceOrder, ReplaceOrder};
use booking::ids::RefundId;
use booking::selling::orders::OrderState;
use booking::selling::waitlist::EntryState;
use booking::{Command, State};

use super::seed::{SeedGuard, seeds};
use super::{Generator, run};

impl Generator {
    fn unpaid_command(&mut self, state: &State) -> Command {
        let Command::PlaceHold(mut hold) = self.hold(state) else { unreachable!() };
        let pending = state.orders_of_showtime(hold.showtime).rfind(|order| order.state == OrderState::Pending);
        let entries = state.entries_of(hold.showtime, None);
        let offers =
            entries.filter_map(|entry| if let EntryState::Offered(id) = entry.state { Some(id) } else { None });
        match (self.rng.below(6), pending, offers.last()) {
            (0 | 1, _, Some(offer)) => {
                let Command::PlaceOrder(order) = self.order() else { unreachable!() };
                Command::PlaceOrder(Box::new(PlaceOrder { holds: vec![offer], ..*order }))
            }
            (2, Some(order), _) => {
                let (organization, refund) = (self.caller(), RefundId(self.last_id));
                Command::CancelOrder(CancelOrder { order: order.id, organization, refund, reason: "".into() })
            }
            (3, Some(order), _) => {
                let own = order.parts[0].places.seats.iter().map(|held| held.seat);
                hold.seats.extend(own.filter(|_| self.rng.one_in(3)));
                Command::ReplaceOrder(Box::new(ReplaceOrder { order: order.id, hold }))
            }
            _ => self.waitlist(state),
        }
    }
}

#[test]
fn no_seat_has_two_owners_when_unpaid_orders_end() {
    let seeds = seeds(12, &[45, 71, 102]);
    let mut offered = 0;
    for &seed in &seeds {
        let _seed = SeedGuard(seed);
        offered += run(seed, Some(Generator::unpaid_command)).offered;
    }
    assert!(seeds.len() == 1 || offered > 20, "only {offered} offers were made");
}
