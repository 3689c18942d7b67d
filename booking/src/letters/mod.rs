//! Letters: what people are told by mail, written in the same command as the change that they tell of. Whichever node
//! leads sends them, each as often as it takes, and says what came of it; without a mail server they wait to be read.
//!
//! | file | what |
//! |---|---|
//! | `mod` | what a letter is; written, sent or not, forgotten |
//! | `index` | all of them, and what they are found by |
//! | `orders` | letters about orders, and those that somebody asks for |
//! | `showtime` | a showtime's buyers are told of a change, bit by bit |
//! | `templates` | an organization's own words for them |
//! | `consent` `quiet` | who has unsubscribed; when nothing goes out that can wait |
//!
//! Deliberately not here: their words and the links in them (`api`: no link that can be followed is in the state), and
//! sending them (`effects`).

pub mod consent;
mod index;
pub(crate) mod orders;
pub mod quiet;
pub mod showtime;
pub mod templates;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::accounts::Purpose;
use crate::bank::transfers;
use crate::books::schedule::ScheduledReport;
use crate::change::Change;
use crate::command::{ReportLetter, RetryLetter};
use crate::contacts::{self, ContactId, Way};
use crate::ids::{EntryId, LinkId, MailId, OrderId, OrganizationId, RefundId, ShowtimeId, TicketId};
use crate::orders::Order;
use crate::orders::tickets::nth;
use crate::rejection::{Conflict, Rejection, Thing};
use crate::rounds::Notice;
use crate::state::{Context, State};
use crate::store::table::{Table, owner};
use crate::waitlist::Told;
use crate::{limits, reservations, text};
use showtime::{News, Turn};
use templates::{Occasion, TemplateId};

/// What a letter says. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Letter {
    /// Here is a link.
    Link(LinkId, Purpose),
    /// The password was set.
    PasswordSet,
    /// The account has another address now.
    AddressChanged,
    /// An order is paid: here are its tickets.
    Tickets(OrderId),
    /// Tickets of an order were given back, or money that came too late is.
    Refund(OrderId, RefundId),
    /// Somebody paid, but too late or in vain: no money was taken.
    PaymentFailed(OrderId),
    /// A ticket was passed on to whom this goes to; it is the newest holder's while it was passed on so often.
    PassedOn(OrderId, TicketId, u16),
    /// A showtime is at another time, or not at all.
    Showtime(Box<News>),
    /// Somebody asked for what was bought with the address, of which this is the newest.
    Orders(OrderId),
    /// The second factor was turned off.
    SecondFactorRemoved,
    /// A passkey was added.
    PasskeyAdded,
    /// Tickets of an order have other places: to its buyer, or to whoever the ticket was passed on to.
    Reseated(OrderId, Option<TicketId>),
    /// News from a waitlist.
    Waitlist(EntryId, Told),
    /// Tickets that were transferred to whoever this goes to are void by a refund.
    Void(OrderId, RefundId),
    /// An organization's own words for an e-mail, as whoever writes them wants to see them; with the data of an order.
    Trial(TemplateId, Option<OrderId>),
    /// Tickets go on sale; for somebody who reads this language (BCP 47).
    SaleOpens(ShowtimeId, Option<Box<str>>),
    /// The show is soon.
    Reminder(Box<Notice>),
    /// The show was yesterday.
    Thanks(Box<Notice>),
    /// What staff wrote to people with tickets.
    Message(Box<Notice>),
    /// News of a reservation.
    Reservation(Box<reservations::Message>),
    /// The takings of a day or a week, for staff.
    Report(Box<ScheduledReport>),
    /// News of an order that is paid by bank transfer.
    Transfer(OrderId, transfers::Told),
    /// An order is paid: here is its gift voucher.
    Gift(OrderId),
    /// Here is the invoice or credit note with this number.
    Invoice(OrderId, u32),
    /// That invoice has not been paid.
    InvoiceDue(OrderId, u32),
    /// As [`Self::Refund`], where a gift voucher or a bank transfer is involved: no template has words for these.
    Repaid(OrderId, RefundId),
    /// Here is a link to join a queue with; for somebody who reads this language (BCP 47).
    QueueLink(ShowtimeId, Option<Box<str>>),
}

