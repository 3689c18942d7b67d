//! The desk and the books. Deliberately not here: the rules and the sums (`booking::books`), and selling (`orders`).
//!
//! | file | what |
//! |---|---|
//! | `tenders` | ways to pay as JSON, and each currency's cash rounding |
//! | `settling` | refunds to pay out, and orders on invoice |
//! | `tills` | tills and their closings |
//! | `gifts` `shop` | gift vouchers at the desk; online |
//! | `invoices` `invoice_pdf` | invoices and credit notes; the same on paper |
//! | `period` `reports` `tables` | what a report covers; reports; reports and the journal as spreadsheets |
//! | `schedule` | reports by e-mail |
//! | `names` | what rows and columns are called, in each language |

pub(crate) mod gifts;
pub(crate) mod invoice_pdf;
pub(crate) mod invoices;
pub(crate) mod names;
pub(crate) mod period;
pub(crate) mod reports;
pub(crate) mod schedule;
pub(crate) mod settling;
pub(crate) mod shop;
mod tables;
pub(crate) mod tenders;
pub(crate) mod tills;

use booking::ids::OrganizationId;

use crate::app::App;
use crate::lists::ListQuery;
use crate::problem::Problem;
use crate::reading::{Consistency, Reading, fresh};

/// The caller's organization, once the state is fresh.
pub(crate) async fn fresh_reader(app: &App, reading: &Reading) -> Result<OrganizationId, Problem> {
    let organization = reading.caller.authorized()?.organization;
    reading.fresh(app, Consistency::Linearizable).await?;
    Ok(organization)
}

/// The same for a list with these filters, once the state is fresh enough for it.
pub(crate) async fn lister(
    app: &App,
    reading: &Reading,
    filters: &[&str],
) -> Result<(OrganizationId, ListQuery), Problem> {
    let (organization, query) = (reading.caller.authorized()?.organization, reading.query::<ListQuery>()?);
    query.only(filters)?;
    fresh(app, query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    Ok((organization, query))
}
