//! Customers as a spreadsheet. It leaves out notes and access needs, because it is meant for mailing lists.

use std::collections::HashSet;

use axum::extract::{RawQuery, State as AxumState};
use axum::http::request::Parts;
use axum::response::Response;
use booking::State;
use booking::command::ReportExport;
use booking::customers::consent::{Channel, ConsentState};
use booking::customers::{Customer, CustomerDetails, CustomerProfile, phone_numbers};
use booking::finance::money::Money;
use booking::ids::{CustomerId, FundId};
use documents::excel::ExcelWriter;
use documents::spreadsheet::{Cell, Locale, Table};
use documents::time::format_wall_time;
use serde::Deserialize;

use super::activity::{attended, sums};
use super::filter::Filter;
use super::list::select;
use crate::app::App;
use crate::finance::spreadsheet::{Format, attachment, locale_in_query};
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::{Consistency, ReadRequest};
use crate::identity::accounts::confirmation;
use crate::identity::audit;
use crate::json::money::MoneyJson;

/// All the rows of a sheet but that of the headings.
const EXCEL_ROWS_MAX: usize = 1_048_575;

#[derive(Debug, Deserialize)]
struct ExportQuery {
    language: Option<String>,
    format: Option<Format>,
    consistency: Option<Consistency>,
}

fn row(state: &State, customer: &Customer, locale: Locale, now_ms: u64) -> Vec<Cell> {
    let texts = &locale.texts.customers;
    let CustomerDetails { name, is_institution: _, emails, phone, profile } = &customer.details;
    // This list goes to mailing houses, so it has neither access needs nor notes.
    let CustomerProfile { postal_address, access_needs: _, tags, notes: _, number, salutation, title, household: _ } =
        &**profile;
    let (visits, last) = attended(&state.visit_outlines(customer.id, now_ms));
    let (email, others) = emails.split_at(emails.len().min(1));
    let known = [
        customer.id.to_string(),
        name.to_string(),
        email.concat(),
        others.join(", "),
        phone.to_string(),
        postal_address.to_string(),
        tags.join(", "),
    ];
    let last = last
        .map_or(Cell::Empty, |last| Cell::DateTime(format_wall_time(last.details.starts_at_ms, &last.details.zone)));
    let consents = Channel::ALL.map(|channel| match state.consent(customer.id, channel).map(|consent| consent.state) {
        Some(ConsentState::Granted) => Cell::Text(texts.yes.to_owned()),
        Some(ConsentState::Refused) => Cell::Text(texts.no.to_owned()),
        Some(ConsentState::Unconfirmed) | None => Cell::Empty,
    });
    let visits = Cell::Count(visits.try_into().unwrap_or(i64::MAX));
    let more = [number, salutation, title].map(|text| Cell::Text(text.as_deref().unwrap_or_default().to_owned()));
    known.into_iter().map(Cell::Text).chain([visits, last]).chain(consents).chain(more).collect()
}

/// What a customer has given to a fund. Several currencies are written out.
fn donated(state: &State, customer: CustomerId, fund: FundId, locale: Locale) -> Cell {
    let gifts = state.orders_of_customer(customer).flat_map(|order| {
        let own = state.donated(order).into_iter().filter(move |(to, _)| *to == fund);
        own.map(|(_, amount)| MoneyJson::new(amount, order.total.currency))
    });
    let text = |one: &MoneyJson| format!("{} {}", locale.amount(one.amount, one.currency), one.currency);
    match &sums(gifts)[..] {
        [one] => Cell::Money(Money { amount: one.amount, currency: one.currency }),
        all => Cell::Text(all.iter().map(text).collect::<Vec<_>>().join(" + ")),
    }
}

/// What a mailing reaches only once: an address that a household may share.
fn shared_address(customer: &Customer, channel: Channel) -> Option<(CustomerId, String)> {
    let (household, details) = (customer.household()?, &customer.details);
    let address = match channel {
        Channel::Email => details.emails.first()?.to_ascii_lowercase(),
        Channel::Post => details.profile.postal_address.to_lowercase().replace(|c: char| !c.is_alphanumeric(), ""),
        Channel::Phone | Channel::Sms => phone_numbers(&details.phone).into_iter().next()?,
    };
    (!address.is_empty()).then_some((household, address))
}

