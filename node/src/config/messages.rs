//! What is sent besides e-mails: `[sms]`, `[push]`, `[webhooks]` and `[wallets]`.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// `[sms]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Sms {
    /// Where the gateway takes a message; empty: there is none.
    pub(crate) url: String,
    /// How it is asked.
    pub(crate) method: String,
    /// Lines of the request's head.
    pub(crate) headers: Vec<String>,
    /// File with what stands for `{secret}` in them.
    pub(crate) secret_file: PathBuf,
    /// The request's body.
    pub(crate) body: String,
    /// Whom messages are from.
    pub(crate) sender: String,
    /// What an answer says if the message was taken; empty: its status alone tells.
    pub(crate) taken: String,
    /// What answers say if this message will never be taken.
    pub(crate) refused: Vec<String>,
    /// Messages that are sent in a second.
    pub(crate) messages_per_second: u32,
}

/// `[push]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Push {
    /// Whom a push service writes to; empty: nothing is sent.
    pub(crate) contact: String,
    /// Hosts of push services.
    pub(crate) services: Vec<String>,
}

/// `[webhooks]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Webhooks {
    /// Whether this node sends them while it leads.
    pub(crate) send: bool,
    /// Networks that webhooks may be sent to although they are private, or without TLS.
    pub(crate) allowed_networks: Vec<String>,
}

impl Webhooks {
    /// The rules have checked them.
    pub(crate) fn networks(&self) -> Vec<api::Network> {
        self.allowed_networks.iter().filter_map(|network| network.parse().ok()).collect()
    }
}

/// `[wallets]`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Wallets {
    /// Whether this node updates passes while it leads.
    pub(crate) send: bool,
    pub(crate) apple_push_url: String,
    pub(crate) google_api_url: String,
    pub(crate) google_token_url: String,
    pub(crate) google_save_url: String,
}

impl Default for Wallets {
    fn default() -> Self {
        Self {
            send: true,
            apple_push_url: "https://api.push.apple.com".to_owned(),
            google_api_url: "https://walletobjects.googleapis.com".to_owned(),
            google_token_url: "https://oauth2.googleapis.com/token".to_owned(),
            google_save_url: "https://pay.google.com/gp/v/save".to_owned(),
        }
    }
}

impl Default for Sms {
    fn default() -> Self {
        Self {
            url: String::new(),
            method: "POST".to_owned(),
            headers: Vec::new(),
            secret_file: PathBuf::new(),
            body: String::new(),
            sender: String::new(),
            taken: String::new(),
            refused: Vec::new(),
            messages_per_second: 5,
        }
    }
}

impl Default for Push {
    fn default() -> Self {
        // Of Chrome and most others, Firefox, Safari, and Edge.
        let services =
            ["fcm.googleapis.com", "updates.push.services.mozilla.com", "*.push.apple.com", "*.notify.windows.com"];
        Self { contact: String::new(), services: services.map(str::to_owned).to_vec() }
    }
}

impl Default for Webhooks {
    fn default() -> Self {
        Self { send: true, allowed_networks: Vec::new() }
    }
}
