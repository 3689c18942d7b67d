//! `GET /api/v1/reports` and `GET /api/v1/ledger`. Reports are calculated on the blocking pool from a copy of the
//! state, so they never delay sales.

use axum::extract::State as AxumState;
use axum::response::{IntoResponse, Response};
use booking::State;
use booking::finance::books::report::{Balances, Figures, GroupBy, Payments, ReportSpec, RowKey};
use booking::finance::money::Currency;
use booking::ids::{EventId, OrganizationId, ShowtimeId};
use documents::labels;
use documents::spreadsheet::Locale;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::accounting::zone_or_own;
use super::period::{Period, ledger_at};
use super::tables::{self, JournalExport};
use super::tills::FlowJson;
use crate::app::App;
use crate::finance::spreadsheet::{Format, attachment, download, locale_in_query};
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::json::time::Time;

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
    Campaign,
}

impl From<ByJson> for GroupBy {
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
            ByJson::Campaign => Self::Campaign,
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

#[derive(Debug, Clone, Copy, Default, Serialize, ToSchema)]
#[schema(as = Figures)]
pub(super) struct FiguresJson {
    pub(super) tickets: i64,
    /// How many of `tickets` cost nothing.
    pub(super) free: i64,
    /// Tickets refunded.
    pub(super) returned: i64,
    pub(super) sold: i64,
    pub(super) refunded: i64,
    /// The new tickets of exchanges. They are not in `tickets`, and the old ones are not in `returned`.
    pub(super) exchanged_in: i64,
    pub(super) exchanged_out: i64,
    /// The new tickets and the fees of exchanges, minus their old tickets.
    pub(super) exchanged: i64,
    /// The rests of invoices that were given up.
    pub(super) written_off: i64,
    /// `sold` + `exchanged` − `refunded` − `written_off`. All four count in `online`, `fees`, `tax` and `net` too.
    pub(super) takings: i64,
    pub(super) online: i64,
    /// The part of `takings` that was imported from another system, which has reported its VAT.
    pub(super) imported: i64,
    pub(super) fees: i64,
    pub(super) discounts: i64,
    /// VAT.
    pub(super) tax: i64,
    /// Taxes other than VAT.
    pub(super) levies: i64,
    /// `takings` − `imported` + `taxed_gift_vouchers` − `tax` − `levies`.
    pub(super) net: i64,
    /// Gift vouchers that are taxed when sold: those sold minus those spent. `tax` and `net` include them. They belong
    /// to no showtime, so a report of some showtimes has none.
    pub(super) taxed_gift_vouchers: i64,
    /// The extras in `takings`; absent if 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) extras: Option<i64>,
    /// The memberships in `takings`; absent if 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) memberships: Option<i64>,
    /// Less those refunded or charged back; absent if 0. They are in no other figure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) donations: Option<i64>,
}

impl From<Figures> for FiguresJson {
    fn from(figures: Figures) -> Self {
        let unless_zero = |amount| (amount != 0).then_some(amount);
        Self {
            tickets: figures.tickets,
            free: figures.free,
            returned: figures.returned,
            sold: figures.sold,
            refunded: figures.refunded,
            exchanged_in: figures.exchanged_in,
            exchanged_out: figures.exchanged_out,
            exchanged: figures.exchanged,
            written_off: figures.written_off,
            takings: figures.takings(),
            online: figures.online,
            imported: figures.imported,
            fees: figures.fees,
            discounts: figures.discounts,
            tax: figures.tax,
            levies: figures.levies,
            net: figures.net(),
            taxed_gift_vouchers: figures.gifts,
            extras: unless_zero(figures.extras),
            memberships: unless_zero(figures.memberships),
            donations: unless_zero(figures.donations),
        }
    }
}

/// The showtime's current capacity and attendance, regardless of the report's index.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReportHouse)]
pub(super) struct OccupancyJson {
    pub(super) places: u32,
    pub(super) sold: u32,
    pub(super) admitted: u32,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReportRow)]
pub(super) struct RowJson {
    /// What the row is for, depending on `by`: an ID, a day, a name, a rate in basis points, a method (or `mixed`,
    /// `none`) or a channel. Empty for the row of sales without such a value.
    pub(super) key: String,
    pub(super) name: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) starts_at: Option<Time>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) zone: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) house: Option<OccupancyJson>,
    pub(super) figures: FiguresJson,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Owed)]
struct OwedJson {
    refunds_due: i64,
    gift_vouchers: i64,
    unpaid_invoices: i64,
}

