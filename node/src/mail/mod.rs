//! Letters sent by SMTP: one connection for each, with a time for each step of it. Deliberately not here: what they say
//! (`api`), when they are sent and sent again (`effects`).
//!
//! | file | what |
//! |---|---|
//! | `mod` | the mail server, as the configuration names it, and what its answers mean |
//! | `message` `name` | a letter as MIME; whose an address is |
//! | `rush` | a test: thousands of letters, and those that do not wait for them |

mod message;
mod name;
#[cfg(test)]
mod rush;

use std::time::Duration;

use api::Written;
use booking::letters::Mail;
use bytes::Bytes;
use effects::{Failure, Pace};
use lettre::Message;
use lettre::message::Mailbox;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, Certificate, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail as MailFrom, Rcpt};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};

use crate::config::{self, Mistakes, Security, read_private};

/// Time until the server has said who it is, and until it knows who we are.
const GREETED_WITHIN: Duration = Duration::from_secs(30);
/// Time for the letter itself. Long: whoever gives up while the server takes it in sends it twice (RFC 5321 section
/// 4.5.3.2.6 asks for 10 minutes).
const TAKEN_WITHIN: Duration = Duration::from_mins(10);
/// Time for saying goodbye: the letter was taken already.
const LEFT_WITHIN: Duration = Duration::from_secs(5);
/// Replies that are about us, whatever they answer: our account there (RFC 4954 section 6), and commands out of order.
const OF_US: [u16; 6] = [503, 530, 532, 534, 535, 538];
/// The server closes its door, whatever was asked (RFC 5321 section 4.2.2).
const CLOSING: u16 = 421;
/// What a reply to `RCPT` begins with if it is about who sends, not about who is to get it (RFC 3463 sections 3.2 and 3.8). Many
/// servers that let nobody in from here say so only then.
const OF_SENDER: [&str; 3] = ["5.7.", "5.1.7", "5.1.8"];

/// What sends letters.
pub(crate) struct Mailer {
    server: (String, u16),
    security: Security,
    tls: Option<TlsParameters>,
    credentials: Option<Credentials>,
    sender: Mailbox,
    reply_to: Option<Mailbox>,
}

/// The mail server; none if the configuration names none.
pub(crate) fn set_up(config: &config::Mail) -> Result<Option<Mailer>, Mistakes> {
    if config.server.is_empty() {
        return Ok(None);
    }
    let wrong = |why: String| Mistakes(vec![why]);
    let address =
        |key: &str, text: &str| text.parse::<Mailbox>().map_err(|why| wrong(format!("mail.{key} = {text:?}: {why}")));
    let credentials = if config.user.is_empty() {
        None
    } else {
        let password = read_private("mail.password_file", &config.password_file).map_err(wrong)?;
        Some(Credentials::new(config.user.clone(), password))
    };
    let tls = match config.security {
        Security::None => None,
        Security::Tls | Security::Starttls => Some(tls(config).map_err(wrong)?),
    };
    Ok(Some(Mailer {
        server: (config.server.clone(), config.port),
        security: config.security,
        tls,
        credentials,
        sender: address("sender", &config.sender)?,
        reply_to: if config.reply_to.is_empty() { None } else { Some(address("reply_to", &config.reply_to)?) },
    }))
}

/// How fast letters go out, as the configuration says.
pub(crate) fn pace(config: &config::Mail) -> Pace {
    let gap = |per_second: u32| Duration::from_secs(1).checked_div(per_second).unwrap_or_default();
    Pace {
        gap: gap(config.letters_per_second),
        gap_of_organization: gap(config.letters_per_second_of_one_organization),
        gap_to_destination: gap(config.letters_per_second_to_one_provider),
        ..Pace::LETTERS
    }
}

fn tls(config: &config::Mail) -> Result<TlsParameters, String> {
    let mut tls = TlsParameters::builder(config.server.clone());
    if !config.tls_ca.as_os_str().is_empty() {
        let told = |why: String| format!("mail.tls_ca = {}: {why}", config.tls_ca.display());
        let pem = std::fs::read(&config.tls_ca).map_err(|why| told(why.to_string()))?;
        tls = tls.add_root_certificate(Certificate::from_pem(&pem).map_err(|why| told(why.to_string()))?);
    }
    tls.build_rustls().map_err(|why| format!("mail.server = {:?}: {why}", config.server))
}

