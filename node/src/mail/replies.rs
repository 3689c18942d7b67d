//! Decides whether a mail server's error reply is about one e-mail or about the account that sends them all. Reply
//! codes alone do not say: Gmail reports its daily limit as 550, like an unknown mailbox.

use booking::messages::pauses::PauseCause;
use effects::{CallError, SendError};
use lettre::transport::smtp::Error;

/// Authentication errors (RFC 4954 section 6).
const SIGN_IN_CODES: [u16; 6] = [454, 530, 532, 534, 535, 538];
/// The server is closing the connection (RFC 5321 section 4.2.2), or a command was out of order.
const SESSION_CODES: [u16; 2] = [421, 503];
/// Enhanced status codes (RFC 3463) without their class, for a recipient's mailbox that is unknown, disabled or full.
const MAILBOX_STATUSES: [&str; 7] = ["1.1", "1.2", "1.3", "1.6", "1.10", "2.1", "2.2"];
/// "Mailbox unavailable" is not among them: it is the standard text for any 550, and GMX also throttles with it.
const MAILBOX_PHRASES: [&str; 10] = [
    "no such",
    "unknown user",
    "user unknown",
    "unknown recipient",
    "mailbox not found",
    "mailbox full",
    "does not exist",
    "unrouteable",
    "invalid recipient",
    "invalid address",
];
/// Gmail's daily limit, and Microsoft's throttling of a sender whose mailbox is full.
const QUOTA_STATUSES: [&str; 2] = ["4.5", "2.251"];
const QUOTA_PHRASES: [&str; 10] = [
    "quota",
    "rate limit",
    "ratelimit",
    "send limit",
    "sending limit",
    "sending rate",
    "submission rate",
    "too many messages",
    "too many emails",
    "too much mail",
];
/// A bad sender's address, and Microsoft's refusals and throttling of a sender.
const SENDER_STATUSES: [&str; 7] = ["1.7", "1.8", "7.60", "2.252", "2.253", "2.254", "2.255"];
const SENDER_PHRASES: [&str; 9] = [
    "sendasdenied",
    "sender address",
    "sender verify",
    "from address",
    "not verified",
    "relay not permitted",
    "relay access denied",
    "relaying denied",
    "unable to relay",
];

/// The step of a session that has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    /// Connecting, the greeting, `EHLO` and TLS.
    Connect,
    SignIn,
    /// `MAIL FROM`.
    Sender,
    /// `RCPT TO`.
    Recipient,
    /// `DATA`, or the e-mail's text.
    Content,
}

/// An error reply.
struct Reply {
    code: u16,
    /// In lower case, and without addresses, since whoever chose one could make it look like any phrase.
    words: String,
}

impl Reply {
    fn new(code: u16, text: &str) -> Self {
        let words: Vec<&str> = text.split_whitespace().filter(|word| !word.contains('@')).collect();
        Self { code, words: words.join(" ").to_lowercase() }
    }

    fn has_status(&self, statuses: &[&str]) -> bool {
        let first_word = self.words.split(' ').next().unwrap_or_default();
        first_word.strip_prefix("5.").is_some_and(|status| statuses.contains(&status))
    }

    fn has_phrase(&self, phrases: &[&str]) -> bool {
        phrases.iter().any(|phrase| self.words.contains(phrase))
    }

    /// What is wrong with the account, if the reply says so.
    fn account_problem(&self) -> Option<PauseCause> {
        if self.has_status(&QUOTA_STATUSES) || self.has_phrase(&QUOTA_PHRASES) {
            Some(PauseCause::Quota)
        } else if self.has_status(&SENDER_STATUSES) || self.has_phrase(&SENDER_PHRASES) {
            Some(PauseCause::Sender)
        } else {
            SIGN_IN_CODES.contains(&self.code).then_some(PauseCause::SignIn)
        }
    }
}

fn code(error: &Error) -> Option<u16> {
    error.status().map(u16::from)
}

/// Whether the connection can be used for another e-mail after this error.
pub(super) fn leaves_session_usable(error: &Error) -> bool {
    code(error).is_some_and(|code| !SESSION_CODES.contains(&code) && !SIGN_IN_CODES.contains(&code))
}

pub(super) fn classify(step: Step, error: &Error) -> SendError {
    let Some(code) = code(error) else {
        let reply = error.to_string();
        return match step {
            Step::SignIn if error.is_client() => SendError::Blocked(PauseCause::SignIn, reply),
            Step::Connect | Step::SignIn | Step::Sender => SendError::Blocked(PauseCause::Unreachable, reply),
            Step::Recipient | Step::Content => {
                SendError::Unclear { cause: PauseCause::Unreachable, reply, is_permanent: false }
            }
        };
    };
    classify_reply(step, code, &std::error::Error::source(error).map_or_default(ToString::to_string))
}

