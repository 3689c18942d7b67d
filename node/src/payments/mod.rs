//! Payment providers over HTTP. Builds, from the configuration, the client that the leader calls and the webhook parser
//! that the API uses. `booking::finance::payments` decides what follows from a provider's events, and `effects` decides
//! when to call it.
//!
//! - `http`: calls to the generic provider
//! - `wire_format`: its JSON
//! - `signature`: its webhook signatures (Standard Webhooks)
//! - `stripe`: Stripe
//! - `metadata`: what is stored with payments and refunds, to be read after a restore
//! - `connections`: the connection pool
//! - `error`: the error types

mod connections;
mod error;
#[cfg(feature = "fuzz")]
pub(crate) mod fuzz;
mod http;
mod metadata;
pub(crate) mod signature;
pub(crate) mod stripe;
mod wire_format;

use std::sync::Arc;

use api::payments::{Payments, ProviderEvent, RawWebhook, WebhookError};
use effects::RetryPolicy;
use effects::pacing::Rates;
use raft::Cluster;

use crate::config::{self, ConfigErrors, ProviderKind, read_private_file, read_secret};

use error::SetupError;
use http::HttpProvider;
use signature::WebhookSecret;
use stripe::accounts::Accounts;
use stripe::webhooks::WebhookParser;
use stripe::{Mode, Stripe};

pub(crate) enum ConfiguredProvider {
    Generic(Arc<HttpProvider>, Option<Rates>),
    Stripe(Arc<Stripe>, Rates),
}

impl ConfiguredProvider {
    /// Runs payment tasks at the provider whenever this node is the leader.
    pub(crate) async fn run(self, cluster: Cluster) {
        match self {
            Self::Generic(provider, rates) => {
                Box::pin(effects::run(cluster, provider, rates.map_or(RetryPolicy::DEFAULT, RetryPolicy::paced))).await;
            }
            Self::Stripe(stripe, rates) => {
                match stripe.mode {
                    Mode::Live => tracing::info!("payments go to Stripe in live mode"),
                    Mode::Test => tracing::warn!("payments go to Stripe in test mode: test cards buy real tickets"),
                }
                Box::pin(effects::run(cluster, stripe, RetryPolicy::paced(rates))).await;
            }
        }
    }
}

/// Builds the provider's client and the API's payment settings, or `None` if no provider is configured. `home` is the
/// cluster's public URL.
pub(crate) fn set_up(
    config: &config::Payments,
    home: &str,
) -> Result<Option<(ConfiguredProvider, Payments)>, ConfigErrors> {
    let set_up = match config.provider {
        ProviderKind::Generic if config.provider_url.is_empty() => return Ok(None),
        ProviderKind::Generic => set_up_generic(config),
        ProviderKind::Stripe => set_up_stripe(config, home),
    };
    set_up.map(Some).map_err(|error| ConfigErrors::single(&error))
}

/// Sets up Stripe for organizations' own accounts, or returns `None` if they are turned off.
pub(crate) fn own_accounts(config: &config::Payments, home: &str) -> Result<Option<Arc<Accounts>>, ConfigErrors> {
    if !config.own_accounts {
        return Ok(None);
    }
    let address = config.stripe_url.parse().map_err(|why| ConfigErrors(vec![format!("payments.stripe_url: {why}")]))?;
    // The configured minimums apply only to the cluster's account.
    let least_amount = stripe::amounts::with_default_minimums(Vec::new());
    let live_rates = stripe_rates(config);
    let clients = stripe::accounts::ClientCache::default();
    Ok(Some(Arc::new(Accounts { address, home: home.to_owned(), least_amount, live_rates, clients })))
}

/// A limit that is not set is Stripe's usual one.
fn stripe_rates(config: &config::Payments) -> Rates {
    let or = |rate: u32, usual: u32| if rate == 0 { usual } else { rate };
    Rates {
        total: or(config.calls_per_second, Rates::STRIPE_LIVE.total),
        per_endpoint: or(config.calls_per_second_to_one_endpoint, Rates::STRIPE_LIVE.per_endpoint),
    }
}

/// `None` if no limit is set.
fn generic_rates(config: &config::Payments) -> Option<Rates> {
    let (total, per_endpoint) = (config.calls_per_second, config.calls_per_second_to_one_endpoint);
    match (total, per_endpoint) {
        (0, 0) => None,
        (0, _) => Some(Rates { total: u32::MAX, per_endpoint }),
        (_, 0) => Some(Rates { total, per_endpoint: total }),
        _ => Some(Rates { total, per_endpoint }),
    }
}

fn configured_minimums(config: &config::Payments) -> Vec<booking::finance::money::Money> {
    config.least_amount.iter().filter_map(|least| Payments::parse_amount(least)).collect()
}

fn set_up_generic(config: &config::Payments) -> Result<(ConfiguredProvider, Payments), SetupError> {
    let address = config.provider_url.parse()?;
    let key = read_secret("payments.provider_key_file", &config.provider_key_file)?;
    let secret = read_secret("payments.webhook_secret_file", &config.webhook_secret_file)?;
    let secret = WebhookSecret::parse(&secret).ok_or(SetupError::WebhookSecret)?;
    let rates = generic_rates(config);
    let payments = Payments {
        method: config.method.as_str().into(),
        parse_webhook: Arc::new(move |call| parse_webhook(&secret, call)),
        minimum_amounts: configured_minimums(config),
        is_test: false,
        orders_per_second: rates.map(|rates| rates.orders_per_second(http::CALLS_PER_ORDER)),
    };
    Ok((ConfiguredProvider::Generic(Arc::new(HttpProvider::new(address, &key, rates)?), rates), payments))
}

fn set_up_stripe(config: &config::Payments, home: &str) -> Result<(ConfiguredProvider, Payments), SetupError> {
    let url = if config.provider_url.is_empty() { &config.stripe_url } else { &config.provider_url };
    let address = url.parse()?;
    let key = read_private_file("payments.provider_key_file", &config.provider_key_file)?;
    let rates = stripe_rates(config);
    let stripe = Stripe::with_rates(address, &key, home, rates)?;
    let secret = read_private_file("payments.webhook_secret_file", &config.webhook_secret_file)?;
    let stripe = Arc::new(stripe);
    let webhooks = WebhookParser::new(&secret, stripe.clone()).ok_or(SetupError::StripeWebhookSecret)?;
    let payments = Payments {
        // The default name, "mock", would suggest to staff that no money moves.
        method: if config.method == "mock" { "stripe" } else { config.method.as_str() }.into(),
        parse_webhook: Arc::new(move |call| webhooks.verify_and_parse(call)),
        minimum_amounts: stripe::amounts::with_default_minimums(configured_minimums(config)),
        is_test: stripe.mode == Mode::Test,
        orders_per_second: Some(stripe.mode.rates(rates).orders_per_second(stripe::CALLS_PER_ORDER)),
    };
    Ok((ConfiguredProvider::Stripe(stripe, rates), payments))
}

fn parse_webhook(secret: &WebhookSecret, call: &RawWebhook<'_>) -> Result<ProviderEvent, WebhookError> {
    let header = |name: &str| (call.header)(name).unwrap_or_default();
    let (id, timestamp, signatures) = (header("webhook-id"), header("webhook-timestamp"), header("webhook-signature"));
    secret.check(&id, &timestamp, &signatures, call.body, call.now_ms)?;
    wire_format::parse_event(call.body).map_err(|error| WebhookError::Malformed(error.to_string()))
}
