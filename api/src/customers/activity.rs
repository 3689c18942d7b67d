//! A customer's visits, usual seats and money as JSON.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use booking::catalogue::{Showtime, ShowtimeState};
use booking::customers::activity::{UsualSeats, Visit};
use booking::ids::{CustomerId, EventId, HoldId, OrderId, ShowtimeId};
use booking::selling::orders::{BookingReference, Order, TicketPlace};
use booking::{State, limits};
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use super::credit::{self, CreditJson};
use crate::json::money::MoneyJson;
use crate::json::time::Time;

const OFFERS_MAX: usize = 50;
const YEAR_MS: u64 = 365 * limits::DAY_MS;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerShowtime)]
struct ShowtimeJson {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    title: String,
    starts_at: Time,
    zone: String,
    postponed: bool,
}

impl ShowtimeJson {
    fn new(view: &ShowtimeView) -> Self {
        let Showtime { id, event, ref details, .. } = *view.showtime;
        let (title, zone) = (view.title().to_owned(), details.zone.to_string());
        let postponed = details.state == ShowtimeState::Postponed;
        Self { showtime: id, event, title, starts_at: Time(details.starts_at_ms), zone, postponed }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Visit)]
pub(super) struct VisitJson {
    #[serde(flatten)]
    showtime: ShowtimeJson,
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    #[schema(value_type = Option<String>)]
    booking_reference: Option<BookingReference>,
    /// The hold, if the places are only reserved.
    #[schema(value_type = Option<String>)]
    reservation: Option<HoldId>,
    /// When the places are released unless they are paid for.
    held_until: Option<Time>,
    /// The label of each place.
    places: Vec<String>,
    /// Whether a ticket was scanned. Also true after a showtime at which no ticket was scanned at all.
    came: bool,
}

impl VisitJson {
    pub(super) fn new(state: &State, visit: &Visit<'_>) -> Option<Self> {
        let view = ShowtimeView::current(state, visit.showtime.id)?;
        let reserved_until_ms = visit.reservation.and_then(|id| Some(state.hold(id)?.expires_at_ms));
        Some(Self {
            showtime: ShowtimeJson::new(&view),
            order: visit.order.map(|order| order.id),
            booking_reference: visit.order.map(Order::booking_reference),
            reservation: visit.reservation,
            held_until: reserved_until_ms.or_else(|| visit.order?.lapses_at_ms()).map(Time),
            places: visit.places.iter().map(|place| view.label(*place)).collect(),
            came: visit.came,
        })
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UsualSeatsOffer)]
struct OfferJson {
    #[serde(flatten)]
    showtime: ShowtimeJson,
    /// Whether all the seats are free.
    available: bool,
}

/// The seats that the customer has had most often, or else last.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = UsualSeats)]
pub(super) struct UsualSeatsJson {
    /// The IDs of the seats.
    places: Vec<String>,
    labels: Vec<String>,
    times: usize,
    /// The ticket type that each seat was last bought with, by its ID.
    ticket_types: BTreeMap<String, String>,
    /// The next 50 showtimes on sale that have these seats, and that the customer has not booked.
    offers: Vec<OfferJson>,
}

/// The id and ticket type of each seat that was bought for this visit.
fn ticket_types(state: &State, visit: &Visit<'_>) -> Option<Vec<(String, String)>> {
    let order = visit.order?;
    let typed = order.tickets.iter().filter(|ticket| ticket.is_valid()).filter_map(|ticket| {
        let part = order.parts.get(usize::from(ticket.part)).filter(|part| part.showtime == visit.showtime.id)?;
        let (view, line) = (ShowtimeView::for_places(state, part.showtime, &part.places)?, ticket.line(order)?);
        let TicketPlace::Seat(seat) = ticket.place else { return None };
        Some((view.seat(seat).to_owned(), view.ticket_type(line.tier, line.ticket_type)?.to_owned()))
    });
    Some(typed.collect())
}

