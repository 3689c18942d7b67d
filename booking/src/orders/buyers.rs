//! Orders by who buys: found by the e-mail address that was given for them, which is whoever's account proved it, and by the
//! account that they were bought with; and how many places of a showtime one buyer has. Part of their index.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::accounts::User;
use crate::ids::{OrderId, OrganizationId, ShowtimeId, UserId, VoucherId};
use crate::orders::Order;
use crate::state::State;
use crate::store::chunks::ChunkMap;
use crate::store::digest;
use crate::text;
use crate::vouchers::redemption;

/// What an order is found by besides its buyer's address.
fn account_key(account: UserId) -> u128 {
    digest::hash(("account", account))
}

/// A buyer is whoever has the address, or bought with the account.
type Keys = [Option<u128>; 2];

fn keys(order: Option<&Order>) -> Keys {
    order.map_or([None; 2], |order| [text::address_key(&order.buyer.email), order.account.map(account_key)])
}

/// What orders are found and counted by of their buyers.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct Buyers {
    orders: ChunkMap<(u128, OrderId), ()>,
    /// Orders that own places of a showtime.
    owning: ChunkMap<(ShowtimeId, u128, OrderId), ()>,
    /// Uses of a voucher in orders that own places, by the buyer's address.
    uses: ChunkMap<(VoucherId, u128), u32>,
    /// Orders for gift vouchers that still name their buyers, by when they were placed, in ms.
    pub(crate) of_gifts: ChunkMap<(OrganizationId, u64, OrderId), ()>,
}

fn orders(order: Option<&Order>, keys: Keys) -> impl Iterator<Item = ((u128, OrderId), ())> + Clone {
    order.into_iter().flat_map(move |order| keys.into_iter().flatten().map(|key| ((key, order.id), ())))
}

fn owning(order: Option<&Order>, keys: Keys) -> impl Iterator<Item = ((ShowtimeId, u128, OrderId), ())> + Clone {
    let parts = order.into_iter().flat_map(|order| order.parts.iter().map(|part| (part.showtime, order.id)));
    parts.flat_map(move |(showtime, id)| keys.into_iter().flatten().map(move |key| ((showtime, key, id), ())))
}

fn of_gift(order: Option<&Order>) -> impl Iterator<Item = ((OrganizationId, u64, OrderId), ())> + Clone {
    let named = order.filter(|order| order.buys().is_some() && !order.buyer.email.is_empty());
    named.map(|order| ((order.organization, order.placed_at_ms, order.id), ())).into_iter()
}

fn uses(order: Option<&Order>) -> Vec<VoucherId> {
    order.map_or_else(Vec::new, |order| redemption::uses(&order.parts))
}

impl Buyers {
    pub(super) fn turn(&mut self, before: Option<&Order>, after: Option<&Order>) {
        let (was, now) = (keys(before), keys(after));
        self.orders.turn(orders(before, was), orders(after, now));
        self.of_gifts.turn(of_gift(before), of_gift(after));
        let owns = |order: &&Order| order.owns().is_some();
        let (before, after) = (before.filter(owns), after.filter(owns));
        self.owning.turn(owning(before, was), owning(after, now));
        let ([was, _], [now, _]) = (was, now);
        let (was, now) = ((was, uses(before)), (now, uses(after)));
        if was != now {
            self.count(was, false);
            self.count(now, true);
        }
    }

    fn count(&mut self, (key, uses): (Option<u128>, Vec<VoucherId>), more: bool) {
        let Some(key) = key else { return };
        for voucher in uses {
            self.uses.count((voucher, key), more);
        }
    }

    /// How often a buyer, by [`text::address_key`], has used a voucher in orders that are not over.
    pub(crate) fn uses(&self, voucher: VoucherId, key: u128) -> u32 {
        self.uses.get(&(voucher, key)).copied().unwrap_or(0)
    }
}

impl State {
    /// The orders that were given this address, whatever the case of its letters, the newest first.
    pub fn orders_of_address<'a>(&'a self, email: &'a str) -> impl Iterator<Item = &'a Arc<Order>> {
        let orders = text::address_key(email).into_iter().flat_map(|key| self.orders_at(key));
        orders.filter(move |order| text::is_same_address(&order.buyer.email, email))
    }

    /// The orders that were bought with the account or given its address, the newest first.
    pub fn orders_of_user<'a>(&'a self, user: &'a User) -> impl Iterator<Item = &'a Arc<Order>> {
        let of_account = self.orders_at(account_key(user.id)).filter(|order| order.account == Some(user.id));
        let mut of_account = of_account.peekable();
        let mut of_address = self.orders_of_address(&user.email).peekable();
        std::iter::from_fn(move || {
            let [of_account_next, of_address_next] =
                [of_account.peek(), of_address.peek()].map(|next| next.map(|o| o.id));
            if of_account_next == of_address_next {
                of_account.next();
            }
            if of_account_next > of_address_next { of_account.next() } else { of_address.next() }
        })
    }

    fn orders_at(&self, key: u128) -> impl Iterator<Item = &Arc<Order>> {
        let ids = self.orders.all.index().buyers.orders.range((key, OrderId(0))..=(key, OrderId(u128::MAX))).rev();
        ids.filter_map(|((_, id), ())| self.orders.all.get(id))
    }

    /// How many places of a showtime a buyer has, over all orders that are not over. An account stands for its address and
    /// the other way round: neither is a way to have more.
    pub fn places_of_buyer(&self, showtime: ShowtimeId, email: &str, account: Option<UserId>) -> u32 {
        let account = account.and_then(|id| self.user(id));
        let addresses = [Some(email), account.map(|user| &*user.email)];
        let accounts = [account, self.user_by_address(email)];
        let keys = addresses.into_iter().flatten().filter_map(text::address_key);
        let keys = keys.chain(accounts.into_iter().flatten().map(|user| account_key(user.id)));
        let buyers = &self.orders.all.index().buyers;
        let range = |key| (showtime, key, OrderId(0))..=(showtime, key, OrderId(u128::MAX));
        let ids: BTreeSet<OrderId> =
            keys.flat_map(|key| buyers.owning.range(range(key)).map(|((.., id), ())| *id)).collect();
        ids.iter().filter_map(|id| self.orders.all.get(id)).map(|order| order.places_at(showtime)).sum()
    }

    /// An organization's oldest order for a gift voucher that still has personal data, with when it was placed, in ms.
    pub(crate) fn oldest_gift_order(&self, organization: OrganizationId) -> Option<(u64, OrderId)> {
        let ids = (organization, 0, OrderId(0))..=(organization, u64::MAX, OrderId(u128::MAX));
        let ((_, placed_at_ms, id), ()) = self.orders.all.index().buyers.of_gifts.range(ids).next()?;
        Some((*placed_at_ms, *id))
    }

    /// How often the buyer with this address hash has used a voucher.
    pub(crate) fn voucher_uses_of_buyer(&self, voucher: VoucherId, key: u128) -> u32 {
        self.orders.all.index().buyers.uses(voucher, key)
    }
}
