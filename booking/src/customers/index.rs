//! The tables of customers, and the queries that their index answers.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::refusals::KeptRefusals;
use super::settings::CustomerSettings;
use super::{Customer, household, matching};
use crate::command::text;
use crate::ids::{CustomerId, OrganizationId};
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Journal, Table, owner};

const FIRST: CustomerId = CustomerId(0);
const LAST: CustomerId = CustomerId(u128::MAX);

#[derive(Debug, Clone, Default)]
pub(crate) struct Customers {
    pub(super) all: Table<Customer, CustomerIndex>,
    pub(super) settings: Table<CustomerSettings>,
    pub(super) refusals: Table<KeptRefusals>,
}

owner!(Customers { all: Customer, settings: CustomerSettings, refusals: KeptRefusals });

/// The customers that a start has read so far. After years of sales they are most of the records, and indexing them all
/// at once takes less CPU than one by one.
#[derive(Default)]
pub(crate) struct UnindexedCustomers(Table<Customer>);

impl UnindexedCustomers {
    pub(crate) fn insert(&mut self, journal: &mut Journal, id: CustomerId, customer: Arc<Customer>) {
        self.0.insert(journal, id, customer);
    }
}

impl Customers {
    pub(crate) fn finish_loading(&mut self, loaded: UnindexedCustomers) {
        self.all = loaded.0.indexed();
    }
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct CustomerIndex {
    /// Nested, because the organization's id would be half of most keys.
    by_organization: ChunkMap<OrganizationId, Arc<OwnCustomers>>,
    merged: ChunkMap<(CustomerId, CustomerId), ()>,
}

/// The customers of one organization. Merged records are only in `by_version`, and under their lasting keys.
#[derive(Debug, Clone, Default, PartialEq)]
struct OwnCustomers {
    by_version: ChunkMap<(u64, CustomerId), ()>,
    ids: ChunkMap<CustomerId, ()>,
    /// By the key of an e-mail address, a contact, a household or a number, or of a phone that has refused marketing.
    by_key: ChunkMap<(u128, CustomerId), ()>,
    maintained: ChunkMap<(u64, CustomerId), ()>,
}

fn key_entries(customer: &Customer) -> impl Iterator<Item = (u128, CustomerId)> {
    customer.details.keys().chain(customer.household().map(household::key)).map(|key| (key, customer.id))
}

/// A merge can be undone, so the record keeps its number. Its refusals count for the customer that it leads to.
fn lasting_entries(record: &Customer) -> impl Iterator<Item = (u128, CustomerId)> {
    let number = record.details.number_key().filter(|_| record.maintenance.merged.is_some());
    let phones = record.has_refused_phone().then(|| record.details.refused_phone_keys());
    number.into_iter().chain(phones.into_iter().flatten()).map(|key| (key, record.id))
}

fn maintained_entry(customer: &Customer) -> Option<(u64, CustomerId)> {
    Some((customer.maintenance.maintained_at_ms?, customer.id))
}

fn merged_entry(customer: &Customer) -> Option<(CustomerId, CustomerId)> {
    Some((customer.maintenance.merged.as_ref()?.into, customer.id))
}

impl OwnCustomers {
    fn new(all: &[&Customer]) -> Self {
        let unmerged = || all.iter().copied().filter(|customer| customer.maintenance.merged.is_none());
        Self {
            by_version: all.iter().map(|customer| (customer.version, customer.id)).collect(),
            ids: unmerged().map(|customer| customer.id).collect(),
            by_key: unmerged().flat_map(key_entries).chain(all.iter().copied().flat_map(lasting_entries)).collect(),
            maintained: unmerged().filter_map(maintained_entry).collect(),
        }
    }

    fn set(&mut self, customer: &Customer, is_present: bool) {
        self.by_version.set((customer.version, customer.id), (), is_present);
        for entry in lasting_entries(customer) {
            self.by_key.set(entry, (), is_present);
        }
        if customer.maintenance.merged.is_some() {
            return;
        }
        self.ids.set(customer.id, (), is_present);
        for entry in key_entries(customer) {
            self.by_key.set(entry, (), is_present);
        }
        if let Some(entry) = maintained_entry(customer) {
            self.maintained.set(entry, (), is_present);
        }
    }
}

impl<'a> FromIterator<&'a Customer> for CustomerIndex {
    fn from_iter<I: IntoIterator<Item = &'a Customer>>(customers: I) -> Self {
        let (mut grouped, mut merged) = (BTreeMap::<_, Vec<_>>::new(), Vec::new());
        for customer in customers {
            grouped.entry(customer.organization).or_default().push(customer);
            merged.extend(merged_entry(customer));
        }
        let mut by_organization = ChunkMap::default();
        for (organization, own) in grouped {
            by_organization.insert(organization, Arc::new(OwnCustomers::new(&own)));
        }
        Self { by_organization, merged: merged.into_iter().collect() }
    }
}

