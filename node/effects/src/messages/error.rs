//! Why a message was not sent, and what of that may be logged and shown to the staff of any organization.

use booking::limits::REASON_CHARS_MAX;
use booking::messages::contacts::phone_number;
use booking::messages::pauses::{PauseCause, PauseReason};

use crate::CallError;

/// Why a message was not sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SendError {
    /// The failure concerns this message or its destination.
    Message(CallError),
    /// The server would not accept any other message either, so sending pauses.
    Blocked(PauseCause, String),
    /// The failure may concern this message or the account. Sending pauses if it happens several times in a row. If
    /// other messages are accepted instead, and it `is_permanent`, the message fails.
    Unclear { cause: PauseCause, reply: String, is_permanent: bool },
}

impl From<CallError> for SendError {
    fn from(error: CallError) -> Self {
        Self::Message(error)
    }
}

impl SendError {
    /// Whether the server may have answered like this because too many messages came. Some then refuse connections.
    pub(super) fn may_be_deferral(&self) -> bool {
        let (Self::Blocked(cause, _) | Self::Unclear { cause, is_permanent: false, .. }) = self else { return false };
        matches!(cause, PauseCause::Quota | PauseCause::Refusals | PauseCause::Unreachable)
    }

    /// The server's reply or another explanation. It may name the recipient.
    pub fn into_text(self) -> String {
        match self {
            Self::Message(CallError::Transient(text) | CallError::Busy(text) | CallError::Refused(text))
            | Self::Blocked(_, text)
            | Self::Unclear { reply: text, .. } => text,
        }
    }
}

/// The reason for a pause, on one line and without what a server may quote from a message: addresses, the recipient's
/// mailbox name or phone number, and links, which may contain tokens.
pub(super) fn redacted(cause: PauseCause, reply: &str, recipient: &str) -> PauseReason {
    let mailbox = recipient.rsplit_once('@').map_or(recipient, |(mailbox, _)| mailbox);
    // Gateways write the country code in different ways.
    let number_end = phone_number(recipient).and_then(|number| number.get(number.len().saturating_sub(6)..));
    let words = reply.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    let words = words.map(|word| {
        if word.contains('@') || word.trim_matches(|c: char| !c.is_alphanumeric()).eq_ignore_ascii_case(mailbox) {
            "[address]"
        } else if number_end.is_some_and(|end| word.contains(end)) {
            "[number]"
        } else if ["://", ":\\/", "%3A%2F", "%3a%2f"].iter().any(|mark| word.contains(mark)) {
            "[link]"
        } else {
            word
        }
    });
    PauseReason { cause, reply: words.collect::<Vec<_>>().join(" ").chars().take(REASON_CHARS_MAX).collect() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pause_names_no_recipient_and_no_link() {
        let reply = "550 <Ada.L@example.org>: user 'ada.l'\r\n\u{1b}sent https://t.example/o/ord_1#uht_x too often";
        let reason = redacted(PauseCause::Quota, reply, "ada.l@example.org");
        assert_eq!(&*reason.reply, "550 [address] user [address] sent [link] too often");
        let reason = redacted(PauseCause::Refusals, "21606 to: 015123456789, https%3A%2F%2Ft", "tel:+4915123456789");
        assert_eq!(&*reason.reply, "21606 to: [number] [link]");
    }
}
