//! The content of waitlist e-mails: confirmation request, joined, offer, offer ending soon, and offer lapsed.

use booking::State;
use booking::finance::money::Money;
use booking::ids::EntryId;
use booking::selling::holds::Hold;
use booking::selling::orders::TicketPlace;
use booking::selling::waitlist::{EntryState, WaitlistMessageKind};
use documents::format::Formatter;
use documents::showtime_view::ShowtimeView;
use translations::fill;

use super::{Card, EmailContent, texts_and_formatter};
use crate::{Composer, Links};

/// `None` if the waitlist entry is gone, or is no longer in the state that the e-mail describes.
pub(super) fn content(
    composer: &Composer,
    state: &State,
    id: EntryId,
    kind: WaitlistMessageKind,
    links: Links,
) -> Option<EmailContent> {
    let entry = state.entry(id)?;
    let view = ShowtimeView::current(state, entry.showtime)?;
    let language = entry.buyer.language.as_deref();
    let (texts, formatter) = texts_and_formatter(language);

    let title = view.title().to_owned();
    let details = &view.showtime.details;
    let hold = if let EntryState::Offered(hold) = entry.state { state.hold(hold) } else { None };
    let until = hold.map_or_default(|hold| formatter.format_time_in_zone(hold.expires_at_ms, &details.zone));
    let (is_current, label) = match kind {
        WaitlistMessageKind::Confirm => (entry.state == EntryState::Unconfirmed, texts.buttons.join_waitlist),
        WaitlistMessageKind::Joined => (entry.state == EntryState::Waiting, texts.buttons.view_waitlist_entry),
        WaitlistMessageKind::Offered | WaitlistMessageKind::Invited | WaitlistMessageKind::Ending => {
            (hold.is_some(), texts.buttons.book_offer)
        }
        WaitlistMessageKind::Lapsed => (entry.state == EntryState::Expired, texts.buttons.view_event),
    };
    let url = if kind == WaitlistMessageKind::Lapsed {
        format!("{}/e/{}", composer.base_url, view.showtime.event)
    } else {
        let token = if links == Links::Shown { composer.signer.waitlist_token(entry) } else { "…".to_owned() };
        format!("{}/w/{id}#{token}", composer.base_url)
    };
    let moment = formatter.format_showtime(details);
    let (day, time) = super::day_and_time(formatter, details);
    let venue = state.venue(view.plan.venue).map_or_default(|venue| venue.details.name.to_string());
    let places = places(&view, hold.map(|hold| &**hold), formatter);
    // For an invitation to an extra showtime, find the showtime that the person originally waited for.
    let old = state.invited_from(id).next().and_then(|old| state.entry(old));
    let old_date = old.and_then(|old| state.showtime(old.showtime)).map(|old| formatter.format_showtime(&old.details));
    let variables = vec![
        ("waits_for", old_date.unwrap_or_default().into()),
        ("still_waits", old.is_some_and(|old| old.state == EntryState::Waiting).into()),
        ("name", (&*entry.buyer.name).into()),
        ("event", title.as_str().into()),
        ("day", day.into()),
        ("time", time.into()),
        ("venue", venue.as_str().into()),
        ("seats", places.join("; ").into()),
        ("tickets", (entry.preferences.quantity as usize).into()),
        ("until", until.into()),
    ];
    let mut rows = vec![moment, venue];
    if let Some(hold) = hold {
        rows.extend(places);
        rows.push(formatter.format_money(Money { amount: hold.places.total(), currency: hold.places.currency }));
    } else {
        let quantity = entry.preferences.quantity;
        rows.push(fill(
            if quantity == 1 { texts.one_ticket } else { texts.several_tickets },
            &[("n", &quantity.to_string())],
        ));
    }
    is_current.then(|| EmailContent {
        language: texts.language,
        from: state.organization(entry.organization).map_or_default(|organization| organization.name.to_string()),
        variables,
        cards: vec![Card { title, lines: rows, ..Card::default() }],
        link: Some((label, url)),
        ..EmailContent::default()
    })
}

/// The labels of a hold's places, as on the venue's signs.
pub(super) fn places(view: &ShowtimeView, hold: Option<&Hold>, formatter: Formatter) -> Vec<String> {
    let Some(hold) = hold else { return Vec::new() };
    let seats = hold.places.seats.iter().map(|seat| formatter.format_place(view, TicketPlace::Seat(seat.seat)));
    let areas = hold.places.areas.iter().map(|area| format!("{} × {}", area.quantity, view.area(area.area).1));
    seats.chain(areas).collect()
}
