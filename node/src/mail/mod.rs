//! Sends e-mails by SMTP, with a timeout for each phase. The crate `composer` renders their content, and the crate
//! `effects` schedules and retries them, and pauses while the server accepts none.
//!
//! - `mod`: transferring one e-mail
//! - `connections`: connecting, signing in, and reusing connections
//! - `oauth`: access tokens for signing in
//! - `saved`: the mail server that an operator has saved
//! - `replies`: what the server's error replies mean
//! - `message`: building the MIME message
//! - `name`: display names in address headers
//! - `load_test`: a test that urgent e-mails do not wait behind thousands of others

mod connections;
#[cfg(test)]
mod load_test;
mod message;
mod name;
mod oauth;
mod replies;
mod saved;

use std::time::Duration;

use booking::messages::pauses::PauseCause;
use composer::Email;
use effects::{CallError, Quota, RetryPolicy, SendError};
use lettre::message::Mailbox;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::client::AsyncSmtpConnection;
use lettre::transport::smtp::commands::{Data, Mail as MailFrom, Rcpt, Rset};
use lettre::transport::smtp::extension::{Extension, MailBodyParameter, MailParameter};
use tokio::time::timeout;

use crate::config::{self, ConfigErrors, read_private_file};
use connections::{Connections, close};
pub(crate) use message::StoredPictures;
use replies::{Step, classify, leaves_session_usable};
pub(crate) use saved::{MailerSource, service};

/// The timeout for `MAIL FROM` on a new connection.
const SENDER_TIMEOUT: Duration = Duration::from_mins(1);
/// The timeout for a command that only shows whether a connection can be used again. It is short because a firewall may
/// have dropped the connection silently, and a new one is quickly opened.
const REUSE_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for transferring the e-mail. It is long because giving up while the server is accepting an e-mail causes
/// a duplicate (RFC 5321 section 4.5.3.2.6 asks for 10 minutes).
const TRANSFER_TIMEOUT: Duration = Duration::from_mins(10);

/// An SMTP client for one mail server.
pub(crate) struct Mailer {
    connections: Connections,
    sender: Mailbox,
    reply_to: Option<Mailbox>,
}

/// Creates the mailer, or returns `None` if no mail server is configured.
pub(crate) fn set_up(config: &config::Mail) -> Result<Option<Mailer>, ConfigErrors> {
    if !config.has_server() {
        return Ok(None);
    }
    let secret = if config.user.is_empty() {
        None
    } else if config.oauth_token_url.is_empty() {
        Some(read_private_file("mail.password_file", &config.password_file)?)
    } else {
        Some(read_private_file("mail.oauth_secret_file", &config.oauth_secret_file)?)
    };
    Mailer::new(config, secret).map(Some)
}

/// The retry policy for e-mails, with the configured limits.
pub(crate) fn retry_policy(config: &config::Mail) -> RetryPolicy {
    let interval = |per_second: u32| Duration::from_secs(1).checked_div(per_second).unwrap_or_default();
    RetryPolicy {
        calls_max: config.connections,
        // One organization can use nearly all connections, and leaves some to the others.
        calls_per_organization_max: config.connections - config.connections / 8,
        interval: interval(config.letters_per_second),
        organization_interval: interval(config.letters_per_second_of_one_organization),
        destination_interval: interval(config.letters_per_second_to_one_provider),
        quota: Quota {
            per_minute: config.letters_per_minute,
            per_hour: config.letters_per_hour,
            per_day: config.letters_per_day,
        },
        ..RetryPolicy::MESSAGES
    }
}

fn no_response(within: Duration) -> String {
    format!("no response within {} s", within.as_secs())
}

/// Names the recipient and transfers the text, after `MAIL FROM`.
async fn transfer(
    connection: &mut AsyncSmtpConnection,
    message: &lettre::Message,
    text: &[u8],
) -> Result<(), (Step, Error)> {
    for to in message.envelope().to() {
        connection.command(Rcpt::new(to.clone(), Vec::new())).await.map_err(|error| (Step::Recipient, error))?;
    }
    connection.command(Data).await.map_err(|error| (Step::Content, error))?;
    connection.message(text).await.map(drop).map_err(|error| (Step::Content, error))
}

