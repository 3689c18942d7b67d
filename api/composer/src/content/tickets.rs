//! The tickets that an e-mail carries, as QR codes and as a PDF, and the receipt for them.

use std::sync::Arc;

use booking::catalogue::prices::reductions::Reason;
use booking::catalogue::prices::terms::CapReason;
use booking::messages::Message;
use booking::selling::orders::lines;
use booking::selling::orders::{Order, Payment, Ticket};
use documents::receipt;
use documents::receipt::{EXCHANGE_FEE, PRICE_DIFFERENCE, Receipt, TIER_FEES};
use documents::ticket::Printable;
use translations::fill;

use super::{EmailContent, OrderContext};
use crate::Links;
use crate::bank_transfer::BankTransfer;
use crate::refund_amounts::written_at_ms;

/// The most QR codes in one e-mail. Nobody scrolls through more at the door, so larger orders get only the PDF.
const CODES_MAX: usize = 10;
/// The most tickets in an attached PDF. Larger orders get only the link.
const PDF_PAGES_MAX: usize = 100;

/// The text above and below a ticket's QR code.
#[derive(Debug)]
pub(crate) struct Stub {
    pub(crate) place: String,
    /// The showtime if the e-mail is about several, the ticket type and the entrance.
    pub(crate) lines: Vec<String>,
    /// The ticket number, with its label.
    pub(crate) number: String,
}

#[derive(Debug, Default)]
pub(crate) struct EnclosedTickets {
    /// One for each QR code, in the order of `to_print`.
    pub(crate) stubs: Vec<Stub>,
    /// Says where the tickets are that are not shown.
    pub(crate) note: String,
    /// The tickets of the PDF. `None` if there is no PDF, and in previews, whose codes open no door.
    pub(crate) to_print: Option<(Arc<Order>, Vec<Printable>)>,
}

/// Whether the buyer may have a ticket's code. The code of a transferred ticket is only for its holder.
pub(super) fn is_buyers(ticket: &Ticket) -> bool {
    ticket.is_valid() && ticket.holder.is_none()
}

