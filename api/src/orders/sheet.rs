//! Orders as a table for people, which a spreadsheet in their language opens with a double click. Deliberately not
//! here: the table for programs, which never changes, and which orders are included (`csv`, `search`).

use booking::State;
use booking::money::Money;
use booking::orders::{Order, OrderState, Payment, Ticket};

use super::answers;
use crate::books::names::paid_by;
use crate::places::House;
use crate::problem::Problem;
use crate::spreadsheet::{Line, Locale, MARK, Named};
use crate::time;

const ORDER: Named = ["Order", "Bestellung", "Commande", "Sipariş"];
const TICKET: Named = ["Ticket", "Karte", "Billet", "Bilet"];
const PLACED: Named = ["Ordered", "Bestellt", "Commandé le", "Sipariş tarihi"];
const STATE: Named = ["State", "Status", "État", "Durum"];
const NAME: Named = ["Name", "Name", "Nom", "Ad"];
const EMAIL: Named = ["E-mail", "E-Mail", "E-mail", "E-posta"];
const PHONE: Named = ["Telephone", "Telefon", "Téléphone", "Telefon"];
const PAYMENT: Named = ["Payment", "Zahlung", "Paiement", "Ödeme"];
const EVENT: Named = ["Event", "Veranstaltung", "Événement", "Etkinlik"];
const DATE: Named = ["Date", "Termin", "Date", "Tarih"];
const PLACES: Named = ["Places", "Plätze", "Places", "Yerler"];
const PLACE: Named = ["Place", "Platz", "Place", "Yer"];
const KIND: Named = ["Ticket type", "Kartenart", "Tarif", "Bilet türü"];
const HOLDER: Named = ["Transferred to", "Weitergegeben an", "Transmis à", "Devredilen"];
const TICKETS: Named = ["Tickets", "Karten", "Billets", "Biletler"];
const VALID: Named = ["Valid tickets", "Gültige Karten", "Billets valables", "Geçerli biletler"];
const CURRENCY: Named = ["Currency", "Währung", "Devise", "Para birimi"];
const PRICE: Named = ["Price", "Preis", "Prix", "Fiyat"];
const TOTAL: Named = ["Total", "Summe", "Total", "Toplam"];
const REFUNDED: Named = ["Refunded", "Erstattet", "Remboursé", "İade edilen"];
const ANSWERS: Named = ["Answers", "Antworten", "Réponses", "Yanıtlar"];
const NOTE: Named = ["Note", "Notiz", "Note", "Not"];

const OF_ORDERS: [Named; 17] = [
    ORDER, PLACED, STATE, NAME, EMAIL, PHONE, PAYMENT, EVENT, DATE, PLACES, TICKETS, VALID, CURRENCY, TOTAL, REFUNDED,
    ANSWERS, NOTE,
];
const OF_TICKETS: [Named; 16] = [
    ORDER, TICKET, PLACED, STATE, NAME, EMAIL, PHONE, HOLDER, EVENT, DATE, PLACE, KIND, CURRENCY, PRICE, ANSWERS, NOTE,
];

const fn state_name(state: OrderState) -> Named {
    match state {
        OrderState::Pending => ["Not paid yet", "Noch nicht bezahlt", "Pas encore payée", "Henüz ödenmedi"],
        OrderState::Paid => ["Paid", "Bezahlt", "Payée", "Ödendi"],
        OrderState::PartlyRefunded => {
            ["Partly refunded", "Teilweise erstattet", "Remboursée en partie", "Kısmen iade edildi"]
        }
        OrderState::Refunded => ["Refunded", "Erstattet", "Remboursée", "İade edildi"],
        OrderState::Cancelled => ["Cancelled", "Storniert", "Annulée", "İptal edildi"],
        OrderState::Failed => ["Failed", "Fehlgeschlagen", "Échouée", "Başarısız"],
    }
}
const GIVEN_BACK: Named = ["Refunded", "Zurückgegeben", "Rendu", "İade edildi"];

fn payment_name(order: &Order, locale: Locale) -> &'static str {
    match order.payment {
        Payment::Comp => locale.say(["Free of charge", "Freikarte", "Invitation", "Ücretsiz"]),
        Payment::Free => locale.say(["Nothing to pay", "Kostenlos", "Gratuit", "Bedelsiz"]),
        Payment::Cash | Payment::Desk(_) | Payment::Imported(_) | Payment::Online(_) | Payment::Remote(_) => {
            paid_by(&order.paid_by()).1.of(locale)
        }
    }
}

/// What a line is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Each {
    Order,
    Ticket,
}

