//! The mail server that an operator has saved: trying it for the API, and following its changes.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use api::{MailAccount, MailFailure, MailService, TestEmail, Tokens};
use booking::messages::mail_server::{MailConnection, MailOauth, MailSecurity, MailServer};
use booking::messages::pauses::PauseCause;
use effects::{RetryPolicy, SendError};
use futures_util::future::BoxFuture;
use lettre::message::Mailbox;
use raft::Cluster;
use tokio::time::{sleep, timeout};

use super::{Mailer, no_response, retry_policy, set_up};
use crate::config::{self, ConfigErrors, SAFE_URL_RULE, Security, is_safe_url};

/// Somebody is waiting for the answer, perhaps behind a proxy with a timeout.
const TRY_TIMEOUT: Duration = Duration::from_secs(25);
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// `[mail]` as it would be with this server. What cannot be saved, such as `tls_ca`, stays as configured.
fn as_config(base: &config::Mail, server: &MailServer) -> config::Mail {
    let MailConnection { host, port, security, user, oauth } = &server.connection;
    config::Mail {
        server: host.to_string(),
        port: *port,
        security: match security {
            MailSecurity::Tls => Security::Tls,
            MailSecurity::Starttls => Security::Starttls,
            MailSecurity::None => Security::None,
        },
        user: user.to_string(),
        oauth_token_url: oauth.as_ref().map_or_default(|oauth| oauth.token_url.to_string()),
        oauth_client_id: oauth.as_ref().map_or_default(|oauth| oauth.client_id.to_string()),
        sender: server.sender.to_string(),
        reply_to: server.reply_to.to_string(),
        letters_per_minute: server.per_minute,
        letters_per_hour: server.per_hour,
        letters_per_day: server.per_day,
        connections: server.connections.into(),
        ..base.clone()
    }
}

fn from_config(config: &config::Mail) -> MailServer {
    let oauth = MailOauth { token_url: (*config.oauth_token_url).into(), client_id: (*config.oauth_client_id).into() };
    let connection = MailConnection {
        host: (*config.server).into(),
        port: config.port,
        security: match config.security {
            Security::Tls => MailSecurity::Tls,
            Security::Starttls => MailSecurity::Starttls,
            Security::None => MailSecurity::None,
        },
        user: (*config.user).into(),
        oauth: Some(oauth).filter(|oauth| !oauth.token_url.is_empty()),
    };
    MailServer {
        connection,
        sender: (*config.sender).into(),
        reply_to: (*config.reply_to).into(),
        per_minute: config.letters_per_minute,
        per_hour: config.letters_per_hour,
        per_day: config.letters_per_day,
        connections: u16::try_from(config.connections).unwrap_or(u16::MAX),
    }
}

fn require(is_valid: bool, pointer: &'static str, why: &str) -> Result<(), MailFailure> {
    if is_valid { Ok(()) } else { Err(MailFailure::Invalid(pointer, why.to_owned())) }
}

/// The same rules as for `[mail]`.
fn validate(server: &MailServer) -> Result<(), MailFailure> {
    let MailConnection { host, security, oauth, .. } = &server.connection;
    let ip = host.parse::<IpAddr>().ok();
    let is_name = !host.is_empty() && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
    require(is_name || ip.is_some(), "/server/host", "expected a name such as smtp.example.org, without a port")?;
    let is_loopback = &**host == "localhost" || ip.is_some_and(|ip| ip.is_loopback());
    let why = "only a mail server on this machine (localhost) may be used without encryption";
    require(is_loopback || *security != MailSecurity::None, "/server/security", why)?;
    if let Some(oauth) = oauth {
        require(is_safe_url(&oauth.token_url), "/server/oauth/token_url", SAFE_URL_RULE)?;
    }
    let why = "expected an address such as \"Box office <tickets@example.org>\"";
    require(server.sender.parse::<Mailbox>().is_ok(), "/server/sender", why)?;
    require(server.reply_to.is_empty() || server.reply_to.parse::<Mailbox>().is_ok(), "/server/reply_to", why)
}

