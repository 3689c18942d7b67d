//! Imports customers. The staff pages read the CSV or Excel file, and send its rows as JSON.

use std::collections::BTreeMap;

use axum::extract::State as AxumState;
use booking::command::ImportCustomers;
use booking::customers::consent::{Channel, ConsentState, Source};
use booking::customers::importing::{ImportedCustomer, RowOutcome};
use booking::customers::{CustomerDetails, importing};
use booking::finance::gift_vouchers::importing::GiftOutcome;
use booking::ids::CustomerId;
use booking::{Added, State, limits};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::consents::{AnswerBody, ChannelJson};
use super::view::DetailsJson;
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::response::ApiResponse;
use crate::http::rows::{self, ROWS_MAX};
use crate::http::write_request::LargeWriteRequest;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ImportedCustomer)]
struct RowBody {
    details: DetailsJson,
    /// A consent does not lift a refusal that is known here.
    #[serde(default, deserialize_with = "rows::inner")]
    consents: Vec<AnswerBody>,
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = CustomerImport)]
pub(super) struct ImportBody {
    /// Up to 500, or 20,000 for a preview.
    #[serde(deserialize_with = "rows::deserialize")]
    customers: Vec<RowBody>,
    #[serde(default)]
    preview: bool,
    /// Whether somebody of another name at a known e-mail address is a further person in that household.
    #[serde(default)]
    households: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = CustomerImportOutcome)]
enum OutcomeJson {
    Created,
    Completed,
    Unchanged,
    Refused,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerImportRow)]
pub(crate) struct RowJson {
    outcome: OutcomeJson,
    /// Absent in a preview.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    customer: Option<CustomerId>,
    /// `true` if the new customer shares an e-mail address with another; otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    household: Option<bool>,
    /// Why the row was refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    detail: Option<String>,
    /// The same for programs: a reason such as `email-of-other-customer`, or a field such as `/emails/0`.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

impl RowJson {
    pub(crate) fn refused(problem: &Problem) -> Self {
        let reason = ["pointer", "reason"].into_iter().find_map(|name| Some(problem.field(name)?.as_str()?.to_owned()));
        Self {
            outcome: OutcomeJson::Refused,
            customer: None,
            household: None,
            detail: Some(problem.message().to_owned()),
            reason,
        }
    }

    pub(crate) fn of_gift(outcome: &GiftOutcome) -> Self {
        let outcome = match outcome {
            GiftOutcome::Created => OutcomeJson::Created,
            GiftOutcome::Unchanged => OutcomeJson::Unchanged,
            GiftOutcome::Refused(rejection) => return Self::refused(&Problem::rejected(rejection, None)),
        };
        Self { outcome, customer: None, household: None, detail: None, reason: None }
    }

    pub(crate) fn new(outcome: &RowOutcome, is_preview: bool) -> Self {
        let household = matches!(outcome, RowOutcome::Housemate(_)).then_some(true);
        let (outcome, id) = match outcome {
            RowOutcome::Created(id) | RowOutcome::Housemate(id) => (OutcomeJson::Created, id),
            RowOutcome::Completed(id) => (OutcomeJson::Completed, id),
            RowOutcome::Unchanged(id) => (OutcomeJson::Unchanged, id),
            RowOutcome::Refused(rejection) => return Self::refused(&Problem::rejected(rejection, None)),
        };
        Self { outcome, customer: (!is_preview).then_some(*id), household, detail: None, reason: None }
    }
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerImportResult)]
struct ResultJson {
    /// In the order of the request.
    rows: Vec<RowJson>,
    /// For each channel, about the customers of the rows that were not refused.
    consents: Vec<ConsentsJson>,
}

/// Numbers of customers, by the answer that counts after the import.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = CustomerImportConsents)]
struct ConsentsJson {
    channel: ChannelJson,
    granted: usize,
    refused: usize,
    /// Those for whom a row has a consent that does not count, because they have refused or unsubscribed.
    overruled: usize,
}

