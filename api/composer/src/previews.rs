//! Shows staff what a template or an announcement would look like. Links in previews do not work.

use booking::State;
use booking::catalogue::Showtime;
use booking::ids::{MailingId, MessageId, OrderId};
use booking::messages::mailings::audience::Recipient;
use booking::messages::mailings::{Announcement, MailingItem};
use booking::messages::templates::{TemplateContent, TemplateId};
use booking::messages::{DeliveryStatus, Message, MessageKind};

use crate::branding::Branding;
use crate::content::{EmailContent, mailings};
use crate::rendering::{InvalidTemplate, RenderedEmail, render_email};
use crate::{Composer, Email, Links};

/// Why a template cannot be saved.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TemplateCheckError {
    #[error("the organization does not exist")]
    UnknownOrganization,
    #[error(transparent)]
    Invalid(#[from] InvalidTemplate),
}

impl Composer {
    /// Checks that a template can be rendered with sample data.
    pub fn check_template(
        &self,
        state: &State,
        id: TemplateId,
        template: &TemplateContent,
    ) -> Result<(), TemplateCheckError> {
        let content = EmailContent::example(self, state, id, None).ok_or(TemplateCheckError::UnknownOrganization)?;
        RenderedEmail::from_template(template, id.occasion, &content, &Branding::new(state, Some(id.organization)))?;
        Ok(())
    }

    /// Renders a template's draft, or the template in use, with an order's data or with sample data. `None` if the
    /// organization has no such order.
    pub fn preview_template(&self, state: &State, id: TemplateId, order: Option<OrderId>) -> Option<Email> {
        let message = Message {
            id: MessageId::default(),
            organization: Some(id.organization),
            to: order.and_then(|order| state.order(order)).map_or_default(|order| order.buyer.email.clone()),
            kind: MessageKind::TemplateTest(id, order),
            created_at_ms: 0,
            queued_at_ms: 0,
            delivery: DeliveryStatus::Waiting,
        };
        self.preview(state, &message)
    }

    /// Renders a message as it would be sent, but with links and codes that open nothing.
    pub fn preview(&self, state: &State, message: &Message) -> Option<Email> {
        let content = EmailContent::for_message(self, state, message, Links::Hidden, state.now_ms())?;
        let branding = Branding::new(state, message.organization);
        let (rendered, _) = render_email(state, message, &content, &branding);
        Some(Email::lay_out(content, &branding, rendered).with_sample_codes())
    }

    /// Renders an unsent announcement as one recipient would see it.
    pub fn preview_announcement(
        &self,
        state: &State,
        showtime: &Showtime,
        announcement: &Announcement,
        recipient: &Recipient,
    ) -> Option<Email> {
        let item = MailingItem {
            mailing: MailingId::default(),
            showtime: showtime.id,
            starts_at_ms: showtime.details.starts_at_ms,
            order: recipient.order.id,
            ticket: recipient.ticket,
        };
        let content = mailings::preview(self, state, recipient.order, &item, announcement, recipient.to)?;
        let rendered = RenderedEmail::without_template(&content);
        Some(Email::lay_out(content, &Branding::new(state, Some(showtime.organization)), rendered))
    }
}
