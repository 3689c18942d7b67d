//! A customer as JSON.

use std::collections::HashSet;

use booking::customers::activity::Visit;
use booking::customers::{Customer, CustomerDetails, CustomerProfile};
use booking::ids::CustomerId;
use booking::{Added, State, limits};
use search::names::{key, tidy};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::activity::{TotalsJson, UsualSeatsJson, VisitJson};
use super::called_off::CalledOffJson;
use super::consents::ConsentJson;
use super::credit::{CreditJson, CreditUseJson};
use super::household::NamedJson;
use super::separating::MergeStepJson;
use crate::http::problem::{Kind, Problem};
use crate::http::rows;
use crate::json::people;
use crate::json::time::Time;
use crate::selling::memberships::view::BadgeJson;

#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = CustomerDetails)]
pub(crate) struct DetailsJson {
    /// Required without an e-mail address.
    #[schema(max_length = 200)]
    name: String,
    /// A school or a company, not a person.
    institution: bool,
    /// The main address first. Only the customers of one household can share one.
    #[schema(max_items = 50)]
    #[serde(deserialize_with = "rows::inner")]
    emails: Vec<String>,
    #[schema(max_length = 64)]
    phone: String,
    #[schema(max_length = 500)]
    postal_address: String,
    #[schema(max_length = 5_000)]
    access_needs: String,
    #[schema(max_items = 50)]
    #[serde(deserialize_with = "rows::inner")]
    tags: Vec<String>,
    #[schema(max_length = 5_000)]
    notes: String,
    /// From an earlier system. It is unique, whatever its case and leading zeros.
    #[schema(max_length = 64)]
    number: String,
    #[schema(max_length = 64)]
    salutation: String,
    #[schema(max_length = 64)]
    title: String,
    /// The ID of a customer whose addresses this one may share. In a response, all of a household have the same one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    household: Option<CustomerId>,
}

fn unless_empty(typed: &str) -> Added<Box<str>, 12> {
    Added(Some(tidy(typed)).filter(|text| !text.is_empty()).map(Box::from))
}

fn distinct(items: impl IntoIterator<Item = Box<str>>) -> Vec<Box<str>> {
    let mut seen = HashSet::new();
    items.into_iter().filter(|item| !item.is_empty() && seen.insert(key(item))).collect()
}

impl DetailsJson {
    pub(super) fn new(details: &CustomerDetails) -> Self {
        let CustomerDetails { name, is_institution, emails, phone, profile } = details;
        let CustomerProfile { postal_address, access_needs, tags, notes, number, salutation, title, household } =
            &**profile;
        Self {
            name: name.to_string(),
            institution: *is_institution,
            emails: emails.iter().map(ToString::to_string).collect(),
            phone: phone.to_string(),
            postal_address: postal_address.to_string(),
            access_needs: access_needs.to_string(),
            tags: tags.iter().map(ToString::to_string).collect(),
            notes: notes.to_string(),
            number: number.as_deref().unwrap_or_default().to_owned(),
            salutation: salutation.as_deref().unwrap_or_default().to_owned(),
            title: title.as_deref().unwrap_or_default().to_owned(),
            household: **household,
        }
    }

    /// Only what recognises a person, without the addresses that are not valid.
    pub(super) fn contacts(&self) -> CustomerDetails {
        let short = |text: &str| -> Box<str> { tidy(text).chars().take(limits::ADDRESS_CHARS_MAX).collect() };
        let emails = self.emails.iter().filter_map(|typed| people::parse_optional_email("/emails", typed).ok());
        CustomerDetails {
            name: short(&self.name),
            is_institution: self.institution,
            emails: distinct(emails.take(limits::CUSTOMER_EMAILS_MAX)).into(),
            phone: short(&self.phone),
            profile: CustomerProfile {
                postal_address: short(&self.postal_address),
                number: unless_empty(&short(&self.number)),
                ..CustomerProfile::default()
            }
            .into(),
        }
    }

    /// A name or an address that is unchanged is not checked again, because those of old orders may not pass.
    pub(crate) fn into_details(self, before: &CustomerDetails) -> Result<CustomerDetails, Problem> {
        let lists =
            [("emails", &self.emails, limits::CUSTOMER_EMAILS_MAX), ("tags", &self.tags, limits::CUSTOMER_TAGS_MAX)];
        if let Some((name, _, max)) = lists.into_iter().find(|(_, list, max)| list.len() > *max) {
            let detail = format!("a customer can have at most {max} {name}");
            return Err(Kind::RuleViolated.detail(detail).with("pointer", format!("/{name}")));
        }
        let lines = |text: &str| text.lines().map(tidy).collect::<Vec<_>>().join("\n").trim().into();
        let emails = self.emails.iter().enumerate().map(|(nth, typed)| {
            if before.has_email(typed) {
                Ok(typed.trim().into())
            } else {
                people::parse_optional_email(&format!("/emails/{nth}"), typed)
            }
        });
        Ok(CustomerDetails {
            name: if *self.name == *before.name {
                before.name.clone()
            } else {
                people::parse_name("/name", &self.name)?
            },
            is_institution: self.institution,
            emails: distinct(emails.collect::<Result<Vec<_>, _>>()?).into(),
            phone: tidy(&self.phone).into(),
            profile: CustomerProfile {
                postal_address: lines(&self.postal_address),
                access_needs: lines(&self.access_needs),
                tags: distinct(self.tags.iter().map(|tag| tidy(tag).into())).into(),
                notes: lines(&self.notes),
                number: unless_empty(&self.number),
                salutation: unless_empty(&self.salutation),
                title: unless_empty(&self.title),
                household: Added(self.household),
            }
            .into(),
        })
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerRecord)]
pub(crate) struct RecordJson {
    #[schema(value_type = String)]
    id: CustomerId,
    #[serde(flatten)]
    details: DetailsJson,
    /// Addresses that were taken off the record, and that no customer has now. Not in the change feed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    former_emails: Vec<String>,
    /// The answer that counts, for each channel that the customer was asked about.
    consents: Vec<ConsentJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    merged_into: Option<CustomerId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    merged_at: Option<Time>,
    created_at: Time,
}