/// It may go well another time: a wrong password, say, is put right by whoever runs this, and then every letter goes.
fn passing(error: &Error) -> Failure {
    Failure::Passing(error.to_string())
}

/// What an answer to a letter's own commands means for it; it may be about something else if it begins so.
fn judged(error: &Error, of_others: &[&str]) -> Failure {
    let is_of_us = error.status().is_some_and(|code| OF_US.contains(&u16::from(code)));
    let said = std::error::Error::source(error).map(ToString::to_string).unwrap_or_default();
    let is_of_letter = error.is_permanent() && !is_of_us && !of_others.iter().any(|start| said.starts_with(start));
    if is_of_letter { Failure::Refused(error.to_string()) } else { passing(error) }
}

/// What an answer to a letter's recipient means: servers that ask the recipient's own, or know that it takes nothing, say so here.
/// One that is about to close its door (421) says that of everybody.
fn judged_of_recipient(error: &Error) -> Failure {
    let closes = error.status().is_some_and(|code| u16::from(code) == CLOSING);
    if error.is_transient() && !closes { Failure::Busy(error.to_string()) } else { judged(error, &OF_SENDER) }
}

/// `late` says what it means that there is no answer in time.
async fn within<T>(
    time: Duration,
    late: fn(String) -> Failure,
    step: impl Future<Output = Result<T, Failure>>,
) -> Result<T, Failure> {
    let late = |_| Err(late(format!("no response within {} s", time.as_secs())));
    tokio::time::timeout(time, step).await.unwrap_or_else(late)
}

/// Hands a letter over. Only what is said of its recipient and of its text is said of this letter (RFC 5321 section 4.3.2); all
/// before that would be said of any other, too.
async fn hand(connection: &mut AsyncSmtpConnection, message: &Message) -> Result<(), Failure> {
    let (envelope, text) = (message.envelope(), message.formatted());
    let mut parameters = Vec::new();
    // All but an address is written in ASCII.
    if !text.is_ascii() {
        if !connection.server_info().supports_feature(Extension::SmtpUtfEight) {
            return Err(Failure::Passing(
                "the mail server does not support addresses with non-ASCII characters".to_owned(),
            ));
        }
        parameters = vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
    }
    let from = MailFrom::new(envelope.from().cloned(), parameters);
    connection.command(from).await.map_err(|error| passing(&error))?;
    for to in envelope.to() {
        let to = Rcpt::new(to.clone(), Vec::new());
        connection.command(to).await.map_err(|error| judged_of_recipient(&error))?;
    }
    connection.command(Data).await.map_err(|error| judged(&error, &[]))?;
    connection.message(&text).await.map(drop).map_err(|error| judged(&error, &[]))
}

impl Mailer {
    /// Sends a letter, with the organization's mark if it shows that.
    pub(crate) async fn send(&self, mail: &Mail, written: Written, logo: Option<Bytes>) -> Result<(), Failure> {
        let from = (&self.sender, self.reply_to.as_ref());
        let message = message::of(mail, written, logo, from).map_err(Failure::Refused)?;
        let mut connection = self.connect().await?;
        let sent = within(TAKEN_WITHIN, Failure::Busy, hand(&mut connection, &message)).await;
        // Whatever is said now changes nothing.
        drop(tokio::time::timeout(LEFT_WITHIN, connection.abort()).await);
        sent
    }

    /// Whether the server is there and lets us in.
    pub(crate) async fn check(&self) -> Result<(), String> {
        let mut connection = self.connect().await.map_err(|failure| failure.to_string())?;
        drop(tokio::time::timeout(LEFT_WITHIN, connection.abort()).await);
        Ok(())
    }

    async fn connect(&self) -> Result<AsyncSmtpConnection, Failure> {
        // We have no name of our own that a mail server could look up; the sender's is one that we may use.
        let us = ClientId::Domain(self.sender.email.domain().to_owned());
        let at_once = self.tls.clone().filter(|_| self.security == Security::Tls);
        let server = (self.server.0.as_str(), self.server.1);
        // Connections are large on their way.
        let connected = Box::pin(async {
            let mut connection = AsyncSmtpConnection::connect_tokio1(server, None, &us, at_once, None).await?;
            if let Some(tls) = self.tls.clone().filter(|_| self.security == Security::Starttls) {
                connection.starttls(tls, &us).await?;
            }
            if let Some(credentials) = &self.credentials {
                connection.auth(DEFAULT_MECHANISMS, credentials).await?;
            }
            Ok::<_, Error>(connection)
        });
        within(GREETED_WITHIN, Failure::Passing, async { connected.await.map_err(|error| passing(&error)) }).await
    }
}

