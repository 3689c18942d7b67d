//! `GET /api/v1/orders.csv`: streams all orders that match a search as CSV. The format here is for API clients, so
//! new columns go at the end. The format for people is in `spreadsheet`; accounting exports are in `finance::books`.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::State as AxumState;
use axum::http::{HeaderValue, header};
use axum::response::Response;
use booking::ids::{OrderId, OrganizationId};
use booking::selling::orders::{Order, Payment};
use documents::labels::payment_name;
use documents::showtime_view::{ShowtimeView, order_showtimes};
use futures_util::future::try_join_all;
use futures_util::{StreamExt, TryStreamExt, stream};
use itertools::Itertools as _;
use serde::Deserialize;
use utoipa::IntoParams;
use utoipa::openapi::RefOr;
use utoipa::openapi::path::{Parameter, ParameterIn};

use super::answers;
use super::search::{OrderFilter, OrderPage, OrderParams};
use super::spreadsheet::OrderSpreadsheet;
use super::view::state_name;
use crate::app::App;
use crate::finance::merchants::method::STRIPE;
use crate::http::blocking_pool::CONCURRENCY;
use crate::http::headers::LOG_INDEX;
use crate::http::pagination::ListQuery;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::json::time::Time;

/// Orders fetched from the state per batch.
const BATCH_LEN: usize = 250;
/// A chunk of the response ends with the order that brings it to this many tickets.
const CHUNK_TICKETS: usize = 500;
pub(crate) const COLUMNS: &str = "order,placed_at,state,name,email,phone,language,payment,currency,total_minor,refunded_minor,tickets,\
    valid_tickets,showtimes,answers,note,booking_reference,utm_source,utm_campaign\r\n";

/// Appends a CSV cell, quoted if necessary. Text that a spreadsheet would read as a formula is prefixed with an
/// apostrophe.
pub fn push_cell(line: &mut String, text: &str) {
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

/// Formats cells as one CSV line.
pub(crate) fn format_line(texts: &[&str]) -> String {
    let mut line = String::new();
    for text in texts {
        push_cell(&mut line, text);
        line.push(',');
    }
    line.pop();
    line.push_str("\r\n");
    line
}

/// `showtimes` is only used to label the places in answers, so it may be empty if the order has no answers.
fn order_line(order: &Order, showtimes: &[ShowtimeView], method: &str) -> String {
    let buyer = &order.buyer;
    let showtime_ids: std::collections::BTreeSet<_> = order.parts.iter().map(|part| part.showtime).collect();
    let showtime_ids: Vec<String> = showtime_ids.into_iter().map(|id| id.to_string()).collect();
    let valid = order.tickets.iter().filter(|ticket| ticket.is_valid()).count();
    format_line(&[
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
            Payment::Desk(_) | Payment::Remote(_) => payment_name(&order.paid_by()),
            Payment::Online(_) => method,
        },
        &order.total.currency.to_string(),
        &order.total.amount.to_string(),
        &order.refunded_amount().to_string(),
        &order.tickets.len().to_string(),
        &valid.to_string(),
        &showtime_ids.join(" "),
        &answers::text(order, showtimes),
        &order.note,
        &order.booking_reference().to_string(),
        order.campaign.as_ref().map_or("", |campaign| &campaign.source),
        order.campaign.as_ref().map_or("", |campaign| &campaign.name),
    ])
}

pub(crate) fn machine_readable_line(app: &App, state: &booking::State, order: &Order) -> String {
    let method = order.payee.map_or(app.payment_method(), |_| STRIPE);
    let is_answered = order.questions.iter().any(|question| !question.answers.is_empty());
    let showtimes = if is_answered { order_showtimes(state, order) } else { None };
    order_line(order, &showtimes.unwrap_or_default(), method)
}

/// The response has begun, so it can only be broken off.
#[derive(Debug, thiserror::Error)]
#[error("the export was interrupted: {0:?}")]
struct Interrupted(Problem);

/// Makes the lines of one order.
type Lines = Arc<dyn Fn(&App, &booking::State, &Order) -> String + Send + Sync>;

/// A running export: the orders that remain to be written.
pub(crate) struct Export {
    app: App,
    /// A copy, so that reading the archive delays no sale.
    state: Box<booking::State>,
    organization: OrganizationId,
    pub(crate) filter: Arc<OrderFilter>,
    /// The orders of the current batch that have not been written yet.
    batch: std::vec::IntoIter<Arc<Order>>,
    after: Option<OrderId>,
    index: u64,
}

impl Export {
    /// Starts an export of the orders that match `filter`, once the state has the requested consistency.
    pub(crate) async fn start(
        app: App,
        organization: OrganizationId,
        query: &ListQuery,
        filter: &OrderParams,
    ) -> Result<Self, Problem> {
        query.reject_pagination()?;
        app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
        let copy = app.cluster.detach();
        let (state, index) = (Box::new(copy.state().clone()), copy.index());
        let filter = Arc::new(OrderFilter::from_query(&state, organization, filter)?);
        Self { app, state, organization, filter, batch: Vec::new().into_iter(), after: None, index }.read_batch().await
    }

    async fn read_batch(mut self) -> Result<Self, Problem> {
        let app = self.app.clone();
        let read = move || {
            self.state.trim_archive_cache();
            let OrderPage { orders, next } =
                self.filter.find(&self.app.selling.order_index, &self.state, self.organization, self.after, BATCH_LEN);
            Self { batch: orders.into_iter(), after: next, ..self }
        };
        app.selling.order_pool.run(read).await
    }

