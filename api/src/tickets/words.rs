//! Texts printed on tickets, in English, German and Turkish like the web UI; also dates and amounts.

use booking::money::Money;
use jiff::Zoned;

use crate::money::decimal;
use crate::time::{self, which};

/// The words of a language.
pub struct Words {
    /// BCP 47.
    pub(crate) language: &'static str,
    months: [&'static str; 12],
    /// From Monday.
    days: [&'static str; 7],
    date: &'static str,
    /// Between units and cents.
    point: &'static str,
    pub(crate) ticket: &'static str,
    pub(crate) seat: &'static str,
    /// Section, row and number.
    signs: &'static str,
    pub(crate) area: &'static str,
    pub(crate) entrance: &'static str,
    pub(crate) holder: &'static str,
    pub(crate) price: &'static str,
    pub(crate) order: &'static str,
    pub(crate) number: &'static str,
    pub(crate) cancelled: &'static str,
    pub(crate) postponed: &'static str,
    /// How it is used.
    pub(crate) at_the_door: &'static str,
    pub(crate) passed_on: &'static str,
    pub(crate) no_refund: &'static str,
    /// `{}`: until when.
    pub(crate) refund_until: &'static str,
    /// `{}`: years.
    pub(crate) age: &'static str,
    /// `{}`: the address of its page.
    pub(crate) original: &'static str,
    /// Labels on a wallet pass, and what a void one says.
    pub(crate) when: &'static str,
    pub(crate) venue: &'static str,
    pub(crate) notice: &'static str,
    pub(crate) void: &'static str,
}

const ENGLISH: Words = Words {
    language: "en",
    months: [
        "January",
        "February",
        "March",
        "April",
        "May",
        "June",
        "July",
        "August",
        "September",
        "October",
        "November",
        "December",
    ],
    days: ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"],
    date: "{weekday}, {day} {month} {year}, {time}",
    point: ".",
    ticket: "Ticket",
    seat: "Seat",
    signs: "{section}, row {row}, seat {seat}",
    area: "Area",
    entrance: "Entrance",
    holder: "For",
    price: "Price",
    order: "Order",
    number: "Ticket number",
    cancelled: "This date was cancelled.",
    postponed: "This date was postponed; a new one will be announced.",
    at_the_door: "Show this code at the door, on paper or on your phone. It admits one person; copies will not work.",
    passed_on: "If you transfer this ticket, the new holder gets a new code and this one stops working.",
    no_refund: "Refunds only under the organizer’s conditions.",
    refund_until: "You can refund this ticket yourself until {}.",
    age: "Ages {}+.",
    original: "Some names here are transliterated. To see the original spelling, visit {}",
    when: "Date",
    venue: "Venue",
    notice: "Please note",
    void: "This pass is no longer valid.",
};

const GERMAN: Words = Words {
    language: "de",
    months: [
        "Januar",
        "Februar",
        "März",
        "April",
        "Mai",
        "Juni",
        "Juli",
        "August",
        "September",
        "Oktober",
        "November",
        "Dezember",
    ],
    days: ["Montag", "Dienstag", "Mittwoch", "Donnerstag", "Freitag", "Samstag", "Sonntag"],
    date: "{weekday}, {day}. {month} {year}, {time}",
    point: ",",
    ticket: "Eintrittskarte",
    seat: "Platz",
    signs: "{section}, Reihe {row}, Platz {seat}",
    area: "Bereich",
    entrance: "Eingang",
    holder: "Für",
    price: "Preis",
    order: "Bestellung",
    number: "Kartennummer",
    cancelled: "Dieser Termin wurde abgesagt.",
    postponed: "Dieser Termin wurde verschoben; ein neuer wird bekanntgegeben.",
    at_the_door: "Zeigen Sie diesen Code am Einlass, ausgedruckt oder auf dem Handy. Er gilt für eine Person; Kopien \
        werden abgewiesen.",
    passed_on: "Wenn Sie das Ticket weitergeben, erhält es einen neuen Code, und dieser hier wird ungültig.",
    no_refund: "Karten werden nur nach den Regeln des Veranstalters zurückgenommen.",
    refund_until: "Sie können diese Karte bis {} selbst zurückgeben.",
    age: "Ab {} Jahren.",
    original: "Einige Namen sind in lateinische Schrift übertragen. Die ursprüngliche Schreibweise finden Sie unter {}",
    when: "Termin",
    venue: "Spielstätte",
    notice: "Hinweis",
    void: "Diese Karte ist nicht mehr gültig.",
};

const TURKISH: Words = Words {
    language: "tr",
    months: [
        "Ocak", "Şubat", "Mart", "Nisan", "Mayıs", "Haziran", "Temmuz", "Ağustos", "Eylül", "Ekim", "Kasım", "Aralık",
    ],
    days: ["Pazartesi", "Salı", "Çarşamba", "Perşembe", "Cuma", "Cumartesi", "Pazar"],
    date: "{day} {month} {year} {weekday}, {time}",
    point: ",",
    ticket: "Bilet",
    seat: "Koltuk",
    signs: "{section}, sıra {row}, koltuk {seat}",
    area: "Alan",
    entrance: "Giriş",
    holder: "Kime",
    price: "Fiyat",
    order: "Sipariş",
    number: "Bilet numarası",
    cancelled: "Bu gösterim iptal edildi.",
    postponed: "Bu gösterim ertelendi; yeni tarih duyurulacak.",
    at_the_door: "Bu kodu kapıda kâğıtta ya da ekranda gösterin. Bir kişi girer; kopyalarıyla başka kimse giremez.",
    passed_on: "Bilet başkasına devredilince kodu değişir, bu kod geçersiz olur.",
    no_refund: "Biletler yalnızca düzenleyenin kurallarına göre iade edilir.",
    refund_until: "Bu bileti {} tarihine kadar kendiniz iade edebilirsiniz.",
    age: "{} yaş ve üzeri.",
    original: "Bazı adlar burada Latin harfleriyle yazılmıştır. Kendi yazılarıyla: {}",
    when: "Tarih",
    venue: "Mekân",
    notice: "Duyuru",
    void: "Bu bilet artık geçerli değil.",
};

impl Words {
    /// A seat by what stands on the signs that lead to it.
    pub(crate) fn seat_of(&self, signs: Option<[&str; 3]>) -> Option<String> {
        let [section, row, seat] = signs?;
        Some(self.signs.replace("{section}", section).replace("{row}", row).replace("{seat}", seat))
    }

    /// Of a BCP 47 language tag; English if it is none of ours.
    pub fn of(language: Option<&str>) -> &'static Self {
        match language.and_then(|tag| tag.split(['-', '_']).next()).map(str::to_ascii_lowercase).as_deref() {
            Some("de") => &GERMAN,
            Some("tr") => &TURKISH,
            Some(_) | None => &ENGLISH,
        }
    }

    /// A sum with its currency.
    pub(crate) fn money(&self, money: Money) -> String {
        format!("{} {}", money.currency, decimal(money.amount, money.currency).replace('.', self.point))
    }

    /// A moment (ms) in full, in a time zone; in UTC, and saying so, if that is no place's.
    pub fn moment_of(&self, ms: u64, zone: &str) -> String {
        let known = time::of_place(zone).unwrap_or(jiff::tz::TimeZone::UTC);
        let at = i64::try_from(ms).ok().and_then(|ms| jiff::Timestamp::from_millisecond(ms).ok());
        at.map_or_else(String::new, |at| self.moment(&at.to_zoned(known)) + &which(ms, zone))
    }

    /// A date in full with its time.
    pub fn moment(&self, at: &Zoned) -> String {
        let name = |names: &[&'static str], number: i8| {
            usize::try_from(number).ok().and_then(|n| names.get(n)).copied().unwrap_or_default()
        };
        self.date
            .replace("{weekday}", name(&self.days, at.weekday().to_monday_zero_offset()))
            .replace("{day}", &at.day().to_string())
            .replace("{month}", name(&self.months, at.month() - 1))
            .replace("{year}", &at.year().to_string())
            .replace("{time}", &format!("{:02}:{:02}", at.hour(), at.minute()))
    }
}
