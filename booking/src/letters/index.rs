//! All letters, with what they are found and counted by. Deliberately not here: writing, sending and forgetting them.

use std::ops::Bound;
use std::sync::Arc;

use crate::ids::{MailId, OrderId, RoundId};
use crate::letters::{Delivery, Mail};
use crate::rounds::Deliveries;
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};
use crate::text;

/// All letters.
pub(crate) type Mails = Table<Mail, MailIndex>;

/// What letters are found and counted by.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct MailIndex {
    by_order: ChunkMap<(OrderId, MailId), ()>,
    /// Those that are not to be sent any more.
    over: ChunkMap<MailId, ()>,
    /// Those of rounds by [`text::address_key`].
    by_round: ChunkMap<(RoundId, (u128, MailId)), ()>,
    /// What became of those; all sent is no entry.
    deliveries: ChunkMap<RoundId, Deliveries>,
}

/// What of a letter the index goes by.
#[derive(PartialEq)]
pub(crate) struct MailEntry {
    id: MailId,
    order: Option<OrderId>,
    is_over: bool,
    /// Its round, whom it is to, and what became of it.
    of_round: Option<(RoundId, u128, Deliveries)>,
}

impl Index<Mail> for MailIndex {
    type Entry = MailEntry;

    fn entry(id: MailId, mail: &Arc<Mail>) -> MailEntry {
        let deliveries = match mail.delivery {
            Delivery::Waiting => Deliveries { waiting: 1, failed: 0 },
            Delivery::Failed { .. } => Deliveries { waiting: 0, failed: 1 },
            Delivery::Sent { .. } => Deliveries::default(),
        };
        let of_round = mail.letter.notice().and_then(|of| Some((of.round, text::address_key(&mail.to)?, deliveries)));
        MailEntry { id, order: mail.letter.order(), is_over: !mail.waits(), of_round }
    }

    fn set(&mut self, mail: &MailEntry, is_there: bool) {
        if let Some(order) = mail.order {
            self.by_order.set((order, mail.id), (), is_there);
        }
        if mail.is_over {
            self.over.set(mail.id, (), is_there);
        }
        if let Some((round, key, one)) = mail.of_round {
            self.by_round.set((round, (key, mail.id)), (), is_there);
            let count = |all: u32, one: u32| if is_there { all + one } else { all.saturating_sub(one) };
            let all = self.deliveries(round);
            let all = Deliveries { waiting: count(all.waiting, one.waiting), failed: count(all.failed, one.failed) };
            self.deliveries.set(round, all, all != Deliveries::default());
        }
    }
}

impl MailIndex {
    /// Those that are not to be sent any more.
    pub(crate) fn over(&self) -> &ChunkMap<MailId, ()> {
        &self.over
    }

    fn deliveries(&self, round: RoundId) -> Deliveries {
        self.deliveries.get(&round).copied().unwrap_or_default()
    }

    /// The e-mails of a round behind one, by a hash of their addresses.
    pub(crate) fn of_round(&self, round: RoundId, after: (u128, MailId)) -> impl Iterator<Item = (u128, MailId)> {
        let last = (round, (u128::MAX, MailId(u128::MAX)));
        let rest = (Bound::Excluded((round, after)), Bound::Included(last));
        self.by_round.range(rest).map(|((_, mail), ())| *mail)
    }
}

/// Reading.
impl State {
    /// A letter.
    pub fn mail(&self, id: MailId) -> Option<&Arc<Mail>> {
        self.letters.mails.get(&id)
    }

    /// The letters from an id on, the oldest first.
    pub fn mails(&self, from: MailId) -> impl DoubleEndedIterator<Item = &Arc<Mail>> {
        self.letters.mails.range(from..).map(|(_, mail)| mail)
    }

    /// The letters before an id, or all, the newest first.
    pub fn mails_before(&self, before: Option<MailId>) -> impl Iterator<Item = &Arc<Mail>> {
        let before = before.map_or(Bound::Unbounded, Bound::Excluded);
        self.letters.mails.range((Bound::Unbounded, before)).rev().map(|(_, mail)| mail)
    }

    /// The letters about an order, the oldest first.
    pub fn mails_of(&self, order: OrderId) -> impl DoubleEndedIterator<Item = &Arc<Mail>> {
        let range = (order, MailId(0))..=(order, MailId(u128::MAX));
        self.letters.mails.index().by_order.range(range).filter_map(|((_, id), ())| self.letters.mails.get(id))
    }

    /// What became of the e-mails of a round, as far as they are still known.
    pub fn deliveries(&self, round: RoundId) -> Deliveries {
        self.letters.mails.index().deliveries(round)
    }

    /// Whether a round has written to an address.
    pub(crate) fn has_written(&self, round: RoundId, to: &str) -> bool {
        let Some(key) = text::address_key(to) else { return false };
        let same = self.letters.mails.index().of_round(round, (key, MailId(0))).take_while(|(known, _)| *known == key);
        same.filter_map(|(_, id)| self.letters.mails.get(&id)).any(|mail| text::is_same_address(&mail.to, to))
    }

    /// A round's e-mails by the hash of their address, starting from one.
    pub(crate) fn mails_of_round(&self, round: RoundId, from: (u128, MailId)) -> impl Iterator<Item = (u128, MailId)> {
        self.letters.mails.index().of_round(round, from)
    }

    /// How many messages have yet to be sent.
    pub(crate) fn mails_waiting(&self) -> usize {
        self.letters.mails.len().saturating_sub(self.letters.mails.index().over().len())
    }
}