#[cfg(test)]
mod tests {
    use booking::ids::{MailId, OrderId};
    use booking::letters::{Delivery, Letter};
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    use tokio::net::TcpListener;

    use super::*;

    #[test]
    fn each_limit_is_a_time_between_two() {
        let config =
            config::Mail { letters_per_second: 50, letters_per_second_to_one_provider: 4, ..Default::default() };
        let pace = pace(&config);
        let gaps = [pace.gap, pace.gap_to_destination, pace.gap_of_organization].map(|gap| gap.as_millis());
        assert_eq!(gaps, [20, 250, 0]);
    }

    /// Sends a letter to a server that answers the greeting, then each line that begins with one of these words, so; and all
    /// else well.
    async fn sent(answers: &'static [(&'static str, &'static str)]) -> Result<(), Failure> {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let config = config::Mail {
            server: "127.0.0.1".to_owned(),
            port: listener.local_addr().unwrap().port(),
            security: Security::None,
            sender: "Tickets <tickets@example.org>".to_owned(),
            user: String::new(),
            letters_per_second: 100,
            ..config::Mail::default()
        };
        let server = async {
            let (stream, _) = listener.accept().await.unwrap();
            let mut stream = BufReader::new(stream);
            let answer = |to: &str, well: &'static str| {
                answers.iter().find(|(word, _)| to.starts_with(word)).map_or(well, |(_, answer)| answer)
            };
            let mut reply = answer("greeting", "220 mail.example");
            let mut is_text = false;
            loop {
                stream.write_all(format!("{reply}\r\n").as_bytes()).await.unwrap();
                let mut line = String::new();
                while stream.read_line(&mut line).await.unwrap_or_default() > 0 && is_text && line != ".\r\n" {
                    line.clear();
                }
                reply = match line.as_str() {
                    "" => return,
                    ".\r\n" => answer(".", "250 taken"),
                    "DATA\r\n" => answer("DATA", "354 go on"),
                    line => answer(line, "250 well"),
                };
                is_text = reply.starts_with("354");
            }
        };
        let mail = Mail {
            id: MailId(7),
            organization: None,
            to: "ada@example.org".into(),
            letter: Letter::Tickets(OrderId(1)),
            at_ms: 0,
            since_ms: 9,
            delivery: Delivery::Waiting,
        };
        let written = Written {
            from: "Playhouse".to_owned(),
            subject: "Tickets".to_owned(),
            text: "Here".to_owned(),
            html: "<p>Here</p>".to_owned(),
            calendar: None,
            logo: None,
            qr: None,
            invoice: None,
            unsubscribe: None,
        };
        let mailer = set_up(&config).unwrap().unwrap();
        tokio::join!(mailer.send(&mail, written, None), server).0
    }

    #[tokio::test]
    async fn only_an_answer_about_the_letter_ends_it() {
        sent(&[]).await.unwrap();
        for of_all in [
            &[("greeting", "554 no service here")],
            &[("EHLO", "550 who are you?")],
            &[("MAIL", "550 5.7.1 not from you")],
            &[("MAIL", "530 5.7.0 sign in first")],
            &[("RCPT", "554 5.7.1 client host rejected: access denied")],
            &[("RCPT", "503 bad sequence")],
            &[("RCPT", "421 closing")],
            &[("DATA", "451 not now")],
            &[(".", "452 no room")],
        ] {
            let failed = sent(of_all).await.unwrap_err();
            assert!(matches!(failed, Failure::Passing(_)), "{of_all:?}: {failed}");
        }
        let failed = sent(&[("RCPT", "450 4.2.0 its server takes nothing now")]).await.unwrap_err();
        assert!(matches!(failed, Failure::Busy(_)), "{failed}");
        for of_this in [
            &[("RCPT", "550 5.1.1 no such mailbox")],
            &[("RCPT", "553 no such name")],
            &[("DATA", "554 no valid recipients")],
            &[(".", "554 5.7.1 this is spam")],
            &[(".", "552 too large")],
        ] {
            let failed = sent(of_this).await.unwrap_err();
            assert!(matches!(failed, Failure::Refused(_)), "{of_this:?}: {failed}");
        }
    }
}
