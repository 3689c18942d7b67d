//! Says of a lost command what it did, and for whom.

use super::{Parent, Person};
use crate::command::reply::Reply;
use crate::command::{AnswerRight, ChangeRenewal, Command, MoveRights, RenewalChange};
use crate::identity::audit::changes::{FieldChange, FieldValue};
use crate::identity::audit::drafts::{Draft, entry};
use crate::identity::audit::{self, Action as A, AuditLog};
use crate::ids::{CustomerId, OrderId, OrganizationId, TicketId};
use crate::messages::contacts::ContactId;
use crate::selling::calls::Party;
use crate::selling::orders::{Buyer, Order};
use crate::selling::packages::renewal::Answer;
use crate::state::State;

/// Its log is that of its object.
fn about(action: A, object: impl ToString + Copy) -> Draft {
    entry(AuditLog::Cluster, action, object)
}

fn at_showtime_of(state: &State, action: A, ticket: TicketId) -> Option<Draft> {
    let order = state.order_of_ticket(ticket)?;
    let showtime = order.part_of(order.ticket(ticket)?)?.showtime;
    Some(about(action, showtime).named(state.showtime_title(showtime)).with_count(1))
}

fn answer(c: &AnswerRight) -> Draft {
    about(A::RightAnswered, c.right).named(match c.answer {
        Answer::Continue => "continue",
        Answer::Move(_) => "move",
        Answer::Pause => "pause",
        Answer::End => "end",
        Answer::Undo => "undo",
        Answer::Told => "told",
    })
}

fn moves(state: &State, c: &MoveRights) -> Draft {
    let mut rights = c.moves.iter().filter_map(|one| state.seat_right(one.right));
    let action = if rights.any(|right| right.state.is_given_up()) { A::RightBroughtBack } else { A::RightsMoved };
    about(action, c.package).named(state.package_name(c.package))
}

/// Says what staff have to enter again.
fn renewal(state: &State, c: &ChangeRenewal) -> Draft {
    let draft = |action| about(action, c.package).named(state.package_name(c.package));
    let old = state.renewal(c.package).and_then(|renewal| renewal.terms);
    let deadline = |field: &str, before: Option<u64>, after| FieldChange {
        field: field.into(),
        of: None,
        before: before.filter(|before| *before != after).map(FieldValue::TimeMs),
        after: Some(FieldValue::TimeMs(after)),
    };
    match c.change {
        RenewalChange::RollOver(_) => draft(A::RolledOver),
        RenewalChange::CloseSwaps => draft(A::SwapRoundEnded),
        RenewalChange::Discard => draft(A::RenewalChanged),
        RenewalChange::Terms(new) => {
            let answer_by = deadline("answer_by", old.map(|old| old.answer_by_ms), new.answer_by_ms);
            let swaps_until = deadline("swaps_until", old.map(|old| old.swaps_until_ms), new.swaps_until_ms);
            Draft { changes: vec![answer_by, swaps_until], ..draft(A::RenewalChanged) }
        }
    }
}

