//! Stripe keys are encrypted (AES-256-GCM) with a key derived from the cluster secret before they reach the log. The
//! associated data names organization, account, mode and purpose, so a sealed key opens nowhere else.

use std::convert::Infallible;
use std::time::Duration;

use aws_lc_rs::aead::{AES_256_GCM, Aad, NONCE_LEN, Nonce, RandomizedNonceKey};
use booking::command::{Actor, ChangeMerchant, MerchantChange};
use booking::ids::OrganizationId;
use booking::merchants::{Account, AccountId, Mode, Sealed};
use booking::{Command, Request};

use super::gateway::Keys;
use crate::app::App;
use crate::problem::{Kind, Problem};
use crate::tokens::Derived;

/// How often the leader looks for keys that are sealed under a former cluster secret.
const LOOK_EVERY: Duration = Duration::from_secs(5);

/// Where a sealed secret belongs.
pub(super) struct Slot(String);

impl Slot {
    /// Those of an account's key and of its webhook secret.
    pub(super) fn both(organization: OrganizationId, mode: Mode, reference: &str) -> [Self; 2] {
        ["key", "webhook"].map(|purpose| Self(format!("{organization} {} {purpose} {reference}", mode.name())))
    }

    pub(super) fn seal(&self, with: &Derived, secret: &str) -> Result<Sealed, Problem> {
        let failed = |_| Kind::Internal.detail("cannot encrypt the key");
        let key = RandomizedNonceKey::new(&AES_256_GCM, with.payment_sealing()).map_err(failed)?;
        let mut bytes = secret.as_bytes().to_vec();
        let nonce = key.seal_in_place_append_tag(Aad::from(self.0.as_bytes()), &mut bytes).map_err(failed)?;
        Ok(Sealed(nonce.as_ref().iter().copied().chain(bytes).collect()))
    }

    fn open_with(&self, with: &Derived, sealed: &Sealed) -> Option<String> {
        let (nonce, rest) = sealed.0.split_first_chunk::<NONCE_LEN>()?;
        let key = RandomizedNonceKey::new(&AES_256_GCM, with.payment_sealing()).ok()?;
        let mut bytes = rest.to_vec();
        let clear = key.open_in_place(Nonce::from(nonce), Aad::from(self.0.as_bytes()), &mut bytes).ok()?;
        String::from_utf8(clear.to_vec()).ok()
    }

    fn open(&self, app: &App, sealed: &Sealed) -> Option<String> {
        app.tokens.good().find_map(|with| self.open_with(with, sealed))
    }
}

/// None if they were sealed under a cluster secret that this node does not have.
pub(super) fn open(app: &App, organization: OrganizationId, account: &Account) -> Option<Keys> {
    let [key, webhook] = Slot::both(organization, account.mode, &account.reference);
    Some(Keys { key: key.open(app, &account.key)?, webhook_secret: webhook.open(app, &account.webhook_secret)? })
}

pub(crate) fn keys(app: &App, id: AccountId) -> Option<Keys> {
    open(app, id.organization, app.cluster.state().merchant_account(id)?)
}

/// Seals all keys under the newest cluster secret as soon as every node has it, before the former one ends.
pub(crate) async fn keep(app: &App) -> Infallible {
    loop {
        app.cluster.wait_until_leads(true).await;
        for change in outdated(app) {
            let (lane, command) = (change.organization.0, Command::ChangeMerchant(Box::new(change)));
            let request = Request { actor: Actor::Node, idempotency: None, command, origin: None };
            if let Err(error) = app.cluster.propose(lane, request).await {
                tracing::warn!(%error, "cannot encrypt a Stripe key with the new cluster secret yet");
                break;
            }
        }
        tokio::time::sleep(LOOK_EVERY).await;
    }
}

fn outdated(app: &App) -> Vec<ChangeMerchant> {
    let newest: &Derived = &app.tokens;
    if !app.tokens.is_newest(newest) || app.tokens.good().count() == 1 {
        return Vec::new();
    }
    let mut changes = Vec::new();
    for (AccountId { organization, .. }, account) in app.cluster.state().merchant_accounts() {
        let slots = Slot::both(organization, account.mode, &account.reference);
        for (slot, old) in slots.iter().zip([&account.key, &account.webhook_secret]) {
            if slot.open_with(newest, old).is_none()
                && let Some(new) = slot.open(app, old).and_then(|secret| slot.seal(newest, &secret).ok())
            {
                changes.push(ChangeMerchant { organization, change: MerchantChange::Reseal { old: old.clone(), new } });
            }
        }
    }
    changes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_opens_only_where_it_was_sealed() {
        let (ours, other) = (Derived::new(b"one secret"), Derived::new(b"another secret"));
        let [key, webhook] = Slot::both(OrganizationId(1), Mode::Live, "acct_1");
        let sealed = key.seal(&ours, "sk_live_1").ok().unwrap();
        assert_eq!(key.open_with(&ours, &sealed).as_deref(), Some("sk_live_1"));
        assert_eq!((key.open_with(&other, &sealed), webhook.open_with(&ours, &sealed)), (None, None));
        for (organization, mode, account) in
            [(2, Mode::Live, "acct_1"), (1, Mode::Test, "acct_1"), (1, Mode::Live, "acct_2")]
        {
            let [elsewhere, _] = Slot::both(OrganizationId(organization), mode, account);
            assert_eq!(elsewhere.open_with(&ours, &sealed), None);
        }
    }
}
