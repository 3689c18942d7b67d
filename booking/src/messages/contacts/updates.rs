//! Adding, changing and removing contacts. A contact is also removed with its order or waitlist entry.

use std::sync::Arc;

use crate::command::rejection::{Rejection, Resource, Violation};
use crate::command::{ChangeContact, ContactChange, text};
use crate::ids::OrderId;
use crate::limits;
use crate::messages::contacts::{Contact, ContactId, PHONE_PREFIX, PushSubscription};
use crate::messages::{self, MessageKind};
use crate::selling::inventory::PlaceState;
use crate::state::{Context, State};

/// Sets the phone number of a contact, or adds or removes a push subscription.
pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeContact) -> Result<(), Rejection> {
    let organization = match c.id {
        ContactId::Order(id) => {
            state.order(id).map(|order| order.organization).ok_or(Rejection::NotFound(Resource::Order))?
        }
        ContactId::Entry(id) => {
            state.waitlists.entry(id).map(|entry| entry.organization).ok_or(Rejection::NotFound(Resource::Entry))?
        }
    };
    if c.organization.is_some_and(|caller| caller != organization) {
        return Err(Rejection::NotFound(if let ContactId::Order(_) = c.id {
            Resource::Order
        } else {
            Resource::Entry
        }));
    }
    let before = state.contacts.all.get(&c.id).map(|contact| (**contact).clone());
    let before = before.unwrap_or(Contact { id: c.id, phone: None, browsers: Vec::new() });
    let mut after = before.clone();
    match &c.change {
        ContactChange::Phone(phone) => {
            phone.iter().try_for_each(|phone| check_phone(phone))?;
            after.phone.clone_from(phone);
        }
        ContactChange::AddBrowser(browser) => {
            check_browser(browser)?;
            after.browsers.retain(|existing| existing.id() != browser.id());
            after.browsers.push((**browser).clone());
            let excess = after.browsers.len().saturating_sub(limits::BROWSERS_PER_CONTACT_MAX);
            after.browsers.drain(..excess);
        }
        ContactChange::RemoveBrowser(id) => after.browsers.retain(|existing| existing.id() != *id),
    }
    if after == before {
        return Ok(());
    }
    if after.phone.is_none() && after.browsers.is_empty() {
        state.contacts.all.remove(&mut cx.journal, c.id);
    } else {
        let is_new_phone = after.phone != before.phone;
        state.contacts.all.insert(&mut cx.journal, c.id, Arc::new(after.clone()));
        if let (ContactId::Order(order), Some(phone), true) = (c.id, &after.phone, is_new_phone) {
            send_tickets(state, cx, order, phone);
        }
    }
    Ok(())
}

/// Sends text messages to another number from now on, or stops them if `phone` is empty. An order or a waitlist entry
/// without text messages stays without them.
pub(crate) fn redirect(state: &mut State, cx: &mut Context, id: ContactId, phone: &str) -> Result<(), Rejection> {
    if state.sms_phone(id).is_none() {
        return Ok(());
    }
    let phone = (!phone.is_empty()).then(|| phone.into());
    change(state, cx, &ChangeContact { id, organization: None, change: ContactChange::Phone(phone) })
}

/// Sends tickets that were already issued to a newly added phone number. Numbers are unverified, so at most
/// [`limits::PHONES_PER_ORDER_MAX`] numbers per order receive the tickets.
fn send_tickets(state: &mut State, cx: &mut Context, id: OrderId, phone: &str) {
    let kind = MessageKind::Tickets(id);
    let has_tickets = state.order(id).is_some_and(|order| order.place_state() == Some(PlaceState::Sold));
    let to = format!("{PHONE_PREFIX}{phone}");
    let sent: Vec<_> =
        state.messages_of_order(id).filter(|m| m.kind == kind && m.to.starts_with(PHONE_PREFIX)).collect();
    let was_sent = sent.iter().any(|message| *message.to == *to);
    if has_tickets && !was_sent && sent.len() < limits::PHONES_PER_ORDER_MAX {
        messages::enqueue_to(state, cx, &to, kind);
    }
}

/// Checks that a phone number is in international format (ITU-T E.164).
pub(crate) fn check_phone(phone: &str) -> Result<(), Rejection> {
    let digits = phone.strip_prefix('+').unwrap_or_default();
    let has_valid_length = (limits::PHONE_DIGITS_MIN..=limits::PHONE_DIGITS_MAX).contains(&digits.len());
    if has_valid_length && !digits.starts_with('0') && digits.bytes().all(|digit| digit.is_ascii_digit()) {
        return Ok(());
    }
    Err(Violation::BadPhone.into())
}

fn check_browser(browser: &PushSubscription) -> Result<(), Rejection> {
    text::at_most("endpoint", &browser.endpoint, limits::ENDPOINT_CHARS_MAX)?;
    if !browser.endpoint.starts_with("https://") || browser.key.len() != 65 || browser.key.first() != Some(&4) {
        return Err(Violation::BadBrowserAddress.into());
    }
    Ok(())
}

/// Removes a contact when its order or waitlist entry is erased or deleted.
pub(crate) fn remove(state: &mut State, cx: &mut Context, id: ContactId) {
    state.contacts.all.remove(&mut cx.journal, id);
}