impl Letter {
    /// The one that has what a paid order was for.
    pub(crate) fn bought(order: &Order) -> Self {
        if order.buys().is_some() { Self::Gift(order.id) } else { Self::Tickets(order.id) }
    }

    /// The order that it is about.
    pub fn order(&self) -> Option<OrderId> {
        match self {
            Self::Link(..)
            | Self::PasswordSet
            | Self::AddressChanged
            | Self::SecondFactorRemoved
            | Self::PasskeyAdded
            | Self::Waitlist(..)
            | Self::Trial(..)
            | Self::SaleOpens(..)
            | Self::QueueLink(..)
            | Self::Reservation(_)
            | Self::Report(_) => None,
            Self::Tickets(order)
            | Self::Refund(order, _)
            | Self::PaymentFailed(order)
            | Self::PassedOn(order, ..)
            | Self::Reseated(order, _)
            | Self::Void(order, _)
            | Self::Transfer(order, _)
            | Self::Gift(order)
            | Self::Repaid(order, _)
            | Self::Invoice(order, _)
            | Self::InvoiceDue(order, _)
            | Self::Orders(order) => Some(*order),
            Self::Showtime(news) => Some(news.order),
            Self::Reminder(notice) | Self::Thanks(notice) | Self::Message(notice) => Some(notice.order),
        }
    }

    /// On whose behalf it is written; none if it is the cluster's own.
    fn organization(&self, state: &State) -> Option<OrganizationId> {
        match self {
            Self::Waitlist(entry, _) => state.waitlists.entry(*entry).map(|entry| entry.organization),
            Self::Trial(template, _) => Some(template.organization),
            Self::Reservation(message) => state.showtime(message.showtime).map(|showtime| showtime.organization),
            Self::Report(report) => Some(report.organization),
            Self::SaleOpens(showtime, _) | Self::QueueLink(showtime, _) => {
                state.showtime(*showtime).map(|showtime| showtime.organization)
            }
            Self::Link(..)
            | Self::PasswordSet
            | Self::AddressChanged
            | Self::SecondFactorRemoved
            | Self::PasskeyAdded
            | Self::Tickets(_)
            | Self::Refund(..)
            | Self::PaymentFailed(_)
            | Self::PassedOn(..)
            | Self::Showtime(_)
            | Self::Orders(_)
            | Self::Reseated(..)
            | Self::Void(..)
            | Self::Reminder(_)
            | Self::Thanks(_)
            | Self::Transfer(..)
            | Self::Gift(_)
            | Self::Repaid(..)
            | Self::Invoice(..)
            | Self::InvoiceDue(..)
            | Self::Message(_) => self.order().and_then(|order| state.order(order)).map(|order| order.organization),
        }
    }

    /// For what it is written; none if organizations have no words of their own for it.
    pub fn occasion(&self) -> Option<Occasion> {
        Some(match self {
            Self::Tickets(_) => Occasion::Tickets,
            Self::Refund(..) => Occasion::Refund,
            Self::PaymentFailed(_) => Occasion::PaymentFailed,
            Self::PassedOn(..) => Occasion::PassedOn,
            Self::Void(..) => Occasion::Void,
            Self::Reseated(..) => Occasion::Reseated,
            Self::Showtime(news) => match news.turn {
                Turn::Moved(_) => Occasion::Moved,
                Turn::Postponed => Occasion::Postponed,
                Turn::Cancelled => Occasion::Cancelled,
            },
            Self::Waitlist(_, told) => match told {
                Told::Confirm => Occasion::WaitlistConfirm,
                Told::Joined => Occasion::WaitlistJoined,
                Told::Offered => Occasion::WaitlistOffered,
                Told::Invited => Occasion::WaitlistInvited,
                Told::Ending => Occasion::WaitlistEnding,
                Told::Lapsed => Occasion::WaitlistLapsed,
            },
            Self::SaleOpens(..) => Occasion::SaleOpens,
            Self::Reminder(_) => Occasion::Reminder,
            Self::Thanks(_) => Occasion::Thanks,
            Self::Trial(template, _) => template.occasion,
            Self::Link(..)
            | Self::PasswordSet
            | Self::AddressChanged
            | Self::SecondFactorRemoved
            | Self::PasskeyAdded
            | Self::Message(_)
            | Self::QueueLink(..)
            | Self::Reservation(_)
            | Self::Report(_)
            | Self::Transfer(..)
            | Self::Gift(_)
            | Self::Repaid(..)
            | Self::Invoice(..)
            | Self::InvoiceDue(..)
            | Self::Orders(_) => return None,
        })
    }

