//! Imports subscribers from another system as rights in a package. Those who have paid for it there keep their seats at
//! once. Each row is one seat, and the rows of one customer make a party. A file can be imported twice.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use itertools::Itertools as _;
use serde::{Deserialize, Serialize};

use super::rights::Origin;
use super::seating::Seating;
use super::{FIRST, Renewal, RightState, SeatRight, Work, rollover};
use crate::command::rejection::{Rejection, Resource, Violation};
use crate::command::{ImportSubscribers, text};
use crate::customers::CustomerDetails;
use crate::customers::importing::{self, ImportedCustomer, Recognised, RowOutcome};
use crate::customers::matching::name_words;
use crate::finance::refunds::replacing;
use crate::ids::{CustomerId, PackageId, RightId, TicketId};
use crate::operations::archive::ArchiveKey;
use crate::selling::orders::TicketPlace;
use crate::selling::packages::{self, Package, PackageDates, SeasonSeat};
use crate::state::{Context, State};
use crate::store::digest;
use crate::{Added, limits, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedSubscriber {
    pub details: CustomerDetails,
    /// In the home plan.
    pub place: TicketPlace,
    /// How many earlier rows gave this customer a place in the same area.
    pub repeat: u32,
    /// The id or the name; empty for the tier's usual type.
    pub ticket_type: Box<str>,
    /// `None` counts as today.
    pub since_ms: Option<u64>,
    pub language: Option<Box<str>>,
    /// As in [`ImportedCustomer`].
    pub is_by_name: Added<(), 12>,
    pub is_paid: Added<(), 12>,
    /// Their evenings in this place that have been imported as single tickets.
    pub replaces: Added<Box<[TicketId]>, 12>,
}

impl ImportedSubscriber {
    /// Whether the row names this ticket type, or none.
    pub fn allows_type(&self, id: &str, name: &str) -> bool {
        let wanted = self.ticket_type.trim().to_lowercase();
        wanted.is_empty() || id.to_lowercase() == wanted || name.to_lowercase() == wanted
    }
}

fn type_id(seating: &Seating<'_>, row: &ImportedSubscriber) -> Result<Box<str>, Rejection> {
    seating.party(&[(row.place, "")])?;
    let mut types = seating.prices_at(row.place).map(|price| &price.ticket_type);
    let found = types.find(|one| row.allows_type(&one.id, &one.name));
    Ok(found.ok_or_else(|| Violation::RightTypeUnknown { name: row.ticket_type.clone() })?.id.clone())
}

/// A package's subscribers by the words of their names. They are read once, when a row first needs them, because
/// comparing every row with every subscriber would stop all sales meanwhile.
#[derive(Default)]
struct SubscribersByName(Option<BTreeMap<Vec<String>, BTreeSet<CustomerId>>>);

impl SubscribersByName {
    fn add(&mut self, state: &State, id: CustomerId) {
        let Some((all, customer)) = self.0.as_mut().zip(state.customer(id)) else { return };
        for name in customer.details.longer_names().chain([customer.details.name.to_string()]).dedup() {
            all.entry(name_words(&name)).or_default().insert(id);
        }
    }

    fn get(&mut self, state: &State, package: PackageId, name: &str) -> BTreeSet<CustomerId> {
        if self.0.is_none() {
            self.0 = Some(BTreeMap::new());
            state.rights_in(package).filter_map(|right| right.customer).for_each(|id| self.add(state, id));
        }
        self.0.as_ref().and_then(|all| all.get(&name_words(name))).cloned().unwrap_or_default()
    }
}

/// Somebody with only a name is the subscriber of that name, and is later known by their seat.
fn recognise(
    state: &State,
    by_name: &mut SubscribersByName,
    seating: &Seating<'_>,
    row: &ImportedSubscriber,
    person: &ImportedCustomer,
) -> Recognised {
    let package = seating.dates.package;
    let is_claimed = matches!(row.place, TicketPlace::Seat(seat) if seating.seats.claim_to(seat).is_some());
    let is_holder = |id: &CustomerId| {
        let has_only_name = state.customer(*id).is_some_and(|customer| customer.details.has_only_name());
        let has_seat =
            |right: &Arc<SeatRight>| right.seats.iter().any(|seat| seat.is_at(seating.seats.plan(), row.place));
        let mut rights = state.rights_of_customer(*id).filter(|right| right.package == package.id);
        rights.any(|right| has_seat(right) || (has_only_name && row.details.has_only_name()))
    };
    let may_be_listed = is_claimed || row.details.has_only_name();
    let namesakes = if may_be_listed { by_name.get(state, package.id, &row.details.name) } else { BTreeSet::new() };
    importing::recognise_holder(state, package.organization, person, namesakes.into_iter().filter(is_holder))
}

fn import_row(
    state: &mut State,
    cx: &mut Context,
    package: &Package,
    by_name: &mut SubscribersByName,
    row: &ImportedSubscriber,
) -> Result<RowOutcome, Rejection> {
    text::at_most("ticket_type", &row.ticket_type, limits::NAME_CHARS_MAX)?;
    text::at_most("language", row.language.as_deref().unwrap_or_default(), limits::LABEL_CHARS_MAX)?;
    let mut seating = Seating::new(state, package, cx.now_ms)?;
    seating.seats.plan().category_of(row.place).ok_or(Rejection::NotFound(Resource::Place))?;
    let person = ImportedCustomer::of_row(&row.details, row.is_by_name);
    let recognised = recognise(state, by_name, &seating, row, &person);
    let known = recognised.known;
    let theirs =
        || known.into_iter().flat_map(|id| state.rights_of_customer(id)).filter(|one| one.package == package.id);
    let is_same = |seat: &&SeasonSeat| seat.is_at(seating.seats.plan(), row.place);
    let holder =
        theirs().flat_map(|right| right.seats.iter().filter(is_same).map(move |_| right)).nth(row.repeat as usize);
    // Staff may have moved them since.
    let label = if let TicketPlace::Seat(seat) = row.place { seating.seats.plan().label(seat) } else { String::new() };
    let had_seat = |right: &&Arc<SeatRight>| right.former.iter().any(|former| **former == label);
    let holder = holder.or_else(|| theirs().filter(|_| state.follows(rules_version::MOVING_IN)).find(had_seat));
    if let Some((customer, right)) = known.zip(holder) {
        let is_unordered = right.state.is_undecided() && !matches!(right.state, RightState::Ordered(_));
        if row.is_paid.is_none() || right.is_paid_elsewhere.is_some() || !is_unordered {
            return importing::complete_holder(state, cx, &person, customer);
        }
        SeatRight { is_paid_elsewhere: row.is_paid, ..SeatRight::clone(right) }.store_quietly(state, cx);
        return Ok(RowOutcome::Completed(customer));
    }
    // A season ticket outlasts its right if the renewal is discarded, and one that was sold here never had any.
    let season_tickets = known.into_iter().flat_map(|id| state.season_tickets_of_customer(id));
    let own = season_tickets.filter(|one| one.seat.package == package.id && is_same(&&one.seat)).count();
    if let Some(customer) = known.filter(|_| own > row.repeat as usize && state.follows(rules_version::MOVING_IN)) {
        return Ok(RowOutcome::Unchanged(customer));
    }
    let is_open_party = |right: &SeatRight| {
        (right.origin == Origin::Import && matches!(right.state, RightState::Placing | RightState::Draft))
            && right.is_paid_elsewhere == row.is_paid
            && right.seats.len() < limits::SEASON_TICKETS_PER_HOLD_MAX as usize
    };
    let (party, ticket_type) = (theirs().find(|right| is_open_party(right)).cloned(), type_id(&seating, row)?);
    let mut members = party.as_deref().map(|party| seating.members(party)).transpose()?.unwrap_or_default();
    members.push((row.place, &ticket_type));
    if let Some(party) = &party {
        seating.set_aside(party);
    }
    let seated = seating.seat_partly(&members)?;

    let (customer, outcome) = importing::complete(state, cx, package.organization, &person, recognised)?;
    let since_ms = row.since_ms.map_or(cx.now_ms, |since_ms| since_ms.min(cx.now_ms));
    let id = RightId(digest::hash((package.id, customer, state.next_serial())));
    let new = || SeatRight::new(id, (package.organization, package.id), Origin::Import, since_ms);
    let mut right = party.as_deref().cloned().unwrap_or_else(new);
    right.release(state, cx);
    (right.is_continuing, right.is_paid_elsewhere) = (package.details.is_continuing, row.is_paid);
    // The record that brought the address gets the right, and so takes it along if a merge is undone.
    let record = row.details.emails.first().and_then(|email| Some(state.record_of_address(customer, email)?.id));
    (right.customer, right.since_ms) = (right.customer.or(record).or(Some(customer)), right.since_ms.min(since_ms));
    (right.seats, right.language) = (seated.seats.clone(), right.language.or_else(|| row.language.clone()));
    // The file names other seats than those that they have here already.
    super::following::mark_additions(state, cx, &right);
    rollover::secure(state, cx, right, Some(seated));
    by_name.add(state, customer);
    Ok(outcome.created(customer))
}

/// The tickets stay unless the row changes something.
fn import_replacing(
    state: &mut State,
    cx: &mut Context,
    package: &Package,
    by_name: &mut SubscribersByName,
    row: &ImportedSubscriber,
) -> Result<RowOutcome, Rejection> {
    let Some(tickets) = row.replaces.as_deref() else { return import_row(state, cx, package, by_name, row) };
    text::count("replaces", tickets.len(), 0, package.details.showtimes.len())?;
    let before = (state.clone(), cx.clone());
    let outcome = replacing::replace(state, cx, package.organization, tickets)
        .and_then(|()| import_row(state, cx, package, by_name, row));
    if matches!(outcome, Err(_) | Ok(RowOutcome::Unchanged(_))) {
        (*state, *cx) = before;
    }
    outcome
}

pub(crate) fn import(
    state: &mut State,
    cx: &mut Context,
    c: &ImportSubscribers,
) -> Result<Box<[RowOutcome]>, Rejection> {
    text::count("subscribers", c.rows.len(), 0, limits::IMPORTED_SUBSCRIBERS_MAX)?;
    let package = packages::find(state, c.package, c.organization)?;
    let mut renewal = Renewal::of(state, &package);
    renewal.check_idle()?;
    if Seating::new(state, &package, cx.now_ms)?.seats.plan().id != c.plan {
        return Err(Rejection::PlanChanged);
    } else if c.rows.iter().any(|row| row.is_paid.is_some()) {
        super::check_published(&PackageDates::new(state, &package, cx.now_ms))?;
        if let Some(why) = state.why_sales_are_closed() {
            return Err(why.into());
        }
    }
    let replaced = c.rows.iter().flat_map(|row| row.replaces.as_deref().unwrap_or_default());
    let archived = replaced.filter(|id| state.order_of_ticket(**id).is_none());
    state.require_in_memory(archived.map(|id| ArchiveKey::Ticket(*id)).collect::<Vec<_>>())?;
    let mut by_name = SubscribersByName::default();
    let import = |row| import_replacing(state, cx, &package, &mut by_name, row).unwrap_or_else(RowOutcome::Refused);
    let outcomes = c.rows.iter().map(import).collect();
    if c.is_last {
        renewal.work = Some(Work::Review(FIRST));
    }
    renewal.store(state, cx);
    Ok(outcomes)
}
