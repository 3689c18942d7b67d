//! Organizations' own Stripe accounts: checks their keys for the API, and provides the clients that the leader calls.
//! Stripe's URL always comes from the node's configuration.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};

use api::Tokens;
use api::payments::{
    AccountStatus, Gateway, Keys, ProviderEvent, ProviderFuture, RawWebhook, ServiceError, TestStep, WebhookError,
};
use booking::finance::merchants;
use booking::finance::money::Money;
use client::Address;
use effects::pacing::Rates;
use effects::{CallError, OpenAccountError, Payees, RetryPolicy};
use raft::Cluster;

use super::checks::CheckError;
use super::trial::Trial;
use super::webhooks::{EVENTS, WebhookParser};
use super::{CALLS_PER_ORDER, LOOKUP_TIMEOUT, Mode, Stripe, calls};
use crate::payments::error::InvalidStripeKey;

/// When the cache holds this many clients, those without a call are dropped. The others must stay, because each paces
/// its account's calls.
const CACHED_CLIENTS_MAX: usize = 64;

/// The clients of recently used accounts, by their API keys.
#[derive(Default)]
pub(in crate::payments) struct ClientCache(Mutex<BTreeMap<String, Arc<Stripe>>>);

impl fmt::Debug for ClientCache {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("ClientCache")
    }
}

#[derive(Debug)]
pub(crate) struct Accounts {
    pub(in crate::payments) address: Address,
    pub(in crate::payments) home: String,
    pub(in crate::payments) least_amount: Vec<Money>,
    pub(in crate::payments) live_rates: Rates,
    pub(in crate::payments) clients: ClientCache,
}

impl Accounts {
    fn open(&self, key: &str) -> Result<Stripe, InvalidStripeKey> {
        Stripe::with_rates(self.address.clone(), key, &self.home, self.live_rates)
    }

    /// Runs payment tasks at these accounts whenever this node is the leader.
    pub(crate) async fn run(self: Arc<Self>, cluster: Cluster, tokens: Arc<Tokens>) {
        let policy = RetryPolicy::paced(self.live_rates);
        let replica = cluster.clone();
        let open = Arc::new(move |id| {
            let keys = api::stripe_keys(&replica.state(), &tokens, id);
            let keys = keys.ok_or("the Stripe keys cannot be read: an owner must save them again")?;
            self.open_cached(&keys.key)
        });
        let open_for_tasks = open.clone();
        let payees = Payees::Own(Box::new(move |id| open_for_tasks(id)));
        tokio::join!(
            Box::pin(effects::run_for(cluster.clone(), payees, policy)),
            Box::pin(super::balance::run(&cluster, &*open))
        );
    }

    fn open_cached(&self, key: &str) -> Result<Arc<Stripe>, OpenAccountError> {
        let mut cache = self.clients.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(stripe) = cache.get(key) {
            return Ok(stripe.clone());
        }
        if cache.len() >= CACHED_CLIENTS_MAX {
            cache.retain(|_, stripe| Arc::strong_count(stripe) > 1);
        }
        let stripe = Arc::new(self.open(key)?);
        cache.insert(key.to_owned(), stripe.clone());
        Ok(stripe)
    }
}

impl Gateway for Accounts {
    fn identify(&self, mode: merchants::Mode, key: &str) -> ProviderFuture<Result<Box<str>, ServiceError>> {
        let stripe = self.open(key);
        Box::pin(async move {
            let stripe = stripe.map_err(|error| ServiceError::Refused(error.to_string()))?;
            if (stripe.mode == Mode::Live) != (mode == merchants::Mode::Live) {
                let why = format!("this is a {} key, and a {} key is needed here", stripe.mode, mode.name());
                return Err(ServiceError::Refused(why));
            }
            match tokio::time::timeout(LOOKUP_TIMEOUT, stripe.account()).await {
                Ok(Ok(account)) => Ok(account),
                Ok(Err(CallError::Refused(why))) => Err(ServiceError::Refused(why)),
                Ok(Err(CallError::Transient(why) | CallError::Busy(why))) => Err(ServiceError::Unreachable(why)),
                Err(_) => Err(ServiceError::Unreachable("Stripe did not answer in time".to_owned())),
            }
        })
    }

    fn check(&self, key: &str) -> ProviderFuture<Result<AccountStatus, ServiceError>> {
        let stripe = self.open(key);
        Box::pin(async move {
            let stripe = stripe.map_err(|error| ServiceError::Refused(error.to_string()))?;
            match tokio::time::timeout(LOOKUP_TIMEOUT * 2, Box::pin(stripe.check())).await {
                Ok(Ok(())) => Ok(AccountStatus::Ready),
                Ok(Err(error @ CheckError::CannotCharge)) => Ok(AccountStatus::CannotCharge(error.to_string())),
                Ok(Err(CheckError::Refused(why))) => Err(ServiceError::Refused(why)),
                Ok(Err(CheckError::Unreachable(why))) => Err(ServiceError::Unreachable(why)),
                Err(_) => Err(ServiceError::Unreachable("Stripe did not answer in time".to_owned())),
            }
        })
    }

    fn parse_webhook(&self, keys: &Keys, call: &RawWebhook<'_>) -> Result<ProviderEvent, WebhookError> {
        let webhooks = self.open_cached(&keys.key).ok().and_then(|to| WebhookParser::new(&keys.webhook_secret, to));
        webhooks.ok_or(WebhookError::Signature("the webhook secret must be saved again"))?.verify_and_parse(call)
    }

    fn run_test_payment(&self, key: &str, amount: Money) -> ProviderFuture<Vec<TestStep>> {
        let trial = self.open(key).map(|stripe| Trial::new(stripe, amount));
        Box::pin(async move {
            let why = match trial {
                Ok(Ok(trial)) => return Box::pin(trial.run_unattended()).await,
                Ok(Err(error)) => error.to_string(),
                Err(error) => error.to_string(),
            };
            vec![TestStep { step: "page", failure: Some(why) }]
        })
    }

    fn events(&self) -> &'static [&'static str] {
        EVENTS
    }

    fn api_version(&self) -> &'static str {
        calls::API_VERSION
    }

    fn minimum_amounts(&self) -> &[Money] {
        &self.least_amount
    }

    fn orders_per_second(&self, mode: merchants::Mode) -> u32 {
        let mode = if mode == merchants::Mode::Live { Mode::Live } else { Mode::Test };
        mode.rates(self.live_rates).orders_per_second(CALLS_PER_ORDER)
    }
}
