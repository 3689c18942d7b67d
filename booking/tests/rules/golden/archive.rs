//! Golden samples for the archive.

use booking::command::{ArchiveOrders, ArchiveRecords, GiveUpSegment, RecallOrders};
use booking::finance::books::daily_totals::Totals;
use booking::finance::books::ledger::{PostingId, PostingKind};
use booking::finance::books::report::Balances;
use booking::ids::{CustomerId, GiftId, OrderId, PlanId, TicketId, TillId, VoucherId};
use booking::operations::archive::{
    ArchiveKey, ArchiveSegment, ArchivedDay, ArchivedGift, ArchivedOrder, ArchivedReferences, ArchivedShowtime,
    ArchivedUses, GiftEntry, OrderArchive, SegmentId, Stream, Sums,
};
use booking::selling::door::Presence;
use booking::{Added, Payload, Record, RecordKey};

use super::{ORG, Pinned, SHOW, VENUE, order};

pub(super) fn pin(pinned: &mut Pinned) {
    let command = ArchiveRecords { stream: Stream::Changes(ORG), count: 1, digest: 2, file: [3; 32], bytes: 4 };
    pinned.pin_command(&command.into_command());
    let id = SegmentId { stream: Stream::Audit(ORG.into()), last: 2 };
    let segment = ArchiveSegment {
        id,
        first: 1,
        file: [3; 32],
        bytes: 4,
        time_ms: 5..=6,
        venues: [(VENUE, 7)].into(),
        orders: 8,
        recalled: [OrderId(9)].into(),
    };
    pinned.pin_command(&GiveUpSegment { id }.into_command());
    pinned.pin("RecordKey", &RecordKey::ArchiveGap(id));
    pinned.pin("Record", &Record::ArchiveGap(segment.as_gap().into()));
    pinned.pin("RecordKey", &RecordKey::ArchiveSegment(id));
    pinned.pin("Record", &Record::ArchiveSegment(segment.into()));
    pin_orders(pinned);
    pin_summaries(pinned);
}

fn pin_orders(pinned: &mut Pinned) {
    let keys = vec![
        ArchiveKey::Order(OrderId(1)),
        ArchiveKey::Reference(order().booking_reference()),
        ArchiveKey::Ticket(TicketId(200)),
        ArchiveKey::Showtime(SHOW),
        ArchiveKey::Customer(CustomerId(3)),
        ArchiveKey::Buyer(4),
        ArchiveKey::Holder(5),
        ArchiveKey::TransferCode(ORG, 6),
        ArchiveKey::Posting(PostingId { organization: ORG, at_ms: 7, index: 8, nth: (9, 10) }),
        ArchiveKey::Till(TillId(11)),
        ArchiveKey::OrderDay(ORG, 12),
        ArchiveKey::PostingDay(ORG, 13),
    ];
    for key in &keys {
        // Segments list their keys by these hashes.
        pinned.pin_with("ArchiveKey", key, &key.index_hash().to_string());
    }
    let orders =
        vec![ArchivedOrder { segment: 1, order: order().into(), postings: Vec::new(), exchange_orders: Added(None) }];
    pinned.pin_command(&ArchiveOrders::new(&orders, [2; 32], 3).into_command());
    let with_exchange = vec![ArchivedOrder { exchange_orders: Added(Some(vec![order().into()])), ..orders[0].clone() }];
    pinned.pin_command(&RecallOrders { orders: with_exchange, keys: Vec::new(), complete_up_to: None }.into_command());
    pinned.pin_command(&RecallOrders { orders, keys, complete_up_to: Some(4) }.into_command());
}

fn pin_summaries(pinned: &mut Pinned) {
    let progress = OrderArchive {
        segments_made: 1,
        segments_removed: 2,
        archived_at_ms: 3,
        newest_id_ms: 4,
        recalled_keys: [5].into(),
        recalled_at_ms: 6,
    };
    let showtime = ArchivedShowtime {
        number: 1,
        orders: 2,
        first_order: OrderId(3),
        takings: 4,
        seats: vec![5],
        areas: Sums(vec![(6, 7)]),
        plans: Sums(vec![(PlanId(8), 9)]),
        types: Sums(vec![((10, 11, 12), 13)]),
        attendance: Sums(vec![(Presence { tier: Some(14), gate: Some("g".into()), is_inside: true }, 15)]),
        given_up: Added(None),
    };
    let totals = Totals { postings: 1, balances: Balances { refunds: 2, gifts: 3, invoices: 4 }, online: 5 };
    let day =
        ArchivedDay { orders: 6, postings: Sums(vec![(7, 8)]), totals: [((9, order().total.currency), totals)].into() };
    let id = PostingId { organization: ORG, at_ms: 1, index: 2, nth: (3, 4) };
    let entries = vec![GiftEntry { id, kind: PostingKind::GiftSold(GiftId(5)), spent: 6 }];
    let gift = ArchivedGift { entries, purchase: Some((ORG, 7, OrderId(8))) };
    let given_up = ArchivedShowtime { given_up: Added(Some(1)), ..showtime.clone() };
    for (key, record) in [
        (RecordKey::ArchivedGift(GiftId(5)), Record::ArchivedGift(gift.into())),
        (RecordKey::ArchivedShowtime(SHOW), Record::ArchivedShowtime(given_up.into())),
        (RecordKey::OrderArchive(()), Record::OrderArchive(progress.into())),
        (RecordKey::ArchivedShowtime(SHOW), Record::ArchivedShowtime(showtime.into())),
        (RecordKey::ArchivedDay(ORG, 1), Record::ArchivedDay(day.into())),
        (RecordKey::ArchivedUses(VoucherId(1), 2), Record::ArchivedUses(ArchivedUses(3).into())),
        (RecordKey::ArchivedReferences(1), Record::ArchivedReferences(ArchivedReferences(vec![2]).into())),
    ] {
        pinned.pin("RecordKey", &key);
        pinned.pin("Record", &record);
    }
}
