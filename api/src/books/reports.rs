//! `GET /api/v1/reports` and `GET /api/v1/ledger`. They are added up on a thread of their own from a copy of the state,
//! so sales never wait for them.

use axum::extract::State as Shared;
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::books::report::{By, Figures, Key, Owed, Payments, Question};
use booking::ids::{EventId, OrganizationId, ShowtimeId};
use booking::money::Currency;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::period::{Period, ledger_at};
use super::tills::FlowJson;
use super::{names, tables};
use crate::app::App;
use crate::problem::Problem;
use crate::reading::{Consistency, Reading, fresh};
use crate::reply::Reply;
use crate::spreadsheet::{Format, Locale};
use crate::time::Time;

#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ReportBy)]
pub(super) enum ByJson {
    #[default]
    Event,
    Showtime,
    Day,
    Tier,
    TicketType,
    Tax,
    Method,
    Channel,
    Person,
    Voucher,
    Reason,
}

impl From<ByJson> for By {
    fn from(by: ByJson) -> Self {
        match by {
            ByJson::Event => Self::Event,
            ByJson::Showtime => Self::Showtime,
            ByJson::Day => Self::Day,
            ByJson::Tier => Self::Tier,
            ByJson::TicketType => Self::TicketType,
            ByJson::Tax => Self::Tax,
            ByJson::Method => Self::Method,
            ByJson::Channel => Self::Channel,
            ByJson::Person => Self::Person,
            ByJson::Voucher => Self::Voucher,
            ByJson::Reason => Self::Reason,
        }
    }
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Basis {
    #[default]
    Sold,
    Played,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct ReportQuery {
    by: Option<ByJson>,
    from: Option<String>,
    until: Option<String>,
    time_zone: Option<String>,
    basis: Option<Basis>,
    event: Option<EventId>,
    showtime: Option<ShowtimeId>,
    index: Option<u64>,
    format: Option<Format>,
    language: Option<String>,
    consistency: Option<Consistency>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Figures)]
pub(super) struct FiguresJson {
    pub(super) tickets: i64,
    /// Of `tickets`, those that cost nothing.
    pub(super) free: i64,
    /// Tickets refunded.
    pub(super) returned: i64,
    pub(super) sold: i64,
    pub(super) refunded: i64,
    /// `sold` less `refunded`. The rest is net of refunds too.
    pub(super) takings: i64,
    pub(super) online: i64,
    pub(super) fees: i64,
    pub(super) discounts: i64,
    pub(super) tax: i64,
    pub(super) net: i64,
}

impl From<Figures> for FiguresJson {
    fn from(figures: Figures) -> Self {
        let Figures { tickets, free, returned, sold, refunded, online, fees, discounts, tax } = figures;
        let takings = figures.takings();
        Self { tickets, free, returned, sold, refunded, takings, online, fees, discounts, tax, net: takings - tax }
    }
}

/// As it is now, whatever the report's index.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReportHouse)]
pub(super) struct HouseJson {
    pub(super) places: u32,
    pub(super) sold: u32,
    pub(super) admitted: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReportRow)]
pub(super) struct RowJson {
    /// An ID, a day, a name, a rate in basis points, a method (or `mixed`, `none`) or a channel; empty for none.
    key: String,
    pub(super) name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) starts_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) zone: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) house: Option<HouseJson>,
    pub(super) figures: FiguresJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Owed)]
struct OwedJson {
    refunds_due: i64,
    gift_vouchers: i64,
    unpaid_invoices: i64,
}

/// Received − paid out = takings + `rounding` + `refunds_due` + `gift_vouchers` − `unpaid_invoices`. The last three are
/// changes in the period; `owed` has them as balances at its end.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MoneyReport)]
struct PaymentsJson {
    methods: Vec<FlowJson>,
    rounding: i64,
    /// Cash put into tills, less cash taken out.
    movements: i64,
    /// Found when tills were closed.
    differences: i64,
    refunds_due: i64,
    gift_vouchers: i64,
    unpaid_invoices: i64,
    owed: OwedJson,
}