/// Money received and paid out. Received − paid out + `chargebacks` = takings − imported + donations − `losses` +
/// `rounding` + `refunds_due` + `gift_vouchers` − `unpaid_invoices`. The last three are changes during the period;
/// `owed` has their balances at the end of the period.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MoneyReport)]
struct PaymentsJson {
    methods: Vec<FlowJson>,
    rounding: i64,
    /// Cash put into tills, minus cash taken out.
    movements: i64,
    /// Cash differences found when tills were closed.
    differences: i64,
    /// Cash taken from the safe as floats, minus cash returned to it.
    floats: i64,
    /// What card terminals took more than their tills recorded.
    card_differences: i64,
    /// Payments that banks took back in disputes. Negative.
    chargebacks: i64,
    /// The part of the chargebacks that was no donation, less what was set off against them or repaid.
    losses: i64,
    /// Negative.
    provider_fees: i64,
    /// Sent by the payment provider to the bank account. Negative.
    provider_payouts: i64,
    refunds_due: i64,
    gift_vouchers: i64,
    unpaid_invoices: i64,
    owed: OwedJson,
}

impl From<Payments> for PaymentsJson {
    fn from(payments: Payments) -> Self {
        let Payments { flows, rounding, movements, differences, change, owed, .. } = payments;
        let Payments { floats, card_differences, chargebacks, provider_fees, provider_payouts, .. } = payments;
        let Balances { refunds: refunds_due, gifts: gift_vouchers, invoices: unpaid_invoices } = change;
        let owed = OwedJson { refunds_due: owed.refunds, gift_vouchers: owed.gifts, unpaid_invoices: owed.invoices };
        let methods = flows.iter().map(Into::into).collect();
        Self {
            methods,
            rounding,
            movements,
            differences,
            floats,
            card_differences,
            chargebacks,
            losses: payments.losses,
            provider_fees,
            provider_payouts,
            refunds_due,
            gift_vouchers,
            unpaid_invoices,
            owed,
        }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = ReportSection)]
pub(super) struct SectionJson {
    #[schema(value_type = String)]
    pub(super) currency: Currency,
    pub(super) rows: Vec<RowJson>,
    pub(super) total: FiguresJson,
    /// Present only if the report covers all showtimes and its `basis` is `sold`.
    #[serde(skip_serializing_if = "Option::is_none")]
    money: Option<PaymentsJson>,
    /// The same as `money`, for spreadsheets.
    #[serde(skip)]
    pub(super) payments: Option<Payments>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Report)]
pub(super) struct ReportJson {
    pub(super) index: u64,
    pub(super) by: ByJson,
    pub(super) time_zone: String,
    /// One for each currency.
    pub(super) sections: Vec<SectionJson>,
}

/// The sorted rows of a section: showtimes by start time, days and tax rates in ascending order, everything else by
/// takings.
fn sorted_rows(
    state: &State,
    rows: impl IntoIterator<Item = (RowKey, Figures)>,
    by: GroupBy,
    locale: Locale,
    zone: &str,
) -> Vec<RowJson> {
    let row = |(row_key, figures): (RowKey, Figures)| {
        let (key, name) = labels::row_names(state, by, &row_key, locale, zone);
        let showtime = if let RowKey::Showtime(id) = row_key { state.showtime(id) } else { None };
        let occupancy = showtime.and_then(|showtime| {
            let (places, attendance) = (state.inventory(showtime.id)?.total().total(), state.attendance(showtime.id));
            Some(OccupancyJson { places, sold: attendance.tickets, admitted: attendance.attended })
        });
        RowJson {
            key: if by == GroupBy::Method && key.is_empty() { "none".to_owned() } else { key },
            name,
            starts_at: showtime.map(|showtime| Time(showtime.details.starts_at_ms)),
            zone: showtime.map(|showtime| showtime.details.zone.to_string()),
            house: occupancy,
            figures: figures.into(),
        }
    };
    let mut rows: Vec<RowJson> = rows.into_iter().map(row).collect();
    if by == GroupBy::Showtime {
        rows.sort_by_key(|row| row.starts_at.map(|at| at.0));
    } else if by != GroupBy::Day && by != GroupBy::Tax {
        rows.sort_by_key(|row| -row.figures.takings);
    }
    rows
}

impl ReportQuery {
    fn period(&self, state: &State, organization: OrganizationId) -> Result<Period, Problem> {
        let zone = zone_or_own(state, organization, self.time_zone.as_deref());
        Period::parse(self.from.as_deref(), self.until.as_deref(), &zone)
    }

    /// A name such as `report-2026-12-01-to-2026-12-31-824`. The days must have been validated.
    fn file_name(&self, kind: &str, index: u64) -> String {
        let days = match self.days() {
            [Some(from), Some(until)] => format!("-{from}-to-{until}"),
            [Some(from), None] => format!("-from-{from}"),
            [None, Some(until)] => format!("-to-{until}"),
            [None, None] => String::new(),
        };
        format!("{kind}{days}-{index}")
    }

    fn days(&self) -> [Option<Date>; 2] {
        [&self.from, &self.until].map(|day| day.as_deref()?.parse().ok())
    }

