//! The files about orders, tickets and reservations.

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::finance::money::Money;
use booking::ids::{HoldId, MembershipId, OrderId, SeasonTicketId};
use booking::messages::contacts::Channel;
use booking::selling::orders::{Order, OrderState, Ticket, TicketPlace};
use booking::selling::packages::SeasonTicketState;
use documents::showtime_view::{ShowtimeView, order_showtimes};
use documents::spreadsheet::{BOM, Cell};
use documents::ticket::Printable;
use documents::time::format_local;
use serde_json::{Value, json};

use super::output::{Output, with};
use super::{Source, Written};
use crate::finance::funds::FundJson;
use crate::finance::lost_sales;
use crate::finance::terminations::TerminationJson;
use crate::selling::door::history::scan_json;
use crate::selling::extras::ExtraJson;
use crate::selling::front_of_house::calls::CallJson;
use crate::selling::memberships::schemes::SchemeJson;
use crate::selling::memberships::view::MembershipJson;
use crate::selling::orders::csv;
use crate::selling::orders::view::{OrderViewer, view_in};
use crate::selling::packages::season_tickets::Loaded;
use crate::selling::renewal::{self, view::RightViews};
use crate::selling::reservations::ReservationView;
use crate::selling::tickets::{sign, signing_key};

const BATCH_LEN: usize = 250;
/// The import of sold tickets recognises these, apart from the ticket's number and holder.
const TICKET_COLUMNS: [&str; 23] = [
    "Ticket code",
    "Booking reference",
    "Event",
    "Date",
    "Venue",
    "Seating plan",
    "Seat ID",
    "Section",
    "Row",
    "Seat",
    "Price category",
    "Ticket type",
    "Price paid",
    "Currency",
    "Name",
    "E-mail",
    "Phone",
    "Language",
    "Status",
    "Printed number",
    "Transferred to",
    "Transferred to (address)",
    "Order still owes",
];

/// Oldest first, with the archived ones.
fn each_order(source: &Source, mut visit: impl FnMut(&State, &Order) -> Written) -> Written {
    let (mut state, mut from) = (Box::new(source.state.clone()), OrderId(0));
    loop {
        state.trim_archive_cache();
        let rest = state.orders_of(source.organization, from..=OrderId(u128::MAX));
        let batch: Vec<_> = rest.take(BATCH_LEN).cloned().collect();
        batch.iter().try_for_each(|order| visit(&state, order))?;
        let Some(last) = batch.last() else { return Ok(()) };
        from = OrderId(last.id.0 + 1);
    }
}

/// The address of a payment's page may have a secret.
fn without_payment_pages(mut order: Value) -> Value {
    let remove_page = |payment: &mut Value| drop(payment.as_object_mut().and_then(|fields| fields.remove("page")));
    order.get_mut("payments").and_then(Value::as_array_mut).into_iter().flatten().for_each(remove_page);
    order.pointer_mut("/exchange_payment/payment").into_iter().for_each(remove_page);
    order
}

pub(super) fn orders(source: &Source, output: &mut Output, name: &str) -> Written {
    output.list(name, |output| {
        each_order(source, |state, order| {
            let showtimes = order_showtimes(state, order).unwrap_or_default();
            let scans = order.tickets.iter().flat_map(|ticket| {
                ticket.scans.iter().map(|scan| with(scan_json(scan), json!({ "ticket": ticket.id })))
            });
            let more = json!({ "scans": scans.collect::<Vec<_>>() });
            let json = with(view_in(&source.app, || state, order, &showtimes, OrderViewer::Staff), more);
            if order.state == OrderState::Pending || state.pending_exchange_order(order.id).is_some() {
                return output.item(&without_payment_pages(serde_json::to_value(json)?));
            }
            output.item(&json)
        })
    })
}

pub(super) fn order_table(source: &Source, output: &mut Output, name: &str) -> Written {
    output.file(name, &format!("{BOM}{}", csv::COLUMNS))?;
    each_order(source, |state, order| {
        output.advance(1);
        output.text(&csv::machine_readable_line(&source.app, state, order))
    })
}

