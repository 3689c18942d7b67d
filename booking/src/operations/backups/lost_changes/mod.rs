//! Lost changes: what else than sales the old cluster's log has after the backup, as the audit log would show it. The
//! restored cluster repeats some of them, and staff work through the rest.
//!
//! - `mod`: the record, and what happens to it
//! - `report`: the command table's column `lost`, and the counts
//! - `collecting`, `describing`: turning the commands of a log into records
//! - `repeating`: the commands that make a change again

pub mod collecting;
mod describing;
pub(crate) mod repeating;
mod report;

use std::hash::{Hash, Hasher};
use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

pub use report::{Loss, LossCount, LossReport, LossTopic};

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::command::{
    Actor, AddLostChange, ChangeMembership, Command, DecideLostChange, LostChangeDecision, MembershipChange,
    Payload as _, text,
};
use crate::finance::lost_sales::search;
use crate::identity::audit::Action;
use crate::identity::audit::changes::FieldChange;
use crate::ids::{CustomerId, LostChangeId, OrderId, OrganizationId, PackageId, time_of};
use crate::limits;
use crate::selling::orders::Buyer;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LostChange {
    /// It has the time of the change, and its position in the old cluster's log.
    pub id: LostChangeId,
    /// `None` if it is a matter for operators.
    pub organization: Option<OrganizationId>,
    pub topic: LossTopic,
    /// These are as in an audit entry, except that `changes` may have the details of `people`.
    pub actor: Actor,
    pub action: Action,
    pub object: Box<str>,
    pub name: Box<str>,
    pub count: u32,
    pub changes: Vec<FieldChange>,
    pub people: Vec<Person>,
    pub parent: Option<Parent>,
    /// Empty if Usher cannot repeat it, or has done so.
    pub steps: Steps,
    pub state: LostChangeState,
}

/// Somebody for whom a change was made. The restored cluster may not know them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Person {
    pub customer: Option<CustomerId>,
    /// `None` if they have been erased.
    pub contact: Option<Buyer>,
}

/// What a change belongs to. If that is lost too, the change waits for it. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Parent {
    Order(OrderId),
    Renewal(PackageId),
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum LostChangeState {
    Open,
    /// It is repeated as soon as its parent allows.
    Waiting,
    /// Staff have ticked it off.
    Done,
    Repeated,
}

/// The commands that repeat a change.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Steps(pub Vec<Command>);

impl Eq for Steps {}

/// Commands have no stable hash. No rule edits them, so their number is enough to notice replicas that differ.
impl Hash for Steps {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.len().hash(hasher);
    }
}

pub(super) type LostChanges = Table<LostChange, WaitingIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct WaitingIndex(ChunkMap<(Parent, LostChangeId), ()>);

impl Index<LostChange> for WaitingIndex {
    type Entry = Option<(Parent, LostChangeId)>;

    fn entry(id: LostChangeId, change: &Arc<LostChange>) -> Self::Entry {
        Some((change.parent.filter(|_| change.state == LostChangeState::Waiting)?, id))
    }

    fn set(&mut self, entry: &Self::Entry, is_present: bool) {
        if let Some(key) = entry {
            self.0.set(*key, (), is_present);
        }
    }
}

impl LostChange {
    pub const fn at_ms(&self) -> u64 {
        time_of(self.id.0)
    }

    fn store(mut self, state: &mut State, cx: &mut Context, new: LostChangeState) {
        self.state = new;
        if new == LostChangeState::Repeated {
            self.steps.0.clear();
        }
        state.backups.lost_changes.insert(&mut cx.journal, self.id, Arc::new(self));
    }

    /// Moves it from the missing changes to those that are repeated.
    fn store_as_repeated(self, state: &mut State, cx: &mut Context) {
        count(state, cx, self.topic, |count| {
            (count.missing, count.repeated) = (count.missing.saturating_sub(1), count.repeated + 1);
        });
        self.store(state, cx, LostChangeState::Repeated);
    }

    /// Whether its parent is missing, or not ready for it.
    fn can_wait(&self, state: &State) -> bool {
        match self.parent {
            Some(Parent::Order(id)) => !state.order_in_memory(id).is_some_and(|order| order.was_paid()),
            Some(Parent::Renewal(id)) => !state.renewal(id).is_some_and(|renewal| renewal.is_running()),
            None => false,
        }
    }

