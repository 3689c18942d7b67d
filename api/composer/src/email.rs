//! Composes e-mails for sending and for the outbox.

use std::sync::Arc;

use booking::State;
use booking::command::ReportTemplate;
use booking::finance::books::invoices::Invoice;
use booking::messages::contacts::Channel;
use booking::messages::{Message, MessageKind};
use booking::selling::orders::{Order, Ticket};
use documents::qr::QrMatrix;
use documents::showtime_view::order_showtimes;
use documents::ticket::{Printable, PrintedTicket};
use translations::fill;

use crate::branding::Branding;
use crate::content::EmailContent;
use crate::rendering::{RenderedEmail, render_email};
use crate::{Composer, Links, layout};

/// The `Content-ID` of an organization's logo in an e-mail.
pub const LOGO_ID: &str = "logo@usher";
/// The `Content-ID` of an event's poster.
pub const POSTER_ID: &str = "poster@usher";
/// The `Content-ID` of the QR code for banking apps.
pub const QR_ID: &str = "pay@usher";
/// The content of the QR codes in previews and test e-mails.
const SAMPLE_CODE: &str = "This is an example. It is not a ticket and opens no door.";

/// The `Content-ID` of the ticket's QR code at `index` in [`Email::codes`].
pub(crate) fn code_id(index: usize) -> String {
    format!("code-{}@usher", index + 1)
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Email {
    /// The sender's display name: the organization's, or empty for the cluster's own e-mails.
    pub from: String,
    /// The organization's address, if it has one and the e-mail is for a member of the public.
    pub reply_to: Option<String>,
    pub subject: String,
    pub text: String,
    pub html: String,
    /// The order's showtimes as iCalendar, if the e-mail is about any.
    pub calendar: Option<String>,
    /// The file hash of the JPEG that the HTML refers to as [`LOGO_ID`].
    pub logo: Option<[u8; 32]>,
    /// The file hash of the JPEG that the HTML refers to as [`POSTER_ID`].
    pub poster: Option<[u8; 32]>,
    /// The PNG that the HTML refers to as [`QR_ID`].
    pub qr: Option<Vec<u8>>,
    /// The tickets' QR codes that the HTML refers to: the `Content-ID` and the PNG of each.
    pub codes: Vec<(String, Vec<u8>)>,
    /// Tickets to attach: the file name and the PDF.
    pub tickets: Option<(String, Vec<u8>)>,
    /// An invoice to attach: the file name and the PDF.
    pub invoice: Option<(String, Vec<u8>)>,
    /// The unsubscribe URL, if this kind of e-mail is optional.
    pub unsubscribe: Option<String>,
}

impl Email {
    /// An e-mail to an operator, without branding or attachments.
    pub fn plain(from: &str, subject: String, text: String) -> Self {
        Self {
            from: from.to_owned(),
            subject,
            html: format!("<p>{}</p>", documents::escape::markup(&text).replace('\n', "<br>\n")),
            text,
            ..Self::default()
        }
    }

    /// Lays out an e-mail, without its QR codes and PDFs.
    pub(crate) fn lay_out(content: EmailContent, branding: &Branding, rendered: RenderedEmail) -> Self {
        let RenderedEmail { subject, text: body, html } = rendered;
        let text = layout::text(&content, &body);
        let html = html.unwrap_or_else(|| layout::html(&content, branding, &subject, &body));
        Self {
            from: content.from,
            reply_to: content.footer.map(|footer| footer.email).filter(|email| !email.is_empty()),
            subject,
            text,
            calendar: content.calendar,
            logo: branding.logo.as_ref().map(|logo| logo.file).filter(|_| html.contains(LOGO_ID)),
            poster: content.banner.poster.map(|poster| poster.file).filter(|_| html.contains(POSTER_ID)),
            unsubscribe: content.unsubscribe.map(|footer| footer.link),
            html,
            ..Self::default()
        }
    }

    /// The `Content-ID` and file hash of each stored JPEG that the HTML refers to.
    pub fn stored_pictures(&self) -> Vec<(&'static str, [u8; 32])> {
        let all = [(LOGO_ID, self.logo), (POSTER_ID, self.poster)];
        all.into_iter().filter_map(|(id, file)| Some((id, file?))).collect()
    }

    /// The `Content-ID` of each ticket code that the HTML shows.
    fn code_ids(&self) -> Vec<String> {
        let pictures = self.html.matches("cid:").count();
        (0..pictures).map(code_id).take_while(|id| self.html.contains(&format!("cid:{id}"))).collect()
    }

    /// Fills the places of the tickets' codes with one that opens no door.
    pub(crate) fn with_sample_codes(self) -> Self {
        let ids = self.code_ids();
        let png = ids.first().and_then(|_| QrMatrix::encode(SAMPLE_CODE)?.png());
        Self { codes: ids.into_iter().filter_map(|id| Some((id, png.clone()?))).collect(), ..self }
    }
}

/// Tickets whose codes are still to be signed and printed.
pub(crate) struct PendingTickets {
    order: Arc<Order>,
    /// The number of the organization's signing key.
    key: u16,
    pages: Vec<(Printable, PrintedTicket)>,
}

impl PendingTickets {
    pub(crate) fn collect(composer: &Composer, state: &State, order: &Arc<Order>, ids: &[Printable]) -> Option<Self> {
        let (views, base) = (order_showtimes(state, order)?, composer.base_url());
        let url = |ticket: Option<&Ticket>| match ticket.filter(|ticket| ticket.holder.is_some()) {
            Some(held) => format!("{base}/t/{}#{}", held.id, composer.signer.ticket_token(held.id, held.generation)),
            None => format!("{base}/o/{}", order.id),
        };
        let page = |id: &Printable| Some((*id, id.page(state, order, &views, url)?));
        let pages = ids.iter().map(page).collect::<Option<Vec<_>>>()?;
        Some(Self { order: Arc::clone(order), key: state.organization(order.organization)?.ticket_key, pages })
    }

    pub(crate) fn sign(self, composer: &Composer) -> Option<Vec<(PrintedTicket, QrMatrix)>> {
        let Self { order, key, pages } = self;
        let with_code = |(id, page): (Printable, PrintedTicket)| {
            Some((page, QrMatrix::encode(&composer.signer.ticket_code(key, &order, id)?)?))
        };
        pages.into_iter().map(with_code).collect()
    }

    /// Adds the codes and the PDF to `email`. `None` if either cannot be made.
    fn render(self, composer: &Composer, email: &mut Email) -> Option<()> {
        let name = match self.pages.as_slice() {
            [(Printable::Ticket(only), _)] => format!("ticket-{}.pdf", self.order.ticket_number(*only)),
            _ => format!("tickets-{}.pdf", self.order.booking_reference()),
        };
        let pages = self.sign(composer)?;
        let codes = email.code_ids().into_iter().zip(&pages).map(|(id, (_, code))| Some((id, code.png()?)));
        email.codes = codes.collect::<Option<Vec<_>>>()?;
        email.tickets = Some((name, documents::ticket::render(&composer.fonts, pages).ok()?));
        Some(())
    }
}

/// An e-mail whose QR codes and PDFs are still to be rendered. That is slow, so release the state's read guard before
/// calling [`Self::finish`], and keep it off the async runtime if the e-mail [`Self::has_files_to_render`].
pub struct PendingEmail {
    /// Set if the organization's template failed and the built-in one was used. The caller proposes this command, which
    /// flags the template and writes an audit entry.
    pub broken_template: Option<ReportTemplate>,
    email: Email,
    qr_text: Option<String>,
    invoice: Option<Arc<Invoice>>,
    tickets: Option<PendingTickets>,
    is_test: bool,
    composer: Composer,
}

impl PendingEmail {
    pub fn has_files_to_render(&self) -> bool {
        self.qr_text.is_some() || self.invoice.is_some() || self.tickets.is_some() || self.is_test
    }

    /// Renders the QR codes and the PDFs. If one fails, the e-mail is sent without it.
    pub fn finish(self) -> Email {
        let Self { email, composer, .. } = self;
        let mut email = if self.is_test { email.with_sample_codes() } else { email };
        if let Some(tickets) = self.tickets {
            let order = tickets.order.id;
            if tickets.render(&composer, &mut email).is_none() {
                tracing::error!(%order, "an e-mail is sent without its tickets");
            }
        }
        let qr = self.qr_text.and_then(|text| QrMatrix::encode(&text)?.png());
        let invoice = self.invoice.and_then(|invoice| {
            let name: String =
                invoice.number().chars().map(|c| if c.is_ascii_alphanumeric() { c } else { '-' }).collect();
            let log = |error: &_| tracing::error!(%error, invoice = name, "an e-mail is sent without its invoice");
            let pdf = documents::invoice::render(&composer.fonts, &invoice).inspect_err(log).ok()?;
            Some((format!("{name}.pdf"), pdf))
        });
        Email { qr, invoice, ..email }
    }
}

/// A message as the outbox shows it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PlainText {
    pub subject: String,
    pub text: String,
}

