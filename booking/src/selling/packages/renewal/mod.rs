//! Renewal: subscribers get the first claim to their seats in a package of the next season.
//!
//! A party's claim is a *seat right*. While it is undecided, its places are blocked on every date, in blocks that only
//! this module changes. That is why no other sale can take them.
//!
//! - `mod`: a package's renewal, with its terms and phases
//! - `rights`, `seating`: the record, and finding and blocking its places
//! - `rollover`, `importing`: where rights come from
//! - `following`: how a right follows its party's season tickets and purchases
//! - `answers`, `keeping`: what subscribers decide, and the order that follows
//! - `telling`: whether a subscriber knows of their offer
//! - `recovering`: seats that a renewal would otherwise lose
//! - `restoring`: what a restore from a backup leaves in doubt
//! - `offers`: what a right costs and brings
//! - `wishes`, `swaps`, `moving`: asking for other seats, working the swap round out, and changing seats
//! - `waitlist`: who gets the seats that are left
//! - `tick`: the work that is done in batches, and the deadlines

pub(crate) mod answers;
pub(crate) mod following;
pub(crate) mod importing;
pub(crate) mod keeping;
pub(crate) mod moving;
mod offers;
pub(crate) mod recovering;
pub(crate) mod restoring;
pub(crate) mod rights;
pub(crate) mod rollover;
pub(crate) mod seating;
mod swaps;
pub(crate) mod telling;
pub(crate) mod tick;
pub(crate) mod waitlist;
mod wishes;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub use answers::{Answer, Choices};
pub use following::Basis;
pub use importing::ImportedSubscriber;
pub use moving::SeatMove;
pub use offers::{Offers, RightOffer};
pub use rights::{News, Obstacle, Origin, RightMessage, RightState, SeatRight, Wanted};
pub use swaps::Swap;
pub use telling::ToldState;
pub use wishes::Wish;

use super::{Package, PackageDates, PackageState};
use crate::command::rejection::{Conflict, Rejection, Violation};
use crate::command::{ChangeRenewal, Command, Overrides, RenewalChange, text};
use crate::ids::{OrganizationId, PackageId, RightId, SeasonTicketId};
use crate::selling::holds;
use crate::state::{Context, Position, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table, owner};
use crate::{Added, Proposal, Reply, Request, limits, rules_version};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct RenewalTerms {
    pub answer_by_ms: u64,
    /// Those who have not been moved by then are offered their own seats.
    pub swaps_until_ms: u64,
    /// How long somebody has to answer a later offer: after the swap round, from the waitlist or from staff.
    pub offer_ms: u64,
}

/// The position of a right in its package: the most senior first.
pub type Rank = (u64, RightId);

/// What the next ticks do, and where they go on. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Work {
    /// Makes rights from the season tickets of the package that it follows.
    RollOver(SeasonTicketId),
    /// The same for those who paused there, or are on its waitlist.
    RollOverRights(Rank),
    /// Brings each right into line with the terms. It comes second, so that no substitute takes a subscriber's seat.
    Review(Rank),
    /// Offers free seats to the waitlist.
    Offer(Rank),
    Discard,
}

