//! The e-mails about bank transfers, gift vouchers, refunds that involve either, and invoices. These e-mails have no
//! editable template.

use booking::catalogue::ShowtimeState;
use booking::finance::bank_transfers::transfers::TransferMessage;
use booking::finance::books::invoices::InvoiceId;
use booking::finance::gift_vouchers::credit::code_ending;
use booking::finance::refunds::RefundCause;
use booking::ids::GiftId;
use booking::ids::RefundId;
use booking::messages::Message;
use booking::messages::showtime::ScheduleChange;
use booking::selling::orders::{OrderState, Ticket};
use documents::showtime_view::ShowtimeView;
use translations::{EmailText, fill};

use super::{Banner, Card, EmailContent, OrderContext};
use crate::refund_amounts::RefundAmounts;
use crate::refund_amounts::written_at_ms;
use crate::{BankTransfer, Links};

impl OrderContext<'_> {
    /// The title of the order's first event, or else the name of its first line.
    fn order_title(&self) -> String {
        self.showtimes.first().map_or_else(|| self.lines_title(), |view| self.title(view))
    }

    /// Formats a date in the time zone of the order's first showtime.
    fn format_day(&self, ms: u64) -> String {
        self.formatter.format_day(ms, self.showtimes.first().map_or("UTC", |view| &view.showtime.details.zone))
    }

    /// With the time, because a bank transfer's deadline can fall early in the day.
    fn format_deadline(&self, ms: u64) -> String {
        match self.showtimes.first() {
            Some(view) => self.format_time(view, ms),
            None => format!("{} UTC", self.formatter.format_time_in_zone(ms, "UTC")),
        }
    }

    /// Hides a voucher's code whenever links are hidden, because the code can be spent.
    pub(super) fn code<'c>(&self, code: &'c str) -> &'c str {
        if self.links == Links::Shown { code } else { "…" }
    }

    pub(super) fn base_content(&self, email: EmailText, values: &[(&str, &str)]) -> EmailContent {
        let what = self.order_title();
        let values = [values, &[("what", &what)]].concat();
        let (title, event) = (what.clone(), self.showtimes.first().map(|view| view.showtime.event));
        EmailContent {
            subject: fill(email.subject, &values),
            banner: Banner { title, event, reference: Some(self.booking_reference()), ..Banner::default() },
            before: self.greeting().into_iter().chain([fill(email.text, &values)]).collect(),
            link: Some((self.texts.buttons.view_order, self.order_link(&self.order))),
            ..EmailContent::default()
        }
    }

    /// Adds the bank details, the amount to pay and the QR code.
    pub(super) fn with_bank_details(&self, mut content: EmailContent, transfer: BankTransfer) -> EmailContent {
        let amount = self.format_money(transfer.amount.amount);
        let lines = [
            (self.texts.bank_details.account_holder, &transfer.holder),
            ("IBAN", &transfer.iban),
            ("BIC", &transfer.bic),
            (self.texts.bank_details.reference, &transfer.reference),
            (self.texts.bank_details.amount, &amount),
        ];
        let lines = lines.iter().filter(|(_, value)| !value.is_empty()).map(|(name, value)| format!("{name}: {value}"));
        content.cards.push(Card {
            title: self.texts.bank_details.title.to_owned(),
            lines: lines.collect(),
            ..Card::default()
        });
        EmailContent { qr: transfer.qr.map(|text| (self.texts.bank_details.scan_code, text)), ..content }
    }

    pub(super) fn transfer(&self, event: TransferMessage) -> Option<EmailContent> {
        let (order, unused) = (&self.order, self.state.unused_credit_amount(self.order.id));
        let received = self.format_money(unused);
        let cards = self.showtimes.iter().map(|view| self.card(view, std::iter::empty())).collect();
        let texts = match (event, order.state) {
            (TransferMessage::Instructions, OrderState::Pending) => self.texts.bank_transfer.requested,
            (TransferMessage::DueSoon, OrderState::Pending) => self.texts.bank_transfer.due_soon,
            (TransferMessage::Short, OrderState::Pending) => self.texts.bank_transfer.underpaid,
            (TransferMessage::Ended, OrderState::Failed) => {
                return Some(EmailContent { cards, ..self.base_content(self.texts.bank_transfer.expired, &[]) });
            }
            (TransferMessage::Ended, OrderState::Cancelled) => {
                let is_called_off =
                    self.showtimes.iter().any(|view| view.showtime.details.state == ShowtimeState::Cancelled);
                let texts = &self.texts.bank_transfer;
                let text = if is_called_off { texts.performance_cancelled } else { texts.cancelled };
                return Some(EmailContent { cards, ..self.base_content(text, &[]) });
            }
            (TransferMessage::Reduced, OrderState::Pending | OrderState::Paid) => {
                let mut content = EmailContent { cards, ..self.base_content(self.texts.bank_transfer.reduced, &[]) };
                let Some(transfer) = BankTransfer::for_order(self.state, order) else { return Some(content) };
                let (amount, day) =
                    (self.format_money(transfer.amount.amount), self.format_deadline(transfer.pay_by_ms?));
                content.before.push(fill(self.texts.bank_details.new_amount, &[("amount", &amount), ("day", &day)]));
                return Some(self.with_bank_details(content, transfer));
            }
            (TransferMessage::Outstanding, _) => {
                let transfer = BankTransfer::for_order(self.state, order)?;
                let amount = self.format_money(transfer.amount.amount);
                let content = self.base_content(self.texts.bank_transfer.outstanding, &[("amount", &amount)]);
                return Some(self.with_bank_details(EmailContent { cards, ..content }, transfer));
            }
            (TransferMessage::CreditRestored, _) => {
                let amount = self.format_money(Some(self.state.still_to_pay(order)).filter(|amount| *amount > 0)?);
                let text = self.texts.bank_transfer.credit_restored;
                let content = EmailContent { cards, ..self.base_content(text, &[("amount", &amount)]) };
                return Some(match BankTransfer::for_order(self.state, order) {
                    Some(transfer) => self.with_bank_details(content, transfer),
                    None => content,
                });
            }
            (TransferMessage::Returning, _) if unused > 0 => {
                return Some(self.base_content(self.texts.bank_transfer.returned, &[("received", &received)]));
            }
            (
                TransferMessage::Instructions
                | TransferMessage::DueSoon
                | TransferMessage::Short
                | TransferMessage::Ended
                | TransferMessage::Reduced
                | TransferMessage::Returning,
                _,
            ) => return None,
        };
        let transfer = BankTransfer::for_order(self.state, order)?;
        let (amount, day) = (self.format_money(transfer.amount.amount), self.format_deadline(transfer.pay_by_ms?));
        let mut content = self.base_content(texts, &[("amount", &amount), ("received", &received), ("day", &day)]);
        content.before.extend(order.was_restored().then(|| self.texts.bank_details.restored.to_owned()));
        Some(self.with_bank_details(EmailContent { cards, ..content }, transfer))
    }

    /// Tells a buyer who has yet to pay of a new date or a postponement. The templates speak of tickets, so they do not
    /// apply.
    pub(super) fn unpaid_showtime_changed(&self, view: &ShowtimeView, change: ScheduleChange) -> Option<EmailContent> {
        let (texts, details) = (&self.texts.unpaid, &view.showtime.details);
        let (text, planned_ms) = match change {
            ScheduleChange::Moved(from_ms) if super::changes::is_same_day(details, from_ms) => {
                (texts.new_time, from_ms)
            }
            ScheduleChange::Moved(from_ms) => (texts.moved, from_ms),
            ScheduleChange::Postponed => (texts.postponed, details.starts_at_ms),
            ScheduleChange::Cancelled => return None,
        };
        let mut content =
            self.base_content(text, &[("event", view.title()), ("planned", &self.format_time(view, planned_ms))]);
        content.banner = Banner { reference: Some(self.booking_reference()), ..Self::banner(std::iter::once(view)) };
        content.before.extend((!details.reason.is_empty()).then(|| fill(texts.reason, &[("reason", &details.reason)])));
        content.cards.push(self.card(view, std::iter::empty()));
        content.skips_template = true;
        let Some(transfer) = BankTransfer::for_order(self.state, &self.order) else { return Some(content) };
        let (amount, day) = (self.format_money(transfer.amount.amount), self.format_deadline(transfer.pay_by_ms?));
        content.before.push(fill(texts.pay_or_cancel, &[("amount", &amount), ("day", &day)]));
        Some(self.with_bank_details(content, transfer))
    }

    pub(super) fn gift(&self) -> Option<EmailContent> {
        let (nth, value) = self.order.gift_line()?;
        let ordered =
            self.order.gift_purchase().filter(|_| self.order.was_paid() && self.order.left_of_line(nth) > 0)?;
        let (gift, amount) = (self.state.gift(ordered.gift.id)?, self.format_money(value));
        let code = format!("{}: {}", self.texts.gift_voucher.code, self.code(&gift.code));
        let lines = std::iter::once(code).chain(ordered.message.lines().map(str::to_owned)).collect();
        let card = Card {
            title: format!("{} · {amount}", self.texts.gift_voucher.title),
            lines,
            link: Some(self.composer.base_url.to_string()),
            ..Card::default()
        };
        let mut content = self.base_content(self.texts.gift_voucher.purchased, &[("amount", &amount)]);
        (content.banner.title, content.banner.event) = (self.texts.gift_voucher.title.to_owned(), None);
        content.before.extend(self.order.was_restored().then(|| self.texts.gift_voucher.restored.to_owned()));
        let withdrawal = self.order.withdrawal_ends_at_ms().map(|_| [self.withdrawal_card(), self.model_form_card()]);
        Some(EmailContent { cards: [card].into_iter().chain(withdrawal.into_iter().flatten()).collect(), ..content })
    }

    pub(super) fn repaid(&self, message: &Message, id: RefundId, amounts: RefundAmounts) -> Option<EmailContent> {
        let refund = self.order.refunds.iter().find(|refund| refund.id == id)?;
        let texts = &self.texts.refund;
        let text = if self.order.is_only_gift() {
            texts.gift_voucher_cancelled
        } else if refund.tickets.is_empty() && refund.lines.is_some() {
            self.texts.lines.only_cancelled
        } else if *refund.cause == Some(RefundCause::Resale) {
            self.texts.exchange.resold
        } else if refund.tickets.len() == 1 {
            texts.one_ticket_cancelled
        } else if refund.tickets.len() < self.order.tickets.len() {
            texts.some_tickets_cancelled
        } else {
            texts.tickets_cancelled
        };
        let is_refunded = |ticket: &Ticket| refund.tickets.contains(&ticket.id);
        let balances = self.refund_balance_cards(message, id);
        let is_credit = amounts.in_money == 0 && self.order.refund_parts(id).count() == 1 && self.is_new_credit(id);
        let subject = if self.order.donation_of(refund).is_some() {
            self.texts.lines.donation_subject
        } else if amounts.returns_nothing() {
            texts.cancellation_subject
        } else if is_credit {
            texts.credit_subject
        } else {
            texts.subject
        };
        let mut content = self.base_content(EmailText { subject, text }, &[]);
        if !refund.tickets.is_empty() {
            // The order may have other showtimes too.
            let parts = self.selected_parts(is_refunded);
            content.banner = Self::banner(parts.iter().map(|(_, view)| *view));
            content.banner.reference = Some(self.booking_reference());
            content.subject = fill(subject, &[("what", &content.banner.title)]);
        }
        content.before.extend(self.money_back(message, id));
        if refund.ended_saving() > 0 {
            let amount = self.format_money(refund.ended_saving());
            content.before.push(fill(self.texts.season.ended_saving, &[("amount", &amount)]));
        }
        let cards =
            balances.into_iter().chain(self.cards(is_refunded)).chain(self.refunded_line_cards(refund)).collect();
        Some(EmailContent { cards, skips_template: true, ..content })
    }

    /// Whether a refund has gone to a voucher that was issued for it or for an earlier refund of the order.
    fn is_new_credit(&self, id: RefundId) -> bool {
        let (issued, credits) =
            (self.state.issued_credit(&self.order), self.state.refund_gift_credits(self.order.id, id, u64::MAX));
        credits.iter().any(|tender| tender.gift.is_some_and(|gift| issued.contains(&gift)))
    }

    pub(super) fn dispute_decided(&self, message: &Message, id: RefundId) -> EmailContent {
        let mut content = self.base_content(self.texts.dispute_decided, &[]);
        content.before.extend(self.money_back(message, id));
        content
    }

    /// Says where the money of a refund and of its parts goes.
    pub(super) fn money_back(&self, message: &Message, id: RefundId) -> Vec<String> {
        let (texts, mut lines) = (&self.texts.refund, Vec::new());
        let parts = || self.order.refund_parts(id).filter(|part| part.requested_at_ms <= written_at_ms(message));
        // The total excludes set-offs, because the buyer does not receive them.
        let mut returned = Vec::new();
        for tender in
            parts().flat_map(|part| self.state.refund_gift_credits(self.order.id, part.id, written_at_ms(message)))
        {
            let is_hidden = tender.gift.is_some_and(|id| self.state.hides_code_from_buyer(&self.order, id));
            let taken = tender.gift.map_or(0, |gift| self.taken_at_once(gift, id));
            let code = if is_hidden { code_ending(&tender.reference) } else { tender.reference.into_string() };
            let values = [("amount", &*self.format_money(-tender.amount)), ("code", self.code(&code))];
            lines.push(if taken > 0 {
                fill(texts.to_disputed_credit, &[&values[..], &[("taken", &*self.format_money(taken))]].concat())
            } else if tender.gift.and_then(|id| self.state.gift(id)).is_some_and(|gift| gift.customer.is_some()) {
                fill(texts.to_credit, &values)
            } else {
                fill(texts.to_gift_voucher, &values)
            });
            returned.push(-tender.amount);
        }
        let is_withheld = |gift: &GiftId| self.state.withheld_credit(*gift) > 0;
        if !lines.is_empty() && self.state.credit_at_risk(&self.order).keys().any(is_withheld) {
            lines.push(texts.withheld.to_owned());
        }
        let (mut sentences, mut set_off, mut unpaid) = (Vec::new(), 0, 0);
        for part in parts() {
            let Some(amounts) = RefundAmounts::for_message(self.state, message, self.order.id, part.id) else {
                continue;
            };
            let way_back = if self.order.refunded_payment(part).is_some_and(|paid| paid != self.order.id) {
                self.texts.exchange.to_later_payment
            } else if self.order.refunded_payment(part).is_some() {
                texts.to_original_method
            } else if amounts.paid_out >= amounts.in_money {
                texts.paid_back
            } else if self.order.payment.is_at_desk() || part.route.is_some() {
                texts.at_box_office
            } else {
                texts.to_bank_account
            };
            sentences.extend([
                (texts.charged_back, amounts.charged_back),
                (texts.off_invoice, amounts.set_off),
                (way_back, amounts.in_money),
            ]);
            returned.extend(Some(amounts.in_money).filter(|amount| *amount > 0));
            (set_off, unpaid) = (set_off + amounts.set_off, amounts.unpaid);
        }
        if returned.len() > 1 {
            let total = self.format_money(returned.iter().sum());
            lines.insert(0, fill(texts.total, &[("amount", &total)]));
        }
        for (text, amount) in sentences.into_iter().chain([(texts.still_to_pay, unpaid)]).filter(|(_, sum)| *sum > 0) {
            lines.push(fill(text, &[("amount", &self.format_money(amount))]));
        }
        lines.extend((set_off > 0 && unpaid == 0).then(|| texts.nothing_to_pay.to_owned()));
        lines
    }

    pub(super) fn invoice(&self, sequence: u32, is_reminder: bool) -> Option<EmailContent> {
        let invoice = self.state.invoice(InvoiceId { organization: self.order.organization, sequence })?;
        let to_pay = self.state.still_to_pay(&self.order);
        let texts = match (is_reminder, &invoice.corrects) {
            (true, _) if to_pay == 0 => return None,
            (true, _) => self.texts.invoice.overdue,
            (false, None) if to_pay > 0 && invoice.due_at_ms().is_some() => self.texts.invoice.unpaid,
            (false, None) => self.texts.invoice.issued,
            (false, Some(_)) => self.texts.invoice.credit_note,
        };
        let day = invoice.due_at_ms().map_or_default(|at_ms| self.format_day(at_ms));
        let content = self.base_content(
            texts,
            &[("number", &invoice.number()), ("amount", &self.format_money(to_pay)), ("day", &day)],
        );
        let content = EmailContent { invoice: Some(invoice.clone()), ..content };
        Some(match BankTransfer::for_order(self.state, &self.order).filter(|_| invoice.corrects.is_none()) {
            Some(transfer) => self.with_bank_details(content, transfer),
            None => content,
        })
    }
}
