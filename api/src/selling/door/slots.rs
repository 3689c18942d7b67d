//! A door for timed entry serves all slots that its event has in its venue on one day. Slots that run on past
//! midnight belong to that evening. A scan is recorded for the ticket's own slot.

use std::collections::BTreeSet;
use std::sync::Arc;

use booking::State;
use booking::catalogue::Showtime;
use booking::command::ScanTicket;
use booking::ids::{ShowtimeId, TicketId};
use booking::limits::DAY_MS;
use booking::messages::mailings::takes_place;
use booking::selling::door::Direction;
use documents::time::timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde::Deserialize;
use utoipa::ToSchema;

/// How long before its slot a ticket is admitted without a question.
const EARLY_MS: u64 = 15 * 60_000;
/// A slot without an end is taken to last this long.
const USUAL_LENGTH_MS: u64 = 3_600_000;
/// A longer pause between two slots ends an evening.
const PAUSE_MAX_MS: u64 = 2 * 3_600_000;
/// Where slots run round the clock, an evening ends at this hour.
const MORNING_HOUR: i8 = 6;

/// Makes a door serve all showtimes of the event on the same day, including those that run on past midnight. With
/// `current`, a first entry more than 15 minutes before the ticket's slot is `too_early`, and one after its end
/// `too_late`, unless the slot was on sale in the last 15 minutes. `day` admits at any time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Slots {
    Current,
    Day,
}

/// The showtimes that the door of this one serves.
pub(super) fn served<'a>(state: &'a State, id: ShowtimeId, slots: Option<Slots>) -> BTreeSet<ShowtimeId> {
    let Some(door) = state.showtime(id).filter(|_| slots.is_some()) else { return [id].into() };
    let zone = TimeZone::get(&door.details.zone).unwrap_or(TimeZone::UTC);
    let venue = |plan| state.plan(plan).map(|plan| plan.venue);
    let around_ms = door.details.starts_at_ms;
    let nearby = state
        .showtimes_of_by_start(
            door.event,
            (around_ms.saturating_sub(2 * DAY_MS), ShowtimeId(0)),
            around_ms + 2 * DAY_MS,
        )
        .filter(|slot| venue(slot.details.plan) == venue(door.details.plan));
    let mut previous: Option<(u64, Date)> = None;
    let with_day = |slot: &'a Arc<Showtime>| {
        let (at_ms, local) =
            (slot.details.starts_at_ms, timestamp(slot.details.starts_at_ms).to_zoned_datetime(zone.clone()));
        let evening = previous.filter(|(last_ms, _)| at_ms - last_ms <= PAUSE_MAX_MS && local.hour() < MORNING_HOUR);
        let day = evening.map_or_else(|| local.date(), |(_, day)| day);
        previous = Some((at_ms, day));
        (slot, day)
    };
    let days: Vec<_> = nearby.map(with_day).collect();
    let own_day = days.iter().find(|(slot, _)| slot.id == id).map(|(_, day)| *day);
    let same_day = days.iter().filter(|(_, day)| Some(*day) == own_day).map(|(slot, _)| slot);
    same_day.filter(|slot| takes_place(slot, slot.details.starts_at_ms)).map(|slot| slot.id).collect()
}

pub(super) fn showtime_of(state: &State, ticket: TicketId) -> Option<ShowtimeId> {
    let order = state.order_of_ticket(ticket)?;
    Some(order.parts.get(usize::from(order.ticket(ticket)?.part))?.showtime)
}

/// The verdict for a ticket that would be admitted for the first time, but outside its slot.
pub(super) fn out_of_time(state: &State, scan: &ScanTicket, now_ms: u64) -> Option<&'static str> {
    let ticket = state.order_of_ticket(scan.ticket)?.ticket(scan.ticket)?;
    let is_good = ticket.is_valid() && ticket.generation == scan.generation;
    let is_first_entry = scan.direction == Direction::In && ticket.admission.is_none();
    let id = showtime_of(state, scan.ticket).filter(|id| *id == scan.showtime && is_good && is_first_entry)?;
    let slot = &state.showtime(id)?.details;
    if now_ms + EARLY_MS < slot.starts_at_ms {
        return Some("too_early");
    }
    let end_ms = slot.ends_at_ms.unwrap_or(slot.starts_at_ms + USUAL_LENGTH_MS);
    // Whoever buys at the last moment after the start still has to reach the door.
    let late_sale_ms = slot.on_sale_until_ms.filter(|until_ms| *until_ms > slot.starts_at_ms);
    (now_ms >= late_sale_ms.map_or(end_ms, |until_ms| end_ms.max(until_ms + EARLY_MS))).then_some("too_late")
}
