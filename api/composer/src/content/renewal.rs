//! The e-mails about a subscriber's seats in the next season.

use booking::State;
use booking::selling::packages::renewal::{News, RightMessage};
use documents::renewal::{Notice, subscriber_name};
use translations::fill;

use super::{Banner, Card, EmailContent};
use crate::{Composer, Links};

pub(super) fn content(
    composer: &Composer,
    state: &State,
    (about, to): (&RightMessage, &str),
    links: Links,
    now_ms: u64,
) -> Option<EmailContent> {
    let right = state.seat_right(about.right)?;
    // An earlier address must not get the code that has replaced its own.
    let customer = right.customer.and_then(|id| state.customer(id)).filter(|_| right.code_generation.is_some());
    if customer.is_some_and(|customer| !customer.details.has_email(to)) {
        return None;
    }
    let Notice { texts, organizer, subject, paragraphs, package, seats, dates, event, .. } =
        Notice::new(state, right, about.news, false, now_ms)?;
    let name = subscriber_name(state, right);
    let greeting = (!name.is_empty()).then(|| fill(texts.greeting, &[("name", &name)]));
    let code = if links == Links::Shown { composer.signer.right_code(right) } else { "…".to_owned() };
    let button = if seats.is_empty() { texts.renewal.view } else { texts.renewal.button };
    let link = (about.news != News::Lapsed).then(|| (button, format!("{}/renew#{code}", composer.base_url)));
    let card = (!seats.is_empty()).then(|| Card { title: package.clone(), lines: seats, dates, ..Card::default() });
    Some(EmailContent {
        language: texts.language,
        from: organizer,
        subject,
        banner: Banner { title: package, event: event.filter(|_| about.news.has_offer()), ..Banner::default() },
        before: greeting.into_iter().chain(paragraphs).collect(),
        cards: card.into_iter().collect(),
        after: link.iter().map(|_| texts.renewal.private.to_owned()).collect(),
        link,
        has_button_first: true,
        ..EmailContent::default()
    })
}
