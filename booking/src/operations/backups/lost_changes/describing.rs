//! Says of a lost command what it did, and for whom.

use std::sync::Arc;

use itertools::Itertools as _;

use super::{Parent, Person};
use crate::catalogue::plans::Plan;
use crate::command::reply::Reply;
use crate::command::{AnswerRight, AreaQuantity, ChangeRenewal, Command, CustomerChange, MoveRights, RenewalChange};
use crate::customers::{Customer, CustomerDetails, CustomerProfile};
use crate::finance::terminations::{Termination, TerminationState};
use crate::identity::audit::changes::{FieldChange, FieldValue, text};
use crate::identity::audit::drafts::{Draft, entry};
use crate::identity::audit::{self, Action as A, AuditLog};
use crate::ids::{
    CustomerId, EntryId, HoldId, LinkId, MembershipId, OrderId, OrganizationId, PackageId, RightId, SeasonTicketId,
    ShowtimeId, TerminationId, TicketId,
};
use crate::messages::contacts::ContactId;
use crate::selling::calls::Party;
use crate::selling::orders::{Buyer, Order, TicketPlace};
use crate::selling::packages::renewal::Answer;
use crate::selling::packages::renewal::seating::seats_and_areas;
use crate::state::State;

const NAMED_MAX: usize = 50;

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
        Command::ReleaseHold(c) => about(A::HoldReleased, c.id).named(state.showtime_title(state.hold(c.id)?.showtime)),
        Command::ChangeHold(c) => about(A::HoldChanged, c.wanted.id).named(state.showtime_title(c.wanted.showtime)),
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

/// The others in the household that a customer's details name.
fn housemates<'s>(state: &'s State, own: Option<CustomerId>, details: &CustomerDetails) -> Vec<&'s Arc<Customer>> {
    let named = details.profile.household.and_then(|id| state.customer(id));
    let all = named.into_iter().flat_map(|named| state.housemates(named).chain([named]));
    all.filter(|other| Some(other.id) != own).sorted_by_key(|other| other.id).collect()
}

/// Every field of a customer. A new one stops this from compiling until it is in the list.
fn customer_fields(state: &State, own: Option<CustomerId>, details: &CustomerDetails) -> Vec<(&'static str, String)> {
    let CustomerDetails { name, is_institution, emails, phone, profile } = details;
    let CustomerProfile { postal_address, access_needs, tags, notes, number, salutation, title, household } =
        &**profile;
    let others = household.map(|_| housemates(state, own, details)).unwrap_or_default();
    vec![
        ("name", name.to_string()),
        ("institution", is_institution.to_string()),
        ("email", emails.join(", ")),
        ("phone", phone.to_string()),
        ("address", postal_address.to_string()),
        ("tags", tags.join(", ")),
        ("note", notes.to_string()),
        ("accessibility", access_needs.to_string()),
        ("customer_number", number.as_deref().unwrap_or_default().to_owned()),
        ("salutation", salutation.as_deref().unwrap_or_default().to_owned()),
        ("customer_title", title.as_deref().unwrap_or_default().to_owned()),
        ("household", others.iter().map(|other| &other.details.name).join(", ")),
    ]
}

/// Access needs may be about health, so they are not copied.
fn customer_values(state: &State, id: Option<CustomerId>, new: &CustomerDetails) -> Vec<FieldChange> {
    let old = id.and_then(|id| state.customer(id)).map_or_default(|old| old.details.clone());
    let pairs = customer_fields(state, id, &old).into_iter().zip(customer_fields(state, id, new));
    let changed = pairs.filter(|(before, after)| before != after).map(|((field, before), (_, after))| {
        let value = |value: &str| text(value).filter(|_| !matches!(field, "accessibility" | "institution"));
        FieldChange { field: field.into(), of: None, before: value(&before), after: value(&after) }
    });
    changed.collect()
}

pub(super) fn outcome(notice: &Termination) -> Option<FieldChange> {
    let keyword = match notice.state {
        TerminationState::Open => "notice_open",
        TerminationState::CarriedOut(_) => "notice_carried_out",
        TerminationState::Closed => "notice_closed",
    };
    new_value("state", Some(FieldValue::Keyword(keyword.into())))
}

fn new_value(field: &str, after: Option<FieldValue>) -> Option<FieldChange> {
    after.is_some().then(|| FieldChange { field: field.into(), of: None, before: None, after })
}

