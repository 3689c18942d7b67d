//! The e-mails about withdrawing from the purchase of a gift voucher.

use booking::State;
use booking::finance::gift_vouchers::withdrawal::WithdrawalMessage;
use booking::finance::money::Money;
use booking::identity::brand::Seller;
use booking::ids::OrganizationId;
use booking::selling::orders::Order;
use documents::format::Formatter;
use translations::fill;

use super::{Card, EmailContent, OrderContext};

/// There is no performance, so times are those of the organization's first venue, and name their zone.
pub(super) fn format_local_time(state: &State, organization: OrganizationId, formatter: Formatter, ms: u64) -> String {
    let venue = state.venues().find(|venue| venue.organization == organization);
    let zone = venue.map_or("UTC", |venue| &*venue.details.zone);
    format!("{} ({zone})", formatter.format_time_in_zone(ms, zone))
}

impl OrderContext<'_> {
    pub(super) fn withdrawal(&self, kind: WithdrawalMessage, to: &str) -> Option<EmailContent> {
        match kind {
            WithdrawalMessage::Links => self.withdrawal_links(to),
            WithdrawalMessage::Received => self.withdrawal_received(),
        }
    }

    /// The notice of the right of withdrawal in the e-mail that delivers a voucher.
    pub(super) fn withdrawal_card(&self) -> Card {
        let texts = &self.texts.withdrawal;
        let link = Some(self.withdrawal_link(&self.order));
        Card {
            title: texts.title.to_owned(),
            lines: vec![texts.right.to_owned()],
            link,
            button: Some(texts.title),
            ..Card::default()
        }
    }

    /// The form of Annex I (B) of Directive 2011/83/EU. Without it, the time for withdrawing does not begin.
    pub(super) fn model_form_card(&self) -> Card {
        let texts = &self.texts.withdrawal;
        let seller = self.state.organization(self.order.organization).map(|house| {
            let name = house.seller().map_or_else(|| house.name.to_string(), Seller::one_line);
            if house.brand.email.is_empty() { name } else { format!("{name}, {}", house.brand.email) }
        });
        let lines = texts.model_form.lines().map(|line| fill(line, &[("seller", seller.as_deref().unwrap_or(""))]));
        Card { title: texts.model_form_title.to_owned(), lines: lines.collect(), ..Card::default() }
    }

    fn withdrawal_link(&self, order: &Order) -> String {
        self.link(&format!("/withdraw?order={}", order.id), || self.composer.signer.order_token(order))
    }

    fn format_local_time(&self, ms: u64) -> String {
        format_local_time(self.state, self.order.organization, self.formatter, ms)
    }

    fn contract_card(&self, order: &Order) -> Card {
        let texts = &self.texts.withdrawal;
        let value = Money { amount: order.gift_line().map_or(0, |(_, value)| value), ..order.total };
        Card {
            title: format!("{} · {}", self.texts.gift_voucher.title, self.formatter.format_money(value)),
            lines: vec![
                fill(texts.reference, &[("reference", &order.booking_reference().to_string())]),
                fill(texts.ordered, &[("time", &self.format_local_time(order.placed_at_ms))]),
                format!("{}, {}", order.buyer.name, order.buyer.email),
            ],
            ..Card::default()
        }
    }

    fn withdrawal_links(&self, to: &str) -> Option<EmailContent> {
        let texts = self.texts.withdrawal.links;
        let orders = self.state.orders_in_withdrawal_period(to);
        let cards: Vec<Card> = orders
            .filter(|order| order.organization == self.order.organization)
            .map(|order| Card {
                link: Some(self.withdrawal_link(order)),
                button: Some(self.texts.withdrawal.title),
                ..self.contract_card(order)
            })
            .collect();
        (!cards.is_empty()).then(|| EmailContent {
            subject: texts.subject.to_owned(),
            before: [self.greeting(), vec![texts.text.to_owned()]].concat(),
            cards,
            after: vec![self.texts.ignore_if_not_requested.to_owned()],
            ..EmailContent::default()
        })
    }

    fn withdrawal_received(&self) -> Option<EmailContent> {
        let texts = &self.texts.withdrawal;
        let time = self.format_local_time(self.order.withdrawn_at_ms()?);
        let outcome = if self.order.was_paid() { texts.refund_follows } else { texts.order_cancelled };
        let paragraphs =
            vec![fill(texts.received.text, &[("time", &time)]), texts.declaration.to_owned(), outcome.to_owned()];
        Some(EmailContent {
            subject: texts.received.subject.to_owned(),
            before: [self.greeting(), paragraphs].concat(),
            cards: vec![self.contract_card(&self.order)],
            link: Some((self.texts.buttons.view_order, self.order_link(&self.order))),
            ..EmailContent::default()
        })
    }
}