async fn try_server(
    base: config::Mail,
    account: Option<MailAccount>,
    test: Option<TestEmail>,
) -> Result<(), MailFailure> {
    let mailer = match account {
        Some(MailAccount { server, secret }) => {
            validate(&server)?;
            Mailer::new(&as_config(&base, &server), secret).map(Some)
        }
        None => set_up(&base),
    };
    let unusable = |why| MailFailure::Invalid("/server", why);
    let mailer = mailer.map_err(|errors| unusable(errors.0.join("; ")))?;
    let mailer = mailer.ok_or_else(|| unusable("no mail server is configured".to_owned()))?;
    if let Some(test) = &test {
        require(test.to.parse::<lettre::Address>().is_ok(), "/to", "expected an e-mail address")?;
    }
    let attempt = Box::pin(async {
        match test {
            Some(TestEmail { id, to, email }) => mailer.send(&id, &to, email, Vec::new()).await,
            None => mailer.check().await,
        }
    });
    let result = timeout(TRY_TIMEOUT, attempt).await;
    mailer.connections.close_idle().await;
    match result {
        Ok(Ok(())) => Ok(()),
        Ok(Err(SendError::Blocked(cause, reply) | SendError::Unclear { cause, reply, .. })) => {
            Err(MailFailure::Failed(cause, reply))
        }
        Ok(Err(error @ SendError::Message(_))) => Err(MailFailure::Recipient(error.into_text())),
        Err(_) => Err(MailFailure::Failed(PauseCause::Unreachable, no_response(TRY_TIMEOUT))),
    }
}

#[derive(Debug)]
struct Service(config::Mail);

/// `None` if this node must send no e-mails.
pub(crate) fn service(config: &config::Mail) -> Option<Arc<dyn MailService>> {
    config.send.then(|| -> Arc<dyn MailService> { Arc::new(Service(config.clone())) })
}

impl MailService for Service {
    fn configured(&self) -> Option<MailServer> {
        self.0.has_server().then(|| from_config(&self.0))
    }

    fn per_second(&self) -> u32 {
        let limits = [self.0.letters_per_second, self.0.letters_per_second_of_one_organization];
        limits.into_iter().filter(|limit| *limit > 0).min().unwrap_or(0)
    }

    fn try_server(
        &self,
        account: Option<MailAccount>,
        test: Option<TestEmail>,
    ) -> BoxFuture<'static, Result<(), MailFailure>> {
        Box::pin(try_server(self.0.clone(), account, test))
    }
}

/// Yields the configured mail server, or else each one that is saved. It reads this node's own state, so it needs no
/// majority.
pub(crate) struct MailerSource {
    config: config::Mail,
    configured: Option<Mailer>,
    cluster: Cluster,
    tokens: Arc<Tokens>,
    in_use: Option<MailAccount>,
}

impl MailerSource {
    pub(crate) fn new(config: &config::Mail, cluster: Cluster, tokens: Arc<Tokens>) -> Result<Self, ConfigErrors> {
        Ok(Self { config: config.clone(), configured: set_up(config)?, cluster, tokens, in_use: None })
    }

    fn saved(&self) -> Option<MailAccount> {
        if !self.config.send || self.config.has_server() {
            return None;
        }
        api::saved_mail_account(&self.tokens, &self.cluster.state())
    }

    /// Waits until there is a mail server. Use it until [`Self::replaced`] returns.
    pub(crate) async fn next_mailer(&mut self) -> (Mailer, RetryPolicy) {
        if let Some(mailer) = self.configured.take() {
            return (mailer, retry_policy(&self.config));
        }
        loop {
            self.in_use = self.saved();
            if let Some(MailAccount { server, secret }) = &self.in_use {
                let config = as_config(&self.config, server);
                match Mailer::new(&config, secret.clone()) {
                    Ok(mailer) => return (mailer, retry_policy(&config)),
                    Err(errors) => tracing::error!(%errors, "this node cannot use the saved mail server"),
                }
            }
            self.replaced().await;
        }
    }

    /// Waits until the saved server is changed or removed. Sealing its secret again is no change.
    pub(crate) async fn replaced(&self) {
        while self.saved() == self.in_use {
            sleep(POLL_INTERVAL).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn passwords_and_tokens_leave_the_machine_only_encrypted() {
        let pointer = |host: &str, security, token_url: &str| {
            let config = config::Mail {
                server: host.to_owned(),
                security,
                oauth_token_url: token_url.to_owned(),
                sender: "tickets@example.org".to_owned(),
                ..config::Mail::default()
            };
            let server = from_config(&config);
            assert_eq!(as_config(&config::Mail::default(), &server), config);
            if let Err(MailFailure::Invalid(pointer, _)) = validate(&server) { pointer } else { "" }
        };
        assert_eq!(pointer("smtp.example", Security::Starttls, "https://login.example/token"), "");
        assert_eq!(pointer("::1", Security::None, ""), "");
        assert_eq!(pointer("smtp.example", Security::None, ""), "/server/security");
        assert_eq!(pointer("smtp.example", Security::Tls, "http://login.example/token"), "/server/oauth/token_url");
        assert_eq!(pointer("smtp.example:587", Security::Tls, ""), "/server/host");
    }
}