impl Mailer {
    /// `secret` is the password or the OAuth client's secret.
    fn new(config: &config::Mail, secret: Option<String>) -> Result<Self, ConfigErrors> {
        let address = |key: &str, text: &str| {
            text.parse::<Mailbox>().map_err(|why| ConfigErrors(vec![format!("mail.{key} = {text:?}: {why}")]))
        };
        let sender = address("sender", &config.sender)?;
        Ok(Self {
            // The node has no public host name for `EHLO`, so use the sender's domain.
            connections: Connections::new(config, secret, sender.email.domain())?,
            sender,
            reply_to: if config.reply_to.is_empty() { None } else { Some(address("reply_to", &config.reply_to)?) },
        })
    }

    /// Sends an e-mail. `id` goes into its `Message-ID`, and `logo` is the organization's logo, if the e-mail shows it.
    pub(crate) async fn send(
        &self,
        id: &str,
        to: &str,
        email: Email,
        pictures: StoredPictures,
    ) -> Result<(), SendError> {
        let message = message::build((id, to), email, pictures, &self.sender, self.reply_to.as_ref(), client::now_ms())
            .map_err(|error| CallError::Refused(error.to_string()))?;
        let text = message.formatted();
        // Only an address can contain non-ASCII characters; everything else is encoded.
        let needs_utf8 = !text.is_ascii();
        let Some(mut connection) = self.begin(needs_utf8).await? else {
            let why = "the mail server does not support addresses with non-ASCII characters".to_owned();
            let is_about_sender = to.is_ascii();
            return Err(if is_about_sender {
                SendError::Blocked(PauseCause::Sender, why)
            } else {
                CallError::Refused(why).into()
            });
        };
        match timeout(TRANSFER_TIMEOUT, transfer(&mut connection, &message, &text)).await {
            Ok(Ok(())) => {
                self.connections.keep(connection);
                Ok(())
            }
            Ok(Err((step, error))) => {
                if leaves_session_usable(&error)
                    && matches!(timeout(REUSE_TIMEOUT, connection.command(Rset)).await, Ok(Ok(_)))
                {
                    self.connections.keep(connection);
                } else {
                    close(connection).await;
                }
                Err(classify(step, &error))
            }
            Err(_) => Err(CallError::Busy(no_response(TRANSFER_TIMEOUT)).into()),
        }
    }

    /// Checks that the server is reachable, and accepts the credentials and the sender's address. Sends nothing.
    pub(crate) async fn check(&self) -> Result<(), SendError> {
        if let Some(connection) = self.begin(false).await? {
            close(connection).await;
        }
        Ok(())
    }

    /// Closes connections that are no longer used, until the future is dropped.
    pub(crate) async fn close_unused_connections(&self) {
        self.connections.close_unused().await;
    }

