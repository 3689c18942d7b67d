//! `/api/v1/attendees`: everybody who has a valid ticket for a showtime or an event, by surname.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use axum::extract::State as AxumState;
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::ids::{EventId, OrderId, OrganizationId, PlanId, ShowtimeId, TicketId};
use booking::selling::door::Direction;
use booking::selling::orders::{BookingReference, Order, Ticket, TicketNumber};
use documents::excel::ExcelWriter;
use documents::showtime_view::ShowtimeView;
use documents::spreadsheet::{BOM, Cell, Locale};
use documents::time::format_wall_time;
use itertools::Itertools as _;
use search::names::NameQuery;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::finance::spreadsheet::{Format, attachment, locale_in_query};
use crate::http::pagination::ListQuery;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::people;
use crate::json::time::Time;

#[derive(Debug, Deserialize, utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct AttendeeFilter {
    /// All its showtimes. Name either this or `showtime`
    #[param(value_type = Option<String>)]
    event: Option<EventId>,
    #[param(value_type = Option<String>)]
    showtime: Option<ShowtimeId>,
    /// Only those who first came in at this time or later
    arrived_since: Option<Time>,
    /// Part of the name on the ticket, or of the buyer's
    q: Option<String>,
    /// `json` (the default), or `csv` or `xlsx` for the whole list
    #[param(value_type = Option<String>)]
    format: Option<Format>,
    /// Of a file's headings: `en` (the default), `de`, `fr` or `tr`
    language: Option<String>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Attendee)]
struct AttendeeJson<'a> {
    /// The ticket's holder, or else the person who was named, or else its buyer.
    name: &'a str,
    #[schema(value_type = String)]
    ticket: TicketId,
    #[schema(value_type = String)]
    number: TicketNumber,
    #[schema(value_type = String)]
    order: OrderId,
    #[schema(value_type = String)]
    booking_reference: BookingReference,
    buyer: &'a str,
    /// The holder's address, or else the buyer's.
    email: &'a str,
    #[schema(value_type = String)]
    showtime: ShowtimeId,
    starts_at: Time,
    ticket_type_name: String,
    /// Section, row and number, or the name of the area.
    label: String,
    /// The name of the subscription or the pass that the ticket belongs to.
    #[serde(skip_serializing_if = "Option::is_none")]
    package_name: Option<&'a str>,
    /// What the order has for this showtime, such as `2 × Camping`. Only with its first ticket, so that nothing counts
    /// twice.
    extras: Vec<String>,
    /// When they first came in.
    #[serde(skip_serializing_if = "Option::is_none")]
    arrived_at: Option<Time>,
    inside: bool,
    /// By the ID of the question: the ticket's own answer, or that of its whole order.
    answers: BTreeMap<&'a str, &'a str>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AttendeeQuestion)]
struct QuestionJson<'a> {
    id: &'a str,
    text: &'a str,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = AttendeeList)]
struct ListJson<'a> {
    /// The event's questions apart from the name, and then those that it no longer asks.
    questions: Vec<QuestionJson<'a>>,
    /// How many match, on all pages.
    total: usize,
    /// How many of them have come in.
    arrived: usize,
    items: Vec<AttendeeJson<'a>>,
    next_cursor: Option<String>,
}

/// A ticket with its order, and its position there.
#[derive(Clone, Copy)]
struct Row<'a> {
    order: &'a Order,
    ticket: &'a Ticket,
    nth: usize,
    name: &'a str,
    showtime: ShowtimeId,
}

/// By plan and version of the prices, which nearly all orders share. They only serve for names and labels.
type Views = BTreeMap<(ShowtimeId, PlanId, u32), ShowtimeView>;

struct Attendees<'a> {
    state: &'a State,
    event: EventId,
    rows: Vec<Row<'a>>,
}

