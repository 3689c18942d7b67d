//! The mail server that an operator has saved. A node whose configuration names one uses that instead.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::command::rejection::Rejection;
use crate::command::{ChangeMailServer, MailServerChange, text};
use crate::finance::merchants::Sealed;
use crate::identity::audit::drafts::{Draft, entry};
use crate::identity::audit::{Action, AuditLog};
use crate::limits;
use crate::state::{Context, State};

/// Bulk messages leave one part in this many of each sending limit unused.
pub const RESERVED_ONE_IN: usize = 5;

/// How connections are encrypted. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum MailSecurity {
    Tls,
    Starttls,
    None,
}

/// The client that fetches access tokens for `AUTH XOAUTH2`.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MailOauth {
    pub token_url: Box<str>,
    pub client_id: Box<str>,
}

/// Everything that decides who gets to see the password or the client secret.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MailConnection {
    pub host: Box<str>,
    pub port: u16,
    pub security: MailSecurity,
    /// Empty: no sign-in.
    pub user: Box<str>,
    pub oauth: Option<MailOauth>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MailServer {
    pub connection: MailConnection,
    pub sender: Box<str>,
    /// Empty: replies go to the sender.
    pub reply_to: Box<str>,
    /// The most e-mails in any minute, hour and day. 0: no limit.
    pub per_minute: u32,
    pub per_hour: u32,
    pub per_day: u32,
    pub connections: u16,
}

impl MailServer {
    pub fn check(&self) -> Result<(), Rejection> {
        let MailConnection { host, port, user, oauth, security: _ } = &self.connection;
        let oauth = oauth.iter().flat_map(|oauth| [("token_url", &oauth.token_url), ("client_id", &oauth.client_id)]);
        let texts = [("host", host), ("user", user), ("sender", &self.sender), ("reply_to", &self.reply_to)];
        for (field, value) in texts.into_iter().chain(oauth) {
            text::at_most(field, value, limits::MAIL_TEXT_CHARS_MAX)?;
        }
        text::between("port", *port, 1, u16::MAX)?;
        for (field, limit) in [("per_minute", self.per_minute), ("per_hour", self.per_hour), ("per_day", self.per_day)]
        {
            text::between(field, limit, 0, limits::MAIL_QUOTA_MAX)?;
        }
        text::between("connections", self.connections, 1, limits::MAIL_CONNECTIONS_MAX)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct MailSettings {
    pub server: MailServer,
    /// The password or the OAuth client's secret; an empty text without a sign-in.
    pub secret: Sealed,
}

impl MailSettings {
    pub fn check(&self) -> Result<(), Rejection> {
        self.server.check()?;
        text::count("bytes of the secret", self.secret.0.len(), 1, limits::MAIL_SECRET_BYTES_MAX)
    }
}

pub(crate) fn change(state: &mut State, cx: &mut Context, c: &ChangeMailServer) -> Result<(), Rejection> {
    let table = &mut state.messages.mail_server;
    match &c.0 {
        MailServerChange::Set(settings) => {
            settings.check()?;
            table.insert(&mut cx.journal, (), Arc::new(settings.clone()));
        }
        MailServerChange::TurnOff => {
            table.remove(&mut cx.journal, ());
        }
        MailServerChange::Reseal { old, new } => {
            if table.get(&()).is_some_and(|settings| settings.secret == *old) {
                table.update(&mut cx.journal, (), |settings| settings.secret = new.clone());
            }
        }
    }
    Ok(())
}

pub(crate) fn audit(c: &ChangeMailServer) -> Option<Draft> {
    match &c.0 {
        MailServerChange::Set(settings) => {
            let MailConnection { host, port, .. } = &settings.server.connection;
            Some(entry(AuditLog::Cluster, Action::MailServerSet, "").named(&format!("{host}:{port}")))
        }
        MailServerChange::TurnOff => Some(entry(AuditLog::Cluster, Action::MailServerTurnedOff, "")),
        MailServerChange::Reseal { .. } => None,
    }
}

impl State {
    pub fn mail_settings(&self) -> Option<&Arc<MailSettings>> {
        self.messages.mail_server.get(&())
    }
}
