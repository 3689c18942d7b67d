//! How an organization's buyers pay online, and how an order was paid: by its own account or the cluster's provider.

use axum::extract::State as Shared;
use booking::State;
use booking::holds::HoldState;
use booking::ids::{HoldId, OrderId, OrganizationId};
use booking::merchants::{Account, Mode};
use booking::money::Money;
use serde::Serialize;
use utoipa::ToSchema;

use crate::app::App;
use crate::problem::Problem;
use crate::reading::{Consistency, Id, Reading};
use crate::reply::Reply;

/// The payment method of an organization's own account.
pub(crate) const STRIPE: &str = "stripe";

/// A way to pay online.
pub(crate) struct Online<'a> {
    pub(crate) method: &'a str,
    pub(crate) is_test: bool,
    pub(crate) least_amount: &'a [Money],
}

/// How an organization's next order is paid; none if it cannot be paid online.
pub(crate) fn online<'a>(app: &'a App, state: &State, organization: OrganizationId) -> Option<Online<'a>> {
    if let Some((_, account)) = state.selling_account(organization) {
        let least_amount = app.config.stripe.as_ref()?.least_amount();
        return Some(Online { method: STRIPE, is_test: account.mode == Mode::Test, least_amount });
    }
    let shared = app.config.payments.as_ref()?;
    Some(Online { method: &shared.method, is_test: shared.is_test, least_amount: &shared.least_amount })
}

/// The organization that would sell this hold; none if it cannot become an order any more.
pub(crate) async fn seller(app: &App, hold: Option<HoldId>) -> Result<Option<OrganizationId>, Problem> {
    let hold = app.find(|state| state.hold(hold?).cloned()).await?;
    Ok(hold.filter(|hold| hold.state == HoldState::Active).map(|hold| hold.organization))
}

/// The method that an order must name; empty if there is none. The cluster's name for its provider is accepted as well,
/// so that programs and open pages keep working when an organization gets its own account.
pub(crate) fn expected<'a>(app: &'a App, seller: Option<OrganizationId>, named: &str) -> &'a str {
    let shared = app.payment_method();
    let Some(seller) = seller else {
        // The rules will refuse the order or repeat their answer, whatever has been switched since.
        return if named == STRIPE && app.config.stripe.is_some() { STRIPE } else { shared };
    };
    let own = online(app, &app.cluster.state(), seller).map_or("", |online| online.method);
    if !shared.is_empty() && named == shared && !own.is_empty() { shared } else { own }
}

/// The organization's own account that an order is paid to.
pub(crate) fn account_of(state: &State, order: OrderId) -> Option<&Account> {
    state.merchant_account(state.payee(order)?)
}

#[derive(Debug, Serialize, ToSchema)]
#[schema(as = PaymentMethod)]
pub(crate) struct MethodJson<'a> {
    /// For `payment.method` of an order. Absent if there is no online payment.
    #[serde(skip_serializing_if = "Option::is_none")]
    method: Option<&'a str>,
    /// Whether Stripe is in test mode, where no money moves.
    test: bool,
}

#[utoipa::path(get, path = "/api/v1/organizations/{organization}/payment-method", tag = "Organization",
    summary = "Get how an organization's buyers pay",
    responses((status = 200, description = "The method", body = MethodJson)))]
pub(crate) async fn read(
    Shared(app): Shared<App>,
    Id(id): Id<OrganizationId>,
    reading: Reading,
) -> Result<Reply, Problem> {
    reading.fresh(&app, Consistency::Local).await?;
    app.must_find(|state| state.organization(id).map(|_| ())).await?;
    let state = app.cluster.state();
    let online = online(&app, &state, id);
    let json = MethodJson { test: online.as_ref().is_some_and(|of| of.is_test), method: online.map(|of| of.method) };
    Ok(Reply::ok(&json)?.at(state.index()).hashed())
}
