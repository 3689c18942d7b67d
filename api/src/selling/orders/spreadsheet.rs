//! Exports orders as a localized CSV table for people, which opens with a double click in a spreadsheet program of
//! their language. The stable format for API clients is in `csv`, and the filters are in `search`.

use booking::State;
use booking::finance::books::items::ItemKind;
use booking::finance::money::Money;
use booking::selling::orders::lines::OrderLine;
use booking::selling::orders::{Order, OrderState, Payment, Ticket};
use documents::showtime_view::ShowtimeView;
use documents::spreadsheet::{BOM, CsvLine, Locale};
use documents::{labels, time};

use super::answers;
use crate::finance::books::accounting::zone_name;
use crate::finance::spreadsheet::locale_in_query;
use crate::http::problem::Problem;

/// Whether tickets were taken off an unpaid invoice, which must not be called a refund.
fn has_set_off(state: &State, order: &Order) -> bool {
    order.refunds.iter().any(|refund| state.refund_set_off(order.id, refund.id) > 0)
}

fn state_label(state: &State, order: &Order, locale: Locale) -> &'static str {
    let states = &locale.texts.orders.states;
    match order.state {
        OrderState::Pending => states.pending,
        OrderState::Paid => states.paid,
        OrderState::PartlyRefunded if has_set_off(state, order) => states.partly_cancelled,
        OrderState::Refunded if has_set_off(state, order) => states.cancelled,
        OrderState::PartlyRefunded => states.partly_refunded,
        OrderState::Refunded => states.refunded,
        OrderState::Cancelled => states.cancelled,
        OrderState::Failed => states.failed,
    }
}

fn payment_label(order: &Order, locale: Locale) -> &'static str {
    match order.payment {
        Payment::Comp => locale.texts.orders.complimentary,
        Payment::Free => locale.texts.orders.nothing_to_pay,
        Payment::Cash | Payment::Desk(_) | Payment::Imported(_) | Payment::Online(_) | Payment::Remote(_) => {
            labels::payment_label(&order.paid_by(), locale)
        }
    }
}

/// What each row represents.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RowKind {
    Order,
    Ticket,
    Line,
}

/// The options of a localized export.
#[derive(Debug, Clone, Copy)]
pub struct OrderSpreadsheet {
    locale: Locale,
    row_kind: RowKind,
}

fn push_buyer(line: &mut CsvLine, order: &Order) {
    line.text(&order.buyer.name);
    line.text(&order.buyer.email);
    line.text(order.buyer.phone.as_deref().unwrap_or_default());
}

fn start_time(view: &ShowtimeView) -> String {
    time::format_wall_time(view.showtime.details.starts_at_ms, &view.showtime.details.zone)
}

/// When an order was placed, in the time zone of its showtime, or else of the house.
fn placed_time(state: &State, order: &Order, view: Option<&ShowtimeView>) -> String {
    let zone = view.map(|view| &*view.showtime.details.zone).or_else(|| zone_name(state, order.organization));
    time::format_wall_time(order.placed_at_ms, zone.unwrap_or("UTC"))
}

fn title(state: &State, view: &ShowtimeView) -> String {
    state.event(view.showtime.event).map_or_default(|event| event.details.title.to_string())
}

/// Joins the distinct texts in order of first occurrence.
fn join_distinct(texts: impl Iterator<Item = String>, separator: &str) -> String {
    let mut all: Vec<String> = Vec::new();
    for text in texts {
        if !all.contains(&text) {
            all.push(text);
        }
    }
    all.join(separator)
}

impl OrderSpreadsheet {
    /// Parses the query parameters. `None` if neither is given, which selects the machine-readable format.
    pub fn from_query(language: Option<&str>, each: Option<&str>) -> Result<Option<Self>, Problem> {
        if language.is_none() && each.is_none() {
            return Ok(None);
        }
        let each = match each {
            None | Some("order") => RowKind::Order,
            Some("ticket") => RowKind::Ticket,
            Some("line") => RowKind::Line,
            Some(_) => return Err(Problem::malformed("query", "each", "expected order, ticket or line")),
        };
        Ok(Some(Self { locale: locale_in_query(language)?, row_kind: each }))
    }

