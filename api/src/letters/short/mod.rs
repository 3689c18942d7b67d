//! Letters as text messages and notifications: one sentence, and the link that the e-mail has. `words`: in which words; `gsm`: letters
//! that phones have. Deliberately not here: which letters go by which way (`booking::contacts`).

pub(crate) mod gsm;
mod words;

use booking::State;
use booking::letters::showtime::Turn;
use booking::letters::{Letter, Mail};
use booking::waitlist::{EntryState, Told};

use super::sheet::{Links, Sheet};
use super::words::fill;
use crate::app::App;
use crate::tickets::words::Words as Dates;
use words::Words;

/// A letter in short.
#[derive(Debug)]
pub(crate) struct Short {
    /// BCP 47.
    pub(crate) language: &'static str,
    /// What it is about.
    pub(crate) title: String,
    pub(crate) text: String,
    pub(crate) link: String,
}

impl Short {
    /// As a text message, in one or two parts.
    pub(super) fn message(&self) -> String {
        gsm::message(&self.text, &self.link)
    }
}

/// A letter in short, as it is to be sent now; none if what it is about is over.
pub(crate) fn to_send(app: &App, state: &State, mail: &Mail) -> Option<Short> {
    of(app, state, mail, Links::Shown)
}

/// The same, with links for whoever reads it.
pub(super) fn of(app: &App, state: &State, mail: &Mail, links: Links) -> Option<Short> {
    let sheet = Sheet::of(app, state, mail, links)?;
    // What an e-mail is called says enough where there are no words for it.
    let text = sentence(state, &mail.letter, &sheet).unwrap_or_else(|| sheet.subject.clone());
    let (_, link) = sheet.link?;
    Some(Short { language: sheet.language, title: sheet.subject, text, link })
}

fn sentence(state: &State, letter: &Letter, sheet: &Sheet) -> Option<String> {
    let (words, dates) = (Words::of(sheet.language), Dates::of(Some(sheet.language)));
    let card = sheet.cards.first()?;
    let (text, moment) = if let Letter::Reminder(_) = letter {
        (words.reminder, card.lines.first()?.clone())
    } else if let Letter::Tickets(_) = letter {
        (words.tickets, card.lines.first()?.clone())
    } else if let Letter::Reseated(..) = letter {
        (words.reseated, card.lines.last()?.clone())
    } else if let Letter::Showtime(news) = letter {
        let details = &state.showtime(news.showtime)?.details;
        let text = match news.turn {
            Turn::Moved(_) => words.moved,
            Turn::Postponed => words.postponed,
            Turn::Cancelled => words.cancelled,
        };
        (text, dates.moment_of(details.starts_at_ms, &details.zone))
    } else if let Letter::Waitlist(id, Told::Offered | Told::Invited) = letter {
        let entry = state.entry(*id)?;
        let EntryState::Offered(hold) = entry.state else { return None };
        let zone = &state.showtime(entry.showtime)?.details.zone;
        (words.offered, dates.moment_of(state.hold(hold)?.expires_at_ms, zone))
    } else {
        return None;
    };
    Some(fill(text, &[("title", &card.title), ("moment", &moment)]))
}
