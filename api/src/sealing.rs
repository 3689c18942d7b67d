//! Secrets that a node has to read again, such as Stripe keys, are encrypted (AES-256-GCM) with a key derived from the
//! cluster secret before they reach the log. The associated data says where each belongs, so it opens nowhere else.

use std::convert::Infallible;
use std::time::Duration;

use aws_lc_rs::aead::{AES_256_GCM, Aad, NONCE_LEN, Nonce, RandomizedNonceKey};
use booking::merchants::Sealed;

use crate::app::{App, own_request};
use crate::problem::{Kind, Problem};
use crate::tokens::Derived;
use crate::{merchants, wallets, webhooks};

/// How often the leader looks for secrets that are sealed under a former cluster secret.
const LOOK_EVERY: Duration = Duration::from_secs(5);

/// Where a sealed secret belongs.
pub struct Slot(pub(crate) String);

impl Slot {
    pub fn seal(&self, with: &Derived, secret: &str) -> Result<Sealed, Problem> {
        let failed = |_| Kind::Internal.detail("cannot encrypt the key");
        let key = RandomizedNonceKey::new(&AES_256_GCM, with.slot_sealing()).map_err(failed)?;
        let mut bytes = secret.as_bytes().to_vec();
        let nonce = key.seal_in_place_append_tag(Aad::from(self.0.as_bytes()), &mut bytes).map_err(failed)?;
        Ok(Sealed(nonce.as_ref().iter().copied().chain(bytes).collect()))
    }

    pub fn open_with(&self, with: &Derived, sealed: &Sealed) -> Option<String> {
        let (nonce, rest) = sealed.0.split_first_chunk::<NONCE_LEN>()?;
        let key = RandomizedNonceKey::new(&AES_256_GCM, with.slot_sealing()).ok()?;
        let mut bytes = rest.to_vec();
        let clear = key.open_in_place(Nonce::from(nonce), Aad::from(self.0.as_bytes()), &mut bytes).ok()?;
        String::from_utf8(clear.to_vec()).ok()
    }

    /// None if it was sealed under a cluster secret that this node does not have.
    pub(crate) fn open(&self, app: &App, sealed: &Sealed) -> Option<String> {
        app.tokens.good().find_map(|with| self.open_with(with, sealed))
    }

    /// The same secret under the newest cluster secret; none if it is under that already.
    pub(crate) fn reseal(&self, app: &App, old: &Sealed) -> Option<Sealed> {
        if self.open_with(&app.tokens, old).is_some() {
            return None;
        }
        self.seal(&app.tokens, &self.open(app, old)?).ok()
    }
}

/// Seals all secrets under the newest cluster secret as soon as every node has it, before the former one ends.
pub(crate) async fn keep(app: &App) -> Infallible {
    loop {
        app.cluster.wait_until_leads(true).await;
        if app.tokens.is_newest(&app.tokens) && app.tokens.good().count() > 1 {
            let outdated = [merchants::sealing::outdated, webhooks::secrets::outdated, wallets::credentials::outdated];
            for command in outdated.map(|of| of(app)).into_iter().flatten() {
                if let Err(error) = app.cluster.propose(None, own_request(command)).await {
                    tracing::warn!(%error, "cannot encrypt a stored key with the new cluster secret yet");
                    break;
                }
            }
        }
        tokio::time::sleep(LOOK_EVERY).await;
    }
}
