//! The evenings of a season ticket as JSON: what has become of each, and whether the card admits.

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::ids::{EventId, ShowtimeId, TicketId};
use booking::selling::orders::{Order, Ticket};
use booking::selling::packages::{Evening, SeasonSeat};
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use crate::json::money::MoneyJson;
use crate::json::time::Time;
use crate::selling::tickets::HolderJson;

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = EveningStatus)]
enum StatusJson {
    Upcoming,
    Used,
    Past,
    PassedOn,
    Returned,
    Resold,
    Refunded,
    Cancelled,
    Postponed,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ExchangedFrom)]
struct OriginJson<'a> {
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    title: &'a str,
    starts_at: Time,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Evening)]
pub(super) struct EveningJson<'a> {
    /// After an exchange, the new one.
    #[schema(value_type = String)]
    ticket: TicketId,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    #[schema(value_type = String)]
    event: EventId,
    title: &'a str,
    starts_at: Time,
    zone: &'a str,
    venue_name: String,
    label: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    attributes: Vec<&'static str>,
    status: StatusJson,
    /// Whether the place is not the season ticket's own.
    other_seat: bool,
    /// The date that was sold, if the evening has been exchanged.
    #[serde(skip_serializing_if = "Option::is_none")]
    exchanged_from: Option<OriginJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    holder: Option<HolderJson<'a>>,
    /// The date's share, and what an exchange has added for a dearer seat.
    paid: MoneyJson,
    card_admits: bool,
}

fn status(order: &Order, ticket: &Ticket, view: &ShowtimeView, now_ms: u64) -> StatusJson {
    match view.showtime.details.state {
        _ if order.was_resold(ticket) => StatusJson::Resold,
        ShowtimeState::Cancelled => StatusJson::Cancelled,
        _ if ticket.resale.is_some() => StatusJson::Returned,
        _ if !ticket.is_valid() => StatusJson::Refunded,
        _ if ticket.holder.is_some() => StatusJson::PassedOn,
        ShowtimeState::Postponed => StatusJson::Postponed,
        _ if ticket.admission.is_some() => StatusJson::Used,
        _ if view.showtime.shown_until_ms() <= now_ms => StatusJson::Past,
        ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => StatusJson::Upcoming,
    }
}

/// Earliest first.
pub(super) fn all<'a>(
    state: &State,
    order: &'a Order,
    views: &'a [ShowtimeView],
    seat: &SeasonSeat,
    now_ms: u64,
) -> Vec<EveningJson<'a>> {
    let view_of = |ticket: &Ticket| views.get(usize::from(ticket.part));
    let json = |Evening { first, current }: Evening<'a>| {
        let (view, sold) = (view_of(current)?, view_of(first)?);
        let origin = OriginJson {
            showtime: sold.showtime.id,
            title: sold.title(),
            starts_at: Time(sold.showtime.details.starts_at_ms),
        };
        let is_cards = order.card_ticket_at(seat.id, view.showtime.id).is_some_and(|one| one.id == current.id);
        Some(EveningJson {
            ticket: current.id,
            showtime: view.showtime.id,
            event: view.showtime.event,
            title: view.title(),
            starts_at: Time(view.showtime.details.starts_at_ms),
            zone: &view.showtime.details.zone,
            venue_name: state.venue(view.plan.venue).map_or_default(|venue| venue.details.name.to_string()),
            label: view.label(current.place),
            attributes: view.attribute_names(current.place),
            status: status(order, current, view, now_ms),
            other_seat: !seat.is_at(&view.plan, current.place),
            exchanged_from: (first.id != current.id).then_some(origin),
            holder: current.holder.as_deref().map(HolderJson::new),
            paid: MoneyJson::new(current.line(order)?.unit_total(), order.total.currency),
            card_admits: is_cards
                && current.is_with_subscriber()
                && view.showtime.details.state != ShowtimeState::Cancelled,
        })
    };
    let mut evenings: Vec<_> = order.evenings(seat.id).filter_map(json).collect();
    evenings.sort_by_key(|evening| evening.starts_at.0);
    evenings
}