    /// Whether it only takes away something that the cluster does not have.
    fn is_needless(&self, state: &State, rejection: &Rejection) -> bool {
        use LossTopic::{Access, Erasures, Messages, Refusals, TicketCodes};
        // An order that was restored from its payment has other tickets, which lack the change.
        let has_other_tickets = matches!(self.parent, Some(Parent::Order(id))
            if self.topic == TicketCodes && state.order_in_memory(id).is_some_and(|order| order.was_restored()));
        matches!(rejection, Rejection::NotFound(_))
            && matches!(self.topic, Erasures | Refusals | Access | TicketCodes | Messages)
            && !has_other_tickets
    }

    /// The change without some of its people. `None` if it was to be repeated only for their sake.
    fn without(mut self, is_erased: impl Fn(&Person) -> bool) -> Option<Self> {
        self.people.iter_mut().filter(|person| is_erased(person)).for_each(|person| *person = Person::default());
        self.changes.clear();
        if let (Some(Command::ActivateMembership(c)), Some(organization)) = (self.steps.0.first(), self.organization) {
            // An erasure ends a membership, and the gift must not come back unused.
            let end = ChangeMembership { organization, id: c.id, change: MembershipChange::End };
            (self.action, self.steps) = (Action::MembershipEnded, Steps(vec![end.into_command()]));
        }
        let is_impersonal = |step: &Command| {
            matches!(
                step,
                Command::MoveRights(_) | Command::ChangeMembership(_) | Command::SetResale(_) | Command::ReplaceCard(_)
            )
        };
        self.steps.0.iter().all(is_impersonal).then_some(self)
    }

    /// Whether this is an erasure, and of a person in another change.
    fn erases(&self, other: &Self, person: &Person) -> bool {
        let has_address = |step: &Command| {
            matches!((step, &person.contact), (Command::EraseBuyer(c), Some(contact))
                if Some(c.organization) == other.organization && text::is_same_address(&c.email, &contact.email))
        };
        self.people.iter().any(|own| own.customer.is_some() && own.customer == person.customer)
            || (self.action == Action::AccountDeleted && self.object == other.object)
            || self.steps.0.iter().any(has_address)
    }
}

fn count(state: &mut State, cx: &mut Context, topic: LossTopic, edit: impl FnOnce(&mut LossCount)) {
    search::change_report(state, cx, |report| edit(report.counts.entry(topic).or_default()));
}

/// Whether a position of a history has been dealt with, which another leader may propose again.
fn is_known(state: &State, history: &str, position: (u64, u32)) -> Result<bool, Rejection> {
    let search = state.lost_sales_search().ok_or(Conflict::NotRestored)?;
    Ok(search.report.as_ref().and_then(|report| report.repeated_up_to.get(history)) >= Some(&position))
}

/// Repeats a new change. Returns the state in which it is listed, unless it is of no interest.
fn repeat_new(state: &mut State, cx: &mut Context, change: &LostChange) -> Result<Option<LostChangeState>, Rejection> {
    let Err(rejection) = repeating::run(state, cx, Actor::Node, change) else {
        count(state, cx, change.topic, |count| count.repeated += 1);
        return Ok(Some(LostChangeState::Repeated));
    };
    if let Some(missed) = state.archive.reader.rejection() {
        return Err(missed);
    }
    let can_wait = change.can_wait(state);
    if !can_wait && change.is_needless(state, &rejection) {
        return Ok(None);
    }
    count(state, cx, change.topic, |count| count.missing += 1);
    Ok(Some(if can_wait { LostChangeState::Waiting } else { LostChangeState::Open }))
}

pub(crate) fn add(state: &mut State, cx: &mut Context, c: &AddLostChange) -> Result<(), Rejection> {
    let AddLostChange { history, position, change } = c;
    if is_known(state, history, *position)? || state.lost_change(change.id).is_some() {
        return Ok(());
    }
    let new =
        if change.state == LostChangeState::Waiting { repeat_new(state, cx, change)? } else { Some(change.state) };
    let has_room = state.backups.lost_changes.len() < limits::LOST_CHANGES_MAX;
    search::change_report(state, cx, |report| {
        report.repeated_up_to.insert(history.clone(), *position);
        report.has_gap |= !has_room;
    });
    // A late log may name a customer whom this cluster has erased since the restore.
    let since_ms = state.lost_sales_search().map_or(0, |search| search.since_ms);
    let is_erased =
        |person: &Person| person.customer.is_some_and(|id| time_of(id.0) < since_ms && state.customer(id).is_none());
    let listed = if change.topic == LossTopic::Erasures {
        erase(state, cx, |other, person| change.erases(other, person));
        Some(change.clone())
    } else if change.people.iter().any(is_erased) {
        change.clone().without(is_erased)
    } else {
        Some(change.clone())
    };
    if let Some((change, new)) = listed.zip(new).filter(|_| has_room) {
        change.store(state, cx, new);
    }
    Ok(())
}

