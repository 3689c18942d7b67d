//! What each e-mail is about, before it is in words: dates, sums, one link to follow, and what templates can name.
//! An e-mail about what is over meanwhile says nothing: newer ones tell how things are. `holders`: about tickets that were
//! transferred; `money`: transfers, gift vouchers and invoices; `rounds`: to everybody with tickets for a showtime; `visit`: what visitors should know of a house; `examples`: as one
//! could be, for whoever writes templates.

mod examples;
mod holders;
mod money;
pub(super) mod rounds;
mod visit;

use std::sync::Arc;

use booking::State;
use booking::accounts::Purpose;
use booking::books::invoices::Invoice;
use booking::catalogue::ShowtimeState;
use booking::ids::{RefundId, TicketId};
use booking::inventory::PlaceState;
use booking::letters::showtime::{News, Turn};
use booking::letters::{Letter, Mail};
use booking::money::Money;
use booking::orders::{Order, Ticket, TicketPlace};

use super::originals::original;
use super::templates::{self, Fact};
use super::unsubscribing::{Exit, exit};
use super::wording::spoken;
use super::words::{Words, fill};
use super::{desk, queue, sale, waitlist};
use crate::app::App;
use crate::orders::view::houses;
use crate::places::{House, ReceiptJson};
use crate::programme::base;
use crate::tickets::calendar;
use crate::tickets::words::Words as TicketWords;
pub(super) use examples::newest;
use holders::is_held_by;

/// Whether links are for whoever reads it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Links {
    /// They can be followed.
    Shown,
    /// Somebody else has them.
    Hidden,
}

/// A date that somebody has places for.
#[derive(Debug, Default)]
pub struct Card {
    pub title: String,
    /// When, where, which places.
    pub lines: Vec<String>,
    /// What it leads to.
    pub link: Option<String>,
}

