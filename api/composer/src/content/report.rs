//! The scheduled e-mail to staff with a day's or a week's takings.

use std::cmp::Reverse;

use booking::State;
use booking::finance::books::report::{Figures, GroupBy, ReportSpec};
use booking::finance::books::schedule::ScheduledReport;
use booking::finance::money::Currency;
use documents::spreadsheet::Locale;
use documents::{labels, time};
use jiff::ToSpan as _;

use super::{Card, EmailContent};
use crate::Composer;

/// The most rows per table. Those with the highest takings are shown, and the rest become an ellipsis.
const ROWS_MAX: usize = 20;

pub(super) fn content(composer: &Composer, state: &State, report: &ScheduledReport) -> Option<EmailContent> {
    let &ScheduledReport { organization, index, due_ms, days, ref zone, ref language } = report;
    let locale = Locale::for_language(Some(language));
    let texts = locale.labels();
    let time_zone = time::real_time_zone(zone)?;
    let today = time::date_of(due_ms, &time_zone);
    let (from, until) = (today.checked_sub(i64::from(days).days()).ok()?, today.yesterday().ok()?);
    let time_ms = time::day_start_ms(from, &time_zone)..time::day_start_ms(today, &time_zone);
    let mut cards = Vec::new();
    for group_by in [GroupBy::Event, GroupBy::Method] {
        let spec = ReportSpec {
            organization,
            index,
            time_ms: time_ms.clone(),
            group_by,
            showtimes: None,
            start_of_day: &|at_ms| at_ms,
        };
        for (currency, section) in state.report(&spec).into_iter().filter(|(_, section)| !section.rows.is_empty()) {
            let mut rows: Vec<_> = section.rows.into_iter().collect();
            rows.sort_by_key(|(_, figures)| Reverse(figures.takings()));
            let lines = rows.iter().take(ROWS_MAX).map(|(key, figures)| {
                let (_, name) = labels::row_names(state, group_by, key, locale, zone);
                line(locale, &name, figures, currency)
            });
            let more = (rows.len() > ROWS_MAX).then(|| "…".to_owned());
            let total = line(locale, texts.total, &section.total, currency);
            cards.push(Card {
                title: labels::grouping_label(group_by, locale).to_owned(),
                lines: lines.chain(more).chain([total]).collect(),
                ..Card::default()
            });
        }
    }
    let period = if from == until { from.to_string() } else { format!("{from} – {until}") };
    let query = [
        ("from", from.to_string()),
        ("until", until.to_string()),
        ("time_zone", zone.to_string()),
        ("index", index.to_string()),
    ];
    let link = format!("{}/admin/reports?{}", composer.base_url, serde_urlencoded::to_string(query).ok()?);
    Some(EmailContent {
        language: translations::for_language(Some(language)).messages.language,
        from: state.organization(organization)?.name.to_string(),
        subject: format!("{}: {period}", texts.takings),
        before: cards.is_empty().then(|| texts.no_sales.to_owned()).into_iter().collect(),
        cards,
        link: Some((texts.open_report, link)),
        after: vec![format!("{} {index}", texts.log_index)],
        ..EmailContent::default()
    })
}

fn line(locale: Locale, name: &str, figures: &Figures, currency: Currency) -> String {
    let (takings, tickets) = (
        locale.amount(figures.takings(), currency),
        figures.tickets - figures.returned + figures.exchanged_in - figures.exchanged_out,
    );
    format!("{name}: {currency} {takings} ({}: {tickets})", locale.labels().tickets)
}
