//! What surrounds the text of an e-mail: the banner with the event's poster, and the footer with the ways to reach the
//! organization and the seller's details.

use booking::State;
use booking::identity::brand::Seller;
use booking::identity::organizations::Organization;
use booking::ids::{EventId, OrganizationId, ShowtimeId};
use booking::messages::MessageKind;
use translations::{Messages, fill};

use super::{EmailContent, texts_and_formatter};
use crate::Composer;
use crate::branding::Poster;

/// The top of an e-mail. All parts may be empty.
#[derive(Debug, Default)]
pub(crate) struct Banner {
    /// A few words above the title, such as "New date".
    pub(crate) news: String,
    pub(crate) title: String,
    /// The label and value of the booking reference or, for a ticket's holder, the ticket number.
    pub(crate) reference: Option<(&'static str, String)>,
    /// The event whose poster is shown.
    pub(crate) event: Option<EventId>,
    pub(crate) poster: Option<Poster>,
}

impl Banner {
    /// The banner of an e-mail that is about a showtime but not about an order.
    pub(super) fn without_order(state: &State, kind: &MessageKind) -> Option<Self> {
        let event = state.event(state.showtime(showtime_without_order(state, kind)?)?.event)?;
        Some(Self { title: event.details.title.to_string(), event: Some(event.id), ..Self::default() })
    }
}

fn showtime_without_order(state: &State, kind: &MessageKind) -> Option<ShowtimeId> {
    if let MessageKind::Waitlist(entry, _) = kind {
        state.entry(*entry).map(|entry| entry.showtime)
    } else if let MessageKind::Reservation(message) = kind {
        Some(message.showtime)
    } else if let MessageKind::SaleOpens(showtime, _) | MessageKind::QueueLink(showtime, _) = kind {
        Some(*showtime)
    } else {
        None
    }
}

/// The end of an e-mail from an organization to a member of the public.
#[derive(Debug)]
pub(crate) struct Footer {
    /// The organization's address, to which replies go. May be empty.
    pub(crate) email: String,
    /// May be empty.
    pub(crate) phone: String,
    pub(crate) heading: &'static str,
    /// How to get in touch, with the placeholders `{phone}` and `{reference}`. Empty if there is no way to.
    pub(crate) contact: String,
    /// The seller's details.
    pub(crate) legal: String,
    /// The labels and URLs of the terms, the privacy notice and the legal notice.
    pub(crate) links: Vec<(&'static str, String)>,
}

impl Footer {
    fn new(composer: &Composer, organization: &Organization, content: &EmailContent) -> Self {
        let (messages, _) = texts_and_formatter(Some(content.language));
        let texts = &messages.footer;
        let email = organization.brand.email.trim().to_owned();
        let phone = organization.brand.contact_phone().unwrap_or_default().trim().to_owned();
        let ways = match (email.is_empty(), phone.is_empty()) {
            (false, false) => texts.reply_or_call,
            (false, true) => texts.reply,
            (true, false) => texts.call,
            (true, true) => "",
        };
        let has_reference = !ways.is_empty() && content.banner.reference.is_some();
        let contact = if has_reference { format!("{ways} {}", texts.quote) } else { ways.to_owned() };
        let pages = [(texts.terms, "terms"), (texts.privacy, "privacy")];
        let pages = pages.into_iter().chain(organization.seller().map(|_| (texts.legal_notice, "legal")));
        let links = pages.map(|(label, page)| (label, format!("{}/{page}?of={}", composer.base_url, organization.id)));
        let legal = seller_details(organization, messages, content.confirms_tickets);
        Self { email, phone, heading: texts.heading, contact, legal, links: links.collect() }
    }
}

fn seller_details(organization: &Organization, messages: &Messages, confirms_tickets: bool) -> String {
    let texts = &messages.footer;
    let mut parts = vec![organization.seller().map_or_else(|| organization.name.to_string(), Seller::one_line)];
    if let Some(seller) = organization.seller() {
        let details = [
            (texts.represented_by, &seller.represented_by),
            ("{value}", &seller.register),
            (texts.vat_id, &seller.vat_id),
        ];
        let details = details.into_iter().filter(|(_, value)| !value.is_empty());
        parts.extend(details.map(|(text, value)| fill(text, &[("value", value)])));
    }
    parts.extend(Some(organization.brand.email.to_string()).filter(|email| !email.is_empty()));
    let details = parts.join(" · ");
    if confirms_tickets {
        format!("{}\n{}", fill(texts.sold_by, &[("seller", &details)]), texts.no_withdrawal)
    } else {
        details
    }
}

impl EmailContent {
    /// Completes the banner, and adds the footer of `organization`. E-mails that go to many people at once get a
    /// smaller poster.
    pub(super) fn framed(
        mut self,
        composer: &Composer,
        state: &State,
        organization: Option<OrganizationId>,
        is_bulk: bool,
    ) -> Self {
        if self.banner.news.is_empty() {
            let news = self.subject.strip_suffix(self.banner.title.as_str()).and_then(|rest| rest.strip_suffix(": "));
            self.banner.news = news.map_or_default(str::to_owned);
        }
        self.banner.poster = self.banner.event.and_then(|event| Poster::new(state, event, is_bulk));
        let organization = organization.filter(|_| !self.from.is_empty()).and_then(|id| state.organization(id));
        self.footer = organization.map(|organization| Footer::new(composer, organization, &self));
        self
    }
}
