//! Checks the cluster's payment provider. Organizations' own Stripe accounts are out of reach, because their keys are
//! in the cluster's state.

use std::time::Duration;

use super::Finding;
use crate::config::{Config, ConfigErrors};
use crate::payments::stripe::checks::CheckError;
use crate::payments::stripe::{Mode, Stripe};
use crate::payments::{self, ConfiguredProvider};

const CHECK: &str = "payments";
const STRIPE_TIMEOUT: Duration = Duration::from_secs(20);

/// Reads the provider's key and webhook secret as a starting node does. Only Stripe is called.
pub(super) async fn examine(config: &Config) -> Vec<Finding> {
    match payments::set_up(&config.payments, &config.home_url()) {
        Ok(None) => Vec::new(),
        Err(ConfigErrors(errors)) => {
            vec![Finding::error(CHECK, errors.join("; "), "see docs/operating/payment-providers.md")]
        }
        Ok(Some((ConfiguredProvider::Generic(..), _))) => {
            vec![Finding::ok(CHECK, format!("through {}", config.payments.provider_url))]
        }
        Ok(Some((ConfiguredProvider::Stripe(stripe, _), _))) => {
            let findings = tokio::time::timeout(STRIPE_TIMEOUT, Box::pin(examine_stripe(&stripe))).await;
            findings.unwrap_or_else(|_| vec![unreachable("no answer in time")])
        }
    }
}

fn unreachable(why: &str) -> Finding {
    Finding::warning(CHECK, format!("Stripe cannot be reached: {why}"), "allow outgoing HTTPS from this machine")
}

async fn examine_stripe(stripe: &Stripe) -> Vec<Finding> {
    let mut findings = Vec::new();
    match stripe.check().await {
        Ok(()) if stripe.mode == Mode::Live => {
            findings.push(Finding::ok(CHECK, "Stripe in live mode; it creates payment pages"));
        }
        Ok(()) => {}
        Err(CheckError::Unreachable(why)) => findings.push(unreachable(&why)),
        Err(error @ (CheckError::CannotCharge | CheckError::Refused(_))) => {
            let remedy = "correct this in Stripe's Dashboard; until then nobody can pay online";
            findings.push(Finding::error(CHECK, error.to_string(), remedy));
        }
    }
    if stripe.mode == Mode::Test {
        let seen = "Stripe in test mode: test cards buy real tickets";
        findings.push(Finding::warning(CHECK, seen, "use a live key to sell"));
    }
    if let Ok(count @ 1..) = stripe.refunds_awaiting_balance().await {
        let seen = format!("{count} of the latest refunds wait, because the Stripe balance is too low");
        findings.push(Finding::warning(CHECK, seen, "add funds to the balance in Stripe's Dashboard"));
    }
    findings
}