impl From<Payments> for PaymentsJson {
    fn from(Payments { flows, rounding, movements, differences, change, owed }: Payments) -> Self {
        let Owed { refunds: refunds_due, gifts: gift_vouchers, invoices: unpaid_invoices } = change;
        let owed = OwedJson { refunds_due: owed.refunds, gift_vouchers: owed.gifts, unpaid_invoices: owed.invoices };
        let methods = flows.iter().map(Into::into).collect();
        Self { methods, rounding, movements, differences, refunds_due, gift_vouchers, unpaid_invoices, owed }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReportSection)]
pub(super) struct SectionJson {
    #[schema(value_type = String)]
    pub(super) currency: Currency,
    pub(super) rows: Vec<RowJson>,
    pub(super) total: FiguresJson,
    /// Only in a report of all showtimes, by date of sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    money: Option<PaymentsJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Report)]
pub(super) struct ReportJson {
    pub(super) index: u64,
    pub(super) by: ByJson,
    time_zone: String,
    /// One for each currency.
    pub(super) sections: Vec<SectionJson>,
}

/// The rows of a section: showtimes by their start, days and rates in order, everything else by takings.
pub(super) fn rows(
    state: &State,
    rows: impl IntoIterator<Item = (Key, Figures)>,
    by: By,
    words: (Locale, &str),
) -> Vec<RowJson> {
    let row = |(of, figures): (Key, Figures)| {
        let (key, name) = names::row(state, &of, words);
        let showtime = if let Key::Showtime(id) = of { state.showtime(id) } else { None };
        let house = showtime.and_then(|showtime| {
            let (places, attendance) = (state.inventory(showtime.id)?.total().total(), state.attendance(showtime.id));
            Some(HouseJson { places, sold: attendance.tickets, admitted: attendance.came })
        });
        RowJson {
            key: if by == By::Method && key.is_empty() { "none".to_owned() } else { key },
            name,
            starts_at: showtime.map(|showtime| Time(showtime.details.starts_at_ms)),
            zone: showtime.map(|showtime| showtime.details.zone.to_string()),
            house,
            figures: figures.into(),
        }
    };
    let mut rows: Vec<RowJson> = rows.into_iter().map(row).collect();
    if by == By::Showtime {
        rows.sort_by_key(|row| row.starts_at.map(|at| at.0));
    } else if by != By::Day && by != By::Tax {
        rows.sort_by_key(|row| -row.figures.takings);
    }
    rows
}

impl ReportQuery {
    fn period(&self) -> Result<Period, Problem> {
        Period::of(self.from.as_deref(), self.until.as_deref(), self.time_zone.as_deref())
    }

