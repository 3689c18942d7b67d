//! What a subscriber is told about their seats in the next season. The e-mail and the printed `letter` say the same.

pub mod letter;

use booking::State;
use booking::finance::money::Money;
use booking::selling::packages::PackageDates;
use booking::selling::packages::renewal::{News, Offers, Origin, RightState, SeatRight};
use translations::{Messages, fill};

use crate::format::Formatter;
use crate::showtime_view::ShowtimeView;

#[derive(Debug)]
pub struct Notice {
    pub texts: &'static Messages,
    pub organizer: String,
    pub subject: String,
    pub paragraphs: Vec<String>,
    pub package: String,
    /// The venue, the seats and their price. Empty unless they are on offer.
    pub seats: Vec<String>,
    /// One line for each date, with any substitutes.
    pub dates: Vec<String>,
}

/// The customer's name, or after an anonymous sale the one on the order.
pub fn subscriber_name(state: &State, right: &SeatRight) -> String {
    let of_order = || {
        let Origin::Season(first) = right.origin else { return None };
        Some(state.order(state.season_ticket(first)?.order)?.buyer.name.to_string())
    };
    let customer = right.customer.and_then(|id| state.customer(id));
    customer.map(|customer| customer.details.name.to_string()).or_else(of_order).unwrap_or_default()
}

impl Notice {
    /// `None` if the news is no longer true.
    pub fn new(state: &State, right: &SeatRight, news: News, now_ms: u64) -> Option<Self> {
        let texts = translations::for_language(right.language.as_deref()).messages;
        let all = &texts.renewal;
        let (email, expected) = match news {
            News::Invited => (all.invited, RightState::Open),
            News::Reminder => (all.reminder, RightState::Open),
            News::Offered => (all.offered, RightState::Open),
            News::Moved => (all.moved, RightState::Open),
            News::Stayed => (all.stayed, RightState::Open),
            News::Paused => (all.paused, RightState::Paused),
            News::Ended => (all.ended, RightState::Ended),
            News::Lapsed => (all.lapsed, RightState::Lapsed),
        };
        let (package, name) = (state.package_name(right.package), subscriber_name(state, right));
        let [subject, text] = [email.subject, email.text].map(|text| fill(text, &[("package", package)]));
        let greeting = (!name.is_empty()).then(|| fill(texts.greeting, &[("name", &name)]));
        let mut notice = (right.state == expected).then_some(Self {
            texts,
            organizer: state.organization(right.organization)?.name.to_string(),
            subject,
            paragraphs: greeting.into_iter().chain([text]).collect(),
            package: package.to_owned(),
            seats: Vec::new(),
            dates: Vec::new(),
        })?;
        if right.state == RightState::Open {
            notice.add_offer(state, right, news, now_ms)?;
        }
        Some(notice)
    }

    fn add_offer(&mut self, state: &State, right: &SeatRight, news: News, now_ms: u64) -> Option<()> {
        let (texts, formatter) = (&self.texts.renewal, Formatter::for_language(Some(self.texts.language)));
        let (package, terms) = (state.package(right.package)?, state.renewal(right.package)?.terms?);
        let (dates, offer) =
            (PackageDates::new(state, package, now_ms), Offers::new(state, package, now_ms)?.of(right)?);
        let home = ShowtimeView::current(state, dates.home()?.id)?;
        let until = formatter.format_time_in_zone(right.deadline_ms(terms), &home.showtime.details.zone);
        let has_other_seats = news == News::Invited && !right.former.is_empty();
        self.paragraphs.extend(has_other_seats.then(|| texts.other_seats.to_owned()));
        self.paragraphs
            .push(fill(if right.continues(state) { texts.continues } else { texts.opt_in }, &[("until", &until)]));
        self.paragraphs.extend(state.choices(right, false, now_ms).wish.then(|| texts.wish.to_owned()));

        let price = formatter.format_money(Money { amount: offer.price(), currency: package.details.currency });
        self.seats.extend(state.venue(home.plan.venue).map(|venue| venue.details.name.to_string()));
        self.seats.extend(formatter.format_places(&home, offer.seats.iter().map(|(place, _)| *place)));
        self.seats
            .extend((!right.former.is_empty()).then(|| fill(texts.former, &[("seats", &right.former.join("; "))])));
        self.seats.push(fill(texts.price, &[("price", &price), ("n", &dates.included().count().to_string())]));
        for (_, date) in dates.included() {
            let view = ShowtimeView::current(state, date.id)?;
            let substitutes = offer.substitutes.iter().find(|(id, _)| *id == date.id);
            let places =
                substitutes.map(|(_, places)| formatter.format_places(&view, places.iter().copied()).join("; "));
            self.dates.push(formatter.format_evening(state, &view, home.plan.venue, places));
        }
        Some(())
    }
}
