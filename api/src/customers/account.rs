//! What organizations keep about a signed-in buyer, whose account has proved the e-mail address.

use axum::extract::State as AxumState;
use booking::command::CustomerChange;
use booking::customers::consent::Source;
use booking::ids::OrganizationId;
use serde::Serialize;
use utoipa::ToSchema;

use super::consents::{AnswerBody, ConsentJson, answer_for};
use super::credit::CreditJson;
use super::view::DetailsJson;
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OwnCustomerRecord)]
struct OwnRecordJson {
    #[schema(value_type = String)]
    organization: OrganizationId,
    organization_name: String,
    /// Without the staff's notes and tags, or what was merged in from records with other addresses.
    details: DetailsJson,
    consents: Vec<ConsentJson>,
    credit: Vec<CreditJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OwnCustomerRecords)]
struct OwnRecordsJson {
    records: Vec<OwnRecordJson>,
}

#[utoipa::path(get, path = "/api/v1/account/customer-records", tag = "Customers",
    summary = "Get what organizations keep about you", responses((status = 200, description = "The records", body = OwnRecordsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let user = &request.caller.must_be_signed_in()?.user;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let records = state.organizations().filter_map(|organization| {
        let customer = state.customer_by_email(organization.id, &user.email)?;
        Some(OwnRecordJson {
            organization: organization.id,
            organization_name: organization.name.to_string(),
            details: DetailsJson::new(&state.own_details(customer.id, &user.email)?),
            consents: ConsentJson::current(&state, &[customer.id]),
            credit: CreditJson::of_account(&state, user, organization.id),
        })
    });
    state.ok(&OwnRecordsJson { records: records.collect() })
}

#[utoipa::path(post, path = "/api/v1/account/customer-records/{organization}/consents", tag = "Customers",
    summary = "Allow or refuse an organization's marketing", request_body = AnswerBody,
    responses((status = 204, description = "Recorded")))]
pub(crate) async fn answer(
    AxumState(app): AxumState<App>,
    Id(organization): Id<OrganizationId>,
    request: WriteRequest,
) -> Result<ApiResponse, Problem> {
    let email = &request.caller.must_be_signed_in()?.user.email;
    let answer = request.json::<AnswerBody>()?.to_answer(Source::Account);
    let customer = app.must_find(|state| state.customer_by_email(organization, email).cloned()).await?;
    answer_for(&app, &request, &customer, CustomerChange::Consent(answer)).await
}
