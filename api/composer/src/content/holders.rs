//! E-mails to the people to whom a ticket was transferred. Each e-mail is about that ticket only, and says nothing
//! about the rest of the order or the buyer's money.

use booking::ids::{RefundId, TicketId};
use booking::selling::orders::Ticket;

use super::{EmailContent, OrderContext};

/// Whether the ticket's current holder has this e-mail address.
pub(super) fn is_held_by(ticket: &Ticket, address: &str) -> bool {
    ticket.holder.as_ref().is_some_and(|holder| holder.has_email(address))
}

impl OrderContext<'_> {
    /// The content for a ticket's holder, with the ticket's code and the link to it.
    pub(super) fn holder_content(&self, ticket: &Ticket) -> EmailContent {
        let name = ticket.holder.as_ref().map_or_default(|holder| &*holder.name);
        let link = Some((self.texts.buttons.show_ticket, self.ticket_link(ticket)));
        let is_theirs = |other: &Ticket| other.id == ticket.id;
        let mut content = self.ticket_content(name, is_theirs);
        let number = self.order.ticket_number(ticket.id).to_string();
        content.banner.reference = Some((self.formatter.texts.ticket_number, number));
        EmailContent { link, tickets: self.enclose(is_theirs), visit: self.visit_sections(is_theirs), ..content }
    }

    pub(super) fn transferred(&self, ticket: &Ticket) -> EmailContent {
        let mut content = self.holder_content(ticket);
        let exchange = self.order.exchange_of(ticket);
        let mut pairs = exchange.into_iter().flat_map(|one| one.new_tickets(&self.order).zip(&one.replaces));
        let replaced = pairs.find(|(new, _)| new.id == ticket.id).and_then(|(_, old)| self.order.ticket((*old)?));
        // The holder had the ticket that this one replaces, unless it has been transferred since.
        if replaced.is_some_and(|old| old.generation == ticket.generation) {
            let (email, name) = (self.texts.exchange.for_holder, ticket.holder.as_ref().map_or("", |one| &one.name));
            let before = [self.greet(name), vec![email.text.to_owned()]].concat();
            return EmailContent { before, ..self.worded(content, email, &[]) };
        }
        // After more than one transfer, the previous holder is no longer known.
        if ticket.generation == 1 {
            content.variables.push(("giver", self.order.buyer.name.trim().into()));
        }
        content
    }

    /// `None` if the ticket has been transferred to the recipient again in the meantime.
    pub(super) fn taken_back(&self, id: TicketId, to: &str) -> Option<EmailContent> {
        self.order.ticket(id).filter(|ticket| !is_held_by(ticket, to))?;
        Some(self.ticket_content("", |ticket| ticket.id == id))
    }

    /// The content that tells a holder that a refund has voided tickets transferred to them.
    pub(super) fn void(&self, id: RefundId, to: &str) -> Option<EmailContent> {
        let refund = self.order.refunds.iter().find(|refund| refund.id == id)?;
        let is_theirs = |ticket: &Ticket| refund.tickets.contains(&ticket.id) && is_held_by(ticket, to);
        let first = self.order.tickets.iter().find(|ticket| is_theirs(ticket))?;
        Some(self.ticket_content(&first.holder.as_ref()?.name, is_theirs))
    }
}
