//! Collects the content of each e-mail before a template is applied: showtimes, amounts, one link, and the template
//! variables. An e-mail that has become obsolete has no content, because a newer one describes the current state.
//!
//! - `frame`: the banner and the footer
//! - `tickets`: the codes, the PDF and the receipt
//! - `exchanges`: exchanges, resale, and the choice after a cancellation
//! - `changes`: another schedule, or other places
//! - `holders`: transferred tickets
//! - `money`: bank transfers, gift vouchers and invoices
//! - `lines`, `memberships`: extras and donations; a member's card, reminder and link
//! - `credit`: what is left on gift vouchers
//! - `order_list`: the tickets and credit that somebody has asked for
//! - `terminations`, `withdrawal`: notices of withdrawal and cancellation; the right to withdraw from a gift voucher
//! - `consent`: confirming consent to marketing
//! - `mailings`: e-mails to all ticket holders of a showtime
//! - `season_tickets`, `renewal`: subscriptions, and the same seats in the next season
//! - `visit`: times, directions and the refund rule
//! - `reservations`, `waitlist`, `sale_alerts`, `queue`: e-mails to people who have no order yet
//! - `accounts`, `report`: e-mails about a user's account; scheduled reports for staff
//! - `owners`: the notice to owners that the IBAN was changed
//! - `unsubscribe`: the footer of optional e-mails
//! - `examples`: sample content for the template editor

mod accounts;
pub(crate) mod changes;
mod consent;
mod credit;
pub(crate) mod examples;
mod exchanges;
mod frame;
mod holders;
mod lines;
pub(crate) mod mailings;
mod memberships;
mod money;
mod order_list;
mod owners;
mod queue;
mod renewal;
mod report;
mod reservations;
mod sale_alerts;
mod season_tickets;
mod terminations;
mod tickets;
mod unsubscribe;
mod visit;
mod waitlist;
mod withdrawal;

use std::sync::Arc;

use booking::State;
use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::finance::books::invoices::Invoice;
use booking::finance::money::Money;
use booking::ids::RefundId;
use booking::messages::contacts::{Channel, ContactId};
use booking::messages::{Message, MessageKind};
use booking::selling::orders::{Order, OrderStatus, Ticket, TicketPlace};
use documents::blocks::DateRow;
use documents::calendar;
use documents::format::Formatter;
use documents::showtime_view::{ShowtimeView, order_showtimes};
use translations::{Messages, fill};

use crate::refund_amounts::RefundAmounts;
use crate::rendering::builtin;
use crate::templates::{self, TemplateValue};
use crate::{Composer, Links};
pub(crate) use frame::{Banner, Footer};
pub(crate) use tickets::{EnclosedTickets, Stub};
use unsubscribe::{UnsubscribeFooter, unsubscribe_footer};
pub(crate) use visit::Section;

/// For the variables `day` and `time` of a template.
fn day_and_time(formatter: Formatter, details: &ShowtimeDetails) -> (String, String) {
    (formatter.format_showtime_days(details), Formatter::format_clock(details.starts_at_ms, &details.zone))
}

/// The message texts for a BCP 47 tag, and a formatter for their language. If the texts fall back to English, so do the
/// dates and amounts in them.
pub(crate) fn texts_and_formatter(tag: Option<&str>) -> (&'static Messages, Formatter) {
    let texts = translations::for_language(tag).messages;
    (texts, Formatter::for_language(Some(texts.language)))
}