/// How a table is written.
#[derive(Debug, Clone, Copy)]
pub struct Sheet {
    locale: Locale,
    each: Each,
}

impl Line {
    fn buyer(&mut self, order: &Order) {
        self.text(&order.buyer.name);
        self.text(&order.buyer.email);
        self.text(order.buyer.phone.as_deref().unwrap_or_default());
    }
}

/// The wall time of a moment where a house is.
fn moment(ms: u64, house: Option<&House>) -> String {
    time::wall(ms, house.map_or("UTC", |house| &house.showtime.details.zone))
}

fn title(state: &State, house: &House) -> String {
    state.event(house.showtime.event).map(|event| event.details.title.to_string()).unwrap_or_default()
}

/// Each once, in their order.
fn together(texts: impl Iterator<Item = String>, between: &str) -> String {
    let mut all: Vec<String> = Vec::new();
    for text in texts {
        if !all.contains(&text) {
            all.push(text);
        }
    }
    all.join(between)
}

impl Sheet {
    /// As the query asks for it; none if it is for a program.
    pub fn wanted(language: Option<&str>, each: Option<&str>) -> Result<Option<Self>, Problem> {
        if language.is_none() && each.is_none() {
            return Ok(None);
        }
        let each = match each {
            None | Some("order") => Each::Order,
            Some("ticket") => Each::Ticket,
            Some(_) => return Err(Problem::malformed("query", "each", "expected order or ticket")),
        };
        Ok(Some(Self { locale: Locale::asked(language)?, each }))
    }

    /// What it is called as a file.
    pub(super) fn file(&self) -> &'static str {
        match self.each {
            Each::Order => "attachment; filename=\"orders.csv\"",
            Each::Ticket => "attachment; filename=\"tickets.csv\"",
        }
    }

    /// The first line.
    pub(super) fn head(&self) -> String {
        let mut line = self.locale.line();
        let columns: &[Named] = if self.each == Each::Order { &OF_ORDERS } else { &OF_TICKETS };
        for column in columns {
            line.named(*column);
        }
        format!("{MARK}{}", line.end())
    }

    /// The lines of an order, with the showtimes of its parts.
    pub(super) fn lines(&self, state: &State, order: &Order, houses: &[House]) -> String {
        match self.each {
            Each::Order => self.order(state, order, houses),
            Each::Ticket => order.tickets.iter().map(|ticket| self.ticket(state, (order, ticket), houses)).collect(),
        }
    }

    fn order(&self, state: &State, order: &Order, houses: &[House]) -> String {
        let mut line = self.locale.line();
        line.text(&order.id.to_string());
        line.raw(&moment(order.placed_at_ms, houses.first()));
        line.named(state_name(order.state));
        line.buyer(order);
        line.text(payment_name(order, self.locale));
        line.text(&together(houses.iter().map(|house| title(state, house)), ", "));
        let dates = houses.iter().map(|house| moment(house.showtime.details.starts_at_ms, Some(house)));
        line.raw(&together(dates, " / "));
        line.text(&answers::labels(order, houses).join(", "));
        line.number(order.tickets.len());
        line.number(order.tickets.iter().filter(|ticket| ticket.is_valid()).count());
        line.text(&order.total.currency.to_string());
        line.money(order.total);
        line.money(Money { amount: order.given_back(), ..order.total });
        line.text(&answers::text(order, houses));
        line.text(&order.note);
        line.end()
    }

    fn ticket(&self, state: &State, (order, ticket): (&Order, &Ticket), houses: &[House]) -> String {
        let house = houses.get(usize::from(ticket.part));
        let of = house.zip(ticket.line(order));
        let mut line = self.locale.line();
        line.text(&order.id.to_string());
        line.text(&ticket.id.to_string());
        line.raw(&moment(order.placed_at_ms, house));
        line.named(if ticket.is_valid() { state_name(order.state) } else { GIVEN_BACK });
        line.buyer(order);
        line.text(ticket.holder.as_ref().map_or("", |holder| &holder.name));
        line.text(&house.map(|house| title(state, house)).unwrap_or_default());
        line.raw(&house.map(|house| moment(house.showtime.details.starts_at_ms, Some(house))).unwrap_or_default());
        line.text(&house.map(|house| house.label(ticket.place)).unwrap_or_default());
        line.text(&of.map(|(house, line)| house.kind_of_ticket(line.tier, line.ticket_type)).unwrap_or_default());
        line.text(&order.total.currency.to_string());
        line.money(Money { amount: of.map_or(0, |(_, line)| line.each()), ..order.total });
        line.text(&answers::text(order, houses));
        line.text(&order.note);
        line.end()
    }
}
