//! Random changes of holds.

use booking::command::{AreaTickets, ChangeHold, PlaceHold};
use booking::ids::HoldId;
use booking::{Command, State};

use super::Generator;

impl Generator {
    /// Asks an active hold, which may be a waitlist offer, for some of its own places and sometimes for others.
    pub(super) fn change_hold(&mut self, state: &State) -> Command {
        let Command::PlaceHold(mut wanted) = self.hold(state) else { unreachable!() };
        let active: Vec<HoldId> = state.active_holds(wanted.showtime).collect();
        let id = if active.is_empty() { self.some_hold() } else { self.rng.choose(&active) };
        if !self.rng.one_in(3) {
            wanted = PlaceHold { seats: Vec::new(), best: None, areas: Vec::new(), voucher: None, ..wanted };
        }
        if let Some(hold) = state.hold(id) {
            wanted.seats.extend(hold.places.seats.iter().map(|held| held.seat).filter(|_| !self.rng.one_in(4)));
            for held in &hold.places.areas {
                let quantity = 1 + self.rng.below(u64::from(held.quantity) + 1) as u32;
                wanted.areas.push(AreaTickets {
                    area: held.area,
                    quantity,
                    ticket_type: super::money::ticket_type(&mut self.rng),
                });
            }
        }
        wanted.types = super::money::seat_types(&mut self.rng, &wanted.seats);
        if self.rng.one_in(8) {
            wanted.voucher = Some("".into());
        }
        Command::ChangeHold(Box::new(ChangeHold { organization: self.caller(), wanted: PlaceHold { id, ..wanted } }))
    }
}