    fn report(
        &self,
        state: &State,
        organization: OrganizationId,
        index: u64,
        period: &Period,
        locale: Locale,
    ) -> ReportJson {
        let (by, is_played) = (self.by.unwrap_or_default(), self.basis == Some(Basis::Played));
        let is_included = |id| {
            state.showtime(id).is_some_and(|showtime| {
                self.showtime.is_none_or(|wanted| wanted == id)
                    && self.event.is_none_or(|wanted| wanted == showtime.event)
                    && (!is_played || period.time_ms.contains(&showtime.details.starts_at_ms))
            })
        };
        let is_filtered = is_played || self.event.is_some() || self.showtime.is_some();
        let report_query = ReportSpec {
            organization,
            index,
            time_ms: if is_played { 0..u64::MAX } else { period.time_ms.clone() },
            group_by: by.into(),
            showtimes: is_filtered.then_some(&is_included),
            start_of_day: &|at_ms| period.day_start_ms(at_ms),
        };
        let sections = state.report(&report_query).into_iter().map(|(currency, section)| SectionJson {
            currency,
            rows: sorted_rows(state, section.rows, by.into(), locale, &period.zone_name),
            total: section.total.into(),
            money: section.payments.clone().map(Into::into),
            payments: section.payments,
        });
        ReportJson { index, by, time_zone: period.zone_name.clone(), sections: sections.collect() }
    }
}

#[utoipa::path(get, path = "/api/v1/reports", tag = "Desk and books", summary = "Get a report of sales and refunds",
    description = "Sums of the ledger. Ask again with the `index` of a report to get the same amounts, on any node.",
    params(("by" = Option<ByJson>, Query, description = "What to group by. With `method`, an order is divided among its ways to pay"),
        ("from" = Option<String>, Query, format = Date, description = "First day"),
        ("until" = Option<String>, Query, format = Date, description = "Last day"),
        ("time_zone" = Option<String>, Query, description = "IANA name; by default the house's"),
        ("basis" = Option<String>, Query, description = "The days on which tickets were `sold` (the default), or shows `played`"),
        ("event" = Option<String>, Query, description = "Only for this event"),
        ("showtime" = Option<String>, Query, description = "Only for this showtime"),
        ("index" = Option<u64>, Query, description = "As it was at this log index"),
        ("format" = Option<String>, Query, description = "`json`, `csv` or `xlsx`"),
        ("language" = Option<String>, Query, description = "`en`, `de`, `fr` or `tr`")),
    responses((status = 200, description = "The report", content((ReportJson = "application/json"), (String = "text/csv"),
        (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")))))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<Response, Problem> {
    let (organization, query) = (request.caller.authorized()?.organization, request.query::<ReportQuery>()?);
    let locale = locale_in_query(query.language.as_deref())?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (state, index) = ledger_at(&app, query.index)?;
    let period = query.period(&state, organization)?;
    let write = move || {
        let report = query.report(&state, organization, index, &period, locale);
        match query.format.unwrap_or(Format::Json) {
            Format::Json => ApiResponse::ok(&report).map(IntoResponse::into_response),
            format @ (Format::Csv | Format::Xlsx) => {
                download(&tables::report(&report, query.days(), locale), &query.file_name("report", index), format)
            }
        }
    };
    app.finance.report_pool.run(write).await?
}

#[utoipa::path(get, path = "/api/v1/ledger", tag = "Desk and books", summary = "Export the journal",
    description = "Every posting as debit and credit lines, for an accountant. CSV is streamed and has no limit; Excel has up to 250,000 lines.",
    params(("from" = Option<String>, Query, format = Date, description = "First day"),
        ("until" = Option<String>, Query, format = Date, description = "Last day"),
        ("time_zone" = Option<String>, Query, description = "IANA name; by default the house's"),
        ("index" = Option<u64>, Query, description = "As it was at this log index"),
        ("format" = Option<String>, Query, description = "`csv` or `xlsx`"),
        ("language" = Option<String>, Query, description = "`en`, `de`, `fr` or `tr`")),
    responses((status = 200, description = "The file", content((String = "text/csv"),
        (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")))))]
pub(crate) async fn journal(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<Response, Problem> {
    let (organization, query) = (request.caller.authorized()?.organization, request.query::<ReportQuery>()?);
    let format = query.format.unwrap_or(Format::Csv);
    if query.by.is_some() || query.basis.is_some() || query.event.is_some() || query.showtime.is_some() {
        return Err(Problem::malformed("query", "", "the journal can be narrowed by date only"));
    }
    if format == Format::Json {
        return Err(Problem::malformed("query", "format", "expected csv or xlsx"));
    }
    let locale = locale_in_query(query.language.as_deref())?;
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    let (state, index) = ledger_at(&app, query.index)?;
    let period = query.period(&state, organization)?;
    let name = query.file_name("journal", index);
    let export = JournalExport { state, organization, index, period, locale };
    if format == Format::Csv {
        return Ok(export.stream(&name));
    }
    app.finance.report_pool.run(move || Ok(attachment(export.excel()?, &name, format))).await?
}