fn classify_reply(step: Step, code: u16, text: &str) -> SendError {
    let (parsed, reply) = (Reply::new(code, text), format!("{code} {text}"));
    let problem = parsed.account_problem();
    let is_session_error = SESSION_CODES.contains(&code);
    let is_permanent = code >= 500 && !is_session_error;
    let unclear = |reply| SendError::Unclear {
        cause: problem.unwrap_or(PauseCause::Refusals),
        reply,
        is_permanent: is_permanent && problem.is_none() && !parsed.has_phrase(&["try again later"]),
    };
    match step {
        Step::Connect => SendError::Blocked(PauseCause::Unreachable, reply),
        Step::SignIn => SendError::Blocked(PauseCause::SignIn, reply),
        Step::Sender if is_permanent => SendError::Blocked(problem.unwrap_or(PauseCause::Sender), reply),
        Step::Sender => SendError::Blocked(problem.unwrap_or(PauseCause::Refusals), reply),
        // Many servers report the account's problems only at this step. They may also pass on what the recipient's
        // server has said, so one reply is not enough for a pause.
        Step::Recipient => {
            let names_mailbox = problem.is_none() && parsed.has_phrase(&MAILBOX_PHRASES);
            let is_busy = code < 500 && !is_session_error && (problem.is_none() || parsed.words.starts_with("4.2."));
            if is_permanent && (parsed.has_status(&MAILBOX_STATUSES) || names_mailbox) {
                CallError::Refused(reply).into()
            } else if is_busy {
                CallError::Busy(reply).into()
            } else {
                unclear(reply)
            }
        }
        Step::Content => match problem {
            Some(cause) => SendError::Blocked(cause, reply),
            // The e-mail is too large.
            None if parsed.has_status(&["3.4", "2.3"]) => CallError::Refused(reply).into(),
            None => unclear(reply),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::Step::{Connect, Content, Recipient, Sender, SignIn};
    use super::*;

    fn verdict(step: Step, reply: &str) -> String {
        let (code, text) = reply.split_once(' ').unwrap();
        match classify_reply(step, code.parse().unwrap(), text) {
            SendError::Message(CallError::Refused(_)) => "fails".to_owned(),
            SendError::Message(CallError::Busy(_) | CallError::Transient(_)) => "busy".to_owned(),
            SendError::Blocked(cause, _) => format!("pause: {}", cause.name()),
            SendError::Unclear { is_permanent: true, .. } => "may fail".to_owned(),
            SendError::Unclear { cause, .. } => format!("kept: {}", cause.name()),
        }
    }

    #[test]
    fn only_replies_about_the_email_itself_fail_it() {
        for (step, reply, expected) in [
            (Connect, "554 no service here", "pause: unreachable"),
            (SignIn, "535 5.7.3 Authentication unsuccessful", "pause: sign_in"),
            (SignIn, "454 4.7.0 Too many login attempts, please try again later", "pause: sign_in"),
            (Sender, "530 5.7.57 Client not authenticated to send mail", "pause: sign_in"),
            (Sender, "550 5.7.1 not from you", "pause: sender"),
            (Sender, "421 4.4.2 Message submission rate for this client has exceeded the limit", "pause: quota"),
            (Content, "550 5.4.5 Daily user sending limit exceeded", "pause: quota"),
            (Content, "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "pause: quota"),
            (Content, "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", "pause: quota"),
            (Content, "554 5.2.252 SendAsDenied; a@example.org not allowed to send as b@example.org", "pause: sender"),
            (Content, "550 5.2.255 Sender throttled due to continuous invalid recipients errors", "pause: sender"),
            (Content, "550 relay not permitted", "pause: sender"),
            (Content, "432 4.3.2 Concurrent connections limit exceeded", "kept: refusals"),
            (Content, "451 not now", "kept: refusals"),
            (Content, "554 5.7.1 this is spam", "may fail"),
            (Content, "552 5.3.4 Message size exceeds fixed limit", "fails"),
            (Recipient, "550 relay not permitted", "kept: sender"),
            (Recipient, "553 5.7.1 <a@example.org>: Sender address rejected: no such user", "kept: sender"),
            (Recipient, "450 4.7.1 Error: too much mail from 192.0.2.1", "kept: quota"),
            (Recipient, "550 mailbox unavailable Failure sending mail. Try again later", "kept: refusals"),
            (Recipient, "450 mailbox unavailable Mail send limit exceeded.", "kept: quota"),
            (Recipient, "550 Requested action not taken: mailbox unavailable", "may fail"),
            (Recipient, "421 closing", "kept: refusals"),
            (Recipient, "503 bad sequence", "kept: refusals"),
            (Recipient, "554 5.7.1 client host rejected: access denied", "may fail"),
            (Recipient, "550 <quota@example.org> rejected", "may fail"),
            (Recipient, "450 4.2.0 its server takes nothing now", "busy"),
            (Recipient, "452 4.2.2 The recipient is over quota", "busy"),
            (Recipient, "552 5.2.2 The recipient is over quota", "fails"),
            (Recipient, "550 5.1.1 <a@example.org> is no mailbox here", "fails"),
            (Recipient, "550 Unrouteable address", "fails"),
        ] {
            assert_eq!(verdict(step, reply), expected, "{reply} at {step:?}");
        }
    }
}