impl UsualSeatsJson {
    pub(super) fn new(state: &State, visits: &[Visit<'_>], now_ms: u64) -> Option<Self> {
        let UsualSeats { venue, seat_ids, times, latest } = state.usual_seats(visits)?;
        let booked: BTreeSet<_> = visits.iter().map(|visit| visit.showtime.id).collect();
        let offer = |showtime: &Arc<Showtime>| {
            let inventory = state.inventory(showtime.id).filter(|inventory| inventory.plan().venue == venue)?;
            let seats: Vec<u32> = seat_ids.iter().map(|id| inventory.plan().seat_number(id)).collect::<Option<_>>()?;
            let available = seats.iter().all(|seat| inventory.is_free(*seat));
            Some(OfferJson { showtime: ShowtimeJson::new(&ShowtimeView::current(state, showtime.id)?), available })
        };
        let coming = state.showtimes_by_start(Some(latest.showtime.organization), (now_ms, ShowtimeId(0)), u64::MAX);
        let on_sale = coming.filter(|one| state.is_on_sale(one, now_ms));
        let offers = on_sale.filter(|one| !booked.contains(&one.id)).filter_map(offer).take(OFFERS_MAX).collect();
        let plan = state.plan(latest.showtime.details.plan)?;
        let seats: BTreeMap<_, _> = seat_ids.iter().filter_map(|id| Some((plan.seat_number(id)?, *id))).collect();
        let (labels, places) = seats.into_iter().map(|(seat, id)| (plan.label(seat), id.to_owned())).unzip();
        let bought = visits.iter().filter_map(|visit| ticket_types(state, visit)).flatten();
        let ticket_types = bought.filter(|(id, _)| seat_ids.contains(id.as_str())).collect();
        Some(Self { places, labels, times, ticket_types, offers })
    }
}

/// The positive sums, one for each currency.
pub(crate) fn sums(amounts: impl Iterator<Item = MoneyJson>) -> Vec<MoneyJson> {
    let mut sums = BTreeMap::new();
    for money in amounts {
        *sums.entry(money.currency).or_insert(0) += money.amount;
    }
    sums.into_iter().filter(|(_, sum)| *sum > 0).map(|(currency, sum)| MoneyJson::new(sum, currency)).collect()
}

/// How many showtimes the customer came to, and the last of them.
pub(super) fn attended<'a>(visits: &[Visit<'a>]) -> (usize, Option<&'a Showtime>) {
    let mut showtimes: Vec<&Showtime> = visits.iter().filter(|visit| visit.came).map(|visit| visit.showtime).collect();
    showtimes.dedup_by_key(|showtime| showtime.id);
    (showtimes.len(), showtimes.pop())
}

/// Amounts are listed for each currency, unless they are zero.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerTotals)]
pub(super) struct TotalsJson {
    orders: usize,
    /// The showtimes that the customer came to.
    visits: usize,
    last_visit_at: Option<Time>,
    /// On orders of the last twelve months, less refunds and without donations. A gift voucher counts when it is spent.
    spent: Vec<MoneyJson>,
    /// Ever, less refunds and chargebacks; absent if nothing.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    donated: Vec<MoneyJson>,
    /// Unpaid invoices, awaited bank transfers, and chargebacks that have not been written off.
    pub(super) unpaid: Vec<MoneyJson>,
    /// Refunds that have not reached the customer yet, and transfers that are to be sent back.
    pub(super) owed: Vec<MoneyJson>,
    pub(super) credit: Vec<MoneyJson>,
    /// Credit that cannot be spent while a payment is disputed.
    credit_withheld: Vec<MoneyJson>,
}

impl TotalsJson {
    pub(super) fn new(
        state: &State,
        id: CustomerId,
        orders: &[&Arc<Order>],
        visits: &[Visit<'_>],
        now_ms: u64,
    ) -> Self {
        let sum = |amount: &dyn Fn(&Order) -> i64| {
            sums(orders.iter().map(|order| MoneyJson::new(amount(order), order.total.currency)))
        };
        let (visits, last) = attended(visits);
        Self {
            orders: orders.len(),
            visits,
            last_visit_at: last.map(|showtime| Time(showtime.details.starts_at_ms)),
            spent: sum(&|order| {
                if now_ms < order.placed_at_ms + YEAR_MS { order.kept_takings() } else { 0 }
            }),
            donated: sum(&|order| state.donated(order).into_iter().map(|(_, amount)| amount).sum()),
            unpaid: sum(&|order| state.debts(order).by_buyer),
            owed: sum(&|order| state.debts(order).to_buyer),
            credit: sums(CreditJson::of_customer(state, id).into_iter().map(|credit| credit.balance)),
            credit_withheld: sums(credit::withheld_of_customer(state, id)),
        }
    }
}