    /// A connection on which the server has accepted `MAIL FROM`. `None` if the server lacks `SMTPUTF8` and the e-mail
    /// needs it.
    async fn begin(&self, needs_utf8: bool) -> Result<Option<AsyncSmtpConnection>, SendError> {
        let utf8 = [MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
        let from = MailFrom::new(Some(self.sender.email.clone()), if needs_utf8 { utf8.to_vec() } else { Vec::new() });
        let mut idle = self.connections.take_idle();
        loop {
            let is_reused = idle.is_some();
            let mut connection = match idle.take() {
                Some(connection) => connection,
                None => self.connections.open().await?,
            };
            if needs_utf8 && !connection.server_info().supports_feature(Extension::SmtpUtfEight) {
                self.connections.keep(connection);
                return Ok(None);
            }
            let within = if is_reused { REUSE_TIMEOUT } else { SENDER_TIMEOUT };
            match timeout(within, connection.command(&from)).await {
                Ok(Ok(_)) => return Ok(Some(connection)),
                // Servers end sessions that are old, idle or have carried many e-mails, so only a new one can tell
                // whether anything is wrong. The other idle ones are older still.
                _ if is_reused => self.connections.drop_idle(),
                Ok(Err(error)) => {
                    close(connection).await;
                    return Err(classify(Step::Sender, &error));
                }
                Err(_) => return Err(SendError::Blocked(PauseCause::Unreachable, no_response(within))),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    use tokio::net::TcpListener;

    use super::*;

    #[test]
    fn rate_limits_become_intervals() {
        let config =
            config::Mail { letters_per_second: 50, letters_per_second_to_one_provider: 4, ..Default::default() };
        let policy = retry_policy(&config);
        let intervals = [policy.interval, policy.destination_interval, policy.organization_interval]
            .map(|interval| interval.as_millis());
        assert_eq!(intervals, [20, 250, 0]);
    }

    /// Serves one session after another, and counts them. Each pair of `replies` holds a command prefix (or `greeting`)
    /// and its reply; all other commands succeed. A session is dropped after two e-mails.
    async fn serve(listener: &TcpListener, replies: &[(&str, &'static str)], sessions: &mut usize) {
        let reply_for = |to: &str, default_reply: &'static str| {
            replies.iter().find(|(word, _)| to.starts_with(word)).map_or(default_reply, |(_, reply)| *reply)
        };
        loop {
            let mut stream = BufReader::new(listener.accept().await.unwrap().0);
            *sessions += 1;
            let (mut reply, mut emails) = (reply_for("greeting", "220 mail.example"), 0);
            while stream.write_all(format!("{reply}\r\n").as_bytes()).await.is_ok() && emails < 2 {
                let (mut line, is_text) = (String::new(), reply.starts_with("354"));
                while stream.read_line(&mut line).await.unwrap_or_default() > 0 && is_text && line != ".\r\n" {
                    line.clear();
                }
                emails += usize::from(is_text);
                reply = match line.as_str() {
                    "" => break,
                    ".\r\n" => reply_for(".", "250 taken"),
                    "DATA\r\n" => reply_for("DATA", "354 go on"),
                    line => reply_for(line, "250 well"),
                };
            }
        }
    }

    /// Sends an e-mail to each recipient through a scripted server. Returns the results and the number of sessions.
    async fn send_all(replies: &[(&str, &'static str)], recipients: &[&str]) -> (Vec<Result<(), SendError>>, usize) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let config = config::Mail {
            server: "127.0.0.1".to_owned(),
            port: listener.local_addr().unwrap().port(),
            security: config::Security::None,
            sender: "Tickets <tickets@example.org>".to_owned(),
            ..config::Mail::default()
        };
        let mailer = set_up(&config).unwrap().unwrap();
        let (mut results, mut sessions) = (Vec::new(), 0);
        let send = async {
            for to in recipients {
                let email = Email {
                    from: "Playhouse".to_owned(),
                    subject: "Tickets".to_owned(),
                    text: "Here".to_owned(),
                    html: "<p>Here</p>".to_owned(),
                    ..Email::default()
                };
                results.push(Box::pin(mailer.send("mal_7", to, email, Vec::new())).await);
            }
        };
        tokio::select! {
            () = send => {}
            () = serve(&listener, replies, &mut sessions) => {}
        }
        (results, sessions)
    }

    #[tokio::test]
    async fn a_connection_outlasts_a_refused_recipient_and_is_replaced_when_the_server_drops_it() {
        let recipients = ["a@example.org", "gone@example.org", "zoë@example.org", "b@example.org", "c@example.org"];
        let (results, sessions) = send_all(&[("RCPT TO:<gone", "550 5.1.1 no such mailbox")], &recipients).await;
        let is_refused = |result: &Result<(), _>| matches!(result, Err(SendError::Message(CallError::Refused(_))));
        assert!(is_refused(&results[1]) && is_refused(&results[2]), "{results:?}");
        assert_eq!((results.iter().flatten().count(), sessions), (3, 2), "{results:?}");
    }

    #[tokio::test]
    async fn errors_about_the_account_block_sending_at_any_step() {
        for (step, reply, cause) in [
            ("greeting", "554 no service here", PauseCause::Unreachable),
            ("EHLO", "550 who are you?", PauseCause::Unreachable),
            ("MAIL", "550 5.7.1 not from you", PauseCause::Sender),
            ("DATA", "550 5.4.5 Daily user sending limit exceeded", PauseCause::Quota),
            (".", "554 5.2.252 SendAsDenied", PauseCause::Sender),
        ] {
            let (results, _) = send_all(&[(step, reply)], &["ada@example.org"]).await;
            assert_eq!(results, [Err(SendError::Blocked(cause, reply.to_owned()))]);
        }
    }
}