impl ConsentsJson {
    fn new(state: &State, json: ChannelJson, rows: &[ImportedCustomer], outcomes: &[RowOutcome]) -> Self {
        let (channel, mut says_yes) = (Channel::from(json), BTreeMap::<CustomerId, bool>::new());
        for (row, outcome) in rows.iter().zip(outcomes) {
            if let RowOutcome::Created(id)
            | RowOutcome::Housemate(id)
            | RowOutcome::Completed(id)
            | RowOutcome::Unchanged(id) = outcome
            {
                *says_yes.entry(*id).or_default() |=
                    row.consents.iter().any(|one| one.channel == channel && one.is_granted);
            }
        }
        let count = |wanted| {
            says_yes.keys().filter(|id| state.consent(**id, channel).is_some_and(|one| one.state == wanted)).count()
        };
        Self {
            channel: json,
            granted: count(ConsentState::Granted),
            refused: count(ConsentState::Refused),
            overruled: says_yes.iter().filter(|(id, says_yes)| **says_yes && !state.may_market(**id, channel)).count(),
        }
    }
}

/// The rows of a request, as the rules take them.
struct Parsed {
    rows: Vec<ImportedCustomer>,
    /// For each row of the request: its refusal if it could not be read, and whether it is in `rows`.
    unreadable: Vec<(Option<RowJson>, bool)>,
}

impl Parsed {
    /// A row that cannot be read is still passed on if it refuses marketing.
    fn new(bodies: Vec<RowBody>, households: bool) -> Self {
        let (mut rows, mut unreadable) = (Vec::new(), Vec::new());
        for RowBody { details, consents } in bodies {
            let consents: Vec<_> = consents.iter().map(|answer| answer.to_answer(Source::Import)).collect();
            let partial = consents.iter().any(|one| !one.is_granted).then(|| details.contacts());
            let parsed = details.into_details(&CustomerDetails::default());
            let (refusal, is_partial) = (parsed.as_ref().err().map(RowJson::refused), parsed.is_err().then_some(true));
            let details = parsed.ok().or(partial);
            unreadable.push((refusal, details.is_some()));
            let (is_partial, is_by_name) = (Added(is_partial), Added(households.then_some(())));
            rows.extend(details.map(|details| ImportedCustomer { details, consents, is_partial, is_by_name }));
        }
        Self { rows, unreadable }
    }

    fn result(self, after: &State, outcomes: &[RowOutcome], is_preview: bool) -> ResultJson {
        let channels = [ChannelJson::Email, ChannelJson::Post, ChannelJson::Phone, ChannelJson::Sms];
        let consents = channels.map(|channel| ConsentsJson::new(after, channel, &self.rows, outcomes)).into();
        let mut outcomes = outcomes.iter().map(|outcome| RowJson::new(outcome, is_preview));
        let row =
            |(refusal, is_sent): (Option<RowJson>, bool)| refusal.or(if is_sent { outcomes.next() } else { None });
        ResultJson { rows: self.unreadable.into_iter().filter_map(row).collect(), consents }
    }
}

#[utoipa::path(post, path = "/api/v1/customer-imports", tag = "Customers", summary = "Import customers",
    description = "A row is recognised by its number, by its e-mail address or, if the row or the customer has none, by \
        its name with its phone number or postal address. It then only adds what that customer lacks. A refused row \
        does not stop the others, and its refusals of marketing still count.",
    request_body = ImportBody, responses((status = 200, description = "The result of each row", body = ResultJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let ImportBody { customers, preview, households } = request.json()?;
    let max = if preview { ROWS_MAX } else { limits::IMPORTED_CUSTOMERS_MAX };
    if !(1..=max).contains(&customers.len()) {
        return Err(Problem::malformed("body", "/customers", &format!("expected 1 to {max} customers")));
    }
    let parsed = app.finance.report_pool.run(move || Parsed::new(customers, households)).await?;
    let command = ImportCustomers { organization, rows: parsed.rows.clone() };
    if preview {
        app.cluster.linearizable().await?;
        let mut copy = Box::new(State::clone(&app.cluster.state()));
        let index = app.cluster.state().index();
        let run = move || {
            let outcomes = importing::preview(&mut copy, index, &command);
            parsed.result(&copy, &outcomes, true)
        };
        return ApiResponse::ok(&app.finance.report_pool.run(run).await?);
    }
    let written = app.write(&request, organization, command).await?;
    let json = parsed.result(&app.cluster.state(), &written.reply, false);
    written.ok(&json)
}