    pub(super) fn content_disposition(&self) -> &'static str {
        match self.row_kind {
            RowKind::Order => "attachment; filename=\"orders.csv\"",
            RowKind::Ticket => "attachment; filename=\"tickets.csv\"",
            RowKind::Line => "attachment; filename=\"lines.csv\"",
        }
    }

    pub(super) fn header_row(&self) -> String {
        let mut line = self.locale.line();
        let columns = &self.locale.texts.orders.columns;
        let booking_reference = self.locale.labels().booking_reference;
        let headings: &[&str] = match self.row_kind {
            RowKind::Order => &[
                columns.order,
                columns.ordered_at,
                columns.state,
                columns.name,
                columns.email,
                columns.phone,
                columns.payment,
                columns.event,
                columns.date,
                columns.places,
                columns.tickets,
                columns.valid_tickets,
                columns.currency,
                columns.total,
                columns.refunded,
                columns.answers,
                columns.note,
                booking_reference,
                self.locale.labels().campaign,
            ],
            RowKind::Ticket => &[
                columns.order,
                columns.ticket,
                columns.ordered_at,
                columns.state,
                columns.name,
                columns.email,
                columns.phone,
                columns.transferred_to,
                columns.event,
                columns.date,
                columns.place,
                columns.ticket_type,
                columns.currency,
                columns.price,
                columns.answers,
                columns.note,
                booking_reference,
                columns.ticket_number,
            ],
            RowKind::Line => &[
                columns.order,
                columns.ordered_at,
                columns.state,
                columns.name,
                columns.email,
                columns.phone,
                columns.kind,
                columns.item,
                columns.event,
                columns.date,
                self.locale.labels().quantity,
                columns.quantity_refunded,
                columns.currency,
                columns.price,
                columns.total,
                columns.refunded,
                booking_reference,
            ],
        };
        for heading in headings {
            line.text(heading);
        }
        format!("{BOM}{}", line.end())
    }

    /// The rows for one order. `showtimes` has one entry per part of the order.
    pub(super) fn lines(&self, state: &State, order: &Order, showtimes: &[ShowtimeView]) -> String {
        match self.row_kind {
            RowKind::Order => self.order(state, order, showtimes),
            RowKind::Ticket => {
                order.tickets.iter().map(|ticket| self.ticket(state, order, ticket, showtimes)).collect()
            }
            RowKind::Line => {
                let (lines, view) = (order.lines(), showtimes.first());
                (0..).zip(&*lines).map(|(nth, line)| self.order_line(state, order, (nth, line), view)).collect()
            }
        }
    }

    fn order_line(
        &self,
        state: &State,
        order: &Order,
        (nth, sold): (u16, &OrderLine),
        view: Option<&ShowtimeView>,
    ) -> String {
        let (labels, showtime) = (self.locale.labels(), sold.showtime().and_then(|id| state.showtime(id)));
        let refunded = order.refunds.iter().flat_map(|refund| order.refunded_lines(refund));
        let (quantity, amount) =
            refunded.filter(|one| one.line == nth).fold((0, 0), |sum, one| (sum.0 + one.quantity, sum.1 + one.amount));
        let mut line = self.locale.line();
        line.text(&order.id.to_string());
        line.raw(&placed_time(state, order, view));
        line.text(state_label(state, order, self.locale));
        push_buyer(&mut line, order);
        line.text(match sold.kind() {
            ItemKind::Ticket | ItemKind::Fee | ItemKind::Extra => labels.extras,
            ItemKind::Membership => labels.memberships,
            ItemKind::Donation => labels.donations,
            ItemKind::GiftVoucher => labels.gift_voucher,
        });
        line.text(&sold.name);
        line.text(showtime.and_then(|one| state.event(one.event)).map_or("", |event| &event.details.title));
        let starts_at = showtime.map(|one| time::format_wall_time(one.details.starts_at_ms, &one.details.zone));
        line.raw(&starts_at.unwrap_or_default());
        line.number(sold.quantity as usize);
        line.number(quantity as usize);
        line.text(&order.total.currency.to_string());
        for amount in [sold.price, sold.total(), amount] {
            line.money(Money { amount, ..order.total });
        }
        line.text(&order.booking_reference().to_string());
        line.end()
    }

    fn order(&self, state: &State, order: &Order, showtimes: &[ShowtimeView]) -> String {
        let mut line = self.locale.line();
        line.text(&order.id.to_string());
        line.raw(&placed_time(state, order, showtimes.first()));
        line.text(state_label(state, order, self.locale));
        push_buyer(&mut line, order);
        line.text(payment_label(order, self.locale));
        line.text(&join_distinct(showtimes.iter().map(|view| title(state, view)), ", "));
        let dates = showtimes.iter().map(start_time);
        line.raw(&join_distinct(dates, " / "));
        line.text(&answers::labels(order, showtimes).join(", "));
        line.number(order.tickets.len());
        line.number(order.tickets.iter().filter(|ticket| ticket.is_valid()).count());
        line.text(&order.total.currency.to_string());
        line.money(order.total);
        line.money(Money { amount: order.refunded_amount(), ..order.total });
        line.text(&answers::text(order, showtimes));
        line.text(&order.note);
        line.text(&order.booking_reference().to_string());
        line.text(&order.campaign.as_ref().map_or_default(|campaign| campaign.label()));
        line.end()
    }

    fn ticket(&self, state: &State, order: &Order, ticket: &Ticket, showtimes: &[ShowtimeView]) -> String {
        let view = showtimes.get(usize::from(ticket.part));
        let priced = view.zip(ticket.line(order));
        let mut line = self.locale.line();
        line.text(&order.id.to_string());
        line.text(&ticket.id.to_string());
        line.raw(&placed_time(state, order, view));
        line.text(if ticket.is_valid() {
            state_label(state, order, self.locale)
        } else if order.was_exchanged(ticket) {
            self.locale.texts.orders.ticket_exchanged
        } else if ticket.resale.is_some() {
            self.locale.texts.orders.ticket_returned
        } else if has_set_off(state, order) {
            self.locale.texts.orders.states.cancelled
        } else {
            self.locale.texts.orders.ticket_refunded
        });
        push_buyer(&mut line, order);
        line.text(ticket.holder.as_ref().map_or("", |holder| &holder.name));
        line.text(&view.map_or_default(|view| title(state, view)));
        line.raw(&view.map_or_default(start_time));
        line.text(&view.map_or_default(|view| view.label(ticket.place)));
        line.text(&priced.map_or_default(|(view, line)| view.ticket_kind_name(line.tier, line.ticket_type)));
        line.text(&order.total.currency.to_string());
        line.money(Money { amount: priced.map_or(0, |(_, line)| line.unit_total()), ..order.total });
        line.text(&answers::text_for(state, order, ticket));
        line.text(&order.note);
        line.text(&order.booking_reference().to_string());
        line.text(&order.ticket_number(ticket.id).to_string());
        line.end()
    }
}
