//! The waitlist of a showtime: people who wait for returned seats, and the offers made to them.
//!
//! - `mod`: the records and queries
//! - `entries`: the tables and their indexes
//! - `joining`: joining, confirming, changing and leaving, and the staff settings
//! - `allocation`: offering returned seats
//! - `offers`: what becomes of an offer when its hold ends, or its order
//! - `delaying`: extending offers whose e-mail is delayed by quiet hours
//! - `extra_dates`, `inviting`: inviting a whole waitlist to an extra date
//!
//! An offer is an ordinary hold with its own deadline, so buying, declining and expiry need no special rules here.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::catalogue::Showtime;
use crate::command::AreaQuantity;
use crate::ids::{EntryId, HoldId, OrderId, OrganizationId, PlanId, ShowtimeId};
use crate::selling::holds::check_on_sale;
use crate::selling::orders::Buyer;
use crate::state::State;
use crate::{limits, rules_version};

pub(crate) mod allocation;
pub(crate) mod delaying;
pub(crate) mod entries;
pub mod extra_dates;
pub(crate) mod inviting;
pub(crate) mod joining;
pub(crate) mod offers;

pub(crate) use entries::Waitlists;

/// The seats that a person on a waitlist would accept.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Preferences {
    /// The number of seats. An offer has all of them or is not made.
    pub quantity: u32,
    /// The ids of acceptable price tiers; empty for any.
    pub tiers: Box<[Box<str>]>,
    /// The names of acceptable sections; empty for any.
    pub sections: Box<[Box<str>]>,
    /// Whether the seats must be adjacent.
    pub together: bool,
    /// How many of the seats are for wheelchairs.
    pub accessible: u32,
    /// The highest acceptable cost of one ticket, including its fees and taxes, in minor units.
    pub highest_price: Option<i64>,
    /// After this time the person no longer wants seats.
    pub until_ms: Option<u64>,
}

/// The state of a waitlist entry. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum EntryState {
    /// The e-mail address is not confirmed yet.
    Unconfirmed,
    /// The entry has a rank and is waiting for an offer.
    Waiting,
    /// Seats are held for the person.
    Offered(HoldId),
    /// The person ordered the offered seats. The order may not have been paid yet.
    Claimed(OrderId),
    /// The person left the waitlist, or declined an offer.
    Left,
    /// An offer expired, or the waitlist has ended.
    Expired,
}

impl EntryState {
    /// Whether the entry can still lead to an order.
    pub fn is_open(self) -> bool {
        matches!(self, Self::Unconfirmed | Self::Waiting | Self::Offered(_))
    }
}

/// The kind of message about a waitlist entry. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum WaitlistMessageKind {
    /// Asks the person to confirm their e-mail address.
    Confirm,
    /// Confirms that the person is on the waitlist.
    Joined,
    /// Seats are held for the person.
    Offered,
    /// The offer expires soon.
    Ending,
    /// The offer has expired.
    Lapsed,
    /// Seats at an extra date are held for the person.
    Invited,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Entry {
    pub id: EntryId,
    pub showtime: ShowtimeId,
    pub organization: OrganizationId,
    pub buyer: Buyer,
    pub preferences: Preferences,
    pub state: EntryState,
    /// The sort key in the line; lower ranks are served first. It is 0 until the e-mail address is confirmed.
    pub rank: u64,
    /// The end of the last period in which seats were set aside for this entry; 0 if they never were.
    pub set_aside_until_ms: u64,
    /// When the reminder about an offer is due.
    pub remind_at_ms: Option<u64>,
    pub joined_at_ms: u64,
    /// When the entry reached its current state.
    pub since_ms: u64,
    /// How often the link in its e-mails has been replaced.
    pub link_generation: crate::Added<u16, 12>,
    /// Present while the entry is claimed.
    pub claimed_offer: crate::Added<ClaimedOffer, 13>,
}

/// What an offer needs in order to stand again if its order is not paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClaimedOffer {
    pub hold: HoldId,
    pub ends_at_ms: u64,
}

impl Entry {
    /// When the entry is due for a reminder or for being purged.
    pub(crate) fn due_ms(&self) -> Option<u64> {
        match self.state {
            EntryState::Waiting => None,
            EntryState::Offered(_) => self.remind_at_ms,
            EntryState::Unconfirmed => Some(self.since_ms.saturating_add(limits::UNCONFIRMED_KEPT_MS)),
            EntryState::Claimed(_) | EntryState::Left | EntryState::Expired => {
                Some(self.since_ms.saturating_add(limits::ENTRY_KEPT_MS))
            }
        }
    }
}

/// The settings of a waitlist that staff can change.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct WaitlistSettings {
    /// Whether people can join.
    pub open: bool,
    /// Whether offers are paused. Returned seats then go straight on public sale.
    pub paused: bool,
    /// Whether new entries get a random rank instead of the last one.
    pub by_lot: bool,
    /// How long an offer lasts. It is shortened near the end of sales.
    pub offer_ms: u64,
}

