//! Orders that have no hold, and so need no token: donations and memberships by themselves.

use axum::extract::State as AxumState;
use serde::Deserialize;
use utoipa::ToSchema;

use super::new_lines::{DonationBody, MembershipBody};
use super::paying::PaymentBody;
use super::view::OrderJson;
use super::{OrderBody, place_order};
use crate::app::App;
use crate::http::problem::Problem;
use crate::http::response::ApiResponse;
use crate::http::write_request::WriteRequest;
use crate::json::people::BuyerJson;

impl OrderBody {
    fn of_lines(
        donations: Vec<DonationBody>,
        memberships: Vec<MembershipBody>,
        buyer: BuyerJson,
        payment: PaymentBody,
    ) -> Self {
        let (holds, extras, gift, adds_to, voucher, answers, waiver, customer, marketing_consent) = Default::default();
        Self {
            holds,
            extras,
            donations,
            memberships,
            gift,
            adds_to,
            buyer,
            payment,
            voucher,
            answers,
            text_messages: false,
            beyond_limit: false,
            waiver,
            customer,
            replaces_offer: None,
            let_in: None,
            marketing_consent,
            utm_source: None,
            utm_campaign: None,
        }
    }
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewDonationOrder)]
pub(crate) struct DonationOrderBody {
    #[schema(min_items = 1)]
    donations: Vec<DonationBody>,
    buyer: BuyerJson,
    payment: PaymentBody,
    /// Of the link that the buyer followed, for the report by campaign. It is stored in lower case.
    #[schema(max_length = 200)]
    utm_source: Option<String>,
    #[schema(max_length = 200)]
    utm_campaign: Option<String>,
}

#[utoipa::path(post, path = "/api/v1/donation-orders", tag = "Holds and orders", summary = "Donate without tickets",
    description = "As creating an order, but needs no token. The order's `token` gives access to it.",
    request_body = DonationOrderBody, responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn donate(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let DonationOrderBody { donations, buyer, payment, utm_source, utm_campaign } = request.json()?;
    if donations.is_empty() {
        return Err(Problem::malformed("body", "/donations", "expected at least one donation"));
    }
    let order = OrderBody::of_lines(donations, Vec::new(), buyer, payment);
    place_order(app, request, OrderBody { utm_source, utm_campaign, ..order }).await
}

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = NewMembershipOrder)]
pub(crate) struct MembershipOrderBody {
    #[schema(min_items = 1)]
    memberships: Vec<MembershipBody>,
    #[serde(default)]
    donations: Vec<DonationBody>,
    buyer: BuyerJson,
    payment: PaymentBody,
    /// Of the link that the buyer followed, for the report by campaign. It is stored in lower case.
    #[schema(max_length = 200)]
    utm_source: Option<String>,
    #[schema(max_length = 200)]
    utm_campaign: Option<String>,
}

#[utoipa::path(post, path = "/api/v1/membership-orders", tag = "Memberships", summary = "Join, renew or give a membership",
    description = "As creating an order, but needs no token. The order's `token` gives access to it. The member is the \
        customer with the buyer's e-mail address.",
    request_body = MembershipOrderBody, responses((status = 201, description = "The order", body = OrderJson)))]
pub(crate) async fn join(AxumState(app): AxumState<App>, request: WriteRequest) -> Result<ApiResponse, Problem> {
    let MembershipOrderBody { memberships, donations, buyer, payment, utm_source, utm_campaign } = request.json()?;
    if memberships.is_empty() {
        return Err(Problem::malformed("body", "/memberships", "expected at least one membership"));
    }
    let order = OrderBody::of_lines(donations, memberships, buyer, payment);
    place_order(app, request, OrderBody { utm_source, utm_campaign, ..order }).await
}
