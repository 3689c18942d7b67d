//! The part of the order index that finds orders by buyer: by e-mail address, and by the account that they were bought
//! with. An order with an address belongs to the account that has verified that address. Also counts the places that
//! one buyer has at a showtime.

use std::collections::BTreeSet;
use std::sync::Arc;

use itertools::Itertools;

use crate::command::text;
use crate::identity::accounts::User;
use crate::ids::{OrderId, OrganizationId, ShowtimeId, UserId, VoucherId};
use crate::operations::archive::ArchiveKey;
use crate::operations::archive::reading::merged;
use crate::rules_version;
use crate::selling::orders::{Order, OrderState, Ticket};
use crate::selling::promo_codes::redemption;
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::digest;

/// The index key for an account. Account keys share one key space with the hashes of e-mail addresses.
fn account_key(account: UserId) -> u128 {
    digest::hash(("account", account))
}

/// The index keys of a buyer: one for the e-mail address and one for the account.
type BuyerKeys = [Option<u128>; 2];

fn keys(order: Option<&Order>) -> BuyerKeys {
    order.map_or([None; 2], Order::buyer_keys)
}

impl Order {
    pub(crate) fn buyer_keys(&self) -> BuyerKeys {
        [text::address_key(&self.buyer.email), self.account.map(account_key)]
    }
}

impl User {
    /// The keys of [`State::orders_of_user`].
    pub(crate) fn archive_keys(&self) -> impl Iterator<Item = ArchiveKey> {
        text::address_key(&self.email).into_iter().chain([account_key(self.id)]).map(ArchiveKey::Buyer)
    }
}

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct BuyerIndex {
    orders: ChunkMap<(u128, OrderId), ()>,
    /// By the address that a ticket was transferred to.
    transferred: ChunkMap<(u128, OrderId), ()>,
    /// The orders that hold or have bought places, by showtime and buyer key.
    owning: ChunkMap<(ShowtimeId, u128, OrderId), ()>,
    /// Uses of a voucher in orders that own places, by the buyer's address.
    uses: ChunkMap<(VoucherId, u128), u32>,
    /// The exchange orders that await payment. They have no buyer of their own, and there are few at a time.
    unpaid_exchanges: ChunkMap<OrderId, ()>,
    /// Gift voucher orders that still have personal data, keyed by the time in ms at which they were placed.
    pub(crate) gift_orders: ChunkMap<(OrganizationId, u64, OrderId), ()>,
}

fn orders(order: Option<&Order>, keys: BuyerKeys) -> impl Iterator<Item = ((u128, OrderId), ())> + Clone {
    order.into_iter().flat_map(move |order| keys.into_iter().flatten().map(|key| ((key, order.id), ())))
}

fn owning(order: Option<&Order>, keys: BuyerKeys) -> impl Iterator<Item = ((ShowtimeId, u128, OrderId), ())> + Clone {
    let parts = order.into_iter().flat_map(|order| order.parts.iter().map(|part| (part.showtime, order.id)));
    parts.flat_map(move |(showtime, id)| keys.into_iter().flatten().map(move |key| ((showtime, key, id), ())))
}

fn transferred(order: Option<&Order>) -> impl Iterator<Item = ((u128, OrderId), ())> + Clone {
    order.into_iter().flat_map(|order| {
        let holders = order.tickets.iter().filter_map(|ticket| text::address_key(&ticket.holder.as_ref()?.email));
        holders.map(|key| ((key, order.id), ()))
    })
}

fn gift_order_entries(order: Option<&Order>) -> impl Iterator<Item = ((OrganizationId, u64, OrderId), ())> + Clone {
    let named = order.filter(|order| order.is_undated() && !order.buyer.email.is_empty());
    named.map(|order| ((order.organization, order.placed_at_ms, order.id), ())).into_iter()
}

fn uses(order: Option<&Order>) -> Vec<VoucherId> {
    order.map_or_else(Vec::new, |order| redemption::uses(&order.parts))
}