    fn report(
        &self,
        state: &State,
        (organization, index): (OrganizationId, u64),
        period: &Period,
        locale: Locale,
    ) -> ReportJson {
        let (by, is_played) = (self.by.unwrap_or_default(), self.basis == Some(Basis::Played));
        let counts = |id| {
            state.showtime(id).is_some_and(|showtime| {
                self.showtime.is_none_or(|wanted| wanted == id)
                    && self.event.is_none_or(|wanted| wanted == showtime.event)
                    && (!is_played || period.time_ms.contains(&showtime.details.starts_at_ms))
            })
        };
        let is_narrowed = is_played || self.event.is_some() || self.showtime.is_some();
        let question = Question {
            organization,
            index,
            time_ms: if is_played { 0..u64::MAX } else { period.time_ms.clone() },
            by: by.into(),
            showtimes: is_narrowed.then_some(&counts),
            day_of: &|at_ms| period.day_of(at_ms),
        };
        let sections = state.report(&question).into_iter().map(|(currency, section)| SectionJson {
            currency,
            rows: rows(state, section.rows, by.into(), (locale, &period.zone_name)),
            total: section.total.into(),
            money: section.payments.map(Into::into),
        });
        ReportJson { index, by, time_zone: period.zone_name.clone(), sections: sections.collect() }
    }
}

#[utoipa::path(get, path = "/api/v1/reports", tag = "Desk and books", summary = "Get a report of sales and refunds",
    description = "Sums of the ledger. Ask again with the `index` of a report to get the same amounts, on any node.",
    params(("by" = Option<ByJson>, Query, description = "What to group by"),
        ("from" = Option<String>, Query, format = Date, description = "First day"),
        ("until" = Option<String>, Query, format = Date, description = "Last day"),
        ("time_zone" = Option<String>, Query, description = "IANA name; UTC by default"),
        ("basis" = Option<String>, Query, description = "The days on which tickets were `sold` (the default), or shows `played`"),
        ("event" = Option<String>, Query, description = "Only for this event"),
        ("showtime" = Option<String>, Query, description = "Only for this showtime"),
        ("index" = Option<u64>, Query, description = "As it was at this log index"),
        ("format" = Option<String>, Query, description = "`json`, `csv` or `xlsx`"),
        ("language" = Option<String>, Query, description = "`en`, `de`, `fr` or `tr`")),
    responses((status = 200, description = "The report", content((ReportJson = "application/json"), (String = "text/csv"),
        (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")))))]
pub(crate) async fn read(Shared(app): Shared<App>, reading: Reading) -> Result<Response, Problem> {
    let (organization, query) = (reading.caller.authorized()?.organization, reading.query::<ReportQuery>()?);
    let (period, locale) = (query.period()?, Locale::asked(query.language.as_deref())?);
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (state, index) = ledger_at(&app, query.index)?;
    let write = move || {
        let report = query.report(&state, (organization, index), &period, locale);
        match query.format.unwrap_or(Format::Json) {
            Format::Json => Reply::ok(&report).map(IntoResponse::into_response),
            format @ (Format::Csv | Format::Xlsx) => {
                tables::report(&report, locale).file(&format!("report-{index}"), format)
            }
        }
    };
    app.reporters.read(write).await?
}

#[utoipa::path(get, path = "/api/v1/ledger", tag = "Desk and books", summary = "Export the journal",
    description = "Every posting as debit and credit lines, for an accountant: up to 250,000 lines.",
    params(("from" = Option<String>, Query, format = Date, description = "First day"),
        ("until" = Option<String>, Query, format = Date, description = "Last day"),
        ("time_zone" = Option<String>, Query, description = "IANA name; UTC by default"),
        ("index" = Option<u64>, Query, description = "As it was at this log index"),
        ("format" = Option<String>, Query, description = "`csv` or `xlsx`"),
        ("language" = Option<String>, Query, description = "`en`, `de`, `fr` or `tr`")),
    responses((status = 200, description = "The file", content((String = "text/csv"),
        (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")))))]
pub(crate) async fn journal(Shared(app): Shared<App>, reading: Reading) -> Result<Response, Problem> {
    let (organization, query) = (reading.caller.authorized()?.organization, reading.query::<ReportQuery>()?);
    let format = query.format.unwrap_or(Format::Csv);
    if query.by.is_some() || query.basis.is_some() || query.event.is_some() || query.showtime.is_some() {
        return Err(Problem::malformed("query", "", "the journal can be narrowed by date only"));
    }
    if format == Format::Json {
        return Err(Problem::malformed("query", "format", "expected csv or xlsx"));
    }
    let (period, locale) = (query.period()?, Locale::asked(query.language.as_deref())?);
    fresh(&app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (state, index) = ledger_at(&app, query.index)?;
    let write = move || {
        tables::journal(&state, (organization, index), &period, locale)?.file(&format!("journal-{index}"), format)
    };
    app.reporters.read(write).await?
}
