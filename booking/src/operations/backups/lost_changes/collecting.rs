//! Collects the changes that a history has after the backup, while its log is replayed.

use std::collections::BTreeMap;

use itertools::Itertools as _;

use super::{Loss, LossCount, LossTopic, LostChange, LostChangeState, Parent, Steps, describing, repeating};
use crate::command::reply::Reply;
use crate::command::{
    Actor, AddLostChange, AddLostSale, ChangeLostSalesSearch, Command, CustomerChange, LinksOf, Payload as _, Request,
    SearchChange, SetResale, TerminationChange,
};
use crate::identity::audit::drafts::Draft;
use crate::identity::audit::{Action, AuditLog};
use crate::ids::{EntryId, LostChangeId, TicketId, UserId};
use crate::selling::waitlist::EntryState;
use crate::state::{Position, State};

#[derive(Debug, Clone, Default)]
pub struct LostLog {
    pub history: Box<str>,
    /// Whether a part of it could not be read.
    pub has_gap: bool,
    /// By their position in the log.
    changes: BTreeMap<(u64, u32), LostChange>,
    /// The commands that are not to be repeated at once.
    counts: BTreeMap<LossTopic, u32>,
    /// The one change that stands for all scans of somebody at a showtime.
    scans: BTreeMap<(Actor, Action, Box<str>), (u64, u32)>,
}

/// What has to be known of a command before it is applied.
pub struct Noted(Vec<LostChange>);

fn new_change(draft: Draft, actor: Actor, topic: LossTopic, state: LostChangeState) -> LostChange {
    let Draft { logs, actor: named, action, object, name, count, changes } = draft;
    let organization = logs.into_iter().find(|log| *log != AuditLog::Cluster).map(Into::into);
    let (id, people, parent, steps) = Default::default();
    let actor = named.unwrap_or(actor);
    LostChange { id, organization, topic, actor, action, object, name, count, changes, people, parent, steps, state }
}

impl Noted {
    pub fn new(Request { actor, command, .. }: &Request, before: &State) -> Self {
        let command = if let Command::RepeatLost(lost) = command { &lost.command } else { command };
        if let Command::AddLostChange(c) = command {
            return Self(vec![c.change.clone()]);
        }
        let (topic, state, steps) = match command.loss(before) {
            Loss::Harmless | Loss::Sale => return Self(Vec::new()),
            Loss::Repeated(topic) => (topic, LostChangeState::Waiting, repeating::steps(command, before)),
            Loss::Offered(topic) => (topic, LostChangeState::Open, repeating::steps(command, before)),
            Loss::Listed(topic) => (topic, LostChangeState::Open, Vec::new()),
        };
        let drafts = describing::drafts(command, before).into_iter();
        let mut changes = drafts.map(|draft| new_change(draft, *actor, topic, state)).collect_vec();
        let listed = changes.first().cloned();
        if let Some(first) = changes.first_mut() {
            (first.steps, first.people) = (Steps(steps), describing::former_people(command, before));
            // Only the refusals of an import are repeated.
            if let (Command::ImportCustomers(_), LostChangeState::Waiting, Some(listed)) = (command, state, listed) {
                first.action = Action::ConsentRefused;
                changes.push(LostChange { topic: LossTopic::Customers, state: LostChangeState::Open, ..listed });
            }
        }
        Self(changes)
    }
}

/// Adds what only the state after the command knows.
fn complete(change: &mut LostChange, command: &Command, reply: &Reply, after: &State) {
    let subject = describing::subject(after, &change.object).unwrap_or_default();
    let is_discarding =
        matches!(command, Command::ChangeTermination(c) if c.change == TerminationChange::DiscardUnmatched);
    if let Some(notice) = change.object.parse().ok().and_then(|id| after.termination(id)).filter(|_| !is_discarding) {
        change.steps = Steps(vec![notice.restoring().into_command()]);
        change.changes = describing::outcome(notice).into_iter().collect();
    }
    let is_about_account = change.object.parse::<UserId>().is_ok();
    // An account may have other organizations too, so only operators can have its changes repeated.
    let is_for_operators = is_about_account && !change.steps.0.is_empty();
    change.organization = change.organization.or(subject.organization).filter(|_| !is_for_operators);
    change.parent = subject.parent;
    if change.topic != LossTopic::Erasures {
        let others = describing::other_people(command, reply, after);
        change.people = change.people.iter().cloned().chain(subject.person).chain(others).unique().collect();
    }
}

/// Whether an order's own record has the effect of a change, so that a lost sale brings it along.
fn is_part_of_order(change: &LostChange) -> bool {
    use Action::{OrderChanged, PickupChanged, TicketTransferred, TicketsReissued, TransferUndone};
    match change.steps.0.first() {
        Some(Command::ChangeContact(_)) => false,
        Some(Command::ReplaceLinks(c)) => matches!(c.of, LinksOf::Order(_)),
        Some(_) | None => {
            matches!(change.action, OrderChanged | PickupChanged | TicketTransferred | TicketsReissued | TransferUndone)
        }
    }
}

/// Keeps the tickets that are still returned in the end, or that the restored cluster has to take back.
fn current_return(c: &SetResale, restored: &State, later: &State) -> Option<Command> {
    let is_returned = |state: &State, id: TicketId| {
        let ticket = state.order_of_ticket(id).and_then(|order| order.ticket(id));
        ticket.is_some_and(|one| one.is_paid_for() && one.resale.as_ref().is_some_and(|resale| !resale.is_wanted_back))
    };
    let all = [c.ticket].into_iter().chain(c.more_tickets.iter().flatten().copied());
    let mut left = all.filter(|id| is_returned(if c.is_returned { later } else { restored }, *id));
    let (ticket, more) = (left.next()?, left.collect_vec());
    Some(SetResale { ticket, more_tickets: crate::Added(Some(more)), ..*c }.into_command())
}