/// The entry for a command that the audit log leaves out, at least if a customer has sent it, or that it says too
/// little about.
#[expect(clippy::wildcard_enum_match_arm, reason = "the audit log describes the other commands")]
fn own_draft(command: &Command, state: &State) -> Option<Draft> {
    let at_showtime = |action, id| about(action, id).named(state.showtime_title(id));
    let of_entry = |action, id| Some(about(action, id).named(state.showtime_title(state.entry(id)?.showtime)));
    let consent = |is_given| if is_given { A::ConsentGiven } else { A::ConsentRefused };
    Some(match command {
        Command::ScanTicket(c) => at_showtime(A::TicketsScanned, c.showtime).with_count(1),
        Command::CollectExtras(c) => at_showtime_of(state, A::ExtrasCollected, c.ticket)?,
        Command::SetRung(c) => at_showtime(A::PartyRung, c.showtime),
        Command::AskAlert(c) => at_showtime(A::AlertRequested, c.showtime),
        Command::JoinWaitlist(c) => about(A::WaitlistJoined, c.id).named(state.showtime_title(c.showtime)),
        Command::ConfirmEntry(id) => of_entry(A::WaitlistEntryChanged, *id)?,
        Command::ChangeEntry(c) => of_entry(A::WaitlistEntryChanged, c.id)?,
        Command::LeaveWaitlist(c) => of_entry(A::EntryRemoved, c.id)?,
        Command::ChangeContact(c) => match c.id {
            ContactId::Order(id) => about(A::OrderChanged, id),
            ContactId::Entry(id) => of_entry(A::WaitlistEntryChanged, id)?,
        },
        Command::UpdateOrder(c) if c.organization.is_none() => about(A::OrderChanged, c.order),
        Command::SetPickup(c) => about(A::PickupChanged, c.order),
        Command::TransferTicket(c) => about(A::TicketTransferred, c.ticket),
        Command::TransferHeldTicket(c) => about(A::TicketTransferred, c.ticket),
        Command::UndoTransfer(c) => about(A::TransferUndone, c.ticket),
        Command::SetResale(c) => about(if c.is_returned { A::TicketReturned } else { A::TicketTakenBack }, c.ticket),
        Command::ReplaceCard(c) => about(A::CardReplaced, c.id),
        Command::CancelSubscription(c) => about(A::SubscriptionCancelled, c.season_ticket),
        Command::AnswerRight(c) => answer(c),
        Command::MoveRights(c) => moves(state, c),
        Command::ChangeRenewal(c) => renewal(state, c),
        Command::ActivateMembership(c) => {
            about(A::MembershipActivated, c.id).named(state.scheme_name(state.membership(c.id)?.scheme))
        }
        Command::DeclareTermination(c) => about(A::TerminationDeclared, c.id),
        Command::ChangeTermination(c) => about(A::TerminationChanged, c.id),
        Command::ChangeCustomer(c) if !c.is_by_staff_only() => about(consent(!c.is_refusal()), c.id),
        Command::Subscribe(c) => entry(c.id.organization, consent(c.subscribed), ""),
        Command::SaveTemplate(c) => entry(c.id.organization, A::TemplateSaved, c.id),
        Command::SetImageStyle(c) => entry(c.organization, A::ImageChanged, c.id),
        Command::RecordStatementEnd(c) => entry(c.organization, A::StatementImported, c.organization),
        Command::PostLetters(c) => entry(c.organization, A::LettersPosted, "").with_count(c.letters.len()),
        Command::EndGrant(c) if c.user.is_none() => about(A::GrantRevoked, c.id),
        Command::FollowLink(c) if command.audit_draft(state).is_none() => about(A::AccountCreated, c.user).by(c.user),
        _ => return None,
    })
}

/// The entries that describe a command. `before` is the state that it is applied to.
pub(super) fn drafts(command: &Command, before: &State) -> Vec<Draft> {
    own_draft(command, before).map_or_else(|| audit::drafts(before, command).into_vec(), |draft| vec![draft])
}

/// What a state knows about the object of an entry.
#[derive(Default)]
pub(super) struct Subject {
    pub(super) organization: Option<OrganizationId>,
    pub(super) parent: Option<Parent>,
    pub(super) person: Option<Person>,
}

fn named(name: &str, email: &str) -> Option<Buyer> {
    (!name.is_empty() || !email.is_empty()).then(|| Buyer {
        name: name.into(),
        email: email.into(),
        ..Buyer::default()
    })
}

fn customer(state: &State, id: Option<CustomerId>) -> Option<Person> {
    let details = &state.customer(id?)?.details;
    Some(Person { customer: id, contact: named(&details.name, details.emails.first().map_or("", |email| email)) })
}

fn guest(name: &str, email: &str) -> Option<Person> {
    Some(Person { customer: None, contact: Some(named(name, email)?) })
}

fn of_order(state: &State, order: &Order) -> Subject {
    let person = customer(state, *order.customer).or_else(|| guest(&order.buyer.name, &order.buyer.email));
    Subject { organization: Some(order.organization), parent: Some(Parent::Order(order.id)), person }
}

