//! Keeps passes up to date while this node leads. `apple`: push notifications; `http2`: their protocol; `google`: Google's
//! REST API. Deliberately not here: what a pass looks like (`api`), and when it is updated (`effects`).

mod apple;
mod google;
mod http2;

use std::sync::Arc;
use std::time::Duration;

use anyhow::anyhow;
use api::{Api, PassUpdate};
use effects::{Failure, Pace};
use raft::Cluster;

use crate::config;
use apple::Apple;
use google::Google;

/// Time for one update, with all its requests.
const UPDATED_WITHIN: Duration = Duration::from_secs(30);

/// Apple and Google, at the configured addresses.
pub(crate) struct Wallets {
    apple: Arc<Apple>,
    google: Google,
}

impl Wallets {
    pub(crate) fn set_up(config: &config::Wallets) -> anyhow::Result<Self> {
        let wrong = |why: String| anyhow!("wallets: {why}");
        let apple = Arc::new(Apple::at(config.apple_push_url.parse().map_err(wrong)?));
        Ok(Self { apple, google: Google::of(config).map_err(wrong)? })
    }

    /// What the API asks of Google.
    pub(crate) fn google(&self) -> Arc<dyn api::GoogleWallet> {
        Arc::new(self.google.clone())
    }

    /// Updates passes until it is dropped.
    pub(crate) async fn work(self, cluster: Cluster, api: Api) {
        let sweeping = Arc::clone(&self.apple);
        let tell = move |id| {
            let (update, apple, google) = (api.pass_update(id), Arc::clone(&self.apple), self.google.clone());
            let told = async move {
                match update.map_err(|why| Failure::Busy(why.to_owned()))? {
                    PassUpdate::Apple(push) => apple.push(push).await,
                    PassUpdate::Google(pass) => google.store(&pass).await,
                }
            };
            async move {
                let told = tokio::time::timeout(UPDATED_WITHIN, Box::pin(told)).await;
                told.unwrap_or_else(|_| Err(Failure::Busy("there was no response in time".to_owned())))
            }
        };
        tokio::join!(effects::update_passes(cluster, tell, Pace::PASSES), sweeping.close_idle());
    }
}