impl Composer {
    /// Composes the e-mail to send at cluster time `now_ms`. `None` if the message is obsolete or the recipient has
    /// unsubscribed.
    pub fn email(&self, state: &State, message: &Message, now_ms: u64) -> Option<PendingEmail> {
        if let MessageKind::Link(id, _) = message.kind {
            state.link(id).filter(|link| link.ends_at_ms > state.now_ms())?;
        }
        let may_send = |organization| state.may_send_optional(organization, &message.to);
        if message.kind.is_optional() && !message.organization.is_some_and(may_send) {
            return None;
        }
        let content = EmailContent::for_message(self, state, message, Links::Shown, now_ms)?;
        let branding = Branding::new(state, message.organization.filter(|_| !content.from.is_empty()));
        let (rendered, broken_template) = render_for_sending(state, message, &content, &branding);
        if let Some(ReportTemplate { id, .. }) = &broken_template {
            tracing::warn!(organization = %id.organization, template = %id, "an e-mail template cannot be rendered, so the built-in one is used");
        }
        let (qr_text, invoice) = (content.qr.as_ref().map(|(_, text)| text.clone()), content.invoice.clone());
        let to_print = content.tickets.to_print.as_ref();
        let tickets = to_print.and_then(|(order, ids)| PendingTickets::collect(self, state, order, ids));
        let is_test = matches!(message.kind, MessageKind::TemplateTest(..));
        let email = Email::lay_out(content, &branding, rendered);
        Some(PendingEmail { broken_template, email, qr_text, invoice, tickets, is_test, composer: self.clone() })
    }