impl<'a> Attendees<'a> {
    fn find(state: &'a State, organization: OrganizationId, filter: &AttendeeFilter) -> Result<Self, Problem> {
        let (event, showtimes): (_, BTreeSet<ShowtimeId>) = match (filter.event, filter.showtime) {
            (Some(event), None) => (Some(event), state.showtimes_of(event).map(|showtime| showtime.id).collect()),
            (None, Some(id)) => (state.showtime(id).map(|showtime| showtime.event), [id].into()),
            _ => return Err(Problem::malformed("query", "event", "expected either event or showtime")),
        };
        let event = event.and_then(|id| state.event(id)).filter(|event| event.organization == organization);
        let event = event.ok_or_else(|| Kind::NotFound.problem())?.id;
        let wanted = filter.q.as_deref().map(NameQuery::new);
        let is_wanted = |row: &Row<'_>| {
            let mut names = [row.name, &row.order.buyer.name].into_iter().dedup();
            filter.arrived_since.is_none_or(|since| row.ticket.arrived_at_ms().is_some_and(|at_ms| since.0 <= at_ms))
                && wanted.as_ref().is_none_or(|wanted| names.any(|name| wanted.matches(name)))
        };
        let mut rows = Vec::new();
        for showtime in showtimes {
            for order in state.orders_of_showtime(showtime).map(Arc::as_ref) {
                let is_here = |ticket: &Ticket| order.part_of(ticket).is_some_and(|part| part.showtime == showtime);
                let own = order.tickets.iter().enumerate().filter(|(_, ticket)| ticket.is_valid() && is_here(ticket));
                let own = own.map(|(nth, ticket)| Row { order, ticket, nth, name: order.name_on(ticket), showtime });
                rows.extend(own.filter(is_wanted));
            }
        }
        rows.sort_by_key(|row| state.showtime(row.showtime).map(|showtime| showtime.details.starts_at_ms));
        people::sort_by_surname(state, organization, &mut rows, |row| row.name);
        Ok(Self { state, event, rows })
    }

    fn questions(&self) -> Vec<QuestionJson<'a>> {
        let current = self.state.event(self.event).into_iter().flat_map(|event| &event.details.questions);
        let asked = self.rows.iter().flat_map(|row| &row.order.questions);
        let former = asked.filter(|asked| asked.event == self.event && !asked.answers.is_empty());
        let all = current.chain(former.map(|asked| &asked.question)).filter(|question| question.name.is_none());
        all.unique_by(|one| &one.id).map(|one| QuestionJson { id: &one.id, text: &one.text }).collect()
    }

    fn extras(&self, row: Row<'_>) -> Vec<String> {
        let is_first = row.order.valid_tickets_at(row.showtime).next().is_some_and(|first| first.id == row.ticket.id);
        let orders = self.state.with_additions(row.order).filter(|_| is_first);
        let lines = orders.flat_map(|order| {
            let here = order.extras().filter(move |(.., extra)| self.state.is_extra_for(extra, row.showtime));
            here.map(move |(nth, line, _)| (order.left_of_line(nth), &line.name))
        });
        lines.filter(|(left, _)| *left > 0).map(|(left, name)| format!("{left} × {name}")).collect()
    }

    fn json(&self, row: Row<'a>, views: &mut Views) -> Option<AttendeeJson<'a>> {
        let Row { order, ticket, nth, name, showtime } = row;
        let (part, line) = order.part_of(ticket).zip(ticket.line(order))?;
        let view = match views.entry((showtime, part.places.plan, part.places.prices)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(ShowtimeView::for_places(self.state, showtime, &part.places)?),
        };
        let asked = order.questions.iter().filter(|asked| asked.event == self.event && asked.question.name.is_none());
        let season_seat = order.season_ticket_of(ticket).and_then(|id| order.season_seat(id));
        let booking_reference = order.booking_reference();
        Some(AttendeeJson {
            name,
            ticket: ticket.id,
            number: order.number_with(booking_reference, ticket),
            order: order.id,
            booking_reference,
            buyer: &order.buyer.name,
            email: ticket.holder.as_ref().map_or(&order.buyer.email, |holder| &holder.email),
            showtime,
            starts_at: Time(view.showtime.details.starts_at_ms),
            ticket_type_name: view.ticket_kind_name(line.tier, line.ticket_type),
            label: view.label(ticket.place),
            package_name: season_seat.map(|seat| self.state.package_name(seat.package)),
            extras: self.extras(row),
            arrived_at: ticket.arrived_at_ms().map(Time),
            inside: ticket.admission.as_ref().is_some_and(|last| last.direction == Direction::In),
            answers: asked.filter_map(|asked| Some((&*asked.question.id, asked.answer_for(nth)?))).collect(),
        })
    }

    fn page(&self, query: &ListQuery) -> Result<ListJson<'a>, Problem> {
        let (page, mut views) = (query.short_page(self.rows.iter().copied())?, Views::new());
        Ok(ListJson {
            questions: self.questions(),
            total: self.rows.len(),
            arrived: self.rows.iter().filter(|row| row.ticket.admission.is_some()).count(),
            items: page.items.into_iter().filter_map(|row| self.json(row, &mut views)).collect(),
            next_cursor: page.next_cursor,
        })
    }

    fn cells(&self, one: &AttendeeJson<'_>, questions: &[QuestionJson<'_>]) -> Vec<Cell> {
        let zone = self.state.showtime(one.showtime).map_or("UTC", |showtime| &showtime.details.zone);
        let time = |at: Option<Time>| at.map_or(Cell::Empty, |at| Cell::DateTime(format_wall_time(at.0, zone)));
        let text = |text: &str| Cell::Text(text.to_owned());
        let own = [
            text(one.name),
            time(Some(one.starts_at)),
            text(&one.ticket_type_name),
            text(&one.label),
            text(one.package_name.unwrap_or_default()),
            text(&one.extras.join(", ")),
            time(one.arrived_at),
            text(&one.number.to_string()),
            text(one.buyer),
            text(one.email),
        ];
        let answers = questions.iter().map(|question| text(one.answers.get(question.id).unwrap_or(&"")));
        own.into_iter().chain(answers).collect()
    }

    fn file(&self, locale: Locale, format: Format) -> Result<Vec<u8>, Problem> {
        let (texts, questions, mut views) = (&locale.texts.orders.columns, self.questions(), Views::new());
        let own = [
            texts.name,
            texts.date,
            texts.ticket_type,
            texts.place,
            texts.pass,
            locale.labels().extras,
            texts.arrived,
            texts.ticket_number,
            texts.buyer,
            texts.email,
        ];
        let headings = own.into_iter().chain(questions.iter().map(|question| question.text)).collect_vec();
        let mut rows = self.rows.iter().filter_map(|row| Some(self.cells(&self.json(*row, &mut views)?, &questions)));
        if format == Format::Xlsx {
            let mut excel = ExcelWriter::with_temporary_file(&headings)?;
            rows.try_for_each(|row| excel.add_rows(&[row]))?;
            return Ok(excel.finish()?);
        }
        let headings = headings.into_iter().map(|heading| Cell::Text(heading.to_owned())).collect_vec();
        let lines = [headings].into_iter().chain(rows).map(|row| locale.csv_row(&row));
        Ok([BOM.to_string()].into_iter().chain(lines).collect::<String>().into_bytes())
    }
}

#[utoipa::path(get, path = "/api/v1/attendees", tag = "At the door", summary = "List attendees",
    description = "One item for each valid ticket, by surname. Without `limit`, all are returned. A file has a column \
        for each question.", params(AttendeeFilter),
    responses((status = 200, description = "The attendees", content((ListJson = "application/json"), (String = "text/csv"),
        (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")))))]
pub(crate) async fn list(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<Response, Problem> {
    let organization = request.caller.authorized()?.organization;
    let (query, filter): (_, AttendeeFilter) = request.list()?;
    let (locale, format) = (locale_in_query(filter.language.as_deref())?, filter.format.unwrap_or(Format::Json));
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let copy = app.cluster.detach();
    let response = app.selling.order_pool.run(move || {
        let attendees = Attendees::find(copy.state(), organization, &filter)?;
        if format == Format::Json {
            return Ok(ApiResponse::ok(&attendees.page(&query)?)?.at_index(copy.index()).into_response());
        }
        query.reject_pagination()?;
        Ok(attachment(attendees.file(locale, format)?, "attendees", format))
    });
    Box::pin(response).await?
}