const FIRST: Rank = (0, RightId(0));

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Renewal {
    pub package: PackageId,
    pub organization: OrganizationId,
    /// The package that was last rolled over into it.
    pub follows: Option<PackageId>,
    /// Subscribers hear nothing until it has terms.
    pub terms: Option<RenewalTerms>,
    pub work: Option<Work>,
    /// Whether the end of the swap round has been dealt with.
    pub has_closed_swaps: bool,
    /// After a restore, no deadline takes effect until staff have saved the terms again.
    pub is_paused: Added<(), 12>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    Preparing,
    Renewal,
    SwapRound,
    /// Rights are settled, and no sale is open yet.
    Waiting,
    NewSubscribers,
    SingleTickets,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Renewals {
    all: Table<Renewal, RenewalIndex>,
    rights: Table<SeatRight, rights::RightIndex>,
}

owner!(Renewals { all: Renewal, rights: SeatRight });

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct RenewalIndex {
    due: ChunkMap<(u64, PackageId), ()>,
}

impl Index<Renewal> for RenewalIndex {
    type Entry = Option<(u64, PackageId)>;

    fn entry(id: PackageId, renewal: &Arc<Renewal>) -> Self::Entry {
        let swaps_end = renewal.terms.filter(|_| !renewal.has_closed_swaps && renewal.is_running());
        Some((renewal.work.map(|_| 0).or(swaps_end.map(|terms| terms.swaps_until_ms))?, id))
    }

    fn set(&mut self, entry: &Self::Entry, present: bool) {
        if let Some(key) = entry {
            self.due.set(*key, (), present);
        }
    }
}

impl Renewal {
    fn of(state: &State, package: &Package) -> Self {
        let (organization, (follows, terms, work, has_closed_swaps, is_paused)) =
            (package.organization, Default::default());
        let new = Self { package: package.id, organization, follows, terms, work, has_closed_swaps, is_paused };
        state.renewal(package.id).map_or(new, |known| Self::clone(known))
    }

    pub(crate) fn is_running(&self) -> bool {
        self.terms.is_some() && self.is_paused.is_none()
    }

    /// A review can always start again, but other work must not be cut short.
    fn check_idle(&self) -> Result<(), Rejection> {
        if matches!(self.work, None | Some(Work::Review(_) | Work::Offer(_))) {
            Ok(())
        } else {
            Err(Conflict::RenewalBusy.into())
        }
    }

    fn store(self, state: &mut State, cx: &mut Context) {
        state.renewals.all.insert(&mut cx.journal, self.package, Arc::new(self));
    }

    pub fn phase(&self, dates: &PackageDates<'_>) -> Phase {
        let Some(terms) = self.terms else { return Phase::Preparing };
        if dates.now_ms < terms.answer_by_ms {
            Phase::Renewal
        } else if dates.now_ms < terms.swaps_until_ms {
            Phase::SwapRound
        } else if dates.included().any(|(_, date)| holds::check_on_sale(dates.state, date, dates.now_ms).is_ok()) {
            Phase::SingleTickets
        } else if dates.check_on_sale(Overrides::default()).is_ok() {
            Phase::NewSubscribers
        } else {
            Phase::Waiting
        }
    }
}

fn check_terms(state: &State, old: &Renewal, dates: &PackageDates<'_>, terms: RenewalTerms) -> Result<(), Rejection> {
    let days = i64::try_from(terms.offer_ms / limits::DAY_MS).unwrap_or(i64::MAX);
    text::between("offer_days", days, limits::OFFER_DAYS_MIN, limits::OFFER_DAYS_MAX)?;
    let is_new_deadline = old.terms.is_none_or(|old| old.answer_by_ms != terms.answer_by_ms);
    let is_new_end = old.terms.is_none_or(|old| old.swaps_until_ms != terms.swaps_until_ms);
    // Seats that nobody has decided on would stay empty at such a performance.
    let starts = || dates.included().map(|(_, date)| date.details.starts_at_ms);
    let is_too_late = |deadline_ms| starts().any(|start_ms| dates.now_ms < start_ms && start_ms < deadline_ms);
    if terms.swaps_until_ms < terms.answer_by_ms || (is_new_deadline && terms.answer_by_ms <= dates.now_ms) {
        Err(Violation::RenewalDeadlines.into())
    } else if state.follows(rules_version::DEADLINE_BEFORE_START)
        && ((is_new_deadline && is_too_late(terms.answer_by_ms)) || (is_new_end && is_too_late(terms.swaps_until_ms)))
    {
        Err(Violation::DeadlineAfterStart.into())
    } else {
        check_published(dates)
    }
}

fn check_published(dates: &PackageDates<'_>) -> Result<(), Rejection> {
    if dates.package.details.state == PackageState::Draft {
        Err(Conflict::RenewalOfDraft.into())
    } else {
        dates.check_published()
    }
}

/// Those who were reminded of a deadline that is now later get a reminder of the new one.
fn remind_again(state: &mut State, cx: &mut Context, package: PackageId, old: RenewalTerms, new: RenewalTerms) {
    let reminded = state.rights_in(package).filter(|right| right.is_reminded && right.state == RightState::Open);
    let later: Vec<_> = reminded.filter(|right| right.deadline_ms(old) < new.answer_by_ms).map(|one| one.id).collect();
    for id in later {
        state.renewals.rights.update(&mut cx.journal, id, |right| right.is_reminded = false);
    }
}

pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeRenewal) -> Result<(), Rejection> {
    let package = super::find(state, c.package, c.organization)?;
    let (mut renewal, dates) = (Renewal::of(state, &package), PackageDates::new(state, &package, cx.now_ms));
    renewal.check_idle()?;
    match c.change {
        RenewalChange::RollOver(from) => {
            let old = super::find(state, from, c.organization)?;
            if old.details.showtimes.iter().any(|date| package.details.showtimes.contains(date)) {
                return Err(Violation::RolloverSharesDate.into());
            } else if restoring::has_lost_sales(state, c.package) {
                return Err(Conflict::RolloverAwaitsLostSales.into());
            }
            seating::Seating::new(state, &package, cx.now_ms)?;
            (renewal.follows, renewal.work) = (Some(from), Some(Work::RollOver(SeasonTicketId(0))));
        }
        RenewalChange::Terms(terms) => {
            check_terms(state, &renewal, &dates, terms)?;
            if let Some(old) = renewal.terms.filter(|_| state.follows(rules_version::RENEWED_ONCE)) {
                remind_again(state, cx, c.package, old, terms);
            }
            (renewal.terms, renewal.work, *renewal.is_paused) = (Some(terms), Some(Work::Review(FIRST)), None);
            renewal.has_closed_swaps = terms.swaps_until_ms <= cx.now_ms;
        }
        RenewalChange::CloseSwaps => {
            let terms = renewal.terms.as_mut().filter(|terms| terms.answer_by_ms <= cx.now_ms);
            let terms = terms.ok_or(Conflict::SwapsTooEarly)?;
            terms.swaps_until_ms = terms.swaps_until_ms.min(cx.now_ms);
            (renewal.work, renewal.has_closed_swaps) = (Some(Work::Review(FIRST)), true);
        }
        RenewalChange::Discard if renewal.terms.is_some() => return Err(Conflict::RenewalOpen.into()),
        RenewalChange::Discard => renewal.work = Some(Work::Discard),
    }
    renewal.store(state, cx);
    Ok(())
}

