//! Decides whether an organization's online payments go to its own Stripe account or to the cluster's provider, and
//! looks up which account an order was paid to.

use axum::extract::State as AxumState;
use booking::State;
use booking::finance::merchants::{Account, Mode};
use booking::finance::money::Money;
use booking::ids::{HoldId, OrderId, OrganizationId};
use booking::selling::holds::HoldState;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::Problem;
use crate::http::read_request::{Consistency, Id, ReadRequest};
use crate::http::response::ApiResponse;

/// The value of `payment.method` for payments to an organization's own Stripe account.
pub(crate) const STRIPE: &str = "stripe";

pub(crate) struct OnlineMethod<'a> {
    pub(crate) method: &'a str,
    pub(crate) is_test: bool,
    pub(crate) minimum_amounts: &'a [Money],
}

/// The method for an organization's next order. `None` if it cannot take online payments.
pub(crate) fn online<'a>(app: &'a App, state: &State, organization: OrganizationId) -> Option<OnlineMethod<'a>> {
    if state.is_copy() {
        return None;
    }
    if let Some((_, account)) = state.selling_account(organization) {
        let minimum_amounts = app.config.stripe.as_ref()?.minimum_amounts();
        return Some(OnlineMethod { method: STRIPE, is_test: account.mode == Mode::Test, minimum_amounts });
    }
    let shared = app.config.payments.as_ref()?;
    Some(OnlineMethod { method: &shared.method, is_test: shared.is_test, minimum_amounts: &shared.minimum_amounts })
}

/// The organization that would sell this hold. `None` if the hold can no longer become an order.
pub(crate) async fn seller(app: &App, hold: Option<HoldId>) -> Result<Option<OrganizationId>, Problem> {
    let hold = app.find(|state| state.hold(hold?).cloned()).await?;
    Ok(hold.filter(|hold| hold.state == HoldState::Active).map(|hold| hold.organization))
}

/// The `payment.method` that an online order must name, or empty if the seller cannot take online payments. The name of
/// the cluster's provider is accepted too, so that API clients and open pages keep working when an organization gets
/// its own account.
pub(crate) fn expected<'a>(app: &'a App, seller: Option<OrganizationId>, requested: &str) -> &'a str {
    let shared = app.payment_method();
    let Some(seller) = seller else {
        // The hold is no longer active. The command will be rejected or, if this is a retry, get its recorded reply, so
        // do not fail here just because the method has changed since.
        return if requested == STRIPE && app.config.stripe.is_some() { STRIPE } else { shared };
    };
    let own = online(app, &app.cluster.state(), seller).map_or("", |online| online.method);
    if !shared.is_empty() && requested == shared && !own.is_empty() { shared } else { own }
}

/// The organization's own account that an order is paid to.
pub(crate) fn account_of(state: &State, order: OrderId) -> Option<&Account> {
    state.merchant_account(state.payee(order)?)
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PaymentMethod)]
pub(crate) struct MethodJson<'a> {
    /// The value to send as `payment.method` of an order. Absent if online payment is not available.
    #[serde(skip_serializing_if = "Option::is_none")]
    method: Option<&'a str>,
    /// Whether Stripe is in test mode, where no money moves.
    test: bool,
    /// Whether the organization offers bank transfers. A hold may still be too close to its showtime for one.
    transfer: bool,
    /// With `transfer`: a showtime that begins in fewer days than this cannot be paid by transfer.
    #[serde(skip_serializing_if = "Option::is_none")]
    transfer_days: Option<u16>,
    /// Whether nothing can be booked, because the cluster was restored or replaced, or its date is in doubt.
    sales_closed: bool,
}

impl<'a> MethodJson<'a> {
    pub(crate) fn new(app: &'a App, state: &State, organization: OrganizationId) -> Self {
        let online = online(app, state, organization);
        let account = state.offered_bank_account(organization);
        Self {
            test: online.as_ref().is_some_and(|found| found.is_test),
            method: online.map(|found| found.method),
            transfer: account.is_some(),
            transfer_days: account.map(|account| u16::from(account.days) + u16::from(account.grace_days)),
            sales_closed: state.are_sales_closed(),
        }
    }
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/payment-method", tag = "Organization",
    summary = "Get how an organization's buyers pay",
    responses((status = 200, description = "The method", body = MethodJson)))]
pub(crate) async fn read(
    AxumState(app): AxumState<App>,
    Id(id): Id<OrganizationId>,
    request: ReadRequest,
) -> Result<ApiResponse, Problem> {
    app.read(request.consistency(Consistency::Local)?).await?;
    app.must_find(|state| state.organization(id).map(|_| ())).await?;
    let state = app.cluster.state();
    let json = MethodJson::new(&app, &state, id);
    Ok(ApiResponse::ok(&json)?.at_index(state.index()).with_body_etag())
}
