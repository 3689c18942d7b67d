//! The kinds of messages, with one row each: its name in the API, what it is about, which custom template it uses, and
//! how it is sent. `composer` writes its content, and decides whether it can wait for the end of quiet hours.

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::owners::SettingChange;
use super::showtime::{ScheduleChange, ScheduleMessage};
use super::templates::{Occasion, TemplateId};
use crate::customers::HousemateMessage;
use crate::customers::consent::ConsentRequest;
use crate::finance::bank_transfers::{IbanChange, transfers};
use crate::finance::books::schedule::ScheduledReport;
use crate::finance::gift_vouchers::withdrawal::WithdrawalMessage;
use crate::identity::accounts::LinkPurpose;
use crate::identity::accounts::known_devices::SignInMessage;
use crate::ids::{
    EntryId, LinkId, OrderId, OrganizationId, RefundId, SeasonTicketId, ShowtimeId, TerminationId, TicketId, WebhookId,
};
use crate::messages::contacts::{Channel, ContactId};
use crate::messages::mailings::MailingItem;
use crate::selling::calls::places::PlacesMessage;
use crate::selling::memberships::notices::{MemberMessage, MemberNews};
use crate::selling::orders::Order;
use crate::selling::packages::renewal::RightMessage;
use crate::selling::reservations;
use crate::selling::waitlist::WaitlistMessageKind;
use crate::state::State;

/// The kind of a message, with the ids needed to render it. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum MessageKind {
    /// A link for sign-up, password reset, an invitation or an address change.
    Link(LinkId, LinkPurpose),
    PasswordSet,
    /// Tells the previous e-mail address that the account's address was changed.
    AddressChanged,
    /// The tickets of a paid order.
    Tickets(OrderId),
    /// Tickets of an order were refunded, or a payment that came too late is being returned.
    Refund(OrderId, RefundId),
    /// A payment came too late or did not go through, and no money was taken.
    PaymentFailed(OrderId),
    /// A ticket was transferred to the recipient. The number is the ticket's generation; the message is outdated once
    /// that changes.
    TicketTransferred(OrderId, TicketId, u16),
    /// A showtime was rescheduled, postponed or cancelled.
    Showtime(Box<ScheduleMessage>),
    /// A link to the orders placed with the recipient's address, sent on request. The id is that of the newest order.
    OrderLinks(OrderId),
    /// The second factor was turned off.
    SecondFactorRemoved,
    PasskeyAdded,
    /// Up to rules 12, for [`Self::PlacesChanged`]. Goes to the holder of the given ticket, or else to the buyer.
    Reseated(OrderId, Option<TicketId>),
    /// An update about a waitlist entry.
    Waitlist(EntryId, WaitlistMessageKind),
    /// Tickets that were transferred to the recipient have been voided by a refund.
    TicketsVoided(OrderId, RefundId),
    /// A test e-mail of a custom template for its author, optionally with the data of an order.
    TemplateTest(TemplateId, Option<OrderId>),
    /// A sale alert, with the recipient's language (BCP 47).
    SaleOpens(ShowtimeId, Option<Box<str>>),
    /// A reminder shortly before the showtime.
    Reminder(Box<MailingItem>),
    /// A thank-you on the day after the showtime.
    Thanks(Box<MailingItem>),
    /// An announcement from staff to ticket holders.
    Announcement(Box<MailingItem>),
    /// An update about a reservation.
    Reservation(Box<reservations::ReservationMessage>),
    /// The takings of a day or a week, for staff.
    Report(Box<ScheduledReport>),
    /// An update about an order that is paid by bank transfer.
    BankTransfer(OrderId, transfers::TransferMessage),
    /// The gift voucher that a paid order bought.
    Gift(OrderId),
    /// The invoice or credit note with this sequence number.
    Invoice(OrderId, u32),
    /// A reminder that the invoice with this sequence number is unpaid.
    InvoiceDue(OrderId, u32),
    /// Like [`Self::Refund`], but involving a gift voucher or a bank transfer, which custom templates do not cover.
    RefundByGiftOrBank(OrderId, RefundId),
    /// A link for joining a queue, with the recipient's language (BCP 47).
    QueueLink(ShowtimeId, Option<Box<str>>),
    /// Tells an owner that buyers now pay into another bank account.
    IbanChanged(Box<IbanChange>),
    /// About withdrawing from the purchase of a gift voucher.
    Withdrawal(OrderId, WithdrawalMessage),
    /// Tells an owner that another sensitive setting has changed.
    SettingChanged(Box<SettingChange>),
    ConfirmConsent(Box<ConsentRequest>),
    /// The new tickets of the order's exchange with this index.
    Exchanged(OrderId, u16),
    ExchangeFailed(OrderId),
    /// Tickets were returned for resale.
    Resale(OrderId),
    /// A dispute was decided, which has changed where this refund goes.
    DisputeDecided(OrderId, RefundId),
    SeatRight(Box<RightMessage>),
    SubscriptionCancelled(OrderId, SeasonTicketId),
    /// The receipt for a paid order that has extras or donations, but no tickets.
    Confirmation(OrderId),
    Member(Box<MemberMessage>),
    SignIn(Box<SignInMessage>),
    /// Acknowledges a notice of withdrawal or cancellation, and says what has become of it.
    Termination(Box<(OrganizationId, TerminationId)>),
    /// The buyer or staff have taken a transferred ticket from the recipient.
    TicketTakenBack(OrderId, TicketId),
    /// Tells an owner that Usher has switched a webhook off.
    WebhookOff(Box<(OrganizationId, WebhookId)>),
    /// Tickets have other places, or their places have another name, kind, view or venue.
    PlacesChanged(Box<PlacesMessage>),
    Housemate(Box<HousemateMessage>),
}