/// A box in an e-mail, usually for one showtime and the recipient's places.
#[derive(Debug, Default)]
pub(crate) struct Card {
    pub(crate) title: String,
    /// For a showtime: the date, the venue and the places.
    pub(crate) lines: Vec<String>,
    /// The same as `lines`, as labels and values. If there are any, the HTML version shows these instead.
    pub(crate) facts: Vec<(&'static str, String)>,
    /// A subscription's dates, as a table below the lines.
    pub(crate) dates: Vec<DateRow>,
    pub(crate) link: Option<String>,
    /// The label of a button for `link`. Without one, the URL is shown.
    pub(crate) button: Option<&'static str>,
}

/// The data from which an e-mail is rendered.
#[derive(Debug, Default)]
pub(crate) struct EmailContent {
    /// A BCP 47 tag.
    pub(crate) language: &'static str,
    /// The sender's display name: the organization's name, or empty for an e-mail from the cluster itself.
    pub(crate) from: String,
    /// The built-in subject, which an organization's template may replace.
    pub(crate) subject: String,
    /// Set if the template for this kind of message would say something untrue.
    pub(crate) skips_template: bool,
    /// The variables for the template. Not used for an e-mail without a template.
    pub(crate) variables: Vec<(&'static str, TemplateValue)>,
    pub(crate) banner: Banner,
    pub(crate) before: Vec<String>,
    /// The paragraphs that staff wrote. URLs in them become links.
    pub(crate) announcement: Vec<String>,
    pub(crate) cards: Vec<Card>,
    pub(crate) tickets: EnclosedTickets,
    /// Times and directions.
    pub(crate) visit: Vec<Section>,
    /// The refund rule. It is shown even if the organization's text leaves out the block `visit`.
    pub(crate) refunds: Option<Section>,
    /// The cost breakdown as label and amount. The last row is the total.
    pub(crate) totals: Vec<(String, String)>,
    /// Below the total, as label and amount: the taxes that it includes, and what gift vouchers have paid.
    pub(crate) below_total: Vec<(String, String)>,
    /// The button's label and URL.
    pub(crate) link: Option<(&'static str, String)>,
    /// Whether the button stands before the cards, in an e-mail without a template.
    pub(crate) has_button_first: bool,
    pub(crate) after: Vec<String>,
    /// An iCalendar attachment.
    pub(crate) calendar: Option<String>,
    /// The caption and payload of a QR code for banking apps.
    pub(crate) qr: Option<(&'static str, String)>,
    /// Attached as a PDF.
    pub(crate) invoice: Option<Arc<Invoice>>,
    /// Whether the e-mail confirms a sale of tickets, and so must say that there is no right of withdrawal.
    pub(crate) confirms_tickets: bool,
    /// Absent in e-mails to staff and from the cluster itself.
    pub(crate) footer: Option<Footer>,
    /// Present if the recipient can opt out of this kind of e-mail.
    pub(crate) unsubscribe: Option<UnsubscribeFooter>,
}

/// An order with its showtimes and its buyer's language, shared by the methods that build e-mails about the order.
struct OrderContext<'a> {
    composer: &'a Composer,
    state: &'a State,
    links: Links,
    texts: &'static Messages,
    formatter: Formatter,
    order: Arc<Order>,
    showtimes: Vec<ShowtimeView>,
}

type WriteAboutOrder<'a> = dyn Fn(&OrderContext<'_>) -> Option<EmailContent> + 'a;

fn is_to_earlier_address(state: &State, message: &Message) -> bool {
    let is_other = |current: &str| !current.trim_ascii().eq_ignore_ascii_case(&message.to);
    let is_earlier = match message.kind.contact() {
        Some(ContactId::Order(id)) => {
            state.order(id).is_some_and(|one| !one.has_first_link() && is_other(&one.buyer.email))
        }
        Some(ContactId::Entry(id)) => {
            state.entry(id).is_some_and(|one| one.link_generation.is_some() && is_other(&one.buyer.email))
        }
        None => false,
    };
    is_earlier && message.channel() == Channel::Email
}

impl EmailContent {
    /// The message's content from the current state. `None` if the message is obsolete.
    pub(crate) fn for_message(
        composer: &Composer,
        state: &State,
        message: &Message,
        links: Links,
        now_ms: u64,
    ) -> Option<Self> {
        // A message that is sent again to an earlier address must not carry the link that has replaced its own.
        let links = if is_to_earlier_address(state, message) { Links::Hidden } else { links };
        let content = Self::for_kind(composer, state, message, links, now_ms)?;
        let mut content =
            Self { unsubscribe: unsubscribe_footer(composer, state, message, content.language, links), ..content };
        if let Some(occasion) = message.kind.occasion().filter(|_| !content.skips_template) {
            let (subject, values) =
                (builtin(occasion, content.language).subject, templates::values(occasion, &content));
            content.subject = templates::render(subject, &values, false).unwrap_or_default();
        }
        if let Some(banner) = Banner::without_order(state, &message.kind) {
            content.banner = banner;
        }
        let is_for_staff = message.kind.is_for_staff();
        Some(content.framed(composer, state, message.organization.filter(|_| !is_for_staff), message.kind.is_bulk()))
    }

