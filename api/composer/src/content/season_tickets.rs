//! Season tickets in the e-mail that confirms an order: one card for each seat and a list of the dates, instead of a
//! code for each date. Also the e-mail that confirms a cancellation.

use booking::command::Actor;
use booking::finance::terminations::TerminationState;
use booking::ids::SeasonTicketId;
use booking::messages::Message;
use booking::selling::orders::Ticket;
use booking::selling::packages::{Package, SeasonSeat};
use documents::ticket::Printable;
use translations::fill;

use super::tickets::is_buyers;
use super::{Card, EmailContent, OrderContext, Section, Stub, join_distinct, terminations};

impl OrderContext<'_> {
    /// The packages with their seats that have a valid ticket.
    fn packages(&self) -> Vec<(&Package, Vec<&SeasonSeat>)> {
        let by_package = self.order.season_seats().chunk_by(|a, b| a.package == b.package).filter_map(|seats| {
            let running: Vec<_> =
                seats.iter().filter(|seat| self.order.tickets_of(seat.id).any(Ticket::is_valid)).collect();
            Some((&**self.state.package(running.first()?.package)?, running))
        });
        by_package.collect()
    }

    pub(super) fn has_only_passes(&self) -> bool {
        self.order.season_seats().iter().all(|seat| self.state.is_pass(seat.package))
    }

    pub(super) fn card_stub(&self, seat: &SeasonSeat) -> Stub {
        let (label, reference) = self.booking_reference();
        let texts = &self.formatter.texts.card;
        let lines = [
            self.state.package_name(seat.package),
            self.state.named_on_pass(&self.order, seat).unwrap_or_default(),
            self.translated(&seat.ticket_type.1),
            if self.state.is_pass(seat.package) { texts.pass_every_date } else { texts.every_date },
        ];
        Stub {
            place: self.formatter.format_season_seat(&self.order, &self.showtimes, seat),
            lines: lines.into_iter().filter(|line| !line.is_empty()).map(str::to_owned).collect(),
            number: format!("{label}: {reference}"),
        }
    }

    fn package_card(&self, package: &Package, seats: &[&SeasonSeat]) -> Card {
        let venue =
            seats.first().and_then(|seat| self.state.venue(seat.venue)).map(|venue| venue.details.name.to_string());
        let places = seats.iter().map(|seat| self.formatter.format_season_seat(&self.order, &self.showtimes, seat));
        let evenings = self.formatter.format_evenings(self.state, &self.order, &self.showtimes, seats);
        let mut lines: Vec<String> = venue.into_iter().chain(places).collect();
        lines.dedup();
        Card { title: self.state.package_title(package), lines, dates: evenings, ..Card::default() }
    }

    fn package_rules(&self, package: &Package, seats: &[&SeasonSeat]) -> Vec<String> {
        let texts = &self.texts.season;
        let exchanges = package.details.exchanges.map(|rule| {
            let text = match (rule.fee, rule.free) {
                (0, _) => texts.exchanges,
                (_, free) if free >= rule.max => texts.exchanges,
                (_, 0) => texts.exchanges_with_fee,
                _ => texts.exchanges_partly_free,
            };
            fill(
                text,
                &[
                    ("max", &rule.max.to_string()),
                    ("free", &rule.free.to_string()),
                    ("fee", &self.format_money(rule.fee)),
                ],
            )
        });
        let contract = if seats.iter().any(|seat| seat.is_continuing) {
            texts.continuing
        } else if package.details.is_pass.is_some() {
            texts.no_pass_refund
        } else {
            texts.no_refund
        };
        let can_return = package.details.allows_resale && seats.iter().any(|seat| self.order.returns_left(seat.id) > 0);
        let others = [Some(texts.pass_on), can_return.then_some(texts.give_back), Some(contract)];
        exchanges.into_iter().chain(others.into_iter().flatten().map(str::to_owned)).collect()
    }

    /// The receipt for a buyer whom the acknowledgement of the notice does not reach.
    pub(super) fn subscription_cancelled(&self, id: SeasonTicketId, message: &Message) -> Option<EmailContent> {
        let (texts, record) = (&self.texts.renewal, self.state.season_ticket(id)?);
        let (package, party) = (self.state.package_name(record.seat.package), self.state.party_of(record));
        // Staff may have carried out a notice days after it came.
        let mut notices = self.state.terminations_of_order(self.order.id);
        let done = notices.find_map(|notice| match notice.state {
            TerminationState::CarriedOut(effect) if notice.since_ms == message.created_at_ms => {
                Some((&**notice, effect))
            }
            TerminationState::CarriedOut(_) | TerminationState::Open | TerminationState::Closed => None,
        });
        let received_at_ms = done.map_or(message.created_at_ms, |(notice, _)| notice.received_at_ms);
        let time = self.format_time(self.showtimes.first()?, received_at_ms);
        let [subject, text] = [texts.cancelled.subject, texts.cancelled.text]
            .map(|text| fill(text, &[("package", package), ("time", &time)]));
        let outcome = done.map(|done| terminations::outcome(self.state, done, None, (self.texts, self.formatter)));
        let seats = party.iter().map(|one| self.formatter.format_season_seat(&self.order, &self.showtimes, &one.seat));
        Some(EmailContent {
            subject,
            before: [self.greeting(), vec![text], outcome.unwrap_or_default()].concat(),
            cards: vec![Card { title: package.to_owned(), lines: seats.collect(), ..Card::default() }],
            link: Some((self.texts.buttons.view_order, self.order_link(&self.order))),
            ..EmailContent::default()
        })
    }

    /// Replaces what the content says about each evening of a season ticket.
    pub(super) fn with_season_tickets(&self, mut content: EmailContent) -> EmailContent {
        let packages = self.packages();
        if packages.is_empty() {
            return content;
        }
        let is_single = |ticket: &Ticket| ticket.is_valid() && self.order.season_ticket_of(ticket).is_none();
        let seats = || packages.iter().flat_map(|(_, seats)| seats);
        let cards = seats().filter_map(|seat| Some(Printable::card(self.state.season_ticket(seat.id)?)));
        let singles = self.order.tickets.iter().filter(|ticket| is_single(ticket) && is_buyers(ticket));
        content.tickets = self.enclose_all(cards.chain(singles.map(|ticket| Printable::Ticket(ticket.id))).collect());
        let restored = self.order.was_restored().then_some(self.texts.ticket.restored);
        let one_code = if self.has_only_passes() { self.texts.season.one_pass } else { self.texts.season.one_card };
        let notes = restored.into_iter().chain([one_code, &content.tickets.note]);
        content.tickets.note = notes.collect::<Vec<_>>().join(" ");

        content.cards = packages.iter().map(|(package, seats)| self.package_card(package, seats)).collect();
        content.cards.extend(self.cards(is_single));
        content.banner.title = join_distinct(content.cards.iter().map(|card| card.title.clone()));
        for (_, value) in content.variables.iter_mut().filter(|(name, _)| *name == "event") {
            *value = content.banner.title.as_str().into();
        }
        let first =
            seats().next().and_then(|seat| self.state.next_card_ticket(&self.order, seat.id, self.state.now_ms()));
        content.visit =
            self.visit_sections(|ticket| is_single(ticket) || first.is_some_and(|first| first.id == ticket.id));
        if !self.order.tickets.iter().any(is_single) {
            for section in content.visit.iter_mut().filter(|section| section.heading == self.texts.visit.on_the_day) {
                section.heading = self.texts.season.first_date;
            }
        }
        let is_by_node = matches!(self.order.history.first(), Some((_, Actor::Node, _)));
        content.variables.push(("renewed", (is_by_node && seats().any(|seat| seat.right.is_some())).into()));
        if content.refunds.is_some() {
            let mut lines: Vec<String> =
                packages.iter().flat_map(|(package, seats)| self.package_rules(package, seats)).collect();
            lines.extend(self.refund_section(is_single).into_iter().flat_map(|section| section.lines));
            content.refunds = Some(Section { heading: self.texts.visit.cannot_come, lines, link: None });
        }
        content
    }
}
