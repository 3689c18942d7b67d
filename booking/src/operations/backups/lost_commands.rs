//! What becomes of the commands that a restore has lost, if the old cluster's log still has them. The command table
//! says it for each. Whatever takes something away from somebody is repeated, and nothing that grants access is.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection};
use crate::command::reply::Reply;
use crate::command::{
    Actor, BackupChange, CancelSubscription, ChangeBackup, ChangeContact, ChangeCustomer, ChangeMerchant,
    ChangeWebhook, Command, ContactChange, CustomerChange, DeclareTermination, EraseCustomer, FollowLink,
    ImportCustomers, MerchantChange, Payload as _, RemovePasskey, RemoveSecondFactor, RepeatLost, Request, SetPassword,
    SetRole, WebhookChange,
};
use crate::finance::lost_sales::search;
use crate::identity::accounts::{LinkPurpose, User};
use crate::identity::audit;
use crate::ids::{CustomerId, time_of};
use crate::state::{Context, State};

use Loss::{Counted, Harmless, Repeated};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Loss {
    /// It happens again by itself, or nobody misses it.
    Harmless,
    /// `finance::lost_sales` finds its effect, and books it or offers it to staff.
    Offered,
    /// The restored cluster repeats it.
    Repeated(LossTopic),
    /// The report says how many there were, and staff enter them again.
    Counted(LossTopic),
}