pub(super) fn remove(state: &mut State, cx: &mut Context, package: PackageId) {
    state.renewals.all.remove(&mut cx.journal, package);
}

/// Applies commands to a copy of the state, which is at this log index, and finishes the work that they start in the
/// package. Returns their replies.
pub fn preview(
    copy: &mut State,
    (index, now_ms): (u64, u64),
    package: PackageId,
    commands: impl IntoIterator<Item = Command>,
) -> Vec<Result<Reply, Rejection>> {
    let mut indexes = index + 1..;
    let mut apply = |copy: &mut State, command| {
        let at = Position { index: indexes.next().unwrap_or(index), offset: 0 };
        let proposal = Proposal { at_ms: copy.stamp_at(now_ms), request: Request::from_node(command) };
        copy.apply(at, &proposal).reply
    };
    let replies = commands.into_iter().map(|command| apply(copy, command)).collect();
    while copy.is_renewal_working(package) && apply(copy, Command::Tick).is_ok() {}
    replies
}

impl State {
    pub fn renewal(&self, package: PackageId) -> Option<&Arc<Renewal>> {
        self.renewals.all.get(&package)
    }

    /// How many steps of a renewal's work are done, and how many it has. `None` if it has no work.
    pub fn renewal_progress(&self, renewal: &Renewal) -> Option<(usize, usize)> {
        let old = || renewal.follows.into_iter().flat_map(|package| self.season_tickets_in(package));
        let own = || self.rights_in(renewal.package);
        Some(match renewal.work.filter(|work| work.can_run(self))? {
            Work::RollOver(from) => (old().filter(|one| one.seat.id < from).count(), old().count()),
            Work::RollOverRights(_) => (old().count(), old().count()),
            Work::Review(from) | Work::Offer(from) => (own().filter(|one| one.rank() < from).count(), own().count()),
            Work::Discard => (0, own().count()),
        })
    }

    fn is_renewal_working(&self, package: PackageId) -> bool {
        self.renewal(package).and_then(|renewal| renewal.work).is_some_and(|work| work.can_run(self))
    }

    pub fn is_renewal_busy(&self, package: PackageId) -> bool {
        self.renewal(package).is_some_and(|renewal| renewal.work.is_some())
    }
}
