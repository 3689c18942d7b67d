//! `/api/v1/cluster/mail/…`: which mail server the cluster uses, and saving and testing one. `node` talks to the
//! server, and implements [`MailService`] for these routes.
//!
//! - `delays`: whether e-mails are late, or will be
//! - `secrets`: the password or client secret, sealed under the cluster secret
//! - `settings`: saving, testing and turning off
//! - `status`: the server in use, and the e-mails that wait for it

pub(crate) mod delays;
pub(crate) mod secrets;
pub(crate) mod settings;
pub(crate) mod status;

use std::fmt;

use booking::messages::mail_server::MailServer;
use booking::messages::pauses::PauseCause;
use composer::Email;
use futures_util::future::BoxFuture;

/// A mail server with its decrypted secret. Has no `Debug`, so that the secret cannot end up in a log.
#[derive(Clone, PartialEq, Eq)]
pub struct MailAccount {
    pub server: MailServer,
    /// `None` if it was sealed under a cluster secret that this node does not have.
    pub secret: Option<String>,
}

pub struct TestEmail {
    /// Unique, for the `Message-ID`.
    pub id: String,
    pub to: String,
    pub email: Email,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MailFailure {
    /// A value cannot work, so no connection was made. Has the JSON pointer to it in the request.
    Invalid(&'static str, String),
    /// The server's reply, or why there is none.
    Failed(PauseCause, String),
    /// The server's reply about the recipient.
    Recipient(String),
}

pub trait MailService: fmt::Debug + Send + Sync {
    /// The server in this node's configuration.
    fn configured(&self) -> Option<MailServer>;

    /// The most e-mails a second of one organization, with any server. 0 if none is configured.
    fn per_second(&self) -> u32;

    /// Signs in to `account`, or to the configured server, and names the sender. Sends `test` if there is one.
    fn try_server(
        &self,
        account: Option<MailAccount>,
        test: Option<TestEmail>,
    ) -> BoxFuture<'static, Result<(), MailFailure>>;
}
