//! Queue tickets, and passes from e-mails: signed values that any node can make and check. Also the keyed hashes that
//! stand for people and their addresses in the log.

use axum::http::HeaderMap;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use booking::State;
use booking::ids::ShowtimeId;
use booking::queues::{Line, Number, Queue};
use subtle::ConstantTimeEq;

use crate::app::App;
use crate::tokens::Derived;

const TICKET: &str = "uqt_";
const PASS: &str = "uqp_";
const TAG_BYTES: usize = 16;

/// Says that a person was given a number. It is good only with the seed of its queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Ticket {
    pub(super) who: u64,
    pub(super) number: Number,
}

impl Ticket {
    pub(super) fn write(self, app: &App, queue: &Queue) -> String {
        let Self { who, number: Number { line, nth } } = self;
        let bytes = [&who.to_be_bytes()[..], &nth.to_be_bytes(), &[u8::from(line == Line::Members)]].concat();
        sign(app, TICKET, &queue.seed, &bytes)
    }

    pub(super) fn read(app: &App, queue: &Queue, text: &str) -> Option<Self> {
        Self::of(&open(app.tokens.good(), TICKET, &queue.seed, text)?)
    }

    /// The same, but only if [`Self::write`] would give this very text: not one that a former secret signed.
    pub(super) fn read_current(app: &App, queue: &Queue, text: &str) -> Option<Self> {
        Self::of(&open(std::iter::once(&*app.tokens), TICKET, &queue.seed, text)?)
    }

    /// A ticket follows its person: if they have joined again or changed lines since, it stands for their new number.
    pub(super) fn latest(self, state: &State, queue: &Queue) -> Self {
        // This node may not have heard yet of the number that the ticket has.
        let is_news = |known: &Number| known.line != self.number.line || known.nth > self.number.nth;
        Self { number: state.number_of(queue, self.who).filter(is_news).unwrap_or(self.number), ..self }
    }

    fn of(bytes: &[u8]) -> Option<Self> {
        let (who, rest) = bytes.split_first_chunk()?;
        let (nth, line) = rest.split_first_chunk()?;
        let line = if line == [1] { Line::Members } else { Line::Public };
        Some(Self { who: u64::from_be_bytes(*who), number: Number { line, nth: u32::from_be_bytes(*nth) } })
    }
}

/// The ticket that comes with a request.
pub(super) fn shown(headers: &HeaderMap) -> Option<&str> {
    headers.get("x-queue-ticket")?.to_str().ok()
}

/// Shows that its bearer reads the mail of an address.
pub(super) fn pass(app: &App, showtime: ShowtimeId, email: &str) -> String {
    sign(app, PASS, &showtime.0.to_be_bytes(), &reader(app, showtime, email).to_be_bytes())
}

/// Whose pass it is.
pub(super) fn read_pass(app: &App, showtime: ShowtimeId, text: &str) -> Option<u64> {
    open(app.tokens.good(), PASS, &showtime.0.to_be_bytes(), text)?.try_into().ok().map(u64::from_be_bytes)
}

/// Who reads the mail of an address. Tags after a plus sign lead to the same mailbox, so they are the same person.
pub(super) fn reader(app: &App, showtime: ShowtimeId, email: &str) -> u64 {
    let email = email.trim().to_lowercase();
    let (name, domain) = email.rsplit_once('@').unwrap_or((&email, ""));
    pseudonym(app, showtime, &format!("mail {}@{domain}", name.split('+').next().unwrap_or(name)))
}

/// The same on every node, never 0, and different for each showtime. Nobody who reads the log can tell what it stands for.
pub(super) fn pseudonym(app: &App, showtime: ShowtimeId, of: &str) -> u64 {
    let hash = app.tokens.request(format!("queue {showtime} {of}").as_bytes());
    hash.first_chunk().map_or(1, |bytes| u64::from_be_bytes(*bytes).max(1))
}

fn sign(app: &App, prefix: &str, scope: &[u8], bytes: &[u8]) -> String {
    let tag = app.tokens.queue_tag(&[prefix.as_bytes(), scope, bytes]);
    let signed: Vec<u8> = bytes.iter().chain(tag.iter().take(TAG_BYTES)).copied().collect();
    format!("{prefix}{}", URL_SAFE_NO_PAD.encode(signed))
}

fn open<'a>(mut secrets: impl Iterator<Item = &'a Derived>, prefix: &str, scope: &[u8], text: &str) -> Option<Vec<u8>> {
    let mut bytes = URL_SAFE_NO_PAD.decode(text.strip_prefix(prefix)?).ok()?;
    let shown = bytes.split_off(bytes.len().checked_sub(TAG_BYTES)?);
    let is_ours = secrets.any(|secret| {
        let tag = secret.queue_tag(&[prefix.as_bytes(), scope, &bytes]);
        tag.get(..TAG_BYTES).is_some_and(|tag| tag.ct_eq(&shown).into())
    });
    is_ours.then_some(bytes)
}
