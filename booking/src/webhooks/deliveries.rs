//! Deliveries: one notice on its way to one webhook, and afterwards a line in that webhook's log. They are made by the
//! command that they are about, so none can be lost. Of those that wait with the same subject only the first is due,
//! which keeps an order's changes in sequence without letting one order hold up the others.

use std::ops::Bound;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::change::Change;
use crate::command::ReportDelivery;
use crate::ids::{NoticeId, WebhookId};
use crate::limits;
use crate::notices::{Kind, Notice};
use crate::rejection::{Rejection, Thing};
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::webhooks::{Off, Webhook, edit, switch_off};

/// Names a delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
pub struct DeliveryId {
    pub notice: NoticeId,
    pub webhook: WebhookId,
}

/// How far a delivery is. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum DeliveryState {
    Waiting,
    Delivered,
    /// Given up; staff can send it again.
    Failed,
}

/// What came of a request to a webhook. Append-only.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Outcome {
    /// The HTTP status of its response.
    Status(u16),
    /// Why there was no response.
    Error(Box<str>),
}

/// One request.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Attempt {
    pub at_ms: u64,
    pub took_ms: u32,
    pub outcome: Outcome,
}

/// A delivery.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Delivery {
    /// See [`crate::notices::Object::subject`].
    pub subject: u128,
    pub state: DeliveryState,
    /// When it began to wait, in ms.
    pub since_ms: u64,
    /// Attempts since then.
    pub tries: u32,
    /// The last [`limits::ATTEMPTS_KEPT_MAX`], the oldest first.
    pub attempts: Vec<Attempt>,
}

/// All deliveries.
pub(crate) type Deliveries = Table<Delivery, DeliveryIndex>;

/// What deliveries are found and counted by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct DeliveryIndex {
    by_state: ChunkMap<(WebhookId, DeliveryState, NoticeId), ()>,
    counts: ChunkMap<(WebhookId, DeliveryState), u32>,
    /// Those that wait, by subject.
    lines: ChunkMap<(WebhookId, u128, NoticeId), ()>,
}

impl Index<Delivery> for DeliveryIndex {
    type Entry = (DeliveryId, DeliveryState, u128);

    fn entry(id: DeliveryId, delivery: &Arc<Delivery>) -> Self::Entry {
        (id, delivery.state, delivery.subject)
    }

    fn set(&mut self, &(id, state, subject): &Self::Entry, is_there: bool) {
        self.by_state.set((id.webhook, state, id.notice), (), is_there);
        self.counts.count((id.webhook, state), is_there);
        if state == DeliveryState::Waiting {
            self.lines.set((id.webhook, subject, id.notice), (), is_there);
        }
    }
}

const LAST: NoticeId = NoticeId(u128::MAX);

fn wants(webhook: &Webhook, notice: &Notice) -> bool {
    if notice.kind == Kind::Test {
        return notice.object.subject() == webhook.id.0;
    }
    webhook.off.is_none() && webhook.settings.types.iter().any(|pattern| notice.kind.matches(pattern))
}

/// A notice is being written.
pub(crate) fn add(state: &mut State, cx: &mut Context, id: NoticeId, notice: &Notice) {
    let wanting = state.webhooks_of(notice.organization).filter(|webhook| wants(webhook, notice));
    for webhook in wanting.map(|webhook| webhook.id).collect::<Vec<_>>() {
        if state.deliveries_count(webhook, DeliveryState::Waiting) >= limits::DELIVERIES_WAITING_MAX {
            switch_off(state, cx, webhook, Off::Behind);
            continue;
        }
        let (id, subject) = (DeliveryId { notice: id, webhook }, notice.object.subject());
        let delivery =
            Delivery { subject, state: DeliveryState::Waiting, since_ms: cx.now_ms, tries: 0, attempts: Vec::new() };
        state.webhooks.deliveries.insert(&mut cx.journal, id, Arc::new(delivery));
        if state.first_in_line(webhook, subject) == Some(id) {
            cx.changes.push(Change::DeliveryDue(id));
        }
    }
}

/// A notice is being forgotten.
pub(crate) fn forget(state: &mut State, cx: &mut Context, notice: NoticeId) {
    let ids = DeliveryId { notice, webhook: WebhookId(0) }..=DeliveryId { notice, webhook: WebhookId(u128::MAX) };
    for id in state.webhooks.deliveries.range(ids).map(|(id, _)| *id).collect::<Vec<_>>() {
        let gone = state.webhooks.deliveries.remove(&mut cx.journal, id);
        if let Some(gone) = gone.filter(|gone| gone.state == DeliveryState::Waiting) {
            call_next(state, cx, id.webhook, gone.subject);
        }
    }
}

fn call_next(state: &State, cx: &mut Context, webhook: WebhookId, subject: u128) {
    cx.changes.extend(state.first_in_line(webhook, subject).map(Change::DeliveryDue));
}

