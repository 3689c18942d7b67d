//! E-mails about a change to a showtime's schedule or to somebody's places.

use booking::State;
use booking::catalogue::{ShowtimeDetails, ShowtimeState};
use booking::ids::TicketId;
use booking::messages::showtime::{ScheduleChange, ScheduleMessage};
use booking::selling::calls::places::{FormerPlace, PlacesMessage};
use booking::selling::orders::{OrderState, Ticket};
use documents::format::Formatter;
use documents::showtime_view::ShowtimeView;
use documents::time::format_local;
use translations::{Messages, fill};

use super::holders::is_held_by;
use super::{Card, EmailContent, OrderContext, Section};

/// Whether a showtime that was planned for `from_ms` only has a new time.
pub(crate) fn is_same_day(details: &ShowtimeDetails, from_ms: u64) -> bool {
    let [old, new] = [from_ms, details.starts_at_ms].map(|ms| format_local(ms, &details.zone));
    old.split('T').next() == new.split('T').next()
}

/// The places as they were, with their venue if that was another. `None` if their plans have been deleted.
pub(super) fn former_card(
    state: &State,
    view: &ShowtimeView,
    former: &[FormerPlace],
    (texts, formatter): (&Messages, Formatter),
) -> Option<Card> {
    let mut lines = Vec::new();
    for places in former.chunk_by(|a, b| a.plan == b.plan) {
        let Some(old) = ShowtimeView::with_plan(state, view.showtime.id, places.first()?.plan) else { continue };
        let venue = state.venue(old.plan.venue).filter(|venue| venue.id != view.plan.venue);
        lines.extend(venue.map(|venue| venue.details.name.to_string()));
        // A subscriber has the same seat on every date.
        let mut places: Vec<_> = places.iter().map(|one| one.place).collect();
        places.sort_unstable();
        places.dedup_by(|a, b| a == b && old.plan.seat_at(*a).is_some());
        lines.extend(formatter.format_places(&old, places.into_iter()));
    }
    (!lines.is_empty()).then(|| Card { title: texts.ticket.former.to_owned(), lines, ..Card::default() })
}

