//! The waitlist of a showtime: who waits for seats that come back, and who gets them.
//!
//! | file | what |
//! |---|---|
//! | `mod` | what an entry is, what a showtime's list says; reading |
//! | `entries` | all of them, and what they are found by: the only place that changes one |
//! | `joining` | joining, confirming, changing, leaving; what staff set |
//! | `sharing` | who is offered what came back |
//! | `delaying` | offers whose e-mail waits for the morning |
//! | `extra` `inviting` | extra dates; everybody in line is invited to one |
//!
//! An offer is an ordinary hold with a deadline of its own, so buying, declining and letting it lapse need no rules here.
//! Deliberately not here: the words of the e-mails (`api`), and what seats cost (`prices`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::command::AreaQuantity;
use crate::holds::on_sale;
use crate::ids::{EntryId, HoldId, OrderId, OrganizationId, PlanId, ShowtimeId};
use crate::orders::Buyer;
use crate::state::State;
use crate::{limits, rules_version};

pub(crate) mod delaying;
pub(crate) mod entries;
pub mod extra;
pub(crate) mod inviting;
pub(crate) mod joining;
pub(crate) mod sharing;

pub(crate) use entries::Waitlists;

/// What somebody waits for.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Wishes {
    /// So many seats, all or none.
    pub quantity: u32,
    /// Price tiers that will do, by id; any if empty.
    pub tiers: Box<[Box<str>]>,
    /// Sections that will do, by name; any if empty.
    pub sections: Box<[Box<str>]>,
    /// Only seats side by side.
    pub together: bool,
    /// How many of the seats are for wheelchairs.
    pub accessible: u32,
    /// The most that a ticket may cost with everything in it, in minor units.
    pub highest_price: Option<i64>,
    /// They no longer want seats from then on, in ms.
    pub until_ms: Option<u64>,
}

/// Where somebody stands. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum EntryState {
    /// The address is not confirmed yet.
    Unconfirmed,
    /// In line.
    Waiting,
    /// Seats are held for them.
    Offered(HoldId),
    /// They took the seats.
    Claimed(OrderId),
    /// They left, or declined an offer.
    Left,
    /// An offer lapsed, or there is nothing to wait for any more.
    Over,
}

impl EntryState {
    /// Whether it may still lead to seats.
    pub fn is_open(self) -> bool {
        matches!(self, Self::Unconfirmed | Self::Waiting | Self::Offered(_))
    }
}

/// What somebody on a waitlist is told. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Told {
    /// Confirm that this address is yours.
    Confirm,
    /// You are on the list.
    Joined,
    /// Seats are held for you.
    Offered,
    /// Not for much longer.
    Ending,
    /// They went to somebody else.
    Lapsed,
    /// There is an extra date, and seats are held for you there.
    Invited,
}

/// Somebody on a waitlist.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Entry {
    /// Its id.
    pub id: EntryId,
    /// For which showtime.
    pub showtime: ShowtimeId,
    /// Whose showtime it is.
    pub organization: OrganizationId,
    /// Who waits.
    pub buyer: Buyer,
    /// For what.
    pub wishes: Wishes,
    /// Where they stand.
    pub state: EntryState,
    /// Their place in line: lower ones come first. 0 until the address is confirmed.
    pub rank: u64,
    /// Seats were kept back for them last until then, in ms; 0: never.
    pub kept_until_ms: u64,
    /// They are reminded of their offer then, in ms.
    pub remind_at_ms: Option<u64>,
    /// Joined at, in ms.
    pub joined_at_ms: u64,
    /// In this state since, in ms.
    pub since_ms: u64,
}

impl Entry {
    /// When something is to be done about it, in ms: a reminder, or forgetting it.
    pub(crate) fn due_ms(&self) -> Option<u64> {
        match self.state {
            EntryState::Waiting => None,
            EntryState::Offered(_) => self.remind_at_ms,
            EntryState::Unconfirmed => Some(self.since_ms.saturating_add(limits::UNCONFIRMED_KEPT_MS)),
            EntryState::Claimed(_) | EntryState::Left | EntryState::Over => {
                Some(self.since_ms.saturating_add(limits::ENTRY_KEPT_MS))
            }
        }
    }
}

/// What staff say of a waitlist.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct WaitlistSettings {
    /// Whether one can join.
    pub open: bool,
    /// Nobody is offered anything: what comes back is on public sale at once.
    pub paused: bool,
    /// Whoever joins gets a place in line by lot, not the last one.
    pub by_lot: bool,
    /// How long an offer stands, in ms; less when the show is near.
    pub offer_ms: u64,
}

impl Default for WaitlistSettings {
    fn default() -> Self {
        Self { open: true, paused: false, by_lot: false, offer_ms: limits::OFFER_MS }
    }
}