    fn for_kind(composer: &Composer, state: &State, message: &Message, links: Links, now_ms: u64) -> Option<Self> {
        let order = |write: &WriteAboutOrder<'_>| Self::for_order(composer, state, message, links, write);
        let to = &*message.to;
        match &message.kind {
            MessageKind::Link(..)
            | MessageKind::PasswordSet
            | MessageKind::AddressChanged
            | MessageKind::SecondFactorRemoved
            | MessageKind::PasskeyAdded => accounts::content(composer, state, message, links),
            MessageKind::SignIn(about) => Some(accounts::sign_in(composer, state, about, links)),
            MessageKind::Waitlist(entry, kind) => waitlist::content(composer, state, *entry, *kind, links),
            MessageKind::Reservation(reservation) => reservations::content(state, reservation),
            MessageKind::ConfirmConsent(request) => consent::content(composer, state, request, links),
            MessageKind::Housemate(about) => accounts::housemate(state, about),
            MessageKind::SeatRight(about) => renewal::content(composer, state, (about, to), links, now_ms),
            MessageKind::Member(about) => memberships::content(composer, state, (about, to), links),
            MessageKind::SubscriptionCancelled(_, id) => order(&|o| o.subscription_cancelled(*id, message)),
            MessageKind::Termination(about) => terminations::content(composer, state, (about.1, message), links),
            MessageKind::Report(report) => report::content(composer, state, report),
            MessageKind::IbanChanged(change) => owners::iban(composer, state, change, to),
            MessageKind::SettingChanged(change) => owners::setting(composer, state, change, to),
            MessageKind::WebhookOff(about) => owners::webhook_off(composer, state, about.1, to),
            MessageKind::QueueLink(id, language) => {
                queue::content(composer, state, *id, language.as_deref(), to, links)
            }
            MessageKind::TemplateTest(template, order) => Self::example(composer, state, *template, *order),
            MessageKind::SaleOpens(showtime, language) => {
                sale_alerts::content(composer, state, *showtime, language.as_deref(), now_ms)
            }
            MessageKind::Tickets(_) => order(&|o| o.tickets(message)),
            MessageKind::Refund(id, refund) | MessageKind::RefundByGiftOrBank(id, refund) => order(&|o| {
                let amounts = RefundAmounts::for_message(state, message, *id, *refund)?;
                // A payment may have been reversed or charged back since this e-mail was queued.
                let is_plain = matches!(message.kind, MessageKind::Refund(..))
                    && amounts.in_money == amounts.total
                    && o.order.refund(*refund)?.ended_saving() == 0;
                if is_plain { o.refund(*refund) } else { o.repaid(message, *refund, amounts) }
            }),
            MessageKind::DisputeDecided(_, refund) => order(&|o| Some(o.dispute_decided(message, *refund))),
            MessageKind::PaymentFailed(_) => order(&|o| Some(o.payment_failed())),
            MessageKind::TicketTransferred(_, ticket, generation) => order(&|o| {
                Some(o.transferred(o.order.ticket(*ticket).filter(|t| t.is_valid() && t.generation == *generation)?))
            }),
            MessageKind::Showtime(change) => order(&|o| o.showtime_changed(change, to, message.created_at_ms)),
            MessageKind::BankTransfer(_, event) => order(&|o| o.transfer(*event)),
            MessageKind::Exchanged(_, nth) => order(&|o| o.exchanged(message, *nth)),
            MessageKind::ExchangeFailed(_) => order(&|o| o.exchange_failed()),
            MessageKind::Resale(_) => order(&|o| o.returned_for_resale()),
            MessageKind::Confirmation(_) => order(&|o| Some(o.confirmation(message))),
            MessageKind::Gift(_) => order(&|o| o.gift()),
            MessageKind::Withdrawal(_, kind) => order(&|o| o.withdrawal(*kind, to)),
            MessageKind::Invoice(_, sequence) => order(&|o| o.invoice(*sequence, false)),
            MessageKind::InvoiceDue(_, sequence) => order(&|o| o.invoice(*sequence, true)),
            MessageKind::OrderLinks(_) => order(&|o| o.order_list(message)),
            MessageKind::Reseated(_, ticket) => order(&|o| o.reseated(*ticket, to)),
            MessageKind::PlacesChanged(change) => order(&|o| o.places_changed(change, to)),
            MessageKind::TicketsVoided(_, refund) => order(&|o| o.void(*refund, to)),
            MessageKind::TicketTakenBack(_, ticket) => order(&|o| o.taken_back(*ticket, to)),
            MessageKind::Reminder(item) => order(&|o| o.reminder(item, to)),
            MessageKind::Thanks(item) => order(&|o| o.thanks(item, to)),
            MessageKind::Announcement(item) => order(&|o| o.sent_announcement(item, to)),
        }
    }

