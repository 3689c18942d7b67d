//! Organizations' own Stripe accounts: what the API asks about their keys, and the accounts that the leader calls.
//! Stripe's address comes from the node's configuration alone.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use api::Api;
use api::payments::{Call, Gateway, Heard, KeyFault, Keys, Later, Tried, Unheard};
use booking::merchants::{self, AccountId};
use booking::money::Money;
use client::Address;
use effects::{Failure, Pace, Payees};
use raft::Cluster;

use super::trial::Trial;
use super::webhooks::{EVENTS, Webhooks};
use super::{ASKED_WITHIN, Mode, Stripe, calls};

/// Accounts whose connections are kept open.
const KEPT_MAX: usize = 64;

/// Accounts that were called lately, each with the key that it was opened with.
type Kept = Mutex<BTreeMap<AccountId, (String, Arc<Stripe>)>>;

#[derive(Debug)]
pub(crate) struct Accounts {
    pub(in crate::payments) address: Address,
    pub(in crate::payments) home: String,
    pub(in crate::payments) least_amount: Vec<Money>,
}

impl Accounts {
    fn open(&self, key: &str) -> Result<Stripe, String> {
        Stripe::new(self.address.clone(), key, &self.home)
    }

    /// Calls the accounts whenever this node leads.
    pub(crate) async fn work(self: Arc<Self>, cluster: Cluster, api: Api) {
        let kept = Kept::default();
        let open = move |id| {
            let keys = api.stripe_keys(id).ok_or("the Stripe keys cannot be read: an owner must save them again")?;
            self.open_kept(&kept, id, keys.key)
        };
        Box::pin(effects::run_for(cluster, Payees::Own(Box::new(open)), Pace::DEFAULT)).await;
    }

    fn open_kept(&self, kept: &Kept, id: AccountId, key: String) -> Result<Arc<Stripe>, String> {
        let mut kept = kept.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, stripe)) = kept.get(&id).filter(|(known, _)| *known == key) {
            return Ok(stripe.clone());
        }
        if kept.len() >= KEPT_MAX {
            kept.clear();
        }
        let stripe = Arc::new(self.open(&key)?);
        kept.insert(id, (key, stripe.clone()));
        Ok(stripe)
    }
}

impl Gateway for Accounts {
    fn identify(&self, mode: merchants::Mode, key: &str) -> Later<Result<Box<str>, KeyFault>> {
        let stripe = self.open(key);
        Box::pin(async move {
            let stripe = stripe.map_err(KeyFault::Refused)?;
            if (stripe.mode == Mode::Live) != (mode == merchants::Mode::Live) {
                let why = format!("this is a {} key, and a {} key is needed here", stripe.mode, mode.name());
                return Err(KeyFault::Refused(why));
            }
            match tokio::time::timeout(ASKED_WITHIN, stripe.account()).await {
                Ok(Ok(account)) => Ok(account),
                Ok(Err(Failure::Refused(why))) => Err(KeyFault::Refused(why)),
                Ok(Err(Failure::Passing(why) | Failure::Busy(why))) => Err(KeyFault::Unreachable(why)),
                Err(_) => Err(KeyFault::Unreachable("Stripe did not answer in time".to_owned())),
            }
        })
    }

    fn listen(&self, keys: &Keys, call: &Call<'_>) -> Result<Heard, Unheard> {
        let webhooks = self.open(&keys.key).ok().and_then(|to| Webhooks::new(&keys.webhook_secret, Arc::new(to)));
        webhooks.ok_or(Unheard::Signature("the webhook secret must be saved again"))?.listen(call)
    }

    fn try_out(&self, key: &str, amount: Money) -> Later<Vec<Tried>> {
        let trial = self.open(key).and_then(|stripe| Trial::new(stripe, amount));
        Box::pin(async move {
            match trial {
                Ok(trial) => Box::pin(trial.unattended()).await,
                Err(why) => vec![Tried { step: "page", outcome: Err(why) }],
            }
        })
    }

    fn events(&self) -> &'static [&'static str] {
        EVENTS
    }

    fn api_version(&self) -> &'static str {
        calls::API_VERSION
    }

    fn least_amount(&self) -> &[Money] {
        &self.least_amount
    }
}