pub(super) fn subject(state: &State, object: &str) -> Option<Subject> {
    let subject = |organization, parent, person| Some(Subject { organization: Some(organization), parent, person });
    if let Ok(id) = object.parse::<OrderId>() {
        Some(of_order(state, state.order_in_memory(id)?))
    } else if let Ok(id) = object.parse() {
        Some(of_order(state, state.order_of_ticket(id)?))
    } else if let Ok(id) = object.parse() {
        subject(state.customer(id)?.organization, None, customer(state, Some(id)))
    } else if let Ok(id) = object.parse() {
        let right = state.seat_right(id)?;
        subject(right.organization, Some(Parent::Renewal(right.package)), customer(state, right.customer))
    } else if let Ok(id) = object.parse() {
        subject(state.package(id)?.organization, Some(Parent::Renewal(id)), None)
    } else if let Ok(id) = object.parse() {
        let found = state.season_ticket(id)?;
        subject(found.organization, Some(Parent::Order(found.order)), customer(state, found.customer))
    } else if let Ok(id) = object.parse() {
        let found = state.membership(id)?;
        subject(found.organization, found.order().map(Parent::Order), customer(state, found.customer))
    } else if let Ok(id) = object.parse() {
        let found = state.reservation(id)?;
        let person = customer(state, *found.customer).or_else(|| guest(&found.buyer.name, &found.buyer.email));
        subject(found.organization, None, person)
    } else if let Ok(id) = object.parse() {
        let found = state.entry(id)?;
        subject(found.organization, None, guest(&found.buyer.name, &found.buyer.email))
    } else if let Ok(id) = object.parse() {
        let found = state.termination(id)?;
        subject(found.organization, None, guest(&found.declaration.sender.name, &found.declaration.sender.email))
    } else if let Ok(id) = object.parse() {
        subject(state.showtime(id)?.organization, None, None)
    } else if let Ok(id) = object.parse() {
        Some(Subject { person: guest("", &state.link(id)?.email), ..Subject::default() })
    } else {
        let user = state.user(object.parse().ok()?)?;
        Some(Subject { person: guest(&user.name, &user.email), ..Subject::default() })
    }
}

/// The people of a command whose entry has another object. `after` is the state that it has left.
#[expect(clippy::wildcard_enum_match_arm, reason = "the object of the other commands' entries names their people")]
pub(super) fn other_people(command: &Command, reply: &Reply, after: &State) -> Vec<Person> {
    let objects: Vec<String> = match (command, reply) {
        (Command::AskAlert(c), _) => return guest("", &c.email).into_iter().collect(),
        (Command::CreateCustomer(_), Reply::Customer(id)) => vec![id.to_string()],
        (Command::WaitForPackage(c), _) => vec![c.customer.to_string()],
        (Command::MoveRights(c), _) => c.moves.iter().map(|one| one.right.to_string()).collect(),
        (Command::Reseat(c), _) => c.moves.iter().map(|(ticket, _)| ticket.to_string()).collect(),
        (Command::SetRung(c), _) => match c.party {
            Party::Order(id) => vec![id.to_string()],
            Party::Reservation(id) => vec![id.to_string()],
        },
        (Command::Subscribe(c), _) => {
            after.customers_by_key(c.id.organization, c.id.address).map(|one| one.id.to_string()).collect()
        }
        _ => Vec::new(),
    };
    objects.iter().filter_map(|object| subject(after, object)?.person).collect()
}

/// The customers whom a command erases, without their names.
pub(super) fn erased_people(command: &Command, before: &State) -> Vec<Person> {
    let with_address = |organization, email| before.customers_by_email(organization, email).map(|one| one.id);
    let ids: Vec<CustomerId> = if let Command::EraseCustomer(c) = command {
        vec![c.id]
    } else if let Command::EraseBuyer(c) = command {
        with_address(c.organization, &c.email).collect()
    } else if let Command::DeleteUser(c) = command
        && let Some(user) = before.user(c.user)
    {
        before.organizations().flat_map(|owner| with_address(owner.id, &user.email)).collect()
    } else {
        Vec::new()
    };
    let records = ids.into_iter().flat_map(|id| before.records_of_customer(id));
    records.map(|record| Person { customer: Some(record.id), contact: None }).collect()
}
