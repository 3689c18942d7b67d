//! `/api/v1/payments/webhook/{organization}`: Stripe's webhooks for an organization's own accounts. The signature tells
//! which account is speaking, and `payments` lets it speak only about the orders that are paid to it.

use axum::extract::State as Shared;
use booking::command::{ChangeMerchant, MerchantChange};
use booking::ids::OrganizationId;
use booking::merchants::{Account, AccountId, Merchant};
use booking::{Command, Request};

use super::gateway::Gateway;
use super::sealing;
use crate::action::Action;
use crate::app::App;
use crate::payments::{self, Call, Heard, TakenJson, Unheard};
use crate::problem::{Kind, Problem};
use crate::reading::Id;
use crate::reply::Reply;

#[utoipa::path(post, path = "/api/v1/payments/webhook/{organization}", tag = "Holds and orders",
    summary = "Receive events from an organization's Stripe account",
    description = "Signed by Stripe (`Stripe-Signature`), for test and live mode alike.",
    request_body(content = Object), responses((status = 200, description = "Received", body = TakenJson)))]
pub(crate) async fn receive(
    Shared(app): Shared<App>,
    Id(organization): Id<OrganizationId>,
    action: Action,
) -> Result<Reply, Problem> {
    let stripe = app.config.stripe.as_deref().ok_or_else(|| Kind::NotFound.problem())?;
    let merchant = app.must_find(|state| state.merchant(organization).cloned()).await?;
    let (number, account, heard) =
        payments::hear(&app, &action, |call| listen(&app, stripe, (organization, &merchant), call))?;
    if account.heard_at_ms.is_none() {
        let change = MerchantChange::Heard { webhook_secret: account.webhook_secret.clone() };
        let command = Command::ChangeMerchant(Box::new(ChangeMerchant { organization, change }));
        let request = Request::of_node(command);
        app.cluster.propose(organization, request).await?;
    }
    payments::take(&app, Some(AccountId { organization, number }), heard).await
}

/// The account whose secret the call is signed with, and what it says.
fn listen<'a>(
    app: &App,
    stripe: &dyn Gateway,
    (organization, merchant): (OrganizationId, &'a Merchant),
    call: &Call<'_>,
) -> Result<(u8, &'a Account, Heard), Unheard> {
    let mut unheard = Unheard::Signature("the webhook secret must be saved again");
    for (number, account) in merchant.numbered() {
        let Some(keys) = sealing::open(app, organization, account) else { continue };
        match stripe.listen(&keys, call) {
            Ok(heard) => return Ok((number, account, heard)),
            // What is wrong with a call that was signed properly tells more than the other accounts' signatures.
            Err(why) if matches!(unheard, Unheard::Signature(_)) => unheard = why,
            Err(_) => {}
        }
    }
    Err(unheard)
}