/// The change as far as it still matters at the end of the log.
fn current(mut change: LostChange, restored: &State, later: &State) -> Option<LostChange> {
    let is_waiting = |id: EntryId| {
        let state = later.entry(id).map(|entry| entry.state);
        matches!(state, Some(EntryState::Unconfirmed | EntryState::Waiting | EntryState::Offered(_)))
    };
    let matters = match change.steps.0.first_mut() {
        Some(Command::JoinWaitlist(c)) => is_waiting(c.id),
        Some(Command::ConfirmEntry(id)) => is_waiting(*id),
        Some(Command::ChangeEntry(c)) => is_waiting(c.id),
        Some(Command::ReleaseHold(c)) => restored.hold(c.id).is_some(),
        Some(Command::Subscribe(c)) => !c.subscribed || later.is_subscribed(c.id),
        Some(Command::ChangeCustomer(c)) => {
            !matches!(&c.change, CustomerChange::Consent(one) if one.is_granted && !later.may_market(c.id, one.channel))
        }
        Some(step) => {
            if let Command::SetResale(c) = step {
                *step = current_return(c, restored, later)?;
            }
            true
        }
        None => !is_of_ended_reservation(&change, later),
    };
    let is_in_lost_sale =
        matches!(change.parent, Some(Parent::Order(id)) if restored.order(id).is_none()) && is_part_of_order(&change);
    (matters && !is_in_lost_sale).then_some(change)
}

fn is_of_ended_reservation(change: &LostChange, later: &State) -> bool {
    change.steps.0.is_empty()
        && matches!(change.action, Action::SeatsReserved | Action::HoldChanged)
        && !change.object.parse().is_ok_and(|id| later.reservation(id).is_some())
}

impl LostLog {
    pub fn new(history: &str) -> Self {
        Self { history: history.into(), ..Self::default() }
    }

    /// Adds a command that was accepted. `after` is the state that it has left.
    pub fn add(&mut self, Noted(changes): Noted, at: Position, command: &Command, reply: &Reply, after: &State) {
        let missing = changes.iter().filter(|change| change.state == LostChangeState::Open);
        for topic in missing.map(|change| change.topic).dedup() {
            *self.counts.entry(topic).or_default() += 1;
        }
        for (nth, mut change) in (0..).zip(changes) {
            let position = (at.index, at.offset << 16 | nth);
            // A change that an earlier restore had listed is complete.
            if !matches!(command, Command::AddLostChange(_)) {
                change.id = LostChangeId::mint(after.now_ms(), u128::from(position.0) << 32 | u128::from(position.1));
                complete(&mut change, command, reply, after);
            }
            let key = (change.topic == LossTopic::Scans).then(|| (change.actor, change.action, change.object.clone()));
            let position = key.map_or(position, |key| *self.scans.entry(key).or_insert(position));
            let count = change.count;
            self.changes.entry(position).and_modify(|first| first.count += count).or_insert(change);
        }
    }

    /// Only offers what would be repeated.
    pub fn repeat_nothing(&mut self) {
        for change in self.changes.values_mut().filter(|change| change.state == LostChangeState::Waiting) {
            change.state = LostChangeState::Open;
            *self.counts.entry(change.topic).or_default() += 1;
        }
    }

    fn current<'a>(&'a self, restored: &'a State, later: &'a State) -> impl Iterator<Item = AddLostChange> + 'a {
        self.changes.iter().filter_map(|(position, change)| {
            let change = current(change.clone(), restored, later)?;
            Some(AddLostChange { history: self.history.clone(), position: *position, change })
        })
    }

    /// The commands that are not to be repeated, except those about a reservation that has ended since.
    fn missing(&self, later: &State) -> BTreeMap<LossTopic, u32> {
        let mut counts = self.counts.clone();
        let open = self.changes.iter().filter(|(_, change)| change.state == LostChangeState::Open);
        for (_, changes) in &open.chunk_by(|((index, offset), change)| (*index, offset >> 16, change.topic)) {
            let changes: Vec<_> = changes.map(|(_, change)| change).collect();
            if changes.iter().all(|change| is_of_ended_reservation(change, later))
                && let Some(count) = changes.first().and_then(|change| counts.get_mut(&change.topic))
            {
                *count = count.saturating_sub(1);
            }
        }
        counts.retain(|_, count| *count > 0);
        counts
    }

    /// For each topic, how many commands are to be repeated, and how many are not.
    pub fn counts(&self, restored: &State, later: &State) -> BTreeMap<LossTopic, LossCount> {
        let missing = self.missing(later).into_iter();
        let mut counts: BTreeMap<_, _> =
            missing.map(|(topic, missing)| (topic, LossCount { repeated: 0, missing })).collect();
        for one in self.current(restored, later).filter(|one| one.change.state == LostChangeState::Waiting) {
            counts.entry(one.change.topic).or_default().repeated += 1;
        }
        counts
    }

    /// The commands that bring the restored cluster all that the log has, up to `later` at this index. The changes come
    /// before the sales, because a lost sale is already erased.
    pub fn commands(&self, restored: &State, later: &State, index: u64) -> Vec<Command> {
        let (history, counts, has_gap) = (self.history.clone(), self.missing(later), self.has_gap);
        let read = ChangeLostSalesSearch(SearchChange::HistoryCounted { history, index, counts, has_gap });
        let sales = restored.lost_sales_in(later).into_iter().map(AddLostSale::into_command);
        self.current(restored, later)
            .map(AddLostChange::into_command)
            .chain(sales)
            .chain([read.into_command()])
            .collect()
    }
}
