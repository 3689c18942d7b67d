//! E-mails to all ticket holders of a showtime: a reminder, a thank-you, and messages from staff.

use std::sync::Arc;

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::limits::{ORDER_LOOKUP_RESULTS_MAX, ORDERS_SCANNED_MAX};
use booking::messages::mailings::{Announcement, MailingItem, MailingStatus, takes_place};
use booking::selling::orders::{Order, Ticket};
use documents::showtime_view::ShowtimeView;
use translations::fill;

use super::holders::is_held_by;
use super::{Card, EmailContent, OrderContext};
use crate::autolink::paragraphs;
use crate::{Composer, Links};

/// A button's label and URL.
type ButtonLink = Option<(&'static str, String)>;

/// If there is only one card, moves its link to the button.
fn promote_single_link(mut cards: Vec<Card>, label: &'static str) -> (Vec<Card>, ButtonLink) {
    let link = if let [only] = cards.as_mut_slice() { only.link.take() } else { None };
    (cards, link.map(|link| (label, link)))
}

/// The content of an unsent announcement as one recipient would see it, with links that do not work.
pub(crate) fn preview(
    composer: &Composer,
    state: &State,
    order: &Arc<Order>,
    item: &MailingItem,
    announcement: &Announcement,
    to: &str,
) -> Option<EmailContent> {
    let context = OrderContext::new(composer, state, order, Links::Hidden)?;
    let from = state.organization(order.organization).map_or_default(|organization| organization.name.to_string());
    let email = EmailContent { language: context.texts.language, from, ..context.announcement(item, announcement, to) };
    Some(email.framed(composer, state, Some(order.organization), true))
}

impl OrderContext<'_> {
    fn showtime_of(&self, item: &MailingItem) -> Option<&ShowtimeView> {
        self.showtimes.iter().find(|view| view.showtime.id == item.showtime)
    }

    /// Whether the ticket is valid and is for the mailing's showtime.
    fn is_valid_for(&self, item: &MailingItem, ticket: &Ticket) -> bool {
        let part = self.order.parts.get(usize::from(ticket.part));
        ticket.is_valid() && part.is_some_and(|part| part.showtime == item.showtime)
    }

    /// A showtime's card with the tickets' places, the time that doors open, and the entrances to use.
    fn admission_card<'t>(&self, view: &ShowtimeView, tickets: impl Iterator<Item = &'t Ticket> + Clone) -> Card {
        let mut card = self.card(view, tickets.clone());
        let opens = self.doors_open(view);
        if !opens.is_empty() {
            let after_date = card.lines.len().min(1);
            card.lines.insert(after_date, fill(self.texts.doors_open, &[("time", &opens)]));
            card.facts.push((self.texts.ticket.doors, opens));
        }
        let mut entrances: Vec<String> = tickets.filter_map(|ticket| view.entrance(ticket.place)).collect();
        entrances.sort_unstable();
        entrances.dedup();
        if !entrances.is_empty() {
            card.lines.push(format!("{}: {}", self.formatter.texts.entrance, entrances.join(", ")));
            card.facts.push((self.formatter.texts.entrance, entrances.join(", ")));
        }
        card
    }

    /// The cards, with links, for the recipient's tickets to the showtime: for a buyer, those in all their orders; for
    /// a holder, those transferred to them from this order.
    fn recipient_cards(&self, item: &MailingItem, to: &str) -> Vec<Card> {
        if item.ticket.is_some() {
            let held =
                self.order.tickets.iter().filter(|ticket| self.is_valid_for(item, ticket) && is_held_by(ticket, to));
            let to_card = |ticket: &Ticket| {
                let view = self.showtimes.get(usize::from(ticket.part))?;
                let card = self.admission_card(view, std::iter::once(ticket));
                Some(Card { link: Some(self.ticket_link(ticket)), ..card })
            };
            return held.filter_map(to_card).collect();
        }
        let has_showtime = |order: &&Arc<Order>| order.parts.iter().any(|part| part.showtime == item.showtime);
        let orders = self
            .state
            .orders_in_memory_of_address(to)
            .take(ORDERS_SCANNED_MAX)
            .filter(has_showtime)
            .take(ORDER_LOOKUP_RESULTS_MAX);
        let mut contexts: Vec<OrderContext> =
            orders.filter_map(|order| OrderContext::new(self.composer, self.state, order, self.links)).collect();
        contexts.reverse();
        contexts.iter().flat_map(|context| context.buyer_cards(item)).collect()
    }

    /// The cards for this order's tickets to the showtime that the buyer has not transferred to someone else.
    fn buyer_cards(&self, item: &MailingItem) -> Vec<Card> {
        let is_kept = |ticket: &&Ticket| {
            let buyer = &self.order.buyer.email;
            let is_transferred = |email: &str| !email.trim().is_empty() && !is_held_by(ticket, buyer);
            self.is_valid_for(item, ticket)
                && !ticket.holder.as_ref().is_some_and(|holder| is_transferred(&holder.email))
        };
        let parts = (0_u16..).zip(&self.showtimes).filter_map(|(part, view)| {
            let tickets = self.order.tickets.iter().filter(move |ticket| ticket.part == part).filter(is_kept);
            tickets.clone().next()?;
            Some(self.admission_card(view, tickets))
        });
        let mut cards: Vec<Card> = parts.collect();
        if let Some(last) = cards.last_mut() {
            last.link = Some(self.order_link(&self.order));
        }
        cards
    }

    /// The template variables for the buyer or holder who gets the e-mail.
    fn recipient_content(&self, item: &MailingItem, to: &str) -> EmailContent {
        let holder = item.ticket.and_then(|id| self.order.ticket(id)?.holder.as_ref());
        let name = holder.map_or(&self.order.buyer.name, |holder| &holder.name);
        let is_theirs =
            |ticket: &Ticket| self.is_valid_for(item, ticket) && (holder.is_none() || is_held_by(ticket, to));
        self.ticket_content(name, is_theirs)
    }

    fn button_label(&self, item: &MailingItem) -> &'static str {
        if item.ticket.is_some() { self.texts.buttons.show_ticket } else { self.texts.buttons.show_tickets }
    }

    pub(super) fn reminder(&self, item: &MailingItem, to: &str) -> Option<EmailContent> {
        let view = self.showtime_of(item)?;
        let is_soon = takes_place(&view.showtime, item.starts_at_ms) && self.state.now_ms() < item.starts_at_ms;
        let cards = self.recipient_cards(item, to);
        if !is_soon || cards.is_empty() {
            return None;
        }
        let (cards, link) = promote_single_link(cards, self.button_label(item));
        let mut content = self.recipient_content(item, to);
        content.variables.push(("doors", self.doors_open(view).into()));
        Some(EmailContent { cards, link, visit: self.directions(view).into_iter().collect(), ..content })
    }

    pub(super) fn thanks(&self, item: &MailingItem, to: &str) -> Option<EmailContent> {
        let view = self.showtime_of(item)?;
        let took_place = !matches!(view.showtime.details.state, ShowtimeState::Cancelled | ShowtimeState::Postponed);
        if !took_place || self.recipient_cards(item, to).is_empty() {
            return None;
        }
        let programme = format!("{}/?organization={}", self.composer.base_url, self.order.organization);
        Some(EmailContent {
            link: Some((self.texts.buttons.view_programme, programme)),
            ..self.recipient_content(item, to)
        })
    }

    /// The content of an announcement. `None` while the mailing is being stopped, because the e-mail is about to be
    /// withdrawn.
    pub(super) fn sent_announcement(&self, item: &MailingItem, to: &str) -> Option<EmailContent> {
        let mailing = self.state.mailing(item.mailing)?;
        let is_active = !matches!(mailing.status, MailingStatus::Stopping(..));
        mailing.announcement().filter(|_| is_active).map(|announcement| self.announcement(item, announcement, to))
    }

    fn announcement(&self, item: &MailingItem, announcement: &Announcement, to: &str) -> EmailContent {
        let (cards, link) = promote_single_link(self.recipient_cards(item, to), self.button_label(item));
        let holder = item.ticket.and_then(|id| self.order.ticket(id)?.holder.as_ref());
        EmailContent {
            subject: announcement.subject.to_string(),
            banner: Self::banner(self.showtime_of(item).into_iter()),
            before: self.greet(holder.map_or(&self.order.buyer.name, |holder| &holder.name)),
            announcement: paragraphs(&announcement.text),
            cards,
            link,
            ..EmailContent::default()
        }
    }
}
