//! E-mails about exchanges, returns for resale, and the choice after a showtime was called off.

use booking::catalogue::ShowtimeState;
use booking::finance::refunds::choice::{BuyerChoice, ChoiceDefault};
use booking::ids::RefundId;
use booking::messages::Message;
use booking::selling::orders::Ticket;
use documents::showtime_view::ShowtimeView;
use translations::{EmailText, fill};

use super::{EmailContent, OrderContext, Section};

impl OrderContext<'_> {
    /// Gives content its subject and its opening, about the events in its banner.
    pub(super) fn worded(&self, content: EmailContent, email: EmailText, values: &[(&str, &str)]) -> EmailContent {
        let values = [values, &[("event", &content.banner.title)]].concat();
        let [subject, text] = [email.subject, email.text].map(|text| fill(text, &values));
        EmailContent { subject, before: [self.greeting(), vec![text]].concat(), skips_template: true, ..content }
    }

    pub(super) fn exchanged(&self, message: &Message, nth: u16) -> Option<EmailContent> {
        let (exchange, texts) = (self.order.exchanges().get(usize::from(nth))?, &self.texts.exchange);
        // The tickets for the order's other showtimes have not changed.
        let showtime_of = |part: u16| self.order.parts.get(usize::from(part)).map(|part| part.showtime);
        let is_concerned =
            |ticket: &Ticket| exchange.parts.clone().any(|new| showtime_of(new) == showtime_of(ticket.part));
        let email = if exchange.tickets.is_empty() { texts.added } else { texts.done };
        let mut content = self.worded(self.selected_tickets(message, is_concerned)?, email, &[]);
        let has_card = exchange
            .new_tickets(&self.order)
            .any(|ticket| ticket.holder.is_none() && self.order.share_of(ticket).is_some());
        let follows =
            if self.has_only_passes() { self.texts.season.pass_follows } else { self.texts.season.card_follows };
        content.before.extend(has_card.then(|| follows.to_owned()));
        if exchange.new_tickets(&self.order).any(|ticket| self.order.share_of(ticket).is_some()) {
            // Below one evening, the price of the whole season would read like a new charge.
            (content.totals, content.below_total) = (Vec::new(), Vec::new());
        }
        let difference = exchange.amounts.difference();
        if difference > 0 {
            let text = if exchange.paid.is_on_invoice() { texts.added_to_invoice } else { texts.paid };
            content.before.push(fill(text, &[("amount", &self.format_money(difference))]));
        }
        content.before.extend(self.money_back(message, RefundId(exchange.id.0)));
        content.cards.splice(..0, self.refund_balance_cards(message, RefundId(exchange.id.0)));
        Some(content)
    }

    pub(super) fn exchange_failed(&self) -> Option<EmailContent> {
        // The buyer may have tried again since.
        let latest = self.state.exchange_orders_of(self.order.id).next().filter(|paid| paid.place_state().is_none())?;
        let old = &latest.exchange_order.as_ref()?.exchange.tickets;
        let content = self.buyer_content(self.texts.buttons.view_order, |ticket| old.contains(&ticket.id));
        let cards = self.cards(|ticket| ticket.is_valid() && old.contains(&ticket.id));
        Some(self.worded(EmailContent { cards, ..content }, self.texts.exchange.failed, &[]))
    }

    pub(super) fn returned_for_resale(&self) -> Option<EmailContent> {
        let is_returned = |ticket: &Ticket| ticket.resale.is_some();
        self.order.tickets.iter().find(|ticket| is_returned(ticket))?;
        let content = self.buyer_content(self.texts.buttons.view_order, is_returned);
        let has_evening = self.order.tickets.iter().any(|one| is_returned(one) && self.order.share_of(one).is_some());
        let email = self.texts.exchange.returned;
        let text = if has_evening { self.texts.season.returned } else { email.text };
        Some(self.worded(content, EmailText { text, ..email }, &[]))
    }

    /// Goes into the section on refunds, because no template can leave that out.
    pub(super) fn withdrawn_choice(&self, refunds: Option<Section>) -> Section {
        let (texts, rules) = (&self.texts.choice, refunds.into_iter().flat_map(|section| section.lines));
        Section {
            heading: texts.ended,
            lines: [texts.no_default.to_owned()].into_iter().chain(rules).collect(),
            link: None,
        }
    }

    /// The templates for these occasions promise a refund or a new date, so they are not used.
    pub(super) fn with_choice(&self, content: EmailContent, view: &ShowtimeView, choice: &BuyerChoice) -> EmailContent {
        let (texts, details) = (&self.texts.choice, &view.showtime.details);
        let email = if details.state == ShowtimeState::Cancelled { texts.cancelled } else { texts.postponed };
        let mut content = self.worded(content, email, &[("planned", &self.format_time(view, details.starts_at_ms))]);
        let reason =
            (!details.reason.is_empty()).then(|| fill(self.texts.unpaid.reason, &[("reason", &details.reason)]));
        let default = match choice.default {
            ChoiceDefault::Credit if self.state.unpaid(self.order.organization, self.order.id) == 0 => texts.or_credit,
            ChoiceDefault::Credit | ChoiceDefault::Refund => texts.or_refund,
            ChoiceDefault::Keep => texts.or_keep,
        };
        let offer = fill(texts.offer, &[("until", &self.format_time(view, choice.until_ms))]);
        content.before.extend(reason.into_iter().chain([format!("{offer} {default}")]));
        EmailContent {
            link: Some((texts.button, self.order_link(&self.order))),
            has_button_first: true,
            refunds: None,
            ..content
        }
    }

    pub(super) fn exchange_rule(&self, view: &ShowtimeView, ticket: &Ticket) -> Option<String> {
        let until_ms = self.state.exchange_terms(&self.order, ticket, false, self.state.now_ms()).ok()?.until_ms?;
        let text = if view.is_timed_entry() { self.texts.exchange.slot_until } else { self.texts.exchange.until };
        Some(fill(text, &[("until", &self.format_time(view, until_ms))]))
    }
}
