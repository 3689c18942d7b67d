//! Random extra dates for those who wait, and notes about venues.

use booking::catalogue::Showtime;
use booking::catalogue::notes::VenueNotes;
use booking::command::{InviteWaiting, SetVenueNotes};
use booking::ids::{ShowtimeId, VenueId};
use booking::{Command, State};

use super::seed::Seed;
use super::{Asker, run};

const HOUR_MS: u64 = 3_600_000;

impl Asker {
    /// When the public sale of a showtime begins: only the last is an extra date, where many wait for the others.
    pub(super) fn opening(&mut self, state: &State, showtime: ShowtimeId) -> Option<u64> {
        (self.crowd && showtime == ShowtimeId(4)).then(|| state.now_ms() + 3 * HOUR_MS + self.dice.below(2 * HOUR_MS))
    }

    /// Mostly to a date whose public sale is to begin.
    fn invitation(&mut self, state: &State) -> Command {
        let (organization, from) = (self.organization(), self.showtime());
        let opens = |showtime: &Showtime| showtime.details.on_sale_from_ms.is_some_and(|ms| ms > state.now_ms());
        let coming = state.showtimes().find(|showtime| showtime.id != from && opens(showtime)).cloned();
        let to = coming.as_ref().filter(|_| !self.dice.one_in(8)).map_or_else(|| self.showtime(), |to| to.id);
        let opens_ms = coming.and_then(|to| to.details.on_sale_from_ms).unwrap_or_else(|| state.now_ms());
        let until_ms = opens_ms.saturating_sub(HOUR_MS + self.dice.below(600_000));
        Command::InviteWaiting(InviteWaiting { organization, from, to, until_ms })
    }

    /// What people do who wait.
    pub(super) fn crowd(&mut self, state: &State) -> Command {
        match self.dice.below(9) {
            0..=4 => self.waitlist(state),
            5 => self.invitation(state),
            6 => self.notes(),
            _ => Command::Tick,
        }
    }

    fn notes(&mut self) -> Command {
        let (venue, organization) = (VenueId(100), self.organization());
        let notes = VenueNotes { entrance: self.dice.of(&["", "Side door"]).into(), ..VenueNotes::default() };
        Command::SetVenueNotes(Box::new(SetVenueNotes { organization, venue, notes }))
    }
}

#[test]
fn nobody_in_a_crowd_is_passed_over_at_an_extra_date() {
    let (mut invited, mut waited) = (0, 0);
    for seed in 1..=12 {
        let _seed = Seed(seed);
        let tally = run(seed, true);
        (invited, waited) = (invited + tally.invited, waited + tally.waited);
    }
    assert!(invited > 20, "{invited} of {waited} were invited");
}
