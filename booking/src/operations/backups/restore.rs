//! A restored cluster has forgotten whatever happened after its backup, while buyers still have the tickets, invoices
//! and e-mails of that time. These rules keep it from selling the same seats, using the same numbers, or sending the
//! same messages again. A restore applies `MarkRestored` before the new cluster starts.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::{Conflict, Rejection};
use crate::command::{Actor, Command, MarkRestored, Request, RetryMessage};
use crate::finance::lost_sales;
use crate::ids::{self, MessageId, TicketId};
use crate::messages::{self, DeliveryStatus, Message};
use crate::selling::extras::following;
use crate::selling::orders::OrderPart;
use crate::selling::waitlist::allocation;
use crate::state::{Context, State};
use crate::{Added, limits, rules_version, time};

/// The failure that a message is given if it waited in a backup, and nothing says whether it was sent afterwards.
pub const SET_ASIDE: &str = "set aside by a restore, because it may have been sent already";

/// Without letters that are mistaken for digits.
const SERIES_ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// Enough for a different series every second for 34 years.
const SERIES_CHARS: u64 = 6;

/// The latest restore of this cluster's data.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Restore {
    /// The cluster time of the backup.
    pub as_of_ms: u64,
    pub restored_at_ms: u64,
    /// The earliest `as_of_ms` of this and all earlier restores. No older ticket is missing.
    pub complete_until_ms: u64,
    pub sales_closed: bool,
    pub opened_at_ms: Added<u64, 13>,
}

impl Restore {
    /// Part of every invoice and closing number from now on. Nobody knows how many numbers were used after the backup,
    /// or by an earlier restore of it, so no jump would be safe. A series that is named after the time is.
    pub fn invoice_series(&self) -> Box<str> {
        let digit = |nth: u64| SERIES_ALPHABET.get(((self.restored_at_ms / 1_000) >> (5 * nth)) as usize % 32);
        (0..SERIES_CHARS).rev().filter_map(digit).map(|byte| char::from(*byte)).collect()
    }
}

pub(crate) fn mark(state: &mut State, cx: &mut Context, c: &MarkRestored) {
    let earlier = state.last_restore();
    let restore = Restore {
        as_of_ms: cx.now_ms,
        // At least a second after the previous restore, which makes the series differ whatever the clock says.
        restored_at_ms: earlier.map_or(0, |earlier| earlier.restored_at_ms.saturating_add(1_000)).max(c.restored_at_ms),
        complete_until_ms: earlier.map_or(cx.now_ms, |earlier| earlier.complete_until_ms.min(cx.now_ms)),
        sales_closed: c.close_sales || state.is_closed_by_restore(),
        opened_at_ms: Added(None),
    };
    if state.follows(rules_version::LOST_SALES) {
        // A copy's data has practice sales and refunds, which must never become real.
        if !state.is_copy() {
            state.backups.succession.remove(&mut cx.journal, ());
        }
        lost_sales::search::begin(state, cx, cx.now_ms, restore.restored_at_ms);
    }
    if restore.sales_closed && state.follows(rules_version::LOST_CHANGES) {
        // These may have been paid in time. If they lapsed before the search finds that out, they would be refunded.
        let until_ms = restore.restored_at_ms.max(cx.now_ms).saturating_add(limits::RESTORED_PAYMENT_KEPT_MS);
        time::change_payment_deadlines(state, cx, |at_ms| at_ms.max(until_ms));
    }
    state.backups.restore.insert(&mut cx.journal, (), Arc::new(restore));
    restart_verification(state, cx);
}

/// A restored cluster writes a history of its own, which no earlier verification has seen.
fn restart_verification(state: &mut State, cx: &mut Context) {
    let now_ms = cx.now_ms;
    state.backups.backup.update(&mut cx.journal, (), |backup| (backup.since_ms, backup.verification) = (now_ms, None));
}

pub(crate) fn open_sales(state: &mut State, cx: &mut Context) -> Result<(), Rejection> {
    check_closed(state)?;
    resume_sales(state, cx);
    Ok(())
}