/// What an e-mail is made of.
#[derive(Debug, Default)]
pub struct Sheet {
    /// BCP 47.
    pub language: &'static str,
    /// An organizer's name, or empty.
    pub from: String,
    /// In the product's words.
    pub subject: String,
    /// What templates can name; without a template it says `before`, and `after` in small print.
    pub facts: Vec<(&'static str, Fact)>,
    pub before: Vec<String>,
    /// What staff wrote, paragraph by paragraph: see `linked`.
    pub message: Vec<String>,
    pub cards: Vec<Card>,
    /// What was paid, by what for; the last is the total.
    pub sums: Vec<(String, String)>,
    /// What to do, and the link to it.
    pub link: Option<(&'static str, String)>,
    pub after: Vec<String>,
    /// iCalendar.
    pub calendar: Option<String>,
    /// What to do with a QR code for banking apps, and its text.
    pub qr: Option<(&'static str, String)>,
    /// Attached as a PDF.
    pub invoice: Option<Arc<Invoice>>,
    /// The way out of such letters, if one can do without them.
    pub exit: Option<Exit>,
}

/// What letters about an order are made with.
struct Desk<'a> {
    app: &'a App,
    state: &'a State,
    links: Links,
    words: &'static Words,
    dates: &'static TicketWords,
    order: Arc<Order>,
    houses: Vec<House>,
}

impl Sheet {
    /// A letter as it is now; none if it has nothing to say any more.
    pub(super) fn of(app: &App, state: &State, mail: &Mail, links: Links) -> Option<Self> {
        let sheet = match &mail.letter {
            Letter::Waitlist(entry, told) => waitlist::sheet(app, state, (*entry, *told), links),
            Letter::Reservation(message) => desk::reservation(state, message),
            Letter::Report(report) => desk::report(app, state, report),
            Letter::QueueLink(id, language) => queue::sheet(app, state, (*id, language.as_deref()), (&mail.to, links)),
            Letter::Trial(template, order) => Self::example(app, state, *template, *order),
            Letter::SaleOpens(showtime, language) => sale::sheet(app, state, *showtime, language.as_deref()),
            Letter::Link(..)
            | Letter::PasswordSet
            | Letter::AddressChanged
            | Letter::Tickets(_)
            | Letter::Refund(..)
            | Letter::PaymentFailed(_)
            | Letter::PassedOn(..)
            | Letter::Showtime(_)
            | Letter::Orders(_)
            | Letter::SecondFactorRemoved
            | Letter::PasskeyAdded
            | Letter::Reseated(..)
            | Letter::Void(..)
            | Letter::Reminder(_)
            | Letter::Thanks(_)
            | Letter::Transfer(..)
            | Letter::Gift(_)
            | Letter::Repaid(..)
            | Letter::Invoice(..)
            | Letter::InvoiceDue(..)
            | Letter::Message(_) => Self::of_order(app, state, mail, links),
        }?;
        let sheet = Self { exit: exit(app, state, mail, (sheet.language, links)), ..sheet };
        let Some(occasion) = mail.letter.occasion() else { return Some(sheet) };
        let (subject, _) = original(occasion, spoken(sheet.language));
        let subject = templates::fill(subject, &templates::values(occasion, &sheet), false).unwrap_or_default();
        Some(Self { subject, ..sheet })
    }

    fn of_order(app: &App, state: &State, mail: &Mail, links: Links) -> Option<Self> {
        let Some(order) = mail.letter.order() else { return account(app, state, mail, links) };
        let order = state.order(order)?.clone();
        let houses = houses(state, &order)?;
        let language = order.buyer.language.as_deref();
        let (words, dates) = (Words::of(language), TicketWords::of(language));
        let desk = Desk { app, state, links, words, dates, order, houses };
        let sheet = match &mail.letter {
            Letter::Tickets(_) => desk.tickets(),
            Letter::Refund(_, refund) => desk.refund(*refund),
            Letter::PaymentFailed(_) => Some(desk.payment_failed()),
            Letter::PassedOn(_, ticket, generation) => {
                let ticket = desk.order.ticket(*ticket).filter(|t| t.is_valid() && t.generation == *generation)?;
                Some(desk.passed_on(ticket))
            }
            Letter::Showtime(news) => desk.showtime(news, &mail.to),
            Letter::Transfer(_, told) => desk.transfer(*told),
            Letter::Gift(_) => desk.gift(),
            Letter::Repaid(_, refund) => desk.repaid(*refund),
            Letter::Invoice(_, sequence) => desk.invoice(*sequence, false),
            Letter::InvoiceDue(_, sequence) => desk.invoice(*sequence, true),
            Letter::Orders(_) => desk.orders(&mail.to),
            Letter::Reseated(_, ticket) => desk.reseated(*ticket, &mail.to),
            Letter::Void(_, refund) => desk.void(*refund, &mail.to),
            Letter::Reminder(notice) => desk.reminder(notice, &mail.to),
            Letter::Thanks(notice) => desk.thanks(notice, &mail.to),
            Letter::Message(notice) => desk.sent_message(notice, &mail.to),
            Letter::Link(..)
            | Letter::PasswordSet
            | Letter::AddressChanged
            | Letter::SecondFactorRemoved
            | Letter::PasskeyAdded
            | Letter::SaleOpens(..)
            | Letter::Waitlist(..)
            | Letter::Reservation(_)
            | Letter::Report(_)
            | Letter::QueueLink(..)
            | Letter::Trial(..) => None,
        }?;
        let from = state.organization(desk.order.organization).map(|of| of.name.to_string()).unwrap_or_default();
        // What was bought with an address may be of several organizers.
        let from = if let Letter::Orders(_) = mail.letter { String::new() } else { from };
        Some(Self { language: words.language, from, ..sheet })
    }
}

impl Desk<'_> {
    fn link(&self, path: &str, token: impl FnOnce() -> String) -> String {
        match self.links {
            Links::Shown => format!("{}{path}#{}", base(self.app), token()),
            Links::Hidden => format!("{}{path}#…", base(self.app)),
        }
    }

    fn link_to(&self, order: &Order) -> String {
        let hold = order.keys().next().unwrap_or_default();
        self.link(&format!("/o/{}", order.id), || self.app.tokens.hold(hold))
    }

    fn link_to_ticket(&self, ticket: &Ticket) -> String {
        self.link(&format!("/t/{}", ticket.id), || self.app.tokens.ticket(ticket.id, ticket.generation))
    }

    fn money(&self, amount: i64) -> String {
        self.dates.money(Money { amount, ..self.order.total })
    }

    fn title(&self, house: &House) -> String {
        self.state.event(house.showtime.event).map(|event| event.details.title.to_string()).unwrap_or_default()
    }

    fn moment(&self, house: &House, ms: u64) -> String {
        self.dates.moment_of(ms, &house.showtime.details.zone)
    }

    /// Places as signs in the house have them.
    fn places<'t>(&self, house: &House, tickets: impl Iterator<Item = &'t Ticket>) -> Vec<String> {
        let mut places: Vec<(String, usize)> = Vec::new();
        for ticket in tickets {
            let label = match ticket.place {
                TicketPlace::Seat(seat) => {
                    self.dates.seat_of(house.signs(ticket.place)).unwrap_or_else(|| house.plan.label(seat))
                }
                TicketPlace::Area(area) => house.area(area).1.to_owned(),
            };
            match places.last_mut().filter(|(last, _)| *last == label) {
                Some((_, count)) => *count += 1,
                None => places.push((label, 1)),
            }
        }
        places.into_iter().map(|(label, n)| if n > 1 { format!("{n} × {label}") } else { label }).collect()
    }

