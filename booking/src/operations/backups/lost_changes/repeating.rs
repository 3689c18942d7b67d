//! The commands that make a lost change again, and how they run in a cluster whose state differs from the old one's.

use itertools::Itertools as _;

use super::{Loss, LossTopic, LostChange, is_known};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::reply::Reply;
use crate::command::{
    Actor, AskLink, CancelSubscription, ChangeCustomer, Command, CustomerChange, EraseCustomer, FollowLink,
    ImportCustomers, Payload as _, RemovePasskey, RemoveSecondFactor, RepeatLost, Request, SetPassword, SetRole,
    UpdateOrder,
};
use crate::customers::CustomerDetails;
use crate::customers::consent::{Channel, ConsentAnswer, ConsentState, Source};
use crate::finance::lost_sales::search;
use crate::identity::accounts::{LinkPurpose, User, links};
use crate::identity::audit::{self, Action};
use crate::ids::{CustomerId, RightId};
use crate::selling::packages::renewal::RightState;
use crate::state::{Context, State};

impl FollowLink {
    pub(crate) fn is_invitation(&self, state: &State) -> bool {
        state.link(self.link).is_some_and(|link| links::invited_as(link).is_some())
    }

    /// The user whose password it resets.
    pub(crate) fn resets<'a>(&self, state: &'a State) -> Option<&'a User> {
        let link = state.link(self.link).filter(|link| link.purpose == LinkPurpose::Account)?;
        Some(state.user_by_address(&link.email)?)
    }

    fn steps(&self, before: &State) -> Option<Vec<Command>> {
        let Some(user) = self.resets(before) else {
            let link = before.link(self.link)?;
            let user = if let LinkPurpose::Address(user) = link.purpose { Some(user) } else { None };
            let ask = AskLink { id: link.id, email: link.email.clone(), user };
            return Some(vec![ask.into_command(), self.clone().into_command()]);
        };
        let password = self.password.clone()?;
        let reset = SetPassword { user: user.id, password_index: 0, password, is_rehash: false, session: None };
        let passkeys = user.passkeys.iter().map(|key| RemovePasskey { user: user.id, id: key.id }.into_command());
        Some([reset.into_command()].into_iter().chain(passkeys).collect())
    }
}

impl SetRole {
    pub(crate) fn takes_rights(&self, state: &State) -> bool {
        let before = state.user(self.user).and_then(|user| user.role(self.organization));
        self.role.is_none_or(|role| before.is_some_and(|before| before.includes(role)))
    }
}

impl State {
    /// Whether new details take an e-mail address from a customer, which ends the links that went to it.
    pub(crate) fn loses_address(&self, id: CustomerId, details: &CustomerDetails) -> bool {
        self.customer(id).is_some_and(|old| old.details.emails.iter().any(|email| !details.has_email(email)))
    }
}

impl ChangeCustomer {
    pub(crate) fn loss_for_staff(&self, state: &State) -> Loss {
        let takes_address =
            matches!(&self.change, CustomerChange::Edit { details, .. } if state.loses_address(self.id, details));
        if takes_address { Loss::Repeated(LossTopic::Customers) } else { Loss::Listed(LossTopic::Customers) }
    }

    /// Customers themselves change nothing but their consent.
    pub(crate) const fn is_by_staff_only(&self) -> bool {
        !matches!(self.change, CustomerChange::Consent(_) | CustomerChange::ConfirmConsent(_))
    }

    pub(crate) const fn is_refusal(&self) -> bool {
        matches!(&self.change, CustomerChange::Consent(answer) if !answer.is_granted)
    }

    fn steps(&self, before: &State) -> Vec<Command> {
        let mut change = self.change.clone();
        if let CustomerChange::ConfirmConsent(_) = change {
            // The request that it confirms may be lost too.
            let all = before.records_of_customer(self.id).into_iter().flat_map(|record| &record.consents);
            let asked = all.filter(|one| one.channel == Channel::Email && one.state != ConsentState::Refused);
            let wording = asked.max_by_key(|one| one.index).map_or("", |one| &one.wording);
            change =
                CustomerChange::Consent(ConsentAnswer { source: Source::Link, ..ConsentAnswer::at_checkout(wording) });
        }
        let ids = if self.is_refusal() { records(before, self.id) } else { vec![self.id] };
        ids.into_iter().map(|id| Self { id, change: change.clone(), ..*self }.into_command()).collect()
    }
}

