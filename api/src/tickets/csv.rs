//! `GET /api/v1/tickets.csv`: the tickets of all orders that a search finds, one to a line, for programs. Columns are
//! only ever added at the end. Deliberately not here: finding orders and streaming the file (see `orders::csv`).

use axum::extract::State as Shared;
use axum::response::Response;
use booking::orders::{Order, Ticket};

use super::{TicketJson, may_enter, sign, signing_key, view};
use crate::app::App;
use crate::lists::ListQuery;
use crate::orders::csv::{Export, cells};
use crate::orders::view::{houses, state_name};
use crate::problem::Problem;
use crate::reading::Reading;
use crate::time::Time;

const COLUMNS: &str = "ticket,state,order,order_state,placed_at,event,title,showtime,starts_at,place,area,label,tier,\
    ticket_type,currency,price_minor,name,email,holder_name,holder_email,inside_since,code\r\n";

fn line(order: &Order, ticket: &Ticket, title: &str, json: &TicketJson) -> String {
    cells(&[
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
        &ticket.line(order).map(|line| line.each().to_string()).unwrap_or_default(),
        &order.buyer.name,
        &order.buyer.email,
        json.holder.as_ref().map_or("", |holder| holder.name),
        json.holder.as_ref().map_or("", |holder| holder.email),
        &json.inside_since.map(|at| at.to_string()).unwrap_or_default(),
        json.code.as_deref().unwrap_or_default(),
    ])
}

#[utoipa::path(get, path = "/api/v1/tickets.csv", tag = "Holds and orders", summary = "Export tickets as CSV",
    description = "Like the export of orders, with one line for each ticket, void ones included. `showtime`, `event` \
        and `place` leave out an order's other tickets; `state` is the order's. `price_minor` includes the ticket's own \
        fees and taxes. `code` needs the scope `sell`.",
    params(Export),
    responses((status = 200, description = "The CSV file", body = String, content_type = "text/csv")))]
pub(crate) async fn export(Shared(app): Shared<App>, reading: Reading) -> Result<Response, Problem> {
    let organization = reading.caller.authorized()?.organization;
    let query: ListQuery = reading.query()?;
    let export = Export::of(app, organization, &query).await?;
    let (wanted, place, caller) = (export.wanted.clone(), query.place, reading.caller);
    Ok(export.file("attachment; filename=\"tickets.csv\"", COLUMNS.to_owned(), move |app, order| {
        let (houses, key) = {
            let state = app.cluster.state();
            (houses(&state, order).unwrap_or_default(), signing_key(&state, order))
        };
        let of_ticket = |ticket: &Ticket| {
            let mut json = view(order, &houses, ticket)?;
            if !wanted.wants_showtime(json.showtime) || (place.is_some() && json.place != place.as_deref()) {
                return None;
            }
            let key = key.filter(|_| may_enter(app, &caller, order, ticket).is_ok());
            json.code = key.and_then(|key| sign(app, key, order, ticket));
            Some(line(order, ticket, houses.get(usize::from(ticket.part))?.title(), &json))
        };
        order.tickets.iter().filter_map(of_ticket).collect()
    }))
}