#[derive(Clone, Copy)]
enum Subject {
    Account,
    /// An order, and the message is for its buyer.
    Buyer(OrderId),
    /// An order, and the message is for somebody to whom a ticket was transferred.
    Holder(OrderId),
    Entry(EntryId),
    Showtime(ShowtimeId),
    Organization(OrganizationId),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Flag {
    /// Sent to many at once, in a queue of its own, so that it does not delay what somebody is waiting for.
    Bulk,
    /// Recipients can unsubscribe from it.
    Optional,
    /// Text messages cost money and notifications interrupt, so both are only for urgent news.
    Sms,
    Push,
    /// It matters until the order's last showtime begins, however long it has waited.
    Lasting,
    /// It goes to staff, and so has neither the branding nor the footer for customers.
    Staff,
}

struct Row {
    name: &'static str,
    subject: Subject,
    occasion: Option<Occasion>,
    flags: &'static [Flag],
}

fn row(name: &'static str, subject: Subject, occasion: impl Into<Option<Occasion>>, flags: &'static [Flag]) -> Row {
    Row { name, subject, occasion: occasion.into(), flags }
}

impl MessageKind {
    fn row(&self) -> Row {
        use Flag::{Bulk, Lasting, Optional, Push, Sms, Staff};
        use Occasion as O;
        use Subject::{Account, Buyer, Entry, Holder, Organization, Showtime};
        use WaitlistMessageKind as W;

        let to = |order, ticket: Option<TicketId>| if ticket.is_some() { Holder(order) } else { Buyer(order) };
        match self {
            Self::Link(..)
            | Self::PasswordSet
            | Self::AddressChanged
            | Self::SecondFactorRemoved
            | Self::PasskeyAdded => row("account", Account, None, &[]),
            Self::SignIn(m) => row("account", m.organization.map_or(Account, Organization), None, &[]),
            Self::Tickets(order) => row("tickets", Buyer(*order), O::Tickets, &[Lasting, Sms]),
            Self::Refund(order, _) => row("refund", Buyer(*order), O::Refund, &[Bulk, Lasting]),
            Self::RefundByGiftOrBank(order, _) => row("refund", Buyer(*order), None, &[Bulk, Lasting]),
            Self::DisputeDecided(order, _) => row("refund", Buyer(*order), None, &[]),
            Self::PaymentFailed(order) => row("payment_failed", Buyer(*order), O::PaymentFailed, &[]),
            Self::TicketTransferred(order, ..) => row("passed_on", Holder(*order), O::Transferred, &[Lasting]),
            Self::TicketsVoided(order, _) => row("void", Holder(*order), O::Void, &[Bulk, Lasting]),
            Self::TicketTakenBack(order, _) => row("void", Holder(*order), O::Void, &[Lasting]),
            Self::Reseated(order, ticket) => row("reseated", to(*order, *ticket), O::Reseated, &[Lasting, Sms, Push]),
            Self::PlacesChanged(m) => row("reseated", to(m.order, m.ticket), O::Reseated, &[Bulk, Lasting, Sms, Push]),
            Self::Showtime(m) => match m.kind {
                ScheduleChange::Moved(_) => row("moved", to(m.order, m.ticket), O::Moved, &[Bulk, Lasting, Sms]),
                ScheduleChange::Postponed => {
                    row("postponed", to(m.order, m.ticket), O::Postponed, &[Bulk, Lasting, Sms])
                }
                ScheduleChange::Cancelled => {
                    row("cancelled", to(m.order, m.ticket), O::Cancelled, &[Bulk, Lasting, Sms])
                }
            },
            Self::Reminder(m) => row("reminder", to(m.order, m.ticket), O::Reminder, &[Bulk, Sms]),
            Self::Thanks(m) => row("thanks", to(m.order, m.ticket), O::Thanks, &[Bulk, Optional]),
            Self::Announcement(m) => row("message", to(m.order, m.ticket), None, &[Bulk]),
            Self::Exchanged(order, _) => row("exchanged", Buyer(*order), None, &[Lasting]),
            Self::ExchangeFailed(order) => row("exchange_failed", Buyer(*order), None, &[]),
            Self::Resale(order) => row("resale", Buyer(*order), None, &[]),
            Self::OrderLinks(order) => row("orders", Buyer(*order), None, &[]),
            Self::BankTransfer(order, _) => row("transfer", Buyer(*order), None, &[]),
            Self::Confirmation(order) => row("confirmation", Buyer(*order), None, &[]),
            Self::Gift(order) => row("gift_voucher", Buyer(*order), None, &[]),
            Self::Withdrawal(order, _) => row("withdrawal", Buyer(*order), None, &[]),
            Self::Termination(m) => row("withdrawal", Organization(m.0), None, &[]),
            Self::Invoice(order, _) | Self::InvoiceDue(order, _) => row("invoice", Buyer(*order), None, &[]),
            Self::Waitlist(id, W::Confirm) => row("waitlist", Entry(*id), O::WaitlistConfirm, &[]),
            Self::Waitlist(id, W::Joined) => row("waitlist", Entry(*id), O::WaitlistJoined, &[]),
            Self::Waitlist(id, W::Offered) => row("waitlist", Entry(*id), O::WaitlistOffered, &[Sms, Push]),
            Self::Waitlist(id, W::Invited) => row("waitlist", Entry(*id), O::WaitlistInvited, &[Bulk, Sms, Push]),
            Self::Waitlist(id, W::Ending) => row("waitlist", Entry(*id), O::WaitlistEnding, &[]),
            Self::Waitlist(id, W::Lapsed) => row("waitlist", Entry(*id), O::WaitlistLapsed, &[]),
            Self::SaleOpens(id, _) => row("sale_opens", Showtime(*id), O::SaleOpens, &[Bulk, Optional]),
            Self::QueueLink(id, _) => row("queue", Showtime(*id), None, &[]),
            Self::Reservation(m) => row("reservation", Showtime(m.showtime), None, &[]),
            Self::TemplateTest(id, _) => row("trial", Organization(id.organization), id.occasion, &[]),
            Self::SettingChanged(m) => row("account", Organization(m.organization), None, &[Staff]),
            Self::SubscriptionCancelled(order, _) => row("renewal", Buyer(*order), None, &[]),
            Self::SeatRight(m) => row("renewal", Organization(m.organization), None, &[Bulk]),
            Self::Member(m) if m.news == MemberNews::Reminder => {
                row("membership", Organization(m.organization), None, &[Bulk])
            }
            Self::Member(m) => row("membership", Organization(m.organization), None, &[]),
            Self::ConfirmConsent(m) => row("consent", Organization(m.organization), None, &[]),
            Self::Housemate(m) => row("account", Organization(m.organization), None, &[]),
            Self::Report(m) => row("report", Organization(m.organization), None, &[Staff]),
            Self::WebhookOff(m) => row("account", Organization(m.0), None, &[Staff]),
            Self::IbanChanged(m) => row("account", Organization(m.organization), None, &[Staff]),
        }
    }

