//! Sealed Stripe keys. Each opens only for its organization, account, mode and purpose.

use booking::Command;
use booking::command::{ChangeMerchant, MerchantChange};
use booking::ids::OrganizationId;
use booking::merchants::{Account, AccountId, Mode};

use super::gateway::Keys;
use crate::app::App;
use crate::sealing::Slot;

/// Where an account's key and its webhook secret belong.
pub fn slots(organization: OrganizationId, mode: Mode, reference: &str) -> [Slot; 2] {
    ["key", "webhook"].map(|purpose| Slot(format!("{organization} {} {purpose} {reference}", mode.name())))
}

/// None if they were sealed under a cluster secret that this node does not have.
pub(super) fn open(app: &App, organization: OrganizationId, account: &Account) -> Option<Keys> {
    let [key, webhook] = slots(organization, account.mode, &account.reference);
    Some(Keys { key: key.open(app, &account.key)?, webhook_secret: webhook.open(app, &account.webhook_secret)? })
}

pub(crate) fn keys(app: &App, id: AccountId) -> Option<Keys> {
    open(app, id.organization, app.cluster.state().merchant_account(id)?)
}

/// The commands that seal keys under the newest cluster secret.
pub(crate) fn outdated(app: &App) -> Vec<Command> {
    let mut commands = Vec::new();
    for (AccountId { organization, .. }, account) in app.cluster.state().merchant_accounts() {
        let slots = slots(organization, account.mode, &account.reference);
        for (slot, old) in slots.iter().zip([&account.key, &account.webhook_secret]) {
            let change = slot.reseal(app, old).map(|new| MerchantChange::Reseal { old: old.clone(), new });
            commands
                .extend(change.map(|change| Command::ChangeMerchant(ChangeMerchant { organization, change }.into())));
        }
    }
    commands
}
