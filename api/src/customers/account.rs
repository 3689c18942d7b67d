//! What organizations keep about whoever has proved an e-mail address.

use std::sync::Arc;

use axum::extract::State as AxumState;
use booking::State;
use booking::command::CustomerChange;
use booking::customers::Customer;
use booking::customers::consent::Source;
use booking::ids::{CustomerId, OrganizationId};
use booking::selling::packages::renewal::SeatRight;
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
use crate::selling::renewal::view::NextRightJson;

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OwnCustomerRecord)]
struct OwnRecordJson {
    #[schema(value_type = String)]
    id: CustomerId,
    #[schema(value_type = String)]
    organization: OrganizationId,
    organization_name: String,
    /// Without the staff's notes and tags, or what was merged in from records with other addresses.
    details: DetailsJson,
    consents: Vec<ConsentJson>,
    /// That of the address. It is on the first record of an organization.
    credit: Vec<CreditJson>,
    /// The renewals that the customer has been invited to.
    seat_rights: Vec<NextRightJson>,
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = OwnCustomerRecords)]
struct OwnRecordsJson {
    /// One for each customer with the address.
    records: Vec<OwnRecordJson>,
}

/// The rights whose e-mails go to this address, or would have without a merge.
pub(super) fn rights_of_address<'s>(state: &'s State, customer: &Customer, email: &str) -> Vec<&'s Arc<SeatRight>> {
    let is_main = customer.details.emails.first().is_some_and(|main| main.eq_ignore_ascii_case(email));
    let record = state.record_of_address(customer.id, email).filter(|record| !record.details.is_institution);
    let record = record.filter(|_| !state.is_shared_address(customer.organization, email));
    let all = state.rights_of_customer(customer.id);
    all.filter(|right| is_main || record.is_some_and(|record| right.customer == Some(record.id))).collect()
}

#[utoipa::path(get, path = "/api/v1/account/customer-records", tag = "Customers",
    summary = "Get what organizations keep about you", responses((status = 200, description = "The records", body = OwnRecordsJson)))]
pub(crate) async fn read(AxumState(app): AxumState<App>, request: ReadRequest) -> Result<ApiResponse, Problem> {
    let user = &request.caller.must_have_proved()?.user;
    let state = app.read(request.consistency(Consistency::Linearizable)?).await?;
    let customers = state.organizations().flat_map(|one| state.customers_by_email(one.id, &user.email).enumerate());
    let records = customers.filter_map(|(nth, customer)| {
        let Customer { id, organization, .. } = **customer;
        let rights = rights_of_address(&state, customer, &user.email).into_iter();
        Some(OwnRecordJson {
            id,
            organization,
            organization_name: state.organization(organization)?.name.to_string(),
            details: DetailsJson::new(&state.own_details(id, &user.email)?),
            consents: ConsentJson::own(&state, id),
            credit: if nth == 0 { CreditJson::of_account(&state, user, organization) } else { Vec::new() },
            seat_rights: rights.filter_map(|right| NextRightJson::new(&app, &state, right)).collect(),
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
    let email = &request.caller.must_have_proved()?.user.email;
    let answer = request.json::<AnswerBody>()?.to_answer(Source::Account);
    let customer = app.must_find(|state| state.customer_by_email(organization, email).cloned()).await?;
    answer_for(&app, &request, &customer, CustomerChange::Consent(answer)).await
}