    /// Whether nobody waits for it, and there may be thousands: all others go first.
    pub fn can_wait(&self) -> bool {
        let is_news = matches!(
            self,
            Self::Showtime(_)
                | Self::Refund(..)
                | Self::Repaid(..)
                | Self::Void(..)
                | Self::SaleOpens(..)
                | Self::Waitlist(_, Told::Invited)
        );
        is_news || self.notice().is_some()
    }

    /// Whether one can unsubscribe from it: it is part of no order, account or waitlist, which nobody can do without.
    pub fn is_optional(&self) -> bool {
        match self {
            Self::SaleOpens(..) | Self::Thanks(_) => true,
            Self::Link(..)
            | Self::PasswordSet
            | Self::AddressChanged
            | Self::Tickets(_)
            | Self::Refund(..)
            | Self::PaymentFailed(_)
            | Self::PassedOn(..)
            | Self::Showtime(_)
            | Self::Orders(_)
            | Self::SecondFactorRemoved
            | Self::PasskeyAdded
            | Self::Reseated(..)
            | Self::Waitlist(..)
            | Self::Trial(..)
            | Self::Void(..)
            | Self::Reminder(_)
            | Self::QueueLink(..)
            | Self::Reservation(_)
            | Self::Report(_)
            | Self::Transfer(..)
            | Self::Gift(_)
            | Self::Repaid(..)
            | Self::Invoice(..)
            | Self::InvoiceDue(..)
            | Self::Message(_) => false,
        }
    }
}

/// Whether a letter was sent. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Delivery {
    /// It is to be sent, or waits to be read where there is no mail server.
    Waiting,
    /// The mail server took it.
    Sent {
        /// At, in ms.
        at_ms: u64,
    },
    /// It was not sent, and is not tried again by itself.
    Failed {
        /// Since, in ms.
        at_ms: u64,
        /// Why.
        why: Box<str>,
    },
}

/// A letter to an address.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Mail {
    /// Its id.
    pub id: MailId,
    /// On whose behalf it is: letters of one organization do not delay another's. None: the cluster's own.
    pub organization: Option<OrganizationId>,
    /// To where: an e-mail address, or see [`Way`].
    pub to: Box<str>,
    /// What it says.
    pub letter: Letter,
    /// Written at, in ms.
    pub at_ms: u64,
    /// To be sent since, in ms.
    pub since_ms: u64,
    /// Whether it was sent.
    pub delivery: Delivery,
}

impl Mail {
    /// Whether it is to be sent still.
    pub fn waits(&self) -> bool {
        self.delivery == Delivery::Waiting
    }

