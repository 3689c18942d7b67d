//! `/api/v1/accounting-settings`: the time zone of months, the tax on gift vouchers, and the numbers for DATEV.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::SetAccounting;
use booking::finance::books::accounting::{AccountingSettings, Chart, DatevSettings};
use booking::ids::{OrganizationId, ShowtimeId};
use documents::accounting::datev;
use documents::time;
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = DatevChart)]
enum ChartJson {
    Skr03,
    Skr04,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = DatevSettings)]
struct DatevJson {
    chart: ChartJson,
    /// The tax adviser's number (Beraternummer).
    adviser: Option<u32>,
    /// The client number (Mandantennummer).
    client: Option<u32>,
    /// The month in which the financial year begins, from 1 to 12.
    first_month: u8,
    /// The digits in an account number, from 4 to 8.
    account_length: u8,
    /// The account numbers that differ from `standard_accounts`.
    accounts: BTreeMap<String, u32>,
    /// The chart's number for each account. Ignored in a request.
    #[serde(default)]
    standard_accounts: BTreeMap<String, u32>,
}

#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AccountingSettings)]
pub(crate) struct AccountingJson {
    /// The time zone in which months begin and end. By default that of the first showtime.
    time_zone: String,
    /// The rate in basis points at which new gift vouchers are taxed when sold; `null` to tax them when spent.
    gift_tax_rate: Option<u32>,
    datev: DatevJson,
}

impl AccountingJson {
    pub(crate) fn new(AccountingSettings { zone, gift_tax_rate, datev }: &AccountingSettings) -> Self {
        let datev = DatevJson {
            chart: if datev.chart == Chart::Skr03 { ChartJson::Skr03 } else { ChartJson::Skr04 },
            adviser: datev.adviser,
            client: datev.client,
            first_month: datev.first_month,
            account_length: datev.account_length,
            accounts: datev.accounts.iter().map(|(name, number)| (name.to_string(), *number)).collect(),
            standard_accounts: datev::standard_accounts(datev).map(|(name, number)| (name.into(), number)).collect(),
        };
        Self { time_zone: zone.to_string(), gift_tax_rate: *gift_tax_rate, datev }
    }

    fn into_settings(self) -> Result<AccountingSettings, Problem> {
        if time::real_time_zone(&self.time_zone).is_none() {
            return Err(Problem::malformed("body", "/time_zone", "expected a time zone such as Europe/Berlin"));
        }
        let DatevJson { chart, adviser, client, first_month, account_length, accounts, .. } = self.datev;
        if !accounts.keys().all(|name| datev::ACCOUNTS.iter().any(|(known, ..)| known == name)) {
            return Err(Problem::malformed("body", "/datev/accounts", "expected only names from `standard_accounts`"));
        }
        // Only a customer's account has one digit more than the others.
        let digits_max = |name: &str| u32::from(account_length) + u32::from(name == "receivables");
        if let Some((name, _)) =
            accounts.iter().find(|(name, number)| number.checked_ilog10() >= Some(digits_max(name)))
        {
            let detail = format!("the account {name} can have at most {} digits", digits_max(name));
            return Err(Kind::RuleViolated.detail(detail).with("pointer", format!("/datev/accounts/{name}")));
        }
        let chart = if matches!(chart, ChartJson::Skr03) { Chart::Skr03 } else { Chart::Skr04 };
        let accounts = accounts.into_iter().map(|(name, number)| (name.into(), number)).collect();
        let datev = DatevSettings { chart, adviser, client, first_month, account_length, accounts };
        Ok(AccountingSettings { zone: self.time_zone.into(), gift_tax_rate: self.gift_tax_rate, datev })
    }
}

/// An organization's settings, or the defaults if it has saved none.
pub(crate) fn settings_of(state: &State, organization: OrganizationId) -> AccountingSettings {
    if let Some(saved) = state.accounting_settings(organization) {
        return AccountingSettings::clone(saved);
    }
    let zone = zone_name(state, organization).unwrap_or("UTC").into();
    AccountingSettings { zone, gift_tax_rate: None, datev: DatevSettings::default() }
}

/// The name of an organization's time zone. `None` until it has a venue or has saved one.
pub(crate) fn zone_name(state: &State, organization: OrganizationId) -> Option<&str> {
    let saved = state.accounting_settings(organization).map(|saved| &*saved.zone);
    let closed = || Some(&*state.last_closed_month(organization)?.report.period.zone);
    let first =
        || Some(&*state.showtimes_by_start(Some(organization), (0, ShowtimeId(0)), u64::MAX).next()?.details.zone);
    let venue = || Some(&*state.venues().find(|venue| venue.organization == organization)?.details.zone);
    saved.or_else(closed).or_else(first).or_else(venue)
}

/// The name of the time zone that a query asks for, or else of the organization's.
pub(crate) fn zone_or_own(state: &State, organization: OrganizationId, asked: Option<&str>) -> String {
    asked.or_else(|| zone_name(state, organization)).unwrap_or("UTC").to_owned()
}

/// The time zone in which an organization counts days.
pub(crate) fn zone_of(state: &State, organization: OrganizationId) -> TimeZone {
    time::real_time_zone(&settings_of(state, organization).zone).unwrap_or(TimeZone::UTC)
}

#[utoipa::path(get, path = "/api/v1/accounting-settings", tag = "Desk and books", summary = "Get the accounting settings",
    responses((status = 200, description = "The settings", body = AccountingJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    state.ok(&AccountingJson::new(&settings_of(&state, organization)))
}

#[utoipa::path(put, path = "/api/v1/accounting-settings", tag = "Desk and books", summary = "Change the accounting settings",
    description = "Closed months keep their time zone, and existing gift vouchers keep their tax.",
    request_body = AccountingJson, responses((status = 200, description = "The settings", body = AccountingJson)))]
pub(crate) async fn set(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    let settings = request.json::<AccountingJson>()?.into_settings()?;
    let json = AccountingJson::new(&settings);
    app.commit(&request, organization, SetAccounting { organization, settings }).await?.ok(&json)
}