    fn for_order(
        composer: &Composer,
        state: &State,
        message: &Message,
        links: Links,
        write: &WriteAboutOrder<'_>,
    ) -> Option<Self> {
        let context = OrderContext::new(composer, state, state.order(message.kind.order()?)?, links)?;
        let email = write(&context)?;
        let from =
            state.organization(context.order.organization).map_or_default(|organization| organization.name.to_string());
        // The orders of one e-mail address may belong to several organizations, so their list names its own sender.
        let from = if let MessageKind::OrderLinks(_) = message.kind { email.from.clone() } else { from };
        Some(Self { language: context.texts.language, from, ..email })
    }
}

impl<'a> OrderContext<'a> {
    fn new(composer: &'a Composer, state: &'a State, order: &Arc<Order>, links: Links) -> Option<Self> {
        let (texts, formatter) = texts_and_formatter(order.buyer.language.as_deref());
        let showtimes = order_showtimes(state, order)?;
        Some(Self { composer, state, links, texts, formatter, order: order.clone(), showtimes })
    }

    fn link(&self, path: &str, token: impl FnOnce() -> String) -> String {
        match self.links {
            Links::Shown => format!("{}{path}#{}", self.composer.base_url, token()),
            Links::Hidden => format!("{}{path}#…", self.composer.base_url),
        }
    }

    fn order_link(&self, order: &Order) -> String {
        self.link(&format!("/o/{}", order.id), || self.composer.signer.order_token(order))
    }

    fn ticket_link(&self, ticket: &Ticket) -> String {
        self.link(&format!("/t/{}", ticket.id), || self.composer.signer.ticket_token(ticket.id, ticket.generation))
    }

    /// A name that staff have entered, in the buyer's language.
    fn translated<'n>(&'n self, name: &'n str) -> &'n str {
        let organization = self.state.organization(self.order.organization);
        organization.map_or(name, |organization| organization.brand.in_language(self.texts.language, name))
    }

    fn format_money(&self, amount: i64) -> String {
        self.formatter.format_money(Money { amount, ..self.order.total })
    }

    fn title(&self, view: &ShowtimeView) -> String {
        self.state.event(view.showtime.event).map_or_default(|event| event.details.title.to_string())
    }

    fn format_time(&self, view: &ShowtimeView, ms: u64) -> String {
        self.formatter.format_time_in_zone(ms, &view.showtime.details.zone)
    }

    fn has_several_showtimes(&self) -> bool {
        self.showtimes.windows(2).any(|pair| matches!(pair, [a, b] if a.showtime.id != b.showtime.id))
    }

    /// Names one of several showtimes by its event, day and time.
    fn showtime_name(&self, view: &ShowtimeView) -> String {
        let details = &view.showtime.details;
        let day = self.formatter.format_showtime_short_days(details);
        let time = Formatter::format_clock(details.starts_at_ms, &details.zone);
        format!("{}, {day}, {time}", view.title())
    }

    /// The banner with the titles of `showtimes` and the poster of the first.
    fn banner<'v>(showtimes: impl Iterator<Item = &'v ShowtimeView>) -> Banner {
        let mut showtimes = showtimes.peekable();
        let event = showtimes.peek().map(|view| view.showtime.event);
        Banner { title: join_distinct(showtimes.map(|view| view.title().to_owned())), event, ..Banner::default() }
    }