    fn venue(&self, house: &House) -> String {
        let venue = self.state.venue(house.plan.venue).map(|venue| {
            let parts = [&*venue.details.name, &venue.details.address, &venue.details.city];
            parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
        });
        venue.unwrap_or_default()
    }

    /// A showtime with these tickets.
    fn card<'t>(&self, house: &House, tickets: impl Iterator<Item = &'t Ticket>) -> Card {
        let when = match house.showtime.details.state {
            ShowtimeState::Cancelled => self.dates.cancelled.to_owned(),
            ShowtimeState::Postponed => self.dates.postponed.to_owned(),
            ShowtimeState::Draft | ShowtimeState::OnSale | ShowtimeState::Closed => {
                self.moment(house, house.showtime.details.starts_at_ms)
            }
        };
        let lines = [when, self.venue(house)].into_iter().chain(self.places(house, tickets));
        Card { title: self.title(house), lines: lines.filter(|line| !line.is_empty()).collect(), link: None }
    }

    /// What is said of the tickets that are chosen, or of all showtimes of the order if none is: their dates, and what templates
    /// can name.
    fn about(&self, name: &str, chosen: impl Fn(&Ticket) -> bool) -> Sheet {
        let tickets: Vec<&Ticket> = self.order.tickets.iter().filter(|ticket| chosen(ticket)).collect();
        let here = |part: u16| tickets.iter().copied().filter(move |ticket| ticket.part == part);
        let all = (0_u16..).zip(&self.houses);
        let with: Vec<(u16, &House)> =
            all.filter(|(part, _)| tickets.is_empty() || here(*part).next().is_some()).collect();
        let first = with.first().map(|(_, house)| *house);
        let moment = first.map(|house| self.moment(house, house.showtime.details.starts_at_ms)).unwrap_or_default();
        let (day, time) = moment.rsplit_once(", ").unwrap_or((&moment, ""));
        let places = with.iter().flat_map(|(part, house)| self.places(house, here(*part)));
        let mut sheet = Sheet {
            facts: vec![
                ("name", name.trim().into()),
                ("event", once_each(with.iter().map(|(_, house)| self.title(house))).into()),
                ("day", day.into()),
                ("time", time.into()),
                ("venue", first.map(|house| self.venue(house)).unwrap_or_default().into()),
                ("seats", places.collect::<Vec<_>>().join("; ").into()),
                ("tickets", tickets.len().into()),
            ],
            cards: with.iter().map(|(part, house)| self.card(house, here(*part))).collect(),
            ..Sheet::default()
        };
        sheet.facts.extend(self.getting_there(first));
        sheet
    }

    /// The same for the order's buyer, with what only she or he is to know, and the way there.
    fn to_buyer(&self, label: &'static str, chosen: impl Fn(&Ticket) -> bool) -> Sheet {
        let mut sheet = self.about(&self.order.buyer.name, chosen);
        sheet.facts.push(("order", self.order.id.to_string().into()));
        sheet.link = Some((label, self.link_to(&self.order)));
        sheet
    }

    /// All showtimes of the order with those of its tickets that are chosen; without the showtimes that have none.
    fn cards(&self, chosen: impl Fn(&Ticket) -> bool) -> Vec<Card> {
        let parts = (0_u16..).zip(&self.houses).filter_map(|(part, house)| {
            let mut here = self.order.tickets.iter().filter(|t| t.part == part && chosen(t)).peekable();
            here.peek()?;
            Some(self.card(house, here))
        });
        parts.collect()
    }

    fn greeting(&self) -> Vec<String> {
        self.greet(&self.order.buyer.name)
    }

    fn greet(&self, name: &str) -> Vec<String> {
        let name = name.trim();
        if name.is_empty() { Vec::new() } else { vec![fill(self.words.greeting, &[("name", name)])] }
    }

    fn calendar(&self) -> Option<String> {
        calendar::of(self.state, &self.order, &self.houses, base(self.app))
    }

    fn tickets(&self) -> Option<Sheet> {
        if self.order.owns() != Some(PlaceState::Sold) {
            return None;
        }
        let mut sheet = self.to_buyer(self.words.open_tickets, Ticket::is_valid);
        sheet.facts.push(("total", self.money(self.order.total.amount).into()));
        Some(Sheet { sums: self.sums(), calendar: self.calendar(), ..sheet })
    }

    /// What the order cost, by what for.
    fn sums(&self) -> Vec<(String, String)> {
        let mut receipt = ReceiptJson::none(self.order.total.currency);
        self.order.parts.iter().zip(&self.houses).for_each(|(part, house)| receipt.add(house, &part.places));
        let mut sums = vec![(self.words.subtotal.to_owned(), self.money(receipt.subtotal.amount))];
        if receipt.discount.amount != 0 {
            sums.push((self.words.discount.to_owned(), format!("−{}", self.money(receipt.discount.amount))));
        }
        sums.extend(receipt.fees.iter().map(|fee| (fee.name.to_string(), self.money(fee.amount.amount))));
        for tax in &receipt.taxes {
            let name =
                if tax.included { fill(self.words.included, &[("name", &tax.name)]) } else { tax.name.to_string() };
            sums.push((name, self.money(tax.amount.amount)));
        }
        sums.push((self.words.total.to_owned(), self.money(receipt.total.amount)));
        sums
    }

    fn refund(&self, id: RefundId) -> Option<Sheet> {
        let refund = self.order.refunds.iter().find(|refund| refund.id == id)?;
        let amount = if refund.amount == 0 { String::new() } else { self.money(refund.amount) };
        let mut sheet = self.to_buyer(self.words.open_order, |ticket| refund.tickets.contains(&ticket.id));
        let more: [(&'static str, Fact); 4] = [
            ("amount", amount.into()),
            ("cash", self.order.online().is_none().into()),
            // Money came, and no tickets for it.
            ("late", refund.tickets.is_empty().into()),
            ("reason", (&*refund.reason).into()),
        ];
        sheet.facts.extend(more);
        Some(sheet)
    }

    fn payment_failed(&self) -> Sheet {
        self.to_buyer(self.words.open_order, |_| false)
    }

    fn reseated(&self, ticket: Option<TicketId>, to: &str) -> Option<Sheet> {
        let Some(id) = ticket else {
            let has_some = self.order.tickets.iter().any(Ticket::is_valid);
            return has_some.then(|| self.to_buyer(self.words.open_tickets, Ticket::is_valid));
        };
        let ticket = self.order.ticket(id).filter(|ticket| ticket.is_valid() && is_held_by(ticket, to))?;
        Some(self.to_holder(ticket))
    }

    fn showtime(&self, news: &News, to: &str) -> Option<Sheet> {
        let house = self.houses.iter().find(|house| house.showtime.id == news.showtime)?;
        let details = &house.showtime.details;
        let is_so = match news.turn {
            Turn::Moved(_) => !matches!(details.state, ShowtimeState::Cancelled | ShowtimeState::Postponed),
            Turn::Postponed => details.state == ShowtimeState::Postponed,
            Turn::Cancelled => details.state == ShowtimeState::Cancelled,
        };
        let to_buyer = news.ticket.is_none();
        // Tickets of what is cancelled may have been refunded before this is read.
        let concerns = |t: &Ticket| {
            let here = self.order.parts.get(usize::from(t.part)).is_some_and(|part| part.showtime == news.showtime);
            here && (t.is_valid() || news.turn == Turn::Cancelled) && (to_buyer || is_held_by(t, to))
        };
        let first = self.order.tickets.iter().find(|ticket| concerns(ticket)).filter(|_| is_so)?;
        let mut sheet = if to_buyer {
            Sheet { calendar: self.calendar(), ..self.to_buyer(self.words.open_order, concerns) }
        } else {
            let name = first.holder.as_ref().map(|holder| &*holder.name).unwrap_or_default();
            let link = Some((self.words.open_ticket, self.link_to_ticket(first)));
            Sheet { link, ..self.about(name, concerns) }
        };
        sheet.facts.push(("reason", (&*details.reason).into()));
        if let Turn::Moved(from_ms) = news.turn {
            sheet.facts.push(("planned", self.moment(house, from_ms).into()));
        }
        Some(sheet)
    }

    fn orders(&self, to: &str) -> Option<Sheet> {
        let cards = self.state.coming_orders(to).filter_map(|order| {
            let houses = houses(self.state, order)?;
            let (app, state, links, words, dates) = (self.app, self.state, self.links, self.words, self.dates);
            let desk = Desk { app, state, links, words, dates, order: order.clone(), houses };
            let mut cards = desk.cards(Ticket::is_valid);
            cards.last_mut()?.link = Some(self.link_to(order));
            Some(cards)
        });
        let cards: Vec<Card> = cards.flatten().collect();
        let words = self.words;
        let before = [self.greeting(), vec![words.orders.to_owned()]].concat();
        let after = vec![words.not_asked.to_owned(), words.keep.to_owned()];
        let subject = words.orders_subject.to_owned();
        (!cards.is_empty()).then(|| Sheet { subject, before, cards, after, ..Sheet::default() })
    }
}

