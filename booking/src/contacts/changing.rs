//! Contacts given, changed and taken back by whoever they reach, and forgotten with what they were for.

use std::sync::Arc;

use crate::command::{ChangeContact, ContactChange};
use crate::contacts::{Contact, ContactId, Subscription, TO_PHONE};
use crate::ids::OrderId;
use crate::inventory::PlaceState;
use crate::letters::{self, Letter};
use crate::rejection::{Rejection, Thing, Violation};
use crate::state::{Context, State};
use crate::{limits, text};

/// Changes how somebody is reached.
pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeContact) -> Result<(), Rejection> {
    let organization = match c.id {
        ContactId::Order(id) => {
            state.order(id).map(|order| order.organization).ok_or(Rejection::NotFound(Thing::Order))?
        }
        ContactId::Entry(id) => {
            state.waitlists.entry(id).map(|entry| entry.organization).ok_or(Rejection::NotFound(Thing::Entry))?
        }
    };
    if c.organization.is_some_and(|of| of != organization) {
        return Err(Rejection::NotFound(if let ContactId::Order(_) = c.id { Thing::Order } else { Thing::Entry }));
    }
    let before = state.contacts.all.get(&c.id).map(|contact| (**contact).clone());
    let before = before.unwrap_or(Contact { id: c.id, phone: None, browsers: Vec::new() });
    let mut after = before.clone();
    match &c.change {
        ContactChange::Phone(phone) => {
            phone.iter().try_for_each(|phone| check_phone(phone))?;
            after.phone.clone_from(phone);
        }
        ContactChange::Browser(browser) => {
            check_browser(browser)?;
            after.browsers.retain(|one| one.id() != browser.id());
            after.browsers.push((**browser).clone());
            let too_many = after.browsers.len().saturating_sub(limits::BROWSERS_PER_CONTACT_MAX);
            after.browsers.drain(..too_many);
        }
        ContactChange::WithoutBrowser(id) => after.browsers.retain(|one| one.id() != *id),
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

/// Tickets that were issued before there was a number are sent to it, a few times at most: it may be anybody's.
fn send_tickets(state: &mut State, cx: &mut Context, id: OrderId, phone: &str) {
    let letter = Letter::Tickets(id);
    let has_tickets = state.order(id).is_some_and(|order| order.owns() == Some(PlaceState::Sold));
    let to = format!("{TO_PHONE}{phone}");
    let sent: Vec<_> = state.mails_of(id).filter(|m| m.letter == letter && m.to.starts_with(TO_PHONE)).collect();
    let is_known = sent.iter().any(|mail| *mail.to == *to);
    if has_tickets && !is_known && sent.len() < limits::PHONES_PER_ORDER_MAX {
        letters::write_to(state, cx, &to, letter);
    }
}

/// A number as the whole world dials it (ITU-T E.164).
fn check_phone(phone: &str) -> Result<(), Rejection> {
    let digits = phone.strip_prefix('+').unwrap_or_default();
    let is_whole = (limits::PHONE_DIGITS_MIN..=limits::PHONE_DIGITS_MAX).contains(&digits.len());
    if is_whole && !digits.starts_with('0') && digits.bytes().all(|digit| digit.is_ascii_digit()) {
        return Ok(());
    }
    Err(Violation::BadPhone.into())
}

fn check_browser(browser: &Subscription) -> Result<(), Rejection> {
    text::at_most("endpoint", &browser.endpoint, limits::ENDPOINT_CHARS_MAX)?;
    if !browser.endpoint.starts_with("https://") || browser.key.len() != 65 || browser.key.first() != Some(&4) {
        return Err(Violation::BadBrowserAddress.into());
    }
    Ok(())
}

/// Forgets a contact with what it was for.
pub(crate) fn forget(state: &mut State, cx: &mut Context, id: ContactId) {
    state.contacts.all.remove(&mut cx.journal, id);
}
