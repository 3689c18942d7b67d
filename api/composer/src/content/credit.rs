//! Tells buyers what is left of their credit, and of the gift vouchers that they have paid with.

use booking::finance::books::ledger::PostingKind;
use booking::finance::gift_vouchers::Gift;
use booking::finance::gift_vouchers::credit::code_ending;
use booking::finance::gift_vouchers::gift_changes::GiftState;
use booking::finance::money::Money;
use booking::ids::{GiftId, RefundId};
use booking::messages::Message;
use translations::fill;

use super::{Card, OrderContext};
use crate::refund_amounts::written_at_ms;

impl OrderContext<'_> {
    /// A voucher that can be spent, with the balance that it had when the message was written.
    fn gift_and_balance(&self, id: GiftId, message: &Message) -> Option<(&Gift, Money)> {
        let gift = self.state.gift(id).filter(|gift| gift.state() == GiftState::Active)?;
        let later = self.state.gift_entries(id).filter(|entry| entry.id.at_ms > written_at_ms(message));
        let amount = gift.balance + later.map(|entry| entry.spent).sum::<i64>();
        Some((gift, Money { amount, currency: gift.currency }))
    }

    /// `None` if nothing of the voucher can be spent.
    pub(super) fn balance_card(&self, id: GiftId, message: &Message) -> Option<Card> {
        let (gift, balance) = self.gift_and_balance(id, message).filter(|_| self.state.withheld_credit(id) == 0)?;
        let texts = &self.texts.credit;
        let title = if gift.customer.is_some() { texts.title } else { texts.gift_voucher_title };
        (balance.amount > 0).then(|| Card {
            title: fill(title, &[("amount", &self.formatter.format_money(balance))]),
            lines: vec![
                format!("{}: {}", self.texts.gift_voucher.code, self.code(&gift.code)),
                texts.validity.to_owned(),
            ],
            ..Card::default()
        })
    }

    /// What the chargeback of another order has taken from a voucher as soon as a refund had gone to it.
    pub(super) fn taken_at_once(&self, gift: GiftId, refund: RefundId) -> i64 {
        let (entries, own) = (|| self.state.gift_entries(gift), PostingKind::Credited(self.order.id, refund));
        let index = entries().find(|entry| entry.kind == own).map(|entry| entry.id.index);
        let is_other = |kind| matches!(kind, PostingKind::Credited(order, _) if order != self.order.id);
        let at_once = entries().filter(|entry| Some(entry.id.index) == index && is_other(entry.kind));
        at_once.map(|entry| entry.spent.max(0)).sum()
    }

    /// A card for each of the buyer's vouchers that a refund has gone to.
    pub(super) fn refund_balance_cards(&self, message: &Message, id: RefundId) -> Vec<Card> {
        let credits = |part: RefundId| self.state.refund_gift_credits(self.order.id, part, written_at_ms(message));
        let tenders = self.order.refund_parts(id).flat_map(|part| credits(part.id));
        let mut gifts: Vec<GiftId> = tenders.filter_map(|tender| tender.gift).collect();
        gifts.sort_unstable();
        gifts.dedup();
        let own = gifts.into_iter().filter(|gift| !self.state.hides_code_from_buyer(&self.order, *gift));
        own.filter_map(|gift| self.balance_card(gift, message)).collect()
    }

    /// The receipt's rows for the vouchers that the buyer has entered: what each has paid, who has paid the rest, and
    /// what is left to spend. After an exchange they would no longer add up to the total.
    pub(super) fn gift_rows(&self, message: &Message) -> Vec<(String, String)> {
        let (texts, mut rows, mut balances) = (&self.texts.credit, Vec::new(), Vec::new());
        for tender in self.order.gifts().iter().filter(|_| self.order.exchanges().is_empty()) {
            let is_credit = tender.gift.and_then(|id| self.state.gift(id)).is_some_and(|gift| gift.customer.is_some());
            let [paid, left] =
                if is_credit { [texts.paid, texts.left] } else { [texts.gift_voucher_paid, texts.gift_voucher_left] };
            let named = |text| fill(text, &[("code", &code_ending(&tender.reference))]);
            rows.push((named(paid), self.format_money(tender.amount)));
            let balance = tender.gift.and_then(|id| self.gift_and_balance(id, message));
            balances.extend(balance.map(|(_, balance)| (named(left), self.formatter.format_money(balance))));
        }
        if !rows.is_empty() && self.order.due().amount > 0 {
            let label = if self.order.transfer().is_some() { texts.rest_by_transfer } else { texts.rest_online };
            rows.push((label.to_owned(), self.format_money(self.order.due().amount)));
        }
        rows.extend(balances);
        rows
    }
}