fn ticket_code(source: &Source, order: &Order, ticket: &Ticket, is_upcoming: bool) -> Option<String> {
    let mut known = source.upcoming_codes.borrow_mut();
    if let Some(code) = known.get(&ticket.id) {
        return Some(code.to_string());
    }
    let code = sign(&source.app.tokens, signing_key(&source.state, order)?, order, Printable::Ticket(ticket.id))?;
    known.extend(is_upcoming.then(|| (ticket.id, code.as_str().into())));
    Some(code)
}

/// With `is_for_holder`, a transferred ticket is an order of its holder, to whom a new Usher then writes.
/// An order that is not paid in full stays with its buyer, who owes the money.
fn ticket_row(
    source: &Source,
    order: &Order,
    ticket: &Ticket,
    views: &[ShowtimeView],
    is_for_holder: bool,
) -> Option<Vec<Cell>> {
    let (view, line) = (views.get(usize::from(ticket.part))?, ticket.line(order)?);
    let (details, is_valid) = (&view.showtime.details, ticket.is_valid() && order.void_reason(ticket).is_none());
    let is_upcoming = details.is_upcoming(source.now_ms);
    let code = is_valid.then(|| ticket_code(source, order, ticket, is_upcoming)).flatten().unwrap_or_default();
    let (place, [section, row, seat]) = match ticket.place {
        TicketPlace::Seat(seat) => (view.seat(seat), view.seat_label_parts(ticket.place).unwrap_or_default()),
        TicketPlace::Area(area) => (view.area(area).0, [view.area(area).1, "", ""]),
    };
    let (number, buyer) = (order.ticket_number(ticket.id).to_string(), &order.buyer);
    let holder = ticket.holder.as_ref().map(|holder| [&*holder.name, &*holder.email]);
    let owed = source.state.unpaid(order.organization, order.id);
    let (reference, [name, email], phone) = match holder.filter(|_| is_for_holder && owed <= 0) {
        Some(holder) => (number.clone(), holder, None),
        None => (order.booking_reference().to_string(), [&*buyer.name, &*buyer.email], buyer.phone.as_deref()),
    };
    let venue = source.state.venue(view.plan.venue).map_or("", |venue| &venue.details.name);
    let band = view.prices().tiers.get(usize::from(line.tier)).map_or("", |tier| &tier.name);
    let status = if is_valid { "valid" } else { "void" };
    let text = |text: &str| Cell::Text(text.to_owned());
    let mut cells = Vec::from([&*code, &*reference, view.title()].map(text));
    cells.push(Cell::DateTime(format_local(details.starts_at_ms, &details.zone)));
    cells.extend(
        [venue, &view.plan.name, place, section, row, seat, band, view.ticket_type_name(line.tier, line.ticket_type)]
            .map(text),
    );
    cells.extend([
        Cell::Money(Money { amount: line.unit_total(), ..order.total }),
        text(&order.total.currency.to_string()),
    ]);
    let language = buyer.language.as_deref().unwrap_or_default();
    cells.extend([name, email, phone.unwrap_or_default(), language, status, &number].map(text));
    cells.extend(holder.unwrap_or_default().map(text));
    cells.push(if owed > 0 { Cell::Money(Money { amount: owed, ..order.total }) } else { Cell::Empty });
    Some(cells)
}

pub(super) fn tickets(source: &Source, output: &mut Output, name: &str) -> Written {
    output.table(name, &TICKET_COLUMNS)?;
    each_order(source, |state, order| {
        let views = order_showtimes(state, order).unwrap_or_default();
        output.advance(1);
        let mut rows = order.tickets.iter().filter_map(|ticket| ticket_row(source, order, ticket, &views, false));
        rows.try_for_each(|row| output.row(&row))
    })
}

