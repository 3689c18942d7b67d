//! Letters: sent until the mail server takes them, refuses them for good, or it is too late. What can wait is held back at night.
//!
//! A letter is recorded as sent after the mail server took it. Who leads next sends one whose record was lost a second time:
//! under the same name (`Message-ID`), by which mail programs know it again. Deliberately not here: words, SMTP, and when it is
//! night. In no line of the log is what a mail server says: it repeats addresses.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

use booking::command::{DelayOffer, ReportLetter};
use booking::contacts::Way;
use booking::ids::{MailId, OrganizationId};
use booking::letters::{Letter, Mail};
use booking::limits::MAIL_TRIED_MS;
use booking::waitlist::Told;
use booking::{Change, Command, Request, State};
use raft::Cluster;
use tokio::time::Instant;

use crate::outbox::{Kind, pause};
use crate::turns::Left;
use crate::{Failure, HeldUntil, Pace};

/// What sends them.
pub(crate) struct Letters<'a, S> {
    pub(crate) cluster: &'a Cluster,
    /// By which way: each has turns of its own, so a gateway that hangs keeps no e-mail waiting.
    pub(crate) way: Way,
    pub(crate) send: &'a S,
    pub(crate) held_until: HeldUntil,
    pub(crate) pace: &'a Pace,
}

/// Whoever receives e-mails for an address: its domain, as a number. Two may share one, which slows nobody down but in a rush.
fn provider_of(address: &str) -> u64 {
    let domain = address.rsplit_once('@').map_or(address, |(_, domain)| domain);
    let mut hasher = DefaultHasher::new();
    domain.trim_ascii().to_ascii_lowercase().hash(&mut hasher);
    hasher.finish()
}

/// Whether a letter says that seats are held, and for how long.
fn is_offer(mail: &Mail) -> bool {
    matches!(mail.letter, Letter::Waitlist(_, Told::Offered))
}

impl<S> Letters<'_, S> {
    /// How long a letter waits for the morning.
    fn held_for(&self, state: &State, mail: &Mail) -> Option<(u64, Duration)> {
        let now_ms = self.cluster.now_ms();
        let until_ms = (self.held_until)(state, mail, now_ms).filter(|until_ms| *until_ms > now_ms)?;
        Some((until_ms, Duration::from_millis(until_ms - now_ms)))
    }

    async fn propose(&self, command: Command) -> Result<(), raft::Error> {
        let request = Request::of_node(command);
        self.cluster.propose(None, request).await.map(drop)
    }

    /// Holds a letter back if it can wait for the morning. An offer can only if the time to book waits with it.
    async fn hold_back(&self, mail: &Mail) -> Option<Duration> {
        let (until_ms, rest) = self.held_for(&self.cluster.state(), mail)?;
        if let (true, Letter::Waitlist(entry, _)) = (is_offer(mail), &mail.letter) {
            let delay = DelayOffer { entry: *entry, told_at_ms: until_ms };
            self.propose(Command::DelayOffer(delay)).await.ok()?;
        }
        Some(rest)
    }
}

impl<S, F> Kind for Letters<'_, S>
where
    S: Fn(Arc<Mail>) -> F + Sync,
    F: Future<Output = Result<(), Failure>> + Send,
{
    type Id = MailId;
    /// What can wait has a turn of its own: whoever waits for a ticket does not wait for ten thousand others.
    type Lane = (Option<OrganizationId>, bool);
    type Place = u64;

    fn changed(change: &Change) -> Option<MailId> {
        if let Change::MailWritten(id) | Change::MailChanged(id) = change { Some(*id) } else { None }
    }

    fn after(state: &State, last: Option<MailId>) -> impl Iterator<Item = MailId> {
        state.mails(last.map_or(MailId(0), |last| MailId(last.0.saturating_add(1)))).map(|mail| mail.id)
    }

    fn lane(&self, state: &State, id: MailId) -> Option<(Self::Lane, u64)> {
        let mail = state.mail(id).filter(|mail| mail.waits() && mail.way() == self.way)?;
        Some(((mail.organization, mail.letter.can_wait()), provider_of(&mail.to)))
    }

    /// At night thousands wait without taking a turn each. An offer has its turn, to say that it waits.
    fn rests(&self, state: &State, id: MailId) -> Duration {
        let mail = state.mail(id).filter(|mail| !is_offer(mail));
        mail.and_then(|mail| self.held_for(state, mail)).map_or(Duration::ZERO, |(_, rest)| rest)
    }

    async fn attempt(&self, id: MailId, (_, nth): (Instant, u32)) -> Left {
        let mail = self.cluster.state().mail(id).filter(|mail| mail.waits()).cloned();
        let Some(mail) = mail else { return Left::Nothing };
        let is_late = self.cluster.now_ms().saturating_sub(mail.since_ms) >= MAIL_TRIED_MS;
        if !is_late && let Some(rest) = self.hold_back(&mail).await {
            return Left::Again(rest);
        }
        // Perhaps there was no mail server until now: what was news then is none any more.
        let sent = if is_late && nth == 1 {
            Err(Failure::Refused("it could not be sent in time".to_owned()))
        } else {
            (self.send)(mail).await
        };
        let failed = match sent {
            Ok(()) => None,
            Err(failure @ (Failure::Passing(_) | Failure::Busy(_))) if !is_late => {
                tracing::debug!(mail = %id, nth, "a message could not be sent; will retry");
                let rest = pause((self.pace.pause_first, self.pace.pause_last), id.0, nth);
                return if let Failure::Busy(_) = failure { Left::Refused(rest) } else { Left::Again(rest) };
            }
            Err(Failure::Passing(why) | Failure::Busy(why) | Failure::Refused(why)) => {
                tracing::warn!(mail = %id, "a message cannot be sent: `usher mails --failed` says why");
                Some(why.into())
            }
        };
        let report = Command::ReportLetter(ReportLetter { id, failed });
        while let Err(error) = self.propose(report.clone()).await {
            tracing::warn!(mail = %id, %error, "the outcome of a message has not been recorded yet");
            tokio::time::sleep(self.pace.pause_first).await;
        }
        Left::Nothing
    }
}