    /// The showtimes that have selected tickets, or all showtimes if no ticket is selected.
    fn selected_parts(&self, is_selected: impl Fn(&Ticket) -> bool) -> Vec<(u16, &ShowtimeView)> {
        let parts: Vec<u16> = self.order.tickets.iter().filter(|t| is_selected(t)).map(|t| t.part).collect();
        (0_u16..).zip(&self.showtimes).filter(|(part, _)| parts.is_empty() || parts.contains(part)).collect()
    }

    fn booking_reference(&self) -> (&'static str, String) {
        (self.formatter.texts.booking_reference, self.order.booking_reference().to_string())
    }

    /// The labels of the tickets' places, as on the venue's signs. Consecutive equal labels are merged with a count.
    fn place_labels<'t>(&self, view: &ShowtimeView, tickets: impl Iterator<Item = &'t Ticket>) -> Vec<String> {
        let mut places: Vec<(String, usize)> = Vec::new();
        for ticket in tickets {
            let label = self.formatter.format_place(view, ticket.place);
            match places.last_mut().filter(|(last, _)| *last == label) {
                Some((_, count)) => *count += 1,
                None => places.push((label, 1)),
            }
        }
        places.into_iter().map(|(label, n)| if n > 1 { format!("{n} × {label}") } else { label }).collect()
    }

    fn venue(&self, view: &ShowtimeView) -> String {
        self.state.venue(view.plan.venue).map_or_default(|venue| documents::venue::name_and_address(&venue.details))
    }

