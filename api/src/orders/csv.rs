//! `GET /api/v1/orders.csv`: all orders that a search finds, as CSV, written while they are read. The lines here are
//! for programs and never change; those for people are in `sheet`. Deliberately not here: accounts (see `books`).

use std::convert::Infallible;
use std::sync::Arc;

use axum::body::Body;
use axum::extract::State as Shared;
use axum::http::{HeaderValue, header};
use axum::response::Response;
use booking::ids::{OrderId, OrganizationId};
use booking::orders::{Order, Payment};
use futures_util::{StreamExt, stream};
use utoipa::IntoParams;
use utoipa::openapi::RefOr;
use utoipa::openapi::path::{Parameter, ParameterIn};

use super::answers;
use super::search::{Found, Wanted};
use super::sheet::Sheet;
use super::view::{houses, state_name};
use crate::app::App;
use crate::books::names::paid_by;
use crate::edge::LOG_INDEX;
use crate::lists::ListQuery;
use crate::merchants::method::STRIPE;
use crate::places::House;
use crate::problem::Problem;
use crate::reading::{Consistency, Reading, fresh};
use crate::time::Time;

/// Orders that are looked for at a time.
const ORDERS_AT_ONCE: usize = 250;
/// A piece of the file ends with the order that makes it this long.
const PIECE_BYTES: usize = 32 * 1024;
const COLUMNS: &str = "order,placed_at,state,name,email,phone,language,payment,currency,total_minor,refunded_minor,tickets,\
    valid_tickets,showtimes,answers,note\r\n";

/// A cell that no spreadsheet takes for a formula: what begins like one is led by an apostrophe.
pub fn cell(line: &mut String, text: &str) {
    let formula = text.trim_start().starts_with(['=', '+', '-', '@']) || text.starts_with(['\t', '\r', '\n']);
    let quoted = formula || text.contains([',', '"', '\r', '\n', ';']) || text.starts_with(' ') || text.ends_with(' ');
    if !quoted {
        line.push_str(text);
        return;
    }
    line.push('"');
    if formula {
        line.push('\'');
    }
    line.push_str(&text.replace('"', "\"\""));
    line.push('"');
}

/// A line of these cells.
pub(crate) fn cells(texts: &[&str]) -> String {
    let mut line = String::new();
    for text in texts {
        cell(&mut line, text);
        line.push(',');
    }
    line.pop();
    line.push_str("\r\n");
    line
}

/// `houses` name the places that answers are for: of an order with answers only.
fn line(order: &Order, houses: &[House], method: &str) -> String {
    let buyer = &order.buyer;
    let showtimes: std::collections::BTreeSet<_> = order.parts.iter().map(|part| part.showtime).collect();
    let showtimes: Vec<String> = showtimes.into_iter().map(|id| id.to_string()).collect();
    let valid = order.tickets.iter().filter(|ticket| ticket.is_valid()).count();
    cells(&[
        order.id.to_string().as_str(),
        &Time(order.placed_at_ms).to_string(),
        state_name(order.state),
        &buyer.name,
        &buyer.email,
        buyer.phone.as_deref().unwrap_or_default(),
        buyer.language.as_deref().unwrap_or_default(),
        match order.payment {
            Payment::Cash => "cash",
            Payment::Comp => "comp",
            Payment::Free => "free",
            Payment::Imported(_) => "imported",
            Payment::Remote(_) if order.online().is_some() && order.gifts().is_empty() => method,
            Payment::Desk(_) | Payment::Remote(_) => paid_by(&order.paid_by()).0,
            Payment::Online(_) => method,
        },
        &order.total.currency.to_string(),
        &order.total.amount.to_string(),
        &order.given_back().to_string(),
        &order.tickets.len().to_string(),
        &valid.to_string(),
        &showtimes.join(" "),
        &answers::text(order, houses),
        &order.note,
    ])
}

/// The line of an order for programs.
fn line_for_programs(app: &App, order: &Order) -> String {
    let state = app.cluster.state();
    let method = state.payee(order.id).map_or(app.payment_method(), |_| STRIPE);
    let is_answered = order.asked.iter().any(|of| !of.answers.is_empty());
    let houses = if is_answered { houses(&state, order) } else { None };
    drop(state);
    line(order, &houses.unwrap_or_default(), method)
}

/// The orders of an export that are left to be written.
pub(crate) struct Export {
    app: App,
    organization: OrganizationId,
    pub(crate) wanted: Arc<Wanted>,
    /// Those that have been found, and after which order to look on.
    found: std::vec::IntoIter<Arc<Order>>,
    after: Option<OrderId>,
    index: u64,
}