impl Default for WaitlistSettings {
    fn default() -> Self {
        Self { open: true, paused: false, by_lot: false, offer_ms: limits::OFFER_MS }
    }
}

/// A party for which seats are set aside.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Party {
    pub entry: EntryId,
    pub until_ms: u64,
}

/// The waitlist of a showtime. It is created when the first person joins or staff configure it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Waitlist {
    pub showtime: ShowtimeId,
    pub organization: OrganizationId,
    pub settings: WaitlistSettings,
    /// Identifies the waitlist as the owner of seats in the inventory.
    pub serial: u64,
    /// The plan that the place numbers refer to.
    pub plan: PlanId,
    /// The numbers of returned seats that are neither offered nor on public sale yet.
    pub seats: Box<[u32]>,
    /// Returned area places that are neither offered nor on public sale yet.
    pub areas: Box<[AreaQuantity]>,
    /// The rank at which an unfinished allocation continues; `None` if no allocation is unfinished.
    pub resume_rank: Option<u64>,
    /// Log index of the last allocation.
    pub allocated_at_index: u64,
    /// The party for which the remaining places are set aside.
    pub party: Option<Party>,
    /// How many people have been in line so far.
    pub joined: u32,
    /// How many offers have been made so far.
    pub offers: u32,
    /// When sales end, and the waitlist with them.
    pub ends_at_ms: u64,
    /// Whether all waiting entries have been closed because sales have ended.
    pub ended: bool,
    /// When sales open, if that is in the future. Free places are allocated then.
    pub begins_at_ms: Option<u64>,
}

impl Waitlist {
    /// When the waitlist next needs a tick; 0 for immediately.
    pub(crate) fn due_ms(&self) -> Option<u64> {
        if self.resume_rank.is_some() {
            return Some(0);
        }
        let ends = (!self.ended).then_some(self.ends_at_ms);
        let party = self.party.map(|party| party.until_ms);
        ends.into_iter().chain(party).chain(self.begins_at_ms).min()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct WaitlistId(pub ShowtimeId);

/// How often a position in line got an offer at the organization's recent showtimes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OfferChance {
    /// The number of showtimes at which there were enough offers to reach that position.
    pub enough: u32,
    /// The number of showtimes considered.
    pub shows: u32,
}

/// The most past showtimes that an [`OfferChance`] is based on.
const SHOWS_MAX: usize = 20;
const LISTS_SCANNED_MAX: usize = 500;

impl State {
    /// The waitlist of a showtime; `None` if nobody has joined it and staff have not configured it.
    pub fn waitlist(&self, showtime: ShowtimeId) -> Option<&Arc<Waitlist>> {
        self.waitlists.list(showtime)
    }

    /// Whether people can join a showtime's waitlist, provided that no suitable seats are free.
    pub fn is_waitlist_open(&self, showtime: &Showtime, now_ms: u64) -> bool {
        self.follows(rules_version::WAITLISTS)
            // An address on a list proves neither a pass nor a membership.
            && showtime.details.only_for.is_none()
            && self.waitlists.list(showtime.id).is_none_or(|list| list.settings.open)
            && check_on_sale(self, showtime, now_ms).is_ok()
    }

    /// How many people are waiting for a showtime.
    pub fn waiting(&self, showtime: ShowtimeId) -> u32 {
        self.waitlists.waiting_count(showtime)
    }

    pub fn entry(&self, id: EntryId) -> Option<&Arc<Entry>> {
        self.waitlists.entry(id)
    }

    /// All entries, starting at `from`, oldest first.
    pub fn entries(&self, from: EntryId) -> impl Iterator<Item = &Arc<Entry>> {
        self.waitlists.entries.range(from..).map(|(_, entry)| entry)
    }

    /// The entries on a showtime's waitlist after the given one, oldest first.
    pub fn entries_of(&self, showtime: ShowtimeId, after: Option<EntryId>) -> impl Iterator<Item = &Arc<Entry>> {
        self.waitlists.of_showtime(showtime, after)
    }

    /// The position in line of a waiting entry, from 1.
    pub fn position_in_line(&self, entry: &Entry) -> Option<u32> {
        let waits = entry.state == EntryState::Waiting;
        waits.then(|| self.waitlists.count_ahead(entry.showtime, entry.rank) as u32 + 1)
    }

    /// Estimates the chance of an offer at a position from the organization's earlier waitlists; `None` if there are
    /// none.
    pub fn offer_chance(&self, organization: OrganizationId, position: u32) -> Option<OfferChance> {
        let ended = |list: &&Arc<Waitlist>| list.organization == organization && list.ended && list.joined > 0;
        let past = self.waitlists.newest_lists().take(LISTS_SCANNED_MAX).filter(ended).take(SHOWS_MAX);
        let chance = past.fold(OfferChance { enough: 0, shows: 0 }, |sum, list| OfferChance {
            enough: sum.enough + u32::from(list.offers >= position),
            shows: sum.shows + 1,
        });
        (chance.shows > 0).then_some(chance)
    }
}