/// Records an attempt. One for a delivery that no longer waits changes nothing.
pub(crate) fn report(state: &mut State, cx: &mut Context, c: &ReportDelivery) {
    let waiting = state.delivery(c.id).filter(|delivery| delivery.state == DeliveryState::Waiting).cloned();
    let (Some(delivery), Some(webhook)) = (waiting, state.webhook(c.id.webhook).cloned()) else { return };
    let now_ms = cx.now_ms;
    let is_over = |since_ms: u64| now_ms.saturating_sub(since_ms) >= limits::DELIVERY_TRIED_MS;
    let is_test = state.notice(c.id.notice).is_some_and(|notice| notice.kind == Kind::Test);
    let is_gone = c.outcome == Outcome::Status(410);
    let (outcome, next) = match &c.outcome {
        Outcome::Status(200..=299) => (c.outcome.clone(), Some(DeliveryState::Delivered)),
        Outcome::Status(_) => (c.outcome.clone(), None),
        Outcome::Error(why) => (Outcome::Error(why.chars().take(limits::NAME_CHARS_MAX).collect()), None),
    };
    let gives_up = is_test || is_gone || is_over(delivery.since_ms.max(webhook.changed_at_ms));
    let next = next.unwrap_or(if gives_up { DeliveryState::Failed } else { DeliveryState::Waiting });
    state.webhooks.deliveries.update(&mut cx.journal, c.id, |delivery| {
        if delivery.attempts.len() >= limits::ATTEMPTS_KEPT_MAX {
            delivery.attempts.remove(0);
        }
        delivery.attempts.reserve_exact(1);
        delivery.attempts.push(Attempt { at_ms: now_ms, took_ms: c.took_ms, outcome });
        (delivery.state, delivery.tries) = (next, delivery.tries.saturating_add(1));
    });
    match next {
        DeliveryState::Waiting => return,
        DeliveryState::Delivered => {
            edit(state, cx, webhook.id, |webhook| webhook.delivered_at_ms = Some(now_ms));
            trim(state, cx, webhook.id, c.id.notice);
        }
        DeliveryState::Failed if is_gone => switch_off(state, cx, webhook.id, Off::Gone),
        DeliveryState::Failed if !is_test && is_over(webhook.delivered_at_ms.unwrap_or(0)) => {
            switch_off(state, cx, webhook.id, Off::Failing);
        }
        DeliveryState::Failed => {}
    }
    call_next(state, cx, webhook.id, delivery.subject);
}

/// Drops the oldest successful delivery of too many, other than the one that has just succeeded.
fn trim(state: &mut State, cx: &mut Context, webhook: WebhookId, just: NoticeId) {
    if state.deliveries_count(webhook, DeliveryState::Delivered) > limits::DELIVERED_KEPT_MAX {
        let oldest = state.deliveries_to(webhook, DeliveryState::Delivered, None).find(|id| id.notice != just);
        if let Some(id) = oldest {
            state.webhooks.deliveries.remove(&mut cx.journal, id);
        }
    }
}

/// Has one delivery sent again, or else the oldest of those that failed.
pub(super) fn resend(
    state: &mut State,
    cx: &mut Context,
    webhook: WebhookId,
    which: Option<NoticeId>,
) -> Result<(), Rejection> {
    let ids: Vec<DeliveryId> = match which {
        Some(notice) => vec![DeliveryId { notice, webhook }],
        None => state.deliveries_to(webhook, DeliveryState::Failed, None).take(limits::RESENT_MAX).collect(),
    };
    let now_ms = cx.now_ms;
    for id in ids {
        let subject = state.webhooks.deliveries.update(&mut cx.journal, id, |delivery| {
            (delivery.state, delivery.since_ms, delivery.tries) = (DeliveryState::Waiting, now_ms, 0);
            delivery.subject
        });
        if state.first_in_line(webhook, subject.ok_or(Rejection::NotFound(Thing::Delivery))?) == Some(id) {
            cx.changes.push(Change::DeliveryDue(id));
        }
    }
    Ok(())
}

/// Reading.
impl State {
    /// A delivery.
    pub fn delivery(&self, id: DeliveryId) -> Option<&Arc<Delivery>> {
        self.webhooks.deliveries.get(&id)
    }

    /// A webhook's deliveries in one state, before a notice if one is given, the oldest first.
    pub fn deliveries_to(
        &self,
        webhook: WebhookId,
        state: DeliveryState,
        before: Option<NoticeId>,
    ) -> impl DoubleEndedIterator<Item = DeliveryId> {
        let ids = (webhook, state, NoticeId(0))..(webhook, state, before.unwrap_or(LAST));
        self.webhooks
            .deliveries
            .index()
            .by_state
            .range(ids)
            .map(move |(&(.., notice), ())| DeliveryId { notice, webhook })
    }

    /// How many there are.
    pub fn deliveries_count(&self, webhook: WebhookId, state: DeliveryState) -> u32 {
        self.webhooks.deliveries.index().counts.get(&(webhook, state)).copied().unwrap_or(0)
    }

    /// All deliveries after one, in the order of their ids.
    pub fn deliveries_after(&self, last: Option<DeliveryId>) -> impl Iterator<Item = DeliveryId> {
        let from = last.map_or(Bound::Unbounded, Bound::Excluded);
        self.webhooks.deliveries.range((from, Bound::Unbounded)).map(|(id, _)| *id)
    }

    fn first_in_line(&self, webhook: WebhookId, subject: u128) -> Option<DeliveryId> {
        let mut line =
            self.webhooks.deliveries.index().lines.range((webhook, subject, NoticeId(0))..=(webhook, subject, LAST));
        line.next().map(|(&(.., notice), ())| DeliveryId { notice, webhook })
    }

    /// A delivery with its webhook, if it is to be sent: it is the first that waits with its subject, and the webhook is on.
    pub fn due_delivery(&self, id: DeliveryId) -> Option<(&Arc<Webhook>, &Arc<Delivery>)> {
        let webhook = self.webhook(id.webhook).filter(|webhook| webhook.off.is_none())?;
        let delivery =
            self.delivery(id).filter(|delivery| self.first_in_line(id.webhook, delivery.subject) == Some(id))?;
        Some((webhook, delivery))
    }
}
