//! The e-mail with a link to join a queue.

use booking::State;
use booking::ids::ShowtimeId;
use documents::showtime_view::ShowtimeView;
use translations::fill;

use super::{Card, EmailContent, texts_and_formatter};
use crate::{Composer, Links};

pub(super) fn content(
    composer: &Composer,
    state: &State,
    id: ShowtimeId,
    language: Option<&str>,
    to: &str,
    links: Links,
) -> Option<EmailContent> {
    let view = ShowtimeView::current(state, id)?;
    let (texts, formatter) = texts_and_formatter(language);

    let details = &view.showtime.details;
    let starts_at = formatter.format_showtime(details);
    let link = match links {
        // The pass is in the query string, so that the link works without JavaScript.
        Links::Shown => format!("{}/q/{id}?pass={}", composer.base_url, composer.signer.queue_pass(id, to)),
        Links::Hidden => "…".to_owned(),
    };
    Some(EmailContent {
        language: texts.language,
        from: state.organization(view.showtime.organization)?.name.to_string(),
        subject: fill(texts.queue_link.subject, &[("event", view.title())]),
        before: vec![texts.queue_link.text.to_owned()],
        cards: vec![Card { title: view.title().to_owned(), lines: vec![starts_at], ..Card::default() }],
        link: Some((texts.queue_link.button, link)),
        after: vec![texts.queue_link.ignore_if_not_requested.to_owned()],
        ..EmailContent::default()
    })
}
