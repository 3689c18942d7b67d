//! Renders messages as SMS and push notifications: one sentence, and the same link as the e-mail. `gsm` has the SMS
//! alphabet. `booking::messages` decides which messages use which channel.

mod gsm;

use booking::State;
use booking::messages::contacts::{Channel, phone_number};
use booking::messages::showtime::ScheduleChange;
use booking::messages::{Message, MessageKind};
use booking::selling::waitlist::{EntryState, WaitlistMessageKind};
use translations::fill;

use crate::content::{EmailContent, texts_and_formatter};
use crate::{Composer, Links};

#[derive(Debug)]
pub struct ShortMessage {
    /// A BCP 47 tag.
    pub language: &'static str,
    /// The subject of the corresponding e-mail.
    pub title: String,
    pub text: String,
    /// Empty in a text message to a network that blocks links.
    pub link: String,
    event_title: String,
}

impl ShortMessage {
    /// The text and the link in the GSM alphabet. The text is shortened so that both fit in a two-part SMS.
    pub fn sms_text(&self) -> String {
        gsm::message(&self.text, &self.event_title, &self.link)
    }
}

impl Composer {
    /// Composes an SMS or a push notification at cluster time `now_ms`. `None` if the message is obsolete.
    pub fn short_message(&self, state: &State, message: &Message, links: Links, now_ms: u64) -> Option<ShortMessage> {
        if message.is_waiting() && state.is_to_former_phone(message) {
            return None;
        }
        let content = EmailContent::for_message(self, state, message, links, now_ms)?;
        let blocks_links = |number: &str| self.sms_without_links_to.iter().any(|prefix| number.starts_with(prefix));
        let has_link = !phone_number(&message.to).is_some_and(blocks_links);
        // Fall back to the e-mail's subject if this kind of message has no sentence.
        let text = sentence(state, &message.kind, &content, has_link).unwrap_or_else(|| content.subject.clone());
        let (_, link) = content.link?;
        let link = if has_link { link } else { String::new() };
        // A notification has no link after its text, so the colon would lead nowhere.
        let sentence = text.strip_suffix(':').filter(|_| message.channel() == Channel::Push);
        let text = sentence.map_or_else(|| text.clone(), |sentence| format!("{sentence}."));
        let event_title = content.cards.first().map_or_default(|card| card.title.clone());
        Some(ShortMessage { language: content.language, title: content.subject, text, link, event_title })
    }
}

fn sentence(state: &State, kind: &MessageKind, content: &EmailContent, has_link: bool) -> Option<String> {
    let (texts, formatter) = texts_and_formatter(Some(content.language));
    // The sentences speak of tickets, like the templates.
    let card = content.cards.first().filter(|_| !content.skips_template)?;
    let (text, moment) = if let MessageKind::Reminder(_) = kind {
        (if has_link { texts.short.reminder } else { texts.short.reminder_without_link }, card.lines.first()?.clone())
    } else if let MessageKind::Tickets(_) = kind {
        // A card without a date has a sentence in its place, which does not fit into another.
        let notices = [formatter.texts.postponed, formatter.texts.cancelled];
        if let Some(notice) = card.lines.first().filter(|line| notices.contains(&line.as_str())) {
            return Some(format!("{}. {notice}", content.subject));
        }
        (if has_link { texts.short.tickets } else { texts.short.tickets_without_link }, card.lines.first()?.clone())
    } else if let MessageKind::Reseated(..) | MessageKind::PlacesChanged(_) = kind {
        (texts.short.reseated, card.lines.last()?.clone())
    } else if let MessageKind::Showtime(change) = kind {
        let details = &state.showtime(change.showtime)?.details;
        let text = match change.kind {
            ScheduleChange::Moved(from_ms) if crate::content::changes::is_same_day(details, from_ms) => {
                texts.short.new_time
            }
            ScheduleChange::Moved(_) => texts.short.moved,
            ScheduleChange::Postponed => texts.short.postponed,
            ScheduleChange::Cancelled => texts.short.cancelled,
        };
        (text, formatter.format_showtime(details))
    } else if let MessageKind::Waitlist(id, WaitlistMessageKind::Offered | WaitlistMessageKind::Invited) = kind {
        let entry = state.entry(*id)?;
        let EntryState::Offered(hold) = entry.state else { return None };
        let zone = &state.showtime(entry.showtime)?.details.zone;
        (
            if has_link { texts.short.waitlist_offered } else { texts.short.waitlist_offered_without_link },
            formatter.format_time_in_zone(state.hold(hold)?.expires_at_ms, zone),
        )
    } else {
        return None;
    };
    Some(fill(text, &[("title", &card.title), ("moment", &moment)]))
}