impl RecordJson {
    /// Notes and access needs are left empty, because webhooks go to other companies' tools.
    pub(crate) fn for_feed(state: &State, record: &Customer) -> Self {
        let mut json = Self::new(state, record);
        (json.details.notes, json.details.access_needs) = (String::new(), String::new());
        json.former_emails.clear();
        json
    }

    pub(crate) fn new(state: &State, record: &Customer) -> Self {
        let (merged_into, merged_at) =
            record.maintenance.merged.as_ref().map(|merge| (merge.into, Time(merge.at_ms))).unzip();
        let (details, consents) = (DetailsJson::new(&record.details), ConsentJson::current(state, &[record.id]));
        let former_emails = state.former_emails(record.id).into_iter().map(str::to_owned).collect();
        Self {
            id: record.id,
            details,
            former_emails,
            consents,
            merged_into,
            merged_at,
            created_at: Time(record.created_at_ms()),
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Customer)]
pub(super) struct CustomerJson {
    #[serde(flatten)]
    record: RecordJson,
    totals: TotalsJson,
    #[serde(skip_serializing_if = "Option::is_none")]
    next_visit: Option<VisitJson>,
    /// The schemes that the customer is in now.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    memberships: Vec<BadgeJson>,
    /// The language of their latest order that has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    language: Option<String>,
    /// The others in their household.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    household_members: Vec<NamedJson>,
}

impl CustomerJson {
    pub(super) fn new(state: &State, customer: &Customer, now_ms: u64) -> Self {
        Self::with_visits(state, customer, &state.visits(customer.id, now_ms), now_ms)
    }

    fn with_visits(state: &State, customer: &Customer, visits: &[Visit<'_>], now_ms: u64) -> Self {
        let orders: Vec<_> = state.orders_of_customer(customer.id).collect();
        let languages = orders.iter().filter_map(|order| Some((order.placed_at_ms, order.buyer.language.as_deref()?)));
        Self {
            record: RecordJson::new(state, customer),
            totals: TotalsJson::new(state, customer.id, &orders, visits, now_ms),
            language: languages.max().map(|(_, language)| language.to_owned()),
            household_members: state.housemates(customer).map(|other| NamedJson::new(other)).collect(),
            memberships: BadgeJson::of_customer(state, customer.id, now_ms),
            next_visit: visits.iter().find(|visit| visit.is_upcoming).and_then(|visit| VisitJson::new(state, visit)),
        }
    }
}

const VISITS_MAX: usize = 100;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerProfile)]
pub(super) struct ProfileJson {
    #[serde(flatten)]
    customer: CustomerJson,
    /// The next 100, with reservations.
    next_visits: Vec<VisitJson>,
    /// The last 100, latest first. All orders are at `/api/v1/orders?customer=`.
    past_visits: Vec<VisitJson>,
    /// The last 100 bookings for showtimes that were cancelled or postponed, latest first.
    called_off: Vec<CalledOffJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    usual_seats: Option<UsualSeatsJson>,
    /// The gift vouchers that make up the credit. Empty without the scope `sell`.
    credit: Vec<CreditJson>,
    /// The last 200 changes to the credit, newest first.
    credit_history: Vec<CreditUseJson>,
    /// Newest first.
    merge_history: Vec<MergeStepJson>,
    /// Oldest first, with those of merged records.
    consent_history: Vec<ConsentJson>,
    /// The records that are part of this customer. Those with its ID as `merged_into` can be separated again.
    merged: Vec<RecordJson>,
}

impl ProfileJson {
    pub(super) fn new(state: &State, customer: &Customer, may_sell: bool, now_ms: u64) -> Self {
        let (visits, records) = (state.visits(customer.id, now_ms), state.records_of_customer(customer.id));
        let (next, past): (Vec<_>, Vec<_>) = visits.iter().partition(|visit| visit.is_upcoming);
        let mut consents: Vec<_> = records.iter().flat_map(|record| &record.consents).collect();
        consents.sort_by_key(|consent| consent.index);
        Self {
            customer: CustomerJson::with_visits(state, customer, &visits, now_ms),
            next_visits: next.iter().take(VISITS_MAX).filter_map(|visit| VisitJson::new(state, visit)).collect(),
            past_visits: past.iter().rev().take(VISITS_MAX).filter_map(|visit| VisitJson::new(state, visit)).collect(),
            called_off: CalledOffJson::of_customer(state, customer.id, now_ms),
            usual_seats: UsualSeatsJson::new(state, &visits, now_ms),
            credit: if may_sell { CreditJson::of_customer(state, customer.id) } else { Vec::new() },
            credit_history: CreditUseJson::recent(state, customer.id),
            merge_history: MergeStepJson::of_records(state, &records),
            consent_history: consents.into_iter().map(ConsentJson::new).collect(),
            merged: records.iter().skip(1).map(|record| RecordJson::new(state, record)).collect(),
        }
    }
}
