//! Sample e-mails for the template editor. They use an order's data, and obviously fictitious data for whatever is
//! missing or if there is no order. Their links do not work.

use booking::State;
use booking::ids::{OrderId, OrganizationId};
use booking::messages::templates::{Occasion, TemplateId};
use booking::selling::inventory::PlaceState;
use booking::selling::orders::Ticket;
use documents::format::Formatter;
use translations::{Messages, fill};

use super::{Banner, Card, EmailContent, EnclosedTickets, OrderContext, Stub, texts_and_formatter};
use crate::templates::{TemplateValue, variable_names};
use crate::{Composer, Links};

/// How many recent orders are scanned for one with tickets.
const ORDERS_SCANNED_MAX: usize = 200;
const DAY_MS: u64 = 86_400_000;
/// The time of day of sample dates (20:00).
const EVENING_MS: u64 = 72_000_000;

/// The organization's newest order with sold tickets. Only the last `ORDERS_SCANNED_MAX` orders are searched.
pub fn newest_sold_order(state: &State, organization: OrganizationId) -> Option<OrderId> {
    let newest = state.orders_in_memory_of(organization, OrderId::ALL).rev().take(ORDERS_SCANNED_MAX);
    newest.filter(|order| order.place_state() == Some(PlaceState::Sold)).map(|order| order.id).next()
}

impl EmailContent {
    /// The sample content for a template. `None` if the order no longer exists.
    pub(crate) fn example(
        composer: &Composer,
        state: &State,
        template: TemplateId,
        order: Option<OrderId>,
    ) -> Option<Self> {
        let (texts, formatter) = texts_and_formatter(Some(template.language.name()));
        let example = &texts.preview;
        let order = match order {
            Some(id) => Some(state.order(id).filter(|order| order.organization == template.organization)?.clone()),
            None => None,
        };
        let evening_ms = state.now_ms() / DAY_MS * DAY_MS + EVENING_MS;
        let evening = |days: u64| formatter.format_time_in_zone(evening_ms + days * DAY_MS, "UTC");
        let (mut content, id, total) = if let Some(order) = order {
            let source =
                OrderContext { texts, formatter, ..OrderContext::new(composer, state, &order, Links::Hidden)? };
            let has_valid_tickets = order.tickets.iter().any(Ticket::is_valid);
            let is_shown = |ticket: &Ticket| ticket.is_valid() || !has_valid_tickets;
            let filled = Self {
                tickets: source.enclose(is_shown),
                visit: source.visit_sections(is_shown),
                refunds: source.refund_section(is_shown),
                totals: source.totals(),
                below_total: source.included_taxes(),
                ..source.ticket_content(&order.buyer.name, is_shown)
            };
            (filled, order.booking_reference().to_string(), source.format_money(order.total.amount))
        } else {
            (
                fictitious_content(evening_ms + 7 * DAY_MS, texts, formatter),
                example.order.to_owned(),
                example.total.to_owned(),
            )
        };
        let variables: [(&'static str, TemplateValue); 13] = [
            ("subject", fill(texts.letter.cards_subject, &[("package", example.event)]).into()),
            ("renewal", true.into()),
            ("order", id.as_str().into()),
            ("total", total.as_str().into()),
            ("amount", total.into()),
            ("reason", example.reason.into()),
            ("giver", example.ticket_sender.into()),
            ("planned", evening(6).into()),
            ("until", evening(0).into()),
            ("opens", evening(0).into()),
            ("waits_for", evening(6).into()),
            ("still_waits", true.into()),
            ("doors", "19:00".into()),
        ];
        content.variables.extend(variables);
        if variable_names(template.occasion).any(|name| name == "order") {
            content.banner.reference = Some((formatter.texts.booking_reference, id));
        }
        content.keep_parts_of(template.occasion, texts);
        let label = button_label(template.occasion, texts);
        let from = state.organization(template.organization)?.name.to_string();
        Some(Self {
            language: texts.language,
            from,
            link: label.map(|label| (label, format!("{}/o/…", composer.base_url))),
            ..content
        })
    }

    /// Removes the parts that the real e-mail for an occasion does not have.
    fn keep_parts_of(&mut self, occasion: Occasion, texts: &Messages) {
        if occasion == Occasion::Tickets {
            texts.ticket.booked.clone_into(&mut self.banner.news);
            self.confirms_tickets = true;
        } else {
            self.totals.clear();
            self.below_total.clear();
        }
        if !matches!(occasion, Occasion::Tickets | Occasion::Moved | Occasion::Postponed) {
            self.refunds = None;
        }
        if !matches!(occasion, Occasion::Tickets | Occasion::Transferred | Occasion::Reseated) {
            self.tickets = EnclosedTickets::default();
        }
    }
}

fn button_label(occasion: Occasion, texts: &Messages) -> Option<&'static str> {
    let buttons = &texts.buttons;
    match occasion {
        Occasion::Tickets | Occasion::Reseated | Occasion::Reminder => Some(buttons.show_tickets),
        Occasion::SaleOpens => Some(buttons.choose_seats),
        Occasion::Thanks => Some(buttons.view_programme),
        Occasion::Transferred => Some(buttons.show_ticket),
        Occasion::Void | Occasion::Letter => None,
        Occasion::Refund | Occasion::PaymentFailed | Occasion::Moved | Occasion::Postponed | Occasion::Cancelled => {
            Some(buttons.view_order)
        }
        Occasion::WaitlistConfirm => Some(buttons.join_waitlist),
        Occasion::WaitlistJoined => Some(buttons.view_waitlist_entry),
        Occasion::WaitlistOffered | Occasion::WaitlistInvited | Occasion::WaitlistEnding => Some(buttons.book_offer),
        Occasion::WaitlistLapsed => Some(buttons.view_event),
    }
}

/// The content of a made-up order for a showtime at `starts_at_ms`.
fn fictitious_content(starts_at_ms: u64, texts: &Messages, formatter: Formatter) -> EmailContent {
    let example = &texts.preview;
    let moment = formatter.format_time_in_zone(starts_at_ms, "UTC");
    let moment = moment.as_str();
    let facts = vec![
        (texts.ticket.date, formatter.format_short_date(starts_at_ms, "UTC")),
        (texts.ticket.starts, Formatter::format_clock(starts_at_ms, "UTC")),
        (texts.ticket.venue, example.venue.to_owned()),
        (texts.ticket.seats, example.seats.join("\n")),
    ];
    let number = format!("{}: {}", formatter.texts.ticket_number, example.order);
    let stub = |seat: &&str| Stub { place: (*seat).to_owned(), lines: Vec::new(), number: number.clone() };
    let (day, time) = moment.rsplit_once(", ").unwrap_or((moment, ""));
    let lines = [moment, example.venue].into_iter().chain(example.seats.iter().copied());
    EmailContent {
        variables: vec![
            ("name", example.buyer.into()),
            ("event", example.event.into()),
            ("day", day.into()),
            ("time", time.into()),
            ("venue", example.venue.into()),
            ("seats", example.seats.join("; ").into()),
            ("tickets", example.seats.len().into()),
        ],
        cards: vec![Card {
            title: example.event.to_owned(),
            lines: lines.map(str::to_owned).collect(),
            facts,
            ..Card::default()
        }],
        banner: Banner { title: example.event.to_owned(), ..Banner::default() },
        tickets: EnclosedTickets {
            stubs: example.seats.iter().map(stub).collect(),
            note: texts.ticket.attached.to_owned(),
            to_print: None,
        },
        totals: vec![(texts.receipt.total.to_owned(), example.total.to_owned())],
        ..EmailContent::default()
    }
}