fn excel(columns: &[&str], mut rows: impl Iterator<Item = Vec<Cell>>) -> Result<Vec<u8>, Problem> {
    let mut excel = ExcelWriter::with_temporary_file(columns)?;
    rows.by_ref().take(EXCEL_ROWS_MAX).try_for_each(|row| excel.add_rows(&[row]))?;
    if rows.next().is_some() {
        let detail = format!("an Excel file can have {EXCEL_ROWS_MAX} customers: export them as CSV, or use a filter");
        return Err(Kind::RuleViolated.detail(detail));
    }
    Ok(excel.finish()?)
}

#[utoipa::path(get, path = "/api/v1/customer-export", tag = "Customers", summary = "Download customers as a spreadsheet",
    description = "Recorded in the audit log. A browser has to confirm the password first. With `consent`, an address \
        that a household shares is listed once.",
    params(Filter, ("format" = Option<String>, Query, description = "`csv` (the default) or `xlsx`"),
        ("language" = Option<String>, Query, description = "Language of the headings")),
    responses((status = 200, description = "One row for each customer", content((String = "text/csv"),
        (String = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")))))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    RawQuery(text): RawQuery,
    parts: Parts,
    request: ReadRequest,
) -> Result<Response, Problem> {
    let organization = request.caller.authorized()?.organization;
    let filter = Filter::parse(&text.unwrap_or_default(), &["language", "format", "consistency"])?;
    let query: ExportQuery = request.query()?;
    let (locale, now_ms) = (locale_in_query(query.language.as_deref())?, app.now_ms());
    if query.format == Some(Format::Json) {
        return Err(Problem::malformed("query", "format", "expected csv or xlsx"));
    }
    let t = &locale.texts.customers;
    let mut columns =
        vec![t.id, t.name, t.email, t.other_emails, t.phone, t.postal_address, t.tags, t.visits, t.last_visit];
    columns.extend([
        t.marketing_email,
        t.marketing_post,
        t.marketing_phone,
        t.marketing_sms,
        t.number,
        t.salutation,
        t.title,
    ]);
    let donated_to = filter.fund;
    columns.extend(donated_to.map(|_| t.donated));
    app.must_have_memory()?;
    confirmation::require(&app, &request.caller, &request.headers)?;
    let consistency = query.consistency.unwrap_or(Consistency::Linearizable);
    app.read(consistency).await?;
    let (channel, mut reached) = (filter.consent.map(Channel::from), HashSet::new());
    let written = select(&app, organization, filter, None, move |state, found| {
        let mut count = 0;
        let found =
            found.filter(|one| channel.and_then(|by| shared_address(one, by)).is_none_or(|to| reached.insert(to)));
        let rows = found.inspect(|_| count += 1).map(|customer| {
            let mut cells = row(state, customer, locale, now_ms);
            cells.extend(donated_to.map(|fund| donated(state, customer.id, fund, locale)));
            cells
        });
        let format = query.format.unwrap_or(Format::Csv);
        let bytes = if format == Format::Xlsx {
            excel(&columns, rows)?
        } else {
            let mut text = Table { locale, columns, rows: Vec::new() }.csv();
            text.extend(rows.map(|row| locale.csv_row(&row)));
            text.into_bytes()
        };
        Ok::<_, Problem>((attachment(bytes, "customers", format), count))
    });
    let (response, customers) = written.await??;
    let export = ReportExport { organization, is_whole: false, customers };
    if let Err(problem) = audit::record_export(&app, &request.caller, &parts, export).await {
        // A local read must work without a majority.
        if consistency == Consistency::Linearizable {
            return Err(problem);
        }
        tracing::warn!(%organization, customers, "customers were exported without an entry in the audit log");
    }
    Ok(response)
}
