//! The text on a printed ticket. Deliberately not here: its layout (see `pdf`).

use booking::State;
use booking::catalogue::ShowtimeState;
use booking::orders::{Order, Ticket, TicketPlace};

use super::qr::Squares;
use super::words::Words;
use crate::places::House;
use crate::venues::notes;

/// A ticket as it is printed.
pub struct Paper {
    pub organizer: String,
    /// What it is: in the language of the buyer.
    pub kind: &'static str,
    pub title: String,
    pub moment: String,
    /// The house, and where it stands.
    pub venue: String,
    pub address: String,
    /// What to know at once, such as that the date is cancelled; may be empty.
    pub notice: String,
    /// What a place is called, and which it is.
    pub place: (&'static str, String),
    /// Names and values: kind of ticket, price, entrance, holder, numbers.
    pub facts: Vec<(String, String)>,
    pub terms: Vec<String>,
    /// What visitors should know of the house, by what it is about: printed where there is room.
    pub notes: Vec<(&'static str, String)>,
    /// Where it can be read as it was written, for one that is printed in other letters.
    pub original: String,
    /// The organizer's; none for the house colour.
    pub color: Option<(u8, u8, u8)>,
    pub squares: Squares,
    /// BCP 47.
    pub language: String,
}

impl Paper {
    /// A ticket of an order with its code and the address of its page; none if something that it names is not there.
    pub(crate) fn of(
        state: &State,
        (order, house, ticket): (&Order, &House, &Ticket),
        (code, page): (&str, &str),
    ) -> Option<Self> {
        let language = order.buyer.language.as_deref().unwrap_or("en");
        let words = Words::of(Some(language));
        let (details, line) = (&house.showtime.details, ticket.line(order)?);
        let event = &state.event(house.showtime.event)?.details;
        let venue = &state.venue(house.plan.venue)?.details;
        let moment = |ms: u64| words.moment_of(ms, &details.zone);
        let notice = match details.state {
            ShowtimeState::Cancelled => words.cancelled,
            ShowtimeState::Postponed => words.postponed,
            ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => "",
        };
        let place = match ticket.place {
            TicketPlace::Seat(_) => words.seat,
            TicketPlace::Area(_) => words.area,
        };
        let kind = house.kind_of_ticket(line.tier, line.ticket_type);
        let money = booking::money::Money { amount: line.each(), ..order.total };
        let holder = ticket.holder.as_ref().map_or(&*order.buyer.name, |holder| &*holder.name);
        let facts = [
            (words.ticket, kind),
            (words.price, words.money(money)),
            (words.entrance, house.entrance(ticket.place).unwrap_or_default()),
            (words.holder, holder.to_owned()),
            (words.order, order.id.to_string()),
            (words.number, ticket.id.to_string()),
        ];
        let mut terms = vec![words.at_the_door.to_owned(), words.passed_on.to_owned()];
        terms.push(match event.refunds {
            Some(rule) => {
                let until = details.starts_at_ms.saturating_sub(rule.until_before_start_ms);
                words.refund_until.replace("{}", &moment(until))
            }
            None => words.no_refund.to_owned(),
        });
        terms.extend(event.age_limit.map(|years| words.age.replace("{}", &years.to_string())));
        let address = [&*venue.address, &*venue.city].into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>();
        Some(Self {
            organizer: state.organization(order.organization)?.name.to_string(),
            kind: words.ticket,
            title: event.title.to_string(),
            moment: moment(details.starts_at_ms),
            venue: venue.name.to_string(),
            address: address.join(", "),
            notice: notice.to_owned(),
            place: (place, words.seat_of(house.signs(ticket.place)).unwrap_or_else(|| house.label(ticket.place))),
            color: state.organization(order.organization)?.brand.accent.map(Into::into),
            facts: facts
                .into_iter()
                .filter(|(_, value)| !value.is_empty())
                .map(|(name, value)| (name.to_owned(), value))
                .collect(),
            terms,
            notes: notes::named(state, house.plan.venue, Some(language)),
            original: words.original.replace("{}", page),
            squares: Squares::of(code)?,
            language: language.to_owned(),
        })
    }
}