impl BuyerIndex {
    pub(super) fn update(&mut self, before: Option<&Order>, after: Option<&Order>) {
        let (was, now) = (keys(before), keys(after));
        self.orders.replace_entries(orders(before, was), orders(after, now));
        self.transferred.replace_entries(transferred(before), transferred(after));
        self.gift_orders.replace_entries(gift_order_entries(before), gift_order_entries(after));
        let unpaid = |order: Option<&Order>| {
            let order = order.filter(|order| order.exchange_order.is_some() && order.state == OrderState::Pending);
            order.map(|order| (order.id, ())).into_iter()
        };
        self.unpaid_exchanges.replace_entries(unpaid(before), unpaid(after));
        let owns = |order: &&Order| order.place_state().is_some();
        let (before, after) = (before.filter(owns), after.filter(owns));
        self.owning.replace_entries(owning(before, was), owning(after, now));
        let ([was, _], [now, _]) = (was, now);
        let (was, now) = ((was, uses(before)), (now, uses(after)));
        if was != now {
            self.count_uses(was.0, was.1, false);
            self.count_uses(now.0, now.1, true);
        }
    }

    fn count_uses(&mut self, key: Option<u128>, uses: Vec<VoucherId>, increment: bool) {
        let Some(key) = key else { return };
        for voucher in uses {
            self.uses.adjust_count((voucher, key), increment);
        }
    }

    /// How many times a buyer, identified by [`text::address_key`], has used a voucher in orders that still own places.
    pub(crate) fn uses(&self, voucher: VoucherId, key: u128) -> u32 {
        self.uses.get(&(voucher, key)).copied().unwrap_or(0)
    }
}

fn newest_first<'a>(
    user: &User,
    of_account: impl Iterator<Item = &'a Arc<Order>>,
    of_address: impl Iterator<Item = &'a Arc<Order>>,
) -> impl Iterator<Item = &'a Arc<Order>> {
    let of_account = of_account.filter(|order| order.account == Some(user.id));
    of_account.merge_by(of_address, |one, other| one.id > other.id).dedup_by(|one, other| one.id == other.id)
}

impl State {
    /// The orders with this e-mail address, ignoring case, newest first.
    pub fn orders_of_address<'a>(&'a self, email: &'a str) -> impl Iterator<Item = &'a Arc<Order>> {
        let orders = text::address_key(email).into_iter().flat_map(|key| self.orders_by_key(key));
        orders.filter(move |order| text::is_same_address(&order.buyer.email, email))
    }

    /// As [`Self::orders_of_address`], without those in the archive.
    pub fn orders_in_memory_of_address<'a>(&'a self, email: &'a str) -> impl Iterator<Item = &'a Arc<Order>> {
        let orders = text::address_key(email).into_iter().flat_map(|key| self.orders_in_memory_by_key(key).rev());
        orders.filter(move |order| text::is_same_address(&order.buyer.email, email))
    }

