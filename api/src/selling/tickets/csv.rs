//! `GET /api/v1/tickets.csv`: a machine-readable export of the tickets in all orders that match a search, one per line.
//! New columns are only ever appended. The searching and streaming are shared with `orders::csv`.

use axum::extract::State as AxumState;
use axum::response::Response;
use booking::selling::orders::{Order, Ticket};
use documents::showtime_view::order_showtimes;
use documents::ticket::Printable;

use super::{TicketJson, check_code_access, sign, signing_key, view};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::ReadRequest;
use crate::json::time::Time;
use crate::selling::orders::csv::{Export, format_line};
use crate::selling::orders::view::state_name;

const COLUMNS: &str = "ticket,state,order,order_state,placed_at,event,title,showtime,starts_at,place,area,label,tier,\
    ticket_type,currency,price_minor,name,email,holder_name,holder_email,inside_since,code,\
    booking_reference,number,ticket_name\r\n";

fn line(order: &Order, ticket: &Ticket, title: &str, json: &TicketJson) -> String {
    format_line(&[
        &json.id.to_string(),
        json.state,
        &order.id.to_string(),
        state_name(order.state),
        &Time(order.placed_at_ms).to_string(),
        &json.event.to_string(),
        title,
        &json.showtime.to_string(),
        &json.starts_at.to_string(),
        json.place.unwrap_or_default(),
        json.area.unwrap_or_default(),
        &json.label,
        json.tier,
        json.ticket_type.unwrap_or_default(),
        &order.total.currency.to_string(),
        &ticket.line(order).map_or_default(|line| line.unit_total().to_string()),
        &order.buyer.name,
        &order.buyer.email,
        json.holder.as_ref().map_or("", |holder| holder.name),
        json.holder.as_ref().map_or("", |holder| holder.email),
        &json.inside_since.map_or_default(|at| at.to_string()),
        json.code.as_deref().unwrap_or_default(),
        &order.booking_reference().to_string(),
        &json.number.to_string(),
        order.name_on(ticket),
    ])
}

#[utoipa::path(get, path = "/api/v1/tickets.csv", tag = "Holds and orders", summary = "Export tickets as CSV",
    description = "Like the export of orders, with one line for each ticket, void ones included. `showtime`, `event` \
        and `place` leave out an order's other tickets; `state` is the order's. `price_minor` includes the ticket's \
        own fees and taxes. `code` needs the scope `sell`. Anybody who has a file with codes can get in at the door.",
    params(Export),
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<Response, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, asked) = request.list()?;
    let export = Export::start(app, organization, &query, &asked).await?;
    let (filter, place, caller) = (export.filter.clone(), asked.place, request.caller);
    Ok(export.into_csv_response(
        "attachment; filename=\"tickets.csv\"",
        COLUMNS.to_owned(),
        move |app, state, order| {
            let views = order_showtimes(state, order).unwrap_or_default();
            let key = signing_key(state, order);
            let ticket_line = |ticket: &Ticket| {
                let mut json = view(order, &views, ticket)?;
                if !filter.matches_showtime(json.showtime) || (place.is_some() && json.place != place.as_deref()) {
                    return None;
                }
                let key = key.filter(|_| check_code_access(app, &caller, order, ticket).is_ok());
                json.code = key.and_then(|key| sign(&app.tokens, key, order, Printable::Ticket(ticket.id)));
                Some(line(order, ticket, views.get(usize::from(ticket.part))?.title(), &json))
            };
            order.tickets.iter().filter_map(ticket_line).collect()
        },
    ))
}
