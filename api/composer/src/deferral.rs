//! Decides which messages wait until an organization's quiet hours end. Quiet hours are in the showtime's time zone. A
//! message that would arrive too late is sent at once.
//!
//! The `effects` crate delays the sending, and `booking::selling::waitlist` extends offers by the same delay.

use std::sync::Arc;

use booking::State;
use booking::catalogue::{Showtime, ShowtimeState};
use booking::finance::bank_transfers::transfers;
use booking::ids::{OrderId, ShowtimeId};
use booking::messages::showtime::ScheduleChange;
use booking::messages::{Message, MessageKind};
use booking::selling::reservations::ReservationMessageKind::{Changed, Confirmed, Released};
use booking::selling::waitlist::{EntryState, WaitlistMessageKind};
use documents::time;

/// How long a subscriber's message waits at a time while lost swaps are repeated after a restore.
const REPEATING_MS: u64 = 5_000;

/// The cluster time in ms until which a message is held back. `None` if it should be sent now.
pub fn held_until(state: &State, message: &Message, now_ms: u64) -> Option<u64> {
    if let MessageKind::SeatRight(news) = &message.kind {
        return state.seat_right(news.right)?.awaits_lost_changes(state).then_some(now_ms + REPEATING_MS);
    }
    let deferrable = Deferrable::for_message(state, &message.kind, now_ms)?;
    let hours = state.quiet_hours(message.organization?);
    let zone = &deferrable.showtime.details.zone;
    let minutes_left = hours.minutes_left(time::minute_of_day(now_ms, zone))?;
    let until_ms = time::add_wall_minutes(now_ms, zone, minutes_left);
    // A deadline that has already passed does not make the message urgent.
    let comes_too_late = deferrable.deadlines_ms.iter().any(|deadline_ms| (now_ms..=until_ms).contains(deadline_ms));
    (!comes_too_late).then_some(until_ms)
}

/// The showtime and deadlines of a message that can be deferred.
struct Deferrable {
    showtime: Arc<Showtime>,
    /// Times after which the message is useless.
    deadlines_ms: Vec<u64>,
}

impl Deferrable {
    /// `None` if the recipient is waiting for the message, or staff have chosen when to send it.
    #[expect(clippy::wildcard_enum_match_arm, reason = "a message goes out at once unless it is listed here")]
    fn for_message(state: &State, kind: &MessageKind, now_ms: u64) -> Option<Self> {
        match kind {
            MessageKind::Reservation(message) if matches!(message.kind, Confirmed | Changed | Released) => None,
            MessageKind::Reservation(message) => {
                let ends_at_ms = state
                    .reservation(message.hold)
                    .and_then(|found| state.hold(found.hold))
                    .map(|hold| hold.expires_at_ms);
                Self::showtime(state, message.showtime, ends_at_ms)
            }
            MessageKind::Reminder(item) => Self::showtime(state, item.showtime, None),
            MessageKind::Thanks(item) => {
                Some(Self { showtime: state.showtime(item.showtime)?.clone(), deadlines_ms: Vec::new() })
            }
            MessageKind::Showtime(change) => {
                let from_ms = if let ScheduleChange::Moved(from_ms) = change.kind { Some(from_ms) } else { None };
                Self::showtime(state, change.showtime, from_ms)
            }
            // Someone who asked for a refund is waiting for this message. Someone whose showtime was cancelled is not.
            MessageKind::Refund(order, _) | MessageKind::RefundByGiftOrBank(order, _) => {
                Self::for_order(state, *order).filter(|found| found.showtime.details.state == ShowtimeState::Cancelled)
            }
            MessageKind::PlacesChanged(change) => Self::for_order(state, change.order),
            MessageKind::TicketsVoided(order, _)
            | MessageKind::Reseated(order, _)
            | MessageKind::InvoiceDue(order, _)
            | MessageKind::DisputeDecided(order, _)
            | MessageKind::BankTransfer(
                order,
                transfers::TransferMessage::DueSoon
                | transfers::TransferMessage::Outstanding
                | transfers::TransferMessage::CreditRestored
                | transfers::TransferMessage::Reduced
                | transfers::TransferMessage::Ended,
            ) => Self::for_order(state, *order),
            MessageKind::Waitlist(entry, event) => {
                let entry = state.entry(*entry)?;
                let offer = if let EntryState::Offered(hold) = entry.state { state.hold(hold) } else { None };
                let end_ms = match event {
                    WaitlistMessageKind::Confirm | WaitlistMessageKind::Joined => return None,
                    // The offer is extended by the same delay.
                    WaitlistMessageKind::Offered => entry.preferences.until_ms,
                    // The offer ends at a fixed time set by staff, so the message must arrive before then.
                    WaitlistMessageKind::Invited | WaitlistMessageKind::Ending => {
                        Some(offer.map_or(now_ms, |hold| hold.expires_at_ms))
                    }
                    WaitlistMessageKind::Lapsed => None,
                };
                let deferrable = Self::showtime(state, entry.showtime, end_ms)?;
                let sales_end_ms = deferrable.showtime.sales_end_ms();
                Some(Self { deadlines_ms: [deferrable.deadlines_ms, vec![sales_end_ms]].concat(), ..deferrable })
            }
            MessageKind::SaleOpens(showtime, _) => {
                let from_ms = state.showtime(*showtime)?.details.on_sale_from_ms;
                Self::showtime(state, *showtime, from_ms)
            }
            _ => None,
        }
    }

    fn showtime(state: &State, id: ShowtimeId, extra_deadline_ms: Option<u64>) -> Option<Self> {
        let showtime = state.showtime(id)?.clone();
        let deadlines_ms = std::iter::once(showtime.details.starts_at_ms).chain(extra_deadline_ms).collect();
        Some(Self { showtime, deadlines_ms })
    }

    /// Uses the time zone of the order's first showtime, and the starts of all its showtimes as deadlines.
    fn for_order(state: &State, id: OrderId) -> Option<Self> {
        let parts = &state.order(id)?.parts;
        let mut all = parts.iter().filter_map(|part| state.showtime(part.showtime));
        let showtime = all.next()?.clone();
        let deadlines_ms = all.map(|other| other.details.starts_at_ms).chain([showtime.details.starts_at_ms]).collect();
        Some(Self { showtime, deadlines_ms })
    }
}
