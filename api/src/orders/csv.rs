//! `GET /api/v1/orders.csv`: all orders that a search finds, as CSV, written while they are read. The lines here are
//! for programs and never change; those for people are in `sheet`. Deliberately not here: accounts (see `books`).

use std::sync::Arc;

use axum::body::{Body, Bytes};
use axum::extract::State as Shared;
use axum::http::{HeaderValue, header};
use axum::response::Response;
use booking::ids::{OrderId, OrganizationId};
use booking::orders::{Order, Payment};
use futures_util::stream;

use super::search::{Found, Wanted};
use super::sheet::Sheet;
use super::view::{houses, state_name};
use super::{answers, listing};
use crate::app::App;
use crate::books::names::paid_by;
use crate::edge::LOG_INDEX;
use crate::lists::ListQuery;
use crate::merchants::method::STRIPE;
use crate::places::House;
use crate::problem::Problem;
use crate::reading::{Consistency, Reading, fresh};
use crate::time::Time;

/// Lines that are made at a time.
const LINES_AT_ONCE: usize = 250;
const COLUMNS: &str = "order,placed_at,state,name,email,phone,language,payment,currency,total_minor,refunded_minor,tickets,\
    valid_tickets,showtimes,answers,note\r\n";

/// A cell that no spreadsheet takes for a formula: what begins like one is led by an apostrophe.
pub(crate) fn cell(line: &mut String, text: &str) {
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

/// `houses` name the places that answers are for: of an order with answers only.
fn line(order: &Order, houses: &[House], method: &str) -> String {
    let buyer = &order.buyer;
    let showtimes: std::collections::BTreeSet<_> = order.parts.iter().map(|part| part.showtime).collect();
    let showtimes: Vec<String> = showtimes.into_iter().map(|id| id.to_string()).collect();
    let valid = order.tickets.iter().filter(|ticket| ticket.is_valid()).count();
    let mut line = String::new();
    for text in [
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
    ] {
        cell(&mut line, text);
        line.push(',');
    }
    line.pop();
    line.push_str("\r\n");
    line
}

/// What is left to be written.
struct Rest {
    app: App,
    wanted: Wanted,
    organization: OrganizationId,
    /// None for programs.
    sheet: Option<Sheet>,
    /// The page to write, or after which order the next one begins.
    page: Option<Found>,
    after: Option<OrderId>,
}

impl Rest {
    fn next(mut self) -> Option<(Result<Bytes, std::convert::Infallible>, Self)> {
        let page = match (self.page.take(), self.after) {
            (Some(page), _) => page,
            (None, after) => self.wanted.find(&self.app, self.organization, (Some(after?), LINES_AT_ONCE)),
        };
        self.after = page.next;
        if let Some(sheet) = &self.sheet {
            let state = self.app.cluster.state();
            let line = |order: &Arc<Order>| sheet.lines(&state, order, &houses(&state, order).unwrap_or_default());
            let lines: String = page.orders.iter().map(line).collect();
            drop(state);
            return Some((Ok(lines.into()), self));
        }
        let methods: Vec<&str> = {
            let (state, shared) = (self.app.cluster.state(), self.app.payment_method());
            page.orders.iter().map(|order| state.payee(order.id).map_or(shared, |_| STRIPE)).collect()
        };
        let houses: Vec<Vec<House>> = {
            let state = self.app.cluster.state();
            let answered = |order: &Order| order.asked.iter().any(|of| !of.answers.is_empty());
            let of = |order: &Arc<Order>| if answered(order) { houses(&state, order) } else { None };
            page.orders.iter().map(|order| of(order).unwrap_or_default()).collect()
        };
        let orders = page.orders.iter().zip(&houses).zip(methods);
        let lines: String = orders.map(|((order, houses), method)| line(order, houses, method)).collect();
        Some((Ok(lines.into()), self))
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
    let organization = listing(&reading.caller)?;
    let mut query: ListQuery = reading.query()?;
    query.whole()?;
    let sheet = Sheet::wanted(query.language.take().as_deref(), query.each.take().as_deref())?;
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let wanted = Wanted::of(&app, organization, &query)?;
    let first = wanted.find(&app, organization, (None, LINES_AT_ONCE));
    let index = first.index;
    let rest = Rest { app, wanted, organization, sheet, page: Some(first), after: None };
    let columns = sheet.map_or_else(|| Bytes::from_static(COLUMNS.as_bytes()), |sheet| sheet.head().into());
    let head = stream::iter([Ok(columns)]);
    let lines = stream::unfold(rest, |rest| async move { rest.next() });
    let mut response = Response::new(Body::from_stream(futures_util::StreamExt::chain(head, lines)));
    let file = sheet.map_or("attachment; filename=\"orders.csv\"", |sheet| sheet.file());
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/csv; charset=utf-8; header=present"));
    headers.insert(header::CONTENT_DISPOSITION, HeaderValue::from_static(file));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(LOG_INDEX, index.into());
    Ok(response)
}

#[cfg(test)]
mod tests {
    use super::cell;

    #[test]
    fn no_cell_is_a_formula_or_two() {
        let mut line = String::new();
        for text in ["", "Ada", "=1+1", " @SUM(A1)", "-1", "a,b", "say \"hi\"", "\tx", "two\nlines"] {
            cell(&mut line, text);
            line.push(',');
        }
        let expected = ",Ada,\"'=1+1\",\"' @SUM(A1)\",\"'-1\",\"a,b\",\"say \"\"hi\"\"\",\"'\tx\",\"two\nlines\",";
        assert_eq!(line, expected);
    }
}