/// A party that seats are kept back for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Party {
    /// Which.
    pub entry: EntryId,
    /// Until then, in ms.
    pub until_ms: u64,
}

/// The waitlist of a showtime that somebody joined, or that staff set up.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Waitlist {
    /// Of which showtime.
    pub showtime: ShowtimeId,
    /// Whose showtime it is.
    pub organization: OrganizationId,
    /// What staff say of it.
    pub settings: WaitlistSettings,
    /// Names it as the owner in the cells.
    pub serial: u64,
    /// The plan that the numbers are of.
    pub plan: PlanId,
    /// Seats that came back and are neither offered nor on public sale yet, by number.
    pub seats: Box<[u32]>,
    /// Area places likewise.
    pub areas: Box<[AreaQuantity]>,
    /// They are being shared out: whoever has this place in line is next. None: that is done.
    pub sharing: Option<u64>,
    /// Log index of the last command that shared anything out.
    pub shared_at: u64,
    /// For whom the rest is kept back.
    pub party: Option<Party>,
    /// How many stood in line so far.
    pub joined: u32,
    /// How many were offered seats so far.
    pub offers: u32,
    /// Nobody can buy any more from then on, in ms.
    pub ends_at_ms: u64,
    /// Nobody is in line any more because of that.
    pub ended: bool,
    /// Sales begin then, in ms, and what is free is shared out.
    pub begins_at_ms: Option<u64>,
}

impl Waitlist {
    /// When something is to be done about it, in ms.
    pub(crate) fn due_ms(&self) -> Option<u64> {
        if self.sharing.is_some() {
            return Some(0);
        }
        let ends = (!self.ended).then_some(self.ends_at_ms);
        let party = self.party.map(|party| party.until_ms);
        ends.into_iter().chain(party).chain(self.begins_at_ms).min()
    }
}

/// Names the waitlist of a showtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct WaitlistId(pub ShowtimeId);

/// How often enough seats came back for somebody at a place in line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Chance {
    /// At so many of the organization's last shows with a waitlist.
    pub enough: u32,
    /// Of so many.
    pub shows: u32,
}

/// Shows that a chance is reckoned from, and lists that are looked at for them.
const SHOWS_MAX: usize = 20;
const LISTS_LOOKED_AT_MAX: usize = 500;

/// Reading.
impl State {
    /// The waitlist of a showtime; none if nobody ever joined it and staff left it as it is.
    pub fn waitlist(&self, showtime: ShowtimeId) -> Option<&Arc<Waitlist>> {
        self.waitlists.list(showtime)
    }

    /// Whether one can join the waitlist of a showtime, if there are no seats.
    pub fn takes_waiting(&self, showtime: &Showtime, now_ms: u64) -> bool {
        self.follows(rules_version::WAITLISTS)
            && self.waitlists.list(showtime.id).is_none_or(|list| list.settings.open)
            && on_sale(self, showtime, now_ms).is_ok()
    }

    /// How many wait for seats of a showtime.
    pub fn waiting(&self, showtime: ShowtimeId) -> u32 {
        self.waitlists.waiting_count(showtime)
    }

    /// An entry on a waitlist.
    pub fn entry(&self, id: EntryId) -> Option<&Arc<Entry>> {
        self.waitlists.entry(id)
    }

    /// All entries from one on, the oldest first.
    pub fn entries(&self, from: EntryId) -> impl Iterator<Item = &Arc<Entry>> {
        self.waitlists.entries.range(from..).map(|(_, entry)| entry)
    }

    /// The entries on the waitlist of a showtime behind one, the oldest first.
    pub fn entries_of(&self, showtime: ShowtimeId, after: Option<EntryId>) -> impl Iterator<Item = &Arc<Entry>> {
        self.waitlists.of_showtime(showtime, after)
    }

    /// The place in line of somebody who waits, from 1.
    pub fn place_in_line(&self, entry: &Entry) -> Option<u32> {
        let waits = entry.state == EntryState::Waiting;
        waits.then(|| self.waitlists.before(entry.showtime, entry.rank) as u32 + 1)
    }

    /// What became of people at this place in line at earlier shows of the organization; none if there were none.
    pub fn chance(&self, organization: OrganizationId, place: u32) -> Option<Chance> {
        let ended = |list: &&Arc<Waitlist>| list.organization == organization && list.ended && list.joined > 0;
        let past = self.waitlists.newest_lists().take(LISTS_LOOKED_AT_MAX).filter(ended).take(SHOWS_MAX);
        let chance = past.fold(Chance { enough: 0, shows: 0 }, |sum, list| Chance {
            enough: sum.enough + u32::from(list.offers >= place),
            shows: sum.shows + 1,
        });
        (chance.shows > 0).then_some(chance)
    }
}