fn once_each(titles: impl Iterator<Item = String>) -> String {
    let mut titles: Vec<String> = titles.collect();
    titles.dedup();
    titles.join(", ")
}

/// Letters to whoever has an account, or may have one, in the language in which was bought with the address.
fn account(app: &App, state: &State, mail: &Mail, links: Links) -> Option<Sheet> {
    let language = state.orders_of_address(&mail.to).next().and_then(|order| order.buyer.language.clone());
    let words = Words::of(language.as_deref());
    let (subject, before, link, after) = match &mail.letter {
        Letter::Link(id, purpose) => {
            // Whoever may read letters must not get in by old ones either: a link that was followed is not shown.
            let page = match purpose {
                Purpose::Account => "account",
                Purpose::Invitation(..) => "account?for=invitation",
                Purpose::Address(_) => "account?for=address",
            };
            let link = match (state.link(*id), links) {
                (Some(_), Links::Shown) => format!("{}/{page}#{}", base(app), app.tokens.link(*id)),
                (Some(_), Links::Hidden) | (None, _) => "(this link has been used, has expired, or was in an e-mail \
                    that has been sent)"
                    .to_owned(),
            };
            let (subject, before, after) = match purpose {
                Purpose::Account => (words.account_subject, words.account.to_owned(), words.not_asked),
                Purpose::Invitation(organization, _) => {
                    let name = state.organization(*organization).map_or("", |of| &of.name);
                    (words.invited_subject, fill(words.invited, &[("name", name)]), "")
                }
                Purpose::Address(_) => (words.address_subject, words.address.to_owned(), words.not_asked),
            };
            (subject, before, Some((words.follow, link)), after)
        }
        Letter::PasswordSet => (words.password_set_subject, words.password_set.to_owned(), None, ""),
        Letter::AddressChanged => (words.address_changed_subject, words.address_changed.to_owned(), None, ""),
        Letter::SecondFactorRemoved => (words.factor_removed_subject, words.factor_removed.to_owned(), None, ""),
        Letter::PasskeyAdded => (words.passkey_added_subject, words.passkey_added.to_owned(), None, ""),
        Letter::Tickets(_)
        | Letter::Refund(..)
        | Letter::PaymentFailed(_)
        | Letter::PassedOn(..)
        | Letter::Showtime(_)
        | Letter::Reseated(..)
        | Letter::Waitlist(..)
        | Letter::Void(..)
        | Letter::Trial(..)
        | Letter::SaleOpens(..)
        | Letter::Reminder(_)
        | Letter::Thanks(_)
        | Letter::Message(_)
        | Letter::Reservation(_)
        | Letter::Report(_)
        | Letter::QueueLink(..)
        | Letter::Transfer(..)
        | Letter::Gift(_)
        | Letter::Repaid(..)
        | Letter::Invoice(..)
        | Letter::InvoiceDue(..)
        | Letter::Orders(_) => return None,
    };
    Some(Sheet {
        language: words.language,
        subject: subject.to_owned(),
        before: vec![before],
        link,
        after: Some(after.to_owned()).filter(|after| !after.is_empty()).into_iter().collect(),
        ..Sheet::default()
    })
}
