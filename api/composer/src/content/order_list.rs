//! The e-mail for somebody who has lost their tickets: links to their upcoming orders, and their credit. It looks like
//! any other from the organization, unless it lists several.

use std::collections::BTreeSet;
use std::sync::Arc;

use booking::ids::OrganizationId;
use booking::messages::Message;
use booking::selling::orders::{Order, Ticket};
use documents::showtime_view::order_showtimes;

use super::{Banner, Card, EmailContent, OrderContext};
use crate::Links;

impl OrderContext<'_> {
    /// The cards of an order's showtimes. The last one has its booking reference and the button that opens it.
    fn order_cards(&self, order: &Arc<Order>) -> Option<Vec<Card>> {
        let context = OrderContext { order: order.clone(), showtimes: order_showtimes(self.state, order)?, ..*self };
        let mut cards = context.cards(Ticket::is_valid);
        let last = cards.last_mut()?;
        let (label, reference) = context.booking_reference();
        last.lines.push(format!("{label}: {reference}"));
        last.facts.push((label, reference));
        (last.link, last.button) = (Some(self.order_link(order)), Some(self.texts.buttons.show_tickets));
        Some(cards)
    }

    pub(super) fn order_list(&self, message: &Message) -> Option<EmailContent> {
        let (own, texts) = (self.order.organization, &self.texts.order_list);
        // Staff who read their outbox must not see what other organizations have sold.
        let is_listed = |id: &OrganizationId| *id == own || self.links == Links::Shown;
        let (mut cards, mut organizations) = (Vec::new(), BTreeSet::new());
        for order in self.state.upcoming_orders(&message.to).filter(|order| is_listed(&order.organization)) {
            let Some(own_cards) = self.order_cards(order) else { continue };
            cards.extend(own_cards);
            organizations.insert(order.organization);
        }
        let has_tickets = !cards.is_empty();
        for organization in self.state.organizations().filter(|organization| is_listed(&organization.id)) {
            let credit = self.state.credit_of_address(organization.id, &message.to).into_iter();
            for mut card in credit.filter_map(|gift| self.balance_card(gift, message)) {
                card.lines.insert(0, organization.name.to_string());
                cards.push(card);
                organizations.insert(organization.id);
            }
        }
        let (subject, text) =
            if has_tickets { (texts.subject, texts.text) } else { (texts.credit_subject, texts.credit_text) };
        let sender = self.state.organization(own).filter(|_| organizations == [own].into());
        let private = has_tickets.then_some(self.texts.keep_links_private);
        (!cards.is_empty()).then(|| EmailContent {
            from: sender.map_or_default(|organization| organization.name.to_string()),
            subject: subject.to_owned(),
            banner: Banner { title: subject.to_owned(), ..Banner::default() },
            before: [self.greeting(), vec![text.to_owned()]].concat(),
            cards,
            after: std::iter::once(self.texts.ignore_if_not_requested).chain(private).map(str::to_owned).collect(),
            ..EmailContent::default()
        })
    }
}