fn listed(field: &str, mut items: impl Iterator<Item = String>) -> Option<FieldChange> {
    let first = items.by_ref().take(NAMED_MAX).join(", ");
    new_value(field, text(&if items.next().is_some() { first + " …" } else { first }))
}

fn time(field: &str, ms: Option<u64>) -> Option<FieldChange> {
    new_value(field, ms.map(FieldValue::TimeMs))
}

fn places(plan: &Plan, seats: impl IntoIterator<Item = u32>, areas: &[AreaQuantity]) -> Option<FieldChange> {
    let area = |one: &AreaQuantity| Some(format!("{} × {}", one.quantity, plan.areas.get(usize::from(one.area))?.name));
    listed("places", seats.into_iter().map(|seat| plan.label(seat)).chain(areas.iter().filter_map(area)))
}

fn ticket_places(plan: &Plan, all: &[TicketPlace]) -> Option<FieldChange> {
    let (seats, areas) = seats_and_areas(all);
    places(plan, seats, &areas)
}

fn hold_values(state: &State, id: HoldId) -> Option<[Option<FieldChange>; 2]> {
    let hold = state.hold(id)?;
    let areas = hold.places.areas.iter().map(|one| AreaQuantity { area: one.area, quantity: one.quantity });
    let places =
        places(state.plan(hold.places.plan)?, hold.places.seats.iter().map(|one| one.seat), &areas.collect_vec());
    Some([time("starts_at", state.showtime(hold.showtime).map(|one| one.details.starts_at_ms)), places])
}

/// What staff need in order to enter a command again, and its audit entry about `object` leaves out.
#[expect(clippy::wildcard_enum_match_arm, reason = "the audit log has enough about the other commands")]
fn values(command: &Command, object: &str, state: &State) -> Option<Vec<FieldChange>> {
    let values = match command {
        Command::CreateCustomer(c) => return Some(customer_values(state, None, &c.details)),
        Command::EditCustomerAndBookings(_) | Command::ChangeCustomer(_) => {
            return edited(command).map(|(id, details)| customer_values(state, Some(id), details));
        }
        Command::BlockPlaces(c) => {
            vec![places(state.plan(c.plan)?, c.seats.iter().copied(), &c.areas), new_value("reason", text(&c.reason))]
        }
        Command::UnblockPlaces(c) => {
            let block = state.block(c.id)?;
            let places = places(state.plan(block.plan)?, block.seats.iter().copied(), &block.areas);
            vec![places, new_value("reason", text(&block.reason))]
        }
        Command::ChangeBlocks(c) => {
            let showtime = object.parse().ok()?;
            let plan = state.inventory(showtime)?.plan();
            let effects = c.templates.iter().map(|one| (state.block_effect(showtime, one, c.is_release), &one.reason));
            let changed = effects.filter(|(effect, _)| effect.changed() > 0);
            changed
                .flat_map(|(one, reason)| [places(plan, one.seats, &one.areas), new_value("reason", text(reason))])
                .collect()
        }
        Command::Reserve(c) => {
            let holds = [&c.hold].into_iter().chain(c.more_holds.iter().flatten());
            let until_ms = state.showtime(state.hold(c.hold)?.showtime).map(|showtime| c.until.resolve_ms(showtime));
            let (phone, note) = (c.buyer.phone.as_deref().and_then(text), text(&c.note));
            let own = [time("valid_until", until_ms), new_value("phone", phone), new_value("note", note)];
            holds.filter_map(|id| hold_values(state, *id)).flatten().chain(own).collect()
        }
        Command::ReleaseHold(c) => hold_values(state, c.id)?.into(),
        Command::ChangeHold(c) => {
            let areas = c.wanted.areas.iter().map(|one| AreaQuantity { area: one.area, quantity: one.quantity });
            vec![places(state.plan(c.wanted.plan)?, c.wanted.seats.iter().copied(), &areas.collect_vec())]
        }
        Command::Reseat(c) => vec![ticket_places(state.plan(c.plan)?, &c.moves.iter().map(|one| one.1).collect_vec())],
        Command::MoveRights(c) => {
            let plan = state.plan(c.plan)?;
            c.moves.iter().take(NAMED_MAX).map(|one| ticket_places(plan, &one.places)).collect()
        }
        Command::CreateVouchers(c) => vec![listed("code", c.codes.iter().map(ToString::to_string))],
        Command::CreateShowtime(c) => vec![time("starts_at", Some(c.details.starts_at_ms))],
        Command::CreateShowtimes(c) => {
            c.times.iter().take(NAMED_MAX).map(|one| time("starts_at", Some(one.starts_at_ms))).collect()
        }
        Command::GrantMembership(c) => vec![time("valid_until", c.ends_at_ms)],
        _ => return None,
    };
    Some(values.into_iter().flatten().collect())
}

