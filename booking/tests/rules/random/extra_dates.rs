//! Random commands that invite waitlists to extra dates or set venue notes, and a test of crowded runs, in which the
//! generator fills the waitlists.

use booking::catalogue::Showtime;
use booking::catalogue::notes::VenueNotes;
use booking::command::{InviteWaiting, SetVenueNotes};
use booking::ids::{ShowtimeId, VenueId};
use booking::{Command, State};

use super::seed::{SeedGuard, seeds};
use super::{Generator, run};

const HOUR_MS: u64 = 3_600_000;

impl Generator {
    /// The start of the public sale for showtime 4 in a crowded run, where it is the extra date and opens in three to
    /// five hours. `None` otherwise.
    pub(super) fn sale_start_ms(&mut self, state: &State, showtime: ShowtimeId) -> Option<u64> {
        (self.focus.is_some() && showtime == ShowtimeId(4))
            .then(|| state.now_ms() + 3 * HOUR_MS + self.rng.below(2 * HOUR_MS))
    }

    /// Invites a waitlist to another showtime, usually one whose public sale has not yet started.
    fn invitation(&mut self, state: &State) -> Command {
        let (organization, from) = (self.organization(), self.showtime());
        let opens = |showtime: &Showtime| showtime.details.on_sale_from_ms.is_some_and(|ms| ms > state.now_ms());
        let coming = state.showtimes().find(|showtime| showtime.id != from && opens(showtime)).cloned();
        let to = coming.as_ref().filter(|_| !self.rng.one_in(8)).map_or_else(|| self.showtime(), |to| to.id);
        let opens_ms = coming.and_then(|to| to.details.on_sale_from_ms).unwrap_or_else(|| state.now_ms());
        let until_ms = opens_ms.saturating_sub(HOUR_MS + self.rng.below(600_000));
        Command::InviteWaiting(InviteWaiting { organization, from, to, until_ms })
    }

    /// A command for a crowded run: mostly waitlist commands, invitations and ticks.
    pub(super) fn crowded_command(&mut self, state: &State) -> Command {
        match self.rng.below(9) {
            0..=4 => self.waitlist(state),
            5 => self.invitation(state),
            6 => self.notes(),
            _ => Command::Tick,
        }
    }

    fn notes(&mut self) -> Command {
        let (venue, organization) = (VenueId(100), self.organization());
        let notes = VenueNotes { entrance: self.rng.choose(&["", "Side door"]).into(), ..VenueNotes::default() };
        Command::SetVenueNotes(Box::new(SetVenueNotes { organization, venue, notes }))
    }
}

#[test]
fn nobody_on_a_crowded_waitlist_is_skipped_for_an_extra_date() {
    let (mut invited, mut waited) = (0, 0);
    // In seed 155, somebody joins in the log entry in which seats are set aside for a party.
    let seeds = seeds(12, &[155]);
    for &seed in &seeds {
        let _seed = SeedGuard(seed);
        let tally = run(seed, Some(Generator::crowded_command));
        (invited, waited) = (invited + tally.invited, waited + tally.waited);
    }
    assert!(seeds.len() == 1 || invited > 20, "{invited} of {waited} were invited");
}
