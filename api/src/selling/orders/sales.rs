//! `GET /api/v1/sales`: orders, tickets and takings for each day of a period.

use std::collections::BTreeMap;
use std::ops::Range;

use axum::extract::State as AxumState;
use booking::State;
use booking::finance::money::Currency;
use booking::ids::{EventId, OrganizationId, ShowtimeId, time_of};
use booking::selling::orders::{Order, order_ids_around, order_ids_minted};
use jiff::ToSpan as _;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::finance::books::accounting::zone_or_own;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::money::MoneyJson;
use crate::json::time::{date_in_query, zone_in_query};

/// The longest period that can be requested: about three years.
const DAYS_MAX: usize = 1_100;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SalesQuery {
    from: String,
    until: String,
    time_zone: Option<String>,
    event: Option<EventId>,
    showtime: Option<ShowtimeId>,
    consistency: Option<Consistency>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = Sales)]
struct SalesJson {
    time_zone: String,
    days: Vec<DayJson>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = SalesDay)]
struct DayJson {
    #[schema(format = Date)]
    day: String,
    orders: usize,
    tickets: usize,
    /// One amount for each currency, including fees and taxes.
    takings: Vec<MoneyJson>,
}

struct Day {
    date: Date,
    /// The day's start and end in Unix ms. A day has 23 or 25 hours when the clocks change.
    span_ms: Range<i64>,
    orders: usize,
    tickets: usize,
    takings: BTreeMap<Currency, i64>,
}

impl SalesQuery {
    /// The days of the period, with all counts at zero.
    fn days(&self, zone: &str) -> Result<Vec<Day>, Problem> {
        let (from, until) = (date_in_query("from", &self.from)?, date_in_query("until", &self.until)?);
        let zone = zone_in_query(zone)?;
        let start_ms = |date: Date| Some(date.to_zoned_datetime(zone.clone()).ok()?.timestamp().as_millisecond());
        let day = |date: Date| {
            let span_ms = start_ms(date)?..start_ms(date.tomorrow().ok()?)?;
            Some(Day { date, span_ms, orders: 0, tickets: 0, takings: BTreeMap::new() })
        };
        let dates = from.series(1.day()).take_while(|date| *date <= until);
        let days: Vec<Day> = dates.take(DAYS_MAX + 1).map_while(day).collect();
        if days.is_empty() || days.len() > DAYS_MAX {
            return Err(Kind::RuleViolated.detail(format!("the period must have 1 to {DAYS_MAX} days")));
        }
        Ok(days)
    }

    fn matches(&self, state: &State, id: ShowtimeId) -> bool {
        self.showtime.is_none_or(|wanted| wanted == id)
            && self.event.is_none_or(|wanted| state.showtime(id).is_some_and(|showtime| showtime.event == wanted))
    }

    fn count(&self, state: &State, order: &Order, days: &mut [Day]) {
        let at_ms = order.placed_at_ms.cast_signed();
        let nth = days.partition_point(|day| day.span_ms.end <= at_ms);
        let Some(day) = days.get_mut(nth).filter(|day| day.span_ms.contains(&at_ms)) else { return };
        let mut parts = order.sold().filter(|sold| self.matches(state, sold.showtime)).peekable();
        day.orders += usize::from(parts.peek().is_some());
        for sold in parts {
            day.tickets += sold.tickets;
            *day.takings.entry(order.total.currency).or_default() += sold.paid;
        }
    }

    fn count_all(&self, state: &State, organization: OrganizationId, placed_ms: &Range<u64>, days: &mut [Day]) {
        let ids = order_ids_around(placed_ms);
        let misdated = state.misdated_orders(organization).filter(|id| !ids.contains(id));
        misdated.filter_map(|id| state.order(id)).for_each(|order| self.count(state, order, days));
        let mut copy = state.clone();
        for step in state.scan_steps(organization, time_of(ids.start().0)..time_of(ids.end().0) + 1) {
            copy.orders_of(organization, order_ids_minted(&step)).for_each(|order| self.count(&copy, order, days));
            copy.trim_archive_cache();
        }
    }
}

impl Day {
    fn view(self) -> DayJson {
        let takings = self.takings.into_iter().map(|(currency, amount)| MoneyJson::new(amount, currency)).collect();
        DayJson { day: self.date.to_string(), orders: self.orders, tickets: self.tickets, takings }
    }
}

#[utoipa::path(get, path = "/api/v1/sales", tag = "Holds and orders", summary = "Get sales by day",
    description = "Counts valid tickets on the day they were ordered, for up to 1,100 days.",
    params(("from" = String, Query, format = Date, description = "First day", example = "2026-12-01"),
        ("until" = String, Query, format = Date, description = "Last day", example = "2026-12-31"),
        ("time_zone" = Option<String>, Query, description = "IANA name; by default the house's"),
        ("event" = Option<String>, Query, description = "Only of this event"),
        ("showtime" = Option<String>, Query, description = "Only of this showtime")),
    responses((status = 200, description = "Every day of the period", body = SalesJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let query: SalesQuery = request.query()?;
    app.read(query.consistency.unwrap_or(Consistency::Local)).await?;
    let time_zone = zone_or_own(&app.cluster.state(), organization, query.time_zone.as_deref());
    let mut days = query.days(&time_zone)?;
    let span = days.first().zip(days.last()).map(|(first, last)| [first.span_ms.start, last.span_ms.end]);
    let [from_ms, until_ms] = span.unwrap_or_default().map(|at_ms| at_ms.max(0).cast_unsigned());
    let copy = app.cluster.detach();
    let index = copy.index();
    let count = move || {
        query.count_all(copy.state(), organization, &(from_ms..until_ms), &mut days);
        SalesJson { time_zone, days: days.into_iter().map(Day::view).collect() }
    };
    let sales = app.finance.report_pool.run(count).await?;
    Ok(ApiResponse::ok(&sales)?.at_index(index).with_body_etag())
}