impl Export {
    /// The orders that a query finds, once the state is fresh enough.
    pub(crate) async fn of(app: App, organization: OrganizationId, query: &ListQuery) -> Result<Self, Problem> {
        query.whole()?;
        fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
        let wanted = Arc::new(Wanted::of(&app, organization, query)?);
        let Found { orders, next, index } = wanted.find(&app, organization, (None, ORDERS_AT_ONCE));
        Ok(Self { app, organization, wanted, found: orders.into_iter(), after: next, index })
    }

    /// The next piece of the file; none at its end.
    fn piece(&mut self, lines: impl Fn(&App, &Order) -> String) -> Option<String> {
        if self.found.as_slice().is_empty() {
            let page = self.wanted.find(&self.app, self.organization, (Some(self.after?), ORDERS_AT_ONCE));
            (self.found, self.after) = (page.orders.into_iter(), page.next);
        }
        let mut piece = String::new();
        while piece.len() < PIECE_BYTES
            && let Some(order) = self.found.next()
        {
            piece.push_str(&lines(&self.app, &order));
        }
        Some(piece)
    }

    /// A file of `head` and the `lines` of each order, written while it is sent.
    pub(crate) fn file(
        self,
        disposition: &'static str,
        head: String,
        lines: impl Fn(&App, &Order) -> String + Send + 'static,
    ) -> Response {
        let index = self.index;
        let rest = stream::unfold((self, lines), |(mut export, lines)| async move {
            // A fast reader must not keep this thread from other requests.
            tokio::task::yield_now().await;
            Some((export.piece(&lines)?, (export, lines)))
        });
        let pieces = stream::iter([head]).chain(rest).map(Ok::<_, Infallible>);
        let mut response = Response::new(Body::from_stream(pieces));
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/csv; charset=utf-8; header=present"));
        headers.insert(header::CONTENT_DISPOSITION, HeaderValue::from_static(disposition));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        headers.insert(LOG_INDEX, index.into());
        response
    }
}

/// In the OpenAPI document, the same filters as the list of orders has.
impl IntoParams for Export {
    fn into_params(_: impl Fn() -> Option<ParameterIn>) -> Vec<Parameter> {
        let of_list = <super::__path_list as utoipa::Path>::operation().parameters.into_iter().flatten();
        of_list.filter_map(|one| if let RefOr::T(parameter) = one { Some(parameter) } else { None }).collect()
    }
}

#[utoipa::path(get, path = "/api/v1/orders.csv", tag = "Holds and orders", summary = "Export orders as CSV",
    description = "Takes the same filters as the list of orders, in UTF-8, with one line for each order. Amounts are \
        in minor units. Cells that a spreadsheet would read as a formula start with an apostrophe. Orders placed \
        during the export may be included.\n\nWith `language` or `each`, the file is meant for people: it opens in \
        spreadsheets of that language, with amounts such as 133.00 or 133,00, event names, and local times.",
    params(("showtime" = Option<String>, Query, description = "Only for this showtime"),
        ("place" = Option<String>, Query, description = "Only the current order of this seat; needs `showtime`"),
        ("event" = Option<String>, Query, description = "Only for this event"),
        ("state" = Option<String>, Query, description = "Only in this state"),
        ("buyer" = Option<String>, Query, description = "Part of the buyer's name or e-mail address"),
        ("email" = Option<String>, Query, description = "The buyer's whole e-mail address"),
        ("note" = Option<String>, Query, description = "Part of the staff's note"),
        ("placed_from" = Option<Time>, Query, description = "Placed at this time or later"),
        ("placed_until" = Option<Time>, Query, description = "Placed before this time"),
        ("changed_since" = Option<Time>, Query, description = "With an `updated_at` at or after this time"),
        ("sort" = Option<String>, Query, description = "`oldest` (the default) or `newest` first"),
        ("language" = Option<String>, Query,
            description = "For people: `en`, `de`, `fr` or `tr`, optionally with a country"),
        ("each" = Option<String>, Query,
            description = "For people: one line for each `order` (the default) or `ticket`")),
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export(Shared(app): Shared<App>, reading: Reading) -> Result<Response, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let mut query: ListQuery = reading.query()?;
    let sheet = Sheet::wanted(query.language.take().as_deref(), query.each.take().as_deref())?;
    let export = Export::of(app, organization, &query).await?;
    let Some(sheet) = sheet else {
        return Ok(export.file("attachment; filename=\"orders.csv\"", COLUMNS.to_owned(), line_for_programs));
    };
    Ok(export.file(sheet.file(), sheet.head(), move |app, order| {
        let state = app.cluster.state();
        sheet.lines(&state, order, &houses(&state, order).unwrap_or_default())
    }))
}
