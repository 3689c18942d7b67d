//! Consent to marketing, for each channel, with its wording, source and time. Only the customer or staff can lift a
//! refusal: a merge, an import or a stranger at the checkout cannot. A refusal binds the address or phone number, and
//! so also the others who have it.

use serde::{Deserialize, Serialize};

use super::{Customer, maintain, matching, update};
use crate::command::rejection::{Conflict, Rejection};
use crate::command::text;
use crate::ids::{CustomerId, OrganizationId};
use crate::messages::consent::SubscriptionId;
use crate::messages::{self, MessageKind};
use crate::selling::orders::Order;
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Channel {
    Email,
    Post,
    Phone,
    Sms,
}

impl Channel {
    pub const ALL: [Self; 4] = [Self::Email, Self::Post, Self::Phone, Self::Sms];
}

/// Of two merged records, the greater one counts. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ConsentState {
    /// A link has been e-mailed, and not followed yet.
    Unconfirmed,
    Granted,
    Refused,
}

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Source {
    Checkout,
    Link,
    Account,
    Staff,
    Api,
    Import,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Consent {
    pub channel: Channel,
    pub state: ConsentState,
    /// What the customer was asked.
    pub wording: Box<str>,
    pub source: Source,
    pub at_ms: u64,
    /// The log index at which it was recorded.
    pub index: u64,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConsentAnswer {
    pub channel: Channel,
    pub is_granted: bool,
    pub wording: Box<str>,
    pub source: Source,
}

/// The e-mail that asks to confirm a consent.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ConsentRequest {
    pub organization: OrganizationId,
    pub customer: CustomerId,
    /// The log index of the unconfirmed consent.
    pub index: u64,
    pub language: Option<Box<str>>,
}

impl ConsentAnswer {
    pub(crate) fn at_checkout(wording: &str) -> Self {
        Self { channel: Channel::Email, is_granted: true, wording: wording.into(), source: Source::Checkout }
    }

    /// A consent without its wording proves nothing.
    pub(crate) fn check(&self) -> Result<(), Rejection> {
        let chars = self.wording.chars().count();
        text::count("characters of the wording", chars, self.is_granted.into(), limits::CONSENT_CHARS_MAX)
    }

    pub(super) fn recorded(&self, cx: &Context) -> Consent {
        let Self { channel, is_granted, wording, source } = self.clone();
        let state = if is_granted { ConsentState::Granted } else { ConsentState::Refused };
        Consent { channel, state, wording, source, at_ms: cx.now_ms, index: cx.at.index }
    }
}

impl Customer {
    /// Whether this record has ever refused calls or text messages.
    pub(super) fn has_refused_phone(&self) -> bool {
        let mut refusals = self.consents.iter().filter(|consent| consent.state == ConsentState::Refused);
        refusals.any(|consent| matches!(consent.channel, Channel::Phone | Channel::Sms))
    }
}

impl State {
    /// The consent or refusal that counts; `None` if nobody was asked.
    pub fn consent(&self, id: CustomerId, channel: Channel) -> Option<&Consent> {
        self.refusal_by_other(id, channel).map(|(_, refusal)| refusal).or_else(|| self.own_consent(id, channel))
    }

    fn own_refusal(&self, id: CustomerId, channel: Channel) -> Option<&Consent> {
        self.own_consent(id, channel).filter(|consent| consent.state == ConsentState::Refused)
    }

    /// Who else has refused marketing at a customer's address or phone number, unless the customer has too.
    pub fn refusal_by_other(&self, id: CustomerId, channel: Channel) -> Option<(CustomerId, &Consent)> {
        let own = self.customer_record(id).filter(|record| record.maintenance.merged.is_none())?;
        let refusal = |other: &std::sync::Arc<Customer>| Some((other.id, self.own_refusal(other.id, channel)?));
        let found = match channel {
            Channel::Email => self.housemates(own).filter(|other| other.shares_email_with(own)).find_map(refusal),
            Channel::Post => {
                self.housemates(own).filter(|other| other.details.has_postal_address_of(&own.details)).find_map(refusal)
            }
            Channel::Phone | Channel::Sms => {
                let records =
                    own.details.refused_phone_keys().flat_map(|key| self.customers_by_key(own.organization, key));
                let with_number = records.filter(|record| !record.details.has_other_phone(&own.details));
                with_number.filter_map(|record| self.customer(record.id)).find_map(refusal)
            }
        };
        found.filter(|_| self.own_refusal(id, channel).is_none())
    }

    /// The customer's own answer, with those of merged records.
    pub(super) fn own_consent(&self, id: CustomerId, channel: Channel) -> Option<&Consent> {
        let own = self.customer_record(id)?.consents.iter().filter(|consent| consent.channel == channel);
        let answered = own.clone().rfind(|consent| consent.state != ConsentState::Unconfirmed);
        let merged = self.merged_into(id).filter_map(|record| {
            let is_overruled =
                answered.zip(record.maintenance.merged.as_ref()).is_some_and(|(own, merge)| own.index > merge.index);
            self.own_consent(record.id, channel).filter(|_| !is_overruled)
        });
        answered.or_else(|| own.clone().next_back()).into_iter().chain(merged).max_by_key(|one| (one.state, one.index))
    }

    pub fn may_market(&self, id: CustomerId, channel: Channel) -> bool {
        self.consent(id, channel).is_some_and(|consent| consent.state == ConsentState::Granted)
    }
}

/// Keeps the latest answers of each channel, and only the latest request, so that requests cannot push a refusal out.
pub(super) fn push(customer: &mut Customer, new: Consent) {
    let is_request = |consent: &Consent| consent.state == ConsentState::Unconfirmed;
    let is_alike = |old: &Consent| old.channel == new.channel && is_request(old) == is_request(&new);
    let max = if is_request(&new) { 1 } else { limits::CONSENTS_KEPT_MAX };
    let mut all = std::mem::take(&mut customer.consents).into_vec();
    if all.iter().filter(|old| is_alike(old)).count() >= max
        && let Some(oldest) = all.iter().position(is_alike)
    {
        all.remove(oldest);
    }
    all.push(new);
    customer.consents = all.into();
}

pub(super) fn record(state: &mut State, cx: &mut Context, id: CustomerId, answer: &ConsentAnswer) {
    let consent = answer.recorded(cx);
    // Whoever reads the address can refuse for all who have it, and can allow e-mails to it again.
    let is_for_address = matches!(answer.source, Source::Link | Source::Account);
    let is_changed = |other: &Customer| match state.own_refusal(other.id, answer.channel) {
        Some(_) => answer.is_granted && answer.channel == Channel::Email,
        None => !answer.is_granted,
    };
    let own = state.customer_record(id).filter(|_| is_for_address).into_iter();
    let others = own.flat_map(|own| state.housemates(own).filter(|other| other.shares_email_with(own)));
    for id in others.filter(|other| is_changed(other)).map(|other| other.id).chain([id]).collect::<Vec<_>>() {
        maintain(state, cx, id, |customer| push(customer, consent.clone()));
    }
}

pub(super) fn answer(
    state: &mut State,
    cx: &mut Context,
    id: CustomerId,
    answer: &ConsentAnswer,
) -> Result<(), Rejection> {
    answer.check()?;
    record(state, cx, id, answer);
    Ok(())
}

/// A link does not lift a refusal that came after it.
pub(super) fn confirm(state: &mut State, cx: &mut Context, id: CustomerId, request: u64) -> Result<(), Rejection> {
    if state.may_market(id, Channel::Email) {
        return Ok(());
    }
    let all = state.records_of_customer(id).into_iter().flat_map(|record| &record.consents);
    let latest = all.filter(|consent| consent.channel == Channel::Email).max_by_key(|consent| consent.index);
    let open = latest.filter(|consent| (consent.index, consent.state) == (request, ConsentState::Unconfirmed));
    let wording = &open.ok_or(Conflict::ConsentRequestOutdated)?.wording;
    let confirmed = ConsentAnswer { source: Source::Link, ..ConsentAnswer::at_checkout(wording) };
    record(state, cx, id, &confirmed);
    Ok(())
}

/// Records the tick in the box, or asks the owner of the address to confirm it, at most once a day.
pub(crate) fn tick_box(state: &mut State, cx: &mut Context, order: &Order, answer: &ConsentAnswer) {
    let (organization, email) = (order.organization, &order.buyer.email);
    let must_match = state.follows(rules_version::OWN_RECORDS);
    let customer = matching::choose(state.customers_by_email(organization, email), &order.buyer.name, must_match);
    let customer = customer.filter(|customer| !must_match || customer.details.is_described_by(&order.buyer.name));
    let Some(customer) = customer.cloned() else { return };
    // A teacher cannot answer for the school, whose marketing goes to its main address.
    let is_main = customer.details.emails.first().is_some_and(|main| text::is_same_address(main, email));
    if customer.details.is_institution && !is_main && state.follows(rules_version::HOUSEHOLDS) {
        return;
    }
    let is_recent = |old: &Consent| old.state == ConsentState::Unconfirmed && cx.now_ms < old.at_ms + limits::DAY_MS;
    if state.may_market(customer.id, Channel::Email) || customer.consents.iter().any(is_recent) {
        return;
    }
    let has_refused = state.consent(customer.id, Channel::Email).is_some_and(|old| old.state == ConsentState::Refused);
    let mut consent = answer.recorded(cx);
    if has_refused
        || !state.may_send_optional(organization, email)
        || state.customer_settings(organization).double_opt_in
    {
        consent.state = ConsentState::Unconfirmed;
        let language = order.buyer.language.clone();
        let request = ConsentRequest { organization, customer: customer.id, index: consent.index, language };
        messages::enqueue(state, cx, email, MessageKind::ConfirmConsent(request.into()));
    }
    update(state, cx, customer.id, |customer| push(customer, consent));
}

/// Somebody who unsubscribes from Usher's own optional e-mails wants no newsletter either.
pub(crate) fn unsubscribed(state: &mut State, cx: &mut Context, id: SubscriptionId) {
    let Some(customer) = state.customers_by_key(id.organization, id.address).next().map(|found| found.id) else {
        return;
    };
    if state.own_refusal(customer, Channel::Email).is_none() {
        let refusal = ConsentAnswer { is_granted: false, source: Source::Link, ..ConsentAnswer::at_checkout("") };
        record(state, cx, customer, &refusal);
    }
}