impl OrderContext<'_> {
    pub(super) fn tickets(&self, message: &Message) -> Option<EmailContent> {
        self.selected_tickets(message, |_| true).map(|content| {
            let mut content = self.with_season_tickets(content);
            content.cards.extend(self.line_cards());
            content.variables.push(("imported", matches!(self.order.payment, Payment::Imported(_)).into()));
            self.with_imported_debt(content)
        })
    }

    /// No invoice of ours has told the buyer what they owe, or how to pay it.
    fn with_imported_debt(&self, mut content: EmailContent) -> EmailContent {
        let unpaid = self.state.still_to_pay(&self.order);
        if self.order.imported_debt.is_none() || unpaid <= 0 {
            return content;
        }
        let debt = fill(self.texts.refund.still_to_pay, &[("amount", &self.format_money(unpaid))]);
        content.tickets.note = format!("{debt} {}", content.tickets.note);
        match BankTransfer::for_order(self.state, &self.order) {
            // The door would scan a code for a banking app too.
            Some(transfer) => self.with_bank_details(content, BankTransfer { qr: None, ..transfer }),
            None => content,
        }
    }

    /// The selected tickets that are valid, with the receipt of the whole order.
    pub(super) fn selected_tickets(
        &self,
        message: &Message,
        is_selected: impl Fn(&Ticket) -> bool,
    ) -> Option<EmailContent> {
        self.order.tickets.iter().find(|ticket| ticket.is_valid() && is_selected(ticket))?;
        let mut content = self.buyers_tickets(&is_selected);
        content.variables.push(("total", self.format_money(self.order.total.amount).into()));
        if self.order.was_restored() {
            content.tickets.note = format!("{} {}", self.texts.ticket.restored, content.tickets.note);
        }
        self.texts.ticket.booked.clone_into(&mut content.banner.news);
        Some(EmailContent {
            totals: self.totals(),
            below_total: [self.included_taxes(), self.gift_rows(message), self.refunded_row(message)].concat(),
            refunds: self.refund_section(is_selected),
            calendar: self.calendar(),
            confirms_tickets: true,
            ..content
        })
    }

    /// The content with the selected tickets that are valid, and the codes of those that the buyer has not transferred.
    pub(super) fn buyers_tickets(&self, is_selected: impl Fn(&Ticket) -> bool) -> EmailContent {
        let is_listed = |ticket: &Ticket| ticket.is_valid() && is_selected(ticket);
        let mut tickets = self.enclose(|ticket| is_buyers(ticket) && is_selected(ticket));
        if self.order.tickets.iter().any(|ticket| is_listed(ticket) && ticket.holder.is_some()) {
            if !tickets.note.is_empty() {
                tickets.note.push(' ');
            }
            tickets.note.push_str(self.texts.ticket.transferred);
        }
        let content = self.buyer_content(self.texts.buttons.show_tickets, is_listed);
        EmailContent { tickets, visit: self.visit_sections(is_listed), ..content }
    }

    /// Encloses the selected tickets, which must be the recipient's own.
    pub(super) fn enclose(&self, is_selected: impl Fn(&Ticket) -> bool) -> EnclosedTickets {
        let tickets = self.order.tickets.iter().filter(|ticket| is_selected(ticket));
        self.enclose_all(tickets.map(|ticket| Printable::Ticket(ticket.id)).collect())
    }

    pub(super) fn enclose_all(&self, tickets: Vec<Printable>) -> EnclosedTickets {
        let (texts, count) = (&self.texts.ticket, tickets.len());
        let note = match count {
            0 => return EnclosedTickets::default(),
            1 => texts.one_attached,
            2..=CODES_MAX => texts.attached,
            _ if count <= PDF_PAGES_MAX => texts.only_attached,
            _ => texts.only_online,
        };
        let shown = (1..).zip(&tickets).filter(|_| count <= CODES_MAX);
        let stub = |(nth, printable): (usize, &Printable)| match *printable {
            Printable::Ticket(id) => Some(self.stub(self.order.ticket(id)?, nth, count)),
            Printable::Card(id, _) => Some(self.card_stub(self.order.season_seat(id)?)),
        };
        let is_printed = self.links == Links::Shown && count <= PDF_PAGES_MAX;
        EnclosedTickets {
            stubs: shown.filter_map(stub).collect(),
            note: fill(note, &[("n", &count.to_string())]),
            to_print: is_printed.then(|| (Arc::clone(&self.order), tickets)),
        }
    }

    fn stub(&self, ticket: &Ticket, nth: usize, count: usize) -> Stub {
        let labels = self.formatter.texts;
        let number = format!("{}: {}", labels.ticket_number, self.order.ticket_number(ticket.id));
        let Some(view) = self.showtimes.get(usize::from(ticket.part)) else {
            return Stub { place: String::new(), lines: Vec::new(), number };
        };
        let showtime = (count > 1 && self.has_several_showtimes()).then(|| self.showtime_name(view));
        let kind = ticket.line(&self.order).map(|line| view.ticket_type_name(line.tier, line.ticket_type));
        let kind = kind.map(|name| self.translated(name).to_owned());
        let position = (count > 1)
            .then(|| fill(self.texts.ticket.position, &[("nth", &nth.to_string()), ("n", &count.to_string())]));
        let kind: Vec<String> = kind.into_iter().chain(position).filter(|part| !part.is_empty()).collect();
        let entrance = view.entrance(ticket.place).map(|entrance| format!("{}: {entrance}", labels.entrance));
        let name = self.order.given_name(ticket).map(|_| self.order.name_on(ticket).to_owned());
        let lines = name.into_iter().chain(showtime).chain([kind.join(" · ")]).chain(entrance);
        let lines = lines.filter(|line| !line.is_empty());
        Stub { place: self.formatter.format_place(view, ticket.place), lines: lines.collect(), number }
    }

    /// The rows that add up to the order's total, followed by the total.
    pub(super) fn totals(&self) -> Vec<(String, String)> {
        let (receipt, texts) = (Receipt::for_order(&self.order, &self.showtimes), &self.texts.receipt);
        let mut rows = self.ticket_rows();
        let for_tickets = receipt.subtotal - lines::total(self.order.stored_lines());
        if rows.iter().map(|(_, amount)| amount).sum::<i64>() != for_tickets {
            rows = vec![(texts.subtotal.to_owned(), for_tickets)];
        }
        let mut totals: Vec<_> = rows.into_iter().map(|(name, amount)| (name, self.format_money(amount))).collect();
        for reduction in &receipt.reductions {
            let name = match (reduction.reason, &reduction.code) {
                (_, Some(code)) => fill(texts.promo_code, &[("code", code)]),
                (Reason::Package, _) if self.has_only_passes() => texts.pass_saving.to_owned(),
                (Reason::Package, _) => texts.package_saving.to_owned(),
                (Reason::Member(scheme), _) => {
                    fill(self.texts.membership.saving, &[("scheme", self.translated(self.state.scheme_name(scheme)))])
                }
                (Reason::FreePlace, _) => texts.free_places.to_owned(),
                (Reason::Cap(CapReason::WaivedDifference), _) => texts.waived_difference.to_owned(),
                (Reason::Cap(CapReason::PricePromise), _) => texts.price_promise.to_owned(),
                (Reason::Code(_) | Reason::Unknown, None) => texts.discount.to_owned(),
            };
            totals.push((name, format!("−{}", self.format_money(reduction.amount))));
        }
        for fee in &receipt.fees {
            let name = match &*fee.name {
                TIER_FEES => texts.fees,
                EXCHANGE_FEE => self.texts.exchange.fee,
                PRICE_DIFFERENCE => self.texts.exchange.price_difference,
                name => self.translated(name),
            };
            totals.push((name.to_owned(), self.format_money(fee.amount)));
        }
        let added_taxes = receipt.taxes.iter().filter(|tax| !tax.included);
        totals.extend(added_taxes.map(|tax| (tax.name.to_string(), self.format_money(tax.amount))));
        totals.extend(self.line_rows().into_iter().map(|(name, amount)| (name, self.format_money(amount))));
        totals.push((texts.total.to_owned(), self.format_money(receipt.total)));
        totals
    }

    /// One row for each ticket type and price, such as "2 × Adult", with the sum before discounts and fees.
    fn ticket_rows(&self) -> Vec<(String, i64)> {
        let mut rows: Vec<(String, i64, i64)> = Vec::new();
        let mut add = |name: String, price: i64| match rows.iter_mut().find(|row| (&row.0, row.1) == (&name, price)) {
            Some((.., count)) => *count += 1,
            None => rows.push((name, price, 1)),
        };
        let is_current = |ticket: &&Ticket| !self.order.was_exchanged(ticket);
        for seat in self.order.season_seats() {
            let lines = self.order.tickets_of(seat.id).filter(is_current).filter_map(|ticket| ticket.line(&self.order));
            let names = [self.translated(&seat.ticket_type.1), self.state.package_name(seat.package)];
            let name: Vec<&str> = names.into_iter().filter(|name| !name.is_empty()).collect();
            add(name.join(", "), lines.map(|line| line.price).sum());
        }
        let singles = self.order.tickets.iter().filter(|ticket| self.order.season_ticket_of(ticket).is_none());
        for ticket in singles.filter(is_current) {
            let Some((view, line)) = self.showtimes.get(usize::from(ticket.part)).zip(ticket.line(&self.order)) else {
                continue;
            };
            let kind = self.translated(view.ticket_type_name(line.tier, line.ticket_type));
            let kind = if kind.is_empty() { self.formatter.texts.ticket } else { kind };
            let name = if self.has_several_showtimes() { format!("{kind}, {}", view.title()) } else { kind.to_owned() };
            add(name, line.price);
        }
        rows.into_iter().map(|(name, price, count)| (format!("{count} × {name}"), price * count)).collect()
    }

    /// The receipt still has the tickets that were refunded, so this says what has gone back for them.
    pub(super) fn refunded_row(&self, message: &Message) -> Vec<(String, String)> {
        let refunds = self.order.refunds.iter().filter(|refund| refund.requested_at_ms <= written_at_ms(message));
        let sum: i64 = refunds
            .filter(|one| !one.tickets.is_empty() || one.lines.is_some())
            .map(|one| self.order.refund_total(one.id))
            .sum();
        Vec::from_iter((sum > 0).then(|| (self.texts.receipt.refunded.to_owned(), self.format_money(sum))))
    }

    pub(super) fn included_taxes(&self) -> Vec<(String, String)> {
        let taxes = Receipt::for_order(&self.order, &self.showtimes).taxes.into_iter().filter(|tax| tax.included);
        let label = |name: &str| fill(self.texts.receipt.included_tax, &[("name", name)]);
        let has_lines = self.order.extras().next().is_some() || self.order.memberships().next().is_some();
        // Such lines may have another rate than the tickets.
        let name = |tax: &receipt::Tax| {
            let name = if *tax.name == *receipt::VAT && has_lines { self.texts.lines.vat } else { &tax.name };
            let rate = self.formatter.format_percent(tax.basis_points);
            if has_lines && !name.contains('%') { format!("{name} {rate}") } else { name.to_owned() }
        };
        taxes.map(|tax| (label(&name(&tax)), self.format_money(tax.amount))).collect()
    }
}
