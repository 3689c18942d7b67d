//! Composes e-mails, text messages and push notifications from the state. `booking::messages` decides when a message is
//! created, `node` sends it, and the texts are in the `translations` crate.
//!
//! A message is composed only when it is read or sent, so the state never contains a working link.
//!
//! - `email`: e-mails for sending, and the text that the outbox shows
//! - `short`: text messages and notifications
//! - `letters`: what goes by post
//! - `previews`: checking and previewing templates and announcements
//! - `content`: the data that each e-mail shows
//! - `bank_transfer`: the details for paying an order by bank transfer
//! - `refund_amounts`: what became of a refund's amount when its e-mail was sent
//! - `rendering`, `templates`: choosing a template; the template engine
//! - `layout`, `branding`, `autolink`: the plain-text and HTML versions; colours, logo and poster; HTML for text that
//!   staff write
//! - `deferral`: which messages wait until the quiet hours end

mod autolink;
mod bank_transfer;
mod branding;
mod content;
mod deferral;
mod email;
mod layout;
mod letters;
mod previews;
mod refund_amounts;
mod rendering;
mod short;
mod templates;

use std::sync::Arc;

use booking::customers::Customer;
use booking::ids::{CustomerId, LinkId, ShowtimeId, TicketId};
use booking::messages::consent::SubscriptionId;
use booking::selling::orders::Order;
use booking::selling::packages::renewal::SeatRight;
use booking::selling::waitlist::Entry;
use documents::fonts::Fonts;
use documents::ticket::Printable;

pub use bank_transfer::BankTransfer;
pub use content::examples::newest_sold_order;
pub use deferral::held_until;
pub use email::{Email, LOGO_ID, POSTER_ID, PendingEmail, PlainText, QR_ID};
pub use letters::{Addressee, LetterContent, letterhead};
pub use previews::TemplateCheckError;
pub use refund_amounts::is_cancellation;
pub use rendering::{InvalidTemplate, builtin_template};
pub use short::ShortMessage;
pub use templates::{TemplateError, block_names, variable_names};

/// Creates the secret tokens in links, and the codes of tickets. Each grants access to its bearer.
pub trait LinkSigner: Send + Sync {
    /// The token that opens an order, until its link is replaced.
    fn order_token(&self, order: &Order) -> String;
    /// The token that opens a transferred ticket, until it is transferred again.
    fn ticket_token(&self, ticket: TicketId, generation: u16) -> String;
    /// The content of a ticket's or a card's QR code, signed with the organization's key number `key`.
    fn ticket_code(&self, key: u16, order: &Order, printable: Printable) -> Option<String>;
    /// The token that sets a password, accepts an invitation, confirms an address or makes a device known.
    fn account_token(&self, link: LinkId) -> String;
    /// The token that opens a waitlist entry, and proves that its bearer received the e-mail.
    fn waitlist_token(&self, entry: &Entry) -> String;
    /// The token that confirms the consent which was recorded at this log index.
    fn consent_token(&self, customer: CustomerId, index: u64) -> String;
    /// The code with which a subscriber answers about their seats.
    fn right_code(&self, right: &SeatRight) -> String;
    /// The token that proves to the shop that its bearer reads this address of the customer.
    fn member_token(&self, customer: &Customer, email: &str) -> String;
    /// The token that activates a gift membership.
    fn gift_membership_token(&self, membership: booking::ids::MembershipId) -> String;
    /// The token that unsubscribes an address.
    fn subscription_token(&self, subscription: SubscriptionId) -> String;
    /// The pass with which the owner of an e-mail address joins a showtime's queue.
    fn queue_pass(&self, showtime: ShowtimeId, email: &str) -> String;
}

/// Whether links include their secret tokens.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Links {
    /// Links include their tokens, and so work.
    Shown,
    /// The tokens are left out, because the reader is not the recipient.
    Hidden,
}

/// Composes messages; cheap to clone.
#[derive(Clone)]
pub struct Composer {
    base_url: Arc<str>,
    /// The fonts for rendering attached tickets and invoices.
    fonts: Arc<Fonts>,
    signer: Arc<dyn LinkSigner>,
    /// The prefixes of the phone numbers that get no links.
    sms_without_links_to: Arc<[String]>,
}

impl Composer {
    /// Creates a composer whose links start with `base_url`, such as `https://tickets.example`.
    pub fn new(base_url: &str, fonts: Arc<Fonts>, signer: Arc<dyn LinkSigner>) -> Self {
        Self { base_url: base_url.trim_end_matches('/').into(), fonts, signer, sms_without_links_to: Arc::default() }
    }

    /// Leaves the link out of text messages to numbers that start with one of `prefixes`.
    #[must_use]
    pub fn without_sms_links_to(self, prefixes: &[String]) -> Self {
        Self { sms_without_links_to: prefixes.into(), ..self }
    }

    /// The start of every link, without a trailing slash.
    pub fn base_url(&self) -> &str {
        &self.base_url
    }
}
