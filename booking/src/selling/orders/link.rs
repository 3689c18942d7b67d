//! The link in the e-mails about an order. It has a token of its own, so that it can end while the browser or program
//! that placed the order keeps its hold's token.

use serde::{Deserialize, Serialize};

use super::{Order, change};
use crate::command::text;
use crate::finance::bank_transfers::transfers::TransferMessage;
use crate::ids::OrderId;
use crate::messages::{self, Message, MessageKind};
use crate::state::{Context, State};
use crate::{limits, rules_version};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct OrderLink {
    /// How often the link has been ended.
    pub generation: u16,
    /// Whether the tokens of the order's holds still open it.
    pub keeps_hold_tokens: bool,
}

impl OrderLink {
    pub(super) const FIRST: Self = Self { generation: 0, keeps_hold_tokens: true };
}

impl Order {
    pub fn has_first_link(&self) -> bool {
        self.link.is_none_or(|link| link.generation == 0)
    }
}

/// Runs when an order's buyer may have changed. An erasure leaves the link, because the tickets stay valid.
pub(crate) fn follow_address(state: &mut State, cx: &mut Context, before: &Order) {
    let Some(after) = state.order(before.id).filter(|_| state.follows(rules_version::ONE_LINK)).cloned() else {
        return;
    };
    let (old, new) = (&before.buyer.email, &after.buyer.email);
    if old.is_empty() || text::is_same_address(old, new) || (new.is_empty() && after.customer.is_none()) {
        return;
    }
    let is_on_its_way = |message: &Message| {
        message.is_waiting() && message.kind.contact().is_some() && text::is_same_address(&message.to, old)
    };
    for message in state.messages_of_order(before.id).filter(|one| is_on_its_way(one)).cloned().collect::<Vec<_>>() {
        messages::remove(state, cx, message.id);
        let mailing = message.kind.mailing_item().filter(|_| state.follows(rules_version::CORRECTED_RECIPIENTS));
        let has_it = mailing.is_some_and(|item| state.mailing_has_recipient(item.mailing, new));
        if !new.is_empty() && !has_it {
            messages::enqueue_to(state, cx, new, message.kind.clone());
        }
    }
    replace(state, cx, before.id, before.link.is_some_and(|link| link.keeps_hold_tokens));
}

/// Ends an order's link. Sends the new one if the order has tickets to come, or awaits a bank transfer.
pub(crate) fn replace(state: &mut State, cx: &mut Context, id: OrderId, keeps_hold_tokens: bool) {
    change(state, cx, id, |order, _| {
        let generation = order.link.map_or(0, |link| link.generation).saturating_add(1);
        *order.link = Some(OrderLink { generation, keeps_hold_tokens });
    });
    let Some(order) = state.order(id).cloned() else { return };
    let to = &order.buyer.email;
    let is_on_its_way = |message: &Message| message.is_waiting() && text::is_same_address(&message.to, to);
    let instructions = MessageKind::BankTransfer(id, TransferMessage::Instructions);
    let has_link = |kind: &MessageKind| *kind == MessageKind::Tickets(id) || *kind == instructions;
    // One list has all of an address's orders.
    let mut recent = state.messages_before(None).take(limits::ORDERS_REWRITTEN_MAX);
    let is_listed = recent.any(|one| matches!(one.kind, MessageKind::OrderLinks(_)) && is_on_its_way(one));
    drop(recent);
    if to.is_empty() || state.messages_of_order(id).any(|one| has_link(&one.kind) && is_on_its_way(one)) {
        return;
    }
    if order.awaits_transfer() {
        messages::enqueue_to(state, cx, to, instructions);
    } else if !is_listed && state.upcoming_orders(to).any(|one| one.id == id) {
        messages::enqueue_to(state, cx, to, MessageKind::OrderLinks(id));
    }
}