impl Index<Customer> for CustomerIndex {
    type Entry = Arc<Customer>;

    fn entry(_: CustomerId, customer: &Arc<Customer>) -> Arc<Customer> {
        customer.clone()
    }

    fn change(&mut self, before: &Arc<Customer>, after: &Arc<Customer>) {
        // Archiving changes nothing else.
        if before.archived_visits == after.archived_visits && before != after {
            self.set(before, false);
            self.set(after, true);
        }
    }

    fn set(&mut self, customer: &Arc<Customer>, is_present: bool) {
        if let Some(entry) = merged_entry(customer) {
            self.merged.set(entry, (), is_present);
        }
        if !self.by_organization.contains(&customer.organization) {
            self.by_organization.insert(customer.organization, Arc::default());
        }
        let Some(own) = self.by_organization.get_mut(&customer.organization) else { return };
        Arc::make_mut(own).set(customer, is_present);
        if own.by_version.is_empty() {
            self.by_organization.remove(&customer.organization);
        }
    }
}

impl State {
    fn own_customers(&self, organization: OrganizationId) -> Option<&Arc<OwnCustomers>> {
        self.customers.all.index().by_organization.get(&organization)
    }

    /// The record itself, even if it has been merged.
    pub fn customer_record(&self, id: CustomerId) -> Option<&Arc<Customer>> {
        self.customers.all.get(&id)
    }

    /// The customer that an id leads to, through all merges.
    pub fn customer(&self, id: CustomerId) -> Option<&Arc<Customer>> {
        std::iter::successors(self.customer_record(id), |record| {
            self.customer_record(record.maintenance.merged.as_ref()?.into)
        })
        .last()
    }

    pub fn merged_into(&self, id: CustomerId) -> impl Iterator<Item = &Arc<Customer>> {
        let ids = self.customers.all.index().merged.range((id, FIRST)..=(id, LAST));
        ids.filter_map(|((_, id), ())| self.customer_record(*id))
    }

    /// A customer's own record and all that lead to it, each after the one that it was merged into.
    pub fn records_of_customer(&self, id: CustomerId) -> Vec<&Arc<Customer>> {
        let merged = self.merged_into(id).flat_map(|record| self.records_of_customer(record.id));
        self.customer_record(id).into_iter().chain(merged).collect()
    }

    /// Newest first.
    pub fn customers_before(
        &self,
        organization: OrganizationId,
        end: Option<CustomerId>,
    ) -> impl Iterator<Item = &Arc<Customer>> {
        let ids = self.own_customers(organization).map(|own| own.ids.range(FIRST..end.unwrap_or(LAST)));
        ids.into_iter().flatten().rev().filter_map(|(id, ())| self.customer_record(*id))
    }

    pub fn customer_records_len(&self) -> usize {
        self.customers.all.len()
    }

    pub fn customer_count(&self, organization: OrganizationId) -> usize {
        self.own_customers(organization).map_or(0, |own| own.ids.len())
    }

    /// The records that last changed at this log index or later, in that order.
    pub fn customers_changed_from(
        &self,
        organization: OrganizationId,
        index: u64,
    ) -> impl Iterator<Item = &Arc<Customer>> {
        let ids = self.own_customers(organization).map(|own| own.by_version.range((index, FIRST)..));
        ids.into_iter().flatten().filter_map(|((_, id), ())| self.customer_record(*id))
    }

    pub(crate) fn customers_by_key(
        &self,
        organization: OrganizationId,
        key: u128,
    ) -> impl Iterator<Item = &Arc<Customer>> {
        let ids = self.own_customers(organization).map(|own| own.by_key.range((key, FIRST)..=(key, LAST)));
        ids.into_iter().flatten().filter_map(|((_, id), ())| self.customer_record(*id))
    }

    /// Oldest first. There are several only in a household.
    pub fn customers_by_email<'s>(
        &'s self,
        organization: OrganizationId,
        email: &str,
    ) -> impl Iterator<Item = &'s Arc<Customer>> {
        let found = text::address_key(email).into_iter().flat_map(move |key| self.customers_by_key(organization, key));
        found.filter(move |found| found.details.has_email(email))
    }

    /// The oldest customer with this address.
    pub fn customer_by_email(&self, organization: OrganizationId, email: &str) -> Option<&Arc<Customer>> {
        self.customers_by_email(organization, email).next()
    }

    pub fn customer_by_number(&self, organization: OrganizationId, number: &str) -> Option<&Arc<Customer>> {
        self.customers_by_key(organization, matching::number_key(number)).find_map(|record| self.customer(record.id))
    }

    pub(crate) fn longest_unmaintained(&self, organization: OrganizationId) -> Option<(u64, CustomerId)> {
        self.own_customers(organization)?.maintained.first().map(|(key, ())| *key)
    }
}
