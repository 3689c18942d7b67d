//! Lets the holder of a ticket read its showtime, event, venue and package, also while those are not public.
//!
//! The token of an order, a ticket or a hold does not say which one it opens, so the request names that in `X-Booking`.

use booking::State;
use booking::catalogue::Showtime;
use booking::ids::{EventId, HoldId, OrderId, PackageId, ShowtimeId, TicketId, VenueId};
use utoipa::IntoParams;

use crate::app::App;
use crate::http::read_request::ReadRequest;

#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "it only describes the header in the OpenAPI document")]
pub(crate) struct BookingHeader {
    /// The ID of your order or hold, or of a ticket that was passed on to you. With its token, or while you are signed
    /// in, you can read what it is for even if that is not public.
    #[param(rename = "X-Booking", nullable = false)]
    booking: Option<String>,
}

/// What the caller has booked with the order, ticket or hold that the request names.
#[derive(Default)]
pub(crate) struct Booked<'a> {
    showtimes: Vec<&'a Showtime>,
    packages: Vec<PackageId>,
}

impl<'a> Booked<'a> {
    /// Empty unless the caller is the buyer or a ticket's holder in the named order, or has the named hold's token.
    pub(crate) fn new(app: &App, state: &'a State, request: &ReadRequest) -> Self {
        let named = request.headers.get("x-booking").and_then(|value| value.to_str().ok());
        named.and_then(|named| Self::find(app, state, request, named)).unwrap_or_default()
    }

    fn find(app: &App, state: &'a State, request: &ReadRequest, named: &str) -> Option<Self> {
        let caller = &request.caller;
        let with_ids = |ids: Vec<ShowtimeId>, packages| {
            let showtimes = ids.into_iter().filter_map(|id| Some(&**state.showtime(id)?)).collect();
            Self { showtimes, packages }
        };
        if let Ok(id) = named.parse::<HoldId>() {
            let hold = state.hold(id).filter(|_| caller.has_hold_token(app, id))?;
            return Some(with_ids(vec![hold.showtime], hold.package.iter().map(|held| held.package).collect()));
        }
        let order = match named.parse::<TicketId>() {
            Ok(ticket) => state.order_of_ticket(ticket)?,
            Err(_) => state.paid_order(named.parse::<OrderId>().ok()?)?,
        };
        if caller.is_buyer_of(app, order) {
            let packages = order.season_seats().iter().map(|seat| seat.package);
            return Some(with_ids(order.each_showtime().collect(), packages.collect()));
        }
        // A holder's token also opens the tickets for which theirs was exchanged.
        let held = order.tickets.iter().filter(|ticket| caller.has_ticket(app, order, ticket));
        let showtimes = held.filter_map(|ticket| Some(order.part_of(ticket)?.showtime));
        Some(with_ids(showtimes.collect(), Vec::new()))
    }

    pub(crate) fn has_showtime(&self, id: ShowtimeId) -> bool {
        self.showtimes.iter().any(|showtime| showtime.id == id)
    }

    pub(crate) fn has_event(&self, id: EventId) -> bool {
        self.showtimes.iter().any(|showtime| showtime.event == id)
    }

    pub(crate) fn has_venue(&self, state: &State, id: VenueId) -> bool {
        self.showtimes.iter().filter_map(|showtime| state.plan(showtime.details.plan)).any(|plan| plan.venue == id)
    }

    pub(crate) fn has_package(&self, id: PackageId) -> bool {
        self.packages.contains(&id)
    }
}
