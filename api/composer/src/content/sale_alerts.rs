//! The e-mail that announces the start of a sale.

use booking::State;
use booking::ids::ShowtimeId;
use booking::messages::sale_alerts::SaleStatus;
use documents::showtime_view::ShowtimeView;

use super::{Card, EmailContent, texts_and_formatter};
use crate::Composer;

/// `None` once the showtime is neither on sale nor about to go on sale.
pub(super) fn content(
    composer: &Composer,
    state: &State,
    id: ShowtimeId,
    language: Option<&str>,
    now_ms: u64,
) -> Option<EmailContent> {
    let view = ShowtimeView::current(state, id)?;
    let (texts, formatter) = texts_and_formatter(language);
    let details = &view.showtime.details;
    let sale = state.sale_status(&view.showtime, now_ms)?;
    let title = state.event(view.showtime.event).map_or_default(|event| event.details.title.to_string());
    let opens = match sale {
        SaleStatus::Opens(from_ms) => formatter.format_time_in_zone(from_ms, &details.zone),
        SaleStatus::Open => String::new(),
    };
    let moment = formatter.format_showtime(details);
    let (day, time) = super::day_and_time(formatter, details);
    let venue = state.venue(view.plan.venue).map_or_default(|venue| venue.details.name.to_string());
    Some(EmailContent {
        language: texts.language,
        from: state
            .organization(view.showtime.organization)
            .map_or_default(|organization| organization.name.to_string()),
        variables: vec![
            ("event", title.as_str().into()),
            ("day", day.into()),
            ("time", time.into()),
            ("venue", venue.as_str().into()),
            ("opens", opens.into()),
        ],
        cards: vec![Card { title, lines: vec![moment, venue], ..Card::default() }],
        link: Some((texts.buttons.choose_seats, format!("{}/s/{id}", composer.base_url))),
        ..EmailContent::default()
    })
}