/// The entries that describe a command. `before` is the state that it is applied to.
pub(super) fn drafts(command: &Command, before: &State) -> Vec<Draft> {
    let mut drafts =
        own_draft(command, before).map_or_else(|| audit::drafts(before, command).into_vec(), |draft| vec![draft]);
    for draft in &mut drafts {
        if let Some(values) = values(command, &draft.object, before) {
            draft.changes = values;
        }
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
    Some(Person { customer: id, ..of_record(state.customer(id?)?) })
}

fn of_record(Customer { id, details, .. }: &Customer) -> Person {
    Person { customer: Some(*id), contact: named(&details.name, details.emails.first().map_or("", |email| email)) }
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
        let Some(found) = state.reservation(id) else { return subject(state.hold(id)?.organization, None, None) };
        let person = customer(state, *found.customer).or_else(|| guest(&found.buyer.name, &found.buyer.email));
        subject(found.organization, None, person)
    } else if let Ok(id) = object.parse::<EntryId>() {
        let found = state.entry(id)?;
        subject(found.organization, None, guest(&found.buyer.name, &found.buyer.email))
    } else if let Ok(id) = object.parse::<TerminationId>() {
        let found = state.termination(id)?;
        let sender = &found.declaration.sender;
        subject(found.organization, found.order.map(Parent::Order), guest(&sender.name, &sender.email))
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
        (Command::ChangeCustomer(c), _) => match c.change {
            CustomerChange::Merge(other) | CustomerChange::Unmerge(other) | CustomerChange::NotDuplicate(other) => {
                return after.customer_record(other).map(|record| of_record(record)).into_iter().collect();
            }
            CustomerChange::TakeOrder(_) => vec![c.id.to_string()],
            CustomerChange::Edit { .. } | CustomerChange::Consent(_) | CustomerChange::ConfirmConsent(_) => Vec::new(),
        },
        (Command::UndoMerge(c), _) => vec![c.other.to_string()],
        (Command::PostLetters(c), _) => {
            let addressees = c.letters.iter().filter_map(|id| after.addressee(&after.letter(*id)?.kind));
            addressees.map(|one| one.id.to_string()).collect()
        }
        (Command::AskAlert(c), _) => return guest("", &c.email).into_iter().collect(),
        (Command::CreateCustomer(_), Reply::Customer(id)) => {
            let housemates = after.customer(*id).into_iter().flat_map(|new| after.housemates(new));
            [*id].into_iter().chain(housemates.map(|one| one.id)).map(|id| id.to_string()).collect()
        }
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

/// The customer whom a command edits, with their new details.
fn edited(command: &Command) -> Option<(CustomerId, &CustomerDetails)> {
    if let Command::EditCustomerAndBookings(c) = command {
        return Some((c.id, &c.details));
    }
    let Command::ChangeCustomer(c) = command else { return None };
    if let CustomerChange::Edit { details, .. } = &c.change { Some((c.id, details)) } else { None }
}

/// The people whom the state no longer has for a command once it is applied. Those whom it erases have no names.
pub(super) fn former_people(command: &Command, before: &State) -> Vec<Person> {
    if let Command::ReleaseHold(c) = command {
        return subject(before, &c.id.to_string()).and_then(|found| found.person).into_iter().collect();
    }
    if let Some((id, details)) = edited(command) {
        let Some(own) = before.customer(id) else { return Vec::new() };
        // The change names them, and so has to lose its values if one of them is erased.
        let [was, now] = [&own.details, details].map(|details| housemates(before, Some(id), details));
        let others = if was == now { Vec::new() } else { [was, now].concat() };
        let renamed = Customer { details: details.clone(), ..Customer::clone(own) };
        return [of_record(&renamed)].into_iter().chain(others.into_iter().map(|other| of_record(other))).collect();
    }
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