    /// The messages that deliver a paid order. A gift voucher has its own, because the buyer passes it on.
    pub(crate) fn for_paid_order(order: &Order) -> SmallVec<Self, 2> {
        let main = if order.parts.is_empty() { Self::Confirmation(order.id) } else { Self::Tickets(order.id) };
        let gift = order.gift_line().filter(|(nth, _)| order.is_only_gift() || order.left_of_line(*nth) > 0);
        (!order.is_only_gift()).then_some(main).into_iter().chain(gift.map(|_| Self::Gift(order.id))).collect()
    }

    pub fn name(&self) -> &'static str {
        self.row().name
    }

    pub fn order(&self) -> Option<OrderId> {
        if let Subject::Buyer(order) | Subject::Holder(order) = self.row().subject { Some(order) } else { None }
    }

    /// Whether it is about a showtime that has not begun, and so is still worth sending when it is late.
    pub fn is_current(&self, state: &State, now_ms: u64) -> bool {
        let is_to_come = |id| state.showtime(id).is_some_and(|showtime| showtime.details.starts_at_ms > now_ms);
        if let Self::Reminder(item) | Self::Announcement(item) = self {
            return is_to_come(item.showtime);
        }
        let order = self.order().filter(|_| self.row().flags.contains(&Flag::Lasting)).and_then(|id| state.order(id));
        order.is_some_and(|order| order.each_showtime().any(is_to_come))
    }

