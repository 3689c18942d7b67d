//! Whether a subscriber has been told of their offer. Until then their right neither lapses nor is invoiced.

use serde::{Deserialize, Serialize};

use super::{News, Origin, RenewalTerms, RightState, SeatRight};
use crate::ids::{CustomerId, MessageId};
use crate::messages::letters::Letter;
use crate::messages::{Message, MessageKind};
use crate::state::{Context, State};
use crate::{limits, rules_version};

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ToldState {
    /// Only a message that was queued at this time or later has the present offer.
    NotSince(u64),
    /// They know of this deadline: by this letter, or else by e-mail or from staff.
    Of { deadline_ms: u64, letter: Option<MessageId> },
}

/// Unless the e-mail went out at once, a letter may have been printed, and its later deadline must hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Telling {
    PromptEmail,
    Letter(MessageId),
    Other,
}

impl SeatRight {
    pub fn is_untold(&self) -> bool {
        self.state == RightState::Open && matches!(*self.told, Some(ToldState::NotSince(_)))
    }

    /// The deadline that a message names if it goes out now. It never falls as time passes, so whoever is told after
    /// their message was written has at least as long as it says.
    pub fn deadline_if_told_ms(&self, state: &State, terms: RenewalTerms, is_by_post: bool, now_ms: u64) -> u64 {
        let notice_ms = if self.continues(state) { limits::CONTINUING_NOTICE_MS } else { limits::DAY_MS };
        let least_ms = notice_ms + if is_by_post { limits::POST_MS } else { 0 };
        let is_too_soon = self.is_untold() && self.deadline_ms(terms) < now_ms + least_ms;
        if is_too_soon { now_ms + terms.offer_ms.max(least_ms) } else { self.deadline_ms(terms) }
    }

    /// The news with which its present offer is made again.
    pub fn offer_news(&self) -> News {
        if self.origin == Origin::Waitlist { News::Offered } else { News::Invited }
    }

    /// Whether staff have brought its deadline forward since the subscriber was told.
    pub(super) fn knows_later_deadline(&self, terms: RenewalTerms) -> bool {
        matches!(*self.told, Some(ToldState::Of { deadline_ms, .. }) if self.deadline_ms(terms) < deadline_ms)
    }

    pub(super) fn await_telling(&mut self, state: &State, now_ms: u64) {
        *self.told = state.follows(rules_version::TOLD_SUBSCRIBERS).then_some(ToldState::NotSince(now_ms));
    }

    /// Starts the time to answer of an open right. The caller stores it.
    pub(super) fn mark_told(&mut self, state: &State, now_ms: u64, by: Telling) {
        let terms = state.renewal(self.package).and_then(|renewal| renewal.terms);
        let Some(terms) = terms.filter(|_| self.is_untold()) else { return };
        let deadline_ms = self.deadline_if_told_ms(state, terms, by != Telling::PromptEmail, now_ms);
        if deadline_ms > self.deadline_ms(terms) {
            self.offered_until_ms = deadline_ms;
        }
        let letter = if let Telling::Letter(id) = by { Some(id) } else { None };
        *self.told = Some(ToldState::Of { deadline_ms, letter });
        self.schedule(terms, now_ms);
    }
}

/// The open right whose offer a message has.
fn offered_right(state: &State, kind: &MessageKind) -> Option<SeatRight> {
    let MessageKind::SeatRight(about) = kind else { return None };
    let right = state.seat_right(about.right).filter(|right| right.state == RightState::Open)?;
    about.news.has_offer().then(|| SeatRight::clone(right))
}

fn follow_message(state: &mut State, cx: &mut Context, kind: &MessageKind, queued_at_ms: u64, by: Telling) {
    // An offer lies in the future if cluster time was set back, which the outbox has followed.
    let is_current = |right: &SeatRight| matches!(*right.told, Some(ToldState::NotSince(ms)) if ms <= queued_at_ms || ms > cx.now_ms);
    if let Some(mut right) = offered_right(state, kind).filter(is_current) {
        right.mark_told(state, cx.now_ms, by);
        right.store_quietly(state, cx);
    }
}

/// Runs when the mail server has taken an e-mail.
pub(crate) fn follow_email(state: &mut State, cx: &mut Context, email: &Message) {
    let is_prompt =
        email.queued_at_ms == email.created_at_ms && cx.now_ms < email.created_at_ms + limits::EMAIL_AWAITED_MS;
    follow_message(
        state,
        cx,
        &email.kind,
        email.queued_at_ms,
        if is_prompt { Telling::PromptEmail } else { Telling::Other },
    );
}

/// Runs when a letter was ticked off, or that was undone.
pub(crate) fn follow_letter(state: &mut State, cx: &mut Context, letter: &Letter) {
    if letter.posted_at_ms.is_some() {
        return follow_message(state, cx, &letter.kind, letter.created_at_ms, Telling::Letter(letter.id));
    }
    let was_told_by_it =
        |right: &SeatRight| matches!(*right.told, Some(ToldState::Of { letter: Some(id), .. }) if id == letter.id);
    if let Some(mut right) = offered_right(state, &letter.kind).filter(was_told_by_it) {
        right.await_telling(state, letter.created_at_ms);
        right.store_quietly(state, cx);
    }
}

/// Runs when a customer has got their first e-mail address.
pub(crate) fn offer_by_email(state: &mut State, cx: &mut Context, customer: CustomerId) {
    for right in state.rights_of_customer(customer).filter(|right| right.is_untold()).cloned().collect::<Vec<_>>() {
        right.notify(state, cx, right.offer_news());
    }
}
