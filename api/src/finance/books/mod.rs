//! Routes for the box office and accounting. The rules and the sums are in `booking`; selling is in `orders`.
//!
//! - `tenders`: payment methods as JSON, and each currency's cash rounding
//! - `settlement`: refunds to pay out, and orders on invoice
//! - `corrections`: reversing what staff recorded by hand, and changing its payment method
//! - `tills`: tills and their closings
//! - `till_postings`, `receipts`: a till's sales one by one; receipts to print
//! - `desk_settings`: taking payments at another cash register
//! - `invoices`: invoices and credit notes, as JSON and as PDF
//! - `period`: the days and the log index that a report covers
//! - `reports`, `tables`: reports and the journal, as JSON and as spreadsheets
//! - `accounting`, `months`, `month_json`: the accountant's settings; showing, closing and downloading a month
//! - `schedule`: reports by e-mail

pub(crate) mod accounting;
pub(crate) mod corrections;
pub(crate) mod desk_settings;
pub(crate) mod invoices;
pub(crate) mod month_json;
pub(crate) mod months;
pub(crate) mod period;
pub(crate) mod receipts;
pub(crate) mod reports;
pub(crate) mod schedule;
pub(crate) mod settlement;
mod tables;
pub(crate) mod tenders;
pub(crate) mod till_postings;
pub(crate) mod tills;

use booking::ids::OrganizationId;
use serde::de::DeserializeOwned;

use crate::app::App;
use crate::http::pagination::ListQuery;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, ReadRequest};

/// Authorises a read, waits until the state is up to date, and returns the caller's organization.
pub(crate) async fn authorize_read(app: &App, request: &ReadRequest) -> Result<OrganizationId, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.read(request.consistency(Consistency::Linearizable)?).await?;
    Ok(organization)
}

/// Like `authorize_read`, for a list with the filters `F`.
pub(crate) async fn authorize_list<F: DeserializeOwned>(
    app: &App,
    request: &ReadRequest,
) -> Result<(OrganizationId, ListQuery, F), Problem> {
    let (organization, (query, filter)) = (request.caller.authorized()?.organization, request.list()?);
    app.read(query.consistency.unwrap_or(Consistency::Linearizable)).await?;
    Ok((organization, query, filter))
}