    /// The text of a message on any channel, as the outbox shows it. `None` if the message is obsolete.
    pub fn plain_text(&self, state: &State, message: &Message, links: Links, now_ms: u64) -> Option<PlainText> {
        let short = || self.short_message(state, message, links, now_ms);
        match message.channel() {
            Channel::Email => {
                let content = EmailContent::for_message(self, state, message, links, now_ms)?;
                let (rendered, _) =
                    render_for_sending(state, message, &content, &Branding::new(state, message.organization));
                Some(PlainText { text: layout::text(&content, &rendered.text), subject: rendered.subject })
            }
            Channel::Sms => short().map(|short| PlainText { text: short.sms_text(), subject: short.title }),
            Channel::Push => {
                short().map(|short| PlainText { text: format!("{}\n{}", short.text, short.link), subject: short.title })
            }
        }
    }
}

/// Renders an e-mail. Test e-mails are marked as tests in the subject.
fn render_for_sending(
    state: &State,
    message: &Message,
    content: &EmailContent,
    branding: &Branding,
) -> (RenderedEmail, Option<ReportTemplate>) {
    let (mut rendered, broken_template) = render_email(state, message, content, branding);
    if let MessageKind::TemplateTest(..) = message.kind {
        let texts = translations::for_language(Some(content.language)).messages;
        rendered.subject = fill(texts.test_subject, &[("subject", &rendered.subject)]);
    }
    (rendered, broken_template)
}
