//! Customers: the people and institutions that buy from one organization. Orders keep their buyer as it was typed, and
//! point to a customer.
//!
//! - `index`, `details`: the tables, and what staff know about a customer
//! - `matching`, `linking`: recognising a customer, and finding or creating the customer of an order or a reservation
//! - `household`: customers who share their addresses
//! - `editing`, `merging`, `separating`, `importing`, `settings`: the commands of staff
//! - `bookings`, `former_emails`: giving upcoming bookings new contact details, and the addresses that were replaced
//! - `mailed_links`: ending the links that a customer was e-mailed, and sending new ones
//! - `consent`, `refusals`: who may be sent marketing, and the refusals that outlast their customer
//! - `erasure`: removing a customer, on request or when nothing keeps the record
//! - `activity`, `first_timers`: visits, usual seats and first visits, which follow from the orders
//!
//! Invariant: the customers of an organization who have the same e-mail address are in one household.
//!
//! May call: `messages`. Exceptions:
//!
//! - `linking`, `editing`, `bookings`, `separating`, `erasure` → `selling`: orders and reservations name their
//!   customer, follow its details, and are erased with it.
//! - `merging` → `selling`: the periods of merged members follow each other.
//! - `separating`, `erasure` → `finance`: credit names its customer.
//! - `erasure` → `operations`: the changes that a restore has lost name their customers.
//! - `mailed_links` → `selling`, `identity`: their records have the links.
//! - `erasure` → `identity`: waitlist entries are erased as they are for an address.

pub mod activity;
pub mod bookings;
pub mod consent;
mod details;
pub(crate) mod editing;
pub(crate) mod erasure;
pub mod first_timers;
pub mod former_emails;
mod household;
pub mod importing;
mod index;
pub(crate) mod linking;
pub(crate) mod mailed_links;
pub(crate) mod matching;
pub(crate) mod merging;
pub mod refusals;
pub mod separating;
pub mod settings;

use std::sync::{Arc, LazyLock};

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::command::rejection::{Conflict, Rejection, Resource};
use crate::ids::{CustomerId, OrganizationId};
use crate::selling::orders::tickets::derive_id;
use crate::state::{Context, State};
use crate::store::sparse::{SharedDefault, Sparse};
use consent::Consent;
pub use details::{CustomerDetails, CustomerProfile};
pub use household::HousemateMessage;
pub(crate) use index::{Customers, UnindexedCustomers};
pub use matching::{is_same_name, phone_numbers};

#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Customer {
    pub id: CustomerId,
    pub organization: OrganizationId,
    pub details: CustomerDetails,
    /// Oldest first.
    pub consents: Box<[Consent]>,
    pub maintenance: Sparse<Maintenance>,
    /// Log index of the last change.
    pub version: u64,
    /// One for each showtime of each archived order, sorted.
    pub archived_visits: Box<[activity::ArchivedVisit]>,
}

// With its `Arc`, one more word would take a block of 192 bytes, which is 16 MB more for 500,000 customers.
const _: () = assert!(size_of::<Customer>() <= 144);

/// What has been done to a record on purpose.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Maintenance {
    /// A merged record keeps its details and its orders, so that the merge can be undone.
    pub merged: Option<Box<Merge>>,
    /// Staff have said that these are other people.
    pub not_duplicates: Box<[CustomerId]>,
    /// When staff or the customer last changed the record. Without this, it lasts only as long as its orders and
    /// reservations.
    pub maintained_at_ms: Option<u64>,
    /// The last merges with this record that were undone, oldest first.
    pub undone_merges: Added<Vec<UndoneMerge>, 11>,
    /// The last addresses that were taken off this record, oldest first.
    pub former_emails: Added<Vec<former_emails::FormerEmail>, 11>,
    /// How often staff have replaced the member's link.
    pub link_generation: Added<u16, 12>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct UndoneMerge {
    /// It may have been erased since.
    pub other: CustomerId,
    pub merged_at_ms: u64,
    pub undone_at_ms: u64,
}

impl SharedDefault for Maintenance {
    fn shared_default() -> &'static Self {
        static DEFAULT: LazyLock<Maintenance> = LazyLock::new(Maintenance::default);
        &DEFAULT
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Merge {
    pub into: CustomerId,
    pub at_ms: u64,
    /// The log index of the merge.
    pub index: u64,
    /// The details that the other record gained.
    pub added: CustomerDetails,
    /// Present once upcoming bookings have been given the details that the two have together.
    pub has_updated_bookings: Added<(), 11>,
}

impl Customer {
    pub const fn created_at_ms(&self) -> u64 {
        crate::ids::time_of(self.id.0)
    }
}

/// Finds a customer that has not been merged into another.
fn find(state: &State, organization: OrganizationId, id: CustomerId) -> Result<&Arc<Customer>, Rejection> {
    let customer = state.customer_record(id).filter(|customer| customer.organization == organization);
    let customer = customer.ok_or(Rejection::NotFound(Resource::Customer))?;
    if customer.maintenance.merged.is_some() { Err(Conflict::CustomerMerged.into()) } else { Ok(customer) }
}

fn create(state: &mut State, cx: &mut Context, organization: OrganizationId, details: CustomerDetails) -> CustomerId {
    let lost = cx.lost_customer.take().filter(|id| state.customer_record(*id).is_none());
    let id = lost.unwrap_or_else(|| CustomerId(derive_id(cx.now_ms, cx.at, cx.customers_created)));
    cx.customers_created += 1;
    let customer = Customer { id, organization, details, version: cx.at.index, ..Customer::default() };
    state.customers.all.insert(&mut cx.journal, id, Arc::new(customer));
    refusals::recall(state, cx, id);
    id
}

fn update(state: &mut State, cx: &mut Context, id: CustomerId, edit: impl FnOnce(&mut Customer)) {
    state.customers.all.update(&mut cx.journal, id, |customer| {
        edit(customer);
        customer.version = cx.at.index;
    });
}

/// Like `update`, for a change that somebody has made on purpose.
fn maintain(state: &mut State, cx: &mut Context, id: CustomerId, edit: impl FnOnce(&mut Customer)) {
    let now_ms = cx.now_ms;
    update(state, cx, id, |customer| {
        edit(customer);
        customer.maintenance.maintained_at_ms = Some(now_ms);
    });
}