/// A line of the report. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum LossTopic {
    Erasures,
    /// Of marketing, text messages and waitlists.
    Refusals,
    /// Keys, sessions, roles and passwords that have ended.
    Access,
    /// Tickets that were transferred or reissued.
    TicketCodes,
    /// Changes to showtimes, including their prices and their cancellation.
    Performances,
    Reservations,
    Blocks,
    SeatChanges,
    Returns,
    ImportedTickets,
    Bank,
    Invoices,
    Tills,
    Corrections,
    Months,
    Scans,
    OrderDetails,
    Customers,
    Waitlists,
    Messages,
    Programme,
    PromoCodes,
    /// Accounts, keys and rights that were granted.
    Accounts,
    Settings,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LossCount {
    pub repeated: u32,
    /// Those that are only counted, and those that could not be repeated.
    pub missing: u32,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LossReport {
    pub counts: BTreeMap<LossTopic, LossCount>,
    /// Whether a part of the log could not be read.
    pub has_gap: bool,
    /// The position of the last command of each history that has been repeated.
    pub repeated_up_to: BTreeMap<Box<str>, (u64, u32)>,
}

impl LossReport {
    pub(crate) fn add(&mut self, counts: &BTreeMap<LossTopic, u32>, has_gap: bool) {
        self.has_gap |= has_gap;
        for (topic, count) in counts {
            let sum = &mut self.counts.entry(*topic).or_default().missing;
            *sum = sum.saturating_add(*count);
        }
    }
}

/// Collects what a history has after the backup.
#[derive(Debug, Clone, Default)]
pub struct LostCommands {
    pub history: Box<str>,
    pub repeats: Vec<RepeatLost>,
    pub counts: BTreeMap<LossTopic, u32>,
    pub has_gap: bool,
}

impl LostCommands {
    /// Adds a command that was accepted in the log entry `index`. `classified` comes from [`Command::classify`].
    pub fn add(&mut self, index: u64, classified: (Loss, Vec<Command>)) {
        match classified {
            (Harmless | Loss::Offered, _) => {}
            (Counted(topic), _) => *self.counts.entry(topic).or_default() += 1,
            (Repeated(topic), commands) => {
                // Only the refusals of an import are repeated.
                if matches!(commands.first(), Some(Command::ImportCustomers(_))) {
                    *self.counts.entry(LossTopic::Customers).or_default() += 1;
                }
                let first =
                    self.repeats.last().filter(|last| last.position.0 == index).map_or(0, |last| last.position.1 + 1);
                for (nth, command) in (first..).zip(commands) {
                    let (history, topic) = (self.history.clone(), (nth == first).then_some(topic));
                    self.repeats.push(RepeatLost { history, position: (index, nth), topic, command });
                }
            }
        }
    }

    /// Only counts what would be repeated.
    pub fn repeat_nothing(&mut self) {
        for topic in std::mem::take(&mut self.repeats).into_iter().filter_map(|lost| lost.topic) {
            *self.counts.entry(topic).or_default() += 1;
        }
    }
}

impl Command {
    /// Its loss, with the commands that repeat it. `before` is the state that it was applied to.
    pub fn classify(&self, before: &State) -> (Loss, Vec<Self>) {
        let loss = self.loss(before);
        (loss, if matches!(loss, Repeated(_)) { self.repetition(before) } else { Vec::new() })
    }

    fn repetition(&self, before: &State) -> Vec<Self> {
        // The merge of two customers may be lost too.
        let records = |id: CustomerId| before.records_of_customer(id).into_iter().map(|record| record.id);
        if let Self::RepeatLost(lost) = self {
            lost.command.repetition(before)
        } else if let Self::EraseCustomer(c) = self {
            records(c.id).map(|id| EraseCustomer { id, ..*c }.into_command()).collect()
        } else if let Self::ChangeCustomer(c) = self {
            records(c.id).map(|id| ChangeCustomer { id, ..ChangeCustomer::clone(c) }.into_command()).collect()
        } else if let Self::ImportCustomers(c) = self {
            let mut rows = c.rows.clone();
            rows.retain_mut(|row| {
                row.consents.retain(|answer| !answer.is_granted);
                !row.consents.is_empty()
            });
            vec![ImportCustomers { rows, ..*c }.into_command()]
        } else if let Self::FollowLink(c) = self {
            let Some((user, password)) = user_of_reset(before, c).zip(c.password.clone()) else { return Vec::new() };
            let reset = SetPassword { user: user.id, password_index: 0, password, is_rehash: false, session: None };
            let passkeys = user.passkeys.iter().map(|key| RemovePasskey { user: user.id, id: key.id }.into_command());
            [reset.into_command()].into_iter().chain(passkeys).collect()
        } else if let Self::CancelSubscription(c) = self {
            // The search for lost sales finds its refund.
            vec![CancelSubscription { refund: None, ..**c }.into_command()]
        } else if let Self::DeclareTermination(c) = self {
            // It waits for staff, who see whether the search for lost sales has found its refund.
            let received_at_ms = c.received_at_ms.or_else(|| Some(time_of(c.id.0)));
            vec![DeclareTermination { refund: None, received_at_ms, ..DeclareTermination::clone(c) }.into_command()]
        } else if let Self::RemoveSecondFactor(c) = self {
            vec![RemoveSecondFactor { user: c.user, proof: None }.into_command()]
        } else {
            vec![self.clone()]
        }
    }

    /// The command without what depended on the old cluster's state.
    fn adapted_to(&self, state: &State) -> Self {
        let (mut command, current) = (self.clone(), |id| state.customer(id).map_or(id, |customer| customer.id));
        if let Self::SetPassword(c) = &mut command {
            c.password_index = state.user(c.user).map_or(0, |user| user.password_index);
        } else if let Self::EraseCustomer(c) = &mut command {
            c.id = current(c.id);
        } else if let Self::ChangeCustomer(c) = &mut command {
            c.id = current(c.id);
        }
        command
    }
}

/// Runs a command, and the further batches of an erasure.
fn run_to_end(state: &mut State, cx: &mut Context, mut command: Command) -> Result<Reply, Rejection> {
    loop {
        let reply = command.run(state, cx, Actor::Node)?;
        let Reply::Erased { upto: Some(upto) } = reply else { return Ok(reply) };
        if let Command::EraseBuyer(c) = &mut command {
            c.after = upto;
        }
    }
}

/// Each position is repeated once, whoever proposes it again.
pub(crate) fn repeat(state: &mut State, cx: &mut Context, c: &RepeatLost) -> Result<(), Rejection> {
    let search = state.lost_sales_search().ok_or(Conflict::NotRestored)?;
    if search.report.as_ref().and_then(|report| report.repeated_up_to.get(&c.history)) >= Some(&c.position) {
        return Ok(());
    }
    let request = Request::from_node(c.command.adapted_to(state));
    let drafts = audit::drafts(state, &request.command);
    let reply = run_to_end(state, cx, request.command.clone());
    if let Some(missed) = reply.as_ref().err().and_then(|_| state.archive.reader.rejection()) {
        return Err(missed);
    }
    for draft in drafts {
        audit::write(state, cx, &request, draft, &reply);
    }
    search::change_report(state, cx, |report| {
        report.repeated_up_to.insert(c.history.clone(), c.position);
        // What it was about is lost too, or is in a lost sale that already has the change.
        let topic = c.topic.filter(|_| !matches!(reply, Err(Rejection::NotFound(_))));
        if let Some(count) = topic.map(|topic| report.counts.entry(topic).or_default()) {
            *(if reply.is_ok() { &mut count.repeated } else { &mut count.missing }) += 1;
        }
    });
    Ok(())
}

fn user_of_reset<'a>(state: &'a State, c: &FollowLink) -> Option<&'a User> {
    let link = state.link(c.link).filter(|link| link.purpose == LinkPurpose::Account)?;
    Some(state.user_by_address(&link.email)?)
}