impl ImportCustomers {
    /// The import without all but its refusals. `None` if it has none.
    pub(crate) fn refusals(&self) -> Option<Self> {
        let mut rows = self.rows.clone();
        rows.retain_mut(|row| {
            row.consents.retain(|answer| !answer.is_granted);
            !row.consents.is_empty()
        });
        (!rows.is_empty()).then_some(Self { rows, ..*self })
    }
}

/// The merge of two customers may be lost too, so what protects one of them is repeated for both.
fn records(before: &State, id: CustomerId) -> Vec<CustomerId> {
    before.records_of_customer(id).into_iter().map(|record| record.id).collect()
}

/// The commands that repeat this one. `before` is the state that it was applied to.
#[expect(clippy::wildcard_enum_match_arm, reason = "most commands are repeated as they are")]
pub(super) fn steps(command: &Command, before: &State) -> Vec<Command> {
    let only = match command {
        Command::EraseCustomer(c) => {
            return records(before, c.id).into_iter().map(|id| EraseCustomer { id, ..*c }.into_command()).collect();
        }
        Command::ChangeCustomer(c) => return c.steps(before),
        Command::FollowLink(c) => return c.steps(before).unwrap_or_default(),
        Command::ImportCustomers(c) => return c.refusals().map(ImportCustomers::into_command).into_iter().collect(),
        // The search for lost sales finds its refund.
        Command::CancelSubscription(c) => CancelSubscription { refund: None, ..**c }.into_command(),
        Command::RemoveSecondFactor(c) => RemoveSecondFactor { user: c.user, proof: None }.into_command(),
        Command::UpdateOrder(c) => UpdateOrder { expected: None, ..UpdateOrder::clone(c) }.into_command(),
        other => other.clone(),
    };
    vec![only]
}

/// Whether a right has been renewed by an order that was restored, which makes earlier answers and moves needless.
fn is_settled(state: &State, id: RightId) -> bool {
    state.seat_right(id).is_some_and(|right| {
        matches!(right.state, RightState::Kept(order) | RightState::Ordered(order) | RightState::Cancelled(order)
            if state.order_in_memory(order).is_some_and(|order| order.was_restored()))
    })
}

/// A housemate who was lost too must not keep an address from being corrected.
fn adapt_edit(state: &State, id: CustomerId, expected: &mut u64, details: &mut CustomerDetails) {
    let Some(customer) = state.customer(id) else { return };
    *expected = customer.version;
    if details.profile.household.is_some_and(|other| state.customer(other).is_none()) {
        *details.profile.household = customer.household();
    }
}

/// The command without what depended on the old cluster's state.
#[expect(clippy::wildcard_enum_match_arm, reason = "most commands depend on nothing")]
fn adapted(state: &State, mut command: Command) -> Command {
    let current = |id| state.customer(id).map_or(id, |customer| customer.id);
    match &mut command {
        Command::SetPassword(c) => c.password_index = state.user(c.user).map_or(0, |user| user.password_index),
        Command::UpdateUser(c) => c.expected = state.user(c.user).map_or(0, |user| user.version),
        Command::EraseCustomer(c) => c.id = current(c.id),
        Command::ChangeCustomer(c) => {
            c.id = current(c.id);
            if let CustomerChange::Edit { expected, details } = &mut c.change {
                adapt_edit(state, c.id, expected, details);
            }
        }
        Command::EditCustomerAndBookings(c) => {
            c.id = current(c.id);
            adapt_edit(state, c.id, &mut c.expected, &mut c.details);
        }
        Command::MoveRights(c) => {
            c.moves.retain(|one| !is_settled(state, one.right));
            for one in &mut c.moves {
                one.version = state.seat_right(one.right).map_or(0, |right| right.version);
            }
        }
        _ => {}
    }
    command
}