pub(super) fn upcoming_tickets(source: &Source, output: &mut Output, name: &str, with_seasons: bool) -> Written {
    output.table(name, &TICKET_COLUMNS)?;
    let upcoming = source.showtimes().filter(|showtime| {
        showtime.details.state != ShowtimeState::Cancelled && showtime.details.is_upcoming(source.now_ms)
    });
    source.each(upcoming, |state, showtime| {
        state.orders_of_showtime(showtime.id).try_for_each(|order| {
            let views = order_showtimes(state, order).unwrap_or_default();
            let valid = order.valid_tickets_at(showtime.id).filter(|ticket| order.void_reason(ticket).is_none());
            let is_in_season = |ticket: &Ticket| {
                let record = order.season_ticket_of(ticket).and_then(|id| state.season_ticket(id));
                let package = record
                    .filter(|one| one.state == SeasonTicketState::Active)
                    .and_then(|one| state.package(one.seat.package));
                package.is_some_and(|package| super::lists::is_running(state, package, source.now_ms))
            };
            valid
                .filter(|ticket| with_seasons || !is_in_season(ticket))
                .filter_map(|ticket| ticket_row(source, order, ticket, &views, true))
                .try_for_each(|row| output.row(&row))
        })
    })
}

pub(super) fn reservations(source: &Source, output: &mut Output, name: &str) -> Written {
    let state = &source.state;
    let own = state.reservations_of(source.organization, HoldId(0));
    let mut views = own.filter_map(|one| ReservationView::load(state, one, state.hold(one.hold)?));
    output.list(name, |output| views.try_for_each(|view| output.item(&view.to_json())))
}

pub(super) fn calls(source: &Source, output: &mut Output, name: &str) -> Written {
    let with_calls = source.showtimes().filter(|showtime| source.state.calls_at(showtime.id).next().is_some());
    let sends_email = source.app.config.sends(&source.state, Channel::Email);
    output.list(name, |output| {
        source.each(with_calls, |state, showtime| {
            let mut stored =
                state.call_list(showtime).into_iter().filter(|one| one.rung.is_some() || one.order.is_none());
            let more = json!({ "showtime": showtime.id });
            stored.try_for_each(|callee| output.item(&with(CallJson::new(state, &callee, sends_email), more.clone())))
        })
    })
}

pub(super) fn lost_sales(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.lost_sales().filter(|sale| sale.organization == source.organization);
    output.items(name, own.filter_map(|sale| lost_sales::view(&source.state, sale)))
}

pub(super) fn renewals(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.packages_of(source.organization).filter(|one| source.state.renewal(one.id).is_some());
    let sends_email = source.app.config.sends(&source.state, Channel::Email);
    output.items(name, own.map(|package| renewal::summary::view(&source.state, package, sends_email, source.now_ms)))
}

pub(super) fn extras(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.extras_of(source.organization);
    output.list(name, |output| source.each(own, |_, extra| output.item(&ExtraJson::new(extra))))
}

pub(super) fn schemes(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.schemes_of(source.organization);
    output.list(name, |output| source.each(own, |_, scheme| output.item(&SchemeJson::new(scheme))))
}

pub(super) fn memberships(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.memberships_of(source.organization, MembershipId(0));
    output.list(name, |output| {
        source.each(own, |state, one| output.item(&MembershipJson::new(state, one, source.now_ms)))
    })
}

pub(super) fn letters(source: &Source, output: &mut Output, name: &str) -> Written {
    let all = crate::messages::letters::of_customers(&source.app, &source.state, source.organization, |_| true);
    output.list(name, |output| all.iter().try_for_each(|letter| output.item(letter)))
}

pub(super) fn terminations(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.terminations_of(source.organization);
    output.list(name, |output| source.each(own, |state, one| output.item(&TerminationJson::new(state, one))))
}

pub(super) fn funds(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.funds_of(source.organization);
    output.list(name, |output| source.each(own, |_, fund| output.item(&FundJson::new(fund))))
}

pub(super) fn seat_rights(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.packages_of(source.organization).flat_map(|package| source.state.rights_in(package.id));
    output.list(name, |output| {
        source.each(own, |state, right| match RightViews::new(state, right.package, source.now_ms) {
            Some(views) => output.item(&views.for_staff(right)),
            None => Ok(()),
        })
    })
}

pub(super) fn season_tickets(source: &Source, output: &mut Output, name: &str) -> Written {
    let own = source.state.season_tickets_of(source.organization, SeasonTicketId(0));
    output.list(name, |output| {
        source.each(own, |state, record| match Loaded::new(state, record) {
            Some(loaded) => output.item(&loaded.json(state, true, None, source.now_ms)),
            None => Ok(()),
        })
    })
}
