//! Health conditions: what can be wrong with a cluster, each with its consequence and remedy. The alert e-mails, System
//! health, the metrics, `usher doctor`, `usher top` and `usher cluster status` all show this one list.
//!
//! None of it is in the replicated state, because it matters most when the cluster has no majority.
//!
//! - `kinds`: one row for each kind of condition
//! - `source`, `stalls`: gathering the facts from all nodes, and from the outboxes
//! - `observation`, `backup`: finding the conditions in them
//! - `view`: `/api/v1/cluster/health`

pub(crate) mod backup;
pub(crate) mod kinds;
pub(crate) mod observation;
pub(crate) mod source;
mod stalls;
pub(crate) mod view;

use booking::messages::contacts::Channel;
use booking::messages::pauses::PauseCause;
use serde::{Deserialize, Serialize};

use kinds::ConditionKind;

/// Identifies a condition: its kind, and the URL of the node that it is about, if any.
pub type ConditionKey = (ConditionKind, Option<String>);

/// Something that is wrong now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Condition {
    pub kind: ConditionKind,
    /// The URL of the node that it is about.
    pub node: Option<String>,
    /// What was seen, such as a figure or a server's reply.
    pub detail: String,
    /// The kind's remedy, or a more exact one.
    pub remedy: String,
    /// When it was first seen, by the clock of the node that saw it.
    pub since_ms: u64,
}

impl Condition {
    pub fn key(&self) -> ConditionKey {
        (self.kind, self.node.clone())
    }

    /// The title, with the node if there is one.
    pub fn headline(&self) -> String {
        let title = self.kind.describe().title;
        self.node.as_ref().map_or_else(|| title.to_owned(), |node| format!("{title}: {node}"))
    }
}

/// What to do when a mail server or gateway accepts no messages.
pub fn pause_remedy(channel: Channel, cause: PauseCause) -> &'static str {
    match (cause, channel == Channel::Email) {
        (PauseCause::Unreachable, true) => {
            "Correct server, port and security under Settings › Mail server or in [mail], or check firewalls and routes."
        }
        (PauseCause::SignIn, true) => {
            "Correct the user and the password or OAuth client under Settings › Mail server or in [mail]."
        }
        (PauseCause::Quota, true) => {
            "Wait for the limit to pass. Enter it under Settings › Mail server, or as mail.letters_per_minute, _hour or _day, to \
             keep a part of it for tickets."
        }
        (PauseCause::Sender, true) => "Allow the account to send as the sender, or correct that address.",
        (PauseCause::Refusals, true) => "Ask whoever runs the mail server what its reply means.",
        (PauseCause::Unreachable, false) => "Correct sms.url, or check firewalls and routes.",
        (PauseCause::SignIn | PauseCause::Quota | PauseCause::Sender | PauseCause::Refusals, false) => {
            ConditionKind::SmsPaused.describe().remedy
        }
    }
}