/// Checks that sales are closed because of a restore, and can be opened.
pub(super) fn check_closed(state: &State) -> Result<(), Rejection> {
    if state.replaced_by().is_some() {
        return Err(Conflict::ClusterReplaced.into());
    }
    if !state.awaits_opening() {
        return Err(Conflict::SalesAlreadyOpen.into());
    }
    time::check_date(state)
}

pub(super) fn resume_sales(state: &mut State, cx: &mut Context) {
    if state.awaits_opening() && state.follows(rules_version::LOST_CHANGES) {
        let until_ms = cx.now_ms + limits::PAYMENT_TIME_MS;
        time::change_payment_deadlines(state, cx, |at_ms| at_ms.min(until_ms));
    }
    let opened_at_ms = (state.awaits_opening() && state.follows(rules_version::COPIES)).then_some(cx.now_ms);
    state.backups.restore.update(&mut cx.journal, (), |restore| {
        restore.sales_closed = false;
        *restore.opened_at_ms = opened_at_ms.or(*restore.opened_at_ms);
    });
    lost_sales::block_freed_places(state, cx);
    following::resume(state, cx);
    restart_verification(state, cx);
    allocation::resume_all(state, cx);
}

impl Command {
    /// Whether the command sells or promises something.
    pub const fn sells(&self) -> bool {
        matches!(
            self,
            Self::PlaceHold(_)
                | Self::HoldPackage(_)
                | Self::HoldRight(_)
                | Self::AnswerRight(_)
                | Self::ChangeHold(_)
                | Self::ReplaceOrder(_)
                | Self::PlaceOrder(_)
                | Self::AddGuests(_)
                | Self::ExchangeTickets(_)
                | Self::SetResale(_)
                | Self::Reserve(_)
                | Self::OfferSeats(_)
                | Self::SellGift(_)
                | Self::OrderGift(_)
        )
    }
}

/// Staff enter lost reservations again before the public can take their seats.
fn is_reserving(state: &State, actor: Actor, command: &Command) -> Option<bool> {
    let organization = if let Command::PlaceHold(c) = command {
        state.showtime(c.showtime)?.organization
    } else if let Command::ChangeHold(c) = command {
        c.organization?
    } else if let Command::Reserve(c) = command {
        c.organization
    } else {
        return None;
    };
    let Actor::User(user) = actor else { return None };
    state.user(user)?.role(organization)?;
    Some(state.allows_reentry())
}

/// Refuses to sell while sales are closed. After a restore, staff can block and reserve seats, refund and scan. A
/// replaced cluster also refuses refunds, because it would never pay them.
pub(crate) fn check_open(state: &State, Request { actor, command, .. }: &Request) -> Result<(), Rejection> {
    let refunds = matches!(
        command,
        Command::RefundOrder(_)
            | Command::CancelOrder(_)
            | Command::RefundShowtime(_)
            | Command::WithdrawOrder(_)
            | Command::CancelSubscription(_)
            | Command::DeclareTermination(_)
            | Command::ChangeTermination(_)
            | Command::DecideLostSale(_)
    );
    if refunds && state.replaced_by().is_some() {
        return Err(Conflict::ClusterReplaced.into());
    }
    let closure = command.sells().then(|| state.why_sales_are_closed()).flatten();
    closure.filter(|_| is_reserving(state, *actor, command) != Some(true)).map_or(Ok(()), |why| Err(why.into()))
}

pub(crate) fn send_set_aside(state: &mut State, cx: &mut Context) -> Result<(), Rejection> {
    let batch: Vec<MessageId> = state.messages_set_aside().take(limits::SET_ASIDE_SENT_MAX).collect();
    batch.into_iter().try_for_each(|id| messages::retry(state, cx, &RetryMessage { id }))
}

impl State {
    /// Marks the state as that of a new cluster. The new epoch makes clients discard what they have cached. Epoch 1
    /// means that the state was never restored, so on overflow the number wraps around to 2.
    pub fn begin_epoch(&mut self) {
        self.meta.epoch = self.meta.epoch.checked_add(1).unwrap_or(2);
    }

    pub fn last_restore(&self) -> Option<&Arc<Restore>> {
        self.backups.restore.get(&())
    }

