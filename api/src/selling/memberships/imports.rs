//! `/api/v1/membership-schemes/{scheme}/imports`. The staff pages read the CSV or Excel file, and send its rows as
//! JSON.

use axum::extract::State as AxumState;
use booking::command::{ImportMembers, Payload as _};
use booking::customers::CustomerDetails;
use booking::customers::importing::{self, RowOutcome};
use booking::ids::SchemeId;
use booking::selling::memberships::staff::ImportedMember;
use booking::{Added, State, limits};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::view::end_of_day;
use crate::app::App;
use crate::customers::import::RowJson;
use crate::customers::view::DetailsJson;
use crate::http::problem::Problem;
use crate::http::read_request::Id;
use crate::http::response::ApiResponse;
use crate::http::rows::{self, ROWS_MAX};
use crate::http::write_request::LargeWriteRequest;

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = ImportedMember)]
struct RowBody {
    details: DetailsJson,
    /// The last day of the membership. It may lie in the past.
    #[schema(format = Date)]
    valid_until: String,
    /// The number on the member's card. By default a new one.
    #[serde(default)]
    number: String,
    /// A BCP 47 language tag.
    language: Option<String>,
}

impl RowBody {
    fn parse(self, households: bool) -> Result<ImportedMember, Problem> {
        Ok(ImportedMember {
            ends_at_ms: end_of_day(&self.valid_until).map_err(|problem| problem.with_reason("valid_until"))?,
            details: self.details.into_details(&CustomerDetails::default())?,
            number: self.number.trim().into(),
            language: self.language.as_deref().map(str::trim).filter(|tag| !tag.is_empty()).map(Box::from),
            is_by_name: Added(households.then_some(())),
        })
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MemberImport)]
pub(crate) struct ImportBody {
    /// Up to 500, or 20,000 for a preview.
    #[serde(deserialize_with = "rows::deserialize")]
    members: Vec<RowBody>,
    #[serde(default)]
    preview: bool,
    /// Whether somebody of another name at a known e-mail address is a further person in that household.
    #[serde(default)]
    households: bool,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = MemberImportResult)]
struct ResultJson {
    /// In the order of the request. `completed` means that a member's period was extended.
    rows: Vec<RowJson>,
}

#[utoipa::path(post, path = "/api/v1/membership-schemes/{scheme}/imports", tag = "Memberships", summary = "Import members",
    description = "Customers are recognised as in their own import. Nothing is booked and no e-mail is sent. A refused \
        row does not stop the others, and a file can be imported twice.", request_body = ImportBody,
    responses((status = 200, description = "The result of each row", body = ResultJson)))]
pub(crate) async fn create(
    AxumState(app): AxumState<App>,
    Id(scheme): Id<SchemeId>,
    LargeWriteRequest(request): LargeWriteRequest,
) -> Result<ApiResponse, Problem> {
    let organization = request.caller.authorized()?.organization;
    app.must_have_memory()?;
    let ImportBody { members, preview, households } = request.json()?;
    let max = if preview { ROWS_MAX } else { limits::IMPORTED_MEMBERS_MAX };
    if !(1..=max).contains(&members.len()) {
        return Err(Problem::malformed("body", "/members", &format!("expected 1 to {max} rows")));
    }
    app.must_find(|state| state.scheme(scheme).filter(|one| one.organization == organization).map(drop)).await?;
    let parsed = app
        .finance
        .report_pool
        .run(move || members.into_iter().map(|row| row.parse(households)).collect::<Vec<_>>())
        .await?;
    let rows: Vec<_> = parsed.iter().flatten().cloned().collect();
    let result = |outcomes: &[RowOutcome]| {
        let mut outcomes = outcomes.iter().map(|outcome| RowJson::new(outcome, preview));
        let row = |one: &Result<_, Problem>| one.as_ref().err().map(RowJson::refused).or_else(|| outcomes.next());
        ResultJson { rows: parsed.iter().filter_map(row).collect() }
    };
    if !preview {
        let written = app.write(&request, organization, ImportMembers { organization, scheme, rows }).await?;
        return written.ok(&result(&written.reply));
    }
    app.cluster.linearizable().await?;
    let copy = app.cluster.detach();
    let outcomes = app.finance.report_pool.run(move || {
        let batch = |rows: &[_]| ImportMembers { organization, scheme, rows: rows.to_vec() }.into_command();
        let commands = rows.chunks(limits::IMPORTED_MEMBERS_MAX).map(batch);
        importing::preview_commands(&mut State::clone(copy.state()), copy.index(), commands)
    });
    ApiResponse::ok(&result(&outcomes.await?))
}
