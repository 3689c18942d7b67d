//! The payment provider over HTTP: what the configuration says of it, made into what the leader calls and what the edge
//! listens to. Deliberately not here: what follows from what it says (`booking::payments`), when it is called (`effects`).
//!
//! | file | what |
//! |---|---|
//! | `http` `form` `signature` | the generic provider: calls to it, its JSON, and its webhooks (Standard Webhooks) |
//! | `stripe/` | Stripe |
//! | `connections` | connections that are kept between calls |

mod connections;
mod form;
#[cfg(feature = "fuzz")]
pub(crate) mod fuzz;
mod http;
pub(crate) mod signature;
pub(crate) mod stripe;

use std::sync::Arc;

use api::payments::{Call, Heard, Payments, Unheard};
use client::Address;
use effects::Pace;
use raft::Cluster;

use crate::config::{self, Mistakes, ProviderKind, read_private, read_secret};

use http::HttpProvider;
use signature::WebhookSecret;
use stripe::accounts::Accounts;
use stripe::webhooks::Webhooks;
use stripe::{Mode, Stripe};

/// The provider that the configuration chose.
pub(crate) enum Chosen {
    Generic(HttpProvider),
    Stripe(Arc<Stripe>),
}

impl Chosen {
    /// Calls the provider whenever this node leads.
    pub(crate) async fn work(self, cluster: Cluster) {
        match self {
            Self::Generic(provider) => Box::pin(effects::run(cluster, Arc::new(provider), Pace::DEFAULT)).await,
            Self::Stripe(stripe) => {
                match stripe.mode {
                    Mode::Live => tracing::info!("payments go to Stripe in live mode"),
                    Mode::Test => tracing::warn!("payments go to Stripe in test mode: test cards buy real tickets"),
                }
                Box::pin(effects::run(cluster, stripe, Pace::DEFAULT)).await;
            }
        }
    }
}

/// The provider as the leader calls it and as the edge listens to it; none if the configuration names none. `home` is
/// the cluster's public URL.
pub(crate) fn set_up(config: &config::Payments, home: &str) -> Result<Option<(Chosen, Payments)>, Mistakes> {
    let set_up = match config.provider {
        ProviderKind::Generic if config.provider_url.is_empty() => return Ok(None),
        ProviderKind::Generic => set_up_generic(config),
        ProviderKind::Stripe => set_up_stripe(config, home),
    };
    set_up.map(Some).map_err(|why| Mistakes(vec![why]))
}

/// Stripe for organizations' own accounts; none unless the configuration turns them on.
pub(crate) fn own_accounts(config: &config::Payments, home: &str) -> Result<Option<Arc<Accounts>>, Mistakes> {
    if !config.own_accounts {
        return Ok(None);
    }
    let address = config.stripe_url.parse().map_err(|why| Mistakes(vec![format!("payments.stripe_url: {why}")]))?;
    // The configured minimums are those of the cluster's account.
    let least_amount = stripe::amounts::least(Vec::new());
    Ok(Some(Arc::new(Accounts { address, home: home.to_owned(), least_amount })))
}

fn address(url: &str) -> Result<Address, String> {
    url.parse().map_err(|why| format!("payments.provider_url: {why}"))
}

fn least_amount(config: &config::Payments) -> Vec<booking::money::Money> {
    config.least_amount.iter().filter_map(|least| Payments::amount(least)).collect()
}

fn set_up_generic(config: &config::Payments) -> Result<(Chosen, Payments), String> {
    let address = address(&config.provider_url)?;
    let key = read_secret("payments.provider_key_file", &config.provider_key_file)?;
    let secret = read_secret("payments.webhook_secret_file", &config.webhook_secret_file)?;
    let secret = WebhookSecret::read(&secret)
        .ok_or("payments.webhook_secret_file: expected whsec_ and base64 of 24 to 64 bytes")?;
    let payments = Payments {
        method: config.method.as_str().into(),
        listen: Arc::new(move |call| listen(&secret, call)),
        least_amount: least_amount(config),
        is_test: false,
    };
    Ok((Chosen::Generic(HttpProvider::new(address, &key)), payments))
}

fn set_up_stripe(config: &config::Payments, home: &str) -> Result<(Chosen, Payments), String> {
    let address = address(if config.provider_url.is_empty() { &config.stripe_url } else { &config.provider_url })?;
    let key = read_private("payments.provider_key_file", &config.provider_key_file)?;
    let stripe = Stripe::new(address, &key, home).map_err(|why| format!("payments.provider_key_file: {why}"))?;
    let secret = read_private("payments.webhook_secret_file", &config.webhook_secret_file)?;
    let stripe = Arc::new(stripe);
    let webhooks = Webhooks::new(&secret, stripe.clone())
        .ok_or("payments.webhook_secret_file: expected the signing secret of a Stripe webhook endpoint (whsec_…)")?;
    let payments = Payments {
        // The default name would tell staff that no money moves.
        method: if config.method == "mock" { "stripe" } else { config.method.as_str() }.into(),
        listen: Arc::new(move |call| webhooks.listen(call)),
        least_amount: stripe::amounts::least(least_amount(config)),
        is_test: stripe.mode == Mode::Test,
    };
    Ok((Chosen::Stripe(stripe), payments))
}

fn listen(secret: &WebhookSecret, call: &Call<'_>) -> Result<Heard, Unheard> {
    let header = |name: &str| (call.header)(name).unwrap_or_default();
    let (id, timestamp, signatures) = (header("webhook-id"), header("webhook-timestamp"), header("webhook-signature"));
    secret.check(&id, &timestamp, &signatures, call.body, call.now_ms).map_err(Unheard::Signature)?;
    form::heard(call.body).map_err(Unheard::Malformed)
}
