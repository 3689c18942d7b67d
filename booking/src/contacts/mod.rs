//! How people are reached besides by e-mail: a phone number for text messages, and browsers that show notifications. A contact
//! stands beside the order or the place on a waitlist that it is for, and goes with it.
//!
//! | file | what |
//! |---|---|
//! | `mod` | what a contact is; which messages go by which way |
//! | `changing` | given, changed, taken back, forgotten |
//!
//! Deliberately not here: what a message says (`api`), and what takes it (`node`).

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::ids::{EntryId, MailId, OrderId, PushId};
use crate::letters::Letter;
use crate::state::State;
use crate::store::digest;
use crate::store::table::{Table, owner};
use crate::waitlist::Told;
use crate::{limits, rules_version};

pub(crate) mod changing;

/// What a contact is for. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ContactId {
    /// An order: its buyer.
    Order(OrderId),
    /// A place on a waitlist: whoever waits.
    Entry(EntryId),
}

/// How somebody is reached besides by e-mail.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Contact {
    /// What it is for.
    pub id: ContactId,
    /// Where text messages go: `+` and digits (E.164).
    pub phone: Option<Box<str>>,
    /// Browsers that show notifications, the latest last.
    pub browsers: Vec<Subscription>,
}

/// A browser that takes notifications (RFC 8030).
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Subscription {
    /// Where its push service takes them.
    pub endpoint: Box<str>,
    /// The browser's public key: an uncompressed point of P-256.
    pub key: Box<[u8]>,
    /// The secret that it shares with us (RFC 8291).
    pub auth: [u8; 16],
    /// Names the secret of the cluster with whose key notifications are signed: the push service takes no others.
    pub signer: Box<str>,
}

impl Subscription {
    /// Its name.
    pub fn id(&self) -> PushId {
        Self::name(&self.endpoint)
    }

    /// The name of the browser that a push service knows by an address.
    pub fn name(endpoint: &str) -> PushId {
        PushId(digest::hash(endpoint))
    }
}

/// By which way a message goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Way {
    /// To an e-mail address.
    Email,
    /// To a phone, as text.
    Sms,
    /// To a browser, as a notification.
    Push,
}

/// What stands before a phone number.
const TO_PHONE: &str = "tel:";
/// What stands before the name of a browser.
const TO_BROWSER: &str = "push:";

impl Way {
    /// The way to where a message goes. No e-mail address has a colon before its `@`.
    pub fn to(address: &str) -> Self {
        if address.starts_with(TO_PHONE) {
            Self::Sms
        } else if address.starts_with(TO_BROWSER) {
            Self::Push
        } else {
            Self::Email
        }
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Contacts {
    all: Table<Contact>,
}

owner!(Contacts { all: Contact });

/// The phone number that a message goes to.
pub fn number(address: &str) -> Option<&str> {
    address.strip_prefix(TO_PHONE)
}

/// The browser that a message goes to.
pub fn browser(address: &str) -> Option<PushId> {
    address.strip_prefix(TO_BROWSER)?.parse().ok()
}

/// Whose contact a letter also goes to, and whether by text message and as a notification. Text messages cost money and
/// notifications interrupt, so both are for what somebody wants to know at once. Whoever adds a letter decides here.
fn beside(letter: &Letter) -> Option<(ContactId, [bool; 2])> {
    let [text, both] = [[true, false], [true, true]];
    match letter {
        Letter::Tickets(order) => Some((ContactId::Order(*order), text)),
        Letter::Reseated(order, None) => Some((ContactId::Order(*order), both)),
        Letter::Showtime(news) if news.ticket.is_none() => Some((ContactId::Order(news.order), text)),
        Letter::Reminder(notice) if notice.ticket.is_none() => Some((ContactId::Order(notice.order), text)),
        Letter::Waitlist(entry, Told::Offered | Told::Invited) => Some((ContactId::Entry(*entry), both)),
        // Whoever has a ticket from somebody else is known by e-mail only; the rest can wait until that is read.
        Letter::Showtime(_)
        | Letter::Reseated(_, Some(_))
        | Letter::PassedOn(..)
        | Letter::Void(..)
        | Letter::Waitlist(_, Told::Confirm | Told::Joined | Told::Ending | Told::Lapsed)
        | Letter::Refund(..)
        | Letter::PaymentFailed(_)
        | Letter::Orders(_)
        | Letter::Link(..)
        | Letter::PasswordSet
        | Letter::AddressChanged
        | Letter::SecondFactorRemoved
        | Letter::PasskeyAdded
        | Letter::Reminder(_)
        | Letter::Thanks(_)
        | Letter::Message(_)
        | Letter::SaleOpens(..)
        | Letter::Reservation(_)
        | Letter::Report(_)
        | Letter::QueueLink(..)
        | Letter::Transfer(..)
        | Letter::Gift(_)
        | Letter::Repaid(..)
        | Letter::Invoice(..)
        | Letter::InvoiceDue(..)
        | Letter::Trial(..) => None,
    }
}

/// Where else a letter goes, for whoever chose that; not where the same waits to be sent already.
pub(crate) fn also_to(state: &State, letter: &Letter) -> Vec<String> {
    let Some((id, [by_text, by_push])) = beside(letter) else { return Vec::new() };
    let Some(contact) = state.contacts.all.get(&id) else { return Vec::new() };
    let phone = contact.phone.iter().filter(|_| by_text && texts(state, id) < limits::TEXTS_PER_ORDER_MAX);
    let browsers = contact.browsers.iter().filter(|_| by_push);
    let all = phone.map(|phone| format!("{TO_PHONE}{phone}"));
    let all = all.chain(browsers.map(|browser| format!("{TO_BROWSER}{}", browser.id())));
    let waits = |to: &str| {
        let order = letter.order();
        let same = order.into_iter().flat_map(|order| state.mails_of(order));
        same.filter(|mail| mail.waits()).any(|mail| mail.letter == *letter && *mail.to == *to)
    };
    all.filter(|to| !waits(to)).collect()
}

/// How many text messages about an order were written: somebody pays for each.
fn texts(state: &State, id: ContactId) -> usize {
    let ContactId::Order(order) = id else { return 0 };
    state.mails_of(order).filter(|mail| Way::to(&mail.to) == Way::Sms).count()
}

/// Reading.
impl State {
    /// Whether people can be reached besides by e-mail: not while nodes of an earlier version are there.
    pub fn takes_contacts(&self) -> bool {
        self.follows(rules_version::MESSAGES)
    }

    /// How somebody is reached besides by e-mail.
    pub fn contact(&self, id: ContactId) -> Option<&Arc<Contact>> {
        self.contacts.all.get(&id)
    }

    /// The browser that a notification goes to, and whose it is; none if it takes none any more.
    pub fn subscription(&self, mail: MailId) -> Option<(ContactId, &Subscription)> {
        let mail = self.mail(mail)?;
        let (id, _) = beside(&mail.letter)?;
        let browser = browser(&mail.to)?;
        let found = self.contacts.all.get(&id)?.browsers.iter().find(|one| one.id() == browser)?;
        Some((id, found))
    }
}
