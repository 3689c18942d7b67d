//! The secrets that webhooks are signed with: `whsec_` and 32 random bytes in base64, as Standard Webhooks has them.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use booking::Command;
use booking::command::{ChangeWebhook, WebhookChange};
use booking::ids::OrganizationId;
use booking::merchants::Sealed;
use booking::webhooks::Webhook;

use crate::app::App;
use crate::problem::Problem;
use crate::sealing::Slot;

fn slot(organization: OrganizationId) -> Slot {
    Slot(format!("{organization} webhooks"))
}

/// A new one.
pub(super) fn make(app: &App, organization: OrganizationId) -> Result<Sealed, Problem> {
    slot(organization).seal(&app.tokens, &format!("whsec_{}", STANDARD.encode(rand::random::<[u8; 32]>())))
}

fn in_use(webhook: &Webhook, now_ms: u64) -> impl Iterator<Item = &Sealed> {
    let former = webhook.former_secret.iter().filter(move |(_, until_ms)| *until_ms > now_ms);
    [&webhook.secret].into_iter().chain(former.map(|(secret, _)| secret))
}

/// Those that sign now, the newest first.
pub(super) fn open(app: &App, webhook: &Webhook) -> Vec<String> {
    in_use(webhook, app.now_ms()).filter_map(|sealed| slot(webhook.organization).open(app, sealed)).collect()
}

/// The commands that seal secrets under the newest cluster secret.
pub(crate) fn outdated(app: &App) -> Vec<Command> {
    let (mut commands, now_ms) = (Vec::new(), app.now_ms());
    for webhook in app.cluster.state().webhooks() {
        let Webhook { id, organization, .. } = **webhook;
        for old in in_use(webhook, now_ms) {
            let change = slot(organization).reseal(app, old).map(|new| WebhookChange::Reseal { old: old.clone(), new });
            commands
                .extend(change.map(|change| Command::ChangeWebhook(ChangeWebhook { organization, id, change }.into())));
        }
    }
    commands
}
