//! What e-mails say about an order's extras, donations and gift voucher.

use booking::finance::books::items::ItemKind;
use booking::finance::refunds::Refund;
use booking::selling::orders::lines::OrderLine;
use translations::fill;

use super::{Card, EmailContent, OrderContext};

impl OrderContext<'_> {
    fn line_name(&self, line: &OrderLine, quantity: u32) -> String {
        match line.kind() {
            ItemKind::GiftVoucher => self.texts.gift_voucher.title.to_owned(),
            ItemKind::Donation => fill(self.texts.lines.donation, &[("fund", self.translated(&line.name))]),
            ItemKind::Membership => {
                let (texts, is_gift) = (&self.texts.membership, line.membership().is_some_and(|sold| sold.is_gift));
                fill(if is_gift { texts.gift_line } else { texts.line }, &[("scheme", self.translated(&line.name))])
            }
            ItemKind::Ticket | ItemKind::Fee | ItemKind::Extra => {
                format!("{quantity} × {}", self.translated(&line.name))
            }
        }
    }

    /// The name of an order that has no tickets.
    pub(super) fn lines_title(&self) -> String {
        let lines = self.order.lines();
        let of_event = |line: &OrderLine| {
            Some(self.state.event(self.state.showtime(line.showtime()?)?.event)?.details.title.to_string())
        };
        lines.iter().find_map(of_event).or_else(|| Some(self.line_name(lines.first()?, 1))).unwrap_or_default()
    }

    /// The lines that are part of the total, each with its price.
    pub(super) fn line_rows(&self) -> Vec<(String, i64)> {
        let sold = self.order.stored_lines().iter().filter(|line| line.instead_of().is_none());
        sold.map(|line| (self.line_name(line, line.quantity), line.total())).collect()
    }

    /// One card for each showtime at which there is something to collect, and those about memberships.
    pub(super) fn line_cards(&self) -> Vec<Card> {
        let card = |id| {
            let details = self.state.showtime(id).map(|showtime| (showtime.event, &showtime.details));
            let (event, details) = details?;
            let own = self.order.extras().filter(|(_, _, extra)| extra.showtime == id && extra.collected.is_none());
            let own: Vec<_> = own.collect();
            let has_date = own.iter().any(|(.., extra)| extra.is_for_event.is_none());
            let left = own
                .into_iter()
                .map(|(nth, line, _)| (line, self.order.left_of_line(nth)))
                .filter(|(_, left)| *left > 0);
            let names: Vec<String> = left.map(|(line, left)| self.line_name(line, left)).collect();
            let when = has_date.then(|| self.formatter.format_showtime(details));
            let title = fill(self.texts.lines.extras, &[("event", &self.state.event(event)?.details.title)]);
            let has_any = !names.is_empty();
            let lines = when.into_iter().chain(names).chain([self.texts.lines.collect.to_owned()]).collect();
            has_any.then(|| Card { title, lines, ..Card::default() })
        };
        let memberships = self.gift_membership_cards().chain(self.membership_withdrawal_cards().into_iter().flatten());
        self.order.showtimes().into_iter().filter_map(card).chain(memberships).collect()
    }

    /// The receipt for an order without tickets.
    pub(super) fn confirmation(&self, message: &booking::messages::Message) -> EmailContent {
        let is_donation = self.order.stored_lines().iter().all(|line| line.kind() == ItemKind::Donation);
        let texts = if is_donation { self.texts.lines.donated } else { self.texts.lines.confirmed };
        EmailContent {
            cards: self.line_cards(),
            totals: self.totals(),
            below_total: [self.included_taxes(), self.gift_rows(message), self.refunded_row(message)].concat(),
            skips_template: true,
            ..self.base_content(texts, &[("amount", &self.format_money(self.order.total.amount))])
        }
    }

    /// The lines that a refund has returned, and the donation that has taken the place of its money.
    pub(super) fn refunded_line_cards(&self, refund: &Refund) -> Vec<Card> {
        let (texts, lines) = (&self.texts.lines, self.order.stored_lines());
        let returned = refund.lines.iter().flatten().filter(|_| !self.order.is_only_gift()).filter_map(|one| {
            let name = self.line_name(lines.get(usize::from(one.line))?, one.quantity);
            Some(format!("{name}: {}", self.format_money(one.amount)))
        });
        let returned = Card { title: texts.cancelled.to_owned(), lines: returned.collect(), ..Card::default() };
        let donated = self.order.donation_of(refund).map(|(_, line)| Card {
            title: self.line_name(line, 1),
            lines: vec![fill(texts.instead_of_refund, &[("amount", &self.format_money(line.price))])],
            ..Card::default()
        });
        donated.into_iter().chain((!returned.lines.is_empty()).then_some(returned)).collect()
    }
}