    pub(super) fn is_for_holder(&self) -> bool {
        matches!(self.row().subject, Subject::Holder(_))
    }

    /// The organization on whose behalf the message is sent; `None` for the cluster's own messages.
    pub(super) fn organization(&self, state: &State) -> Option<OrganizationId> {
        Some(match self.row().subject {
            Subject::Account => return None,
            Subject::Buyer(order) | Subject::Holder(order) => state.order(order)?.organization,
            Subject::Entry(entry) => state.waitlists.entry(entry)?.organization,
            Subject::Showtime(showtime) => state.showtime(showtime)?.organization,
            Subject::Organization(organization) => organization,
        })
    }

    /// Whose phone number and browsers apply. The holder of a transferred ticket has only an e-mail address.
    pub fn contact(&self) -> Option<ContactId> {
        match self.row().subject {
            Subject::Buyer(order) => Some(ContactId::Order(order)),
            Subject::Entry(entry) => Some(ContactId::Entry(entry)),
            Subject::Account | Subject::Holder(_) | Subject::Showtime(_) | Subject::Organization(_) => None,
        }
    }

    pub(crate) fn uses(&self, channel: Channel) -> bool {
        match channel {
            Channel::Email => true,
            Channel::Sms => self.row().flags.contains(&Flag::Sms),
            Channel::Push => self.row().flags.contains(&Flag::Push),
        }
    }

    /// The occasion that selects a custom template; `None` if this kind cannot be customized.
    pub fn occasion(&self) -> Option<Occasion> {
        self.row().occasion
    }

    pub fn is_bulk(&self) -> bool {
        self.row().flags.contains(&Flag::Bulk)
    }

    pub fn is_optional(&self) -> bool {
        self.row().flags.contains(&Flag::Optional)
    }

    pub fn is_for_staff(&self) -> bool {
        self.row().flags.contains(&Flag::Staff)
    }
}