/// Runs a command with its further batches, and writes its audit entry.
fn run_step(state: &mut State, cx: &mut Context, actor: Actor, command: Command) -> Result<(), Rejection> {
    let mut request = Request { actor, ..Request::from_node(command) };
    let drafts = audit::drafts(state, &request.command);
    let reply = loop {
        match (request.command.run(state, cx, actor)?, &mut request.command) {
            (Reply::Erased { upto: Some(upto) }, Command::EraseBuyer(c)) => c.after = upto,
            (Reply::Erased { upto: Some(_) }, _) | (Reply::Link(_), Command::FollowLink(_)) => {}
            (reply, _) => break Ok(reply),
        }
    };
    for draft in drafts {
        audit::write(state, cx, &request, draft, &reply);
    }
    Ok(())
}

/// Refuses a step that would undo what somebody has decided since.
fn check_current(state: &State, change: &LostChange, step: &Command) -> Result<(), Rejection> {
    if let Command::MoveRights(c) = step
        && change.action == Action::RightsMoved
        && c.moves.iter().filter_map(|one| state.seat_right(one.right)).any(|right| right.state.is_given_up())
    {
        return Err(Conflict::RightNotOpen.into());
    } else if let Command::ChangeCustomer(c) = step
        && let CustomerChange::Consent(answer @ ConsentAnswer { is_granted: true, .. }) = &c.change
        && let Some(last) = state.consent(c.id, answer.channel)
        && last.state == ConsentState::Refused
        && last.at_ms > change.at_ms()
    {
        return Err(Conflict::ConsentRequestOutdated.into());
    }
    Ok(())
}

fn run_current(
    state: &mut State,
    cx: &mut Context,
    actor: Actor,
    change: &LostChange,
    step: &Command,
) -> Result<(), Rejection> {
    let step = adapted(state, step.clone());
    let is_needless = matches!(&step, Command::MoveRights(c) if c.moves.is_empty())
        || matches!(&step, Command::AnswerRight(c) if is_settled(state, c.right));
    if is_needless {
        return Ok(());
    }
    check_current(state, change, &step)?;
    run_step(state, cx, actor, step)
}

/// Makes a change again. Some of its steps may find nothing to do, as long as one does.
pub(super) fn run(state: &mut State, cx: &mut Context, actor: Actor, change: &LostChange) -> Result<(), Rejection> {
    cx.original_ms = Some(change.at_ms());
    cx.lost_customer = change.people.first().and_then(|person| person.customer);
    let results = if let [Command::AskLink(ask), follow] = change.steps.0.as_slice() {
        vec![links::with_link(state, cx, ask, |state, cx| run_step(state, cx, actor, follow.clone()))]
    } else {
        change.steps.0.iter().map(|step| run_current(state, cx, actor, change, step)).collect_vec()
    };
    (cx.original_ms, cx.lost_customer) = (None, None);
    let rank = |result: &Result<(), Rejection>| match result {
        Err(Rejection::NotFound(_)) => 0,
        Ok(()) => 1,
        Err(_) => 2,
    };
    results.into_iter().max_by_key(rank).unwrap_or(Ok(()))
}

/// How rules 11 repeated a command, without listing it.
pub(crate) fn repeat(state: &mut State, cx: &mut Context, c: &RepeatLost) -> Result<(), Rejection> {
    if is_known(state, &c.history, c.position)? {
        return Ok(());
    }
    let result = run_step(state, cx, Actor::Node, adapted(state, c.command.clone()));
    if let Some(missed) = result.as_ref().err().and_then(|_| state.archive.reader.rejection()) {
        return Err(missed);
    }
    search::change_report(state, cx, |report| {
        report.repeated_up_to.insert(c.history.clone(), c.position);
        let topic: Option<LossTopic> = c.topic.filter(|_| !matches!(result, Err(Rejection::NotFound(_))));
        if let Some(count) = topic.map(|topic| report.counts.entry(topic).or_default()) {
            *(if result.is_ok() { &mut count.repeated } else { &mut count.missing }) += 1;
        }
    });
    Ok(())
}
