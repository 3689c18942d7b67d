//! Where an order stands for its buyer, and what they can do while it is unpaid.

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::ids::HoldId;
use booking::selling::inventory::PlaceState;
use booking::selling::orders::{Order, OrderPart, OrderState, OrderStatus};
use serde::Serialize;
use utoipa::ToSchema;

use crate::json::time::Time;
use crate::selling::packages;

/// Cancelling and holding again take a moment, for which the sale must last.
const MARGIN_MS: u64 = 15_000;

/// What to tell the buyer. While the order is `pending`: `starting` (the provider's page is not there yet), `unpaid`,
/// `declined` (the buyer can try again), `confirming` or `awaiting_transfer`. If it has ended unpaid: `timed_out`,
/// `transfer_missed`, `failed` or `cancelled`. With tickets to use: `booked`, `passed_on` (all of them) or
/// `exchange_unpaid`. `called_off` if all its showtimes were cancelled and it has not been refunded. The others say how
/// money went back; with `cancelled` and `partly_cancelled` none has.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = OrderStatus)]
pub(crate) enum OrderStatusJson {
    Starting,
    Unpaid,
    Declined,
    Confirming,
    AwaitingTransfer,
    TimedOut,
    TransferMissed,
    Failed,
    Cancelled,
    PartlyCancelled,
    CalledOff,
    Booked,
    PassedOn,
    ExchangeUnpaid,
    OnResale,
    Refunded,
    PartlyRefunded,
    RefundFailed,
    Credited,
    ReturnedToVoucher,
    Donated,
    SubscriptionCancelled,
}

impl OrderStatusJson {
    pub(crate) fn new(state: &State, order: &Order) -> Self {
        match state.order_status(order) {
            OrderStatus::Starting => Self::Starting,
            OrderStatus::Unpaid => Self::Unpaid,
            OrderStatus::Declined => Self::Declined,
            OrderStatus::Confirming => Self::Confirming,
            OrderStatus::AwaitingTransfer => Self::AwaitingTransfer,
            OrderStatus::TimedOut => Self::TimedOut,
            OrderStatus::TransferMissed => Self::TransferMissed,
            OrderStatus::Failed => Self::Failed,
            OrderStatus::Cancelled => Self::Cancelled,
            OrderStatus::PartlyCancelled => Self::PartlyCancelled,
            OrderStatus::CalledOff => Self::CalledOff,
            OrderStatus::Booked => Self::Booked,
            OrderStatus::PassedOn => Self::PassedOn,
            OrderStatus::ExchangeUnpaid => Self::ExchangeUnpaid,
            OrderStatus::OnResale => Self::OnResale,
            OrderStatus::Refunded => Self::Refunded,
            OrderStatus::PartlyRefunded => Self::PartlyRefunded,
            OrderStatus::RefundFailed => Self::RefundFailed,
            OrderStatus::Credited => Self::Credited,
            OrderStatus::ReturnedToVoucher => Self::ReturnedToVoucher,
            OrderStatus::Donated => Self::Donated,
            OrderStatus::SubscriptionCancelled => Self::SubscriptionCancelled,
        }
    }
}

/// `pay` at `payments[0].page` or as `transfer` says, `cancel`, or `rebook`: hold the same places again, after
/// cancelling the order if it is pending.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum OrderAction {
    Pay,
    Cancel,
    Rebook,
}

/// With `queue`, the buyer needs a turn. With `waitlist`, released places go to those who wait.
#[derive(Debug, Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum RebookingReason {
    Closed,
    Waitlist,
    SoldOut,
    Queue,
}

#[derive(Debug, Serialize, ToSchema)]
struct RebookingObstacle {
    #[schema(value_type = String)]
    hold: HoldId,
    reason: RebookingReason,
}

/// A waitlist offer that outlasts the order. Once the order has ended, its hold is active again.
#[derive(Debug, Serialize, ToSchema)]
struct StandingOffer {
    #[schema(value_type = String)]
    hold: HoldId,
    until: Time,
}

/// What the buyer of an unpaid order can do.
#[derive(Debug, Serialize, ToSchema)]
pub(super) struct NextSteps {
    actions: Vec<OrderAction>,
    /// The items that cannot simply be held again.
    obstacles: Vec<RebookingObstacle>,
    offers: Vec<StandingOffer>,
}

impl NextSteps {
    /// `None` if the order has been paid.
    pub(super) fn new(state: &State, order: &Order, now_ms: u64) -> Option<Self> {
        let mut actions = match order.state {
            OrderState::Paid | OrderState::PartlyRefunded | OrderState::Refunded => return None,
            OrderState::Pending if order.lapses_at_ms().is_none() => Vec::new(),
            OrderState::Pending if order.online().is_some_and(|online| online.page().is_none()) => {
                vec![OrderAction::Cancel]
            }
            OrderState::Pending => vec![OrderAction::Pay, OrderAction::Cancel],
            OrderState::Cancelled | OrderState::Failed => Vec::new(),
        };
        let is_being_paid = order.state == OrderState::Pending && actions.is_empty();
        actions.extend((!is_being_paid && !order.parts.is_empty()).then_some(OrderAction::Rebook));
        let (mut obstacles, mut offers) = (Vec::new(), Vec::new());
        for part in &order.parts {
            if let Some(until_ms) = state.offer_stands_until_ms(order, part, now_ms) {
                offers.push(StandingOffer { hold: part.hold, until: Time(until_ms) });
            } else if let Some(reason) = obstacle(state, order, part, now_ms) {
                obstacles.push(RebookingObstacle { hold: part.hold, reason });
            }
        }
        Some(Self { actions, obstacles, offers })
    }
}

fn obstacle(state: &State, order: &Order, part: &OrderPart, now_ms: u64) -> Option<RebookingReason> {
    let showtime = state.showtime(part.showtime)?;
    let seat = part.places.shares().find_map(|(_, share, _)| order.season_seat(share.season_ticket));
    // A subscriber's own seats are kept for them whatever happens to the order.
    if seat.is_some_and(|seat| seat.right.is_some()) {
        return None;
    }
    let is_closed = match seat {
        Some(seat) => {
            state.package(seat.package).is_none_or(|package| packages::view::is_closed(state, package, now_ms))
        }
        None => showtime.details.state != ShowtimeState::OnSale || showtime.sales_end_ms() < now_ms + MARGIN_MS,
    };
    let is_released = order.state != OrderState::Pending;
    if is_closed {
        Some(RebookingReason::Closed)
    } else if state.waiting(showtime.id) > 0 {
        Some(RebookingReason::Waitlist)
    } else if is_released && state.inventory(showtime.id)?.total().get(PlaceState::Free) == 0 {
        Some(RebookingReason::SoldOut)
    } else {
        (seat.is_none() && state.has_queue(showtime.id)).then_some(RebookingReason::Queue)
    }
}