impl OrderContext<'_> {
    pub(super) fn reseated(&self, ticket: Option<TicketId>, to: &str) -> Option<EmailContent> {
        let Some(id) = ticket else {
            let has_valid_tickets = self.order.tickets.iter().any(Ticket::is_valid);
            return has_valid_tickets.then(|| self.with_season_tickets(self.buyers_tickets(|_| true)));
        };
        let ticket = self.order.ticket(id).filter(|ticket| ticket.is_valid() && is_held_by(ticket, to))?;
        Some(self.holder_content(ticket))
    }

    pub(super) fn places_changed(&self, change: &PlacesMessage, to: &str) -> Option<EmailContent> {
        let mut content = self.reseated(change.ticket, to)?;
        let first = change.former.first()?;
        let part = self.order.part_of(self.order.ticket(first.ticket?)?)?;
        let view = ShowtimeView::current(self.state, part.showtime)?;
        let old_venue = self.state.plan(first.plan).map(|plan| plan.venue).filter(|old| *old != view.plan.venue);
        let old_venue = old_venue.and_then(|id| self.state.venue(id)).map(|venue| venue.details.name.to_string());
        content.variables.retain(|(name, _)| *name != "venue");
        content.variables.push(("venue", self.venue(&view).into()));
        content.variables.push(("former_venue", old_venue.unwrap_or_default().into()));
        content.variables.push(("renamed", (first.plan != view.plan.id).into()));
        content.cards.extend(former_card(self.state, &view, &change.former, (self.texts, self.formatter)));
        Some(content)
    }

    pub(super) fn showtime_changed(&self, change: &ScheduleMessage, to: &str, told_at_ms: u64) -> Option<EmailContent> {
        let view = self.showtimes.iter().find(|view| view.showtime.id == change.showtime)?;
        let details = &view.showtime.details;
        let is_current = match change.kind {
            ScheduleChange::Moved(_) => !matches!(details.state, ShowtimeState::Cancelled | ShowtimeState::Postponed),
            ScheduleChange::Postponed => details.state == ShowtimeState::Postponed,
            ScheduleChange::Cancelled => details.state == ShowtimeState::Cancelled,
        };
        if is_current && self.order.state == OrderState::Pending {
            return self.unpaid_showtime_changed(view, change.kind);
        }
        let is_for_buyer = change.ticket.is_none();
        // The tickets of a cancelled showtime may have been refunded before this e-mail is rendered.
        let concerns = |t: &Ticket| {
            let is_for_showtime =
                self.order.parts.get(usize::from(t.part)).is_some_and(|part| part.showtime == change.showtime);
            is_for_showtime
                && (t.is_paid_for() || (change.kind == ScheduleChange::Cancelled && !self.order.was_exchanged(t)))
                && (is_for_buyer || is_held_by(t, to))
        };
        let earlier = self.order.refunds.iter().filter(|refund| refund.requested_at_ms <= told_at_ms);
        let was_left = |ticket: &Ticket| earlier.clone().all(|refund| !refund.tickets.contains(&ticket.id));
        let any_was_left = self.order.tickets.iter().any(|ticket| concerns(ticket) && was_left(ticket));
        let concerns = |ticket: &Ticket| concerns(ticket) && (was_left(ticket) || !any_was_left);
        let first = self.order.tickets.iter().find(|ticket| concerns(ticket)).filter(|_| is_current)?;
        let mut content = if is_for_buyer {
            let refunds = if change.kind == ScheduleChange::Cancelled { None } else { self.refund_section(concerns) };
            let content = self.buyer_content(self.texts.buttons.view_order, concerns);
            EmailContent { calendar: self.calendar(), refunds, ..content }
        } else {
            let name = first.holder.as_ref().map_or_default(|holder| &*holder.name);
            let link = Some((self.texts.buttons.show_ticket, self.ticket_link(first)));
            EmailContent { link, ..self.ticket_content(name, concerns) }
        };
        let evenings = || self.order.tickets.iter().filter(|ticket| self.order.share_of(ticket).is_some());
        let keeps_card = is_for_buyer
            && change.kind == ScheduleChange::Cancelled
            && evenings().any(concerns)
            && evenings().any(|one| one.is_valid() && !concerns(one));
        let (heading, card_stays) = if self.has_only_passes() {
            (self.formatter.texts.card.pass_heading, self.texts.season.pass_stays)
        } else {
            (self.texts.termination.subscription, self.texts.season.card_stays)
        };
        let card = keeps_card.then(|| Section { heading, lines: vec![card_stays.to_owned()], link: None });
        if let Some(choice) = view.showtime.choice.as_ref().filter(|_| is_for_buyer) {
            return Some(EmailContent { refunds: card, ..self.with_choice(content, view, choice) });
        }
        content.refunds = content.refunds.take().or(card);
        if is_for_buyer && view.showtime.choice_withdrawn.is_some() && view.showtime.refunding.is_none() {
            content.refunds = Some(self.withdrawn_choice(content.refunds.take()));
        }
        if change.kind == ScheduleChange::Moved(details.starts_at_ms) {
            // The template speaks of a new date, so it cannot be used when the date stays.
            let (email, planned) = (self.texts.going_ahead, self.format_time(view, details.starts_at_ms));
            let [subject, text] =
                [email.subject, email.text].map(|text| fill(text, &[("event", view.title()), ("planned", &planned)]));
            let before = self.greeting().into_iter().filter(|_| is_for_buyer).chain([text]).collect();
            return Some(EmailContent { subject, before, skips_template: true, ..content });
        }
        content.variables.push(("reason", (&*details.reason).into()));
        if let ScheduleChange::Moved(from_ms) = change.kind {
            content.variables.push(("planned", self.format_time(view, from_ms).into()));
            content.variables.push(("same_day", is_same_day(details, from_ms).into()));
        }
        Some(content)
    }
}
