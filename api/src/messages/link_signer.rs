//! Implements the `composer` crate's `LinkSigner`, through which that crate gets the tokens for the links in messages.

use booking::customers::Customer;
use booking::ids::{CustomerId, LinkId, MembershipId, ShowtimeId, TicketId};
use booking::messages::consent::SubscriptionId;
use booking::selling::orders::Order;
use booking::selling::packages::renewal::SeatRight;
use booking::selling::waitlist::Entry;
use composer::LinkSigner;
use documents::ticket::Printable;

use crate::http::tokens::Tokens;
use crate::selling::queues::tickets;
use crate::selling::tickets::sign;

impl LinkSigner for Tokens {
    fn order_token(&self, order: &Order) -> String {
        self.order(order)
    }

    fn ticket_token(&self, ticket: TicketId, generation: u16) -> String {
        self.ticket(ticket, generation)
    }

    fn ticket_code(&self, key: u16, order: &Order, printable: Printable) -> Option<String> {
        sign(self, key, order, printable)
    }

    fn account_token(&self, link: LinkId) -> String {
        self.link(link)
    }

    fn waitlist_token(&self, entry: &Entry) -> String {
        self.mailed_entry(entry.id, *entry.link_generation)
    }

    fn consent_token(&self, customer: CustomerId, index: u64) -> String {
        self.consent(customer, index)
    }

    fn right_code(&self, right: &SeatRight) -> String {
        self.right(right).to_string()
    }

    fn member_token(&self, customer: &Customer, email: &str) -> String {
        self.member(customer, email)
    }

    fn gift_membership_token(&self, membership: MembershipId) -> String {
        self.gift_membership(membership)
    }

    fn subscription_token(&self, subscription: SubscriptionId) -> String {
        self.subscription(subscription)
    }

    fn queue_pass(&self, showtime: ShowtimeId, email: &str) -> String {
        tickets::pass(self, showtime, email)
    }
}
