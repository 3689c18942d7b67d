//! Letters to post. A message that matters on paper too is noted here when it is queued, and the note is dropped once
//! the mail server has taken its e-mail. What is left could not be e-mailed.
//!
//! A letter names nobody. Its addressee and its text come from the state when it is printed, so it follows merges,
//! corrections and erasure.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{DeliveryStatus, MessageKind};
use crate::command::rejection::Rejection;
use crate::command::{PostLetters, text};
use crate::customers::Customer;
use crate::ids::{MessageId, OrganizationId, RightId};
use crate::selling::memberships::notices::MemberNews;
use crate::selling::packages::renewal::{News, telling};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::Index;
use crate::{limits, rules_version};

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Letter {
    /// Its e-mail has the same id.
    pub id: MessageId,
    pub organization: OrganizationId,
    pub kind: MessageKind,
    pub has_email: bool,
    pub created_at_ms: u64,
    pub posted_at_ms: Option<u64>,
}

/// Why a message has to go by post.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PostReason {
    NoEmail,
    EmailFailed,
    EmailNotSent,
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct LetterIndex {
    by_organization: ChunkMap<(OrganizationId, MessageId), ()>,
    /// Only those that have not been posted.
    by_right: ChunkMap<(RightId, MessageId), ()>,
}

impl Index<Letter> for LetterIndex {
    type Entry = (MessageId, OrganizationId, Option<RightId>);

    fn entry(id: MessageId, letter: &Arc<Letter>) -> Self::Entry {
        (id, letter.organization, right_of(&letter.kind).filter(|_| letter.posted_at_ms.is_none()))
    }

    fn set(&mut self, &(id, organization, right): &Self::Entry, is_present: bool) {
        self.by_organization.set((organization, id), (), is_present);
        if let Some(right) = right {
            self.by_right.set((right, id), (), is_present);
        }
    }
}

fn right_of(kind: &MessageKind) -> Option<RightId> {
    if let MessageKind::SeatRight(about) = kind { Some(about.right) } else { None }
}

impl Letter {
    /// `None` while its e-mail may still go out. `sends_email` says whether there is a mail server.
    pub fn reason(&self, state: &State, sends_email: bool, now_ms: u64) -> Option<PostReason> {
        let Some(email) = state.message(self.id) else {
            return Some(if self.has_email { PostReason::EmailNotSent } else { PostReason::NoEmail });
        };
        if let DeliveryStatus::Failed { .. } = email.delivery {
            return Some(PostReason::EmailFailed);
        }
        let is_stuck = !sends_email || email.queued_at_ms + limits::EMAIL_AWAITED_MS <= now_ms;
        (is_stuck || self.posted_at_ms.is_some()).then_some(PostReason::EmailNotSent)
    }
}

/// Notes a message that is queued with this id, if it is one that goes by post. Returns whether it is.
pub(super) fn add(state: &mut State, cx: &mut Context, id: MessageId, kind: &MessageKind, has_email: bool) -> bool {
    let Some(addressee) = state.addressee(kind).filter(|_| state.follows(rules_version::LETTERS)) else { return false };
    let (organization, right) = (addressee.organization, right_of(kind));
    // A subscriber's seats wait until they are told, so their letter waits for an address.
    if addressee.details.profile.postal_address.is_empty() && right.is_none() {
        return false;
    }
    let outdated = right.into_iter().flat_map(|right| state.unposted_letters_about(right));
    for id in outdated.map(|letter| letter.id).collect::<Vec<_>>() {
        state.messages.letters.remove(&mut cx.journal, id);
    }
    let letter =
        Letter { id, organization, kind: kind.clone(), has_email, created_at_ms: cx.now_ms, posted_at_ms: None };
    state.messages.letters.insert(&mut cx.journal, id, Arc::new(letter));
    true
}

/// Runs when the mail server has taken an e-mail.
pub(super) fn follow_email(state: &mut State, cx: &mut Context, id: MessageId) {
    let Some(email) = state.message(id).cloned() else { return };
    if state.letter(id).is_some_and(|letter| letter.posted_at_ms.is_none()) {
        state.messages.letters.remove(&mut cx.journal, id);
    }
    telling::follow_email(state, cx, &email);
}

/// Ticks letters off, or undoes that. Those that were e-mailed or replaced meanwhile are passed over.
pub(crate) fn post(state: &mut State, cx: &mut Context, c: &PostLetters) -> Result<(), Rejection> {
    text::count("letters", c.letters.len(), 1, limits::LETTERS_AT_ONCE_MAX)?;
    for id in &c.letters {
        let own = state.letter(*id).filter(|letter| letter.organization == c.organization);
        let Some(old) = own.filter(|letter| letter.posted_at_ms.is_some() != c.is_posted) else { continue };
        let letter = Arc::new(Letter { posted_at_ms: c.is_posted.then_some(cx.now_ms), ..Letter::clone(old) });
        state.messages.letters.insert(&mut cx.journal, *id, letter.clone());
        telling::follow_letter(state, cx, &letter);
    }
    Ok(())
}

pub(super) fn purge_old(state: &mut State, cx: &mut Context) {
    let oldest = state.messages.letters.range(..).take(limits::PURGED_PER_PROPOSAL_MAX);
    let old = oldest.take_while(|(_, letter)| letter.created_at_ms + limits::LETTER_KEPT_MS <= cx.now_ms);
    for id in old.map(|(id, _)| *id).collect::<Vec<_>>() {
        state.messages.letters.remove(&mut cx.journal, id);
    }
}

impl State {
    pub fn letter(&self, id: MessageId) -> Option<&Arc<Letter>> {
        self.messages.letters.get(&id)
    }

    /// Oldest first.
    pub fn letters_of(&self, organization: OrganizationId) -> impl Iterator<Item = &Arc<Letter>> {
        let all = (organization, MessageId(0))..=(organization, MessageId(u128::MAX));
        self.messages.letters.index().by_organization.range(all).filter_map(|((_, id), ())| self.letter(*id))
    }

    pub fn unposted_letters_about(&self, right: RightId) -> impl Iterator<Item = &Arc<Letter>> {
        let all = (right, MessageId(0))..=(right, MessageId(u128::MAX));
        self.messages.letters.index().by_right.range(all).filter_map(|((_, id), ())| self.letter(*id))
    }

    /// The customer whom a message is for. `None` unless it is of a kind that goes by post.
    pub fn addressee(&self, kind: &MessageKind) -> Option<&Arc<Customer>> {
        use MessageKind::{Invoice, InvoiceDue, Member, Reseated, SeatRight, Showtime, SubscriptionCancelled, Tickets};

        let customer = if let SeatRight(about) = kind {
            // These two answer something that the subscriber has just done online.
            self.seat_right(about.right).filter(|_| !matches!(about.news, News::Wished | News::NotPaid))?.customer
        } else if let Member(about) = kind {
            matches!(about.news, MemberNews::Card | MemberNews::Reminder).then_some(about.customer)
        } else if let Tickets(order) = kind {
            *self.order(*order).filter(|order| !order.season_seats().is_empty())?.customer
        } else if matches!(kind, Invoice(..) | InvoiceDue(..) | SubscriptionCancelled(..))
            || matches!(kind, Reseated(..) | MessageKind::PlacesChanged(_) | Showtime(_))
        {
            *self.order(kind.order().filter(|_| !kind.is_for_holder())?)?.customer
        } else {
            None
        };
        self.customer(customer?)
    }
}
