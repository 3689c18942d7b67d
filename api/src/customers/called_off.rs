//! A customer's bookings for showtimes that are cancelled or postponed. Visits leave cancelled ones out, and a caller's
//! page must not say that nothing is booked while a choice is open.

use booking::State;
use booking::catalogue::{Showtime, ShowtimeState};
use booking::ids::{CustomerId, OrderId, ShowtimeId};
use booking::selling::orders::{BookingReference, Order};
use serde::Serialize;
use utoipa::ToSchema;

use crate::json::time::Time;
use crate::selling::front_of_house::calls::OutcomeCountJson;

const CALLED_OFF_MAX: usize = 100;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CalledOffBooking)]
pub(super) struct CalledOffJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    title: String,
    starts_at: Time,
    zone: String,
    /// Otherwise it was cancelled.
    postponed: bool,
    called_off_at: Time,
    /// Absent for a reservation, which ended with the cancellation.
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    #[schema(value_type = Option<String>)]
    booking_reference: Option<BookingReference>,
    places: u32,
    outcomes: Vec<OutcomeCountJson>,
    /// Present while buyers can choose what becomes of their tickets.
    choose_until: Option<Time>,
}

impl CalledOffJson {
    fn new(state: &State, showtime: &Showtime, at_ms: u64, places: u32) -> Self {
        Self {
            showtime: showtime.id,
            title: state.event(showtime.event).map_or_default(|event| event.details.title.to_string()),
            starts_at: Time(showtime.details.starts_at_ms),
            zone: showtime.details.zone.to_string(),
            postponed: false,
            called_off_at: Time(at_ms),
            order: None,
            booking_reference: None,
            places,
            outcomes: Vec::new(),
            choose_until: None,
        }
    }

    fn of_order(state: &State, order: &Order, id: ShowtimeId, now_ms: u64) -> Option<Self> {
        let showtime = state.showtime(id).filter(|showtime| showtime.is_called_off())?;
        let outcomes = Some(state.outcomes(showtime, order)).filter(|outcomes| !outcomes.is_empty())?;
        Some(Self {
            postponed: showtime.details.state == ShowtimeState::Postponed,
            order: Some(order.id),
            booking_reference: Some(order.booking_reference()),
            outcomes: OutcomeCountJson::sum([&outcomes]),
            choose_until: showtime.open_choice(now_ms).map(|choice| Time(choice.until_ms)),
            ..Self::new(state, showtime, showtime.schedule_changed_at_ms()?, outcomes.values().sum())
        })
    }

    /// Latest first.
    pub(super) fn of_customer(state: &State, id: CustomerId, now_ms: u64) -> Vec<Self> {
        let ordered = state.orders_of_customer(id).flat_map(|order| {
            order.showtimes().into_iter().filter_map(move |showtime| Self::of_order(state, order, showtime, now_ms))
        });
        let reserved = state.cancelled_reservations_of(id).filter_map(|(showtime, _, reservation)| {
            Some(Self::new(state, state.showtime(showtime)?, reservation.cancelled_at_ms, reservation.places))
        });
        let mut all: Vec<Self> = ordered.chain(reserved).collect();
        all.sort_by_key(|one| std::cmp::Reverse(one.called_off_at.0));
        all.truncate(CALLED_OFF_MAX);
        all
    }
}
