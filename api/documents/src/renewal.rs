//! What a subscriber is told about their seats in the next season, by e-mail or by letter.

use booking::State;
use booking::finance::money::Money;
use booking::ids::EventId;
use booking::limits::DAY_MS;
use booking::selling::packages::PackageDates;
use booking::selling::packages::renewal::{News, Offers, Origin, RightState, SeatRight};
use translations::{Messages, fill};

use crate::blocks::DateRow;
use crate::format::Formatter;
use crate::showtime_view::ShowtimeView;

/// A reminder that is posted nearer to its deadline than this would come too late.
const REMINDER_BY_POST_MS: u64 = 3 * DAY_MS;

#[derive(Debug)]
pub struct Notice {
    pub texts: &'static Messages,
    pub organizer: String,
    pub subject: String,
    pub paragraphs: Vec<String>,
    pub package: String,
    /// The venue, the seats and their price. Empty unless they are on offer.
    pub seats: Vec<String>,
    pub dates: Vec<DateRow>,
    /// The deadline and the price of an offer, as text.
    pub terms: Option<(String, String)>,
    /// The event of the first date, for its poster.
    pub event: Option<EventId>,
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
    pub fn new(state: &State, right: &SeatRight, news: News, is_by_post: bool, now_ms: u64) -> Option<Self> {
        let texts = translations::for_language(right.language.as_deref()).messages;
        let (all, formatter) = (&texts.renewal, Formatter::for_language(Some(texts.language)));
        let email = match (news, &right.state) {
            (News::Invited, RightState::Open) => all.invited,
            (News::Reminder, RightState::Open) => all.reminder,
            (News::Offered, RightState::Open) => all.offered,
            (News::Moved, RightState::Open) => all.moved,
            (News::Stayed, RightState::Open) => all.stayed,
            (News::NotPaid, RightState::Open) => all.not_paid,
            (News::Wished, RightState::Moving(_)) => all.wished,
            (News::Paused, RightState::Paused) => all.paused,
            (News::Ended, RightState::Ended) => all.ended,
            (News::Lapsed, RightState::Lapsed) => all.lapsed,
            _ => return None,
        };
        let (package, terms) = (state.package(right.package)?, state.renewal(right.package)?.terms?);
        let dates = PackageDates::for_renewal(state, package, now_ms);
        let until_ms = if news == News::Wished {
            terms.swaps_until_ms
        } else {
            right.deadline_if_told_ms(state, terms, is_by_post, now_ms)
        };
        if is_by_post && news == News::Reminder && until_ms < now_ms + REMINDER_BY_POST_MS {
            return None;
        }
        let day = formatter.format_day(until_ms, dates.home().map_or("UTC", |home| &home.details.zone));
        let needs_no_answer = matches!(news, News::Invited | News::Reminder) && right.continues(state);
        let subject = if needs_no_answer { all.continuing_subject } else { email.subject };
        let [subject, text] =
            [subject, email.text].map(|text| fill(text, &[("package", &package.details.name), ("until", &day)]));
        let mut notice = Self {
            texts,
            organizer: state.organization(right.organization)?.name.to_string(),
            subject,
            paragraphs: vec![text],
            package: package.details.name.to_string(),
            seats: Vec::new(),
            dates: Vec::new(),
            terms: None,
            event: dates.included().next().map(|(_, date)| date.event),
        };
        if news == News::Invited {
            notice.add_background(state, right);
        }
        if news.has_offer() {
            notice.add_offer(state, right, &dates, until_ms, now_ms)?;
        }
        Some(notice)
    }

    fn add_background(&mut self, state: &State, right: &SeatRight) {
        let texts = &self.texts.renewal;
        if let Origin::Season(first) = right.origin
            && let Some((before, text)) = state.season_ticket(first).zip(self.paragraphs.last_mut())
        {
            *text = format!("{text} {}", fill(texts.follows, &[("package", state.package_name(before.seat.package))]));
        }
        self.paragraphs.extend((!right.former.is_empty()).then(|| texts.other_seats.to_owned()));
    }

    fn add_offer(
        &mut self,
        state: &State,
        right: &SeatRight,
        dates: &PackageDates<'_>,
        until_ms: u64,
        now_ms: u64,
    ) -> Option<()> {
        let (texts, formatter) = (&self.texts.renewal, Formatter::for_language(Some(self.texts.language)));
        let offer = Offers::new(state, dates.package, now_ms)?.of(right)?;
        let home = ShowtimeView::current(state, dates.home()?.id)?;
        let money = |amount| formatter.format_money(Money { amount, currency: dates.package.details.currency });
        let until = formatter.format_time_in_zone(until_ms, &home.showtime.details.zone);
        let sentences = [
            right.former_price(state).map(|price| fill(texts.dearer, &[("price", &money(price))])),
            Some(fill(if right.continues(state) { texts.continues } else { texts.opt_in }, &[("until", &until)])),
            state.choices(right, false, now_ms).wish.then(|| texts.wish.to_owned()),
        ];
        self.paragraphs.push(sentences.into_iter().flatten().collect::<Vec<_>>().join(" "));

        let price = money(offer.price());
        self.seats.extend(state.venue(home.plan.venue).map(|venue| venue.details.name.to_string()));
        self.seats.extend(formatter.format_places(&home, offer.seats.iter().map(|(place, _)| *place)));
        self.seats
            .extend((!right.former.is_empty()).then(|| fill(texts.former, &[("seats", &right.former.join("; "))])));
        self.seats.push(fill(texts.price, &[("price", &price), ("n", &dates.included().count().to_string())]));
        self.terms = Some((until, price));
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