    fn is_closed_by_restore(&self) -> bool {
        self.awaits_opening() || self.replaced_by().is_some()
    }

    pub fn why_sales_are_closed(&self) -> Option<Conflict> {
        let restored = self.is_closed_by_restore().then_some(Conflict::SalesClosed);
        self.has_date_mismatch().then_some(Conflict::DateMismatch).or(restored)
    }

    pub fn are_sales_closed(&self) -> bool {
        self.why_sales_are_closed().is_some()
    }

    /// Whether this is the real box office, which alone may move money and send anything.
    pub fn is_live(&self) -> bool {
        !self.is_closed_by_restore() && !self.is_copy()
    }

    /// Whether a message has waited too long to be sent. The time for which a restore held it back does not count.
    pub fn is_message_late(&self, message: &Message, now_ms: u64) -> bool {
        let held_ms = self.last_restore().map_or(0, |restore| {
            let held_since_ms = restore.restored_at_ms.max(message.queued_at_ms);
            let held_until_ms = if restore.sales_closed { Some(now_ms) } else { *restore.opened_at_ms };
            held_until_ms.map_or(0, |until_ms| until_ms.saturating_sub(held_since_ms))
        });
        now_ms.saturating_sub(message.queued_at_ms + held_ms) >= limits::MESSAGE_RETRY_MS
    }

    /// Whether staff can enter lost reservations and renewals again although sales are closed.
    pub(crate) fn allows_reentry(&self) -> bool {
        self.follows(rules_version::NAMED_LOSSES) && self.replaced_by().is_none() && !self.has_date_mismatch()
    }

    /// Whether the cluster was restored, and no operator has opened sales since.
    pub fn awaits_opening(&self) -> bool {
        self.last_restore().is_some_and(|restore| restore.sales_closed)
    }

    /// Whether work that began at this time has to wait until sales are opened. The old cluster may have done it.
    pub(crate) fn is_paused_by_restore(&self, since_ms: u64) -> bool {
        self.last_restore().is_some_and(|restore| restore.sales_closed && since_ms <= restore.as_of_ms)
            && self.follows(rules_version::LOST_CHANGES)
    }

    /// Whether a genuine ticket code is newer than what a restore has kept: the ticket was sold after the backup, or
    /// was given a new code after it.
    pub fn was_issued_after_backup(&self, ticket: TicketId, generation: u16) -> bool {
        let Some(restore) = self.last_restore() else { return false };
        match self.order_of_ticket(ticket).and_then(|order| order.ticket(ticket)) {
            Some(known) => known.is_valid() && generation > known.generation,
            None => ids::time_of(ticket.0) >= restore.complete_until_ms,
        }
    }

    /// The messages that a restore has set aside, oldest first.
    pub fn messages_set_aside(&self) -> impl Iterator<Item = MessageId> {
        let restored = self.last_restore().into_iter();
        let older = restored.flat_map(move |restore| {
            self.messages_from(MessageId(0)).take_while(move |message| message.created_at_ms <= restore.as_of_ms)
        });
        older
            .filter(
                |message| matches!(&message.delivery, DeliveryStatus::Failed { reason, .. } if **reason == *SET_ASIDE),
            )
            .map(|message| message.id)
    }

    /// The places of an order in words, with each showtime's id: `Hamlet (sht_…): Stalls A 1, 2 × Floor`.
    pub fn describe_places(&self, parts: &[OrderPart]) -> String {
        let describe = |part: &OrderPart| {
            let plan = self.plan(part.places.plan)?;
            let seats = part.places.seats.iter().map(|seat| plan.label(seat.seat));
            let areas = part.places.areas.iter().filter_map(|priced| {
                Some(format!("{} × {}", priced.quantity, plan.areas.get(usize::from(priced.area))?.name))
            });
            let places: Vec<String> = seats.chain(areas).collect();
            Some(format!("{} ({}): {}", self.showtime_title(part.showtime), part.showtime, places.join(", ")))
        };
        parts.iter().filter_map(describe).collect::<Vec<_>>().join("; ")
    }
}