    /// A showtime's card: the event's title, the date, the venue and the places of `tickets`.
    fn card<'t>(&self, view: &ShowtimeView, tickets: impl Iterator<Item = &'t Ticket>) -> Card {
        let (details, labels) = (&view.showtime.details, &self.texts.ticket);
        let notice = match details.state {
            ShowtimeState::Cancelled => Some(self.formatter.texts.cancelled),
            ShowtimeState::Postponed => Some(self.formatter.texts.postponed),
            ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => None,
        };
        let tickets: Vec<&Ticket> = tickets.collect();
        // A cancelled showtime keeps its date, by which the buyer knows it. A postponed one must not seem to have any.
        let with_notice = |date: String| match notice {
            Some(notice) if details.state == ShowtimeState::Cancelled => format!("{date}\n{notice}"),
            Some(notice) => notice.to_owned(),
            None => date,
        };
        let when = with_notice(self.formatter.format_showtime(details));
        let lines = [when, self.venue(view)].into_iter().chain(self.place_labels(view, tickets.iter().copied()));
        let day = self.formatter.format_showtime_short_days(details);
        let start = notice.is_none().then(|| Formatter::format_clock(details.starts_at_ms, &details.zone));
        let venue = self.state.venue(view.plan.venue).map(|venue| venue.details.name.to_string());
        let places = self.formatter.format_places(view, tickets.iter().map(|ticket| ticket.place));
        let has_seats = tickets.iter().any(|ticket| matches!(ticket.place, TicketPlace::Seat(_)));
        let facts = [
            (labels.date, with_notice(day)),
            (if view.is_timed_entry() { labels.entry } else { labels.starts }, start.unwrap_or_default()),
            (labels.venue, venue.unwrap_or_default()),
            (if has_seats { labels.seats } else { labels.tickets }, places.join("\n")),
        ];
        Card {
            title: self.title(view),
            lines: lines.filter(|line| !line.is_empty()).collect(),
            facts: facts.into_iter().filter(|(_, value)| !value.is_empty()).collect(),
            ..Card::default()
        }
    }

    /// The cards and template variables for the selected tickets. Covers all showtimes of the order if no ticket is
    /// selected.
    fn ticket_content(&self, name: &str, is_selected: impl Fn(&Ticket) -> bool) -> EmailContent {
        let tickets: Vec<&Ticket> = self.order.tickets.iter().filter(|ticket| is_selected(ticket)).collect();
        let tickets_of_part = |part: u16| tickets.iter().copied().filter(move |ticket| ticket.part == part);
        let selected_parts = self.selected_parts(&is_selected);
        let first = selected_parts.first().map(|(_, view)| *view);
        let (day, time) = first.map_or_default(|view| day_and_time(self.formatter, &view.showtime.details));
        let places = selected_parts.iter().flat_map(|(part, view)| self.place_labels(view, tickets_of_part(*part)));
        let banner = Self::banner(selected_parts.iter().map(|(_, view)| *view));
        let mut content = EmailContent {
            variables: vec![
                ("name", name.trim().into()),
                ("event", banner.title.as_str().into()),
                ("day", day.into()),
                ("time", time.into()),
                ("venue", first.map_or_default(|view| self.venue(view)).into()),
                ("seats", places.collect::<Vec<_>>().join("; ").into()),
                ("tickets", tickets.len().into()),
            ],
            cards: selected_parts.iter().map(|(part, view)| self.card(view, tickets_of_part(*part))).collect(),
            banner,
            ..EmailContent::default()
        };
        content.variables.extend(self.venue_note_variables(first));
        content
    }

    /// Like `ticket_content`, plus what only the buyer may see: the booking reference and the order's link.
    fn buyer_content(&self, label: &'static str, is_selected: impl Fn(&Ticket) -> bool) -> EmailContent {
        let mut content = self.ticket_content(&self.order.buyer.name, is_selected);
        content.variables.push(("order", self.order.booking_reference().to_string().into()));
        content.banner.reference = Some(self.booking_reference());
        content.link = Some((label, self.order_link(&self.order)));
        content
    }

    /// One card for each showtime of the order that has selected tickets.
    fn cards(&self, is_selected: impl Fn(&Ticket) -> bool) -> Vec<Card> {
        let parts = (0_u16..).zip(&self.showtimes).filter_map(|(part, view)| {
            let mut tickets = self.order.tickets.iter().filter(|t| t.part == part && is_selected(t)).peekable();
            tickets.peek()?;
            Some(self.card(view, tickets))
        });
        parts.collect()
    }

    fn greeting(&self) -> Vec<String> {
        self.greet(&self.order.buyer.name)
    }

    fn greet(&self, name: &str) -> Vec<String> {
        let name = name.trim();
        if name.is_empty() { Vec::new() } else { vec![fill(self.texts.greeting, &[("name", name)])] }
    }

    fn calendar(&self) -> Option<String> {
        calendar::order_calendar(self.state, &self.order, &self.showtimes, &self.composer.base_url)
    }

    fn refund(&self, id: RefundId) -> Option<EmailContent> {
        let refund = self.order.refunds.iter().find(|refund| refund.id == id)?;
        let amount = if refund.amount == 0 { String::new() } else { self.format_money(refund.amount) };
        let mut content =
            self.buyer_content(self.texts.buttons.view_order, |ticket| refund.tickets.contains(&ticket.id));
        let is_lost = self.order.is_refund_of_lost_sale(refund);
        let more: [(&'static str, TemplateValue); 4] = [
            ("amount", amount.into()),
            ("cash", self.order.online().is_none().into()),
            // A refund without tickets is for a payment that arrived too late for any to be issued.
            ("late", (refund.tickets.is_empty() && !is_lost).into()),
            ("reason", if is_lost { self.texts.refund.lost_sale } else { &*refund.reason }.into()),
        ];
        content.variables.extend(more);
        Some(content)
    }

    fn payment_failed(&self) -> EmailContent {
        let mut content = self.buyer_content(self.texts.buttons.view_order, |_| false);
        let status = self.state.order_status(&self.order);
        content.variables.push(("declined", (status == OrderStatus::Failed).into()));
        content.variables.push(("cancelled", (status == OrderStatus::CalledOff).into()));
        let offer_end = self.order.parts.iter().zip(&self.showtimes).find_map(|(part, view)| {
            Some(self.format_time(view, self.state.offer_stands_until_ms(&self.order, part, self.state.now_ms())?))
        });
        content.variables.push(("until", offer_end.unwrap_or_default().into()));
        content
    }
}

fn join_distinct(titles: impl Iterator<Item = String>) -> String {
    let mut distinct: Vec<String> = Vec::new();
    for title in titles {
        if !distinct.contains(&title) {
            distinct.push(title);
        }
    }
    distinct.join(", ")
}