    /// The tickets in memory that were transferred to this address, valid or not.
    pub fn tickets_transferred_to<'a>(&'a self, email: &'a str) -> impl Iterator<Item = (&'a Arc<Order>, &'a Ticket)> {
        let index = &self.orders.all.index().buyers.transferred;
        let keys = text::address_key(email).into_iter();
        let ids = keys.flat_map(|key| index.range((key, OrderId(0))..=(key, OrderId(u128::MAX))));
        let orders = ids.filter_map(|((_, id), ())| self.orders.all.get(id));
        let tickets = orders.flat_map(|order| order.tickets.iter().map(move |ticket| (order, ticket)));
        tickets.filter(move |(_, ticket)| ticket.holder.as_ref().is_some_and(|holder| holder.has_email(email)))
    }

    /// The newest order with this address that is wanted. The archive is read only if memory has none.
    pub fn latest_order_of_address<'a>(
        &'a self,
        email: &'a str,
        is_wanted: impl Fn(&Order) -> bool,
    ) -> Option<&'a Arc<Order>> {
        let in_memory = self.orders_in_memory_of_address(email).find(|order| is_wanted(order));
        in_memory.or_else(|| self.orders_of_address(email).find(|order| is_wanted(order)))
    }

    /// As [`Self::orders_of_user`], without those in the archive.
    pub fn orders_in_memory_of_user<'a>(&'a self, user: &'a User) -> impl Iterator<Item = &'a Arc<Order>> {
        let of_account = self.orders_in_memory_by_key(account_key(user.id)).rev();
        newest_first(user, of_account, self.orders_in_memory_of_address(&user.email))
    }

    /// The orders that were bought with the user's account or with the user's e-mail address, newest first.
    pub fn orders_of_user<'a>(&'a self, user: &'a User) -> impl Iterator<Item = &'a Arc<Order>> {
        newest_first(user, self.orders_by_key(account_key(user.id)), self.orders_of_address(&user.email))
    }

    fn orders_by_key(&self, key: u128) -> impl Iterator<Item = &Arc<Order>> {
        merged(self.orders_in_memory_by_key(key), self.archived(ArchiveKey::Buyer(key))).rev()
    }

    fn orders_in_memory_by_key(&self, key: u128) -> impl DoubleEndedIterator<Item = &Arc<Order>> {
        let ids = self.orders.all.index().buyers.orders.range((key, OrderId(0))..=(key, OrderId(u128::MAX)));
        ids.filter_map(|((_, id), ())| self.orders.all.get(id))
    }

    /// How many places a buyer has at a showtime, over all orders. An account and its address count as the same buyer,
    /// so switching between them does not get around the limit. Returned tickets count, because they can be taken back,
    /// and so do the further places of unpaid exchanges, except one of the order `exchanged`.
    pub fn places_of_buyer(
        &self,
        showtime: ShowtimeId,
        email: &str,
        account: Option<UserId>,
        exchanged: Option<OrderId>,
    ) -> u32 {
        let account = account.and_then(|id| self.user(id));
        let addresses = [Some(email), account.map(|user| &*user.email)];
        let accounts = [account, self.user_by_address(email)];
        let keys = addresses.into_iter().flatten().filter_map(text::address_key);
        let keys: Vec<_> = keys.chain(accounts.into_iter().flatten().map(|user| account_key(user.id))).collect();
        let buyers = &self.orders.all.index().buyers;
        let range = |key| (showtime, key, OrderId(0))..=(showtime, key, OrderId(u128::MAX));
        let ids: BTreeSet<OrderId> =
            keys.iter().flat_map(|key| buyers.owning.range(range(*key)).map(|((.., id), ())| *id)).collect();
        let counts_returned = self.follows(rules_version::RESULT_LIMITS);
        let owned = ids.iter().filter_map(|id| self.orders.all.get(id)).map(|order| {
            let returned = order.tickets_at(showtime).filter(|ticket| counts_returned && ticket.resale.is_some());
            order.places_at(showtime) + returned.count() as u32
        });
        let coming = self.unpaid_exchanges_of_buyer(&keys, exchanged).filter_map(|(order, unpaid)| {
            let pending = unpaid.exchange_order.as_deref()?;
            let given = order.tickets_at(showtime).filter(|ticket| pending.exchange.tickets.contains(&ticket.id));
            let new = unpaid.parts.iter().chain(&pending.retyped).filter(|part| part.showtime == showtime);
            new.map(|part| part.places.count()).sum::<u32>().checked_sub(given.count() as u32)
        });
        owned.chain(coming).sum()
    }

    /// A buyer's orders with an exchange that awaits payment, each with its exchange order.
    pub(crate) fn unpaid_exchanges_of_buyer(
        &self,
        keys: &[u128],
        except: Option<OrderId>,
    ) -> impl Iterator<Item = (&Arc<Order>, &Arc<Order>)> {
        let buyers = &self.orders.all.index().buyers;
        let all = buyers.unpaid_exchanges.iter().filter(|_| self.follows(rules_version::RESULT_LIMITS));
        all.filter_map(move |(id, ())| {
            let unpaid = self.orders.all.get(id)?;
            let order = self.orders.all.get(&unpaid.exchange_order.as_ref()?.order)?;
            let is_theirs = keys.iter().any(|key| buyers.orders.get(&(*key, order.id)).is_some());
            (is_theirs && except != Some(order.id)).then_some((order, unpaid))
        })
    }

    /// An organization's gift voucher orders that still have personal data, oldest first, each with the time in ms at
    /// which it was placed.
    pub(crate) fn gift_orders(&self, organization: OrganizationId) -> impl Iterator<Item = (u64, OrderId)> {
        let ids = (organization, 0, OrderId(0))..=(organization, u64::MAX, OrderId(u128::MAX));
        self.orders.all.index().buyers.gift_orders.range(ids).map(|((_, placed_at_ms, id), ())| (*placed_at_ms, *id))
    }

    /// How many times the buyer with this address hash has used a voucher.
    pub(crate) fn voucher_uses_of_buyer(&self, voucher: VoucherId, key: u128) -> u32 {
        self.orders.all.index().buyers.uses(voucher, key) + self.archived_voucher_uses(voucher, key)
    }
}
