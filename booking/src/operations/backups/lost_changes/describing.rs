//! Says of a lost command what it did, and for whom.

use std::sync::Arc;

use itertools::Itertools as _;

use super::{Parent, Person};
use crate::catalogue::plans::Plan;
use crate::command::reply::Reply;
use crate::command::{AnswerRight, ChangeRenewal, Command, CustomerChange, MoveRights, RenewalChange};
use crate::customers::CustomerDetails;
use crate::identity::audit::changes::{Comparison, FieldChange, FieldValue, text};
use crate::identity::audit::drafts::{Draft, entry};
use crate::identity::audit::{self, Action as A, AuditLog};
use crate::ids::{
    CustomerId, EntryId, HoldId, LinkId, MembershipId, OrderId, OrganizationId, PackageId, RightId, SeasonTicketId,
    ShowtimeId, TerminationId, TicketId,
};
use crate::messages::contacts::ContactId;
use crate::selling::calls::Party;
use crate::selling::holds::Hold;
use crate::selling::orders::{Buyer, Order};
use crate::selling::packages::renewal::Answer;
use crate::selling::packages::renewal::seating::seats_and_areas;
use crate::state::State;

const PLACES_NAMED_MAX: usize = 50;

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

/// Access needs may be about health, so they are not copied.
fn customer_values(old: &CustomerDetails, new: &CustomerDetails) -> Vec<FieldChange> {
    Comparison::new(old, new)
        .value("name", |one| text(&one.name))
        .value("email", |one| text(&one.emails.join(", ")))
        .value("phone", |one| text(&one.phone))
        .value("address", |one| text(&one.profile.postal_address))
        .value("tags", |one| text(&one.profile.tags.join(", ")))
        .value("note", |one| text(&one.profile.notes))
        .fact("accessibility", |one| &one.profile.access_needs)
        .finish()
}

fn new_value(field: &str, after: Option<FieldValue>) -> Option<FieldChange> {
    after.is_some().then(|| FieldChange { field: field.into(), of: None, before: None, after })
}

fn places(
    plan: &Plan,
    seats: impl Iterator<Item = u32>,
    areas: impl Iterator<Item = (u16, u32)>,
) -> Option<FieldChange> {
    let areas =
        areas.filter_map(|(area, count)| Some(format!("{count} × {}", plan.areas.get(usize::from(area))?.name)));
    let mut labels = seats.map(|seat| plan.label(seat)).chain(areas);
    let first = labels.by_ref().take(PLACES_NAMED_MAX).join(", ");
    new_value("places", text(&if labels.next().is_some() { first + " …" } else { first }))
}

/// What staff need in order to enter a command again, and the audit log leaves out.
#[expect(clippy::wildcard_enum_match_arm, reason = "the audit log has enough about the other commands")]
fn values(command: &Command, state: &State) -> Option<Vec<FieldChange>> {
    let values = match command {
        Command::CreateCustomer(c) => return Some(customer_values(&CustomerDetails::default(), &c.details)),
        Command::EditCustomerAndBookings(c) => {
            return Some(customer_values(&state.customer(c.id)?.details, &c.details));
        }
        Command::ChangeCustomer(c) => {
            let CustomerChange::Edit { details, .. } = &c.change else { return None };
            return Some(customer_values(&state.customer(c.id)?.details, details));
        }
        Command::BlockPlaces(c) => {
            let areas = c.areas.iter().map(|one| (one.area, one.quantity));
            vec![places(state.plan(c.plan)?, c.seats.iter().copied(), areas), new_value("reason", text(&c.reason))]
        }
        Command::Reserve(c) => {
            let holds = [&c.hold].into_iter().chain(c.more_holds.iter().flatten()).filter_map(|id| state.hold(*id));
            let of_hold = |hold: &Arc<Hold>| {
                let (seats, areas) = (hold.places.seats.iter(), hold.places.areas.iter());
                let (seats, areas) = (seats.map(|one| one.seat), areas.map(|one| (one.area, one.quantity)));
                let starts_at_ms = state.showtime(hold.showtime).map(|one| one.details.starts_at_ms);
                let places = state.plan(hold.places.plan).and_then(|plan| places(plan, seats, areas));
                [new_value("starts_at", starts_at_ms.map(FieldValue::TimeMs)), places]
            };
            holds.flat_map(of_hold).chain([new_value("note", text(&c.note))]).collect()
        }
        Command::Reseat(c) => {
            let (seats, areas) = seats_and_areas(&c.moves.iter().map(|(_, place)| *place).collect_vec());
            vec![places(state.plan(c.plan)?, seats.into_iter(), areas.iter().map(|one| (one.area, one.quantity)))]
        }
        _ => return None,
    };
    Some(values.into_iter().flatten().collect())
}

/// The entries that describe a command. `before` is the state that it is applied to.
pub(super) fn drafts(command: &Command, before: &State) -> Vec<Draft> {
    let mut drafts =
        own_draft(command, before).map_or_else(|| audit::drafts(before, command).into_vec(), |draft| vec![draft]);
    if let Some((first, values)) = drafts.first_mut().zip(values(command, before)) {
        first.changes = values;
    }
    drafts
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
    } else if let Ok(id) = object.parse::<TicketId>() {
        Some(of_order(state, state.order_of_ticket(id)?))
    } else if let Ok(id) = object.parse::<CustomerId>() {
        subject(state.customer(id)?.organization, None, customer(state, Some(id)))
    } else if let Ok(id) = object.parse::<RightId>() {
        let right = state.seat_right(id)?;
        subject(right.organization, Some(Parent::Renewal(right.package)), customer(state, right.customer))
    } else if let Ok(id) = object.parse::<PackageId>() {
        subject(state.package(id)?.organization, Some(Parent::Renewal(id)), None)
    } else if let Ok(id) = object.parse::<SeasonTicketId>() {
        let found = state.season_ticket(id)?;
        subject(found.organization, Some(Parent::Order(found.order)), customer(state, found.customer))
    } else if let Ok(id) = object.parse::<MembershipId>() {
        let found = state.membership(id)?;
        subject(found.organization, found.order().map(Parent::Order), customer(state, found.customer))
    } else if let Ok(id) = object.parse::<HoldId>() {
        let found = state.reservation(id)?;
        let person = customer(state, *found.customer).or_else(|| guest(&found.buyer.name, &found.buyer.email));
        subject(found.organization, None, person)
    } else if let Ok(id) = object.parse::<EntryId>() {
        let found = state.entry(id)?;
        subject(found.organization, None, guest(&found.buyer.name, &found.buyer.email))
    } else if let Ok(id) = object.parse::<TerminationId>() {
        let found = state.termination(id)?;
        subject(found.organization, None, guest(&found.declaration.sender.name, &found.declaration.sender.email))
    } else if let Ok(id) = object.parse::<ShowtimeId>() {
        subject(state.showtime(id)?.organization, None, None)
    } else if let Ok(id) = object.parse::<LinkId>() {
        Some(Subject { person: guest("", &state.link(id)?.email), ..Subject::default() })
    } else {
        let user = state.user(object.parse().ok()?)?;
        Some(Subject { person: guest(&user.name, &user.email), ..Subject::default() })
    }
}

/// The people of a command whose entry has another object. `after` is the state that it has left.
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
