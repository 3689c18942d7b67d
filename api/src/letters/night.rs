//! What can wait until the morning. An organization has quiet hours in the time zone of the show; what would then come
//! too late is sent at once. Deliberately not here: holding messages back (`effects`), and extending offers by the same
//! time (`booking::waitlist`).

use std::sync::Arc;

use booking::bank::transfers;
use booking::catalogue::{Showtime, ShowtimeState};
use booking::ids::{OrderId, ShowtimeId};
use booking::letters::showtime::Turn;
use booking::letters::{Letter, Mail};
use booking::waitlist::{EntryState, Told};
use booking::{State, reservations};

use crate::time;

/// Until when a letter is held back, in ms of cluster time; none if it goes now.
pub fn held_until(state: &State, mail: &Mail, now_ms: u64) -> Option<u64> {
    let matter = Matter::of(state, &mail.letter, now_ms)?;
    let hours = state.quiet_hours(mail.organization?);
    let zone = &matter.showtime.details.zone;
    let left = hours.left(time::minute_of_day(now_ms, zone))?;
    let until_ms = time::minutes_on(now_ms, zone, left);
    // A show that began already waits for nobody's news of it.
    let comes_too_late = matter.moments.iter().any(|moment_ms| (now_ms..=until_ms).contains(moment_ms));
    (!comes_too_late).then_some(until_ms)
}

/// What a letter that can wait is about.
struct Matter {
    showtime: Arc<Showtime>,
    /// After these it is of no use, in ms.
    moments: Vec<u64>,
}

impl Matter {
    /// None if somebody waits for the letter.
    fn of(state: &State, letter: &Letter, now_ms: u64) -> Option<Self> {
        match letter {
            Letter::Link(..)
            | Letter::PasswordSet
            | Letter::AddressChanged
            | Letter::SecondFactorRemoved
            | Letter::PasskeyAdded
            | Letter::Tickets(_)
            | Letter::PaymentFailed(_)
            | Letter::PassedOn(..)
            | Letter::Trial(..)
            | Letter::Orders(_)
            | Letter::Report(_)
            | Letter::QueueLink(..)
            | Letter::Gift(_)
            | Letter::Invoice(..)
            | Letter::Transfer(_, transfers::Told::Awaited | transfers::Told::Short | transfers::Told::Returning)
            // Staff know what time it is.
            | Letter::Message(_) => None,
            Letter::Reservation(message) if message.told == reservations::Told::Kept => None,
            Letter::Reservation(message) => {
                let ends_at_ms = state.reservation(message.hold).and_then(|of| state.hold(of.hold)).map(|hold| hold.expires_at_ms);
                Self::showtime(state, message.showtime, ends_at_ms)
            }
            Letter::Reminder(notice) => Self::showtime(state, notice.showtime, None),
            Letter::Thanks(notice) => {
                Some(Self { showtime: state.showtime(notice.showtime)?.clone(), moments: Vec::new() })
            }
            Letter::Showtime(news) => {
                let from_ms = if let Turn::Moved(from_ms) = news.turn { Some(from_ms) } else { None };
                Self::showtime(state, news.showtime, from_ms)
            }
            // Who asked for a refund waits for it, and who is refunded because nothing takes place does not.
            Letter::Refund(order, _) | Letter::Repaid(order, _) => {
                Self::order(state, *order).filter(|of| of.showtime.details.state == ShowtimeState::Cancelled)
            }
            Letter::Void(order, _)
            | Letter::Reseated(order, _)
            | Letter::InvoiceDue(order, _)
            | Letter::Transfer(order, transfers::Told::DueSoon | transfers::Told::Ended) => Self::order(state, *order),
            Letter::Waitlist(entry, told) => {
                let entry = state.entry(*entry)?;
                let offer = if let EntryState::Offered(hold) = entry.state { state.hold(hold) } else { None };
                let end_ms = match told {
                    Told::Confirm | Told::Joined => return None,
                    // The time to book waits with it.
                    Told::Offered => entry.wishes.until_ms,
                    // It stands until a time that staff set, and by then somebody must have read of it.
                    Told::Invited | Told::Ending => Some(offer.map_or(now_ms, |hold| hold.expires_at_ms)),
                    Told::Lapsed => None,
                };
                let matter = Self::showtime(state, entry.showtime, end_ms)?;
                let sales_end_ms = matter.showtime.sales_end_ms();
                Some(Self { moments: [matter.moments, vec![sales_end_ms]].concat(), ..matter })
            }
            Letter::SaleOpens(showtime, _) => {
                let from_ms = state.showtime(*showtime)?.details.on_sale_from_ms;
                Self::showtime(state, *showtime, from_ms)
            }
        }
    }

    fn showtime(state: &State, id: ShowtimeId, or_ms: Option<u64>) -> Option<Self> {
        let showtime = state.showtime(id)?.clone();
        let moments = std::iter::once(showtime.details.starts_at_ms).chain(or_ms).collect();
        Some(Self { showtime, moments })
    }

    /// All that an order is for, where the first of it is.
    fn order(state: &State, id: OrderId) -> Option<Self> {
        let parts = &state.order(id)?.parts;
        let mut all = parts.iter().filter_map(|part| state.showtime(part.showtime));
        let showtime = all.next()?.clone();
        let moments = all.map(|other| other.details.starts_at_ms).chain([showtime.details.starts_at_ms]).collect();
        Some(Self { showtime, moments })
    }
}