pub(crate) fn of_link(state: &State, c: &FollowLink) -> Loss {
    if user_of_reset(state, c).is_some() { Repeated(LossTopic::Access) } else { Counted(LossTopic::Accounts) }
}

pub(crate) fn of_role(state: &State, c: &SetRole) -> Loss {
    let before = state.user(c.user).and_then(|user| user.role(c.organization));
    let is_less = c.role.is_none_or(|role| before.is_some_and(|before| before.includes(role)));
    if is_less { Repeated(LossTopic::Access) } else { Counted(LossTopic::Accounts) }
}

pub(crate) const fn of_contact(c: &ChangeContact) -> Loss {
    match c.change {
        ContactChange::Phone(None) | ContactChange::RemoveBrowser(_) => Repeated(LossTopic::Refusals),
        ContactChange::Phone(Some(_)) | ContactChange::AddBrowser(_) => Counted(LossTopic::OrderDetails),
    }
}

pub(crate) const fn of_customer(c: &ChangeCustomer) -> Loss {
    let is_refusal = matches!(&c.change, CustomerChange::Consent(answer) if !answer.is_granted);
    if is_refusal { Repeated(LossTopic::Refusals) } else { Counted(LossTopic::Customers) }
}

pub(crate) fn of_import(c: &ImportCustomers) -> Loss {
    let has_refusal = c.rows.iter().flat_map(|row| &row.consents).any(|answer| !answer.is_granted);
    if has_refusal { Repeated(LossTopic::Refusals) } else { Counted(LossTopic::Customers) }
}

pub(crate) const fn of_webhook(c: &ChangeWebhook) -> Loss {
    match c.change {
        WebhookChange::Delete | WebhookChange::NewSecret(_) => Repeated(LossTopic::Access),
        WebhookChange::Create { .. } | WebhookChange::Update { .. } => Counted(LossTopic::Settings),
        WebhookChange::Reseal { .. } | WebhookChange::Test | WebhookChange::Resend(_) => Harmless,
    }
}

pub(crate) const fn of_merchant(c: &ChangeMerchant) -> Loss {
    let is_by_staff = matches!(c.change, MerchantChange::SaveKeys { .. } | MerchantChange::SetMode(_));
    if is_by_staff { Counted(LossTopic::Settings) } else { Harmless }
}

pub(crate) const fn of_backup(c: &ChangeBackup) -> Loss {
    match c.0 {
        BackupChange::Set(_) | BackupChange::TurnOff => Counted(LossTopic::Settings),
        BackupChange::Reseal { .. } | BackupChange::Verified(_) => Harmless,
    }
}
