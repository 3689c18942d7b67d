//! An order as the archive stores it, and the keys by which it is found.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::Added;
use crate::command::text;
use crate::finance::books::ledger::{Posting, PostingId};
use crate::ids::{CustomerId, OrderId, OrganizationId, ShowtimeId, TicketId, TillId, time_of};
use crate::limits::DAY_MS;
use crate::selling::orders::{BookingReference, Order};
use crate::store::digest;

/// The ids of an order's tickets are consecutive, so this many share an entry of the index.
const TICKETS_PER_ENTRY: u128 = 16;

#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ArchivedOrder {
    /// The number of its segment.
    pub segment: u64,
    pub order: Arc<Order>,
    /// Oldest first.
    pub postings: Vec<(PostingId, Arc<Posting>)>,
    /// Newest first.
    pub exchange_orders: Added<Vec<Arc<Order>>, 11>,
}

/// Selects archived orders. Days are in UTC, and count from 1970. Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ArchiveKey {
    Order(OrderId),
    Reference(BookingReference),
    Ticket(TicketId),
    Showtime(ShowtimeId),
    Customer(CustomerId),
    /// The hash of the buyer's e-mail address or account.
    Buyer(u128),
    /// The hash of the e-mail address to which a ticket was transferred.
    Holder(u128),
    TransferCode(OrganizationId, u64),
    Posting(PostingId),
    Till(TillId),
    /// The day in the order's id.
    OrderDay(OrganizationId, u64),
    PostingDay(OrganizationId, u64),
}

impl ArchiveKey {
    /// The hash under which segments list the key. Some keys share one, which keeps the index small.
    pub fn index_hash(self) -> u64 {
        let listed = match self {
            Self::Order(id) => Self::Reference(BookingReference::derive(id, 0)),
            Self::Ticket(id) => Self::Ticket(TicketId(id.0 / TICKETS_PER_ENTRY)),
            Self::Posting(id) => Self::PostingDay(id.organization, id.at_ms / DAY_MS),
            Self::Reference(_)
            | Self::Showtime(_)
            | Self::Customer(_)
            | Self::Buyer(_)
            | Self::Holder(_)
            | Self::TransferCode(..)
            | Self::Till(_)
            | Self::OrderDay(..)
            | Self::PostingDay(..) => self,
        };
        listed.own_hash()
    }

    /// The time in the key's id. Only a segment whose `time_ms` includes it can have the order.
    pub const fn id_time_ms(self) -> Option<u64> {
        if let Self::Order(OrderId(id)) | Self::Ticket(TicketId(id)) = self { Some(time_of(id)) } else { None }
    }

    pub(super) fn own_hash(self) -> u64 {
        digest::hash(self) as u64
    }
}

pub(super) const fn day_of(order: OrderId) -> u64 {
    time_of(order.0) / DAY_MS
}

impl ArchivedOrder {
    /// The order, and its exchange orders.
    pub(crate) fn orders(&self) -> impl Iterator<Item = &Arc<Order>> {
        [&self.order].into_iter().chain(self.exchange_orders.iter().flatten())
    }

    fn holders(&self) -> impl Iterator<Item = u128> {
        self.order.tickets.iter().filter_map(|ticket| text::address_key(&ticket.holder.as_ref()?.email))
    }

    /// The [`ArchiveKey::index_hash`] of every key that selects the order. One may repeat.
    pub fn index_hashes(&self) -> impl Iterator<Item = u64> {
        let order = &self.order;
        self.orders()
            .map(|order| ArchiveKey::Order(order.id))
            .chain([ArchiveKey::Reference(order.booking_reference())])
            .chain([ArchiveKey::OrderDay(order.organization, day_of(order.id))])
            .chain(order.tickets.iter().map(|ticket| ArchiveKey::Ticket(ticket.id)))
            .chain(order.each_showtime().map(ArchiveKey::Showtime))
            .chain(order.customer.map(ArchiveKey::Customer))
            .chain(order.buyer_keys().into_iter().flatten().map(ArchiveKey::Buyer))
            .chain(self.holders().map(ArchiveKey::Holder))
            .chain(order.transfer_code().map(|code| ArchiveKey::TransferCode(order.organization, code)))
            .chain(self.postings.iter().map(|(id, _)| ArchiveKey::Posting(*id)))
            .chain(self.postings.iter().filter_map(|(_, posting)| posting.till.map(ArchiveKey::Till)))
            .map(ArchiveKey::index_hash)
    }

    pub(super) fn has_key(&self, key: ArchiveKey) -> bool {
        let (order, mut postings) = (&self.order, self.postings());
        match key {
            ArchiveKey::Order(id) => self.orders().any(|order| order.id == id),
            ArchiveKey::Reference(reference) => order.booking_reference() == reference,
            ArchiveKey::Ticket(id) => order.ticket(id).is_some(),
            ArchiveKey::Showtime(id) => order.each_showtime().any(|own| own == id),
            ArchiveKey::Customer(id) => *order.customer == Some(id),
            ArchiveKey::Buyer(hash) => order.buyer_keys().contains(&Some(hash)),
            ArchiveKey::Holder(hash) => self.holders().any(|own| own == hash),
            ArchiveKey::TransferCode(owner, code) => order.organization == owner && order.transfer_code() == Some(code),
            ArchiveKey::Posting(wanted) => postings.any(|(id, _)| id == wanted),
            ArchiveKey::Till(id) => postings.any(|(_, posting)| posting.till == Some(id)),
            ArchiveKey::OrderDay(owner, day) => order.organization == owner && day_of(order.id) == day,
            ArchiveKey::PostingDay(owner, day) => {
                postings.any(|(id, _)| id.organization == owner && id.at_ms / DAY_MS == day)
            }
        }
    }

    pub(crate) fn postings(&self) -> impl Iterator<Item = (PostingId, &Posting)> {
        self.postings.iter().map(|(id, posting)| (*id, &**posting))
    }
}
