//! A hold as the API shows it.

use booking::ids::{HoldId, OrderId, SchemeId, ShowtimeId};
use booking::selling::best_available;
use booking::selling::holds::{Hold, HoldState};
use booking::selling::orders::lines;
use documents::receipt::Receipt;
use documents::showtime_view::ShowtimeView;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::json::money::MoneyJson;
use crate::json::places::{self, AreaJson, ReceiptJson, SeatJson};
use crate::json::time::Time;
use crate::selling::orders::lines::LineJson;
use crate::selling::orders::status::OrderStatusJson;
use crate::selling::packages::holds::{HeldPackage, HeldPackageJson};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = HoldState)]
pub(super) enum StateJson {
    Active,
    Expired,
    Released,
    Confirmed,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Hold)]
pub(crate) struct HoldJson<'a> {
    #[schema(value_type = String)]
    id: HoldId,
    /// Gives access to the hold and the order created from it. Only returned when the hold is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    state: StateJson,
    /// Whether all seats are adjacent.
    #[serde(skip_serializing_if = "Option::is_none")]
    together: Option<bool>,
    /// Number of rows the seats are in.
    #[serde(skip_serializing_if = "Option::is_none")]
    rows: Option<usize>,
    places: Vec<SeatJson<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    areas: Vec<AreaJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    voucher: Option<&'a str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    extras: Vec<LineJson>,
    /// The scheme whose membership has to be ordered with this hold. Its price is not in `total`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    joining: Option<SchemeId>,
    receipt: ReceiptJson,
    /// Final price of an order from this hold, including all fees and taxes.
    total: MoneyJson,
    expires_at: Time,
    /// Cluster time, to compare with `expires_at`.
    #[serde(skip_serializing_if = "Option::is_none")]
    now: Option<Time>,
    /// Those that can be had now, unless the hold has lasted as long as it can. Read the hold again shortly before it
    /// expires: another may be possible by then.
    pub(super) extensions_left: u8,
    /// The order created from this hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    order: Option<OrderId>,
    /// That order's status. Only returned when you get the hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) order_status: Option<OrderStatusJson>,
    /// For the hold of a package. `receipt` and `total` are then for all dates, and the places are those of the first.
    #[serde(skip_serializing_if = "Option::is_none")]
    package: Option<Box<HeldPackageJson>>,
}

impl HoldJson<'_> {
    /// Adds the other dates, if the hold is of a package. The caller must not hold the cluster's state.
    pub(crate) fn with_package(self, app: &App, hold: &Hold) -> Self {
        match hold.package.as_ref().and_then(|_| HeldPackage::of(&app.cluster.state(), hold)) {
            Some(HeldPackage { json, receipt, total }) => Self { package: Some(json.into()), receipt, total, ..self },
            None => self,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReleasedHold)]
pub(crate) struct ReleasedJson {
    #[schema(value_type = String)]
    pub(super) id: HoldId,
    pub(super) state: StateJson,
}

pub(super) fn state_of(hold: &Hold, now_ms: Option<u64>) -> (StateJson, Option<OrderId>) {
    match hold.state {
        // The hold is past its deadline, but no command has marked it as expired yet.
        HoldState::Active if now_ms.is_some_and(|now| hold.expires_at_ms <= now) => (StateJson::Expired, None),
        HoldState::Active => (StateJson::Active, None),
        HoldState::Expired => (StateJson::Expired, None),
        HoldState::Released => (StateJson::Released, None),
        HoldState::Confirmed(order) => (StateJson::Confirmed, Some(order)),
    }
}

/// The `now` to report with a hold. Only the log's time decides whether a hold has expired: this node's estimate of
/// cluster time may be ahead of the next entry's timestamp, so a hold reported as expired could still be sold. The
/// estimate only determines how much time an active hold has left.
pub(super) fn display_time_ms(app: &App, log_time_ms: u64, hold: &Hold) -> u64 {
    if log_time_ms < hold.expires_at_ms {
        app.now_ms().clamp(log_time_ms, hold.expires_at_ms - 1)
    } else {
        log_time_ms.max(app.now_ms())
    }
}

pub(crate) fn hold_json<'a>(
    showtime_view: &'a ShowtimeView,
    hold: &Hold,
    now_ms: Option<u64>,
    token: Option<String>,
) -> HoldJson<'a> {
    let (state, order) = state_of(hold, now_ms);
    let seats: Vec<u32> = hold.places.seats.iter().map(|seat| seat.seat).collect();
    let quality = (!seats.is_empty()).then(|| best_available::quality(&showtime_view.plan, &seats));
    let choices_at_ms = (state == StateJson::Active && hold.package.is_none()).then_some(hold.placed_at_ms);
    HoldJson {
        id: hold.id,
        token,
        showtime: hold.showtime,
        state,
        together: quality.map(|(together, _)| together),
        rows: quality.map(|(_, rows)| rows),
        places: places::seats(showtime_view, &hold.places, choices_at_ms),
        areas: places::areas(showtime_view, &hold.places, choices_at_ms),
        voucher: showtime_view.voucher(),
        extras: LineJson::all(hold.extras(), hold.places.currency),
        joining: hold.beneficiary().joining,
        receipt: Receipt::for_places(showtime_view, &hold.places).with_lines(hold.extras()).into(),
        total: MoneyJson::new(hold.places.total() + lines::total(hold.extras()), hold.places.currency),
        expires_at: Time(hold.expires_at_ms),
        now: now_ms.map(Time),
        extensions_left: hold.granted_extensions(&showtime_view.showtime.details),
        order,
        order_status: None,
        package: None,
    }
}