    /// By which way it goes.
    pub fn way(&self) -> Way {
        Way::to(&self.to)
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Letters {
    mails: index::Mails,
    templates: Table<templates::Template>,
    unsubscribed: Table<consent::Unsubscribed>,
    quiet_hours: Table<quiet::QuietHours>,
}

owner!(Letters {
    mails: Mail,
    templates: templates::Template,
    unsubscribed: consent::Unsubscribed,
    quiet_hours: quiet::QuietHours
});

/// Writes a letter to an address, and by the other ways that its reader chose; none to an address that is empty, or whose reader
/// has unsubscribed from such letters.
pub(crate) fn write(state: &mut State, cx: &mut Context, to: &str, letter: Letter) {
    let may = |organization| state.may_write(organization, to);
    if letter.is_optional() && !letter.organization(state).is_some_and(may) {
        return;
    }
    for to in contacts::also_to(state, &letter) {
        write_to(state, cx, &to, letter.clone());
    }
    let to = to.trim_ascii();
    if !to.is_empty() {
        write_to(state, cx, to, letter);
    }
}

/// Writes a letter by one way.
pub(crate) fn write_to(state: &mut State, cx: &mut Context, to: &str, letter: Letter) {
    let id = MailId(nth(cx.now_ms, cx.at, cx.mails_made));
    cx.mails_made += 1;
    let organization = letter.organization(state);
    let (at_ms, since_ms) = (cx.now_ms, cx.now_ms);
    let mail = Mail { id, organization, to: to.into(), letter, at_ms, since_ms, delivery: Delivery::Waiting };
    state.letters.mails.insert(&mut cx.journal, id, Arc::new(mail));
    cx.changes.push(Change::MailWritten(id));
}

/// Takes note of what came of sending a letter. One that was sent stays so, whatever a leader of before says late.
pub(crate) fn report(state: &mut State, cx: &mut Context, c: &ReportLetter) -> Result<(), Rejection> {
    let Some(mail) = state.letters.mails.get(&c.id) else { return Ok(()) };
    let is_news = match (&mail.delivery, &c.failed) {
        (Delivery::Waiting, _) | (Delivery::Failed { .. }, None) => true,
        (Delivery::Sent { .. }, _) | (Delivery::Failed { .. }, Some(_)) => false,
    };
    if is_news {
        let at_ms = cx.now_ms;
        let cut = |why: &str| why.chars().take(limits::REASON_CHARS_MAX).collect();
        let delivery = match &c.failed {
            None => Delivery::Sent { at_ms },
            Some(why) => Delivery::Failed { at_ms, why: cut(why) },
        };
        deliver(state, cx, c.id, delivery);
    }
    Ok(())
}

/// Has a letter sent that was not.
pub(crate) fn retry(state: &mut State, cx: &mut Context, c: &RetryLetter) -> Result<(), Rejection> {
    let mail = state.letters.mails.get(&c.id).ok_or(Rejection::NotFound(Thing::Letter))?;
    if let Delivery::Sent { .. } = mail.delivery {
        return Err(Conflict::MailSent.into());
    }
    deliver(state, cx, c.id, Delivery::Waiting);
    Ok(())
}

fn deliver(state: &mut State, cx: &mut Context, id: MailId, delivery: Delivery) {
    let now_ms = cx.now_ms;
    state.letters.mails.update(&mut cx.journal, id, |mail| {
        if delivery == Delivery::Waiting {
            mail.since_ms = now_ms;
        }
        mail.delivery = delivery;
    });
    cx.changes.push(Change::MailChanged(id));
}

/// Forgets the letters about an order that went to its buyer, and how else that is reached.
pub(crate) fn erase(state: &mut State, cx: &mut Context, order: &Order) {
    contacts::changing::forget(state, cx, ContactId::Order(order.id));
    let is_theirs = |to: &str| Way::to(to) != Way::Email || text::is_same_address(to, &order.buyer.email);
    let theirs = state.mails_of(order.id).filter(|mail| is_theirs(&mail.to));
    let theirs: Vec<MailId> = theirs.map(|mail| mail.id).collect();
    for id in theirs {
        state.letters.mails.remove(&mut cx.journal, id);
    }
}

/// Forgets letters that are old, and of too many first those that wait for nothing, a bounded number at a time. Ids are in
/// the order of their time.
pub(crate) fn forget_old(state: &mut State, cx: &mut Context) {
    for _ in 0..limits::CLEARED_PER_PROPOSAL_MAX {
        let Some(oldest) = state.letters.mails.range(..).next().map(|(_, mail)| mail) else { return };
        let is_old = oldest.at_ms.saturating_add(limits::MAIL_KEPT_MS) <= cx.now_ms;
        if !is_old && state.letters.mails.len() <= limits::MAILS_MAX {
            return;
        }
        let over = state.letters.mails.index().over().first().map(|(id, ())| *id).filter(|_| !is_old);
        let id = over.unwrap_or(oldest.id);
        state.letters.mails.remove(&mut cx.journal, id);
    }
}

pub(crate) fn remove(state: &mut State, cx: &mut Context, id: MailId) {
    state.letters.mails.remove(&mut cx.journal, id);
}
