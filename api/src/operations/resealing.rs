//! Encrypts stored secrets again after the cluster secret has been replaced.

use std::time::Duration;

use crate::app::{App, idempotent_node_request};
use crate::finance::merchants;
use crate::integrations::webhooks;
use crate::selling::wallets;

/// How often the leader checks for secrets that are sealed under a previous cluster secret.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// The leader's task that reseals all secrets under the newest cluster secret as soon as every node has it, before the
/// previous one expires.
pub(crate) async fn run(app: &App) -> ! {
    loop {
        app.cluster.wait_for_leadership(true).await;
        if app.tokens.is_newest(&app.tokens) && app.tokens.valid_keys().count() > 1 {
            let outdated = [
                merchants::secrets::reseal_commands,
                webhooks::secrets::reseal_commands,
                wallets::credentials::reseal_commands,
                super::certificate::store::reseal_commands,
                crate::messages::mail_server::secrets::reseal_commands,
                super::continuous_backup::secrets::reseal_commands,
            ];
            for command in outdated.map(|find_outdated| find_outdated(app)).into_iter().flatten() {
                if let Err(error) = app.cluster.propose(None, idempotent_node_request(command)).await {
                    tracing::warn!(%error, "cannot encrypt a stored key with the new cluster secret yet");
                    break;
                }
            }
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
