//! E-mails about reservations at the box office. They have no editable template.

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::finance::money::Money;
use booking::selling::reservations::{ReservationMessage, ReservationMessageKind};
use documents::showtime_view::ShowtimeView;
use translations::{EmailText, fill};

use super::changes::{former_card, is_same_day};
use super::waitlist::places;
use super::{Card, EmailContent, texts_and_formatter};

/// The content of a reservation e-mail. `None` if the reservation has since ended, unless the e-mail says so.
pub(super) fn content(state: &State, message: &ReservationMessage) -> Option<EmailContent> {
    let reservation = state.reservation(message.hold);
    let is_ending = matches!(message.kind, ReservationMessageKind::Cancelled | ReservationMessageKind::Released);
    if reservation.is_none() && !is_ending {
        return None;
    }
    let hold = reservation.and_then(|reserved| state.hold(reserved.hold));
    let view = ShowtimeView::current(state, message.showtime)?;
    let (texts, formatter) = texts_and_formatter(message.language.as_deref());
    let details = &view.showtime.details;
    let until = hold.map_or_default(|hold| formatter.format_time_in_zone(hold.expires_at_ms, &details.zone));
    let is_postponed = details.state == ShowtimeState::Postponed;
    let EmailText { subject, text } = match message.kind {
        ReservationMessageKind::Confirmed => texts.reservation.confirmed,
        ReservationMessageKind::Ending => texts.reservation.ends_soon,
        ReservationMessageKind::Cancelled => texts.reservation.cancelled,
        ReservationMessageKind::Changed => texts.reservation.changed,
        ReservationMessageKind::Released => texts.reservation.released,
        ReservationMessageKind::Moved(from_ms) if !is_postponed && is_same_day(details, from_ms) => {
            texts.reservation.new_time
        }
        ReservationMessageKind::Moved(_) if !is_postponed => texts.reservation.moved,
        ReservationMessageKind::Postponed if is_postponed => texts.reservation.postponed,
        ReservationMessageKind::Moved(_) | ReservationMessageKind::Postponed => return None,
    };
    let planned_ms =
        if let ReservationMessageKind::Moved(from_ms) = message.kind { from_ms } else { details.starts_at_ms };
    let planned = formatter.format_time_in_zone(planned_ms, &details.zone);
    let greeting = reservation.map(|reserved| fill(texts.greeting, &[("name", &reserved.buyer.name)]));
    let is_rescheduled = matches!(message.kind, ReservationMessageKind::Moved(_) | ReservationMessageKind::Postponed);
    let reason = (is_rescheduled && !details.reason.is_empty())
        .then(|| fill(texts.unpaid.reason, &[("reason", &details.reason)]));
    let text = fill(text, &[("until", &until), ("planned", &planned)]);
    let venue = state.venue(view.plan.venue).map(|venue| venue.details.name.to_string());
    let former_plan = message.former.as_ref().and_then(|former| state.plan(former.first()?.plan));
    let has_moved = former_plan.is_some_and(|plan| plan.venue != view.plan.venue);
    let moved = state.venue(view.plan.venue).filter(|_| has_moved).map(|venue| {
        let parts = [&*venue.details.name, &venue.details.address, &venue.details.city]
            .into_iter()
            .filter(|part| !part.is_empty());
        fill(texts.reservation.new_venue, &[("venue", &parts.collect::<Vec<_>>().join(", "))])
    });
    let when = if is_postponed { formatter.texts.postponed.to_owned() } else { formatter.format_showtime(details) };
    let mut lines: Vec<String> = [when].into_iter().chain(venue).collect();
    lines.extend(places(&view, hold.map(|hold| &**hold), formatter));
    lines.extend(
        hold.map(|hold| formatter.format_money(Money { amount: hold.places.total(), currency: hold.places.currency })),
    );
    let card = Card { title: view.title().to_owned(), lines, ..Card::default() };
    let former = message.former.as_ref().and_then(|former| former_card(state, &view, former, (texts, formatter)));
    Some(EmailContent {
        language: texts.language,
        from: state.organization(view.showtime.organization)?.name.to_string(),
        subject: fill(subject, &[("event", view.title())]),
        before: greeting.into_iter().chain([text]).chain(moved).chain(reason).collect(),
        cards: [card].into_iter().chain(former).collect(),
        ..EmailContent::default()
    })
}
