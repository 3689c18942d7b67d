//! Formats dates, amounts and seats in a buyer's language, for tickets, wallet passes, messages and the queue page.

use booking::catalogue::ShowtimeDetails;
use booking::catalogue::plans::attribute;
use booking::finance::money::Money;
use booking::selling::orders::TicketPlace;
use jiff::ZonedDateTime;
use translations::{Tickets, fill};

use crate::money::format_decimal;
use crate::showtime_view::ShowtimeView;
use crate::time::{self, ambiguous_time_suffix};

/// A rate in basis points as a number of per cent, without trailing zeros.
pub(crate) fn percentage(rate: u32) -> String {
    format!("{}.{:02}", rate / 100, rate % 100).trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// The ticket texts and formats of one language.
#[derive(Debug, Clone, Copy)]
pub struct Formatter {
    pub texts: &'static Tickets,
}

impl Formatter {
    /// The formatter for a BCP 47 language tag, or the English one if the language is not supported.
    pub fn for_language(language: Option<&str>) -> Self {
        Self { texts: translations::for_language(language).tickets }
    }

    /// Formats a rate in basis points.
    pub fn format_percent(self, rate: u32) -> String {
        let formats = &self.texts.formats;
        fill(formats.percent, &[("number", &percentage(rate).replace('.', formats.decimal_point))])
    }

    /// Formats a seat's section, row and number as they appear on the venue's signs.
    pub fn format_seat(self, signs: Option<[&str; 3]>) -> Option<String> {
        let [section, row, seat] = signs?;
        Some(self.format_row(section, row, &[seat]))
    }

    /// Formats seats of one row, such as `Stalls, Row A, Seats 7 and 8`.
    fn format_row(self, section: &str, row: &str, seats: &[&str]) -> String {
        let formats = &self.texts.formats;
        let (pattern, list) = match seats {
            [] | [_] => (formats.seat, seats.concat()),
            [others @ .., last] => (formats.seats, [others.join(", ").as_str(), formats.list_end, *last].concat()),
        };
        fill(pattern, &[("section", section), ("row", row), ("seat", &list), ("seats", &list)])
    }

    /// What a buyer has to know about a seat, such as "wheelchair space" or "restricted view".
    pub fn seat_note(self, view: &ShowtimeView, place: TicketPlace) -> Option<String> {
        let seat = view.plan.seat_at(place)?;
        let companion = (seat.attributes & attribute::COMPANION != 0).then_some(self.texts.companion_seat);
        let access = seat.is_wheelchair_space().then_some(self.texts.wheelchair_space).or(companion);
        let notes: Vec<_> =
            access.into_iter().chain(seat.has_restricted_view().then_some(self.texts.restricted_view)).collect();
        (!notes.is_empty()).then(|| notes.join(", "))
    }

    /// Formats a seat with its note, or the name of an area.
    pub fn format_place(self, view: &ShowtimeView, place: TicketPlace) -> String {
        let label = self.format_seat(view.seat_label_parts(place)).unwrap_or_else(|| view.label(place));
        match self.seat_note(view, place) {
            Some(note) => format!("{label} ({note})"),
            None => label,
        }
    }

    /// Formats places with one line for each row of seats, followed by one for each seat with a note, and
    /// one for each area with its count.
    pub fn format_places(self, view: &ShowtimeView, places: impl Iterator<Item = TicketPlace>) -> Vec<String> {
        let mut rows: Vec<([&str; 2], Vec<&str>)> = Vec::new();
        let mut others: Vec<(String, usize)> = Vec::new();
        for place in places {
            let signs = view.seat_label_parts(place).filter(|_| self.seat_note(view, place).is_none());
            if let Some([section, row, seat]) = signs {
                match rows.iter_mut().find(|(known, _)| *known == [section, row]) {
                    Some((_, seats)) => seats.push(seat),
                    None => rows.push(([section, row], vec![seat])),
                }
            } else {
                let label = self.format_place(view, place);
                match others.iter_mut().find(|(known, _)| *known == label) {
                    Some((_, count)) => *count += 1,
                    None => others.push((label, 1)),
                }
            }
        }
        // Shorter labels first puts numbers in their order.
        for (_, seats) in &mut rows {
            seats.sort_unstable_by_key(|seat| (seat.len(), *seat));
        }
        let rows = rows.into_iter().map(|([section, row], seats)| self.format_row(section, row, &seats));
        let others = others.into_iter().map(|(label, n)| if n > 1 { format!("{n} × {label}") } else { label });
        rows.chain(others).collect()
    }

    /// Formats an amount as browsers do on the web pages, such as `€1,045.05` or `1.045,05 €`.
    pub fn format_money(self, money: Money) -> String {
        let formats = &self.texts.formats;
        let decimal = format_decimal(money.amount, money.currency);
        let mut number = decimal.trim_start_matches('-').replace('.', formats.decimal_point);
        let mut at = number.find(formats.decimal_point).unwrap_or(number.len());
        while at > 3 {
            at -= 3;
            number.insert_str(at, formats.thousands_separator);
        }
        let code = money.currency.to_string();
        let mut symbols = formats.currency_symbols.split(',').filter_map(|entry| entry.split_once('='));
        let symbol = symbols.find(|(known, _)| *known == code).map_or(code.as_str(), |(_, symbol)| symbol);
        // A code is set off from the digits that follow it, and a sign such as `€` is not.
        let needs_gap = formats.money.contains("{currency}{number}")
            && symbol.ends_with(|c: char| c.is_ascii_alphabetic() || c == '.');
        let currency = [symbol, if needs_gap { "\u{a0}" } else { "" }].concat();
        let sign = if money.amount < 0 { "-" } else { "" };
        format!("{sign}{}", fill(formats.money, &[("currency", &currency), ("number", &number)]))
    }

    /// Formats a Unix time in ms as a full date and time in `zone`. An invalid zone gives UTC, marked as such.
    pub fn format_time_in_zone(self, ms: u64, zone: &str) -> String {
        zoned(ms, zone).map_or_else(String::new, |at| self.format_zoned(&at) + &ambiguous_time_suffix(ms, zone))
    }

    /// When a showtime starts, and when it ends if it runs for several days.
    pub fn format_showtime(self, details: &ShowtimeDetails) -> String {
        first_to_last(details, |ms, zone| self.format_time_in_zone(ms, zone))
    }

    /// The day of a showtime in full, or its first and last.
    pub fn format_showtime_days(self, details: &ShowtimeDetails) -> String {
        first_to_last(details, |ms, zone| self.format_day(ms, zone))
    }

    /// The day of a showtime, or its first and last, such as `Fri 13 Jun 2031 – Sun 15 Jun 2031`.
    pub fn format_showtime_short_days(self, details: &ShowtimeDetails) -> String {
        first_to_last(details, |ms, zone| self.format_short_date(ms, zone))
    }

    /// Formats the day of a Unix time in ms, such as `Mon 1 Mar 2027`.
    pub fn format_short_date(self, ms: u64, zone: &str) -> String {
        let formats = &self.texts.formats;
        let format =
            |at: ZonedDateTime| format_date(formats.short_date, formats.short_weekdays, formats.short_months, &at);
        zoned(ms, zone).map_or_default(format)
    }

    /// Formats the day of a Unix time in ms in full, such as `Monday, 1 March 2027`.
    pub fn format_day(self, ms: u64, zone: &str) -> String {
        let moment = self.format_time_in_zone(ms, zone);
        moment.rsplit_once(", ").map_or(&*moment, |(day, _)| day).to_owned()
    }

    /// Formats the time of day of a Unix time in ms, such as `19:05`.
    pub fn format_clock(ms: u64, zone: &str) -> String {
        zoned(ms, zone).map_or_else(String::new, |at| clock(&at) + &ambiguous_time_suffix(ms, zone))
    }

    /// Formats a date with its weekday and time of day, such as `Monday, 1 March 2027, 19:05`.
    pub fn format_zoned(self, at: &ZonedDateTime) -> String {
        let formats = &self.texts.formats;
        format_date(formats.date_time, formats.weekdays, formats.months, at)
    }
}

fn first_to_last(details: &ShowtimeDetails, format: impl Fn(u64, &str) -> String) -> String {
    let first = format(details.starts_at_ms, &details.zone);
    match time::runs_until_ms(details) {
        Some(end_ms) => format!("{first} – {}", format(end_ms, &details.zone)),
        None => first,
    }
}

fn zoned(ms: u64, zone: &str) -> Option<ZonedDateTime> {
    let at = jiff::Timestamp::from_millisecond(i64::try_from(ms).ok()?).ok()?;
    Some(at.to_zoned_datetime(time::real_time_zone(zone).unwrap_or(jiff::tz::TimeZone::UTC)))
}

fn clock(at: &ZonedDateTime) -> String {
    format!("{:02}:{:02}", at.hour(), at.minute())
}

fn format_date(pattern: &str, weekdays: &[&'static str], months: &[&'static str], at: &ZonedDateTime) -> String {
    let name = |names: &[&'static str], number: i8| {
        usize::try_from(number).ok().and_then(|n| names.get(n)).copied().unwrap_or_default()
    };
    pattern
        .replace("{weekday}", name(weekdays, at.weekday().to_monday_zero_offset()))
        .replace("{day}", &at.day().to_string())
        .replace("{month}", name(months, at.month() - 1))
        .replace("{year}", &at.year().to_string())
        .replace("{time}", &clock(at))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The web UI is tested on the same cases.
    #[test]
    fn amounts_seats_and_words_read_as_on_the_web_pages() {
        let cases: serde_json::Value =
            serde_json::from_str(include_str!("../../../ui/src/lib/i18n/wording-cases.json")).unwrap();
        let list = |name: &str| cases[name].as_array().unwrap().clone();
        for language in ["en", "de", "tr"] {
            let formatter = Formatter::for_language(Some(language));
            for case in list("amounts") {
                let currency = case["currency"].as_str().unwrap().parse().unwrap();
                let money = Money { amount: case["amount"].as_i64().unwrap(), currency };
                assert_eq!(formatter.format_money(money), case[language].as_str().unwrap());
            }
            for case in list("seats") {
                let text = |name: &str| case[name].as_str().unwrap();
                let seats: Vec<&str> =
                    case["numbers"].as_array().unwrap().iter().map(|seat| seat.as_str().unwrap()).collect();
                assert_eq!(formatter.format_row(text("section"), text("row"), &seats), text(language));
            }
            let receipt = &translations::for_language(Some(language)).messages.receipt;
            let words = [
                ("discount", receipt.discount),
                ("fees", receipt.fees),
                ("including", receipt.included_tax),
                ("total", receipt.total),
                ("ticket.number", formatter.texts.ticket_number),
            ];
            for (key, word) in words {
                assert_eq!(word, cases["words"][key][language].as_str().unwrap());
            }
        }
    }

    #[test]
    fn short_dates_are_localized() {
        let dates = ["en", "de", "tr"].map(|language| {
            Formatter::for_language(Some(language)).format_short_date(1_792_895_400_000, "Europe/Vienna")
        });
        assert_eq!(dates, ["Sun 25 Oct 2026", "So., 25. Okt. 2026", "25 Eki 2026 Paz"]);
        assert_eq!(Formatter::format_clock(1_792_895_400_000, "Europe/Vienna"), "03:30");
    }

    #[test]
    fn dates_are_localized() {
        let at: ZonedDateTime = "2027-03-01T19:05[Europe/Berlin]".parse().unwrap();
        for (language, text) in [
            (None, "Monday, 1 March 2027, 19:05"),
            (Some("xx"), "Monday, 1 March 2027, 19:05"),
            (Some("de-AT"), "Montag, 1. März 2027, 19:05"),
            (Some("TR"), "1 Mart 2027 Pazartesi, 19:05"),
        ] {
            assert_eq!(Formatter::for_language(language).format_zoned(&at), text);
        }
    }

    #[test]
    fn ambiguous_times_show_their_offset() {
        let formatted = |ms, zone| Formatter::for_language(None).format_time_in_zone(ms, zone);
        assert_eq!(formatted(1_792_888_200_000, "Europe/Vienna"), "Sunday, 25 October 2026, 02:30 GMT+2");
        assert_eq!(formatted(1_792_891_800_000, "Europe/Vienna"), "Sunday, 25 October 2026, 02:30 GMT+1");
        assert_eq!(formatted(1_792_895_400_000, "Europe/Vienna"), "Sunday, 25 October 2026, 03:30");
        assert_eq!(formatted(1_792_895_400_000, "Factory"), "Sunday, 25 October 2026, 02:30 UTC");
    }

    #[test]
    fn percentages_read_as_on_the_pages() {
        let written = ["en", "de", "tr"].map(|language| Formatter::for_language(Some(language)).format_percent(810));
        assert_eq!(written, ["8.1%", "8,1\u{a0}%", "%8,1"]);
    }
}