    /// The next chunk of the file. Signing tickets' codes takes longer than all else, so all threads of the pool share
    /// it. Nothing is made ahead, because a job that waited for the pool would block it while the client is slow.
    async fn next_chunk(mut self, lines: Lines) -> Result<Option<(String, Self)>, Problem> {
        if self.batch.as_slice().is_empty() {
            if self.after.is_none() {
                return Ok(None);
            }
            self = self.read_batch().await?;
        }
        let mut tickets = 0;
        let is_within_chunk = |order: &Arc<Order>| {
            tickets += order.tickets.len();
            tickets < CHUNK_TICKETS
        };
        let orders: Vec<_> = self.batch.by_ref().take_while_inclusive(is_within_chunk).collect();
        let mut jobs = Vec::new();
        for share in orders.chunks(orders.len().div_ceil(CONCURRENCY).max(1)).map(<[_]>::to_vec) {
            let (app, state, lines) = (self.app.clone(), self.state.clone(), lines.clone());
            let job = move || share.iter().map(|order| lines(&app, &state, order)).collect::<String>();
            jobs.push(self.app.selling.order_pool.run(job));
        }
        let chunk = try_join_all(jobs).await?.concat();
        Ok(Some((chunk, self)))
    }

    /// Streams a CSV file that consists of `head` and the `lines` of each order.
    pub(crate) fn into_csv_response(
        self,
        disposition: &'static str,
        head: String,
        lines: impl Fn(&App, &booking::State, &Order) -> String + Send + Sync + 'static,
    ) -> Response {
        let index = self.index;
        let lines: Lines = Arc::new(lines);
        let rest = stream::try_unfold(self, move |export| export.next_chunk(lines.clone()));
        let chunks = stream::iter([Ok(head)]).chain(rest).map_err(Interrupted);
        let mut response = Response::new(Body::from_stream(chunks));
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("text/csv; charset=utf-8; header=present"));
        headers.insert(header::CONTENT_DISPOSITION, HeaderValue::from_static(disposition));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        headers.insert(LOG_INDEX, index.into());
        response
    }
}

/// Documents the same filters as the list of orders has, for OpenAPI.
impl IntoParams for Export {
    fn into_params(_: impl Fn() -> Option<ParameterIn>) -> Vec<Parameter> {
        let list_parameters = <super::__path_list as utoipa::Path>::operation().parameters.into_iter().flatten();
        list_parameters.filter_map(|one| if let RefOr::T(parameter) = one { Some(parameter) } else { None }).collect()
    }
}

#[derive(Debug, Deserialize)]
struct SpreadsheetQuery {
    language: Option<String>,
    each: Option<String>,
}

#[utoipa::path(get, path = "/api/v1/orders.csv", tag = "Holds and orders", summary = "Export orders as CSV",
    description = "Takes the same filters as the list of orders, in UTF-8, with one line for each order. Amounts are \
        in minor units. Cells that a spreadsheet would read as a formula start with an apostrophe. Orders placed \
        during the export may be included.\n\nWith `language` or `each`, the file is meant for people: it opens in \
        spreadsheets of that language, with amounts such as 133.00 or 133,00, event names, and local times.",
    params(("booking_reference" = Option<String>, Query,
            description = "A booking reference or ticket number, in any case, with or without spaces and dashes"),
        ("showtime" = Option<String>, Query, description = "Only for this showtime"),
        ("place" = Option<String>, Query, description = "Only the current order of this seat; needs `showtime`"),
        ("event" = Option<String>, Query, description = "Only for this event"),
        ("state" = Option<String>, Query, description = "Only in this state"),
        ("buyer" = Option<String>, Query,
            description = "Part of the name or e-mail address of the buyer or of anybody on a ticket, or a whole booking reference"),
        ("email" = Option<String>, Query, description = "The buyer's whole e-mail address"),
        ("note" = Option<String>, Query, description = "Part of the staff's note"),
        ("placed_from" = Option<Time>, Query, description = "Placed at this time or later"),
        ("placed_until" = Option<Time>, Query, description = "Placed before this time"),
        ("changed_since" = Option<Time>, Query, description = "With an `updated_at` at or after this time"),
        ("sort" = Option<String>, Query, description = "`oldest` (the default) or `newest` first"),
        ("language" = Option<String>, Query,
            description = "For people: `en`, `de`, `fr` or `tr`, optionally with a country"),
        ("each" = Option<String>, Query,
            description = "For people: one line for each `order` (the default), `ticket`, or order `line`")),
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<Response, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, filter, SpreadsheetQuery { language, each }) = request.list_with()?;
    let spreadsheet = OrderSpreadsheet::from_query(language.as_deref(), each.as_deref())?;
    let export = Export::start(app, organization, &query, &filter).await?;
    let Some(spreadsheet) = spreadsheet else {
        return Ok(export.into_csv_response(
            "attachment; filename=\"orders.csv\"",
            COLUMNS.to_owned(),
            machine_readable_line,
        ));
    };
    Ok(export.into_csv_response(spreadsheet.content_disposition(), spreadsheet.header_row(), move |_, state, order| {
        spreadsheet.lines(state, order, &order_showtimes(state, order).unwrap_or_default())
    }))
}