pub(crate) fn decide(state: &mut State, cx: &mut Context, actor: Actor, c: &DecideLostChange) -> Result<(), Rejection> {
    use LostChangeState::{Done, Open, Repeated, Waiting};
    let change = LostChange::clone(state.lost_change(c.id).ok_or(Rejection::NotFound(Resource::LostChange))?);
    match (c.decision, change.state) {
        (LostChangeDecision::Done, Open | Waiting) => change.store(state, cx, Done),
        (LostChangeDecision::Reopen, Done) => change.store(state, cx, Open),
        (LostChangeDecision::Repeat, Open | Waiting) if !change.steps.0.is_empty() => {
            repeating::run(state, cx, actor, &change)?;
            change.store_as_repeated(state, cx);
        }
        (LostChangeDecision::Done | LostChangeDecision::Repeat, Repeated)
        | (LostChangeDecision::Done, Done)
        | (LostChangeDecision::Reopen, Open | Waiting) => {}
        (LostChangeDecision::Repeat | LostChangeDecision::Reopen, _) => {
            return Err(Conflict::LostChangeNotRepeatable.into());
        }
    }
    Ok(())
}

pub(crate) fn next_waiting(state: &State, parent: Parent) -> Option<&Arc<LostChange>> {
    let keys = (parent, LostChangeId(0))..=(parent, LostChangeId(u128::MAX));
    state.backups.lost_changes.index().0.range(keys).find_map(|((_, id), ())| state.lost_change(*id))
}

/// Gives the oldest change that waits for a parent its last try. Returns whether there was one.
pub(crate) fn repeat_next(state: &mut State, cx: &mut Context, parent: Parent) -> bool {
    let Some(change) = next_waiting(state, parent).map(|change| LostChange::clone(change)) else { return false };
    match repeating::run(state, cx, Actor::Node, &change) {
        Ok(()) => change.store_as_repeated(state, cx),
        Err(_) => change.store(state, cx, LostChangeState::Open),
    }
    true
}

/// Runs after every command, and repeats what has waited for its orders to be paid. Returns whether there was any.
pub(crate) fn follow_orders(state: &mut State, cx: &mut Context) -> bool {
    if state.backups.lost_changes.index().0.is_empty() {
        return false;
    }
    let paid = cx.changes.iter().filter_map(|one| if let Change::OrderPaid(id) = one { Some(*id) } else { None });
    let mut is_any = false;
    for id in paid.collect_vec() {
        while repeat_next(state, cx, Parent::Order(id)) {
            is_any = true;
        }
    }
    is_any
}

/// Removes the names of people who are erased. An erasure's own entry has none.
pub(crate) fn erase(state: &mut State, cx: &mut Context, is_erased: impl Fn(&LostChange, &Person) -> bool) {
    let named = state.lost_changes().filter(|change| change.topic != LossTopic::Erasures);
    let theirs = named.filter(|change| change.people.iter().any(|person| is_erased(change, person)));
    for change in theirs.cloned().collect_vec() {
        match LostChange::clone(&change).without(|person| is_erased(&change, person)) {
            Some(left) => left.store(state, cx, change.state),
            None => drop(state.backups.lost_changes.remove(&mut cx.journal, change.id)),
        }
    }
}

/// Removes some of the changes that are no longer kept.
pub(crate) fn tick(state: &mut State, cx: &mut Context) {
    let searched_ms = state.lost_sales_search().map_or(0, |search| search.requested_at_ms);
    let is_over =
        |change: &&Arc<LostChange>| searched_ms.max(change.at_ms()) + limits::LOST_CHANGE_KEPT_MS <= cx.now_ms;
    let over = state.lost_changes().take(limits::PURGED_PER_PROPOSAL_MAX).take_while(is_over);
    for id in over.map(|change| change.id).collect_vec() {
        state.backups.lost_changes.remove(&mut cx.journal, id);
    }
}

pub(super) fn forget_all(state: &mut State, cx: &mut Context) {
    for id in state.lost_changes().map(|change| change.id).collect_vec() {
        state.backups.lost_changes.remove(&mut cx.journal, id);
    }
}

impl State {
    pub fn lost_change(&self, id: LostChangeId) -> Option<&Arc<LostChange>> {
        self.backups.lost_changes.get(&id)
    }

    /// Those of all organizations, oldest first.
    pub fn lost_changes(&self) -> impl DoubleEndedIterator<Item = &Arc<LostChange>> {
        self.backups.lost_changes.iter().map(|(_, change)| change)
    }
}
