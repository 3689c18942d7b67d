//! Samples of the call list, pickups, blocks that release themselves, campaigns and the reasons for payouts.

use booking::catalogue::Showtime;
use booking::catalogue::blocks::Block;
use booking::catalogue::blocks::bulk::BlockTemplate;
use booking::catalogue::blocks::release::Release;
use booking::command::{
    BlockPlaces, ChangeBlocks, DeskPaymentInput, ExchangeTickets, NewGift, Pay, PayOut, PlaceOrder, SetPickup, SetRung,
};
use booking::ids::{BlockId, CustomerId, GiftId, HoldId, RefundId};
use booking::selling::calls::{Call, CancelledReservation, Party, Rung};
use booking::selling::orders::pickup::Pickup;
use booking::selling::orders::{Buyer, Campaign, Order, OrderStep};
use booking::{Actor, Added, Payload, Record, RecordKey};

use super::{ORDER, ORG, PLAN, Pinned, SHOW};
use crate::fixture::{exchange, plain_order};

fn pin_calls(pinned: &mut Pinned) {
    for party in [Party::Order(ORDER), Party::Reservation(HoldId(1))] {
        pinned.pin("Command", &SetRung { organization: ORG, showtime: SHOW, party, is_rung: true }.into_command());
        pinned.pin("RecordKey", &RecordKey::Call(SHOW, party));
    }
    let reservation = CancelledReservation {
        buyer: Buyer::default(),
        note: "n".into(),
        customer: Some(CustomerId(1)),
        places: 2,
        cancelled_at_ms: 3,
        kept_until_ms: 4,
    };
    let call = Call { rung: Some(Rung { at_ms: 5, by: Actor::Node }), reservation: Some(reservation) };
    pinned.pin("Record", &Record::Call(call.into()));
    pinned.pin("Record", &Record::Showtime(Showtime { rescheduled_at_ms: Added(Some(6)), ..super::showtime() }.into()));
}

fn pin_blocks(pinned: &mut Pinned) {
    let (id, organization, showtime, plan, reason) = (BlockId(1), ORG, SHOW, PLAN, || "r".into());
    let (seats, areas, release_minutes_before) = (vec![2], Vec::new(), Added(Some(3)));
    let block =
        BlockPlaces { id, organization, showtime, plan, seats, areas, reason: reason(), release_minutes_before };
    pinned.pin("Command", &block.into_command());
    let templates = vec![BlockTemplate { release_minutes_before: Added(Some(Some(4))), ..BlockTemplate::default() }];
    let change = ChangeBlocks { organization, showtimes: vec![SHOW], templates, is_release: false };
    pinned.pin("Command", &change.into_command());
    let block = Block {
        id,
        organization,
        showtime,
        serial: 5,
        plan,
        seats: [6].into(),
        areas: [].into(),
        reason: reason(),
        created_at_ms: 7,
        right: Added(None),
        release: Added(Some(Release { minutes_before: 8, at_ms: Some(9) })),
    };
    pinned.pin("Record", &Record::Block(block.into()));
}

pub(super) fn pin(pinned: &mut Pinned) {
    pin_calls(pinned);
    pin_blocks(pinned);
    for pickup in [Some(Pickup::Waiting), Some(Pickup::Collected)] {
        pinned.pin("Command", &SetPickup { organization: ORG, order: ORDER, pickup }.into_command());
        pinned.pin("OrderStep", &OrderStep::PickupChanged(pickup));
    }
    let campaign = Added(Some(Campaign { source: "s".into(), name: "n".into() }.into()));
    let placed =
        PlaceOrder { campaign: campaign.clone(), ..plain_order(ORDER, Vec::new(), Buyer::default(), Pay::Cash) };
    pinned.pin("Command", &placed.into_command());
    let mut order = Order { campaign, pickup: Added(Some(Pickup::Waiting)), ..super::order() };
    *order.refunds[0].payout_reason = Some("r".into());
    pinned.pin("Record", &Record::Order(order.into()));
    let payout = PayOut {
        organization: ORG,
        order: ORDER,
        refund: RefundId(1),
        payment: DeskPaymentInput { tenders: Vec::new(), cash_step: 1 },
        gift: NewGift { id: GiftId(2), code: "c".into() },
        reason: Added(Some("r".into())),
    };
    pinned.pin("Command", &payout.into_command());
    let exchange = ExchangeTickets { payout_reason: Added(Some("r".into())), ..exchange(1, ORDER, vec![], vec![]) };
    pinned.pin("Command", &exchange.into_command());
}
